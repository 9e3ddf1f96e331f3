// Written by `npm run gen` from spec/cluster/executor.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../src/core/machine.ts'
import {
  alter,
  among,
  append,
  before,
  dropKeys,
  emptyMap,
  emptySet,
  first,
  get,
  has,
  keepKeys,
  keepPairs,
  keysOf,
  merge,
  only,
  pairs,
  put,
  size,
  toList,
  toSet,
  union,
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
  takeStep,
} from '../../src/core/reduce.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { isWithdrawable } from '../cluster/agent-order.ts'
import { type ReadyToExit, ReadyToExitShape } from '../cluster/controller.ts'
import {
  type ActivationsWithdrawn,
  ActivationsWithdrawnShape,
  type AgentExited,
  AgentExitedShape,
  type BeginCall,
  BeginCallShape,
  type CallDue,
  CallDueShape,
  type CancelRecurring,
  CancelRecurringShape,
  type CompareParameters,
  CompareParametersShape,
  type Drain,
  DrainShape,
  type DropCall,
  DropCallShape,
  type Execute,
  ExecuteShape,
  type FallbackBegun,
  FallbackBegunShape,
  type Finished,
  FinishedShape,
  type ParametersCompared,
  ParametersComparedShape,
  type Planned,
  PlannedShape,
  type RunAgent,
  RunAgentShape,
  type SettlingRequested,
  SettlingRequestedShape,
  type WithdrawActivations,
  WithdrawActivationsShape,
} from '../cluster/messages.ts'
import {
  type AgentResult,
  type Instance,
  InstanceShape,
  type Job,
  JobShape,
  cancelsMonitors,
  comparisons,
  failed,
  sameResource,
} from '../cluster/outcomes.ts'
import { type RecoveryHint, RecoveryHintShape, recoveryHintsOn, settlingStopsDue } from '../cluster/recovery.ts'
import { $hashes } from '../hashes.ts'
import { statusDone, taskCompare, taskDemote, taskSettle, taskStart, taskStop } from '../policy/ocf.ts'

/**
 * The local executor, in the role of pacemaker-execd. It serialises the operations of each resource, repeats recurring monitors, and
 * runs settling stops: repeated stops that inform an agent of an abandoned restart (see `cluster/recovery`). It sends no messages.
 *
 * The controller emits `Execute`. The executor queues the operation if its resource is busy, and then asks the runtime to run the
 * agent (`RunAgent`). The result (`AgentExited`) goes back to the controller as `Finished`.
 *
 * The runtime may delay a call. A start or promotion therefore asks again (`CallDue`), and can be withdrawn until then.
 *
 * Operations of one resource do not overlap, except that a stop or demotion interrupts a recurring monitor. `ClusterWatched`
 * (cluster/models/single-faults) checks this as `oneAtATime`, and `RecoverySettles` (cluster/models/recovery) checks the settling stops.
 */

const file = 'spec/cluster/executor.mu'
const { delay, int, valueAt } = partialOps(file)

/** Supplies the recovery hint for a stop on a satellite, which has no transition to compute it from. */
export type HintSupplied = Rec & { readonly kind: 'Noticed'; readonly job: Job; readonly notice: RecoveryHint }

/** For the same reason, a satellite's parent learns which restarts are promised, and orders the settling stops. */
export type PromisesChanged = Rec & { readonly kind: 'PromisesChanged'; readonly stops: SortedSet<Job> }

export type SettlingOrdered = Rec & {
  readonly kind: 'SettlingOrdered'
  readonly job: Job
  readonly notice: RecoveryHint
}

export const HintSuppliedShape: RecordShape = {
  kind: 'record',
  name: 'Noticed',
  source: 'HintSupplied',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }, { name: 'notice', shape: RecoveryHintShape }],
}

export const PromisesChangedShape: RecordShape = {
  kind: 'record',
  name: 'PromisesChanged',
  tag: true,
  fields: [{ name: 'stops', shape: { kind: 'set', of: JobShape } }],
}

export const SettlingOrderedShape: RecordShape = {
  kind: 'record',
  name: 'SettlingOrdered',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }, { name: 'notice', shape: RecoveryHintShape }],
}

const Instance$ = maker<Instance>('name', 'number')
const nextRun$ = maker<NextRun>('kind', 'job')
const CompareParameters$ = maker<CompareParameters>('kind', 'job')
const AgentResult$ = maker<AgentResult>('status', 'code', 'at', 'reason')
const Finished$ = maker<Finished>('kind', 'job', 'ending')
const BeginCall$ = maker<BeginCall>('kind', 'job')
const ActivationsWithdrawn$ = maker<ActivationsWithdrawn>('kind', 'jobs')
const DropCall$ = maker<DropCall>('kind', 'job')
const RunAgent$ = maker<RunAgent>('kind', 'job', 'notice')
const ReadyToExit$ = maker<ReadyToExit>('kind')
const PromisesChanged$ = maker<PromisesChanged>('kind', 'stops')

export function instanceOfJob(job: Job): Instance {
  return Instance$({ name: job.name, number: job.number })
}

export function jobsOfInstance(jobs: SortedMap<Instance, List<Job>>, job: Job): List<Job> {
  return get(jobs, instanceOfJob(job)) ?? List.of<Job>()
}

export function withJobs(
  jobs: SortedMap<Instance, List<Job>>,
  job: Job,
  now: List<Job>,
): SortedMap<Instance, List<Job>> {
  return size(now) === 0
    ? dropKeys(jobs, setOf<Instance>([instanceOfJob(job)]))
    : merge(jobs, mapOf<Instance, List<Job>>([[instanceOfJob(job), now]]))
}

export function has_(jobs: SortedMap<Instance, List<Job>>, job: Job): boolean {
  return jobsOfInstance(jobs, job).items.some(j => same(j, job))
}

export function plus(jobs: SortedMap<Instance, List<Job>>, job: Job): SortedMap<Instance, List<Job>> {
  return withJobs(jobs, job, append(jobsOfInstance(jobs, job), job))
}

export function minus(jobs: SortedMap<Instance, List<Job>>, job: Job): SortedMap<Instance, List<Job>> {
  return withJobs(jobs, job, new List<Job>(jobsOfInstance(jobs, job).items.filter(j => !same(j, job))))
}

export interface ExecutorConfig {
  /** Whether the runtime sends `CallDue`, as every daemon does. In most models, an agent begins with `RunAgent`. */
  readonly callsWait: boolean
}

export interface ExecutorState {
  /** The operations that are running. */
  readonly running: SortedMap<Instance, List<Job>>
  /** The starts and promotions among them whose agents have not begun. */
  readonly unbegun: SortedSet<Job>
  /** The operations that wait for another operation of the same resource to end. */
  readonly queue: SortedMap<Instance, List<Job>>
  /** The active recurring operations, whether running or between runs. */
  readonly recurring: SortedMap<Instance, List<Job>>
  /** The recovery hint for each stop on this node, until the stop ends. */
  readonly notices: SortedMap<Job, RecoveryHint>
  /** Stops that announced a local restart to an agent that asked for a settling stop if the restart is abandoned. */
  readonly promised: SortedSet<Job>
  /** The daemon exits once its non-recurring operations have ended. */
  readonly draining: boolean
  readonly armed: SortedSet<Named>
}

type ExecutorGiven = Given<ExecutorConfig>
type ExecutorReading = Reading<ExecutorConfig, ExecutorState>
type ExecutorWork = Work<ExecutorConfig, ExecutorState>

/** The interval of a recurring operation. */
type NextRun = Rec & { readonly kind: 'again'; readonly job: Job }
const nextRun = (job: Job): NextRun => nextRun$({ kind: 'again', job })

/** The state before `start`. */
function fresh(): ExecutorState {
  return {
    running: emptyMap<Instance, List<Job>>(),
    unbegun: emptySet<Job>(),
    queue: emptyMap<Instance, List<Job>>(),
    recurring: emptyMap<Instance, List<Job>>(),
    notices: emptyMap<Job, RecoveryHint>(),
    promised: emptySet<Job>(),
    draining: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ExecutorState): Open<ExecutorState> {
  return {
    running: state.running,
    unbegun: state.unbegun,
    queue: state.queue,
    recurring: state.recurring,
    notices: state.notices,
    promised: state.promised,
    draining: state.draining,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<ExecutorWork> {
  return match<string, Reaction<ExecutorWork>>(name)
    .with('start', () => () => {})
    .with('Planned', () => (x, { body }) => onPlanned(x, body as Planned))
    .with('FallbackBegun', () => x => onFallbackBegun(x))
    .with('Noticed', () => (x, { body }) => onHintSupplied(x, body as HintSupplied))
    .with('Execute', () => (x, { body }) => onExecute(x, body as Execute))
    .with('ParametersCompared', () => (x, { body }) => onParametersCompared(x, body as ParametersCompared))
    .with('CancelRecurring', () => (x, { body }) => onCancelRecurring(x, body as CancelRecurring))
    .with('again', () => (x, { body }) => onNextRun(x, body as NextRun))
    .with('Ended', () => (x, { body }) => onAgentExited(x, body as AgentExited))
    .with('CallDue', () => (x, { body }) => onCallDue(x, body as CallDue))
    .with('WithdrawActivations', () => (x, { body }) => onWithdrawActivations(x, body as WithdrawActivations))
    .with('Drain', () => x => onDrain(x))
    .with('Settles', () => (x, { body }) => onSettlingRequested(x, body as SettlingRequested))
    .with('SettlingOrdered', () => (x, { body }) => onSettlingOrdered(x, body as SettlingOrdered))
    .otherwise(() => ignoring('not handled here'))
}

function onPlanned(x: ExecutorWork, { transition, host }: Planned): void {
  const { state } = x
  state.notices = x.wrote(
    21,
    merge(
      recoveryHintsOn(transition, host),
      keepPairs(state.notices, (j, n) => has_(state.running, j) || has_(state.queue, j)),
    ),
  )
  for (const [job, notice] of pairs(settlingStopsDue(transition, host, state.promised))) {
    settle(x, job, notice)
  }
}

/** No stop may announce the restart that an earlier plan had. */
function onFallbackBegun(x: ExecutorWork): void {
  const { state } = x
  state.notices = x.wrote(22, emptyMap<Job, RecoveryHint>())
}

function onHintSupplied(x: ExecutorWork, { job, notice }: HintSupplied): void {
  const { state } = x
  state.notices = x.wrote(23, put(state.notices, job, notice))
}

/** A comparison of parameters calls no agent, so it does not wait for other operations. */
function onExecute(x: ExecutorWork, { job }: Execute): void {
  const { state } = x
  if (x.asked(24, job.task === taskCompare)) {
    x.emit(CompareParameters$({ kind: 'CompareParameters', job }))
    return
  }
  if (x.asked(25, job.interval > 0)) {
    state.recurring = x.wrote(
      26,
      withJobs(state.recurring, job, toList(union(toSet(jobsOfInstance(state.recurring, job)), setOf<Job>([job])))),
    )
  } else if (x.asked(27, cancelsMonitors(job))) {
    cancelRecurring(x, jobsOfInstance(state.recurring, job))
  }
  run(x, job)
}

function onParametersCompared(x: ExecutorWork, { job, change }: ParametersCompared): void {
  x.emit(Finished$({
    kind: 'Finished',
    job,
    ending: AgentResult$({ status: statusDone, code: size(before(comparisons, change)), at: 0, reason: '' }),
  }))
}

function onCancelRecurring(x: ExecutorWork, { job }: CancelRecurring): void {
  const { state } = x
  cancelRecurring(x, new List<Job>(jobsOfInstance(state.recurring, job).items.filter(j => j.interval === job.interval)))
}

function onNextRun(x: ExecutorWork, { job }: NextRun): void {
  run(x, job)
}

function onAgentExited(x: ExecutorWork, { job, ending }: AgentExited): void {
  const { state } = x
  if (!x.asked(28, has_(state.running, job))) return x.refuse(28) // the operation is not running
  updateAnnouncedRestarts(x, job, ending)
  report(x, job, ending)
  endCall(x, job)
}

function onCallDue(x: ExecutorWork, { job }: CallDue): void {
  const { state } = x
  if (!x.asked(29, has_(state.running, job))) return x.refuse(29) // the call has been withdrawn
  state.unbegun = x.wrote(30, without(state.unbegun, setOf<Job>([job])))
  x.emit(BeginCall$({ kind: 'BeginCall', job }))
}

function onWithdrawActivations(x: ExecutorWork, { instances }: WithdrawActivations): void {
  const { state } = x
  const dropped = only(state.unbegun, job => has(instances, instanceOfJob(job)))
  let queued: SortedSet<Job> = emptySet<Job>()
  for (const jobs of keepKeys(state.queue, instances).values) {
    queued = union(queued, setOf<Job>(jobs.items.filter(job2 => isWithdrawable(job2.task))))
  }
  for (const job3 of queued.items) {
    state.queue = x.wrote(31, minus(state.queue, job3))
  }
  x.emit(ActivationsWithdrawn$({ kind: 'ActivationsWithdrawn', jobs: union(queued, dropped) }))
  for (const job4 of dropped.items) {
    x.emit(DropCall$({ kind: 'DropCall', job: job4 }))
    endCall(x, job4)
  }
}

function onDrain(x: ExecutorWork): void {
  const { state } = x
  state.draining = x.wrote(32, true)
  release(x)
}

function onSettlingRequested(x: ExecutorWork, { job }: SettlingRequested): void {
  const { state } = x
  if (!x.asked(33, announcesRestart(x, job))) return x.refuse(33) // the stop announced no local restart
  promise(x, union(only(state.promised, j => !sameResource(j, job)), setOf<Job>([job])))
}

function onSettlingOrdered(x: ExecutorWork, { job, notice }: SettlingOrdered): void {
  const { state } = x
  // the resource has been started or settled meanwhile
  if (!x.asked(34, has(state.promised, job))) return x.refuse(34)
  settle(x, job, notice)
}

/** Cancels recurring operations. */
function cancelRecurring(x: ExecutorWork, jobs: List<Job>): void {
  const { state } = x
  for (const job of jobs.items) {
    x.cancel(nextRun(job))
    state.recurring = x.wrote(0, minus(state.recurring, job))
    state.queue = x.wrote(1, minus(state.queue, job))
  }
}

function run(x: ExecutorWork, job: Job): void {
  const { config, state } = x
  if (x.asked(2, jobsOfInstance(state.running, job).items.some(j => !yieldsTo(j, job)))) {
    state.queue = x.wrote(3, plus(state.queue, job))
  } else {
    state.running = x.wrote(4, plus(state.running, job))
    if (x.asked(5, config.callsWait && isWithdrawable(job.task))) {
      state.unbegun = x.wrote(6, union(state.unbegun, setOf<Job>([job])))
    }
    x.emit(RunAgent$({ kind: 'Run', job, notice: get(state.notices, job) }))
  }
}

function endCall(x: ExecutorWork, job: Job): void {
  const { state } = x
  state.running = x.wrote(7, minus(state.running, job))
  state.unbegun = x.wrote(8, without(state.unbegun, setOf<Job>([job])))
  const next = first(jobsOfInstance(state.queue, job))
  matched: {
    if (next !== null) {
      if (x.asked(9, size(jobsOfInstance(state.running, job)) === 0)) {
        state.queue = x.wrote(10, minus(state.queue, next))
        run(x, next)
        break matched
      }
    }
    {
      break matched
    }
  }
  release(x)
}

/** Passes a result to the controller, and schedules the next run of a recurring operation. */
function report(x: ExecutorWork, job: Job, ending: AgentResult): void {
  const { state } = x
  if (!x.asked(11, job.task !== taskSettle)) return // the result of a settling stop is not recorded
  // it was cancelled meanwhile, and has found no failure
  if (!x.asked(
    12,
    job.interval === 0 || has_(state.recurring, job) || ending.status === statusDone && failed(job, ending),
  )) return
  if (x.asked(13, has_(state.recurring, job))) {
    x.arm(nextRun(job), delay(int(job.interval * 1, '156:51'), '156:30'))
  }
  x.emit(Finished$({ kind: 'Finished', job, ending }))
}

function release(x: ExecutorWork): void {
  const { state } = x
  // it stays
  if (!x.asked(14, state.draining && !state.running.values.some(all => all.items.some(j => j.interval === 0)))) return
  state.draining = x.wrote(15, false)
  x.emit(ReadyToExit$({ kind: 'Released' }))
}

function promise(x: ExecutorWork, stops: SortedSet<Job>): void {
  const { state } = x
  if (x.asked(16, !same(stops, state.promised))) {
    x.emit(PromisesChanged$({ kind: 'PromisesChanged', stops }))
  }
  state.promised = x.wrote(17, stops)
}

/**
 * An announced restart is no longer outstanding once the resource has started, or a later stop has announced none.
 */
function updateAnnouncedRestarts(x: ExecutorWork, job: Job, ending: AgentResult): void {
  const { state } = x
  if (x.asked(
    18,
    job.task === taskStart && !failed(job, ending) || job.task === taskStop && !announcesRestart(x, job),
  )) {
    promise(x, only(state.promised, j => !sameResource(j, job)))
  }
  state.notices = x.wrote(19, dropKeys(state.notices, setOf<Job>([job])))
}

/** Runs a settling stop, which informs the agent that the announced restart will not happen. */
function settle(x: ExecutorWork, stop: Job, notice: RecoveryHint): void {
  const { state } = x
  const job = alter(stop, { task: taskSettle })
  promise(x, without(state.promised, setOf<Job>([stop])))
  state.notices = x.wrote(20, put(state.notices, job, notice))
  run(x, job)
}

/**
 * Whether the running operation `current` yields to `next`. Otherwise a hanging monitor would delay the stop that recovers from it.
 */
function yieldsTo(current: Job, next: Job): boolean {
  return current.interval > 0 && among<string>(next.task, taskStop, taskDemote)
}

/** Whether the hint for this stop announces a restart on this node. */
function announcesRestart({ state }: ExecutorReading, job: Job): boolean {
  return has(keysOf(state.notices), job) && valueAt(state.notices, job, '173:66').planned === 'Local'
}

const settings: Settings<ExecutorConfig> = {
  fields: [
    { name: 'callsWait', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    callsWait: () => false,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 97, column: 7, text: 'recurring := minus(recurring, job)', field: 'recurring' },
  /* 1 */ { kind: 'assign', file, line: 98, column: 7, text: 'queue := minus(queue, job)', field: 'queue' },
  /* 2 */ { kind: 'if', file, line: 103, column: 8, text: 'exists j in jobsOfInstance(running, job): not yieldsTo(j, job)' },
  /* 3 */ { kind: 'assign', file, line: 104, column: 7, text: 'queue := plus(queue, job)', field: 'queue' },
  /* 4 */ { kind: 'assign', file, line: 106, column: 7, text: 'running := plus(running, job)', field: 'running' },
  /* 5 */ { kind: 'if', file, line: 107, column: 10, text: 'config.callsWait and isWithdrawable(job.task)' },
  /* 6 */ { kind: 'assign', file, line: 107, column: 58, text: 'unbegun := unbegun + { job }', field: 'unbegun' },
  /* 7 */ { kind: 'assign', file, line: 142, column: 5, text: 'running := minus(running, job)', field: 'running' },
  /* 8 */ { kind: 'assign', file, line: 143, column: 5, text: 'unbegun := unbegun - { job }', field: 'unbegun' },
  /* 9 */ { kind: 'where', file, line: 144, column: 60, text: 'jobsOfInstance(running, job) == []' },
  /* 10 */ { kind: 'assign', file, line: 145, column: 7, text: 'queue := minus(queue, next)', field: 'queue' },
  /* 11 */ { kind: 'when', file, line: 153, column: 10, text: 'job.task != taskSettle', reason: 'the result of a settling stop is not recorded' },
  /* 12 */ { kind: 'when', file, line: 154, column: 10, text: 'job.interval == 0 or has(recurring, job) or ending.status == statusDone and failed(job, ending)', reason: 'it was cancelled meanwhile, and has found no failure' },
  /* 13 */ { kind: 'if', file, line: 156, column: 8, text: 'has(recurring, job)' },
  /* 14 */ { kind: 'when', file, line: 165, column: 10, text: 'draining and no _, all in running: exists j in all: j.interval == 0', reason: 'it stays' },
  /* 15 */ { kind: 'assign', file, line: 166, column: 5, text: 'draining := false', field: 'draining' },
  /* 16 */ { kind: 'if', file, line: 180, column: 8, text: 'stops != promised' },
  /* 17 */ { kind: 'assign', file, line: 181, column: 5, text: 'promised := stops', field: 'promised' },
  /* 18 */ { kind: 'if', file, line: 190, column: 8, text: 'job.task == taskStart and not failed(job, ending) or job.task == taskStop and not announcesRestart(job)' },
  /* 19 */ { kind: 'assign', file, line: 193, column: 5, text: 'notices := notices - { job }', field: 'notices' },
  /* 20 */ { kind: 'assign', file, line: 200, column: 5, text: 'notices[job] := notice', field: 'notices' },
  /* 21 */ { kind: 'assign', file, line: 63, column: 5, text: 'notices := recoveryHintsOn(transition, host) + { j: n for j, n in notices where has(running, j) or has(queue, j) }', field: 'notices' },
  /* 22 */ { kind: 'assign', file, line: 68, column: 22, text: 'notices := {}', field: 'notices' },
  /* 23 */ { kind: 'assign', file, line: 70, column: 34, text: 'notices[job] := notice', field: 'notices' },
  /* 24 */ { kind: 'if', file, line: 74, column: 8, text: 'job.task == taskCompare' },
  /* 25 */ { kind: 'if', file, line: 78, column: 8, text: 'job.interval > 0' },
  /* 26 */ { kind: 'assign', file, line: 79, column: 7, text: 'recurring := withJobs(recurring, job, toList(toSet(jobsOfInstance(recurring, job)) + { job }))', field: 'recurring' },
  /* 27 */ { kind: 'if', file, line: 80, column: 15, text: 'cancelsMonitors(job)' },
  /* 28 */ { kind: 'when', file, line: 115, column: 10, text: 'has(running, job)', reason: 'the operation is not running' },
  /* 29 */ { kind: 'when', file, line: 122, column: 10, text: 'has(running, job)', reason: 'the call has been withdrawn' },
  /* 30 */ { kind: 'assign', file, line: 123, column: 5, text: 'unbegun := unbegun - { job }', field: 'unbegun' },
  /* 31 */ { kind: 'assign', file, line: 133, column: 25, text: 'queue := minus(queue, job)', field: 'queue' },
  /* 32 */ { kind: 'assign', file, line: 161, column: 5, text: 'draining := true', field: 'draining' },
  /* 33 */ { kind: 'when', file, line: 176, column: 10, text: 'announcesRestart(job)', reason: 'the stop announced no local restart' },
  /* 34 */ { kind: 'when', file, line: 184, column: 10, text: 'job in promised', reason: 'the resource has been started or settled meanwhile' },
]

const rules: Rules<ExecutorConfig, ExecutorState> = {
  state: [
    { name: 'running', shape: { kind: 'map', key: InstanceShape, of: { kind: 'list', of: JobShape } }, durable: false },
    { name: 'unbegun', shape: { kind: 'set', of: JobShape }, durable: false },
    { name: 'queue', shape: { kind: 'map', key: InstanceShape, of: { kind: 'list', of: JobShape } }, durable: false },
    {
      name: 'recurring',
      shape: { kind: 'map', key: InstanceShape, of: { kind: 'list', of: JobShape } },
      durable: false,
    },
    { name: 'notices', shape: { kind: 'map', key: JobShape, of: RecoveryHintShape }, durable: false },
    { name: 'promised', shape: { kind: 'set', of: JobShape }, durable: false },
    { name: 'draining', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ExecutorState, Open<ExecutorState>>(before, write),
}

export const Executor: Machine<ExecutorConfig, ExecutorState, {
  hears: Planned
    | FallbackBegun
    | HintSupplied
    | Execute
    | ParametersCompared
    | CancelRecurring
    | AgentExited
    | CallDue
    | WithdrawActivations
    | Drain
    | SettlingRequested
    | SettlingOrdered,
  emits: RunAgent
    | Finished
    | ReadyToExit
    | PromisesChanged
    | CompareParameters
    | BeginCall
    | ActivationsWithdrawn
    | DropCall,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Executor',
  module: 'cluster/executor',
  hash: $hashes['cluster/executor.Executor'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [{ kind: 'record', name: 'again', source: 'nextRun', tag: true, fields: [{ name: 'job', shape: JobShape }] }],
  receives: [],
  hears: [
    PlannedShape,
    FallbackBegunShape,
    HintSuppliedShape,
    ExecuteShape,
    ParametersComparedShape,
    CancelRecurringShape,
    AgentExitedShape,
    CallDueShape,
    WithdrawActivationsShape,
    DrainShape,
    SettlingRequestedShape,
    SettlingOrderedShape,
  ],
  sends: [],
  emits: [
    RunAgentShape,
    FinishedShape,
    ReadyToExitShape,
    PromisesChangedShape,
    CompareParametersShape,
    BeginCallShape,
    ActivationsWithdrawnShape,
    DropCallShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
