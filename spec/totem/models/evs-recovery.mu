/// Recoveries that do not complete. Searches and walks of whole rings do not reach them, so one node faces a scripted member.

use totem/types: Ring, Body, SequencedMessage
use totem/evs/messages: CommitToken, Entry, Join, Mcast, Token
use totem/models/ring-rules: Membership, storesOneRing

/// Agrees to a ring, and multicasts its message 1 at every visit of the token.
machine Resender {
  config {
    /// It sends a new message instead of an old one, as corosync does when it installs a ring too early.
    installsEarly: bool = false
  }
  on Join as join from peer { send join with { proc: { 1, 2 } } to peer }
  on CommitToken as c from peer {
    let mine = Entry(oldRing: Ring(rep: self, seq: 1), aru: 0, delivered: 0, received: true)
    send c with { hop: c.hop + 1, index: 2, entries: [c.entries[0], mine] } to peer
  }
  on Token as t from peer {
    let old = SequencedMessage(
      Ring(rep: self, seq: 1),
      seq: 1,
      ordinal: 0,
      from: self,
      safe: false,
      body: Plain(Note(id: 1))
    )
    let body: Body = if config.installsEarly then old.body else Old(old)
    send Mcast(old with { ring: t.ring, body: body }) to peer
    send t with { hop: t.hop + 1, seq: 1 } to peer
  }
}

stack Resending = Resender

/// The token timeout may expire while a message of the recovery is on its way.
model LateOldMessage {
  nodes tested: 1 of Membership { peers: nodes, reserve: 0 }
  nodes resender: 1 of Resending
  world {
    links fifo
    timers early <= 1
  }
  within firstAttempt: 1.highestRingSeq <= 5 and 1.phase != Operational and 1.joining != [1]
  always storesOneRing: forall n in tested: storesOneRing(n)
  always recoveryEnds: 1.myHop < 10
  sometimes interrupted: 1.phase == Gather and 1.myHop > 0
  expect holds
}

model EarlyInstall of LateOldMessage {
  nodes resender { installsEarly: true }
  world { timers early <= 0 }
  expect holds
}
