/// The representative installs a ring last. If another ring's message reaches a member before that, and the representative answers with
/// its old accusations, the same two rings form again, for as long as their timing repeats.

use totem/types: Ring
use totem/evs/messages: CommitToken, Entry, Join
use totem/models/ring-rules: Membership

/// Lists node 1 as failed, which answers in kind.
machine Accuser {
  on start { send Join(proc: { 1, 2, 3 }, failed: { 1 }, ringSeq: 1, leaving: false) to 1 }
  ignore Join because "it has made up its mind"
}

/// Agrees to a ring without node 3, and then behaves as if it had installed that ring and heard from node 3.
machine HastyMember {
  state {
    /// The nodes that the representative accuses in its first answer.
    accused: set<Node>? = None
  }
  on Join as join from peer {
    if join.ringSeq > 1 {
      accused := Some(accused ?? join.failed)
    } else if join.failed == { 3 } {
      send join to peer
    }
  }
  on CommitToken as c from peer {
    when c.index == 1 else "the token is on its second rotation"
    let mine = Entry(oldRing: Ring(rep: self, seq: 1), aru: 0, delivered: 0, received: true)
    send c with { hop: 2, index: 2, entries: append(c.entries, mine) } to peer
    send Join(proc: { 1, 2, 3 }, failed: {}, ringSeq: c.ring.seq, leaving: false) to peer
  }
}

stack Accusing = Accuser
stack Hasty = HastyMember

model InterruptedInstall {
  nodes representative: 1 of Membership { peers: nodes, reserve: 0 }
  nodes hasty: 1 of Hasty
  nodes accuser: 1 of Accusing
  world {
    links fifo
    timers early <= 0
  }
  within firstAttempt: 1.highestRingSeq <= 5 and (1.phase == Gather or 1.proc == { 1, 2, 3 })
  always forgives: 2.accused ?? {} == {}
  sometimes answers: 2.accused != None
  expect holds
}
