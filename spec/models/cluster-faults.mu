/// The guarantees of `promises` on one, two (`two_node`) and three nodes, with faults and operator commands combined.

use promises: ActiveOnce, ChangesKept, FencedIsOff, placesOf, recovered
use models/cluster-cibs: sized, bare, promotable, ticketed, withOption, withStuck
use models/cluster-world: Controlled,
  Rooms,
  ExecutorRules,
  Gone,
  Dark,
  Part,
  Tear,
  Mend,
  Unplug,
  Kill,
  KillAll,
  LoseDisk,
  Fail,
  Command,
  Wish,
  web,
  primary

model ClusterGuarantees {
  nodes members: 3 of Controlled {
    RoomPort { room: 4, quorum: 2 },
    Controller { initial: sized(3) },
    Console { base: sized(3) }
  }
  nodes room: 1 of Rooms
  world {
    links stream, notice Gone
    timers early <= 0
    gone after Dark
  }
  monitors ActiveOnce, ChangesKept, FencedIsOff, ExecutorRules
  fair weak deliver, restarts
  fair strong timers
  begins settled: forall n in members: n.up and n.idle and size(n.Controller.members) == size(members)
}

// ---------------------------------------------------------------- the configuration

/// A pair splits, either half or both take a change, and they merge.
model PairChanges of ClusterGuarantees {
  nodes members: 2 of Controlled {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: bare(2) },
    Console { base: bare(2) }
  }
  nodes room: 1 of Rooms
  world {
    operator Part(alone in { 2 }) at room <= 1
    operator Mend at room <= 1
    operator Command(wish in { Replace }) at members <= 2
  }
  /// By the text of the CIB, whatever its revision says.
  always textKept:
    forall a, b in members:
      Replace in a.acknowledged and b.up and b.idle and a.up and a.idle and a.Controller.ring == b.Controller.ring
        implies b.replica.cluster.source != ""
  sometimes conflict: exists n in members: n.discarded != []
  expect holds
}

/// One node of a pair is fenced, misses a change and returns.
model PairReturns of ClusterGuarantees {
  nodes members: 2 of Controlled {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: sized(2) },
    Console { base: sized(2) }
  }
  nodes room: 1 of Rooms
  world {
    restarts
    operator Part(alone in { 2 }) at room <= 1
    operator Command(wish in { Replace }) at { 1 } <= 1
  }
  /// By the text of the CIB, whatever its revision says.
  always textKept:
    forall a, b in members:
      Replace in a.acknowledged and b.up and b.idle and a.up and a.idle and a.Controller.ring == b.Controller.ring
        implies b.replica.cluster.source != ""

  expect holds
}

/// A change reaches only the node that took it, and the majority takes another.
model ClusterTornChange of ClusterGuarantees {
  nodes members: 3 of Controlled {
    RoomPort { room: 4, quorum: 2 },
    Controller { initial: bare(3) },
    Console { base: bare(3) }
  }
  nodes room: 1 of Rooms
  world {
    operator Tear(alone in { 1 }) at room <= 1
    operator Mend at room <= 1
    operator Command(wish in { Replace }) at { 1, 2 } <= 2
  }
  /// By the text of the CIB, whatever its revision says.
  always textKept:
    forall a, b in members:
      Replace in a.acknowledged and b.up and b.idle and a.up and a.idle and a.Controller.ring == b.Controller.ring
        implies b.replica.cluster.source != ""

  expect holds
}

/// Node 3 misses a change, and node 2 loses its disk or gets a stale one. They may form a quorum before node 1 is back.
model ClusterLostDisk of ClusterGuarantees {
  nodes members: 3 of Controlled {
    RoomPort { room: 4, quorum: 2 },
    Controller { initial: bare(3) },
    Console { base: bare(3) }
  }
  nodes room: 1 of Rooms
  world {
    restarts
    operator Kill at { 1, 3 } <= 2
    operator LoseDisk(blank in { true, false }) at { 2 } <= 1
    operator Command(wish in { Replace }) at { 1 } <= 1
  }
  /// By the text of the CIB, whatever its revision says.
  always textKept:
    forall a, b in members:
      Replace in a.acknowledged and b.up and b.idle and a.up and a.idle and a.Controller.ring == b.Controller.ring
        implies b.replica.cluster.source != ""

  expect holds
}

/// Standby outlasts a restart.
model PairStandby of ClusterGuarantees {
  nodes members: 2 of Controlled {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: sized(2) },
    Console { base: sized(2) }
  }
  nodes room: 1 of Rooms
  world {
    restarts
    operator KillAll at room <= 1
    operator Command(wish in { Standby }) at { 1 } <= 1
  }
  always staysInStandby: Standby in 1.acknowledged and 1.up and 1.idle implies 1 not in placesOf(ActiveOnce.active, web)
  expect holds
}

// ---------------------------------------------------------------- daemons and machines

/// Any three faults and commands on a single node.
model SingleNode of ClusterGuarantees {
  nodes members: 1 of Controlled {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: sized(1) },
    Console { base: sized(1) }
  }
  nodes room: 1 of Rooms
  world {
    restarts
    operator Kill at members <= 2
    operator Unplug(node in { 1 }) at room <= 1
    operator Command(wish in { Shutdown, Cleanup, Replace }) at members <= 2
    faults <= 3
  }
  always eventually recovers: recovered(ActiveOnce.active, { web: 1 }, forall n in members: not n.up or n.idle)
  expect holds
}

/// Any two of: a killed daemon, a power loss, a split, a failing operation, a shutdown.
model PairFaults of ClusterGuarantees {
  nodes members: 2 of Controlled {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: sized(2) },
    Console { base: sized(2) }
  }
  nodes room: 1 of Rooms
  world {
    restarts
    operator Kill at members <= 1
    operator Unplug(node in { 1 }) at room <= 1
    operator Part(alone in { 2 }) at room <= 1
    operator Fail at { 1 } <= 1
    operator Command(wish in { Shutdown }) at { 1 } <= 1
    faults <= 2
  }
  always eventually recovers: recovered(ActiveOnce.active, { web: 1 }, forall n in members: not n.up or n.idle)
  expect holds
}

/// All daemons are killed while the resource runs on, and return in any order.
model ClusterRestartsAll of ClusterGuarantees {
  world {
    restarts
    operator KillAll at room <= 1
  }
  always eventually recovers: recovered(ActiveOnce.active, { web: 1 }, forall n in members: not n.up or n.idle)
  expect holds
}

/// Node 1 shuts down in maintenance mode, which leaves its resource running; then maintenance ends.
model PairMaintenance of ClusterGuarantees {
  nodes members: 2 of Controlled {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: sized(2) },
    Console { base: sized(2) }
  }
  nodes room: 1 of Rooms
  world {
    operator Command(wish in { Maintain, Resume, Shutdown }) at members <= 3
  }
  sometimes takesOver: 1 in FencedIsOff.off and 2.Trials.active
  expect holds
}

/// A shutdown waits for a stop, however slow, and nobody is fenced.
model ClusterShutdown of ClusterGuarantees {
  world {
    operator Command(wish in { Shutdown }) at { 1 } <= 1
  }
  always notFenced: FencedIsOff.off == {}
  leadsTo leaves: 1.wishes != [] ~> not 1.up
  always eventually recovers: recovered(ActiveOnce.active, { web: 1 }, forall n in members: not n.up or n.idle)
  expect holds
}

/// A node leaves cleanly, returns, and is cut off before its peer has seen the end of the synchronisation.
model PairRejoins of ClusterGuarantees {
  nodes members: 2 of Controlled {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: sized(2) },
    Console { base: sized(2) }
  }
  nodes room: 1 of Rooms
  world {
    restarts
    operator Command(wish in { Shutdown }) at { 1 } <= 1
    operator Tear(alone in { 1, 2 }) at room <= 1
  }

  expect holds
}

// ---------------------------------------------------------------- fencing and agents

/// The fence devices do not work from the first survivor.
model ClusterOneFencer of ClusterGuarantees {
  nodes members: 3 of Controlled {
    RoomPort { room: 4, quorum: 2, unwired: { 2 } },
    Controller { initial: sized(3) },
    Console { base: sized(3) }
  }
  nodes room: 1 of Rooms
  world {
    operator Unplug(node in { 1 }) at room <= 1
  }
  always eventually recovers: recovered(ActiveOnce.active, { web: 1 }, forall n in members: not n.up or n.idle)
  expect holds
}

/// The promoted instance loses its daemon or its link, and an operation may fail.
model PairPromotes of ClusterGuarantees {
  nodes members: 2 of Controlled {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: promotable(sized(2), false) },
    Trials { instances: 2 },
    Console { base: promotable(sized(2), false) }
  }
  nodes room: 1 of Rooms
  world {
    restarts
    operator Kill at { 1 } <= 1
    operator Part(alone in { 2 }) at room <= 1
    operator Fail at { 1 } <= 1
    faults <= 2
  }
  sometimes failsOver: placesOf(ActiveOnce.active, primary) == { 2 }
  expect holds
}

/// Every notification fails.
model PairFailingNotify of ClusterGuarantees {
  nodes members: 2 of Controlled {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: promotable(sized(2), true) },
    Trials { instances: 2, broken: { "notify" } },
    Console { base: promotable(sized(2), true) }
  }
  nodes room: 1 of Rooms
  world {
    operator Command(wish in { Standby }) at { 1 } <= 1
  }
  begins settled: forall n in members: n.Controller.members == { 1, 2 }
  always eventually recovers: recovered(ActiveOnce.active, { primary: 1 }, forall n in members: not n.up or n.idle)
  expect holds
}

// ---------------------------------------------------------------- tickets within a site

/// A lease that is not renewed ends, also when the node that took it is lost.
model PairLease of ClusterGuarantees {
  nodes members: 2 of Controlled {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: ticketed(sized(2), "stop") },
    Console { base: ticketed(sized(2), "stop") }
  }
  nodes room: 1 of Rooms
  world {
    operator Command(wish in { Lease }) at { 2 } <= 1
    operator Unplug(node in { 2 }) at room <= 1
  }
  leadsTo stops: ActiveOnce.active != {} ~> ActiveOnce.active == {}
  sometimes runs: ActiveOnce.active != {}
  expect holds
}

/// The stop does not wait for an unrelated action.
model LeaseBesideStuck of ClusterGuarantees {
  nodes members: 1 of Controlled {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: ticketed(sized(1), "stop") },
    Console { base: withStuck(ticketed(sized(1), "stop")) }
  }
  nodes room: 1 of Rooms
  world {
    operator Command(wish in { Lease, Replace }) at { 1 } <= 2
  }
  leadsTo stops: ActiveOnce.active != {} ~> ActiveOnce.active == {}
  sometimes runs: ActiveOnce.active != {}
  expect holds
}

/// Nor does deadman fencing.
model LeaseDeadman of LeaseBesideStuck {
  nodes members: 1 of Controlled {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: ticketed(sized(1), "fence") },
    Trials { broken: { "stop" } },
    Console { base: withStuck(ticketed(sized(1), "fence")) }
  }
  nodes room: 1 of Rooms
  world {
    operator Command(wish in { Lease, Replace }) at { 1 } <= 2
  }

  expect holds
}

/// A grant does not come back from disk.
model GrantAfterReboot of ClusterGuarantees {
  nodes members: 1 of Controlled {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: ticketed(sized(1), "stop") },
    Console { base: ticketed(sized(1), "stop") }
  }
  nodes room: 1 of Rooms
  world {
    restarts
    operator Command(wish in { Grant }) at { 1 } <= 1
    operator Unplug(node in { 1 }) at room <= 1
  }
  always notRestored: 1.up and 1.idle and 1.wishes == [] implies ActiveOnce.active == {}
  expect holds
}
