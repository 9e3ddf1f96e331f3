/// The synchronisation of services, over an abstract membership.

use totem/types: Regular, Multicast, Deliver, SyncDone
use totem/sync: Sync, Turn, Activate

/// Each service multicasts its id in its turn.
machine SyncedServices {
  state {
    view: set<Node> = {}
    reported: map<int, set<Node>> = {}
    activated: list<int> = []
    early: bool = false
    finished: bool = false
  }
  on Regular(members) {
    view := members
    reported := {}
    activated := []
    finished := false
  }
  on Turn(service) { emit Multicast(payload: Note(service)) }
  on Deliver(payload, from) {
    when payload is Note(service) else "it is for Sync"
    reported[service] := (get(reported, service) ?? {}) + { from }
  }
  on Activate(service) {
    activated := append(activated, service)
    early := early or get(reported, service) != Some(view)
  }
  on SyncDone { finished := true }
}

stack Synchronising = Sync, SyncedServices

/// Only the first of two members has a second service.
model SyncTurns {
  nodes first: 1 of Synchronising { Sync { services: { 2, 5 } } }
  nodes second: 1 of Synchronising
  world {
    views Regular, Multicast, Deliver, any order
    partitions <= 1
  }
  always activatedAfterAll: no n in nodes: n.early
  always allActivated: forall n in nodes: n.finished and n.activated == (if 1 in n.view then [2, 5] else [5])
  expect holds
}
