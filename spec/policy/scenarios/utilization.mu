/// Utilization and placement-strategy.

use policy/models/plans: Planning, Schedule, chains
use policy/scenarios/setups: capacities, mobile, single, standby, uses
use policy/scores: infinity

scenario "a higher priority displaces a resource from a full node" on Planning {
  run Schedule(
    single()
      + capacities("utilization", 2, 1)
      + [Primitives(["b"]), uses("a", 1), uses("b", 2), Meta("b", "priority", Number(1))]
  ) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(LoadStopped, "n2"), Do(Start, "a", "n2"), Every(10, "a", "n2")],
        [Do(Stop, "a", "n1"), OnNode(LoadStopped, "n1"), Do(Start, "b", "n1")],
        [Do(Stop, "a", "n1"), Do(Start, "a", "n2")]
      ]
    )
}

scenario "the balanced strategy prefers free capacity" on Planning {
  run Schedule(
    capacities("balanced", 2, 4) + [Primitives(["a", "b", "d"]), uses("a", 1), uses("b", 1), uses("d", 1)]
  ) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(LoadStopped, "n2"), Do(Start, "a", "n2")],
        [OnNode(LoadStopped, "n2"), Do(Start, "b", "n2")],
        [OnNode(LoadStopped, "n1"), Do(Start, "d", "n1")]
      ]
    )
}

scenario "the minimal strategy fills one node first" on Planning {
  run Schedule(
    capacities("minimal", 2, 4) + [Primitives(["a", "b", "d"]), uses("a", 1), uses("b", 1), uses("d", 1)]
  ) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(LoadStopped, "n1"), Do(Start, "a", "n1")],
        [OnNode(LoadStopped, "n1"), Do(Start, "b", "n1")],
        [OnNode(LoadStopped, "n2"), Do(Start, "d", "n2")]
      ]
    )
}

scenario "a group and its dependent go where all fit" on Planning {
  run Schedule(
    capacities("utilization", 2, 3)
      + [
        GroupOf("g", ["a", "b"]),
        Primitives(["d"]),
        With("d", "g", infinity),
        uses("a", 1),
        uses("b", 1),
        uses("d", 1)
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(LoadStopped, "n1")],
        [Pseudo(Start, "g"), Do(Start, "a", "n2"), Do(Start, "b", "n2"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Pseudo(Running, "g")],
        [OnNode(LoadStopped, "n2"), Do(Start, "a", "n2"), Pseudo(Running, "g")],
        [OnNode(LoadStopped, "n2"), Do(Start, "b", "n2")],
        [Pseudo(Start, "g"), Do(Start, "b", "n2")],
        [OnNode(LoadStopped, "n2"), Do(Start, "d", "n2")]
      ]
    )
  expect 1.scores == { "b": [-infinity, 0], "d": [-infinity, 0] }
}

scenario "a primary goes where its dependent group fits too" on Planning {
  run Schedule(
    capacities("utilization", 2, 3)
      + [
        Primitives(["d"]),
        GroupOf("g", ["a", "b"]),
        With("g", "d", infinity),
        uses("a", 1),
        uses("b", 1),
        uses("d", 1)
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(LoadStopped, "n1")],
        [OnNode(LoadStopped, "n2"), Do(Start, "a", "n2"), Do(Start, "b", "n2"), Pseudo(Running, "g")],
        [OnNode(LoadStopped, "n2"), Do(Start, "d", "n2")],
        [Pseudo(Start, "g"), Do(Start, "a", "n2"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Pseudo(Running, "g")],
        [OnNode(LoadStopped, "n2"), Do(Start, "b", "n2")],
        [Pseudo(Start, "g"), Do(Start, "b", "n2")]
      ]
    )
  expect 1.scores == { "a": [-infinity, 0], "b": [-infinity, 0] }
}

scenario "colocated resources that fit nowhere take the largest node" on Planning {
  run Schedule(
    capacities("utilization", 1, 2) + [Primitives(["a", "b"]), With("b", "a", infinity), uses("a", 1), uses("b", 2)]
  ) at 1
  expect 1.plan == chains([[OnNode(LoadStopped, "n1")], [OnNode(LoadStopped, "n2"), Do(Start, "a", "n2")]])
  expect 1.scores == { "b": [-infinity, 0] }
}

scenario "a dependent clone counts as one instance" on Planning {
  run Schedule(
    capacities("utilization", 1, 2)
      + [Primitives(["a"]), CloneOf("c", "b"), With("c", "a", infinity), uses("a", 1), uses("b", 1)]
  ) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(LoadStopped, "n1")],
        [OnNode(LoadStopped, "n2"), Do(Start, "b", "n2"), Pseudo(Running, "c")],
        [OnNode(LoadStopped, "n2"), Do(Start, "a", "n2")],
        [Pseudo(Start, "c"), Do(Start, "b", "n2")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores == { "b": [-infinity, 0, -infinity, -infinity] } and 1.urgent == 1
}

scenario "a dependent cloned group counts as one instance" on Planning {
  run Schedule(
    capacities("utilization", 2, 3)
      + [
        Primitives(["a"]),
        ClonedGroup("c", "g", ["b", "d"]),
        With("c", "a", infinity),
        uses("a", 1),
        uses("b", 1),
        uses("d", 1)
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(LoadStopped, "n1")],
        [OnNode(LoadStopped, "n2"), Do(Start, "b", "n2"), Do(Start, "d", "n2"), Pseudo(Running, "g")],
        [OnNode(LoadStopped, "n2"), Do(Start, "a", "n2")],
        [Pseudo(Start, "c"), Pseudo(Start, "g"), Do(Start, "b", "n2"), Pseudo(Running, "g"), Pseudo(Running, "c")],
        [Pseudo(Start, "g"), Pseudo(Running, "g")],
        [OnNode(LoadStopped, "n2"), Do(Start, "d", "n2")],
        [Pseudo(Start, "g"), Do(Start, "d", "n2")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores == { "b": [-infinity, 0, -infinity, -infinity], "d": [-infinity, 0, -infinity, -infinity] }
  expect 1.urgent == 1
}

scenario "an active resource is assigned before an inactive one" on Planning {
  run Schedule(
    capacities("utilization", 1, 0) + [Primitives(["a", "b"]), Runs("b", "n1"), uses("a", 1), uses("b", 1)]
  ) at 1
  expect 1.plan == chains([[OnNode(LoadStopped, "n2")], [OnNode(LoadStopped, "n1")]])
}

scenario "an instance that moves gives back its capacity" on Planning {
  run Schedule(
    capacities("utilization", 1, 1)
      + [CloneOf("c", "a"), Meta("c", "clone-max", Number(1)), Runs("a", "n1"), Prefers("c", "n2", 5), uses("a", 1)]
  ) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(LoadStopped, "n2"), Do(Start, "a", "n2"), Pseudo(Running, "c")],
        [Pseudo(Stop, "c"), Do(Stop, "a", "n1"), Pseudo(Stopped, "c"), Pseudo(Start, "c"), Do(Start, "a", "n2")],
        [Do(Stop, "a", "n1"), Do(Start, "a", "n2")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")],
        [Do(Stop, "a", "n1"), OnNode(LoadStopped, "n1")]
      ]
    )
  expect 1.scores == { "a": [1, 5] } and 1.urgent == 2
}

scenario "resources swap full nodes by migration without a cycle" on Planning {
  run Schedule(
    capacities("utilization", 1, 1)
      + mobile()
      + [
        Primitives(["b"]),
        Meta("b", "allow-migrate", Yes),
        Runs("b", "n2"),
        Prefers("b", "n1", 10),
        uses("a", 1),
        uses("b", 1)
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(MigrateTo, "a", "n1"), Do(MigrateFrom, "a", "n2"), Do(Stop, "a", "n1"), OnNode(LoadStopped, "n1")],
        [OnNode(LoadStopped, "n1"), Do(MigrateTo, "b", "n2"), Do(MigrateFrom, "b", "n1"), Do(Stop, "b", "n2")],
        [OnNode(LoadStopped, "n1"), Pseudo(Start, "b")],
        [Do(Stop, "b", "n2"), OnNode(LoadStopped, "n2"), Pseudo(Start, "a")],
        [Do(Stop, "b", "n2"), Pseudo(Start, "b")],
        [Do(MigrateFrom, "b", "n1"), Pseudo(Start, "b")],
        [Do(Stop, "a", "n1"), Pseudo(Start, "a")],
        [Do(MigrateFrom, "a", "n2"), Pseudo(Start, "a")]
      ]
    )
  expect 1.scores == { "a": [0, 10], "b": [10, 0] }
}

scenario "a dependent that takes the capacity of its primary is stopped" on Planning {
  run Schedule(
    capacities("balanced", 1, 2)
      + [
        Primitives(["a", "b"]),
        uses("a", 2),
        uses("b", 1),
        Before("a", "b"),
        Runs("b", "n2"),
        DefaultIf(Known(true), "resource-stickiness", Number(1))
      ]
  ) at 1
  expect 1.plan == chains([[OnNode(LoadStopped, "n1")], [Do(Stop, "b", "n2"), OnNode(LoadStopped, "n2")]])
  expect 1.scores == { "b": [0, 1] } and Due("b", "unrunnable", "a", Start) in 1.reasons
}

scenario "the next transition then starts both" on Planning {
  run Schedule(
    capacities("balanced", 1, 2) + [Primitives(["a", "b"]), uses("a", 2), uses("b", 1), Before("a", "b")]
  ) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(LoadStopped, "n2"), Do(Start, "a", "n2"), Do(Start, "b", "n1")],
        [OnNode(LoadStopped, "n1"), Do(Start, "b", "n1")]
      ]
    )
}

scenario "capacity is ignored under the default strategy" on Planning {
  run Schedule([Primitives(["a"]), uses("a", 1)]) at 1
  expect 1.plan == chains([[Do(Start, "a", "n1")]])
}

scenario "utilization applies in an opt-in cluster" on Planning {
  run Schedule(
    capacities("utilization", 1, 1)
      + [Primitives(["a", "b"]), uses("a", 1), Property("symmetric-cluster", No), Prefers("a", "n2", 0), standby("n1")]
  ) at 1
  expect 1.plan == chains([[OnNode(LoadStopped, "n2"), Do(Start, "a", "n2")]])
}

scenario "of a group that is not colocated, only the first member needs room beside a primary" on Planning {
  run Schedule(
    capacities("utilization", 2, 3)
      + [
        Primitives(["d"]),
        GroupOf("g", ["a", "b"]),
        Meta("g", "collocated", No),
        With("g", "d", infinity),
        uses("a", 1),
        uses("b", 1),
        uses("d", 1)
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(LoadStopped, "n1"), Do(Start, "a", "n1"), Do(Start, "b", "n2"), Pseudo(Running, "g")],
        [OnNode(LoadStopped, "n1"), Do(Start, "d", "n1")],
        [Pseudo(Start, "g"), Do(Start, "a", "n1"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Pseudo(Running, "g")],
        [OnNode(LoadStopped, "n2"), Do(Start, "b", "n2")],
        [Pseudo(Start, "g"), Do(Start, "b", "n2")]
      ]
    )
  expect 1.scores == { "a": [0, -infinity] }
}
