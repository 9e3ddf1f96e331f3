/// Checks that the controller comes to rest, and places resources only by what it knows, with several resources whose agents end at once.

use policy/ocf: exitError, exitNotRunning, exitOk, statusDone, taskMonitor, taskPromote, taskStart, taskStop
use policy/state: unknown
use cluster/properties: SoundPlans
use policy/cib: Location, Order, Ticket
use policy/scores: infinity
use policy/values: Rule
use cluster/attribute-values: Assignment, AttributeUpdate, AttributeValue
use cluster/attributes: Attributes, AttributeUpdated, UpdateAttribute
use cluster/controller: Controller
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/messages: AgentExited, Cluster, CompareParameters, ParametersCompared, Reconfigured, CallDue, RunAgent
use cluster/outcomes: AgentResult, Job, isAdoptingProbe, isProbe, valueOne
use cluster/replication: Replicator
use cluster/models/abstract-ring: RoomPort, Rooms
use cluster/models/cibs: promotable, redefined, set, sized, value, withResourceOption
use cluster/models/world: Command, Console, FragileDisk, OperatorRequest, labelIn
use cluster/models/editor: Editor, PromptDisk

/// Agents that end at once. With `publishes`, that of `web` sets the attribute `up` when it starts, and deletes it when it stops.
/// Only the first `failedPromotions` promotions on the `faulty` nodes fail.
machine PromptAgents {
  config {
    publishes: bool = false
    failedPromotions: int = 0
    faulty: set<Node> = { 1 }
  }
  state {
    active: set<text> = {}
    promotions: int = 0
    /// The resources that have been stopped, in order, and the agents that have probed a resource here.
    stops: list<text> = []
    probedBy: set<text> = {}
    /// The labels of the parameters of `web` in the CIB, and in the record of its call.
    configured: text = ""
    recorded: text = ""
    /// The operation that waits for the answer to its write of the attribute.
    writing: Job? = None
  }
  timer exits = 1s

  on Reconfigured(cluster) { configured := labelIn(cluster) }
  on RunAgent(job) {
    emit CallDue(job)
    if job.task == taskStart { active := active + { job.name } }
    if job.task == taskStop {
      active := active - { job.name }
      stops := append(stops, job.name)
    }
    if job.task == taskPromote { promotions := promotions + 1 }
    if isProbe(job) { probedBy := probedBy + { job.type } }
    if job.name == "web" and (job.task == taskStart or isAdoptingProbe(job)) {
      recorded := configured
    }
    if config.publishes and job.name == "web" and job.task in { taskStart, taskStop } {
      writing := Some(job)
      let assignment = if job.task == taskStart then Assign(AttributeValue(exact: "1", parsed: valueOne)) else Unset
      emit UpdateAttribute(id: 1, update: AttributeUpdate(node: self, name: "up", assignment: assignment))
    } else {
      end(job)
    }
  }
  on AttributeUpdated { arm exits }
  on exits {
    when writing is Some(job) else "no agent waits"
    writing := None
    end(job)
  }
  routine end(job: Job) {
    let fails = job.task == taskPromote and self in config.faulty and promotions <= config.failedPromotions
    let code =
      if fails then exitError else if job.task == taskMonitor and job.name not in active then exitNotRunning else exitOk
    emit AgentExited(job, ending: AgentResult(status: statusDone, code: code, at: 0))
  }
  on CompareParameters(job) {
    emit ParametersCompared(job, change: if recorded == configured then Same else Restarting)
  }
}

stack PromptNode = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, Leases, Attributes, FenceScheduler, Fencer,
  Controller, Executor, PromptAgents, Console

fn startOrder(first: int, next: int): Order =
  Order(
    name: "order",
    first: first,
    firstTask: taskStart,
    next: next,
    nextTask: taskStart,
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
        RscTicket(Ticket(ticket: "shop", resource: 5, role: unknown, loss: "stop"))
      ]
    }
  }
}

/// The revocation of a ticket is confirmed, although no transition is free of stops.
model RevokeBesideRestart {
  nodes members: 2 of PromptNode {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: behindUnrunnableInstance(), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    links stream
    timers early <= 0
    operator Command(wish in { Revoke }) at 1 <= 1
  }
  monitors SoundPlans
  begins idle: forall n in members: n.up and n.idle
  always comesToRest: forall n in members: size(n.stops) <= 3
  sometimes confirmed: get(1.vacant, "shop") == Some(true) and exists n in members: n.stops != []
  expect holds, distinct 53
}

fn withOtherAgent(inout given: Cluster) { given.cib.resources[0].type := "Other" }

/// One change enables a resource and replaces its agent. The new agent probes on every node before the resource starts.
model NewAgentProbed {
  nodes members: 2 of PromptNode {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller {
      initial: withResourceOption(sized(2), "target-role", value("stopped", None, None)),
      comparesPlans: false
    },
    Console { base: withOtherAgent(sized(2)) },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    links stream
    timers early <= 0
    operator Command(wish in { Replace }) at 1 <= 1
  }
  monitors SoundPlans
  begins idle: forall n in members: n.up and n.idle
  always probedFirst:
    (exists n in members: n.PromptAgents.active != {}) implies forall n in members: "Other" in n.probedBy
  sometimes starts: exists n in members: n.PromptAgents.active != {}
  expect holds, distinct 527
}

/// `address` may run only where the attribute `up` is set.
fn needingAttribute(inout given: Cluster) {
  given.cib.resources := append(given.cib.resources, sized(1).cib.resources[0] with { name: "address" })
  let rule: Rule = Attribute(name: "up", test: Undefined, than: valueOne, as: Text)
  let location = Location(
    name: "up",
    resource: size(given.cib.resources) - 1,
    role: unknown,
    rule: rule,
    score: -infinity,
    attribute: None,
    discovery: "always"
  )
  given.cib.constraints := [RscLocation(location)]
}

/// A resource restarts for new parameters. Another one, which needs its attribute, keeps running.
model RestartKeepsAttribute {
  nodes members: 1 of PromptNode {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: needingAttribute(sized(1)), comparesPlans: false },
    PromptAgents { publishes: true },
    Console { base: needingAttribute(sized(1)) },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    links stream
    timers early <= 0
    operator Command(wish in { Redefine }) at 1 <= 1
  }
  monitors SoundPlans
  begins idle: 1.idle and 1.PromptAgents.active == { "web", "address" }
  always undisturbed: "address" not in toSet(1.stops)
  sometimes restarts: 1.idle and 1.stops == ["web"] and "web" in 1.PromptAgents.active
  expect holds, distinct 24
}

fn withWebCloned(inout given: Cluster) {
  let web = given.cib.resources[0]
  given.cib.resources := [web with { name: "webs", variant: Clone, members: [1] }, web with { parent: Some(0) }]
}

/// The same for a clone, whose instances delete their attributes one after the other.
model CloneRestartKeepsAttributes {
  nodes members: 2 of PromptNode {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: needingAttribute(withWebCloned(sized(2))), comparesPlans: false },
    PromptAgents { publishes: true },
    Console { base: needingAttribute(withWebCloned(sized(2))) },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    links stream
    timers early <= 0
    operator Command(wish in { Redefine }) at 1 <= 1
  }
  monitors SoundPlans
  begins idle: forall n in members: n.idle and "web" in n.PromptAgents.active
  always undisturbed: no n in members: "address" in toSet(n.stops)
  sometimes restarts: forall n in members: n.idle and n.stops == ["web"] and "web" in n.PromptAgents.active
  expect holds, distinct 752
}

/// An operator changes parameters in maintenance mode, restarts the resource by hand, refreshes it, and ends the maintenance.
model RefreshedAfterRestartByHand {
  nodes members: 1 of PromptNode {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: sized(1), comparesPlans: false },
    Console { base: redefined(sized(1), "a") },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    links stream
    timers early <= 0
    operator Command(wish in { RedefineInMaintenance, Cleanup, Resume }) at 1 <= 3
  }
  monitors SoundPlans
  begins idle: 1.idle and 1.PromptAgents.active == { "web" }
  within inOrder:
    1.wishes == take([RedefineInMaintenance, Cleanup, Resume], size(1.wishes))
      and size(1.wishes) <= size(1.acknowledged) + 1
  always undisturbed: 1.wishes != [RedefineInMaintenance, Cleanup, Resume] or 1.stops == []
  sometimes resumes: 1.idle and size(1.acknowledged) == 3
  expect holds, distinct 102
}

/// A promotable clone without monitors, whose first node has the highest promotion score.
fn favouringFirst(count: int): Cluster {
  var cluster = promotable(sized(count), false)
  cluster.cib.resources[1].operations := []
  cluster.cib.nodes[0].promotions[0].score := 1_000
  return cluster
}

/// The only instance fails three promotions. The controller pauses between the later attempts, and does not give up.
model PromotionBacksOff {
  nodes members: 1 of PromptNode {
    RoomPort { room: 2, quorum: 1 },
    Controller {
      initial: withResourceOption(favouringFirst(1), "target-role", value("stopped", None, None)),
      comparesPlans: false
    },
    PromptAgents { failedPromotions: 3 },
    Console { base: favouringFirst(1) },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    links stream
    timers early <= 1
    operator Command(wish in { Replace }) at 1 <= 1
  }
  monitors SoundPlans
  begins idle: 1.up and 1.idle
  fair weak deliver, timers
  sometimes fails: 1.promotions == 1
  leadsTo pauses: 1.promotions == 1 ~> 1.idle and 1.promotions < 4
  leadsTo succeeds: 1.promotions == 1 ~> 1.promotions == 4
  expect holds, distinct 100
}

/// The same on two nodes. The graph that recovers one instance promotes the other, so no plan leaves the role vacant.
model BothPromotionsFail of PromotionBacksOff {
  nodes members: 2 {
    RoomPort { room: 3, all: 2 },
    Controller { initial: withResourceOption(favouringFirst(2), "target-role", value("stopped", None, None)) },
    PromptAgents { faulty: { 1, 2 } },
    Console { base: favouringFirst(2) }
  }
  world { timers early <= 0 }
  expect holds
}
