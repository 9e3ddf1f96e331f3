/// What a ring does differently while it has a member of release 0.7.0, whose decisions must be the same (see `cluster/versions`).
/// Such a ring acts whenever it has quorum.

use cluster/revisions: CommitState

/// Whether all members apply `cluster/authority`.
fn knowsAuthority(protocol: int): bool = protocol >= 12

/// The sides of a split pair have formed rings with the same number, and both may have changed the CIB until one fenced the other. These
/// members yield to the survivor, however many changes they have made.
fn fencedRivals(protocol: int, candidates: map<Node, CommitState>): set<Node> {
  if knowsAuthority(protocol) { return {} }
  let states = { n: one for n, one in candidates where one.revision.epoch > 0 }
  let survivors = { one.revision.ring for _, one in states where not one.restored }
  return {
    n
    for n, one in states
    where one.revision.ring not in survivors and exists ring in survivors: ring.seq == one.revision.ring.seq
  }
}

/// Whether a restarted member undoes an unconfirmed change although a later ring has used it: it does if it has another such change.
fn undoesUsedChange(protocol: int, restarted: CommitState, holder: CommitState): bool =
  not knowsAuthority(protocol) and restarted.revision != holder.committed
