/// The states of nodes, fencing, unfencing, shutdowns and quorum.

use policy/models/plans: Planning, Schedule, chains
use policy/state: unknown
use policy/scenarios/setups: cloned, fails, leading, pair, shutdown, single, stateful, unmanaged, withoutFencing
use policy/scores: infinity

scenario "a lost node is fenced before its resource starts elsewhere" on Planning {
  run Schedule([Primitives(["a"]), Monitored("a", 10, unknown), Runs("a", "n2"), NodeLost("n2")]) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(Fence, "n2"), Pseudo(Stop, "a"), Do(Start, "a", "n1"), Every(10, "a", "n1")],
        [OnNode(Fence, "n2"), Do(Start, "a", "n1")]
      ]
    )
  expect Because("n2", Departed) in 1.reasons
}

scenario "without fencing, the resource of a lost node starts at once" on Planning {
  run Schedule([Primitives(["a"]), Runs("a", "n2"), NodeLost("n2"), withoutFencing()]) at 1
  expect 1.plan == chains([[Do(Start, "a", "n1")]])
}

scenario "a resource that requires only quorum waits for fencing only if it is unprobed" on Planning {
  run Schedule(
    [
      Primitives(["a", "b"]),
      DefaultIf(Known(true), "requires", Word("quorum")),
      Runs("a", "n2"),
      Unprobed("b", "n2"),
      NodeLost("n2")
    ]
  ) at 1
  expect 1.plan == chains([[Pseudo(Stop, "a"), Do(Start, "a", "n1")], [OnNode(Fence, "n2"), Do(Start, "b", "n1")]])
  expect Because("n2", Departed) in 1.reasons
}

scenario "without a fence device, nothing starts" on Planning {
  run Schedule([Primitives(["a"]), Property("have-watchdog", No), NodeLost("n2")]) at 1
  expect 1.plan == {}
}

scenario "a fence device starts without waiting for fencing" on Planning {
  run Schedule([FenceDevice("f"), Property("have-watchdog", No), Runs("f", "n2"), NodeLost("n2")]) at 1
  expect 1.plan == chains([[OnNode(Fence, "n2")], [Pseudo(Stop, "f"), Do(Start, "f", "n1")]])
  expect Because("n2", Departed) in 1.reasons
}

scenario "nodes are fenced in turn without concurrent-fencing, and the DC last" on Planning {
  run Schedule(
    [
      Primitives(["a"]),
      ThirdNode,
      Property("concurrent-fencing", No),
      NodeAttribute("n1", "terminate", Yes),
      NodeLost("n2"),
      NodeStatus("n3", 1, 0, "down", "member")
    ]
  ) at 1
  expect 1.plan == chains([[OnNode(Fence, "n2"), OnNode(Fence, "n3"), OnNode(Fence, "n1")]])
  expect Because("n3", ControllerDown) in 1.reasons and Because("n2", Departed) in 1.reasons
  expect Because("n1", Requested) in 1.reasons
}

scenario "the DC is fenced after all others" on Planning {
  run Schedule(
    [
      Primitives(["a"]),
      ThirdNode,
      NodeAttribute("n1", "terminate", Number(5)),
      NodeStatus("n2", -1, 0, "down", "down"),
      NodeStatus("n3", 1, 1, "banned", "member")
    ]
  ) at 1
  expect 1.plan == chains([[OnNode(Fence, "n2"), OnNode(Fence, "n1")], [OnNode(Fence, "n3"), OnNode(Fence, "n1")]])
  expect Because("n3", Rejected) in 1.reasons and Because("n2", NeverSeen) in 1.reasons
  expect Because("n1", Requested) in 1.reasons
}

scenario "joining nodes are neither used nor fenced" on Planning {
  run Schedule(
    [
      Primitives(["a", "b"]),
      ThirdNode,
      NodeStatus("n2", 1, 1, "pending", "member"),
      NodeStatus("n3", 1, 0, "down", "down")
    ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "a", "n1")], [Do(Start, "b", "n1")]])
}

scenario "a node is fenced when node-pending-timeout ends" on Planning {
  run Schedule(
    [
      Primitives(["a"]),
      ThirdNode,
      Property("node-pending-timeout", Number(100)),
      NodeStatus("n2", 900, 0, "down", "down"),
      NodeStatus("n3", 901, 0, "down", "down")
    ]
  ) at 1
  expect 1.plan == chains([[OnNode(Fence, "n2"), Do(Start, "a", "n1")]])
  expect Because("n2", JoinTimedOut) in 1.reasons
}

scenario "a node in an unknown state is fenced, but not one that is already down" on Planning {
  run Schedule(
    [
      Primitives(["a"]),
      ThirdNode,
      NodeStatus("n2", 1, 1, "other", "member"),
      NodeOff("n3"),
      NodeAttribute("n3", "terminate", Yes)
    ]
  ) at 1
  expect 1.plan == chains([[OnNode(Fence, "n2"), Do(Start, "a", "n1")]])
  expect Because("n2", UnknownState) in 1.reasons
}

scenario "without fencing, a node without its controller is not used" on Planning {
  run Schedule(
    [
      Primitives(["a", "b"]),
      ThirdNode,
      withoutFencing(),
      NodeStatus("n2", 1, 0, "down", "member"),
      NodeStatus("n3", 1, 0, "down", "down")
    ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "a", "n1")], [Do(Start, "b", "n1")]])
}

scenario "a node that has left with an active resource is fenced" on Planning {
  run Schedule([Primitives(["a"]), Runs("a", "n2"), NodeStatus("n2", 0, 0, "down", "down")]) at 1
  expect 1.plan
    == chains(
      [[OnNode(Fence, "n2"), Pseudo(Stop, "a"), Do(Start, "a", "n1")], [OnNode(Fence, "n2"), Do(Start, "a", "n1")]]
    )
}

scenario "priority-fencing-delay protects the node with the promoted instance" on Planning {
  run Schedule(
    stateful()
      + [
        Meta("m", "priority", Number(1)),
        Property("priority-fencing-delay", Number(15)),
        Runs("p", "n1"),
        Leads("p", "n2"),
        NodeLost("n2")
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [DelayedFence("n2", 15), Pseudo(Demote, "p"), Pseudo(Demoted, "m"), Pseudo(Stop, "m"), Pseudo(Stop, "p")],
        [DelayedFence("n2", 15), Pseudo(Stop, "p"), Pseudo(Stopped, "m"), Pseudo(Promote, "m")],
        [DelayedFence("n2", 15), Do(Promote, "p", "n1"), Pseudo(Promoted, "m")],
        [Pseudo(Demote, "m"), Pseudo(Demoted, "m"), Pseudo(Promote, "m"), Do(Promote, "p", "n1")],
        [Pseudo(Demote, "m"), Pseudo(Demote, "p"), Pseudo(Stop, "p")],
        [DelayedFence("n2", 15), Pseudo(Stop, "m"), Pseudo(Stopped, "m")]
      ]
    )
  expect 1.scores == { "p": [11, -infinity, -infinity, -infinity] } and 1.promotions == [10] and 1.urgent == 3
  expect Because("n2", Departed) in 1.reasons and Because("p", NoNode) in 1.reasons
}

scenario "priority-fencing-delay does not apply between equals" on Planning {
  run Schedule(
    cloned() + [Meta("c", "priority", Number(1)), Property("priority-fencing-delay", Number(15)), NodeLost("n2")]
  ) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(Fence, "n2"), Pseudo(Stop, "c"), Pseudo(Stop, "a"), Pseudo(Stopped, "c")],
        [OnNode(Fence, "n2"), Pseudo(Stop, "a")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")]
      ]
    )
  expect 1.scores == { "a": [1, -infinity, -infinity, -infinity] } and 1.urgent == 1
  expect Because("n2", Departed) in 1.reasons and Because("a", NoNode) in 1.reasons
}

scenario "priority-fencing-delay does not apply to a majority" on Planning {
  run Schedule(
    [
      Primitives(["a"]),
      ThirdNode,
      Meta("a", "priority", Number(1)),
      Property("priority-fencing-delay", Number(15)),
      Runs("a", "n2"),
      NodeLost("n2")
    ]
  ) at 1
  expect 1.plan
    == chains(
      [[OnNode(Fence, "n2"), Pseudo(Stop, "a"), Do(Start, "a", "n1")], [OnNode(Fence, "n2"), Do(Start, "a", "n1")]]
    )
  expect Because("n2", Departed) in 1.reasons
}

scenario "a node shuts down after its managed resources have stopped, and the DC last" on Planning {
  run Schedule(pair() + [unmanaged("b"), shutdown("n1"), shutdown("n2")]) at 1
  expect 1.plan
    == chains([[Do(Stop, "a", "n1"), OnNode(Shutdown, "n1")], [OnNode(Shutdown, "n2"), OnNode(Shutdown, "n1")]])
  expect 1.scores == { "a": [1, 0], "b": [infinity, 0] } and Because("a", NoNode) in 1.reasons
}

scenario "shutdown-lock keeps a resource from moving, except a fence device" on Planning {
  run Schedule(single() + [FenceDevice("f"), Runs("f", "n1"), Property("shutdown-lock", Yes), shutdown("n1")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "f", "n1"), Do(Start, "f", "n2")],
        [Do(Stop, "a", "n1"), OnNode(Shutdown, "n1")],
        [Do(Stop, "f", "n1"), OnNode(Shutdown, "n1")]
      ]
    )
  expect 1.scores == { "a": [0, -infinity] } and Because("a", NoNode) in 1.reasons
}

scenario "a shutdown lock ends after its limit" on Planning {
  run Schedule(
    [
      Primitives(["a", "b", "d"]),
      Property("shutdown-lock", Yes),
      Property("shutdown-lock-limit", Number(100)),
      NodeStatus("n2", 0, 0, "down", "down"),
      Meta("a", "#locked-to", Word("n2")),
      Meta("a", "#locked-since", Number(900)),
      Meta("b", "#locked-to", Word("n2")),
      Meta("b", "#locked-since", Number(899))
    ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "b", "n1")], [Do(ClearHistory, "b", "n2")], [Do(Start, "d", "n1")]])
  expect 1.scores == { "a": [-infinity, 0] }
}

scenario "without quorum, only a resource that requires nothing stays" on Planning {
  run Schedule(pair() + [Meta("b", "requires", Word("nothing")), WithoutQuorum, NodeLost("n2")]) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1")]])
  expect 1.scores == { "a": [1, 0], "b": [1, 0] } and Because("a", NoQuorum) in 1.reasons
}

scenario "no-quorum-policy=freeze recovers, but neither starts nor promotes" on Planning {
  run Schedule(
    single()
      + stateful()
      + [
        Primitives(["b"]),
        Runs("p", "n1"),
        fails("a", "n1"),
        WithoutQuorum,
        Property("no-quorum-policy", Word("freeze"))
      ]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n1"), Every(10, "a", "n1")]])
  expect 1.scores == { "p": [11, 5, -infinity, 5] } and 1.promotions == [10, 5]
  expect Because("p", QuorumFrozen) in 1.reasons and Because("b", QuorumFrozen) in 1.reasons
}

scenario "no-quorum-policy=demote demotes, and stops other resources" on Planning {
  run Schedule(single() + leading() + [WithoutQuorum, Property("no-quorum-policy", Word("demote"))]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "a", "n1")],
        [Pseudo(Demote, "m"), Do(Demote, "p", "n1"), Pseudo(Demoted, "m")],
        [Pseudo(Demote, "m"), Pseudo(Demoted, "m")]
      ]
    )
  expect 1.scores == { "p": [11, 0, -infinity, 6] } and 1.promotions == [10, 5] and 1.urgent == 1
  expect Because("a", NoQuorum) in 1.reasons
}

scenario "no-quorum-policy=ignore fences and starts" on Planning {
  run Schedule([Primitives(["a"]), NodeLost("n2"), WithoutQuorum, Property("no-quorum-policy", Word("ignore"))]) at 1
  expect 1.plan == chains([[OnNode(Fence, "n2"), Do(Start, "a", "n1")]])
  expect Because("n2", Departed) in 1.reasons
}

scenario "no-quorum-policy=ignore starts without fencing too" on Planning {
  run Schedule([Primitives(["a"]), withoutFencing(), WithoutQuorum, Property("no-quorum-policy", Word("ignore"))]) at 1
  expect 1.plan == chains([[Do(Start, "a", "n1")]])
}

scenario "no-quorum-policy=fence fences the partition" on Planning {
  run Schedule(single() + [WithoutQuorum, Property("no-quorum-policy", Word("fence"))]) at 1
  expect 1.plan == chains([[OnNode(Fence, "n2"), OnNode(Fence, "n1"), Pseudo(Stop, "a")]])
  expect Because("n2", Inquorate) in 1.reasons and Because("n1", Inquorate) in 1.reasons
  expect Because("a", NoNode) in 1.reasons
}

scenario "maintenance-mode cancels monitors, and fences no node" on Planning {
  run Schedule(single() + [Property("maintenance-mode", Yes), NodeLost("n2")]) at 1
  expect 1.plan == chains([[Cancels(10, "a", "n1")]])
  expect 1.scores == { "a": [infinity, 0] }
}

scenario "a node in maintenance keeps its resource, and gets no other" on Planning {
  run Schedule(
    single()
      + [Primitives(["b"]), NodeAttribute("n1", "maintenance", Yes), Prefers("a", "n2", 10), Prefers("b", "n1", 10)]
  ) at 1
  expect 1.plan == chains([[Cancels(10, "a", "n1")], [Do(Start, "b", "n2")]])
  expect 1.scores == { "a": [infinity, 10], "b": [10, 0] }
}

scenario "stop-all-resources spares an unmanaged resource" on Planning {
  run Schedule(pair() + [unmanaged("b"), Property("stop-all-resources", Yes)]) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1")]])
  expect 1.scores == { "a": [1, 0], "b": [infinity, 0] } and Because("a", NoNode) in 1.reasons
}

scenario "a node is unfenced before probes and starts" on Planning {
  run Schedule([FenceDevice("f"), Meta("f", "provides", Word("unfencing")), Primitives(["a"]), NothingProbed]) at 1
  expect 1.plan
    == chains(
      [
        [Unfence("n1"), Do(Monitor, "f", "n1"), Do(Start, "f", "n1")],
        [Unfence("n1"), Do(Monitor, "a", "n1"), Do(Start, "a", "n2")],
        [Unfence("n1"), Do(Start, "f", "n1")],
        [Unfence("n2"), Do(Monitor, "f", "n2"), Do(Start, "f", "n1")],
        [Unfence("n2"), Do(Monitor, "a", "n2"), Do(Start, "a", "n2")],
        [Unfence("n2"), Do(Start, "a", "n2")]
      ]
    )
}

scenario "unfencing restarts the resources that require it" on Planning {
  run Schedule(
    pair()
      + [
        FenceDevice("f"),
        Meta("f", "provides", Word("unfencing")),
        Meta("b", "requires", Word("fencing")),
        NodeAttribute("n2", "#node-unfenced", Number(1))
      ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Start, "f", "n2")],
        [Do(Stop, "a", "n1"), Unfence("n1"), Do(Start, "a", "n1")],
        [Do(Stop, "a", "n1"), Do(Start, "a", "n1")]
      ]
    )
  expect 1.scores == { "a": [1, 0], "b": [1, 0] }
}

scenario "a changed fence device unfences its node again" on Planning {
  run Schedule(
    [
      FenceDevice("f"),
      Meta("f", "provides", Word("unfencing")),
      Runs("f", "n1"),
      NodeAttribute("n1", "#node-unfenced", Number(1)),
      Changed("f", 0, Restarting)
    ]
  ) at 1
  expect 1.plan == chains([[Unfence("n1"), Do(Start, "f", "n1")], [Do(Stop, "f", "n1"), Do(Start, "f", "n1")]])
  expect Because("f", DefinitionChanged) in 1.reasons
}

scenario "a changed fence device restarts" on Planning {
  run Schedule([FenceDevice("f"), Runs("f", "n1"), Changed("f", 0, Restarting)]) at 1
  expect 1.plan == chains([[Do(Stop, "f", "n1"), Do(Start, "f", "n1")]])
  expect Because("f", DefinitionChanged) in 1.reasons
}

scenario "a node without a status is fenced at startup" on Planning {
  run Schedule([Primitives(["a"]), NoNodeStatus("n2")]) at 1
  expect 1.plan == chains([[OnNode(Fence, "n2"), Do(Start, "a", "n1")]])
  expect Because("n2", Unclean) in 1.reasons
}

scenario "startup-fencing=false spares a node without a status" on Planning {
  run Schedule([Primitives(["a"]), NoNodeStatus("n2"), Property("startup-fencing", No)]) at 1
  expect 1.plan == chains([[Do(Start, "a", "n1")]])
}

scenario "without fencing, shutdown-lock keeps a lost node's resource from starting" on Planning {
  run Schedule(
    [Primitives(["a"]), Runs("a", "n2"), NodeLost("n2"), withoutFencing(), Property("shutdown-lock", Yes)]
  ) at 1
  expect 1.plan == {}
}

scenario "a connection needs no unfencing" on Planning {
  run Schedule([RemoteNode("r"), DefaultIf(Known(true), "provides", Word("unfencing"))]) at 1
  expect 1.plan == chains([[Do(Start, "r", "n1"), Every(30, "r", "n1")]])
  expect 1.scores == { "r": [0, 0, -infinity] }
}
