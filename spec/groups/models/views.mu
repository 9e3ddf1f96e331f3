/// A group with views on nodes that run `Sync`, votequorum and the filter, with a client that joins and leaves. The sequencer of
/// groups/models/cpg replaces the ring.

use totem/types: ViewId
use totem/sync: Sync
use votequorum/votequorum: Votequorum
use groups/views: Views, ViewJoin, ViewLeave, ViewSend, ViewFinalize, ViewEvent
use groups/view-filter: ViewFilter
use groups/models/cpg: GroupPort, GroupSequencers, Break, Mend
use groups/properties: Synchrony, StampOrder, SameVerdict

/// Inputs from the environment, one for each request of the client.
signal Come
signal Depart
signal HangUp
signal Speak
signal Resume

/// A client that joins without state, and may rejoin with its state after a leave.
machine Attendant {
  state {
    known: ViewId? = None
  }
  on Come { emit ViewJoin(client: 1, group: "g", view: None) }
  on Resume { emit ViewJoin(client: 1, group: "g", view: known) }
  on Depart { emit ViewLeave(client: 1) }
  on HangUp { emit ViewFinalize(client: 1) }
  on Speak { emit ViewSend(client: 1, body: "x", size: 1) }
  on ViewEvent(event) {
    when event is Installs(view) else "no view"
    known := Some(view.id)
  }
}

stack Attended = GroupPort, Sync, Votequorum, Views, ViewFilter, Attendant

/// Two nodes have one process each, and the first has quorum alone. The second is partitioned away.
model Viewed2 {
  nodes members: 2 of Attended {
    GroupPort { sequencer: 3 },
    Sync { services: { 5 } },
    Votequorum { votes: { 1: 2, 2: 1 }, speaking: Synchronised },
    Views { group: Some("g") },
    ViewFilter { enabled: true, present: false, awaitsSaves: false }
  }
  nodes sequencer: 1 of GroupSequencers { all: { 1, 2 } }
  world {
    links stream
    operator Come at members <= 2
    operator Break(alone in { 2 }) at sequencer <= 1
  }
  monitors Synchrony, StampOrder, SameVerdict
  sometimes whole:
    forall n in members:
      n.ViewFilter.phase == Stable and n.ViewFilter.standing == Active and size(n.ViewFilter.members) == 2
  expect holds
}
/// The second node returns with its state. Its process is evicted, and restarts.
model Viewed2Merges of Viewed2 {
  world {
    operator Come at members <= 3
    operator Mend at sequencer <= 1
  }
  /// The partition occurs once both processes are in a view, and the process restarts only after its eviction.
  within met: forall s in sequencer: s.highest == 1 or forall n in members: n.Attendant.known is Some(_)
  within once: forall n in members: n.ours is Some(_) or not n.evicted
  sometimes evicts: exists n in members: n.evicted
  sometimes anew: exists n in members: n.incarnation == 3 and n.ViewFilter.phase == Stable
  expect holds
}

/// A client leaves, and rejoins with its state, at any time.
model Viewed2Leaves of Viewed2 {
  world {
    operator Depart at { 2 } <= 1
    operator Resume at { 2 } <= 1
    operator Break(alone in { 2 }) at sequencer <= 0
  }
  sometimes evicts: exists n in members: n.evicted
  expect holds
}

/// A client sends a message at any time.
model Viewed2Says of Viewed2 {
  world {
    operator Speak at { 1 } <= 1
  }
  /// A message that is not yet delivered back is still retained or in flight.
  always owed: forall n in members: size(n.owed) == size(n.pending)
  sometimes hears: exists n in members: size(get(Synchrony.received, n.id) ?? []) == 1
  expect holds
}

/// A client disconnects without leaving.
model Viewed2HangsUp of Viewed2 {
  world {
    operator HangUp at { 1 } <= 1
    operator Break(alone in { 2 }) at sequencer <= 0
  }
  expect holds
}
