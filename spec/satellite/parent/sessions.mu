/// The sessions of `Parent` (satellite/parent) with its own satellites. Sessions are local state. The parent multicasts each event of a
/// session that affects ownership, and the table changes when that message is delivered.

use satellite/satellite: Welcome, SessionRefused, GroupSnapshot, Release, Upstream, OutboxReport, SentEarlier, Leaving,
  StaleEpoch, Lost, Linked, Unlinked
use satellite/event-log: groupsOf, processesIn, isRelayed, countUpTo, isFor, isSentBy
use satellite/messages: Handshake, ParentMulticast, newEntry

part of Parent {
  on OutboxReport(outbox) from peer {
    when get(sessions, peer) is Some(_) and peer not in open else "no handshake with the satellite is in progress"
    sessions[peer].outbox := Some(outbox)
  }

  /// If the satellite is ahead of the table, a ring that the table knows nothing of may have delivered these messages. Delivering them
  /// here would give them a second place in the order, so they count as delivered. Like those of a node on another ring, they reach only
  /// their sender, and the groups see it leave and join. The table cannot merely lag, because the satellite's position precedes the claim.
  on SentEarlier(upTo) from peer {
    when get(sessions, peer) is Some(session) and session.outbox is Some(outbox)
      else "no handshake with the satellite is in progress"
    let k = get(known, peer) ?? newEntry()
    when k.firstEpoch != Some(outbox.firstEpoch) or outbox.acknowledged > k.deliveredUpTo
      else "the table counts the satellite's messages"
    sessions[peer].outbox := Some(outbox with { acknowledged: upTo })
  }

  /// The satellite has accepted the claim. The session opens when the `Bind` is delivered.
  on Welcome(epoch, incarnation, last, processes) from peer {
    when get(sessions, peer) is Some(session) and session.epoch == epoch
      else "the message belongs to an earlier session"
    when session.outbox is Some(outbox) else "the satellite has not reported its outbox"
    sessions[peer] := session with { incarnation: incarnation, last: last, outbox: None }
    let handshake = Handshake(incarnation: incarnation, processes: processes, resumes: last is Some(_), outbox: outbox)
    emit ParentMulticast(Bind(satellite: peer, epoch: epoch, handshake: handshake))
  }

  on Upstream(numbered) from peer {
    when isRelayed(numbered.payload) else "satellites may not send this payload"
    when get(sessions, peer) is Some(session) and session.incarnation > 0
      else "the satellite has no session, or has not reported its incarnation"
    emit ParentMulticast(SatelliteMulticast(peer, incarnation: session.incarnation, numbered: numbered))
  }

  on Leaving from peer {
    match get(sessions, peer) {
      Some(session) => emit ParentMulticast(SatelliteShutdown(satellite: peer, epoch: session.epoch))
      None => release(peer)
    }
  }

  on SessionRefused(epoch) from peer {
    when get(sessions, peer) == None or sessions[peer].epoch == epoch else "the message belongs to an earlier session"
    send Release to peer
    reportSessionLost(peer)
  }

  on Lost(peer) { reportSessionLost(peer) }

  on StaleEpoch(epoch, reached) from peer {
    when get(sessions, peer) is Some(_) and sessions[peer].epoch == epoch
      else "the message belongs to an earlier session"
    emit ParentMulticast(EpochRejected(satellite: peer, epoch: epoch, reached: reached))
  }

  /// Ends a session that broke or was refused, and reports that to all parents.
  routine reportSessionLost(satellite: Node) {
    handingOver := handingOver - { satellite }
    when get(sessions, satellite) is Some(session) else "the satellite has no session here"
    close(satellite)
    emit ParentMulticast(Unbind(satellite, epoch: session.epoch))
  }

  /// Ends a session, and notifies the satellite.
  routine release(satellite: Node) {
    close(satellite)
    handingOver := handingOver - { satellite }
    send Release to satellite
  }

  /// Removes a session from the local state.
  routine close(satellite: Node) {
    if satellite in open { emit Unlinked(satellite) }
    sessions := sessions - { satellite }
    open := open - { satellite }
  }

  /// Brings a newly bound satellite up to date. If the log still has its last position, the later entries are replayed. Otherwise it
  /// gets a snapshot, which reports a gap unless it is the satellite's first. `missed` rules out a replay: the log lacks events for it.
  /// The replay must also return the satellite's `unacknowledged` messages, which the table counts as delivered.
  routine resume(satellite: Node, missed: bool, unacknowledged: int) {
    let last = sessions[satellite].last
    let received = countUpTo(replayBuffer, last ?? at)
    let later = drop(replayBuffer, received)
    if not missed
      and received > 0
      and Some(replayBuffer[received - 1].sequence) == last
      and size([entry for entry in later where isSentBy(entry.event, satellite)]) >= unacknowledged {
      for entry in later {
        if isFor(entry.event, satellite) { forwardEntry(entry, { satellite }) }
      }
      // With a ring offset, the epoch does not name the real ring id, so the satellite waits for a `GroupSnapshot` before it reports
      // quorum.
      if ringOffset > 0 { snapshot(satellite, false) }
    } else {
      snapshot(satellite, last is Some(_))
    }
    open := open + { satellite }
    emit Linked(satellite)
  }

  /// Sends a satellite the ring and the current membership of its groups.
  routine snapshot(satellite: Node, gap: bool) {
    let processes = processesIn(directory, groupsOf(known[satellite].processes))
    send GroupSnapshot(
      latest(),
      ring,
      members,
      processes: processes,
      deliveredUpTo: known[satellite].deliveredUpTo,
      gap: gap
    ) to satellite
  }
}
