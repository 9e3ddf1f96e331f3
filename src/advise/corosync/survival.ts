import { DeliverShape, MulticastShape, RegularShape } from '../../../gen/totem/types.ts'
import { HearShape, MetShape, SayShape } from '../../../gen/votequorum/models/conf-device.ts'
import type { NodeId } from '../../core/machine.ts'
import type { Node } from '../../core/stack.ts'
import { rec } from '../../core/value.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { configureNode, machineConfigs, type Promises } from '../../runtime/control/configure.ts'
import { createSim, type Sim } from '../../simulate/sim.ts'
import { generatedMachines } from '../../spec-loader/load.ts'

/** The failures that a cluster survives with quorum. They are found by simulating the spec, not by a formula. */
export interface Survival {
  readonly nodes: number
  /** The results assume that a quorum device votes for the surviving nodes, and for one half of an even split. */
  readonly device?: true
  /** The cluster keeps quorum when any set of this many nodes is lost at once. */
  readonly without: number
  /** The cluster loses quorum whenever this many nodes are lost at once. Absent if some node keeps quorum alone. */
  readonly stopsWithout?: number
  /** How many nodes can be lost one at a time, if that exceeds `without`. */
  readonly inTurn?: number
  /** Which halves keep quorum in an even split. Absent for an odd number of nodes. */
  readonly halves?: { readonly going: 'neither' | 'one' | 'both'; readonly with?: NodeId }
  /** After an outage, any set of this many nodes gains quorum. Absent if even all nodes do not. */
  readonly starts?: number
}

/** Larger clusters take too long to simulate. */
const maxNodes = 64
/** Longer ranges of node counts are bisected instead of scanned. */
const maxLinearScan = 32
/** The maximum number of inequivalent sets of nodes, each of which is simulated. */
const maxNodeSets = 600

/** Returns `undefined` if there is no quorum provider, if corosync refuses the file, or if the cluster is too large or varied. */
export async function survivalOf(conf: CorosyncConf, promises: Promises = 'Corosync31'): Promise<Survival | undefined> {
  const { nodes, quorum } = conf
  if (quorum.provider === undefined || nodes.length > maxNodes) return undefined
  const ids = nodes.map(node => node.id).sort((a, b) => a - b)
  const classes = equivalenceClasses(conf, ids)
  if (classes.reduce((sets, kind) => sets * (kind.length + 1), 1) > maxNodeSets) return undefined
  const voters = await votersOf(conf, ids, promises)
  if (!voters) return undefined
  const simulate = <T>(scenario: (sim: Sim) => T): T => scenario(formedCluster(voters, quorum.device !== undefined))
  const all = (count: number, isQuorate: (some: readonly NodeId[]) => boolean) => choices(classes, count).map(isQuorate)

  const quorateWithout = (some: readonly NodeId[]) =>
    simulate(sim => {
      const rest = ids.filter(id => !some.includes(id))
      sim.reach.split([rest, ...some.map(id => [id])])
      sim.reconnected()
      return anyQuorate(sim, rest)
    })
  const without = lastHolding(1, ids.length - 1, count => all(count, quorateWithout).every(Boolean))
  const stopsWithout = lastHolding(without + 1, ids.length - 1, count => all(count, quorateWithout).some(Boolean)) + 1
  const inTurn = quorum.lastManStanding
    ? sequentialLosses(ids, quorum.lastManStandingWindow + 1_000, simulate)
    : without

  const quorateAfterBoot = (some: readonly NodeId[]) =>
    simulate(sim => {
      // Isolate the nodes first, so that each crash does not form a new ring among the rest.
      sim.reach.split(ids.map(id => [id]))
      for (const id of ids) sim.crash(id, 'now')
      boot(sim, some)
      return anyQuorate(sim, ids)
    })
  const starts = lastHolding(1, ids.length, count => !all(count, quorateAfterBoot).every(Boolean)) + 1
  const chooses = quorum.device !== undefined && quorum.device.algorithm !== 'test'
  const halves = ids.length % 2 === 0 ? halvesOf(ids, classes, simulate, chooses) : undefined
  return {
    nodes: ids.length,
    without,
    ...(stopsWithout < ids.length && { stopsWithout }),
    ...(inTurn > without && { inTurn }),
    ...(halves && { halves }),
    ...(quorum.device && { device: true }),
    ...(starts <= ids.length && { starts }),
  }
}

async function votersOf(conf: CorosyncConf, ids: readonly NodeId[], promises: Promises): Promise<Node[] | undefined> {
  const names = conf.quorum.device ? ['DeviceClient', 'Votequorum'] : ['Votequorum']
  const machines = [...(await generatedMachines(names)).values()]
  if (machines.length < names.length) return undefined
  const configs = {
    Votequorum: { ...machineConfigs(conf, 'AtOnce', promises).Votequorum, steadyDevice: true },
    // The arbiter gets an unused id. It is not simulated, and votes for every node that has not received `LoseArbiter`.
    DeviceClient: {
      arbiter: [0, ...ids].map(id => id + 1).find(id => !ids.includes(id)) as NodeId,
      everywhere: true,
      all: 0,
    },
  }
  const voters: Node[] = []
  for (const id of ids) {
    const made = configureNode({ name: 'Voting', machines }, id, configs)
    // corosync refuses this configuration, which a finding reports.
    if ('refused' in made) return undefined
    voters.push(made.node)
  }
  return voters
}

/** The last count up to which `holds` is true, or `from - 1`. Long ranges are bisected, which assumes that it is monotonic. */
function lastHolding(from: number, to: number, holds: (count: number) => boolean): number {
  let [yes, no] = [from - 1, to + 1]
  while (no - yes > 1) {
    const next = to - from < maxLinearScan ? yes + 1 : Math.floor((yes + no) / 2)
    if (holds(next)) yes = next
    else no = next
  }
  return yes
}

type Simulate = <T>(scenario: (sim: Sim) => T) => T

function halvesOf(
  ids: readonly NodeId[],
  classes: readonly (readonly NodeId[])[],
  simulate: Simulate,
  deviceChooses: boolean,
): Survival['halves'] {
  const parts = choices(classes, ids.length / 2).map(one => {
    const other = ids.filter(id => !one.includes(id))
    return simulate(sim => {
      sim.reach.split([one, other])
      sim.reconnected()
      if (deviceChooses) for (const id of other) sim.signal(id, rec({ kind: 'LoseArbiter' }))
      return { one, other, on: [one, other].filter(part => anyQuorate(sim, part)) }
    })
  })
  if (parts.some(({ on }) => on.length > 1)) return { going: 'both' }
  if (parts.some(({ on }) => on.length === 0)) return { going: 'neither' }
  if (deviceChooses) return { going: 'one' }
  // The tie-breaker is a node that belongs to every surviving half.
  const decider = ids.find(id => parts.every(({ on }) => on[0]?.includes(id)))
  return { going: 'one', ...(decider !== undefined && { with: decider }) }
}

/** How many nodes can crash `apart` ms apart without loss of quorum: the minimum over ascending and descending id order. */
function sequentialLosses(ids: readonly NodeId[], apart: number, simulate: Simulate): number {
  const counts = [ids, [...ids].reverse()].map(order =>
    simulate(sim => {
      for (const [gone, id] of order.slice(0, -1).entries()) {
        sim.crash(id, 'now')
        if (!anyQuorate(sim, ids)) return gone
        sim.run(apart)
      }
      return ids.length - 1
    }),
  )
  return Math.min(...counts)
}

/** A simulation in which all nodes are up and share one view. */
function formedCluster(nodes: readonly Node[], device: boolean): Sim {
  const signals = device
    ? { installed: MetShape, multicast: SayShape, deliver: HearShape }
    : { installed: RegularShape, multicast: MulticastShape, deliver: DeliverShape }
  const sim = createSim({ nodes, seed: 1, world: { kind: 'views', signals } })
  boot(
    sim,
    nodes.map(node => node.self),
  )
  return sim
}

/** Starts the nodes in isolation and then connects them, so that they form one ring in a single membership change. */
function boot(sim: Sim, some: readonly NodeId[]): void {
  sim.reach.split(some.map(id => [id]))
  for (const id of some) sim.start(id)
  sim.reach.heal()
  sim.reconnected()
}

function anyQuorate(sim: Sim, some: readonly NodeId[]): boolean {
  return some.some(id => sim.up(id) && (sim.state(id).at(-1) as unknown as { quorate: boolean }).quorate)
}

/** Groups the nodes that neither their votes nor the tie-breaker distinguish. */
function equivalenceClasses({ nodes, quorum }: CorosyncConf, ids: readonly NodeId[]): readonly (readonly NodeId[])[] {
  const { autoTieBreaker, autoTieBreakerNode: chosen } = quorum
  const breaks = (id: NodeId) =>
    autoTieBreaker && (id === ids[0] || id === ids.at(-1) || (Array.isArray(chosen) && chosen.includes(id)))
  const classes = new Map<string, NodeId[]>()
  for (const { id, votes } of nodes) {
    const kind = breaks(id) ? `node ${id}` : `${votes} votes`
    classes.set(kind, [...(classes.get(kind) ?? []), id])
  }
  return [...classes.values()]
}

/** Every set of `count` nodes, up to exchanging nodes within a class. */
function choices(classes: readonly (readonly NodeId[])[], count: number): readonly (readonly NodeId[])[] {
  const found: (readonly NodeId[])[] = []
  const choose = (from: number, chosen: readonly NodeId[]): void => {
    const left = count - chosen.length
    const kind = classes[from]
    if (left === 0) found.push(chosen)
    else if (kind)
      for (let n = Math.min(left, kind.length); n >= 0; n--) choose(from + 1, [...chosen, ...kind.slice(0, n)])
  }
  choose(0, [])
  return found
}
