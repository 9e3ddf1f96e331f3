/// An edit that is too large for the reserve of a member whose disk is full, on a ring of protocol 10 (see
/// `cluster/older-protocols/space-checks`).

use cluster/properties: ChangesKept
use cluster/replication: Replicator, CibLoaded, SaveCib
use cluster/replication/storage: DiskChanged, CheckSpace, SpaceChecked, CheckStored, StoredChecked
use cluster/models/abstract-ring: RoomPort, Rooms, Gone, Part
use cluster/models/edits: Writer, Write

signal Fill

/// Stands in for `CibStore` and the runtime's store. When it is full, it has no space for a further edit. Unlike the contract
/// `AnyDisk`, it answers at once.
machine SmallDisk {
  config {
    fullAtStart: set<Node> = {}
  }
  state {
    isFull: bool = self in config.fullAtStart
    /// The nodes that made the edits of the configuration on disk.
    storedAuthors: list<Node> = []
    /// The current configuration is only in memory.
    behind: bool = false
  }
  on start { emit CibLoaded(stored: None) }
  on Fill {
    isFull := true
    emit DiskChanged(full: true)
  }
  on SaveCib(stored) {
    let now = [e.origin for e in stored.current.edits.history]
    behind := isFull and now != storedAuthors
    if not behind { storedAuthors := now }
  }
  on CheckSpace(request) { emit SpaceChecked(request, enough: not isFull) }
  on CheckStored(request) { emit StoredChecked(request, stored: not behind) }
}

stack SmallDiskWriters = RoomPort, SmallDisk, Replicator, Writer

/// Node 1 writes. At any moment, the disk of node 2 fills up and node 3 is cut off.
model DiskFills {
  nodes members: 3 of SmallDiskWriters {
    RoomPort { room: 4, quorum: 2 },
    Replicator { checksStorage: true, protocol: 10 },
    Writer { count: 3, bytes: 1_000_000 }
  }
  nodes room: 1 of Rooms
  world {
    links stream, notice Gone
    operator Write at { 1 } <= 1
    operator Fill at { 2 } <= 1
    operator Part(alone in { 3 }) at room <= 1
  }
  monitors ChangesKept
  begins settled: forall n in members: n.writable and size(n.replicas) == 3
  always acknowledgedIsStored:
    1.verdict == Written implies forall n in members: n.id not in 1.replicas or 1 in n.storedAuthors
  always refusedHadNoEffect: 1.verdict == Refused implies forall n in members: n.authors == []
  sometimes written: 1.verdict == Written
  sometimes refused: 1.verdict == Refused
  sometimes onlyInMemory: 2.behind and 1.verdict == Unconfirmed
  expect holds, distinct 487_569
}

/// The disk of node 2 is full from the start, and no node has noticed.
model DiskIsFull {
  nodes members: 3 of SmallDiskWriters {
    RoomPort { room: 4, quorum: 2 },
    SmallDisk { fullAtStart: { 2 } },
    Replicator { checksStorage: true, protocol: 10 },
    Writer { count: 3, bytes: 1_000_000 }
  }
  nodes room: 1 of Rooms
  world {
    links stream, notice Gone
    operator Write at { 1 } <= 1
    operator Part(alone in { 3 }) at room <= 1
  }
  begins settled: forall n in members: n.writable and size(n.replicas) == 3
  always neverOnlyInMemory: not 2.behind
  sometimes refused: 1.verdict == Refused
  expect holds, distinct 9_049
}
