/// Models of ordering and recovery: members multicast while rings form, break and merge. A monitor checks each node's deliveries
/// against the properties of extended virtual synchrony (Moser, Amir, Melliar-Smith, Agarwal: "Extended Virtual Synchrony", 1994).

use totem/types: Ring, SequencedMessage, Send, Delivered, TransitionalInstalled, Installed, SyncDone
use totem/evs: Evs
use totem/evs/messages: Sequenced
use totem/models/ring-rules: RingRules
use totem/models/evs: RingIds

/// Input from the environment: this node multicasts a message.
signal Say

/// A service that multicasts on request once its ring has all members. It has no state to synchronise.
machine Talker {
  config {
    all: set<Node>
  }
  state {
    together: bool = false
    said: int = 0
  }
  on Say {
    when together else "it waits for the others"
    said := said + 1
    emit Send(body: Plain(Note(id: said)), urgent: false)
  }
  on Installed(ring, members) {
    together := members == config.all
    emit SyncDone(ring)
  }
}

/// Identifies a message by its ring and sequence number.
type MessageId as "Place" = { ring: Ring, seq: int }
/// Two regular configurations with a transitional one between them.
type ConfigurationChange as "Passage" = { old: Ring, came: set<Node>, new: Ring }
/// The delivered messages. The first `regular` of them belong to the regular configuration, and the rest to the transitional one.
type DeliveredMessages as "Heard" = { all: list<MessageId>, regular: int }

monitor ExtendedSynchrony {
  state {
    /// Every message that has received a sequence number.
    sequenced as "placed": map<MessageId, SequencedMessage> = {}
    /// By node: its last regular configuration, the transitional one after it, and the messages delivered in both.
    regular: map<Node, Ring> = {}
    transitionalAt as "came": map<Node, set<Node>> = {}
    deliveredAt as "told": map<Node, list<MessageId>> = {}
    /// By node: how many of those messages were delivered in the regular configuration, once that has ended.
    regularly: map<Node, int> = {}
    /// The messages delivered in each configuration change, by the first node that completed it.
    passages: map<ConfigurationChange, DeliveredMessages> = {}
    /// The messages that some node has delivered as safe in a regular configuration.
    safely: set<MessageId> = {}
  }

  on Sequenced(of) at node {
    let place = MessageId(ring: of.ring, seq: of.seq)
    assert onePlace: get(sequenced, place) ?? of == of
    sequenced[place] := of
  }

  on Delivered(of) at node {
    let place = MessageId(ring: of.ring, seq: of.seq)
    let before = get(deliveredAt, node) ?? []
    assert wasSent: get(sequenced, place) == Some(of)
    assert inConfiguration: get(regular, node) == Some(of.ring)
    assert once: place not in before
    assert ordered: no p in toSet(before): p.seq > place.seq
    // Delivery in a regular configuration has no gaps.
    assert complete:
      node in transitionalAt
        or forall p, m in sequenced: p.ring == of.ring and p.seq < of.seq implies m.body is Old(_) or p in before
    deliveredAt[node] := append(before, place)
    if of.safe and node not in transitionalAt { safely := safely + { place } }
  }

  on TransitionalInstalled(members) at node {
    transitionalAt[node] := members
    regularly[node] := size(get(deliveredAt, node) ?? [])
  }

  on Installed(ring, members) at node {
    let before = get(deliveredAt, node) ?? []
    if get(regular, node) is Some(old) {
      let along = get(transitionalAt, node) ?? {}
      // A node delivers its own messages, unless it crashes.
      assert selfDelivered:
        forall p, m in sequenced: p.ring == old and m.from == node implies m.body is Old(_) or p in before
      // If one member delivers a message as safe, every member that does not crash delivers it in that regular configuration or in the
      // following transitional one.
      assert safeForAll: forall p in safely: p.ring == old implies p in before
      let passage = ConfigurationChange(old: old, came: along, new: ring)
      let heard = DeliveredMessages(all: before, regular: get(regularly, node) ?? 0)
      assert atomic: get(passages, passage) ?? heard == heard
      passages[passage] := heard
      assert cameItself: node in along
      assert agreedTransitional:
        no p, b in passages: p.old == old and p.new == ring and p.came meets along and p.came != along
    }
    regular[node] := ring
    transitionalAt := transitionalAt - { node }
    regularly := regularly - { node }
    deliveredAt[node] := []
    // The history of rings that have no member left is dropped.
    let rings = { r for n, r in regular }
    sequenced := { p: m for p, m in sequenced where p.ring in rings }
    passages := { p: b for p, b in passages where p.new in rings or p.old in rings }
    safely := { p for p in safely where p.ring in rings }
  }

  on crash at node {
    regular := regular - { node }
    transitionalAt := transitionalAt - { node }
    regularly := regularly - { node }
    deliveredAt := deliveredAt - { node }
  }
}

stack Talking = Evs, Talker

/// Two members, one message of each, no faults.
model Order2 of RingRules {
  nodes 2 of Talking { Evs { peers: nodes, seqnoUnchanged: 0, missCount: 1, reserve: 0 }, Talker { all: nodes } }
  world {
    links stream
    timers early <= 0
    operator Say at any node <= 2
  }
  monitors RingIds, ExtendedSynchrony
  within rings: forall n in nodes: n.highestRingSeq <= 9
  within hops: forall n in nodes: n.myHop <= 12
  sometimes said: exists n in nodes: n.Evs.delivered >= 1
  expect holds
}

/// One datagram is lost and retransmitted.
model OrderLossy of Order2 {
  world {
    links datagram, lossy <= 1
    operator Say at any node <= 1
  }
  expect holds
}
/// The ring splits while messages are in flight. Nodes that move to the next ring together deliver the same messages.
model OrderSplit of Order2 {
  world {
    partitions <= 1
    operator Say at any node <= 1
  }
  expect holds
}
/// A member crashes and restarts.
model OrderCrash of Order2 {
  world {
    crashes <= 1
    restarts
    operator Say at any node <= 1
  }
  expect holds
}
/// The token times out although it is only late. The ring forms again and recovers the old ring's messages.
model OrderLate of Order2 {
  world {
    timers early <= 1
    operator Say at any node <= 1
  }
  expect holds
}

/// Every message is safe: a member delivers it two rotations later, once it knows that all members have it.
model Safe2 of Order2 {
  nodes { Evs { safe: true } }
  world {
    operator Say at any node <= 1
  }
  expect holds
}

/// Three members with more messages and more faults. The model is for `muster simulate`, since it is too large to search.
model OrderChaos of RingRules {
  nodes 3 of Talking {
    Evs { peers: nodes, seqnoUnchanged: 1, missCount: 1, failToReceive: 6, maxMessages: 2, window: 4, reserve: 0 },
    Talker { all: nodes }
  }
  world {
    links datagram, lossy <= 6, duplicating <= 2
    timers early <= 3
    partitions <= 2
    crashes <= 1
    restarts
    operator Say at any node <= 6
  }
  monitors RingIds, ExtendedSynchrony
}

/// A service that multicasts in the last moment of the synchronisation, as votequorum does when a quorum device registers then.
machine LateTalker {
  on Installed(ring) {
    emit Send(body: Plain(Note(id: 1)), urgent: true)
    emit SyncDone(ring)
  }
}

stack TalkingLate = Evs, LateTalker

/// A message that is queued at the end of the synchronisation is sent on the same ring.
model OrderAfterSync of RingRules {
  nodes 1 of TalkingLate { Evs { peers: nodes, seqnoUnchanged: 0, reserve: 0 } }
  world {
    links stream
    timers early <= 0
  }
  monitors RingIds, ExtendedSynchrony
  within rings: forall n in nodes: n.highestRingSeq <= 5
  within hops: forall n in nodes: n.myHop <= 12
  always noneStranded: forall n in nodes: n.myHop >= 10 implies n.Evs.delivered == 1
  sometimes rotated: forall n in nodes: n.myHop >= 10
  expect holds
}
