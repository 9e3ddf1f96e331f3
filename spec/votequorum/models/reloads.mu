/// Reloads that reach the nodes one by one, at any moment of a partition or a restart.

use votequorum/messages: Reload, Settings
use votequorum/models/conf: Uniqueness, Formed, Voting
use votequorum/properties: QuorumOfItsRing

fn listing(votes: map<Node, int>): Settings = Settings(votes: votes, expectedVotes: None, twoNode: false, device: None)
fn configuredVotes(n: Voting): int = n.settings.votes[n.id]

/// A fourth node is added to the nodelist, or removed again. Any majorities of the two lists intersect.
model ReloadsNodelist of Uniqueness {
  world {
    operator Reload(settings in {
      listing({ 1: 1, 2: 1, 3: 1 }),
      listing({ 1: 1, 2: 1, 3: 1, 4: 1 })
    }, succeeded in { true }) at any node <= 2
    faults <= 3
  }
  monitors Formed, QuorumOfItsRing
  /// Every member counts the votes that each member has loaded for itself.
  always countsReloaded: forall a, b in alive: b.id in a.current implies a.known[b.id].votes == configuredVotes(b)
  always needsMajority: forall n in alive: n.quorate implies 2 * n.total > n.known[n.id].expected
  always wholeIsQuorate: forall n in alive: size(n.current) == 3 implies n.quorate
  sometimes raised: exists n in alive: size(n.current) == 2 and not n.quorate
  expect holds
}

/// One node gets a second vote.
model ReloadsVotes of ReloadsNodelist {
  world {
    operator Reload(settings in { listing({ 1: 2, 2: 1, 3: 1 }) }, succeeded in { true }) at any node <= 3
    faults <= 4
  }
  expect holds
}

/// A reload needs no quorum. A node that is cut off and loads a nodelist without the others becomes quorate too.
model ReloadsApart of Uniqueness {
  world {
    operator Reload(settings in { listing({ 1: 1 }) }, succeeded in { true }) at { 1 } <= 1
  }
  expect violated oneQuorate
}
