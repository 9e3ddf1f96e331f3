import { rmSync, writeFileSync } from 'node:fs'
import type { Host } from '../../lab/hosts/host.ts'
import { traceFiles } from '../../lab/hosts/recheck.ts'
import { firstCib } from '../../lab/hosts/stack.ts'
import { assertRechecked, recheckFiles } from '../../lab/recheck.ts'
import { type Configuration, clone, roleMonitors, web, withWitness, witness } from '../services/cib.ts'
import { Cluster } from '../services/cluster.ts'
import type { Scenario } from '../services/scenario.ts'
import { logs, nginxPid, prints, undisturbed } from './expectations.ts'
import { release } from './releases.ts'

const services: Configuration = {
  ...web(3),
  resources: [...web(3).resources, clone('db-clone', witness('db', roleMonitors), { promotable: true })],
  attributes: { 3: { 'master-db': 10 } },
}

/** The same hosts, with the services running under an earlier release. */
async function runningOn(commit: string, c: Cluster, configuration: Configuration): Promise<Cluster> {
  const old = new Cluster(c.lab, await release(commit))
  await old.up(configuration)
  return old
}

/** Without a first CIB, so that whatever runs comes from the state folder. */
async function install(c: Cluster, host: Host): Promise<void> {
  await c.stack.install(host)
  rmSync(host.disk('etc/muster/cib.xml'))
}

function upgrade(commit: string): Scenario {
  return {
    name: `upgrade_${commit}`,
    nodes: [3],
    clones: ['db'],
    async run(c) {
      const old = await runningOn(commit, c, services)
      const changed = withWitness(services, 'added', 1)
      await old.replace(changed)
      await c.active('added', c.first)
      await c.active('db.promoted', c.last)
      await old.idle()
      const [check, pid] = [undisturbed(c), await nginxPid(c.last)]

      await old.replace({ ...changed, options: { 'maintenance-mode': true } })
      await old.idle()
      await Promise.all(c.hosts.map(host => old.stop(host)))
      for (const host of c.hosts) await install(c, host)
      // The node with the services comes after the startup timeout, and must not be fenced for that.
      await c.start(...c.others)
      await c.idle(c.others)
      await c.start(c.last)
      await c.idle()
      await prints(c, c.first, 'muster resources', /added.*op1[\s\S]*maintenance-mode is on/)
      await c.replace(changed)
      await c.idle()
      await c.served(c.last)
      check()
      c.expect('nginx is the same process', pid === (await nginxPid(c.last)))

      assertRechecked(await recheckFiles(traceFiles(c.hosts, `${old.stack.name}.jsonl`)))

      await c.powerOff(c.last)
      await c.served(...c.others)
      await c.idle(c.others)
      return { fenced: [c.last] }
    },
  }
}

/** An operator upgrades one node at a time, without maintenance mode. */
function mixedRing(commit: string): Scenario {
  return {
    name: `mixed_${commit}`,
    nodes: [3],
    async run(c) {
      const old = await runningOn(commit, c, withWitness(web(3), 'db', 3))
      // Only the trace stores are checked.
      for (const host of c.hosts) writeFileSync(host.disk('etc/default/muster'), '')
      const check = undisturbed(c)
      const standsStill = async (): Promise<void> => {
        await prints(c, c.first, 'muster resources', /op3 runs an incompatible release/)
        await prints(c, c.first, `muster resources --replace ${firstCib}`, /runs an incompatible release/)
        await c.stays('no node is fenced, also after the startup timeout', () => c.lab.power.requests.length === 0, 30)
        await old.reports(c.last, 'that it is not idle', ({ idle }) => !idle)
        check()
      }

      await old.stop(c.first)
      await install(c, c.first)
      await c.start(c.first)
      await logs(c, c.first, /op2 runs an incompatible release/)
      await standsStill()
      c.expect('an old node acknowledges no change', !(await old.tryReplace(c.last, withWitness(web(3), 'db', 3))))

      await c.stop(c.first)
      await old.idle(c.hosts.slice(1))
      check()

      await c.start(c.first)
      await logs(c, c.first, /(op2 runs an incompatible release[\s\S]*){2}/)
      // No ring takes its shutdown, so it needs a second SIGTERM.
      await c.host(2).signal('muster', 'TERM')
      await logs(c, c.host(2), /at once/)
      await old.stop(c.host(2))
      await install(c, c.host(2))
      await c.start(c.host(2))
      await standsStill()

      // The new majority knows nothing of the old node, and must not start its resources before it is fenced.
      c.isolate(c.last)
      await c.fenced(c.last)
      await c.served(...c.others)
      await c.idle(c.others)
      return { fenced: [c.last] }
    },
  }
}

export const upgrades: readonly Scenario[] = ['ffd3991', 'da85fb7', 'dc21f0e0'].flatMap(commit => [
  upgrade(commit),
  mixedRing(commit),
])
