/// Failovers of a resource on a satellite. Node 1 is the satellite, node 2 the ring, and nodes 3 to 5 are its members.
/// Requests that `Console` lacks are submitted directly, with an id that neither it nor the controller uses.

use cluster/messages: SubmitRequest
use cluster/remote-executor: ShutDownSatellite
use cluster/models/abstract-ring: Gone, Kill, Part, Switch, Unplug
use cluster/models/remote: RemoteInFlight, RemoteLeaves, RemoteLoss, RemoteOrphaned, RemoteRestarts, RemoteUnrelated
use cluster/models/remote-fencing: RemoteFencedAgain
use cluster/models/remote-world: Isolate, Reconnect, Snap
use cluster/models/world: Command
use cluster/models/editor: ChangeCib
use cluster/models/agents: web

scenario "a satellite's parent dies, and its resource keeps running under another" on RemoteOrphaned {
  settle
  expect 1.Outpost.parent == Some(3) and OnSatellite.running
  run Kill at 3
  run Gone(peer: 3) at 1
  run Gone(peer: 3) at 2
  settle for 60s
  expect 1.Outpost.parent == Some(4) and FencedIsOff.off == { 3 }
  expect OnSatellite.running and not OnSatellite.stopped and not OnSatellite.shot
}

scenario "a lost satellite is fenced after its grace period, and then its resource starts elsewhere" on RemoteLoss {
  settle
  run Isolate at 1
  settle for 19s
  expect not OnSatellite.shot and ActiveOnce.active == { web: { 1 } }
  settle for 5s
  expect OnSatellite.shot and ActiveOnce.active == { web: { 1 } }
  run Gone(peer: 1) at 2
  settle
  expect FencedIsOff.off == { 1 } and ActiveOnce.active == { web: { 3 } }
}

scenario "a satellite that reconnects within its grace period keeps its resource" on RemoteLoss {
  settle
  run Isolate at 1
  settle for 19s
  run Reconnect at 1
  settle for 60s
  expect OnSatellite.running and not OnSatellite.stopped and not OnSatellite.shot and 3.Controller.idle
}

/// The satellite itself is lost too, so it is fenced.
base model RemoteOrphanedAndLost of RemoteOrphaned {
  always untouched: true
}

scenario "a membership change of the ring begins the grace period again" on RemoteOrphanedAndLost {
  settle
  run Isolate at 1
  settle for 15s
  run Kill at 5
  run Gone(peer: 5) at 2
  settle for 19s
  expect not OnSatellite.shot
  settle for 2s
  expect OnSatellite.shot
}

scenario "a satellite that has never been seen is fenced before the resource starts" on RemoteLoss {
  run Isolate at 1
  settle for 19s
  expect not OnSatellite.shot and ActiveOnce.active == {}
  settle
  expect OnSatellite.shot and ActiveOnce.active == {}
  run Gone(peer: 1) at 2
  settle
  expect ActiveOnce.active == { web: { 3 } }
}

scenario "a satellite that reconnects and is switched off all the same is fenced again without a grace period" on RemoteFencedAgain {
  settle
  run Isolate at 1
  settle for 19s
  cut 2 to 1
  settle for 2s
  expect OnSatellite.shot and 1.up
  run Reconnect at 1
  settle for 1s
  expect 1.Outpost.parent == Some(3)
  crash 1
  run Gone(peer: 1) at 2
  run Gone(peer: 1) at 3
  settle for 1500ms
  expect ActiveOnce.active == {}
  settle for 5s
  expect ActiveOnce.active == { web: { 3 } }
}

scenario "a satellite that shuts down hands its resource over, and is not fenced" on RemoteLeaves {
  settle
  run ShutDownSatellite at 1
  settle for 500ms
  expect 1.up and ActiveOnce.active == { web: { 1 } }
  settle
  expect not 1.up
  run Gone(peer: 1) at 2
  run Gone(peer: 1) at 3
  settle for 60s
  expect ActiveOnce.active == { web: { 3 } } and not OnSatellite.shot
}

scenario "a satellite's daemon restarts within the grace period, and its resource stays" on RemoteRestarts {
  settle
  run Kill at 1
  run Gone(peer: 1) at 2
  run Gone(peer: 1) at 3
  settle
  restart 1
  settle for 60s
  expect OnSatellite.running and not OnSatellite.stopped and not OnSatellite.shot and 3.Controller.idle
}

scenario "a satellite's connection breaks during a restart of its resource, which completes once" on RemoteInFlight {
  settle
  run Command(wish: Redefine) at 3
  settle for 1500ms
  expect OnSatellite.stopped and not OnSatellite.running
  run Snap at 1
  settle for 60s
  expect OnSatellite.running and OnSatellite.starts == 2 and not OnSatellite.shot and 3.Controller.idle
}

scenario "a satellite keeps its resource running while no partition has quorum" on RemoteLoss {
  settle
  run Part(alone: 3) at 2
  settle for 60s
  expect 1.Outpost.parent == None and not 3.Controller.quorate and not 4.Controller.quorate
  expect OnSatellite.running and not OnSatellite.stopped and not OnSatellite.shot
}

scenario "a resource that is banned from a missing satellite fails over during the grace period" on RemoteUnrelated {
  settle
  run Isolate at 1
  run Kill at 3
  run Gone(peer: 3) at 2
  settle for 1900ms
  expect FencedIsOff.off == {} and ActiveOnce.active == { web: { 3 } }
  settle for 5s
  expect FencedIsOff.off == { 3 } and ActiveOnce.active == { web: { 4 } } and not OnSatellite.shot
}

scenario "a satellite's fence device does not answer, and the takeover waits for the operator's confirmation" on RemoteLoss {
  settle
  lose Switch to 2
  run Isolate at 1
  settle for 60s
  expect OnSatellite.shot and ActiveOnce.active == { web: { 1 } }
  run Unplug(node: 1) at 2
  settle for 1s
  run Gone(peer: 1) at 2
  settle for 30s
  expect ActiveOnce.active == {}
  run SubmitRequest(id: -1, order: ConfirmFenced(node: 1)) at 3
  settle
  expect ActiveOnce.active == { web: { 3 } }
}

scenario "a satellite in standby hands its resource over" on RemoteLoss {
  settle
  expect ActiveOnce.active == { web: { 1 } }
  run ChangeCib(id: -1, change: InStandby(1)) at 3
  settle
  expect ActiveOnce.active == { web: { 3 } } and not OnSatellite.shot
}
