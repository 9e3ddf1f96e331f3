/// Three members with messages in flight through a change of the ring, with the deployed settings.

use totem/models/evs: RingIds
use totem/models/evs-order: ExtendedSynchrony, Say
use totem/models/evs-timed: TalkingAndSaving, atRest
use totem/models/ring-rules: RingRules

/// The first member sends two messages, and is cut off at any moment. The search ends when both new rings are at rest.
base model WideRingRules of RingRules {
  nodes 3 of TalkingAndSaving {
    Evs {
      peers: nodes,
      seqnoUnchanged: 0,
      missCount: 1,
      hold: 1s,
      merge: 1s,
      join: 1s,
      tokenRetransmit: 2s,
      token: 5s,
      consensus: 8s
    },
    Talker { all: nodes }
  }
  world {
    links fifo, delay 0s .. 0s
    clocks timed, tick 1s
    operator Say at { 1 } <= 2
    schedule {
      split { 1 }, { 2, 3 }
    }
  }
  monitors RingIds, ExtendedSynchrony
  fair weak deliver, timers
  begins formed: forall n in nodes: n.together
  within unfinished:
    exists a in alive: a.myHop < 5 * size(a.members) or not atRest(a, [b for b in alive where connected(a, b)])
  always fewRings: forall n in nodes: n.highestRingSeq <= 170
  within sentFirst: healed or 1.said == 2
  leadsTo settles: 1.said == 2 ~> forall a in alive: atRest(a, [b for b in alive where connected(a, b)])
  sometimes recovered: exists _, m in 3.recoveryStore: m.body is Old(_)
}
model WideRing of WideRingRules {
  expect holds
}

/// For the nightly run: a datagram is lost as well.
model WiderRing of WideRingRules {
  world {
    links fifo, lossy <= 1, delay 0s .. 0s
  }
}
