/// Live migration under faults. The guest travels over a network of its own, which works while the ring is partitioned.

use promises: PoweredOff
use cluster: Cluster, Controller, Planned, Run, Ended
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/outcomes: Ending, Job
use cluster/replication: Replicator
use models/cluster-cibs: set, sized, value
use models/cluster-world: Room, RoomPort, FragileDisk, Console, Command, Wish, Gone, Dark, Part, Tear, Fail

message GuestCall(job: Job, target: Node)
message GuestResult(job: Job, code: int)

fn migrating(given: Cluster): Cluster =
  given with { cib: given.cib with { resourceDefaults: set({ "allow-migrate": value("true", Some(true), None) }) } }

/// Where the guest really runs. After `Fail`, a half of a migration does its work and reports a failure.
machine Hypervisors {
  state {
    guests: set<Node> = {}
    unpowered: set<Node> = {}
    starts: int = 0
    /// A start found the guest running, which the cluster did not know.
    overlooked: bool = false
    failing: bool = false
  }
  on Fail { failing := true }
  on PoweredOff(machine) {
    guests := guests - { machine }
    unpowered := unpowered + { machine }
  }
  on GuestCall(job, target) from peer {
    when peer not in unpowered else "it has no power"
    var code = 0
    match job.task {
      "start" => {
        overlooked := guests != {}
        guests := guests + { peer }
        starts := starts + 1
      }
      "stop" => guests := guests - { peer }
      "migrate_to" => if peer in guests and target not in unpowered {
        guests := guests - { peer } + { target }
      } else {
        code := 1
      }
      _ => code := if peer in guests then 0 else 7
    }
    if failing and job.task in { "migrate_to", "migrate_from" } {
      failing := false
      code := 1
    }
    send GuestResult(job, code: code) to peer
  }
}

machine GuestAgent {
  config {
    room: Node
  }
  state {
    target: Node = self
  }
  timer copies(job: Job) = 1s

  on Planned(transition, cluster) {
    target := first([n for n, h in cluster.hosts where Some(h) == transition.work.resources[0].place]) ?? self
  }
  on Run(job) {
    if job.task == "migrate_to" {
      arm copies(job)
    } else {
      send GuestCall(job, target: self) to config.room
    }
  }
  on copies(job) { send GuestCall(job, target: target) to config.room }
  on GuestResult(job, code) { emit Ended(job, ending: Ending(status: 0, code: code, at: 0)) }
}

stack GuestHost = RoomPort, FragileDisk, Replicator, FenceScheduler, Fencer, Controller, Executor, GuestAgent, Console
stack GuestRoom = Room, Hypervisors

/// The guest's node goes into standby.
model Migration {
  nodes members: 3 of GuestHost {
    RoomPort { room: 4, quorum: 2 },
    Controller { initial: migrating(sized(3)) },
    GuestAgent { room: 4 }
  }
  nodes room: 1 of GuestRoom
  world {
    links stream, notice Gone
    timers early <= 0
    operator Command(wish in { Standby }) at 1 <= 1
  }
  begins runs:
    (forall o in room: o.guests == { 1 })
      and forall a, b in members: a.up and a.Controller.phase == Acting and a.steps == {} and a.replica == b.replica
  always once: forall o in room: size(o.guests) <= 1 and not o.overlooked
  sometimes live: (forall o in room: o.guests == { 2 } and o.starts == 1) and forall n in members: n.steps == {}
  expect holds, distinct 109
}

/// The source is cut off at any point, and goes on until it is fenced.
model MigrationSourceLost of Migration {
  world {
    gone after Dark
    timers early <= 1
    operator Part(alone in { 1 }) at room <= 1
  }
  expect holds, distinct 84_306
}

model MigrationTargetLost of Migration {
  world {
    gone after Dark
    operator Part(alone in { 2 }) at room <= 1
  }
  expect holds, distinct 32_636
}

/// A half of the migration reports a failure.
model MigrationFails of Migration {
  world {
    operator Fail at room <= 1
  }
  sometimes recovers: forall o in room: o.guests != {} and o.starts == 2
  expect holds, distinct 6_042
}

/// The ring breaks when the request has reached only the source, which begins a migration that no other node knows of.
model MigrationUnseen of Migration {
  world {
    gone after Dark
    operator Tear(alone in { 1 }) at room <= 1
    timers early <= 1
  }
  expect holds, distinct 39_021
}
