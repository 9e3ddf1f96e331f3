/// The main failovers of a cluster that runs one resource.

use cluster/models/abstract-ring: Gone, Kill, KillAll, Mend, Part, Unplug
use cluster/models/combined-faults: ClusterRestartsAll, ClusterShutdown, PairFaults, PairMaintenance, PairOrphan,
  PairPromotes, PairPrimaryRestarts, PairFailingNotify
use cluster/models/configuration-changes: ClusterLostDisk, PairReturns, PairStandby
use cluster/models/single-faults: ClusterCrash, ClusterPart, ClusterOrders, ClusterReturn
use cluster/models/world: Command, LoseDisk
use cluster/models/agents: Fail, primary, web

scenario "a node dies, and its resource moves" on ClusterCrash {
  settle for 10s
  expect 1.Trials.active and not 2.Trials.active and not 3.Trials.active
  crash 1
  run Gone(peer: 1) at 4
  settle for 10s
  expect 2.Trials.active and not 3.Trials.active
}

scenario "a node that is cut off is fenced before its resource starts elsewhere" on ClusterPart {
  settle for 10s
  run Part(alone: 1) at 4
  settle for 10s
  expect not 1.up and keys(2.attempts) == { 1 } and not 2.Trials.active and not 3.Trials.active
  run Gone(peer: 1) at 4
  settle for 10s
  expect 2.Trials.active and not 3.Trials.active
}

scenario "a ticket is granted with quorum only, and reaches a node that was cut off when it rejoins" on ClusterOrders {
  settle for 10s
  run Part(alone: 1) at 4
  run Command(wish: Grant) at 1
  settle for 10s
  expect 1.replica.cluster.cib.tickets == {}
  run Command(wish: Grant) at 3
  settle for 10s
  expect 2.replica.cluster.cib.tickets == { "shop": false } and 1.replica.cluster.cib.tickets == {}
  run Mend at 4
  settle for 10s
  expect 1.replica.cluster.cib.tickets == { "shop": false }
}

// ---------------------------------------------------------------- lost nodes and partitions

scenario "a killed daemon leaves its resource running, so its node is fenced before the takeover" on ClusterPart {
  settle
  run Kill at 1
  settle
  expect not 1.up and ActiveOnce.active == { web: { 1 } } and FencedIsOff.off == {}
  run Gone(peer: 1) at 4
  settle
  expect FencedIsOff.off == { 1 } and ActiveOnce.active == { web: { 2 } }
}

scenario "a node loses its power, and its resource moves only when the fencing is confirmed" on ClusterPart {
  settle
  run Unplug(node: 1) at 4
  settle
  expect keys(2.attempts) == { 1 } and not 2.Trials.active and not 3.Trials.active
  run Gone(peer: 1) at 4
  settle
  expect FencedIsOff.off == { 1 } and ActiveOnce.active == { web: { 2 } }
}

scenario "a fenced node boots and rejoins, and can take the resource back" on ClusterReturn {
  settle
  run Part(alone: 1) at 4
  settle
  run Gone(peer: 1) at 4
  settle
  expect ActiveOnce.active == { web: { 2 } }
  restart 1
  settle
  expect 1.Controller.members == { 1, 2, 3 } and FencedIsOff.off == {}
  run Command(wish: Standby) at 2
  settle
  expect ActiveOnce.active == { web: { 1 } }
}

scenario "a split that neither half can fence starts nothing, and the resource still runs once after the merge" on PairOrphan {
  settle
  run Part(alone: 2) at 3
  settle for 30s
  expect 2.Controller.quorate and 1 in keys(2.needed) and ActiveOnce.active == { web: { 1 } }
  run Mend at 3
  settle for 30s
  expect 2.Controller.members == { 1, 2 } and 2.idle and ActiveOnce.active == { web: { 1 } }
}

scenario "the last node stops the resource without quorum, and it runs again when a second node returns" on ClusterReturn {
  settle
  run Unplug(node: 2) at 4
  run Unplug(node: 3) at 4
  settle for 1s
  run Gone(peer: 2) at 4
  run Gone(peer: 3) at 4
  settle
  expect 1.up and not 1.Controller.quorate and ActiveOnce.active == {}
  restart 2
  settle for 30s
  expect 1.Controller.quorate and size(ActiveOnce.active[web]) == 1
}

scenario "with two_node, the survivor fences its peer and takes over alone" on PairFaults {
  settle
  run Unplug(node: 1) at 3
  settle
  expect 2.Controller.quorate and keys(2.attempts) == { 1 } and not 2.Trials.active
  run Gone(peer: 1) at 3
  settle
  expect ActiveOnce.active == { web: { 2 } }
}

scenario "a frozen node is fenced, and its resource moves although it resumes meanwhile" on PairFaults {
  settle
  pause 1
  run Part(alone: 1) at 3
  settle for 4s
  expect keys(2.attempts) == { 1 } and ActiveOnce.active == { web: { 1 } }
  resume 1
  settle for 4s
  run Gone(peer: 1) at 3
  settle
  expect FencedIsOff.off == { 1 } and ActiveOnce.active == { web: { 2 } }
}

scenario "with two_node, both halves of a split fence each other, and the resource runs again after they boot" on PairFaults {
  settle
  run Part(alone: 2) at 3
  settle
  run Gone(peer: 1) at 3
  run Gone(peer: 2) at 3
  expect FencedIsOff.off == { 1, 2 } and ActiveOnce.active == {}
  restart 1
  restart 2
  settle
  expect size(ActiveOnce.active[web]) == 1
}

scenario "with two_node, the changes of both halves wait while neither can fence, and follow each other after the merge" on PairOrphan {
  settle
  run Part(alone: 2) at 3
  settle for 1s
  run Command(wish: Replace) at 1
  run Command(wish: Replace) at 2
  settle for 1s
  expect forall n in members: n.replica.cluster.source == "" and n.acknowledged == {}
  run Mend at 3
  settle
  expect 1.replica.cluster.source == 2.replica.cluster.source and 1.replica.cluster.source != ""
  expect forall n in members: n.discarded == [] and Replace in n.acknowledged
}

scenario "a fenced node that missed a change does not revert it when it returns" on PairReturns {
  settle
  run Kill at 1
  run Gone(peer: 1) at 3
  settle
  run Command(wish: Replace) at 2
  settle
  expect FencedIsOff.off == { 1 } and Replace in 2.acknowledged
  restart 1
  settle
  expect forall n in members: n.replica.cluster.source == "second"
}

scenario "after all daemons have died, a node that does not return is fenced before the takeover" on ClusterRestartsAll {
  settle
  run KillAll at 4
  settle for 1s
  run Gone(peer: 1) at 4
  run Gone(peer: 2) at 4
  run Gone(peer: 3) at 4
  restart 2
  restart 3
  settle for 19s
  expect FencedIsOff.off == {} and ActiveOnce.active == { web: { 1 } }
  settle
  expect FencedIsOff.off == { 1 } and ActiveOnce.active == { web: { 2 } }
}

scenario "a change is kept when all nodes lose their power, and the resource starts again" on PairFaults {
  settle
  run Command(wish: Replace) at 1
  settle for 1s
  expect Replace in 1.acknowledged
  crash 1
  crash 2
  run Unplug(node: 1) at 3
  run Unplug(node: 2) at 3
  run Gone(peer: 1) at 3
  run Gone(peer: 2) at 3
  settle for 1s
  expect ActiveOnce.active == {}
  restart 1
  restart 2
  settle
  expect size(ActiveOnce.active[web]) == 1 and forall n in members: n.replica.cluster.source == "first"
}

scenario "a node that has lost its stored CIB rejoins, and receives the current one" on ClusterLostDisk {
  settle
  run Command(wish: Replace) at 1
  settle
  run LoseDisk(blank: true) at 2
  run Gone(peer: 2) at 4
  settle
  restart 2
  settle
  expect 2.idle and 2.Controller.members == { 1, 2, 3 } and 2.replica.cluster.source == "first"
}

// ---------------------------------------------------------------- planned moves

scenario "a daemon restarts in maintenance mode, and its resource never stops" on PairMaintenance {
  settle
  run Command(wish: Maintain) at 2
  settle
  run Command(wish: Shutdown) at 1
  settle
  run Gone(peer: 1) at 3
  restart 1
  settle
  expect ActiveOnce.active == { web: { 1 } } and 1.Controller.members == { 1, 2 }
  run Command(wish: Resume) at 2
  settle for 500ms
  expect 1.idle and 1.Trials.doing == None and ActiveOnce.active == { web: { 1 } } and FencedIsOff.off == {}
}

scenario "a blocked shutdown ends after shutdown-escalation, and the takeover then waits for fencing" on PairOrphan {
  settle
  run Fail at 1
  run Command(wish: Shutdown) at 1
  settle for 1190s
  expect 1.up
  settle for 20s
  expect not 1.up
  run Gone(peer: 1) at 3
  settle
  expect 1 in keys(2.needed) and ActiveOnce.active == { web: { 1 } }
}

scenario "a node in standby hands its resource over, and stays in standby after a reboot" on PairStandby {
  settle
  run Command(wish: Standby) at 1
  settle
  expect ActiveOnce.active == { web: { 2 } } and FencedIsOff.off == {}
  run Unplug(node: 1) at 3
  settle for 1s
  run Gone(peer: 1) at 3
  settle
  restart 1
  settle
  run Command(wish: Standby) at 2
  settle
  expect 1.Controller.members == { 1, 2 } and ActiveOnce.active == {}
}

scenario "a node that shuts down stops its resource first, and is not fenced" on ClusterShutdown {
  settle
  run Command(wish: Shutdown) at 1
  settle for 500ms
  expect 1.up and ActiveOnce.active == { web: { 1 } }
  settle
  expect not 1.up
  run Gone(peer: 1) at 4
  settle for 30s
  expect ActiveOnce.active == { web: { 2 } } and FencedIsOff.off == {}
}

scenario "a node that shut down in maintenance mode is fenced when its resource is managed again" on PairMaintenance {
  settle
  run Command(wish: Maintain) at 2
  settle
  run Command(wish: Shutdown) at 1
  settle
  run Gone(peer: 1) at 3
  settle for 30s
  expect not 1.up and ActiveOnce.active == { web: { 1 } } and FencedIsOff.off == {}
  run Command(wish: Resume) at 2
  settle
  expect FencedIsOff.off == { 1 } and ActiveOnce.active == { web: { 2 } }
}

// ---------------------------------------------------------------- promotable clones

scenario "the other instance is promoted only after the lost primary is fenced" on PairPromotes {
  settle
  expect ActiveOnce.active == { web: { 1, 2 }, primary: { 1 } }
  run Unplug(node: 1) at 3
  settle
  expect keys(2.attempts) == { 1 } and not 2.Trials.promoted
  run Gone(peer: 1) at 3
  settle
  expect ActiveOnce.active == { web: { 2 }, primary: { 2 } }
}

scenario "a primary that restarts its daemon in maintenance stays the only primary" on PairPrimaryRestarts {
  settle
  run Kill at 2
  run Gone(peer: 2) at 3
  settle
  restart 2
  settle for 30s
  expect 2.idle and ActiveOnce.active[primary] == { 2 }
}

scenario "the primary switches over although every notification fails" on PairFailingNotify {
  settle for 30s
  expect ActiveOnce.active[primary] == { 1 }
  run Command(wish: Standby) at 1
  settle for 30s
  expect ActiveOnce.active == { web: { 2 }, primary: { 2 } } and 2.idle
}
