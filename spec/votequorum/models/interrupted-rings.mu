/// Votequorum when messages arrive in any order, and a membership change may be interrupted before the exchange is complete.

use totem/types: Regular, Multicast, Deliver
use totem/sync: SyncTurn
use votequorum/models/conf: Conf, Uniqueness

/// A plain majority still satisfies its invariants.
model Majority3GivenUp of Conf {
  world {
    views Regular, Multicast, Deliver, any order
    partitions <= 2
    crashes <= 1
    abandoned <= 1
  }
  expect holds
}

/// With wait_for_all, an interrupted membership change leaves one member of a view quorate and another waiting.
model WaitsApart of Conf {
  nodes { waitForAll: Some(true) }
  world {
    views Regular, Multicast, Deliver, any order
    partitions <= 1
    crashes <= 0
    abandoned <= 1
  }
  expect violated agreed in 4 steps
}

/// A member may send its `NodeInfo` after it has received those of others. A plain majority is unaffected.
model Majority3InTurn of Conf {
  nodes { speaking: InTurn }
  world {
    views Regular, Multicast, Deliver, any order, turns SyncTurn
    partitions <= 2
    crashes <= 1
  }
  expect holds
}

/// With last_man_standing and three nodes, no node keeps quorum alone. Only a majority starts the window, and a node that is alone when
/// it expires is not quorate.
model LastOfThree of Uniqueness {
  nodes { lastManStanding: true, speaking: InTurn }
  world {
    views Regular, Multicast, Deliver, any order, turns SyncTurn
    partitions <= 2
    crashes <= 0
    restarts <= 0
  }
  sometimes shrinks: exists n in alive: n.quorate and n.known[n.id].expected == 2
  expect holds
}
/// Between a new view and its own `NodeInfo`, a node still has the quorum of the previous view. If its window expires then, it counts
/// only itself and keeps quorum.
model LastInNewView of LastOfThree {
  world {
    views Regular, Multicast, Deliver, any order, turns SyncTurn
    partitions <= 2
    crashes <= 0
    restarts <= 0
    abandoned <= 1
  }
  expect violated oneQuorate in 4 steps
}
