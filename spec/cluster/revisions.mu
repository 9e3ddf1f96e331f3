/// Versions of the configuration. Only a change raises the epoch, so a node's copy does not win merely because the node was up, or
/// quorate, for longer.

use totem/types: Ring

/// `epoch` counts the changes since the initial CIB, and `ring` is the ring that ordered the last change or later confirmed it (see
/// `confirmEpoch` in `cluster/replication`). The initial CIB has epoch 0, and ring 0 until a quorate ring has used it.
type Revision = { ring: Ring, epoch: int }

/// The revision of a node's initial CIB that no ring has used.
fn unused(node: Node): Revision = Revision(ring: Ring(rep: node, seq: 0), epoch: 0)

/// The order of revisions. An unchanged initial CIB is older than any other. Otherwise the ring counts before the epoch, as the term
/// does in Raft: any number of changes that a partition interrupted lose to one change that a later ring acknowledged.
fn older(one: Revision, other: Revision): bool =
  if (one.epoch == 0) != (other.epoch == 0) then one.epoch == 0
  else if one.ring.seq != other.ring.seq then one.ring.seq < other.ring.seq
  else one.epoch < other.epoch

/// A lineage lists the last revision of each ring that made one, newest first. An ancestor that is too old to be listed counts as a
/// conflict.
const longestLineage: int = 100

/// A lineage with a new latest revision.
fn extended(lineage: list<Revision>, revision: Revision): list<Revision> =
  take([revision] + [r for r in lineage where r.ring != revision.ring and r.epoch > 0], longestLineage)

/// Whether the latest revision of the lineage derives from `ancestor`. Every revision derives from an initial CIB.
fn descends(lineage: list<Revision>, ancestor: Revision): bool =
  ancestor.epoch == 0
    or lineage[0] != ancestor and exists r in lineage: r.ring == ancestor.ring and r.epoch >= ancestor.epoch

/// The last epoch that two lineages have in common.
fn sharedEpoch(one: list<Revision>, other: list<Revision>): int =
  max([0] + [min(r.epoch, max([0] + [o.epoch for o in other where o.ring == r.ring])) for r in one])

/// A node's knowledge of its `revision` (see `cluster/replication/commits`). `committed` is the newest revision that it knows enough disks of
/// a quorate ring to have stored. `usedOn` is the sequence number of the last quorate ring that made or adopted `revision`.
/// `restored`: a member has read its state from disk since the last ring of all nodes, so a crash may have lost a later ring.
type CommitState = { revision: Revision, committed: Revision, usedOn: int, restored: bool = false }
