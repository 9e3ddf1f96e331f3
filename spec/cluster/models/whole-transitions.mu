/// Without a fault or a command, a transition runs to its end, even if another one has to follow. A plan that is made halfway differs
/// from the dry run: a resource that has stopped for a restart has lost its stickiness, and may move.

use cluster/properties: NoFailedPlan
use cluster/dry-runs: RoleChange, changesRole
use cluster/messages: Execute, Planned
use cluster/steps: stepsIn
use cluster/models/pairwise/features: Features, clusterWith
use cluster/models/pairwise/world: DirectedNode, DirectedRoom, Disturbed
use cluster/models/pairwise/properties: DirectedRules

monitor WholeTransitions {
  state {
    /// The actions that each node has planned for itself since the last errand, and has not begun.
    outstanding: set<RoleChange> = {}
  }
  on Disturbed at node { outstanding := {} }
  on Planned(transition, host, deferred) at node {
    assert runsToItsEnd: no action in outstanding: action.node == node
    for _, s in stepsIn(transition) - deferred {
      if s.command is RunOperation(h, job) and h == host and changesRole(job.task) {
        outstanding := outstanding + { RoleChange(node: node, resource: job.name, task: job.task) }
      }
    }
  }
  on Execute(job) at node {
    outstanding := outstanding - { RoleChange(node: node, resource: job.name, task: job.task) }
  }
}

const demoting: Features = Features(promotion: "score", notification: true, change: "reload")

/// One edit moves the promoted role, and changes a reloadable parameter.
model ReloadAfterDemotion of DirectedRules {
  nodes members: 2 of DirectedNode {
    RoomPort { room: 3, quorum: 2, joinsAtStart: false },
    Controller { initial: clusterWith(demoting, false), comparesPlans: false },
    DirectedHost { features: demoting },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of DirectedRoom { Director { features: demoting, mishaps: {} } }
  world {
    links stream, one order
  }
  monitors WholeTransitions, NoFailedPlan
  fair weak deliver
  fair strong timers
  always eventually reloads:
    "web" in 3.machines[2]
      and forall _, copies in 3.machines: "web" in copies implies copies["web"].definition == "changed"
  expect holds
}

const migrating: Features = Features(migration: true, group: true, change: "reload")

/// The same edit migrates a group.
model ReloadAfterMigration of ReloadAfterDemotion {
  nodes members { Controller { initial: clusterWith(migrating, false) }, DirectedHost { features: migrating } }
  nodes room { Director { features: migrating, mishaps: {} } }
}
