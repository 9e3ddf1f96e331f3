/// A link fails while a message of a view is in flight. `Views` and the filter are the real machines. The ring is a sequencer that lets
/// a partition go unnoticed for a while, and whose token confirms that all members have the messages so far.

use totem/types: Ring, ViewId, SyncDone, Multicast, Deliver, Transitional, Regular, AwaitStability, MessagesStable
use votequorum/messages: QuorumChanged
use groups/views: Views
use groups/view-filter: ViewFilter
use groups/view-filter-messages: Published, Received
use groups/models/cpg: Carry, Sequenced, RingFormed, Break, Mend
use groups/models/views: Attendant, Come, Speak
use groups/properties: Synchrony, StampOrder, SameVerdict, Outstanding

message TokenWanted(ring: Ring)
message TokenReturned(ring: Ring)

machine LossySequencer {
  config {
    all: set<Node>
  }
  state {
    rings: map<Node, Ring> = {}
    highest: int = 0
    apart: set<Node> = {}
  }
  /// The time until the ring detects a partition.
  timer notice = 1s

  on start { form(config.all) }
  on Break(alone) {
    apart := { alone }
    arm notice
  }
  on notice {
    form(config.all - apart)
    form(apart)
  }
  on Mend {
    when apart != {} and not armed(notice) else "no partition has been detected"
    apart := {}
    form(config.all)
  }
  routine form(view: set<Node>) {
    highest := highest + 1
    let ring = Ring(rep: min(view), seq: highest)
    for n in view {
      send RingFormed(ring, along: { m for m in view where get(rings, m) == get(rings, n) }, members: view) to n
    }
    rings := rings + { n: ring for n in view }
  }

  on Carry(ring, payload) from peer {
    when rings[peer] == ring else "its ring has ended"
    send Sequenced(payload, from: peer) to { n for n, r in rings where r == ring and (n in apart) == (peer in apart) }
  }
  on TokenWanted(ring) from peer {
    when rings[peer] == ring and not armed(notice) else "the token is lost"
    send TokenReturned(ring) to peer
  }
}

/// A node's connection to the sequencer. The partition with the first node has quorum.
machine LossyPort {
  config {
    sequencer: Node
  }
  state {
    current: Ring = Ring(rep: self, seq: 0)
  }
  on Multicast(payload) { send Carry(ring: current, payload: payload) to config.sequencer }
  on Sequenced(payload, from) { emit Deliver(payload, from: from) }
  on AwaitStability(ring) { send TokenWanted(ring) to config.sequencer }
  on TokenReturned(ring) { emit MessagesStable(ring) }
  on RingFormed(ring, along, members) {
    current := ring
    emit Transitional(ring, members: along)
    emit Regular(ring, members: members)
    emit QuorumChanged(quorate: 1 in members, members, total: size(members), quorum: 2, expected: 3)
    emit SyncDone(ring)
  }
}

/// VS11, by the senders of the messages. Each process sends at most one.
monitor UniformDelivery {
  state {
    last: map<Node, ViewId> = {}
    own: map<Node, set<Node>> = {}
    anywhere: map<ViewId, set<Node>> = {}
    /// For each view, the messages that a process had when it continued from there.
    final: map<ViewId, set<Node>> = {}
  }
  on Received(view, from) at node {
    own[node] := (get(own, node) ?? {}) + { from }
    anywhere[view] := (get(anywhere, view) ?? {}) + { from }
    assert reachesSurvivors: view not in final or from in final[view]
  }
  on Published(event) at node {
    when event is Installs(view) else "no view is installed"
    if node not in view.joined {
      final[last[node]] := get(own, node) ?? {}
      assert reachesSurvivors: get(anywhere, last[node]) ?? {} subset final[last[node]]
    }
    last[node] := view.id
    own := own - { node }
  }
}

stack Unsteady = LossyPort, Views, ViewFilter, Attendant
stack LossySequencers = LossySequencer

/// Both processes send a message at any time. The second node is cut off, and returns.
model Viewed2Loses {
  nodes members: 2 of Unsteady {
    LossyPort { sequencer: 3 },
    Views { group: Some("g") },
    ViewFilter { enabled: true, present: false, awaitsSaves: false }
  }
  nodes sequencer: 1 of LossySequencers { all: { 1, 2 } }
  world {
    links stream
    operator Come at members <= 2
    operator Speak at { 1 } <= 1
    operator Speak at { 2 } <= 1
    operator Break(alone in { 2 }) at sequencer <= 1
    operator Mend at sequencer <= 1
  }
  monitors Synchrony, StampOrder, SameVerdict, Outstanding, UniformDelivery
  within joined: forall n in members: n.owed == [] or 1.Attendant.known != None and 2.Attendant.known != None
  /// The partition occurs once both processes are in a view.
  within met: 3.apart == {} or forall n in members: n.Attendant.known != None
  always owed: forall n in members: size(n.owed) == size(n.pending)
  always nothingLost: forall n in members: get(Outstanding.outstanding, n.id) ?? [] == n.pending
  sometimes withholds: 2.filters[""].withheld != []
  sometimes evicts: 2.evicted
  expect holds
}
