import { protocolVersion } from '../../../gen/cluster/versions.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { previousCommit } from '../installed/releases.ts'
import type { Scenario } from './scenario.ts'
import type { Sites } from './sites.ts'

/** Starts the node with this checkout, and waits until its cluster is idle. */
async function startUpgraded(sites: Sites, host: Host): Promise<void> {
  sites.upgrade(host)
  await sites.stackOf(host).start(host)
  await sites.until(`${host.name} has joined`, async () => (await sites.stackOf(host).status(host))?.idle)
}

async function upgradeNode(sites: Sites, host: Host): Promise<void> {
  await sites.stop(host, 'muster')
  await startUpgraded(sites, host)
}

/** Upgrades one daemon at a time, without maintenance mode. A node and the ticket's owner fail while the releases are mixed. */
async function play(sites: Sites): Promise<void> {
  const { a, b, arbitrator, lab } = sites
  const [, second, third] = sites.first as [Host, Host, Host]
  await sites.runsAt([third])
  await sites.stays(3, async () => {
    await sites.stop(arbitrator, 'member')
    sites.upgrade(arbitrator)
    await sites.startMember(arbitrator)
    await upgradeNode(sites, second)
  })

  await third.powerOff()
  await sites.runsAt([a, second])
  await sites.boot(third)
  await startUpgraded(sites, third)

  await a.signal('member', 'KILL')
  await sites.runsAt([b])
  await upgradeNode(sites, a)
  await sites.startMember(a)
  const { output } = await a.run(...sites.cli, 'resource', 'status', '--state', '/var/lib/muster', '--json')
  sites.expect(`the first site speaks protocol ${protocolVersion}`, JSON.parse(output).protocol === protocolVersion)

  await sites.stop(b, 'member')
  await sites.runsAt(sites.first)
  await sites.stays(3, async () => {
    await upgradeNode(sites, b)
    await sites.startMember(b)
  })
  await sites.stop(a, 'member')
  await sites.runsAt([b])
  sites.expect('only the node without power was fenced', [...lab.power.fenced].join() === third.name)
}

/** A CIB with tickets has no satellites, so `satellite-resources` upgrades those. */
export const rollingUpgrades: Readonly<Record<string, Scenario>> = {
  rolling_from_previous: { play, earlier: previousCommit, nodes: 3 },
}
