/// Colocations and orderings of the roles of promotable clones.

use policy/models/plans: Planning, Schedule, chains
use policy/ocf: taskDemote, taskPromote, taskStart
use policy/scenarios/setups: disabled, leading, pair, single, stateful, unmanaged
use policy/scores: infinity
use policy/state: promoted, started, unpromoted

scenario "a dependent draws the promoted role, and follows it" on Planning {
  run Schedule(
    leading()
      + [
        Primitives(["a"]),
        Runs("a", "n1"),
        Prefers("a", "n2", 50),
        WithAs("a", 0, "m", promoted, infinity, "#uname"),
        BeforeAs("m", taskPromote, "a", taskStart, Mandatory, true)
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "a", "n1"), Pseudo(Demote, "m"), Do(Demote, "p", "n1"), Pseudo(Demoted, "m"), Pseudo(Promote, "m")],
        [Pseudo(Promote, "m"), Do(Promote, "p", "n2"), Pseudo(Promoted, "m"), Do(Start, "a", "n2")],
        [Pseudo(Demote, "m"), Pseudo(Demoted, "m")],
        [Do(Stop, "a", "n1"), Do(Start, "a", "n2")]
      ]
    )
  expect 1.scores == { "a": [-infinity, 106], "p": [11, -infinity, -infinity, 56] } and 1.promotions == [10, 105]
  expect 1.urgent == 2
}

scenario "dependents prefer or avoid a role" on Planning {
  run Schedule(
    leading()
      + [
        Primitives(["a", "b", "d"]),
        WithAs("a", 0, "m", promoted, 7, "#uname"),
        WithAs("b", 0, "m", promoted, -infinity, "#uname"),
        WithAs("d", started, "m", unpromoted, -infinity, "#uname")
      ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "a", "n1")], [Do(Start, "b", "n2")], [Do(Start, "d", "n1")]])
  expect 1.scores == { "a": [7, 0], "b": [-infinity, 0], "d": [0, -infinity], "p": [11, 0, -infinity, 6] }
  expect 1.promotions == [10, 5]
}

scenario "the promoted role follows a primitive" on Planning {
  run Schedule(
    leading() + [Primitives(["a"]), Prefers("a", "n1", -infinity), WithAs("m", promoted, "a", 0, infinity, "#uname")]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Start, "a", "n2")],
        [Pseudo(Demote, "m"), Do(Demote, "p", "n1"), Pseudo(Demoted, "m"), Pseudo(Promote, "m")],
        [Pseudo(Promote, "m"), Do(Promote, "p", "n2"), Pseudo(Promoted, "m")],
        [Pseudo(Demote, "m"), Pseudo(Demoted, "m")]
      ]
    )
  expect 1.scores == { "a": [-infinity, 0], "p": [11, 0, -infinity, 6] } and 1.promotions == [-infinity, infinity]
  expect 1.urgent == 2
}

scenario "preferences of both roles change the promotion score" on Planning {
  run Schedule(
    leading() + pair() + [WithAs("m", promoted, "a", 0, 7, "#uname"), WithAs("m", unpromoted, "b", 0, 3, "#uname")]
  ) at 1
  expect 1.plan == {}
  expect 1.scores == { "a": [1, 0], "b": [1, 0], "p": [11, 0, -infinity, 6] } and 1.promotions == [14, 5]
}

scenario "the promoted role leaves before an anti-colocated resource starts" on Planning {
  run Schedule(
    leading() + [Primitives(["a"]), Prefers("a", "n2", -infinity), WithAs("m", promoted, "a", 0, -infinity, "#uname")]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Demote, "m"), Do(Demote, "p", "n1"), Pseudo(Demoted, "m"), Pseudo(Promote, "m")],
        [Pseudo(Promote, "m"), Do(Promote, "p", "n2"), Pseudo(Promoted, "m")],
        [Pseudo(Demote, "m"), Pseudo(Demoted, "m"), Do(Start, "a", "n1")]
      ]
    )
  expect 1.scores == { "a": [0, -infinity], "p": [11, 0, -infinity, 6] } and 1.promotions == [-infinity, 5]
  expect 1.urgent == 2
}

scenario "two promoted roles stay together" on Planning {
  run Schedule(
    leading()
      + [
        PromotableOf("k", "q"),
        Runs("q", "n1"),
        Runs("q", "n2"),
        PromotionScore("q", "n1", 1),
        PromotionScore("q", "n2", 2),
        WithAs("k", promoted, "m", promoted, infinity, "#uname")
      ]
  ) at 1
  expect 1.plan == chains([[Pseudo(Promote, "k"), Do(Promote, "q", "n1"), Pseudo(Promoted, "k")]])
  expect 1.scores == { "p": [11, 0, -infinity, 6], "q": [2, -infinity, 0, 3] }
  expect 1.promotions == [10, 5, infinity, -infinity] and 1.urgent == 1
}

scenario "a promoted role prefers the rack of another" on Planning {
  run Schedule(
    leading()
      + [
        PromotableOf("k", "q"),
        Runs("q", "n1"),
        Runs("q", "n2"),
        PromotionScore("q", "n1", 1),
        PromotionScore("q", "n2", 2),
        NodeAttribute("n1", "rack", Word("x")),
        WithAs("k", promoted, "m", promoted, 20, "rack")
      ]
  ) at 1
  expect 1.plan == chains([[Pseudo(Promote, "k"), Do(Promote, "q", "n1"), Pseudo(Promoted, "k")]])
  expect 1.scores == { "p": [11, 0, -infinity, 6], "q": [22, -infinity, -infinity, 3] }
  expect 1.promotions == [10, 5, 21, 2] and 1.urgent == 1
}

scenario "a promotion that is blocked blocks its dependent" on Planning {
  run Schedule(
    stateful()
      + [
        Runs("p", "n1"),
        Runs("p", "n2"),
        Primitives(["a", "b"]),
        disabled("a"),
        BeforeAs("a", taskStart, "m", taskPromote, Mandatory, true),
        WithAs("b", 0, "m", promoted, infinity, "#uname")
      ]
  ) at 1
  expect 1.plan == {}
  expect 1.scores == { "a": [-infinity, -infinity], "b": [11, -infinity], "p": [11, 0, -infinity, 6] }
  expect 1.promotions == [10, 5] and Due("p", "unrunnable", "a", Start) in 1.reasons
}

scenario "a start may be ordered after a demotion" on Planning {
  run Schedule(
    leading()
      + [
        Primitives(["a"]),
        Meta("m", "promoted-max", Number(0)),
        BeforeAs("m", taskDemote, "a", taskStart, Mandatory, true)
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Demote, "m"), Do(Demote, "p", "n1"), Pseudo(Demoted, "m"), Do(Start, "a", "n1")],
        [Pseudo(Demote, "m"), Pseudo(Demoted, "m")]
      ]
    )
  expect 1.scores == { "p": [11, 0, -infinity, 6] } and 1.promotions == [10, 5] and 1.urgent == 1
}

scenario "a cloned group is promoted beside its primary" on Planning {
  run Schedule(
    single()
      + [
        ClonedGroup("m", "g", ["p", "q"]),
        Meta("m", "promotable", Yes),
        Meta("g", "ordered", No),
        NodeOff("n2"),
        PromotionScore("p", "n1", 5),
        WithAs("m", promoted, "a", 0, 7, "#uname")
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Start, "m"), Pseudo(Start, "g"), Pseudo(Running, "g"), Pseudo(Running, "m"), Pseudo(Promote, "m")],
        [Pseudo(Promote, "m"), Pseudo(Promote, "g"), Do(Promote, "p", "n1"), Pseudo(Promoted, "g")],
        [Pseudo(Start, "g"), Do(Start, "q", "n1"), Do(Promote, "q", "n1"), Pseudo(Promoted, "g")],
        [Do(Start, "q", "n1"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Do(Start, "p", "n1"), Pseudo(Running, "g")],
        [Do(Start, "p", "n1"), Do(Promote, "p", "n1")],
        [Pseudo(Promote, "g"), Do(Promote, "q", "n1")],
        [Pseudo(Promoted, "g"), Pseudo(Promoted, "m")],
        [Pseudo(Start, "m"), Pseudo(Running, "m")]
      ]
    )
  expect 1.scores
    == { "a": [0, -7], "p": [0, -infinity, -infinity, -infinity], "q": [0, -infinity, -infinity, -infinity] }
  expect 1.promotions == [12] and 1.urgent == 2
}

scenario "an instance that an ordering restarts is not promoted again, although its dependent starts" on Planning {
  run Schedule(
    stateful()
      + [
        Primitives(["a", "b"]),
        Leads("p", "n1"),
        NodeOff("n2"),
        Before("b", "m"),
        WithAs("a", 0, "m", promoted, infinity, "#uname"),
        BeforeAs("m", taskPromote, "a", taskStart, Mandatory, true)
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Start, "a", "n1")],
        [Pseudo(Demote, "m"), Do(Demote, "p", "n1"), Pseudo(Demoted, "m"), Pseudo(Stop, "m"), Do(Stop, "p", "n1")],
        [Do(Demote, "p", "n1"), Do(Stop, "p", "n1"), Pseudo(Stopped, "m"), Pseudo(Start, "m"), Do(Start, "p", "n1")],
        [Do(Stop, "p", "n1"), Do(Start, "p", "n1"), Pseudo(Running, "m")],
        [Pseudo(Demote, "m"), Pseudo(Demoted, "m"), Pseudo(Start, "m"), Pseudo(Running, "m")],
        [Pseudo(Stop, "m"), Pseudo(Stopped, "m")],
        [Do(Start, "b", "n1"), Pseudo(Start, "m")]
      ]
    )
  expect 1.scores == { "a": [11, -infinity], "p": [11, -infinity, -infinity, -infinity] } and 1.promotions == [10]
  expect 1.urgent == 3 and Due("p", "required", "b", Start) in 1.reasons
}

scenario "no instance is promoted without its primary" on Planning {
  run Schedule(leading() + [Primitives(["a"]), disabled("a"), WithAs("m", promoted, "a", 0, infinity, "#uname")]) at 1
  expect 1.plan
    == chains(
      [[Pseudo(Demote, "m"), Do(Demote, "p", "n1"), Pseudo(Demoted, "m")], [Pseudo(Demote, "m"), Pseudo(Demoted, "m")]]
    )
  expect 1.scores == { "a": [-infinity, -infinity], "p": [11, 0, -infinity, 6] }
  expect 1.promotions == [-infinity, -infinity] and 1.urgent == 1
}

scenario "a colocation with a role that the primary lacks has no effect" on Planning {
  run Schedule(leading() + single() + [WithAs("m", promoted, "a", promoted, -50, "#uname")]) at 1
  expect 1.plan == {}
  expect 1.scores == { "p": [11, 0, -infinity, 6] } and 1.promotions == [10, 5]
}

scenario "a promotable clone runs only beside the promoted role of another" on Planning {
  run Schedule(
    leading()
      + [
        PromotableOf("k", "q"),
        Runs("q", "n1"),
        Runs("q", "n2"),
        WithAs("k", 0, "m", promoted, infinity, "#uname"),
        Primitives(["a"]),
        With("a", "m", 5)
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Start, "a", "n2")],
        [Pseudo(Stop, "k"), Do(Stop, "q", "n2"), Pseudo(Stopped, "k")],
        [Pseudo(Stop, "k"), Pseudo(Stopped, "k")]
      ]
    )
  expect 1.scores == { "a": [5, 5], "p": [11, 0, -infinity, 6], "q": [12, -infinity, -infinity, -infinity] }
  expect 1.promotions == [10, 5, -1] and 1.urgent == 1 and Because("q", NoNode) in 1.reasons
}

scenario "a blocked start blocks the promotion that is colocated with it" on Planning {
  run Schedule(
    stateful()
      + [
        Runs("p", "n1"),
        Runs("p", "n2"),
        Primitives(["a", "b"]),
        disabled("a"),
        Before("a", "b"),
        WithAs("m", promoted, "b", 0, infinity, "#uname")
      ]
  ) at 1
  expect 1.plan == {}
  expect 1.scores == { "a": [-infinity, -infinity], "p": [11, 0, -infinity, 6] }
  expect 1.promotions == [infinity, -infinity] and Due("b", "unrunnable", "a", Start) in 1.reasons
}

scenario "a dependent follows a promoted group in an opt-in cluster" on Planning {
  run Schedule(
    [
      ClonedGroup("m", "g", ["p", "q"]),
      Meta("m", "promotable", Yes),
      Property("symmetric-cluster", No),
      Prefers("m", "n1", 3),
      Leads("p", "n1"),
      Leads("q", "n1"),
      PromotionScore("p", "n1", 5),
      Primitives(["a"]),
      Prefers("a", "n1", 0),
      WithAs("a", 0, "m", promoted, infinity, "#uname")
    ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "a", "n1")]])
  expect 1.scores == { "a": [5], "p": [5, -infinity], "q": [1, -infinity] } and 1.promotions == [8]
}

scenario "the ban of an unmanaged promoted instance does not stop its dependent" on Planning {
  run Schedule(
    leading()
      + [Primitives(["a"]), Runs("a", "n1"), WithAs("a", 0, "m", promoted, infinity, "#uname")]
      + [unmanaged("m"), Prefers("m", "n1", -infinity)]
  ) at 1
  expect 1.plan == {}
}
