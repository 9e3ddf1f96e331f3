/// Nodes that return after their fencing, with what they have stored before it.

use cluster/fencer: CallFenceAgent, FencingOver
use cluster/properties: NoFailedPlan, PoweredOn
use cluster/models/abstract-ring: DaemonExited, Part, Rooms
use cluster/models/cibs: sized
use cluster/models/world: Controlled
use cluster/models/rules: ControllerRules

/// A machine that has been fenced, and has not booted since, is not fenced again.
monitor FencedOnce {
  state {
    fenced: set<Node> = {}
  }
  on FencingOver(node: target, done) at node {
    if done { fenced := fenced + { target } }
  }
  on PoweredOn(machine) at node { fenced := fenced - { machine } }
  on CallFenceAgent(node: target, action) at node {
    assert oneFencingPerLoss: action != "reboot" or target not in fenced
  }
}

/// Two nodes are cut off together, and form a ring of their own. The node with the casting vote fences both, and one of them returns.
model CompanionsFenced of ControllerRules {
  nodes members: 3 of Controlled {
    RoomPort { room: 4, quorum: 3, favoured: Some(1) },
    Controller { initial: sized(3), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    gone after DaemonExited
    restarts
    operator Part(alone in { 1 }) at room <= 1
  }
  monitors FencedOnce, NoFailedPlan
  begins settled: forall n in members: n.up and n.idle and size(n.Controller.members) == 3
  sometimes oneReturns: 1.idle and 1.replica.cluster.cib.quorate and 1.Controller.members == { 1, 2 } and not 3.up
  expect holds
}
