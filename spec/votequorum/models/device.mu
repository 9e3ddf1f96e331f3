/// A quorum device over an abstract membership. The models assume that the arbiter votes for one partition at a time.

use votequorum/messages: Device
use votequorum/models/conf-device: DeviceConf, DeviceWaitingConf, VotingWithDevice, LoseArbiter

fn casts(n: VotingWithDevice): bool = DeviceCastsVote in n.known[n.id].flags

/// The device has one vote, as with the ffsplit algorithm. Of two halves, the one with the arbiter keeps quorum.
model Device4 of DeviceConf {
  nodes members: 4 {
    DeviceClient { arbiter: 5 },
    Votequorum { device: Some(Device(votes: Some(1), timeout: 10s, syncTimeout: 30s)) }
  }
  world {
    partitions <= 1
    crashes <= 0
    operator LoseArbiter at members <= 0
  }
  /// While no connection is lost, all members of a view receive the same vote.
  always warning reachAlike:
    forall a, b in members: a.up and b.up and a.current == b.current implies casts(a) == casts(b)
  /// Every node receives the arbiter's decision within one step of the world.
  always settled: forall n in members: n.up implies not n.syncing
  /// The device's votes are counted by the nodes that were granted them.
  always counted: forall n in members: n.up implies n.total == size(n.current) + (if casts(n) then n.deviceVotes else 0)
  sometimes halfActs: exists n in members: n.up and n.quorate and size(n.current) == 2
  expect holds
}

/// The device has one vote less than the nodes, as with the lms algorithm. A single node keeps quorum with the arbiter.
model DeviceLast3 of DeviceConf {
  world {
    partitions <= 1
    crashes <= 1
    operator LoseArbiter at members <= 0
  }
  /// While no connection is lost, all members of a view receive the same vote.
  always warning reachAlike:
    forall a, b in members: a.up and b.up and a.current == b.current implies casts(a) == casts(b)
  always settled: forall n in members: n.up implies not n.syncing
  sometimes lastActs: exists n in members: n.up and n.quorate and size(n.current) == 1
  expect holds
}
/// Each node counts the device's votes by its own connection, so two members of one view can disagree on quorum.
model DeviceUnreached of DeviceLast3 {
  world {
    crashes <= 0
    operator LoseArbiter at members <= 1
  }
  always warning reachAlike:
    forall a, b in members:
      a.up and b.up and a.current == b.current and casts(a) != casts(b) implies a.quorate == b.quorate
  expect violated reachAlike
}
/// wait_for_all waits for the device, too.
model DeviceWaits of DeviceLast3 {
  nodes members: 2 {
    DeviceClient { arbiter: 3 },
    Votequorum { waitForAll: Some(true), device: Some(Device(votes: Some(1), timeout: 10s, syncTimeout: 30s)) }
  }
  world { partitions <= 0  crashes <= 0 }
  expect violated wholeWithoutDevice
}
/// The device has more votes than all nodes together, so no node is quorate without it.
model DeviceHeavy of DeviceLast3 {
  nodes members { Votequorum { device: Some(Device(votes: Some(4), timeout: 10s, syncTimeout: 30s)) } }
  world { partitions <= 0  crashes <= 0 }
  expect violated wholeWithoutDevice
}
/// expected_votes is too low. One half is quorate without the device, and the other half with it.
model DeviceTooFewExpected of DeviceLast3 {
  nodes members: 4 {
    DeviceClient { arbiter: 5 },
    Votequorum { expectedVotes: Some(3), device: Some(Device(votes: Some(1), timeout: 10s, syncTimeout: 30s)) }
  }
  world { crashes <= 0 }
  expect violated oneQuorate
}

/// An odd number of nodes has a device with one vote. corosync does not expect that vote until all nodes have met, so two of three are
/// quorate without the device, and the third with it.
model DeviceOdd of DeviceConf {
  nodes members { Votequorum { device: Some(Device(votes: Some(1), timeout: 10s, syncTimeout: 30s)) } }
  world {
    partitions <= 1
    crashes <= 0
    operator LoseArbiter at members <= 0
  }
  expect violated oneQuorate
}
/// With wait_for_all, the device's vote stands in for an absent node. Three of four nodes boot and become quorate without the fourth.
model DeviceForAbsent of DeviceWaitingConf {
  nodes members: 4 {
    DeviceClient { arbiter: 5, all: 4 },
    Votequorum { device: Some(Device(votes: Some(1), timeout: 10s, syncTimeout: 30s)) }
  }
  world { partitions <= 0 }
  expect violated waited in 4 steps
}
