/// Votequorum with its deployed settings, on one to four members, against the contract of quorum.
///
/// The contract: each ring gets a verdict before its synchronisation ends, and none earlier. Afterwards the verdict may change at any
/// time, at each member on its own. `RoomPort` plays that on `Revote`, and `TotemRevotes` (cluster/models/ring-refinement) compares the two.

use votequorum/messages: NodeListChanged, QuorumChanged
use votequorum/properties: QuorumOfItsRing
use votequorum/models/conf: Conf, Formed
use votequorum/models/options: Advised

monitor QuorumContract {
  state {
    undecided: set<Node> = {}
    verdicts: map<Node, bool> = {}
  }
  on NodeListChanged at node { undecided := undecided + { node } }
  on QuorumChanged(quorate) at node {
    assert oneVerdictPerChange: node in undecided or get(verdicts, node) != Some(quorate)
    undecided := undecided - { node }
    verdicts[node] := quorate
  }
  on crash at node {
    undecided := undecided - { node }
    verdicts := verdicts - { node }
  }
}

model QuorumOfThree of Conf {
  nodes 3 of Advised { Votequorum { votes: { n: 1 for n in nodes } } }
  world { partitions <= 2  crashes <= 2 }
  monitors Formed, QuorumContract, QuorumOfItsRing
  always decidedInTime: forall n in alive: n.Sync.phase != Idle or n.id not in QuorumContract.undecided
  always toldTruly: forall n in alive: n.syncing or get(QuorumContract.verdicts, n.id) ?? false == n.quorate
  always byMajority: forall n in alive: n.syncing or n.quorate == (2 * size(n.current) > size(nodes))
  expect holds
}
model QuorumOfFour of QuorumOfThree {
  nodes 4
  world { partitions <= 1  crashes <= 1 }
  expect holds
}
