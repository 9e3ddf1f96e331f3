/// A resource on a satellite, beside two members.

use policy/ocf: taskStart
use cluster/properties: SoundPlans, ActiveOnce, FencedIsOff
use cluster/remote-executor: ShutDownSatellite
use cluster/steps: inFlight, taskOf
use cluster/models/world: Command, OperatorRequest
use cluster/models/abstract-ring: Rooms, DaemonExited, LoseToken, Part, Kill
use cluster/models/remote-world: Adopting, Outposts, OnSatellite, Snap, Isolate, Reconnect, besideSatellite,
  withSatellite, OutpostRules

base model RemoteRules of OutpostRules {
  nodes satellite: 1 of Outposts { Outpost { room: 2, members: members } }
  nodes room: 1 of Rooms { outside: satellite }
  nodes members: 2 of Adopting {
    RoomPort { room: 2, quorum: 2 },
    Controller { initial: withSatellite(2), comparesPlans: false },
    Console { base: withSatellite(2) },
    Replicator { comparesDigests: false }
  }
  monitors ActiveOnce, FencedIsOff, OnSatellite, SoundPlans
  begins runs: OnSatellite.running and forall m in members: m.up and m.Controller.idle
  fair weak deliver, timers
  always agreed:
    forall a, b in members:
      a.Controller.phase == Acting
        and b.Controller.phase == Acting
        and a.Controller.ring == b.Controller.ring
        and a.replica.place == b.replica.place
        and not a.Controller.awaitingSatellites
        and not b.Controller.awaitingSatellites
        implies a.replica == b.replica
  always eventually recovers:
    ActiveOnce.active != {} and forall m in members: m.up and m.Controller.quorate implies m.Controller.idle
}

/// The satellite's parent dies, or is cut off and fenced.
model RemoteOrphaned of RemoteRules {
  nodes members: 3 { Controller { initial: withSatellite(3) }, Console { base: withSatellite(3) } }
  world {
    gone after DaemonExited
    operator Kill at 3 <= 1
    operator Part(alone in { 3 }) at room <= 1
    faults <= 1
  }
  always untouched: not OnSatellite.stopped and not OnSatellite.shot
  sometimes adopted: exists m in members: m.id == 4 and m.open and m.Controller.idle
  expect holds
}

/// The satellite becomes unreachable, and may return at any time.
model RemoteLoss of RemoteRules {
  world {
    gone after DaemonExited
    operator Isolate at satellite <= 1
    operator Reconnect at satellite <= 1
  }
  sometimes moves: exists m in members: m.Trials.active
  expect holds
}

/// The satellite is unreachable when a member dies. That member's resource is banned from the satellite.
model RemoteUnrelated of RemoteRules {
  nodes members: 3 { Controller { initial: besideSatellite(3) }, Console { base: besideSatellite(3) } }
  world {
    gone after DaemonExited
    operator Isolate at satellite <= 1
    operator Kill at 3 <= 1
  }
  begins runs: 3.Trials.active and forall m in members: m.up and m.Controller.idle
  always patient: 1 in 4.awaited implies 1 not in keys(4.Controller.fencing)
  sometimes meanwhile:
    4.Controller.inGracePeriod == { 1 }
      and not 4.Controller.aborted
      and exists s in inFlight(4.Controller.steps): taskOf(s) == taskStart
  expect holds
}

/// The satellite's connection breaks while a change of parameters restarts the resource.
model RemoteInFlight of RemoteRules {
  world {
    operator Command(wish in { Redefine }) at 3 <= 1
    operator Snap at satellite <= 1
  }
  leadsTo restarted: 3.Console.acknowledged != {} ~> OnSatellite.starts == 2
  always unfenced: not OnSatellite.shot
  expect holds
}

/// The satellite shuts down cleanly.
model RemoteLeaves of RemoteRules {
  world {
    gone after DaemonExited
    operator ShutDownSatellite at satellite <= 1
  }
  always unfenced: not OnSatellite.shot
  /// The stop ends before the shutdown is escalated.
  within inTime: not 1.up or 1.RemoteExecutor.phase == Working or not 1.Trials.active
  sometimes left: not 1.up and exists m in members: m.Trials.active
  assume within inTime
  expect holds
}

/// The satellite's daemon is killed during its shutdown. A stop that is still pending leaves the resource active, so the node is fenced.
model RemoteDiesLeaving of RemoteRules {
  world {
    gone after DaemonExited
    operator ShutDownSatellite at satellite <= 1
    operator Kill at satellite <= 1
  }
  sometimes fenced: OnSatellite.shot and exists m in members: m.Trials.active
  expect holds
}

/// The satellite is fenced and boots, possibly before the device has answered.
model RemoteReturns of RemoteRules {
  nodes members { RoomPort { slow: true } }
  world {
    gone after DaemonExited
    restarts
    operator Isolate at satellite <= 1
  }
  within tenures: forall m in members: m.serial <= 5
  sometimes back: OnSatellite.shot and forall m in members: m.Controller.idle and 1 in m.Controller.online
  expect holds
}

/// The same for an operator's request, during which the cluster accepts the satellite again.
model RemoteReturnsAfterOrder of RemoteReturns {
  world {
    operator Isolate at satellite <= 0
    operator Command(wish in { FenceFirst }) at 3 <= 1
  }
  sometimes back: OnSatellite.starts == 2
  expect holds
}

/// The satellite's daemon is killed and restarts.
model RemoteRestarts of RemoteRules {
  world {
    gone after DaemonExited
    restarts
    operator Kill at satellite <= 1
  }
  sometimes found:
    not OnSatellite.stopped and not OnSatellite.shot and forall m in members: m.serial == 3 and m.Controller.idle
  expect holds
}

/// Commands and reports of an earlier session arrive late: during a restart of the resource, the connection breaks and a new ring forms.
model RemoteLateMessages of RemoteInFlight {
  nodes members: 1 {
    RoomPort { quorum: 1 },
    Controller { initial: withSatellite(1) },
    Console { base: withSatellite(1) }
  }
  world {
    operator LoseToken(node in { 3 }) at room <= 1
  }
  always agreed: true
  expect holds
}

/// Either daemon is killed during that restart, and its messages arrive afterwards.
model RemoteLateAndKilled of RemoteLateMessages {
  world {
    gone after DaemonExited
    restarts
    operator LoseToken(node in { 3 }) at room <= 0
    operator Kill at { 1, 3 } <= 1
    operator Snap at satellite <= 0
  }
  fair weak deliver, timers, restarts
  leadsTo restarted: true ~> true
  always unfenced: true
  expect holds
}

/// The parent is cut off during that restart, and its commands arrive after another member has adopted the satellite.
model RemoteFormerParent of RemoteInFlight {
  nodes members { RoomPort { favoured: Some(4) } }
  world {
    gone after DaemonExited
    operator Snap at satellite <= 0
    operator Part(alone in { 3 }) at room <= 1
  }
  expect holds
}
