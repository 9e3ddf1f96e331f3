/// Models of satellites with processes in groups: capacities, operator commands, reloads, shutdown, and messages from peers without a
/// session.

use totem/types: Multicast, Deliver
use satellite/satellite: Satellite, NumberedMessage, Upstream, Release, Detached, ParentLeft, LeaveParent, Missed,
  SteerSatellites, SatellitesReloaded
use satellite/parent: Parent
use satellite/messages: parentOf
use satellite/models/satellite: SatelliteRules, OrderPort, SatelliteTalker, Orders, SendNote, IsolateParent, Reunite,
  Bonds, Forwarded, Beyond, Whole, NoteId, Straggle

/// Inputs from the environment: operator commands, a reload, and messages from a peer without a session.
signal AskMove(parent: Node)
signal AskDrain
signal AskRebalance
signal AskReload(listed: bool)
signal Intrude

machine SatelliteOperator {
  on AskMove(parent) {
    emit SteerSatellites(request: 1, command: MoveSatellite(satellite: 3, parent: parent))
  }
  on AskDrain { emit SteerSatellites(request: 2, command: DrainParent(self)) }
  on AskRebalance { emit SteerSatellites(request: 3, command: Rebalance) }
  on AskReload(listed) { emit SatellitesReloaded(satellites: if listed then { 3: [] } else {}) }
}

/// A process that is in a group from the start.
machine SatelliteMember {
  on start { emit Multicast(payload: ProcJoin(group: "g", pid: 1)) }
}

/// A peer that sends messages without having a session.
machine SatelliteStranger {
  on Intrude {
    send Upstream(numbered: NumberedMessage(number: 2, payload: Note(9))) to 1
    send Release to 3
  }
}

stack SteeredParents = OrderPort, SatelliteOperator, Parent
stack MemberSatellites = SatelliteMember, SatelliteTalker, Satellite
stack Strangers = SatelliteStranger

/// Records the satellites that each node regards as group members, and checks that joins and leaves alternate.
monitor Presence {
  state {
    members: map<Node, set<Node>> = {}
    /// The satellites that have left a group on any node, that have been without a parent, and that have shut down.
    departed: set<Node> = {}
    detached: set<Node> = {}
    stopped: set<Node> = {}
  }
  on Deliver(payload, from) at node {
    let before = get(members, node) ?? {}
    match payload {
      ProcJoin(_, _) => {
        assert joinsOnce: from not in before
        members[node] := before + { from }
      }
      ProcLeave(_, _, _) => {
        assert leavesOnce: from in before
        members[node] := before - { from }
        departed := departed + { from }
      }
      JoinList(_) => members[node] := before + { from }
      _ => ignore "the payload is no join or leave"
    }
  }
  /// After a gap, the lists of a snapshot replace what the satellite knew of the others, as they do in `Cpg`.
  on Missed at node {
    when get(members, node) is Some(known) else "the satellite knows no member"
    members[node] := known & { node }
  }
  on Detached at node { detached := detached + { node } }
  on ParentLeft at node { stopped := stopped + { node } }
  on crash at node { members := members - { node } }
}

/// The groups on a parent miss a satellite's message only if they have seen the satellite leave.
monitor Unskipped {
  state {
    /// By parent, the last note of satellite 3; none after it has left.
    latest: map<Node, int> = { 1: 0, 2: 0 }
  }
  on Deliver(payload, from) at node {
    when from == 3 and node != 3 else "the delivery is not from the satellite, or not at a parent"
    match payload {
      Note(id) => {
        assert noHiddenGap: id == (get(latest, node) ?? id - 1) + 1
        latest[node] := id
      }
      ProcLeave(_, _, _) => latest := latest - { node }
      _ => ignore "the payload is no note or leave"
    }
  }
}

/// Two parents, each of which has quorum alone, and two satellites in one group.
base model SatelliteFleetRules of SatelliteRules {
  nodes parents: 2 of SteeredParents {
    OrderPort { order: 5, quorum: 1 },
    Parent { satellites: { 3: [], 4: [] }, window: 1 }
  }
  nodes satellites: 2 of MemberSatellites
  nodes order: 1 of Orders { all: { 1, 2 } }
  world {
    crashes <= 0
    operator SendNote at { 3 } <= 0
  }
  monitors Bonds, Forwarded, Beyond, Whole, Presence
  begins adopted: (forall s in satellites: s.ownProcesses != {}) and forall p in parents: size(p.directory.byNode) == 2
  always kept: true
  always quorate: true
  always ofQuorateRing: true
  sometimes moved: true
  /// The index by group lists exactly the nodes that have a process in it.
  always groupsIndexed:
    forall p in parents:
      get(p.directory.byGroup, "g") ?? {} == { n for n, processes in p.directory.byNode where processes != {} }
  /// No parent is assigned more satellites than its capacity.
  always withinCapacity:
    forall p in parents:
      forall q, most in p.capacity: size({ s for s, k in p.known where parentOf(k.owner) == Some(q) }) <= most
  fair weak deliver
}

/// An operator moves a satellite while another multicasts. No message is missed, no satellite is ever without a parent, and every move
/// completes.
model SatellitesMoved of SatelliteFleetRules {
  world {
    operator SendNote at { 4 } <= 1
    operator AskMove(parent in { 2 }) at { 1 } <= 1
  }
  always seamless: Presence.detached == {} and Presence.departed == {}
  sometimes moved: exists s in satellites: s.id == 3 and s.parent == Some(2)
  always eventually arrives:
    forall s in satellites: s.outbox == [] and exists p in parents: s.id in p.open and s.parent == Some(p.id)
  expect holds
}

/// A drained parent ends without satellites.
model SatellitesDrained of SatelliteFleetRules {
  world {
    operator AskDrain at parents <= 2
    operator AskRebalance at { 1 } <= 1
  }
  sometimes moved: exists p in parents: size(p.open) == 2
  always eventually empty: forall p in parents: p.id in p.drained implies p.open == {} and p.handingOver == {}
  expect holds
}

/// One parent is drained, and the other dies. The drained one adopts the satellites, so that none of them counts as lost.
model SatellitesLastResort of SatelliteFleetRules {
  world {
    schedule {
      run AskDrain at 1
      crash 2
    }
  }
  always stays: Presence.departed == {}
  always eventually adopted: 2.up or size(1.open) == 2
  sometimes moved: 1.drained == { 1 } and not 2.up and size(1.open) == 2
  expect holds
}

/// One node crashes. A satellite leaves its group only if it is that node.
model SatellitesGrouped of SatelliteFleetRules {
  world { crashes <= 1 }
  within ring:
    (forall o in order: o.up)
      and forall p in parents: p.cursor == None and not exists s, k in p.known: k.gone and k.tried == {}
  always stays: forall s in satellites: s.up implies s.id not in Presence.departed
  sometimes moved: Presence.departed != {}
  expect holds
}

/// Each parent has a capacity of one. The satellite of a crashed parent leaves its group exactly once.
model SatellitesFull of SatelliteFleetRules {
  nodes parents: 2 of SteeredParents {
    OrderPort { order: 5, quorum: 1 },
    Parent { satellites: { 3: [], 4: [] }, parents: { 1: 1, 2: 1 } }
  }
  nodes satellites: 2 of MemberSatellites
  nodes order: 1 of Orders { all: { 1, 2 } }
  world { crashes <= 1 }
  within ring: (forall o in order: o.up) and forall s in satellites: s.up
  always eventually down:
    forall p in parents: (p.up and exists q in parents: not q.up) implies size(Presence.members[p.id]) == 1
  expect holds
}

/// A satellite shuts down. Its processes have left their group before it receives the confirmation.
model SatellitesLeave of SatelliteFleetRules {
  world {
    operator SendNote at { 3 } <= 1
    operator LeaveParent at { 3 } <= 1
  }
  within ring: forall p in parents: no s, k in p.known: k.gone and k.owner != NoParent
  always known: Presence.stopped subset Presence.departed
  sometimes moved: Presence.stopped != {}
  expect holds
}

/// One ring member is not a parent, and a peer without a session sends messages.
model SatellitesStrange of SatelliteFleetRules {
  nodes parents: 2 of SteeredParents {
    OrderPort { order: 5, quorum: 1 },
    Parent { satellites: { 3: [2], 4: [] }, parents: { 1: 5 } }
  }
  nodes satellites: 2 of MemberSatellites
  nodes order: 1 of Orders { all: { 1, 2 } }
  nodes strangers: 1 of Strangers
  world {
    operator Intrude at strangers <= 1
  }
  always onlyParents: forall p in parents: p.id == 2 implies p.sessions == {}
  always unmoved: Presence.detached == {} and Beyond.heard == {}
  expect holds
}

/// From the initial state, with one claim at a time. Both satellites are bound, but not a third that has the parent's node id.
model SatellitesAdmitted of SatelliteFleetRules {
  nodes parents: 1 { OrderPort { order: 4 }, Parent { satellites: { 1: [], 2: [], 3: [] } } }
  nodes order { all: { 1 } }
  begins adopted: true
  always disjoint: forall p in parents: not keys(p.sessions) meets p.Parent.members
  always eventually admitted: forall s in satellites: s.ownProcesses != {}
  expect holds
}

/// The parents come from different rings. One of them first delivers messages that the other does not.
model SatellitesMerged of SatelliteFleetRules {
  nodes parents: 2 of SteeredParents {
    OrderPort { order: 4, quorum: 1, stragglers: { 2 } },
    Parent { satellites: { 3: [] } }
  }
  nodes satellites: 1 of MemberSatellites
  nodes order: 1 of Orders { all: { 1, 2 } }
  begins adopted: true
  always eventually seen: forall p in parents: p.directory.byNode != {}
  expect holds
}

/// One parent delivers such a message at any time. This happens if the sender is not a parent, because the state exchange does not wait
/// for it.
model SatellitesStraggle of SatellitesMerged {
  world {
    operator Straggle at { 2 } <= 1
  }
  always eventually seen: forall p in parents: p.directory.byNode != {}
  expect holds
}

/// A parent is partitioned off while a satellite multicasts, and then rejoins.
model SatellitesReturn of SatelliteFleetRules {
  nodes parents: 2 of SteeredParents {
    OrderPort { order: 4, quorum: 2, heavy: { 1 } },
    Parent { satellites: { 3: [1] } }
  }
  nodes satellites: 1 of MemberSatellites
  nodes order: 1 of Orders { all: { 1, 2 } }
  world {
    operator SendNote at { 3 } <= 2
    operator IsolateParent(alone in { 2 }) at order <= 1
    operator Reunite at order <= 1
  }
  monitors Bonds, Forwarded, Beyond, Presence, Unskipped
  begins adopted: (forall s in satellites: s.ownProcesses != {}) and forall p in parents: p.directory.byNode != {}
  sometimes moved: get(Beyond.heard, 2) == Some([NoteId(from: 3, id: 2)])
  expect holds
}

/// Reloads remove a satellite and add it again, on one parent at a time. Once the parents' configurations agree, the replicated table
/// matches them.
model SatellitesReloads of SatelliteFleetRules {
  nodes parents: 2 of SteeredParents { OrderPort { order: 4, quorum: 1 }, Parent { satellites: { 3: [] } } }
  nodes satellites: 1 of MemberSatellites
  nodes order: 1 of Orders { all: { 1, 2 } }
  world {
    operator AskReload(listed in { false, true }) at parents <= 3
  }
  monitors Bonds, Forwarded, Beyond, Presence
  begins adopted: (forall s in satellites: s.ownProcesses != {}) and forall p in parents: p.directory.byNode != {}
  within tries: forall p in parents: p.index <= 40
  sometimes moved: Presence.departed != {} and forall p in parents: p.directory.byNode != {}
  always eventually comes:
    (forall p in parents: p.configured != {})
      implies (forall s in satellites: s.id in keys(Forwarded.quorate))
        and forall _, there in Presence.members: there == { 3 }
  always eventually goes:
    (forall p in parents: p.configured == {})
      implies Forwarded.quorate == {} and forall p in parents: p.known == {} and Presence.members[p.id] == {}
  expect holds
}

/// A satellite multicasts, and a broken connection keeps the delivery from it until it has been removed and added again.
model SatellitesRelisted of SatellitesReloads {
  nodes parents: 1 of SteeredParents { OrderPort { order: 2, quorum: 1 }, Parent { satellites: { 3: [] } } }
  nodes order: 1 of Orders { all: { 1 } }
  nodes satellites: 1 of MemberSatellites
  world {
    operator SendNote at { 3 } <= 1
    operator AskReload(listed in { false, true }) at parents <= 2
    cuts <= 1
  }
  within linked: forall p in parents: forall o in order: connected(p, o)
  always eventually comes: true
  always eventually goes: true
  expect holds
}
