// Written by `npm run gen` from spec/cluster/models/whole-nodes.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { get, given, without } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedSet, setOf } from '../../../src/core/value.ts'
import { runs } from '../../cluster/history-entries.ts'
import type { Cluster } from '../../cluster/messages.ts'
import { migratable } from '../../cluster/migration.ts'
import type { NodeHistory } from '../../cluster/outcomes.ts'
import type { Cib, OpHistoryEntry } from '../../policy/cib.ts'
import { taskStop } from '../../policy/ocf.ts'

/**
 * Whole nodes with resources. Recorded runs are checked against the properties of these models, which have too many states to explore.
 */

const file = 'spec/cluster/models/whole-nodes.mu'
const { itemAt } = partialOps(file)

/**
 * The resources that a node's own history shows as running, and that may run only once. The source of a live migration is stopped
 * after the target has taken over, so only `RecordedActivity` checks a resource that can migrate.
 */
export function alone(own: NodeHistory, cib: Cib): SortedSet<string> {
  return without(
    setOf<string>(
      own.histories.items.filter(h => isShownRunning(h.outcomes) && isSingle(h.name, cib)).map(h => h.name),
    ),
    migratable(cib),
  )
}

/**
 * A pending or failed stop shows nothing: it may be a precaution after a failed probe or an injected failure, on a node where the
 * resource never ran. `RecordedActivity` remembers a resource that did run until its stop succeeds.
 */
export function isShownRunning(entries: List<OpHistoryEntry>): boolean {
  return runs(new List<OpHistoryEntry>(entries.items.filter(o => o.task !== taskStop)))
}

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

/** Whether a member regards this node as cleanly down: it was fenced, or has shut down. */
export function isGone(cluster: Cluster, node: NodeId): boolean {
  const h = get(cluster.hosts, node)
  if (h === null) return false
  const p = itemAt(cluster.cib.nodes, h, '37:20').peer
  if (p === null) return false
  return p.online <= 0 && p.expected === 'down'
}
