/// The requests of a quorum device and of an operator take effect on all members.

use totem/types: Leave
use votequorum/messages: Device, RegisterDevice, UnregisterDevice, SetDeviceVotes, ShutDown
use votequorum/models/conf: Uniqueness

/// Two members register and unregister devices under two names, and an operator changes the device's votes.
model DeviceRequests of Uniqueness {
  nodes 2 { device: Some(Device(votes: Some(1), timeout: 10s, syncTimeout: 30s)) }
  world {
    partitions <= 0
    crashes <= 0
    restarts <= 0
    operator RegisterDevice(name in { "q", "r" }) at any node
    operator UnregisterDevice(name in { "q", "r" }) at any node
    operator SetDeviceVotes(votes in { -1, 2 }) at any node <= 1
  }
  always oneName: forall a, b in nodes: a.deviceName == b.deviceName
  always namedWhileRegistered: forall n in nodes: (n.deviceName != None) == (exists m in nodes: m.registered)
  always sameDeviceVotes: forall a, b in nodes: a.deviceVotes == b.deviceVotes
  sometimes shared: forall n in nodes: n.registered
  expect holds
}

/// A node that is shut down leaves, and the others keep quorum.
model ShutsDown of Uniqueness {
  world {
    partitions <= 0
    crashes <= 0
    restarts <= 0
    gone after Leave
    schedule {
      run ShutDown at 1
    }
  }
  eventually leaves: not 1.up and 2.quorate and 2.current == { 2, 3 }
  expect holds
}
