// Written by `npm run gen` from spec/cluster/previous-release.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { emptySet, has, keepPairs, pairs } from '../../src/core/ops.ts'
import { type SortedMap, type SortedSet, same, setOf } from '../../src/core/value.ts'
import type { CommitState } from '../cluster/revisions.ts'
import type { Ring } from '../totem/types.ts'

/**
 * What a ring does differently while it has a member of release 0.7.0, whose decisions must be the same (see `cluster/versions`).
 * Such a ring acts whenever it has quorum.
 */

/** Whether all members apply `cluster/authority`. */
export function knowsAuthority(protocol: number): boolean {
  return protocol >= 12
}

/**
 * The sides of a split pair have formed rings with the same number, and both may have changed the CIB until one fenced the other. These
 * members yield to the survivor, however many changes they have made.
 */
export function fencedRivals(protocol: number, candidates: SortedMap<NodeId, CommitState>): SortedSet<NodeId> {
  if (knowsAuthority(protocol)) {
    return emptySet<NodeId>()
  }
  const states = keepPairs(candidates, (n, one) => one.revision.epoch > 0)
  const survivors = setOf<Ring>(states.values.filter(one2 => !one2.restored).map(one2 => one2.revision.ring))
  return setOf<NodeId>(
    pairs(states).filter(
      ([n2, one3]) => !has(survivors, one3.revision.ring) &&
        survivors.items.some(ring => ring.seq === one3.revision.ring.seq)
    ).map(([n2, one3]) => n2),
  )
}

/**
 * Whether a restarted member undoes an unconfirmed change although a later ring has used it: it does if it has another such change.
 */
export function undoesUsedChange(protocol: number, restarted: CommitState, holder: CommitState): boolean {
  return !knowsAuthority(protocol) && !same(restarted.revision, holder.committed)
}
