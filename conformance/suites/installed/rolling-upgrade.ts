import { writeFileSync } from 'node:fs'
import { oldestProtocol, protocolVersion } from '../../../gen/cluster/versions.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { installedMuster } from '../../lab/hosts/installed.ts'
import { web, withWitness } from '../services/cib.ts'
import { Cluster } from '../services/cluster.ts'
import type { Scenario } from '../services/scenario.ts'
import { logs, prints, undisturbed } from './expectations.ts'
import { builtRelease, builtSuccessor, greeting, previousCommit } from './releases.ts'

/** Replaces the release of one node, as the manual says. Its state folder stays. */
async function switchTo(release: Cluster, host: Host): Promise<void> {
  await release.stop(host)
  await release.stack.install(host)
  await release.start(host)
  await release.idle()
}

function usesProtocol(c: Cluster, host: Host, version: number): Promise<void> {
  return prints(c, host, 'muster resource status --json', new RegExp(`"protocol": ?${version}\\b`))
}

/** Upgrades the nodes of `c`, which speak `protocol`, one at a time. Halfway, one loses its power and another goes back. */
async function upgradeInTurn(c: Cluster, next: Cluster, protocol: number, nextProtocol: number): Promise<void> {
  const [one, two, three] = c.hosts as [Host, Host, Host]
  await c.install(web(3))
  // Only the trace stores are checked.
  for (const host of c.hosts) writeFileSync(host.disk('etc/default/muster'), '')
  await c.start(...c.hosts)
  await c.served(three)
  await c.idle()

  const check = undisturbed(c)
  await switchTo(next, one)
  await usesProtocol(c, one, protocol)
  if (nextProtocol > protocol) await prints(c, one, 'muster resource status', /earlier release/)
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
  await usesProtocol(c, one, protocol)

  await switchTo(next, two)
  await usesProtocol(c, two, nextProtocol)
  await c.served(...c.hosts)
}

/** From a real build of the previous release. */
const fromPrevious: Scenario = {
  name: 'rolling_from_previous',
  nodes: [3],
  async run(c) {
    const previous = new Cluster(c.lab, installedMuster('previous', await builtRelease(previousCommit)))
    await upgradeInTurn(previous, c, oldestProtocol, protocolVersion)
    return { fenced: [c.last] }
  },
}

/** To a release with one more message. */
const toSuccessor: Scenario = {
  name: 'rolling_upgrade',
  traces: { verdict: 'undetermined', cause: /ran another text of/, because: 'the specs of the successor are unknown' },
  nodes: [3],
  async run(c) {
    await upgradeInTurn(
      c,
      new Cluster(c.lab, installedMuster('successor', await builtSuccessor())),
      protocolVersion,
      protocolVersion + 1,
    )
    for (const host of c.hosts) await logs(c, host, new RegExp(`${greeting} 2`))
    return { fenced: [c.last] }
  },
}

export const rollingUpgrades: readonly Scenario[] = [fromPrevious, toSuccessor]
