// Written by `npm run gen` from spec/satellite.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../src/core/machine.ts'
import {
  alter,
  append,
  concat,
  drop,
  dropKeys,
  emptyMap,
  emptySet,
  first,
  get,
  has,
  intersect,
  keepPairs,
  keysOf,
  mapValues,
  merge,
  pairs,
  put,
  size,
  subset,
  union,
  without,
} from '../src/core/ops.ts'
import { partialOps } from '../src/core/partial.ts'
import { quickStep } from '../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../src/core/reduce.ts'
import type { EnumShape, RecordShape } from '../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../src/core/work.ts'
import { type Activate, ActivateShape, type Turn, TurnShape } from './sync.ts'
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
} from './types.ts'
import { type QuorumChanged, QuorumChangedShape, type RingQuorum, RingQuorumShape } from './votequorum.ts'

/**
 * Satellites: nodes beyond the ring. A satellite has no vote and is in no membership. One node of the ring, its parent, hands it
 * what process groups say, in the ring's one order, and says for it what its own processes have to say.
 *
 * Between a parent and a satellite is a connection that keeps the order and loses nothing until it breaks (`Lost`). The
 * satellite listens and parents connect: an orphan knows nobody, and chooses among two that want it.
 *
 * All parents know the same of each satellite at each place of the order. Who is without a parent is claimed by the one that
 * all of them compute; a claim counts where it is delivered, and that place names the bond. On a new ring every parent says
 * what it knows, and the latest knowledge goes on; without quorum nobody claims or keeps a satellite. What a satellite says is
 * told as if it were a node of the ring, so that process groups take it as they are.
 */

const file = 'spec/satellite.mu'
const { int, itemAt, min, mod, round, valueAt } = partialOps(file)

/**
 * A place in the order of what the nodes of a ring were told, counted from its installation. What a node was told after it had
 * lost members others may have been told differently: `part` is the least of those who were told the same.
 * (spec/satellite.mu:18)
 */
export type Place = Rec & { readonly ring: Ring; readonly index: number; readonly part: NodeId | null }

/**
 * What a satellite's processes said: `number` counts it in this life of the satellite, from 1.
 * (spec/satellite.mu:21)
 */
export type Saying = Rec & { readonly number: number; readonly payload: Payload }

/**
 * From a parent: it has claimed the satellite at this place of the order, which names their bond.
 * (spec/satellite.mu:29)
 */
export type Hello = Rec & { readonly kind: 'Hello'; readonly bond: Place }

/**
 * To the parent: the satellite is its own. `life` tells one start of it from the next, `last` is the last place of which it
 * has everything, `own` are its processes as it knows them. (spec/satellite.mu:32)
 */
export type Welcome = Rec & {
  readonly kind: 'Welcome'
  readonly bond: Place
  readonly life: number
  readonly last: Place | null
  readonly own: SortedSet<GroupPid>
}

/** To a parent that comes too late: a later claim has the satellite. (spec/satellite.mu:34) */
export type Taken = Rec & { readonly kind: 'Taken'; readonly bond: Place }

/**
 * From the parent: what a node said, the satellite itself included; then with the number that it gave it, otherwise with 0.
 * (spec/satellite.mu:36)
 */
export type Down = Rec & {
  readonly kind: 'Down'
  readonly place: Place
  readonly payload: Payload
  readonly from: NodeId
  readonly number: number
}

/**
 * From the parent: the ring and all processes at this place, and how much of what the satellite said has been told. With `gap`
 * something before this place is missing. (spec/satellite.mu:39)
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

/** From the parent: up to this place there was nothing more for the satellite. (spec/satellite.mu:41) */
export type Mark = Rec & { readonly kind: 'Mark'; readonly place: Place }

/** From the parent: it has no quorum any more, or another one has the satellite. (spec/satellite.mu:43) */
export type Release = Rec & { readonly kind: 'Release' }

/** To the parent: say this to all. (spec/satellite.mu:45) */
export type Up = Rec & { readonly kind: 'Up'; readonly saying: Saying }

/** To both: the connection with this node broke, or could not be made. (spec/satellite.mu:48) */
export type Lost = Rec & { readonly kind: 'Lost'; readonly peer: NodeId }

/** It has a parent, under this bond. (spec/satellite.mu:53) */
export type Attached = Rec & { readonly kind: 'Attached'; readonly parent: NodeId; readonly bond: Place }

/**
 * It has none: what it knows is of the past, and it has no part in a quorate partition.
 * (spec/satellite.mu:55)
 */
export type Detached = Rec & { readonly kind: 'Detached' }

/**
 * Quorum, for clients. Only a quorate parent claims a satellite or sends it a ring, so no message of its own is needed.
 * (spec/satellite.mu:57)
 */
export type QuorumForwarded = Rec & { readonly kind: 'QuorumForwarded'; readonly verdict: RingQuorum }

/** It has heard all that was for it up to this place. (spec/satellite.mu:59) */
export type Reached = Rec & { readonly kind: 'Reached'; readonly place: Place }

/** What was said between the last delivery and this place is missing, for good. (spec/satellite.mu:61) */
export type Missed = Rec & { readonly kind: 'Missed'; readonly place: Place }

/**
 * Whose a satellite is: with this parent, which has claimed it or has it, under the bond that the claim's place names.
 * (spec/satellite.mu:209)
 */
export type Whose =
  | Rec & { readonly kind: 'Nobodys' }
  | Rec & { readonly kind: 'Claimed'; readonly parent: NodeId; readonly bond: Place }
  | Rec & { readonly kind: 'Held'; readonly parent: NodeId; readonly bond: Place }

/**
 * What all parents know of a satellite: whose it is, who tried to reach it in vain since it had a parent, in which life it is,
 * how much of what it said in this life was told, and which processes it has. `gone`: those were told as gone, as nobody
 * reached it. (spec/satellite.mu:214)
 */
export type Known = Rec & {
  readonly whose: Whose
  readonly tried: SortedSet<NodeId>
  readonly life: number
  readonly told: number
  readonly own: SortedSet<GroupPid>
  readonly gone: boolean
}

/**
 * What a parent brings to a new ring: whether it has quorum, what it knows and since which place, the latest news, and which satellites it has.
 * (spec/satellite.mu:217)
 */
export type Report = Rec & {
  readonly quorate: boolean
  readonly at: Place
  readonly heard: Place
  readonly keeps: SortedSet<NodeId>
  readonly known: SortedMap<NodeId, Known>
}

/**
 * What parents say to each other, in the ring's order: on a new ring what each brings; that its quorum changed; whom it claims; that a satellite is its own, and no longer; that those whom nobody
 * reached are to be tried again; and what a satellite says. (spec/satellite.mu:221)
 */
export type Word =
  | Rec & { readonly kind: 'Standing'; readonly ring: Ring; readonly report: Report }
  | Rec & { readonly kind: 'Quorate'; readonly quorate: boolean }
  | Rec & { readonly kind: 'Claim'; readonly satellites: SortedSet<NodeId> }
  | Rec & {
    readonly kind: 'Bind'
    readonly satellite: NodeId
    readonly bond: Place
    readonly life: number
    readonly own: SortedSet<GroupPid>
  }
  | Rec & { readonly kind: 'Unbind'; readonly satellite: NodeId; readonly bond: Place }
  | Rec & { readonly kind: 'Again' }
  | Rec & { readonly kind: 'Says'; readonly satellite: NodeId; readonly life: number; readonly saying: Saying }

/** Down: say this to all nodes of the ring, ourselves included. Up: one said it. (spec/satellite.mu:231) */
export type Tell = Rec & { readonly kind: 'Tell'; readonly word: Word }

/** spec/satellite.mu:232 */
export type Told = Rec & { readonly kind: 'Told'; readonly word: Word; readonly from: NodeId }

/** To whoever watches: which node has a satellite now, and that it has none. (spec/satellite.mu:235) */
export type Adopted = Rec & { readonly kind: 'Adopted'; readonly satellite: NodeId; readonly parent: NodeId }

/** spec/satellite.mu:236 */
export type Orphaned = Rec & { readonly kind: 'Orphaned'; readonly satellite: NodeId }

/**
 * What satellites are told, with its place: that a node said something, or that a ring was installed.
 * (spec/satellite.mu:239)
 */
export type News =
  | Rec & {
    readonly kind: 'Said'
    readonly payload: Payload
    readonly from: NodeId
    readonly number: number
    readonly audience: SortedSet<NodeId>
  }
  | Rec & {
    readonly kind: 'Installed'
    readonly ring: Ring
    readonly members: SortedSet<NodeId>
    readonly processes: SortedMap<NodeId, SortedSet<GroupPid>>
  }

/** spec/satellite.mu:242 */
export type Entry = Rec & { readonly place: Place; readonly news: News }

/**
 * A connection to a satellite that we claimed: what it said of itself, and whether it has all up to now.
 * (spec/satellite.mu:245)
 */
export type Session = Rec & {
  readonly bond: Place
  readonly life: number
  readonly last: Place | null
  readonly open: boolean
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

export const WhoseShape: EnumShape = {
  kind: 'enum',
  name: 'Whose',
  cases: [
    { name: 'Nobodys', fields: [] },
    { name: 'Claimed', fields: [{ name: 'parent', shape: { kind: 'node' } }, { name: 'bond', shape: PlaceShape }] },
    { name: 'Held', fields: [{ name: 'parent', shape: { kind: 'node' } }, { name: 'bond', shape: PlaceShape }] },
  ],
}

export const KnownShape: RecordShape = {
  kind: 'record',
  name: 'Known',
  tag: false,
  fields: [
    { name: 'whose', shape: WhoseShape },
    { name: 'tried', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'life', shape: { kind: 'int' } },
    { name: 'told', shape: { kind: 'int' } },
    { name: 'own', shape: { kind: 'set', of: GroupPidShape } },
    { name: 'gone', shape: { kind: 'bool' } },
  ],
}

export const ReportShape: RecordShape = {
  kind: 'record',
  name: 'Report',
  tag: false,
  fields: [
    { name: 'quorate', shape: { kind: 'bool' } },
    { name: 'at', shape: PlaceShape },
    { name: 'heard', shape: PlaceShape },
    { name: 'keeps', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'known', shape: { kind: 'map', key: { kind: 'node' }, of: KnownShape } },
  ],
}

export const WordShape: EnumShape = {
  kind: 'enum',
  name: 'Word',
  cases: [
    { name: 'Standing', fields: [{ name: 'ring', shape: RingShape }, { name: 'report', shape: ReportShape }] },
    { name: 'Quorate', fields: [{ name: 'quorate', shape: { kind: 'bool' } }] },
    { name: 'Claim', fields: [{ name: 'satellites', shape: { kind: 'set', of: { kind: 'node' } } }] },
    {
      name: 'Bind',
      fields: [
        { name: 'satellite', shape: { kind: 'node' } },
        { name: 'bond', shape: PlaceShape },
        { name: 'life', shape: { kind: 'int' } },
        { name: 'own', shape: { kind: 'set', of: GroupPidShape } },
      ],
    },
    { name: 'Unbind', fields: [{ name: 'satellite', shape: { kind: 'node' } }, { name: 'bond', shape: PlaceShape }] },
    { name: 'Again', fields: [] },
    {
      name: 'Says',
      fields: [
        { name: 'satellite', shape: { kind: 'node' } },
        { name: 'life', shape: { kind: 'int' } },
        { name: 'saying', shape: SayingShape },
      ],
    },
  ],
}

export const TellShape: RecordShape = {
  kind: 'record',
  name: 'Tell',
  tag: true,
  fields: [{ name: 'word', shape: WordShape }],
}

export const ToldShape: RecordShape = {
  kind: 'record',
  name: 'Told',
  tag: true,
  fields: [{ name: 'word', shape: WordShape }, { name: 'from', shape: { kind: 'node' } }],
}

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

export const NewsShape: EnumShape = {
  kind: 'enum',
  name: 'News',
  cases: [
    {
      name: 'Said',
      fields: [
        { name: 'payload', shape: PayloadShape },
        { name: 'from', shape: { kind: 'node' } },
        { name: 'number', shape: { kind: 'int' } },
        { name: 'audience', shape: { kind: 'set', of: { kind: 'node' } } },
      ],
    },
    {
      name: 'Installed',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } },
        { name: 'processes', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: GroupPidShape } } },
      ],
    },
  ],
}

export const EntryShape: RecordShape = {
  kind: 'record',
  name: 'Entry',
  tag: false,
  fields: [{ name: 'place', shape: PlaceShape }, { name: 'news', shape: NewsShape }],
}

export const SessionShape: RecordShape = {
  kind: 'record',
  name: 'Session',
  tag: false,
  fields: [
    { name: 'bond', shape: PlaceShape },
    { name: 'life', shape: { kind: 'int' } },
    { name: 'last', shape: { kind: 'option', of: PlaceShape } },
    { name: 'open', shape: { kind: 'bool' } },
  ],
}

const GroupFragment$ = maker<Payload>('kind', 'group', 'pid', 'place', 'body', 'size')
const Nobodys$ = maker<Whose>('kind')
const Known$ = maker<Known>('whose', 'tried', 'life', 'told', 'own', 'gone')
const GroupPid$ = maker<GroupPid>('group', 'pid')
const Ring$ = maker<Ring>('rep', 'seq')
const Place$ = maker<Place>('ring', 'index', 'part')
const Welcome$ = maker<Welcome>('kind', 'bond', 'life', 'last', 'own')
const Attached$ = maker<Attached>('kind', 'parent', 'bond')
const Taken$ = maker<Taken>('kind', 'bond')
const Saying$ = maker<Saying>('number', 'payload')
const Reached$ = maker<Reached>('kind', 'place')
const Deliver$ = maker<Deliver>('kind', 'payload', 'from')
const Missed$ = maker<Missed>('kind', 'place')
const Transitional$ = maker<Transitional>('kind', 'ring', 'members')
const Regular$ = maker<Regular>('kind', 'ring', 'members')
const JoinList$ = maker<Payload>('kind', 'processes')
const Activate$ = maker<Activate>('kind', 'service')
const SyncDone$ = maker<SyncDone>('kind', 'ring')
const Detached$ = maker<Detached>('kind')
const RingQuorum$ = maker<RingQuorum>('ring', 'members', 'quorate')
const QuorumForwarded$ = maker<QuorumForwarded>('kind', 'verdict')
const Up$ = maker<Up>('kind', 'saying')
const again$ = maker<Named>('kind')
const grace$ = maker<Named>('kind')
const Report$ = maker<Report>('quorate', 'at', 'heard', 'keeps', 'known')
const Standing$ = maker<Word>('kind', 'ring', 'report')
const Tell$ = maker<Tell>('kind', 'word')
const Quorate$ = maker<Word>('kind', 'quorate')
const Claimed$ = maker<Whose>('kind', 'parent', 'bond')
const Held$ = maker<Whose>('kind', 'parent', 'bond')
const Adopted$ = maker<Adopted>('kind', 'satellite', 'parent')
const Again$ = maker<Word>('kind')
const Mark$ = maker<Mark>('kind', 'place')
const Bind$ = maker<Word>('kind', 'satellite', 'bond', 'life', 'own')
const Says$ = maker<Word>('kind', 'satellite', 'life', 'saying')
const Release$ = maker<Release>('kind')
const Installed$ = maker<News>('kind', 'ring', 'members', 'processes')
const Unbind$ = maker<Word>('kind', 'satellite', 'bond')
const ProcLeave$ = maker<Payload>('kind', 'group', 'pid', 'reason')
const ProcJoin$ = maker<Payload>('kind', 'group', 'pid')
const Session$ = maker<Session>('bond', 'life', 'last', 'open')
const Hello$ = maker<Hello>('kind', 'bond')
const Orphaned$ = maker<Orphaned>('kind', 'satellite')
const Claim$ = maker<Word>('kind', 'satellites')
const Said$ = maker<News>('kind', 'payload', 'from', 'number', 'audience')
const Entry$ = maker<Entry>('place', 'news')
const Down$ = maker<Down>('kind', 'place', 'payload', 'from', 'number')
const Roster$ = maker<Roster>('kind', 'place', 'ring', 'members', 'processes', 'told', 'gap')

/** Whether one place comes before another. (spec/satellite.mu:64) */
export function earlier(one: Place, other: Place): boolean {
  return one.ring.seq !== other.ring.seq
    ? one.ring.seq < other.ring.seq
    : one.ring.rep !== other.ring.rep ? one.ring.rep < other.ring.rep : one.index < other.index
}

/**
 * A fragment travels in the form in which the ring delivers one, which parents and satellites of all releases read.
 * (spec/satellite.mu:73)
 */
export function asDelivered(payload: Payload): Payload {
  if (payload.kind === 'GroupFragmentOf') {
    const { group, pid, place, body: body2, size: bytes } = payload
    return GroupFragment$({ kind: 'GroupFragment', group, pid, place, body: body2, size: bytes })
  }
  return payload
}

/** spec/satellite.mu:247 */
export function unknown_(): Known {
  return Known$({
    whose: Nobodys$({ kind: 'Nobodys' }),
    tried: emptySet<NodeId>(),
    life: 0,
    told: 0,
    own: emptySet<GroupPid>(),
    gone: false,
  })
}

/**
 * What satellites hear of: process groups, and notes in models. Nothing else may come from them either.
 * (spec/satellite.mu:250)
 */
export function carried(payload: Payload): boolean {
  if (payload.kind === 'ProcJoin') return true
  if (payload.kind === 'ProcLeave') return true
  if (payload.kind === 'GroupMcast') return true
  if (payload.kind === 'GroupFragment') return true
  if (payload.kind === 'Note') return true
  return false
}

/** The group that a message is for; what changes processes is for all. (spec/satellite.mu:260) */
export function groupOf(payload: Payload): string | null {
  if (payload.kind === 'GroupMcast') {
    const { group } = payload
    return group
  }
  if (payload.kind === 'GroupFragment') {
    const { group: group2 } = payload
    return group2
  }
  return null
}

/** spec/satellite.mu:266 */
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

/** In bytes; what has no body weighs next to nothing. (spec/satellite.mu:273) */
export function weightOf(news: News): number {
  if (news.kind === 'Said' && news.payload.kind === 'GroupMcast') {
    const bytes = news.payload.size
    return bytes
  }
  if (news.kind === 'Said' && news.payload.kind === 'GroupFragment') {
    const bytes2 = news.payload.size
    return bytes2
  }
  return 0
}

export type SatellitePhase = 'Alone' | 'Bound'

export interface SatelliteConfig {}

export interface SatelliteState {
  readonly phase: SatellitePhase
  readonly life: number
  /** The latest bond: no earlier one is accepted again, also after a restart. */
  readonly bond: Place
  readonly parent: NodeId | null
  readonly last: Place | null
  /** The ring and its members, as they were told last. */
  readonly latest: Ring
  readonly members: SortedSet<NodeId>
  /** Processes of this satellite that are in groups. */
  readonly own: SortedSet<GroupPid>
  /** What its processes said, and what of that has not come back yet. */
  readonly count: number
  readonly owed: List<Saying>
  readonly armed: SortedSet<Named>
}

type SatelliteGiven = Given<SatelliteConfig>
type SatelliteReading = Reading<SatelliteConfig, SatelliteState>
type SatelliteWork = Work<SatelliteConfig, SatelliteState>

/** The state before `start`. */
function freshOfSatellite({ self }: SatelliteGiven): SatelliteState {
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
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSatellite(state: SatelliteState): Open<SatelliteState> {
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
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSatellite(name: string, phase: SatellitePhase): Reaction<SatelliteWork> {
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
    .with('Multicast', () => (x, { body }) => onMulticast(x, body as Multicast))
    .with('Down', () => match<SatellitePhase, Reaction<SatelliteWork>>(phase)
      .with('Bound', () => (x, { body, from }) => onDown(x, body as Down, from))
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

/** spec/satellite.mu:98 */
function onStart(x: SatelliteWork): void {
  const { state } = x
  state.life = x.wrote(5, int(state.life + 1, '98:22'))
}

/** spec/satellite.mu:100 */
function onHello(x: SatelliteWork, { bond: theirs }: Hello, peer: NodeId): void {
  const { state } = x
  if (x.asked(6, earlier(state.bond, theirs))) {
    state.bond = x.wrote(7, theirs)
    if (x.asked(8, state.parent === null && same(theirs.ring, state.latest))) {
      forward(x, true)
    }
    state.parent = x.wrote(9, peer)
    x.become(10, 'Bound')
    x.send(Welcome$({ kind: 'Welcome', bond: theirs, life: state.life, last: state.last, own: state.own }), peer)
    x.emit(Attached$({ kind: 'Attached', parent: peer, bond: theirs }))
    for (const saying of state.owed.items) {
      say(x, saying)
    }
  } else {
    x.send(Taken$({ kind: 'Taken', bond: theirs }), peer)
  }
}

/** spec/satellite.mu:115 */
function onRelease(x: SatelliteWork, peer: NodeId): void {
  const { state } = x
  if (!x.asked(11, state.parent === peer)) return x.refuse(11) // an earlier parent
  leave(x)
}

/** spec/satellite.mu:120 */
function onLost(x: SatelliteWork, { peer }: Lost): void {
  const { state } = x
  if (!x.asked(12, state.parent === peer)) return x.refuse(12) // an earlier parent
  leave(x)
}

/**
 * Kept until it has come back: whoever is the parent then says it, and what comes twice is dropped by all.
 * (spec/satellite.mu:140)
 */
function onMulticast(x: SatelliteWork, { payload }: Multicast): void {
  const { state } = x
  state.count = x.wrote(13, int(state.count + 1, '141:14'))
  const saying = Saying$({ number: state.count, payload: asDelivered(payload) })
  state.owed = x.wrote(14, append(state.owed, saying))
  say(x, saying)
}

/** spec/satellite.mu:156 */
function onDown(x: SatelliteWork, { place, payload, from: from2, number: number2 }: Down, peer: NodeId): void {
  const { self, state } = x
  if (!x.asked(15, state.parent === peer)) return x.refuse(15) // an earlier parent
  state.last = x.wrote(16, place)
  x.emit(Reached$({ kind: 'Reached', place }))
  if (x.asked(17, from2 === self)) {
    settle(x, payload, number2)
  }
  x.emit(Deliver$({ kind: 'Deliver', payload, from: from2 }))
}

/** spec/satellite.mu:174 */
function onMark(x: SatelliteWork, { place }: Mark, peer: NodeId): void {
  const { state } = x
  if (!x.asked(18, state.parent === peer)) return x.refuse(18) // an earlier parent
  state.last = x.wrote(19, place)
}

/**
 * Groups are synchronised here in one step, with what the nodes of the ring found out in theirs.
 * (spec/satellite.mu:181)
 */
function onRoster(x: SatelliteWork, { place, ring, members: all, processes, told, gap }: Roster, peer: NodeId): void {
  const { self, state } = x
  if (!x.asked(20, state.parent === peer)) return x.refuse(20) // an earlier parent
  state.last = x.wrote(21, place)
  if (x.asked(22, gap)) {
    x.emit(Missed$({ kind: 'Missed', place }))
  }
  for (const saying of state.owed.items) {
    if (x.asked(23, saying.number <= told)) {
      settle(x, saying.payload, saying.number)
      x.emit(Deliver$({ kind: 'Deliver', payload: saying.payload, from: self }))
      if (x.asked(24, gap)) {
        x.emit(Missed$({ kind: 'Missed', place }))
      }
    }
  }
  x.emit(Transitional$({ kind: 'Transitional', ring, members: intersect(state.members, all) }))
  state.latest = x.wrote(25, ring)
  state.members = x.wrote(26, all)
  x.emit(Regular$({ kind: 'Regular', ring, members: all }))
  for (const [n, theirs] of pairs(processes)) {
    x.emit(Deliver$({ kind: 'Deliver', payload: JoinList$({ kind: 'JoinList', processes: theirs }), from: n }))
  }
  x.emit(Activate$({ kind: 'Activate', service: 2 }))
  forward(x, true)
  x.emit(SyncDone$({ kind: 'SyncDone', ring }))
  for (const saying2 of state.owed.items) {
    say(x, saying2)
  }
}

/** spec/satellite.mu:126 */
function leave(x: SatelliteWork): void {
  const { state } = x
  state.parent = x.wrote(0, null)
  x.become(1, 'Alone')
  x.emit(Detached$({ kind: 'Detached' }))
  forward(x, false)
}

/** spec/satellite.mu:133 */
function forward(x: SatelliteWork, quorate: boolean): void {
  const { state } = x
  x.emit(QuorumForwarded$({
    kind: 'QuorumForwarded',
    verdict: RingQuorum$({ ring: state.latest, members: state.members, quorate }),
  }))
}

/** spec/satellite.mu:147 */
function say(x: SatelliteWork, saying: Saying): void {
  const { state } = x
  const p = state.parent
  if (p !== null) {
    x.send(Up$({ kind: 'Up', saying }), p)
  } else {
    // the next parent will have it
  }
}

/** spec/satellite.mu:165 */
function settle(x: SatelliteWork, payload: Payload, number2: number): void {
  const { state } = x
  state.owed = x.wrote(2, new List<Saying>(state.owed.items.filter(s => s.number !== number2)))
  if (payload.kind === 'ProcJoin') {
    const { group, pid } = payload
    state.own = x.wrote(3, union(state.own, setOf<GroupPid>([GroupPid$({ group, pid })])))
  } else if (payload.kind === 'ProcLeave') {
    const { group: group2, pid: pid2 } = payload
    state.own = x.wrote(4, without(state.own, setOf<GroupPid>([GroupPid$({ group: group2, pid: pid2 })])))
  } else {
    // it changes no process
  }
}

const settingsOfSatellite: Settings<SatelliteConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSatellite: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 127, column: 5, text: 'parent := None', field: 'parent' },
  /* 1 */ { kind: 'assign', file, line: 128, column: 5, text: 'become Alone', field: 'phase' },
  /* 2 */ { kind: 'assign', file, line: 166, column: 5, text: 'owed := [s for s in owed where s.number != number]', field: 'owed' },
  /* 3 */ { kind: 'assign', file, line: 168, column: 31, text: 'own := own + { GroupPid(group: group, pid: pid) }', field: 'own' },
  /* 4 */ { kind: 'assign', file, line: 169, column: 35, text: 'own := own - { GroupPid(group: group, pid: pid) }', field: 'own' },
  /* 5 */ { kind: 'assign', file, line: 98, column: 14, text: 'life := life + 1', field: 'life' },
  /* 6 */ { kind: 'if', file, line: 101, column: 8, text: 'earlier(bond, theirs)' },
  /* 7 */ { kind: 'assign', file, line: 102, column: 7, text: 'bond := theirs', field: 'bond' },
  /* 8 */ { kind: 'if', file, line: 104, column: 10, text: 'parent == None and theirs.ring == latest' },
  /* 9 */ { kind: 'assign', file, line: 105, column: 7, text: 'parent := Some(peer)', field: 'parent' },
  /* 10 */ { kind: 'assign', file, line: 106, column: 7, text: 'become Bound', field: 'phase' },
  /* 11 */ { kind: 'when', file, line: 116, column: 10, text: 'parent == Some(peer)', reason: 'an earlier parent' },
  /* 12 */ { kind: 'when', file, line: 121, column: 10, text: 'parent == Some(peer)', reason: 'an earlier parent' },
  /* 13 */ { kind: 'assign', file, line: 141, column: 5, text: 'count := count + 1', field: 'count' },
  /* 14 */ { kind: 'assign', file, line: 143, column: 5, text: 'owed := append(owed, saying)', field: 'owed' },
  /* 15 */ { kind: 'when', file, line: 157, column: 10, text: 'parent == Some(peer)', reason: 'an earlier parent' },
  /* 16 */ { kind: 'assign', file, line: 158, column: 5, text: 'last := Some(place)', field: 'last' },
  /* 17 */ { kind: 'if', file, line: 160, column: 8, text: 'from == self' },
  /* 18 */ { kind: 'when', file, line: 175, column: 10, text: 'parent == Some(peer)', reason: 'an earlier parent' },
  /* 19 */ { kind: 'assign', file, line: 176, column: 5, text: 'last := Some(place)', field: 'last' },
  /* 20 */ { kind: 'when', file, line: 182, column: 10, text: 'parent == Some(peer)', reason: 'an earlier parent' },
  /* 21 */ { kind: 'assign', file, line: 183, column: 5, text: 'last := Some(place)', field: 'last' },
  /* 22 */ { kind: 'if', file, line: 184, column: 8, text: 'gap' },
  /* 23 */ { kind: 'if', file, line: 187, column: 10, text: 'saying.number <= told' },
  /* 24 */ { kind: 'if', file, line: 190, column: 12, text: 'gap' },
  /* 25 */ { kind: 'assign', file, line: 194, column: 5, text: 'latest := ring', field: 'latest' },
  /* 26 */ { kind: 'assign', file, line: 195, column: 5, text: 'members := all', field: 'members' },
]

const rulesOfSatellite: Rules<SatelliteConfig, SatelliteState> = {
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
  ],
  fresh: freshOfSatellite,
  react: reactOfSatellite,
  draft: (before, write) => produce<SatelliteState, Open<SatelliteState>>(before, write),
}

/** spec/satellite.mu:78 */
export const Satellite: Machine<SatelliteConfig, SatelliteState, {
  hears: Lost | Multicast,
  emits: Detached
    | QuorumForwarded
    | Attached
    | Reached
    | Deliver
    | Missed
    | Transitional
    | Regular
    | Activate
    | SyncDone,
  messages: Hello | Release | Down | Mark | Roster | Up | Welcome | Taken,
}> = {
  kind: 'machine',
  name: 'Satellite',
  module: 'satellite',
  hash: '9e6539e4723241e32e975e2bd85e306b909c912ea4d84e64afdd645ba05a3568',
  config: settingsOfSatellite.fields,
  phases: ['Alone', 'Bound'],
  state: rulesOfSatellite.state,
  timers: [],
  receives: [HelloShape, ReleaseShape, DownShape, MarkShape, RosterShape],
  hears: [LostShape, MulticastShape],
  sends: [UpShape, WelcomeShape, TakenShape],
  emits: [
    DetachedShape,
    QuorumForwardedShape,
    AttachedShape,
    ReachedShape,
    DeliverShape,
    MissedShape,
    TransitionalShape,
    RegularShape,
    ActivateShape,
    SyncDoneShape,
  ],
  sites: sitesOfSatellite,
  configure: (self, given) => configure(settingsOfSatellite, self, given),
  initial: (context, kept) => firstState(rulesOfSatellite, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSatellite, context, state, input, watch),
  quick: quickStep(rulesOfSatellite, copyOfSatellite),
}

export type ParentPhase = 'Waiting' | 'Acting' | 'Idle'

export interface ParentConfig {
  /** The satellites, each with the parents that it is to have if they are there, the best first. */
  readonly satellites: SortedMap<NodeId, List<NodeId>>
  /** So many news, and of so many bytes, are kept for those who change their parent. */
  readonly history: number
  readonly weight: number
  /** After so many places satellites are told that there was nothing more for them. */
  readonly mark: number
}

export interface ParentState {
  readonly phase: ParentPhase
  readonly ring: Ring
  readonly members: SortedSet<NodeId>
  readonly index: number
  readonly part: NodeId | null
  readonly quorate: boolean
  /** The latest place at which we knew all that a quorate ring knew. */
  readonly at: Place
  /** The latest news before this ring. */
  readonly came: Place
  readonly known: SortedMap<NodeId, Known>
  readonly sessions: SortedMap<NodeId, Session>
  readonly news: List<Entry>
  readonly weight: number
  /** The latest of what is kept no longer. */
  readonly dropped: Place
  /** Processes of the ring's nodes, and those that they list in a synchronisation. */
  readonly processes: SortedMap<NodeId, SortedSet<GroupPid>>
  readonly listed: SortedMap<NodeId, SortedSet<GroupPid>>
  readonly reports: SortedMap<NodeId, Report>
  readonly armed: SortedSet<Named>
}

type ParentGiven = Given<ParentConfig>
type ParentReading = Reading<ParentConfig, ParentState>
type ParentWork = Work<ParentConfig, ParentState>

/** Those whom nobody reaches are tried again. */
const again: Named = again$({ kind: 'again' })

/** Without quorum for so long a partition takes satellites for gone. */
const grace: Named = grace$({ kind: 'grace' })

/** The state before `start`. */
function freshOfParent({ config, self }: ParentGiven): ParentState {
  return {
    phase: 'Waiting',
    ring: Ring$({ rep: self, seq: 0 }),
    members: emptySet<NodeId>(),
    index: 0,
    part: null,
    quorate: false,
    at: Place$({ ring: Ring$({ rep: self, seq: 0 }), index: 0, part: null }),
    came: Place$({ ring: Ring$({ rep: self, seq: 0 }), index: 0, part: null }),
    known: mapValues(config.satellites, () => unknown_()),
    sessions: emptyMap<NodeId, Session>(),
    news: List.of<Entry>(),
    weight: 0,
    dropped: Place$({ ring: Ring$({ rep: self, seq: 0 }), index: 0, part: null }),
    processes: emptyMap<NodeId, SortedSet<GroupPid>>(),
    listed: emptyMap<NodeId, SortedSet<GroupPid>>(),
    reports: emptyMap<NodeId, Report>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfParent(state: ParentState): Open<ParentState> {
  return {
    phase: state.phase,
    ring: state.ring,
    members: state.members,
    index: state.index,
    part: state.part,
    quorate: state.quorate,
    at: state.at,
    came: state.came,
    known: state.known,
    sessions: state.sessions,
    news: state.news,
    weight: state.weight,
    dropped: state.dropped,
    processes: state.processes,
    listed: state.listed,
    reports: state.reports,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfParent(name: string, phase: ParentPhase): Reaction<ParentWork> {
  return match<string, Reaction<ParentWork>>(name)
    .with('start', () => () => {})
    .with('Transitional', () => (x, { body }) => onTransitional(x, body as Transitional))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('SyncDone', () => (x, { body }) => onSyncDone(x, body as SyncDone))
    .with('QuorumChanged', () => (x, { body }) => onQuorumChanged(x, body as QuorumChanged))
    .with('grace', () => match<ParentPhase, Reaction<ParentWork>>(phase)
      .with('Idle', () => x => onGrace(x))
      .with('Waiting', 'Acting', () => ignoring('a new ring came in between'))
      .exhaustive())
    .with('Told', () => match<ParentPhase, Reaction<ParentWork>>(phase)
      .with('Waiting', () => (x, { body }) => onToldInWaiting(x, body as Told))
      .with('Idle', () => (x, { body }) => onToldInIdle(x, body as Told))
      .with('Acting', () => (x, { body }) => onToldInActing(x, body as Told))
      .exhaustive())
    .with('again', () => match<ParentPhase, Reaction<ParentWork>>(phase)
      .with('Acting', () => x => onAgain(x))
      .with('Waiting', 'Idle', () => ignoring('nobody is adopted now'))
      .exhaustive())
    .with('Deliver', () => match<ParentPhase, Reaction<ParentWork>>(phase)
      .with('Waiting', () => (x, { body }) => onDeliverInWaiting(x, body as Deliver))
      .with('Acting', () => (x, { body }) => onDeliverInActing(x, body as Deliver))
      .with('Idle', () => (x, { body }) => onDeliverInIdle(x, body as Deliver))
      .exhaustive())
    .with('Turn', () => (x, { body }) => onTurn(x, body as Turn))
    .with('Activate', () => (x, { body }) => onActivate(x, body as Activate))
    .with('Welcome', () => (x, { body, from }) => onWelcome(x, body as Welcome, from))
    .with('Up', () => (x, { body, from }) => onUp(x, body as Up, from))
    .with('Taken', () => (x, { body, from }) => onTaken(x, body as Taken, from))
    .with('Lost', () => (x, { body }) => onLostOfParent(x, body as Lost))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/satellite.mu:324 */
function onTransitional(x: ParentWork, { members: along }: Transitional): void {
  const { state } = x
  state.part = x.wrote(47, first(along))
}

/** spec/satellite.mu:325 */
function onRegular(x: ParentWork, { ring: installed, members: all }: Regular): void {
  const { state } = x
  x.become(48, 'Waiting')
  state.came = x.wrote(49, latest(x))
  state.ring = x.wrote(50, installed)
  state.members = x.wrote(51, all)
  state.index = x.wrote(52, 0)
  state.part = x.wrote(53, null)
  state.listed = x.wrote(54, emptyMap<NodeId, SortedSet<GroupPid>>())
  state.reports = x.wrote(55, emptyMap<NodeId, Report>())
  x.cancel(again)
  x.cancel(grace)
}

/** Behind the synchronisation of services, so that all know of their quorum. (spec/satellite.mu:339) */
function onSyncDone(x: ParentWork, { ring: done2 }: SyncDone): void {
  const { state } = x
  if (!x.asked(56, same(done2, state.ring))) return x.refuse(56) // of an earlier ring
  const report = Report$({
    quorate: state.quorate,
    at: state.at,
    heard: state.came,
    keeps: open(x),
    known: state.known,
  })
  x.emit(Tell$({ kind: 'Tell', word: Standing$({ kind: 'Standing', ring: state.ring, report }) }))
}

/** spec/satellite.mu:344 */
function onQuorumChanged(x: ParentWork, { quorate: now }: QuorumChanged): void {
  const { self, state } = x
  if (!x.asked(57, now !== state.quorate)) return x.refuse(57) // it is as it was
  state.quorate = x.wrote(58, now)
  if (x.asked(59, has(keysOf(state.reports), self))) {
    x.emit(Tell$({ kind: 'Tell', word: Quorate$({ kind: 'Quorate', quorate: now }) }))
  }
}

/** spec/satellite.mu:409 */
function onGrace(x: ParentWork): void {
  const { state } = x
  for (const s of keysOf(state.known).items) {
    show(x, s, emptySet<GroupPid>())
  }
  state.known = x.wrote(60, mapValues(state.known, k => alter(k, { own: emptySet<GroupPid>(), gone: true })))
  forget(x)
}

/** spec/satellite.mu:434 */
function onToldInWaiting(x: ParentWork, { word, from: from2 }: Told): void {
  const { state } = x
  state.index = x.wrote(61, int(state.index + 1, '435:14'))
  if (word.kind === 'Standing') {
    const { ring: theirs, report } = word
    if (!x.asked(62, same(theirs, state.ring))) return x.refuse(62) // of an earlier ring
    state.reports = x.wrote(63, put(state.reports, from2, report))
    // not all have said what they bring
    if (!x.asked(64, subset(state.members, keysOf(state.reports)))) return x.refuse(64)
    settleOfParent(x)
    if (x.asked(65, quorum(x))) {
      begin(x)
    } else {
      end(x)
    }
  } else if (word.kind === 'Quorate') {
    const { quorate: now } = word
    hearQuorum(x, from2, now)
  } else {
    x.ignore('of an earlier ring: what came of it is in the reports')
  }
}

/** spec/satellite.mu:448 */
function onToldInIdle(x: ParentWork, { word, from: from2 }: Told): void {
  const { state } = x
  state.index = x.wrote(66, int(state.index + 1, '449:14'))
  if (word.kind === 'Quorate') {
    const { quorate: now } = word
    hearQuorum(x, from2, now)
    if (x.asked(67, quorum(x))) {
      begin(x)
    }
  } else {
    x.ignore('without quorum nothing is decided')
  }
}

/** spec/satellite.mu:463 */
function onToldInActing(x: ParentWork, { word, from: from2 }: Told): void {
  const { self, state } = x
  state.index = x.wrote(68, int(state.index + 1, '464:14'))
  state.at = x.wrote(69, here(x))
  if (word.kind === 'Claim') {
    const { satellites } = word
    for (const s of satellites.items) {
      claimed(x, s, from2)
    }
  } else if (word.kind === 'Bind') {
    const { satellite: s2, bond, life, own } = word
    // it is another's by now
    if (!x.asked(
      70,
      same(valueAt(state.known, s2, '469:14').whose, Claimed$({ kind: 'Claimed', parent: from2, bond })),
    )) return x.refuse(70)
    const missed = valueAt(state.known, s2, '471:22').gone && size(own) !== 0
    bound(x, s2, Held$({ kind: 'Held', parent: from2, bond }), life, own)
    x.emit(Adopted$({ kind: 'Adopted', satellite: s2, parent: from2 }))
    if (x.asked(71, from2 === self && has(keysOf(state.sessions), s2))) {
      resume(x, s2, missed)
    }
  } else if (word.kind === 'Unbind') {
    const { satellite: s3, bond: bond2 } = word
    // it is another's by now
    if (!x.asked(
      72,
      has(
        setOf<Whose>(
          [
            Claimed$({ kind: 'Claimed', parent: from2, bond: bond2 }),
            Held$({ kind: 'Held', parent: from2, bond: bond2 }),
          ],
        ),
        valueAt(state.known, s3, '477:14').whose,
      ),
    )) return x.refuse(72)
    unbound(x, s3, from2)
  } else if (word.kind === 'Again') {
    const lonely = setOf<NodeId>(
      pairs(state.known).filter(([s4, k]) => same(k.whose, Nobodys$({ kind: 'Nobodys' }))).map(([s4, k]) => s4),
    )
    state.known = x.wrote(
      73,
      mapValues(state.known, (k2, s5) => has(lonely, s5) ? alter(k2, { tried: emptySet<NodeId>() }) : k2),
    )
    adopt(x, lonely)
  } else if (word.kind === 'Says') {
    const { satellite: s6, life: life2, saying } = word
    // it was told already
    if (!x.asked(
      74,
      valueAt(state.known, s6, '488:14').life === life2 &&
        saying.number === int(valueAt(state.known, s6, '488:57').told + 1, '488:57'),
    )) return x.refuse(74)
    state.known = x.wrote(75, put(state.known, s6, alter(valueAt(state.known, s6, '489:9'), { told: saying.number })))
    tell(x, s6, saying.payload, saying.number)
  } else if (word.kind === 'Quorate') {
    const { quorate: now } = word
    hearQuorum(x, from2, now)
    if (x.asked(76, !quorum(x))) {
      end(x)
    }
  } else {
    x.ignore('of an earlier ring')
  }
}

/** spec/satellite.mu:541 */
function onAgain(x: ParentWork): void {
  const { self, state } = x
  if (!x.asked(77, self === min(state.members, '542:18'))) return x.refuse(77) // the first member says it
  x.emit(Tell$({ kind: 'Tell', word: Again$({ kind: 'Again' }) }))
}

/** spec/satellite.mu:579 */
function onDeliverInWaiting(x: ParentWork, { payload, from: from2 }: Deliver): void {
  const { state } = x
  if (!x.asked(78, has(state.members, from2))) return x.refuse(78) // a satellite's: it was told in its place
  hearNode(x, payload, from2)
  if (!x.asked(79, carried(payload))) return x.refuse(79) // satellites do not hear of it
  state.index = x.wrote(80, int(state.index + 1, '583:14'))
  record(x, payload, from2, 0, emptySet<NodeId>())
}

/** spec/satellite.mu:586 */
function onDeliverInActing(x: ParentWork, { payload, from: from2 }: Deliver): void {
  const { config, state } = x
  if (!x.asked(81, has(state.members, from2))) return x.refuse(81) // a satellite's: it was told in its place
  hearNode(x, payload, from2)
  if (!x.asked(82, carried(payload))) return x.refuse(82) // satellites do not hear of it
  state.index = x.wrote(83, int(state.index + 1, '590:14'))
  state.at = x.wrote(84, here(x))
  record(x, payload, from2, 0, open(x))
  if (x.asked(85, mod(state.index, config.mark, '593:8') === 0)) {
    x.send(Mark$({ kind: 'Mark', place: state.at }), open(x))
  }
}

/** spec/satellite.mu:595 */
function onDeliverInIdle(x: ParentWork, { payload, from: from2 }: Deliver): void {
  const { state } = x
  if (!x.asked(86, has(state.members, from2))) return x.refuse(86) // a satellite's: it was told in its place
  hearNode(x, payload, from2)
  if (!x.asked(87, carried(payload))) return x.refuse(87) // satellites do not hear of it
  state.index = x.wrote(88, int(state.index + 1, '599:14'))
  forget(x)
}

/**
 * In their synchronisation process groups forget whom no node lists: satellites are listed here.
 * (spec/satellite.mu:612)
 */
function onTurn(x: ParentWork, { service }: Turn): void {
  const { state } = x
  if (!x.asked(89, service === 2)) return x.refuse(89) // another service has its turn
  for (const [s, k] of pairs(state.known)) {
    if (x.asked(90, size(k.own) !== 0)) {
      x.emit(Deliver$({ kind: 'Deliver', payload: JoinList$({ kind: 'JoinList', processes: k.own }), from: s }))
    }
  }
}

/** spec/satellite.mu:618 */
function onActivate(x: ParentWork, { service }: Activate): void {
  const { state } = x
  if (!x.asked(91, service === 2)) return x.refuse(91) // another service had its turn
  state.processes = x.wrote(92, state.listed)
}

/** spec/satellite.mu:665 */
function onWelcome(x: ParentWork, { bond, life, last: last2, own }: Welcome, peer: NodeId): void {
  const { state } = x
  const session = get(state.sessions, peer)
  matched: {
    if (session !== null) {
      if (x.asked(93, same(session.bond, bond))) {
        state.sessions = x.wrote(94, put(state.sessions, peer, alter(session, { life, last: last2 })))
        x.emit(Tell$({ kind: 'Tell', word: Bind$({ kind: 'Bind', satellite: peer, bond, life, own }) }))
        break matched
      }
    }
    {
      x.ignore('of an earlier bond')
      break matched
    }
  }
}

/** spec/satellite.mu:674 */
function onUp(x: ParentWork, { saying }: Up, peer: NodeId): void {
  const { state } = x
  const session = get(state.sessions, peer)
  matched: {
    if (session !== null) {
      if (x.asked(95, carried(saying.payload))) {
        x.emit(Tell$({ kind: 'Tell', word: Says$({ kind: 'Says', satellite: peer, life: session.life, saying }) }))
        break matched
      }
    }
    {
      x.ignore('it is not ours, or not for satellites to say')
      break matched
    }
  }
}

/** spec/satellite.mu:682 */
function onTaken(x: ParentWork, { bond }: Taken, peer: NodeId): void {
  x.send(Release$({ kind: 'Release' }), peer)
  lose(x, peer)
}

/** spec/satellite.mu:686 */
function onLostOfParent(x: ParentWork, { peer }: Lost): void {
  lose(x, peer)
}

/**
 * All members have said what they bring. Who knows the latest place tells what goes on; of several the first, since they
 * may have parted there. (spec/satellite.mu:352)
 */
function settleOfParent(x: ParentWork): void {
  const { state } = x
  let best: Report = valueAt(state.reports, min(state.members, '353:24'), '353:16')
  for (const report of state.reports.values) {
    if (x.asked(0, earlier(best.at, report.at) || same(best.at, report.at) && earlier(best.heard, report.heard))) {
      best = report
    }
  }
  if (x.asked(1, !same(best.at, state.at) || !same(best.heard, state.came))) {
    forget(x)
    state.dropped = x.wrote(2, here(x))
  }
  for (const [s, k] of pairs(best.known)) {
    show(x, s, k.own)
  }
  state.known = x.wrote(
    3,
    mapValues(best.known, (k2, s2) => alter(k2, { whose: kept(x, s2, k2.whose), tried: emptySet<NodeId>() })),
  )
}

/** spec/satellite.mu:376 */
function begin(x: ParentWork): void {
  const { self, state } = x
  x.become(4, 'Acting')
  const since = new List<Entry>(state.news.items.filter(e => earlier(state.at, e.place)))
  const whole = !earlier(state.at, state.dropped)
  state.at = x.wrote(5, here(x))
  keep(x, Installed$({ kind: 'Installed', ring: state.ring, members: state.members, processes: everybody(x) }))
  for (const [s, session] of pairs(state.sessions)) {
    if (x.asked(
      6,
      !same(valueAt(state.known, s, '384:10').whose, Held$({ kind: 'Held', parent: self, bond: session.bond })),
    )) {
      release(x, s)
    } else if (x.asked(7, whole)) {
      for (const entry of concat(since, List.of<Entry>(itemAt(state.news, size(state.news) - 1, '387:31'))).items) {
        hand(x, entry, setOf<NodeId>([s]))
      }
    } else {
      snapshot(x, s, true)
    }
  }
  for (const [s2, k] of pairs(state.known)) {
    const it = k.whose
    matched: {
      if (it.kind === 'Held') {
        const { parent, bond } = it
        if (x.asked(8, parent === self && !has(keysOf(state.sessions), s2))) {
          x.emit(Tell$({ kind: 'Tell', word: Unbind$({ kind: 'Unbind', satellite: s2, bond }) }))
          break matched
        }
      }
      {
        // it is where it was
        break matched
      }
    }
  }
  adopt(x, keysOf(state.known))
}

/**
 * Satellites go to where quorum is. Quorum may be back at once: only then are they gone to this partition, as lost nodes are.
 * (spec/satellite.mu:403)
 */
function end(x: ParentWork): void {
  const { state } = x
  x.become(9, 'Idle')
  for (const s of keysOf(state.sessions).items) {
    release(x, s)
  }
  state.known = x.wrote(10, mapValues(state.known, k => alter(k, { whose: Nobodys$({ kind: 'Nobodys' }) })))
  x.arm(grace, 10000)
}

/** spec/satellite.mu:416 */
function release(x: ParentWork, satellite: NodeId): void {
  const { state } = x
  state.sessions = x.wrote(11, dropKeys(state.sessions, setOf<NodeId>([satellite])))
  x.send(Release$({ kind: 'Release' }), satellite)
}

/** Process groups on this node learn which processes a satellite has. (spec/satellite.mu:422) */
function show(x: ParentWork, satellite: NodeId, now: SortedSet<GroupPid>): void {
  const { state } = x
  for (const p of without(valueAt(state.known, satellite, '423:14').own, now).items) {
    x.emit(Deliver$({
      kind: 'Deliver',
      payload: ProcLeave$({ kind: 'ProcLeave', group: p.group, pid: p.pid, reason: 'NodeDown' }),
      from: satellite,
    }))
  }
  for (const p2 of without(now, valueAt(state.known, satellite, '427:20').own).items) {
    x.emit(Deliver$({
      kind: 'Deliver',
      payload: ProcJoin$({ kind: 'ProcJoin', group: p2.group, pid: p2.pid }),
      from: satellite,
    }))
  }
}

/** spec/satellite.mu:458 */
function hearQuorum(x: ParentWork, from2: NodeId, now: boolean): void {
  const { state } = x
  if (!x.asked(12, has(keysOf(state.reports), from2))) return // of an earlier ring
  state.reports = x.wrote(
    13,
    put(state.reports, from2, alter(valueAt(state.reports, from2, '460:5'), { quorate: now })),
  )
}

/** spec/satellite.mu:500 */
function claimed(x: ParentWork, satellite: NodeId, from2: NodeId): void {
  const { self, state } = x
  // another claim came first
  if (!x.asked(14, same(valueAt(state.known, satellite, '501:10').whose, Nobodys$({ kind: 'Nobodys' })))) return
  state.known = x.wrote(
    15,
    put(
      state.known,
      satellite,
      alter(valueAt(state.known, satellite, '502:5'), {
        whose: Claimed$({ kind: 'Claimed', parent: from2, bond: here(x) }),
      }),
    ),
  )
  if (x.asked(16, from2 === self)) {
    state.sessions = x.wrote(
      17,
      put(state.sessions, satellite, Session$({ bond: here(x), life: 0, last: null, open: false })),
    )
    x.send(Hello$({ kind: 'Hello', bond: here(x) }), satellite)
  }
}

/** spec/satellite.mu:509 */
function bound(x: ParentWork, satellite: NodeId, whose: Whose, life: number, own: SortedSet<GroupPid>): void {
  const { state } = x
  const prior = valueAt(state.known, satellite, '510:17')
  if (x.asked(18, life !== prior.life)) {
    dismiss(x, satellite)
    state.known = x.wrote(19, put(state.known, satellite, alter(valueAt(state.known, satellite, '514:7'), { told: 0 })))
    state.known = x.wrote(20, put(state.known, satellite, alter(valueAt(state.known, satellite, '515:7'), { life })))
  } else if (x.asked(21, prior.gone)) {
    for (const p of own.items) {
      tell(x, satellite, ProcJoin$({ kind: 'ProcJoin', group: p.group, pid: p.pid }), 0)
    }
  }
  state.known = x.wrote(
    22,
    put(
      state.known,
      satellite,
      alter(valueAt(state.known, satellite, '519:25'), { whose, tried: emptySet<NodeId>(), gone: false }),
    ),
  )
}

/** spec/satellite.mu:522 */
function unbound(x: ParentWork, satellite: NodeId, from2: NodeId): void {
  const { state } = x
  if (x.asked(23, valueAt(state.known, satellite, '523:8').whose.kind === 'Held')) {
    x.emit(Orphaned$({ kind: 'Orphaned', satellite }))
  }
  state.known = x.wrote(
    24,
    put(
      state.known,
      satellite,
      alter(valueAt(state.known, satellite, '524:5'), { whose: Nobodys$({ kind: 'Nobodys' }) }),
    ),
  )
  state.known = x.wrote(
    25,
    put(
      state.known,
      satellite,
      alter(valueAt(state.known, satellite, '525:5'), {
        tried: union(valueAt(state.known, satellite, '525:31').tried, setOf<NodeId>([from2])),
      }),
    ),
  )
  if (x.asked(26, subset(state.members, valueAt(state.known, satellite, '526:23').tried))) {
    dismiss(x, satellite)
    state.known = x.wrote(
      27,
      put(state.known, satellite, alter(valueAt(state.known, satellite, '528:7'), { gone: true })),
    )
    x.arm(again, 5000)
  } else {
    adopt(x, setOf<NodeId>([satellite]))
  }
}

/** spec/satellite.mu:535 */
function dismiss(x: ParentWork, satellite: NodeId): void {
  const { state } = x
  for (const p of valueAt(state.known, satellite, '536:14').own.items) {
    tell(x, satellite, ProcLeave$({ kind: 'ProcLeave', group: p.group, pid: p.pid, reason: 'NodeDown' }), 0)
  }
}

/**
 * Every parent computes for all who takes whom: who is preferred, else who has the fewest, else the first. Each claims its own.
 * (spec/satellite.mu:548)
 */
function adopt(x: ParentWork, which: SortedSet<NodeId>): void {
  const { config, self, state } = x
  let load: SortedMap<NodeId, number> = mapOf<NodeId, number>(
    state.members.items.map(
      p => [
        p,
        size(setOf<NodeId>(pairs(state.known).filter(([s, k]) => parentOf(k.whose) === p).map(([s, k]) => s))),
      ] as const
    ),
  )
  let mine: SortedSet<NodeId> = emptySet<NodeId>()
  for (const s2 of which.items) {
    const free = without(state.members, valueAt(state.known, s2, '552:28').tried)
    if (x.asked(
      28,
      same(valueAt(state.known, s2, '553:10').whose, Nobodys$({ kind: 'Nobodys' })) && size(free) !== 0,
    )) {
      const fewest = min(setOf<number>(pairs(load).filter(([p2, n]) => has(free, p2)).map(([p2, n]) => n)), '554:22')
      const preferred = first(
        new List<NodeId>((get(config.satellites, s2) ?? List.of<NodeId>()).items.filter(p3 => has(free, p3))),
      )
      const chosen = preferred ??
        min(
          setOf<NodeId>(pairs(load).filter(([p4, n2]) => has(free, p4) && n2 === fewest).map(([p4, n2]) => p4)),
          '556:35',
        )
      load = put(load, chosen, int(valueAt(load, chosen, '557:25') + 1, '557:25'))
      if (x.asked(29, chosen === self)) {
        mine = union(mine, setOf<NodeId>([s2]))
      }
    }
  }
  if (x.asked(30, size(mine) !== 0)) {
    x.emit(Tell$({ kind: 'Tell', word: Claim$({ kind: 'Claim', satellites: mine }) }))
  }
}

/** What a satellite says is said in its name, here and to satellites. (spec/satellite.mu:573) */
function tell(x: ParentWork, satellite: NodeId, payload: Payload, number2: number): void {
  const { state } = x
  state.known = x.wrote(
    31,
    put(
      state.known,
      satellite,
      alter(valueAt(state.known, satellite, '574:5'), {
        own: changed(valueAt(state.known, satellite, '574:37').own, payload),
      }),
    ),
  )
  record(x, payload, satellite, number2, open(x))
  x.emit(Deliver$({ kind: 'Deliver', payload, from: satellite }))
}

/** spec/satellite.mu:604 */
function hearNode(x: ParentWork, payload: Payload, from2: NodeId): void {
  const { state } = x
  if (payload.kind === 'JoinList') {
    const { processes: theirs } = payload
    state.listed = x.wrote(32, put(state.listed, from2, theirs))
  } else {
    state.processes = x.wrote(
      33,
      put(state.processes, from2, changed(get(state.processes, from2) ?? emptySet<GroupPid>(), payload)),
    )
  }
}

/** Kept for those who are to hear it, and handed to those of them who are there now. (spec/satellite.mu:632) */
function record(x: ParentWork, payload: Payload, from2: NodeId, number2: number, now: SortedSet<NodeId>): void {
  const { state } = x
  const all = audience(x, payload, from2)
  if (!x.asked(34, size(all) !== 0)) return // no satellite is to hear it
  keep(x, Said$({ kind: 'Said', payload, from: from2, number: number2, audience: all }))
  hand(x, itemAt(state.news, size(state.news) - 1, '636:10'), now)
}

/** spec/satellite.mu:638 */
function keep(x: ParentWork, what: News): void {
  const { config, state } = x
  state.news = x.wrote(35, append(state.news, Entry$({ place: here(x), news: what })))
  state.weight = x.wrote(36, int(state.weight + weightOf(what), '640:15'))
  for (let turn = 0; x.asked(
    37,
    size(state.news) > 1 && (size(state.news) > config.history || state.weight > config.weight),
  ); turn++) {
    round(turn, 100000, '641:5')
    state.weight = x.wrote(38, int(state.weight - weightOf(itemAt(state.news, 0, '642:35').news), '642:17'))
    state.dropped = x.wrote(39, itemAt(state.news, 0, '643:18').place)
    state.news = x.wrote(40, drop(state.news, 1))
  }
}

/** spec/satellite.mu:647 */
function forget(x: ParentWork): void {
  const { state } = x
  state.news = x.wrote(41, List.of<Entry>())
  state.weight = x.wrote(42, 0)
}

/** spec/satellite.mu:652 */
function hand(x: ParentWork, entry: Entry, whom: SortedSet<NodeId>): void {
  const it = entry.news
  if (it.kind === 'Said') {
    const { payload, from: from2, number: number2, audience: audience2 } = it
    x.send(
      Down$({ kind: 'Down', place: entry.place, payload, from: from2, number: number2 }),
      intersect(whom, audience2),
    )
  } else {
    const { ring, members, processes } = it
    x.send(Roster$({ kind: 'Roster', place: entry.place, ring, members, processes, told: 0, gap: false }), whom)
  }
}

/** spec/satellite.mu:688 */
function lose(x: ParentWork, satellite: NodeId): void {
  const { state } = x
  const session = get(state.sessions, satellite)
  if (session === null) {
    // it is not ours
  } else {
    state.sessions = x.wrote(43, dropKeys(state.sessions, setOf<NodeId>([satellite])))
    x.emit(Tell$({ kind: 'Tell', word: Unbind$({ kind: 'Unbind', satellite, bond: session.bond }) }))
  }
}

/**
 * What it has not heard yet, if that is all still here; else how things are now, and that something is missing.
 * (spec/satellite.mu:699)
 */
function resume(x: ParentWork, satellite: NodeId, missed: boolean): void {
  const { state } = x
  const last2 = valueAt(state.sessions, satellite, '700:11').last
  matched: {
    if (last2 !== null) {
      if (x.asked(44, !missed && state.news.items.some(e => same(e.place, last2)))) {
        for (const entry of state.news.items) {
          if (x.asked(45, earlier(last2, entry.place))) {
            hand(x, entry, setOf<NodeId>([satellite]))
          }
        }
        break matched
      }
    }
    {
      snapshot(x, satellite, last2 !== null)
      break matched
    }
  }
  state.sessions = x.wrote(
    46,
    put(state.sessions, satellite, alter(valueAt(state.sessions, satellite, '708:5'), { open: true })),
  )
}

/** spec/satellite.mu:710 */
function snapshot(x: ParentWork, satellite: NodeId, gap: boolean): void {
  const { state } = x
  x.send(
    Roster$({
      kind: 'Roster',
      place: itemAt(state.news, size(state.news) - 1, '715:14').place,
      ring: state.ring,
      members: state.members,
      processes: everybody(x),
      told: valueAt(state.known, satellite, '719:13').told,
      gap,
    }),
    satellite,
  )
}

/** spec/satellite.mu:318 */
function here({ state }: ParentReading): Place {
  return Place$({ ring: state.ring, index: state.index, part: state.part })
}

/** spec/satellite.mu:319 */
function latest({ state }: ParentReading): Place {
  return size(state.news) === 0 ? state.at : itemAt(state.news, size(state.news) - 1, '319:51').place
}

/** spec/satellite.mu:320 */
function open({ state }: ParentReading): SortedSet<NodeId> {
  return setOf<NodeId>(pairs(state.sessions).filter(([s, session]) => session.open).map(([s, session]) => s))
}

/** spec/satellite.mu:368 */
function kept({ state }: ParentReading, satellite: NodeId, whose: Whose): Whose {
  if (whose.kind === 'Held') {
    const { parent } = whose
    if (has(state.members, parent) && has(valueAt(state.reports, parent, '369:62').keeps, satellite)) {
      return whose
    }
  }
  {
    return Nobodys$({ kind: 'Nobodys' })
  }
}

/** All members see at the same place whether they have quorum. (spec/satellite.mu:374) */
function quorum({ state }: ParentReading): boolean {
  return subset(state.members, keysOf(state.reports)) && state.reports.values.every(report => report.quorate)
}

/** spec/satellite.mu:564 */
function parentOf(whose: Whose): NodeId | null {
  if (whose.kind === 'Nobodys') return null
  if (whose.kind === 'Claimed') {
    const { parent } = whose
    return parent
  }
  const { parent: parent2 } = whose
  return parent2
}

/** spec/satellite.mu:623 */
function everybody({ state }: ParentReading): SortedMap<NodeId, SortedSet<GroupPid>> {
  return keepPairs(merge(state.processes, mapValues(state.known, k => k.own)), (n, own) => size(own) !== 0)
}

/**
 * Messages are for satellites with a process in their group, and for whoever sent them.
 * (spec/satellite.mu:626)
 */
function audience({ state }: ParentReading, payload: Payload, from2: NodeId): SortedSet<NodeId> {
  const group = groupOf(payload)
  if (group === null) return keysOf(state.known)
  return setOf<NodeId>(
    pairs(state.known).filter(([s, k]) => s === from2 || k.own.items.some(p => p.group === group)).map(([s, k]) => s),
  )
}

const settingsOfParent: Settings<ParentConfig> = {
  fields: [
    {
      name: 'satellites',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: { kind: 'node' } } },
      optional: false,
    },
    { name: 'history', shape: { kind: 'int' }, optional: true },
    { name: 'weight', shape: { kind: 'int' }, optional: true },
    { name: 'mark', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    history: () => 1000,
    weight: () => 2097152,
    mark: () => 200,
  },
  requires: [],
}

const sitesOfParent: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 355, column: 10, text: 'earlier(best.at, report.at) or best.at == report.at and earlier(best.heard, report.heard)' },
  /* 1 */ { kind: 'if', file, line: 360, column: 8, text: 'best.at != at or best.heard != came' },
  /* 2 */ { kind: 'assign', file, line: 362, column: 7, text: 'dropped := here()', field: 'dropped' },
  /* 3 */ { kind: 'assign', file, line: 365, column: 5, text: 'known := { s: k with { whose: kept(s, k.whose), tried: {} } for s, k in best.known }', field: 'known' },
  /* 4 */ { kind: 'assign', file, line: 377, column: 5, text: 'become Acting', field: 'phase' },
  /* 5 */ { kind: 'assign', file, line: 381, column: 5, text: 'at := here()', field: 'at' },
  /* 6 */ { kind: 'if', file, line: 384, column: 10, text: 'known[s].whose != Held(parent: self, bond: session.bond)' },
  /* 7 */ { kind: 'if', file, line: 386, column: 17, text: 'whole' },
  /* 8 */ { kind: 'where', file, line: 395, column: 34, text: 'parent == self and s not in keys(sessions)' },
  /* 9 */ { kind: 'assign', file, line: 404, column: 5, text: 'become Idle', field: 'phase' },
  /* 10 */ { kind: 'assign', file, line: 406, column: 5, text: 'known := { s: k with { whose: Nobodys } for s, k in known }', field: 'known' },
  /* 11 */ { kind: 'assign', file, line: 417, column: 5, text: 'sessions := sessions - { satellite }', field: 'sessions' },
  /* 12 */ { kind: 'when', file, line: 459, column: 10, text: 'from in keys(reports)', reason: 'of an earlier ring' },
  /* 13 */ { kind: 'assign', file, line: 460, column: 5, text: 'reports[from].quorate := now', field: 'reports' },
  /* 14 */ { kind: 'when', file, line: 501, column: 10, text: 'known[satellite].whose == Nobodys', reason: 'another claim came first' },
  /* 15 */ { kind: 'assign', file, line: 502, column: 5, text: 'known[satellite].whose := Claimed(parent: from, bond: here())', field: 'known' },
  /* 16 */ { kind: 'if', file, line: 503, column: 8, text: 'from == self' },
  /* 17 */ { kind: 'assign', file, line: 504, column: 7, text: 'sessions[satellite] := Session(bond: here(), life: 0, last: None, open: false)', field: 'sessions' },
  /* 18 */ { kind: 'if', file, line: 511, column: 8, text: 'life != prior.life' },
  /* 19 */ { kind: 'assign', file, line: 514, column: 7, text: 'known[satellite].told := 0', field: 'known' },
  /* 20 */ { kind: 'assign', file, line: 515, column: 7, text: 'known[satellite].life := life', field: 'known' },
  /* 21 */ { kind: 'if', file, line: 516, column: 15, text: 'prior.gone' },
  /* 22 */ { kind: 'assign', file, line: 519, column: 5, text: 'known[satellite] := known[satellite] with { whose: whose, tried: {}, gone: false }', field: 'known' },
  /* 23 */ { kind: 'if', file, line: 523, column: 8, text: 'known[satellite].whose is Held(_, _)' },
  /* 24 */ { kind: 'assign', file, line: 524, column: 5, text: 'known[satellite].whose := Nobodys', field: 'known' },
  /* 25 */ { kind: 'assign', file, line: 525, column: 5, text: 'known[satellite].tried := known[satellite].tried + { from }', field: 'known' },
  /* 26 */ { kind: 'if', file, line: 526, column: 8, text: 'members subset known[satellite].tried' },
  /* 27 */ { kind: 'assign', file, line: 528, column: 7, text: 'known[satellite].gone := true', field: 'known' },
  /* 28 */ { kind: 'if', file, line: 553, column: 10, text: 'known[s].whose == Nobodys and free != {}' },
  /* 29 */ { kind: 'if', file, line: 558, column: 12, text: 'chosen == self' },
  /* 30 */ { kind: 'if', file, line: 561, column: 8, text: 'mine != {}' },
  /* 31 */ { kind: 'assign', file, line: 574, column: 5, text: 'known[satellite].own := changed(known[satellite].own, payload)', field: 'known' },
  /* 32 */ { kind: 'assign', file, line: 606, column: 27, text: 'listed[from] := theirs', field: 'listed' },
  /* 33 */ { kind: 'assign', file, line: 607, column: 12, text: 'processes[from] := changed(get(processes, from) ?? {}, payload)', field: 'processes' },
  /* 34 */ { kind: 'when', file, line: 634, column: 10, text: 'all != {}', reason: 'no satellite is to hear it' },
  /* 35 */ { kind: 'assign', file, line: 639, column: 5, text: 'news := append(news, Entry(place: here(), news: what))', field: 'news' },
  /* 36 */ { kind: 'assign', file, line: 640, column: 5, text: 'weight := weight + weightOf(what)', field: 'weight' },
  /* 37 */ { kind: 'while', file, line: 641, column: 11, text: 'size(news) > 1 and (size(news) > config.history or weight > config.weight)' },
  /* 38 */ { kind: 'assign', file, line: 642, column: 7, text: 'weight := weight - weightOf(news[0].news)', field: 'weight' },
  /* 39 */ { kind: 'assign', file, line: 643, column: 7, text: 'dropped := news[0].place', field: 'dropped' },
  /* 40 */ { kind: 'assign', file, line: 644, column: 7, text: 'news := drop(news, 1)', field: 'news' },
  /* 41 */ { kind: 'assign', file, line: 648, column: 5, text: 'news := []', field: 'news' },
  /* 42 */ { kind: 'assign', file, line: 649, column: 5, text: 'weight := 0', field: 'weight' },
  /* 43 */ { kind: 'assign', file, line: 692, column: 9, text: 'sessions := sessions - { satellite }', field: 'sessions' },
  /* 44 */ { kind: 'where', file, line: 701, column: 24, text: 'not missed and exists e in news: e.place == last' },
  /* 45 */ { kind: 'if', file, line: 703, column: 14, text: 'earlier(last, entry.place)' },
  /* 46 */ { kind: 'assign', file, line: 708, column: 5, text: 'sessions[satellite].open := true', field: 'sessions' },
  /* 47 */ { kind: 'assign', file, line: 324, column: 37, text: 'part := first(along)', field: 'part' },
  /* 48 */ { kind: 'assign', file, line: 326, column: 5, text: 'become Waiting', field: 'phase' },
  /* 49 */ { kind: 'assign', file, line: 327, column: 5, text: 'came := latest()', field: 'came' },
  /* 50 */ { kind: 'assign', file, line: 328, column: 5, text: 'ring := installed', field: 'ring' },
  /* 51 */ { kind: 'assign', file, line: 329, column: 5, text: 'members := all', field: 'members' },
  /* 52 */ { kind: 'assign', file, line: 330, column: 5, text: 'index := 0', field: 'index' },
  /* 53 */ { kind: 'assign', file, line: 331, column: 5, text: 'part := None', field: 'part' },
  /* 54 */ { kind: 'assign', file, line: 332, column: 5, text: 'listed := {}', field: 'listed' },
  /* 55 */ { kind: 'assign', file, line: 333, column: 5, text: 'reports := {}', field: 'reports' },
  /* 56 */ { kind: 'when', file, line: 340, column: 10, text: 'done == ring', reason: 'of an earlier ring' },
  /* 57 */ { kind: 'when', file, line: 345, column: 10, text: 'now != quorate', reason: 'it is as it was' },
  /* 58 */ { kind: 'assign', file, line: 346, column: 5, text: 'quorate := now', field: 'quorate' },
  /* 59 */ { kind: 'if', file, line: 347, column: 8, text: 'self in keys(reports)' },
  /* 60 */ { kind: 'assign', file, line: 411, column: 5, text: 'known := { s: k with { own: {}, gone: true } for s, k in known }', field: 'known' },
  /* 61 */ { kind: 'assign', file, line: 435, column: 5, text: 'index := index + 1', field: 'index' },
  /* 62 */ { kind: 'when', file, line: 438, column: 14, text: 'theirs == ring', reason: 'of an earlier ring' },
  /* 63 */ { kind: 'assign', file, line: 439, column: 9, text: 'reports[from] := report', field: 'reports' },
  /* 64 */ { kind: 'when', file, line: 440, column: 14, text: 'members subset keys(reports)', reason: 'not all have said what they bring' },
  /* 65 */ { kind: 'if', file, line: 442, column: 12, text: 'quorum()' },
  /* 66 */ { kind: 'assign', file, line: 449, column: 5, text: 'index := index + 1', field: 'index' },
  /* 67 */ { kind: 'if', file, line: 453, column: 12, text: 'quorum()' },
  /* 68 */ { kind: 'assign', file, line: 464, column: 5, text: 'index := index + 1', field: 'index' },
  /* 69 */ { kind: 'assign', file, line: 465, column: 5, text: 'at := here()', field: 'at' },
  /* 70 */ { kind: 'when', file, line: 469, column: 14, text: 'known[s].whose == Claimed(parent: from, bond: bond)', reason: 'it is another\'s by now' },
  /* 71 */ { kind: 'if', file, line: 474, column: 12, text: 'from == self and s in keys(sessions)' },
  /* 72 */ { kind: 'when', file, line: 477, column: 14, text: 'known[s].whose in { Claimed(parent: from, bond: bond), Held(parent: from, bond: bond) }', reason: 'it is another\'s by now' },
  /* 73 */ { kind: 'assign', file, line: 483, column: 9, text: 'known := { s: if s in lonely then k with { tried: {} } else k for s, k in known }', field: 'known' },
  /* 74 */ { kind: 'when', file, line: 488, column: 14, text: 'known[s].life == life and saying.number == known[s].told + 1', reason: 'it was told already' },
  /* 75 */ { kind: 'assign', file, line: 489, column: 9, text: 'known[s].told := saying.number', field: 'known' },
  /* 76 */ { kind: 'if', file, line: 494, column: 12, text: 'not quorum()' },
  /* 77 */ { kind: 'when', file, line: 542, column: 10, text: 'self == min(members)', reason: 'the first member says it' },
  /* 78 */ { kind: 'when', file, line: 580, column: 10, text: 'from in members', reason: 'a satellite\'s: it was told in its place' },
  /* 79 */ { kind: 'when', file, line: 582, column: 10, text: 'carried(payload)', reason: 'satellites do not hear of it' },
  /* 80 */ { kind: 'assign', file, line: 583, column: 5, text: 'index := index + 1', field: 'index' },
  /* 81 */ { kind: 'when', file, line: 587, column: 10, text: 'from in members', reason: 'a satellite\'s: it was told in its place' },
  /* 82 */ { kind: 'when', file, line: 589, column: 10, text: 'carried(payload)', reason: 'satellites do not hear of it' },
  /* 83 */ { kind: 'assign', file, line: 590, column: 5, text: 'index := index + 1', field: 'index' },
  /* 84 */ { kind: 'assign', file, line: 591, column: 5, text: 'at := here()', field: 'at' },
  /* 85 */ { kind: 'if', file, line: 593, column: 8, text: 'index mod config.mark == 0' },
  /* 86 */ { kind: 'when', file, line: 596, column: 10, text: 'from in members', reason: 'a satellite\'s: it was told in its place' },
  /* 87 */ { kind: 'when', file, line: 598, column: 10, text: 'carried(payload)', reason: 'satellites do not hear of it' },
  /* 88 */ { kind: 'assign', file, line: 599, column: 5, text: 'index := index + 1', field: 'index' },
  /* 89 */ { kind: 'when', file, line: 613, column: 10, text: 'service == 2', reason: 'another service has its turn' },
  /* 90 */ { kind: 'if', file, line: 615, column: 10, text: 'k.own != {}' },
  /* 91 */ { kind: 'when', file, line: 619, column: 10, text: 'service == 2', reason: 'another service had its turn' },
  /* 92 */ { kind: 'assign', file, line: 620, column: 5, text: 'processes := listed', field: 'processes' },
  /* 93 */ { kind: 'where', file, line: 667, column: 27, text: 'session.bond == bond' },
  /* 94 */ { kind: 'assign', file, line: 668, column: 9, text: 'sessions[peer] := session with { life: life, last: last }', field: 'sessions' },
  /* 95 */ { kind: 'where', file, line: 676, column: 27, text: 'carried( saying.payload )' },
]

const rulesOfParent: Rules<ParentConfig, ParentState> = {
  state: [
    { name: 'ring', shape: RingShape, durable: false },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'index', shape: { kind: 'int' }, durable: false },
    { name: 'part', shape: { kind: 'option', of: { kind: 'node' } }, durable: false },
    { name: 'quorate', shape: { kind: 'bool' }, durable: false },
    { name: 'at', shape: PlaceShape, durable: false },
    { name: 'came', shape: PlaceShape, durable: false },
    { name: 'known', shape: { kind: 'map', key: { kind: 'node' }, of: KnownShape }, durable: false },
    { name: 'sessions', shape: { kind: 'map', key: { kind: 'node' }, of: SessionShape }, durable: false },
    { name: 'news', shape: { kind: 'list', of: EntryShape }, durable: false },
    { name: 'weight', shape: { kind: 'int' }, durable: false },
    { name: 'dropped', shape: PlaceShape, durable: false },
    {
      name: 'processes',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: GroupPidShape } },
      durable: false,
    },
    {
      name: 'listed',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: GroupPidShape } },
      durable: false,
    },
    { name: 'reports', shape: { kind: 'map', key: { kind: 'node' }, of: ReportShape }, durable: false },
  ],
  fresh: freshOfParent,
  react: reactOfParent,
  draft: (before, write) => produce<ParentState, Open<ParentState>>(before, write),
}

/** spec/satellite.mu:279 */
export const Parent: Machine<ParentConfig, ParentState, {
  hears: Transitional | Regular | SyncDone | QuorumChanged | Told | Deliver | Turn | Activate | Lost,
  emits: Tell | Deliver | Orphaned | Adopted,
  messages: Welcome | Up | Taken | Release | Hello | Down | Roster | Mark,
}> = {
  kind: 'machine',
  name: 'Parent',
  module: 'satellite',
  hash: '1f49088a32eae6f0f2b004a7070473f3cc2428e7f4aa08ce668a7a1c90528296',
  config: settingsOfParent.fields,
  phases: ['Waiting', 'Acting', 'Idle'],
  state: rulesOfParent.state,
  timers: [
    { kind: 'record', name: 'again', tag: true, fields: [] },
    { kind: 'record', name: 'grace', tag: true, fields: [] },
  ],
  receives: [WelcomeShape, UpShape, TakenShape],
  hears: [
    TransitionalShape,
    RegularShape,
    SyncDoneShape,
    QuorumChangedShape,
    ToldShape,
    DeliverShape,
    TurnShape,
    ActivateShape,
    LostShape,
  ],
  sends: [ReleaseShape, HelloShape, DownShape, RosterShape, MarkShape],
  emits: [TellShape, DeliverShape, OrphanedShape, AdoptedShape],
  sites: sitesOfParent,
  configure: (self, given) => configure(settingsOfParent, self, given),
  initial: (context, kept) => firstState(rulesOfParent, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfParent, context, state, input, watch),
  quick: quickStep(rulesOfParent, copyOfParent),
}
