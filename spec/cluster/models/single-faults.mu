/// The controller and the scheduler on three nodes, with one kind of fault at a time.

use cluster/properties: SoundPlans, ActiveOnce, FencedIsOff
use cluster/progress: indexOf
use cluster/steps: readySteps
use cluster/models/cibs: cluster
use cluster/models/world: Controlled, ExecutorRules, Command, OperatorRequest
use cluster/models/abstract-ring: Rooms, DaemonExited, Part, Mend
use cluster/models/agents: Die, Fail, Break
use cluster/models/rules: ControllerRules

/// Three nodes, a resource that may run on each, and fencing.
base model ClusterRules of ControllerRules {
  nodes members: 3 of Controlled {
    RoomPort { room: 4, quorum: 2 },
    Controller { initial: cluster(true, []), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  monitors ActiveOnce, FencedIsOff, ExecutorRules, SoundPlans
  begins runs:
    exists n in members:
      n.Trials.active
        and n.steps == {}
        and forall m in members: m.up and m.Controller.phase == Acting and m.replica == n.replica
  /// Members at the same point of the total order have the same replica.
  always agreed:
    forall a, b in members:
      a.Controller.phase == Acting
        and b.Controller.phase == Acting
        and a.Controller.ring == b.Controller.ring
        and a.replica.place == b.replica.place
        implies a.replica == b.replica
  always indexed: forall n in members: n.index == indexOf(n.steps) and (n.aborted or readySteps(n.steps) == [])
  sometimes moves: exists n in members: n.id != 1 and n.Trials.active
}

/// One node crashes.
model ClusterCrash of ClusterRules {
  world { crashes <= 1 }
  expect holds
}

/// One node is cut off, and the others fence it.
model ClusterPart of ClusterRules {
  world {
    gone after DaemonExited
    operator Part(alone in { 1, 2, 3 }) at room <= 1
  }
  expect holds
}

/// The partition heals before or while the others fence the node.
model ClusterMend of ClusterPart {
  world {
    operator Part(alone in { 1 }) at room <= 1
    operator Mend at room <= 1
  }
  expect holds
}

/// The node restarts after it was fenced.
model ClusterReturn of ClusterPart {
  world {
    restarts
    operator Part(alone in { 1 }) at room <= 1
  }
  within ring: forall o in room: o.highest <= 7
  sometimes back:
    exists n in members:
      n.id == 1 and n.Controller.phase == Acting and n.Controller.members == { 1, 2, 3 } and n.Controller.ring.seq > 5
  expect holds
}

/// The node rejoins before the device has reported that it was fenced.
model ClusterReturnsFirst of ClusterReturn {
  nodes members { RoomPort { slow: true } }
  expect holds
}

/// The resource dies, and a monitor detects the failure.
model ClusterFails of ClusterRules {
  nodes members { Controller { initial: cluster(true, [1_000, 2_000]) } }
  world {
    operator Die at members <= 1
  }
  sometimes moves: exists n in members: n.Trials.active and n.own.failures != []
  expect holds
}

/// A node is cut off while its resource has two recurring monitors. A stop does not wait for a monitor, which may hang.
model ClusterWatched of ClusterPart {
  nodes members { Controller { initial: cluster(true, [1_000, 2_000]) } }
  world {
    operator Part(alone in { 1 }) at room <= 1
  }
  expect holds
}

/// A stop fails and its node is fenced, or a start fails and another node runs the resource.
model ClusterFailing of ClusterRules {
  world {
    gone after DaemonExited
    operator Part(alone in { 1 }) at room <= 1
    operator Fail at members <= 1
  }
  expect holds
}

/// An acknowledged grant reaches every later quorate ring, even without fencing.
model ClusterOrders of ControllerRules {
  nodes members: 3 of Controlled {
    RoomPort { room: 4, quorum: 2 },
    Controller { initial: cluster(false, []), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    operator Part(alone in { 1 }) at room <= 1
    operator Mend at room <= 1
    operator Command(wish in { Grant }) at { 1, 3 } <= 1
  }
  monitors SoundPlans
  begins runs:
    exists n in members:
      n.Trials.active
        and n.steps == {}
        and forall m in members: m.up and m.Controller.phase == Acting and m.replica == n.replica
  always kept:
    forall a, b in members:
      Grant in a.acknowledged
        and b.idle
        and b.replica.cluster.cib.quorate
        and b.Controller.ring.seq >= a.Controller.ring.seq
        implies "shop" in keys(b.replica.cluster.cib.tickets)
  sometimes grants: forall n in members: "shop" in keys(n.replica.cluster.cib.tickets)
  expect holds
}

/// A member that missed a change of the CIB receives the result of a failed start before it has the new CIB.
model ClusterCatchesUp of ControllerRules {
  nodes members: 3 of Controlled {
    RoomPort { room: 4, quorum: 2 },
    Controller { initial: cluster(false, []), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    operator Part(alone in { 1 }) at room <= 1
    operator Mend at room <= 1
    operator Command(wish in { Lenient }) at { 2 } <= 1
    operator Break at { 2 } <= 1
  }
  monitors SoundPlans
  begins runs:
    exists n in members:
      n.Trials.active
        and n.steps == {}
        and forall m in members: m.up and m.Controller.phase == Acting and m.replica == n.replica
  /// The CIB changes during the partition, and the search ends once all members have it.
  within apart:
    no n in members:
      n.replica.place.ring.seq == 6 and n.replica.place.index > 1
        or n.id == 2
          and n.Controller.ring.seq != 4
          and (n.Controller.ring.seq == 6) == (n.replica.cluster.cib.settings == cluster(false, []).cib.settings)
  always agreed:
    forall a, b in members:
      a.Controller.phase == Acting
        and b.Controller.phase == Acting
        and a.Controller.ring == b.Controller.ring
        and a.replica.place == b.replica.place
        implies a.replica == b.replica
  expect holds
}

/// Liveness: the resource eventually runs again.
model ClusterRegains of ClusterReturn {
  fair weak deliver, timers, restarts
  always eventually serves: exists n in members: n.up and n.Trials.active
  expect holds
}

/// Without fencing, a node that is cut off still runs the resource when another node starts it.
model ClusterUnfenced of ClusterPart {
  nodes members { Controller { initial: cluster(false, []) } }
  world {
    gone after DaemonExited
  }
  expect violated once in 29 steps
}
