/// The scheduler on all small CIBs of several shapes. A shape is a list of choices, and each choice lists its alternatives: a CIB has
/// the facts of one alternative from every choice. Each action succeeds, and no fault occurs during a transition.

use policy/models/cibs: cibOf
use policy/models/duties: isAvailable, isMonitored, isNotified, isProbedFirst, isRecovered, migratesInOrder
use policy/models/facts: Fact
use policy/models/plans: planOf
use policy/models/rules: activations, executed, factsAfter, fencedNodes, justifiesFencing, keepsColocation,
  keepsFencing, keepsLimits, keepsLocation, keepsLossPolicy, keepsOrder, keepsTicket
use policy/ocf: exitError, exitOk, taskMigrateFrom, taskMigrateTo, taskMonitor, taskPromote, taskStart, taskStop
use policy/scheduler: schedule
use policy/scores: infinity
use policy/state: promoted, unpromoted, unknown

type Alternatives = list<list<Fact>>

signal ChooseFacts

machine CibChooser {
  config {
    shape: list<Alternatives>
  }
  state {
    chosen: int = 0
    facts: list<Fact> = []
    /// Once all choices are made: the rules that the transition breaks, and whether it starts or promotes a resource.
    broken: set<text> = {}
    activates: bool = false
  }
  on ChooseFacts {
    when chosen < size(config.shape) else "the CIB is complete"
    facts := oneOf([facts + more for more in config.shape[chosen]])
    chosen := chosen + 1
    when chosen == size(config.shape) else "there are further choices"
    let plan = planOf(schedule(cibOf(facts)))
    let e = executed(facts, plan)
    let kept = {
      "acyclic": keys(e.earlier) == keys(plan),
      "limits": forall f in facts: keepsLimits(e, f),
      "location": forall f in facts: keepsLocation(e, f),
      "colocation": forall f in facts: keepsColocation(e, f),
      "order": forall f in facts: keepsOrder(e, f),
      "fencing": forall f in facts: keepsFencing(e, f),
      "cause": forall node in fencedNodes(e): exists f in facts: justifiesFencing(e, f, node),
      "ticket": forall f in facts: keepsTicket(e, f),
      "loss": forall f in facts: keepsLossPolicy(e, f),
      "monitors": forall f in facts: isMonitored(e, f),
      "probes": forall f in facts: isProbedFirst(e, f),
      "recovery": forall f in facts: isRecovered(e, f),
      "migration": migratesInOrder(e, "a"),
      "notices": forall f in facts: isNotified(e, f),
      "available": forall f in facts: isAvailable(e, f),
      "rest": forall a, _ in planOf(schedule(cibOf(factsAfter(e)))):
        a is Pseudo(_, _) or a is OnNode(LoadStopped, _) or a is Notice(_, _, _, "")
    }
    broken := { rule for rule, holds in kept where not holds }
    activates := activations(e) != {}
  }
}

stack CibChoosers = CibChooser

/// None of these facts, or one of them.
fn perhaps(facts: list<Fact>): Alternatives = [take(facts, 0)] + [[fact] for fact in facts]

fn anywhere(name: text): Alternatives = perhaps([Runs(name, "n1"), Runs(name, "n2")])
fn anyRole(node: text): Alternatives = perhaps([Runs("p", node), Leads("p", node)])

fn trouble(): Alternatives = perhaps([NodeLost("n2"), NodeAttribute("n1", "standby", Yes), WithoutQuorum])
const sticky: Fact = DefaultIf(Known(true), "resource-stickiness", Number(1))
fn promotable(): list<Fact> =
  [
    PromotableOf("m", "p"),
    Monitored("p", 10, promoted),
    Monitored("p", 20, unpromoted),
    PromotionScore("p", "n1", 5),
    PromotionScore("p", "n2", 10)
  ]

/// The properties of every shape.
base model PolicyRules {
  nodes 1 of CibChoosers { shape: [[[Primitives(["a"])]]] }
  world {
    operator ChooseFacts at any node
  }
  /// Every action can run: the graph has no cycle, and lacks no input.
  always acyclicGraph: "acyclic" not in 1.broken
  /// A primitive is active at most once, and a clone keeps clone-max and promoted-max.
  always instanceLimits: "limits" not in 1.broken
  /// No resource stays against a ban, standby, target-role or the capacity of its node.
  always mandatoryLocations: "location" not in 1.broken
  always mandatoryColocations: "colocation" not in 1.broken
  always mandatoryOrders: "order" not in 1.broken
  always fencingBeforeStart: "fencing" not in 1.broken
  always fencingHasCause: "cause" not in 1.broken
  always noStartWithoutTicket: "ticket" not in 1.broken
  always lossPolicyApplies: "loss" not in 1.broken
  always monitorsFollow: "monitors" not in 1.broken
  always probesFirst: "probes" not in 1.broken
  always failuresRecovered: "recovery" not in 1.broken
  always migrationInOrder: "migration" not in 1.broken
  always notifiedAround: "notices" not in 1.broken
  always runsIfAllowed: "available" not in 1.broken
  /// The next transition has only pseudo-actions.
  always nothingAfterwards: "rest" not in 1.broken
  sometimes activates: 1.activates
}

/// Two primitives on two nodes. One may have failed or be active twice.
model PolicyPrimitives of PolicyRules {
  nodes {
    shape: [
      [[Primitives(["a", "b"]), Monitored("a", 10, unknown), sticky]],
      anywhere("a")
        + [
          [Runs("a", "n1"), Runs("a", "n2")],
          [Runs("a", "n1"), Exited("a", "n1", taskMonitor, 10, exitError)],
          [Runs("a", "n2"), Exited("a", "n2", taskStop, 0, exitError)]
        ],
      anywhere("b"),
      perhaps([Prefers("b", "n2", -infinity), Meta("a", "target-role", Word("stopped"))]),
      perhaps([With("b", "a", infinity), With("b", "a", -infinity)]),
      perhaps([Before("a", "b"), Before("b", "a")]),
      trouble()
    ]
  }
  expect holds
}

/// A group of two, and a primitive.
model PolicyGroups of PolicyRules {
  nodes {
    shape: [
      [[GroupOf("g", ["a", "b"]), Primitives(["d"]), sticky]],
      anywhere("a"),
      anywhere("b"),
      perhaps([Runs("d", "n1")]),
      perhaps([Prefers("g", "n1", -infinity), Meta("b", "target-role", Word("stopped"))]),
      perhaps([With("d", "g", infinity), With("g", "d", -infinity)]),
      perhaps([Before("g", "d"), Before("d", "g")]),
      perhaps([NodeLost("n2")])
    ]
  }
  expect holds
}

/// A clone on three nodes, and a primitive that may depend on it.
model PolicyClones of PolicyRules {
  nodes {
    shape: [
      [[ThirdNode, CloneOf("c", "a"), Primitives(["d"]), sticky]],
      perhaps([Meta("c", "clone-max", Number(1)), Meta("c", "clone-max", Number(2))]),
      perhaps([Runs("a", "n1")]),
      perhaps([Runs("a", "n2")]),
      perhaps([Runs("a", "n3")]),
      perhaps([Runs("d", "n2")]),
      perhaps([Prefers("c", "n3", -infinity)]),
      [[], [With("d", "c", infinity), Before("c", "d")]],
      trouble()
    ]
  }
  expect holds
}

/// The smallest part of that shape which shows the mutants of `policy/mutants/rules`.
model PolicyDependent of PolicyRules {
  nodes {
    shape: [
      [[CloneOf("c", "a"), Primitives(["d"]), sticky, With("d", "c", infinity), Before("c", "d")]],
      [[], [Runs("a", "n2"), Runs("d", "n2")]],
      [[Prefers("c", "n2", -infinity)], [NodeLost("n2")]]
    ]
  }
  expect holds
}

/// A promotable clone in any roles, and a primitive that may depend on its promoted role.
model PolicyPromotion of PolicyRules {
  nodes {
    shape: [
      [promotable() + [Primitives(["d"]), sticky]],
      perhaps([Meta("m", "promoted-max", Number(2))]),
      anyRole("n1"),
      anyRole("n2"),
      perhaps([Runs("d", "n1")]),
      perhaps([PrefersAs("m", promoted, "n2", -infinity)]),
      [
        [],
        [WithAs("d", 0, "m", promoted, infinity, "#uname"), BeforeAs("m", taskPromote, "d", taskStart, Mandatory, true)]
      ],
      trouble()
    ]
  }
  expect holds
}

const losses: list<text> = ["", "stop", "demote", "fence", "freeze"]

/// A primitive or a promoted role needs a ticket with each loss-policy, or needs its absence. Fencing may be disabled.
model PolicyTickets of PolicyRules {
  nodes {
    shape: [
      [promotable() + [Primitives(["a"]), sticky]],
      [[NeedsTicket("a", unknown, loss)] for loss in losses]
        + [[NeedsTicket("m", promoted, loss)] for loss in losses]
        + [[NeedsNoTicket("a", unknown, "")], [NeedsNoTicket("m", promoted, "")]],
      perhaps([TicketGranted(false), TicketGranted(true)]),
      perhaps([Property("stonith-enabled", No)]),
      perhaps([Runs("a", "n2")]),
      anyRole("n2")
    ]
  }
  expect holds
}

/// Two primitives that may migrate compete for the capacity of two nodes, under each placement-strategy.
model PolicyCapacity of PolicyRules {
  nodes {
    shape: [
      [
        [
          Primitives(["a", "b"]),
          Meta("a", "#utilization:cpu", Number(2)),
          Meta("b", "#utilization:cpu", Number(1)),
          NodeAttribute("n2", "#utilization:cpu", Number(2)),
          sticky
        ]
      ],
      [[Property("placement-strategy", Word(name))] for name in ["utilization", "balanced", "minimal"]],
      [[NodeAttribute("n1", "#utilization:cpu", Number(n))] for n in [1 .. 3]],
      anywhere("a"),
      anywhere("b"),
      perhaps([DefaultIf(Known(true), "allow-migrate", Yes)]),
      perhaps([With("b", "a", infinity)])
    ]
  }
  expect holds
}

/// A primitive that may migrate has any history, and a second one depends on it.
model PolicyHistories of PolicyRules {
  nodes {
    shape: [
      [[Primitives(["a", "b"]), Monitored("a", 10, unknown), sticky]],
      [
        [Unprobed("a", "n1")],
        [Unprobed("a", "n2")],
        [Exited("a", "n1", taskStart, 0, exitError)],
        [Runs("a", "n1")],
        [Runs("a", "n1"), Changed("a", 0, Restarting)],
        [Runs("a", "n1"), Changed("a", 0, Reloadable)],
        [Runs("a", "n1"), AgentChanged("a")],
        [Runs("a", "n1"), Migrated("a", taskMigrateTo, exitError)],
        [Runs("a", "n1"), Migrated("a", taskMigrateTo, exitOk), Migrated("a", taskMigrateFrom, exitError)],
        [Runs("a", "n1"), Migrated("a", taskMigrateTo, exitOk), Migrated("a", taskMigrateFrom, exitOk)]
      ],
      perhaps([Meta("a", "allow-migrate", Yes)]),
      perhaps([Prefers("a", "n2", 100)]),
      [[], [Runs("b", "n1"), Before("a", "b")], [With("b", "a", infinity)]],
      perhaps([NodeAttribute("n1", "standby", Yes)])
    ]
  }
  /// The facts after a transition would still have the unfinished history.
  always nothingAfterwards: true
  expect holds
}

/// A promotable clone with notifications, in any roles.
model PolicyNotifications of PolicyRules {
  nodes {
    shape: [
      [promotable() + [Meta("m", "notify", Yes), sticky]],
      anyRole("n1"),
      anyRole("n2"),
      perhaps(
        [
          PrefersAs("m", promoted, "n2", -infinity),
          Prefers("m", "n1", -infinity),
          Meta("m", "ordered", Yes),
          NodeLost("n2")
        ]
      )
    ]
  }
  expect holds
}

/// Assignment ignores orderings, as in Pacemaker. A dependent that takes the capacity of its primary is stopped, and only the next
/// transition starts both.
model PolicyCapacityOrdered of PolicyRules {
  nodes {
    shape: [
      [[Primitives(["a", "b"]), Meta("a", "#utilization:cpu", Number(2)), Meta("b", "#utilization:cpu", Number(1))]],
      [[NodeAttribute("n1", "#utilization:cpu", Number(1)), NodeAttribute("n2", "#utilization:cpu", Number(2))]],
      [[Property("placement-strategy", Word("balanced")), Before("a", "b"), sticky]],
      anywhere("b")
    ]
  }
  expect violated nothingAfterwards
}

/// As in Pacemaker, a promoted instance that an ordering restarts is promoted again only by the next transition. A resource that
/// depends on its promoted role starts before that.
model PolicyPromotedRestart of PolicyRules {
  nodes {
    shape: [
      [promotable() + [Primitives(["a", "b"]), Leads("p", "n2"), Before("b", "m")]],
      [
        [WithAs("a", 0, "m", promoted, infinity, "#uname"), BeforeAs("m", taskPromote, "a", taskStart, Mandatory, true)]
      ],
      anywhere("b")
    ]
  }
  expect violated mandatoryColocations, violated mandatoryOrders, violated nothingAfterwards
}

/// A group on a promoted role, a clone and a primitive on three nodes, for random walks.
model PolicyLarger of PolicyRules {
  nodes {
    shape: [
      [promotable() + [ThirdNode, GroupOf("g", ["a", "b"]), CloneOf("c", "e"), Primitives(["d"])]],
      anyRole("n1"),
      anyRole("n2"),
      anyRole("n3"),
      anywhere("a"),
      anywhere("b"),
      anywhere("d"),
      anywhere("e"),
      perhaps([Runs("e", "n3")]),
      perhaps([NothingProbed]),
      perhaps([Meta("m", "notify", Yes), Meta("m", "ordered", Yes)]),
      perhaps([Meta("c", "clone-max", Number(2)), Prefers("c", "n1", -infinity)]),
      [
        [],
        [WithAs("g", 0, "m", promoted, infinity, "#uname"), BeforeAs("m", taskPromote, "g", taskStart, Mandatory, true)]
      ],
      perhaps([With("d", "g", infinity), With("d", "g", -infinity), With("d", "c", infinity)]),
      perhaps([Before("g", "d"), Before("c", "d")]),
      perhaps([NeedsTicket("g", unknown, "stop")]),
      perhaps([TicketGranted(false)]),
      trouble(),
      [
        [
          // A walk computes every alternative of a step, so the step that runs the scheduler has only one.
          sticky
        ]
      ]
    ]
  }
}
