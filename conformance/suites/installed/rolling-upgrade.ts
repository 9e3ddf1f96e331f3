import { writeFileSync } from 'node:fs'
import { protocolVersion } from '../../../gen/cluster/versions.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { installedMuster } from '../../lab/hosts/installed.ts'
import { web, withWitness } from '../services/cib.ts'
import { Cluster } from '../services/cluster.ts'
import type { Scenario } from '../services/scenario.ts'
import { logs, prints, undisturbed } from './expectations.ts'
import { builtSuccessor, greeting } from './releases.ts'

/** Replaces the release of one node, as the manual says. Its state folder stays. */
async function switchTo(release: Cluster, host: Host): Promise<void> {
  await release.stop(host)
  await release.stack.install(host)
  await release.start(host)
  await release.idle()
}

function usesProtocol(c: Cluster, host: Host, version: number): Promise<void> {
  return prints(c, host, 'muster resources --json', new RegExp(`"protocol": ?${version}\\b`))
}

/** The nodes are upgraded one at a time to a release with one more message. Halfway, one loses its power and another goes back. */
export const rollingUpgrade: Scenario = {
  name: 'rolling_upgrade',
  nodes: [3],
  async run(c) {
    const next = new Cluster(c.lab, installedMuster('successor', await builtSuccessor()))
    const [one, two, three] = c.hosts as [Host, Host, Host]
    await c.install(web(3))
    // The messages of a mixed ring come from two texts of the specs, so its traces cannot be checked.
    for (const host of c.hosts) writeFileSync(host.disk('etc/default/muster'), '')
    await c.start(...c.hosts)
    await c.served(three)
    await c.idle()

    const check = undisturbed(c)
    await switchTo(next, one)
    await usesProtocol(c, one, protocolVersion)
    await prints(c, one, 'muster resources', /earlier release/)
    check()
    await next.replace(withWitness(web(3), 'by-new', 2), one)
    await c.active('by-new', two)
    await c.replace(withWitness(web(3), 'by-old', 1), two)
    await c.active('by-old', one)

    await c.powerOff(three)
    await c.served(one, two)
    await c.fenced(three)
    await c.start(three)
    await c.idle()

    await switchTo(next, three)
    await switchTo(c, one)
    await c.active('by-old')
    await c.served(...c.hosts)
    await switchTo(next, one)
    await usesProtocol(c, one, protocolVersion)

    await switchTo(next, two)
    await usesProtocol(c, two, protocolVersion + 1)
    for (const host of c.hosts) await logs(c, host, new RegExp(`${greeting} ${two.id}`))
    await c.served(...c.hosts)
    return { fenced: [three] }
  },
}
