// Written by `npm run gen` from spec/cluster/recheck.mu. Do not edit.

import { append, emptyMap, emptySet, first, get, has, indices, keysOf, put, size, union } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../src/core/value.ts'
import { nodeHistoryOf } from '../cluster/outcomes.ts'
import { isOnline } from '../cluster/peers.ts'
import type { Step, StepCommand } from '../cluster/steps.ts'
import type { Cib, FailCountEntry, NodeEntry } from '../policy/cib.ts'
import { type SchedulerState, allNamed } from '../policy/state.ts'
import { failCountOn, failureTimeoutOf, unexpiredFailCount } from '../policy/unpack/failures.ts'
import { type NameValueSet, durationValue, emptyContext, merged } from '../policy/values.ts'

/**
 * When the passing of time alone causes a transition.
 *
 * Each transition can disturb something: for a few configurations the scheduler, like Pacemaker's, restarts a resource every time that it
 * runs. A tick of the clock therefore runs it only if a failure may have expired, or after `cluster-recheck-interval`.
 */

const file = 'spec/cluster/recheck.mu'
const { div, int, itemAt, mod, valueAt } = partialOps(file)

const ClearFailCount$ = maker<StepCommand>('kind', 'host', 'name')
const Step$ = maker<Step>('deed', 'action', 'after', 'begun')

export function setsFailureTimeout(blocks: List<NameValueSet>): boolean {
  return blocks.items.some(b => has(keysOf(b.values), 'failure-timeout'))
}

export function failuresMayExpire(cib: Cib): boolean {
  return (setsFailureTimeout(cib.resourceDefaults) || cib.resources.items.some(r => setsFailureTimeout(r.meta))) &&
    cib.nodes.items.some(
      n => size(n.failures) !== 0 || nodeHistoryOf(n).histories.items.some(h => h.outcomes.items.some(o => o.latest))
    )
}

/**
 * Ticks come once a minute, so one falls in the first minute of each interval. An interval of 0 disables the periodic run.
 */
export function isRecheckDue(cib: Cib, now: number): boolean {
  const interval = div(
    durationValue(merged(cib.settings, emptyContext), 'cluster-recheck-interval', 900000),
    1000,
    '23:18',
  )
  return interval > 0 && mod(now, interval, '24:27') < 60 || failuresMayExpire(cib)
}

/**
 * The time of the last failure of each resource on a node. A failed probe has no fail count, so only its history shows it.
 */
export function lastFailures(node: NodeEntry): SortedMap<string, number> {
  let times: SortedMap<string, number> = emptyMap<string, number>()
  for (const f of node.failures.items) {
    const key = f.name
    times = put(times, key, Math.max(get(times, f.name) ?? 0, f.last ?? 0))
  }
  for (const h of nodeHistoryOf(node).histories.items) {
    for (const o of h.outcomes.items) {
      if (o.latest) {
        const key2 = h.name
        times = put(times, key2, Math.max(get(times, h.name) ?? 0, o.changed ?? 0))
      }
    }
  }
  return times
}

/** The next second in which the scheduler would find a failure expired. */
export function nextExpiryIn(work: SchedulerState): number | null {
  if (!failuresMayExpire(work.cib)) {
    return null
  }
  let expiries: SortedSet<number> = emptySet<number>()
  for (const times of work.cib.nodes.items.filter(node => isOnline(node)).map(node => lastFailures(node))) {
    const failed = new List<number>(
      indices(work.resources).items.filter(
        r => has(times, itemAt(work.resources, r, '47:13').name) && failureTimeoutOf(work, r) > 0
      ),
    )
    expiries = union(
      expiries,
      setOf<number>(
        failed.items.map(
          r2 => int(
            int(
              valueAt(times, itemAt(work.resources, r2, '49:36').name, '49:30') + failureTimeoutOf(work, r2),
              '49:30',
            ) +
              1,
            '49:30',
          )
        ),
      ),
    )
  }
  return first(new List<number>(expiries.items.filter(t => t > work.cib.now)))
}

/**
 * Steps that clear the expired fail counts. The scheduler clears one only if an entry of the history is as old. But a failed migration has
 * no time, and a demotion may have removed the record of the failure.
 */
export function overdueClearings(work: SchedulerState): SortedMap<number, Step> {
  let commands: List<StepCommand> = List.of<StepCommand>()
  for (const h2 of indices(work.hosts).items.filter(
    h => size(itemAt(work.cib.nodes, h, '61:11').failures) !== 0 &&
      itemAt(work.hosts, h, '61:48').online &&
      !itemAt(work.hosts, h, '61:77').unclean
  )) {
    for (const name2 of setOf<string>(itemAt(work.cib.nodes, h2, '63:35').failures.items.map(f => f.name)).items) {
      const failed = new List<number>(allNamed(work, name2).items.filter(r => failCountOn(work, r, h2).count > 0))
      if (size(failed) !== 0 &&
        failed.items.every(r2 => unexpiredFailCount(work, r2, h2, failureTimeoutOf(work, r2)).count === 0)) {
        commands = append(commands, ClearFailCount$({ kind: 'Forgives', host: h2, name: name2 }))
      }
    }
  }
  return mapOf<number, Step>(
    indices(commands).items.map(
      i => [
        i,
        Step$({ deed: itemAt(commands, i, '70:29'), action: -1, after: emptySet<number>(), begun: false }),
      ] as const
    ),
  )
}
