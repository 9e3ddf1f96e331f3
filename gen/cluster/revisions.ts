// Written by `npm run gen` from spec/cluster/revisions.mu. Do not edit.

import { concat, take } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, same } from '../../src/core/value.ts'
import { type Ring, RingShape } from '../types.ts'

/**
 * Versions of a cluster's configuration. Only a change raises one, so a node gains nothing by having been up, or quorate, for longer.
 */

const file = 'spec/cluster/revisions.mu'
const { itemAt } = partialOps(file)

/**
 * `epoch` counts the changes since the first CIB, and `ring` is the one that ordered the last of them. The first CIB has epoch 0,
 * and the first quorate ring that ran it; ring 0 until then. A later ring may confirm an epoch, and then counts as its ring.
 * (spec/cluster/revisions.mu:7)
 */
export type Revision = Rec & { readonly ring: Ring; readonly epoch: number }

export const RevisionShape: RecordShape = {
  kind: 'record',
  name: 'Revision',
  tag: false,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'epoch', shape: { kind: 'int' } }],
}

/**
 * A lineage has the last revision of each ring that made one, the newest first. What is older than these counts as a conflict.
 */
export const longestLineage: number = 100

/**
 * The ring counts before the epoch, as the term does in Raft: changes that were cut short by a partition, however many, lose against
 * one that a later ring acknowledged. (spec/cluster/revisions.mu:11)
 */
export function older(one: Revision, other: Revision): boolean {
  return one.epoch === 0 !== (other.epoch === 0)
    ? one.epoch === 0
    : one.ring.seq !== other.ring.seq ? one.ring.seq < other.ring.seq : one.epoch < other.epoch
}

/** spec/cluster/revisions.mu:22 */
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
 * Whether the newest revision of the lineage came of this one by further changes.
 * (spec/cluster/revisions.mu:31)
 */
export function descends(lineage: List<Revision>, ancestor: Revision): boolean {
  return ancestor.epoch === 0 ||
    !same(itemAt(lineage, 0, '36:8'), ancestor) &&
      lineage.items.some(r => same(r.ring, ancestor.ring) && r.epoch >= ancestor.epoch)
}
