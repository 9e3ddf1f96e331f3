/// Changes of the configuration while a member's disk is full. A failing disk counts as a full one without a reserve.
///
/// A node with a full disk keeps running. It stores its state in a preallocated reserve, which also has space for small edits. Before a
/// large edit, and before any edit while a disk is known to be full, the sender asks all members whether they can store it
/// (`SpaceWanted`). If one cannot, the edit is refused without being sent.
///
/// A configuration may still not fit: the disk can fill up after that check, and a new ring can bring a newer CIB. The member then holds
/// the configuration only in memory, and answers changes with `NotStored` instead of `Applied`, so that they are not acknowledged.
///
/// `DiskFills` and `DiskIsFull` (cluster/models/full-disk) check that every member has stored an acknowledged edit
/// (`acknowledgedIsStored`), that a refused one has no effect (`refusedHadNoEffect`), and that one which cannot fit is never applied
/// (`neverOnlyInMemory`).

use totem/types: Ring
use cluster/edits: Edit
use cluster/messages: ClusterRequest, Announce

/// Identifies a request on one ring.
type RequestKey = { ring: Ring, asker: Node, id: int }

/// From the runtime: this node's disk has become full, or has space again.
signal DiskChanged(full: bool)
/// Asks the runtime whether it could store a configuration that is larger by `bytes`.
signal CheckSpace(request: RequestKey, bytes: int)
signal SpaceChecked(request: RequestKey, enough: bool)
/// Asks the runtime whether the current configuration is on disk. The answer waits for a save in progress.
signal CheckStored(request: RequestKey)
signal StoredChecked(request: RequestKey, stored: bool)
/// Comes before the `RequestAnswered` to a change for which the disk of `node` has no space. `refused`: it will never take effect.
signal NoSpace(id: int, node: Node, refused: bool)

/// An edit of at most this many bytes fits into an unused reserve.
const largestUncheckedEdit: int = 16_384

fn changesConfiguration(order: ClusterRequest): bool =
  order is Revise(_) or order is Configure(_, _) or order is SetStandby(_, _)

part of Replicator {
  state {
    diskFull: bool = false
    /// The members that have reported a full disk on this ring.
    fullDisks: set<Node> = {}
  }

  on DiskChanged(full) {
    when full != diskFull else "the value is unchanged"
    diskFull := full
    if replicas != {} { reportDisk() }
    if config.awaitsSaves and not full and phase == Accepting { reportRevision() }
  }
  routine reportDisk() { emit Announce(msg: DiskReport(ring: synced, full: diskFull)) }

  /// Multicasts a pending request, or first asks the members for space.
  routine submit(id: int) {
    if pending[id].order is Revise(edit) and needsSpaceCheck(edit) {
      pending[id].unchecked := replicas
      emit Announce(msg: SpaceWanted(ring: synced, id: id, bytes: edit.bytes))
    } else {
      multicastRequest(id)
    }
  }
  fn needsSpaceCheck(edit: Edit): bool =
    config.checksStorage and edit.content != Unchanged and (fullDisks != {} or edit.bytes > largestUncheckedEdit)

  on SpaceChecked(request, enough) {
    emit Announce(msg: SpaceReport(ring: request.ring, asker: request.asker, id: request.id, enough: enough))
  }

  /// Counts a member's `SpaceReport`, and sends the edit after the last one.
  routine countSpace(id: int, member: Node, enough: bool) {
    when phase == Accepting and member in pending[id].unchecked else "the ring is ending, so the check will be repeated"
    pending[id].unchecked := pending[id].unchecked - { member }
    if not enough {
      // An earlier ring may have applied a repeated edit.
      failForSpace(id, member, not pending[id].repeated)
    } else if pending[id].unchecked == {} {
      multicastRequest(id)
    }
  }

  /// Confirms an applied request to its sender. A change of the configuration must be on disk first.
  routine reportApplied(request: RequestKey, isChange: bool) {
    if config.checksStorage and isChange {
      emit CheckStored(request)
    } else {
      emit Announce(msg: Applied(asker: request.asker, id: request.id))
    }
  }
  on StoredChecked(request, stored) {
    when request.ring == synced else "the input is from an earlier ring"
    if stored {
      emit Announce(msg: Applied(asker: request.asker, id: request.id))
    } else {
      emit Announce(msg: NotStored(ring: synced, asker: request.asker, id: request.id))
    }
  }

  routine failForSpace(id: int, node: Node, refused: bool) {
    emit NoSpace(id, node, refused)
    answer(id, false)
  }
}
