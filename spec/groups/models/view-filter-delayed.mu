/// The virtual-synchrony filter with arbitrary delays. Rings end in the middle of an exchange, a message sent in one ring may be
/// delivered in the next, and a quorum result may arrive before its ring or long after it.
///
/// A sequencer replaces the ring protocol, and orders the multicasts of each ring. Members that move to a new ring together have
/// received the same messages in the old one, as in extended virtual synchrony. Another node may report quorum over separate
/// connections.

use totem/types: Ring, GroupMessage
use groups/view-filter: ViewFilter
use groups/view-filter-messages: FilterSend, FilterDeliver, FilterTransitional, RingInstalled, Quorum, LeaveGroup
use groups/models/view-filter: Speaker, Keeper, Say, Reset, Back
use groups/properties: Synchrony, StampOrder, SameVerdict, Outstanding, Member

message Carry(message: GroupMessage)
message Sequenced(message: GroupMessage, from: Node)
/// Announces a ring. It includes the quorum result unless a separate node reports that.
message RingFormed(ring: Ring, along: set<Node>, members: set<Node>, quorate: bool?)
message QuorumFound(ring: Ring, members: set<Node>, quorate: bool)
message QuorumTold(ring: Ring, quorate: bool)

/// Inputs from the environment: one node is partitioned away, or the network heals.
signal Break(alone: Node)
signal Mend

machine Sequencer {
  config {
    votes: map<Node, int>
    enough: int
    /// The node that reports quorum, before or after the ring. Without it, the result arrives with the ring.
    teller: Node? = None
  }
  state {
    rings: map<Node, Ring> = {}
    members: map<Node, set<Node>> = {}
    highest: int = 0
    /// The nodes that are partitioned away, whether or not the ring has detected it.
    apart: set<Node> = {}
  }
  /// The time until the ring detects a change of the network.
  timer notice = 1s

  on start { form(keys(config.votes)) }
  on Break(alone) {
    when not armed(notice) else "another network change is in progress"
    apart := { alone }
    arm notice
  }
  on Mend {
    when not armed(notice) else "another network change is in progress"
    apart := {}
    arm notice
  }
  on notice {
    form(keys(config.votes) - apart)
    if apart != {} { form(apart) }
  }

  routine form(view: set<Node>) {
    when exists n in view: get(members, n) != Some(view) else "it is a ring already"
    highest := highest + 1
    let ring = Ring(rep: min(view), seq: highest)
    let quorate = sum([v for n, v in config.votes where n in view]) >= config.enough
    for n in view {
      let along = { m for m in view where get(rings, n) is Some(_) and get(rings, m) == get(rings, n) }
      let result = if config.teller == None then Some(quorate) else None
      send RingFormed(ring, along: along, members: view, quorate: result) to n
    }
    if config.teller is Some(other) {
      send QuorumFound(ring, members: view, quorate: quorate) to other
    }
    members := members + { n: view for n in view }
    rings := rings + { n: ring for n in view }
  }

  /// Until a partition is detected, the ring still orders messages, separately on each side.
  on Carry(message) from peer {
    send Sequenced(
      message,
      from: peer
    ) to { n for n, r in rings where r == rings[peer] and (n in apart) == (peer in apart) }
  }
}

machine Teller {
  on QuorumFound(ring, members, quorate) { send QuorumTold(ring, quorate: quorate) to members }
}

/// A node's end of the connections.
machine Port {
  config {
    sequencer: Node
  }
  on FilterSend(message) { send Carry(message) to config.sequencer }
  on Sequenced(message, from) { emit FilterDeliver(message, from: from) }
  on RingFormed(ring, along, members, quorate: result) {
    emit FilterTransitional(ring, members: along)
    emit RingInstalled(ring, members: members)
    when result is Some(quorate) else "another node reports quorum"
    emit Quorum(ring, quorate: quorate)
  }
  on QuorumTold(ring, quorate) { emit Quorum(ring, quorate: quorate) }
}

stack Apartly = Port, ViewFilter, Speaker
stack ApartKeeping = Port, ViewFilter, Keeper
stack Sequencers = Sequencer
stack Tellers = Teller

/// Three nodes, one of which is lost and comes back: rings end in the middle of exchanges.
model Late3 {
  nodes group: 3 of Apartly { Port { sequencer: 4 }, ViewFilter { enabled: true, awaitsSaves: false } }
  nodes sequencer: 1 of Sequencers { votes: { 1: 1, 2: 1, 3: 1 }, enough: 2, teller: Some(5) }
  nodes teller: 1 of Tellers
  world {
    links stream
    operator Break(alone in { 1 }) at sequencer <= 1
  }
  monitors Synchrony, StampOrder, SameVerdict
  sometimes whole: forall n in group: n.phase == Stable and n.standing == Active and size(n.members) == 3
  expect holds
}
/// The partition also heals.
model Late3Merges {
  nodes group: 3 of Apartly { Port { sequencer: 4 }, ViewFilter { enabled: true, awaitsSaves: false } }
  nodes sequencer: 1 of Sequencers { votes: { 1: 1, 2: 1, 3: 1 }, enough: 2 }
  world {
    links stream
    operator Break(alone in { 1 }) at sequencer <= 1
    operator Mend at sequencer <= 1
  }
  monitors Synchrony
  /// Partitions occur only after a view is installed. Late3 covers the earlier ones.
  within begun: (exists n in group: n.view is Some(_)) or forall s in sequencer: s.apart == {}
  sometimes whole: forall n in group: n.phase == Stable and n.standing == Active and size(n.members) == 3
  sometimes evicts: exists n in group: n.standing == Evicted
  expect holds
}

/// A process restarts in the middle of an exchange.
model Late3Restarts of Late3Merges {
  world {
    operator Mend at sequencer <= 0
    operator Reset at { 2 } <= 1
  }
  sometimes evicts: exists n in group: n.incarnation == 2 and n.phase == Stable and n.standing == Active
  expect holds
}

/// A process sends a message at any time.
model Late3Says of Late3Merges {
  monitors Synchrony, Outstanding
  world {
    operator Mend at sequencer <= 0
    operator Say(body in { "one" }) at { 1, 2 } <= 1
  }
  always nothingLost: forall n in group: get(Outstanding.outstanding, n.id) ?? [] == n.pending
  sometimes evicts: exists n in group: get(Synchrony.received, n.id) ?? [] != []
  expect holds
}

/// The first of two nodes has quorum alone. The second is partitioned away, returns, and restarts its process.
model Late2 {
  nodes group: 2 of Apartly { Port { sequencer: 3 }, ViewFilter { enabled: true, awaitsSaves: false } }
  nodes sequencer: 1 of Sequencers { votes: { 1: 2, 2: 1 }, enough: 2 }
  world {
    links stream
    operator Break(alone in { 2 }) at sequencer <= 1
    operator Mend at sequencer <= 1
    operator Reset at { 2 } <= 1
  }
  monitors Synchrony, StampOrder, SameVerdict
  /// VS4: a process with state got it in this incarnation.
  always itself:
    forall n in group:
      n.standing == Active
        implies match n.view {
          None => false
          Some(v) => get(v.members, n.id) == Some(n.incarnation)
        }
  sometimes whole: forall n in group: n.phase == Stable and n.standing == Active and size(n.members) == 2
  sometimes evicts: exists n in group: n.standing == Evicted
  expect holds
}

/// The partition never heals, which isolates the effects of a restart during an exchange.
model Late2Resets of Late2 {
  world {
    operator Mend at sequencer <= 0
  }
  sometimes evicts: exists n in group: n.phase == Blocked and n.reason == NoQuorum
  expect holds
}

/// The second process leaves at any time, and rejoins with its state.
model Late2Leaves of Late2 {
  nodes group: 2 of ApartKeeping { Port { sequencer: 3 }, ViewFilter { enabled: true, awaitsSaves: false } }
  nodes sequencer: 1 of Sequencers { votes: { 1: 2, 2: 1 }, enough: 2 }
  world {
    operator Reset at { 2 } <= 0
    operator LeaveGroup at { 2 } <= 1
    operator Back at { 2 } <= 1
  }
  /// VS4: an evicted process restarts before it has state again.
  always staysOut:
    forall n in group:
      n.standing == Active implies Member(node: n.id, incarnation: n.incarnation) not in keys(Synchrony.evicted)
  expect holds
}

/// A process also sends a message.
model Late2Says of Late2 {
  monitors Synchrony, StampOrder, SameVerdict, Outstanding
  world {
    operator Reset at { 2 } <= 0
    operator Say(body in { "one" }) at group <= 1
  }
  expect holds
}

/// A second node is partitioned away before the first returns, so the sides change and one ring interrupts another.
model Late3Twice of Late3Merges {
  world {
    operator Break(alone in { 1, 2 }) at sequencer <= 2
    operator Mend at sequencer <= 0
  }
  sometimes evicts: exists n in group: n.standing == Evicted
  expect holds
}

/// The process on the node that both majorities share restarts. That node's stored view is the only record of the first majority.
model Late3Remembers of Late3Twice {
  world {
    operator Reset at { 3 } <= 1
  }
  /// The restart happens after the first majority has formed.
  within late: forall s in sequencer: s.highest >= 3 or forall n in group: n.incarnation == 1
  expect holds
}
