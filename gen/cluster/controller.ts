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
  hidesFailure,
  inactiveAndManagedAgain,
  ownProbesDue,
  replacedAgents,
  resourcesOf,
  withStoppedInDoubt,
  withoutCleanedUp,
} from '../cluster/cleanup.ts'
import { failedPromotions, promotionPauses } from '../cluster/controller/promotion-retries.ts'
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
  type AllKnowSatellites,
  AllKnowSatellitesShape,
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type Answer,
  AnswerShape,
  type Ask,
  AskShape,
  type AttributesAre,
  AttributesAreShape,
  type CancelRecurring,
  CancelRecurringShape,
  type Carryover,
  CarryoverShape,
  type CibWord,
  type Clock,
  type ClockRead,
  ClockReadShape,
  ClockShape,
  type Cluster,
  ClusterShape,
  type Departing,
  DepartingShape,
  type Directed,
  DirectedShape,
  type Drain,
  DrainShape,
  type Execute,
  ExecuteShape,
  type Expecting,
  ExpectingShape,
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
  type Inherited,
  InheritedShape,
  type Loaded,
  LoadedShape,
  type Obey,
  ObeyShape,
  type Order,
  type Place,
  type Planned,
  PlannedShape,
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
  type RemoteRan,
  RemoteRanShape,
  type RemoteRetires,
  RemoteRetiresShape,
  type RemotesSeen,
  RemotesSeenShape,
  type RemotesSettled,
  RemotesSettledShape,
  type Replica,
  ReplicaShape,
  type Report,
  ReportShape,
  type Serving,
  ServingShape,
  type ShutdownEscalated,
  ShutdownEscalatedShape,
  type ShutdownLock,
  ShutdownLockShape,
  type StateSetAside,
  StateSetAsideShape,
  type Synchronized,
  SynchronizedShape,
  type TicketStopped,
  TicketStoppedShape,
  type TicketsAre,
  TicketsAreShape,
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
  endsDanglingMigration,
  hasUnfenced,
  isReprobe,
  migratable,
  routesOf,
  scheduleWithoutDeadlock,
  stopsOn,
  withMigrationRoute,
  withReprobes,
  withSafeMigrations,
  withTargetsPrepared,
  withTargetsStoppedLast,
  withoutOldRoutes,
} from '../cluster/migration.ts'
import {
  type NodelistShared,
  NodelistSharedShape,
  type Roster,
  type RosterIs,
  RosterIsShape,
  type ShareNodelist,
  ShareNodelistShape,
} from '../cluster/nodelist.ts'
import {
  type Ending,
  type Job,
  JobShape,
  type Own,
  OwnShape,
  busy,
  cancelsMonitors,
  emptyHistory,
  failed,
  historyOf,
  isConfigured,
  isMonitorEntry,
  isNewFailure,
  isProbe,
  jobFor,
  mayRun,
  mustRecord,
  nodeHistoryOf,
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
import { probesFirst } from '../cluster/probes-first.ts'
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
  probingBeforeUnfencing,
  stoppingSurvivorsFirst,
  unfencingFirst,
  unfencingOnlyWithQuorum,
  withProbeFirst,
  withoutEarlyUnfencing,
  withoutProbeFirst,
} from '../cluster/rejoining.ts'
import { comparisonsDue } from '../cluster/reload.ts'
import { asLastReported, independentOf } from '../cluster/remote-grace.ts'
import type { Directive } from '../cluster/remote-messages.ts'
import { changesPromotionScores, hostsWithChanges, restartsUnderWay } from '../cluster/restarts.ts'
import { rosterOf } from '../cluster/roster.ts'
import {
  cleanupEndsLock,
  datedAt,
  expiredAt,
  expiriesOf,
  locksAfter,
  locksInForce,
  withLocks,
} from '../cluster/shutdown-locks.ts'
import {
  type Deed,
  type Step,
  StepShape,
  canonicalSteps,
  clearingsIn,
  fencingIn,
  hostOf,
  isOfPromotable,
  isUnblocked,
  mayEnablePromotion,
  probedResource,
  promotingAfterProbes,
  readySteps,
  runScheduler,
  startsAfterFailure,
  startsBesidePromoted,
  stopsSurplusInstance,
  taskOf,
  unabortable,
  withHostsRemapped,
  withPredecessors,
  withoutDoubtfulStarts,
} from '../cluster/steps.ts'
import {
  afterOpposites,
  assumingActive,
  assumingPromoted,
  fencingMembersFirst,
  handsOver,
  handsOverByFencing,
  isVacated,
  mayRunWithoutTicket,
  underDeadman,
  urgentSteps,
  withoutStartupFencing,
  withoutTicket,
  withoutWaitingStarts,
} from '../cluster/ticket-loss.ts'
import {
  backOffProtocol,
  demotedProbeProtocol,
  fencedOppositeProtocol,
  identityProtocol,
  keepsPromotedProtocol,
  membersFirstProtocol,
  notifiesOnceProtocol,
  oppositesProtocol,
  protocolVersion,
  reloadFollowsProtocol,
  timelyExpiryProtocol,
  unfencingProtocol,
} from '../cluster/versions.ts'
import type { Cib, History, Outcome } from '../policy/cib.ts'
import { type LocalTime, LocalTimeShape } from '../policy/dates.ts'
import type { Work_ } from '../policy/state.ts'
import { optionsOf, usesUnfencing } from '../policy/unpack/options.ts'
import { type Value, boolValue, durationValue, emptyContext, merged } from '../policy/values.ts'
import {
  type Regular,
  RegularShape,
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
 * - `promotion-retries`: repeats a failed promotion, with growing pauses.
 * - `reboots`: keeps resources off a node that has rejoined while it is being fenced.
 * - `requests`: applies operators' requests, and changes of the configuration, tickets and attributes.
 * - `satellites`: tracks the satellites that run resources. A satellite is a node outside the ring, like a Pacemaker Remote node.
 * - `shutdown`: shuts a node down cleanly.
 * - `time`: agrees on the time for date rules and `failure-timeout`, and keeps the shutdown locks.
 * - `transition`: computes, executes and aborts transitions.
 *
 * A normal run:
 *
 * 1. A new ring is installed (`Regular`). The controller drops its transition and enters `Waiting`.
 * 2. Replication gives all members the same configuration (`Synchronized`). Each member multicasts its resource history in `StateReport`.
 * 3. When all reports are delivered, `buildStatus` builds the status from them and enters `Acting`. An absent node is unclean unless a
 * member knows that it shut down or was fenced.
 * 4. `computeTransition` runs the scheduler and converts its graph to `Step`s. `advance` fires each step whose predecessors have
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
 * - No resource is started without quorum: `withQuorum`, in `ClusterPart`, `FrozenProbe` and `DemotedProbe`.
 * - A clean shutdown completes without fencing: `leaves` and `notFenced`, in `ClusterShutdown`.
 * - Nothing healthy is stopped or fenced: `cluster/disruptions`, in `PairFaults` and cluster/models/ordinary-day.
 * - Liveness: after the faults end, the resources run again: `recovers`, in `PairFaults` and `ClusterRestartsAll`.
 *
 * Vocabulary: a `Node` is a corosync node id, and a *host* is the index of a node in the CIB's node list. A `NodeHistory` is one node's
 * section of the status, a `Job` is a resource operation, and an `AgentResult` is its result (see `cluster/outcomes`).
 */

const file = 'spec/cluster/controller.mu'
const { delay, int, itemAt, max, maxOf, min, replaceAt, round, valueAt } = partialOps(file)

/**
 * The daemon may exit. Unless the shutdown was clean, `ShutdownEscalated` or `FencedAlive` comes first.
 * (spec/cluster/controller.mu:70)
 */
export type Released = Rec & { readonly kind: 'Released' }

export const ReleasedShape: RecordShape = { kind: 'record', name: 'Released', tag: true, fields: [] }

const enough$ = maker<Named>('kind')
const escalation$ = maker<Named>('kind')
const nextReading$ = maker<Named>('kind')
const promotionPause$ = maker<Named>('kind')
const Ring$ = maker<Ring>('rep', 'seq')
const Place$ = maker<Place>('ring', 'index')
const Replica$ = maker<Replica>('place', 'cluster')
const FirstCib$ = maker<FirstCib>('kind', 'cluster')
const HasQuorum$ = maker<CibWord>('kind', 'now')
const Announce$ = maker<Announce>('kind', 'word')
const Enough$ = maker<CibWord>('kind')
const Absence$ = maker<Absence>('seq', 'clean', 'active')
const TargetRuns$ = maker<TargetRuns>('kind', 'node')
const NodelistShared$ = maker<NodelistShared>('kind', 'snapshot', 'from')
const Ran$ = maker<CibWord>('kind', 'job', 'ending')
const RebootReported$ = maker<CibWord>('kind', 'ring', 'node')
const RebootOver$ = maker<CibWord>('kind', 'node')
const Ticks$ = maker<CibWord>('kind', 'now')
const Lists$ = maker<CibWord>('kind', 'snapshot')
const Reappeared$ = maker<Reappeared>('kind', 'node')
const Retire$ = maker<Order>('kind')
const ShutdownEscalated$ = maker<ShutdownEscalated>('kind')
const Drain$ = maker<Drain>('kind')
const TimeReached$ = maker<CibWord>('kind', 'ring', 'reading')
const PromotionDue$ = maker<CibWord>('kind')
const Report$ = maker<Report>(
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
const InDoubt$ = maker<CibWord>('kind', 'ring', 'resources')
const Brings$ = maker<CibWord>('kind', 'ring', 'report')
const Execute$ = maker<Execute>('kind', 'job', 'action')
const Serving$ = maker<Serving>('kind', 'quorate')
const Runs$ = maker<Deed>('kind', 'host', 'job')
const Passes$ = maker<Deed>('kind')
const Dismiss$ = maker<Directive>('kind')
const FencedAlive$ = maker<FencedAlive>('kind')
const Fences$ = maker<Deed>('kind', 'host', 'action')
const MarkUnfenced$ = maker<Directive>('kind')
const StillRunning$ = maker<CibWord>('kind', 'ring', 'fencer')
const FencingOrdered$ = maker<FencingOrdered>('kind', 'node', 'request', 'origin')
const ApplyCleanup$ = maker<Directive>('kind', 'cleanup', 'names')
const Expecting$ = maker<Expecting>('kind', 'satellites', 'unclean', 'acting', 'wait', 'redefined')
const Directed$ = maker<Directed>('kind', 'node', 'directive')
const Carryover$ = maker<Carryover>('time', 'locks')
const CarriedOver$ = maker<CibWord>('kind', 'ring', 'carryover')
const ReadClock$ = maker<ReadClock>('kind')
const RemotesSettled$ = maker<RemotesSettled>('kind', 'nodes')
const RosterIs$ = maker<RosterIs>('kind', 'roster')
const FencingNeeded$ = maker<FencingNeeded>('kind', 'requests')
const TicketStopped$ = maker<TicketStopped>('kind', 'ticket')
const Planned$ = maker<Planned>('kind', 'transition', 'host', 'cluster', 'place', 'deferred')
const BeginJob$ = maker<Directive>('kind', 'job', 'action', 'fatal')
const CancelJob$ = maker<Directive>('kind', 'job')
const CancelRecurring$ = maker<CancelRecurring>('kind', 'job')
const Departing$ = maker<Departing>('kind', 'vacant')
const Barrier$ = maker<Order>('kind')
const Ask$ = maker<Ask>('kind', 'id', 'order')
const ForgiveFailures$ = maker<Directive>('kind', 'name')
const ForgetHistory$ = maker<Directive>('kind', 'name')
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
  readonly own: Own
  /** The probes from `Inherited` whose resources have had no operation yet. */
  readonly inherited: SortedMap<Job, boolean>
  /** The machine has not been reset since some of them were active. */
  readonly survived: boolean
  /** `ResetUnproven` has come, and has not been reported yet. */
  readonly resetUnproven: boolean
  /**
   * The members' reports on this ring. After `buildStatus` only the fields that are still needed remain (see `withoutConsumedFields`).
   */
  readonly reports: SortedMap<NodeId, Report>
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
  readonly stale: boolean
  /** Steps that are executed even after an abort: notifications, and the second half of a live migration. */
  readonly lasting: SortedSet<number>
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
  readonly waits: boolean
  /** The transition's `priority-fencing-delay` for each host, in seconds. */
  readonly delays: SortedMap<number, number>
  /** The fence devices that this node may not use, according to the transition. */
  readonly barred: SortedSet<string>
  /** An attempt to unfence a node has failed on this ring. */
  readonly unfencingFailed: boolean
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
  /** The cluster's time: the last reading that was delivered. */
  readonly time: LocalTime | null
  readonly locks: SortedMap<string, ShutdownLock>
  /** What the members have brought to a new ring, until its status is built. */
  readonly carried: SortedMap<NodeId, Carryover>
  /** Transitions are suspended until `TimeReached`. */
  readonly awaitingTime: boolean
  /** The time at which the next failure of the current transition expires. */
  readonly nextExpiry: number | null
  readonly armed: SortedSet<Named>
}

type ControllerGiven = Given<ControllerConfig>
type ControllerReading = Reading<ControllerConfig, ControllerState>
type ControllerWork = Work<ControllerConfig, ControllerState>

/** The startup timeout. */
const enough: Named = enough$({ kind: 'enough' })

/** The shutdown timeout, like Pacemaker's `shutdown-escalation`. */
const escalation: Named = escalation$({ kind: 'escalation' })

/**
 * The senior's next reading. It comes at least once a minute, since the clock may be set, or its zone's offset may change.
 */
const nextReading: Named = nextReading$({ kind: 'nextReading' })

const promotionPause: Named = promotionPause$({ kind: 'promotionPause' })

/** The state before `start`. */
function fresh({ config, self }: ControllerGiven): ControllerState {
  return {
    phase: 'Waiting',
    seen: emptyMap<NodeId, number>(),
    replica: Replica$({ place: Place$({ ring: Ring$({ rep: self, seq: 0 }), index: 0 }), cluster: config.initial }),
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
    reports: emptyMap<NodeId, Report>(),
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
    fencing: emptyMap<NodeId, Request>(),
    vacant: emptyMap<string, boolean>(),
    remotes: emptyMap<number, NodeId>(),
    held: false,
    unheard: emptySet<NodeId>(),
    time: null,
    locks: emptyMap<string, ShutdownLock>(),
    carried: emptyMap<NodeId, Carryover>(),
    awaitingTime: false,
    nextExpiry: null,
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
    fencing: state.fencing,
    vacant: state.vacant,
    remotes: state.remotes,
    held: state.held,
    unheard: state.unheard,
    time: state.time,
    locks: state.locks,
    carried: state.carried,
    awaitingTime: state.awaitingTime,
    nextExpiry: state.nextExpiry,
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
  if (phase !== 'Acting' && !same(state.awaitingTime, first.awaitingTime)) {
    state.awaitingTime = first.awaitingTime
    settled = true
  }
  if (phase !== 'Acting' && !same(state.nextExpiry, first.nextExpiry)) {
    state.nextExpiry = first.nextExpiry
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
    .with('StateSetAside', () => (x, { body }) => onStateSetAside(x, body as StateSetAside))
    .with('ResetUnproven', () => x => onResetUnproven(x))
    .with('AllKnowSatellites', () => x => onAllKnowSatellites(x))
    .with('QuorumChanged', () => (x, { body }) => onQuorumChanged(x, body as QuorumChanged))
    .with('enough', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Acting', () => x => onEnough(x))
      .with('Waiting', () => ignoring('a new ring was installed meanwhile'))
      .exhaustive())
    .with('Announced', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Waiting', () => onlyFor(
        'word',
        [
          'Brings',
          'CarriedOver',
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
      .with('Acting', () => (x, { body }) => onObey(x, body as Obey))
      .with('Waiting', () => ignoring('requests are applied only while the controller serves'))
      .exhaustive())
    .with('TicketsAre', () => (x, { body }) => onTicketsAre(x, body as TicketsAre))
    .with('AttributesAre', () => (x, { body }) => onAttributesAre(x, body as AttributesAre))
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
    .with('nextReading', () => x => onNextReading(x))
    .with('ClockRead', () => (x, { body }) => onClockRead(x, body as ClockRead))
    .with('promotionPause', () => x => onPromotionPause(x))
    .with('ProtocolAgreed', () => (x, { body }) => onProtocolAgreed(x, body as ProtocolAgreed))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/controller.mu:197 */
function onStart(x: ControllerWork): void {
  const { config } = x
  x.emit(FirstCib$({ kind: 'FirstCib', cluster: config.initial }))
}

/** spec/cluster/controller.mu:198 */
function onInherited(x: ControllerWork, { probes, sameBoot }: Inherited): void {
  const { state } = x
  state.inherited = x.wrote(249, probes)
  state.survived = x.wrote(250, sameBoot)
}

/** spec/cluster/controller.mu:202 */
function onLoaded(x: ControllerWork, { cluster }: Loaded): void {
  const { state } = x
  state.replica = x.wrote(251, alter(state.replica, { cluster }))
}

/**
 * In a transitional configuration members may deliver different messages, so the replica must not be advanced any further.
 * (spec/cluster/controller/status-exchange.mu:24)
 */
function onTransitional(x: ControllerWork): void {
  const { state } = x
  suspend(x)
  state.members = x.wrote(252, emptySet<NodeId>())
}

/** spec/cluster/controller/status-exchange.mu:29 */
function onRegular(x: ControllerWork, { ring: installed, members: all }: Regular): void {
  const { state } = x
  suspend(x)
  state.ring = x.wrote(253, installed)
  state.members = x.wrote(254, all)
}

/**
 * Any migratable resource may have been migrating when the last ring ended, so it is added to `doubted` and probed again. If the CIB
 * has satellites, the report waits until all members are known to support them (`SatellitesSupported`).
 * (spec/cluster/controller/status-exchange.mu:45)
 */
function onSynchronized(x: ControllerWork, { cluster, changed }: Synchronized): void {
  const { state } = x
  state.doubted = x.wrote(
    255,
    union(union(state.doubted, migratable(state.replica.cluster.cib)), migratable(cluster.cib)),
  )
  configureOfController(
    x,
    cluster,
    union(union(changed, datedParameters(state.replica.cluster.cib)), datedParameters(cluster.cib)),
  )
  if (x.asked(256, size(satellitesOf(cluster)) === 0)) {
    sendStatusReport(x)
  }
}

/** spec/cluster/controller/status-exchange.mu:51 */
function onStateSetAside(x: ControllerWork, { established }: StateSetAside): void {
  const { state } = x
  if (x.asked(257, !established)) {
    state.seen = x.wrote(258, emptyMap<NodeId, number>())
  }
}

/** spec/cluster/controller/status-exchange.mu:55 */
function onResetUnproven(x: ControllerWork): void {
  const { state } = x
  state.resetUnproven = x.wrote(259, true)
}

/** spec/cluster/controller/status-exchange.mu:57 */
function onAllKnowSatellites(x: ControllerWork): void {
  sendStatusReport(x)
}

/** spec/cluster/controller/status-exchange.mu:134 */
function onQuorumChanged(x: ControllerWork, { quorate: now }: QuorumChanged): void {
  const { self, state } = x
  if (!x.asked(260, now !== state.quorate)) return x.refuse(260) // the value is unchanged
  state.quorate = x.wrote(261, now)
  if (x.asked(262, has(keysOf(state.reports), self))) {
    x.emit(Announce$({ kind: 'Announce', word: HasQuorum$({ kind: 'HasQuorum', now }) }))
  }
}

/** spec/cluster/controller/status-exchange.mu:195 */
function onEnough(x: ControllerWork): void {
  const { self, state } = x
  // only the member with the lowest id sends this
  if (!x.asked(
    263,
    self === min(state.members, 'spec/cluster/controller/status-exchange.mu:196:18'),
  )) return x.refuse(263)
  x.emit(Announce$({ kind: 'Announce', word: Enough$({ kind: 'Enough' }) }))
}

/**
 * Collects the reports. An event that a member sends after its report, but before the last report arrives, is added to that report.
 * (spec/cluster/controller.mu:207)
 */
function onAnnouncedInWaiting(x: ControllerWork, { word: msg, from: from2 }: Announced): void {
  const { self, state } = x
  matched: {
    if (msg.kind === 'Brings') {
      const { ring: theirs, report } = msg
      if (x.asked(264, same(theirs, state.ring) && has(state.members, from2))) {
        state.reports = x.wrote(265, put(state.reports, from2, report))
        if (x.asked(266, from2 === self && report.quorate !== state.quorate)) {
          x.emit(Announce$({ kind: 'Announce', word: HasQuorum$({ kind: 'HasQuorum', now: state.quorate }) }))
        }
        if (x.asked(267, subset(state.members, keysOf(state.reports)))) {
          buildStatus(x)
        }
        break matched
      }
    }
    if (msg.kind === 'CarriedOver') {
      const { ring: theirs2, carryover } = msg
      if (x.asked(268, same(theirs2, state.ring))) {
        state.carried = x.wrote(269, put(state.carried, from2, carryover))
        break matched
      }
    }
    if (msg.kind === 'InDoubt') {
      const { ring: theirs3, resources } = msg
      if (x.asked(270, same(theirs3, state.ring))) {
        state.doubts = x.wrote(271, union(state.doubts, resources))
        break matched
      }
    }
    if (msg.kind === 'HasQuorum') {
      const { now } = msg
      if (x.asked(272, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          273,
          put(state.reports, from2, alter(valueAt(state.reports, from2, '216:53'), { quorate: now })),
        )
        break matched
      }
    }
    if (msg.kind === 'Ran') {
      const { job, ending } = msg
      if (x.asked(274, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          275,
          put(
            state.reports,
            from2,
            alter(valueAt(state.reports, from2, '217:67'), {
              own: afterResult(x, valueAt(state.reports, from2, '218:9').own, job, ending),
            }),
          ),
        )
        break matched
      }
    }
    if (msg.kind === 'Fenced') {
      const { node, done: done2 } = msg
      if (x.asked(276, done2 && has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          277,
          put(
            state.reports,
            from2,
            alter(valueAt(state.reports, from2, '223:9'), {
              absences: put(
                valueAt(state.reports, from2, '223:9').absences,
                node,
                Absence$({
                  seq: get(valueAt(state.reports, from2, '223:58').seen, node) ?? 0,
                  clean: true,
                  active: List.of<History>(),
                }),
              ),
            }),
          ),
        )
        if (x.asked(278, from2 === self)) {
          state.fenced = x.wrote(279, without(state.fenced, setOf<NodeId>([node])))
        }
        break matched
      }
    }
    if (msg.kind === 'RebootReported') {
      const { ring: theirs4, node: node2 } = msg
      if (x.asked(280, same(theirs4, state.ring))) {
        answerReboot(x, node2, from2)
        break matched
      }
    }
    if (msg.kind === 'StillRunning') {
      const { ring: theirs5, fencer } = msg
      if (x.asked(281, same(theirs5, state.ring))) {
        if (x.asked(282, fencer === self)) {
          x.emit(TargetRuns$({ kind: 'TargetRuns', node: from2 }))
        }
        break matched
      }
    }
    if (msg.kind === 'RebootOver') {
      const { node: node3 } = msg
      if (x.asked(283, has(keysOf(state.reports), from2))) {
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

/**
 * Applies a delivered event. All members apply the same events in the same order.
 * (spec/cluster/controller.mu:237)
 */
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
      if (x.asked(284, done2)) {
        recordFenced(x, node)
        break matched
      }
    }
    if (msg.kind === 'Unfenced') {
      const { node: node2, done: done3 } = msg
      if (x.asked(285, done3)) {
        recordUnfenced(x, node2)
        break matched
      }
    }
    if (msg.kind === 'Unfenced') {
      if (x.asked(286, !state.unfencingFailed)) {
        state.unfencingFailed = x.wrote(287, true)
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
      if (x.asked(288, has(keysOf(state.reports), from2))) {
        state.reports = x.wrote(
          289,
          put(state.reports, from2, alter(valueAt(state.reports, from2, '248:9'), { quorate: now })),
        )
        updateQuorum(x)
        break matched
      }
    }
    if (msg.kind === 'RebootReported') {
      const { ring: theirs, node: node3 } = msg
      if (x.asked(290, same(theirs, state.ring))) {
        answerReboot(x, node3, from2)
        break matched
      }
    }
    if (msg.kind === 'StillRunning') {
      const { ring: theirs2, fencer } = msg
      if (x.asked(291, same(theirs2, state.ring))) {
        if (x.asked(292, fencer === self)) {
          x.emit(TargetRuns$({ kind: 'TargetRuns', node: from2 }))
        }
        break matched
      }
    }
    if (msg.kind === 'RebootOver') {
      const { node: node4 } = msg
      if (x.asked(293, has(keysOf(state.reports), from2))) {
        endReboot(x, node4, from2)
        break matched
      }
    }
    if (msg.kind === 'Ticks') {
      const { now: now2 } = msg
      if (x.asked(
        294,
        size(state.index.flying) === 0 && isRecheckDue(state.replica.cluster.cib, now2) || isExpiryDue(x, now2),
      )) {
        abortTransition(x, 'time has advanced')
      }
      state.replica = x.wrote(
        295,
        alter(state.replica, {
          cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { now: now2 }) }),
        }),
      )
      break matched
    }
    if (msg.kind === 'TimeReached') {
      const { ring: theirs3, reading } = msg
      if (x.asked(296, same(theirs3, state.ring))) {
        reachTime(x, reading)
        break matched
      }
    }
    if (msg.kind === 'PromotionDue') {
      state.partial = x.wrote(297, true)
      break matched
    }
    if (msg.kind === 'Enough') {
      state.waits = x.wrote(298, false)
      state.fresh = x.wrote(299, false)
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
 * (spec/cluster/controller/results.mu:121)
 */
function onFinished(x: ControllerWork, { job, ending }: Finished): void {
  const { state } = x
  // the result of the recurring operation is unchanged
  if (!x.asked(
    300,
    job.interval === 0 ||
      mustRecord(state.own, job, ending) ||
      isNewFailure(state.own, job, ending) && awaitsStop(x, job),
  )) return x.refuse(300)
  state.own = x.wrote(301, afterResult(x, state.own, job, ending))
  x.emit(Announce$({ kind: 'Announce', word: Ran$({ kind: 'Ran', job, ending }) }))
}

/**
 * Fencing a member ends the ring, so the `Fenced` message may be lost. The result is therefore also saved for the next report.
 * (spec/cluster/controller/results.mu:137)
 */
function onFencingOver(x: ControllerWork, { node, action, done: done2 }: FencingOver): void {
  const { state } = x
  if (x.asked(302, done2 && action !== 'on')) {
    state.fenced = x.wrote(303, union(state.fenced, setOf<NodeId>([node])))
  }
}

/** spec/cluster/controller/reboots.mu:11 */
function onRebootBegan(x: ControllerWork, { node }: RebootBegan): void {
  const { state } = x
  state.rebooting = x.wrote(304, put(state.rebooting, node, state.ring.seq))
}

/** spec/cluster/controller/reboots.mu:12 */
function onSwitchedOffLate(x: ControllerWork, { node }: SwitchedOffLate): void {
  const { state } = x
  // no reboot of a member awaits confirmation
  if (!x.asked(305, has(state.rebooting, node) && has(state.members, node))) return x.refuse(305)
  x.emit(Announce$({ kind: 'Announce', word: RebootReported$({ kind: 'RebootReported', ring: state.ring, node }) }))
}

/** spec/cluster/controller/reboots.mu:16 */
function onRebootSettled(x: ControllerWork, { node }: RebootSettled): void {
  const { state } = x
  if (x.asked(306, (get(state.rebooting, node) ?? state.ring.seq) < state.ring.seq && has(state.members, node))) {
    x.emit(Announce$({ kind: 'Announce', word: RebootOver$({ kind: 'RebootOver', node }) }))
  }
  state.rebooting = x.wrote(307, dropKeys(state.rebooting, setOf<NodeId>([node])))
}

/**
 * Multicasts the time, so that all members expire failures at the same point of the order.
 * (spec/cluster/controller.mu:285)
 */
function onClock(x: ControllerWork, { now }: Clock): void {
  const { self, state } = x
  // only the member with the lowest id sends this
  if (!x.asked(308, size(state.members) !== 0 && self === min(state.members, '286:36'))) return x.refuse(308)
  x.emit(Announce$({ kind: 'Announce', word: Ticks$({ kind: 'Ticks', now }) }))
}

/** spec/cluster/controller.mu:289 */
function onShareNodelist(x: ControllerWork, { snapshot }: ShareNodelist): void {
  x.emit(Announce$({ kind: 'Announce', word: Lists$({ kind: 'Lists', snapshot }) }))
}

/** spec/cluster/controller/requests.mu:18 */
function onObey(x: ControllerWork, { order, from: from2 }: Obey): void {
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
      if (x.asked(309, has(keysOf(keepKeys(state.replica.cluster.hosts, online(x))), node))) {
        failResource(
          x,
          resource,
          valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/requests.mu:24:9'),
        )
        break matched
      }
    }
    if (order.kind === 'ConfirmFenced') {
      const { node: node2 } = order
      if (x.asked(310, !has(online(x), node2))) {
        recordFenced(x, node2)
        break matched
      }
    }
    if (order.kind === 'Fence') {
      const { node: node3, action } = order
      if (x.asked(311, has(keysOf(state.replica.cluster.hosts), node3))) {
        orderFencing(x, node3, action, from2, false)
        break matched
      }
    }
    if (order.kind === 'FenceAtOnce') {
      const { node: node4, action: action2 } = order
      if (x.asked(312, has(keysOf(state.replica.cluster.hosts), node4))) {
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
  if (x.asked(313, !(order.kind === 'SetTicket' || order.kind === 'LeaseTicket'))) {
    afterEvent(x)
  }
}

/** spec/cluster/controller/requests.mu:83 */
function onTicketsAre(x: ControllerWork, { tickets }: TicketsAre): void {
  const { state } = x
  if (x.asked(314, !same(tickets, state.replica.cluster.cib.tickets))) {
    abortTransition(x, 'the tickets have changed')
  }
  state.replica = x.wrote(
    315,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { tickets }) }),
    }),
  )
  if (x.asked(316, state.phase === 'Acting')) {
    afterEvent(x)
  }
}

/** spec/cluster/controller/requests.mu:89 */
function onAttributesAre(x: ControllerWork, { written }: AttributesAre): void {
  const { state } = x
  if (!x.asked(317, !same(written, state.attributes))) return x.refuse(317) // nothing has changed
  const before2 = state.attributes
  state.attributes = x.wrote(318, written)
  // the first transition on this ring will use them
  if (!x.asked(319, state.phase === 'Acting')) return x.refuse(319)
  const completing = changesPromotionScores(before2, written)
    ? emptySet<number>()
    : state.stale
        ? state.restarting
        : restartsUnderWay(state.steps, hostsWithChanges(state.replica.cluster, before2, written))
  abortTransition(x, 'the transient attributes have changed')
  state.restarting = x.wrote(320, completing)
  afterEvent(x)
}

/** spec/cluster/controller/requests.mu:103 */
function onReconfigured(x: ControllerWork, { cluster, changed }: Reconfigured): void {
  awaitTime(x, cluster.cib)
  reconfigure(x, cluster, changed)
}

/**
 * The satellite's report includes the outcome of the actions that were in flight. The satellite no longer needs to be fenced, so its
 * fencing steps are finished and the request to fence it is withdrawn.
 * (spec/cluster/controller/satellites.mu:45)
 */
function onRemoteFound(x: ControllerWork, { node, own: theirs }: RemoteFound): void {
  const { state } = x
  const h = valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/satellites.mu:46:13')
  state.replica = x.wrote(
    321,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            h,
            asOnline(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/satellites.mu:47:46'), theirs),
            'spec/cluster/controller/satellites.mu:47:5',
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
  requestFencing(x, dropKeys(state.fencing, setOf<NodeId>([node])))
  state.fenced = x.wrote(322, without(state.fenced, setOf<NodeId>([node])))
  x.emit(Reappeared$({ kind: 'Reappeared', node }))
  state.held = x.wrote(323, true)
  abortTransition(x, 'a satellite has reported its state')
}

/**
 * The transition stops waiting for the lost satellite's operations in flight (`index.flying`).
 * (spec/cluster/controller/satellites.mu:57)
 */
function onRemoteLost(x: ControllerWork, { node }: RemoteLost): void {
  const { state } = x
  // the satellite was removed from the CIB
  if (!x.asked(324, has(keysOf(state.replica.cluster.hosts), node))) return x.refuse(324)
  const h = valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/satellites.mu:59:13')
  state.replica = x.wrote(
    325,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            h,
            asLost(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/satellites.mu:60:44')),
            'spec/cluster/controller/satellites.mu:60:5',
          ),
        }),
      }),
    }),
  )
  for (const ids of state.index.flying.values) {
    if (x.asked(
      326,
      hostOf(
        valueAt(
          state.steps,
          min(ids, 'spec/cluster/controller/satellites.mu:62:23'),
          'spec/cluster/controller/satellites.mu:62:17',
        ),
      ) ===
        h,
    )) {
      finish(x, ids)
    }
  }
  state.held = x.wrote(327, true)
  abortTransition(x, 'a satellite was lost')
}

/**
 * Stores on disk that these satellites may start resources on this ring, which invalidates any older belief that they are clean.
 * (spec/cluster/controller/satellites.mu:69)
 */
function onRemotesSeen(x: ControllerWork, { nodes }: RemotesSeen): void {
  const { state } = x
  state.seen = x.wrote(
    328,
    merge(state.seen, mapOf<NodeId, number>(nodes.items.map(n => [n, state.ring.seq] as const))),
  )
  state.asOf = x.wrote(
    329,
    merge(state.asOf, mapOf<NodeId, number>(nodes.items.map(n2 => [n2, state.ring.seq] as const))),
  )
}

/** spec/cluster/controller/satellites.mu:74 */
function onRemoteRan(x: ControllerWork, { node, job, ending }: RemoteRan): void {
  recordResult(x, node, job, ending)
  afterEvent(x)
}

/** spec/cluster/controller/satellites.mu:79 */
function onRemoteRetires(x: ControllerWork, { node }: RemoteRetires): void {
  beginShutdown(x, node)
  afterEvent(x)
}

/**
 * Resumes transitions. `without` lists the satellites that are still in their grace period, and actions that depend on them wait.
 * (spec/cluster/controller/satellites.mu:85)
 */
function onProceed(x: ControllerWork, { without: without2 }: Proceed): void {
  const { state } = x
  // transitions are not suspended
  if (!x.asked(330, state.held || !same(without2, state.unheard))) return x.refuse(330)
  if (x.asked(331, !same(without2, state.unheard))) {
    abortTransition(x, 'the satellites in their grace period have changed')
  }
  state.held = x.wrote(332, false)
  state.unheard = x.wrote(333, without2)
  afterEvent(x)
}

/** spec/cluster/controller/shutdown.mu:16 */
function onAsk(x: ControllerWork, { order }: Ask): void {
  const { config, state } = x
  if (!x.asked(334, same(order, Retire$({ kind: 'Retire' })))) return x.refuse(334) // the request is not a shutdown
  x.arm(
    escalation,
    delay(size(activeIn(state.own)) === 0 ? config.parting : patience(x), 'spec/cluster/controller/shutdown.mu:18:5'),
  )
}

/**
 * The shutdown is escalated only if it is blocked. Actions in flight have their own timeouts.
 * (spec/cluster/controller/shutdown.mu:36)
 */
function onEscalation(x: ControllerWork): void {
  const { config, state } = x
  if (x.asked(335, state.phase === 'Acting' && underWay(x))) {
    x.arm(escalation, config.parting)
  } else {
    x.emit(ShutdownEscalated$({ kind: 'ShutdownEscalated' }))
    x.emit(Drain$({ kind: 'Drain' }))
  }
}

/**
 * The `shutdownBarrierId` barrier has been answered, so the node can exit.
 * (spec/cluster/controller/shutdown.mu:46)
 */
function onAnswer(x: ControllerWork, { id }: Answer): void {
  if (!x.asked(336, id === shutdownBarrierId)) return x.refuse(336) // the answer is for the runtime
  x.cancel(escalation)
  x.emit(Drain$({ kind: 'Drain' }))
}

/** spec/cluster/controller/time.mu:71 */
function onNextReading(x: ControllerWork): void {
  const { state } = x
  if (x.asked(337, state.phase === 'Acting')) {
    requestReading(x)
  }
}

/** spec/cluster/controller/time.mu:75 */
function onClockRead(x: ControllerWork, { reading }: ClockRead): void {
  const { self, state } = x
  // the ring has changed since the request
  if (!x.asked(338, state.phase === 'Acting' && self === senior(x))) return x.refuse(338)
  const cib = state.replica.cluster.cib
  const now = timeAfter(state.time, reading)
  const dated = datedAt(state.locks, now.utc)
  if (x.asked(
    339,
    state.awaitingTime ||
      isOutdatedAt(cib, now) ||
      !same(dated, state.locks) ||
      size(expiredAt(cib, state.locks, now.utc)) !== 0,
  )) {
    x.emit(Announce$({ kind: 'Announce', word: TimeReached$({ kind: 'TimeReached', ring: state.ring, reading }) }))
  }
  if (x.asked(340, isExpiryDue(x, reading.utc))) {
    x.emit(Announce$({ kind: 'Announce', word: Ticks$({ kind: 'Ticks', now: reading.utc }) }))
  }
  const expiring = only(setOf<number>([state.nextExpiry ?? 0]), t => t > reading.utc)
  // nothing depends on the time
  if (!x.asked(
    341,
    calendarOf(cib) !== null || size(expiriesOf(cib, dated)) !== 0 || size(expiring) !== 0,
  )) return x.refuse(341)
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
              setOf<number>([int(reading.utc + 60, 'spec/cluster/controller/time.mu:87:54')]),
            ),
            'spec/cluster/controller/time.mu:87:26',
          ) -
            reading.utc,
          'spec/cluster/controller/time.mu:87:26',
        ) *
          1000,
        'spec/cluster/controller/time.mu:87:25',
      ),
      'spec/cluster/controller/time.mu:87:5',
    ),
  )
}

/** spec/cluster/controller/promotion-retries.mu:48 */
function onPromotionPause(x: ControllerWork): void {
  const { state } = x
  // a new ring gets a transition anyway
  if (!x.asked(342, state.phase === 'Acting' && state.ringProtocol >= backOffProtocol)) return x.refuse(342)
  x.emit(Announce$({ kind: 'Announce', word: PromotionDue$({ kind: 'PromotionDue' }) }))
}

/** spec/cluster/controller/transition.mu:38 */
function onProtocolAgreed(x: ControllerWork, { protocol }: ProtocolAgreed): void {
  const { state } = x
  state.ringProtocol = x.wrote(343, protocol)
}

/** spec/cluster/controller/status-exchange.mu:35 */
function suspend(x: ControllerWork): void {
  const { state } = x
  x.become(0, 'Waiting')
  state.reports = x.wrote(1, emptyMap<NodeId, Report>())
  state.doubts = x.wrote(2, emptySet<string>())
  state.carried = x.wrote(3, emptyMap<NodeId, Carryover>())
  x.cancel(enough)
}

/**
 * Multicasts this node's status report for the new ring. It holds this node's resource history (`own`), the last known state of each
 * absent node (`absences`), and the last ring on which each was `seen`. Undelivered results of fencing (`fenced`) are included.
 * (spec/cluster/controller/status-exchange.mu:61)
 */
function sendStatusReport(x: ControllerWork): void {
  const { state } = x
  if (!x.asked(4, size(state.members) !== 0)) return // the ring has ended
  const cluster = state.replica.cluster
  probeInherited(x)
  if (x.asked(5, state.survived && tracksSurvivors(x))) {
    state.own = x.wrote(6, asSurvivor(state.own))
  }
  state.survived = x.wrote(7, false)
  if (x.asked(8, state.resetUnproven && state.fresh && tracksSurvivors(x))) {
    state.own = x.wrote(9, withProbeFirst(state.own, false))
    state.resetUnproven = x.wrote(10, false)
  }
  if (x.asked(11, state.since === 0 && size(state.members) > 1)) {
    state.since = x.wrote(12, state.ring.seq)
  }
  state.seen = x.wrote(
    13,
    merge(state.seen, mapOf<NodeId, number>(state.members.items.map(n => [n, state.ring.seq] as const))),
  )
  for (const h of keepKeys(cluster.hosts, state.fenced).values) {
    state.replica = x.wrote(
      14,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, {
          cib: alter(state.replica.cluster.cib, {
            nodes: replaceAt(
              state.replica.cluster.cib.nodes,
              h,
              asFenced(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/status-exchange.mu:74:48')),
              'spec/cluster/controller/status-exchange.mu:74:7',
            ),
          }),
        }),
      }),
    )
  }
  state.fenced = x.wrote(15, emptySet<NodeId>())
  const cib = state.replica.cluster.cib
  const returned = setOf<NodeId>(
    pairs(keepKeys(cluster.hosts, state.members)).filter(
      ([n2, h2]) => isClean(itemAt(cib.nodes, h2, 'spec/cluster/controller/status-exchange.mu:78:74')) &&
        tracksSurvivors(x)
    ).map(([n2, h2]) => n2),
  )
  const absences = mapOf<NodeId, Absence>(
    pairs(dropKeys(cluster.hosts, without(state.members, returned))).filter(
      ([n3, h3]) => itemAt(cib.nodes, h3, 'spec/cluster/controller/status-exchange.mu:82:13').peer !== null
    ).map(
      ([n3, h3]) => [
        n3,
        absenceOf(itemAt(cib.nodes, h3, 'spec/cluster/controller/status-exchange.mu:80:20'), get(state.asOf, n3) ?? 0),
      ] as const
    ),
  )
  const mine = Report$({
    quorate: state.quorate,
    fresh: state.fresh,
    departed: state.released,
    since: state.since,
    panics: cib.panics,
    now: cib.now,
    own: state.own,
    rebooting: state.rebooting,
    unprobed: keysOf(state.inherited),
    absences,
    seen: dropKeys(state.seen, state.members),
  })
  if (x.asked(16, size(state.doubted) !== 0)) {
    x.emit(Announce$({
      kind: 'Announce',
      word: InDoubt$({ kind: 'InDoubt', ring: state.ring, resources: state.doubted }),
    }))
  }
  sendCarryover(x)
  x.emit(Announce$({ kind: 'Announce', word: Brings$({ kind: 'Brings', ring: state.ring, report: mine }) }))
}

/**
 * `inherited` holds a probe operation (`job`) for each resource that the previous daemon may have left active. This routine runs the
 * probes of resources that were removed or changed while no daemon ran. The scheduler would miss them, because it probes only
 * configured resources, with their current parameters. Action -1 marks an operation that belongs to no transition.
 * (spec/cluster/controller/status-exchange.mu:105)
 */
function probeInherited(x: ControllerWork): void {
  const { state } = x
  for (const [job, changed] of pairs(state.inherited)) {
    if (x.asked(17, changed || !isConfigured(job, state.replica.cluster.cib))) {
      state.inherited = x.wrote(18, dropKeys(state.inherited, setOf<Job>([job])))
      state.own = x.wrote(19, withOutdatedParameters(withPendingOperation(state.own, job), setOf<string>([job.name])))
      x.emit(Execute$({ kind: 'Execute', job, action: -1 }))
    }
  }
}

/**
 * Marks the members that may have been fenced without a reset, and probes the resources that their previous daemons have left.
 * (spec/cluster/controller/status-exchange.mu:116)
 */
function admitSurvivors(x: ControllerWork): void {
  const { self, state } = x
  for (const n of union(
    fencedSurvivors(state.reports),
    quorum(x) ? doubtfulSurvivors(state.reports) : emptySet<NodeId>(),
  ).items) {
    state.reports = x.wrote(
      20,
      put(
        state.reports,
        n,
        alter(valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:118:7'), {
          own: withProbeFirst(
            asSurvivor(valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:118:51').own),
            true,
          ),
        }),
      ),
    )
    if (x.asked(21, n === self)) {
      state.own = x.wrote(22, withProbeFirst(asSurvivor(state.own), true))
    }
    for (const job of valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:120:18').unprobed.items) {
      state.reports = x.wrote(
        23,
        put(
          state.reports,
          n,
          alter(valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:121:9'), {
            own: withPendingOperation(
              valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:121:48').own,
              job,
            ),
          }),
        ),
      )
      if (x.asked(24, n === self)) {
        state.inherited = x.wrote(25, dropKeys(state.inherited, setOf<Job>([job])))
        state.own = x.wrote(26, withPendingOperation(state.own, job))
        x.emit(Execute$({ kind: 'Execute', job, action: -1 }))
      }
    }
    state.reports = x.wrote(
      27,
      put(
        state.reports,
        n,
        alter(valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:128:7'), {
          unprobed: emptySet<Job>(),
        }),
      ),
    )
  }
}

/**
 * Builds the status from the complete set of reports, and starts to act. Every member computes the same result.
 * (spec/cluster/controller/status-exchange.mu:141)
 */
function buildStatus(x: ControllerWork): void {
  const { config, state } = x
  x.become(28, 'Acting')
  if (x.asked(29, tracksSurvivors(x))) {
    admitSurvivors(x)
  }
  let cib: Cib = state.replica.cluster.cib
  for (const [n, h] of pairs(state.replica.cluster.hosts)) {
    if (x.asked(30, has(state.members, n))) {
      const node = asOnline(
        itemAt(cib.nodes, h, 'spec/cluster/controller/status-exchange.mu:147:29'),
        valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:147:43').own,
      )
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          valueAt(state.reports, n, 'spec/cluster/controller/status-exchange.mu:148:28').departed
            ? asShutDown(node)
            : node,
          'spec/cluster/controller/status-exchange.mu:148:9',
        ),
      })
    } else {
      state.seen = x.wrote(
        31,
        put(
          state.seen,
          n,
          max(
            new List<number>(state.reports.values.map(r => get(r.seen, n) ?? 0)),
            'spec/cluster/controller/status-exchange.mu:150:20',
          ),
        ),
      )
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          fromAbsences(
            itemAt(cib.nodes, h, 'spec/cluster/controller/status-exchange.mu:152:11'),
            new List<Absence>(
              state.reports.values.filter(r2 => has(keysOf(r2.absences), n)).map(
                r2 => valueAt(r2.absences, n, 'spec/cluster/controller/status-exchange.mu:153:12')
              ),
            ),
            valueAt(state.seen, n, 'spec/cluster/controller/status-exchange.mu:154:11'),
          ),
          'spec/cluster/controller/status-exchange.mu:151:9',
        ),
      })
    }
  }
  state.asOf = x.wrote(32, state.seen)
  state.doubted = x.wrote(33, state.doubts)
  state.doubts = x.wrote(34, emptySet<string>())
  cib = alter(cib, {
    now: maxOf(state.reports.values, r3 => r3.now, [], 'spec/cluster/controller/status-exchange.mu:161:16'),
  })
  cib = alter(cib, { panics: state.reports.values.some(r4 => r4.panics) })
  cib = alter(cib, {
    coordinator: get(
      state.replica.cluster.hosts,
      min(state.members, 'spec/cluster/controller/status-exchange.mu:163:51'),
    ),
  })
  state.replica = x.wrote(
    35,
    Replica$({ place: Place$({ ring: state.ring, index: 0 }), cluster: alter(state.replica.cluster, { cib }) }),
  )
  state.waits = x.wrote(
    36,
    state.reports.values.every(r5 => r5.fresh) && !subset(ringNodesOf(state.replica.cluster), state.members),
  )
  if (x.asked(37, state.waits)) {
    x.arm(enough, config.joining)
  } else {
    state.fresh = x.wrote(38, false)
  }
  state.reports = x.wrote(
    39,
    mapValues(state.reports, (r6, n2) => withoutConsumedFields(r6, has(keysOf(state.replica.cluster.hosts), n2))),
  )
  adoptCarryover(x)
  updateQuorum(x)
  afterEvent(x)
}

/**
 * Writes the ring's quorum to the replica, and aborts the transition. `panics` records that the cluster has had quorum, which
 * no-quorum-policy=fence requires before it takes effect. (spec/cluster/controller/status-exchange.mu:187)
 */
function updateQuorum(x: ControllerWork): void {
  const { state } = x
  state.replica = x.wrote(
    40,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { quorate: quorum(x) }) }),
    }),
  )
  if (x.asked(41, quorum(x))) {
    state.replica = x.wrote(
      42,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { panics: true }) }),
      }),
    )
  }
  abortTransition(x, 'the membership or quorum has changed')
  x.emit(Serving$({ kind: 'Serving', quorate: quorum(x) }))
  awaitSatellites(x, false)
}

/** Replaces a host's history in the replica, if the host is online. (spec/cluster/controller.mu:276) */
function setHostHistory(x: ControllerWork, host: number, now: Own): void {
  const { state } = x
  state.replica = x.wrote(
    43,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            host,
            withNodeHistory(itemAt(state.replica.cluster.cib.nodes, host, '277:56'), now),
            '277:5',
          ),
        }),
      }),
    }),
  )
}

/**
 * Records the result of an operation, finishes its step, and aborts the transition if the result is unexpected.
 * (spec/cluster/controller/results.mu:20)
 */
function recordResult(x: ControllerWork, from2: NodeId, job: Job, ending: Ending): void {
  const { self, state } = x
  const h = get(state.replica.cluster.hosts, from2)
  if (h === null) {
    if (x.asked(44, has(keysOf(state.reports), from2))) {
      state.reports = x.wrote(
        45,
        put(
          state.reports,
          from2,
          alter(valueAt(state.reports, from2, 'spec/cluster/controller/results.mu:23:9'), {
            own: afterResult(
              x,
              valueAt(state.reports, from2, 'spec/cluster/controller/results.mu:23:42').own,
              job,
              ending,
            ),
          }),
        ),
      )
    }
  } else {
    setHostHistory(x, h, afterResult(x, hostHistory(x, h), job, notBackdated(x, job, ending)))
    state.replica = x.wrote(
      46,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, {
          cib: alter(state.replica.cluster.cib, { now: Math.max(state.replica.cluster.cib.now, ending.at) }),
        }),
      }),
    )
    const command = Runs$({ kind: 'Runs', host: h, job })
    const mine = get(state.index.flying, command) ?? emptySet<number>()
    const reprobe = mine.items.some(
      id => isReprobe(valueAt(state.steps, id, 'spec/cluster/controller/results.mu:30:52'))
    )
    finish(x, mine)
    if (x.asked(47, size(mine) !== 0 && !failed(job, ending))) {
      followMigration(x, job, reprobe, get(state.routes, min(mine, 'spec/cluster/controller/results.mu:33:53')))
    }
    if (x.asked(48, reprobe && foundActive(ending.status, ending.code))) {
      setHostHistory(x, h, withOutdatedParameters(hostHistory(x, h), setOf<string>([job.name])))
      if (x.asked(49, from2 === self)) {
        state.own = x.wrote(50, withOutdatedParameters(state.own, setOf<string>([job.name])))
      }
    }
    if (x.asked(
      51,
      job.task === 'demote' &&
        historyOf(hostHistory(x, h), job).changedSinceStart === 'Reloadable' &&
        !state.steps.values.some(s => stopsOn(s, job, h)),
    )) {
      abortTransition(x, 'a demotion has replaced a reload')
    }
    if (x.asked(
      52,
      job.task === 'migrate_from' && historyOf(hostHistory(x, h), job).changedSinceStart === 'Reloadable',
    )) {
      if (x.asked(53, state.ringProtocol >= reloadFollowsProtocol)) {
        state.partial = x.wrote(54, true)
      } else {
        abortTransition(x, 'a migration has replaced a reload')
      }
    }
    // its result is not recorded, so another transition would only repeat it
    if (!x.asked(55, job.task !== 'notify')) return
    if (x.asked(56, size(mine) === 0 || failed(job, ending) || isProbe(job) && ending.code !== job.expected)) {
      abortTransition(x, 'an operation had an unexpected result')
    }
  }
}

/**
 * After a successful operation: protects the rest of a migration from an abort, and removes a resource from `doubted` once
 * its migrations or repeated probes are complete. (spec/cluster/controller/results.mu:65)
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
            h => itemAt(nodes, h, 'spec/cluster/controller/results.mu:68:83').name === route.source
          ),
        ),
      ),
    )
    state.lasting = x.wrote(
      57,
      union(
        union(state.lasting, next),
        setOf<number>(
          pairs(keepKeys(state.steps, withPredecessors(state.steps, next))).filter(
            ([id, s]) => same(s.deed, Passes$({ kind: 'Passes' }))
          ).map(([id, s]) => id),
        ),
      ),
    )
  } else {}
  if (!x.asked(58, reprobe || job.task === 'migrate_from')) return // the result proves nothing about other nodes
  const names = setOf<string>([job.name])
  // another node or instance is still in doubt
  if (!x.asked(
    59,
    !pairs(state.steps).some(
      ([id2, s2]) => concerns(s2, names) && (isReprobe(s2) || !reprobe && has(keysOf(state.routes), id2))
    ),
  )) return
  if (x.asked(60, !state.stale)) {
    state.doubted = x.wrote(61, without(state.doubted, names))
  }
}

/**
 * Records that a node has been fenced: it is down and clean, and runs no resources.
 * (spec/cluster/controller/results.mu:82)
 */
function recordFenced(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  state.fenced = x.wrote(62, without(state.fenced, setOf<NodeId>([node])))
  if (!x.asked(63, has(keysOf(state.replica.cluster.hosts), node))) return // the node is not in the CIB
  const h = valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/results.mu:85:13')
  const alive = has(online(x), node)
  state.replica = x.wrote(
    64,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            h,
            asFenced(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/results.mu:87:46')),
            'spec/cluster/controller/results.mu:87:5',
          ),
        }),
      }),
    }),
  )
  unlock(
    x,
    setOf<string>(pairs(state.locks).filter(([name2, lock]) => lock.node === node).map(([name2, lock]) => name2)),
  )
  commandSatellite(x, h, Dismiss$({ kind: 'Dismiss' }))
  const over = setOf<number>(pairs(state.steps).filter(([id, s]) => s.begun && hostOf(s) === h).map(([id, s]) => id))
  if (x.asked(65, alive || size(over) === 0)) {
    abortTransition(x, 'a node was fenced unexpectedly or while it was online')
  }
  finish(x, over)
  requestFencing(x, dropKeys(state.fencing, setOf<NodeId>([node])))
  if (x.asked(66, node === self)) {
    x.emit(FencedAlive$({ kind: 'FencedAlive' }))
    x.emit(Drain$({ kind: 'Drain' }))
  }
}

/** Records that a node has been unfenced, and finishes that step. (spec/cluster/controller/results.mu:106) */
function recordUnfenced(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  // the transition does not wait for this unfencing
  if (!x.asked(
    67,
    has(keysOf(state.fencing), node) &&
      valueAt(state.fencing, node, 'spec/cluster/controller/results.mu:107:36').action === 'on' &&
      has(keysOf(state.replica.cluster.hosts), node),
  )) return
  const h = valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/results.mu:109:13')
  finish(
    x,
    setOf<number>(
      pairs(keepKeys(state.steps, state.index.fences)).filter(
        ([id, s]) => s.begun && same(s.deed, Fences$({ kind: 'Fences', host: h, action: 'on' }))
      ).map(([id, s]) => id),
    ),
  )
  requestFencing(x, dropKeys(state.fencing, setOf<NodeId>([node])))
  if (x.asked(68, tracksSurvivors(x) && isSurvivor(hostHistory(x, h)))) {
    abortTransition(x, 'the graph does not promote an instance again that it restarts for an unfencing')
  }
  setHostHistory(x, h, withUnfencedMark(withoutProbeFirst(hostHistory(x, h))))
  commandSatellite(x, h, MarkUnfenced$({ kind: 'MarkUnfenced' }))
  if (x.asked(69, node === self)) {
    state.own = x.wrote(70, withUnfencedMark(withoutProbeFirst(state.own)))
  }
}

/** spec/cluster/controller/reboots.mu:23 */
function answerReboot(x: ControllerWork, node: NodeId, fencer: NodeId): void {
  const { self, state } = x
  if (x.asked(71, node === self)) {
    x.emit(Announce$({ kind: 'Announce', word: StillRunning$({ kind: 'StillRunning', ring: state.ring, fencer }) }))
  }
}

/** spec/cluster/controller/reboots.mu:26 */
function endReboot(x: ControllerWork, node: NodeId, fencer: NodeId): void {
  const { state } = x
  if (x.asked(72, has(nodesBeingRebooted(state.reports), node))) {
    abortTransition(x, 'a member may run resources again')
  }
  state.reports = x.wrote(
    73,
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
 * because the current transition may be missing or aborted. (spec/cluster/controller/requests.mu:41)
 */
function orderFencing(x: ControllerWork, node: NodeId, action: string, origin: NodeId, undelayed: boolean): void {
  const { state } = x
  const unusable = given(
    place(x),
    it =>
      it !== null
        ? barredOn(runScheduler(state.replica.cluster.cib).work, it)
        : setOf<string>(state.replica.cluster.cib.resources.items.map(r => r.name)),
  )
  const request = alter(requestFor(
    x,
    valueAt(state.replica.cluster.hosts, node, 'spec/cluster/controller/requests.mu:47:7'),
    action,
  ), { delay: 0, barred: unusable, undelayed, restoring: action === 'on' })
  x.emit(FencingOrdered$({ kind: 'FencingOrdered', node, request, origin }))
}

/** spec/cluster/controller/requests.mu:53 */
function cleanUp(x: ControllerWork, cleanup: CleanupRequest): void {
  const { self, state } = x
  const names = resourcesOf(cleanup, state.replica.cluster.cib)
  const nodes = only(online(x), n => (cleanup.node ?? n) === n)
  unlockRefreshed(x, cleanup, names)
  if (x.asked(74, has(nodes, self))) {
    state.own = x.wrote(75, afterCleanup(state.own, cleanup, names))
  }
  for (const h of keepKeys(state.replica.cluster.hosts, nodes).values) {
    const cleaned = afterCleanup(hostHistory(x, h), cleanup, names)
    if (x.asked(76, !same(cleaned, hostHistory(x, h)))) {
      abortTransition(x, 'a resource was cleaned up')
    }
    setHostHistory(x, h, cleaned)
    commandSatellite(x, h, ApplyCleanup$({ kind: 'ApplyCleanup', cleanup, names }))
  }
}

/**
 * The failure passes through the node's executor like an operation, which gives it a time and a place among the node's results.
 * (spec/cluster/controller/requests.mu:67)
 */
function failResource(x: ControllerWork, resource: string, host: number): void {
  for (const history of hostHistory(x, host).histories.items.filter(h => h.name === resource)) {
    beginOperation(x, host, jobFor(history, 'asyncmon', 0), null)
  }
  abortTransition(x, 'an operator has reported a failure')
}

/**
 * Starts or stops tracking whether the resources that depend on a ticket have stopped. `leaving`: it is revoked or on standby.
 * (spec/cluster/controller/requests.mu:77)
 */
function trackTicketStop(x: ControllerWork, ticket: string, leaving: boolean): void {
  const { state } = x
  if (!x.asked(77, leaving !== has(keysOf(state.vacant), ticket))) return // the value is unchanged
  state.vacant = x.wrote(
    78,
    leaving
      ? merge(state.vacant, mapOf<string, boolean>([[ticket, false]]))
      : dropKeys(state.vacant, setOf<string>([ticket])),
  )
  abortTransition(x, 'a ticket was granted, revoked or put on standby')
}

/**
 * Parameters that depend on the time count as changed, so each node compares them with those that its resources run with.
 * (spec/cluster/controller/requests.mu:109)
 */
function reconfigure(x: ControllerWork, cluster: Cluster, edited: SortedSet<string>): void {
  const { state } = x
  const before2 = state.replica.cluster.cib
  const changed = union(union(edited, datedParameters(before2)), datedParameters(cluster.cib))
  configureOfController(x, cluster, changed)
  if (!x.asked(79, state.phase === 'Acting')) return // the configuration changes only while the controller acts
  probeAgain(x, inactiveAndManagedAgain(before2, state.replica.cluster.cib))
  for (const [n, h] of pairs(keepKeys(cluster.hosts, keysOf(state.reports)))) {
    for (const job of only(
      valueAt(state.reports, n, 'spec/cluster/controller/requests.mu:117:31').unprobed,
      j => has(changed, j.name) || !isConfigured(j, cluster.cib),
    ).items) {
      state.reports = x.wrote(
        80,
        put(
          state.reports,
          n,
          alter(valueAt(state.reports, n, 'spec/cluster/controller/requests.mu:118:9'), {
            unprobed: without(
              valueAt(state.reports, n, 'spec/cluster/controller/requests.mu:118:32').unprobed,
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
 * (spec/cluster/controller/requests.mu:128)
 */
function probeAgain(x: ControllerWork, names: SortedSet<string>): void {
  const { state } = x
  if (!x.asked(81, size(names) !== 0)) return // no resource is in doubt
  state.own = x.wrote(82, withStoppedInDoubt(state.own, names))
  for (const h of keepKeys(state.replica.cluster.hosts, state.members).values) {
    setHostHistory(x, h, withStoppedInDoubt(hostHistory(x, h), names))
  }
}

/**
 * Installs a new configuration, and carries the status over. Nodes may have been added or removed, so host indices may change.
 * (spec/cluster/controller/requests.mu:147)
 */
function configureOfController(x: ControllerWork, given2: Cluster, changed: SortedSet<string>): void {
  const { self, state } = x
  state.own = x.wrote(83, withOutdatedParameters(state.own, changed))
  state.inherited = x.wrote(84, mapValues(state.inherited, (was, job) => was || has(changed, job.name)))
  const before2 = state.replica.cluster
  let cib: Cib = alter(given2.cib, {
    now: before2.cib.now,
    quorate: before2.cib.quorate,
    panics: before2.cib.panics,
    tickets: before2.cib.tickets,
  })
  for (const [n, h] of pairs(given2.hosts)) {
    if (x.asked(
      85,
      has(keysOf(before2.hosts), n) &&
        !isRenumbered(x, n, itemAt(cib.nodes, h, 'spec/cluster/controller/requests.mu:158:58').name),
    )) {
      const old = itemAt(
        before2.cib.nodes,
        valueAt(before2.hosts, n, 'spec/cluster/controller/requests.mu:159:36'),
        'spec/cluster/controller/requests.mu:159:19',
      )
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          withNodeHistory(
            alter(itemAt(cib.nodes, h, 'spec/cluster/controller/requests.mu:161:11'), { peer: old.peer }),
            withOutdatedParameters(nodeHistoryOf(old), changed),
          ),
          'spec/cluster/controller/requests.mu:160:9',
        ),
      })
    } else if (x.asked(86, has(keysOf(state.reports), n))) {
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          asOnline(
            itemAt(cib.nodes, h, 'spec/cluster/controller/requests.mu:165:34'),
            valueAt(state.reports, n, 'spec/cluster/controller/requests.mu:165:48').own,
          ),
          'spec/cluster/controller/requests.mu:165:9',
        ),
      })
    }
  }
  cib = alter(cib, { coordinator: get(given2.hosts, first(state.members) ?? self) })
  if (x.asked(87, !same(given2.hosts, before2.hosts))) {
    state.steps = x.wrote(
      88,
      withHostsRemapped(
        state.steps,
        mapOf<number, number>(
          pairs(keepKeys(before2.hosts, keysOf(given2.hosts))).map(
            ([n2, h2]) => [h2, valueAt(given2.hosts, n2, 'spec/cluster/controller/requests.mu:170:46')] as const
          ),
        ),
      ),
    )
    state.index = x.wrote(89, indexOf(state.steps))
  }
  abortTransition(x, 'the configuration has changed')
  state.replica = x.wrote(90, alter(state.replica, { cluster: alter(given2, { cib: atClusterTime(x, cib) }) }))
}

/**
 * Passes the CIB's satellites to `cluster/remote-nodes`, and suspends transitions until it answers with `Proceed`. `redefined` means
 * that resource parameters have changed, `acting` that this partition may fence, and `wait` is the grace period before a satellite
 * that has not reported is lost. (spec/cluster/controller/satellites.mu:23)
 */
function awaitSatellites(x: ControllerWork, redefined: boolean): void {
  const { state } = x
  const satellites = satellitesOf(state.replica.cluster)
  if (!x.asked(91, size(satellites) !== 0 || size(state.remotes) !== 0)) return // the cluster has no satellites
  const cib = state.replica.cluster.cib
  state.remotes = x.wrote(
    92,
    mapOf<number, NodeId>(pairs(keepKeys(state.replica.cluster.hosts, satellites)).map(([n, h]) => [h, n] as const)),
  )
  state.held = x.wrote(93, true)
  x.emit(Expecting$({
    kind: 'Expecting',
    satellites,
    unclean: setOf<NodeId>(
      pairs(state.remotes).filter(
        ([h2, n2]) => !isClean(itemAt(cib.nodes, h2, 'spec/cluster/controller/satellites.mu:31:58'))
      ).map(([h2, n2]) => n2),
    ),
    acting: quorum(x) || optionsOf(cib).policy === 'Ignore',
    wait: int(durationValue(settings(x), 'satellite-grace', 20000) * 1, 'spec/cluster/controller/satellites.mu:33:13'),
    redefined,
  }))
}

/** Sends a command to a host if it is a satellite. (spec/cluster/controller/satellites.mu:39) */
function commandSatellite(x: ControllerWork, host: number, directive: Directive): void {
  const { state } = x
  if (x.asked(94, has(state.remotes, host))) {
    x.emit(Directed$({
      kind: 'Directed',
      node: valueAt(state.remotes, host, 'spec/cluster/controller/satellites.mu:40:54'),
      directive,
    }))
  }
}

/**
 * Sets the node's `shutdown` attribute, so that the scheduler stops its resources. A node that the CIB lacks can exit at once.
 * (spec/cluster/controller/shutdown.mu:22)
 */
function beginShutdown(x: ControllerWork, node: NodeId): void {
  const { self, state } = x
  const h = get(state.replica.cluster.hosts, node)
  if (h === null) {
    if (x.asked(95, node === self)) {
      x.emit(Drain$({ kind: 'Drain' }))
    }
  } else {
    setHostHistory(x, h, withTransientValue(hostHistory(x, h), 'shutdown', booleanValue(true)))
    abortTransition(x, 'a node has asked to shut down')
    if (!x.asked(96, node === self)) return // another node shuts down
    state.own = x.wrote(97, withTransientValue(state.own, 'shutdown', booleanValue(true)))
    x.arm(escalation, delay(patience(x), 'spec/cluster/controller/shutdown.mu:30:9'))
  }
}

/** spec/cluster/controller/time.mu:45 */
function sendCarryover(x: ControllerWork): void {
  const { state } = x
  if (!x.asked(98, state.time !== null || size(state.locks) !== 0)) return // there is nothing to carry over
  x.emit(Announce$({
    kind: 'Announce',
    word: CarriedOver$({
      kind: 'CarriedOver',
      ring: state.ring,
      carryover: Carryover$({ time: state.time, locks: state.locks }),
    }),
  }))
}

/** spec/cluster/controller/time.mu:50 */
function adoptCarryover(x: ControllerWork): void {
  const { state } = x
  const adopted = get(state.carried, senior(x)) ?? Carryover$({ time: null, locks: emptyMap<string, ShutdownLock>() })
  state.time = x.wrote(99, adopted.time)
  state.locks = x.wrote(100, adopted.locks)
  state.carried = x.wrote(101, emptyMap<NodeId, Carryover>())
  state.replica = x.wrote(
    102,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, { cib: atClusterTime(x, state.replica.cluster.cib) }),
    }),
  )
  awaitTime(x, state.replica.cluster.cib)
}

/** `cib` is, or is about to become, the configuration. (spec/cluster/controller/time.mu:62) */
function awaitTime(x: ControllerWork, cib: Cib): void {
  const { state } = x
  // nothing depends on the time
  if (!x.asked(103, state.phase === 'Acting' && (calendarOf(cib) !== null || size(state.locks) !== 0))) return
  state.awaitingTime = x.wrote(104, calendarOf(cib) !== null)
  requestReading(x)
}

/** spec/cluster/controller/time.mu:68 */
function requestReading(x: ControllerWork): void {
  const { self } = x
  if (x.asked(105, self === senior(x))) {
    x.emit(ReadClock$({ kind: 'ReadClock' }))
  }
}

/**
 * A rule that changes its truth has the effects of a change of the configuration.
 * (spec/cluster/controller/time.mu:91)
 */
function reachTime(x: ControllerWork, reading: LocalTime): void {
  const { state } = x
  const now = timeAfter(state.time, reading)
  state.time = x.wrote(106, now)
  state.awaitingTime = x.wrote(107, false)
  state.locks = x.wrote(108, datedAt(state.locks, now.utc))
  unlock(x, expiredAt(state.replica.cluster.cib, state.locks, now.utc))
  if (x.asked(109, isOutdatedAt(state.replica.cluster.cib, now))) {
    reconfigure(x, state.replica.cluster, emptySet<string>())
  }
}

/**
 * Records the locks of a new transition. If it still had a lock that has now ended, another transition must follow.
 * (spec/cluster/controller/time.mu:114)
 */
function recordLocks(x: ControllerWork, work: Work_): void {
  const { state } = x
  const kept = locksAfter(work, state.replica.cluster.hosts, state.locks)
  if (x.asked(110, !subset(keysOf(locksInForce(state.replica.cluster, state.locks)), keysOf(kept)))) {
    state.partial = x.wrote(111, true)
  }
  state.locks = x.wrote(112, kept)
  if (x.asked(113, state.locks.values.some(lock => lock.since === null))) {
    requestReading(x)
  }
}

/** spec/cluster/controller/time.mu:121 */
function unlock(x: ControllerWork, names: SortedSet<string>): void {
  const { state } = x
  if (!x.asked(114, size(names) !== 0)) return // no lock ends
  state.locks = x.wrote(115, dropKeys(state.locks, names))
  abortTransition(x, 'a shutdown lock has ended')
}

/**
 * As with `crm_resource --refresh`, a node that is offline has to be named.
 * (spec/cluster/controller/time.mu:128)
 */
function unlockRefreshed(x: ControllerWork, cleanup: CleanupRequest, names: SortedSet<string> | null): void {
  const { state } = x
  if (!x.asked(116, size(state.locks) !== 0)) return // no resource is locked
  unlock(
    x,
    setOf<string>(
      pairs(state.locks).filter(([name2, lock]) => covers(names, name2) && endsLockOn(x, cleanup, lock.node)).map(
        ([name2, lock]) => name2
      ),
    ),
  )
}

/**
 * Arranges for the transition that follows the new one, if that may promote an instance.
 * (spec/cluster/controller/promotion-retries.mu:28)
 */
function planPromotionRetry(x: ControllerWork, cib: Cib, work: Work_): void {
  const { self, state } = x
  if (x.asked(117, has(state.armed, promotionPause))) {
    x.cancel(promotionPause)
  }
  const counts = setOf<number>(
    state.steps.values.filter(
      s => (mayEnablePromotion(s.deed, cib) ||
        state.ringProtocol >= backOffProtocol && startsAfterFailure(s.deed, cib) && isOfPromotable(s.deed, work)) &&
        !(state.ringProtocol >= keepsPromotedProtocol && startsBesidePromoted(s.deed, work))
    ).map(s => failedPromotions(s.deed, cib)),
  )
  if (!x.asked(118, size(counts) !== 0)) return // no further transition would promote an instance
  const pause = itemAt(
    promotionPauses,
    min(
      union(counts, setOf<number>([size(promotionPauses) - 1])),
      'spec/cluster/controller/promotion-retries.mu:40:33',
    ),
    'spec/cluster/controller/promotion-retries.mu:40:17',
  )
  if (x.asked(119, pause === 0 || state.ringProtocol < backOffProtocol)) {
    state.partial = x.wrote(120, true)
  } else if (x.asked(121, self === min(state.members, 'spec/cluster/controller/promotion-retries.mu:43:23'))) {
    x.arm(
      promotionPause,
      delay(
        int(pause * 1000, 'spec/cluster/controller/promotion-retries.mu:44:30'),
        'spec/cluster/controller/promotion-retries.mu:44:7',
      ),
    )
  }
}

/**
 * Aborts the transition: only its unabortable steps still begin, and `advance` computes the next one. `reason` documents the cause
 * at the call, and is not stored. (spec/cluster/controller/transition.mu:42)
 */
function abortTransition(x: ControllerWork, reason: string): void {
  const { state } = x
  state.stale = x.wrote(122, true)
  state.onlyNotified = x.wrote(123, false)
  state.restarting = x.wrote(124, emptySet<number>())
}

/**
 * Runs after each event in `Acting`: counts the event, and advances the transition as far as possible.
 * (spec/cluster/controller/transition.mu:49)
 */
function afterEvent(x: ControllerWork): void {
  const { state } = x
  state.replica = x.wrote(
    125,
    alter(state.replica, {
      place: alter(state.replica.place, {
        index: int(state.replica.place.index + 1, 'spec/cluster/controller/transition.mu:50:28'),
      }),
    }),
  )
  advance(x)
  if (x.asked(
    126,
    !underWay(x) && (state.partial && !awaitsOnlyFencing(x) || idle(x) && state.vacant.values.some(done2 => !done2)),
  )) {
    abortTransition(x, 'another scheduler run is due')
    advance(x)
  }
  if (x.asked(127, state.nextExpiry !== null && idle(x))) {
    requestReading(x)
  }
  if (x.asked(128, size(state.remotes) !== 0 && idle(x))) {
    x.emit(RemotesSettled$({ kind: 'RemotesSettled', nodes: without(online(x), state.members) }))
  }
  let roster: Roster = rosterOf(
    state.replica.cluster.cib,
    dropKeys(state.replica.cluster.hosts, toSet(valuesOf(state.remotes))),
    state.members,
    !state.waits,
  )
  if (x.asked(129, state.ringProtocol >= identityProtocol)) {
    roster = alter(roster, { gone: without(roster.gone, roster.active) })
  }
  x.emit(RosterIs$({ kind: 'RosterIs', roster }))
}

/**
 * Replaces an aborted transition once its actions have ended, or at once if a ticket is lost. Then fires all steps that are ready.
 * Fencing in progress continues across transitions. (spec/cluster/controller/transition.mu:80)
 */
function advance(x: ControllerWork): void {
  const { state } = x
  // the starting cluster still waits for its nodes
  if (!x.asked(130, !state.waits || hasLeftoverWithoutTicket(x))) return
  if (x.asked(131, state.stale)) {
    fireUnabortable(x)
  }
  if (!x.asked(132, !state.held)) return // satellites have yet to report
  if (!x.asked(133, !state.awaitingTime)) return // the date rules may be outdated
  if (x.asked(134, state.stale && !underWay(x))) {
    examineResources(x)
  }
  if (x.asked(135, state.stale && underWay(x) && mayRunWithoutTicket(state.replica.cluster.cib))) {
    computeTransition(x)
  }
  for (let turn = 0; x.asked(136, state.stale && !underWay(x)); turn++) {
    round(turn, 100, 'spec/cluster/controller/transition.mu:87:5')
    computeTransition(x)
  }
  if (x.asked(137, state.stale)) {
    state.due = x.wrote(138, emptySet<number>())
    state.backlog = x.wrote(139, emptyMap<number, List<number>>())
  }
  if (!x.asked(140, !state.stale)) return // actions are in flight
  for (const h of keysOf(state.backlog).items) {
    refill(x, h)
  }
  let next: List<number> = takeReady(x)
  for (let turn2 = 0; x.asked(141, size(next) !== 0); turn2++) {
    round(turn2, 100000, 'spec/cluster/controller/transition.mu:95:5')
    for (const id of next.items) {
      admit(x, id)
    }
    next = takeReady(x)
  }
  let actions: SortedMap<number, string> = fencingIn(keepKeys(state.steps, state.index.fences))
  if (x.asked(142, size(actions) > 1 && state.ringProtocol >= unfencingProtocol)) {
    const absent = keepKeys(state.replica.cluster.hosts, without(ringNodesOf(state.replica.cluster), state.members))
    if (x.asked(143, size(absent) >= size(state.members))) {
      actions = unfencingFirst(actions, toSet(valuesOf(absent)))
    }
  }
  requestFencing(
    x,
    mapOf<NodeId, Request>(
      pairs(state.replica.cluster.hosts).filter(([n, h2]) => has(keysOf(actions), h2)).map(
        ([n, h2]) => [
          n,
          requestFor(x, h2, valueAt(actions, h2, 'spec/cluster/controller/transition.mu:104:39')),
        ] as const
      ),
    ),
  )
}

/**
 * The steps that can fire now. The result equals `readySteps(steps)`, which is called only if a cycle may need to be broken.
 * (spec/cluster/controller/transition.mu:117)
 */
function takeReady(x: ControllerWork): List<number> {
  const { state } = x
  const next = new List<number>(
    pairs(keepKeys(state.steps, union(state.due, state.index.releases))).filter(
      ([id, s]) => isUnblocked(state.steps, s)
    ).map(([id, s]) => id),
  )
  state.due = x.wrote(144, emptySet<number>())
  if (x.asked(
    145,
    size(next) !== 0 ||
      size(state.index.flying) !== 0 ||
      state.index.fences.items.some(
        id2 => valueAt(state.steps, id2, 'spec/cluster/controller/transition.mu:120:71').begun
      ),
  )) {
    return next
  }
  return readySteps(state.steps)
}

/** Fires a step, or queues it if it needs a slot in a full window. (spec/cluster/controller/transition.mu:129) */
function admit(x: ControllerWork, id: number): void {
  const { state } = x
  const h = windowOf(valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:130:20').deed)
  matched: {
    if (h !== null) {
      if (x.asked(146, isFull(x, h))) {
        state.backlog = x.wrote(147, put(state.backlog, h, append(get(state.backlog, h) ?? List.of<number>(), id)))
        break matched
      }
    }
    {
      fire(x, id)
      break matched
    }
  }
}

/** Fires a host's queued steps while its window has free slots. (spec/cluster/controller/transition.mu:137) */
function refill(x: ControllerWork, host: number): void {
  const { state } = x
  let rest: List<number> = valueAt(state.backlog, host, 'spec/cluster/controller/transition.mu:138:16')
  const limit = size(valueAt(state.backlog, host, 'spec/cluster/controller/transition.mu:139:54'))
  for (let turn = 0; x.asked(148, size(rest) !== 0 && !isFull(x, host)); turn++) {
    round(turn, limit, 'spec/cluster/controller/transition.mu:139:5')
    if (x.asked(
      149,
      has(state.steps, itemAt(rest, 0, 'spec/cluster/controller/transition.mu:141:10')) &&
        !valueAt(
          state.steps,
          itemAt(rest, 0, 'spec/cluster/controller/transition.mu:141:41'),
          'spec/cluster/controller/transition.mu:141:35',
        ).begun,
    )) {
      fire(x, itemAt(rest, 0, 'spec/cluster/controller/transition.mu:141:63'))
    }
    rest = drop(rest, 1)
  }
  state.backlog = x.wrote(
    150,
    size(rest) === 0
      ? dropKeys(state.backlog, setOf<number>([host]))
      : merge(state.backlog, mapOf<number, List<number>>([[host, rest]])),
  )
}

/** Removes finished steps, and marks their successors as `due`. (spec/cluster/controller/transition.mu:148) */
function finish(x: ControllerWork, over: SortedSet<number>): void {
  const { state } = x
  for (const id of over.items) {
    if (x.asked(
      151,
      !same(
        valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:150:10').deed,
        Passes$({ kind: 'Passes' }),
      ) &&
        taskOf(valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:150:55')) !== 'notify',
    )) {
      state.onlyNotified = x.wrote(152, false)
    }
    state.due = x.wrote(153, union(state.due, get(state.index.followers, id) ?? emptySet<number>()))
    state.index = x.wrote(
      154,
      withoutStep(state.index, id, valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:154:39')),
    )
    state.steps = x.wrote(155, dropKeys(state.steps, setOf<number>([id])))
  }
}

/**
 * Fires the `unabortableSteps` of an aborted transition. `unblockedLasting` returns those that can begin now.
 * (spec/cluster/controller/transition.mu:167)
 */
function fireUnabortable(x: ControllerWork): void {
  for (let turn = 0; x.asked(156, size(unblockedLasting(x)) !== 0); turn++) {
    round(turn, 10000, 'spec/cluster/controller/transition.mu:168:5')
    for (const id of unblockedLasting(x).items) {
      fire(x, id)
    }
  }
}

/**
 * Deletes the histories of replaced agents, and begins the operations whose results the scheduler needs: comparisons of parameters, and
 * after them the controller's own probes. (spec/cluster/controller/transition.mu:175)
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
    h2 => isOnline(itemAt(cib.nodes, h2, 'spec/cluster/controller/transition.mu:180:60'))
  )) {
    const comparisons = comparisonsDue(hostHistory(x, h3))
    for (const job of (size(comparisons) !== 0 ? comparisons : ownProbesDue(h3, cib, underDeadman(cib))).items) {
      beginOperation(x, h3, job, null)
    }
  }
}

/**
 * Passes the set of required fencing to the fence scheduler if it has changed.
 * (spec/cluster/controller/transition.mu:188)
 */
function requestFencing(x: ControllerWork, requests: SortedMap<NodeId, Request>): void {
  const { state } = x
  if (!x.asked(157, !same(requests, state.fencing))) return // it goes on
  state.fencing = x.wrote(158, requests)
  x.emit(FencingNeeded$({ kind: 'FencingNeeded', requests }))
}

/**
 * Runs the scheduler, and installs its graph as the current transition, with the additional orderings and probes that
 * `cluster/probes-first`, `cluster/ticket-loss`, `cluster/remote-grace` and `cluster/migration` require. If actions are still in flight,
 * or the cluster still waits for its nodes, a ticket has been lost, and only the urgent steps are taken.
 * (spec/cluster/controller/transition.mu:212)
 */
function computeTransition(x: ControllerWork): void {
  const { state } = x
  const urgent = underWay(x) || state.waits
  const cluster = withLocks(withTransientAttributes(state.replica.cluster, state.attributes), state.locks)
  const away = toSet(valuesOf(keepKeys(cluster.hosts, state.unheard)))
  const cib = schedulerInput(x, urgent ? cluster.cib : withoutCleanedUp(cluster.cib), away)
  const assumed = assumingPromoted(cib)
  const transition = scheduleWithoutDeadlock(urgent ? assumingActive(assumed) : assumed)
  const all = afterOpposites(promotingAfterProbes(canonicalSteps(transition)), cib)
  const clearings = urgent ? emptyMap<number, Step>() : clearingsIn(all, state.replica.cluster.cib)
  for (const s of clearings.values) {
    const it = s.deed
    if (it.kind === 'Forgives') {
      const { host: h, name: name2 } = it
      clearFailCount(x, h, name2)
    } else {}
  }
  if (!x.asked(159, size(clearings) === 0)) return // the scheduler has to run again without these fail counts
  const demoting = state.ringProtocol >= demotedProbeProtocol
  const next = urgent ? urgentSteps(all, state.steps, cib) : withoutDoubtfulStarts(all, transition.work, demoting)
  // nothing is urgent, so the aborted transition keeps its notifications
  if (!x.asked(
    160,
    !urgent || state.waits || pairs(next).some(([id, s2]) => id >= 0 && !same(s2.deed, Passes$({ kind: 'Passes' }))),
  )) return
  state.stale = x.wrote(161, false)
  state.restarting = x.wrote(162, emptySet<number>())
  state.steps = x.wrote(
    163,
    state.ringProtocol >= oppositesProtocol ? withoutWaitingStarts(next, transition.work) : next,
  )
  if (x.asked(164, state.waits && state.ringProtocol >= membersFirstProtocol)) {
    state.steps = x.wrote(165, fencingMembersFirst(state.steps, cib))
  }
  if (x.asked(166, state.waits)) {
    state.steps = x.wrote(167, withoutStartupFencing(state.steps, cib))
  }
  if (x.asked(168, size(away) !== 0)) {
    state.steps = x.wrote(169, independentOf(state.steps, transition.work, away))
  }
  if (x.asked(170, state.ringProtocol >= unfencingProtocol)) {
    state.steps = x.wrote(171, stoppingSurvivorsFirst(unfencingOnlyWithQuorum(state.steps, transition.work), cib))
  }
  const count = size(state.steps)
  if (x.asked(172, state.ringProtocol >= unfencingProtocol)) {
    state.steps = x.wrote(173, probingBeforeUnfencing(state.steps, cib))
    if (x.asked(174, urgent)) {
      state.steps = x.wrote(175, withoutEarlyUnfencing(state.steps, cib))
    }
  }
  if (x.asked(176, !urgent)) {
    state.steps = x.wrote(
      177,
      probesFirst(state.steps, transition.work, probesMayFindActive(x), !state.unfencingFailed),
    )
  }
  state.partial = x.wrote(178, urgent || size(state.steps) < count)
  const deferred = without(
    setOf<number>(all.values.map(s3 => s3.action)),
    setOf<number>(pairs(state.steps).filter(([id2, s4]) => id2 >= 0).map(([id2, s4]) => s4.action)),
  )
  if (x.asked(179, size(state.doubted) !== 0)) {
    state.doubted = x.wrote(180, intersect(state.doubted, setOf<string>(cib.resources.items.map(r => r.name))))
  }
  if (x.asked(181, !state.partial)) {
    state.steps = x.wrote(182, withReprobes(state.steps, transition.work, state.doubted))
  }
  if (x.asked(183, !urgent)) {
    state.steps = x.wrote(184, withTargetsStoppedLast(state.steps, transition.work, state.doubted))
  }
  if (x.asked(185, !urgent)) {
    state.steps = x.wrote(186, withTargetsPrepared(state.steps, transition.work))
  }
  state.exposed = x.wrote(187, size(state.doubted) !== 0 && hasUnfenced(all, transition.work))
  state.index = x.wrote(188, indexOf(state.steps))
  state.due = x.wrote(189, keysOf(state.steps))
  state.backlog = x.wrote(190, emptyMap<number, List<number>>())
  state.routes = x.wrote(191, routesOf(state.steps, transition.work))
  state.lasting = x.wrote(192, unabortable(state.steps, transition.work))
  state.delays = x.wrote(
    193,
    mapOf<number, number>(
      transition.work.actions.items.filter(a => a.delay > 0).map(a => [a.host ?? 0, a.delay] as const),
    ),
  )
  for (const [ticket, done2] of pairs(state.vacant)) {
    state.vacant = x.wrote(194, put(state.vacant, ticket, !urgent && isVacated(transition.work, all, ticket)))
    if (x.asked(195, valueAt(state.vacant, ticket, 'spec/cluster/controller/transition.mu:263:10') && !done2)) {
      x.emit(TicketStopped$({ kind: 'TicketStopped', ticket }))
    }
  }
  if (x.asked(196, handsOver(transition.work, state.steps))) {
    state.partial = x.wrote(197, true)
  }
  if (x.asked(198, state.ringProtocol >= fencedOppositeProtocol && handsOverByFencing(transition.work, state.steps))) {
    state.partial = x.wrote(199, true)
  }
  if (x.asked(200, stopsSurplusInstance(transition))) {
    state.partial = x.wrote(201, true)
  }
  if (x.asked(
    202,
    state.ringProtocol >= reloadFollowsProtocol && endsDanglingMigration(state.steps, transition.work),
  )) {
    state.partial = x.wrote(203, true)
  }
  if (x.asked(204, hidesFailure(cluster.cib) && state.steps.values.some(s5 => probedResource(s5) !== null))) {
    state.partial = x.wrote(205, true)
  }
  planPromotionRetry(x, cib, transition.work)
  if (x.asked(
    206,
    state.partial && !urgent && size(state.index.fences) !== 0 && state.ringProtocol >= notifiesOnceProtocol,
  )) {
    state.onlyNotified = x.wrote(207, state.steps.values.some(s6 => taskOf(s6) === 'notify'))
  }
  if (x.asked(208, !urgent)) {
    recordLocks(x, transition.work)
  }
  if (x.asked(209, state.ringProtocol >= timelyExpiryProtocol)) {
    state.nextExpiry = x.wrote(210, nextExpiryIn(transition.work))
  }
  const h2 = place(x)
  if (h2 === null) {
    state.barred = x.wrote(211, setOf<string>(cib.resources.items.map(r2 => r2.name)))
    if (x.asked(212, size(state.remotes) !== 0)) {
      x.emit(Planned$({ kind: 'Planned', transition, host: -1, cluster, place: state.replica.place, deferred }))
    }
  } else {
    state.barred = x.wrote(213, barredOn(transition.work, h2))
    x.emit(Planned$({ kind: 'Planned', transition, host: h2, cluster, place: state.replica.place, deferred }))
  }
}

/**
 * Records an operation as pending on every member, and runs it on its host. `id` is its step, if it has one.
 * (spec/cluster/controller/transition.mu:318)
 */
function beginOperation(x: ControllerWork, h: number, job: Job, id: number | null): void {
  const { state } = x
  const route = get(state.routes, id ?? -1)
  const action: number = id === null
    ? -1
    : valueAt(state.steps, id ?? 0, 'spec/cluster/controller/transition.mu:320:45').action
  if (x.asked(214, job.task === 'start' && has(state.locks, job.name))) {
    state.locks = x.wrote(215, dropKeys(state.locks, setOf<string>([job.name])))
  }
  abandonMonitors(x, h, job)
  setHostHistory(x, h, withPending(x, hostHistory(x, h), job, route))
  if (x.asked(216, has(state.remotes, h))) {
    commandSatellite(x, h, BeginJob$({ kind: 'BeginJob', job, action, fatal: isStartFailureFatal(x) }))
  }
  if (x.asked(217, route !== null)) {
    state.doubted = x.wrote(218, union(state.doubted, setOf<string>([job.name])))
  }
  for (const [n, report] of pairs(state.reports)) {
    if (x.asked(219, size(report.unprobed) !== 0 && get(state.replica.cluster.hosts, n) === h)) {
      state.reports = x.wrote(
        220,
        put(
          state.reports,
          n,
          alter(valueAt(state.reports, n, 'spec/cluster/controller/transition.mu:330:9'), {
            unprobed: only(report.unprobed, j => !sameResource(j, job)),
          }),
        ),
      )
    }
  }
  if (!x.asked(221, h === place(x))) return // another node runs it
  state.own = x.wrote(222, withPending(x, state.own, job, route))
  state.inherited = x.wrote(223, dropKeys(state.inherited, only(keysOf(state.inherited), j2 => sameResource(j2, job))))
  x.emit(Execute$({ kind: 'Execute', job, action }))
}

/**
 * Begins a step. Every member records it in the replica, and only the node concerned executes it. Operations and fencing stay in
 * `steps` until their result is delivered; all other steps finish at once.
 * (spec/cluster/controller/transition.mu:341)
 */
function fire(x: ControllerWork, id: number): void {
  const { state } = x
  const step = valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:342:16')
  const unreachable: boolean = given(
    step.deed,
    it =>
      it.kind === 'Runs'
        ? has(state.remotes, it.host) &&
            !isOnline(itemAt(state.replica.cluster.cib.nodes, it.host, 'spec/cluster/controller/transition.mu:344:59'))
        : false,
  )
  if (x.asked(224, hostOf(step) === null || unreachable)) {
    finish(x, setOf<number>([id]))
    if (!x.asked(225, !unreachable)) return // an aborted transition notifies a satellite that was lost meanwhile
  } else {
    state.steps = x.wrote(
      226,
      put(
        state.steps,
        id,
        alter(valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:351:7'), { begun: true }),
      ),
    )
    state.index = x.wrote(227, withBegun(state.index, id, step.deed))
  }
  const it2 = step.deed
  matched: {
    if (it2.kind === 'Runs') {
      const { host: h, job } = it2
      beginOperation(x, h, job, id)
      break matched
    }
    if (it2.kind === 'Ends') {
      const { host: h2, job: job2 } = it2
      setHostHistory(x, h2, withoutMonitor(hostHistory(x, h2), job2))
      commandSatellite(x, h2, CancelJob$({ kind: 'CancelJob', job: job2 }))
      if (!x.asked(228, h2 === place(x))) return // another node cancels it
      state.own = x.wrote(229, withoutMonitor(state.own, job2))
      x.emit(CancelRecurring$({ kind: 'CancelRecurring', job: job2 }))
      break matched
    }
    if (it2.kind === 'Forgives') {
      const { host: h3, name: name2 } = it2
      if (x.asked(230, !same(withFailuresCleared(hostHistory(x, h3), name2), hostHistory(x, h3)))) {
        state.partial = x.wrote(231, true)
      }
      clearFailCount(x, h3, name2)
      break matched
    }
    if (it2.kind === 'Forgets') {
      const { host: h4, name: name3 } = it2
      const mayBeActive = hostHistory(x, h4).histories.items.some(one => one.name === name3 && mayRun(one.outcomes))
      // the history shows the agent with which the resource has to be stopped
      if (!x.asked(232, !mayBeActive || !state.replica.cluster.cib.resources.items.some(r => r.name === name3))) return
      if (x.asked(233, !same(withoutHistory(hostHistory(x, h4), name3), hostHistory(x, h4)))) {
        state.partial = x.wrote(234, true)
      }
      deleteHistory(x, h4, name3)
      break matched
    }
    if (it2.kind === 'Releases') {
      const { host: h5 } = it2
      if (x.asked(235, state.exposed)) {
        if (x.asked(236, h5 === place(x))) {
          x.emit(ShutdownEscalated$({ kind: 'ShutdownEscalated' }))
          x.emit(Drain$({ kind: 'Drain' }))
        }
        break matched
      }
    }
    if (it2.kind === 'Releases') {
      const { host: h6 } = it2
      state.replica = x.wrote(
        237,
        alter(state.replica, {
          cluster: alter(state.replica.cluster, {
            cib: alter(state.replica.cluster.cib, {
              nodes: replaceAt(
                state.replica.cluster.cib.nodes,
                h6,
                asShutDown(itemAt(state.replica.cluster.cib.nodes, h6, 'spec/cluster/controller/transition.mu:383:52')),
                'spec/cluster/controller/transition.mu:383:9',
              ),
            }),
          }),
        }),
      )
      commandSatellite(x, h6, Dismiss$({ kind: 'Dismiss' }))
      if (!x.asked(238, h6 === place(x))) return // another node leaves
      state.released = x.wrote(239, true)
      x.emit(Departing$({ kind: 'Departing', vacant: size(activeIn(state.own)) === 0 && size(state.inherited) === 0 }))
      x.emit(Ask$({ kind: 'Ask', id: shutdownBarrierId, order: Barrier$({ kind: 'Barrier' }) }))
      break matched
    }
    {
      // pseudo-actions and fencing need no work here
      break matched
    }
  }
}

/** spec/cluster/controller/transition.mu:394 */
function clearFailCount(x: ControllerWork, host: number, name2: string): void {
  const { state } = x
  setHostHistory(x, host, withFailuresCleared(hostHistory(x, host), name2))
  commandSatellite(x, host, ForgiveFailures$({ kind: 'ForgiveFailures', name: name2 }))
  if (x.asked(240, host === place(x))) {
    state.own = x.wrote(241, withFailuresCleared(state.own, name2))
  }
}

/** spec/cluster/controller/transition.mu:399 */
function deleteHistory(x: ControllerWork, host: number, name2: string): void {
  const { state } = x
  setHostHistory(x, host, withoutHistory(hostHistory(x, host), name2))
  commandSatellite(x, host, ForgetHistory$({ kind: 'ForgetHistory', name: name2 }))
  if (x.asked(242, host === place(x))) {
    state.own = x.wrote(243, withoutHistory(state.own, name2))
  }
}

/**
 * Finishes the steps of the monitors that `job` cancels, because they will have no result. One graph can have both if the scheduler
 * has matched two instances of an anonymous clone to the same resource on a node.
 * (spec/cluster/controller/transition.mu:407)
 */
function abandonMonitors(x: ControllerWork, host: number, job: Job): void {
  const { state } = x
  const monitors = new List<Outcome>(outcomesOf(hostHistory(x, host), job).items.filter(o => isMonitorEntry(o)))
  if (x.asked(244, isProbe(job) && size(monitors) !== 0)) {
    state.partial = x.wrote(245, true)
  }
  // no monitor is pending
  if (!x.asked(246, cancelsMonitors(job) && monitors.items.some(o2 => o2.status === -1))) return
  for (const [command, ids] of pairs(state.index.flying)) {
    matched: {
      if (command.kind === 'Runs') {
        const { host: h, job: other } = command
        if (x.asked(247, h === host && other.interval > 0 && sameResource(other, job))) {
          finish(x, ids)
          state.partial = x.wrote(248, true)
          break matched
        }
      }
      {
        break matched
      }
    }
  }
}

/** This node's host index, if the CIB lists it. (spec/cluster/controller.mu:178) */
function place({ self, state }: ControllerReading): number | null {
  return get(state.replica.cluster.hosts, self)
}

/** The ring counts as quorate only if every member has reported quorum. (spec/cluster/controller.mu:180) */
function quorum({ state }: ControllerReading): boolean {
  return subset(state.members, keysOf(state.reports)) && state.reports.values.every(report => report.quorate)
}

/**
 * The last transition is complete and no other is due, like Pacemaker's S_IDLE.
 * (spec/cluster/controller.mu:182)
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

/** The cluster properties. (spec/cluster/controller.mu:191) */
function settings({ state }: ControllerReading): SortedMap<string, Value> {
  return merged(state.replica.cluster.cib.settings, emptyContext)
}

/** A node's history after the result of an operation. (spec/cluster/controller.mu:193) */
function afterResult(x: ControllerReading, before2: Own, job: Job, ending: Ending): Own {
  return withAgentResult(before2, job, ending, isStartFailureFatal(x))
}

/** spec/cluster/controller.mu:195 */
function isStartFailureFatal(x: ControllerReading): boolean {
  return boolValue(settings(x), 'start-failure-is-fatal', true)
}

/** Whether `cluster/rejoining` applies. (spec/cluster/controller/status-exchange.mu:132) */
function tracksSurvivors({ state }: ControllerReading): boolean {
  return state.ringProtocol >= unfencingProtocol && usesUnfencing(state.replica.cluster.cib)
}

/**
 * Clears the fields of a report that `buildStatus` has consumed. The history of a member that is not `listed` in the CIB is retained,
 * because the member may be added later. (spec/cluster/controller/status-exchange.mu:176)
 */
function withoutConsumedFields(report: Report, listed: boolean): Report {
  return alter(report, {
    fresh: false,
    panics: false,
    own: listed ? emptyHistory : report.own,
    absences: emptyMap<NodeId, Absence>(),
    seen: emptyMap<NodeId, number>(),
  })
}

/** A host's history in the replica. (spec/cluster/controller.mu:274) */
function hostHistory({ state }: ControllerReading, host: number): Own {
  return nodeHistoryOf(itemAt(state.replica.cluster.cib.nodes, host, '274:58'))
}

/**
 * Whether the transition stops or demotes the job's resource on this node. It cancels the monitor before a demotion begins.
 * (spec/cluster/controller/results.mu:129)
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
 * (spec/cluster/controller/requests.mu:137)
 */
function isRenumbered(x: ControllerReading, node: NodeId, name2: string): boolean {
  const { state } = x
  const before2 = state.replica.cluster
  return itemAt(
    before2.cib.nodes,
    valueAt(before2.hosts, node, 'spec/cluster/controller/requests.mu:140:24'),
    'spec/cluster/controller/requests.mu:140:7',
  ).name !==
    name2 &&
    state.ringProtocol >= identityProtocol &&
    !has(online(x), node) &&
    before2.cib.nodes.items.some(other => other.name === name2 && !isClean(other))
}

/** The members and the online satellites. (spec/cluster/controller/satellites.mu:18) */
function online({ state }: ControllerReading): SortedSet<NodeId> {
  return union(
    state.members,
    setOf<NodeId>(
      pairs(state.remotes).filter(
        ([h, n]) => isOnline(itemAt(state.replica.cluster.cib.nodes, h, 'spec/cluster/controller/satellites.mu:18:77'))
      ).map(([h, n]) => n),
    ),
  )
}

/** The `shutdown-escalation` property. (spec/cluster/controller/shutdown.mu:14) */
function patience(x: ControllerReading): number {
  return int(
    durationValue(settings(x), 'shutdown-escalation', 1200000) * 1,
    'spec/cluster/controller/shutdown.mu:14:29',
  )
}

/** spec/cluster/controller/time.mu:39 */
function senior({ self, state }: ControllerReading): NodeId {
  return first(
    new List<NodeId>(
      sortBy(
        keysOf(state.reports).items,
        n => [valueAt(state.reports, n, 'spec/cluster/controller/time.mu:39:58').since, n],
      ),
    ),
  ) ??
    self
}

/** A CIB with its date rules evaluated at the cluster's time. (spec/cluster/controller/time.mu:41) */
function atClusterTime({ state }: ControllerReading, cib: Cib): Cib {
  return evaluatedAt(cib, state.time ?? timeOfCompilation)
}

/**
 * As in Pacemaker, the transition is completed first. Otherwise a short timeout would withdraw the fencing after every failed stop.
 * (spec/cluster/controller/time.mu:103)
 */
function isExpiryDue(x: ControllerReading, now: number): boolean {
  const { state } = x
  return state.nextExpiry !== null && (state.nextExpiry ?? 0) <= now && idle(x)
}

/**
 * Dates a failure no earlier than the cluster's time. If its node's clock is behind, it would otherwise expire before any recovery.
 * (spec/cluster/controller/time.mu:106)
 */
function notBackdated({ state }: ControllerReading, job: Job, ending: Ending): Ending {
  return state.ringProtocol >= timelyExpiryProtocol && failed(job, ending)
    ? alter(ending, { at: Math.max(ending.at, state.replica.cluster.cib.now) })
    : ending
}

/** spec/cluster/controller/time.mu:132 */
function endsLockOn(x: ControllerReading, cleanup: CleanupRequest, node: NodeId): boolean {
  return cleanupEndsLock(cleanup.refresh, cleanup.node === null ? null : cleanup.node === node, has(online(x), node))
}

/**
 * Whether a partial transition has only notified, and now waits for fencing. The next one would be the same: it would repeat the
 * notifications at once, and withdraw an unfencing that breaks a cycle (see `readySteps`). `UnfencingInCycle`
 * (cluster/models/ordinary-day) checks that. (spec/cluster/controller/transition.mu:73)
 */
function awaitsOnlyFencing({ state }: ControllerReading): boolean {
  return state.onlyNotified && keepKeys(state.steps, state.index.fences).values.some(s => s.begun)
}

/**
 * Whether an operation is in flight, from this transition or, as a pending entry in a history, from an earlier one.
 * (spec/cluster/controller/transition.mu:76)
 */
function underWay({ state }: ControllerReading): boolean {
  return size(state.index.flying) !== 0 || state.replica.cluster.cib.nodes.items.some(node => busy(node))
}

/**
 * Whether a member's previous daemon may have left a resource active whose ticket is not granted. Another site may soon take over.
 * (spec/cluster/controller/transition.mu:108)
 */
function hasLeftoverWithoutTicket(x: ControllerReading): boolean {
  const { state } = x
  const names = withoutTicket(state.replica.cluster.cib)
  return state.reports.values.some(report => report.unprobed.items.some(job => has(names, job.name))) ||
    keepKeys(state.replica.cluster.hosts, state.members).values.some(
      h => activeIn(hostHistory(x, h)).items.some(history => has(names, history.name))
    )
}

/** spec/cluster/controller/transition.mu:126 */
function isFull({ config, state }: ControllerReading, host: number): boolean {
  return (get(state.index.load, host) ?? 0) >= config.window
}

/** spec/cluster/controller/transition.mu:159 */
function unblockedLasting({ state }: ControllerReading): SortedSet<number> {
  return only(
    union(state.lasting, state.restarting),
    id => has(state.steps, id) &&
      !valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:163:33').begun &&
      !valueAt(state.steps, id, 'spec/cluster/controller/transition.mu:163:65').after.items.some(
        other => has(state.steps, other)
      ),
  )
}

/**
 * The scheduler's input. The nodes in `away` are satellites in their grace period.
 * (spec/cluster/controller/transition.mu:195)
 */
function schedulerInput({ state }: ControllerReading, given2: Cib, away: SortedSet<number>): Cib {
  let cib: Cib = withoutOldRoutes(withSafeMigrations(asLastReported(given2, away)))
  for (const h of keepKeys(state.replica.cluster.hosts, nodesBeingRebooted(state.reports)).values) {
    cib = alter(cib, {
      nodes: replaceAt(
        cib.nodes,
        h,
        withNodeHistory(
          itemAt(cib.nodes, h, 'spec/cluster/controller/transition.mu:202:9'),
          withTransientValue(
            nodeHistoryOf(itemAt(cib.nodes, h, 'spec/cluster/controller/transition.mu:203:42')),
            'standby',
            booleanValue(true),
          ),
        ),
        'spec/cluster/controller/transition.mu:201:7',
      ),
    })
  }
  return cib
}

/**
 * Whether a resource that awaits its probe was active before a cleanup, or under a member's previous daemon.
 * (spec/cluster/controller/transition.mu:297)
 */
function probesMayFindActive(x: ControllerReading): boolean {
  const { state } = x
  return state.reports.values.some(report => size(report.unprobed) !== 0) ||
    indices(state.replica.cluster.cib.nodes).items.some(
      h => hostHistory(x, h).histories.items.some(history => history.cleanedUp)
    )
}

/** spec/cluster/controller/transition.mu:301 */
function requestFor(x: ControllerReading, host: number, action: string): Request {
  const { state } = x
  return Request$({
    name: itemAt(state.replica.cluster.cib.nodes, host, 'spec/cluster/controller/transition.mu:303:13').name,
    action,
    timeout: durationValue(settings(x), 'fencing-timeout', durationValue(settings(x), 'stonith-timeout', 60000)),
    delay: action === 'on'
      ? 0
      : int(1000 * (get(state.delays, host) ?? 0), 'spec/cluster/controller/transition.mu:306:44'),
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
 * (spec/cluster/controller/transition.mu:312)
 */
function withPending({ state }: ControllerReading, before2: Own, job: Job, route: Route | null): Own {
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
  ],
  defaults: {
    joining: () => 20000,
    parting: () => 15000,
    window: () => 128,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 36, column: 5, text: 'become Waiting', field: 'phase' },
  /* 1 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 37, column: 5, text: 'reports := {}', field: 'reports' },
  /* 2 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 38, column: 5, text: 'doubts := {}', field: 'doubts' },
  /* 3 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 39, column: 5, text: 'carried := {}', field: 'carried' },
  /* 4 */ { kind: 'when', file: 'spec/cluster/controller/status-exchange.mu', line: 62, column: 10, text: 'members != {}', reason: 'the ring has ended' },
  /* 5 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 65, column: 8, text: 'survived and tracksSurvivors()' },
  /* 6 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 65, column: 41, text: 'own := asSurvivor(own)', field: 'own' },
  /* 7 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 66, column: 5, text: 'survived := false', field: 'survived' },
  /* 8 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 67, column: 8, text: 'resetUnproven and fresh and tracksSurvivors()' },
  /* 9 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 68, column: 7, text: 'own := withProbeFirst(own, false)', field: 'own' },
  /* 10 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 69, column: 7, text: 'resetUnproven := false', field: 'resetUnproven' },
  /* 11 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 71, column: 8, text: 'since == 0 and size(members) > 1' },
  /* 12 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 71, column: 43, text: 'since := ring.seq', field: 'since' },
  /* 13 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 72, column: 5, text: 'seen := seen + { n: ring.seq for n in members }', field: 'seen' },
  /* 14 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 74, column: 7, text: 'replica.cluster.cib.nodes[h] := asFenced(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 15 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 76, column: 5, text: 'fenced := {}', field: 'fenced' },
  /* 16 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 97, column: 8, text: 'doubted != {}' },
  /* 17 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 107, column: 10, text: 'changed or not isConfigured(job, replica.cluster.cib)' },
  /* 18 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 108, column: 9, text: 'inherited := inherited - { job }', field: 'inherited' },
  /* 19 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 109, column: 9, text: 'own := withOutdatedParameters(withPendingOperation(own, job), { job.name })', field: 'own' },
  /* 20 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 118, column: 7, text: 'reports[n].own := withProbeFirst(asSurvivor(reports[n].own), true)', field: 'reports' },
  /* 21 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 119, column: 10, text: 'n == self' },
  /* 22 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 119, column: 22, text: 'own := withProbeFirst(asSurvivor(own), true)', field: 'own' },
  /* 23 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 121, column: 9, text: 'reports[n].own := withPendingOperation(reports[n].own, job)', field: 'reports' },
  /* 24 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 122, column: 12, text: 'n == self' },
  /* 25 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 123, column: 11, text: 'inherited := inherited - { job }', field: 'inherited' },
  /* 26 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 124, column: 11, text: 'own := withPendingOperation(own, job)', field: 'own' },
  /* 27 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 128, column: 7, text: 'reports[n].unprobed := {}', field: 'reports' },
  /* 28 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 142, column: 5, text: 'become Acting', field: 'phase' },
  /* 29 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 143, column: 8, text: 'tracksSurvivors()' },
  /* 30 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 146, column: 10, text: 'n in members' },
  /* 31 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 150, column: 9, text: 'seen[n] := max([get(r.seen, n) ?? 0 for _, r in reports])', field: 'seen' },
  /* 32 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 158, column: 5, text: 'asOf := seen', field: 'asOf' },
  /* 33 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 159, column: 5, text: 'doubted := doubts', field: 'doubted' },
  /* 34 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 160, column: 5, text: 'doubts := {}', field: 'doubts' },
  /* 35 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 164, column: 5, text: 'replica := Replica(place: SequenceNumber(ring: ring, index: 0), cluster: replica.cluster with { cib: cib })', field: 'replica' },
  /* 36 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 166, column: 5, text: 'awaitingNodes := (forall _, r in reports: r.fresh) and not ringNodesOf(replica.cluster) subset members', field: 'waits' },
  /* 37 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 167, column: 8, text: 'awaitingNodes' },
  /* 38 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 167, column: 52, text: 'fresh := false', field: 'fresh' },
  /* 39 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 168, column: 5, text: 'reports := { n: withoutConsumedFields(r, n in keys(replica.cluster.hosts)) for n, r in reports }', field: 'reports' },
  /* 40 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 188, column: 5, text: 'replica.cluster.cib.quorate := quorum()', field: 'replica' },
  /* 41 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 189, column: 8, text: 'quorum()' },
  /* 42 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 189, column: 19, text: 'replica.cluster.cib.panics := true', field: 'replica' },
  /* 43 */ { kind: 'assign', file, line: 277, column: 5, text: 'replica.cluster.cib.nodes[host] := withNodeHistory(replica.cluster.cib.nodes[host], now)', field: 'replica' },
  /* 44 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 22, column: 18, text: 'from in keys(reports)' },
  /* 45 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 23, column: 9, text: 'reports[from].own := afterResult(reports[from].own, job, ending)', field: 'reports' },
  /* 46 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 27, column: 9, text: 'replica.cluster.cib.now := max(replica.cluster.cib.now, ending.at)', field: 'replica' },
  /* 47 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 32, column: 12, text: 'mine != {} and not failed(job, ending)' },
  /* 48 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 36, column: 12, text: 'reprobe and foundActive(ending.status, ending.code)' },
  /* 49 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 38, column: 14, text: 'from == self' },
  /* 50 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 38, column: 29, text: 'own := withOutdatedParameters(own, { job.name })', field: 'own' },
  /* 51 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 41, column: 12, text: 'job.task == "demote" and historyOf(hostHistory(h), job).changedSinceStart == Some(Reloadable) and no _, s in steps: stopsOn(s, job, Some(h))' },
  /* 52 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 46, column: 12, text: 'job.task == "migrate_from" and historyOf(hostHistory(h), job).changedSinceStart == Some(Reloadable)' },
  /* 53 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 48, column: 14, text: 'ringProtocol >= reloadFollowsProtocol' },
  /* 54 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 49, column: 13, text: 'partial := true', field: 'partial' },
  /* 55 */ { kind: 'when', file: 'spec/cluster/controller/results.mu', line: 54, column: 14, text: 'job.task != "notify"', reason: 'its result is not recorded, so another transition would only repeat it' },
  /* 56 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 56, column: 12, text: 'mine == {} or failed(job, ending) or isProbe(job) and ending.code != job.expected' },
  /* 57 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 69, column: 7, text: 'unabortableSteps := unabortableSteps + next + { id for id, s in steps & withPredecessors(steps, next) where s.command == PseudoAction }', field: 'lasting' },
  /* 58 */ { kind: 'when', file: 'spec/cluster/controller/results.mu', line: 74, column: 10, text: 'reprobe or job.task == "migrate_from"', reason: 'the result proves nothing about other nodes' },
  /* 59 */ { kind: 'when', file: 'spec/cluster/controller/results.mu', line: 76, column: 10, text: 'no id, s in steps: concerns(s, names) and (isReprobe(s) or not reprobe and id in keys(routes))', reason: 'another node or instance is still in doubt' },
  /* 60 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 78, column: 8, text: 'not aborted' },
  /* 61 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 78, column: 22, text: 'doubted := doubted - names', field: 'doubted' },
  /* 62 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 83, column: 5, text: 'fenced := fenced - { node }', field: 'fenced' },
  /* 63 */ { kind: 'when', file: 'spec/cluster/controller/results.mu', line: 84, column: 10, text: 'node in keys(replica.cluster.hosts)', reason: 'the node is not in the CIB' },
  /* 64 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 87, column: 5, text: 'replica.cluster.cib.nodes[h] := asFenced(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 65 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 92, column: 8, text: 'alive or over == {}' },
  /* 66 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 99, column: 8, text: 'node == self' },
  /* 67 */ { kind: 'when', file: 'spec/cluster/controller/results.mu', line: 107, column: 10, text: 'node in keys(fencing) and fencing[node].action == "on" and node in keys(replica.cluster.hosts)', reason: 'the transition does not wait for this unfencing' },
  /* 68 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 112, column: 8, text: 'tracksSurvivors() and isSurvivor(hostHistory(h))' },
  /* 69 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 117, column: 8, text: 'node == self' },
  /* 70 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 117, column: 23, text: 'own := withUnfencedMark(withoutProbeFirst(own))', field: 'own' },
  /* 71 */ { kind: 'if', file: 'spec/cluster/controller/reboots.mu', line: 24, column: 8, text: 'node == self' },
  /* 72 */ { kind: 'if', file: 'spec/cluster/controller/reboots.mu', line: 27, column: 8, text: 'node in nodesBeingRebooted(reports)' },
  /* 73 */ { kind: 'assign', file: 'spec/cluster/controller/reboots.mu', line: 28, column: 5, text: 'reports[fencer].rebooting := reports[fencer].rebooting - { node }', field: 'reports' },
  /* 74 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 57, column: 8, text: 'self in nodes' },
  /* 75 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 57, column: 24, text: 'own := afterCleanup(own, cleanup, names)', field: 'own' },
  /* 76 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 60, column: 10, text: 'cleaned != hostHistory(h)' },
  /* 77 */ { kind: 'when', file: 'spec/cluster/controller/requests.mu', line: 78, column: 10, text: 'leaving != (ticket in keys(vacant))', reason: 'the value is unchanged' },
  /* 78 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 79, column: 5, text: 'vacant := if leaving then vacant + { ticket: false } else vacant - { ticket }', field: 'vacant' },
  /* 79 */ { kind: 'when', file: 'spec/cluster/controller/requests.mu', line: 113, column: 10, text: 'phase == Acting', reason: 'the configuration changes only while the controller acts' },
  /* 80 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 118, column: 9, text: 'reports[n].unprobed := reports[n].unprobed - { job }', field: 'reports' },
  /* 81 */ { kind: 'when', file: 'spec/cluster/controller/requests.mu', line: 129, column: 10, text: 'names != {}', reason: 'no resource is in doubt' },
  /* 82 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 130, column: 5, text: 'own := withStoppedInDoubt(own, names)', field: 'own' },
  /* 83 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 148, column: 5, text: 'own := withOutdatedParameters(own, changed)', field: 'own' },
  /* 84 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 149, column: 5, text: 'inherited := { job: was or job.name in changed for job, was in inherited }', field: 'inherited' },
  /* 85 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 158, column: 10, text: 'n in keys(before.hosts) and not isRenumbered(n, cib.nodes[h].name)' },
  /* 86 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 164, column: 17, text: 'n in keys(reports)' },
  /* 87 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 169, column: 8, text: 'given.hosts != before.hosts' },
  /* 88 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 170, column: 7, text: 'steps := withHostsRemapped(steps, { h: given.hosts[n] for n, h in before.hosts & keys(given.hosts) })', field: 'steps' },
  /* 89 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 171, column: 7, text: 'index := indexOf(steps)', field: 'index' },
  /* 90 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 174, column: 5, text: 'replica.cluster := given with { cib: atClusterTime(cib) }', field: 'replica' },
  /* 91 */ { kind: 'when', file: 'spec/cluster/controller/satellites.mu', line: 25, column: 10, text: 'satellites != {} or remotes != {}', reason: 'the cluster has no satellites' },
  /* 92 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 27, column: 5, text: 'remotes := { h: n for n, h in replica.cluster.hosts & satellites }', field: 'remotes' },
  /* 93 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 28, column: 5, text: 'awaitingSatellites := true', field: 'held' },
  /* 94 */ { kind: 'if', file: 'spec/cluster/controller/satellites.mu', line: 40, column: 8, text: 'host in remotes' },
  /* 95 */ { kind: 'if', file: 'spec/cluster/controller/shutdown.mu', line: 24, column: 18, text: 'node == self' },
  /* 96 */ { kind: 'when', file: 'spec/cluster/controller/shutdown.mu', line: 28, column: 14, text: 'node == self', reason: 'another node shuts down' },
  /* 97 */ { kind: 'assign', file: 'spec/cluster/controller/shutdown.mu', line: 29, column: 9, text: 'own := withTransientValue(own, "shutdown", Some(booleanValue(true)))', field: 'own' },
  /* 98 */ { kind: 'when', file: 'spec/cluster/controller/time.mu', line: 46, column: 10, text: 'time != None or locks != {}', reason: 'there is nothing to carry over' },
  /* 99 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 52, column: 5, text: 'time := adopted.time', field: 'time' },
  /* 100 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 53, column: 5, text: 'locks := adopted.locks', field: 'locks' },
  /* 101 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 54, column: 5, text: 'carried := {}', field: 'carried' },
  /* 102 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 55, column: 5, text: 'replica.cluster.cib := atClusterTime(replica.cluster.cib)', field: 'replica' },
  /* 103 */ { kind: 'when', file: 'spec/cluster/controller/time.mu', line: 63, column: 10, text: 'phase == Acting and (calendarOf(cib) != None or locks != {})', reason: 'nothing depends on the time' },
  /* 104 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 64, column: 5, text: 'awaitingTime := calendarOf(cib) != None', field: 'awaitingTime' },
  /* 105 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 69, column: 8, text: 'self == senior()' },
  /* 106 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 93, column: 5, text: 'time := Some(now)', field: 'time' },
  /* 107 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 94, column: 5, text: 'awaitingTime := false', field: 'awaitingTime' },
  /* 108 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 95, column: 5, text: 'locks := datedAt(locks, now.utc)', field: 'locks' },
  /* 109 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 97, column: 8, text: 'isOutdatedAt(replica.cluster.cib, now)' },
  /* 110 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 116, column: 8, text: 'not keys(locksInForce(replica.cluster, locks)) subset keys(kept)' },
  /* 111 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 116, column: 75, text: 'partial := true', field: 'partial' },
  /* 112 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 117, column: 5, text: 'locks := kept', field: 'locks' },
  /* 113 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 118, column: 8, text: 'exists _, lock in locks: lock.since == None' },
  /* 114 */ { kind: 'when', file: 'spec/cluster/controller/time.mu', line: 122, column: 10, text: 'names != {}', reason: 'no lock ends' },
  /* 115 */ { kind: 'assign', file: 'spec/cluster/controller/time.mu', line: 123, column: 5, text: 'locks := locks - names', field: 'locks' },
  /* 116 */ { kind: 'when', file: 'spec/cluster/controller/time.mu', line: 129, column: 10, text: 'locks != {}', reason: 'no resource is locked' },
  /* 117 */ { kind: 'if', file: 'spec/cluster/controller/promotion-retries.mu', line: 29, column: 8, text: 'armed(promotionPause)' },
  /* 118 */ { kind: 'when', file: 'spec/cluster/controller/promotion-retries.mu', line: 39, column: 10, text: 'counts != {}', reason: 'no further transition would promote an instance' },
  /* 119 */ { kind: 'if', file: 'spec/cluster/controller/promotion-retries.mu', line: 41, column: 8, text: 'pause == 0 or ringProtocol < backOffProtocol' },
  /* 120 */ { kind: 'assign', file: 'spec/cluster/controller/promotion-retries.mu', line: 42, column: 7, text: 'partial := true', field: 'partial' },
  /* 121 */ { kind: 'if', file: 'spec/cluster/controller/promotion-retries.mu', line: 43, column: 15, text: 'self == min(members)' },
  /* 122 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 43, column: 5, text: 'aborted := true', field: 'stale' },
  /* 123 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 44, column: 5, text: 'onlyNotified := false', field: 'onlyNotified' },
  /* 124 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 45, column: 5, text: 'restarting := {}', field: 'restarting' },
  /* 125 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 50, column: 5, text: 'replica.place.index := replica.place.index + 1', field: 'replica' },
  /* 126 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 53, column: 8, text: 'not underWay() and (partial and not awaitsOnlyFencing() or idle() and exists _, done in vacant: not done)' },
  /* 127 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 57, column: 8, text: 'nextExpiry != None and idle()' },
  /* 128 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 58, column: 8, text: 'remotes != {} and idle()' },
  /* 129 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 66, column: 8, text: 'ringProtocol >= identityProtocol' },
  /* 130 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 81, column: 10, text: 'not awaitingNodes or hasLeftoverWithoutTicket()', reason: 'the starting cluster still waits for its nodes' },
  /* 131 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 82, column: 8, text: 'aborted' },
  /* 132 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 83, column: 10, text: 'not awaitingSatellites', reason: 'satellites have yet to report' },
  /* 133 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 84, column: 10, text: 'not awaitingTime', reason: 'the date rules may be outdated' },
  /* 134 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 85, column: 8, text: 'aborted and not underWay()' },
  /* 135 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 86, column: 8, text: 'aborted and underWay() and mayRunWithoutTicket(replica.cluster.cib)' },
  /* 136 */ { kind: 'while', file: 'spec/cluster/controller/transition.mu', line: 87, column: 11, text: 'aborted and not underWay()' },
  /* 137 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 88, column: 8, text: 'aborted' },
  /* 138 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 89, column: 7, text: 'due := {}', field: 'due' },
  /* 139 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 90, column: 7, text: 'backlog := {}', field: 'backlog' },
  /* 140 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 92, column: 10, text: 'not aborted', reason: 'actions are in flight' },
  /* 141 */ { kind: 'while', file: 'spec/cluster/controller/transition.mu', line: 95, column: 11, text: 'next != []' },
  /* 142 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 100, column: 8, text: 'size(actions) > 1 and ringProtocol >= unfencingProtocol' },
  /* 143 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 102, column: 10, text: 'size(absent) >= size(members)' },
  /* 144 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 119, column: 5, text: 'due := {}', field: 'due' },
  /* 145 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 120, column: 8, text: 'next != [] or index.flying != {} or exists id in index.fences: steps[id].begun' },
  /* 146 */ { kind: 'where', file: 'spec/cluster/controller/transition.mu', line: 131, column: 21, text: 'isFull(h)' },
  /* 147 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 131, column: 34, text: 'backlog[h] := append(get(backlog, h) ?? [], id)', field: 'backlog' },
  /* 148 */ { kind: 'while', file: 'spec/cluster/controller/transition.mu', line: 139, column: 11, text: 'rest != [] and not isFull(host)' },
  /* 149 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 141, column: 10, text: 'rest[0] in steps and not steps[rest[0]].begun' },
  /* 150 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 144, column: 5, text: 'backlog := if rest == [] then backlog - { host } else backlog + { host: rest }', field: 'backlog' },
  /* 151 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 150, column: 10, text: 'steps[id].command != PseudoAction and taskOf(steps[id]) != "notify"' },
  /* 152 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 151, column: 9, text: 'onlyNotified := false', field: 'onlyNotified' },
  /* 153 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 153, column: 7, text: 'due := due + (get(index.followers, id) ?? {})', field: 'due' },
  /* 154 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 154, column: 7, text: 'index := withoutStep(index, id, steps[id])', field: 'index' },
  /* 155 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 155, column: 7, text: 'steps := steps - { id }', field: 'steps' },
  /* 156 */ { kind: 'while', file: 'spec/cluster/controller/transition.mu', line: 168, column: 11, text: 'unblockedLasting() != {}' },
  /* 157 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 189, column: 10, text: 'requests != fencing', reason: 'it goes on' },
  /* 158 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 190, column: 5, text: 'fencing := requests', field: 'fencing' },
  /* 159 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 224, column: 10, text: 'clearings == {}', reason: 'the scheduler has to run again without these fail counts' },
  /* 160 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 227, column: 10, text: 'not urgent or awaitingNodes or exists id, s in next: id >= 0 and s.command != PseudoAction', reason: 'nothing is urgent, so the aborted transition keeps its notifications' },
  /* 161 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 229, column: 5, text: 'aborted := false', field: 'stale' },
  /* 162 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 230, column: 5, text: 'restarting := {}', field: 'restarting' },
  /* 163 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 231, column: 5, text: 'steps := if ringProtocol >= oppositesProtocol then withoutWaitingStarts(next, transition.work) else next', field: 'steps' },
  /* 164 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 232, column: 8, text: 'awaitingNodes and ringProtocol >= membersFirstProtocol' },
  /* 165 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 233, column: 7, text: 'steps := fencingMembersFirst(steps, cib)', field: 'steps' },
  /* 166 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 235, column: 8, text: 'awaitingNodes' },
  /* 167 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 235, column: 24, text: 'steps := withoutStartupFencing(steps, cib)', field: 'steps' },
  /* 168 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 236, column: 8, text: 'away != {}' },
  /* 169 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 236, column: 21, text: 'steps := independentOf(steps, transition.work, away)', field: 'steps' },
  /* 170 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 237, column: 8, text: 'ringProtocol >= unfencingProtocol' },
  /* 171 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 238, column: 7, text: 'steps := stoppingSurvivorsFirst(unfencingOnlyWithQuorum(steps, transition.work), cib)', field: 'steps' },
  /* 172 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 241, column: 8, text: 'ringProtocol >= unfencingProtocol' },
  /* 173 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 242, column: 7, text: 'steps := probingBeforeUnfencing(steps, cib)', field: 'steps' },
  /* 174 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 243, column: 10, text: 'urgent' },
  /* 175 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 243, column: 19, text: 'steps := withoutEarlyUnfencing(steps, cib)', field: 'steps' },
  /* 176 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 245, column: 8, text: 'not urgent' },
  /* 177 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 246, column: 7, text: 'steps := probesFirst(steps, transition.work, probesMayFindActive(), not unfencingFailed)', field: 'steps' },
  /* 178 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 248, column: 5, text: 'partial := urgent or size(steps) < count', field: 'partial' },
  /* 179 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 250, column: 8, text: 'doubted != {}' },
  /* 180 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 250, column: 24, text: 'doubted := doubted & { r.name for r in cib.resources }', field: 'doubted' },
  /* 181 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 251, column: 8, text: 'not partial' },
  /* 182 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 251, column: 22, text: 'steps := withReprobes(steps, transition.work, doubted)', field: 'steps' },
  /* 183 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 252, column: 8, text: 'not urgent' },
  /* 184 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 252, column: 21, text: 'steps := withTargetsStoppedLast(steps, transition.work, doubted)', field: 'steps' },
  /* 185 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 253, column: 8, text: 'not urgent' },
  /* 186 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 253, column: 21, text: 'steps := withTargetsPrepared(steps, transition.work)', field: 'steps' },
  /* 187 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 254, column: 5, text: 'exposed := doubted != {} and hasUnfenced(all, transition.work)', field: 'exposed' },
  /* 188 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 255, column: 5, text: 'index := indexOf(steps)', field: 'index' },
  /* 189 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 256, column: 5, text: 'due := keys(steps)', field: 'due' },
  /* 190 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 257, column: 5, text: 'backlog := {}', field: 'backlog' },
  /* 191 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 258, column: 5, text: 'routes := routesOf(steps, transition.work)', field: 'routes' },
  /* 192 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 259, column: 5, text: 'unabortableSteps := unabortable(steps, transition.work)', field: 'lasting' },
  /* 193 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 260, column: 5, text: 'delays := { a.node ?? 0: a.delay for a in transition.work.actions where a.delay > 0 }', field: 'delays' },
  /* 194 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 262, column: 7, text: 'vacant[ticket] := not urgent and isVacated(transition.work, all, ticket)', field: 'vacant' },
  /* 195 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 263, column: 10, text: 'vacant[ticket] and not done' },
  /* 196 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 265, column: 8, text: 'handsOver(transition.work, steps)' },
  /* 197 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 265, column: 44, text: 'partial := true', field: 'partial' },
  /* 198 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 266, column: 8, text: 'ringProtocol >= fencedOppositeProtocol and handsOverByFencing(transition.work, steps)' },
  /* 199 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 267, column: 7, text: 'partial := true', field: 'partial' },
  /* 200 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 269, column: 8, text: 'stopsSurplusInstance(transition)' },
  /* 201 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 269, column: 43, text: 'partial := true', field: 'partial' },
  /* 202 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 270, column: 8, text: 'ringProtocol >= reloadFollowsProtocol and endsDanglingMigration(steps, transition.work)' },
  /* 203 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 271, column: 7, text: 'partial := true', field: 'partial' },
  /* 204 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 273, column: 8, text: 'hidesFailure(cluster.cib) and exists _, s in steps: probedResource(s) != None' },
  /* 205 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 274, column: 7, text: 'partial := true', field: 'partial' },
  /* 206 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 277, column: 8, text: 'partial and not urgent and index.fences != {} and ringProtocol >= notifiesOnceProtocol' },
  /* 207 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 278, column: 7, text: 'onlyNotified := exists _, s in steps: taskOf(s) == "notify"', field: 'onlyNotified' },
  /* 208 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 280, column: 8, text: 'not urgent' },
  /* 209 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 281, column: 8, text: 'ringProtocol >= timelyExpiryProtocol' },
  /* 210 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 281, column: 47, text: 'nextExpiry := nextExpiryIn(transition.work)', field: 'nextExpiry' },
  /* 211 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 284, column: 9, text: 'barred := { r.name for r in cib.resources }', field: 'barred' },
  /* 212 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 285, column: 12, text: 'remotes != {}' },
  /* 213 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 290, column: 9, text: 'barred := barredOn(transition.work, h)', field: 'barred' },
  /* 214 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 321, column: 8, text: 'job.task == "start" and job.name in locks' },
  /* 215 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 321, column: 52, text: 'locks := locks - { job.name }', field: 'locks' },
  /* 216 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 324, column: 8, text: 'h in remotes' },
  /* 217 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 327, column: 8, text: 'route != None' },
  /* 218 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 327, column: 24, text: 'doubted := doubted + { job.name }', field: 'doubted' },
  /* 219 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 329, column: 10, text: 'report.unprobed != {} and get(replica.cluster.hosts, n) == Some(h)' },
  /* 220 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 330, column: 9, text: 'reports[n].unprobed := { j for j in report.unprobed where not sameResource(j, job) }', field: 'reports' },
  /* 221 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 333, column: 10, text: 'Some(h) == place()', reason: 'another node runs it' },
  /* 222 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 334, column: 5, text: 'own := withPending(own, job, route)', field: 'own' },
  /* 223 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 335, column: 5, text: 'inherited := inherited - { j for j in keys(inherited) where sameResource(j, job) }', field: 'inherited' },
  /* 224 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 347, column: 8, text: 'hostOf(step) == None or unreachable' },
  /* 225 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 349, column: 12, text: 'not unreachable', reason: 'an aborted transition notifies a satellite that was lost meanwhile' },
  /* 226 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 351, column: 7, text: 'steps[id].begun := true', field: 'steps' },
  /* 227 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 352, column: 7, text: 'withBegun(index, id, step.command)', field: 'index' },
  /* 228 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 359, column: 14, text: 'Some(h) == place()', reason: 'another node cancels it' },
  /* 229 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 360, column: 9, text: 'own := withoutMonitor(own, job)', field: 'own' },
  /* 230 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 365, column: 12, text: 'withFailuresCleared(hostHistory(h), name) != hostHistory(h)' },
  /* 231 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 365, column: 74, text: 'partial := true', field: 'partial' },
  /* 232 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 371, column: 14, text: 'not mayBeActive or no r in replica.cluster.cib.resources: r.name == name', reason: 'the history shows the agent with which the resource has to be stopped' },
  /* 233 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 374, column: 12, text: 'withoutHistory(hostHistory(h), name) != hostHistory(h)' },
  /* 234 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 374, column: 69, text: 'partial := true', field: 'partial' },
  /* 235 */ { kind: 'where', file: 'spec/cluster/controller/transition.mu', line: 378, column: 29, text: 'exposed' },
  /* 236 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 378, column: 43, text: 'Some(h) == place()' },
  /* 237 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 383, column: 9, text: 'replica.cluster.cib.nodes[h] := asShutDown(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 238 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 385, column: 14, text: 'Some(h) == place()', reason: 'another node leaves' },
  /* 239 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 386, column: 9, text: 'released := true', field: 'released' },
  /* 240 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 397, column: 8, text: 'Some(host) == place()' },
  /* 241 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 397, column: 32, text: 'own := withFailuresCleared(own, name)', field: 'own' },
  /* 242 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 402, column: 8, text: 'Some(host) == place()' },
  /* 243 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 402, column: 32, text: 'own := withoutHistory(own, name)', field: 'own' },
  /* 244 */ { kind: 'if', file: 'spec/cluster/controller/transition.mu', line: 410, column: 8, text: 'isProbe(job) and monitors != []' },
  /* 245 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 410, column: 42, text: 'partial := true', field: 'partial' },
  /* 246 */ { kind: 'when', file: 'spec/cluster/controller/transition.mu', line: 411, column: 10, text: 'cancelsMonitors(job) and exists o in monitors: o.status == -1', reason: 'no monitor is pending' },
  /* 247 */ { kind: 'where', file: 'spec/cluster/controller/transition.mu', line: 413, column: 48, text: 'h == host and other.interval > 0 and sameResource(other, job)' },
  /* 248 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 415, column: 9, text: 'partial := true', field: 'partial' },
  /* 249 */ { kind: 'assign', file, line: 199, column: 5, text: 'inherited := probes', field: 'inherited' },
  /* 250 */ { kind: 'assign', file, line: 200, column: 5, text: 'survived := sameBoot', field: 'survived' },
  /* 251 */ { kind: 'assign', file, line: 202, column: 24, text: 'replica.cluster := cluster', field: 'replica' },
  /* 252 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 26, column: 5, text: 'members := {}', field: 'members' },
  /* 253 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 31, column: 5, text: 'ring := installed', field: 'ring' },
  /* 254 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 32, column: 5, text: 'members := all', field: 'members' },
  /* 255 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 46, column: 5, text: 'doubted := doubted + migratable(replica.cluster.cib) + migratable(cluster.cib)', field: 'doubted' },
  /* 256 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 48, column: 8, text: 'satellitesOf(cluster) == {}' },
  /* 257 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 52, column: 8, text: 'not established' },
  /* 258 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 52, column: 26, text: 'seen := {}', field: 'seen' },
  /* 259 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 55, column: 22, text: 'resetUnproven := true', field: 'resetUnproven' },
  /* 260 */ { kind: 'when', file: 'spec/cluster/controller/status-exchange.mu', line: 135, column: 10, text: 'now != quorate', reason: 'the value is unchanged' },
  /* 261 */ { kind: 'assign', file: 'spec/cluster/controller/status-exchange.mu', line: 136, column: 5, text: 'quorate := now', field: 'quorate' },
  /* 262 */ { kind: 'if', file: 'spec/cluster/controller/status-exchange.mu', line: 137, column: 8, text: 'self in keys(reports)' },
  /* 263 */ { kind: 'when', file: 'spec/cluster/controller/status-exchange.mu', line: 196, column: 10, text: 'self == min(members)', reason: 'only the member with the lowest id sends this' },
  /* 264 */ { kind: 'where', file, line: 209, column: 41, text: 'theirs == ring and from in members' },
  /* 265 */ { kind: 'assign', file, line: 210, column: 9, text: 'reports[from] := report', field: 'reports' },
  /* 266 */ { kind: 'if', file, line: 211, column: 12, text: 'from == self and report.quorate != quorate' },
  /* 267 */ { kind: 'if', file, line: 212, column: 12, text: 'members subset keys(reports)' },
  /* 268 */ { kind: 'where', file, line: 214, column: 44, text: 'theirs == ring' },
  /* 269 */ { kind: 'assign', file, line: 214, column: 62, text: 'carried[from] := carryover', field: 'carried' },
  /* 270 */ { kind: 'where', file, line: 215, column: 40, text: 'theirs == ring' },
  /* 271 */ { kind: 'assign', file, line: 215, column: 58, text: 'doubts := doubts + resources', field: 'doubts' },
  /* 272 */ { kind: 'where', file, line: 216, column: 28, text: 'from in keys(reports)' },
  /* 273 */ { kind: 'assign', file, line: 216, column: 53, text: 'reports[from].quorate := now', field: 'reports' },
  /* 274 */ { kind: 'where', file, line: 217, column: 42, text: 'from in keys(reports)' },
  /* 275 */ { kind: 'assign', file, line: 217, column: 67, text: 'reports[from].own := afterResult( reports[from].own, job, ending )', field: 'reports' },
  /* 276 */ { kind: 'where', file, line: 222, column: 35, text: 'done and from in keys(reports)' },
  /* 277 */ { kind: 'assign', file, line: 223, column: 9, text: 'reports[from].absences[node] := Absence(seq: get(reports[from].seen, node) ?? 0, clean: true, active: [])', field: 'reports' },
  /* 278 */ { kind: 'if', file, line: 224, column: 12, text: 'from == self' },
  /* 279 */ { kind: 'assign', file, line: 224, column: 27, text: 'fenced := fenced - { node }', field: 'fenced' },
  /* 280 */ { kind: 'where', file, line: 226, column: 42, text: 'theirs == ring' },
  /* 281 */ { kind: 'where', file, line: 227, column: 42, text: 'theirs == ring' },
  /* 282 */ { kind: 'if', file, line: 227, column: 63, text: 'fencer == self' },
  /* 283 */ { kind: 'where', file, line: 230, column: 30, text: 'from in keys(reports)' },
  /* 284 */ { kind: 'where', file, line: 240, column: 35, text: 'done' },
  /* 285 */ { kind: 'where', file, line: 241, column: 34, text: 'done' },
  /* 286 */ { kind: 'where', file, line: 242, column: 28, text: 'not unfencingFailed' },
  /* 287 */ { kind: 'assign', file, line: 243, column: 9, text: 'unfencingFailed := true', field: 'unfencingFailed' },
  /* 288 */ { kind: 'where', file, line: 247, column: 28, text: 'from in keys(reports)' },
  /* 289 */ { kind: 'assign', file, line: 248, column: 9, text: 'reports[from].quorate := now', field: 'reports' },
  /* 290 */ { kind: 'where', file, line: 251, column: 42, text: 'theirs == ring' },
  /* 291 */ { kind: 'where', file, line: 252, column: 42, text: 'theirs == ring' },
  /* 292 */ { kind: 'if', file, line: 252, column: 63, text: 'fencer == self' },
  /* 293 */ { kind: 'where', file, line: 255, column: 30, text: 'from in keys(reports)' },
  /* 294 */ { kind: 'if', file, line: 257, column: 12, text: 'index.flying == {} and isRecheckDue(replica.cluster.cib, now) or isExpiryDue(now)' },
  /* 295 */ { kind: 'assign', file, line: 260, column: 9, text: 'replica.cluster.cib.now := now', field: 'replica' },
  /* 296 */ { kind: 'where', file, line: 262, column: 42, text: 'theirs == ring' },
  /* 297 */ { kind: 'assign', file, line: 263, column: 23, text: 'partial := true', field: 'partial' },
  /* 298 */ { kind: 'assign', file, line: 265, column: 9, text: 'awaitingNodes := false', field: 'waits' },
  /* 299 */ { kind: 'assign', file, line: 266, column: 9, text: 'fresh := false', field: 'fresh' },
  /* 300 */ { kind: 'when', file: 'spec/cluster/controller/results.mu', line: 122, column: 10, text: 'job.interval == 0 or mustRecord(own, job, ending) or isNewFailure(own, job, ending) and awaitsStop(job)', reason: 'the result of the recurring operation is unchanged' },
  /* 301 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 124, column: 5, text: 'own := afterResult(own, job, ending)', field: 'own' },
  /* 302 */ { kind: 'if', file: 'spec/cluster/controller/results.mu', line: 138, column: 8, text: 'done and action != "on"' },
  /* 303 */ { kind: 'assign', file: 'spec/cluster/controller/results.mu', line: 138, column: 34, text: 'fenced := fenced + { node }', field: 'fenced' },
  /* 304 */ { kind: 'assign', file: 'spec/cluster/controller/reboots.mu', line: 11, column: 26, text: 'rebooting[node] := ring.seq', field: 'rebooting' },
  /* 305 */ { kind: 'when', file: 'spec/cluster/controller/reboots.mu', line: 13, column: 10, text: 'node in rebooting and node in members', reason: 'no reboot of a member awaits confirmation' },
  /* 306 */ { kind: 'if', file: 'spec/cluster/controller/reboots.mu', line: 17, column: 8, text: 'get(rebooting, node) ?? ring.seq < ring.seq and node in members' },
  /* 307 */ { kind: 'assign', file: 'spec/cluster/controller/reboots.mu', line: 20, column: 5, text: 'rebooting := rebooting - { node }', field: 'rebooting' },
  /* 308 */ { kind: 'when', file, line: 286, column: 10, text: 'members != {} and self == min(members)', reason: 'only the member with the lowest id sends this' },
  /* 309 */ { kind: 'where', file: 'spec/cluster/controller/requests.mu', line: 22, column: 42, text: 'node in keys(replica.cluster.hosts & online())' },
  /* 310 */ { kind: 'where', file: 'spec/cluster/controller/requests.mu', line: 26, column: 33, text: 'node not in online()' },
  /* 311 */ { kind: 'where', file: 'spec/cluster/controller/requests.mu', line: 27, column: 33, text: 'node in keys(replica.cluster.hosts)' },
  /* 312 */ { kind: 'where', file: 'spec/cluster/controller/requests.mu', line: 28, column: 39, text: 'node in keys(replica.cluster.hosts)' },
  /* 313 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 34, column: 8, text: 'not (order is SetTicket(_, _, _) or order is LeaseTicket(_, _, _))' },
  /* 314 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 84, column: 8, text: 'tickets != replica.cluster.cib.tickets' },
  /* 315 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 85, column: 5, text: 'replica.cluster.cib.tickets := tickets', field: 'replica' },
  /* 316 */ { kind: 'if', file: 'spec/cluster/controller/requests.mu', line: 86, column: 8, text: 'phase == Acting' },
  /* 317 */ { kind: 'when', file: 'spec/cluster/controller/requests.mu', line: 90, column: 10, text: 'written != attributes', reason: 'nothing has changed' },
  /* 318 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 92, column: 5, text: 'attributes := written', field: 'attributes' },
  /* 319 */ { kind: 'when', file: 'spec/cluster/controller/requests.mu', line: 93, column: 10, text: 'phase == Acting', reason: 'the first transition on this ring will use them' },
  /* 320 */ { kind: 'assign', file: 'spec/cluster/controller/requests.mu', line: 99, column: 5, text: 'restarting := completing', field: 'restarting' },
  /* 321 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 47, column: 5, text: 'replica.cluster.cib.nodes[h] := asOnline(replica.cluster.cib.nodes[h], theirs)', field: 'replica' },
  /* 322 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 50, column: 5, text: 'fenced := fenced - { node }', field: 'fenced' },
  /* 323 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 52, column: 5, text: 'awaitingSatellites := true', field: 'held' },
  /* 324 */ { kind: 'when', file: 'spec/cluster/controller/satellites.mu', line: 58, column: 10, text: 'node in keys(replica.cluster.hosts)', reason: 'the satellite was removed from the CIB' },
  /* 325 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 60, column: 5, text: 'replica.cluster.cib.nodes[h] := asLost(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 326 */ { kind: 'if', file: 'spec/cluster/controller/satellites.mu', line: 62, column: 10, text: 'hostOf(steps[min(ids)]) == Some(h)' },
  /* 327 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 64, column: 5, text: 'awaitingSatellites := true', field: 'held' },
  /* 328 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 70, column: 5, text: 'seen := seen + { n: ring.seq for n in nodes }', field: 'seen' },
  /* 329 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 71, column: 5, text: 'asOf := asOf + { n: ring.seq for n in nodes }', field: 'asOf' },
  /* 330 */ { kind: 'when', file: 'spec/cluster/controller/satellites.mu', line: 86, column: 10, text: 'awaitingSatellites or without != inGracePeriod', reason: 'transitions are not suspended' },
  /* 331 */ { kind: 'if', file: 'spec/cluster/controller/satellites.mu', line: 87, column: 8, text: 'without != inGracePeriod' },
  /* 332 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 90, column: 5, text: 'awaitingSatellites := false', field: 'held' },
  /* 333 */ { kind: 'assign', file: 'spec/cluster/controller/satellites.mu', line: 91, column: 5, text: 'inGracePeriod := without', field: 'unheard' },
  /* 334 */ { kind: 'when', file: 'spec/cluster/controller/shutdown.mu', line: 17, column: 10, text: 'order == RequestShutdown', reason: 'the request is not a shutdown' },
  /* 335 */ { kind: 'if', file: 'spec/cluster/controller/shutdown.mu', line: 37, column: 8, text: 'phase == Acting and underWay()' },
  /* 336 */ { kind: 'when', file: 'spec/cluster/controller/shutdown.mu', line: 47, column: 10, text: 'id == shutdownBarrierId', reason: 'the answer is for the runtime' },
  /* 337 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 72, column: 8, text: 'phase == Acting' },
  /* 338 */ { kind: 'when', file: 'spec/cluster/controller/time.mu', line: 76, column: 10, text: 'phase == Acting and self == senior()', reason: 'the ring has changed since the request' },
  /* 339 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 80, column: 8, text: 'awaitingTime or isOutdatedAt(cib, now) or dated != locks or expiredAt(cib, locks, now.utc) != {}' },
  /* 340 */ { kind: 'if', file: 'spec/cluster/controller/time.mu', line: 83, column: 8, text: 'isExpiryDue(reading.utc)' },
  /* 341 */ { kind: 'when', file: 'spec/cluster/controller/time.mu', line: 85, column: 10, text: 'calendarOf(cib) != None or expiriesOf(cib, dated) != {} or expiring != {}', reason: 'nothing depends on the time' },
  /* 342 */ { kind: 'when', file: 'spec/cluster/controller/promotion-retries.mu', line: 49, column: 10, text: 'phase == Acting and ringProtocol >= backOffProtocol', reason: 'a new ring gets a transition anyway' },
  /* 343 */ { kind: 'assign', file: 'spec/cluster/controller/transition.mu', line: 38, column: 33, text: 'ringProtocol := protocol', field: 'ringProtocol' },
]

const rules: Rules<ControllerConfig, ControllerState> = {
  state: [
    { name: 'seen', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: true },
    { name: 'replica', shape: ReplicaShape, durable: false },
    { name: 'asOf', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'ringProtocol', shape: { kind: 'int' }, durable: false },
    { name: 'ring', shape: RingShape, durable: false },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'quorate', shape: { kind: 'bool' }, durable: false },
    { name: 'fresh', shape: { kind: 'bool' }, durable: false },
    { name: 'since', shape: { kind: 'int' }, durable: false },
    { name: 'own', shape: OwnShape, durable: false },
    { name: 'inherited', shape: { kind: 'map', key: JobShape, of: { kind: 'bool' } }, durable: false },
    { name: 'survived', shape: { kind: 'bool' }, durable: false },
    { name: 'resetUnproven', shape: { kind: 'bool' }, durable: false },
    { name: 'reports', shape: { kind: 'map', key: { kind: 'node' }, of: ReportShape }, durable: false },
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
    { name: 'stale', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    { name: 'lasting', shape: { kind: 'set', of: { kind: 'int' } }, durable: false, phases: ['Acting'] },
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
    { name: 'waits', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    {
      name: 'delays',
      shape: { kind: 'map', key: { kind: 'int' }, of: { kind: 'int' } },
      durable: false,
      phases: ['Acting'],
    },
    { name: 'barred', shape: { kind: 'set', of: { kind: 'text' } }, durable: false, phases: ['Acting'] },
    { name: 'unfencingFailed', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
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
    { name: 'time', shape: { kind: 'option', of: LocalTimeShape }, durable: false },
    { name: 'locks', shape: { kind: 'map', key: { kind: 'text' }, of: ShutdownLockShape }, durable: false },
    { name: 'carried', shape: { kind: 'map', key: { kind: 'node' }, of: CarryoverShape }, durable: false },
    { name: 'awaitingTime', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    { name: 'nextExpiry', shape: { kind: 'option', of: { kind: 'int' } }, durable: false, phases: ['Acting'] },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ControllerState, Open<ControllerState>>(before, write),
}

/** spec/cluster/controller.mu:72 */
export const Controller: Machine<ControllerConfig, ControllerState, {
  hears: Inherited
    | Loaded
    | Transitional
    | Regular
    | Synchronized
    | StateSetAside
    | ResetUnproven
    | AllKnowSatellites
    | QuorumChanged
    | Announced
    | Finished
    | FencingOver
    | RebootBegan
    | SwitchedOffLate
    | RebootSettled
    | Clock
    | ShareNodelist
    | Obey
    | TicketsAre
    | AttributesAre
    | Reconfigured
    | RemoteFound
    | RemoteLost
    | RemotesSeen
    | RemoteRan
    | RemoteRetires
    | Proceed
    | Ask
    | Answer
    | ClockRead
    | ProtocolAgreed,
  emits: Announce
    | Execute
    | Serving
    | FencedAlive
    | Drain
    | FencingOrdered
    | Expecting
    | Directed
    | ReadClock
    | RemotesSettled
    | RosterIs
    | FencingNeeded
    | TicketStopped
    | Planned
    | CancelRecurring
    | ShutdownEscalated
    | Departing
    | Ask
    | FirstCib
    | TargetRuns
    | NodelistShared
    | Reappeared,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Controller',
  module: 'cluster/controller',
  hash: '8aab36fc1f3d957c1cebabfff7c29f3d477b6f86581e8fd7e25c0f4ce3bbcc45',
  config: settingsOfController.fields,
  phases: ['Waiting', 'Acting'],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'enough', tag: true, fields: [] },
    { kind: 'record', name: 'escalation', tag: true, fields: [] },
    { kind: 'record', name: 'nextReading', tag: true, fields: [] },
    { kind: 'record', name: 'promotionPause', tag: true, fields: [] },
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
    AllKnowSatellitesShape,
    QuorumChangedShape,
    AnnouncedShape,
    FinishedShape,
    FencingOverShape,
    RebootBeganShape,
    SwitchedOffLateShape,
    RebootSettledShape,
    ClockShape,
    ShareNodelistShape,
    ObeyShape,
    TicketsAreShape,
    AttributesAreShape,
    ReconfiguredShape,
    RemoteFoundShape,
    RemoteLostShape,
    RemotesSeenShape,
    RemoteRanShape,
    RemoteRetiresShape,
    ProceedShape,
    AskShape,
    AnswerShape,
    ClockReadShape,
    ProtocolAgreedShape,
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
    ReadClockShape,
    RemotesSettledShape,
    RosterIsShape,
    FencingNeededShape,
    TicketStoppedShape,
    PlannedShape,
    CancelRecurringShape,
    ShutdownEscalatedShape,
    DepartingShape,
    AskShape,
    FirstCibShape,
    TargetRunsShape,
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
