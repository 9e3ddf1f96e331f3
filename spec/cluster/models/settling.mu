/// Checks that the controller comes to rest, and places resources only by what it knows, with several resources whose agents never fail.

use policy/cib: Order, Ticket
use cluster/controller: Controller
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/messages: AgentExited, Cluster, CompareParameters, ParametersCompared, RunAgent
use cluster/outcomes: AgentResult, isProbe
use cluster/replication: Replicator
use cluster/models/abstract-ring: RoomPort, Rooms
use cluster/models/cibs: set, sized, value, withResourceOption
use cluster/models/world: Command, Console, FragileDisk, OperatorRequest

/// Agents that succeed at once.
machine PromptAgents {
  state {
    active: set<text> = {}
    /// How often `web` has been stopped, and the agents that have probed a resource here.
    stops: int = 0
    probedBy: set<text> = {}
  }
  on RunAgent(job) {
    if job.task == "start" { active := active + { job.name } }
    if job.task == "stop" { active := active - { job.name } }
    if job.task == "stop" and job.name == "web" { stops := stops + 1 }
    if isProbe(job) { probedBy := probedBy + { job.type } }
    let code = if job.task == "monitor" and job.name not in active then 7 else 0
    emit AgentExited(job, ending: AgentResult(status: 0, code: code, at: 0))
  }
  on CompareParameters(job) { emit ParametersCompared(job, change: Same) }
}

stack PromptNode = RoomPort, FragileDisk, Replicator, Leases, FenceScheduler, Fencer, Controller, Executor,
  PromptAgents, Console

fn startOrder(first: int, next: int): Order =
  Order(
    name: "order",
    first: first,
    firstTask: "start",
    next: next,
    nextTask: "start",
    kind: Mandatory,
    symmetrical: None,
    requireAll: true
  )

/// `web` starts after an interleaved clone, which starts after a clone with a single instance. The second instance of the former can never
/// start, so the scheduler restarts `web` in every transition. The resource `shop` needs a ticket.
fn behindUnrunnableInstance(): Cluster {
  let given = sized(2)
  let web = given.cib.resources[0]
  let single = set({ "clone-max": value("1", None, None) with { score: Some(1), number: Some(1) } })
  let interleaved = set({ "interleave": value("true", Some(true), None) })
  return given with {
    cib: given.cib with {
      resources: [
        web,
        web with { name: "dbs", variant: Clone, members: [2], meta: single },
        web with { name: "db", parent: Some(1) },
        web with { name: "workers", variant: Clone, members: [4], meta: interleaved },
        web with { name: "worker", parent: Some(3) },
        web with { name: "shop" }
      ],
      constraints: [
        RscOrder(startOrder(1, 3)),
        RscOrder(startOrder(3, 0)),
        RscTicket(Ticket(ticket: "shop", resource: 5, role: 0, loss: "stop"))
      ]
    }
  }
}

/// The revocation of a ticket is confirmed, although no transition is free of stops.
model RevokeBesideRestart {
  nodes members: 2 of PromptNode {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: behindUnrunnableInstance() }
  }
  nodes room: 1 of Rooms
  world {
    links stream
    timers early <= 0
    operator Command(wish in { Revoke }) at 1 <= 1
  }
  begins idle: forall n in members: n.up and n.idle
  always comesToRest: forall n in members: n.stops <= 3
  sometimes confirmed: get(1.vacant, "shop") == Some(true) and exists n in members: n.stops > 0
  expect holds, distinct 53
}

fn withOtherAgent(inout given: Cluster) { given.cib.resources[0].type := "Other" }

/// One change enables a resource and replaces its agent. The new agent probes on every node before the resource starts.
model NewAgentProbed {
  nodes members: 2 of PromptNode {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: withResourceOption(sized(2), "target-role", value("stopped", None, None)) },
    Console { base: withOtherAgent(sized(2)) }
  }
  nodes room: 1 of Rooms
  world {
    links stream
    timers early <= 0
    operator Command(wish in { Replace }) at 1 <= 1
  }
  begins idle: forall n in members: n.up and n.idle
  always probedFirst:
    (exists n in members: n.PromptAgents.active != {}) implies forall n in members: "Other" in n.probedBy
  sometimes starts: exists n in members: n.PromptAgents.active != {}
  expect holds, distinct 146
}
