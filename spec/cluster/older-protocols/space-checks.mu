/// Before `diskQuorumProtocol`, every member has to store a change, and confirms both that and its application by one `Applied`.
///
/// Before a large edit, and before any edit while a disk is known to be full, the sender therefore asks all members whether they can
/// store it (`SpaceWanted`). If one cannot, the edit is refused without being sent.
///
/// `DiskFills` and `DiskIsFull` (cluster/models/full-disk) check that every member has stored an acknowledged edit
/// (`acknowledgedIsStored`), that a refused one has no effect (`refusedHadNoEffect`), and that one which cannot fit is never applied
/// (`neverOnlyInMemory`).

use cluster/edits: Edit
use cluster/messages: Announce, ControllerMessage, DiskCondition
use cluster/replication/storage: CheckSpace, RequestKey, SpaceChecked, largestUncheckedEdit

part of Replicator {
  state {
    /// What this node has last reported by `DiskReport`.
    diskFull: bool = false
    /// The members that have reported a full or failing disk on this ring.
    fullDisks: set<Node> = {}
  }

  /// The protocol of a new ring is not known yet when this is due.
  routine reportFullDisk() {
    let wasFull = diskFull
    diskFull := diskCondition in { Full, Failing }
    if (diskFull or wasFull) and (phase == Syncing or not countsDisks()) {
      emit Announce(msg: DiskReport(ring: synced, full: diskFull))
    }
  }

  routine askForSpace(id: int, edit: Edit) {
    if config.checksStorage and (fullDisks != {} or edit.bytes > largestUncheckedEdit) {
      pending[id].unchecked := replicas
      emit Announce(msg: SpaceWanted(ring: synced, id: id, bytes: edit.bytes))
    } else {
      multicastRequest(id)
    }
  }

  routine receiveOfSpace(msg: ControllerMessage, from: Node) {
    match msg {
      DiskReport(ring, full) where ring == synced => fullDisks :=
        if full then fullDisks + { from } else fullDisks - { from }
      SpaceWanted(ring, id, bytes) where ring == synced => emit CheckSpace(
        request: RequestKey(ring: ring, asker: from, id: id),
        bytes: bytes
      )
      SpaceReport(ring, asker, id, enough) where isOwnRequest(ring, asker, id) => countSpace(id, from, enough)
      _ => ignore "the message is for another machine, or from an earlier ring"
    }
  }

  on SpaceChecked(request, enough) {
    emit Announce(msg: SpaceReport(ring: request.ring, asker: request.asker, id: request.id, enough: enough))
  }

  /// Counts a member's `SpaceReport`, and sends the edit after the last one.
  routine countSpace(id: int, member: Node, enough: bool) {
    when phase == Accepting and member in pending[id].unchecked else "the ring is ending, so the check will be repeated"
    pending[id].unchecked := pending[id].unchecked - { member }
    if not enough {
      refuseForSpace(id, member)
    } else if pending[id].unchecked == {} {
      multicastRequest(id)
    }
  }
}
