// Written by `npm run gen` from spec/cluster/models/whole-nodes.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { get, given, without } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { type List, type SortedSet, setOf } from '../../../src/core/value.ts'
import type { Cluster } from '../../cluster/messages.ts'
import { migratable } from '../../cluster/migration.ts'
import { type Own, runs } from '../../cluster/outcomes.ts'
import type { Cib, Outcome } from '../../policy/cib.ts'

/**
 * Whole nodes with resources. Recorded runs are checked against these models, which have too many states to explore.
 */

const file = 'spec/cluster/models/whole-nodes.mu'
const { itemAt } = partialOps(file)

/**
 * The resources that a node's own history shows as running, and that may run only once. The source of a live migration is stopped
 * after the target has taken over, so only `RecordedActivity` checks a resource that can migrate.
 * (spec/cluster/models/whole-nodes.mu:18)
 */
export function alone(own: Own, cib: Cib): SortedSet<string> {
  return without(
    setOf<string>(
      own.histories.items.filter(h => runs(h.outcomes) && !isPrecaution(h.outcomes) && isSingle(h.name, cib)).map(
        h => h.name
      ),
    ),
    migratable(cib),
  )
}

/**
 * Whether a stop is pending after a failed probe. No result has then shown that the resource runs there.
 * (spec/cluster/models/whole-nodes.mu:22)
 */
export function isPrecaution(outcomes: List<Outcome>): boolean {
  return outcomes.items.some(o => o.latest && o.task === 'monitor' && o.interval === 0) &&
    outcomes.items.some(o2 => o2.task === 'stop' && o2.status === -1)
}

/** spec/cluster/models/whole-nodes.mu:25 */
export function isSingle(name2: string, cib: Cib): boolean {
  return cib.resources.items.some(
    r => r.name === name2 &&
      r.class !== 'stonith' &&
      given(
        r.parent,
        it =>
          it === null
            ? true
            : itemAt(cib.resources, it, '31:20').sort === 'Group' && itemAt(cib.resources, it, '31:58').parent === null,
      )
  )
}

/**
 * Whether a member regards this node as cleanly down: it was fenced, or has shut down.
 * (spec/cluster/models/whole-nodes.mu:35)
 */
export function isGone(cluster: Cluster, node: NodeId): boolean {
  const h = get(cluster.hosts, node)
  if (h === null) return false
  const p = itemAt(cluster.cib.nodes, h, '37:20').peer
  if (p === null) return false
  return p.online <= 0 && p.expected === 'down'
}
