import type { Guests } from '../../lab/guests/lab.ts'
import { cib, configure, expectFenced, journalOf, power, prefer, primitive, type Scenario } from './scenario.ts'

const cheap = primitive('cheap', 'ocf:lab:Cheap')

async function unit(lab: Guests): Promise<undefined> {
  const broken = primitive('broken', 'ocf:lab:Broken', {}, [])
  await lab.each('f=/usr/lib/ocf/resource.d/lab/Broken; echo "#!/missing" >$f; chmod +x $f')
  await configure(lab, cib([power, cheap, broken], [prefer('cheap')]))
  await lab.on(1, 'systemctl start muster')
  await lab.prints(
    1,
    journalOf(),
    /muster\[\d+\]: node 1: not quorate: 1 of 2 votes, quorum 1; wait_for_all waits for g2$/m,
  )
  await lab.on(2, 'systemctl start muster')
  await lab.prints(1, journalOf(), /monitor of broken failed with 5 \(not installed\)/)
  await privileges(lab)
  await survivesOomKill(lab)
  expectFenced(lab)
  await severities(lab)
}

async function privileges(lab: Guests): Promise<void> {
  const pid = 'pid=$(systemctl show --value -p MainPID muster)'
  const threads = await lab.on(1, `${pid}; ps -L -o cls=,rtprio= -p $pid | sort -u`)
  lab.expect(`all threads have real-time priority: ${threads}`, /^RR +99$/.test(threads))
  await lab.prints(1, `${pid}; grep VmLck /proc/$pid/status; cat /proc/$pid/oom_score_adj`, /\d{5} kB\n-999/)
  await lab.prints(1, 'cat /run/lab-agent.cheap', /^policy 0 nice 0 oom 0$/)
  await lab.prints(1, "sysctl -n net.core.rmem_max; ss -uamH 'sport = 5405'", /^212992\n.*rb16777216,.*tb16777216,/s)
  const log = await lab.on(1, journalOf())
  lab.expect('there is no warning about buffers or priority', !/socket buffers|cannot (get|lock|lower)/.test(log))
}

/** A process in the unit's control group, as a daemon that an agent has started. */
async function survivesOomKill(lab: Guests): Promise<void> {
  const before = await lab.on(1, 'systemctl show -p MainPID,ActiveState muster')
  await lab.on(1, 'systemctl set-property --runtime muster MemoryMax=220M')
  await lab.attempt(1, "sh -c 'echo 0 >/sys/fs/cgroup/system.slice/muster.service/cgroup.procs; exec tail /dev/zero'")
  await lab.prints(1, journalOf(), /killed by the OOM killer/)
  const after = await lab.on(1, 'sleep 3; systemctl show -p MainPID,ActiveState muster')
  lab.expect(`the node survives the OOM kill of a resource: ${after}`, after === before)
}

async function severities(lab: Guests): Promise<void> {
  lab.setSwitch('fence-fails', true)
  await lab.act('off', 1)
  await lab.prints(2, `${journalOf()} -p err`, /Fencing of g1 failed on g2/)
  const warnings = await lab.on(2, `${journalOf()} -p warning`)
  lab.expect('warnings have the fault, and no routine', /token lost/.test(warnings) && !/formed ring/.test(warnings))
  lab.setSwitch('fence-fails', false)
  await lab.prints(2, `${journalOf()} >/tmp/g2.log; muster conform /tmp/g2.log`, /g1 was fenced by g2/)
}

/** The packages of libc and systemd make it execute itself again, which cuts the connection of every running `systemctl`. */
async function reexec(lab: Guests): Promise<undefined> {
  const slowly = 'ExecStartPost=sleep 15\nExecStop=sleep 15'
  await lab.write('/etc/systemd/system/slow.service', `[Service]\nExecStart=sleep infinity\n${slowly}\n`)
  await lab.write('/etc/systemd/system/tunnel@.service', '[Service]\nExecStart=sleep infinity\n')
  const resources = [primitive('slow', 'systemd:slow', {}, ['interval="1s"']), primitive('vpn', 'systemd:tunnel@')]
  await configure(lab, cib(resources, [], { 'stonith-enabled': 'false', 'enable-startup-probes': 'false' }))
  const during = async (state: string): Promise<void> => {
    await lab.prints(1, 'systemctl show --value -p ActiveState slow', new RegExp(`^${state}`))
    await lab.on(1, 'for i in 1 2 3; do systemctl daemon-reexec; sleep 1; done')
  }
  await lab.on(1, 'systemctl start muster')
  await during('activating')
  await lab.prints(1, journalOf(), /start of slow done/)
  await during('active')
  await lab.on(1, 'muster resource disable slow')
  await during('deactivating')
  await lab.prints(1, journalOf(), /stop of slow done/)
  const log = await lab.on(1, journalOf())
  lab.expect(`no action of the unit has failed: ${log}`, !/of slow failed|slow has failed/.test(log))
  lab.expect('the unit was started once', log.match(/start of slow done/g)?.length === 1)
  lab.expect('the template fails to start, and is stopped', /start of vpn failed with 5.*stop of vpn done/s.test(log))
  await lab.prints(1, 'muster conform /var/lib/muster', /accepted/)
}

/** Without the right to real-time priority the node warns, and with `sched_rr: no` it takes `priority`. */
async function refused(lab: Guests): Promise<undefined> {
  const scheduling = 'ps -o cls=,ni= -p $(systemctl show --value -p MainPID muster)'
  await configure(lab, cib([cheap], [], { 'stonith-enabled': 'false' }))
  await lab.write(
    '/run/systemd/system/muster.service.d/lab.conf',
    '[Service]\nRestrictRealtime=yes\nCapabilityBoundingSet=~CAP_SYS_NICE\n',
  )
  await lab.on(1, 'systemctl daemon-reload; systemctl start muster')
  await lab.prints(1, `${journalOf()} -p warning`, /cannot get real-time priority \(EPERM\)/)
  await lab.on(1, 'systemctl stop muster; rm -r /run/systemd/system/muster.service.d; systemctl daemon-reload')
  await lab.on(
    1,
    "printf 'system {\\nsched_rr: no\\npriority: -7\\n}\\n' >>/etc/corosync/corosync.conf; systemctl start muster",
  )
  await lab.prints(1, scheduling, /^TS +-7$/)
  await lab.prints(1, 'cat /run/lab-agent.cheap', /^policy 0 nice 0 oom 0$/)

  const members = 'authfile=/etc/booth/authkey\nsite=10.78.0.2\nsite=10.78.0.3\narbitrator=10.78.0.1\nticket=shop\n'
  await lab.write('/etc/booth/booth.conf', members)
  await lab.on(1, 'umask 077; head -c 48 /dev/urandom | base64 >/etc/booth/authkey')
  await lab.on(1, 'systemctl start muster-ticket')
  await lab.prints(1, scheduling.replace('muster', 'muster-ticket'), /^RR/)
}

/** The kernel's softdog resets a node whose daemon is killed, while no fence device works. */
async function watchdog(lab: Guests): Promise<undefined> {
  await configure(lab, cib([power, cheap], [prefer('cheap')], { 'stonith-watchdog-timeout': -1 }))
  await lab.write('/etc/default/muster', 'MUSTER_OPTIONS="--watchdog /dev/watchdog1"\n')
  await lab.each('softdog-uml 15; systemctl start muster')
  await lab.prints(1, 'cat /run/lab-agent.cheap', /^policy/)
  await lab.prints(1, journalOf(), /is armed/)
  lab.setSwitch('fence-fails', true)
  // As a kernel with the attributes would show it, so that the restarted daemon leaves the device alone.
  await lab.on(1, 'echo active >/sys/class/watchdog/watchdog1/state; systemctl kill --kill-whom=main -s KILL muster')
  await lab.prints(2, 'muster resource status', /cheap.*g[23]/)
  lab.expect('g1 was reset before its resource moved', /softdog: Initiating panic/.test(lab.read('1/console')))
  for (const log of await lab.each(journalOf(), [2, 3]))
    lab.expect('the log names the watchdog', /g1 is assumed to have been reset/.test(log) && !/has fenced/.test(log))
}

/** A loop in the planner of g1 hangs its controller, while its ring continues. */
async function hungController(lab: Guests): Promise<undefined> {
  const loop = 'while (process.getBuiltinModule("node:fs").existsSync("/run/hang"));'
  await lab.on(1, `sed -i '/^export function planTransition(/a ${loop}' /usr/lib/muster-ha/dist/gen/cluster/planner.js`)
  await configure(lab, cib([power, cheap], [prefer('cheap')], { 'stonith-watchdog-timeout': -1 }))
  await lab.write('/etc/default/muster', 'MUSTER_OPTIONS="--watchdog /dev/watchdog1"\n')
  await lab.each('softdog-uml 15; systemctl start muster')
  await lab.prints(1, 'cat /run/lab-agent.cheap', /^policy/)
  await lab.prints(1, journalOf(), /is armed/)
  lab.setSwitch('fence-fails', true)
  await lab.on(1, 'touch /run/hang')
  await lab.on(2, 'timeout 5 /var/lib/muster/tools/crm_attribute -N g2 -n rack -v 1 || true')
  await lab.prints(2, 'muster resource status', /cheap.*g[23]/)
  lab.expect('g1 was reset before its resource moved', /softdog: Initiating panic/.test(lab.read('1/console')))
  for (const id of [2, 3])
    lab.expect(`g${id} was not reset`, !/softdog: Initiating panic/.test(lab.read(`${id}/console`)))
}

export const systemdScenarios: readonly Scenario[] = [
  { name: 'unit', guests: 2, run: unit },
  { name: 'daemon_reexec', guests: 1, run: reexec },
  { name: 'priority_refused', guests: 1, run: refused },
  { name: 'softdog', guests: 3, run: watchdog },
  { name: 'hung_controller', guests: 3, run: hungController },
]
