import type { FencedBy, FencingWanted } from '../../../../gen/cluster/fencer.ts'
import { isActivation } from '../../../../gen/cluster/gate.ts'
import type { Announce, Execute, Serving } from '../../../../gen/cluster/messages.ts'
import type { Regular } from '../../../../gen/totem/types.ts'
import type { Named, NodeId } from '../../../core/machine.ts'
import { isQuorate } from '../daemon-state.ts'
import { type Machine, type Process, violate, type World } from '../world.ts'

/** What a daemon has witnessed. Rings are given by their sequence numbers. */
interface Witness {
  regular?: Regular
  hasMetOthers?: true
  /** It has been in a ring of all nodes, so no other partition can have acted without fencing it. */
  hasMetAll?: true
  /** What it has last reported of its stored state. */
  stateAge?: string
  /** The last quorate ring that it has shared with each node. */
  readonly lastShared: Map<NodeId, number>
  /** For each absent node whose fencing it has recorded, the ring on which it did. */
  readonly fencedOn: Map<NodeId, number>
}

/**
 * Checks that a node is fenced at most once for one loss. It is lost again only if it may have become active since its fencers last saw
 * it: it was in a ring with quorum, began a start, or met another node with a new daemon. No node can know whether that came before or
 * after the fencing. A fencing is also repeated if no member has recorded the first, or if a member that has crashed may have forgotten a
 * quorum with that node, and no other member can rule that out.
 */
export function watchFencings(world: World): void {
  const witnesses = new WeakMap<Process, Witness>()
  /** The last ring on which each machine may have become active. */
  const activeOn = new Map<Machine, number>()
  const ordered = new Set<Machine | undefined>()
  const peerOf = ({ machine }: Process, node: NodeId): Machine | undefined =>
    machine.site?.machines.find(one => one.nodeid === node)

  function witnessOf(process: Process): Witness {
    if (!witnesses.has(process)) witnesses.set(process, { lastShared: new Map(), fencedOn: new Map() })
    return witnesses.get(process) as Witness
  }

  function noteActivity(process: Process, nodes: Iterable<NodeId>): void {
    const seq = witnessOf(process).regular?.ring.seq ?? 0
    for (const node of nodes) {
      const machine = peerOf(process, node)
      if (machine) activeOn.set(machine, Math.max(seq, activeOn.get(machine) ?? 0))
    }
  }

  function install(process: Process, regular: Regular): void {
    const witness = witnessOf(process)
    witness.regular = regular
    for (const node of regular.members) witness.fencedOn.delete(node)
  }

  /** The controller is about to report, and votequorum has decided on the present ring. */
  function report(process: Process): void {
    const witness = witnessOf(process)
    const members = witness.regular?.members.items ?? []
    if (isQuorate(process.machine)) noteActivity(process, members)
    if (members.length === process.machine.site?.machines.length) witness.hasMetAll = true
    if (witness.hasMetOthers || members.length < 2) return
    witness.hasMetOthers = true
    noteActivity(process, [process.machine.nodeid])
  }

  function serve(process: Process, { quorate }: Serving): void {
    const { regular, lastShared } = witnessOf(process)
    for (const node of regular && quorate ? regular.members : []) lastShared.set(node, regular?.ring.seq ?? 0)
  }

  function check(process: Process, { node, request }: FencingWanted): void {
    const [target, ring] = [peerOf(process, node), witnessOf(process).regular]
    if (!target || !ring || request.action === 'on' || ordered.has(target) || ring.members.has(node)) return
    const present = ring.members.items
      .flatMap(id => witnesses.get(peerOf(process, id)?.processes.get('node') as Process) ?? [])
      .filter(one => one.regular?.ring.seq === ring.ring.seq)
    const vouches = (one: Witness): boolean => one.hasMetAll === true || one.stateAge === 'SinceQuorum'
    if (present.some(one => one.stateAge === 'MayBeOutdated') && !present.some(vouches)) return
    const knows = (witness: Witness): boolean => {
      const isRecorded = (witness.fencedOn.get(node) ?? ring.ring.seq) < ring.ring.seq
      return isRecorded && (activeOn.get(target) ?? 0) <= (witness.lastShared.get(node) ?? -1)
    }
    if (present.some(knows))
      violate(world, 'oneFencingPerLoss', `${process.machine.name} fences ${target.name} again for the same loss`)
    // A report that came on this ring has not counted, so the fencing stays due until it succeeds again.
    for (const one of present) one.fencedOn.delete(node)
  }

  const handlers: Readonly<Record<string, (process: Process, signal: never) => void>> = {
    Regular: install,
    Synchronized: report,
    Serving: serve,
    Announce: (process, { word }: Announce) => {
      if (word.kind === 'StatusReport') witnessOf(process).stateAge = word.knowledge.stateAge
    },
    QuorumChanged: (process, { quorate, members }: { quorate: boolean; members: Iterable<NodeId> }) =>
      quorate && noteActivity(process, members),
    Execute: (process, { job }: Execute) => isActivation(job) && noteActivity(process, [process.machine.nodeid]),
    FencingOrdered: (process, { node }: FencedBy) => ordered.add(peerOf(process, node)),
    FencedBy: (process, { node }: FencedBy) => {
      const { regular, fencedOn } = witnessOf(process)
      ordered.delete(peerOf(process, node))
      if (regular && !regular.members.has(node)) fencedOn.set(node, regular.ring.seq)
    },
    FencingWanted: check,
  }
  world.observers.push({
    handlerFor: (process, kind) => {
      const handle = process.unit === 'node' && world.machines.includes(process.machine) ? handlers[kind] : undefined
      return handle && ((signal: Named) => handle(process, signal as never))
    },
  })
}
