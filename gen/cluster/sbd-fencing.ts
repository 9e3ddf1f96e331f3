// Written by `npm run gen` from spec/cluster/sbd-fencing.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { among, append, dropKeys, emptySet, has, merge, size, union, valuesOf } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, setOf } from '../../src/core/value.ts'

/**
 * When a message on sbd's disk counts as fencing.
 *
 * `fence_sbd` succeeds `msgwait` after it has written the message, whether or not a daemon was there to read it. So each node announces
 * a running sbd in a transient attribute, and the others remember the last announcement beyond that node's loss and their own restarts.
 * A node that was away has missed announcements, so the members also share what they remember. The message has to reach the daemon in
 * time by the memory of each.
 *
 * `cluster/models/sbd` checks that. It assumes that a majority of the nodes hears of it whenever an operator ends sbd cleanly, and that
 * no state folder is replaced by an older one. An sbd that hangs or dies lets the watchdog expire.
 */

const file = 'spec/cluster/sbd-fencing.mu'
const { int, valueAt } = partialOps(file)

/**
 * The disks that an sbd reads, or that a device writes. `uuids` lacks those that are lost, or whose header has none.
 */
export type SbdDisks = Rec & { readonly count: number; readonly uuids: SortedSet<string> }

/** A running sbd. Times are in seconds here, as in sbd's settings. */
export type SbdDaemon = Rec & { readonly disks: SbdDisks; readonly ioTimeout: number }

export const SbdDisksShape: RecordShape = {
  kind: 'record',
  name: 'SbdDisks',
  tag: false,
  fields: [{ name: 'count', shape: { kind: 'int' } }, { name: 'uuids', shape: { kind: 'set', of: { kind: 'text' } } }],
}

export const SbdDaemonShape: RecordShape = {
  kind: 'record',
  name: 'SbdDaemon',
  tag: false,
  fields: [{ name: 'disks', shape: SbdDisksShape }, { name: 'ioTimeout', shape: { kind: 'int' } }],
}

/**
 * Whether a node announces its running sbd. One that exits and leaves resources active, as in maintenance mode, withdraws the announcement: it
 * could not report it if the operator stopped sbd next.
 */
export function announcesSbd(leavesResources: boolean): boolean {
  return !leavesResources
}

/** The daemons that the nodes ran when they were last seen. `announced` has those of the members. */
export function sbdNodesAfter(
  known: SortedMap<NodeId, SbdDaemon>,
  members: SortedSet<NodeId>,
  announced: SortedMap<NodeId, SbdDaemon>,
): SortedMap<NodeId, SbdDaemon> {
  return merge(dropKeys(known, members), announced)
}

/**
 * The daemons with which this node and the members have last seen the target. It is empty if one of them has seen it without sbd.
 */
export function lastSeen(
  target: NodeId,
  known: SortedMap<NodeId, SbdDaemon>,
  members: SortedMap<NodeId, SortedMap<NodeId, SbdDaemon>>,
): SortedSet<SbdDaemon> {
  const memories = has(members, target)
    ? List.of<SortedMap<NodeId, SbdDaemon>>(known)
    : append(valuesOf(members), known)
  return memories.items.every(one => has(one, target))
    ? setOf<SbdDaemon>(memories.items.map(one2 => valueAt(one2, target, '30:58')))
    : emptySet<SbdDaemon>()
}

/** Whether a call of an sbd device may succeed. Queries and unfencing claim no reset. */
export function mayCallSbd(action: string, seen: SortedSet<SbdDaemon>): boolean {
  return among<string>(action, 'list', 'status', 'on') || size(seen) !== 0
}

/**
 * Whether a majority of these disks and one of those have a disk in common. The device writes to a majority or fails, and a daemon reads a
 * majority or resets its machine.
 */
export function shareMajority(these: SbdDisks, those: SbdDisks): boolean {
  return size(these.uuids) === 0 ||
    size(those.uuids) === 0 ||
    these.count === those.count && size(union(these.uuids, those.uuids)) <= these.count
}

/**
 * A daemon that has lost its disks feeds the watchdog until a read has timed out, and for one more round of its loop.
 */
export function shortestMsgwait(watchdog: number, loop: number, ioTimeout: number): number {
  return int(int(int(watchdog + loop, '44:69') + ioTimeout, '44:69') + 1, '44:69')
}
