/// Ordering constraints, sets, groups and tickets.

use policy/models/plans: Planning, Schedule, chains
use policy/ocf: exitError, taskStart, taskStop
use policy/scenarios/setups: disabled, fails, grouped, leading, pair, single, standby, unmanaged, withoutFencing
use policy/scores: infinity
use policy/state: promoted, unknown

scenario "a mandatory order restarts the dependent" on Planning {
  run Schedule(pair() + [Before("a", "b"), fails("a", "n1")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "b", "n1"), Do(Stop, "a", "n1"), Do(Start, "a", "n1"), Do(Start, "b", "n1")],
        [Do(Stop, "b", "n1"), Do(Start, "b", "n1")]
      ]
    )
  expect 1.scores == { "a": [1, 0], "b": [1, 0] } and Due("b", "required", "a", Start) in 1.reasons
}

scenario "an optional order restarts nothing" on Planning {
  run Schedule(pair() + [BeforeAs("a", taskStart, "b", taskStart, Optional, true), fails("a", "n1")]) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n1")]])
  expect 1.scores == { "a": [1, 0], "b": [1, 0] }
}

scenario "an optional order applies if both act" on Planning {
  run Schedule(pair() + [BeforeAs("a", taskStart, "b", taskStart, Optional, true), standby("n1")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "b", "n1"), Do(Stop, "a", "n1"), Do(Start, "a", "n2"), Do(Start, "b", "n2")],
        [Do(Stop, "b", "n1"), Do(Start, "b", "n2")]
      ]
    )
  expect 1.scores == { "a": [1, 0], "b": [1, 0] }
}

scenario "a serialised order has no inverse" on Planning {
  run Schedule(pair() + [BeforeAs("a", taskStart, "b", taskStart, Serialize, false), standby("n1")]) at 1
  expect 1.plan
    == chains(
      [[Do(Stop, "a", "n1"), Do(Start, "a", "n2"), Do(Start, "b", "n2")], [Do(Stop, "b", "n1"), Do(Start, "b", "n2")]]
    )
  expect 1.scores == { "a": [1, 0], "b": [1, 0] }
}

scenario "a dependent stops before its primary" on Planning {
  run Schedule(pair() + [Before("a", "b"), disabled("a")]) at 1
  expect 1.plan == chains([[Do(Stop, "b", "n1"), Do(Stop, "a", "n1")]])
  expect 1.scores == { "a": [-infinity, -infinity], "b": [1, 0] } and Because("a", NoNode) in 1.reasons
  expect Due("b", "required", "a", Start) in 1.reasons
}

scenario "an asymmetric order blocks a start, but stops nothing" on Planning {
  run Schedule(
    pair()
      + [
        Primitives(["d"]),
        BeforeAs("a", taskStart, "b", taskStart, Mandatory, false),
        BeforeAs("a", taskStart, "d", taskStart, Mandatory, false),
        disabled("a")
      ]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1")]])
  expect 1.scores == { "a": [-infinity, -infinity], "b": [1, 0] } and Because("a", NoNode) in 1.reasons
  expect Due("d", "unrunnable", "a", Start) in 1.reasons
}

scenario "an asymmetric order applies to the starts alone" on Planning {
  run Schedule(pair() + [BeforeAs("a", taskStart, "b", taskStart, Mandatory, false), standby("n1")]) at 1
  expect 1.plan
    == chains(
      [[Do(Stop, "a", "n1"), Do(Start, "a", "n2"), Do(Start, "b", "n2")], [Do(Stop, "b", "n1"), Do(Start, "b", "n2")]]
    )
  expect 1.scores == { "a": [1, 0], "b": [1, 0] }
}

scenario "a start may be ordered after a stop" on Planning {
  run Schedule(
    single() + [Primitives(["b"]), disabled("a"), BeforeAs("a", taskStop, "b", taskStart, Mandatory, true)]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "b", "n1")]])
  expect 1.scores == { "a": [-infinity, -infinity] } and Because("a", NoNode) in 1.reasons
}

scenario "a blocked dependent keeps its primary from stopping" on Planning {
  run Schedule(
    pair() + [Before("a", "b"), withoutFencing(), Exited("b", "n1", taskStop, 0, exitError), disabled("a")]
  ) at 1
  expect 1.plan == {}
  expect 1.scores == { "a": [-infinity, -infinity], "b": [-infinity, 0] } and Because("a", NoNode) in 1.reasons
}

scenario "a start that is blocked blocks colocated resources" on Planning {
  run Schedule([Primitives(["a", "b", "d"]), Before("a", "b"), With("d", "b", infinity), disabled("a")]) at 1
  expect 1.plan == {}
  expect 1.scores == { "a": [-infinity, -infinity], "d": [0, -infinity] }
  expect Due("b", "unrunnable", "a", Start) in 1.reasons
}

scenario "one member of a set suffices without require-all" on Planning {
  run Schedule([Primitives(["a", "b", "d"]), AnyBefore(["a", "b"], "d"), disabled("a")]) at 1
  expect 1.plan == chains([[Do(Start, "b", "n1"), OnNode(OneOfSet, ""), Do(Start, "d", "n2")]])
  expect 1.scores == { "a": [-infinity, -infinity] }
}

scenario "a dependent stops before the last member of such a set" on Planning {
  run Schedule(pair() + [Primitives(["d"]), AnyBefore(["a", "d"], "b"), disabled("a"), disabled("d")]) at 1
  expect 1.plan == chains([[Do(Stop, "b", "n1"), Do(Stop, "a", "n1")]])
  expect 1.scores == { "a": [-infinity, -infinity], "b": [1, 0], "d": [-infinity, -infinity] }
  expect Because("a", NoNode) in 1.reasons
}

scenario "a group stops in reverse order, and starts in order" on Planning {
  run Schedule(grouped() + [Prefers("g", "n2", 5)]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "g"), Do(Stop, "b", "n1"), Do(Stop, "a", "n1"), Pseudo(Stopped, "g"), Pseudo(Start, "g")],
        [Do(Stop, "b", "n1"), Do(Start, "b", "n2"), Pseudo(Running, "g")],
        [Do(Stop, "b", "n1"), Pseudo(Stopped, "g")],
        [Pseudo(Stop, "g"), Do(Stop, "a", "n1"), Do(Start, "a", "n2"), Pseudo(Running, "g")],
        [Pseudo(Stop, "g"), Pseudo(Stopped, "g")],
        [Pseudo(Start, "g"), Do(Start, "a", "n2"), Do(Start, "b", "n2")],
        [Pseudo(Start, "g"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Do(Start, "b", "n2")]
      ]
    )
  expect 1.scores == { "a": [0, 5], "b": [-infinity, 0] }
}

scenario "a failed member restarts the later members only" on Planning {
  run Schedule(
    [GroupOf("g", ["a", "b", "d"]), Runs("a", "n1"), Runs("b", "n1"), Runs("d", "n1"), fails("b", "n1")]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "g"), Do(Stop, "d", "n1"), Do(Stop, "b", "n1"), Pseudo(Stopped, "g"), Pseudo(Start, "g")],
        [Do(Stop, "d", "n1"), Do(Start, "d", "n1"), Pseudo(Running, "g")],
        [Do(Stop, "d", "n1"), Pseudo(Stopped, "g")],
        [Pseudo(Stop, "g"), Do(Stop, "b", "n1"), Do(Start, "b", "n1"), Pseudo(Running, "g")],
        [Pseudo(Stop, "g"), Pseudo(Stopped, "g")],
        [Pseudo(Start, "g"), Do(Start, "b", "n1"), Do(Start, "d", "n1")],
        [Pseudo(Start, "g"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Do(Start, "d", "n1")]
      ]
    )
  expect 1.scores == { "b": [0, -infinity], "d": [0, -infinity] } and Due("d", "required", "b", Start) in 1.reasons
}

scenario "later members stop before a new member starts" on Planning {
  run Schedule([GroupOf("g", ["a", "b", "d"]), Runs("a", "n1"), Runs("d", "n1"), standby("n1")]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "g"), Do(Stop, "a", "n1"), Pseudo(Stopped, "g"), Pseudo(Start, "g"), Do(Start, "a", "n2")],
        [Pseudo(Stop, "g"), Do(Stop, "d", "n1"), Do(Stop, "a", "n1"), Do(Start, "a", "n2"), Do(Start, "b", "n2")],
        [Do(Stop, "d", "n1"), Do(Start, "b", "n2"), Do(Start, "d", "n2"), Pseudo(Running, "g")],
        [Do(Stop, "d", "n1"), Pseudo(Stopped, "g")],
        [Pseudo(Stop, "g"), Pseudo(Stopped, "g")],
        [Do(Start, "a", "n2"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Do(Start, "b", "n2"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Pseudo(Running, "g")],
        [Do(Stop, "d", "n1"), Do(Start, "d", "n2")],
        [Pseudo(Start, "g"), Do(Start, "d", "n2")]
      ]
    )
  expect 1.scores == { "a": [-infinity, 0], "b": [-infinity, 0], "d": [-infinity, 0] }
}

scenario "a group may be neither ordered nor colocated" on Planning {
  run Schedule(
    [
      GroupOf("g", ["a", "b"]),
      Meta("g", "ordered", No),
      Meta("g", "collocated", No),
      Prefers("g", "n2", 5),
      Prefers("a", "n1", 9)
    ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Start, "g"), Do(Start, "a", "n1"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Do(Start, "b", "n2"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Pseudo(Running, "g")]
      ]
    )
  expect 1.scores == { "a": [9, 5], "b": [0, 5] }
}

scenario "a group on a lost node is recovered after fencing" on Planning {
  run Schedule([GroupOf("g", ["a", "b"]), Runs("a", "n2"), Runs("b", "n2"), NodeLost("n2")]) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(Fence, "n2"), Pseudo(Stop, "g"), Pseudo(Stop, "b"), Pseudo(Stop, "a"), Pseudo(Stopped, "g")],
        [Pseudo(Stop, "g"), Pseudo(Stopped, "g"), Pseudo(Start, "g"), Do(Start, "a", "n1"), Do(Start, "b", "n1")],
        [Pseudo(Start, "g"), Do(Start, "b", "n1"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Pseudo(Running, "g")],
        [OnNode(Fence, "n2"), Pseudo(Stop, "a"), Do(Start, "a", "n1"), Pseudo(Running, "g")],
        [OnNode(Fence, "n2"), Pseudo(Stop, "b"), Pseudo(Stopped, "g")],
        [OnNode(Fence, "n2"), Do(Start, "a", "n1")],
        [Pseudo(Stop, "g"), Pseudo(Stop, "a")],
        [OnNode(Fence, "n2"), Do(Start, "b", "n1")],
        [Pseudo(Stop, "b"), Do(Start, "b", "n1")]
      ]
    )
  expect 1.scores == { "a": [0, -infinity], "b": [0, -infinity] } and Because("n2", Departed) in 1.reasons
}

scenario "a mandatory dependent needs the whole group" on Planning {
  run Schedule(
    [
      GroupOf("g", ["a", "b"]),
      Primitives(["d", "e", "f"]),
      disabled("b"),
      With("d", "g", infinity),
      With("e", "g", 5),
      Before("g", "f")
    ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "e", "n1")], [Pseudo(Start, "g"), Do(Start, "a", "n1")]])
  expect 1.scores == { "b": [-infinity, -infinity], "d": [-infinity, -infinity], "e": [5, 0] }
  expect Due("f", "unrunnable", "g", Running) in 1.reasons
}

scenario "a colocated member draws its primary with the location of its group" on Planning {
  run Schedule([Primitives(["d"]), GroupOf("g", ["a", "b"]), With("b", "d", infinity), Prefers("g", "n2", 5)]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Start, "d", "n2")],
        [Pseudo(Start, "g"), Do(Start, "a", "n2"), Do(Start, "b", "n2"), Pseudo(Running, "g")],
        [Do(Start, "a", "n2"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Do(Start, "b", "n2")]
      ]
    )
  expect 1.scores == { "a": [-infinity, 5], "b": [-infinity, 0], "d": [0, 5] }
}

scenario "the dependent of a member draws the group" on Planning {
  run Schedule([GroupOf("g", ["a", "b"]), Primitives(["d"]), With("d", "b", infinity), Prefers("d", "n2", 5)]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Start, "d", "n2")],
        [Pseudo(Start, "g"), Do(Start, "a", "n2"), Do(Start, "b", "n2"), Pseudo(Running, "g")],
        [Do(Start, "a", "n2"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Do(Start, "b", "n2")]
      ]
    )
  expect 1.scores == { "a": [0, 5], "b": [-infinity, 5], "d": [-infinity, 5] }
}

scenario "a member after an unmanaged one keeps the colocation of its group" on Planning {
  run Schedule(
    grouped() + [Primitives(["d"]), unmanaged("a"), With("g", "d", infinity), Prefers("d", "n1", -infinity)]
  ) at 1
  expect 1.plan == chains([[Do(Start, "d", "n2")], [Pseudo(Stop, "g"), Do(Stop, "b", "n1")]])
  expect 1.scores == { "a": [-infinity, 0], "b": [-infinity, -infinity], "d": [-infinity, 0] }
  expect Because("b", NoNode) in 1.reasons
}

scenario "a group stops before the group that it depends on" on Planning {
  run Schedule(grouped() + [GroupOf("h", ["d"]), Runs("d", "n1"), Before("h", "g"), disabled("h")]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "g"), Do(Stop, "b", "n1"), Do(Stop, "a", "n1"), Pseudo(Stopped, "g"), Pseudo(Stop, "h")],
        [Do(Stop, "b", "n1"), Pseudo(Stopped, "g")],
        [Pseudo(Stop, "g"), Pseudo(Stopped, "g")],
        [Pseudo(Stop, "g"), Do(Stop, "a", "n1")],
        [Pseudo(Stop, "h"), Do(Stop, "d", "n1"), Pseudo(Stopped, "h")],
        [Pseudo(Stop, "h"), Pseudo(Stopped, "h")]
      ]
    )
  expect 1.scores == { "b": [0, -infinity], "d": [-infinity, -infinity] }
  expect Due("a", "unrunnable", "h", Running) in 1.reasons and Because("d", NoNode) in 1.reasons
}

scenario "a blocked member keeps earlier members from stopping" on Planning {
  run Schedule(grouped() + [withoutFencing(), Exited("b", "n1", taskStop, 0, exitError), disabled("g")]) at 1
  expect 1.plan == chains([[Pseudo(Stop, "g")]])
  expect 1.scores == { "a": [-infinity, -infinity], "b": [-infinity, -infinity] }
  expect Because("a", NoNode) in 1.reasons
}

scenario "a granted ticket lets its resource start" on Planning {
  run Schedule([Primitives(["a"]), NeedsTicket("a", unknown, "stop"), TicketGranted(false)]) at 1
  expect 1.plan == chains([[Do(Start, "a", "n1")]])
}

scenario "a ticket in standby stops its resource without fencing" on Planning {
  run Schedule(single() + [NeedsTicket("a", unknown, "fence"), TicketGranted(true)]) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1")]])
  expect 1.scores == { "a": [-infinity, -infinity] } and Because("a", NoNode) in 1.reasons
}

scenario "loss-policy=fence fences the node" on Planning {
  run Schedule(single() + [NeedsTicket("a", unknown, "fence")]) at 1
  expect 1.plan == chains([[OnNode(Fence, "n1"), Pseudo(Stop, "a")]])
  expect 1.scores == { "a": [-infinity, -infinity] } and Because("n1", TicketLost) in 1.reasons
  expect Because("a", NoNode) in 1.reasons
}

scenario "without fencing, loss-policy=fence stops" on Planning {
  run Schedule(single() + [NeedsTicket("a", unknown, "fence"), withoutFencing()]) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1")]])
  expect 1.scores == { "a": [-infinity, -infinity] } and Because("a", NoNode) in 1.reasons
}

scenario "loss-policy=freeze blocks the resource, and the stop of its primary" on Planning {
  run Schedule(pair() + [NeedsTicket("b", unknown, "freeze"), Before("a", "b"), disabled("a")]) at 1
  expect 1.plan == {}
  expect 1.scores == { "a": [-infinity, -infinity] } and Because("a", NoNode) in 1.reasons
}

scenario "a lost ticket of the promoted role demotes" on Planning {
  run Schedule(leading() + [NeedsTicket("m", promoted, "")]) at 1
  expect 1.plan
    == chains(
      [[Pseudo(Demote, "m"), Do(Demote, "p", "n1"), Pseudo(Demoted, "m")], [Pseudo(Demote, "m"), Pseudo(Demoted, "m")]]
    )
  expect 1.scores == { "p": [11, 0, -infinity, 6] } and 1.promotions == [-infinity, -infinity] and 1.urgent == 1
}
