// Written by `npm run gen` from spec/cluster.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../src/core/machine.ts'
import {
  alter,
  append,
  drop,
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
import {
  type StepIndex,
  StepIndexShape,
  indexOf,
  noSteps,
  windowOf,
  withBegun,
  withoutStep,
} from './cluster/progress.ts'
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
  isUnblocked,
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

/** A point of the order: a ring, and how many events it has had. (spec/cluster.mu:71) */
export type Place = Rec & { readonly ring: Ring; readonly index: number }

/**
 * `source` is the CIB as it was written, for whoever runs agents; `hosts` says which node of the ring is which of the CIB.
 * (spec/cluster.mu:74)
 */
export type Cluster = Rec & { readonly source: string; readonly cib: Cib; readonly hosts: SortedMap<NodeId, number> }

/** With its status. (spec/cluster.mu:76) */
export type Replica = Rec & { readonly place: Place; readonly cluster: Cluster }

/**
 * Without status, as it is stored. `standby` was set by command. `defined`: when the parameters of a resource last changed.
 * `imported`: the revision that was taken from a release which kept no lineage. (spec/cluster.mu:79)
 */
export type Configuration = Rec & {
  readonly cluster: Cluster
  readonly lineage: List<Revision>
  readonly standby: SortedMap<NodeId, boolean>
  readonly defined: SortedMap<string, Revision>
  readonly imported: Revision | null
  readonly edits: EditLog
}

/** spec/cluster.mu:87 */
export type Grant = Rec & { readonly place: Place; readonly standby: boolean; readonly leased: boolean }

/**
 * What a member reports on a new ring. `fresh`: it has not been in a cluster since it started. `departed`: it has shut down but for
 * its exit. `panics`: its cluster has had quorum. `since`: its first ring with others, which tells its incarnations apart.
 * `unprobed`: what it has inherited, until that is probed. (spec/cluster.mu:92)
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

/** A request to the cluster. (spec/cluster.mu:107) */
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

/** What members send each other, in the ring's order. (spec/cluster.mu:128) */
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

/** spec/cluster.mu:165 */
export type Announce = Rec & { readonly kind: 'Announce'; readonly word: CibWord }

/** spec/cluster.mu:166 */
export type Announced = Rec & { readonly kind: 'Announced'; readonly word: CibWord; readonly from: NodeId }

/**
 * Run this, and end a recurring operation of the same resource if it is in the way of a stop or a demotion. And back. The task
 * `settle` is a stop of what is stopped already; no other node hears of it. (spec/cluster.mu:172)
 */
export type Run = Rec & { readonly kind: 'Run'; readonly job: Job; readonly notice: Notice | null }

/** spec/cluster.mu:173 */
export type Ended = Rec & { readonly kind: 'Ended'; readonly job: Job; readonly ending: Ending }

/** Before a stop has ended: its agent asks for settling stops. (spec/cluster.mu:175) */
export type Settles = Rec & { readonly kind: 'Settles'; readonly job: Job }

/**
 * At the start: probes for what the last daemon may have left active; with true, under other parameters than the stored CIB has.
 * (spec/cluster.mu:177)
 */
export type Inherited = Rec & { readonly kind: 'Inherited'; readonly probes: SortedMap<Job, boolean> }

/**
 * Which of these differ from the CIB only in parameters that their agents can reload? And the answer.
 * (spec/cluster.mu:179)
 */
export type CompareParameters = Rec & {
  readonly kind: 'CompareParameters'
  readonly place: Place
  readonly instances: SortedSet<Instance>
}

/** spec/cluster.mu:180 */
export type ParametersCompared = Rec & {
  readonly kind: 'ParametersCompared'
  readonly place: Place
  readonly reloadable: SortedSet<Instance>
}

/**
 * A request, with a number above 0. It is `done` when all members have applied it, and is repeated on each new ring until it is answered
 * or withdrawn. (spec/cluster.mu:183)
 */
export type Ask = Rec & { readonly kind: 'Ask'; readonly id: number; readonly order: Order }

/** spec/cluster.mu:184 */
export type Answer = Rec & { readonly kind: 'Answer'; readonly id: number; readonly done: boolean }

/** spec/cluster.mu:185 */
export type Withdraw = Rec & { readonly kind: 'Withdraw'; readonly id: number }

/** Now and then: the time in seconds, so that failures expire. (spec/cluster.mu:187) */
export type Clock = Rec & { readonly kind: 'Clock'; readonly now: number }

/**
 * This node may exit. Unless it has shut down cleanly, one of the next two comes before.
 * (spec/cluster.mu:189)
 */
export type Released = Rec & { readonly kind: 'Released' }

/** spec/cluster.mu:190 */
export type ShutdownEscalated = Rec & { readonly kind: 'ShutdownEscalated' }

/** spec/cluster.mu:191 */
export type FencedAlive = Rec & { readonly kind: 'FencedAlive' }

/** After a revocation or standby: nothing in this site is active that needs the ticket. (spec/cluster.mu:193) */
export type TicketStopped = Rec & { readonly kind: 'TicketStopped'; readonly ticket: string }

/**
 * With replication. `Synchronized`: all members of a new ring have this configuration. `Serving`: and the same status.
 * (spec/cluster.mu:198)
 */
export type FirstCib = Rec & { readonly kind: 'FirstCib'; readonly cluster: Cluster }

/** spec/cluster.mu:199 */
export type Loaded = Rec & { readonly kind: 'Loaded'; readonly cluster: Cluster }

/** spec/cluster.mu:200 */
export type Synchronized = Rec & {
  readonly kind: 'Synchronized'
  readonly cluster: Cluster
  readonly changed: SortedSet<string>
}

/** spec/cluster.mu:201 */
export type Serving = Rec & { readonly kind: 'Serving'; readonly quorate: boolean }

/** spec/cluster.mu:202 */
export type Reconfigured = Rec & {
  readonly kind: 'Reconfigured'
  readonly cluster: Cluster
  readonly changed: SortedSet<string>
}

/** spec/cluster.mu:203 */
export type Obey = Rec & { readonly kind: 'Obey'; readonly order: Order; readonly from: NodeId }

/** From the leases: what is granted; with true, on standby. (spec/cluster.mu:205) */
export type TicketsAre = Rec & { readonly kind: 'TicketsAre'; readonly tickets: SortedMap<string, boolean> }

/** From the attributes: what the scheduler is to see, by node and name. (spec/cluster.mu:207) */
export type AttributesAre = Rec & {
  readonly kind: 'AttributesAre'
  readonly written: SortedMap<NodeId, SortedMap<string, AttributeValue>>
}

/** To the fence scheduler: all fencing that the transition waits for. (spec/cluster.mu:209) */
export type FencingNeeded = Rec & { readonly kind: 'FencingNeeded'; readonly requests: SortedMap<NodeId, Request> }

/** spec/cluster.mu:210 */
export type FencingOrdered = Rec & {
  readonly kind: 'FencingOrdered'
  readonly node: NodeId
  readonly request: Request
  readonly origin: NodeId
}

/**
 * To the watchdog: this node has shut down but for its exit. `vacant`: it leaves nothing running.
 * (spec/cluster.mu:212)
 */
export type Departing = Rec & { readonly kind: 'Departing'; readonly vacant: boolean }

/**
 * With the executor. `host` is this node in the transition, `action` one of its actions, or -1 for a probe of the controller's own. `cluster` is what it was computed
 * from: another configuration may follow in the same step. (spec/cluster.mu:215)
 */
export type Planned = Rec & {
  readonly kind: 'Planned'
  readonly transition: Transition
  readonly host: number
  readonly cluster: Cluster
}

/** spec/cluster.mu:216 */
export type Execute = Rec & { readonly kind: 'Execute'; readonly job: Job; readonly action: number }

/** spec/cluster.mu:217 */
export type CancelRecurring = Rec & { readonly kind: 'CancelRecurring'; readonly job: Job }

/** spec/cluster.mu:218 */
export type Finished = Rec & { readonly kind: 'Finished'; readonly job: Job; readonly ending: Ending }

/** spec/cluster.mu:219 */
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

/** spec/cluster.mu:221 */
export function earlier(one: Place, other: Place): boolean {
  return one.ring.seq !== other.ring.seq
    ? one.ring.seq < other.ring.seq
    : one.ring.rep !== other.ring.rep ? one.ring.rep < other.ring.rep : one.index < other.index
}

/** spec/cluster.mu:229 */
export function flag(on: boolean): Value {
  return Value$({ text: on ? 'true' : 'false', truth: on, score: null, ms: null, number: null, thousandths: null })
}

/** With the transient attributes of its nodes. (spec/cluster.mu:241) */
export function attributed(given2: Cluster, written: SortedMap<NodeId, SortedMap<string, AttributeValue>>): Cluster {
  let cluster: Cluster = given2
  for (const [n, h] of pairs(keepKeys(given2.hosts, keysOf(written)))) {
    cluster = alter(cluster, {
      cib: alter(cluster.cib, {
        nodes: replaceAt(
          cluster.cib.nodes,
          h,
          withAttributes(itemAt(given2.cib.nodes, h, '244:44'), valueAt(written, n, '244:64')),
          '244:5',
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
  /**
   * How many probes and starts a node has at a time; the same on all members. An aborted transition waits for no more than these.
   */
  readonly window: number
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
  readonly index: StepIndex
  /** Steps that may have become unblocked. */
  readonly due: SortedSet<number>
  /** By host, unblocked steps that wait for its window. */
  readonly backlog: SortedMap<number, List<number>>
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
    index: noSteps,
    due: emptySet<number>(),
    backlog: emptyMap<number, List<number>>(),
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
    index: state.index,
    due: state.due,
    backlog: state.backlog,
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
  if (phase !== 'Acting' && !same(state.index, first.index)) {
    state.index = first.index
    settled = true
  }
  if (phase !== 'Acting' && !same(state.due, first.due)) {
    state.due = first.due
    settled = true
  }
  if (phase !== 'Acting' && !same(state.backlog, first.backlog)) {
    state.backlog = first.backlog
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

/** spec/cluster.mu:333 */
function onStart(x: ControllerWork): void {
  const { config } = x
  x.emit(FirstCib$({ kind: 'FirstCib', cluster: config.initial }))
}

/** spec/cluster.mu:334 */
function onInherited(x: ControllerWork, { probes }: Inherited): void {
  const { state } = x
  state.inherited = x.wrote(144, probes)
}

/** spec/cluster.mu:335 */
function onLoaded(x: ControllerWork, { cluster }: Loaded): void {
  const { state } = x
  state.replica = x.wrote(145, alter(state.replica, { cluster }))
}

/** What is delivered from here on may have gaps. (spec/cluster.mu:340) */
function onTransitional(x: ControllerWork): void {
  const { state } = x
  suspend(x)
  state.members = x.wrote(146, emptySet<NodeId>())
}

/** spec/cluster.mu:344 */
function onRegular(x: ControllerWork, { ring: installed, members: all }: Regular): void {
  const { state } = x
  suspend(x)
  state.ring = x.wrote(147, installed)
  state.members = x.wrote(148, all)
}

/** spec/cluster.mu:356 */
function onSynchronized(x: ControllerWork, { cluster, changed }: Synchronized): void {
  const { self, state } = x
  state.doubted = x.wrote(
    149,
    union(union(state.doubted, migratable(state.replica.cluster.cib)), migratable(cluster.cib)),
  )
  configureOfController(x, cluster, changed)
  if (!x.asked(150, size(state.members) !== 0)) return x.refuse(150) // the ring has ended
  probeInherited(x)
  if (x.asked(151, state.since === 0 && size(state.members) > 1)) {
    state.since = x.wrote(152, state.ring.seq)
  }
  state.seen = x.wrote(
    153,
    merge(state.seen, mapOf<NodeId, number>(state.members.items.map(n => [n, state.ring.seq] as const))),
  )
  for (const h of keepKeys(cluster.hosts, state.fenced).values) {
    state.replica = x.wrote(
      154,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, {
          cib: alter(state.replica.cluster.cib, {
            nodes: replaceAt(
              state.replica.cluster.cib.nodes,
              h,
              down(itemAt(state.replica.cluster.cib.nodes, h, '364:44')),
              '364:7',
            ),
          }),
        }),
      }),
    )
  }
  state.fenced = x.wrote(155, emptySet<NodeId>())
  const cib = state.replica.cluster.cib
  const absences = mapOf<NodeId, Absence>(
    pairs(dropKeys(cluster.hosts, state.members)).filter(
      ([n2, h2]) => itemAt(cib.nodes, h2, '371:13').peer !== null
    ).map(([n2, h2]) => [n2, absenceOf(itemAt(cib.nodes, h2, '369:20'), get(state.asOf, n2) ?? 0)] as const),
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
  if (x.asked(156, size(state.doubted) !== 0)) {
    x.emit(Announce$({
      kind: 'Announce',
      word: InDoubt$({ kind: 'InDoubt', ring: state.ring, resources: state.doubted }),
    }))
  }
  x.emit(Announce$({ kind: 'Announce', word: Brings$({ kind: 'Brings', ring: state.ring, report }) }))
}

/** spec/cluster.mu:401 */
function onQuorumChanged(x: ControllerWork, { quorate: now }: QuorumChanged): void {
  const { self, state } = x
  if (!x.asked(157, now !== state.quorate)) return x.refuse(157) // it is as it was
  state.quorate = x.wrote(158, now)
  if (x.asked(159, has(keysOf(state.reports), self))) {
    x.emit(Announce$({ kind: 'Announce', word: HasQuorum$({ kind: 'HasQuorum', now }) }))
  }
}

/** spec/cluster.mu:407 */
function onAnnouncedInWaiting(x: ControllerWork, { word, from: from2 }: Announced): void {
  const { self, state } = x
  matched: {
    if (word.kind === 'Brings') {
      const { ring: theirs, report } = word
      if (x.asked(160, same(theirs, state.ring) && has(state.members, from2))) {
        state.reports = x.wrote(161, put(state.reports, from2, report))
        if (x.asked(162, from2 === self && report.quorate !== state.quorate)) {
          x.emit(Announce$({ kind: 'Announce', word: HasQuorum$({ kind: 'HasQuorum', now: state.quorate }) }))
        }
        if (x.asked(163, subset(state.members, keysOf(state.reports)))) {
          begin(x)
        }
        break matched
      }
    }
    if (word.kind === 'InDoubt') {
      const { ring: theirs2, resources } = word
      if (x.asked(164, same(theirs2, state.ring))) {
        state.doubts = x.wrote(165, union(state.doubts, resources))
        break matched
      }
    }
    if (word.kind === 'HasQuorum') {
      const { now } = word
      if (x.asked(166, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          167,
          put(state.reports, from2, alter(valueAt(state.reports, from2, '415:53'), { quorate: now })),
        )
        break matched
      }
    }
    if (word.kind === 'Ran') {
      const { job, ending } = word
      if (x.asked(168, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          169,
          put(
            state.reports,
            from2,
            alter(valueAt(state.reports, from2, '416:55'), {
              own: after(x, valueAt(state.reports, from2, '416:82').own, job, ending),
            }),
          ),
        )
        break matched
      }
    }
    if (word.kind === 'Fenced') {
      const { node, done: done2 } = word
      if (x.asked(170, done2 && has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          171,
          put(
            state.reports,
            from2,
            alter(valueAt(state.reports, from2, '418:9'), {
              absences: put(
                valueAt(state.reports, from2, '418:9').absences,
                node,
                Absence$({
                  seq: get(valueAt(state.reports, from2, '418:58').seen, node) ?? 0,
                  clean: true,
                  active: List.of<History>(),
                }),
              ),
            }),
          ),
        )
        if (x.asked(172, from2 === self)) {
          state.fenced = x.wrote(173, without(state.fenced, setOf<NodeId>([node])))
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

/** spec/cluster.mu:480 */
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
      if (x.asked(174, done2)) {
        fencedAt(x, node)
        break matched
      }
    }
    if (word.kind === 'Unfenced') {
      const { node: node2, done: done3 } = word
      if (x.asked(175, done3)) {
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
      if (x.asked(176, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          177,
          put(state.reports, from2, alter(valueAt(state.reports, from2, '487:9'), { quorate: now })),
        )
        recount(x)
        break matched
      }
    }
    if (word.kind === 'CanReload') {
      const { place: asked, instances } = word
      if (x.asked(178, same(get(state.comparing, from2), asked))) {
        state.comparing = x.wrote(179, dropKeys(state.comparing, setOf<NodeId>([from2])))
        state.reloadable = x.wrote(180, put(state.reloadable, from2, instances))
        break matched
      }
    }
    if (word.kind === 'Ticks') {
      const { now: now2 } = word
      state.replica = x.wrote(
        181,
        alter(state.replica, {
          cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { now: now2 }) }),
        }),
      )
      if (x.asked(182, size(state.index.flying) === 0)) {
        state.stale = x.wrote(183, true)
      }
      break matched
    }
    if (word.kind === 'Enough') {
      state.waits = x.wrote(184, false)
      state.fresh = x.wrote(185, false)
      break matched
    }
    {
      return
      break matched
    }
  }
  go(x)
}

/** spec/cluster.mu:574 */
function onEnough(x: ControllerWork): void {
  const { self, state } = x
  if (!x.asked(186, self === min(state.members, '575:18'))) return x.refuse(186) // the first member says it
  x.emit(Announce$({ kind: 'Announce', word: Enough$({ kind: 'Enough' }) }))
}

/** spec/cluster.mu:580 */
function onClock(x: ControllerWork, { now }: Clock): void {
  const { self, state } = x
  // the first member says it
  if (!x.asked(187, size(state.members) !== 0 && self === min(state.members, '581:36'))) return x.refuse(187)
  x.emit(Announce$({ kind: 'Announce', word: Ticks$({ kind: 'Ticks', now }) }))
}

/** spec/cluster.mu:584 */
function onShareNodelist(x: ControllerWork, { snapshot }: ShareNodelist): void {
  x.emit(Announce$({ kind: 'Announce', word: Lists$({ kind: 'Lists', snapshot }) }))
}

/** spec/cluster.mu:588 */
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
      if (x.asked(188, !has(state.members, node2))) {
        fencedAt(x, node2)
        break matched
      }
    }
    if (order.kind === 'Fence') {
      const { node: node3, action } = order
      if (x.asked(189, has(keysOf(state.replica.cluster.hosts), node3))) {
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
  if (x.asked(190, !(order.kind === 'SetTicket' || order.kind === 'LeaseTicket'))) {
    go(x)
  }
}

/** spec/cluster.mu:647 */
function onTicketsAre(x: ControllerWork, { tickets }: TicketsAre): void {
  const { state } = x
  if (x.asked(191, !same(tickets, state.replica.cluster.cib.tickets))) {
    state.stale = x.wrote(192, true)
  }
  state.replica = x.wrote(
    193,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { tickets }) }),
    }),
  )
  if (x.asked(194, state.phase === 'Acting')) {
    go(x)
  }
}

/** spec/cluster.mu:653 */
function onAttributesAre(x: ControllerWork, { written }: AttributesAre): void {
  const { state } = x
  if (!x.asked(195, !same(written, state.attributes))) return x.refuse(195) // nothing has changed
  state.attributes = x.wrote(196, written)
  state.stale = x.wrote(197, true)
  if (x.asked(198, state.phase === 'Acting')) {
    go(x)
  }
}

/** spec/cluster.mu:660 */
function onParametersCompared(x: ControllerWork, { place: asked, reloadable: instances }: ParametersCompared): void {
  x.emit(Announce$({ kind: 'Announce', word: CanReload$({ kind: 'CanReload', place: asked, instances }) }))
}

/** spec/cluster.mu:665 */
function onReconfigured(x: ControllerWork, { cluster, changed }: Reconfigured): void {
  const { state } = x
  configureOfController(x, cluster, changed)
  if (!x.asked(199, state.phase === 'Acting')) return x.refuse(199) // only a ring that serves changes it
  for (const [n, h] of pairs(keepKeys(cluster.hosts, keysOf(state.reports)))) {
    for (const job of only(
      valueAt(state.reports, n, '670:31').unprobed,
      j => has(changed, j.name) || !isConfigured(j, cluster.cib),
    ).items) {
      state.reports = x.wrote(
        200,
        put(
          state.reports,
          n,
          alter(valueAt(state.reports, n, '671:9'), {
            unprobed: without(valueAt(state.reports, n, '671:32').unprobed, setOf<Job>([job])),
          }),
        ),
      )
      learn(x, h, outdated(begun(known(x, h), job), setOf<string>([job.name])))
    }
  }
  probeInherited(x)
  go(x)
}

/** spec/cluster.mu:715 */
function onAsk(x: ControllerWork, { order }: Ask): void {
  const { config, state } = x
  if (!x.asked(201, same(order, Retire$({ kind: 'Retire' })))) return x.refuse(201) // it is for replication
  x.arm(escalation, delay(size(activeIn(state.own)) === 0 ? config.parting : patience(x), '717:5'))
}

/** Only a shutdown that is blocked is given up. Actions have their own timeouts. (spec/cluster.mu:734) */
function onEscalation(x: ControllerWork): void {
  const { config, state } = x
  if (x.asked(202, state.phase === 'Acting' && underWay(x))) {
    x.arm(escalation, config.parting)
  } else {
    x.emit(ShutdownEscalated$({ kind: 'ShutdownEscalated' }))
    x.emit(Drain$({ kind: 'Drain' }))
  }
}

/** spec/cluster.mu:743 */
function onAnswer(x: ControllerWork, { id }: Answer): void {
  if (!x.asked(203, id === farewell)) return x.refuse(203) // it is for the host
  x.cancel(escalation)
  x.emit(Drain$({ kind: 'Drain' }))
}

/** spec/cluster.mu:957 */
function onFinished(x: ControllerWork, { job, ending }: Finished): void {
  const { state } = x
  // a recurring operation finds what it did before
  if (!x.asked(204, job.interval === 0 || isNews(state.own, job, ending))) return x.refuse(204)
  state.own = x.wrote(205, after(x, state.own, job, ending))
  x.emit(Announce$({ kind: 'Announce', word: Ran$({ kind: 'Ran', job, ending }) }))
}

/** To fence a member ends the ring, so the announcement may come too late for it. (spec/cluster.mu:964) */
function onFencingOver(x: ControllerWork, { node, action, done: done2 }: FencingOver): void {
  const { state } = x
  if (x.asked(206, done2 && action !== 'on')) {
    state.fenced = x.wrote(207, union(state.fenced, setOf<NodeId>([node])))
  }
}

/** spec/cluster.mu:349 */
function suspend(x: ControllerWork): void {
  const { state } = x
  x.become(0, 'Waiting')
  state.reports = x.wrote(1, emptyMap<NodeId, Report>())
  state.doubts = x.wrote(2, emptySet<string>())
  x.cancel(enough)
}

/**
 * The scheduler probes what is configured, as it is configured now. It would miss what was removed or changed while no daemon ran.
 * (spec/cluster.mu:391)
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

/** spec/cluster.mu:426 */
function begin(x: ControllerWork): void {
  const { config, state } = x
  x.become(6, 'Acting')
  let cib: Cib = state.replica.cluster.cib
  for (const [n, h] of pairs(state.replica.cluster.hosts)) {
    if (x.asked(7, has(state.members, n))) {
      const node = present(itemAt(cib.nodes, h, '431:28'), valueAt(state.reports, n, '431:42').own)
      cib = alter(cib, {
        nodes: replaceAt(cib.nodes, h, valueAt(state.reports, n, '432:28').departed ? departed(node) : node, '432:9'),
      })
    } else {
      state.seen = x.wrote(
        8,
        put(state.seen, n, max(new List<number>(state.reports.values.map(r => get(r.seen, n) ?? 0)), '434:20')),
      )
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          accounted(
            itemAt(cib.nodes, h, '436:11'),
            new List<Absence>(
              state.reports.values.filter(r2 => has(keysOf(r2.absences), n)).map(
                r2 => valueAt(r2.absences, n, '437:12')
              ),
            ),
            valueAt(state.seen, n, '438:11'),
          ),
          '435:9',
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
  cib = alter(cib, { now: maxOf(state.reports.values, r4 => r4.now, [], '446:16') })
  cib = alter(cib, { panics: state.reports.values.some(r5 => r5.panics) })
  cib = alter(cib, { coordinator: get(state.replica.cluster.hosts, min(state.members, '448:51')) })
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

/** spec/cluster.mu:471 */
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

/** spec/cluster.mu:508 */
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
            updated(itemAt(state.replica.cluster.cib.nodes, host, '511:50'), now),
            '511:7',
          ),
        }),
      }),
    }),
  )
}

/** spec/cluster.mu:513 */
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
          alter(valueAt(state.reports, from2, '516:9'), {
            own: after(x, valueAt(state.reports, from2, '516:36').own, job, ending),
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
    const deed = Runs$({ kind: 'Runs', host: h, job })
    const mine = get(state.index.flying, deed) ?? emptySet<number>()
    const reprobe = mine.items.some(id => isReprobe(valueAt(state.steps, id, '523:52')))
    finish(x, mine)
    if (x.asked(26, size(mine) !== 0 && !failed(job, ending))) {
      followMigration(x, job, reprobe)
    }
    if (x.asked(27, job.task === 'reload-agent' && has(keysOf(state.reloadable), from2))) {
      state.reloadable = x.wrote(
        28,
        put(
          state.reloadable,
          from2,
          without(
            valueAt(state.reloadable, from2, '527:31'),
            setOf<Instance>([Instance$({ name: job.name, number: job.number })]),
          ),
        ),
      )
    }
    // its result is not recorded, so another transition would only repeat it
    if (!x.asked(29, job.task !== 'notify')) return
    if (x.asked(30, size(mine) === 0 || failed(job, ending) || isProbe(job) && ending.code !== job.expected)) {
      state.stale = x.wrote(31, true)
    }
  }
}

/** spec/cluster.mu:538 */
function followMigration(x: ControllerWork, job: Job, reprobe: boolean): void {
  const { state } = x
  if (x.asked(32, job.task === 'migrate_to')) {
    state.lasting = x.wrote(33, union(state.lasting, arrivals(state.steps, job)))
  }
  if (!x.asked(34, reprobe || job.task === 'migrate_from')) return // it says nothing of other nodes
  const names = setOf<string>([job.name])
  // another node or instance is still in doubt
  if (!x.asked(
    35,
    !pairs(state.steps).some(
      ([id, s]) => concerns(s, names) && (isReprobe(s) || !reprobe && has(keysOf(state.routes), id))
    ),
  )) return
  if (x.asked(36, !state.stale)) {
    state.doubted = x.wrote(37, without(state.doubted, names))
  }
}

/** spec/cluster.mu:547 */
function fencedAt(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  state.fenced = x.wrote(38, without(state.fenced, setOf<NodeId>([node])))
  if (!x.asked(39, has(keysOf(state.replica.cluster.hosts), node))) return // it has no part in this
  const h = valueAt(state.replica.cluster.hosts, node, '550:13')
  state.replica = x.wrote(
    40,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            h,
            down(itemAt(state.replica.cluster.cib.nodes, h, '551:42')),
            '551:5',
          ),
        }),
      }),
    }),
  )
  const over = setOf<number>(pairs(state.steps).filter(([id, s]) => s.begun && hostOf(s) === h).map(([id, s]) => id))
  if (x.asked(41, has(state.members, node) || size(over) === 0)) {
    state.stale = x.wrote(42, true)
  }
  finish(x, over)
  fence(x, dropKeys(state.fencing, setOf<NodeId>([node])))
  if (x.asked(43, node === self)) {
    x.emit(FencedAlive$({ kind: 'FencedAlive' }))
    x.emit(Drain$({ kind: 'Drain' }))
  }
}

/** spec/cluster.mu:564 */
function unfencedAt(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  // nobody waits for it
  if (!x.asked(
    44,
    has(keysOf(state.fencing), node) &&
      valueAt(state.fencing, node, '565:36').action === 'on' &&
      has(keysOf(state.replica.cluster.hosts), node),
  )) return
  const h = valueAt(state.replica.cluster.hosts, node, '567:13')
  finish(
    x,
    setOf<number>(
      pairs(keepKeys(state.steps, state.index.fences)).filter(
        ([id, s]) => s.begun && same(s.deed, Fences$({ kind: 'Fences', host: h, action: 'on' }))
      ).map(([id, s]) => id),
    ),
  )
  fence(x, dropKeys(state.fencing, setOf<NodeId>([node])))
  learn(x, h, unfenced(known(x, h)))
  if (x.asked(45, node === self)) {
    state.own = x.wrote(46, unfenced(state.own))
  }
}

/** There may be no transition yet, or a stale one, to say which devices are barred. (spec/cluster.mu:605) */
function orderFencing(x: ControllerWork, node: NodeId, action: string, origin: NodeId): void {
  const { state } = x
  const unusable = given(
    place(x),
    it =>
      it !== null
        ? barredOn(decided(state.replica.cluster.cib).work, it)
        : setOf<string>(state.replica.cluster.cib.resources.items.map(r => r.name)),
  )
  const request = alter(requestFor(x, valueAt(state.replica.cluster.hosts, node, '610:30'), action), {
    delay: 0,
    barred: unusable,
  })
  x.emit(FencingOrdered$({ kind: 'FencingOrdered', node, request, origin }))
}

/**
 * Of a group or clone, all its primitives. The name may also be one that is no longer configured.
 * (spec/cluster.mu:615)
 */
function cleanUp(x: ControllerWork, resource: string, nodes: SortedSet<NodeId>): void {
  const { self, state } = x
  const cib = state.replica.cluster.cib
  const names = union(
    setOf<string>([resource]),
    setOf<string>(
      indices(cib.resources).items.filter(
        e => lineage(cib, e).items.some(p => itemAt(cib.resources, p, '622:46').name === resource)
      ).map(e => itemAt(cib.resources, e, '620:11').name),
    ),
  )
  for (const name2 of names.items) {
    if (x.asked(47, has(nodes, self))) {
      state.own = x.wrote(48, forgiven(state.own, name2))
    }
    for (const h of keepKeys(state.replica.cluster.hosts, nodes).values) {
      learn(x, h, forgiven(known(x, h), name2))
    }
  }
  state.cleanups = x.wrote(
    49,
    merge(
      state.cleanups,
      mapOf<NodeId, SortedSet<string>>(
        nodes.items.map(n => [n, union(get(state.cleanups, n) ?? emptySet<string>(), names)] as const),
      ),
    ),
  )
  state.stale = x.wrote(50, true)
}

/**
 * History is erased only when the probes can follow at once. Meanwhile a resource could be removed or changed, and never be found.
 * (spec/cluster.mu:633)
 */
function eraseHistories(x: ControllerWork): void {
  const { self, state } = x
  const cib = state.replica.cluster.cib
  state.own = x.wrote(51, cleaned(state.own, get(state.cleanups, self) ?? emptySet<string>(), underDeadman(cib), cib))
  for (const [n, h] of pairs(keepKeys(state.replica.cluster.hosts, keysOf(state.cleanups)))) {
    learn(x, h, cleaned(known(x, h), valueAt(state.cleanups, n, '637:53'), underDeadman(cib), cib))
  }
  state.cleanups = x.wrote(52, emptyMap<NodeId, SortedSet<string>>())
}

/** spec/cluster.mu:641 */
function watch(x: ControllerWork, ticket: string, leaving: boolean): void {
  const { state } = x
  if (!x.asked(53, leaving !== has(keysOf(state.vacant), ticket))) return // it is as it was
  state.vacant = x.wrote(
    54,
    leaving
      ? merge(state.vacant, mapOf<string, boolean>([[ticket, false]]))
      : dropKeys(state.vacant, setOf<string>([ticket])),
  )
  state.stale = x.wrote(55, true)
}

/**
 * Another configuration under the present status. It may have other nodes, or have them in other places.
 * (spec/cluster.mu:680)
 */
function configureOfController(x: ControllerWork, given2: Cluster, changed: SortedSet<string>): void {
  const { self, state } = x
  state.own = x.wrote(56, outdated(state.own, changed))
  state.inherited = x.wrote(57, mapValues(state.inherited, (was, job) => was || has(changed, job.name)))
  const before2 = state.replica.cluster
  let cib: Cib = alter(given2.cib, {
    now: before2.cib.now,
    quorate: before2.cib.quorate,
    panics: before2.cib.panics,
    tickets: before2.cib.tickets,
  })
  for (const [n, h] of pairs(given2.hosts)) {
    if (x.asked(58, has(keysOf(before2.hosts), n))) {
      const old = itemAt(before2.cib.nodes, valueAt(before2.hosts, n, '692:36'), '692:19')
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          updated(alter(itemAt(cib.nodes, h, '693:33'), { peer: old.peer }), outdated(ownOf(old), changed)),
          '693:9',
        ),
      })
    } else if (x.asked(59, has(keysOf(state.reports), n))) {
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          present(itemAt(cib.nodes, h, '695:33'), valueAt(state.reports, n, '695:47').own),
          '695:9',
        ),
      })
    }
  }
  cib = alter(cib, { coordinator: get(given2.hosts, first(state.members) ?? self) })
  if (x.asked(60, !same(given2.hosts, before2.hosts))) {
    state.steps = x.wrote(
      61,
      carriedOver(
        state.steps,
        mapOf<number, number>(
          pairs(keepKeys(before2.hosts, keysOf(given2.hosts))).map(
            ([n2, h2]) => [h2, valueAt(given2.hosts, n2, '700:40')] as const
          ),
        ),
      ),
    )
    state.index = x.wrote(62, indexOf(state.steps))
  }
  if (x.asked(63, size(changed) !== 0)) {
    state.comparing = x.wrote(64, emptyMap<NodeId, Place>())
    state.reloadable = x.wrote(65, emptyMap<NodeId, SortedSet<Instance>>())
  }
  state.stale = x.wrote(66, true)
  state.replica = x.wrote(67, alter(state.replica, { cluster: alter(given2, { cib }) }))
}

/** spec/cluster.mu:720 */
function retire(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  const h = get(state.replica.cluster.hosts, node)
  if (h === null) {
    if (x.asked(68, node === self)) {
      x.emit(Drain$({ kind: 'Drain' }))
    }
  } else {
    learn(x, h, marked(known(x, h), 'shutdown', flag(true)))
    state.stale = x.wrote(69, true)
    if (!x.asked(70, node === self)) return // another node shuts down
    state.own = x.wrote(71, marked(state.own, 'shutdown', flag(true)))
    x.arm(escalation, delay(patience(x), '728:9'))
  }
}

/** spec/cluster.mu:751 */
function go(x: ControllerWork): void {
  const { state } = x
  state.replica = x.wrote(
    72,
    alter(state.replica, {
      place: alter(state.replica.place, { index: int(state.replica.place.index + 1, '752:28') }),
    }),
  )
  advance(x)
  if (x.asked(73, !underWay(x) && (state.partial || idle(x) && state.vacant.values.some(done2 => !done2)))) {
    state.stale = x.wrote(74, true)
    advance(x)
  }
  x.emit(RosterIs$({
    kind: 'RosterIs',
    roster: rosterOf(state.replica.cluster.cib, state.replica.cluster.hosts, state.members),
  }))
}

/**
 * An aborted transition is followed by another when its actions have ended. Fencing goes on across transitions.
 * (spec/cluster.mu:765)
 */
function advance(x: ControllerWork): void {
  const { config, state } = x
  if (!x.asked(75, !state.waits)) return // nodes may still come
  if (x.asked(76, state.stale)) {
    windDown(x)
  }
  if (x.asked(77, state.stale && config.reloads && !underWay(x))) {
    compareParameters(x)
  }
  if (x.asked(78, state.stale && (!underWay(x) && size(state.comparing) === 0 || overdue(state.replica.cluster.cib)))) {
    plan(x)
  }
  if (x.asked(79, state.stale)) {
    state.due = x.wrote(80, emptySet<number>())
    state.backlog = x.wrote(81, emptyMap<number, List<number>>())
  }
  if (!x.asked(82, !state.stale)) return // actions are in flight
  for (const h of keysOf(state.backlog).items) {
    refill(x, h)
  }
  let next: List<number> = takeReady(x)
  for (let turn = 0; x.asked(83, size(next) !== 0); turn++) {
    round(turn, 100000, '777:5')
    for (const id of next.items) {
      admit(x, id)
    }
    next = takeReady(x)
  }
  const actions = fencingIn(keepKeys(state.steps, state.index.fences))
  fence(
    x,
    mapOf<NodeId, Request>(
      pairs(state.replica.cluster.hosts).filter(([n, h2]) => has(keysOf(actions), h2)).map(
        ([n, h2]) => [n, requestFor(x, h2, valueAt(actions, h2, '782:30'))] as const
      ),
    ),
  )
}

/** What `ready` says of all steps. Those are looked through only when none has begun. (spec/cluster.mu:786) */
function takeReady(x: ControllerWork): List<number> {
  const { state } = x
  const next = new List<number>(
    pairs(keepKeys(state.steps, union(state.due, state.index.releases))).filter(
      ([id, s]) => isUnblocked(state.steps, s)
    ).map(([id, s]) => id),
  )
  state.due = x.wrote(84, emptySet<number>())
  if (x.asked(
    85,
    size(next) !== 0 ||
      size(state.index.flying) !== 0 ||
      state.index.fences.items.some(id2 => valueAt(state.steps, id2, '789:71').begun),
  )) {
    return next
  }
  return ready(state.steps)
}

/** spec/cluster.mu:796 */
function admit(x: ControllerWork, id: number): void {
  const { state } = x
  const h = windowOf(valueAt(state.steps, id, '797:20').deed)
  matched: {
    if (h !== null) {
      if (x.asked(86, isFull(x, h))) {
        state.backlog = x.wrote(87, put(state.backlog, h, append(get(state.backlog, h) ?? List.of<number>(), id)))
        break matched
      }
    }
    {
      fire(x, id)
      break matched
    }
  }
}

/** spec/cluster.mu:802 */
function refill(x: ControllerWork, host: number): void {
  const { state } = x
  let rest: List<number> = valueAt(state.backlog, host, '803:16')
  const limit = size(valueAt(state.backlog, host, '804:54'))
  for (let turn = 0; x.asked(88, size(rest) !== 0 && !isFull(x, host)); turn++) {
    round(turn, limit, '804:5')
    if (x.asked(
      89,
      has(state.steps, itemAt(rest, 0, '806:10')) && !valueAt(state.steps, itemAt(rest, 0, '806:41'), '806:35').begun,
    )) {
      fire(x, itemAt(rest, 0, '806:63'))
    }
    rest = drop(rest, 1)
  }
  state.backlog = x.wrote(
    90,
    size(rest) === 0
      ? dropKeys(state.backlog, setOf<number>([host]))
      : merge(state.backlog, mapOf<number, List<number>>([[host, rest]])),
  )
}

/** spec/cluster.mu:812 */
function finish(x: ControllerWork, over: SortedSet<number>): void {
  const { state } = x
  for (const id of over.items) {
    state.due = x.wrote(91, union(state.due, get(state.index.followers, id) ?? emptySet<number>()))
    state.index = x.wrote(92, withoutStep(state.index, id, valueAt(state.steps, id, '815:39')))
    state.steps = x.wrote(93, dropKeys(state.steps, setOf<number>([id])))
  }
}

/** spec/cluster.mu:825 */
function windDown(x: ControllerWork): void {
  for (let turn = 0; x.asked(94, size(unblockedLasting(x)) !== 0); turn++) {
    round(turn, 10000, '826:5')
    for (const id of unblockedLasting(x).items) {
      fire(x, id)
    }
  }
}

/** spec/cluster.mu:831 */
function compareParameters(x: ControllerWork): void {
  const { self, state } = x
  for (const [n, h] of pairs(
    dropKeys(
      dropKeys(keepKeys(state.replica.cluster.hosts, state.members), keysOf(state.reloadable)),
      keysOf(state.comparing),
    ),
  )) {
    const instances = outdatedOn(itemAt(state.replica.cluster.cib.nodes, h, '833:34'))
    if (x.asked(95, size(instances) !== 0)) {
      state.comparing = x.wrote(96, put(state.comparing, n, state.replica.place))
      if (x.asked(97, n === self)) {
        x.emit(CompareParameters$({ kind: 'CompareParameters', place: state.replica.place, instances }))
      }
    }
  }
}

/** spec/cluster.mu:841 */
function fence(x: ControllerWork, requests: SortedMap<NodeId, Request>): void {
  const { state } = x
  if (!x.asked(98, !same(requests, state.fencing))) return // it goes on
  state.fencing = x.wrote(99, requests)
  x.emit(FencingNeeded$({ kind: 'FencingNeeded', requests }))
}

/** spec/cluster.mu:847 */
function plan(x: ControllerWork): void {
  const { state } = x
  state.partial = x.wrote(100, underWay(x))
  if (x.asked(101, size(state.cleanups) !== 0 && !state.partial)) {
    eraseHistories(x)
  }
  const cluster = attributed(state.replica.cluster, state.attributes)
  let cib: Cib = withSafeMigrations(cluster.cib)
  for (const [n, h] of pairs(keepKeys(cluster.hosts, keysOf(state.reloadable)))) {
    cib = alter(cib, {
      nodes: replaceAt(
        cib.nodes,
        h,
        withReloads(itemAt(cib.nodes, h, '853:35'), valueAt(state.reloadable, n, '853:49')),
        '853:7',
      ),
    })
  }
  state.stale = x.wrote(102, false)
  const transition = decided(state.partial ? assumingActive(cib) : cib)
  const probing = promotingAfterProbes(canonicalSteps(transition))
  const all = afterOpposites(probing, cib)
  state.steps = x.wrote(
    103,
    state.partial ? urgentSteps(all, state.steps, cib) : withoutDoubtfulStarts(all, transition.work),
  )
  if (x.asked(104, size(state.doubted) !== 0)) {
    state.doubted = x.wrote(105, intersect(state.doubted, setOf<string>(cib.resources.items.map(r => r.name))))
  }
  if (x.asked(106, !state.partial)) {
    state.steps = x.wrote(107, withReprobes(state.steps, transition.work, state.doubted))
  }
  state.exposed = x.wrote(108, size(state.doubted) !== 0 && hasUnfenced(all, transition.work))
  state.index = x.wrote(109, indexOf(state.steps))
  state.due = x.wrote(110, keysOf(state.steps))
  state.backlog = x.wrote(111, emptyMap<number, List<number>>())
  state.routes = x.wrote(112, routesOf(state.steps, transition.work))
  state.lasting = x.wrote(113, unabortable(state.steps, transition.work))
  state.delays = x.wrote(
    114,
    mapOf<number, number>(
      transition.work.actions.items.filter(a => a.delay > 0).map(a => [a.host ?? 0, a.delay] as const),
    ),
  )
  for (const [ticket, done2] of pairs(state.vacant)) {
    state.vacant = x.wrote(115, put(state.vacant, ticket, !state.partial && vacated(transition.work, all, ticket)))
    if (x.asked(116, valueAt(state.vacant, ticket, '871:10') && !done2)) {
      x.emit(TicketStopped$({ kind: 'TicketStopped', ticket }))
    }
  }
  if (x.asked(117, handsOver(transition.work, state.steps))) {
    state.partial = x.wrote(118, true)
  }
  const h2 = place(x)
  if (h2 === null) {
    state.barred = x.wrote(119, setOf<string>(cib.resources.items.map(r2 => r2.name)))
  } else {
    state.barred = x.wrote(120, barredOn(transition.work, h2))
    x.emit(Planned$({ kind: 'Planned', transition, host: h2, cluster }))
  }
}

/** spec/cluster.mu:901 */
function fire(x: ControllerWork, id: number): void {
  const { state } = x
  const step = valueAt(state.steps, id, '902:16')
  if (x.asked(121, hostOf(step) === null)) {
    finish(x, setOf<number>([id]))
  } else {
    state.steps = x.wrote(122, put(state.steps, id, alter(valueAt(state.steps, id, '906:7'), { begun: true })))
    state.index = x.wrote(123, withBegun(state.index, id, step.deed))
  }
  const it = step.deed
  matched: {
    if (it.kind === 'Runs') {
      const { host: h, job } = it
      learn(x, h, initiated(x, known(x, h), id, job))
      if (x.asked(124, has(state.routes, id))) {
        state.doubted = x.wrote(125, union(state.doubted, setOf<string>([job.name])))
      }
      for (const [n, report] of pairs(state.reports)) {
        if (x.asked(126, size(report.unprobed) !== 0 && get(state.replica.cluster.hosts, n) === h)) {
          state.reports = x.wrote(
            127,
            put(
              state.reports,
              n,
              alter(valueAt(state.reports, n, '915:13'), {
                unprobed: only(report.unprobed, j => !sameResource(j, job)),
              }),
            ),
          )
        }
      }
      if (!x.asked(128, h === place(x))) return // another node runs it
      state.own = x.wrote(129, initiated(x, state.own, id, job))
      state.inherited = x.wrote(
        130,
        dropKeys(state.inherited, only(keysOf(state.inherited), j2 => sameResource(j2, job))),
      )
      x.emit(Execute$({ kind: 'Execute', job, action: step.action }))
      break matched
    }
    if (it.kind === 'Ends') {
      const { host: h2, job: job2 } = it
      learn(x, h2, unwatched(known(x, h2), job2))
      if (!x.asked(131, h2 === place(x))) return // another node cancels it
      state.own = x.wrote(132, unwatched(state.own, job2))
      x.emit(CancelRecurring$({ kind: 'CancelRecurring', job: job2 }))
      break matched
    }
    if (it.kind === 'Forgives') {
      const { host: h3, name: name2 } = it
      if (x.asked(133, !same(forgiven(known(x, h3), name2), known(x, h3)))) {
        state.partial = x.wrote(134, true)
      }
      learn(x, h3, forgiven(known(x, h3), name2))
      if (x.asked(135, h3 === place(x))) {
        state.own = x.wrote(136, forgiven(state.own, name2))
      }
      break matched
    }
    if (it.kind === 'Forgets') {
      const { host: h4, name: name3 } = it
      learn(x, h4, forgotten(known(x, h4), name3))
      if (x.asked(137, h4 === place(x))) {
        state.own = x.wrote(138, forgotten(state.own, name3))
      }
      break matched
    }
    if (it.kind === 'Releases') {
      const { host: h5 } = it
      if (x.asked(139, state.exposed)) {
        if (x.asked(140, h5 === place(x))) {
          x.emit(ShutdownEscalated$({ kind: 'ShutdownEscalated' }))
          x.emit(Drain$({ kind: 'Drain' }))
        }
        break matched
      }
    }
    if (it.kind === 'Releases') {
      const { host: h6 } = it
      state.replica = x.wrote(
        141,
        alter(state.replica, {
          cluster: alter(state.replica.cluster, {
            cib: alter(state.replica.cluster.cib, {
              nodes: replaceAt(
                state.replica.cluster.cib.nodes,
                h6,
                departed(itemAt(state.replica.cluster.cib.nodes, h6, '945:50')),
                '945:9',
              ),
            }),
          }),
        }),
      )
      if (!x.asked(142, h6 === place(x))) return // another node leaves
      state.released = x.wrote(143, true)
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

/** spec/cluster.mu:323 */
function place({ self, state }: ControllerReading): number | null {
  return get(state.replica.cluster.hosts, self)
}

/** spec/cluster.mu:324 */
function quorum({ state }: ControllerReading): boolean {
  return subset(state.members, keysOf(state.reports)) && state.reports.values.every(report => report.quorate)
}

/** spec/cluster.mu:325 */
function idle({ state }: ControllerReading): boolean {
  return state.phase === 'Acting' && !state.stale && !state.partial && !state.waits && size(state.steps) === 0
}

/** spec/cluster.mu:326 */
function settings({ state }: ControllerReading): SortedMap<string, Value> {
  return merged(state.replica.cluster.cib.settings, nobody)
}

/** spec/cluster.mu:327 */
function after(x: ControllerReading, before2: Own, job: Job, ending: Ending): Own {
  return ended(before2, job, ending, truth(settings(x), 'start-failure-is-fatal', true))
}

/** A member that the CIB lacks may be added later, and then its own state is needed. (spec/cluster.mu:459) */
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

/** spec/cluster.mu:507 */
function known({ state }: ControllerReading, host: number): Own {
  return ownOf(itemAt(state.replica.cluster.cib.nodes, host, '507:36'))
}

/** spec/cluster.mu:713 */
function patience(x: ControllerReading): number {
  return int(time(settings(x), 'shutdown-escalation', 1200000) * 1, '713:29')
}

/** spec/cluster.mu:762 */
function underWay({ state }: ControllerReading): boolean {
  return size(state.index.flying) !== 0 || state.replica.cluster.cib.nodes.items.some(node => busy(node))
}

/** spec/cluster.mu:795 */
function isFull({ config, state }: ControllerReading, host: number): boolean {
  return (get(state.index.load, host) ?? 0) >= config.window
}

/** spec/cluster.mu:820 */
function unblockedLasting({ state }: ControllerReading): SortedSet<number> {
  return only(
    state.lasting,
    id => has(state.steps, id) &&
      !valueAt(state.steps, id, '823:31').begun &&
      !valueAt(state.steps, id, '823:63').after.items.some(other => has(state.steps, other)),
  )
}

/** spec/cluster.mu:883 */
function requestFor(x: ControllerReading, host: number, action: string): Request {
  const { state } = x
  return Request$({
    name: itemAt(state.replica.cluster.cib.nodes, host, '887:11').name,
    action,
    timeout: time(settings(x), 'fencing-timeout', time(settings(x), 'stonith-timeout', 60000)),
    delay: action === 'on' ? 0 : int(1000 * (get(state.delays, host) ?? 0), '890:42'),
    barred: state.barred,
    succeeded: emptySet<Call>(),
  })
}

/** spec/cluster.mu:895 */
function initiated({ state }: ControllerReading, before2: Own, id: number, job: Job): Own {
  return has(state.routes, id)
    ? routed(begun(before2, job), job, valueAt(state.routes, id, '899:65'), state.replica.cluster.cib)
    : begun(before2, job)
}

const settingsOfController: Settings<ControllerConfig> = {
  fields: [
    { name: 'initial', shape: ClusterShape, optional: false },
    { name: 'joining', shape: { kind: 'duration' }, optional: true },
    { name: 'parting', shape: { kind: 'duration' }, optional: true },
    { name: 'reloads', shape: { kind: 'bool' }, optional: true },
    { name: 'window', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    joining: () => 20000,
    parting: () => 15000,
    reloads: () => false,
    window: () => 128,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 350, column: 5, text: 'become Waiting', field: 'phase' },
  /* 1 */ { kind: 'assign', file, line: 351, column: 5, text: 'reports := {}', field: 'reports' },
  /* 2 */ { kind: 'assign', file, line: 352, column: 5, text: 'doubts := {}', field: 'doubts' },
  /* 3 */ { kind: 'if', file, line: 393, column: 10, text: 'changed or not isConfigured(job, replica.cluster.cib)' },
  /* 4 */ { kind: 'assign', file, line: 394, column: 9, text: 'inherited := inherited - { job }', field: 'inherited' },
  /* 5 */ { kind: 'assign', file, line: 395, column: 9, text: 'own := outdated(begun(own, job), { job.name })', field: 'own' },
  /* 6 */ { kind: 'assign', file, line: 427, column: 5, text: 'become Acting', field: 'phase' },
  /* 7 */ { kind: 'if', file, line: 430, column: 10, text: 'n in members' },
  /* 8 */ { kind: 'assign', file, line: 434, column: 9, text: 'seen[n] := max([get(r.seen, n) ?? 0 for _, r in reports])', field: 'seen' },
  /* 9 */ { kind: 'assign', file, line: 442, column: 5, text: 'asOf := seen', field: 'asOf' },
  /* 10 */ { kind: 'assign', file, line: 443, column: 5, text: 'cleanups := { n: r.cleanups for n, r in reports where r.cleanups != {} }', field: 'cleanups' },
  /* 11 */ { kind: 'assign', file, line: 444, column: 5, text: 'doubted := doubts', field: 'doubted' },
  /* 12 */ { kind: 'assign', file, line: 445, column: 5, text: 'doubts := {}', field: 'doubts' },
  /* 13 */ { kind: 'assign', file, line: 449, column: 5, text: 'replica := Replica(place: Place(ring: ring, index: 0), cluster: replica.cluster with { cib: cib })', field: 'replica' },
  /* 14 */ { kind: 'assign', file, line: 451, column: 5, text: 'waits := (forall _, r in reports: r.fresh) and not keys(replica.cluster.hosts) subset members', field: 'waits' },
  /* 15 */ { kind: 'if', file, line: 452, column: 8, text: 'waits' },
  /* 16 */ { kind: 'assign', file, line: 452, column: 36, text: 'fresh := false', field: 'fresh' },
  /* 17 */ { kind: 'assign', file, line: 453, column: 5, text: 'reports := { n: spent(r, n in keys(replica.cluster.hosts)) for n, r in reports }', field: 'reports' },
  /* 18 */ { kind: 'assign', file, line: 472, column: 5, text: 'replica.cluster.cib.quorate := quorum()', field: 'replica' },
  /* 19 */ { kind: 'if', file, line: 473, column: 8, text: 'quorum()' },
  /* 20 */ { kind: 'assign', file, line: 473, column: 19, text: 'replica.cluster.cib.panics := true', field: 'replica' },
  /* 21 */ { kind: 'assign', file, line: 474, column: 5, text: 'stale := true', field: 'stale' },
  /* 22 */ { kind: 'assign', file, line: 511, column: 7, text: 'replica.cluster.cib.nodes[host] := updated(replica.cluster.cib.nodes[host], now)', field: 'replica' },
  /* 23 */ { kind: 'if', file, line: 515, column: 18, text: 'from in keys(reports)' },
  /* 24 */ { kind: 'assign', file, line: 516, column: 9, text: 'reports[from].own := after(reports[from].own, job, ending)', field: 'reports' },
  /* 25 */ { kind: 'assign', file, line: 520, column: 9, text: 'replica.cluster.cib.now := max(replica.cluster.cib.now, ending.at)', field: 'replica' },
  /* 26 */ { kind: 'if', file, line: 525, column: 12, text: 'mine != {} and not failed(job, ending)' },
  /* 27 */ { kind: 'if', file, line: 526, column: 12, text: 'job.task == "reload-agent" and from in keys(reloadable)' },
  /* 28 */ { kind: 'assign', file, line: 527, column: 11, text: 'reloadable[from] := reloadable[from] - { Instance(name: job.name, number: job.number) }', field: 'reloadable' },
  /* 29 */ { kind: 'when', file, line: 529, column: 14, text: 'job.task != "notify"', reason: 'its result is not recorded, so another transition would only repeat it' },
  /* 30 */ { kind: 'if', file, line: 531, column: 12, text: 'mine == {} or failed(job, ending) or isProbe(job) and ending.code != job.expected' },
  /* 31 */ { kind: 'assign', file, line: 532, column: 11, text: 'stale := true', field: 'stale' },
  /* 32 */ { kind: 'if', file, line: 539, column: 8, text: 'job.task == "migrate_to"' },
  /* 33 */ { kind: 'assign', file, line: 539, column: 35, text: 'lasting := lasting + arrivals(steps, job)', field: 'lasting' },
  /* 34 */ { kind: 'when', file, line: 540, column: 10, text: 'reprobe or job.task == "migrate_from"', reason: 'it says nothing of other nodes' },
  /* 35 */ { kind: 'when', file, line: 542, column: 10, text: 'no id, s in steps: concerns(s, names) and (isReprobe(s) or not reprobe and id in keys(routes))', reason: 'another node or instance is still in doubt' },
  /* 36 */ { kind: 'if', file, line: 544, column: 8, text: 'not stale' },
  /* 37 */ { kind: 'assign', file, line: 544, column: 20, text: 'doubted := doubted - names', field: 'doubted' },
  /* 38 */ { kind: 'assign', file, line: 548, column: 5, text: 'fenced := fenced - { node }', field: 'fenced' },
  /* 39 */ { kind: 'when', file, line: 549, column: 10, text: 'node in keys(replica.cluster.hosts)', reason: 'it has no part in this' },
  /* 40 */ { kind: 'assign', file, line: 551, column: 5, text: 'replica.cluster.cib.nodes[h] := down(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 41 */ { kind: 'if', file, line: 554, column: 8, text: 'node in members or over == {}' },
  /* 42 */ { kind: 'assign', file, line: 554, column: 40, text: 'stale := true', field: 'stale' },
  /* 43 */ { kind: 'if', file, line: 558, column: 8, text: 'node == self' },
  /* 44 */ { kind: 'when', file, line: 565, column: 10, text: 'node in keys(fencing) and fencing[node].action == "on" and node in keys(replica.cluster.hosts)', reason: 'nobody waits for it' },
  /* 45 */ { kind: 'if', file, line: 571, column: 8, text: 'node == self' },
  /* 46 */ { kind: 'assign', file, line: 571, column: 23, text: 'own := unfenced(own)', field: 'own' },
  /* 47 */ { kind: 'if', file, line: 625, column: 10, text: 'self in nodes' },
  /* 48 */ { kind: 'assign', file, line: 625, column: 26, text: 'own := forgiven(own, name)', field: 'own' },
  /* 49 */ { kind: 'assign', file, line: 628, column: 5, text: 'cleanups := cleanups + { n: (get(cleanups, n) ?? {}) + names for n in nodes }', field: 'cleanups' },
  /* 50 */ { kind: 'assign', file, line: 629, column: 5, text: 'stale := true', field: 'stale' },
  /* 51 */ { kind: 'assign', file, line: 635, column: 5, text: 'own := cleaned(own, get(cleanups, self) ?? {}, underDeadman(cib), cib)', field: 'own' },
  /* 52 */ { kind: 'assign', file, line: 638, column: 5, text: 'cleanups := {}', field: 'cleanups' },
  /* 53 */ { kind: 'when', file, line: 642, column: 10, text: 'leaving != (ticket in keys(vacant))', reason: 'it is as it was' },
  /* 54 */ { kind: 'assign', file, line: 643, column: 5, text: 'vacant := if leaving then vacant + { ticket: false } else vacant - { ticket }', field: 'vacant' },
  /* 55 */ { kind: 'assign', file, line: 644, column: 5, text: 'stale := true', field: 'stale' },
  /* 56 */ { kind: 'assign', file, line: 681, column: 5, text: 'own := outdated(own, changed)', field: 'own' },
  /* 57 */ { kind: 'assign', file, line: 682, column: 5, text: 'inherited := { job: was or job.name in changed for job, was in inherited }', field: 'inherited' },
  /* 58 */ { kind: 'if', file, line: 691, column: 10, text: 'n in keys(before.hosts)' },
  /* 59 */ { kind: 'if', file, line: 694, column: 17, text: 'n in keys(reports)' },
  /* 60 */ { kind: 'if', file, line: 699, column: 8, text: 'given.hosts != before.hosts' },
  /* 61 */ { kind: 'assign', file, line: 700, column: 7, text: 'steps := carriedOver(steps, { h: given.hosts[n] for n, h in before.hosts & keys(given.hosts) })', field: 'steps' },
  /* 62 */ { kind: 'assign', file, line: 701, column: 7, text: 'index := indexOf(steps)', field: 'index' },
  /* 63 */ { kind: 'if', file, line: 703, column: 8, text: 'changed != {}' },
  /* 64 */ { kind: 'assign', file, line: 704, column: 7, text: 'comparing := {}', field: 'comparing' },
  /* 65 */ { kind: 'assign', file, line: 705, column: 7, text: 'reloadable := {}', field: 'reloadable' },
  /* 66 */ { kind: 'assign', file, line: 707, column: 5, text: 'stale := true', field: 'stale' },
  /* 67 */ { kind: 'assign', file, line: 708, column: 5, text: 'replica.cluster := given with { cib: cib }', field: 'replica' },
  /* 68 */ { kind: 'if', file, line: 722, column: 18, text: 'node == self' },
  /* 69 */ { kind: 'assign', file, line: 725, column: 9, text: 'stale := true', field: 'stale' },
  /* 70 */ { kind: 'when', file, line: 726, column: 14, text: 'node == self', reason: 'another node shuts down' },
  /* 71 */ { kind: 'assign', file, line: 727, column: 9, text: 'own := marked(own, "shutdown", Some(flag(true)))', field: 'own' },
  /* 72 */ { kind: 'assign', file, line: 752, column: 5, text: 'replica.place.index := replica.place.index + 1', field: 'replica' },
  /* 73 */ { kind: 'if', file, line: 755, column: 8, text: 'not underWay() and (partial or idle() and exists _, done in vacant: not done)' },
  /* 74 */ { kind: 'assign', file, line: 756, column: 7, text: 'stale := true', field: 'stale' },
  /* 75 */ { kind: 'when', file, line: 766, column: 10, text: 'not waits', reason: 'nodes may still come' },
  /* 76 */ { kind: 'if', file, line: 767, column: 8, text: 'stale' },
  /* 77 */ { kind: 'if', file, line: 768, column: 8, text: 'stale and config.reloads and not underWay()' },
  /* 78 */ { kind: 'if', file, line: 769, column: 8, text: 'stale and (not underWay() and comparing == {} or overdue(replica.cluster.cib))' },
  /* 79 */ { kind: 'if', file, line: 770, column: 8, text: 'stale' },
  /* 80 */ { kind: 'assign', file, line: 771, column: 7, text: 'due := {}', field: 'due' },
  /* 81 */ { kind: 'assign', file, line: 772, column: 7, text: 'backlog := {}', field: 'backlog' },
  /* 82 */ { kind: 'when', file, line: 774, column: 10, text: 'not stale', reason: 'actions are in flight' },
  /* 83 */ { kind: 'while', file, line: 777, column: 11, text: 'next != []' },
  /* 84 */ { kind: 'assign', file, line: 788, column: 5, text: 'due := {}', field: 'due' },
  /* 85 */ { kind: 'if', file, line: 789, column: 8, text: 'next != [] or index.flying != {} or exists id in index.fences: steps[id].begun' },
  /* 86 */ { kind: 'where', file, line: 798, column: 21, text: 'isFull(h)' },
  /* 87 */ { kind: 'assign', file, line: 798, column: 34, text: 'backlog[h] := append(get(backlog, h) ?? [], id)', field: 'backlog' },
  /* 88 */ { kind: 'while', file, line: 804, column: 11, text: 'rest != [] and not isFull(host)' },
  /* 89 */ { kind: 'if', file, line: 806, column: 10, text: 'rest[0] in steps and not steps[rest[0]].begun' },
  /* 90 */ { kind: 'assign', file, line: 809, column: 5, text: 'backlog := if rest == [] then backlog - { host } else backlog + { host: rest }', field: 'backlog' },
  /* 91 */ { kind: 'assign', file, line: 814, column: 7, text: 'due := due + (get(index.followers, id) ?? {})', field: 'due' },
  /* 92 */ { kind: 'assign', file, line: 815, column: 7, text: 'index := withoutStep(index, id, steps[id])', field: 'index' },
  /* 93 */ { kind: 'assign', file, line: 816, column: 7, text: 'steps := steps - { id }', field: 'steps' },
  /* 94 */ { kind: 'while', file, line: 826, column: 11, text: 'unblockedLasting() != {}' },
  /* 95 */ { kind: 'if', file, line: 834, column: 10, text: 'instances != {}' },
  /* 96 */ { kind: 'assign', file, line: 835, column: 9, text: 'comparing[n] := replica.place', field: 'comparing' },
  /* 97 */ { kind: 'if', file, line: 836, column: 12, text: 'n == self' },
  /* 98 */ { kind: 'when', file, line: 842, column: 10, text: 'requests != fencing', reason: 'it goes on' },
  /* 99 */ { kind: 'assign', file, line: 843, column: 5, text: 'fencing := requests', field: 'fencing' },
  /* 100 */ { kind: 'assign', file, line: 848, column: 5, text: 'partial := underWay()', field: 'partial' },
  /* 101 */ { kind: 'if', file, line: 849, column: 8, text: 'cleanups != {} and not partial' },
  /* 102 */ { kind: 'assign', file, line: 855, column: 5, text: 'stale := false', field: 'stale' },
  /* 103 */ { kind: 'assign', file, line: 859, column: 5, text: 'steps := if partial then urgentSteps(all, steps, cib) else withoutDoubtfulStarts(all, transition.work)', field: 'steps' },
  /* 104 */ { kind: 'if', file, line: 860, column: 8, text: 'doubted != {}' },
  /* 105 */ { kind: 'assign', file, line: 860, column: 24, text: 'doubted := doubted & { r.name for r in cib.resources }', field: 'doubted' },
  /* 106 */ { kind: 'if', file, line: 861, column: 8, text: 'not partial' },
  /* 107 */ { kind: 'assign', file, line: 861, column: 22, text: 'steps := withReprobes(steps, transition.work, doubted)', field: 'steps' },
  /* 108 */ { kind: 'assign', file, line: 862, column: 5, text: 'exposed := doubted != {} and hasUnfenced(all, transition.work)', field: 'exposed' },
  /* 109 */ { kind: 'assign', file, line: 863, column: 5, text: 'index := indexOf(steps)', field: 'index' },
  /* 110 */ { kind: 'assign', file, line: 864, column: 5, text: 'due := keys(steps)', field: 'due' },
  /* 111 */ { kind: 'assign', file, line: 865, column: 5, text: 'backlog := {}', field: 'backlog' },
  /* 112 */ { kind: 'assign', file, line: 866, column: 5, text: 'routes := routesOf(steps, transition.work)', field: 'routes' },
  /* 113 */ { kind: 'assign', file, line: 867, column: 5, text: 'lasting := unabortable(steps, transition.work)', field: 'lasting' },
  /* 114 */ { kind: 'assign', file, line: 868, column: 5, text: 'delays := { a.host ?? 0: a.delay for a in transition.work.actions where a.delay > 0 }', field: 'delays' },
  /* 115 */ { kind: 'assign', file, line: 870, column: 7, text: 'vacant[ticket] := not partial and vacated(transition.work, all, ticket)', field: 'vacant' },
  /* 116 */ { kind: 'if', file, line: 871, column: 10, text: 'vacant[ticket] and not done' },
  /* 117 */ { kind: 'if', file, line: 873, column: 8, text: 'handsOver(transition.work, steps)' },
  /* 118 */ { kind: 'assign', file, line: 873, column: 44, text: 'partial := true', field: 'partial' },
  /* 119 */ { kind: 'assign', file, line: 875, column: 15, text: 'barred := { r.name for r in cib.resources }', field: 'barred' },
  /* 120 */ { kind: 'assign', file, line: 877, column: 9, text: 'barred := barredOn(transition.work, h)', field: 'barred' },
  /* 121 */ { kind: 'if', file, line: 903, column: 8, text: 'hostOf(step) == None' },
  /* 122 */ { kind: 'assign', file, line: 906, column: 7, text: 'steps[id].begun := true', field: 'steps' },
  /* 123 */ { kind: 'assign', file, line: 907, column: 7, text: 'index := withBegun(index, id, step.deed)', field: 'index' },
  /* 124 */ { kind: 'if', file, line: 912, column: 12, text: 'id in routes' },
  /* 125 */ { kind: 'assign', file, line: 912, column: 27, text: 'doubted := doubted + { job.name }', field: 'doubted' },
  /* 126 */ { kind: 'if', file, line: 914, column: 14, text: 'report.unprobed != {} and get(replica.cluster.hosts, n) == Some(h)' },
  /* 127 */ { kind: 'assign', file, line: 915, column: 13, text: 'reports[n].unprobed := { j for j in report.unprobed where not sameResource(j, job) }', field: 'reports' },
  /* 128 */ { kind: 'when', file, line: 918, column: 14, text: 'Some(h) == place()', reason: 'another node runs it' },
  /* 129 */ { kind: 'assign', file, line: 919, column: 9, text: 'own := initiated(own, id, job)', field: 'own' },
  /* 130 */ { kind: 'assign', file, line: 920, column: 9, text: 'inherited := inherited - { j for j in keys(inherited) where sameResource(j, job) }', field: 'inherited' },
  /* 131 */ { kind: 'when', file, line: 925, column: 14, text: 'Some(h) == place()', reason: 'another node cancels it' },
  /* 132 */ { kind: 'assign', file, line: 926, column: 9, text: 'own := unwatched(own, job)', field: 'own' },
  /* 133 */ { kind: 'if', file, line: 931, column: 12, text: 'forgiven(known(h), name) != known(h)' },
  /* 134 */ { kind: 'assign', file, line: 931, column: 51, text: 'partial := true', field: 'partial' },
  /* 135 */ { kind: 'if', file, line: 933, column: 12, text: 'Some(h) == place()' },
  /* 136 */ { kind: 'assign', file, line: 933, column: 33, text: 'own := forgiven(own, name)', field: 'own' },
  /* 137 */ { kind: 'if', file, line: 937, column: 12, text: 'Some(h) == place()' },
  /* 138 */ { kind: 'assign', file, line: 937, column: 33, text: 'own := forgotten(own, name)', field: 'own' },
  /* 139 */ { kind: 'where', file, line: 940, column: 25, text: 'exposed' },
  /* 140 */ { kind: 'if', file, line: 940, column: 39, text: 'Some(h) == place()' },
  /* 141 */ { kind: 'assign', file, line: 945, column: 9, text: 'replica.cluster.cib.nodes[h] := departed(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 142 */ { kind: 'when', file, line: 946, column: 14, text: 'Some(h) == place()', reason: 'another node leaves' },
  /* 143 */ { kind: 'assign', file, line: 947, column: 9, text: 'released := true', field: 'released' },
  /* 144 */ { kind: 'assign', file, line: 334, column: 26, text: 'inherited := probes', field: 'inherited' },
  /* 145 */ { kind: 'assign', file, line: 335, column: 24, text: 'replica.cluster := cluster', field: 'replica' },
  /* 146 */ { kind: 'assign', file, line: 342, column: 5, text: 'members := {}', field: 'members' },
  /* 147 */ { kind: 'assign', file, line: 346, column: 5, text: 'ring := installed', field: 'ring' },
  /* 148 */ { kind: 'assign', file, line: 347, column: 5, text: 'members := all', field: 'members' },
  /* 149 */ { kind: 'assign', file, line: 357, column: 5, text: 'doubted := doubted + migratable(replica.cluster.cib) + migratable(cluster.cib)', field: 'doubted' },
  /* 150 */ { kind: 'when', file, line: 359, column: 10, text: 'members != {}', reason: 'the ring has ended' },
  /* 151 */ { kind: 'if', file, line: 361, column: 8, text: 'since == 0 and size(members) > 1' },
  /* 152 */ { kind: 'assign', file, line: 361, column: 43, text: 'since := ring.seq', field: 'since' },
  /* 153 */ { kind: 'assign', file, line: 362, column: 5, text: 'seen := seen + { n: ring.seq for n in members }', field: 'seen' },
  /* 154 */ { kind: 'assign', file, line: 364, column: 7, text: 'replica.cluster.cib.nodes[h] := down(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 155 */ { kind: 'assign', file, line: 366, column: 5, text: 'fenced := {}', field: 'fenced' },
  /* 156 */ { kind: 'if', file, line: 386, column: 8, text: 'doubted != {}' },
  /* 157 */ { kind: 'when', file, line: 402, column: 10, text: 'now != quorate', reason: 'it is as it was' },
  /* 158 */ { kind: 'assign', file, line: 403, column: 5, text: 'quorate := now', field: 'quorate' },
  /* 159 */ { kind: 'if', file, line: 404, column: 8, text: 'self in keys(reports)' },
  /* 160 */ { kind: 'where', file, line: 409, column: 36, text: 'theirs == ring and from in members' },
  /* 161 */ { kind: 'assign', file, line: 410, column: 9, text: 'reports[from] := report', field: 'reports' },
  /* 162 */ { kind: 'if', file, line: 411, column: 12, text: 'from == self and report.quorate != quorate' },
  /* 163 */ { kind: 'if', file, line: 412, column: 12, text: 'members subset keys(reports)' },
  /* 164 */ { kind: 'where', file, line: 414, column: 40, text: 'theirs == ring' },
  /* 165 */ { kind: 'assign', file, line: 414, column: 58, text: 'doubts := doubts + resources', field: 'doubts' },
  /* 166 */ { kind: 'where', file, line: 415, column: 28, text: 'from in keys(reports)' },
  /* 167 */ { kind: 'assign', file, line: 415, column: 53, text: 'reports[from].quorate := now', field: 'reports' },
  /* 168 */ { kind: 'where', file, line: 416, column: 30, text: 'from in keys(reports)' },
  /* 169 */ { kind: 'assign', file, line: 416, column: 55, text: 'reports[from].own := after(reports[from].own, job, ending)', field: 'reports' },
  /* 170 */ { kind: 'where', file, line: 417, column: 35, text: 'done and from in keys(reports)' },
  /* 171 */ { kind: 'assign', file, line: 418, column: 9, text: 'reports[from].absences[node] := Absence(seq: get(reports[from].seen, node) ?? 0, clean: true, active: [])', field: 'reports' },
  /* 172 */ { kind: 'if', file, line: 419, column: 12, text: 'from == self' },
  /* 173 */ { kind: 'assign', file, line: 419, column: 27, text: 'fenced := fenced - { node }', field: 'fenced' },
  /* 174 */ { kind: 'where', file, line: 483, column: 35, text: 'done' },
  /* 175 */ { kind: 'where', file, line: 484, column: 34, text: 'done' },
  /* 176 */ { kind: 'where', file, line: 486, column: 28, text: 'from in keys(reports)' },
  /* 177 */ { kind: 'assign', file, line: 487, column: 9, text: 'reports[from].quorate := now', field: 'reports' },
  /* 178 */ { kind: 'where', file, line: 490, column: 41, text: 'get(comparing, from) == Some(asked)' },
  /* 179 */ { kind: 'assign', file, line: 491, column: 9, text: 'comparing := comparing - { from }', field: 'comparing' },
  /* 180 */ { kind: 'assign', file, line: 492, column: 9, text: 'reloadable[from] := instances', field: 'reloadable' },
  /* 181 */ { kind: 'assign', file, line: 495, column: 9, text: 'replica.cluster.cib.now := now', field: 'replica' },
  /* 182 */ { kind: 'if', file, line: 496, column: 12, text: 'index.flying == {}' },
  /* 183 */ { kind: 'assign', file, line: 496, column: 33, text: 'stale := true', field: 'stale' },
  /* 184 */ { kind: 'assign', file, line: 499, column: 9, text: 'waits := false', field: 'waits' },
  /* 185 */ { kind: 'assign', file, line: 500, column: 9, text: 'fresh := false', field: 'fresh' },
  /* 186 */ { kind: 'when', file, line: 575, column: 10, text: 'self == min(members)', reason: 'the first member says it' },
  /* 187 */ { kind: 'when', file, line: 581, column: 10, text: 'members != {} and self == min(members)', reason: 'the first member says it' },
  /* 188 */ { kind: 'where', file, line: 593, column: 33, text: 'node not in members' },
  /* 189 */ { kind: 'where', file, line: 594, column: 33, text: 'node in keys(replica.cluster.hosts)' },
  /* 190 */ { kind: 'if', file, line: 600, column: 8, text: 'not (order is SetTicket(_, _, _) or order is LeaseTicket(_, _, _))' },
  /* 191 */ { kind: 'if', file, line: 648, column: 8, text: 'tickets != replica.cluster.cib.tickets' },
  /* 192 */ { kind: 'assign', file, line: 648, column: 49, text: 'stale := true', field: 'stale' },
  /* 193 */ { kind: 'assign', file, line: 649, column: 5, text: 'replica.cluster.cib.tickets := tickets', field: 'replica' },
  /* 194 */ { kind: 'if', file, line: 650, column: 8, text: 'phase == Acting' },
  /* 195 */ { kind: 'when', file, line: 654, column: 10, text: 'written != attributes', reason: 'nothing has changed' },
  /* 196 */ { kind: 'assign', file, line: 655, column: 5, text: 'attributes := written', field: 'attributes' },
  /* 197 */ { kind: 'assign', file, line: 656, column: 5, text: 'stale := true', field: 'stale' },
  /* 198 */ { kind: 'if', file, line: 657, column: 8, text: 'phase == Acting' },
  /* 199 */ { kind: 'when', file, line: 667, column: 10, text: 'phase == Acting', reason: 'only a ring that serves changes it' },
  /* 200 */ { kind: 'assign', file, line: 671, column: 9, text: 'reports[n].unprobed := reports[n].unprobed - { job }', field: 'reports' },
  /* 201 */ { kind: 'when', file, line: 716, column: 10, text: 'order == Retire', reason: 'it is for replication' },
  /* 202 */ { kind: 'if', file, line: 735, column: 8, text: 'phase == Acting and underWay()' },
  /* 203 */ { kind: 'when', file, line: 744, column: 10, text: 'id == farewell', reason: 'it is for the host' },
  /* 204 */ { kind: 'when', file, line: 958, column: 10, text: 'job.interval == 0 or isNews(own, job, ending)', reason: 'a recurring operation finds what it did before' },
  /* 205 */ { kind: 'assign', file, line: 959, column: 5, text: 'own := after(own, job, ending)', field: 'own' },
  /* 206 */ { kind: 'if', file, line: 965, column: 8, text: 'done and action != "on"' },
  /* 207 */ { kind: 'assign', file, line: 965, column: 34, text: 'fenced := fenced + { node }', field: 'fenced' },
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
    { name: 'index', shape: StepIndexShape, durable: false, phases: ['Acting'] },
    { name: 'due', shape: { kind: 'set', of: { kind: 'int' } }, durable: false, phases: ['Acting'] },
    {
      name: 'backlog',
      shape: { kind: 'map', key: { kind: 'int' }, of: { kind: 'list', of: { kind: 'int' } } },
      durable: false,
      phases: ['Acting'],
    },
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

/** spec/cluster.mu:252 */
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
  hash: '47df05b84088230b634770e72fa7fea36402290e0b570f32e6e6a75d9b1a860b',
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
