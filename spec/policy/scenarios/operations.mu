/// Probes, recurring monitors and changed definitions.

use policy/models/plans: Planning, Schedule, chains
use policy/ocf: exitDegradedPromoted, exitError, exitNotRunning, exitOk, statusPending, taskMonitor, taskStart, taskStop
use policy/scenarios/setups: cloned, disabled, grouped, pair, roleMonitors, shutdown, single, stateful, unmanaged
use policy/scores: infinity
use policy/state: stopped, unknown

scenario "a resource is probed on every node before it starts" on Planning {
  run Schedule([Primitives(["a"]), Monitored("a", 10, unknown), NothingProbed]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "a", "n1"), Do(Start, "a", "n1"), Every(10, "a", "n1")],
        [Do(Monitor, "a", "n2"), Do(Start, "a", "n1")]
      ]
    )
}

scenario "enable-startup-probes=false omits the probes" on Planning {
  run Schedule([Primitives(["a"]), NothingProbed, Property("enable-startup-probes", No)]) at 1
  expect 1.plan == chains([[Do(Start, "a", "n1")]])
}

scenario "resource-discovery limits the probes" on Planning {
  run Schedule(
    [
      Primitives(["a", "b"]),
      NothingProbed,
      Discovers("a", "n1", "never"),
      Discovers("b", "n2", "exclusive"),
      Discovers("b", "n2", "never")
    ]
  ) at 1
  expect 1.plan
    == chains([[Do(Monitor, "a", "n2"), Do(Start, "a", "n1")], [Do(Monitor, "b", "n2"), Do(Start, "b", "n2")]])
  expect 1.scores == { "b": [-infinity, 0] }
}

scenario "exclusive discovery confines a clone" on Planning {
  run Schedule([CloneOf("c", "a"), NothingProbed, Discovers("c", "n2", "exclusive")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "a", "n2"), Pseudo(Start, "c"), Do(Start, "a", "n2"), Pseudo(Running, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores == { "a": [-infinity, 0, -infinity, -infinity] } and 1.urgent == 1
}

scenario "a resource that a probe finds active stays there" on Planning {
  run Schedule([Primitives(["a"]), Monitored("a", 10, unknown), Exited("a", "n2", taskMonitor, 0, exitOk)]) at 1
  expect 1.plan == chains([[Every(10, "a", "n2")]])
}

scenario "probes find the roles of instances" on Planning {
  run Schedule(
    stateful()
      + roleMonitors()
      + [Exited("p", "n1", taskMonitor, 0, exitDegradedPromoted), Exited("p", "n2", taskMonitor, 0, exitOk)]
  ) at 1
  expect 1.plan == chains([[Every(10, "p", "n1")], [Every(20, "p", "n2")]])
  expect 1.scores == { "p": [11, 0, -infinity, 6] } and 1.promotions == [10, 5]
}

scenario "a dependent stops only after the probe of its primary" on Planning {
  run Schedule([Primitives(["a", "b"]), Before("a", "b"), Runs("b", "n1"), Unprobed("a", "n2")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "a", "n2"), Do(Start, "a", "n1"), Do(Start, "b", "n2")],
        [Do(Monitor, "a", "n2"), Do(Stop, "b", "n1"), Do(Start, "b", "n2")]
      ]
    )
}

scenario "a stop waits for the probe of a dependent" on Planning {
  run Schedule(single() + [Primitives(["b"]), Before("a", "b"), disabled("a"), Unprobed("b", "n2")]) at 1
  expect 1.plan == chains([[Do(Monitor, "b", "n2"), Do(Stop, "a", "n1")]])
  expect 1.scores == { "a": [-infinity, -infinity] } and Because("a", NoNode) in 1.reasons
  expect Due("b", "unrunnable", "a", Start) in 1.reasons
}

scenario "a start waits for the probe of an anti-colocated resource on its node" on Planning {
  run Schedule([Primitives(["a", "b"]), With("b", "a", -infinity), NothingProbed]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "a", "n1"), Do(Start, "a", "n1")],
        [Do(Monitor, "b", "n1"), Do(Start, "a", "n1")],
        [Do(Monitor, "a", "n2"), Do(Start, "a", "n1")],
        [Do(Monitor, "b", "n1"), Do(Start, "b", "n2")],
        [Do(Monitor, "a", "n2"), Do(Start, "b", "n2")],
        [Do(Monitor, "b", "n2"), Do(Start, "b", "n2")]
      ]
    )
  expect 1.scores == { "b": [-infinity, 0] }
}

scenario "a group restarts only after the probe of its primary" on Planning {
  run Schedule(grouped() + [Primitives(["d"]), Before("d", "g"), Unprobed("d", "n2")]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "g"), Do(Stop, "b", "n1"), Do(Stop, "a", "n1"), Pseudo(Stopped, "g"), Pseudo(Start, "g")],
        [Pseudo(Stop, "g"), Do(Stop, "a", "n1"), Do(Start, "a", "n1"), Do(Start, "b", "n1"), Pseudo(Running, "g")],
        [Pseudo(Stop, "g"), Pseudo(Stopped, "g")],
        [Do(Monitor, "d", "n2"), Do(Start, "d", "n2"), Pseudo(Start, "g"), Do(Start, "a", "n1"), Pseudo(Running, "g")],
        [Pseudo(Start, "g"), Pseudo(Running, "g")],
        [Do(Monitor, "d", "n2"), Do(Stop, "b", "n1"), Pseudo(Stopped, "g")],
        [Do(Monitor, "d", "n2"), Do(Stop, "a", "n1")],
        [Do(Stop, "b", "n1"), Do(Start, "b", "n1")],
        [Pseudo(Start, "g"), Do(Start, "b", "n1")]
      ]
    )
  expect 1.scores == { "b": [0, -infinity] } and Due("a", "required", "d", Start) in 1.reasons
}

scenario "an interleaved instance restarts only after the probe on its node" on Planning {
  run Schedule(
    cloned() + [CloneOf("k", "b"), Runs("b", "n1"), Meta("c", "interleave", Yes), Before("k", "c"), Unprobed("b", "n2")]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "b", "n2"), Pseudo(Start, "k"), Do(Start, "b", "n2"), Pseudo(Running, "k"), Pseudo(Start, "c")],
        [Do(Start, "b", "n2"), Do(Start, "a", "n2"), Pseudo(Running, "c")],
        [Do(Monitor, "b", "n2"), Do(Stop, "a", "n2"), Pseudo(Stopped, "c"), Pseudo(Start, "c"), Do(Start, "a", "n2")],
        [Pseudo(Stop, "c"), Do(Stop, "a", "n2"), Do(Start, "a", "n2")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")],
        [Pseudo(Start, "k"), Pseudo(Running, "k")]
      ]
    )
  expect 1.scores == { "a": [1, 0, -infinity, 1], "b": [1, 0, -infinity, 0] } and 1.urgent == 3
  expect Due("a", "required", "b", Start) in 1.reasons
}

scenario "a joining node that cannot be probed blocks a start" on Planning {
  run Schedule([Primitives(["a", "b"]), Unprobed("a", "n2"), NodeStatus("n2", 1, 1, "pending", "member")]) at 1
  expect 1.plan == chains([[Do(Start, "b", "n1")]])
}

scenario "a joining node that cannot be probed blocks further instances" on Planning {
  run Schedule(
    [CloneOf("c", "a"), ThirdNode, Runs("a", "n1"), Unprobed("a", "n3"), NodeStatus("n3", 1, 1, "pending", "member")]
  ) at 1
  expect 1.plan == chains([[Pseudo(Start, "c"), Pseudo(Running, "c")]])
  expect 1.scores == { "a": [1, 0, -infinity, -infinity, 0, -infinity, -infinity, -infinity, -infinity] }
  expect 1.urgent == 1 and Due("a", "unrunnable", "a", Monitor) in 1.reasons
}

scenario "a shutdown does not wait for the probes of another node" on Planning {
  run Schedule(single() + [Unprobed("a", "n2"), shutdown("n1")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "a", "n2"), Do(Start, "a", "n2"), Every(10, "a", "n2")],
        [Do(Stop, "a", "n1"), Do(Start, "a", "n2")],
        [Do(Stop, "a", "n1"), OnNode(Shutdown, "n1")]
      ]
    )
}

scenario "a monitor for the stopped role changes nodes with its resource" on Planning {
  run Schedule(
    single() + [Monitored("a", 20, stopped), Exited("a", "n2", taskMonitor, 20, exitNotRunning), Prefers("a", "n2", 10)]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "a", "n1"), Do(Start, "a", "n2"), Every(10, "a", "n2")],
        [Do(Stop, "a", "n1"), Every(20, "a", "n1")],
        [Cancels(20, "a", "n2"), Do(Start, "a", "n2")]
      ]
    )
  expect 1.scores == { "a": [0, 10] }
}

scenario "a monitor for the stopped role follows the probe" on Planning {
  run Schedule([Primitives(["a"]), ThirdNode, NodeOff("n3"), Monitored("a", 20, stopped), NothingProbed]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "a", "n2"), Every(20, "a", "n2")],
        [Do(Monitor, "a", "n1"), Do(Start, "a", "n1")],
        [Do(Monitor, "a", "n2"), Do(Start, "a", "n1")]
      ]
    )
}

scenario "an unmanaged resource is probed and monitored" on Planning {
  run Schedule(
    [
      Primitives(["a"]),
      unmanaged("a"),
      Monitored("a", 10, unknown),
      Monitored("a", 20, stopped),
      Exited("a", "n1", taskStart, 0, exitOk),
      Unprobed("a", "n2")
    ]
  ) at 1
  expect 1.plan == chains([[Every(20, "a", "n2")], [Every(10, "a", "n1")], [Do(Monitor, "a", "n2")]])
  expect 1.scores == { "a": [infinity, 0] }
}

scenario "a monitor that is no longer configured is cancelled" on Planning {
  run Schedule(single() + [Exited("a", "n1", taskMonitor, 20, exitOk), FailCount("a", "n1", 1)]) at 1
  expect 1.plan == chains([[Do(ClearFailures, "a", "n1")], [Cancels(20, "a", "n1")]])
}

scenario "an orphan is stopped, and its history and fail count are cleared" on Planning {
  run Schedule([Primitives(["b"]), Runs("a", "n1"), FailCount("a", "n1", 1)]) at 1
  expect 1.plan
    == chains([[Do(Start, "b", "n1")], [Do(ClearFailures, "a", "n1"), Do(Stop, "a", "n1"), Do(Delete, "a", "n1")]])
  expect Because("a", NoNode) in 1.reasons
}

scenario "orphans and their monitors may be left alone" on Planning {
  run Schedule(
    single()
      + [
        Runs("b", "n1"),
        Exited("a", "n1", taskMonitor, 20, exitOk),
        Property("stop-orphan-resources", No),
        Property("stop-orphan-actions", No)
      ]
  ) at 1
  expect 1.plan == {}
}

scenario "a changed parameter restarts the resource and its dependent" on Planning {
  run Schedule(pair() + [Before("a", "b"), Changed("a", 0, Restarting), FailCount("a", "n1", 1)]) at 1
  expect 1.plan
    == chains(
      [
        [Do(ClearFailures, "a", "n1")],
        [Do(Stop, "b", "n1"), Do(Stop, "a", "n1"), Do(Start, "a", "n1"), Do(Start, "b", "n1")],
        [Do(Stop, "b", "n1"), Do(Start, "b", "n1")]
      ]
    )
  expect 1.scores == { "a": [1, 0], "b": [1, 0] } and Because("a", DefinitionChanged) in 1.reasons
  expect Due("b", "required", "a", Start) in 1.reasons
}

scenario "a reloadable parameter reloads the resource after its probes" on Planning {
  run Schedule(single() + [Changed("a", 0, Reloadable), Unprobed("a", "n2")]) at 1
  expect 1.plan == chains([[Do(Monitor, "a", "n2"), Do(Reload, "a", "n1"), Every(10, "a", "n1")]])
}

scenario "a move replaces a reload" on Planning {
  run Schedule(single() + [Changed("a", 0, Reloadable), Prefers("a", "n2", 10)]) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n2"), Every(10, "a", "n2")]])
  expect 1.scores == { "a": [0, 10] }
}

scenario "an unmanaged resource is not reloaded" on Planning {
  run Schedule(single() + [Changed("a", 0, Reloadable), unmanaged("a")]) at 1
  expect 1.plan == {}
  expect 1.scores == { "a": [infinity, 0] }
}

scenario "a changed monitor is rescheduled" on Planning {
  run Schedule(single() + [Changed("a", 10, Restarting)]) at 1
  expect 1.plan == chains([[Every(10, "a", "n1")]])
}

scenario "a changed parameter clears a failed start" on Planning {
  run Schedule(
    [
      Primitives(["a"]),
      Exited("a", "n1", taskStart, 0, exitError),
      Exited("a", "n1", taskStop, 0, exitOk),
      FailCount("a", "n1", infinity),
      Changed("a", 0, Restarting)
    ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "a", "n1")], [Do(ClearFailures, "a", "n1")]])
}

scenario "a changed agent restarts the resource with a new history" on Planning {
  run Schedule(single() + [AgentChanged("a")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "a", "n1"), Do(Delete, "a", "n2"), Do(Start, "a", "n1"), Every(10, "a", "n1")],
        [Do(Stop, "a", "n1"), Do(Delete, "a", "n1"), Do(Start, "a", "n1")],
        [Do(Stop, "a", "n1"), Do(Start, "a", "n1")]
      ]
    )
}

scenario "a changed agent restarts an instance" on Planning {
  run Schedule([CloneOf("c", "a"), Runs("a", "n1"), NodeOff("n2"), AgentChanged("a")]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "c"), Do(Stop, "a", "n1"), Pseudo(Stopped, "c"), Pseudo(Start, "c"), Do(Start, "a", "n1")],
        [Do(Stop, "a", "n1"), Do(Delete, "a", "n1"), Do(Start, "a", "n1"), Pseudo(Running, "c")],
        [Do(Stop, "a", "n1"), Do(Start, "a", "n1")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores == { "a": [1, -infinity, -infinity, -infinity] } and 1.urgent == 2
}

scenario "a changed parameter restarts and promotes a promoted instance" on Planning {
  run Schedule(stateful() + [Leads("p", "n1"), NodeOff("n2"), Changed("p", 0, Restarting)]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Demote, "m"), Do(Demote, "p", "n1"), Do(Stop, "p", "n1"), Pseudo(Stopped, "m"), Pseudo(Start, "m")],
        [Do(Demote, "p", "n1"), Pseudo(Demoted, "m"), Pseudo(Stop, "m"), Do(Stop, "p", "n1"), Do(Start, "p", "n1")],
        [Do(Demote, "p", "n1"), Do(Promote, "p", "n1"), Pseudo(Promoted, "m")],
        [Pseudo(Demote, "m"), Pseudo(Demoted, "m"), Pseudo(Start, "m"), Do(Start, "p", "n1"), Pseudo(Running, "m")],
        [Do(Start, "p", "n1"), Do(Promote, "p", "n1")],
        [Pseudo(Demoted, "m"), Pseudo(Promote, "m"), Do(Promote, "p", "n1")],
        [Pseudo(Stop, "m"), Pseudo(Stopped, "m"), Pseudo(Promote, "m")],
        [Pseudo(Start, "m"), Pseudo(Running, "m"), Pseudo(Promote, "m")]
      ]
    )
  expect 1.scores == { "p": [11, -infinity, -infinity, -infinity] } and 1.promotions == [10] and 1.urgent == 4
  expect Because("p", DefinitionChanged) in 1.reasons
}

scenario "a pending start with a reloadable change is restarted" on Planning {
  run Schedule([Primitives(["a"]), Ended("a", "n1", taskStart, 0, statusPending), Changed("a", 0, Reloadable)]) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n1")]])
}

scenario "a monitor for the stopped role does not run on a lost node" on Planning {
  run Schedule([Primitives(["a"]), Monitored("a", 20, stopped), Runs("a", "n2"), NodeLost("n2")]) at 1
  expect 1.plan
    == chains(
      [[OnNode(Fence, "n2"), Pseudo(Stop, "a"), Do(Start, "a", "n1")], [OnNode(Fence, "n2"), Do(Start, "a", "n1")]]
    )
  expect Because("n2", Departed) in 1.reasons
}

scenario "an unmanaged resource that is active twice is only monitored" on Planning {
  run Schedule(single() + [Runs("a", "n2"), Monitored("a", 20, stopped), unmanaged("a")]) at 1
  expect 1.plan == {}
  expect 1.scores == { "a": [infinity, infinity] }
}
