/// The invariants of votequorum, and the options under which they hold.
///
/// - VQ1 `oneQuorate`: at most one partition is quorate. This needs a plain majority or wait_for_all, equal expected votes on all
///   nodes, and no more live votes than expected.
/// - VQ2 `agreed`: the members of a partition agree on quorum.
/// - VQ3 `neverFalls`: the votes needed for quorum fall only for a documented cause.
/// - VQ4 `quiet`: a node that waits for all is not quorate.
/// - VQ5 `enough`: a quorate node has the votes, a tie-breaker or a master (`byMaster` in votequorum/models/options).
/// - VQ6 `covers`: the expected votes are at least the votes present.
/// - VQ7 `onlyNews`: no change is announced between the installation of a ring and its activation.
/// - VQ8 `onlyMembers`: only the votes of members count.
/// - VQ9 `castOnThisRing`: a device's vote counts only on the ring that it polled on (in votequorum/models/options).
/// - VQ10 `continuous`: consecutive quorate views share a member.
/// - VQ11 `decidedOnItsRing`: no ring is reported with the quorum of its predecessor.

use votequorum/messages: QuorumChanged, NodeListChanged
use votequorum/properties: QuorumOfItsRing
use votequorum/models/conf: Conf, Voting, Formed, Uniqueness

fn membersOf(n: Voting): set<Node> = { id for id, s in n.known where s.member }
fn votesHere(n: Voting): int = sum([s.votes for id, s in n.known where s.member])
fn expectedBy(n: Voting): int = n.known[n.id].expected

/// VQ3
monitor Steady {
  state {
    last: map<Node, int> = {}
  }
  on QuorumChanged(quorum) at node {
    assert neverFalls: get(last, node) ?? 0 <= quorum
    last[node] := quorum
  }
  on crash at node { last := last - { node } }
}

/// VQ7: a node announces its quorum state once when a ring is activated, and afterwards only when it changes.
monitor Announced {
  state {
    syncing: set<Node> = {}
    last: map<Node, bool> = {}
  }
  on NodeListChanged at node { syncing := syncing + { node } }
  on QuorumChanged(quorate) at node {
    assert onlyNews: node in syncing or get(last, node) != Some(quorate)
    syncing := syncing - { node }
    last[node] := quorate
  }
  on crash at node {
    syncing := syncing - { node }
    last := last - { node }
  }
}

/// VQ10
monitor Continuity {
  state {
    last: set<Node> = {}
  }
  on QuorumChanged(quorate, members) at node {
    if quorate {
      assert continuous: last == {} or last meets members
      last := members
    }
  }
}

/// A plain majority satisfies the invariants.
model Kept of Conf {
  world { partitions <= 1  crashes <= 1 }
  monitors Formed, Steady, Announced, Continuity, QuorumOfItsRing
  always enough: forall n in alive: n.quorate and not n.syncing implies n.quorum <= votesHere(n)
  always covers: forall n in alive: not n.syncing implies votesHere(n) <= expectedBy(n)
  always onlyMembers: forall n in alive: membersOf(n) subset n.current + { n.id }
  expect holds
}
/// wait_for_all satisfies them too, except that it waits again after a loss of quorum.
model KeptWaiting of Kept {
  nodes { waitForAll: Some(true) }
  always quiet: no n in alive: n.waiting and n.quorate
  always majorityRecovers: forall n in alive: n.quorate implies size(n.known) + size(n.departed) == 3
  expect holds
}
/// last_man_standing with wait_for_all lowers quorum, as documented. After one split and one crash, at most one partition is quorate,
/// and consecutive quorate views overlap.
model KeptShrinking of Uniqueness {
  nodes { waitForAll: Some(true), lastManStanding: true }
  world { partitions <= 1  crashes <= 1 }
  monitors Formed, Announced, Continuity
  always quiet: no n in alive: n.waiting and n.quorate
  always enough: forall n in alive: n.quorate and not n.syncing implies n.quorum <= votesHere(n)
  always covers: forall n in alive: not n.syncing implies votesHere(n) <= expectedBy(n)
  sometimes shrinks: exists n in alive: n.quorate and expectedBy(n) == 2
  expect holds
}
/// Each node has its own last_man_standing_window. Members disagree while it has expired on only some of them.
model ShrinksApart of KeptShrinking {
  always agreed: forall a, b in alive: a.current == b.current implies a.quorate == b.quorate and a.quorum == b.quorum
  expect violated agreed
}
/// After a second split, members of the shrunk partition pass its low expected votes to the other nodes.
model ShrinksTwice of KeptShrinking {
  nodes 4
  world { partitions <= 2  crashes <= 0 }
  expect violated oneQuorate
}
/// A tie-breaker grants quorum with half of the votes, and is safe for one split of the whole cluster.
model KeptTies of Uniqueness {
  nodes 4 { tieBreaker: Highest, waitForAll: Some(true) }
  world { partitions <= 1  crashes <= 0 }
  monitors Formed, Continuity
  always enough:
    forall n in alive:
      n.quorate and not n.syncing
        implies n.quorum <= votesHere(n) or 2 * votesHere(n) == expectedBy(n) and 4 in n.current
  expect holds
}
