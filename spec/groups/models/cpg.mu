/// Process groups under partitions and merges. `Sync` and `Cpg` are the real machines, and a sequencer that provides extended virtual
/// synchrony replaces the ring.

use totem/types: Ring, Payload, SyncDone, Multicast, Deliver, Transitional, Regular, AwaitStability, MessagesStable
use totem/sync: Sync
use groups/cpg: Cpg, Client, Address, CpgJoin, CpgLeave, CpgMcast, CpgFinalize, CpgDeliver, CpgConfchg

/// The messages between the nodes and the sequencer, which orders the multicasts of each ring.
message Carry(ring: Ring, payload: Payload)
message TooLate(payload: Payload)
message Sequenced(payload: Payload, from: Node)
message RingFormed(ring: Ring, along: set<Node>, members: set<Node>)

/// Inputs from the environment: a node is partitioned away, the network heals, the ring forms again, or a client sends a message.
signal Break(alone: Node)
signal Mend
signal Reform
signal Speak

machine GroupSequencer {
  config {
    all: set<Node>
  }
  state {
    rings: map<Node, Ring> = {}
    members: map<Node, set<Node>> = {}
    highest: int = 0
    apart: set<Node> = {}
  }

  on start { form(config.all) }
  on Break(alone) {
    when apart == {} else "another network change is in progress"
    apart := { alone }
    form(config.all - apart)
    form(apart)
  }
  on Mend {
    when apart != {} else "they are together"
    apart := {}
    form(config.all)
  }
  on Reform {
    when apart == {} else "another network change is in progress"
    form(config.all)
  }

  routine form(view: set<Node>) {
    highest := highest + 1
    let ring = Ring(rep: min(view), seq: highest)
    for n in view {
      let along = { m for m in view where get(rings, n) is Some(_) and get(rings, m) == get(rings, n) } + { n }
      send RingFormed(ring, along: along, members: view) to n
    }
    members := members + { n: view for n in view }
    rings := rings + { n: ring for n in view }
  }

  on Carry(ring, payload) from peer {
    if get(rings, peer) == Some(ring) {
      send Sequenced(payload, from: peer) to { n for n, r in rings where r == ring }
    } else {
      send TooLate(payload) to peer
    }
  }
}

/// A node's connection to the sequencer. It is FIFO, so the old ring's messages arrive before the new ring. A message that was too late
/// for the old ring is resent after the new ring's synchronisation.
machine GroupPort {
  config {
    sequencer: Node
  }
  state {
    current: Ring = Ring(rep: self, seq: 0)
    late: list<Payload> = []
  }
  on Multicast(payload) { send Carry(ring: current, payload: payload) to config.sequencer }
  on Sequenced(payload, from) { emit Deliver(payload, from: from) }
  /// The sequencer sends a message to all members of the ring at once.
  on AwaitStability(ring) { emit MessagesStable(ring) }
  on TooLate(payload) {
    match payload {
      ProcJoin(_, _) => late := append(late, payload)
      ProcLeave(_, _, _) => late := append(late, payload)
      GroupMcast(_, _, _, _) => late := append(late, payload)
      FilterMcast(_, _) => late := append(late, payload)
      _ => ignore "the message belongs to a finished synchronisation"
    }
  }
  on RingFormed(ring, along, members) {
    current := ring
    emit Transitional(ring, members: along)
    emit Regular(ring, members: members)
  }
  on SyncDone {
    for payload in late { send Carry(ring: current, payload: payload) to config.sequencer }
    late := []
  }
}

/// A client whose messages are all different.
machine GroupTalker {
  state {
    said: 0..2 = 0
  }
  on Speak {
    said := said + 1
    emit CpgMcast(client: 1, body: if said == 1 then "a" else "b", size: 1)
  }
}

stack Grouped = GroupPort, Sync, Cpg, GroupTalker
stack GroupSequencers = GroupSequencer

/// A client of a node.
type GroupClient as "Seat" = { node: Node, client: int }
type ReceivedMessage as "Said" = { from: Node, body: text }
/// A client, and a node that it observes.
type Observation as "Sight" = { seat: GroupClient, node: Node }

/// The invariants for the members of a group.
monitor Groups {
  state {
    /// The membership that was last reported to each client.
    views: map<GroupClient, set<Address>> = {}
    /// The messages that each client has received since it joined.
    heard: map<GroupClient, list<ReceivedMessage>> = {}
    /// The messages that a node's client had received when it entered the observer's view.
    old: map<Observation, list<ReceivedMessage>> = {}
  }

  on CpgConfchg(clients, members, left, joined) at node {
    // The lists of left and joined processes agree with the new membership.
    assert disjoint: no l in left: Address(node: l.node, pid: l.pid) in members
    assert included: forall j in joined: Address(node: j.node, pid: j.pid) in members
    for c in clients {
      let seat = GroupClient(node: node, client: c)
      let came = { Address(node: j.node, pid: j.pid) for j in joined }
      let went = { Address(node: l.node, pid: l.pid) for l in left }
      let own = Address(node: node, pid: 7)
      // A client that rejoins starts with an empty history.
      match if own in came then None else get(views, seat) {
        None => heard[seat] := []
        Some(before) => {
          assert explained: before + came - went == members
          assert changed: not came meets before and went subset before
        }
      }
      views[seat] := members
      if own not in members { views := views - { seat } }
      for j in joined {
        old[Observation(seat: seat, node: j.node)] := get(heard, GroupClient(node: j.node, client: 1)) ?? []
      }
    }
  }

  on CpgDeliver(clients, node: from, parts) at node {
    for c in clients {
      let seat = GroupClient(node: node, client: c)
      assert member: seat in keys(views)
      assert fromMember: exists m in get(views, seat) ?? {}: m.node == from
      let said = ReceivedMessage(from: from, body: parts[0])
      let mine = get(heard, seat) ?? []
      assert once: said not in toSet(mine)
      // Two clients receive their common messages in the same order.
      assert ordered:
        forall other, theirs in heard:
          said in toSet(theirs) implies no x in toSet(mine): x in toSet(theirs) and x not in toSet(before(theirs, said))
      // The messages of a continuous member arrive without gaps.
      let theirs = get(heard, GroupClient(node: from, client: 1)) ?? []
      let since = toSet(theirs) - toSet(get(old, Observation(seat: seat, node: from)) ?? [])
      assert unbroken: forall x in since: x.from == from and x in toSet(before(theirs, said)) implies x in toSet(mine)
      heard[seat] := append(mine, said)
    }
  }
}

/// Counts each node's deliveries on its ring, so that nodes can be compared at the same point of the order.
monitor Places {
  state {
    at: map<Node, int> = {}
  }
  on Deliver at node { at[node] := (get(at, node) ?? 0) + 1 }
  on Regular at node { at[node] := 0 }
}

/// Two nodes have one client each, and one message is sent. One node is partitioned away.
model Groups2 {
  nodes members: 2 of Grouped {
    GroupPort { sequencer: 3 },
    Sync { services: { 2 } },
    Cpg { enabled: true, underWay: 1_000 }
  }
  nodes sequencer: 1 of GroupSequencers { all: { 1, 2 } }
  world {
    links stream
    operator CpgJoin(client in { 1 }, group in { "g" }, pid in { 7 }) at members <= 2
    operator Speak at members <= 1
    operator Break(alone in { 2 }) at sequencer <= 1
  }
  monitors Groups, Places
  /// Synchronised on one ring, members know the same processes.
  always sameProcesses:
    forall a, b in members:
      a.Cpg.ring == b.Cpg.ring and a.synchronised and b.synchronised and get(Places.at, a.id) == get(Places.at, b.id)
        implies a.processes == b.processes
  sometimes both: forall n in members: size(n.processes) == 2
  sometimes talks: exists n in members: get(Groups.heard, GroupClient(node: n.id, client: 1)) ?? [] != []
  expect holds
}

/// The partition heals.
model Groups2Merges of Groups2 {
  world {
    operator Speak at members <= 0
    operator Mend at sequencer <= 1
  }
  sometimes talks: exists n in members: size(n.processes) == 2 and n.Cpg.ring.seq == 4
  expect holds
}

/// Clients leave or disconnect at any time.
model Groups2Leaves of Groups2 {
  world {
    operator CpgLeave(client in { 1 }) at { 1 } <= 1
    operator CpgFinalize(client in { 1 }) at { 2 } <= 1
  }
  expect holds
}

/// The next ring interrupts a synchronisation, after one node has sent a message in its own partition.
model Groups2Away of Groups2 {
  world {
    operator Speak at { 2 } <= 2
    operator Mend at sequencer <= 1
    operator Reform at sequencer <= 1
  }
  /// The node is partitioned away once both clients are members. It sends one message there, and one on the last ring.
  within met: forall s in sequencer: s.highest == 1 or forall n in members: n.clients == joined()
  within silent:
    forall s in sequencer:
      forall n in members: n.said == 0 or n.said == 1 and s.highest >= 3 and size(n.Cpg.members) == 1 or s.highest >= 5
  expect holds
}

fn joined(): map<int, Client> = { 1: Client(group: "g", pid: 7, membership: Joined) }
