// Written by `npm run gen` from spec/cluster/remote-removal.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { given, intersect, only, size, without } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, type SortedSet } from '../../src/core/value.ts'
import { type Cluster, satellitesOf } from '../cluster/messages.ts'
import { nodeHistoryOf } from '../cluster/outcomes.ts'
import { activeIn } from '../cluster/peers.ts'
import { runsNothing } from '../cluster/roster.ts'
import type { Cib, History } from '../policy/cib.ts'
import { optionsOf } from '../policy/unpack/options.ts'

/** Checks whether satellites can safely be removed from the configuration. */

const file = 'spec/cluster/remote-removal.mu'
const { itemAt, valueAt } = partialOps(file)

/**
 * The satellites that a new CIB removes although they may still have active resources, which the cluster would then start a second
 * time.
 */
export function removedWhileBusy(before2: Cluster, after: Cluster): SortedSet<NodeId> {
  const removed = without(satellitesOf(before2), satellitesOf(after))
  return only(removed, n => mayBeBusy(before2.cib, valueAt(before2.hosts, n, '14:59')))
}

export function mayBeBusy(cib: Cib, host: number): boolean {
  const entry = itemAt(cib.nodes, host, '18:15')
  const options = optionsOf(cib)
  const online: boolean = given(entry.peer, it => it !== null ? it.online > 0 : false)
  return online || !runsNothing(entry, options) || options.fencing && size(activeIn(nodeHistoryOf(entry))) !== 0
}

/**
 * The satellites of the CIB that a reload removes from the parents' list. The parents would disconnect them, and the cluster would
 * then fence healthy machines.
 */
export function unlistedWhileNeeded(
  cluster: Cluster,
  listed: SortedSet<NodeId>,
  next: SortedSet<NodeId>,
): SortedSet<NodeId> {
  return intersect(satellitesOf(cluster), without(listed, next))
}
