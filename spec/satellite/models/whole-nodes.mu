/// The model against which recorded runs of parents and satellites are checked. It has the complete stacks, and too many states to
/// explore.

use satellite/stacks: CorosyncParent, CorosyncSatellite
use satellite/messages: Ownership
use votequorum/properties: QuorumOfItsRing
use totem/models/evs: RingIds
use satellite/models/satellite: Bonds, Forwarded

model Beyond32 {
  nodes parents: 3 of CorosyncParent {
    Evs { peers: parents },
    Votequorum { votes: { n: 1 for n in parents }, speaking: Synchronised },
    Parent { satellites: { 4: [1], 5: [2] } }
  }
  nodes satellites: 2 of CorosyncSatellite { Cpg { enabled: true } }
  world {
    links datagram
    crashes <= 1
  }
  monitors RingIds, QuorumOfItsRing, Bonds, Forwarded
  /// A satellite without a parent is not quorate.
  always isolated: forall s in satellites: s.id in keys(Forwarded.quorate) implies s.Satellite.phase == Bound
  /// At the same sequence number all parents have the same state.
  always agreed:
    forall a, b in parents:
      a.Parent.phase == Acting and b.Parent.phase == Acting and a.Parent.ring == b.Parent.ring and a.index == b.index
        implies a.Parent.known == b.Parent.known
  /// A parent holds a satellite only by a claim that was delivered to the parent itself.
  always claimed:
    forall p in parents:
      forall s, session in p.sessions:
        p.Parent.phase == Acting
          implies p.Parent.known[s].owner
            in { Claimed(parent: p.id, epoch: session.epoch), Held(parent: p.id, epoch: session.epoch) }
}
