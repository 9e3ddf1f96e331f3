// Written by `npm run gen` from spec/cluster/controller.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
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
  toSet,
  union,
  valuesOf,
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
  onlyFor,
  takeStep,
} from '../../src/core/reduce.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import {
  type AttributeSnapshot,
  AttributeSnapshotShape,
  type AttributeUpdate,
  AttributeUpdateShape,
  type AttributeValue,
  AttributeValueShape,
  withAttributes,
} from '../cluster/attribute-values.ts'
import { type Edit, type EditLog, EditLogShape, EditShape } from '../cluster/edits.ts'
import { type FenceEvent, FenceEventShape } from '../cluster/fence-events.ts'
import { type Call, CallShape, barredOn } from '../cluster/fence-levels.ts'
import {
  type FencingOver,
  FencingOverShape,
  type Reappeared,
  ReappearedShape,
  type Request,
  RequestShape,
} from '../cluster/fencer.ts'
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
} from '../cluster/migration.ts'
import {
  type NodelistShared,
  NodelistSharedShape,
  type RosterIs,
  RosterIsShape,
  type ShareNodelist,
  ShareNodelistShape,
  type Snapshot,
  SnapshotShape,
} from '../cluster/nodelist.ts'
import {
  type Ending,
  EndingShape,
  type Instance,
  InstanceShape,
  type Job,
  JobShape,
  type Own,
  OwnShape,
  begun,
  busy,
  cancelsMonitors,
  cleaned,
  ended,
  failed,
  forgiven,
  forgotten,
  isConfigured,
  isNews,
  isProbe,
  marked,
  outcomesOf,
  outdated,
  ownOf,
  sameResource,
  spared,
  unfenced,
  untouched,
  unwatched,
} from '../cluster/outcomes.ts'
import {
  type Absence,
  AbsenceShape,
  absenceOf,
  absent,
  accounted,
  activeIn,
  departed,
  down,
  isClean,
  isOnline,
  present,
  updated,
} from '../cluster/peers.ts'
import {
  type StepIndex,
  StepIndexShape,
  indexOf,
  noSteps,
  windowOf,
  withBegun,
  withoutStep,
} from '../cluster/progress.ts'
import { type Notice, NoticeShape, lineage } from '../cluster/recovery.ts'
import { outdatedOn, withReloads } from '../cluster/reload.ts'
import { asLastHeard, independentOf } from '../cluster/remote-grace.ts'
import {
  type Account,
  AccountShape,
  type Directive,
  DirectiveShape,
  type Tenure,
  TenureShape,
} from '../cluster/remote-messages.ts'
import { type Revision, RevisionShape } from '../cluster/revisions.ts'
import { rosterOf } from '../cluster/roster.ts'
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
} from '../cluster/steps.ts'
import {
  afterOpposites,
  assumingActive,
  handsOver,
  overdue,
  underDeadman,
  urgentSteps,
  vacated,
} from '../cluster/ticket-loss.ts'
import { type Cib, CibShape, type History } from '../policy/cib.ts'
import { type Transition, TransitionShape } from '../policy/scheduler.ts'
import { isSatellite } from '../policy/unpack/nodes.ts'
import { optionsOf } from '../policy/unpack/options.ts'
import { type Value, merged, nobody, time, truth } from '../policy/values.ts'
import {
  type Regular,
  RegularShape,
  type Ring,
  RingShape,
  type Transitional,
  TransitionalShape,
} from '../totem/types.ts'
import { type QuorumChanged, QuorumChangedShape } from '../votequorum/votequorum.ts'

/**
 * The resource controller. It does the work of pacemaker-controld: it keeps the status section of the CIB, runs the scheduler and
 * executes the transition graph.
 *
 * There is no DC. The controller is a replicated state machine: every input that can change a decision is multicast in the ring's
 * total order (Totem's agreed order). All members therefore have the same configuration and status at the same point of that order,
 * and compute the same transition graph. Each member tracks every action of the graph, and executes only its own. Status is not stored
 * on disk: it is rebuilt from the members' reports on each new ring (a ring is one corosync membership).
 *
 * Messages. Members exchange `CibWord`s: `Announce` multicasts one, and `Announced` delivers it. The controller's main messages are
 * `Brings` (a member's status report), `Ran` (the result of an operation) and `Fenced` (the result of fencing). This file also
 * declares the messages and signals shared with the other machines of a node: `cluster/replication` (configuration and requests),
 * `cluster/leases` (tickets), `cluster/attributes`, `cluster/fence-scheduler`, `cluster/executor` and `cluster/remote-nodes`.
 *
 * A normal run:
 *
 * 1. A new ring is installed (`Regular`). The controller drops its transition and enters `Waiting`.
 * 2. Replication gives all members the same configuration (`Synchronized`). Each member multicasts its resource history in `Brings`.
 * 3. When all reports are delivered, `begin` builds the status from them and enters `Acting`. An absent node is unclean unless a
 * member knows that it shut down or was fenced.
 * 4. `plan` runs the scheduler and converts its graph to `Step`s. `advance` fires each step whose predecessors have finished, and the
 * node that the step names passes it to its executor (`Execute`).
 * 5. That node multicasts the result (`Ran`). Every member records it, finishes the step and fires its successors.
 * 6. A failure or any other unplanned change aborts the transition (`stale`). The next one is computed once the actions in flight have
 * ended.
 *
 * Invariants, with their property names and some of the models that check them. `promises` states the guarantees and assumptions.
 *
 * - A resource is not active or promoted on more nodes than configured: `once`, in `ClusterRules` and the models derived from it
 * (cluster/models/single-faults) and in `PairFaults` (cluster/models/combined-faults). `ClusterUnfenced` shows the violation without fencing.
 * - Members at the same point of the order have the same replica: `agreed`, in `ClusterRules`.
 * - No resource is started without quorum: `withQuorum`, in `ClusterPart` and `FrozenProbe`.
 * - A clean shutdown completes without fencing: `leaves` and `notFenced`, in `ClusterShutdown`.
 * - Liveness: after the faults end, the resources run again: `recovers`, in `PairFaults` and `ClusterRestartsAll`.
 *
 * Vocabulary: a `Node` is a corosync node id, and a *host* is the index of a node in the CIB's node list. An `Own` is one node's
 * section of the status, a `Job` is a resource operation, and an `Ending` is its result (see `cluster/outcomes`).
 */

const file = 'spec/cluster/controller.mu'
const { delay, int, itemAt, max, maxOf, min, replaceAt, round, valueAt } = partialOps(file)

/**
 * A sequence number in the total order: a ring, and the number of events counted on it so far.
 * (spec/cluster/controller.mu:69)
 */
export type Place = Rec & { readonly ring: Ring; readonly index: number }

/**
 * A CIB. `source` is its text, from which the runtime takes the agents' parameters. `cib` is the compiled input of the scheduler.
 * `hosts` maps each node id to its index in `cib.nodes`. (spec/cluster/controller.mu:73)
 */
export type Cluster = Rec & { readonly source: string; readonly cib: Cib; readonly hosts: SortedMap<NodeId, number> }

/**
 * A member's copy of the CIB, including status, as of sequence number `place`.
 * (spec/cluster/controller.mu:75)
 */
export type Replica = Rec & { readonly place: Place; readonly cluster: Cluster }

/**
 * The configuration as it is stored and replicated, without status.
 *
 * - `lineage`: its revision, followed by the ancestors of that revision (see `cluster/revisions`).
 * - `standby`: the standby settings made by `SetStandby`, which override the CIB.
 * - `defined`: for each resource, the revision at which its parameters last changed.
 * - `imported`: the revision that was taken over from a release that stored no lineage.
 * - `edits`: the receipts and history of edits (see `cluster/edits`). (spec/cluster/controller.mu:83)
 */
export type Configuration = Rec & {
  readonly cluster: Cluster
  readonly lineage: List<Revision>
  readonly standby: SortedMap<NodeId, boolean>
  readonly defined: SortedMap<string, Revision>
  readonly imported: Revision | null
  readonly edits: EditLog
}

/**
 * A ticket grant. `place` orders it against other grants and revocations. A `leased` grant expires unless it is renewed.
 * (spec/cluster/controller.mu:92)
 */
export type Grant = Rec & { readonly place: Place; readonly standby: boolean; readonly leased: boolean }

/**
 * The status report that each member multicasts on a new ring. The reports replace Pacemaker's join protocol.
 *
 * - `quorate`: votequorum on the sender reports quorum.
 * - `fresh`: the sender has not been part of a running cluster since its daemon started.
 * - `departed`: the sender has completed its shutdown and only has to exit.
 * - `since`: the sequence number of the sender's first ring with other nodes, which identifies the incarnation of its daemon.
 * - `panics`: the sender's cluster has had quorum at some time.
 * - `now`: the cluster time known to the sender, in seconds.
 * - `own`: the sender's resource history and fail counts.
 * - `cleanups`: resources on the sender whose cleanup is still to be done.
 * - `unprobed`: the outstanding probes for resources that the sender's previous daemon may have left active.
 * - `absences`, `seen`: for nodes outside the ring, their last known state and the last ring on which they were seen.
 * (spec/cluster/controller.mu:106)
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

/** A request to the cluster, from an operator or from the daemon itself. (spec/cluster/controller.mu:121) */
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

/**
 * The messages between members, which are multicast in the ring's total order. A `ring` field lets receivers discard a message that
 * was sent on an earlier ring. (spec/cluster/controller.mu:148)
 */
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
  | Rec & {
    readonly kind: 'Misses'
    readonly ring: Ring
    readonly satellites: SortedSet<NodeId> | null
    readonly vetted: SortedSet<NodeId>
  }
  | Rec & {
    readonly kind: 'Connects'
    readonly ring: Ring
    readonly gained: SortedSet<NodeId>
    readonly broken: SortedSet<NodeId>
  }
  | Rec & { readonly kind: 'Relays'; readonly satellite: NodeId; readonly tenure: Tenure; readonly account: Account }
  | Rec & { readonly kind: 'Noted'; readonly ring: Ring }
  | Rec & { readonly kind: 'GoesOn'; readonly ring: Ring }
  | Rec & { readonly kind: 'GivesUp'; readonly ring: Ring; readonly satellites: SortedSet<NodeId> }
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

/** Multicasts a message to all members, including this one. (spec/cluster/controller.mu:224) */
export type Announce = Rec & { readonly kind: 'Announce'; readonly word: CibWord }

/** Delivers a message, in the ring's total order. (spec/cluster/controller.mu:226) */
export type Announced = Rec & { readonly kind: 'Announced'; readonly word: CibWord; readonly from: NodeId }

/**
 * Asks the runtime to run an agent. A stop or demotion first ends a running recurring operation of the same resource. The task
 * `settle` is a repeated stop of a stopped resource (see `cluster/recovery`), and is not reported to other nodes.
 * (spec/cluster/controller.mu:232)
 */
export type Run = Rec & { readonly kind: 'Run'; readonly job: Job; readonly notice: Notice | null }

/** The result of `Run`. (spec/cluster/controller.mu:234) */
export type Ended = Rec & { readonly kind: 'Ended'; readonly job: Job; readonly ending: Ending }

/** Comes before the `Ended` of a stop whose agent asks for settling stops. (spec/cluster/controller.mu:236) */
export type Settles = Rec & { readonly kind: 'Settles'; readonly job: Job }

/**
 * At startup: a probe for each resource that the previous daemon may have left active. The value is true if the resource ran with
 * other parameters than the stored CIB has. (spec/cluster/controller.mu:239)
 */
export type Inherited = Rec & { readonly kind: 'Inherited'; readonly probes: SortedMap<Job, boolean> }

/**
 * Asks which of these instances differ from the CIB only in parameters that their agents can reload.
 * (spec/cluster/controller.mu:241)
 */
export type CompareParameters = Rec & {
  readonly kind: 'CompareParameters'
  readonly place: Place
  readonly instances: SortedSet<Instance>
}

/** The answer to `CompareParameters`. (spec/cluster/controller.mu:243) */
export type ParametersCompared = Rec & {
  readonly kind: 'ParametersCompared'
  readonly place: Place
  readonly reloadable: SortedSet<Instance>
}

/**
 * Submits a request. The runtime's ids are above 0. The request is sent again on each new ring until it is answered or withdrawn,
 * unless it is valid for one ring only (`isPerishable` in `cluster/replication`).
 * (spec/cluster/controller.mu:246)
 */
export type Ask = Rec & { readonly kind: 'Ask'; readonly id: number; readonly order: Order }

/**
 * The answer to `Ask`. `done` means that all members have applied the request.
 * (spec/cluster/controller.mu:248)
 */
export type Answer = Rec & { readonly kind: 'Answer'; readonly id: number; readonly done: boolean }

/** spec/cluster/controller.mu:249 */
export type Withdraw = Rec & { readonly kind: 'Withdraw'; readonly id: number }

/** The time in seconds, given periodically so that failures expire. (spec/cluster/controller.mu:251) */
export type Clock = Rec & { readonly kind: 'Clock'; readonly now: number }

/**
 * The daemon may exit. Unless the shutdown was clean, `ShutdownEscalated` or `FencedAlive` comes first.
 * (spec/cluster/controller.mu:253)
 */
export type Released = Rec & { readonly kind: 'Released' }

/** A clean shutdown was not possible, and the node leaves regardless. (spec/cluster/controller.mu:255) */
export type ShutdownEscalated = Rec & { readonly kind: 'ShutdownEscalated' }

/** The cluster reports this node as fenced, although it still runs. (spec/cluster/controller.mu:257) */
export type FencedAlive = Rec & { readonly kind: 'FencedAlive' }

/**
 * After a ticket was revoked or put on standby: no resource that depends on it is active in this site any more.
 * (spec/cluster/controller.mu:259)
 */
export type TicketStopped = Rec & { readonly kind: 'TicketStopped'; readonly ticket: string }

/** To replication, at startup: the CIB to use if none is stored. (spec/cluster/controller.mu:264) */
export type FirstCib = Rec & { readonly kind: 'FirstCib'; readonly cluster: Cluster }

/** From replication, at startup: the stored CIB. (spec/cluster/controller.mu:266) */
export type Loaded = Rec & { readonly kind: 'Loaded'; readonly cluster: Cluster }

/**
 * From replication: all members of the new ring have this configuration. `changed` lists the resources whose parameters differ from
 * this node's previous configuration. (spec/cluster/controller.mu:269)
 */
export type Synchronized = Rec & {
  readonly kind: 'Synchronized'
  readonly cluster: Cluster
  readonly changed: SortedSet<string>
}

/**
 * From the controller: all members also have the same status, so requests can be applied. It is repeated when quorum changes.
 * (spec/cluster/controller.mu:271)
 */
export type Serving = Rec & { readonly kind: 'Serving'; readonly quorate: boolean }

/** From replication: the configuration has changed on the current ring. (spec/cluster/controller.mu:273) */
export type Reconfigured = Rec & {
  readonly kind: 'Reconfigured'
  readonly cluster: Cluster
  readonly changed: SortedSet<string>
}

/** From replication: apply a request that does not change the configuration. (spec/cluster/controller.mu:275) */
export type Obey = Rec & { readonly kind: 'Obey'; readonly order: Order; readonly from: NodeId }

/**
 * From the leases: the granted tickets. The value is true for a ticket on standby.
 * (spec/cluster/controller.mu:277)
 */
export type TicketsAre = Rec & { readonly kind: 'TicketsAre'; readonly tickets: SortedMap<string, boolean> }

/**
 * From the attributes: the transient attributes that the scheduler sees, by node and name.
 * (spec/cluster/controller.mu:279)
 */
export type AttributesAre = Rec & {
  readonly kind: 'AttributesAre'
  readonly written: SortedMap<NodeId, SortedMap<string, AttributeValue>>
}

/**
 * To the fence scheduler: all fencing that the transition waits for. It replaces the previous set.
 * (spec/cluster/controller.mu:281)
 */
export type FencingNeeded = Rec & { readonly kind: 'FencingNeeded'; readonly requests: SortedMap<NodeId, Request> }

/**
 * To the fence scheduler: an operator on node `origin` has asked to fence `node`.
 * (spec/cluster/controller.mu:283)
 */
export type FencingOrdered = Rec & {
  readonly kind: 'FencingOrdered'
  readonly node: NodeId
  readonly request: Request
  readonly origin: NodeId
}

/**
 * To the watchdog: this node has completed its shutdown and only has to exit. `vacant`: it leaves no resource active.
 * (spec/cluster/controller.mu:285)
 */
export type Departing = Rec & { readonly kind: 'Departing'; readonly vacant: boolean }

/**
 * To the executor: a new transition. `host` is this node's index in it, or -1 if the CIB lacks this node. `cluster` is the CIB that it
 * was computed from, since the configuration may change again in the same step.
 * (spec/cluster/controller.mu:288)
 */
export type Planned = Rec & {
  readonly kind: 'Planned'
  readonly transition: Transition
  readonly host: number
  readonly cluster: Cluster
}

/**
 * To the executor: run an operation. `action` is its index in the transition, or -1 for a probe that the controller added.
 * (spec/cluster/controller.mu:290)
 */
export type Execute = Rec & { readonly kind: 'Execute'; readonly job: Job; readonly action: number }

/** spec/cluster/controller.mu:291 */
export type CancelRecurring = Rec & { readonly kind: 'CancelRecurring'; readonly job: Job }

/** From the executor: the result of an operation. (spec/cluster/controller.mu:293) */
export type Finished = Rec & { readonly kind: 'Finished'; readonly job: Job; readonly ending: Ending }

/** To the executor: emit `Released` once the running agents have ended. (spec/cluster/controller.mu:295) */
export type Drain = Rec & { readonly kind: 'Drain' }

/**
 * To `cluster/remote-nodes`: the satellites of the CIB, and those that may have active resources (`unclean`). `acting`: this partition
 * may fence. `wait`: the grace period. `redefined`: resource parameters have changed. After this signal, and after `RemoteFound` or
 * `RemoteLost`, no transition is computed until `Proceed`. (spec/cluster/controller.mu:299)
 */
export type Expecting = Rec & {
  readonly kind: 'Expecting'
  readonly satellites: SortedSet<NodeId>
  readonly unclean: SortedSet<NodeId>
  readonly acting: boolean
  readonly wait: number
  readonly redefined: boolean
}

/**
 * To `cluster/remote-nodes`: a command for a satellite, which its parent forwards.
 * (spec/cluster/controller.mu:301)
 */
export type Directed = Rec & { readonly kind: 'Directed'; readonly node: NodeId; readonly directive: Directive }

/**
 * To `cluster/remote-nodes`: these satellites have been probed, and have stopped every resource that is not allowed on them.
 * (spec/cluster/controller.mu:303)
 */
export type RemotesSettled = Rec & { readonly kind: 'RemotesSettled'; readonly nodes: SortedSet<NodeId> }

/**
 * From `cluster/remote-nodes`, like the rest below: every member of the ring runs a release that supports satellites in the CIB.
 * (spec/cluster/controller.mu:305)
 */
export type AllKnowSatellites = Rec & { readonly kind: 'AllKnowSatellites' }

/** A satellite has reported its whole state. (spec/cluster/controller.mu:307) */
export type RemoteFound = Rec & { readonly kind: 'RemoteFound'; readonly node: NodeId; readonly own: Own }

/** A satellite's session has ended, so its state is no longer known. (spec/cluster/controller.mu:309) */
export type RemoteLost = Rec & { readonly kind: 'RemoteLost'; readonly node: NodeId }

/** The result of an operation on a satellite. (spec/cluster/controller.mu:311) */
export type RemoteRan = Rec & {
  readonly kind: 'RemoteRan'
  readonly node: NodeId
  readonly job: Job
  readonly ending: Ending
}

/** A satellite wants to shut down. (spec/cluster/controller.mu:313) */
export type RemoteRetires = Rec & { readonly kind: 'RemoteRetires'; readonly node: NodeId }

/**
 * These satellites may start resources on this ring, which must be stored in `seen` first.
 * (spec/cluster/controller.mu:315)
 */
export type RemotesSeen = Rec & { readonly kind: 'RemotesSeen'; readonly nodes: SortedSet<NodeId> }

/**
 * Transitions may be computed again. `without` lists the satellites in their grace period: actions that depend on them wait.
 * (spec/cluster/controller.mu:317)
 */
export type Proceed = Rec & { readonly kind: 'Proceed'; readonly without: SortedSet<NodeId> }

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
    {
      name: 'Misses',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'satellites', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
        { name: 'vetted', shape: { kind: 'set', of: { kind: 'node' } } },
      ],
    },
    {
      name: 'Connects',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'gained', shape: { kind: 'set', of: { kind: 'node' } } },
        { name: 'broken', shape: { kind: 'set', of: { kind: 'node' } } },
      ],
    },
    {
      name: 'Relays',
      fields: [
        { name: 'satellite', shape: { kind: 'node' } },
        { name: 'tenure', shape: TenureShape },
        { name: 'account', shape: AccountShape },
      ],
    },
    { name: 'Noted', fields: [{ name: 'ring', shape: RingShape }] },
    { name: 'GoesOn', fields: [{ name: 'ring', shape: RingShape }] },
    {
      name: 'GivesUp',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'satellites', shape: { kind: 'set', of: { kind: 'node' } } },
      ],
    },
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

export const ExpectingShape: RecordShape = {
  kind: 'record',
  name: 'Expecting',
  tag: true,
  fields: [
    { name: 'satellites', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'unclean', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'acting', shape: { kind: 'bool' } },
    { name: 'wait', shape: { kind: 'duration' } },
    { name: 'redefined', shape: { kind: 'bool' } },
  ],
}

export const DirectedShape: RecordShape = {
  kind: 'record',
  name: 'Directed',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'directive', shape: DirectiveShape }],
}

export const RemotesSettledShape: RecordShape = {
  kind: 'record',
  name: 'RemotesSettled',
  tag: true,
  fields: [{ name: 'nodes', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const AllKnowSatellitesShape: RecordShape = { kind: 'record', name: 'AllKnowSatellites', tag: true, fields: [] }

export const RemoteFoundShape: RecordShape = {
  kind: 'record',
  name: 'RemoteFound',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'own', shape: OwnShape }],
}

export const RemoteLostShape: RecordShape = {
  kind: 'record',
  name: 'RemoteLost',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const RemoteRanShape: RecordShape = {
  kind: 'record',
  name: 'RemoteRan',
  tag: true,
  fields: [
    { name: 'node', shape: { kind: 'node' } },
    { name: 'job', shape: JobShape },
    { name: 'ending', shape: EndingShape },
  ],
}

export const RemoteRetiresShape: RecordShape = {
  kind: 'record',
  name: 'RemoteRetires',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const RemotesSeenShape: RecordShape = {
  kind: 'record',
  name: 'RemotesSeen',
  tag: true,
  fields: [{ name: 'nodes', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const ProceedShape: RecordShape = {
  kind: 'record',
  name: 'Proceed',
  tag: true,
  fields: [{ name: 'without', shape: { kind: 'set', of: { kind: 'node' } } }],
}

const Value$ = maker<Value>('text', 'truth', 'score', 'ms', 'number', 'thousandths')
const enough$ = maker<Named>('kind')
const escalation$ = maker<Named>('kind')
const Ring$ = maker<Ring>('rep', 'seq')
const Place$ = maker<Place>('ring', 'index')
const Replica$ = maker<Replica>('place', 'cluster')
const FirstCib$ = maker<FirstCib>('kind', 'cluster')
const HasQuorum$ = maker<CibWord>('kind', 'now')
const Announce$ = maker<Announce>('kind', 'word')
const Absence$ = maker<Absence>('seq', 'clean', 'active')
const NodelistShared$ = maker<NodelistShared>('kind', 'snapshot', 'from')
const Enough$ = maker<CibWord>('kind')
const Ticks$ = maker<CibWord>('kind', 'now')
const Lists$ = maker<CibWord>('kind', 'snapshot')
const CanReload$ = maker<CibWord>('kind', 'place', 'instances')
const Reappeared$ = maker<Reappeared>('kind', 'node')
const Retire$ = maker<Order>('kind')
const ShutdownEscalated$ = maker<ShutdownEscalated>('kind')
const Drain$ = maker<Drain>('kind')
const Ran$ = maker<CibWord>('kind', 'job', 'ending')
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
const Brings$ = maker<CibWord>('kind', 'ring', 'report')
const Execute$ = maker<Execute>('kind', 'job', 'action')
const Serving$ = maker<Serving>('kind', 'quorate')
const Runs$ = maker<Deed>('kind', 'host', 'job')
const Instance$ = maker<Instance>('name', 'number')
const Dismiss$ = maker<Directive>('kind')
const FencedAlive$ = maker<FencedAlive>('kind')
const Fences$ = maker<Deed>('kind', 'host', 'action')
const MarkUnfenced$ = maker<Directive>('kind')
const FencingOrdered$ = maker<FencingOrdered>('kind', 'node', 'request', 'origin')
const ForgiveFailures$ = maker<Directive>('kind', 'name')
const EraseHistories$ = maker<Directive>('kind', 'names', 'kept')
const Expecting$ = maker<Expecting>('kind', 'satellites', 'unclean', 'acting', 'wait', 'redefined')
const Directed$ = maker<Directed>('kind', 'node', 'directive')
const RemotesSettled$ = maker<RemotesSettled>('kind', 'nodes')
const RosterIs$ = maker<RosterIs>('kind', 'roster')
const CompareParameters$ = maker<CompareParameters>('kind', 'place', 'instances')
const FencingNeeded$ = maker<FencingNeeded>('kind', 'requests')
const TicketStopped$ = maker<TicketStopped>('kind', 'ticket')
const Planned$ = maker<Planned>('kind', 'transition', 'host', 'cluster')
const BeginJob$ = maker<Directive>('kind', 'job', 'action', 'fatal')
const CancelJob$ = maker<Directive>('kind', 'job')
const CancelRecurring$ = maker<CancelRecurring>('kind', 'job')
const ForgetHistory$ = maker<Directive>('kind', 'name')
const Departing$ = maker<Departing>('kind', 'vacant')
const Barrier$ = maker<Order>('kind')
const Ask$ = maker<Ask>('kind', 'id', 'order')
const Request$ = maker<Request>('name', 'action', 'timeout', 'delay', 'barred', 'succeeded')

/**
 * The id of the `Barrier` by which a node that shuts down confirms that all members have recorded its clean shutdown.
 */
export const farewell: number = 0

/** spec/cluster/controller.mu:319 */
export function satellitesOf(cluster: Cluster): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(cluster.hosts).filter(([n, h]) => isSatellite(itemAt(cluster.cib.nodes, h, '319:96'))).map(([n, h]) => n),
  )
}

/** spec/cluster/controller.mu:320 */
export function ringNodesOf(cluster: Cluster): SortedSet<NodeId> {
  return without(keysOf(cluster.hosts), satellitesOf(cluster))
}

/** The order of sequence numbers: by ring id, then by index. (spec/cluster/controller.mu:323) */
export function earlier(one: Place, other: Place): boolean {
  return one.ring.seq !== other.ring.seq
    ? one.ring.seq < other.ring.seq
    : one.ring.rep !== other.ring.rep ? one.ring.rep < other.ring.rep : one.index < other.index
}

/** A boolean as the value of an attribute. (spec/cluster/controller.mu:329) */
export function flag(on: boolean): Value {
  return Value$({ text: on ? 'true' : 'false', truth: on, score: null, ms: null, number: null, thousandths: null })
}

/** Adds the transient attributes to the nodes of a CIB. (spec/cluster/controller.mu:333) */
export function attributed(given2: Cluster, written: SortedMap<NodeId, SortedMap<string, AttributeValue>>): Cluster {
  let cluster: Cluster = given2
  for (const [n, h] of pairs(keepKeys(given2.hosts, keysOf(written)))) {
    cluster = alter(cluster, {
      cib: alter(cluster.cib, {
        nodes: replaceAt(
          cluster.cib.nodes,
          h,
          withAttributes(itemAt(given2.cib.nodes, h, '336:44'), valueAt(written, n, '336:64')),
          '336:5',
        ),
      }),
    })
  }
  return cluster
}

export type ControllerPhase = 'Waiting' | 'Acting'

export interface ControllerConfig {
  /** The CIB with which the cluster starts if no member has a stored one. */
  readonly initial: Cluster
  /** How long a starting cluster waits for nodes that have not been seen yet, before startup fencing. */
  readonly joining: number
  /** How long a node without active resources waits for the ring to accept its shutdown request. */
  readonly parting: number
  /** Whether the runtime answers `CompareParameters`. If not, every change of parameters causes a restart. */
  readonly reloads: boolean
  /**
   * The limit on probes and starts in flight per node, which must be equal on all members. It bounds how many of them an aborted
   * transition has to wait for.
   */
  readonly window: number
}

export interface ControllerState {
  readonly phase: ControllerPhase
  /**
   * For each node, the sequence number of the last ring on which it may have started a resource (see `cluster/peers`).
   */
  readonly seen: SortedMap<NodeId, number>
  /** This member's copy of the CIB with status. In `Acting` it is the same on all members at the same `place`. */
  readonly replica: Replica
  /** For each node, the sequence number of the ring from which the replica's information about it dates. */
  readonly asOf: SortedMap<NodeId, number>
  /** The current ring. */
  readonly ring: Ring
  /** Its members; empty during a transitional configuration. */
  readonly members: SortedSet<NodeId>
  /**
   * The local votequorum's verdict. Decisions use `quorum()` instead, which changes at the same point on all members.
   */
  readonly quorate: boolean
  /** This daemon has not yet been part of a cluster that has finished waiting for its nodes. */
  readonly fresh: boolean
  /** The sequence number of this daemon's first ring with other nodes, or 0. It identifies the incarnation. */
  readonly since: number
  /**
   * This node's resource history. It records results at once, before their delivery, and is the source of the next report.
   */
  readonly own: Own
  /** The probes from `Inherited` whose resources have had no operation yet. */
  readonly inherited: SortedMap<Job, boolean>
  /** The members' reports on this ring. After `begin` only the fields that are still needed remain (see `spent`). */
  readonly reports: SortedMap<NodeId, Report>
  /** Nodes that this node has fenced, until the result is delivered or included in a report. */
  readonly fenced: SortedSet<NodeId>
  /** The transition has completed this node's shutdown. */
  readonly released: boolean
  /** For each node, the resources whose history the next complete transition erases and probes again. */
  readonly cleanups: SortedMap<NodeId, SortedSet<string>>
  /** The latest transient attributes from `AttributesAre`. */
  readonly attributes: SortedMap<NodeId, SortedMap<string, AttributeValue>>
  /**
   * Resources that a live migration may have left active on a node whose history does not show it (see `cluster/migration`).
   */
  readonly doubted: SortedSet<string>
  /** The union of the `InDoubt` messages on a new ring, which becomes `doubted` in `begin`. */
  readonly doubts: SortedSet<string>
  /** The unfinished steps of the current transition, by id. */
  readonly steps: SortedMap<number, Step>
  /** An index of `steps`. `index.flying` holds the operations in flight. */
  readonly index: StepIndex
  /** Steps that may have become unblocked since `takeReady` last ran. */
  readonly due: SortedSet<number>
  /** For each host, the unblocked steps that wait for a free slot in its `window`. */
  readonly backlog: SortedMap<number, List<number>>
  /** The transition is aborted, or none has been computed yet. */
  readonly stale: boolean
  /** Steps that are executed even after an abort: notifications, and the second half of a live migration. */
  readonly lasting: SortedSet<number>
  /** The source and target of each migration step. */
  readonly routes: SortedMap<number, Route>
  /** A migration may still arrive from an unclean node that this transition does not fence. */
  readonly exposed: boolean
  /** Members whose `CanReload` is outstanding, with the sequence number at which they were asked. */
  readonly comparing: SortedMap<NodeId, Place>
  /** The answers: for each member, the instances that can reload instead of restarting. */
  readonly reloadable: SortedMap<NodeId, SortedSet<Instance>>
  /**
   * Another transition must follow this one, for example because it has only the urgent steps after the loss of a ticket.
   */
  readonly partial: boolean
  /** The cluster is starting, and computes no transition until all nodes have joined or `Enough` is delivered. */
  readonly waits: boolean
  /** The transition's `priority-fencing-delay` for each host, in seconds. */
  readonly delays: SortedMap<number, number>
  /** The fence devices that this node may not use, according to the transition. */
  readonly barred: SortedSet<string>
  /** The requests last passed to the fence scheduler, by target. */
  readonly fencing: SortedMap<NodeId, Request>
  /** For each ticket that was revoked or put on standby, whether its dependent resources have stopped. */
  readonly vacant: SortedMap<string, boolean>
  /** The node id of each host that is a satellite. */
  readonly remotes: SortedMap<number, NodeId>
  /** Transitions are suspended until `Proceed`, because the state of some satellites is not settled. */
  readonly held: boolean
  /** Satellites in their grace period, without which transitions continue. */
  readonly unheard: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type ControllerGiven = Given<ControllerConfig>
type ControllerReading = Reading<ControllerConfig, ControllerState>
type ControllerWork = Work<ControllerConfig, ControllerState>

/** The startup timeout. */
const enough: Named = enough$({ kind: 'enough' })

/** The shutdown timeout, like Pacemaker's `shutdown-escalation`. */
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
    remotes: emptyMap<number, NodeId>(),
    held: false,
    unheard: emptySet<NodeId>(),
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
    remotes: state.remotes,
    held: state.held,
    unheard: state.unheard,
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
  if (phase !== 'Acting' && !same(state.remotes, first.remotes)) {
    state.remotes = first.remotes
    settled = true
  }
  if (phase !== 'Acting' && !same(state.held, first.held)) {
    state.held = first.held
    settled = true
  }
  if (phase !== 'Acting' && !same(state.unheard, first.unheard)) {
    state.unheard = first.unheard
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
    .with('AllKnowSatellites', () => x => onAllKnowSatellites(x))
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
    .with('RemoteFound', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Acting', () => (x, { body }) => onRemoteFound(x, body as RemoteFound))
      .with('Waiting', () => ignoring('satellites are followed only while the controller serves'))
      .exhaustive())
    .with('RemoteLost', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Acting', () => (x, { body }) => onRemoteLost(x, body as RemoteLost))
      .with('Waiting', () => ignoring('satellites are followed only while the controller serves'))
      .exhaustive())
    .with('RemotesSeen', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Acting', () => (x, { body }) => onRemotesSeen(x, body as RemotesSeen))
      .with('Waiting', () => ignoring('satellites are followed only while the controller serves'))
      .exhaustive())
    .with('RemoteRan', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Acting', () => (x, { body }) => onRemoteRan(x, body as RemoteRan))
      .with('Waiting', () => ignoring('satellites are followed only while the controller serves'))
      .exhaustive())
    .with('RemoteRetires', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Acting', () => (x, { body }) => onRemoteRetires(x, body as RemoteRetires))
      .with('Waiting', () => ignoring('satellites are followed only while the controller serves'))
      .exhaustive())
    .with('Proceed', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Acting', () => (x, { body }) => onProceed(x, body as Proceed))
      .with('Waiting', () => ignoring('satellites are followed only while the controller serves'))
      .exhaustive())
    .with('Ask', () => (x, { body }) => onAsk(x, body as Ask))
    .with('escalation', () => x => onEscalation(x))
    .with('Answer', () => (x, { body }) => onAnswer(x, body as Answer))
    .with('Finished', () => (x, { body }) => onFinished(x, body as Finished))
    .with('FencingOver', () => (x, { body }) => onFencingOver(x, body as FencingOver))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/controller.mu:456 */
function onStart(x: ControllerWork): void {
  const { config } = x
  x.emit(FirstCib$({ kind: 'FirstCib', cluster: config.initial }))
}

/** spec/cluster/controller.mu:457 */
function onInherited(x: ControllerWork, { probes }: Inherited): void {
  const { state } = x
  state.inherited = x.wrote(168, probes)
}

/** spec/cluster/controller.mu:458 */
function onLoaded(x: ControllerWork, { cluster }: Loaded): void {
  const { state } = x
  state.replica = x.wrote(169, alter(state.replica, { cluster }))
}

/**
 * In a transitional configuration members may deliver different messages, so the replica must not be advanced any further.
 * (spec/cluster/controller.mu:463)
 */
function onTransitional(x: ControllerWork): void {
  const { state } = x
  suspend(x)
  state.members = x.wrote(170, emptySet<NodeId>())
}

/** spec/cluster/controller.mu:467 */
function onRegular(x: ControllerWork, { ring: installed, members: all }: Regular): void {
  const { state } = x
  suspend(x)
  state.ring = x.wrote(171, installed)
  state.members = x.wrote(172, all)
}

/**
 * Any migratable resource may have been migrating when the last ring ended. If the CIB has satellites, the report waits for
 * `AllKnowSatellites`. (spec/cluster/controller.mu:481)
 */
function onSynchronized(x: ControllerWork, { cluster, changed }: Synchronized): void {
  const { state } = x
  state.doubted = x.wrote(
    173,
    union(union(state.doubted, migratable(state.replica.cluster.cib)), migratable(cluster.cib)),
  )
  configureOfController(x, cluster, changed)
  if (x.asked(174, size(satellitesOf(cluster)) === 0)) {
    bring(x)
  }
}

/** spec/cluster/controller.mu:486 */
function onAllKnowSatellites(x: ControllerWork): void {
  bring(x)
}

/** spec/cluster/controller.mu:534 */
function onQuorumChanged(x: ControllerWork, { quorate: now }: QuorumChanged): void {
  const { self, state } = x
  if (!x.asked(175, now !== state.quorate)) return x.refuse(175) // it is as it was
  state.quorate = x.wrote(176, now)
  if (x.asked(177, has(keysOf(state.reports), self))) {
    x.emit(Announce$({ kind: 'Announce', word: HasQuorum$({ kind: 'HasQuorum', now }) }))
  }
}

/**
 * Collects the reports. An event that a member sends after its report, but before the last report arrives, is added to that report.
 * (spec/cluster/controller.mu:541)
 */
function onAnnouncedInWaiting(x: ControllerWork, { word, from: from2 }: Announced): void {
  const { self, state } = x
  matched: {
    if (word.kind === 'Brings') {
      const { ring: theirs, report } = word
      if (x.asked(178, same(theirs, state.ring) && has(state.members, from2))) {
        state.reports = x.wrote(179, put(state.reports, from2, report))
        if (x.asked(180, from2 === self && report.quorate !== state.quorate)) {
          x.emit(Announce$({ kind: 'Announce', word: HasQuorum$({ kind: 'HasQuorum', now: state.quorate }) }))
        }
        if (x.asked(181, subset(state.members, keysOf(state.reports)))) {
          begin(x)
        }
        break matched
      }
    }
    if (word.kind === 'InDoubt') {
      const { ring: theirs2, resources } = word
      if (x.asked(182, same(theirs2, state.ring))) {
        state.doubts = x.wrote(183, union(state.doubts, resources))
        break matched
      }
    }
    if (word.kind === 'HasQuorum') {
      const { now } = word
      if (x.asked(184, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          185,
          put(state.reports, from2, alter(valueAt(state.reports, from2, '549:53'), { quorate: now })),
        )
        break matched
      }
    }
    if (word.kind === 'Ran') {
      const { job, ending } = word
      if (x.asked(186, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          187,
          put(
            state.reports,
            from2,
            alter(valueAt(state.reports, from2, '550:55'), {
              own: after(x, valueAt(state.reports, from2, '550:82').own, job, ending),
            }),
          ),
        )
        break matched
      }
    }
    if (word.kind === 'Fenced') {
      const { node, done: done2 } = word
      if (x.asked(188, done2 && has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          189,
          put(
            state.reports,
            from2,
            alter(valueAt(state.reports, from2, '552:9'), {
              absences: put(
                valueAt(state.reports, from2, '552:9').absences,
                node,
                Absence$({
                  seq: get(valueAt(state.reports, from2, '552:58').seen, node) ?? 0,
                  clean: true,
                  active: List.of<History>(),
                }),
              ),
            }),
          ),
        )
        if (x.asked(190, from2 === self)) {
          state.fenced = x.wrote(191, without(state.fenced, setOf<NodeId>([node])))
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

/** spec/cluster/controller.mu:616 */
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
      if (x.asked(192, done2)) {
        fencedAt(x, node)
        break matched
      }
    }
    if (word.kind === 'Unfenced') {
      const { node: node2, done: done3 } = word
      if (x.asked(193, done3)) {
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
      if (x.asked(194, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          195,
          put(state.reports, from2, alter(valueAt(state.reports, from2, '623:9'), { quorate: now })),
        )
        recount(x)
        break matched
      }
    }
    if (word.kind === 'CanReload') {
      const { place: asked, instances } = word
      if (x.asked(196, same(get(state.comparing, from2), asked))) {
        state.comparing = x.wrote(197, dropKeys(state.comparing, setOf<NodeId>([from2])))
        state.reloadable = x.wrote(198, put(state.reloadable, from2, instances))
        break matched
      }
    }
    if (word.kind === 'Ticks') {
      const { now: now2 } = word
      state.replica = x.wrote(
        199,
        alter(state.replica, {
          cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { now: now2 }) }),
        }),
      )
      if (x.asked(200, size(state.index.flying) === 0)) {
        state.stale = x.wrote(201, true)
      }
      break matched
    }
    if (word.kind === 'Enough') {
      state.waits = x.wrote(202, false)
      state.fresh = x.wrote(203, false)
      break matched
    }
    {
      return
      break matched
    }
  }
  go(x)
}

/** spec/cluster/controller.mu:726 */
function onEnough(x: ControllerWork): void {
  const { self, state } = x
  if (!x.asked(204, self === min(state.members, '727:18'))) return x.refuse(204) // the first member says it
  x.emit(Announce$({ kind: 'Announce', word: Enough$({ kind: 'Enough' }) }))
}

/** spec/cluster/controller.mu:732 */
function onClock(x: ControllerWork, { now }: Clock): void {
  const { self, state } = x
  // the first member says it
  if (!x.asked(205, size(state.members) !== 0 && self === min(state.members, '733:36'))) return x.refuse(205)
  x.emit(Announce$({ kind: 'Announce', word: Ticks$({ kind: 'Ticks', now }) }))
}

/** spec/cluster/controller.mu:736 */
function onShareNodelist(x: ControllerWork, { snapshot }: ShareNodelist): void {
  x.emit(Announce$({ kind: 'Announce', word: Lists$({ kind: 'Lists', snapshot }) }))
}

/** spec/cluster/controller.mu:740 */
function onObey(x: ControllerWork, { order, from: from2 }: Obey): void {
  const { state } = x
  matched: {
    if (order.kind === 'Retire') {
      retire(x, from2)
      break matched
    }
    if (order.kind === 'CleanUp') {
      const { resource } = order
      cleanUp(x, resource, online(x))
      break matched
    }
    if (order.kind === 'CleanUpOn') {
      const { resource: resource2, node } = order
      cleanUp(x, resource2, intersect(online(x), setOf<NodeId>([node])))
      break matched
    }
    if (order.kind === 'ConfirmFenced') {
      const { node: node2 } = order
      if (x.asked(206, !has(online(x), node2))) {
        fencedAt(x, node2)
        break matched
      }
    }
    if (order.kind === 'Fence') {
      const { node: node3, action } = order
      if (x.asked(207, has(keysOf(state.replica.cluster.hosts), node3))) {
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
  if (x.asked(208, !(order.kind === 'SetTicket' || order.kind === 'LeaseTicket'))) {
    go(x)
  }
}

/** spec/cluster/controller.mu:808 */
function onTicketsAre(x: ControllerWork, { tickets }: TicketsAre): void {
  const { state } = x
  if (x.asked(209, !same(tickets, state.replica.cluster.cib.tickets))) {
    state.stale = x.wrote(210, true)
  }
  state.replica = x.wrote(
    211,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { tickets }) }),
    }),
  )
  if (x.asked(212, state.phase === 'Acting')) {
    go(x)
  }
}

/** spec/cluster/controller.mu:814 */
function onAttributesAre(x: ControllerWork, { written }: AttributesAre): void {
  const { state } = x
  if (!x.asked(213, !same(written, state.attributes))) return x.refuse(213) // nothing has changed
  state.attributes = x.wrote(214, written)
  state.stale = x.wrote(215, true)
  if (x.asked(216, state.phase === 'Acting')) {
    go(x)
  }
}

/** spec/cluster/controller.mu:821 */
function onParametersCompared(x: ControllerWork, { place: asked, reloadable: instances }: ParametersCompared): void {
  x.emit(Announce$({ kind: 'Announce', word: CanReload$({ kind: 'CanReload', place: asked, instances }) }))
}

/** spec/cluster/controller.mu:825 */
function onReconfigured(x: ControllerWork, { cluster, changed }: Reconfigured): void {
  const { state } = x
  configureOfController(x, cluster, changed)
  if (!x.asked(217, state.phase === 'Acting')) return x.refuse(217) // only a ring that serves changes it
  for (const [n, h] of pairs(keepKeys(cluster.hosts, keysOf(state.reports)))) {
    for (const job of only(
      valueAt(state.reports, n, '830:31').unprobed,
      j => has(changed, j.name) || !isConfigured(j, cluster.cib),
    ).items) {
      state.reports = x.wrote(
        218,
        put(
          state.reports,
          n,
          alter(valueAt(state.reports, n, '831:9'), {
            unprobed: without(valueAt(state.reports, n, '831:32').unprobed, setOf<Job>([job])),
          }),
        ),
      )
      learn(x, h, outdated(begun(known(x, h), job), setOf<string>([job.name])))
    }
  }
  probeInherited(x)
  expect(x, size(changed) !== 0)
  go(x)
}

/**
 * The satellite's report includes the outcome of the actions that were in flight. It no longer needs to be fenced.
 * (spec/cluster/controller.mu:899)
 */
function onRemoteFound(x: ControllerWork, { node, own: theirs }: RemoteFound): void {
  const { state } = x
  const h = valueAt(state.replica.cluster.hosts, node, '900:13')
  state.replica = x.wrote(
    219,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            h,
            present(itemAt(state.replica.cluster.cib.nodes, h, '901:45'), theirs),
            '901:5',
          ),
        }),
      }),
    }),
  )
  finish(
    x,
    setOf<number>(
      pairs(keepKeys(state.steps, state.index.fences)).filter(([id, s]) => hostOf(s) === h).map(([id, s]) => id),
    ),
  )
  fence(x, dropKeys(state.fencing, setOf<NodeId>([node])))
  state.fenced = x.wrote(220, without(state.fenced, setOf<NodeId>([node])))
  x.emit(Reappeared$({ kind: 'Reappeared', node }))
  state.held = x.wrote(221, true)
  state.stale = x.wrote(222, true)
}

/** The satellite's operations in flight are no longer waited for. (spec/cluster/controller.mu:910) */
function onRemoteLost(x: ControllerWork, { node }: RemoteLost): void {
  const { state } = x
  if (!x.asked(223, has(keysOf(state.replica.cluster.hosts), node))) return x.refuse(223) // it was removed
  const h = valueAt(state.replica.cluster.hosts, node, '912:13')
  state.replica = x.wrote(
    224,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            h,
            absent(itemAt(state.replica.cluster.cib.nodes, h, '913:44')),
            '913:5',
          ),
        }),
      }),
    }),
  )
  for (const ids of state.index.flying.values) {
    if (x.asked(225, hostOf(valueAt(state.steps, min(ids, '915:23'), '915:17')) === h)) {
      finish(x, ids)
    }
  }
  state.held = x.wrote(226, true)
  state.stale = x.wrote(227, true)
}

/** spec/cluster/controller.mu:920 */
function onRemotesSeen(x: ControllerWork, { nodes }: RemotesSeen): void {
  const { state } = x
  state.seen = x.wrote(
    228,
    merge(state.seen, mapOf<NodeId, number>(nodes.items.map(n => [n, state.ring.seq] as const))),
  )
  state.asOf = x.wrote(
    229,
    merge(state.asOf, mapOf<NodeId, number>(nodes.items.map(n2 => [n2, state.ring.seq] as const))),
  )
}

/** spec/cluster/controller.mu:924 */
function onRemoteRan(x: ControllerWork, { node, job, ending }: RemoteRan): void {
  ranAt(x, node, job, ending)
  go(x)
}

/** spec/cluster/controller.mu:928 */
function onRemoteRetires(x: ControllerWork, { node }: RemoteRetires): void {
  retire(x, node)
  go(x)
}

/** spec/cluster/controller.mu:932 */
function onProceed(x: ControllerWork, { without: without2 }: Proceed): void {
  const { state } = x
  if (!x.asked(230, state.held || !same(without2, state.unheard))) return x.refuse(230) // it goes on already
  if (x.asked(231, !same(without2, state.unheard))) {
    state.stale = x.wrote(232, true)
  }
  state.held = x.wrote(233, false)
  state.unheard = x.wrote(234, without2)
  go(x)
}

/** spec/cluster/controller.mu:947 */
function onAsk(x: ControllerWork, { order }: Ask): void {
  const { config, state } = x
  if (!x.asked(235, same(order, Retire$({ kind: 'Retire' })))) return x.refuse(235) // it is for replication
  x.arm(escalation, delay(size(activeIn(state.own)) === 0 ? config.parting : patience(x), '949:5'))
}

/**
 * The shutdown is escalated only if it is blocked. Actions in flight have their own timeouts.
 * (spec/cluster/controller.mu:967)
 */
function onEscalation(x: ControllerWork): void {
  const { config, state } = x
  if (x.asked(236, state.phase === 'Acting' && underWay(x))) {
    x.arm(escalation, config.parting)
  } else {
    x.emit(ShutdownEscalated$({ kind: 'ShutdownEscalated' }))
    x.emit(Drain$({ kind: 'Drain' }))
  }
}

/** The `farewell` barrier has been answered, so the node can exit. (spec/cluster/controller.mu:977) */
function onAnswer(x: ControllerWork, { id }: Answer): void {
  if (!x.asked(237, id === farewell)) return x.refuse(237) // it is for the host
  x.cancel(escalation)
  x.emit(Drain$({ kind: 'Drain' }))
}

/**
 * Records a local result and multicasts it. The replica changes only when the message is delivered.
 * (spec/cluster/controller.mu:1232)
 */
function onFinished(x: ControllerWork, { job, ending }: Finished): void {
  const { state } = x
  // a recurring operation finds what it did before
  if (!x.asked(238, job.interval === 0 || isNews(state.own, job, ending))) return x.refuse(238)
  state.own = x.wrote(239, after(x, state.own, job, ending))
  x.emit(Announce$({ kind: 'Announce', word: Ran$({ kind: 'Ran', job, ending }) }))
}

/**
 * Fencing a member ends the ring, so the `Fenced` message may be lost. The result is therefore also saved for the next report.
 * (spec/cluster/controller.mu:1239)
 */
function onFencingOver(x: ControllerWork, { node, action, done: done2 }: FencingOver): void {
  const { state } = x
  if (x.asked(240, done2 && action !== 'on')) {
    state.fenced = x.wrote(241, union(state.fenced, setOf<NodeId>([node])))
  }
}

/** spec/cluster/controller.mu:472 */
function suspend(x: ControllerWork): void {
  const { state } = x
  x.become(0, 'Waiting')
  state.reports = x.wrote(1, emptyMap<NodeId, Report>())
  state.doubts = x.wrote(2, emptySet<string>())
  x.cancel(enough)
}

/** Multicasts this node's status report for the new ring. (spec/cluster/controller.mu:489) */
function bring(x: ControllerWork): void {
  const { self, state } = x
  if (!x.asked(3, size(state.members) !== 0)) return // the ring has ended
  const cluster = state.replica.cluster
  probeInherited(x)
  if (x.asked(4, state.since === 0 && size(state.members) > 1)) {
    state.since = x.wrote(5, state.ring.seq)
  }
  state.seen = x.wrote(
    6,
    merge(state.seen, mapOf<NodeId, number>(state.members.items.map(n => [n, state.ring.seq] as const))),
  )
  for (const h of keepKeys(cluster.hosts, state.fenced).values) {
    state.replica = x.wrote(
      7,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, {
          cib: alter(state.replica.cluster.cib, {
            nodes: replaceAt(
              state.replica.cluster.cib.nodes,
              h,
              down(itemAt(state.replica.cluster.cib.nodes, h, '496:44')),
              '496:7',
            ),
          }),
        }),
      }),
    )
  }
  state.fenced = x.wrote(8, emptySet<NodeId>())
  const cib = state.replica.cluster.cib
  const absences = mapOf<NodeId, Absence>(
    pairs(dropKeys(cluster.hosts, state.members)).filter(
      ([n2, h2]) => itemAt(cib.nodes, h2, '503:13').peer !== null
    ).map(([n2, h2]) => [n2, absenceOf(itemAt(cib.nodes, h2, '501:20'), get(state.asOf, n2) ?? 0)] as const),
  )
  const mine = Report$({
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
  if (x.asked(9, size(state.doubted) !== 0)) {
    x.emit(Announce$({
      kind: 'Announce',
      word: InDoubt$({ kind: 'InDoubt', ring: state.ring, resources: state.doubted }),
    }))
  }
  x.emit(Announce$({ kind: 'Announce', word: Brings$({ kind: 'Brings', ring: state.ring, report: mine }) }))
}

/**
 * Probes the inherited resources that were removed or changed while no daemon ran. The scheduler would miss them, because it probes
 * only configured resources, with their current parameters. (spec/cluster/controller.mu:524)
 */
function probeInherited(x: ControllerWork): void {
  const { state } = x
  for (const [job, changed] of pairs(state.inherited)) {
    if (x.asked(10, changed || !isConfigured(job, state.replica.cluster.cib))) {
      state.inherited = x.wrote(11, dropKeys(state.inherited, setOf<Job>([job])))
      state.own = x.wrote(12, outdated(begun(state.own, job), setOf<string>([job.name])))
      x.emit(Execute$({ kind: 'Execute', job, action: -1 }))
    }
  }
}

/**
 * Builds the status from the complete set of reports, and starts to act. Every member computes the same result.
 * (spec/cluster/controller.mu:561)
 */
function begin(x: ControllerWork): void {
  const { config, state } = x
  x.become(13, 'Acting')
  let cib: Cib = state.replica.cluster.cib
  for (const [n, h] of pairs(state.replica.cluster.hosts)) {
    if (x.asked(14, has(state.members, n))) {
      const node = present(itemAt(cib.nodes, h, '566:28'), valueAt(state.reports, n, '566:42').own)
      cib = alter(cib, {
        nodes: replaceAt(cib.nodes, h, valueAt(state.reports, n, '567:28').departed ? departed(node) : node, '567:9'),
      })
    } else {
      state.seen = x.wrote(
        15,
        put(state.seen, n, max(new List<number>(state.reports.values.map(r => get(r.seen, n) ?? 0)), '569:20')),
      )
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          accounted(
            itemAt(cib.nodes, h, '571:11'),
            new List<Absence>(
              state.reports.values.filter(r2 => has(keysOf(r2.absences), n)).map(
                r2 => valueAt(r2.absences, n, '572:12')
              ),
            ),
            valueAt(state.seen, n, '573:11'),
          ),
          '570:9',
        ),
      })
    }
  }
  state.asOf = x.wrote(16, state.seen)
  state.cleanups = x.wrote(
    17,
    mapOf<NodeId, SortedSet<string>>(
      pairs(state.reports).filter(([n2, r3]) => size(r3.cleanups) !== 0).map(([n2, r3]) => [n2, r3.cleanups] as const),
    ),
  )
  state.doubted = x.wrote(18, state.doubts)
  state.doubts = x.wrote(19, emptySet<string>())
  cib = alter(cib, { now: maxOf(state.reports.values, r4 => r4.now, [], '581:16') })
  cib = alter(cib, { panics: state.reports.values.some(r5 => r5.panics) })
  cib = alter(cib, { coordinator: get(state.replica.cluster.hosts, min(state.members, '583:51')) })
  state.replica = x.wrote(
    20,
    Replica$({ place: Place$({ ring: state.ring, index: 0 }), cluster: alter(state.replica.cluster, { cib }) }),
  )
  state.waits = x.wrote(
    21,
    state.reports.values.every(r6 => r6.fresh) && !subset(ringNodesOf(state.replica.cluster), state.members),
  )
  if (x.asked(22, state.waits)) {
    x.arm(enough, config.joining)
  } else {
    state.fresh = x.wrote(23, false)
  }
  state.reports = x.wrote(
    24,
    mapValues(state.reports, (r7, n3) => spent(r7, has(keysOf(state.replica.cluster.hosts), n3))),
  )
  recount(x)
  go(x)
}

/** Writes the ring's quorum to the replica, and aborts the transition. (spec/cluster/controller.mu:606) */
function recount(x: ControllerWork): void {
  const { state } = x
  state.replica = x.wrote(
    25,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { quorate: quorum(x) }) }),
    }),
  )
  if (x.asked(26, quorum(x))) {
    state.replica = x.wrote(
      27,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { panics: true }) }),
      }),
    )
  }
  state.stale = x.wrote(28, true)
  x.emit(Serving$({ kind: 'Serving', quorate: quorum(x) }))
  expect(x, false)
}

/** Replaces a host's history in the replica, if the host is online. (spec/cluster/controller.mu:646) */
function learn(x: ControllerWork, host: number, now: Own): void {
  const { state } = x
  state.replica = x.wrote(
    29,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            host,
            updated(itemAt(state.replica.cluster.cib.nodes, host, '647:48'), now),
            '647:5',
          ),
        }),
      }),
    }),
  )
}

/**
 * Records the result of an operation, finishes its step, and aborts the transition if the result is unexpected.
 * (spec/cluster/controller.mu:651)
 */
function ranAt(x: ControllerWork, from2: NodeId, job: Job, ending: Ending): void {
  const { state } = x
  const h = get(state.replica.cluster.hosts, from2)
  if (h === null) {
    if (x.asked(30, has(keysOf(state.reports), from2))) {
      state.reports = x.wrote(
        31,
        put(
          state.reports,
          from2,
          alter(valueAt(state.reports, from2, '654:9'), {
            own: after(x, valueAt(state.reports, from2, '654:36').own, job, ending),
          }),
        ),
      )
    }
  } else {
    learn(x, h, after(x, known(x, h), job, ending))
    state.replica = x.wrote(
      32,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, {
          cib: alter(state.replica.cluster.cib, { now: Math.max(state.replica.cluster.cib.now, ending.at) }),
        }),
      }),
    )
    const deed = Runs$({ kind: 'Runs', host: h, job })
    const mine = get(state.index.flying, deed) ?? emptySet<number>()
    const reprobe = mine.items.some(id => isReprobe(valueAt(state.steps, id, '661:52')))
    finish(x, mine)
    if (x.asked(33, size(mine) !== 0 && !failed(job, ending))) {
      followMigration(x, job, reprobe)
    }
    if (x.asked(34, has(keysOf(state.reloadable), from2))) {
      followReload(x, from2, job)
    }
    // its result is not recorded, so another transition would only repeat it
    if (!x.asked(35, job.task !== 'notify')) return
    if (x.asked(36, size(mine) === 0 || failed(job, ending) || isProbe(job) && ending.code !== job.expected)) {
      state.stale = x.wrote(37, true)
    }
  }
}

/** Updates `reloadable` after an operation. (spec/cluster/controller.mu:675) */
function followReload(x: ControllerWork, node: NodeId, job: Job): void {
  const { state } = x
  const instance = Instance$({ name: job.name, number: job.number })
  if (x.asked(38, job.task === 'reload-agent')) {
    state.reloadable = x.wrote(
      39,
      put(state.reloadable, node, without(valueAt(state.reloadable, node, '677:57'), setOf<Instance>([instance]))),
    )
  }
  if (x.asked(40, job.task === 'demote' && has(valueAt(state.reloadable, node, '679:45'), instance))) {
    state.stale = x.wrote(41, true)
  }
}

/**
 * After a successful operation: protects the second half of a migration from an abort, and ends the doubt about a resource once its
 * migrations or repeated probes are complete. (spec/cluster/controller.mu:684)
 */
function followMigration(x: ControllerWork, job: Job, reprobe: boolean): void {
  const { state } = x
  if (x.asked(42, job.task === 'migrate_to')) {
    state.lasting = x.wrote(43, union(state.lasting, arrivals(state.steps, job)))
  }
  if (!x.asked(44, reprobe || job.task === 'migrate_from')) return // it says nothing of other nodes
  const names = setOf<string>([job.name])
  // another node or instance is still in doubt
  if (!x.asked(
    45,
    !pairs(state.steps).some(
      ([id, s]) => concerns(s, names) && (isReprobe(s) || !reprobe && has(keysOf(state.routes), id))
    ),
  )) return
  if (x.asked(46, !state.stale)) {
    state.doubted = x.wrote(47, without(state.doubted, names))
  }
}

/**
 * Records that a node has been fenced: it is down and clean, and runs no resources.
 * (spec/cluster/controller.mu:694)
 */
function fencedAt(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  state.fenced = x.wrote(48, without(state.fenced, setOf<NodeId>([node])))
  if (!x.asked(49, has(keysOf(state.replica.cluster.hosts), node))) return // it has no part in this
  const h = valueAt(state.replica.cluster.hosts, node, '697:13')
  const alive = has(online(x), node)
  state.replica = x.wrote(
    50,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            h,
            down(itemAt(state.replica.cluster.cib.nodes, h, '699:42')),
            '699:5',
          ),
        }),
      }),
    }),
  )
  direct(x, h, Dismiss$({ kind: 'Dismiss' }))
  const over = setOf<number>(pairs(state.steps).filter(([id, s]) => s.begun && hostOf(s) === h).map(([id, s]) => id))
  if (x.asked(51, alive || size(over) === 0)) {
    state.stale = x.wrote(52, true)
  }
  finish(x, over)
  fence(x, dropKeys(state.fencing, setOf<NodeId>([node])))
  if (x.asked(53, node === self)) {
    x.emit(FencedAlive$({ kind: 'FencedAlive' }))
    x.emit(Drain$({ kind: 'Drain' }))
  }
}

/** Records that a node has been unfenced, and finishes that step. (spec/cluster/controller.mu:715) */
function unfencedAt(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  // nobody waits for it
  if (!x.asked(
    54,
    has(keysOf(state.fencing), node) &&
      valueAt(state.fencing, node, '716:36').action === 'on' &&
      has(keysOf(state.replica.cluster.hosts), node),
  )) return
  const h = valueAt(state.replica.cluster.hosts, node, '718:13')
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
  direct(x, h, MarkUnfenced$({ kind: 'MarkUnfenced' }))
  if (x.asked(55, node === self)) {
    state.own = x.wrote(56, unfenced(state.own))
  }
}

/**
 * Passes an operator's request to the fence scheduler. The scheduler is run to find the barred devices, because the current
 * transition may be missing or aborted. (spec/cluster/controller.mu:758)
 */
function orderFencing(x: ControllerWork, node: NodeId, action: string, origin: NodeId): void {
  const { state } = x
  const unusable = given(
    place(x),
    it =>
      it !== null
        ? barredOn(decided(state.replica.cluster.cib).work, it)
        : setOf<string>(state.replica.cluster.cib.resources.items.map(r => r.name)),
  )
  const request = alter(requestFor(x, valueAt(state.replica.cluster.hosts, node, '763:30'), action), {
    delay: 0,
    barred: unusable,
  })
  x.emit(FencingOrdered$({ kind: 'FencingOrdered', node, request, origin }))
}

/**
 * Clears the fail counts at once, and leaves the history to `eraseHistories`. For a group or clone, this covers all its primitives.
 * The resource need not be configured any more. (spec/cluster/controller.mu:769)
 */
function cleanUp(x: ControllerWork, resource: string, nodes: SortedSet<NodeId>): void {
  const { self, state } = x
  const cib = state.replica.cluster.cib
  const names = union(
    setOf<string>([resource]),
    setOf<string>(
      indices(cib.resources).items.filter(
        e => lineage(cib, e).items.some(p => itemAt(cib.resources, p, '776:46').name === resource)
      ).map(e => itemAt(cib.resources, e, '774:11').name),
    ),
  )
  for (const name2 of names.items) {
    if (x.asked(57, has(nodes, self))) {
      state.own = x.wrote(58, forgiven(state.own, name2))
    }
    for (const h of keepKeys(state.replica.cluster.hosts, nodes).values) {
      learn(x, h, forgiven(known(x, h), name2))
      direct(x, h, ForgiveFailures$({ kind: 'ForgiveFailures', name: name2 }))
    }
  }
  state.cleanups = x.wrote(
    59,
    merge(
      state.cleanups,
      mapOf<NodeId, SortedSet<string>>(
        nodes.items.map(n => [n, union(get(state.cleanups, n) ?? emptySet<string>(), names)] as const),
      ),
    ),
  )
  state.stale = x.wrote(60, true)
}

/**
 * Erases the history of cleaned resources, immediately before the transition that probes them. If it were erased earlier, an active
 * resource could be removed or changed in between, and would never be found. (spec/cluster/controller.mu:791)
 */
function eraseHistories(x: ControllerWork): void {
  const { self, state } = x
  const cib = state.replica.cluster.cib
  state.own = x.wrote(61, cleaned(state.own, get(state.cleanups, self) ?? emptySet<string>(), underDeadman(cib), cib))
  for (const [n, h] of pairs(keepKeys(state.replica.cluster.hosts, keysOf(state.cleanups)))) {
    direct(
      x,
      h,
      EraseHistories$({
        kind: 'EraseHistories',
        names: valueAt(state.cleanups, n, '795:39'),
        kept: spared(known(x, h), valueAt(state.cleanups, n, '795:75'), underDeadman(cib), cib),
      }),
    )
    learn(x, h, cleaned(known(x, h), valueAt(state.cleanups, n, '796:34'), underDeadman(cib), cib))
  }
  state.cleanups = x.wrote(62, keepKeys(state.cleanups, state.unheard))
}

/**
 * Starts or stops tracking whether the resources that depend on a ticket have stopped. `leaving`: it is revoked or on standby.
 * (spec/cluster/controller.mu:802)
 */
function watch(x: ControllerWork, ticket: string, leaving: boolean): void {
  const { state } = x
  if (!x.asked(63, leaving !== has(keysOf(state.vacant), ticket))) return // it is as it was
  state.vacant = x.wrote(
    64,
    leaving
      ? merge(state.vacant, mapOf<string, boolean>([[ticket, false]]))
      : dropKeys(state.vacant, setOf<string>([ticket])),
  )
  state.stale = x.wrote(65, true)
}

/**
 * Installs a new configuration, and carries the status over. Nodes may have been added or removed, so host indices may change.
 * (spec/cluster/controller.mu:841)
 */
function configureOfController(x: ControllerWork, given2: Cluster, changed: SortedSet<string>): void {
  const { self, state } = x
  state.own = x.wrote(66, outdated(state.own, changed))
  state.inherited = x.wrote(67, mapValues(state.inherited, (was, job) => was || has(changed, job.name)))
  const before2 = state.replica.cluster
  let cib: Cib = alter(given2.cib, {
    now: before2.cib.now,
    quorate: before2.cib.quorate,
    panics: before2.cib.panics,
    tickets: before2.cib.tickets,
  })
  for (const [n, h] of pairs(given2.hosts)) {
    if (x.asked(68, has(keysOf(before2.hosts), n))) {
      const old = itemAt(before2.cib.nodes, valueAt(before2.hosts, n, '853:36'), '853:19')
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          updated(alter(itemAt(cib.nodes, h, '854:33'), { peer: old.peer }), outdated(ownOf(old), changed)),
          '854:9',
        ),
      })
    } else if (x.asked(69, has(keysOf(state.reports), n))) {
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          present(itemAt(cib.nodes, h, '856:33'), valueAt(state.reports, n, '856:47').own),
          '856:9',
        ),
      })
    }
  }
  cib = alter(cib, { coordinator: get(given2.hosts, first(state.members) ?? self) })
  if (x.asked(70, !same(given2.hosts, before2.hosts))) {
    state.steps = x.wrote(
      71,
      carriedOver(
        state.steps,
        mapOf<number, number>(
          pairs(keepKeys(before2.hosts, keysOf(given2.hosts))).map(
            ([n2, h2]) => [h2, valueAt(given2.hosts, n2, '861:40')] as const
          ),
        ),
      ),
    )
    state.index = x.wrote(72, indexOf(state.steps))
  }
  if (x.asked(73, size(changed) !== 0)) {
    state.comparing = x.wrote(74, emptyMap<NodeId, Place>())
    state.reloadable = x.wrote(75, emptyMap<NodeId, SortedSet<Instance>>())
  }
  state.stale = x.wrote(76, true)
  state.replica = x.wrote(77, alter(state.replica, { cluster: alter(given2, { cib }) }))
}

/**
 * Passes the CIB's satellites to `cluster/remote-nodes`, and suspends transitions until it answers with `Proceed`.
 * (spec/cluster/controller.mu:878)
 */
function expect(x: ControllerWork, redefined: boolean): void {
  const { state } = x
  const satellites = satellitesOf(state.replica.cluster)
  if (!x.asked(78, size(satellites) !== 0 || size(state.remotes) !== 0)) return // the cluster has none
  const cib = state.replica.cluster.cib
  state.remotes = x.wrote(
    79,
    mapOf<number, NodeId>(pairs(keepKeys(state.replica.cluster.hosts, satellites)).map(([n, h]) => [h, n] as const)),
  )
  state.held = x.wrote(80, true)
  x.emit(Expecting$({
    kind: 'Expecting',
    satellites,
    unclean: setOf<NodeId>(
      pairs(state.remotes).filter(([h2, n2]) => !isClean(itemAt(cib.nodes, h2, '886:58'))).map(([h2, n2]) => n2),
    ),
    acting: quorum(x) || optionsOf(cib).policy === 'Ignore',
    wait: int(time(settings(x), 'satellite-grace', 20000) * 1, '888:13'),
    redefined,
  }))
}

/** Sends a command to a host if it is a satellite. (spec/cluster/controller.mu:894) */
function direct(x: ControllerWork, host: number, directive: Directive): void {
  const { state } = x
  if (x.asked(81, has(state.remotes, host))) {
    x.emit(Directed$({ kind: 'Directed', node: valueAt(state.remotes, host, '895:46'), directive }))
  }
}

/**
 * Sets the node's `shutdown` attribute, so that the scheduler stops its resources. A node that the CIB lacks can exit at once.
 * (spec/cluster/controller.mu:953)
 */
function retire(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  const h = get(state.replica.cluster.hosts, node)
  if (h === null) {
    if (x.asked(82, node === self)) {
      x.emit(Drain$({ kind: 'Drain' }))
    }
  } else {
    learn(x, h, marked(known(x, h), 'shutdown', flag(true)))
    state.stale = x.wrote(83, true)
    if (!x.asked(84, node === self)) return // another node shuts down
    state.own = x.wrote(85, marked(state.own, 'shutdown', flag(true)))
    x.arm(escalation, delay(patience(x), '961:9'))
  }
}

/**
 * Runs after each event in `Acting`: counts the event, and advances the transition as far as possible.
 * (spec/cluster/controller.mu:986)
 */
function go(x: ControllerWork): void {
  const { state } = x
  state.replica = x.wrote(
    86,
    alter(state.replica, {
      place: alter(state.replica.place, { index: int(state.replica.place.index + 1, '987:28') }),
    }),
  )
  advance(x)
  if (x.asked(87, !underWay(x) && (state.partial || idle(x) && state.vacant.values.some(done2 => !done2)))) {
    state.stale = x.wrote(88, true)
    advance(x)
  }
  if (x.asked(89, size(state.remotes) !== 0 && idle(x))) {
    x.emit(RemotesSettled$({ kind: 'RemotesSettled', nodes: without(online(x), state.members) }))
  }
  x.emit(RosterIs$({
    kind: 'RosterIs',
    roster: rosterOf(
      state.replica.cluster.cib,
      dropKeys(state.replica.cluster.hosts, toSet(valuesOf(state.remotes))),
      state.members,
    ),
  }))
}

/**
 * Replaces an aborted transition once its actions have ended, or at once if a ticket is lost. Then fires all steps that are ready.
 * Fencing in progress continues across transitions. (spec/cluster/controller.mu:1003)
 */
function advance(x: ControllerWork): void {
  const { config, state } = x
  if (!x.asked(90, !state.waits)) return // nodes may still come
  if (x.asked(91, state.stale)) {
    windDown(x)
  }
  if (!x.asked(92, !state.held)) return // satellites have yet to report
  if (x.asked(93, state.stale && config.reloads && !underWay(x))) {
    compareParameters(x)
  }
  if (x.asked(94, state.stale && (!underWay(x) && size(state.comparing) === 0 || overdue(state.replica.cluster.cib)))) {
    plan(x)
  }
  if (x.asked(95, state.stale)) {
    state.due = x.wrote(96, emptySet<number>())
    state.backlog = x.wrote(97, emptyMap<number, List<number>>())
  }
  if (!x.asked(98, !state.stale)) return // actions are in flight
  for (const h of keysOf(state.backlog).items) {
    refill(x, h)
  }
  let next: List<number> = takeReady(x)
  for (let turn = 0; x.asked(99, size(next) !== 0); turn++) {
    round(turn, 100000, '1016:5')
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
        ([n, h2]) => [n, requestFor(x, h2, valueAt(actions, h2, '1021:30'))] as const
      ),
    ),
  )
}

/**
 * The steps that can fire now. The result equals `ready(steps)`, but all steps are scanned only if none has begun.
 * (spec/cluster/controller.mu:1025)
 */
function takeReady(x: ControllerWork): List<number> {
  const { state } = x
  const next = new List<number>(
    pairs(keepKeys(state.steps, union(state.due, state.index.releases))).filter(
      ([id, s]) => isUnblocked(state.steps, s)
    ).map(([id, s]) => id),
  )
  state.due = x.wrote(100, emptySet<number>())
  if (x.asked(
    101,
    size(next) !== 0 ||
      size(state.index.flying) !== 0 ||
      state.index.fences.items.some(id2 => valueAt(state.steps, id2, '1028:71').begun),
  )) {
    return next
  }
  return ready(state.steps)
}

/** Fires a step, or queues it if it needs a slot in a full window. (spec/cluster/controller.mu:1036) */
function admit(x: ControllerWork, id: number): void {
  const { state } = x
  const h = windowOf(valueAt(state.steps, id, '1037:20').deed)
  matched: {
    if (h !== null) {
      if (x.asked(102, isFull(x, h))) {
        state.backlog = x.wrote(103, put(state.backlog, h, append(get(state.backlog, h) ?? List.of<number>(), id)))
        break matched
      }
    }
    {
      fire(x, id)
      break matched
    }
  }
}

/** Fires a host's queued steps while its window has free slots. (spec/cluster/controller.mu:1043) */
function refill(x: ControllerWork, host: number): void {
  const { state } = x
  let rest: List<number> = valueAt(state.backlog, host, '1044:16')
  const limit = size(valueAt(state.backlog, host, '1045:54'))
  for (let turn = 0; x.asked(104, size(rest) !== 0 && !isFull(x, host)); turn++) {
    round(turn, limit, '1045:5')
    if (x.asked(
      105,
      has(state.steps, itemAt(rest, 0, '1047:10')) &&
        !valueAt(state.steps, itemAt(rest, 0, '1047:41'), '1047:35').begun,
    )) {
      fire(x, itemAt(rest, 0, '1047:63'))
    }
    rest = drop(rest, 1)
  }
  state.backlog = x.wrote(
    106,
    size(rest) === 0
      ? dropKeys(state.backlog, setOf<number>([host]))
      : merge(state.backlog, mapOf<number, List<number>>([[host, rest]])),
  )
}

/** Removes finished steps, and marks their successors as `due`. (spec/cluster/controller.mu:1054) */
function finish(x: ControllerWork, over: SortedSet<number>): void {
  const { state } = x
  for (const id of over.items) {
    state.due = x.wrote(107, union(state.due, get(state.index.followers, id) ?? emptySet<number>()))
    state.index = x.wrote(108, withoutStep(state.index, id, valueAt(state.steps, id, '1057:39')))
    state.steps = x.wrote(109, dropKeys(state.steps, setOf<number>([id])))
  }
}

/** Fires the `lasting` steps of an aborted transition. (spec/cluster/controller.mu:1065) */
function windDown(x: ControllerWork): void {
  for (let turn = 0; x.asked(110, size(unblockedLasting(x)) !== 0); turn++) {
    round(turn, 10000, '1066:5')
    for (const id of unblockedLasting(x).items) {
      fire(x, id)
    }
  }
}

/**
 * Asks each member that runs resources with outdated parameters which of them can reload. The next transition waits for the answers.
 * (spec/cluster/controller.mu:1072)
 */
function compareParameters(x: ControllerWork): void {
  const { self, state } = x
  for (const [n, h] of pairs(
    dropKeys(
      dropKeys(keepKeys(state.replica.cluster.hosts, state.members), keysOf(state.reloadable)),
      keysOf(state.comparing),
    ),
  )) {
    const instances = outdatedOn(itemAt(state.replica.cluster.cib.nodes, h, '1074:34'))
    if (x.asked(111, size(instances) !== 0)) {
      state.comparing = x.wrote(112, put(state.comparing, n, state.replica.place))
      if (x.asked(113, n === self)) {
        x.emit(CompareParameters$({ kind: 'CompareParameters', place: state.replica.place, instances }))
      }
    }
  }
}

/**
 * Passes the set of required fencing to the fence scheduler if it has changed.
 * (spec/cluster/controller.mu:1083)
 */
function fence(x: ControllerWork, requests: SortedMap<NodeId, Request>): void {
  const { state } = x
  if (!x.asked(114, !same(requests, state.fencing))) return // it goes on
  state.fencing = x.wrote(115, requests)
  x.emit(FencingNeeded$({ kind: 'FencingNeeded', requests }))
}

/**
 * Runs the scheduler, and installs its graph as the current transition, with the additional orderings and probes that
 * `cluster/steps`, `cluster/ticket-loss`, `cluster/remote-grace` and `cluster/migration` require. If actions are still in flight,
 * a ticket has been lost, and only the urgent steps are taken. (spec/cluster/controller.mu:1092)
 */
function plan(x: ControllerWork): void {
  const { state } = x
  state.partial = x.wrote(116, underWay(x))
  if (x.asked(117, size(state.cleanups) !== 0 && !state.partial)) {
    eraseHistories(x)
  }
  const cluster = attributed(state.replica.cluster, state.attributes)
  const away = toSet(valuesOf(keepKeys(cluster.hosts, state.unheard)))
  let cib: Cib = withSafeMigrations(asLastHeard(cluster.cib, away))
  for (const [n, h] of pairs(keepKeys(cluster.hosts, keysOf(state.reloadable)))) {
    cib = alter(cib, {
      nodes: replaceAt(
        cib.nodes,
        h,
        withReloads(itemAt(cib.nodes, h, '1099:35'), valueAt(state.reloadable, n, '1099:49')),
        '1099:7',
      ),
    })
  }
  state.stale = x.wrote(118, false)
  const transition = decided(state.partial ? assumingActive(cib) : cib)
  const probing = promotingAfterProbes(canonicalSteps(transition))
  const all = afterOpposites(probing, cib)
  state.steps = x.wrote(
    119,
    state.partial ? urgentSteps(all, state.steps, cib) : withoutDoubtfulStarts(all, transition.work),
  )
  if (x.asked(120, size(away) !== 0)) {
    state.steps = x.wrote(121, independentOf(state.steps, transition.work, away))
  }
  if (x.asked(122, size(state.doubted) !== 0)) {
    state.doubted = x.wrote(123, intersect(state.doubted, setOf<string>(cib.resources.items.map(r => r.name))))
  }
  if (x.asked(124, !state.partial)) {
    state.steps = x.wrote(125, withReprobes(state.steps, transition.work, state.doubted))
  }
  state.exposed = x.wrote(126, size(state.doubted) !== 0 && hasUnfenced(all, transition.work))
  state.index = x.wrote(127, indexOf(state.steps))
  state.due = x.wrote(128, keysOf(state.steps))
  state.backlog = x.wrote(129, emptyMap<number, List<number>>())
  state.routes = x.wrote(130, routesOf(state.steps, transition.work))
  state.lasting = x.wrote(131, unabortable(state.steps, transition.work))
  state.delays = x.wrote(
    132,
    mapOf<number, number>(
      transition.work.actions.items.filter(a => a.delay > 0).map(a => [a.host ?? 0, a.delay] as const),
    ),
  )
  for (const [ticket, done2] of pairs(state.vacant)) {
    state.vacant = x.wrote(133, put(state.vacant, ticket, !state.partial && vacated(transition.work, all, ticket)))
    if (x.asked(134, valueAt(state.vacant, ticket, '1118:10') && !done2)) {
      x.emit(TicketStopped$({ kind: 'TicketStopped', ticket }))
    }
  }
  if (x.asked(135, handsOver(transition.work, state.steps))) {
    state.partial = x.wrote(136, true)
  }
  const h2 = place(x)
  if (h2 === null) {
    state.barred = x.wrote(137, setOf<string>(cib.resources.items.map(r2 => r2.name)))
    if (x.asked(138, size(state.remotes) !== 0)) {
      x.emit(Planned$({ kind: 'Planned', transition, host: -1, cluster }))
    }
  } else {
    state.barred = x.wrote(139, barredOn(transition.work, h2))
    x.emit(Planned$({ kind: 'Planned', transition, host: h2, cluster }))
  }
}

/**
 * Begins a step. Every member records it in the replica, and only the node concerned executes it. Operations and fencing stay in
 * `steps` until their result is delivered; all other steps finish at once. (spec/cluster/controller.mu:1149)
 */
function fire(x: ControllerWork, id: number): void {
  const { state } = x
  const step = valueAt(state.steps, id, '1150:16')
  const unreachable: boolean = given(
    step.deed,
    it =>
      it.kind === 'Runs'
        ? has(state.remotes, it.host) && !isOnline(itemAt(state.replica.cluster.cib.nodes, it.host, '1152:51'))
        : false,
  )
  if (x.asked(140, hostOf(step) === null || unreachable)) {
    finish(x, setOf<number>([id]))
    if (!x.asked(141, !unreachable)) return // an aborted transition notifies a satellite that was lost meanwhile
  } else {
    state.steps = x.wrote(142, put(state.steps, id, alter(valueAt(state.steps, id, '1159:7'), { begun: true })))
    state.index = x.wrote(143, withBegun(state.index, id, step.deed))
  }
  const it2 = step.deed
  matched: {
    if (it2.kind === 'Runs') {
      const { host: h, job } = it2
      abandonMonitors(x, h, job)
      learn(x, h, initiated(x, known(x, h), id, job))
      if (x.asked(144, has(state.remotes, h))) {
        direct(x, h, BeginJob$({ kind: 'BeginJob', job, action: step.action, fatal: isStartFailureFatal(x) }))
      }
      if (x.asked(145, has(state.routes, id))) {
        state.doubted = x.wrote(146, union(state.doubted, setOf<string>([job.name])))
      }
      for (const [n, report] of pairs(state.reports)) {
        if (x.asked(147, size(report.unprobed) !== 0 && get(state.replica.cluster.hosts, n) === h)) {
          state.reports = x.wrote(
            148,
            put(
              state.reports,
              n,
              alter(valueAt(state.reports, n, '1172:13'), {
                unprobed: only(report.unprobed, j => !sameResource(j, job)),
              }),
            ),
          )
        }
      }
      if (!x.asked(149, h === place(x))) return // another node runs it
      state.own = x.wrote(150, initiated(x, state.own, id, job))
      state.inherited = x.wrote(
        151,
        dropKeys(state.inherited, only(keysOf(state.inherited), j2 => sameResource(j2, job))),
      )
      x.emit(Execute$({ kind: 'Execute', job, action: step.action }))
      break matched
    }
    if (it2.kind === 'Ends') {
      const { host: h2, job: job2 } = it2
      learn(x, h2, unwatched(known(x, h2), job2))
      direct(x, h2, CancelJob$({ kind: 'CancelJob', job: job2 }))
      if (!x.asked(152, h2 === place(x))) return // another node cancels it
      state.own = x.wrote(153, unwatched(state.own, job2))
      x.emit(CancelRecurring$({ kind: 'CancelRecurring', job: job2 }))
      break matched
    }
    if (it2.kind === 'Forgives') {
      const { host: h3, name: name2 } = it2
      if (x.asked(154, !same(forgiven(known(x, h3), name2), known(x, h3)))) {
        state.partial = x.wrote(155, true)
      }
      learn(x, h3, forgiven(known(x, h3), name2))
      direct(x, h3, ForgiveFailures$({ kind: 'ForgiveFailures', name: name2 }))
      if (x.asked(156, h3 === place(x))) {
        state.own = x.wrote(157, forgiven(state.own, name2))
      }
      break matched
    }
    if (it2.kind === 'Forgets') {
      const { host: h4, name: name3 } = it2
      learn(x, h4, forgotten(known(x, h4), name3))
      direct(x, h4, ForgetHistory$({ kind: 'ForgetHistory', name: name3 }))
      if (x.asked(158, h4 === place(x))) {
        state.own = x.wrote(159, forgotten(state.own, name3))
      }
      break matched
    }
    if (it2.kind === 'Releases') {
      const { host: h5 } = it2
      if (x.asked(160, state.exposed)) {
        if (x.asked(161, h5 === place(x))) {
          x.emit(ShutdownEscalated$({ kind: 'ShutdownEscalated' }))
          x.emit(Drain$({ kind: 'Drain' }))
        }
        break matched
      }
    }
    if (it2.kind === 'Releases') {
      const { host: h6 } = it2
      state.replica = x.wrote(
        162,
        alter(state.replica, {
          cluster: alter(state.replica.cluster, {
            cib: alter(state.replica.cluster.cib, {
              nodes: replaceAt(
                state.replica.cluster.cib.nodes,
                h6,
                departed(itemAt(state.replica.cluster.cib.nodes, h6, '1205:50')),
                '1205:9',
              ),
            }),
          }),
        }),
      )
      direct(x, h6, Dismiss$({ kind: 'Dismiss' }))
      if (!x.asked(163, h6 === place(x))) return // another node leaves
      state.released = x.wrote(164, true)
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

/**
 * Finishes the steps of the monitors that `job` cancels, because they will have no result. One graph can have both if the scheduler
 * has matched two instances of an anonymous clone to the same resource on a node.
 * (spec/cluster/controller.mu:1218)
 */
function abandonMonitors(x: ControllerWork, host: number, job: Job): void {
  const { state } = x
  // no monitor is pending
  if (!x.asked(
    165,
    cancelsMonitors(job) && outcomesOf(known(x, host), job).items.some(o => o.status === -1 && o.interval > 0),
  )) return
  for (const [deed, ids] of pairs(state.index.flying)) {
    matched: {
      if (deed.kind === 'Runs') {
        const { host: h, job: other } = deed
        if (x.asked(166, h === host && other.interval > 0 && sameResource(other, job))) {
          finish(x, ids)
          state.partial = x.wrote(167, true)
          break matched
        }
      }
      {
        break matched
      }
    }
  }
}

/** This node's host index, if the CIB lists it. (spec/cluster/controller.mu:444) */
function place({ self, state }: ControllerReading): number | null {
  return get(state.replica.cluster.hosts, self)
}

/** The ring counts as quorate only if every member has reported quorum. (spec/cluster/controller.mu:446) */
function quorum({ state }: ControllerReading): boolean {
  return subset(state.members, keysOf(state.reports)) && state.reports.values.every(report => report.quorate)
}

/**
 * The last transition is complete and no other is due, like Pacemaker's S_IDLE.
 * (spec/cluster/controller.mu:448)
 */
function idle({ state }: ControllerReading): boolean {
  return state.phase === 'Acting' &&
    !state.stale &&
    !state.partial &&
    !state.waits &&
    !state.held &&
    size(state.unheard) === 0 &&
    size(state.steps) === 0
}

/** The cluster properties. (spec/cluster/controller.mu:451) */
function settings({ state }: ControllerReading): SortedMap<string, Value> {
  return merged(state.replica.cluster.cib.settings, nobody)
}

/** A node's history after the result of an operation. (spec/cluster/controller.mu:453) */
function after(x: ControllerReading, before2: Own, job: Job, ending: Ending): Own {
  return ended(before2, job, ending, isStartFailureFatal(x))
}

/** spec/cluster/controller.mu:454 */
function isStartFailureFatal(x: ControllerReading): boolean {
  return truth(settings(x), 'start-failure-is-fatal', true)
}

/**
 * Clears the fields of a report that `begin` has consumed. The history of a member that is not `listed` in the CIB is retained,
 * because the member may be added later. (spec/cluster/controller.mu:595)
 */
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

/** A host's history in the replica. (spec/cluster/controller.mu:644) */
function known({ state }: ControllerReading, host: number): Own {
  return ownOf(itemAt(state.replica.cluster.cib.nodes, host, '644:36'))
}

/** The members and the online satellites. (spec/cluster/controller.mu:875) */
function online({ state }: ControllerReading): SortedSet<NodeId> {
  return union(
    state.members,
    setOf<NodeId>(
      pairs(state.remotes).filter(([h, n]) => isOnline(itemAt(state.replica.cluster.cib.nodes, h, '875:77'))).map(
        ([h, n]) => n
      ),
    ),
  )
}

/** The `shutdown-escalation` property. (spec/cluster/controller.mu:945) */
function patience(x: ControllerReading): number {
  return int(time(settings(x), 'shutdown-escalation', 1200000) * 1, '945:29')
}

/**
 * Whether an operation is in flight, from this transition or, as a pending entry in a history, from an earlier one.
 * (spec/cluster/controller.mu:999)
 */
function underWay({ state }: ControllerReading): boolean {
  return size(state.index.flying) !== 0 || state.replica.cluster.cib.nodes.items.some(node => busy(node))
}

/** spec/cluster/controller.mu:1034 */
function isFull({ config, state }: ControllerReading, host: number): boolean {
  return (get(state.index.load, host) ?? 0) >= config.window
}

/** spec/cluster/controller.mu:1062 */
function unblockedLasting({ state }: ControllerReading): SortedSet<number> {
  return only(
    state.lasting,
    id => has(state.steps, id) &&
      !valueAt(state.steps, id, '1063:54').begun &&
      !valueAt(state.steps, id, '1063:86').after.items.some(other => has(state.steps, other)),
  )
}

/** spec/cluster/controller.mu:1133 */
function requestFor(x: ControllerReading, host: number, action: string): Request {
  const { state } = x
  return Request$({
    name: itemAt(state.replica.cluster.cib.nodes, host, '1135:13').name,
    action,
    timeout: time(settings(x), 'fencing-timeout', time(settings(x), 'stonith-timeout', 60000)),
    delay: action === 'on' ? 0 : int(1000 * (get(state.delays, host) ?? 0), '1138:44'),
    barred: state.barred,
    succeeded: emptySet<Call>(),
  })
}

/** A history with the operation of step `id` recorded as pending. (spec/cluster/controller.mu:1144) */
function initiated({ state }: ControllerReading, before2: Own, id: number, job: Job): Own {
  return has(state.routes, id)
    ? routed(begun(before2, job), job, valueAt(state.routes, id, '1145:58'), state.replica.cluster.cib)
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
  /* 0 */ { kind: 'assign', file, line: 473, column: 5, text: 'become Waiting', field: 'phase' },
  /* 1 */ { kind: 'assign', file, line: 474, column: 5, text: 'reports := {}', field: 'reports' },
  /* 2 */ { kind: 'assign', file, line: 475, column: 5, text: 'doubts := {}', field: 'doubts' },
  /* 3 */ { kind: 'when', file, line: 490, column: 10, text: 'members != {}', reason: 'the ring has ended' },
  /* 4 */ { kind: 'if', file, line: 493, column: 8, text: 'since == 0 and size(members) > 1' },
  /* 5 */ { kind: 'assign', file, line: 493, column: 43, text: 'since := ring.seq', field: 'since' },
  /* 6 */ { kind: 'assign', file, line: 494, column: 5, text: 'seen := seen + { n: ring.seq for n in members }', field: 'seen' },
  /* 7 */ { kind: 'assign', file, line: 496, column: 7, text: 'replica.cluster.cib.nodes[h] := down(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 8 */ { kind: 'assign', file, line: 498, column: 5, text: 'fenced := {}', field: 'fenced' },
  /* 9 */ { kind: 'if', file, line: 518, column: 8, text: 'doubted != {}' },
  /* 10 */ { kind: 'if', file, line: 526, column: 10, text: 'changed or not isConfigured(job, replica.cluster.cib)' },
  /* 11 */ { kind: 'assign', file, line: 527, column: 9, text: 'inherited := inherited - { job }', field: 'inherited' },
  /* 12 */ { kind: 'assign', file, line: 528, column: 9, text: 'own := outdated(begun(own, job), { job.name })', field: 'own' },
  /* 13 */ { kind: 'assign', file, line: 562, column: 5, text: 'become Acting', field: 'phase' },
  /* 14 */ { kind: 'if', file, line: 565, column: 10, text: 'n in members' },
  /* 15 */ { kind: 'assign', file, line: 569, column: 9, text: 'seen[n] := max([get(r.seen, n) ?? 0 for _, r in reports])', field: 'seen' },
  /* 16 */ { kind: 'assign', file, line: 577, column: 5, text: 'asOf := seen', field: 'asOf' },
  /* 17 */ { kind: 'assign', file, line: 578, column: 5, text: 'cleanups := { n: r.cleanups for n, r in reports where r.cleanups != {} }', field: 'cleanups' },
  /* 18 */ { kind: 'assign', file, line: 579, column: 5, text: 'doubted := doubts', field: 'doubted' },
  /* 19 */ { kind: 'assign', file, line: 580, column: 5, text: 'doubts := {}', field: 'doubts' },
  /* 20 */ { kind: 'assign', file, line: 584, column: 5, text: 'replica := Replica(place: Place(ring: ring, index: 0), cluster: replica.cluster with { cib: cib })', field: 'replica' },
  /* 21 */ { kind: 'assign', file, line: 586, column: 5, text: 'waits := (forall _, r in reports: r.fresh) and not ringNodesOf(replica.cluster) subset members', field: 'waits' },
  /* 22 */ { kind: 'if', file, line: 587, column: 8, text: 'waits' },
  /* 23 */ { kind: 'assign', file, line: 587, column: 36, text: 'fresh := false', field: 'fresh' },
  /* 24 */ { kind: 'assign', file, line: 588, column: 5, text: 'reports := { n: spent(r, n in keys(replica.cluster.hosts)) for n, r in reports }', field: 'reports' },
  /* 25 */ { kind: 'assign', file, line: 607, column: 5, text: 'replica.cluster.cib.quorate := quorum()', field: 'replica' },
  /* 26 */ { kind: 'if', file, line: 608, column: 8, text: 'quorum()' },
  /* 27 */ { kind: 'assign', file, line: 608, column: 19, text: 'replica.cluster.cib.panics := true', field: 'replica' },
  /* 28 */ { kind: 'assign', file, line: 609, column: 5, text: 'stale := true', field: 'stale' },
  /* 29 */ { kind: 'assign', file, line: 647, column: 5, text: 'replica.cluster.cib.nodes[host] := updated(replica.cluster.cib.nodes[host], now)', field: 'replica' },
  /* 30 */ { kind: 'if', file, line: 653, column: 18, text: 'from in keys(reports)' },
  /* 31 */ { kind: 'assign', file, line: 654, column: 9, text: 'reports[from].own := after(reports[from].own, job, ending)', field: 'reports' },
  /* 32 */ { kind: 'assign', file, line: 658, column: 9, text: 'replica.cluster.cib.now := max(replica.cluster.cib.now, ending.at)', field: 'replica' },
  /* 33 */ { kind: 'if', file, line: 663, column: 12, text: 'mine != {} and not failed(job, ending)' },
  /* 34 */ { kind: 'if', file, line: 664, column: 12, text: 'from in keys(reloadable)' },
  /* 35 */ { kind: 'when', file, line: 665, column: 14, text: 'job.task != "notify"', reason: 'its result is not recorded, so another transition would only repeat it' },
  /* 36 */ { kind: 'if', file, line: 667, column: 12, text: 'mine == {} or failed(job, ending) or isProbe(job) and ending.code != job.expected' },
  /* 37 */ { kind: 'assign', file, line: 668, column: 11, text: 'stale := true', field: 'stale' },
  /* 38 */ { kind: 'if', file, line: 677, column: 8, text: 'job.task == "reload-agent"' },
  /* 39 */ { kind: 'assign', file, line: 677, column: 37, text: 'reloadable[node] := reloadable[node] - { instance }', field: 'reloadable' },
  /* 40 */ { kind: 'if', file, line: 679, column: 8, text: 'job.task == "demote" and instance in reloadable[node]' },
  /* 41 */ { kind: 'assign', file, line: 679, column: 64, text: 'stale := true', field: 'stale' },
  /* 42 */ { kind: 'if', file, line: 685, column: 8, text: 'job.task == "migrate_to"' },
  /* 43 */ { kind: 'assign', file, line: 685, column: 35, text: 'lasting := lasting + arrivals(steps, job)', field: 'lasting' },
  /* 44 */ { kind: 'when', file, line: 686, column: 10, text: 'reprobe or job.task == "migrate_from"', reason: 'it says nothing of other nodes' },
  /* 45 */ { kind: 'when', file, line: 688, column: 10, text: 'no id, s in steps: concerns(s, names) and (isReprobe(s) or not reprobe and id in keys(routes))', reason: 'another node or instance is still in doubt' },
  /* 46 */ { kind: 'if', file, line: 690, column: 8, text: 'not stale' },
  /* 47 */ { kind: 'assign', file, line: 690, column: 20, text: 'doubted := doubted - names', field: 'doubted' },
  /* 48 */ { kind: 'assign', file, line: 695, column: 5, text: 'fenced := fenced - { node }', field: 'fenced' },
  /* 49 */ { kind: 'when', file, line: 696, column: 10, text: 'node in keys(replica.cluster.hosts)', reason: 'it has no part in this' },
  /* 50 */ { kind: 'assign', file, line: 699, column: 5, text: 'replica.cluster.cib.nodes[h] := down(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 51 */ { kind: 'if', file, line: 703, column: 8, text: 'alive or over == {}' },
  /* 52 */ { kind: 'assign', file, line: 703, column: 30, text: 'stale := true', field: 'stale' },
  /* 53 */ { kind: 'if', file, line: 708, column: 8, text: 'node == self' },
  /* 54 */ { kind: 'when', file, line: 716, column: 10, text: 'node in keys(fencing) and fencing[node].action == "on" and node in keys(replica.cluster.hosts)', reason: 'nobody waits for it' },
  /* 55 */ { kind: 'if', file, line: 723, column: 8, text: 'node == self' },
  /* 56 */ { kind: 'assign', file, line: 723, column: 23, text: 'own := unfenced(own)', field: 'own' },
  /* 57 */ { kind: 'if', file, line: 779, column: 10, text: 'self in nodes' },
  /* 58 */ { kind: 'assign', file, line: 779, column: 26, text: 'own := forgiven(own, name)', field: 'own' },
  /* 59 */ { kind: 'assign', file, line: 785, column: 5, text: 'cleanups := cleanups + { n: (get(cleanups, n) ?? {}) + names for n in nodes }', field: 'cleanups' },
  /* 60 */ { kind: 'assign', file, line: 786, column: 5, text: 'stale := true', field: 'stale' },
  /* 61 */ { kind: 'assign', file, line: 793, column: 5, text: 'own := cleaned(own, get(cleanups, self) ?? {}, underDeadman(cib), cib)', field: 'own' },
  /* 62 */ { kind: 'assign', file, line: 798, column: 5, text: 'cleanups := cleanups & unheard', field: 'cleanups' },
  /* 63 */ { kind: 'when', file, line: 803, column: 10, text: 'leaving != (ticket in keys(vacant))', reason: 'it is as it was' },
  /* 64 */ { kind: 'assign', file, line: 804, column: 5, text: 'vacant := if leaving then vacant + { ticket: false } else vacant - { ticket }', field: 'vacant' },
  /* 65 */ { kind: 'assign', file, line: 805, column: 5, text: 'stale := true', field: 'stale' },
  /* 66 */ { kind: 'assign', file, line: 842, column: 5, text: 'own := outdated(own, changed)', field: 'own' },
  /* 67 */ { kind: 'assign', file, line: 843, column: 5, text: 'inherited := { job: was or job.name in changed for job, was in inherited }', field: 'inherited' },
  /* 68 */ { kind: 'if', file, line: 852, column: 10, text: 'n in keys(before.hosts)' },
  /* 69 */ { kind: 'if', file, line: 855, column: 17, text: 'n in keys(reports)' },
  /* 70 */ { kind: 'if', file, line: 860, column: 8, text: 'given.hosts != before.hosts' },
  /* 71 */ { kind: 'assign', file, line: 861, column: 7, text: 'steps := carriedOver(steps, { h: given.hosts[n] for n, h in before.hosts & keys(given.hosts) })', field: 'steps' },
  /* 72 */ { kind: 'assign', file, line: 862, column: 7, text: 'index := indexOf(steps)', field: 'index' },
  /* 73 */ { kind: 'if', file, line: 864, column: 8, text: 'changed != {}' },
  /* 74 */ { kind: 'assign', file, line: 865, column: 7, text: 'comparing := {}', field: 'comparing' },
  /* 75 */ { kind: 'assign', file, line: 866, column: 7, text: 'reloadable := {}', field: 'reloadable' },
  /* 76 */ { kind: 'assign', file, line: 868, column: 5, text: 'stale := true', field: 'stale' },
  /* 77 */ { kind: 'assign', file, line: 869, column: 5, text: 'replica.cluster := given with { cib: cib }', field: 'replica' },
  /* 78 */ { kind: 'when', file, line: 880, column: 10, text: 'satellites != {} or remotes != {}', reason: 'the cluster has none' },
  /* 79 */ { kind: 'assign', file, line: 882, column: 5, text: 'remotes := { h: n for n, h in replica.cluster.hosts & satellites }', field: 'remotes' },
  /* 80 */ { kind: 'assign', file, line: 883, column: 5, text: 'held := true', field: 'held' },
  /* 81 */ { kind: 'if', file, line: 895, column: 8, text: 'host in remotes' },
  /* 82 */ { kind: 'if', file, line: 955, column: 18, text: 'node == self' },
  /* 83 */ { kind: 'assign', file, line: 958, column: 9, text: 'stale := true', field: 'stale' },
  /* 84 */ { kind: 'when', file, line: 959, column: 14, text: 'node == self', reason: 'another node shuts down' },
  /* 85 */ { kind: 'assign', file, line: 960, column: 9, text: 'own := marked(own, "shutdown", Some(flag(true)))', field: 'own' },
  /* 86 */ { kind: 'assign', file, line: 987, column: 5, text: 'replica.place.index := replica.place.index + 1', field: 'replica' },
  /* 87 */ { kind: 'if', file, line: 990, column: 8, text: 'not underWay() and (partial or idle() and exists _, done in vacant: not done)' },
  /* 88 */ { kind: 'assign', file, line: 991, column: 7, text: 'stale := true', field: 'stale' },
  /* 89 */ { kind: 'if', file, line: 994, column: 8, text: 'remotes != {} and idle()' },
  /* 90 */ { kind: 'when', file, line: 1004, column: 10, text: 'not waits', reason: 'nodes may still come' },
  /* 91 */ { kind: 'if', file, line: 1005, column: 8, text: 'stale' },
  /* 92 */ { kind: 'when', file, line: 1006, column: 10, text: 'not held', reason: 'satellites have yet to report' },
  /* 93 */ { kind: 'if', file, line: 1007, column: 8, text: 'stale and config.reloads and not underWay()' },
  /* 94 */ { kind: 'if', file, line: 1008, column: 8, text: 'stale and (not underWay() and comparing == {} or overdue(replica.cluster.cib))' },
  /* 95 */ { kind: 'if', file, line: 1009, column: 8, text: 'stale' },
  /* 96 */ { kind: 'assign', file, line: 1010, column: 7, text: 'due := {}', field: 'due' },
  /* 97 */ { kind: 'assign', file, line: 1011, column: 7, text: 'backlog := {}', field: 'backlog' },
  /* 98 */ { kind: 'when', file, line: 1013, column: 10, text: 'not stale', reason: 'actions are in flight' },
  /* 99 */ { kind: 'while', file, line: 1016, column: 11, text: 'next != []' },
  /* 100 */ { kind: 'assign', file, line: 1027, column: 5, text: 'due := {}', field: 'due' },
  /* 101 */ { kind: 'if', file, line: 1028, column: 8, text: 'next != [] or index.flying != {} or exists id in index.fences: steps[id].begun' },
  /* 102 */ { kind: 'where', file, line: 1038, column: 21, text: 'isFull(h)' },
  /* 103 */ { kind: 'assign', file, line: 1038, column: 34, text: 'backlog[h] := append(get(backlog, h) ?? [], id)', field: 'backlog' },
  /* 104 */ { kind: 'while', file, line: 1045, column: 11, text: 'rest != [] and not isFull(host)' },
  /* 105 */ { kind: 'if', file, line: 1047, column: 10, text: 'rest[0] in steps and not steps[rest[0]].begun' },
  /* 106 */ { kind: 'assign', file, line: 1050, column: 5, text: 'backlog := if rest == [] then backlog - { host } else backlog + { host: rest }', field: 'backlog' },
  /* 107 */ { kind: 'assign', file, line: 1056, column: 7, text: 'due := due + (get(index.followers, id) ?? {})', field: 'due' },
  /* 108 */ { kind: 'assign', file, line: 1057, column: 7, text: 'index := withoutStep(index, id, steps[id])', field: 'index' },
  /* 109 */ { kind: 'assign', file, line: 1058, column: 7, text: 'steps := steps - { id }', field: 'steps' },
  /* 110 */ { kind: 'while', file, line: 1066, column: 11, text: 'unblockedLasting() != {}' },
  /* 111 */ { kind: 'if', file, line: 1075, column: 10, text: 'instances != {}' },
  /* 112 */ { kind: 'assign', file, line: 1076, column: 9, text: 'comparing[n] := replica.place', field: 'comparing' },
  /* 113 */ { kind: 'if', file, line: 1077, column: 12, text: 'n == self' },
  /* 114 */ { kind: 'when', file, line: 1084, column: 10, text: 'requests != fencing', reason: 'it goes on' },
  /* 115 */ { kind: 'assign', file, line: 1085, column: 5, text: 'fencing := requests', field: 'fencing' },
  /* 116 */ { kind: 'assign', file, line: 1093, column: 5, text: 'partial := underWay()', field: 'partial' },
  /* 117 */ { kind: 'if', file, line: 1094, column: 8, text: 'cleanups != {} and not partial' },
  /* 118 */ { kind: 'assign', file, line: 1101, column: 5, text: 'stale := false', field: 'stale' },
  /* 119 */ { kind: 'assign', file, line: 1105, column: 5, text: 'steps := if partial then urgentSteps(all, steps, cib) else withoutDoubtfulStarts(all, transition.work)', field: 'steps' },
  /* 120 */ { kind: 'if', file, line: 1106, column: 8, text: 'away != {}' },
  /* 121 */ { kind: 'assign', file, line: 1106, column: 21, text: 'steps := independentOf(steps, transition.work, away)', field: 'steps' },
  /* 122 */ { kind: 'if', file, line: 1107, column: 8, text: 'doubted != {}' },
  /* 123 */ { kind: 'assign', file, line: 1107, column: 24, text: 'doubted := doubted & { r.name for r in cib.resources }', field: 'doubted' },
  /* 124 */ { kind: 'if', file, line: 1108, column: 8, text: 'not partial' },
  /* 125 */ { kind: 'assign', file, line: 1108, column: 22, text: 'steps := withReprobes(steps, transition.work, doubted)', field: 'steps' },
  /* 126 */ { kind: 'assign', file, line: 1109, column: 5, text: 'exposed := doubted != {} and hasUnfenced(all, transition.work)', field: 'exposed' },
  /* 127 */ { kind: 'assign', file, line: 1110, column: 5, text: 'index := indexOf(steps)', field: 'index' },
  /* 128 */ { kind: 'assign', file, line: 1111, column: 5, text: 'due := keys(steps)', field: 'due' },
  /* 129 */ { kind: 'assign', file, line: 1112, column: 5, text: 'backlog := {}', field: 'backlog' },
  /* 130 */ { kind: 'assign', file, line: 1113, column: 5, text: 'routes := routesOf(steps, transition.work)', field: 'routes' },
  /* 131 */ { kind: 'assign', file, line: 1114, column: 5, text: 'lasting := unabortable(steps, transition.work)', field: 'lasting' },
  /* 132 */ { kind: 'assign', file, line: 1115, column: 5, text: 'delays := { a.host ?? 0: a.delay for a in transition.work.actions where a.delay > 0 }', field: 'delays' },
  /* 133 */ { kind: 'assign', file, line: 1117, column: 7, text: 'vacant[ticket] := not partial and vacated(transition.work, all, ticket)', field: 'vacant' },
  /* 134 */ { kind: 'if', file, line: 1118, column: 10, text: 'vacant[ticket] and not done' },
  /* 135 */ { kind: 'if', file, line: 1120, column: 8, text: 'handsOver(transition.work, steps)' },
  /* 136 */ { kind: 'assign', file, line: 1120, column: 44, text: 'partial := true', field: 'partial' },
  /* 137 */ { kind: 'assign', file, line: 1123, column: 9, text: 'barred := { r.name for r in cib.resources }', field: 'barred' },
  /* 138 */ { kind: 'if', file, line: 1124, column: 12, text: 'remotes != {}' },
  /* 139 */ { kind: 'assign', file, line: 1127, column: 9, text: 'barred := barredOn(transition.work, h)', field: 'barred' },
  /* 140 */ { kind: 'if', file, line: 1155, column: 8, text: 'hostOf(step) == None or unreachable' },
  /* 141 */ { kind: 'when', file, line: 1157, column: 12, text: 'not unreachable', reason: 'an aborted transition notifies a satellite that was lost meanwhile' },
  /* 142 */ { kind: 'assign', file, line: 1159, column: 7, text: 'steps[id].begun := true', field: 'steps' },
  /* 143 */ { kind: 'assign', file, line: 1160, column: 7, text: 'withBegun(index, id, step.deed)', field: 'index' },
  /* 144 */ { kind: 'if', file, line: 1166, column: 12, text: 'h in remotes' },
  /* 145 */ { kind: 'if', file, line: 1169, column: 12, text: 'id in routes' },
  /* 146 */ { kind: 'assign', file, line: 1169, column: 27, text: 'doubted := doubted + { job.name }', field: 'doubted' },
  /* 147 */ { kind: 'if', file, line: 1171, column: 14, text: 'report.unprobed != {} and get(replica.cluster.hosts, n) == Some(h)' },
  /* 148 */ { kind: 'assign', file, line: 1172, column: 13, text: 'reports[n].unprobed := { j for j in report.unprobed where not sameResource(j, job) }', field: 'reports' },
  /* 149 */ { kind: 'when', file, line: 1175, column: 14, text: 'Some(h) == place()', reason: 'another node runs it' },
  /* 150 */ { kind: 'assign', file, line: 1176, column: 9, text: 'own := initiated(own, id, job)', field: 'own' },
  /* 151 */ { kind: 'assign', file, line: 1177, column: 9, text: 'inherited := inherited - { j for j in keys(inherited) where sameResource(j, job) }', field: 'inherited' },
  /* 152 */ { kind: 'when', file, line: 1183, column: 14, text: 'Some(h) == place()', reason: 'another node cancels it' },
  /* 153 */ { kind: 'assign', file, line: 1184, column: 9, text: 'own := unwatched(own, job)', field: 'own' },
  /* 154 */ { kind: 'if', file, line: 1189, column: 12, text: 'forgiven(known(h), name) != known(h)' },
  /* 155 */ { kind: 'assign', file, line: 1189, column: 51, text: 'partial := true', field: 'partial' },
  /* 156 */ { kind: 'if', file, line: 1192, column: 12, text: 'Some(h) == place()' },
  /* 157 */ { kind: 'assign', file, line: 1192, column: 33, text: 'own := forgiven(own, name)', field: 'own' },
  /* 158 */ { kind: 'if', file, line: 1197, column: 12, text: 'Some(h) == place()' },
  /* 159 */ { kind: 'assign', file, line: 1197, column: 33, text: 'own := forgotten(own, name)', field: 'own' },
  /* 160 */ { kind: 'where', file, line: 1200, column: 25, text: 'exposed' },
  /* 161 */ { kind: 'if', file, line: 1200, column: 39, text: 'Some(h) == place()' },
  /* 162 */ { kind: 'assign', file, line: 1205, column: 9, text: 'replica.cluster.cib.nodes[h] := departed(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 163 */ { kind: 'when', file, line: 1207, column: 14, text: 'Some(h) == place()', reason: 'another node leaves' },
  /* 164 */ { kind: 'assign', file, line: 1208, column: 9, text: 'released := true', field: 'released' },
  /* 165 */ { kind: 'when', file, line: 1219, column: 10, text: 'cancelsMonitors(job) and exists o in outcomesOf(known(host), job): o.status == -1 and o.interval > 0', reason: 'no monitor is pending' },
  /* 166 */ { kind: 'where', file, line: 1222, column: 37, text: 'h == host and other.interval > 0 and sameResource(other, job)' },
  /* 167 */ { kind: 'assign', file, line: 1224, column: 9, text: 'partial := true', field: 'partial' },
  /* 168 */ { kind: 'assign', file, line: 457, column: 26, text: 'inherited := probes', field: 'inherited' },
  /* 169 */ { kind: 'assign', file, line: 458, column: 24, text: 'replica.cluster := cluster', field: 'replica' },
  /* 170 */ { kind: 'assign', file, line: 465, column: 5, text: 'members := {}', field: 'members' },
  /* 171 */ { kind: 'assign', file, line: 469, column: 5, text: 'ring := installed', field: 'ring' },
  /* 172 */ { kind: 'assign', file, line: 470, column: 5, text: 'members := all', field: 'members' },
  /* 173 */ { kind: 'assign', file, line: 482, column: 5, text: 'doubted := doubted + migratable(replica.cluster.cib) + migratable(cluster.cib)', field: 'doubted' },
  /* 174 */ { kind: 'if', file, line: 484, column: 8, text: 'satellitesOf(cluster) == {}' },
  /* 175 */ { kind: 'when', file, line: 535, column: 10, text: 'now != quorate', reason: 'it is as it was' },
  /* 176 */ { kind: 'assign', file, line: 536, column: 5, text: 'quorate := now', field: 'quorate' },
  /* 177 */ { kind: 'if', file, line: 537, column: 8, text: 'self in keys(reports)' },
  /* 178 */ { kind: 'where', file, line: 543, column: 36, text: 'theirs == ring and from in members' },
  /* 179 */ { kind: 'assign', file, line: 544, column: 9, text: 'reports[from] := report', field: 'reports' },
  /* 180 */ { kind: 'if', file, line: 545, column: 12, text: 'from == self and report.quorate != quorate' },
  /* 181 */ { kind: 'if', file, line: 546, column: 12, text: 'members subset keys(reports)' },
  /* 182 */ { kind: 'where', file, line: 548, column: 40, text: 'theirs == ring' },
  /* 183 */ { kind: 'assign', file, line: 548, column: 58, text: 'doubts := doubts + resources', field: 'doubts' },
  /* 184 */ { kind: 'where', file, line: 549, column: 28, text: 'from in keys(reports)' },
  /* 185 */ { kind: 'assign', file, line: 549, column: 53, text: 'reports[from].quorate := now', field: 'reports' },
  /* 186 */ { kind: 'where', file, line: 550, column: 30, text: 'from in keys(reports)' },
  /* 187 */ { kind: 'assign', file, line: 550, column: 55, text: 'reports[from].own := after(reports[from].own, job, ending)', field: 'reports' },
  /* 188 */ { kind: 'where', file, line: 551, column: 35, text: 'done and from in keys(reports)' },
  /* 189 */ { kind: 'assign', file, line: 552, column: 9, text: 'reports[from].absences[node] := Absence(seq: get(reports[from].seen, node) ?? 0, clean: true, active: [])', field: 'reports' },
  /* 190 */ { kind: 'if', file, line: 553, column: 12, text: 'from == self' },
  /* 191 */ { kind: 'assign', file, line: 553, column: 27, text: 'fenced := fenced - { node }', field: 'fenced' },
  /* 192 */ { kind: 'where', file, line: 619, column: 35, text: 'done' },
  /* 193 */ { kind: 'where', file, line: 620, column: 34, text: 'done' },
  /* 194 */ { kind: 'where', file, line: 622, column: 28, text: 'from in keys(reports)' },
  /* 195 */ { kind: 'assign', file, line: 623, column: 9, text: 'reports[from].quorate := now', field: 'reports' },
  /* 196 */ { kind: 'where', file, line: 626, column: 41, text: 'get(comparing, from) == Some(asked)' },
  /* 197 */ { kind: 'assign', file, line: 627, column: 9, text: 'comparing := comparing - { from }', field: 'comparing' },
  /* 198 */ { kind: 'assign', file, line: 628, column: 9, text: 'reloadable[from] := instances', field: 'reloadable' },
  /* 199 */ { kind: 'assign', file, line: 631, column: 9, text: 'replica.cluster.cib.now := now', field: 'replica' },
  /* 200 */ { kind: 'if', file, line: 632, column: 12, text: 'index.flying == {}' },
  /* 201 */ { kind: 'assign', file, line: 632, column: 33, text: 'stale := true', field: 'stale' },
  /* 202 */ { kind: 'assign', file, line: 635, column: 9, text: 'waits := false', field: 'waits' },
  /* 203 */ { kind: 'assign', file, line: 636, column: 9, text: 'fresh := false', field: 'fresh' },
  /* 204 */ { kind: 'when', file, line: 727, column: 10, text: 'self == min(members)', reason: 'the first member says it' },
  /* 205 */ { kind: 'when', file, line: 733, column: 10, text: 'members != {} and self == min(members)', reason: 'the first member says it' },
  /* 206 */ { kind: 'where', file, line: 745, column: 33, text: 'node not in online()' },
  /* 207 */ { kind: 'where', file, line: 746, column: 33, text: 'node in keys(replica.cluster.hosts)' },
  /* 208 */ { kind: 'if', file, line: 752, column: 8, text: 'not (order is SetTicket(_, _, _) or order is LeaseTicket(_, _, _))' },
  /* 209 */ { kind: 'if', file, line: 809, column: 8, text: 'tickets != replica.cluster.cib.tickets' },
  /* 210 */ { kind: 'assign', file, line: 809, column: 49, text: 'stale := true', field: 'stale' },
  /* 211 */ { kind: 'assign', file, line: 810, column: 5, text: 'replica.cluster.cib.tickets := tickets', field: 'replica' },
  /* 212 */ { kind: 'if', file, line: 811, column: 8, text: 'phase == Acting' },
  /* 213 */ { kind: 'when', file, line: 815, column: 10, text: 'written != attributes', reason: 'nothing has changed' },
  /* 214 */ { kind: 'assign', file, line: 816, column: 5, text: 'attributes := written', field: 'attributes' },
  /* 215 */ { kind: 'assign', file, line: 817, column: 5, text: 'stale := true', field: 'stale' },
  /* 216 */ { kind: 'if', file, line: 818, column: 8, text: 'phase == Acting' },
  /* 217 */ { kind: 'when', file, line: 827, column: 10, text: 'phase == Acting', reason: 'only a ring that serves changes it' },
  /* 218 */ { kind: 'assign', file, line: 831, column: 9, text: 'reports[n].unprobed := reports[n].unprobed - { job }', field: 'reports' },
  /* 219 */ { kind: 'assign', file, line: 901, column: 5, text: 'replica.cluster.cib.nodes[h] := present(replica.cluster.cib.nodes[h], theirs)', field: 'replica' },
  /* 220 */ { kind: 'assign', file, line: 904, column: 5, text: 'fenced := fenced - { node }', field: 'fenced' },
  /* 221 */ { kind: 'assign', file, line: 906, column: 5, text: 'held := true', field: 'held' },
  /* 222 */ { kind: 'assign', file, line: 907, column: 5, text: 'stale := true', field: 'stale' },
  /* 223 */ { kind: 'when', file, line: 911, column: 10, text: 'node in keys(replica.cluster.hosts)', reason: 'it was removed' },
  /* 224 */ { kind: 'assign', file, line: 913, column: 5, text: 'replica.cluster.cib.nodes[h] := absent(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 225 */ { kind: 'if', file, line: 915, column: 10, text: 'hostOf(steps[min(ids)]) == Some(h)' },
  /* 226 */ { kind: 'assign', file, line: 917, column: 5, text: 'held := true', field: 'held' },
  /* 227 */ { kind: 'assign', file, line: 918, column: 5, text: 'stale := true', field: 'stale' },
  /* 228 */ { kind: 'assign', file, line: 921, column: 5, text: 'seen := seen + { n: ring.seq for n in nodes }', field: 'seen' },
  /* 229 */ { kind: 'assign', file, line: 922, column: 5, text: 'asOf := asOf + { n: ring.seq for n in nodes }', field: 'asOf' },
  /* 230 */ { kind: 'when', file, line: 933, column: 10, text: 'held or without != unheard', reason: 'it goes on already' },
  /* 231 */ { kind: 'if', file, line: 934, column: 8, text: 'without != unheard' },
  /* 232 */ { kind: 'assign', file, line: 934, column: 29, text: 'stale := true', field: 'stale' },
  /* 233 */ { kind: 'assign', file, line: 935, column: 5, text: 'held := false', field: 'held' },
  /* 234 */ { kind: 'assign', file, line: 936, column: 5, text: 'unheard := without', field: 'unheard' },
  /* 235 */ { kind: 'when', file, line: 948, column: 10, text: 'order == Retire', reason: 'it is for replication' },
  /* 236 */ { kind: 'if', file, line: 968, column: 8, text: 'phase == Acting and underWay()' },
  /* 237 */ { kind: 'when', file, line: 978, column: 10, text: 'id == farewell', reason: 'it is for the host' },
  /* 238 */ { kind: 'when', file, line: 1233, column: 10, text: 'job.interval == 0 or isNews(own, job, ending)', reason: 'a recurring operation finds what it did before' },
  /* 239 */ { kind: 'assign', file, line: 1234, column: 5, text: 'own := after(own, job, ending)', field: 'own' },
  /* 240 */ { kind: 'if', file, line: 1240, column: 8, text: 'done and action != "on"' },
  /* 241 */ { kind: 'assign', file, line: 1240, column: 34, text: 'fenced := fenced + { node }', field: 'fenced' },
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
    {
      name: 'remotes',
      shape: { kind: 'map', key: { kind: 'int' }, of: { kind: 'node' } },
      durable: false,
      phases: ['Acting'],
    },
    { name: 'held', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    { name: 'unheard', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Acting'] },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ControllerState, Open<ControllerState>>(before, write),
}

/** spec/cluster/controller.mu:344 */
export const Controller: Machine<ControllerConfig, ControllerState, {
  hears: Inherited
    | Loaded
    | Transitional
    | Regular
    | Synchronized
    | AllKnowSatellites
    | QuorumChanged
    | Announced
    | Clock
    | ShareNodelist
    | Obey
    | TicketsAre
    | AttributesAre
    | ParametersCompared
    | Reconfigured
    | RemoteFound
    | RemoteLost
    | RemotesSeen
    | RemoteRan
    | RemoteRetires
    | Proceed
    | Ask
    | Answer
    | Finished
    | FencingOver,
  emits: Announce
    | Execute
    | Serving
    | FencedAlive
    | Drain
    | FencingOrdered
    | Expecting
    | Directed
    | RemotesSettled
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
    | NodelistShared
    | Reappeared,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Controller',
  module: 'cluster/controller',
  hash: 'f5d29ffd43cd68a67e4e15bb980797237e4d0cec93182c15caf5c6f6f8c5bef2',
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
    AllKnowSatellitesShape,
    QuorumChangedShape,
    AnnouncedShape,
    ClockShape,
    ShareNodelistShape,
    ObeyShape,
    TicketsAreShape,
    AttributesAreShape,
    ParametersComparedShape,
    ReconfiguredShape,
    RemoteFoundShape,
    RemoteLostShape,
    RemotesSeenShape,
    RemoteRanShape,
    RemoteRetiresShape,
    ProceedShape,
    AskShape,
    AnswerShape,
    FinishedShape,
    FencingOverShape,
  ],
  sends: [],
  emits: [
    AnnounceShape,
    ExecuteShape,
    ServingShape,
    FencedAliveShape,
    DrainShape,
    FencingOrderedShape,
    ExpectingShape,
    DirectedShape,
    RemotesSettledShape,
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
    NodelistSharedShape,
    ReappearedShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settingsOfController, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy, settle),
}
