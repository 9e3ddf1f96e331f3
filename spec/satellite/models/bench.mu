/// One parent or one satellite, node 1, among peers that a scenario controls. The scenario gives each input and expects each output:
/// after `settle for 100ms`, `Transcript.recent` has the signals of node 1 and the messages to each peer from that period.

use totem/types: Ring, GroupPid, Payload, SyncDone, Multicast, Deliver, Transitional, Regular
use totem/sync: Activate
use votequorum/messages: QuorumChanged
use satellite/satellite: Satellite, SequenceNumber, NumberedMessage, MessageId, OutboxState, Processes, Hello, Welcome,
  SessionRefused, Downstream, GroupSnapshot, Watermark, Release, Upstream, OutboxReport, Leaving, Relayed, StaleEpoch,
  Attached, Detached, QuorumForwarded, Reached, Missed, ParentLeft, Adopted, Orphaned, SatelliteLost, SatelliteLeft,
  Linked, Unlinked, SatelliteIdTaken, SatellitesSteered
use satellite/parent: Parent
use satellite/messages: ParentMessage, ParentMulticast, SyncReport
use satellite/stacks: ParentWords

/// The messages of satellite/satellite, and the signals of both ends, in short.
type BenchEvent =
  // from a parent
  | Greets(epoch: SequenceNumber)
  | Forwards(sequence: SequenceNumber, payload: Payload, sender: Node, number: int)
  | Relays(sequence: SequenceNumber, payload: Payload, sender: Node, id: MessageId)
  | Snapshot(sequence: SequenceNumber, processes: Processes, deliveredUpTo: int, gap: bool)
  | Marks(sequence: SequenceNumber)
  | Releases
  // from a satellite
  | Outbox(firstEpoch: SequenceNumber, acknowledged: int, changes: list<NumberedMessage>)
  | Welcomes(epoch: SequenceNumber, incarnation: int, last: SequenceNumber?, processes: set<GroupPid>)
  | Submits(number: int, payload: Payload)
  | Refuses(epoch: SequenceNumber)
  | IsAhead(epoch: SequenceNumber, reached: SequenceNumber)
  | Departs
  // a parent's multicasts; `Casts` stands for all but the other three
  | Summarises(round: int)
  | SendsTable(satellites: int, complete: bool)
  | CastsBind(satellite: Node)
  | Casts(content: ParentMessage)
  // signals
  | Delivers(payload: Payload, sender: Node)
  | Answers(moving: set<Node>, refusal: text)
  | About(name: text, node: Node)
  | Signals(name: text)

signal Transmit(event: BenchEvent)
signal PeerReceived(event: BenchEvent)
signal PeriodEnds
/// Installs a ring at the parent, and completes the synchronisation of its services.
signal InstallRing(seq: int, members: set<Node>, quorate: bool)

fn ringId(seq: int): Ring = Ring(rep: 1, seq: seq)
fn pos(seq: int, index: int): SequenceNumber = SequenceNumber(ring: ringId(seq), index: index, part: None)
/// The id of a message from a satellite that the first claim has adopted.
fn messageNumber(number: int): MessageId = MessageId(firstEpoch: pos(1, 2), number: number)
fn anyParent(satellites: list<Node>): map<Node, list<Node>> = { s: [] for s in satellites }
fn inGroup(group: text): set<GroupPid> = { GroupPid(group: group, pid: 1) }
fn bytesTo(group: text, bytes: int): Payload = GroupMcast(group, 1, "", bytes)

/// The report of parent 2 when it has just started.
fn newcomer(): SyncReport =
  SyncReport(
    quorate: true,
    at: pos(0, 0),
    intact: false,
    lastEventAt: pos(0, 0),
    openSessions: { 2 },
    capacity: 1_000_000,
    parents: {},
    ringOffset: 0
  )

machine BenchPeer {
  config {
    /// These peers accept their first `Hello`, like a satellite that has just started.
    willing: set<Node> = {}
  }
  state {
    greeted: bool = false
  }
  on Transmit(event) { transmit(event) }
  routine transmit(event: BenchEvent) {
    match event {
      Greets(epoch) => send Hello(epoch) to 1
      Forwards(sequence, payload, sender, number) => send Downstream(sequence, payload, sender, number) to 1
      Relays(sequence, payload, sender, id) => send Relayed(sequence, payload, sender, id) to 1
      Snapshot(at, processes, upTo, gap) => send GroupSnapshot(at, at.ring, { self }, processes, upTo, gap) to 1
      Marks(sequence) => send Watermark(sequence) to 1
      Releases => send Release to 1
      Outbox(epoch, acknowledged, changes) => send OutboxReport(OutboxState(epoch, acknowledged, changes)) to 1
      Welcomes(epoch, incarnation, last, processes) => send Welcome(epoch, incarnation, last, processes) to 1
      Submits(number, payload) => send Upstream(NumberedMessage(number, payload)) to 1
      Refuses(epoch) => send SessionRefused(epoch) to 1
      IsAhead(epoch, reached) => send StaleEpoch(epoch, reached) to 1
      Departs => send Leaving to 1
      _ => ignore "it is no message"
    }
  }
  on Hello(epoch) {
    emit PeerReceived(Greets(epoch))
    when self in config.willing and not greeted else "the scenario answers"
    greeted := true
    transmit(Outbox(epoch, 0, []))
    transmit(Welcomes(epoch, 1, None, {}))
  }
  on Downstream as m { emit PeerReceived(Forwards(m.sequence, m.payload, m.from, m.number)) }
  on Relayed as m { emit PeerReceived(Relays(m.sequence, m.payload, m.from, m.messageId)) }
  on GroupSnapshot as m {
    emit PeerReceived(Snapshot(m.sequence, m.processes, m.deliveredUpTo, m.gap))
  }
  on Watermark(sequence) { emit PeerReceived(Marks(sequence)) }
  on Release { emit PeerReceived(Releases) }
  on OutboxReport(outbox) {
    emit PeerReceived(Outbox(outbox.firstEpoch, outbox.acknowledged, outbox.changes))
  }
  on Welcome as m { emit PeerReceived(Welcomes(m.epoch, m.incarnation, m.last, m.processes)) }
  on Upstream(numbered) { emit PeerReceived(Submits(numbered.number, numbered.payload)) }
  on SessionRefused(epoch) { emit PeerReceived(Refuses(epoch)) }
  on StaleEpoch(epoch, reached) { emit PeerReceived(IsAhead(epoch, reached)) }
  on Leaving { emit PeerReceived(Departs) }
}

message Looped(body: Payload)

/// The ring below the parent. It begins with the parent alone and quorate, and delivers the parent's own multicasts to it.
machine BenchRing {
  on start { install(1, { self }, true) }
  on InstallRing(seq, members, quorate) { install(seq, members, quorate) }
  routine install(seq: int, members: set<Node>, quorate: bool) {
    emit Transitional(ringId(seq), members: { self })
    emit Regular(ringId(seq), members: members)
    emit QuorumChanged(quorate, members: members, total: 1, quorum: 1, expected: 1)
    emit SyncDone(ringId(seq))
  }
  on Multicast(payload) { send Looped(payload) to self }
  on Looped(body) { emit Deliver(payload: body, from: self) }
}

machine BenchClock {
  timer period = 100ms
  on start { arm period for 99ms }
  on period {
    emit PeriodEnds
    arm period
  }
}

monitor Transcript {
  state {
    current: map<Node, list<BenchEvent>> = {}
    isSatellite: bool = false
    recent: map<Node, list<BenchEvent>> = {}
  }
  routine note(node: Node, event: BenchEvent) {
    current[node] := append(get(current, node) ?? [], event)
  }
  on PeriodEnds at node {
    recent := current
    current := {}
  }
  on PeerReceived(event) at node { note(node, event) }
  on ParentMulticast(content) at node {
    match content {
      SyncSummary(_, round, _) => note(node, Summarises(round))
      TablePart(_, _, table, complete) => note(node, SendsTable(size(table.known), complete))
      Bind(satellite, _, _) => note(node, CastsBind(satellite))
      _ => note(node, Casts(content))
    }
  }
  on Deliver(payload, from) at node {
    if not payload is GroupMcast("muster-satellites", _, _, _) {
      note(node, Delivers(payload, from))
    }
  }
  on SatellitesSteered(moving, refusal) at node { note(node, Answers(moving, refusal ?? "")) }
  on Adopted(satellite) at node { note(node, About("adopted", satellite)) }
  on Orphaned(satellite) at node { note(node, About("orphaned", satellite)) }
  on SatelliteLost(satellite) at node { note(node, About("lost", satellite)) }
  on SatelliteLeft(satellite) at node { note(node, About("left", satellite)) }
  on Linked(satellite) at node { note(node, About("linked", satellite)) }
  on Unlinked(satellite) at node { note(node, About("unlinked", satellite)) }
  on SatelliteIdTaken(satellite) at node { note(node, About("id taken", satellite)) }
  on Attached(parent) at node {
    isSatellite := true
    note(node, About("attached", parent))
  }
  on Detached at node { note(node, Signals("detached")) }
  on QuorumForwarded(verdict) at node {
    note(node, Signals(if verdict.quorate then "quorate" else "inquorate"))
  }
  on Reached at node { note(node, Signals("reached")) }
  on Missed at node { note(node, Signals("missed")) }
  on ParentLeft at node { note(node, Signals("left")) }
  /// These signals present a snapshot to a satellite's CPG service. At a parent they are inputs.
  routine presents(node: Node, name: text) {
    if isSatellite { note(node, Signals(name)) }
  }
  on Transitional at node { presents(node, "transitional") }
  on Regular at node { presents(node, "regular") }
  on Activate(service) at node { presents(node, if service == 2 then "groups" else "other") }
  on SyncDone at node { presents(node, "synchronised") }
}

stack BenchedParents = BenchClock, BenchRing, ParentWords, Parent
stack BenchedSatellites = BenchClock, Satellite
stack BenchPeers = BenchPeer

/// In the first period, the parent logs its ring at `pos(1, 1)`, claims satellite 3 at `pos(1, 2)`, and binds it at `pos(1, 3)`.
model ParentBench {
  nodes parent: 1 of BenchedParents { Parent { satellites: { 3: [] } } }
  nodes peers: 7 of BenchPeers { willing: { 3, 4 } }
  world {
    links fifo
  }
  monitors Transcript
}

model SatelliteBench {
  nodes satellite: 1 of BenchedSatellites
  nodes peers: 2 of BenchPeers
  world {
    links fifo
  }
  monitors Transcript
}
