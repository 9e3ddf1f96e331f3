/// Colocations and orderings of clones.

use policy/models/plans: Planning, Schedule, chains
use policy/state: unknown
use policy/scenarios/setups: cloned, disabled, fails, replicas, single, standby
use policy/scores: infinity

scenario "the instance without a dependent is the one that moves" on Planning {
  run Schedule(
    cloned()
      + [
        ThirdNode,
        Meta("c", "clone-max", Number(2)),
        Prefers("c", "n3", 50),
        Primitives(["d"]),
        Prefers("d", "n2", 5),
        With("d", "c", infinity)
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Start, "d", "n2")],
        [Pseudo(Stop, "c"), Do(Stop, "a", "n1"), Pseudo(Stopped, "c"), Pseudo(Start, "c"), Do(Start, "a", "n3")],
        [Do(Stop, "a", "n1"), Do(Start, "a", "n3"), Pseudo(Running, "c")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores == { "a": [1, -infinity, 50, 0, 6, -infinity], "d": [-infinity, 5, 0] } and 1.urgent == 2
}

scenario "a restart of one instance restarts a whole dependent clone" on Planning {
  run Schedule(
    cloned() + [CloneOf("k", "b"), Runs("b", "n1"), Runs("b", "n2"), Before("c", "k"), fails("a", "n1")]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "k"), Do(Stop, "b", "n1"), Pseudo(Stopped, "k"), Pseudo(Stop, "c"), Do(Stop, "a", "n1")],
        [Do(Stop, "a", "n1"), Pseudo(Stopped, "c"), Pseudo(Start, "c"), Do(Start, "a", "n1"), Pseudo(Running, "c")],
        [Do(Stop, "a", "n1"), Do(Start, "a", "n1")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c"), Pseudo(Start, "k"), Do(Start, "b", "n1"), Pseudo(Running, "k")],
        [Do(Stop, "b", "n1"), Do(Start, "b", "n1")],
        [Pseudo(Stop, "k"), Do(Stop, "b", "n2"), Pseudo(Stopped, "k"), Pseudo(Start, "k"), Do(Start, "b", "n2")],
        [Do(Stop, "b", "n2"), Do(Start, "b", "n2"), Pseudo(Running, "k")],
        [Pseudo(Stop, "k"), Pseudo(Stopped, "k")],
        [Pseudo(Start, "k"), Pseudo(Running, "k")]
      ]
    )
  expect 1.scores == { "a": [1, -infinity, 0, 1], "b": [1, 0, -infinity, 1] } and 1.urgent == 4
  expect Due("b", "required", "c", Running) in 1.reasons
}

scenario "with interleave it restarts only the instance on its node" on Planning {
  run Schedule(
    cloned()
      + [
        CloneOf("k", "b"),
        Runs("b", "n1"),
        Runs("b", "n2"),
        Before("c", "k"),
        fails("a", "n1"),
        Meta("k", "interleave", Yes)
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "k"), Do(Stop, "b", "n1"), Do(Stop, "a", "n1"), Pseudo(Stopped, "c"), Pseudo(Start, "c")],
        [Pseudo(Start, "c"), Do(Start, "a", "n1"), Pseudo(Running, "c"), Pseudo(Start, "k"), Do(Start, "b", "n1")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")],
        [Do(Stop, "b", "n1"), Pseudo(Stopped, "k"), Pseudo(Stop, "c"), Do(Stop, "a", "n1"), Do(Start, "a", "n1")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")],
        [Do(Start, "a", "n1"), Do(Start, "b", "n1"), Pseudo(Running, "k")],
        [Do(Stop, "b", "n1"), Do(Start, "b", "n1")],
        [Pseudo(Stop, "k"), Pseudo(Stopped, "k"), Pseudo(Start, "k"), Pseudo(Running, "k")]
      ]
    )
  expect 1.scores == { "a": [1, -infinity, 0, 1], "b": [1, 0, -infinity, 1] } and 1.urgent == 4
  expect Due("b", "required", "a", Start) in 1.reasons
}

scenario "an interleaved instance stops with the one that it is ordered after" on Planning {
  run Schedule(
    cloned()
      + [
        CloneOf("k", "b"),
        Runs("b", "n1"),
        Before("k", "c"),
        Meta("c", "interleave", Yes),
        Prefers("k", "n2", -infinity)
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "c"), Do(Stop, "a", "n2"), Pseudo(Stopped, "c"), Pseudo(Start, "c"), Pseudo(Running, "c")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")]
      ]
    )
  expect 1.scores == { "a": [1, 0, -infinity, 1], "b": [1, -infinity, -infinity, -infinity] } and 1.urgent == 2
}

scenario "an interleaved instance needs the one that it is colocated with" on Planning {
  run Schedule(
    cloned()
      + [
        CloneOf("k", "b"),
        Runs("b", "n1"),
        With("c", "k", infinity),
        Meta("c", "interleave", Yes),
        Prefers("k", "n2", -infinity)
      ]
  ) at 1
  expect 1.plan
    == chains(
      [[Pseudo(Stop, "c"), Do(Stop, "a", "n2"), Pseudo(Stopped, "c")], [Pseudo(Stop, "c"), Pseudo(Stopped, "c")]]
    )
  expect 1.scores == { "a": [1, -infinity, -infinity, -infinity], "b": [1, -infinity, -infinity, -infinity] }
  expect 1.urgent == 1 and Because("a", NoNode) in 1.reasons
}

scenario "a primitive follows or avoids the instances" on Planning {
  run Schedule(
    [
      CloneOf("c", "a"),
      Primitives(["b", "d", "e"]),
      Prefers("c", "n1", -infinity),
      With("b", "c", infinity),
      With("d", "c", 5),
      With("e", "c", -infinity)
    ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Start, "b", "n2")],
        [Do(Start, "d", "n2")],
        [Do(Start, "e", "n1")],
        [Pseudo(Start, "c"), Do(Start, "a", "n2"), Pseudo(Running, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores
    == { "a": [-infinity, 0, -infinity, -infinity], "b": [-infinity, 0], "d": [-5, 0], "e": [0, -infinity] }
  expect 1.urgent == 1
}

scenario "a banned dependent does not stop an instance" on Planning {
  run Schedule(
    cloned() + [Primitives(["b"]), Prefers("c", "n1", 5), Prefers("b", "n1", -infinity), With("b", "c", infinity)]
  ) at 1
  expect 1.plan == chains([[Do(Start, "b", "n2")]])
  expect 1.scores == { "a": [6, -infinity, -infinity, 1], "b": [-infinity, 0] }
}

scenario "a dependent starts once clone-min instances can" on Planning {
  run Schedule([CloneOf("c", "a"), Primitives(["b"]), Meta("c", "clone-min", Number(2)), Before("c", "b")]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Start, "c"), Do(Start, "a", "n1"), OnNode(CloneMinRunnable, ""), Do(Start, "b", "n1")],
        [Pseudo(Start, "c"), Do(Start, "a", "n2"), Pseudo(Running, "c")],
        [Do(Start, "a", "n1"), Pseudo(Running, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")],
        [Do(Start, "a", "n2"), OnNode(CloneMinRunnable, "")]
      ]
    )
  expect 1.scores == { "a": [0, 0, -infinity, 0] } and 1.urgent == 1
}

scenario "a dependent stops below clone-min" on Planning {
  run Schedule(
    cloned() + [Primitives(["b"]), Runs("b", "n1"), Meta("c", "clone-min", Number(2)), Before("c", "b"), standby("n2")]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "b", "n1"), Pseudo(Stop, "c"), Do(Stop, "a", "n2"), Pseudo(Stopped, "c"), Pseudo(Start, "c")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores == { "a": [1, -infinity, -infinity, -infinity] } and 1.urgent == 2
  expect Because("a", NoNode) in 1.reasons
}

scenario "a clone stops before its primary, and its dependent too" on Planning {
  run Schedule(
    cloned()
      + [
        Primitives(["b", "d"]),
        Runs("b", "n1"),
        Runs("d", "n2"),
        Before("b", "c"),
        With("d", "c", infinity),
        disabled("b")
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "d", "n2")],
        [Pseudo(Stop, "c"), Do(Stop, "a", "n1"), Pseudo(Stopped, "c"), Do(Stop, "b", "n1")],
        [Pseudo(Stop, "c"), Do(Stop, "a", "n2"), Pseudo(Stopped, "c")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")]
      ]
    )
  expect 1.scores == { "a": [1, 0, -infinity, 1], "b": [-infinity, -infinity] } and 1.urgent == 1
  expect Due("a", "required", "b", Start) in 1.reasons and Because("b", NoNode) in 1.reasons
}

scenario "constraints on a cloned primitive without history are dropped" on Planning {
  run Schedule(
    [
      CloneOf("c", "a"),
      Primitives(["b"]),
      NothingProbed,
      NodeOff("n2"),
      Prefers("a", "n1", -infinity),
      With("a", "b", -infinity),
      With("b", "a", -infinity),
      Before("a", "b"),
      Before("b", "a"),
      NeedsTicket("a", unknown, "stop")
    ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "a", "n1"), Pseudo(Start, "c"), Do(Start, "a", "n1"), Pseudo(Running, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")],
        [Do(Monitor, "b", "n1"), Do(Start, "b", "n1")]
      ]
    )
  expect 1.scores == { "a": [0, -infinity, -infinity, -infinity] } and 1.urgent == 1
}

scenario "an interleaved clone stops without any instance of its primary" on Planning {
  run Schedule(
    cloned()
      + [CloneOf("k", "b"), disabled("k"), With("c", "k", infinity), Meta("c", "interleave", Yes), Before("k", "c")]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "c"), Do(Stop, "a", "n1"), Pseudo(Stopped, "c")],
        [Pseudo(Stop, "c"), Do(Stop, "a", "n2"), Pseudo(Stopped, "c")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")]
      ]
    )
  expect 1.scores
    == { "a": [-infinity, -infinity, -infinity, -infinity], "b": [-infinity, -infinity, -infinity, -infinity] }
  expect 1.urgent == 1 and Because("a", NoNode) in 1.reasons
}

scenario "an optional colocation does not stop an interleaved clone" on Planning {
  run Schedule(
    cloned() + [CloneOf("k", "b"), disabled("k"), With("c", "k", 5), Meta("c", "interleave", Yes), standby("n2")]
  ) at 1
  expect 1.plan
    == chains(
      [[Pseudo(Stop, "c"), Do(Stop, "a", "n2"), Pseudo(Stopped, "c")], [Pseudo(Stop, "c"), Pseudo(Stopped, "c")]]
    )
  expect 1.scores == { "a": [1, -infinity, -infinity, -infinity], "b": [-infinity, -infinity, -infinity, -infinity] }
  expect 1.urgent == 1 and Because("a", NoNode) in 1.reasons
}

scenario "an interleaved group stops before the instance on its node" on Planning {
  run Schedule(
    cloned()
      + [
        ClonedGroup("k", "g", ["b"]),
        Runs("b", "n1"),
        Runs("b", "n2"),
        Meta("k", "interleave", Yes),
        Before("c", "k"),
        Prefers("c", "n2", -infinity)
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "k"), Pseudo(Stop, "g"), Do(Stop, "b", "n2"), Pseudo(Stopped, "g"), Pseudo(Stopped, "k")],
        [Pseudo(Stop, "g"), Pseudo(Stopped, "g"), Do(Stop, "a", "n2"), Pseudo(Stopped, "c")],
        [Pseudo(Stopped, "g"), Pseudo(Start, "g")],
        [Pseudo(Stop, "k"), Pseudo(Stopped, "k"), Pseudo(Stop, "c"), Do(Stop, "a", "n2")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")],
        [Pseudo(Stopped, "k"), Pseudo(Start, "k"), Pseudo(Start, "g")],
        [Pseudo(Start, "k"), Pseudo(Running, "k")]
      ]
    )
  expect 1.scores == { "a": [1, -infinity, -infinity, -infinity], "b": [1, 0, -infinity, 1] } and 1.urgent == 3
  expect Because("a", NoNode) in 1.reasons
}

scenario "a cloned group follows its primary" on Planning {
  run Schedule(single() + [ClonedGroup("c", "g", ["b"]), With("c", "a", infinity)]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Start, "c"), Pseudo(Start, "g"), Do(Start, "b", "n1"), Pseudo(Running, "g"), Pseudo(Running, "c")],
        [Pseudo(Start, "g"), Pseudo(Running, "g")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores == { "b": [0, -infinity, -infinity, -infinity] } and 1.urgent == 1
}

scenario "an instance that prefers a bundle node is paired with its container" on Planning {
  run Schedule(
    replicas()
      + [
        BundleOf(2, false, false, ["a"]),
        Runs("a", "x-0"),
        Runs("a", "x-1"),
        CloneOf("c", "b"),
        Meta("c", "clone-max", Number(1)),
        Discovers("c", "x-1", "never"),
        Prefers("c", "x-1", 10),
        With("c", "x", infinity)
      ]
  ) at 1
  expect 1.plan
    == chains(
      [[Pseudo(Start, "c"), Do(Start, "b", "n2"), Pseudo(Running, "c")], [Pseudo(Start, "c"), Pseudo(Running, "c")]]
    )
  expect 1.scores
    == {
      "a": [infinity, infinity],
      "b": [-infinity, 0, -infinity],
      "x-0": [10_000, 0],
      "x-1": [0, 10_000],
      "x-podman-1": [-infinity, 0]
    }
  expect 1.urgent == 1
}
