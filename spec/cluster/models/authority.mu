/// Checks `cluster/authority`: whichever nodes are lost, a ring that acts has each acknowledged change (`neverMissed`), and none is ever
/// kept aside. cluster/mutants/authority leaves out each clause.

use votequorum/messages: SetExpectedVotes
use cluster/messages: Announce
use cluster/properties: ActiveOnce, ChangesKept, ChangesOwed, FencedIsOff, NoRevival, SoundPlans
use cluster/controller: Controller
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/replication: Replicator
use cluster/models/abstract-ring: BootAlone, DaemonExited, Gone, Kill, LoseToken, Mend, Overhear, Part, Rooms, Tear
use cluster/models/cibs: bare, sized, withQuorumPolicy, withStuck
use cluster/models/combined-faults: ClusterGuarantees
use cluster/models/editor: Editor, PromptDisk
use cluster/models/world: Command, Console, FragileDisk, LoseDisk, OperatorRequest
use cluster/models/agents: Trials
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/room-port: RoomPort

/// An operator ends the wait for absent nodes, and so accepts the loss of their changes.
signal Override

machine Overrider {
  durable {
    hasOverridden: bool = false
  }
  on Override { emit SetExpectedVotes(expected: 1) }
  on Announce(msg) {
    when msg is WaitOverridden(_) else "it is another message"
    hasOverridden := true
    emit ChangesOwed(now: false)
  }
}

stack Overridable = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, Overrider, Leases, FenceScheduler, Fencer,
  Records, Inheritance, Controller, Executor, Trials, Console

/// Either node of a pair can be quorate alone, also after a restart, as with a quorum device.
model PairAuthority of ClusterGuarantees {
  nodes members: 2 of Overridable {
    RoomPort { room: 3, quorum: 1, nodes: 2 },
    Records { storesHeirs: true },
    Controller { initial: sized(2), comparesPlans: false },
    Console { base: sized(2) },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    gone after DaemonExited
    restarts
  }
  /// Unlike `neverMissed`, this does not rely on the order of the rings' numbers.
  always aloneWithAll:
    forall a, b in members:
      Replace in a.acknowledged and b.up and b.mayAct and b.replicas == { b.id } implies b.revision.epoch > 0
  always noneKeptAside: forall n in members: n.discarded == []
  within rings: forall o in room: o.highest <= 6
}

/// The pair splits at any moment of a change on either side, and the fenced node may come up alone.
model SplitPairChanges of PairAuthority {
  world {
    operator Part(alone in { 2 }) at room <= 1
    operator BootAlone at room <= 1
    operator Command(wish in { Replace }) at members <= 1
  }
  sometimes survivorChanges: Replace in 1.acknowledged and 1.heirs == { 1 } and 1.revision.ring.seq > 2
  sometimes waits: 2.up and not 2.Replicator.ringVerdict.hasNewest
  expect holds
}

/// A change reaches only the node that then loses the race, and must not take effect when that node returns.
model LoserKeepsChange of PairAuthority {
  nodes members { RoomPort { lagging: true } }
  world {
    links stream, notice Gone, one order
    operator Tear(alone in { 1, 2 }) at room <= 1
    operator Command(wish in { Replace }) at members <= 1
  }
  monitors ActiveOnce, ChangesKept, NoRevival, FencedIsOff, SoundPlans
  expect holds
}

/// The daemons end one after the other, and each may come up alone.
model PairRestartsAlone of PairAuthority {
  world {
    links stream, notice Gone, one order
    operator Kill at members <= 2
    operator BootAlone at room <= 1
    operator Command(wish in { Replace }) at { 1 } <= 1
  }
  sometimes lastContinues: 1.up and 1.mayAct and 1.replicas == { 1 } and 1.ownCommitState.restored
  expect holds
}

/// Node 2 comes up alone, and may have missed a change. An operator overrides its wait and changes the CIB, and node 1 returns.
model PairOverridden of PairAuthority {
  world {
    links stream, notice Gone, one order
    operator Kill at members <= 2
    operator Override at { 2 } <= 1
    operator Command(wish in { Replace }) at members <= 2
  }
  always aloneWithAll: true
  always noneKeptAside: 2.hasOverridden or forall n in members: n.discarded == []
  always eventually overrideEndsWait: not 2.up or 2.overriddenOn == None or 2.mayAct
  always overriderPrevails:
    2.hasOverridden and Replace in 2.acknowledged and 1.wishes == [] and 2.up and 2.idle
      implies 2.replica.cluster.source != ""
  sometimes overruled: 2.hasOverridden and 1.discarded != []
  within rings: forall o in room: o.highest <= 7
  assume within rings
  expect holds
}

/// For steered walks: three nodes of which any one can be quorate, with any number of faults and changes, and an override.
model AuthorityDeep of PairAuthority {
  nodes members: 3 {
    RoomPort { room: 4, quorum: 1, nodes: 3, lagging: true },
    Controller { initial: sized(3) },
    Console { base: sized(3) }
  }
  world {
    operator Kill at members
    operator Part(alone in { 1, 2, 3 }) at room
    operator Tear(alone in { 1, 2, 3 }) at room
    operator Overhear(alone in { 1, 2, 3 }) at room
    operator BootAlone at room
    operator Mend at room
    operator Override at members <= 1
    operator Command(wish in { Replace, Shutdown }) at members <= 4
  }
  monitors ChangesKept, NoRevival, FencedIsOff, SoundPlans
  always aloneWithAll: true
  always noneKeptAside: true
  within rings: true
}

/// A folder is lost too. Quorum takes a majority here, because an empty folder that is quorate alone founds a new cluster.
model LostFolderDeep of AuthorityDeep {
  nodes members { RoomPort { quorum: 2 } }
  world {
    operator LoseDisk(blank in { true, false }) at members <= 1
  }
}

/// The pair splits while a node shuts down, which the other may already have recorded.
model SplitDuringShutdown of PairAuthority {
  nodes members { RoomPort { lagging: true } }
  world {
    operator Command(wish in { Shutdown }) at { 2 } <= 1
    links stream, notice Gone, one order
    operator Overhear(alone in { 1 }) at room <= 1
    operator Command(wish in { Replace }) at { 1 } <= 1
  }
  expect holds
}

/// Without quorum, either node may change the CIB.
model QuorumIgnored of SplitPairChanges {
  nodes members {
    RoomPort { quorum: 2 },
    Controller { initial: withQuorumPolicy(sized(2), "ignore") },
    Console { base: withQuorumPolicy(sized(2), "ignore") }
  }
  world {
    links stream, notice Gone, one order
  }
  monitors ActiveOnce, ChangesKept, FencedIsOff, SoundPlans
  always outdatedIsIdle: forall n in members: n.up and not n.Controller.ringVerdict.hasNewest implies n.fencing == {}
  expect holds
}

/// Node 3 misses a change, and node 2 loses its disk. The two are quorate, and form one ring after another, before node 1 is back.
model EmptyFolderVotes of ClusterGuarantees {
  nodes members { Controller { initial: bare(3) }, Console { base: bare(3) } }
  world {
    gone after DaemonExited
    restarts
    links stream, notice Gone, one order
    operator Part(alone in { 3 }) at room <= 1
    operator Kill at { 1 } <= 1
    operator LoseDisk(blank in { true }) at { 2 } <= 1
    operator LoseToken(node in { 3 }) at room <= 1
    operator Command(wish in { Replace }) at { 1 } <= 1
  }
  within inTurn:
    if 1.acknowledged == {}
      then 1.up and 2.up and 4.highest <= 5 and (1.wishes == [] or 1.idle and 2.idle and 3.idle and 4.highest == 5)
    else 2.up or not 1.up
  sometimes waits: 2.up and 2.replicas == { 2, 3 } and not 2.Replicator.ringVerdict.hasNewest
  expect holds
}

/// The agent of a pair's resource is in a start that never ends, when the other node is lost.
model RivalBesideAction of ClusterGuarantees {
  nodes members: 2 {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: sized(2) },
    Console { base: withStuck(sized(2)) }
  }
  world {
    gone after DaemonExited
    links stream, notice Gone, one order
    operator Command(wish in { Replace }) at { 1 } <= 1
    operator Kill at members <= 1
  }
  always eventually resolves: exists n in members: n.up and n.mayAct
  expect holds
}
