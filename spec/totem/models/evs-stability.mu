/// A service that waits until all members have received what it has been delivered.

use totem/types: Send, Delivered, Installed, SyncDone, AwaitStability, MessagesStable
use totem/evs: Evs
use totem/models/ring-rules: RingRules, installed, installedAru
use totem/models/evs: RingIds

/// The first node multicasts one message on a ring of two.
machine StabilityWaiter {
  state {
    awaitedSeq: int = 0
    stableSeq: int = 0
  }
  on Installed(ring, members) {
    emit SyncDone(ring)
    awaitedSeq := 0
    stableSeq := 0
    if size(members) == 2 and self == ring.rep {
      emit Send(body: Plain(Note(id: 1)), urgent: false)
    }
  }
  on Delivered(of) {
    awaitedSeq := of.seq
    emit AwaitStability(ring: of.ring)
  }
  on MessagesStable { stableSeq := awaitedSeq }
}

stack AwaitingStability = Evs, StabilityWaiter

model Stable2 of RingRules {
  nodes 2 of AwaitingStability { Evs { peers: nodes, seqnoUnchanged: 0, missCount: 1, reserve: 0 } }
  world {
    links stream
    timers early <= 0
  }
  monitors RingIds
  within rings: forall n in nodes: n.highestRingSeq <= 9
  within hops: forall n in nodes: n.myHop <= 16
  always stableAtAll: forall a, b in nodes: installed(a) == installed(b) implies a.stableSeq <= installedAru(b)
  sometimes confirmed: forall n in nodes: n.stableSeq > 0
  expect holds
}
