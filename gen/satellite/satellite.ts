// Written by `npm run gen` from spec/satellite/satellite.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  append,
  emptyMap,
  emptySet,
  get,
  has,
  intersect,
  pairs,
  put,
  size,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { quickStep } from '../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../src/core/reduce.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'
import { type Activate, ActivateShape } from '../totem/sync.ts'
import {
  type Deliver,
  DeliverShape,
  type GroupPid,
  GroupPidShape,
  type Multicast,
  MulticastShape,
  type Payload,
  PayloadShape,
  type Regular,
  RegularShape,
  type Ring,
  RingShape,
  type SyncDone,
  SyncDoneShape,
  type Transitional,
  TransitionalShape,
} from '../totem/types.ts'
import { type RingQuorum, RingQuorumShape } from '../votequorum/messages.ts'

/**
 * Satellites: nodes outside the ring that take part in process groups (CPG). A satellite has no vote and is in no membership. One ring
 * member, its parent, forwards the traffic of its groups in the ring's total order, and multicasts on its behalf.
 *
 * The connection between the two is reliable and ordered until it breaks (`Lost`). The satellite listens and parents connect, so a
 * satellite needs no list of parents. If two parents claim it, the later claim wins. This module has the satellite, the messages on
 * the connection, and the signals of both ends; `satellite/parent` has the parent. Released versions read these messages, so new ones
 * may be added but none changed. A peer drops messages that it does not know.
 *
 * A normal run:
 *
 * 1. A parent sends `Hello` with an *epoch*, the sequence number of its claim. The satellite accepts an epoch that is later than every
 * sequence number it has seen, and answers with `OutboxReport` and `Welcome`.
 * 2. The parent sends a snapshot (`GroupSnapshot`), or replays the events that the satellite missed. New events follow as `Downstream`
 * or `Relayed`.
 * 3. The satellite numbers each message of its own processes and sends it in `Upstream`. It keeps the message until it is delivered
 * back.
 * 4. If the parent is lost, the satellite reports that it has no quorum. It resends its undelivered messages to the next parent.
 * Parents whose table is behind the satellite do not deliver those, because another ring may have (`SentEarlier`).
 *
 * Invariants, checked by `SatelliteRules` and the models derived from it (satellite/models/satellite): epochs only increase (`later`),
 * as do the sequence numbers of deliveries (`onwards`); no message is delivered twice (`once`); a sent message is retained until it is
 * delivered back (`kept`); and a satellite without a parent is not quorate (`isolated`).
 */

const file = 'spec/satellite/satellite.mu'
const { int, itemAt } = partialOps(file)

/**
 * A sequence number in the ring's total order: a ring id, and an index counted from the parents' state exchange on that ring. During a
 * membership change, different partitions may deliver different messages under the same index. `part` then tells them apart: it is the
 * lowest id among the nodes that delivered the same messages.
 */
export type SequenceNumber = Rec & { readonly ring: Ring; readonly index: number; readonly part: NodeId | null }

/** A message from a satellite's processes. `number` counts from 1 in each incarnation of the satellite. */
export type NumberedMessage = Rec & { readonly number: number; readonly payload: Payload }

/**
 * The state of a satellite's outgoing messages. `firstEpoch` is the first epoch of this incarnation, which identifies it even if the
 * stored counter `incarnation` was lost. All messages up to number `acknowledged` have been delivered back. `changes` lists the joins
 * and leaves among the rest.
 */
export type OutboxState = Rec & {
  /** firstEpoch */ readonly born: SequenceNumber
  /** acknowledged */ readonly settled: number
  readonly changes: List<NumberedMessage>
}

/**
 * The unique id of a satellite's message. A message is multicast again if only one partition delivered it. Receivers recognise the
 * duplicate by this id.
 */
export type MessageId = Rec & { /** firstEpoch */ readonly born: SequenceNumber; readonly number: number }

/**
 * From a parent: it has claimed the satellite. `epoch` is the sequence number of the claim, and identifies the session.
 */
export type Hello = Rec & { readonly kind: 'Hello'; /** epoch */ readonly bond: SequenceNumber }

/**
 * To the parent: the satellite accepts the epoch. `incarnation` is its incarnation number, `last` is the sequence number up to which it
 * has received everything, and `processes` lists its processes.
 */
export type Welcome = Rec & {
  readonly kind: 'Welcome'
  /** epoch */ readonly bond: SequenceNumber
  /** incarnation */ readonly life: number
  readonly last: SequenceNumber | null
  /** processes */ readonly own: SortedSet<GroupPid>
}

/** To a parent: its epoch is refused or superseded. */
export type SessionRefused = Rec & { readonly kind: 'Taken'; /** epoch */ readonly bond: SequenceNumber }

/**
 * From the parent: a delivered message. `number` is the `NumberedMessage`'s number if a satellite sent it, and otherwise 0.
 */
export type Downstream = Rec & {
  readonly kind: 'Down'
  /** sequence */ readonly place: SequenceNumber
  readonly payload: Payload
  readonly from: NodeId
  readonly number: number
}

/**
 * From the parent: a snapshot of the ring and of the satellite's groups at `sequence`. The satellite's own messages up to number
 * `deliveredUpTo` have been delivered. `gap`: the satellite has missed events before `sequence`.
 */
export type GroupSnapshot = Rec & {
  readonly kind: 'Roster'
  /** sequence */ readonly place: SequenceNumber
  readonly ring: Ring
  readonly members: SortedSet<NodeId>
  readonly processes: SortedMap<NodeId, SortedSet<GroupPid>>
  /** deliveredUpTo */ readonly told: number
  readonly gap: boolean
}

/** From the parent: there are no further events for the satellite up to `sequence`. */
export type Watermark = Rec & { readonly kind: 'Mark'; /** sequence */ readonly place: SequenceNumber }

/** From the parent: the session is over, for example because quorum is lost or another parent has the satellite. */
export type Release = Rec & { readonly kind: 'Release' }

/** To the parent: a message to multicast. */
export type Upstream = Rec & { readonly kind: 'Up'; /** numbered */ readonly saying: NumberedMessage }

/** To the parent, before `Welcome`: the state of the satellite's outgoing messages. */
export type OutboxReport = Rec & { readonly kind: 'Owes'; /** outbox */ readonly debt: OutboxState }

/**
 * To the parent, after `OutboxReport`: the unacknowledged messages up to this number were sent in an earlier session, so they may have
 * been delivered.
 */
export type SentEarlier = Rec & { readonly kind: 'SentEarlier'; readonly upTo: number }

/** To the parent: the satellite is shutting down. */
export type Leaving = Rec & { readonly kind: 'Leaving' }

/** From the parent: `Downstream` with a `MessageId`, for a message that a satellite has sent. */
export type Relayed = Rec & {
  readonly kind: 'Relayed'
  /** sequence */ readonly place: SequenceNumber
  readonly payload: Payload
  readonly from: NodeId
  /** messageId */ readonly stamp: MessageId
}

/**
 * To a parent, before `SessionRefused`, if the satellite has no other parent: it would accept an epoch later than `reached`.
 */
export type StaleEpoch = Rec & {
  readonly kind: 'Ahead'
  /** epoch */ readonly bond: SequenceNumber
  readonly reached: SequenceNumber
}

/** At either end: the connection to `peer` broke, or could not be established. */
export type Lost = Rec & { readonly kind: 'Lost'; readonly peer: NodeId }

/** The satellite has accepted a parent. */
export type Attached = Rec & {
  readonly kind: 'Attached'
  readonly parent: NodeId
  /** epoch */ readonly bond: SequenceNumber
}

/** The satellite has no parent. Its view may be outdated, and it belongs to no quorate partition. */
export type Detached = Rec & { readonly kind: 'Detached' }

/**
 * The quorum state for local clients. It needs no message of its own, since only a quorate parent claims a satellite or sends it a
 * ring.
 */
export type QuorumForwarded = Rec & { readonly kind: 'QuorumForwarded'; readonly verdict: RingQuorum }

/** The satellite has received all its events up to this sequence number. */
export type Reached = Rec & { readonly kind: 'Reached'; /** sequence */ readonly place: SequenceNumber }

/**
 * Other nodes may have delivered events between this satellite's last delivery and this sequence number. It will not get them.
 */
export type Missed = Rec & { readonly kind: 'Missed'; /** sequence */ readonly place: SequenceNumber }

/** From the runtime: the daemon is about to stop. */
export type LeaveParent = Rec & { readonly kind: 'LeaveParent' }

/** The answer to `LeaveParent`: the ring has been informed, or cannot be. */
export type ParentLeft = Rec & { readonly kind: 'ParentLeft' }

/** On all parents: the satellite is now held by `parent`. */
export type Adopted = Rec & { readonly kind: 'Adopted'; readonly satellite: NodeId; readonly parent: NodeId }

/** On all parents: the satellite's connection to its parent has broken. */
export type Orphaned = Rec & { readonly kind: 'Orphaned'; readonly satellite: NodeId }

/** On all parents: no parent can reach the satellite or has capacity for it. Its processes leave their groups. */
export type SatelliteLost = Rec & { readonly kind: 'SatelliteLost'; readonly satellite: NodeId }

/** On all parents: the satellite has shut down. Its processes have left their groups. */
export type SatelliteLeft = Rec & { readonly kind: 'SatelliteLeft'; readonly satellite: NodeId }

/** On the satellite's own parent: their session has opened. `Unlinked` reports its end. */
export type Linked = Rec & { readonly kind: 'Linked'; readonly satellite: NodeId }

export type Unlinked = Rec & { readonly kind: 'Unlinked'; readonly satellite: NodeId }

/** A ring member has this satellite's node id, so the satellite is not adopted. */
export type SatelliteIdTaken = Rec & { readonly kind: 'SatelliteIdTaken'; readonly satellite: NodeId }

/**
 * From the runtime: the parent's configuration was reloaded, and now lists these satellites with their preferred parents.
 */
export type SatellitesReloaded = Rec & {
  readonly kind: 'SatellitesReloaded'
  readonly satellites: SortedMap<NodeId, List<NodeId>>
}

/**
 * An operator's command: move one satellite, move all satellites off a parent and assign it no more, undo that, or even out the load.
 */
export type SatelliteCommand =
  | Rec & { readonly kind: 'MoveSatellite'; readonly satellite: NodeId; readonly parent: NodeId }
  | Rec & { readonly kind: 'DrainParent'; readonly parent: NodeId }
  | Rec & { readonly kind: 'UndrainParent'; readonly parent: NodeId }
  | Rec & { readonly kind: 'Rebalance' }

/** Submits an operator's command. */
export type SteerSatellites = Rec & {
  readonly kind: 'SteerSatellites'
  readonly request: number
  /** command */ readonly steering: SatelliteCommand
}

/**
 * The answer: the satellites that are moving, and the reason if the command was refused or only partly carried out.
 */
export type SatellitesSteered = Rec & {
  readonly kind: 'SatellitesSteered'
  readonly request: number
  readonly moving: SortedSet<NodeId>
  readonly refusal: string | null
}

export const SequenceNumberShape: RecordShape = {
  kind: 'record',
  name: 'Place',
  source: 'SequenceNumber',
  tag: false,
  fields: [
    { name: 'ring', shape: RingShape },
    { name: 'index', shape: { kind: 'int' } },
    { name: 'part', shape: { kind: 'option', of: { kind: 'node' } } },
  ],
}

export const NumberedMessageShape: RecordShape = {
  kind: 'record',
  name: 'Saying',
  source: 'NumberedMessage',
  tag: false,
  fields: [{ name: 'number', shape: { kind: 'int' } }, { name: 'payload', shape: PayloadShape }],
}

export const OutboxStateShape: RecordShape = {
  kind: 'record',
  name: 'Debt',
  source: 'OutboxState',
  tag: false,
  fields: [
    { name: 'born', source: 'firstEpoch', shape: SequenceNumberShape },
    { name: 'settled', source: 'acknowledged', shape: { kind: 'int' } },
    { name: 'changes', shape: { kind: 'list', of: NumberedMessageShape } },
  ],
}

export const MessageIdShape: RecordShape = {
  kind: 'record',
  name: 'Stamp',
  source: 'MessageId',
  tag: false,
  fields: [
    { name: 'born', source: 'firstEpoch', shape: SequenceNumberShape },
    { name: 'number', shape: { kind: 'int' } },
  ],
}

export const HelloShape: RecordShape = {
  kind: 'record',
  name: 'Hello',
  tag: true,
  fields: [{ name: 'bond', source: 'epoch', shape: SequenceNumberShape }],
}

export const WelcomeShape: RecordShape = {
  kind: 'record',
  name: 'Welcome',
  tag: true,
  fields: [
    { name: 'bond', source: 'epoch', shape: SequenceNumberShape },
    { name: 'life', source: 'incarnation', shape: { kind: 'int' } },
    { name: 'last', shape: { kind: 'option', of: SequenceNumberShape } },
    { name: 'own', source: 'processes', shape: { kind: 'set', of: GroupPidShape } },
  ],
}

export const SessionRefusedShape: RecordShape = {
  kind: 'record',
  name: 'Taken',
  source: 'SessionRefused',
  tag: true,
  fields: [{ name: 'bond', source: 'epoch', shape: SequenceNumberShape }],
}

export const DownstreamShape: RecordShape = {
  kind: 'record',
  name: 'Down',
  source: 'Downstream',
  tag: true,
  fields: [
    { name: 'place', source: 'sequence', shape: SequenceNumberShape },
    { name: 'payload', shape: PayloadShape },
    { name: 'from', shape: { kind: 'node' } },
    { name: 'number', shape: { kind: 'int' } },
  ],
}

export const GroupSnapshotShape: RecordShape = {
  kind: 'record',
  name: 'Roster',
  source: 'GroupSnapshot',
  tag: true,
  fields: [
    { name: 'place', source: 'sequence', shape: SequenceNumberShape },
    { name: 'ring', shape: RingShape },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'processes', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: GroupPidShape } } },
    { name: 'told', source: 'deliveredUpTo', shape: { kind: 'int' } },
    { name: 'gap', shape: { kind: 'bool' } },
  ],
}

export const WatermarkShape: RecordShape = {
  kind: 'record',
  name: 'Mark',
  source: 'Watermark',
  tag: true,
  fields: [{ name: 'place', source: 'sequence', shape: SequenceNumberShape }],
}

export const ReleaseShape: RecordShape = { kind: 'record', name: 'Release', tag: true, fields: [] }

export const UpstreamShape: RecordShape = {
  kind: 'record',
  name: 'Up',
  source: 'Upstream',
  tag: true,
  fields: [{ name: 'saying', source: 'numbered', shape: NumberedMessageShape }],
}

export const OutboxReportShape: RecordShape = {
  kind: 'record',
  name: 'Owes',
  source: 'OutboxReport',
  tag: true,
  fields: [{ name: 'debt', source: 'outbox', shape: OutboxStateShape }],
}

export const SentEarlierShape: RecordShape = {
  kind: 'record',
  name: 'SentEarlier',
  tag: true,
  fields: [{ name: 'upTo', shape: { kind: 'int' } }],
}

export const LeavingShape: RecordShape = { kind: 'record', name: 'Leaving', tag: true, fields: [] }

export const RelayedShape: RecordShape = {
  kind: 'record',
  name: 'Relayed',
  tag: true,
  fields: [
    { name: 'place', source: 'sequence', shape: SequenceNumberShape },
    { name: 'payload', shape: PayloadShape },
    { name: 'from', shape: { kind: 'node' } },
    { name: 'stamp', source: 'messageId', shape: MessageIdShape },
  ],
}

export const StaleEpochShape: RecordShape = {
  kind: 'record',
  name: 'Ahead',
  source: 'StaleEpoch',
  tag: true,
  fields: [
    { name: 'bond', source: 'epoch', shape: SequenceNumberShape },
    { name: 'reached', shape: SequenceNumberShape },
  ],
}

export const LostShape: RecordShape = {
  kind: 'record',
  name: 'Lost',
  tag: true,
  fields: [{ name: 'peer', shape: { kind: 'node' } }],
}

export const AttachedShape: RecordShape = {
  kind: 'record',
  name: 'Attached',
  tag: true,
  fields: [{ name: 'parent', shape: { kind: 'node' } }, { name: 'bond', source: 'epoch', shape: SequenceNumberShape }],
}

export const DetachedShape: RecordShape = { kind: 'record', name: 'Detached', tag: true, fields: [] }

export const QuorumForwardedShape: RecordShape = {
  kind: 'record',
  name: 'QuorumForwarded',
  tag: true,
  fields: [{ name: 'verdict', shape: RingQuorumShape }],
}

export const ReachedShape: RecordShape = {
  kind: 'record',
  name: 'Reached',
  tag: true,
  fields: [{ name: 'place', source: 'sequence', shape: SequenceNumberShape }],
}

export const MissedShape: RecordShape = {
  kind: 'record',
  name: 'Missed',
  tag: true,
  fields: [{ name: 'place', source: 'sequence', shape: SequenceNumberShape }],
}

export const LeaveParentShape: RecordShape = { kind: 'record', name: 'LeaveParent', tag: true, fields: [] }

export const ParentLeftShape: RecordShape = { kind: 'record', name: 'ParentLeft', tag: true, fields: [] }

export const AdoptedShape: RecordShape = {
  kind: 'record',
  name: 'Adopted',
  tag: true,
  fields: [{ name: 'satellite', shape: { kind: 'node' } }, { name: 'parent', shape: { kind: 'node' } }],
}

export const OrphanedShape: RecordShape = {
  kind: 'record',
  name: 'Orphaned',
  tag: true,
  fields: [{ name: 'satellite', shape: { kind: 'node' } }],
}

export const SatelliteLostShape: RecordShape = {
  kind: 'record',
  name: 'SatelliteLost',
  tag: true,
  fields: [{ name: 'satellite', shape: { kind: 'node' } }],
}

export const SatelliteLeftShape: RecordShape = {
  kind: 'record',
  name: 'SatelliteLeft',
  tag: true,
  fields: [{ name: 'satellite', shape: { kind: 'node' } }],
}

export const LinkedShape: RecordShape = {
  kind: 'record',
  name: 'Linked',
  tag: true,
  fields: [{ name: 'satellite', shape: { kind: 'node' } }],
}

export const UnlinkedShape: RecordShape = {
  kind: 'record',
  name: 'Unlinked',
  tag: true,
  fields: [{ name: 'satellite', shape: { kind: 'node' } }],
}

export const SatelliteIdTakenShape: RecordShape = {
  kind: 'record',
  name: 'SatelliteIdTaken',
  tag: true,
  fields: [{ name: 'satellite', shape: { kind: 'node' } }],
}

export const SatellitesReloadedShape: RecordShape = {
  kind: 'record',
  name: 'SatellitesReloaded',
  tag: true,
  fields: [
    { name: 'satellites', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: { kind: 'node' } } } },
  ],
}

export const SatelliteCommandShape: EnumShape = {
  kind: 'enum',
  name: 'Steering',
  source: 'SatelliteCommand',
  cases: [
    {
      name: 'MoveSatellite',
      fields: [{ name: 'satellite', shape: { kind: 'node' } }, { name: 'parent', shape: { kind: 'node' } }],
    },
    { name: 'DrainParent', fields: [{ name: 'parent', shape: { kind: 'node' } }] },
    { name: 'UndrainParent', fields: [{ name: 'parent', shape: { kind: 'node' } }] },
    { name: 'Rebalance', fields: [] },
  ],
}

export const SteerSatellitesShape: RecordShape = {
  kind: 'record',
  name: 'SteerSatellites',
  tag: true,
  fields: [
    { name: 'request', shape: { kind: 'int' } },
    { name: 'steering', source: 'command', shape: SatelliteCommandShape },
  ],
}

export const SatellitesSteeredShape: RecordShape = {
  kind: 'record',
  name: 'SatellitesSteered',
  tag: true,
  fields: [
    { name: 'request', shape: { kind: 'int' } },
    { name: 'moving', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'refusal', shape: { kind: 'option', of: { kind: 'text' } } },
  ],
}

const GroupFragment$ = maker<Payload>('kind', 'group', 'pid', 'place', 'body', 'size')
const GroupPid$ = maker<GroupPid>('group', 'pid')
const leaveTimeout$ = maker<Named>('kind')
const Ring$ = maker<Ring>('rep', 'seq')
const SequenceNumber$ = maker<SequenceNumber>('ring', 'index', 'part')
const SessionRefused$ = maker<SessionRefused>('kind', 'bond')
const OutboxState$ = maker<OutboxState>('born', 'settled', 'changes')
const OutboxReport$ = maker<OutboxReport>('kind', 'debt')
const SentEarlier$ = maker<SentEarlier>('kind', 'upTo')
const Welcome$ = maker<Welcome>('kind', 'bond', 'life', 'last', 'own')
const Attached$ = maker<Attached>('kind', 'parent', 'bond')
const StaleEpoch$ = maker<StaleEpoch>('kind', 'bond', 'reached')
const Leaving$ = maker<Leaving>('kind')
const ParentLeft$ = maker<ParentLeft>('kind')
const Deliver$ = maker<Deliver>('kind', 'payload', 'from')
const Reached$ = maker<Reached>('kind', 'place')
const Missed$ = maker<Missed>('kind', 'place')
const Transitional$ = maker<Transitional>('kind', 'ring', 'members')
const Regular$ = maker<Regular>('kind', 'ring', 'members')
const JoinList$ = maker<Payload>('kind', 'processes')
const Activate$ = maker<Activate>('kind', 'service')
const SyncDone$ = maker<SyncDone>('kind', 'ring')
const Detached$ = maker<Detached>('kind')
const RingQuorum$ = maker<RingQuorum>('ring', 'members', 'quorate')
const QuorumForwarded$ = maker<QuorumForwarded>('kind', 'verdict')
const NumberedMessage$ = maker<NumberedMessage>('number', 'payload')
const Upstream$ = maker<Upstream>('kind', 'saying')

/** The order of sequence numbers: by ring id, then by index. */
export function precedes(one: SequenceNumber, other: SequenceNumber): boolean {
  return one.ring.seq !== other.ring.seq
    ? one.ring.seq < other.ring.seq
    : one.ring.rep !== other.ring.rep ? one.ring.rep < other.ring.rep : one.index < other.index
}

/**
 * Removes the size of the whole message from a fragment, as the ring does on delivery. Parents and satellites of all versions can
 * read the result.
 */
export function asDelivered(payload: Payload): Payload {
  if (payload.kind === 'GroupFragmentOf') {
    const { group, pid, place: position, body: body2, size: bytes } = payload
    return GroupFragment$({ kind: 'GroupFragment', group, pid, place: position, body: body2, size: bytes })
  }
  return payload
}

/** Applies a join or leave to a node's set of processes. */
export function withJoinOrLeave(processes: SortedSet<GroupPid>, payload: Payload): SortedSet<GroupPid> {
  if (payload.kind === 'ProcJoin') {
    const { group, pid } = payload
    return union(processes, setOf<GroupPid>([GroupPid$({ group, pid })]))
  }
  if (payload.kind === 'ProcLeave') {
    const { group: group2, pid: pid2 } = payload
    return without(processes, setOf<GroupPid>([GroupPid$({ group: group2, pid: pid2 })]))
  }
  return processes
}

export function isJoinOrLeave(payload: Payload): boolean {
  return payload.kind === 'ProcJoin' || payload.kind === 'ProcLeave'
}

/**
 * Whether a message is a duplicate, given the latest id `previous` from its sender. Joins and leaves are always applied again, because
 * they may have been undone since.
 */
export function isDuplicate(previous: MessageId | null, messageId: MessageId, payload: Payload): boolean {
  if (previous !== null) return same(previous.born, messageId.born) &&
    messageId.number <= previous.number &&
    !isJoinOrLeave(payload)
  return false
}

/** The id to remember after a delivery. */
export function laterId(previous: MessageId | null, messageId: MessageId): MessageId {
  if (previous !== null) {
    if (same(previous.born, messageId.born) && previous.number > messageId.number) {
      return previous
    }
  }
  {
    return messageId
  }
}

export type SatellitePhase = 'Alone' | 'Bound'

export interface SatelliteConfig {}

export interface SatelliteState {
  readonly phase: SatellitePhase
  /** The incarnation number, incremented at each start. */
  /** incarnation */ readonly life: number
  /**
   * The latest accepted epoch. No earlier one is accepted, even after a restart. A session does not wait for its save, or a slow disk
   * would cost the satellite each new parent. Only a parent of another quorate ring could use an epoch that a crash has lost.
   */
  /** sessionEpoch */ readonly bond: SequenceNumber
  /** The current parent. */
  readonly parent: NodeId | null
  /** The latest sequence number received from a parent; `None` until the first `GroupSnapshot`. */
  readonly last: SequenceNumber | null
  /** The ring in the last `GroupSnapshot`. */
  readonly latest: Ring
  /** The members of that ring. */
  readonly members: SortedSet<NodeId>
  /** This satellite's processes that are in groups. */
  /** ownProcesses */ readonly own: SortedSet<GroupPid>
  /** The number of the last message that its processes sent. */
  readonly count: number
  /** The number of the last of them that a parent was sent. */
  readonly sentUpTo: number
  /** Its messages that have not been delivered back yet, oldest first. */
  /** outbox */ readonly owed: List<NumberedMessage>
  /** The first epoch of this incarnation. */
  /** firstEpoch */ readonly born: SequenceNumber | null
  /** For each satellite, the latest of its messages that was delivered here, to suppress duplicates. */
  /** deliveredIds */ readonly heard: SortedMap<NodeId, MessageId>
  /** The satellite is shutting down, and accepts no new parent. */
  readonly leaving: boolean
  readonly armed: SortedSet<Named>
}

type SatelliteGiven = Given<SatelliteConfig>
type SatelliteReading = Reading<SatelliteConfig, SatelliteState>
type SatelliteWork = Work<SatelliteConfig, SatelliteState>

/**
 * Limits the wait for an answer to `Leaving`. The parent may be in a membership change, or too old to know that message.
 */
const leaveTimeout: Named = leaveTimeout$({ kind: 'farewell' })

/** The state before `start`. */
function fresh({ self }: SatelliteGiven): SatelliteState {
  return {
    phase: 'Alone',
    life: 0,
    bond: SequenceNumber$({ ring: Ring$({ rep: self, seq: 0 }), index: 0, part: null }),
    parent: null,
    last: null,
    latest: Ring$({ rep: self, seq: 0 }),
    members: emptySet<NodeId>(),
    own: emptySet<GroupPid>(),
    count: 0,
    sentUpTo: 0,
    owed: List.of<NumberedMessage>(),
    born: null,
    heard: emptyMap<NodeId, MessageId>(),
    leaving: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: SatelliteState): Open<SatelliteState> {
  return {
    phase: state.phase,
    life: state.life,
    bond: state.bond,
    parent: state.parent,
    last: state.last,
    latest: state.latest,
    members: state.members,
    own: state.own,
    count: state.count,
    sentUpTo: state.sentUpTo,
    owed: state.owed,
    born: state.born,
    heard: state.heard,
    leaving: state.leaving,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string, phase: SatellitePhase): Reaction<SatelliteWork> {
  return match<string, Reaction<SatelliteWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Hello', () => (x, { body, from }) => onHello(x, body as Hello, from))
    .with('Release', () => match<SatellitePhase, Reaction<SatelliteWork>>(phase)
      .with('Bound', () => (x, { from }) => onRelease(x, from))
      .with('Alone', () => ignoring('it is free'))
      .exhaustive())
    .with('Lost', () => match<SatellitePhase, Reaction<SatelliteWork>>(phase)
      .with('Bound', () => (x, { body }) => onLost(x, body as Lost))
      .with('Alone', () => ignoring('it is free'))
      .exhaustive())
    .with('LeaveParent', () => x => onLeaveParent(x))
    .with('farewell', () => x => onLeaveTimeout(x))
    .with('Multicast', () => (x, { body }) => onMulticast(x, body as Multicast))
    .with('Down', () => match<SatellitePhase, Reaction<SatelliteWork>>(phase)
      .with('Bound', () => (x, { body, from }) => onDownstream(x, body as Downstream, from))
      .with('Alone', () => ignoring('the satellite has no parent'))
      .exhaustive())
    .with('Relayed', () => match<SatellitePhase, Reaction<SatelliteWork>>(phase)
      .with('Bound', () => (x, { body, from }) => onRelayed(x, body as Relayed, from))
      .with('Alone', () => ignoring('the satellite has no parent'))
      .exhaustive())
    .with('Mark', () => match<SatellitePhase, Reaction<SatelliteWork>>(phase)
      .with('Bound', () => (x, { body, from }) => onWatermark(x, body as Watermark, from))
      .with('Alone', () => ignoring('the satellite has no parent'))
      .exhaustive())
    .with('Roster', () => match<SatellitePhase, Reaction<SatelliteWork>>(phase)
      .with('Bound', () => (x, { body, from }) => onGroupSnapshot(x, body as GroupSnapshot, from))
      .with('Alone', () => ignoring('the satellite has no parent'))
      .exhaustive())
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: SatelliteWork): void {
  const { state } = x
  state.life = x.wrote(10, int(state.life + 1, '217:29'))
}

function onHello(x: SatelliteWork, { bond: theirs }: Hello, peer: NodeId): void {
  const { state } = x
  const reached = precedes(state.bond, state.last ?? state.bond) ? state.last ?? state.bond : state.bond
  const other: NodeId | null = (state.parent === peer ? null : state.parent) as NodeId | null
  if (x.asked(11, precedes(reached, theirs) && !state.leaving)) {
    if (x.asked(12, other !== null)) {
      x.send(SessionRefused$({ kind: 'Taken', bond: state.bond }), other ?? peer)
    }
    state.bond = x.wrote(13, theirs)
    if (x.asked(14, state.parent === null && same(theirs.ring, state.latest))) {
      reportQuorum(x, true)
    }
    state.parent = x.wrote(15, peer)
    x.become(16, 'Bound')
    const acknowledged: number = size(state.owed) === 0
      ? state.count
      : int(itemAt(state.owed, 0, '230:58').number - 1, '230:58')
    const changes = new List<NumberedMessage>(state.owed.items.filter(s => isJoinOrLeave(s.payload)))
    state.born = x.wrote(17, state.born ?? theirs)
    x.send(
      OutboxReport$({
        kind: 'Owes',
        debt: OutboxState$({ born: state.born ?? theirs, settled: acknowledged, changes }),
      }),
      peer,
    )
    if (x.asked(18, state.sentUpTo > acknowledged)) {
      x.send(SentEarlier$({ kind: 'SentEarlier', upTo: state.sentUpTo }), peer)
    }
    x.send(Welcome$({ kind: 'Welcome', bond: theirs, life: state.life, last: state.last, own: state.own }), peer)
    x.emit(Attached$({ kind: 'Attached', parent: peer, bond: theirs }))
    for (const numbered of state.owed.items) {
      sendUpstream(x, numbered)
    }
  } else {
    if (x.asked(19, other === null && !state.leaving)) {
      x.send(StaleEpoch$({ kind: 'Ahead', bond: theirs, reached }), peer)
    }
    x.send(SessionRefused$({ kind: 'Taken', bond: theirs }), peer)
  }
}

function onRelease(x: SatelliteWork, peer: NodeId): void {
  const { state } = x
  if (!x.asked(20, state.parent === peer)) return x.refuse(20) // the peer is not the current parent
  detach(x)
}

function onLost(x: SatelliteWork, { peer }: Lost): void {
  const { state } = x
  if (!x.asked(21, state.parent === peer)) return x.refuse(21) // the peer is not the current parent
  detach(x)
}

function onLeaveParent(x: SatelliteWork): void {
  const { state } = x
  if (!x.asked(22, !state.leaving)) return x.refuse(22) // the satellite is already shutting down
  state.leaving = x.wrote(23, true)
  const p = state.parent
  if (p !== null) {
    x.send(Leaving$({ kind: 'Leaving' }), p)
    x.arm(leaveTimeout, 2000)
  } else {
    x.emit(ParentLeft$({ kind: 'ParentLeft' }))
  }
}

function onLeaveTimeout(x: SatelliteWork): void {
  x.emit(ParentLeft$({ kind: 'ParentLeft' }))
}

function onMulticast(x: SatelliteWork, { payload }: Multicast): void {
  const { self } = x
  if (payload.kind === 'ShutdownNode') {
    x.emit(Deliver$({ kind: 'Deliver', payload, from: self }))
  } else if (payload.kind === 'ReloadConfig') {
    x.emit(Deliver$({ kind: 'Deliver', payload, from: self }))
  } else if (payload.kind === 'KillNode') {
    x.ignore('a satellite may not kill other nodes')
  } else {
    enqueue(x, payload)
  }
}

function onDownstream(
  x: SatelliteWork,
  { place: sequence, payload, from: from2, number: number2 }: Downstream,
  peer: NodeId,
): void {
  const { self, state } = x
  if (!x.asked(24, state.parent === peer)) return x.refuse(24) // the peer is not the current parent
  state.last = x.wrote(25, sequence)
  x.emit(Reached$({ kind: 'Reached', place: sequence }))
  if (x.asked(26, from2 === self)) {
    acknowledge(x, payload, number2)
  }
  x.emit(Deliver$({ kind: 'Deliver', payload, from: from2 }))
}

function onRelayed(
  x: SatelliteWork,
  { place: sequence, payload, from: from2, stamp: messageId }: Relayed,
  peer: NodeId,
): void {
  const { self, state } = x
  if (!x.asked(27, state.parent === peer)) return x.refuse(27) // the peer is not the current parent
  state.last = x.wrote(28, sequence)
  x.emit(Reached$({ kind: 'Reached', place: sequence }))
  if (x.asked(29, isDuplicate(get(state.heard, from2), messageId, payload))) {
    x.emit(Missed$({ kind: 'Missed', place: sequence }))
    return
  }
  state.heard = x.wrote(30, put(state.heard, from2, laterId(get(state.heard, from2), messageId)))
  if (x.asked(31, from2 === self)) {
    acknowledge(x, payload, messageId.number)
  }
  x.emit(Deliver$({ kind: 'Deliver', payload, from: from2 }))
}

function onWatermark(x: SatelliteWork, { place: sequence }: Watermark, peer: NodeId): void {
  const { state } = x
  if (!x.asked(32, state.parent === peer)) return x.refuse(32) // the peer is not the current parent
  state.last = x.wrote(33, sequence)
}

/** Presents a snapshot to the local CPG service as a complete synchronisation, in one step. Service 2 is CPG. */
function onGroupSnapshot(
  x: SatelliteWork,
  { place: sequence, ring, members: all, processes, told: deliveredUpTo, gap }: GroupSnapshot,
  peer: NodeId,
): void {
  const { self, state } = x
  if (!x.asked(34, state.parent === peer)) return x.refuse(34) // the peer is not the current parent
  state.last = x.wrote(35, sequence)
  if (x.asked(36, gap)) {
    x.emit(Missed$({ kind: 'Missed', place: sequence }))
  }
  for (const numbered of state.owed.items) {
    if (x.asked(37, numbered.number <= deliveredUpTo)) {
      acknowledge(x, numbered.payload, numbered.number)
      x.emit(Deliver$({ kind: 'Deliver', payload: numbered.payload, from: self }))
      if (x.asked(38, gap)) {
        x.emit(Missed$({ kind: 'Missed', place: sequence }))
      }
    }
  }
  const fresh2 = gap || !same(ring, state.latest)
  if (x.asked(39, fresh2)) {
    x.emit(Transitional$({ kind: 'Transitional', ring, members: intersect(state.members, all) }))
    x.emit(Regular$({ kind: 'Regular', ring, members: all }))
  }
  state.latest = x.wrote(40, ring)
  state.members = x.wrote(41, all)
  for (const [n, theirs] of pairs(processes)) {
    x.emit(Deliver$({ kind: 'Deliver', payload: JoinList$({ kind: 'JoinList', processes: theirs }), from: n }))
  }
  x.emit(Activate$({ kind: 'Activate', service: 2 }))
  reportQuorum(x, true)
  if (x.asked(42, fresh2)) {
    x.emit(SyncDone$({ kind: 'SyncDone', ring }))
  }
  for (const numbered2 of state.owed.items) {
    sendUpstream(x, numbered2)
  }
}

/** Ends the session, and reports the loss of quorum to local clients. */
function detach(x: SatelliteWork): void {
  const { state } = x
  state.parent = x.wrote(0, null)
  x.become(1, 'Alone')
  x.emit(Detached$({ kind: 'Detached' }))
  reportQuorum(x, false)
  if (x.asked(2, has(state.armed, leaveTimeout))) {
    x.cancel(leaveTimeout)
    x.emit(ParentLeft$({ kind: 'ParentLeft' }))
  }
}

function reportQuorum(x: SatelliteWork, quorate: boolean): void {
  const { state } = x
  x.emit(QuorumForwarded$({
    kind: 'QuorumForwarded',
    verdict: RingQuorum$({ ring: state.latest, members: state.members, quorate }),
  }))
}

/**
 * Numbers a message, and keeps it until it is delivered back. It is resent to each new parent, and the parents drop duplicates.
 */
function enqueue(x: SatelliteWork, payload: Payload): void {
  const { state } = x
  state.count = x.wrote(3, int(state.count + 1, '300:14'))
  const numbered = NumberedMessage$({ number: state.count, payload: asDelivered(payload) })
  state.owed = x.wrote(4, append(state.owed, numbered))
  sendUpstream(x, numbered)
}

/**
 * Sends a message to the parent, but not before the first `GroupSnapshot`, which could otherwise acknowledge it out of order.
 */
function sendUpstream(x: SatelliteWork, numbered: NumberedMessage): void {
  const { state } = x
  if (!x.asked(5, state.parent !== null)) return // the message waits for a parent and its first snapshot
  const p = state.parent
  if (p !== null) {
    if (!x.asked(6, state.last !== null)) return // the message waits for a parent and its first snapshot
    x.send(Upstream$({ kind: 'Up', saying: numbered }), p)
    state.sentUpTo = x.wrote(7, Math.max(state.sentUpTo, numbered.number))
  } else {}
}

/** Handles one of this satellite's own messages that has been delivered back. */
function acknowledge(x: SatelliteWork, payload: Payload, number2: number): void {
  const { state } = x
  state.owed = x.wrote(8, new List<NumberedMessage>(state.owed.items.filter(s => s.number !== number2)))
  state.own = x.wrote(9, withJoinOrLeave(state.own, payload))
}

const settings: Settings<SatelliteConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 259, column: 5, text: 'parent := None', field: 'parent' },
  /* 1 */ { kind: 'assign', file, line: 260, column: 5, text: 'become Alone', field: 'phase' },
  /* 2 */ { kind: 'if', file, line: 263, column: 8, text: 'armed(leaveTimeout)' },
  /* 3 */ { kind: 'assign', file, line: 300, column: 5, text: 'count := count + 1', field: 'count' },
  /* 4 */ { kind: 'assign', file, line: 302, column: 5, text: 'outbox := append(outbox, numbered)', field: 'owed' },
  /* 5 */ { kind: 'when', file, line: 308, column: 10, text: 'parent is Some(p) and last is Some(_)', reason: 'the message waits for a parent and its first snapshot' },
  /* 6 */ { kind: 'when', file, line: 308, column: 32, text: 'last is Some(_)', reason: 'the message waits for a parent and its first snapshot' },
  /* 7 */ { kind: 'assign', file, line: 310, column: 5, text: 'sentUpTo := max(sentUpTo, numbered.number)', field: 'sentUpTo' },
  /* 8 */ { kind: 'assign', file, line: 339, column: 5, text: 'outbox := [s for s in outbox where s.number != number]', field: 'owed' },
  /* 9 */ { kind: 'assign', file, line: 340, column: 5, text: 'ownProcesses := withJoinOrLeave(ownProcesses, payload)', field: 'own' },
  /* 10 */ { kind: 'assign', file, line: 217, column: 14, text: 'incarnation := incarnation + 1', field: 'life' },
  /* 11 */ { kind: 'if', file, line: 222, column: 8, text: 'precedes(reached, theirs) and not leaving' },
  /* 12 */ { kind: 'if', file, line: 224, column: 10, text: 'other != None' },
  /* 13 */ { kind: 'assign', file, line: 225, column: 7, text: 'sessionEpoch := theirs', field: 'bond' },
  /* 14 */ { kind: 'if', file, line: 227, column: 10, text: 'parent == None and theirs.ring == latest' },
  /* 15 */ { kind: 'assign', file, line: 228, column: 7, text: 'parent := Some(peer)', field: 'parent' },
  /* 16 */ { kind: 'assign', file, line: 229, column: 7, text: 'become Bound', field: 'phase' },
  /* 17 */ { kind: 'assign', file, line: 232, column: 7, text: 'firstEpoch := Some(firstEpoch ?? theirs)', field: 'born' },
  /* 18 */ { kind: 'if', file, line: 236, column: 10, text: 'sentUpTo > acknowledged' },
  /* 19 */ { kind: 'if', file, line: 241, column: 10, text: 'other == None and not leaving' },
  /* 20 */ { kind: 'when', file, line: 247, column: 10, text: 'parent == Some(peer)', reason: 'the peer is not the current parent' },
  /* 21 */ { kind: 'when', file, line: 252, column: 10, text: 'parent == Some(peer)', reason: 'the peer is not the current parent' },
  /* 22 */ { kind: 'when', file, line: 270, column: 10, text: 'not leaving', reason: 'the satellite is already shutting down' },
  /* 23 */ { kind: 'assign', file, line: 271, column: 5, text: 'leaving := true', field: 'leaving' },
  /* 24 */ { kind: 'when', file, line: 316, column: 10, text: 'parent == Some(peer)', reason: 'the peer is not the current parent' },
  /* 25 */ { kind: 'assign', file, line: 317, column: 5, text: 'last := Some(sequence)', field: 'last' },
  /* 26 */ { kind: 'if', file, line: 319, column: 8, text: 'from == self' },
  /* 27 */ { kind: 'when', file, line: 323, column: 10, text: 'parent == Some(peer)', reason: 'the peer is not the current parent' },
  /* 28 */ { kind: 'assign', file, line: 324, column: 5, text: 'last := Some(sequence)', field: 'last' },
  /* 29 */ { kind: 'if', file, line: 327, column: 8, text: 'isDuplicate(get(deliveredIds, from), messageId, payload)' },
  /* 30 */ { kind: 'assign', file, line: 331, column: 5, text: 'deliveredIds[from] := laterId(get(deliveredIds, from), messageId)', field: 'heard' },
  /* 31 */ { kind: 'if', file, line: 332, column: 8, text: 'from == self' },
  /* 32 */ { kind: 'when', file, line: 344, column: 10, text: 'parent == Some(peer)', reason: 'the peer is not the current parent' },
  /* 33 */ { kind: 'assign', file, line: 345, column: 5, text: 'last := Some(sequence)', field: 'last' },
  /* 34 */ { kind: 'when', file, line: 351, column: 10, text: 'parent == Some(peer)', reason: 'the peer is not the current parent' },
  /* 35 */ { kind: 'assign', file, line: 352, column: 5, text: 'last := Some(sequence)', field: 'last' },
  /* 36 */ { kind: 'if', file, line: 353, column: 8, text: 'gap' },
  /* 37 */ { kind: 'if', file, line: 356, column: 10, text: 'numbered.number <= deliveredUpTo' },
  /* 38 */ { kind: 'if', file, line: 359, column: 12, text: 'gap' },
  /* 39 */ { kind: 'if', file, line: 364, column: 8, text: 'fresh' },
  /* 40 */ { kind: 'assign', file, line: 368, column: 5, text: 'latest := ring', field: 'latest' },
  /* 41 */ { kind: 'assign', file, line: 369, column: 5, text: 'members := all', field: 'members' },
  /* 42 */ { kind: 'if', file, line: 373, column: 8, text: 'fresh' },
]

const rules: Rules<SatelliteConfig, SatelliteState> = {
  state: [
    { name: 'life', source: 'incarnation', shape: { kind: 'int' }, durable: true },
    { name: 'bond', source: 'sessionEpoch', shape: SequenceNumberShape, durable: true },
    { name: 'parent', shape: { kind: 'option', of: { kind: 'node' } }, durable: false },
    { name: 'last', shape: { kind: 'option', of: SequenceNumberShape }, durable: false },
    { name: 'latest', shape: RingShape, durable: false },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'own', source: 'ownProcesses', shape: { kind: 'set', of: GroupPidShape }, durable: false },
    { name: 'count', shape: { kind: 'int' }, durable: false },
    { name: 'sentUpTo', shape: { kind: 'int' }, durable: false },
    { name: 'owed', source: 'outbox', shape: { kind: 'list', of: NumberedMessageShape }, durable: false },
    { name: 'born', source: 'firstEpoch', shape: { kind: 'option', of: SequenceNumberShape }, durable: false },
    {
      name: 'heard',
      source: 'deliveredIds',
      shape: { kind: 'map', key: { kind: 'node' }, of: MessageIdShape },
      durable: false,
    },
    { name: 'leaving', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<SatelliteState, Open<SatelliteState>>(before, write),
}

export const Satellite: Machine<SatelliteConfig, SatelliteState, {
  hears: Lost | LeaveParent | Multicast,
  emits: Detached
    | ParentLeft
    | QuorumForwarded
    | Attached
    | Deliver
    | Reached
    | Missed
    | Transitional
    | Regular
    | Activate
    | SyncDone,
  messages: Hello
    | Release
    | Downstream
    | Relayed
    | Watermark
    | GroupSnapshot
    | Upstream
    | SessionRefused
    | OutboxReport
    | SentEarlier
    | Welcome
    | StaleEpoch
    | Leaving,
}> = {
  kind: 'machine',
  name: 'Satellite',
  module: 'satellite/satellite',
  hash: $hashes['satellite/satellite.Satellite'],
  config: settings.fields,
  phases: ['Alone', 'Bound'],
  state: rules.state,
  timers: [{ kind: 'record', name: 'farewell', source: 'leaveTimeout', tag: true, fields: [] }],
  receives: [HelloShape, ReleaseShape, DownstreamShape, RelayedShape, WatermarkShape, GroupSnapshotShape],
  hears: [LostShape, LeaveParentShape, MulticastShape],
  sends: [
    UpstreamShape,
    SessionRefusedShape,
    OutboxReportShape,
    SentEarlierShape,
    WelcomeShape,
    StaleEpochShape,
    LeavingShape,
  ],
  emits: [
    DetachedShape,
    ParentLeftShape,
    QuorumForwardedShape,
    AttachedShape,
    DeliverShape,
    ReachedShape,
    MissedShape,
    TransitionalShape,
    RegularShape,
    ActivateShape,
    SyncDoneShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
