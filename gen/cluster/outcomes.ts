// Written by `npm run gen` from spec/cluster/outcomes.mu. Do not edit.

import {
  alter,
  among,
  append,
  concat,
  drop,
  first,
  given,
  has,
  includes,
  indices,
  keysOf,
  last,
  size,
  sortBy,
  take,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet, compare, maker, mapOf, setOf } from '../../src/core/value.ts'
import { interruptsMonitors } from '../cluster/agent-order.ts'
import {
  type Change,
  type Cib,
  type Failures,
  FailuresShape,
  type History,
  HistoryShape,
  type NodeEntry,
  type Outcome,
} from '../policy/cib.ts'
import { infinity, plus } from '../policy/scores.ts'
import { type Key, KeyShape } from '../policy/state.ts'
import { type Block, BlockShape, type Rule, type Value } from '../policy/values.ts'

/**
 * A node's operation history and fail counts, in the form of Pacemaker's status section, and the functions that update them.
 *
 * The `History` of a resource on a node holds, oldest first:
 *
 * - its last action: the latest completed probe, start, stop, promotion, demotion or half of a migration;
 * - its last failure, which is a copy of the failed operation with `isLastFailure` set;
 * - the latest result of each recurring monitor, for exactly as long as the executor repeats that monitor;
 * - the operations in flight, as pending entries.
 *
 * It also names the agent that the resource was started with. The parameters of that start may be secret, so they stay with the
 * node's executor, and `changedSinceStart` holds the result of comparing them with the CIB (see `cluster/reload`). A failure, monitor
 * or pending entry has `parameters: Restarting` if the resource's definition has changed since that operation began. A failed start or
 * monitor has `Unrecorded` until its own parameters have been compared, since the change may have been taken back.
 *
 * The numbers are Pacemaker's. Execution status -2 is unknown, -1 pending, 0 done, 1 cancelled and 7 not installed. Exit code 0 is success, 5 not
 * installed, 7 not running, 8 running promoted, and 190 and 191 are the degraded forms of 0 and 8.
 */

const file = 'spec/cluster/outcomes.mu'
const { div, int, itemAt, max, range, replaceAt, round, sum } = partialOps(file)

/**
 * A resource operation. Three tasks call no agent: `compare` compares parameters, `asyncmon` is a failure that an operator reports, and
 * `expect` prepares the target of a migration (see `cluster/migration`).
 * `number` is the instance of a unique clone, `task` is the agent's action, and `interval` and `timeout` are in
 * milliseconds. `expected` is the expected exit code. `notifies` distinguishes one notification from another.
 * (spec/cluster/outcomes.mu:28)
 */
export type Job = Rec & {
  readonly name: string
  readonly number: number | null
  readonly class: string
  readonly provider: string
  readonly type: string
  readonly task: string
  readonly interval: number
  readonly timeout: number
  readonly expected: number
  readonly notifies: Key | null
}

/** A resource, or one instance of a unique clone. (spec/cluster/outcomes.mu:42) */
export type Instance = Rec & { readonly name: string; readonly number: number | null }

/**
 * The result of an operation: its execution status, exit code and time in seconds. `reason` is the agent's exit reason after a
 * failure. (spec/cluster/outcomes.mu:46)
 */
export type Ending = Rec & {
  readonly status: number
  readonly code: number
  readonly at: number
  readonly reason: string
}

/**
 * One node's section of the status: transient attributes, fail counts, and resource histories sorted by name. It is held only in
 * memory. (spec/cluster/outcomes.mu:50)
 */
export type Own = Rec & {
  readonly transient: List<Block>
  readonly failures: List<Failures>
  readonly histories: List<History>
}

export const JobShape: RecordShape = {
  kind: 'record',
  name: 'Job',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'number', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'class', shape: { kind: 'text' } },
    { name: 'provider', shape: { kind: 'text' } },
    { name: 'type', shape: { kind: 'text' } },
    { name: 'task', shape: { kind: 'text' } },
    { name: 'interval', shape: { kind: 'int' } },
    { name: 'timeout', shape: { kind: 'int' } },
    { name: 'expected', shape: { kind: 'int' } },
    { name: 'notifies', shape: { kind: 'option', of: KeyShape } },
  ],
}

export const InstanceShape: RecordShape = {
  kind: 'record',
  name: 'Instance',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'number', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

export const EndingShape: RecordShape = {
  kind: 'record',
  name: 'Ending',
  tag: false,
  fields: [
    { name: 'status', shape: { kind: 'int' } },
    { name: 'code', shape: { kind: 'int' } },
    { name: 'at', shape: { kind: 'int' } },
    { name: 'reason', shape: { kind: 'text' } },
  ],
}

export const OwnShape: RecordShape = {
  kind: 'record',
  name: 'Own',
  tag: false,
  fields: [
    { name: 'transient', shape: { kind: 'list', of: BlockShape } },
    { name: 'failures', shape: { kind: 'list', of: FailuresShape } },
    { name: 'histories', shape: { kind: 'list', of: HistoryShape } },
  ],
}

const Own$ = maker<Own>('transient', 'failures', 'histories')
const Value$ = maker<Value>('text', 'truth', 'score', 'ms', 'number', 'thousandths')
const Outcome$ = maker<Outcome>(
  'task',
  'interval',
  'status',
  'code',
  'expected',
  'call',
  'changed',
  'latest',
  'source',
  'target',
  'parameters',
)
const History$ = maker<History>(
  'name',
  'number',
  'class',
  'provider',
  'type',
  'outcomes',
  'changedSinceStart',
  'cleanedUp',
)
const Failures$ = maker<Failures>('name', 'number', 'count', 'last', 'task', 'interval', 'reason')
const Known$ = maker<Rule>('kind', 'holds')
const Block$ = maker<Block>('rule', 'values')
const Job$ = maker<Job>(
  'name',
  'number',
  'class',
  'provider',
  'type',
  'task',
  'interval',
  'timeout',
  'expected',
  'notifies',
)

export const emptyHistory: Own = Own$({
  transient: List.of<Block>(),
  failures: List.of<Failures>(),
  histories: List.of<History>(),
})

/** The exit codes of `compare`. */
export const comparisons: List<Change> = List.of<Change>('Same', 'Restarting', 'Reloadable')

export const valueOne: Value = Value$({ text: '1', truth: true, score: 1, ms: 1000, number: 1, thousandths: 1000 })

/** spec/cluster/outcomes.mu:53 */
export function nodeHistoryOf(node: NodeEntry): Own {
  return Own$({
    transient: node.transient,
    failures: node.failures,
    histories: given(node.peer, it => it !== null ? it.histories : List.of<History>()),
  })
}

/** spec/cluster/outcomes.mu:63 */
export function sameResource(one: Job, other: Job): boolean {
  return one.name === other.name && one.number === other.number
}

/** spec/cluster/outcomes.mu:65 */
export function isProbe(job: Job): boolean {
  return job.task === 'monitor' && job.interval === 0
}

/** Whether the CIB has the job's resource, with the same agent. (spec/cluster/outcomes.mu:68) */
export function isConfigured(job: Job, cib: Cib): boolean {
  return cib.resources.items.some(
    r => r.name === job.name && r.class === job.class && r.provider === job.provider && r.type === job.type
  )
}

/**
 * Whether a result is a failure. A probe does not fail by finding the resource running, promoted or stopped, and a degraded result
 * counts as its healthy form. (spec/cluster/outcomes.mu:74)
 */
export function failed(job: Job, ending: Ending): boolean {
  return isFailure(job.task, job.interval, job.expected, ending.status, ending.code)
}

/** spec/cluster/outcomes.mu:76 */
export function isFailure(task: string, interval: number, expected: number, status: number, given2: number): boolean {
  const code: number = given2 === 190 ? 0 : given2 === 191 ? 8 : given2
  const answered = task === 'monitor' && interval === 0 && (code === 0 || code === 7 || code === 8)
  return status !== 0 || code !== expected && !answered
}

/**
 * The comparison with the parameters of the last failure, rather than with those of the start. Its expected exit code marks it.
 * (spec/cluster/outcomes.mu:86)
 */
export function failureComparisonFor(h: History): Job {
  return alter(jobFor(h, 'compare', 0), { expected: 1 })
}

/** spec/cluster/outcomes.mu:87 */
export function comparesFailure(job: Job): boolean {
  return job.task === 'compare' && job.expected === 1
}

/** spec/cluster/outcomes.mu:88 */
export function awaitsComparison(o: Outcome): boolean {
  return o.latest && o.parameters === 'Unrecorded'
}

/**
 * A probe that tries the configured parameters, and those of the start only if the former do not find the resource. Its expected exit
 * code marks it. (spec/cluster/outcomes.mu:92)
 */
export function adoptingProbeFor(h: History, timeout: number): Job {
  return alter(jobFor(h, 'monitor', timeout), { expected: 0 })
}

/** spec/cluster/outcomes.mu:93 */
export function isAdoptingProbe(job: Job): boolean {
  return isProbe(job) && job.expected === 0
}

/** spec/cluster/outcomes.mu:95 */
export function outcome(job: Job, status: number, code: number, at2: number, latest: boolean): Outcome {
  return Outcome$({
    task: job.task,
    interval: job.interval,
    status,
    code,
    expected: isProbe(job) ? 7 : job.expected,
    call: 0,
    changed: at2,
    latest,
    source: null,
    target: null,
    parameters: 'Same',
  })
}

/**
 * Whether a task is an action in the sense above, if it is not recurring. The others leave the role as it is.
 * (spec/cluster/outcomes.mu:111)
 */
export function isAction(task: string): boolean {
  return !among<string>(task, 'notify', 'reload-agent', 'compare', 'asyncmon', 'expect')
}

/** spec/cluster/outcomes.mu:112 */
export function isActionEntry(o: Outcome): boolean {
  return o.interval === 0 && !o.latest && isAction(o.task)
}

/** spec/cluster/outcomes.mu:113 */
export function isMonitorEntry(o: Outcome): boolean {
  return o.interval > 0 && !o.latest
}

/** spec/cluster/outcomes.mu:115 */
export function lastAction(entries: List<Outcome>): Outcome | null {
  return last(new List<Outcome>(entries.items.filter(o => isActionEntry(o) && o.status !== -1)))
}

/**
 * Whether an entry is the pending one of this operation, or the latest result of this monitor.
 * (spec/cluster/outcomes.mu:119)
 */
export function tracks(o: Outcome, job: Job): boolean {
  return o.task === job.task && o.interval === job.interval && (o.status === -1 || isMonitorEntry(o))
}

/** Whether an entry shows a failure, as `failed` does for a result. (spec/cluster/outcomes.mu:123) */
export function showsFailure(o: Outcome): boolean {
  return !among<number>(o.status, -2, -1, 1) && isFailure(o.task, o.interval, o.expected, o.status, o.code)
}

/** Sorts histories that were read from a file. (spec/cluster/outcomes.mu:127) */
export function sorted(own: Own): Own {
  return alter(own, { histories: new List<History>(sortBy(own.histories.items, h => [h.name])) })
}

/**
 * The index after the last history whose name is at most `name`, by binary search.
 * (spec/cluster/outcomes.mu:130)
 */
export function upperBoundOf(histories: List<History>, name2: string): number {
  let low: number = 0
  let high: number = size(histories)
  for (let turn = 0; low < high; turn++) {
    round(turn, 64, '133:3')
    const middle = div(int(low + high, '134:19'), 2, '134:18')
    if (compare(itemAt(histories, middle, '135:8').name, name2) <= 0) {
      low = int(middle + 1, '135:48')
    } else {
      high = middle
    }
  }
  return low
}

/**
 * The index of the job's history, or -1. `behind` is the result of `upperBoundOf` for its name.
 * (spec/cluster/outcomes.mu:141)
 */
export function historyIndexOf(histories: List<History>, job: Job, behind: number): number {
  let at2: number = int(behind - 1, '142:12')
  const limit = behind
  for (let turn = 0; at2 >= 0 && itemAt(histories, at2, '143:21').name === job.name; turn++) {
    round(turn, limit, '143:3')
    if (itemAt(histories, at2, '144:8').number === job.number) {
      return at2
    }
    at2 = int(at2 - 1, '145:11')
  }
  return -1
}

/** The job's history, which is empty if there is none. (spec/cluster/outcomes.mu:151) */
export function historyOf(own: Own, job: Job): History {
  const at2 = historyIndexOf(own.histories, job, upperBoundOf(own.histories, job.name))
  return at2 < 0
    ? History$({
        name: job.name,
        number: job.number,
        class: job.class,
        provider: job.provider,
        type: job.type,
        outcomes: List.of<Outcome>(),
        changedSinceStart: null,
        cleanedUp: false,
      })
    : itemAt(own.histories, at2, '163:10')
}

/** spec/cluster/outcomes.mu:165 */
export function outcomesOf(own: Own, job: Job): List<Outcome> {
  return historyOf(own, job).outcomes
}

/**
 * Replaces the job's history. Among the instances of a resource, the most recently written comes last.
 * (spec/cluster/outcomes.mu:168)
 */
export function withHistory(own: Own, job: Job, now: History): Own {
  let histories: List<History> = own.histories
  const behind = upperBoundOf(histories, job.name)
  const at2 = historyIndexOf(histories, job, behind)
  if (at2 < 0) {
    return alter(own, { histories: concat(append(take(histories, behind), now), drop(histories, behind)) })
  }
  for (const i of range(int(at2 + 1, '175:13'), int(behind - 1, '175:23'), '175:12').items) {
    const key = int(i - 1, '175:47')
    histories = replaceAt(histories, key, itemAt(histories, i, '175:57'), '175:37')
  }
  const key2 = int(behind - 1, '176:13')
  histories = replaceAt(histories, key2, now, '176:3')
  return alter(own, { histories })
}

/** spec/cluster/outcomes.mu:179 */
export function withOutcomes(own: Own, job: Job, outcomes: List<Outcome>): Own {
  return withHistory(own, job, alter(historyOf(own, job), { outcomes }))
}

/** From now on the history is about the agent and parameters of this job. (spec/cluster/outcomes.mu:183) */
export function asDefinedBy(history: History, job: Job): History {
  return alter(history, { class: job.class, provider: job.provider, type: job.type, changedSinceStart: null })
}

/**
 * Each action cancels the recurring monitors of its resource, in the history and in the executor alike.
 * (spec/cluster/outcomes.mu:189)
 */
export function cancelsMonitors(job: Job): boolean {
  return job.interval === 0 && isAction(job.task)
}

/** Whether an operation appears in the history at all. (spec/cluster/outcomes.mu:192) */
export function isRecorded(job: Job): boolean {
  return !among<string>(job.task, 'notify', 'expect')
}

/** Records an operation as pending. (spec/cluster/outcomes.mu:195) */
export function withPendingOperation(own: Own, job: Job): Own {
  if (!isRecorded(job)) {
    return own
  }
  let history: History = historyOf(own, job)
  if (among<string>(job.task, 'start', 'migrate_from') || !mayRun(history.outcomes)) {
    history = asDefinedBy(history, job)
  }
  const kept = new List<Outcome>(
    history.outcomes.items.filter(
      o => !tracks(o, job) && !(cancelsMonitors(job) && (isMonitorEntry(o) || isActionEntry(o) && o.status === -1))
    ),
  )
  return withHistory(own, job, alter(history, { outcomes: append(kept, outcome(job, -1, -1, 0, false)) }))
}

/**
 * Whether the result of a recurring monitor must be recorded: it differs from the one before. A monitor that keeps failing in the same
 * way therefore counts as one failure, and its recovery is reported. (spec/cluster/outcomes.mu:212)
 */
export function mustRecord(own: Own, job: Job, ending: Ending): boolean {
  return outcomesOf(own, job).items.some(
    o => tracks(o, job) && o.status !== 1 && (o.status !== ending.status || o.code !== ending.code) ||
      o.status === -1 && interruptsMonitors(o.task) && isNewFailure(own, job, ending)
  )
}

/**
 * Whether a result is the first failure of this monitor since the last action. It counts even if the monitor has been cancelled for a stop
 * or demotion, because the monitor may have caused that action itself, by deleting a promotion score just before it exits.
 * (spec/cluster/outcomes.mu:219)
 */
export function isNewFailure(own: Own, job: Job, ending: Ending): boolean {
  const all = outcomesOf(own, job)
  const since = drop(
    all,
    max(
      concat(
        List.of<number>(0),
        new List<number>(
          indices(all).items.filter(
            i => isActionEntry(itemAt(all, i, '221:80')) && itemAt(all, i, '221:92').status !== -1
          ),
        ),
      ),
      '221:25',
    ),
  )
  return failed(job, ending) && !since.items.some(o => isOfMonitor(o, job) && showsFailure(o))
}

/**
 * Records a result. `fatal` is `start-failure-is-fatal`: a failed start then sets the fail count to infinity, as a failed stop always
 * does. (spec/cluster/outcomes.mu:227)
 */
export function withAgentResult(own: Own, job: Job, ending: Ending, fatal: boolean): Own {
  let history: History = historyOf(own, job)
  const begun = first(new List<Outcome>(history.outcomes.items.filter(o => tracks(o, job))))
  const overtaken = begun === null &&
    cancelsMonitors(job) &&
    history.outcomes.items.some(o2 => isActionEntry(o2) && o2.status === -1)
  if (!isRecorded(job) || overtaken) {
    return own
  }
  history = alter(history, { outcomes: new List<Outcome>(history.outcomes.items.filter(o3 => !tracks(o3, job))) })
  const result = completing(begun, outcome(job, ending.status, ending.code, ending.at, false))
  if (comparesFailure(job)) {
    return begun === null ? own : withHistory(own, job, withFailureCompared(history, result))
  }
  if (among<string>(job.task, 'compare', 'reload-agent')) {
    return begun === null ? own : withHistory(own, job, withParametersSettled(history, result))
  }
  if (isProbe(job) && provesNothing(history, result)) {
    return alter(own, {
      histories: new List<History>(own.histories.items.filter(h => h.name !== job.name || h.number !== job.number)),
    })
  }
  if (failed(job, ending)) {
    history = alter(history, {
      outcomes: append(
        new List<Outcome>(history.outcomes.items.filter(o4 => !o4.latest)),
        alter(result, { latest: true }),
      ),
    })
    history = alter(history, { cleanedUp: false })
  }
  if (cancelsMonitors(job)) {
    history = recordAction(history, job, result)
  } else {
    matched: {
      if (begun !== null) {
        if (job.interval > 0) {
          history = alter(history, { outcomes: append(history.outcomes, begun.status === 1 ? begun : result) })
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  if (size(history.outcomes) === 0) {
    return own
  }
  const now = withHistory(own, job, history)
  return failed(job, ending)
    ? withFailureCounted(now, job, ending, job.task === 'stop' || job.task === 'start' && fatal)
    : now
}

/**
 * Makes a result the last action. An active resource keeps its agent and parameters until it has stopped.
 * (spec/cluster/outcomes.mu:267)
 */
export function recordAction(history: History, job: Job, result: Outcome): History {
  let history2: History = history
  const forgetsFailure = job.task === 'demote' && hasRecovered(history2.outcomes)
  const others = new List<Outcome>(
    history2.outcomes.items.filter(
      o => !isActionEntry(o) && (o.status === -1 || !isMonitorEntry(o)) && !(o.latest && forgetsFailure)
    ),
  )
  history2 = alter(history2, { outcomes: append(others, alter(result, { parameters: 'Same' })) })
  history2 = alter(history2, { cleanedUp: false })
  if (!mayRun(history2.outcomes)) {
    history2 = asDefinedBy(history2, job)
  }
  if (isAdoptingProbe(job) && history2.changedSinceStart !== null) {
    history2 = alter(history2, { changedSinceStart: 'Unrecorded' })
  }
  return history2
}

/**
 * Whether an action has succeeded since the last failure. A demotion replaces that action, but the scheduler does not take it for a
 * recovery. The record of the failure must therefore go with the action, or the instance would be restarted. The fail count stays.
 * (spec/cluster/outcomes.mu:287)
 */
export function hasRecovered(entries: List<Outcome>): boolean {
  const o = last(new List<Outcome>(entries.items.filter(o2 => o2.latest || isActionEntry(o2) && o2.status !== -1)))
  if (o !== null) return !showsFailure(o)
  return false
}

/**
 * A result, with the facts that were recorded when its operation began. A migration has no time: with times, the scheduler would order
 * its two halves by the clocks of two nodes. Without them, it assumes that the resource is active on both until the source has stopped it.
 * (spec/cluster/outcomes.mu:296)
 */
export function completing(begun: Outcome | null, result: Outcome): Outcome {
  if (begun === null) return result
  return alter(result, {
    parameters: begun.parameters,
    source: begun.source,
    target: begun.target,
    changed: begun.target === null ? result.changed : null,
  })
}

/**
 * Whether a probe with old parameters has found nothing, or has rejected them after a cleanup. That proves nothing about the new
 * parameters, so the history is dropped, and the scheduler probes again. (spec/cluster/outcomes.mu:309)
 */
export function provesNothing(history: History, result: Outcome): boolean {
  return history.changedSinceStart !== null &&
    (!mayRun(List.of<Outcome>(result)) || history.cleanedUp && result.status === 0 && among<number>(result.code, 2, 6))
}

/**
 * Applies the result of a comparison or a reload, unless the definition has changed again meanwhile. A failed reload needs a restart.
 * (spec/cluster/outcomes.mu:314)
 */
export function withParametersSettled(history: History, result: Outcome): History {
  let history2: History = history
  if (result.parameters !== 'Same' || history2.changedSinceStart === null) {
    return history2
  }
  const change: Change = (result.task === 'compare' && includes(indices(comparisons), result.code)
    ? itemAt(comparisons, result.code, '317:78')
    : showsFailure(result) ? 'Restarting' : 'Same') as Change
  history2 = alter(history2, { changedSinceStart: change === 'Same' ? null : change })
  return history2
}

/**
 * Applies the comparison of the last failure, unless the definition has changed again meanwhile.
 * (spec/cluster/outcomes.mu:324)
 */
export function withFailureCompared(history: History, result: Outcome): History {
  if (result.parameters !== 'Same') {
    return history
  }
  const change: Change = (result.status === 0 && result.code === 0 ? 'Same' : 'Restarting') as Change
  return alter(history, {
    outcomes: new List<Outcome>(
      history.outcomes.items.map(o => awaitsComparison(o) ? alter(o, { parameters: change }) : o),
    ),
  })
}

/**
 * Updates the fail count, which is kept per operation. A failed probe does not increase it, but its exit reason is recorded.
 * (spec/cluster/outcomes.mu:333)
 */
export function withFailureCounted(own: Own, job: Job, ending: Ending, fatal: boolean): Own {
  const before2 = sum(own.failures.items.filter(f => isOf(f, job)).map(f => f.count), '334:16')
  const now = Failures$({
    name: job.name,
    number: job.number,
    count: isProbe(job) ? 0 : fatal ? infinity : plus(before2, 1),
    last: isProbe(job) ? null : ending.at,
    task: job.task,
    interval: job.interval,
    reason: ending.reason,
  })
  if (now.count === 0 && now.reason === '') {
    return own
  }
  const others = new List<Failures>(own.failures.items.filter(f2 => !isOf(f2, job)))
  return alter(own, { failures: new List<Failures>(sortBy(append(others, now).items, f3 => [f3.name])) })
}

/** spec/cluster/outcomes.mu:348 */
export function isOf(f: Failures, job: Job): boolean {
  return f.name === job.name && f.number === job.number && f.task === job.task && f.interval === job.interval
}

/** Clears a resource's fail counts and its record of the last failure. (spec/cluster/outcomes.mu:352) */
export function withFailuresCleared(own: Own, name2: string): Own {
  return alter(own, {
    failures: new List<Failures>(own.failures.items.filter(f => f.name !== name2)),
    histories: new List<History>(own.histories.items.map(h => h.name === name2 ? withoutFailures(h) : h)),
  })
}

/**
 * A failed monitor keeps running, so its entry stays, without a result. Its next result is then reported, whatever it is.
 * (spec/cluster/outcomes.mu:358)
 */
export function withoutFailures(h: History): History {
  return alter(h, {
    outcomes: new List<Outcome>(
      h.outcomes.items.filter(o => !o.latest).map(
        o => isMonitorEntry(o) && showsFailure(o) ? alter(o, { status: -2, code: -1, changed: null }) : o
      ),
    ),
  })
}

/**
 * Records that the definitions of these resources have changed. Those that may be active have to be compared again.
 * (spec/cluster/outcomes.mu:368)
 */
export function withOutdatedParameters(own: Own, names: SortedSet<string>): Own {
  return alter(own, {
    histories: new List<History>(
      own.histories.items.map(
        h => !has(names, h.name)
          ? h
          : alter(h, {
              changedSinceStart: mayRun(h.outcomes) ? 'Unrecorded' : null,
              outcomes: new List<Outcome>(
                h.outcomes.items.map(
                  o => isActionEntry(o) && o.status !== -1
                    ? o
                    : o.latest && among<string>(o.task, 'start', 'monitor')
                        ? alter(o, { parameters: 'Unrecorded' })
                        : alter(o, { parameters: 'Restarting' })
                ),
              ),
            })
      ),
    ),
  })
}

/**
 * Deletes a resource's history and fail counts, so that the scheduler probes it again.
 * (spec/cluster/outcomes.mu:386)
 */
export function withoutHistory(own: Own, name2: string): Own {
  return alter(own, {
    failures: new List<Failures>(own.failures.items.filter(f => f.name !== name2)),
    histories: new List<History>(own.histories.items.filter(h => h.name !== name2)),
  })
}

/** spec/cluster/outcomes.mu:392 */
export function hasConfiguredAgent(h: History, cib: Cib): boolean {
  return cib.resources.items.some(
    r => r.name === h.name && r.class === h.class && r.provider === h.provider && r.type === h.type
  )
}

/**
 * Whether the resource may be active with an agent or parameters that the CIB no longer has.
 * (spec/cluster/outcomes.mu:396)
 */
export function isObsolete(h: History, cib: Cib): boolean {
  return mayRun(h.outcomes) && (h.changedSinceStart !== null || !hasConfiguredAgent(h, cib))
}

/** Whether a reload would bring the resource up to date. (spec/cluster/outcomes.mu:400) */
export function awaitsReload(h: History, cib: Cib): boolean {
  return mayRun(h.outcomes) && h.changedSinceStart === 'Reloadable' && hasConfiguredAgent(h, cib)
}

/** spec/cluster/outcomes.mu:402 */
export function withReloadDue(own: Own, job: Job): Own {
  return withHistory(own, job, alter(historyOf(own, job), { changedSinceStart: 'Reloadable' }))
}

/**
 * Records that a recurring monitor is cancelled. If it has recovered from the last failure, that record goes too, since it would
 * otherwise count again. A failure that stays is followed by a cancelled entry, which tells the scheduler that the monitor has ended.
 * (spec/cluster/outcomes.mu:407)
 */
export function withoutMonitor(own: Own, job: Job): Own {
  const all = outcomesOf(own, job)
  const current = new List<Outcome>(
    drop(
      all,
      max(
        concat(
          List.of<number>(0),
          new List<number>(indices(all).items.filter(i => isActionEntry(itemAt(all, i, '411:79')))),
        ),
        '411:24',
      ),
    ).items.filter(o => isOfMonitor(o, job)),
  )
  const recovered = size(current) > 1 &&
    itemAt(current, 0, '415:27').latest &&
    itemAt(current, 1, '415:56').status === 0 &&
    !showsFailure(itemAt(current, 1, '415:100'))
  const kept = new List<Outcome>(all.items.filter(o2 => !isOfMonitor(o2, job) || o2.latest && !recovered))
  return withOutcomes(
    own,
    job,
    kept.items.some(o3 => isOfMonitor(o3, job))
      ? append(kept, alter(outcome(job, 1, -1, 0, false), { changed: null }))
      : kept,
  )
}

/** spec/cluster/outcomes.mu:424 */
export function isOfMonitor(o: Outcome, job: Job): boolean {
  return o.task === job.task && o.interval === job.interval
}

/** Sets a transient attribute, or removes it with `None`. (spec/cluster/outcomes.mu:427) */
export function withTransientValue(own: Own, name2: string, value: Value | null): Own {
  const others = new List<Block>(own.transient.items.filter(b => !has(keysOf(b.values), name2)))
  return alter(own, {
    transient: value !== null
      ? append(
          others,
          Block$({ rule: Known$({ kind: 'Known', holds: true }), values: mapOf<string, Value>([[name2, value]]) }),
        )
      : others,
  })
}

/**
 * Records that the node has been unfenced. The mark lasts until the node is fenced or its daemon restarts.
 * (spec/cluster/outcomes.mu:438)
 */
export function withUnfencedMark(own: Own): Own {
  return withTransientValue(own, '#node-unfenced', valueOne)
}

/** Whether an online node has a pending operation. (spec/cluster/outcomes.mu:451) */
export function busy(node: NodeEntry): boolean {
  const p = node.peer
  if (p !== null) return p.online > 0 && p.histories.items.some(h => h.outcomes.items.some(o => o.status === -1))
  return false
}

/**
 * Whether a recurring monitor has found the resource running, as after a start by hand.
 * (spec/cluster/outcomes.mu:457)
 */
export function isSeenRunning(entries: List<Outcome>): boolean {
  return entries.items.some(o => isMonitorEntry(o) && o.status === 0 && among<number>(o.code, 0, 8))
}

/**
 * Whether the resource is running. A pending or failed stop counts as running, and a pending start does not.
 * (spec/cluster/outcomes.mu:461)
 */
export function runs(entries: List<Outcome>): boolean {
  return isSeenRunning(entries) ||
    given(
      last(new List<Outcome>(entries.items.filter(o => isActionEntry(o) && (o.status !== -1 || o.task !== 'monitor')))),
      it =>
        it === null
          ? false
          : it.status !== 0
              ? it.task !== 'monitor' && it.task !== 'start'
              : it.task === 'monitor' ? it.code === 0 || it.code === 8 : it.task !== 'stop' || it.code !== 0,
    )
}

/**
 * Whether the resource is running, or a failed or pending action may have left it running.
 * (spec/cluster/outcomes.mu:472)
 */
export function mayRun(entries: List<Outcome>): boolean {
  return isSeenRunning(entries) ||
    given(
      last(new List<Outcome>(entries.items.filter(o => isActionEntry(o)))),
      it =>
        it === null
          ? size(entries) !== 0
          : it.status !== 7 &&
              !(it.status === 0 &&
                (it.task === 'stop' && it.code === 0 || it.task === 'monitor' && among<number>(it.code, 5, 7))),
    )
}

/** Whether the last action is a failed demotion. (spec/cluster/outcomes.mu:482) */
export function mayStillBePromoted(entries: List<Outcome>): boolean {
  const o = lastAction(entries)
  if (o !== null) return o.task === 'demote' && showsFailure(o)
  return false
}

/** An operation of the agent that a history names, outside any transition. (spec/cluster/outcomes.mu:488) */
export function jobFor(h: History, task: string, timeout: number): Job {
  return Job$({
    name: h.name,
    number: h.number,
    class: h.class,
    provider: h.provider,
    type: h.type,
    task,
    interval: 0,
    timeout,
    expected: task === 'monitor' ? 7 : 0,
    notifies: null,
  })
}
