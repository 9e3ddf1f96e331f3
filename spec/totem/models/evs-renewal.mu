/// A ring is renewed before its counters overflow. The counters are tiny here, so every ring begins near their limit.

use totem/evs: Evs
use totem/models/ring-rules: RingRules, ringToken
use totem/models/evs: RingIds
use totem/models/evs-order: Talker, Talking, Say, ExtendedSynchrony

/// The last visit before a renewal may raise `hop` by one, and `seq` by the messages of a visit.
fn countersFit(n: Evs): bool = match ringToken(n) {
  None => true
  Some(t) => t.hop <= n.config.renewAt and t.seq < n.config.renewAt + n.config.maxMessages
}

/// The token's hops reach the limit, while a message may be anywhere on its way.
model RenewsByHops of RingRules {
  nodes 2 of Talking {
    Evs { peers: nodes, seqnoUnchanged: 100, missCount: 1, renewAt: 14, reserve: 0 },
    Talker { all: nodes }
  }
  world {
    links stream
    timers early <= 0
    operator Say at any node <= 1
  }
  monitors RingIds, ExtendedSynchrony
  /// The nodes form their first ring together. It has sequence number 5, and the next ring has 9.
  within together: forall n in nodes: size(n.joining) != 1
  within rings: forall n in nodes: n.highestRingSeq <= 9
  /// The model has no clocks, so the consensus timeout can precede the repetition of a join. The search stops there.
  within timely: forall n in nodes: n.failed == {}
  always countersFit: forall n in alive: countersFit(n)
  sometimes renewed: forall n in nodes: n.phase == Operational and n.ring.seq == 9
  expect holds
}

/// Input from the environment: this node multicasts more messages than a ring can number.
signal Flood

machine Flooder {
  on Flood {
    for _ in [1 .. 30] { emit Say }
  }
}

stack Flooding = Evs, Talker, Flooder

/// The sequence numbers reach the limit before the hops do.
model RenewsByMessages of RenewsByHops {
  nodes 2 of Flooding {
    Evs { peers: nodes, seqnoUnchanged: 100, maxMessages: 8, renewAt: 14, reserve: 0 },
    Talker { all: nodes }
  }
  world {
    operator Say at any node <= 0
    operator Flood at 2 <= 1
  }
  expect holds
}
