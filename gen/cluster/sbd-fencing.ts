// Written by `npm run gen` from spec/cluster/sbd-fencing.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { among, has, keysOf, pairs, union, without } from '../../src/core/ops.ts'
import { type SortedMap, type SortedSet, setOf } from '../../src/core/value.ts'

/**
 * When a message on sbd's disk counts as fencing.
 *
 * `fence_sbd` succeeds `msgwait` after it has written the message, whether or not a daemon was there to read it. So each node announces
 * a running sbd in a transient attribute, and the others remember the last announcement beyond that node's loss and their own restarts.
 *
 * This assumes that `msgwait` is long enough (see `cluster/models/sbd`), and that no operator ends sbd cleanly on a node that is
 * cut off, or in the last seconds before. An sbd that hangs or dies lets the watchdog expire.
 */

/**
 * The nodes that ran sbd when they were last seen. `announced` has an entry for each member.
 * (spec/cluster/sbd-fencing.mu:10)
 */
export function sbdNodesAfter(known: SortedSet<NodeId>, announced: SortedMap<NodeId, boolean>): SortedSet<NodeId> {
  return union(
    without(known, keysOf(announced)),
    setOf<NodeId>(pairs(announced).filter(([n, runs]) => runs).map(([n, runs]) => n)),
  )
}

/**
 * Whether a call of an sbd device can prove what it reports. Queries and unfencing claim no reset.
 * (spec/cluster/sbd-fencing.mu:14)
 */
export function mayCallSbd(action: string, target: NodeId, sbdNodes: SortedSet<NodeId>): boolean {
  return among<string>(action, 'list', 'status', 'on') || has(sbdNodes, target)
}
