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
  keysOf,
  last,
  size,
  sortBy,
  take,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet, compare, maker, mapOf, setOf } from '../../src/core/value.ts'
import {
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
 * The numbers are Pacemaker's. Execution status -1 is pending, 0 done, and 7 not installed. Exit code 0 is success, 5 not installed,
 * 7 not running, 8 running promoted, and 190 and 191 are the degraded forms of 0 and 8. An `OpHistoryEntry` with `isLastFailure` set is
 * the record of the last failure, and one whose `parameters` are `Restarting` has outdated parameters.
 */

const file = 'spec/cluster/outcomes.mu'
const { div, int, itemAt, range, replaceAt, round, sum } = partialOps(file)

/**
 * A resource operation. `number` is the instance of a unique clone, `task` is the agent's action, and `interval` and `timeout` are in
 * milliseconds. `expected` is the expected exit code. `notifies` distinguishes one notification from another.
 * (spec/cluster/outcomes.mu:14)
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

/** A resource, or one instance of a unique clone. (spec/cluster/outcomes.mu:28) */
export type Instance = Rec & { readonly name: string; readonly number: number | null }

/**
 * The result of an operation: its execution status, exit code and time in seconds. `reason` is the agent's exit reason after a
 * failure. (spec/cluster/outcomes.mu:32)
 */
export type Ending = Rec & {
  readonly status: number
  readonly code: number
  readonly at: number
  readonly reason: string
}

/**
 * One node's section of the status: transient attributes, fail counts, and resource histories sorted by name. It is held only in
 * memory. (spec/cluster/outcomes.mu:36)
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
const History$ = maker<History>('name', 'number', 'class', 'provider', 'type', 'outcomes')
const Failures$ = maker<Failures>('name', 'number', 'count', 'last', 'task', 'interval', 'reason')
const Instance$ = maker<Instance>('name', 'number')
const Known$ = maker<Rule>('kind', 'holds')
const Block$ = maker<Block>('rule', 'values')

export const emptyHistory: Own = Own$({
  transient: List.of<Block>(),
  failures: List.of<Failures>(),
  histories: List.of<History>(),
})

export const valueOne: Value = Value$({ text: '1', truth: true, score: 1, ms: 1000, number: 1, thousandths: 1000 })

/** spec/cluster/outcomes.mu:39 */
export function nodeHistoryOf(node: NodeEntry): Own {
  return Own$({
    transient: node.transient,
    failures: node.failures,
    histories: given(node.peer, it => it !== null ? it.histories : List.of<History>()),
  })
}

/** spec/cluster/outcomes.mu:49 */
export function sameResource(one: Job, other: Job): boolean {
  return one.name === other.name && one.number === other.number
}

/** spec/cluster/outcomes.mu:51 */
export function isProbe(job: Job): boolean {
  return job.task === 'monitor' && job.interval === 0
}

/** Whether the CIB has the job's resource, with the same agent. (spec/cluster/outcomes.mu:54) */
export function isConfigured(job: Job, cib: Cib): boolean {
  return cib.resources.items.some(
    r => r.name === job.name && r.class === job.class && r.provider === job.provider && r.type === job.type
  )
}

/**
 * Whether a result is a failure. A probe does not fail by finding the resource running, promoted or stopped, and a degraded result
 * counts as its healthy form. (spec/cluster/outcomes.mu:60)
 */
export function failed(job: Job, ending: Ending): boolean {
  const code: number = ending.code === 190 ? 0 : ending.code === 191 ? 8 : ending.code
  const answered = isProbe(job) && (code === 0 || code === 7 || code === 8)
  return ending.status !== 0 || code !== job.expected && !answered
}

/** spec/cluster/outcomes.mu:66 */
export function outcome(job: Job, status: number, code: number, at2: number, latest: boolean): Outcome {
  return Outcome$({
    task: job.task,
    interval: job.interval,
    status,
    code,
    expected: job.expected,
    call: 0,
    changed: at2,
    latest,
    source: null,
    target: null,
    parameters: 'Same',
  })
}

/**
 * Whether a result of `job` replaces this entry. A history keeps the last non-recurring operation, the last result of each recurring
 * operation, and the last failure. (spec/cluster/outcomes.mu:83)
 */
export function replaces(o: Outcome, job: Job): boolean {
  return !o.latest && o.interval === job.interval && (job.interval === 0 || o.task === job.task)
}

/** Sorts histories that were read from a file. (spec/cluster/outcomes.mu:87) */
export function sorted(own: Own): Own {
  return alter(own, { histories: new List<History>(sortBy(own.histories.items, h => [h.name])) })
}

/**
 * The index after the last history whose name is at most `name`, by binary search.
 * (spec/cluster/outcomes.mu:90)
 */
export function upperBoundOf(histories: List<History>, name2: string): number {
  let low: number = 0
  let high: number = size(histories)
  for (let turn = 0; low < high; turn++) {
    round(turn, 64, '93:3')
    const middle = div(int(low + high, '94:19'), 2, '94:18')
    if (compare(itemAt(histories, middle, '95:8').name, name2) <= 0) {
      low = int(middle + 1, '95:48')
    } else {
      high = middle
    }
  }
  return low
}

/**
 * The index of the job's history, or -1. `behind` is the result of `upperBoundOf` for its name.
 * (spec/cluster/outcomes.mu:101)
 */
export function historyIndexOf(histories: List<History>, job: Job, behind: number): number {
  let at2: number = int(behind - 1, '102:12')
  const limit = behind
  for (let turn = 0; at2 >= 0 && itemAt(histories, at2, '103:21').name === job.name; turn++) {
    round(turn, limit, '103:3')
    if (itemAt(histories, at2, '104:8').number === job.number) {
      return at2
    }
    at2 = int(at2 - 1, '105:11')
  }
  return -1
}

/**
 * Replaces the entries in the job's history. Among the instances of a resource, the most recently written comes last.
 * (spec/cluster/outcomes.mu:111)
 */
export function withOutcomes(own: Own, job: Job, outcomes: List<Outcome>): Own {
  let histories: List<History> = own.histories
  const behind = upperBoundOf(histories, job.name)
  const at2 = historyIndexOf(histories, job, behind)
  const mine = History$({
    name: job.name,
    number: job.number,
    class: job.class,
    provider: job.provider,
    type: job.type,
    outcomes,
  })
  const running = at2 >= 0 &&
    job.task !== 'start' &&
    mayRun(outcomes) &&
    mayRun(itemAt(histories, at2, '124:81').outcomes)
  const now = running ? alter(itemAt(histories, at2, '125:29'), { outcomes }) : mine
  if (at2 < 0) {
    return alter(own, { histories: concat(append(take(histories, behind), now), drop(histories, behind)) })
  }
  for (const i of range(int(at2 + 1, '129:13'), int(behind - 1, '129:23'), '129:12').items) {
    const key = int(i - 1, '129:47')
    histories = replaceAt(histories, key, itemAt(histories, i, '129:57'), '129:37')
  }
  const key2 = int(behind - 1, '130:13')
  histories = replaceAt(histories, key2, now, '130:3')
  return alter(own, { histories })
}

/** spec/cluster/outcomes.mu:134 */
export function outcomesOf(own: Own, job: Job): List<Outcome> {
  const at2 = historyIndexOf(own.histories, job, upperBoundOf(own.histories, job.name))
  return at2 < 0 ? List.of<Outcome>() : itemAt(own.histories, at2, '136:33').outcomes
}

/**
 * Whether the result of a recurring operation must be recorded: it is the first result, or a failure. A monitor that keeps failing
 * until its resource is stopped counts as one failure. (spec/cluster/outcomes.mu:141)
 */
export function mustRecord(own: Own, job: Job, ending: Ending): boolean {
  const outcomes = outcomesOf(own, job)
  const before2 = first(new List<Outcome>(outcomes.items.filter(o => replaces(o, job))))
  if (before2 !== null) return before2.status === -1 || failed(job, ending)
  return failed(job, ending) && !outcomes.items.some(o2 => o2.latest)
}

/**
 * Carries the mark of outdated parameters over to a new entry. An active resource keeps its old parameters until it is stopped.
 * (spec/cluster/outcomes.mu:150)
 */
export function withInheritedMark(own: Own, job: Job, now: Outcome): Outcome {
  const before2 = new List<Outcome>(
    outcomesOf(own, job).items.filter(o => replaces(o, job) && o.parameters === 'Restarting'),
  )
  if (job.interval > 0 ||
    job.task === 'stop' && now.code === 0 ||
    job.task === 'start' && now.status === -1 ||
    !mayRun(before2)) {
    return now
  }
  return withOutdatedMark(now)
}

/**
 * Marks an entry as having outdated parameters. The scheduler does not compare the parameters of a demotion, so a successful one is
 * recorded as a start, which leaves the same role. (spec/cluster/outcomes.mu:163)
 */
export function withOutdatedMark(o: Outcome): Outcome {
  return alter(o, {
    parameters: 'Restarting',
    task: o.task === 'demote' && o.status === 0 && o.code === 0 ? 'start' : o.task,
  })
}

/** spec/cluster/outcomes.mu:169 */
export function cancelsMonitors(job: Job): boolean {
  return among<string>(job.task, 'stop', 'demote', 'migrate_to')
}

/**
 * Records an operation as pending. Notifications are not recorded. A stop, demotion or `migrate_to` cancels the pending monitors.
 * (spec/cluster/outcomes.mu:172)
 */
export function withPendingOperation(own: Own, job: Job): Own {
  return job.task === 'notify'
    ? own
    : job.task === 'reload-agent'
        ? withOutcomes(own, job, append(outcomesOf(own, job), outcome(job, -1, -1, 0, false)))
        : withOutcomes(
            own,
            job,
            append(
              new List<Outcome>(
                outcomesOf(own, job).items.filter(o => !replaces(o, job) && (!cancelsMonitors(job) || o.status !== -1)),
              ),
              withInheritedMark(own, job, pendingEntry(own, job)),
            ),
          )
}

/**
 * The entry of a pending operation. A stop that follows a failed demotion says so, by 8 (running promoted) in place of its expected code.
 * (spec/cluster/outcomes.mu:186)
 */
export function pendingEntry(own: Own, job: Job): Outcome {
  const entry = outcome(job, -1, -1, 0, false)
  return job.task === 'stop' && mayStillBePromoted(outcomesOf(own, job)) ? alter(entry, { expected: 8 }) : entry
}

/** Whether the last demotion has failed, and no stop has ended since. (spec/cluster/outcomes.mu:192) */
export function mayStillBePromoted(outcomes: List<Outcome>): boolean {
  return outcomes.items.some(
    o => !o.latest &&
      (o.status === -1
        ? o.task === 'stop' && o.expected === 8
        : o.task === 'demote' && (o.status !== 0 || o.code !== 0))
  )
}

/**
 * Records a result. `fatal` is `start-failure-is-fatal`: a failed start then sets the fail count to infinity, as a failed stop always
 * does. (spec/cluster/outcomes.mu:200)
 */
export function withAgentResult(own: Own, job: Job, ending: Ending, fatal: boolean): Own {
  if (job.task === 'notify') {
    return own
  }
  if (job.task === 'reload-agent') {
    return withReloadResult(own, job, ending)
  }
  const queued = new List<Outcome>(
    outcomesOf(own, job).items.filter(o => replaces(o, job) && o.status === -1 && o.task !== job.task),
  )
  if (size(queued) !== 0) {
    return own
  }
  const result = withInheritedMark(own, job, outcome(job, ending.status, ending.code, ending.at, false))
  const now = withRoute(result, outcomesOf(own, job))
  if (isProbe(job) && now.parameters === 'Restarting' && !mayRun(List.of<Outcome>(now))) {
    return alter(own, {
      histories: new List<History>(own.histories.items.filter(h => h.name !== job.name || h.number !== job.number)),
    })
  }
  const others = new List<Outcome>(outcomesOf(own, job).items.filter(o2 => !replaces(o2, job)))
  if (!failed(job, ending)) {
    return withOutcomes(
      own,
      job,
      append(new List<Outcome>(others.items.filter(o3 => job.task !== 'stop' || o3.interval === 0 || o3.latest)), now),
    )
  }
  const past = new List<Outcome>(others.items.filter(o4 => !o4.latest))
  const failure = alter(result, { latest: true })
  const seen = withOutcomes(
    own,
    job,
    job.interval === 0 ? concat(past, List.of<Outcome>(failure, now)) : append(past, failure),
  )
  return withFailureCounted(seen, job, ending, job.task === 'stop' || job.task === 'start' && fatal)
}

/**
 * Updates the fail count, which is kept per operation. A failed probe does not increase it, but its exit reason is recorded.
 * (spec/cluster/outcomes.mu:228)
 */
export function withFailureCounted(own: Own, job: Job, ending: Ending, fatal: boolean): Own {
  const before2 = sum(own.failures.items.filter(f => isOf(f, job)).map(f => f.count), '229:16')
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

/** spec/cluster/outcomes.mu:243 */
export function isOf(f: Failures, job: Job): boolean {
  return f.name === job.name && f.number === job.number && f.task === job.task && f.interval === job.interval
}

/**
 * Records the result of a reload. The role is unchanged, so the last action stays in the history. Its parameters count as current if
 * the reload succeeded and they have not changed again since it began. (spec/cluster/outcomes.mu:248)
 */
export function withReloadResult(own: Own, job: Job, ending: Ending): Own {
  const all = outcomesOf(own, job)
  const current = !failed(job, ending) && all.items.some(o => o.task === job.task && o.parameters === 'Same')
  return withOutcomes(
    own,
    job,
    new List<Outcome>(
      all.items.filter(o2 => o2.task !== job.task).map(
        o2 => current && o2.interval === 0 && !o2.latest ? alter(o2, { parameters: 'Same' }) : o2
      ),
    ),
  )
}

/**
 * Copies a migration's source and target from the pending entry, and drops the time. With times, the scheduler would order the two
 * halves by the clocks of two nodes. Without them, it assumes that the resource is active on both until the source has stopped it.
 * (spec/cluster/outcomes.mu:264)
 */
export function withRoute(now: Outcome, outcomes: List<Outcome>): Outcome {
  const pending = first(
    new List<Outcome>(outcomes.items.filter(o => o.status === -1 && o.task === now.task && o.target !== null)),
  )
  if (pending !== null) return alter(now, { source: pending.source, target: pending.target, changed: null })
  return now
}

/** Clears a resource's fail counts and its record of the last failure. (spec/cluster/outcomes.mu:275) */
export function withFailuresCleared(own: Own, name2: string): Own {
  return alter(own, {
    failures: new List<Failures>(own.failures.items.filter(f => f.name !== name2)),
    histories: new List<History>(
      own.histories.items.map(
        h => h.name === name2 ? alter(h, { outcomes: new List<Outcome>(h.outcomes.items.filter(o => !o.latest)) }) : h
      ),
    ),
  })
}

/** Marks the histories of these resources as having outdated parameters. (spec/cluster/outcomes.mu:285) */
export function withOutdatedParameters(own: Own, names: SortedSet<string>): Own {
  return alter(own, {
    histories: new List<History>(
      own.histories.items.map(
        h => has(names, h.name)
          ? alter(h, { outcomes: new List<Outcome>(h.outcomes.items.map(o => withOutdatedMark(o))) })
          : h
      ),
    ),
  })
}

/**
 * Deletes a resource's history and fail counts, so that the scheduler probes it again.
 * (spec/cluster/outcomes.mu:294)
 */
export function withoutHistory(own: Own, name2: string): Own {
  return alter(own, {
    failures: new List<Failures>(own.failures.items.filter(f => f.name !== name2)),
    histories: new List<History>(own.histories.items.filter(h => h.name !== name2)),
  })
}

/**
 * Applies a cleanup: deletes the histories and fail counts of these resources, except for the `keptByCleanup` histories.
 * (spec/cluster/outcomes.mu:301)
 */
export function afterCleanup(own: Own, names: SortedSet<string>, pinned: SortedSet<string>, cib: Cib): Own {
  return withHistoriesErased(own, names, keptByCleanup(own, names, pinned, cib))
}

/**
 * The instances whose history survives a cleanup: those that may be active with an agent or parameters that the CIB no longer has,
 * since no probe would find them, and those that are running and `pinned`, which means under a ticket's `loss-policy=fence`.
 * (spec/cluster/outcomes.mu:305)
 */
export function keptByCleanup(
  own: Own,
  names: SortedSet<string>,
  pinned: SortedSet<string>,
  cib: Cib,
): SortedSet<Instance> {
  return setOf<Instance>(
    own.histories.items.filter(
      h => has(names, h.name) && (isObsolete(h, cib) || has(pinned, h.name) && runs(h.outcomes))
    ).map(h => Instance$({ name: h.name, number: h.number })),
  )
}

/**
 * Deletes the fail counts of these resources, and their histories except for the `kept` instances.
 * (spec/cluster/outcomes.mu:312)
 */
export function withHistoriesErased(own: Own, names: SortedSet<string>, kept: SortedSet<Instance>): Own {
  return alter(own, {
    failures: new List<Failures>(own.failures.items.filter(f => !has(names, f.name))),
    histories: new List<History>(
      own.histories.items.filter(
        h => !has(names, h.name) || has(kept, Instance$({ name: h.name, number: h.number }))
      ).map(h => has(names, h.name) ? stopAgain(h) : h),
    ),
  })
}

/**
 * Removes the record of the last failure, and rewrites a stop as a successful start, so that a failed stop is scheduled again.
 * (spec/cluster/outcomes.mu:322)
 */
export function stopAgain(h: History): History {
  return alter(h, {
    outcomes: new List<Outcome>(
      h.outcomes.items.filter(o => !o.latest).map(
        o => o.task === 'stop' ? alter(o, { task: 'start', status: 0, code: 0 }) : o
      ),
    ),
  })
}

/**
 * Whether the resource may be active with an agent or parameters that the CIB no longer has.
 * (spec/cluster/outcomes.mu:331)
 */
export function isObsolete(h: History, cib: Cib): boolean {
  const configured = cib.resources.items.some(
    r => r.name === h.name && r.class === h.class && r.provider === h.provider && r.type === h.type
  )
  return mayRun(h.outcomes) &&
    h.outcomes.items.some(o => o.interval === 0 && !o.latest && (!configured || o.parameters === 'Restarting'))
}

/** Removes the entries of a cancelled recurring operation. (spec/cluster/outcomes.mu:341) */
export function withoutMonitor(own: Own, job: Job): Own {
  return withOutcomes(
    own,
    job,
    new List<Outcome>(outcomesOf(own, job).items.filter(o => o.interval !== job.interval || o.task !== job.task)),
  )
}

/** Sets a transient attribute, or removes it with `None`. (spec/cluster/outcomes.mu:345) */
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
 * (spec/cluster/outcomes.mu:356)
 */
export function withUnfencedMark(own: Own): Own {
  return withTransientValue(own, '#node-unfenced', valueOne)
}

/**
 * Whether the resource is running, according to its last non-recurring operation. A pending or failed stop counts as running.
 * (spec/cluster/outcomes.mu:367)
 */
export function runs(outcomes: List<Outcome>): boolean {
  const o = last(new List<Outcome>(outcomes.items.filter(o2 => !o2.latest && o2.interval === 0)))
  if (o === null) return false
  return o.status !== 0
    ? o.task !== 'monitor' && o.task !== 'start'
    : o.task === 'monitor' ? o.code === 0 || o.code === 8 : o.task !== 'stop' || o.code !== 0
}

/** Whether an online node has a pending operation. (spec/cluster/outcomes.mu:378) */
export function busy(node: NodeEntry): boolean {
  const p = node.peer
  if (p !== null) return p.online > 0 && p.histories.items.some(h => h.outcomes.items.some(o => o.status === -1))
  return false
}

/**
 * Whether the resource is running, or a failed or pending operation may have left it running.
 * (spec/cluster/outcomes.mu:384)
 */
export function mayRun(outcomes: List<Outcome>): boolean {
  const o = last(new List<Outcome>(outcomes.items.filter(o2 => !o2.latest && o2.interval === 0)))
  if (o === null) return size(outcomes) !== 0
  return o.status !== 7 &&
    !(o.status === 0 && (o.task === 'stop' && o.code === 0 || o.task === 'monitor' && among<number>(o.code, 5, 7)))
}
