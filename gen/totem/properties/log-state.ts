// Written by `npm run gen` from spec/totem/properties/log-state.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { emptyMap, emptySet } from '../../../src/core/ops.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, same } from '../../../src/core/value.ts'
import { type Cause, CauseShape } from '../../totem/evs/messages.ts'
import { type LogPhase, LogPhaseShape } from '../../totem/properties/log-events.ts'
import { type Ring, RingShape } from '../../totem/types.ts'

/**
 * The records that the monitor in `totem/properties/logs` keeps of each node and ring, and predicates over them.
 */

/** The state of one node, as reconstructed from its log. */
export type LoggedNode = Rec & {
  /** inPhase */ readonly place: LogPhase
  readonly base: LogPhase
  readonly cause: Cause | null
  /** mustGather */ readonly hurried: boolean
  readonly detailed: boolean
  readonly detailedSync: boolean
  readonly seq: number
  readonly stored: number
  readonly ring: Ring | null
  readonly members: SortedSet<NodeId> | null
  /** awaitsRingId */ readonly due: boolean
  readonly complete: boolean
  readonly transitional: List<NodeId>
  readonly positions: List<NodeId>
  readonly olds: SortedMap<NodeId, Ring>
  readonly view: SortedSet<NodeId> | null
  readonly synced: SortedSet<NodeId> | null
  readonly done: boolean
  readonly came: SortedSet<NodeId>
  readonly went: SortedSet<NodeId>
  readonly leaves: SortedSet<NodeId> | null
  readonly left: SortedSet<NodeId> | null
  /** unreported */ readonly owed: SortedSet<NodeId> | null
  readonly quorate: boolean | null
}

/** The facts that the nodes have logged about one ring. */
export type LoggedRing = Rec & {
  readonly members: SortedSet<NodeId> | null
  readonly olds: SortedMap<NodeId, Ring>
  readonly from: SortedMap<NodeId, Ring>
  readonly moved: SortedMap<NodeId, SortedSet<NodeId>>
  readonly verdicts: SortedMap<NodeId, boolean>
}

export const LoggedNodeShape: RecordShape = {
  kind: 'record',
  name: 'Logged',
  source: 'LoggedNode',
  tag: false,
  fields: [
    { name: 'place', source: 'inPhase', shape: LogPhaseShape },
    { name: 'base', shape: LogPhaseShape },
    { name: 'cause', shape: { kind: 'option', of: CauseShape } },
    { name: 'hurried', source: 'mustGather', shape: { kind: 'bool' } },
    { name: 'detailed', shape: { kind: 'bool' } },
    { name: 'detailedSync', shape: { kind: 'bool' } },
    { name: 'seq', shape: { kind: 'int' } },
    { name: 'stored', shape: { kind: 'int' } },
    { name: 'ring', shape: { kind: 'option', of: RingShape } },
    { name: 'members', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'due', source: 'awaitsRingId', shape: { kind: 'bool' } },
    { name: 'complete', shape: { kind: 'bool' } },
    { name: 'transitional', shape: { kind: 'list', of: { kind: 'node' } } },
    { name: 'positions', shape: { kind: 'list', of: { kind: 'node' } } },
    { name: 'olds', shape: { kind: 'map', key: { kind: 'node' }, of: RingShape } },
    { name: 'view', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'synced', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'done', shape: { kind: 'bool' } },
    { name: 'came', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'went', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'leaves', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'left', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'owed', source: 'unreported', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'quorate', shape: { kind: 'option', of: { kind: 'bool' } } },
  ],
}

export const LoggedRingShape: RecordShape = {
  kind: 'record',
  name: 'Met',
  source: 'LoggedRing',
  tag: false,
  fields: [
    { name: 'members', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'olds', shape: { kind: 'map', key: { kind: 'node' }, of: RingShape } },
    { name: 'from', shape: { kind: 'map', key: { kind: 'node' }, of: RingShape } },
    { name: 'moved', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'verdicts', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'bool' } } },
  ],
}

const LoggedNode$ = maker<LoggedNode>(
  'place',
  'base',
  'cause',
  'hurried',
  'detailed',
  'detailedSync',
  'seq',
  'stored',
  'ring',
  'members',
  'due',
  'complete',
  'transitional',
  'positions',
  'olds',
  'view',
  'synced',
  'done',
  'came',
  'went',
  'leaves',
  'left',
  'owed',
  'quorate',
)

/** The most nodes that corosync supports (PROCESSOR_COUNT_MAX). No list is longer. */
export const mostNodes: number = 384

/**
 * Returns the state for a log that starts in the middle of a run. `seq` is the highest ring sequence number known, or -1.
 */
export function unknown_(seq: number): LoggedNode {
  return LoggedNode$({
    place: 'Unsure',
    base: 'Unsure',
    cause: null,
    hurried: false,
    detailed: false,
    detailedSync: false,
    seq,
    stored: -1,
    ring: null,
    members: null,
    due: false,
    complete: false,
    transitional: List.of<NodeId>(),
    positions: List.of<NodeId>(),
    olds: emptyMap<NodeId, Ring>(),
    view: null,
    synced: null,
    done: false,
    came: emptySet<NodeId>(),
    went: emptySet<NodeId>(),
    leaves: null,
    left: null,
    owed: null,
    quorate: null,
  })
}

/**
 * Tests whether this cause for entering Gather is possible in the node's phase (see `totem/evs/gather`). A join that arrives in
 * Commit or Recovery is processed first, which may log a Gather or Commit of its own, and then interrupts the membership change.
 * After token loss a node first checks its interface, which may also be logged. corosync handles a join in Recovery as a
 * token loss first, so `JoinInRecovery` always follows `TokenLostInRecovery`.
 */
export function isPossibleCause(cause: Cause, n: LoggedNode): boolean {
  if (cause === 'InterfaceUp') return true
  if (cause === 'MergeDuringJoin') return !n.hurried
  if (cause === 'ConsensusTimeout') return n.place === 'Gathering'
  if (cause === 'TokenLostInGather') return n.place === 'Gathering'
  if (cause === 'ForeignInGather') return n.place === 'Gathering'
  if (cause === 'MergeInGather') return n.place === 'Gathering'
  if (cause === 'TokenLostInOperational') return n.place === 'Operating' || gathersFor(n, 'InterfaceUp', 'Operating')
  if (cause === 'ForeignInOperational') return isUp(n.place)
  if (cause === 'MergeInOperational') return isUp(n.place)
  if (cause === 'JoinInOperational') return isUp(n.place)
  if (cause === 'TokenLostInCommit') return n.place === 'Committing' && !n.hurried
  if (cause === 'JoinInCommit') return n.place === 'Committing' && n.base === 'Committing' ||
    gathersFor(n, 'MergeDuringJoin', 'Committing')
  if (cause === 'TokenLostInRecovery') return n.place === 'Recovering' ||
    n.hurried && n.base === 'Recovering' ||
    gathersFor(n, 'MergeDuringJoin', 'Recovering')
  if (cause === 'JoinInRecovery') return n.place === 'Gathering' && n.cause === 'TokenLostInRecovery'
  return n.place === 'Operating' || n.place === 'Recovering'
}

/** Tests whether the node entered Gather for this cause and from this phase. */
export function gathersFor(n: LoggedNode, cause: Cause, from2: LogPhase): boolean {
  return n.place === 'Gathering' && n.cause === cause && (n.base === from2 || n.base === 'Unsure')
}

/** Before its first ring, a node handles messages as in Operational. */
export function isUp(place: LogPhase): boolean {
  return place === 'Operating' || place === 'Booting'
}

/** A node may be in any phase if its log omits the phases or has not shown one yet. */
export function mayBe(n: LoggedNode, place: LogPhase): boolean {
  return n.place === place || n.place === 'Unsure' || !n.detailed
}

/** Tests whether `a` is known and differs from `b`. */
export function differsFrom(a: SortedSet<NodeId> | null, b: SortedSet<NodeId>): boolean {
  return a !== null && !same(a, b)
}

/** Tests whether a list of members stays in ascending order when `next` is appended. */
export function ascends(ring: List<NodeId>, next: NodeId): boolean {
  return ring.items.every(m => m < next)
}
