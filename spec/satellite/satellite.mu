/// Satellites: nodes outside the ring that take part in process groups (CPG). A satellite has no vote and is in no membership. One ring
/// member, its parent, forwards the traffic of its groups in the ring's total order, and multicasts on its behalf.
///
/// The connection between the two is reliable and ordered until it breaks (`Lost`). The satellite listens and parents connect, so a
/// satellite needs no list of parents. If two parents claim it, the later claim wins. This module has the satellite, the messages on
/// the connection, and the signals of both ends; `satellite/parent` has the parent. Released versions read these messages, so new ones
/// may be added but none changed. A peer drops messages that it does not know.
///
/// A normal run:
///
/// 1. A parent sends `Hello` with an *epoch*, the sequence number of its claim. The satellite accepts an epoch that is later than every
///    sequence number it has seen, and answers with `OutboxReport` and `Welcome`.
/// 2. The parent sends a snapshot (`GroupSnapshot`), or replays the events that the satellite missed. New events follow as `Downstream`
///    or `Relayed`.
/// 3. The satellite numbers each message of its own processes and sends it in `Upstream`. It keeps the message until it is delivered
///    back.
/// 4. If the parent is lost, the satellite reports that it has no quorum. It resends its undelivered messages to the next parent.
///    Parents whose table is behind the satellite do not deliver those, because another ring may have (`SentEarlier`).
///
/// Invariants, checked by `SatelliteRules` and the models derived from it (satellite/models/satellite): epochs only increase (`later`),
/// as do the sequence numbers of deliveries (`onwards`); no message is delivered twice (`once`); a sent message is retained until it is
/// delivered back (`kept`); and a satellite without a parent is not quorate (`isolated`).

use totem/types: Ring, GroupPid, Payload, SyncDone, Multicast, Deliver, Transitional, Regular
use totem/sync: Activate
use votequorum/messages: RingQuorum

/// A sequence number in the ring's total order: a ring id, and an index counted from the parents' state exchange on that ring. During a
/// membership change, different partitions may deliver different messages under the same index. `part` then tells them apart: it is the
/// lowest id among the nodes that delivered the same messages.
type SequenceNumber as "Place" = { ring: Ring, index: int, part: Node? }

/// A message from a satellite's processes. `number` counts from 1 in each incarnation of the satellite.
type NumberedMessage as "Saying" = { number: int, payload: Payload }

/// The processes that are in groups, by node.
type Processes = map<Node, set<GroupPid>>

/// The state of a satellite's outgoing messages. `firstEpoch` is the first epoch of this incarnation, which identifies it even if the
/// stored counter `incarnation` was lost. All messages up to number `acknowledged` have been delivered back. `changes` lists the joins
/// and leaves among the rest.
type OutboxState as "Debt" = {
  firstEpoch as "born": SequenceNumber,
  acknowledged as "settled": int,
  changes: list<NumberedMessage>
}

/// The unique id of a satellite's message. A message is multicast again if only one partition delivered it. Receivers recognise the
/// duplicate by this id.
type MessageId as "Stamp" = { firstEpoch as "born": SequenceNumber, number: int }

// ------------------------------------------------------------------ between a parent and a satellite

/// From a parent: it has claimed the satellite. `epoch` is the sequence number of the claim, and identifies the session.
message Hello(epoch as "bond": SequenceNumber)
/// To the parent: the satellite accepts the epoch. `incarnation` is its incarnation number, `last` is the sequence number up to which it
/// has received everything, and `processes` lists its processes.
message Welcome(
  epoch as "bond": SequenceNumber,
  incarnation as "life": int,
  last: SequenceNumber?,
  processes as "own": set<GroupPid>
)
/// To a parent: its epoch is refused or superseded.
message SessionRefused as "Taken"(epoch as "bond": SequenceNumber)
/// From the parent: a delivered message. `number` is the `NumberedMessage`'s number if a satellite sent it, and otherwise 0.
message Downstream as "Down"(sequence as "place": SequenceNumber, payload: Payload, from: Node, number: int)
/// From the parent: a snapshot of the ring and of the satellite's groups at `sequence`. The satellite's own messages up to number
/// `deliveredUpTo` have been delivered. `gap`: the satellite has missed events before `sequence`.
message GroupSnapshot as "Roster"(
  sequence as "place": SequenceNumber,
  ring: Ring,
  members: set<Node>,
  processes: Processes,
  deliveredUpTo as "told": int,
  gap: bool
)
/// From the parent: there are no further events for the satellite up to `sequence`.
message Watermark as "Mark"(sequence as "place": SequenceNumber)
/// From the parent: the session is over, for example because quorum is lost or another parent has the satellite.
message Release
/// To the parent: a message to multicast.
message Upstream as "Up"(numbered as "saying": NumberedMessage)
/// To the parent, before `Welcome`: the state of the satellite's outgoing messages.
message OutboxReport as "Owes"(outbox as "debt": OutboxState)
/// To the parent, after `OutboxReport`: the unacknowledged messages up to this number were sent in an earlier session, so they may have
/// been delivered.
message SentEarlier(upTo: int)
/// To the parent: the satellite is shutting down.
message Leaving
/// From the parent: `Downstream` with a `MessageId`, for a message that a satellite has sent.
message Relayed(sequence as "place": SequenceNumber, payload: Payload, from: Node, messageId as "stamp": MessageId)
/// To a parent, before `SessionRefused`, if the satellite has no other parent: it would accept an epoch later than `reached`.
message StaleEpoch as "Ahead"(epoch as "bond": SequenceNumber, reached: SequenceNumber)

/// At either end: the connection to `peer` broke, or could not be established.
signal Lost(peer: Node)

// ------------------------------------------------------------------ signals of a satellite

/// The satellite has accepted a parent.
signal Attached(parent: Node, epoch as "bond": SequenceNumber)
/// The satellite has no parent. Its view may be outdated, and it belongs to no quorate partition.
signal Detached
/// The quorum state for local clients. It needs no message of its own, since only a quorate parent claims a satellite or sends it a
/// ring.
signal QuorumForwarded(verdict: RingQuorum)
/// The satellite has received all its events up to this sequence number.
signal Reached(sequence as "place": SequenceNumber)
/// Other nodes may have delivered events between this satellite's last delivery and this sequence number. It will not get them.
signal Missed(sequence as "place": SequenceNumber)
/// From the runtime: the daemon is about to stop.
signal LeaveParent
/// The answer to `LeaveParent`: the ring has been informed, or cannot be.
signal ParentLeft

// ------------------------------------------------------------------ signals of a parent

/// On all parents: the satellite is now held by `parent`.
signal Adopted(satellite: Node, parent: Node)
/// On all parents: the satellite's connection to its parent has broken.
signal Orphaned(satellite: Node)
/// On all parents: no parent can reach the satellite or has capacity for it. Its processes leave their groups.
signal SatelliteLost(satellite: Node)
/// On all parents: the satellite has shut down. Its processes have left their groups.
signal SatelliteLeft(satellite: Node)
/// On the satellite's own parent: their session has opened. `Unlinked` reports its end.
signal Linked(satellite: Node)
signal Unlinked(satellite: Node)
/// A ring member has this satellite's node id, so the satellite is not adopted.
signal SatelliteIdTaken(satellite: Node)

/// From the runtime: the parent's configuration was reloaded, and now lists these satellites with their preferred parents.
signal SatellitesReloaded(satellites: map<Node, list<Node>>)
/// An operator's command: move one satellite, move all satellites off a parent and assign it no more, undo that, or even out the load.
type SatelliteCommand as "Steering" =
  | MoveSatellite(satellite: Node, parent: Node)
  | DrainParent(parent: Node)
  | UndrainParent(parent: Node)
  | Rebalance
/// Submits an operator's command.
signal SteerSatellites(request: int, command as "steering": SatelliteCommand)
/// The answer: the satellites that are moving, and the reason if the command was refused or only partly carried out.
signal SatellitesSteered(request: int, moving: set<Node>, refusal: text?)

/// The order of sequence numbers: by ring id, then by index.
fn precedes(one: SequenceNumber, other: SequenceNumber): bool =
  if one.ring.seq != other.ring.seq then one.ring.seq < other.ring.seq
  else if one.ring.rep != other.ring.rep then one.ring.rep < other.ring.rep
  else one.index < other.index

/// Removes the size of the whole message from a fragment, as the ring does on delivery. Parents and satellites of all versions can
/// read the result.
fn asDelivered(payload: Payload): Payload = match payload {
  GroupFragmentOf(_, group, pid, position, body, bytes) => GroupFragment(group, pid, position, body, bytes)
  _ => payload
}

/// Applies a join or leave to a node's set of processes.
fn withJoinOrLeave(processes: set<GroupPid>, payload: Payload): set<GroupPid> = match payload {
  ProcJoin(group, pid) => processes + { GroupPid(group: group, pid: pid) }
  ProcLeave(group, pid, _) => processes - { GroupPid(group: group, pid: pid) }
  _ => processes
}

fn isJoinOrLeave(payload: Payload): bool = payload is ProcJoin(_, _) or payload is ProcLeave(_, _, _)

/// Whether a message is a duplicate, given the latest id `previous` from its sender. Joins and leaves are always applied again, because
/// they may have been undone since.
fn isDuplicate(previous: MessageId?, messageId: MessageId, payload: Payload): bool = match previous {
  Some(old) => old.firstEpoch == messageId.firstEpoch and messageId.number <= old.number and not isJoinOrLeave(payload)
  None => false
}
/// The id to remember after a delivery.
fn laterId(previous: MessageId?, messageId: MessageId): MessageId = match previous {
  Some(old) where old.firstEpoch == messageId.firstEpoch and old.number > messageId.number => old
  _ => messageId
}

machine Satellite {
  /// Whether the satellite has a parent.
  phases Alone, Bound
  durable {
    /// The incarnation number, incremented at each start.
    incarnation as "life": int = 0
    /// The latest accepted epoch. No earlier one is accepted, even after a restart. A session does not wait for its save, or a slow disk
    /// would cost the satellite each new parent. Only a parent of another quorate ring could use an epoch that a crash has lost.
    sessionEpoch as "bond": SequenceNumber = SequenceNumber(ring: Ring(rep: self, seq: 0), index: 0, part: None)
  }
  state {
    /// The current parent.
    parent: Node? = None
    /// The latest sequence number received from a parent; `None` until the first `GroupSnapshot`.
    last: SequenceNumber? = None
    /// The ring in the last `GroupSnapshot`.
    latest: Ring = Ring(rep: self, seq: 0)
    /// The members of that ring.
    members: set<Node> = {}
    /// This satellite's processes that are in groups.
    ownProcesses as "own": set<GroupPid> = {}
    /// The number of the last message that its processes sent.
    count: int = 0
    /// The number of the last of them that a parent was sent.
    sentUpTo: int = 0
    /// Its messages that have not been delivered back yet, oldest first.
    outbox as "owed": list<NumberedMessage> = []
    /// The first epoch of this incarnation.
    firstEpoch as "born": SequenceNumber? = None
    /// For each satellite, the latest of its messages that was delivered here, to suppress duplicates.
    deliveredIds as "heard": map<Node, MessageId> = {}
    /// The satellite is shutting down, and accepts no new parent.
    leaving: bool = false
  }
  /// Limits the wait for an answer to `Leaving`. The parent may be in a membership change, or too old to know that message.
  timer leaveTimeout as "farewell" = 2s

  on start { incarnation := incarnation + 1 }

  on Hello(epoch: theirs) from peer {
    let reached = if precedes(sessionEpoch, last ?? sessionEpoch) then last ?? sessionEpoch else sessionEpoch
    let other = if parent == Some(peer) then None else parent
    if precedes(reached, theirs) and not leaving {
      // If two partitions are quorate, the previous parent has no other way to learn that it has lost the satellite.
      if other != None { send SessionRefused(epoch: sessionEpoch) to other ?? peer }
      sessionEpoch := theirs
      // Quorum is reported at once if the ring is unchanged, and otherwise with the next `GroupSnapshot`.
      if parent == None and theirs.ring == latest { reportQuorum(true) }
      parent := Some(peer)
      become Bound
      let acknowledged = if outbox == [] then count else outbox[0].number - 1
      let changes = [s for s in outbox where isJoinOrLeave(s.payload)]
      firstEpoch := Some(firstEpoch ?? theirs)
      send OutboxReport(
        outbox: OutboxState(firstEpoch: firstEpoch ?? theirs, acknowledged: acknowledged, changes: changes)
      ) to peer
      if sentUpTo > acknowledged { send SentEarlier(upTo: sentUpTo) to peer }
      send Welcome(epoch: theirs, incarnation: incarnation, last: last, processes: ownProcesses) to peer
      emit Attached(parent: peer, epoch: theirs)
      for numbered in outbox { sendUpstream(numbered) }
    } else {
      if other == None and not leaving { send StaleEpoch(epoch: theirs, reached: reached) to peer }
      send SessionRefused(epoch: theirs) to peer
    }
  }

  on Release from peer in Bound {
    when parent == Some(peer) else "the peer is not the current parent"
    detach()
  }
  ignore Release in Alone because "it is free"
  on Lost(peer) in Bound {
    when parent == Some(peer) else "the peer is not the current parent"
    detach()
  }
  ignore Lost in Alone because "it is free"

  /// Ends the session, and reports the loss of quorum to local clients.
  routine detach() {
    parent := None
    become Alone
    emit Detached
    reportQuorum(false)
    if armed(leaveTimeout) {
      cancel leaveTimeout
      emit ParentLeft
    }
  }

  on LeaveParent {
    when not leaving else "the satellite is already shutting down"
    leaving := true
    match parent {
      Some(p) => {
        send Leaving to p
        arm leaveTimeout
      }
      None => emit ParentLeft
    }
  }
  on leaveTimeout { emit ParentLeft }

  routine reportQuorum(quorate: bool) {
    emit QuorumForwarded(verdict: RingQuorum(ring: latest, members: members, quorate: quorate))
  }

  // ---------------------------------------------------------------- outgoing messages

  on Multicast(payload) {
    match payload {
      // A shutdown or reload that is requested on a satellite concerns only that satellite, so it is delivered locally.
      ShutdownNode => emit Deliver(payload, from: self)
      ReloadConfig => emit Deliver(payload, from: self)
      KillNode(_, _) => ignore "a satellite may not kill other nodes"
      _ => enqueue(payload)
    }
  }

  /// Numbers a message, and keeps it until it is delivered back. It is resent to each new parent, and the parents drop duplicates.
  routine enqueue(payload: Payload) {
    count := count + 1
    let numbered = NumberedMessage(number: count, payload: asDelivered(payload))
    outbox := append(outbox, numbered)
    sendUpstream(numbered)
  }

  /// Sends a message to the parent, but not before the first `GroupSnapshot`, which could otherwise acknowledge it out of order.
  routine sendUpstream(numbered: NumberedMessage) {
    when parent is Some(p) and last is Some(_) else "the message waits for a parent and its first snapshot"
    send Upstream(numbered) to p
    sentUpTo := max(sentUpTo, numbered.number)
  }

  // ---------------------------------------------------------------- incoming events

  on Downstream(sequence, payload, from, number) from peer in Bound {
    when parent == Some(peer) else "the peer is not the current parent"
    last := Some(sequence)
    emit Reached(sequence)
    if from == self { acknowledge(payload, number) }
    emit Deliver(payload, from: from)
  }
  on Relayed(sequence, payload, from, messageId) from peer in Bound {
    when parent == Some(peer) else "the peer is not the current parent"
    last := Some(sequence)
    emit Reached(sequence)
    // The message was delivered here before a gap, but other nodes deliver it now.
    if isDuplicate(get(deliveredIds, from), messageId, payload) {
      emit Missed(sequence)
      return
    }
    deliveredIds[from] := laterId(get(deliveredIds, from), messageId)
    if from == self { acknowledge(payload, messageId.number) }
    emit Deliver(payload, from: from)
  }
  ignore Downstream, Relayed in Alone because "the satellite has no parent"

  /// Handles one of this satellite's own messages that has been delivered back.
  routine acknowledge(payload: Payload, number: int) {
    outbox := [s for s in outbox where s.number != number]
    ownProcesses := withJoinOrLeave(ownProcesses, payload)
  }

  on Watermark(sequence) from peer in Bound {
    when parent == Some(peer) else "the peer is not the current parent"
    last := Some(sequence)
  }
  ignore Watermark in Alone because "the satellite has no parent"

  /// Presents a snapshot to the local CPG service as a complete synchronisation, in one step. Service 2 is CPG.
  on GroupSnapshot(sequence, ring, members: all, processes, deliveredUpTo, gap) from peer in Bound {
    when parent == Some(peer) else "the peer is not the current parent"
    last := Some(sequence)
    if gap { emit Missed(sequence) }
    // These messages were delivered elsewhere already. With a gap, events may be missing both before and after each of them.
    for numbered in outbox {
      if numbered.number <= deliveredUpTo {
        acknowledge(numbered.payload, numbered.number)
        emit Deliver(payload: numbered.payload, from: self)
        if gap { emit Missed(sequence) }
      }
    }
    // On the same ring and without a gap, the snapshot only supplies the members of a group that a local process is joining.
    let fresh = gap or ring != latest
    if fresh {
      emit Transitional(ring, members: members & all)
      emit Regular(ring, members: all)
    }
    latest := ring
    members := all
    for n, theirs in processes { emit Deliver(payload: JoinList(theirs), from: n) }
    emit Activate(service: 2)
    reportQuorum(true)
    if fresh { emit SyncDone(ring) }
    for numbered in outbox { sendUpstream(numbered) }
  }
  ignore GroupSnapshot in Alone because "the satellite has no parent"
}
