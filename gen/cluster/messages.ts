// Written by `npm run gen` from spec/cluster/messages.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { alter, emptyMap, emptySet, get, keepKeys, keysOf, pairs, without } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { type List, type Rec, type SortedMap, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import {
  type AttributeSnapshot,
  AttributeSnapshotShape,
  type AttributeUpdate,
  AttributeUpdateShape,
  type AttributeValue,
  AttributeValueShape,
  withAttributes,
} from '../cluster/attribute-values.ts'
import { type Claim, ClaimShape, type RingVerdict, RingVerdictShape } from '../cluster/authority.ts'
import { type CleanupRequest, CleanupRequestShape } from '../cluster/cleanup.ts'
import { type Edit, type EditLog, EditLogShape, EditShape } from '../cluster/edits.ts'
import { type FenceEvent, FenceEventShape } from '../cluster/fence-events.ts'
import { type Call, CallShape } from '../cluster/fence-levels.ts'
import { type Request, RequestShape, type SwitchOn, SwitchOnShape } from '../cluster/fencer.ts'
import { type RoleReport, RoleReportShape } from '../cluster/gate/role-reports.ts'
import type { RoleRecord } from '../cluster/gate/roles.ts'
import { type Naming, NamingShape } from '../cluster/identity.ts'
import { type Snapshot, SnapshotShape } from '../cluster/nodelist.ts'
import {
  type AgentResult,
  AgentResultShape,
  type Instance,
  InstanceShape,
  type Job,
  JobShape,
  type NodeHistory,
  NodeHistoryShape,
} from '../cluster/outcomes.ts'
import { type Absence, AbsenceShape } from '../cluster/peers.ts'
import { type Provenance, ProvenanceShape } from '../cluster/provenance.ts'
import { type RecoveryHint, RecoveryHintShape } from '../cluster/recovery.ts'
import {
  type Directive,
  DirectiveShape,
  type RemoteReport,
  RemoteReportShape,
  type RemoteSession,
  RemoteSessionShape,
} from '../cluster/remote-messages.ts'
import { type CommitState, CommitStateShape, type Revision, RevisionShape } from '../cluster/revisions.ts'
import type { NodeMapping } from '../cluster/roster.ts'
import {
  type Cib,
  CibShape,
  type Deletion,
  DeletionShape,
  type FailCountEntry,
  FailCountEntryShape,
  type ParameterChange,
  ParameterChangeShape,
} from '../policy/cib.ts'
import { type LocalTime, LocalTimeShape } from '../policy/dates.ts'
import { type Transition, TransitionShape } from '../policy/scheduler.ts'
import { isSatellite } from '../policy/unpack/nodes.ts'
import type { Value } from '../policy/values.ts'
import { type Ring, RingShape } from '../totem/types.ts'

/**
 * The types, messages and signals that the controller shares with the other machines of a node, and with the runtime.
 *
 * `ControllerMessage` lists the multicasts between members. The signals from `RunAgent` to `TicketStopped` go to and from the runtime.
 * Those from `FirstCib` onwards connect the machines of one node. `cluster/controller` describes a normal run.
 */

const file = 'spec/cluster/messages.mu'
const { itemAt, replaceAt, valueAt } = partialOps(file)

/** A sequence number in the total order: a ring, and the number of events counted on it so far. */
export type SequenceNumber = Rec & { readonly ring: Ring; readonly index: number }

/**
 * A CIB. `source` is its text, from which the runtime takes the agents' parameters. `cib` is the compiled input of the scheduler.
 * `hosts` maps each node id to its index in `cib.nodes`.
 */
export type Cluster = Rec & { readonly source: string; readonly cib: Cib; readonly hosts: SortedMap<NodeId, number> }

/** A member's copy of the CIB, including status, as of sequence number `place`. */
export type Replica = Rec & { readonly place: SequenceNumber; readonly cluster: Cluster }

/**
 * The configuration as it is stored and replicated, without status.
 *
 * - `lineage`: its revision, followed by the ancestors of that revision (see `cluster/revisions`).
 * - `standby`: standby settings that override the CIB until the next edit. Only a CIB that an early release has stored has any.
 * - `defined`: for each resource, the revision at which its parameters last changed.
 * - `imported`: the revision that was taken over from a release that stored no lineage.
 * - `edits`: the receipts and history of edits (see `cluster/edits`).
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
 */
export type Grant = Rec & { readonly place: SequenceNumber; readonly standby: boolean; readonly leased: boolean }

/**
 * The status report that each member multicasts on a new ring. The reports replace Pacemaker's join protocol.
 *
 * - `quorate`: votequorum on the sender reports quorum.
 * - `fresh`: the sender has not been part of a running cluster since its daemon started.
 * - `departed`: the sender has completed its shutdown and only has to exit.
 * - `since`: the sequence number of the sender's first ring with other nodes, which identifies the incarnation of its daemon.
 * - `panics`: the sender's daemon has had quorum at some time, which `no-quorum-policy=fence` requires before it takes effect.
 * - `now`: the cluster time known to the sender, in seconds.
 * - `own`: the sender's resource history and fail counts.
 * - `rebooting`: the nodes for which the sender has called a device to reboot them, and the ring of each call (see `controller/reboots`).
 * - `unprobed`: the outstanding probes for resources that the sender's previous daemon may have left active.
 * - `absences`, `seen`: for nodes outside the ring, their last known state and the last ring on which they were seen.
 */
export type MemberStatus = Rec & {
  readonly quorate: boolean
  readonly fresh: boolean
  readonly departed: boolean
  readonly since: number
  readonly panics: boolean
  readonly now: number
  readonly own: NodeHistory
  readonly rebooting: SortedMap<NodeId, number>
  readonly unprobed: SortedSet<Job>
  readonly absences: SortedMap<NodeId, Absence>
  readonly seen: SortedMap<NodeId, number>
}

/**
 * How far a member's `seen` can be trusted (see `cluster/controller/sightings`). `SinceQuorum`: no ring has acted without its daemon.
 */
export type StateAge = 'AsSaved' | 'MayBeOutdated' | 'SinceQuorum'

/**
 * The rest of a report, which the parts of the controller merge with that of the other members.
 *
 * - `doubted`: resources that an interrupted live migration may have left active (see `cluster/migration`).
 * - `roles`: the highest roles that instances may have (`cluster/controller/roles`).
 * - `deletions`: the deleted resources that may still be active (`cluster/controller/deletions`).
 * - `neverQuorate`: a partition without quorum may recover resources, and the sender's daemon has never had quorum.
 * - `canPlan`: the sender's last plan has not failed (`cluster/controller/failed-plans`).
 */
export type Knowledge = Rec & {
  readonly doubted: SortedSet<string>
  readonly carryover: Carryover
  readonly roles: RoleReport
  readonly deletions: SortedSet<Deletion>
  readonly neverQuorate: boolean
  readonly canPlan: boolean
  readonly stateAge: StateAge
}

/**
 * A resource is locked to `node` (see `cluster/shutdown-locks`). `since` is the cluster's time, once that has been read.
 */
export type ShutdownLock = Rec & { readonly node: NodeId; readonly since: number | null }

/** The cluster's time and the locks by resource, as a member last knew them. */
export type Carryover = Rec & { readonly time: LocalTime | null; readonly locks: SortedMap<string, ShutdownLock> }

/**
 * An operator states that a resource has at most this role on a node. `number` selects one instance of a globally unique clone.
 */
export type RoleConfirmation = Rec & {
  readonly resource: string
  readonly number: number | null
  readonly node: NodeId
  readonly role: number
}

/** A request to the cluster, from an operator or from the daemon itself. */
export type ClusterRequest =
  | Rec & { readonly kind: 'Revise'; readonly edit: Edit }
  | Rec & { readonly kind: 'SetTicket'; readonly ticket: string; readonly granted: boolean; readonly standby: boolean }
  | Rec & { readonly kind: 'SetTicketStandby'; readonly ticket: string; readonly on: boolean }
  | Rec & {
    readonly kind: 'LeaseTicket'
    readonly ticket: string
    readonly validFor: number
    readonly standby: boolean
  }
  | Rec & { readonly kind: 'CleanUp'; readonly cleanup: CleanupRequest }
  | Rec & { readonly kind: 'FailResource'; readonly resource: string; readonly node: NodeId }
  | Rec & { readonly kind: 'ConfirmFenced'; readonly node: NodeId }
  | Rec & { readonly kind: 'Fence'; readonly node: NodeId; readonly action: string }
  | Rec & { readonly kind: 'FenceAtOnce'; readonly node: NodeId; readonly action: string }
  | Rec & { readonly kind: 'Retire' }
  | Rec & { readonly kind: 'StopAll' }
  | Rec & { readonly kind: 'Barrier' }
  | Rec & { readonly kind: 'ConfirmRole'; readonly confirmation: RoleConfirmation }
  | Rec & { readonly kind: 'SetFailCount'; readonly node: NodeId; readonly entry: FailCountEntry }

/**
 * A `Slow` disk needs seconds for a save. A `Full` one saves in a reserve, which a large change may not fit. A `Failing` one takes no writes.
 */
export type DiskCondition = 'Healthy' | 'Slow' | 'Full' | 'Failing'

/**
 * The messages between members, which are multicast in the ring's total order. A `ring` field lets receivers discard a message that
 * was sent on an earlier ring.
 */
export type ControllerMessage =
  | Rec & { readonly kind: 'HasDigest'; readonly ring: Ring; readonly digest: string }
  | Rec & {
    readonly kind: 'Offers'
    readonly ring: Ring
    readonly revision: Revision
    readonly served: boolean
    readonly protocol: number
  }
  | Rec & { readonly kind: 'Hands'; readonly ring: Ring; readonly configuration: Configuration }
  | Rec & {
    readonly kind: 'Introduction'
    readonly ring: Ring
    readonly naming: Naming
    readonly folder: Provenance
    readonly revision: Revision
  }
  | Rec & { readonly kind: 'CibSupplied'; readonly ring: Ring; readonly configuration: Configuration }
  | Rec & { readonly kind: 'KeepsAside'; readonly revisions: List<Revision> }
  | Rec & { readonly kind: 'Asked'; readonly id: number; readonly order: ClusterRequest; readonly base: number }
  | Rec & { readonly kind: 'Applied'; readonly asker: NodeId; readonly id: number }
  | Rec & { readonly kind: 'CommitOffer'; readonly ring: Ring; readonly commit: CommitState }
  | Rec & { readonly kind: 'RevisionStored'; readonly ring: Ring; readonly revision: Revision }
  | Rec & { readonly kind: 'NotStored'; readonly ring: Ring; readonly asker: NodeId; readonly id: number }
  | Rec & { readonly kind: 'Lists'; readonly snapshot: Snapshot }
  | Rec & {
    readonly kind: 'Holds'
    readonly ring: Ring
    readonly grants: SortedMap<string, Grant>
    readonly revoked: SortedMap<string, SequenceNumber>
  }
  | Rec & { readonly kind: 'Expired'; readonly ring: Ring; readonly ticket: string; readonly place: SequenceNumber }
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
  | Rec & {
    readonly kind: 'Relays'
    readonly satellite: NodeId
    /** session */ readonly tenure: RemoteSession
    /** report */ readonly account: RemoteReport
  }
  | Rec & { readonly kind: 'Noted'; readonly ring: Ring }
  | Rec & { readonly kind: 'GoesOn'; readonly ring: Ring }
  | Rec & { readonly kind: 'GivesUp'; readonly ring: Ring; readonly satellites: SortedSet<NodeId> }
  | Rec & { readonly kind: 'HasQuorum'; readonly now: boolean }
  | Rec & { readonly kind: 'Ran'; readonly job: Job; readonly ending: AgentResult }
  | Rec & {
    readonly kind: 'Fenced'
    readonly node: NodeId
    readonly done: boolean
    readonly succeeded: SortedSet<Call>
  }
  | Rec & { readonly kind: 'RebootReported'; readonly ring: Ring; readonly node: NodeId }
  | Rec & { readonly kind: 'StillRunning'; readonly ring: Ring; readonly fencer: NodeId }
  | Rec & { readonly kind: 'RebootOver'; readonly node: NodeId }
  | Rec & { readonly kind: 'CallsInFlight'; readonly ring: Ring; readonly satellites: SortedSet<NodeId> }
  | Rec & { readonly kind: 'Unfenced'; readonly node: NodeId; readonly done: boolean }
  | Rec & {
    readonly kind: 'UnfencingPassed'
    readonly ring: Ring
    readonly node: NodeId
    readonly succeeded: SortedSet<Call>
  }
  | Rec & { readonly kind: 'SwitchOnProposed'; readonly ring: Ring; readonly call: SwitchOn }
  | Rec & { readonly kind: 'SwitchOnConsent'; readonly ring: Ring; readonly call: SwitchOn }
  | Rec & { readonly kind: 'SwitchOnEnded'; readonly node: NodeId }
  | Rec & { readonly kind: 'SwitchOnsInFlight'; readonly ring: Ring; readonly calls: SortedSet<SwitchOn> }
  | Rec & { readonly kind: 'Ticks'; readonly now: number }
  | Rec & { readonly kind: 'Enough' }
  | Rec & { readonly kind: 'TimeReached'; readonly ring: Ring; readonly reading: LocalTime }
  | Rec & { readonly kind: 'PromotionDue' }
  | Rec & { readonly kind: 'PlanDigest'; readonly ring: Ring; readonly digest: string }
  | Rec & { readonly kind: 'Proposal'; readonly node: NodeId; readonly job: Job }
  | Rec & { readonly kind: 'CanPlan'; readonly ring: Ring; readonly able: boolean }
  | Rec & {
    readonly kind: 'TicketMembers'
    readonly ring: Ring
    readonly hosted: SortedSet<string>
    readonly managed: SortedSet<string>
  }
  | Rec & { readonly kind: 'TicketUnmanaged'; readonly ticket: string }
  | Rec & {
    readonly kind: 'MemberCall'
    readonly ring: Ring
    readonly id: number
    readonly host: NodeId
    readonly request: string
  }
  | Rec & {
    readonly kind: 'MemberReply'
    readonly ring: Ring
    readonly id: number
    readonly caller: NodeId
    readonly answer: string
  }
  | Rec & { readonly kind: 'RequestStored'; readonly ring: Ring; readonly asker: NodeId; readonly id: number }
  | Rec & { readonly kind: 'DiskState'; readonly ring: Ring; readonly condition: DiskCondition }
  | Rec & { readonly kind: 'UncommittedInUse'; readonly ring: Ring }
  | Rec & {
    readonly kind: 'StatusReport'
    readonly ring: Ring
    readonly report: MemberStatus
    readonly knowledge: Knowledge
  }
  | Rec & { readonly kind: 'LeasesDoubted'; readonly ring: Ring; readonly tickets: SortedSet<string> }
  | Rec & { readonly kind: 'Claimed'; readonly ring: Ring; readonly claim: Claim }
  | Rec & { readonly kind: 'WaitOverridden'; readonly ring: Ring }

/** Multicasts a message to all members, including this one. */
export type Announce = Rec & { readonly kind: 'Announce'; /** msg */ readonly word: ControllerMessage }

/** Delivers a message, in the ring's total order. */
export type Announced = Rec & {
  readonly kind: 'Announced'
  /** msg */ readonly word: ControllerMessage
  readonly from: NodeId
}

/** A message that still waits in the queue of `totem/delivery-queue`, and may never take effect. */
export type MessageQueued = Rec & { readonly kind: 'MessageQueued'; readonly msg: ControllerMessage }

/**
 * Asks the runtime to run an agent. A stop or demotion first ends a running recurring operation of the same resource. The task
 * `settle` is a repeated stop of a stopped resource (see `cluster/recovery`), and is not reported to other nodes.
 */
export type RunAgent = Rec & { readonly kind: 'Run'; readonly job: Job; readonly notice: RecoveryHint | null }

/**
 * From the runtime: nothing delays the agent of this start or promotion any longer. It begins only with the answer `BeginCall`.
 */
export type CallDue = Rec & { readonly kind: 'CallDue'; readonly job: Job }

export type BeginCall = Rec & { readonly kind: 'BeginCall'; readonly job: Job }

/** To the runtime: that agent must not begin, and its call has no result. */
export type DropCall = Rec & { readonly kind: 'DropCall'; readonly job: Job }

/** The result of `RunAgent`. */
export type AgentExited = Rec & { readonly kind: 'Ended'; readonly job: Job; readonly ending: AgentResult }

/**
 * An action that an earlier daemon began has ended, with this exit code or without any. It precedes the results of its instance.
 */
export type OrphanEnded = Rec & {
  readonly kind: 'OrphanEnded'
  readonly instance: Instance
  readonly task: string
  readonly exitCode: number | null
}

/** To the runtime: the record of that action is no longer needed. */
export type ForgetOrphan = Rec & { readonly kind: 'ForgetOrphan'; readonly instance: Instance }

/** Comes before the `AgentExited` of a stop whose agent asks for settling stops. */
export type SettlingRequested = Rec & { readonly kind: 'Settles'; readonly job: Job }

/**
 * At startup: a probe for each resource that the previous daemon may have left active. The value is true if the resource ran with
 * other parameters than the stored CIB has.
 * `sameBoot`: the machine has not been reset since.
 */
export type Inherited = Rec & {
  readonly kind: 'Inherited'
  readonly probes: SortedMap<Job, boolean>
  readonly sameBoot: boolean
}

/**
 * To the controller, while it has no CIB: run this operation of such a resource (see `cluster/inheritance/without-cib`).
 */
export type RunInherited = Rec & { readonly kind: 'RunInherited'; readonly job: Job }

/**
 * Asks the runtime how the configured parameters of the job's resource differ from those of its start (see `cluster/reload`).
 */
export type CompareParameters = Rec & { readonly kind: 'CompareParameters'; readonly job: Job }

/** The answer to `CompareParameters`: `Same`, `Reloadable` or `Restarting`. */
export type ParametersCompared = Rec & {
  readonly kind: 'ParametersCompared'
  readonly job: Job
  readonly change: ParameterChange
}

/**
 * Submits a request. The runtime's ids are above 0. The request is sent again on each new ring until it is answered or withdrawn,
 * unless it is valid for one ring only (`isPerishable` in `cluster/replication`).
 */
export type SubmitRequest = Rec & { readonly kind: 'Ask'; readonly id: number; readonly order: ClusterRequest }

/** The answer to `SubmitRequest`. `done` means that all members have applied the request. */
export type RequestAnswered = Rec & { readonly kind: 'Answer'; readonly id: number; readonly done: boolean }

/** Withdraws an unanswered request. */
export type Withdraw = Rec & { readonly kind: 'Withdraw'; readonly id: number }

/** The time in seconds, given periodically so that failures expire. */
export type Clock = Rec & { readonly kind: 'Clock'; readonly now: number }

/** Asks the runtime for the local time. `ClockRead` is the answer. */
export type ReadClock = Rec & { readonly kind: 'ReadClock' }

export type ClockRead = Rec & { readonly kind: 'ClockRead'; readonly reading: LocalTime }

/** A clean shutdown was not possible, and the node leaves regardless. */
export type ShutdownEscalated = Rec & { readonly kind: 'ShutdownEscalated' }

/** The cluster reports this node as fenced, although it still runs. */
export type FencedAlive = Rec & { readonly kind: 'FencedAlive' }

/** `node` has computed another plan than this member. */
export type PlansDiffer = Rec & { readonly kind: 'PlansDiffer'; readonly node: NodeId }

/** The planner has ended with an error on this member. */
export type PlanFailed = Rec & { readonly kind: 'PlanFailed'; readonly error: string }

/** In place of `Planned`: the steps of `cluster/planner/fallback` begin, and fence these nodes. */
export type FallbackBegun = Rec & { readonly kind: 'FallbackBegun'; readonly fenced: SortedSet<NodeId> }

/** After a ticket was revoked or put on standby: no resource that depends on it is active in this site any more. */
export type TicketStopped = Rec & { readonly kind: 'TicketStopped'; readonly ticket: string }

/** To replication, at startup: the CIB to use if none is stored. */
export type FirstCib = Rec & { readonly kind: 'FirstCib'; readonly cluster: Cluster }

/** From replication, at startup: the stored CIB. */
export type Loaded = Rec & { readonly kind: 'Loaded'; readonly cluster: Cluster }

/** From replication, before `Synchronized`: the members of the new ring can work together. */
export type ProtocolAgreed = Rec & { readonly kind: 'ProtocolAgreed' }

/**
 * From replication, before `Synchronized`: the stored state was of another cluster. If this daemon was `established` in that one, what
 * it knows of the other machines still holds.
 */
export type StateSetAside = Rec & {
  readonly kind: 'StateSetAside'
  readonly revision: Revision
  readonly established: boolean
}

/**
 * From replication: all members of the new ring have this configuration. `changed` lists the resources whose parameters differ from
 * this node's previous configuration. `hasPreviousRelease` is for `cluster/previous-release`.
 */
export type Synchronized = Rec & {
  readonly kind: 'Synchronized'
  readonly cluster: Cluster
  readonly changed: SortedSet<string>
  readonly verdict: RingVerdict
  readonly hasPreviousRelease: boolean
}

/**
 * From the controller: all members also have the same status, so requests can be applied. It is repeated when quorum changes.
 * A ring that may lack the newest CIB does not count as `quorate`.
 */
export type Serving = Rec & { readonly kind: 'Serving'; readonly quorate: boolean }

/** From replication: the configuration has changed on the current ring. */
export type Reconfigured = Rec & {
  readonly kind: 'Reconfigured'
  readonly cluster: Cluster
  readonly changed: SortedSet<string>
}

/** From replication: apply a request that does not change the configuration. */
export type ApplyRequest = Rec & { readonly kind: 'Obey'; readonly order: ClusterRequest; readonly from: NodeId }

/**
 * From the leases: the granted tickets. The value is true for a ticket on standby. `timed`: this node knows when each grant ends.
 * The leases of the `doubted` tickets may have ended.
 */
export type TicketsChanged = Rec & {
  readonly kind: 'TicketsAre'
  readonly tickets: SortedMap<string, boolean>
  readonly timed: boolean
  readonly doubted: SortedSet<string>
}

/** From the attributes: the transient attributes that the scheduler sees, by node and name. */
export type AttributesChanged = Rec & {
  readonly kind: 'AttributesAre'
  readonly written: SortedMap<NodeId, SortedMap<string, AttributeValue>>
}

/** To the fence scheduler: all fencing that the transition waits for. It replaces the previous set. */
export type FencingNeeded = Rec & { readonly kind: 'FencingNeeded'; readonly requests: SortedMap<NodeId, Request> }

/** To the fence scheduler: an operator on node `origin` has asked to fence `node`. */
export type FencingOrdered = Rec & {
  readonly kind: 'FencingOrdered'
  readonly node: NodeId
  readonly request: Request
  readonly origin: NodeId
}

/**
 * To the watchdog: this node has completed its shutdown and only has to exit. `vacant`: it leaves no resource active.
 */
export type Departing = Rec & { readonly kind: 'Departing'; readonly vacant: boolean }

/**
 * To the executor: a new transition. `host` is this node's index in it, or -1 if the CIB lacks this node. `cluster` is the CIB that it
 * was computed from, at sequence number `place`, since the configuration may change again in the same step. The `deferred` actions are left
 * to a later transition.
 */
export type Planned = Rec & {
  readonly kind: 'Planned'
  readonly transition: Transition
  readonly host: number
  readonly cluster: Cluster
  readonly place: SequenceNumber
  readonly deferred: SortedSet<number>
}

/**
 * To the executor: run an operation. `action` is its index in the transition, or -1 for an operation that the controller added.
 */
export type Execute = Rec & { readonly kind: 'Execute'; readonly job: Job; readonly action: number }

export type CancelRecurring = Rec & { readonly kind: 'CancelRecurring'; readonly job: Job }

/** To the executor: drop the starts and promotions of these instances whose agents have not begun. */
export type WithdrawActivations = Rec & {
  readonly kind: 'WithdrawActivations'
  readonly instances: SortedSet<Instance>
}

/** From the executor: these operations will have no result. */
export type ActivationsWithdrawn = Rec & { readonly kind: 'ActivationsWithdrawn'; readonly jobs: SortedSet<Job> }

/** From the executor: the result of an operation. */
export type Finished = Rec & { readonly kind: 'Finished'; readonly job: Job; readonly ending: AgentResult }

/** To the executor: emit `ReadyToExit` once the running agents have ended. */
export type Drain = Rec & { readonly kind: 'Drain' }

/**
 * To `cluster/remote-nodes`: the satellites of the CIB, and those that may have active resources (`unclean`). `acting`: this partition
 * may fence. `wait`: the grace period. `redefined`: resource parameters have changed. After this signal, and after `RemoteFound` or
 * `RemoteLost`, no transition is computed until `Proceed`.
 */
export type SatellitesExpected = Rec & {
  readonly kind: 'Expecting'
  readonly satellites: SortedSet<NodeId>
  readonly unclean: SortedSet<NodeId>
  readonly acting: boolean
  readonly wait: number
  readonly redefined: boolean
}

/** To `cluster/remote-nodes`: a command for a satellite, which its parent forwards. */
export type CommandSatellite = Rec & { readonly kind: 'Directed'; readonly node: NodeId; readonly directive: Directive }

/**
 * To `cluster/remote-nodes`: these satellites have been probed, and have stopped every resource that is not allowed on them.
 */
export type RemotesSettled = Rec & { readonly kind: 'RemotesSettled'; readonly nodes: SortedSet<NodeId> }

/** From `cluster/remote-nodes`, like the rest below: every member of the ring has sent `OverdueSatellites`. */
export type SatellitesSupported = Rec & { readonly kind: 'AllKnowSatellites' }

/** A satellite has reported its whole state. */
export type RemoteFound = Rec & { readonly kind: 'RemoteFound'; readonly node: NodeId; readonly own: NodeHistory }

/** These satellites get a new grace period. */
export type GraceRenewed = Rec & { readonly kind: 'GraceRenewed'; readonly satellites: SortedSet<NodeId> }

/** A satellite's session has ended, so its state is no longer known. */
export type RemoteLost = Rec & { readonly kind: 'RemoteLost'; readonly node: NodeId }

/** The result of an operation on a satellite. */
export type RemoteResult = Rec & {
  readonly kind: 'RemoteRan'
  readonly node: NodeId
  readonly job: Job
  readonly ending: AgentResult
}

/** A satellite wants to shut down. */
export type RemoteShutdownRequested = Rec & { readonly kind: 'RemoteRetires'; readonly node: NodeId }

/** These satellites may start resources on this ring, which must be stored in `seen` first. */
export type RemotesSeen = Rec & { readonly kind: 'RemotesSeen'; readonly nodes: SortedSet<NodeId> }

/**
 * Transitions may be computed again. `without` lists the satellites in their grace period: actions that depend on them wait.
 */
export type Proceed = Rec & { readonly kind: 'Proceed'; readonly without: SortedSet<NodeId> }

export const SequenceNumberShape: RecordShape = {
  kind: 'record',
  name: 'Place',
  source: 'SequenceNumber',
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
  fields: [{ name: 'place', shape: SequenceNumberShape }, { name: 'cluster', shape: ClusterShape }],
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
    { name: 'place', shape: SequenceNumberShape },
    { name: 'standby', shape: { kind: 'bool' } },
    { name: 'leased', shape: { kind: 'bool' } },
  ],
}

export const MemberStatusShape: RecordShape = {
  kind: 'record',
  name: 'Report',
  source: 'MemberStatus',
  tag: false,
  fields: [
    { name: 'quorate', shape: { kind: 'bool' } },
    { name: 'fresh', shape: { kind: 'bool' } },
    { name: 'departed', shape: { kind: 'bool' } },
    { name: 'since', shape: { kind: 'int' } },
    { name: 'panics', shape: { kind: 'bool' } },
    { name: 'now', shape: { kind: 'int' } },
    { name: 'own', shape: NodeHistoryShape },
    { name: 'rebooting', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } } },
    { name: 'unprobed', shape: { kind: 'set', of: JobShape } },
    { name: 'absences', shape: { kind: 'map', key: { kind: 'node' }, of: AbsenceShape } },
    { name: 'seen', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } } },
  ],
}

export const StateAgeShape: EnumShape = {
  kind: 'enum',
  name: 'StateAge',
  cases: [{ name: 'AsSaved', fields: [] }, { name: 'MayBeOutdated', fields: [] }, { name: 'SinceQuorum', fields: [] }],
}

export const ShutdownLockShape: RecordShape = {
  kind: 'record',
  name: 'ShutdownLock',
  tag: false,
  fields: [
    { name: 'node', shape: { kind: 'node' } },
    { name: 'since', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

export const CarryoverShape: RecordShape = {
  kind: 'record',
  name: 'Carryover',
  tag: false,
  fields: [
    { name: 'time', shape: { kind: 'option', of: LocalTimeShape } },
    { name: 'locks', shape: { kind: 'map', key: { kind: 'text' }, of: ShutdownLockShape } },
  ],
}

export const KnowledgeShape: RecordShape = {
  kind: 'record',
  name: 'Knowledge',
  tag: false,
  fields: [
    { name: 'doubted', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'carryover', shape: CarryoverShape },
    { name: 'roles', shape: RoleReportShape },
    { name: 'deletions', shape: { kind: 'set', of: DeletionShape } },
    { name: 'neverQuorate', shape: { kind: 'bool' } },
    { name: 'canPlan', shape: { kind: 'bool' } },
    { name: 'stateAge', shape: StateAgeShape },
  ],
}

export const RoleConfirmationShape: RecordShape = {
  kind: 'record',
  name: 'RoleConfirmation',
  tag: false,
  fields: [
    { name: 'resource', shape: { kind: 'text' } },
    { name: 'number', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'node', shape: { kind: 'node' } },
    { name: 'role', shape: { kind: 'int' } },
  ],
}

export const ClusterRequestShape: EnumShape = {
  kind: 'enum',
  name: 'Order',
  source: 'ClusterRequest',
  cases: [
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
      name: 'SetTicketStandby',
      fields: [{ name: 'ticket', shape: { kind: 'text' } }, { name: 'on', shape: { kind: 'bool' } }],
    },
    {
      name: 'LeaseTicket',
      fields: [
        { name: 'ticket', shape: { kind: 'text' } },
        { name: 'validFor', shape: { kind: 'duration' } },
        { name: 'standby', shape: { kind: 'bool' } },
      ],
    },
    { name: 'CleanUp', fields: [{ name: 'cleanup', shape: CleanupRequestShape }] },
    {
      name: 'FailResource',
      fields: [{ name: 'resource', shape: { kind: 'text' } }, { name: 'node', shape: { kind: 'node' } }],
    },
    { name: 'ConfirmFenced', fields: [{ name: 'node', shape: { kind: 'node' } }] },
    { name: 'Fence', fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'action', shape: { kind: 'text' } }] },
    {
      name: 'FenceAtOnce',
      fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'action', shape: { kind: 'text' } }],
    },
    { name: 'Retire', source: 'RequestShutdown', fields: [] },
    { name: 'StopAll', fields: [] },
    { name: 'Barrier', fields: [] },
    { name: 'ConfirmRole', fields: [{ name: 'confirmation', shape: RoleConfirmationShape }] },
    {
      name: 'SetFailCount',
      fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'entry', shape: FailCountEntryShape }],
    },
  ],
}

export const DiskConditionShape: EnumShape = {
  kind: 'enum',
  name: 'DiskCondition',
  cases: [
    { name: 'Healthy', fields: [] },
    { name: 'Slow', fields: [] },
    { name: 'Full', fields: [] },
    { name: 'Failing', fields: [] },
  ],
}

export const ControllerMessageShape: EnumShape = {
  kind: 'enum',
  name: 'CibWord',
  source: 'ControllerMessage',
  cases: [
    { name: 'HasDigest', fields: [{ name: 'ring', shape: RingShape }, { name: 'digest', shape: { kind: 'text' } }] },
    {
      name: 'Offers',
      source: 'RevisionOffer',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'revision', shape: RevisionShape },
        { name: 'served', shape: { kind: 'bool' } },
        { name: 'protocol', shape: { kind: 'int' } },
      ],
    },
    {
      name: 'Hands',
      source: 'CibSync',
      fields: [{ name: 'ring', shape: RingShape }, { name: 'configuration', shape: ConfigurationShape }],
    },
    {
      name: 'Introduction',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'naming', shape: NamingShape },
        { name: 'folder', shape: ProvenanceShape },
        { name: 'revision', shape: RevisionShape },
      ],
    },
    {
      name: 'CibSupplied',
      fields: [{ name: 'ring', shape: RingShape }, { name: 'configuration', shape: ConfigurationShape }],
    },
    {
      name: 'KeepsAside',
      source: 'ConflictReport',
      fields: [{ name: 'revisions', shape: { kind: 'list', of: RevisionShape } }],
    },
    {
      name: 'Asked',
      source: 'RequestSubmitted',
      fields: [
        { name: 'id', shape: { kind: 'int' } },
        { name: 'order', shape: ClusterRequestShape },
        { name: 'base', shape: { kind: 'int' } },
      ],
    },
    { name: 'Applied', fields: [{ name: 'asker', shape: { kind: 'node' } }, { name: 'id', shape: { kind: 'int' } }] },
    { name: 'CommitOffer', fields: [{ name: 'ring', shape: RingShape }, { name: 'commit', shape: CommitStateShape }] },
    {
      name: 'RevisionStored',
      fields: [{ name: 'ring', shape: RingShape }, { name: 'revision', shape: RevisionShape }],
    },
    {
      name: 'NotStored',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'asker', shape: { kind: 'node' } },
        { name: 'id', shape: { kind: 'int' } },
      ],
    },
    { name: 'Lists', source: 'NodelistReport', fields: [{ name: 'snapshot', shape: SnapshotShape }] },
    {
      name: 'Holds',
      source: 'TicketReport',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'grants', shape: { kind: 'map', key: { kind: 'text' }, of: GrantShape } },
        { name: 'revoked', shape: { kind: 'map', key: { kind: 'text' }, of: SequenceNumberShape } },
      ],
    },
    {
      name: 'Expired',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'ticket', shape: { kind: 'text' } },
        { name: 'place', shape: SequenceNumberShape },
      ],
    },
    { name: 'FencingEnded', fields: [{ name: 'event', shape: FenceEventShape }] },
    {
      name: 'KnowsFencings',
      source: 'FenceHistorySync',
      fields: [{ name: 'events', shape: { kind: 'set', of: FenceEventShape } }],
    },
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
      source: 'ResetWaitRequest',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'node', shape: { kind: 'node' } },
        { name: 'time', shape: { kind: 'duration' } },
      ],
    },
    {
      name: 'Waited',
      source: 'ResetWaitDone',
      fields: [{ name: 'ring', shape: RingShape }, { name: 'node', shape: { kind: 'node' } }],
    },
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
      source: 'OverdueSatellites',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'satellites', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
        { name: 'vetted', shape: { kind: 'set', of: { kind: 'node' } } },
      ],
    },
    {
      name: 'Connects',
      source: 'ConnectionChanges',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'gained', shape: { kind: 'set', of: { kind: 'node' } } },
        { name: 'broken', shape: { kind: 'set', of: { kind: 'node' } } },
      ],
    },
    {
      name: 'Relays',
      source: 'RelayedReport',
      fields: [
        { name: 'satellite', shape: { kind: 'node' } },
        { name: 'tenure', source: 'session', shape: RemoteSessionShape },
        { name: 'account', source: 'report', shape: RemoteReportShape },
      ],
    },
    { name: 'Noted', source: 'StoredAck', fields: [{ name: 'ring', shape: RingShape }] },
    { name: 'GoesOn', source: 'ResumeWithoutSatellites', fields: [{ name: 'ring', shape: RingShape }] },
    {
      name: 'GivesUp',
      source: 'GracePeriodOver',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'satellites', shape: { kind: 'set', of: { kind: 'node' } } },
      ],
    },
    { name: 'HasQuorum', fields: [{ name: 'now', shape: { kind: 'bool' } }] },
    {
      name: 'Ran',
      source: 'OperationResult',
      fields: [{ name: 'job', shape: JobShape }, { name: 'ending', shape: AgentResultShape }],
    },
    {
      name: 'Fenced',
      fields: [
        { name: 'node', shape: { kind: 'node' } },
        { name: 'done', shape: { kind: 'bool' } },
        { name: 'succeeded', shape: { kind: 'set', of: CallShape } },
      ],
    },
    { name: 'RebootReported', fields: [{ name: 'ring', shape: RingShape }, { name: 'node', shape: { kind: 'node' } }] },
    { name: 'StillRunning', fields: [{ name: 'ring', shape: RingShape }, { name: 'fencer', shape: { kind: 'node' } }] },
    { name: 'RebootOver', fields: [{ name: 'node', shape: { kind: 'node' } }] },
    {
      name: 'CallsInFlight',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'satellites', shape: { kind: 'set', of: { kind: 'node' } } },
      ],
    },
    {
      name: 'Unfenced',
      fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'done', shape: { kind: 'bool' } }],
    },
    {
      name: 'UnfencingPassed',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'node', shape: { kind: 'node' } },
        { name: 'succeeded', shape: { kind: 'set', of: CallShape } },
      ],
    },
    { name: 'SwitchOnProposed', fields: [{ name: 'ring', shape: RingShape }, { name: 'call', shape: SwitchOnShape }] },
    { name: 'SwitchOnConsent', fields: [{ name: 'ring', shape: RingShape }, { name: 'call', shape: SwitchOnShape }] },
    { name: 'SwitchOnEnded', fields: [{ name: 'node', shape: { kind: 'node' } }] },
    {
      name: 'SwitchOnsInFlight',
      fields: [{ name: 'ring', shape: RingShape }, { name: 'calls', shape: { kind: 'set', of: SwitchOnShape } }],
    },
    { name: 'Ticks', source: 'ClockTick', fields: [{ name: 'now', shape: { kind: 'int' } }] },
    { name: 'Enough', source: 'StartupTimeout', fields: [] },
    { name: 'TimeReached', fields: [{ name: 'ring', shape: RingShape }, { name: 'reading', shape: LocalTimeShape }] },
    { name: 'PromotionDue', source: 'PauseOver', fields: [] },
    { name: 'PlanDigest', fields: [{ name: 'ring', shape: RingShape }, { name: 'digest', shape: { kind: 'text' } }] },
    { name: 'Proposal', fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'job', shape: JobShape }] },
    { name: 'CanPlan', fields: [{ name: 'ring', shape: RingShape }, { name: 'able', shape: { kind: 'bool' } }] },
    {
      name: 'TicketMembers',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'hosted', shape: { kind: 'set', of: { kind: 'text' } } },
        { name: 'managed', shape: { kind: 'set', of: { kind: 'text' } } },
      ],
    },
    { name: 'TicketUnmanaged', fields: [{ name: 'ticket', shape: { kind: 'text' } }] },
    {
      name: 'MemberCall',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'id', shape: { kind: 'int' } },
        { name: 'host', shape: { kind: 'node' } },
        { name: 'request', shape: { kind: 'text' } },
      ],
    },
    {
      name: 'MemberReply',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'id', shape: { kind: 'int' } },
        { name: 'caller', shape: { kind: 'node' } },
        { name: 'answer', shape: { kind: 'text' } },
      ],
    },
    {
      name: 'RequestStored',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'asker', shape: { kind: 'node' } },
        { name: 'id', shape: { kind: 'int' } },
      ],
    },
    {
      name: 'DiskState',
      fields: [{ name: 'ring', shape: RingShape }, { name: 'condition', shape: DiskConditionShape }],
    },
    { name: 'UncommittedInUse', fields: [{ name: 'ring', shape: RingShape }] },
    {
      name: 'StatusReport',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'report', shape: MemberStatusShape },
        { name: 'knowledge', shape: KnowledgeShape },
      ],
    },
    {
      name: 'LeasesDoubted',
      fields: [{ name: 'ring', shape: RingShape }, { name: 'tickets', shape: { kind: 'set', of: { kind: 'text' } } }],
    },
    { name: 'Claimed', fields: [{ name: 'ring', shape: RingShape }, { name: 'claim', shape: ClaimShape }] },
    { name: 'WaitOverridden', fields: [{ name: 'ring', shape: RingShape }] },
  ],
}

export const AnnounceShape: RecordShape = {
  kind: 'record',
  name: 'Announce',
  tag: true,
  fields: [{ name: 'word', source: 'msg', shape: ControllerMessageShape }],
}

export const AnnouncedShape: RecordShape = {
  kind: 'record',
  name: 'Announced',
  tag: true,
  fields: [{ name: 'word', source: 'msg', shape: ControllerMessageShape }, { name: 'from', shape: { kind: 'node' } }],
}

export const MessageQueuedShape: RecordShape = {
  kind: 'record',
  name: 'MessageQueued',
  tag: true,
  fields: [{ name: 'msg', shape: ControllerMessageShape }],
}

export const RunAgentShape: RecordShape = {
  kind: 'record',
  name: 'Run',
  source: 'RunAgent',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }, { name: 'notice', shape: { kind: 'option', of: RecoveryHintShape } }],
}

export const CallDueShape: RecordShape = {
  kind: 'record',
  name: 'CallDue',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }],
}

export const BeginCallShape: RecordShape = {
  kind: 'record',
  name: 'BeginCall',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }],
}

export const DropCallShape: RecordShape = {
  kind: 'record',
  name: 'DropCall',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }],
}

export const AgentExitedShape: RecordShape = {
  kind: 'record',
  name: 'Ended',
  source: 'AgentExited',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }, { name: 'ending', shape: AgentResultShape }],
}

export const OrphanEndedShape: RecordShape = {
  kind: 'record',
  name: 'OrphanEnded',
  tag: true,
  fields: [
    { name: 'instance', shape: InstanceShape },
    { name: 'task', shape: { kind: 'text' } },
    { name: 'exitCode', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

export const ForgetOrphanShape: RecordShape = {
  kind: 'record',
  name: 'ForgetOrphan',
  tag: true,
  fields: [{ name: 'instance', shape: InstanceShape }],
}

export const SettlingRequestedShape: RecordShape = {
  kind: 'record',
  name: 'Settles',
  source: 'SettlingRequested',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }],
}

export const InheritedShape: RecordShape = {
  kind: 'record',
  name: 'Inherited',
  tag: true,
  fields: [
    { name: 'probes', shape: { kind: 'map', key: JobShape, of: { kind: 'bool' } } },
    { name: 'sameBoot', shape: { kind: 'bool' } },
  ],
}

export const RunInheritedShape: RecordShape = {
  kind: 'record',
  name: 'RunInherited',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }],
}

export const CompareParametersShape: RecordShape = {
  kind: 'record',
  name: 'CompareParameters',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }],
}

export const ParametersComparedShape: RecordShape = {
  kind: 'record',
  name: 'ParametersCompared',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }, { name: 'change', shape: ParameterChangeShape }],
}

export const SubmitRequestShape: RecordShape = {
  kind: 'record',
  name: 'Ask',
  source: 'SubmitRequest',
  tag: true,
  fields: [{ name: 'id', shape: { kind: 'int' } }, { name: 'order', shape: ClusterRequestShape }],
}

export const RequestAnsweredShape: RecordShape = {
  kind: 'record',
  name: 'Answer',
  source: 'RequestAnswered',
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

export const ReadClockShape: RecordShape = { kind: 'record', name: 'ReadClock', tag: true, fields: [] }

export const ClockReadShape: RecordShape = {
  kind: 'record',
  name: 'ClockRead',
  tag: true,
  fields: [{ name: 'reading', shape: LocalTimeShape }],
}

export const ShutdownEscalatedShape: RecordShape = { kind: 'record', name: 'ShutdownEscalated', tag: true, fields: [] }

export const FencedAliveShape: RecordShape = { kind: 'record', name: 'FencedAlive', tag: true, fields: [] }

export const PlansDifferShape: RecordShape = {
  kind: 'record',
  name: 'PlansDiffer',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const PlanFailedShape: RecordShape = {
  kind: 'record',
  name: 'PlanFailed',
  tag: true,
  fields: [{ name: 'error', shape: { kind: 'text' } }],
}

export const FallbackBegunShape: RecordShape = {
  kind: 'record',
  name: 'FallbackBegun',
  tag: true,
  fields: [{ name: 'fenced', shape: { kind: 'set', of: { kind: 'node' } } }],
}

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

export const ProtocolAgreedShape: RecordShape = { kind: 'record', name: 'ProtocolAgreed', tag: true, fields: [] }

export const StateSetAsideShape: RecordShape = {
  kind: 'record',
  name: 'StateSetAside',
  tag: true,
  fields: [{ name: 'revision', shape: RevisionShape }, { name: 'established', shape: { kind: 'bool' } }],
}

export const SynchronizedShape: RecordShape = {
  kind: 'record',
  name: 'Synchronized',
  tag: true,
  fields: [
    { name: 'cluster', shape: ClusterShape },
    { name: 'changed', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'verdict', shape: RingVerdictShape },
    { name: 'hasPreviousRelease', shape: { kind: 'bool' } },
  ],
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

export const ApplyRequestShape: RecordShape = {
  kind: 'record',
  name: 'Obey',
  source: 'ApplyRequest',
  tag: true,
  fields: [{ name: 'order', shape: ClusterRequestShape }, { name: 'from', shape: { kind: 'node' } }],
}

export const TicketsChangedShape: RecordShape = {
  kind: 'record',
  name: 'TicketsAre',
  source: 'TicketsChanged',
  tag: true,
  fields: [
    { name: 'tickets', shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'bool' } } },
    { name: 'timed', shape: { kind: 'bool' } },
    { name: 'doubted', shape: { kind: 'set', of: { kind: 'text' } } },
  ],
}

export const AttributesChangedShape: RecordShape = {
  kind: 'record',
  name: 'AttributesAre',
  source: 'AttributesChanged',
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
    { name: 'place', shape: SequenceNumberShape },
    { name: 'deferred', shape: { kind: 'set', of: { kind: 'int' } } },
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

export const WithdrawActivationsShape: RecordShape = {
  kind: 'record',
  name: 'WithdrawActivations',
  tag: true,
  fields: [{ name: 'instances', shape: { kind: 'set', of: InstanceShape } }],
}

export const ActivationsWithdrawnShape: RecordShape = {
  kind: 'record',
  name: 'ActivationsWithdrawn',
  tag: true,
  fields: [{ name: 'jobs', shape: { kind: 'set', of: JobShape } }],
}

export const FinishedShape: RecordShape = {
  kind: 'record',
  name: 'Finished',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }, { name: 'ending', shape: AgentResultShape }],
}

export const DrainShape: RecordShape = { kind: 'record', name: 'Drain', tag: true, fields: [] }

export const SatellitesExpectedShape: RecordShape = {
  kind: 'record',
  name: 'Expecting',
  source: 'SatellitesExpected',
  tag: true,
  fields: [
    { name: 'satellites', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'unclean', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'acting', shape: { kind: 'bool' } },
    { name: 'wait', shape: { kind: 'duration' } },
    { name: 'redefined', shape: { kind: 'bool' } },
  ],
}

export const CommandSatelliteShape: RecordShape = {
  kind: 'record',
  name: 'Directed',
  source: 'CommandSatellite',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'directive', shape: DirectiveShape }],
}

export const RemotesSettledShape: RecordShape = {
  kind: 'record',
  name: 'RemotesSettled',
  tag: true,
  fields: [{ name: 'nodes', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const SatellitesSupportedShape: RecordShape = {
  kind: 'record',
  name: 'AllKnowSatellites',
  source: 'SatellitesSupported',
  tag: true,
  fields: [],
}

export const RemoteFoundShape: RecordShape = {
  kind: 'record',
  name: 'RemoteFound',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'own', shape: NodeHistoryShape }],
}

export const GraceRenewedShape: RecordShape = {
  kind: 'record',
  name: 'GraceRenewed',
  tag: true,
  fields: [{ name: 'satellites', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const RemoteLostShape: RecordShape = {
  kind: 'record',
  name: 'RemoteLost',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const RemoteResultShape: RecordShape = {
  kind: 'record',
  name: 'RemoteRan',
  source: 'RemoteResult',
  tag: true,
  fields: [
    { name: 'node', shape: { kind: 'node' } },
    { name: 'job', shape: JobShape },
    { name: 'ending', shape: AgentResultShape },
  ],
}

export const RemoteShutdownRequestedShape: RecordShape = {
  kind: 'record',
  name: 'RemoteRetires',
  source: 'RemoteShutdownRequested',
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

const Carryover$ = maker<Carryover>('time', 'locks')
const RoleReport$ = maker<RoleReport>('roles', 'mayHaveForgotten')
const Knowledge$ = maker<Knowledge>('doubted', 'carryover', 'roles', 'deletions', 'neverQuorate', 'canPlan', 'stateAge')
const NodeMapping$ = maker<NodeMapping>('nodes', 'hosts')
const Value$ = maker<Value>('text', 'truth', 'score', 'ms', 'number', 'thousandths')

export const noKnowledge: Knowledge = Knowledge$({
  doubted: emptySet<string>(),
  carryover: Carryover$({ time: null, locks: emptyMap<string, ShutdownLock>() }),
  roles: RoleReport$({ roles: emptyMap<NodeId, SortedMap<Instance, RoleRecord>>(), mayHaveForgotten: false }),
  deletions: emptySet<Deletion>(),
  neverQuorate: false,
  canPlan: true,
  stateAge: 'AsSaved',
})

/**
 * The id of the `Barrier` by which a node that shuts down confirms that all members have recorded its clean shutdown.
 */
export const shutdownBarrierId: number = 0

/** The members whose daemon has started since another member called a device to reboot them. */
export function nodesBeingRebooted(reports: SortedMap<NodeId, MemberStatus>): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(reports).filter(
      ([n, target]) => reports.values.some(r => (get(r.rebooting, n) ?? target.since) < target.since)
    ).map(([n, target]) => n),
  )
}

/** Requests that fail instead of being repeated on a new ring, because the facts behind them may no longer hold. */
export function isPerishable(order: ClusterRequest): boolean {
  return order.kind === 'LeaseTicket' ||
    order.kind === 'ConfirmFenced' ||
    order.kind === 'ConfirmRole' ||
    order.kind === 'Fence' ||
    order.kind === 'FenceAtOnce'
}

export function satellitesOf(cluster: Cluster): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(cluster.hosts).filter(([n, h]) => isSatellite(itemAt(cluster.cib.nodes, h, '435:96'))).map(([n, h]) => n),
  )
}

export function ringNodesOf(cluster: Cluster): SortedSet<NodeId> {
  return without(keysOf(cluster.hosts), satellitesOf(cluster))
}

export function mappingOf(cluster: Cluster): NodeMapping {
  return NodeMapping$({ nodes: cluster.cib.nodes, hosts: cluster.hosts })
}

export function withMapping(cluster: Cluster, now: NodeMapping): Cluster {
  return alter(cluster, { hosts: now.hosts, cib: alter(cluster.cib, { nodes: now.nodes }) })
}

/** The order of sequence numbers: by ring id, then by index. */
export function precedes(one: SequenceNumber, other: SequenceNumber): boolean {
  return one.ring.seq !== other.ring.seq
    ? one.ring.seq < other.ring.seq
    : one.ring.rep !== other.ring.rep ? one.ring.rep < other.ring.rep : one.index < other.index
}

/** A boolean as the value of an attribute. */
export function booleanValue(on: boolean): Value {
  return Value$({ text: on ? 'true' : 'false', truth: on, score: null, ms: null, number: null, thousandths: null })
}

/** Adds the transient attributes to the nodes of a CIB. */
export function withTransientAttributes(
  given2: Cluster,
  written: SortedMap<NodeId, SortedMap<string, AttributeValue>>,
): Cluster {
  let cluster: Cluster = given2
  for (const [n, h] of pairs(keepKeys(given2.hosts, keysOf(written)))) {
    cluster = alter(cluster, {
      cib: alter(cluster.cib, {
        nodes: replaceAt(
          cluster.cib.nodes,
          h,
          withAttributes(itemAt(given2.cib.nodes, h, '455:44'), valueAt(written, n, '455:64')),
          '455:5',
        ),
      }),
    })
  }
  return cluster
}
