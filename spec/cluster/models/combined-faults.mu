/// Checks the guarantees of `cluster/properties` on one, two (`two_node`) and three nodes, with faults and operator commands combined.
/// `cluster/models/configuration-changes` and `cluster/models/leases` derive further models from `ClusterGuarantees`.
///
/// Models with restarts bound the number of rings, because a node that always returns before the fence device acts is fenced for ever.

use policy/ocf: taskNotify
use cluster/properties: SoundPlans, ActiveOnce, ChangesKept, FencedIsOff, placesOf, recovered
use cluster/fencer: CallFenceAgent
use cluster/messages: Announce, Serving
use cluster/disruptions: NoNeedlessDisruption
use cluster/models/cibs: sized, bare, promotable, inMaintenance, withDisabled, withOption
use cluster/models/world: Controlled, ExecutorRules, Command, OperatorRequest
use cluster/models/abstract-ring: Rooms, DaemonExited, JoinRing, Part, Tear, Straddle, LoseToken, BootAlone, Mend,
  Unplug, Kill, KillAll
use cluster/models/agents: Fail, web, primary
use cluster/models/rules: ControllerRules
use cluster/models/room-port: twoSupplies, outdatedList

base model ClusterGuarantees of ControllerRules {
  nodes members: 3 of Controlled {
    RoomPort { room: 4, quorum: 2 },
    Controller { initial: sized(3), comparesPlans: false },
    Console { base: sized(3) },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  monitors ActiveOnce, ChangesKept, FencedIsOff, NoNeedlessDisruption, ExecutorRules, SoundPlans
  fair weak deliver, restarts
  fair strong timers
  begins settled: forall n in members: n.up and n.idle and size(n.Controller.members) == size(members)
}

// ---------------------------------------------------------------- daemons and machines

/// A single node undergoes any three faults and commands.
model SingleNode of ClusterGuarantees {
  nodes members: 1 { RoomPort { room: 2, quorum: 1 }, Controller { initial: sized(1) }, Console { base: sized(1) } }
  world {
    gone after DaemonExited
    restarts
    operator Kill at members <= 2
    operator Unplug(node in { 1 }) at room <= 1
    operator Command(wish in { Shutdown, Cleanup, Replace }) at members <= 2
    faults <= 3
  }
  always eventually recovers: recovered(ActiveOnce.active, { web: 1 }, forall n in members: not n.up or n.idle)
  expect holds
}

/// A pair undergoes any two of these: a killed daemon, a power loss, a split, a failing operation and a shutdown.
model PairFaults of ClusterGuarantees {
  nodes members: 2 {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: sized(2) },
    Console { base: sized(2) }
  }
  world {
    gone after DaemonExited
    restarts
    operator Kill at members <= 1
    operator Unplug(node in { 1 }) at room <= 1
    operator Part(alone in { 2 }) at room <= 1
    operator Fail at { 1 } <= 1
    operator Command(wish in { Shutdown }) at { 1 } <= 1
    faults <= 2
  }
  always eventually recovers: recovered(ActiveOnce.active, { web: 1 }, forall n in members: not n.up or n.idle)
  within rings: forall o in room: o.highest <= 5
  assume within rings
  expect holds
}

/// A pair undergoes any four, and may lose its token as well.
model PairFourFaults of PairFaults {
  world {
    operator LoseToken(node in { 1 }) at room <= 1
    faults <= 4
  }
  expect holds
}

/// Three nodes undergo any three faults and commands.
model ClusterThreeFaults of ClusterGuarantees {
  world {
    gone after DaemonExited
    restarts
    operator Kill at { 1, 2 } <= 1
    operator Part(alone in { 1 }) at room <= 1
    operator LoseToken(node in { 2 }) at room <= 1
    operator Fail at { 1 } <= 1
    operator Command(wish in { Shutdown }) at { 1 } <= 1
    faults <= 3
  }
  always eventually recovers: recovered(ActiveOnce.active, { web: 1 }, forall n in members: not n.up or n.idle)
  within rings: forall o in room: o.highest <= 6
  assume within rings
  expect holds
}

/// A lost token forms the ring again at any moment of a move, and a message may be delivered in the transitional configuration.
model PairReforms of PairFaults {
  world {
    operator Kill at members <= 0
    operator Unplug(node in { 1 }) at room <= 0
    operator Part(alone in { 2 }) at room <= 0
    operator Fail at { 1 } <= 0
    operator LoseToken(node in { 1 }) at room <= 2
    operator Straddle(alone in { 1, 2 }) at room <= 1
    operator Command(wish in { Shutdown, Standby, Cleanup }) at { 1 } <= 1
    faults <= 3
  }
  always eventually recovers: true
  expect holds
}

/// A daemon that restarts forms a ring of its own before it finds its peer.
model PairBootsAlone of PairFaults {
  world {
    operator Part(alone in { 2 }) at room <= 0
    operator Fail at { 1 } <= 0
    operator BootAlone at room <= 1
    operator Mend at room <= 1
    faults <= 3
  }
  always eventually recovers: true
  within rings: forall o in room: o.highest <= 6
  expect holds
}

/// Each node has one probe or start at a time, and two resources to probe.
model PairWindow of PairFaults {
  nodes members {
    Controller { initial: withDisabled(sized(2), "spare"), window: 1 },
    Console { base: withDisabled(sized(2), "spare") }
  }
  world { faults <= 1 }
  always withinWindow: forall n in members: forall _, count in n.index.load: count <= 1
  always windowFilled: forall n in members: keys(n.backlog) subset keys(n.index.load)
  sometimes defers: exists n in members: n.backlog != {}
  within rings: true
  expect holds
}

/// All daemons are killed while the resource keeps running, and restart in any order.
model ClusterRestartsAll of ClusterGuarantees {
  world {
    gone after DaemonExited
    restarts
    operator KillAll at room <= 1
  }
  always eventually recovers: recovered(ActiveOnce.active, { web: 1 }, forall n in members: not n.up or n.idle)
  within rings: forall o in room: o.highest <= 6
  assume within rings
  expect holds
}

/// Node 1 shuts down in maintenance mode, which leaves its resource running; then maintenance ends.
model PairMaintenance of ClusterGuarantees {
  nodes members: 2 {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: sized(2) },
    Console { base: sized(2) }
  }
  world {
    gone after DaemonExited
    operator Command(wish in { Maintain, Resume, Shutdown }) at members <= 3
  }
  sometimes takesOver: 1 in FencedIsOff.off and 2.Trials.active
  within oneRequest: size(2.pending) <= 1
  within roles: 1.wishes == take([Shutdown], size(1.wishes)) and Shutdown not in 2.wishes
  expect holds
}

/// A shutdown waits for a stop, however slow, and no node is fenced.
model ClusterShutdown of ClusterGuarantees {
  world {
    gone after DaemonExited
    operator Command(wish in { Shutdown }) at { 1 } <= 1
  }
  always notFenced: FencedIsOff.off == {}
  leadsTo leaves: 1.wishes != [] ~> not 1.up
  always eventually recovers: recovered(ActiveOnce.active, { web: 1 }, forall n in members: not n.up or n.idle)
  expect holds
}

/// A node leaves cleanly, returns, and is cut off before its peer has seen the end of the synchronisation.
model PairRejoins of ClusterGuarantees {
  nodes members: 2 {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: sized(2) },
    Console { base: sized(2) }
  }
  world {
    gone after DaemonExited
    restarts
    operator Command(wish in { Shutdown }) at { 1 } <= 1
    operator Tear(alone in { 1, 2 }) at room <= 1
  }

  within rings: forall o in room: o.highest <= 6
  /// A node that is idle, quorate and alone has fenced any peer that was active beside it.
  always noRival:
    no a, b in members:
      a.idle
        and a.Controller.members == { a.id }
        and get(3.rings, a.id) == Some(a.Controller.ring)
        and a.replica.cluster.cib.quorate
        and not a.released
        and b.id != a.id
        and b.id in keys(3.rings)
        and b.replica.cluster.cib.nodes[b.replica.cluster.hosts[a.id]].nodeState != None
        and b.served
        and not b.released
  expect holds
}

// ---------------------------------------------------------------- fencing and agents

/// The fence devices do not work from the first survivor.
model ClusterOneFencer of ClusterGuarantees {
  nodes members { RoomPort { unwired: { 2 } } }
  world {
    gone after DaemonExited
    operator Unplug(node in { 1 }) at room <= 1
  }
  always eventually recovers: recovered(ActiveOnce.active, { web: 1 }, forall n in members: not n.up or n.idle)
  expect holds
}

/// No survivor reaches both devices of the only level.
model ClusterSplitLevel of ClusterOneFencer {
  nodes members: 3 of Controlled {
    RoomPort { room: 4, quorum: 2, unwired: { 3 }, topology: twoSupplies },
    Controller { initial: sized(3), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  expect holds
}

/// A device that is no longer wired to its node has been disabled.
model ClusterDisabledDevice of ClusterGuarantees {
  nodes members: 3 of Controlled {
    RoomPort { room: 4, quorum: 2, topology: outdatedList },
    Controller { initial: withDisabled(sized(3), "foreign"), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    gone after DaemonExited
    operator Kill at { 1 } <= 1
  }
  sometimes moves: 2.Trials.active
  expect holds
}

/// The promoted instance loses its daemon or its link, and an operation may fail.
model PairPromotes of ClusterGuarantees {
  nodes members: 2 {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: promotable(sized(2), false) },
    Trials { instances: 2 },
    Console { base: promotable(sized(2), false) }
  }
  world {
    gone after DaemonExited
    restarts
    operator Kill at { 1 } <= 1
    operator Part(alone in { 2 }) at room <= 1
    operator Fail at { 1 } <= 1
    faults <= 2
  }
  sometimes failsOver: placesOf(ActiveOnce.active, primary) == { 2 }
  within rings: forall o in room: o.highest <= 5
  expect holds
}

/// The daemon of the promoted instance restarts while its node is in maintenance.
model PairPrimaryRestarts of ClusterGuarantees {
  nodes members: 2 of Controlled {
    RoomPort { room: 3, quorum: 1, all: 2, unwired: { 1, 2 } },
    Controller { initial: inMaintenance(promotable(sized(2), false), 1), comparesPlans: false },
    Trials { instances: 2, primaries: { 2 } },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    gone after DaemonExited
    restarts
    operator Kill at { 2 } <= 1
  }
  expect holds
}

/// The resource is removed from the CIB while its daemon is down.
model PairOrphan of ClusterGuarantees {
  nodes members: 2 {
    RoomPort { room: 3, quorum: 1, all: 2, unwired: { 1, 2 } },
    Controller { initial: sized(2) },
    Console { base: bare(2) }
  }
  world {
    gone after DaemonExited
    restarts
    operator Kill at { 1 } <= 1
    operator Command(wish in { Replace }) at { 2 } <= 1
  }
  always noOrphan: 1.up and 1.idle and 1.replica.cluster.cib.resources == [] implies ActiveOnce.active == {}
  expect holds
}

/// The resource is removed while a restarted daemon waits for its peer, before the first probe.
model StartupOrphan of PairOrphan {
  nodes members: 1 of Controlled {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: withOption(sized(2), "stonith-enabled", false), comparesPlans: false },
    Console { base: bare(2) },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    operator Command(wish in { Replace }) at { 1 } <= 1
  }
  expect holds
}

/// A starting cluster fences an absent node only after it has waited for it with quorum.
monitor StartupWait {
  state {
    quorate: set<Node> = {}
    hasWaited: bool = false
  }
  on Serving(quorate: now) at node {
    quorate := if now then quorate + { node } else quorate - { node }
  }
  on Announce(msg) at node {
    if msg is StartupTimeout and node in quorate { hasWaited := true }
  }
  on CallFenceAgent at node { assert waitsWithQuorum: hasWaited }
}

/// One of three nodes starts long before the second, and the third stays away.
model StaggeredStart of ClusterGuarantees {
  nodes members: 2 of Controlled {
    RoomPort { room: 3, quorum: 2, joinsAtStart: false },
    Controller { initial: sized(3), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    operator JoinRing at { 1 } <= 1
    operator JoinRing at { 2 } <= 1
  }
  monitors ActiveOnce, SoundPlans, StartupWait
  begins settled: true
  sometimes waitedAlone: 1.Controller.phase == Acting and 1.Controller.members == { 1 } and not 1.awaitingNodes
  sometimes fences: 3 in keys(1.Controller.fencing)
  expect holds
}

/// Every notification fails.
model PairFailingNotify of ClusterGuarantees {
  nodes members: 2 {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: promotable(sized(2), true) },
    Trials { instances: 2, broken: { taskNotify } },
    Console { base: promotable(sized(2), true) }
  }
  world {
    operator Command(wish in { Standby }) at { 1 } <= 1
  }
  begins settled: forall n in members: n.Controller.members == { 1, 2 }
  always transitionsEnd: forall n in members: n.replica.place.index <= 40
  always eventually recovers: recovered(ActiveOnce.active, { primary: 1 }, forall n in members: not n.up or n.idle)
  expect holds
}
