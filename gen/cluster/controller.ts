// Written by `npm run gen` from spec/cluster/controller.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import { $delegated } from '../../src/core/delegation.ts'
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
  keepPairs,
  keysOf,
  mapValues,
  meets,
  merge,
  only,
  pairs,
  put,
  size,
  sortBy,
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
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { foundActive } from '../cluster/agent-calls.ts'
import { interruptsMonitors } from '../cluster/agent-order.ts'
import { type AttributeValue, AttributeValueShape } from '../cluster/attribute-values.ts'
import {
  calendarOf,
  datedParameters,
  evaluatedAt,
  isOutdatedAt,
  timeAfter,
  timeOfCompilation,
  upcomingChanges,
} from '../cluster/calendar.ts'
import {
  type CleanupRequest,
  afterCleanup,
  covers,
  inactiveAndManagedAgain,
  instanceOf,
  ownProbesDue,
  replacedAgents,
  resourcesOf,
  withStoppedInDoubt,
} from '../cluster/cleanup.ts'
import { type RefusedAction, RefusedActionShape } from '../cluster/controller/activation.ts'
import type { PlanOutcome } from '../cluster/controller/failed-plans.ts'
import {
  type AbandonPlan,
  AbandonPlanShape,
  type DelayedPlan,
  DelayedPlanShape,
  type PlanArrived,
  PlanArrivedShape,
  type PlanDelayed,
  PlanDelayedShape,
  longestPlanWait,
  longestTicketWait,
} from '../cluster/controller/overdue-plans.ts'
import { type DigestedStep, digestOfPlan, renewalDelay } from '../cluster/controller/plan-digests.ts'
import { deletionsBetween, stillDeleted, unfinished, withDeletions, withLaterSuccessors } from '../cluster/deletions.ts'
import { hasFailureAt, withFailuresRedated } from '../cluster/failure-dates.ts'
import { type Call, barredOn } from '../cluster/fence-levels.ts'
import {
  type FencingOver,
  FencingOverShape,
  type Reappeared,
  ReappearedShape,
  type RebootBegan,
  RebootBeganShape,
  type RebootSettled,
  RebootSettledShape,
  type Request,
  RequestShape,
  type SwitchedOffLate,
  SwitchedOffLateShape,
  type TargetRuns,
  TargetRunsShape,
} from '../cluster/fencer.ts'
import {
  type ActivationRefused,
  ActivationRefusedShape,
  type GateView,
  type Refusal,
  type TicketHeldBack,
  TicketHeldBackShape,
  isActivation,
  refusalOf,
  stopDueBeforeUnfencing,
} from '../cluster/gate.ts'
import {
  type ConfirmationDecided,
  ConfirmationDecidedShape,
  applyConfirmation,
  instancesLoweredBy,
  objectionTo,
} from '../cluster/gate/confirmation.ts'
import { isFailureWaived, isFencingEnabled, quorumPolicyOf, recoverableRole } from '../cluster/gate/limits.ts'
import {
  type GateMemory,
  GateMemoryShape,
  type Slot,
  emptyMemory,
  rememberDoubts,
  rememberOperation,
  rememberTransition,
} from '../cluster/gate/memory.ts'
import { type RoleReport, RoleReportShape, rolesOfAbsent, rolesOfMember } from '../cluster/gate/role-reports.ts'
import {
  type ActiveSinceBoot,
  ActiveSinceBootShape,
  type RoleRecord,
  RoleRecordShape,
  afterBeginning,
  afterDelivery,
  afterHistory,
  expectingArrival,
  instanceIn,
  leftActive,
  recordOf,
  recordedHolders,
  setRecord,
} from '../cluster/gate/roles.ts'
import { type RolesDropped, RolesDroppedShape, holdersOfTicket, unprovenHolders } from '../cluster/gate/unproven.ts'
import { isMonitorEntry, lastAction, mayRun } from '../cluster/history-entries.ts'
import {
  type GrantInDoubt,
  GrantInDoubtShape,
  type LeaseExpired,
  LeaseExpiredShape,
  type WatchGrants,
  WatchGrantsShape,
} from '../cluster/leases.ts'
import {
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type ApplyRequest,
  ApplyRequestShape,
  type AttributesChanged,
  AttributesChangedShape,
  type CancelRecurring,
  CancelRecurringShape,
  type Carryover,
  CarryoverShape,
  type Clock,
  type ClockRead,
  ClockReadShape,
  ClockShape,
  type Cluster,
  type ClusterRequest,
  ClusterShape,
  type CommandSatellite,
  CommandSatelliteShape,
  type ControllerMessage,
  type Departing,
  DepartingShape,
  type Drain,
  DrainShape,
  type Execute,
  ExecuteShape,
  type FallbackBegun,
  FallbackBegunShape,
  type FencedAlive,
  FencedAliveShape,
  type FencingNeeded,
  FencingNeededShape,
  type FencingOrdered,
  FencingOrderedShape,
  type Finished,
  FinishedShape,
  type FirstCib,
  FirstCibShape,
  type GraceRenewed,
  GraceRenewedShape,
  type Inherited,
  InheritedShape,
  type Loaded,
  LoadedShape,
  type MemberStatus,
  MemberStatusShape,
  type PlanFailed,
  PlanFailedShape,
  type Planned,
  PlannedShape,
  type PlansDiffer,
  PlansDifferShape,
  type Proceed,
  ProceedShape,
  type ProtocolAgreed,
  ProtocolAgreedShape,
  type ReadClock,
  ReadClockShape,
  type Reconfigured,
  ReconfiguredShape,
  type RemoteFound,
  RemoteFoundShape,
  type RemoteLost,
  RemoteLostShape,
  type RemoteResult,
  RemoteResultShape,
  type RemoteShutdownRequested,
  RemoteShutdownRequestedShape,
  type RemotesSeen,
  RemotesSeenShape,
  type RemotesSettled,
  RemotesSettledShape,
  type Replica,
  ReplicaShape,
  type RequestAnswered,
  RequestAnsweredShape,
  type RoleConfirmation,
  type SatellitesExpected,
  SatellitesExpectedShape,
  type SatellitesSupported,
  SatellitesSupportedShape,
  type SequenceNumber,
  type Serving,
  ServingShape,
  type ShutdownEscalated,
  ShutdownEscalatedShape,
  type ShutdownLock,
  ShutdownLockShape,
  type StateSetAside,
  StateSetAsideShape,
  type SubmitRequest,
  SubmitRequestShape,
  type Synchronized,
  SynchronizedShape,
  type TicketStopped,
  TicketStoppedShape,
  type TicketsChanged,
  TicketsChangedShape,
  booleanValue,
  nodesBeingRebooted,
  ringNodesOf,
  satellitesOf,
  shutdownBarrierId,
  withTransientAttributes,
} from '../cluster/messages.ts'
import {
  type Route,
  RouteShape,
  concerns,
  continuations,
  hasUnfenced,
  isReprobe,
  migratable,
  repeatsFailedProbe,
  routesOf,
  withMigrationRoute,
} from '../cluster/migration.ts'
import {
  type NodelistShared,
  NodelistSharedShape,
  type Roster,
  type RosterChanged,
  RosterChangedShape,
  type ShareNodelist,
  ShareNodelistShape,
} from '../cluster/nodelist.ts'
import {
  type AgentResult,
  type Instance,
  InstanceShape,
  type Job,
  JobShape,
  type NodeHistory,
  NodeHistoryShape,
  busy,
  cancelsMonitors,
  emptyHistory,
  failed,
  historyOf,
  isConfigured,
  isNewFailure,
  isProbe,
  jobFor,
  mustRecord,
  nodeHistoryOf,
  outcome,
  outcomesOf,
  sameResource,
  withAgentResult,
  withFailuresCleared,
  withOutdatedParameters,
  withPendingOperation,
  withTransientValue,
  withUnfencedMark,
  withoutHistory,
  withoutMonitor,
} from '../cluster/outcomes.ts'
import {
  type Absence,
  absenceOf,
  activeIn,
  asFenced,
  asLost,
  asOnline,
  asShutDown,
  fromAbsences,
  isClean,
  isOnline,
  withNodeHistory,
} from '../cluster/peers.ts'
import { type PlanInput, type TransitionPlan, planTransition } from '../cluster/planner.ts'
import { barredWithoutPlan, fallbackSteps, isVacating } from '../cluster/planner/fallback.ts'
import { isHeldByDeleted } from '../cluster/planner/former-order.ts'
import { pauseOn } from '../cluster/planner/promotions.ts'
import {
  type Replan,
  maxRetriesAfterRefusal,
  monitorCancelled,
  replansAtDroppedHistory,
  replansAtRefusal,
  replansAtResult,
  replansAtStep,
} from '../cluster/planner/replanning.ts'
import { rivalsIn } from '../cluster/planner/rivals.ts'
import {
  type StepIndex,
  StepIndexShape,
  indexOf,
  noSteps,
  windowOf,
  withBegun,
  withoutStep,
} from '../cluster/progress.ts'
import { isRecheckDue, nextExpiryIn } from '../cluster/recheck.ts'
import {
  type ResetUnproven,
  ResetUnprovenShape,
  asSurvivor,
  doubtfulSurvivors,
  fencedSurvivors,
  isSurvivor,
  unfencingFirst,
  withProbeFirst,
  withoutProbeFirst,
} from '../cluster/rejoining.ts'
import { comparisonsDue } from '../cluster/reload.ts'
import type { Directive } from '../cluster/remote-messages.ts'
import { changesPromotionScores, hostsWithChanges, restartsUnderWay } from '../cluster/restarts.ts'
import { rosterOf } from '../cluster/roster.ts'
import { cleanupEndsLock, datedAt, expiredAt, expiriesOf } from '../cluster/shutdown-locks.ts'
import {
  type Step,
  type StepCommand,
  StepShape,
  defaultOperationTimeout,
  fencingIn,
  hostOf,
  isUnblocked,
  readySteps,
  runScheduler,
  taskOf,
  unabortable,
  withHostsRemapped,
  withPredecessors,
  withSuccessors,
} from '../cluster/steps.ts'
import {
  dependencies,
  isVacated,
  mayHave,
  mayRunWithoutTicket,
  underDeadman,
  withoutTicket,
} from '../cluster/ticket-loss.ts'
import {
  deadManProtocol,
  deletionProtocol,
  fallbackProtocol,
  gateProtocol,
  identityProtocol,
  protocolVersion,
  rivalsProtocol,
  rolesProtocol,
  seniorClockProtocol,
  successorsProtocol,
  unfencingProtocol,
} from '../cluster/versions.ts'
import { type NodesDown, NodesDownShape } from '../groups/view-filter-messages.ts'
import { $hashes } from '../hashes.ts'
import {
  type Cib,
  type Deletion,
  DeletionShape,
  type History,
  type OpHistoryEntry,
  type Ticket,
} from '../policy/cib.ts'
import { type LocalTime, LocalTimeShape } from '../policy/dates.ts'
import {
  statusPending,
  taskAsyncmon,
  taskMigrateFrom,
  taskMigrateTo,
  taskNotify,
  taskPromote,
  taskStart,
} from '../policy/ocf.ts'
import { started, stopped } from '../policy/state.ts'
import { optionsOf, usesUnfencing } from '../policy/unpack/options.ts'
import { type Value, boolValue, durationValue, emptyContext, merged } from '../policy/values.ts'
import { longestStall } from '../totem/delivery-queue.ts'
import { type AwaitSave, AwaitSaveShape, type SaveEnded, SaveEndedShape } from '../totem/saves.ts'
import {
  type Regular,
  RegularShape,
  type RenewRing,
  RenewRingShape,
  type Ring,
  RingShape,
  type Transitional,
  TransitionalShape,
} from '../totem/types.ts'
import { type QuorumChanged, QuorumChangedShape } from '../votequorum/messages.ts'

/**
 * The resource controller. It does the work of pacemaker-controld: it keeps the status section of the CIB, runs the scheduler and
 * executes the transition graph.
 *
 * There is no DC. The controller is a replicated state machine: every input that can change a decision is multicast in the ring's
 * total order (Totem's agreed order). All members therefore have the same configuration and status at the same point of that order,
 * and compute the same transition graph. Each member tracks every action of the graph, and executes only its own. Status is not stored
 * on disk: it is rebuilt from the members' reports on each new ring (a ring is one corosync membership).
 *
 * Messages. Members exchange `ControllerMessage`s: `Announce` multicasts one, and `Announced` delivers it. The controller's main
 * messages are `StateReport` (a member's status report), `OperationResult` (the result of an operation) and `Fenced` (the result of
 * fencing). `cluster/messages` declares them, and the signals shared with the other machines of a node: `cluster/replication`
 * (configuration and requests), `cluster/leases` (tickets), `cluster/attributes`, `cluster/fence-scheduler`, `cluster/executor` and
 * `cluster/remote-nodes`.
 *
 * This file holds the state, and dispatches delivered messages. The rest of the machine is in `cluster/controller/`:
 *
 * - `status-exchange`: rebuilds the status on a new ring.
 * - `results`: records the results of operations and fencing.
 * - `replanning`: plans again when `cluster/planner` says so.
 * - `activation`: passes each start, promotion and migration through `cluster/gate`.
 * - `roles`: remembers for the gate the highest role that each instance may have.
 * - `deletions`: remembers how deleted resources have to be stopped.
 * - `plan-digests`: verifies that all members have the same plan.
 * - `failed-plans`: survives an error in the planner.
 * - `overdue-plans`: abandons a plan for which a lost ticket cannot wait.
 * - `reboots`: keeps resources off a node that has rejoined while it is being fenced.
 * - `requests`: applies operators' requests, and changes of the configuration, tickets and attributes.
 * - `satellites`: tracks the satellites that run resources. A satellite is a node outside the ring, like a Pacemaker Remote node.
 * - `shutdown`: shuts a node down cleanly.
 * - `time`: agrees on the time for date rules and `failure-timeout`, and keeps the shutdown locks.
 * - `transition`: begins, executes and aborts transitions.
 *
 * A normal run:
 *
 * 1. A new ring is installed (`Regular`). The controller drops its transition and enters `Waiting`.
 * 2. Replication gives all members the same configuration (`Synchronized`). Each member multicasts its resource history in `StateReport`.
 * 3. When all reports are delivered, `buildStatus` builds the status from them and enters `Acting`. An absent node is unclean unless a
 * member knows that it shut down or was fenced.
 * 4. `computeTransition` gets the `Step`s of a transition from the planner. `advance` fires each step whose predecessors have
 * finished, and the node that the step names passes it to its executor (`Execute`).
 * 5. That node multicasts the result (`OperationResult`). Every member records it, finishes the step and fires its successors.
 * 6. A failure or any other unplanned change aborts the transition (`abortTransition`). The next one is computed once the actions in
 * flight have ended.
 *
 * Invariants, with their property names and some of the models that check them. `cluster/properties` states the guarantees and
 * assumptions.
 *
 * - A resource is not active or promoted on more nodes than configured: `once`, in `ClusterRules` and the models derived from it
 * (cluster/models/single-faults) and in `PairFaults` (cluster/models/combined-faults). `ClusterUnfenced` shows the violation without
 * fencing.
 * - Members at the same point of the order have the same replica: `agreed`, in `ClusterRules`.
 * - No resource is started without quorum: `withQuorum`, in `ClusterPart`.
 * - A clean shutdown completes without fencing: `leaves` and `notFenced`, in `ClusterShutdown`.
 * - Nothing healthy is stopped or fenced: `cluster/disruptions`, in `PairFaults` and cluster/models/ordinary-day.
 * - Liveness: after the faults end, the resources run again: `recovers`, in `PairFaults` and `ClusterRestartsAll`.
 *
 * Vocabulary: a `Node` is a corosync node id, and a *host* is the index of a node in the CIB's node list. A `NodeHistory` is one node's
 * section of the status, a `Job` is a resource operation, and an `AgentResult` is its result (see `cluster/outcomes`).
 */

const file = 'spec/cluster/controller.mu'
const { $attempt, delay, int, itemAt, max, maxOf, min, replaceAt, round, unmatched, valueAt } = partialOps(file)

/** The daemon may exit. Unless the shutdown was clean, `ShutdownEscalated` or `FencedAlive` comes first. */
export type ReadyToExit = Rec & { readonly kind: 'Released' }

export const ReadyToExitShape: RecordShape = {
  kind: 'record',
  name: 'Released',
  source: 'ReadyToExit',
  tag: true,
  fields: [],
}

const startupTimeout$ = maker<Named>('kind')
const escalation$ = maker<Named>('kind')
const nextReading$ = maker<Named>('kind')
const replanPause$ = maker<Named>('kind')
const ringRenewal$ = maker<Named>('kind')
const ticketWait$ = maker<Named>('kind')
const planWait$ = maker<Named>('kind')
const urgency$ = maker<Named>('kind')
const planPause$ = maker<Named>('kind')
const Ring$ = maker<Ring>('rep', 'seq')
const SequenceNumber$ = maker<SequenceNumber>('ring', 'index')
const Replica$ = maker<Replica>('place', 'cluster')
const FirstCib$ = maker<FirstCib>('kind', 'cluster')
const StartupTimeout$ = maker<ControllerMessage>('kind')
const Announce$ = maker<Announce>('kind', 'word')
const Absence$ = maker<Absence>('seq', 'clean', 'active')
const TargetRuns$ = maker<TargetRuns>('kind', 'node')
const NodelistShared$ = maker<NodelistShared>('kind', 'snapshot', 'from')
const OperationResult$ = maker<ControllerMessage>('kind', 'job', 'ending')
const RebootReported$ = maker<ControllerMessage>('kind', 'ring', 'node')
const RebootOver$ = maker<ControllerMessage>('kind', 'node')
const ClockTick$ = maker<ControllerMessage>('kind', 'now')
const NodelistReport$ = maker<ControllerMessage>('kind', 'snapshot')
const Reappeared$ = maker<Reappeared>('kind', 'node')
const RequestShutdown$ = maker<ClusterRequest>('kind')
const ShutdownEscalated$ = maker<ShutdownEscalated>('kind')
const Drain$ = maker<Drain>('kind')
const TimeReached$ = maker<ControllerMessage>('kind', 'ring', 'reading')
const PauseOver$ = maker<ControllerMessage>('kind')
const RenewRing$ = maker<RenewRing>('kind')
const WatchGrants$ = maker<WatchGrants>('kind')
const CanPlan$ = maker<ControllerMessage>('kind', 'ring', 'able')
const MemberStatus$ = maker<MemberStatus>(
  'quorate',
  'fresh',
  'departed',
  'since',
  'panics',
  'now',
  'own',
  'rebooting',
  'unprobed',
  'absences',
  'seen',
)
const InDoubt$ = maker<ControllerMessage>('kind', 'ring', 'resources')
const StateReport$ = maker<ControllerMessage>('kind', 'ring', 'report')
const Execute$ = maker<Execute>('kind', 'job', 'action')
const NodesDown$ = maker<NodesDown>('kind', 'nodes')
const Serving$ = maker<Serving>('kind', 'quorate')
const AwaitSave$ = maker<AwaitSave>('kind', 'owner', 'number')
const HasQuorum$ = maker<ControllerMessage>('kind', 'now')
const RunOperation$ = maker<StepCommand>('kind', 'host', 'job')
const PseudoAction$ = maker<StepCommand>('kind')
const Dismiss$ = maker<Directive>('kind')
const FencedAlive$ = maker<FencedAlive>('kind')
const FenceNode$ = maker<StepCommand>('kind', 'host', 'action')
const MarkUnfenced$ = maker<Directive>('kind')
const StillRunning$ = maker<ControllerMessage>('kind', 'ring', 'fencer')
const FencingOrdered$ = maker<FencingOrdered>('kind', 'node', 'request', 'origin')
const ApplyCleanup$ = maker<Directive>('kind', 'cleanup', 'names')
const SatellitesExpected$ = maker<SatellitesExpected>('kind', 'satellites', 'unclean', 'acting', 'wait', 'redefined')
const GraceRenewed$ = maker<GraceRenewed>('kind', 'satellites')
const CommandSatellite$ = maker<CommandSatellite>('kind', 'node', 'directive')
const Carryover$ = maker<Carryover>('time', 'locks')
const CarriedOver$ = maker<ControllerMessage>('kind', 'ring', 'carryover')
const ReadClock$ = maker<ReadClock>('kind')
const ReplanAfterActions$ = maker<Replan>('kind', 'reason')
const ActivationRefused$ = maker<ActivationRefused>('kind', 'node', 'job', 'refusal')
const RefusedAction$ = maker<RefusedAction>('node', 'job', 'refusal')
const ActiveWhileIsolated$ = maker<Refusal>('kind')
const NeverQuorate$ = maker<ControllerMessage>('kind', 'ring')
const Slot$ = maker<Slot>('node', 'number')
const RoleReport$ = maker<RoleReport>('roles', 'mayHaveForgotten')
const RolesKnown$ = maker<ControllerMessage>('kind', 'ring', 'report')
const RolesDropped$ = maker<RolesDropped>('kind', 'resource', 'nodes')
const ConfirmationDecided$ = maker<ConfirmationDecided>('kind', 'confirmation', 'instances', 'objection', 'origin')
const TicketHeldBack$ = maker<TicketHeldBack>('kind', 'ticket', 'resource', 'nodes')
const DeletionsKnown$ = maker<ControllerMessage>('kind', 'ring', 'deletions')
const DigestedStep$ = maker<DigestedStep>('command', 'after')
const PlanDigest$ = maker<ControllerMessage>('kind', 'ring', 'digest')
const PlansDiffer$ = maker<PlansDiffer>('kind', 'node')
const Computed$ = maker<PlanOutcome>('kind', 'plan')
const PlanFailed$ = maker<PlanFailed>('kind', 'error')
const FallbackBegun$ = maker<FallbackBegun>('kind', 'fenced')
const AbandonPlan$ = maker<AbandonPlan>('kind')
const RemotesSettled$ = maker<RemotesSettled>('kind', 'nodes')
const RosterChanged$ = maker<RosterChanged>('kind', 'roster')
const FencingNeeded$ = maker<FencingNeeded>('kind', 'requests')
const TicketStopped$ = maker<TicketStopped>('kind', 'ticket')
const Planned$ = maker<Planned>('kind', 'transition', 'host', 'cluster', 'place', 'deferred')
const BeginJob$ = maker<Directive>('kind', 'job', 'action', 'fatal')
const CancelJob$ = maker<Directive>('kind', 'job')
const CancelRecurring$ = maker<CancelRecurring>('kind', 'job')
const Departing$ = maker<Departing>('kind', 'vacant')
const Barrier$ = maker<ClusterRequest>('kind')
const SubmitRequest$ = maker<SubmitRequest>('kind', 'id', 'order')
const ResetFailCounts$ = maker<Directive>('kind', 'name')
const DropHistory$ = maker<Directive>('kind', 'name')
const GateView$ = maker<GateView>('cluster', 'rebooting', 'excused', 'memory', 'roles')
const PlanInput$ = maker<PlanInput>(
  'cluster',
  'protocol',
  'earlier',
  'urgent',
  'startingUp',
  'hasLeftovers',
  'unfencingFailed',
  'deadManFailed',
  'roles',
  'rebooting',
  'inGracePeriod',
  'doubted',
  'locks',
  'pausedPromotions',
  'memory',
)
const Request$ = maker<Request>(
  'name',
  'action',
  'timeout',
  'delay',
  'barred',
  'succeeded',
  'undelayed',
  'restoring',
  'othersTried',
  'needsConsent',
)

export type ControllerPhase = 'Waiting' | 'Acting'

export interface ControllerConfig {
  /** The CIB with which the cluster starts if no member has a stored one. */
  readonly initial: Cluster
  /** How long a starting cluster waits for nodes that have not been seen yet, before startup fencing. */
  readonly joining: number
  /** How long a node without active resources waits for the ring to accept its shutdown request. */
  readonly parting: number
  /**
   * The limit on probes and starts in flight per node, which must be equal on all members. It bounds how many of them an aborted
   * transition has to wait for.
   */
  readonly window: number
  /** Whether members compare digests of their plans. Most models compare the replicas themselves. */
  readonly comparesPlans: boolean
  /**
   * Whether members carry their records of roles across rings. A model can leave this message out if its histories show
   * every role, because the records are then rebuilt from those.
   */
  readonly carriesRoles: boolean
  /** Whether an error in the planner is survived. Most models report it as a runtime error. */
  readonly survivesFailedPlans: boolean
  /** Whether `Proposal` has an effect. Only the checks of the gate set this. */
  readonly takesProposals: boolean
  /** Whether `cluster/controller/sightings` applies. */
  readonly awaitsSaves: boolean
}

export interface ControllerState {
  readonly phase: ControllerPhase
  /**
   * For each node, the sequence number of the last ring on which it may have started a resource (see `cluster/peers`).
   */
  readonly seen: SortedMap<NodeId, number>
  readonly deletions: SortedSet<Deletion>
  /** This member's copy of the CIB with status. In `Acting` it is the same on all members at the same `place`. */
  readonly replica: Replica
  /** For each node, the sequence number of the ring from which the replica's information about it dates. */
  readonly asOf: SortedMap<NodeId, number>
  /** The version of the controllers' protocol that the current ring uses. */
  readonly ringProtocol: number
  /** The current ring. */
  readonly ring: Ring
  /** Its members; empty during a transitional configuration. */
  readonly members: SortedSet<NodeId>
  /**
   * The local votequorum's verdict. Decisions use `quorum()` instead, which changes at the same point on all members.
   */
  readonly quorate: boolean
  /**
   * This daemon has not yet been part of a cluster that has finished its startup wait for absent nodes (see `joining`).
   */
  readonly fresh: boolean
  /** The sequence number of this daemon's first ring with other nodes, or 0. It identifies the incarnation. */
  readonly since: number
  /**
   * This node's resource history. It records results at once, before their delivery, and is the source of the next report.
   */
  readonly own: NodeHistory
  /** The probes from `Inherited` whose resources have had no operation yet. */
  readonly inherited: SortedMap<Job, boolean>
  /** The machine has not been reset since some of them were active. */
  readonly survived: boolean
  /** `ResetUnproven` has come, and has not been reported yet. */
  readonly resetUnproven: boolean
  /**
   * The members' reports on this ring. After `buildStatus` only the fields that are still needed remain (see `withoutConsumedFields`).
   */
  readonly reports: SortedMap<NodeId, MemberStatus>
  /** Nodes that this node has fenced, until the result is delivered or included in a report. */
  readonly fenced: SortedSet<NodeId>
  /** The transition has completed this node's shutdown. */
  readonly released: boolean
  /**
   * The nodes that this node's fencer may be rebooting, each with the sequence number of the ring on which it called the device.
   */
  readonly rebooting: SortedMap<NodeId, number>
  /** The latest transient attributes from `AttributesChanged`. */
  readonly attributes: SortedMap<NodeId, SortedMap<string, AttributeValue>>
  /**
   * Resources that a live migration may have left active on a node whose history does not show it (see `cluster/migration`).
   */
  readonly doubted: SortedSet<string>
  /** The union of the `InDoubt` messages on a new ring, which becomes `doubted` in `buildStatus`. */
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
  /** aborted */ readonly stale: boolean
  /** Steps that are executed even after an abort: notifications, and the second half of a live migration. */
  /** unabortableSteps */ readonly lasting: SortedSet<number>
  /** Steps that complete a restart although attributes have aborted the transition (see `cluster/restarts`). */
  readonly restarting: SortedSet<number>
  /** The source and target of each migration step. */
  readonly routes: SortedMap<number, Route>
  /** A migration may still arrive from an unclean node that this transition does not fence. */
  readonly exposed: boolean
  /**
   * Another transition must follow this one, for example because it has only the urgent steps after the loss of a ticket.
   */
  readonly partial: boolean
  /** The transition is partial, has fencing and notifications, and has completed no other action yet. */
  readonly onlyNotified: boolean
  /**
   * The cluster is starting, and computes no transition until all nodes have joined or `StartupTimeout` is delivered.
   */
  /** awaitingNodes */ readonly waits: boolean
  /** The transition's `priority-fencing-delay` for each host, in seconds. */
  readonly delays: SortedMap<number, number>
  /** The fence devices that this node may not use, according to the transition. */
  readonly barred: SortedSet<string>
  /** An attempt to unfence a node has failed on this ring. */
  readonly unfencingFailed: boolean
  /**
   * An attempt to fence has failed after the loss of a ticket with `loss-policy=fence`, and fencing has been needed ever since.
   */
  readonly deadManFailed: boolean
  /** The requests last passed to the fence scheduler, by target. */
  readonly fencing: SortedMap<NodeId, Request>
  /** For each ticket that was revoked or put on standby, whether its dependent resources have stopped. */
  readonly vacant: SortedMap<string, boolean>
  /** The node id of each host that is a satellite. */
  readonly remotes: SortedMap<number, NodeId>
  /** Transitions are suspended until `Proceed`, because the state of some satellites is not settled. */
  /** awaitingSatellites */ readonly held: boolean
  /** Satellites in their grace period, without which transitions continue. */
  /** inGracePeriod */ readonly unheard: SortedSet<NodeId>
  /** The members that have been with this node on every ring since it last recorded a newcomer. */
  readonly companions: SortedSet<NodeId>
  /** The sequence number of that ring, until the record is saved. */
  readonly unsavedSighting: number | null
  /** Quorum has come after this node's report, and is announced when the save has ended. */
  readonly quorumAwaitsSave: boolean
  readonly reportAwaitsSave: boolean
  /** The cluster's time: the last reading that was delivered. */
  readonly time: LocalTime | null
  readonly locks: SortedMap<string, ShutdownLock>
  /** What the members have brought to a new ring, until its status is built. */
  readonly carried: SortedMap<NodeId, Carryover>
  /** Transitions are suspended until `TimeReached`. */
  readonly awaitingTime: boolean
  /** The time at which the next failure of the current transition expires. */
  readonly nextExpiry: number | null
  /**
   * For each node, the dates that `notBackdated` has given its failures, each with the date that the node had reported.
   */
  readonly postdated: SortedMap<NodeId, SortedMap<number, number>>
  /** It lasts until the pause ends, the configuration changes or the recheck interval is over. */
  readonly pausedPromotions: SortedMap<string, SortedSet<NodeId>>
  /** This daemon has been in a quorate ring. */
  readonly hadQuorum: boolean
  /** The members that have sent `NeverQuorate` on this ring, until it has quorum. */
  readonly neverQuorate: SortedSet<NodeId>
  readonly memory: GateMemory
  /** The steps of the current transition that the gate has refused. */
  readonly refusals: List<RefusedAction>
  /** How many transitions with a refusal have directly preceded this one. */
  readonly retriesAfterRefusal: number
  /** Fence devices end with their daemon, and have no records. */
  readonly roles: SortedMap<NodeId, SortedMap<Instance, RoleRecord>>
  /** The `RolesKnown` messages on a new ring, until `buildStatus`. */
  readonly roleReports: SortedMap<NodeId, RoleReport>
  /** `ResetUnproven` has come, and the other members may know of roles on this node that its state folder lacks. */
  readonly mayHaveForgotten: boolean
  /** For each other member, the digests that it has yet to send, oldest first. */
  readonly expectedDigests: SortedMap<NodeId, List<string>>
  /** The first member whose digest differed. */
  readonly dissenter: NodeId | null
  /** This member's last attempt to plan has failed. */
  readonly planFailed: boolean
  /** The members that have reported on this ring that they cannot plan. */
  readonly unableToPlan: SortedSet<NodeId>
  /**
   * The steps are the fallback's. Like the probes for a migration, they belong to no graph, but they settle no doubt.
   */
  readonly followsFallback: boolean
  readonly delayedPlan: DelayedPlan
  readonly armed: SortedSet<Named>
}

type ControllerGiven = Given<ControllerConfig>
type ControllerReading = Reading<ControllerConfig, ControllerState>
type ControllerWork = Work<ControllerConfig, ControllerState>

/** The startup timeout. */
const startupTimeout: Named = startupTimeout$({ kind: 'enough' })

/** The shutdown timeout, like Pacemaker's `shutdown-escalation`. */
const escalation: Named = escalation$({ kind: 'escalation' })

/**
 * The senior's next reading. It comes at least once a minute, since the clock may be set, or its zone's offset may change.
 */
const nextReading: Named = nextReading$({ kind: 'nextReading' })

const replanPause: Named = replanPause$({ kind: 'promotionPause' })

const ringRenewal: Named = ringRenewal$({ kind: 'ringRenewal' })

const ticketWait: Named = ticketWait$({ kind: 'ticketWait' })

const planWait: Named = planWait$({ kind: 'planWait' })

/**
 * Runs from an urgent plan until the ticket is vacated. Further urgent plans in that time get no new `ticketWait`.
 */
const urgency: Named = urgency$({ kind: 'urgency' })

/** No plan is tried in this time after an abandoned one, so that the queue empties. */
const planPause: Named = planPause$({ kind: 'planPause' })

/** The state before `start`. */
function fresh({ config, self }: ControllerGiven): ControllerState {
  return {
    phase: 'Waiting',
    seen: emptyMap<NodeId, number>(),
    deletions: emptySet<Deletion>(),
    replica: Replica$({
      place: SequenceNumber$({ ring: Ring$({ rep: self, seq: 0 }), index: 0 }),
      cluster: config.initial,
    }),
    asOf: emptyMap<NodeId, number>(),
    ringProtocol: protocolVersion,
    ring: Ring$({ rep: self, seq: 0 }),
    members: emptySet<NodeId>(),
    quorate: false,
    fresh: true,
    since: 0,
    own: emptyHistory,
    inherited: emptyMap<Job, boolean>(),
    survived: false,
    resetUnproven: false,
    reports: emptyMap<NodeId, MemberStatus>(),
    fenced: emptySet<NodeId>(),
    released: false,
    rebooting: emptyMap<NodeId, number>(),
    attributes: emptyMap<NodeId, SortedMap<string, AttributeValue>>(),
    doubted: emptySet<string>(),
    doubts: emptySet<string>(),
    steps: emptyMap<number, Step>(),
    index: noSteps,
    due: emptySet<number>(),
    backlog: emptyMap<number, List<number>>(),
    stale: true,
    lasting: emptySet<number>(),
    restarting: emptySet<number>(),
    routes: emptyMap<number, Route>(),
    exposed: false,
    partial: false,
    onlyNotified: false,
    waits: false,
    delays: emptyMap<number, number>(),
    barred: emptySet<string>(),
    unfencingFailed: false,
    deadManFailed: false,
    fencing: emptyMap<NodeId, Request>(),
    vacant: emptyMap<string, boolean>(),
    remotes: emptyMap<number, NodeId>(),
    held: false,
    unheard: emptySet<NodeId>(),
    companions: emptySet<NodeId>(),
    unsavedSighting: null,
    quorumAwaitsSave: false,
    reportAwaitsSave: false,
    time: null,
    locks: emptyMap<string, ShutdownLock>(),
    carried: emptyMap<NodeId, Carryover>(),
    awaitingTime: false,
    nextExpiry: null,
    postdated: emptyMap<NodeId, SortedMap<number, number>>(),
    pausedPromotions: emptyMap<string, SortedSet<NodeId>>(),
    hadQuorum: false,
    neverQuorate: emptySet<NodeId>(),
    memory: emptyMemory,
    refusals: List.of<RefusedAction>(),
    retriesAfterRefusal: 0,
    roles: emptyMap<NodeId, SortedMap<Instance, RoleRecord>>(),
    roleReports: emptyMap<NodeId, RoleReport>(),
    mayHaveForgotten: false,
    expectedDigests: emptyMap<NodeId, List<string>>(),
    dissenter: null,
    planFailed: false,
    unableToPlan: emptySet<NodeId>(),
    followsFallback: false,
    delayedPlan: 'NoDelayedPlan',
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ControllerState): Open<ControllerState> {
  return {
    phase: state.phase,
    seen: state.seen,
    deletions: state.deletions,
    replica: state.replica,
    asOf: state.asOf,
    ringProtocol: state.ringProtocol,
    ring: state.ring,
    members: state.members,
    quorate: state.quorate,
    fresh: state.fresh,
    since: state.since,
    own: state.own,
    inherited: state.inherited,
    survived: state.survived,
    resetUnproven: state.resetUnproven,
    reports: state.reports,
    fenced: state.fenced,
    released: state.released,
    rebooting: state.rebooting,
    attributes: state.attributes,
    doubted: state.doubted,
    doubts: state.doubts,
    steps: state.steps,
    index: state.index,
    due: state.due,
    backlog: state.backlog,
    stale: state.stale,
    lasting: state.lasting,
    restarting: state.restarting,
    routes: state.routes,
    exposed: state.exposed,
    partial: state.partial,
    onlyNotified: state.onlyNotified,
    waits: state.waits,
    delays: state.delays,
    barred: state.barred,
    unfencingFailed: state.unfencingFailed,
    deadManFailed: state.deadManFailed,
    fencing: state.fencing,
    vacant: state.vacant,
    remotes: state.remotes,
    held: state.held,
    unheard: state.unheard,
    companions: state.companions,
    unsavedSighting: state.unsavedSighting,
    quorumAwaitsSave: state.quorumAwaitsSave,
    reportAwaitsSave: state.reportAwaitsSave,
    time: state.time,
    locks: state.locks,
    carried: state.carried,
    awaitingTime: state.awaitingTime,
    nextExpiry: state.nextExpiry,
    postdated: state.postdated,
    pausedPromotions: state.pausedPromotions,
    hadQuorum: state.hadQuorum,
    neverQuorate: state.neverQuorate,
    memory: state.memory,
    refusals: state.refusals,
    retriesAfterRefusal: state.retriesAfterRefusal,
    roles: state.roles,
    roleReports: state.roleReports,
    mayHaveForgotten: state.mayHaveForgotten,
    expectedDigests: state.expectedDigests,
    dissenter: state.dissenter,
    planFailed: state.planFailed,
    unableToPlan: state.unableToPlan,
    followsFallback: state.followsFallback,
    delayedPlan: state.delayedPlan,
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
  if (phase !== 'Acting' && !same(state.restarting, first.restarting)) {
    state.restarting = first.restarting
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
  if (phase !== 'Acting' && !same(state.partial, first.partial)) {
    state.partial = first.partial
    settled = true
  }
  if (phase !== 'Acting' && !same(state.onlyNotified, first.onlyNotified)) {
    state.onlyNotified = first.onlyNotified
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
  if (phase !== 'Acting' && !same(state.unfencingFailed, first.unfencingFailed)) {
    state.unfencingFailed = first.unfencingFailed
    settled = true
  }
  if (phase !== 'Acting' && !same(state.deadManFailed, first.deadManFailed)) {
    state.deadManFailed = first.deadManFailed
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
  if (phase !== 'Waiting' && !same(state.reportAwaitsSave, first.reportAwaitsSave)) {
    state.reportAwaitsSave = first.reportAwaitsSave
    settled = true
  }
  if (phase !== 'Acting' && !same(state.awaitingTime, first.awaitingTime)) {
    state.awaitingTime = first.awaitingTime
    settled = true
  }
  if (phase !== 'Acting' && !same(state.nextExpiry, first.nextExpiry)) {
    state.nextExpiry = first.nextExpiry
    settled = true
  }
  if (phase !== 'Acting' && !same(state.postdated, first.postdated)) {
    state.postdated = first.postdated
    settled = true
  }
  if (phase !== 'Acting' && !same(state.pausedPromotions, first.pausedPromotions)) {
    state.pausedPromotions = first.pausedPromotions
    settled = true
  }
  if (phase !== 'Acting' && !same(state.memory, first.memory)) {
    state.memory = first.memory
    settled = true
  }
  if (phase !== 'Acting' && !same(state.refusals, first.refusals)) {
    state.refusals = first.refusals
    settled = true
  }
  if (phase !== 'Acting' && !same(state.retriesAfterRefusal, first.retriesAfterRefusal)) {
    state.retriesAfterRefusal = first.retriesAfterRefusal
    settled = true
  }
  if (phase !== 'Acting' && !same(state.expectedDigests, first.expectedDigests)) {
    state.expectedDigests = first.expectedDigests
    settled = true
  }
  if (phase !== 'Acting' && !same(state.dissenter, first.dissenter)) {
    state.dissenter = first.dissenter
    settled = true
  }
  if (phase !== 'Acting' && !same(state.followsFallback, first.followsFallback)) {
    state.followsFallback = first.followsFallback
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
    .with('Transitional', () => (x, { body }) => onTransitional(x, body as Transitional))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('Synchronized', () => (x, { body }) => onSynchronized(x, body as Synchronized))
    .with('StateSetAside', () => (x, { body }) => onStateSetAside(x, body as StateSetAside))
    .with('ResetUnproven', () => x => onResetUnproven(x))
    .with('AllKnowSatellites', () => x => onSatellitesSupported(x))
    .with('QuorumChanged', () => (x, { body }) => onQuorumChanged(x, body as QuorumChanged))
    .with('enough', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Acting', () => x => onStartupTimeout(x))
      .with('Waiting', () => ignoring('a new ring was installed meanwhile'))
      .exhaustive())
    .with('SaveEnded', () => (x, { body }) => onSaveEnded(x, body as SaveEnded))
    .with('Announced', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Waiting', () => onlyFor(
        'word',
        [
          'Brings',
          'CarriedOver',
          'NeverQuorate',
          'RolesKnown',
          'DeletionsKnown',
          'CanPlan',
          'InDoubt',
          'HasQuorum',
          'Ran',
          'Fenced',
          'RebootReported',
          'StillRunning',
          'RebootOver',
          'Lists',
        ],
        'the message is for another machine, or its sender\'s report will cover it',
        (x, { body }) => onAnnouncedInWaiting(x, body as Announced),
      ))
      .with('Acting', () => (x, { body }) => onAnnouncedInActing(x, body as Announced))
      .exhaustive())
    .with('Finished', () => (x, { body }) => onFinished(x, body as Finished))
    .with('FencingOver', () => (x, { body }) => onFencingOver(x, body as FencingOver))
    .with('RebootBegan', () => (x, { body }) => onRebootBegan(x, body as RebootBegan))
    .with('SwitchedOffLate', () => (x, { body }) => onSwitchedOffLate(x, body as SwitchedOffLate))
    .with('RebootSettled', () => (x, { body }) => onRebootSettled(x, body as RebootSettled))
    .with('Clock', () => (x, { body }) => onClock(x, body as Clock))
    .with('ShareNodelist', () => (x, { body }) => onShareNodelist(x, body as ShareNodelist))
    .with('Obey', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Acting', () => (x, { body }) => onApplyRequest(x, body as ApplyRequest))
      .with('Waiting', () => ignoring('requests are applied only while the controller serves'))
      .exhaustive())
    .with('TicketsAre', () => (x, { body }) => onTicketsChanged(x, body as TicketsChanged))
    .with('AttributesAre', () => (x, { body }) => onAttributesChanged(x, body as AttributesChanged))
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
      .with('Acting', () => (x, { body }) => onRemoteResult(x, body as RemoteResult))
      .with('Waiting', () => ignoring('satellites are followed only while the controller serves'))
      .exhaustive())
    .with('RemoteRetires', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Acting', () => (x, { body }) => onRemoteShutdownRequested(x, body as RemoteShutdownRequested))
      .with('Waiting', () => ignoring('satellites are followed only while the controller serves'))
      .exhaustive())
    .with('Proceed', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Acting', () => (x, { body }) => onProceed(x, body as Proceed))
      .with('Waiting', () => ignoring('satellites are followed only while the controller serves'))
      .exhaustive())
    .with('Ask', () => (x, { body }) => onSubmitRequest(x, body as SubmitRequest))
    .with('escalation', () => x => onEscalation(x))
    .with('Answer', () => (x, { body }) => onRequestAnswered(x, body as RequestAnswered))
    .with('nextReading', () => x => onNextReading(x))
    .with('ClockRead', () => (x, { body }) => onClockRead(x, body as ClockRead))
    .with('promotionPause', () => x => onReplanPause(x))
    .with('ActiveSinceBoot', () => (x, { body }) => onActiveSinceBoot(x, body as ActiveSinceBoot))
    .with('ringRenewal', () => x => onRingRenewal(x))
    .with('PlanDelayed', () => (x, { body }) => onPlanDelayed(x, body as PlanDelayed))
    .with('PlanArrived', () => x => onPlanArrived(x))
    .with('LeaseExpired', () => x => onLeaseExpired(x))
    .with('GrantInDoubt', () => x => onGrantInDoubt(x))
    .with('ticketWait', () => x => onTicketWait(x))
    .with('planWait', () => x => onPlanWait(x))
    .with('urgency', () => x => onUrgency(x))
    .with('planPause', () => x => onPlanPause(x))
    .with('ProtocolAgreed', () => (x, { body }) => onProtocolAgreed(x, body as ProtocolAgreed))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: ControllerWork): void {
  const { config } = x
  x.emit(FirstCib$({ kind: 'FirstCib', cluster: config.initial }))
}

function onInherited(x: ControllerWork, { probes, sameBoot }: Inherited): void {
  const { state } = x
  state.inherited = x.wrote(320, probes)
  state.survived = x.wrote(321, sameBoot)
}

function onLoaded(x: ControllerWork, { cluster }: Loaded): void {
  const { state } = x
  state.replica = x.wrote(322, alter(state.replica, { cluster }))
}

/**
 * In a transitional configuration members may deliver different messages, so the replica must not be advanced any further.
 * (spec/cluster/controller/status-exchange.mu)
 */
function onTransitional(x: ControllerWork, { members: along }: Transitional): void {
  const { state } = x
  suspend(x)
  state.companions = x.wrote(323, intersect(state.companions, along))
  state.members = x.wrote(324, emptySet<NodeId>())
}

/** spec/cluster/controller/status-exchange.mu */
function onRegular(x: ControllerWork, { ring: installed, members: all }: Regular): void {
  const { state } = x
  suspend(x)
  state.ring = x.wrote(325, installed)
  state.members = x.wrote(326, all)
}

/**
 * Any migratable resource may have been migrating when the last ring ended, so it is added to `doubted` and probed again. If the CIB
 * has satellites, the report waits until all members are known to support them (`SatellitesSupported`).
 * (spec/cluster/controller/status-exchange.mu)
 */
function onSynchronized(x: ControllerWork, { cluster, changed }: Synchronized): void {
  const { state } = x
  state.doubted = x.wrote(
    327,
    union(union(state.doubted, migratable(state.replica.cluster.cib)), migratable(cluster.cib)),
  )
  configureOfController(
    x,
    cluster,
    union(union(changed, datedParameters(state.replica.cluster.cib)), datedParameters(cluster.cib)),
  )
  if (x.asked(328, size(satellitesOf(cluster)) === 0)) {
    reportWhenSaved(x)
  }
}

/** spec/cluster/controller/status-exchange.mu */
function onStateSetAside(x: ControllerWork, { established }: StateSetAside): void {
  const { state } = x
  if (x.asked(329, !established)) {
    state.seen = x.wrote(330, emptyMap<NodeId, number>())
  }
}

/** spec/cluster/controller/status-exchange.mu */
function onResetUnproven(x: ControllerWork): void {
  const { state } = x
  state.resetUnproven = x.wrote(331, true)
  state.mayHaveForgotten = x.wrote(332, true)
}

/** spec/cluster/controller/status-exchange.mu */
function onSatellitesSupported(x: ControllerWork): void {
  reportWhenSaved(x)
}

/** spec/cluster/controller/status-exchange.mu */
function onQuorumChanged(x: ControllerWork, { quorate: now }: QuorumChanged): void {
  const { self, state } = x
  if (!x.asked(333, now !== state.quorate)) return x.refuse(333) // the value is unchanged
  state.quorate = x.wrote(334, now)
  if (x.asked(335, has(keysOf(state.reports), self))) {
    announceQuorum(x)
  }
}

/** spec/cluster/controller/status-exchange.mu */
function onStartupTimeout(x: ControllerWork): void {
  const { self, state } = x
  // only the member with the lowest id sends this
  if (!x.asked(
    336,
    self === min(state.members, 'spec/cluster/controller/status-exchange.mu:226:18'),
  )) return x.refuse(336)
  x.emit(Announce$({ kind: 'Announce', word: StartupTimeout$({ kind: 'Enough' }) }))
}

/** spec/cluster/controller/sightings.mu */
function onSaveEnded(x: ControllerWork, { owner, number: number2 }: SaveEnded): void {
  const { state } = x
  // it is not the save of the latest newcomer
  if (!x.asked(337, owner === 'Controller' && state.unsavedSighting === number2)) return x.refuse(337)
  state.unsavedSighting = x.wrote(338, null)
  if (x.asked(339, state.reportAwaitsSave)) {
    reportWhenSaved(x)
  } else if (x.asked(340, state.quorumAwaitsSave)) {
    announceQuorum(x)
  }
}

/**
 * Collects the reports. An event that a member sends after its report, but before the last report arrives, is added to that report.
 */
function onAnnouncedInWaiting(x: ControllerWork, { word: msg, from: from2 }: Announced): void {
  const { self, state } = x
  matched: {
    if (msg.kind === 'Brings') {
      const { ring: theirs, report } = msg
      if (x.asked(341, same(theirs, state.ring) && has(state.members, from2))) {
        state.reports = x.wrote(342, put(state.reports, from2, report))
        if (x.asked(343, from2 === self && report.quorate !== state.quorate)) {
          announceQuorum(x)
        }
        if (x.asked(344, subset(state.members, keysOf(state.reports)))) {
          buildStatus(x)
        }
        break matched
      }
    }
    if (msg.kind === 'CarriedOver') {
      const { ring: theirs2, carryover } = msg
      if (x.asked(345, same(theirs2, state.ring))) {
        state.carried = x.wrote(346, put(state.carried, from2, carryover))
        break matched
      }
    }
    if (msg.kind === 'NeverQuorate') {
      const { ring: theirs3 } = msg
      if (x.asked(347, same(theirs3, state.ring))) {
        state.neverQuorate = x.wrote(348, union(state.neverQuorate, setOf<NodeId>([from2])))
        break matched
      }
    }
    if (msg.kind === 'RolesKnown') {
      const { ring: theirs4, report: report2 } = msg
      if (x.asked(349, same(theirs4, state.ring))) {
        state.roleReports = x.wrote(350, put(state.roleReports, from2, report2))
        break matched
      }
    }
    if (msg.kind === 'DeletionsKnown') {
      const { ring: theirs5, deletions: known } = msg
      if (x.asked(351, same(theirs5, state.ring))) {
        state.deletions = x.wrote(352, union(state.deletions, known))
        break matched
      }
    }
    if (msg.kind === 'CanPlan') {
      const { ring: theirs6, able } = msg
      if (x.asked(353, same(theirs6, state.ring))) {
        notePlanner(x, from2, able)
        break matched
      }
    }
    if (msg.kind === 'InDoubt') {
      const { ring: theirs7, resources } = msg
      if (x.asked(354, same(theirs7, state.ring))) {
        state.doubts = x.wrote(355, union(state.doubts, resources))
        break matched
      }
    }
    if (msg.kind === 'HasQuorum') {
      const { now } = msg
      if (x.asked(356, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          357,
          put(state.reports, from2, alter(valueAt(state.reports, from2, '242:53'), { quorate: now })),
        )
        break matched
      }
    }
    if (msg.kind === 'Ran') {
      const { job, ending } = msg
      if (x.asked(358, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          359,
          put(
            state.reports,
            from2,
            alter(valueAt(state.reports, from2, '243:67'), {
              own: afterResult(x, valueAt(state.reports, from2, '244:9').own, job, ending),
            }),
          ),
        )
        break matched
      }
    }
    if (msg.kind === 'Fenced') {
      const { node, done: done2 } = msg
      if (x.asked(360, done2 && has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          361,
          put(
            state.reports,
            from2,
            alter(valueAt(state.reports, from2, '249:9'), {
              absences: put(
                valueAt(state.reports, from2, '249:9').absences,
                node,
                Absence$({
                  seq: get(valueAt(state.reports, from2, '249:58').seen, node) ?? 0,
                  clean: true,
                  active: List.of<History>(),
                }),
              ),
            }),
          ),
        )
        if (x.asked(362, has(state.roleReports, from2) && node !== from2)) {
          state.roleReports = x.wrote(
            363,
            put(
              state.roleReports,
              from2,
              alter(valueAt(state.roleReports, from2, '251:11'), {
                roles: dropKeys(valueAt(state.roleReports, from2, '251:38').roles, setOf<NodeId>([node])),
              }),
            ),
          )
        }
        if (x.asked(364, from2 === self)) {
          state.fenced = x.wrote(365, without(state.fenced, setOf<NodeId>([node])))
        }
        break matched
      }
    }
    if (msg.kind === 'RebootReported') {
      const { ring: theirs8, node: node2 } = msg
      if (x.asked(366, same(theirs8, state.ring))) {
        answerReboot(x, node2, from2)
        break matched
      }
    }
    if (msg.kind === 'StillRunning') {
      const { ring: theirs9, fencer } = msg
      if (x.asked(367, same(theirs9, state.ring))) {
        if (x.asked(368, fencer === self)) {
          x.emit(TargetRuns$({ kind: 'TargetRuns', node: from2 }))
        }
        break matched
      }
    }
    if (msg.kind === 'RebootOver') {
      const { node: node3 } = msg
      if (x.asked(369, has(keysOf(state.reports), from2))) {
        endReboot(x, node3, from2)
        break matched
      }
    }
    if (msg.kind === 'Lists') {
      const { snapshot } = msg
      x.emit(NodelistShared$({ kind: 'NodelistShared', snapshot, from: from2 }))
      break matched
    }
    {
      x.ignore('the message is for another machine, or its sender\'s report will cover it')
      break matched
    }
  }
}

/** Applies a delivered event. All members apply the same events in the same order. */
function onAnnouncedInActing(x: ControllerWork, { word: msg, from: from2 }: Announced): void {
  const { self, state } = x
  matched: {
    if (msg.kind === 'Ran') {
      const { job, ending } = msg
      recordResult(x, from2, job, ending)
      break matched
    }
    if (msg.kind === 'Fenced') {
      const { node, done: done2 } = msg
      if (x.asked(370, done2)) {
        recordFenced(x, node)
        break matched
      }
    }
    if (msg.kind === 'Fenced') {
      const { node: node2 } = msg
      if (x.asked(371, holdsUpDeadMan(x, node2))) {
        state.deadManFailed = x.wrote(372, true)
        abortTransition(x, 'the resources of a lost ticket cannot wait for the fencing')
        break matched
      }
    }
    if (msg.kind === 'Unfenced') {
      const { node: node3, done: done3 } = msg
      if (x.asked(373, done3)) {
        recordUnfenced(x, node3)
        break matched
      }
    }
    if (msg.kind === 'Unfenced') {
      if (x.asked(374, !state.unfencingFailed)) {
        state.unfencingFailed = x.wrote(375, true)
        abortTransition(x, 'the actions that wait for probes behind an unfencing must not wait for ever')
        break matched
      }
    }
    if (msg.kind === 'Lists') {
      const { snapshot } = msg
      x.emit(NodelistShared$({ kind: 'NodelistShared', snapshot, from: from2 }))
      break matched
    }
    if (msg.kind === 'HasQuorum') {
      const { now } = msg
      if (x.asked(376, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          377,
          put(state.reports, from2, alter(valueAt(state.reports, from2, '281:9'), { quorate: now })),
        )
        updateQuorum(x)
        break matched
      }
    }
    if (msg.kind === 'RebootReported') {
      const { ring: theirs, node: node4 } = msg
      if (x.asked(378, same(theirs, state.ring))) {
        answerReboot(x, node4, from2)
        break matched
      }
    }
    if (msg.kind === 'StillRunning') {
      const { ring: theirs2, fencer } = msg
      if (x.asked(379, same(theirs2, state.ring))) {
        if (x.asked(380, fencer === self)) {
          x.emit(TargetRuns$({ kind: 'TargetRuns', node: from2 }))
        }
        break matched
      }
    }
    if (msg.kind === 'RebootOver') {
      const { node: node5 } = msg
      if (x.asked(381, has(keysOf(state.reports), from2))) {
        endReboot(x, node5, from2)
        break matched
      }
    }
    if (msg.kind === 'Ticks') {
      const { now: now2 } = msg
      if (x.asked(
        382,
        size(state.index.flying) === 0 && (lacksPlan(x) || isRecheckDue(state.replica.cluster.cib, now2)) ||
          isExpiryDue(x, now2),
      )) {
        abortTransition(x, 'time has advanced')
        state.pausedPromotions = x.wrote(383, emptyMap<string, SortedSet<NodeId>>())
      }
      takeBackDates(x, now2)
      state.replica = x.wrote(
        384,
        alter(state.replica, {
          cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { now: now2 }) }),
        }),
      )
      break matched
    }
    if (msg.kind === 'TimeReached') {
      const { ring: theirs3, reading } = msg
      if (x.asked(385, same(theirs3, state.ring))) {
        reachTime(x, reading)
        break matched
      }
    }
    if (msg.kind === 'CanPlan') {
      const { ring: theirs4, able } = msg
      if (x.asked(386, same(theirs4, state.ring))) {
        notePlanner(x, from2, able)
        break matched
      }
    }
    if (msg.kind === 'PromotionDue') {
      endPause(x)
      break matched
    }
    if (msg.kind === 'PlanDigest') {
      const { ring: theirs5, digest } = msg
      if (x.asked(387, same(theirs5, state.ring))) {
        compareDigest(x, from2, digest)
        return
        break matched
      }
    }
    if (msg.kind === 'Proposal') {
      const { node: node6, job: job2 } = msg
      takeProposal(x, node6, job2)
      return
      break matched
    }
    if (msg.kind === 'Enough') {
      state.waits = x.wrote(388, false)
      state.fresh = x.wrote(389, false)
      break matched
    }
    {
      return
      break matched
    }
  }
  afterEvent(x)
}

/**
 * Records a local result and multicasts it. The replica changes only when the message is delivered.
 * (spec/cluster/controller/results.mu)
 */
function onFinished(x: ControllerWork, { job, ending }: Finished): void {
  const { state } = x
  // the result of the recurring operation is unchanged
  if (!x.asked(
    390,
    job.interval === 0 ||
      mustRecord(state.own, job, ending) ||
      isNewFailure(state.own, job, ending) && awaitsStop(x, job),
  )) return x.refuse(390)
  state.own = x.wrote(391, afterResult(x, state.own, job, ending))
  x.emit(Announce$({ kind: 'Announce', word: OperationResult$({ kind: 'Ran', job, ending }) }))
}

/**
 * Fencing a member ends the ring, so the `Fenced` message may be lost. The result is therefore also saved for the next report.
 * (spec/cluster/controller/results.mu)
 */
function onFencingOver(x: ControllerWork, { node, action, done: done2 }: FencingOver): void {
  const { state } = x
  if (x.asked(392, done2 && action !== 'on')) {
    state.fenced = x.wrote(393, union(state.fenced, setOf<NodeId>([node])))
  }
}

/** spec/cluster/controller/reboots.mu */
function onRebootBegan(x: ControllerWork, { node }: RebootBegan): void {
  const { state } = x
  state.rebooting = x.wrote(394, put(state.rebooting, node, state.ring.seq))
}

/** spec/cluster/controller/reboots.mu */
function onSwitchedOffLate(x: ControllerWork, { node }: SwitchedOffLate): void {
  const { state } = x
  // no reboot of a member awaits confirmation
  if (!x.asked(395, has(state.rebooting, node) && has(state.members, node))) return x.refuse(395)
  x.emit(Announce$({ kind: 'Announce', word: RebootReported$({ kind: 'RebootReported', ring: state.ring, node }) }))
}

/** spec/cluster/controller/reboots.mu */
function onRebootSettled(x: ControllerWork, { node }: RebootSettled): void {
  const { state } = x
  if (x.asked(396, (get(state.rebooting, node) ?? state.ring.seq) < state.ring.seq && has(state.members, node))) {
    x.emit(Announce$({ kind: 'Announce', word: RebootOver$({ kind: 'RebootOver', node }) }))
  }
  state.rebooting = x.wrote(397, dropKeys(state.rebooting, setOf<NodeId>([node])))
}

/** Multicasts the time, so that all members expire failures at the same point of the order. */
function onClock(x: ControllerWork, { now }: Clock): void {
  if (!x.asked(398, sendsTicks(x))) return x.refuse(398) // another member keeps the time
  x.emit(Announce$({ kind: 'Announce', word: ClockTick$({ kind: 'Ticks', now }) }))
}

function onShareNodelist(x: ControllerWork, { snapshot }: ShareNodelist): void {
  x.emit(Announce$({ kind: 'Announce', word: NodelistReport$({ kind: 'Lists', snapshot }) }))
}

/** spec/cluster/controller/requests.mu */
function onApplyRequest(x: ControllerWork, { order, from: from2 }: ApplyRequest): void {
  const { state } = x
  matched: {
    if (order.kind === 'Retire') {
      beginShutdown(x, from2)
      break matched
    }
    if (order.kind === 'CleanUp') {
      const { cleanup } = order
      cleanUp(x, cleanup)
      break matched
    }
    if (order.kind === 'FailResource') {
      const { resource, node } = order
      if (x.asked(399, has(keysOf(keepKeys(state.replica.cluster.hosts, online(x))), node))) {
        failResource(
          x,
          resource,
          valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/requests.mu:26:9'),
        )
        break matched
      }
    }
    if (order.kind === 'ConfirmFenced') {
      const { node: node2 } = order
      if (x.asked(400, !has(online(x), node2))) {
        recordFenced(x, node2)
        break matched
      }
    }
    if (order.kind === 'ConfirmRole') {
      const { confirmation } = order
      confirmRole(x, confirmation, from2)
      break matched
    }
    if (order.kind === 'Fence') {
      const { node: node3, action } = order
      if (x.asked(401, has(keysOf(state.replica.cluster.hosts), node3))) {
        orderFencing(x, node3, action, from2, false)
        break matched
      }
    }
    if (order.kind === 'FenceAtOnce') {
      const { node: node4, action: action2 } = order
      if (x.asked(402, has(keysOf(state.replica.cluster.hosts), node4))) {
        orderFencing(x, node4, action2, from2, true)
        break matched
      }
    }
    if (order.kind === 'SetTicket') {
      const { ticket, granted, standby } = order
      trackTicketStop(x, ticket, standby || !granted)
      break matched
    }
    if (order.kind === 'LeaseTicket') {
      const { ticket: ticket2, standby: standby2 } = order
      trackTicketStop(x, ticket2, standby2)
      break matched
    }
    {
      return
      break matched
    }
  }
  if (x.asked(403, !(order.kind === 'SetTicket' || order.kind === 'LeaseTicket'))) {
    afterEvent(x)
  }
}

/** spec/cluster/controller/requests.mu */
function onTicketsChanged(x: ControllerWork, { tickets }: TicketsChanged): void {
  const { state } = x
  if (x.asked(404, !same(tickets, state.replica.cluster.cib.tickets))) {
    abortTransition(x, 'the tickets have changed')
  }
  state.replica = x.wrote(
    405,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { tickets }) }),
    }),
  )
  if (x.asked(406, state.phase === 'Acting')) {
    afterEvent(x)
  }
}

/** spec/cluster/controller/requests.mu */
function onAttributesChanged(x: ControllerWork, { written }: AttributesChanged): void {
  const { state } = x
  if (!x.asked(407, !same(written, state.attributes))) return x.refuse(407) // nothing has changed
  const before2 = state.attributes
  state.attributes = x.wrote(408, written)
  // the first transition on this ring will use them
  if (!x.asked(409, state.phase === 'Acting')) return x.refuse(409)
  const completing = changesPromotionScores(before2, written)
    ? emptySet<number>()
    : state.stale
        ? state.restarting
        : restartsUnderWay(state.steps, hostsWithChanges(state.replica.cluster, before2, written))
  abortTransition(x, 'the transient attributes have changed')
  state.restarting = x.wrote(410, completing)
  afterEvent(x)
}

/** spec/cluster/controller/requests.mu */
function onReconfigured(x: ControllerWork, { cluster, changed }: Reconfigured): void {
  awaitTime(x, cluster.cib)
  reconfigure(x, cluster, changed)
}

/**
 * The satellite's report includes the outcome of the actions that were in flight. The satellite no longer needs to be fenced, so its
 * fencing steps are finished and the request to fence it is withdrawn.
 * (spec/cluster/controller/satellites.mu)
 */
function onRemoteFound(x: ControllerWork, { node, own: theirs }: RemoteFound): void {
  const { state } = x
  const h = valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/satellites.mu:63:13')
  state.replica = x.wrote(
    411,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            h,
            asOnline(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/satellites.mu:64:46'), theirs),
            'spec/cluster/controller/satellites.mu:64:5',
          ),
        }),
      }),
    }),
  )
  reconcileRoles(x, setOf<NodeId>([node]))
  finish(
    x,
    setOf<number>(
      pairs(keepKeys(state.steps, state.index.fences)).filter(([id, s]) => hostOf(s) === h).map(([id, s]) => id),
    ),
  )
  requestFencing(x, dropKeys(state.fencing, setOf<NodeId>([node])))
  state.fenced = x.wrote(412, without(state.fenced, setOf<NodeId>([node])))
  x.emit(Reappeared$({ kind: 'Reappeared', node }))
  state.held = x.wrote(413, true)
  abortTransition(x, 'a satellite has reported its state')
}

/**
 * The transition stops waiting for the lost satellite's operations in flight (`index.flying`).
 * (spec/cluster/controller/satellites.mu)
 */
function onRemoteLost(x: ControllerWork, { node }: RemoteLost): void {
  const { state } = x
  // the satellite was removed from the CIB
  if (!x.asked(414, has(keysOf(state.replica.cluster.hosts), node))) return x.refuse(414)
  const h = valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/satellites.mu:77:13')
  if (x.asked(415, state.ringProtocol >= gateProtocol)) {
    setHostHistory(x, h, withTransientValue(hostHistory(x, h), 'shutdown', null))
  }
  state.replica = x.wrote(
    416,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            h,
            asLost(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/satellites.mu:82:44')),
            'spec/cluster/controller/satellites.mu:82:5',
          ),
        }),
      }),
    }),
  )
  for (const ids of state.index.flying.values) {
    if (x.asked(
      417,
      hostOf(
        valueAt(
          state.steps,
          min(ids, 'spec/cluster/controller/satellites.mu:84:23'),
          'spec/cluster/controller/satellites.mu:84:17',
        ),
      ) ===
        h,
    )) {
      finish(x, ids)
    }
  }
  state.held = x.wrote(418, true)
  abortTransition(x, 'a satellite was lost')
}

/**
 * Stores on disk that these satellites may start resources on this ring, which invalidates any older belief that they are clean.
 * (spec/cluster/controller/satellites.mu)
 */
function onRemotesSeen(x: ControllerWork, { nodes }: RemotesSeen): void {
  const { state } = x
  state.seen = x.wrote(
    419,
    merge(state.seen, mapOf<NodeId, number>(nodes.items.map(n => [n, state.ring.seq] as const))),
  )
  state.asOf = x.wrote(
    420,
    merge(state.asOf, mapOf<NodeId, number>(nodes.items.map(n2 => [n2, state.ring.seq] as const))),
  )
}

/** spec/cluster/controller/satellites.mu */
function onRemoteResult(x: ControllerWork, { node, job, ending }: RemoteResult): void {
  recordResult(x, node, job, ending)
  afterEvent(x)
}

/** spec/cluster/controller/satellites.mu */
function onRemoteShutdownRequested(x: ControllerWork, { node }: RemoteShutdownRequested): void {
  beginShutdown(x, node)
  afterEvent(x)
}

/**
 * Resumes transitions. `without` lists the satellites that are still in their grace period, and actions that depend on them wait.
 * (spec/cluster/controller/satellites.mu)
 */
function onProceed(x: ControllerWork, { without: without2 }: Proceed): void {
  const { state } = x
  // transitions are not suspended
  if (!x.asked(421, state.held || !same(without2, state.unheard))) return x.refuse(421)
  if (x.asked(422, !same(without2, state.unheard))) {
    abortTransition(x, 'the satellites in their grace period have changed')
  }
  state.held = x.wrote(423, false)
  state.unheard = x.wrote(424, without2)
  afterEvent(x)
}

/** spec/cluster/controller/shutdown.mu */
function onSubmitRequest(x: ControllerWork, { order }: SubmitRequest): void {
  const { config, state } = x
  // the request is not a shutdown
  if (!x.asked(425, same(order, RequestShutdown$({ kind: 'Retire' })))) return x.refuse(425)
  x.arm(
    escalation,
    delay(size(activeIn(state.own)) === 0 ? config.parting : patience(x), 'spec/cluster/controller/shutdown.mu:21:5'),
  )
}

/**
 * The shutdown is escalated only if it is blocked. Actions in flight have their own timeouts.
 * (spec/cluster/controller/shutdown.mu)
 */
function onEscalation(x: ControllerWork): void {
  const { config, state } = x
  if (x.asked(426, state.phase === 'Acting' && underWay(x))) {
    x.arm(escalation, config.parting)
  } else {
    x.emit(ShutdownEscalated$({ kind: 'ShutdownEscalated' }))
    x.emit(Drain$({ kind: 'Drain' }))
  }
}

/**
 * The `shutdownBarrierId` barrier has been answered, so the node can exit.
 * (spec/cluster/controller/shutdown.mu)
 */
function onRequestAnswered(x: ControllerWork, { id }: RequestAnswered): void {
  if (!x.asked(427, id === shutdownBarrierId)) return x.refuse(427) // the answer is for the runtime
  x.cancel(escalation)
  x.emit(Drain$({ kind: 'Drain' }))
}

/** spec/cluster/controller/time.mu */
function onNextReading(x: ControllerWork): void {
  const { state } = x
  if (x.asked(428, state.phase === 'Acting')) {
    requestReading(x)
  }
}

/** spec/cluster/controller/time.mu */
function onClockRead(x: ControllerWork, { reading }: ClockRead): void {
  const { self, state } = x
  // the ring has changed since the request
  if (!x.asked(429, state.phase === 'Acting' && self === senior(x))) return x.refuse(429)
  const cib = state.replica.cluster.cib
  const now = timeAfter(state.time, reading)
  const dated = datedAt(state.locks, now.utc)
  if (x.asked(
    430,
    state.awaitingTime ||
      isOutdatedAt(cib, now) ||
      !same(dated, state.locks) ||
      size(expiredAt(cib, state.locks, now.utc)) !== 0,
  )) {
    x.emit(Announce$({ kind: 'Announce', word: TimeReached$({ kind: 'TimeReached', ring: state.ring, reading }) }))
  }
  const isSetBack = state.ringProtocol >= seniorClockProtocol && reading.utc < cib.now
  if (x.asked(431, isExpiryDue(x, reading.utc) || isSetBack)) {
    x.emit(Announce$({ kind: 'Announce', word: ClockTick$({ kind: 'Ticks', now: reading.utc }) }))
  }
  const expiring = only(setOf<number>([state.nextExpiry ?? 0]), t => t > reading.utc)
  // nothing depends on the time
  if (!x.asked(
    432,
    calendarOf(cib) !== null || size(expiriesOf(cib, dated)) !== 0 || size(expiring) !== 0,
  )) return x.refuse(432)
  const upcoming = union(
    upcomingChanges(cib, now),
    setOf<number>(expiriesOf(cib, dated).values.filter(t2 => t2 > now.utc)),
  )
  x.arm(
    nextReading,
    delay(
      int(
        int(
          min(
            union(
              union(upcoming, expiring),
              setOf<number>([int(reading.utc + 60, 'spec/cluster/controller/time.mu:94:54')]),
            ),
            'spec/cluster/controller/time.mu:94:26',
          ) -
            reading.utc,
          'spec/cluster/controller/time.mu:94:26',
        ) *
          1000,
        'spec/cluster/controller/time.mu:94:25',
      ),
      'spec/cluster/controller/time.mu:94:5',
    ),
  )
}

/** spec/cluster/controller/replanning.mu */
function onReplanPause(x: ControllerWork): void {
  const { state } = x
  if (!x.asked(433, state.phase === 'Acting')) return x.refuse(433) // a new ring gets a transition anyway
  x.emit(Announce$({ kind: 'Announce', word: PauseOver$({ kind: 'PromotionDue' }) }))
}

/** spec/cluster/controller/roles.mu */
function onActiveSinceBoot(x: ControllerWork, { instances }: ActiveSinceBoot): void {
  const { self, state } = x
  if (!x.asked(434, size(instances) !== 0)) return x.refuse(434) // nothing was left active
  state.roles = x.wrote(
    435,
    put(state.roles, self, mapOf<Instance, RoleRecord>(instances.items.map(i => [i, leftActive] as const))),
  )
}

/** spec/cluster/controller/plan-digests.mu */
function onRingRenewal(x: ControllerWork): void {
  const { state } = x
  if (x.asked(436, state.dissenter !== null)) {
    x.emit(RenewRing$({ kind: 'RenewRing' }))
  }
}

/** spec/cluster/controller/overdue-plans.mu */
function onPlanDelayed(x: ControllerWork, { waited, vacating, afterHalt }: PlanDelayed): void {
  const { config, state } = x
  // some member has no fallback
  if (!x.asked(437, config.survivesFailedPlans && state.ringProtocol >= fallbackProtocol)) return x.refuse(437)
  state.delayedPlan = x.wrote(438, 'PatientPlan')
  const usesTickets = size(dependencies(state.replica.cluster.cib)) !== 0
  if (x.asked(439, usesTickets || afterHalt)) {
    x.arm(
      planWait,
      delay(
        Math.max(0, int(longestPlanWait - waited, 'spec/cluster/controller/overdue-plans.mu:47:60')),
        'spec/cluster/controller/overdue-plans.mu:47:35',
      ),
    )
  }
  if (x.asked(440, vacating || state.phase === 'Acting' && isVacating(planInput(x)))) {
    hurryPlan(x)
  } else if (x.asked(441, usesTickets)) {
    x.emit(WatchGrants$({ kind: 'WatchGrants' }))
  }
}

/** spec/cluster/controller/overdue-plans.mu */
function onPlanArrived(x: ControllerWork): void {
  const { state } = x
  state.delayedPlan = x.wrote(442, 'NoDelayedPlan')
  x.cancel(planWait)
}

/** spec/cluster/controller/overdue-plans.mu */
function onLeaseExpired(x: ControllerWork): void {
  const { state } = x
  if (x.asked(443, size(dependencies(state.replica.cluster.cib)) !== 0)) {
    hurryPlan(x)
  }
}

/** spec/cluster/controller/overdue-plans.mu */
function onGrantInDoubt(x: ControllerWork): void {
  hurryPlan(x)
}

/** spec/cluster/controller/overdue-plans.mu */
function onTicketWait(x: ControllerWork): void {
  abandonUrgentPlan(x)
}

/** spec/cluster/controller/overdue-plans.mu */
function onPlanWait(x: ControllerWork): void {
  abandonPlan(x, 'it has not ended in time')
}

/** spec/cluster/controller/overdue-plans.mu */
function onUrgency(x: ControllerWork): void {
  const { state } = x
  if (x.asked(444, state.phase === 'Waiting' || isVacating(planInput(x)))) {
    x.arm(urgency, delay(longestStall, 'spec/cluster/controller/overdue-plans.mu:90:54'))
  }
}

/**
 * The message changes no member's report. It makes all of them plan again at the same point of the order.
 * (spec/cluster/controller/overdue-plans.mu)
 */
function onPlanPause(x: ControllerWork): void {
  const { self, state } = x
  if (x.asked(445, state.planFailed)) {
    x.emit(Announce$({
      kind: 'Announce',
      word: CanPlan$({ kind: 'CanPlan', ring: state.ring, able: !has(state.unableToPlan, self) }),
    }))
  }
}

/** spec/cluster/controller/transition.mu */
function onProtocolAgreed(x: ControllerWork, { protocol }: ProtocolAgreed): void {
  const { state } = x
  if (x.asked(446, protocol < rolesProtocol && state.ringProtocol >= rolesProtocol && !state.fresh)) {
    reportDroppedRoles(x)
  }
  state.ringProtocol = x.wrote(447, protocol)
}

/** spec/cluster/controller/status-exchange.mu */
function suspend(x: ControllerWork): void {
  const { config, state } = x
  x.become(0, 'Waiting')
  state.reportAwaitsSave = x.wrote(1, false)
  state.quorumAwaitsSave = x.wrote(2, false)
  state.reports = x.wrote(3, emptyMap<NodeId, MemberStatus>())
  state.doubts = x.wrote(4, emptySet<string>())
  state.carried = x.wrote(5, emptyMap<NodeId, Carryover>())
  state.neverQuorate = x.wrote(6, emptySet<NodeId>())
  state.roleReports = x.wrote(7, emptyMap<NodeId, RoleReport>())
  state.unableToPlan = x.wrote(8, emptySet<NodeId>())
  if (x.asked(9, !config.carriesRoles)) {
    state.roles = x.wrote(10, emptyMap<NodeId, SortedMap<Instance, RoleRecord>>())
  }
  x.cancel(startupTimeout)
}

/**
 * Multicasts this node's status report for the new ring. It holds this node's resource history (`own`), the last known state of each
 * absent node (`absences`), and the last ring on which each was `seen`. Undelivered results of fencing (`fenced`) are included.
 * (spec/cluster/controller/status-exchange.mu)
 */
function sendStatusReport(x: ControllerWork): void {
  const { self, state } = x
  if (!x.asked(11, size(state.members) !== 0)) return // the ring has ended
  const cluster = state.replica.cluster
  probeInherited(x)
  if (x.asked(12, state.survived && tracksSurvivors(x))) {
    state.own = x.wrote(13, asSurvivor(state.own))
  }
  state.survived = x.wrote(14, false)
  if (x.asked(15, state.resetUnproven && state.fresh && tracksSurvivors(x))) {
    state.own = x.wrote(16, withProbeFirst(state.own, false))
    state.resetUnproven = x.wrote(17, false)
  }
  if (x.asked(18, state.since === 0 && size(state.members) > 1)) {
    state.since = x.wrote(19, state.ring.seq)
  }
  for (const h of keepKeys(cluster.hosts, state.fenced).values) {
    state.replica = x.wrote(
      20,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, {
          cib: alter(state.replica.cluster.cib, {
            nodes: replaceAt(
              state.replica.cluster.cib.nodes,
              h,
              asFenced(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/status-exchange.mu:85:48')),
              'spec/cluster/controller/status-exchange.mu:85:7',
            ),
          }),
        }),
      }),
    )
  }
  state.roles = x.wrote(21, dropKeys(state.roles, without(state.fenced, setOf<NodeId>([self]))))
  state.fenced = x.wrote(22, emptySet<NodeId>())
  const cib = state.replica.cluster.cib
  const returned = setOf<NodeId>(
    pairs(keepKeys(cluster.hosts, state.members)).filter(
      ([n, h2]) => isClean(itemAt(cib.nodes, h2, 'spec/cluster/controller/status-exchange.mu:90:74')) &&
        tracksSurvivors(x)
    ).map(([n, h2]) => n),
  )
  const absences = mapOf<NodeId, Absence>(
    pairs(dropKeys(cluster.hosts, without(state.members, returned))).filter(
      ([n2, h3]) => itemAt(cib.nodes, h3, 'spec/cluster/controller/status-exchange.mu:94:13').peer !== null
    ).map(
      ([n2, h3]) => [
        n2,
        absenceOf(
          itemAt(cib.nodes, h3, 'spec/cluster/controller/status-exchange.mu:92:20'),
          dateOfAbsence(x, n2, isClean(itemAt(cib.nodes, h3, 'spec/cluster/controller/status-exchange.mu:92:59'))),
        ),
      ] as const
    ),
  )
  const mine = MemberStatus$({
    quorate: state.quorate,
    fresh: state.fresh,
    departed: state.released,
    since: state.since,
    panics: cib.panics && place(x) !== null,
    now: cib.now,
    own: state.own,
    rebooting: state.rebooting,
    unprobed: keysOf(state.inherited),
    absences,
    seen: dropKeys(state.seen, state.members),
  })
  if (x.asked(23, size(state.doubted) !== 0)) {
    x.emit(Announce$({
      kind: 'Announce',
      word: InDoubt$({ kind: 'InDoubt', ring: state.ring, resources: state.doubted }),
    }))
  }
  sendCarryover(x)
  reportIfNeverQuorate(x)
  reportRoles(x)
  reportDeletions(x)
  reportIfUnableToPlan(x)
  x.emit(Announce$({ kind: 'Announce', word: StateReport$({ kind: 'Brings', ring: state.ring, report: mine }) }))
}

/**
 * `inherited` holds a probe operation (`job`) for each resource that the previous daemon may have left active. This routine runs the
 * probes of resources that were removed or changed while no daemon ran. The scheduler would miss them, because it probes only
 * configured resources, with their current parameters. Action -1 marks an operation that belongs to no transition.
 * (spec/cluster/controller/status-exchange.mu)
 */
function probeInherited(x: ControllerWork): void {
  const { state } = x
  for (const [job, changed] of pairs(state.inherited)) {
    if (x.asked(24, changed || !isConfigured(job, state.replica.cluster.cib))) {
      state.inherited = x.wrote(25, dropKeys(state.inherited, setOf<Job>([job])))
      state.own = x.wrote(26, withOutdatedParameters(withPendingOperation(state.own, job), setOf<string>([job.name])))
      x.emit(Execute$({ kind: 'Execute', job, action: -1 }))
    }
  }
}

/**
 * Marks the members that may have been fenced without a reset, and probes the resources that their previous daemons have left.
 * (spec/cluster/controller/status-exchange.mu)
 */
function admitSurvivors(x: ControllerWork): void {
  const { self, state } = x
  for (const n of union(
    fencedSurvivors(state.reports),
    quorum(x) ? doubtfulSurvivors(state.reports) : emptySet<NodeId>(),
  ).items) {
    state.reports = x.wrote(
      27,
      put(
        state.reports,
        n,
        alter(valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:139:7'), {
          own: withProbeFirst(
            asSurvivor(valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:139:51').own),
            true,
          ),
        }),
      ),
    )
    if (x.asked(28, n === self)) {
      state.own = x.wrote(29, withProbeFirst(asSurvivor(state.own), true))
    }
    for (const job of valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:141:18').unprobed.items) {
      state.reports = x.wrote(
        30,
        put(
          state.reports,
          n,
          alter(valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:142:9'), {
            own: withPendingOperation(
              valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:142:48').own,
              job,
            ),
          }),
        ),
      )
      if (x.asked(31, n === self)) {
        state.inherited = x.wrote(32, dropKeys(state.inherited, setOf<Job>([job])))
        state.own = x.wrote(33, withPendingOperation(state.own, job))
        x.emit(Execute$({ kind: 'Execute', job, action: -1 }))
      }
    }
    state.reports = x.wrote(
      34,
      put(
        state.reports,
        n,
        alter(valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:149:7'), {
          unprobed: emptySet<Job>(),
        }),
      ),
    )
  }
}

/**
 * Builds the status from the complete set of reports, and starts to act. Every member computes the same result.
 * (spec/cluster/controller/status-exchange.mu)
 */
function buildStatus(x: ControllerWork): void {
  const { config, state } = x
  x.become(35, 'Acting')
  if (x.asked(36, tracksSurvivors(x))) {
    admitSurvivors(x)
  }
  let cib: Cib = state.replica.cluster.cib
  state.seen = x.wrote(
    37,
    merge(
      state.seen,
      mapOf<NodeId, number>(
        pairs(state.reports).filter(([n, r]) => r.since > (get(state.seen, n) ?? 0)).map(
          ([n, r]) => [n, r.since] as const
        ),
      ),
    ),
  )
  state.asOf = x.wrote(
    38,
    merge(state.seen, mapOf<NodeId, number>(state.members.items.map(n2 => [n2, state.ring.seq] as const))),
  )
  for (const [n3, h] of pairs(state.replica.cluster.hosts)) {
    if (x.asked(39, has(state.members, n3))) {
      const node = asOnline(
        itemAt(cib.nodes, h, 'spec/cluster/controller/status-exchange.mu:171:29'),
        valueAt(state.reports, n3, 'spec/cluster/controller/status-exchange.mu:171:43').own,
      )
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          valueAt(state.reports, n3, 'spec/cluster/controller/status-exchange.mu:172:28').departed
            ? asShutDown(node)
            : node,
          'spec/cluster/controller/status-exchange.mu:172:9',
        ),
      })
    } else {
      state.seen = x.wrote(
        40,
        put(
          state.seen,
          n3,
          max(
            new List<number>(state.reports.values.map(r2 => get(r2.seen, n3) ?? 0)),
            'spec/cluster/controller/status-exchange.mu:174:20',
          ),
        ),
      )
      const absences = new List<Absence>(
        state.reports.values.filter(r3 => has(keysOf(r3.absences), n3)).map(
          r3 => valueAt(r3.absences, n3, 'spec/cluster/controller/status-exchange.mu:175:25')
        ),
      )
      state.asOf = x.wrote(
        41,
        put(
          state.asOf,
          n3,
          max(
            append(
              new List<number>(absences.items.map(a => a.seq)),
              valueAt(state.seen, n3, 'spec/cluster/controller/status-exchange.mu:176:58'),
            ),
            'spec/cluster/controller/status-exchange.mu:176:20',
          ),
        ),
      )
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          fromAbsences(
            itemAt(cib.nodes, h, 'spec/cluster/controller/status-exchange.mu:177:38'),
            absences,
            valueAt(state.seen, n3, 'spec/cluster/controller/status-exchange.mu:177:62'),
          ),
          'spec/cluster/controller/status-exchange.mu:177:9',
        ),
      })
    }
  }
  const down = setOf<NodeId>(
    pairs(dropKeys(state.replica.cluster.hosts, state.members)).filter(
      ([n4, h2]) => isClean(itemAt(cib.nodes, h2, 'spec/cluster/controller/status-exchange.mu:180:78'))
    ).map(([n4, h2]) => n4),
  )
  if (x.asked(42, size(down) !== 0)) {
    x.emit(NodesDown$({ kind: 'NodesDown', nodes: down }))
  }
  state.doubted = x.wrote(43, state.doubts)
  state.memory = x.wrote(44, rememberDoubts(state.memory, cib, state.doubts, state.members))
  state.doubts = x.wrote(45, emptySet<string>())
  cib = alter(cib, {
    now: maxOf(
      pairs(state.reports).filter(([n5, r4]) => keepsTime(x, n5)),
      ([n5, r4]) => r4.now,
      [],
      'spec/cluster/controller/status-exchange.mu:185:16',
    ),
  })
  cib = alter(cib, { panics: state.reports.values.some(r5 => r5.panics) })
  cib = alter(cib, {
    coordinator: get(
      state.replica.cluster.hosts,
      min(state.members, 'spec/cluster/controller/status-exchange.mu:187:51'),
    ),
  })
  state.replica = x.wrote(
    46,
    Replica$({
      place: SequenceNumber$({ ring: state.ring, index: 0 }),
      cluster: alter(state.replica.cluster, { cib }),
    }),
  )
  mergeRoles(x)
  shareDeletions(x)
  state.waits = x.wrote(
    47,
    state.reports.values.every(r6 => r6.fresh) && !subset(ringNodesOf(state.replica.cluster), state.members),
  )
  if (x.asked(48, state.waits)) {
    x.arm(startupTimeout, config.joining)
  } else {
    state.fresh = x.wrote(49, false)
  }
  state.reports = x.wrote(
    50,
    mapValues(state.reports, (r7, n6) => withoutConsumedFields(r7, has(keysOf(state.replica.cluster.hosts), n6))),
  )
  adoptCarryover(x)
  updateQuorum(x)
  afterEvent(x)
}

/**
 * Writes the ring's quorum to the replica, and aborts the transition. `panics` records that the cluster has had quorum, which
 * no-quorum-policy=fence requires before it takes effect. (spec/cluster/controller/status-exchange.mu)
 */
function updateQuorum(x: ControllerWork): void {
  const { state } = x
  state.replica = x.wrote(
    51,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { quorate: quorum(x) }) }),
    }),
  )
  if (x.asked(52, quorum(x))) {
    state.replica = x.wrote(
      53,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { panics: true }) }),
      }),
    )
    state.hadQuorum = x.wrote(54, true)
    state.neverQuorate = x.wrote(55, emptySet<NodeId>())
  }
  abortTransition(x, 'the membership or quorum has changed')
  x.emit(Serving$({ kind: 'Serving', quorate: quorum(x) }))
  awaitSatellites(x, false)
}

/** spec/cluster/controller/sightings.mu */
function recordMembers(x: ControllerWork): void {
  const { config, state } = x
  // a newcomer can start nothing on this ring
  if (!x.asked(56, state.quorate || quorumPolicyOf(state.replica.cluster.cib) === 'ignore')) return
  state.seen = x.wrote(
    57,
    merge(state.seen, mapOf<NodeId, number>(state.members.items.map(n => [n, state.ring.seq] as const))),
  )
  // no newcomer has to be saved
  if (!x.asked(58, config.awaitsSaves && !subset(state.members, state.companions))) return
  state.companions = x.wrote(59, state.members)
  state.unsavedSighting = x.wrote(60, state.ring.seq)
  x.emit(AwaitSave$({ kind: 'AwaitSave', owner: 'Controller', number: state.ring.seq }))
}

/** Sends the status report, or has it wait for the save. (spec/cluster/controller/sightings.mu) */
function reportWhenSaved(x: ControllerWork): void {
  const { state } = x
  recordMembers(x)
  state.reportAwaitsSave = x.wrote(61, mustAwaitSave(x))
  if (x.asked(62, !state.reportAwaitsSave)) {
    sendStatusReport(x)
  }
}

/** Announces a change of quorum since the report. A loss never waits. (spec/cluster/controller/sightings.mu) */
function announceQuorum(x: ControllerWork): void {
  const { state } = x
  recordMembers(x)
  state.quorumAwaitsSave = x.wrote(63, state.quorate && mustAwaitSave(x))
  if (x.asked(64, !state.quorumAwaitsSave)) {
    x.emit(Announce$({ kind: 'Announce', word: HasQuorum$({ kind: 'HasQuorum', now: state.quorate }) }))
  }
}

/** Replaces a host's history in the replica, if the host is online. */
function setHostHistory(x: ControllerWork, host: number, now: NodeHistory): void {
  const { state } = x
  state.replica = x.wrote(
    65,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            host,
            withNodeHistory(itemAt(state.replica.cluster.cib.nodes, host, '321:56'), now),
            '321:5',
          ),
        }),
      }),
    }),
  )
}

/**
 * Records the result of an operation, finishes its step, and aborts the transition if the result is unexpected.
 * (spec/cluster/controller/results.mu)
 */
function recordResult(x: ControllerWork, from2: NodeId, job: Job, ending: AgentResult): void {
  const { self, state } = x
  const h = get(state.replica.cluster.hosts, from2)
  if (h === null) {
    if (x.asked(66, has(keysOf(state.reports), from2))) {
      state.reports = x.wrote(
        67,
        put(
          state.reports,
          from2,
          alter(valueAt(state.reports, from2, 'spec/cluster/controller/results.mu:27:9'), {
            own: afterResult(
              x,
              valueAt(state.reports, from2, 'spec/cluster/controller/results.mu:27:42').own,
              job,
              ending,
            ),
          }),
        ),
      )
    }
  } else {
    const previous = lastAction(outcomesOf(hostHistory(x, h), job))
    setHostHistory(x, h, afterResult(x, hostHistory(x, h), job, notBackdated(x, job, ending)))
    updateRole(x, from2, job, ending)
    noteDate(x, from2, job, ending)
    const command = RunOperation$({ kind: 'Runs', host: h, job })
    const mine = get(state.index.flying, command) ?? emptySet<number>()
    const reprobe = !state.followsFallback &&
      mine.items.some(id => isReprobe(valueAt(state.steps, id, 'spec/cluster/controller/results.mu:36:76')))
    const isKnownFailure = state.ringProtocol >= rolesProtocol &&
      repeatsFailedProbe(previous, ending) &&
      (reprobe || size(mine) !== 0 && isProbe(job) && isFailureWaived(state.replica.cluster.cib, job.name, job.task))
    finish(x, mine)
    if (x.asked(68, size(mine) !== 0 && !failed(job, ending) || isKnownFailure)) {
      followMigration(x, job, reprobe, get(state.routes, min(mine, 'spec/cluster/controller/results.mu:45:53')))
    }
    if (x.asked(69, reprobe && foundActive(ending.status, ending.code))) {
      setHostHistory(x, h, withOutdatedParameters(hostHistory(x, h), setOf<string>([job.name])))
      if (x.asked(70, from2 === self)) {
        state.own = x.wrote(71, withOutdatedParameters(state.own, setOf<string>([job.name])))
      }
    }
    if (x.asked(72, job.task === taskPromote && failed(job, ending))) {
      noteFailedPromotion(x, from2, job.name)
    }
    if (!x.asked(73, !isKnownFailure)) return // the plan has allowed for this result
    arrange(x, replansAtResult(h, job, ending, size(mine) !== 0, hostHistory(x, h), state.steps, state.ringProtocol))
    if (x.asked(74, size(mine) !== 0)) {
      arrange(x, replansAtDroppedHistory(job, hostHistory(x, h), state.ringProtocol))
    }
  }
}

/**
 * After a successful operation: protects the rest of a migration from an abort, and removes a resource from `doubted` once
 * its migrations or repeated probes are complete. (spec/cluster/controller/results.mu)
 */
function followMigration(x: ControllerWork, job: Job, reprobe: boolean, route: Route | null): void {
  const { state } = x
  if (route !== null) {
    const nodes = state.replica.cluster.cib.nodes
    const next = continuations(
      state.steps,
      job,
      first(
        new List<number>(
          indices(nodes).items.filter(
            h => itemAt(nodes, h, 'spec/cluster/controller/results.mu:65:83').name === route.source
          ),
        ),
      ),
    )
    state.lasting = x.wrote(
      75,
      union(
        union(state.lasting, next),
        setOf<number>(
          pairs(keepKeys(state.steps, withPredecessors(state.steps, next))).filter(
            ([id, s]) => same(s.deed, PseudoAction$({ kind: 'Passes' }))
          ).map(([id, s]) => id),
        ),
      ),
    )
  } else {}
  if (!x.asked(76, reprobe || job.task === taskMigrateFrom)) return // the result proves nothing about other nodes
  const names = setOf<string>([job.name])
  // another node or instance is still in doubt
  if (!x.asked(
    77,
    !pairs(state.steps).some(
      ([id2, s2]) => concerns(s2, names) && (isReprobe(s2) || !reprobe && has(keysOf(state.routes), id2))
    ),
  )) return
  if (x.asked(78, !state.stale)) {
    state.doubted = x.wrote(79, without(state.doubted, names))
  }
}

/**
 * Records that a node has been fenced: it is down and clean, and runs no resources.
 * (spec/cluster/controller/results.mu)
 */
function recordFenced(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  state.fenced = x.wrote(80, without(state.fenced, setOf<NodeId>([node])))
  if (!x.asked(81, has(keysOf(state.replica.cluster.hosts), node))) return // the node is not in the CIB
  const h = valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/results.mu:82:13')
  const alive = has(online(x), node)
  reconsiderSatellites(x, node)
  state.replica = x.wrote(
    82,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            h,
            asFenced(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/results.mu:85:46')),
            'spec/cluster/controller/results.mu:85:5',
          ),
        }),
      }),
    }),
  )
  if (x.asked(83, !alive)) {
    x.emit(NodesDown$({ kind: 'NodesDown', nodes: setOf<NodeId>([node]) }))
  }
  state.roles = x.wrote(84, dropKeys(state.roles, setOf<NodeId>([node])))
  unlock(
    x,
    setOf<string>(pairs(state.locks).filter(([name2, lock]) => lock.node === node).map(([name2, lock]) => name2)),
  )
  commandSatellite(x, h, Dismiss$({ kind: 'Dismiss' }))
  const over = setOf<number>(pairs(state.steps).filter(([id, s]) => s.begun && hostOf(s) === h).map(([id, s]) => id))
  if (x.asked(85, alive || size(over) === 0)) {
    abortTransition(x, 'a node was fenced unexpectedly or while it was online')
  }
  finish(x, over)
  requestFencing(x, dropKeys(state.fencing, setOf<NodeId>([node])))
  if (x.asked(86, node === self)) {
    x.emit(FencedAlive$({ kind: 'FencedAlive' }))
    x.emit(Drain$({ kind: 'Drain' }))
  }
}

/** Records that a node has been unfenced, and finishes that step. (spec/cluster/controller/results.mu) */
function recordUnfenced(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  // the transition does not wait for this unfencing
  if (!x.asked(
    87,
    has(keysOf(state.fencing), node) &&
      valueAt(state.fencing, node, 'spec/cluster/controller/results.mu:107:36').action === 'on' &&
      has(keysOf(state.replica.cluster.hosts), node),
  )) return
  const h = valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/results.mu:109:13')
  finish(
    x,
    setOf<number>(
      pairs(keepKeys(state.steps, state.index.fences)).filter(
        ([id, s]) => s.begun && same(s.deed, FenceNode$({ kind: 'Fences', host: h, action: 'on' }))
      ).map(([id, s]) => id),
    ),
  )
  requestFencing(x, dropKeys(state.fencing, setOf<NodeId>([node])))
  if (x.asked(88, tracksSurvivors(x) && isSurvivor(hostHistory(x, h)))) {
    abortTransition(x, 'the graph does not promote an instance again that it restarts for an unfencing')
  }
  setHostHistory(x, h, withUnfencedMark(withoutProbeFirst(hostHistory(x, h))))
  commandSatellite(x, h, MarkUnfenced$({ kind: 'MarkUnfenced' }))
  if (x.asked(89, node === self)) {
    state.own = x.wrote(90, withUnfencedMark(withoutProbeFirst(state.own)))
  }
}

/** spec/cluster/controller/reboots.mu */
function answerReboot(x: ControllerWork, node: NodeId, fencer: NodeId): void {
  const { self, state } = x
  if (x.asked(91, node === self)) {
    x.emit(Announce$({ kind: 'Announce', word: StillRunning$({ kind: 'StillRunning', ring: state.ring, fencer }) }))
  }
}

/** spec/cluster/controller/reboots.mu */
function endReboot(x: ControllerWork, node: NodeId, fencer: NodeId): void {
  const { state } = x
  if (x.asked(92, has(nodesBeingRebooted(state.reports), node))) {
    abortTransition(x, 'a member may run resources again')
  }
  state.reports = x.wrote(
    93,
    put(
      state.reports,
      fencer,
      alter(valueAt(state.reports, fencer, 'spec/cluster/controller/reboots.mu:28:5'), {
        rebooting: dropKeys(
          valueAt(state.reports, fencer, 'spec/cluster/controller/reboots.mu:28:34').rebooting,
          setOf<NodeId>([node]),
        ),
      }),
    ),
  )
}

/**
 * Passes an operator's request to the fence scheduler. The scheduler is run to find the devices that this node may not use,
 * because the current transition may be missing or aborted. (spec/cluster/controller/requests.mu)
 */
function orderFencing(x: ControllerWork, node: NodeId, action: string, origin: NodeId, undelayed: boolean): void {
  const { state } = x
  const unusable = given(
    place(x),
    it =>
      it !== null && has(state.armed, planPause)
        ? barredWithoutPlan(state.replica.cluster.cib, it)
        : it !== null
            ? $attempt<SortedSet<string>>(
                () => barredOn(
                  $delegated('cluster/steps.runScheduler', runScheduler, state.replica.cluster.cib).work,
                  it,
                ),
              ) ??
                barredWithoutPlan(state.replica.cluster.cib, it)
            : it === null
                ? setOf<string>(state.replica.cluster.cib.resources.items.map(r => r.name))
                : unmatched('spec/cluster/controller/requests.mu:45:20'),
  )
  const request = alter(requestFor(
    x,
    valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/requests.mu:52:7'),
    action,
  ), { delay: 0, barred: unusable, undelayed, restoring: action === 'on' })
  x.emit(FencingOrdered$({ kind: 'FencingOrdered', node, request, origin }))
}

/** spec/cluster/controller/requests.mu */
function cleanUp(x: ControllerWork, cleanup: CleanupRequest): void {
  const { self, state } = x
  const names = resourcesOf(cleanup, state.replica.cluster.cib)
  const nodes = only(online(x), n => (cleanup.node ?? n) === n)
  unlockRefreshed(x, cleanup, names)
  if (x.asked(94, has(nodes, self))) {
    state.own = x.wrote(95, afterCleanup(state.own, cleanup, names))
  }
  for (const h of keepKeys(state.replica.cluster.hosts, nodes).values) {
    const cleaned = afterCleanup(hostHistory(x, h), cleanup, names)
    if (x.asked(96, !same(cleaned, hostHistory(x, h)))) {
      abortTransition(x, 'a resource was cleaned up')
    }
    setHostHistory(x, h, cleaned)
    commandSatellite(x, h, ApplyCleanup$({ kind: 'ApplyCleanup', cleanup, names }))
  }
}

/**
 * The failure passes through the node's executor like an operation, which gives it a time and a place among the node's results.
 * (spec/cluster/controller/requests.mu)
 */
function failResource(x: ControllerWork, resource: string, host: number): void {
  for (const history of hostHistory(x, host).histories.items.filter(h => h.name === resource)) {
    beginOperation(x, host, jobFor(history, taskAsyncmon, 0), null)
  }
  abortTransition(x, 'an operator has reported a failure')
}

/**
 * Starts or stops tracking whether the resources that depend on a ticket have stopped. `leaving`: it is revoked or on standby.
 * (spec/cluster/controller/requests.mu)
 */
function trackTicketStop(x: ControllerWork, ticket: string, leaving: boolean): void {
  const { state } = x
  if (!x.asked(97, leaving !== has(keysOf(state.vacant), ticket))) return // the value is unchanged
  state.vacant = x.wrote(
    98,
    leaving
      ? merge(state.vacant, mapOf<string, boolean>([[ticket, false]]))
      : dropKeys(state.vacant, setOf<string>([ticket])),
  )
  abortTransition(x, 'a ticket was granted, revoked or put on standby')
}

/**
 * Parameters that depend on the time count as changed, so each node compares them with those that its resources run with.
 * (spec/cluster/controller/requests.mu)
 */
function reconfigure(x: ControllerWork, cluster: Cluster, edited: SortedSet<string>): void {
  const { state } = x
  const before2 = state.replica.cluster.cib
  const changed = union(union(edited, datedParameters(before2)), datedParameters(cluster.cib))
  configureOfController(x, cluster, changed)
  if (x.asked(99, !state.quorate)) {
    recordMembers(x)
  }
  if (!x.asked(100, state.phase === 'Acting')) return // the configuration changes only while the controller acts
  state.roles = x.wrote(101, keepKeys(state.roles, union(keysOf(cluster.hosts), state.members)))
  reconcileRoles(x, keysOf(cluster.hosts))
  probeAgain(
    x,
    $attempt<SortedSet<string>>(() => inactiveAndManagedAgain(before2, state.replica.cluster.cib)) ??
      setOf<string>(before2.resources.items.map(r => r.name)),
  )
  for (const [n, h] of pairs(keepKeys(cluster.hosts, keysOf(state.reports)))) {
    for (const job of only(
      valueAt(state.reports, n, 'spec/cluster/controller/requests.mu:127:31').unprobed,
      j => has(changed, j.name) || !isConfigured(j, cluster.cib),
    ).items) {
      state.reports = x.wrote(
        102,
        put(
          state.reports,
          n,
          alter(valueAt(state.reports, n, 'spec/cluster/controller/requests.mu:128:9'), {
            unprobed: without(
              valueAt(state.reports, n, 'spec/cluster/controller/requests.mu:128:32').unprobed,
              setOf<Job>([job]),
            ),
          }),
        ),
      )
      setHostHistory(
        x,
        h,
        withOutdatedParameters(withPendingOperation(hostHistory(x, h), job), setOf<string>([job.name])),
      )
    }
  }
  probeInherited(x)
  awaitSatellites(x, size(changed) !== 0)
  afterEvent(x)
}

/**
 * Has the scheduler probe these resources on the members where they count as stopped, before it starts them.
 * (spec/cluster/controller/requests.mu)
 */
function probeAgain(x: ControllerWork, names: SortedSet<string>): void {
  const { state } = x
  if (!x.asked(103, size(names) !== 0)) return // no resource is in doubt
  state.own = x.wrote(104, withStoppedInDoubt(state.own, names))
  for (const h of keepKeys(state.replica.cluster.hosts, state.members).values) {
    setHostHistory(x, h, withStoppedInDoubt(hostHistory(x, h), names))
  }
}

/**
 * Installs a new configuration, and carries the status over. Nodes may have been added or removed, so host indices may change.
 * (spec/cluster/controller/requests.mu)
 */
function configureOfController(x: ControllerWork, given2: Cluster, changed: SortedSet<string>): void {
  const { self, state } = x
  state.own = x.wrote(105, withOutdatedParameters(state.own, changed))
  state.inherited = x.wrote(106, mapValues(state.inherited, (was, job) => was || has(changed, job.name)))
  const before2 = state.replica.cluster
  let cib: Cib = alter(given2.cib, {
    now: before2.cib.now,
    quorate: before2.cib.quorate,
    panics: before2.cib.panics,
    tickets: before2.cib.tickets,
  })
  for (const [n, h] of pairs(given2.hosts)) {
    if (x.asked(
      107,
      has(keysOf(before2.hosts), n) &&
        !isRenumbered(x, n, itemAt(cib.nodes, h, 'spec/cluster/controller/requests.mu:168:58').name),
    )) {
      const old = itemAt(
        before2.cib.nodes,
        valueAt(before2.hosts, n, 'spec/cluster/controller/requests.mu:169:36'),
        'spec/cluster/controller/requests.mu:169:19',
      )
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          withNodeHistory(
            alter(itemAt(cib.nodes, h, 'spec/cluster/controller/requests.mu:171:11'), { peer: old.peer }),
            withOutdatedParameters(nodeHistoryOf(old), changed),
          ),
          'spec/cluster/controller/requests.mu:170:9',
        ),
      })
    } else if (x.asked(108, has(keysOf(state.reports), n))) {
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          asOnline(
            itemAt(cib.nodes, h, 'spec/cluster/controller/requests.mu:175:34'),
            valueAt(state.reports, n, 'spec/cluster/controller/requests.mu:175:48').own,
          ),
          'spec/cluster/controller/requests.mu:175:9',
        ),
      })
    }
  }
  cib = alter(cib, { coordinator: get(given2.hosts, first(state.members) ?? self) })
  if (x.asked(109, !same(given2.hosts, before2.hosts))) {
    state.steps = x.wrote(
      110,
      withHostsRemapped(
        state.steps,
        mapOf<number, number>(
          pairs(keepKeys(before2.hosts, keysOf(given2.hosts))).map(
            ([n2, h2]) => [h2, valueAt(given2.hosts, n2, 'spec/cluster/controller/requests.mu:180:46')] as const
          ),
        ),
      ),
    )
    state.index = x.wrote(111, indexOf(state.steps))
  }
  abortTransition(x, 'the configuration has changed')
  state.pausedPromotions = x.wrote(112, emptyMap<string, SortedSet<NodeId>>())
  state.replica = x.wrote(113, alter(state.replica, { cluster: alter(given2, { cib: atClusterTime(x, cib) }) }))
  recordDeletions(x, before2.cib, changed)
}

/**
 * Passes the CIB's satellites to `cluster/remote-nodes`, and suspends transitions until it answers with `Proceed`. `redefined` means
 * that resource parameters have changed, `acting` that this partition may fence, and `wait` is the grace period before a satellite
 * that has not reported is lost. (spec/cluster/controller/satellites.mu)
 */
function awaitSatellites(x: ControllerWork, redefined: boolean): void {
  const { state } = x
  const satellites = satellitesOf(state.replica.cluster)
  if (!x.asked(114, size(satellites) !== 0 || size(state.remotes) !== 0)) return // the cluster has no satellites
  const cib = state.replica.cluster.cib
  state.remotes = x.wrote(
    115,
    mapOf<number, NodeId>(pairs(keepKeys(state.replica.cluster.hosts, satellites)).map(([n, h]) => [h, n] as const)),
  )
  state.held = x.wrote(116, true)
  x.emit(SatellitesExpected$({
    kind: 'Expecting',
    satellites,
    unclean: setOf<NodeId>(
      pairs(state.remotes).filter(
        ([h2, n2]) => !isClean(itemAt(cib.nodes, h2, 'spec/cluster/controller/satellites.mu:35:58'))
      ).map(([h2, n2]) => n2),
    ),
    acting: quorum(x) || optionsOf(cib).policy === 'Ignore',
    wait: int(
      Math.max(0, durationValue(settings(x), 'satellite-grace', 20000)) * 1,
      'spec/cluster/controller/satellites.mu:37:13',
    ),
    redefined,
  }))
}

/**
 * A ring node is about to count as fenced. If it was a rival (see `cluster/planner/rivals`), the missing satellites may have followed
 * it. They accept a parent from a later ring at once, whereas they notice the silence of theirs only after a while.
 * (spec/cluster/controller/satellites.mu)
 */
function reconsiderSatellites(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  // the cluster has no satellites
  if (!x.asked(117, size(state.remotes) !== 0 && state.ringProtocol >= rivalsProtocol)) return
  const cluster = state.replica.cluster
  // it was no rival
  if (!x.asked(
    118,
    has(rivalsIn(cluster), node) &&
      !isClean(
        itemAt(
          cluster.cib.nodes,
          valueAt(cluster.hosts, node, 'spec/cluster/controller/satellites.mu:47:70'),
          'spec/cluster/controller/satellites.mu:47:52',
        ),
      ),
  )) return
  const missing = without(
    without(
      setOf<NodeId>(
        pairs(state.remotes).filter(
          ([h, n]) => !isClean(itemAt(cluster.cib.nodes, h, 'spec/cluster/controller/satellites.mu:48:61'))
        ).map(([h, n]) => n),
      ),
      online(x),
    ),
    keysOf(state.fencing),
  )
  if (!x.asked(119, size(missing) !== 0)) return // no satellite waits for its fencing
  state.held = x.wrote(120, true)
  x.emit(GraceRenewed$({ kind: 'GraceRenewed', satellites: missing }))
  if (x.asked(121, self === min(state.members, 'spec/cluster/controller/satellites.mu:52:16'))) {
    x.emit(RenewRing$({ kind: 'RenewRing' }))
  }
}

/** Sends a command to a host if it is a satellite. (spec/cluster/controller/satellites.mu) */
function commandSatellite(x: ControllerWork, host: number, directive: Directive): void {
  const { state } = x
  if (x.asked(122, has(state.remotes, host))) {
    x.emit(CommandSatellite$({
      kind: 'Directed',
      node: valueAt(state.remotes, host, 'spec/cluster/controller/satellites.mu:57:54'),
      directive,
    }))
  }
}

/**
 * Sets the node's `shutdown` attribute, so that the scheduler stops its resources. A node that the CIB lacks can exit at once.
 * (spec/cluster/controller/shutdown.mu)
 */
function beginShutdown(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  const h = get(state.replica.cluster.hosts, node)
  if (h === null) {
    if (x.asked(123, node === self)) {
      x.emit(Drain$({ kind: 'Drain' }))
    }
  } else {
    setHostHistory(x, h, withTransientValue(hostHistory(x, h), 'shutdown', booleanValue(true)))
    abortTransition(x, 'a node has asked to shut down')
    if (!x.asked(124, node === self)) return // another node shuts down
    state.own = x.wrote(125, withTransientValue(state.own, 'shutdown', booleanValue(true)))
    x.arm(escalation, delay(patience(x), 'spec/cluster/controller/shutdown.mu:33:9'))
  }
}

/** spec/cluster/controller/time.mu */
function sendCarryover(x: ControllerWork): void {
  const { state } = x
  if (!x.asked(126, state.time !== null || size(state.locks) !== 0)) return // there is nothing to carry over
  x.emit(Announce$({
    kind: 'Announce',
    word: CarriedOver$({
      kind: 'CarriedOver',
      ring: state.ring,
      carryover: Carryover$({ time: state.time, locks: state.locks }),
    }),
  }))
}

/** spec/cluster/controller/time.mu */
function adoptCarryover(x: ControllerWork): void {
  const { state } = x
  const adopted = get(state.carried, senior(x)) ?? Carryover$({ time: null, locks: emptyMap<string, ShutdownLock>() })
  state.time = x.wrote(127, adopted.time)
  state.locks = x.wrote(128, adopted.locks)
  state.carried = x.wrote(129, emptyMap<NodeId, Carryover>())
  state.replica = x.wrote(
    130,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, { cib: atClusterTime(x, state.replica.cluster.cib) }),
    }),
  )
  awaitTime(x, state.replica.cluster.cib)
}

/** `cib` is, or is about to become, the configuration. (spec/cluster/controller/time.mu) */
function awaitTime(x: ControllerWork, cib: Cib): void {
  const { state } = x
  // nothing depends on the time
  if (!x.asked(131, state.phase === 'Acting' && (calendarOf(cib) !== null || size(state.locks) !== 0))) return
  state.awaitingTime = x.wrote(132, calendarOf(cib) !== null)
  requestReading(x)
}

/** spec/cluster/controller/time.mu */
function requestReading(x: ControllerWork): void {
  const { self } = x
  if (x.asked(133, self === senior(x))) {
    x.emit(ReadClock$({ kind: 'ReadClock' }))
  }
}

/**
 * A rule that changes its truth has the effects of a change of the configuration.
 * (spec/cluster/controller/time.mu)
 */
function reachTime(x: ControllerWork, reading: LocalTime): void {
  const { state } = x
  const now = timeAfter(state.time, reading)
  state.time = x.wrote(134, now)
  state.awaitingTime = x.wrote(135, false)
  state.locks = x.wrote(136, datedAt(state.locks, now.utc))
  unlock(x, expiredAt(state.replica.cluster.cib, state.locks, now.utc))
  if (x.asked(137, isOutdatedAt(state.replica.cluster.cib, now))) {
    reconfigure(x, state.replica.cluster, emptySet<string>())
  }
}

/** Takes the date of a result into account, once the history has it. (spec/cluster/controller/time.mu) */
function noteDate(x: ControllerWork, node: NodeId, job: Job, ending: AgentResult): void {
  const { state } = x
  const now = state.replica.cluster.cib.now
  if (x.asked(138, keepsTime(x, node))) {
    state.replica = x.wrote(
      139,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, {
          cib: alter(state.replica.cluster.cib, { now: Math.max(now, ending.at) }),
        }),
      }),
    )
  }
  // the result has kept its date
  if (!x.asked(140, state.ringProtocol >= seniorClockProtocol && failed(job, ending) && ending.at < now)) return
  const history = hostHistory(x, valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/time.mu:122:31'))
  state.postdated = x.wrote(
    141,
    put(
      state.postdated,
      node,
      merge(
        keepPairs(
          get(state.postdated, node) ?? emptyMap<number, number>(),
          (date, reported) => hasFailureAt(history, date),
        ),
        mapOf<number, number>([[now, ending.at]]),
      ),
    ),
  )
}

/**
 * If the senior's clock was ahead and has been corrected, the failures that got their dates from it follow.
 * (spec/cluster/controller/time.mu)
 */
function takeBackDates(x: ControllerWork, now: number): void {
  const { state } = x
  for (const [node, dates] of pairs(keepKeys(state.postdated, keysOf(state.replica.cluster.hosts)))) {
    const h = valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/time.mu:131:15')
    for (const [date, reported] of pairs(dates)) {
      const corrected = Math.max(reported, now)
      if (x.asked(142, corrected < date)) {
        setHostHistory(x, h, withFailuresRedated(hostHistory(x, h), date, corrected))
        state.postdated = x.wrote(
          143,
          put(
            state.postdated,
            node,
            merge(
              dropKeys(valueAt(state.postdated, node, 'spec/cluster/controller/time.mu:136:30'), setOf<number>([date])),
              mapOf<number, number>([[corrected, reported]]),
            ),
          ),
        )
        abortTransition(x, 'a failure expires earlier')
      }
    }
  }
}

/** spec/cluster/controller/time.mu */
function unlock(x: ControllerWork, names: SortedSet<string>): void {
  const { state } = x
  if (!x.asked(144, size(names) !== 0)) return // no lock ends
  state.locks = x.wrote(145, dropKeys(state.locks, names))
  abortTransition(x, 'a shutdown lock has ended')
}

/** As with `crm_resource --refresh`, a node that is offline has to be named. (spec/cluster/controller/time.mu) */
function unlockRefreshed(x: ControllerWork, cleanup: CleanupRequest, names: SortedSet<string> | null): void {
  const { state } = x
  if (!x.asked(146, size(state.locks) !== 0)) return // no resource is locked
  unlock(
    x,
    setOf<string>(
      pairs(state.locks).filter(([name2, lock]) => covers(names, name2) && endsLockOn(x, cleanup, lock.node)).map(
        ([name2, lock]) => name2
      ),
    ),
  )
}

/** spec/cluster/controller/replanning.mu */
function arrange(x: ControllerWork, replans: List<Replan>): void {
  const { self, state } = x
  for (const replan of replans.items) {
    if (replan.kind === 'ReplanAtOnce') {
      const { reason } = replan
      abortTransition(x, reason)
    } else if (replan.kind === 'ReplanAfterActions') {
      state.partial = x.wrote(147, true)
    } else {
      const { seconds } = replan
      if (x.asked(
        148,
        self === min(state.members, 'spec/cluster/controller/replanning.mu:20:52') && !has(state.armed, replanPause),
      )) {
        x.arm(
          replanPause,
          delay(
            int(seconds * 1000, 'spec/cluster/controller/replanning.mu:21:31'),
            'spec/cluster/controller/replanning.mu:21:11',
          ),
        )
      }
    }
  }
}

/**
 * Replaces the arrangements of the previous plan. Nodes that pause keep their timer, or frequent plans would prolong it for ever.
 * (spec/cluster/controller/replanning.mu)
 */
function rearrange(x: ControllerWork, replans: List<Replan>): void {
  const { state } = x
  state.partial = x.wrote(149, false)
  const continues = size(state.pausedPromotions) !== 0 &&
    replans.items.some(replan => replan.kind === 'ReplanAfterPause')
  if (x.asked(150, has(state.armed, replanPause) && !continues)) {
    x.cancel(replanPause)
  }
  arrange(x, replans)
}

/** spec/cluster/controller/replanning.mu */
function noteFailedPromotion(x: ControllerWork, node: NodeId, name2: string): void {
  const { state } = x
  // the promotion is repeated at once
  if (!x.asked(
    151,
    state.ringProtocol >= gateProtocol &&
      pauseOn(
        itemAt(
          state.replica.cluster.cib.nodes,
          valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/replanning.mu:36:77'),
          'spec/cluster/controller/replanning.mu:36:51',
        ),
        name2,
      ) >
        0,
  )) return
  state.pausedPromotions = x.wrote(
    152,
    put(
      state.pausedPromotions,
      name2,
      union(get(state.pausedPromotions, name2) ?? emptySet<NodeId>(), setOf<NodeId>([node])),
    ),
  )
}

/** spec/cluster/controller/replanning.mu */
function endPause(x: ControllerWork): void {
  const { state } = x
  state.pausedPromotions = x.wrote(153, emptyMap<string, SortedSet<NodeId>>())
  arrange(x, List.of<Replan>(ReplanAfterActions$({ kind: 'ReplanAfterActions', reason: 'a pause has ended' })))
}

/** Whether an operation may begin. `id` is its step, if it has one. (spec/cluster/controller/activation.mu) */
function passGate(x: ControllerWork, host: number, job: Job, route: Route | null, id: number | null): boolean {
  const { state } = x
  const node = nodeAt(x, host)
  const target: NodeId = route !== null && job.task === taskMigrateTo
    ? min(
        setOf<NodeId>(
          pairs(state.replica.cluster.hosts).filter(
            ([n, h]) => itemAt(
              state.replica.cluster.cib.nodes,
              h,
              'spec/cluster/controller/activation.mu:49:57',
            ).name ===
              route.target
          ).map(([n, h]) => n),
        ),
        'spec/cluster/controller/activation.mu:49:9',
      )
    : node
  const isGated = state.ringProtocol >= gateProtocol
  const refusal = isGated && isActivation(job) ? refusalOf(gateView(x), node, job, target) : null
  if (refusal !== null) {
    x.emit(ActivationRefused$({ kind: 'ActivationRefused', node, job, refusal }))
    if (id !== null) {
      dropRefused(x, id, RefusedAction$({ node, job, refusal }))
    } else {}
    return false
  } else {}
  if (x.asked(154, isGated)) {
    state.memory = x.wrote(155, rememberOperation(state.memory, state.replica.cluster, job, target))
  }
  raiseRole(x, node, job, target)
  return true
}

/** Drops the step of an unfencing that the gate refuses. (spec/cluster/controller/activation.mu) */
function guardUnfencing(x: ControllerWork, host: number, id: number): void {
  const node = nodeAt(x, host)
  if (!x.asked(156, stopDueBeforeUnfencing(gateView(x), node) !== null)) return // no failed instance is left there
  const job = stopDueBeforeUnfencing(gateView(x), node)
  if (job !== null) {
    x.emit(ActivationRefused$({
      kind: 'ActivationRefused',
      node,
      job,
      refusal: ActiveWhileIsolated$({ kind: 'ActiveWhileIsolated' }),
    }))
    dropRefused(x, id, RefusedAction$({ node, job, refusal: ActiveWhileIsolated$({ kind: 'ActiveWhileIsolated' }) }))
  } else {}
}

/**
 * Removes a refused step and those that wait for it. The rest of the transition continues.
 * (spec/cluster/controller/activation.mu)
 */
function dropRefused(x: ControllerWork, id: number, action: RefusedAction): void {
  const { state } = x
  state.refusals = x.wrote(157, append(state.refusals, action))
  state.steps = x.wrote(
    158,
    dropKeys(
      state.steps,
      only(
        withSuccessors(state.steps, setOf<number>([id])),
        other => other === id || !valueAt(state.steps, other, 'spec/cluster/controller/activation.mu:76:98').begun,
      ),
    ),
  )
  state.index = x.wrote(159, indexOf(state.steps))
  arrange(x, replansAtRefusal(state.steps, state.retriesAfterRefusal))
}

/**
 * At the beginning of a transition. After the last retry, only an event can have caused it, and the count begins again.
 * (spec/cluster/controller/activation.mu)
 */
function forgetRefusals(x: ControllerWork): void {
  const { state } = x
  const isRetry = size(state.refusals) !== 0 && state.retriesAfterRefusal < maxRetriesAfterRefusal
  state.retriesAfterRefusal = x.wrote(
    160,
    isRetry ? int(state.retriesAfterRefusal + 1, 'spec/cluster/controller/activation.mu:84:44') : 0,
  )
  state.refusals = x.wrote(161, List.of<RefusedAction>())
}

/** spec/cluster/controller/activation.mu */
function reportIfNeverQuorate(x: ControllerWork): void {
  const { state } = x
  // the gate does not need to know
  if (!x.asked(
    162,
    state.ringProtocol >= gateProtocol && !state.hadQuorum && recoverableRole(state.replica.cluster.cib) > stopped,
  )) return
  x.emit(Announce$({ kind: 'Announce', word: NeverQuorate$({ kind: 'NeverQuorate', ring: state.ring }) }))
}

/**
 * Begins an action as if the scheduler had put it at this point of its graph.
 * (spec/cluster/controller/activation.mu)
 */
function takeProposal(x: ControllerWork, node: NodeId, job: Job): void {
  const { config, state } = x
  // no step could begin
  if (!x.asked(163, config.takesProposals && has(state.replica.cluster.hosts, node) && !state.held)) return
  beginOperation(
    x,
    valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/activation.mu:97:20'),
    job,
    null,
  )
}

/** `target` is as in `refusalOf`. (spec/cluster/controller/roles.mu) */
function raiseRole(x: ControllerWork, node: NodeId, job: Job, target: NodeId): void {
  const { state } = x
  if (!x.asked(164, job.class !== 'stonith' && cancelsMonitors(job))) return // the operation changes no role
  const i = instanceIn(job)
  const mayArrive = has(get(state.memory.unverified, job.name) ?? emptySet<Slot>(), Slot$({ node, number: job.number }))
  state.roles = x.wrote(
    165,
    setRecord(state.roles, node, i, afterBeginning(recordOf(state.roles, node, i), job.task, mayArrive)),
  )
  if (x.asked(166, target !== node)) {
    state.roles = x.wrote(167, setRecord(state.roles, target, i, expectingArrival(recordOf(state.roles, target, i))))
  }
}

/** spec/cluster/controller/roles.mu */
function updateRole(x: ControllerWork, node: NodeId, job: Job, ending: AgentResult): void {
  const { state } = x
  const h = valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/roles.mu:45:13')
  // the result changes no role
  if (!x.asked(
    168,
    isOnline(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/roles.mu:46:19')) &&
      job.class !== 'stonith',
  )) return
  const result = outcome(job, ending.status, ending.code, ending.at, false)
  const before2 = recordOf(state.roles, node, instanceIn(job))
  state.roles = x.wrote(
    169,
    setRecord(
      state.roles,
      node,
      instanceIn(job),
      afterDelivery(before2, result, historyOf(hostHistory(x, h), job), state.replica.cluster.cib),
    ),
  )
}

/**
 * Brings the records of these nodes up to date with their histories in the replica.
 * (spec/cluster/controller/roles.mu)
 */
function reconcileRoles(x: ControllerWork, nodes: SortedSet<NodeId>): void {
  const { state } = x
  const cib = state.replica.cluster.cib
  for (const [n, h] of pairs(keepKeys(state.replica.cluster.hosts, nodes))) {
    for (const history of hostHistory(x, h).histories.items) {
      if (x.asked(170, history.class !== 'stonith')) {
        const i = instanceOf(history)
        state.roles = x.wrote(
          171,
          setRecord(
            state.roles,
            n,
            i,
            afterHistory(
              recordOf(state.roles, n, i),
              history,
              cib,
              isOnline(itemAt(cib.nodes, h, 'spec/cluster/controller/roles.mu:64:93')),
            ),
          ),
        )
      }
    }
  }
}

/** spec/cluster/controller/roles.mu */
function reportRoles(x: ControllerWork): void {
  const { config, state } = x
  // there is nothing to report
  if (!x.asked(
    172,
    config.carriesRoles && state.ringProtocol >= rolesProtocol && (size(state.roles) !== 0 || state.mayHaveForgotten),
  )) return
  x.emit(Announce$({
    kind: 'Announce',
    word: RolesKnown$({
      kind: 'RolesKnown',
      ring: state.ring,
      report: RoleReport$({ roles: state.roles, mayHaveForgotten: state.mayHaveForgotten }),
    }),
  }))
}

/**
 * The members of an older ring must plan alike, so they cannot refuse what its oldest member admits.
 * (spec/cluster/controller/roles.mu)
 */
function reportDroppedRoles(x: ControllerWork): void {
  const { state } = x
  for (const [name2, nodes] of pairs(unprovenHolders(state.replica.cluster, state.roles))) {
    x.emit(RolesDropped$({ kind: 'RolesDropped', resource: name2, nodes }))
  }
}

/** spec/cluster/controller/roles.mu */
function mergeRoles(x: ControllerWork): void {
  const { self, state } = x
  if (x.asked(173, state.ringProtocol >= rolesProtocol)) {
    const merged = merge(
      mapOf<NodeId, SortedMap<Instance, RoleRecord>>(
        state.members.items.map(n => [n, rolesOfMember(state.roleReports, n, state.doubted)] as const),
      ),
      mapOf<NodeId, SortedMap<Instance, RoleRecord>>(
        without(keysOf(state.replica.cluster.hosts), state.members).items.map(
          n2 => [
            n2,
            rolesOfAbsent(
              state.roleReports,
              n2,
              mapOf<NodeId, Absence>(
                pairs(state.reports).filter(([sender, r]) => has(r.absences, n2)).map(
                  ([sender, r]) => [sender, valueAt(r.absences, n2, 'spec/cluster/controller/roles.mu:88:56')] as const
                ),
              ),
            ),
          ] as const
        ),
      ),
    )
    state.roles = x.wrote(174, keepPairs(merged, (n3, records) => size(records) !== 0))
  } else {
    state.roles = x.wrote(175, keepKeys(state.roles, setOf<NodeId>([self])))
  }
  if (x.asked(
    176,
    subset(ringNodesOf(state.replica.cluster), state.members) ||
      dropKeys(state.reports, setOf<NodeId>([self])).values.some(r2 => !r2.fresh),
  )) {
    state.mayHaveForgotten = x.wrote(177, false)
  }
  state.roleReports = x.wrote(178, emptyMap<NodeId, RoleReport>())
  reconcileRoles(x, keysOf(state.replica.cluster.hosts))
}

/** spec/cluster/controller/roles.mu */
function confirmRole(x: ControllerWork, confirmation: RoleConfirmation, origin: NodeId): void {
  const { state } = x
  // the gate has no such record
  if (!x.asked(179, state.ringProtocol >= rolesProtocol && has(state.replica.cluster.hosts, confirmation.node))) return
  const objection = objectionTo(confirmation, state.roles, state.replica.cluster)
  const instances = objection === null
    ? instancesLoweredBy(confirmation, state.roles, state.replica.cluster)
    : emptySet<Instance>()
  x.emit(ConfirmationDecided$({ kind: 'ConfirmationDecided', confirmation, instances, objection, origin }))
  if (!x.asked(180, size(instances) !== 0)) return // no role is lowered
  state.roles = x.wrote(181, applyConfirmation(state.roles, confirmation, state.replica.cluster))
  abortTransition(x, 'the gate may admit what it has refused')
}

/**
 * Whether the records confirm the scheduler's view that nothing runs with this ticket.
 * (spec/cluster/controller/roles.mu)
 */
function confirmsVacancy(x: ControllerWork, ticket: string): boolean {
  const { state } = x
  const holders = holdersOfTicket(state.replica.cluster, bindingRoles(x), ticket)
  for (const [name2, nodes] of pairs(holders)) {
    x.emit(TicketHeldBack$({ kind: 'TicketHeldBack', ticket, resource: name2, nodes }))
  }
  return size(holders) === 0
}

/** spec/cluster/controller/deletions.mu */
function recordDeletions(x: ControllerWork, before2: Cib, changed: SortedSet<string>): void {
  const { state } = x
  if (x.asked(182, state.ringProtocol >= successorsProtocol)) {
    state.deletions = x.wrote(183, withLaterSuccessors(state.deletions, before2, state.replica.cluster.cib))
  }
  state.deletions = x.wrote(184, union(state.deletions, deletionsBetween(before2, state.replica.cluster.cib, changed)))
  shareDeletions(x)
}

/** spec/cluster/controller/deletions.mu */
function reportDeletions(x: ControllerWork): void {
  const { state } = x
  // there is nothing to report
  if (!x.asked(185, size(state.deletions) !== 0 && state.ringProtocol >= deletionProtocol)) return
  x.emit(Announce$({
    kind: 'Announce',
    word: DeletionsKnown$({ kind: 'DeletionsKnown', ring: state.ring, deletions: state.deletions }),
  }))
}

/**
 * Puts the records into the replica, where the planner and the status find them.
 * (spec/cluster/controller/deletions.mu)
 */
function shareDeletions(x: ControllerWork): void {
  const { state } = x
  state.deletions = x.wrote(186, stillDeleted(state.deletions, state.replica.cluster.cib))
  state.replica = x.wrote(
    187,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: withDeletions(
          state.replica.cluster.cib,
          state.ringProtocol >= deletionProtocol ? state.deletions : emptySet<Deletion>(),
        ),
      }),
    }),
  )
}

/** spec/cluster/controller/deletions.mu */
function forgetFinishedDeletions(x: ControllerWork): void {
  const { state } = x
  if (!x.asked(188, size(state.deletions) !== 0)) return // no deletion is in progress
  let unprobed: SortedSet<string> = emptySet<string>()
  for (const report of state.reports.values) {
    unprobed = union(unprobed, setOf<string>(report.unprobed.items.map(job => job.name)))
  }
  state.deletions = x.wrote(189, unfinished(state.deletions, state.replica.cluster.cib, unprobed))
  shareDeletions(x)
}

/**
 * The fallback must differ from a plan with the same steps, because the members would go on differently. A marker sees to that.
 * (spec/cluster/controller/plan-digests.mu)
 */
function sendDigest(x: ControllerWork, planned: SortedMap<number, Step>, isFallback: boolean): void {
  const { config, self, state } = x
  // no member would compare it
  if (!x.asked(190, config.comparesPlans && state.ringProtocol >= gateProtocol && size(state.members) > 1)) return
  let compared: SortedMap<number, DigestedStep> = mapValues(
    planned,
    s => DigestedStep$({ command: s.deed, after: s.after }),
  )
  if (x.asked(191, isFallback)) {
    compared = put(
      compared,
      -1,
      DigestedStep$({ command: PseudoAction$({ kind: 'Passes' }), after: emptySet<number>() }),
    )
  }
  const digest = digestOfPlan(compared)
  state.expectedDigests = x.wrote(
    192,
    mapOf<NodeId, List<string>>(
      without(state.members, setOf<NodeId>([self])).items.map(
        n => [n, append(get(state.expectedDigests, n) ?? List.of<string>(), digest)] as const
      ),
    ),
  )
  x.emit(Announce$({ kind: 'Announce', word: PlanDigest$({ kind: 'PlanDigest', ring: state.ring, digest }) }))
}

/** spec/cluster/controller/plan-digests.mu */
function compareDigest(x: ControllerWork, from2: NodeId, digest: string): void {
  const { self, state } = x
  if (!x.asked(193, from2 !== self && state.dissenter === null)) return // there is nothing to learn from it
  if (x.asked(194, first(get(state.expectedDigests, from2) ?? List.of<string>()) === digest)) {
    state.expectedDigests = x.wrote(
      195,
      put(
        state.expectedDigests,
        from2,
        drop(valueAt(state.expectedDigests, from2, 'spec/cluster/controller/plan-digests.mu:41:37'), 1),
      ),
    )
  } else {
    state.dissenter = x.wrote(196, from2)
    abortTransition(x, 'the members have computed different plans')
    x.emit(PlansDiffer$({ kind: 'PlansDiffer', node: from2 }))
    x.arm(ringRenewal, delay(renewalDelay, 'spec/cluster/controller/plan-digests.mu:46:7'))
  }
}

/** The plan to execute, unless the fallback applies. (spec/cluster/controller/failed-plans.mu) */
function tryToPlan(x: ControllerWork, input2: PlanInput): TransitionPlan | null {
  const { config, self, state } = x
  if (x.asked(197, !config.survivesFailedPlans || state.ringProtocol < fallbackProtocol)) {
    state.planFailed = x.wrote(198, false)
    return $delegated('cluster/planner.planTransition', planTransition, input2)
  }
  if (x.asked(199, size(state.unableToPlan) !== 0 && !has(state.unableToPlan, self))) {
    return null
  }
  if (x.asked(200, has(state.armed, planPause))) {
    state.planFailed = x.wrote(201, true)
    return null
  }
  const it = $attempt<PlanOutcome>(
    () => Computed$({ kind: 'Computed', plan: $delegated('cluster/planner.planTransition', planTransition, input2) }),
    { variant: 'Thrown', field: 'error' },
  )
  if (it.kind === 'Thrown') {
    const { error } = it
    state.planFailed = x.wrote(202, true)
    x.emit(PlanFailed$({ kind: 'PlanFailed', error }))
  } else {
    const { plan } = it
    if (x.asked(203, state.planFailed && has(state.unableToPlan, self))) {
      x.emit(Announce$({ kind: 'Announce', word: CanPlan$({ kind: 'CanPlan', ring: state.ring, able: true }) }))
    }
    state.planFailed = x.wrote(204, false)
    if (x.asked(205, size(state.unableToPlan) === 0)) {
      return plan
    }
  }
  return null
}

/** spec/cluster/controller/failed-plans.mu */
function reportIfUnableToPlan(x: ControllerWork): void {
  const { state } = x
  if (x.asked(206, state.planFailed && state.ringProtocol >= fallbackProtocol)) {
    x.emit(Announce$({ kind: 'Announce', word: CanPlan$({ kind: 'CanPlan', ring: state.ring, able: false }) }))
  }
}

/** spec/cluster/controller/failed-plans.mu */
function notePlanner(x: ControllerWork, node: NodeId, able: boolean): void {
  const { state } = x
  state.unableToPlan = x.wrote(
    207,
    able ? without(state.unableToPlan, setOf<NodeId>([node])) : union(state.unableToPlan, setOf<NodeId>([node])),
  )
  if (x.asked(208, state.phase === 'Acting')) {
    abortTransition(x, 'a member can plan again')
  }
}

/** spec/cluster/controller/failed-plans.mu */
function beginFallback(x: ControllerWork, input2: PlanInput): void {
  const { state } = x
  beginSteps(x, fallbackSteps(input2), true)
  state.exposed = x.wrote(209, size(state.doubted) !== 0)
  state.vacant = x.wrote(
    210,
    mapOf<string, boolean>(keysOf(state.vacant).items.map(ticket => [ticket, false] as const)),
  )
  state.routes = x.wrote(211, emptyMap<number, Route>())
  state.lasting = x.wrote(212, emptySet<number>())
  state.delays = x.wrote(213, emptyMap<number, number>())
  state.nextExpiry = x.wrote(214, null)
  rearrange(x, List.of<Replan>())
  state.partial = x.wrote(215, input2.urgent || state.steps.values.some(s => taskOf(s) !== ''))
  state.barred = x.wrote(
    216,
    given(
      place(x),
      it =>
        it === null
          ? setOf<string>(state.replica.cluster.cib.resources.items.map(r => r.name))
          : barredWithoutPlan(state.replica.cluster.cib, it),
    ),
  )
  x.emit(FallbackBegun$({
    kind: 'FallbackBegun',
    fenced: setOf<NodeId>(keepKeys(state.steps, state.index.fences).values.map(s2 => nodeAt(x, hostOf(s2) ?? 0))),
  }))
}

/** spec/cluster/controller/overdue-plans.mu */
function hurryPlan(x: ControllerWork): void {
  const { state } = x
  if (!x.asked(217, state.delayedPlan === 'PatientPlan')) return // no plan is delayed, or it is urgent already
  state.delayedPlan = x.wrote(218, 'UrgentPlan')
  if (x.asked(219, !has(state.armed, urgency))) {
    x.arm(ticketWait, delay(longestTicketWait, 'spec/cluster/controller/overdue-plans.mu:68:29'))
  }
  x.arm(urgency, delay(longestStall, 'spec/cluster/controller/overdue-plans.mu:69:5'))
  if (x.asked(220, !has(state.armed, ticketWait))) {
    abandonUrgentPlan(x)
  }
}

/** spec/cluster/controller/overdue-plans.mu */
function abandonUrgentPlan(x: ControllerWork): void {
  const { state } = x
  if (x.asked(221, state.delayedPlan === 'UrgentPlan')) {
    abandonPlan(x, 'it takes too long for a site that may have lost a ticket')
  }
}

/** spec/cluster/controller/overdue-plans.mu */
function abandonPlan(x: ControllerWork, why: string): void {
  const { state } = x
  state.delayedPlan = x.wrote(222, 'NoDelayedPlan')
  x.cancel(planWait)
  x.arm(planPause, 10000)
  x.emit(PlanFailed$({ kind: 'PlanFailed', error: why }))
  x.emit(AbandonPlan$({ kind: 'AbandonPlan' }))
}

/**
 * Aborts the transition: only its unabortable steps still begin, and `advance` computes the next one. `reason` documents the cause
 * at the call, and is not stored. (spec/cluster/controller/transition.mu)
 */
function abortTransition(x: ControllerWork, reason: string): void {
  const { state } = x
  state.stale = x.wrote(223, true)
  state.onlyNotified = x.wrote(224, false)
  state.restarting = x.wrote(225, emptySet<number>())
}

/**
 * Runs after each event in `Acting`: counts the event, and advances the transition as far as possible.
 * (spec/cluster/controller/transition.mu)
 */
function afterEvent(x: ControllerWork): void {
  const { state } = x
  state.replica = x.wrote(
    226,
    alter(state.replica, {
      place: alter(state.replica.place, {
        index: int(state.replica.place.index + 1, 'spec/cluster/controller/transition.mu:50:28'),
      }),
    }),
  )
  advance(x)
  if (x.asked(
    227,
    !underWay(x) && (state.partial && !awaitsOnlyFencing(x) || idle(x) && state.vacant.values.some(done2 => !done2)),
  )) {
    abortTransition(x, 'another scheduler run is due')
    advance(x)
  }
  if (x.asked(228, state.nextExpiry !== null && idle(x))) {
    requestReading(x)
  }
  if (x.asked(229, size(state.remotes) !== 0 && idle(x))) {
    x.emit(RemotesSettled$({ kind: 'RemotesSettled', nodes: without(online(x), state.members) }))
  }
  let roster: Roster = rosterOf(
    state.replica.cluster.cib,
    dropKeys(state.replica.cluster.hosts, toSet(valuesOf(state.remotes))),
    state.members,
    !state.waits,
  )
  roster = alter(roster, { active: union(roster.active, holdersAmong(x, roster.gone)) })
  if (x.asked(230, state.ringProtocol >= identityProtocol)) {
    roster = alter(roster, { gone: without(roster.gone, roster.active) })
  }
  x.emit(RosterChanged$({ kind: 'RosterIs', roster }))
}

/**
 * Replaces an aborted transition once its actions have ended, or at once if a ticket is lost. Then fires all steps that are ready.
 * Fencing in progress continues across transitions. (spec/cluster/controller/transition.mu)
 */
function advance(x: ControllerWork): void {
  const { state } = x
  if (!x.asked(231, state.dissenter === null)) return // the status has to be exchanged again
  // the starting cluster still waits for its nodes
  if (!x.asked(232, !state.waits || hasLeftoverWithoutTicket(x))) return
  if (x.asked(233, state.stale)) {
    fireUnabortable(x)
  }
  if (!x.asked(234, !state.held)) return // satellites have yet to report
  if (!x.asked(235, !state.awaitingTime)) return // the date rules may be outdated
  if (x.asked(236, state.stale && !underWay(x))) {
    examineResources(x)
  }
  if (x.asked(237, state.stale && underWay(x) && mayRunWithoutTicket(state.replica.cluster.cib))) {
    computeTransition(x)
  }
  for (let turn = 0; x.asked(238, state.stale && !underWay(x)); turn++) {
    round(turn, 100, 'spec/cluster/controller/transition.mu:89:5')
    computeTransition(x)
  }
  if (x.asked(239, state.stale)) {
    state.due = x.wrote(240, emptySet<number>())
    state.backlog = x.wrote(241, emptyMap<number, List<number>>())
  }
  if (!x.asked(242, !state.stale)) return // actions are in flight
  for (const h of keysOf(state.backlog).items) {
    refill(x, h)
  }
  let next: List<number> = takeReady(x)
  for (let turn2 = 0; x.asked(243, size(next) !== 0); turn2++) {
    round(turn2, 100000, 'spec/cluster/controller/transition.mu:97:5')
    for (const id of next.items) {
      admit(x, id)
    }
    next = takeReady(x)
  }
  let actions: SortedMap<number, string> = fencingIn(keepKeys(state.steps, state.index.fences))
  if (x.asked(244, size(actions) > 1 && state.ringProtocol >= unfencingProtocol)) {
    const absent = keepKeys(state.replica.cluster.hosts, without(ringNodesOf(state.replica.cluster), state.members))
    if (x.asked(245, size(absent) >= size(state.members))) {
      actions = unfencingFirst(actions, toSet(valuesOf(absent)))
    }
  }
  requestFencing(
    x,
    mapOf<NodeId, Request>(
      pairs(state.replica.cluster.hosts).filter(([n, h2]) => has(keysOf(actions), h2)).map(
        ([n, h2]) => [
          n,
          requestFor(x, h2, valueAt(actions, h2, 'spec/cluster/controller/transition.mu:106:39')),
        ] as const
      ),
    ),
  )
}

/**
 * The steps that can fire now. The result equals `readySteps(steps)`, which is called only if a cycle may need to be broken.
 * (spec/cluster/controller/transition.mu)
 */
function takeReady(x: ControllerWork): List<number> {
  const { state } = x
  const next = new List<number>(
    pairs(keepKeys(state.steps, union(state.due, state.index.releases))).filter(
      ([id, s]) => isUnblocked(state.steps, s)
    ).map(([id, s]) => id),
  )
  state.due = x.wrote(246, emptySet<number>())
  if (x.asked(
    247,
    size(next) !== 0 ||
      size(state.index.flying) !== 0 ||
      state.index.fences.items.some(
        id2 => valueAt(state.steps, id2, 'spec/cluster/controller/transition.mu:122:71').begun
      ),
  )) {
    return next
  }
  return readySteps(state.steps)
}

/** Fires a step, or queues it if it needs a slot in a full window. (spec/cluster/controller/transition.mu) */
function admit(x: ControllerWork, id: number): void {
  const { state } = x
  const h = windowOf(valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:132:20').deed)
  matched: {
    if (h !== null) {
      if (x.asked(248, isFull(x, h))) {
        state.backlog = x.wrote(249, put(state.backlog, h, append(get(state.backlog, h) ?? List.of<number>(), id)))
        break matched
      }
    }
    {
      fire(x, id)
      break matched
    }
  }
}

/** Fires a host's queued steps while its window has free slots. (spec/cluster/controller/transition.mu) */
function refill(x: ControllerWork, host: number): void {
  const { state } = x
  let rest: List<number> = valueAt(state.backlog, host, 'spec/cluster/controller/transition.mu:140:16')
  const limit = size(valueAt(state.backlog, host, 'spec/cluster/controller/transition.mu:141:54'))
  for (let turn = 0; x.asked(250, size(rest) !== 0 && !isFull(x, host)); turn++) {
    round(turn, limit, 'spec/cluster/controller/transition.mu:141:5')
    if (x.asked(
      251,
      has(state.steps, itemAt(rest, 0, 'spec/cluster/controller/transition.mu:143:10')) &&
        !valueAt(
          state.steps,
          itemAt(rest, 0, 'spec/cluster/controller/transition.mu:143:41'),
          'spec/cluster/controller/transition.mu:143:35',
        ).begun,
    )) {
      fire(x, itemAt(rest, 0, 'spec/cluster/controller/transition.mu:143:63'))
    }
    rest = drop(rest, 1)
  }
  state.backlog = x.wrote(
    252,
    size(rest) === 0
      ? dropKeys(state.backlog, setOf<number>([host]))
      : merge(state.backlog, mapOf<number, List<number>>([[host, rest]])),
  )
}

/** Removes finished steps, and marks their successors as `due`. (spec/cluster/controller/transition.mu) */
function finish(x: ControllerWork, over: SortedSet<number>): void {
  const { state } = x
  for (const id of over.items) {
    if (x.asked(
      253,
      !same(
        valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:152:10').deed,
        PseudoAction$({ kind: 'Passes' }),
      ) &&
        taskOf(valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:152:55')) !== taskNotify,
    )) {
      state.onlyNotified = x.wrote(254, false)
    }
    state.due = x.wrote(255, union(state.due, get(state.index.followers, id) ?? emptySet<number>()))
    state.index = x.wrote(
      256,
      withoutStep(state.index, id, valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:156:39')),
    )
    state.steps = x.wrote(257, dropKeys(state.steps, setOf<number>([id])))
  }
}

/**
 * Fires the `unabortableSteps` of an aborted transition. `unblockedLasting` returns those that can begin now.
 * (spec/cluster/controller/transition.mu)
 */
function fireUnabortable(x: ControllerWork): void {
  for (let turn = 0; x.asked(258, size(unblockedLasting(x)) !== 0); turn++) {
    round(turn, 10000, 'spec/cluster/controller/transition.mu:170:5')
    for (const id of unblockedLasting(x).items) {
      fire(x, id)
    }
  }
}

/**
 * Deletes the histories of replaced agents, and begins the operations whose results the scheduler needs: comparisons of parameters, and
 * after them the controller's own probes. (spec/cluster/controller/transition.mu)
 */
function examineResources(x: ControllerWork): void {
  const { state } = x
  for (const [h, names] of pairs(replacedAgents(state.replica.cluster.cib))) {
    for (const name2 of names.items) {
      deleteHistory(x, h, name2)
    }
  }
  const cib = state.replica.cluster.cib
  for (const h3 of indices(cib.nodes).items.filter(
    h2 => isOnline(itemAt(cib.nodes, h2, 'spec/cluster/controller/transition.mu:182:60'))
  )) {
    const comparisons = comparisonsDue(hostHistory(x, h3))
    for (const job of (size(comparisons) !== 0 ? comparisons : ownProbesDue(h3, cib, underDeadman(cib))).items) {
      beginOperation(x, h3, job, null)
    }
  }
}

/**
 * Passes the set of required fencing to the fence scheduler if it has changed.
 * (spec/cluster/controller/transition.mu)
 */
function requestFencing(x: ControllerWork, requests: SortedMap<NodeId, Request>): void {
  const { state } = x
  if (!x.asked(259, !same(requests, state.fencing))) return // it goes on
  state.fencing = x.wrote(260, requests)
  if (x.asked(261, size(requests) === 0)) {
    state.deadManFailed = x.wrote(262, false)
  }
  x.emit(FencingNeeded$({ kind: 'FencingNeeded', requests }))
}

/** spec/cluster/controller/transition.mu */
function computeTransition(x: ControllerWork): void {
  const { state } = x
  forgetFinishedDeletions(x)
  const input2 = planInput(x)
  const planned = tryToPlan(x, input2)
  if (x.asked(263, planned === null)) {
    beginFallback(x, input2)
  }
  if (!x.asked(264, planned !== null)) return // a member cannot plan
  if (planned !== null) {
    if (x.asked(265, planned.begins)) {
      state.memory = x.wrote(266, input2.memory)
      beginTransition(x, planned, input2.urgent || planned.bypassesFencing)
    } else {
      for (const s of planned.steps.values) {
        const it = s.deed
        if (it.kind === 'Forgives') {
          const { host: h, name: name2 } = it
          clearFailCount(x, h, name2)
        } else {}
      }
    }
  } else {}
}

/** spec/cluster/controller/transition.mu */
function beginSteps(x: ControllerWork, planned: SortedMap<number, Step>, isFallback: boolean): void {
  const { state } = x
  sendDigest(x, planned, isFallback)
  state.followsFallback = x.wrote(267, isFallback)
  state.stale = x.wrote(268, false)
  state.restarting = x.wrote(269, emptySet<number>())
  forgetRefusals(x)
  state.steps = x.wrote(270, planned)
  state.index = x.wrote(271, indexOf(state.steps))
  state.due = x.wrote(272, keysOf(state.steps))
  state.backlog = x.wrote(273, emptyMap<number, List<number>>())
}

/** spec/cluster/controller/transition.mu */
function beginTransition(x: ControllerWork, plan: TransitionPlan, urgent: boolean): void {
  const { state } = x
  const work = plan.transition.work
  beginSteps(x, plan.steps, false)
  state.doubted = x.wrote(274, plan.doubted)
  state.exposed = x.wrote(275, size(state.doubted) !== 0 && hasUnfenced(plan.graph, work))
  state.routes = x.wrote(276, routesOf(state.steps, work))
  state.lasting = x.wrote(277, unabortable(state.steps, work))
  state.delays = x.wrote(
    278,
    mapOf<number, number>(work.actions.items.filter(a => a.delay > 0).map(a => [a.host ?? 0, a.delay] as const)),
  )
  for (const [ticket, done2] of pairs(state.vacant)) {
    state.vacant = x.wrote(
      279,
      put(state.vacant, ticket, !urgent && isVacated(work, plan.graph, ticket) && !isHeldByDeleted(work, ticket)),
    )
    if (x.asked(280, valueAt(state.vacant, ticket, 'spec/cluster/controller/transition.mu:262:10'))) {
      const result = confirmsVacancy(x, ticket)
      state.vacant = x.wrote(281, put(state.vacant, ticket, result))
    }
    if (x.asked(282, valueAt(state.vacant, ticket, 'spec/cluster/controller/transition.mu:263:10') && !done2)) {
      x.emit(TicketStopped$({ kind: 'TicketStopped', ticket }))
    }
  }
  rearrange(x, plan.replans)
  state.onlyNotified = x.wrote(283, plan.notifiesOnce)
  state.locks = x.wrote(284, plan.locks)
  if (x.asked(285, !urgent && state.locks.values.some(lock => lock.since === null))) {
    requestReading(x)
  }
  state.nextExpiry = x.wrote(286, nextExpiryIn(work))
  state.barred = x.wrote(
    287,
    given(
      place(x),
      it =>
        it === null ? setOf<string>(state.replica.cluster.cib.resources.items.map(r => r.name)) : barredOn(work, it),
    ),
  )
  // this node executes and forwards nothing
  if (!x.asked(288, place(x) !== null || size(state.remotes) !== 0)) return
  x.emit(Planned$({
    kind: 'Planned',
    transition: plan.transition,
    host: place(x) ?? -1,
    cluster: plan.cluster,
    place: state.replica.place,
    deferred: plan.deferred,
  }))
}

/**
 * Records an operation as pending on every member, and runs it on its host, unless the gate refuses it. `id` is its step, if it has one.
 * (spec/cluster/controller/transition.mu)
 */
function beginOperation(x: ControllerWork, h: number, job: Job, id: number | null): void {
  const { state } = x
  const route = get(state.routes, id ?? -1)
  const admitted = passGate(x, h, job, route, id)
  if (!x.asked(289, admitted)) return // the gate has refused it
  arrange(x, replansAtStep(RunOperation$({ kind: 'Runs', host: h, job }), hostHistory(x, h)))
  const action: number = id === null
    ? -1
    : valueAt(state.steps, id ?? 0, 'spec/cluster/controller/transition.mu:312:45').action
  if (x.asked(290, job.task === taskStart && has(state.locks, job.name))) {
    state.locks = x.wrote(291, dropKeys(state.locks, setOf<string>([job.name])))
  }
  abandonMonitors(x, h, job)
  setHostHistory(x, h, withPending(x, hostHistory(x, h), job, route))
  if (x.asked(292, has(state.remotes, h))) {
    commandSatellite(x, h, BeginJob$({ kind: 'BeginJob', job, action, fatal: isStartFailureFatal(x) }))
  }
  if (x.asked(293, route !== null)) {
    state.doubted = x.wrote(294, union(state.doubted, setOf<string>([job.name])))
  }
  for (const [n, report] of pairs(state.reports)) {
    if (x.asked(295, size(report.unprobed) !== 0 && get(state.replica.cluster.hosts, n) === h)) {
      state.reports = x.wrote(
        296,
        put(
          state.reports,
          n,
          alter(valueAt(state.reports, n, 'spec/cluster/controller/transition.mu:322:9'), {
            unprobed: only(report.unprobed, j => !sameResource(j, job)),
          }),
        ),
      )
    }
  }
  if (!x.asked(297, h === place(x))) return // another node runs it
  state.own = x.wrote(298, withPending(x, state.own, job, route))
  state.inherited = x.wrote(299, dropKeys(state.inherited, only(keysOf(state.inherited), j2 => sameResource(j2, job))))
  x.emit(Execute$({ kind: 'Execute', job, action }))
}

/**
 * Begins a step. Every member records it in the replica, and only the node concerned executes it. Operations and fencing stay in
 * `steps` until their result is delivered; all other steps finish at once.
 * (spec/cluster/controller/transition.mu)
 */
function fire(x: ControllerWork, id: number): void {
  const { self, state } = x
  const step = valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:334:16')
  const unreachable: boolean = given(
    step.deed,
    it =>
      it.kind === 'Runs'
        ? has(state.remotes, it.host) &&
            !isOnline(itemAt(state.replica.cluster.cib.nodes, it.host, 'spec/cluster/controller/transition.mu:336:59'))
        : false,
  )
  if (x.asked(300, hostOf(step) === null || unreachable)) {
    finish(x, setOf<number>([id]))
    if (!x.asked(301, !unreachable)) return // an aborted transition notifies a satellite that was lost meanwhile
  } else {
    state.steps = x.wrote(
      302,
      put(
        state.steps,
        id,
        alter(valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:343:7'), { begun: true }),
      ),
    )
    state.index = x.wrote(303, withBegun(state.index, id, step.deed))
  }
  const it2 = step.deed
  matched: {
    if (it2.kind === 'Runs') {
      const { host: h, job } = it2
      beginOperation(x, h, job, id)
      break matched
    }
    if (it2.kind === 'Fences' && it2.action === 'on') {
      const { host: h2 } = it2
      guardUnfencing(x, h2, id)
      break matched
    }
    if (it2.kind === 'Ends') {
      const { host: h3, job: job2 } = it2
      setHostHistory(x, h3, withoutMonitor(hostHistory(x, h3), job2))
      commandSatellite(x, h3, CancelJob$({ kind: 'CancelJob', job: job2 }))
      if (!x.asked(304, h3 === place(x))) return // another node cancels it
      state.own = x.wrote(305, withoutMonitor(state.own, job2))
      x.emit(CancelRecurring$({ kind: 'CancelRecurring', job: job2 }))
      break matched
    }
    if (it2.kind === 'Forgives') {
      const { host: h4, name: name2 } = it2
      arrange(x, replansAtStep(step.deed, hostHistory(x, h4)))
      clearFailCount(x, h4, name2)
      break matched
    }
    if (it2.kind === 'Forgets') {
      const { host: h5, name: name3 } = it2
      const mayBeActive = hostHistory(x, h5).histories.items.some(one => one.name === name3 && mayRun(one.outcomes))
      // the history shows the agent with which the resource has to be stopped
      if (!x.asked(306, !mayBeActive || !state.replica.cluster.cib.resources.items.some(r => r.name === name3))) return
      arrange(x, replansAtStep(step.deed, hostHistory(x, h5)))
      if (x.asked(307, !mayBeActive && hostHistory(x, h5).histories.items.some(one2 => one2.name === name3))) {
        state.memory = x.wrote(
          308,
          alter(state.memory, {
            erased: put(
              state.memory.erased,
              name3,
              union(get(state.memory.erased, name3) ?? emptySet<NodeId>(), setOf<NodeId>([nodeAt(x, h5)])),
            ),
          }),
        )
      }
      deleteHistory(x, h5, name3)
      break matched
    }
    if (it2.kind === 'Releases') {
      const { host: h6 } = it2
      if (x.asked(309, state.exposed)) {
        if (x.asked(310, h6 === place(x))) {
          x.emit(ShutdownEscalated$({ kind: 'ShutdownEscalated' }))
          x.emit(Drain$({ kind: 'Drain' }))
        }
        break matched
      }
    }
    if (it2.kind === 'Releases') {
      const { host: h7 } = it2
      state.replica = x.wrote(
        311,
        alter(state.replica, {
          cluster: alter(state.replica.cluster, {
            cib: alter(state.replica.cluster.cib, {
              nodes: replaceAt(
                state.replica.cluster.cib.nodes,
                h7,
                asShutDown(itemAt(state.replica.cluster.cib.nodes, h7, 'spec/cluster/controller/transition.mu:377:52')),
                'spec/cluster/controller/transition.mu:377:9',
              ),
            }),
          }),
        }),
      )
      commandSatellite(x, h7, Dismiss$({ kind: 'Dismiss' }))
      if (!x.asked(312, h7 === place(x))) return // another node leaves
      state.released = x.wrote(313, true)
      x.emit(Departing$({
        kind: 'Departing',
        vacant: size(activeIn(state.own)) === 0 &&
          size(state.inherited) === 0 &&
          size(holdersAmong(x, setOf<NodeId>([self]))) === 0,
      }))
      x.emit(SubmitRequest$({ kind: 'Ask', id: shutdownBarrierId, order: Barrier$({ kind: 'Barrier' }) }))
      break matched
    }
    {
      // pseudo-actions and fencing need no work here
      break matched
    }
  }
}

/** spec/cluster/controller/transition.mu */
function clearFailCount(x: ControllerWork, host: number, name2: string): void {
  const { state } = x
  setHostHistory(x, host, withFailuresCleared(hostHistory(x, host), name2))
  commandSatellite(x, host, ResetFailCounts$({ kind: 'ForgiveFailures', name: name2 }))
  if (x.asked(314, host === place(x))) {
    state.own = x.wrote(315, withFailuresCleared(state.own, name2))
  }
}

/** spec/cluster/controller/transition.mu */
function deleteHistory(x: ControllerWork, host: number, name2: string): void {
  const { state } = x
  setHostHistory(x, host, withoutHistory(hostHistory(x, host), name2))
  commandSatellite(x, host, DropHistory$({ kind: 'ForgetHistory', name: name2 }))
  if (x.asked(316, host === place(x))) {
    state.own = x.wrote(317, withoutHistory(state.own, name2))
  }
}

/**
 * Finishes the steps of the monitors that `job` cancels, because they will have no result. One graph can have both if the scheduler
 * has matched two instances of an anonymous clone to the same resource on a node.
 * (spec/cluster/controller/transition.mu)
 */
function abandonMonitors(x: ControllerWork, host: number, job: Job): void {
  const { state } = x
  const monitors = new List<OpHistoryEntry>(outcomesOf(hostHistory(x, host), job).items.filter(o => isMonitorEntry(o)))
  // no monitor is pending
  if (!x.asked(318, cancelsMonitors(job) && monitors.items.some(o2 => o2.status === statusPending))) return
  for (const [command, ids] of pairs(state.index.flying)) {
    matched: {
      if (command.kind === 'Runs') {
        const { host: h, job: other } = command
        if (x.asked(319, h === host && other.interval > 0 && sameResource(other, job))) {
          finish(x, ids)
          arrange(x, List.of<Replan>(monitorCancelled))
          break matched
        }
      }
      {
        break matched
      }
    }
  }
}

/** This node's host index, if the CIB lists it. */
function place({ self, state }: ControllerReading): number | null {
  return get(state.replica.cluster.hosts, self)
}

/** The ring counts as quorate only if every member has reported quorum. */
function quorum({ state }: ControllerReading): boolean {
  return subset(state.members, keysOf(state.reports)) && state.reports.values.every(report => report.quorate)
}

/** The last transition is complete and no other is due, like Pacemaker's S_IDLE. */
function idle(x: ControllerReading): boolean {
  const { state } = x
  return state.phase === 'Acting' &&
    !state.stale &&
    !state.partial &&
    !lacksPlan(x) &&
    !state.waits &&
    !state.held &&
    size(state.unheard) === 0 &&
    size(state.steps) === 0
}

/** The cluster properties. */
function settings({ state }: ControllerReading): SortedMap<string, Value> {
  return merged(state.replica.cluster.cib.settings, emptyContext)
}

/** A node's history after the result of an operation. */
function afterResult(x: ControllerReading, before2: NodeHistory, job: Job, ending: AgentResult): NodeHistory {
  return withAgentResult(before2, job, ending, isStartFailureFatal(x))
}

function isStartFailureFatal(x: ControllerReading): boolean {
  return boolValue(settings(x), 'start-failure-is-fatal', true)
}

/**
 * That a node was lost is news only as far as it may have started something. It must not outdate a fencing by another partition.
 * (spec/cluster/controller/status-exchange.mu)
 */
function dateOfAbsence({ state }: ControllerReading, node: NodeId, clean: boolean): number {
  return clean ? get(state.asOf, node) ?? 0 : Math.min(get(state.asOf, node) ?? 0, get(state.seen, node) ?? 0)
}

/** Whether `cluster/rejoining` applies. (spec/cluster/controller/status-exchange.mu) */
function tracksSurvivors({ state }: ControllerReading): boolean {
  return state.ringProtocol >= unfencingProtocol && usesUnfencing(state.replica.cluster.cib)
}

/**
 * Clears the fields of a report that `buildStatus` has consumed. The history of a member that is not `listed` in the CIB is retained,
 * because the member may be added later. (spec/cluster/controller/status-exchange.mu)
 */
function withoutConsumedFields(report: MemberStatus, listed: boolean): MemberStatus {
  return alter(report, {
    fresh: false,
    panics: false,
    own: listed ? emptyHistory : report.own,
    absences: emptyMap<NodeId, Absence>(),
    seen: emptyMap<NodeId, number>(),
  })
}

/** spec/cluster/controller/sightings.mu */
function mustAwaitSave({ state }: ControllerReading): boolean {
  return state.unsavedSighting !== null && !subset(ringNodesOf(state.replica.cluster), state.members)
}

/** A host's history in the replica. */
function hostHistory({ state }: ControllerReading, host: number): NodeHistory {
  return nodeHistoryOf(itemAt(state.replica.cluster.cib.nodes, host, '318:58'))
}

/**
 * Whether the transition stops or demotes the job's resource on this node. It cancels the monitor before a demotion begins.
 * (spec/cluster/controller/results.mu)
 */
function awaitsStop(x: ControllerReading, job: Job): boolean {
  const { state } = x
  return state.steps.values.some(
    s => given(
      s.deed,
      it =>
        it.kind === 'Runs'
          ? it.host === place(x) && sameResource(it.job, job) && interruptsMonitors(it.job.task)
          : false,
    )
  )
}

/**
 * Whether an absent id now stands for a machine that had another id, and may run resources. The id's status says nothing of it.
 * (spec/cluster/controller/requests.mu)
 */
function isRenumbered(x: ControllerReading, node: NodeId, name2: string): boolean {
  const { state } = x
  const before2 = state.replica.cluster
  return itemAt(
    before2.cib.nodes,
    valueAt(before2.hosts, node, 'spec/cluster/controller/requests.mu:150:24'),
    'spec/cluster/controller/requests.mu:150:7',
  ).name !==
    name2 &&
    state.ringProtocol >= identityProtocol &&
    !has(online(x), node) &&
    before2.cib.nodes.items.some(other => other.name === name2 && !isClean(other))
}

/** The members and the online satellites. (spec/cluster/controller/satellites.mu) */
function online({ state }: ControllerReading): SortedSet<NodeId> {
  return union(
    state.members,
    setOf<NodeId>(
      pairs(state.remotes).filter(
        ([h, n]) => isOnline(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/satellites.mu:22:77'))
      ).map(([h, n]) => n),
    ),
  )
}

/**
 * The `shutdown-escalation` property. A value that leaves no time for a stop counts as the default.
 * (spec/cluster/controller/shutdown.mu)
 */
function patience(x: ControllerReading): number {
  const given2 = durationValue(settings(x), 'shutdown-escalation', 0)
  return given2 > 0 ? int(given2 * 1, 'spec/cluster/controller/shutdown.mu:16:30') : 1200000
}

/** spec/cluster/controller/time.mu */
function senior({ self, state }: ControllerReading): NodeId {
  return first(
    new List<NodeId>(
      sortBy(
        keysOf(state.reports).items,
        n => [valueAt(state.reports, n, 'spec/cluster/controller/time.mu:41:58').since, n],
      ),
    ),
  ) ??
    self
}

/**
 * Whether a node's clock can advance the cluster's time. In earlier releases any node's could.
 * (spec/cluster/controller/time.mu)
 */
function keepsTime(x: ControllerReading, node: NodeId): boolean {
  const { state } = x
  return state.ringProtocol < seniorClockProtocol || node === senior(x)
}

/** spec/cluster/controller/time.mu */
function sendsTicks(x: ControllerReading): boolean {
  const { self, state } = x
  return state.ringProtocol < seniorClockProtocol
    ? first(state.members) === self
    : state.phase === 'Acting' && self === senior(x)
}

/** A CIB with its date rules evaluated at the cluster's time. (spec/cluster/controller/time.mu) */
function atClusterTime({ state }: ControllerReading, cib: Cib): Cib {
  return evaluatedAt(cib, state.time ?? timeOfCompilation)
}

/**
 * As in Pacemaker, the transition is completed first. Otherwise a short timeout would withdraw the fencing after every failed stop.
 * (spec/cluster/controller/time.mu)
 */
function isExpiryDue(x: ControllerReading, now: number): boolean {
  const { state } = x
  return state.nextExpiry !== null && (state.nextExpiry ?? 0) <= now && idle(x)
}

/**
 * Dates a failure no earlier than the cluster's time. If its node's clock is behind, it would otherwise expire before any recovery.
 * (spec/cluster/controller/time.mu)
 */
function notBackdated({ state }: ControllerReading, job: Job, ending: AgentResult): AgentResult {
  return failed(job, ending) ? alter(ending, { at: Math.max(ending.at, state.replica.cluster.cib.now) }) : ending
}

/** spec/cluster/controller/time.mu */
function endsLockOn(x: ControllerReading, cleanup: CleanupRequest, node: NodeId): boolean {
  return cleanupEndsLock(cleanup.refresh, cleanup.node === null ? null : cleanup.node === node, has(online(x), node))
}

/** spec/cluster/controller/activation.mu */
function nodeAt({ state }: ControllerReading, host: number): NodeId {
  return min(
    setOf<NodeId>(pairs(state.replica.cluster.hosts).filter(([n, h]) => h === host).map(([n, h]) => n)),
    'spec/cluster/controller/activation.mu:33:32',
  )
}

/** spec/cluster/controller/activation.mu */
function gateView({ state }: ControllerReading): GateView {
  return GateView$({
    cluster: withTransientAttributes(state.replica.cluster, state.attributes),
    rebooting: nodesBeingRebooted(state.reports),
    excused: state.unheard,
    memory: state.memory,
    roles: state.ringProtocol >= rolesProtocol ? state.roles : null,
  })
}

/**
 * The records that count. Without fencing, a node that is offline is taken to run nothing.
 * (spec/cluster/controller/roles.mu)
 */
function bindingRoles({ state }: ControllerReading): SortedMap<NodeId, SortedMap<Instance, RoleRecord>> {
  return state.ringProtocol < rolesProtocol
    ? emptyMap<NodeId, SortedMap<Instance, RoleRecord>>()
    : isFencingEnabled(state.replica.cluster.cib)
        ? state.roles
        : keepKeys(
            state.roles,
            setOf<NodeId>(
              pairs(state.replica.cluster.hosts).filter(
                ([n, h]) => isOnline(
                  itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/roles.mu:116:71'),
                )
              ).map(([n, h]) => n),
            ),
          )
}

/** Those of the nodes on which a configured resource may be active. (spec/cluster/controller/roles.mu) */
function holdersAmong(x: ControllerReading, nodes: SortedSet<NodeId>): SortedSet<NodeId> {
  const { state } = x
  return meets(keysOf(state.roles), nodes)
    ? recordedHolders(
        keepKeys(bindingRoles(x), nodes),
        setOf<string>(state.replica.cluster.cib.resources.items.map(r => r.name)),
        started,
      )
    : emptySet<NodeId>()
}

/** spec/cluster/controller/failed-plans.mu */
function lacksPlan({ state }: ControllerReading): boolean {
  return state.planFailed || size(state.unableToPlan) !== 0
}

/**
 * Whether a partial transition has only notified, and now waits for fencing. The next one would be the same: it would repeat the
 * notifications at once, and withdraw an unfencing that breaks a cycle (see `readySteps`). `UnfencingInCycle`
 * (cluster/models/ordinary-day) checks that. (spec/cluster/controller/transition.mu)
 */
function awaitsOnlyFencing({ state }: ControllerReading): boolean {
  return state.onlyNotified && keepKeys(state.steps, state.index.fences).values.some(s => s.begun)
}

/**
 * Whether an operation is in flight, from this transition or, as a pending entry in a history, from an earlier one.
 * (spec/cluster/controller/transition.mu)
 */
function underWay({ state }: ControllerReading): boolean {
  return size(state.index.flying) !== 0 || state.replica.cluster.cib.nodes.items.some(node => busy(node))
}

/**
 * Whether a member's previous daemon may have left a resource active whose ticket is not granted. Another site may soon take over.
 * (spec/cluster/controller/transition.mu)
 */
function hasLeftoverWithoutTicket(x: ControllerReading): boolean {
  const { state } = x
  const names = withoutTicket(state.replica.cluster.cib)
  return state.reports.values.some(report => report.unprobed.items.some(job => has(names, job.name))) ||
    keepKeys(state.replica.cluster.hosts, state.members).values.some(
      h => activeIn(hostHistory(x, h)).items.some(history => has(names, history.name))
    )
}

/** spec/cluster/controller/transition.mu */
function isFull({ config, state }: ControllerReading, host: number): boolean {
  return (get(state.index.load, host) ?? 0) >= config.window
}

/** spec/cluster/controller/transition.mu */
function unblockedLasting({ state }: ControllerReading): SortedSet<number> {
  return only(
    union(state.lasting, state.restarting),
    id => has(state.steps, id) &&
      !valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:165:33').begun &&
      !valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:165:65').after.items.some(
        other => has(state.steps, other)
      ),
  )
}

/**
 * Whether a failure to fence this node is news for `cluster/planner/dead-man`.
 * (spec/cluster/controller/transition.mu)
 */
function holdsUpDeadMan({ state }: ControllerReading, node: NodeId): boolean {
  return state.ringProtocol >= deadManProtocol &&
    !state.deadManFailed &&
    has(state.fencing, node) &&
    state.replica.cluster.cib.nodes.items.some(
      member => isOnline(member) && mayHave(member, underDeadman(state.replica.cluster.cib))
    )
}

/** spec/cluster/controller/transition.mu */
function planInput(x: ControllerReading): PlanInput {
  const { state } = x
  return PlanInput$({
    cluster: withTransientAttributes(state.replica.cluster, state.attributes),
    protocol: state.ringProtocol,
    earlier: state.steps,
    urgent: underWay(x) || state.waits,
    startingUp: state.waits,
    hasLeftovers: state.reports.values.some(report => size(report.unprobed) !== 0),
    unfencingFailed: state.unfencingFailed,
    deadManFailed: state.deadManFailed,
    roles: bindingRoles(x),
    rebooting: nodesBeingRebooted(state.reports),
    inGracePeriod: state.unheard,
    doubted: state.doubted,
    locks: state.locks,
    pausedPromotions: state.pausedPromotions,
    memory: rememberTransition(state.memory, state.replica.cluster, state.neverQuorate),
  })
}

/**
 * A timeout that is not positive counts as that of an operation without one.
 * (spec/cluster/controller/transition.mu)
 */
function fencingTimeout(x: ControllerReading): number {
  const given2 = durationValue(settings(x), 'fencing-timeout', durationValue(settings(x), 'stonith-timeout', 60000))
  return given2 > 0 ? given2 : defaultOperationTimeout
}

/** spec/cluster/controller/transition.mu */
function requestFor(x: ControllerReading, host: number, action: string): Request {
  const { state } = x
  return Request$({
    name: itemAt(state.replica.cluster.cib.nodes, host, 'spec/cluster/controller/transition.mu:292:13').name,
    action,
    timeout: fencingTimeout(x),
    delay: action === 'on'
      ? 0
      : int(1000 * (get(state.delays, host) ?? 0), 'spec/cluster/controller/transition.mu:295:44'),
    barred: state.barred,
    succeeded: emptySet<Call>(),
    undelayed: false,
    restoring: false,
    othersTried: null,
    needsConsent: false,
  })
}

/**
 * A history with an operation recorded as pending. Half of a migration has a `route`.
 * (spec/cluster/controller/transition.mu)
 */
function withPending({ state }: ControllerReading, before2: NodeHistory, job: Job, route: Route | null): NodeHistory {
  if (route !== null) return withMigrationRoute(
    withPendingOperation(before2, job),
    job,
    route,
    state.replica.cluster.cib,
  )
  return withPendingOperation(before2, job)
}

const settingsOfController: Settings<ControllerConfig> = {
  fields: [
    { name: 'initial', shape: ClusterShape, optional: false },
    { name: 'joining', shape: { kind: 'duration' }, optional: true },
    { name: 'parting', shape: { kind: 'duration' }, optional: true },
    { name: 'window', shape: { kind: 'int' }, optional: true },
    { name: 'comparesPlans', shape: { kind: 'bool' }, optional: true, deployed: true },
    { name: 'carriesRoles', shape: { kind: 'bool' }, optional: true, deployed: true },
    { name: 'survivesFailedPlans', shape: { kind: 'bool' }, optional: true, deployed: true },
    { name: 'takesProposals', shape: { kind: 'bool' }, optional: true },
    { name: 'awaitsSaves', shape: { kind: 'bool' }, optional: true, deployed: true },
  ],
  defaults: {
    joining: () => 20000,
    parting: () => 15000,
    window: () => 128,
    comparesPlans: () => false,
    carriesRoles: () => false,
    survivesFailedPlans: () => false,
    takesProposals: () => false,
    awaitsSaves: () => false,
  },
  deployed: {
    comparesPlans: () => true,
    carriesRoles: () => true,
    survivesFailedPlans: () => true,
    awaitsSaves: () => true,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 39, column: 5, text: 'become Waiting', field: 'phase' },
  /* 1 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 40, column: 5, text: 'reportAwaitsSave := false', field: 'reportAwaitsSave' },
  /* 2 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 41, column: 5, text: 'quorumAwaitsSave := false', field: 'quorumAwaitsSave' },
  /* 3 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 42, column: 5, text: 'reports := {}', field: 'reports' },
  /* 4 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 43, column: 5, text: 'doubts := {}', field: 'doubts' },
  /* 5 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 44, column: 5, text: 'carried := {}', field: 'carried' },
  /* 6 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 45, column: 5, text: 'neverQuorate := {}', field: 'neverQuorate' },
  /* 7 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 46, column: 5, text: 'roleReports := {}', field: 'roleReports' },
  /* 8 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 47, column: 5, text: 'unableToPlan := {}', field: 'unableToPlan' },
  /* 9 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 48, column: 8, text: 'not config.carriesRoles' },
  /* 10 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 48, column: 34, text: 'roles := {}', field: 'roles' },
  /* 11 */ { kind: 'when', file: 'spec/cluster/controller/status-exchange.mu', line: 74, column: 10, text: 'members != {}', reason: 'the ring has ended' },
  /* 12 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 77, column: 8, text: 'survived and tracksSurvivors()' },
  /* 13 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 77, column: 41, text: 'own := asSurvivor(own)', field: 'own' },
  /* 14 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 78, column: 5, text: 'survived := false', field: 'survived' },
  /* 15 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 79, column: 8, text: 'resetUnproven and fresh and tracksSurvivors()' },
  /* 16 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 80, column: 7, text: 'own := withProbeFirst(own, false)', field: 'own' },
  /* 17 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 81, column: 7, text: 'resetUnproven := false', field: 'resetUnproven' },
  /* 18 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 83, column: 8, text: 'since == 0 and size(members) > 1' },
  /* 19 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 83, column: 43, text: 'since := ring.seq', field: 'since' },
  /* 20 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 85, column: 7, text: 'replica.cluster.cib.nodes[h] := asFenced(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 21 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 87, column: 5, text: 'roles := roles - (fenced - { self })', field: 'roles' },
  /* 22 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 88, column: 5, text: 'fenced := {}', field: 'fenced' },
  /* 23 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 110, column: 8, text: 'doubted != {}' },
  /* 24 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 128, column: 10, text: 'changed or not isConfigured(job, replica.cluster.cib)' },
  /* 25 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 129, column: 9, text: 'inherited := inherited - { job }', field: 'inherited' },
  /* 26 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 130, column: 9, text: 'own := withOutdatedParameters(withPendingOperation(own, job), { job.name })', field: 'own' },
  /* 27 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 139, column: 7, text: 'reports[n].own := withProbeFirst(asSurvivor(reports[n].own), true)', field: 'reports' },
  /* 28 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 140, column: 10, text: 'n == self' },
  /* 29 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 140, column: 22, text: 'own := withProbeFirst(asSurvivor(own), true)', field: 'own' },
  /* 30 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 142, column: 9, text: 'reports[n].own := withPendingOperation(reports[n].own, job)', field: 'reports' },
  /* 31 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 143, column: 12, text: 'n == self' },
  /* 32 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 144, column: 11, text: 'inherited := inherited - { job }', field: 'inherited' },
  /* 33 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 145, column: 11, text: 'own := withPendingOperation(own, job)', field: 'own' },
  /* 34 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 149, column: 7, text: 'reports[n].unprobed := {}', field: 'reports' },
  /* 35 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 163, column: 5, text: 'become Acting', field: 'phase' },
  /* 36 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 164, column: 8, text: 'tracksSurvivors()' },
  /* 37 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 167, column: 5, text: 'seen := seen + { n: r.since for n, r in reports where r.since > get(seen, n) ?? 0 }', field: 'seen' },
  /* 38 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 168, column: 5, text: 'asOf := seen + { n: ring.seq for n in members }', field: 'asOf' },
  /* 39 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 170, column: 10, text: 'n in members' },
  /* 40 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 174, column: 9, text: 'seen[n] := max([get(r.seen, n) ?? 0 for _, r in reports])', field: 'seen' },
  /* 41 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 176, column: 9, text: 'asOf[n] := max(append([a.seq for a in absences], seen[n]))', field: 'asOf' },
  /* 42 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 181, column: 8, text: 'down != {}' },
  /* 43 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 182, column: 5, text: 'doubted := doubts', field: 'doubted' },
  /* 44 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 183, column: 5, text: 'rememberDoubts(memory, cib, doubts, members)', field: 'memory' },
  /* 45 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 184, column: 5, text: 'doubts := {}', field: 'doubts' },
  /* 46 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 188, column: 5, text: 'replica := Replica(place: SequenceNumber(ring: ring, index: 0), cluster: replica.cluster with { cib: cib })', field: 'replica' },
  /* 47 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 192, column: 5, text: 'awaitingNodes := (forall _, r in reports: r.fresh) and not ringNodesOf(replica.cluster) subset members', field: 'waits' },
  /* 48 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 193, column: 8, text: 'awaitingNodes' },
  /* 49 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 193, column: 52, text: 'fresh := false', field: 'fresh' },
  /* 50 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 194, column: 5, text: 'reports := { n: withoutConsumedFields(r, n in keys(replica.cluster.hosts)) for n, r in reports }', field: 'reports' },
  /* 51 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 214, column: 5, text: 'replica.cluster.cib.quorate := quorum()', field: 'replica' },
  /* 52 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 215, column: 8, text: 'quorum()' },
  /* 53 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 216, column: 7, text: 'replica.cluster.cib.panics := true', field: 'replica' },
  /* 54 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 217, column: 7, text: 'hadQuorum := true', field: 'hadQuorum' },
  /* 55 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 218, column: 7, text: 'neverQuorate := {}', field: 'neverQuorate' },
  /* 56 */ { kind: 'when', file: 'spec/cluster/controller/sightings.mu', line: 28, column: 10, text: 'quorate or quorumPolicyOf(replica.cluster.cib) == "ignore"', reason: 'a newcomer can start nothing on this ring' },
  /* 57 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 29, column: 5, text: 'seen := seen + { n: ring.seq for n in members }', field: 'seen' },
  /* 58 */ { kind: 'when', file: 'spec/cluster/controller/sightings.mu', line: 30, column: 10, text: 'config.awaitsSaves and not members subset companions', reason: 'no newcomer has to be saved' },
  /* 59 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 31, column: 5, text: 'companions := members', field: 'companions' },
  /* 60 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 32, column: 5, text: 'unsavedSighting := Some(ring.seq)', field: 'unsavedSighting' },
  /* 61 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 41, column: 5, text: 'reportAwaitsSave := mustAwaitSave()', field: 'reportAwaitsSave' },
  /* 62 */ { kind: 'if', file: 'spec/cluster/controller/sightings.mu', line: 42, column: 8, text: 'not reportAwaitsSave' },
  /* 63 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 48, column: 5, text: 'quorumAwaitsSave := quorate and mustAwaitSave()', field: 'quorumAwaitsSave' },
  /* 64 */ { kind: 'if', file: 'spec/cluster/controller/sightings.mu', line: 49, column: 8, text: 'not quorumAwaitsSave' },
  /* 65 */ { kind: 'assign', file, line: 321, column: 5, text: 'replica.cluster.cib.nodes[host] := withNodeHistory(replica.cluster.cib.nodes[host], now)', field: 'replica' },
  /* 66 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 26, column: 18, text: 'from in keys(reports)' },
  /* 67 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 27, column: 9, text: 'reports[from].own := afterResult(reports[from].own, job, ending)', field: 'reports' },
  /* 68 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 44, column: 12, text: 'mine != {} and not failed(job, ending) or isKnownFailure' },
  /* 69 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 48, column: 12, text: 'reprobe and foundActive(ending.status, ending.code)' },
  /* 70 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 50, column: 14, text: 'from == self' },
  /* 71 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 50, column: 29, text: 'own := withOutdatedParameters(own, { job.name })', field: 'own' },
  /* 72 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 52, column: 12, text: 'job.task == taskPromote and failed(job, ending)' },
  /* 73 */ { kind: 'when', file: 'spec/cluster/controller/results.mu', line: 53, column: 14, text: 'not isKnownFailure', reason: 'the plan has allowed for this result' },
  /* 74 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 55, column: 12, text: 'mine != {}' },
  /* 75 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 66, column: 7, text: 'unabortableSteps := unabortableSteps + next + { id for id, s in steps & withPredecessors(steps, next) where s.command == PseudoAction }', field: 'lasting' },
  /* 76 */ { kind: 'when', file: 'spec/cluster/controller/results.mu', line: 71, column: 10, text: 'reprobe or job.task == taskMigrateFrom', reason: 'the result proves nothing about other nodes' },
  /* 77 */ { kind: 'when', file: 'spec/cluster/controller/results.mu', line: 73, column: 10, text: 'no id, s in steps: concerns(s, names) and (isReprobe(s) or not reprobe and id in keys(routes))', reason: 'another node or instance is still in doubt' },
  /* 78 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 75, column: 8, text: 'not aborted' },
  /* 79 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 75, column: 22, text: 'doubted := doubted - names', field: 'doubted' },
  /* 80 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 80, column: 5, text: 'fenced := fenced - { node }', field: 'fenced' },
  /* 81 */ { kind: 'when', file: 'spec/cluster/controller/results.mu', line: 81, column: 10, text: 'node in keys(replica.cluster.hosts)', reason: 'the node is not in the CIB' },
  /* 82 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 85, column: 5, text: 'replica.cluster.cib.nodes[h] := asFenced(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 83 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 86, column: 8, text: 'not alive' },
  /* 84 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 87, column: 5, text: 'roles := roles - { node }', field: 'roles' },
  /* 85 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 92, column: 8, text: 'alive or over == {}' },
  /* 86 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 99, column: 8, text: 'node == self' },
  /* 87 */ { kind: 'when', file: 'spec/cluster/controller/results.mu', line: 107, column: 10, text: 'node in keys(fencing) and fencing[node].action == "on" and node in keys(replica.cluster.hosts)', reason: 'the transition does not wait for this unfencing' },
  /* 88 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 112, column: 8, text: 'tracksSurvivors() and isSurvivor(hostHistory(h))' },
  /* 89 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 117, column: 8, text: 'node == self' },
  /* 90 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 117, column: 23, text: 'own := withUnfencedMark(withoutProbeFirst(own))', field: 'own' },
  /* 91 */ { kind: 'if', file: 'spec/cluster/controller/reboots.mu', line: 24, column: 8, text: 'node == self' },
  /* 92 */ { kind: 'if', file: 'spec/cluster/controller/reboots.mu', line: 27, column: 8, text: 'node in nodesBeingRebooted(reports)' },
  /* 93 */ { kind: 'assign', file: 'spec/cluster/controller/reboots.mu', line: 28, column: 5, text: 'reports[fencer].rebooting := reports[fencer].rebooting - { node }', field: 'reports' },
  /* 94 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 62, column: 8, text: 'self in nodes' },
  /* 95 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 62, column: 24, text: 'own := afterCleanup(own, cleanup, names)', field: 'own' },
  /* 96 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 65, column: 10, text: 'cleaned != hostHistory(h)' },
  /* 97 */ { kind: 'when', file: 'spec/cluster/controller/requests.mu', line: 83, column: 10, text: 'leaving != (ticket in keys(vacant))', reason: 'the value is unchanged' },
  /* 98 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 84, column: 5, text: 'vacant := if leaving then vacant + { ticket: false } else vacant - { ticket }', field: 'vacant' },
  /* 99 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 119, column: 8, text: 'not quorate' },
  /* 100 */ { kind: 'when', file: 'spec/cluster/controller/requests.mu', line: 120, column: 10, text: 'phase == Acting', reason: 'the configuration changes only while the controller acts' },
  /* 101 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 121, column: 5, text: 'roles := roles & (keys(cluster.hosts) + members)', field: 'roles' },
  /* 102 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 128, column: 9, text: 'reports[n].unprobed := reports[n].unprobed - { job }', field: 'reports' },
  /* 103 */ { kind: 'when', file: 'spec/cluster/controller/requests.mu', line: 139, column: 10, text: 'names != {}', reason: 'no resource is in doubt' },
  /* 104 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 140, column: 5, text: 'own := withStoppedInDoubt(own, names)', field: 'own' },
  /* 105 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 158, column: 5, text: 'own := withOutdatedParameters(own, changed)', field: 'own' },
  /* 106 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 159, column: 5, text: 'inherited := { job: was or job.name in changed for job, was in inherited }', field: 'inherited' },
  /* 107 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 168, column: 10, text: 'n in keys(before.hosts) and not isRenumbered(n, cib.nodes[h].name)' },
  /* 108 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 174, column: 17, text: 'n in keys(reports)' },
  /* 109 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 179, column: 8, text: 'given.hosts != before.hosts' },
  /* 110 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 180, column: 7, text: 'steps := withHostsRemapped(steps, { h: given.hosts[n] for n, h in before.hosts & keys(given.hosts) })', field: 'steps' },
  /* 111 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 181, column: 7, text: 'index := indexOf(steps)', field: 'index' },
  /* 112 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 184, column: 5, text: 'pausedPromotions := {}', field: 'pausedPromotions' },
  /* 113 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 185, column: 5, text: 'replica.cluster := given with { cib: atClusterTime(cib) }', field: 'replica' },
  /* 114 */ { kind: 'when', file: 'spec/cluster/controller/satellites.mu', line: 29, column: 10, text: 'satellites != {} or remotes != {}', reason: 'the cluster has no satellites' },
  /* 115 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 31, column: 5, text: 'remotes := { h: n for n, h in replica.cluster.hosts & satellites }', field: 'remotes' },
  /* 116 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 32, column: 5, text: 'awaitingSatellites := true', field: 'held' },
  /* 117 */ { kind: 'when', file: 'spec/cluster/controller/satellites.mu', line: 45, column: 10, text: 'remotes != {} and ringProtocol >= rivalsProtocol', reason: 'the cluster has no satellites' },
  /* 118 */ { kind: 'when', file: 'spec/cluster/controller/satellites.mu', line: 47, column: 10, text: 'node in rivalsIn(cluster) and not isClean(cluster.cib.nodes[cluster.hosts[node]])', reason: 'it was no rival' },
  /* 119 */ { kind: 'when', file: 'spec/cluster/controller/satellites.mu', line: 49, column: 10, text: 'missing != {}', reason: 'no satellite waits for its fencing' },
  /* 120 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 50, column: 5, text: 'awaitingSatellites := true', field: 'held' },
  /* 121 */ { kind: 'if', file: 'spec/cluster/controller/satellites.mu', line: 52, column: 8, text: 'self == min(members)' },
  /* 122 */ { kind: 'if', file: 'spec/cluster/controller/satellites.mu', line: 57, column: 8, text: 'host in remotes' },
  /* 123 */ { kind: 'if', file: 'spec/cluster/controller/shutdown.mu', line: 27, column: 18, text: 'node == self' },
  /* 124 */ { kind: 'when', file: 'spec/cluster/controller/shutdown.mu', line: 31, column: 14, text: 'node == self', reason: 'another node shuts down' },
  /* 125 */ { kind: 'assign', file: 'spec/cluster/controller/shutdown.mu', line: 32, column: 9, text: 'own := withTransientValue(own, "shutdown", Some(booleanValue(true)))', field: 'own' },
  /* 126 */ { kind: 'when', file: 'spec/cluster/controller/time.mu', line: 52, column: 10, text: 'time != None or locks != {}', reason: 'there is nothing to carry over' },
  /* 127 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 58, column: 5, text: 'time := adopted.time', field: 'time' },
  /* 128 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 59, column: 5, text: 'locks := adopted.locks', field: 'locks' },
  /* 129 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 60, column: 5, text: 'carried := {}', field: 'carried' },
  /* 130 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 61, column: 5, text: 'replica.cluster.cib := atClusterTime(replica.cluster.cib)', field: 'replica' },
  /* 131 */ { kind: 'when', file: 'spec/cluster/controller/time.mu', line: 69, column: 10, text: 'phase == Acting and (calendarOf(cib) != None or locks != {})', reason: 'nothing depends on the time' },
  /* 132 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 70, column: 5, text: 'awaitingTime := calendarOf(cib) != None', field: 'awaitingTime' },
  /* 133 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 75, column: 8, text: 'self == senior()' },
  /* 134 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 100, column: 5, text: 'time := Some(now)', field: 'time' },
  /* 135 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 101, column: 5, text: 'awaitingTime := false', field: 'awaitingTime' },
  /* 136 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 102, column: 5, text: 'locks := datedAt(locks, now.utc)', field: 'locks' },
  /* 137 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 104, column: 8, text: 'isOutdatedAt(replica.cluster.cib, now)' },
  /* 138 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 119, column: 8, text: 'keepsTime(node)' },
  /* 139 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 119, column: 26, text: 'replica.cluster.cib.now := max(now, ending.at)', field: 'replica' },
  /* 140 */ { kind: 'when', file: 'spec/cluster/controller/time.mu', line: 120, column: 10, text: 'ringProtocol >= seniorClockProtocol and failed(job, ending) and ending.at < now', reason: 'the result has kept its date' },
  /* 141 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 123, column: 5, text: 'postdated[node] := { date: reported for date, reported in get(postdated, node) ?? {} where hasFailureAt(history, date) } + { now: ending.at }', field: 'postdated' },
  /* 142 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 134, column: 12, text: 'corrected < date' },
  /* 143 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 136, column: 11, text: 'postdated[node] := postdated[node] - { date } + { corrected: reported }', field: 'postdated' },
  /* 144 */ { kind: 'when', file: 'spec/cluster/controller/time.mu', line: 146, column: 10, text: 'names != {}', reason: 'no lock ends' },
  /* 145 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 147, column: 5, text: 'locks := locks - names', field: 'locks' },
  /* 146 */ { kind: 'when', file: 'spec/cluster/controller/time.mu', line: 153, column: 10, text: 'locks != {}', reason: 'no resource is locked' },
  /* 147 */ { kind: 'assign', file: 'spec/cluster/controller/replanning.mu', line: 19, column: 34, text: 'partial := true', field: 'partial' },
  /* 148 */ { kind: 'if', file: 'spec/cluster/controller/replanning.mu', line: 20, column: 44, text: 'self == min(members) and not armed(replanPause)' },
  /* 149 */ { kind: 'assign', file: 'spec/cluster/controller/replanning.mu', line: 29, column: 5, text: 'partial := false', field: 'partial' },
  /* 150 */ { kind: 'if', file: 'spec/cluster/controller/replanning.mu', line: 31, column: 8, text: 'armed(replanPause) and not continues' },
  /* 151 */ { kind: 'when', file: 'spec/cluster/controller/replanning.mu', line: 36, column: 10, text: 'ringProtocol >= gateProtocol and pauseOn(replica.cluster.cib.nodes[replica.cluster.hosts[node]], name) > 0', reason: 'the promotion is repeated at once' },
  /* 152 */ { kind: 'assign', file: 'spec/cluster/controller/replanning.mu', line: 38, column: 5, text: 'pausedPromotions[name] := (get(pausedPromotions, name) ?? {}) + { node }', field: 'pausedPromotions' },
  /* 153 */ { kind: 'assign', file: 'spec/cluster/controller/replanning.mu', line: 46, column: 5, text: 'pausedPromotions := {}', field: 'pausedPromotions' },
  /* 154 */ { kind: 'if', file: 'spec/cluster/controller/activation.mu', line: 60, column: 8, text: 'isGated' },
  /* 155 */ { kind: 'assign', file: 'spec/cluster/controller/activation.mu', line: 60, column: 18, text: 'rememberOperation(memory, replica.cluster, job, target)', field: 'memory' },
  /* 156 */ { kind: 'when', file: 'spec/cluster/controller/activation.mu', line: 68, column: 10, text: 'stopDueBeforeUnfencing(gateView(), node) is Some(job)', reason: 'no failed instance is left there' },
  /* 157 */ { kind: 'assign', file: 'spec/cluster/controller/activation.mu', line: 75, column: 5, text: 'refusals := append(refusals, action)', field: 'refusals' },
  /* 158 */ { kind: 'assign', file: 'spec/cluster/controller/activation.mu', line: 76, column: 5, text: 'steps := steps - { other for other in withSuccessors(steps, { id }) where other == id or not steps[other].begun }', field: 'steps' },
  /* 159 */ { kind: 'assign', file: 'spec/cluster/controller/activation.mu', line: 77, column: 5, text: 'index := indexOf(steps)', field: 'index' },
  /* 160 */ { kind: 'assign', file: 'spec/cluster/controller/activation.mu', line: 84, column: 5, text: 'retriesAfterRefusal := if isRetry then retriesAfterRefusal + 1 else 0', field: 'retriesAfterRefusal' },
  /* 161 */ { kind: 'assign', file: 'spec/cluster/controller/activation.mu', line: 85, column: 5, text: 'refusals := []', field: 'refusals' },
  /* 162 */ { kind: 'when', file: 'spec/cluster/controller/activation.mu', line: 89, column: 10, text: 'ringProtocol >= gateProtocol and not hadQuorum and recoverableRole(replica.cluster.cib) > stopped', reason: 'the gate does not need to know' },
  /* 163 */ { kind: 'when', file: 'spec/cluster/controller/activation.mu', line: 96, column: 10, text: 'config.takesProposals and node in replica.cluster.hosts and not awaitingSatellites', reason: 'no step could begin' },
  /* 164 */ { kind: 'when', file: 'spec/cluster/controller/roles.mu', line: 37, column: 10, text: 'job.class != "stonith" and cancelsMonitors(job)', reason: 'the operation changes no role' },
  /* 165 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 40, column: 5, text: 'setRecord(roles, node, i, afterBeginning(recordOf(roles, node, i), job.task, mayArrive))', field: 'roles' },
  /* 166 */ { kind: 'if', file: 'spec/cluster/controller/roles.mu', line: 41, column: 8, text: 'target != node' },
  /* 167 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 41, column: 25, text: 'setRecord(roles, target, i, expectingArrival(recordOf(roles, target, i)))', field: 'roles' },
  /* 168 */ { kind: 'when', file: 'spec/cluster/controller/roles.mu', line: 46, column: 10, text: 'isOnline(replica.cluster.cib.nodes[h]) and job.class != "stonith"', reason: 'the result changes no role' },
  /* 169 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 49, column: 5, text: 'setRecord( roles, node, instanceIn(job), afterDelivery(before, result, historyOf(hostHistory(h), job), replica.cluster.cib) )', field: 'roles' },
  /* 170 */ { kind: 'if', file: 'spec/cluster/controller/roles.mu', line: 62, column: 12, text: 'history.class != "stonith"' },
  /* 171 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 64, column: 11, text: 'setRecord(roles, n, i, afterHistory(recordOf(roles, n, i), history, cib, isOnline(cib.nodes[h])))', field: 'roles' },
  /* 172 */ { kind: 'when', file: 'spec/cluster/controller/roles.mu', line: 71, column: 10, text: 'config.carriesRoles and ringProtocol >= rolesProtocol and (roles != {} or mayHaveForgotten)', reason: 'there is nothing to report' },
  /* 173 */ { kind: 'if', file: 'spec/cluster/controller/roles.mu', line: 84, column: 8, text: 'ringProtocol >= rolesProtocol' },
  /* 174 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 91, column: 7, text: 'roles := { n: records for n, records in merged where records != {} }', field: 'roles' },
  /* 175 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 93, column: 7, text: 'roles := roles & { self }', field: 'roles' },
  /* 176 */ { kind: 'if', file: 'spec/cluster/controller/roles.mu', line: 95, column: 8, text: 'ringNodesOf(replica.cluster) subset members or exists _, r in reports - { self }: not r.fresh' },
  /* 177 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 96, column: 7, text: 'mayHaveForgotten := false', field: 'mayHaveForgotten' },
  /* 178 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 98, column: 5, text: 'roleReports := {}', field: 'roleReports' },
  /* 179 */ { kind: 'when', file: 'spec/cluster/controller/roles.mu', line: 103, column: 10, text: 'ringProtocol >= rolesProtocol and confirmation.node in replica.cluster.hosts', reason: 'the gate has no such record' },
  /* 180 */ { kind: 'when', file: 'spec/cluster/controller/roles.mu', line: 107, column: 10, text: 'instances != {}', reason: 'no role is lowered' },
  /* 181 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 108, column: 5, text: 'applyConfirmation(roles, confirmation, replica.cluster)', field: 'roles' },
  /* 182 */ { kind: 'if', file: 'spec/cluster/controller/deletions.mu', line: 17, column: 8, text: 'ringProtocol >= successorsProtocol' },
  /* 183 */ { kind: 'assign', file: 'spec/cluster/controller/deletions.mu', line: 18, column: 7, text: 'deletions := withLaterSuccessors(deletions, before, replica.cluster.cib)', field: 'deletions' },
  /* 184 */ { kind: 'assign', file: 'spec/cluster/controller/deletions.mu', line: 20, column: 5, text: 'deletions := deletions + deletionsBetween(before, replica.cluster.cib, changed)', field: 'deletions' },
  /* 185 */ { kind: 'when', file: 'spec/cluster/controller/deletions.mu', line: 25, column: 10, text: 'deletions != {} and ringProtocol >= deletionProtocol', reason: 'there is nothing to report' },
  /* 186 */ { kind: 'assign', file: 'spec/cluster/controller/deletions.mu', line: 31, column: 5, text: 'deletions := stillDeleted(deletions, replica.cluster.cib)', field: 'deletions' },
  /* 187 */ { kind: 'assign', file: 'spec/cluster/controller/deletions.mu', line: 32, column: 5, text: 'replica.cluster.cib := withDeletions( replica.cluster.cib, if ringProtocol >= deletionProtocol then deletions else {} )', field: 'replica' },
  /* 188 */ { kind: 'when', file: 'spec/cluster/controller/deletions.mu', line: 39, column: 10, text: 'deletions != {}', reason: 'no deletion is in progress' },
  /* 189 */ { kind: 'assign', file: 'spec/cluster/controller/deletions.mu', line: 42, column: 5, text: 'deletions := unfinished(deletions, replica.cluster.cib, unprobed)', field: 'deletions' },
  /* 190 */ { kind: 'when', file: 'spec/cluster/controller/plan-digests.mu', line: 30, column: 10, text: 'config.comparesPlans and ringProtocol >= gateProtocol and size(members) > 1', reason: 'no member would compare it' },
  /* 191 */ { kind: 'if', file: 'spec/cluster/controller/plan-digests.mu', line: 32, column: 8, text: 'isFallback' },
  /* 192 */ { kind: 'assign', file: 'spec/cluster/controller/plan-digests.mu', line: 34, column: 5, text: 'expectedDigests := { n: append(get(expectedDigests, n) ?? [], digest) for n in members - { self } }', field: 'expectedDigests' },
  /* 193 */ { kind: 'when', file: 'spec/cluster/controller/plan-digests.mu', line: 39, column: 10, text: 'from != self and dissenter == None', reason: 'there is nothing to learn from it' },
  /* 194 */ { kind: 'if', file: 'spec/cluster/controller/plan-digests.mu', line: 40, column: 8, text: 'first(get(expectedDigests, from) ?? []) == Some(digest)' },
  /* 195 */ { kind: 'assign', file: 'spec/cluster/controller/plan-digests.mu', line: 41, column: 7, text: 'expectedDigests[from] := drop(expectedDigests[from], 1)', field: 'expectedDigests' },
  /* 196 */ { kind: 'assign', file: 'spec/cluster/controller/plan-digests.mu', line: 43, column: 7, text: 'dissenter := Some(from)', field: 'dissenter' },
  /* 197 */ { kind: 'if', file: 'spec/cluster/controller/failed-plans.mu', line: 31, column: 8, text: 'not config.survivesFailedPlans or ringProtocol < fallbackProtocol' },
  /* 198 */ { kind: 'assign', file: 'spec/cluster/controller/failed-plans.mu', line: 32, column: 7, text: 'planFailed := false', field: 'planFailed' },
  /* 199 */ { kind: 'if', file: 'spec/cluster/controller/failed-plans.mu', line: 35, column: 8, text: 'unableToPlan != {} and self not in unableToPlan' },
  /* 200 */ { kind: 'if', file: 'spec/cluster/controller/failed-plans.mu', line: 36, column: 8, text: 'armed(planPause)' },
  /* 201 */ { kind: 'assign', file: 'spec/cluster/controller/failed-plans.mu', line: 37, column: 7, text: 'planFailed := true', field: 'planFailed' },
  /* 202 */ { kind: 'assign', file: 'spec/cluster/controller/failed-plans.mu', line: 42, column: 9, text: 'planFailed := true', field: 'planFailed' },
  /* 203 */ { kind: 'if', file: 'spec/cluster/controller/failed-plans.mu', line: 46, column: 12, text: 'planFailed and self in unableToPlan' },
  /* 204 */ { kind: 'assign', file: 'spec/cluster/controller/failed-plans.mu', line: 47, column: 9, text: 'planFailed := false', field: 'planFailed' },
  /* 205 */ { kind: 'if', file: 'spec/cluster/controller/failed-plans.mu', line: 48, column: 12, text: 'unableToPlan == {}' },
  /* 206 */ { kind: 'if', file: 'spec/cluster/controller/failed-plans.mu', line: 55, column: 8, text: 'planFailed and ringProtocol >= fallbackProtocol' },
  /* 207 */ { kind: 'assign', file: 'spec/cluster/controller/failed-plans.mu', line: 61, column: 5, text: 'unableToPlan := if able then unableToPlan - { node } else unableToPlan + { node }', field: 'unableToPlan' },
  /* 208 */ { kind: 'if', file: 'spec/cluster/controller/failed-plans.mu', line: 62, column: 8, text: 'phase == Acting' },
  /* 209 */ { kind: 'assign', file: 'spec/cluster/controller/failed-plans.mu', line: 68, column: 5, text: 'exposed := doubted != {}', field: 'exposed' },
  /* 210 */ { kind: 'assign', file: 'spec/cluster/controller/failed-plans.mu', line: 69, column: 5, text: 'vacant := { ticket: false for ticket in keys(vacant) }', field: 'vacant' },
  /* 211 */ { kind: 'assign', file: 'spec/cluster/controller/failed-plans.mu', line: 70, column: 5, text: 'routes := {}', field: 'routes' },
  /* 212 */ { kind: 'assign', file: 'spec/cluster/controller/failed-plans.mu', line: 71, column: 5, text: 'unabortableSteps := {}', field: 'lasting' },
  /* 213 */ { kind: 'assign', file: 'spec/cluster/controller/failed-plans.mu', line: 72, column: 5, text: 'delays := {}', field: 'delays' },
  /* 214 */ { kind: 'assign', file: 'spec/cluster/controller/failed-plans.mu', line: 73, column: 5, text: 'nextExpiry := None', field: 'nextExpiry' },
  /* 215 */ { kind: 'assign', file: 'spec/cluster/controller/failed-plans.mu', line: 75, column: 5, text: 'partial := input.urgent or exists _, s in steps: taskOf(s) != ""', field: 'partial' },
  /* 216 */ { kind: 'assign', file: 'spec/cluster/controller/failed-plans.mu', line: 76, column: 5, text: 'barred := match place() { None => { r.name for r in replica.cluster.cib.resources } Some(h) => barredWithoutPlan(replica.cluster.cib, h) }', field: 'barred' },
  /* 217 */ { kind: 'when', file: 'spec/cluster/controller/overdue-plans.mu', line: 66, column: 10, text: 'delayedPlan == PatientPlan', reason: 'no plan is delayed, or it is urgent already' },
  /* 218 */ { kind: 'assign', file: 'spec/cluster/controller/overdue-plans.mu', line: 67, column: 5, text: 'delayedPlan := UrgentPlan', field: 'delayedPlan' },
  /* 219 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 68, column: 8, text: 'not armed(urgency)' },
  /* 220 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 70, column: 8, text: 'not armed(ticketWait)' },
  /* 221 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 75, column: 8, text: 'delayedPlan == UrgentPlan' },
  /* 222 */ { kind: 'assign', file: 'spec/cluster/controller/overdue-plans.mu', line: 82, column: 5, text: 'delayedPlan := NoDelayedPlan', field: 'delayedPlan' },
  /* 223 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 43, column: 5, text: 'aborted := true', field: 'stale' },
  /* 224 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 44, column: 5, text: 'onlyNotified := false', field: 'onlyNotified' },
  /* 225 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 45, column: 5, text: 'restarting := {}', field: 'restarting' },
  /* 226 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 50, column: 5, text: 'replica.place.index := replica.place.index + 1', field: 'replica' },
  /* 227 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 53, column: 8, text: 'not underWay() and (partial and not awaitsOnlyFencing() or idle() and exists _, done in vacant: not done)' },
  /* 228 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 57, column: 8, text: 'nextExpiry != None and idle()' },
  /* 229 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 58, column: 8, text: 'remotes != {} and idle()' },
  /* 230 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 67, column: 8, text: 'ringProtocol >= identityProtocol' },
  /* 231 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 82, column: 10, text: 'dissenter == None', reason: 'the status has to be exchanged again' },
  /* 232 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 83, column: 10, text: 'not awaitingNodes or hasLeftoverWithoutTicket()', reason: 'the starting cluster still waits for its nodes' },
  /* 233 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 84, column: 8, text: 'aborted' },
  /* 234 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 85, column: 10, text: 'not awaitingSatellites', reason: 'satellites have yet to report' },
  /* 235 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 86, column: 10, text: 'not awaitingTime', reason: 'the date rules may be outdated' },
  /* 236 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 87, column: 8, text: 'aborted and not underWay()' },
  /* 237 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 88, column: 8, text: 'aborted and underWay() and mayRunWithoutTicket(replica.cluster.cib)' },
  /* 238 */ { kind: 'while', file: 'spec/cluster/controller/transition.mu', line: 89, column: 11, text: 'aborted and not underWay()' },
  /* 239 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 90, column: 8, text: 'aborted' },
  /* 240 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 91, column: 7, text: 'due := {}', field: 'due' },
  /* 241 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 92, column: 7, text: 'backlog := {}', field: 'backlog' },
  /* 242 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 94, column: 10, text: 'not aborted', reason: 'actions are in flight' },
  /* 243 */ { kind: 'while', file: 'spec/cluster/controller/transition.mu', line: 97, column: 11, text: 'next != []' },
  /* 244 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 102, column: 8, text: 'size(actions) > 1 and ringProtocol >= unfencingProtocol' },
  /* 245 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 104, column: 10, text: 'size(absent) >= size(members)' },
  /* 246 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 121, column: 5, text: 'due := {}', field: 'due' },
  /* 247 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 122, column: 8, text: 'next != [] or index.flying != {} or exists id in index.fences: steps[id].begun' },
  /* 248 */ { kind: 'where', file: 'spec/cluster/controller/transition.mu', line: 133, column: 21, text: 'isFull(h)' },
  /* 249 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 133, column: 34, text: 'backlog[h] := append(get(backlog, h) ?? [], id)', field: 'backlog' },
  /* 250 */ { kind: 'while', file: 'spec/cluster/controller/transition.mu', line: 141, column: 11, text: 'rest != [] and not isFull(host)' },
  /* 251 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 143, column: 10, text: 'rest[0] in steps and not steps[rest[0]].begun' },
  /* 252 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 146, column: 5, text: 'backlog := if rest == [] then backlog - { host } else backlog + { host: rest }', field: 'backlog' },
  /* 253 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 152, column: 10, text: 'steps[id].command != PseudoAction and taskOf(steps[id]) != taskNotify' },
  /* 254 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 153, column: 9, text: 'onlyNotified := false', field: 'onlyNotified' },
  /* 255 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 155, column: 7, text: 'due := due + (get(index.followers, id) ?? {})', field: 'due' },
  /* 256 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 156, column: 7, text: 'index := withoutStep(index, id, steps[id])', field: 'index' },
  /* 257 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 157, column: 7, text: 'steps := steps - { id }', field: 'steps' },
  /* 258 */ { kind: 'while', file: 'spec/cluster/controller/transition.mu', line: 170, column: 11, text: 'unblockedLasting() != {}' },
  /* 259 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 191, column: 10, text: 'requests != fencing', reason: 'it goes on' },
  /* 260 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 192, column: 5, text: 'fencing := requests', field: 'fencing' },
  /* 261 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 193, column: 8, text: 'requests == {}' },
  /* 262 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 193, column: 25, text: 'deadManFailed := false', field: 'deadManFailed' },
  /* 263 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 228, column: 8, text: 'planned == None' },
  /* 264 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 229, column: 10, text: 'planned is Some(plan)', reason: 'a member cannot plan' },
  /* 265 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 230, column: 8, text: 'plan.begins' },
  /* 266 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 231, column: 7, text: 'memory := input.memory', field: 'memory' },
  /* 267 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 242, column: 5, text: 'followsFallback := isFallback', field: 'followsFallback' },
  /* 268 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 243, column: 5, text: 'aborted := false', field: 'stale' },
  /* 269 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 244, column: 5, text: 'restarting := {}', field: 'restarting' },
  /* 270 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 246, column: 5, text: 'steps := planned', field: 'steps' },
  /* 271 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 247, column: 5, text: 'index := indexOf(steps)', field: 'index' },
  /* 272 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 248, column: 5, text: 'due := keys(steps)', field: 'due' },
  /* 273 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 249, column: 5, text: 'backlog := {}', field: 'backlog' },
  /* 274 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 255, column: 5, text: 'doubted := plan.doubted', field: 'doubted' },
  /* 275 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 256, column: 5, text: 'exposed := doubted != {} and hasUnfenced(plan.graph, work)', field: 'exposed' },
  /* 276 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 257, column: 5, text: 'routes := routesOf(steps, work)', field: 'routes' },
  /* 277 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 258, column: 5, text: 'unabortableSteps := unabortable(steps, work)', field: 'lasting' },
  /* 278 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 259, column: 5, text: 'delays := { a.node ?? 0: a.delay for a in work.actions where a.delay > 0 }', field: 'delays' },
  /* 279 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 261, column: 7, text: 'vacant[ticket] := not urgent and isVacated(work, plan.graph, ticket) and not isHeldByDeleted(work, ticket)', field: 'vacant' },
  /* 280 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 262, column: 10, text: 'vacant[ticket]' },
  /* 281 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 262, column: 27, text: 'vacant[ticket] := confirmsVacancy(ticket)', field: 'vacant' },
  /* 282 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 263, column: 10, text: 'vacant[ticket] and not done' },
  /* 283 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 266, column: 5, text: 'onlyNotified := plan.notifiesOnce', field: 'onlyNotified' },
  /* 284 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 267, column: 5, text: 'locks := plan.locks', field: 'locks' },
  /* 285 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 268, column: 8, text: 'not urgent and exists _, lock in locks: lock.since == None' },
  /* 286 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 269, column: 5, text: 'nextExpiry := nextExpiryIn(work)', field: 'nextExpiry' },
  /* 287 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 270, column: 5, text: 'barred := match place() { None => { r.name for r in replica.cluster.cib.resources } Some(h) => barredOn(work, h) }', field: 'barred' },
  /* 288 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 274, column: 10, text: 'place() != None or remotes != {}', reason: 'this node executes and forwards nothing' },
  /* 289 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 310, column: 10, text: 'admitted', reason: 'the gate has refused it' },
  /* 290 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 313, column: 8, text: 'job.task == taskStart and job.name in locks' },
  /* 291 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 313, column: 54, text: 'locks := locks - { job.name }', field: 'locks' },
  /* 292 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 316, column: 8, text: 'h in remotes' },
  /* 293 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 319, column: 8, text: 'route != None' },
  /* 294 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 319, column: 24, text: 'doubted := doubted + { job.name }', field: 'doubted' },
  /* 295 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 321, column: 10, text: 'report.unprobed != {} and get(replica.cluster.hosts, n) == Some(h)' },
  /* 296 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 322, column: 9, text: 'reports[n].unprobed := { j for j in report.unprobed where not sameResource(j, job) }', field: 'reports' },
  /* 297 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 325, column: 10, text: 'Some(h) == place()', reason: 'another node runs it' },
  /* 298 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 326, column: 5, text: 'own := withPending(own, job, route)', field: 'own' },
  /* 299 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 327, column: 5, text: 'inherited := inherited - { j for j in keys(inherited) where sameResource(j, job) }', field: 'inherited' },
  /* 300 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 339, column: 8, text: 'hostOf(step) == None or unreachable' },
  /* 301 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 341, column: 12, text: 'not unreachable', reason: 'an aborted transition notifies a satellite that was lost meanwhile' },
  /* 302 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 343, column: 7, text: 'steps[id].begun := true', field: 'steps' },
  /* 303 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 344, column: 7, text: 'withBegun(index, id, step.command)', field: 'index' },
  /* 304 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 352, column: 14, text: 'Some(h) == place()', reason: 'another node cancels it' },
  /* 305 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 353, column: 9, text: 'own := withoutMonitor(own, job)', field: 'own' },
  /* 306 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 363, column: 14, text: 'not mayBeActive or no r in replica.cluster.cib.resources: r.name == name', reason: 'the history shows the agent with which the resource has to be stopped' },
  /* 307 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 366, column: 12, text: 'not mayBeActive and exists one in hostHistory(h).histories: one.name == name' },
  /* 308 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 367, column: 11, text: 'memory.erased[name] := (get(memory.erased, name) ?? {}) + { nodeAt(h) }', field: 'memory' },
  /* 309 */ { kind: 'where', file: 'spec/cluster/controller/transition.mu', line: 372, column: 29, text: 'exposed' },
  /* 310 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 372, column: 43, text: 'Some(h) == place()' },
  /* 311 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 377, column: 9, text: 'replica.cluster.cib.nodes[h] := asShutDown(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 312 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 379, column: 14, text: 'Some(h) == place()', reason: 'another node leaves' },
  /* 313 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 380, column: 9, text: 'released := true', field: 'released' },
  /* 314 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 391, column: 8, text: 'Some(host) == place()' },
  /* 315 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 391, column: 32, text: 'own := withFailuresCleared(own, name)', field: 'own' },
  /* 316 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 396, column: 8, text: 'Some(host) == place()' },
  /* 317 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 396, column: 32, text: 'own := withoutHistory(own, name)', field: 'own' },
  /* 318 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 403, column: 10, text: 'cancelsMonitors(job) and exists o in monitors: o.status == statusPending', reason: 'no monitor is pending' },
  /* 319 */ { kind: 'where', file: 'spec/cluster/controller/transition.mu', line: 405, column: 48, text: 'h == host and other.interval > 0 and sameResource(other, job)' },
  /* 320 */ { kind: 'assign', file, line: 219, column: 5, text: 'inherited := probes', field: 'inherited' },
  /* 321 */ { kind: 'assign', file, line: 220, column: 5, text: 'survived := sameBoot', field: 'survived' },
  /* 322 */ { kind: 'assign', file, line: 222, column: 24, text: 'replica.cluster := cluster', field: 'replica' },
  /* 323 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 28, column: 5, text: 'companions := companions & along', field: 'companions' },
  /* 324 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 29, column: 5, text: 'members := {}', field: 'members' },
  /* 325 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 34, column: 5, text: 'ring := installed', field: 'ring' },
  /* 326 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 35, column: 5, text: 'members := all', field: 'members' },
  /* 327 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 55, column: 5, text: 'doubted := doubted + migratable(replica.cluster.cib) + migratable(cluster.cib)', field: 'doubted' },
  /* 328 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 57, column: 8, text: 'satellitesOf(cluster) == {}' },
  /* 329 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 61, column: 8, text: 'not established' },
  /* 330 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 61, column: 26, text: 'seen := {}', field: 'seen' },
  /* 331 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 65, column: 5, text: 'resetUnproven := true', field: 'resetUnproven' },
  /* 332 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 66, column: 5, text: 'mayHaveForgotten := true', field: 'mayHaveForgotten' },
  /* 333 */ { kind: 'when', file: 'spec/cluster/controller/status-exchange.mu', line: 156, column: 10, text: 'now != quorate', reason: 'the value is unchanged' },
  /* 334 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 157, column: 5, text: 'quorate := now', field: 'quorate' },
  /* 335 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 158, column: 8, text: 'self in keys(reports)' },
  /* 336 */ { kind: 'when', file: 'spec/cluster/controller/status-exchange.mu', line: 226, column: 10, text: 'self == min(members)', reason: 'only the member with the lowest id sends this' },
  /* 337 */ { kind: 'when', file: 'spec/cluster/controller/sightings.mu', line: 53, column: 10, text: 'owner == "Controller" and unsavedSighting == Some(number)', reason: 'it is not the save of the latest newcomer' },
  /* 338 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 54, column: 5, text: 'unsavedSighting := None', field: 'unsavedSighting' },
  /* 339 */ { kind: 'if', file: 'spec/cluster/controller/sightings.mu', line: 55, column: 8, text: 'reportAwaitsSave' },
  /* 340 */ { kind: 'if', file: 'spec/cluster/controller/sightings.mu', line: 55, column: 55, text: 'quorumAwaitsSave' },
  /* 341 */ { kind: 'where', file, line: 231, column: 41, text: 'theirs == ring and from in members' },
  /* 342 */ { kind: 'assign', file, line: 232, column: 9, text: 'reports[from] := report', field: 'reports' },
  /* 343 */ { kind: 'if', file, line: 233, column: 12, text: 'from == self and report.quorate != quorate' },
  /* 344 */ { kind: 'if', file, line: 234, column: 12, text: 'members subset keys(reports)' },
  /* 345 */ { kind: 'where', file, line: 236, column: 44, text: 'theirs == ring' },
  /* 346 */ { kind: 'assign', file, line: 236, column: 62, text: 'carried[from] := carryover', field: 'carried' },
  /* 347 */ { kind: 'where', file, line: 237, column: 34, text: 'theirs == ring' },
  /* 348 */ { kind: 'assign', file, line: 237, column: 52, text: 'neverQuorate := neverQuorate + { from }', field: 'neverQuorate' },
  /* 349 */ { kind: 'where', file, line: 238, column: 40, text: 'theirs == ring' },
  /* 350 */ { kind: 'assign', file, line: 238, column: 58, text: 'roleReports[from] := report', field: 'roleReports' },
  /* 351 */ { kind: 'where', file, line: 239, column: 43, text: 'theirs == ring' },
  /* 352 */ { kind: 'assign', file, line: 239, column: 61, text: 'deletions := deletions + known', field: 'deletions' },
  /* 353 */ { kind: 'where', file, line: 240, column: 35, text: 'theirs == ring' },
  /* 354 */ { kind: 'where', file, line: 241, column: 40, text: 'theirs == ring' },
  /* 355 */ { kind: 'assign', file, line: 241, column: 58, text: 'doubts := doubts + resources', field: 'doubts' },
  /* 356 */ { kind: 'where', file, line: 242, column: 28, text: 'from in keys(reports)' },
  /* 357 */ { kind: 'assign', file, line: 242, column: 53, text: 'reports[from].quorate := now', field: 'reports' },
  /* 358 */ { kind: 'where', file, line: 243, column: 42, text: 'from in keys(reports)' },
  /* 359 */ { kind: 'assign', file, line: 243, column: 67, text: 'reports[from].own := afterResult( reports[from].own, job, ending )', field: 'reports' },
  /* 360 */ { kind: 'where', file, line: 248, column: 35, text: 'done and from in keys(reports)' },
  /* 361 */ { kind: 'assign', file, line: 249, column: 9, text: 'reports[from].absences[node] := Absence(seq: get(reports[from].seen, node) ?? 0, clean: true, active: [])', field: 'reports' },
  /* 362 */ { kind: 'if', file, line: 250, column: 12, text: 'from in roleReports and node != from' },
  /* 363 */ { kind: 'assign', file, line: 251, column: 11, text: 'roleReports[from].roles := roleReports[from].roles - { node }', field: 'roleReports' },
  /* 364 */ { kind: 'if', file, line: 253, column: 12, text: 'from == self' },
  /* 365 */ { kind: 'assign', file, line: 253, column: 27, text: 'fenced := fenced - { node }', field: 'fenced' },
  /* 366 */ { kind: 'where', file, line: 255, column: 42, text: 'theirs == ring' },
  /* 367 */ { kind: 'where', file, line: 256, column: 42, text: 'theirs == ring' },
  /* 368 */ { kind: 'if', file, line: 256, column: 63, text: 'fencer == self' },
  /* 369 */ { kind: 'where', file, line: 259, column: 30, text: 'from in keys(reports)' },
  /* 370 */ { kind: 'where', file, line: 269, column: 35, text: 'done' },
  /* 371 */ { kind: 'where', file, line: 270, column: 32, text: 'holdsUpDeadMan(node)' },
  /* 372 */ { kind: 'assign', file, line: 271, column: 9, text: 'deadManFailed := true', field: 'deadManFailed' },
  /* 373 */ { kind: 'where', file, line: 274, column: 34, text: 'done' },
  /* 374 */ { kind: 'where', file, line: 275, column: 28, text: 'not unfencingFailed' },
  /* 375 */ { kind: 'assign', file, line: 276, column: 9, text: 'unfencingFailed := true', field: 'unfencingFailed' },
  /* 376 */ { kind: 'where', file, line: 280, column: 28, text: 'from in keys(reports)' },
  /* 377 */ { kind: 'assign', file, line: 281, column: 9, text: 'reports[from].quorate := now', field: 'reports' },
  /* 378 */ { kind: 'where', file, line: 284, column: 42, text: 'theirs == ring' },
  /* 379 */ { kind: 'where', file, line: 285, column: 42, text: 'theirs == ring' },
  /* 380 */ { kind: 'if', file, line: 285, column: 63, text: 'fencer == self' },
  /* 381 */ { kind: 'where', file, line: 288, column: 30, text: 'from in keys(reports)' },
  /* 382 */ { kind: 'if', file, line: 290, column: 12, text: 'index.flying == {} and (lacksPlan() or isRecheckDue(replica.cluster.cib, now)) or isExpiryDue(now)' },
  /* 383 */ { kind: 'assign', file, line: 292, column: 11, text: 'pausedPromotions := {}', field: 'pausedPromotions' },
  /* 384 */ { kind: 'assign', file, line: 295, column: 9, text: 'replica.cluster.cib.now := now', field: 'replica' },
  /* 385 */ { kind: 'where', file, line: 297, column: 42, text: 'theirs == ring' },
  /* 386 */ { kind: 'where', file, line: 298, column: 35, text: 'theirs == ring' },
  /* 387 */ { kind: 'where', file, line: 300, column: 40, text: 'theirs == ring' },
  /* 388 */ { kind: 'assign', file, line: 309, column: 9, text: 'awaitingNodes := false', field: 'waits' },
  /* 389 */ { kind: 'assign', file, line: 310, column: 9, text: 'fresh := false', field: 'fresh' },
  /* 390 */ { kind: 'when', file: 'spec/cluster/controller/results.mu', line: 122, column: 10, text: 'job.interval == 0 or mustRecord(own, job, ending) or isNewFailure(own, job, ending) and awaitsStop(job)', reason: 'the result of the recurring operation is unchanged' },
  /* 391 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 124, column: 5, text: 'own := afterResult(own, job, ending)', field: 'own' },
  /* 392 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 138, column: 8, text: 'done and action != "on"' },
  /* 393 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 138, column: 34, text: 'fenced := fenced + { node }', field: 'fenced' },
  /* 394 */ { kind: 'assign', file: 'spec/cluster/controller/reboots.mu', line: 11, column: 26, text: 'rebooting[node] := ring.seq', field: 'rebooting' },
  /* 395 */ { kind: 'when', file: 'spec/cluster/controller/reboots.mu', line: 13, column: 10, text: 'node in rebooting and node in members', reason: 'no reboot of a member awaits confirmation' },
  /* 396 */ { kind: 'if', file: 'spec/cluster/controller/reboots.mu', line: 17, column: 8, text: 'get(rebooting, node) ?? ring.seq < ring.seq and node in members' },
  /* 397 */ { kind: 'assign', file: 'spec/cluster/controller/reboots.mu', line: 20, column: 5, text: 'rebooting := rebooting - { node }', field: 'rebooting' },
  /* 398 */ { kind: 'when', file, line: 330, column: 10, text: 'sendsTicks()', reason: 'another member keeps the time' },
  /* 399 */ { kind: 'where', file: 'spec/cluster/controller/requests.mu', line: 24, column: 42, text: 'node in keys(replica.cluster.hosts & online())' },
  /* 400 */ { kind: 'where', file: 'spec/cluster/controller/requests.mu', line: 28, column: 33, text: 'node not in online()' },
  /* 401 */ { kind: 'where', file: 'spec/cluster/controller/requests.mu', line: 30, column: 33, text: 'node in keys(replica.cluster.hosts)' },
  /* 402 */ { kind: 'where', file: 'spec/cluster/controller/requests.mu', line: 31, column: 39, text: 'node in keys(replica.cluster.hosts)' },
  /* 403 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 37, column: 8, text: 'not (order is SetTicket(_, _, _) or order is LeaseTicket(_, _, _))' },
  /* 404 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 89, column: 8, text: 'tickets != replica.cluster.cib.tickets' },
  /* 405 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 90, column: 5, text: 'replica.cluster.cib.tickets := tickets', field: 'replica' },
  /* 406 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 91, column: 8, text: 'phase == Acting' },
  /* 407 */ { kind: 'when', file: 'spec/cluster/controller/requests.mu', line: 95, column: 10, text: 'written != attributes', reason: 'nothing has changed' },
  /* 408 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 97, column: 5, text: 'attributes := written', field: 'attributes' },
  /* 409 */ { kind: 'when', file: 'spec/cluster/controller/requests.mu', line: 98, column: 10, text: 'phase == Acting', reason: 'the first transition on this ring will use them' },
  /* 410 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 104, column: 5, text: 'restarting := completing', field: 'restarting' },
  /* 411 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 64, column: 5, text: 'replica.cluster.cib.nodes[h] := asOnline(replica.cluster.cib.nodes[h], theirs)', field: 'replica' },
  /* 412 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 68, column: 5, text: 'fenced := fenced - { node }', field: 'fenced' },
  /* 413 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 70, column: 5, text: 'awaitingSatellites := true', field: 'held' },
  /* 414 */ { kind: 'when', file: 'spec/cluster/controller/satellites.mu', line: 76, column: 10, text: 'node in keys(replica.cluster.hosts)', reason: 'the satellite was removed from the CIB' },
  /* 415 */ { kind: 'if', file: 'spec/cluster/controller/satellites.mu', line: 79, column: 8, text: 'ringProtocol >= gateProtocol' },
  /* 416 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 82, column: 5, text: 'replica.cluster.cib.nodes[h] := asLost(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 417 */ { kind: 'if', file: 'spec/cluster/controller/satellites.mu', line: 84, column: 10, text: 'hostOf(steps[min(ids)]) == Some(h)' },
  /* 418 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 86, column: 5, text: 'awaitingSatellites := true', field: 'held' },
  /* 419 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 92, column: 5, text: 'seen := seen + { n: ring.seq for n in nodes }', field: 'seen' },
  /* 420 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 93, column: 5, text: 'asOf := asOf + { n: ring.seq for n in nodes }', field: 'asOf' },
  /* 421 */ { kind: 'when', file: 'spec/cluster/controller/satellites.mu', line: 108, column: 10, text: 'awaitingSatellites or without != inGracePeriod', reason: 'transitions are not suspended' },
  /* 422 */ { kind: 'if', file: 'spec/cluster/controller/satellites.mu', line: 109, column: 8, text: 'without != inGracePeriod' },
  /* 423 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 112, column: 5, text: 'awaitingSatellites := false', field: 'held' },
  /* 424 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 113, column: 5, text: 'inGracePeriod := without', field: 'unheard' },
  /* 425 */ { kind: 'when', file: 'spec/cluster/controller/shutdown.mu', line: 20, column: 10, text: 'order == RequestShutdown', reason: 'the request is not a shutdown' },
  /* 426 */ { kind: 'if', file: 'spec/cluster/controller/shutdown.mu', line: 40, column: 8, text: 'phase == Acting and underWay()' },
  /* 427 */ { kind: 'when', file: 'spec/cluster/controller/shutdown.mu', line: 50, column: 10, text: 'id == shutdownBarrierId', reason: 'the answer is for the runtime' },
  /* 428 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 78, column: 8, text: 'phase == Acting' },
  /* 429 */ { kind: 'when', file: 'spec/cluster/controller/time.mu', line: 82, column: 10, text: 'phase == Acting and self == senior()', reason: 'the ring has changed since the request' },
  /* 430 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 86, column: 8, text: 'awaitingTime or isOutdatedAt(cib, now) or dated != locks or expiredAt(cib, locks, now.utc) != {}' },
  /* 431 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 90, column: 8, text: 'isExpiryDue(reading.utc) or isSetBack' },
  /* 432 */ { kind: 'when', file: 'spec/cluster/controller/time.mu', line: 92, column: 10, text: 'calendarOf(cib) != None or expiriesOf(cib, dated) != {} or expiring != {}', reason: 'nothing depends on the time' },
  /* 433 */ { kind: 'when', file: 'spec/cluster/controller/replanning.mu', line: 42, column: 10, text: 'phase == Acting', reason: 'a new ring gets a transition anyway' },
  /* 434 */ { kind: 'when', file: 'spec/cluster/controller/roles.mu', line: 31, column: 10, text: 'instances != {}', reason: 'nothing was left active' },
  /* 435 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 32, column: 5, text: 'roles[self] := { i: leftActive for i in instances }', field: 'roles' },
  /* 436 */ { kind: 'if', file: 'spec/cluster/controller/plan-digests.mu', line: 51, column: 8, text: 'dissenter != None' },
  /* 437 */ { kind: 'when', file: 'spec/cluster/controller/overdue-plans.mu', line: 44, column: 10, text: 'config.survivesFailedPlans and ringProtocol >= fallbackProtocol', reason: 'some member has no fallback' },
  /* 438 */ { kind: 'assign', file: 'spec/cluster/controller/overdue-plans.mu', line: 45, column: 5, text: 'delayedPlan := PatientPlan', field: 'delayedPlan' },
  /* 439 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 47, column: 8, text: 'usesTickets or afterHalt' },
  /* 440 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 48, column: 8, text: 'vacating or phase == Acting and isVacating(planInput())' },
  /* 441 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 50, column: 15, text: 'usesTickets' },
  /* 442 */ { kind: 'assign', file: 'spec/cluster/controller/overdue-plans.mu', line: 56, column: 5, text: 'delayedPlan := NoDelayedPlan', field: 'delayedPlan' },
  /* 443 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 61, column: 8, text: 'dependencies(replica.cluster.cib) != []' },
  /* 444 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 90, column: 8, text: 'phase == Waiting or isVacating(planInput())' },
  /* 445 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 95, column: 8, text: 'planFailed' },
  /* 446 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 34, column: 8, text: 'protocol < rolesProtocol and ringProtocol >= rolesProtocol and not fresh' },
  /* 447 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 37, column: 5, text: 'ringProtocol := protocol', field: 'ringProtocol' },
]

const rules: Rules<ControllerConfig, ControllerState> = {
  state: [
    { name: 'seen', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: true },
    { name: 'deletions', shape: { kind: 'set', of: DeletionShape }, durable: true },
    { name: 'replica', shape: ReplicaShape, durable: false },
    { name: 'asOf', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'ringProtocol', shape: { kind: 'int' }, durable: false },
    { name: 'ring', shape: RingShape, durable: false },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'quorate', shape: { kind: 'bool' }, durable: false },
    { name: 'fresh', shape: { kind: 'bool' }, durable: false },
    { name: 'since', shape: { kind: 'int' }, durable: false },
    { name: 'own', shape: NodeHistoryShape, durable: false },
    { name: 'inherited', shape: { kind: 'map', key: JobShape, of: { kind: 'bool' } }, durable: false },
    { name: 'survived', shape: { kind: 'bool' }, durable: false },
    { name: 'resetUnproven', shape: { kind: 'bool' }, durable: false },
    { name: 'reports', shape: { kind: 'map', key: { kind: 'node' }, of: MemberStatusShape }, durable: false },
    { name: 'fenced', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'released', shape: { kind: 'bool' }, durable: false },
    { name: 'rebooting', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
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
    { name: 'stale', source: 'aborted', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    {
      name: 'lasting',
      source: 'unabortableSteps',
      shape: { kind: 'set', of: { kind: 'int' } },
      durable: false,
      phases: ['Acting'],
    },
    { name: 'restarting', shape: { kind: 'set', of: { kind: 'int' } }, durable: false, phases: ['Acting'] },
    {
      name: 'routes',
      shape: { kind: 'map', key: { kind: 'int' }, of: RouteShape },
      durable: false,
      phases: ['Acting'],
    },
    { name: 'exposed', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    { name: 'partial', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    { name: 'onlyNotified', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    { name: 'waits', source: 'awaitingNodes', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    {
      name: 'delays',
      shape: { kind: 'map', key: { kind: 'int' }, of: { kind: 'int' } },
      durable: false,
      phases: ['Acting'],
    },
    { name: 'barred', shape: { kind: 'set', of: { kind: 'text' } }, durable: false, phases: ['Acting'] },
    { name: 'unfencingFailed', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    { name: 'deadManFailed', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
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
    { name: 'held', source: 'awaitingSatellites', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    {
      name: 'unheard',
      source: 'inGracePeriod',
      shape: { kind: 'set', of: { kind: 'node' } },
      durable: false,
      phases: ['Acting'],
    },
    { name: 'companions', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'unsavedSighting', shape: { kind: 'option', of: { kind: 'int' } }, durable: false },
    { name: 'quorumAwaitsSave', shape: { kind: 'bool' }, durable: false },
    { name: 'reportAwaitsSave', shape: { kind: 'bool' }, durable: false, phases: ['Waiting'] },
    { name: 'time', shape: { kind: 'option', of: LocalTimeShape }, durable: false },
    { name: 'locks', shape: { kind: 'map', key: { kind: 'text' }, of: ShutdownLockShape }, durable: false },
    { name: 'carried', shape: { kind: 'map', key: { kind: 'node' }, of: CarryoverShape }, durable: false },
    { name: 'awaitingTime', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    { name: 'nextExpiry', shape: { kind: 'option', of: { kind: 'int' } }, durable: false, phases: ['Acting'] },
    {
      name: 'postdated',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'map', key: { kind: 'int' }, of: { kind: 'int' } } },
      durable: false,
      phases: ['Acting'],
    },
    {
      name: 'pausedPromotions',
      shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
      phases: ['Acting'],
    },
    { name: 'hadQuorum', shape: { kind: 'bool' }, durable: false },
    { name: 'neverQuorate', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'memory', shape: GateMemoryShape, durable: false, phases: ['Acting'] },
    { name: 'refusals', shape: { kind: 'list', of: RefusedActionShape }, durable: false, phases: ['Acting'] },
    { name: 'retriesAfterRefusal', shape: { kind: 'int' }, durable: false, phases: ['Acting'] },
    {
      name: 'roles',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'map', key: InstanceShape, of: RoleRecordShape } },
      durable: false,
    },
    { name: 'roleReports', shape: { kind: 'map', key: { kind: 'node' }, of: RoleReportShape }, durable: false },
    { name: 'mayHaveForgotten', shape: { kind: 'bool' }, durable: false },
    {
      name: 'expectedDigests',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: { kind: 'text' } } },
      durable: false,
      phases: ['Acting'],
    },
    { name: 'dissenter', shape: { kind: 'option', of: { kind: 'node' } }, durable: false, phases: ['Acting'] },
    { name: 'planFailed', shape: { kind: 'bool' }, durable: false },
    { name: 'unableToPlan', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'followsFallback', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    { name: 'delayedPlan', shape: DelayedPlanShape, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ControllerState, Open<ControllerState>>(before, write),
}

export const Controller: Machine<ControllerConfig, ControllerState, {
  hears: Inherited
    | Loaded
    | Transitional
    | Regular
    | Synchronized
    | StateSetAside
    | ResetUnproven
    | SatellitesSupported
    | QuorumChanged
    | SaveEnded
    | Announced
    | Finished
    | FencingOver
    | RebootBegan
    | SwitchedOffLate
    | RebootSettled
    | Clock
    | ShareNodelist
    | ApplyRequest
    | TicketsChanged
    | AttributesChanged
    | Reconfigured
    | RemoteFound
    | RemoteLost
    | RemotesSeen
    | RemoteResult
    | RemoteShutdownRequested
    | Proceed
    | SubmitRequest
    | RequestAnswered
    | ClockRead
    | ActiveSinceBoot
    | PlanDelayed
    | PlanArrived
    | LeaseExpired
    | GrantInDoubt
    | ProtocolAgreed,
  emits: Announce
    | Execute
    | NodesDown
    | Serving
    | AwaitSave
    | FencedAlive
    | Drain
    | FencingOrdered
    | SatellitesExpected
    | GraceRenewed
    | RenewRing
    | CommandSatellite
    | ReadClock
    | ActivationRefused
    | RolesDropped
    | ConfirmationDecided
    | TicketHeldBack
    | PlansDiffer
    | PlanFailed
    | FallbackBegun
    | AbandonPlan
    | RemotesSettled
    | RosterChanged
    | FencingNeeded
    | TicketStopped
    | Planned
    | CancelRecurring
    | ShutdownEscalated
    | Departing
    | SubmitRequest
    | FirstCib
    | TargetRuns
    | NodelistShared
    | Reappeared
    | WatchGrants,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Controller',
  module: 'cluster/controller',
  hash: $hashes['cluster/controller.Controller'],
  config: settingsOfController.fields,
  phases: ['Waiting', 'Acting'],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'enough', source: 'startupTimeout', tag: true, fields: [] },
    { kind: 'record', name: 'escalation', tag: true, fields: [] },
    { kind: 'record', name: 'nextReading', tag: true, fields: [] },
    { kind: 'record', name: 'promotionPause', source: 'replanPause', tag: true, fields: [] },
    { kind: 'record', name: 'ringRenewal', tag: true, fields: [] },
    { kind: 'record', name: 'ticketWait', tag: true, fields: [] },
    { kind: 'record', name: 'planWait', tag: true, fields: [] },
    { kind: 'record', name: 'urgency', tag: true, fields: [] },
    { kind: 'record', name: 'planPause', tag: true, fields: [] },
  ],
  receives: [],
  hears: [
    InheritedShape,
    LoadedShape,
    TransitionalShape,
    RegularShape,
    SynchronizedShape,
    StateSetAsideShape,
    ResetUnprovenShape,
    SatellitesSupportedShape,
    QuorumChangedShape,
    SaveEndedShape,
    AnnouncedShape,
    FinishedShape,
    FencingOverShape,
    RebootBeganShape,
    SwitchedOffLateShape,
    RebootSettledShape,
    ClockShape,
    ShareNodelistShape,
    ApplyRequestShape,
    TicketsChangedShape,
    AttributesChangedShape,
    ReconfiguredShape,
    RemoteFoundShape,
    RemoteLostShape,
    RemotesSeenShape,
    RemoteResultShape,
    RemoteShutdownRequestedShape,
    ProceedShape,
    SubmitRequestShape,
    RequestAnsweredShape,
    ClockReadShape,
    ActiveSinceBootShape,
    PlanDelayedShape,
    PlanArrivedShape,
    LeaseExpiredShape,
    GrantInDoubtShape,
    ProtocolAgreedShape,
  ],
  sends: [],
  emits: [
    AnnounceShape,
    ExecuteShape,
    NodesDownShape,
    ServingShape,
    AwaitSaveShape,
    FencedAliveShape,
    DrainShape,
    FencingOrderedShape,
    SatellitesExpectedShape,
    GraceRenewedShape,
    RenewRingShape,
    CommandSatelliteShape,
    ReadClockShape,
    ActivationRefusedShape,
    RolesDroppedShape,
    ConfirmationDecidedShape,
    TicketHeldBackShape,
    PlansDifferShape,
    PlanFailedShape,
    FallbackBegunShape,
    AbandonPlanShape,
    RemotesSettledShape,
    RosterChangedShape,
    FencingNeededShape,
    TicketStoppedShape,
    PlannedShape,
    CancelRecurringShape,
    ShutdownEscalatedShape,
    DepartingShape,
    SubmitRequestShape,
    FirstCibShape,
    TargetRunsShape,
    NodelistSharedShape,
    ReappearedShape,
    WatchGrantsShape,
  ],
  sites,
  rules,
  configure: (self, given, deployed) => configure(settingsOfController, self, given, deployed),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy, settle),
}

// The serialised names, for programs that import them.
export type Released = ReadyToExit
export const ReleasedShape = ReadyToExitShape
