/// Confirms revisions and revocations only when their saves have ended (see `totem/saves`). Both take effect at once.
///
/// `SlowSaves` (cluster/models/slow-disk) checks that a committed revision is on the disks of a healthy pair, and an acknowledged one
/// is there as committed.

use totem/saves: AwaitSave, SaveEnded
use cluster/messages: ClusterRequest, ringNodesOf
use cluster/replication/storage: RequestKey
use cluster/revisions: Revision

part of Replicator {
  state {
    /// What waits for a save on this ring, oldest first.
    unsavedRevisions: list<Revision> = []
    unsavedRevocations: list<RequestKey> = []
  }

  routine awaitRevision() {
    unsavedRevisions := append(unsavedRevisions, revision())
    emit AwaitSave(owner: "CibStore", number: synced.seq)
  }

  /// `Leases` stores a revocation against nodes that have missed it. If none has, the grant is gone for good.
  fn revocationNeedsSave(order: ClusterRequest): bool =
    order is SetTicket(_, false, _) and not ringNodesOf(configuration().cluster) subset replicas
  routine awaitRevocation(request: RequestKey) {
    unsavedRevocations := append(unsavedRevocations, request)
    emit AwaitSave(owner: "Leases", number: synced.seq)
  }

  on SaveEnded(owner, number, stored) {
    when number == synced.seq and phase == Accepting else "its ring has ended"
    if first(unsavedRevocations) is Some(request) and owner == "Leases" {
      unsavedRevocations := drop(unsavedRevocations, 1)
      reportStored(request, stored)
    }
    if first(unsavedRevisions) is Some(saved) and owner == "CibStore" {
      unsavedRevisions := drop(unsavedRevisions, 1)
      if stored { announceStored(saved) } else { failUncommitted() }
    }
  }

  /// The revision is reported again with the next change, or when the disk has recovered.
  routine failUncommitted() {
    for one in uncommitted { reportStored(one.request, false) }
    uncommitted := []
    reportedRevision := None
  }
}
