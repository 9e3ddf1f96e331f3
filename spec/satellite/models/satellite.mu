/// Models of satellites and their parents. A sequencer node (`Order`) replaces the ring below the parents. Like extended virtual
/// synchrony, it delivers messages in one total order to the members of each ring.

use totem/recording: StoppedCleanly, Unrecorded
use totem/types: Ring, Payload, SyncDone, Multicast, Deliver, Straggling, Transitional, Regular
use votequorum/messages: QuorumChanged, RingQuorum, AuthorityChanged
use satellite/satellite: Satellite, SequenceNumber, Lost, Attached, Reached, Missed, QuorumForwarded
use satellite/parent: Parent
use satellite/messages: Ownership, ParentMessage, ParentMulticast, ParentDeliver, parentOf

/// The content of a multicast: a message between parents, or a payload from a process on a parent.
type Load = BetweenParents as "Words"(word: ParentMessage) | Plain(payload: Payload)
/// To the sequencer: a multicast on this ring.
message Carry(ring: Ring, load: Load)
/// From the sequencer: a delivery.
message Ordered(load: Load, from: Node)
/// To the sequencer: the parent has restarted.
message Rejoin
/// From the sequencer: a new ring. `along` is the receiver's transitional configuration.
message Formed(ring: Ring, along: set<Node>, members: set<Node>)
/// From the sequencer: every parent outside this ring is down, so it has no rival.
message Unrivalled(ring: Ring)

/// A fault: one parent is partitioned from the others. It learns of this only when its next ring is installed.
signal IsolateParent as "Part"(alone: Node)
/// A process on the node multicasts a `Note`.
signal SendNote as "Speak"
/// It multicasts two in a row.
signal SendTwoNotes
/// The partitions merge into one ring.
signal Reunite

/// The sequencer, which forms the rings and orders their messages. Unlike the ring's contract (cluster/models/abstract-ring), it delivers
/// nothing in a transitional configuration, and only `AnyVerdict` changes its quorum within a ring.
machine Order {
  config {
    all: set<Node>
    /// Ring sequence numbers begin above this value. With `forgets`, they begin at 1 again when a parent restarts.
    before: int = 0
    forgets: bool = false
    /// A multicast that its ring has not ordered is delivered on the sender's present ring, and not dropped.
    carriesOver: bool = false
    /// The parents have a CIB, and a crash counts as a fencing.
    grantsAuthority: bool = false
  }
  durable {
    highest: int = config.before
  }
  state {
    rings: map<Node, Ring> = {}
  }

  on start { form(config.all) }
  on Lost(peer) {
    when peer in keys(rings) else "it is no parent"
    let others = { n for n, r in rings where r == rings[peer] } - { peer }
    rings := rings - { peer }
    if others != {} { form(others) } else { grantAuthority() }
  }
  on IsolateParent(alone) {
    when size(keys(rings)) > 1 else "there is no other parent"
    form(keys(rings) - { alone })
    form({ alone })
  }

  on Reunite {
    when size({ r for _, r in rings }) > 1 else "the parents are already on one ring"
    form(keys(rings))
  }

  on Rejoin from peer {
    rings := rings - { peer }
    if config.forgets { highest := 0 }
    form(keys(rings) + { peer })
  }

  routine form(view: set<Node>) {
    highest := highest + 1
    let ring = Ring(rep: min(view), seq: highest)
    for n in view {
      let along = { m for m in view where get(rings, n) is Some(_) and get(rings, m) == get(rings, n) } + { n }
      send Formed(ring, along: along, members: view) to n
    }
    rings := rings + { n: ring for n in view }
    grantAuthority()
  }
  routine grantAuthority() {
    when config.grantsAuthority and size(toSet(values(rings))) == 1 else "no ring gains authority"
    for n, ring in rings { send Unrivalled(ring) to n }
  }

  on Carry(ring, load) from peer {
    when peer in rings and (rings[peer] == ring or config.carriesOver) else "the sender is no longer on that ring"
    send Ordered(load, from: peer) to { n for n, r in rings where r == rings[peer] }
  }
}

/// The last fragment of a message arrives, and only this node has the earlier fragments and delivers it.
signal Straggle

/// A parent's interface to the sequencer. It emits the signals of Totem and votequorum.
machine OrderPort {
  config {
    order: Node
    quorum: int
    rejoins: bool = false
    /// These nodes have two votes.
    heavy: set<Node> = {}
    /// Only these nodes deliver a fragmented message that was begun on the previous ring.
    stragglers: set<Node> = {}
  }
  durable {
    started: bool = false
  }
  state {
    current: Ring = Ring(rep: self, seq: 0)
  }
  on start {
    if started { send Rejoin to config.order }
    started := config.rejoins
  }
  on ParentMulticast(content) {
    send Carry(ring: current, load: BetweenParents(content)) to config.order
  }
  on Multicast(payload) { send Carry(ring: current, load: Plain(payload)) to config.order }
  on Ordered(load, from) {
    match load {
      BetweenParents(content) => emit ParentDeliver(content, from: from)
      Plain(payload) => emit Deliver(payload, from: from)
    }
  }
  on Formed(ring, along, members) {
    current := ring
    emit Transitional(ring, members: along)
    emit Regular(ring, members: members)
    if self in config.stragglers { emit ParentDeliver(Claim({}), from: self) }
    let votes = size(members) + size(members & config.heavy)
    emit QuorumChanged(
      quorate: votes >= config.quorum,
      members: members,
      total: votes,
      quorum: config.quorum,
      expected: 2 * config.quorum - 1
    )
    emit SyncDone(ring)
    if self in config.stragglers { emit ParentDeliver(Claim({}), from: self) }
  }
  on Unrivalled(ring) { emit AuthorityChanged(ring, mayAct: true) }
  on Straggle {
    emit Straggling(now: true)
    emit ParentDeliver(Claim({}), from: self)
    emit Deliver(payload: Note(0), from: self)
    emit Straggling(now: false)
  }
}

/// A process that multicasts notes with increasing numbers, also across restarts.
machine SatelliteTalker {
  durable {
    said: int = 0
  }
  on SendNote { sendNote() }
  on SendTwoNotes {
    sendNote()
    sendNote()
  }
  routine sendNote() {
    said := said + 1
    emit Multicast(payload: Note(said))
  }
}

stack ModelParents = OrderPort, SatelliteTalker, Parent
stack ModelSatellites = SatelliteTalker, Satellite
stack Orders = Order

/// Identifies a note by its sender and number.
type NoteId as "Remark" = { from: Node, id: int }

/// A satellite's epochs increase, also across restarts. Within one incarnation, so do the sequence numbers of its deliveries.
monitor Bonds {
  state {
    bonds: map<Node, SequenceNumber> = {}
    reached: map<Node, SequenceNumber> = {}
  }
  on Attached(parent, epoch) at node {
    assert later: comesLater(get(bonds, node), epoch)
    bonds[node] := epoch
  }
  on Reached(sequence) at node {
    assert onwards: comesLater(get(reached, node), sequence)
    reached[node] := sequence
  }
  on crash at node { reached := reached - { node } }
  on Unrecorded at node { reached := reached - { node } }
}

/// Records the quorum state that each quorate satellite reports to its clients.
monitor Forwarded {
  state {
    quorate: map<Node, RingQuorum> = {}
  }
  on QuorumForwarded(verdict) at node {
    quorate := if verdict.quorate then quorate + { node: verdict } else quorate - { node }
  }
  on crash at node { quorate := quorate - { node } }
  /// A satellite whose parent does not answer exits while it is quorate.
  on StoppedCleanly at node { quorate := quorate - { node } }
  on Unrecorded at node { quorate := quorate - { node } }
}

fn comesLater(old: SequenceNumber?, new: SequenceNumber): bool = match old {
  None => true
  Some(o) =>
    o.ring.seq < new.ring.seq
      or o.ring.seq == new.ring.seq and o.ring.rep < new.ring.rep
      or o.ring == new.ring and o.index < new.index
}

/// Checks the delivery of notes: at most once, in the sender's order, and without unreported gaps on satellites.
monitor Beyond {
  state {
    /// The notes that each node has delivered, oldest first.
    heard: map<Node, list<NoteId>> = {}
    satellites: set<Node> = {}
    /// `missing` has the satellites that were notified of a gap. `unsure` has the nodes that have delivered no note since a gap or a
    /// restart.
    missing: set<Node> = {}
    unsure: set<Node> = {}
  }
  on Attached at node { satellites := satellites + { node } }
  on Missed at node {
    missing := missing + { node }
    unsure := unsure + { node }
  }
  on crash at node {
    unsure := unsure + { node }
    // A restarted parent has new clients, which may receive a note again.
    if node not in satellites { heard := heard - { node } }
  }
  on Deliver(payload, from) at node {
    when payload is Note(id) else "of process groups"
    let now = NoteId(from: from, id: id)
    let mine = get(heard, node) ?? []
    assert once: now not in toSet(mine)
    // The notes of one sender are delivered in the order in which they were sent.
    assert inOrder: forall x in toSet(mine): x.from == from implies x.id < id
    // No node has delivered a note between two consecutive deliveries of a satellite, unless the satellite was notified of a gap.
    assert unbroken:
      node not in satellites or node in unsure or forall _, theirs in heard: follows(theirs, last(mine), now)
    heard[node] := append(mine, now)
    unsure := unsure - { node }
  }
}

/// Whether `next` directly follows `one` in the deliveries `all`, if both occur there. If `one` is `None`, `next` must be the first.
fn follows(all: list<NoteId>, one: NoteId?, next: NoteId): bool =
  next not in toSet(all)
    or match one {
      None => before(all, next) == []
      Some(o) => o not in toSet(all) or last(before(all, next)) == Some(o)
    }

/// No satellite is notified of a gap. This holds as long as the parents' replay buffers are large enough.
monitor Whole {
  on Missed at node { assert whole: false }
}

fn sentBy(n: Node, all: list<NoteId>): list<NoteId> = [x for x in all where x.from == n]

/// Three parents and two satellites: a parent dies, or its connection to a satellite breaks.
base model SatelliteRules {
  nodes parents: 3 of ModelParents { OrderPort { order: 6, quorum: 2 }, Parent { satellites: { 4: [1], 5: [2] } } }
  nodes satellites: 2 of ModelSatellites
  nodes order: 1 of Orders { all: { 1, 2, 3 } }
  world {
    links stream, notice Lost
    crashes <= 1
    operator SendNote at { 4 } <= 1
    timers early <= 0
  }
  monitors Bonds, Forwarded, Beyond, Whole
  begins adopted: forall p in parents: forall s in satellites: s.phase == Bound and s.last is Some(_)
  within ring: forall o in order: o.up
  /// At the same sequence number all parents have the same state.
  always agreed:
    forall a, b in parents:
      a.phase == Acting and b.phase == Acting and a.Parent.ring == b.Parent.ring and a.index == b.index
        implies a.known == b.known
  /// A parent holds a satellite only by a claim that was delivered to the parent itself.
  always claimed:
    forall p in parents:
      forall s, session in p.sessions:
        p.phase == Acting
          implies p.known[s].owner
            in { Claimed(parent: p.id, epoch: session.epoch), Held(parent: p.id, epoch: session.epoch) }
  /// Only a quorate node remains a parent.
  always quorate: forall p in parents: p.phase == Acting and p.sessions != {} implies size(p.Parent.members) >= 2
  /// A satellite retains each message that it sent until it is delivered back.
  always kept: forall s in satellites: size(s.outbox) + size(sentBy(s.id, get(Beyond.heard, s.id) ?? [])) >= s.count
  /// A satellite without a parent is not quorate.
  always isolated: forall s in satellites: s.id in keys(Forwarded.quorate) implies s.phase == Bound
  /// A satellite is quorate only with a ring that had quorum.
  always ofQuorateRing: forall _, verdict in Forwarded.quorate: size(verdict.members) >= 2
  /// A satellite that has a parent and knows the parent's ring is quorate.
  always regains:
    forall s in satellites:
      s.up and s.phase == Bound and s.latest == s.sessionEpoch.ring implies s.id in keys(Forwarded.quorate)
  /// A parent forwards events only to satellites that it holds in the replicated table, and to none without quorum.
  always serves:
    forall p in parents:
      forall s in p.open:
        p.phase == Waiting
          or p.phase == Acting and p.known[s].owner is Held(_, _) and parentOf(p.known[s].owner) == Some(p.id)
  /// No ring and no quorum counts a satellite.
  always uncounted: forall _, verdict in Forwarded.quorate: no s in satellites: s.id in verdict.members
  /// A parent keeps a bounded history, and has a bounded number of claims in flight.
  always bounded:
    forall p in parents: size(p.replayBuffer) <= p.Parent.config.history and size(p.pending) <= p.Parent.config.window
  sometimes moved: exists s in satellites: s.parent == Some(3) and s.last is Some(_)
}

/// Checks all properties of `SatelliteRules`.
model Satellites32 of SatelliteRules {
  expect holds
}

/// A parent is partitioned from the others. It still has its satellites for a while, and releases them when it loses quorum.
model SatellitesPart of Satellites32 {
  world {
    crashes <= 0
    operator IsolateParent(alone in { 1 }) at order <= 1
  }
  /// Two nodes that both consider themselves the parent do so by different claims.
  always oneBond:
    forall a, b in parents:
      forall s, mine in a.sessions: a.id != b.id and s in keys(b.sessions) implies b.sessions[s].epoch != mine.epoch
  expect holds
}

/// A connection between a parent and a satellite breaks.
model SatellitesCut of Satellites32 {
  world { crashes <= 0  cuts <= 1 }
  within ring: forall p in parents: forall o in order: connected(p, o)
  expect holds
}

/// A satellite restarts.
model SatellitesReboot of Satellites32 {
  world { crashes <= 0  reboots <= 1 }
  within ring: forall p in parents: forall o in order: connected(p, o)
  sometimes moved: exists s in satellites: s.incarnation == 2 and s.last is Some(_)
  expect holds
}

/// Liveness: a satellite that loses its parent is adopted by another.
model SatellitesAdopted of Satellites32 {
  world {
    operator SendNote at { 4 } <= 0
  }
  fair weak deliver
  always eventually adopted: forall s in satellites: s.up implies s.phase == Bound and s.id in keys(Forwarded.quorate)
  expect holds
}

/// The replay buffer holds only one entry. A satellite that misses events must be notified of the gap.
model SatellitesForget of Satellites32 {
  nodes parents { Parent { history: 1 } }
  world {
    crashes <= 0
    operator SendNote at { 4 } <= 2
    operator IsolateParent(alone in { 1, 2 }) at order <= 1
  }
  monitors Bonds, Forwarded, Beyond
  sometimes told: Beyond.missing != {}
  expect holds
}

/// A process on a parent multicasts during a membership change.
model SatellitesHear of SatellitesPart {
  nodes parents { OrderPort { order: 5 }, Parent { satellites: { 4: [1] } } }
  nodes satellites: 1
  world {
    operator SendNote at { 2 } <= 2
    operator IsolateParent(alone in { 1, 2, 3 }) at order <= 1
  }
  monitors Bonds, Forwarded, Beyond
  sometimes moved: exists s in satellites: s.parent == Some(2) and s.last is Some(_)
  expect holds
}

/// A process on a parent multicasts during two membership changes in a row. Of the two parents, the second has quorum alone.
model SatellitesHearTwice of SatellitesHear {
  nodes parents: 2 { OrderPort { order: 4, heavy: { 2 } }, Parent { satellites: { 3: [1] } } }
  nodes order { all: { 1, 2 } }
  world {
    operator IsolateParent(alone in { 1 }) at order <= 1
    operator Reunite at order <= 1
  }
  always quorate: forall p in parents: p.phase == Acting and p.sessions != {} implies 2 in p.Parent.members
  always ofQuorateRing: forall _, verdict in Forwarded.quorate: 2 in verdict.members
  expect holds
}

/// Two parents are partitioned off in turn, so a satellite may receive claims out of order.
model SatellitesTwice of SatellitesPart {
  world {
    operator SendNote at { 4 } <= 0
    operator IsolateParent(alone in { 1, 3 }) at order <= 2
  }
  monitors Bonds, Forwarded, Beyond
  expect holds
}

/// All parents restart and lose their state. A message that a satellite resends is not delivered twice, and its later messages are
/// delivered.
model SatellitesRestart of SatelliteRules {
  nodes parents: 1 { OrderPort { order: 4, quorum: 1, rejoins: true }, Parent { satellites: { 2: [], 3: [] } } }
  nodes order { all: { 1 } }
  world {
    crashes <= 0
    reboots <= 1
    operator SendNote at { 2 } <= 2
  }
  monitors Bonds, Forwarded, Beyond
  within ring: forall o in order: o.highest <= 2 and o.rings != {} or exists p in parents: p.phase == Waiting
  within steady: forall s in satellites: s.incarnation == 1
  always quorate: true
  always ofQuorateRing: true
  sometimes moved: Beyond.missing != {}
  fair weak deliver
  always eventually heard: forall s in satellites: s.outbox == []
  assume within ring, steady
  expect holds
}

/// A satellite's message is delivered to the other satellite, but a broken connection keeps it from its sender. Then all parents restart.
model SatellitesRetold of SatellitesRestart {
  world {
    cuts <= 1
    operator SendNote at { 2 } <= 1
  }
  within linked:
    forall p in parents:
      p.index <= 9 and (forall s in satellites: s.id == 2 or connected(p, s)) and forall o in order: connected(p, o)
  always eventually heard: true
  expect holds
}
