// Written by `npm run gen` from spec/cluster/sbd-fencing.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { among, has, keysOf, only, pairs, union, without } from '../../src/core/ops.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { type Rec, type SortedMap, type SortedSet, setOf } from '../../src/core/value.ts'

/**
 * When a message on sbd's disk counts as fencing.
 *
 * `fence_sbd` succeeds `msgwait` after it has written the message, whether or not a daemon was there to read it. So each node announces
 * a running sbd in a transient attribute, and the others remember the last announcement beyond that node's loss and their own restarts.
 * A node that was away has missed announcements, so the members also share what they remember, and all of them have to agree.
 *
 * `cluster/models/sbd` checks that. It assumes that `msgwait` is long enough, that a majority of the nodes hears of it whenever an
 * operator ends sbd cleanly, and that no state folder is replaced by an older one. An sbd that hangs or dies lets the watchdog expire.
 */

/** A member's attributes. */
export type SbdAnnouncement = Rec & { readonly runs: boolean; readonly known: SortedSet<NodeId> }

export const SbdAnnouncementShape: RecordShape = {
  kind: 'record',
  name: 'SbdAnnouncement',
  tag: false,
  fields: [{ name: 'runs', shape: { kind: 'bool' } }, { name: 'known', shape: { kind: 'set', of: { kind: 'node' } } }],
}

/**
 * Whether a node announces its sbd. One that exits and leaves resources active, as in maintenance mode, withdraws the announcement: it
 * could not report it if the operator stopped sbd next.
 */
export function announcesSbd(runs: boolean, leavesResources: boolean): boolean {
  return runs && !leavesResources
}

/** The nodes that ran sbd when they were last seen. `announced` has an entry for each member. */
export function sbdNodesAfter(known: SortedSet<NodeId>, announced: SortedMap<NodeId, boolean>): SortedSet<NodeId> {
  return union(
    without(known, keysOf(announced)),
    setOf<NodeId>(pairs(announced).filter(([n, runs]) => runs).map(([n, runs]) => n)),
  )
}

/** The nodes of `known` that are members, or that every member has last seen with sbd. */
export function agreedSbdNodes(
  known: SortedSet<NodeId>,
  members: SortedMap<NodeId, SbdAnnouncement>,
): SortedSet<NodeId> {
  return only(known, n => has(keysOf(members), n) || members.values.every(member => has(member.known, n)))
}

/** Whether a call of an sbd device can prove what it reports. Queries and unfencing claim no reset. */
export function mayCallSbd(action: string, target: NodeId, sbdNodes: SortedSet<NodeId>): boolean {
  return among<string>(action, 'list', 'status', 'on') || has(sbdNodes, target)
}
