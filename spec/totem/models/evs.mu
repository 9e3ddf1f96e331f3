/// The membership protocol over a network that loses, delays and cuts.

use totem/recording: Unrecorded
use totem/types: Ring, Installed
use totem/evs/messages: GatherEntered
use totem/models/ring-rules: RingRules

/// From `muster conform`: the node starts without its persistent state, or with an older copy of it.
signal StateLost
/// From `muster conform`: the node may have started without the last changes of its state, which it was still saving.
signal SaveLost

/// A ring id is created once and has one set of members. A node's ring sequence numbers rise, even across crashes.
monitor RingIds {
  state {
    members: map<Ring, set<Node>> = {}
    last: map<Node, int> = {}
  }
  on Installed(ring, members: installed) at node {
    assert sameMembers: get(members, ring) ?? installed == installed
    assert rises: get(last, node) ?? 0 < ring.seq
    members[ring] := installed
    last[node] := ring.seq
  }
  /// Both properties depend on the stored ring sequence number.
  on StateLost at node {
    last := last - { node }
    members := { ring: nodes for ring, nodes in members where ring.rep != node }
  }
  /// Only the representative of a ring waits until its number is on disk (see `totem/evs/reservation`).
  on SaveLost at node {
    let created = [ring.seq for ring in keys(members) where ring.rep == node]
    last[node] := min(get(last, node) ?? 0, max([0] + created))
  }
  on Unrecorded at node { ignore "both properties hold of any selection of rings" }
}

model Evs2 of RingRules {
  nodes { seqnoUnchanged: 0 }
  world {
    links datagram
    timers early <= 0
  }
  monitors RingIds
  within rings: forall n in nodes: n.highestRingSeq <= 9
  within hops: forall n in nodes: n.myHop <= 6
  /// Two installed rings with one id have one membership, at every instant.
  always oneRing:
    no a, b in alive: a.phase == Operational and b.phase == Operational and a.ring == b.ring and a.members != b.members
  /// A node is a member of the ring that it has installed.
  always inIt: forall n in alive: n.phase == Operational implies n.id in n.members
  sometimes together: forall n in nodes: n.phase == Operational and n.members == { 1, 2 }
  expect holds
}

// ---------------------------------------------------------------- with faults

/// One datagram is lost: retransmission, or another round of gathering, makes up for it.
model Evs2Lossy of Evs2 {
  world {
    links datagram, lossy <= 1
  }
  expect holds
}

/// One datagram is duplicated.
model Evs2Duplicating of Evs2 {
  world {
    links datagram, duplicating <= 1
  }
  expect holds
}

/// A node stops, also within a step, and starts again with what it had on disk.
model Evs2Crash of Evs2 {
  world { crashes <= 1  restarts }
  expect holds
}

/// A node restarts at once, while its old messages are still in flight.
model Evs2Reboot of Evs2 {
  world { reboots <= 1 }
  expect holds
}

/// The network splits in two and heals.
model Evs2Split of Evs2 {
  world { partitions <= 1 }
  sometimes apart: exists n in nodes: n.phase == Operational and n.members == { n.id } and not healed
  expect holds
}

// ---------------------------------------------------------------- joins that are late

/// Once all nodes have installed the same ring, no join makes one leave it, since any such join is stale.
monitor Kept {
  state {
    all: set<Node> = {}
    rings: map<Node, Ring> = {}
    members: map<Node, set<Node>> = {}
  }
  on Installed(ring, members: installed) at node {
    rings[node] := ring
    members[node] := installed
  }
  on GatherEntered(cause) at node {
    all := all + { node }
    let joined = cause == JoinInOperational or cause == MergeDuringJoin
    assert kept: not (joined and forall n in all: get(members, n) == Some(all) and get(rings, n) == get(rings, node))
    forget(node)
  }
  on crash at node { forget(node) }
  routine forget(node: Node) {
    rings := rings - { node }
    members := members - { node }
  }
}

/// The token is never held, so that a join can stay in flight throughout the formation of a ring.
model Evs2Late of Evs2 {
  nodes { seqnoUnchanged: 100 }
  monitors RingIds, Kept
  within hops: forall n in nodes: n.myHop <= 8
  expect holds
}
