import { protocolVersion } from '../../../gen/cluster/versions.ts'
import type { Host } from '../../lab/hosts/host.ts'
import type { Scenario } from './scenario.ts'
import type { Sites } from './sites.ts'

/** Starts the node or satellite with this checkout, and waits until the given node sees it in an idle cluster. */
async function startUpgraded(sites: Sites, host: Host, asked: Host = host): Promise<void> {
  sites.upgrade(host)
  await sites.stackOf(host).start(host)
  await sites.until(`${host.name} has joined`, async () => {
    const status = await sites.stackOf(asked).status(asked)
    return status?.idle && status.members.includes(host.name)
  })
}

async function upgradeNode(sites: Sites, host: Host, asked?: Host): Promise<void> {
  await sites.stop(host, 'muster')
  await startUpgraded(sites, host, asked)
}

/** Upgrades one daemon at a time, without maintenance mode. A node and the ticket's owner fail while the releases are mixed. */
async function play(sites: Sites): Promise<void> {
  const { a, b, arbitrator, lab } = sites
  const [, second, third] = sites.first as [Host, Host, Host]
  const [satellite] = sites.satellites as [Host]
  const farRunsOn = (hosts: readonly Host[]): Promise<void> =>
    sites.until(`far runs on ${hosts.map(one => one.name).join(' or ')}`, () =>
      hosts.some(one => lab.active('far').join() === one.name),
    )
  await sites.until('the satellite has joined', async () =>
    (await sites.stackOf(a).status(a))?.members.includes(satellite.name),
  )
  // It may have started before the satellite had joined.
  await a.shell(`"$@" resources --state /var/lib/muster --move far --node ${satellite.name}`, ...sites.cli)
  await farRunsOn([satellite])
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
  sites.expect('far was never stopped', !/^far\tstop\t/m.test(satellite.log('agent-calls')))

  await sites.stop(satellite, 'muster')
  await farRunsOn(sites.first)
  await startUpgraded(sites, satellite, second)
  await farRunsOn([satellite])

  await a.signal('member', 'KILL')
  await sites.runsAt([b])
  await upgradeNode(sites, a)
  await sites.startMember(a)
  const { output } = await a.run(...sites.cli, 'resources', '--state', '/var/lib/muster', '--json')
  sites.expect(`the first site speaks protocol ${protocolVersion}`, JSON.parse(output).protocol === protocolVersion)

  await sites.stop(b, 'member')
  await sites.runsAt(sites.first)
  await sites.stays(3, async () => {
    await upgradeNode(sites, b)
    await sites.startMember(b)
  })

  await satellite.powerOff()
  await farRunsOn(sites.first)
  sites.expect(
    `only the two hosts without power were fenced: ${[...lab.power.fenced]}`,
    [...lab.power.fenced].join() === [third.name, satellite.name].join(),
  )
  sites.expect(
    'far was never active twice',
    lab.samples.every(({ active }) => (active.far ?? []).length < 2),
  )
}

/** From real builds of 0.4.2 and 0.5.0. */
export const rollingUpgrades: Readonly<Record<string, Scenario>> = Object.fromEntries(
  ['f28fc319', '7201566a'].map(earlier => [`rolling_from_${earlier}`, { play, earlier, nodes: 3, satellite: true }]),
)
