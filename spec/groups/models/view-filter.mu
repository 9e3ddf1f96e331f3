/// The virtual-synchrony filter over an abstract membership that splits, merges and loses nodes. Each exchange completes in one step.
/// groups/models/view-filter-delayed interleaves exchanges with faults.
///
/// The models check the monitors of groups/properties, the invariant `someoneStays` and the liveness property `together`.

use totem/types: Ring, GroupMessage, ViewId
use groups/view-filter: ViewFilter
use groups/view-filter-messages: FilterSend, FilterDeliver, FilterTransitional, RingInstalled, Quorum, ToGroup,
  LeaveGroup, RejoinWithState, Gone, Restarted, NameWinner, Published
use groups/properties: Synchrony, Lineages, StampOrder, SameVerdict, Outstanding

// ---------------------------------------------------------------- rings over views

/// The payloads of the abstract membership: each node's previous ring, and the filters' own messages.
type Greeting = { ring: Ring?, highest: int }
type Wire =
  | Hello(ring: Ring?, highest: int)
  | Group(message: GroupMessage)
  | Further(group: text, message: GroupMessage)

signal Installed(ring: Ring, members: set<Node>)
signal Multicast(payload: Wire)
signal Deliver(payload: Wire, from: Node)

/// A membership protocol of one exchange. For each installed view it produces a ring id, a transitional configuration, and a quorum
/// result based on the number of nodes.
machine Rings {
  config {
    /// The number of nodes needed for quorum.
    enough: int
    /// No node is quorate until it has been in a ring of this many nodes (wait_for_all).
    all: int = 0
  }
  durable {
    /// The sequence of the last ring.
    highest: int = 0
  }
  state {
    current: Ring? = None
    met: bool = false
    gathered: set<Node> = {}
    hellos: map<Node, Greeting> = {}
  }

  on Installed(members) {
    gathered := members
    hellos := {}
    emit Multicast(payload: Hello(current, highest))
  }

  on Deliver(payload, from: peer) {
    match payload {
      Hello(ring, seq) => {
        hellos[peer] := Greeting(ring: ring, highest: seq)
        if gathered subset keys(hellos) { install() }
      }
      Group(message) => emit FilterDeliver(message, from: peer)
      Further(group, message) => emit FilterDeliver(message, from: peer, group)
    }
  }

  routine install() {
    let ring = Ring(rep: min(gathered), seq: 1 + max([h.highest for h in values(hellos)]))
    let along = { n for n, h in hellos where current is Some(_) and h.ring == current }
    hellos := {}
    highest := ring.seq
    current := Some(ring)
    emit FilterTransitional(ring, members: along)
    emit RingInstalled(ring, members: gathered)
    met := met or size(gathered) >= config.all
    emit Quorum(ring, quorate: met and size(gathered) >= config.enough)
  }

  on FilterSend(message, group) {
    emit Multicast(payload: if group == "" then Group(message) else Further(group, message))
  }
}

/// Inputs from the environment: the process sends a message, or restarts.
signal Say(body: text)
signal Reset

/// The process above a filter.
machine Speaker {
  on Say(body) { emit ToGroup(body) }
  on Reset { emit Restarted }
}

/// Makes a process that left rejoin with its state.
signal Back

machine Keeper {
  state {
    kept: ViewId? = None
    out: bool = false
  }
  on Gone { out := true }
  on Published(event) {
    when event is Installs(view) else "no view was installed"
    kept := Some(view.id)
  }
  on Back {
    when out else "it is there"
    when kept is Some(view) else "the process has no state"
    out := false
    emit RejoinWithState(known: view)
  }
  on Reset {
    kept := None
    out := false
    emit Restarted
  }
}

/// A process that survives a crash of its node, and rejoins with its state when the node restarts.
machine Survivor {
  durable {
    kept: ViewId? = None
  }
  on start {
    match kept {
      None => emit Restarted
      Some(view) => emit RejoinWithState(known: view)
    }
  }
  on Published(event) {
    when event is Installs(view) else "no view was installed"
    kept := Some(view.id)
  }
  on Reset {
    kept := None
    emit Restarted
  }
}

stack Filtered = Rings, ViewFilter, Speaker
stack Keeping = Rings, ViewFilter, Keeper
stack Surviving = Rings, ViewFilter, Survivor

// ---------------------------------------------------------------- models

/// Three nodes split, merge, crash and restart. Two are enough for quorum.
model Views3 {
  nodes 3 of Filtered { Rings { enough: 2 }, ViewFilter { enabled: true, awaitsSaves: false } }
  world {
    views Installed, Multicast, Deliver
    partitions <= 1
    crashes <= 1
    restarts
  }
  monitors Synchrony, Lineages, StampOrder, SameVerdict
  /// A process is evicted only by one that continues.
  always someoneStays: Lineages.fruitless == {}
  sometimes evicts: exists n in nodes: n.standing == Evicted
  sometimes whole: forall n in nodes: n.phase == Stable and n.standing == Active and size(n.members) == size(nodes)
  expect holds
}

/// The network splits twice.
model Views3Twice of Views3 {
  world { partitions <= 2  crashes <= 1 }
  expect holds
}
/// Two nodes crash, so a stale node may meet a restarted one that remembers only the id of the last view.
model Views3Crashes of Views3 {
  monitors Synchrony, Lineages
  world { crashes <= 2  restarts <= 4 }
  expect holds
}

/// A node restarts within one membership change, and is reported as both left and joined.
model Views3Reboots of Views3 {
  world { crashes <= 0  reboots <= 1 }
  sometimes bothAtOnce: exists n in nodes: exists v in values(Synchrony.views): n.id in v.joined and n.id in v.left
  expect holds
}

/// The process sends messages at any time. Each is delivered in the view in which it was multicast.
model Views3Says of Views3 {
  world {
    crashes <= 0
    operator Say(body in { "one" }) at any node <= 2
  }
  monitors Synchrony, Lineages, StampOrder, SameVerdict, Outstanding
  /// VS6: nothing is lost that is not reported.
  always nothingLost: forall n in alive: get(Outstanding.outstanding, n.id) ?? [] == n.pending
  sometimes hears: exists n in nodes: size(get(Synchrony.received, n.id) ?? []) == 2
  sometimes keeps: exists n in nodes: n.pending != []
  expect holds
}

/// Processes leave the group, rejoin with their state, and restart.
model Views3Leave of Views3 {
  nodes 3 of Keeping { Rings { enough: 2 }, ViewFilter { enabled: true, awaitsSaves: false } }
  monitors Synchrony, Lineages, StampOrder
  world {
    crashes <= 0
    restarts <= 0
    operator LeaveGroup at any node <= 1
    operator Back at any node <= 1
    operator Reset at any node <= 1
  }
  sometimes left: exists n in nodes: n.standing == Left
  expect holds
}

/// Nodes crash while their processes survive. The processes rejoin with their state after the restart.
model Views3Survivors of Views3 {
  nodes 3 of Surviving { Rings { enough: 2 }, ViewFilter { enabled: true, present: false, awaitsSaves: false } }
  monitors Synchrony, Lineages
  world {
    operator Reset at { 2 } <= 1
  }
  sometimes goesOn:
    exists n in nodes:
      n.standing == Active
        and n.phase == Stable
        and n.company != {}
        and n.incarnation == 3
        and n.view != None
        and not comesNew(n)
  expect holds
}
/// Both nodes crash. Processes that rejoin with the same view may still have missed different messages.
model Views2Survivors of Views3Survivors {
  nodes 2
  world {
    crashes <= 2
    operator Reset at { 2 } <= 0
  }
  sometimes evicts: exists n in nodes: n.phase == Blocked and n.reason == SeveralDirty and healed
  sometimes goesOn: exists n in nodes: n.standing == Active and n.company == { n.id } and n.phase == Blocked
  expect holds
}
/// Whether the node's process keeps its state beside a view of another lineage.
fn isSuperseded(n: ViewFilter): bool = match n.filters[""].stage {
  Running(_, _, superseded) => n.id in superseded
  _ => false
}
fn comesNew(n: ViewFilter): bool = match n.view {
  None => true
  Some(v) => n.id in v.joined
}

/// Two of three nodes are participants. One participant and the third node have quorum, but must not install a view.
stack Bystanders = Rings
model Views2Of3 {
  nodes takers: 2 of Filtered {
    Rings { enough: 2 },
    ViewFilter { enabled: true, participants: Some(takers), awaitsSaves: false }
  }
  nodes others: 1 of Bystanders { enough: 2 }
  world {
    views Installed, Multicast, Deliver
    partitions <= 2
    crashes <= 1
    restarts
  }
  monitors Synchrony, StampOrder, SameVerdict
  sometimes evicts: exists n in takers: n.phase == Blocked and n.reason == SeveralDirty
  sometimes whole: forall n in takers: n.phase == Stable and n.standing == Active
  expect holds
}

/// Four nodes split into halves. Neither has quorum, so no part can be chosen after the merge.
model Views4 of Views3 {
  nodes 4 { Rings { enough: 3 } }
  world { partitions <= 1  crashes <= 0 }
  sometimes nobodyKnows: exists n in nodes: n.phase == Blocked and n.reason == SeveralDirty
  expect holds
}
model Views4Twice of Views4 {
  world { partitions <= 2 }
  expect holds
}
/// An administrator names the part that continues.
model Views4Named of Views4 {
  world {
    operator NameWinner(winner in { 1, 3 }) at any node <= 1
  }
  sometimes decided:
    (exists n in nodes: n.standing == Evicted)
      and healed
      and exists n in nodes: size(n.members) == 4 and n.phase == Stable
  expect holds
}

/// Each of two nodes has quorum alone. The one whose fencing succeeds continues.
model Pair of Views3 {
  nodes 2 { Rings { enough: 1, all: 2 }, ViewFilter { uniqueQuorum: false } }
  world {
    partitions <= 1
    operator NameWinner(winner in { 1 }) at { 1 } <= 1
  }
  sometimes evicts: exists n in nodes: n.standing == Evicted
  sometimes whole: forall n in nodes: n.phase == Stable and n.standing == Active and n.members == { 1, 2 }
  expect holds
}
/// Fencing reports success to both nodes, which violates the assumption about it.
model PairBothNamed of Pair {
  world {
    operator NameWinner(winner in { 1, 2 }) at any node <= 2
  }
  expect violated oneView in 5 steps
}

// ---------------------------------------------------------------- liveness

/// Restarts an evicted process, as a power switch would.
machine PowerSwitch {
  timer power = 1s
  on Published(event) {
    match event {
      Evicts(_, _) => arm power
      _ => ignore "the process is not evicted"
    }
  }
  on power { emit Restarted }
}

stack Recovering = Rings, ViewFilter, PowerSwitch

/// Eventually all processes are in one view again, or the group is blocked with a reason that needs an administrator.
model Views3Live {
  nodes 3 of Recovering { Rings { enough: 2 }, ViewFilter { enabled: true, awaitsSaves: false } }
  world {
    views Installed, Multicast, Deliver
    partitions <= 1
    crashes <= 1
    restarts
  }
  always eventually together:
    (forall n in nodes: n.up and n.phase == Stable and n.standing == Active and size(n.members) == 3)
      or exists n in alive: n.phase == Blocked and (n.reason == SeveralDirty or n.reason == Behind) or isSuperseded(n)
  fair weak restarts, heal, timers
  expect holds
}
