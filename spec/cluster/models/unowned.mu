/// A site in which `web` needs the ticket `shop`, and `replica` may run only while the site does not own it.

use policy/ocf: exitError, exitNotRunning, exitOk, statusDone, taskMonitor, taskStart, taskStop
use policy/state: unknown
use cluster/properties: SoundPlans
use cluster/controller: Controller
use cluster/messages: Cluster, CallDue, RunAgent, AgentExited
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/replication: Replicator
use cluster/outcomes: Job, AgentResult
use policy/cib: Ticket
use cluster/models/cibs: sized, ticketed
use cluster/models/world: FragileDisk, Console, Command, OperatorRequest
use cluster/models/abstract-ring: RoomPort, Rooms, Gone, DaemonExited, Kill
use cluster/models/editor: Editor, PromptDisk

fn withReplica(given: Cluster): Cluster = withOpposite(given, "replica")
fn withOpposite(given: Cluster, name: text): Cluster {
  var cib = ticketed(given, "stop").cib
  let replica = Ticket(ticket: "shop", resource: size(cib.resources), role: unknown, loss: "")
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
    emit CallDue(job)
    if job.task == taskStart { services := services + { job.name } }
    if job.interval == 0 { arm takes(job) } else { finish(job) }
  }
  on takes(job) { finish(job) }
  routine finish(job: Job) {
    if job.task == taskStop { services := services - { job.name } }
    let fails = config.probeFails and job.name == "web" and "replica" in services
    let code =
      if job.task != taskMonitor or job.name in services then exitOk else if fails then exitError else exitNotRunning
    emit AgentExited(job, ending: AgentResult(status: statusDone, code: code, at: 0))
  }
}

stack ReplicaSite = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer, Controller,
  Executor, TwoAgents, Console

/// The ticket is granted and revoked at any time, and the daemon restarts without it.
model NotOwning {
  nodes members: 1 of ReplicaSite {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: withReplica(sized(1)), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    links stream, notice Gone
    timers early <= 0
    gone after DaemonExited
    restarts
    operator Command(wish in { Grant, Lease, Revoke }) at { 1 } <= 2
    operator Kill at { 1 } <= 1
  }
  monitors SoundPlans
  fair weak deliver, restarts
  fair strong timers
  begins settled: 1.idle
  within inTurn: size(1.pending) <= 1
  always neverBoth: size(1.services) <= 1
  always followsTicket: 1.up and 1.idle implies 1.services == { if 1.grants == {} then "replica" else "web" }
  always eventually rests: 1.idle
  sometimes owns: "web" in 1.services
  assume within inTurn
  expect holds, distinct 8_316
}
