/// Guest nodes, and resources inside containers.

use policy/models/plans: Planning, Schedule, chains
use policy/ocf: exitError, exitOk, taskMonitor, taskStop
use policy/state: unknown
use policy/scenarios/setups: disabled, fails, guest, pair, standby
use policy/scores: infinity

scenario "a guest starts after its container" on Planning {
  run Schedule(guest() + [Monitored("a", 10, unknown), NothingProbed]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "vm", "n1"), Do(Start, "vm", "n1"), Do(Start, "v", "n1"), Do(Start, "a", "v")],
        [Do(Monitor, "vm", "n2"), Do(Start, "vm", "n1"), Do(Start, "a", "v"), Every(10, "a", "v")],
        [Do(Monitor, "vm", "n1"), Do(Start, "a", "v")],
        [Do(Monitor, "a", "n1"), Do(Start, "a", "v")],
        [Do(Monitor, "vm", "n2"), Do(Start, "a", "v")],
        [Do(Monitor, "a", "n2"), Do(Start, "a", "v")],
        [Do(Monitor, "v", "n1"), Do(Start, "v", "n1"), Every(10, "a", "v")],
        [Do(Monitor, "v", "n2"), Do(Start, "v", "n1"), Every(30, "v", "n1")]
      ]
    )
  expect 1.scores == { "a": [0, 0, 10], "v": [0, -infinity, -infinity], "vm": [0, 0, -infinity] }
}

scenario "a running guest is probed" on Planning {
  run Schedule(guest() + [Runs("vm", "n1"), Runs("v", "n1"), Unprobed("a", "v"), Unprobed("vm", "v")]) at 1
  expect 1.plan == chains([[Do(Monitor, "a", "v"), Do(Start, "a", "v")]])
  expect 1.scores == { "a": [0, 0, 10], "v": [0, -infinity, -infinity], "vm": [0, 0, -infinity] }
}

scenario "a guest stops before its container" on Planning {
  run Schedule(
    guest() + [Runs("vm", "n1"), Runs("v", "n1"), Runs("a", "v"), disabled("vm"), Primitives(["b"]), Unprobed("b", "v")]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "a", "v"), Do(Stop, "v", "n1"), Do(Stop, "vm", "n1"), Do(Start, "b", "n2")],
        [Do(Stop, "a", "v"), Do(Start, "a", "n1")]
      ]
    )
  expect 1.scores
    == { "a": [0, 0, 10], "v": [-infinity, -infinity, -infinity], "vm": [-infinity, -infinity, -infinity] }
  expect Because("vm", NoNode) in 1.reasons and Because("v", NoNode) in 1.reasons
}

scenario "a guest that moves restarts its resources" on Planning {
  run Schedule(
    guest() + [Runs("vm", "n1"), Runs("v", "n1"), Runs("a", "v"), standby("n1"), Primitives(["b"]), Unprobed("b", "v")]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "a", "v"), Do(Stop, "v", "n1"), Do(Stop, "vm", "n1"), Do(Start, "vm", "n2"), Do(Start, "v", "n2")],
        [Do(Start, "vm", "n2"), Do(Start, "a", "v")],
        [Do(Stop, "a", "v"), Do(Start, "a", "v")],
        [Do(Stop, "vm", "n1"), Do(Start, "b", "v")],
        [Do(Start, "vm", "n2"), Do(Start, "b", "v")],
        [Do(Stop, "v", "n1"), Do(Start, "v", "n2"), Do(Start, "a", "v")],
        [Do(Start, "v", "n2"), Do(Start, "b", "v")],
        [Do(Start, "v", "n2"), Every(30, "v", "n2")]
      ]
    )
  expect 1.scores == { "a": [0, 0, 10], "v": [-infinity, 0, -infinity], "vm": [-infinity, 0, -infinity] }
  expect Due("a", "required", "vm", Start) in 1.reasons
}

scenario "the stop of a failed container fences its guest" on Planning {
  run Schedule(guest() + [Runs("vm", "n1"), Runs("v", "n1"), Runs("a", "v"), fails("vm", "n1")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "v", "n1"), Do(Stop, "vm", "n1"), OnNode(Fence, "v"), Do(Start, "vm", "n1"), Do(Start, "v", "n1")],
        [Do(Stop, "vm", "n1"), Do(Start, "vm", "n1"), Do(Start, "a", "v")],
        [OnNode(Fence, "v"), Pseudo(Stop, "a"), Do(Start, "a", "v")],
        [OnNode(Fence, "v"), Do(Start, "v", "n1"), Do(Start, "a", "v")],
        [OnNode(Fence, "v"), Do(Start, "a", "v")],
        [Do(Stop, "v", "n1"), Do(Start, "v", "n1"), Every(30, "v", "n1")]
      ]
    )
  expect 1.scores == { "a": [0, 0, 10], "v": [0, -infinity, -infinity], "vm": [0, 0, -infinity] }
  expect Because("v", GuestUnclean) in 1.reasons and Due("v", "required", "vm", Start) in 1.reasons
}

scenario "a failed connection restarts its container" on Planning {
  run Schedule(
    guest()
      + [
        Runs("vm", "n1"),
        Runs("v", "n1"),
        Runs("a", "v"),
        Exited("v", "n1", taskMonitor, 30, exitError),
        FailCount("v", "n1", 1),
        Meta("vm", "migration-threshold", Number(1))
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "v", "n1"), Do(Stop, "vm", "n1"), OnNode(Fence, "v"), Do(Start, "vm", "n2"), Do(Start, "v", "n2")],
        [Do(Stop, "vm", "n1"), Do(Start, "vm", "n2"), Do(Start, "a", "v")],
        [OnNode(Fence, "v"), Pseudo(Stop, "a"), Do(Start, "a", "v")],
        [OnNode(Fence, "v"), Do(Start, "v", "n2"), Do(Start, "a", "v")],
        [OnNode(Fence, "v"), Do(Start, "a", "v")],
        [Do(Stop, "v", "n1"), Do(Start, "v", "n2"), Every(30, "v", "n2")]
      ]
    )
  expect 1.scores == { "a": [0, 0, 10], "v": [-infinity, 0, -infinity], "vm": [-infinity, 0, -infinity] }
  expect Because("v", GuestUnclean) in 1.reasons
}

scenario "a failed stop on a guest stops its container" on Planning {
  run Schedule(
    guest() + [Runs("vm", "n1"), Runs("v", "n1"), Exited("a", "v", taskStop, 0, exitError), disabled("vm")]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "v", "n1"), Do(Stop, "vm", "n1"), OnNode(Fence, "v"), Pseudo(Stop, "a"), Do(Start, "a", "n1")],
        [OnNode(Fence, "v"), Do(Start, "a", "n1")]
      ]
    )
  expect 1.scores
    == { "a": [0, 0, -infinity], "v": [-infinity, -infinity, -infinity], "vm": [-infinity, -infinity, -infinity] }
  expect Because("v", GuestUnclean) in 1.reasons and Because("vm", NoNode) in 1.reasons
  expect Because("v", NoNode) in 1.reasons
}

scenario "the fencing of a node fences its guest" on Planning {
  run Schedule(
    guest()
      + [
        Runs("vm", "n2"),
        Runs("v", "n2"),
        Runs("a", "v"),
        NodeLost("n2"),
        Meta("a", "priority", Number(1)),
        Property("priority-fencing-delay", Number(15))
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [DelayedFence("n2", 15), Pseudo(Stop, "vm"), Do(Start, "vm", "n1"), Do(Start, "v", "n1"), Do(Start, "a", "v")],
        [DelayedFence("n2", 15), OnNode(Fence, "v"), Pseudo(Stop, "a"), Do(Start, "a", "v")],
        [DelayedFence("n2", 15), Do(Start, "vm", "n1"), Do(Start, "a", "v")],
        [DelayedFence("n2", 15), Do(Start, "a", "v")],
        [OnNode(Fence, "v"), Do(Start, "v", "n1"), Every(30, "v", "n1")],
        [OnNode(Fence, "v"), Do(Start, "a", "v")],
        [OnNode(Fence, "v"), Do(Start, "vm", "n1")],
        [Pseudo(Stop, "v"), Pseudo(Stop, "vm")],
        [Pseudo(Stop, "v"), Do(Start, "v", "n1")]
      ]
    )
  expect 1.scores == { "a": [0, 0, 10], "v": [0, -infinity, -infinity], "vm": [0, -infinity, -infinity] }
  expect Because("v", GuestUnclean) in 1.reasons and Because("n2", Departed) in 1.reasons
}

scenario "a failed resource restarts the container that it is in" on Planning {
  run Schedule(pair() + [Inside("b", "a"), fails("b", "n1")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "b", "n1"), Do(Stop, "a", "n1"), Do(Start, "a", "n1"), Do(Start, "b", "n1")],
        [Do(Stop, "b", "n1"), Do(Start, "b", "n1")]
      ]
    )
  expect 1.scores == { "a": [2, 0], "b": [1, -infinity] }
}

scenario "a failed stop inside a container restarts the container" on Planning {
  run Schedule(pair() + [Inside("b", "a"), Exited("b", "n1", taskStop, 0, exitError)]) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n1"), Do(Start, "b", "n1")]])
  expect 1.scores == { "a": [1, 0], "b": [0, -infinity] }
}

scenario "a resource inside a guest's container runs on that guest" on Planning {
  run Schedule([GuestNode("v", "vm"), Primitives(["a"]), Inside("a", "vm")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Start, "vm", "n1"), Do(Start, "v", "n1"), Do(Start, "a", "v")],
        [Do(Start, "vm", "n1"), Do(Start, "a", "v")],
        [Do(Start, "v", "n1"), Every(30, "v", "n1")]
      ]
    )
  expect 1.scores == { "a": [-infinity, -infinity, 0], "v": [0, -infinity, -infinity], "vm": [0, 0, -infinity] }
}

scenario "a monitor on a guest is cancelled" on Planning {
  run Schedule(
    guest() + [Runs("vm", "n1"), Runs("v", "n1"), Runs("a", "v"), Exited("a", "v", taskMonitor, 10, exitOk)]
  ) at 1
  expect 1.plan == chains([[Cancels(10, "a", "v")]])
  expect 1.scores == { "a": [0, 0, 10], "v": [0, -infinity, -infinity], "vm": [0, 0, -infinity] }
}

scenario "a guest whose container has stopped is fenced after its connection stops" on Planning {
  run Schedule(guest() + [Runs("v", "n1"), Runs("a", "v")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "v", "n1"), OnNode(Fence, "v"), Do(Start, "vm", "n1"), Do(Start, "v", "n1"), Do(Start, "a", "v")],
        [Do(Start, "vm", "n1"), Do(Start, "a", "v")],
        [OnNode(Fence, "v"), Pseudo(Stop, "a"), Do(Start, "a", "v")],
        [OnNode(Fence, "v"), Do(Start, "v", "n1"), Every(30, "v", "n1")],
        [OnNode(Fence, "v"), Do(Start, "a", "v")],
        [Do(Stop, "v", "n1"), Do(Start, "v", "n1")]
      ]
    )
  expect 1.scores == { "a": [0, 0, 10], "v": [0, -infinity, -infinity], "vm": [0, 0, -infinity] }
  expect Because("v", GuestUnclean) in 1.reasons and Due("v", "required", "vm", Start) in 1.reasons
}

scenario "without quorum, nothing is done on the guest of a lost node" on Planning {
  run Schedule(guest() + [Runs("vm", "n2"), Runs("v", "n2"), Runs("a", "v"), NodeLost("n2"), WithoutQuorum]) at 1
  expect 1.plan == {}
  expect 1.scores == { "a": [0, 0, 10], "v": [0, -infinity, -infinity], "vm": [0, -infinity, -infinity] }
  expect Because("vm", NoQuorum) in 1.reasons and Because("a", NoQuorum) in 1.reasons
  expect Because("v", NoQuorum) in 1.reasons
}
