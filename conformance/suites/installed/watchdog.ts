import type { Host } from '../../lab/hosts/host.ts'
import { setOptions } from '../../lab/hosts/installed.ts'
import type { StandInWatchdog } from '../../lab/hosts/watchdog.ts'
import { address, type Configuration, power, web } from '../services/cib.ts'
import type { Cluster } from '../services/cluster.ts'
import type { Ending, Scenario } from '../services/scenario.ts'
import { logs, prints, undisturbed } from './expectations.ts'

const deviceSeconds = 5

/** No fence device: only watchdogs can make a takeover safe. */
function selfFencing(more: Configuration['options'] = {}): Configuration {
  return { ...web(3), devices: [], options: { 'have-watchdog': true, 'stonith-watchdog-timeout': -1, ...more } }
}

/** Gives every host a stand-in device. Only the hosts in `named` get the flag `--watchdog`. */
function equip(c: Cluster, named: readonly Host[] = c.hosts): readonly StandInWatchdog[] {
  return c.hosts.map(host => {
    const watchdog = c.lab.addWatchdog(host, deviceSeconds)
    if (named.includes(host)) setOptions(host, `--watchdog ${watchdog.device}`)
    return watchdog
  })
}

async function armed(c: Cluster, watchdogs: readonly StandInWatchdog[]): Promise<void> {
  await c.until('the watchdogs run', () => watchdogs.every(one => one.running))
  await prints(c, c.first, 'muster resource status', /^(?![\s\S]*No watchdog is known)[\s\S]*Started/)
}

/** `play` checks that the service is never active twice, so the reset came first. */
async function failover(c: Cluster): Promise<Ending> {
  await c.fenced(c.last)
  await c.served(...c.others)
  await c.idle(c.others)
  await logs(c, c.first, /waiting [\d.]+ s for the watchdog of op3/)
  return { fenced: [c.last] }
}

function afterFault(name: string, fault: (c: Cluster) => unknown, configuration = selfFencing()): Scenario {
  return {
    name: `watchdog_${name}`,
    nodes: [3],
    async run(c) {
      const watchdogs = equip(c)
      await c.up(configuration)
      await armed(c, watchdogs)
      await fault(c)
      return failover(c)
    },
  }
}

/** The last node is lost, and nothing may count on its watchdog until an operator confirms that it is off. */
async function notCountedOn(c: Cluster): Promise<Ending> {
  c.isolate(c.last)
  await c.stays('nothing is reset or taken over', () => c.last.powered && !c.isActive(address, ...c.others), 60)
  await c.powerOff(c.last)
  await c.first.shell('muster fence confirm op3')
  await c.served(...c.others)
  return { fenced: [] }
}

export const watchdogs: readonly Scenario[] = [
  {
    name: 'watchdog_partition',
    nodes: [3],
    async run(c) {
      const watchdogs = equip(c)
      await c.install({ ...web(3), devices: [] })
      await c.start(...c.hosts)
      await c.idle()
      c.expect('no device is opened before the CIB asks for it', !watchdogs.some(one => one.starts > 0))
      await c.first.shell('muster property set stonith-watchdog-timeout=-1 have-watchdog=true')
      await c.served(c.last)
      await armed(c, watchdogs)
      c.isolate(c.last)
      return failover(c)
    },
  },
  afterFault('freeze', c => c.signal(c.last, 'STOP')),
  afterFault('kill', async c => {
    await c.signal(c.last, 'KILL')
    await c.until('the daemon is gone', () => !c.runsStack(c.last))
    // As Restart=on-failure does. A daemon that fed the device again would keep the machine alive.
    const { ok, output } = await c.last.run('systemctl', 'start', 'muster')
    c.expect(`a new daemon does not start while the watchdog runs: ${output}`, !ok)
  }),
  afterFault(
    'failed_stop',
    async c => {
      await c.last.shell('mount --bind /bin/false /usr/lib/ocf/resource.d/heartbeat/IPaddr2')
      await c.standby(c.last, true)
    },
    selfFencing({ 'stonith-watchdog-timeout': '45s' }),
  ),
  afterFault(
    'after_device',
    c => {
      c.lab.power.unreachableFrom = c.hosts
      c.isolate(c.last)
    },
    { ...selfFencing(), devices: [power(3)] },
  ),
  {
    name: 'watchdog_shutdown',
    nodes: [3],
    async run(c) {
      const watchdogs = equip(c, c.others)
      await c.up(selfFencing())
      setOptions(c.last, `--watchdog ${watchdogs.at(-1)?.device}`)
      await c.last.shell('systemctl restart muster')
      await c.idle()
      await armed(c, watchdogs)
      await c.stop(c.last)
      await c.served(...c.others)
      await c.stays('no host is reset', () => c.hosts.every(host => host.powered), 3 * deviceSeconds)
      await c.start(c.last)
      await c.idle()
      await armed(c, watchdogs)

      const check = undisturbed(c)
      await c.replace(selfFencing({ 'maintenance-mode': true }))
      await c.until('the watchdogs stop in maintenance mode', () => watchdogs.every(one => !one.running))
      for (const host of c.hosts) await c.stop(host)
      await c.start(...c.hosts)
      await c.idle()
      await c.replace(selfFencing())
      await armed(c, watchdogs)
      check()

      await c.first.shell('muster property set stonith-watchdog-timeout=0')
      await c.until('the watchdogs stop', () => watchdogs.every(one => !one.running))
      for (const host of c.hosts) await c.stop(host)
      await c.stays('no host is reset', () => c.hosts.every(host => host.powered), 3 * deviceSeconds)
      return { fenced: [] }
    },
  },
  {
    name: 'watchdog_unfit',
    nodes: [3],
    async run(c) {
      const watchdogs = equip(c)
      await c.up(selfFencing({ 'stonith-watchdog-timeout': `${2 * deviceSeconds}s` }))
      await prints(c, c.last, 'muster resource status', /needs a stonith-watchdog-timeout of at least \d+s/)
      const ending = await notCountedOn(c)
      c.expect('no device was opened', !watchdogs.some(one => one.starts > 0))
      return ending
    },
  },
  {
    name: 'watchdog_unnamed',
    nodes: [3],
    async run(c) {
      const watchdogs = equip(c, c.others)
      await c.up(selfFencing())
      await prints(c, c.first, 'muster resource status', /No watchdog is known to be armed on op3/)
      const ending = await notCountedOn(c)
      c.expect('the device that was not named was not opened', watchdogs.at(-1)?.starts === 0)
      return ending
    },
  },
]
