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
  toSet,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet, compare, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import { interruptsMonitors } from '../cluster/agent-order.ts'
import { isAction, isActionEntry, isFailure, isMonitorEntry, mayRun, showsFailure } from '../cluster/history-entries.ts'
import {
  type Cib,
  type FailCountEntry,
  FailCountEntryShape,
  type History,
  HistoryShape,
  type NodeEntry,
  type OpHistoryEntry,
  type ParameterChange,
} from '../policy/cib.ts'
import {
  exitError,
  exitInvalidParameter,
  exitNotConfigured,
  exitNotRunning,
  exitOk,
  exitUnknown,
  statusCancelled,
  statusDone,
  statusPending,
  statusUnknown,
  taskCompare,
  taskDemote,
  taskExpect,
  taskMigrateFrom,
  taskMonitor,
  taskNotify,
  taskReloadAgent,
  taskStart,
  taskStop,
} from '../policy/ocf.ts'
import { infinity, plus } from '../policy/scores.ts'
import { type ActionKey, ActionKeyShape } from '../policy/state.ts'
import { type NameValueSet, NameValueSetShape, type Rule, type Value } from '../policy/values.ts'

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
 */

const file = 'spec/cluster/outcomes.mu'
const { div, int, itemAt, max, range, replaceAt, round, sum } = partialOps(file)

/**
 * A resource operation. Three tasks call no agent: `compare` compares parameters, `asyncmon` is a failure that an operator reports, and
 * `expect` prepares the target of a migration (see `cluster/migration`).
 * `number` is the instance of a unique clone, `task` is the agent's action, and `interval` and `timeout` are in
 * milliseconds. `expected` is the expected exit code. `notifies` distinguishes one notification from another.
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
  readonly notifies: ActionKey | null
}

/** A resource, or one instance of a unique clone. */
export type Instance = Rec & { readonly name: string; readonly number: number | null }

/**
 * The result of an operation: its execution status, exit code and time in seconds. `reason` is the agent's exit reason after a
 * failure.
 */
export type AgentResult = Rec & {
  readonly status: number
  readonly code: number
  readonly at: number
  readonly reason: string
}

/**
 * One node's section of the status: transient attributes, fail counts, and resource histories sorted by name. It is held only in
 * memory.
 */
export type NodeHistory = Rec & {
  readonly transient: List<NameValueSet>
  readonly failures: List<FailCountEntry>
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
    { name: 'notifies', shape: { kind: 'option', of: ActionKeyShape } },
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

export const AgentResultShape: RecordShape = {
  kind: 'record',
  name: 'Ending',
  source: 'AgentResult',
  tag: false,
  fields: [
    { name: 'status', shape: { kind: 'int' } },
    { name: 'code', shape: { kind: 'int' } },
    { name: 'at', shape: { kind: 'int' } },
    { name: 'reason', shape: { kind: 'text' } },
  ],
}

export const NodeHistoryShape: RecordShape = {
  kind: 'record',
  name: 'Own',
  source: 'NodeHistory',
  tag: false,
  fields: [
    { name: 'transient', shape: { kind: 'list', of: NameValueSetShape } },
    { name: 'failures', shape: { kind: 'list', of: FailCountEntryShape } },
    { name: 'histories', shape: { kind: 'list', of: HistoryShape } },
  ],
}

const NodeHistory$ = maker<NodeHistory>('transient', 'failures', 'histories')
const Value$ = maker<Value>('text', 'truth', 'score', 'ms', 'number', 'thousandths')
const OpHistoryEntry$ = maker<OpHistoryEntry>(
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
const FailCountEntry$ = maker<FailCountEntry>('name', 'number', 'count', 'last', 'task', 'interval', 'reason')
const Known$ = maker<Rule>('kind', 'holds')
const NameValueSet$ = maker<NameValueSet>('rule', 'values')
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

export {
  isAction,
  isActionEntry,
  isFailure,
  isMonitorEntry,
  isSeenRunning,
  lastAction,
  mayRun,
  mayStillBePromoted,
  runs,
  showsFailure,
} from '../cluster/history-entries.ts'

export const emptyHistory: NodeHistory = NodeHistory$({
  transient: List.of<NameValueSet>(),
  failures: List.of<FailCountEntry>(),
  histories: List.of<History>(),
})

/** The exit codes of `compare`. */
export const comparisons: List<ParameterChange> = List.of<ParameterChange>('Same', 'Restarting', 'Reloadable')

export const valueOne: Value = Value$({ text: '1', truth: true, score: 1, ms: 1000, number: 1, thousandths: 1000 })

export function nodeHistoryOf(node: NodeEntry): NodeHistory {
  return NodeHistory$({
    transient: node.transient,
    failures: node.failures,
    histories: given(node.peer, it => it !== null ? it.histories : List.of<History>()),
  })
}

export function sameResource(one: Job, other: Job): boolean {
  return one.name === other.name && one.number === other.number
}

export function isProbe(job: Job): boolean {
  return job.task === taskMonitor && job.interval === 0
}

/** Whether the CIB has the job's resource, with the same agent. */
export function isConfigured(job: Job, cib: Cib): boolean {
  return cib.resources.items.some(
    r => r.name === job.name && r.class === job.class && r.provider === job.provider && r.type === job.type
  )
}

/**
 * Whether a result is a failure. A probe does not fail by finding the resource running, promoted or stopped, and a degraded result
 * counts as its healthy form.
 */
export function failed(job: Job, ending: AgentResult): boolean {
  return isFailure(job.task, job.interval, job.expected, ending.status, ending.code)
}

/**
 * The comparison with the parameters of the last failure, rather than with those of the start. Its expected exit code marks it.
 */
export function failureComparisonFor(h: History): Job {
  return alter(jobFor(h, taskCompare, 0), { expected: exitError })
}

export function comparesFailure(job: Job): boolean {
  return job.task === taskCompare && job.expected === exitError
}

export function awaitsComparison(o: OpHistoryEntry): boolean {
  return o.latest && o.parameters === 'Unrecorded'
}

/**
 * A probe that tries the configured parameters, and those of the start only if the former do not find the resource. Its expected exit
 * code marks it.
 */
export function adoptingProbeFor(h: History, timeout: number): Job {
  return alter(jobFor(h, taskMonitor, timeout), { expected: exitOk })
}

export function isAdoptingProbe(job: Job): boolean {
  return isProbe(job) && job.expected === exitOk
}

export function outcome(job: Job, status: number, code: number, at2: number, latest: boolean): OpHistoryEntry {
  return OpHistoryEntry$({
    task: job.task,
    interval: job.interval,
    status,
    code,
    expected: isProbe(job) ? exitNotRunning : job.expected,
    call: 0,
    changed: at2,
    latest,
    source: null,
    target: null,
    parameters: 'Same',
  })
}

/** Whether an entry is the pending one of this operation, or the latest result of this monitor. */
export function tracks(o: OpHistoryEntry, job: Job): boolean {
  return o.task === job.task && o.interval === job.interval && (o.status === statusPending || isMonitorEntry(o))
}

/** Sorts histories that were read from a file. */
export function sorted(own: NodeHistory): NodeHistory {
  return alter(own, { histories: new List<History>(sortBy(own.histories.items, h => [h.name])) })
}

/** The index after the last history whose name is at most `name`, by binary search. */
export function upperBoundOf(histories: List<History>, name2: string): number {
  let low: number = 0
  let high: number = size(histories)
  for (let turn = 0; low < high; turn++) {
    round(turn, 64, '118:3')
    const middle = div(int(low + high, '119:19'), 2, '119:18')
    if (compare(itemAt(histories, middle, '120:8').name, name2) <= 0) {
      low = int(middle + 1, '120:48')
    } else {
      high = middle
    }
  }
  return low
}

/** The index of the job's history, or -1. `behind` is the result of `upperBoundOf` for its name. */
export function historyIndexOf(histories: List<History>, job: Job, behind: number): number {
  let at2: number = int(behind - 1, '127:12')
  const limit = behind
  for (let turn = 0; at2 >= 0 && itemAt(histories, at2, '128:21').name === job.name; turn++) {
    round(turn, limit, '128:3')
    if (itemAt(histories, at2, '129:8').number === job.number) {
      return at2
    }
    at2 = int(at2 - 1, '130:11')
  }
  return -1
}

/** The job's history, which is empty if there is none. */
export function historyOf(own: NodeHistory, job: Job): History {
  const at2 = historyIndexOf(own.histories, job, upperBoundOf(own.histories, job.name))
  return at2 < 0
    ? History$({
        name: job.name,
        number: job.number,
        class: job.class,
        provider: job.provider,
        type: job.type,
        outcomes: List.of<OpHistoryEntry>(),
        changedSinceStart: null,
        cleanedUp: false,
      })
    : itemAt(own.histories, at2, '148:10')
}

export function outcomesOf(own: NodeHistory, job: Job): List<OpHistoryEntry> {
  return historyOf(own, job).outcomes
}

/** Replaces the job's history. Among the instances of a resource, the most recently written comes last. */
export function withHistory(own: NodeHistory, job: Job, now: History): NodeHistory {
  let histories: List<History> = own.histories
  const behind = upperBoundOf(histories, job.name)
  const at2 = historyIndexOf(histories, job, behind)
  if (at2 < 0) {
    return alter(own, { histories: concat(append(take(histories, behind), now), drop(histories, behind)) })
  }
  for (const i of range(int(at2 + 1, '160:13'), int(behind - 1, '160:23'), '160:12').items) {
    const key = int(i - 1, '160:47')
    histories = replaceAt(histories, key, itemAt(histories, i, '160:57'), '160:37')
  }
  const key2 = int(behind - 1, '161:13')
  histories = replaceAt(histories, key2, now, '161:3')
  return alter(own, { histories })
}

export function withOutcomes(own: NodeHistory, job: Job, outcomes: List<OpHistoryEntry>): NodeHistory {
  return withHistory(own, job, alter(historyOf(own, job), { outcomes }))
}

/** From now on the history is about the agent and parameters of this job. */
export function asDefinedBy(history: History, job: Job): History {
  return alter(history, { class: job.class, provider: job.provider, type: job.type, changedSinceStart: null })
}

/** Each action cancels the recurring monitors of its resource, in the history and in the executor alike. */
export function cancelsMonitors(job: Job): boolean {
  return job.interval === 0 && isAction(job.task)
}

/** Whether an operation appears in the history at all. */
export function isRecorded(job: Job): boolean {
  return !among<string>(job.task, taskNotify, taskExpect)
}

/** Records an operation as pending. */
export function withPendingOperation(own: NodeHistory, job: Job): NodeHistory {
  if (!isRecorded(job)) {
    return own
  }
  let history: History = historyOf(own, job)
  if (among<string>(job.task, taskStart, taskMigrateFrom) || !mayRun(history.outcomes)) {
    history = asDefinedBy(history, job)
  }
  const kept = new List<OpHistoryEntry>(
    history.outcomes.items.filter(
      o => !tracks(o, job) &&
        !(cancelsMonitors(job) && (isMonitorEntry(o) || isActionEntry(o) && o.status === statusPending))
    ),
  )
  return withHistory(
    own,
    job,
    alter(history, { outcomes: append(kept, outcome(job, statusPending, exitUnknown, 0, false)) }),
  )
}

/** Removes the entry of an action that has never begun. */
export function withoutPendingOperation(own: NodeHistory, job: Job): NodeHistory {
  const entries = outcomesOf(own, job)
  const kept = new List<OpHistoryEntry>(entries.items.filter(o => !tracks(o, job)))
  return same(kept, entries) ? own : withOutcomes(own, job, kept)
}

/**
 * Whether the result of a recurring monitor must be recorded: it differs from the one before. A monitor that keeps failing in the same
 * way therefore counts as one failure, and its recovery is reported.
 */
export function mustRecord(own: NodeHistory, job: Job, ending: AgentResult): boolean {
  return outcomesOf(own, job).items.some(
    o => tracks(o, job) && o.status !== statusCancelled && (o.status !== ending.status || o.code !== ending.code) ||
      o.status === statusPending && interruptsMonitors(o.task) && isNewFailure(own, job, ending)
  )
}

/**
 * Whether a result is the first failure of this monitor since the last action. It counts even if the monitor has been cancelled for a stop
 * or demotion, because the monitor may have caused that action itself, by deleting a promotion score just before it exits.
 */
export function isNewFailure(own: NodeHistory, job: Job, ending: AgentResult): boolean {
  const all = outcomesOf(own, job)
  const since = drop(
    all,
    max(
      concat(
        List.of<number>(0),
        new List<number>(
          indices(all).items.filter(
            i => isActionEntry(itemAt(all, i, '219:60')) && itemAt(all, i, '219:72').status !== statusPending
          ),
        ),
      ),
      '219:5',
    ),
  )
  return failed(job, ending) && !since.items.some(o => isOfMonitor(o, job) && showsFailure(o))
}

/**
 * Records a result. `fatal` is `start-failure-is-fatal`: a failed start then sets the fail count to infinity, as a failed stop always
 * does.
 */
export function withAgentResult(own: NodeHistory, job: Job, ending: AgentResult, fatal: boolean): NodeHistory {
  let history: History = historyOf(own, job)
  const begun = first(new List<OpHistoryEntry>(history.outcomes.items.filter(o => tracks(o, job))))
  const overtaken = begun === null &&
    cancelsMonitors(job) &&
    history.outcomes.items.some(o2 => isActionEntry(o2) && o2.status === statusPending)
  if (!isRecorded(job) || overtaken) {
    return own
  }
  history = alter(history, {
    outcomes: new List<OpHistoryEntry>(history.outcomes.items.filter(o3 => !tracks(o3, job))),
  })
  const result = completing(begun, outcome(job, ending.status, ending.code, ending.at, false))
  if (comparesFailure(job)) {
    return begun === null ? own : withHistory(own, job, withFailureCompared(history, result))
  }
  if (among<string>(job.task, taskCompare, taskReloadAgent)) {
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
        new List<OpHistoryEntry>(history.outcomes.items.filter(o4 => !o4.latest)),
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
          history = alter(history, {
            outcomes: append(history.outcomes, begun.status === statusCancelled ? begun : result),
          })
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
    ? withFailureCounted(now, job, ending, job.task === taskStop || job.task === taskStart && fatal)
    : now
}

/** Makes a result the last action. An active resource keeps its agent and parameters until it has stopped. */
export function recordAction(history: History, job: Job, result: OpHistoryEntry): History {
  let history2: History = history
  const forgetsFailure = job.task === taskDemote && hasRecovered(history2.outcomes)
  const others = new List<OpHistoryEntry>(
    history2.outcomes.items.filter(
      o => !isActionEntry(o) && (o.status === statusPending || !isMonitorEntry(o)) && !(o.latest && forgetsFailure)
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
 */
export function hasRecovered(entries: List<OpHistoryEntry>): boolean {
  const o = last(
    new List<OpHistoryEntry>(entries.items.filter(o2 => o2.latest || isActionEntry(o2) && o2.status !== statusPending)),
  )
  if (o !== null) return !showsFailure(o)
  return false
}

/**
 * A result, with the facts that were recorded when its operation began. A migration has no time: with times, the scheduler would order
 * its two halves by the clocks of two nodes. Without them, it assumes that the resource is active on both until the source has stopped it.
 */
export function completing(begun: OpHistoryEntry | null, result: OpHistoryEntry): OpHistoryEntry {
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
 * parameters, so the history is dropped, and the scheduler probes again.
 */
export function provesNothing(history: History, result: OpHistoryEntry): boolean {
  return history.changedSinceStart !== null &&
    (!mayRun(List.of<OpHistoryEntry>(result)) ||
      history.cleanedUp &&
        result.status === statusDone &&
        among<number>(result.code, exitInvalidParameter, exitNotConfigured))
}

/**
 * Applies the result of a comparison or a reload, unless the definition has changed again meanwhile. A failed reload needs a restart.
 */
export function withParametersSettled(history: History, result: OpHistoryEntry): History {
  let history2: History = history
  if (result.parameters !== 'Same' || history2.changedSinceStart === null) {
    return history2
  }
  const change: ParameterChange = (result.task === taskCompare && includes(indices(comparisons), result.code)
    ? itemAt(comparisons, result.code, '323:80')
    : showsFailure(result) ? 'Restarting' : 'Same') as ParameterChange
  history2 = alter(history2, { changedSinceStart: change === 'Same' ? null : change })
  return history2
}

/** Applies the comparison of the last failure, unless the definition has changed again meanwhile. */
export function withFailureCompared(history: History, result: OpHistoryEntry): History {
  if (result.parameters !== 'Same') {
    return history
  }
  const change: ParameterChange = (result.status === statusDone && result.code === exitOk
    ? 'Same'
    : 'Restarting') as ParameterChange
  return alter(history, {
    outcomes: new List<OpHistoryEntry>(
      history.outcomes.items.map(o => awaitsComparison(o) ? alter(o, { parameters: change }) : o),
    ),
  })
}

/**
 * Updates the fail count, which is kept per operation. A failed probe does not increase it, but its exit reason is recorded.
 */
export function withFailureCounted(own: NodeHistory, job: Job, ending: AgentResult, fatal: boolean): NodeHistory {
  const before2 = sum(own.failures.items.filter(f => isOf(f, job)).map(f => f.count), '340:16')
  const now = FailCountEntry$({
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
  const others = new List<FailCountEntry>(own.failures.items.filter(f2 => !isOf(f2, job)))
  return alter(own, { failures: new List<FailCountEntry>(sortBy(append(others, now).items, f3 => [f3.name])) })
}

export function isOf(f: FailCountEntry, job: Job): boolean {
  return f.name === job.name && f.number === job.number && f.task === job.task && f.interval === job.interval
}

/** Clears a resource's fail counts and its record of the last failure. */
export function withFailuresCleared(own: NodeHistory, name2: string): NodeHistory {
  return alter(own, {
    failures: new List<FailCountEntry>(own.failures.items.filter(f => f.name !== name2)),
    histories: new List<History>(own.histories.items.map(h => h.name === name2 ? withoutFailures(h) : h)),
  })
}

/** An existing count keeps the time and the reason of its last failure. */
export function withFailCountSet(own: NodeHistory, entry: FailCountEntry): NodeHistory {
  const same2 = new List<FailCountEntry>(
    own.failures.items.filter(f => same(alter(f, { count: entry.count, last: null, reason: '' }), entry)),
  )
  const now = entry.count === 0
    ? List.of<FailCountEntry>()
    : List.of<FailCountEntry>(alter(first(same2) ?? entry, { count: entry.count }))
  return alter(own, {
    failures: concat(new List<FailCountEntry>(own.failures.items.filter(f2 => !has(toSet(same2), f2))), now),
  })
}

/**
 * A failed monitor keeps running, so its entry stays, without a result. Its next result is then reported, whatever it is.
 */
export function withoutFailures(h: History): History {
  return alter(h, {
    outcomes: new List<OpHistoryEntry>(
      h.outcomes.items.filter(o => !o.latest).map(
        o => isMonitorEntry(o) && showsFailure(o)
          ? alter(o, { status: statusUnknown, code: exitUnknown, changed: null })
          : o
      ),
    ),
  })
}

/**
 * Records that the definitions of these resources have changed. Those that may be active have to be compared again.
 */
export function withOutdatedParameters(own: NodeHistory, names: SortedSet<string>): NodeHistory {
  return alter(own, {
    histories: new List<History>(
      own.histories.items.map(
        h => !has(names, h.name)
          ? h
          : alter(h, {
              changedSinceStart: mayRun(h.outcomes) ? 'Unrecorded' : null,
              outcomes: new List<OpHistoryEntry>(
                h.outcomes.items.map(
                  o => isActionEntry(o) && o.status !== statusPending
                    ? o
                    : o.latest && among<string>(o.task, taskStart, taskMonitor)
                        ? alter(o, { parameters: 'Unrecorded' })
                        : alter(o, { parameters: 'Restarting' })
                ),
              ),
            })
      ),
    ),
  })
}

/** Deletes a resource's history and fail counts, so that the scheduler probes it again. */
export function withoutHistory(own: NodeHistory, name2: string): NodeHistory {
  return alter(own, {
    failures: new List<FailCountEntry>(own.failures.items.filter(f => f.name !== name2)),
    histories: new List<History>(own.histories.items.filter(h => h.name !== name2)),
  })
}

export function hasConfiguredAgent(h: History, cib: Cib): boolean {
  return cib.resources.items.some(
    r => r.name === h.name && r.class === h.class && r.provider === h.provider && r.type === h.type
  )
}

/** Whether the resource may be active with an agent or parameters that the CIB no longer has. */
export function isObsolete(h: History, cib: Cib): boolean {
  return mayRun(h.outcomes) && (h.changedSinceStart !== null || !hasConfiguredAgent(h, cib))
}

/** Whether a reload would bring the resource up to date. */
export function awaitsReload(h: History, cib: Cib): boolean {
  return mayRun(h.outcomes) && h.changedSinceStart === 'Reloadable' && hasConfiguredAgent(h, cib)
}

export function withReloadDue(own: NodeHistory, job: Job): NodeHistory {
  return withHistory(own, job, alter(historyOf(own, job), { changedSinceStart: 'Reloadable' }))
}

/**
 * Records that a recurring monitor is cancelled. If it has recovered from the last failure, that record goes too, since it would
 * otherwise count again. A failure that stays is followed by a cancelled entry, which tells the scheduler that the monitor has ended.
 */
export function withoutMonitor(own: NodeHistory, job: Job): NodeHistory {
  const all = outcomesOf(own, job)
  const current = new List<OpHistoryEntry>(
    drop(
      all,
      max(
        concat(
          List.of<number>(0),
          new List<number>(indices(all).items.filter(i => isActionEntry(itemAt(all, i, '424:79')))),
        ),
        '424:24',
      ),
    ).items.filter(o => isOfMonitor(o, job)),
  )
  const recovered = size(current) > 1 &&
    itemAt(current, 0, '428:27').latest &&
    itemAt(current, 1, '428:56').status === statusDone &&
    !showsFailure(itemAt(current, 1, '428:109'))
  const kept = new List<OpHistoryEntry>(all.items.filter(o2 => !isOfMonitor(o2, job) || o2.latest && !recovered))
  return withOutcomes(
    own,
    job,
    kept.items.some(o3 => isOfMonitor(o3, job))
      ? append(kept, alter(outcome(job, statusCancelled, exitUnknown, 0, false), { changed: null }))
      : kept,
  )
}

export function isOfMonitor(o: OpHistoryEntry, job: Job): boolean {
  return o.task === job.task && o.interval === job.interval
}

/** Sets a transient attribute, or removes it with `None`. */
export function withTransientValue(own: NodeHistory, name2: string, value: Value | null): NodeHistory {
  const others = new List<NameValueSet>(own.transient.items.filter(b => !has(keysOf(b.values), name2)))
  return alter(own, {
    transient: value !== null
      ? append(
          others,
          NameValueSet$({
            rule: Known$({ kind: 'Known', holds: true }),
            values: mapOf<string, Value>([[name2, value]]),
          }),
        )
      : others,
  })
}

/** Records that the node has been unfenced. The mark lasts until the node is fenced or its daemon restarts. */
export function withUnfencedMark(own: NodeHistory): NodeHistory {
  return withTransientValue(own, '#node-unfenced', valueOne)
}

/** Whether an online node has a pending operation. */
export function busy(node: NodeEntry): boolean {
  const p = node.peer
  if (p !== null) return p.online > 0 &&
    p.histories.items.some(h => h.outcomes.items.some(o => o.status === statusPending))
  return false
}

/** An operation of the agent that a history names, outside any transition. */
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
    expected: task === taskMonitor ? exitNotRunning : exitOk,
    notifies: null,
  })
}
