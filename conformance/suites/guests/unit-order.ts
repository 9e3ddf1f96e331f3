/* The drop-ins of the cluster's systemd units, with systemd as the first process. */
import type { Guests } from '../../lab/guests/lab.ts'
import { cib, configure, expectFenced, journalOf, power, prefer, primitive, type Scenario } from './scenario.ts'

const reboot = 'systemctl start reboot.target --no-block --job-mode=replace-irreversibly'

/** Writes a service that logs the end of its stop. */
function addService(lab: Guests, name: string, unit = '', service = '', guests = lab.ids): Promise<void> {
  const log = `ExecStopPost=sh -c 'echo ${name} >>/var/log/stops'`
  const text = `[Unit]\n${unit}\n[Service]\nExecStart=sleep infinity\n${service}\n${log}\n`
  return lab.write(`/etc/systemd/system/${name}.service`, text, guests)
}

async function expectNoFailure(lab: Guests): Promise<void> {
  const failures = await lab.on(1, `${journalOf()} | grep -E '(start|stop) of .* (failed|timed out)' || true`)
  lab.expect(`no start or stop has failed: ${failures}`, failures === '')
}

/** Only systemd knows that `worker` needs `app`, and only the cluster knows that `app` needs `base`. */
async function order(lab: Guests): Promise<undefined> {
  const bound = 'BindsTo=app.service\nAfter=app.service'
  await addService(lab, 'base')
  await addService(lab, 'app', 'Wants=worker.service', 'ExecStop=sleep 3')
  await addService(lab, 'worker', bound, 'ExecStop=sleep 20', [1])
  await addService(lab, 'worker', bound, '', [2])
  const site = `<group id="site">${primitive('base', 'systemd:base')}${primitive('app', 'systemd:app')}</group>`
  await configure(lab, cib([power, site], [prefer('site')]))
  await lab.each('systemctl start muster')
  const settled = (): Promise<void> =>
    lab.prints(1, 'systemctl is-active worker; muster resource status --wait >/dev/null; echo settled', /^settled$/m)
  await settled()

  const wrong: string[] = []
  for (const [stop, start] of [
    ['muster node standby g1', 'muster node online g1'],
    ['systemctl stop muster', 'systemctl start muster'],
    ['systemctl restart muster', ':'],
    ['dpkg -i /root/muster-ha.deb', ':'],
    [reboot, ':'],
  ] as const) {
    await lab.on(1, `: >/var/log/stops; : >/run/same-boot; ${stop}`)
    if (stop === reboot) await lab.prints(1, 'test ! -e /run/same-boot; echo rebooted', /^rebooted$/)
    await lab.prints(1, 'wc -l </var/log/stops', /^[3-9]$/)
    if (start !== ':') await lab.prints(2, 'systemctl is-active worker', /^active/)
    await lab.on(1, start)
    await settled()
    const stops = await lab.on(1, 'xargs </var/log/stops')
    if (stops !== 'worker app base') wrong.push(`after ${stop}: ${stops}`)
  }
  lab.expect(`the units stop in the order worker, app, base, but ${wrong.join('; ')}`, wrong.length === 0)
  await expectNoFailure(lab)
  expectFenced(lab)
}

/** The start of `app` still waits for `slow` when systemd begins to stop the node. */
async function startDuringStop(lab: Guests): Promise<undefined> {
  await addService(
    lab,
    'slow',
    'PartOf=app.service',
    'ExecStartPost=sleep 20\nExecStartPost=touch /run/slow-is-up',
    [1],
  )
  await addService(lab, 'app', 'Wants=slow.service\nAfter=slow.service', 'ExecStartPre=test -e /run/slow-is-up', [1])
  await configure(lab, cib([primitive('app', 'systemd:app')], [], { 'stonith-enabled': 'false' }))
  const starting = async (): Promise<void> => {
    await lab.on(1, 'rm -f /run/slow-is-up; systemctl start muster')
    await lab.prints(1, 'systemctl is-active slow', /^activating/)
  }
  await starting()
  await lab.on(1, 'systemctl stop muster')
  await lab.prints(1, journalOf(), /start of app done.*stop of app done/s, 10_000)
  await expectNoFailure(lab)

  // A shutdown cancels the start.
  await starting()
  await lab.on(1, reboot)
  await lab.prints(1, `${journalOf()} -b -1`, /start of app failed.*stop of app done.*Stopped muster/s, 150_000)
}

async function overrides(lab: Guests): Promise<undefined> {
  await addService(lab, 'app')
  await lab.write(
    '/etc/systemd/system/app.service.d/override.conf',
    '[Service]\nRestart=always\nRestartForceExitStatus=KILL\n',
  )
  await configure(
    lab,
    cib([primitive('app', 'systemd:app', {}, ['interval="5s"'])], [], { 'stonith-enabled': 'false' }),
  )
  await lab.on(1, 'systemctl start muster')
  await lab.prints(1, journalOf(), /start of app done/)
  await lab.on(1, 'systemctl kill -s KILL app')
  await lab.prints(1, journalOf(), /start of app done.*stop of app done.*start of app done/s, 60_000)
  lab.expect('systemd has not restarted the unit', !/Scheduled restart/.test(await lab.on(1, journalOf('app'))))

  // The unit keeps running through an upgrade, with the drop-in of release 0.7.0.
  const [dropIns, pid] = ['/run/systemd/system/app.service.d', 'systemctl show --value -p MainPID app']
  const maintenance = (on: boolean): string => `crm_attribute -n maintenance-mode -v ${on}; crm_resource --wait`
  const before = await lab.on(1, `muster tools install >/dev/null; ${maintenance(true)}; rm ${dropIns}/*; ${pid}`)
  await lab.write(`${dropIns}/50-muster.conf`, '[Unit]\nBefore=muster.service\n[Service]\nRestart=no\n')
  await lab.on(1, 'dpkg -i /root/muster-ha.deb')
  await lab.prints(1, `${maintenance(false)}; ${pid}`, new RegExp(`^${before}$`))
  await lab.on(1, `systemctl stop muster; test "$(${pid})" = 0; test -z "$(ls ${dropIns})"`)
  await expectNoFailure(lab)
}

export const unitOrderScenarios: readonly Scenario[] = [
  { name: 'unit_order', guests: 2, run: order },
  { name: 'unit_start_during_stop', guests: 1, run: startDuringStop },
  { name: 'unit_overrides', guests: 1, run: overrides },
]
