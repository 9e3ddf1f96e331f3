import type { NodeId } from '../../core/machine.ts'
import { random } from '../../core/random.ts'
import { simClock } from '../sim-clock.ts'
import { roughLinks, simNet } from '../sim-net.ts'
import type { CibFacts } from './cib.ts'
import { createDisk } from './hosts/disk.ts'
import type { Kind, Unit } from './schedule.ts'
import { arbitrator, firstSatellite, namesIn, type Setup, satelliteName, spareArbitrators } from './setup.ts'
import { type Datagram, faultOn, type Machine, type Site, type World } from './world.ts'

/** Builds the machines of a setup, all switched off. The seed determines the network's latency and the drift of the clocks. */
export function createWorld(
  setup: Setup,
  facts: readonly CibFacts[],
  seed: number,
  log?: (line: string) => void,
): World {
  const r = random(seed).fork(3)
  const clock = simClock()
  const machines: Machine[] = []
  const satellites: Machine[] = []
  const links = {
    ...roughLinks,
    ...r.pick([{ least: 0.3, most: 0.3 }, { most: 1 }, { most: 8 }]),
    loss: 0,
    duplicate: r.pick([0, 0.01]),
  }
  const net = simNet(clock, r.fork(0), links, ({ to, message }) => {
    const datagram = message as Datagram
    machines[to]?.processes.get(datagram.unit)?.receivers.get(datagram.link)?.(datagram)
  })
  const sites = setup.sites.map(
    (site, i): Site => ({
      ...site,
      ...(facts[i] as CibFacts),
      currentConf: site.conf,
      machines: [],
      remotes: [],
      rewired: new Map(),
    }),
  )
  const world: World = {
    setup,
    clock,
    net,
    sites,
    machines,
    satellites,
    faults: new Set(),
    pastFaults: new Map(),
    observers: [],
    lapses: [],
    log: (source, text) => log?.(`${(clock.now() / 1000).toFixed(3).padStart(8)}s ${source}: ${text}`),
  }
  const drift = r.pick([0, 0.01])
  // The worst case for a lease: the clocks of the site that gets the ticket first are slow, and all others fast.
  const opposed = setup.booth !== undefined && r.chance(0.4)

  function add(name: string, site: Site | undefined, nodeid: NodeId, units: readonly Unit[], to = machines): void {
    const index = machines.length + satellites.length
    const has = (kind: Kind) => (): boolean => faultOn(world, machine, kind) !== undefined
    const machine: Machine = {
      index,
      name,
      site,
      nodeid,
      units,
      r: r.fork(100 + index),
      rate: opposed ? (site === sites[0] ? 11 / 12 : 13 / 12) : 1 + drift * r.between(-1, 1),
      memory: new Map(),
      disk: createDisk(r.fork(1000 + index), clock.now, { full: has('disk-full'), fsyncFails: has('fsync-fails') }),
      processes: new Map(),
      resources: new Map(),
      definitions: new Map(),
      health: new Map(),
      revivals: new Map(),
      agents: new Set(),
      switchedOff: new Set(),
      closedPaths: new Set(),
      notBefore: { boot: r.between(0, 1000), node: 0, booth: 0 },
      sockets: new Set(),
      on: false,
      bootedAt: 0,
      busyAt: 0,
      resumedAt: -1,
      stoodStill: { monotonic: 0, wall: 0, suspended: 0 },
      lastPid: 1,
    }
    to.push(machine)
    site?.[to === machines ? 'machines' : 'remotes'].push(machine)
  }
  const fixedMembers = setup.booth?.floating === false
  const { count = 0, remotes = 0 } = setup.satellites ?? {}
  for (const site of sites)
    for (const [i, name] of namesIn(site).entries())
      add(name, site, site.conf.nodes[i]?.id ?? 0, fixedMembers && i === 0 ? ['node', 'booth'] : ['node'])
  for (const { name, nodeid } of setup.spares ?? []) {
    add(name, sites[0], nodeid, ['node'])
    const spare = sites[0]?.machines.pop() as Machine
    spare.retired = true
  }
  if (setup.booth) add(arbitrator, undefined, 0, ['booth'])
  for (const name of setup.booth?.changes ? spareArbitrators : []) add(name, undefined, 0, ['booth'])
  for (let i = 0; i < count; i++)
    add(satelliteName(i), i < remotes ? sites[0] : undefined, firstSatellite + i, ['node'], satellites)
  return world
}
