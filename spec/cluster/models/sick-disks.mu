/// A quorum of disks acknowledges a change (see `cluster/replication/storage`). The members' messages are ordered one by one, so that a
/// member which says nothing holds up no round.

use cluster/properties: ChangesKept, NoRevival
use cluster/replication: Replicator
use cluster/replication/storage: DiskChanged
use cluster/models/abstract-ring: DaemonExited, Gone, Kill, Part, Rooms
use cluster/models/contracts/disk: AnswerDisk, AnyDisk
use cluster/models/edits: Write, Writer
use cluster/models/room-port: RoomPort

stack AnyDiskWriters = RoomPort, AnyDisk, Replicator, Writer

base model SickDiskRules {
  nodes members: 3 of AnyDiskWriters {
    RoomPort { room: 4, quorum: 2 },
    AnyDisk { hangsAt: { 3 } },
    Writer { count: 3 }
  }
  nodes room: 1 of Rooms { splitsRounds: true }
  world {
    links stream, notice Gone, one order
    timers early <= 0
  }
  monitors ChangesKept
  fair weak deliver, timers
  begins settled:
    forall n in members:
      n.writable and size(n.replicas) == size(members) and size(n.versions) == 1 and not n.awaitsCommit
}

/// The disk of node 3 hangs with the first edit, and no member has noticed that yet.
model OneDiskHangs of SickDiskRules {
  world {
    links stream, notice Gone
    operator Write at { 1, 3 } <= 1
  }
  always storedByQuorum:
    (exists n in members: n.verdict == Written) implies size([n for n in members where n.savedCommitted > 0]) >= 2
  always eventually acknowledged: forall n in members: n.baseEpoch == None or n.verdict == Written
  expect holds
}

/// At any moment the writer is cut off, and a daemon restarts with whatever its disk has.
model QuorumOfDisks of SickDiskRules {
  world {
    gone after DaemonExited
    restarts
    operator Write at { 1 } <= 1
    operator Part(alone in { 1 }) at room <= 1
    operator Kill at { 2, 3 } <= 1
  }
  sometimes withoutWriter: 1.verdict == Written and 2.up and 2.writable and 2.replicas == { 2, 3 }
  expect holds
}

/// The second disk of a pair hangs, and its node reports that at any time.
model PairWithSickDisk of SickDiskRules {
  nodes members: 2 { RoomPort { room: 3, quorum: 1, all: 2 }, AnyDisk { hangsAt: { 2 } }, Writer { count: 2 } }
  world {
    links stream, notice Gone
    operator Write at members <= 1
    operator DiskChanged(full in { false }, slow in { true }) at { 2 } <= 1
  }
  always oneCopy: (exists n in members: n.verdict == Written) implies 1.savedCommitted > 0
  always twoCopies: (exists n in members: n.verdict == Written) implies 2.diskCondition != Healthy
  always eventually acknowledged:
    2.diskCondition == Healthy or forall n in members: n.baseEpoch == None or n.verdict == Written
  expect holds
}

/// The disks of two nodes in three fail at any time.
model TwoDisksFail of SickDiskRules {
  nodes members { AnyDisk { hangsAt: { 2, 3 } } }
  world {
    operator Write at { 1 } <= 1
    operator DiskChanged(full in { true }, failing in { true }) at { 2, 3 } <= 2
    operator AnswerDisk(positive in { false }) at { 2, 3 } <= 2
  }
  always notAcknowledged: 1.verdict != Written
  always refusedHadNoEffect: 1.verdict == Refused implies forall n in members: n.authors == []
  sometimes refused: 1.verdict == Refused
  sometimes unconfirmed: 1.verdict == Unconfirmed
  expect holds
}

/// The writer's ring ends while its edit is in flight, and the next one has too few disks for it.
model RepeatedEditFails of SickDiskRules {
  nodes members { AnyDisk { hangsAt: { 2, 3 } } }
  world {
    operator Write at { 1 } <= 1
    operator DiskChanged(full in { true }, failing in { true }) at { 2 } <= 1
    operator Part(alone in { 3 }) at room <= 1
  }
  always refusedHadNoEffect: 1.verdict == Refused implies forall n in members: n.authors == []
  sometimes refused: 1.verdict == Refused
  sometimes unconfirmed: 1.verdict == Unconfirmed
  expect holds
}

/// A node is cut off with a change that only its disk has, and that disk is then full for a moment.
model LoneNodeSaves of SickDiskRules {
  nodes members { AnyDisk { hangsAt: { 2, 3 } } }
  world {
    operator Write at { 1 } <= 1
    operator Part(alone in { 1 }) at room <= 1
    operator DiskChanged(full in { true, false }) at { 1 } <= 2
  }
  always committedWithQuorum: 1.ownCommitState.committed.epoch == 0
  expect holds
}

/// Both disks of a pair hang, and neither of two changes is confirmed. A node restarts with the first, and must not undo the second.
model UsedChangeUndone of SickDiskRules {
  nodes members: 2 { RoomPort { room: 3, quorum: 1, all: 2 }, AnyDisk { hangsAt: { 1, 2 } }, Writer { count: 2 } }
  world {
    gone after DaemonExited
    restarts
    operator Write at members <= 2
    operator Kill at { 2 } <= 1
  }
  monitors NoRevival
  expect holds
}

/// The same with three nodes and three changes, of which each restart finds any number.
model UsedChangesUndone of SickDiskRules {
  nodes members { AnyDisk { hangsAt: { 1, 2, 3 } } }
  world {
    gone after DaemonExited
    restarts
    operator Write at members <= 3
    operator Kill at { 2, 3 } <= 1
  }
  monitors NoRevival
  expect holds
}
