import { setTimeout as sleep } from 'node:timers/promises'
import type { Guests } from '../../lab/guests/lab.ts'
import { cib, configure, journalOf, primitive, type Scenario } from './scenario.ts'

const settings = `SBD_DEVICE=/dev/sbd
SBD_PACEMAKER=no
SBD_SYNC_RESOURCE_STARTUP=no
SBD_WATCHDOG_DEV=/dev/watchdog1
SBD_MOVE_TO_ROOT_CGROUP=no
`
const dropIn = '/etc/systemd/system/muster.service.d/sbd.conf'
const running = 'cat /run/lab-agent.cheap'

/** Gives each guest /dev/watchdog1, also after a reboot. */
export async function loadSoftdog(lab: Guests): Promise<void> {
  await lab.write('/etc/modprobe.d/softdog.conf', 'options softdog nowayout=0 soft_panic=1\n')
  await lab.write('/etc/modules-load.d/softdog.conf', 'softdog\n')
  await lab.each('modprobe softdog')
}

/** Sets up the watchdogs and the disk. `msgwait` is longer than the default timeout of `fence_sbd`. */
export async function prepareSbd(lab: Guests): Promise<void> {
  await loadSoftdog(lab)
  await lab.on(1, 'sbd -d /dev/sbd -1 15 -4 35 create')
}

/** The section of corosync.conf for the quorum device of `startQnetd`. */
export const quorumDevice = 'device {\nmodel: net\nvotes: 1\nnet {\nhost: 10.78.0.3\nalgorithm: ffsplit\ntls: off\n}\n}'

export async function startQnetd(lab: Guests): Promise<void> {
  await lab.write('/etc/default/corosync-qnetd', 'COROSYNC_QNETD_OPTIONS="-4 -s off"\n', [3])
  await lab.on(3, 'systemctl start corosync-qnetd')
}

/** The resource starts on g1. */
async function start(lab: Guests, device: string): Promise<void> {
  await lab.write('/etc/default/sbd', settings)
  await prepareSbd(lab)
  await lab.each(`install -D -m 644 /usr/lib/muster-ha/src/install/sbd-drop-in.conf ${dropIn}`)
  const prefer = '<rsc_location id="prefer" rsc="cheap" node="g1" score="1000"/>'
  await configure(lab, cib([device, primitive('cheap', 'ocf:lab:Cheap')], [prefer]))
  await lab.each('systemctl start muster')
  await lab.prints(1, running, /^policy/)
}

/** By the console of g1, the resource starts elsewhere only after the reset. Then g1 returns, and gets it back. */
async function resetFirst(lab: Guests, fault: () => Promise<unknown>, reset: RegExp): Promise<void> {
  const before = lab.read('1/console').length
  await fault()
  let wasReset = false
  await lab.until('the resource starts on g2 or g3', async () => {
    wasReset = reset.test(lab.read('1/console').slice(before))
    return (await lab.each(`${running} || true`, [2, 3])).some(one => one.startsWith('policy'))
  })
  lab.expect(`before that, the console of g1 shows ${reset}`, wasReset)
  await lab.act('off', 1)
  await lab.act('heal')
  await lab.act('boot', 1)
  await lab.prints(1, running, /^policy/)
}

export const byMessage: RegExp = /Restarting system|sysrq: Resetting/

async function faults(lab: Guests): Promise<undefined> {
  await start(lab, primitive('sbd', 'stonith:fence_sbd', { devices: '/dev/sbd' }))
  await resetFirst(lab, () => lab.act('cut', 1), byMessage)
  const freeze = 'kill -STOP $(systemctl show --value -p MainPID muster) $(pgrep -x sbd)'
  await resetFirst(lab, () => lab.on(1, freeze), /softdog: Initiating panic/)

  // The others restart while g1 is off. They still know that it ran sbd.
  await lab.act('off', 1, 2, 3)
  await lab.act('boot', 2, 3)
  await lab.prints(2, `${journalOf()} -b`, /g1 is fenced|has fenced g1/)
}

/** The slot of g1 stays on the disk when it runs without sbd, so `fence_sbd` itself would succeed. */
async function withoutDaemon(lab: Guests): Promise<undefined> {
  await start(lab, primitive('sbd', 'stonith:external/sbd'))
  await resetFirst(lab, () => lab.on(1, 'kill -STOP $(systemctl show --value -p MainPID muster)'), byMessage)
  await lab.on(1, 'kill $(cat /run/sbd.pid)')
  await lab.prints(1, 'systemctl is-active muster', /^inactive/)
  await lab.on(1, `rm ${dropIn}; systemctl daemon-reload; systemctl start muster`)
  await lab.prints(1, running, /^policy/)
  await lab.act('cut', 1)
  await lab.prints(2, journalOf(), /sbd could not fence g1: it ran no sbd.*Fencing of g1 failed/s)
  await sleep(60_000)
  await lab.each('test ! -e /run/lab-agent.cheap; sbd -d /dev/sbd list | grep -P "g1\\tclear"', [2, 3])
}

/** The slot of g1 also stays when its sbd is moved to another disk. */
async function onOtherDisk(lab: Guests): Promise<undefined> {
  await start(lab, primitive('sbd', 'stonith:fence_sbd', { devices: '/dev/sbd' }))
  async function restartWith(changed: string): Promise<void> {
    await lab.on(1, 'kill $(cat /run/sbd.pid)')
    await lab.prints(1, 'systemctl is-active muster', /^inactive/)
    await lab.write('/etc/default/sbd', changed, [1])
    await lab.on(1, 'systemctl start muster')
    await lab.prints(1, running, /^policy/)
  }
  async function staysUnfenced(reason: RegExp): Promise<void> {
    await lab.act('cut', 1)
    await lab.prints(2, journalOf(), reason)
    await lab.each('test ! -e /run/lab-agent.cheap; sbd -d /dev/sbd list | grep -P "g1\\tclear"', [2, 3])
    await lab.on(1, 'systemctl stop muster')
    await lab.act('heal')
  }
  await lab.on(1, 'sbd -d /dev/own -1 15 -4 35 create')
  await restartWith(settings.replace('/dev/sbd', '/dev/own'))
  await lab.prints(2, 'muster resource status || true', /g1 and g2 run sbd on different disks/)
  await staysUnfenced(/could not fence g1: the node's sbd reads other disks than \/dev\/sbd/)
  await restartWith(`${settings}SBD_OPTS="-I 30"\n`)
  await staysUnfenced(/could not fence g1: .* create its header again with sbd -4 47 or more/)
}

export const sbdScenarios: readonly Scenario[] = [
  { name: 'sbd', guests: 3, run: faults },
  { name: 'sbd_not_running', guests: 3, run: withoutDaemon },
  { name: 'sbd_unreachable', guests: 3, run: onOtherDisk },
]
