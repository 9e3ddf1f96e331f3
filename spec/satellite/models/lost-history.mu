/// Models in which a message was delivered on a ring that the present parents know nothing of. If its sender is a satellite that has not
/// got it back, the satellite sends it again.

use totem/types: Deliver, Regular
use satellite/satellite: Lost
use satellite/models/fleet: MemberSatellites
use satellite/models/rings: SatellitesRivals, SatellitesReunited
use satellite/models/satellite: SatelliteRules, SatellitesRestart, IsolateParent, SendNote, Bonds, Forwarded, Beyond

/// One satellite has got the other's message, but its sender has not. The only parent restarts, and a process there multicasts.
model SatellitesResent of SatellitesRestart {
  world {
    operator SendNote at { 2 } <= 1
    operator SendNote at { 1 } <= 1
    operator Lost(peer in { 1 }) at { 2 } <= 1
  }
  within story: 4.highest == 2 or 1.said == 0
  within tries: 1.index <= 8
  always eventually heard: true
  expect holds
}

/// Parent 1 is cut off, and keeps its table. Parent 2 has quorum alone, and delivers a message. Then it restarts and joins parent 1,
/// whose outdated table is now the latest.
model SatellitesStaleTable of SatelliteRules {
  nodes parents: 2 { OrderPort { order: 5, heavy: { 2 }, rejoins: true }, Parent { satellites: { 3: [1], 4: [2] } } }
  nodes order { all: { 1, 2 } }
  world {
    crashes <= 1
    restarts
    operator SendNote at { 2 } <= 2
    operator IsolateParent(alone in { 1 }) at order <= 1
  }
  monitors Bonds, Forwarded, Beyond
  within ring: 5.up and 1.up and 3.up and 4.up
  /// The first note is sent during the partition, and the second after the restart. Satellite 3 waits until then.
  within story:
    (2.said == 0 or 5.highest > 1)
      and (2.up or 2.said == 1 and size(get(Beyond.heard, 4) ?? []) == 1 and 1.Parent.phase == Idle)
      and (2.said < 2 or 5.highest > 3 and 2.open + 1.open == { 3, 4 })
      and (5.highest > 3 or 3.parent != Some(2))
  always quorate: true
  always ofQuorateRing: true
  sometimes moved: size(get(Beyond.heard, 4) ?? []) == 2
  expect holds
}

/// Two partitions without a CIB have quorum, as with `two_node`. The first delivers a satellite's messages, but the satellite does not get them back.
/// The second adopts it, and cannot tell this run from a crash of the first parent, after which it must deliver the messages without a
/// gap. So the two partitions cannot have one order.
model SatellitesUnfencedPair of SatellitesRivals {
  world {
    crashes <= 0
    operator SendNote at { 3 } <= 3
    operator SendNote at { 1 } <= 1
    operator IsolateParent(alone in { 2 }) at order <= 1
  }
  within story: 4.highest > 1 or 1.said + 3.said == 0
  within tries: 1.index <= 8 and 2.index <= 7
  always eventually adopted: true
  expect violated unbroken
}

/// The same pair with a CIB. A half serves satellites only when the other has been fenced, so there is one order.
model SatellitesTwoOrders of SatellitesUnfencedPair {
  nodes parents { Parent { hasCib: true } }
  nodes order { grantsAuthority: true }
  world { crashes <= 1 }
  expect holds
}

/// The satellite has got one of its messages back from the first partition, which shows the second that its table is behind.
model SatellitesAhead of SatellitesUnfencedPair {
  within shown: 2.Parent.ring.seq == 1 or 3.said == 3 and size(3.outbox) < 3 and 1.index == 8
  expect holds
}

/// What each node has delivered since its ring was installed: the notes, and whether a process has left.
monitor OnThisRing {
  state {
    notes: map<Node, list<int>> = {}
    sawLeave: set<Node> = {}
  }
  on Regular at node {
    notes := notes - { node }
    sawLeave := sawLeave - { node }
  }
  on Deliver(payload) at node {
    match payload {
      Note(id) => notes[node] := append(get(notes, node) ?? [], id)
      ProcLeave(_, _, _) => sawLeave := sawLeave + { node }
      _ => ignore "the payload is no note or leave"
    }
  }
}

/// Only one side of a partition delivers a satellite's message. The other side's table prevails in the merge, and the satellite sends the
/// message again.
model SatellitesRedelivered of SatellitesReunited {
  nodes satellites: 1 of MemberSatellites
  nodes order { all: { 1, 2 } }
  world {
    operator SendNote at { 3 } <= 1
    operator Lost(peer in { 1 }) at { 3 } <= 1
  }
  monitors Bonds, Forwarded, Beyond, OnThisRing
  begins adopted: 3.ownProcesses != {} and forall p in parents: p.directory.byNode != {}
  within tries: forall p in parents: p.index <= 5 or p.Parent.ring.seq == 1
  /// The note is sent during the partition, which lasts until parent 1 has delivered it.
  within story: (4.highest > 1 or 3.said == 0 and 3.parent != None) and (4.highest < 4 or 1 in keys(Beyond.heard))
  always kept: true
  always eventually adopted: true
  /// A parent's groups lack a message that another parent delivers on their ring only if they see its sender leave.
  always alike:
    forall a, b in parents:
      a.Parent.ring == b.Parent.ring and a.index == b.index and a.Parent.phase == Acting and b.Parent.phase == Acting
        implies get(OnThisRing.notes, a.id) == None
          or get(OnThisRing.notes, b.id) != None
          or b.id in OnThisRing.sawLeave
  expect holds
}
