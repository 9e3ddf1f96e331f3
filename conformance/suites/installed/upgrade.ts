import { rmSync, writeFileSync } from 'node:fs'
import type { Host } from '../../lab/hosts/host.ts'
import { muster } from '../../lab/hosts/muster.ts'
import { traceFiles } from '../../lab/hosts/recheck.ts'
import { assertRechecked, recheckFiles } from '../../lab/recheck.ts'
import { type Configuration, clone, roleMonitors, web, withWitness, witness } from '../services/cib.ts'
import { Cluster } from '../services/cluster.ts'
import type { Scenario } from '../services/scenario.ts'
import { nginxPid, prints, undisturbed } from './expectations.ts'
import { builtRelease, firstCommits, firstRelease } from './releases.ts'

const services: Configuration = {
  ...web(3),
  resources: [...web(3).resources, clone('db-clone', witness('db', roleMonitors), { promotable: true })],
  attributes: { 3: { 'master-db': 10 } },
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
      // These builds have no trace store, so their nodes write a file.
      const old = new Cluster(c.lab, await firstRelease(commit, `${commit}.jsonl`))
      await old.up(services)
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
      await prints(c, c.first, 'muster resource status', /added.*op1[\s\S]*maintenance-mode is on/)
      await c.replace(changed)
      await c.idle()
      await c.served(c.last)
      check()
      c.expect('nginx is the same process', pid === (await nginxPid(c.last)))

      // That commit is no release, so `spec/earlier` lacks the specs of its traces.
      if (commit !== 'da85fb7') assertRechecked(await recheckFiles(traceFiles(c.hosts, `${commit}.jsonl`)))

      await c.powerOff(c.last)
      await c.served(...c.others)
      await c.idle(c.others)
      return { fenced: [c.last] }
    },
  }
}

/** A node of 0.7.0 is in the ring from its beginning. Resources start and a lost node is fenced only once that node is upgraded. */
const incompatibleMember: Scenario = {
  name: 'incompatible_member',
  nodes: [3],
  async run(c) {
    const [one, two, three] = c.hosts as [Host, Host, Host]
    const old = new Cluster(c.lab, muster('0.7.0', await builtRelease('38caf165')))
    await c.install(withWitness(web(3), 'db', 3))
    // Only the trace stores are checked.
    for (const host of c.hosts) writeFileSync(host.disk('etc/default/muster'), '')
    const isPassive = (): boolean =>
      c.lab.power.requests.length === 0 && c.lab.active('db').length === 0 && c.lab.active('http').length === 0
    const namesOldNode = (host: Host): Promise<void> =>
      prints(c, host, 'muster resource status', /^(?=[\s\S]*op3 runs an incompatible release)(?=[\s\S]*0\.8\.0)/)

    // In this order, every quorate ring has the old node.
    await old.start(three)
    await c.start(one)
    await namesOldNode(one)
    await c.stays('nothing is started or fenced, also after the startup timeout', isPassive, 30)
    await c.start(two)
    await namesOldNode(two)
    await c.stays('the complete ring starts nothing', isPassive, 10)
    await c.powerOff(two)
    await c.stays('the lost node is not fenced', isPassive, 20)

    await old.signal(three, 'KILL')
    await c.until('the old node has exited', () => !three.runs('muster'))
    await c.start(three)
    await c.fenced(two)
    await c.served(three)
    await c.active('db', three)
    await c.idle([one, three])
    return { fenced: [two] }
  },
}

export const upgrades: readonly Scenario[] = [...firstCommits.map(upgrade), incompatibleMember]
