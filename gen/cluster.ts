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
  indices,
  intersect,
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
import {
  type AttributeSnapshot,
  AttributeSnapshotShape,
  type AttributeUpdate,
  AttributeUpdateShape,
  type AttributeValue,
  AttributeValueShape,
  withAttributes,
} from './cluster/attribute-values.ts'
import { type Edit, type EditLog, EditLogShape, EditShape } from './cluster/edits.ts'
import { type FenceEvent, FenceEventShape } from './cluster/fence-events.ts'
import { type Call, CallShape, barredOn } from './cluster/fence-levels.ts'
import { type FencingOver, FencingOverShape, type Request, RequestShape } from './cluster/fencer.ts'
import {
  type Route,
  RouteShape,
  arrivals,
  concerns,
  hasUnfenced,
  isReprobe,
  migratable,
  routed,
  routesOf,
  withReprobes,
  withSafeMigrations,
} from './cluster/migration.ts'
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
import { type Notice, NoticeShape, lineage } from './cluster/recovery.ts'
import { type Instance, InstanceShape, outdatedOn, withReloads } from './cluster/reload.ts'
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
  unabortable,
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

/** A point of the order: a ring, and how many events it has had. (spec/cluster.mu:69) */
export type Place = Rec & { readonly ring: Ring; readonly index: number }

/**
 * `source` is the CIB as it was written, for whoever runs agents; `hosts` says which node of the ring is which of the CIB.
 * (spec/cluster.mu:72)
 */
export type Cluster = Rec & { readonly source: string; readonly cib: Cib; readonly hosts: SortedMap<NodeId, number> }

/** With its status. (spec/cluster.mu:74) */
export type Replica = Rec & { readonly place: Place; readonly cluster: Cluster }

/**
 * Without status, as it is stored. `standby` was set by command. `defined`: when the parameters of a resource last changed.
 * `imported`: the revision that was taken from a release which kept no lineage. (spec/cluster.mu:77)
 */
export type Configuration = Rec & {
  readonly cluster: Cluster
  readonly lineage: List<Revision>
  readonly standby: SortedMap<NodeId, boolean>
  readonly defined: SortedMap<string, Revision>
  readonly imported: Revision | null
  readonly edits: EditLog
}

/** spec/cluster.mu:85 */
export type Grant = Rec & { readonly place: Place; readonly standby: boolean; readonly leased: boolean }

/**
 * What a member reports on a new ring. `fresh`: it has not been in a cluster since it started. `departed`: it has shut down but for
 * its exit. `panics`: its cluster has had quorum. `since`: its first ring with others, which tells its incarnations apart.
 * `unprobed`: what it has inherited, until that is probed. (spec/cluster.mu:90)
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

/** A request to the cluster. (spec/cluster.mu:105) */
export type Order =
  | Rec & { readonly kind: 'Configure'; readonly cluster: Cluster; readonly changed: SortedSet<string> }
  | Rec & { readonly kind: 'SetStandby'; readonly node: NodeId; readonly on: boolean }
  | Rec & { readonly kind: 'Revise'; readonly edit: Edit }
  | Rec & { readonly kind: 'SetTicket'; readonly ticket: string; readonly granted: boolean; readonly standby: boolean }
  | Rec & {
    readonly kind: 'LeaseTicket'
    readonly ticket: string
    readonly validFor: number
    readonly standby: boolean
  }
  | Rec & { readonly kind: 'CleanUp'; readonly resource: string }
  | Rec & { readonly kind: 'CleanUpOn'; readonly resource: string; readonly node: NodeId }
  | Rec & { readonly kind: 'ConfirmFenced'; readonly node: NodeId }
  | Rec & { readonly kind: 'Fence'; readonly node: NodeId; readonly action: string }
  | Rec & { readonly kind: 'Retire' }
  | Rec & { readonly kind: 'Barrier' }

/** What members send each other, in the ring's order. (spec/cluster.mu:126) */
export type CibWord =
  | Rec & { readonly kind: 'HasDigest'; readonly ring: Ring; readonly digest: string }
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
  | Rec & { readonly kind: 'AttributesOf'; readonly ring: Ring; readonly snapshot: AttributeSnapshot }
  | Rec & {
    readonly kind: 'AttributeSet'
    readonly ring: Ring
    readonly id: number
    readonly update: AttributeUpdate
    readonly since: number
  }
  | Rec & { readonly kind: 'AttributeFlush'; readonly ring: Ring; readonly name: string }
  | Rec & { readonly kind: 'Brings'; readonly ring: Ring; readonly report: Report }
  | Rec & { readonly kind: 'InDoubt'; readonly ring: Ring; readonly resources: SortedSet<string> }
  | Rec & { readonly kind: 'CanReload'; readonly place: Place; readonly instances: SortedSet<Instance> }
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

/** spec/cluster.mu:163 */
export type Announce = Rec & { readonly kind: 'Announce'; readonly word: CibWord }

/** spec/cluster.mu:164 */
export type Announced = Rec & { readonly kind: 'Announced'; readonly word: CibWord; readonly from: NodeId }

/**
 * Run this, and end a recurring operation of the same resource if it is in the way of a stop or a demotion. And back. The task
 * `settle` is a stop of what is stopped already; no other node hears of it. (spec/cluster.mu:170)
 */
export type Run = Rec & { readonly kind: 'Run'; readonly job: Job; readonly notice: Notice | null }

/** spec/cluster.mu:171 */
export type Ended = Rec & { readonly kind: 'Ended'; readonly job: Job; readonly ending: Ending }

/** Before a stop has ended: its agent asks for settling stops. (spec/cluster.mu:173) */
export type Settles = Rec & { readonly kind: 'Settles'; readonly job: Job }

/**
 * At the start: probes for what the last daemon may have left active; with true, under other parameters than the stored CIB has.
 * (spec/cluster.mu:175)
 */
export type Inherited = Rec & { readonly kind: 'Inherited'; readonly probes: SortedMap<Job, boolean> }

/**
 * Which of these differ from the CIB only in parameters that their agents can reload? And the answer.
 * (spec/cluster.mu:177)
 */
export type CompareParameters = Rec & {
  readonly kind: 'CompareParameters'
  readonly place: Place
  readonly instances: SortedSet<Instance>
}

/** spec/cluster.mu:178 */
export type ParametersCompared = Rec & {
  readonly kind: 'ParametersCompared'
  readonly place: Place
  readonly reloadable: SortedSet<Instance>
}

/**
 * A request, with a number above 0. It is `done` when all members have applied it, and is repeated on each new ring until it is answered
 * or withdrawn. (spec/cluster.mu:181)
 */
export type Ask = Rec & { readonly kind: 'Ask'; readonly id: number; readonly order: Order }

/** spec/cluster.mu:182 */
export type Answer = Rec & { readonly kind: 'Answer'; readonly id: number; readonly done: boolean }

/** spec/cluster.mu:183 */
export type Withdraw = Rec & { readonly kind: 'Withdraw'; readonly id: number }

/** Now and then: the time in seconds, so that failures expire. (spec/cluster.mu:185) */
export type Clock = Rec & { readonly kind: 'Clock'; readonly now: number }

/**
 * This node may exit. Unless it has shut down cleanly, one of the next two comes before.
 * (spec/cluster.mu:187)
 */
export type Released = Rec & { readonly kind: 'Released' }

/** spec/cluster.mu:188 */
export type ShutdownEscalated = Rec & { readonly kind: 'ShutdownEscalated' }

/** spec/cluster.mu:189 */
export type FencedAlive = Rec & { readonly kind: 'FencedAlive' }

/** After a revocation or standby: nothing in this site is active that needs the ticket. (spec/cluster.mu:191) */
export type TicketStopped = Rec & { readonly kind: 'TicketStopped'; readonly ticket: string }

/**
 * With replication. `Synchronized`: all members of a new ring have this configuration. `Serving`: and the same status.
 * (spec/cluster.mu:196)
 */
export type FirstCib = Rec & { readonly kind: 'FirstCib'; readonly cluster: Cluster }

/** spec/cluster.mu:197 */
export type Loaded = Rec & { readonly kind: 'Loaded'; readonly cluster: Cluster }

/** spec/cluster.mu:198 */
export type Synchronized = Rec & {
  readonly kind: 'Synchronized'
  readonly cluster: Cluster
  readonly changed: SortedSet<string>
}

/** spec/cluster.mu:199 */
export type Serving = Rec & { readonly kind: 'Serving'; readonly quorate: boolean }

/** spec/cluster.mu:200 */
export type Reconfigured = Rec & {
  readonly kind: 'Reconfigured'
  readonly cluster: Cluster
  readonly changed: SortedSet<string>
}

/** spec/cluster.mu:201 */
export type Obey = Rec & { readonly kind: 'Obey'; readonly order: Order; readonly from: NodeId }

/** From the leases: what is granted; with true, on standby. (spec/cluster.mu:203) */
export type TicketsAre = Rec & { readonly kind: 'TicketsAre'; readonly tickets: SortedMap<string, boolean> }

/** From the attributes: what the scheduler is to see, by node and name. (spec/cluster.mu:205) */
export type AttributesAre = Rec & {
  readonly kind: 'AttributesAre'
  readonly written: SortedMap<NodeId, SortedMap<string, AttributeValue>>
}

/** To the fence scheduler: all fencing that the transition waits for. (spec/cluster.mu:207) */
export type FencingNeeded = Rec & { readonly kind: 'FencingNeeded'; readonly requests: SortedMap<NodeId, Request> }

/** spec/cluster.mu:208 */
export type FencingOrdered = Rec & {
  readonly kind: 'FencingOrdered'
  readonly node: NodeId
  readonly request: Request
  readonly origin: NodeId
}

/**
 * To the watchdog: this node has shut down but for its exit. `vacant`: it leaves nothing running.
 * (spec/cluster.mu:210)
 */
export type Departing = Rec & { readonly kind: 'Departing'; readonly vacant: boolean }

/**
 * With the executor. `host` is this node in the transition, `action` one of its actions, or -1 for a probe of the controller's own. `cluster` is what it was computed
 * from: another configuration may follow in the same step. (spec/cluster.mu:213)
 */
export type Planned = Rec & {
  readonly kind: 'Planned'
  readonly transition: Transition
  readonly host: number
  readonly cluster: Cluster
}

/** spec/cluster.mu:214 */
export type Execute = Rec & { readonly kind: 'Execute'; readonly job: Job; readonly action: number }

/** spec/cluster.mu:215 */
export type CancelRecurring = Rec & { readonly kind: 'CancelRecurring'; readonly job: Job }

/** spec/cluster.mu:216 */
export type Finished = Rec & { readonly kind: 'Finished'; readonly job: Job; readonly ending: Ending }

/** spec/cluster.mu:217 */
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
    { name: 'edits', shape: EditLogShape },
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
    { name: 'Revise', fields: [{ name: 'edit', shape: EditShape }] },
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
    {
      name: 'CleanUpOn',
      fields: [{ name: 'resource', shape: { kind: 'text' } }, { name: 'node', shape: { kind: 'node' } }],
    },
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
    { name: 'HasDigest', fields: [{ name: 'ring', shape: RingShape }, { name: 'digest', shape: { kind: 'text' } }] },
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
    {
      name: 'AttributesOf',
      fields: [{ name: 'ring', shape: RingShape }, { name: 'snapshot', shape: AttributeSnapshotShape }],
    },
    {
      name: 'AttributeSet',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'id', shape: { kind: 'int' } },
        { name: 'update', shape: AttributeUpdateShape },
        { name: 'since', shape: { kind: 'int' } },
      ],
    },
    { name: 'AttributeFlush', fields: [{ name: 'ring', shape: RingShape }, { name: 'name', shape: { kind: 'text' } }] },
    { name: 'Brings', fields: [{ name: 'ring', shape: RingShape }, { name: 'report', shape: ReportShape }] },
    {
      name: 'InDoubt',
      fields: [{ name: 'ring', shape: RingShape }, { name: 'resources', shape: { kind: 'set', of: { kind: 'text' } } }],
    },
    {
      name: 'CanReload',
      fields: [{ name: 'place', shape: PlaceShape }, { name: 'instances', shape: { kind: 'set', of: InstanceShape } }],
    },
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

export const CompareParametersShape: RecordShape = {
  kind: 'record',
  name: 'CompareParameters',
  tag: true,
  fields: [{ name: 'place', shape: PlaceShape }, { name: 'instances', shape: { kind: 'set', of: InstanceShape } }],
}

export const ParametersComparedShape: RecordShape = {
  kind: 'record',
  name: 'ParametersCompared',
  tag: true,
  fields: [{ name: 'place', shape: PlaceShape }, { name: 'reloadable', shape: { kind: 'set', of: InstanceShape } }],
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

export const AttributesAreShape: RecordShape = {
  kind: 'record',
  name: 'AttributesAre',
  tag: true,
  fields: [
    {
      name: 'written',
      shape: {
        kind: 'map',
        key: { kind: 'node' },
        of: { kind: 'map', key: { kind: 'text' }, of: AttributeValueShape },
      },
    },
  ],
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
const InDoubt$ = maker<CibWord>('kind', 'ring', 'resources')
const Announce$ = maker<Announce>('kind', 'word')
const Brings$ = maker<CibWord>('kind', 'ring', 'report')
const HasQuorum$ = maker<CibWord>('kind', 'now')
const Absence$ = maker<Absence>('seq', 'clean', 'active')
const NodelistShared$ = maker<NodelistShared>('kind', 'snapshot', 'from')
const Enough$ = maker<CibWord>('kind')
const Ticks$ = maker<CibWord>('kind', 'now')
const Lists$ = maker<CibWord>('kind', 'snapshot')
const CanReload$ = maker<CibWord>('kind', 'place', 'instances')
const Retire$ = maker<Order>('kind')
const ShutdownEscalated$ = maker<ShutdownEscalated>('kind')
const Drain$ = maker<Drain>('kind')
const Ran$ = maker<CibWord>('kind', 'job', 'ending')
const Execute$ = maker<Execute>('kind', 'job', 'action')
const Serving$ = maker<Serving>('kind', 'quorate')
const Runs$ = maker<Deed>('kind', 'host', 'job')
const Instance$ = maker<Instance>('name', 'number')
const FencedAlive$ = maker<FencedAlive>('kind')
const Fences$ = maker<Deed>('kind', 'host', 'action')
const FencingOrdered$ = maker<FencingOrdered>('kind', 'node', 'request', 'origin')
const RosterIs$ = maker<RosterIs>('kind', 'roster')
const CompareParameters$ = maker<CompareParameters>('kind', 'place', 'instances')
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

/** spec/cluster.mu:219 */
export function earlier(one: Place, other: Place): boolean {
  return one.ring.seq !== other.ring.seq
    ? one.ring.seq < other.ring.seq
    : one.ring.rep !== other.ring.rep ? one.ring.rep < other.ring.rep : one.index < other.index
}

/** spec/cluster.mu:227 */
export function flag(on: boolean): Value {
  return Value$({ text: on ? 'true' : 'false', truth: on, score: null, ms: null, number: null, thousandths: null })
}

/** With the transient attributes of its nodes. (spec/cluster.mu:239) */
export function attributed(given2: Cluster, written: SortedMap<NodeId, SortedMap<string, AttributeValue>>): Cluster {
  let cluster: Cluster = given2
  for (const [n, h] of pairs(keepKeys(given2.hosts, keysOf(written)))) {
    cluster = alter(cluster, {
      cib: alter(cluster.cib, {
        nodes: replaceAt(
          cluster.cib.nodes,
          h,
          withAttributes(itemAt(given2.cib.nodes, h, '242:44'), valueAt(written, n, '242:64')),
          '242:5',
        ),
      }),
    })
  }
  return cluster
}

export type ControllerPhase = 'Waiting' | 'Acting'

export interface ControllerConfig {
  /** What the cluster begins with, where no member has been in one before. */
  readonly initial: Cluster
  /** How long a cluster that starts waits for nodes that nobody has seen yet, before it fences them. */
  readonly joining: number
  /** How long a node that runs nothing waits for a ring to take its shutdown. */
  readonly parting: number
  /** The host answers `CompareParameters`. Otherwise every change of parameters is a restart. */
  readonly reloads: boolean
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
  /** By node, resources to be probed again by the next transition. */
  readonly cleanups: SortedMap<NodeId, SortedSet<string>>
  readonly attributes: SortedMap<NodeId, SortedMap<string, AttributeValue>>
  /** See `cluster/migration`; and what the members bring of it to a new ring. */
  readonly doubted: SortedSet<string>
  readonly doubts: SortedSet<string>
  readonly steps: SortedMap<number, Step>
  /** The transition is aborted: something happened that the steps do not know of. */
  readonly stale: boolean
  /** Steps that are taken even then. */
  readonly lasting: SortedSet<number>
  readonly routes: SortedMap<number, Route>
  /** A migration may yet arrive from a node that this partition cannot fence. */
  readonly exposed: boolean
  /** When members were asked to compare parameters, and their answers. */
  readonly comparing: SortedMap<NodeId, Place>
  readonly reloadable: SortedMap<NodeId, SortedSet<Instance>>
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
    cleanups: emptyMap<NodeId, SortedSet<string>>(),
    attributes: emptyMap<NodeId, SortedMap<string, AttributeValue>>(),
    doubted: emptySet<string>(),
    doubts: emptySet<string>(),
    steps: emptyMap<number, Step>(),
    stale: true,
    lasting: emptySet<number>(),
    routes: emptyMap<number, Route>(),
    exposed: false,
    comparing: emptyMap<NodeId, Place>(),
    reloadable: emptyMap<NodeId, SortedSet<Instance>>(),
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
    attributes: state.attributes,
    doubted: state.doubted,
    doubts: state.doubts,
    steps: state.steps,
    stale: state.stale,
    lasting: state.lasting,
    routes: state.routes,
    exposed: state.exposed,
    comparing: state.comparing,
    reloadable: state.reloadable,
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
  if (phase !== 'Acting' && !same(state.lasting, first.lasting)) {
    state.lasting = first.lasting
    settled = true
  }
  if (phase !== 'Acting' && !same(state.routes, first.routes)) {
    state.routes = first.routes
    settled = true
  }
  if (phase !== 'Acting' && !same(state.exposed, first.exposed)) {
    state.exposed = first.exposed
    settled = true
  }
  if (phase !== 'Acting' && !same(state.comparing, first.comparing)) {
    state.comparing = first.comparing
    settled = true
  }
  if (phase !== 'Acting' && !same(state.reloadable, first.reloadable)) {
    state.reloadable = first.reloadable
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
        ['Brings', 'InDoubt', 'HasQuorum', 'Ran', 'Fenced', 'Lists'],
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
    .with('AttributesAre', () => (x, { body }) => onAttributesAre(x, body as AttributesAre))
    .with('ParametersCompared', () => (x, { body }) => onParametersCompared(x, body as ParametersCompared))
    .with('Reconfigured', () => (x, { body }) => onReconfigured(x, body as Reconfigured))
    .with('Ask', () => (x, { body }) => onAsk(x, body as Ask))
    .with('escalation', () => x => onEscalation(x))
    .with('Answer', () => (x, { body }) => onAnswer(x, body as Answer))
    .with('Finished', () => (x, { body }) => onFinished(x, body as Finished))
    .with('FencingOver', () => (x, { body }) => onFencingOver(x, body as FencingOver))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster.mu:324 */
function onStart(x: ControllerWork): void {
  const { config } = x
  x.emit(FirstCib$({ kind: 'FirstCib', cluster: config.initial }))
}

/** spec/cluster.mu:325 */
function onInherited(x: ControllerWork, { probes }: Inherited): void {
  const { state } = x
  state.inherited = x.wrote(128, probes)
}

/** spec/cluster.mu:326 */
function onLoaded(x: ControllerWork, { cluster }: Loaded): void {
  const { state } = x
  state.replica = x.wrote(129, alter(state.replica, { cluster }))
}

/** What is delivered from here on may have gaps. (spec/cluster.mu:331) */
function onTransitional(x: ControllerWork): void {
  const { state } = x
  suspend(x)
  state.members = x.wrote(130, emptySet<NodeId>())
}

/** spec/cluster.mu:335 */
function onRegular(x: ControllerWork, { ring: installed, members: all }: Regular): void {
  const { state } = x
  suspend(x)
  state.ring = x.wrote(131, installed)
  state.members = x.wrote(132, all)
}

/** spec/cluster.mu:347 */
function onSynchronized(x: ControllerWork, { cluster, changed }: Synchronized): void {
  const { self, state } = x
  state.doubted = x.wrote(
    133,
    union(union(state.doubted, migratable(state.replica.cluster.cib)), migratable(cluster.cib)),
  )
  configureOfController(x, cluster, changed)
  if (!x.asked(134, size(state.members) !== 0)) return x.refuse(134) // the ring has ended
  probeInherited(x)
  if (x.asked(135, state.since === 0 && size(state.members) > 1)) {
    state.since = x.wrote(136, state.ring.seq)
  }
  state.seen = x.wrote(
    137,
    merge(state.seen, mapOf<NodeId, number>(state.members.items.map(n => [n, state.ring.seq] as const))),
  )
  for (const h of keepKeys(cluster.hosts, state.fenced).values) {
    state.replica = x.wrote(
      138,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, {
          cib: alter(state.replica.cluster.cib, {
            nodes: replaceAt(
              state.replica.cluster.cib.nodes,
              h,
              down(itemAt(state.replica.cluster.cib.nodes, h, '355:44')),
              '355:7',
            ),
          }),
        }),
      }),
    )
  }
  state.fenced = x.wrote(139, emptySet<NodeId>())
  const cib = state.replica.cluster.cib
  const absences = mapOf<NodeId, Absence>(
    pairs(dropKeys(cluster.hosts, state.members)).filter(
      ([n2, h2]) => itemAt(cib.nodes, h2, '362:13').peer !== null
    ).map(([n2, h2]) => [n2, absenceOf(itemAt(cib.nodes, h2, '360:20'), get(state.asOf, n2) ?? 0)] as const),
  )
  const report = Report$({
    quorate: state.quorate,
    fresh: state.fresh,
    departed: state.released,
    since: state.since,
    panics: cib.panics,
    now: cib.now,
    own: state.own,
    cleanups: get(state.cleanups, self) ?? emptySet<string>(),
    unprobed: keysOf(state.inherited),
    absences,
    seen: dropKeys(state.seen, state.members),
  })
  if (x.asked(140, size(state.doubted) !== 0)) {
    x.emit(Announce$({
      kind: 'Announce',
      word: InDoubt$({ kind: 'InDoubt', ring: state.ring, resources: state.doubted }),
    }))
  }
  x.emit(Announce$({ kind: 'Announce', word: Brings$({ kind: 'Brings', ring: state.ring, report }) }))
}

/** spec/cluster.mu:392 */
function onQuorumChanged(x: ControllerWork, { quorate: now }: QuorumChanged): void {
  const { self, state } = x
  if (!x.asked(141, now !== state.quorate)) return x.refuse(141) // it is as it was
  state.quorate = x.wrote(142, now)
  if (x.asked(143, has(keysOf(state.reports), self))) {
    x.emit(Announce$({ kind: 'Announce', word: HasQuorum$({ kind: 'HasQuorum', now }) }))
  }
}

/** spec/cluster.mu:398 */
function onAnnouncedInWaiting(x: ControllerWork, { word, from: from2 }: Announced): void {
  const { self, state } = x
  matched: {
    if (word.kind === 'Brings') {
      const { ring: theirs, report } = word
      if (x.asked(144, same(theirs, state.ring) && has(state.members, from2))) {
        state.reports = x.wrote(145, put(state.reports, from2, report))
        if (x.asked(146, from2 === self && report.quorate !== state.quorate)) {
          x.emit(Announce$({ kind: 'Announce', word: HasQuorum$({ kind: 'HasQuorum', now: state.quorate }) }))
        }
        if (x.asked(147, subset(state.members, keysOf(state.reports)))) {
          begin(x)
        }
        break matched
      }
    }
    if (word.kind === 'InDoubt') {
      const { ring: theirs2, resources } = word
      if (x.asked(148, same(theirs2, state.ring))) {
        state.doubts = x.wrote(149, union(state.doubts, resources))
        break matched
      }
    }
    if (word.kind === 'HasQuorum') {
      const { now } = word
      if (x.asked(150, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          151,
          put(state.reports, from2, alter(valueAt(state.reports, from2, '406:53'), { quorate: now })),
        )
        break matched
      }
    }
    if (word.kind === 'Ran') {
      const { job, ending } = word
      if (x.asked(152, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          153,
          put(
            state.reports,
            from2,
            alter(valueAt(state.reports, from2, '407:55'), {
              own: after(x, valueAt(state.reports, from2, '407:82').own, job, ending),
            }),
          ),
        )
        break matched
      }
    }
    if (word.kind === 'Fenced') {
      const { node, done: done2 } = word
      if (x.asked(154, done2 && has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          155,
          put(
            state.reports,
            from2,
            alter(valueAt(state.reports, from2, '409:9'), {
              absences: put(
                valueAt(state.reports, from2, '409:9').absences,
                node,
                Absence$({
                  seq: get(valueAt(state.reports, from2, '409:58').seen, node) ?? 0,
                  clean: true,
                  active: List.of<History>(),
                }),
              ),
            }),
          ),
        )
        if (x.asked(156, from2 === self)) {
          state.fenced = x.wrote(157, without(state.fenced, setOf<NodeId>([node])))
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

/** spec/cluster.mu:471 */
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
      if (x.asked(158, done2)) {
        fencedAt(x, node)
        break matched
      }
    }
    if (word.kind === 'Unfenced') {
      const { node: node2, done: done3 } = word
      if (x.asked(159, done3)) {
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
      if (x.asked(160, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          161,
          put(state.reports, from2, alter(valueAt(state.reports, from2, '478:9'), { quorate: now })),
        )
        recount(x)
        break matched
      }
    }
    if (word.kind === 'CanReload') {
      const { place: asked, instances } = word
      if (x.asked(162, same(get(state.comparing, from2), asked))) {
        state.comparing = x.wrote(163, dropKeys(state.comparing, setOf<NodeId>([from2])))
        state.reloadable = x.wrote(164, put(state.reloadable, from2, instances))
        break matched
      }
    }
    if (word.kind === 'Ticks') {
      const { now: now2 } = word
      state.replica = x.wrote(
        165,
        alter(state.replica, {
          cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { now: now2 }) }),
        }),
      )
      if (x.asked(166, size(inFlight(state.steps)) === 0)) {
        state.stale = x.wrote(167, true)
      }
      break matched
    }
    if (word.kind === 'Enough') {
      state.waits = x.wrote(168, false)
      state.fresh = x.wrote(169, false)
      break matched
    }
    {
      return
      break matched
    }
  }
  go(x)
}

/** spec/cluster.mu:563 */
function onEnough(x: ControllerWork): void {
  const { self, state } = x
  if (!x.asked(170, self === min(state.members, '564:18'))) return x.refuse(170) // the first member says it
  x.emit(Announce$({ kind: 'Announce', word: Enough$({ kind: 'Enough' }) }))
}

/** spec/cluster.mu:569 */
function onClock(x: ControllerWork, { now }: Clock): void {
  const { self, state } = x
  // the first member says it
  if (!x.asked(171, size(state.members) !== 0 && self === min(state.members, '570:36'))) return x.refuse(171)
  x.emit(Announce$({ kind: 'Announce', word: Ticks$({ kind: 'Ticks', now }) }))
}

/** spec/cluster.mu:573 */
function onShareNodelist(x: ControllerWork, { snapshot }: ShareNodelist): void {
  x.emit(Announce$({ kind: 'Announce', word: Lists$({ kind: 'Lists', snapshot }) }))
}

/** spec/cluster.mu:577 */
function onObey(x: ControllerWork, { order, from: from2 }: Obey): void {
  const { state } = x
  matched: {
    if (order.kind === 'Retire') {
      retire(x, from2)
      break matched
    }
    if (order.kind === 'CleanUp') {
      const { resource } = order
      cleanUp(x, resource, state.members)
      break matched
    }
    if (order.kind === 'CleanUpOn') {
      const { resource: resource2, node } = order
      cleanUp(x, resource2, intersect(state.members, setOf<NodeId>([node])))
      break matched
    }
    if (order.kind === 'ConfirmFenced') {
      const { node: node2 } = order
      if (x.asked(172, !has(state.members, node2))) {
        fencedAt(x, node2)
        break matched
      }
    }
    if (order.kind === 'Fence') {
      const { node: node3, action } = order
      if (x.asked(173, has(keysOf(state.replica.cluster.hosts), node3))) {
        orderFencing(x, node3, action, from2)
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
  if (x.asked(174, !(order.kind === 'SetTicket' || order.kind === 'LeaseTicket'))) {
    go(x)
  }
}

/** spec/cluster.mu:636 */
function onTicketsAre(x: ControllerWork, { tickets }: TicketsAre): void {
  const { state } = x
  if (x.asked(175, !same(tickets, state.replica.cluster.cib.tickets))) {
    state.stale = x.wrote(176, true)
  }
  state.replica = x.wrote(
    177,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { tickets }) }),
    }),
  )
  if (x.asked(178, state.phase === 'Acting')) {
    go(x)
  }
}

/** spec/cluster.mu:642 */
function onAttributesAre(x: ControllerWork, { written }: AttributesAre): void {
  const { state } = x
  if (!x.asked(179, !same(written, state.attributes))) return x.refuse(179) // nothing has changed
  state.attributes = x.wrote(180, written)
  state.stale = x.wrote(181, true)
  if (x.asked(182, state.phase === 'Acting')) {
    go(x)
  }
}

/** spec/cluster.mu:649 */
function onParametersCompared(x: ControllerWork, { place: asked, reloadable: instances }: ParametersCompared): void {
  x.emit(Announce$({ kind: 'Announce', word: CanReload$({ kind: 'CanReload', place: asked, instances }) }))
}

/** spec/cluster.mu:654 */
function onReconfigured(x: ControllerWork, { cluster, changed }: Reconfigured): void {
  const { state } = x
  configureOfController(x, cluster, changed)
  if (!x.asked(183, state.phase === 'Acting')) return x.refuse(183) // only a ring that serves changes it
  for (const [n, h] of pairs(keepKeys(cluster.hosts, keysOf(state.reports)))) {
    for (const job of only(
      valueAt(state.reports, n, '659:31').unprobed,
      j => has(changed, j.name) || !isConfigured(j, cluster.cib),
    ).items) {
      state.reports = x.wrote(
        184,
        put(
          state.reports,
          n,
          alter(valueAt(state.reports, n, '660:9'), {
            unprobed: without(valueAt(state.reports, n, '660:32').unprobed, setOf<Job>([job])),
          }),
        ),
      )
      learn(x, h, outdated(begun(known(x, h), job), setOf<string>([job.name])))
    }
  }
  probeInherited(x)
  go(x)
}

/** spec/cluster.mu:703 */
function onAsk(x: ControllerWork, { order }: Ask): void {
  const { config, state } = x
  if (!x.asked(185, same(order, Retire$({ kind: 'Retire' })))) return x.refuse(185) // it is for replication
  x.arm(escalation, delay(size(activeIn(state.own)) === 0 ? config.parting : patience(x), '705:5'))
}

/** Only a shutdown that is blocked is given up. Actions have their own timeouts. (spec/cluster.mu:722) */
function onEscalation(x: ControllerWork): void {
  const { config, state } = x
  if (x.asked(186, state.phase === 'Acting' && underWay(x))) {
    x.arm(escalation, config.parting)
  } else {
    x.emit(ShutdownEscalated$({ kind: 'ShutdownEscalated' }))
    x.emit(Drain$({ kind: 'Drain' }))
  }
}

/** spec/cluster.mu:731 */
function onAnswer(x: ControllerWork, { id }: Answer): void {
  if (!x.asked(187, id === farewell)) return x.refuse(187) // it is for the host
  x.cancel(escalation)
  x.emit(Drain$({ kind: 'Drain' }))
}

/** spec/cluster.mu:895 */
function onFinished(x: ControllerWork, { job, ending }: Finished): void {
  const { state } = x
  // a recurring operation finds what it did before
  if (!x.asked(188, job.interval === 0 || isNews(state.own, job, ending))) return x.refuse(188)
  state.own = x.wrote(189, after(x, state.own, job, ending))
  x.emit(Announce$({ kind: 'Announce', word: Ran$({ kind: 'Ran', job, ending }) }))
}

/** To fence a member ends the ring, so the announcement may come too late for it. (spec/cluster.mu:902) */
function onFencingOver(x: ControllerWork, { node, action, done: done2 }: FencingOver): void {
  const { state } = x
  if (x.asked(190, done2 && action !== 'on')) {
    state.fenced = x.wrote(191, union(state.fenced, setOf<NodeId>([node])))
  }
}

/** spec/cluster.mu:340 */
function suspend(x: ControllerWork): void {
  const { state } = x
  x.become(0, 'Waiting')
  state.reports = x.wrote(1, emptyMap<NodeId, Report>())
  state.doubts = x.wrote(2, emptySet<string>())
  x.cancel(enough)
}

/**
 * The scheduler probes what is configured, as it is configured now. It would miss what was removed or changed while no daemon ran.
 * (spec/cluster.mu:382)
 */
function probeInherited(x: ControllerWork): void {
  const { state } = x
  for (const [job, changed] of pairs(state.inherited)) {
    if (x.asked(3, changed || !isConfigured(job, state.replica.cluster.cib))) {
      state.inherited = x.wrote(4, dropKeys(state.inherited, setOf<Job>([job])))
      state.own = x.wrote(5, outdated(begun(state.own, job), setOf<string>([job.name])))
      x.emit(Execute$({ kind: 'Execute', job, action: -1 }))
    }
  }
}

/** spec/cluster.mu:417 */
function begin(x: ControllerWork): void {
  const { config, state } = x
  x.become(6, 'Acting')
  let cib: Cib = state.replica.cluster.cib
  for (const [n, h] of pairs(state.replica.cluster.hosts)) {
    if (x.asked(7, has(state.members, n))) {
      const node = present(itemAt(cib.nodes, h, '422:28'), valueAt(state.reports, n, '422:42').own)
      cib = alter(cib, {
        nodes: replaceAt(cib.nodes, h, valueAt(state.reports, n, '423:28').departed ? departed(node) : node, '423:9'),
      })
    } else {
      state.seen = x.wrote(
        8,
        put(state.seen, n, max(new List<number>(state.reports.values.map(r => get(r.seen, n) ?? 0)), '425:20')),
      )
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          accounted(
            itemAt(cib.nodes, h, '427:11'),
            new List<Absence>(
              state.reports.values.filter(r2 => has(keysOf(r2.absences), n)).map(
                r2 => valueAt(r2.absences, n, '428:12')
              ),
            ),
            valueAt(state.seen, n, '429:11'),
          ),
          '426:9',
        ),
      })
    }
  }
  state.asOf = x.wrote(9, state.seen)
  state.cleanups = x.wrote(
    10,
    mapOf<NodeId, SortedSet<string>>(
      pairs(state.reports).filter(([n2, r3]) => size(r3.cleanups) !== 0).map(([n2, r3]) => [n2, r3.cleanups] as const),
    ),
  )
  state.doubted = x.wrote(11, state.doubts)
  state.doubts = x.wrote(12, emptySet<string>())
  cib = alter(cib, { now: maxOf(state.reports.values, r4 => r4.now, [], '437:16') })
  cib = alter(cib, { panics: state.reports.values.some(r5 => r5.panics) })
  cib = alter(cib, { coordinator: get(state.replica.cluster.hosts, min(state.members, '439:51')) })
  state.replica = x.wrote(
    13,
    Replica$({ place: Place$({ ring: state.ring, index: 0 }), cluster: alter(state.replica.cluster, { cib }) }),
  )
  state.waits = x.wrote(
    14,
    state.reports.values.every(r6 => r6.fresh) && !subset(keysOf(state.replica.cluster.hosts), state.members),
  )
  if (x.asked(15, state.waits)) {
    x.arm(enough, config.joining)
  } else {
    state.fresh = x.wrote(16, false)
  }
  state.reports = x.wrote(
    17,
    mapValues(state.reports, (r7, n3) => spent(r7, has(keysOf(state.replica.cluster.hosts), n3))),
  )
  recount(x)
  go(x)
}

/** spec/cluster.mu:462 */
function recount(x: ControllerWork): void {
  const { state } = x
  state.replica = x.wrote(
    18,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { quorate: quorum(x) }) }),
    }),
  )
  if (x.asked(19, quorum(x))) {
    state.replica = x.wrote(
      20,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { panics: true }) }),
      }),
    )
  }
  state.stale = x.wrote(21, true)
  x.emit(Serving$({ kind: 'Serving', quorate: quorum(x) }))
}

/** spec/cluster.mu:499 */
function learn(x: ControllerWork, host: number, now: Own): void {
  const { state } = x
  state.replica = x.wrote(
    22,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            host,
            updated(itemAt(state.replica.cluster.cib.nodes, host, '502:50'), now),
            '502:7',
          ),
        }),
      }),
    }),
  )
}

/** spec/cluster.mu:504 */
function ranAt(x: ControllerWork, from2: NodeId, job: Job, ending: Ending): void {
  const { state } = x
  const h = get(state.replica.cluster.hosts, from2)
  if (h === null) {
    if (x.asked(23, has(keysOf(state.reports), from2))) {
      state.reports = x.wrote(
        24,
        put(
          state.reports,
          from2,
          alter(valueAt(state.reports, from2, '507:9'), {
            own: after(x, valueAt(state.reports, from2, '507:36').own, job, ending),
          }),
        ),
      )
    }
  } else {
    learn(x, h, after(x, known(x, h), job, ending))
    state.replica = x.wrote(
      25,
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
    const reprobe = mine.items.some(id2 => isReprobe(valueAt(state.steps, id2, '513:52')))
    state.steps = x.wrote(26, dropKeys(state.steps, mine))
    if (x.asked(27, size(mine) !== 0 && !failed(job, ending))) {
      followMigration(x, job, reprobe)
    }
    if (x.asked(28, job.task === 'reload-agent' && has(keysOf(state.reloadable), from2))) {
      state.reloadable = x.wrote(
        29,
        put(
          state.reloadable,
          from2,
          without(
            valueAt(state.reloadable, from2, '517:31'),
            setOf<Instance>([Instance$({ name: job.name, number: job.number })]),
          ),
        ),
      )
    }
    // its result is not recorded, so another transition would only repeat it
    if (!x.asked(30, job.task !== 'notify')) return
    if (x.asked(31, size(mine) === 0 || failed(job, ending) || isProbe(job) && ending.code !== job.expected)) {
      state.stale = x.wrote(32, true)
    }
  }
}

/** spec/cluster.mu:528 */
function followMigration(x: ControllerWork, job: Job, reprobe: boolean): void {
  const { state } = x
  if (x.asked(33, job.task === 'migrate_to')) {
    state.lasting = x.wrote(34, union(state.lasting, arrivals(state.steps, job)))
  }
  if (!x.asked(35, reprobe || job.task === 'migrate_from')) return // it says nothing of other nodes
  // another node or instance is still in doubt
  if (!x.asked(
    36,
    !pairs(state.steps).some(
      ([id, s]) => concerns(s, setOf<string>([job.name])) && (isReprobe(s) || !reprobe && has(keysOf(state.routes), id))
    ),
  )) return
  if (x.asked(37, !state.stale)) {
    state.doubted = x.wrote(38, without(state.doubted, setOf<string>([job.name])))
  }
}

/** spec/cluster.mu:536 */
function fencedAt(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  state.fenced = x.wrote(39, without(state.fenced, setOf<NodeId>([node])))
  if (!x.asked(40, has(keysOf(state.replica.cluster.hosts), node))) return // it has no part in this
  const h = valueAt(state.replica.cluster.hosts, node, '539:13')
  state.replica = x.wrote(
    41,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            h,
            down(itemAt(state.replica.cluster.cib.nodes, h, '540:42')),
            '540:5',
          ),
        }),
      }),
    }),
  )
  const over = setOf<number>(pairs(state.steps).filter(([id, s]) => s.begun && hostOf(s) === h).map(([id, s]) => id))
  if (x.asked(42, has(state.members, node) || size(over) === 0)) {
    state.stale = x.wrote(43, true)
  }
  state.steps = x.wrote(44, dropKeys(state.steps, over))
  fence(x, dropKeys(state.fencing, setOf<NodeId>([node])))
  if (x.asked(45, node === self)) {
    x.emit(FencedAlive$({ kind: 'FencedAlive' }))
    x.emit(Drain$({ kind: 'Drain' }))
  }
}

/** spec/cluster.mu:553 */
function unfencedAt(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  // nobody waits for it
  if (!x.asked(
    46,
    has(keysOf(state.fencing), node) &&
      valueAt(state.fencing, node, '554:36').action === 'on' &&
      has(keysOf(state.replica.cluster.hosts), node),
  )) return
  const h = valueAt(state.replica.cluster.hosts, node, '556:13')
  state.steps = x.wrote(
    47,
    keepPairs(state.steps, (id, s) => !s.begun || !same(s.deed, Fences$({ kind: 'Fences', host: h, action: 'on' }))),
  )
  fence(x, dropKeys(state.fencing, setOf<NodeId>([node])))
  learn(x, h, unfenced(known(x, h)))
  if (x.asked(48, node === self)) {
    state.own = x.wrote(49, unfenced(state.own))
  }
}

/** There may be no transition yet, or a stale one, to say which devices are barred. (spec/cluster.mu:594) */
function orderFencing(x: ControllerWork, node: NodeId, action: string, origin: NodeId): void {
  const { state } = x
  const unusable = given(
    place(x),
    it =>
      it !== null
        ? barredOn(decided(state.replica.cluster.cib).work, it)
        : setOf<string>(state.replica.cluster.cib.resources.items.map(r => r.name)),
  )
  const request = alter(requestFor(x, valueAt(state.replica.cluster.hosts, node, '599:30'), action), {
    delay: 0,
    barred: unusable,
  })
  x.emit(FencingOrdered$({ kind: 'FencingOrdered', node, request, origin }))
}

/**
 * Of a group or clone, all its primitives. The name may also be one that is no longer configured.
 * (spec/cluster.mu:604)
 */
function cleanUp(x: ControllerWork, resource: string, nodes: SortedSet<NodeId>): void {
  const { self, state } = x
  const cib = state.replica.cluster.cib
  const names = union(
    setOf<string>([resource]),
    setOf<string>(
      indices(cib.resources).items.filter(
        e => lineage(cib, e).items.some(p => itemAt(cib.resources, p, '611:46').name === resource)
      ).map(e => itemAt(cib.resources, e, '609:11').name),
    ),
  )
  for (const name2 of names.items) {
    if (x.asked(50, has(nodes, self))) {
      state.own = x.wrote(51, forgiven(state.own, name2))
    }
    for (const h of keepKeys(state.replica.cluster.hosts, nodes).values) {
      learn(x, h, forgiven(known(x, h), name2))
    }
  }
  state.cleanups = x.wrote(
    52,
    merge(
      state.cleanups,
      mapOf<NodeId, SortedSet<string>>(
        nodes.items.map(n => [n, union(get(state.cleanups, n) ?? emptySet<string>(), names)] as const),
      ),
    ),
  )
  state.stale = x.wrote(53, true)
}

/**
 * History is erased only when the probes can follow at once. Meanwhile a resource could be removed or changed, and never be found.
 * (spec/cluster.mu:622)
 */
function eraseHistories(x: ControllerWork): void {
  const { self, state } = x
  const cib = state.replica.cluster.cib
  state.own = x.wrote(54, cleaned(state.own, get(state.cleanups, self) ?? emptySet<string>(), underDeadman(cib), cib))
  for (const [n, h] of pairs(keepKeys(state.replica.cluster.hosts, keysOf(state.cleanups)))) {
    learn(x, h, cleaned(known(x, h), valueAt(state.cleanups, n, '626:53'), underDeadman(cib), cib))
  }
  state.cleanups = x.wrote(55, emptyMap<NodeId, SortedSet<string>>())
}

/** spec/cluster.mu:630 */
function watch(x: ControllerWork, ticket: string, leaving: boolean): void {
  const { state } = x
  if (!x.asked(56, leaving !== has(keysOf(state.vacant), ticket))) return // it is as it was
  state.vacant = x.wrote(
    57,
    leaving
      ? merge(state.vacant, mapOf<string, boolean>([[ticket, false]]))
      : dropKeys(state.vacant, setOf<string>([ticket])),
  )
  state.stale = x.wrote(58, true)
}

/**
 * Another configuration under the present status. It may have other nodes, or have them in other places.
 * (spec/cluster.mu:669)
 */
function configureOfController(x: ControllerWork, given2: Cluster, changed: SortedSet<string>): void {
  const { self, state } = x
  state.own = x.wrote(59, outdated(state.own, changed))
  state.inherited = x.wrote(60, mapValues(state.inherited, (was, job) => was || has(changed, job.name)))
  const before2 = state.replica.cluster
  let cib: Cib = alter(given2.cib, {
    now: before2.cib.now,
    quorate: before2.cib.quorate,
    panics: before2.cib.panics,
    tickets: before2.cib.tickets,
  })
  for (const [n, h] of pairs(given2.hosts)) {
    if (x.asked(61, has(keysOf(before2.hosts), n))) {
      const old = itemAt(before2.cib.nodes, valueAt(before2.hosts, n, '681:36'), '681:19')
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          updated(alter(itemAt(cib.nodes, h, '682:33'), { peer: old.peer }), outdated(ownOf(old), changed)),
          '682:9',
        ),
      })
    } else if (x.asked(62, has(keysOf(state.reports), n))) {
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          present(itemAt(cib.nodes, h, '684:33'), valueAt(state.reports, n, '684:47').own),
          '684:9',
        ),
      })
    }
  }
  cib = alter(cib, { coordinator: get(given2.hosts, first(state.members) ?? self) })
  if (x.asked(63, !same(given2.hosts, before2.hosts))) {
    state.steps = x.wrote(
      64,
      carriedOver(
        state.steps,
        mapOf<number, number>(
          pairs(keepKeys(before2.hosts, keysOf(given2.hosts))).map(
            ([n2, h2]) => [h2, valueAt(given2.hosts, n2, '689:40')] as const
          ),
        ),
      ),
    )
  }
  if (x.asked(65, size(changed) !== 0)) {
    state.comparing = x.wrote(66, emptyMap<NodeId, Place>())
    state.reloadable = x.wrote(67, emptyMap<NodeId, SortedSet<Instance>>())
  }
  state.stale = x.wrote(68, true)
  state.replica = x.wrote(69, alter(state.replica, { cluster: alter(given2, { cib }) }))
}

/** spec/cluster.mu:708 */
function retire(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  const h = get(state.replica.cluster.hosts, node)
  if (h === null) {
    if (x.asked(70, node === self)) {
      x.emit(Drain$({ kind: 'Drain' }))
    }
  } else {
    learn(x, h, marked(known(x, h), 'shutdown', flag(true)))
    state.stale = x.wrote(71, true)
    if (!x.asked(72, node === self)) return // another node shuts down
    state.own = x.wrote(73, marked(state.own, 'shutdown', flag(true)))
    x.arm(escalation, delay(patience(x), '716:9'))
  }
}

/** spec/cluster.mu:739 */
function go(x: ControllerWork): void {
  const { state } = x
  state.replica = x.wrote(
    74,
    alter(state.replica, {
      place: alter(state.replica.place, { index: int(state.replica.place.index + 1, '740:28') }),
    }),
  )
  advance(x)
  if (x.asked(75, !underWay(x) && (state.partial || idle(x) && state.vacant.values.some(done2 => !done2)))) {
    state.stale = x.wrote(76, true)
    advance(x)
  }
  x.emit(RosterIs$({
    kind: 'RosterIs',
    roster: rosterOf(state.replica.cluster.cib, state.replica.cluster.hosts, state.members),
  }))
}

/**
 * An aborted transition is followed by another when its actions have ended. Fencing goes on across transitions.
 * (spec/cluster.mu:753)
 */
function advance(x: ControllerWork): void {
  const { config, state } = x
  if (!x.asked(77, !state.waits)) return // nodes may still come
  if (x.asked(78, state.stale)) {
    windDown(x)
  }
  if (x.asked(79, state.stale && config.reloads && !underWay(x))) {
    compareParameters(x)
  }
  if (x.asked(80, state.stale && (!underWay(x) && size(state.comparing) === 0 || overdue(state.replica.cluster.cib)))) {
    plan(x)
  }
  if (!x.asked(81, !state.stale)) return // actions are in flight
  let next: List<number> = ready(state.steps)
  for (let turn = 0; x.asked(82, size(next) !== 0); turn++) {
    round(turn, 10000, '760:5')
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
        ([n, h]) => [n, requestFor(x, h, valueAt(actions, h, '765:30'))] as const
      ),
    ),
  )
}

/** spec/cluster.mu:773 */
function windDown(x: ControllerWork): void {
  for (let turn = 0; x.asked(83, size(unblockedLasting(x)) !== 0); turn++) {
    round(turn, 10000, '774:5')
    for (const id of unblockedLasting(x).items) {
      fire(x, id)
    }
  }
}

/** spec/cluster.mu:779 */
function compareParameters(x: ControllerWork): void {
  const { self, state } = x
  for (const [n, h] of pairs(
    dropKeys(
      dropKeys(keepKeys(state.replica.cluster.hosts, state.members), keysOf(state.reloadable)),
      keysOf(state.comparing),
    ),
  )) {
    const instances = outdatedOn(itemAt(state.replica.cluster.cib.nodes, h, '781:34'))
    if (x.asked(84, size(instances) !== 0)) {
      state.comparing = x.wrote(85, put(state.comparing, n, state.replica.place))
      if (x.asked(86, n === self)) {
        x.emit(CompareParameters$({ kind: 'CompareParameters', place: state.replica.place, instances }))
      }
    }
  }
}

/** spec/cluster.mu:789 */
function fence(x: ControllerWork, requests: SortedMap<NodeId, Request>): void {
  const { state } = x
  if (!x.asked(87, !same(requests, state.fencing))) return // it goes on
  state.fencing = x.wrote(88, requests)
  x.emit(FencingNeeded$({ kind: 'FencingNeeded', requests }))
}

/** spec/cluster.mu:795 */
function plan(x: ControllerWork): void {
  const { state } = x
  state.partial = x.wrote(89, underWay(x))
  if (x.asked(90, size(state.cleanups) !== 0 && !state.partial)) {
    eraseHistories(x)
  }
  const cluster = attributed(state.replica.cluster, state.attributes)
  let cib: Cib = withSafeMigrations(cluster.cib)
  for (const [n, h] of pairs(keepKeys(cluster.hosts, keysOf(state.reloadable)))) {
    cib = alter(cib, {
      nodes: replaceAt(
        cib.nodes,
        h,
        withReloads(itemAt(cib.nodes, h, '801:35'), valueAt(state.reloadable, n, '801:49')),
        '801:7',
      ),
    })
  }
  state.stale = x.wrote(91, false)
  const transition = decided(state.partial ? assumingActive(cib) : cib)
  const probing = promotingAfterProbes(canonicalSteps(transition))
  const all = afterOpposites(probing, cib)
  state.steps = x.wrote(
    92,
    state.partial ? urgentSteps(all, state.steps, cib) : withoutDoubtfulStarts(all, transition.work),
  )
  if (x.asked(93, size(state.doubted) !== 0)) {
    state.doubted = x.wrote(94, intersect(state.doubted, setOf<string>(cib.resources.items.map(r => r.name))))
  }
  if (x.asked(95, !state.partial)) {
    state.steps = x.wrote(96, withReprobes(state.steps, transition.work, state.doubted))
  }
  state.exposed = x.wrote(97, size(state.doubted) !== 0 && hasUnfenced(all, transition.work))
  state.routes = x.wrote(98, routesOf(state.steps, transition.work))
  state.lasting = x.wrote(99, unabortable(state.steps, transition.work))
  state.delays = x.wrote(
    100,
    mapOf<number, number>(
      transition.work.actions.items.filter(a => a.delay > 0).map(a => [a.host ?? 0, a.delay] as const),
    ),
  )
  for (const [ticket, done2] of pairs(state.vacant)) {
    state.vacant = x.wrote(101, put(state.vacant, ticket, !state.partial && vacated(transition.work, all, ticket)))
    if (x.asked(102, valueAt(state.vacant, ticket, '816:10') && !done2)) {
      x.emit(TicketStopped$({ kind: 'TicketStopped', ticket }))
    }
  }
  if (x.asked(103, handsOver(transition.work, state.steps))) {
    state.partial = x.wrote(104, true)
  }
  const h2 = place(x)
  if (h2 === null) {
    state.barred = x.wrote(105, setOf<string>(cib.resources.items.map(r2 => r2.name)))
  } else {
    state.barred = x.wrote(106, barredOn(transition.work, h2))
    x.emit(Planned$({ kind: 'Planned', transition, host: h2, cluster }))
  }
}

/** spec/cluster.mu:846 */
function fire(x: ControllerWork, id: number): void {
  const { state } = x
  const step = valueAt(state.steps, id, '847:16')
  if (x.asked(107, hostOf(step) === null)) {
    state.steps = x.wrote(108, dropKeys(state.steps, setOf<number>([id])))
  } else {
    state.steps = x.wrote(109, put(state.steps, id, alter(valueAt(state.steps, id, '848:64'), { begun: true })))
  }
  const it = step.deed
  matched: {
    if (it.kind === 'Runs') {
      const { host: h, job } = it
      learn(x, h, initiated(x, known(x, h), id, job))
      if (x.asked(110, has(state.routes, id))) {
        state.doubted = x.wrote(111, union(state.doubted, setOf<string>([job.name])))
      }
      for (const [n, report] of pairs(state.reports)) {
        if (x.asked(112, size(report.unprobed) !== 0 && get(state.replica.cluster.hosts, n) === h)) {
          state.reports = x.wrote(
            113,
            put(
              state.reports,
              n,
              alter(valueAt(state.reports, n, '855:13'), {
                unprobed: only(report.unprobed, j => !sameResource(j, job)),
              }),
            ),
          )
        }
      }
      if (!x.asked(114, h === place(x))) return // another node runs it
      state.own = x.wrote(115, initiated(x, state.own, id, job))
      state.inherited = x.wrote(
        116,
        dropKeys(state.inherited, only(keysOf(state.inherited), j2 => sameResource(j2, job))),
      )
      x.emit(Execute$({ kind: 'Execute', job, action: step.action }))
      break matched
    }
    if (it.kind === 'Ends') {
      const { host: h2, job: job2 } = it
      learn(x, h2, unwatched(known(x, h2), job2))
      if (!x.asked(117, h2 === place(x))) return // another node cancels it
      state.own = x.wrote(118, unwatched(state.own, job2))
      x.emit(CancelRecurring$({ kind: 'CancelRecurring', job: job2 }))
      break matched
    }
    if (it.kind === 'Forgives') {
      const { host: h3, name: name2 } = it
      learn(x, h3, forgiven(known(x, h3), name2))
      if (x.asked(119, h3 === place(x))) {
        state.own = x.wrote(120, forgiven(state.own, name2))
      }
      break matched
    }
    if (it.kind === 'Forgets') {
      const { host: h4, name: name3 } = it
      learn(x, h4, forgotten(known(x, h4), name3))
      if (x.asked(121, h4 === place(x))) {
        state.own = x.wrote(122, forgotten(state.own, name3))
      }
      break matched
    }
    if (it.kind === 'Releases') {
      const { host: h5 } = it
      if (x.asked(123, state.exposed)) {
        if (x.asked(124, h5 === place(x))) {
          x.emit(ShutdownEscalated$({ kind: 'ShutdownEscalated' }))
          x.emit(Drain$({ kind: 'Drain' }))
        }
        break matched
      }
    }
    if (it.kind === 'Releases') {
      const { host: h6 } = it
      state.replica = x.wrote(
        125,
        alter(state.replica, {
          cluster: alter(state.replica.cluster, {
            cib: alter(state.replica.cluster.cib, {
              nodes: replaceAt(
                state.replica.cluster.cib.nodes,
                h6,
                departed(itemAt(state.replica.cluster.cib.nodes, h6, '883:50')),
                '883:9',
              ),
            }),
          }),
        }),
      )
      if (!x.asked(126, h6 === place(x))) return // another node leaves
      state.released = x.wrote(127, true)
      x.emit(Departing$({ kind: 'Departing', vacant: size(activeIn(state.own)) === 0 && size(state.inherited) === 0 }))
      x.emit(Ask$({ kind: 'Ask', id: farewell, order: Barrier$({ kind: 'Barrier' }) }))
      break matched
    }
    {
      // an event, or fencing
      break matched
    }
  }
}

/** spec/cluster.mu:314 */
function place({ self, state }: ControllerReading): number | null {
  return get(state.replica.cluster.hosts, self)
}

/** spec/cluster.mu:315 */
function quorum({ state }: ControllerReading): boolean {
  return subset(state.members, keysOf(state.reports)) && state.reports.values.every(report => report.quorate)
}

/** spec/cluster.mu:316 */
function idle({ state }: ControllerReading): boolean {
  return state.phase === 'Acting' && !state.stale && !state.partial && !state.waits && size(state.steps) === 0
}

/** spec/cluster.mu:317 */
function settings({ state }: ControllerReading): SortedMap<string, Value> {
  return merged(state.replica.cluster.cib.settings, nobody)
}

/** spec/cluster.mu:318 */
function after(x: ControllerReading, before2: Own, job: Job, ending: Ending): Own {
  return ended(before2, job, ending, truth(settings(x), 'start-failure-is-fatal', true))
}

/** A member that the CIB lacks may be added later, and then its own state is needed. (spec/cluster.mu:450) */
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

/** spec/cluster.mu:498 */
function known({ state }: ControllerReading, host: number): Own {
  return ownOf(itemAt(state.replica.cluster.cib.nodes, host, '498:36'))
}

/** spec/cluster.mu:701 */
function patience(x: ControllerReading): number {
  return int(time(settings(x), 'shutdown-escalation', 1200000) * 1, '701:29')
}

/** spec/cluster.mu:750 */
function underWay({ state }: ControllerReading): boolean {
  return size(inFlight(state.steps)) !== 0 || state.replica.cluster.cib.nodes.items.some(node => busy(node))
}

/** spec/cluster.mu:768 */
function unblockedLasting({ state }: ControllerReading): SortedSet<number> {
  return only(
    state.lasting,
    id => has(state.steps, id) &&
      !valueAt(state.steps, id, '771:31').begun &&
      !valueAt(state.steps, id, '771:63').after.items.some(other => has(state.steps, other)),
  )
}

/** spec/cluster.mu:828 */
function requestFor(x: ControllerReading, host: number, action: string): Request {
  const { state } = x
  return Request$({
    name: itemAt(state.replica.cluster.cib.nodes, host, '832:11').name,
    action,
    timeout: time(settings(x), 'fencing-timeout', time(settings(x), 'stonith-timeout', 60000)),
    delay: action === 'on' ? 0 : int(1000 * (get(state.delays, host) ?? 0), '835:42'),
    barred: state.barred,
    succeeded: emptySet<Call>(),
  })
}

/** spec/cluster.mu:840 */
function initiated({ state }: ControllerReading, before2: Own, id: number, job: Job): Own {
  return has(state.routes, id)
    ? routed(begun(before2, job), job, valueAt(state.routes, id, '844:65'), state.replica.cluster.cib)
    : begun(before2, job)
}

const settingsOfController: Settings<ControllerConfig> = {
  fields: [
    { name: 'initial', shape: ClusterShape, optional: false },
    { name: 'joining', shape: { kind: 'duration' }, optional: true },
    { name: 'parting', shape: { kind: 'duration' }, optional: true },
    { name: 'reloads', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    joining: () => 20000,
    parting: () => 15000,
    reloads: () => false,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 341, column: 5, text: 'become Waiting', field: 'phase' },
  /* 1 */ { kind: 'assign', file, line: 342, column: 5, text: 'reports := {}', field: 'reports' },
  /* 2 */ { kind: 'assign', file, line: 343, column: 5, text: 'doubts := {}', field: 'doubts' },
  /* 3 */ { kind: 'if', file, line: 384, column: 10, text: 'changed or not isConfigured(job, replica.cluster.cib)' },
  /* 4 */ { kind: 'assign', file, line: 385, column: 9, text: 'inherited := inherited - { job }', field: 'inherited' },
  /* 5 */ { kind: 'assign', file, line: 386, column: 9, text: 'own := outdated(begun(own, job), { job.name })', field: 'own' },
  /* 6 */ { kind: 'assign', file, line: 418, column: 5, text: 'become Acting', field: 'phase' },
  /* 7 */ { kind: 'if', file, line: 421, column: 10, text: 'n in members' },
  /* 8 */ { kind: 'assign', file, line: 425, column: 9, text: 'seen[n] := max([get(r.seen, n) ?? 0 for _, r in reports])', field: 'seen' },
  /* 9 */ { kind: 'assign', file, line: 433, column: 5, text: 'asOf := seen', field: 'asOf' },
  /* 10 */ { kind: 'assign', file, line: 434, column: 5, text: 'cleanups := { n: r.cleanups for n, r in reports where r.cleanups != {} }', field: 'cleanups' },
  /* 11 */ { kind: 'assign', file, line: 435, column: 5, text: 'doubted := doubts', field: 'doubted' },
  /* 12 */ { kind: 'assign', file, line: 436, column: 5, text: 'doubts := {}', field: 'doubts' },
  /* 13 */ { kind: 'assign', file, line: 440, column: 5, text: 'replica := Replica(place: Place(ring: ring, index: 0), cluster: replica.cluster with { cib: cib })', field: 'replica' },
  /* 14 */ { kind: 'assign', file, line: 442, column: 5, text: 'waits := (forall _, r in reports: r.fresh) and not keys(replica.cluster.hosts) subset members', field: 'waits' },
  /* 15 */ { kind: 'if', file, line: 443, column: 8, text: 'waits' },
  /* 16 */ { kind: 'assign', file, line: 443, column: 36, text: 'fresh := false', field: 'fresh' },
  /* 17 */ { kind: 'assign', file, line: 444, column: 5, text: 'reports := { n: spent(r, n in keys(replica.cluster.hosts)) for n, r in reports }', field: 'reports' },
  /* 18 */ { kind: 'assign', file, line: 463, column: 5, text: 'replica.cluster.cib.quorate := quorum()', field: 'replica' },
  /* 19 */ { kind: 'if', file, line: 464, column: 8, text: 'quorum()' },
  /* 20 */ { kind: 'assign', file, line: 464, column: 19, text: 'replica.cluster.cib.panics := true', field: 'replica' },
  /* 21 */ { kind: 'assign', file, line: 465, column: 5, text: 'stale := true', field: 'stale' },
  /* 22 */ { kind: 'assign', file, line: 502, column: 7, text: 'replica.cluster.cib.nodes[host] := updated(replica.cluster.cib.nodes[host], now)', field: 'replica' },
  /* 23 */ { kind: 'if', file, line: 506, column: 18, text: 'from in keys(reports)' },
  /* 24 */ { kind: 'assign', file, line: 507, column: 9, text: 'reports[from].own := after(reports[from].own, job, ending)', field: 'reports' },
  /* 25 */ { kind: 'assign', file, line: 511, column: 9, text: 'replica.cluster.cib.now := max(replica.cluster.cib.now, ending.at)', field: 'replica' },
  /* 26 */ { kind: 'assign', file, line: 514, column: 9, text: 'steps := steps - mine', field: 'steps' },
  /* 27 */ { kind: 'if', file, line: 515, column: 12, text: 'mine != {} and not failed(job, ending)' },
  /* 28 */ { kind: 'if', file, line: 516, column: 12, text: 'job.task == "reload-agent" and from in keys(reloadable)' },
  /* 29 */ { kind: 'assign', file, line: 517, column: 11, text: 'reloadable[from] := reloadable[from] - { Instance(name: job.name, number: job.number) }', field: 'reloadable' },
  /* 30 */ { kind: 'when', file, line: 519, column: 14, text: 'job.task != "notify"', reason: 'its result is not recorded, so another transition would only repeat it' },
  /* 31 */ { kind: 'if', file, line: 521, column: 12, text: 'mine == {} or failed(job, ending) or isProbe(job) and ending.code != job.expected' },
  /* 32 */ { kind: 'assign', file, line: 522, column: 11, text: 'stale := true', field: 'stale' },
  /* 33 */ { kind: 'if', file, line: 529, column: 8, text: 'job.task == "migrate_to"' },
  /* 34 */ { kind: 'assign', file, line: 529, column: 35, text: 'lasting := lasting + arrivals(steps, job)', field: 'lasting' },
  /* 35 */ { kind: 'when', file, line: 530, column: 10, text: 'reprobe or job.task == "migrate_from"', reason: 'it says nothing of other nodes' },
  /* 36 */ { kind: 'when', file, line: 531, column: 10, text: 'no id, s in steps: concerns(s, { job.name }) and (isReprobe(s) or not reprobe and id in keys(routes))', reason: 'another node or instance is still in doubt' },
  /* 37 */ { kind: 'if', file, line: 533, column: 8, text: 'not stale' },
  /* 38 */ { kind: 'assign', file, line: 533, column: 20, text: 'doubted := doubted - { job.name }', field: 'doubted' },
  /* 39 */ { kind: 'assign', file, line: 537, column: 5, text: 'fenced := fenced - { node }', field: 'fenced' },
  /* 40 */ { kind: 'when', file, line: 538, column: 10, text: 'node in keys(replica.cluster.hosts)', reason: 'it has no part in this' },
  /* 41 */ { kind: 'assign', file, line: 540, column: 5, text: 'replica.cluster.cib.nodes[h] := down(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 42 */ { kind: 'if', file, line: 543, column: 8, text: 'node in members or over == {}' },
  /* 43 */ { kind: 'assign', file, line: 543, column: 40, text: 'stale := true', field: 'stale' },
  /* 44 */ { kind: 'assign', file, line: 544, column: 5, text: 'steps := steps - over', field: 'steps' },
  /* 45 */ { kind: 'if', file, line: 547, column: 8, text: 'node == self' },
  /* 46 */ { kind: 'when', file, line: 554, column: 10, text: 'node in keys(fencing) and fencing[node].action == "on" and node in keys(replica.cluster.hosts)', reason: 'nobody waits for it' },
  /* 47 */ { kind: 'assign', file, line: 557, column: 5, text: 'steps := { id: s for id, s in steps where not s.begun or s.deed != Fences(host: h, action: "on") }', field: 'steps' },
  /* 48 */ { kind: 'if', file, line: 560, column: 8, text: 'node == self' },
  /* 49 */ { kind: 'assign', file, line: 560, column: 23, text: 'own := unfenced(own)', field: 'own' },
  /* 50 */ { kind: 'if', file, line: 614, column: 10, text: 'self in nodes' },
  /* 51 */ { kind: 'assign', file, line: 614, column: 26, text: 'own := forgiven(own, name)', field: 'own' },
  /* 52 */ { kind: 'assign', file, line: 617, column: 5, text: 'cleanups := cleanups + { n: (get(cleanups, n) ?? {}) + names for n in nodes }', field: 'cleanups' },
  /* 53 */ { kind: 'assign', file, line: 618, column: 5, text: 'stale := true', field: 'stale' },
  /* 54 */ { kind: 'assign', file, line: 624, column: 5, text: 'own := cleaned(own, get(cleanups, self) ?? {}, underDeadman(cib), cib)', field: 'own' },
  /* 55 */ { kind: 'assign', file, line: 627, column: 5, text: 'cleanups := {}', field: 'cleanups' },
  /* 56 */ { kind: 'when', file, line: 631, column: 10, text: 'leaving != (ticket in keys(vacant))', reason: 'it is as it was' },
  /* 57 */ { kind: 'assign', file, line: 632, column: 5, text: 'vacant := if leaving then vacant + { ticket: false } else vacant - { ticket }', field: 'vacant' },
  /* 58 */ { kind: 'assign', file, line: 633, column: 5, text: 'stale := true', field: 'stale' },
  /* 59 */ { kind: 'assign', file, line: 670, column: 5, text: 'own := outdated(own, changed)', field: 'own' },
  /* 60 */ { kind: 'assign', file, line: 671, column: 5, text: 'inherited := { job: was or job.name in changed for job, was in inherited }', field: 'inherited' },
  /* 61 */ { kind: 'if', file, line: 680, column: 10, text: 'n in keys(before.hosts)' },
  /* 62 */ { kind: 'if', file, line: 683, column: 17, text: 'n in keys(reports)' },
  /* 63 */ { kind: 'if', file, line: 688, column: 8, text: 'given.hosts != before.hosts' },
  /* 64 */ { kind: 'assign', file, line: 689, column: 7, text: 'steps := carriedOver(steps, { h: given.hosts[n] for n, h in before.hosts & keys(given.hosts) })', field: 'steps' },
  /* 65 */ { kind: 'if', file, line: 691, column: 8, text: 'changed != {}' },
  /* 66 */ { kind: 'assign', file, line: 692, column: 7, text: 'comparing := {}', field: 'comparing' },
  /* 67 */ { kind: 'assign', file, line: 693, column: 7, text: 'reloadable := {}', field: 'reloadable' },
  /* 68 */ { kind: 'assign', file, line: 695, column: 5, text: 'stale := true', field: 'stale' },
  /* 69 */ { kind: 'assign', file, line: 696, column: 5, text: 'replica.cluster := given with { cib: cib }', field: 'replica' },
  /* 70 */ { kind: 'if', file, line: 710, column: 18, text: 'node == self' },
  /* 71 */ { kind: 'assign', file, line: 713, column: 9, text: 'stale := true', field: 'stale' },
  /* 72 */ { kind: 'when', file, line: 714, column: 14, text: 'node == self', reason: 'another node shuts down' },
  /* 73 */ { kind: 'assign', file, line: 715, column: 9, text: 'own := marked(own, "shutdown", Some(flag(true)))', field: 'own' },
  /* 74 */ { kind: 'assign', file, line: 740, column: 5, text: 'replica.place.index := replica.place.index + 1', field: 'replica' },
  /* 75 */ { kind: 'if', file, line: 743, column: 8, text: 'not underWay() and (partial or idle() and exists _, done in vacant: not done)' },
  /* 76 */ { kind: 'assign', file, line: 744, column: 7, text: 'stale := true', field: 'stale' },
  /* 77 */ { kind: 'when', file, line: 754, column: 10, text: 'not waits', reason: 'nodes may still come' },
  /* 78 */ { kind: 'if', file, line: 755, column: 8, text: 'stale' },
  /* 79 */ { kind: 'if', file, line: 756, column: 8, text: 'stale and config.reloads and not underWay()' },
  /* 80 */ { kind: 'if', file, line: 757, column: 8, text: 'stale and (not underWay() and comparing == {} or overdue(replica.cluster.cib))' },
  /* 81 */ { kind: 'when', file, line: 758, column: 10, text: 'not stale', reason: 'actions are in flight' },
  /* 82 */ { kind: 'while', file, line: 760, column: 11, text: 'next != []' },
  /* 83 */ { kind: 'while', file, line: 774, column: 11, text: 'unblockedLasting() != {}' },
  /* 84 */ { kind: 'if', file, line: 782, column: 10, text: 'instances != {}' },
  /* 85 */ { kind: 'assign', file, line: 783, column: 9, text: 'comparing[n] := replica.place', field: 'comparing' },
  /* 86 */ { kind: 'if', file, line: 784, column: 12, text: 'n == self' },
  /* 87 */ { kind: 'when', file, line: 790, column: 10, text: 'requests != fencing', reason: 'it goes on' },
  /* 88 */ { kind: 'assign', file, line: 791, column: 5, text: 'fencing := requests', field: 'fencing' },
  /* 89 */ { kind: 'assign', file, line: 796, column: 5, text: 'partial := underWay()', field: 'partial' },
  /* 90 */ { kind: 'if', file, line: 797, column: 8, text: 'cleanups != {} and not partial' },
  /* 91 */ { kind: 'assign', file, line: 803, column: 5, text: 'stale := false', field: 'stale' },
  /* 92 */ { kind: 'assign', file, line: 807, column: 5, text: 'steps := if partial then urgentSteps(all, steps, cib) else withoutDoubtfulStarts(all, transition.work)', field: 'steps' },
  /* 93 */ { kind: 'if', file, line: 808, column: 8, text: 'doubted != {}' },
  /* 94 */ { kind: 'assign', file, line: 808, column: 24, text: 'doubted := doubted & { r.name for r in cib.resources }', field: 'doubted' },
  /* 95 */ { kind: 'if', file, line: 809, column: 8, text: 'not partial' },
  /* 96 */ { kind: 'assign', file, line: 809, column: 22, text: 'steps := withReprobes(steps, transition.work, doubted)', field: 'steps' },
  /* 97 */ { kind: 'assign', file, line: 810, column: 5, text: 'exposed := doubted != {} and hasUnfenced(all, transition.work)', field: 'exposed' },
  /* 98 */ { kind: 'assign', file, line: 811, column: 5, text: 'routes := routesOf(steps, transition.work)', field: 'routes' },
  /* 99 */ { kind: 'assign', file, line: 812, column: 5, text: 'lasting := unabortable(steps, transition.work)', field: 'lasting' },
  /* 100 */ { kind: 'assign', file, line: 813, column: 5, text: 'delays := { a.host ?? 0: a.delay for a in transition.work.actions where a.delay > 0 }', field: 'delays' },
  /* 101 */ { kind: 'assign', file, line: 815, column: 7, text: 'vacant[ticket] := not partial and vacated(transition.work, all, ticket)', field: 'vacant' },
  /* 102 */ { kind: 'if', file, line: 816, column: 10, text: 'vacant[ticket] and not done' },
  /* 103 */ { kind: 'if', file, line: 818, column: 8, text: 'handsOver(transition.work, steps)' },
  /* 104 */ { kind: 'assign', file, line: 818, column: 44, text: 'partial := true', field: 'partial' },
  /* 105 */ { kind: 'assign', file, line: 820, column: 15, text: 'barred := { r.name for r in cib.resources }', field: 'barred' },
  /* 106 */ { kind: 'assign', file, line: 822, column: 9, text: 'barred := barredOn(transition.work, h)', field: 'barred' },
  /* 107 */ { kind: 'if', file, line: 848, column: 8, text: 'hostOf(step) == None' },
  /* 108 */ { kind: 'assign', file, line: 848, column: 31, text: 'steps := steps - { id }', field: 'steps' },
  /* 109 */ { kind: 'assign', file, line: 848, column: 64, text: 'steps[id].begun := true', field: 'steps' },
  /* 110 */ { kind: 'if', file, line: 852, column: 12, text: 'id in routes' },
  /* 111 */ { kind: 'assign', file, line: 852, column: 27, text: 'doubted := doubted + { job.name }', field: 'doubted' },
  /* 112 */ { kind: 'if', file, line: 854, column: 14, text: 'report.unprobed != {} and get(replica.cluster.hosts, n) == Some(h)' },
  /* 113 */ { kind: 'assign', file, line: 855, column: 13, text: 'reports[n].unprobed := { j for j in report.unprobed where not sameResource(j, job) }', field: 'reports' },
  /* 114 */ { kind: 'when', file, line: 858, column: 14, text: 'Some(h) == place()', reason: 'another node runs it' },
  /* 115 */ { kind: 'assign', file, line: 859, column: 9, text: 'own := initiated(own, id, job)', field: 'own' },
  /* 116 */ { kind: 'assign', file, line: 860, column: 9, text: 'inherited := inherited - { j for j in keys(inherited) where sameResource(j, job) }', field: 'inherited' },
  /* 117 */ { kind: 'when', file, line: 865, column: 14, text: 'Some(h) == place()', reason: 'another node cancels it' },
  /* 118 */ { kind: 'assign', file, line: 866, column: 9, text: 'own := unwatched(own, job)', field: 'own' },
  /* 119 */ { kind: 'if', file, line: 871, column: 12, text: 'Some(h) == place()' },
  /* 120 */ { kind: 'assign', file, line: 871, column: 33, text: 'own := forgiven(own, name)', field: 'own' },
  /* 121 */ { kind: 'if', file, line: 875, column: 12, text: 'Some(h) == place()' },
  /* 122 */ { kind: 'assign', file, line: 875, column: 33, text: 'own := forgotten(own, name)', field: 'own' },
  /* 123 */ { kind: 'where', file, line: 878, column: 25, text: 'exposed' },
  /* 124 */ { kind: 'if', file, line: 878, column: 39, text: 'Some(h) == place()' },
  /* 125 */ { kind: 'assign', file, line: 883, column: 9, text: 'replica.cluster.cib.nodes[h] := departed(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 126 */ { kind: 'when', file, line: 884, column: 14, text: 'Some(h) == place()', reason: 'another node leaves' },
  /* 127 */ { kind: 'assign', file, line: 885, column: 9, text: 'released := true', field: 'released' },
  /* 128 */ { kind: 'assign', file, line: 325, column: 26, text: 'inherited := probes', field: 'inherited' },
  /* 129 */ { kind: 'assign', file, line: 326, column: 24, text: 'replica.cluster := cluster', field: 'replica' },
  /* 130 */ { kind: 'assign', file, line: 333, column: 5, text: 'members := {}', field: 'members' },
  /* 131 */ { kind: 'assign', file, line: 337, column: 5, text: 'ring := installed', field: 'ring' },
  /* 132 */ { kind: 'assign', file, line: 338, column: 5, text: 'members := all', field: 'members' },
  /* 133 */ { kind: 'assign', file, line: 348, column: 5, text: 'doubted := doubted + migratable(replica.cluster.cib) + migratable(cluster.cib)', field: 'doubted' },
  /* 134 */ { kind: 'when', file, line: 350, column: 10, text: 'members != {}', reason: 'the ring has ended' },
  /* 135 */ { kind: 'if', file, line: 352, column: 8, text: 'since == 0 and size(members) > 1' },
  /* 136 */ { kind: 'assign', file, line: 352, column: 43, text: 'since := ring.seq', field: 'since' },
  /* 137 */ { kind: 'assign', file, line: 353, column: 5, text: 'seen := seen + { n: ring.seq for n in members }', field: 'seen' },
  /* 138 */ { kind: 'assign', file, line: 355, column: 7, text: 'replica.cluster.cib.nodes[h] := down(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 139 */ { kind: 'assign', file, line: 357, column: 5, text: 'fenced := {}', field: 'fenced' },
  /* 140 */ { kind: 'if', file, line: 377, column: 8, text: 'doubted != {}' },
  /* 141 */ { kind: 'when', file, line: 393, column: 10, text: 'now != quorate', reason: 'it is as it was' },
  /* 142 */ { kind: 'assign', file, line: 394, column: 5, text: 'quorate := now', field: 'quorate' },
  /* 143 */ { kind: 'if', file, line: 395, column: 8, text: 'self in keys(reports)' },
  /* 144 */ { kind: 'where', file, line: 400, column: 36, text: 'theirs == ring and from in members' },
  /* 145 */ { kind: 'assign', file, line: 401, column: 9, text: 'reports[from] := report', field: 'reports' },
  /* 146 */ { kind: 'if', file, line: 402, column: 12, text: 'from == self and report.quorate != quorate' },
  /* 147 */ { kind: 'if', file, line: 403, column: 12, text: 'members subset keys(reports)' },
  /* 148 */ { kind: 'where', file, line: 405, column: 40, text: 'theirs == ring' },
  /* 149 */ { kind: 'assign', file, line: 405, column: 58, text: 'doubts := doubts + resources', field: 'doubts' },
  /* 150 */ { kind: 'where', file, line: 406, column: 28, text: 'from in keys(reports)' },
  /* 151 */ { kind: 'assign', file, line: 406, column: 53, text: 'reports[from].quorate := now', field: 'reports' },
  /* 152 */ { kind: 'where', file, line: 407, column: 30, text: 'from in keys(reports)' },
  /* 153 */ { kind: 'assign', file, line: 407, column: 55, text: 'reports[from].own := after(reports[from].own, job, ending)', field: 'reports' },
  /* 154 */ { kind: 'where', file, line: 408, column: 35, text: 'done and from in keys(reports)' },
  /* 155 */ { kind: 'assign', file, line: 409, column: 9, text: 'reports[from].absences[node] := Absence(seq: get(reports[from].seen, node) ?? 0, clean: true, active: [])', field: 'reports' },
  /* 156 */ { kind: 'if', file, line: 410, column: 12, text: 'from == self' },
  /* 157 */ { kind: 'assign', file, line: 410, column: 27, text: 'fenced := fenced - { node }', field: 'fenced' },
  /* 158 */ { kind: 'where', file, line: 474, column: 35, text: 'done' },
  /* 159 */ { kind: 'where', file, line: 475, column: 34, text: 'done' },
  /* 160 */ { kind: 'where', file, line: 477, column: 28, text: 'from in keys(reports)' },
  /* 161 */ { kind: 'assign', file, line: 478, column: 9, text: 'reports[from].quorate := now', field: 'reports' },
  /* 162 */ { kind: 'where', file, line: 481, column: 41, text: 'get(comparing, from) == Some(asked)' },
  /* 163 */ { kind: 'assign', file, line: 482, column: 9, text: 'comparing := comparing - { from }', field: 'comparing' },
  /* 164 */ { kind: 'assign', file, line: 483, column: 9, text: 'reloadable[from] := instances', field: 'reloadable' },
  /* 165 */ { kind: 'assign', file, line: 486, column: 9, text: 'replica.cluster.cib.now := now', field: 'replica' },
  /* 166 */ { kind: 'if', file, line: 487, column: 12, text: 'inFlight(steps) == []' },
  /* 167 */ { kind: 'assign', file, line: 487, column: 36, text: 'stale := true', field: 'stale' },
  /* 168 */ { kind: 'assign', file, line: 490, column: 9, text: 'waits := false', field: 'waits' },
  /* 169 */ { kind: 'assign', file, line: 491, column: 9, text: 'fresh := false', field: 'fresh' },
  /* 170 */ { kind: 'when', file, line: 564, column: 10, text: 'self == min(members)', reason: 'the first member says it' },
  /* 171 */ { kind: 'when', file, line: 570, column: 10, text: 'members != {} and self == min(members)', reason: 'the first member says it' },
  /* 172 */ { kind: 'where', file, line: 582, column: 33, text: 'node not in members' },
  /* 173 */ { kind: 'where', file, line: 583, column: 33, text: 'node in keys(replica.cluster.hosts)' },
  /* 174 */ { kind: 'if', file, line: 589, column: 8, text: 'not (order is SetTicket(_, _, _) or order is LeaseTicket(_, _, _))' },
  /* 175 */ { kind: 'if', file, line: 637, column: 8, text: 'tickets != replica.cluster.cib.tickets' },
  /* 176 */ { kind: 'assign', file, line: 637, column: 49, text: 'stale := true', field: 'stale' },
  /* 177 */ { kind: 'assign', file, line: 638, column: 5, text: 'replica.cluster.cib.tickets := tickets', field: 'replica' },
  /* 178 */ { kind: 'if', file, line: 639, column: 8, text: 'phase == Acting' },
  /* 179 */ { kind: 'when', file, line: 643, column: 10, text: 'written != attributes', reason: 'nothing has changed' },
  /* 180 */ { kind: 'assign', file, line: 644, column: 5, text: 'attributes := written', field: 'attributes' },
  /* 181 */ { kind: 'assign', file, line: 645, column: 5, text: 'stale := true', field: 'stale' },
  /* 182 */ { kind: 'if', file, line: 646, column: 8, text: 'phase == Acting' },
  /* 183 */ { kind: 'when', file, line: 656, column: 10, text: 'phase == Acting', reason: 'only a ring that serves changes it' },
  /* 184 */ { kind: 'assign', file, line: 660, column: 9, text: 'reports[n].unprobed := reports[n].unprobed - { job }', field: 'reports' },
  /* 185 */ { kind: 'when', file, line: 704, column: 10, text: 'order == Retire', reason: 'it is for replication' },
  /* 186 */ { kind: 'if', file, line: 723, column: 8, text: 'phase == Acting and underWay()' },
  /* 187 */ { kind: 'when', file, line: 732, column: 10, text: 'id == farewell', reason: 'it is for the host' },
  /* 188 */ { kind: 'when', file, line: 896, column: 10, text: 'job.interval == 0 or isNews(own, job, ending)', reason: 'a recurring operation finds what it did before' },
  /* 189 */ { kind: 'assign', file, line: 897, column: 5, text: 'own := after(own, job, ending)', field: 'own' },
  /* 190 */ { kind: 'if', file, line: 903, column: 8, text: 'done and action != "on"' },
  /* 191 */ { kind: 'assign', file, line: 903, column: 34, text: 'fenced := fenced + { node }', field: 'fenced' },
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
    {
      name: 'cleanups',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'text' } } },
      durable: false,
    },
    {
      name: 'attributes',
      shape: {
        kind: 'map',
        key: { kind: 'node' },
        of: { kind: 'map', key: { kind: 'text' }, of: AttributeValueShape },
      },
      durable: false,
    },
    { name: 'doubted', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    { name: 'doubts', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    { name: 'steps', shape: { kind: 'map', key: { kind: 'int' }, of: StepShape }, durable: false, phases: ['Acting'] },
    { name: 'stale', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    { name: 'lasting', shape: { kind: 'set', of: { kind: 'int' } }, durable: false, phases: ['Acting'] },
    {
      name: 'routes',
      shape: { kind: 'map', key: { kind: 'int' }, of: RouteShape },
      durable: false,
      phases: ['Acting'],
    },
    { name: 'exposed', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    {
      name: 'comparing',
      shape: { kind: 'map', key: { kind: 'node' }, of: PlaceShape },
      durable: false,
      phases: ['Acting'],
    },
    {
      name: 'reloadable',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: InstanceShape } },
      durable: false,
      phases: ['Acting'],
    },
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

/** spec/cluster.mu:250 */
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
    | AttributesAre
    | ParametersCompared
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
    | CompareParameters
    | FencingNeeded
    | TicketStopped
    | Planned
    | CancelRecurring
    | ShutdownEscalated
    | Departing
    | Ask
    | FirstCib
    | Announce
    | NodelistShared,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Controller',
  module: 'cluster',
  hash: '7b005c668737a9dfa8a73587f60d8f12097e00e5e03923e2bbe471d9b0cb2ade',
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
    AttributesAreShape,
    ParametersComparedShape,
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
    CompareParametersShape,
    FencingNeededShape,
    TicketStoppedShape,
    PlannedShape,
    CancelRecurringShape,
    ShutdownEscalatedShape,
    DepartingShape,
    AskShape,
    FirstCibShape,
    AnnounceShape,
    NodelistSharedShape,
  ],
  sites,
  configure: (self, given) => configure(settingsOfController, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy, settle),
}
