// Written by `npm run gen` from spec/cluster.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../src/core/machine.ts'
import {
  alter,
  dropKeys,
  emptyMap,
  emptySet,
  first,
  get,
  has,
  keepKeys,
  keepPairs,
  keysOf,
  mapValues,
  merge,
  only,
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
  onlyFor,
  takeStep,
} from '../src/core/reduce.ts'
import type { EnumShape, RecordShape } from '../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../src/core/work.ts'
import { type Call, CallShape, barredOn } from './cluster/fence-levels.ts'
import { type FencingOver, FencingOverShape, type Request, RequestShape } from './cluster/fencer.ts'
import {
  type Ending,
  EndingShape,
  type Job,
  JobShape,
  type Own,
  OwnShape,
  begun,
  busy,
  ended,
  failed,
  forgiven,
  forgotten,
  isConfigured,
  isNews,
  isProbe,
  marked,
  outdated,
  ownOf,
  sameResource,
  unfenced,
  untouched,
  unwatched,
} from './cluster/outcomes.ts'
import {
  type Absence,
  AbsenceShape,
  absenceOf,
  accounted,
  activeIn,
  departed,
  down,
  present,
  updated,
} from './cluster/peers.ts'
import { type Notice, NoticeShape } from './cluster/recovery.ts'
import { type Revision, RevisionShape } from './cluster/revisions.ts'
import { rosterOf } from './cluster/roster.ts'
import {
  type Deed,
  type Step,
  StepShape,
  canonicalSteps,
  carriedOver,
  decided,
  fencingIn,
  hostOf,
  inFlight,
  promotingAfterProbes,
  ready,
} from './cluster/steps.ts'
import { assumingActive, overdue, urgentSteps, vacated } from './cluster/ticket-loss.ts'
import {
  type NodelistShared,
  NodelistSharedShape,
  type RosterIs,
  RosterIsShape,
  type ShareNodelist,
  ShareNodelistShape,
  type Snapshot,
  SnapshotShape,
} from './nodelist.ts'
import { type Cib, CibShape, type History } from './policy/cib.ts'
import { type Transition, TransitionShape } from './policy/graph.ts'
import { type Value, merged, nobody, time, truth } from './policy/values.ts'
import { type Regular, RegularShape, type Ring, RingShape, type Transitional, TransitionalShape } from './types.ts'
import { type QuorumChanged, QuorumChangedShape } from './votequorum.ts'

/**
 * The controller of resources: a cluster that does what its CIB says. `promises` has what it guarantees.
 *
 * Nobody is elected. All members have the same configuration and status at the same point of the ring's order, compute the same
 * transition graph from them, and each does its own part. Status is not stored: on a new ring it is rebuilt from the members' reports.
 *
 * Beside it in a stack are `cluster/replication` for the configuration and requests, `cluster/leases` for tickets,
 * `cluster/fence-scheduler` and `cluster/fencer`, and `cluster/executor` for this node's operations. Their messages and signals are here.
 */

const file = 'spec/cluster.mu'
const { delay, int, itemAt, max, maxOf, min, replaceAt, round, valueAt } = partialOps(file)

/** A point of the order: a ring, and how many events it has had. (spec/cluster.mu:44) */
export type Place = Rec & { readonly ring: Ring; readonly index: number }

/**
 * `source` is the CIB as it was written, for whoever runs agents; `hosts` says which node of the ring is which of the CIB.
 * (spec/cluster.mu:47)
 */
export type Cluster = Rec & { readonly source: string; readonly cib: Cib; readonly hosts: SortedMap<NodeId, number> }

/** With its status. (spec/cluster.mu:49) */
export type Replica = Rec & { readonly place: Place; readonly cluster: Cluster }

/**
 * Without status, as it is stored. `standby` was set by command. `defined`: when the parameters of a resource last changed.
 * `imported`: the revision that was taken from a release which kept no lineage. (spec/cluster.mu:52)
 */
export type Configuration = Rec & {
  readonly cluster: Cluster
  readonly lineage: List<Revision>
  readonly standby: SortedMap<NodeId, boolean>
  readonly defined: SortedMap<string, Revision>
  readonly imported: Revision | null
}

/** spec/cluster.mu:59 */
export type Grant = Rec & { readonly place: Place; readonly standby: boolean; readonly leased: boolean }

/**
 * What a member reports on a new ring. `fresh`: it has not been in a cluster since it started. `departed`: it has shut down but for
 * its exit. `panics`: its cluster has had quorum. `since`: its first ring with others, which tells its incarnations apart.
 * (spec/cluster.mu:63)
 */
export type Report = Rec & {
  readonly quorate: boolean
  readonly fresh: boolean
  readonly departed: boolean
  readonly since: number
  readonly panics: boolean
  readonly now: number
  readonly own: Own
  readonly absences: SortedMap<NodeId, Absence>
  readonly seen: SortedMap<NodeId, number>
}

/** A request to the cluster. (spec/cluster.mu:76) */
export type Order =
  | Rec & { readonly kind: 'Configure'; readonly cluster: Cluster; readonly changed: SortedSet<string> }
  | Rec & { readonly kind: 'SetStandby'; readonly node: NodeId; readonly on: boolean }
  | Rec & { readonly kind: 'SetTicket'; readonly ticket: string; readonly granted: boolean; readonly standby: boolean }
  | Rec & {
    readonly kind: 'LeaseTicket'
    readonly ticket: string
    readonly validFor: number
    readonly standby: boolean
  }
  | Rec & { readonly kind: 'CleanUp'; readonly resource: string }
  | Rec & { readonly kind: 'ConfirmFenced'; readonly node: NodeId }
  | Rec & { readonly kind: 'Retire' }
  | Rec & { readonly kind: 'Barrier' }

/** What members send each other, in the ring's order. (spec/cluster.mu:92) */
export type CibWord =
  | Rec & { readonly kind: 'Offers'; readonly ring: Ring; readonly revision: Revision; readonly served: boolean }
  | Rec & { readonly kind: 'Hands'; readonly ring: Ring; readonly configuration: Configuration }
  | Rec & { readonly kind: 'KeepsAside'; readonly revisions: List<Revision> }
  | Rec & { readonly kind: 'Asked'; readonly id: number; readonly order: Order; readonly base: number }
  | Rec & { readonly kind: 'Applied'; readonly asker: NodeId; readonly id: number }
  | Rec & { readonly kind: 'Lists'; readonly snapshot: Snapshot }
  | Rec & {
    readonly kind: 'Holds'
    readonly ring: Ring
    readonly grants: SortedMap<string, Grant>
    readonly revoked: SortedMap<string, Place>
  }
  | Rec & { readonly kind: 'Expired'; readonly ring: Ring; readonly ticket: string; readonly place: Place }
  | Rec & { readonly kind: 'Brings'; readonly ring: Ring; readonly report: Report }
  | Rec & { readonly kind: 'HasQuorum'; readonly now: boolean }
  | Rec & { readonly kind: 'Ran'; readonly job: Job; readonly ending: Ending }
  | Rec & {
    readonly kind: 'Fenced'
    readonly node: NodeId
    readonly done: boolean
    readonly succeeded: SortedSet<Call>
  }
  | Rec & { readonly kind: 'Unfenced'; readonly node: NodeId; readonly done: boolean }
  | Rec & { readonly kind: 'Ticks'; readonly now: number }
  | Rec & { readonly kind: 'Enough' }

/** spec/cluster.mu:114 */
export type Announce = Rec & { readonly kind: 'Announce'; readonly word: CibWord }

/** spec/cluster.mu:115 */
export type Announced = Rec & { readonly kind: 'Announced'; readonly word: CibWord; readonly from: NodeId }

/**
 * Run this, and end a recurring operation of the same resource if it is in the way of a stop or a demotion. And back. The task
 * `settle` is a stop of what is stopped already; no other node hears of it. (spec/cluster.mu:121)
 */
export type Run = Rec & { readonly kind: 'Run'; readonly job: Job; readonly notice: Notice | null }

/** spec/cluster.mu:122 */
export type Ended = Rec & { readonly kind: 'Ended'; readonly job: Job; readonly ending: Ending }

/** Before a stop has ended: its agent asks for settling stops. (spec/cluster.mu:124) */
export type Settles = Rec & { readonly kind: 'Settles'; readonly job: Job }

/**
 * At the start: probes for what the last daemon may have left active; with true, under other parameters than the stored CIB has.
 * (spec/cluster.mu:126)
 */
export type Inherited = Rec & { readonly kind: 'Inherited'; readonly probes: SortedMap<Job, boolean> }

/**
 * A request, with a number above 0. It is `done` when all members have applied it, and is repeated on each new ring until it is answered
 * or withdrawn. (spec/cluster.mu:129)
 */
export type Ask = Rec & { readonly kind: 'Ask'; readonly id: number; readonly order: Order }

/** spec/cluster.mu:130 */
export type Answer = Rec & { readonly kind: 'Answer'; readonly id: number; readonly done: boolean }

/** spec/cluster.mu:131 */
export type Withdraw = Rec & { readonly kind: 'Withdraw'; readonly id: number }

/** Now and then: the time in seconds, so that failures expire. (spec/cluster.mu:133) */
export type Clock = Rec & { readonly kind: 'Clock'; readonly now: number }

/**
 * This node may exit. Unless it has shut down cleanly, one of the next two comes before.
 * (spec/cluster.mu:135)
 */
export type Released = Rec & { readonly kind: 'Released' }

/** spec/cluster.mu:136 */
export type ShutdownEscalated = Rec & { readonly kind: 'ShutdownEscalated' }

/** spec/cluster.mu:137 */
export type FencedAlive = Rec & { readonly kind: 'FencedAlive' }

/** After a revocation or standby: nothing in this site is active that needs the ticket. (spec/cluster.mu:139) */
export type TicketStopped = Rec & { readonly kind: 'TicketStopped'; readonly ticket: string }

/**
 * With replication. `Synchronized`: all members of a new ring have this configuration. `Serving`: and the same status.
 * (spec/cluster.mu:144)
 */
export type FirstCib = Rec & { readonly kind: 'FirstCib'; readonly cluster: Cluster }

/** spec/cluster.mu:145 */
export type Loaded = Rec & { readonly kind: 'Loaded'; readonly cluster: Cluster }

/** spec/cluster.mu:146 */
export type Synchronized = Rec & {
  readonly kind: 'Synchronized'
  readonly cluster: Cluster
  readonly changed: SortedSet<string>
}

/** spec/cluster.mu:147 */
export type Serving = Rec & { readonly kind: 'Serving'; readonly quorate: boolean }

/** spec/cluster.mu:148 */
export type Reconfigured = Rec & {
  readonly kind: 'Reconfigured'
  readonly cluster: Cluster
  readonly changed: SortedSet<string>
}

/** spec/cluster.mu:149 */
export type Obey = Rec & { readonly kind: 'Obey'; readonly order: Order; readonly from: NodeId }

/** From the leases: what is granted; with true, on standby. (spec/cluster.mu:151) */
export type TicketsAre = Rec & { readonly kind: 'TicketsAre'; readonly tickets: SortedMap<string, boolean> }

/** To the fence scheduler: all fencing that the transition waits for. (spec/cluster.mu:153) */
export type FencingNeeded = Rec & { readonly kind: 'FencingNeeded'; readonly requests: SortedMap<NodeId, Request> }

/**
 * With the executor. `host` is this node in the transition, `action` one of its actions, or -1 for an inherited probe. `cluster` is what it was computed
 * from: another configuration may follow in the same step. (spec/cluster.mu:156)
 */
export type Planned = Rec & {
  readonly kind: 'Planned'
  readonly transition: Transition
  readonly host: number
  readonly cluster: Cluster
}

/** spec/cluster.mu:157 */
export type Execute = Rec & { readonly kind: 'Execute'; readonly job: Job; readonly action: number }

/** spec/cluster.mu:158 */
export type CancelRecurring = Rec & { readonly kind: 'CancelRecurring'; readonly job: Job }

/** spec/cluster.mu:159 */
export type Finished = Rec & { readonly kind: 'Finished'; readonly job: Job; readonly ending: Ending }

/** spec/cluster.mu:160 */
export type Drain = Rec & { readonly kind: 'Drain' }

export const PlaceShape: RecordShape = {
  kind: 'record',
  name: 'Place',
  tag: false,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'index', shape: { kind: 'int' } }],
}

export const ClusterShape: RecordShape = {
  kind: 'record',
  name: 'Cluster',
  tag: false,
  fields: [
    { name: 'source', shape: { kind: 'text' } },
    { name: 'cib', shape: CibShape },
    { name: 'hosts', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } } },
  ],
}

export const ReplicaShape: RecordShape = {
  kind: 'record',
  name: 'Replica',
  tag: false,
  fields: [{ name: 'place', shape: PlaceShape }, { name: 'cluster', shape: ClusterShape }],
}

export const ConfigurationShape: RecordShape = {
  kind: 'record',
  name: 'Configuration',
  tag: false,
  fields: [
    { name: 'cluster', shape: ClusterShape },
    { name: 'lineage', shape: { kind: 'list', of: RevisionShape } },
    { name: 'standby', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'bool' } } },
    { name: 'defined', shape: { kind: 'map', key: { kind: 'text' }, of: RevisionShape } },
    { name: 'imported', shape: { kind: 'option', of: RevisionShape } },
  ],
}

export const GrantShape: RecordShape = {
  kind: 'record',
  name: 'Grant',
  tag: false,
  fields: [
    { name: 'place', shape: PlaceShape },
    { name: 'standby', shape: { kind: 'bool' } },
    { name: 'leased', shape: { kind: 'bool' } },
  ],
}

export const ReportShape: RecordShape = {
  kind: 'record',
  name: 'Report',
  tag: false,
  fields: [
    { name: 'quorate', shape: { kind: 'bool' } },
    { name: 'fresh', shape: { kind: 'bool' } },
    { name: 'departed', shape: { kind: 'bool' } },
    { name: 'since', shape: { kind: 'int' } },
    { name: 'panics', shape: { kind: 'bool' } },
    { name: 'now', shape: { kind: 'int' } },
    { name: 'own', shape: OwnShape },
    { name: 'absences', shape: { kind: 'map', key: { kind: 'node' }, of: AbsenceShape } },
    { name: 'seen', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } } },
  ],
}

export const OrderShape: EnumShape = {
  kind: 'enum',
  name: 'Order',
  cases: [
    {
      name: 'Configure',
      fields: [
        { name: 'cluster', shape: ClusterShape },
        { name: 'changed', shape: { kind: 'set', of: { kind: 'text' } } },
      ],
    },
    {
      name: 'SetStandby',
      fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'on', shape: { kind: 'bool' } }],
    },
    {
      name: 'SetTicket',
      fields: [
        { name: 'ticket', shape: { kind: 'text' } },
        { name: 'granted', shape: { kind: 'bool' } },
        { name: 'standby', shape: { kind: 'bool' } },
      ],
    },
    {
      name: 'LeaseTicket',
      fields: [
        { name: 'ticket', shape: { kind: 'text' } },
        { name: 'validFor', shape: { kind: 'duration' } },
        { name: 'standby', shape: { kind: 'bool' } },
      ],
    },
    { name: 'CleanUp', fields: [{ name: 'resource', shape: { kind: 'text' } }] },
    { name: 'ConfirmFenced', fields: [{ name: 'node', shape: { kind: 'node' } }] },
    { name: 'Retire', fields: [] },
    { name: 'Barrier', fields: [] },
  ],
}

export const CibWordShape: EnumShape = {
  kind: 'enum',
  name: 'CibWord',
  cases: [
    {
      name: 'Offers',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'revision', shape: RevisionShape },
        { name: 'served', shape: { kind: 'bool' } },
      ],
    },
    {
      name: 'Hands',
      fields: [{ name: 'ring', shape: RingShape }, { name: 'configuration', shape: ConfigurationShape }],
    },
    { name: 'KeepsAside', fields: [{ name: 'revisions', shape: { kind: 'list', of: RevisionShape } }] },
    {
      name: 'Asked',
      fields: [
        { name: 'id', shape: { kind: 'int' } },
        { name: 'order', shape: OrderShape },
        { name: 'base', shape: { kind: 'int' } },
      ],
    },
    { name: 'Applied', fields: [{ name: 'asker', shape: { kind: 'node' } }, { name: 'id', shape: { kind: 'int' } }] },
    { name: 'Lists', fields: [{ name: 'snapshot', shape: SnapshotShape }] },
    {
      name: 'Holds',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'grants', shape: { kind: 'map', key: { kind: 'text' }, of: GrantShape } },
        { name: 'revoked', shape: { kind: 'map', key: { kind: 'text' }, of: PlaceShape } },
      ],
    },
    {
      name: 'Expired',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'ticket', shape: { kind: 'text' } },
        { name: 'place', shape: PlaceShape },
      ],
    },
    { name: 'Brings', fields: [{ name: 'ring', shape: RingShape }, { name: 'report', shape: ReportShape }] },
    { name: 'HasQuorum', fields: [{ name: 'now', shape: { kind: 'bool' } }] },
    { name: 'Ran', fields: [{ name: 'job', shape: JobShape }, { name: 'ending', shape: EndingShape }] },
    {
      name: 'Fenced',
      fields: [
        { name: 'node', shape: { kind: 'node' } },
        { name: 'done', shape: { kind: 'bool' } },
        { name: 'succeeded', shape: { kind: 'set', of: CallShape } },
      ],
    },
    {
      name: 'Unfenced',
      fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'done', shape: { kind: 'bool' } }],
    },
    { name: 'Ticks', fields: [{ name: 'now', shape: { kind: 'int' } }] },
    { name: 'Enough', fields: [] },
  ],
}

export const AnnounceShape: RecordShape = {
  kind: 'record',
  name: 'Announce',
  tag: true,
  fields: [{ name: 'word', shape: CibWordShape }],
}

export const AnnouncedShape: RecordShape = {
  kind: 'record',
  name: 'Announced',
  tag: true,
  fields: [{ name: 'word', shape: CibWordShape }, { name: 'from', shape: { kind: 'node' } }],
}

export const RunShape: RecordShape = {
  kind: 'record',
  name: 'Run',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }, { name: 'notice', shape: { kind: 'option', of: NoticeShape } }],
}

export const EndedShape: RecordShape = {
  kind: 'record',
  name: 'Ended',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }, { name: 'ending', shape: EndingShape }],
}

export const SettlesShape: RecordShape = {
  kind: 'record',
  name: 'Settles',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }],
}

export const InheritedShape: RecordShape = {
  kind: 'record',
  name: 'Inherited',
  tag: true,
  fields: [{ name: 'probes', shape: { kind: 'map', key: JobShape, of: { kind: 'bool' } } }],
}

export const AskShape: RecordShape = {
  kind: 'record',
  name: 'Ask',
  tag: true,
  fields: [{ name: 'id', shape: { kind: 'int' } }, { name: 'order', shape: OrderShape }],
}

export const AnswerShape: RecordShape = {
  kind: 'record',
  name: 'Answer',
  tag: true,
  fields: [{ name: 'id', shape: { kind: 'int' } }, { name: 'done', shape: { kind: 'bool' } }],
}

export const WithdrawShape: RecordShape = {
  kind: 'record',
  name: 'Withdraw',
  tag: true,
  fields: [{ name: 'id', shape: { kind: 'int' } }],
}

export const ClockShape: RecordShape = {
  kind: 'record',
  name: 'Clock',
  tag: true,
  fields: [{ name: 'now', shape: { kind: 'int' } }],
}

export const ReleasedShape: RecordShape = { kind: 'record', name: 'Released', tag: true, fields: [] }

export const ShutdownEscalatedShape: RecordShape = { kind: 'record', name: 'ShutdownEscalated', tag: true, fields: [] }

export const FencedAliveShape: RecordShape = { kind: 'record', name: 'FencedAlive', tag: true, fields: [] }

export const TicketStoppedShape: RecordShape = {
  kind: 'record',
  name: 'TicketStopped',
  tag: true,
  fields: [{ name: 'ticket', shape: { kind: 'text' } }],
}

export const FirstCibShape: RecordShape = {
  kind: 'record',
  name: 'FirstCib',
  tag: true,
  fields: [{ name: 'cluster', shape: ClusterShape }],
}

export const LoadedShape: RecordShape = {
  kind: 'record',
  name: 'Loaded',
  tag: true,
  fields: [{ name: 'cluster', shape: ClusterShape }],
}

export const SynchronizedShape: RecordShape = {
  kind: 'record',
  name: 'Synchronized',
  tag: true,
  fields: [{ name: 'cluster', shape: ClusterShape }, { name: 'changed', shape: { kind: 'set', of: { kind: 'text' } } }],
}

export const ServingShape: RecordShape = {
  kind: 'record',
  name: 'Serving',
  tag: true,
  fields: [{ name: 'quorate', shape: { kind: 'bool' } }],
}

export const ReconfiguredShape: RecordShape = {
  kind: 'record',
  name: 'Reconfigured',
  tag: true,
  fields: [{ name: 'cluster', shape: ClusterShape }, { name: 'changed', shape: { kind: 'set', of: { kind: 'text' } } }],
}

export const ObeyShape: RecordShape = {
  kind: 'record',
  name: 'Obey',
  tag: true,
  fields: [{ name: 'order', shape: OrderShape }, { name: 'from', shape: { kind: 'node' } }],
}

export const TicketsAreShape: RecordShape = {
  kind: 'record',
  name: 'TicketsAre',
  tag: true,
  fields: [{ name: 'tickets', shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'bool' } } }],
}

export const FencingNeededShape: RecordShape = {
  kind: 'record',
  name: 'FencingNeeded',
  tag: true,
  fields: [{ name: 'requests', shape: { kind: 'map', key: { kind: 'node' }, of: RequestShape } }],
}

export const PlannedShape: RecordShape = {
  kind: 'record',
  name: 'Planned',
  tag: true,
  fields: [
    { name: 'transition', shape: TransitionShape },
    { name: 'host', shape: { kind: 'int' } },
    { name: 'cluster', shape: ClusterShape },
  ],
}

export const ExecuteShape: RecordShape = {
  kind: 'record',
  name: 'Execute',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }, { name: 'action', shape: { kind: 'int' } }],
}

export const CancelRecurringShape: RecordShape = {
  kind: 'record',
  name: 'CancelRecurring',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }],
}

export const FinishedShape: RecordShape = {
  kind: 'record',
  name: 'Finished',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }, { name: 'ending', shape: EndingShape }],
}

export const DrainShape: RecordShape = { kind: 'record', name: 'Drain', tag: true, fields: [] }

const Value$ = maker<Value>('text', 'truth', 'score', 'ms', 'number', 'thousandths')
const enough$ = maker<Named>('kind')
const escalation$ = maker<Named>('kind')
const Ring$ = maker<Ring>('rep', 'seq')
const Place$ = maker<Place>('ring', 'index')
const Replica$ = maker<Replica>('place', 'cluster')
const FirstCib$ = maker<FirstCib>('kind', 'cluster')
const Report$ = maker<Report>('quorate', 'fresh', 'departed', 'since', 'panics', 'now', 'own', 'absences', 'seen')
const Brings$ = maker<CibWord>('kind', 'ring', 'report')
const Announce$ = maker<Announce>('kind', 'word')
const HasQuorum$ = maker<CibWord>('kind', 'now')
const Absence$ = maker<Absence>('seq', 'clean', 'active')
const NodelistShared$ = maker<NodelistShared>('kind', 'snapshot', 'from')
const Enough$ = maker<CibWord>('kind')
const Ticks$ = maker<CibWord>('kind', 'now')
const Lists$ = maker<CibWord>('kind', 'snapshot')
const Retire$ = maker<Order>('kind')
const ShutdownEscalated$ = maker<ShutdownEscalated>('kind')
const Drain$ = maker<Drain>('kind')
const Ran$ = maker<CibWord>('kind', 'job', 'ending')
const Execute$ = maker<Execute>('kind', 'job', 'action')
const Serving$ = maker<Serving>('kind', 'quorate')
const Runs$ = maker<Deed>('kind', 'host', 'job')
const FencedAlive$ = maker<FencedAlive>('kind')
const Fences$ = maker<Deed>('kind', 'host', 'action')
const RosterIs$ = maker<RosterIs>('kind', 'roster')
const FencingNeeded$ = maker<FencingNeeded>('kind', 'requests')
const TicketStopped$ = maker<TicketStopped>('kind', 'ticket')
const Planned$ = maker<Planned>('kind', 'transition', 'host', 'cluster')
const CancelRecurring$ = maker<CancelRecurring>('kind', 'job')
const Barrier$ = maker<Order>('kind')
const Ask$ = maker<Ask>('kind', 'id', 'order')
const Request$ = maker<Request>('name', 'action', 'timeout', 'delay', 'barred', 'succeeded')

/** The number of the request by which a node makes sure that all know of its clean shutdown. */
export const farewell: number = 0

/** spec/cluster.mu:162 */
export function earlier(one: Place, other: Place): boolean {
  return one.ring.seq !== other.ring.seq
    ? one.ring.seq < other.ring.seq
    : one.ring.rep !== other.ring.rep ? one.ring.rep < other.ring.rep : one.index < other.index
}

/** spec/cluster.mu:170 */
export function flag(on: boolean): Value {
  return Value$({ text: on ? 'true' : 'false', truth: on, score: null, ms: null, number: null, thousandths: null })
}

export type ControllerPhase = 'Waiting' | 'Acting'

export interface ControllerConfig {
  /** What the cluster begins with, where no member has been in one before. */
  readonly initial: Cluster
  /** How long a cluster that starts waits for nodes that nobody has seen yet, before it fences them. */
  readonly joining: number
  /** How long a node that runs nothing waits for a ring to take its shutdown. */
  readonly parting: number
}

export interface ControllerState {
  readonly phase: ControllerPhase
  /** By node, the last ring on which it may have started something. */
  readonly seen: SortedMap<NodeId, number>
  readonly replica: Replica
  /** By node, the ring as of which the replica knows it. */
  readonly asOf: SortedMap<NodeId, number>
  readonly ring: Ring
  readonly members: SortedSet<NodeId>
  readonly quorate: boolean
  readonly fresh: boolean
  readonly since: number
  readonly own: Own
  readonly inherited: SortedMap<Job, boolean>
  readonly reports: SortedMap<NodeId, Report>
  /** Nodes that this one has fenced, until all members know. */
  readonly fenced: SortedSet<NodeId>
  readonly released: boolean
  readonly steps: SortedMap<number, Step>
  /** The transition is aborted: something happened that the steps do not know of. */
  readonly stale: boolean
  /** The steps are only the urgent ones. */
  readonly partial: boolean
  /** The cluster is starting, and waits for its nodes. */
  readonly waits: boolean
  /** Of the transition: `priority-fencing-delay` in seconds by host, and the devices that this node may not call. */
  readonly delays: SortedMap<number, number>
  readonly barred: SortedSet<string>
  readonly fencing: SortedMap<NodeId, Request>
  /** Tickets that were revoked or put on standby: whether what needs them has stopped. */
  readonly vacant: SortedMap<string, boolean>
  readonly armed: SortedSet<Named>
}

type ControllerGiven = Given<ControllerConfig>
type ControllerReading = Reading<ControllerConfig, ControllerState>
type ControllerWork = Work<ControllerConfig, ControllerState>

const enough: Named = enough$({ kind: 'enough' })

const escalation: Named = escalation$({ kind: 'escalation' })

/** The state before `start`. */
function fresh({ config, self }: ControllerGiven): ControllerState {
  return {
    phase: 'Waiting',
    seen: emptyMap<NodeId, number>(),
    replica: Replica$({ place: Place$({ ring: Ring$({ rep: self, seq: 0 }), index: 0 }), cluster: config.initial }),
    asOf: emptyMap<NodeId, number>(),
    ring: Ring$({ rep: self, seq: 0 }),
    members: emptySet<NodeId>(),
    quorate: false,
    fresh: true,
    since: 0,
    own: untouched,
    inherited: emptyMap<Job, boolean>(),
    reports: emptyMap<NodeId, Report>(),
    fenced: emptySet<NodeId>(),
    released: false,
    steps: emptyMap<number, Step>(),
    stale: true,
    partial: false,
    waits: false,
    delays: emptyMap<number, number>(),
    barred: emptySet<string>(),
    fencing: emptyMap<NodeId, Request>(),
    vacant: emptyMap<string, boolean>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ControllerState): Open<ControllerState> {
  return {
    phase: state.phase,
    seen: state.seen,
    replica: state.replica,
    asOf: state.asOf,
    ring: state.ring,
    members: state.members,
    quorate: state.quorate,
    fresh: state.fresh,
    since: state.since,
    own: state.own,
    inherited: state.inherited,
    reports: state.reports,
    fenced: state.fenced,
    released: state.released,
    steps: state.steps,
    stale: state.stale,
    partial: state.partial,
    waits: state.waits,
    delays: state.delays,
    barred: state.barred,
    fencing: state.fencing,
    vacant: state.vacant,
    armed: state.armed,
  }
}

/** Fields that are tied to other phases go back to what they were at first; whether any was not there. */
function settle(state: Open<ControllerState>, first: ControllerState): boolean {
  const { phase } = state
  let settled = false
  if (phase !== 'Acting' && !same(state.steps, first.steps)) {
    state.steps = first.steps
    settled = true
  }
  if (phase !== 'Acting' && !same(state.stale, first.stale)) {
    state.stale = first.stale
    settled = true
  }
  if (phase !== 'Acting' && !same(state.partial, first.partial)) {
    state.partial = first.partial
    settled = true
  }
  if (phase !== 'Acting' && !same(state.waits, first.waits)) {
    state.waits = first.waits
    settled = true
  }
  if (phase !== 'Acting' && !same(state.delays, first.delays)) {
    state.delays = first.delays
    settled = true
  }
  if (phase !== 'Acting' && !same(state.barred, first.barred)) {
    state.barred = first.barred
    settled = true
  }
  if (phase !== 'Acting' && !same(state.fencing, first.fencing)) {
    state.fencing = first.fencing
    settled = true
  }
  if (phase !== 'Acting' && !same(state.vacant, first.vacant)) {
    state.vacant = first.vacant
    settled = true
  }
  return settled
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string, phase: ControllerPhase): Reaction<ControllerWork> {
  return match<string, Reaction<ControllerWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Inherited', () => (x, { body }) => onInherited(x, body as Inherited))
    .with('Loaded', () => (x, { body }) => onLoaded(x, body as Loaded))
    .with('Transitional', () => x => onTransitional(x))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('Synchronized', () => (x, { body }) => onSynchronized(x, body as Synchronized))
    .with('QuorumChanged', () => (x, { body }) => onQuorumChanged(x, body as QuorumChanged))
    .with('Announced', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Waiting', () => onlyFor(
        'word',
        ['Brings', 'HasQuorum', 'Ran', 'Fenced', 'Lists'],
        'it is for another machine, or its sender\'s report will have it',
        (x, { body }) => onAnnouncedInWaiting(x, body as Announced),
      ))
      .with('Acting', () => (x, { body }) => onAnnouncedInActing(x, body as Announced))
      .exhaustive())
    .with('enough', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Acting', () => x => onEnough(x))
      .with('Waiting', () => ignoring('a new ring came in between'))
      .exhaustive())
    .with('Clock', () => (x, { body }) => onClock(x, body as Clock))
    .with('ShareNodelist', () => (x, { body }) => onShareNodelist(x, body as ShareNodelist))
    .with('Obey', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Acting', () => (x, { body }) => onObey(x, body as Obey))
      .with('Waiting', () => ignoring('requests are applied only while the controller serves'))
      .exhaustive())
    .with('TicketsAre', () => (x, { body }) => onTicketsAre(x, body as TicketsAre))
    .with('Reconfigured', () => (x, { body }) => onReconfigured(x, body as Reconfigured))
    .with('Ask', () => (x, { body }) => onAsk(x, body as Ask))
    .with('escalation', () => x => onEscalation(x))
    .with('Answer', () => (x, { body }) => onAnswer(x, body as Answer))
    .with('Finished', () => (x, { body }) => onFinished(x, body as Finished))
    .with('FencingOver', () => (x, { body }) => onFencingOver(x, body as FencingOver))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster.mu:242 */
function onStart(x: ControllerWork): void {
  const { config } = x
  x.emit(FirstCib$({ kind: 'FirstCib', cluster: config.initial }))
}

/** spec/cluster.mu:243 */
function onInherited(x: ControllerWork, { probes }: Inherited): void {
  const { state } = x
  state.inherited = x.wrote(83, probes)
}

/** spec/cluster.mu:244 */
function onLoaded(x: ControllerWork, { cluster }: Loaded): void {
  const { state } = x
  state.replica = x.wrote(84, alter(state.replica, { cluster }))
}

/** What is delivered from here on may have gaps. (spec/cluster.mu:249) */
function onTransitional(x: ControllerWork): void {
  const { state } = x
  suspend(x)
  state.members = x.wrote(85, emptySet<NodeId>())
}

/** spec/cluster.mu:253 */
function onRegular(x: ControllerWork, { ring: installed, members: all }: Regular): void {
  const { state } = x
  suspend(x)
  state.ring = x.wrote(86, installed)
  state.members = x.wrote(87, all)
}

/** spec/cluster.mu:264 */
function onSynchronized(x: ControllerWork, { cluster, changed }: Synchronized): void {
  const { state } = x
  configureOfController(x, cluster, changed)
  if (!x.asked(88, size(state.members) !== 0)) return x.refuse(88) // the ring has ended
  probeInherited(x)
  if (x.asked(89, state.since === 0 && size(state.members) > 1)) {
    state.since = x.wrote(90, state.ring.seq)
  }
  state.seen = x.wrote(
    91,
    merge(state.seen, mapOf<NodeId, number>(state.members.items.map(n => [n, state.ring.seq] as const))),
  )
  for (const h of keepKeys(cluster.hosts, state.fenced).values) {
    state.replica = x.wrote(
      92,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, {
          cib: alter(state.replica.cluster.cib, {
            nodes: replaceAt(
              state.replica.cluster.cib.nodes,
              h,
              down(itemAt(state.replica.cluster.cib.nodes, h, '271:44')),
              '271:7',
            ),
          }),
        }),
      }),
    )
  }
  state.fenced = x.wrote(93, emptySet<NodeId>())
  const cib = state.replica.cluster.cib
  const absences = mapOf<NodeId, Absence>(
    pairs(dropKeys(cluster.hosts, state.members)).filter(
      ([n2, h2]) => itemAt(cib.nodes, h2, '278:13').peer !== null
    ).map(([n2, h2]) => [n2, absenceOf(itemAt(cib.nodes, h2, '276:20'), get(state.asOf, n2) ?? 0)] as const),
  )
  const report = Report$({
    quorate: state.quorate,
    fresh: state.fresh,
    departed: state.released,
    since: state.since,
    panics: cib.panics,
    now: cib.now,
    own: state.own,
    absences,
    seen: dropKeys(state.seen, state.members),
  })
  x.emit(Announce$({ kind: 'Announce', word: Brings$({ kind: 'Brings', ring: state.ring, report }) }))
}

/** spec/cluster.mu:305 */
function onQuorumChanged(x: ControllerWork, { quorate: now }: QuorumChanged): void {
  const { self, state } = x
  if (!x.asked(94, now !== state.quorate)) return x.refuse(94) // it is as it was
  state.quorate = x.wrote(95, now)
  if (x.asked(96, has(keysOf(state.reports), self))) {
    x.emit(Announce$({ kind: 'Announce', word: HasQuorum$({ kind: 'HasQuorum', now }) }))
  }
}

/** spec/cluster.mu:311 */
function onAnnouncedInWaiting(x: ControllerWork, { word, from: from2 }: Announced): void {
  const { self, state } = x
  matched: {
    if (word.kind === 'Brings') {
      const { ring: theirs, report } = word
      if (x.asked(97, same(theirs, state.ring) && has(state.members, from2))) {
        state.reports = x.wrote(98, put(state.reports, from2, report))
        if (x.asked(99, from2 === self && report.quorate !== state.quorate)) {
          x.emit(Announce$({ kind: 'Announce', word: HasQuorum$({ kind: 'HasQuorum', now: state.quorate }) }))
        }
        if (x.asked(100, subset(state.members, keysOf(state.reports)))) {
          begin(x)
        }
        break matched
      }
    }
    if (word.kind === 'HasQuorum') {
      const { now } = word
      if (x.asked(101, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          102,
          put(state.reports, from2, alter(valueAt(state.reports, from2, '318:53'), { quorate: now })),
        )
        break matched
      }
    }
    if (word.kind === 'Ran') {
      const { job, ending } = word
      if (x.asked(103, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          104,
          put(
            state.reports,
            from2,
            alter(valueAt(state.reports, from2, '319:55'), {
              own: after(x, valueAt(state.reports, from2, '319:82').own, job, ending),
            }),
          ),
        )
        break matched
      }
    }
    if (word.kind === 'Fenced') {
      const { node, done: done2 } = word
      if (x.asked(105, done2 && has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          106,
          put(
            state.reports,
            from2,
            alter(valueAt(state.reports, from2, '321:9'), {
              absences: put(
                valueAt(state.reports, from2, '321:9').absences,
                node,
                Absence$({
                  seq: get(valueAt(state.reports, from2, '321:58').seen, node) ?? 0,
                  clean: true,
                  active: List.of<History>(),
                }),
              ),
            }),
          ),
        )
        if (x.asked(107, from2 === self)) {
          state.fenced = x.wrote(108, without(state.fenced, setOf<NodeId>([node])))
        }
        break matched
      }
    }
    if (word.kind === 'Lists') {
      const { snapshot } = word
      x.emit(NodelistShared$({ kind: 'NodelistShared', snapshot, from: from2 }))
      break matched
    }
    {
      x.ignore('it is for another machine, or its sender\'s report will have it')
      break matched
    }
  }
}

/** spec/cluster.mu:379 */
function onAnnouncedInActing(x: ControllerWork, { word, from: from2 }: Announced): void {
  const { state } = x
  matched: {
    if (word.kind === 'Ran') {
      const { job, ending } = word
      ranAt(x, from2, job, ending)
      break matched
    }
    if (word.kind === 'Fenced') {
      const { node, done: done2 } = word
      if (x.asked(109, done2)) {
        fencedAt(x, node)
        break matched
      }
    }
    if (word.kind === 'Unfenced') {
      const { node: node2, done: done3 } = word
      if (x.asked(110, done3)) {
        unfencedAt(x, node2)
        break matched
      }
    }
    if (word.kind === 'Lists') {
      const { snapshot } = word
      x.emit(NodelistShared$({ kind: 'NodelistShared', snapshot, from: from2 }))
      break matched
    }
    if (word.kind === 'HasQuorum') {
      const { now } = word
      if (x.asked(111, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          112,
          put(state.reports, from2, alter(valueAt(state.reports, from2, '386:9'), { quorate: now })),
        )
        recount(x)
        break matched
      }
    }
    if (word.kind === 'Ticks') {
      const { now: now2 } = word
      state.replica = x.wrote(
        113,
        alter(state.replica, {
          cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { now: now2 }) }),
        }),
      )
      if (x.asked(114, size(inFlight(state.steps)) === 0)) {
        state.stale = x.wrote(115, true)
      }
      break matched
    }
    if (word.kind === 'Enough') {
      state.waits = x.wrote(116, false)
      state.fresh = x.wrote(117, false)
      break matched
    }
    {
      return
      break matched
    }
  }
  go(x)
}

/** spec/cluster.mu:454 */
function onEnough(x: ControllerWork): void {
  const { self, state } = x
  if (!x.asked(118, self === min(state.members, '455:18'))) return x.refuse(118) // the first member says it
  x.emit(Announce$({ kind: 'Announce', word: Enough$({ kind: 'Enough' }) }))
}

/** spec/cluster.mu:460 */
function onClock(x: ControllerWork, { now }: Clock): void {
  const { self, state } = x
  // the first member says it
  if (!x.asked(119, size(state.members) !== 0 && self === min(state.members, '461:36'))) return x.refuse(119)
  x.emit(Announce$({ kind: 'Announce', word: Ticks$({ kind: 'Ticks', now }) }))
}

/** spec/cluster.mu:464 */
function onShareNodelist(x: ControllerWork, { snapshot }: ShareNodelist): void {
  x.emit(Announce$({ kind: 'Announce', word: Lists$({ kind: 'Lists', snapshot }) }))
}

/** spec/cluster.mu:468 */
function onObey(x: ControllerWork, { order, from: from2 }: Obey): void {
  const { state } = x
  matched: {
    if (order.kind === 'Retire') {
      retire(x, from2)
      break matched
    }
    if (order.kind === 'CleanUp') {
      const { resource } = order
      state.own = x.wrote(120, forgotten(state.own, resource))
      for (const h of keepKeys(state.replica.cluster.hosts, state.members).values) {
        learn(x, h, forgotten(known(x, h), resource))
      }
      state.steps = x.wrote(121, keepPairs(state.steps, (id, s) => !monitors(s, resource)))
      state.stale = x.wrote(122, true)
      break matched
    }
    if (order.kind === 'ConfirmFenced') {
      const { node } = order
      if (x.asked(123, !has(state.members, node))) {
        fencedAt(x, node)
        break matched
      }
    }
    if (order.kind === 'SetTicket') {
      const { ticket, granted, standby } = order
      watch(x, ticket, standby || !granted)
      break matched
    }
    if (order.kind === 'LeaseTicket') {
      const { ticket: ticket2, standby: standby2 } = order
      watch(x, ticket2, standby2)
      break matched
    }
    {
      return
      break matched
    }
  }
  if (x.asked(124, !(order.kind === 'SetTicket' || order.kind === 'LeaseTicket'))) {
    go(x)
  }
}

/** spec/cluster.mu:499 */
function onTicketsAre(x: ControllerWork, { tickets }: TicketsAre): void {
  const { state } = x
  if (x.asked(125, !same(tickets, state.replica.cluster.cib.tickets))) {
    state.stale = x.wrote(126, true)
  }
  state.replica = x.wrote(
    127,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { tickets }) }),
    }),
  )
  if (x.asked(128, state.phase === 'Acting')) {
    go(x)
  }
}

/** spec/cluster.mu:505 */
function onReconfigured(x: ControllerWork, { cluster, changed }: Reconfigured): void {
  const { state } = x
  configureOfController(x, cluster, changed)
  if (x.asked(129, state.phase === 'Acting')) {
    go(x)
  }
}

/** spec/cluster.mu:539 */
function onAsk(x: ControllerWork, { order }: Ask): void {
  const { config, state } = x
  if (!x.asked(130, same(order, Retire$({ kind: 'Retire' })))) return x.refuse(130) // it is for replication
  x.arm(escalation, delay(size(activeIn(state.own)) === 0 ? config.parting : patience(x), '541:5'))
}

/** Only a shutdown that is blocked is given up. Actions have their own timeouts. (spec/cluster.mu:558) */
function onEscalation(x: ControllerWork): void {
  const { config, state } = x
  if (x.asked(131, state.phase === 'Acting' && underWay(x))) {
    x.arm(escalation, config.parting)
  } else {
    x.emit(ShutdownEscalated$({ kind: 'ShutdownEscalated' }))
    x.emit(Drain$({ kind: 'Drain' }))
  }
}

/** spec/cluster.mu:567 */
function onAnswer(x: ControllerWork, { id }: Answer): void {
  if (!x.asked(132, id === farewell)) return x.refuse(132) // it is for the host
  x.cancel(escalation)
  x.emit(Drain$({ kind: 'Drain' }))
}

/** spec/cluster.mu:678 */
function onFinished(x: ControllerWork, { job, ending }: Finished): void {
  const { state } = x
  // a recurring operation finds what it did before
  if (!x.asked(133, job.interval === 0 || isNews(state.own, job, ending))) return x.refuse(133)
  state.own = x.wrote(134, after(x, state.own, job, ending))
  x.emit(Announce$({ kind: 'Announce', word: Ran$({ kind: 'Ran', job, ending }) }))
}

/** To fence a member ends the ring, so the announcement may come too late for it. (spec/cluster.mu:685) */
function onFencingOver(x: ControllerWork, { node, action, done: done2 }: FencingOver): void {
  const { state } = x
  if (x.asked(135, done2 && action !== 'on')) {
    state.fenced = x.wrote(136, union(state.fenced, setOf<NodeId>([node])))
  }
}

/** spec/cluster.mu:258 */
function suspend(x: ControllerWork): void {
  const { state } = x
  x.become(0, 'Waiting')
  state.reports = x.wrote(1, emptyMap<NodeId, Report>())
  x.cancel(enough)
}

/**
 * The scheduler probes what is configured, as it is configured now. It would miss what was removed or changed while no daemon ran.
 * (spec/cluster.mu:295)
 */
function probeInherited(x: ControllerWork): void {
  const { state } = x
  for (const [job, changed] of pairs(state.inherited)) {
    if (x.asked(2, changed || !isConfigured(job, state.replica.cluster.cib))) {
      state.inherited = x.wrote(3, dropKeys(state.inherited, setOf<Job>([job])))
      state.own = x.wrote(4, outdated(begun(state.own, job), setOf<string>([job.name])))
      x.emit(Execute$({ kind: 'Execute', job, action: -1 }))
    }
  }
}

/** spec/cluster.mu:329 */
function begin(x: ControllerWork): void {
  const { config, state } = x
  x.become(5, 'Acting')
  let cib: Cib = state.replica.cluster.cib
  for (const [n, h] of pairs(state.replica.cluster.hosts)) {
    if (x.asked(6, has(state.members, n))) {
      const node = present(itemAt(cib.nodes, h, '334:28'), valueAt(state.reports, n, '334:42').own)
      cib = alter(cib, {
        nodes: replaceAt(cib.nodes, h, valueAt(state.reports, n, '335:28').departed ? departed(node) : node, '335:9'),
      })
    } else {
      state.seen = x.wrote(
        7,
        put(state.seen, n, max(new List<number>(state.reports.values.map(r => get(r.seen, n) ?? 0)), '337:20')),
      )
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          accounted(
            itemAt(cib.nodes, h, '339:11'),
            new List<Absence>(
              state.reports.values.filter(r2 => has(keysOf(r2.absences), n)).map(
                r2 => valueAt(r2.absences, n, '340:12')
              ),
            ),
            valueAt(state.seen, n, '341:11'),
          ),
          '338:9',
        ),
      })
    }
  }
  state.asOf = x.wrote(8, state.seen)
  cib = alter(cib, { now: maxOf(state.reports.values, r3 => r3.now, [], '346:16') })
  cib = alter(cib, { panics: state.reports.values.some(r4 => r4.panics) })
  cib = alter(cib, { coordinator: get(state.replica.cluster.hosts, min(state.members, '348:51')) })
  state.replica = x.wrote(
    9,
    Replica$({ place: Place$({ ring: state.ring, index: 0 }), cluster: alter(state.replica.cluster, { cib }) }),
  )
  state.waits = x.wrote(
    10,
    state.reports.values.every(r5 => r5.fresh) && !subset(keysOf(state.replica.cluster.hosts), state.members),
  )
  if (x.asked(11, state.waits)) {
    x.arm(enough, config.joining)
  } else {
    state.fresh = x.wrote(12, false)
  }
  state.reports = x.wrote(
    13,
    mapValues(state.reports, (r6, n2) => spent(r6, has(keysOf(state.replica.cluster.hosts), n2))),
  )
  recount(x)
  go(x)
}

/** spec/cluster.mu:370 */
function recount(x: ControllerWork): void {
  const { state } = x
  state.replica = x.wrote(
    14,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { quorate: quorum(x) }) }),
    }),
  )
  if (x.asked(15, quorum(x))) {
    state.replica = x.wrote(
      16,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { panics: true }) }),
      }),
    )
  }
  state.stale = x.wrote(17, true)
  x.emit(Serving$({ kind: 'Serving', quorate: quorum(x) }))
}

/** spec/cluster.mu:403 */
function learn(x: ControllerWork, host: number, now: Own): void {
  const { state } = x
  state.replica = x.wrote(
    18,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            host,
            updated(itemAt(state.replica.cluster.cib.nodes, host, '406:50'), now),
            '406:7',
          ),
        }),
      }),
    }),
  )
}

/** spec/cluster.mu:408 */
function ranAt(x: ControllerWork, from2: NodeId, job: Job, ending: Ending): void {
  const { state } = x
  const h = get(state.replica.cluster.hosts, from2)
  if (h === null) {
    if (x.asked(19, has(keysOf(state.reports), from2))) {
      state.reports = x.wrote(
        20,
        put(
          state.reports,
          from2,
          alter(valueAt(state.reports, from2, '411:9'), {
            own: after(x, valueAt(state.reports, from2, '411:36').own, job, ending),
          }),
        ),
      )
    }
  } else {
    learn(x, h, after(x, known(x, h), job, ending))
    state.replica = x.wrote(
      21,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, {
          cib: alter(state.replica.cluster.cib, { now: Math.max(state.replica.cluster.cib.now, ending.at) }),
        }),
      }),
    )
    const mine = setOf<number>(
      pairs(state.steps).filter(([id, s]) => s.begun && same(s.deed, Runs$({ kind: 'Runs', host: h, job }))).map(
        ([id, s]) => id
      ),
    )
    state.steps = x.wrote(22, dropKeys(state.steps, mine))
    // its result is not recorded, so another transition would only repeat it
    if (!x.asked(23, job.task !== 'notify')) return
    if (x.asked(24, size(mine) === 0 || failed(job, ending) || isProbe(job) && ending.code !== job.expected)) {
      state.stale = x.wrote(25, true)
    }
  }
}

/** spec/cluster.mu:427 */
function fencedAt(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  state.fenced = x.wrote(26, without(state.fenced, setOf<NodeId>([node])))
  if (!x.asked(27, has(keysOf(state.replica.cluster.hosts), node))) return // it has no part in this
  const h = valueAt(state.replica.cluster.hosts, node, '430:13')
  state.replica = x.wrote(
    28,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            h,
            down(itemAt(state.replica.cluster.cib.nodes, h, '431:42')),
            '431:5',
          ),
        }),
      }),
    }),
  )
  const over = setOf<number>(pairs(state.steps).filter(([id, s]) => s.begun && hostOf(s) === h).map(([id, s]) => id))
  if (x.asked(29, has(state.members, node) || size(over) === 0)) {
    state.stale = x.wrote(30, true)
  }
  state.steps = x.wrote(31, dropKeys(state.steps, over))
  fence(x, dropKeys(state.fencing, setOf<NodeId>([node])))
  if (x.asked(32, node === self)) {
    x.emit(FencedAlive$({ kind: 'FencedAlive' }))
    x.emit(Drain$({ kind: 'Drain' }))
  }
}

/** spec/cluster.mu:444 */
function unfencedAt(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  // nobody waits for it
  if (!x.asked(
    33,
    has(keysOf(state.fencing), node) &&
      valueAt(state.fencing, node, '445:36').action === 'on' &&
      has(keysOf(state.replica.cluster.hosts), node),
  )) return
  const h = valueAt(state.replica.cluster.hosts, node, '447:13')
  state.steps = x.wrote(
    34,
    keepPairs(state.steps, (id, s) => !s.begun || !same(s.deed, Fences$({ kind: 'Fences', host: h, action: 'on' }))),
  )
  fence(x, dropKeys(state.fencing, setOf<NodeId>([node])))
  learn(x, h, unfenced(known(x, h)))
  if (x.asked(35, node === self)) {
    state.own = x.wrote(36, unfenced(state.own))
  }
}

/** spec/cluster.mu:493 */
function watch(x: ControllerWork, ticket: string, leaving: boolean): void {
  const { state } = x
  if (!x.asked(37, leaving !== has(keysOf(state.vacant), ticket))) return // it is as it was
  state.vacant = x.wrote(
    38,
    leaving
      ? merge(state.vacant, mapOf<string, boolean>([[ticket, false]]))
      : dropKeys(state.vacant, setOf<string>([ticket])),
  )
  state.stale = x.wrote(39, true)
}

/**
 * Another configuration under the present status. It may have other nodes, or have them in other places.
 * (spec/cluster.mu:511)
 */
function configureOfController(x: ControllerWork, given2: Cluster, changed: SortedSet<string>): void {
  const { self, state } = x
  state.own = x.wrote(40, outdated(state.own, changed))
  state.inherited = x.wrote(41, mapValues(state.inherited, (was, job) => was || has(changed, job.name)))
  const before2 = state.replica.cluster
  let cib: Cib = alter(given2.cib, {
    now: before2.cib.now,
    quorate: before2.cib.quorate,
    panics: before2.cib.panics,
    tickets: before2.cib.tickets,
  })
  for (const [n, h] of pairs(given2.hosts)) {
    if (x.asked(42, has(keysOf(before2.hosts), n))) {
      const old = itemAt(before2.cib.nodes, valueAt(before2.hosts, n, '523:36'), '523:19')
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          updated(alter(itemAt(cib.nodes, h, '524:33'), { peer: old.peer }), outdated(ownOf(old), changed)),
          '524:9',
        ),
      })
    } else if (x.asked(43, has(keysOf(state.reports), n))) {
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          present(itemAt(cib.nodes, h, '526:33'), valueAt(state.reports, n, '526:47').own),
          '526:9',
        ),
      })
    }
  }
  cib = alter(cib, { coordinator: get(given2.hosts, first(state.members) ?? self) })
  state.steps = x.wrote(
    44,
    carriedOver(
      state.steps,
      mapOf<number, number>(
        pairs(keepKeys(before2.hosts, keysOf(given2.hosts))).map(
          ([n2, h2]) => [h2, valueAt(given2.hosts, n2, '530:38')] as const
        ),
      ),
    ),
  )
  state.stale = x.wrote(45, true)
  state.replica = x.wrote(46, alter(state.replica, { cluster: alter(given2, { cib }) }))
}

/** spec/cluster.mu:544 */
function retire(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  const h = get(state.replica.cluster.hosts, node)
  if (h === null) {
    if (x.asked(47, node === self)) {
      x.emit(Drain$({ kind: 'Drain' }))
    }
  } else {
    learn(x, h, marked(known(x, h), 'shutdown', flag(true)))
    state.stale = x.wrote(48, true)
    if (!x.asked(49, node === self)) return // another node shuts down
    state.own = x.wrote(50, marked(state.own, 'shutdown', flag(true)))
    x.arm(escalation, delay(patience(x), '552:9'))
  }
}

/** spec/cluster.mu:575 */
function go(x: ControllerWork): void {
  const { state } = x
  state.replica = x.wrote(
    51,
    alter(state.replica, {
      place: alter(state.replica.place, { index: int(state.replica.place.index + 1, '576:28') }),
    }),
  )
  advance(x)
  if (x.asked(
    52,
    !underWay(x) && (state.partial || size(state.steps) === 0 && state.vacant.values.some(done2 => !done2)),
  )) {
    state.stale = x.wrote(53, true)
    advance(x)
  }
  x.emit(RosterIs$({
    kind: 'RosterIs',
    roster: rosterOf(state.replica.cluster.cib, state.replica.cluster.hosts, state.members),
  }))
}

/**
 * An aborted transition is followed by another when its actions have ended. Fencing goes on across transitions.
 * (spec/cluster.mu:589)
 */
function advance(x: ControllerWork): void {
  const { state } = x
  if (!x.asked(54, !state.waits)) return // nodes may still come
  if (x.asked(55, state.stale && (!underWay(x) || overdue(state.replica.cluster.cib)))) {
    plan(x)
  }
  if (!x.asked(56, !state.stale)) return // actions are in flight
  let next: List<number> = ready(state.steps)
  for (let turn = 0; x.asked(57, size(next) !== 0); turn++) {
    round(turn, 10000, '594:5')
    for (const id of next.items) {
      fire(x, id)
    }
    next = ready(state.steps)
  }
  const actions = fencingIn(state.steps)
  fence(
    x,
    mapOf<NodeId, Request>(
      pairs(state.replica.cluster.hosts).filter(([n, h]) => has(keysOf(actions), h)).map(
        ([n, h]) => [n, requestFor(x, h, valueAt(actions, h, '599:30'))] as const
      ),
    ),
  )
}

/** spec/cluster.mu:602 */
function fence(x: ControllerWork, requests: SortedMap<NodeId, Request>): void {
  const { state } = x
  if (!x.asked(58, !same(requests, state.fencing))) return // it goes on
  state.fencing = x.wrote(59, requests)
  x.emit(FencingNeeded$({ kind: 'FencingNeeded', requests }))
}

/** spec/cluster.mu:608 */
function plan(x: ControllerWork): void {
  const { state } = x
  const cib = state.replica.cluster.cib
  state.partial = x.wrote(60, underWay(x))
  state.stale = x.wrote(61, false)
  const transition = decided(state.partial ? assumingActive(cib) : cib)
  const all = promotingAfterProbes(canonicalSteps(transition))
  state.steps = x.wrote(62, state.partial ? urgentSteps(all, state.steps, cib) : all)
  state.delays = x.wrote(
    63,
    mapOf<number, number>(
      transition.work.actions.items.filter(a => a.delay > 0).map(a => [a.host ?? 0, a.delay] as const),
    ),
  )
  for (const [ticket, done2] of pairs(state.vacant)) {
    state.vacant = x.wrote(64, put(state.vacant, ticket, !state.partial && vacated(transition.work, all, ticket)))
    if (x.asked(65, valueAt(state.vacant, ticket, '618:10') && !done2)) {
      x.emit(TicketStopped$({ kind: 'TicketStopped', ticket }))
    }
  }
  const h = place(x)
  if (h === null) {
    state.barred = x.wrote(66, setOf<string>(cib.resources.items.map(r => r.name)))
  } else {
    state.barred = x.wrote(67, barredOn(transition.work, h))
    x.emit(Planned$({ kind: 'Planned', transition, host: h, cluster: state.replica.cluster }))
  }
}

/** spec/cluster.mu:641 */
function fire(x: ControllerWork, id: number): void {
  const { state } = x
  const step = valueAt(state.steps, id, '642:16')
  if (x.asked(68, hostOf(step) === null)) {
    state.steps = x.wrote(69, dropKeys(state.steps, setOf<number>([id])))
  } else {
    state.steps = x.wrote(70, put(state.steps, id, alter(valueAt(state.steps, id, '643:64'), { begun: true })))
  }
  const it = step.deed
  if (it.kind === 'Runs') {
    const { host: h, job } = it
    learn(x, h, begun(known(x, h), job))
    if (!x.asked(71, h === place(x))) return // another node runs it
    state.own = x.wrote(72, begun(state.own, job))
    state.inherited = x.wrote(73, dropKeys(state.inherited, only(keysOf(state.inherited), j => sameResource(j, job))))
    x.emit(Execute$({ kind: 'Execute', job, action: step.action }))
  } else if (it.kind === 'Ends') {
    const { host: h2, job: job2 } = it
    learn(x, h2, unwatched(known(x, h2), job2))
    if (!x.asked(74, h2 === place(x))) return // another node cancels it
    state.own = x.wrote(75, unwatched(state.own, job2))
    x.emit(CancelRecurring$({ kind: 'CancelRecurring', job: job2 }))
  } else if (it.kind === 'Forgives') {
    const { host: h3, name: name2 } = it
    learn(x, h3, forgiven(known(x, h3), name2))
    if (x.asked(76, h3 === place(x))) {
      state.own = x.wrote(77, forgiven(state.own, name2))
    }
  } else if (it.kind === 'Forgets') {
    const { host: h4, name: name3 } = it
    learn(x, h4, forgotten(known(x, h4), name3))
    if (x.asked(78, h4 === place(x))) {
      state.own = x.wrote(79, forgotten(state.own, name3))
    }
  } else if (it.kind === 'Releases') {
    const { host: h5 } = it
    state.replica = x.wrote(
      80,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, {
          cib: alter(state.replica.cluster.cib, {
            nodes: replaceAt(
              state.replica.cluster.cib.nodes,
              h5,
              departed(itemAt(state.replica.cluster.cib.nodes, h5, '667:50')),
              '667:9',
            ),
          }),
        }),
      }),
    )
    if (!x.asked(81, h5 === place(x))) return // another node leaves
    state.released = x.wrote(82, true)
    x.emit(Ask$({ kind: 'Ask', id: farewell, order: Barrier$({ kind: 'Barrier' }) }))
  } else {
    // an event, or fencing
  }
}

/** spec/cluster.mu:232 */
function place({ self, state }: ControllerReading): number | null {
  return get(state.replica.cluster.hosts, self)
}

/** spec/cluster.mu:233 */
function quorum({ state }: ControllerReading): boolean {
  return subset(state.members, keysOf(state.reports)) && state.reports.values.every(report => report.quorate)
}

/** spec/cluster.mu:234 */
function idle({ state }: ControllerReading): boolean {
  return state.phase === 'Acting' && !state.stale && !state.partial && !state.waits && size(state.steps) === 0
}

/** spec/cluster.mu:235 */
function settings({ state }: ControllerReading): SortedMap<string, Value> {
  return merged(state.replica.cluster.cib.settings, nobody)
}

/** spec/cluster.mu:236 */
function after(x: ControllerReading, before2: Own, job: Job, ending: Ending): Own {
  return ended(before2, job, ending, truth(settings(x), 'start-failure-is-fatal', true))
}

/** A member that the CIB lacks may be added later, and then its own state is needed. (spec/cluster.mu:359) */
function spent(report: Report, listed: boolean): Report {
  return alter(report, {
    fresh: false,
    panics: false,
    own: listed ? untouched : report.own,
    absences: emptyMap<NodeId, Absence>(),
    seen: emptyMap<NodeId, number>(),
  })
}

/** spec/cluster.mu:402 */
function known({ state }: ControllerReading, host: number): Own {
  return ownOf(itemAt(state.replica.cluster.cib.nodes, host, '402:36'))
}

/** spec/cluster.mu:488 */
function monitors(step: Step, resource: string): boolean {
  const it = step.deed
  if (it.kind === 'Runs') {
    const { job } = it
    return job.name === resource && job.interval > 0
  }
  return false
}

/** spec/cluster.mu:537 */
function patience(x: ControllerReading): number {
  return int(time(settings(x), 'shutdown-escalation', 1200000) * 1, '537:29')
}

/** spec/cluster.mu:586 */
function underWay({ state }: ControllerReading): boolean {
  return size(inFlight(state.steps)) !== 0 || state.replica.cluster.cib.nodes.items.some(node => busy(node))
}

/** spec/cluster.mu:629 */
function requestFor(x: ControllerReading, host: number, action: string): Request {
  const { state } = x
  return Request$({
    name: itemAt(state.replica.cluster.cib.nodes, host, '633:11').name,
    action,
    timeout: time(settings(x), 'fencing-timeout', time(settings(x), 'stonith-timeout', 60000)),
    delay: action === 'on' ? 0 : int(1000 * (get(state.delays, host) ?? 0), '636:42'),
    barred: state.barred,
    succeeded: emptySet<Call>(),
  })
}

const settingsOfController: Settings<ControllerConfig> = {
  fields: [
    { name: 'initial', shape: ClusterShape, optional: false },
    { name: 'joining', shape: { kind: 'duration' }, optional: true },
    { name: 'parting', shape: { kind: 'duration' }, optional: true },
  ],
  defaults: {
    joining: () => 20000,
    parting: () => 15000,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 259, column: 5, text: 'become Waiting', field: 'phase' },
  /* 1 */ { kind: 'assign', file, line: 260, column: 5, text: 'reports := {}', field: 'reports' },
  /* 2 */ { kind: 'if', file, line: 297, column: 10, text: 'changed or not isConfigured(job, replica.cluster.cib)' },
  /* 3 */ { kind: 'assign', file, line: 298, column: 9, text: 'inherited := inherited - { job }', field: 'inherited' },
  /* 4 */ { kind: 'assign', file, line: 299, column: 9, text: 'own := outdated(begun(own, job), { job.name })', field: 'own' },
  /* 5 */ { kind: 'assign', file, line: 330, column: 5, text: 'become Acting', field: 'phase' },
  /* 6 */ { kind: 'if', file, line: 333, column: 10, text: 'n in members' },
  /* 7 */ { kind: 'assign', file, line: 337, column: 9, text: 'seen[n] := max([get(r.seen, n) ?? 0 for _, r in reports])', field: 'seen' },
  /* 8 */ { kind: 'assign', file, line: 345, column: 5, text: 'asOf := seen', field: 'asOf' },
  /* 9 */ { kind: 'assign', file, line: 349, column: 5, text: 'replica := Replica(place: Place(ring: ring, index: 0), cluster: replica.cluster with { cib: cib })', field: 'replica' },
  /* 10 */ { kind: 'assign', file, line: 351, column: 5, text: 'waits := (forall _, r in reports: r.fresh) and not keys(replica.cluster.hosts) subset members', field: 'waits' },
  /* 11 */ { kind: 'if', file, line: 352, column: 8, text: 'waits' },
  /* 12 */ { kind: 'assign', file, line: 352, column: 36, text: 'fresh := false', field: 'fresh' },
  /* 13 */ { kind: 'assign', file, line: 353, column: 5, text: 'reports := { n: spent(r, n in keys(replica.cluster.hosts)) for n, r in reports }', field: 'reports' },
  /* 14 */ { kind: 'assign', file, line: 371, column: 5, text: 'replica.cluster.cib.quorate := quorum()', field: 'replica' },
  /* 15 */ { kind: 'if', file, line: 372, column: 8, text: 'quorum()' },
  /* 16 */ { kind: 'assign', file, line: 372, column: 19, text: 'replica.cluster.cib.panics := true', field: 'replica' },
  /* 17 */ { kind: 'assign', file, line: 373, column: 5, text: 'stale := true', field: 'stale' },
  /* 18 */ { kind: 'assign', file, line: 406, column: 7, text: 'replica.cluster.cib.nodes[host] := updated(replica.cluster.cib.nodes[host], now)', field: 'replica' },
  /* 19 */ { kind: 'if', file, line: 410, column: 18, text: 'from in keys(reports)' },
  /* 20 */ { kind: 'assign', file, line: 411, column: 9, text: 'reports[from].own := after(reports[from].own, job, ending)', field: 'reports' },
  /* 21 */ { kind: 'assign', file, line: 415, column: 9, text: 'replica.cluster.cib.now := max(replica.cluster.cib.now, ending.at)', field: 'replica' },
  /* 22 */ { kind: 'assign', file, line: 417, column: 9, text: 'steps := steps - mine', field: 'steps' },
  /* 23 */ { kind: 'when', file, line: 418, column: 14, text: 'job.task != "notify"', reason: 'its result is not recorded, so another transition would only repeat it' },
  /* 24 */ { kind: 'if', file, line: 420, column: 12, text: 'mine == {} or failed(job, ending) or isProbe(job) and ending.code != job.expected' },
  /* 25 */ { kind: 'assign', file, line: 421, column: 11, text: 'stale := true', field: 'stale' },
  /* 26 */ { kind: 'assign', file, line: 428, column: 5, text: 'fenced := fenced - { node }', field: 'fenced' },
  /* 27 */ { kind: 'when', file, line: 429, column: 10, text: 'node in keys(replica.cluster.hosts)', reason: 'it has no part in this' },
  /* 28 */ { kind: 'assign', file, line: 431, column: 5, text: 'replica.cluster.cib.nodes[h] := down(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 29 */ { kind: 'if', file, line: 434, column: 8, text: 'node in members or over == {}' },
  /* 30 */ { kind: 'assign', file, line: 434, column: 40, text: 'stale := true', field: 'stale' },
  /* 31 */ { kind: 'assign', file, line: 435, column: 5, text: 'steps := steps - over', field: 'steps' },
  /* 32 */ { kind: 'if', file, line: 438, column: 8, text: 'node == self' },
  /* 33 */ { kind: 'when', file, line: 445, column: 10, text: 'node in keys(fencing) and fencing[node].action == "on" and node in keys(replica.cluster.hosts)', reason: 'nobody waits for it' },
  /* 34 */ { kind: 'assign', file, line: 448, column: 5, text: 'steps := { id: s for id, s in steps where not s.begun or s.deed != Fences(host: h, action: "on") }', field: 'steps' },
  /* 35 */ { kind: 'if', file, line: 451, column: 8, text: 'node == self' },
  /* 36 */ { kind: 'assign', file, line: 451, column: 23, text: 'own := unfenced(own)', field: 'own' },
  /* 37 */ { kind: 'when', file, line: 494, column: 10, text: 'leaving != (ticket in keys(vacant))', reason: 'it is as it was' },
  /* 38 */ { kind: 'assign', file, line: 495, column: 5, text: 'vacant := if leaving then vacant + { ticket: false } else vacant - { ticket }', field: 'vacant' },
  /* 39 */ { kind: 'assign', file, line: 496, column: 5, text: 'stale := true', field: 'stale' },
  /* 40 */ { kind: 'assign', file, line: 512, column: 5, text: 'own := outdated(own, changed)', field: 'own' },
  /* 41 */ { kind: 'assign', file, line: 513, column: 5, text: 'inherited := { job: was or job.name in changed for job, was in inherited }', field: 'inherited' },
  /* 42 */ { kind: 'if', file, line: 522, column: 10, text: 'n in keys(before.hosts)' },
  /* 43 */ { kind: 'if', file, line: 525, column: 17, text: 'n in keys(reports)' },
  /* 44 */ { kind: 'assign', file, line: 530, column: 5, text: 'steps := carriedOver(steps, { h: given.hosts[n] for n, h in before.hosts & keys(given.hosts) })', field: 'steps' },
  /* 45 */ { kind: 'assign', file, line: 531, column: 5, text: 'stale := true', field: 'stale' },
  /* 46 */ { kind: 'assign', file, line: 532, column: 5, text: 'replica.cluster := given with { cib: cib }', field: 'replica' },
  /* 47 */ { kind: 'if', file, line: 546, column: 18, text: 'node == self' },
  /* 48 */ { kind: 'assign', file, line: 549, column: 9, text: 'stale := true', field: 'stale' },
  /* 49 */ { kind: 'when', file, line: 550, column: 14, text: 'node == self', reason: 'another node shuts down' },
  /* 50 */ { kind: 'assign', file, line: 551, column: 9, text: 'own := marked(own, "shutdown", Some(flag(true)))', field: 'own' },
  /* 51 */ { kind: 'assign', file, line: 576, column: 5, text: 'replica.place.index := replica.place.index + 1', field: 'replica' },
  /* 52 */ { kind: 'if', file, line: 579, column: 8, text: 'not underWay() and (partial or steps == {} and exists _, done in vacant: not done)' },
  /* 53 */ { kind: 'assign', file, line: 580, column: 7, text: 'stale := true', field: 'stale' },
  /* 54 */ { kind: 'when', file, line: 590, column: 10, text: 'not waits', reason: 'nodes may still come' },
  /* 55 */ { kind: 'if', file, line: 591, column: 8, text: 'stale and (not underWay() or overdue(replica.cluster.cib))' },
  /* 56 */ { kind: 'when', file, line: 592, column: 10, text: 'not stale', reason: 'actions are in flight' },
  /* 57 */ { kind: 'while', file, line: 594, column: 11, text: 'next != []' },
  /* 58 */ { kind: 'when', file, line: 603, column: 10, text: 'requests != fencing', reason: 'it goes on' },
  /* 59 */ { kind: 'assign', file, line: 604, column: 5, text: 'fencing := requests', field: 'fencing' },
  /* 60 */ { kind: 'assign', file, line: 610, column: 5, text: 'partial := underWay()', field: 'partial' },
  /* 61 */ { kind: 'assign', file, line: 611, column: 5, text: 'stale := false', field: 'stale' },
  /* 62 */ { kind: 'assign', file, line: 614, column: 5, text: 'steps := if partial then urgentSteps(all, steps, cib) else all', field: 'steps' },
  /* 63 */ { kind: 'assign', file, line: 615, column: 5, text: 'delays := { a.host ?? 0: a.delay for a in transition.work.actions where a.delay > 0 }', field: 'delays' },
  /* 64 */ { kind: 'assign', file, line: 617, column: 7, text: 'vacant[ticket] := not partial and vacated(transition.work, all, ticket)', field: 'vacant' },
  /* 65 */ { kind: 'if', file, line: 618, column: 10, text: 'vacant[ticket] and not done' },
  /* 66 */ { kind: 'assign', file, line: 621, column: 15, text: 'barred := { r.name for r in cib.resources }', field: 'barred' },
  /* 67 */ { kind: 'assign', file, line: 623, column: 9, text: 'barred := barredOn(transition.work, h)', field: 'barred' },
  /* 68 */ { kind: 'if', file, line: 643, column: 8, text: 'hostOf(step) == None' },
  /* 69 */ { kind: 'assign', file, line: 643, column: 31, text: 'steps := steps - { id }', field: 'steps' },
  /* 70 */ { kind: 'assign', file, line: 643, column: 64, text: 'steps[id].begun := true', field: 'steps' },
  /* 71 */ { kind: 'when', file, line: 647, column: 14, text: 'Some(h) == place()', reason: 'another node runs it' },
  /* 72 */ { kind: 'assign', file, line: 648, column: 9, text: 'own := begun(own, job)', field: 'own' },
  /* 73 */ { kind: 'assign', file, line: 649, column: 9, text: 'inherited := inherited - { j for j in keys(inherited) where sameResource(j, job) }', field: 'inherited' },
  /* 74 */ { kind: 'when', file, line: 654, column: 14, text: 'Some(h) == place()', reason: 'another node cancels it' },
  /* 75 */ { kind: 'assign', file, line: 655, column: 9, text: 'own := unwatched(own, job)', field: 'own' },
  /* 76 */ { kind: 'if', file, line: 660, column: 12, text: 'Some(h) == place()' },
  /* 77 */ { kind: 'assign', file, line: 660, column: 33, text: 'own := forgiven(own, name)', field: 'own' },
  /* 78 */ { kind: 'if', file, line: 664, column: 12, text: 'Some(h) == place()' },
  /* 79 */ { kind: 'assign', file, line: 664, column: 33, text: 'own := forgotten(own, name)', field: 'own' },
  /* 80 */ { kind: 'assign', file, line: 667, column: 9, text: 'replica.cluster.cib.nodes[h] := departed(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 81 */ { kind: 'when', file, line: 668, column: 14, text: 'Some(h) == place()', reason: 'another node leaves' },
  /* 82 */ { kind: 'assign', file, line: 669, column: 9, text: 'released := true', field: 'released' },
  /* 83 */ { kind: 'assign', file, line: 243, column: 26, text: 'inherited := probes', field: 'inherited' },
  /* 84 */ { kind: 'assign', file, line: 244, column: 24, text: 'replica.cluster := cluster', field: 'replica' },
  /* 85 */ { kind: 'assign', file, line: 251, column: 5, text: 'members := {}', field: 'members' },
  /* 86 */ { kind: 'assign', file, line: 255, column: 5, text: 'ring := installed', field: 'ring' },
  /* 87 */ { kind: 'assign', file, line: 256, column: 5, text: 'members := all', field: 'members' },
  /* 88 */ { kind: 'when', file, line: 266, column: 10, text: 'members != {}', reason: 'the ring has ended' },
  /* 89 */ { kind: 'if', file, line: 268, column: 8, text: 'since == 0 and size(members) > 1' },
  /* 90 */ { kind: 'assign', file, line: 268, column: 43, text: 'since := ring.seq', field: 'since' },
  /* 91 */ { kind: 'assign', file, line: 269, column: 5, text: 'seen := seen + { n: ring.seq for n in members }', field: 'seen' },
  /* 92 */ { kind: 'assign', file, line: 271, column: 7, text: 'replica.cluster.cib.nodes[h] := down(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 93 */ { kind: 'assign', file, line: 273, column: 5, text: 'fenced := {}', field: 'fenced' },
  /* 94 */ { kind: 'when', file, line: 306, column: 10, text: 'now != quorate', reason: 'it is as it was' },
  /* 95 */ { kind: 'assign', file, line: 307, column: 5, text: 'quorate := now', field: 'quorate' },
  /* 96 */ { kind: 'if', file, line: 308, column: 8, text: 'self in keys(reports)' },
  /* 97 */ { kind: 'where', file, line: 313, column: 36, text: 'theirs == ring and from in members' },
  /* 98 */ { kind: 'assign', file, line: 314, column: 9, text: 'reports[from] := report', field: 'reports' },
  /* 99 */ { kind: 'if', file, line: 315, column: 12, text: 'from == self and report.quorate != quorate' },
  /* 100 */ { kind: 'if', file, line: 316, column: 12, text: 'members subset keys(reports)' },
  /* 101 */ { kind: 'where', file, line: 318, column: 28, text: 'from in keys(reports)' },
  /* 102 */ { kind: 'assign', file, line: 318, column: 53, text: 'reports[from].quorate := now', field: 'reports' },
  /* 103 */ { kind: 'where', file, line: 319, column: 30, text: 'from in keys(reports)' },
  /* 104 */ { kind: 'assign', file, line: 319, column: 55, text: 'reports[from].own := after(reports[from].own, job, ending)', field: 'reports' },
  /* 105 */ { kind: 'where', file, line: 320, column: 35, text: 'done and from in keys(reports)' },
  /* 106 */ { kind: 'assign', file, line: 321, column: 9, text: 'reports[from].absences[node] := Absence(seq: get(reports[from].seen, node) ?? 0, clean: true, active: [])', field: 'reports' },
  /* 107 */ { kind: 'if', file, line: 322, column: 12, text: 'from == self' },
  /* 108 */ { kind: 'assign', file, line: 322, column: 27, text: 'fenced := fenced - { node }', field: 'fenced' },
  /* 109 */ { kind: 'where', file, line: 382, column: 35, text: 'done' },
  /* 110 */ { kind: 'where', file, line: 383, column: 34, text: 'done' },
  /* 111 */ { kind: 'where', file, line: 385, column: 28, text: 'from in keys(reports)' },
  /* 112 */ { kind: 'assign', file, line: 386, column: 9, text: 'reports[from].quorate := now', field: 'reports' },
  /* 113 */ { kind: 'assign', file, line: 390, column: 9, text: 'replica.cluster.cib.now := now', field: 'replica' },
  /* 114 */ { kind: 'if', file, line: 391, column: 12, text: 'inFlight(steps) == []' },
  /* 115 */ { kind: 'assign', file, line: 391, column: 36, text: 'stale := true', field: 'stale' },
  /* 116 */ { kind: 'assign', file, line: 394, column: 9, text: 'waits := false', field: 'waits' },
  /* 117 */ { kind: 'assign', file, line: 395, column: 9, text: 'fresh := false', field: 'fresh' },
  /* 118 */ { kind: 'when', file, line: 455, column: 10, text: 'self == min(members)', reason: 'the first member says it' },
  /* 119 */ { kind: 'when', file, line: 461, column: 10, text: 'members != {} and self == min(members)', reason: 'the first member says it' },
  /* 120 */ { kind: 'assign', file, line: 472, column: 9, text: 'own := forgotten(own, resource)', field: 'own' },
  /* 121 */ { kind: 'assign', file, line: 475, column: 9, text: 'steps := { id: s for id, s in steps where not monitors(s, resource) }', field: 'steps' },
  /* 122 */ { kind: 'assign', file, line: 476, column: 9, text: 'stale := true', field: 'stale' },
  /* 123 */ { kind: 'where', file, line: 478, column: 33, text: 'node not in members' },
  /* 124 */ { kind: 'if', file, line: 484, column: 8, text: 'not (order is SetTicket(_, _, _) or order is LeaseTicket(_, _, _))' },
  /* 125 */ { kind: 'if', file, line: 500, column: 8, text: 'tickets != replica.cluster.cib.tickets' },
  /* 126 */ { kind: 'assign', file, line: 500, column: 49, text: 'stale := true', field: 'stale' },
  /* 127 */ { kind: 'assign', file, line: 501, column: 5, text: 'replica.cluster.cib.tickets := tickets', field: 'replica' },
  /* 128 */ { kind: 'if', file, line: 502, column: 8, text: 'phase == Acting' },
  /* 129 */ { kind: 'if', file, line: 507, column: 8, text: 'phase == Acting' },
  /* 130 */ { kind: 'when', file, line: 540, column: 10, text: 'order == Retire', reason: 'it is for replication' },
  /* 131 */ { kind: 'if', file, line: 559, column: 8, text: 'phase == Acting and underWay()' },
  /* 132 */ { kind: 'when', file, line: 568, column: 10, text: 'id == farewell', reason: 'it is for the host' },
  /* 133 */ { kind: 'when', file, line: 679, column: 10, text: 'job.interval == 0 or isNews(own, job, ending)', reason: 'a recurring operation finds what it did before' },
  /* 134 */ { kind: 'assign', file, line: 680, column: 5, text: 'own := after(own, job, ending)', field: 'own' },
  /* 135 */ { kind: 'if', file, line: 686, column: 8, text: 'done and action != "on"' },
  /* 136 */ { kind: 'assign', file, line: 686, column: 34, text: 'fenced := fenced + { node }', field: 'fenced' },
]

const rules: Rules<ControllerConfig, ControllerState> = {
  state: [
    { name: 'seen', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: true },
    { name: 'replica', shape: ReplicaShape, durable: false },
    { name: 'asOf', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'ring', shape: RingShape, durable: false },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'quorate', shape: { kind: 'bool' }, durable: false },
    { name: 'fresh', shape: { kind: 'bool' }, durable: false },
    { name: 'since', shape: { kind: 'int' }, durable: false },
    { name: 'own', shape: OwnShape, durable: false },
    { name: 'inherited', shape: { kind: 'map', key: JobShape, of: { kind: 'bool' } }, durable: false },
    { name: 'reports', shape: { kind: 'map', key: { kind: 'node' }, of: ReportShape }, durable: false },
    { name: 'fenced', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'released', shape: { kind: 'bool' }, durable: false },
    { name: 'steps', shape: { kind: 'map', key: { kind: 'int' }, of: StepShape }, durable: false, phases: ['Acting'] },
    { name: 'stale', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    { name: 'partial', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    { name: 'waits', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    {
      name: 'delays',
      shape: { kind: 'map', key: { kind: 'int' }, of: { kind: 'int' } },
      durable: false,
      phases: ['Acting'],
    },
    { name: 'barred', shape: { kind: 'set', of: { kind: 'text' } }, durable: false, phases: ['Acting'] },
    {
      name: 'fencing',
      shape: { kind: 'map', key: { kind: 'node' }, of: RequestShape },
      durable: false,
      phases: ['Acting'],
    },
    {
      name: 'vacant',
      shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'bool' } },
      durable: false,
      phases: ['Acting'],
    },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ControllerState, Open<ControllerState>>(before, write),
}

/** spec/cluster.mu:184 */
export const Controller: Machine<ControllerConfig, ControllerState, {
  hears: Inherited
    | Loaded
    | Transitional
    | Regular
    | Synchronized
    | QuorumChanged
    | Announced
    | Clock
    | ShareNodelist
    | Obey
    | TicketsAre
    | Reconfigured
    | Ask
    | Answer
    | Finished
    | FencingOver,
  emits: Execute
    | Serving
    | FencedAlive
    | Drain
    | RosterIs
    | FencingNeeded
    | TicketStopped
    | Planned
    | CancelRecurring
    | Ask
    | FirstCib
    | Announce
    | NodelistShared
    | ShutdownEscalated,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Controller',
  module: 'cluster',
  hash: '38f9980a9a6c79932231b5c74d73b6824ccdced5b1bf2d849dd850f99145ec61',
  config: settingsOfController.fields,
  phases: ['Waiting', 'Acting'],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'enough', tag: true, fields: [] },
    { kind: 'record', name: 'escalation', tag: true, fields: [] },
  ],
  receives: [],
  hears: [
    InheritedShape,
    LoadedShape,
    TransitionalShape,
    RegularShape,
    SynchronizedShape,
    QuorumChangedShape,
    AnnouncedShape,
    ClockShape,
    ShareNodelistShape,
    ObeyShape,
    TicketsAreShape,
    ReconfiguredShape,
    AskShape,
    AnswerShape,
    FinishedShape,
    FencingOverShape,
  ],
  sends: [],
  emits: [
    ExecuteShape,
    ServingShape,
    FencedAliveShape,
    DrainShape,
    RosterIsShape,
    FencingNeededShape,
    TicketStoppedShape,
    PlannedShape,
    CancelRecurringShape,
    AskShape,
    FirstCibShape,
    AnnounceShape,
    NodelistSharedShape,
    ShutdownEscalatedShape,
  ],
  sites,
  configure: (self, given) => configure(settingsOfController, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy, settle),
}
