/// Models of a satellite that returns after a broken connection or a kill, and of the replay buffer that brings it up to date.

use satellite/messages: parentOf
use satellite/models/fleet: SatelliteFleetRules, Presence
use satellite/models/satellite: ModelParents, SendNote, Bonds, Forwarded, Beyond, Whole

/// Two parents, each of which has quorum alone, and one satellite with a process in a group.
base model SatelliteReturnRules of SatelliteFleetRules {
  nodes parents: 2 of ModelParents {
    OrderPort { order: 4, quorum: 1, rejoins: true },
    Parent { satellites: { 3: [] } }
  }
  nodes satellites: 1
  monitors Bonds, Forwarded, Beyond, Presence
  begins adopted: 3.ownProcesses != {} and forall p in parents: p.directory.byNode != {}
  within ring: forall o in order: o.up and forall p in parents: not p.up or connected(p, o)
  assume within ring
  /// The load of each parent is the number of its satellites in the table.
  always loadCounted:
    forall p in parents:
      forall q, load in p.load: load == size({ s for s, k in p.known where parentOf(k.owner) == Some(q) })
  always sessionsOnly: forall p in parents: p.open subset keys(p.sessions)
  /// The groups on a parent have exactly the satellites that have a process in its table.
  always groupsFollow:
    forall p in parents:
      p.up and p.phase == Acting
        implies get(Presence.members, p.id) ?? {} == { s for s, k in p.known where k.processes != {} }
}

/// A connection breaks while a parent's process multicasts. The next parent replays every note, and reports no gap.
model SatellitesReplayed of SatelliteReturnRules {
  world {
    cuts <= 1
    operator SendNote at { 2 } <= 3
  }
  monitors Bonds, Forwarded, Beyond, Presence, Whole
  always eventually caughtUp: Beyond.missing != {} or size(get(Beyond.heard, 3) ?? []) == 2.said
  sometimes moved: 3.parent == Some(2) and size(get(Beyond.heard, 3) ?? []) == 3
  expect holds
}

/// The replay buffer holds two entries. The satellite receives every note, or is notified of a gap.
model SatellitesOverflow of SatellitesReplayed {
  nodes parents { Parent { history: 2, mark: 2 } }
  monitors Bonds, Forwarded, Beyond, Presence
  sometimes overflows: Beyond.missing != {}
  expect holds
}

/// A parent or the satellite is killed at any point while the satellite multicasts, and restarts.
model SatellitesKilled of SatelliteReturnRules {
  world {
    kills <= 1
    operator SendNote at { 3 } <= 1
  }
  /// The model's network does not report a failed connection attempt, so these states are excluded.
  within noticed: 3.up or forall p in parents: keys(p.sessions) subset p.open
  assume within ring, noticed
  fair weak deliver, restarts, timers
  always eventually back:
    3.up
      and 3.outbox == []
      and 3 in keys(Forwarded.quorate)
      and forall p in parents: get(Presence.members, p.id) == Some({ 3 })
  sometimes moved: 3.incarnation == 2 and 3.ownProcesses != {}
  expect holds
}

/// The satellite loses its only parent twice, leaves its group each time, and rejoins when a retry reaches it.
model SatellitesComeBack of SatelliteReturnRules {
  nodes parents: 1 { OrderPort { order: 3 }, Parent { satellites: { 2: [] } } }
  nodes order { all: { 1 } }
  world {
    cuts <= 2
    operator SendNote at { 1, 2 } <= 2
  }
  begins adopted: 2.ownProcesses != {}
  within noticed: forall p in parents, s in satellites: connected(p, s) or p.pending == {}
  assume within ring, noticed
  fair weak deliver, heal, timers
  always eventually back: 2.outbox == [] and 2 in keys(Forwarded.quorate) and Presence.members[1] == { 2 }
  sometimes moved: Presence.departed == { 2 } and Beyond.missing == { 2 } and Presence.members[1] == { 2 }
  expect holds
}
