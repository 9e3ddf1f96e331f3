/// The properties that a corosync.conf is checked against. Votequorum runs over an abstract membership, in which every partition
/// installs its view and completes its exchange of messages in one step. `muster check FILE.conf` derives its models from these, with
/// the given nodes, options and number of faults.
///
/// A violated property becomes a finding. The first paragraph of its comment explains the finding to an operator, and the second gives
/// the remedy. The finding is located at the first option named there that the file sets.

use totem/types: Regular, Multicast, Deliver
use votequorum/votequorum: Votequorum
use votequorum/messages: QuorumChanged

stack Voting = Votequorum

/// Records whether any node was ever quorate, which excludes the wait of wait_for_all at the first boot.
monitor Formed {
  state {
    once: bool = false
  }
  on QuorumChanged(quorate) at node {
    if quorate { once := true }
  }
}

/// At most one partition is quorate, under any faults.
model Uniqueness {
  nodes 3 of Voting { votes: { n: 1 for n in nodes }, speaking: AtOnce }
  world {
    views Regular, Multicast, Deliver
    partitions <= 1
    crashes <= 1
    restarts
  }
  monitors Formed
  /// Split brain: two partitions are quorate at once. Only fencing protects the data.
  ///
  /// A plain majority prevents it: no two_node, no auto_tie_breaker, no last_man_standing without wait_for_all, and
  /// expected_votes not below the votes of all nodes. A third node or a quorum device replaces these options.
  always oneQuorate: no a, b in alive: a.quorate and b.quorate and not a.current meets b.current
  /// No node is ever quorate.
  ///
  /// Remove expected_votes, so that it is computed from the nodelist.
  sometimes acts: exists n in alive: n.quorate
}

/// In addition, the members of a view agree, and quorum is regained.
model Conf of Uniqueness {
  /// Members of one partition disagree on quorum or on the vote count.
  ///
  /// auto_tie_breaker and wait_for_all depend on a node's history, and allow_downscale lowers expected votes only on nodes that
  /// received the leave message; without them all members agree, provided that expected_votes is not below the votes of all
  /// nodes.
  always agreed: forall a, b in alive: a.current == b.current implies a.quorate == b.quorate and a.quorum == b.quorum
  /// All nodes are up and connected, but no node is quorate.
  ///
  /// Remove expected_votes, so that it is computed from the nodelist.
  always wholeRecovers: (healed and forall n in nodes: n.up) implies forall n in nodes: n.quorate
  /// A partition has enough votes again, but stays inquorate.
  ///
  /// wait_for_all waits for every node again after each loss of quorum; without it a majority regains quorum at once.
  /// cancel_wait_for_all unblocks it manually. auto_tie_breaker and two_node may imply wait_for_all.
  always warning majorityRecovers:
    Formed.once and healed and 2 * sum([votesOf(n) for n in alive]) > sum([votesOf(n) for n in nodes])
      implies forall n in alive: n.quorate
}

/// The properties of options that need no history: they concern the whole cluster, and the cluster after one crash.
model Options {
  nodes 3 of Voting { votes: { n: 1 for n in nodes }, speaking: AtOnce }
  world {
    views Regular, Multicast, Deliver
    crashes <= 1
  }
  monitors Formed
  /// Quorum can never be reached: all nodes together have too few votes.
  ///
  /// expected_votes exceeds the votes of the nodelist; remove it, so that it is computed from the nodelist.
  always inReach: size(alive) == size(nodes) implies forall n in nodes: n.quorate
  /// Single point of failure: the loss of one node makes all others inquorate.
  ///
  /// Give all nodes equal votes, or add a node; with two nodes, two_node lets either keep quorum alone.
  always warning oneLoss:
    Formed.once and size(alive) < size(nodes) and size(alive) > 0 implies exists n in alive: n.quorate
  /// two_node is enabled with more than two nodes: in a partition of at most two nodes, one vote is enough for quorum.
  ///
  /// Remove two_node.
  always twoNodeForTwo: forall n in nodes: n.pair implies size(keys(n.config.votes)) <= 2
  /// two_node is silently disabled: auto_tie_breaker overrides it.
  ///
  /// Remove one of the two.
  always warning twoNodeOn: forall n in nodes: n.config.twoNode implies n.pair
  /// auto_tie_breaker is silently disabled: with an odd number of votes it needs wait_for_all.
  ///
  /// Remove it: an odd number of votes cannot split evenly.
  always warning tieBreakerOn: forall n in nodes: n.tieBreaker is Off implies n.config.tieBreaker is Off
  /// last_man_standing is silently disabled: it needs exactly one vote per node.
  ///
  /// Remove it, or give every node one vote.
  always warning lastManOn: forall n in alive: n.config.lastManStanding implies n.lastManActive
  /// expected_votes is below the votes of all nodes: nodes that have not seen each other compute quorum as if the others did not
  /// exist.
  ///
  /// Remove it, so that it is computed from the nodelist.
  always warning expectedAll: forall n in nodes: n.config.expectedVotes ?? listedVotes(n) >= listedVotes(n)
  /// auto_tie_breaker or two_node grants quorum without a majority: that relies on fencing, which this file cannot show.
  ///
  /// Configure and test fencing, or remove both options.
  always note fencingNeeded: no n in nodes: n.pair or not n.tieBreaker is Off
  /// allow_downscale is enabled, which votequorum(5) calls incomplete and unsupported.
  ///
  /// Remove it; instead remove nodes from the nodelist when they are down for long.
  always note supported: no n in nodes: n.config.allowDownscale
}

fn votesOf(n: Voting): int = n.known[n.id].votes
fn listedVotes(n: Voting): int = sum([v for m, v in n.config.votes])

/// The status of a node, as `corosync-quorumtool -s` shows it.
type Status = { quorate: bool, expected: int, highest: int, total: int, quorum: int, flags: list<text> }

fn status(n: Voting): Status =
  Status(
    quorate: n.quorate,
    expected: n.mine.expected,
    highest: n.highestExpected,
    total: n.total,
    quorum: n.quorum,
    flags: flag(n.pair, "2Node")
      + flag(n.quorate, "Quorate")
      + flag(n.waits, "WaitForAll")
      + flag(n.lastManActive, "LastManStanding")
      + flag(not n.tieBreaker is Off, "AutoTieBreaker")
      + flag(n.registered, "Qdevice")
  )
fn flag(shown: bool, name: text): list<text> = if shown then [name] else []
