// Written by `npm run gen` from spec/cluster/shutdown-locks.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import {
  alter,
  concat,
  emptyMap,
  get,
  has,
  indices,
  intersect,
  keepKeys,
  keepPairs,
  keysOf,
  mapValues,
  pairs,
  put,
  size,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../src/core/value.ts'
import { mayRun } from '../cluster/history-entries.ts'
import type { Cluster, ShutdownLock } from '../cluster/messages.ts'
import { nodeHistoryOf } from '../cluster/outcomes.ts'
import type { Cib } from '../policy/cib.ts'
import type { SchedulerState } from '../policy/state.ts'
import { optionsOf } from '../policy/unpack/options.ts'
import { type NameValueSet, type Rule, type Value, emptyContext, merged } from '../policy/values.ts'

/**
 * The locks of `shutdown-lock`. The scheduler decides which resources to lock to a node that shuts down, and keeps a locked resource off
 * all other nodes (`policy/constraints/locks`). Pacemaker stores each lock in the resource's history on that node. Here a node's
 * history leaves with it, so the members keep the locks separately (`cluster/controller/time`).
 *
 * A lock ends when its resource starts or is found active, when its node is unclean or has been fenced, when an operator refreshes the
 * resource on that node, and after `shutdown-lock-limit`. As in Pacemaker, it is lost when all nodes stop.
 */

const file = 'spec/cluster/shutdown-locks.mu'
const { int, itemAt, replaceAt, valueAt } = partialOps(file)

const Value$ = maker<Value>('text', 'truth', 'score', 'ms', 'number', 'thousandths')
const Known$ = maker<Rule>('kind', 'holds')
const NameValueSet$ = maker<NameValueSet>('rule', 'values')
const ShutdownLock$ = maker<ShutdownLock>('node', 'since')

/** The locks that apply now. One is recorded when the stop is planned, and applies once that stop has succeeded. */
export function locksInForce(
  cluster: Cluster,
  locks: SortedMap<string, ShutdownLock>,
): SortedMap<string, ShutdownLock> {
  if (size(locks) === 0 || optionsOf(cluster.cib).shutdownLock === null) {
    return emptyMap<string, ShutdownLock>()
  }
  let stopped: SortedSet<string> = intersect(keysOf(locks), setOf<string>(cluster.cib.resources.items.map(r => r.name)))
  for (const node of cluster.cib.nodes.items) {
    stopped = without(
      stopped,
      setOf<string>(
        nodeHistoryOf(node).histories.items.filter(h => has(locks, h.name) && mayRun(h.outcomes)).map(h => h.name),
      ),
    )
  }
  return keepPairs(keepKeys(locks, stopped), (name2, lock) => has(cluster.hosts, lock.node))
}

/**
 * Passes the locks to the scheduler. Each is dated `cib.now`, so that the scheduler lets none expire: that time follows the clock of any
 * node that reports a result.
 */
export function withLocks(cluster: Cluster, locks: SortedMap<string, ShutdownLock>): Cluster {
  let cluster2: Cluster = cluster
  const cib = cluster2.cib
  const held = locksInForce(cluster2, locks)
  const since = Value$({ text: '', truth: null, score: null, ms: null, number: cib.now, thousandths: null })
  for (const r of (size(held) === 0 ? List.of<number>() : indices(cib.resources)).items) {
    const lock = get(held, itemAt(cib.resources, r, '35:18').name)
    if (lock !== null) {
      const name2 = valueAt(
        merged(itemAt(cib.nodes, valueAt(cluster2.hosts, lock.node, '36:35'), '36:25').permanent, emptyContext),
        '#uname',
        '36:18',
      )
      const marks = NameValueSet$({
        rule: Known$({ kind: 'Known', holds: true }),
        values: mapOf<string, Value>([['#locked-to', name2], ['#locked-since', since]]),
      })
      cluster2 = alter(cluster2, {
        cib: alter(cluster2.cib, {
          resources: replaceAt(
            cluster2.cib.resources,
            r,
            alter(itemAt(cluster2.cib.resources, r, '38:7'), {
              meta: concat(List.of<NameValueSet>(marks), itemAt(cib.resources, r, '38:50').meta),
            }),
            '38:7',
          ),
        }),
      })
    } else {}
  }
  return cluster2
}

/** The locks that the scheduler has kept or made. One that `before` has already keeps its time. */
export function locksAfter(
  work: SchedulerState,
  hosts: SortedMap<NodeId, number>,
  before2: SortedMap<string, ShutdownLock>,
): SortedMap<string, ShutdownLock> {
  if (work.options.shutdownLock === null) {
    return emptyMap<string, ShutdownLock>()
  }
  const nodes = mapOf<number, NodeId>(pairs(hosts).map(([n, h]) => [h, n] as const))
  let locks: SortedMap<string, ShutdownLock> = emptyMap<string, ShutdownLock>()
  for (const resource of work.resources.items) {
    const h2 = resource.lock
    matched: {
      if (h2 !== null) {
        if (has(nodes, h2) && !itemAt(work.hosts, h2, '49:56').unclean) {
          const made = ShutdownLock$({ node: valueAt(nodes, h2, '50:37'), since: null })
          const known = get(before2, resource.name) ?? made
          const key = resource.name
          locks = put(locks, key, known.node === made.node ? known : made)
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  return locks
}

/**
 * Whether a cleanup of a resource ends its lock. `namesLockNode` is `None` if the cleanup names no node, and then covers the online ones.
 */
export function cleanupEndsLock(refresh: boolean, namesLockNode: boolean | null, isLockNodeOnline: boolean): boolean {
  return refresh && (namesLockNode ?? isLockNodeOnline)
}

/** Gives the new locks their time. */
export function datedAt(locks: SortedMap<string, ShutdownLock>, now: number): SortedMap<string, ShutdownLock> {
  return mapValues(locks, lock => alter(lock, { since: lock.since ?? now }))
}

/** The first second at which each lock has expired. Without `shutdown-lock-limit` none does. */
export function expiriesOf(cib: Cib, locks: SortedMap<string, ShutdownLock>): SortedMap<string, number> {
  const seconds: number = size(locks) === 0 ? 0 : optionsOf(cib).shutdownLock ?? 0
  return mapOf<string, number>(
    pairs(locks).filter(([name2, lock]) => seconds > 0 && lock.since !== null).map(
      ([name2, lock]) => [name2, int(int((lock.since ?? 0) + seconds, '69:18') + 1, '69:18')] as const
    ),
  )
}

export function expiredAt(cib: Cib, locks: SortedMap<string, ShutdownLock>, now: number): SortedSet<string> {
  return setOf<string>(
    pairs(expiriesOf(cib, locks)).filter(([name2, expiry]) => expiry <= now).map(([name2, expiry]) => name2),
  )
}
