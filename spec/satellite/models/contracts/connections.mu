/// The contract of the connections between parents and satellites, and both machines against it.
///
/// From a `Hello` on, messages arrive once, in order and without a gap, until the connection breaks. Each end may learn of that late, or
/// give up a connection that works. A satellite may never learn of it, if the same parent connects again first.

use satellite/parent: Parent
use satellite/satellite: Downstream, GroupSnapshot, Hello, Relayed, Missed, SequenceNumber, Watermark, Lost, Satellite,
  LeaveParent
use satellite/messages: parentOf
use satellite/event-log: weightOf
use totem/types: Multicast
use votequorum/messages: QuorumChanged
use satellite/models/fleet: AskDrain, AskRebalance, Presence, SatelliteMember, SatelliteOperator
use satellite/models/satellite: Beyond, Bonds, Forwarded, IsolateParent, Order, OrderPort, Reunite, SatelliteRules,
  SatelliteTalker, SendNote

/// From the checker's links, at both ends.
signal Broke(peer: Node)

machine AnyConnection {
  config {
    /// The peers whose loss may be noticed late.
    late: set<Node> = {}
  }
  state {
    isBreached: bool = false
  }
  timer notices(peer: Node) = 1s
  on Broke(peer) {
    if peer in config.late { arm notices(peer) } else { emit Lost(peer) }
  }
  on notices(peer) { emit Lost(peer) }
  on Hello from peer { cancel notices(peer) }
  on Downstream(sequence) from peer { notice(peer, sequence) }
  on Relayed(sequence) from peer { notice(peer, sequence) }
  on Watermark(sequence) from peer { notice(peer, sequence) }
  on GroupSnapshot(sequence) from peer { notice(peer, sequence) }
  /// Only a `Hello` opens a connection, so no event can come before the notice. The models end such a run.
  routine notice(peer: Node, sequence: SequenceNumber) {
    when armed(notices(peer)) else "the connection is whole"
    isBreached := true
    emit Missed(sequence)
  }
}

/// The contract of quorum (see `votequorum/models/contracts/quorum`): the verdict changes within a ring.
signal ReverseQuorum

machine AnyVerdict {
  state {
    told: QuorumChanged? = None
  }
  on QuorumChanged as now { told := Some(now) }
  on ReverseQuorum {
    when told is Some(it) else "the ring has no verdict yet"
    emit QuorumChanged(not it.quorate, members: it.members, total: it.total, quorum: it.quorum, expected: it.expected)
  }
}

/// A process multicasts a message of this size to the group, or leaves it.
signal Publish(bytes: int)
signal Quit

machine GroupUser {
  on Publish(bytes) {
    emit Multicast(payload: GroupMcast(group: "g", pid: 1, body: "", size: bytes))
  }
  on Quit { emit Multicast(payload: ProcLeave("g", 1, NodeDown)) }
}

stack ConnectedParents = AnyConnection, OrderPort, AnyVerdict, SatelliteOperator, SatelliteTalker, Parent
stack ConnectedSatellites = AnyConnection, SatelliteMember, GroupUser, SatelliteTalker, Satellite
stack ConnectedOrders = AnyConnection, Order

base model ConnectionRules of SatelliteRules {
  nodes parents: 2 of ConnectedParents { OrderPort { order: 4, quorum: 1 }, Parent { satellites: { 3: [1] } } }
  nodes satellites: 1 of ConnectedSatellites { AnyConnection { late: { 1, 2 } } }
  nodes order: 1 of ConnectedOrders { Order { all: { 1, 2 } } }
  world {
    links stream, notice Broke
    crashes <= 0
    operator SendNote at { 3 } <= 0
  }
  monitors Bonds, Forwarded, Beyond, Presence
  begins adopted: forall s in satellites: s.ownProcesses != {} and forall p in parents: s.id in keys(p.directory.byNode)
  within ring: forall o in order: o.up and forall p in parents: not p.up or connected(p, o)
  within contract: no s in satellites: s.isBreached
  always kept: true
  always quorate: true
  always ofQuorateRing: true
  sometimes moved: true
  /// A parent's counters and indexes are those of its table and its log.
  always loadsAreCounted:
    forall p in parents:
      forall q, count in p.load: count == size({ s for s, k in p.known where parentOf(k.owner) == Some(q) })
  always logIsWeighed:
    forall p in parents:
      p.weight == sum([weightOf(e.event) for e in p.replayBuffer])
        and (p.weight <= p.Parent.config.weight or size(p.replayBuffer) == 1)
  always groupsIndexed:
    forall p in parents:
      p.directory.byGroup == { "g": keys(p.directory.byNode) for _ in [1] where p.directory.byNode != {} }
  always directoryHasTable:
    forall p in parents:
      forall s, k in p.known: p.Parent.phase == Acting implies get(p.directory.byNode, s) ?? {} == k.processes
  always goneIsAbsent:
    forall p in parents:
      forall s, k in p.known:
        p.Parent.phase == Acting
          implies (k.owner != NoParent or k.gone) and (not k.gone or k.processes == {} and not k.owner is Held(_, _))
  always sessionsCoverOpen: forall p in parents: p.open subset keys(p.sessions)
}

/// A satellite sends two messages, and its connection breaks at any moment.
model OnAnyConnection of ConnectionRules {
  world {
    cuts <= 1
    operator SendNote at { 3 } <= 2
    operator Lost(peer in { 1, 3 }) at { 1, 3 } <= 1
  }
  within tries: forall p in parents: p.index <= 14
  expect holds
}

/// Either parent loses its quorum or regains it, while the ring stays.
model ParentsOnAnyQuorum of ConnectionRules {
  world {
    operator ReverseQuorum at parents <= 2
  }
  fair weak deliver
  always eventually followsQuorum: (forall p in parents: p.Parent.quorate) == (3.id in keys(Forwarded.quorate))
  expect holds
}

/// One parent with the smallest limits, and a satellite whose process sends large messages and leaves its group.
model SmallestLog of ConnectionRules {
  nodes parents: 1 {
    OrderPort { order: 3 },
    Parent { satellites: { 2: [] }, history: 2, weight: 8, mark: 1, window: 1, retries: 1 }
  }
  nodes order { Order { all: { 1 } } }
  world {
    operator Lost(peer in { 2 }) at { 1 } <= 1
    operator Publish(bytes in { 3, 9 }) at { 2 } <= 2
    operator Quit at { 2 } <= 1
  }
  within tries: 1.index <= 16
  fair weak deliver, timers
  always eventually emptied: 2.outbox == [] and 2.id in 1.open
  assume within tries, ring
  expect holds
}

/// For steered walks: four ring members, of which one is no parent, with small limits and all commands.
model ConnectionsDeep of ConnectionRules {
  nodes parents: 4 {
    OrderPort { order: 7, quorum: 3, rejoins: true },
    Parent {
      satellites: { 5: [1], 6: [] },
      parents: { 1: 1, 2: 2, 3: 1 },
      history: 4,
      weight: 16,
      mark: 2,
      window: 1,
      retries: 1
    }
  }
  nodes satellites: 2 { AnyConnection { late: { 1, 2, 3 } } }
  nodes order { Order { all: { 1, 2, 3, 4 }, carriesOver: true } }
  world {
    timers early <= 100
    crashes
    restarts
    cuts
    operator SendNote at satellites
    operator Publish(bytes in { 3, 9 }) at satellites
    operator LeaveParent at satellites
    operator AskDrain at { 1 }
    operator AskRebalance at { 2 }
    operator Lost(peer in { 5, 6 }) at parents
    operator IsolateParent(alone in { 1, 2, 3, 4 }) at order
    operator Reunite at order
    operator ReverseQuorum at parents
  }
}
