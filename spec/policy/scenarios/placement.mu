/// Locations, rules, node health and colocations.

use policy/models/facts: numeral, word
use policy/models/plans: Planning, Schedule, chains
use policy/scenarios/setups: disabled, pair, single, standby
use policy/scores: infinity
use policy/state: promoted

scenario "resources spread over the nodes, the highest priority first" on Planning {
  run Schedule([Primitives(["a", "b", "d"]), Meta("b", "priority", Number(1))]) at 1
  expect 1.plan == chains([[Do(Start, "b", "n1")], [Do(Start, "a", "n2")], [Do(Start, "d", "n1")]])
}

scenario "stickiness holds a resource against an equal preference only" on Planning {
  run Schedule(pair() + [Prefers("a", "n2", 1), Prefers("b", "n2", 2)]) at 1
  expect 1.plan == chains([[Do(Stop, "b", "n1"), Do(Start, "b", "n2")]])
  expect 1.scores == { "a": [1, 1], "b": [1, 2] }
}

scenario "a ban outweighs INFINITY, and a negative score bans too" on Planning {
  run Schedule(
    [
      Primitives(["a", "b"]),
      Prefers("a", "n1", infinity),
      Prefers("a", "n1", -infinity),
      Prefers("a", "n2", infinity),
      Prefers("a", "n2", -5),
      Prefers("b", "n1", -1),
      Prefers("b", "n2", -1)
    ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "a", "n2")]])
  expect 1.scores == { "a": [-infinity, infinity], "b": [-1, -1] }
}

scenario "an opt-in cluster uses only the named nodes" on Planning {
  run Schedule(
    pair() + [CloneOf("c", "d"), Property("symmetric-cluster", No), Prefers("a", "n2", 0), Prefers("c", "n2", 0)]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "b", "n1")],
        [Do(Stop, "a", "n1"), Do(Start, "a", "n2")],
        [Pseudo(Start, "c"), Do(Start, "d", "n2"), Pseudo(Running, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores == { "d": [0, -infinity] } and 1.urgent == 1 and Because("b", NoNode) in 1.reasons
}

scenario "rules compare numbers" on Planning {
  run Schedule(
    [
      Primitives(["a"]),
      ThirdNode,
      NodeAttribute("n1", "k", Number(1)),
      NodeAttribute("n2", "k", Number(2)),
      NodeAttribute("n3", "k", Number(3)),
      PrefersIf("a", Attribute("k", Less, numeral(2), Whole), 1),
      PrefersIf("a", Attribute("k", AtMost, numeral(2), Whole), 2),
      PrefersIf("a", Attribute("k", More, numeral(2), Decimal), 4),
      PrefersIf("a", Attribute("k", AtLeast, numeral(2), Whole), 8),
      PrefersIf("a", Attribute("k", Unequal, numeral(2), Whole), 16)
    ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "a", "n3")]])
  expect 1.scores == { "a": [19, 10, 28] }
}

scenario "rules test for attributes, combine, and read scores" on Planning {
  run Schedule(
    [
      Primitives(["a"]),
      NodeAttribute("n1", "k", Number(32)),
      PrefersBy("a", "k"),
      PrefersIf("a", Attribute("k", Undefined, word("x"), Text), 1),
      PrefersIf("a", All([Known(true), Attribute("#uname", Less, word("n2"), Text)]), 2),
      PrefersIf("a", Any([Known(false), Attribute("k", Unequal, numeral(32), Whole)]), 4)
    ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "a", "n1")]])
  expect 1.scores == { "a": [34, 5] }
}

scenario "a default may depend on the agent" on Planning {
  run Schedule(
    [
      Primitives(["a"]),
      FenceDevice("f"),
      DefaultIf(Agent(Some("ocf"), Some("pacemaker"), Some("Dummy")), "target-role", Word("stopped"))
    ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "f", "n1")]])
  expect 1.scores == { "a": [-infinity, -infinity] }
}

scenario "migrate-on-red spares a resource that allows unhealthy nodes" on Planning {
  run Schedule(
    pair()
      + [
        Property("node-health-strategy", Word("migrate-on-red")),
        NodeAttribute("n1", "#health", Word("red")),
        NodeAttribute("n2", "#health", Word("yellow")),
        Meta("b", "allow-unhealthy-nodes", Yes)
      ]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n2")]])
  expect 1.scores == { "a": [-infinity, 0], "b": [1, 0] }
}

scenario "only-green leaves a yellow node" on Planning {
  run Schedule(
    single()
      + [
        Property("node-health-strategy", Word("only-green")),
        NodeAttribute("n1", "#health", Word("yellow")),
        NodeAttribute("n2", "#health", Word("green"))
      ]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n2"), Every(10, "a", "n2")]])
  expect 1.scores == { "a": [-infinity, 0] }
}

scenario "progressive health adds up" on Planning {
  run Schedule(
    [
      Primitives(["a"]),
      Property("node-health-strategy", Word("progressive")),
      Property("node-health-base", Number(20)),
      Property("node-health-red", Number(-8)),
      NodeAttribute("n1", "#health", Word("red")),
      NodeAttribute("n1", "#health", Word("yellow")),
      NodeAttribute("n2", "#health", Word("green")),
      NodeAttribute("n2", "#health", Number(3))
    ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "a", "n2")]])
  expect 1.scores == { "a": [12, 23] }
}

scenario "a chain of dependents draws its primary, weighted by the scores" on Planning {
  run Schedule(
    [
      Primitives(["a", "b", "d"]),
      With("b", "a", 500_000),
      With("d", "b", 500_000),
      Prefers("d", "n2", 100),
      Prefers("a", "n1", 20)
    ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "a", "n2")], [Do(Start, "b", "n2")], [Do(Start, "d", "n2")]])
  expect 1.scores == { "a": [20, 25], "b": [0, 500_050], "d": [0, 500_100] }
}

scenario "a small weight still counts" on Planning {
  run Schedule(
    [
      Primitives(["a", "b", "d"]),
      With("b", "a", 5),
      With("d", "a", -5),
      With("d", "b", 0),
      Prefers("b", "n2", 3),
      Prefers("d", "n1", 3)
    ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "a", "n2")], [Do(Start, "b", "n2")], [Do(Start, "d", "n1")]])
  expect 1.scores == { "a": [-1, 1], "b": [0, 8], "d": [3, -5] }
}

scenario "a dependent that cannot run does not stop its primary" on Planning {
  run Schedule(pair() + [With("b", "a", infinity), Prefers("b", "n1", -infinity), Prefers("a", "n2", -infinity)]) at 1
  expect 1.plan == chains([[Do(Stop, "b", "n1")]])
  expect 1.scores == { "a": [1, -infinity], "b": [-infinity, -infinity] } and Because("b", NoNode) in 1.reasons
}

scenario "a dependent that is not critical does not move its primary" on Planning {
  run Schedule(pair() + [With("b", "a", infinity), Prefers("b", "n1", -infinity), Meta("b", "critical", No)]) at 1
  expect 1.plan == chains([[Do(Stop, "b", "n1")]])
  expect 1.scores == { "a": [1, 0], "b": [-infinity, -infinity] } and Because("b", NoNode) in 1.reasons
}

scenario "only a mandatory dependent needs its primary" on Planning {
  run Schedule(
    [
      Primitives(["a", "b", "d", "e"]),
      disabled("a"),
      With("b", "a", infinity),
      With("d", "a", 10),
      With("e", "a", -infinity)
    ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "d", "n1")], [Do(Start, "e", "n2")]])
  expect 1.scores == { "a": [-infinity, -infinity], "b": [-infinity, -infinity] }
}

scenario "an optional anti-colocation yields on the last node" on Planning {
  run Schedule([Primitives(["a", "b", "d"]), standby("n2"), With("b", "a", -10), With("d", "a", -infinity)]) at 1
  expect 1.plan == chains([[Do(Start, "a", "n1")], [Do(Start, "b", "n1")]])
  expect 1.scores == { "d": [-infinity, 0] }
}

scenario "anti-colocated resources stop before they swap nodes" on Planning {
  run Schedule(
    [Primitives(["a", "b"]), Runs("a", "n1"), Runs("b", "n2"), With("b", "a", -infinity), Prefers("b", "n2", -infinity)]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "a", "n1"), Do(Start, "a", "n2")],
        [Do(Stop, "b", "n2"), Do(Start, "a", "n2")],
        [Do(Stop, "a", "n1"), Do(Start, "b", "n1")],
        [Do(Stop, "b", "n2"), Do(Start, "b", "n1")]
      ]
    )
  expect 1.scores == { "a": [0, infinity], "b": [0, -infinity] }
}

scenario "a colocation may name a node attribute" on Planning {
  run Schedule(
    [
      Primitives(["a", "b"]),
      ThirdNode,
      NodeAttribute("n2", "rack", Word("x")),
      NodeAttribute("n3", "rack", Word("x")),
      WithAs("b", 0, "a", 0, infinity, "rack"),
      Prefers("b", "n3", 5)
    ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "a", "n2")], [Do(Start, "b", "n3")]])
  expect 1.scores == { "a": [0, 5, 5], "b": [-infinity, 0, 5] }
}

scenario "a cycle of colocations is placed together" on Planning {
  run Schedule([Primitives(["a", "b"]), With("a", "b", infinity), With("b", "a", infinity), Prefers("a", "n2", 5)]) at 1
  expect 1.plan == chains([[Do(Start, "a", "n2")], [Do(Start, "b", "n2")]])
  expect 1.scores == { "a": [-infinity, 15], "b": [0, 5] }
}

scenario "of two dependents, the higher priority decides" on Planning {
  run Schedule(
    [
      Primitives(["a", "b", "d"]),
      With("b", "a", infinity),
      With("d", "a", infinity),
      Prefers("b", "n2", -infinity),
      Prefers("d", "n1", -infinity),
      Meta("d", "priority", Number(1))
    ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "d", "n2")], [Do(Start, "a", "n2")]])
  expect 1.scores == { "a": [-infinity, 0], "b": [-infinity, -infinity], "d": [-infinity, 0] }
}

scenario "of two dependents, a group decides before a primitive" on Planning {
  run Schedule(
    [
      Primitives(["a", "b"]),
      GroupOf("g", ["d"]),
      With("b", "a", infinity),
      With("g", "a", infinity),
      Prefers("b", "n2", -infinity),
      Prefers("g", "n1", -infinity)
    ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Start, "a", "n2")],
        [Pseudo(Start, "g"), Do(Start, "d", "n2"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Pseudo(Running, "g")]
      ]
    )
  expect 1.scores == { "a": [-infinity, 0], "b": [-infinity, -infinity], "d": [-infinity, 0] }
}

scenario "a repeated resource-discovery leaves the scores alone" on Planning {
  run Schedule(
    [
      Primitives(["a"]),
      NodeAttribute("n2", "k", Number(3)),
      PrefersBy("a", "k"),
      Discovers("a", "n1", "never"),
      Discovers("a", "n1", "never")
    ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "a", "n2")]])
  expect 1.scores == { "a": [0, 3] }
}

scenario "a chain of preferences ends at a dependent that is not critical" on Planning {
  run Schedule(
    pair()
      + [
        Primitives(["d"]),
        With("b", "a", infinity),
        With("d", "b", infinity),
        Meta("d", "critical", No),
        Prefers("d", "n2", 50)
      ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "d", "n1")]])
  expect 1.scores == { "a": [2, 0], "b": [1, -infinity], "d": [0, -infinity] }
}

scenario "a dependent of a member may be assigned before its group" on Planning {
  run Schedule(
    [
      Primitives(["d"]),
      GroupOf("g", ["a", "b"]),
      With("d", "b", infinity),
      Prefers("g", "n2", 5),
      PrefersAs("g", promoted, "n1", 9),
      Primitives(["e"]),
      With("b", "e", 5)
    ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Start, "d", "n2")],
        [Do(Start, "e", "n2")],
        [Pseudo(Start, "g"), Do(Start, "a", "n2"), Do(Start, "b", "n2"), Pseudo(Running, "g")],
        [Do(Start, "a", "n2"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Do(Start, "b", "n2")]
      ]
    )
  expect 1.scores == { "a": [0, 10], "b": [-infinity, 5], "d": [-infinity, 0], "e": [0, 1] }
}

scenario "a mandatory colocation with a group that is not colocated is ignored" on Planning {
  run Schedule(
    [GroupOf("g", ["a", "b"]), Meta("g", "collocated", No), Primitives(["d"]), With("d", "g", infinity)]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Start, "d", "n1")],
        [Pseudo(Start, "g"), Do(Start, "a", "n1"), Do(Start, "b", "n2"), Pseudo(Running, "g")],
        [Do(Start, "a", "n1"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Do(Start, "b", "n2")]
      ]
    )
}
