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
  given,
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
import { type FenceEvent, FenceEventShape } from './cluster/fence-events.ts'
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
  cleaned,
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
  withoutDoubtfulStarts,
} from './cluster/steps.ts'
import {
  afterOpposites,
  assumingActive,
  handsOver,
  overdue,
  underDeadman,
  urgentSteps,
  vacated,
} from './cluster/ticket-loss.ts'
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

/** A point of the order: a ring, and how many events it has had. (spec/cluster.mu:55) */
export type Place = Rec & { readonly ring: Ring; readonly index: number }

/**
 * `source` is the CIB as it was written, for whoever runs agents; `hosts` says which node of the ring is which of the CIB.
 * (spec/cluster.mu:58)
 */
export type Cluster = Rec & { readonly source: string; readonly cib: Cib; readonly hosts: SortedMap<NodeId, number> }

/** With its status. (spec/cluster.mu:60) */
export type Replica = Rec & { readonly place: Place; readonly cluster: Cluster }

/**
 * Without status, as it is stored. `standby` was set by command. `defined`: when the parameters of a resource last changed.
 * `imported`: the revision that was taken from a release which kept no lineage. (spec/cluster.mu:63)
 */
export type Configuration = Rec & {
  readonly cluster: Cluster
  readonly lineage: List<Revision>
  readonly standby: SortedMap<NodeId, boolean>
  readonly defined: SortedMap<string, Revision>
  readonly imported: Revision | null
}

/** spec/cluster.mu:70 */
export type Grant = Rec & { readonly place: Place; readonly standby: boolean; readonly leased: boolean }

/**
 * What a member reports on a new ring. `fresh`: it has not been in a cluster since it started. `departed`: it has shut down but for
 * its exit. `panics`: its cluster has had quorum. `since`: its first ring with others, which tells its incarnations apart.
 * `unprobed`: what it has inherited, until that is probed. (spec/cluster.mu:75)
 */
export type Report = Rec & {
  readonly quorate: boolean
  readonly fresh: boolean
  readonly departed: boolean
  readonly since: number
  readonly panics: boolean
  readonly now: number
  readonly own: Own
  readonly cleanups: SortedSet<string>
  readonly unprobed: SortedSet<Job>
  readonly absences: SortedMap<NodeId, Absence>
  readonly seen: SortedMap<NodeId, number>
}

/** A request to the cluster. (spec/cluster.mu:90) */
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
  | Rec & { readonly kind: 'Fence'; readonly node: NodeId; readonly action: string }
  | Rec & { readonly kind: 'Retire' }
  | Rec & { readonly kind: 'Barrier' }

/** What members send each other, in the ring's order. (spec/cluster.mu:108) */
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
  | Rec & { readonly kind: 'FencingEnded'; readonly event: FenceEvent }
  | Rec & { readonly kind: 'KnowsFencings'; readonly events: SortedSet<FenceEvent> }
  | Rec & { readonly kind: 'Heartbeat'; readonly ring: Ring; readonly deadline: number | null }
  | Rec & { readonly kind: 'HeartbeatAck'; readonly ring: Ring; readonly node: NodeId }
  | Rec & { readonly kind: 'AwaitsReset'; readonly ring: Ring; readonly node: NodeId; readonly time: number }
  | Rec & { readonly kind: 'Waited'; readonly ring: Ring; readonly node: NodeId }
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

/** spec/cluster.mu:138 */
export type Announce = Rec & { readonly kind: 'Announce'; readonly word: CibWord }

/** spec/cluster.mu:139 */
export type Announced = Rec & { readonly kind: 'Announced'; readonly word: CibWord; readonly from: NodeId }

/**
 * Run this, and end a recurring operation of the same resource if it is in the way of a stop or a demotion. And back. The task
 * `settle` is a stop of what is stopped already; no other node hears of it. (spec/cluster.mu:145)
 */
export type Run = Rec & { readonly kind: 'Run'; readonly job: Job; readonly notice: Notice | null }

/** spec/cluster.mu:146 */
export type Ended = Rec & { readonly kind: 'Ended'; readonly job: Job; readonly ending: Ending }

/** Before a stop has ended: its agent asks for settling stops. (spec/cluster.mu:148) */
export type Settles = Rec & { readonly kind: 'Settles'; readonly job: Job }

/**
 * At the start: probes for what the last daemon may have left active; with true, under other parameters than the stored CIB has.
 * (spec/cluster.mu:150)
 */
export type Inherited = Rec & { readonly kind: 'Inherited'; readonly probes: SortedMap<Job, boolean> }

/**
 * A request, with a number above 0. It is `done` when all members have applied it, and is repeated on each new ring until it is answered
 * or withdrawn. (spec/cluster.mu:153)
 */
export type Ask = Rec & { readonly kind: 'Ask'; readonly id: number; readonly order: Order }

/** spec/cluster.mu:154 */
export type Answer = Rec & { readonly kind: 'Answer'; readonly id: number; readonly done: boolean }

/** spec/cluster.mu:155 */
export type Withdraw = Rec & { readonly kind: 'Withdraw'; readonly id: number }

/** Now and then: the time in seconds, so that failures expire. (spec/cluster.mu:157) */
export type Clock = Rec & { readonly kind: 'Clock'; readonly now: number }

/**
 * This node may exit. Unless it has shut down cleanly, one of the next two comes before.
 * (spec/cluster.mu:159)
 */
export type Released = Rec & { readonly kind: 'Released' }

/** spec/cluster.mu:160 */
export type ShutdownEscalated = Rec & { readonly kind: 'ShutdownEscalated' }

/** spec/cluster.mu:161 */
export type FencedAlive = Rec & { readonly kind: 'FencedAlive' }

/** After a revocation or standby: nothing in this site is active that needs the ticket. (spec/cluster.mu:163) */
export type TicketStopped = Rec & { readonly kind: 'TicketStopped'; readonly ticket: string }

/**
 * With replication. `Synchronized`: all members of a new ring have this configuration. `Serving`: and the same status.
 * (spec/cluster.mu:168)
 */
export type FirstCib = Rec & { readonly kind: 'FirstCib'; readonly cluster: Cluster }

/** spec/cluster.mu:169 */
export type Loaded = Rec & { readonly kind: 'Loaded'; readonly cluster: Cluster }

/** spec/cluster.mu:170 */
export type Synchronized = Rec & {
  readonly kind: 'Synchronized'
  readonly cluster: Cluster
  readonly changed: SortedSet<string>
}

/** spec/cluster.mu:171 */
export type Serving = Rec & { readonly kind: 'Serving'; readonly quorate: boolean }

/** spec/cluster.mu:172 */
export type Reconfigured = Rec & {
  readonly kind: 'Reconfigured'
  readonly cluster: Cluster
  readonly changed: SortedSet<string>
}

/** spec/cluster.mu:173 */
export type Obey = Rec & { readonly kind: 'Obey'; readonly order: Order; readonly from: NodeId }

/** From the leases: what is granted; with true, on standby. (spec/cluster.mu:175) */
export type TicketsAre = Rec & { readonly kind: 'TicketsAre'; readonly tickets: SortedMap<string, boolean> }

/** To the fence scheduler: all fencing that the transition waits for. (spec/cluster.mu:177) */
export type FencingNeeded = Rec & { readonly kind: 'FencingNeeded'; readonly requests: SortedMap<NodeId, Request> }

/** spec/cluster.mu:178 */
export type FencingOrdered = Rec & {
  readonly kind: 'FencingOrdered'
  readonly node: NodeId
  readonly request: Request
  readonly origin: NodeId
}

/**
 * To the watchdog: this node has shut down but for its exit. `vacant`: it leaves nothing running.
 * (spec/cluster.mu:180)
 */
export type Departing = Rec & { readonly kind: 'Departing'; readonly vacant: boolean }

/**
 * With the executor. `host` is this node in the transition, `action` one of its actions, or -1 for an inherited probe. `cluster` is what it was computed
 * from: another configuration may follow in the same step. (spec/cluster.mu:183)
 */
export type Planned = Rec & {
  readonly kind: 'Planned'
  readonly transition: Transition
  readonly host: number
  readonly cluster: Cluster
}

/** spec/cluster.mu:184 */
export type Execute = Rec & { readonly kind: 'Execute'; readonly job: Job; readonly action: number }

/** spec/cluster.mu:185 */
export type CancelRecurring = Rec & { readonly kind: 'CancelRecurring'; readonly job: Job }

/** spec/cluster.mu:186 */
export type Finished = Rec & { readonly kind: 'Finished'; readonly job: Job; readonly ending: Ending }

/** spec/cluster.mu:187 */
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
    { name: 'cleanups', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'unprobed', shape: { kind: 'set', of: JobShape } },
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
    { name: 'Fence', fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'action', shape: { kind: 'text' } }] },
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
    { name: 'FencingEnded', fields: [{ name: 'event', shape: FenceEventShape }] },
    { name: 'KnowsFencings', fields: [{ name: 'events', shape: { kind: 'set', of: FenceEventShape } }] },
    {
      name: 'Heartbeat',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'deadline', shape: { kind: 'option', of: { kind: 'duration' } } },
      ],
    },
    { name: 'HeartbeatAck', fields: [{ name: 'ring', shape: RingShape }, { name: 'node', shape: { kind: 'node' } }] },
    {
      name: 'AwaitsReset',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'node', shape: { kind: 'node' } },
        { name: 'time', shape: { kind: 'duration' } },
      ],
    },
    { name: 'Waited', fields: [{ name: 'ring', shape: RingShape }, { name: 'node', shape: { kind: 'node' } }] },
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

export const FencingOrderedShape: RecordShape = {
  kind: 'record',
  name: 'FencingOrdered',
  tag: true,
  fields: [
    { name: 'node', shape: { kind: 'node' } },
    { name: 'request', shape: RequestShape },
    { name: 'origin', shape: { kind: 'node' } },
  ],
}

export const DepartingShape: RecordShape = {
  kind: 'record',
  name: 'Departing',
  tag: true,
  fields: [{ name: 'vacant', shape: { kind: 'bool' } }],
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
const Report$ = maker<Report>(
  'quorate',
  'fresh',
  'departed',
  'since',
  'panics',
  'now',
  'own',
  'cleanups',
  'unprobed',
  'absences',
  'seen',
)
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
const FencingOrdered$ = maker<FencingOrdered>('kind', 'node', 'request', 'origin')
const RosterIs$ = maker<RosterIs>('kind', 'roster')
const FencingNeeded$ = maker<FencingNeeded>('kind', 'requests')
const TicketStopped$ = maker<TicketStopped>('kind', 'ticket')
const Planned$ = maker<Planned>('kind', 'transition', 'host', 'cluster')
const CancelRecurring$ = maker<CancelRecurring>('kind', 'job')
const Departing$ = maker<Departing>('kind', 'vacant')
const Barrier$ = maker<Order>('kind')
const Ask$ = maker<Ask>('kind', 'id', 'order')
const Request$ = maker<Request>('name', 'action', 'timeout', 'delay', 'barred', 'succeeded')

/** The number of the request by which a node makes sure that all know of its clean shutdown. */
export const farewell: number = 0

/** spec/cluster.mu:189 */
export function earlier(one: Place, other: Place): boolean {
  return one.ring.seq !== other.ring.seq
    ? one.ring.seq < other.ring.seq
    : one.ring.rep !== other.ring.rep ? one.ring.rep < other.ring.rep : one.index < other.index
}

/** spec/cluster.mu:197 */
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
  /** Resources to be probed again by the next transition. */
  readonly cleanups: SortedSet<string>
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
    cleanups: emptySet<string>(),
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
    cleanups: state.cleanups,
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

/** spec/cluster.mu:271 */
function onStart(x: ControllerWork): void {
  const { config } = x
  x.emit(FirstCib$({ kind: 'FirstCib', cluster: config.initial }))
}

/** spec/cluster.mu:272 */
function onInherited(x: ControllerWork, { probes }: Inherited): void {
  const { state } = x
  state.inherited = x.wrote(91, probes)
}

/** spec/cluster.mu:273 */
function onLoaded(x: ControllerWork, { cluster }: Loaded): void {
  const { state } = x
  state.replica = x.wrote(92, alter(state.replica, { cluster }))
}

/** What is delivered from here on may have gaps. (spec/cluster.mu:278) */
function onTransitional(x: ControllerWork): void {
  const { state } = x
  suspend(x)
  state.members = x.wrote(93, emptySet<NodeId>())
}

/** spec/cluster.mu:282 */
function onRegular(x: ControllerWork, { ring: installed, members: all }: Regular): void {
  const { state } = x
  suspend(x)
  state.ring = x.wrote(94, installed)
  state.members = x.wrote(95, all)
}

/** spec/cluster.mu:293 */
function onSynchronized(x: ControllerWork, { cluster, changed }: Synchronized): void {
  const { state } = x
  configureOfController(x, cluster, changed)
  if (!x.asked(96, size(state.members) !== 0)) return x.refuse(96) // the ring has ended
  probeInherited(x)
  if (x.asked(97, state.since === 0 && size(state.members) > 1)) {
    state.since = x.wrote(98, state.ring.seq)
  }
  state.seen = x.wrote(
    99,
    merge(state.seen, mapOf<NodeId, number>(state.members.items.map(n => [n, state.ring.seq] as const))),
  )
  for (const h of keepKeys(cluster.hosts, state.fenced).values) {
    state.replica = x.wrote(
      100,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, {
          cib: alter(state.replica.cluster.cib, {
            nodes: replaceAt(
              state.replica.cluster.cib.nodes,
              h,
              down(itemAt(state.replica.cluster.cib.nodes, h, '300:44')),
              '300:7',
            ),
          }),
        }),
      }),
    )
  }
  state.fenced = x.wrote(101, emptySet<NodeId>())
  const cib = state.replica.cluster.cib
  const absences = mapOf<NodeId, Absence>(
    pairs(dropKeys(cluster.hosts, state.members)).filter(
      ([n2, h2]) => itemAt(cib.nodes, h2, '307:13').peer !== null
    ).map(([n2, h2]) => [n2, absenceOf(itemAt(cib.nodes, h2, '305:20'), get(state.asOf, n2) ?? 0)] as const),
  )
  const report = Report$({
    quorate: state.quorate,
    fresh: state.fresh,
    departed: state.released,
    since: state.since,
    panics: cib.panics,
    now: cib.now,
    own: state.own,
    cleanups: state.cleanups,
    unprobed: keysOf(state.inherited),
    absences,
    seen: dropKeys(state.seen, state.members),
  })
  x.emit(Announce$({ kind: 'Announce', word: Brings$({ kind: 'Brings', ring: state.ring, report }) }))
}

/** spec/cluster.mu:336 */
function onQuorumChanged(x: ControllerWork, { quorate: now }: QuorumChanged): void {
  const { self, state } = x
  if (!x.asked(102, now !== state.quorate)) return x.refuse(102) // it is as it was
  state.quorate = x.wrote(103, now)
  if (x.asked(104, has(keysOf(state.reports), self))) {
    x.emit(Announce$({ kind: 'Announce', word: HasQuorum$({ kind: 'HasQuorum', now }) }))
  }
}

/** spec/cluster.mu:342 */
function onAnnouncedInWaiting(x: ControllerWork, { word, from: from2 }: Announced): void {
  const { self, state } = x
  matched: {
    if (word.kind === 'Brings') {
      const { ring: theirs, report } = word
      if (x.asked(105, same(theirs, state.ring) && has(state.members, from2))) {
        state.reports = x.wrote(106, put(state.reports, from2, report))
        if (x.asked(107, from2 === self && report.quorate !== state.quorate)) {
          x.emit(Announce$({ kind: 'Announce', word: HasQuorum$({ kind: 'HasQuorum', now: state.quorate }) }))
        }
        if (x.asked(108, subset(state.members, keysOf(state.reports)))) {
          begin(x)
        }
        break matched
      }
    }
    if (word.kind === 'HasQuorum') {
      const { now } = word
      if (x.asked(109, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          110,
          put(state.reports, from2, alter(valueAt(state.reports, from2, '349:53'), { quorate: now })),
        )
        break matched
      }
    }
    if (word.kind === 'Ran') {
      const { job, ending } = word
      if (x.asked(111, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          112,
          put(
            state.reports,
            from2,
            alter(valueAt(state.reports, from2, '350:55'), {
              own: after(x, valueAt(state.reports, from2, '350:82').own, job, ending),
            }),
          ),
        )
        break matched
      }
    }
    if (word.kind === 'Fenced') {
      const { node, done: done2 } = word
      if (x.asked(113, done2 && has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          114,
          put(
            state.reports,
            from2,
            alter(valueAt(state.reports, from2, '352:9'), {
              absences: put(
                valueAt(state.reports, from2, '352:9').absences,
                node,
                Absence$({
                  seq: get(valueAt(state.reports, from2, '352:58').seen, node) ?? 0,
                  clean: true,
                  active: List.of<History>(),
                }),
              ),
            }),
          ),
        )
        if (x.asked(115, from2 === self)) {
          state.fenced = x.wrote(116, without(state.fenced, setOf<NodeId>([node])))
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

/** spec/cluster.mu:412 */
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
      if (x.asked(117, done2)) {
        fencedAt(x, node)
        break matched
      }
    }
    if (word.kind === 'Unfenced') {
      const { node: node2, done: done3 } = word
      if (x.asked(118, done3)) {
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
      if (x.asked(119, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          120,
          put(state.reports, from2, alter(valueAt(state.reports, from2, '419:9'), { quorate: now })),
        )
        recount(x)
        break matched
      }
    }
    if (word.kind === 'Ticks') {
      const { now: now2 } = word
      state.replica = x.wrote(
        121,
        alter(state.replica, {
          cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { now: now2 }) }),
        }),
      )
      if (x.asked(122, size(inFlight(state.steps)) === 0)) {
        state.stale = x.wrote(123, true)
      }
      break matched
    }
    if (word.kind === 'Enough') {
      state.waits = x.wrote(124, false)
      state.fresh = x.wrote(125, false)
      break matched
    }
    {
      return
      break matched
    }
  }
  go(x)
}

/** spec/cluster.mu:487 */
function onEnough(x: ControllerWork): void {
  const { self, state } = x
  if (!x.asked(126, self === min(state.members, '488:18'))) return x.refuse(126) // the first member says it
  x.emit(Announce$({ kind: 'Announce', word: Enough$({ kind: 'Enough' }) }))
}

/** spec/cluster.mu:493 */
function onClock(x: ControllerWork, { now }: Clock): void {
  const { self, state } = x
  // the first member says it
  if (!x.asked(127, size(state.members) !== 0 && self === min(state.members, '494:36'))) return x.refuse(127)
  x.emit(Announce$({ kind: 'Announce', word: Ticks$({ kind: 'Ticks', now }) }))
}

/** spec/cluster.mu:497 */
function onShareNodelist(x: ControllerWork, { snapshot }: ShareNodelist): void {
  x.emit(Announce$({ kind: 'Announce', word: Lists$({ kind: 'Lists', snapshot }) }))
}

/** spec/cluster.mu:501 */
function onObey(x: ControllerWork, { order, from: from2 }: Obey): void {
  const { state } = x
  matched: {
    if (order.kind === 'Retire') {
      retire(x, from2)
      break matched
    }
    if (order.kind === 'CleanUp') {
      const { resource } = order
      state.own = x.wrote(128, forgiven(state.own, resource))
      for (const h of keepKeys(state.replica.cluster.hosts, state.members).values) {
        learn(x, h, forgiven(known(x, h), resource))
      }
      state.cleanups = x.wrote(129, union(state.cleanups, setOf<string>([resource])))
      state.stale = x.wrote(130, true)
      break matched
    }
    if (order.kind === 'ConfirmFenced') {
      const { node } = order
      if (x.asked(131, !has(state.members, node))) {
        fencedAt(x, node)
        break matched
      }
    }
    if (order.kind === 'Fence') {
      const { node: node2, action } = order
      if (x.asked(132, has(keysOf(state.replica.cluster.hosts), node2))) {
        orderFencing(x, node2, action, from2)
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
  if (x.asked(133, !(order.kind === 'SetTicket' || order.kind === 'LeaseTicket'))) {
    go(x)
  }
}

/** spec/cluster.mu:547 */
function onTicketsAre(x: ControllerWork, { tickets }: TicketsAre): void {
  const { state } = x
  if (x.asked(134, !same(tickets, state.replica.cluster.cib.tickets))) {
    state.stale = x.wrote(135, true)
  }
  state.replica = x.wrote(
    136,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { tickets }) }),
    }),
  )
  if (x.asked(137, state.phase === 'Acting')) {
    go(x)
  }
}

/** spec/cluster.mu:553 */
function onReconfigured(x: ControllerWork, { cluster, changed }: Reconfigured): void {
  const { state } = x
  configureOfController(x, cluster, changed)
  if (!x.asked(138, state.phase === 'Acting')) return x.refuse(138) // only a ring that serves changes it
  for (const [n, h] of pairs(keepKeys(cluster.hosts, keysOf(state.reports)))) {
    for (const job of only(
      valueAt(state.reports, n, '558:31').unprobed,
      j => has(changed, j.name) || !isConfigured(j, cluster.cib),
    ).items) {
      state.reports = x.wrote(
        139,
        put(
          state.reports,
          n,
          alter(valueAt(state.reports, n, '559:9'), {
            unprobed: without(valueAt(state.reports, n, '559:32').unprobed, setOf<Job>([job])),
          }),
        ),
      )
      learn(x, h, outdated(begun(known(x, h), job), setOf<string>([job.name])))
    }
  }
  probeInherited(x)
  go(x)
}

/** spec/cluster.mu:596 */
function onAsk(x: ControllerWork, { order }: Ask): void {
  const { config, state } = x
  if (!x.asked(140, same(order, Retire$({ kind: 'Retire' })))) return x.refuse(140) // it is for replication
  x.arm(escalation, delay(size(activeIn(state.own)) === 0 ? config.parting : patience(x), '598:5'))
}

/** Only a shutdown that is blocked is given up. Actions have their own timeouts. (spec/cluster.mu:615) */
function onEscalation(x: ControllerWork): void {
  const { config, state } = x
  if (x.asked(141, state.phase === 'Acting' && underWay(x))) {
    x.arm(escalation, config.parting)
  } else {
    x.emit(ShutdownEscalated$({ kind: 'ShutdownEscalated' }))
    x.emit(Drain$({ kind: 'Drain' }))
  }
}

/** spec/cluster.mu:624 */
function onAnswer(x: ControllerWork, { id }: Answer): void {
  if (!x.asked(142, id === farewell)) return x.refuse(142) // it is for the host
  x.cancel(escalation)
  x.emit(Drain$({ kind: 'Drain' }))
}

/** spec/cluster.mu:744 */
function onFinished(x: ControllerWork, { job, ending }: Finished): void {
  const { state } = x
  // a recurring operation finds what it did before
  if (!x.asked(143, job.interval === 0 || isNews(state.own, job, ending))) return x.refuse(143)
  state.own = x.wrote(144, after(x, state.own, job, ending))
  x.emit(Announce$({ kind: 'Announce', word: Ran$({ kind: 'Ran', job, ending }) }))
}

/** To fence a member ends the ring, so the announcement may come too late for it. (spec/cluster.mu:751) */
function onFencingOver(x: ControllerWork, { node, action, done: done2 }: FencingOver): void {
  const { state } = x
  if (x.asked(145, done2 && action !== 'on')) {
    state.fenced = x.wrote(146, union(state.fenced, setOf<NodeId>([node])))
  }
}

/** spec/cluster.mu:287 */
function suspend(x: ControllerWork): void {
  const { state } = x
  x.become(0, 'Waiting')
  state.reports = x.wrote(1, emptyMap<NodeId, Report>())
  x.cancel(enough)
}

/**
 * The scheduler probes what is configured, as it is configured now. It would miss what was removed or changed while no daemon ran.
 * (spec/cluster.mu:326)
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

/** spec/cluster.mu:360 */
function begin(x: ControllerWork): void {
  const { config, state } = x
  x.become(5, 'Acting')
  let cib: Cib = state.replica.cluster.cib
  for (const [n, h] of pairs(state.replica.cluster.hosts)) {
    if (x.asked(6, has(state.members, n))) {
      const node = present(itemAt(cib.nodes, h, '365:28'), valueAt(state.reports, n, '365:42').own)
      cib = alter(cib, {
        nodes: replaceAt(cib.nodes, h, valueAt(state.reports, n, '366:28').departed ? departed(node) : node, '366:9'),
      })
    } else {
      state.seen = x.wrote(
        7,
        put(state.seen, n, max(new List<number>(state.reports.values.map(r => get(r.seen, n) ?? 0)), '368:20')),
      )
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          accounted(
            itemAt(cib.nodes, h, '370:11'),
            new List<Absence>(
              state.reports.values.filter(r2 => has(keysOf(r2.absences), n)).map(
                r2 => valueAt(r2.absences, n, '371:12')
              ),
            ),
            valueAt(state.seen, n, '372:11'),
          ),
          '369:9',
        ),
      })
    }
  }
  state.asOf = x.wrote(8, state.seen)
  for (const r3 of state.reports.values) {
    state.cleanups = x.wrote(9, union(state.cleanups, r3.cleanups))
  }
  cib = alter(cib, { now: maxOf(state.reports.values, r4 => r4.now, [], '378:16') })
  cib = alter(cib, { panics: state.reports.values.some(r5 => r5.panics) })
  cib = alter(cib, { coordinator: get(state.replica.cluster.hosts, min(state.members, '380:51')) })
  state.replica = x.wrote(
    10,
    Replica$({ place: Place$({ ring: state.ring, index: 0 }), cluster: alter(state.replica.cluster, { cib }) }),
  )
  state.waits = x.wrote(
    11,
    state.reports.values.every(r6 => r6.fresh) && !subset(keysOf(state.replica.cluster.hosts), state.members),
  )
  if (x.asked(12, state.waits)) {
    x.arm(enough, config.joining)
  } else {
    state.fresh = x.wrote(13, false)
  }
  state.reports = x.wrote(
    14,
    mapValues(state.reports, (r7, n2) => spent(r7, has(keysOf(state.replica.cluster.hosts), n2))),
  )
  recount(x)
  go(x)
}

/** spec/cluster.mu:403 */
function recount(x: ControllerWork): void {
  const { state } = x
  state.replica = x.wrote(
    15,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { quorate: quorum(x) }) }),
    }),
  )
  if (x.asked(16, quorum(x))) {
    state.replica = x.wrote(
      17,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { panics: true }) }),
      }),
    )
  }
  state.stale = x.wrote(18, true)
  x.emit(Serving$({ kind: 'Serving', quorate: quorum(x) }))
}

/** spec/cluster.mu:436 */
function learn(x: ControllerWork, host: number, now: Own): void {
  const { state } = x
  state.replica = x.wrote(
    19,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            host,
            updated(itemAt(state.replica.cluster.cib.nodes, host, '439:50'), now),
            '439:7',
          ),
        }),
      }),
    }),
  )
}

/** spec/cluster.mu:441 */
function ranAt(x: ControllerWork, from2: NodeId, job: Job, ending: Ending): void {
  const { state } = x
  const h = get(state.replica.cluster.hosts, from2)
  if (h === null) {
    if (x.asked(20, has(keysOf(state.reports), from2))) {
      state.reports = x.wrote(
        21,
        put(
          state.reports,
          from2,
          alter(valueAt(state.reports, from2, '444:9'), {
            own: after(x, valueAt(state.reports, from2, '444:36').own, job, ending),
          }),
        ),
      )
    }
  } else {
    learn(x, h, after(x, known(x, h), job, ending))
    state.replica = x.wrote(
      22,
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
    state.steps = x.wrote(23, dropKeys(state.steps, mine))
    // its result is not recorded, so another transition would only repeat it
    if (!x.asked(24, job.task !== 'notify')) return
    if (x.asked(25, size(mine) === 0 || failed(job, ending) || isProbe(job) && ending.code !== job.expected)) {
      state.stale = x.wrote(26, true)
    }
  }
}

/** spec/cluster.mu:460 */
function fencedAt(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  state.fenced = x.wrote(27, without(state.fenced, setOf<NodeId>([node])))
  if (!x.asked(28, has(keysOf(state.replica.cluster.hosts), node))) return // it has no part in this
  const h = valueAt(state.replica.cluster.hosts, node, '463:13')
  state.replica = x.wrote(
    29,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            h,
            down(itemAt(state.replica.cluster.cib.nodes, h, '464:42')),
            '464:5',
          ),
        }),
      }),
    }),
  )
  const over = setOf<number>(pairs(state.steps).filter(([id, s]) => s.begun && hostOf(s) === h).map(([id, s]) => id))
  if (x.asked(30, has(state.members, node) || size(over) === 0)) {
    state.stale = x.wrote(31, true)
  }
  state.steps = x.wrote(32, dropKeys(state.steps, over))
  fence(x, dropKeys(state.fencing, setOf<NodeId>([node])))
  if (x.asked(33, node === self)) {
    x.emit(FencedAlive$({ kind: 'FencedAlive' }))
    x.emit(Drain$({ kind: 'Drain' }))
  }
}

/** spec/cluster.mu:477 */
function unfencedAt(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  // nobody waits for it
  if (!x.asked(
    34,
    has(keysOf(state.fencing), node) &&
      valueAt(state.fencing, node, '478:36').action === 'on' &&
      has(keysOf(state.replica.cluster.hosts), node),
  )) return
  const h = valueAt(state.replica.cluster.hosts, node, '480:13')
  state.steps = x.wrote(
    35,
    keepPairs(state.steps, (id, s) => !s.begun || !same(s.deed, Fences$({ kind: 'Fences', host: h, action: 'on' }))),
  )
  fence(x, dropKeys(state.fencing, setOf<NodeId>([node])))
  learn(x, h, unfenced(known(x, h)))
  if (x.asked(36, node === self)) {
    state.own = x.wrote(37, unfenced(state.own))
  }
}

/** There may be no transition yet, or a stale one, to say which devices are barred. (spec/cluster.mu:522) */
function orderFencing(x: ControllerWork, node: NodeId, action: string, origin: NodeId): void {
  const { state } = x
  const unusable = given(
    place(x),
    it =>
      it !== null
        ? barredOn(decided(state.replica.cluster.cib).work, it)
        : setOf<string>(state.replica.cluster.cib.resources.items.map(r => r.name)),
  )
  const request = alter(requestFor(x, valueAt(state.replica.cluster.hosts, node, '527:30'), action), {
    delay: 0,
    barred: unusable,
  })
  x.emit(FencingOrdered$({ kind: 'FencingOrdered', node, request, origin }))
}

/**
 * History is erased only when the probes can follow at once. Meanwhile a resource could be removed or changed, and never be found.
 * (spec/cluster.mu:532)
 */
function eraseHistories(x: ControllerWork): void {
  const { state } = x
  const cib = state.replica.cluster.cib
  state.own = x.wrote(38, cleaned(state.own, state.cleanups, underDeadman(cib), cib))
  for (const h of keepKeys(state.replica.cluster.hosts, state.members).values) {
    learn(x, h, cleaned(known(x, h), state.cleanups, underDeadman(cib), cib))
  }
  state.cleanups = x.wrote(39, emptySet<string>())
}

/** spec/cluster.mu:541 */
function watch(x: ControllerWork, ticket: string, leaving: boolean): void {
  const { state } = x
  if (!x.asked(40, leaving !== has(keysOf(state.vacant), ticket))) return // it is as it was
  state.vacant = x.wrote(
    41,
    leaving
      ? merge(state.vacant, mapOf<string, boolean>([[ticket, false]]))
      : dropKeys(state.vacant, setOf<string>([ticket])),
  )
  state.stale = x.wrote(42, true)
}

/**
 * Another configuration under the present status. It may have other nodes, or have them in other places.
 * (spec/cluster.mu:568)
 */
function configureOfController(x: ControllerWork, given2: Cluster, changed: SortedSet<string>): void {
  const { self, state } = x
  state.own = x.wrote(43, outdated(state.own, changed))
  state.inherited = x.wrote(44, mapValues(state.inherited, (was, job) => was || has(changed, job.name)))
  const before2 = state.replica.cluster
  let cib: Cib = alter(given2.cib, {
    now: before2.cib.now,
    quorate: before2.cib.quorate,
    panics: before2.cib.panics,
    tickets: before2.cib.tickets,
  })
  for (const [n, h] of pairs(given2.hosts)) {
    if (x.asked(45, has(keysOf(before2.hosts), n))) {
      const old = itemAt(before2.cib.nodes, valueAt(before2.hosts, n, '580:36'), '580:19')
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          updated(alter(itemAt(cib.nodes, h, '581:33'), { peer: old.peer }), outdated(ownOf(old), changed)),
          '581:9',
        ),
      })
    } else if (x.asked(46, has(keysOf(state.reports), n))) {
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          present(itemAt(cib.nodes, h, '583:33'), valueAt(state.reports, n, '583:47').own),
          '583:9',
        ),
      })
    }
  }
  cib = alter(cib, { coordinator: get(given2.hosts, first(state.members) ?? self) })
  state.steps = x.wrote(
    47,
    carriedOver(
      state.steps,
      mapOf<number, number>(
        pairs(keepKeys(before2.hosts, keysOf(given2.hosts))).map(
          ([n2, h2]) => [h2, valueAt(given2.hosts, n2, '587:38')] as const
        ),
      ),
    ),
  )
  state.stale = x.wrote(48, true)
  state.replica = x.wrote(49, alter(state.replica, { cluster: alter(given2, { cib }) }))
}

/** spec/cluster.mu:601 */
function retire(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  const h = get(state.replica.cluster.hosts, node)
  if (h === null) {
    if (x.asked(50, node === self)) {
      x.emit(Drain$({ kind: 'Drain' }))
    }
  } else {
    learn(x, h, marked(known(x, h), 'shutdown', flag(true)))
    state.stale = x.wrote(51, true)
    if (!x.asked(52, node === self)) return // another node shuts down
    state.own = x.wrote(53, marked(state.own, 'shutdown', flag(true)))
    x.arm(escalation, delay(patience(x), '609:9'))
  }
}

/** spec/cluster.mu:632 */
function go(x: ControllerWork): void {
  const { state } = x
  state.replica = x.wrote(
    54,
    alter(state.replica, {
      place: alter(state.replica.place, { index: int(state.replica.place.index + 1, '633:28') }),
    }),
  )
  advance(x)
  if (x.asked(55, !underWay(x) && (state.partial || idle(x) && state.vacant.values.some(done2 => !done2)))) {
    state.stale = x.wrote(56, true)
    advance(x)
  }
  x.emit(RosterIs$({
    kind: 'RosterIs',
    roster: rosterOf(state.replica.cluster.cib, state.replica.cluster.hosts, state.members),
  }))
}

/**
 * An aborted transition is followed by another when its actions have ended. Fencing goes on across transitions.
 * (spec/cluster.mu:646)
 */
function advance(x: ControllerWork): void {
  const { state } = x
  if (!x.asked(57, !state.waits)) return // nodes may still come
  if (x.asked(58, state.stale && (!underWay(x) || overdue(state.replica.cluster.cib)))) {
    plan(x)
  }
  if (!x.asked(59, !state.stale)) return // actions are in flight
  let next: List<number> = ready(state.steps)
  for (let turn = 0; x.asked(60, size(next) !== 0); turn++) {
    round(turn, 10000, '651:5')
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
        ([n, h]) => [n, requestFor(x, h, valueAt(actions, h, '656:30'))] as const
      ),
    ),
  )
}

/** spec/cluster.mu:659 */
function fence(x: ControllerWork, requests: SortedMap<NodeId, Request>): void {
  const { state } = x
  if (!x.asked(61, !same(requests, state.fencing))) return // it goes on
  state.fencing = x.wrote(62, requests)
  x.emit(FencingNeeded$({ kind: 'FencingNeeded', requests }))
}

/** spec/cluster.mu:665 */
function plan(x: ControllerWork): void {
  const { state } = x
  state.partial = x.wrote(63, underWay(x))
  if (x.asked(64, size(state.cleanups) !== 0 && !state.partial)) {
    eraseHistories(x)
  }
  const cib = state.replica.cluster.cib
  state.stale = x.wrote(65, false)
  const transition = decided(state.partial ? assumingActive(cib) : cib)
  const probing = promotingAfterProbes(canonicalSteps(transition))
  const all = afterOpposites(probing, cib)
  state.steps = x.wrote(
    66,
    state.partial ? urgentSteps(all, state.steps, cib) : withoutDoubtfulStarts(all, transition.work),
  )
  state.delays = x.wrote(
    67,
    mapOf<number, number>(
      transition.work.actions.items.filter(a => a.delay > 0).map(a => [a.host ?? 0, a.delay] as const),
    ),
  )
  for (const [ticket, done2] of pairs(state.vacant)) {
    state.vacant = x.wrote(68, put(state.vacant, ticket, !state.partial && vacated(transition.work, all, ticket)))
    if (x.asked(69, valueAt(state.vacant, ticket, '677:10') && !done2)) {
      x.emit(TicketStopped$({ kind: 'TicketStopped', ticket }))
    }
  }
  if (x.asked(70, handsOver(transition.work, state.steps))) {
    state.partial = x.wrote(71, true)
  }
  const h = place(x)
  if (h === null) {
    state.barred = x.wrote(72, setOf<string>(cib.resources.items.map(r => r.name)))
  } else {
    state.barred = x.wrote(73, barredOn(transition.work, h))
    x.emit(Planned$({ kind: 'Planned', transition, host: h, cluster: state.replica.cluster }))
  }
}

/** spec/cluster.mu:701 */
function fire(x: ControllerWork, id: number): void {
  const { state } = x
  const step = valueAt(state.steps, id, '702:16')
  if (x.asked(74, hostOf(step) === null)) {
    state.steps = x.wrote(75, dropKeys(state.steps, setOf<number>([id])))
  } else {
    state.steps = x.wrote(76, put(state.steps, id, alter(valueAt(state.steps, id, '703:64'), { begun: true })))
  }
  const it = step.deed
  if (it.kind === 'Runs') {
    const { host: h, job } = it
    learn(x, h, begun(known(x, h), job))
    for (const [n, report] of pairs(state.reports)) {
      if (x.asked(77, size(report.unprobed) !== 0 && get(state.replica.cluster.hosts, n) === h)) {
        state.reports = x.wrote(
          78,
          put(
            state.reports,
            n,
            alter(valueAt(state.reports, n, '709:13'), { unprobed: only(report.unprobed, j => !sameResource(j, job)) }),
          ),
        )
      }
    }
    if (!x.asked(79, h === place(x))) return // another node runs it
    state.own = x.wrote(80, begun(state.own, job))
    state.inherited = x.wrote(81, dropKeys(state.inherited, only(keysOf(state.inherited), j2 => sameResource(j2, job))))
    x.emit(Execute$({ kind: 'Execute', job, action: step.action }))
  } else if (it.kind === 'Ends') {
    const { host: h2, job: job2 } = it
    learn(x, h2, unwatched(known(x, h2), job2))
    if (!x.asked(82, h2 === place(x))) return // another node cancels it
    state.own = x.wrote(83, unwatched(state.own, job2))
    x.emit(CancelRecurring$({ kind: 'CancelRecurring', job: job2 }))
  } else if (it.kind === 'Forgives') {
    const { host: h3, name: name2 } = it
    learn(x, h3, forgiven(known(x, h3), name2))
    if (x.asked(84, h3 === place(x))) {
      state.own = x.wrote(85, forgiven(state.own, name2))
    }
  } else if (it.kind === 'Forgets') {
    const { host: h4, name: name3 } = it
    learn(x, h4, forgotten(known(x, h4), name3))
    if (x.asked(86, h4 === place(x))) {
      state.own = x.wrote(87, forgotten(state.own, name3))
    }
  } else if (it.kind === 'Releases') {
    const { host: h5 } = it
    state.replica = x.wrote(
      88,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, {
          cib: alter(state.replica.cluster.cib, {
            nodes: replaceAt(
              state.replica.cluster.cib.nodes,
              h5,
              departed(itemAt(state.replica.cluster.cib.nodes, h5, '732:50')),
              '732:9',
            ),
          }),
        }),
      }),
    )
    if (!x.asked(89, h5 === place(x))) return // another node leaves
    state.released = x.wrote(90, true)
    x.emit(Departing$({ kind: 'Departing', vacant: size(activeIn(state.own)) === 0 && size(state.inherited) === 0 }))
    x.emit(Ask$({ kind: 'Ask', id: farewell, order: Barrier$({ kind: 'Barrier' }) }))
  } else {
    // an event, or fencing
  }
}

/** spec/cluster.mu:261 */
function place({ self, state }: ControllerReading): number | null {
  return get(state.replica.cluster.hosts, self)
}

/** spec/cluster.mu:262 */
function quorum({ state }: ControllerReading): boolean {
  return subset(state.members, keysOf(state.reports)) && state.reports.values.every(report => report.quorate)
}

/** spec/cluster.mu:263 */
function idle({ state }: ControllerReading): boolean {
  return state.phase === 'Acting' && !state.stale && !state.partial && !state.waits && size(state.steps) === 0
}

/** spec/cluster.mu:264 */
function settings({ state }: ControllerReading): SortedMap<string, Value> {
  return merged(state.replica.cluster.cib.settings, nobody)
}

/** spec/cluster.mu:265 */
function after(x: ControllerReading, before2: Own, job: Job, ending: Ending): Own {
  return ended(before2, job, ending, truth(settings(x), 'start-failure-is-fatal', true))
}

/** A member that the CIB lacks may be added later, and then its own state is needed. (spec/cluster.mu:391) */
function spent(report: Report, listed: boolean): Report {
  return alter(report, {
    fresh: false,
    panics: false,
    own: listed ? untouched : report.own,
    cleanups: emptySet<string>(),
    absences: emptyMap<NodeId, Absence>(),
    seen: emptyMap<NodeId, number>(),
  })
}

/** spec/cluster.mu:435 */
function known({ state }: ControllerReading, host: number): Own {
  return ownOf(itemAt(state.replica.cluster.cib.nodes, host, '435:36'))
}

/** spec/cluster.mu:594 */
function patience(x: ControllerReading): number {
  return int(time(settings(x), 'shutdown-escalation', 1200000) * 1, '594:29')
}

/** spec/cluster.mu:643 */
function underWay({ state }: ControllerReading): boolean {
  return size(inFlight(state.steps)) !== 0 || state.replica.cluster.cib.nodes.items.some(node => busy(node))
}

/** spec/cluster.mu:689 */
function requestFor(x: ControllerReading, host: number, action: string): Request {
  const { state } = x
  return Request$({
    name: itemAt(state.replica.cluster.cib.nodes, host, '693:11').name,
    action,
    timeout: time(settings(x), 'fencing-timeout', time(settings(x), 'stonith-timeout', 60000)),
    delay: action === 'on' ? 0 : int(1000 * (get(state.delays, host) ?? 0), '696:42'),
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
  /* 0 */ { kind: 'assign', file, line: 288, column: 5, text: 'become Waiting', field: 'phase' },
  /* 1 */ { kind: 'assign', file, line: 289, column: 5, text: 'reports := {}', field: 'reports' },
  /* 2 */ { kind: 'if', file, line: 328, column: 10, text: 'changed or not isConfigured(job, replica.cluster.cib)' },
  /* 3 */ { kind: 'assign', file, line: 329, column: 9, text: 'inherited := inherited - { job }', field: 'inherited' },
  /* 4 */ { kind: 'assign', file, line: 330, column: 9, text: 'own := outdated(begun(own, job), { job.name })', field: 'own' },
  /* 5 */ { kind: 'assign', file, line: 361, column: 5, text: 'become Acting', field: 'phase' },
  /* 6 */ { kind: 'if', file, line: 364, column: 10, text: 'n in members' },
  /* 7 */ { kind: 'assign', file, line: 368, column: 9, text: 'seen[n] := max([get(r.seen, n) ?? 0 for _, r in reports])', field: 'seen' },
  /* 8 */ { kind: 'assign', file, line: 376, column: 5, text: 'asOf := seen', field: 'asOf' },
  /* 9 */ { kind: 'assign', file, line: 377, column: 27, text: 'cleanups := cleanups + r.cleanups', field: 'cleanups' },
  /* 10 */ { kind: 'assign', file, line: 381, column: 5, text: 'replica := Replica(place: Place(ring: ring, index: 0), cluster: replica.cluster with { cib: cib })', field: 'replica' },
  /* 11 */ { kind: 'assign', file, line: 383, column: 5, text: 'waits := (forall _, r in reports: r.fresh) and not keys(replica.cluster.hosts) subset members', field: 'waits' },
  /* 12 */ { kind: 'if', file, line: 384, column: 8, text: 'waits' },
  /* 13 */ { kind: 'assign', file, line: 384, column: 36, text: 'fresh := false', field: 'fresh' },
  /* 14 */ { kind: 'assign', file, line: 385, column: 5, text: 'reports := { n: spent(r, n in keys(replica.cluster.hosts)) for n, r in reports }', field: 'reports' },
  /* 15 */ { kind: 'assign', file, line: 404, column: 5, text: 'replica.cluster.cib.quorate := quorum()', field: 'replica' },
  /* 16 */ { kind: 'if', file, line: 405, column: 8, text: 'quorum()' },
  /* 17 */ { kind: 'assign', file, line: 405, column: 19, text: 'replica.cluster.cib.panics := true', field: 'replica' },
  /* 18 */ { kind: 'assign', file, line: 406, column: 5, text: 'stale := true', field: 'stale' },
  /* 19 */ { kind: 'assign', file, line: 439, column: 7, text: 'replica.cluster.cib.nodes[host] := updated(replica.cluster.cib.nodes[host], now)', field: 'replica' },
  /* 20 */ { kind: 'if', file, line: 443, column: 18, text: 'from in keys(reports)' },
  /* 21 */ { kind: 'assign', file, line: 444, column: 9, text: 'reports[from].own := after(reports[from].own, job, ending)', field: 'reports' },
  /* 22 */ { kind: 'assign', file, line: 448, column: 9, text: 'replica.cluster.cib.now := max(replica.cluster.cib.now, ending.at)', field: 'replica' },
  /* 23 */ { kind: 'assign', file, line: 450, column: 9, text: 'steps := steps - mine', field: 'steps' },
  /* 24 */ { kind: 'when', file, line: 451, column: 14, text: 'job.task != "notify"', reason: 'its result is not recorded, so another transition would only repeat it' },
  /* 25 */ { kind: 'if', file, line: 453, column: 12, text: 'mine == {} or failed(job, ending) or isProbe(job) and ending.code != job.expected' },
  /* 26 */ { kind: 'assign', file, line: 454, column: 11, text: 'stale := true', field: 'stale' },
  /* 27 */ { kind: 'assign', file, line: 461, column: 5, text: 'fenced := fenced - { node }', field: 'fenced' },
  /* 28 */ { kind: 'when', file, line: 462, column: 10, text: 'node in keys(replica.cluster.hosts)', reason: 'it has no part in this' },
  /* 29 */ { kind: 'assign', file, line: 464, column: 5, text: 'replica.cluster.cib.nodes[h] := down(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 30 */ { kind: 'if', file, line: 467, column: 8, text: 'node in members or over == {}' },
  /* 31 */ { kind: 'assign', file, line: 467, column: 40, text: 'stale := true', field: 'stale' },
  /* 32 */ { kind: 'assign', file, line: 468, column: 5, text: 'steps := steps - over', field: 'steps' },
  /* 33 */ { kind: 'if', file, line: 471, column: 8, text: 'node == self' },
  /* 34 */ { kind: 'when', file, line: 478, column: 10, text: 'node in keys(fencing) and fencing[node].action == "on" and node in keys(replica.cluster.hosts)', reason: 'nobody waits for it' },
  /* 35 */ { kind: 'assign', file, line: 481, column: 5, text: 'steps := { id: s for id, s in steps where not s.begun or s.deed != Fences(host: h, action: "on") }', field: 'steps' },
  /* 36 */ { kind: 'if', file, line: 484, column: 8, text: 'node == self' },
  /* 37 */ { kind: 'assign', file, line: 484, column: 23, text: 'own := unfenced(own)', field: 'own' },
  /* 38 */ { kind: 'assign', file, line: 534, column: 5, text: 'own := cleaned(own, cleanups, underDeadman(cib), cib)', field: 'own' },
  /* 39 */ { kind: 'assign', file, line: 538, column: 5, text: 'cleanups := {}', field: 'cleanups' },
  /* 40 */ { kind: 'when', file, line: 542, column: 10, text: 'leaving != (ticket in keys(vacant))', reason: 'it is as it was' },
  /* 41 */ { kind: 'assign', file, line: 543, column: 5, text: 'vacant := if leaving then vacant + { ticket: false } else vacant - { ticket }', field: 'vacant' },
  /* 42 */ { kind: 'assign', file, line: 544, column: 5, text: 'stale := true', field: 'stale' },
  /* 43 */ { kind: 'assign', file, line: 569, column: 5, text: 'own := outdated(own, changed)', field: 'own' },
  /* 44 */ { kind: 'assign', file, line: 570, column: 5, text: 'inherited := { job: was or job.name in changed for job, was in inherited }', field: 'inherited' },
  /* 45 */ { kind: 'if', file, line: 579, column: 10, text: 'n in keys(before.hosts)' },
  /* 46 */ { kind: 'if', file, line: 582, column: 17, text: 'n in keys(reports)' },
  /* 47 */ { kind: 'assign', file, line: 587, column: 5, text: 'steps := carriedOver(steps, { h: given.hosts[n] for n, h in before.hosts & keys(given.hosts) })', field: 'steps' },
  /* 48 */ { kind: 'assign', file, line: 588, column: 5, text: 'stale := true', field: 'stale' },
  /* 49 */ { kind: 'assign', file, line: 589, column: 5, text: 'replica.cluster := given with { cib: cib }', field: 'replica' },
  /* 50 */ { kind: 'if', file, line: 603, column: 18, text: 'node == self' },
  /* 51 */ { kind: 'assign', file, line: 606, column: 9, text: 'stale := true', field: 'stale' },
  /* 52 */ { kind: 'when', file, line: 607, column: 14, text: 'node == self', reason: 'another node shuts down' },
  /* 53 */ { kind: 'assign', file, line: 608, column: 9, text: 'own := marked(own, "shutdown", Some(flag(true)))', field: 'own' },
  /* 54 */ { kind: 'assign', file, line: 633, column: 5, text: 'replica.place.index := replica.place.index + 1', field: 'replica' },
  /* 55 */ { kind: 'if', file, line: 636, column: 8, text: 'not underWay() and (partial or idle() and exists _, done in vacant: not done)' },
  /* 56 */ { kind: 'assign', file, line: 637, column: 7, text: 'stale := true', field: 'stale' },
  /* 57 */ { kind: 'when', file, line: 647, column: 10, text: 'not waits', reason: 'nodes may still come' },
  /* 58 */ { kind: 'if', file, line: 648, column: 8, text: 'stale and (not underWay() or overdue(replica.cluster.cib))' },
  /* 59 */ { kind: 'when', file, line: 649, column: 10, text: 'not stale', reason: 'actions are in flight' },
  /* 60 */ { kind: 'while', file, line: 651, column: 11, text: 'next != []' },
  /* 61 */ { kind: 'when', file, line: 660, column: 10, text: 'requests != fencing', reason: 'it goes on' },
  /* 62 */ { kind: 'assign', file, line: 661, column: 5, text: 'fencing := requests', field: 'fencing' },
  /* 63 */ { kind: 'assign', file, line: 666, column: 5, text: 'partial := underWay()', field: 'partial' },
  /* 64 */ { kind: 'if', file, line: 667, column: 8, text: 'cleanups != {} and not partial' },
  /* 65 */ { kind: 'assign', file, line: 669, column: 5, text: 'stale := false', field: 'stale' },
  /* 66 */ { kind: 'assign', file, line: 673, column: 5, text: 'steps := if partial then urgentSteps(all, steps, cib) else withoutDoubtfulStarts(all, transition.work)', field: 'steps' },
  /* 67 */ { kind: 'assign', file, line: 674, column: 5, text: 'delays := { a.host ?? 0: a.delay for a in transition.work.actions where a.delay > 0 }', field: 'delays' },
  /* 68 */ { kind: 'assign', file, line: 676, column: 7, text: 'vacant[ticket] := not partial and vacated(transition.work, all, ticket)', field: 'vacant' },
  /* 69 */ { kind: 'if', file, line: 677, column: 10, text: 'vacant[ticket] and not done' },
  /* 70 */ { kind: 'if', file, line: 679, column: 8, text: 'handsOver(transition.work, steps)' },
  /* 71 */ { kind: 'assign', file, line: 679, column: 44, text: 'partial := true', field: 'partial' },
  /* 72 */ { kind: 'assign', file, line: 681, column: 15, text: 'barred := { r.name for r in cib.resources }', field: 'barred' },
  /* 73 */ { kind: 'assign', file, line: 683, column: 9, text: 'barred := barredOn(transition.work, h)', field: 'barred' },
  /* 74 */ { kind: 'if', file, line: 703, column: 8, text: 'hostOf(step) == None' },
  /* 75 */ { kind: 'assign', file, line: 703, column: 31, text: 'steps := steps - { id }', field: 'steps' },
  /* 76 */ { kind: 'assign', file, line: 703, column: 64, text: 'steps[id].begun := true', field: 'steps' },
  /* 77 */ { kind: 'if', file, line: 708, column: 14, text: 'report.unprobed != {} and get(replica.cluster.hosts, n) == Some(h)' },
  /* 78 */ { kind: 'assign', file, line: 709, column: 13, text: 'reports[n].unprobed := { j for j in report.unprobed where not sameResource(j, job) }', field: 'reports' },
  /* 79 */ { kind: 'when', file, line: 712, column: 14, text: 'Some(h) == place()', reason: 'another node runs it' },
  /* 80 */ { kind: 'assign', file, line: 713, column: 9, text: 'own := begun(own, job)', field: 'own' },
  /* 81 */ { kind: 'assign', file, line: 714, column: 9, text: 'inherited := inherited - { j for j in keys(inherited) where sameResource(j, job) }', field: 'inherited' },
  /* 82 */ { kind: 'when', file, line: 719, column: 14, text: 'Some(h) == place()', reason: 'another node cancels it' },
  /* 83 */ { kind: 'assign', file, line: 720, column: 9, text: 'own := unwatched(own, job)', field: 'own' },
  /* 84 */ { kind: 'if', file, line: 725, column: 12, text: 'Some(h) == place()' },
  /* 85 */ { kind: 'assign', file, line: 725, column: 33, text: 'own := forgiven(own, name)', field: 'own' },
  /* 86 */ { kind: 'if', file, line: 729, column: 12, text: 'Some(h) == place()' },
  /* 87 */ { kind: 'assign', file, line: 729, column: 33, text: 'own := forgotten(own, name)', field: 'own' },
  /* 88 */ { kind: 'assign', file, line: 732, column: 9, text: 'replica.cluster.cib.nodes[h] := departed(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 89 */ { kind: 'when', file, line: 733, column: 14, text: 'Some(h) == place()', reason: 'another node leaves' },
  /* 90 */ { kind: 'assign', file, line: 734, column: 9, text: 'released := true', field: 'released' },
  /* 91 */ { kind: 'assign', file, line: 272, column: 26, text: 'inherited := probes', field: 'inherited' },
  /* 92 */ { kind: 'assign', file, line: 273, column: 24, text: 'replica.cluster := cluster', field: 'replica' },
  /* 93 */ { kind: 'assign', file, line: 280, column: 5, text: 'members := {}', field: 'members' },
  /* 94 */ { kind: 'assign', file, line: 284, column: 5, text: 'ring := installed', field: 'ring' },
  /* 95 */ { kind: 'assign', file, line: 285, column: 5, text: 'members := all', field: 'members' },
  /* 96 */ { kind: 'when', file, line: 295, column: 10, text: 'members != {}', reason: 'the ring has ended' },
  /* 97 */ { kind: 'if', file, line: 297, column: 8, text: 'since == 0 and size(members) > 1' },
  /* 98 */ { kind: 'assign', file, line: 297, column: 43, text: 'since := ring.seq', field: 'since' },
  /* 99 */ { kind: 'assign', file, line: 298, column: 5, text: 'seen := seen + { n: ring.seq for n in members }', field: 'seen' },
  /* 100 */ { kind: 'assign', file, line: 300, column: 7, text: 'replica.cluster.cib.nodes[h] := down(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 101 */ { kind: 'assign', file, line: 302, column: 5, text: 'fenced := {}', field: 'fenced' },
  /* 102 */ { kind: 'when', file, line: 337, column: 10, text: 'now != quorate', reason: 'it is as it was' },
  /* 103 */ { kind: 'assign', file, line: 338, column: 5, text: 'quorate := now', field: 'quorate' },
  /* 104 */ { kind: 'if', file, line: 339, column: 8, text: 'self in keys(reports)' },
  /* 105 */ { kind: 'where', file, line: 344, column: 36, text: 'theirs == ring and from in members' },
  /* 106 */ { kind: 'assign', file, line: 345, column: 9, text: 'reports[from] := report', field: 'reports' },
  /* 107 */ { kind: 'if', file, line: 346, column: 12, text: 'from == self and report.quorate != quorate' },
  /* 108 */ { kind: 'if', file, line: 347, column: 12, text: 'members subset keys(reports)' },
  /* 109 */ { kind: 'where', file, line: 349, column: 28, text: 'from in keys(reports)' },
  /* 110 */ { kind: 'assign', file, line: 349, column: 53, text: 'reports[from].quorate := now', field: 'reports' },
  /* 111 */ { kind: 'where', file, line: 350, column: 30, text: 'from in keys(reports)' },
  /* 112 */ { kind: 'assign', file, line: 350, column: 55, text: 'reports[from].own := after(reports[from].own, job, ending)', field: 'reports' },
  /* 113 */ { kind: 'where', file, line: 351, column: 35, text: 'done and from in keys(reports)' },
  /* 114 */ { kind: 'assign', file, line: 352, column: 9, text: 'reports[from].absences[node] := Absence(seq: get(reports[from].seen, node) ?? 0, clean: true, active: [])', field: 'reports' },
  /* 115 */ { kind: 'if', file, line: 353, column: 12, text: 'from == self' },
  /* 116 */ { kind: 'assign', file, line: 353, column: 27, text: 'fenced := fenced - { node }', field: 'fenced' },
  /* 117 */ { kind: 'where', file, line: 415, column: 35, text: 'done' },
  /* 118 */ { kind: 'where', file, line: 416, column: 34, text: 'done' },
  /* 119 */ { kind: 'where', file, line: 418, column: 28, text: 'from in keys(reports)' },
  /* 120 */ { kind: 'assign', file, line: 419, column: 9, text: 'reports[from].quorate := now', field: 'reports' },
  /* 121 */ { kind: 'assign', file, line: 423, column: 9, text: 'replica.cluster.cib.now := now', field: 'replica' },
  /* 122 */ { kind: 'if', file, line: 424, column: 12, text: 'inFlight(steps) == []' },
  /* 123 */ { kind: 'assign', file, line: 424, column: 36, text: 'stale := true', field: 'stale' },
  /* 124 */ { kind: 'assign', file, line: 427, column: 9, text: 'waits := false', field: 'waits' },
  /* 125 */ { kind: 'assign', file, line: 428, column: 9, text: 'fresh := false', field: 'fresh' },
  /* 126 */ { kind: 'when', file, line: 488, column: 10, text: 'self == min(members)', reason: 'the first member says it' },
  /* 127 */ { kind: 'when', file, line: 494, column: 10, text: 'members != {} and self == min(members)', reason: 'the first member says it' },
  /* 128 */ { kind: 'assign', file, line: 505, column: 9, text: 'own := forgiven(own, resource)', field: 'own' },
  /* 129 */ { kind: 'assign', file, line: 507, column: 9, text: 'cleanups := cleanups + { resource }', field: 'cleanups' },
  /* 130 */ { kind: 'assign', file, line: 508, column: 9, text: 'stale := true', field: 'stale' },
  /* 131 */ { kind: 'where', file, line: 510, column: 33, text: 'node not in members' },
  /* 132 */ { kind: 'where', file, line: 511, column: 33, text: 'node in keys(replica.cluster.hosts)' },
  /* 133 */ { kind: 'if', file, line: 517, column: 8, text: 'not (order is SetTicket(_, _, _) or order is LeaseTicket(_, _, _))' },
  /* 134 */ { kind: 'if', file, line: 548, column: 8, text: 'tickets != replica.cluster.cib.tickets' },
  /* 135 */ { kind: 'assign', file, line: 548, column: 49, text: 'stale := true', field: 'stale' },
  /* 136 */ { kind: 'assign', file, line: 549, column: 5, text: 'replica.cluster.cib.tickets := tickets', field: 'replica' },
  /* 137 */ { kind: 'if', file, line: 550, column: 8, text: 'phase == Acting' },
  /* 138 */ { kind: 'when', file, line: 555, column: 10, text: 'phase == Acting', reason: 'only a ring that serves changes it' },
  /* 139 */ { kind: 'assign', file, line: 559, column: 9, text: 'reports[n].unprobed := reports[n].unprobed - { job }', field: 'reports' },
  /* 140 */ { kind: 'when', file, line: 597, column: 10, text: 'order == Retire', reason: 'it is for replication' },
  /* 141 */ { kind: 'if', file, line: 616, column: 8, text: 'phase == Acting and underWay()' },
  /* 142 */ { kind: 'when', file, line: 625, column: 10, text: 'id == farewell', reason: 'it is for the host' },
  /* 143 */ { kind: 'when', file, line: 745, column: 10, text: 'job.interval == 0 or isNews(own, job, ending)', reason: 'a recurring operation finds what it did before' },
  /* 144 */ { kind: 'assign', file, line: 746, column: 5, text: 'own := after(own, job, ending)', field: 'own' },
  /* 145 */ { kind: 'if', file, line: 752, column: 8, text: 'done and action != "on"' },
  /* 146 */ { kind: 'assign', file, line: 752, column: 34, text: 'fenced := fenced + { node }', field: 'fenced' },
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
    { name: 'cleanups', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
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

/** spec/cluster.mu:211 */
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
    | FencingOrdered
    | RosterIs
    | FencingNeeded
    | TicketStopped
    | Planned
    | CancelRecurring
    | Departing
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
  hash: 'f5bbeb5f9e51c52c322923a315c207cd41f24235546704d4a409a5637995991b',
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
    FencingOrderedShape,
    RosterIsShape,
    FencingNeededShape,
    TicketStoppedShape,
    PlannedShape,
    CancelRecurringShape,
    DepartingShape,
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
