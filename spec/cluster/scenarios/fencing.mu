/// Failovers in which the first attempt to fence fails or comes too late, and fencing by hand.
/// Requests that `Console` lacks are submitted directly, with an id that neither it nor the controller uses.

use cluster/messages: SubmitRequest
use cluster/models/abstract-ring: Gone, Kill, Unplug
use cluster/models/combined-faults: ClusterDisabledDevice, ClusterOneFencer, ClusterSplitLevel, PairOrphan
use cluster/models/fencer: FencerLevels, Flap, Refuse
use cluster/models/single-faults: ClusterPart, ClusterReturnsFirst
use cluster/models/agents: web

scenario "the device fails from one member, and another member fences the node" on ClusterOneFencer {
  settle
  run Unplug(node: 1) at 4
  settle for 5s
  expect 2.attempts == {} and keys(3.attempts) == { 1 } and not 2.Trials.active and not 3.Trials.active
  run Gone(peer: 1) at 4
  settle
  expect ActiveOnce.active == { web: { 2 } }
}

scenario "different members call the devices of one level" on ClusterSplitLevel {
  settle
  run Kill at 1
  run Gone(peer: 1) at 4
  settle
  expect FencedIsOff.off == { 1 } and ActiveOnce.active == { web: { 2 } }
}

scenario "a disabled device is not used, although it would report success" on ClusterDisabledDevice {
  settle
  run Kill at 1
  run Gone(peer: 1) at 4
  settle
  expect FencedIsOff.off == { 1 } and ActiveOnce.active == { web: { 2 } }
}

scenario "the first level fails, and the second turns both supplies off and then on" on FencerLevels {
  run Flap at 1
  settle for 5500ms
  expect 1.called == "board"
  run Refuse at 1
  settle for 3s
  expect 1.off == { "left" } and not 1.believed
  settle for 2s
  expect 1.off == { "left", "right" } and not 1.believed
  settle
  expect 1.believed and 1.dead and 1.off == {}
}

scenario "no member can fence a lost node, and the takeover waits for the operator's confirmation" on PairOrphan {
  settle
  run Unplug(node: 1) at 3
  settle for 1s
  run Gone(peer: 1) at 3
  settle for 120s
  expect ActiveOnce.active == {}
  run SubmitRequest(id: -1, order: ConfirmFenced(node: 1)) at 2
  settle
  expect ActiveOnce.active == { web: { 2 } }
}

scenario "an operator fences a healthy node, and its resource moves afterwards" on ClusterPart {
  settle
  run SubmitRequest(id: -1, order: Fence(node: 1, action: "reboot")) at 2
  settle
  expect not 1.up and ActiveOnce.active == { web: { 1 } }
  run Gone(peer: 1) at 4
  settle
  expect FencedIsOff.off == { 1 } and ActiveOnce.active == { web: { 2 } }
}

scenario "a fenced node rejoins before the device has answered, and the resource starts once" on ClusterReturnsFirst {
  settle
  run Kill at 1
  run Gone(peer: 1) at 4
  settle for 100ms
  expect FencedIsOff.off == { 1 }
  restart 1
  settle for 100ms
  expect 1.Controller.members == { 1, 2, 3 } and keys(2.attempts) == { 1 }
  settle for 30s
  expect 1.up and 1.idle and size(ActiveOnce.active[web]) == 1
}
