/// The part of `Evs` that stores received multicasts, delivers them in order, and queues outgoing ones for the token.

use totem/types: SequencedMessage, Send, SendTogether, Delivered, SyncDone, AwaitStability, MessagesStable
use totem/evs/messages: Mcast, HoldCancel

part of Evs {
  state in Operational {
    /// The last message that the pending `AwaitStability` covers.
    stableAt: int? = None
  }

  on Mcast(of) in Operational {
    if of.ring != ring {
      proc := proc + { of.from }
      enterGather(ForeignInOperational)
    } else {
      storeMessage(of)
      deliver()
    }
  }

  on Mcast(of) in Gather {
    if of.ring != ring {
      when of.from not in proc else "the sender is already a candidate"
      proc := proc + { of.from }
      enterGather(ForeignInGather)
    } else {
      when not oldSaved else "its ring was abandoned, and the store belongs to the old ring"
      storeMessage(of)
    }
  }

  /// In Recovery, messages of the old ring arrive encapsulated in messages of the new ring.
  on Mcast(of) in Recovery {
    when of.ring == ring else "it belongs to another ring"
    // corosync can install a ring too early. A recovery that waits for one of its new messages would never end.
    if not of.body is Old(_) and of.seq <= installSeq and not config.answersStaleJoins {
      restoreOldRing()
      enterGather(JoinInRecovery)
    }
    when of.body is Old(_) else "only messages of old rings are sent during recovery"
    if of.seq <= 16_384 and of.seq not in recoveryStore {
      recoveryStore[of.seq] := of
      high := max(high, of.seq)
    }
    updateAru()
  }

  ignore Mcast in Commit because "neither ring takes messages now"

  routine storeMessage(m: SequencedMessage) {
    if m.seq > released and m.seq <= released + 16_384 and m.seq not in store {
      store[m.seq] := m
      high := max(high, m.seq)
    }
    updateAru()
  }

  /// Delivers messages in order, up to the first gap or the first safe message that some member may still lack.
  routine deliver() {
    while delivered + 1 in store and (not store[delivered + 1].safe or delivered + 1 <= safeUpTo) limit 20_000 {
      delivered := delivered + 1
      deliverMessage(store[delivered])
    }
  }

  routine deliverMessage(m: SequencedMessage) {
    when not m.body is Old(_) else "an encapsulated message of an old ring is not delivered"
    emit Delivered(of: m)
  }

  on AwaitStability(ring: asked) {
    when phase == Operational and asked == ring else "that ring has ended"
    stableAt := Some(delivered)
    reportStability()
  }
  routine reportStability() {
    when stableAt is Some(seq) and seq <= safeUpTo else "no request can be answered"
    stableAt := None
    emit MessagesStable(ring)
  }

  on Send(body, urgent: first) {
    if first { urgent := append(urgent, body) } else { queue := append(queue, body) }
    cancelHold()
  }

  on SendTogether(before, alone, both, urgent: first) {
    let pending = if first then urgent else queue
    let next =
      if last(pending) == Some(before) then append(take(pending, size(pending) - 1), both) else append(pending, alone)
    if first { urgent := next } else { queue := next }
    cancelHold()
  }

  /// The services have synchronised on this ring, so the ordinary queue is sent again. It takes over the messages that were queued
  /// after this node's last barrier, which would otherwise wait for the next ring.
  on SyncDone(ring: done) {
    when done == ring else "the synchronisation belongs to an earlier ring"
    awaitingSync := false
    queue := queue + urgent
    urgent := []
    if queue != [] { cancelHold() }
  }

  /// Asks the representative to release a held token, because this node has a message to send. As in corosync, it runs in any phase.
  routine cancelHold() {
    when held else "the token is not held"
    held := false
    send HoldCancel(ring: ring) to config.peers
  }
}
