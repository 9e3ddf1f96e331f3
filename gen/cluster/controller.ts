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
  includes,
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
import { interruptsMonitors, isWithdrawable } from '../cluster/agent-order.ts'
import { type AttributeValue, AttributeValueShape } from '../cluster/attribute-values.ts'
import { type RingVerdict, RingVerdictShape, authorityOf, ignoresQuorum, unchallenged } from '../cluster/authority.ts'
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
  inMaintenanceOn,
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
  type AbandonReason,
  AbandonReasonShape,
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
import { type Standing, StandingShape } from '../cluster/controller/sightings.ts'
import {
  deletionOfStray,
  deletionsBetween,
  stillDeleted,
  unfinished,
  withDeletions,
  withLaterSuccessors,
} from '../cluster/deletions.ts'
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
  constrains,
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
import { isFailureWaived, isFencingEnabled, limitsOf, quorumPolicyOf, recoverableRole } from '../cluster/gate/limits.ts'
import {
  type GateMemory,
  GateMemoryShape,
  type Slot,
  emptyMemory,
  isUnaccountedFor,
  rememberDoubts,
  rememberOperation,
  rememberTransition,
} from '../cluster/gate/memory.ts'
import { type RoleReport, rolesOfAbsent, rolesOfMember } from '../cluster/gate/role-reports.ts'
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
import { holdersOfTicket } from '../cluster/gate/unproven.ts'
import { isMonitorEntry, lastAction, mayRun } from '../cluster/history-entries.ts'
import { type StateMayBeOutdated, StateMayBeOutdatedShape } from '../cluster/inheritance.ts'
import {
  type GrantInDoubt,
  GrantInDoubtShape,
  type LeaseExpired,
  LeaseExpiredShape,
  type LeasesLapsed,
  LeasesLapsedShape,
  type WatchGrants,
  WatchGrantsShape,
} from '../cluster/leases.ts'
import {
  type ActivationsWithdrawn,
  ActivationsWithdrawnShape,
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
  type Knowledge,
  KnowledgeShape,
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
  type RunInherited,
  RunInheritedShape,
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
  type StateAge,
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
  type WithdrawActivations,
  WithdrawActivationsShape,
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
  withFailCountSet,
  withFailuresCleared,
  withOutdatedParameters,
  withPendingOperation,
  withTransientValue,
  withUnfencedMark,
  withoutHistory,
  withoutMonitor,
  withoutPendingOperation,
} from '../cluster/outcomes.ts'
import {
  type Absence,
  absenceOf,
  activeIn,
  asFenced,
  asLost,
  asOffline,
  asOnline,
  asShutDown,
  fromAbsences,
  isClean,
  isOnline,
  withNodeHistory,
} from '../cluster/peers.ts'
import { type PlanInput, type TransitionPlan, planTransition } from '../cluster/planner.ts'
import { affectsPlan } from '../cluster/planner/attribute-reads.ts'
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
import { presumedRivals } from '../cluster/previous-release.ts'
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
  canonicalSteps,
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
  dependentsOfAll,
  isVacated,
  mayHave,
  mayRunWithoutTicket,
  underDeadman,
  withoutTicket,
} from '../cluster/ticket-loss.ts'
import { type FencingDue, FencingDueShape, type NodesDown, NodesDownShape } from '../groups/view-filter-messages.ts'
import { $hashes } from '../hashes.ts'
import {
  type Cib,
  type Deletion,
  DeletionShape,
  type FailCountEntry,
  type History,
  type NodeEntry,
  type OpHistoryEntry,
  type Ticket,
} from '../policy/cib.ts'
import { type LocalTime, LocalTimeShape } from '../policy/dates.ts'
import {
  statusPending,
  taskAsyncmon,
  taskMigrateFrom,
  taskMigrateTo,
  taskMonitor,
  taskNotify,
  taskPromote,
  taskStart,
} from '../policy/ocf.ts'
import type { Transition } from '../policy/scheduler.ts'
import { type SchedulerState, promoted, started, stopped } from '../policy/state.ts'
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
 * messages are `StatusReport` (a member's status report), `OperationResult` (the result of an operation) and `Fenced` (the result of
 * fencing). `cluster/messages` declares them, and the signals shared with the other machines of a node: `cluster/replication`
 * (configuration and requests), `cluster/leases` (tickets), `cluster/attributes`, `cluster/fence-scheduler`, `cluster/executor` and
 * `cluster/remote-nodes`.
 *
 * This file dispatches delivered messages. Each part in `cluster/controller/` declares its variables, and no other part assigns them. A
 * *replicated* variable is the same on all acting members at the same point of the order, and a *local* one is this member's own.
 *
 * - `replica`: holds the CIB with status.
 * - `status-exchange`: rebuilds the status on a new ring.
 * - `sightings`: remembers on which rings the absent nodes may have started resources.
 * - `inherited`: looks for the resources of the previous daemon.
 * - `histories`: changes the nodes' resource histories.
 * - `results`: records the results of operations.
 * - `fencing`: requests fencing, and records its results.
 * - `migrations`: tracks live migrations.
 * - `vacancy`: reports when the resources of a revoked ticket have stopped.
 * - `replanning`: plans again when `cluster/planner` says so.
 * - `activation`: passes each start, promotion and migration through `cluster/gate`.
 * - `withdrawals`: withdraws a start or promotion that loses its right before its agent begins.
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
 * 2. Replication gives all members the same configuration (`Synchronized`). Each member multicasts its resource history in `StatusReport`.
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
const TargetRuns$ = maker<TargetRuns>('kind', 'node')
const NodelistShared$ = maker<NodelistShared>('kind', 'snapshot', 'from')
const OperationResult$ = maker<ControllerMessage>('kind', 'job', 'ending')
const RebootReported$ = maker<ControllerMessage>('kind', 'ring', 'node')
const RebootOver$ = maker<ControllerMessage>('kind', 'node')
const NodelistReport$ = maker<ControllerMessage>('kind', 'snapshot')
const Reappeared$ = maker<Reappeared>('kind', 'node')
const RequestShutdown$ = maker<ClusterRequest>('kind')
const ShutdownEscalated$ = maker<ShutdownEscalated>('kind')
const Drain$ = maker<Drain>('kind')
const TimeReached$ = maker<ControllerMessage>('kind', 'ring', 'reading')
const ClockTick$ = maker<ControllerMessage>('kind', 'now')
const PauseOver$ = maker<ControllerMessage>('kind')
const RunOperation$ = maker<StepCommand>('kind', 'host', 'job')
const RenewRing$ = maker<RenewRing>('kind')
const WatchGrants$ = maker<WatchGrants>('kind')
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
const StatusReport$ = maker<ControllerMessage>('kind', 'ring', 'report', 'knowledge')
const Absence$ = maker<Absence>('seq', 'clean', 'active')
const NodesDown$ = maker<NodesDown>('kind', 'nodes')
const Serving$ = maker<Serving>('kind', 'quorate')
const AwaitSave$ = maker<AwaitSave>('kind', 'owner', 'number')
const HasQuorum$ = maker<ControllerMessage>('kind', 'now')
const CleanupRequest$ = maker<CleanupRequest>('resource', 'node', 'alone', 'refresh', 'task', 'interval')
const ResetFailCounts$ = maker<Directive>('kind', 'name')
const DropHistory$ = maker<Directive>('kind', 'name')
const ApplyCleanup$ = maker<Directive>('kind', 'cleanup', 'names')
const Execute$ = maker<Execute>('kind', 'job', 'action')
const CancelJob$ = maker<Directive>('kind', 'job')
const CancelRecurring$ = maker<CancelRecurring>('kind', 'job')
const MarkUnfenced$ = maker<Directive>('kind')
const FencingNeeded$ = maker<FencingNeeded>('kind', 'requests')
const FencingOrdered$ = maker<FencingOrdered>('kind', 'node', 'request', 'origin')
const Dismiss$ = maker<Directive>('kind')
const FencedAlive$ = maker<FencedAlive>('kind')
const FencingDue$ = maker<FencingDue>('kind', 'ring', 'nodes')
const FenceNode$ = maker<StepCommand>('kind', 'host', 'action')
const PseudoAction$ = maker<StepCommand>('kind')
const TicketStopped$ = maker<TicketStopped>('kind', 'ticket')
const StillRunning$ = maker<ControllerMessage>('kind', 'ring', 'fencer')
const SatellitesExpected$ = maker<SatellitesExpected>('kind', 'satellites', 'unclean', 'acting', 'wait', 'redefined')
const GraceRenewed$ = maker<GraceRenewed>('kind', 'satellites')
const CommandSatellite$ = maker<CommandSatellite>('kind', 'node', 'directive')
const Departing$ = maker<Departing>('kind', 'vacant')
const Barrier$ = maker<ClusterRequest>('kind')
const SubmitRequest$ = maker<SubmitRequest>('kind', 'id', 'order')
const ReadClock$ = maker<ReadClock>('kind')
const ReplanAfterActions$ = maker<Replan>('kind', 'reason')
const ActivationRefused$ = maker<ActivationRefused>('kind', 'node', 'job', 'refusal')
const RefusedAction$ = maker<RefusedAction>('node', 'job', 'refusal')
const ActiveWhileIsolated$ = maker<Refusal>('kind')
const WithdrawActivations$ = maker<WithdrawActivations>('kind', 'instances')
const Slot$ = maker<Slot>('node', 'number')
const ConfirmationDecided$ = maker<ConfirmationDecided>('kind', 'confirmation', 'instances', 'objection', 'origin')
const TicketHeldBack$ = maker<TicketHeldBack>('kind', 'ticket', 'resource', 'nodes')
const DigestedStep$ = maker<DigestedStep>('command', 'after')
const PlanDigest$ = maker<ControllerMessage>('kind', 'ring', 'digest')
const PlansDiffer$ = maker<PlansDiffer>('kind', 'node')
const Computed$ = maker<PlanOutcome>('kind', 'plan')
const CanPlan$ = maker<ControllerMessage>('kind', 'ring', 'able')
const PlanFailed$ = maker<PlanFailed>('kind', 'error')
const FallbackBegun$ = maker<FallbackBegun>('kind', 'fenced')
const AbandonPlan$ = maker<AbandonPlan>('kind')
const RemotesSettled$ = maker<RemotesSettled>('kind', 'nodes')
const RosterChanged$ = maker<RosterChanged>('kind', 'roster')
const Planned$ = maker<Planned>('kind', 'transition', 'host', 'cluster', 'place', 'deferred')
const BeginJob$ = maker<Directive>('kind', 'job', 'action', 'fatal')
const Carryover$ = maker<Carryover>('time', 'locks')
const Knowledge$ = maker<Knowledge>('doubted', 'carryover', 'roles', 'deletions', 'neverQuorate', 'canPlan', 'stateAge')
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
const GateView$ = maker<GateView>('cluster', 'rebooting', 'excused', 'memory', 'roles')
const RoleReport$ = maker<RoleReport>('roles', 'mayHaveForgotten')
const PlanInput$ = maker<PlanInput>(
  'cluster',
  'earlier',
  'urgent',
  'startingUp',
  'hasLeftovers',
  'unfencingFailed',
  'deadManFailed',
  'roles',
  'hasPreviousRelease',
  'rebooting',
  'inGracePeriod',
  'doubted',
  'locks',
  'pausedPromotions',
  'memory',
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
  /** Whether `Proposal` has an effect. Only the checks of the gate set this. */
  readonly takesProposals: boolean
}

export interface ControllerState {
  readonly phase: ControllerPhase
  /**
   * Local. For each node, the sequence number of the last ring on which it may have started a resource (see `cluster/peers`).
   */
  readonly seen: SortedMap<NodeId, number>
  /** Replicated. The deleted resources that may still be active. */
  readonly deletions: SortedSet<Deletion>
  /** Replicated. This member's copy of the CIB with status. */
  readonly replica: Replica
  /** Replicated. The current ring. */
  readonly ring: Ring
  /** Replicated. The members of that ring. It is empty during a transitional configuration. */
  readonly members: SortedSet<NodeId>
  /**
   * Replicated. The members' reports on this ring. After `buildStatus` only the fields that are still needed remain (see
   * `withoutConsumedFields`).
   */
  readonly reports: SortedMap<NodeId, MemberStatus>
  /** Replicated. The rest of those reports, until `buildStatus`. */
  readonly knowledge: SortedMap<NodeId, Knowledge>
  /** Replicated. What `cluster/authority` says of this ring. */
  readonly ringVerdict: RingVerdict
  /** Replicated. The ring has a member of the previous release. Only `cluster/previous-release` decides by it. */
  readonly hasPreviousRelease: boolean
  /**
   * Local. The local votequorum's verdict. Decisions use `quorum()` instead, which changes at the same point on all members.
   */
  readonly quorate: boolean
  /**
   * Local. This daemon has not yet been in a partition that may act, and whose startup wait for absent nodes is over (see `joining`).
   */
  readonly fresh: boolean
  /** Local. The sequence number of this daemon's first ring with other nodes, or 0. It identifies the incarnation. */
  readonly since: number
  /**
   * Replicated. The cluster is starting, and computes no transition until all nodes have joined or `StartupTimeout` is delivered.
   */
  /** awaitingNodes */ readonly waits: boolean
  /** Local. For each node, the sequence number of the ring from which the replica's information about it dates. */
  readonly asOf: SortedMap<NodeId, number>
  /** Local. `StateMayBeOutdated` has come, so `seen` may lack the last rings of the previous daemon. */
  readonly mayBeOutdated: boolean
  /** Local. Whether other nodes would have to fence this one before they start anything without it. */
  readonly standing: Standing
  /** Local. The members that have been with this node on every ring since it last recorded a newcomer. */
  readonly companions: SortedSet<NodeId>
  /** Local. The sequence number of that ring, until the record is saved. */
  readonly unsavedSighting: number | null
  /** Local. Quorum has come after this node's report, and is announced when the save has ended. */
  readonly quorumAwaitsSave: boolean
  /** Local. This node's report is sent when the save has ended. */
  readonly reportAwaitsSave: boolean
  /** Local. The probes from `Inherited` whose resources have had no operation yet. */
  readonly inherited: SortedMap<Job, boolean>
  /** Local. The machine has not been reset since some of them were active, and that has not been reported yet. */
  readonly survived: boolean
  /** Local. `ResetUnproven` has come, and has not been reported yet. */
  readonly resetUnproven: boolean
  /**
   * Local. This node's resource history. It records results at once, before their delivery, and is the source of the next report.
   */
  readonly own: NodeHistory
  /** Local. Nodes that this node has fenced, until the result is delivered or included in a report. */
  readonly fenced: SortedSet<NodeId>
  /**
   * Local. In a cluster with unfencing, the nodes that this node has fenced since it was last on a ring with another.
   */
  readonly fencedAlone: SortedSet<NodeId>
  /** Replicated. The transition's `priority-fencing-delay` for each host, in seconds. */
  readonly delays: SortedMap<number, number>
  /** Replicated. An attempt to unfence a node has failed on this ring. */
  readonly unfencingFailed: boolean
  /**
   * Replicated. An attempt to fence has failed after the loss of a ticket with `loss-policy=fence`, and fencing has been needed ever
   * since.
   */
  readonly deadManFailed: boolean
  /** Local. The fence devices that this node may not use, according to the transition. */
  readonly barred: SortedSet<string>
  /** Local. The requests last passed to the fence scheduler, by target. */
  readonly fencing: SortedMap<NodeId, Request>
  /**
   * Replicated. Resources that a live migration may have left active on a node whose history does not show it (see `cluster/migration`).
   */
  readonly doubted: SortedSet<string>
  /** Replicated. The source and target of each migration step. */
  readonly routes: SortedMap<number, Route>
  /**
   * Replicated. A migration may still arrive from an unclean node that this transition does not fence, so no node can shut down cleanly.
   */
  readonly exposed: boolean
  /** Replicated. For each ticket that was revoked or put on standby, whether its dependent resources have stopped. */
  readonly vacant: SortedMap<string, boolean>
  /**
   * Local. The nodes that this node's fencer may be rebooting, each with the sequence number of the ring on which it called the device.
   */
  readonly rebooting: SortedMap<NodeId, number>
  /** Replicated. The latest transient attributes from `AttributesChanged`. */
  readonly attributes: SortedMap<NodeId, SortedMap<string, AttributeValue>>
  /** Replicated. The granted tickets whose lease may have ended (see `cluster/leases`). */
  readonly doubtedTickets: SortedSet<string>
  /** Replicated. The node id of each host that is a satellite. */
  readonly remotes: SortedMap<number, NodeId>
  /** Replicated. Transitions are suspended until `Proceed`, because the state of some satellites is not settled. */
  /** awaitingSatellites */ readonly held: boolean
  /** Replicated. Satellites in their grace period, without which transitions continue. */
  /** inGracePeriod */ readonly unheard: SortedSet<NodeId>
  /** Local. The transition has completed this node's shutdown. */
  readonly released: boolean
  /** Replicated. The cluster's time: the last reading that was delivered. */
  readonly time: LocalTime | null
  /** Replicated. The shutdown locks, by resource. */
  readonly locks: SortedMap<string, ShutdownLock>
  /** Replicated. Transitions are suspended until `TimeReached`. */
  readonly awaitingTime: boolean
  /** Replicated. The time at which the next failure of the current transition expires. */
  readonly nextExpiry: number | null
  /**
   * Replicated. For each node, the dates that `notBackdated` has given its failures, each with the date that the node had reported.
   */
  readonly postdated: SortedMap<NodeId, SortedMap<number, number>>
  /**
   * Replicated. Another transition must follow this one, for example because it has only the urgent steps after the loss of a ticket.
   */
  readonly partial: boolean
  /**
   * Replicated. The nodes that wait after a failed promotion, until the pause ends, the configuration changes or the recheck interval is
   * over.
   */
  readonly pausedPromotions: SortedMap<string, SortedSet<NodeId>>
  /** Replicated. The members whose daemons have never had quorum, until this ring has it. */
  readonly neverQuorate: SortedSet<NodeId>
  /** Local. This daemon has been in a quorate ring. */
  readonly hadQuorum: boolean
  /** Replicated. What the gate has to know of earlier transitions on this ring (see `cluster/gate/memory`). */
  readonly memory: GateMemory
  /** Replicated. The steps of the current transition that the gate has refused. */
  readonly refusals: List<RefusedAction>
  /** Replicated. How many transitions with a refusal have directly preceded this one. */
  readonly retriesAfterRefusal: number
  /** Local. The tickets whose lease has ended or is in doubt on this node, until the ring has learnt of that. */
  readonly lapsed: SortedSet<string>
  /**
   * Replicated. For each node and instance, the highest role that it may have. Fence devices end with their daemon, and have no records.
   */
  readonly roles: SortedMap<NodeId, SortedMap<Instance, RoleRecord>>
  /**
   * Local. `ResetUnproven` has come, and the other members may know of roles on this node that its state folder lacks.
   */
  readonly mayHaveForgotten: boolean
  /** Local. For each other member, the digests that it has yet to send, oldest first. */
  readonly expectedDigests: SortedMap<NodeId, List<string>>
  /** Local. The first member whose digest differed from that of this member. */
  readonly dissenter: NodeId | null
  /** Replicated. The members that have reported on this ring that they cannot plan. */
  readonly unableToPlan: SortedSet<NodeId>
  /** Local. This member's last attempt to plan has failed. */
  readonly planFailed: boolean
  /**
   * Replicated. The steps are the fallback's. Like the probes for a migration, they belong to no graph, but they settle no doubt.
   */
  readonly followsFallback: boolean
  /** Local. Whether a thread is computing a plan, and whether a ticket can wait for it. */
  readonly delayedPlan: DelayedPlan
  /** Local. Why the plan is urgent, or was abandoned. */
  readonly abandonedFor: AbandonReason | null
  /** Replicated. The unfinished steps of the current transition, by id. */
  readonly steps: SortedMap<number, Step>
  /** Replicated. An index of `steps`. `index.flying` holds the operations in flight. */
  readonly index: StepIndex
  /** Replicated. Steps that may have become unblocked since `takeReady` last ran. */
  readonly due: SortedSet<number>
  /** Replicated. For each host, the unblocked steps that wait for a free slot in its `window`. */
  readonly backlog: SortedMap<number, List<number>>
  /** Replicated. The transition is aborted, or none has been computed yet. */
  /** aborted */ readonly stale: boolean
  /**
   * Replicated. Steps that are executed even after an abort: notifications, and the second half of a live migration.
   */
  /** unabortableSteps */ readonly lasting: SortedSet<number>
  /**
   * Replicated. Steps that complete a restart although attributes have aborted the transition (see `cluster/restarts`).
   */
  readonly restarting: SortedSet<number>
  /**
   * Replicated. The transition is partial, and has so far completed only notifications before a fencing (see `awaitsOnlyFencing`).
   */
  readonly onlyNotified: boolean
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

/** No plan is tried after an abandoned one until its reason has gone, or for this time. */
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
    ring: Ring$({ rep: self, seq: 0 }),
    members: emptySet<NodeId>(),
    reports: emptyMap<NodeId, MemberStatus>(),
    knowledge: emptyMap<NodeId, Knowledge>(),
    ringVerdict: unchallenged,
    hasPreviousRelease: false,
    quorate: false,
    fresh: true,
    since: 0,
    waits: false,
    asOf: emptyMap<NodeId, number>(),
    mayBeOutdated: false,
    standing: 'Unrecognised',
    companions: emptySet<NodeId>(),
    unsavedSighting: null,
    quorumAwaitsSave: false,
    reportAwaitsSave: false,
    inherited: emptyMap<Job, boolean>(),
    survived: false,
    resetUnproven: false,
    own: emptyHistory,
    fenced: emptySet<NodeId>(),
    fencedAlone: emptySet<NodeId>(),
    delays: emptyMap<number, number>(),
    unfencingFailed: false,
    deadManFailed: false,
    barred: emptySet<string>(),
    fencing: emptyMap<NodeId, Request>(),
    doubted: emptySet<string>(),
    routes: emptyMap<number, Route>(),
    exposed: false,
    vacant: emptyMap<string, boolean>(),
    rebooting: emptyMap<NodeId, number>(),
    attributes: emptyMap<NodeId, SortedMap<string, AttributeValue>>(),
    doubtedTickets: emptySet<string>(),
    remotes: emptyMap<number, NodeId>(),
    held: false,
    unheard: emptySet<NodeId>(),
    released: false,
    time: null,
    locks: emptyMap<string, ShutdownLock>(),
    awaitingTime: false,
    nextExpiry: null,
    postdated: emptyMap<NodeId, SortedMap<number, number>>(),
    partial: false,
    pausedPromotions: emptyMap<string, SortedSet<NodeId>>(),
    neverQuorate: emptySet<NodeId>(),
    hadQuorum: false,
    memory: emptyMemory,
    refusals: List.of<RefusedAction>(),
    retriesAfterRefusal: 0,
    lapsed: emptySet<string>(),
    roles: emptyMap<NodeId, SortedMap<Instance, RoleRecord>>(),
    mayHaveForgotten: false,
    expectedDigests: emptyMap<NodeId, List<string>>(),
    dissenter: null,
    unableToPlan: emptySet<NodeId>(),
    planFailed: false,
    followsFallback: false,
    delayedPlan: 'NoDelayedPlan',
    abandonedFor: null,
    steps: emptyMap<number, Step>(),
    index: noSteps,
    due: emptySet<number>(),
    backlog: emptyMap<number, List<number>>(),
    stale: true,
    lasting: emptySet<number>(),
    restarting: emptySet<number>(),
    onlyNotified: false,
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
    ring: state.ring,
    members: state.members,
    reports: state.reports,
    knowledge: state.knowledge,
    ringVerdict: state.ringVerdict,
    hasPreviousRelease: state.hasPreviousRelease,
    quorate: state.quorate,
    fresh: state.fresh,
    since: state.since,
    waits: state.waits,
    asOf: state.asOf,
    mayBeOutdated: state.mayBeOutdated,
    standing: state.standing,
    companions: state.companions,
    unsavedSighting: state.unsavedSighting,
    quorumAwaitsSave: state.quorumAwaitsSave,
    reportAwaitsSave: state.reportAwaitsSave,
    inherited: state.inherited,
    survived: state.survived,
    resetUnproven: state.resetUnproven,
    own: state.own,
    fenced: state.fenced,
    fencedAlone: state.fencedAlone,
    delays: state.delays,
    unfencingFailed: state.unfencingFailed,
    deadManFailed: state.deadManFailed,
    barred: state.barred,
    fencing: state.fencing,
    doubted: state.doubted,
    routes: state.routes,
    exposed: state.exposed,
    vacant: state.vacant,
    rebooting: state.rebooting,
    attributes: state.attributes,
    doubtedTickets: state.doubtedTickets,
    remotes: state.remotes,
    held: state.held,
    unheard: state.unheard,
    released: state.released,
    time: state.time,
    locks: state.locks,
    awaitingTime: state.awaitingTime,
    nextExpiry: state.nextExpiry,
    postdated: state.postdated,
    partial: state.partial,
    pausedPromotions: state.pausedPromotions,
    neverQuorate: state.neverQuorate,
    hadQuorum: state.hadQuorum,
    memory: state.memory,
    refusals: state.refusals,
    retriesAfterRefusal: state.retriesAfterRefusal,
    lapsed: state.lapsed,
    roles: state.roles,
    mayHaveForgotten: state.mayHaveForgotten,
    expectedDigests: state.expectedDigests,
    dissenter: state.dissenter,
    unableToPlan: state.unableToPlan,
    planFailed: state.planFailed,
    followsFallback: state.followsFallback,
    delayedPlan: state.delayedPlan,
    abandonedFor: state.abandonedFor,
    steps: state.steps,
    index: state.index,
    due: state.due,
    backlog: state.backlog,
    stale: state.stale,
    lasting: state.lasting,
    restarting: state.restarting,
    onlyNotified: state.onlyNotified,
    armed: state.armed,
  }
}

/** Fields that are tied to other phases go back to what they were at first; whether any was not there. */
function settle(state: Open<ControllerState>, first: ControllerState): boolean {
  const { phase } = state
  let settled = false
  if (phase !== 'Acting' && !same(state.waits, first.waits)) {
    state.waits = first.waits
    settled = true
  }
  if (phase !== 'Waiting' && !same(state.reportAwaitsSave, first.reportAwaitsSave)) {
    state.reportAwaitsSave = first.reportAwaitsSave
    settled = true
  }
  if (phase !== 'Acting' && !same(state.delays, first.delays)) {
    state.delays = first.delays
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
  if (phase !== 'Acting' && !same(state.barred, first.barred)) {
    state.barred = first.barred
    settled = true
  }
  if (phase !== 'Acting' && !same(state.fencing, first.fencing)) {
    state.fencing = first.fencing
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
  if (phase !== 'Acting' && !same(state.partial, first.partial)) {
    state.partial = first.partial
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
  if (phase !== 'Acting' && !same(state.onlyNotified, first.onlyNotified)) {
    state.onlyNotified = first.onlyNotified
    settled = true
  }
  return settled
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string, phase: ControllerPhase): Reaction<ControllerWork> {
  return match<string, Reaction<ControllerWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Loaded', () => (x, { body }) => onLoaded(x, body as Loaded))
    .with('Transitional', () => (x, { body }) => onTransitional(x, body as Transitional))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('Synchronized', () => (x, { body }) => onSynchronized(x, body as Synchronized))
    .with('AllKnowSatellites', () => x => onSatellitesSupported(x))
    .with('QuorumChanged', () => (x, { body }) => onQuorumChanged(x, body as QuorumChanged))
    .with('enough', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Acting', () => x => onStartupTimeout(x))
      .with('Waiting', () => ignoring('a new ring was installed meanwhile'))
      .exhaustive())
    .with('SaveEnded', () => (x, { body }) => onSaveEnded(x, body as SaveEnded))
    .with('StateSetAside', () => (x, { body }) => onStateSetAside(x, body as StateSetAside))
    .with('RemotesSeen', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Acting', () => (x, { body }) => onRemotesSeen(x, body as RemotesSeen))
      .with('Waiting', () => ignoring('satellites are followed only while the controller serves'))
      .exhaustive())
    .with('StateMayBeOutdated', () => x => onStateMayBeOutdated(x))
    .with('Announced', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Waiting', () => onlyFor(
        'word',
        [
          'StatusReport',
          'CanPlan',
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
    .with('Inherited', () => (x, { body }) => onInherited(x, body as Inherited))
    .with('ResetUnproven', () => x => onResetUnproven(x))
    .with('RunInherited', () => (x, { body }) => onRunInherited(x, body as RunInherited))
    .with('Finished', () => (x, { body }) => onFinished(x, body as Finished))
    .with('FencingOver', () => (x, { body }) => onFencingOver(x, body as FencingOver))
    .with('RebootBegan', () => (x, { body }) => onRebootBegan(x, body as RebootBegan))
    .with('SwitchedOffLate', () => (x, { body }) => onSwitchedOffLate(x, body as SwitchedOffLate))
    .with('RebootSettled', () => (x, { body }) => onRebootSettled(x, body as RebootSettled))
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
    .with('Clock', () => (x, { body }) => onClock(x, body as Clock))
    .with('promotionPause', () => x => onReplanPause(x))
    .with('LeasesLapsed', () => (x, { body }) => onLeasesLapsed(x, body as LeasesLapsed))
    .with('ActivationsWithdrawn', () => (x, { body }) => onActivationsWithdrawn(x, body as ActivationsWithdrawn))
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
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: ControllerWork): void {
  const { config } = x
  x.emit(FirstCib$({ kind: 'FirstCib', cluster: config.initial }))
}

/** spec/cluster/controller/replica.mu */
function onLoaded(x: ControllerWork, { cluster }: Loaded): void {
  const { state } = x
  state.replica = x.wrote(348, alter(state.replica, { cluster }))
}

/**
 * In a transitional configuration members may deliver different messages, so the replica must not be advanced any further.
 * (spec/cluster/controller/status-exchange.mu)
 */
function onTransitional(x: ControllerWork, { members: along }: Transitional): void {
  const { state } = x
  suspend(x)
  keepCompanions(x, along)
  state.members = x.wrote(349, emptySet<NodeId>())
}

/** spec/cluster/controller/status-exchange.mu */
function onRegular(x: ControllerWork, { ring: installed, members: all }: Regular): void {
  const { state } = x
  suspend(x)
  state.ring = x.wrote(350, installed)
  state.members = x.wrote(351, all)
  if (x.asked(352, size(all) > 1)) {
    forgetFencedAlone(x)
  }
}

/**
 * Any migratable resource may have been migrating when the last ring ended, so it is added to `doubted` and probed again. If the CIB
 * has satellites, the report waits until all members track them (`SatellitesSupported`).
 * (spec/cluster/controller/status-exchange.mu)
 */
function onSynchronized(
  x: ControllerWork,
  { cluster, changed, verdict, hasPreviousRelease: isMixed }: Synchronized,
): void {
  const { state } = x
  state.hasPreviousRelease = x.wrote(353, isMixed)
  state.ringVerdict = x.wrote(354, verdict)
  doubtMigratable(x, cluster.cib)
  configureOfController(
    x,
    cluster,
    union(union(changed, datedParameters(state.replica.cluster.cib)), datedParameters(cluster.cib)),
  )
  if (x.asked(355, size(satellitesOf(cluster)) === 0)) {
    reportWhenSaved(x)
  }
}

/** spec/cluster/controller/status-exchange.mu */
function onSatellitesSupported(x: ControllerWork): void {
  reportWhenSaved(x)
}

/** spec/cluster/controller/status-exchange.mu */
function onQuorumChanged(x: ControllerWork, { quorate: now }: QuorumChanged): void {
  const { self, state } = x
  if (!x.asked(356, now !== state.quorate)) return x.refuse(356) // the value is unchanged
  state.quorate = x.wrote(357, now)
  if (x.asked(358, has(keysOf(state.reports), self))) {
    announceQuorum(x)
  }
  if (x.asked(359, !now)) {
    reviewActivations(x)
  }
}

/** spec/cluster/controller/status-exchange.mu */
function onStartupTimeout(x: ControllerWork): void {
  const { self, state } = x
  // only the member with the lowest id sends this
  if (!x.asked(
    360,
    self === min(state.members, 'spec/cluster/controller/status-exchange.mu:254:18'),
  )) return x.refuse(360)
  x.emit(Announce$({ kind: 'Announce', word: StartupTimeout$({ kind: 'Enough' }) }))
}

/** spec/cluster/controller/sightings.mu */
function onSaveEnded(x: ControllerWork, { owner, number: number2 }: SaveEnded): void {
  const { state } = x
  // it is not the save of the latest newcomer
  if (!x.asked(361, owner === 'Controller' && state.unsavedSighting === number2)) return x.refuse(361)
  state.unsavedSighting = x.wrote(362, null)
  if (x.asked(363, state.reportAwaitsSave)) {
    reportWhenSaved(x)
  } else if (x.asked(364, state.quorumAwaitsSave)) {
    announceQuorum(x)
  }
}

/** spec/cluster/controller/sightings.mu */
function onStateSetAside(x: ControllerWork, { established }: StateSetAside): void {
  const { state } = x
  if (x.asked(365, !established)) {
    state.seen = x.wrote(366, emptyMap<NodeId, number>())
  }
}

/**
 * Stores on disk that these satellites may start resources on this ring, which invalidates any older belief that they are clean.
 * (spec/cluster/controller/sightings.mu)
 */
function onRemotesSeen(x: ControllerWork, { nodes }: RemotesSeen): void {
  const { state } = x
  state.seen = x.wrote(
    367,
    merge(state.seen, mapOf<NodeId, number>(nodes.items.map(n => [n, state.ring.seq] as const))),
  )
  state.asOf = x.wrote(
    368,
    merge(state.asOf, mapOf<NodeId, number>(nodes.items.map(n2 => [n2, state.ring.seq] as const))),
  )
}

/** spec/cluster/controller/sightings.mu */
function onStateMayBeOutdated(x: ControllerWork): void {
  const { state } = x
  state.mayBeOutdated = x.wrote(369, true)
}

/**
 * Collects the reports. An event that a member sends after its report, but before the last report arrives, is added to that report.
 */
function onAnnouncedInWaiting(x: ControllerWork, { word: msg, from: from2 }: Announced): void {
  const { self, state } = x
  matched: {
    if (msg.kind === 'StatusReport') {
      const { ring: theirs, report, knowledge: known } = msg
      if (x.asked(370, same(theirs, state.ring) && has(state.members, from2))) {
        receiveReport(x, from2, report, known)
        break matched
      }
    }
    if (msg.kind === 'CanPlan') {
      const { ring: theirs2, able } = msg
      if (x.asked(371, same(theirs2, state.ring))) {
        notePlanner(x, from2, able)
        break matched
      }
    }
    if (msg.kind === 'HasQuorum') {
      const { now } = msg
      if (x.asked(372, has(keysOf(state.reports), from2))) {
        amendQuorum(x, from2, now)
        break matched
      }
    }
    if (msg.kind === 'Ran') {
      const { job, ending } = msg
      if (x.asked(373, has(keysOf(state.reports), from2))) {
        amendHistory(x, from2, job, ending)
        break matched
      }
    }
    if (msg.kind === 'Fenced') {
      const { node, done: done2 } = msg
      if (x.asked(374, done2 && has(keysOf(state.reports), from2))) {
        amendFenced(x, from2, node)
        break matched
      }
    }
    if (msg.kind === 'RebootReported') {
      const { ring: theirs3, node: node2 } = msg
      if (x.asked(375, same(theirs3, state.ring))) {
        answerReboot(x, node2, from2)
        break matched
      }
    }
    if (msg.kind === 'StillRunning') {
      const { ring: theirs4, fencer } = msg
      if (x.asked(376, same(theirs4, state.ring))) {
        if (x.asked(377, fencer === self)) {
          x.emit(TargetRuns$({ kind: 'TargetRuns', node: from2 }))
        }
        break matched
      }
    }
    if (msg.kind === 'RebootOver') {
      const { node: node3 } = msg
      if (x.asked(378, has(keysOf(state.reports), from2))) {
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
      if (x.asked(379, done2)) {
        recordFenced(x, node)
        break matched
      }
    }
    if (msg.kind === 'Fenced') {
      const { node: node2 } = msg
      if (x.asked(380, holdsUpDeadMan(x, node2))) {
        recordFailedDeadMan(x)
        break matched
      }
    }
    if (msg.kind === 'Unfenced') {
      const { node: node3, done: done3 } = msg
      if (x.asked(381, done3)) {
        recordUnfenced(x, node3)
        break matched
      }
    }
    if (msg.kind === 'Unfenced') {
      if (x.asked(382, !state.unfencingFailed)) {
        recordFailedUnfencing(x)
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
      if (x.asked(383, has(keysOf(state.reports), from2))) {
        amendQuorum(x, from2, now)
        updateQuorum(x)
        break matched
      }
    }
    if (msg.kind === 'RebootReported') {
      const { ring: theirs, node: node4 } = msg
      if (x.asked(384, same(theirs, state.ring))) {
        answerReboot(x, node4, from2)
        break matched
      }
    }
    if (msg.kind === 'StillRunning') {
      const { ring: theirs2, fencer } = msg
      if (x.asked(385, same(theirs2, state.ring))) {
        if (x.asked(386, fencer === self)) {
          x.emit(TargetRuns$({ kind: 'TargetRuns', node: from2 }))
        }
        break matched
      }
    }
    if (msg.kind === 'RebootOver') {
      const { node: node5 } = msg
      if (x.asked(387, has(keysOf(state.reports), from2))) {
        endReboot(x, node5, from2)
        break matched
      }
    }
    if (msg.kind === 'Ticks') {
      const { now: now2 } = msg
      tick(x, now2)
      break matched
    }
    if (msg.kind === 'TimeReached') {
      const { ring: theirs3, reading } = msg
      if (x.asked(388, same(theirs3, state.ring))) {
        reachTime(x, reading)
        break matched
      }
    }
    if (msg.kind === 'CanPlan') {
      const { ring: theirs4, able } = msg
      if (x.asked(389, same(theirs4, state.ring))) {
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
      if (x.asked(390, same(theirs5, state.ring))) {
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
      endStartup(x)
      break matched
    }
    {
      return
      break matched
    }
  }
  afterEvent(x)
}

/** spec/cluster/controller/inherited.mu */
function onInherited(x: ControllerWork, { probes, sameBoot }: Inherited): void {
  const { state } = x
  state.inherited = x.wrote(391, probes)
  state.survived = x.wrote(392, sameBoot)
}

/** spec/cluster/controller/inherited.mu */
function onResetUnproven(x: ControllerWork): void {
  const { state } = x
  state.resetUnproven = x.wrote(393, true)
  doubtOwnRoles(x)
}

/** The CIB that comes later may have other parameters. (spec/cluster/controller/inherited.mu) */
function onRunInherited(x: ControllerWork, { job }: RunInherited): void {
  execute(x, job, null, -1)
  outdateOwn(x, setOf<string>([job.name]))
}

/**
 * Records a local result and multicasts it. The replica changes only when the message is delivered.
 * (spec/cluster/controller/histories.mu)
 */
function onFinished(x: ControllerWork, { job, ending }: Finished): void {
  const { state } = x
  // the result of the recurring operation is unchanged
  if (!x.asked(
    394,
    job.interval === 0 ||
      mustRecord(state.own, job, ending) ||
      isNewFailure(state.own, job, ending) && awaitsStop(x, job),
  )) return x.refuse(394)
  state.own = x.wrote(395, afterResult(x, state.own, job, ending))
  x.emit(Announce$({ kind: 'Announce', word: OperationResult$({ kind: 'Ran', job, ending }) }))
}

/**
 * Fencing a member ends the ring, so the `Fenced` message may be lost. The result is therefore also saved for the next report.
 * (spec/cluster/controller/fencing.mu)
 */
function onFencingOver(x: ControllerWork, { node, action, done: done2 }: FencingOver): void {
  const { self, state } = x
  if (!x.asked(396, done2 && action !== 'on')) return x.refuse(396) // no node was fenced
  state.fenced = x.wrote(397, union(state.fenced, setOf<NodeId>([node])))
  if (x.asked(398, tracksSurvivors(x) && size(state.members) <= 1)) {
    state.fencedAlone = x.wrote(399, without(union(state.fencedAlone, setOf<NodeId>([node])), setOf<NodeId>([self])))
  }
}

/** spec/cluster/controller/reboots.mu */
function onRebootBegan(x: ControllerWork, { node }: RebootBegan): void {
  const { state } = x
  state.rebooting = x.wrote(400, put(state.rebooting, node, state.ring.seq))
}

/** spec/cluster/controller/reboots.mu */
function onSwitchedOffLate(x: ControllerWork, { node }: SwitchedOffLate): void {
  const { state } = x
  // no reboot of a member awaits confirmation
  if (!x.asked(401, has(state.rebooting, node) && has(state.members, node))) return x.refuse(401)
  x.emit(Announce$({ kind: 'Announce', word: RebootReported$({ kind: 'RebootReported', ring: state.ring, node }) }))
}

/** spec/cluster/controller/reboots.mu */
function onRebootSettled(x: ControllerWork, { node }: RebootSettled): void {
  const { state } = x
  if (x.asked(402, (get(state.rebooting, node) ?? state.ring.seq) < state.ring.seq && has(state.members, node))) {
    x.emit(Announce$({ kind: 'Announce', word: RebootOver$({ kind: 'RebootOver', node }) }))
  }
  state.rebooting = x.wrote(403, dropKeys(state.rebooting, setOf<NodeId>([node])))
}

function onShareNodelist(x: ControllerWork, { snapshot }: ShareNodelist): void {
  x.emit(Announce$({ kind: 'Announce', word: NodelistReport$({ kind: 'Lists', snapshot }) }))
}

/** spec/cluster/controller/requests.mu */
function onApplyRequest(x: ControllerWork, { order, from: from2 }: ApplyRequest): void {
  const { state } = x
  if (order.kind === 'SetTicket') {
    const { ticket } = order
    forgetLapses(x, setOf<string>([ticket]))
  } else {}
  if (order.kind === 'LeaseTicket') {
    const { ticket: ticket2 } = order
    forgetLapses(x, setOf<string>([ticket2]))
  } else {}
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
      if (x.asked(404, has(keysOf(keepKeys(state.replica.cluster.hosts, online(x))), node))) {
        failResource(
          x,
          resource,
          valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/requests.mu:33:9'),
        )
        break matched
      }
    }
    if (order.kind === 'SetFailCount') {
      const { node: node2, entry } = order
      if (x.asked(405, has(keysOf(keepKeys(state.replica.cluster.hosts, state.members)), node2))) {
        setFailCount(x, valueAt(state.replica.cluster.hosts, node2, 'spec/cluster/controller/requests.mu:36:9'), entry)
        break matched
      }
    }
    if (order.kind === 'ConfirmFenced') {
      const { node: node3 } = order
      if (x.asked(406, !has(online(x), node3))) {
        recordFenced(x, node3)
        break matched
      }
    }
    if (order.kind === 'ConfirmRole') {
      const { confirmation } = order
      confirmRole(x, confirmation, from2)
      break matched
    }
    if (order.kind === 'Fence') {
      const { node: node4, action } = order
      if (x.asked(407, has(keysOf(state.replica.cluster.hosts), node4))) {
        orderFencing(x, node4, action, from2, false)
        break matched
      }
    }
    if (order.kind === 'FenceAtOnce') {
      const { node: node5, action: action2 } = order
      if (x.asked(408, has(keysOf(state.replica.cluster.hosts), node5))) {
        orderFencing(x, node5, action2, from2, true)
        break matched
      }
    }
    if (order.kind === 'SetTicket') {
      const { ticket: ticket3, granted, standby } = order
      trackTicketStop(x, ticket3, standby || !granted)
      break matched
    }
    if (order.kind === 'LeaseTicket') {
      const { ticket: ticket4, standby: standby2 } = order
      trackTicketStop(x, ticket4, standby2)
      break matched
    }
    {
      return
      break matched
    }
  }
  if (x.asked(409, !(order.kind === 'SetTicket' || order.kind === 'LeaseTicket'))) {
    afterEvent(x)
  }
}

/** spec/cluster/controller/requests.mu */
function onTicketsChanged(x: ControllerWork, { tickets, timed, doubted: unsure }: TicketsChanged): void {
  const { state } = x
  noteGrants(x, timed)
  const isRenewed = !subset(state.doubtedTickets, unsure)
  const hasChanged = !same(tickets, state.replica.cluster.cib.tickets) || !same(unsure, state.doubtedTickets)
  state.doubtedTickets = x.wrote(410, unsure)
  if (x.asked(411, !same(tickets, state.replica.cluster.cib.tickets) || isRenewed)) {
    abortTransition(x, 'the tickets have changed')
  }
  setTickets(x, tickets)
  forgetLapses(x, without(state.lapsed, keysOf(tickets)))
  if (x.asked(412, hasChanged)) {
    reviewActivations(x)
  }
  if (x.asked(413, state.phase === 'Acting')) {
    afterEvent(x)
  }
}

/** spec/cluster/controller/requests.mu */
function onAttributesChanged(x: ControllerWork, { written }: AttributesChanged): void {
  const { state } = x
  if (!x.asked(414, !same(written, state.attributes))) return x.refuse(414) // nothing has changed
  const before2 = state.attributes
  state.attributes = x.wrote(415, written)
  // the first transition on this ring will use them
  if (!x.asked(416, state.phase === 'Acting')) return x.refuse(416)
  if (x.asked(417, !affectsPlan(state.replica.cluster.cib, before2, written))) {
    countEvent(x)
    return
  }
  const completing = changesPromotionScores(before2, written)
    ? emptySet<number>()
    : state.stale && size(state.restarting) === 0
        ? state.restarting
        : union(
            state.restarting,
            restartsUnderWay(state.steps, hostsWithChanges(state.replica.cluster, before2, written)),
          )
  abortExcept(x, completing, 'the transient attributes have changed')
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
  const h = valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/satellites.mu:78:13')
  setHostState(
    x,
    h,
    asOnline(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/satellites.mu:79:30'), theirs),
  )
  reconcileRoles(x, setOf<NodeId>([node]))
  finish(
    x,
    setOf<number>(
      pairs(keepKeys(state.steps, state.index.fences)).filter(([id, s]) => hostOf(s) === h).map(([id, s]) => id),
    ),
  )
  requestFencing(x, dropKeys(state.fencing, setOf<NodeId>([node])))
  forgetFenced(x, node)
  x.emit(Reappeared$({ kind: 'Reappeared', node }))
  state.held = x.wrote(418, true)
  abortTransition(x, 'a satellite has reported its state')
}

/**
 * The transition stops waiting for the lost satellite's operations in flight (`index.flying`).
 * (spec/cluster/controller/satellites.mu)
 */
function onRemoteLost(x: ControllerWork, { node }: RemoteLost): void {
  const { state } = x
  // the satellite was removed from the CIB
  if (!x.asked(419, has(keysOf(state.replica.cluster.hosts), node))) return x.refuse(419)
  const h = valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/satellites.mu:92:13')
  setHostHistory(x, h, withTransientValue(hostHistory(x, h), 'shutdown', null))
  setHostState(x, h, asLost(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/satellites.mu:95:28')))
  for (const ids of state.index.flying.values) {
    if (x.asked(
      420,
      hostOf(
        valueAt(
          state.steps,
          min(ids, 'spec/cluster/controller/satellites.mu:97:23'),
          'spec/cluster/controller/satellites.mu:97:17',
        ),
      ) ===
        h,
    )) {
      finish(x, ids)
    }
  }
  state.held = x.wrote(421, true)
  abortTransition(x, 'a satellite was lost')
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
  if (!x.asked(422, state.held || !same(without2, state.unheard))) return x.refuse(422)
  if (x.asked(423, !same(without2, state.unheard))) {
    abortTransition(x, 'the satellites in their grace period have changed')
  }
  state.held = x.wrote(424, false)
  state.unheard = x.wrote(425, without2)
  afterEvent(x)
}

/** spec/cluster/controller/shutdown.mu */
function onSubmitRequest(x: ControllerWork, { order }: SubmitRequest): void {
  const { config, state } = x
  // the request is not a shutdown
  if (!x.asked(426, same(order, RequestShutdown$({ kind: 'Retire' })))) return x.refuse(426)
  x.arm(
    escalation,
    delay(size(activeIn(state.own)) === 0 ? config.parting : patience(x), 'spec/cluster/controller/shutdown.mu:31:5'),
  )
}

/**
 * The shutdown is escalated only if it is blocked. Actions in flight have their own timeouts.
 * (spec/cluster/controller/shutdown.mu)
 */
function onEscalation(x: ControllerWork): void {
  const { config, state } = x
  if (x.asked(427, state.phase === 'Acting' && underWay(x))) {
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
  if (!x.asked(428, id === shutdownBarrierId)) return x.refuse(428) // the answer is for the runtime
  x.cancel(escalation)
  x.emit(Drain$({ kind: 'Drain' }))
}

/** spec/cluster/controller/time.mu */
function onNextReading(x: ControllerWork): void {
  const { state } = x
  if (x.asked(429, state.phase === 'Acting')) {
    requestReading(x)
  }
}

/** spec/cluster/controller/time.mu */
function onClockRead(x: ControllerWork, { reading }: ClockRead): void {
  const { self, state } = x
  // the ring has changed since the request
  if (!x.asked(430, state.phase === 'Acting' && self === senior(x))) return x.refuse(430)
  const cib = state.replica.cluster.cib
  const now = timeAfter(state.time, reading)
  const dated = datedAt(state.locks, now.utc)
  if (x.asked(
    431,
    state.awaitingTime ||
      isOutdatedAt(cib, now) ||
      !same(dated, state.locks) ||
      size(expiredAt(cib, state.locks, now.utc)) !== 0,
  )) {
    x.emit(Announce$({ kind: 'Announce', word: TimeReached$({ kind: 'TimeReached', ring: state.ring, reading }) }))
  }
  const isSetBack = reading.utc < cib.now
  if (x.asked(432, isExpiryDue(x, reading.utc) || isSetBack)) {
    x.emit(Announce$({ kind: 'Announce', word: ClockTick$({ kind: 'Ticks', now: reading.utc }) }))
  }
  const expiring = only(setOf<number>([state.nextExpiry ?? 0]), t => t > reading.utc)
  // nothing depends on the time
  if (!x.asked(
    433,
    calendarOf(cib) !== null || size(expiriesOf(cib, dated)) !== 0 || size(expiring) !== 0,
  )) return x.refuse(433)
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
              setOf<number>([int(reading.utc + 60, 'spec/cluster/controller/time.mu:88:54')]),
            ),
            'spec/cluster/controller/time.mu:88:26',
          ) -
            reading.utc,
          'spec/cluster/controller/time.mu:88:26',
        ) *
          1000,
        'spec/cluster/controller/time.mu:88:25',
      ),
      'spec/cluster/controller/time.mu:88:5',
    ),
  )
}

/**
 * Multicasts the time, so that all members expire failures at the same point of the order.
 * (spec/cluster/controller/time.mu)
 */
function onClock(x: ControllerWork, { now }: Clock): void {
  if (!x.asked(434, sendsTicks(x))) return x.refuse(434) // another member keeps the time
  x.emit(Announce$({ kind: 'Announce', word: ClockTick$({ kind: 'Ticks', now }) }))
}

/** spec/cluster/controller/replanning.mu */
function onReplanPause(x: ControllerWork): void {
  const { state } = x
  if (!x.asked(435, state.phase === 'Acting')) return x.refuse(435) // a new ring gets a transition anyway
  x.emit(Announce$({ kind: 'Announce', word: PauseOver$({ kind: 'PromotionDue' }) }))
}

/** spec/cluster/controller/withdrawals.mu */
function onLeasesLapsed(x: ControllerWork, { tickets }: LeasesLapsed): void {
  const { state } = x
  state.lapsed = x.wrote(436, union(state.lapsed, tickets))
  reviewActivations(x)
}

/**
 * No member waits for an action that a later transition has overtaken.
 * (spec/cluster/controller/withdrawals.mu)
 */
function onActivationsWithdrawn(x: ControllerWork, { jobs }: ActivationsWithdrawn): void {
  const { state } = x
  for (const job of jobs.items) {
    const command = RunOperation$({ kind: 'Runs', host: place(x) ?? -1, job })
    if (x.asked(
      437,
      !same(withoutPendingOperation(state.own, job), state.own) ||
        state.phase === 'Acting' && has(state.index.flying, command),
    )) {
      x.emit(RenewRing$({ kind: 'RenewRing' }))
    }
    dropOwnPending(x, job)
    if (x.asked(438, size(outcomesOf(state.own, job)) === 0)) {
      execute(x, jobFor(historyOf(state.own, job), taskMonitor, defaultOperationTimeout), null, -1)
    }
  }
}

/** spec/cluster/controller/roles.mu */
function onActiveSinceBoot(x: ControllerWork, { instances }: ActiveSinceBoot): void {
  const { self, state } = x
  if (!x.asked(439, size(instances) !== 0)) return x.refuse(439) // nothing was left active
  state.roles = x.wrote(
    440,
    put(state.roles, self, mapOf<Instance, RoleRecord>(instances.items.map(i => [i, leftActive] as const))),
  )
}

/** spec/cluster/controller/plan-digests.mu */
function onRingRenewal(x: ControllerWork): void {
  const { state } = x
  if (x.asked(441, state.dissenter !== null)) {
    x.emit(RenewRing$({ kind: 'RenewRing' }))
  }
}

/** spec/cluster/controller/overdue-plans.mu */
function onPlanDelayed(x: ControllerWork, { waited, vacating, afterHalt }: PlanDelayed): void {
  const { state } = x
  state.delayedPlan = x.wrote(442, 'PatientPlan')
  const usesTickets = size(dependencies(state.replica.cluster.cib)) !== 0
  if (x.asked(443, usesTickets || afterHalt)) {
    x.arm(
      planWait,
      delay(
        Math.max(0, int(longestPlanWait - waited, 'spec/cluster/controller/overdue-plans.mu:52:60')),
        'spec/cluster/controller/overdue-plans.mu:52:35',
      ),
    )
  }
  if (x.asked(444, vacating || state.phase === 'Acting' && isVacating(planInput(x)))) {
    hurryPlan(x, 'LostTicket')
  } else if (x.asked(445, usesTickets)) {
    x.emit(WatchGrants$({ kind: 'WatchGrants' }))
  }
}

/** spec/cluster/controller/overdue-plans.mu */
function onPlanArrived(x: ControllerWork): void {
  const { state } = x
  if (x.asked(446, !has(state.armed, planPause))) {
    state.abandonedFor = x.wrote(447, null)
  }
  state.delayedPlan = x.wrote(448, 'NoDelayedPlan')
  x.cancel(planWait)
}

/** spec/cluster/controller/overdue-plans.mu */
function onLeaseExpired(x: ControllerWork): void {
  const { state } = x
  if (x.asked(449, size(dependencies(state.replica.cluster.cib)) !== 0)) {
    hurryPlan(x, 'DoubtfulGrant')
  }
}

/** spec/cluster/controller/overdue-plans.mu */
function onGrantInDoubt(x: ControllerWork): void {
  hurryPlan(x, 'DoubtfulGrant')
}

/** spec/cluster/controller/overdue-plans.mu */
function onTicketWait(x: ControllerWork): void {
  abandonUrgentPlan(x)
}

/** spec/cluster/controller/overdue-plans.mu */
function onPlanWait(x: ControllerWork): void {
  const { state } = x
  state.abandonedFor = x.wrote(450, 'HungPlan')
  abandonPlan(x, 'it has not ended in time')
}

/** spec/cluster/controller/overdue-plans.mu */
function onUrgency(x: ControllerWork): void {
  const { state } = x
  if (x.asked(451, state.phase === 'Waiting' || isVacating(planInput(x)))) {
    x.arm(urgency, delay(longestStall, 'spec/cluster/controller/overdue-plans.mu:103:54'))
  }
}

/** spec/cluster/controller/overdue-plans.mu */
function onPlanPause(x: ControllerWork): void {
  planAgain(x)
}

/** Replaces a host's history in the replica, if the host is online. (spec/cluster/controller/replica.mu) */
function setHostHistory(x: ControllerWork, host: number, now: NodeHistory): void {
  const { state } = x
  state.replica = x.wrote(
    0,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            host,
            withNodeHistory(
              itemAt(state.replica.cluster.cib.nodes, host, 'spec/cluster/controller/replica.mu:27:56'),
              now,
            ),
            'spec/cluster/controller/replica.mu:27:5',
          ),
        }),
      }),
    }),
  )
}

/**
 * Begins the count of events on a new ring, with the status that the reports give.
 * (spec/cluster/controller/replica.mu)
 */
function beginReplica(x: ControllerWork, cib: Cib): void {
  const { state } = x
  state.replica = x.wrote(
    1,
    Replica$({
      place: SequenceNumber$({ ring: state.ring, index: 0 }),
      cluster: alter(state.replica.cluster, { cib }),
    }),
  )
}

/** spec/cluster/controller/replica.mu */
function countEvent(x: ControllerWork): void {
  const { state } = x
  state.replica = x.wrote(
    2,
    alter(state.replica, {
      place: alter(state.replica.place, {
        index: int(state.replica.place.index + 1, 'spec/cluster/controller/replica.mu:36:49'),
      }),
    }),
  )
}

/**
 * Installs a configuration, to which the status has been carried over. Its date rules are evaluated at the cluster's time.
 * (spec/cluster/controller/replica.mu)
 */
function setCluster(x: ControllerWork, given2: Cluster): void {
  const { state } = x
  state.replica = x.wrote(3, alter(state.replica, { cluster: alter(given2, { cib: atClusterTime(x, given2.cib) }) }))
}

/**
 * Records that a host is online, lost, fenced or shut down (see `cluster/peers`).
 * (spec/cluster/controller/replica.mu)
 */
function setHostState(x: ControllerWork, host: number, now: NodeEntry): void {
  const { state } = x
  state.replica = x.wrote(
    4,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(state.replica.cluster.cib.nodes, host, now, 'spec/cluster/controller/replica.mu:43:53'),
        }),
      }),
    }),
  )
}

/**
 * `panics` records that the cluster has had quorum, which `no-quorum-policy=fence` requires before it takes effect.
 * (spec/cluster/controller/replica.mu)
 */
function setQuorum(x: ControllerWork, has2: boolean): void {
  const { state } = x
  state.replica = x.wrote(
    5,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { quorate: has2 }) }),
    }),
  )
  if (x.asked(6, has2)) {
    state.replica = x.wrote(
      7,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { panics: true }) }),
      }),
    )
  }
}

/** spec/cluster/controller/replica.mu */
function setTickets(x: ControllerWork, tickets: SortedMap<string, boolean>): void {
  const { state } = x
  state.replica = x.wrote(
    8,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { tickets }) }),
    }),
  )
}

/** spec/cluster/controller/replica.mu */
function setSeconds(x: ControllerWork, now: number): void {
  const { state } = x
  state.replica = x.wrote(
    9,
    alter(state.replica, { cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { now }) }) }),
  )
}

/** spec/cluster/controller/replica.mu */
function setDeletions(x: ControllerWork, known: SortedSet<Deletion>): void {
  const { state } = x
  state.replica = x.wrote(
    10,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, { cib: withDeletions(state.replica.cluster.cib, known) }),
    }),
  )
}

/** spec/cluster/controller/status-exchange.mu */
function suspend(x: ControllerWork): void {
  const { state } = x
  x.become(11, 'Waiting')
  state.ringVerdict = x.wrote(12, unchallenged)
  state.reports = x.wrote(13, emptyMap<NodeId, MemberStatus>())
  state.knowledge = x.wrote(14, emptyMap<NodeId, Knowledge>())
  forgetDelayedReport(x)
  setNeverQuorate(x, emptySet<NodeId>())
  forgetPlanners(x)
  x.cancel(startupTimeout)
}

/**
 * Multicasts this node's status report for the new ring. It holds this node's resource history (`own`), the last known state of each
 * absent node (`absences`), and the last ring on which each was `seen`. Undelivered results of fencing (`fenced`) are included.
 * (spec/cluster/controller/status-exchange.mu)
 */
function sendStatusReport(x: ControllerWork): void {
  const { state } = x
  if (!x.asked(15, size(state.members) !== 0)) return // the ring has ended
  const cluster = state.replica.cluster
  probeInherited(x)
  reportSurvival(x)
  if (x.asked(16, state.since === 0 && size(state.members) > 1)) {
    state.since = x.wrote(17, state.ring.seq)
  }
  reportFenced(x)
  const cib = state.replica.cluster.cib
  const returned = setOf<NodeId>(
    pairs(keepKeys(cluster.hosts, state.members)).filter(
      ([n, h]) => isClean(itemAt(cib.nodes, h, 'spec/cluster/controller/status-exchange.mu:104:74')) &&
        tracksSurvivors(x)
    ).map(([n, h]) => n),
  )
  const absences = mapOf<NodeId, Absence>(
    pairs(dropKeys(cluster.hosts, without(state.members, returned))).filter(
      ([n2, h2]) => itemAt(cib.nodes, h2, 'spec/cluster/controller/status-exchange.mu:108:13').peer !== null
    ).map(
      ([n2, h2]) => [
        n2,
        absenceOf(
          itemAt(cib.nodes, h2, 'spec/cluster/controller/status-exchange.mu:106:20'),
          dateOfAbsence(x, n2, isClean(itemAt(cib.nodes, h2, 'spec/cluster/controller/status-exchange.mu:106:59'))),
        ),
      ] as const
    ),
  )
  const mine = MemberStatus$({
    quorate: state.quorate,
    fresh: state.fresh,
    departed: state.released,
    since: state.since,
    panics: state.hadQuorum && place(x) !== null,
    now: cib.now,
    own: state.own,
    rebooting: state.rebooting,
    unprobed: keysOf(state.inherited),
    absences,
    seen: dropKeys(state.seen, state.members),
  })
  x.emit(Announce$({
    kind: 'Announce',
    word: StatusReport$({ kind: 'StatusReport', ring: state.ring, report: mine, knowledge: ownKnowledge(x) }),
  }))
}

/** spec/cluster/controller/status-exchange.mu */
function receiveReport(x: ControllerWork, from2: NodeId, report: MemberStatus, known: Knowledge): void {
  const { self, state } = x
  state.reports = x.wrote(18, put(state.reports, from2, report))
  state.knowledge = x.wrote(19, put(state.knowledge, from2, known))
  if (x.asked(20, known.neverQuorate)) {
    setNeverQuorate(x, union(state.neverQuorate, setOf<NodeId>([from2])))
  }
  if (x.asked(21, !known.canPlan)) {
    notePlanner(x, from2, false)
  }
  addDeletions(x, known.deletions)
  if (x.asked(22, from2 === self && report.quorate !== state.quorate)) {
    announceQuorum(x)
  }
  if (x.asked(23, subset(state.members, keysOf(state.reports)))) {
    buildStatus(x)
  }
}

/** spec/cluster/controller/status-exchange.mu */
function amendQuorum(x: ControllerWork, from2: NodeId, now: boolean): void {
  const { state } = x
  state.reports = x.wrote(
    24,
    put(
      state.reports,
      from2,
      alter(valueAt(state.reports, from2, 'spec/cluster/controller/status-exchange.mu:150:48'), { quorate: now }),
    ),
  )
}

/** spec/cluster/controller/status-exchange.mu */
function amendHistory(x: ControllerWork, from2: NodeId, job: Job, ending: AgentResult): void {
  const { state } = x
  state.reports = x.wrote(
    25,
    put(
      state.reports,
      from2,
      alter(valueAt(state.reports, from2, 'spec/cluster/controller/status-exchange.mu:152:5'), {
        own: afterResult(
          x,
          valueAt(state.reports, from2, 'spec/cluster/controller/status-exchange.mu:152:38').own,
          job,
          ending,
        ),
      }),
    ),
  )
}

/** spec/cluster/controller/status-exchange.mu */
function amendFenced(x: ControllerWork, from2: NodeId, node: NodeId): void {
  const { self, state } = x
  state.reports = x.wrote(
    26,
    put(
      state.reports,
      from2,
      alter(valueAt(state.reports, from2, 'spec/cluster/controller/status-exchange.mu:155:5'), {
        absences: put(
          valueAt(state.reports, from2, 'spec/cluster/controller/status-exchange.mu:155:5').absences,
          node,
          Absence$({
            seq: get(valueAt(state.reports, from2, 'spec/cluster/controller/status-exchange.mu:155:54').seen, node) ??
              0,
            clean: true,
            active: List.of<History>(),
          }),
        ),
      }),
    ),
  )
  if (x.asked(27, node !== from2)) {
    state.knowledge = x.wrote(
      28,
      put(
        state.knowledge,
        from2,
        alter(valueAt(state.knowledge, from2, 'spec/cluster/controller/status-exchange.mu:156:23'), {
          roles: alter(valueAt(state.knowledge, from2, 'spec/cluster/controller/status-exchange.mu:156:23').roles, {
            roles: dropKeys(
              valueAt(state.knowledge, from2, 'spec/cluster/controller/status-exchange.mu:156:54').roles.roles,
              setOf<NodeId>([node]),
            ),
          }),
        }),
      ),
    )
  }
  if (x.asked(29, from2 === self)) {
    forgetFenced(x, node)
  }
}

/** spec/cluster/controller/status-exchange.mu */
function amendRebooting(x: ControllerWork, fencer: NodeId, node: NodeId): void {
  const { state } = x
  state.reports = x.wrote(
    30,
    put(
      state.reports,
      fencer,
      alter(valueAt(state.reports, fencer, 'spec/cluster/controller/status-exchange.mu:160:5'), {
        rebooting: dropKeys(
          valueAt(state.reports, fencer, 'spec/cluster/controller/status-exchange.mu:160:34').rebooting,
          setOf<NodeId>([node]),
        ),
      }),
    ),
  )
}

/** Any operation replaces the inherited probe of its resource. (spec/cluster/controller/status-exchange.mu) */
function noteProbed(x: ControllerWork, h: number, job: Job): void {
  const { state } = x
  for (const [n, report] of pairs(state.reports)) {
    if (x.asked(31, size(report.unprobed) !== 0 && get(state.replica.cluster.hosts, n) === h)) {
      state.reports = x.wrote(
        32,
        put(
          state.reports,
          n,
          alter(valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:166:9'), {
            unprobed: only(report.unprobed, j => !sameResource(j, job)),
          }),
        ),
      )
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
      33,
      put(
        state.reports,
        n,
        alter(valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:174:7'), {
          own: withProbeFirst(
            asSurvivor(valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:174:51').own),
            true,
          ),
        }),
      ),
    )
    if (x.asked(34, n === self)) {
      markOwnSurvivor(x)
      markOwnProbeFirst(x, true)
    }
    for (const job of valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:179:18').unprobed.items) {
      state.reports = x.wrote(
        35,
        put(
          state.reports,
          n,
          alter(valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:180:9'), {
            own: withPendingOperation(
              valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:180:48').own,
              job,
            ),
          }),
        ),
      )
      if (x.asked(36, n === self)) {
        execute(x, job, null, -1)
      }
    }
    state.reports = x.wrote(
      37,
      put(
        state.reports,
        n,
        alter(valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:183:7'), {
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
  x.become(38, 'Acting')
  if (x.asked(39, tracksSurvivors(x))) {
    admitSurvivors(x)
  }
  let cib: Cib = state.replica.cluster.cib
  mergeSightings(x)
  for (const [n, h] of pairs(state.replica.cluster.hosts)) {
    if (x.asked(40, has(state.members, n))) {
      const node = asOnline(
        itemAt(cib.nodes, h, 'spec/cluster/controller/status-exchange.mu:204:29'),
        valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:204:43').own,
      )
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:205:28').departed
            ? asShutDown(node)
            : node,
          'spec/cluster/controller/status-exchange.mu:205:9',
        ),
      })
    } else {
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          fromAbsences(
            itemAt(cib.nodes, h, 'spec/cluster/controller/status-exchange.mu:207:38'),
            believedAbsences(x, n),
            valueAt(state.seen, n, 'spec/cluster/controller/status-exchange.mu:207:73'),
          ),
          'spec/cluster/controller/status-exchange.mu:207:9',
        ),
      })
    }
  }
  const down = setOf<NodeId>(
    pairs(dropKeys(state.replica.cluster.hosts, state.members)).filter(
      ([n2, h2]) => isClean(itemAt(cib.nodes, h2, 'spec/cluster/controller/status-exchange.mu:210:78'))
    ).map(([n2, h2]) => n2),
  )
  if (x.asked(41, size(down) !== 0)) {
    x.emit(NodesDown$({ kind: 'NodesDown', nodes: down }))
  }
  mergeDoubts(x)
  rememberMigrations(x, cib)
  cib = alter(cib, {
    now: maxOf(
      pairs(state.reports).filter(([n3, r]) => keepsTime(x, n3)),
      ([n3, r]) => r.now,
      [],
      'spec/cluster/controller/status-exchange.mu:214:16',
    ),
  })
  cib = alter(cib, { panics: state.reports.values.some(r2 => r2.panics) })
  cib = alter(cib, {
    coordinator: get(
      state.replica.cluster.hosts,
      min(state.members, 'spec/cluster/controller/status-exchange.mu:216:51'),
    ),
  })
  beginReplica(x, cib)
  mergeRoles(x)
  shareDeletions(x)
  state.waits = x.wrote(
    42,
    state.reports.values.every(r3 => r3.fresh) && !subset(ringNodesOf(state.replica.cluster), state.members),
  )
  if (x.asked(43, state.waits)) {
    x.arm(startupTimeout, config.joining)
  }
  adoptCarryover(x)
  state.reports = x.wrote(
    44,
    mapValues(state.reports, (r4, n4) => withoutConsumedFields(r4, has(keysOf(state.replica.cluster.hosts), n4))),
  )
  state.knowledge = x.wrote(45, emptyMap<NodeId, Knowledge>())
  updateQuorum(x)
  afterEvent(x)
}

/**
 * Writes the ring's quorum to the replica, and aborts the transition.
 * (spec/cluster/controller/status-exchange.mu)
 */
function updateQuorum(x: ControllerWork): void {
  setQuorum(x, quorum(x))
  if (x.asked(46, quorum(x))) {
    noteQuorum(x)
  }
  noteRunning(x)
  abortTransition(x, 'the membership or quorum has changed')
  x.emit(Serving$({ kind: 'Serving', quorate: quorum(x) }))
  awaitSatellites(x, false)
  reportFencingDue(x)
  reviewActivations(x)
}

/** spec/cluster/controller/status-exchange.mu */
function endStartup(x: ControllerWork): void {
  const { state } = x
  state.waits = x.wrote(47, false)
  noteRunning(x)
}

/**
 * A partition that cannot fence does not use up the wait. Otherwise one early node would have the first quorum fence the others.
 * (spec/cluster/controller/status-exchange.mu)
 */
function noteRunning(x: ControllerWork): void {
  const { state } = x
  if (x.asked(48, state.fresh && !state.waits && actsAsQuorate(x))) {
    state.fresh = x.wrote(49, false)
  }
}

/** spec/cluster/controller/sightings.mu */
function recordMembers(x: ControllerWork): void {
  const { state } = x
  // a newcomer can start nothing on this ring
  if (!x.asked(50, state.quorate || quorumPolicyOf(state.replica.cluster.cib) === 'ignore')) return
  state.seen = x.wrote(
    51,
    merge(state.seen, mapOf<NodeId, number>(state.members.items.map(n => [n, state.ring.seq] as const))),
  )
  if (!x.asked(52, !subset(state.members, state.companions))) return // no newcomer has to be saved
  state.companions = x.wrote(53, state.members)
  state.unsavedSighting = x.wrote(54, state.ring.seq)
  x.emit(AwaitSave$({ kind: 'AwaitSave', owner: 'Controller', number: state.ring.seq }))
}

/** Sends the status report, or has it wait for the save. (spec/cluster/controller/sightings.mu) */
function reportWhenSaved(x: ControllerWork): void {
  const { state } = x
  recordMembers(x)
  state.reportAwaitsSave = x.wrote(55, mustAwaitSave(x))
  if (x.asked(56, !state.reportAwaitsSave)) {
    sendStatusReport(x)
  }
}

/** Announces a change of quorum since the report. A loss never waits. (spec/cluster/controller/sightings.mu) */
function announceQuorum(x: ControllerWork): void {
  const { state } = x
  recordMembers(x)
  state.quorumAwaitsSave = x.wrote(57, state.quorate && mustAwaitSave(x))
  if (x.asked(58, !state.quorumAwaitsSave)) {
    x.emit(Announce$({ kind: 'Announce', word: HasQuorum$({ kind: 'HasQuorum', now: state.quorate }) }))
  }
}

/** spec/cluster/controller/sightings.mu */
function keepCompanions(x: ControllerWork, along: SortedSet<NodeId>): void {
  const { state } = x
  state.companions = x.wrote(59, intersect(state.companions, along))
}

/** spec/cluster/controller/sightings.mu */
function forgetDelayedReport(x: ControllerWork): void {
  const { state } = x
  state.reportAwaitsSave = x.wrote(60, false)
  state.quorumAwaitsSave = x.wrote(61, false)
}

/** spec/cluster/controller/sightings.mu */
function mergeSightings(x: ControllerWork): void {
  const { state } = x
  state.seen = x.wrote(
    62,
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
    63,
    merge(state.seen, mapOf<NodeId, number>(state.members.items.map(n2 => [n2, state.ring.seq] as const))),
  )
  for (const n3 of without(keysOf(state.replica.cluster.hosts), state.members).items) {
    state.seen = x.wrote(
      64,
      put(
        state.seen,
        n3,
        max(
          new List<number>(state.reports.values.map(r2 => get(r2.seen, n3) ?? 0)),
          'spec/cluster/controller/sightings.mu:101:18',
        ),
      ),
    )
    state.asOf = x.wrote(
      65,
      put(
        state.asOf,
        n3,
        max(
          append(
            new List<number>(absencesOf(x, n3).items.map(a => a.seq)),
            valueAt(state.seen, n3, 'spec/cluster/controller/sightings.mu:102:61'),
          ),
          'spec/cluster/controller/sightings.mu:102:18',
        ),
      ),
    )
  }
}

/** Runs after each event. (spec/cluster/controller/sightings.mu) */
function reviewStanding(x: ControllerWork): void {
  const { state } = x
  if (!x.asked(66, state.standing !== 'Recognised')) return // it cannot change
  const absent = keepKeys(state.replica.cluster.hosts, without(ringNodesOf(state.replica.cluster), state.members))
  state.standing = x.wrote(
    67,
    !quorum(x)
      ? 'Unrecognised'
      : absent.values.every(
          h => isClean(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/sightings.mu:119:46'))
        )
          ? 'Recognised'
          : 'WhileQuorate',
  )
}

/** spec/cluster/controller/inherited.mu */
function outdateInherited(x: ControllerWork, changed: SortedSet<string>): void {
  const { state } = x
  state.inherited = x.wrote(68, mapValues(state.inherited, (was, job) => was || has(changed, job.name)))
}

/** spec/cluster/controller/inherited.mu */
function forgetInherited(x: ControllerWork, job: Job): void {
  const { state } = x
  state.inherited = x.wrote(69, dropKeys(state.inherited, only(keysOf(state.inherited), j => sameResource(j, job))))
}

/**
 * Runs the probes of resources that were removed or changed while no daemon ran. The scheduler would miss them, because it probes
 * only configured resources, with their current parameters. (spec/cluster/controller/inherited.mu)
 */
function probeInherited(x: ControllerWork): void {
  const { state } = x
  for (const [job, changed] of pairs(state.inherited)) {
    if (x.asked(70, changed || !isConfigured(job, state.replica.cluster.cib))) {
      execute(x, job, null, -1)
      outdateOwn(x, setOf<string>([job.name]))
      if (x.asked(71, state.mayBeOutdated && !isConfigured(job, state.replica.cluster.cib))) {
        recordStray(x, job)
      }
    }
  }
}

/**
 * Marks this node's history for its report, if the machine may have been isolated without a reset (see `cluster/rejoining`).
 * (spec/cluster/controller/inherited.mu)
 */
function reportSurvival(x: ControllerWork): void {
  const { state } = x
  if (x.asked(72, state.survived && tracksSurvivors(x))) {
    markOwnSurvivor(x)
  }
  state.survived = x.wrote(73, false)
  if (x.asked(74, state.resetUnproven && state.fresh && tracksSurvivors(x))) {
    markOwnProbeFirst(x, false)
    state.resetUnproven = x.wrote(75, false)
  }
}

/**
 * In maintenance no monitor would report the failure again, so the resource is probed, as after a cleanup.
 * (spec/cluster/controller/histories.mu)
 */
function clearFailCount(x: ControllerWork, host: number, name2: string): void {
  const { state } = x
  if (x.asked(
    76,
    has(
      $attempt<SortedSet<string>>(() => inMaintenanceOn(host, state.replica.cluster.cib)) ?? emptySet<string>(),
      name2,
    ),
  )) {
    applyCleanup(
      x,
      host,
      CleanupRequest$({ resource: null, node: null, alone: false, refresh: false, task: null, interval: null }),
      setOf<string>([name2]),
    )
  }
  setHostHistory(x, host, withFailuresCleared(hostHistory(x, host), name2))
  commandSatellite(x, host, ResetFailCounts$({ kind: 'ForgiveFailures', name: name2 }))
  if (x.asked(77, host === place(x))) {
    state.own = x.wrote(78, withFailuresCleared(state.own, name2))
  }
}

/** spec/cluster/controller/histories.mu */
function setFailCount(x: ControllerWork, host: number, entry: FailCountEntry): void {
  const { state } = x
  setHostHistory(x, host, withFailCountSet(hostHistory(x, host), entry))
  if (x.asked(79, host === place(x))) {
    state.own = x.wrote(80, withFailCountSet(state.own, entry))
  }
  abortTransition(x, 'an operator has set a fail count')
}

/** spec/cluster/controller/histories.mu */
function deleteHistory(x: ControllerWork, host: number, name2: string): void {
  const { state } = x
  setHostHistory(x, host, withoutHistory(hostHistory(x, host), name2))
  commandSatellite(x, host, DropHistory$({ kind: 'ForgetHistory', name: name2 }))
  if (x.asked(81, host === place(x))) {
    state.own = x.wrote(82, withoutHistory(state.own, name2))
  }
}

/** spec/cluster/controller/histories.mu */
function cleanUp(x: ControllerWork, cleanup: CleanupRequest): void {
  const { state } = x
  const names = resourcesOf(cleanup, state.replica.cluster.cib)
  const nodes = only(online(x), n => (cleanup.node ?? n) === n)
  unlockRefreshed(x, cleanup, names)
  for (const h of keepKeys(state.replica.cluster.hosts, nodes).values) {
    const before2 = hostHistory(x, h)
    applyCleanup(x, h, cleanup, names)
    if (x.asked(83, !same(hostHistory(x, h), before2))) {
      abortTransition(x, 'a resource was cleaned up')
    }
  }
}

/** spec/cluster/controller/histories.mu */
function applyCleanup(x: ControllerWork, host: number, cleanup: CleanupRequest, names: SortedSet<string> | null): void {
  const { state } = x
  if (x.asked(84, host === place(x))) {
    state.own = x.wrote(85, afterCleanup(state.own, cleanup, names))
  }
  setHostHistory(x, host, afterCleanup(hostHistory(x, host), cleanup, names))
  commandSatellite(x, host, ApplyCleanup$({ kind: 'ApplyCleanup', cleanup, names }))
}

/**
 * Has the scheduler probe these resources on the members where they count as stopped, before it starts them.
 * (spec/cluster/controller/histories.mu)
 */
function probeAgain(x: ControllerWork, names: SortedSet<string>): void {
  const { state } = x
  if (!x.asked(86, size(names) !== 0)) return // no resource is in doubt
  state.own = x.wrote(87, withStoppedInDoubt(state.own, names))
  for (const h of keepKeys(state.replica.cluster.hosts, state.members).values) {
    setHostHistory(x, h, withStoppedInDoubt(hostHistory(x, h), names))
  }
}

/**
 * Runs an operation on this node. Action -1 marks one that belongs to no transition.
 * (spec/cluster/controller/histories.mu)
 */
function execute(x: ControllerWork, job: Job, route: Route | null, action: number): void {
  const { state } = x
  state.own = x.wrote(88, withPending(x, state.own, job, route))
  forgetInherited(x, job)
  x.emit(Execute$({ kind: 'Execute', job, action }))
}

/** spec/cluster/controller/histories.mu */
function cancelMonitor(x: ControllerWork, h: number, job: Job): void {
  const { state } = x
  setHostHistory(x, h, withoutMonitor(hostHistory(x, h), job))
  commandSatellite(x, h, CancelJob$({ kind: 'CancelJob', job }))
  if (!x.asked(89, h === place(x))) return // another node cancels it
  state.own = x.wrote(90, withoutMonitor(state.own, job))
  x.emit(CancelRecurring$({ kind: 'CancelRecurring', job }))
}

/** spec/cluster/controller/histories.mu */
function markUnfenced(x: ControllerWork, h: number): void {
  const { state } = x
  setHostHistory(x, h, withUnfencedMark(withoutProbeFirst(hostHistory(x, h))))
  commandSatellite(x, h, MarkUnfenced$({ kind: 'MarkUnfenced' }))
  if (x.asked(91, h === place(x))) {
    state.own = x.wrote(92, withUnfencedMark(withoutProbeFirst(state.own)))
  }
}

/** spec/cluster/controller/histories.mu */
function markShutdown(x: ControllerWork, h: number): void {
  const { state } = x
  setHostHistory(x, h, withTransientValue(hostHistory(x, h), 'shutdown', booleanValue(true)))
  if (x.asked(93, h === place(x))) {
    state.own = x.wrote(94, withTransientValue(state.own, 'shutdown', booleanValue(true)))
  }
}

/**
 * These change only `own`. The replica follows by this node's report, or has been changed by the caller.
 * (spec/cluster/controller/histories.mu)
 */
function outdateOwn(x: ControllerWork, names: SortedSet<string>): void {
  const { state } = x
  state.own = x.wrote(95, withOutdatedParameters(state.own, names))
}

/** spec/cluster/controller/histories.mu */
function dropOwnPending(x: ControllerWork, job: Job): void {
  const { state } = x
  state.own = x.wrote(96, withoutPendingOperation(state.own, job))
}

/** spec/cluster/controller/histories.mu */
function markOwnSurvivor(x: ControllerWork): void {
  const { state } = x
  state.own = x.wrote(97, asSurvivor(state.own))
}

/** spec/cluster/controller/histories.mu */
function markOwnProbeFirst(x: ControllerWork, isDue: boolean): void {
  const { state } = x
  state.own = x.wrote(98, withProbeFirst(state.own, isDue))
}

/**
 * Records the result of an operation, finishes its step, and aborts the transition if the result is unexpected.
 * (spec/cluster/controller/results.mu)
 */
function recordResult(x: ControllerWork, from2: NodeId, job: Job, ending: AgentResult): void {
  const { self, state } = x
  const h = get(state.replica.cluster.hosts, from2)
  if (h === null) {
    if (x.asked(99, has(keysOf(state.reports), from2))) {
      amendHistory(x, from2, job, ending)
    }
  } else {
    const previous = lastAction(outcomesOf(hostHistory(x, h), job))
    setHostHistory(x, h, afterResult(x, hostHistory(x, h), job, notBackdated(x, job, ending)))
    updateRole(x, from2, job, ending)
    noteDate(x, from2, job, ending)
    const command = RunOperation$({ kind: 'Runs', host: h, job })
    const mine = get(state.index.flying, command) ?? emptySet<number>()
    const reprobe = !state.followsFallback &&
      mine.items.some(id => isReprobe(valueAt(state.steps, id, 'spec/cluster/controller/results.mu:26:76')))
    const isKnownFailure = repeatsFailedProbe(previous, ending) &&
      (reprobe || size(mine) !== 0 && isProbe(job) && isFailureWaived(state.replica.cluster.cib, job.name, job.task))
    finish(x, mine)
    if (x.asked(100, size(mine) !== 0 && !failed(job, ending) || isKnownFailure)) {
      followMigration(x, job, reprobe, get(state.routes, min(mine, 'spec/cluster/controller/results.mu:34:53')))
    }
    if (x.asked(101, reprobe && foundActive(ending.status, ending.code))) {
      setHostHistory(x, h, withOutdatedParameters(hostHistory(x, h), setOf<string>([job.name])))
      if (x.asked(102, from2 === self)) {
        outdateOwn(x, setOf<string>([job.name]))
      }
    }
    if (x.asked(103, job.task === taskPromote && failed(job, ending))) {
      noteFailedPromotion(x, from2, job.name)
    }
    if (!x.asked(104, !isKnownFailure)) return // the plan has allowed for this result
    arrange(x, replansAtResult(h, job, ending, size(mine) !== 0, hostHistory(x, h), state.steps))
    if (x.asked(105, size(mine) !== 0)) {
      arrange(x, replansAtDroppedHistory(job, hostHistory(x, h)))
    }
  }
}

/**
 * Takes the delays and the usable devices from a new plan, or from the CIB if there is none.
 * (spec/cluster/controller/fencing.mu)
 */
function prepareFencing(x: ControllerWork, planned: SchedulerState | null): void {
  const { state } = x
  state.delays = x.wrote(
    106,
    planned !== null
      ? mapOf<number, number>(planned.actions.items.filter(a => a.delay > 0).map(a => [a.host ?? 0, a.delay] as const))
      : emptyMap<number, number>(),
  )
  state.barred = x.wrote(
    107,
    given(
      place(x),
      it =>
        it === null
          ? setOf<string>(state.replica.cluster.cib.resources.items.map(r => r.name))
          : planned !== null ? barredOn(planned, it) : barredWithoutPlan(state.replica.cluster.cib, it),
    ),
  )
}

/**
 * Passes the set of required fencing to the fence scheduler if it has changed.
 * (spec/cluster/controller/fencing.mu)
 */
function requestFencing(x: ControllerWork, requests: SortedMap<NodeId, Request>): void {
  const { state } = x
  if (!x.asked(108, !same(requests, state.fencing))) return // it goes on
  state.fencing = x.wrote(109, requests)
  if (x.asked(110, size(requests) === 0)) {
    state.deadManFailed = x.wrote(111, false)
  }
  x.emit(FencingNeeded$({ kind: 'FencingNeeded', requests }))
}

/**
 * Changes of the CIB wait for the fencing of rivals, and agents may wait for such changes. So that fencing waits for no other action.
 * It only follows an unfencing (see `unfencingFirst`), and is left out where the scheduler would fence nothing, as in maintenance.
 * (spec/cluster/controller/fencing.mu)
 */
function fenceRivals(x: ControllerWork): void {
  const { state } = x
  const waiting = keepKeys(state.replica.cluster.hosts, without(rivals(x), keysOf(state.fencing)))
  // no fencing of a rival is held up
  if (!x.asked(112, size(waiting) !== 0 && (state.stale || size(state.index.fences) !== 0))) return
  if (!x.asked(113, state.dissenter === null && !state.waits && !lacksPlan(x))) return // no fencing can begin
  // the fallback will fence them
  if (!x.asked(
    114,
    $attempt<Transition>(
      () => $delegated('cluster/steps.runScheduler', runScheduler, state.replica.cluster.cib),
    ) !== null,
  )) return
  const transition = $attempt<Transition>(
    () => $delegated('cluster/steps.runScheduler', runScheduler, state.replica.cluster.cib),
  )
  if (transition !== null) {
    const actions = fencingIn(mapValues(canonicalSteps(transition), s => alter(s, { begun: true })))
    if (!x.asked(115, !includes(valuesOf(actions), 'on'))) return // an unfencing comes first
    prepareFencing(x, transition.work)
    requestFencing(
      x,
      merge(
        state.fencing,
        mapOf<NodeId, Request>(
          pairs(waiting).filter(([n, h]) => has(actions, h)).map(
            ([n, h]) => [n, requestFor(x, h, valueAt(actions, h, 'spec/cluster/controller/fencing.mu:83:49'))] as const
          ),
        ),
      ),
    )
  } else {}
}

/**
 * Passes an operator's request to the fence scheduler. The scheduler is run to find the devices that this node may not use,
 * because the current transition may be missing or aborted. (spec/cluster/controller/fencing.mu)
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
                : unmatched('spec/cluster/controller/fencing.mu:112:20'),
  )
  const request = alter(requestFor(
    x,
    valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/fencing.mu:119:7'),
    action,
  ), { delay: 0, barred: unusable, undelayed, restoring: action === 'on' })
  x.emit(FencingOrdered$({ kind: 'FencingOrdered', node, request, origin }))
}

/**
 * Records that a node has been fenced: it is down and clean, and runs no resources.
 * (spec/cluster/controller/fencing.mu)
 */
function recordFenced(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  state.fenced = x.wrote(116, without(state.fenced, setOf<NodeId>([node])))
  if (!x.asked(117, has(keysOf(state.replica.cluster.hosts), node))) return // the node is not in the CIB
  const h = valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/fencing.mu:129:13')
  const alive = has(online(x), node)
  reconsiderSatellites(x, node)
  setHostState(x, h, asFenced(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/fencing.mu:132:30')))
  if (x.asked(118, !alive)) {
    x.emit(NodesDown$({ kind: 'NodesDown', nodes: setOf<NodeId>([node]) }))
  }
  dropRoles(x, setOf<NodeId>([node]))
  unlock(
    x,
    setOf<string>(pairs(state.locks).filter(([name2, lock]) => lock.node === node).map(([name2, lock]) => name2)),
  )
  commandSatellite(x, h, Dismiss$({ kind: 'Dismiss' }))
  const over = setOf<number>(pairs(state.steps).filter(([id, s]) => s.begun && hostOf(s) === h).map(([id, s]) => id))
  if (x.asked(119, alive || size(over) === 0)) {
    abortTransition(x, 'a node was fenced unexpectedly or while it was online')
  }
  finish(x, over)
  requestFencing(x, dropKeys(state.fencing, setOf<NodeId>([node])))
  if (x.asked(120, node === self)) {
    x.emit(FencedAlive$({ kind: 'FencedAlive' }))
    x.emit(Drain$({ kind: 'Drain' }))
  }
}

/** Tells the groups with views for which nodes they must wait. (spec/cluster/controller/fencing.mu) */
function reportFencingDue(x: ControllerWork): void {
  const { state } = x
  x.emit(FencingDue$({ kind: 'FencingDue', ring: state.ring, nodes: without(awakeNodes(x), state.members) }))
}

/** Records that a node has been unfenced, and finishes that step. (spec/cluster/controller/fencing.mu) */
function recordUnfenced(x: ControllerWork, node: NodeId): void {
  const { state } = x
  // the transition does not wait for this unfencing
  if (!x.asked(
    121,
    has(keysOf(state.fencing), node) &&
      valueAt(state.fencing, node, 'spec/cluster/controller/fencing.mu:157:36').action === 'on' &&
      has(keysOf(state.replica.cluster.hosts), node),
  )) return
  const h = valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/fencing.mu:159:13')
  finish(
    x,
    setOf<number>(
      pairs(keepKeys(state.steps, state.index.fences)).filter(
        ([id, s]) => s.begun && same(s.deed, FenceNode$({ kind: 'Fences', host: h, action: 'on' }))
      ).map(([id, s]) => id),
    ),
  )
  requestFencing(x, dropKeys(state.fencing, setOf<NodeId>([node])))
  if (x.asked(122, tracksSurvivors(x) && isSurvivor(hostHistory(x, h)))) {
    abortTransition(x, 'the graph does not promote an instance again that it restarts for an unfencing')
  }
  markUnfenced(x, h)
  repeatFencings(x)
}

/**
 * A node that is alone may have been isolated by the node that it has fenced. If both then unfence themselves, both are connected. So
 * only a fencing that follows the unfencing counts. The fencer repeats one that is still in progress.
 * (spec/cluster/controller/fencing.mu)
 */
function repeatFencings(x: ControllerWork): void {
  const { state } = x
  if (!x.asked(123, size(state.fencedAlone) !== 0)) return // no fencing has preceded the unfencing
  const targets = keepKeys(state.replica.cluster.hosts, state.fencedAlone)
  for (const h of targets.values) {
    setHostState(
      x,
      h,
      asOffline(
        itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/fencing.mu:174:53'),
        false,
        List.of<History>(),
      ),
    )
  }
  state.fencedAlone = x.wrote(124, emptySet<NodeId>())
  abortTransition(x, 'a node that was fenced before this unfencing may have unfenced itself too')
}

/** spec/cluster/controller/fencing.mu */
function forgetFencedAlone(x: ControllerWork): void {
  const { state } = x
  state.fencedAlone = x.wrote(125, emptySet<NodeId>())
}

/** spec/cluster/controller/fencing.mu */
function forgetFenced(x: ControllerWork, node: NodeId): void {
  const { state } = x
  state.fenced = x.wrote(126, without(state.fenced, setOf<NodeId>([node])))
}

/** Puts those results into the replica, from which the report is made. (spec/cluster/controller/fencing.mu) */
function reportFenced(x: ControllerWork): void {
  const { self, state } = x
  for (const h of keepKeys(state.replica.cluster.hosts, state.fenced).values) {
    setHostState(
      x,
      h,
      asFenced(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/fencing.mu:191:32')),
    )
  }
  dropRoles(x, without(state.fenced, setOf<NodeId>([self])))
  state.fenced = x.wrote(127, emptySet<NodeId>())
}

/** spec/cluster/controller/fencing.mu */
function recordFailedDeadMan(x: ControllerWork): void {
  const { state } = x
  state.deadManFailed = x.wrote(128, true)
  abortTransition(x, 'the resources of a lost ticket cannot wait for the fencing')
}

/** spec/cluster/controller/fencing.mu */
function recordFailedUnfencing(x: ControllerWork): void {
  const { state } = x
  state.unfencingFailed = x.wrote(129, true)
  abortTransition(x, 'the actions that wait for probes behind an unfencing must not wait for ever')
}

/** spec/cluster/controller/migrations.mu */
function doubt(x: ControllerWork, name2: string): void {
  const { state } = x
  state.doubted = x.wrote(130, union(state.doubted, setOf<string>([name2])))
}

/** spec/cluster/controller/migrations.mu */
function doubtMigratable(x: ControllerWork, coming: Cib): void {
  const { state } = x
  state.doubted = x.wrote(131, union(union(state.doubted, migratable(state.replica.cluster.cib)), migratable(coming)))
}

/** spec/cluster/controller/migrations.mu */
function mergeDoubts(x: ControllerWork): void {
  const { state } = x
  state.doubted = x.wrote(132, emptySet<string>())
  for (const known of state.knowledge.values) {
    state.doubted = x.wrote(133, union(state.doubted, known.doubted))
  }
}

/** spec/cluster/controller/migrations.mu */
function beginMigrations(x: ControllerWork, plan: TransitionPlan): void {
  const { state } = x
  const work = plan.transition.work
  state.doubted = x.wrote(134, plan.doubted)
  state.exposed = x.wrote(135, size(state.doubted) !== 0 && hasUnfenced(plan.graph, work))
  state.routes = x.wrote(136, routesOf(state.steps, work))
}

/** Only a plan probes for the arrival of a migration. (spec/cluster/controller/migrations.mu) */
function suspendMigrations(x: ControllerWork): void {
  const { state } = x
  state.exposed = x.wrote(137, size(state.doubted) !== 0)
  state.routes = x.wrote(138, emptyMap<number, Route>())
}

/**
 * After a successful operation: protects the rest of a migration from an abort, and removes a resource from `doubted` once
 * its migrations or repeated probes are complete. (spec/cluster/controller/migrations.mu)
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
            h => itemAt(nodes, h, 'spec/cluster/controller/migrations.mu:48:83').name === route.source
          ),
        ),
      ),
    )
    protectSteps(
      x,
      union(
        next,
        setOf<number>(
          pairs(keepKeys(state.steps, withPredecessors(state.steps, next))).filter(
            ([id, s]) => same(s.deed, PseudoAction$({ kind: 'Passes' }))
          ).map(([id, s]) => id),
        ),
      ),
    )
  } else {}
  if (!x.asked(139, reprobe || job.task === taskMigrateFrom)) return // the result proves nothing about other nodes
  const names = setOf<string>([job.name])
  // another node or instance is still in doubt
  if (!x.asked(
    140,
    !pairs(state.steps).some(
      ([id2, s2]) => concerns(s2, names) && (isReprobe(s2) || !reprobe && has(keysOf(state.routes), id2))
    ),
  )) return
  if (x.asked(141, !state.stale)) {
    state.doubted = x.wrote(142, without(state.doubted, names))
  }
}

/**
 * Starts or stops tracking whether the resources that depend on a ticket have stopped. `leaving`: it is revoked or on standby.
 * (spec/cluster/controller/vacancy.mu)
 */
function trackTicketStop(x: ControllerWork, ticket: string, leaving: boolean): void {
  const { state } = x
  if (!x.asked(143, leaving !== has(keysOf(state.vacant), ticket))) return // the value is unchanged
  state.vacant = x.wrote(
    144,
    leaving
      ? merge(state.vacant, mapOf<string, boolean>([[ticket, false]]))
      : dropKeys(state.vacant, setOf<string>([ticket])),
  )
  abortTransition(x, 'a ticket was granted, revoked or put on standby')
}

/** spec/cluster/controller/vacancy.mu */
function reviewVacancies(x: ControllerWork, plan: TransitionPlan, urgent: boolean): void {
  const { state } = x
  const work = plan.transition.work
  for (const [ticket, done2] of pairs(state.vacant)) {
    state.vacant = x.wrote(
      145,
      put(state.vacant, ticket, !urgent && isVacated(work, plan.graph, ticket) && !isHeldByDeleted(work, ticket)),
    )
    if (x.asked(146, valueAt(state.vacant, ticket, 'spec/cluster/controller/vacancy.mu:25:10'))) {
      const result = confirmsVacancy(x, ticket)
      state.vacant = x.wrote(147, put(state.vacant, ticket, result))
    }
    if (x.asked(148, valueAt(state.vacant, ticket, 'spec/cluster/controller/vacancy.mu:26:10') && !done2)) {
      x.emit(TicketStopped$({ kind: 'TicketStopped', ticket }))
    }
  }
}

/** Only a plan shows that a ticket can be handed over. (spec/cluster/controller/vacancy.mu) */
function doubtVacancies(x: ControllerWork): void {
  const { state } = x
  state.vacant = x.wrote(
    149,
    mapOf<string, boolean>(keysOf(state.vacant).items.map(ticket => [ticket, false] as const)),
  )
}

/** spec/cluster/controller/reboots.mu */
function answerReboot(x: ControllerWork, node: NodeId, fencer: NodeId): void {
  const { self, state } = x
  if (x.asked(150, node === self)) {
    x.emit(Announce$({ kind: 'Announce', word: StillRunning$({ kind: 'StillRunning', ring: state.ring, fencer }) }))
  }
}

/** spec/cluster/controller/reboots.mu */
function endReboot(x: ControllerWork, node: NodeId, fencer: NodeId): void {
  const { state } = x
  if (x.asked(151, has(nodesBeingRebooted(state.reports), node))) {
    abortTransition(x, 'a member may run resources again')
  }
  amendRebooting(x, fencer, node)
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
 * Parameters that depend on the time count as changed, so each node compares them with those that its resources run with.
 * (spec/cluster/controller/requests.mu)
 */
function reconfigure(x: ControllerWork, cluster: Cluster, edited: SortedSet<string>): void {
  const { state } = x
  const before2 = state.replica.cluster.cib
  const changed = union(union(edited, datedParameters(before2)), datedParameters(cluster.cib))
  configureOfController(x, cluster, changed)
  if (x.asked(152, !state.quorate)) {
    recordMembers(x)
  }
  if (!x.asked(153, state.phase === 'Acting')) return // the configuration changes only while the controller acts
  keepRoles(x, union(keysOf(cluster.hosts), state.members))
  reconcileRoles(x, keysOf(cluster.hosts))
  probeAgain(
    x,
    $attempt<SortedSet<string>>(() => inactiveAndManagedAgain(before2, state.replica.cluster.cib)) ??
      setOf<string>(before2.resources.items.map(r => r.name)),
  )
  for (const [n, h] of pairs(keepKeys(cluster.hosts, keysOf(state.reports)))) {
    for (const job of only(
      valueAt(state.reports, n, 'spec/cluster/controller/requests.mu:114:31').unprobed,
      j => has(changed, j.name) || !isConfigured(j, cluster.cib),
    ).items) {
      noteProbed(x, h, job)
      setHostHistory(
        x,
        h,
        withOutdatedParameters(withPendingOperation(hostHistory(x, h), job), setOf<string>([job.name])),
      )
    }
  }
  probeInherited(x)
  awaitSatellites(x, size(changed) !== 0)
  reportFencingDue(x)
  afterEvent(x)
}

/**
 * Installs a new configuration, and carries the status over. Nodes may have been added or removed, so host indices may change.
 * (spec/cluster/controller/requests.mu)
 */
function configureOfController(x: ControllerWork, given2: Cluster, changed: SortedSet<string>): void {
  const { self, state } = x
  outdateOwn(x, changed)
  outdateInherited(x, changed)
  const before2 = state.replica.cluster
  let cib: Cib = alter(given2.cib, {
    now: before2.cib.now,
    quorate: before2.cib.quorate,
    panics: before2.cib.panics,
    tickets: before2.cib.tickets,
  })
  for (const [n, h] of pairs(given2.hosts)) {
    if (x.asked(
      154,
      has(keysOf(before2.hosts), n) &&
        !isRenumbered(x, n, itemAt(cib.nodes, h, 'spec/cluster/controller/requests.mu:146:58').name),
    )) {
      const old = itemAt(
        before2.cib.nodes,
        valueAt(before2.hosts, n, 'spec/cluster/controller/requests.mu:147:36'),
        'spec/cluster/controller/requests.mu:147:19',
      )
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          withNodeHistory(
            alter(itemAt(cib.nodes, h, 'spec/cluster/controller/requests.mu:149:11'), { peer: old.peer }),
            withOutdatedParameters(nodeHistoryOf(old), changed),
          ),
          'spec/cluster/controller/requests.mu:148:9',
        ),
      })
    } else if (x.asked(155, has(keysOf(state.reports), n))) {
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          asOnline(
            itemAt(cib.nodes, h, 'spec/cluster/controller/requests.mu:153:34'),
            valueAt(state.reports, n, 'spec/cluster/controller/requests.mu:153:48').own,
          ),
          'spec/cluster/controller/requests.mu:153:9',
        ),
      })
    }
  }
  cib = alter(cib, { coordinator: get(given2.hosts, first(state.members) ?? self) })
  if (x.asked(156, !same(given2.hosts, before2.hosts))) {
    replaceSteps(
      x,
      withHostsRemapped(
        state.steps,
        mapOf<number, number>(
          pairs(keepKeys(before2.hosts, keysOf(given2.hosts))).map(
            ([n2, h2]) => [h2, valueAt(given2.hosts, n2, 'spec/cluster/controller/requests.mu:158:50')] as const
          ),
        ),
      ),
    )
  }
  abortTransition(x, 'the configuration has changed')
  resumePromotions(x)
  setCluster(x, alter(given2, { cib }))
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
  if (!x.asked(157, size(satellites) !== 0 || size(state.remotes) !== 0)) return // the cluster has no satellites
  const cib = state.replica.cluster.cib
  state.remotes = x.wrote(
    158,
    mapOf<number, NodeId>(pairs(keepKeys(state.replica.cluster.hosts, satellites)).map(([n, h]) => [h, n] as const)),
  )
  state.held = x.wrote(159, true)
  x.emit(SatellitesExpected$({
    kind: 'Expecting',
    satellites,
    unclean: setOf<NodeId>(
      pairs(state.remotes).filter(
        ([h2, n2]) => !isClean(itemAt(cib.nodes, h2, 'spec/cluster/controller/satellites.mu:42:58'))
      ).map(([h2, n2]) => n2),
    ),
    acting: actsAsQuorate(x),
    wait: int(
      Math.max(0, durationValue(settings(x), 'satellite-grace', 20000)) * 1,
      'spec/cluster/controller/satellites.mu:44:13',
    ),
    redefined,
  }))
}

/**
 * A ring node is about to count as fenced. If it was a rival, the missing satellites get a new grace period. No parent has served them
 * meanwhile. They accept a parent from a later ring at once, whereas they notice the silence of theirs only after a while.
 * (spec/cluster/controller/satellites.mu)
 */
function reconsiderSatellites(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  if (!x.asked(160, size(state.remotes) !== 0)) return // the cluster has no satellites
  const cluster = state.replica.cluster
  // it was no rival
  if (!x.asked(
    161,
    has(union(rivals(x), presumedRivals(state.hasPreviousRelease, cluster)), node) &&
      !isClean(
        itemAt(
          cluster.cib.nodes,
          valueAt(cluster.hosts, node, 'spec/cluster/controller/satellites.mu:61:41'),
          'spec/cluster/controller/satellites.mu:61:23',
        ),
      ),
  )) return
  const missing = without(
    without(
      setOf<NodeId>(
        pairs(state.remotes).filter(
          ([h, n]) => !isClean(itemAt(cluster.cib.nodes, h, 'spec/cluster/controller/satellites.mu:63:61'))
        ).map(([h, n]) => n),
      ),
      online(x),
    ),
    keysOf(state.fencing),
  )
  if (!x.asked(162, size(missing) !== 0)) return // no satellite waits for its fencing
  state.held = x.wrote(163, true)
  x.emit(GraceRenewed$({ kind: 'GraceRenewed', satellites: missing }))
  if (x.asked(164, self === min(state.members, 'spec/cluster/controller/satellites.mu:67:16'))) {
    x.emit(RenewRing$({ kind: 'RenewRing' }))
  }
}

/** Sends a command to a host if it is a satellite. (spec/cluster/controller/satellites.mu) */
function commandSatellite(x: ControllerWork, host: number, directive: Directive): void {
  const { state } = x
  if (x.asked(165, has(state.remotes, host))) {
    x.emit(CommandSatellite$({
      kind: 'Directed',
      node: valueAt(state.remotes, host, 'spec/cluster/controller/satellites.mu:72:54'),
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
    if (x.asked(166, node === self)) {
      x.emit(Drain$({ kind: 'Drain' }))
    }
  } else {
    markShutdown(x, h)
    abortTransition(x, 'a node has asked to shut down')
    if (!x.asked(167, node === self)) return // another node shuts down
    x.arm(escalation, delay(patience(x), 'spec/cluster/controller/shutdown.mu:42:9'))
  }
}

/**
 * The step `ShutDownNode`. While a migration may still arrive, the node cannot claim to run nothing. It then leaves uncleanly, and
 * will be fenced. (spec/cluster/controller/shutdown.mu)
 */
function completeShutdown(x: ControllerWork, h: number): void {
  const { self, state } = x
  if (x.asked(168, state.exposed)) {
    if (!x.asked(169, h === place(x))) return // another node leaves
    x.emit(ShutdownEscalated$({ kind: 'ShutdownEscalated' }))
    x.emit(Drain$({ kind: 'Drain' }))
    return
  }
  setHostState(
    x,
    h,
    asShutDown(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/shutdown.mu:73:32')),
  )
  commandSatellite(x, h, Dismiss$({ kind: 'Dismiss' }))
  if (!x.asked(170, h === place(x))) return // another node leaves
  state.released = x.wrote(171, true)
  x.emit(Departing$({
    kind: 'Departing',
    vacant: size(activeIn(state.own)) === 0 &&
      size(state.inherited) === 0 &&
      size(holdersAmong(x, setOf<NodeId>([self]))) === 0,
  }))
  x.emit(SubmitRequest$({ kind: 'Ask', id: shutdownBarrierId, order: Barrier$({ kind: 'Barrier' }) }))
}

/** spec/cluster/controller/time.mu */
function adoptCarryover(x: ControllerWork): void {
  const { state } = x
  const adopted = valueAt(state.knowledge, senior(x), 'spec/cluster/controller/time.mu:52:19').carryover
  state.time = x.wrote(172, adopted.time)
  state.locks = x.wrote(173, adopted.locks)
  setCluster(x, state.replica.cluster)
  awaitTime(x, state.replica.cluster.cib)
}

/** `cib` is, or is about to become, the configuration. (spec/cluster/controller/time.mu) */
function awaitTime(x: ControllerWork, cib: Cib): void {
  const { state } = x
  // nothing depends on the time
  if (!x.asked(174, state.phase === 'Acting' && (calendarOf(cib) !== null || size(state.locks) !== 0))) return
  state.awaitingTime = x.wrote(175, calendarOf(cib) !== null)
  requestReading(x)
}

/** spec/cluster/controller/time.mu */
function requestReading(x: ControllerWork): void {
  const { self } = x
  if (x.asked(176, self === senior(x))) {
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
  state.time = x.wrote(177, now)
  state.awaitingTime = x.wrote(178, false)
  state.locks = x.wrote(179, datedAt(state.locks, now.utc))
  unlock(x, expiredAt(state.replica.cluster.cib, state.locks, now.utc))
  if (x.asked(180, isOutdatedAt(state.replica.cluster.cib, now))) {
    reconfigure(x, state.replica.cluster, emptySet<string>())
  }
}

/** spec/cluster/controller/time.mu */
function tick(x: ControllerWork, now: number): void {
  const { state } = x
  if (x.asked(
    181,
    size(state.index.flying) === 0 && (lacksPlan(x) || isRecheckDue(state.replica.cluster.cib, now)) ||
      isExpiryDue(x, now),
  )) {
    abortTransition(x, 'time has advanced')
    resumePromotions(x)
  }
  takeBackDates(x, now)
  setSeconds(x, now)
}

/** Takes the locks and the next expiry from a new plan. (spec/cluster/controller/time.mu) */
function followTimesOf(x: ControllerWork, plan: TransitionPlan, urgent: boolean): void {
  const { state } = x
  state.locks = x.wrote(182, plan.locks)
  if (x.asked(183, !urgent && state.locks.values.some(lock => lock.since === null))) {
    requestReading(x)
  }
  state.nextExpiry = x.wrote(184, nextExpiryIn(plan.transition.work))
}

/** spec/cluster/controller/time.mu */
function forgetExpiry(x: ControllerWork): void {
  const { state } = x
  state.nextExpiry = x.wrote(185, null)
}

/** Takes the date of a result into account, once the history has it. (spec/cluster/controller/time.mu) */
function noteDate(x: ControllerWork, node: NodeId, job: Job, ending: AgentResult): void {
  const { state } = x
  const now = state.replica.cluster.cib.now
  if (x.asked(186, keepsTime(x, node))) {
    setSeconds(x, Math.max(now, ending.at))
  }
  if (!x.asked(187, failed(job, ending) && ending.at < now)) return // the result has kept its date
  const history = hostHistory(x, valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/time.mu:138:31'))
  state.postdated = x.wrote(
    188,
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
    const h = valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/time.mu:147:15')
    for (const [date, reported] of pairs(dates)) {
      const corrected = Math.max(reported, now)
      if (x.asked(189, corrected < date)) {
        setHostHistory(x, h, withFailuresRedated(hostHistory(x, h), date, corrected))
        state.postdated = x.wrote(
          190,
          put(
            state.postdated,
            node,
            merge(
              dropKeys(valueAt(state.postdated, node, 'spec/cluster/controller/time.mu:152:30'), setOf<number>([date])),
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
function releaseLock(x: ControllerWork, name2: string): void {
  const { state } = x
  if (x.asked(191, has(state.locks, name2))) {
    state.locks = x.wrote(192, dropKeys(state.locks, setOf<string>([name2])))
  }
}

/** spec/cluster/controller/time.mu */
function unlock(x: ControllerWork, names: SortedSet<string>): void {
  const { state } = x
  if (!x.asked(193, size(names) !== 0)) return // no lock ends
  state.locks = x.wrote(194, dropKeys(state.locks, names))
  abortTransition(x, 'a shutdown lock has ended')
}

/** As with `crm_resource --refresh`, a node that is offline has to be named. (spec/cluster/controller/time.mu) */
function unlockRefreshed(x: ControllerWork, cleanup: CleanupRequest, names: SortedSet<string> | null): void {
  const { state } = x
  if (!x.asked(195, size(state.locks) !== 0)) return // no resource is locked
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
      state.partial = x.wrote(196, true)
    } else {
      const { seconds } = replan
      if (x.asked(
        197,
        self === min(state.members, 'spec/cluster/controller/replanning.mu:23:52') && !has(state.armed, replanPause),
      )) {
        x.arm(
          replanPause,
          delay(
            int(seconds * 1000, 'spec/cluster/controller/replanning.mu:24:31'),
            'spec/cluster/controller/replanning.mu:24:11',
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
  state.partial = x.wrote(198, false)
  const continues = size(state.pausedPromotions) !== 0 &&
    replans.items.some(replan => replan.kind === 'ReplanAfterPause')
  if (x.asked(199, has(state.armed, replanPause) && !continues)) {
    x.cancel(replanPause)
  }
  arrange(x, replans)
}

/** spec/cluster/controller/replanning.mu */
function noteFailedPromotion(x: ControllerWork, node: NodeId, name2: string): void {
  const { state } = x
  // the promotion is repeated at once
  if (!x.asked(
    200,
    pauseOn(
      itemAt(
        state.replica.cluster.cib.nodes,
        valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/replanning.mu:39:44'),
        'spec/cluster/controller/replanning.mu:39:18',
      ),
      name2,
    ) >
      0,
  )) return
  state.pausedPromotions = x.wrote(
    201,
    put(
      state.pausedPromotions,
      name2,
      union(get(state.pausedPromotions, name2) ?? emptySet<NodeId>(), setOf<NodeId>([node])),
    ),
  )
}

/** spec/cluster/controller/replanning.mu */
function resumePromotions(x: ControllerWork): void {
  const { state } = x
  state.pausedPromotions = x.wrote(202, emptyMap<string, SortedSet<NodeId>>())
}

/** spec/cluster/controller/replanning.mu */
function endPause(x: ControllerWork): void {
  resumePromotions(x)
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
              'spec/cluster/controller/activation.mu:50:57',
            ).name ===
              route.target
          ).map(([n, h]) => n),
        ),
        'spec/cluster/controller/activation.mu:50:9',
      )
    : node
  if (x.asked(203, isActivation(job) && awaitsRenewal(x, job))) {
    if (id !== null) {
      dropStep(x, id)
    } else {}
    return false
  }
  const refusal = isActivation(job) ? refusalOf(gateView(x), node, job, target) : null
  if (refusal !== null) {
    x.emit(ActivationRefused$({ kind: 'ActivationRefused', node, job, refusal }))
    if (id !== null) {
      dropRefused(x, id, RefusedAction$({ node, job, refusal }))
    } else {}
    return false
  } else {}
  state.memory = x.wrote(204, rememberOperation(state.memory, state.replica.cluster, job, target))
  raiseRole(x, node, job, target)
  return true
}

/** Drops the step of an unfencing that the gate refuses. (spec/cluster/controller/activation.mu) */
function guardUnfencing(x: ControllerWork, host: number, id: number): void {
  const node = nodeAt(x, host)
  // nothing has to be stopped there first
  if (!x.asked(205, stopDueBeforeUnfencing(gateView(x), node) !== null)) return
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
 * Removes a step and those that wait for it. The rest of the transition continues.
 * (spec/cluster/controller/activation.mu)
 */
function dropStep(x: ControllerWork, id: number): void {
  const { state } = x
  replaceSteps(
    x,
    dropKeys(
      state.steps,
      only(
        withSuccessors(state.steps, setOf<number>([id])),
        other => other === id || !valueAt(state.steps, other, 'spec/cluster/controller/activation.mu:87:91').begun,
      ),
    ),
  )
}

/** spec/cluster/controller/activation.mu */
function dropRefused(x: ControllerWork, id: number, action: RefusedAction): void {
  const { state } = x
  state.refusals = x.wrote(206, append(state.refusals, action))
  dropStep(x, id)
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
    207,
    isRetry ? int(state.retriesAfterRefusal + 1, 'spec/cluster/controller/activation.mu:99:44') : 0,
  )
  state.refusals = x.wrote(208, List.of<RefusedAction>())
}

/** spec/cluster/controller/activation.mu */
function keepMemory(x: ControllerWork, now: GateMemory): void {
  const { state } = x
  state.memory = x.wrote(209, now)
}

/** spec/cluster/controller/activation.mu */
function rememberErased(x: ControllerWork, name2: string, h: number): void {
  const { state } = x
  state.memory = x.wrote(
    210,
    alter(state.memory, {
      erased: put(
        state.memory.erased,
        name2,
        union(get(state.memory.erased, name2) ?? emptySet<NodeId>(), setOf<NodeId>([nodeAt(x, h)])),
      ),
    }),
  )
}

/** spec/cluster/controller/activation.mu */
function rememberMigrations(x: ControllerWork, cib: Cib): void {
  const { state } = x
  state.memory = x.wrote(211, rememberDoubts(state.memory, cib, state.doubted, state.members))
}

/** spec/cluster/controller/activation.mu */
function setNeverQuorate(x: ControllerWork, nodes: SortedSet<NodeId>): void {
  const { state } = x
  state.neverQuorate = x.wrote(212, nodes)
}

/** spec/cluster/controller/activation.mu */
function noteQuorum(x: ControllerWork): void {
  const { state } = x
  state.hadQuorum = x.wrote(213, true)
  state.neverQuorate = x.wrote(214, emptySet<NodeId>())
}

/**
 * Begins an action as if the scheduler had put it at this point of its graph.
 * (spec/cluster/controller/activation.mu)
 */
function takeProposal(x: ControllerWork, node: NodeId, job: Job): void {
  const { config, state } = x
  // it is no proposal of the checks
  if (!x.asked(215, config.takesProposals && has(state.replica.cluster.hosts, node))) return
  // no step of the scheduler could begin
  if (!x.asked(216, !state.held && !lacksPlan(x) && state.dissenter === null)) return
  beginOperation(
    x,
    valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/activation.mu:121:20'),
    job,
    null,
  )
}

/** spec/cluster/controller/withdrawals.mu */
function forgetLapses(x: ControllerWork, tickets: SortedSet<string>): void {
  const { state } = x
  state.lapsed = x.wrote(217, without(state.lapsed, tickets))
}

/**
 * Whether this node holds back an action that the gate has just admitted, on itself or on a satellite.
 * (spec/cluster/controller/withdrawals.mu)
 */
function withholds(x: ControllerWork, h: number, job: Job): boolean {
  const { state } = x
  const knowsMore = !state.quorate || size(state.lapsed) !== 0
  const isWithheld = knowsMore &&
    isWithdrawable(job.task) &&
    (h === place(x) || has(state.remotes, h)) &&
    hasLostRight(x, job)
  if (x.asked(218, isWithheld)) {
    x.emit(RenewRing$({ kind: 'RenewRing' }))
  }
  return isWithheld
}

/** Runs when a right may have ended. (spec/cluster/controller/withdrawals.mu) */
function reviewActivations(x: ControllerWork): void {
  const { state } = x
  const instances = pendingWithoutRight(x, state.own)
  if (x.asked(219, size(instances) !== 0)) {
    x.emit(WithdrawActivations$({ kind: 'WithdrawActivations', instances }))
  }
  if (!x.asked(220, state.phase === 'Acting')) return // the sessions of the satellites have ended
  if (x.asked(
    221,
    keysOf(state.remotes).items.some(
      h => isOnline(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/withdrawals.mu:72:44')) &&
        size(pendingWithoutRight(x, hostHistory(x, h))) !== 0
    ),
  )) {
    x.emit(RenewRing$({ kind: 'RenewRing' }))
  }
}

/** `target` is as in `refusalOf`. (spec/cluster/controller/roles.mu) */
function raiseRole(x: ControllerWork, node: NodeId, job: Job, target: NodeId): void {
  const { state } = x
  if (!x.asked(222, job.class !== 'stonith' && cancelsMonitors(job))) return // the operation changes no role
  const i = instanceIn(job)
  const mayArrive = has(get(state.memory.unverified, job.name) ?? emptySet<Slot>(), Slot$({ node, number: job.number }))
  state.roles = x.wrote(
    223,
    setRecord(state.roles, node, i, afterBeginning(recordOf(state.roles, node, i), job.task, mayArrive)),
  )
  if (x.asked(224, target !== node)) {
    state.roles = x.wrote(225, setRecord(state.roles, target, i, expectingArrival(recordOf(state.roles, target, i))))
  }
}

/** spec/cluster/controller/roles.mu */
function updateRole(x: ControllerWork, node: NodeId, job: Job, ending: AgentResult): void {
  const { state } = x
  const h = valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/roles.mu:40:13')
  // the result changes no role
  if (!x.asked(
    226,
    isOnline(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/roles.mu:41:19')) &&
      job.class !== 'stonith',
  )) return
  const result = outcome(job, ending.status, ending.code, ending.at, false)
  const before2 = recordOf(state.roles, node, instanceIn(job))
  state.roles = x.wrote(
    227,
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
      if (x.asked(228, history.class !== 'stonith')) {
        const i = instanceOf(history)
        state.roles = x.wrote(
          229,
          setRecord(
            state.roles,
            n,
            i,
            afterHistory(
              recordOf(state.roles, n, i),
              history,
              cib,
              isOnline(itemAt(cib.nodes, h, 'spec/cluster/controller/roles.mu:59:93')),
            ),
          ),
        )
      }
    }
  }
}

/** A fenced node runs nothing. (spec/cluster/controller/roles.mu) */
function dropRoles(x: ControllerWork, nodes: SortedSet<NodeId>): void {
  const { state } = x
  state.roles = x.wrote(230, dropKeys(state.roles, nodes))
}

/** spec/cluster/controller/roles.mu */
function keepRoles(x: ControllerWork, nodes: SortedSet<NodeId>): void {
  const { state } = x
  state.roles = x.wrote(231, keepKeys(state.roles, nodes))
}

/** spec/cluster/controller/roles.mu */
function doubtOwnRoles(x: ControllerWork): void {
  const { state } = x
  state.mayHaveForgotten = x.wrote(232, true)
}

/** spec/cluster/controller/roles.mu */
function mergeRoles(x: ControllerWork): void {
  const { self, state } = x
  const reported = mapValues(state.knowledge, known => known.roles)
  const merged = merge(
    mapOf<NodeId, SortedMap<Instance, RoleRecord>>(
      state.members.items.map(n => [n, rolesOfMember(reported, n, state.doubted)] as const),
    ),
    mapOf<NodeId, SortedMap<Instance, RoleRecord>>(
      without(keysOf(state.replica.cluster.hosts), state.members).items.map(
        n2 => [
          n2,
          rolesOfAbsent(
            reported,
            n2,
            mapOf<NodeId, Absence>(
              pairs(state.reports).filter(([sender, r]) => has(r.absences, n2)).map(
                ([sender, r]) => [sender, valueAt(r.absences, n2, 'spec/cluster/controller/roles.mu:77:51')] as const
              ),
            ),
          ),
        ] as const
      ),
    ),
  )
  state.roles = x.wrote(233, keepPairs(merged, (n3, records) => size(records) !== 0))
  if (x.asked(
    234,
    subset(ringNodesOf(state.replica.cluster), state.members) ||
      dropKeys(state.reports, setOf<NodeId>([self])).values.some(r2 => !r2.fresh),
  )) {
    state.mayHaveForgotten = x.wrote(235, false)
  }
  reconcileRoles(x, keysOf(state.replica.cluster.hosts))
}

/** spec/cluster/controller/roles.mu */
function confirmRole(x: ControllerWork, confirmation: RoleConfirmation, origin: NodeId): void {
  const { state } = x
  if (!x.asked(236, has(state.replica.cluster.hosts, confirmation.node))) return // the gate has no such record
  const objection = objectionTo(confirmation, state.roles, state.replica.cluster)
  const instances = objection === null
    ? instancesLoweredBy(confirmation, state.roles, state.replica.cluster)
    : emptySet<Instance>()
  x.emit(ConfirmationDecided$({ kind: 'ConfirmationDecided', confirmation, instances, objection, origin }))
  if (!x.asked(237, size(instances) !== 0)) return // no role is lowered
  state.roles = x.wrote(238, applyConfirmation(state.roles, confirmation, state.replica.cluster))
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
  state.deletions = x.wrote(239, withLaterSuccessors(state.deletions, before2, state.replica.cluster.cib))
  state.deletions = x.wrote(240, union(state.deletions, deletionsBetween(before2, state.replica.cluster.cib, changed)))
  shareDeletions(x)
}

/**
 * A daemon has inherited a resource that its CIB lacks, and its disk may have missed the change that added it.
 * (spec/cluster/controller/deletions.mu)
 */
function recordStray(x: ControllerWork, job: Job): void {
  const { state } = x
  // its deletion is on record
  if (!x.asked(241, !state.deletions.items.some(one => has(one.operations, job.name)))) return
  state.deletions = x.wrote(242, union(state.deletions, deletionOfStray(job, state.replica.cluster.cib)))
}

/** spec/cluster/controller/deletions.mu */
function addDeletions(x: ControllerWork, known: SortedSet<Deletion>): void {
  const { state } = x
  if (x.asked(243, size(known) !== 0)) {
    state.deletions = x.wrote(244, union(state.deletions, known))
  }
}

/**
 * Puts the records into the replica, where the planner and the status find them.
 * (spec/cluster/controller/deletions.mu)
 */
function shareDeletions(x: ControllerWork): void {
  const { state } = x
  state.deletions = x.wrote(245, stillDeleted(state.deletions, state.replica.cluster.cib))
  setDeletions(x, state.deletions)
}

/** spec/cluster/controller/deletions.mu */
function forgetFinishedDeletions(x: ControllerWork): void {
  const { state } = x
  if (!x.asked(246, size(state.deletions) !== 0)) return // no deletion is in progress
  // a member counts as down, and is about to leave
  if (!x.asked(
    247,
    !keepKeys(state.replica.cluster.hosts, state.members).values.some(
      h => isClean(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/deletions.mu:42:62'))
    ),
  )) return
  let unprobed: SortedSet<string> = emptySet<string>()
  for (const report of state.reports.values) {
    unprobed = union(unprobed, setOf<string>(report.unprobed.items.map(job => job.name)))
  }
  state.deletions = x.wrote(248, unfinished(state.deletions, state.replica.cluster.cib, unprobed))
  shareDeletions(x)
}

/**
 * The fallback must differ from a plan with the same steps, because the members would go on differently. A marker sees to that.
 * (spec/cluster/controller/plan-digests.mu)
 */
function sendDigest(x: ControllerWork, planned: SortedMap<number, Step>, isFallback: boolean): void {
  const { config, self, state } = x
  if (!x.asked(249, config.comparesPlans && size(state.members) > 1)) return // no member would compare it
  let compared: SortedMap<number, DigestedStep> = mapValues(
    planned,
    s => DigestedStep$({ command: s.deed, after: s.after }),
  )
  if (x.asked(250, isFallback)) {
    compared = put(
      compared,
      -1,
      DigestedStep$({ command: PseudoAction$({ kind: 'Passes' }), after: emptySet<number>() }),
    )
  }
  const digest = digestOfPlan(compared)
  state.expectedDigests = x.wrote(
    251,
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
  if (!x.asked(252, from2 !== self && state.dissenter === null)) return // there is nothing to learn from it
  if (x.asked(253, first(get(state.expectedDigests, from2) ?? List.of<string>()) === digest)) {
    state.expectedDigests = x.wrote(
      254,
      put(
        state.expectedDigests,
        from2,
        drop(valueAt(state.expectedDigests, from2, 'spec/cluster/controller/plan-digests.mu:41:37'), 1),
      ),
    )
  } else {
    state.dissenter = x.wrote(255, from2)
    abortTransition(x, 'the members have computed different plans')
    x.emit(PlansDiffer$({ kind: 'PlansDiffer', node: from2 }))
    x.arm(ringRenewal, delay(renewalDelay, 'spec/cluster/controller/plan-digests.mu:46:7'))
  }
}

/** The plan to execute, unless the fallback applies. (spec/cluster/controller/failed-plans.mu) */
function tryToPlan(x: ControllerWork, input2: PlanInput): TransitionPlan | null {
  const { self, state } = x
  if (x.asked(256, size(state.unableToPlan) !== 0 && !has(state.unableToPlan, self))) {
    return null
  }
  if (x.asked(257, has(state.armed, planPause))) {
    state.planFailed = x.wrote(258, true)
    return null
  }
  const it = $attempt<PlanOutcome>(
    () => Computed$({ kind: 'Computed', plan: $delegated('cluster/planner.planTransition', planTransition, input2) }),
    { variant: 'Thrown', field: 'error' },
  )
  if (it.kind === 'Thrown') {
    const { error } = it
    noteFailedPlan(x, error)
  } else {
    const { plan } = it
    if (x.asked(259, has(state.unableToPlan, self))) {
      x.emit(Announce$({ kind: 'Announce', word: CanPlan$({ kind: 'CanPlan', ring: state.ring, able: true }) }))
    }
    state.planFailed = x.wrote(260, false)
    if (x.asked(261, size(state.unableToPlan) === 0)) {
      return plan
    }
  }
  return null
}

/** spec/cluster/controller/failed-plans.mu */
function noteFailedPlan(x: ControllerWork, error: string): void {
  const { state } = x
  state.planFailed = x.wrote(262, true)
  x.emit(PlanFailed$({ kind: 'PlanFailed', error }))
}

/** spec/cluster/controller/failed-plans.mu */
function noteFallback(x: ControllerWork, isFallback: boolean): void {
  const { state } = x
  state.followsFallback = x.wrote(263, isFallback)
}

/** spec/cluster/controller/failed-plans.mu */
function forgetPlanners(x: ControllerWork): void {
  const { state } = x
  state.unableToPlan = x.wrote(264, emptySet<NodeId>())
}

/** spec/cluster/controller/failed-plans.mu */
function notePlanner(x: ControllerWork, node: NodeId, able: boolean): void {
  const { state } = x
  state.unableToPlan = x.wrote(
    265,
    able ? without(state.unableToPlan, setOf<NodeId>([node])) : union(state.unableToPlan, setOf<NodeId>([node])),
  )
  if (x.asked(266, state.phase === 'Acting')) {
    abortTransition(x, 'a member can plan again')
  }
}

/** spec/cluster/controller/failed-plans.mu */
function beginFallback(x: ControllerWork, input2: PlanInput): void {
  const { state } = x
  beginSteps(x, fallbackSteps(input2), true)
  suspendMigrations(x)
  doubtVacancies(x)
  forgetExpiry(x)
  rearrange(x, List.of<Replan>())
  if (x.asked(267, input2.urgent || state.steps.values.some(s => taskOf(s) !== ''))) {
    arrange(
      x,
      List.of<Replan>(ReplanAfterActions$({ kind: 'ReplanAfterActions', reason: 'the fallback is no whole plan' })),
    )
  }
  prepareFencing(x, null)
  x.emit(FallbackBegun$({
    kind: 'FallbackBegun',
    fenced: setOf<NodeId>(keepKeys(state.steps, state.index.fences).values.map(s2 => nodeAt(x, hostOf(s2) ?? 0))),
  }))
}

/** spec/cluster/controller/overdue-plans.mu */
function hurryPlan(x: ControllerWork, reason: AbandonReason): void {
  const { state } = x
  if (!x.asked(268, state.delayedPlan === 'PatientPlan')) return // no plan is delayed, or it is urgent already
  state.delayedPlan = x.wrote(269, 'UrgentPlan')
  state.abandonedFor = x.wrote(270, reason)
  if (x.asked(271, !has(state.armed, urgency))) {
    x.arm(ticketWait, delay(longestTicketWait, 'spec/cluster/controller/overdue-plans.mu:75:29'))
  }
  x.arm(urgency, delay(longestStall, 'spec/cluster/controller/overdue-plans.mu:76:5'))
  if (x.asked(272, !has(state.armed, ticketWait))) {
    abandonUrgentPlan(x)
  }
}

/** spec/cluster/controller/overdue-plans.mu */
function abandonUrgentPlan(x: ControllerWork): void {
  const { state } = x
  if (x.asked(273, state.delayedPlan === 'UrgentPlan')) {
    abandonPlan(x, 'it takes too long for a site that may have lost a ticket')
  }
}

/**
 * The runtime then repeats the step that wanted the plan. If that step ends the pause itself and plans again, it is undone again, so
 * the second pause must last for its whole time. (spec/cluster/controller/overdue-plans.mu)
 */
function abandonPlan(x: ControllerWork, why: string): void {
  const { state } = x
  if (x.asked(274, has(state.armed, planPause))) {
    state.abandonedFor = x.wrote(275, 'HungPlan')
  }
  state.delayedPlan = x.wrote(276, 'NoDelayedPlan')
  x.cancel(planWait)
  x.arm(planPause, 10000)
  noteFailedPlan(x, why)
  x.emit(AbandonPlan$({ kind: 'AbandonPlan' }))
}

/**
 * `timed`: this node times every granted lease itself, so none is in doubt. One may have been lost instead.
 * (spec/cluster/controller/overdue-plans.mu)
 */
function noteGrants(x: ControllerWork, timed: boolean): void {
  const { state } = x
  // no doubt has ended
  if (!x.asked(
    277,
    state.phase === 'Acting' && timed && has(state.armed, planPause) && state.abandonedFor === 'DoubtfulGrant',
  )) return
  state.abandonedFor = x.wrote(278, 'LostTicket')
}

/** Runs after each event. (spec/cluster/controller/overdue-plans.mu) */
function resumePlans(x: ControllerWork): void {
  const { state } = x
  // no reason has gone
  if (!x.asked(
    279,
    state.abandonedFor === 'LostTicket' && has(state.armed, planPause) && !isVacating(planInput(x)),
  )) return
  x.cancel(planPause)
  planAgain(x)
}

/**
 * The message changes no member's report. It makes all of them plan again at the same point of the order.
 * (spec/cluster/controller/overdue-plans.mu)
 */
function planAgain(x: ControllerWork): void {
  const { self, state } = x
  if (x.asked(280, state.delayedPlan !== 'UrgentPlan')) {
    state.abandonedFor = x.wrote(281, null)
  }
  if (x.asked(282, state.planFailed)) {
    x.emit(Announce$({
      kind: 'Announce',
      word: CanPlan$({ kind: 'CanPlan', ring: state.ring, able: !has(state.unableToPlan, self) }),
    }))
  }
}

/**
 * Aborts the transition: only its unabortable steps still begin, and `advance` computes the next one. `reason` documents the cause
 * at the call, and is not stored. (spec/cluster/controller/transition.mu)
 */
function abortTransition(x: ControllerWork, reason: string): void {
  const { state } = x
  state.stale = x.wrote(283, true)
  state.onlyNotified = x.wrote(284, false)
  state.restarting = x.wrote(285, emptySet<number>())
}

/** Aborts it, but still completes these steps of a restart. (spec/cluster/controller/transition.mu) */
function abortExcept(x: ControllerWork, completing: SortedSet<number>, reason: string): void {
  const { state } = x
  abortTransition(x, reason)
  state.restarting = x.wrote(286, completing)
}

/** spec/cluster/controller/transition.mu */
function protectSteps(x: ControllerWork, ids: SortedSet<number>): void {
  const { state } = x
  state.lasting = x.wrote(287, union(state.lasting, ids))
}

/** For steps that are dropped, or whose hosts have other indices. (spec/cluster/controller/transition.mu) */
function replaceSteps(x: ControllerWork, now: SortedMap<number, Step>): void {
  const { state } = x
  state.steps = x.wrote(288, now)
  state.index = x.wrote(289, indexOf(state.steps))
}

/**
 * Runs after each event in `Acting`: counts the event, and advances the transition as far as possible.
 * (spec/cluster/controller/transition.mu)
 */
function afterEvent(x: ControllerWork): void {
  const { state } = x
  countEvent(x)
  advance(x)
  if (x.asked(
    290,
    !underWay(x) && (state.partial && !awaitsOnlyFencing(x) || idle(x) && state.vacant.values.some(done2 => !done2)),
  )) {
    abortTransition(x, 'another scheduler run is due')
    advance(x)
  }
  resumePlans(x)
  fenceRivals(x)
  reviewStanding(x)
  if (x.asked(291, state.nextExpiry !== null && idle(x))) {
    requestReading(x)
  }
  if (x.asked(292, size(state.remotes) !== 0 && idle(x))) {
    x.emit(RemotesSettled$({ kind: 'RemotesSettled', nodes: without(online(x), state.members) }))
  }
  let roster: Roster = rosterOf(
    state.replica.cluster.cib,
    dropKeys(state.replica.cluster.hosts, toSet(valuesOf(state.remotes))),
    state.members,
    !state.waits,
  )
  roster = alter(roster, { active: union(roster.active, holdersAmong(x, roster.gone)) })
  roster = alter(roster, { gone: without(roster.gone, roster.active) })
  roster = alter(roster, { awake: awakeNodes(x) })
  roster = alter(roster, { quorate: roster.quorate && size(rivals(x)) === 0 })
  x.emit(RosterChanged$({ kind: 'RosterIs', roster }))
}

/**
 * Replaces an aborted transition once its actions have ended, or at once if a ticket is lost. Then fires all steps that are ready.
 * Fencing in progress continues across transitions. (spec/cluster/controller/transition.mu)
 */
function advance(x: ControllerWork): void {
  const { state } = x
  if (!x.asked(293, state.dissenter === null)) return // the status has to be exchanged again
  // the starting cluster still waits for its nodes
  if (!x.asked(294, !state.waits || hasLeftoverWithoutTicket(x))) return
  if (x.asked(295, state.stale)) {
    fireUnabortable(x)
  }
  if (!x.asked(296, !state.held)) return // satellites have yet to report
  if (!x.asked(297, !state.awaitingTime)) return // the date rules may be outdated
  if (x.asked(298, state.stale && !underWay(x))) {
    examineResources(x)
  }
  if (x.asked(299, state.stale && underWay(x) && mayRunWithoutTicket(state.replica.cluster.cib))) {
    computeTransition(x)
  }
  for (let turn = 0; x.asked(300, state.stale && !underWay(x)); turn++) {
    round(turn, 100, 'spec/cluster/controller/transition.mu:119:5')
    computeTransition(x)
  }
  if (x.asked(301, state.stale)) {
    state.due = x.wrote(302, emptySet<number>())
    state.backlog = x.wrote(303, emptyMap<number, List<number>>())
  }
  if (!x.asked(304, !state.stale)) return // actions are in flight
  for (const h of keysOf(state.backlog).items) {
    refill(x, h)
  }
  let next: List<number> = takeReady(x)
  for (let turn2 = 0; x.asked(305, size(next) !== 0); turn2++) {
    round(turn2, 100000, 'spec/cluster/controller/transition.mu:127:5')
    for (const id of next.items) {
      admit(x, id)
    }
    next = takeReady(x)
  }
  let actions: SortedMap<number, string> = fencingIn(keepKeys(state.steps, state.index.fences))
  if (x.asked(306, size(actions) > 1)) {
    const absent = keepKeys(state.replica.cluster.hosts, without(ringNodesOf(state.replica.cluster), state.members))
    if (x.asked(307, size(absent) >= size(state.members))) {
      actions = unfencingFirst(actions, toSet(valuesOf(absent)))
    }
  }
  actions = withoutUnservedSatellites(x, actions)
  requestFencing(
    x,
    merge(
      keepKeys(state.fencing, rivals(x)),
      mapOf<NodeId, Request>(
        pairs(state.replica.cluster.hosts).filter(([n, h2]) => has(keysOf(actions), h2)).map(
          ([n, h2]) => [
            n,
            requestFor(x, h2, valueAt(actions, h2, 'spec/cluster/controller/transition.mu:138:47')),
          ] as const
        ),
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
  state.due = x.wrote(308, emptySet<number>())
  if (x.asked(
    309,
    size(next) !== 0 ||
      size(state.index.flying) !== 0 ||
      state.index.fences.items.some(
        id2 => valueAt(state.steps, id2, 'spec/cluster/controller/transition.mu:155:71').begun
      ),
  )) {
    return next
  }
  return readySteps(state.steps)
}

/** Fires a step, or queues it if it needs a slot in a full window. (spec/cluster/controller/transition.mu) */
function admit(x: ControllerWork, id: number): void {
  const { state } = x
  const h = windowOf(valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:165:20').deed)
  matched: {
    if (h !== null) {
      if (x.asked(310, isFull(x, h))) {
        state.backlog = x.wrote(311, put(state.backlog, h, append(get(state.backlog, h) ?? List.of<number>(), id)))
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
  let rest: List<number> = valueAt(state.backlog, host, 'spec/cluster/controller/transition.mu:173:16')
  const limit = size(valueAt(state.backlog, host, 'spec/cluster/controller/transition.mu:174:54'))
  for (let turn = 0; x.asked(312, size(rest) !== 0 && !isFull(x, host)); turn++) {
    round(turn, limit, 'spec/cluster/controller/transition.mu:174:5')
    if (x.asked(
      313,
      has(state.steps, itemAt(rest, 0, 'spec/cluster/controller/transition.mu:176:10')) &&
        !valueAt(
          state.steps,
          itemAt(rest, 0, 'spec/cluster/controller/transition.mu:176:41'),
          'spec/cluster/controller/transition.mu:176:35',
        ).begun,
    )) {
      fire(x, itemAt(rest, 0, 'spec/cluster/controller/transition.mu:176:63'))
    }
    rest = drop(rest, 1)
  }
  state.backlog = x.wrote(
    314,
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
      315,
      !same(
        valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:185:10').deed,
        PseudoAction$({ kind: 'Passes' }),
      ) &&
        taskOf(valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:185:55')) !== taskNotify,
    )) {
      state.onlyNotified = x.wrote(316, false)
    }
    state.due = x.wrote(317, union(state.due, get(state.index.followers, id) ?? emptySet<number>()))
    state.index = x.wrote(
      318,
      withoutStep(state.index, id, valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:189:39')),
    )
    state.steps = x.wrote(319, dropKeys(state.steps, setOf<number>([id])))
  }
}

/**
 * Fires the `unabortableSteps` of an aborted transition. `unblockedLasting` returns those that can begin now.
 * (spec/cluster/controller/transition.mu)
 */
function fireUnabortable(x: ControllerWork): void {
  for (let turn = 0; x.asked(320, size(unblockedLasting(x)) !== 0); turn++) {
    round(turn, 10000, 'spec/cluster/controller/transition.mu:203:5')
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
    h2 => isOnline(itemAt(cib.nodes, h2, 'spec/cluster/controller/transition.mu:215:60'))
  )) {
    const comparisons = comparisonsDue(hostHistory(x, h3))
    for (const job of (size(comparisons) !== 0 ? comparisons : ownProbesDue(h3, cib, underDeadman(cib))).items) {
      beginOperation(x, h3, job, null)
    }
  }
}

/** spec/cluster/controller/transition.mu */
function computeTransition(x: ControllerWork): void {
  forgetFinishedDeletions(x)
  const input2 = planInput(x)
  const planned = tryToPlan(x, input2)
  if (x.asked(321, planned === null)) {
    beginFallback(x, input2)
  }
  if (!x.asked(322, planned !== null)) return // a member cannot plan
  if (planned !== null) {
    if (x.asked(323, planned.begins)) {
      keepMemory(x, input2.memory)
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
  noteFallback(x, isFallback)
  state.lasting = x.wrote(324, emptySet<number>())
  state.stale = x.wrote(325, false)
  state.restarting = x.wrote(326, emptySet<number>())
  forgetRefusals(x)
  state.steps = x.wrote(327, planned)
  state.index = x.wrote(328, indexOf(state.steps))
  state.due = x.wrote(329, keysOf(state.steps))
  state.backlog = x.wrote(330, emptyMap<number, List<number>>())
}

/** spec/cluster/controller/transition.mu */
function beginTransition(x: ControllerWork, plan: TransitionPlan, urgent: boolean): void {
  const { state } = x
  const work = plan.transition.work
  beginSteps(x, plan.steps, false)
  beginMigrations(x, plan)
  state.lasting = x.wrote(331, unabortable(state.steps, work))
  prepareFencing(x, work)
  reviewVacancies(x, plan, urgent)
  rearrange(x, plan.replans)
  state.onlyNotified = x.wrote(332, plan.notifiesOnce)
  followTimesOf(x, plan, urgent)
  // this node executes and forwards nothing
  if (!x.asked(333, place(x) !== null || size(state.remotes) !== 0)) return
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
  if (!x.asked(334, admitted)) return // the gate has refused it
  arrange(x, replansAtStep(RunOperation$({ kind: 'Runs', host: h, job }), hostHistory(x, h)))
  const action: number = id === null
    ? -1
    : valueAt(state.steps, id ?? 0, 'spec/cluster/controller/transition.mu:296:45').action
  if (x.asked(335, job.task === taskStart)) {
    releaseLock(x, job.name)
  }
  abandonMonitors(x, h, job)
  setHostHistory(x, h, withPending(x, hostHistory(x, h), job, route))
  if (x.asked(336, route !== null)) {
    doubt(x, job.name)
  }
  noteProbed(x, h, job)
  const isWithheld = withholds(x, h, job)
  if (!x.asked(337, !isWithheld)) return // the ring has yet to learn that the right to it has ended
  if (x.asked(338, has(state.remotes, h))) {
    commandSatellite(x, h, BeginJob$({ kind: 'BeginJob', job, action, fatal: isStartFailureFatal(x) }))
  }
  if (x.asked(339, h === place(x))) {
    execute(x, job, route, action)
  }
}

/**
 * Begins a step. Every member records it in the replica, and only the node concerned executes it. Operations and fencing stay in
 * `steps` until their result is delivered; all other steps finish at once.
 * (spec/cluster/controller/transition.mu)
 */
function fire(x: ControllerWork, id: number): void {
  const { state } = x
  const step = valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:313:16')
  const unreachable: boolean = given(
    step.deed,
    it =>
      it.kind === 'Runs'
        ? has(state.remotes, it.host) &&
            !isOnline(itemAt(state.replica.cluster.cib.nodes, it.host, 'spec/cluster/controller/transition.mu:315:59'))
        : false,
  )
  if (x.asked(340, hostOf(step) === null || unreachable)) {
    finish(x, setOf<number>([id]))
    if (!x.asked(341, !unreachable)) return // an aborted transition notifies a satellite that was lost meanwhile
  } else {
    state.steps = x.wrote(
      342,
      put(
        state.steps,
        id,
        alter(valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:322:7'), { begun: true }),
      ),
    )
    state.index = x.wrote(343, withBegun(state.index, id, step.deed))
  }
  const it2 = step.deed
  if (it2.kind === 'Runs') {
    const { host: h, job } = it2
    beginOperation(x, h, job, id)
  } else if (it2.kind === 'Fences' && it2.action === 'on') {
    const { host: h2 } = it2
    guardUnfencing(x, h2, id)
  } else if (it2.kind === 'Ends') {
    const { host: h3, job: job2 } = it2
    cancelMonitor(x, h3, job2)
  } else if (it2.kind === 'Forgives') {
    const { host: h4, name: name2 } = it2
    arrange(x, replansAtStep(step.deed, hostHistory(x, h4)))
    clearFailCount(x, h4, name2)
  } else if (it2.kind === 'Forgets') {
    const { host: h5, name: name3 } = it2
    const mayBeActive = hostHistory(x, h5).histories.items.some(one => one.name === name3 && mayRun(one.outcomes))
    // the history shows the agent with which the resource has to be stopped
    if (!x.asked(344, !mayBeActive || !state.replica.cluster.cib.resources.items.some(r => r.name === name3))) return
    arrange(x, replansAtStep(step.deed, hostHistory(x, h5)))
    if (x.asked(345, !mayBeActive && hostHistory(x, h5).histories.items.some(one2 => one2.name === name3))) {
      rememberErased(x, name3, h5)
    }
    deleteHistory(x, h5, name3)
  } else if (it2.kind === 'Releases') {
    const { host: h6 } = it2
    completeShutdown(x, h6)
  } else {
    // pseudo-actions and fencing need no work here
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
  if (!x.asked(346, cancelsMonitors(job) && monitors.items.some(o2 => o2.status === statusPending))) return
  for (const [command, ids] of pairs(state.index.flying)) {
    matched: {
      if (command.kind === 'Runs') {
        const { host: h, job: other } = command
        if (x.asked(347, h === host && other.interval > 0 && sameResource(other, job))) {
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

/** This node's host index, if the CIB lists it. (spec/cluster/controller/replica.mu) */
function place({ self, state }: ControllerReading): number | null {
  return get(state.replica.cluster.hosts, self)
}

/** The cluster properties. (spec/cluster/controller/replica.mu) */
function settings({ state }: ControllerReading): SortedMap<string, Value> {
  return merged(state.replica.cluster.cib.settings, emptyContext)
}

/** A host's history in the replica. (spec/cluster/controller/replica.mu) */
function hostHistory({ state }: ControllerReading, host: number): NodeHistory {
  return nodeHistoryOf(itemAt(state.replica.cluster.cib.nodes, host, 'spec/cluster/controller/replica.mu:24:58'))
}

/**
 * The ring counts as quorate only if every member has reported quorum, and if it has the newest CIB.
 * (spec/cluster/controller/status-exchange.mu)
 */
function quorum({ state }: ControllerReading): boolean {
  return state.ringVerdict.hasNewest &&
    subset(state.members, keysOf(state.reports)) &&
    state.reports.values.every(report => report.quorate)
}

/** spec/cluster/controller/status-exchange.mu */
function actsAsQuorate(x: ControllerReading): boolean {
  const { state } = x
  return quorum(x) || optionsOf(state.replica.cluster.cib).policy === 'Ignore'
}

/** spec/cluster/controller/status-exchange.mu */
function ownKnowledge(x: ControllerReading): Knowledge {
  const { state } = x
  return Knowledge$({
    doubted: state.doubted,
    carryover: Carryover$({ time: state.time, locks: state.locks }),
    roles: roleReport(x),
    deletions: state.deletions,
    neverQuorate: isNeverQuorate(x),
    canPlan: !state.planFailed,
    stateAge: stateAge(x),
  })
}

/** Whether `cluster/rejoining` applies. (spec/cluster/controller/status-exchange.mu) */
function tracksSurvivors({ state }: ControllerReading): boolean {
  return usesUnfencing(state.replica.cluster.cib)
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

/**
 * That a node was lost is news only as far as it may have started something. It must not outdate a fencing by another partition.
 * (spec/cluster/controller/sightings.mu)
 */
function dateOfAbsence({ state }: ControllerReading, node: NodeId, clean: boolean): number {
  return clean ? get(state.asOf, node) ?? 0 : Math.min(get(state.asOf, node) ?? 0, get(state.seen, node) ?? 0)
}

/** spec/cluster/controller/sightings.mu */
function absencesOf({ state }: ControllerReading, node: NodeId): List<Absence> {
  return new List<Absence>(
    state.reports.values.filter(r => has(keysOf(r.absences), node)).map(
      r => valueAt(r.absences, node, 'spec/cluster/controller/sightings.mu:105:47')
    ),
  )
}

/** spec/cluster/controller/sightings.mu */
function stateAge({ state }: ControllerReading): StateAge {
  return quorumPolicyOf(state.replica.cluster.cib) === 'ignore'
    ? 'AsSaved'
    : state.standing !== 'Unrecognised'
        ? 'SinceQuorum'
        : state.mayBeOutdated && !state.hadQuorum ? 'MayBeOutdated' : 'AsSaved'
}

/**
 * A member may have forgotten that it has seen this node again, and so cannot refute a belief that the node is clean. The belief then
 * counts only if that member shares it, or if some daemon has a `standing`, and so cannot have missed that return.
 * (spec/cluster/controller/sightings.mu)
 */
function believedAbsences(x: ControllerReading, node: NodeId): List<Absence> {
  const { state } = x
  const unrefuted = !state.knowledge.values.some(known => known.stateAge === 'SinceQuorum') &&
    pairs(state.reports).some(
      ([n, r]) => valueAt(state.knowledge, n, 'spec/cluster/controller/sightings.mu:129:11').stateAge ===
        'MayBeOutdated' &&
        !(has(r.absences, node) && valueAt(r.absences, node, 'spec/cluster/controller/sightings.mu:129:82').clean)
    )
  return new List<Absence>(absencesOf(x, node).items.map(a => alter(a, { clean: a.clean && !unrefuted })))
}

/** A node's history after the result of an operation. (spec/cluster/controller/histories.mu) */
function afterResult(x: ControllerReading, before2: NodeHistory, job: Job, ending: AgentResult): NodeHistory {
  return withAgentResult(before2, job, ending, isStartFailureFatal(x))
}

/** spec/cluster/controller/histories.mu */
function isStartFailureFatal(x: ControllerReading): boolean {
  return boolValue(settings(x), 'start-failure-is-fatal', true)
}

/**
 * Whether the transition stops or demotes the job's resource on this node. It cancels the monitor before a demotion begins.
 * (spec/cluster/controller/histories.mu)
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
 * A history with an operation recorded as pending. Half of a migration has a `route`.
 * (spec/cluster/controller/histories.mu)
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

/** The members and the absent nodes that are not known to be down. (spec/cluster/controller/fencing.mu) */
function awakeNodes({ state }: ControllerReading): SortedSet<NodeId> {
  const cluster = state.replica.cluster
  return union(
    without(state.members, keysOf(cluster.hosts)),
    setOf<NodeId>(
      pairs(keepKeys(cluster.hosts, ringNodesOf(cluster))).filter(
        ([n, h]) => isOnline(itemAt(cluster.cib.nodes, h, 'spec/cluster/controller/fencing.mu:64:26')) ||
          isUnaccountedFor(cluster.cib, itemAt(cluster.cib.nodes, h, 'spec/cluster/controller/fencing.mu:64:81'))
      ).map(([n, h]) => n),
    ),
  )
}

/** spec/cluster/controller/fencing.mu */
function rivals(x: ControllerReading): SortedSet<NodeId> {
  const { state } = x
  if (!state.ringVerdict.isContested) {
    return emptySet<NodeId>()
  }
  const authority = authorityOf(quorum(x), ignoresQuorum(state.replica.cluster.cib), state.ringVerdict, awakeNodes(x))
  if (authority.kind === 'HasRivals') {
    const { nodes } = authority
    return nodes
  }
  return emptySet<NodeId>()
}

/**
 * Whether a failure to fence this node is news for `cluster/planner/dead-man`.
 * (spec/cluster/controller/fencing.mu)
 */
function holdsUpDeadMan({ state }: ControllerReading, node: NodeId): boolean {
  return !state.deadManFailed &&
    has(state.fencing, node) &&
    state.replica.cluster.cib.nodes.items.some(
      member => isOnline(member) && mayHave(member, underDeadman(state.replica.cluster.cib))
    )
}

/**
 * A timeout that is not positive counts as that of an operation without one.
 * (spec/cluster/controller/fencing.mu)
 */
function fencingTimeout(x: ControllerReading): number {
  const given2 = durationValue(settings(x), 'fencing-timeout', durationValue(settings(x), 'stonith-timeout', 60000))
  return given2 > 0 ? given2 : defaultOperationTimeout
}

/** spec/cluster/controller/fencing.mu */
function requestFor(x: ControllerReading, host: number, action: string): Request {
  const { state } = x
  return Request$({
    name: itemAt(state.replica.cluster.cib.nodes, host, 'spec/cluster/controller/fencing.mu:101:13').name,
    action,
    timeout: fencingTimeout(x),
    delay: action === 'on'
      ? 0
      : int(1000 * (get(state.delays, host) ?? 0), 'spec/cluster/controller/fencing.mu:104:44'),
    barred: state.barred,
    succeeded: emptySet<Call>(),
    undelayed: false,
    restoring: false,
    othersTried: null,
    needsConsent: false,
  })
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
    valueAt(before2.hosts, node, 'spec/cluster/controller/requests.mu:129:24'),
    'spec/cluster/controller/requests.mu:129:7',
  ).name !==
    name2 &&
    !has(online(x), node) &&
    before2.cib.nodes.items.some(other => other.name === name2 && !isClean(other))
}

/** The members and the online satellites. (spec/cluster/controller/satellites.mu) */
function online({ state }: ControllerReading): SortedSet<NodeId> {
  return union(
    state.members,
    setOf<NodeId>(
      pairs(state.remotes).filter(
        ([h, n]) => isOnline(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/satellites.mu:29:77'))
      ).map(([h, n]) => n),
    ),
  )
}

/**
 * No parent serves satellites while the partition has rivals, so their silence proves nothing. Their grace period still ends, because
 * transitions must resume even if a rival cannot be fenced. `RemoteRivalMinority` (cluster/models/remote-splits) checks this.
 * (spec/cluster/controller/satellites.mu)
 */
function withoutUnservedSatellites(
  x: ControllerReading,
  actions: SortedMap<number, string>,
): SortedMap<number, string> {
  const { state } = x
  return size(state.remotes) === 0 || size(rivals(x)) === 0
    ? actions
    : keepPairs(actions, (h, action) => !has(state.remotes, h) || action === 'on')
}

/** The shutdown has been neither completed nor escalated. (spec/cluster/controller/shutdown.mu) */
function isShuttingDown({ state }: ControllerReading): boolean {
  return has(state.armed, escalation)
}

/**
 * The `shutdown-escalation` property. A value that leaves no time for a stop counts as the default.
 * (spec/cluster/controller/shutdown.mu)
 */
function patience(x: ControllerReading): number {
  const given2 = durationValue(settings(x), 'shutdown-escalation', 0)
  return given2 > 0 ? int(given2 * 1, 'spec/cluster/controller/shutdown.mu:26:30') : 1200000
}

/** spec/cluster/controller/time.mu */
function senior({ self, state }: ControllerReading): NodeId {
  return first(
    new List<NodeId>(
      sortBy(
        keysOf(state.reports).items,
        n => [valueAt(state.reports, n, 'spec/cluster/controller/time.mu:42:58').since, n],
      ),
    ),
  ) ??
    self
}

/** Whether a node's clock can advance the cluster's time. (spec/cluster/controller/time.mu) */
function keepsTime(x: ControllerReading, node: NodeId): boolean {
  return node === senior(x)
}

/** spec/cluster/controller/time.mu */
function sendsTicks(x: ControllerReading): boolean {
  const { self, state } = x
  return state.phase === 'Acting' && self === senior(x)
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
    'spec/cluster/controller/activation.mu:34:32',
  )
}

/** spec/cluster/controller/activation.mu */
function gateView({ state }: ControllerReading): GateView {
  return GateView$({
    cluster: withTransientAttributes(state.replica.cluster, state.attributes),
    rebooting: nodesBeingRebooted(state.reports),
    excused: state.unheard,
    memory: state.memory,
    roles: state.roles,
  })
}

/** The renewal or the end of the lease causes the next transition. (spec/cluster/controller/activation.mu) */
function awaitsRenewal({ state }: ControllerReading, job: Job): boolean {
  if (size(state.doubtedTickets) === 0) {
    return false
  }
  const cib = state.replica.cluster.cib
  return has(
    dependentsOfAll(cib, new List<Ticket>(dependencies(cib).items.filter(t => has(state.doubtedTickets, t.ticket)))),
    job.name,
  )
}

/**
 * The gate needs to know that only if a partition without quorum may recover resources.
 * (spec/cluster/controller/activation.mu)
 */
function isNeverQuorate({ state }: ControllerReading): boolean {
  return !state.hadQuorum && recoverableRole(state.replica.cluster.cib) > stopped
}

/**
 * Whether a start or promotion has lost its right. While the controller waits, the replica's quorum and tickets mean nothing.
 * (spec/cluster/controller/withdrawals.mu)
 */
function hasLostRight({ state }: ControllerReading, job: Job): boolean {
  const cib = state.replica.cluster.cib
  if (!isConfigured(job, cib)) {
    return true
  }
  const limits = limitsOf(cib, job.name)
  const role: number = job.task === taskPromote ? promoted : started
  const acts = state.phase === 'Acting'
  const needed = setOf<string>(limits.tickets.items.filter(t => constrains(t, role)).map(t => t.ticket))
  return limits.needsQuorum && role > limits.recoverable && (!state.quorate || acts && !cib.quorate) ||
    meets(needed, union(state.lapsed, state.doubtedTickets)) ||
    acts && needed.items.some(ticket => get(cib.tickets, ticket) !== false) ||
    acts && limits.unowned.items.some(t2 => constrains(t2, role) && has(cib.tickets, t2.ticket))
}

/** spec/cluster/controller/withdrawals.mu */
function pendingWithoutRight(x: ControllerReading, history: NodeHistory): SortedSet<Instance> {
  return setOf<Instance>(
    history.histories.items.filter(
      h => h.outcomes.items.some(
        o => o.status === statusPending && isWithdrawable(o.task) && hasLostRight(x, jobFor(h, o.task, 0))
      )
    ).map(h => instanceOf(h)),
  )
}

/** spec/cluster/controller/roles.mu */
function roleReport({ state }: ControllerReading): RoleReport {
  return RoleReport$({ roles: state.roles, mayHaveForgotten: state.mayHaveForgotten })
}

/**
 * The records that count. Without fencing, a node that is offline is taken to run nothing.
 * (spec/cluster/controller/roles.mu)
 */
function bindingRoles({ state }: ControllerReading): SortedMap<NodeId, SortedMap<Instance, RoleRecord>> {
  return isFencingEnabled(state.replica.cluster.cib)
    ? state.roles
    : keepKeys(
        state.roles,
        setOf<NodeId>(
          pairs(state.replica.cluster.hosts).filter(
            ([n, h]) => isOnline(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/roles.mu:100:71'))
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
 * The last transition is complete and no other is due, like Pacemaker's S_IDLE.
 * (spec/cluster/controller/transition.mu)
 */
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
      !valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:198:33').begun &&
      !valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:198:65').after.items.some(
        other => has(state.steps, other)
      ),
  )
}

/** spec/cluster/controller/transition.mu */
function planInput(x: ControllerReading): PlanInput {
  const { state } = x
  return PlanInput$({
    cluster: withTransientAttributes(state.replica.cluster, state.attributes),
    earlier: state.steps,
    urgent: underWay(x) || state.waits,
    startingUp: state.waits,
    hasLeftovers: state.reports.values.some(report => size(report.unprobed) !== 0),
    unfencingFailed: state.unfencingFailed,
    deadManFailed: state.deadManFailed,
    roles: bindingRoles(x),
    hasPreviousRelease: state.hasPreviousRelease,
    rebooting: nodesBeingRebooted(state.reports),
    inGracePeriod: state.unheard,
    doubted: state.doubted,
    locks: state.locks,
    pausedPromotions: state.pausedPromotions,
    memory: rememberTransition(state.memory, state.replica.cluster, state.neverQuorate),
  })
}

const settingsOfController: Settings<ControllerConfig> = {
  fields: [
    { name: 'initial', shape: ClusterShape, optional: false },
    { name: 'joining', shape: { kind: 'duration' }, optional: true },
    { name: 'parting', shape: { kind: 'duration' }, optional: true },
    { name: 'window', shape: { kind: 'int' }, optional: true },
    { name: 'comparesPlans', shape: { kind: 'bool' }, optional: true, deployed: true },
    { name: 'takesProposals', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    joining: () => 20000,
    parting: () => 15000,
    window: () => 128,
    comparesPlans: () => true,
    takesProposals: () => false,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file: 'spec/cluster/controller/replica.mu', line: 27, column: 5, text: 'replica.cluster.cib.nodes[host] := withNodeHistory(replica.cluster.cib.nodes[host], now)', field: 'replica' },
  /* 1 */ { kind: 'assign', file: 'spec/cluster/controller/replica.mu', line: 34, column: 5, text: 'replica := Replica(place: SequenceNumber(ring: ring, index: 0), cluster: replica.cluster with { cib: cib })', field: 'replica' },
  /* 2 */ { kind: 'assign', file: 'spec/cluster/controller/replica.mu', line: 36, column: 26, text: 'replica.place.index := replica.place.index + 1', field: 'replica' },
  /* 3 */ { kind: 'assign', file: 'spec/cluster/controller/replica.mu', line: 40, column: 5, text: 'replica.cluster := given with { cib: atClusterTime(given.cib) }', field: 'replica' },
  /* 4 */ { kind: 'assign', file: 'spec/cluster/controller/replica.mu', line: 43, column: 53, text: 'replica.cluster.cib.nodes[host] := now', field: 'replica' },
  /* 5 */ { kind: 'assign', file: 'spec/cluster/controller/replica.mu', line: 46, column: 5, text: 'replica.cluster.cib.quorate := has', field: 'replica' },
  /* 6 */ { kind: 'if', file: 'spec/cluster/controller/replica.mu', line: 47, column: 8, text: 'has' },
  /* 7 */ { kind: 'assign', file: 'spec/cluster/controller/replica.mu', line: 47, column: 14, text: 'replica.cluster.cib.panics := true', field: 'replica' },
  /* 8 */ { kind: 'assign', file: 'spec/cluster/controller/replica.mu', line: 49, column: 50, text: 'replica.cluster.cib.tickets := tickets', field: 'replica' },
  /* 9 */ { kind: 'assign', file: 'spec/cluster/controller/replica.mu', line: 50, column: 34, text: 'replica.cluster.cib.now := now', field: 'replica' },
  /* 10 */ { kind: 'assign', file: 'spec/cluster/controller/replica.mu', line: 52, column: 5, text: 'replica.cluster.cib := withDeletions(replica.cluster.cib, known)', field: 'replica' },
  /* 11 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 72, column: 5, text: 'become Waiting', field: 'phase' },
  /* 12 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 73, column: 5, text: 'ringVerdict := unchallenged', field: 'ringVerdict' },
  /* 13 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 74, column: 5, text: 'reports := {}', field: 'reports' },
  /* 14 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 75, column: 5, text: 'knowledge := {}', field: 'knowledge' },
  /* 15 */ { kind: 'when', file: 'spec/cluster/controller/status-exchange.mu', line: 97, column: 10, text: 'members != {}', reason: 'the ring has ended' },
  /* 16 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 101, column: 8, text: 'since == 0 and size(members) > 1' },
  /* 17 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 101, column: 43, text: 'since := ring.seq', field: 'since' },
  /* 18 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 140, column: 5, text: 'reports[from] := report', field: 'reports' },
  /* 19 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 141, column: 5, text: 'knowledge[from] := known', field: 'knowledge' },
  /* 20 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 142, column: 8, text: 'known.neverQuorate' },
  /* 21 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 143, column: 8, text: 'not known.canPlan' },
  /* 22 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 145, column: 8, text: 'from == self and report.quorate != quorate' },
  /* 23 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 146, column: 8, text: 'members subset keys(reports)' },
  /* 24 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 150, column: 48, text: 'reports[from].quorate := now', field: 'reports' },
  /* 25 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 152, column: 5, text: 'reports[from].own := afterResult(reports[from].own, job, ending)', field: 'reports' },
  /* 26 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 155, column: 5, text: 'reports[from].absences[node] := Absence(seq: get(reports[from].seen, node) ?? 0, clean: true, active: [])', field: 'reports' },
  /* 27 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 156, column: 8, text: 'node != from' },
  /* 28 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 156, column: 23, text: 'knowledge[from].roles.roles := knowledge[from].roles.roles - { node }', field: 'knowledge' },
  /* 29 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 157, column: 8, text: 'from == self' },
  /* 30 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 160, column: 5, text: 'reports[fencer].rebooting := reports[fencer].rebooting - { node }', field: 'reports' },
  /* 31 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 165, column: 10, text: 'report.unprobed != {} and get(replica.cluster.hosts, n) == Some(h)' },
  /* 32 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 166, column: 9, text: 'reports[n].unprobed := { j for j in report.unprobed where not sameResource(j, job) }', field: 'reports' },
  /* 33 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 174, column: 7, text: 'reports[n].own := withProbeFirst(asSurvivor(reports[n].own), true)', field: 'reports' },
  /* 34 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 175, column: 10, text: 'n == self' },
  /* 35 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 180, column: 9, text: 'reports[n].own := withPendingOperation(reports[n].own, job)', field: 'reports' },
  /* 36 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 181, column: 12, text: 'n == self' },
  /* 37 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 183, column: 7, text: 'reports[n].unprobed := {}', field: 'reports' },
  /* 38 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 198, column: 5, text: 'become Acting', field: 'phase' },
  /* 39 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 199, column: 8, text: 'tracksSurvivors()' },
  /* 40 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 203, column: 10, text: 'n in members' },
  /* 41 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 211, column: 8, text: 'down != {}' },
  /* 42 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 221, column: 5, text: 'awaitingNodes := (forall _, r in reports: r.fresh) and not ringNodesOf(replica.cluster) subset members', field: 'waits' },
  /* 43 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 222, column: 8, text: 'awaitingNodes' },
  /* 44 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 224, column: 5, text: 'reports := { n: withoutConsumedFields(r, n in keys(replica.cluster.hosts)) for n, r in reports }', field: 'reports' },
  /* 45 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 225, column: 5, text: 'knowledge := {}', field: 'knowledge' },
  /* 46 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 244, column: 8, text: 'quorum()' },
  /* 47 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 261, column: 5, text: 'awaitingNodes := false', field: 'waits' },
  /* 48 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 267, column: 8, text: 'fresh and not awaitingNodes and actsAsQuorate()' },
  /* 49 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 267, column: 58, text: 'fresh := false', field: 'fresh' },
  /* 50 */ { kind: 'when', file: 'spec/cluster/controller/sightings.mu', line: 44, column: 10, text: 'quorate or quorumPolicyOf(replica.cluster.cib) == "ignore"', reason: 'a newcomer can start nothing on this ring' },
  /* 51 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 45, column: 5, text: 'seen := seen + { n: ring.seq for n in members }', field: 'seen' },
  /* 52 */ { kind: 'when', file: 'spec/cluster/controller/sightings.mu', line: 46, column: 10, text: 'not members subset companions', reason: 'no newcomer has to be saved' },
  /* 53 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 47, column: 5, text: 'companions := members', field: 'companions' },
  /* 54 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 48, column: 5, text: 'unsavedSighting := Some(ring.seq)', field: 'unsavedSighting' },
  /* 55 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 57, column: 5, text: 'reportAwaitsSave := mustAwaitSave()', field: 'reportAwaitsSave' },
  /* 56 */ { kind: 'if', file: 'spec/cluster/controller/sightings.mu', line: 58, column: 8, text: 'not reportAwaitsSave' },
  /* 57 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 64, column: 5, text: 'quorumAwaitsSave := quorate and mustAwaitSave()', field: 'quorumAwaitsSave' },
  /* 58 */ { kind: 'if', file: 'spec/cluster/controller/sightings.mu', line: 65, column: 8, text: 'not quorumAwaitsSave' },
  /* 59 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 88, column: 46, text: 'companions := companions & along', field: 'companions' },
  /* 60 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 90, column: 5, text: 'reportAwaitsSave := false', field: 'reportAwaitsSave' },
  /* 61 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 91, column: 5, text: 'quorumAwaitsSave := false', field: 'quorumAwaitsSave' },
  /* 62 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 98, column: 5, text: 'seen := seen + { n: r.since for n, r in reports where r.since > get(seen, n) ?? 0 }', field: 'seen' },
  /* 63 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 99, column: 5, text: 'asOf := seen + { n: ring.seq for n in members }', field: 'asOf' },
  /* 64 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 101, column: 7, text: 'seen[n] := max([get(r.seen, n) ?? 0 for _, r in reports])', field: 'seen' },
  /* 65 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 102, column: 7, text: 'asOf[n] := max(append([a.seq for a in absencesOf(n)], seen[n]))', field: 'asOf' },
  /* 66 */ { kind: 'when', file: 'spec/cluster/controller/sightings.mu', line: 115, column: 10, text: 'standing != Recognised', reason: 'it cannot change' },
  /* 67 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 117, column: 5, text: 'standing := if not quorum() then Unrecognised else if forall _, h in absent: isClean(replica.cluster.cib.nodes[h]) then Recognised else WhileQuorate', field: 'standing' },
  /* 68 */ { kind: 'assign', file: 'spec/cluster/controller/inherited.mu', line: 33, column: 5, text: 'inherited := { job: was or job.name in changed for job, was in inherited }', field: 'inherited' },
  /* 69 */ { kind: 'assign', file: 'spec/cluster/controller/inherited.mu', line: 36, column: 5, text: 'inherited := inherited - { j for j in keys(inherited) where sameResource(j, job) }', field: 'inherited' },
  /* 70 */ { kind: 'if', file: 'spec/cluster/controller/inherited.mu', line: 43, column: 10, text: 'changed or not isConfigured(job, replica.cluster.cib)' },
  /* 71 */ { kind: 'if', file: 'spec/cluster/controller/inherited.mu', line: 46, column: 12, text: 'mayBeOutdated and not isConfigured(job, replica.cluster.cib)' },
  /* 72 */ { kind: 'if', file: 'spec/cluster/controller/inherited.mu', line: 53, column: 8, text: 'survived and tracksSurvivors()' },
  /* 73 */ { kind: 'assign', file: 'spec/cluster/controller/inherited.mu', line: 54, column: 5, text: 'survived := false', field: 'survived' },
  /* 74 */ { kind: 'if', file: 'spec/cluster/controller/inherited.mu', line: 55, column: 8, text: 'resetUnproven and fresh and tracksSurvivors()' },
  /* 75 */ { kind: 'assign', file: 'spec/cluster/controller/inherited.mu', line: 57, column: 7, text: 'resetUnproven := false', field: 'resetUnproven' },
  /* 76 */ { kind: 'if', file: 'spec/cluster/controller/histories.mu', line: 50, column: 8, text: 'name in attempt(inMaintenanceOn(host, replica.cluster.cib)) ?? {}' },
  /* 77 */ { kind: 'if', file: 'spec/cluster/controller/histories.mu', line: 55, column: 8, text: 'Some(host) == place()' },
  /* 78 */ { kind: 'assign', file: 'spec/cluster/controller/histories.mu', line: 55, column: 32, text: 'own := withFailuresCleared(own, name)', field: 'own' },
  /* 79 */ { kind: 'if', file: 'spec/cluster/controller/histories.mu', line: 59, column: 8, text: 'Some(host) == place()' },
  /* 80 */ { kind: 'assign', file: 'spec/cluster/controller/histories.mu', line: 59, column: 32, text: 'own := withFailCountSet(own, entry)', field: 'own' },
  /* 81 */ { kind: 'if', file: 'spec/cluster/controller/histories.mu', line: 65, column: 8, text: 'Some(host) == place()' },
  /* 82 */ { kind: 'assign', file: 'spec/cluster/controller/histories.mu', line: 65, column: 32, text: 'own := withoutHistory(own, name)', field: 'own' },
  /* 83 */ { kind: 'if', file: 'spec/cluster/controller/histories.mu', line: 75, column: 10, text: 'hostHistory(h) != before' },
  /* 84 */ { kind: 'if', file: 'spec/cluster/controller/histories.mu', line: 79, column: 8, text: 'Some(host) == place()' },
  /* 85 */ { kind: 'assign', file: 'spec/cluster/controller/histories.mu', line: 79, column: 32, text: 'own := afterCleanup(own, cleanup, names)', field: 'own' },
  /* 86 */ { kind: 'when', file: 'spec/cluster/controller/histories.mu', line: 86, column: 10, text: 'names != {}', reason: 'no resource is in doubt' },
  /* 87 */ { kind: 'assign', file: 'spec/cluster/controller/histories.mu', line: 87, column: 5, text: 'own := withStoppedInDoubt(own, names)', field: 'own' },
  /* 88 */ { kind: 'assign', file: 'spec/cluster/controller/histories.mu', line: 95, column: 5, text: 'own := withPending(own, job, route)', field: 'own' },
  /* 89 */ { kind: 'when', file: 'spec/cluster/controller/histories.mu', line: 103, column: 10, text: 'Some(h) == place()', reason: 'another node cancels it' },
  /* 90 */ { kind: 'assign', file: 'spec/cluster/controller/histories.mu', line: 104, column: 5, text: 'own := withoutMonitor(own, job)', field: 'own' },
  /* 91 */ { kind: 'if', file: 'spec/cluster/controller/histories.mu', line: 110, column: 8, text: 'Some(h) == place()' },
  /* 92 */ { kind: 'assign', file: 'spec/cluster/controller/histories.mu', line: 110, column: 29, text: 'own := withUnfencedMark(withoutProbeFirst(own))', field: 'own' },
  /* 93 */ { kind: 'if', file: 'spec/cluster/controller/histories.mu', line: 114, column: 8, text: 'Some(h) == place()' },
  /* 94 */ { kind: 'assign', file: 'spec/cluster/controller/histories.mu', line: 114, column: 29, text: 'own := withTransientValue(own, "shutdown", Some(booleanValue(true)))', field: 'own' },
  /* 95 */ { kind: 'assign', file: 'spec/cluster/controller/histories.mu', line: 118, column: 42, text: 'own := withOutdatedParameters(own, names)', field: 'own' },
  /* 96 */ { kind: 'assign', file: 'spec/cluster/controller/histories.mu', line: 119, column: 38, text: 'own := withoutPendingOperation(own, job)', field: 'own' },
  /* 97 */ { kind: 'assign', file: 'spec/cluster/controller/histories.mu', line: 120, column: 31, text: 'own := asSurvivor(own)', field: 'own' },
  /* 98 */ { kind: 'assign', file: 'spec/cluster/controller/histories.mu', line: 121, column: 44, text: 'own := withProbeFirst(own, isDue)', field: 'own' },
  /* 99 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 18, column: 18, text: 'from in keys(reports)' },
  /* 100 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 33, column: 12, text: 'mine != {} and not failed(job, ending) or isKnownFailure' },
  /* 101 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 37, column: 12, text: 'reprobe and foundActive(ending.status, ending.code)' },
  /* 102 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 39, column: 14, text: 'from == self' },
  /* 103 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 41, column: 12, text: 'job.task == taskPromote and failed(job, ending)' },
  /* 104 */ { kind: 'when', file: 'spec/cluster/controller/results.mu', line: 42, column: 14, text: 'not isKnownFailure', reason: 'the plan has allowed for this result' },
  /* 105 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 44, column: 12, text: 'mine != {}' },
  /* 106 */ { kind: 'assign', file: 'spec/cluster/controller/fencing.mu', line: 40, column: 5, text: 'delays := if planned is Some(work) then { a.node ?? 0: a.delay for a in work.actions where a.delay > 0 } else {}', field: 'delays' },
  /* 107 */ { kind: 'assign', file: 'spec/cluster/controller/fencing.mu', line: 41, column: 5, text: 'barred := match place() { None => { r.name for r in replica.cluster.cib.resources } Some(h) => if planned is Some(work) then barredOn(work, h) else barredWithoutPlan(replica.cluster.cib, h) }', field: 'barred' },
  /* 108 */ { kind: 'when', file: 'spec/cluster/controller/fencing.mu', line: 49, column: 10, text: 'requests != fencing', reason: 'it goes on' },
  /* 109 */ { kind: 'assign', file: 'spec/cluster/controller/fencing.mu', line: 50, column: 5, text: 'fencing := requests', field: 'fencing' },
  /* 110 */ { kind: 'if', file: 'spec/cluster/controller/fencing.mu', line: 51, column: 8, text: 'requests == {}' },
  /* 111 */ { kind: 'assign', file: 'spec/cluster/controller/fencing.mu', line: 51, column: 25, text: 'deadManFailed := false', field: 'deadManFailed' },
  /* 112 */ { kind: 'when', file: 'spec/cluster/controller/fencing.mu', line: 77, column: 10, text: 'waiting != {} and (aborted or index.fences != {})', reason: 'no fencing of a rival is held up' },
  /* 113 */ { kind: 'when', file: 'spec/cluster/controller/fencing.mu', line: 78, column: 10, text: 'dissenter == None and not awaitingNodes and not lacksPlan()', reason: 'no fencing can begin' },
  /* 114 */ { kind: 'when', file: 'spec/cluster/controller/fencing.mu', line: 79, column: 10, text: 'attempt(runScheduler(replica.cluster.cib)) is Some(transition)', reason: 'the fallback will fence them' },
  /* 115 */ { kind: 'when', file: 'spec/cluster/controller/fencing.mu', line: 81, column: 10, text: '"on" not in values(actions)', reason: 'an unfencing comes first' },
  /* 116 */ { kind: 'assign', file: 'spec/cluster/controller/fencing.mu', line: 127, column: 5, text: 'fenced := fenced - { node }', field: 'fenced' },
  /* 117 */ { kind: 'when', file: 'spec/cluster/controller/fencing.mu', line: 128, column: 10, text: 'node in keys(replica.cluster.hosts)', reason: 'the node is not in the CIB' },
  /* 118 */ { kind: 'if', file: 'spec/cluster/controller/fencing.mu', line: 133, column: 8, text: 'not alive' },
  /* 119 */ { kind: 'if', file: 'spec/cluster/controller/fencing.mu', line: 139, column: 8, text: 'alive or over == {}' },
  /* 120 */ { kind: 'if', file: 'spec/cluster/controller/fencing.mu', line: 146, column: 8, text: 'node == self' },
  /* 121 */ { kind: 'when', file: 'spec/cluster/controller/fencing.mu', line: 157, column: 10, text: 'node in keys(fencing) and fencing[node].action == "on" and node in keys(replica.cluster.hosts)', reason: 'the transition does not wait for this unfencing' },
  /* 122 */ { kind: 'if', file: 'spec/cluster/controller/fencing.mu', line: 162, column: 8, text: 'tracksSurvivors() and isSurvivor(hostHistory(h))' },
  /* 123 */ { kind: 'when', file: 'spec/cluster/controller/fencing.mu', line: 172, column: 10, text: 'fencedAlone != {}', reason: 'no fencing has preceded the unfencing' },
  /* 124 */ { kind: 'assign', file: 'spec/cluster/controller/fencing.mu', line: 175, column: 5, text: 'fencedAlone := {}', field: 'fencedAlone' },
  /* 125 */ { kind: 'assign', file: 'spec/cluster/controller/fencing.mu', line: 178, column: 33, text: 'fencedAlone := {}', field: 'fencedAlone' },
  /* 126 */ { kind: 'assign', file: 'spec/cluster/controller/fencing.mu', line: 187, column: 38, text: 'fenced := fenced - { node }', field: 'fenced' },
  /* 127 */ { kind: 'assign', file: 'spec/cluster/controller/fencing.mu', line: 194, column: 5, text: 'fenced := {}', field: 'fenced' },
  /* 128 */ { kind: 'assign', file: 'spec/cluster/controller/fencing.mu', line: 198, column: 5, text: 'deadManFailed := true', field: 'deadManFailed' },
  /* 129 */ { kind: 'assign', file: 'spec/cluster/controller/fencing.mu', line: 202, column: 5, text: 'unfencingFailed := true', field: 'unfencingFailed' },
  /* 130 */ { kind: 'assign', file: 'spec/cluster/controller/migrations.mu', line: 22, column: 31, text: 'doubted := doubted + { name }', field: 'doubted' },
  /* 131 */ { kind: 'assign', file: 'spec/cluster/controller/migrations.mu', line: 24, column: 5, text: 'doubted := doubted + migratable(replica.cluster.cib) + migratable(coming)', field: 'doubted' },
  /* 132 */ { kind: 'assign', file: 'spec/cluster/controller/migrations.mu', line: 27, column: 5, text: 'doubted := {}', field: 'doubted' },
  /* 133 */ { kind: 'assign', file: 'spec/cluster/controller/migrations.mu', line: 28, column: 33, text: 'doubted := doubted + known.doubted', field: 'doubted' },
  /* 134 */ { kind: 'assign', file: 'spec/cluster/controller/migrations.mu', line: 33, column: 5, text: 'doubted := plan.doubted', field: 'doubted' },
  /* 135 */ { kind: 'assign', file: 'spec/cluster/controller/migrations.mu', line: 34, column: 5, text: 'exposed := doubted != {} and hasUnfenced(plan.graph, work)', field: 'exposed' },
  /* 136 */ { kind: 'assign', file: 'spec/cluster/controller/migrations.mu', line: 35, column: 5, text: 'routes := routesOf(steps, work)', field: 'routes' },
  /* 137 */ { kind: 'assign', file: 'spec/cluster/controller/migrations.mu', line: 39, column: 5, text: 'exposed := doubted != {}', field: 'exposed' },
  /* 138 */ { kind: 'assign', file: 'spec/cluster/controller/migrations.mu', line: 40, column: 5, text: 'routes := {}', field: 'routes' },
  /* 139 */ { kind: 'when', file: 'spec/cluster/controller/migrations.mu', line: 51, column: 10, text: 'reprobe or job.task == taskMigrateFrom', reason: 'the result proves nothing about other nodes' },
  /* 140 */ { kind: 'when', file: 'spec/cluster/controller/migrations.mu', line: 53, column: 10, text: 'no id, s in steps: concerns(s, names) and (isReprobe(s) or not reprobe and id in keys(routes))', reason: 'another node or instance is still in doubt' },
  /* 141 */ { kind: 'if', file: 'spec/cluster/controller/migrations.mu', line: 55, column: 8, text: 'not aborted' },
  /* 142 */ { kind: 'assign', file: 'spec/cluster/controller/migrations.mu', line: 55, column: 22, text: 'doubted := doubted - names', field: 'doubted' },
  /* 143 */ { kind: 'when', file: 'spec/cluster/controller/vacancy.mu', line: 16, column: 10, text: 'leaving != (ticket in keys(vacant))', reason: 'the value is unchanged' },
  /* 144 */ { kind: 'assign', file: 'spec/cluster/controller/vacancy.mu', line: 17, column: 5, text: 'vacant := if leaving then vacant + { ticket: false } else vacant - { ticket }', field: 'vacant' },
  /* 145 */ { kind: 'assign', file: 'spec/cluster/controller/vacancy.mu', line: 24, column: 7, text: 'vacant[ticket] := not urgent and isVacated(work, plan.graph, ticket) and not isHeldByDeleted(work, ticket)', field: 'vacant' },
  /* 146 */ { kind: 'if', file: 'spec/cluster/controller/vacancy.mu', line: 25, column: 10, text: 'vacant[ticket]' },
  /* 147 */ { kind: 'assign', file: 'spec/cluster/controller/vacancy.mu', line: 25, column: 27, text: 'vacant[ticket] := confirmsVacancy(ticket)', field: 'vacant' },
  /* 148 */ { kind: 'if', file: 'spec/cluster/controller/vacancy.mu', line: 26, column: 10, text: 'vacant[ticket] and not done' },
  /* 149 */ { kind: 'assign', file: 'spec/cluster/controller/vacancy.mu', line: 30, column: 30, text: 'vacant := { ticket: false for ticket in keys(vacant) }', field: 'vacant' },
  /* 150 */ { kind: 'if', file: 'spec/cluster/controller/reboots.mu', line: 29, column: 8, text: 'node == self' },
  /* 151 */ { kind: 'if', file: 'spec/cluster/controller/reboots.mu', line: 32, column: 8, text: 'node in nodesBeingRebooted(reports)' },
  /* 152 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 106, column: 8, text: 'not quorate' },
  /* 153 */ { kind: 'when', file: 'spec/cluster/controller/requests.mu', line: 107, column: 10, text: 'phase == Acting', reason: 'the configuration changes only while the controller acts' },
  /* 154 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 146, column: 10, text: 'n in keys(before.hosts) and not isRenumbered(n, cib.nodes[h].name)' },
  /* 155 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 152, column: 17, text: 'n in keys(reports)' },
  /* 156 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 157, column: 8, text: 'given.hosts != before.hosts' },
  /* 157 */ { kind: 'when', file: 'spec/cluster/controller/satellites.mu', line: 36, column: 10, text: 'satellites != {} or remotes != {}', reason: 'the cluster has no satellites' },
  /* 158 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 38, column: 5, text: 'remotes := { h: n for n, h in replica.cluster.hosts & satellites }', field: 'remotes' },
  /* 159 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 39, column: 5, text: 'awaitingSatellites := true', field: 'held' },
  /* 160 */ { kind: 'when', file: 'spec/cluster/controller/satellites.mu', line: 58, column: 10, text: 'remotes != {}', reason: 'the cluster has no satellites' },
  /* 161 */ { kind: 'when', file: 'spec/cluster/controller/satellites.mu', line: 60, column: 10, text: 'node in rivals() + presumedRivals(hasPreviousRelease, cluster) and not isClean(cluster.cib.nodes[cluster.hosts[node]])', reason: 'it was no rival' },
  /* 162 */ { kind: 'when', file: 'spec/cluster/controller/satellites.mu', line: 64, column: 10, text: 'missing != {}', reason: 'no satellite waits for its fencing' },
  /* 163 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 65, column: 5, text: 'awaitingSatellites := true', field: 'held' },
  /* 164 */ { kind: 'if', file: 'spec/cluster/controller/satellites.mu', line: 67, column: 8, text: 'self == min(members)' },
  /* 165 */ { kind: 'if', file: 'spec/cluster/controller/satellites.mu', line: 72, column: 8, text: 'host in remotes' },
  /* 166 */ { kind: 'if', file: 'spec/cluster/controller/shutdown.mu', line: 37, column: 18, text: 'node == self' },
  /* 167 */ { kind: 'when', file: 'spec/cluster/controller/shutdown.mu', line: 41, column: 14, text: 'node == self', reason: 'another node shuts down' },
  /* 168 */ { kind: 'if', file: 'spec/cluster/controller/shutdown.mu', line: 67, column: 8, text: 'exposed' },
  /* 169 */ { kind: 'when', file: 'spec/cluster/controller/shutdown.mu', line: 68, column: 12, text: 'Some(h) == place()', reason: 'another node leaves' },
  /* 170 */ { kind: 'when', file: 'spec/cluster/controller/shutdown.mu', line: 75, column: 10, text: 'Some(h) == place()', reason: 'another node leaves' },
  /* 171 */ { kind: 'assign', file: 'spec/cluster/controller/shutdown.mu', line: 76, column: 5, text: 'released := true', field: 'released' },
  /* 172 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 53, column: 5, text: 'time := adopted.time', field: 'time' },
  /* 173 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 54, column: 5, text: 'locks := adopted.locks', field: 'locks' },
  /* 174 */ { kind: 'when', file: 'spec/cluster/controller/time.mu', line: 63, column: 10, text: 'phase == Acting and (calendarOf(cib) != None or locks != {})', reason: 'nothing depends on the time' },
  /* 175 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 64, column: 5, text: 'awaitingTime := calendarOf(cib) != None', field: 'awaitingTime' },
  /* 176 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 69, column: 8, text: 'self == senior()' },
  /* 177 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 94, column: 5, text: 'time := Some(now)', field: 'time' },
  /* 178 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 95, column: 5, text: 'awaitingTime := false', field: 'awaitingTime' },
  /* 179 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 96, column: 5, text: 'locks := datedAt(locks, now.utc)', field: 'locks' },
  /* 180 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 98, column: 8, text: 'isOutdatedAt(replica.cluster.cib, now)' },
  /* 181 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 110, column: 8, text: 'index.flying == {} and (lacksPlan() or isRecheckDue(replica.cluster.cib, now)) or isExpiryDue(now)' },
  /* 182 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 120, column: 5, text: 'locks := plan.locks', field: 'locks' },
  /* 183 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 121, column: 8, text: 'not urgent and exists _, lock in locks: lock.since == None' },
  /* 184 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 122, column: 5, text: 'nextExpiry := nextExpiryIn(plan.transition.work)', field: 'nextExpiry' },
  /* 185 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 124, column: 28, text: 'nextExpiry := None', field: 'nextExpiry' },
  /* 186 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 136, column: 8, text: 'keepsTime(node)' },
  /* 187 */ { kind: 'when', file: 'spec/cluster/controller/time.mu', line: 137, column: 10, text: 'failed(job, ending) and ending.at < now', reason: 'the result has kept its date' },
  /* 188 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 139, column: 5, text: 'postdated[node] := { date: reported for date, reported in get(postdated, node) ?? {} where hasFailureAt(history, date) } + { now: ending.at }', field: 'postdated' },
  /* 189 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 150, column: 12, text: 'corrected < date' },
  /* 190 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 152, column: 11, text: 'postdated[node] := postdated[node] - { date } + { corrected: reported }', field: 'postdated' },
  /* 191 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 162, column: 8, text: 'name in locks' },
  /* 192 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 162, column: 24, text: 'locks := locks - { name }', field: 'locks' },
  /* 193 */ { kind: 'when', file: 'spec/cluster/controller/time.mu', line: 165, column: 10, text: 'names != {}', reason: 'no lock ends' },
  /* 194 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 166, column: 5, text: 'locks := locks - names', field: 'locks' },
  /* 195 */ { kind: 'when', file: 'spec/cluster/controller/time.mu', line: 172, column: 10, text: 'locks != {}', reason: 'no resource is locked' },
  /* 196 */ { kind: 'assign', file: 'spec/cluster/controller/replanning.mu', line: 22, column: 34, text: 'partial := true', field: 'partial' },
  /* 197 */ { kind: 'if', file: 'spec/cluster/controller/replanning.mu', line: 23, column: 44, text: 'self == min(members) and not armed(replanPause)' },
  /* 198 */ { kind: 'assign', file: 'spec/cluster/controller/replanning.mu', line: 32, column: 5, text: 'partial := false', field: 'partial' },
  /* 199 */ { kind: 'if', file: 'spec/cluster/controller/replanning.mu', line: 34, column: 8, text: 'armed(replanPause) and not continues' },
  /* 200 */ { kind: 'when', file: 'spec/cluster/controller/replanning.mu', line: 39, column: 10, text: 'pauseOn(replica.cluster.cib.nodes[replica.cluster.hosts[node]], name) > 0', reason: 'the promotion is repeated at once' },
  /* 201 */ { kind: 'assign', file: 'spec/cluster/controller/replanning.mu', line: 41, column: 5, text: 'pausedPromotions[name] := (get(pausedPromotions, name) ?? {}) + { node }', field: 'pausedPromotions' },
  /* 202 */ { kind: 'assign', file: 'spec/cluster/controller/replanning.mu', line: 48, column: 32, text: 'pausedPromotions := {}', field: 'pausedPromotions' },
  /* 203 */ { kind: 'if', file: 'spec/cluster/controller/activation.mu', line: 53, column: 8, text: 'isActivation(job) and awaitsRenewal(job)' },
  /* 204 */ { kind: 'assign', file: 'spec/cluster/controller/activation.mu', line: 64, column: 5, text: 'rememberOperation(memory, replica.cluster, job, target)', field: 'memory' },
  /* 205 */ { kind: 'when', file: 'spec/cluster/controller/activation.mu', line: 79, column: 10, text: 'stopDueBeforeUnfencing(gateView(), node) is Some(job)', reason: 'nothing has to be stopped there first' },
  /* 206 */ { kind: 'assign', file: 'spec/cluster/controller/activation.mu', line: 91, column: 5, text: 'refusals := append(refusals, action)', field: 'refusals' },
  /* 207 */ { kind: 'assign', file: 'spec/cluster/controller/activation.mu', line: 99, column: 5, text: 'retriesAfterRefusal := if isRetry then retriesAfterRefusal + 1 else 0', field: 'retriesAfterRefusal' },
  /* 208 */ { kind: 'assign', file: 'spec/cluster/controller/activation.mu', line: 100, column: 5, text: 'refusals := []', field: 'refusals' },
  /* 209 */ { kind: 'assign', file: 'spec/cluster/controller/activation.mu', line: 103, column: 41, text: 'memory := now', field: 'memory' },
  /* 210 */ { kind: 'assign', file: 'spec/cluster/controller/activation.mu', line: 105, column: 5, text: 'memory.erased[name] := (get(memory.erased, name) ?? {}) + { nodeAt(h) }', field: 'memory' },
  /* 211 */ { kind: 'assign', file: 'spec/cluster/controller/activation.mu', line: 107, column: 42, text: 'rememberDoubts(memory, cib, doubted, members)', field: 'memory' },
  /* 212 */ { kind: 'assign', file: 'spec/cluster/controller/activation.mu', line: 111, column: 47, text: 'neverQuorate := nodes', field: 'neverQuorate' },
  /* 213 */ { kind: 'assign', file: 'spec/cluster/controller/activation.mu', line: 113, column: 5, text: 'hadQuorum := true', field: 'hadQuorum' },
  /* 214 */ { kind: 'assign', file: 'spec/cluster/controller/activation.mu', line: 114, column: 5, text: 'neverQuorate := {}', field: 'neverQuorate' },
  /* 215 */ { kind: 'when', file: 'spec/cluster/controller/activation.mu', line: 119, column: 10, text: 'config.takesProposals and node in replica.cluster.hosts', reason: 'it is no proposal of the checks' },
  /* 216 */ { kind: 'when', file: 'spec/cluster/controller/activation.mu', line: 120, column: 10, text: 'not awaitingSatellites and not lacksPlan() and dissenter == None', reason: 'no step of the scheduler could begin' },
  /* 217 */ { kind: 'assign', file: 'spec/cluster/controller/withdrawals.mu', line: 33, column: 46, text: 'lapsed := lapsed - tickets', field: 'lapsed' },
  /* 218 */ { kind: 'if', file: 'spec/cluster/controller/withdrawals.mu', line: 55, column: 8, text: 'isWithheld' },
  /* 219 */ { kind: 'if', file: 'spec/cluster/controller/withdrawals.mu', line: 70, column: 8, text: 'instances != {}' },
  /* 220 */ { kind: 'when', file: 'spec/cluster/controller/withdrawals.mu', line: 71, column: 10, text: 'phase == Acting', reason: 'the sessions of the satellites have ended' },
  /* 221 */ { kind: 'if', file: 'spec/cluster/controller/withdrawals.mu', line: 72, column: 8, text: 'exists h in keys(remotes): isOnline(replica.cluster.cib.nodes[h]) and pendingWithoutRight(hostHistory(h)) != {}' },
  /* 222 */ { kind: 'when', file: 'spec/cluster/controller/roles.mu', line: 32, column: 10, text: 'job.class != "stonith" and cancelsMonitors(job)', reason: 'the operation changes no role' },
  /* 223 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 35, column: 5, text: 'setRecord(roles, node, i, afterBeginning(recordOf(roles, node, i), job.task, mayArrive))', field: 'roles' },
  /* 224 */ { kind: 'if', file: 'spec/cluster/controller/roles.mu', line: 36, column: 8, text: 'target != node' },
  /* 225 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 36, column: 25, text: 'setRecord(roles, target, i, expectingArrival(recordOf(roles, target, i)))', field: 'roles' },
  /* 226 */ { kind: 'when', file: 'spec/cluster/controller/roles.mu', line: 41, column: 10, text: 'isOnline(replica.cluster.cib.nodes[h]) and job.class != "stonith"', reason: 'the result changes no role' },
  /* 227 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 44, column: 5, text: 'setRecord( roles, node, instanceIn(job), afterDelivery(before, result, historyOf(hostHistory(h), job), replica.cluster.cib) )', field: 'roles' },
  /* 228 */ { kind: 'if', file: 'spec/cluster/controller/roles.mu', line: 57, column: 12, text: 'history.class != "stonith"' },
  /* 229 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 59, column: 11, text: 'setRecord(roles, n, i, afterHistory(recordOf(roles, n, i), history, cib, isOnline(cib.nodes[h])))', field: 'roles' },
  /* 230 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 66, column: 41, text: 'roles := roles - nodes', field: 'roles' },
  /* 231 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 67, column: 41, text: 'roles := roles & nodes', field: 'roles' },
  /* 232 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 68, column: 29, text: 'mayHaveForgotten := true', field: 'mayHaveForgotten' },
  /* 233 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 80, column: 5, text: 'roles := { n: records for n, records in merged where records != {} }', field: 'roles' },
  /* 234 */ { kind: 'if', file: 'spec/cluster/controller/roles.mu', line: 81, column: 8, text: 'ringNodesOf(replica.cluster) subset members or exists _, r in reports - { self }: not r.fresh' },
  /* 235 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 82, column: 7, text: 'mayHaveForgotten := false', field: 'mayHaveForgotten' },
  /* 236 */ { kind: 'when', file: 'spec/cluster/controller/roles.mu', line: 88, column: 10, text: 'confirmation.node in replica.cluster.hosts', reason: 'the gate has no such record' },
  /* 237 */ { kind: 'when', file: 'spec/cluster/controller/roles.mu', line: 92, column: 10, text: 'instances != {}', reason: 'no role is lowered' },
  /* 238 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 93, column: 5, text: 'applyConfirmation(roles, confirmation, replica.cluster)', field: 'roles' },
  /* 239 */ { kind: 'assign', file: 'spec/cluster/controller/deletions.mu', line: 18, column: 5, text: 'deletions := withLaterSuccessors(deletions, before, replica.cluster.cib)', field: 'deletions' },
  /* 240 */ { kind: 'assign', file: 'spec/cluster/controller/deletions.mu', line: 19, column: 5, text: 'deletions := deletions + deletionsBetween(before, replica.cluster.cib, changed)', field: 'deletions' },
  /* 241 */ { kind: 'when', file: 'spec/cluster/controller/deletions.mu', line: 25, column: 10, text: 'no one in deletions: job.name in one.operations', reason: 'its deletion is on record' },
  /* 242 */ { kind: 'assign', file: 'spec/cluster/controller/deletions.mu', line: 26, column: 5, text: 'deletions := deletions + deletionOfStray(job, replica.cluster.cib)', field: 'deletions' },
  /* 243 */ { kind: 'if', file: 'spec/cluster/controller/deletions.mu', line: 30, column: 8, text: 'known != {}' },
  /* 244 */ { kind: 'assign', file: 'spec/cluster/controller/deletions.mu', line: 30, column: 22, text: 'deletions := deletions + known', field: 'deletions' },
  /* 245 */ { kind: 'assign', file: 'spec/cluster/controller/deletions.mu', line: 35, column: 5, text: 'deletions := stillDeleted(deletions, replica.cluster.cib)', field: 'deletions' },
  /* 246 */ { kind: 'when', file: 'spec/cluster/controller/deletions.mu', line: 40, column: 10, text: 'deletions != {}', reason: 'no deletion is in progress' },
  /* 247 */ { kind: 'when', file: 'spec/cluster/controller/deletions.mu', line: 42, column: 10, text: 'no _, h in replica.cluster.hosts & members: isClean(replica.cluster.cib.nodes[h])', reason: 'a member counts as down, and is about to leave' },
  /* 248 */ { kind: 'assign', file: 'spec/cluster/controller/deletions.mu', line: 46, column: 5, text: 'deletions := unfinished(deletions, replica.cluster.cib, unprobed)', field: 'deletions' },
  /* 249 */ { kind: 'when', file: 'spec/cluster/controller/plan-digests.mu', line: 30, column: 10, text: 'config.comparesPlans and size(members) > 1', reason: 'no member would compare it' },
  /* 250 */ { kind: 'if', file: 'spec/cluster/controller/plan-digests.mu', line: 32, column: 8, text: 'isFallback' },
  /* 251 */ { kind: 'assign', file: 'spec/cluster/controller/plan-digests.mu', line: 34, column: 5, text: 'expectedDigests := { n: append(get(expectedDigests, n) ?? [], digest) for n in members - { self } }', field: 'expectedDigests' },
  /* 252 */ { kind: 'when', file: 'spec/cluster/controller/plan-digests.mu', line: 39, column: 10, text: 'from != self and dissenter == None', reason: 'there is nothing to learn from it' },
  /* 253 */ { kind: 'if', file: 'spec/cluster/controller/plan-digests.mu', line: 40, column: 8, text: 'first(get(expectedDigests, from) ?? []) == Some(digest)' },
  /* 254 */ { kind: 'assign', file: 'spec/cluster/controller/plan-digests.mu', line: 41, column: 7, text: 'expectedDigests[from] := drop(expectedDigests[from], 1)', field: 'expectedDigests' },
  /* 255 */ { kind: 'assign', file: 'spec/cluster/controller/plan-digests.mu', line: 43, column: 7, text: 'dissenter := Some(from)', field: 'dissenter' },
  /* 256 */ { kind: 'if', file: 'spec/cluster/controller/failed-plans.mu', line: 30, column: 8, text: 'unableToPlan != {} and self not in unableToPlan' },
  /* 257 */ { kind: 'if', file: 'spec/cluster/controller/failed-plans.mu', line: 31, column: 8, text: 'armed(planPause)' },
  /* 258 */ { kind: 'assign', file: 'spec/cluster/controller/failed-plans.mu', line: 32, column: 7, text: 'planFailed := true', field: 'planFailed' },
  /* 259 */ { kind: 'if', file: 'spec/cluster/controller/failed-plans.mu', line: 39, column: 12, text: 'self in unableToPlan' },
  /* 260 */ { kind: 'assign', file: 'spec/cluster/controller/failed-plans.mu', line: 40, column: 9, text: 'planFailed := false', field: 'planFailed' },
  /* 261 */ { kind: 'if', file: 'spec/cluster/controller/failed-plans.mu', line: 41, column: 12, text: 'unableToPlan == {}' },
  /* 262 */ { kind: 'assign', file: 'spec/cluster/controller/failed-plans.mu', line: 48, column: 5, text: 'planFailed := true', field: 'planFailed' },
  /* 263 */ { kind: 'assign', file: 'spec/cluster/controller/failed-plans.mu', line: 51, column: 44, text: 'followsFallback := isFallback', field: 'followsFallback' },
  /* 264 */ { kind: 'assign', file: 'spec/cluster/controller/failed-plans.mu', line: 52, column: 30, text: 'unableToPlan := {}', field: 'unableToPlan' },
  /* 265 */ { kind: 'assign', file: 'spec/cluster/controller/failed-plans.mu', line: 54, column: 5, text: 'unableToPlan := if able then unableToPlan - { node } else unableToPlan + { node }', field: 'unableToPlan' },
  /* 266 */ { kind: 'if', file: 'spec/cluster/controller/failed-plans.mu', line: 55, column: 8, text: 'phase == Acting' },
  /* 267 */ { kind: 'if', file: 'spec/cluster/controller/failed-plans.mu', line: 64, column: 8, text: 'input.urgent or exists _, s in steps: taskOf(s) != ""' },
  /* 268 */ { kind: 'when', file: 'spec/cluster/controller/overdue-plans.mu', line: 72, column: 10, text: 'delayedPlan == PatientPlan', reason: 'no plan is delayed, or it is urgent already' },
  /* 269 */ { kind: 'assign', file: 'spec/cluster/controller/overdue-plans.mu', line: 73, column: 5, text: 'delayedPlan := UrgentPlan', field: 'delayedPlan' },
  /* 270 */ { kind: 'assign', file: 'spec/cluster/controller/overdue-plans.mu', line: 74, column: 5, text: 'abandonedFor := Some(reason)', field: 'abandonedFor' },
  /* 271 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 75, column: 8, text: 'not armed(urgency)' },
  /* 272 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 77, column: 8, text: 'not armed(ticketWait)' },
  /* 273 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 82, column: 8, text: 'delayedPlan == UrgentPlan' },
  /* 274 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 94, column: 8, text: 'armed(planPause)' },
  /* 275 */ { kind: 'assign', file: 'spec/cluster/controller/overdue-plans.mu', line: 94, column: 27, text: 'abandonedFor := Some(HungPlan)', field: 'abandonedFor' },
  /* 276 */ { kind: 'assign', file: 'spec/cluster/controller/overdue-plans.mu', line: 95, column: 5, text: 'delayedPlan := NoDelayedPlan', field: 'delayedPlan' },
  /* 277 */ { kind: 'when', file: 'spec/cluster/controller/overdue-plans.mu', line: 108, column: 10, text: 'phase == Acting and timed and armed(planPause) and abandonedFor == Some(DoubtfulGrant)', reason: 'no doubt has ended' },
  /* 278 */ { kind: 'assign', file: 'spec/cluster/controller/overdue-plans.mu', line: 110, column: 5, text: 'abandonedFor := Some(LostTicket)', field: 'abandonedFor' },
  /* 279 */ { kind: 'when', file: 'spec/cluster/controller/overdue-plans.mu', line: 114, column: 10, text: 'abandonedFor == Some(LostTicket) and armed(planPause) and not isVacating(planInput())', reason: 'no reason has gone' },
  /* 280 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 121, column: 8, text: 'delayedPlan != UrgentPlan' },
  /* 281 */ { kind: 'assign', file: 'spec/cluster/controller/overdue-plans.mu', line: 121, column: 36, text: 'abandonedFor := None', field: 'abandonedFor' },
  /* 282 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 122, column: 8, text: 'planFailed' },
  /* 283 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 56, column: 5, text: 'aborted := true', field: 'stale' },
  /* 284 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 57, column: 5, text: 'onlyNotified := false', field: 'onlyNotified' },
  /* 285 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 58, column: 5, text: 'restarting := {}', field: 'restarting' },
  /* 286 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 64, column: 5, text: 'restarting := completing', field: 'restarting' },
  /* 287 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 66, column: 41, text: 'unabortableSteps := unabortableSteps + ids', field: 'lasting' },
  /* 288 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 69, column: 5, text: 'steps := now', field: 'steps' },
  /* 289 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 70, column: 5, text: 'index := indexOf(steps)', field: 'index' },
  /* 290 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 78, column: 8, text: 'not underWay() and (partial and not awaitsOnlyFencing() or idle() and exists _, done in vacant: not done)' },
  /* 291 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 85, column: 8, text: 'nextExpiry != None and idle()' },
  /* 292 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 86, column: 8, text: 'remotes != {} and idle()' },
  /* 293 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 112, column: 10, text: 'dissenter == None', reason: 'the status has to be exchanged again' },
  /* 294 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 113, column: 10, text: 'not awaitingNodes or hasLeftoverWithoutTicket()', reason: 'the starting cluster still waits for its nodes' },
  /* 295 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 114, column: 8, text: 'aborted' },
  /* 296 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 115, column: 10, text: 'not awaitingSatellites', reason: 'satellites have yet to report' },
  /* 297 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 116, column: 10, text: 'not awaitingTime', reason: 'the date rules may be outdated' },
  /* 298 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 117, column: 8, text: 'aborted and not underWay()' },
  /* 299 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 118, column: 8, text: 'aborted and underWay() and mayRunWithoutTicket(replica.cluster.cib)' },
  /* 300 */ { kind: 'while', file: 'spec/cluster/controller/transition.mu', line: 119, column: 11, text: 'aborted and not underWay()' },
  /* 301 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 120, column: 8, text: 'aborted' },
  /* 302 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 121, column: 7, text: 'due := {}', field: 'due' },
  /* 303 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 122, column: 7, text: 'backlog := {}', field: 'backlog' },
  /* 304 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 124, column: 10, text: 'not aborted', reason: 'actions are in flight' },
  /* 305 */ { kind: 'while', file: 'spec/cluster/controller/transition.mu', line: 127, column: 11, text: 'next != []' },
  /* 306 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 132, column: 8, text: 'size(actions) > 1' },
  /* 307 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 134, column: 10, text: 'size(absent) >= size(members)' },
  /* 308 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 154, column: 5, text: 'due := {}', field: 'due' },
  /* 309 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 155, column: 8, text: 'next != [] or index.flying != {} or exists id in index.fences: steps[id].begun' },
  /* 310 */ { kind: 'where', file: 'spec/cluster/controller/transition.mu', line: 166, column: 21, text: 'isFull(h)' },
  /* 311 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 166, column: 34, text: 'backlog[h] := append(get(backlog, h) ?? [], id)', field: 'backlog' },
  /* 312 */ { kind: 'while', file: 'spec/cluster/controller/transition.mu', line: 174, column: 11, text: 'rest != [] and not isFull(host)' },
  /* 313 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 176, column: 10, text: 'rest[0] in steps and not steps[rest[0]].begun' },
  /* 314 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 179, column: 5, text: 'backlog := if rest == [] then backlog - { host } else backlog + { host: rest }', field: 'backlog' },
  /* 315 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 185, column: 10, text: 'steps[id].command != PseudoAction and taskOf(steps[id]) != taskNotify' },
  /* 316 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 186, column: 9, text: 'onlyNotified := false', field: 'onlyNotified' },
  /* 317 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 188, column: 7, text: 'due := due + (get(index.followers, id) ?? {})', field: 'due' },
  /* 318 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 189, column: 7, text: 'index := withoutStep(index, id, steps[id])', field: 'index' },
  /* 319 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 190, column: 7, text: 'steps := steps - { id }', field: 'steps' },
  /* 320 */ { kind: 'while', file: 'spec/cluster/controller/transition.mu', line: 203, column: 11, text: 'unblockedLasting() != {}' },
  /* 321 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 245, column: 8, text: 'planned == None' },
  /* 322 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 246, column: 10, text: 'planned is Some(plan)', reason: 'a member cannot plan' },
  /* 323 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 247, column: 8, text: 'plan.begins' },
  /* 324 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 260, column: 5, text: 'unabortableSteps := {}', field: 'lasting' },
  /* 325 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 261, column: 5, text: 'aborted := false', field: 'stale' },
  /* 326 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 262, column: 5, text: 'restarting := {}', field: 'restarting' },
  /* 327 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 264, column: 5, text: 'steps := planned', field: 'steps' },
  /* 328 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 265, column: 5, text: 'index := indexOf(steps)', field: 'index' },
  /* 329 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 266, column: 5, text: 'due := keys(steps)', field: 'due' },
  /* 330 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 267, column: 5, text: 'backlog := {}', field: 'backlog' },
  /* 331 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 274, column: 5, text: 'unabortableSteps := unabortable(steps, work)', field: 'lasting' },
  /* 332 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 278, column: 5, text: 'onlyNotified := plan.notifiesOnce', field: 'onlyNotified' },
  /* 333 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 280, column: 10, text: 'place() != None or remotes != {}', reason: 'this node executes and forwards nothing' },
  /* 334 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 294, column: 10, text: 'admitted', reason: 'the gate has refused it' },
  /* 335 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 297, column: 8, text: 'job.task == taskStart' },
  /* 336 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 300, column: 8, text: 'route != None' },
  /* 337 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 303, column: 10, text: 'not isWithheld', reason: 'the ring has yet to learn that the right to it has ended' },
  /* 338 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 304, column: 8, text: 'h in remotes' },
  /* 339 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 307, column: 8, text: 'Some(h) == place()' },
  /* 340 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 318, column: 8, text: 'hostOf(step) == None or unreachable' },
  /* 341 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 320, column: 12, text: 'not unreachable', reason: 'an aborted transition notifies a satellite that was lost meanwhile' },
  /* 342 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 322, column: 7, text: 'steps[id].begun := true', field: 'steps' },
  /* 343 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 323, column: 7, text: 'withBegun(index, id, step.command)', field: 'index' },
  /* 344 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 336, column: 14, text: 'not mayBeActive or no r in replica.cluster.cib.resources: r.name == name', reason: 'the history shows the agent with which the resource has to be stopped' },
  /* 345 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 339, column: 12, text: 'not mayBeActive and exists one in hostHistory(h).histories: one.name == name' },
  /* 346 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 353, column: 10, text: 'cancelsMonitors(job) and exists o in monitors: o.status == statusPending', reason: 'no monitor is pending' },
  /* 347 */ { kind: 'where', file: 'spec/cluster/controller/transition.mu', line: 355, column: 48, text: 'h == host and other.interval > 0 and sameResource(other, job)' },
  /* 348 */ { kind: 'assign', file: 'spec/cluster/controller/replica.mu', line: 30, column: 24, text: 'replica.cluster := cluster', field: 'replica' },
  /* 349 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 61, column: 5, text: 'members := {}', field: 'members' },
  /* 350 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 66, column: 5, text: 'ring := installed', field: 'ring' },
  /* 351 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 67, column: 5, text: 'members := all', field: 'members' },
  /* 352 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 68, column: 8, text: 'size(all) > 1' },
  /* 353 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 85, column: 5, text: 'hasPreviousRelease := isMixed', field: 'hasPreviousRelease' },
  /* 354 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 86, column: 5, text: 'ringVerdict := verdict', field: 'ringVerdict' },
  /* 355 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 89, column: 8, text: 'satellitesOf(cluster) == {}' },
  /* 356 */ { kind: 'when', file: 'spec/cluster/controller/status-exchange.mu', line: 190, column: 10, text: 'now != quorate', reason: 'the value is unchanged' },
  /* 357 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 191, column: 5, text: 'quorate := now', field: 'quorate' },
  /* 358 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 192, column: 8, text: 'self in keys(reports)' },
  /* 359 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 193, column: 8, text: 'not now' },
  /* 360 */ { kind: 'when', file: 'spec/cluster/controller/status-exchange.mu', line: 254, column: 10, text: 'self == min(members)', reason: 'only the member with the lowest id sends this' },
  /* 361 */ { kind: 'when', file: 'spec/cluster/controller/sightings.mu', line: 69, column: 10, text: 'owner == "Controller" and unsavedSighting == Some(number)', reason: 'it is not the save of the latest newcomer' },
  /* 362 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 70, column: 5, text: 'unsavedSighting := None', field: 'unsavedSighting' },
  /* 363 */ { kind: 'if', file: 'spec/cluster/controller/sightings.mu', line: 71, column: 8, text: 'reportAwaitsSave' },
  /* 364 */ { kind: 'if', file: 'spec/cluster/controller/sightings.mu', line: 71, column: 55, text: 'quorumAwaitsSave' },
  /* 365 */ { kind: 'if', file: 'spec/cluster/controller/sightings.mu', line: 75, column: 8, text: 'not established' },
  /* 366 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 75, column: 26, text: 'seen := {}', field: 'seen' },
  /* 367 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 84, column: 5, text: 'seen := seen + { n: ring.seq for n in nodes }', field: 'seen' },
  /* 368 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 85, column: 5, text: 'asOf := asOf + { n: ring.seq for n in nodes }', field: 'asOf' },
  /* 369 */ { kind: 'assign', file: 'spec/cluster/controller/sightings.mu', line: 107, column: 27, text: 'mayBeOutdated := true', field: 'mayBeOutdated' },
  /* 370 */ { kind: 'where', file, line: 105, column: 49, text: 'theirs == ring and from in members' },
  /* 371 */ { kind: 'where', file, line: 106, column: 35, text: 'theirs == ring' },
  /* 372 */ { kind: 'where', file, line: 107, column: 28, text: 'from in keys(reports)' },
  /* 373 */ { kind: 'where', file, line: 108, column: 42, text: 'from in keys(reports)' },
  /* 374 */ { kind: 'where', file, line: 109, column: 35, text: 'done and from in keys(reports)' },
  /* 375 */ { kind: 'where', file, line: 110, column: 42, text: 'theirs == ring' },
  /* 376 */ { kind: 'where', file, line: 111, column: 42, text: 'theirs == ring' },
  /* 377 */ { kind: 'if', file, line: 111, column: 63, text: 'fencer == self' },
  /* 378 */ { kind: 'where', file, line: 114, column: 30, text: 'from in keys(reports)' },
  /* 379 */ { kind: 'where', file, line: 124, column: 35, text: 'done' },
  /* 380 */ { kind: 'where', file, line: 125, column: 32, text: 'holdsUpDeadMan(node)' },
  /* 381 */ { kind: 'where', file, line: 126, column: 34, text: 'done' },
  /* 382 */ { kind: 'where', file, line: 127, column: 28, text: 'not unfencingFailed' },
  /* 383 */ { kind: 'where', file, line: 129, column: 28, text: 'from in keys(reports)' },
  /* 384 */ { kind: 'where', file, line: 133, column: 42, text: 'theirs == ring' },
  /* 385 */ { kind: 'where', file, line: 134, column: 42, text: 'theirs == ring' },
  /* 386 */ { kind: 'if', file, line: 134, column: 63, text: 'fencer == self' },
  /* 387 */ { kind: 'where', file, line: 137, column: 30, text: 'from in keys(reports)' },
  /* 388 */ { kind: 'where', file, line: 139, column: 42, text: 'theirs == ring' },
  /* 389 */ { kind: 'where', file, line: 140, column: 35, text: 'theirs == ring' },
  /* 390 */ { kind: 'where', file, line: 142, column: 40, text: 'theirs == ring' },
  /* 391 */ { kind: 'assign', file: 'spec/cluster/controller/inherited.mu', line: 18, column: 5, text: 'inherited := probes', field: 'inherited' },
  /* 392 */ { kind: 'assign', file: 'spec/cluster/controller/inherited.mu', line: 19, column: 5, text: 'survived := sameBoot', field: 'survived' },
  /* 393 */ { kind: 'assign', file: 'spec/cluster/controller/inherited.mu', line: 22, column: 5, text: 'resetUnproven := true', field: 'resetUnproven' },
  /* 394 */ { kind: 'when', file: 'spec/cluster/controller/histories.mu', line: 28, column: 10, text: 'job.interval == 0 or mustRecord(own, job, ending) or isNewFailure(own, job, ending) and awaitsStop(job)', reason: 'the result of the recurring operation is unchanged' },
  /* 395 */ { kind: 'assign', file: 'spec/cluster/controller/histories.mu', line: 30, column: 5, text: 'own := afterResult(own, job, ending)', field: 'own' },
  /* 396 */ { kind: 'when', file: 'spec/cluster/controller/fencing.mu', line: 182, column: 10, text: 'done and action != "on"', reason: 'no node was fenced' },
  /* 397 */ { kind: 'assign', file: 'spec/cluster/controller/fencing.mu', line: 183, column: 5, text: 'fenced := fenced + { node }', field: 'fenced' },
  /* 398 */ { kind: 'if', file: 'spec/cluster/controller/fencing.mu', line: 184, column: 8, text: 'tracksSurvivors() and size(members) <= 1' },
  /* 399 */ { kind: 'assign', file: 'spec/cluster/controller/fencing.mu', line: 184, column: 51, text: 'fencedAlone := fencedAlone + { node } - { self }', field: 'fencedAlone' },
  /* 400 */ { kind: 'assign', file: 'spec/cluster/controller/reboots.mu', line: 16, column: 26, text: 'rebooting[node] := ring.seq', field: 'rebooting' },
  /* 401 */ { kind: 'when', file: 'spec/cluster/controller/reboots.mu', line: 18, column: 10, text: 'node in rebooting and node in members', reason: 'no reboot of a member awaits confirmation' },
  /* 402 */ { kind: 'if', file: 'spec/cluster/controller/reboots.mu', line: 22, column: 8, text: 'get(rebooting, node) ?? ring.seq < ring.seq and node in members' },
  /* 403 */ { kind: 'assign', file: 'spec/cluster/controller/reboots.mu', line: 25, column: 5, text: 'rebooting := rebooting - { node }', field: 'rebooting' },
  /* 404 */ { kind: 'where', file: 'spec/cluster/controller/requests.mu', line: 31, column: 42, text: 'node in keys(replica.cluster.hosts & online())' },
  /* 405 */ { kind: 'where', file: 'spec/cluster/controller/requests.mu', line: 35, column: 39, text: 'node in keys(replica.cluster.hosts & members)' },
  /* 406 */ { kind: 'where', file: 'spec/cluster/controller/requests.mu', line: 39, column: 33, text: 'node not in online()' },
  /* 407 */ { kind: 'where', file: 'spec/cluster/controller/requests.mu', line: 41, column: 33, text: 'node in keys(replica.cluster.hosts)' },
  /* 408 */ { kind: 'where', file: 'spec/cluster/controller/requests.mu', line: 42, column: 39, text: 'node in keys(replica.cluster.hosts)' },
  /* 409 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 48, column: 8, text: 'not (order is SetTicket(_, _, _) or order is LeaseTicket(_, _, _))' },
  /* 410 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 67, column: 5, text: 'doubtedTickets := unsure', field: 'doubtedTickets' },
  /* 411 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 68, column: 8, text: 'tickets != replica.cluster.cib.tickets or isRenewed' },
  /* 412 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 73, column: 8, text: 'hasChanged' },
  /* 413 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 74, column: 8, text: 'phase == Acting' },
  /* 414 */ { kind: 'when', file: 'spec/cluster/controller/requests.mu', line: 78, column: 10, text: 'written != attributes', reason: 'nothing has changed' },
  /* 415 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 80, column: 5, text: 'attributes := written', field: 'attributes' },
  /* 416 */ { kind: 'when', file: 'spec/cluster/controller/requests.mu', line: 81, column: 10, text: 'phase == Acting', reason: 'the first transition on this ring will use them' },
  /* 417 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 82, column: 8, text: 'not affectsPlan(replica.cluster.cib, before, written)' },
  /* 418 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 85, column: 5, text: 'awaitingSatellites := true', field: 'held' },
  /* 419 */ { kind: 'when', file: 'spec/cluster/controller/satellites.mu', line: 91, column: 10, text: 'node in keys(replica.cluster.hosts)', reason: 'the satellite was removed from the CIB' },
  /* 420 */ { kind: 'if', file: 'spec/cluster/controller/satellites.mu', line: 97, column: 10, text: 'hostOf(steps[min(ids)]) == Some(h)' },
  /* 421 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 99, column: 5, text: 'awaitingSatellites := true', field: 'held' },
  /* 422 */ { kind: 'when', file: 'spec/cluster/controller/satellites.mu', line: 115, column: 10, text: 'awaitingSatellites or without != inGracePeriod', reason: 'transitions are not suspended' },
  /* 423 */ { kind: 'if', file: 'spec/cluster/controller/satellites.mu', line: 116, column: 8, text: 'without != inGracePeriod' },
  /* 424 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 119, column: 5, text: 'awaitingSatellites := false', field: 'held' },
  /* 425 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 120, column: 5, text: 'inGracePeriod := without', field: 'unheard' },
  /* 426 */ { kind: 'when', file: 'spec/cluster/controller/shutdown.mu', line: 30, column: 10, text: 'order == RequestShutdown', reason: 'the request is not a shutdown' },
  /* 427 */ { kind: 'if', file: 'spec/cluster/controller/shutdown.mu', line: 49, column: 8, text: 'phase == Acting and underWay()' },
  /* 428 */ { kind: 'when', file: 'spec/cluster/controller/shutdown.mu', line: 59, column: 10, text: 'id == shutdownBarrierId', reason: 'the answer is for the runtime' },
  /* 429 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 72, column: 8, text: 'phase == Acting' },
  /* 430 */ { kind: 'when', file: 'spec/cluster/controller/time.mu', line: 76, column: 10, text: 'phase == Acting and self == senior()', reason: 'the ring has changed since the request' },
  /* 431 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 80, column: 8, text: 'awaitingTime or isOutdatedAt(cib, now) or dated != locks or expiredAt(cib, locks, now.utc) != {}' },
  /* 432 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 84, column: 8, text: 'isExpiryDue(reading.utc) or isSetBack' },
  /* 433 */ { kind: 'when', file: 'spec/cluster/controller/time.mu', line: 86, column: 10, text: 'calendarOf(cib) != None or expiriesOf(cib, dated) != {} or expiring != {}', reason: 'nothing depends on the time' },
  /* 434 */ { kind: 'when', file: 'spec/cluster/controller/time.mu', line: 105, column: 10, text: 'sendsTicks()', reason: 'another member keeps the time' },
  /* 435 */ { kind: 'when', file: 'spec/cluster/controller/replanning.mu', line: 45, column: 10, text: 'phase == Acting', reason: 'a new ring gets a transition anyway' },
  /* 436 */ { kind: 'assign', file: 'spec/cluster/controller/withdrawals.mu', line: 30, column: 5, text: 'lapsed := lapsed + tickets', field: 'lapsed' },
  /* 437 */ { kind: 'if', file: 'spec/cluster/controller/withdrawals.mu', line: 81, column: 10, text: 'withoutPendingOperation(own, job) != own or phase == Acting and command in index.flying' },
  /* 438 */ { kind: 'if', file: 'spec/cluster/controller/withdrawals.mu', line: 86, column: 10, text: 'outcomesOf(own, job) == []' },
  /* 439 */ { kind: 'when', file: 'spec/cluster/controller/roles.mu', line: 26, column: 10, text: 'instances != {}', reason: 'nothing was left active' },
  /* 440 */ { kind: 'assign', file: 'spec/cluster/controller/roles.mu', line: 27, column: 5, text: 'roles[self] := { i: leftActive for i in instances }', field: 'roles' },
  /* 441 */ { kind: 'if', file: 'spec/cluster/controller/plan-digests.mu', line: 51, column: 8, text: 'dissenter != None' },
  /* 442 */ { kind: 'assign', file: 'spec/cluster/controller/overdue-plans.mu', line: 50, column: 5, text: 'delayedPlan := PatientPlan', field: 'delayedPlan' },
  /* 443 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 52, column: 8, text: 'usesTickets or afterHalt' },
  /* 444 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 53, column: 8, text: 'vacating or phase == Acting and isVacating(planInput())' },
  /* 445 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 55, column: 15, text: 'usesTickets' },
  /* 446 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 61, column: 8, text: 'not armed(planPause)' },
  /* 447 */ { kind: 'assign', file: 'spec/cluster/controller/overdue-plans.mu', line: 61, column: 31, text: 'abandonedFor := None', field: 'abandonedFor' },
  /* 448 */ { kind: 'assign', file: 'spec/cluster/controller/overdue-plans.mu', line: 62, column: 5, text: 'delayedPlan := NoDelayedPlan', field: 'delayedPlan' },
  /* 449 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 67, column: 8, text: 'dependencies(replica.cluster.cib) != []' },
  /* 450 */ { kind: 'assign', file: 'spec/cluster/controller/overdue-plans.mu', line: 87, column: 5, text: 'abandonedFor := Some(HungPlan)', field: 'abandonedFor' },
  /* 451 */ { kind: 'if', file: 'spec/cluster/controller/overdue-plans.mu', line: 103, column: 8, text: 'phase == Waiting or isVacating(planInput())' },
]

const rules: Rules<ControllerConfig, ControllerState> = {
  state: [
    { name: 'seen', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: true },
    { name: 'deletions', shape: { kind: 'set', of: DeletionShape }, durable: true },
    { name: 'replica', shape: ReplicaShape, durable: false },
    { name: 'ring', shape: RingShape, durable: false },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'reports', shape: { kind: 'map', key: { kind: 'node' }, of: MemberStatusShape }, durable: false },
    { name: 'knowledge', shape: { kind: 'map', key: { kind: 'node' }, of: KnowledgeShape }, durable: false },
    { name: 'ringVerdict', shape: RingVerdictShape, durable: false },
    { name: 'hasPreviousRelease', shape: { kind: 'bool' }, durable: false },
    { name: 'quorate', shape: { kind: 'bool' }, durable: false },
    { name: 'fresh', shape: { kind: 'bool' }, durable: false },
    { name: 'since', shape: { kind: 'int' }, durable: false },
    { name: 'waits', source: 'awaitingNodes', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    { name: 'asOf', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'mayBeOutdated', shape: { kind: 'bool' }, durable: false },
    { name: 'standing', shape: StandingShape, durable: false },
    { name: 'companions', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'unsavedSighting', shape: { kind: 'option', of: { kind: 'int' } }, durable: false },
    { name: 'quorumAwaitsSave', shape: { kind: 'bool' }, durable: false },
    { name: 'reportAwaitsSave', shape: { kind: 'bool' }, durable: false, phases: ['Waiting'] },
    { name: 'inherited', shape: { kind: 'map', key: JobShape, of: { kind: 'bool' } }, durable: false },
    { name: 'survived', shape: { kind: 'bool' }, durable: false },
    { name: 'resetUnproven', shape: { kind: 'bool' }, durable: false },
    { name: 'own', shape: NodeHistoryShape, durable: false },
    { name: 'fenced', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'fencedAlone', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    {
      name: 'delays',
      shape: { kind: 'map', key: { kind: 'int' }, of: { kind: 'int' } },
      durable: false,
      phases: ['Acting'],
    },
    { name: 'unfencingFailed', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    { name: 'deadManFailed', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    { name: 'barred', shape: { kind: 'set', of: { kind: 'text' } }, durable: false, phases: ['Acting'] },
    {
      name: 'fencing',
      shape: { kind: 'map', key: { kind: 'node' }, of: RequestShape },
      durable: false,
      phases: ['Acting'],
    },
    { name: 'doubted', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    {
      name: 'routes',
      shape: { kind: 'map', key: { kind: 'int' }, of: RouteShape },
      durable: false,
      phases: ['Acting'],
    },
    { name: 'exposed', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    {
      name: 'vacant',
      shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'bool' } },
      durable: false,
      phases: ['Acting'],
    },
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
    { name: 'doubtedTickets', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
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
    { name: 'released', shape: { kind: 'bool' }, durable: false },
    { name: 'time', shape: { kind: 'option', of: LocalTimeShape }, durable: false },
    { name: 'locks', shape: { kind: 'map', key: { kind: 'text' }, of: ShutdownLockShape }, durable: false },
    { name: 'awaitingTime', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    { name: 'nextExpiry', shape: { kind: 'option', of: { kind: 'int' } }, durable: false, phases: ['Acting'] },
    {
      name: 'postdated',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'map', key: { kind: 'int' }, of: { kind: 'int' } } },
      durable: false,
      phases: ['Acting'],
    },
    { name: 'partial', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    {
      name: 'pausedPromotions',
      shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
      phases: ['Acting'],
    },
    { name: 'neverQuorate', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'hadQuorum', shape: { kind: 'bool' }, durable: false },
    { name: 'memory', shape: GateMemoryShape, durable: false, phases: ['Acting'] },
    { name: 'refusals', shape: { kind: 'list', of: RefusedActionShape }, durable: false, phases: ['Acting'] },
    { name: 'retriesAfterRefusal', shape: { kind: 'int' }, durable: false, phases: ['Acting'] },
    { name: 'lapsed', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    {
      name: 'roles',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'map', key: InstanceShape, of: RoleRecordShape } },
      durable: false,
    },
    { name: 'mayHaveForgotten', shape: { kind: 'bool' }, durable: false },
    {
      name: 'expectedDigests',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: { kind: 'text' } } },
      durable: false,
      phases: ['Acting'],
    },
    { name: 'dissenter', shape: { kind: 'option', of: { kind: 'node' } }, durable: false, phases: ['Acting'] },
    { name: 'unableToPlan', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'planFailed', shape: { kind: 'bool' }, durable: false },
    { name: 'followsFallback', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    { name: 'delayedPlan', shape: DelayedPlanShape, durable: false },
    { name: 'abandonedFor', shape: { kind: 'option', of: AbandonReasonShape }, durable: false },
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
    { name: 'onlyNotified', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ControllerState, Open<ControllerState>>(before, write),
}

export const Controller: Machine<ControllerConfig, ControllerState, {
  hears: Loaded
    | Transitional
    | Regular
    | Synchronized
    | SatellitesSupported
    | QuorumChanged
    | SaveEnded
    | StateSetAside
    | RemotesSeen
    | StateMayBeOutdated
    | Announced
    | Inherited
    | ResetUnproven
    | RunInherited
    | Finished
    | FencingOver
    | RebootBegan
    | SwitchedOffLate
    | RebootSettled
    | ShareNodelist
    | ApplyRequest
    | TicketsChanged
    | AttributesChanged
    | Reconfigured
    | RemoteFound
    | RemoteLost
    | RemoteResult
    | RemoteShutdownRequested
    | Proceed
    | SubmitRequest
    | RequestAnswered
    | ClockRead
    | Clock
    | LeasesLapsed
    | ActivationsWithdrawn
    | ActiveSinceBoot
    | PlanDelayed
    | PlanArrived
    | LeaseExpired
    | GrantInDoubt,
  emits: Announce
    | NodesDown
    | Serving
    | AwaitSave
    | Execute
    | CancelRecurring
    | FencingNeeded
    | FencingOrdered
    | FencedAlive
    | Drain
    | FencingDue
    | TicketStopped
    | SatellitesExpected
    | GraceRenewed
    | RenewRing
    | CommandSatellite
    | ShutdownEscalated
    | Departing
    | SubmitRequest
    | ReadClock
    | ActivationRefused
    | WithdrawActivations
    | ConfirmationDecided
    | TicketHeldBack
    | PlansDiffer
    | PlanFailed
    | FallbackBegun
    | AbandonPlan
    | RemotesSettled
    | RosterChanged
    | Planned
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
  imports: '4641ef350efbbfca',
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
    LoadedShape,
    TransitionalShape,
    RegularShape,
    SynchronizedShape,
    SatellitesSupportedShape,
    QuorumChangedShape,
    SaveEndedShape,
    StateSetAsideShape,
    RemotesSeenShape,
    StateMayBeOutdatedShape,
    AnnouncedShape,
    InheritedShape,
    ResetUnprovenShape,
    RunInheritedShape,
    FinishedShape,
    FencingOverShape,
    RebootBeganShape,
    SwitchedOffLateShape,
    RebootSettledShape,
    ShareNodelistShape,
    ApplyRequestShape,
    TicketsChangedShape,
    AttributesChangedShape,
    ReconfiguredShape,
    RemoteFoundShape,
    RemoteLostShape,
    RemoteResultShape,
    RemoteShutdownRequestedShape,
    ProceedShape,
    SubmitRequestShape,
    RequestAnsweredShape,
    ClockReadShape,
    ClockShape,
    LeasesLapsedShape,
    ActivationsWithdrawnShape,
    ActiveSinceBootShape,
    PlanDelayedShape,
    PlanArrivedShape,
    LeaseExpiredShape,
    GrantInDoubtShape,
  ],
  sends: [],
  emits: [
    AnnounceShape,
    NodesDownShape,
    ServingShape,
    AwaitSaveShape,
    ExecuteShape,
    CancelRecurringShape,
    FencingNeededShape,
    FencingOrderedShape,
    FencedAliveShape,
    DrainShape,
    FencingDueShape,
    TicketStoppedShape,
    SatellitesExpectedShape,
    GraceRenewedShape,
    RenewRingShape,
    CommandSatelliteShape,
    ShutdownEscalatedShape,
    DepartingShape,
    SubmitRequestShape,
    ReadClockShape,
    ActivationRefusedShape,
    WithdrawActivationsShape,
    ConfirmationDecidedShape,
    TicketHeldBackShape,
    PlansDifferShape,
    PlanFailedShape,
    FallbackBegunShape,
    AbandonPlanShape,
    RemotesSettledShape,
    RosterChangedShape,
    PlannedShape,
    FirstCibShape,
    TargetRunsShape,
    NodelistSharedShape,
    ReappearedShape,
    WatchGrantsShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settingsOfController, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy, settle),
}
