// Written by `npm run gen` from spec/cluster/revisions.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { concat, take } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, maker, same } from '../../src/core/value.ts'
import { type Ring, RingShape } from '../totem/types.ts'

/**
 * Versions of the configuration. Only a change raises the epoch, so a node's copy does not win merely because the node was up, or
 * quorate, for longer.
 */

const file = 'spec/cluster/revisions.mu'
const { itemAt, max } = partialOps(file)

/**
 * `epoch` counts the changes since the initial CIB, and `ring` is the ring that ordered the last change or later confirmed it (see
 * `confirmEpoch` in `cluster/replication`). The initial CIB has epoch 0, and ring 0 until a quorate ring has used it.
 */
export type Revision = Rec & { readonly ring: Ring; readonly epoch: number }

/**
 * A node's knowledge of its `revision` (see `cluster/replication/commits`). `committed` is the newest revision that it knows enough disks of
 * a quorate ring to have stored. `usedOn` is the sequence number of the last quorate ring that made or adopted `revision`.
 * `restored`: a member has read its state from disk since the last ring of all nodes, so a crash may have lost a later ring.
 */
export type CommitState = Rec & {
  readonly revision: Revision
  readonly committed: Revision
  readonly usedOn: number
  readonly restored: boolean
}

export const RevisionShape: RecordShape = {
  kind: 'record',
  name: 'Revision',
  tag: false,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'epoch', shape: { kind: 'int' } }],
}

export const CommitStateShape: RecordShape = {
  kind: 'record',
  name: 'CommitState',
  tag: false,
  fields: [
    { name: 'revision', shape: RevisionShape },
    { name: 'committed', shape: RevisionShape },
    { name: 'usedOn', shape: { kind: 'int' } },
    { name: 'restored', shape: { kind: 'bool' } },
  ],
}

const Ring$ = maker<Ring>('rep', 'seq')
const Revision$ = maker<Revision>('ring', 'epoch')

/**
 * A lineage lists the last revision of each ring that made one, newest first. An ancestor that is too old to be listed counts as a
 * conflict.
 */
export const longestLineage: number = 100

/** The revision of a node's initial CIB that no ring has used. */
export function unused(node: NodeId): Revision {
  return Revision$({ ring: Ring$({ rep: node, seq: 0 }), epoch: 0 })
}

/**
 * The order of revisions. An unchanged initial CIB is older than any other. Otherwise the ring counts before the epoch, as the term
 * does in Raft: any number of changes that a partition interrupted lose to one change that a later ring acknowledged.
 */
export function older(one: Revision, other: Revision): boolean {
  return one.epoch === 0 !== (other.epoch === 0)
    ? one.epoch === 0
    : one.ring.seq !== other.ring.seq ? one.ring.seq < other.ring.seq : one.epoch < other.epoch
}

/** A lineage with a new latest revision. */
export function extended(lineage: List<Revision>, revision: Revision): List<Revision> {
  return take(
    concat(
      List.of<Revision>(revision),
      new List<Revision>(lineage.items.filter(r => !same(r.ring, revision.ring) && r.epoch > 0)),
    ),
    longestLineage,
  )
}

/**
 * Whether the latest revision of the lineage derives from `ancestor`. Every revision derives from an initial CIB.
 */
export function descends(lineage: List<Revision>, ancestor: Revision): boolean {
  return ancestor.epoch === 0 ||
    !same(itemAt(lineage, 0, '31:8'), ancestor) &&
      lineage.items.some(r => same(r.ring, ancestor.ring) && r.epoch >= ancestor.epoch)
}

/** The last epoch that two lineages have in common. */
export function sharedEpoch(one: List<Revision>, other: List<Revision>): number {
  return max(
    concat(
      List.of<number>(0),
      new List<number>(
        one.items.map(
          r => Math.min(
            r.epoch,
            max(
              concat(
                List.of<number>(0),
                new List<number>(other.items.filter(o => same(o.ring, r.ring)).map(o => o.epoch)),
              ),
              '35:27',
            ),
          )
        ),
      ),
    ),
    '35:3',
  )
}
