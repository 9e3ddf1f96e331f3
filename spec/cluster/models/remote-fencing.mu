/// The fencing of a satellite that comes back too late.

use cluster/properties: SoundPlans, ActiveOnce, FencedIsOff
use cluster/fencer: CallFenceAgent, FenceAgentResult
use cluster/models/abstract-ring: DaemonExited, Carry, Mend, Tear, Ordered
use cluster/models/world: Command, OperatorRequest
use cluster/models/remote: RemoteRules
use cluster/models/remote-world: OnSatellite, Isolate, Reconnect

monitor DeviceSuccess {
  state {
    reported: bool = false
    calls: int = 0
  }
  on CallFenceAgent(device, action) at node {
    if device == "switch" and action == "reboot" { calls := calls + 1 }
  }
  on FenceAgentResult(done) at node { reported := reported or done }
}

/// The satellite reconnects at any point of its fencing. One call of the device suffices.
model RemoteFencedOnce of RemoteRules {
  nodes members { RoomPort { slow: true } }
  world {
    gone after DaemonExited
    schedule {
      run Isolate at 1
      run Reconnect at 1
    }
  }
  within tenures: forall m in members: m.serial <= 6
  monitors ActiveOnce, FencedIsOff, OnSatellite, DeviceSuccess, SoundPlans
  always fencedOnce: DeviceSuccess.calls <= 1
  sometimes returns: exists m in members: 1 in m.turnedAway
  expect holds
}

/// Only the fencer sees the grace period end before the ring breaks, so the next ring gives the satellite a new one.
/// The satellite is not used while a member waits for the device.
model RemoteFencedAcrossRings of RemoteRules {
  nodes members { RoomPort { lagging: true } }
  world {
    gone after DaemonExited
    timers early <= 0
    schedule {
      run Isolate at 1
      run Tear(alone: 3) at 2
      run Mend at 2
      run Reconnect at 1
    }
  }
  always notWhileCalled:
    forall m in members: 1 in m.calling and m.Controller.phase == Acting implies 1 not in m.Controller.online
  sometimes reported: exists m in members: m.earlierCalls != {}
  always eventually recovers: forall m in members: m.calling == {}
  expect holds
}

/// An operator fences the satellite, which reconnects during the device call, and is then switched off. Its repeated fencing has no
/// grace period.
model RemoteFencedAgain of RemoteRules {
  nodes members { RoomPort { slow: true } }
  world {
    gone after DaemonExited
    operator Command(wish in { FenceFirst }) at 3 <= 1
    schedule {
      run Isolate at 1
      run Reconnect at 1
    }
  }
  within tenures: forall m in members: m.serial <= 6
  monitors ActiveOnce, FencedIsOff, OnSatellite, DeviceSuccess, SoundPlans
  // Timers fire only when nothing is in flight, so this says that the timer of the grace period is not needed.
  always prompt:
    (DeviceSuccess.reported and exists m in members: 1 in m.timed)
      implies size(inFlight(Carry)) + size(inFlight(Ordered)) > 0
  sometimes repeated: DeviceSuccess.reported and exists m in members: 1 in m.timed
  expect holds
}
