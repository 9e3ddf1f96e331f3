/// Primary components are the rings that votequorum declares quorate (Moser, Amir, Melliar-Smith, Agarwal: "Extended Virtual
/// Synchrony", 1994, properties 8.1 and 8.2).
///
/// A majority of a fixed set of votes gives 8.1 (no two primary components at once) and part of 8.2: consecutive primary components
/// share a node. The stronger property that this node knows of the earlier component (`carried`) does not hold. The node may have
/// crashed in between, and votequorum does not store its components, or the earlier ring may have ended before the node learnt that it
/// was primary. An application that keeps state across primary components must track their members itself, as spec/groups/views.mu
/// does.

use totem/types: Regular, Multicast, Deliver
use votequorum/messages: QuorumChanged
use votequorum/models/conf: Voting
use corosync/models/nodes: TwoCrash
use totem/models/evs: RingIds

/// Checks the rings that are primary at some member, in the order in which they are first reported.
monitor PrimaryComponents {
  state {
    last: set<Node> = {}
    /// The quorate nodes, each with its membership.
    acting: map<Node, set<Node>> = {}
  }
  on QuorumChanged(quorate, members) at node {
    acting := acting - { node }
    if quorate {
      assert unique: forall n, others in acting: others meets members
      assert continuous: last == {} or last meets members
      last := members
      acting[node] := members
    }
  }
  on crash at node { acting := acting - { node } }
}

/// The stronger continuity: each primary component has a member that was notified of the previous one and has not crashed since.
monitor Carried {
  state {
    last: set<Node> = {}
    told: set<Node> = {}
  }
  on QuorumChanged(quorate, members) at node {
    when quorate else "it is not primary"
    if members != last {
      assert carried: last == {} or told meets members
      told := {}
      last := members
    }
    told := told + { node }
  }
  on crash at node { told := told - { node } }
}

// ---------------------------------------------------------------- a majority

model Primary3 {
  nodes 3 of Voting { votes: { n: 1 for n in nodes }, speaking: AtOnce }
  world {
    views Regular, Multicast, Deliver
    partitions <= 2
    crashes <= 2
    restarts
  }
  monitors PrimaryComponents
  sometimes parted: exists n in alive: n.quorate and size(n.current) == 2
  expect holds
}
/// Four nodes, one of them with two votes.
model Primary4 of Primary3 {
  nodes 4 { votes: { n: if n == 1 then 2 else 1 for n in nodes } }
  world { partitions <= 2  crashes <= 1 }
  expect holds
}
/// Messages arrive in any order, and a membership change may be interrupted.
model PrimaryGivenUp of Primary3 {
  world {
    views Regular, Multicast, Deliver, any order
    partitions <= 2
    crashes <= 1
    abandoned <= 1
  }
  expect holds
}
/// Two complete nodes run Totem, and one of them crashes and restarts.
model PrimaryTwo of TwoCrash {
  monitors RingIds, PrimaryComponents
  expect holds
}

/// Without crashes and interrupted membership changes, the shared node knows of the earlier component.
model PrimaryCarried of Primary3 {
  world { crashes <= 0 }
  monitors Carried
  expect holds
}
/// The only node that both components share crashed in between.
model PrimaryForgets of PrimaryCarried {
  world { crashes <= 1 }
  expect violated carried in 6 steps
}
/// The shared node stayed up, but the ring ended before it was notified.
model PrimaryUntold of PrimaryGivenUp {
  world { crashes <= 0 }
  monitors Carried
  expect violated carried in 4 steps
}

// ---------------------------------------------------------------- without a fixed majority

/// With two_node, each node of a pair is quorate alone.
model PrimaryPair of Primary3 {
  nodes 2 { twoNode: true }
  expect violated unique in 3 steps, violated continuous in 3 steps
}
/// With auto_tie_breaker, successive splits leave the nodes with different lowest members.
model PrimaryTieBreaker of Primary3 {
  nodes 4 { tieBreaker: Lowest }
  world { partitions <= 2  crashes <= 0 }
  expect violated unique in 6 steps, violated continuous in 6 steps
}
/// last_man_standing lowers the expected votes after each loss, but absent nodes still expect all votes.
model PrimaryLastMan of Primary3 {
  nodes 4 { lastManStanding: true, waitForAll: Some(true) }
  world { partitions <= 2  crashes <= 0 }
  expect violated unique in 8 steps, violated continuous in 8 steps
}
