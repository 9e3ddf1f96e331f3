/// Checks `cluster/gate` against a faulty scheduler, and the comparison of plans against a faulty replica.

use policy/ocf: exitError, exitOk, statusDone, taskAsyncmon, taskDemote, taskMigrateTo, taskMonitor, taskPromote,
  taskStart, taskStop
use cluster/controller: Controller
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/gate: ActivationRefused
use cluster/leases: Leases
use cluster/messages: Announced
use cluster/outcomes: AgentResult, Job
use cluster/properties: NoFailedPlan, ActiveOnce, SoundPlans
use cluster/replication: Replicator
use cluster/models/abstract-ring: DaemonExited, Gone, Part, Rooms
use cluster/models/cibs: frozen, preferringB, sized
use cluster/models/combined-faults: ClusterGuarantees
use cluster/models/pairwise/features: Features, clusterWith
use cluster/models/pairwise/properties: Pairwise
use cluster/models/world: Command, Console, Controlled, FragileDisk, OperatorRequest
use cluster/models/editor: Editor, PromptDisk
use cluster/models/agents: Trials, probe
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/room-port: RoomPort

fn startWeb(): Job = probe with { task: taskStart, expected: exitOk }
fn promoteWeb(): Job = startWeb() with { task: taskPromote }

monitor Refusals {
  state {
    any: bool = false
  }
  on ActivationRefused at node { any := true }
}

const failingStop: Features = Features(failing: taskStop, quorumPolicy: "freeze")

/// Beside its graphs, the scheduler proposes a start on any node at any moment, with or without a fault.
model ArbitraryStart of Pairwise {
  nodes members {
    Controller { initial: clusterWith(failingStop, false), takesProposals: true },
    DirectedHost { features: failingStop }
  }
  nodes room { Director { features: failingStop, proposals: { startWeb() } } }
  monitors Refusals, NoFailedPlan
  always eventually recovers: true
  sometimes refuses: Refusals.any
  sometimes admits: 3.proposed and not Refusals.any and exists run in 3.agents: run.node == 2 and run.job == startWeb()
}

const failingDemotion: Features = Features(promotion: "score", failing: taskDemote)

/// It also proposes promotions.
model ArbitraryPromotion of ArbitraryStart {
  nodes members {
    Controller { initial: clusterWith(failingDemotion, false) },
    DirectedHost { features: failingDemotion }
  }
  nodes room {
    Director { features: failingDemotion, proposals: { startWeb(), promoteWeb() }, mishaps: { Split, LoneRestart } }
  }
}

const failingMigration: Features = Features(migration: true, failing: taskMigrateTo, slowNode: 2)

/// The resource migrates meanwhile.
model ArbitraryStartInMigration of ArbitraryStart {
  nodes members {
    Controller { initial: clusterWith(failingMigration, false) },
    DirectedHost { features: failingMigration }
  }
  nodes room { Director { features: failingMigration, mishaps: { DaemonDeath(1) } } }
}

const opposites: Features = Features(ticket: "opposite")

/// One resource needs a ticket, and another its absence.
model ArbitraryStartWithTicket of ArbitraryStart {
  nodes members { Controller { initial: clusterWith(opposites, false) }, DirectedHost { features: opposites } }
  nodes room {
    Director {
      features: opposites,
      proposals: { startWeb(), startWeb() with { name: "replica" } },
      mishaps: { TicketAndNodeLoss }
    }
  }
  always withTicket: GrantTicket in 3.errands implies no _, copies in 3.machines: "web" in copies
}

/// A probe fails on a node without quorum, under `no-quorum-policy=freeze`.
model FrozenProbe of ClusterGuarantees {
  nodes members: 1 of Controlled {
    RoomPort { room: 2, quorum: 2 },
    Controller { initial: frozen(sized(3)), comparesPlans: false },
    Trials { broken: { taskMonitor } },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  monitors ActiveOnce, SoundPlans
  begins settled: 1.awaitingNodes
  always eventually idles: 1.idle
  expect holds
}

/// Node 3 has quorum alone. It sees node 2 shut down, and is cut off. Node 2 then returns to node 1, which has the resource but no quorum.
model FrozenNewcomer of ClusterGuarantees {
  nodes members: 3 of Controlled {
    RoomPort { room: 4, quorum: 3, favoured: Some(3), lagging: true },
    Controller { initial: frozen(preferringB(sized(3))), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms { neighbour: Some(1) }
  world {
    links stream, notice Gone, one order
    gone after DaemonExited
    restarts <= 1
    operator Command(wish in { Shutdown }) at { 2 } <= 1
    operator Part(alone in { 3 }) at room <= 1
  }
  monitors ActiveOnce, SoundPlans
  sometimes returns: 1.active and 1.neverQuorate == { 2 } and 1.idle
  expect holds
}

/// One member alone records a failure of the resource on node 1.
signal Mislead

machine Misleader {
  on Mislead {
    emit Announced(
      OperationResult(startWeb() with { task: taskAsyncmon }, AgentResult(status: statusDone, code: exitError, at: 0)),
      from: 1
    )
  }
}

stack Misled = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer, Records,
  Inheritance, Controller, Executor, Trials, Console, Misleader

/// Node 2 plans a recovery of which node 1 knows nothing. Without the digests, it would wait for ever for node 1's stop.
model ReplicasDiverge of ClusterGuarantees {
  nodes members: 2 of Misled {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: sized(2), comparesPlans: true },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    operator Mislead at { 2 } <= 1
    operator Command(wish in { Standby }) at { 1 } <= 1
  }
  monitors ActiveOnce, NoFailedPlan
  sometimes notices: 1.dissenter == Some(2)
  always eventually agreeAgain: 1.idle and 2.idle and size(ActiveOnce.active) == 1
  expect holds
}
