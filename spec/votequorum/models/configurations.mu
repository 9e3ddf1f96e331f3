/// Configurations of votequorum over an abstract membership: those that satisfy the invariants, and those with an expected violation.

use votequorum/models/conf: Conf, Uniqueness

// ---------------------------------------------------------------- safe configurations
/// A plain majority never has two quorate partitions, and regains quorum when enough nodes are connected.
model Majority3 of Conf {
  world { partitions <= 2  crashes <= 2 }
  expect holds
}
/// After the faults end, all nodes are eventually up and quorate.
model Majority3Regains of Majority3 {
  always eventually whole: forall n in nodes: n.up and n.quorate
  fair weak restarts, heal
  expect holds
}
model Majority5 of Conf {
  nodes 5
  world { partitions <= 1  crashes <= 1 }
  expect holds
}
model Weighted of Conf {
  nodes { votes: { n: if n == 1 then 3 else 1 for n in nodes } }
  world { partitions <= 2  crashes <= 1 }
  expect holds
}

/// A tie-breaker is safe for one split, boots included, as long as it is the lowest or the highest node.
model TieBreakerOnce of Uniqueness {
  nodes 4 { tieBreaker: Lowest }
  world { partitions <= 1  crashes <= 0 }
  expect holds
}

/// Checks the tie-breaker's guard: two of five nodes are half after rounding, but the other three may have quorum.
model TieBreakerGuard of Uniqueness {
  nodes 5 { tieBreaker: Lowest, waitForAll: Some(true) }
  world { partitions <= 1  crashes <= 0 }
  expect holds
}

/// When an even number of nodes splits in the middle, neither half is quorate.
model Even of Uniqueness {
  nodes 4
  world { partitions <= 1  crashes <= 0 }
  expect holds
}

/// With wait_for_all, no node is quorate before it has seen all nodes.
model WaitsForAll of Uniqueness {
  nodes { waitForAll: Some(true) }
  world { partitions <= 1  crashes <= 1 }
  always everybodyFirst: no n in alive: n.quorate and size(n.known) + size(n.departed) < 3
  expect holds
}

// ---------------------------------------------------------------- expected violations
/// A node that boots into half of a split cluster has never been quorate. Its neighbour applies the tie-breaker, and it does not.
model TieBreakerBoots of Conf {
  nodes 4 { tieBreaker: Lowest }
  world { partitions <= 1  crashes <= 0 }
  expect violated agreed in 5 steps
}

/// Both nodes of a split pair are quorate. A fence race decides which survives.
model PairSplit of Conf {
  nodes 2 { twoNode: true }
  world { partitions <= 1  crashes <= 0 }
  expect violated oneQuorate in 3 steps
}

/// Without wait_for_all, each node of a pair is quorate as soon as it boots.
model PairFresh of Conf {
  nodes 2 { twoNode: true, waitForAll: Some(false) }
  world { partitions <= 1  crashes <= 0 }
  expect violated oneQuorate in 3 steps
}

/// two_node is accepted with three nodes, and takes effect in every partition of at most two.
model PairOfThree of Conf {
  nodes { twoNode: true }
  world { partitions <= 1  crashes <= 0 }
  expect violated oneQuorate in 4 steps
}

/// With a tie-breaker list at boot, the other half has never seen the first listed node, so it wins the tie too.
model ListAtBoot of Conf {
  nodes 4 { tieBreaker: Listed([1, 3]) }
  world { partitions <= 1  crashes <= 0 }
  expect violated oneQuorate
}

/// A tie-breaker list considers only the previous membership, so two successive splits defeat it.
model ListForgets of Conf {
  nodes 4 { tieBreaker: Listed([1, 3]), waitForAll: Some(true) }
  world { partitions <= 2  crashes <= 0 }
  expect violated oneQuorate
}

/// After two successive splits the nodes remember different lowest members. Even the members of one view disagree.
model LowestMoves of Conf {
  nodes 4 { tieBreaker: Lowest }
  world { partitions <= 2  crashes <= 0 }
  expect violated oneQuorate, violated agreed
}

/// expected_votes is below the votes of all nodes, and no node detects that before the partitions merge.
model TooFewExpected of Conf {
  nodes 5 { expectedVotes: Some(3) }
  world { partitions <= 1  crashes <= 0 }
  expect violated oneQuorate
}

/// wait_for_all applies again whenever quorum is lost, so two of three nodes that rejoin wait for the third.
model WaitsAgain of Conf {
  nodes { waitForAll: Some(true) }
  world { partitions <= 0  crashes <= 2 }
  expect violated majorityRecovers
}
