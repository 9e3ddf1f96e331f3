/// The Recovery phase of `Evs`: its start, and the installation of the new ring at its end. In between, the token handler in
/// `totem/evs` retransmits the old rings' messages, and `countRotation` detects when all members have them.

use totem/types: TransitionalInstalled, Installed
use totem/evs/messages: CommitToken, ringSuccessor

part of Evs {
  /// Returns the transitional membership: the members of the new ring that come directly from this node's old ring.
  fn moved(): set<Node> =
    { n for n, e in { joining[i]: entries[i] for i in indices(entries) } where n in members and e.oldRing == oldRing }

  /// If a member of the transitional configuration lacks messages, queues all old messages above the lowest aru for retransmission.
  routine enterRecovery(c: CommitToken) {
    become Recovery
    joining := c.members
    entries := c.entries
    let ours = { n: e for n, e in { joining[i]: entries[i] for i in indices(entries) } where n in moved() }
    if exists n, e in ours: not e.received {
      let low = min([e.aru for n, e in ours] + [oldHigh])
      retransQueue := [Old(m) for s, m in store where s > low and s <= oldHigh]
    }
    recoveryStore := {}
    aru := 0
    high := 0
    missed := {}
    aruStalls := 0
    myHop := -1
    unchanged := 0
    saved := Forming(c with { hop: c.hop + 1 }, ringSuccessor(joining, self))
    arm tokenLost
    arm resend
    sendSaved()
  }

  /// Installs the ring. Extended virtual synchrony prescribes this order of delivery: the remaining messages of the old regular
  /// configuration, the transitional configuration, the messages that only its members can deliver, the new regular configuration.
  routine enterOperational() {
    let transitional = moved()
    let list = joining
    let upTo = aru
    let top = high
    let next = recoveryStore
    var old = store
    for s, m in next {
      match m.body {
        Old(inner) where inner.ring == oldRing and inner.seq > released and s <= upTo and inner.seq not in old => {
          old[inner.seq] := inner
        }
        _ => {}
      }
    }
    store := old
    // If a transitional member has delivered a safe message, all members of the old ring have it, so it is safe here too.
    safeUpTo := max([safeUpTo] + [entries[i].delivered for i in indices(entries) where joining[i] in transitional])
    deliver()
    emit TransitionalInstalled(ring, members: transitional)
    awaitingSync := true
    // After a gap, only messages from transitional members are delivered. Before it all are, since a member in another partition may
    // have delivered them as safe.
    var gap = false
    for s, m in { s: m for s, m in old where s > delivered } {
      gap := gap or s > delivered + 1
      delivered := s
      if m.from in transitional or not gap { deliverMessage(m) }
    }
    become Operational
    joining := list
    members := { n for n in list }
    proc := members
    failed := {}
    oldRing := ring
    oldSaved := false
    failedToReceive := false
    emit Installed(ring, members: members)
    // The encapsulated old messages are dropped. Delivery on the new ring starts after their sequence numbers.
    store := { s: m for s, m in next where s > top }
    aru := upTo
    high := top
    delivered := max([s for s, m in next] + [0])
    released := delivered
    safeUpTo := 0
    lastAru := 0
  }
}
