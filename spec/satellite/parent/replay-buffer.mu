/// The replay buffer of `Parent` (satellite/parent), and the forwarding of group traffic. Every parent logs the events for all
/// satellites, not only for its own, so that it can replay the missed events to a satellite that it adopts. A satellite whose position is
/// no longer in the log is notified of a gap.

use totem/types: Payload, Deliver
use totem/sync: Turn, Activate
use satellite/satellite: NumberedMessage, MessageId, withJoinOrLeave, isJoinOrLeave, isDuplicate, laterId, Downstream,
  Relayed, GroupSnapshot, Watermark
use satellite/event-log: LogEvent, Entry, groupsOf, processesOf, nodesIn, withProcesses, processesIn, byGroups, groupOf,
  isRelayed, weightOf
use satellite/messages: newEntry

part of Parent {
  /// Applies a satellite's message if it is the next in sequence. Duplicates occur because a satellite resends to each new parent.
  routine applySatelliteMessage(satellite: Node, incarnation: int, numbered: NumberedMessage) {
    let k = get(known, satellite) ?? newEntry()
    when k.incarnation == incarnation and not k.gone else "the sender is another incarnation, or is gone"
    when numbered.number == k.deliveredUpTo + 1 else "the message is not the next in sequence"
    known[satellite].deliveredUpTo := numbered.number
    deliverFromSatellite(satellite, numbered.payload, numbered.number)
  }

  /// Delivers a message with the satellite as its sender, locally and to other satellites. `number` is 0 for a join or leave that the
  /// parents generate. A satellite that joins a new group first receives that group's membership.
  routine deliverFromSatellite(satellite: Node, payload: Payload, number: int) {
    let was = known[satellite].processes
    let processes = withJoinOrLeave(was, payload)
    if isJoinOrLeave(payload) and not groupsOf(processes) subset groupsOf(was) {
      logAndForward(
        JoinSnapshot(satellite, ring: ring, members: members, processes: processesIn(directory, groupsOf(processes))),
        open
      )
    }
    known[satellite].processes := processes
    directory := withProcesses(directory, satellite, processes)
    let senderEpoch = if number > 0 then known[satellite].firstEpoch else None
    logAndForward(
      GroupDelivery(
        payload,
        from: satellite,
        number: number,
        firstEpoch: senderEpoch,
        audience: audience(payload, satellite)
      ),
      open
    )
    if senderEpoch is Some(firstEpoch) {
      let messageId = MessageId(firstEpoch: firstEpoch, number: number)
      // The message was delivered here on another ring, but other nodes deliver it now.
      if isDuplicate(get(delivered, satellite), messageId, payload) {
        rejoinLocally(satellite, processes)
        return
      }
      delivered[satellite] := laterId(get(delivered, satellite), messageId)
    }
    emit Deliver(payload, from: satellite)
  }

  /// During the state exchange, group traffic is logged but not forwarded.
  on Deliver(payload, from) in Waiting {
    when from in members else "a satellite's message is logged when it is applied"
    trackProcesses(payload, from)
    when isRelayed(payload) else "the payload is not relayed to satellites"
    if uneven() {
      skipPartialDelivery(payload, from)
      return
    }
    // Every message is counted, whatever its audience, because the parents' directories may still differ.
    index := index + 1
    when reachesSatellite(payload, from) else "no satellite is a recipient"
    appendEntry(
      Entry(
        here(),
        event: GroupDelivery(payload, from: from, number: 0, firstEpoch: None, audience: audience(payload, from))
      )
    )
  }

  on Deliver(payload, from) in Acting {
    when from in members else "a satellite's message is logged when it is applied"
    trackProcesses(payload, from)
    when isRelayed(payload) else "the payload is not relayed to satellites"
    let recipients = audience(payload, from)
    when not recipients subset members else "no satellite is a recipient"
    if uneven() {
      skipPartialDelivery(payload, from)
    } else {
      logAndForward(GroupDelivery(payload, from: from, number: 0, firstEpoch: None, audience: recipients), open)
    }
  }

  /// Without quorum, group traffic is neither logged nor forwarded.
  on Deliver(payload, from) in Idle {
    when from in members else "a satellite's message is logged when it is applied"
    trackProcesses(payload, from)
    when isRelayed(payload) else "the payload is not relayed to satellites"
    if not uneven() { index := index + 1 }
    // Satellites miss this message, so the log is no longer complete.
    when reachesSatellite(payload, from) else "no satellite is a recipient"
    recordGap()
  }

  /// Handles a fragmented message that was begun on an earlier ring and ends after the state exchange (`uneven`). Only the members from
  /// that ring deliver it, so it cannot have a sequence number, and its audience is notified of a gap.
  routine skipPartialDelivery(payload: Payload, from: Node) {
    when reachesSatellite(payload, from) else "no satellite is a recipient"
    clearLog()
    dropped := here() with { index: index + 1 }
    if phase == Acting {
      for s in open & audience(payload, from) { snapshot(s, true) }
    }
  }

  /// Discards the log, and records that satellites have missed an event here.
  routine recordGap() {
    clearLog()
    missedAt := Some(here())
  }

  /// Tracks the group membership of a ring member's processes.
  routine trackProcesses(payload: Payload, from: Node) {
    match payload {
      JoinList(theirs) => listed[from] := theirs
      _ => if isJoinOrLeave(payload) {
        directory := withProcesses(directory, from, withJoinOrLeave(processesOf(directory, from), payload))
      }
    }
  }

  /// Service 2 is CPG. Its synchronisation removes every process that no node lists, so each parent lists the satellites' processes
  /// locally.
  on Turn(service) {
    when service == 2 else "another service is synchronising"
    for s, k in known {
      if k.processes != {} { emit Deliver(payload: JoinList(k.processes), from: s) }
    }
  }

  /// At the end of that synchronisation, the members' lists replace their entries in the directory.
  on Activate(service) {
    when service == 2 else "another service has synchronised"
    let ringNodes = keys(directory.byNode) - keys(known) + keys(listed)
    for n in ringNodes { directory := withProcesses(directory, n, get(listed, n) ?? {}) }
  }

  /// The recipients of a message: its sender, and the nodes that have a process in its group.
  fn audience(payload: Payload, from: Node): set<Node> = match groupOf(payload) {
    None => keys(known)
    Some(group) => nodesIn(directory, group) + { from }
  }

  /// Whether a satellite is among the recipients.
  fn reachesSatellite(payload: Payload, from: Node): bool =
    isRelayed(payload) and not audience(payload, from) subset members

  /// Logs an event under a new sequence number, and forwards it to those of the `satellites` that it concerns.
  routine logAndForward(event: LogEvent, satellites: set<Node>) {
    index := index + 1
    at := here()
    let entry = Entry(sequence: at, event: event)
    appendEntry(entry)
    forwardEntry(entry, satellites)
    when unmarked >= config.mark or 4 * unmarkedWeight >= config.weight else "no watermark is due yet"
    send Watermark(sequence: at) to satellites
    unmarked := 0
    unmarkedWeight := 0
  }

  /// Appends an entry to the log.
  routine appendEntry(entry: Entry) {
    let bytes = weightOf(entry.event)
    replayBuffer := append(replayBuffer, entry)
    weight := weight + bytes
    unmarked := unmarked + 1
    unmarkedWeight := unmarkedWeight + bytes
    if size(replayBuffer) > config.history or weight > config.weight { trim() }
  }

  /// Drops the oldest entries until the log is a sixteenth below its limits, so that most messages need no trimming.
  routine trim() {
    let most = config.history - config.history div 16
    let heaviest = config.weight - config.weight div 16
    var rest = weight
    var old = 0
    while old + 1 < size(replayBuffer) and (size(replayBuffer) - old > most or rest > heaviest) limit 100_000 {
      rest := rest - weightOf(replayBuffer[old].event)
      old := old + 1
    }
    when old > 0 else "the newest entry is never dropped"
    weight := rest
    dropped := replayBuffer[old - 1].sequence
    replayBuffer := drop(replayBuffer, old)
  }

  /// Discards the log.
  routine clearLog() {
    replayBuffer := []
    weight := 0
    unmarked := 0
    unmarkedWeight := 0
  }

  /// Sends a log entry to those of the `satellites` that it concerns.
  routine forwardEntry(entry: Entry, satellites: set<Node>) {
    match entry.event {
      GroupDelivery(payload, from, number, senderEpoch, all) => {
        let recipients = if size(all) < size(satellites) then all & satellites else satellites & all
        if recipients != {} {
          match senderEpoch {
            Some(firstEpoch) => send Relayed(entry.sequence, payload, from, MessageId(firstEpoch, number)) to recipients
            None => send Downstream(entry.sequence, payload, from, number) to recipients
          }
        }
      }
      Installed(theirs, all, listing) => for groups, sameGroups in byGroups(
        listing,
        satellites
      ) {
        send GroupSnapshot(
          entry.sequence,
          theirs,
          all,
          processes: processesIn(listing, groups),
          deliveredUpTo: 0,
          gap: false
        ) to sameGroups
      }
      JoinSnapshot(satellite, theirs, all, processes) => if satellite in satellites {
        send GroupSnapshot(entry.sequence, theirs, all, processes: processes, deliveredUpTo: 0, gap: false) to satellite
      }
    }
  }
}
