/// Checks that the controller comes to rest, and places resources only by what it knows, with several resources whose agents end at once.

use policy/ocf: taskPromote, taskStart, taskStop
use policy/state: unknown
use cluster/properties: SoundPlans
use policy/cib: Location, Order, Ticket
use policy/scores: infinity
use policy/values: Rule
use cluster/attribute-values: AttributeUpdate, AttributeValue, Assignment
use cluster/attributes: Attributes, AttributeUpdated, UpdateAttribute
use cluster/controller: Controller
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/messages: Cluster
use cluster/outcomes: valueOne
use cluster/replication: Replicator
use cluster/models/abstract-ring: Rooms
use cluster/models/cibs: promotable, redefined, set, sized, value, withResourceOption
use cluster/models/world: Command, Console, FragileDisk, OperatorRequest
use cluster/models/editor: Editor, PromptDisk
use cluster/models/agents: Trials, AgentWrites, WriteAnswered, CallLog
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/rules: ControllerRules
use cluster/models/room-port: RoomPort

/// The agent of `web` sets the attribute `up` when it starts, and deletes it when it stops.
machine Publisher {
  on AgentWrites(job) {
    let assignment = if job.task == taskStart then Assign(AttributeValue(exact: "1", parsed: valueOne)) else Unset
    emit UpdateAttribute(id: 1, update: AttributeUpdate(node: self, name: "up", assignment: assignment))
  }
  on AttributeUpdated { emit WriteAnswered }
}

stack PromptNode = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, Leases, Attributes, FenceScheduler, Fencer,
  Records, Inheritance, Controller, Executor, Trials, CallLog, Publisher, Console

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
model RevokeBesideRestart of ControllerRules {
  nodes members: 2 of PromptNode {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: behindUnrunnableInstance(), comparesPlans: false },
    Trials { atOnce: true, clones: { "worker" } },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    links stream
    operator Command(wish in { Revoke }) at 1 <= 1
  }
  monitors SoundPlans
  begins idle: forall n in members: n.up and n.idle
  always comesToRest: forall n in members: size(n.stops) <= 3
  sometimes confirmed: get(1.vacant, "shop") == Some(true) and exists n in members: n.stops != []
  expect holds
}

fn withOtherAgent(inout given: Cluster) { given.cib.resources[0].type := "Other" }

/// One change enables a resource and replaces its agent. The new agent probes on every node before the resource starts.
model NewAgentProbed of ControllerRules {
  nodes members: 2 of PromptNode {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller {
      initial: withResourceOption(sized(2), "target-role", value("stopped", None, None)),
      comparesPlans: false
    },
    Console { base: withOtherAgent(sized(2)) },
    Trials { atOnce: true },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    links stream
    operator Command(wish in { Replace }) at 1 <= 1
  }
  monitors SoundPlans
  begins idle: forall n in members: n.up and n.idle
  always probedFirst: (exists n in members: n.services != {}) implies forall n in members: "Other" in n.probedBy
  sometimes starts: exists n in members: n.services != {}
  expect holds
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
model RestartKeepsAttribute of ControllerRules {
  nodes members: 1 of PromptNode {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: needingAttribute(sized(1)), comparesPlans: false },
    Console { base: needingAttribute(sized(1)) },
    Trials { atOnce: true, writes: { taskStart, taskStop } },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    links stream
    operator Command(wish in { Redefine }) at 1 <= 1
  }
  monitors SoundPlans
  begins idle: 1.idle and 1.services == { "web", "address" }
  always undisturbed: "address" not in toSet(1.stops)
  sometimes restarts: 1.idle and 1.stops == ["web"] and "web" in 1.services
  expect holds
}

fn withWebCloned(inout given: Cluster) {
  let web = given.cib.resources[0]
  given.cib.resources := [web with { name: "webs", variant: Clone, members: [1] }, web with { parent: Some(0) }]
}

/// The same for a clone, whose instances delete their attributes one after the other.
model CloneRestartKeepsAttributes of ControllerRules {
  nodes members: 2 of PromptNode {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: needingAttribute(withWebCloned(sized(2))), comparesPlans: false },
    Console { base: needingAttribute(withWebCloned(sized(2))) },
    Trials { atOnce: true, writes: { taskStart, taskStop }, instances: 2 },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    links stream
    operator Command(wish in { Redefine }) at 1 <= 1
  }
  monitors SoundPlans
  begins idle: forall n in members: n.idle and "web" in n.services
  always undisturbed: no n in members: "address" in toSet(n.stops)
  sometimes restarts: forall n in members: n.idle and n.stops == ["web"] and "web" in n.services
  expect holds
}

/// An operator changes parameters in maintenance mode, restarts the resource by hand, refreshes it, and ends the maintenance.
model RefreshedAfterRestartByHand of ControllerRules {
  nodes members: 1 of PromptNode {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: sized(1), comparesPlans: false },
    Console { base: redefined(sized(1), "a") },
    Trials { atOnce: true, restartedByHand: true },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    links stream
    operator Command(wish in { RedefineInMaintenance, Cleanup, Resume }) at 1 <= 3
  }
  monitors SoundPlans
  begins idle: 1.idle and 1.services == { "web" }
  within inOrder:
    1.wishes == take([RedefineInMaintenance, Cleanup, Resume], size(1.wishes))
      and size(1.wishes) <= size(1.acknowledged) + 1
  always undisturbed: 1.wishes != [RedefineInMaintenance, Cleanup, Resume] or 1.stops == []
  sometimes resumes: 1.idle and size(1.acknowledged) == 3
  expect holds
}

/// A promotable clone without monitors, whose first node has the highest promotion score.
fn favouringFirst(count: int): Cluster {
  var cluster = promotable(sized(count), false)
  cluster.cib.resources[1].operations := []
  cluster.cib.nodes[0].promotions[0].score := 1_000
  return cluster
}

/// The only instance fails three promotions. The controller pauses between the later attempts, and does not give up.
model PromotionBacksOff of ControllerRules {
  nodes members: 1 of PromptNode {
    RoomPort { room: 2, quorum: 1 },
    Controller {
      initial: withResourceOption(favouringFirst(1), "target-role", value("stopped", None, None)),
      comparesPlans: false
    },
    Console { base: favouringFirst(1) },
    Trials { atOnce: true, broken: { taskPromote }, brokenTimes: Some(3) },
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
  expect holds
}

/// The same on two nodes. The graph that recovers one instance promotes the other, so no plan leaves the role vacant.
model BothPromotionsFail of PromotionBacksOff {
  nodes members: 2 {
    RoomPort { room: 3, all: 2 },
    Controller { initial: withResourceOption(favouringFirst(2), "target-role", value("stopped", None, None)) },
    Trials { instances: 2 },
    Console { base: favouringFirst(2) }
  }
  world { timers early <= 0 }
  expect holds
}
