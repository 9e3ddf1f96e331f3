// Written by `npm run gen` from spec/policy/unpack/failures.mu. Do not edit.

import { alter, concat, emptyMap, first, given, last, merge } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, maker } from '../../../src/core/value.ts'
import type { FailCountEntry, OpHistoryEntry, Operation } from '../../policy/cib.ts'
import { taskDemote, taskMonitor, taskPromote, taskStart, taskStop } from '../../policy/ocf.ts'
import { plus } from '../../policy/scores.ts'
import { type SchedulerState, promoted, started, stopped, unpromoted } from '../../policy/state.ts'
import { type Value, durationValue, emptyContext, merged, textValue } from '../../policy/values.ts'

/**
 * Failure policy and fail counts: the operation option `on-fail` with its defaults, and the meta-attributes migration-threshold
 * and failure-timeout.
 *
 * `r` is the index of a resource, and `h` that of a node.
 */

const file = 'spec/policy/unpack/failures.mu'
const { div, int, itemAt, max, sum } = partialOps(file)

/** A fail count, and the time of the last failure. */
export type FailCountTotal = Rec & { readonly count: number; readonly last: number }

export const FailCountTotalShape: RecordShape = {
  kind: 'record',
  name: 'Count',
  source: 'FailCountTotal',
  tag: false,
  fields: [{ name: 'count', shape: { kind: 'int' } }, { name: 'last', shape: { kind: 'int' } }],
}

const FailCountTotal$ = maker<FailCountTotal>('count', 'last')

/**
 * Ranks on-fail values; the more severe one overrides the other, and fence is the highest. `reset` fences a remote node and
 * reconnects, `container` restarts the resource's container, and `ban` is on-fail=migrate.
 */
export function severity(onFail: string): number {
  if (onFail === 'ignore') return 0
  if (onFail === 'demote') return 1
  if (onFail === 'restart') return 2
  if (onFail === 'reset') return 3
  if (onFail === 'container') return 4
  if (onFail === 'ban') return 5
  if (onFail === 'block') return 6
  if (onFail === 'stop') return 7
  if (onFail === 'standby') return 8
  return 9
}

/** The options of an operation. Its XML attributes override its meta-attributes, which override op_defaults. */
export function operationOptions(
  work: SchedulerState,
  r: number,
  task: string,
  interval: number,
): SortedMap<string, Value> {
  const resource = itemAt(work.resources, r, '29:18')
  const entry = itemAt(work.cib.resources, resource.entry, '30:15')
  const context = alter(emptyContext, {
    class: entry.class,
    provider: entry.provider,
    type: entry.type,
    operation: task,
    interval,
  })
  const own = given(
    first(new List<Operation>(resource.operations.items.filter(o => o.name === task && o.interval === interval))),
    it => it !== null ? merge(merged(it.blocks, context), it.values) : emptyMap<string, Value>(),
  )
  return merge(merged(work.cib.operationDefaults, context), own)
}

/**
 * The effective on-fail of an operation. The default is restart; for a stop it is fence, or block if fencing is disabled.
 */
export function onFailOf(work: SchedulerState, r: number, task: string, interval: number): string {
  const configured = textValue(operationOptions(work, r, task, interval), 'on-fail', '')
  const fencing = work.options.fencing
  const inherited: string = task === taskDemote
    ? promotedMonitorOnFail(itemAt(work.resources, r, '49:68').operations)
    : ''
  const forced = losesConnection(work, r, task, interval) && !itemAt(work.resources, r, '51:65').managed
  const fallback = defaultOnFail(work, r, task, interval)
  if (fallback !== '' && (configured === '' && inherited === '' || configured === 'restart-container' || forced)) {
    return fallback
  }
  if (task === taskStop) {
    if (configured === 'ignore' || configured === 'nothing') {
      return 'ignore'
    }
    if (configured === 'block') {
      return 'block'
    }
    if (configured === 'restart' || configured === 'migrate') {
      return configured === 'migrate' ? 'ban' : 'restart'
    }
    return fencing ? 'fence' : configured === 'fence' ? 'stop' : 'block'
  }
  const wanted: string = configured === '' ? inherited : configured
  const demotes = task === taskPromote ||
    itemAt(work.resources, r, '67:22').operations.items.some(
      o => o.name === task && o.interval === interval && o.role === promoted && interval > 0
    )
  if (wanted === 'block') return 'block'
  if (wanted === 'fence') return fencing ? 'fence' : 'stop'
  if (wanted === 'standby') return 'standby'
  if (wanted === 'ignore') return 'ignore'
  if (wanted === 'nothing') return 'ignore'
  if (wanted === 'migrate') return 'ban'
  if (wanted === 'stop') return 'stop'
  if (wanted === 'demote') return demotes ? 'demote' : 'restart'
  return 'restart'
}

/** The default on-fail for a resource in a container or a remote connection, or "" for other resources. */
export function defaultOnFail(work: SchedulerState, r: number, task: string, interval: number): string {
  return itemAt(work.resources, r, '84:6').container !== null
    ? 'container'
    : !losesConnection(work, r, task, interval) ? '' : itemAt(work.resources, r, '86:11').managed ? 'reset' : 'stop'
}

/** Whether the failure of this operation means that the connection to a remote node is lost. */
export function losesConnection(work: SchedulerState, r: number, task: string, interval: number): boolean {
  const h = itemAt(work.resources, r, '90:91').connects
  if (h !== null) return itemAt(work.hosts, h, '91:14').reach === 'Remote' &&
    task !== taskStart &&
    (task !== taskMonitor || interval > 0)
  return false
}

/**
 * The on-fail that a demote inherits from the recurring monitors for the promoted role: the last value that is set and is not demote.
 * It is "" if there is none.
 */
export function promotedMonitorOnFail(operations: List<Operation>): string {
  const policies = new List<string>(
    operations.items.filter(
      o => o.name === taskMonitor &&
        o.interval > 0 &&
        o.role === promoted &&
        textValue(o.values, 'on-fail', 'demote') !== 'demote'
    ).map(o => textValue(o.values, 'on-fail', '')),
  )
  return last(policies) ?? ''
}

/** The role that a resource should have after a failure. */
export function roleAfter(task: string, onFail: string): number {
  return onFail === 'stop' ? stopped : task === taskPromote ? unpromoted : started
}

/** The total fail count of a resource on a node. For an anonymous clone it covers all instances. */
export function failCountOn(work: SchedulerState, r: number, h: number): FailCountTotal {
  const resource = itemAt(work.resources, r, '118:18')
  const matching = new List<FailCountEntry>(
    itemAt(work.cib.nodes, h, '121:14').failures.items.filter(
      f => f.name === resource.name && (!resource.unique || f.number === resource.number)
    ),
  )
  let count: number = 0
  for (const f2 of matching.items) {
    count = plus(count, f2.count)
  }
  return FailCountTotal$({
    count,
    last: max(concat(List.of<number>(0), new List<number>(matching.items.map(f3 => f3.last ?? 0))), '126:45'),
  })
}

/** The failure-timeout in seconds, or 0 for none. A connection's reconnect_interval overrides it. */
export function failureTimeoutOf(work: SchedulerState, r: number): number {
  const resource = itemAt(work.resources, r, '131:18')
  const ms: number = resource.pause > 0 ? resource.pause : durationValue(resource.meta, 'failure-timeout', 0)
  return div(int(ms + 500, '135:11'), 1000, '135:10')
}

/**
 * Whether a resource has reached its migration-threshold on a node. Except in bundles, the failures of the resources whose container
 * it is (`contents`) count too.
 */
export function reachedThreshold(work: SchedulerState, r: number, h: number): boolean {
  const resource = itemAt(work.resources, r, '141:18')
  if (resource.threshold === 0 || resource.ignoresFailures) {
    return false
  }
  const all = resource.bundle === null ? concat(List.of<number>(r), resource.contents) : List.of<number>(r)
  const count = sum(all.items.map(i => unexpiredFailCount(work, i, h, failureTimeoutOf(work, i)).count), '144:15')
  return count > 0 && count >= resource.threshold
}

/** The fail count after applying failure-timeout. A failure with on-fail=block never expires. */
export function unexpiredFailCount(work: SchedulerState, r: number, h: number, timeout: number): FailCountTotal {
  const all = failCountOn(work, r, h)
  const expired = timeout > 0 &&
    all.last > 0 &&
    work.cib.now > int(all.last + timeout, '152:53') &&
    !hasBlockingFailure(work, r, h)
  return expired ? FailCountTotal$({ count: 0, last: 0 }) : all
}

/** Whether an operation with on-fail=block has failed on the node. */
export function hasBlockingFailure(work: SchedulerState, r: number, h: number): boolean {
  const blocking = new List<Operation>(
    itemAt(work.resources, r, '158:30').operations.items.filter(o => textValue(o.values, 'on-fail', '') === 'block'),
  )
  return blocking.items.some(
    o2 => historyOn(work, r, h).items.some(
      f => o2.name === f.task && o2.interval === f.interval && (f.latest || f.code !== f.expected)
    )
  )
}

/** The operation history of a resource on a node, oldest first. */
export function historyOn(work: SchedulerState, r: number, h: number): List<OpHistoryEntry> {
  const resource = itemAt(work.resources, r, '166:18')
  const p = itemAt(work.cib.nodes, h, '167:16').peer
  if (p === null) return List.of<OpHistoryEntry>()
  const entries = first(
    new List<List<OpHistoryEntry>>(
      p.histories.items.filter(
        history => history.name === resource.name && (!resource.unique || history.number === resource.number)
      ).map(history => history.outcomes),
    ),
  )
  if (entries !== null) return entries
  return List.of<OpHistoryEntry>()
}
