/// The fencing history of three nodes, limited to one success and one failure.

use totem/types: Regular, SyncDone
use cluster/messages: Announce, Announced
use cluster/fence-history: FenceHistory, DateEvent, EventDated
use cluster/fence-scheduler: FencingFailed
use cluster/fencer: FencingOver
use cluster/models/watchdog: MulticastMessage, DeliverMessage

/// An attempt of this node to fence ends, with success or failure.
signal Conclude(done: bool)

machine Chronicler {
  state {
    view: set<Node> = {}
  }
  on Regular(ring, members) {
    view := members
    emit SyncDone(ring)
  }
  on Announce(msg) { emit MulticastMessage(payload: msg) }
  on DeliverMessage(payload, from) { emit Announced(msg: payload, from: from) }
  on Conclude(done) {
    if done {
      emit FencingOver(node: 1, action: "reboot", done: true, succeeded: {})
    } else {
      emit FencingFailed(node: 1, action: "reboot", fencers: [self], retry: 0s)
    }
  }
  on DateEvent(event) { emit EventDated(event) }
}

stack Chroniclers = Chronicler, FenceHistory

model FenceHistories {
  nodes 3 of Chroniclers { FenceHistory { most: 1 } }
  world {
    views Regular, MulticastMessage, DeliverMessage
    partitions <= 1
    reboots <= 1
    operator Conclude(done in { true, false }) at any node <= 3
  }
  always sameHistory: forall a, b in alive: b.id in a.view implies a.events == b.events
  always bounded: forall n in alive: size(n.events) <= 2
  sometimes full: forall n in nodes: size(n.events) == 2
  expect holds, distinct 3_698
}
