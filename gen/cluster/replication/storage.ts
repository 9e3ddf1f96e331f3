// Written by `npm run gen` from spec/cluster/replication/storage.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { emptySet, first, has, keysOf, last, size, sortBy, without } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedSet } from '../../../src/core/value.ts'
import { votesIn } from '../../cluster/authority.ts'
import { type Ring, RingShape } from '../../totem/types.ts'
import type { Tally } from '../../votequorum/messages.ts'

/**
 * Decides whose disks a request waits for.
 *
 * A request is acknowledged once all members have applied it, and members with a quorum of the votes have stored it. Every later
 * quorum then includes one of those disks. If they are fewer than two, or no majority, another quorum may have none of them, as in a
 * pair. The request then also waits for every healthy disk, but for no sick one. It also waits until the absent nodes
 * are down, since they could otherwise act with the members whose disks lack it.
 *
 * A member with a sick disk keeps running, and holds the configuration in memory until its disk takes it. An edit is refused without
 * being sent if the disks that still take writes are no quorum.
 *
 * cluster/models/sick-disks checks that no later quorum misses an acknowledged change (`neverMissed`), that a healthy pair has two copies
 * (`twoCopies`), and that one sick disk holds up nothing (`acknowledged`).
 */

const file = 'spec/cluster/replication/storage.mu'
const { int } = partialOps(file)

/** Identifies a request on one ring. */
export type RequestKey = Rec & { readonly ring: Ring; readonly asker: NodeId; readonly id: number }

/** From the runtime, at each change. `full` is also true for a `failing` disk, which takes no writes at all. */
export type DiskChanged = Rec & {
  readonly kind: 'DiskChanged'
  readonly full: boolean
  readonly failing: boolean
  readonly slow: boolean
}

/** Asks the runtime whether the current configuration is on disk. The answer waits for a save in progress. */
export type CheckStored = Rec & { readonly kind: 'CheckStored'; readonly request: RequestKey }

export type StoredChecked = Rec & {
  readonly kind: 'StoredChecked'
  readonly request: RequestKey
  readonly stored: boolean
}

/**
 * Comes before the `RequestAnswered` to a change that too few disks can store, one of which is that of `node`. `refused`: it will
 * never take effect.
 */
export type NoSpace = Rec & {
  readonly kind: 'NoSpace'
  readonly id: number
  readonly node: NodeId
  readonly refused: boolean
}

export const RequestKeyShape: RecordShape = {
  kind: 'record',
  name: 'RequestKey',
  tag: false,
  fields: [
    { name: 'ring', shape: RingShape },
    { name: 'asker', shape: { kind: 'node' } },
    { name: 'id', shape: { kind: 'int' } },
  ],
}

export const DiskChangedShape: RecordShape = {
  kind: 'record',
  name: 'DiskChanged',
  tag: true,
  fields: [
    { name: 'full', shape: { kind: 'bool' } },
    { name: 'failing', shape: { kind: 'bool' } },
    { name: 'slow', shape: { kind: 'bool' } },
  ],
}

export const CheckStoredShape: RecordShape = {
  kind: 'record',
  name: 'CheckStored',
  tag: true,
  fields: [{ name: 'request', shape: RequestKeyShape }],
}

export const StoredCheckedShape: RecordShape = {
  kind: 'record',
  name: 'StoredChecked',
  tag: true,
  fields: [{ name: 'request', shape: RequestKeyShape }, { name: 'stored', shape: { kind: 'bool' } }],
}

export const NoSpaceShape: RecordShape = {
  kind: 'record',
  name: 'NoSpace',
  tag: true,
  fields: [
    { name: 'id', shape: { kind: 'int' } },
    { name: 'node', shape: { kind: 'node' } },
    { name: 'refused', shape: { kind: 'bool' } },
  ],
}

/** The member that auto_tie_breaker would prefer if the ring split in halves. */
export function favouredIn(tally: Tally): NodeId | null {
  const it = tally.tieBreaker
  if (it.kind === 'Off') return null
  if (it.kind === 'Lowest') return first(new List<NodeId>(sortBy(keysOf(tally.votes).items, n => [n])))
  if (it.kind === 'Highest') return last(new List<NodeId>(sortBy(keysOf(tally.votes).items, n2 => [n2])))
  const { _1: order } = it
  return first(new List<NodeId>(order.items.filter(n3 => has(tally.votes, n3))))
}

/** Whether these members would have quorum without the others. */
export function isQuorumOf(tally: Tally, some: SortedSet<NodeId>): boolean {
  const left = int(tally.total - votesIn(tally, without(keysOf(tally.votes), some)), '41:14')
  return size(some) !== 0 &&
    (left >= Math.min(tally.quorum, tally.total) ||
      int(2 * left, '46:14') === tally.expected && some.items.some(n => n === favouredIn(tally)))
}
