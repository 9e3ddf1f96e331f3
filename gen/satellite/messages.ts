// Written by `npm run gen` from spec/satellite/messages.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { alter, drop, emptyMap, emptySet, keysOf, pairs, size, take, toList, toSet } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, same } from '../../src/core/value.ts'
import {
  type NumberedMessage,
  NumberedMessageShape,
  type OutboxState,
  OutboxStateShape,
  type SatelliteCommand,
  SatelliteCommandShape,
  type SequenceNumber,
  SequenceNumberShape,
  precedes,
} from '../satellite/satellite.ts'
import { type GroupPid, GroupPidShape, type Ring, RingShape } from '../totem/types.ts'

/**
 * The state that parents replicate, and the messages that they multicast in the ring's total order. `satellite/parent` has the
 * protocol.
 */

const file = 'spec/satellite/messages.mu'
const { div, int, min, range, valueAt } = partialOps(file)

/**
 * The owner of a satellite. It starts without one (`NoParent`), is assigned to a parent (`AssignedTo`), is claimed by that parent
 * (`Claimed`), and is held once it has accepted (`Held`). `epoch` is the sequence number of the claim.
 */
export type Ownership =
  | Rec & { readonly kind: 'Nobodys' }
  | Rec & { readonly kind: 'Claimed'; readonly parent: NodeId; /** epoch */ readonly bond: SequenceNumber }
  | Rec & { readonly kind: 'Held'; readonly parent: NodeId; /** epoch */ readonly bond: SequenceNumber }
  | Rec & { readonly kind: 'Due'; readonly parent: NodeId }

/**
 * A satellite's entry in the replicated table.
 *
 * - `tried`: the parents that have failed to reach it since it last had one.
 * - `incarnation`, `firstEpoch`: its incarnation (see `OutboxState`).
 * - `deliveredUpTo`: the number of its last delivered message in this incarnation.
 * - `processes`: its processes that are in groups.
 * - `gone`: it is unreachable, has shut down or was abandoned without quorum, and its processes have left their groups.
 */
export type SatelliteEntry = Rec & {
  /** owner */ readonly whose: Ownership
  readonly tried: SortedSet<NodeId>
  /** incarnation */ readonly life: number
  /** deliveredUpTo */ readonly told: number
  /** processes */ readonly own: SortedSet<GroupPid>
  readonly gone: boolean
  /** firstEpoch */ readonly born: SequenceNumber | null
}

/**
 * The replicated state, or one part of it during a transfer. `prefers`: the preferred parents of each satellite, best first.
 * `drained`: the parents that an operator has taken out of service.
 */
export type SatelliteTable = Rec & {
  readonly known: SortedMap<NodeId, SatelliteEntry>
  readonly prefers: SortedMap<NodeId, List<NodeId>>
  readonly drained: SortedSet<NodeId>
}

/**
 * A parent's report in the state exchange.
 *
 * - `at`: the latest sequence number at which it had the complete state. `intact`: its table has not changed since.
 * - `lastEventAt`: the sequence number of the latest event that it logged or missed.
 * - `openSessions`: the satellites with which it has an open session.
 * - `capacity`, `parents`: its own limit, and the parents that its configuration lists.
 * - `ringOffset`: the offset that it adds to ring sequence numbers, so that epochs still increase after ring ids have restarted.
 */
export type SyncReport = Rec & {
  readonly quorate: boolean
  readonly at: SequenceNumber
  readonly intact: boolean
  /** lastEventAt */ readonly heard: SequenceNumber
  /** openSessions */ readonly keeps: SortedSet<NodeId>
  readonly capacity: number
  readonly parents: SortedSet<NodeId>
  /** ringOffset */ readonly lead: number
}

/**
 * The contents of a satellite's `Welcome` and `OutboxReport`. `resumes`: it has received a `GroupSnapshot` in this incarnation.
 */
export type Handshake = Rec & {
  /** incarnation */ readonly life: number
  /** processes */ readonly own: SortedSet<GroupPid>
  readonly resumes: boolean
  /** outbox */ readonly debt: OutboxState
}

/** The messages between parents. */
export type ParentMessage =
  | Rec & { readonly kind: 'Claim'; readonly satellites: SortedSet<NodeId> }
  | Rec & { readonly kind: 'Unbind'; readonly satellite: NodeId; /** epoch */ readonly bond: SequenceNumber }
  | Rec & {
    readonly kind: 'Says'
    readonly satellite: NodeId
    /** incarnation */ readonly life: number
    /** numbered */ readonly saying: NumberedMessage
  }
  | Rec & {
    readonly kind: 'Brings'
    readonly ring: Ring
    readonly round: number
    /** summary */ readonly stance: SyncReport
  }
  | Rec & {
    readonly kind: 'Knows'
    readonly ring: Ring
    readonly round: number
    readonly part: SatelliteTable
    readonly complete: boolean
  }
  | Rec & { readonly kind: 'HasQuorum'; readonly quorate: boolean }
  | Rec & { readonly kind: 'Regroup' }
  | Rec & {
    readonly kind: 'Binds'
    readonly satellite: NodeId
    /** epoch */ readonly bond: SequenceNumber
    /** handshake */ readonly arrival: Handshake
  }
  | Rec & { readonly kind: 'Parts'; readonly satellite: NodeId; /** epoch */ readonly bond: SequenceNumber }
  | Rec & { readonly kind: 'Retry'; readonly satellites: SortedSet<NodeId>; readonly thorough: boolean }
  | Rec & { readonly kind: 'Lists'; readonly prefers: SortedMap<NodeId, List<NodeId>> }
  | Rec & { readonly kind: 'Unlists'; readonly satellites: SortedSet<NodeId> }
  | Rec & { readonly kind: 'Steers'; readonly request: number; /** command */ readonly steering: SatelliteCommand }
  | Rec & {
    readonly kind: 'Overtakes'
    readonly satellite: NodeId
    /** epoch */ readonly bond: SequenceNumber
    readonly reached: SequenceNumber
  }

/** Multicasts a message to all ring members, including this one. */
export type ParentMulticast = Rec & { readonly kind: 'Tell'; /** content */ readonly word: ParentMessage }

/** Delivers a message, in the ring's total order. */
export type ParentDeliver = Rec & {
  readonly kind: 'Told'
  /** content */ readonly word: ParentMessage
  readonly from: NodeId
}

/**
 * A connection to a satellite that this parent has claimed. `incarnation` and `last` come from its `Welcome` (`incarnation` is 0 until
 * then). `outbox` holds its `OutboxReport` until the `Welcome` arrives. `last` is the satellite's position in the total order.
 */
export type Session = Rec & {
  /** epoch */ readonly bond: SequenceNumber
  /** incarnation */ readonly life: number
  readonly last: SequenceNumber | null
  /** outbox */ readonly debt: OutboxState | null
}

export const OwnershipShape: EnumShape = {
  kind: 'enum',
  name: 'Whose',
  source: 'Ownership',
  cases: [
    { name: 'Nobodys', source: 'NoParent', fields: [] },
    {
      name: 'Claimed',
      fields: [
        { name: 'parent', shape: { kind: 'node' } },
        { name: 'bond', source: 'epoch', shape: SequenceNumberShape },
      ],
    },
    {
      name: 'Held',
      fields: [
        { name: 'parent', shape: { kind: 'node' } },
        { name: 'bond', source: 'epoch', shape: SequenceNumberShape },
      ],
    },
    { name: 'Due', source: 'AssignedTo', fields: [{ name: 'parent', shape: { kind: 'node' } }] },
  ],
}

export const SatelliteEntryShape: RecordShape = {
  kind: 'record',
  name: 'Known',
  source: 'SatelliteEntry',
  tag: false,
  fields: [
    { name: 'whose', source: 'owner', shape: OwnershipShape },
    { name: 'tried', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'life', source: 'incarnation', shape: { kind: 'int' } },
    { name: 'told', source: 'deliveredUpTo', shape: { kind: 'int' } },
    { name: 'own', source: 'processes', shape: { kind: 'set', of: GroupPidShape } },
    { name: 'gone', shape: { kind: 'bool' } },
    { name: 'born', source: 'firstEpoch', shape: { kind: 'option', of: SequenceNumberShape } },
  ],
}

export const SatelliteTableShape: RecordShape = {
  kind: 'record',
  name: 'Knowledge',
  source: 'SatelliteTable',
  tag: false,
  fields: [
    { name: 'known', shape: { kind: 'map', key: { kind: 'node' }, of: SatelliteEntryShape } },
    { name: 'prefers', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: { kind: 'node' } } } },
    { name: 'drained', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

export const SyncReportShape: RecordShape = {
  kind: 'record',
  name: 'Stance',
  source: 'SyncReport',
  tag: false,
  fields: [
    { name: 'quorate', shape: { kind: 'bool' } },
    { name: 'at', shape: SequenceNumberShape },
    { name: 'intact', shape: { kind: 'bool' } },
    { name: 'heard', source: 'lastEventAt', shape: SequenceNumberShape },
    { name: 'keeps', source: 'openSessions', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'capacity', shape: { kind: 'int' } },
    { name: 'parents', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'lead', source: 'ringOffset', shape: { kind: 'int' } },
  ],
}

export const HandshakeShape: RecordShape = {
  kind: 'record',
  name: 'Arrival',
  source: 'Handshake',
  tag: false,
  fields: [
    { name: 'life', source: 'incarnation', shape: { kind: 'int' } },
    { name: 'own', source: 'processes', shape: { kind: 'set', of: GroupPidShape } },
    { name: 'resumes', shape: { kind: 'bool' } },
    { name: 'debt', source: 'outbox', shape: OutboxStateShape },
  ],
}

export const ParentMessageShape: EnumShape = {
  kind: 'enum',
  name: 'Word',
  source: 'ParentMessage',
  cases: [
    { name: 'Claim', fields: [{ name: 'satellites', shape: { kind: 'set', of: { kind: 'node' } } }] },
    {
      name: 'Unbind',
      fields: [
        { name: 'satellite', shape: { kind: 'node' } },
        { name: 'bond', source: 'epoch', shape: SequenceNumberShape },
      ],
    },
    {
      name: 'Says',
      source: 'SatelliteMulticast',
      fields: [
        { name: 'satellite', shape: { kind: 'node' } },
        { name: 'life', source: 'incarnation', shape: { kind: 'int' } },
        { name: 'saying', source: 'numbered', shape: NumberedMessageShape },
      ],
    },
    {
      name: 'Brings',
      source: 'SyncSummary',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'round', shape: { kind: 'int' } },
        { name: 'stance', source: 'summary', shape: SyncReportShape },
      ],
    },
    {
      name: 'Knows',
      source: 'TablePart',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'round', shape: { kind: 'int' } },
        { name: 'part', shape: SatelliteTableShape },
        { name: 'complete', shape: { kind: 'bool' } },
      ],
    },
    { name: 'HasQuorum', source: 'ParentQuorum', fields: [{ name: 'quorate', shape: { kind: 'bool' } }] },
    { name: 'Regroup', source: 'RestartSync', fields: [] },
    {
      name: 'Binds',
      source: 'Bind',
      fields: [
        { name: 'satellite', shape: { kind: 'node' } },
        { name: 'bond', source: 'epoch', shape: SequenceNumberShape },
        { name: 'arrival', source: 'handshake', shape: HandshakeShape },
      ],
    },
    {
      name: 'Parts',
      source: 'SatelliteShutdown',
      fields: [
        { name: 'satellite', shape: { kind: 'node' } },
        { name: 'bond', source: 'epoch', shape: SequenceNumberShape },
      ],
    },
    {
      name: 'Retry',
      fields: [
        { name: 'satellites', shape: { kind: 'set', of: { kind: 'node' } } },
        { name: 'thorough', shape: { kind: 'bool' } },
      ],
    },
    {
      name: 'Lists',
      source: 'AddSatellites',
      fields: [
        { name: 'prefers', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: { kind: 'node' } } } },
      ],
    },
    {
      name: 'Unlists',
      source: 'RemoveSatellites',
      fields: [{ name: 'satellites', shape: { kind: 'set', of: { kind: 'node' } } }],
    },
    {
      name: 'Steers',
      source: 'ParentCommand',
      fields: [
        { name: 'request', shape: { kind: 'int' } },
        { name: 'steering', source: 'command', shape: SatelliteCommandShape },
      ],
    },
    {
      name: 'Overtakes',
      source: 'EpochRejected',
      fields: [
        { name: 'satellite', shape: { kind: 'node' } },
        { name: 'bond', source: 'epoch', shape: SequenceNumberShape },
        { name: 'reached', shape: SequenceNumberShape },
      ],
    },
  ],
}

export const ParentMulticastShape: RecordShape = {
  kind: 'record',
  name: 'Tell',
  source: 'ParentMulticast',
  tag: true,
  fields: [{ name: 'word', source: 'content', shape: ParentMessageShape }],
}

export const ParentDeliverShape: RecordShape = {
  kind: 'record',
  name: 'Told',
  source: 'ParentDeliver',
  tag: true,
  fields: [{ name: 'word', source: 'content', shape: ParentMessageShape }, { name: 'from', shape: { kind: 'node' } }],
}

export const SessionShape: RecordShape = {
  kind: 'record',
  name: 'Session',
  tag: false,
  fields: [
    { name: 'bond', source: 'epoch', shape: SequenceNumberShape },
    { name: 'life', source: 'incarnation', shape: { kind: 'int' } },
    { name: 'last', shape: { kind: 'option', of: SequenceNumberShape } },
    { name: 'debt', source: 'outbox', shape: { kind: 'option', of: OutboxStateShape } },
  ],
}

const SatelliteTable$ = maker<SatelliteTable>('known', 'prefers', 'drained')
const NoParent$ = maker<Ownership>('kind')
const SatelliteEntry$ = maker<SatelliteEntry>('whose', 'tried', 'life', 'told', 'own', 'gone', 'born')

/** The limit on satellites in one `TablePart` or `AddSatellites`, which must fit into a message of the ring. */
export const satellitesPerMessage: number = 250

/**
 * The first index on a new ring, until the parents have exchanged their state. A fragmented message that was begun on the previous ring
 * is completed on the new one, but delivered only by the nodes that came from that ring. Parents report only after such messages, so
 * until all have reported, their counts may differ: indices are negative, and each `SequenceNumber` names its `part`.
 */
export const unsynchronised: number = -1000000000

/** A table without satellites. */
export const emptyTable: SatelliteTable = SatelliteTable$({
  known: emptyMap<NodeId, SatelliteEntry>(),
  prefers: emptyMap<NodeId, List<NodeId>>(),
  drained: emptySet<NodeId>(),
})

/** A report's `at` without the ring offset, which one side of a partition may have raised on its own. */
export function withoutOffset(summary: SyncReport): SequenceNumber {
  return alter(summary.at, { ring: alter(summary.at.ring, { seq: int(summary.at.ring.seq - summary.lead, '60:55') }) })
}

/** The entry of a satellite that has never been adopted. */
export function newEntry(): SatelliteEntry {
  return SatelliteEntry$({
    whose: NoParent$({ kind: 'Nobodys' }),
    tried: emptySet<NodeId>(),
    life: 0,
    told: 0,
    own: emptySet<GroupPid>(),
    gone: false,
    born: null,
  })
}

/** The parent to which a satellite is assigned, or which has claimed or holds it. */
export function parentOf(owner: Ownership): NodeId | null {
  if (owner.kind === 'Nobodys') return null
  if (owner.kind === 'Due') {
    const { parent } = owner
    return parent
  }
  if (owner.kind === 'Claimed') {
    const { parent: parent2 } = owner
    return parent2
  }
  const { parent: parent3 } = owner
  return parent3
}

/**
 * The parent with the latest state: by `at`, then by `lastEventAt`. Ties go to the lowest id, so that all choose the same table even if
 * the tied parents have diverged.
 */
export function mostRecentParent(reports: SortedMap<NodeId, SyncReport>): NodeId {
  let best: NodeId = min(keysOf(reports), '129:14')
  for (const [n, theirs] of pairs(reports)) {
    const ours = valueAt(reports, best, '131:16')
    if (precedes(withoutOffset(ours), withoutOffset(theirs)) ||
      same(ours.at, theirs.at) && precedes(ours.heard, theirs.heard)) {
      best = n
    }
  }
  return best
}

/** Splits a set into parts of at most `satellitesPerMessage`. The empty set gives one empty part. */
export function inParts(satellites: SortedSet<NodeId>): List<SortedSet<NodeId>> {
  const all = toList(satellites)
  return new List<SortedSet<NodeId>>(
    range(0, div(Math.max(0, size(all) - 1), satellitesPerMessage, '148:20'), '148:14').items.map(
      i => toSet(take(drop(all, int(i * satellitesPerMessage, '147:26')), satellitesPerMessage))
    ),
  )
}
