// Written by `npm run gen` from spec/cluster/remote-executor.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { emptyMap, emptySet, get, keysOf, pairs, size } from '../../src/core/ops.ts'
import { quickStep } from '../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../src/core/reduce.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { isWithdrawable } from '../cluster/agent-order.ts'
import { afterCleanup, instanceOf } from '../cluster/cleanup.ts'
import {
  type HintSupplied,
  HintSuppliedShape,
  type PromisesChanged,
  PromisesChangedShape,
  type SettlingOrdered,
  SettlingOrderedShape,
} from '../cluster/executor.ts'
import {
  type ActivationsWithdrawn,
  ActivationsWithdrawnShape,
  type CancelRecurring,
  CancelRecurringShape,
  type Drain,
  DrainShape,
  type Execute,
  ExecuteShape,
  type FencedAlive,
  FencedAliveShape,
  type Finished,
  FinishedShape,
  type Inherited,
  InheritedShape,
  type ShutdownEscalated,
  ShutdownEscalatedShape,
  type WithdrawActivations,
  WithdrawActivationsShape,
  booleanValue,
} from '../cluster/messages.ts'
import {
  type Instance,
  type Job,
  JobShape,
  type NodeHistory,
  NodeHistoryShape,
  emptyHistory,
  mustRecord,
  withAgentResult,
  withFailuresCleared,
  withOutdatedParameters,
  withPendingOperation,
  withTransientValue,
  withUnfencedMark,
  withoutHistory,
  withoutMonitor,
  withoutPendingOperation,
} from '../cluster/outcomes.ts'
import { activeIn } from '../cluster/peers.ts'
import {
  type RemoteCommand,
  RemoteCommandShape,
  type RemoteReport,
  type RemoteSession,
  RemoteSessionShape,
  type RequestState,
  RequestStateShape,
  type RestartsPromised,
  RestartsPromisedShape,
  type SendReport,
  SendReportShape,
  type SettleStop,
  SettleStopShape,
} from '../cluster/remote-messages.ts'
import { type Revision, RevisionShape } from '../cluster/revisions.ts'
import { $hashes } from '../hashes.ts'
import type { History } from '../policy/cib.ts'
import { statusPending } from '../policy/ocf.ts'
import { type Attached, AttachedShape, type Detached, DetachedShape } from '../satellite/satellite.ts'

/**
 * The satellite's side of resource management, comparable to pacemaker-remoted. It has no CIB and makes no decisions: it passes its
 * parent's commands to a local `Executor`, and keeps its own resource history as a member does. Without a parent, its resources and
 * their monitors keep running.
 *
 * The parent is the ring member to which the satellite is attached. It begins each session with `RequestState`, which the satellite
 * answers with its whole history. The satellite then executes the `RemoteCommand`s of that session only, and replies in `SendReport`.
 * `cluster/remote-nodes` describes the whole protocol. `RemoteRules` (cluster/models/remote) checks that a running resource is not
 * started again (`startedOnce`), and that operations do not overlap (`oneAtATime`).
 */

const file = 'spec/cluster/remote-executor.mu'

/** From the runtime: shut down, once the cluster has moved the resources away. */
export type ShutDownSatellite = Rec & { readonly kind: 'Resign' }

/** To the runtime, at startup. It answers with `Inherited`. */
export type RemoteStarted = Rec & { readonly kind: 'RemoteStarted' }

/** To the runtime, before `Execute`: the agent's parameters for an operation. */
export type ParametersSupplied = Rec & { readonly kind: 'Supplied'; readonly job: Job; readonly call: string }

/** To itself, so that the report follows the withdrawals. */
export type StateDue = Rec & { readonly kind: 'StateDue' }

export const ShutDownSatelliteShape: RecordShape = {
  kind: 'record',
  name: 'Resign',
  source: 'ShutDownSatellite',
  tag: true,
  fields: [],
}

export const RemoteStartedShape: RecordShape = { kind: 'record', name: 'RemoteStarted', tag: true, fields: [] }

export const ParametersSuppliedShape: RecordShape = {
  kind: 'record',
  name: 'Supplied',
  source: 'ParametersSupplied',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }, { name: 'call', shape: { kind: 'text' } }],
}

export const StateDueShape: RecordShape = { kind: 'record', name: 'StateDue', tag: true, fields: [] }

const parting$ = maker<Named>('kind')
const escalation$ = maker<Named>('kind')
const RemoteStarted$ = maker<RemoteStarted>('kind')
const Execute$ = maker<Execute>('kind', 'job', 'action')
const RestartsPromised$ = maker<RestartsPromised>('kind', 'session', 'stops')
const StateDue$ = maker<StateDue>('kind')
const WholeState$ = maker<RemoteReport>('kind', 'own')
const ParametersSupplied$ = maker<ParametersSupplied>('kind', 'job', 'call')
const HintSupplied$ = maker<HintSupplied>('kind', 'job', 'notice')
const CancelRecurring$ = maker<CancelRecurring>('kind', 'job')
const FencedAlive$ = maker<FencedAlive>('kind')
const SettlingOrdered$ = maker<SettlingOrdered>('kind', 'job', 'notice')
const JobResult$ = maker<RemoteReport>('kind', 'job', 'ending')
const ShutdownWanted$ = maker<RemoteReport>('kind')
const WithdrawActivations$ = maker<WithdrawActivations>('kind', 'instances')
const SendReport$ = maker<SendReport>('kind', 'tenure', 'account')
const ShutdownEscalated$ = maker<ShutdownEscalated>('kind')
const Drain$ = maker<Drain>('kind')

export function isLater(one: RemoteSession, other: RemoteSession | null): boolean {
  if (other !== null) return same(one.ring, other.ring) ? one.serial > other.serial : one.ring.seq > other.ring.seq
  return true
}

export type RemoteExecutorPhase = 'Working' | 'Dismissed'

export interface RemoteExecutorConfig {
  /** How long a satellite without active resources waits for a session in which to request its shutdown. */
  readonly parting: number
  /** How long any satellite waits for `Dismiss` after it has begun to shut down. */
  readonly escalation: number
}

export interface RemoteExecutorState {
  readonly phase: RemoteExecutorPhase
  /** For each resource, the revision at which its parameters last changed, as of the last `RequestState`. */
  readonly definitions: SortedMap<string, Revision>
  /** The current parent. */
  /** currentParent */ readonly master: NodeId | null
  /** The latest session with that parent. */
  /** session */ readonly tenure: RemoteSession | null
  /** That session is still valid. */
  /** sessionValid */ readonly holds: boolean
  /** This satellite's resource history. */
  readonly own: NodeHistory
  /** `start-failure-is-fatal`, as of the last `BeginJob`. */
  readonly fatal: boolean
  /** The `promised` of its `Executor`. */
  readonly promisedStops: SortedSet<Job>
  /** The satellite has asked to shut down. */
  /** shuttingDown */ readonly resigning: boolean
  readonly armed: SortedSet<Named>
}

type RemoteExecutorGiven = Given<RemoteExecutorConfig>
type RemoteExecutorReading = Reading<RemoteExecutorConfig, RemoteExecutorState>
type RemoteExecutorWork = Work<RemoteExecutorConfig, RemoteExecutorState>

const parting: Named = parting$({ kind: 'parting' })

const escalation: Named = escalation$({ kind: 'escalation' })

/** The state before `start`. */
function fresh(): RemoteExecutorState {
  return {
    phase: 'Working',
    definitions: emptyMap<string, Revision>(),
    master: null,
    tenure: null,
    holds: false,
    own: emptyHistory,
    fatal: true,
    promisedStops: emptySet<Job>(),
    resigning: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: RemoteExecutorState): Open<RemoteExecutorState> {
  return {
    phase: state.phase,
    definitions: state.definitions,
    master: state.master,
    tenure: state.tenure,
    holds: state.holds,
    own: state.own,
    fatal: state.fatal,
    promisedStops: state.promisedStops,
    resigning: state.resigning,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string, phase: RemoteExecutorPhase): Reaction<RemoteExecutorWork> {
  return match<string, Reaction<RemoteExecutorWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Inherited', () => (x, { body }) => onInherited(x, body as Inherited))
    .with('Attached', () => (x, { body }) => onAttached(x, body as Attached))
    .with('Detached', () => x => onDetached(x))
    .with('Enquire', () => match<RemoteExecutorPhase, Reaction<RemoteExecutorWork>>(phase)
      .with('Working', () => (x, { body, from }) => onRequestState(x, body as RequestState, from))
      .with('Dismissed', () => ignoring('the daemon only waits for its agents to end'))
      .exhaustive())
    .with('StateDue', () => x => onStateDue(x))
    .with('ActivationsWithdrawn', () => (x, { body }) => onActivationsWithdrawn(x, body as ActivationsWithdrawn))
    .with('Direct', () => match<RemoteExecutorPhase, Reaction<RemoteExecutorWork>>(phase)
      .with('Working', () => (x, { body, from }) => onRemoteCommand(x, body as RemoteCommand, from))
      .with('Dismissed', () => ignoring('the daemon only waits for its agents to end'))
      .exhaustive())
    .with('PromisesChanged', () => (x, { body }) => onPromisesChanged(x, body as PromisesChanged))
    .with('SettleStop', () => match<RemoteExecutorPhase, Reaction<RemoteExecutorWork>>(phase)
      .with('Working', () => (x, { body, from }) => onSettleStop(x, body as SettleStop, from))
      .with('Dismissed', () => ignoring('the daemon only waits for its agents to end'))
      .exhaustive())
    .with('Finished', () => (x, { body }) => onFinished(x, body as Finished))
    .with('Resign', () => match<RemoteExecutorPhase, Reaction<RemoteExecutorWork>>(phase)
      .with('Working', () => x => onShutDownSatellite(x))
      .with('Dismissed', () => ignoring('the daemon is already exiting'))
      .exhaustive())
    .with('parting', () => match<RemoteExecutorPhase, Reaction<RemoteExecutorWork>>(phase)
      .with('Working', () => x => onParting(x))
      .with('Dismissed', () => ignoring('the daemon is already exiting'))
      .exhaustive())
    .with('escalation', () => match<RemoteExecutorPhase, Reaction<RemoteExecutorWork>>(phase)
      .with('Working', () => x => onEscalation(x))
      .with('Dismissed', () => ignoring('the daemon is already exiting'))
      .exhaustive())
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: RemoteExecutorWork): void {
  x.emit(RemoteStarted$({ kind: 'RemoteStarted' }))
}

/**
 * Probes every resource that the previous daemon may have left active. The scheduler would probe only configured resources, with
 * their current parameters. Those that are found have their parameters compared.
 */
function onInherited(x: RemoteExecutorWork, { probes }: Inherited): void {
  const { state } = x
  for (const job of keysOf(probes).items) {
    state.own = x.wrote(5, withOutdatedParameters(withPendingOperation(state.own, job), setOf<string>([job.name])))
    x.emit(Execute$({ kind: 'Execute', job, action: -1 }))
  }
}

function onAttached(x: RemoteExecutorWork, { parent }: Attached): void {
  const { state } = x
  state.master = x.wrote(6, parent)
  state.tenure = x.wrote(7, null)
  state.holds = x.wrote(8, false)
  endCommands(x)
}

function onDetached(x: RemoteExecutorWork): void {
  const { state } = x
  state.master = x.wrote(9, null)
  state.holds = x.wrote(10, false)
  endCommands(x)
}

function onRequestState(x: RemoteExecutorWork, { tenure: next, defined }: RequestState, peer: NodeId): void {
  const { state } = x
  if (!x.asked(11, state.master === peer)) return x.refuse(11) // the peer is not the current parent
  if (!x.asked(12, isLater(next, state.tenure))) return x.refuse(12) // the request is from an earlier session
  state.tenure = x.wrote(13, next)
  state.holds = x.wrote(14, true)
  const changed = setOf<string>(
    pairs(defined).filter(([name2, at2]) => !same(get(state.definitions, name2), at2)).map(([name2, at2]) => name2),
  )
  state.own = x.wrote(15, withOutdatedParameters(state.own, changed))
  state.definitions = x.wrote(16, defined)
  if (x.asked(17, size(state.promisedStops) !== 0)) {
    x.send(RestartsPromised$({ kind: 'RestartsPromised', session: next, stops: state.promisedStops }), peer)
  }
  endCommands(x)
  x.emit(StateDue$({ kind: 'StateDue' }))
}

function onStateDue(x: RemoteExecutorWork): void {
  const { state } = x
  sendReport(x, WholeState$({ kind: 'WholeState', own: state.own }))
}

function onActivationsWithdrawn(x: RemoteExecutorWork, { jobs }: ActivationsWithdrawn): void {
  const { state } = x
  for (const job of jobs.items) {
    state.own = x.wrote(18, withoutPendingOperation(state.own, job))
  }
}

function onRemoteCommand(
  x: RemoteExecutorWork,
  { tenure: theirs, directive, notice, call }: RemoteCommand,
  peer: NodeId,
): void {
  const { state } = x
  if (!x.asked(19, isCurrent(x, theirs, peer))) return x.refuse(19) // the command is not from the current session
  if (directive.kind === 'BeginJob') {
    const { job, action, fatal: now } = directive
    state.fatal = x.wrote(20, now)
    state.own = x.wrote(21, withPendingOperation(state.own, job))
    x.emit(ParametersSupplied$({ kind: 'Supplied', job, call }))
    if (notice !== null) {
      x.emit(HintSupplied$({ kind: 'Noticed', job, notice }))
    } else {
      x.ignore('the operation is not a stop')
    }
    x.emit(Execute$({ kind: 'Execute', job, action }))
  } else if (directive.kind === 'CancelJob') {
    const { job: job2 } = directive
    state.own = x.wrote(22, withoutMonitor(state.own, job2))
    x.emit(CancelRecurring$({ kind: 'CancelRecurring', job: job2 }))
  } else if (directive.kind === 'ForgiveFailures') {
    const { name: name2 } = directive
    state.own = x.wrote(23, withFailuresCleared(state.own, name2))
  } else if (directive.kind === 'ForgetHistory') {
    const { name: name3 } = directive
    state.own = x.wrote(24, withoutHistory(state.own, name3))
  } else if (directive.kind === 'ApplyCleanup') {
    const { cleanup, names } = directive
    state.own = x.wrote(25, afterCleanup(state.own, cleanup, names))
  } else if (directive.kind === 'MarkUnfenced') {
    state.own = x.wrote(26, withUnfencedMark(state.own))
  } else {
    if (x.asked(27, !state.resigning)) {
      x.emit(FencedAlive$({ kind: 'FencedAlive' }))
    }
    leave(x)
  }
}

function onPromisesChanged(x: RemoteExecutorWork, { stops }: PromisesChanged): void {
  const { self, state } = x
  state.promisedStops = x.wrote(28, stops)
  if (!x.asked(29, state.tenure !== null)) return x.refuse(29) // the next session begins with a full report
  const t = state.tenure
  if (t !== null) {
    if (!x.asked(30, state.holds)) return x.refuse(30) // the next session begins with a full report
    x.send(RestartsPromised$({ kind: 'RestartsPromised', session: t, stops }), state.master ?? self)
  } else {}
}

function onSettleStop(x: RemoteExecutorWork, { session: theirs, job, notice }: SettleStop, peer: NodeId): void {
  if (!x.asked(31, isCurrent(x, theirs, peer))) return x.refuse(31) // the command is not from the current session
  x.emit(SettlingOrdered$({ kind: 'SettlingOrdered', job, notice }))
}

function onFinished(x: RemoteExecutorWork, { job, ending }: Finished): void {
  const { state } = x
  // the result of the recurring operation is unchanged
  if (!x.asked(32, job.interval === 0 || mustRecord(state.own, job, ending))) return x.refuse(32)
  state.own = x.wrote(33, withAgentResult(state.own, job, ending, state.fatal))
  sendReport(x, JobResult$({ kind: 'JobResult', job, ending }))
}

function onShutDownSatellite(x: RemoteExecutorWork): void {
  const { config, state } = x
  state.resigning = x.wrote(34, true)
  state.own = x.wrote(35, withTransientValue(state.own, 'shutdown', booleanValue(true)))
  sendReport(x, ShutdownWanted$({ kind: 'ShutdownWanted' }))
  x.arm(parting, config.parting)
  x.arm(escalation, config.escalation)
}

function onParting(x: RemoteExecutorWork): void {
  const { config, state } = x
  if (x.asked(36, state.holds || size(activeIn(state.own)) !== 0)) {
    x.arm(parting, config.parting)
  } else {
    escalate(x)
  }
}

function onEscalation(x: RemoteExecutorWork): void {
  escalate(x)
}

/**
 * A start or promotion may begin only in the session that has ordered it, since the satellite knows of neither quorum nor tickets.
 */
function endCommands(x: RemoteExecutorWork): void {
  const { state } = x
  const instances = setOf<Instance>(
    state.own.histories.items.filter(
      h => h.outcomes.items.some(o => o.status === statusPending && isWithdrawable(o.task))
    ).map(h => instanceOf(h)),
  )
  if (x.asked(0, size(instances) !== 0)) {
    x.emit(WithdrawActivations$({ kind: 'WithdrawActivations', instances }))
  }
}

/** Sends a report to the parent, if there is a valid session. */
function sendReport(x: RemoteExecutorWork, report: RemoteReport): void {
  const { self, state } = x
  if (!x.asked(1, state.tenure !== null)) return // the next session begins with a full report
  const t = state.tenure
  if (t !== null) {
    if (!x.asked(2, state.holds)) return // the next session begins with a full report
    x.send(SendReport$({ kind: 'Render', tenure: t, account: report }), state.master ?? self)
  } else {}
}

/** Exits without a clean shutdown. */
function escalate(x: RemoteExecutorWork): void {
  x.emit(ShutdownEscalated$({ kind: 'ShutdownEscalated' }))
  leave(x)
}

function leave(x: RemoteExecutorWork): void {
  const { state } = x
  x.become(3, 'Dismissed')
  state.holds = x.wrote(4, false)
  x.cancel(parting)
  x.cancel(escalation)
  x.emit(Drain$({ kind: 'Drain' }))
}

function isCurrent({ state }: RemoteExecutorReading, theirs: RemoteSession, peer: NodeId): boolean {
  return state.holds && state.master === peer && same(state.tenure, theirs)
}

const settings: Settings<RemoteExecutorConfig> = {
  fields: [
    { name: 'parting', shape: { kind: 'duration' }, optional: true },
    { name: 'escalation', shape: { kind: 'duration' }, optional: true },
  ],
  defaults: {
    parting: () => 15000,
    escalation: () => 1200000,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 117, column: 8, text: 'instances != {}' },
  /* 1 */ { kind: 'when', file, line: 125, column: 10, text: 'session is Some(t) and sessionValid', reason: 'the next session begins with a full report' },
  /* 2 */ { kind: 'when', file, line: 125, column: 33, text: 'sessionValid', reason: 'the next session begins with a full report' },
  /* 3 */ { kind: 'assign', file, line: 198, column: 5, text: 'become Dismissed', field: 'phase' },
  /* 4 */ { kind: 'assign', file, line: 199, column: 5, text: 'sessionValid := false', field: 'holds' },
  /* 5 */ { kind: 'assign', file, line: 77, column: 7, text: 'own := withOutdatedParameters(withPendingOperation(own, job), { job.name })', field: 'own' },
  /* 6 */ { kind: 'assign', file, line: 83, column: 5, text: 'currentParent := Some(parent)', field: 'master' },
  /* 7 */ { kind: 'assign', file, line: 86, column: 5, text: 'session := None', field: 'tenure' },
  /* 8 */ { kind: 'assign', file, line: 87, column: 5, text: 'sessionValid := false', field: 'holds' },
  /* 9 */ { kind: 'assign', file, line: 91, column: 5, text: 'currentParent := None', field: 'master' },
  /* 10 */ { kind: 'assign', file, line: 92, column: 5, text: 'sessionValid := false', field: 'holds' },
  /* 11 */ { kind: 'when', file, line: 97, column: 10, text: 'currentParent == Some(peer)', reason: 'the peer is not the current parent' },
  /* 12 */ { kind: 'when', file, line: 98, column: 10, text: 'isLater(next, session)', reason: 'the request is from an earlier session' },
  /* 13 */ { kind: 'assign', file, line: 99, column: 5, text: 'session := Some(next)', field: 'tenure' },
  /* 14 */ { kind: 'assign', file, line: 100, column: 5, text: 'sessionValid := true', field: 'holds' },
  /* 15 */ { kind: 'assign', file, line: 102, column: 5, text: 'own := withOutdatedParameters(own, changed)', field: 'own' },
  /* 16 */ { kind: 'assign', file, line: 103, column: 5, text: 'definitions := defined', field: 'definitions' },
  /* 17 */ { kind: 'if', file, line: 104, column: 8, text: 'promisedStops != {}' },
  /* 18 */ { kind: 'assign', file, line: 120, column: 23, text: 'own := withoutPendingOperation(own, job)', field: 'own' },
  /* 19 */ { kind: 'when', file, line: 133, column: 10, text: 'isCurrent(theirs, peer)', reason: 'the command is not from the current session' },
  /* 20 */ { kind: 'assign', file, line: 136, column: 9, text: 'fatal := now', field: 'fatal' },
  /* 21 */ { kind: 'assign', file, line: 137, column: 9, text: 'own := withPendingOperation(own, job)', field: 'own' },
  /* 22 */ { kind: 'assign', file, line: 146, column: 9, text: 'own := withoutMonitor(own, job)', field: 'own' },
  /* 23 */ { kind: 'assign', file, line: 149, column: 32, text: 'own := withFailuresCleared(own, name)', field: 'own' },
  /* 24 */ { kind: 'assign', file, line: 150, column: 28, text: 'own := withoutHistory(own, name)', field: 'own' },
  /* 25 */ { kind: 'assign', file, line: 151, column: 39, text: 'own := afterCleanup(own, cleanup, names)', field: 'own' },
  /* 26 */ { kind: 'assign', file, line: 152, column: 23, text: 'own := withUnfencedMark(own)', field: 'own' },
  /* 27 */ { kind: 'if', file, line: 154, column: 12, text: 'not shuttingDown' },
  /* 28 */ { kind: 'assign', file, line: 161, column: 5, text: 'promisedStops := stops', field: 'promisedStops' },
  /* 29 */ { kind: 'when', file, line: 162, column: 10, text: 'session is Some(t) and sessionValid', reason: 'the next session begins with a full report' },
  /* 30 */ { kind: 'when', file, line: 162, column: 33, text: 'sessionValid', reason: 'the next session begins with a full report' },
  /* 31 */ { kind: 'when', file, line: 166, column: 10, text: 'isCurrent(theirs, peer)', reason: 'the command is not from the current session' },
  /* 32 */ { kind: 'when', file, line: 172, column: 10, text: 'job.interval == 0 or mustRecord(own, job, ending)', reason: 'the result of the recurring operation is unchanged' },
  /* 33 */ { kind: 'assign', file, line: 173, column: 5, text: 'own := withAgentResult(own, job, ending, fatal)', field: 'own' },
  /* 34 */ { kind: 'assign', file, line: 180, column: 5, text: 'shuttingDown := true', field: 'resigning' },
  /* 35 */ { kind: 'assign', file, line: 181, column: 5, text: 'own := withTransientValue(own, "shutdown", Some(booleanValue(true)))', field: 'own' },
  /* 36 */ { kind: 'if', file, line: 187, column: 8, text: 'sessionValid or activeIn(own) != []' },
]

const rules: Rules<RemoteExecutorConfig, RemoteExecutorState> = {
  state: [
    { name: 'definitions', shape: { kind: 'map', key: { kind: 'text' }, of: RevisionShape }, durable: true },
    { name: 'master', source: 'currentParent', shape: { kind: 'option', of: { kind: 'node' } }, durable: false },
    { name: 'tenure', source: 'session', shape: { kind: 'option', of: RemoteSessionShape }, durable: false },
    { name: 'holds', source: 'sessionValid', shape: { kind: 'bool' }, durable: false },
    { name: 'own', shape: NodeHistoryShape, durable: false },
    { name: 'fatal', shape: { kind: 'bool' }, durable: false },
    { name: 'promisedStops', shape: { kind: 'set', of: JobShape }, durable: false },
    { name: 'resigning', source: 'shuttingDown', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<RemoteExecutorState, Open<RemoteExecutorState>>(before, write),
}

export const RemoteExecutor: Machine<RemoteExecutorConfig, RemoteExecutorState, {
  hears: Inherited
    | Attached
    | Detached
    | StateDue
    | ActivationsWithdrawn
    | PromisesChanged
    | Finished
    | ShutDownSatellite,
  emits: WithdrawActivations
    | ShutdownEscalated
    | Drain
    | RemoteStarted
    | Execute
    | StateDue
    | ParametersSupplied
    | HintSupplied
    | CancelRecurring
    | FencedAlive
    | SettlingOrdered,
  messages: RequestState | RemoteCommand | SettleStop | SendReport | RestartsPromised,
}> = {
  kind: 'machine',
  name: 'RemoteExecutor',
  module: 'cluster/remote-executor',
  hash: $hashes['cluster/remote-executor.RemoteExecutor'],
  imports: '8d2aa67e68d02ba6',
  config: settings.fields,
  phases: ['Working', 'Dismissed'],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'parting', tag: true, fields: [] },
    { kind: 'record', name: 'escalation', tag: true, fields: [] },
  ],
  receives: [RequestStateShape, RemoteCommandShape, SettleStopShape],
  hears: [
    InheritedShape,
    AttachedShape,
    DetachedShape,
    StateDueShape,
    ActivationsWithdrawnShape,
    PromisesChangedShape,
    FinishedShape,
    ShutDownSatelliteShape,
  ],
  sends: [SendReportShape, RestartsPromisedShape],
  emits: [
    WithdrawActivationsShape,
    ShutdownEscalatedShape,
    DrainShape,
    RemoteStartedShape,
    ExecuteShape,
    StateDueShape,
    ParametersSuppliedShape,
    HintSuppliedShape,
    CancelRecurringShape,
    FencedAliveShape,
    SettlingOrderedShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
