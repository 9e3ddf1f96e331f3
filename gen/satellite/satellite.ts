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
import { type RingQuorum, RingQuorumShape } from '../votequorum/votequorum.ts'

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
 * 1. A parent sends `Hello` with a *bond*, the sequence number of its claim. The satellite accepts a bond that is later than every
 * sequence number it has seen, and answers with `Owes` and `Welcome`.
 * 2. The parent sends a snapshot (`Roster`), or replays the events that the satellite missed. New events follow as `Down` or
 * `Relayed`.
 * 3. The satellite numbers each message of its own processes and sends it in `Up`. It keeps the message until it is delivered back.
 * 4. If the parent is lost, the satellite reports that it has no quorum. It resends its undelivered messages to the next parent.
 *
 * Invariants, checked by `SatelliteRules` and the models derived from it (satellite/models/satellite): bonds only increase (`later`), as do the
 * sequence numbers of deliveries (`onwards`); no message is delivered twice (`once`); a sent message is retained until it is delivered
 * back (`kept`); and a satellite without a parent is not quorate (`isolated`).
 */

const file = 'spec/satellite/satellite.mu'
const { int, itemAt } = partialOps(file)

/**
 * A sequence number in the ring's total order: a ring id, and an index counted from the parents' state exchange on that ring. During a
 * membership change, different partitions may deliver different messages under the same index. `part` then tells them apart: it is the
 * lowest id among the nodes that delivered the same messages. (spec/satellite/satellite.mu:29)
 */
export type Place = Rec & { readonly ring: Ring; readonly index: number; readonly part: NodeId | null }

/**
 * A message from a satellite's processes. `number` counts from 1 in each incarnation (*life*) of the satellite.
 * (spec/satellite/satellite.mu:32)
 */
export type Saying = Rec & { readonly number: number; readonly payload: Payload }

/**
 * The state of a satellite's outgoing messages. `born` is the first bond of this incarnation, which identifies it even if the stored
 * counter `life` was lost. All messages up to number `settled` have been delivered back. `changes` lists the joins and leaves among
 * the rest. (spec/satellite/satellite.mu:40)
 */
export type Debt = Rec & { readonly born: Place; readonly settled: number; readonly changes: List<Saying> }

/**
 * The unique id of a satellite's message. A message is multicast again if only one partition delivered it, or if all parents have
 * restarted since. Receivers recognise the duplicate by its stamp. (spec/satellite/satellite.mu:44)
 */
export type Stamp = Rec & { readonly born: Place; readonly number: number }

/**
 * From a parent: it has claimed the satellite. `bond` is the sequence number of the claim, and identifies the session.
 * (spec/satellite/satellite.mu:49)
 */
export type Hello = Rec & { readonly kind: 'Hello'; readonly bond: Place }

/**
 * To the parent: the satellite accepts the bond. `life` is its incarnation number, `last` is the sequence number up to which it has
 * received everything, and `own` lists its processes. (spec/satellite/satellite.mu:52)
 */
export type Welcome = Rec & {
  readonly kind: 'Welcome'
  readonly bond: Place
  readonly life: number
  readonly last: Place | null
  readonly own: SortedSet<GroupPid>
}

/** To a parent: its bond is refused or superseded. (spec/satellite/satellite.mu:54) */
export type Taken = Rec & { readonly kind: 'Taken'; readonly bond: Place }

/**
 * From the parent: a delivered message. `number` is the `Saying`'s number if a satellite sent it, and otherwise 0.
 * (spec/satellite/satellite.mu:56)
 */
export type Down = Rec & {
  readonly kind: 'Down'
  readonly place: Place
  readonly payload: Payload
  readonly from: NodeId
  readonly number: number
}

/**
 * From the parent: a snapshot of the ring and of the satellite's groups at `place`. The satellite's own messages up to number `told`
 * have been delivered. `gap`: the satellite has missed events before `place`.
 * (spec/satellite/satellite.mu:59)
 */
export type Roster = Rec & {
  readonly kind: 'Roster'
  readonly place: Place
  readonly ring: Ring
  readonly members: SortedSet<NodeId>
  readonly processes: SortedMap<NodeId, SortedSet<GroupPid>>
  readonly told: number
  readonly gap: boolean
}

/**
 * From the parent: there are no further events for the satellite up to `place`.
 * (spec/satellite/satellite.mu:61)
 */
export type Mark = Rec & { readonly kind: 'Mark'; readonly place: Place }

/**
 * From the parent: the session is over, for example because quorum is lost or another parent has the satellite.
 * (spec/satellite/satellite.mu:63)
 */
export type Release = Rec & { readonly kind: 'Release' }

/** To the parent: a message to multicast. (spec/satellite/satellite.mu:65) */
export type Up = Rec & { readonly kind: 'Up'; readonly saying: Saying }

/**
 * To the parent, before `Welcome`: the state of the satellite's outgoing messages. Earlier releases do not send it.
 * (spec/satellite/satellite.mu:67)
 */
export type Owes = Rec & { readonly kind: 'Owes'; readonly debt: Debt }

/** To the parent: the satellite is shutting down. (spec/satellite/satellite.mu:69) */
export type Leaving = Rec & { readonly kind: 'Leaving' }

/**
 * From the parent: `Down` with a stamp, used if both the sending and the receiving satellite have sent `Owes`.
 * (spec/satellite/satellite.mu:71)
 */
export type Relayed = Rec & {
  readonly kind: 'Relayed'
  readonly place: Place
  readonly payload: Payload
  readonly from: NodeId
  readonly stamp: Stamp
}

/**
 * To a parent, before `Taken`, if the satellite has no other parent: it would accept a bond later than `reached`.
 * (spec/satellite/satellite.mu:73)
 */
export type Ahead = Rec & { readonly kind: 'Ahead'; readonly bond: Place; readonly reached: Place }

/**
 * At either end: the connection to `peer` broke, or could not be established.
 * (spec/satellite/satellite.mu:76)
 */
export type Lost = Rec & { readonly kind: 'Lost'; readonly peer: NodeId }

/** The satellite has accepted a parent. (spec/satellite/satellite.mu:81) */
export type Attached = Rec & { readonly kind: 'Attached'; readonly parent: NodeId; readonly bond: Place }

/**
 * The satellite has no parent. Its view may be outdated, and it belongs to no quorate partition.
 * (spec/satellite/satellite.mu:83)
 */
export type Detached = Rec & { readonly kind: 'Detached' }

/**
 * The quorum state for local clients. It needs no message of its own, since only a quorate parent claims a satellite or sends it a
 * ring. (spec/satellite/satellite.mu:86)
 */
export type QuorumForwarded = Rec & { readonly kind: 'QuorumForwarded'; readonly verdict: RingQuorum }

/** The satellite has received all its events up to this sequence number. (spec/satellite/satellite.mu:88) */
export type Reached = Rec & { readonly kind: 'Reached'; readonly place: Place }

/**
 * The events between the last delivery and this sequence number are permanently lost to this satellite.
 * (spec/satellite/satellite.mu:90)
 */
export type Missed = Rec & { readonly kind: 'Missed'; readonly place: Place }

/** From the runtime: the daemon is about to stop. (spec/satellite/satellite.mu:92) */
export type LeaveParent = Rec & { readonly kind: 'LeaveParent' }

/** The answer to `LeaveParent`: the ring has been informed, or cannot be. (spec/satellite/satellite.mu:94) */
export type ParentLeft = Rec & { readonly kind: 'ParentLeft' }

/** On all parents: the satellite is now held by `parent`. (spec/satellite/satellite.mu:99) */
export type Adopted = Rec & { readonly kind: 'Adopted'; readonly satellite: NodeId; readonly parent: NodeId }

/** On all parents: the satellite's connection to its parent has broken. (spec/satellite/satellite.mu:101) */
export type Orphaned = Rec & { readonly kind: 'Orphaned'; readonly satellite: NodeId }

/**
 * On all parents: no parent can reach the satellite or has capacity for it. Its processes leave their groups.
 * (spec/satellite/satellite.mu:103)
 */
export type SatelliteLost = Rec & { readonly kind: 'SatelliteLost'; readonly satellite: NodeId }

/**
 * On all parents: the satellite has shut down. Its processes have left their groups.
 * (spec/satellite/satellite.mu:105)
 */
export type SatelliteLeft = Rec & { readonly kind: 'SatelliteLeft'; readonly satellite: NodeId }

/**
 * On the satellite's own parent: their session has opened. `Unlinked` reports its end.
 * (spec/satellite/satellite.mu:107)
 */
export type Linked = Rec & { readonly kind: 'Linked'; readonly satellite: NodeId }

/** spec/satellite/satellite.mu:108 */
export type Unlinked = Rec & { readonly kind: 'Unlinked'; readonly satellite: NodeId }

/**
 * A ring member has this satellite's node id, so the satellite is not adopted.
 * (spec/satellite/satellite.mu:110)
 */
export type SatelliteIdTaken = Rec & { readonly kind: 'SatelliteIdTaken'; readonly satellite: NodeId }

/**
 * This member uses an earlier protocol between parents, and is made to release its satellites.
 * (spec/satellite/satellite.mu:112)
 */
export type OlderParent = Rec & { readonly kind: 'OlderParent'; readonly node: NodeId }

/**
 * From the runtime: the parent's configuration was reloaded, and now lists these satellites with their preferred parents.
 * (spec/satellite/satellite.mu:115)
 */
export type SatellitesReloaded = Rec & {
  readonly kind: 'SatellitesReloaded'
  readonly satellites: SortedMap<NodeId, List<NodeId>>
}

/**
 * An operator's command: move one satellite, move all satellites off a parent and assign it no more, undo that, or even out the load.
 * (spec/satellite/satellite.mu:117)
 */
export type Steering =
  | Rec & { readonly kind: 'MoveSatellite'; readonly satellite: NodeId; readonly parent: NodeId }
  | Rec & { readonly kind: 'DrainParent'; readonly parent: NodeId }
  | Rec & { readonly kind: 'UndrainParent'; readonly parent: NodeId }
  | Rec & { readonly kind: 'Rebalance' }

/** Submits an operator's command. (spec/satellite/satellite.mu:123) */
export type SteerSatellites = Rec & {
  readonly kind: 'SteerSatellites'
  readonly request: number
  readonly steering: Steering
}

/**
 * The answer: the satellites that are moving, and the reason if the command was refused or only partly carried out.
 * (spec/satellite/satellite.mu:125)
 */
export type SatellitesSteered = Rec & {
  readonly kind: 'SatellitesSteered'
  readonly request: number
  readonly moving: SortedSet<NodeId>
  readonly refusal: string | null
}

export const PlaceShape: RecordShape = {
  kind: 'record',
  name: 'Place',
  tag: false,
  fields: [
    { name: 'ring', shape: RingShape },
    { name: 'index', shape: { kind: 'int' } },
    { name: 'part', shape: { kind: 'option', of: { kind: 'node' } } },
  ],
}

export const SayingShape: RecordShape = {
  kind: 'record',
  name: 'Saying',
  tag: false,
  fields: [{ name: 'number', shape: { kind: 'int' } }, { name: 'payload', shape: PayloadShape }],
}

export const DebtShape: RecordShape = {
  kind: 'record',
  name: 'Debt',
  tag: false,
  fields: [
    { name: 'born', shape: PlaceShape },
    { name: 'settled', shape: { kind: 'int' } },
    { name: 'changes', shape: { kind: 'list', of: SayingShape } },
  ],
}

export const StampShape: RecordShape = {
  kind: 'record',
  name: 'Stamp',
  tag: false,
  fields: [{ name: 'born', shape: PlaceShape }, { name: 'number', shape: { kind: 'int' } }],
}

export const HelloShape: RecordShape = {
  kind: 'record',
  name: 'Hello',
  tag: true,
  fields: [{ name: 'bond', shape: PlaceShape }],
}

export const WelcomeShape: RecordShape = {
  kind: 'record',
  name: 'Welcome',
  tag: true,
  fields: [
    { name: 'bond', shape: PlaceShape },
    { name: 'life', shape: { kind: 'int' } },
    { name: 'last', shape: { kind: 'option', of: PlaceShape } },
    { name: 'own', shape: { kind: 'set', of: GroupPidShape } },
  ],
}

export const TakenShape: RecordShape = {
  kind: 'record',
  name: 'Taken',
  tag: true,
  fields: [{ name: 'bond', shape: PlaceShape }],
}

export const DownShape: RecordShape = {
  kind: 'record',
  name: 'Down',
  tag: true,
  fields: [
    { name: 'place', shape: PlaceShape },
    { name: 'payload', shape: PayloadShape },
    { name: 'from', shape: { kind: 'node' } },
    { name: 'number', shape: { kind: 'int' } },
  ],
}

export const RosterShape: RecordShape = {
  kind: 'record',
  name: 'Roster',
  tag: true,
  fields: [
    { name: 'place', shape: PlaceShape },
    { name: 'ring', shape: RingShape },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'processes', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: GroupPidShape } } },
    { name: 'told', shape: { kind: 'int' } },
    { name: 'gap', shape: { kind: 'bool' } },
  ],
}

export const MarkShape: RecordShape = {
  kind: 'record',
  name: 'Mark',
  tag: true,
  fields: [{ name: 'place', shape: PlaceShape }],
}

export const ReleaseShape: RecordShape = { kind: 'record', name: 'Release', tag: true, fields: [] }

export const UpShape: RecordShape = {
  kind: 'record',
  name: 'Up',
  tag: true,
  fields: [{ name: 'saying', shape: SayingShape }],
}

export const OwesShape: RecordShape = {
  kind: 'record',
  name: 'Owes',
  tag: true,
  fields: [{ name: 'debt', shape: DebtShape }],
}

export const LeavingShape: RecordShape = { kind: 'record', name: 'Leaving', tag: true, fields: [] }

export const RelayedShape: RecordShape = {
  kind: 'record',
  name: 'Relayed',
  tag: true,
  fields: [
    { name: 'place', shape: PlaceShape },
    { name: 'payload', shape: PayloadShape },
    { name: 'from', shape: { kind: 'node' } },
    { name: 'stamp', shape: StampShape },
  ],
}

export const AheadShape: RecordShape = {
  kind: 'record',
  name: 'Ahead',
  tag: true,
  fields: [{ name: 'bond', shape: PlaceShape }, { name: 'reached', shape: PlaceShape }],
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
  fields: [{ name: 'parent', shape: { kind: 'node' } }, { name: 'bond', shape: PlaceShape }],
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
  fields: [{ name: 'place', shape: PlaceShape }],
}

export const MissedShape: RecordShape = {
  kind: 'record',
  name: 'Missed',
  tag: true,
  fields: [{ name: 'place', shape: PlaceShape }],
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

export const OlderParentShape: RecordShape = {
  kind: 'record',
  name: 'OlderParent',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const SatellitesReloadedShape: RecordShape = {
  kind: 'record',
  name: 'SatellitesReloaded',
  tag: true,
  fields: [
    { name: 'satellites', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: { kind: 'node' } } } },
  ],
}

export const SteeringShape: EnumShape = {
  kind: 'enum',
  name: 'Steering',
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
  fields: [{ name: 'request', shape: { kind: 'int' } }, { name: 'steering', shape: SteeringShape }],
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
const farewell$ = maker<Named>('kind')
const Ring$ = maker<Ring>('rep', 'seq')
const Place$ = maker<Place>('ring', 'index', 'part')
const Taken$ = maker<Taken>('kind', 'bond')
const Debt$ = maker<Debt>('born', 'settled', 'changes')
const Owes$ = maker<Owes>('kind', 'debt')
const Welcome$ = maker<Welcome>('kind', 'bond', 'life', 'last', 'own')
const Attached$ = maker<Attached>('kind', 'parent', 'bond')
const Ahead$ = maker<Ahead>('kind', 'bond', 'reached')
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
const Saying$ = maker<Saying>('number', 'payload')
const Up$ = maker<Up>('kind', 'saying')

/** The order of sequence numbers: by ring id, then by index. (spec/satellite/satellite.mu:128) */
export function earlier(one: Place, other: Place): boolean {
  return one.ring.seq !== other.ring.seq
    ? one.ring.seq < other.ring.seq
    : one.ring.rep !== other.ring.rep ? one.ring.rep < other.ring.rep : one.index < other.index
}

/**
 * Converts a fragment to the form in which the ring delivers it, which parents and satellites of all releases can read.
 * (spec/satellite/satellite.mu:134)
 */
export function asDelivered(payload: Payload): Payload {
  if (payload.kind === 'GroupFragmentOf') {
    const { group, pid, place, body: body2, size: bytes } = payload
    return GroupFragment$({ kind: 'GroupFragment', group, pid, place, body: body2, size: bytes })
  }
  return payload
}

/** Applies a join or leave to a node's set of processes. (spec/satellite/satellite.mu:140) */
export function changed(own: SortedSet<GroupPid>, payload: Payload): SortedSet<GroupPid> {
  if (payload.kind === 'ProcJoin') {
    const { group, pid } = payload
    return union(own, setOf<GroupPid>([GroupPid$({ group, pid })]))
  }
  if (payload.kind === 'ProcLeave') {
    const { group: group2, pid: pid2 } = payload
    return without(own, setOf<GroupPid>([GroupPid$({ group: group2, pid: pid2 })]))
  }
  return own
}

/** spec/satellite/satellite.mu:146 */
export function isChange(payload: Payload): boolean {
  return payload.kind === 'ProcJoin' || payload.kind === 'ProcLeave'
}

/**
 * Whether a message is a duplicate, given the latest stamp `heard` from its sender. Joins and leaves are always applied again, because
 * they may have been undone since. (spec/satellite/satellite.mu:150)
 */
export function isRepeated(heard: Stamp | null, stamp: Stamp, payload: Payload): boolean {
  if (heard !== null) return same(heard.born, stamp.born) && stamp.number <= heard.number && !isChange(payload)
  return false
}

/** The stamp to remember after a delivery. (spec/satellite/satellite.mu:155) */
export function furthest(heard: Stamp | null, stamp: Stamp): Stamp {
  if (heard !== null) {
    if (same(heard.born, stamp.born) && heard.number > stamp.number) {
      return heard
    }
  }
  {
    return stamp
  }
}

export type SatellitePhase = 'Alone' | 'Bound'

export interface SatelliteConfig {}

export interface SatelliteState {
  readonly phase: SatellitePhase
  /** The incarnation number, incremented at each start. */
  readonly life: number
  /** The latest accepted bond. No earlier one is accepted, even after a restart. */
  readonly bond: Place
  /** The current parent. */
  readonly parent: NodeId | null
  /** The latest sequence number received from a parent; `None` until the first `Roster`. */
  readonly last: Place | null
  /** The ring in the last `Roster`. */
  readonly latest: Ring
  /** The members of that ring. */
  readonly members: SortedSet<NodeId>
  /** This satellite's processes that are in groups. */
  readonly own: SortedSet<GroupPid>
  /** The number of the last message that its processes sent. */
  readonly count: number
  /** Its messages that have not been delivered back yet, oldest first. */
  readonly owed: List<Saying>
  /** The first bond of this incarnation. */
  readonly born: Place | null
  /** For each satellite, the latest of its messages that was delivered here, to suppress duplicates. */
  readonly heard: SortedMap<NodeId, Stamp>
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
const farewell: Named = farewell$({ kind: 'farewell' })

/** The state before `start`. */
function fresh({ self }: SatelliteGiven): SatelliteState {
  return {
    phase: 'Alone',
    life: 0,
    bond: Place$({ ring: Ring$({ rep: self, seq: 0 }), index: 0, part: null }),
    parent: null,
    last: null,
    latest: Ring$({ rep: self, seq: 0 }),
    members: emptySet<NodeId>(),
    own: emptySet<GroupPid>(),
    count: 0,
    owed: List.of<Saying>(),
    born: null,
    heard: emptyMap<NodeId, Stamp>(),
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
    .with('farewell', () => x => onFarewell(x))
    .with('Multicast', () => (x, { body }) => onMulticast(x, body as Multicast))
    .with('Down', () => match<SatellitePhase, Reaction<SatelliteWork>>(phase)
      .with('Bound', () => (x, { body, from }) => onDown(x, body as Down, from))
      .with('Alone', () => ignoring('it is not of our parent'))
      .exhaustive())
    .with('Relayed', () => match<SatellitePhase, Reaction<SatelliteWork>>(phase)
      .with('Bound', () => (x, { body, from }) => onRelayed(x, body as Relayed, from))
      .with('Alone', () => ignoring('it is not of our parent'))
      .exhaustive())
    .with('Mark', () => match<SatellitePhase, Reaction<SatelliteWork>>(phase)
      .with('Bound', () => (x, { body, from }) => onMark(x, body as Mark, from))
      .with('Alone', () => ignoring('it is not of our parent'))
      .exhaustive())
    .with('Roster', () => match<SatellitePhase, Reaction<SatelliteWork>>(phase)
      .with('Bound', () => (x, { body, from }) => onRoster(x, body as Roster, from))
      .with('Alone', () => ignoring('it is not of our parent'))
      .exhaustive())
    .otherwise(() => ignoring('not handled here'))
}

/** spec/satellite/satellite.mu:194 */
function onStart(x: SatelliteWork): void {
  const { state } = x
  state.life = x.wrote(9, int(state.life + 1, '194:22'))
}

/** spec/satellite/satellite.mu:196 */
function onHello(x: SatelliteWork, { bond: theirs }: Hello, peer: NodeId): void {
  const { state } = x
  const reached = earlier(state.bond, state.last ?? state.bond) ? state.last ?? state.bond : state.bond
  const other: NodeId | null = (state.parent === peer ? null : state.parent) as NodeId | null
  if (x.asked(10, earlier(reached, theirs) && !state.leaving)) {
    if (x.asked(11, other !== null)) {
      x.send(Taken$({ kind: 'Taken', bond: state.bond }), other ?? peer)
    }
    state.bond = x.wrote(12, theirs)
    if (x.asked(13, state.parent === null && same(theirs.ring, state.latest))) {
      forward(x, true)
    }
    state.parent = x.wrote(14, peer)
    x.become(15, 'Bound')
    const settled: number = size(state.owed) === 0
      ? state.count
      : int(itemAt(state.owed, 0, '207:51').number - 1, '207:51')
    const changes = new List<Saying>(state.owed.items.filter(s => isChange(s.payload)))
    state.born = x.wrote(16, state.born ?? theirs)
    x.send(Owes$({ kind: 'Owes', debt: Debt$({ born: state.born ?? theirs, settled, changes }) }), peer)
    x.send(Welcome$({ kind: 'Welcome', bond: theirs, life: state.life, last: state.last, own: state.own }), peer)
    x.emit(Attached$({ kind: 'Attached', parent: peer, bond: theirs }))
    for (const saying of state.owed.items) {
      say(x, saying)
    }
  } else {
    if (x.asked(17, other === null && !state.leaving)) {
      x.send(Ahead$({ kind: 'Ahead', bond: theirs, reached }), peer)
    }
    x.send(Taken$({ kind: 'Taken', bond: theirs }), peer)
  }
}

/** spec/satellite/satellite.mu:220 */
function onRelease(x: SatelliteWork, peer: NodeId): void {
  const { state } = x
  if (!x.asked(18, state.parent === peer)) return x.refuse(18) // an earlier parent
  leave(x)
}

/** spec/satellite/satellite.mu:225 */
function onLost(x: SatelliteWork, { peer }: Lost): void {
  const { state } = x
  if (!x.asked(19, state.parent === peer)) return x.refuse(19) // an earlier parent
  leave(x)
}

/** spec/satellite/satellite.mu:243 */
function onLeaveParent(x: SatelliteWork): void {
  const { state } = x
  if (!x.asked(20, !state.leaving)) return x.refuse(20) // it is leaving already
  state.leaving = x.wrote(21, true)
  const p = state.parent
  if (p !== null) {
    x.send(Leaving$({ kind: 'Leaving' }), p)
    x.arm(farewell, 2000)
  } else {
    x.emit(ParentLeft$({ kind: 'ParentLeft' }))
  }
}

/** spec/satellite/satellite.mu:254 */
function onFarewell(x: SatelliteWork): void {
  x.emit(ParentLeft$({ kind: 'ParentLeft' }))
}

/** spec/satellite/satellite.mu:262 */
function onMulticast(x: SatelliteWork, { payload }: Multicast): void {
  const { self } = x
  if (payload.kind === 'ShutdownNode') {
    x.emit(Deliver$({ kind: 'Deliver', payload, from: self }))
  } else if (payload.kind === 'ReloadConfig') {
    x.emit(Deliver$({ kind: 'Deliver', payload, from: self }))
  } else if (payload.kind === 'KillNode') {
    x.ignore('a satellite has no say over other nodes')
  } else {
    owe(x, payload)
  }
}

/** spec/satellite/satellite.mu:288 */
function onDown(x: SatelliteWork, { place, payload, from: from2, number: number2 }: Down, peer: NodeId): void {
  const { self, state } = x
  if (!x.asked(22, state.parent === peer)) return x.refuse(22) // an earlier parent
  state.last = x.wrote(23, place)
  x.emit(Reached$({ kind: 'Reached', place }))
  if (x.asked(24, from2 === self)) {
    settle(x, payload, number2)
  }
  x.emit(Deliver$({ kind: 'Deliver', payload, from: from2 }))
}

/** spec/satellite/satellite.mu:295 */
function onRelayed(x: SatelliteWork, { place, payload, from: from2, stamp }: Relayed, peer: NodeId): void {
  const { self, state } = x
  if (!x.asked(25, state.parent === peer)) return x.refuse(25) // an earlier parent
  state.last = x.wrote(26, place)
  x.emit(Reached$({ kind: 'Reached', place }))
  // it was delivered before a gap
  if (!x.asked(27, !isRepeated(get(state.heard, from2), stamp, payload))) return x.refuse(27)
  state.heard = x.wrote(28, put(state.heard, from2, furthest(get(state.heard, from2), stamp)))
  if (x.asked(29, from2 === self)) {
    settle(x, payload, stamp.number)
  }
  x.emit(Deliver$({ kind: 'Deliver', payload, from: from2 }))
}

/** spec/satellite/satellite.mu:312 */
function onMark(x: SatelliteWork, { place }: Mark, peer: NodeId): void {
  const { state } = x
  if (!x.asked(30, state.parent === peer)) return x.refuse(30) // an earlier parent
  state.last = x.wrote(31, place)
}

/**
 * Presents a snapshot to the local CPG service as a complete synchronisation, in one step. Service 2 is CPG.
 * (spec/satellite/satellite.mu:319)
 */
function onRoster(x: SatelliteWork, { place, ring, members: all, processes, told, gap }: Roster, peer: NodeId): void {
  const { self, state } = x
  if (!x.asked(32, state.parent === peer)) return x.refuse(32) // an earlier parent
  state.last = x.wrote(33, place)
  if (x.asked(34, gap)) {
    x.emit(Missed$({ kind: 'Missed', place }))
  }
  for (const saying of state.owed.items) {
    if (x.asked(35, saying.number <= told)) {
      settle(x, saying.payload, saying.number)
      x.emit(Deliver$({ kind: 'Deliver', payload: saying.payload, from: self }))
      if (x.asked(36, gap)) {
        x.emit(Missed$({ kind: 'Missed', place }))
      }
    }
  }
  const fresh2 = gap || !same(ring, state.latest)
  if (x.asked(37, fresh2)) {
    x.emit(Transitional$({ kind: 'Transitional', ring, members: intersect(state.members, all) }))
    x.emit(Regular$({ kind: 'Regular', ring, members: all }))
  }
  state.latest = x.wrote(38, ring)
  state.members = x.wrote(39, all)
  for (const [n, theirs] of pairs(processes)) {
    x.emit(Deliver$({ kind: 'Deliver', payload: JoinList$({ kind: 'JoinList', processes: theirs }), from: n }))
  }
  x.emit(Activate$({ kind: 'Activate', service: 2 }))
  forward(x, true)
  if (x.asked(40, fresh2)) {
    x.emit(SyncDone$({ kind: 'SyncDone', ring }))
  }
  for (const saying2 of state.owed.items) {
    say(x, saying2)
  }
}

/** Ends the session, and reports the loss of quorum to local clients. (spec/satellite/satellite.mu:232) */
function leave(x: SatelliteWork): void {
  const { state } = x
  state.parent = x.wrote(0, null)
  x.become(1, 'Alone')
  x.emit(Detached$({ kind: 'Detached' }))
  forward(x, false)
  if (x.asked(2, has(state.armed, farewell))) {
    x.cancel(farewell)
    x.emit(ParentLeft$({ kind: 'ParentLeft' }))
  }
}

/** spec/satellite/satellite.mu:256 */
function forward(x: SatelliteWork, quorate: boolean): void {
  const { state } = x
  x.emit(QuorumForwarded$({
    kind: 'QuorumForwarded',
    verdict: RingQuorum$({ ring: state.latest, members: state.members, quorate }),
  }))
}

/**
 * Numbers a message, and keeps it until it is delivered back. It is resent to each new parent, and the parents drop duplicates.
 * (spec/satellite/satellite.mu:273)
 */
function owe(x: SatelliteWork, payload: Payload): void {
  const { state } = x
  state.count = x.wrote(3, int(state.count + 1, '274:14'))
  const saying = Saying$({ number: state.count, payload: asDelivered(payload) })
  state.owed = x.wrote(4, append(state.owed, saying))
  say(x, saying)
}

/**
 * Sends a message to the parent, but not before the first `Roster`, which could otherwise acknowledge it out of order.
 * (spec/satellite/satellite.mu:281)
 */
function say(x: SatelliteWork, saying: Saying): void {
  const { state } = x
  if (!x.asked(5, state.parent !== null)) return // it waits for a parent and its roster
  const p = state.parent
  if (p !== null) {
    if (!x.asked(6, state.last !== null)) return // it waits for a parent and its roster
    x.send(Up$({ kind: 'Up', saying }), p)
  } else {}
}

/**
 * Handles one of this satellite's own messages that has been delivered back.
 * (spec/satellite/satellite.mu:307)
 */
function settle(x: SatelliteWork, payload: Payload, number2: number): void {
  const { state } = x
  state.owed = x.wrote(7, new List<Saying>(state.owed.items.filter(s => s.number !== number2)))
  state.own = x.wrote(8, changed(state.own, payload))
}

const settings: Settings<SatelliteConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 233, column: 5, text: 'parent := None', field: 'parent' },
  /* 1 */ { kind: 'assign', file, line: 234, column: 5, text: 'become Alone', field: 'phase' },
  /* 2 */ { kind: 'if', file, line: 237, column: 8, text: 'armed(farewell)' },
  /* 3 */ { kind: 'assign', file, line: 274, column: 5, text: 'count := count + 1', field: 'count' },
  /* 4 */ { kind: 'assign', file, line: 276, column: 5, text: 'owed := append(owed, saying)', field: 'owed' },
  /* 5 */ { kind: 'when', file, line: 282, column: 10, text: 'parent is Some(p) and last is Some(_)', reason: 'it waits for a parent and its roster' },
  /* 6 */ { kind: 'when', file, line: 282, column: 32, text: 'last is Some(_)', reason: 'it waits for a parent and its roster' },
  /* 7 */ { kind: 'assign', file, line: 308, column: 5, text: 'owed := [s for s in owed where s.number != number]', field: 'owed' },
  /* 8 */ { kind: 'assign', file, line: 309, column: 5, text: 'own := changed(own, payload)', field: 'own' },
  /* 9 */ { kind: 'assign', file, line: 194, column: 14, text: 'life := life + 1', field: 'life' },
  /* 10 */ { kind: 'if', file, line: 199, column: 8, text: 'earlier(reached, theirs) and not leaving' },
  /* 11 */ { kind: 'if', file, line: 201, column: 10, text: 'other != None' },
  /* 12 */ { kind: 'assign', file, line: 202, column: 7, text: 'bond := theirs', field: 'bond' },
  /* 13 */ { kind: 'if', file, line: 204, column: 10, text: 'parent == None and theirs.ring == latest' },
  /* 14 */ { kind: 'assign', file, line: 205, column: 7, text: 'parent := Some(peer)', field: 'parent' },
  /* 15 */ { kind: 'assign', file, line: 206, column: 7, text: 'become Bound', field: 'phase' },
  /* 16 */ { kind: 'assign', file, line: 209, column: 7, text: 'born := Some(born ?? theirs)', field: 'born' },
  /* 17 */ { kind: 'if', file, line: 215, column: 10, text: 'other == None and not leaving' },
  /* 18 */ { kind: 'when', file, line: 221, column: 10, text: 'parent == Some(peer)', reason: 'an earlier parent' },
  /* 19 */ { kind: 'when', file, line: 226, column: 10, text: 'parent == Some(peer)', reason: 'an earlier parent' },
  /* 20 */ { kind: 'when', file, line: 244, column: 10, text: 'not leaving', reason: 'it is leaving already' },
  /* 21 */ { kind: 'assign', file, line: 245, column: 5, text: 'leaving := true', field: 'leaving' },
  /* 22 */ { kind: 'when', file, line: 289, column: 10, text: 'parent == Some(peer)', reason: 'an earlier parent' },
  /* 23 */ { kind: 'assign', file, line: 290, column: 5, text: 'last := Some(place)', field: 'last' },
  /* 24 */ { kind: 'if', file, line: 292, column: 8, text: 'from == self' },
  /* 25 */ { kind: 'when', file, line: 296, column: 10, text: 'parent == Some(peer)', reason: 'an earlier parent' },
  /* 26 */ { kind: 'assign', file, line: 297, column: 5, text: 'last := Some(place)', field: 'last' },
  /* 27 */ { kind: 'when', file, line: 299, column: 10, text: 'not isRepeated(get(heard, from), stamp, payload)', reason: 'it was delivered before a gap' },
  /* 28 */ { kind: 'assign', file, line: 300, column: 5, text: 'heard[from] := furthest(get(heard, from), stamp)', field: 'heard' },
  /* 29 */ { kind: 'if', file, line: 301, column: 8, text: 'from == self' },
  /* 30 */ { kind: 'when', file, line: 313, column: 10, text: 'parent == Some(peer)', reason: 'an earlier parent' },
  /* 31 */ { kind: 'assign', file, line: 314, column: 5, text: 'last := Some(place)', field: 'last' },
  /* 32 */ { kind: 'when', file, line: 320, column: 10, text: 'parent == Some(peer)', reason: 'an earlier parent' },
  /* 33 */ { kind: 'assign', file, line: 321, column: 5, text: 'last := Some(place)', field: 'last' },
  /* 34 */ { kind: 'if', file, line: 322, column: 8, text: 'gap' },
  /* 35 */ { kind: 'if', file, line: 325, column: 10, text: 'saying.number <= told' },
  /* 36 */ { kind: 'if', file, line: 328, column: 12, text: 'gap' },
  /* 37 */ { kind: 'if', file, line: 333, column: 8, text: 'fresh' },
  /* 38 */ { kind: 'assign', file, line: 337, column: 5, text: 'latest := ring', field: 'latest' },
  /* 39 */ { kind: 'assign', file, line: 338, column: 5, text: 'members := all', field: 'members' },
  /* 40 */ { kind: 'if', file, line: 342, column: 8, text: 'fresh' },
]

const rules: Rules<SatelliteConfig, SatelliteState> = {
  state: [
    { name: 'life', shape: { kind: 'int' }, durable: true },
    { name: 'bond', shape: PlaceShape, durable: true },
    { name: 'parent', shape: { kind: 'option', of: { kind: 'node' } }, durable: false },
    { name: 'last', shape: { kind: 'option', of: PlaceShape }, durable: false },
    { name: 'latest', shape: RingShape, durable: false },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'own', shape: { kind: 'set', of: GroupPidShape }, durable: false },
    { name: 'count', shape: { kind: 'int' }, durable: false },
    { name: 'owed', shape: { kind: 'list', of: SayingShape }, durable: false },
    { name: 'born', shape: { kind: 'option', of: PlaceShape }, durable: false },
    { name: 'heard', shape: { kind: 'map', key: { kind: 'node' }, of: StampShape }, durable: false },
    { name: 'leaving', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<SatelliteState, Open<SatelliteState>>(before, write),
}

/** spec/satellite/satellite.mu:160 */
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
  messages: Hello | Release | Down | Relayed | Mark | Roster | Up | Taken | Owes | Welcome | Ahead | Leaving,
}> = {
  kind: 'machine',
  name: 'Satellite',
  module: 'satellite/satellite',
  hash: '639761599bae83ac377320919c71a4c9a0f26ef45f3dfab31f6a10ee487d32e3',
  config: settings.fields,
  phases: ['Alone', 'Bound'],
  state: rules.state,
  timers: [{ kind: 'record', name: 'farewell', tag: true, fields: [] }],
  receives: [HelloShape, ReleaseShape, DownShape, RelayedShape, MarkShape, RosterShape],
  hears: [LostShape, LeaveParentShape, MulticastShape],
  sends: [UpShape, TakenShape, OwesShape, WelcomeShape, AheadShape, LeavingShape],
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
