/// The fencing history of three nodes, limited to one success and one failure.

use totem/types: Regular, SyncDone
use cluster/messages: Announce, Announced, FencingOrdered
use cluster/fence-history: FenceHistory, DateEvent, EventDated
use cluster/fence-scheduler: FencingFailed
use cluster/fencer: FencingOver, Request
use cluster/models/watchdog: MulticastMessage, DeliverMessage

/// An attempt of this node to fence ends, with success or failure.
signal Conclude(done: bool)
/// An operator on this node requests the fencing of node 3.
signal OrderFencing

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
  on OrderFencing {
    when 3 in view else "no new ring would end the request"
    let request = Request(name: "c", action: "off", timeout: 60_000, delay: 0, barred: {}, succeeded: {})
    emit FencingOrdered(node: 3, request: request, origin: self)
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
  expect holds
}

/// The target of an operator's request goes for good, and no member fences it.
model FencingOrderDropped {
  nodes 3 of Chroniclers
  world {
    views Regular, MulticastMessage, DeliverMessage
    crashes <= 1
    operator OrderFencing at { 1 } <= 1
  }
  sometimes waits: 3 in 1.awaited and 3 not in 1.view
  leadsTo answered: 3 in 1.awaited and 3 not in 1.view ~> 3 not in 1.awaited
  expect holds
}
