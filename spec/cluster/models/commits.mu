/// Checks `cluster/replication/commits`: a change that a fault interrupts does not appear after the cluster has done without it.

use cluster/properties: NoFailedPlan, ChangesKept, NoRevival
use cluster/models/abstract-ring: DaemonExited, Gone, Kill, Mend, Part, Tear
use cluster/models/cibs: bare
use cluster/models/combined-faults: ClusterGuarantees
use cluster/models/world: Command, LoseDisk, OperatorRequest

/// A change reaches only the node that submitted it. That node returns after the others have formed a ring.
model AbandonedChange of ClusterGuarantees {
  nodes members { Controller { initial: bare(3) }, Console { base: bare(3) } }
  world {
    operator Tear(alone in { 1 }) at room <= 1
    operator Mend at room <= 1
    operator Command(wish in { Replace }) at { 1 } <= 1
  }
  monitors ChangesKept, NoRevival, NoFailedPlan
  sometimes abandoned: 1.withAbandonedChanges == { 1 }
  expect holds
}

/// Two daemons are killed during a change or after it, and have to learn from their disks which revision was used.
model AbandonedAtRestart of AbandonedChange {
  world {
    links stream, notice Gone, one order
    gone after DaemonExited
    restarts
    operator Mend at room <= 0
    operator Kill at members <= 2
  }
  expect holds
}

/// A change is acknowledged without node 3. Node 2 then loses its disk, and uses the earlier CIB with node 3 until node 1 is back.
model CommittedOnOneDisk of AbandonedAtRestart {
  world {
    operator Tear(alone in { 1 }) at room <= 0
    operator Part(alone in { 3 }) at room <= 1
    operator Kill at { 1 } <= 1
    operator LoseDisk(blank in { true, false }) at { 2 } <= 1
  }
  monitors ChangesKept, NoFailedPlan
  sometimes abandoned: true
  sometimes missed: Replace in 1.acknowledged and not 1.up and 3.writable and 3.revision.epoch == 0
  expect holds
}

/// One node of a pair has a change acknowledged while the ring splits, and the other is quorate without it.
model CommittedInPair of ClusterGuarantees {
  nodes members: 2 {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: bare(2) },
    Console { base: bare(2) }
  }
  world {
    operator Tear(alone in { 1, 2 }) at room <= 1
    operator Mend at room <= 1
    operator Command(wish in { Replace }) at { 1 } <= 1
  }
  always committedFirst:
    Replace in 1.acknowledged and 3.highest == 2 implies forall n in members: n.ownCommitState.committed.epoch > 0
  expect holds
}

/// Two rings in turn end with an uncommitted change. The holder of the first has restarted, which must not make its change win.
/// Node 3 brings no commit to node 1, because that is the subject of `CommittedUnnoticed`.
model AbandonedTwice of AbandonedAtRestart {
  world {
    operator Tear(alone in { 1, 3 }) at room <= 2
    operator Kill at { 1, 3 } <= 2
    operator Command(wish in { Replace }) at { 1, 2 } <= 2
  }
  within apart: not (3.up and 3.commitState != None and 3.ownCommitState.committed.epoch > 0 and 1 in 3.replicas)
  expect holds
}

/// A quorum of disks has an unconfirmed change, and only node 3 has recorded that. Node 1 has restarted, so its ring with node 2 does
/// without the change. When node 3 returns, the change cannot be told from an acknowledged one, and takes effect.
model CommittedUnnoticed of AbandonedAtRestart {
  world {
    operator Tear(alone in { 3 }) at room <= 1
    operator Kill at { 1, 3 } <= 2
    operator Command(wish in { Replace }) at { 2 } <= 1
  }
  expect violated neverRevived
}
