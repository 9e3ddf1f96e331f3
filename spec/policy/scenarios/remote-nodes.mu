/// Remote nodes and their connections.

use policy/models/plans: Planning, Schedule, chains
use policy/ocf: exitError, exitOk, statusNotConnected, taskMigrateTo, taskMonitor, taskStart, taskStop
use policy/scenarios/setups: disabled, remote, shutdown, standby, unmanaged, withoutFencing
use policy/scores: infinity
use policy/state: promoted, unknown

scenario "a connection starts before the actions on its node" on Planning {
  run Schedule(remote() + [Monitored("a", 10, unknown), NothingProbed]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "r", "n1"), Do(Start, "r", "n1"), Do(Monitor, "a", "r"), Do(Start, "a", "r")],
        [Do(Monitor, "r", "n2"), Do(Start, "r", "n1"), Do(Start, "a", "r"), Every(10, "a", "r")],
        [Do(Start, "r", "n1"), Every(30, "r", "n1")],
        [Do(Start, "r", "n1"), Every(10, "a", "r")],
        [Do(Monitor, "a", "n1"), Do(Start, "a", "r")],
        [Do(Monitor, "a", "n2"), Do(Start, "a", "r")]
      ]
    )
  expect 1.scores == { "a": [0, 0, 10], "r": [0, 0, -infinity] }
}

scenario "a resource stops elsewhere only after the connection has started" on Planning {
  run Schedule(remote() + [Runs("a", "n1")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Start, "r", "n1"), Do(Stop, "a", "n1"), Do(Start, "a", "r")],
        [Do(Start, "r", "n1"), Every(30, "r", "n1")],
        [Do(Start, "r", "n1"), Do(Start, "a", "r")]
      ]
    )
  expect 1.scores == { "a": [0, 0, 10], "r": [0, 0, -infinity] }
}

scenario "a connection stops after the actions on its node" on Planning {
  run Schedule(remote() + [Runs("r", "n1"), Runs("a", "r"), disabled("r"), Primitives(["b"]), Unprobed("b", "r")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "b", "r"), Do(Stop, "r", "n1")],
        [Do(Stop, "a", "r"), Do(Stop, "r", "n1")],
        [Do(Stop, "a", "r"), Do(Start, "a", "n1")],
        [Do(Monitor, "b", "r"), Do(Start, "b", "n2")]
      ]
    )
  expect 1.scores == { "a": [0, 0, 10], "r": [-infinity, -infinity, -infinity] } and Because("r", NoNode) in 1.reasons
}

scenario "a remote node shuts down by stopping its connection" on Planning {
  run Schedule(remote() + [Runs("r", "n1"), Runs("a", "r"), shutdown("r")]) at 1
  expect 1.plan == chains([[Do(Stop, "a", "r"), Do(Stop, "r", "n1")], [Do(Stop, "a", "r"), Do(Start, "a", "n1")]])
  expect 1.scores == { "a": [0, 0, 10], "r": [-infinity, -infinity, -infinity] } and Because("r", NoNode) in 1.reasons
}

scenario "a connection migrates without disturbing its node" on Planning {
  run Schedule(remote() + [Runs("r", "n1"), Runs("a", "r"), standby("n1")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(MigrateTo, "r", "n1"), Do(MigrateFrom, "r", "n2"), Do(Stop, "r", "n1"), Pseudo(Start, "r")],
        [Do(MigrateFrom, "r", "n2"), Pseudo(Start, "r"), Every(30, "r", "n2")]
      ]
    )
  expect 1.scores == { "a": [0, 0, 10], "r": [0, 0, -infinity] }
}

scenario "a stop waits for a partially migrated connection" on Planning {
  run Schedule(remote() + [Runs("r", "n1"), Runs("a", "r"), Migrated("r", taskMigrateTo, exitOk), disabled("a")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(MigrateFrom, "r", "n2"), Do(Stop, "r", "n1"), Pseudo(Start, "r"), Every(30, "r", "n2")],
        [Do(MigrateFrom, "r", "n2"), Pseudo(Start, "r"), Do(Stop, "a", "r")]
      ]
    )
  expect 1.scores == { "a": [-infinity, -infinity, -infinity], "r": [0, 0, -infinity] }
  expect Because("a", NoNode) in 1.reasons
}

scenario "a failed connection fences its node" on Planning {
  run Schedule(remote() + [Runs("r", "n1"), Runs("a", "r"), Exited("r", "n1", taskMonitor, 30, exitError)]) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(Fence, "r"), Pseudo(Stop, "a"), Do(Stop, "r", "n1"), Do(Start, "r", "n1"), Every(30, "r", "n1")],
        [OnNode(Fence, "r"), Do(Start, "r", "n1")],
        [OnNode(Fence, "r"), Do(Start, "a", "n2")],
        [Pseudo(Stop, "a"), Do(Start, "a", "n2")]
      ]
    )
  expect 1.scores == { "a": [0, 0, 10], "r": [0, 0, -infinity] } and Because("r", ConnectionFailed) in 1.reasons
}

scenario "a failed connection that is unmanaged is not recovered" on Planning {
  run Schedule(remote() + [Runs("r", "n1"), Exited("r", "n1", taskMonitor, 30, exitError), unmanaged("r")]) at 1
  expect 1.plan == chains([[Do(Start, "a", "n2")], [OnNode(MaintenanceUpdate, "")]])
  expect 1.scores == { "a": [0, 0, 10], "r": [-infinity, -infinity, -infinity] }
}

scenario "a connection on a lost node recovers without fencing its own" on Planning {
  run Schedule(remote() + [Runs("r", "n2"), Runs("a", "r"), Monitored("a", 10, unknown), NodeLost("n2")]) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(Fence, "n2")],
        [Pseudo(Stop, "r"), Do(Start, "r", "n1"), Every(30, "r", "n1")],
        [Do(Start, "r", "n1"), Every(10, "a", "r")]
      ]
    )
  expect 1.scores == { "a": [0, 0, 10], "r": [0, 0, -infinity] } and Because("n2", Departed) in 1.reasons
}

scenario "a stop waits for the recovery of its connection" on Planning {
  run Schedule(remote() + [Runs("r", "n2"), Runs("a", "r"), disabled("a"), NodeLost("n2")]) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(Fence, "n2")],
        [Pseudo(Stop, "r"), Do(Start, "r", "n1"), Every(30, "r", "n1")],
        [Do(Start, "r", "n1"), Do(Stop, "a", "r")]
      ]
    )
  expect 1.scores == { "a": [-infinity, -infinity, -infinity], "r": [0, 0, -infinity] }
  expect Because("n2", Departed) in 1.reasons and Because("a", NoNode) in 1.reasons
}

scenario "a connection that cannot recover fences its node" on Planning {
  run Schedule(remote() + [Runs("r", "n2"), Runs("a", "r"), NodeLost("n2"), Prefers("r", "n1", -infinity)]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "r")],
        [OnNode(Fence, "n2"), Do(Start, "a", "n1")],
        [OnNode(Fence, "r"), Pseudo(Stop, "a"), Do(Start, "a", "n1")],
        [OnNode(Fence, "r"), Do(Start, "a", "n1")]
      ]
    )
  expect 1.scores == { "a": [0, 0, 10], "r": [-infinity, 0, -infinity] }
  expect Because("r", UnrecoverableWhileActive) in 1.reasons and Because("n2", Departed) in 1.reasons
  expect Because("r", NoNode) in 1.reasons
}

scenario "an unprobed node whose connection cannot recover is fenced" on Planning {
  run Schedule(remote() + [Runs("r", "n2"), Unprobed("a", "r"), NodeLost("n2"), Prefers("r", "n1", -infinity)]) at 1
  expect 1.plan
    == chains(
      [[Pseudo(Stop, "r")], [OnNode(Fence, "n2"), Do(Start, "a", "n1")], [OnNode(Fence, "r"), Do(Start, "a", "n1")]]
    )
  expect 1.scores == { "a": [0, 0, 10], "r": [-infinity, 0, -infinity] }
  expect Because("r", UnrecoverableWhileUnprobed) in 1.reasons and Because("n2", Departed) in 1.reasons
  expect Because("r", NoNode) in 1.reasons
}

scenario "a stopped connection starts again without fencing its active node" on Planning {
  run Schedule(remote() + [Runs("a", "r")]) at 1
  expect 1.plan == chains([[Do(Start, "r", "n1"), Every(30, "r", "n1")]])
  expect 1.scores == { "a": [0, 0, 10], "r": [0, 0, -infinity] }
}

scenario "with reconnect_interval, a failed connection stays stopped" on Planning {
  run Schedule(
    remote()
      + [
        Meta("r", "#pause", Number(60)),
        Runs("r", "n1"),
        Runs("a", "r"),
        Exited("r", "n1", taskMonitor, 30, exitError),
        FailCount("r", "n1", 1)
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "r", "n1")],
        [OnNode(Fence, "r"), Pseudo(Stop, "a"), Do(Start, "a", "n1")],
        [OnNode(Fence, "r"), Do(ClearFailures, "r", "n1")],
        [OnNode(Fence, "r"), Do(Start, "a", "n1")]
      ]
    )
  expect 1.scores == { "a": [0, 0, 10], "r": [-infinity, -infinity, -infinity] }
  expect Because("r", ConnectionFailed) in 1.reasons and Because("r", NoNode) in 1.reasons
}

scenario "a fenced node is not fenced again during reconnect_interval" on Planning {
  run Schedule(
    remote()
      + [
        Meta("r", "#pause", Number(600)),
        Runs("r", "n1"),
        Exited("r", "n1", taskMonitor, 30, exitError),
        FailCount("r", "n1", 1),
        NodeAttribute("r", "#fenced", Number(1))
      ]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "r", "n1")], [Do(Start, "a", "n1")]])
  expect 1.scores == { "a": [0, 0, 10], "r": [-infinity, -infinity, -infinity] } and Because("r", NoNode) in 1.reasons
}

scenario "after reconnect_interval, the failure is cleared before the connection starts" on Planning {
  run Schedule(
    remote()
      + [
        Meta("r", "#pause", Number(60)),
        Exited("r", "n1", taskMonitor, 30, exitError),
        Exited("r", "n1", taskStop, 0, exitOk),
        FailCount("r", "n1", 1),
        NodeAttribute("r", "#fenced", Number(1))
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(ClearFailures, "r", "n1"), Do(Start, "r", "n1"), Every(30, "r", "n1")],
        [Do(Start, "r", "n1"), Do(Start, "a", "r")]
      ]
    )
  expect 1.scores == { "a": [0, 0, 10], "r": [0, 0, -infinity] }
}

scenario "an unreachable executor fails its connection" on Planning {
  run Schedule(remote() + [Runs("r", "n1"), Ended("a", "r", taskStart, 0, statusNotConnected)]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "a", "r"), Do(Stop, "r", "n1"), Do(Start, "r", "n1"), Every(30, "r", "n1")],
        [Do(Stop, "a", "r"), Do(Start, "a", "r")],
        [Do(Start, "r", "n1"), Do(Start, "a", "r")]
      ]
    )
  expect 1.scores == { "a": [0, 0, 10], "r": [0, 0, -infinity] }
}

scenario "without quorum, a remote node is fenced if all nodes are online" on Planning {
  run Schedule(remote() + [Runs("r", "n1"), Exited("a", "r", taskStop, 0, exitError), WithoutQuorum]) at 1
  expect 1.plan == chains([[OnNode(Fence, "r"), Pseudo(Stop, "a"), Do(Stop, "r", "n1")]])
  expect 1.scores == { "a": [0, 0, -infinity], "r": [0, 0, -infinity] } and Because("r", NoQuorum) in 1.reasons
  expect Because("a", NoQuorum) in 1.reasons
}

scenario "a remote node is notified of maintenance" on Planning {
  run Schedule(remote() + [Runs("r", "n1"), NodeAttribute("r", "maintenance", Yes)]) at 1
  expect 1.plan == chains([[Do(Start, "a", "n2")], [OnNode(MaintenanceUpdate, "")]])
  expect 1.scores == { "a": [0, 0, 10], "r": [0, 0, -infinity] }
}

scenario "a fence device is neither probed nor started on a remote node" on Planning {
  run Schedule([RemoteNode("r"), Runs("r", "n1"), FenceDevice("f"), Prefers("f", "r", 5), Unprobed("f", "r")]) at 1
  expect 1.plan == chains([[Do(Start, "f", "n2")]])
  expect 1.scores == { "f": [0, 0, -infinity], "r": [0, 0, -infinity] }
}

scenario "probes may be disabled on a remote node" on Planning {
  run Schedule(
    remote() + [Runs("r", "n1"), Unprobed("a", "r"), NodeAttribute("r", "resource-discovery-enabled", No)]
  ) at 1
  expect 1.plan == chains([[Do(Start, "a", "r")]])
  expect 1.scores == { "a": [0, 0, 10], "r": [0, 0, -infinity] }
}

scenario "an instance on a remote node is promoted after its connection starts" on Planning {
  run Schedule(
    [
      RemoteNode("r"),
      PromotableOf("m", "p"),
      Meta("m", "clone-max", Number(1)),
      Prefers("m", "r", 5),
      PrefersAs("m", promoted, "r", 5)
    ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Start, "r", "n1"), Do(Start, "p", "r"), Pseudo(Running, "m"), Pseudo(Promote, "m"), Do(Promote, "p", "r")],
        [Do(Start, "r", "n1"), Do(Promote, "p", "r"), Pseudo(Promoted, "m")],
        [Do(Start, "r", "n1"), Every(30, "r", "n1")],
        [Pseudo(Start, "m"), Do(Start, "p", "r"), Do(Promote, "p", "r")],
        [Pseudo(Start, "m"), Pseudo(Running, "m")]
      ]
    )
  expect 1.scores == { "p": [0, 0, 5], "r": [0, 0, -infinity] } and 1.promotions == [9] and 1.urgent == 2
}

scenario "a demotion waits for the recovery of its connection" on Planning {
  run Schedule(
    [RemoteNode("r"), Runs("r", "n2"), NodeLost("n2"), PromotableOf("m", "p"), Runs("p", "n1"), Leads("p", "r")]
  ) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(Fence, "n2")],
        [Pseudo(Stop, "r"), Do(Start, "r", "n1"), Do(Demote, "p", "r"), Pseudo(Demoted, "m")],
        [Do(Start, "r", "n1"), Every(30, "r", "n1")],
        [Pseudo(Demote, "m"), Do(Demote, "p", "r")],
        [Pseudo(Demote, "m"), Pseudo(Demoted, "m")]
      ]
    )
  expect 1.scores
    == { "p": [1, -infinity, 0, -infinity, -infinity, 1, -infinity, -infinity, -infinity], "r": [0, 0, -infinity] }
  expect 1.promotions == [-1, -1] and 1.urgent == 1 and Because("n2", Departed) in 1.reasons
}

scenario "a fenced node that is to shut down is fenced again" on Planning {
  run Schedule(
    remote()
      + [
        Meta("r", "#pause", Number(600)),
        Runs("r", "n1"),
        Exited("r", "n1", taskMonitor, 30, exitError),
        FailCount("r", "n1", 1),
        NodeAttribute("r", "#fenced", Number(1)),
        shutdown("r")
      ]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "r", "n1")], [OnNode(Fence, "r"), Do(Start, "a", "n1")]])
  expect 1.scores == { "a": [0, 0, 10], "r": [-infinity, -infinity, -infinity] } and Because("r", NoNode) in 1.reasons
}

scenario "without fencing, the history of a disconnected node is discarded" on Planning {
  run Schedule(remote() + [withoutFencing(), Runs("a", "r"), FailCount("a", "r", infinity)]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Start, "r", "n1"), Do(Monitor, "a", "r"), Do(Start, "a", "r")],
        [Do(Start, "r", "n1"), Every(30, "r", "n1")],
        [Do(Start, "r", "n1"), Do(Start, "a", "r")]
      ]
    )
  expect 1.scores == { "a": [0, 0, 10], "r": [0, 0, -infinity] }
}

scenario "an unreachable executor does not fail an unmanaged connection" on Planning {
  run Schedule(remote() + [Runs("r", "n1"), unmanaged("r"), Ended("a", "r", taskStart, 0, statusNotConnected)]) at 1
  expect 1.plan == chains([[OnNode(MaintenanceUpdate, "")]])
  expect 1.scores == { "a": [0, 0, infinity], "r": [infinity, 0, 0] }
}
