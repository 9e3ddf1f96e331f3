/// Checks tickets within one site: the dependent resources stop when a lease expires or the ticket is revoked.

use policy/ocf: taskDemote, taskStop
use cluster/models/cibs: promotionTicketed, sized, ticketed, unpromoted, withStuck
use cluster/models/world: Controlled, Command, OperatorRequest
use cluster/models/abstract-ring: Rooms, DaemonExited, Gone, Unplug, Kill
use cluster/models/combined-faults: ClusterGuarantees
use cluster/models/agents: Fail

/// A lease that is not renewed expires, even if the node that requested it is lost.
model PairLease of ClusterGuarantees {
  nodes members: 2 {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: ticketed(sized(2), "stop") },
    Console { base: ticketed(sized(2), "stop") }
  }
  world {
    gone after DaemonExited
    operator Command(wish in { Lease }) at { 2 } <= 1
    operator Unplug(node in { 2 }) at room <= 1
  }
  leadsTo stops: ActiveOnce.active != {} ~> ActiveOnce.active == {}
  sometimes runs: ActiveOnce.active != {}
  expect holds
}

/// The stop after a lost ticket does not wait for an unrelated action.
model LeaseBesideStuck of ClusterGuarantees {
  nodes members: 1 {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: ticketed(sized(1), "stop") },
    Console { base: withStuck(ticketed(sized(1), "stop")) }
  }
  world {
    operator Command(wish in { Lease, Replace }) at { 1 } <= 2
  }
  leadsTo stops: ActiveOnce.active != {} ~> ActiveOnce.active == {}
  sometimes runs: ActiveOnce.active != {}
  expect holds
}

/// Fencing for `loss-policy=fence` does not wait for an unrelated action either.
model LeaseDeadman of LeaseBesideStuck {
  nodes members {
    Controller { initial: ticketed(sized(1), "fence") },
    Trials { broken: { taskStop } },
    Console { base: withStuck(ticketed(sized(1), "fence")) }
  }
  world {
    gone after DaemonExited
    operator Command(wish in { Lease, Replace }) at { 1 } <= 2
  }

  expect holds
}

/// An instance whose demotion has failed may still be promoted. If its ticket expires before the stop has ended, its node is fenced.
model LeaseFailedDemotion of ClusterGuarantees {
  nodes members: 1 {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: promotionTicketed(sized(1), false) },
    Trials { broken: { taskDemote } },
    Console { base: unpromoted(promotionTicketed(sized(1), false)) }
  }
  world {
    gone after DaemonExited
    operator Command(wish in { Lease, Replace }) at { 1 } <= 2
  }
  always deadman: 1.up and 1.Trials.promoted and 1.replica.cluster.cib.tickets == {} implies 1.Controller.fencing != {}
  sometimes fenced: 1.up and 1.Trials.promoted and 1.Controller.fencing != {}
  expect holds
}

/// After a lost ticket, the probe by a restarted daemon does not wait for an unrelated action either.
model LeaseUnprobed of LeaseBesideStuck {
  nodes members: 2 {
    RoomPort { room: 3, all: 2, unwired: { 1, 2 } },
    Controller { initial: ticketed(sized(2), "stop") },
    Console { base: withStuck(ticketed(sized(2), "stop")) }
  }
  world {
    gone after DaemonExited
    restarts
    operator Command(wish in { Lease, Replace }) at { 2 } <= 2
    operator Kill at { 1 } <= 1
  }
  within inTurn:
    size(2.pending) <= 1 and 2.wishes == take([Lease, Replace], size(2.wishes)) and (1.up or Replace in 2.acknowledged)
  assume within inTurn
  expect holds
}

/// A grant is not restored from disk.
model GrantAfterReboot of ClusterGuarantees {
  nodes members: 1 {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: ticketed(sized(1), "stop") },
    Console { base: ticketed(sized(1), "stop") }
  }
  world {
    gone after DaemonExited
    restarts
    operator Command(wish in { Grant }) at { 1 } <= 1
    operator Unplug(node in { 1 }) at room <= 1
  }
  always notRestored: 1.up and 1.idle and 1.wishes == [] implies ActiveOnce.active == {}
  expect holds
}

/// A site reports a revoked ticket as vacant only when its resources have stopped, even if a stop fails or a daemon dies.
model PairRevokes of ClusterGuarantees {
  nodes members: 2 of Controlled {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: ticketed(sized(2), "stop"), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    gone after DaemonExited
    restarts
    operator Command(wish in { Grant, Revoke }) at { 2 } <= 2
    operator Kill at { 1 } <= 1
    operator Fail at { 1 } <= 1
    faults <= 3
  }
  within inTurn: size(2.pending) <= 1 and 2.wishes == take([Grant, Revoke], size(2.wishes)) and 3.highest <= 5
  always vacantMeansStopped: get(2.vacant, "shop") == Some(true) implies ActiveOnce.active == {}
  sometimes vacant: get(2.vacant, "shop") == Some(true) and 1 in FencedIsOff.off
  expect holds
}

/// The only daemon of a site restarts while another node is absent. The stop for the ticket does not wait for the startup timeout.
model LeaseAtStartup of ClusterGuarantees {
  nodes members: 1 {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: ticketed(sized(2), "stop") },
    Console { base: ticketed(sized(2), "stop") }
  }
  world {
    gone after DaemonExited
    restarts
    operator Command(wish in { Grant }) at { 1 } <= 1
    operator Kill at { 1 } <= 1
  }
  always stopsAtOnce:
    1.up and 1.awaitingNodes and 1.active and 1.replica.cluster.cib.tickets == {}
      implies 1.underWay or 1 in keys(1.Controller.fencing)
  always fencesLater: 1.awaitingNodes implies 2 not in keys(1.Controller.fencing)
  sometimes waits: 1.up and 1.awaitingNodes and 1.active
  expect holds
}

/// The only node of a site cannot fence itself, so it stops the resource, even beside an action that never ends.
model DeadManUnfenceable of LeaseBesideStuck {
  nodes members {
    RoomPort { unwired: { 1 } },
    Controller { initial: ticketed(sized(1), "fence") },
    Console { base: withStuck(ticketed(sized(1), "fence")) }
  }
  expect holds
}

/// The stop fails too. It is not repeated, and the fencing is still wanted.
model DeadManStopFails of DeadManUnfenceable {
  nodes members { Trials { broken: { taskStop } } }
  leadsTo stops: 1.Trials.hasFailed ~> 1.doing == None
  always keepsFencing: 1.active and 1.replica.cluster.cib.tickets == {} implies 1 in 1.Controller.fencing
  expect holds
}

/// Neither node of a pair can be fenced, and either may be lost. The primary of a clone with notifications is demoted all the same.
model DeadManBesideLostNode of ClusterGuarantees {
  nodes members: 2 {
    RoomPort { room: 3, quorum: 1, all: 2, unwired: { 1, 2 } },
    Controller { initial: promotionTicketed(sized(2), true) },
    Trials { instances: 2 }
  }
  world {
    links stream, notice Gone, one order
    gone after DaemonExited
    operator Command(wish in { Lease }) at { 1 } <= 1
    operator Unplug(node in { 1, 2 }) at room <= 1
  }
  leadsTo stops for n in members: n.up and n.Trials.promoted ~> not n.up or not n.Trials.promoted
  expect holds
}
