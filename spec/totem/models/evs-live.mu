/// Liveness of ring formation: after any faults, the nodes that are up and connected form one ring of exactly those nodes.
///
/// The models assume that, after the last fault, every message eventually arrives and every repeatedly armed timer eventually fires.
/// Timers need strong fairness, because here they fire only while no message is in flight: otherwise a stream of joins could postpone
/// the consensus timeout for ever, which real time rules out. The hop count of a working ring grows without bound, so no fair
/// behaviour stays within the bounds, and the verdict is `vacuous`. The models therefore show only that there is no livelock or
/// deadlock without a ring within the bounds; the mutant `WaitsForTheDead` has one. `totem/models/evs-timed` shows that rings do form if
/// timers keep their durations, and the simulations check how soon (`Timely`, `Settles`).

use totem/models/ring-rules: Membership, RingRules
use totem/models/evs: RingIds, Evs2Lossy, Evs2Duplicating, Evs2Crash, Evs2Split

fn settled(n: Membership, others: set<Node>): bool = n.phase == Operational and n.members == others

model Live2Lossy of Evs2Lossy {
  always eventually oneRing: forall a in alive: settled(a, { b.id for b in alive where connected(a, b) })
  fair weak deliver
  fair strong timers
  assume within rings, hops
  expect vacuous
}
model Live2Duplicating of Evs2Duplicating {
  always eventually oneRing: forall a in alive: settled(a, { b.id for b in alive where connected(a, b) })
  fair weak deliver
  fair strong timers
  assume within rings, hops
  expect vacuous
}
/// While one node is down, the other forms a ring by itself.
model Live2Crash of Evs2Crash {
  always eventually oneRing: forall a in alive: settled(a, { b.id for b in alive where connected(a, b) })
  fair weak deliver
  fair strong timers
  assume within rings, hops
  expect vacuous
}
/// Rings form both while the network is split and after it has healed.
model Live2Split of Evs2Split {
  always eventually oneRing: forall a in alive: settled(a, { b.id for b in alive where connected(a, b) })
  fair weak deliver
  fair strong timers
  assume within rings, hops
  expect vacuous
}
/// One member of a ring of three crashes at any point, even within a step.
model Live3Crash of RingRules {
  nodes 3 { seqnoUnchanged: 100 }
  world {
    links datagram
    timers early <= 0
    crashes <= 1
  }
  monitors RingIds
  begins formed: forall n in nodes: n.phase == Operational and size(n.members) == 3
  within rings: forall n in nodes: n.highestRingSeq <= 17
  within hops: forall n in nodes: n.myHop <= 14
  always eventually oneRing: forall a in alive: settled(a, { b.id for b in alive where connected(a, b) })
  fair weak deliver
  fair strong timers
  assume within rings, hops
  expect vacuous
}
