/// Promotable clones.

use policy/models/plans: Planning, Schedule, chains
use policy/ocf: exitNotRunning, exitOk, exitPromoted, taskDemote, taskMonitor, taskPromote
use policy/scenarios/setups: disabled, leading, roleMonitors, stateful, unmanaged
use policy/scores: infinity
use policy/state: promoted

scenario "the instance with the best score is promoted after all have started" on Planning {
  run Schedule(stateful() + roleMonitors() + [NothingProbed]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "p", "n1"), Pseudo(Start, "m"), Do(Start, "p", "n1"), Pseudo(Running, "m"), Pseudo(Promote, "m")],
        [Do(Start, "p", "n1"), Do(Promote, "p", "n1"), Every(10, "p", "n1")],
        [Do(Start, "p", "n1"), Every(10, "p", "n1")],
        [Pseudo(Promote, "m"), Do(Promote, "p", "n1"), Pseudo(Promoted, "m")],
        [Do(Monitor, "p", "n2"), Pseudo(Start, "m"), Do(Start, "p", "n2"), Every(20, "p", "n2")],
        [Do(Start, "p", "n2"), Pseudo(Running, "m")],
        [Pseudo(Start, "m"), Pseudo(Running, "m")]
      ]
    )
  expect 1.scores == { "p": [10, 5, -infinity, 5] } and 1.promotions == [10, 5] and 1.urgent == 2
}

scenario "promotion needs a score, although 0 suffices" on Planning {
  run Schedule(
    [
      PromotableOf("m", "p"),
      Meta("m", "promoted-max", Number(2)),
      Runs("p", "n1"),
      Runs("p", "n2"),
      PromotionScore("p", "n2", 0)
    ]
  ) at 1
  expect 1.plan == chains([[Pseudo(Promote, "m"), Do(Promote, "p", "n2"), Pseudo(Promoted, "m")]])
  expect 1.scores == { "p": [1, 0, -infinity, 1] } and 1.promotions == [-1, 0] and 1.urgent == 1
}

scenario "a promoted instance wins a tie" on Planning {
  run Schedule(
    [
      PromotableOf("m", "p"),
      Runs("p", "n1"),
      Leads("p", "n2"),
      PromotionScore("p", "n1", 5),
      PromotionScore("p", "n2", 5)
    ]
  ) at 1
  expect 1.plan == {}
  expect 1.scores == { "p": [6, 0, -infinity, 6] } and 1.promotions == [5, 5]
}

scenario "a location moves the promoted role, and the monitors change" on Planning {
  run Schedule(leading() + roleMonitors() + [PrefersAs("m", promoted, "n2", 6)]) at 1
  expect 1.plan
    == chains(
      [
        [Cancels(10, "p", "n1"), Do(Demote, "p", "n1"), Pseudo(Demoted, "m"), Pseudo(Promote, "m")],
        [Pseudo(Demote, "m"), Do(Demote, "p", "n1"), Every(20, "p", "n1")],
        [Cancels(20, "p", "n2"), Do(Promote, "p", "n2"), Every(10, "p", "n2")],
        [Pseudo(Promote, "m"), Do(Promote, "p", "n2"), Pseudo(Promoted, "m")],
        [Pseudo(Demote, "m"), Pseudo(Demoted, "m")]
      ]
    )
  expect 1.scores == { "p": [11, 0, -infinity, 6] } and 1.promotions == [10, 11] and 1.urgent == 2
}

scenario "target-role=Unpromoted demotes" on Planning {
  run Schedule(leading() + [Meta("m", "target-role", Word("unpromoted"))]) at 1
  expect 1.plan
    == chains(
      [[Pseudo(Demote, "m"), Do(Demote, "p", "n1"), Pseudo(Demoted, "m")], [Pseudo(Demote, "m"), Pseudo(Demoted, "m")]]
    )
  expect 1.scores == { "p": [11, 0, -infinity, 6] } and 1.promotions == [-infinity, -infinity] and 1.urgent == 1
}

scenario "an ordered clone is promoted in turn" on Planning {
  run Schedule(
    stateful() + [Runs("p", "n1"), Runs("p", "n2"), Meta("m", "promoted-max", Number(2)), Meta("m", "ordered", Yes)]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Promote, "m"), Do(Promote, "p", "n1"), Do(Promote, "p", "n2"), Pseudo(Promoted, "m")],
        [Pseudo(Promote, "m"), Do(Promote, "p", "n2")],
        [Do(Promote, "p", "n1"), Pseudo(Promoted, "m")]
      ]
    )
  expect 1.scores == { "p": [11, 0, -infinity, 6] } and 1.promotions == [10, 5] and 1.urgent == 1
}

scenario "an ordered clone is demoted and stopped in turn" on Planning {
  run Schedule(stateful() + [Leads("p", "n1"), Leads("p", "n2"), Meta("m", "ordered", Yes), disabled("m")]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Demote, "m"), Do(Demote, "p", "n2"), Do(Demote, "p", "n1"), Pseudo(Demoted, "m"), Pseudo(Stop, "m")],
        [Pseudo(Stop, "m"), Do(Stop, "p", "n2"), Do(Stop, "p", "n1"), Pseudo(Stopped, "m")],
        [Pseudo(Stop, "m"), Do(Stop, "p", "n1")],
        [Pseudo(Demote, "m"), Do(Demote, "p", "n1"), Do(Stop, "p", "n1")],
        [Do(Demote, "p", "n2"), Do(Stop, "p", "n2"), Pseudo(Stopped, "m")],
        [Do(Demote, "p", "n2"), Pseudo(Demoted, "m")],
        [Pseudo(Demote, "m"), Pseudo(Demoted, "m")],
        [Pseudo(Stop, "m"), Pseudo(Stopped, "m")]
      ]
    )
  expect 1.scores == { "p": [-infinity, -infinity, -infinity, -infinity] } and 1.urgent == 2
  expect Because("p", NoNode) in 1.reasons
}

scenario "an unmanaged clone keeps its roles" on Planning {
  run Schedule(leading() + roleMonitors() + [unmanaged("m"), PrefersAs("m", promoted, "n2", 50)]) at 1
  expect 1.plan == {}
  expect 1.scores == { "p": [infinity, 0, -infinity, infinity] } and 1.promotions == [infinity, 55]
}

scenario "a primitive that is found promoted is demoted and restarted" on Planning {
  run Schedule([Primitives(["a"]), Exited("a", "n1", taskMonitor, 0, exitPromoted)]) at 1
  expect 1.plan == chains([[Do(Demote, "a", "n1"), Do(Stop, "a", "n1"), Do(Start, "a", "n1")]])
}

scenario "a cloned group is demoted in reverse order, and promoted in order" on Planning {
  run Schedule(
    [
      ClonedGroup("m", "g", ["p", "q"]),
      Meta("m", "promotable", Yes),
      Leads("p", "n1"),
      Leads("q", "n1"),
      Runs("p", "n2"),
      Runs("q", "n2"),
      PromotionScore("p", "n1", 5),
      PromotionScore("p", "n2", 3),
      PromotionScore("q", "n2", 4)
    ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Demote, "m"), Pseudo(Demote, "g"), Do(Demote, "p", "n1"), Pseudo(Demoted, "g"), Pseudo(Demoted, "m")],
        [Pseudo(Demote, "g"), Do(Demote, "q", "n1"), Pseudo(Demoted, "g")],
        [Do(Demote, "q", "n1"), Do(Demote, "p", "n1")],
        [Pseudo(Demote, "m"), Pseudo(Demoted, "m"), Pseudo(Promote, "m"), Pseudo(Promote, "g")],
        [Pseudo(Promote, "g"), Do(Promote, "p", "n2"), Do(Promote, "q", "n2"), Pseudo(Promoted, "g")],
        [Do(Promote, "p", "n2"), Pseudo(Promoted, "g"), Pseudo(Promoted, "m")],
        [Pseudo(Promote, "g"), Do(Promote, "q", "n2")]
      ]
    )
  expect 1.scores == { "p": [2, -infinity, 0, 2], "q": [1, -infinity, -infinity, 1] } and 1.promotions == [5, 7]
  expect 1.urgent == 2
}

scenario "promoted-node-max limits the instances of a unique clone" on Planning {
  run Schedule(
    stateful()
      + [
        Meta("m", "clone-node-max", Number(2)),
        Meta("m", "promoted-max", Number(2)),
        PrefersAs("m", promoted, "n1", 5),
        NodeOff("n2"),
        NothingProbed
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "p", "n1"), Pseudo(Start, "m"), Do(Start, "p", "n1"), Pseudo(Running, "m"), Pseudo(Promote, "m")],
        [Do(Start, "p", "n1"), Do(Promote, "p", "n1"), Pseudo(Promoted, "m")],
        [Pseudo(Promote, "m"), Do(Promote, "p", "n1")],
        [Pseudo(Start, "m"), Pseudo(Running, "m")]
      ]
    )
  expect 1.scores == { "p": [0, -infinity, 0, -infinity] } and 1.promotions == [8, 8] and 1.urgent == 2
}

scenario "a promotion alone shows that an instance runs" on Planning {
  run Schedule(stateful() + [Exited("p", "n1", taskPromote, 0, exitOk), Exited("p", "n2", taskDemote, 0, exitOk)]) at 1
  expect 1.plan == {}
  expect 1.scores == { "p": [11, 0, -infinity, 6] } and 1.promotions == [10, 5]
}

scenario "a demotion that finds its instance stopped is recovered" on Planning {
  run Schedule(leading() + [Exited("p", "n1", taskDemote, 0, exitNotRunning)]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "m"), Do(Stop, "p", "n1"), Pseudo(Stopped, "m"), Pseudo(Start, "m"), Do(Start, "p", "n1")],
        [Do(Stop, "p", "n1"), Do(Start, "p", "n1"), Pseudo(Running, "m"), Pseudo(Promote, "m")],
        [Do(Start, "p", "n1"), Do(Promote, "p", "n1"), Pseudo(Promoted, "m")],
        [Pseudo(Stop, "m"), Pseudo(Stopped, "m"), Pseudo(Promote, "m"), Do(Promote, "p", "n1")],
        [Pseudo(Start, "m"), Pseudo(Running, "m")]
      ]
    )
  expect 1.scores == { "p": [11, -infinity, 0, 6] } and 1.promotions == [10, 5] and 1.urgent == 3
}

scenario "a monitor for another role is cancelled" on Planning {
  run Schedule(leading() + [Monitored("p", 10, promoted), Exited("p", "n2", taskMonitor, 10, exitOk)]) at 1
  expect 1.plan == chains([[Cancels(10, "p", "n2")]])
  expect 1.scores == { "p": [11, 0, -infinity, 6] } and 1.promotions == [10, 5]
}

scenario "no-quorum-policy=freeze keeps an instance from its target-role" on Planning {
  run Schedule(
    stateful()
      + [
        Meta("m", "target-role", Word("unpromoted")),
        Runs("p", "n1"),
        WithoutQuorum,
        Property("no-quorum-policy", Word("freeze"))
      ]
  ) at 1
  expect 1.plan == {}
  expect 1.scores == { "p": [11, 5, -infinity, 5] } and 1.promotions == [10, -infinity]
  expect Because("p", QuorumFrozen) in 1.reasons
}
