/// A model for steered walks, which reach the recovery of a ring after many faults.

use totem/types: Send, Installed, SyncDone
use totem/evs: Evs
use totem/models/ring-rules: RingRules, withinVisit
use totem/models/evs: RingIds
use totem/models/evs-order: ExtendedSynchrony, Say
use totem/models/lag: Flush, ReservationDisk
use totem/models/simulated: Companions

/// A service that multicasts on any ring, also in a partition.
machine FreeTalker {
  state {
    said: int = 0
  }
  on Say {
    said := said + 1
    emit Send(body: Plain(Note(id: said)), urgent: false)
  }
  on Installed(ring) { emit SyncDone(ring) }
}

stack TalkingFreely = Evs, FreeTalker, ReservationDisk

/// Three members, with any delay and any number of faults. Any timer may fire at any time.
model TotemDeep of RingRules {
  nodes 3 of TalkingFreely {
    Evs { peers: nodes, seqnoUnchanged: 1, missCount: 1, failToReceive: 6, maxMessages: 2, window: 4 }
  }
  world {
    links datagram, lossy, duplicating <= 100
    partitions
    cuts
    kills
    operator Say at any node
    operator Flush at any node
  }
  monitors RingIds, ExtendedSynchrony, Companions
  always withinVisit: forall n in alive: withinVisit(n)
  sometimes recovers: exists n in alive: size(n.members) == 3 and exists _, m in n.recoveryStore: m.body is Old(_)
}
