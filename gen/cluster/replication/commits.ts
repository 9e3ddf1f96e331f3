// Written by `npm run gen` from spec/cluster/replication/commits.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { dropKeys, keepPairs, pairs, union } from '../../../src/core/ops.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { type Rec, type SortedMap, type SortedSet, maker, same, setOf } from '../../../src/core/value.ts'
import { type RequestKey, RequestKeyShape } from '../../cluster/replication/storage.ts'
import { type CommitState, CommitStateShape, type Revision, RevisionShape, older } from '../../cluster/revisions.ts'

/**
 * Keeps a change that only a lost node has stored from taking effect when that node returns.
 *
 * Agents and operators rely on the CIB that a quorate ring uses. DRBD's handler, for example, resumes writes when it finds its ban
 * there, so an earlier removal of the ban must not appear afterwards. But the later ring cannot simply win: if an operator has
 * forced it to act, it may lack an acknowledged change. The two cases are told apart as follows.
 *
 * Each member multicasts `RevisionStored` for a new revision. When enough disks have it, each member of a quorate ring stores it as
 * *committed*, and only then sends `RequestStored`. The disks that acknowledge a change thus show that it is committed. A revision that is
 * newer than every committed one is *abandoned* if a later ring with authority has used another, or may have done so. A new ring does not choose it.
 *
 * cluster/models/commits checks that no such change returns (`neverRevived`), and that no acknowledged one is dropped (`neverReverted`).
 */

/** From the store at startup, and to it. */
export type CommitStateLoaded = Rec & { readonly kind: 'CommitStateLoaded'; readonly commit: CommitState }

export type SaveCommitState = Rec & { readonly kind: 'SaveCommitState'; readonly commit: CommitState }

/** An applied request whose confirmation waits until `revision` is committed. */
export type Uncommitted = Rec & { readonly request: RequestKey; readonly revision: Revision }

export const CommitStateLoadedShape: RecordShape = {
  kind: 'record',
  name: 'CommitStateLoaded',
  tag: true,
  fields: [{ name: 'commit', shape: CommitStateShape }],
}

export const SaveCommitStateShape: RecordShape = {
  kind: 'record',
  name: 'SaveCommitState',
  tag: true,
  fields: [{ name: 'commit', shape: CommitStateShape }],
}

export const UncommittedShape: RecordShape = {
  kind: 'record',
  name: 'Uncommitted',
  tag: false,
  fields: [{ name: 'request', shape: RequestKeyShape }, { name: 'revision', shape: RevisionShape }],
}

const CommitState$ = maker<CommitState>('revision', 'committed', 'usedOn', 'restored')

/** The state of a revision of which nothing is recorded, and which may therefore have been acknowledged. */
export function presumedCommitted(revision: Revision): CommitState {
  return CommitState$({ revision, committed: revision, usedOn: revision.ring.seq, restored: false })
}

/** The members that have every committed revision, or one that wins against it. */
export function upToDate(states: SortedMap<NodeId, CommitState>): SortedMap<NodeId, CommitState> {
  return keepPairs(states, (n, one) => !states.values.some(other => older(one.revision, other.committed)))
}

/** The members of `some` whose revision was last used on an earlier ring than that of one of the `others`. */
export function usedBefore(
  some: SortedMap<NodeId, CommitState>,
  others: SortedMap<NodeId, CommitState>,
): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(some).filter(([n, one]) => others.values.some(other => other.usedOn > one.usedOn)).map(([n, one]) => n),
  )
}

/**
 * Whether `one` may lack a commit of `other`, although its revision is newer. After a crash, a later ring can have a lower number.
 */
export function mayLackCommit(one: CommitState, other: CommitState): boolean {
  return other.restored && older(one.committed, other.committed) && !same(other.committed.ring, one.revision.ring)
}

/**
 * The `open` members that another ring has passed over, with a commit or by using another revision. They neither win nor cast doubt.
 */
export function passedOver(
  open: SortedMap<NodeId, CommitState>,
  states: SortedMap<NodeId, CommitState>,
): SortedSet<NodeId> {
  const behind = setOf<NodeId>(
    pairs(open).filter(([n, one]) => states.values.some(other => mayLackCommit(one, other))).map(([n, one]) => n),
  )
  return union(behind, usedBefore(open, dropKeys(upToDate(states), behind)))
}
