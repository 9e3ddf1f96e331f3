// Written by `npm run gen` from spec/cluster/gate/unproven.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { emptyMap, emptySet, get, keepKeys, keepPairs, keysOf, pairs, put, size, union } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedMap, type SortedSet, same, setOf } from '../../../src/core/value.ts'
import { instanceOf } from '../../cluster/cleanup.ts'
import { isFencingEnabled } from '../../cluster/gate/limits.ts'
import { type RoleRecord, recordedHolders, roleIn } from '../../cluster/gate/roles.ts'
import { isActionEntry, mayRun, showsFailure } from '../../cluster/history-entries.ts'
import type { Cluster } from '../../cluster/messages.ts'
import { type Instance, nodeHistoryOf } from '../../cluster/outcomes.ts'
import { isClean, isOnline } from '../../cluster/peers.ts'
import { dependencies, dependents } from '../../cluster/ticket-loss.ts'
import type { NodeEntry, Ticket } from '../../policy/cib.ts'
import { promoted, started, stopped } from '../../policy/state.ts'

/**
 * The remembered roles that no working agent accounts for. The operator is told of them, because the cluster may never lower them.
 */

const file = 'spec/cluster/gate/unproven.mu'
const { itemAt, valueAt } = partialOps(file)

/** Whether an online node's history shows the instance as active, without a failed action. */
export function isAccountedFor(node: NodeEntry, instance: Instance): boolean {
  return isOnline(node) &&
    nodeHistoryOf(node).histories.items.some(
      h => same(instanceOf(h), instance) &&
        mayRun(h.outcomes) &&
        !h.outcomes.items.some(o => isActionEntry(o) && showsFailure(o))
    )
}

/** Omits the nodes that await their fencing, and without fencing all that are offline. */
export function unprovenRoles(
  cluster: Cluster,
  roles: SortedMap<NodeId, SortedMap<Instance, RoleRecord>>,
): SortedMap<NodeId, SortedMap<Instance, RoleRecord>> {
  let table: SortedMap<NodeId, SortedMap<Instance, RoleRecord>> = emptyMap<NodeId, SortedMap<Instance, RoleRecord>>()
  for (const [n, records] of pairs(keepKeys(roles, keysOf(cluster.hosts)))) {
    const node = itemAt(cluster.cib.nodes, valueAt(cluster.hosts, n, '23:34'), '23:16')
    if (isOnline(node) || isClean(node) && isFencingEnabled(cluster.cib)) {
      const unproven = keepPairs(records, (i, r) => roleIn(r) > stopped && !isAccountedFor(node, i))
      if (size(unproven) !== 0) {
        table = put(table, n, unproven)
      }
    }
  }
  return table
}

/** By resource, the nodes with such a role. */
export function unprovenHolders(
  cluster: Cluster,
  roles: SortedMap<NodeId, SortedMap<Instance, RoleRecord>>,
): SortedMap<string, SortedSet<NodeId>> {
  let all: SortedMap<string, SortedSet<NodeId>> = emptyMap<string, SortedSet<NodeId>>()
  for (const [n, records] of pairs(unprovenRoles(cluster, roles))) {
    for (const i of keysOf(records).items) {
      const key = i.name
      all = put(all, key, union(get(all, i.name) ?? emptySet<NodeId>(), setOf<NodeId>([n])))
    }
  }
  return all
}

/** The resources that may still have a role which needs this ticket, with the nodes of each. */
export function holdersOfTicket(
  cluster: Cluster,
  table: SortedMap<NodeId, SortedMap<Instance, RoleRecord>>,
  ticket: string,
): SortedMap<string, SortedSet<NodeId>> {
  let all: SortedMap<string, SortedSet<NodeId>> = emptyMap<string, SortedSet<NodeId>>()
  for (const t of dependencies(cluster.cib).items.filter(one => one.ticket === ticket)) {
    for (const name2 of dependents(cluster.cib, t).items) {
      const nodes = recordedHolders(table, setOf<string>([name2]), t.role === promoted ? promoted : started)
      if (size(nodes) !== 0) {
        all = put(all, name2, nodes)
      }
    }
  }
  return all
}
