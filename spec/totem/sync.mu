/// Synchronises the services after each new ring, as corosync's sync.c does. Members exchange two payloads: `ServiceBuild` and
/// `Barrier`.
///
/// A normal run:
///
/// 1. On `Regular`, each member multicasts the ids of its services in `ServiceBuild`.
/// 2. The members take the union of these ids in ascending order. `Turn` lets the current service multicast its state, and a `Barrier`
///    follows. A member sends the barrier even for a service that it lacks.
/// 3. When all members' barriers are delivered, the machine emits `Activate` and starts the next turn. `SyncDone` follows the last.
///
/// A new ring restarts the synchronisation.
///
/// Invariant: a service is activated only after the messages of every member's turn are delivered. The model `SyncTurns` checks
/// that, and the mutant `BarrierFirst` breaks it.

use totem/types: Ring, Multicast, Deliver, Regular, SyncDone

/// Up: this service must now multicast its state.
signal Turn(service: int)
/// Up: replaces `Turn` in an abstract membership that has no list of services. This member must now multicast its state.
signal SyncTurn as "Speak"
/// Up: every member has finished this service's turn, so the service applies the state that it received.
signal Activate(service: int)
/// Down: on this ring, the service's turn must not end before its `Release`. It has effect only until the service has handled `Turn`.
signal Hold(service: int)
signal Release(service: int)
/// Internal: the service has queued the messages of its turn.
signal TurnQueued as "Said"

machine Sync {
  config {
    /// The ids of this node's services, as in corosync: 0 is cmap, 2 is CPG, and 5 is votequorum.
    services: set<int> = { 5 }
  }
  phases Idle, Building, Turning
  state {
    ring: Ring = Ring(rep: self, seq: 0)
    members: set<Node> = {}
    /// The services that have emitted `Hold` and no `Release` yet.
    held: set<int> = {}
  }
  state in Building {
    /// The services that each member has reported.
    built: map<Node, set<int>> = {}
  }
  state in Turning {
    /// The services still to be synchronised. The first is the current one.
    turns: list<int> = []
    /// The members whose barrier for the current service has been delivered.
    done: set<Node> = {}
  }

  on Regular(ring: installed, members: all) {
    become Building
    ring := installed
    members := all
    built := {}
    held := {}
    emit Multicast(payload: ServiceBuild(ring, services: config.services))
  }

  on Deliver(payload, from: peer) in Building {
    when payload is ServiceBuild(theirs, services) else "no service has its turn yet"
    when theirs == ring else "it belongs to another ring"
    built[peer] := services
    when members subset keys(built) else "some members have not reported their services"
    var all = config.services
    for n, has in built { all := all + has }
    become Turning
    turns := toList(all)
    next()
  }
  on Deliver(payload, from: peer) in Turning {
    when payload is Barrier(theirs) else "of a service"
    when theirs == ring else "it belongs to another ring"
    done := done + { peer }
    when members subset done else "some members have not reached the barrier"
    emit Activate(service: turns[0])
    turns := drop(turns, 1)
    next()
  }
  ignore Deliver in Idle because "the ring is synchronised"

  routine next() {
    done := {}
    if turns == [] {
      become Idle
      emit SyncDone(ring)
    } else {
      emit Turn(service: turns[0])
      emit TurnQueued
    }
  }

  /// The barrier is queued after the service's own messages.
  on TurnQueued in Turning {
    when turns[0] not in held else "the service is not done yet"
    emit Multicast(payload: Barrier(ring))
  }
  ignore TurnQueued in Idle, Building because "a new ring came in between"

  on Hold(service) { held := held + { service } }
  on Release(service) {
    when service in held else "the service is not held"
    held := held - { service }
    // If the service's turn has not begun, no barrier is due yet.
    if turns != [] and turns[0] == service { emit TurnQueued }
  }
}
