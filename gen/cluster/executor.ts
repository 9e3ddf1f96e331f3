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
import { codeAfterFailedOrphan, hasOrphanFailed, interruptsMonitors, isWithdrawable } from '../cluster/agent-order.ts'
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
  type ForgetOrphan,
  ForgetOrphanShape,
  type OrphanEnded,
  OrphanEndedShape,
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
  isProbe,
  sameResource,
} from '../cluster/outcomes.ts'
import { type RecoveryHint, RecoveryHintShape, recoveryHintsOn, settlingStopsDue } from '../cluster/recovery.ts'
import { $hashes } from '../hashes.ts'
import { roleShownBy, statusDone, taskCompare, taskDemote, taskSettle, taskStart, taskStop } from '../policy/ocf.ts'
import { promoted, unknown_ } from '../policy/state.ts'

/**
 * The local executor, in the role of pacemaker-execd. It serialises the operations of each resource, repeats recurring monitors, and
 * runs settling stops: repeated stops that inform an agent of an abandoned restart (see `cluster/recovery`). It sends no messages.
 *
 * The controller emits `Execute`. The executor queues the operation if its resource is busy, and then asks the runtime to run the
 * agent (`RunAgent`). The result (`AgentExited`) goes back to the controller as `Finished`.
 *
 * The runtime may delay a call. A start or promotion therefore asks again (`CallDue`), and can be withdrawn until then. A stop or
 * demotion of its instance withdraws it too.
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
const ForgetOrphan$ = maker<ForgetOrphan>('kind', 'instance')
const BeginCall$ = maker<BeginCall>('kind', 'job')
const RunAgent$ = maker<RunAgent>('kind', 'job', 'notice')
const ActivationsWithdrawn$ = maker<ActivationsWithdrawn>('kind', 'jobs')
const DropCall$ = maker<DropCall>('kind', 'job')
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
  /** Whether the runtime sends `CallDue`, as every daemon does. The agents of most models send it at once. */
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
  /**
   * The instances whose last action failed under an earlier daemon, with its task until a probe has reported that.
   */
  readonly failedOrphans: SortedMap<Instance, string | null>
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
    failedOrphans: emptyMap<Instance, string | null>(),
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
    failedOrphans: state.failedOrphans,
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
    .with('OrphanEnded', () => (x, { body }) => onOrphanEnded(x, body as OrphanEnded))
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
    28,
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
  state.notices = x.wrote(29, emptyMap<Job, RecoveryHint>())
}

function onHintSupplied(x: ExecutorWork, { job, notice }: HintSupplied): void {
  const { state } = x
  state.notices = x.wrote(30, put(state.notices, job, notice))
}

/** A comparison of parameters calls no agent, so it does not wait for other operations. */
function onExecute(x: ExecutorWork, { job }: Execute): void {
  const { state } = x
  if (x.asked(31, job.task === taskCompare)) {
    x.emit(CompareParameters$({ kind: 'CompareParameters', job }))
    return
  }
  if (x.asked(32, job.interval > 0)) {
    state.recurring = x.wrote(
      33,
      withJobs(state.recurring, job, toList(union(toSet(jobsOfInstance(state.recurring, job)), setOf<Job>([job])))),
    )
  } else if (x.asked(34, cancelsMonitors(job))) {
    cancelRecurring(x, jobsOfInstance(state.recurring, job))
    if (x.asked(35, interruptsMonitors(job.task))) {
      withdraw(x, setOf<Instance>([instanceOfJob(job)]))
    }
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
  if (!x.asked(36, has_(state.running, job))) return x.refuse(36) // the operation is not running
  updateAnnouncedRestarts(x, job, ending)
  const result = afterOrphan(x, job, ending)
  report(x, job, result)
  endCall(x, job)
}

function onOrphanEnded(x: ExecutorWork, { instance, task, exitCode }: OrphanEnded): void {
  const { state } = x
  if (x.asked(37, hasOrphanFailed(task, exitCode))) {
    state.failedOrphans = x.wrote(38, put(state.failedOrphans, instance, task))
  } else if (x.asked(39, !has(state.failedOrphans, instance))) {
    x.emit(ForgetOrphan$({ kind: 'ForgetOrphan', instance }))
  }
}

function onCallDue(x: ExecutorWork, { job }: CallDue): void {
  const { state } = x
  if (!x.asked(40, has_(state.running, job))) return x.refuse(40) // the call has been withdrawn
  state.unbegun = x.wrote(41, without(state.unbegun, setOf<Job>([job])))
  x.emit(BeginCall$({ kind: 'BeginCall', job }))
}

function onWithdrawActivations(x: ExecutorWork, { instances }: WithdrawActivations): void {
  withdraw(x, instances)
}

function onDrain(x: ExecutorWork): void {
  const { state } = x
  state.draining = x.wrote(42, true)
  release(x)
}

function onSettlingRequested(x: ExecutorWork, { job }: SettlingRequested): void {
  const { state } = x
  if (!x.asked(43, announcesRestart(x, job))) return x.refuse(43) // the stop announced no local restart
  promise(x, union(only(state.promised, j => !sameResource(j, job)), setOf<Job>([job])))
}

function onSettlingOrdered(x: ExecutorWork, { job, notice }: SettlingOrdered): void {
  const { state } = x
  // the resource has been started or settled meanwhile
  if (!x.asked(44, has(state.promised, job))) return x.refuse(44)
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

/**
 * Lets the first probe after a failed orphan fail. The record stays until the next action, or until the probe of a cleanup.
 */
function afterOrphan(x: ExecutorWork, job: Job, ending: AgentResult): AgentResult {
  const { state } = x
  const instance = instanceOfJob(job)
  if (x.asked(7, !has(state.failedOrphans, instance) || !cancelsMonitors(job))) {
    return ending
  }
  const task = valueAt(state.failedOrphans, instance, '139:8')
  matched: {
    if (task !== null) {
      if (x.asked(8, isProbe(job) && job.class !== 'stonith')) {
        state.failedOrphans = x.wrote(9, put(state.failedOrphans, instance, null))
        const role = roleShownBy(ending.code)
        if (x.asked(10, ending.status !== statusDone || role === unknown_)) {
          return ending
        }
        return alter(ending, {
          code: codeAfterFailedOrphan(task, role === promoted),
          reason: 'an action from before the restart of the daemon has not succeeded',
        })
        break matched
      }
    }
    {
      break matched
    }
  }
  state.failedOrphans = x.wrote(11, dropKeys(state.failedOrphans, setOf<Instance>([instance])))
  x.emit(ForgetOrphan$({ kind: 'ForgetOrphan', instance }))
  return ending
}

function withdraw(x: ExecutorWork, instances: SortedSet<Instance>): void {
  const { state } = x
  const dropped = only(state.unbegun, job => has(instances, instanceOfJob(job)))
  let queued: SortedSet<Job> = emptySet<Job>()
  for (const jobs of keepKeys(state.queue, instances).values) {
    queued = union(queued, setOf<Job>(jobs.items.filter(job2 => isWithdrawable(job2.task))))
  }
  for (const job3 of queued.items) {
    state.queue = x.wrote(12, minus(state.queue, job3))
  }
  if (x.asked(13, size(union(queued, dropped)) !== 0)) {
    x.emit(ActivationsWithdrawn$({ kind: 'ActivationsWithdrawn', jobs: union(queued, dropped) }))
  }
  for (const job4 of dropped.items) {
    x.emit(DropCall$({ kind: 'DropCall', job: job4 }))
    endCall(x, job4)
  }
}

function endCall(x: ExecutorWork, job: Job): void {
  const { state } = x
  state.running = x.wrote(14, minus(state.running, job))
  state.unbegun = x.wrote(15, without(state.unbegun, setOf<Job>([job])))
  const next = first(jobsOfInstance(state.queue, job))
  matched: {
    if (next !== null) {
      if (x.asked(16, size(jobsOfInstance(state.running, job)) === 0)) {
        state.queue = x.wrote(17, minus(state.queue, next))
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
  if (!x.asked(18, job.task !== taskSettle)) return // the result of a settling stop is not recorded
  // it was cancelled meanwhile, and has found no failure
  if (!x.asked(
    19,
    job.interval === 0 || has_(state.recurring, job) || ending.status === statusDone && failed(job, ending),
  )) return
  if (x.asked(20, has_(state.recurring, job))) {
    x.arm(nextRun(job), delay(int(job.interval * 1, '189:51'), '189:30'))
  }
  x.emit(Finished$({ kind: 'Finished', job, ending }))
}

function release(x: ExecutorWork): void {
  const { state } = x
  // it stays
  if (!x.asked(21, state.draining && !state.running.values.some(all => all.items.some(j => j.interval === 0)))) return
  state.draining = x.wrote(22, false)
  x.emit(ReadyToExit$({ kind: 'Released' }))
}

function promise(x: ExecutorWork, stops: SortedSet<Job>): void {
  const { state } = x
  if (x.asked(23, !same(stops, state.promised))) {
    x.emit(PromisesChanged$({ kind: 'PromisesChanged', stops }))
  }
  state.promised = x.wrote(24, stops)
}

/**
 * An announced restart is no longer outstanding once the resource has started, or a later stop has announced none.
 */
function updateAnnouncedRestarts(x: ExecutorWork, job: Job, ending: AgentResult): void {
  const { state } = x
  if (x.asked(
    25,
    job.task === taskStart && !failed(job, ending) || job.task === taskStop && !announcesRestart(x, job),
  )) {
    promise(x, only(state.promised, j => !sameResource(j, job)))
  }
  state.notices = x.wrote(26, dropKeys(state.notices, setOf<Job>([job])))
}

/** Runs a settling stop, which informs the agent that the announced restart will not happen. */
function settle(x: ExecutorWork, stop: Job, notice: RecoveryHint): void {
  const { state } = x
  const job = alter(stop, { task: taskSettle })
  promise(x, without(state.promised, setOf<Job>([stop])))
  state.notices = x.wrote(27, put(state.notices, job, notice))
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
  return has(keysOf(state.notices), job) && valueAt(state.notices, job, '206:66').planned === 'Local'
}

const settings: Settings<ExecutorConfig> = {
  fields: [
    { name: 'callsWait', shape: { kind: 'bool' }, optional: true, deployed: true },
  ],
  defaults: {
    callsWait: () => true,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 102, column: 7, text: 'recurring := minus(recurring, job)', field: 'recurring' },
  /* 1 */ { kind: 'assign', file, line: 103, column: 7, text: 'queue := minus(queue, job)', field: 'queue' },
  /* 2 */ { kind: 'if', file, line: 108, column: 8, text: 'exists j in jobsOfInstance(running, job): not yieldsTo(j, job)' },
  /* 3 */ { kind: 'assign', file, line: 109, column: 7, text: 'queue := plus(queue, job)', field: 'queue' },
  /* 4 */ { kind: 'assign', file, line: 111, column: 7, text: 'running := plus(running, job)', field: 'running' },
  /* 5 */ { kind: 'if', file, line: 112, column: 10, text: 'config.callsWait and isWithdrawable(job.task)' },
  /* 6 */ { kind: 'assign', file, line: 112, column: 58, text: 'unbegun := unbegun + { job }', field: 'unbegun' },
  /* 7 */ { kind: 'if', file, line: 138, column: 8, text: 'instance not in failedOrphans or not cancelsMonitors(job)' },
  /* 8 */ { kind: 'where', file, line: 139, column: 50, text: 'isProbe(job) and job.class != "stonith"' },
  /* 9 */ { kind: 'assign', file, line: 140, column: 7, text: 'failedOrphans[instance] := None', field: 'failedOrphans' },
  /* 10 */ { kind: 'if', file, line: 142, column: 10, text: 'ending.status != statusDone or role == unknown' },
  /* 11 */ { kind: 'assign', file, line: 148, column: 5, text: 'failedOrphans := failedOrphans - { instance }', field: 'failedOrphans' },
  /* 12 */ { kind: 'assign', file, line: 166, column: 25, text: 'queue := minus(queue, job)', field: 'queue' },
  /* 13 */ { kind: 'if', file, line: 167, column: 8, text: 'queued + dropped != {}' },
  /* 14 */ { kind: 'assign', file, line: 175, column: 5, text: 'running := minus(running, job)', field: 'running' },
  /* 15 */ { kind: 'assign', file, line: 176, column: 5, text: 'unbegun := unbegun - { job }', field: 'unbegun' },
  /* 16 */ { kind: 'where', file, line: 177, column: 60, text: 'jobsOfInstance(running, job) == []' },
  /* 17 */ { kind: 'assign', file, line: 178, column: 7, text: 'queue := minus(queue, next)', field: 'queue' },
  /* 18 */ { kind: 'when', file, line: 186, column: 10, text: 'job.task != taskSettle', reason: 'the result of a settling stop is not recorded' },
  /* 19 */ { kind: 'when', file, line: 187, column: 10, text: 'job.interval == 0 or has(recurring, job) or ending.status == statusDone and failed(job, ending)', reason: 'it was cancelled meanwhile, and has found no failure' },
  /* 20 */ { kind: 'if', file, line: 189, column: 8, text: 'has(recurring, job)' },
  /* 21 */ { kind: 'when', file, line: 198, column: 10, text: 'draining and no _, all in running: exists j in all: j.interval == 0', reason: 'it stays' },
  /* 22 */ { kind: 'assign', file, line: 199, column: 5, text: 'draining := false', field: 'draining' },
  /* 23 */ { kind: 'if', file, line: 213, column: 8, text: 'stops != promised' },
  /* 24 */ { kind: 'assign', file, line: 214, column: 5, text: 'promised := stops', field: 'promised' },
  /* 25 */ { kind: 'if', file, line: 223, column: 8, text: 'job.task == taskStart and not failed(job, ending) or job.task == taskStop and not announcesRestart(job)' },
  /* 26 */ { kind: 'assign', file, line: 226, column: 5, text: 'notices := notices - { job }', field: 'notices' },
  /* 27 */ { kind: 'assign', file, line: 233, column: 5, text: 'notices[job] := notice', field: 'notices' },
  /* 28 */ { kind: 'assign', file, line: 67, column: 5, text: 'notices := recoveryHintsOn(transition, host) + { j: n for j, n in notices where has(running, j) or has(queue, j) }', field: 'notices' },
  /* 29 */ { kind: 'assign', file, line: 72, column: 22, text: 'notices := {}', field: 'notices' },
  /* 30 */ { kind: 'assign', file, line: 74, column: 34, text: 'notices[job] := notice', field: 'notices' },
  /* 31 */ { kind: 'if', file, line: 78, column: 8, text: 'job.task == taskCompare' },
  /* 32 */ { kind: 'if', file, line: 82, column: 8, text: 'job.interval > 0' },
  /* 33 */ { kind: 'assign', file, line: 83, column: 7, text: 'recurring := withJobs(recurring, job, toList(toSet(jobsOfInstance(recurring, job)) + { job }))', field: 'recurring' },
  /* 34 */ { kind: 'if', file, line: 84, column: 15, text: 'cancelsMonitors(job)' },
  /* 35 */ { kind: 'if', file, line: 86, column: 10, text: 'interruptsMonitors(job.task)' },
  /* 36 */ { kind: 'when', file, line: 120, column: 10, text: 'has(running, job)', reason: 'the operation is not running' },
  /* 37 */ { kind: 'if', file, line: 128, column: 8, text: 'hasOrphanFailed(task, exitCode)' },
  /* 38 */ { kind: 'assign', file, line: 129, column: 7, text: 'failedOrphans[instance] := Some(task)', field: 'failedOrphans' },
  /* 39 */ { kind: 'if', file, line: 130, column: 15, text: 'instance not in failedOrphans' },
  /* 40 */ { kind: 'when', file, line: 154, column: 10, text: 'has(running, job)', reason: 'the call has been withdrawn' },
  /* 41 */ { kind: 'assign', file, line: 155, column: 5, text: 'unbegun := unbegun - { job }', field: 'unbegun' },
  /* 42 */ { kind: 'assign', file, line: 194, column: 5, text: 'draining := true', field: 'draining' },
  /* 43 */ { kind: 'when', file, line: 209, column: 10, text: 'announcesRestart(job)', reason: 'the stop announced no local restart' },
  /* 44 */ { kind: 'when', file, line: 217, column: 10, text: 'job in promised', reason: 'the resource has been started or settled meanwhile' },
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
    {
      name: 'failedOrphans',
      shape: { kind: 'map', key: InstanceShape, of: { kind: 'option', of: { kind: 'text' } } },
      durable: false,
    },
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
    | OrphanEnded
    | CallDue
    | WithdrawActivations
    | Drain
    | SettlingRequested
    | SettlingOrdered,
  emits: RunAgent
    | ForgetOrphan
    | ActivationsWithdrawn
    | DropCall
    | Finished
    | ReadyToExit
    | PromisesChanged
    | CompareParameters
    | BeginCall,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Executor',
  module: 'cluster/executor',
  hash: $hashes['cluster/executor.Executor'],
  imports: '02326ae7ec59299f',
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
    OrphanEndedShape,
    CallDueShape,
    WithdrawActivationsShape,
    DrainShape,
    SettlingRequestedShape,
    SettlingOrderedShape,
  ],
  sends: [],
  emits: [
    RunAgentShape,
    ForgetOrphanShape,
    ActivationsWithdrawnShape,
    DropCallShape,
    FinishedShape,
    ReadyToExitShape,
    PromisesChangedShape,
    CompareParametersShape,
    BeginCallShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
