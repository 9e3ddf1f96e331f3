/// A model for steered walks, with more nodes and faults than a search can cover.

use totem/types: Leave
use votequorum/messages: CancelWaitForAll, Reload, SetExpectedVotes, ShutDown
use votequorum/properties: QuorumOfItsRing
use votequorum/models/conf: Uniqueness, Formed
use votequorum/models/invariants: Continuity, membersOf, votesHere, expectedBy
use votequorum/models/contracts/quorum: QuorumContract
use votequorum/models/options: Advised
use votequorum/models/reloads: listing

/// Five nodes with wait_for_all, which split, crash and leave any number of times. Operators add a sixth vote and remove it again.
model QuorumDeep of Uniqueness {
  nodes 5 of Advised {
    Votequorum { votes: { n: 1 for n in nodes }, waitForAll: Some(true), expectedVotesTracking: true }
  }
  world {
    partitions
    crashes
    reboots
    gone after Leave
    operator ShutDown at any node
    operator CancelWaitForAll at any node
    operator SetExpectedVotes(expected in 5 .. 6) at any node
    operator Reload(settings in {
      listing({ n: 1 for n in nodes }),
      listing({ n: 1 for n in nodes + { 6 } })
    }, succeeded in { true, false }) at any node
  }
  monitors Formed, Continuity, QuorumOfItsRing, QuorumContract
  always quiet: no n in alive: n.waiting and n.quorate
  always enough: forall n in alive: n.quorate implies n.quorum <= votesHere(n)
  always covers: forall n in alive: votesHere(n) <= expectedBy(n)
  always onlyMembers: forall n in alive: membersOf(n) subset n.current + { n.id }
  always wholeIsQuorate: forall n in alive: size(n.current) == 5 and n.barrier <= 5 implies n.quorate
}
