/// What operators and applications do to the virtual-synchrony filter: they restart all nodes, fence a node, and open further groups.

use groups/view-filter: ViewFilter
use groups/view-filter-messages: RingInstalled, NodesDown, NameWinner, Restarted, LeaveGroup, ToGroup
use groups/view-filter-state: isInView
use groups/models/view-filter: Rings, Installed, Multicast, Deliver, Survivor, Views3Survivors, isSuperseded
use groups/properties: Synchrony, StampOrder, SameVerdict

/// Nodes restart in any order, and one process has lost its stored state. It may start a lineage, but evicts no process (`keepsState`).
model Views3EmptyFirst of Views3Survivors {
  world { partitions <= 0  crashes <= 2 }
  sometimes superseded: exists n in alive: isSuperseded(n)
  expect holds
}
/// An administrator then chooses either side.
model Views3EmptyFirstNamed of Views3EmptyFirst {
  monitors Synchrony
  world {
    operator NameWinner(winner in { 1, 2 }) at { 1 } <= 1
  }
  always someoneStays: true
  expect holds
}

/// The fence device begins to work.
signal Shoot

/// Reports a fencing some time after the device has worked. A new ring withdraws the attempt.
machine Shooter {
  config {
    all: set<Node>
  }
  phases Idle, Shooting, Shot, Reported
  timer step = 1s
  on Shoot in Idle {
    become Shooting
    arm step
  }
  on step in Shooting {
    become Shot
    arm step
  }
  on step in Shot {
    become Reported
    emit NodesDown(nodes: config.all - { self })
  }
  on RingInstalled {
    become Idle
    cancel step
  }
  ignore any in Idle, Shooting, Shot, Reported because "it is not the next step"
}

stack Fencing = Rings, ViewFilter, Survivor, Shooter

/// Each of two nodes has quorum alone, even after a restart, and fences the other. The processes store their state.
model PairFences {
  nodes 2 of Fencing {
    Rings { enough: 1 },
    ViewFilter { enabled: true, present: false, uniqueQuorum: false, awaitsSaves: false },
    Shooter { all: nodes }
  }
  world {
    views Installed, Multicast, Deliver
    partitions <= 1
    crashes <= 2
    restarts
    operator Shoot at any node <= 2
  }
  monitors Synchrony, StampOrder
  /// A fence device tells the truth: its target is down when it works.
  within truthful: forall n in alive: n.Shooter.phase == Shooting implies size(alive) == 1
  always unblocks: forall n in alive: n.Shooter.phase == Reported implies n.reason != Unfenced
  sometimes continues: exists n in alive: n.Shooter.phase == Reported and isInView(n.filters[""])
  sometimes doubts: exists n in alive: n.Shooter.phase == Reported and n.reason == Behind
  expect holds
}

stack Opening = Rings, ViewFilter

/// Applications open two groups at any time, and leave one, while the network splits and heals. No node has a configured group.
model Views3Opened {
  nodes 3 of Opening { Rings { enough: 2 }, ViewFilter { opens: true, awaitsSaves: false } }
  world {
    views Installed, Multicast, Deliver
    partitions <= 1
    operator Restarted(group in { "a" }) at { 1, 2 } <= 2
    operator Restarted(group in { "b" }) at { 1 } <= 1
    operator LeaveGroup(group in { "a" }) at { 2 } <= 1
    operator ToGroup(body in { "one" }, group in { "a" }) at { 1 } <= 1
  }
  monitors Synchrony, StampOrder, SameVerdict
  /// Every exchange ends, so all members count the same rounds.
  always ends: forall n in nodes: forall _, f in n.filters: f.stage is Halted(_) or f.stage is Running(_, _, _)
  sometimes both: size([f for _, f in 1.filters where isInView(f)]) == 2
  sometimes evicts: exists n in nodes: exists _, f in n.filters: f.standing == Evicted
  expect holds
}
