/// Sessions with all that can arrive late from an earlier session, ring or daemon.
///
/// Each session has a connection with keys of its own, so its messages are neither repeated nor reordered. But either end may give a
/// connection up while the other still uses it, and its messages then arrive at any later time. An attempt to connect may also be
/// overtaken by later ones, and a parent's multicast may be delivered on a later ring.

use satellite/satellite: Hello, Lost, SequenceNumber, Welcome
use satellite/parent: Parent
use satellite/models/satellite: SatelliteRules, OrderPort, SatelliteTalker, IsolateParent, SendNote, Bonds, Forwarded,
  Beyond

/// The `Hello` of any earlier session of this parent arrives, even of an earlier daemon.
signal RepeatHello(satellite: Node)

machine OldSessions {
  durable {
    epochs: set<SequenceNumber> = {}
  }
  state {
    repeated: SequenceNumber? = None
  }
  on Welcome(epoch) { epochs := epochs + { epoch } }
  on RepeatHello(satellite) {
    when epochs != {} else "this parent has had no session"
    repeated := oneOf({ Some(epoch) for epoch in epochs })
    if repeated is Some(epoch) { send Hello(epoch) to satellite }
  }
}

stack RepeatingParents = OrderPort, SatelliteTalker, Parent, OldSessions

/// Two parents, each of which has quorum alone, and a satellite that multicasts. Connections are closed at one end.
model SessionsHalfOpen of SatelliteRules {
  nodes parents: 2 of RepeatingParents {
    OrderPort { order: 4, quorum: 1, rejoins: true },
    Parent { satellites: { 3: [1] } }
  }
  nodes satellites: 1
  nodes order { all: { 1, 2 }, carriesOver: true }
  world {
    crashes <= 0
    operator SendNote at { 3 } <= 1
    operator Lost(peer in { 1, 2, 3 }) at { 1, 2, 3 } <= 2
  }
  monitors Bonds, Forwarded, Beyond
  within ring: forall o in order: o.up and forall p in parents: not p.up or connected(p, o)
  within tries: forall p in parents: p.index <= 12
  always quorate: true
  always ofQuorateRing: true
  sometimes moved: 3.parent == Some(2) and 3.outbox != []
  expect holds
}

/// The parents are also partitioned, so that their multicasts about a session arrive on the next ring.
model SessionsAcrossRings of SessionsHalfOpen {
  world {
    operator Lost(peer in { 3 }) at { 1 } <= 1
    operator IsolateParent(alone in { 1 }) at order <= 1
  }
  within tries: forall p in parents: p.index <= 7
  expect holds
}

/// The only parent or the satellite is killed at any point, and an earlier `Hello` arrives before or after that.
model SessionsKilled of SessionsHalfOpen {
  nodes parents: 1 { OrderPort { order: 3 }, Parent { satellites: { 2: [] } } }
  nodes order { all: { 1 } }
  world {
    kills <= 1
    operator Lost(peer in { 1, 2 }) at { 1, 2 } <= 1
    operator RepeatHello(satellite in { 2 }) at { 1 } <= 1
    operator SendNote at { 2 } <= 1
  }
  within tries: 1.index <= 9
  sometimes moved: 2.incarnation == 2 and 2.last != None and 1.repeated != None
  expect holds
}
