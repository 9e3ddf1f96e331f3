/// A site in which `web` needs the ticket `shop`, and `replica` may run only while the site does not own it.

use cluster/controller: Controller
use cluster/messages: Cluster, RunAgent, AgentExited
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/replication: Replicator
use cluster/outcomes: Job, AgentResult
use policy/cib: Ticket
use cluster/models/cibs: sized, ticketed
use cluster/models/world: FragileDisk, Console, Command, OperatorRequest
use cluster/models/abstract-ring: RoomPort, Rooms, Gone, DaemonExited, Kill, Unplug
use cluster/models/combined-faults: ClusterGuarantees

fn withReplica(given: Cluster): Cluster = withOpposite(given, "replica")
fn withOpposite(given: Cluster, name: text): Cluster {
  var cib = ticketed(given, "stop").cib
  let replica = Ticket(ticket: "shop", resource: size(cib.resources), role: 0, loss: "")
  cib.resources := append(cib.resources, cib.resources[0] with { name: name })
  cib.constraints := append(cib.constraints, Unowned(replica))
  return given with { cib: cib }
}

/// A resource counts as running from the call of its start to the end of its stop, and outlives the daemon.
machine TwoAgents {
  config {
    /// The probe of `web` fails while the replica runs.
    probeFails: bool = false
  }
  durable {
    services: set<text> = {}
  }
  timer takes(job: Job) = 1s

  on RunAgent(job) {
    if job.task == "start" { services := services + { job.name } }
    if job.interval == 0 { arm takes(job) } else { finish(job) }
  }
  on takes(job) { finish(job) }
  routine finish(job: Job) {
    if job.task == "stop" { services := services - { job.name } }
    let fails = config.probeFails and job.name == "web" and "replica" in services
    let code = if job.task != "monitor" or job.name in services then 0 else if fails then 1 else 7
    emit AgentExited(job, ending: AgentResult(status: 0, code: code, at: 0))
  }
}

stack ReplicaSite = RoomPort, FragileDisk, Replicator, Leases, FenceScheduler, Fencer, Controller, Executor, TwoAgents,
  Console

/// The ticket is granted and revoked at any time, and the daemon restarts without it.
model NotOwning {
  nodes members: 1 of ReplicaSite { RoomPort { room: 2, quorum: 1 }, Controller { initial: withReplica(sized(1)) } }
  nodes room: 1 of Rooms
  world {
    links stream, notice Gone
    timers early <= 0
    gone after DaemonExited
    restarts
    operator Command(wish in { Grant, Lease, Revoke }) at { 1 } <= 2
    operator Kill at { 1 } <= 1
  }
  fair weak deliver, restarts
  fair strong timers
  begins settled: 1.idle
  within inTurn: size(1.pending) <= 1
  always neverBoth: size(1.services) <= 1
  always followsTicket: 1.up and 1.idle implies 1.services == { if 1.grants == {} then "replica" else "web" }
  always eventually rests: 1.idle
  sometimes owns: "web" in 1.services
  assume within inTurn
  expect holds, distinct 8_091
}

/// A failed probe makes `web` count as active, so the scheduler recovers it with a stop and a start.
model NotOwningProbeFails of NotOwning {
  nodes members { TwoAgents { probeFails: true } }
  expect holds, distinct 11_268
}

/// The node that runs `web` is lost, and so is the ticket. The opposite resource, here `address`, starts once that node is fenced.
model NotOwningAfterFencing of ClusterGuarantees {
  nodes members: 2 {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: withOpposite(sized(2), "address") },
    Console { base: withOpposite(sized(2), "address") }
  }
  world {
    gone after DaemonExited
    operator Command(wish in { Lease }) at { 2 } <= 1
    operator Unplug(node in { 1 }) at room <= 1
  }
  always followsTicket: 2.up and 2.idle and 2.grants == {} and 2.Controller.members == { 2 } implies 2.address
  sometimes owns: 1.active
  expect holds, distinct 2_588
}
