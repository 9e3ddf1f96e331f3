/// Failed and pending operations, on-fail and fail counts.

use policy/models/plans: Planning, Schedule, chains
use policy/ocf: exitDegraded, exitError, exitFailedPromoted, exitInvalidParameter, exitNoPermission, exitNotConfigured,
  exitNotInstalled, exitNotRunning, exitOk, exitPromoted, exitUnimplemented, statusNoFenceDevice, statusNoSecrets,
  statusNotInstalled, statusPending, statusTimedOut, taskMonitor, taskStart, taskStop
use policy/scenarios/setups: cloned, fails, grouped, pair, shutdown, single, standby, withoutFencing
use policy/scores: infinity
use policy/state: unknown

scenario "a failed monitor restarts the resource in place" on Planning {
  run Schedule(
    single()
      + [
        Exited("a", "n1", taskMonitor, 10, exitNotRunning),
        FailCount("a", "n1", 1),
        Meta("a", "migration-threshold", Number(2))
      ]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n1"), Every(10, "a", "n1")]])
}

scenario "a resource moves at its migration-threshold" on Planning {
  run Schedule(
    single()
      + [
        Exited("a", "n1", taskMonitor, 10, exitError),
        FailCount("a", "n1", 2),
        Meta("a", "migration-threshold", Number(2))
      ]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n2"), Every(10, "a", "n2")]])
  expect 1.scores == { "a": [-infinity, 0] }
}

scenario "a migration-threshold of 0 or less bans no node" on Planning {
  run Schedule(
    pair()
      + [
        FailCount("a", "n1", 1),
        FailCount("b", "n1", 1),
        Meta("a", "migration-threshold", Number(0)),
        Meta("b", "migration-threshold", Number(-1))
      ]
  ) at 1
  expect 1.plan == {}
  expect 1.scores == { "a": [1, 0], "b": [1, 0] }
}

scenario "one instance at its migration-threshold bans the clone" on Planning {
  run Schedule(cloned() + [fails("a", "n1"), FailCount("a", "n1", 1), Meta("a", "migration-threshold", Number(1))]) at 1
  expect 1.plan
    == chains(
      [[Pseudo(Stop, "c"), Do(Stop, "a", "n1"), Pseudo(Stopped, "c")], [Pseudo(Stop, "c"), Pseudo(Stopped, "c")]]
    )
  expect 1.scores == { "a": [-infinity, -infinity, -infinity, 1] } and 1.urgent == 1
  expect Because("a", NoNode) in 1.reasons
}

scenario "an expired failure is cleared, and its monitor rescheduled" on Planning {
  run Schedule(
    [
      Primitives(["a"]),
      Monitored("a", 10, unknown),
      Exited("a", "n1", taskStart, 0, exitOk),
      Exited("a", "n1", taskMonitor, 10, exitError),
      FailCount("a", "n1", 1),
      Meta("a", "migration-threshold", Number(1)),
      Meta("a", "failure-timeout", Number(99))
    ]
  ) at 1
  expect 1.plan == chains([[Every(10, "a", "n1")], [Do(ClearFailures, "a", "n1")]])
}

scenario "a failure counts until failure-timeout has passed" on Planning {
  run Schedule(
    single()
      + [
        Exited("a", "n1", taskMonitor, 10, exitError),
        FailCount("a", "n1", 1),
        Meta("a", "failure-timeout", Number(100))
      ]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n1"), Every(10, "a", "n1")]])
}

scenario "expired failures of starts and probes are forgotten" on Planning {
  run Schedule(
    [
      Primitives(["a", "b", "d", "e"]),
      DefaultIf(Known(true), "failure-timeout", Number(10)),
      Exited("a", "n1", taskStart, 0, exitNotInstalled),
      Exited("b", "n1", taskMonitor, 0, exitNotInstalled),
      Exited("d", "n1", taskStart, 0, exitFailedPromoted),
      Exited("e", "n1", taskStart, 0, exitPromoted)
    ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "a", "n1"), Do(Start, "a", "n1")],
        [Do(Monitor, "b", "n1"), Do(Start, "b", "n2")],
        [Do(Monitor, "d", "n1"), Do(Start, "d", "n1")],
        [Do(Monitor, "e", "n1"), Do(Start, "e", "n2")]
      ]
    )
}

scenario "on-fail=block leaves the resource, and never expires" on Planning {
  run Schedule(
    pair()
      + [
        OnFail("a", taskMonitor, 10, unknown, "block"),
        Exited("a", "n1", taskMonitor, 10, exitError),
        FailCount("a", "n1", 1),
        Meta("a", "failure-timeout", Number(10)),
        standby("n1")
      ]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "b", "n1"), Do(Start, "b", "n2")]])
  expect 1.scores == { "a": [infinity, 0], "b": [1, 0] }
}

scenario "on-fail=ignore does nothing, and on-fail=stop stops" on Planning {
  run Schedule(
    pair()
      + [
        OnFail("a", taskMonitor, 10, unknown, "ignore"),
        OnFail("b", taskMonitor, 10, unknown, "stop"),
        Exited("a", "n1", taskMonitor, 10, exitError),
        Exited("b", "n1", taskMonitor, 10, exitError),
        FailCount("a", "n1", infinity)
      ]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "b", "n1")]])
  expect 1.scores == { "a": [1, 0], "b": [-infinity, -infinity] } and Because("b", NoNode) in 1.reasons
}

scenario "on-fail=standby empties the node" on Planning {
  run Schedule(
    pair() + [OnFail("a", taskMonitor, 10, unknown, "standby"), Exited("a", "n1", taskMonitor, 10, exitError)]
  ) at 1
  expect 1.plan
    == chains(
      [[Do(Stop, "a", "n1"), Do(Start, "a", "n2"), Every(10, "a", "n2")], [Do(Stop, "b", "n1"), Do(Start, "b", "n2")]]
    )
  expect 1.scores == { "a": [1, 0], "b": [1, 0] }
}

scenario "on-fail=fence from op_defaults fences the node" on Planning {
  run Schedule(
    single()
      + [
        DefaultIf(Operation(taskMonitor, Some(10_000)), "on-fail", Word("fence")),
        Exited("a", "n1", taskMonitor, 10, exitError)
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(Fence, "n1"), Pseudo(Stop, "a"), Do(Start, "a", "n2"), Every(10, "a", "n2")],
        [OnNode(Fence, "n1"), Do(Start, "a", "n2")]
      ]
    )
}

scenario "without fencing, on-fail=fence stops" on Planning {
  run Schedule(
    single()
      + [
        withoutFencing(),
        DefaultIf(Known(true), "on-fail", Word("fence")),
        Exited("a", "n1", taskMonitor, 10, exitError)
      ]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1")]])
  expect 1.scores == { "a": [-infinity, -infinity] } and Because("a", NoNode) in 1.reasons
}

scenario "on-fail=migrate bans the node, and on-fail=nothing does not" on Planning {
  run Schedule(
    pair()
      + [
        DefaultIf(Operation(taskStart, None), "on-fail", Word("migrate")),
        DefaultIf(Known(true), "on-fail", Word("nothing")),
        Exited("a", "n1", taskStart, 0, exitError),
        fails("b", "n1")
      ]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n2")]])
  expect 1.scores == { "a": [-infinity, 0], "b": [1, 0] }
}

scenario "the more severe on-fail wins, and outlasts a stop" on Planning {
  run Schedule(
    single()
      + [
        OnFail("a", taskMonitor, 20, unknown, "stop"),
        Exited("a", "n1", taskMonitor, 20, exitError),
        Exited("a", "n1", taskMonitor, 10, exitError),
        Exited("a", "n1", taskStop, 0, exitOk)
      ]
  ) at 1
  expect 1.plan == {}
  expect 1.scores == { "a": [-infinity, -infinity] }
}

scenario "a failure that was recovered needs nothing more" on Planning {
  run Schedule(
    single() + [Exited("a", "n1", taskMonitor, 10, exitError), Exited("a", "n1", taskStop, 0, exitOk), Runs("a", "n1")]
  ) at 1
  expect 1.plan == {}
}

scenario "a monitor that succeeds again, although degraded, needs no recovery" on Planning {
  run Schedule(
    single() + [Exited("a", "n1", taskMonitor, 10, exitError), Exited("a", "n1", taskMonitor, 10, exitDegraded)]
  ) at 1
  expect 1.plan == {}
}

scenario "a failed stop fences the node" on Planning {
  run Schedule(single() + [Exited("a", "n1", taskStop, 0, exitNoPermission)]) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(Fence, "n1"), Pseudo(Stop, "a"), Do(Start, "a", "n2"), Every(10, "a", "n2")],
        [OnNode(Fence, "n1"), Do(Start, "a", "n2")]
      ]
    )
  expect 1.scores == { "a": [-infinity, 0] }
}

scenario "without fencing, a failed stop blocks the resource and the shutdown" on Planning {
  run Schedule(pair() + [withoutFencing(), Exited("a", "n1", taskStop, 0, exitNoPermission), shutdown("n1")]) at 1
  expect 1.plan == chains([[Do(Stop, "b", "n1"), Do(Start, "b", "n2")]])
  expect 1.scores == { "a": [-infinity, 0], "b": [1, 0] }
}

scenario "a failed stop may be ignored or block" on Planning {
  run Schedule(
    pair()
      + [
        OnFail("a", taskStop, 0, unknown, "ignore"),
        OnFail("b", taskStop, 0, unknown, "block"),
        Exited("a", "n1", taskStop, 0, exitError),
        Exited("b", "n1", taskStop, 0, exitError)
      ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "a", "n1")]])
  expect 1.scores == { "b": [-infinity, 0] }
}

scenario "a failed stop may be repeated" on Planning {
  run Schedule(
    single() + [OnFail("a", taskStop, 0, unknown, "restart"), Exited("a", "n1", taskStop, 0, exitError)]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n2"), Every(10, "a", "n2")]])
  expect 1.scores == { "a": [-infinity, 0] }
}

scenario "a hard error bans the node, and a fatal error all nodes" on Planning {
  run Schedule(
    [
      Primitives(["a", "b", "d", "e"]),
      Exited("a", "n1", taskStart, 0, exitInvalidParameter),
      Exited("b", "n1", taskStart, 0, exitUnimplemented),
      Exited("d", "n1", taskStart, 0, exitNotInstalled),
      Exited("e", "n1", taskStart, 0, exitNotConfigured)
    ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "e", "n1")],
        [Do(Stop, "a", "n1"), Do(Start, "a", "n2")],
        [Do(Stop, "b", "n1"), Do(Start, "b", "n2")],
        [Do(Stop, "d", "n1"), Do(Start, "d", "n2")]
      ]
    )
  expect 1.scores == { "a": [-infinity, 0], "b": [-infinity, 0], "d": [-infinity, 0], "e": [-infinity, -infinity] }
  expect Because("e", NoNode) in 1.reasons
}

scenario "a timeout is a soft error, but a missing agent, device or secret is hard" on Planning {
  run Schedule(
    [
      Primitives(["a", "b", "d", "e"]),
      Ended("a", "n1", taskStart, 0, statusTimedOut),
      Ended("b", "n1", taskStart, 0, statusNotInstalled),
      Ended("d", "n1", taskStart, 0, statusNoFenceDevice),
      Ended("e", "n1", taskStart, 0, statusNoSecrets)
    ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "a", "n1"), Do(Start, "a", "n1")],
        [Do(Stop, "b", "n1"), Do(Start, "b", "n2")],
        [Do(Stop, "d", "n1"), Do(Start, "d", "n2")],
        [Do(Stop, "e", "n1"), Do(Start, "e", "n2")]
      ]
    )
  expect 1.scores == { "b": [-infinity, 0], "d": [-infinity, 0], "e": [-infinity, 0] }
}

scenario "a missing agent is not ignored" on Planning {
  run Schedule(
    [
      Primitives(["a"]),
      OnFail("a", taskStart, 0, unknown, "ignore"),
      Ended("a", "n1", taskStart, 0, statusNotInstalled)
    ]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n2")]])
  expect 1.scores == { "a": [-infinity, 0] }
}

scenario "a probe that cannot run bans the node, and one that fails needs a stop" on Planning {
  run Schedule(
    [
      Primitives(["a", "b", "d"]),
      Exited("a", "n1", taskMonitor, 0, exitNotInstalled),
      Exited("b", "n1", taskMonitor, 0, exitInvalidParameter),
      Exited("d", "n1", taskMonitor, 0, exitError)
    ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "a", "n2")], [Do(Start, "b", "n2")], [Do(Stop, "d", "n1"), Do(Start, "d", "n1")]])
  expect 1.scores == { "a": [-infinity, 0], "b": [-infinity, 0] }
}

scenario "an unimplemented monitor is a failure" on Planning {
  run Schedule(single() + [Exited("a", "n1", taskMonitor, 10, exitUnimplemented)]) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n1"), Every(10, "a", "n1")]])
}

scenario "a pending start stays in the graph" on Planning {
  run Schedule(
    [
      Primitives(["a", "b"]),
      Before("a", "b"),
      Monitored("a", 10, unknown),
      Ended("a", "n2", taskStart, 0, statusPending)
    ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "a", "n2"), Every(10, "a", "n2")], [Do(Start, "a", "n2"), Do(Start, "b", "n1")]])
}

scenario "on-fail=demote restarts a resource that is not promoted" on Planning {
  run Schedule(
    pair() + [OnFail("a", taskMonitor, 10, unknown, "demote"), Exited("a", "n1", taskMonitor, 10, exitError)]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n1"), Every(10, "a", "n1")]])
  expect 1.scores == { "a": [1, 0], "b": [1, 0] }
}

scenario "a resource that is active twice restarts, or stops with stop_only" on Planning {
  run Schedule(pair() + [Runs("a", "n2"), Runs("b", "n2"), Meta("b", "multiple-active", Word("stop_only"))]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "b", "n2")],
        [Do(Stop, "b", "n1")],
        [Do(Stop, "a", "n1"), Do(Start, "a", "n1")],
        [Do(Stop, "a", "n2"), Do(Start, "a", "n1")]
      ]
    )
  expect 1.scores == { "b": [-infinity, -infinity] } and Because("b", NoNode) in 1.reasons
}

scenario "multiple-active=stop_unexpected spares one copy" on Planning {
  run Schedule(single() + [Runs("a", "n2"), Meta("a", "multiple-active", Word("stop_unexpected"))]) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n2"), Pseudo(Start, "a"), Every(10, "a", "n1")]])
}

scenario "multiple-active=block blocks a whole group" on Planning {
  run Schedule(grouped() + [Runs("a", "n2"), Meta("g", "multiple-active", Word("block")), standby("n1")]) at 1
  expect 1.plan == {}
  expect 1.scores == { "a": [-infinity, 0], "b": [0, -infinity] }
}

scenario "multiple-active=block blocks a primitive" on Planning {
  run Schedule(pair() + [Runs("a", "n2"), Meta("a", "multiple-active", Word("block")), standby("n1")]) at 1
  expect 1.plan == chains([[Do(Stop, "b", "n1"), Do(Start, "b", "n2")]])
  expect 1.scores == { "b": [1, 0] }
}

scenario "a copy on a lost node does not count if the resource requires only quorum" on Planning {
  run Schedule(single() + [Runs("a", "n2"), Meta("a", "requires", Word("quorum")), NodeLost("n2")]) at 1
  expect 1.plan == chains([[OnNode(Fence, "n2")]])
  expect Because("n2", Departed) in 1.reasons
}

scenario "without fencing, on-fail=fence repeats a failed stop" on Planning {
  run Schedule(
    single() + [withoutFencing(), OnFail("a", taskStop, 0, unknown, "fence"), Exited("a", "n1", taskStop, 0, exitError)]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1")]])
  expect 1.scores == { "a": [-infinity, -infinity] } and Because("a", NoNode) in 1.reasons
}

scenario "a pending start after a failed one is recovered" on Planning {
  run Schedule(
    [Primitives(["a"]), Exited("a", "n1", taskStart, 0, exitError), Ended("a", "n1", taskStart, 0, statusPending)]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n1")]])
}

scenario "a pending probe is repeated" on Planning {
  run Schedule([Primitives(["a"]), Ended("a", "n1", taskMonitor, 0, statusPending)]) at 1
  expect 1.plan == chains([[Do(Monitor, "a", "n1"), Do(Start, "a", "n1")]])
}

scenario "a failed resource with a changed agent keeps its history" on Planning {
  run Schedule(single() + [fails("a", "n1"), AgentChanged("a")]) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n1"), Every(10, "a", "n1")]])
}

scenario "multiple-active=stop_unexpected does not demote the copy that it spares" on Planning {
  run Schedule(
    [Primitives(["a"]), Leads("a", "n1"), Runs("a", "n2"), Meta("a", "multiple-active", Word("stop_unexpected"))]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Demote, "a", "n2"), Do(Stop, "a", "n1"), Do(Start, "a", "n1")],
        [Do(Demote, "a", "n1"), Do(Stop, "a", "n2"), Do(Start, "a", "n1")],
        [Do(Demote, "a", "n1"), Do(Stop, "a", "n1")],
        [Do(Demote, "a", "n2"), Do(Stop, "a", "n2")]
      ]
    )
}
