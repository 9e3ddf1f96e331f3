import { packageRoot } from '../../../src/spec-loader/project.ts'
import { addressOf } from '../../lab/bridge.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { corosyncConf } from '../../lab/hosts/lab.ts'
import { reloadOverSocket } from '../../lab/hosts/muster.ts'
import { builtRelease, firstRelease, previousCommit } from '../installed/releases.ts'
import { address, type Configuration, otherAddress, power, web } from '../services/cib.ts'
import { Cluster, namesOf } from '../services/cluster.ts'
import { placements } from '../services/history.ts'
import type { Scenario } from '../services/scenario.ts'
import { satelliteId, withSatellite } from './stack.ts'

function configuration(ip: string = address): Configuration {
  return { ...web(satelliteId, ip), satellites: [satelliteId], options: { 'satellite-grace': '10s' } }
}

function writeConf({ lab, others, last }: Cluster, listed: boolean): void {
  const satellite = `satellite {\nnodeid: ${last.id}\nname: ${last.name}\naddr: ${addressOf(last.id)}\nparents: ${others.map(one => one.id).join(' ')}\n}`
  lab.write('etc/corosync.conf', `${corosyncConf(others)}satellites {\n${listed ? satellite : ''}\n}\n`)
}

export async function up(cluster: Cluster): Promise<void> {
  writeConf(cluster, true)
  await cluster.install(configuration())
  await cluster.start(...cluster.hosts)
  await cluster.served(cluster.last)
}

/** As a ring node sees it. */
function idle(cluster: Cluster, asked: Host, hosts: readonly Host[]): Promise<void> {
  const names = namesOf(hosts)
  return cluster.reports(asked, `an idle cluster of ${names}`, one => one.idle && one.members.join(', ') === names)
}

function expectUntouched(cluster: Cluster): void {
  const log = cluster.last.log('muster.log')
  cluster.expect(
    'the observer has always seen nginx on the satellite',
    placements(cluster.lab.samples, 'nginx').join() === 'op4',
  )
  cluster.expect('one start and no stop of nginx', log.match(/(start|stop) of web/g)?.join() === 'start of web')
}

/** Which ring node claims the satellite depends on the order in which the nodes start. */
export function parentOf(cluster: Cluster): Host {
  const id = [...cluster.last.log('muster.log').matchAll(/node (\d+) is the parent now/g)].at(-1)?.[1]
  cluster.expect('the satellite has a parent', id !== undefined)
  return cluster.host(Number(id))
}

const parentThenSatellite: Scenario = {
  name: 'parent-then-satellite',
  nodes: [4],
  run: async cluster => {
    const { last, lab, others } = cluster
    await up(cluster)
    const parent = parentOf(cluster)
    const survivors = others.filter(host => host !== parent)
    writeConf(cluster, false)
    cluster.expect(
      'a reload without it is rejected',
      (await reloadOverSocket(parent)).includes('the CIB still has op4'),
    )
    writeConf(cluster, true)
    await cluster.signal(parent, 'KILL')
    await cluster.fenced(parent)
    await idle(cluster, survivors[0] as Host, [...survivors, last])
    expectUntouched(cluster)

    lab.power.latency = 1000
    await cluster.powerOff(last)
    await cluster.until('the address is active again', () => cluster.isActive(address))
    cluster.expect('the satellite was fenced before that', lab.power.fenced.has(last.name))
    await cluster.served(...survivors)
    return { fenced: [parent, last] }
  },
}

const isolated: Scenario = {
  name: 'isolated',
  nodes: [4],
  run: async cluster => {
    await up(cluster)
    cluster.isolate(cluster.last)
    await cluster.fenced(cluster.last)
    await cluster.served(...cluster.others)
    cluster.heal()
    await cluster.start(cluster.last)
    await idle(cluster, cluster.first, cluster.hosts)
    return { fenced: [cluster.last] }
  },
}

const operated: Scenario = {
  name: 'operated',
  nodes: [4],
  run: async cluster => {
    const { first, last, others, hosts } = cluster
    await up(cluster)
    for (const host of others) {
      await cluster.stop(host)
      await cluster.start(host)
      await idle(cluster, host, hosts)
    }
    await cluster.signal(last, 'KILL')
    await cluster.start(last)
    await cluster.until('the satellite finds nginx', () => last.log('muster.log').includes('web runs here'))
    await idle(cluster, first, hosts)
    expectUntouched(cluster)

    await cluster.replace(configuration(otherAddress))
    await cluster.until(
      'only the new address is active',
      () => cluster.isActive(otherAddress, last) && !cluster.isActive(address),
    )
    await idle(cluster, first, hosts)
    await last.signal('nginx', 'TERM')
    await cluster.reports(first, 'the failure of nginx', one => one.idle && one.failed.includes('web'))
    await cluster.served(last)

    await cluster.standby(last, true)
    await cluster.served(...others)
    await cluster.standby(last, false)
    for (const host of others) await cluster.standby(host, true)
    await cluster.served(last)
    await cluster.standby(first, false)
    await cluster.stop(last)
    await cluster.served(first)
    await cluster.stays('nobody is fenced', () => cluster.lab.power.requests.length === 0, 15)
    return { fenced: [] }
  },
}

const neverSeen: Scenario = {
  name: 'never-seen',
  nodes: [4],
  run: async cluster => {
    const { last, lab, others } = cluster
    await up(cluster)
    await Promise.all([...others, last].map(host => cluster.signal(host, 'KILL')))
    await cluster.start(...others)
    await cluster.served(...others)
    cluster.expect('the satellite was fenced before that', lab.power.fenced.has(last.name))
    return { fenced: [last] }
  },
}

/** Both halves of a pair reach the satellite. The loser loses its power, and only after the grace period. */
const pairSplits: Scenario = {
  name: 'pair-splits',
  nodes: [3],
  run: async ({ lab }) => {
    const cluster = new Cluster(lab, withSatellite('muster', packageRoot(), 3))
    const { first, last } = cluster
    writeConf(cluster, true)
    const devices = [power(3, { pcmk_delay_base: 'op1:40s;op2:15s' })]
    await cluster.install({ ...configuration(), ...web(3), satellites: [3], devices })
    await cluster.start(...cluster.hosts)
    await cluster.served(last)
    await idle(cluster, first, cluster.hosts)
    lab.bridge.drop(1, 2)
    lab.bridge.drop(2, 1)
    await cluster.fenced(cluster.host(2))
    await idle(cluster, first, [first, last])
    await cluster.stays('the satellite serves', () => cluster.isActive('http', last), 15)
    return { fenced: [cluster.host(2)] }
  },
}

/** The manual's upgrade in maintenance mode, from the first release that ran resources on satellites. */
const upgraded: Scenario = {
  name: 'upgrade_dc21f0e0',
  nodes: [4],
  run: async cluster => {
    const { first, last, others, hosts } = cluster
    const { replace } = await firstRelease('dc21f0e0')
    const old = new Cluster(cluster.lab, { ...withSatellite('earlier', await builtRelease('dc21f0e0')), replace })
    const given = configuration()
    await up(old)
    await old.replace({ ...given, options: { ...given.options, 'maintenance-mode': true } })
    await idle(old, first, hosts)
    await old.stop(last)
    await Promise.all(others.map(host => old.stop(host)))
    await cluster.start(...hosts)
    await idle(cluster, first, hosts)
    await cluster.replace(given)
    await idle(cluster, first, hosts)
    expectUntouched(cluster)

    await cluster.powerOff(last)
    await cluster.served(...others)
    return { fenced: [last] }
  },
}

/** Upgrades one daemon at a time, without maintenance mode. The satellite's parent loses its power while the releases are mixed. */
const rolling: Scenario = {
  name: 'rolling_from_previous',
  nodes: [4],
  run: async cluster => {
    const { hosts, others, last } = cluster
    const old = new Cluster(cluster.lab, withSatellite('previous', await builtRelease(previousCommit)))
    async function upgrade(host: Host, asked: Host): Promise<void> {
      if (host.powered) await old.stop(host)
      await cluster.start(host)
      await idle(cluster, asked, hosts)
    }
    await up(old)
    await idle(old, cluster.first, hosts)
    const early = others.find(one => one !== parentOf(cluster)) as Host
    await upgrade(early, early)

    const lost = parentOf(cluster)
    await cluster.powerOff(lost)
    await cluster.fenced(lost)
    await upgrade(lost, early)
    expectUntouched(cluster)

    await old.stop(last)
    await cluster.served(...others)
    await cluster.start(last)
    await idle(cluster, early, hosts)
    await cluster.replace({ ...configuration(), defaults: {} }, early)
    await cluster.served(last)
    for (const host of others.filter(one => one !== early && one !== lost)) await upgrade(host, early)
    cluster.expect('the satellite still serves', cluster.isActive('http', last))

    await cluster.powerOff(last)
    await cluster.served(...others)
    return { fenced: [lost, last] }
  },
}

export const scenarios: readonly Scenario[] = [
  parentThenSatellite,
  isolated,
  operated,
  neverSeen,
  pairSplits,
  upgraded,
  rolling,
]
