/// Clones and their limits.

use policy/models/plans: Planning, Schedule, chains
use policy/ocf: exitError, statusPending, taskStop
use policy/scenarios/setups: cloned, disabled, fails, replica, standby, withoutFencing
use policy/scores: infinity

scenario "a clone starts once on each node, after its probes" on Planning {
  run Schedule([CloneOf("c", "a"), NothingProbed]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "a", "n1"), Pseudo(Start, "c"), Do(Start, "a", "n1"), Pseudo(Running, "c")],
        [Do(Monitor, "a", "n2"), Pseudo(Start, "c"), Do(Start, "a", "n2"), Pseudo(Running, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores == { "a": [0, 0, -infinity, 0] } and 1.urgent == 1
}

scenario "an instance beyond clone-max stops" on Planning {
  run Schedule(cloned() + [Meta("c", "clone-max", Number(1))]) at 1
  expect 1.plan
    == chains(
      [[Pseudo(Stop, "c"), Do(Stop, "a", "n2"), Pseudo(Stopped, "c")], [Pseudo(Stop, "c"), Pseudo(Stopped, "c")]]
    )
  expect 1.scores == { "a": [1, 0] } and 1.urgent == 1 and Because("a", NoNode) in 1.reasons
}

scenario "a clone-max of 0 starts nothing" on Planning {
  run Schedule([CloneOf("c", "a"), Meta("c", "clone-max", Number(0))]) at 1
  expect 1.plan == {}
}

scenario "a unique clone starts up to clone-node-max on a node" on Planning {
  run Schedule(
    [
      CloneOf("c", "a"),
      Meta("c", "clone-max", Number(3)),
      Meta("c", "clone-node-max", Number(2)),
      Prefers("c", "n2", 5),
      NothingProbed
    ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "a", "n1"), Pseudo(Start, "c"), Do(Start, "a", "n2"), Pseudo(Running, "c")],
        [Do(Monitor, "a", "n2"), Pseudo(Start, "c"), Do(Start, "a", "n1"), Pseudo(Running, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores == { "a": [0, 5, 0, 5, 0, -infinity] } and 1.urgent == 1
}

scenario "a unique instance keeps its number and its node" on Planning {
  run Schedule(
    [CloneOf("c", "a"), Meta("c", "globally-unique", Yes), Runs("a", "n1"), RecordedAs("a", "n1", 1), NothingProbed]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "a", "n1"), Pseudo(Start, "c"), Do(Start, "a", "n2"), Pseudo(Running, "c")],
        [Do(Monitor, "a", "n2"), Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores == { "a": [-infinity, 0, 1, 0] } and 1.urgent == 1
}

scenario "an anonymous instance may be recorded under any number" on Planning {
  run Schedule(
    [
      CloneOf("c", "a"),
      Runs("a", "n1"),
      RecordedAs("a", "n1", 3),
      RecordedAs("a", "n2", 4),
      Changed("a", 0, Reloadable)
    ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Reload, "a", "n1")],
        [Pseudo(Start, "c"), Do(Start, "a", "n2"), Pseudo(Running, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores == { "a": [1, 0, -infinity, 0] } and 1.urgent == 1
}

scenario "an ordered clone stops and starts in turn" on Planning {
  run Schedule(cloned() + [Meta("c", "ordered", Yes), Changed("a", 0, Restarting)]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "c"), Do(Stop, "a", "n2"), Do(Stop, "a", "n1"), Pseudo(Stopped, "c"), Pseudo(Start, "c")],
        [Pseudo(Stop, "c"), Do(Stop, "a", "n1"), Do(Start, "a", "n1"), Do(Start, "a", "n2"), Pseudo(Running, "c")],
        [Pseudo(Start, "c"), Do(Start, "a", "n1"), Pseudo(Running, "c")],
        [Do(Stop, "a", "n2"), Do(Start, "a", "n2")],
        [Pseudo(Start, "c"), Do(Start, "a", "n2")],
        [Do(Stop, "a", "n2"), Pseudo(Stopped, "c")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores == { "a": [1, 0, -infinity, 1] } and 1.urgent == 2 and Because("a", DefinitionChanged) in 1.reasons
}

scenario "one instance moves to a better node" on Planning {
  run Schedule(cloned() + [ThirdNode, Meta("c", "clone-max", Number(2)), Prefers("c", "n3", 5)]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "c"), Do(Stop, "a", "n2"), Pseudo(Stopped, "c"), Pseudo(Start, "c"), Do(Start, "a", "n3")],
        [Do(Stop, "a", "n2"), Do(Start, "a", "n3"), Pseudo(Running, "c")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores == { "a": [1, 0, -infinity, -infinity, 1, 5] } and 1.urgent == 2
}

scenario "the failed instance is the one that moves" on Planning {
  run Schedule(cloned() + [ThirdNode, Meta("c", "clone-max", Number(2)), Prefers("c", "n3", 5), fails("a", "n1")]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "c"), Do(Stop, "a", "n1"), Pseudo(Stopped, "c"), Pseudo(Start, "c"), Do(Start, "a", "n3")],
        [Do(Stop, "a", "n1"), Do(Start, "a", "n3"), Pseudo(Running, "c")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores == { "a": [1, -infinity, 5, 0, 1, -infinity] } and 1.urgent == 2
}

scenario "an instance that requires only quorum starts without waiting for fencing" on Planning {
  run Schedule(
    [
      CloneOf("c", "a"),
      Meta("c", "clone-max", Number(1)),
      Meta("a", "requires", Word("quorum")),
      Runs("a", "n2"),
      NodeLost("n2")
    ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(Fence, "n2")],
        [Pseudo(Stop, "c"), Pseudo(Stop, "a"), Pseudo(Stopped, "c"), Pseudo(Start, "c"), Do(Start, "a", "n1")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")],
        [Do(Start, "a", "n1"), Pseudo(Running, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores == { "a": [0, -infinity] } and 1.urgent == 2 and Because("n2", Departed) in 1.reasons
  expect Because("a", NoNode) in 1.reasons
}

scenario "a constraint on a cloned primitive applies to its clone" on Planning {
  run Schedule(cloned() + [Prefers("a", "n2", -infinity)]) at 1
  expect 1.plan
    == chains(
      [[Pseudo(Stop, "c"), Do(Stop, "a", "n2"), Pseudo(Stopped, "c")], [Pseudo(Stop, "c"), Pseudo(Stopped, "c")]]
    )
  expect 1.scores == { "a": [1, -infinity, -infinity, -infinity] } and 1.urgent == 1
  expect Because("a", NoNode) in 1.reasons
}

scenario "a clone does not wait for a blocked instance" on Planning {
  run Schedule(cloned() + [withoutFencing(), Exited("a", "n1", taskStop, 0, exitError), disabled("c")]) at 1
  expect 1.plan
    == chains(
      [[Pseudo(Stop, "c"), Do(Stop, "a", "n2"), Pseudo(Stopped, "c")], [Pseudo(Stop, "c"), Pseudo(Stopped, "c")]]
    )
  expect 1.scores == { "a": [-infinity, -infinity, -infinity, -infinity] } and 1.urgent == 1
  expect Because("a", NoNode) in 1.reasons
}

scenario "a cloned group completes one instance" on Planning {
  run Schedule(
    [ClonedGroup("c", "g", ["a", "b"]), Runs("a", "n1"), Runs("b", "n1"), Runs("a", "n2"), Unprobed("b", "n2")]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "b", "n2"), Pseudo(Start, "c"), Pseudo(Start, "g"), Do(Start, "b", "n2"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Pseudo(Running, "g"), Pseudo(Running, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores == { "a": [2, 0, -infinity, 1], "b": [1, -infinity, -infinity, 0] } and 1.urgent == 1
}

scenario "a cloned group stops on a banned node" on Planning {
  run Schedule(
    [
      ClonedGroup("c", "g", ["a", "b"]),
      Runs("a", "n1"),
      Runs("b", "n1"),
      Runs("a", "n2"),
      Runs("b", "n2"),
      Prefers("c", "n1", -infinity)
    ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "c"), Pseudo(Stop, "g"), Do(Stop, "b", "n1"), Do(Stop, "a", "n1"), Pseudo(Stopped, "g")],
        [Do(Stop, "b", "n1"), Pseudo(Stopped, "g"), Pseudo(Stopped, "c")],
        [Pseudo(Stop, "g"), Pseudo(Stopped, "g")],
        [Pseudo(Stop, "g"), Do(Stop, "a", "n1")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")]
      ]
    )
  expect 1.scores == { "a": [-infinity, -infinity, -infinity, 2], "b": [-infinity, -infinity, -infinity, 1] }
  expect 1.urgent == 1 and Because("a", NoNode) in 1.reasons and Because("b", NoNode) in 1.reasons
}

scenario "a clone stops if no node is available" on Planning {
  run Schedule(cloned() + [standby("n1"), standby("n2")]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "c"), Do(Stop, "a", "n1"), Pseudo(Stopped, "c")],
        [Pseudo(Stop, "c"), Do(Stop, "a", "n2"), Pseudo(Stopped, "c")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")]
      ]
    )
  expect 1.scores == { "a": [-infinity, -infinity, -infinity, -infinity] } and 1.urgent == 1
  expect Because("a", NoNode) in 1.reasons
}

scenario "a pending stop keeps its instance for that node" on Planning {
  run Schedule(
    [
      CloneOf("c", "a"),
      ThirdNode,
      Ended("a", "n1", taskStop, 0, statusPending),
      Runs("a", "n2"),
      RecordedAs("a", "n2", 1)
    ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "a", "n1"), Pseudo(Start, "c"), Do(Start, "a", "n1"), Pseudo(Running, "c")],
        [Pseudo(Start, "c"), Do(Start, "a", "n3"), Pseudo(Running, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores == { "a": [0, -infinity, 0, 0, 1, 0, -infinity, -infinity, 0] } and 1.urgent == 1
}

scenario "the nodes of a later bundle do not count towards clone-max" on Planning {
  run Schedule(
    replica()
      + [
        CloneOf("c", "b"),
        BundleOf(1, false, false, ["a"]),
        Runs("a", "x-0"),
        Runs("b", "n1"),
        Prefers("c", "n2", -infinity)
      ]
  ) at 1
  expect 1.plan == {}
  expect 1.scores == { "a": [infinity], "b": [1, -infinity, -infinity, -infinity], "x-0": [10_000, 0] }
}
