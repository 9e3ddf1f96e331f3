/// The options and requests that change the expected votes at run time, with their safe uses and their expected violations.

use totem/types: Ring, Payload, Regular, Multicast, Deliver, Leave
use totem/sync: Sync
use votequorum/votequorum: Votequorum
use votequorum/messages: Device, Settings, SetExpectedVotes, SetNodeVotes, CancelWaitForAll, Reload, ShutDown,
  RegisterDevice, PollDevice, SetMasterWins, QuorumChanged, Answered
use votequorum/properties: QuorumOfItsRing
use votequorum/models/conf: Conf, Uniqueness, Voting, Formed

/// Nodes boot, stop and restart in a network without partitions.
model Together {
  nodes 2 of Voting { votes: { n: 1 for n in nodes }, speaking: AtOnce }
  world {
    views Regular, Multicast, Deliver
    crashes <= 0
    restarts
  }
  monitors Formed
  sometimes acts: exists n in alive: n.quorate
}

// ---------------------------------------------------------------- leaving

/// With allow_downscale, a clean leave lowers the expected votes, but not below the configured value.
model Downscale of Together {
  nodes 3 { expectedVotes: Some(2), allowDownscale: true }
  world {
    crashes <= 1
    operator ShutDown at any node <= 2
  }
  always floor: forall n in alive: n.known[n.id].expected >= 2
  sometimes shrinks:
    exists n in alive:
      size(n.known) + size(n.departed) == 3 and n.quorate and n.known[n.id].expected == 2 and n.barrier == 3
  expect holds
}
/// The same, but a leaving node stops at once, as a real daemon does within milliseconds.
model Departs of Downscale {
  world {
    gone after Leave
  }
  expect holds
}
/// corosync 3.1 goes below the configured value.
model DownscaleOfCorosync of Downscale {
  nodes { promises: Corosync31 }
  expect violated floor
}

/// A node that receives a leave expects only the members present, which ends its wait_for_all. It becomes quorate while other members
/// of its view still wait.
model LeaverCounts of Conf {
  nodes 5 { waitForAll: Some(true), allowDownscale: true, promises: Corosync31 }
  world {
    partitions <= 0
    crashes <= 0
    operator ShutDown at any node <= 1
    gone after Leave
  }
  expect violated agreed in 6 steps
}
/// With two_node too, two of four nodes become quorate. The next node to join adopts their state, and disagrees with its view.
model PairCounts of LeaverCounts {
  nodes 4 { twoNode: true }
  expect violated agreed in 6 steps
}

// ---------------------------------------------------------------- expected_votes_tracking

/// After a restart, a node expects at least as many votes as it ever did.
monitor Remembering {
  state {
    most: map<Node, int> = {}
  }
  on QuorumChanged(members, quorate, expected) at node {
    if size(members) == 1 and not quorate { assert remembers: get(most, node) ?? 0 <= expected }
    most[node] := max(get(most, node) ?? 0, expected)
  }
}

/// expected_votes is too low, but nodes that have seen more votes remember them across a restart.
model Tracking of Uniqueness {
  nodes 2 { votes: { 1: 2, 2: 1 }, expectedVotes: Some(2), expectedVotesTracking: true, waitForAll: Some(true) }
  world { partitions <= 1  crashes <= 2 }
  monitors Formed, Remembering
  expect holds
}
/// corosync 3.1 does not persist the tracked value, which here is one that an operator has set.
model TrackingOfCorosync of Tracking {
  nodes 2 of Voting {
    votes: { 1: 2, 2: 1 },
    expectedVotesTracking: true,
    waitForAll: Some(true),
    promises: Corosync31,
    speaking: AtOnce
  }
  world {
    operator SetExpectedVotes(expected in 4 .. 4) at any node <= 1
  }
  expect violated remembers
}

// ---------------------------------------------------------------- many votes

model Heavy of Uniqueness {
  nodes 2 { votes: { n: 300 for n in nodes } }
  world { partitions <= 1  crashes <= 0 }
  expect holds
}
/// corosync keeps quorum in eight bits: 301 is 45.
model HeavyOfCorosync of Heavy {
  nodes { promises: Corosync31 }
  expect violated oneQuorate
}

// ---------------------------------------------------------------- an operator at work

/// An operator may lower the expected votes to the votes present. After that, two partitions can be quorate.
model Lowered of Uniqueness {
  nodes { votes: { 1: 2, 2: 1, 3: 1 } }
  world {
    partitions <= 2
    crashes <= 0
    operator SetExpectedVotes(expected in { 3 }) at any node <= 1
  }
  expect violated oneQuorate
}

/// A request to expect fewer votes than are present is refused.
monitor Refusing {
  on Answered(answer) at node { assert refuses: answer is InvalidParameter }
}

model TooFew of Uniqueness {
  nodes 2 { votes: { n: 2 for n in nodes } }
  world {
    partitions <= 1
    crashes <= 0
    operator SetExpectedVotes(expected in { 0, 1 }) at any node <= 1
  }
  monitors Formed, Refusing
  expect holds
}
/// Votes are raised while some nodes are partitioned away. These keep their expected votes, and do not adopt those of inquorate peers.
model Revoted of Uniqueness {
  world {
    partitions <= 1
    crashes <= 0
    operator SetNodeVotes(node in { 1 }, votes in { 3 }) at any node <= 1
  }
  always agreed: forall a, b in alive: a.current == b.current implies a.quorate == b.quorate and a.quorum == b.quorum
  expect violated oneQuorate, violated agreed
}
/// Nodes that are all present apply the changes in one order, and agree.
model RevotedTogether of Together {
  nodes 3
  world {
    operator SetNodeVotes(node in { 1 }, votes in { 0, 2 }) at any node <= 2
  }
  within whole: (forall n in nodes: n.up) or forall n in alive: n.known[n.id].votes == 1
  always agreed: forall a, b in alive: a.current == b.current implies a.quorate == b.quorate and a.quorum == b.quorum
  sometimes heavy: exists n in alive: n.quorum == 3
  expect holds
}
/// After cancel_wait_for_all, quorum still needs a majority.
model Cancelled of Uniqueness {
  nodes { waitForAll: Some(true) }
  world {
    partitions <= 1
    crashes <= 0
    operator CancelWaitForAll at any node <= 1
  }
  always quiet: no n in alive: n.waiting and n.quorate
  sometimes early: exists n in alive: n.quorate and size(n.known) + size(n.departed) == 2
  expect holds
}

// ---------------------------------------------------------------- reloads

/// A reload adds a third node to a pair. It removes two_node, and with it the implied wait_for_all.
model Grows of Together {
  nodes 3 { votes: { 1: 1, 2: 1 }, twoNode: true }
  world {
    crashes <= 1
    operator Reload(settings in {
      Settings(votes: { 1: 1, 2: 1, 3: 1 }, expectedVotes: None, twoNode: false, device: None)
    }, succeeded in { true }) at any node <= 2
  }
  always waitsAsPair: forall n in alive: n.waiting implies n.settings.twoNode
  expect holds
}
/// A reload that failed changes nothing.
model ReloadFails of Together {
  world {
    operator Reload(settings in {
      Settings(votes: { 1: 5, 2: 1 }, expectedVotes: None, twoNode: true, device: None)
    }, succeeded in { false }) at any node <= 1
  }
  always unchanged: forall n in alive: n.quorum <= 2 and not n.settings.twoNode
  expect holds
}
/// A reload does not restart wait_for_all.
model ReloadWaits of Together {
  nodes 3 { waitForAll: Some(true) }
  world {
    crashes <= 1
    operator Reload(settings in {
      Settings(votes: { 1: 1, 2: 1, 3: 1 }, expectedVotes: None, twoNode: false, device: None)
    }, succeeded in { true }) at any node <= 1
  }
  always quiet: no n in alive: n.waiting and n.quorate
  expect holds
}
/// A tie-breaker that was off in an odd cluster is on when the cluster is even.
model Evens of Uniqueness {
  nodes 2 { votes: { 1: 1 }, tieBreaker: Lowest }
  world {
    partitions <= 1
    crashes <= 0
    operator Reload(settings in {
      Settings(votes: { 1: 1, 2: 1 }, expectedVotes: None, twoNode: false, device: None)
    }, succeeded in { true }) at any node <= 2
  }
  /// Node 1 was with the other one, both know of the change, and it is alone.
  always halfActs:
    forall n in alive:
      n.id == 1 and size(n.settings.votes) == 2 and n.quorum == 2 and n.previous == { 1, 2 } and n.current == { 1 }
        implies n.quorate
  /// An uneven split, and nodes that never met, have no tie to break.
  always oneQuorate:
    no a, b in alive:
      a.quorate
        and b.quorate
        and not a.current meets b.current
        and size(a.known) == 2
        and size(b.known) == 2
        and size(a.settings.votes) == 2
        and size(b.settings.votes) == 2
  expect holds
}

/// A tie-breaker disables two_node.
model PairTieBreaker of Uniqueness {
  nodes 2 { twoNode: true, tieBreaker: Lowest }
  world { partitions <= 1  crashes <= 0 }
  expect holds
}

// ---------------------------------------------------------------- a quorum device

stack Advised = Sync, Votequorum

fn casts(n: Advised): bool = DeviceCastsVote in n.known[n.id].flags
fn masters(n: Advised): bool = DeviceMasterWins in n.known[n.id].flags

/// Two nodes share a device with one vote (ffsplit). The node that has its vote is quorate.
model Device2 of Uniqueness {
  nodes 2 of Advised {
    Sync { services: { 5 } },
    Votequorum {
      votes: { n: 1 for n in nodes },
      device: Some(Device(votes: Some(1), timeout: 10s, syncTimeout: 30s)),
      speaking: Synchronised
    }
  }
  world {
    partitions <= 1
    crashes <= 0
    operator RegisterDevice(name in { "q" }) at any node
    operator PollDevice(name in {
      "q"
    }, castsVote in { true, false }, ring in { Ring(rep: 1, seq: 0), Ring(rep: 2, seq: 0) }) at any node
  }
  monitors Formed, QuorumOfItsRing
  /// The device votes for one partition at a time, so only one is quorate.
  always oneQuorate:
    no a, b in alive:
      a.quorate
        and b.quorate
        and not a.current meets b.current
        and not a.syncing
        and not b.syncing
        and not (casts(a) and casts(b))
  /// Its vote counts only where it polled on this very ring.
  always castOnThisRing: forall n in alive: casts(n) and not n.syncing implies n.polledOn == Some(n.Votequorum.ring)
  always enough: forall n in alive: n.quorate and not n.syncing implies n.quorum <= 2
  sometimes alone: exists n in alive: n.quorate and n.current == { n.id } and not n.syncing
  sometimes waitsForIt: exists n in alive: n.syncing
  expect holds
}
/// A device that votes for two partitions makes both quorate.
model DeviceTwice of Device2 {
  always oneQuorate:
    no a, b in alive: a.quorate and b.quorate and not a.current meets b.current and not a.syncing and not b.syncing
  expect violated oneQuorate
}
/// With master_wins, the device's vote is necessary and sufficient here.
model MasterWins of Device2 {
  nodes { Votequorum { votes: { n: 2 for n in nodes }, expectedVotes: Some(10) } }
  world {
    operator PollDevice(name in { "q" }, castsVote in { true, false }, ring in { Ring(rep: 1, seq: 0) }) at any node
    operator SetMasterWins(name in { "q" }, allowed in { true }) at any node
  }
  /// Ten votes are expected: without a master no node is quorate.
  always byMaster:
    forall n in alive:
      n.quorate and not n.syncing implies exists m in alive: m.current == n.current and masters(m) and casts(m)
  always agreed:
    forall a, b in alive:
      a.current == b.current and not a.syncing and not b.syncing and a.masterWins and b.masterWins
        implies a.quorate == b.quorate
  always enough: true
  sometimes alone: exists n in alive: n.quorate and not n.syncing
  expect holds
}

/// Messages may come from unknown nodes.
model Strangers of Together {
  nodes 1 { votes: { 1: 1 } }
  world {
    operator Deliver(payload in {
      NodeInfo(about: None, votes: 1, expected: 0, flags: {}),
      NodeInfo(about: Some(2), votes: 1, expected: 1, flags: {})
    }, from in { 2, 3 }) at any node <= 2
  }
  expect holds
}
/// An inquorate node adopts the device's votes from a quorate node, even if they are fewer than its own value.
model Believing of Together {
  nodes 1 {
    votes: { 1: 1 },
    expectedVotes: Some(10),
    device: Some(Device(votes: Some(5), timeout: 10s, syncTimeout: 30s))
  }
  world {
    operator Deliver(payload in {
      NodeInfo(about: None, votes: 1, expected: 0, flags: {}),
      NodeInfo(about: Some(2), votes: 1, expected: 10, flags: { Quorate })
    }, from in { 2 }) at any node
  }
  sometimes acts: exists n in alive: 2 in keys(n.known)
  eventually believed: exists n in alive: n.deviceVotes == 1
  fair weak restarts, operators
  expect holds
}
