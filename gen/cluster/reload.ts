// Written by `npm run gen` from spec/cluster/reload.mu. Do not edit.

import { alter, emptySet, has, size } from '../../src/core/ops.ts'
import { List, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import { type Instance, nodeHistoryOf, runs } from '../cluster/outcomes.ts'
import { withNodeHistory } from '../cluster/peers.ts'
import type { History, NodeEntry, Outcome } from '../policy/cib.ts'

/**
 * Reloads. A change of parameters restarts a resource, unless its agent can reload every changed parameter. Only the node that runs
 * the resource knows the agent and the old parameters, so the controller waits for that node's comparison before it runs the
 * scheduler.
 */

const Instance$ = maker<Instance>('name', 'number')

/** spec/cluster/reload.mu:9 */
export function instanceOf(h: History): Instance {
  return Instance$({ name: h.name, number: h.number })
}

/** Whether an OCF resource is running with other parameters than the CIB has. (spec/cluster/reload.mu:12) */
export function isOutdated(h: History): boolean {
  return h.class === 'ocf' &&
    h.outcomes.items.some(o => o.parameters === 'Restarting' && o.interval === 0 && !o.latest) &&
    runs(h.outcomes)
}

/** spec/cluster/reload.mu:17 */
export function outdatedOn(node: NodeEntry): SortedSet<Instance> {
  return setOf<Instance>(nodeHistoryOf(node).histories.items.filter(h => isOutdated(h)).map(h => instanceOf(h)))
}

/**
 * Marks these instances so that the scheduler reloads them instead of restarting them.
 * (spec/cluster/reload.mu:21)
 */
export function withReloads(node: NodeEntry, reloadable: SortedSet<Instance>): NodeEntry {
  if (size(reloadable) === 0) {
    return node
  }
  const own = nodeHistoryOf(node)
  return withNodeHistory(
    node,
    alter(own, {
      histories: new List<History>(own.histories.items.map(h => has(reloadable, instanceOf(h)) ? reloading(h) : h)),
    }),
  )
}

/** spec/cluster/reload.mu:30 */
export function reloading(h: History): History {
  return alter(h, {
    outcomes: new List<Outcome>(
      h.outcomes.items.map(o => o.parameters === 'Restarting' ? alter(o, { parameters: 'Reloadable' }) : o),
    ),
  })
}
