/// The whole controller with a fence device that only isolates, so that a fenced machine keeps running and may return without a reset.

use cluster/properties: Activated, Deactivated, FencedIsOff, Isolated, PoweredOff, Reconnected, NoFailedPlan
use cluster/models/abstract-ring: DaemonExited, Gone, Kill, Mend, Part, Rooms, Unplug
use cluster/models/agents: Break, web
use cluster/models/cibs: requiringUnfencing, sized
use cluster/models/rules: ControllerRules, heldOn
use cluster/models/world: Command, Controlled, OperatorRequest
use cluster/messages: Cluster
use cluster/models/room-port: storageSwitch

/// An instance is outdated if another has started while its machine was isolated. It must not get its storage back.
monitor NoOutdatedInstance {
  state {
    running: set<Node> = {}
    isolated: set<Node> = {}
    outdated: set<Node> = {}
  }
  on Activated(role) at node {
    when role == web else "it has no storage"
    if node not in isolated { outdated := outdated + running & isolated }
    running := running + { node }
  }
  on Deactivated(role) at node {
    if role == web { end(node) }
  }
  on PoweredOff(machine) at node { end(machine) }
  routine end(machine: Node) {
    running := running - { machine }
    outdated := outdated - { machine }
  }
  on Isolated(machine) at node { isolated := isolated + { machine } }
  on Reconnected(machine) at node {
    assert notOutdated: machine not in outdated
    isolated := isolated - { machine }
  }
}

base model FabricRules of ControllerRules {
  nodes members: 2 of Controlled {
    RoomPort { room: 3, quorum: 1, all: 2, isolates: true, topology: storageSwitch },
    Controller { initial: requiringUnfencing(sized(2)) },
    Console { base: requiringUnfencing(sized(2)) }
  }
  nodes room: 1 of Rooms { tellsCompanions: true }
  monitors FencedIsOff, NoOutdatedInstance, NoFailedPlan
  begins settled: forall n in members: n.idle and size(n.Controller.members) == size(members) and not n.awaitsCommit
  within rings: forall o in room: o.highest <= 8
  /// An isolated machine may still run the resource, but without its storage.
  always once: forall o in room: size([n for n in members where "web" in heldOn(n, o)]) <= 1
  sometimes takesOver: 2.active
}

/// The link of a pair fails, returns and fails again. Each node may then isolate the other, and unfence itself.
model FabricPairTwice of FabricRules {
  world {
    operator Part(alone in { 1 }) at room <= 2
    operator Mend at room <= 1
  }
  expect holds
}

/// The same with a killed daemon, a loss of power or a failed action.
model FabricPairRestarts of FabricPairTwice {
  world {
    links stream, notice Gone, one order
    gone after DaemonExited
    restarts
    operator Kill at members <= 1
    operator Unplug(node in { 1, 2 }) at room <= 1
    operator Break at members <= 1
    faults <= 4
  }
  expect holds
}

fn withFreeAddress(inout given: Cluster) {
  given.cib.resources := append(given.cib.resources, given.cib.resources[0] with { name: "address" })
}

/// The same while the operator makes the resource unmanaged. Each lone node unfences itself to start another resource, although its
/// instance has not stopped.
model FabricPairUnmanaged of FabricPairTwice {
  nodes members {
    Controller { initial: requiringUnfencing(withFreeAddress(sized(2))) },
    Console { base: requiringUnfencing(withFreeAddress(sized(2))) }
  }
  world {
    links stream, notice Gone, one order
    operator Command(wish in { Unmanage }) at members <= 1
  }
  expect violated once
}

/// One of three nodes is cut off twice.
model FabricTrio of FabricPairTwice {
  nodes members: 3 {
    RoomPort { room: 4, quorum: 2, all: 0 },
    Controller { initial: requiringUnfencing(sized(3)) },
    Console { base: requiringUnfencing(sized(3)) }
  }
  world {
    links stream, notice Gone, one order
  }
  expect holds
}

/// The isolated node rejoins, and its daemon is killed before its stop ends. If the next daemon is back before a second fencing, the
/// members have forgotten the first, and unfence the node before it has probed.
model FabricTrioRestarts of FabricTrio {
  world {
    operator Part(alone in { 1 }) at room <= 1
    gone after DaemonExited
    restarts
    operator Kill at { 1 } <= 1
  }
  expect violated once
}
