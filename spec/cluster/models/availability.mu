/// What caution may cost while a fault lasts. No lost machine returns in these models, and no operator comes.
///
/// Each situation has a model that holds, and one or two known violations that differ from it in a single setting or fault.

use cluster/controller: Controller
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/messages: Cluster, RequestAnswered
use cluster/properties: Activated, ActiveOnce, ChangesKept, FencedIsOff, SoundPlans, placesOf
use cluster/disruptions: NoNeedlessDisruption
use cluster/replication: Replicator
use totem/types: Regular
use cluster/models/abstract-ring: DaemonExited, Gone, Kill, Rooms, Switch, Unplug, Wreck
use cluster/models/agents: AgentWrites, CallTimedOut, Trials, WriteAnswered, web
use cluster/models/cibs: monitored, preferringB, sized, withQuorumPolicy
use cluster/models/editor: ChangeCib, Editor, PromptDisk
use cluster/models/rules: ControllerRules
use cluster/models/world: Controlled, FragileDisk
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use policy/ocf: taskMonitor
use cluster/models/room-port: RoomPort

base model AvailabilityRules of ControllerRules {
  world {
    links stream, notice Gone, one order
    gone after DaemonExited
    restarts
  }
  monitors ActiveOnce, ChangesKept, FencedIsOff, NoNeedlessDisruption, SoundPlans
  fair weak deliver, restarts
  fair strong timers
  begins settled: forall n in members: n.idle and size(n.Controller.members) == size(members) and not n.awaitsCommit
  /// In each model, the nodes that remain are the only ones that can have acted.
  eventually always noNeedlessWait: placesOf(ActiveOnce.active, web) != {}
}

// ---------------------------------------------------------------- a majority returns

/// Three nodes lose their power, and one of them for good.
model MajorityReturns of AvailabilityRules {
  nodes members: 3 of Controlled { RoomPort { room: 4, quorum: 2 }, Controller { initial: sized(3) } }
  nodes room: 1 of Rooms
  world {
    schedule {
      run Wreck(node: 3) at 4
      run Unplug(node: 1) at 4
      run Unplug(node: 2) at 4
    }
  }
  expect holds
}

/// Votequorum takes one vote for the fewest that could act, although `allow_downscale` cannot go below the configured quorum.
model MajorityMayShrink of MajorityReturns {
  nodes members { RoomPort { mayShrink: true } }
  expect violated noNeedlessWait
}

/// With `no-quorum-policy=ignore`, the lost node counts as one that may have acted alone.
model MajorityIgnoresQuorum of MajorityReturns {
  nodes members { Controller { initial: withQuorumPolicy(sized(3), "ignore") } }
  monitors ActiveOnce, FencedIsOff, SoundPlans
  expect violated noNeedlessWait
}

// ---------------------------------------------------------------- the last to act returns

/// The node that has taken the resource over loses its daemon, or its power.
signal StrikeSurvivor(power: bool)

machine LastToAct {
  state {
    hasTakenOver: bool = false
  }
  on Activated { hasTakenOver := true }
  on StrikeSurvivor(power) {
    when hasTakenOver else "the other node may have been the last to act"
    if power { send Switch(node: self) to 3 } else { emit Kill }
  }
}

stack Surviving = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer, Records,
  Inheritance, Controller, Executor, Trials, LastToAct

/// A pair has a quorum device. One node is lost for good, and the daemon of the other is killed after the failover.
model SurvivorRestarts of AvailabilityRules {
  nodes members: 2 of Surviving {
    RoomPort { room: 3, quorum: 2, favoured: Some(1) },
    Controller { initial: preferringB(sized(2)) }
  }
  nodes room: 1 of Rooms
  world {
    operator Wreck(node in { 2 }) at room <= 1
    operator StrikeSurvivor(power in { false }) at { 1 } <= 1
  }
  begins settled: 2.active and forall n in members: n.idle and not n.awaitsCommit
  monitors ActiveOnce, ChangesKept, FencedIsOff, SoundPlans
  expect holds
}

/// It loses its power instead, and with it the record of its heirs.
model SurvivorReboots of SurvivorRestarts {
  world {
    operator StrikeSurvivor(power in { true }) at { 1 } <= 1
  }
  expect violated noNeedlessWait
}

// ---------------------------------------------------------------- an agent writes while its peer is lost

/// The first monitor that finds its peer absent records that in the CIB, as the agents of databases do. Its timeout runs meanwhile.
machine PeerWatcher {
  config {
    base: Cluster
  }
  state {
    isAlone: bool = false
    hasWritten: bool = false
  }
  timer monitorTimeout = 20s

  on Regular(members) { isAlone := size(members) == 1 }
  on AgentWrites {
    if isAlone and not hasWritten {
      hasWritten := true
      arm monitorTimeout
      emit ChangeCib(id: -10, change: Whole(config.base with { source: "disconnected" }, changed: {}))
    } else {
      emit WriteAnswered
    }
  }
  on RequestAnswered(id) {
    when id == -10 and armed(monitorTimeout) else "no monitor waits for it"
    cancel monitorTimeout
    emit WriteAnswered
  }
  on monitorTimeout { emit CallTimedOut }
}

stack Watching = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer, Records,
  Inheritance, Controller, Executor, Trials, PeerWatcher

/// The idle node of a pair is lost for good.
model IdleNodeLost of AvailabilityRules {
  nodes members: 2 of Watching {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: monitored(sized(2)) },
    Trials { writes: { taskMonitor } },
    PeerWatcher { base: monitored(sized(2)) }
  }
  nodes room: 1 of Rooms
  world {
    operator Wreck(node in { 2 }) at room <= 1
  }
  begins settled: 1.active and 1.Executor.recurring != {} and forall n in members: n.idle and not n.awaitsCommit
  sometimes writes: 1.hasWritten
  expect holds
}

/// Its fence device is lost with it. The write waits for the fencing, and the monitor's timeout counts as a failure.
model IdleNodeLostWithDevice of IdleNodeLost {
  nodes members { RoomPort { unwired: { 1, 2 } } }
  expect violated noNeedlessStop
}
