/// Bundles.

use policy/models/plans: Planning, Schedule, chains
use policy/ocf: exitError, exitNotInstalled, taskMonitor, taskPromote, taskStart
use policy/scenarios/setups: capacities, disabled, fails, replica, replicas, standby
use policy/scores: infinity
use policy/state: promoted

scenario "a replica starts its address, container, connection and instance" on Planning {
  run Schedule([BundleOf(1, true, false, ["a"]), NothingProbed, NodeOff("n2")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "x-podman-0", "n1"), Do(Start, "x-podman-0", "n1"), Do(Monitor, "x-0", "n1")],
        [Do(Monitor, "x-podman-0", "n1"), Pseudo(Start, "x-clone"), Do(Start, "a", "x-0"), Pseudo(Running, "x-clone")],
        [Pseudo(Start, "x"), Pseudo(Start, "x-clone"), Pseudo(Running, "x-clone"), Pseudo(Running, "x")],
        [Do(Monitor, "x-ip-192.0.2.1", "n1"), Do(Start, "x-ip-192.0.2.1", "n1"), Do(Start, "x-podman-0", "n1")],
        [Do(Start, "x-ip-192.0.2.1", "n1"), Every(60, "x-ip-192.0.2.1", "n1")],
        [Pseudo(Start, "x"), Do(Start, "x-podman-0", "n1"), Do(Start, "x-0", "n1"), Do(Start, "a", "x-0")],
        [Do(Start, "x-podman-0", "n1"), Do(Start, "a", "x-0")],
        [Do(Start, "x-podman-0", "n1"), Every(60, "x-podman-0", "n1")],
        [Do(Monitor, "x-0", "n1"), Do(Start, "x-0", "n1"), Every(30, "x-0", "n1")],
        [Do(Start, "x-podman-0", "n1"), Pseudo(Running, "x")]
      ]
    )
  expect 1.scores
    == { "a": [infinity], "x-0": [10_000, 0], "x-ip-192.0.2.1": [0, -infinity], "x-podman-0": [0, -infinity] }
  expect 1.urgent == 2
}

scenario "a container is probed before another replica starts on its node" on Planning {
  run Schedule([BundleOf(2, false, false, []), NothingProbed]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "x-podman-0", "n1"), Do(Start, "x-podman-0", "n1"), Every(60, "x-podman-0", "n1")],
        [Do(Monitor, "x-podman-1", "n1"), Do(Start, "x-podman-0", "n1"), Pseudo(Running, "x")],
        [Do(Monitor, "x-podman-0", "n2"), Do(Start, "x-podman-1", "n2"), Every(60, "x-podman-1", "n2")],
        [Do(Monitor, "x-podman-0", "n2"), Do(Start, "x-podman-0", "n1")],
        [Pseudo(Start, "x"), Do(Start, "x-podman-1", "n2"), Pseudo(Running, "x")],
        [Pseudo(Start, "x"), Do(Start, "x-podman-0", "n1")],
        [Do(Monitor, "x-podman-1", "n1"), Do(Start, "x-podman-1", "n2")],
        [Do(Monitor, "x-podman-1", "n2"), Do(Start, "x-podman-1", "n2")]
      ]
    )
  expect 1.scores == { "x-podman-1": [-infinity, 0] } and 1.urgent == 1
}

scenario "a replica stops in reverse order" on Planning {
  run Schedule(
    replica() + [BundleOf(1, true, false, ["a"]), Runs("x-ip-192.0.2.1", "n1"), Runs("a", "x-0"), disabled("x")]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "x"), Pseudo(Stop, "x-clone"), Do(Stop, "a", "x-0"), Do(Stop, "x-0", "n1")],
        [Pseudo(Stop, "x"), Do(Stop, "a", "x-0"), Pseudo(Stopped, "x-clone"), Pseudo(Stopped, "x")],
        [Pseudo(Stop, "x-clone"), Pseudo(Stopped, "x-clone")],
        [Do(Stop, "x-0", "n1"), Do(Stop, "x-podman-0", "n1"), Do(Stop, "x-ip-192.0.2.1", "n1")],
        [Pseudo(Stop, "x"), Do(Stop, "x-podman-0", "n1"), Pseudo(Stopped, "x")]
      ]
    )
  expect 1.scores
    == {
      "a": [-infinity, -infinity, -infinity],
      "x-0": [-infinity, -infinity, -infinity],
      "x-ip-192.0.2.1": [-infinity, -infinity, -infinity],
      "x-podman-0": [-infinity, -infinity, -infinity]
    }
  expect 1.urgent == 2 and Because("x-ip-192.0.2.1", NoNode) in 1.reasons
  expect Because("x-podman-0", NoNode) in 1.reasons and Because("x-0", NoNode) in 1.reasons
  expect Because("a", NoNode) in 1.reasons
}

scenario "a location moves a container and its address" on Planning {
  run Schedule(
    [BundleOf(1, true, false, []), Runs("x-ip-192.0.2.1", "n1"), Runs("x-podman-0", "n1"), Prefers("x", "n2", 5)]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Start, "x"), Do(Start, "x-podman-0", "n2"), Every(60, "x-podman-0", "n2")],
        [Pseudo(Stop, "x"), Do(Stop, "x-podman-0", "n1"), Do(Stop, "x-ip-192.0.2.1", "n1")],
        [Do(Stop, "x-ip-192.0.2.1", "n1"), Do(Start, "x-ip-192.0.2.1", "n2"), Do(Start, "x-podman-0", "n2")],
        [Do(Start, "x-ip-192.0.2.1", "n2"), Every(60, "x-ip-192.0.2.1", "n2")],
        [Do(Stop, "x-podman-0", "n1"), Do(Start, "x-podman-0", "n2"), Pseudo(Running, "x")],
        [Do(Stop, "x-podman-0", "n1"), Pseudo(Stopped, "x")]
      ]
    )
  expect 1.scores == { "x-ip-192.0.2.1": [-infinity, 5], "x-podman-0": [0, 10] } and 1.urgent == 2
}

scenario "a failed instance restarts inside its container" on Planning {
  run Schedule(replica() + [BundleOf(1, false, false, ["a"]), Runs("a", "x-0"), fails("a", "x-0")]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "x"), Pseudo(Stop, "x-clone"), Do(Stop, "a", "x-0"), Pseudo(Stopped, "x-clone")],
        [Pseudo(Stop, "x"), Do(Stop, "a", "x-0"), Do(Start, "a", "x-0"), Pseudo(Running, "x-clone")],
        [Pseudo(Stop, "x-clone"), Pseudo(Stopped, "x-clone"), Pseudo(Start, "x-clone"), Pseudo(Running, "x-clone")],
        [Pseudo(Start, "x"), Pseudo(Start, "x-clone"), Do(Start, "a", "x-0")],
        [Pseudo(Stopped, "x-clone"), Pseudo(Stopped, "x")],
        [Pseudo(Running, "x-clone"), Pseudo(Running, "x")]
      ]
    )
  expect 1.scores == { "a": [infinity], "x-0": [10_000, 0] } and 1.urgent == 4
}

scenario "an instance stops at its migration-threshold" on Planning {
  run Schedule(replica() + [BundleOf(1, false, false, ["a"]), Runs("a", "x-0"), FailCount("a", "x-0", infinity)]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "x"), Pseudo(Stop, "x-clone"), Do(Stop, "a", "x-0"), Pseudo(Stopped, "x-clone")],
        [Pseudo(Stop, "x"), Do(Stop, "a", "x-0")],
        [Pseudo(Stop, "x-clone"), Pseudo(Stopped, "x-clone"), Pseudo(Stopped, "x")]
      ]
    )
  expect 1.scores == { "a": [-infinity], "x-0": [10_000, 0] } and 1.urgent == 2 and Because("a", NoNode) in 1.reasons
}

scenario "a failed connection restarts its replica" on Planning {
  run Schedule(
    replica() + [BundleOf(1, false, false, ["a"]), Runs("a", "x-0"), Exited("x-0", "n1", taskMonitor, 30, exitError)]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "x"), Pseudo(Stop, "x-clone"), Pseudo(Stop, "a"), Pseudo(Stopped, "x-clone")],
        [Pseudo(Stop, "x"), Do(Stop, "x-podman-0", "n1"), OnNode(Fence, "x-0"), Pseudo(Stop, "x-clone")],
        [OnNode(Fence, "x-0"), Do(Start, "x-podman-0", "n1"), Do(Start, "x-0", "n1"), Do(Start, "a", "x-0")],
        [OnNode(Fence, "x-0"), Do(Start, "a", "x-0"), Pseudo(Running, "x-clone"), Pseudo(Running, "x")],
        [Pseudo(Stop, "x"), Pseudo(Stop, "a"), Do(Start, "a", "x-0")],
        [Pseudo(Stop, "x-clone"), Pseudo(Stopped, "x-clone"), Pseudo(Start, "x-clone"), Do(Start, "a", "x-0")],
        [Pseudo(Start, "x"), Pseudo(Start, "x-clone"), Pseudo(Running, "x-clone")],
        [Pseudo(Start, "x"), Do(Start, "x-podman-0", "n1"), Do(Start, "a", "x-0")],
        [Do(Stop, "x-0", "n1"), Do(Stop, "x-podman-0", "n1"), Do(Start, "x-podman-0", "n1")],
        [Do(Start, "x-podman-0", "n1"), Every(60, "x-podman-0", "n1")],
        [Do(Stop, "x-0", "n1"), Do(Start, "x-0", "n1"), Every(30, "x-0", "n1")],
        [Do(Stop, "x-podman-0", "n1"), Pseudo(Stopped, "x")],
        [Pseudo(Stopped, "x-clone"), Pseudo(Stopped, "x")],
        [Do(Start, "x-podman-0", "n1"), Pseudo(Running, "x")]
      ]
    )
  expect 1.scores == { "a": [infinity], "x-0": [10_000, 0] } and 1.urgent == 4
  expect Because("x-0", GuestUnclean) in 1.reasons
}

scenario "the promoted role moves between replicas, and its dependent follows" on Planning {
  run Schedule(
    replicas()
      + [
        BundleOf(2, false, true, ["p"]),
        Leads("p", "x-0"),
        Runs("p", "x-1"),
        PromotionScore("p", "x-1", 5),
        Primitives(["a"]),
        Runs("a", "n1"),
        WithAs("a", 0, "x", promoted, infinity, "#uname"),
        BeforeAs("x", taskPromote, "a", taskStart, Mandatory, true)
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "a", "n1"), Pseudo(Demote, "x"), Pseudo(Demote, "x-master"), Do(Demote, "p", "x-0")],
        [Do(Demote, "p", "x-0"), Pseudo(Demoted, "x-master"), Pseudo(Demoted, "x"), Pseudo(Promote, "x")],
        [Pseudo(Demote, "x-master"), Pseudo(Demoted, "x-master"), Pseudo(Promote, "x-master")],
        [Pseudo(Promote, "x"), Pseudo(Promote, "x-master"), Do(Promote, "p", "x-1"), Pseudo(Promoted, "x-master")],
        [Do(Stop, "a", "n1"), Do(Start, "a", "n2")],
        [Pseudo(Demote, "x"), Pseudo(Demoted, "x")],
        [Pseudo(Promoted, "x-master"), Pseudo(Promoted, "x"), Do(Start, "a", "n2")]
      ]
    )
  expect 1.scores
    == {
      "a": [-infinity, 0],
      "p": [infinity, infinity],
      "x-0": [10_000, 0],
      "x-1": [0, 10_000],
      "x-podman-1": [-infinity, 0]
    }
  expect 1.promotions == [-1, 5] and 1.urgent == 4
}

scenario "the promoted replica of a lost node is replaced" on Planning {
  run Schedule(
    replicas()
      + [
        BundleOf(2, false, true, ["p"]),
        Runs("p", "x-0"),
        Leads("p", "x-1"),
        PromotionScore("p", "n1", 5),
        Meta("p", "container-attribute-target", Word("host")),
        NodeLost("n2")
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(Fence, "n2"), Pseudo(Stop, "x-podman-1"), Pseudo(Stopped, "x"), Pseudo(Promote, "x")],
        [OnNode(Fence, "n2"), OnNode(Fence, "x-1"), Pseudo(Stop, "x-master"), Pseudo(Stop, "p")],
        [OnNode(Fence, "n2"), Do(Promote, "p", "x-0"), Pseudo(Promoted, "x-master"), Pseudo(Promoted, "x")],
        [OnNode(Fence, "x-1"), Do(Promote, "p", "x-0")],
        [Pseudo(Demote, "x"), Pseudo(Demote, "x-master"), Pseudo(Demote, "p"), Pseudo(Stop, "p")],
        [Pseudo(Demote, "p"), Pseudo(Demoted, "x-master"), Pseudo(Stop, "x-master"), Pseudo(Stopped, "x-master")],
        [Pseudo(Demote, "x-master"), Pseudo(Demoted, "x-master"), Pseudo(Demoted, "x"), Pseudo(Stop, "x")],
        [Pseudo(Stop, "x"), Pseudo(Stop, "p"), Pseudo(Stopped, "x-master"), Pseudo(Start, "x-master")],
        [Pseudo(Stopped, "x-master"), Pseudo(Promote, "x-master"), Do(Promote, "p", "x-0")],
        [Pseudo(Demoted, "x-master"), Pseudo(Start, "x-master"), Pseudo(Running, "x-master"), Pseudo(Running, "x")],
        [Pseudo(Running, "x-master"), Pseudo(Promote, "x-master")],
        [Pseudo(Demoted, "x-master"), Pseudo(Promote, "x-master")],
        [Pseudo(Stop, "x"), Pseudo(Stop, "x-master")],
        [Pseudo(Stop, "x-1"), Pseudo(Stop, "x-podman-1")],
        [Pseudo(Stop, "x"), Pseudo(Stop, "x-podman-1")],
        [Pseudo(Demote, "x"), Pseudo(Demoted, "x"), Pseudo(Promote, "x"), Pseudo(Promote, "x-master")],
        [Pseudo(Running, "x"), Pseudo(Promote, "x")],
        [Pseudo(Stopped, "x-master"), Pseudo(Stopped, "x")]
      ]
    )
  expect 1.scores
    == {
      "p": [infinity, infinity],
      "x-0": [10_000, 0],
      "x-podman-0": [0, -infinity],
      "x-podman-1": [-infinity, -infinity]
    }
  expect 1.promotions == [5, -1] and 1.urgent == 8 and Because("x-1", GuestUnclean) in 1.reasons
  expect Because("n2", Departed) in 1.reasons and Because("x-podman-1", NoNode) in 1.reasons
  expect Due("x-1", "unrunnable", "x-podman-1", Start) in 1.reasons
  expect Due("p", "unrunnable", "x-podman-1", Start) in 1.reasons
}

scenario "a promoted replica moves to another node" on Planning {
  run Schedule(
    replica()
      + [
        BundleOf(1, false, true, ["p"]),
        Leads("p", "x-0"),
        PromotionScore("p", "x-0", 5),
        PrefersAs("x", promoted, "x-0", 2),
        standby("n1")
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Demote, "x-master"), Do(Demote, "p", "x-0"), Do(Stop, "p", "x-0"), Pseudo(Stopped, "x-master")],
        [Do(Demote, "p", "x-0"), Pseudo(Demoted, "x-master"), Pseudo(Stop, "x-master"), Do(Stop, "p", "x-0")],
        [Do(Demote, "p", "x-0"), Do(Stop, "x-0", "n1"), Do(Stop, "x-podman-0", "n1"), Do(Start, "x-podman-0", "n2")],
        [Do(Demote, "p", "x-0"), Do(Promote, "p", "x-0"), Pseudo(Promoted, "x-master")],
        [Pseudo(Demote, "x-master"), Pseudo(Demoted, "x-master"), Pseudo(Demoted, "x"), Pseudo(Stop, "x")],
        [Pseudo(Stop, "x"), Do(Stop, "p", "x-0"), Do(Stop, "x-0", "n1"), Do(Start, "x-0", "n2")],
        [Do(Stop, "p", "x-0"), Do(Start, "p", "x-0"), Pseudo(Running, "x-master"), Pseudo(Promote, "x-master")],
        [Pseudo(Demoted, "x-master"), Pseudo(Start, "x-master"), Do(Start, "p", "x-0"), Do(Promote, "p", "x-0")],
        [Pseudo(Demoted, "x-master"), Pseudo(Promote, "x-master"), Do(Promote, "p", "x-0")],
        [Pseudo(Stop, "x"), Pseudo(Stop, "x-master"), Pseudo(Stopped, "x-master"), Pseudo(Stopped, "x")],
        [Pseudo(Stopped, "x-master"), Pseudo(Start, "x-master"), Pseudo(Running, "x-master"), Pseudo(Running, "x")],
        [Pseudo(Stopped, "x-master"), Pseudo(Promote, "x-master")],
        [Pseudo(Stop, "x"), Do(Stop, "x-podman-0", "n1"), Pseudo(Stopped, "x"), Pseudo(Start, "x")],
        [Pseudo(Demoted, "x"), Pseudo(Start, "x"), Do(Start, "x-podman-0", "n2"), Do(Start, "x-0", "n2")],
        [Do(Start, "x-podman-0", "n2"), Do(Promote, "p", "x-0")],
        [Do(Start, "x-0", "n2"), Do(Promote, "p", "x-0")],
        [Do(Start, "x-podman-0", "n2"), Do(Start, "p", "x-0")],
        [Do(Start, "x-0", "n2"), Do(Start, "p", "x-0")],
        [Pseudo(Start, "x"), Pseudo(Start, "x-master")],
        [Do(Start, "x-podman-0", "n2"), Every(60, "x-podman-0", "n2")],
        [Do(Start, "x-0", "n2"), Every(30, "x-0", "n2")],
        [Do(Start, "x-podman-0", "n2"), Pseudo(Running, "x")]
      ]
    )
  expect 1.scores == { "p": [infinity], "x-0": [0, 10_000], "x-podman-0": [-infinity, 0] } and 1.promotions == [7]
  expect 1.urgent == 7 and Due("p", "required", "x-podman-0", Start) in 1.reasons
}

scenario "dependents follow or avoid the containers" on Planning {
  run Schedule(
    [
      BundleOf(1, false, false, []),
      Prefers("x", "n2", 5),
      Primitives(["a", "b"]),
      CloneOf("c", "d"),
      With("a", "x", infinity),
      With("b", "x", -3),
      With("c", "x", infinity)
    ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Start, "a", "n2")],
        [Do(Start, "b", "n1")],
        [Pseudo(Start, "x"), Do(Start, "x-podman-0", "n2"), Every(60, "x-podman-0", "n2")],
        [Pseudo(Start, "c"), Do(Start, "d", "n2"), Pseudo(Running, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")],
        [Do(Start, "x-podman-0", "n2"), Pseudo(Running, "x")]
      ]
    )
  expect 1.scores
    == { "a": [-infinity, 0], "b": [0, -3], "d": [-infinity, 0, -infinity, -infinity], "x-podman-0": [0, 5] }
  expect 1.urgent == 2
}

scenario "a bundle follows its primary" on Planning {
  run Schedule(
    [
      BundleOf(1, false, false, []),
      Primitives(["a"]),
      Prefers("a", "n2", 5),
      With("x", "a", infinity),
      Before("a", "x")
    ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Start, "a", "n2"), Pseudo(Start, "x"), Do(Start, "x-podman-0", "n2"), Every(60, "x-podman-0", "n2")],
        [Do(Start, "x-podman-0", "n2"), Pseudo(Running, "x")]
      ]
    )
  expect 1.scores == { "a": [0, 5], "x-podman-0": [-infinity, 0] } and 1.urgent == 1
}

scenario "an interleaved clone waits for the instance in a replica" on Planning {
  run Schedule(
    [BundleOf(1, false, false, ["a"]), CloneOf("c", "d"), Meta("c", "interleave", Yes), Before("x", "c")]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Start, "x"), Pseudo(Start, "x-clone"), Do(Start, "a", "x-0"), Pseudo(Running, "x-clone")],
        [Pseudo(Start, "x-clone"), Pseudo(Running, "x-clone"), Pseudo(Running, "x"), Pseudo(Start, "c")],
        [Pseudo(Start, "x"), Do(Start, "x-podman-0", "n1"), Do(Start, "x-0", "n1"), Do(Start, "a", "x-0")],
        [Do(Start, "x-podman-0", "n1"), Do(Start, "a", "x-0"), Do(Start, "d", "n1"), Pseudo(Running, "c")],
        [Do(Start, "x-podman-0", "n1"), Every(60, "x-podman-0", "n1")],
        [Do(Start, "x-0", "n1"), Every(30, "x-0", "n1")],
        [Pseudo(Start, "c"), Do(Start, "d", "n1")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")],
        [Do(Start, "x-podman-0", "n1"), Pseudo(Running, "x")]
      ]
    )
  expect 1.scores == { "a": [infinity], "d": [0, 0, 0, -infinity, -infinity, -infinity], "x-0": [10_000, 0] }
  expect 1.urgent == 3
}

scenario "a replica on a remote node is connected through that node's connection" on Planning {
  run Schedule([RemoteNode("r"), Runs("r", "n2"), BundleOf(1, false, false, ["a"]), Prefers("x", "r", infinity)]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Start, "x"), Do(Start, "x-podman-0", "r"), Do(Start, "x-0", "n2"), Do(Start, "a", "x-0")],
        [Do(Start, "x-podman-0", "r"), Do(Start, "a", "x-0"), Pseudo(Running, "x-clone"), Pseudo(Running, "x")],
        [Pseudo(Start, "x"), Pseudo(Start, "x-clone"), Do(Start, "a", "x-0")],
        [Pseudo(Start, "x-clone"), Pseudo(Running, "x-clone")],
        [Do(Start, "x-podman-0", "r"), Every(60, "x-podman-0", "r")],
        [Do(Start, "x-0", "n2"), Every(30, "x-0", "n2")],
        [Do(Start, "x-podman-0", "r"), Pseudo(Running, "x")]
      ]
    )
  expect 1.scores
    == { "a": [infinity], "r": [0, 0, -infinity], "x-0": [-infinity, 0, -infinity], "x-podman-0": [0, 0, infinity] }
  expect 1.urgent == 2
}

scenario "clones stop only if they must be with a stopped bundle" on Planning {
  run Schedule(
    [
      BundleOf(1, false, false, []),
      disabled("x"),
      CloneOf("c", "a"),
      CloneOf("k", "b"),
      Runs("a", "n1"),
      Runs("b", "n1"),
      NodeOff("n2"),
      With("c", "x", infinity),
      With("k", "x", 5)
    ]
  ) at 1
  expect 1.plan
    == chains(
      [[Pseudo(Stop, "c"), Do(Stop, "a", "n1"), Pseudo(Stopped, "c")], [Pseudo(Stop, "c"), Pseudo(Stopped, "c")]]
    )
  expect 1.scores
    == {
      "a": [-infinity, -infinity, -infinity, -infinity],
      "b": [1, -infinity, -infinity, -infinity],
      "x-podman-0": [-infinity, -infinity]
    }
  expect 1.urgent == 1 and Because("a", NoNode) in 1.reasons
}

scenario "a dependent bundle decides before a primitive" on Planning {
  run Schedule(
    capacities("utilization", 1, 1)
      + [
        Primitives(["a", "b"]),
        BundleOf(1, false, false, []),
        With("x", "a", infinity),
        With("b", "a", infinity),
        Prefers("x", "n1", -infinity),
        Prefers("b", "n2", -infinity)
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Start, "a", "n2")],
        [Pseudo(Start, "x"), Do(Start, "x-podman-0", "n2"), Every(60, "x-podman-0", "n2")],
        [Do(Start, "x-podman-0", "n2"), Pseudo(Running, "x")]
      ]
    )
  expect 1.scores == { "a": [-infinity, 0], "b": [-infinity, -infinity], "x-podman-0": [-infinity, 0] }
  expect 1.urgent == 1
}

scenario "a connection is probed although its active container cannot restart" on Planning {
  run Schedule([BundleOf(1, false, false, ["a"]), Runs("x-podman-0", "n1"), Unprobed("x-0", "n1"), disabled("x")]) at 1
  expect 1.plan
    == chains([[Do(Monitor, "x-0", "n1")], [Pseudo(Stop, "x"), Do(Stop, "x-podman-0", "n1"), Pseudo(Stopped, "x")]])
  expect 1.scores
    == {
      "a": [-infinity, -infinity, -infinity],
      "x-0": [-infinity, -infinity, -infinity],
      "x-podman-0": [-infinity, -infinity, -infinity]
    }
  expect 1.urgent == 1 and Because("x-podman-0", NoNode) in 1.reasons
}

scenario "a connection is not probed without its container" on Planning {
  run Schedule([BundleOf(1, false, false, ["a"]), Unprobed("x-0", "n1"), disabled("x")]) at 1
  expect 1.plan == {}
  expect 1.scores
    == {
      "a": [-infinity, -infinity, -infinity],
      "x-0": [-infinity, -infinity, -infinity],
      "x-podman-0": [-infinity, -infinity, -infinity]
    }
}

scenario "a missing agent does not ban a bundled instance" on Planning {
  run Schedule(
    replica() + [BundleOf(1, false, false, ["a"]), Exited("a", "x-0", taskMonitor, 0, exitNotInstalled)]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Start, "x"), Pseudo(Start, "x-clone"), Do(Start, "a", "x-0"), Pseudo(Running, "x-clone")],
        [Pseudo(Start, "x-clone"), Pseudo(Running, "x-clone"), Pseudo(Running, "x")]
      ]
    )
  expect 1.scores == { "a": [infinity], "x-0": [10_000, 0] } and 1.urgent == 2
}
