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
import { type ReadyToExit, ReadyToExitShape } from '../cluster/controller.ts'
import {
  type AgentExited,
  AgentExitedShape,
  type CancelRecurring,
  CancelRecurringShape,
  type CompareParameters,
  CompareParametersShape,
  type Drain,
  DrainShape,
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

export interface ExecutorConfig {}

export interface ExecutorState {
  /** The operations that are running. */
  readonly running: SortedMap<Instance, List<Job>>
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
    .with('Drain', () => x => onDrain(x))
    .with('Settles', () => (x, { body }) => onSettlingRequested(x, body as SettlingRequested))
    .with('SettlingOrdered', () => (x, { body }) => onSettlingOrdered(x, body as SettlingOrdered))
    .otherwise(() => ignoring('not handled here'))
}

function onPlanned(x: ExecutorWork, { transition, host }: Planned): void {
  const { state } = x
  state.notices = x.wrote(
    15,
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
  state.notices = x.wrote(16, emptyMap<Job, RecoveryHint>())
}

function onHintSupplied(x: ExecutorWork, { job, notice }: HintSupplied): void {
  const { state } = x
  state.notices = x.wrote(17, put(state.notices, job, notice))
}

/** A comparison of parameters calls no agent, so it does not wait for other operations. */
function onExecute(x: ExecutorWork, { job }: Execute): void {
  const { state } = x
  if (x.asked(18, job.task === taskCompare)) {
    x.emit(CompareParameters$({ kind: 'CompareParameters', job }))
    return
  }
  if (x.asked(19, job.interval > 0)) {
    state.recurring = x.wrote(
      20,
      withJobs(state.recurring, job, toList(union(toSet(jobsOfInstance(state.recurring, job)), setOf<Job>([job])))),
    )
  } else if (x.asked(21, cancelsMonitors(job))) {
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
  if (!x.asked(22, has_(state.running, job))) return x.refuse(22) // the operation is not running
  state.running = x.wrote(23, minus(state.running, job))
  updateAnnouncedRestarts(x, job, ending)
  report(x, job, ending)
  const next = first(jobsOfInstance(state.queue, job))
  matched: {
    if (next !== null) {
      if (x.asked(24, size(jobsOfInstance(state.running, job)) === 0)) {
        state.queue = x.wrote(25, minus(state.queue, next))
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

function onDrain(x: ExecutorWork): void {
  const { state } = x
  state.draining = x.wrote(26, true)
  release(x)
}

function onSettlingRequested(x: ExecutorWork, { job }: SettlingRequested): void {
  const { state } = x
  if (!x.asked(27, announcesRestart(x, job))) return x.refuse(27) // the stop announced no local restart
  promise(x, union(only(state.promised, j => !sameResource(j, job)), setOf<Job>([job])))
}

function onSettlingOrdered(x: ExecutorWork, { job, notice }: SettlingOrdered): void {
  const { state } = x
  // the resource has been started or settled meanwhile
  if (!x.asked(28, has(state.promised, job))) return x.refuse(28)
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
  const { state } = x
  if (x.asked(2, jobsOfInstance(state.running, job).items.some(j => !yieldsTo(j, job)))) {
    state.queue = x.wrote(3, plus(state.queue, job))
  } else {
    state.running = x.wrote(4, plus(state.running, job))
    x.emit(RunAgent$({ kind: 'Run', job, notice: get(state.notices, job) }))
  }
}

/** Passes a result to the controller, and schedules the next run of a recurring operation. */
function report(x: ExecutorWork, job: Job, ending: AgentResult): void {
  const { state } = x
  if (!x.asked(5, job.task !== taskSettle)) return // the result of a settling stop is not recorded
  // it was cancelled meanwhile, and has found no failure
  if (!x.asked(
    6,
    job.interval === 0 || has_(state.recurring, job) || ending.status === statusDone && failed(job, ending),
  )) return
  if (x.asked(7, has_(state.recurring, job))) {
    x.arm(nextRun(job), delay(int(job.interval * 1, '120:51'), '120:30'))
  }
  x.emit(Finished$({ kind: 'Finished', job, ending }))
}

function release(x: ExecutorWork): void {
  const { state } = x
  // it stays
  if (!x.asked(8, state.draining && !state.running.values.some(all => all.items.some(j => j.interval === 0)))) return
  state.draining = x.wrote(9, false)
  x.emit(ReadyToExit$({ kind: 'Released' }))
}

function promise(x: ExecutorWork, stops: SortedSet<Job>): void {
  const { state } = x
  if (x.asked(10, !same(stops, state.promised))) {
    x.emit(PromisesChanged$({ kind: 'PromisesChanged', stops }))
  }
  state.promised = x.wrote(11, stops)
}

/**
 * An announced restart is no longer outstanding once the resource has started, or a later stop has announced none.
 */
function updateAnnouncedRestarts(x: ExecutorWork, job: Job, ending: AgentResult): void {
  const { state } = x
  if (x.asked(
    12,
    job.task === taskStart && !failed(job, ending) || job.task === taskStop && !announcesRestart(x, job),
  )) {
    promise(x, only(state.promised, j => !sameResource(j, job)))
  }
  state.notices = x.wrote(13, dropKeys(state.notices, setOf<Job>([job])))
}

/** Runs a settling stop, which informs the agent that the announced restart will not happen. */
function settle(x: ExecutorWork, stop: Job, notice: RecoveryHint): void {
  const { state } = x
  const job = alter(stop, { task: taskSettle })
  promise(x, without(state.promised, setOf<Job>([stop])))
  state.notices = x.wrote(14, put(state.notices, job, notice))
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
  return has(keysOf(state.notices), job) && valueAt(state.notices, job, '137:66').planned === 'Local'
}

const settings: Settings<ExecutorConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 87, column: 7, text: 'recurring := minus(recurring, job)', field: 'recurring' },
  /* 1 */ { kind: 'assign', file, line: 88, column: 7, text: 'queue := minus(queue, job)', field: 'queue' },
  /* 2 */ { kind: 'if', file, line: 93, column: 8, text: 'exists j in jobsOfInstance(running, job): not yieldsTo(j, job)' },
  /* 3 */ { kind: 'assign', file, line: 94, column: 7, text: 'queue := plus(queue, job)', field: 'queue' },
  /* 4 */ { kind: 'assign', file, line: 96, column: 7, text: 'running := plus(running, job)', field: 'running' },
  /* 5 */ { kind: 'when', file, line: 117, column: 10, text: 'job.task != taskSettle', reason: 'the result of a settling stop is not recorded' },
  /* 6 */ { kind: 'when', file, line: 118, column: 10, text: 'job.interval == 0 or has(recurring, job) or ending.status == statusDone and failed(job, ending)', reason: 'it was cancelled meanwhile, and has found no failure' },
  /* 7 */ { kind: 'if', file, line: 120, column: 8, text: 'has(recurring, job)' },
  /* 8 */ { kind: 'when', file, line: 129, column: 10, text: 'draining and no _, all in running: exists j in all: j.interval == 0', reason: 'it stays' },
  /* 9 */ { kind: 'assign', file, line: 130, column: 5, text: 'draining := false', field: 'draining' },
  /* 10 */ { kind: 'if', file, line: 144, column: 8, text: 'stops != promised' },
  /* 11 */ { kind: 'assign', file, line: 145, column: 5, text: 'promised := stops', field: 'promised' },
  /* 12 */ { kind: 'if', file, line: 154, column: 8, text: 'job.task == taskStart and not failed(job, ending) or job.task == taskStop and not announcesRestart(job)' },
  /* 13 */ { kind: 'assign', file, line: 157, column: 5, text: 'notices := notices - { job }', field: 'notices' },
  /* 14 */ { kind: 'assign', file, line: 164, column: 5, text: 'notices[job] := notice', field: 'notices' },
  /* 15 */ { kind: 'assign', file, line: 53, column: 5, text: 'notices := recoveryHintsOn(transition, host) + { j: n for j, n in notices where has(running, j) or has(queue, j) }', field: 'notices' },
  /* 16 */ { kind: 'assign', file, line: 58, column: 22, text: 'notices := {}', field: 'notices' },
  /* 17 */ { kind: 'assign', file, line: 60, column: 34, text: 'notices[job] := notice', field: 'notices' },
  /* 18 */ { kind: 'if', file, line: 64, column: 8, text: 'job.task == taskCompare' },
  /* 19 */ { kind: 'if', file, line: 68, column: 8, text: 'job.interval > 0' },
  /* 20 */ { kind: 'assign', file, line: 69, column: 7, text: 'recurring := withJobs(recurring, job, toList(toSet(jobsOfInstance(recurring, job)) + { job }))', field: 'recurring' },
  /* 21 */ { kind: 'if', file, line: 70, column: 15, text: 'cancelsMonitors(job)' },
  /* 22 */ { kind: 'when', file, line: 104, column: 10, text: 'has(running, job)', reason: 'the operation is not running' },
  /* 23 */ { kind: 'assign', file, line: 105, column: 5, text: 'running := minus(running, job)', field: 'running' },
  /* 24 */ { kind: 'where', file, line: 108, column: 60, text: 'jobsOfInstance(running, job) == []' },
  /* 25 */ { kind: 'assign', file, line: 109, column: 7, text: 'queue := minus(queue, next)', field: 'queue' },
  /* 26 */ { kind: 'assign', file, line: 125, column: 5, text: 'draining := true', field: 'draining' },
  /* 27 */ { kind: 'when', file, line: 140, column: 10, text: 'announcesRestart(job)', reason: 'the stop announced no local restart' },
  /* 28 */ { kind: 'when', file, line: 148, column: 10, text: 'job in promised', reason: 'the resource has been started or settled meanwhile' },
]

const rules: Rules<ExecutorConfig, ExecutorState> = {
  state: [
    { name: 'running', shape: { kind: 'map', key: InstanceShape, of: { kind: 'list', of: JobShape } }, durable: false },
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
    | Drain
    | SettlingRequested
    | SettlingOrdered,
  emits: RunAgent | Finished | ReadyToExit | PromisesChanged | CompareParameters,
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
    DrainShape,
    SettlingRequestedShape,
    SettlingOrderedShape,
  ],
  sends: [],
  emits: [RunAgentShape, FinishedShape, ReadyToExitShape, PromisesChangedShape, CompareParametersShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
