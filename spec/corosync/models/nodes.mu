/// Whole nodes: votequorum over the membership protocol.

use corosync/stacks: Corosync
use votequorum/properties: QuorumOfItsRing
use totem/models/ring-rules: RingRules
use totem/models/evs: RingIds
use groups/properties: Synchrony, StampOrder, SameVerdict

model Three of RingRules {
  nodes 3 of Corosync {
    Evs { peers: nodes, reserve: 0 },
    Votequorum { votes: { n: 1 for n in nodes }, speaking: Synchronised },
    ViewFilter { awaitsSaves: false }
  }
  world {
    links datagram
    crashes <= 1
    restarts
    timers early <= 0
  }
  /// The last three monitors check a group with views. Recorded runs may have one, but these models do not.
  monitors QuorumOfItsRing, RingIds, Synchrony, StampOrder, SameVerdict
  within rings: forall n in nodes: n.highestRingSeq <= 5
  within hops: forall n in nodes: n.myHop <= 20
  /// Applies to installed views whose members have exchanged nodeinfo: before that a node may still have the quorum state of its
  /// previous view, and a starting node may have enough votes before it has any view.
  always oneQuorate: no a, b in alive: acts(a) and acts(b) and not a.current meets b.current
}

fn acts(n: Corosync): bool = n.quorate and not n.syncing and n.current != {}

/// With two_node, both sides of a split may be quorate. This model has the remaining properties for checking recorded runs.
model Pair2 of RingRules {
  nodes 2 of Corosync {
    Evs { peers: nodes, reserve: 0 },
    Votequorum { votes: { n: 1 for n in nodes }, twoNode: true, speaking: Synchronised },
    ViewFilter { awaitsSaves: false }
  }
  world {
    links datagram
    partitions <= 1
  }
  monitors QuorumOfItsRing, RingIds, Synchrony, StampOrder, SameVerdict
}

/// Two complete nodes without faults, over FIFO links. They form a ring, synchronise, and become quorate.
model Two of Three {
  nodes 2 { Evs { seqnoUnchanged: 0 } }
  monitors QuorumOfItsRing, RingIds
  world {
    links stream
    crashes <= 0
    restarts <= 0
  }
  within rings: forall n in nodes: n.highestRingSeq <= 9
  within hops: forall n in nodes: n.myHop <= 14
  /// Members of one installed ring that have exchanged nodeinfo agree on quorum.
  always agreed:
    forall a, b in alive:
      a.Evs.ring == b.Evs.ring and not a.syncing and not b.syncing and size(a.current) == 2
        implies a.quorate == b.quorate
  sometimes acts: forall n in nodes: n.quorate and size(n.current) == 2
  expect holds
}

/// One node crashes, possibly in the middle of a step, and restarts.
model TwoCrash of Two {
  world { crashes <= 1  restarts }
  expect holds
}
