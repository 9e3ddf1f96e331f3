/// Changes of the configuration on disks whose saves end late, fail, or are cut short (see `cluster/replication/slow-saves`).

use totem/saves: AwaitSave, SaveEnded
use cluster/replication: Replicator, CibLoaded, SaveCib, Stored
use cluster/replication/commits: CommitStateLoaded, SaveCommitState
use cluster/replication/storage: CheckStored, RequestKey, StoredChecked
use cluster/revisions: CommitState
use cluster/models/abstract-ring: Rooms, Gone, Part
use cluster/models/edits: Writer, Write
use cluster/models/room-port: RoomPort

signal EndSave(succeeds: bool)

/// Stands in for `CibStore` and the runtime's saves. Unlike the contract `AnyDisk`, it answers all open questions alike.
machine LateDisk {
  durable {
    savedCib: Stored? = None
    savedCommit: CommitState? = None
  }
  state {
    newCib: Stored? = None
    newCommit: CommitState? = None
    awaited: list<AwaitSave> = []
    checks: list<RequestKey> = []
  }
  fn savedEpoch(): int = if savedCib is Some(it) then it.current.lineage[0].epoch else 0
  fn savedCommitted(): int = if savedCommit is Some(it) then it.committed.epoch else 0

  on start {
    newCib := savedCib
    newCommit := savedCommit
    emit CibLoaded(stored: savedCib)
    if savedCommit is Some(commit) { emit CommitStateLoaded(commit) }
  }
  on SaveCib(stored) { newCib := Some(stored) }
  on SaveCommitState(commit) { newCommit := Some(commit) }
  on AwaitSave as question {
    awaited := append(awaited, question)
    // The disk becomes slow with the first edit.
    if newCib is Some(it) and it.current.lineage[0].epoch == 0 { endSave(true) }
  }
  on CheckStored(request) { checks := append(checks, request) }
  on EndSave(succeeds) {
    when awaited != [] or checks != [] else "nothing waits for a save"
    endSave(succeeds)
  }
  routine endSave(succeeds: bool) {
    if succeeds {
      savedCib := newCib
      savedCommit := newCommit
    }
    for one in awaited { emit SaveEnded(one.owner, one.number, stored: succeeds) }
    for request in checks { emit StoredChecked(request, stored: succeeds) }
    awaited := []
    checks := []
  }
}

stack LateDiskWriters = RoomPort, LateDisk, Replicator, Writer

/// Node 1 of a pair writes. Each save ends or fails at any time, and the ring may split meanwhile.
model SlowSaves {
  nodes members: 2 of LateDiskWriters {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Writer { count: 2 },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    links stream, notice Gone
    operator Write at { 1 } <= 1
    operator EndSave(succeeds in { true, false }) at members <= 4
    operator Part(alone in { 2 }) at room <= 1
  }
  begins settled: forall n in members: n.writable and size(n.replicas) == 2 and not n.awaitsCommit
  always committedIsStored:
    forall a, b in members:
      a.commitState != None and a.ownCommitState.committed.epoch > 0 and b.id in a.replicas implies b.savedEpoch > 0
  always acknowledgedIsCommitted:
    1.verdict == Written implies forall n in members: n.id not in 1.replicas or n.savedCommitted > 0
  sometimes written: 1.verdict == Written and size(1.replicas) == 2
  sometimes unconfirmed: 1.verdict == Unconfirmed
  expect holds
}
