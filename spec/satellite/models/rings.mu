/// Models in which ring ids do not reflect the order of the rings, because parents have lost their state or two partitions have quorum.

use satellite/models/satellite: SatelliteRules, ModelParents, ModelSatellites, Orders, IsolateParent, Reunite, SendNote,
  Bonds, Forwarded, Beyond

/// The only parent loses its state, and its next ring id is lower than the one in the satellite's epoch.
model SatellitesAmnesia of SatelliteRules {
  nodes parents: 1 { OrderPort { order: 3, quorum: 1, rejoins: true }, Parent { satellites: { 2: [] } } }
  nodes satellites: 1
  nodes order { all: { 1 }, before: 4, forgets: true }
  world {
    crashes <= 0
    reboots <= 1
    operator SendNote at { 2 } <= 1
  }
  monitors Bonds, Forwarded, Beyond
  within ring: forall o in order: o.up and forall p in parents: connected(p, o)
  within stays: forall s in satellites: s.incarnation == 1
  within steady: forall o in order: o.highest <= 5 and (o.rings != {} or exists p in parents: p.phase == Waiting)
  always quorate: true
  always ofQuorateRing: true
  sometimes moved: exists s in satellites: s.latest.seq == 1 and s.phase == Bound
  /// The satellite is adopted at once, and does not have to wait until the ring ids have caught up.
  always welcome: forall p in parents: no _, k in p.known: k.gone
  fair weak deliver
  always eventually adopted: forall s in satellites: s.id in keys(Forwarded.quorate) and s.outbox == []
  assume within ring, stays, steady
  expect holds
}

/// The parent loses its state, and its next ring has the same id as the previous one.
model SatellitesRecur of SatellitesAmnesia {
  nodes parents: 1 of ModelParents {
    OrderPort { order: 3, quorum: 1, rejoins: true },
    Parent { satellites: { 2: [] } }
  }
  nodes satellites: 1 of ModelSatellites
  nodes order: 1 of Orders { all: { 1 }, forgets: true }
  world {
    operator SendNote at { 1 } <= 4
  }
  sometimes moved: Beyond.missing != {}
  expect holds
}

/// The parent loses its state, and a connection also breaks.
model SatellitesAmnesiaCut of SatellitesAmnesia {
  world {
    cuts <= 1
    operator SendNote at { 2 } <= 0
  }
  within tries: forall p in parents: p.index <= 12
  /// The model's network does not report a failed connection attempt, so these states are excluded.
  within noticed: forall p in parents: forall s in satellites: connected(p, s) or p.pending == {}
  always welcome: true
  fair weak deliver, heal
  fair strong timers
  assume within ring, stays, steady, tries, noticed
  expect holds
}

/// Two parents each have quorum alone, as with `two_node`. They are partitioned, and one of them crashes.
model SatellitesRivals of SatelliteRules {
  nodes parents: 2 { OrderPort { order: 4, quorum: 1 }, Parent { satellites: { 3: [1] } } }
  nodes satellites: 1
  nodes order { all: { 1, 2 } }
  world {
    crashes <= 1
    operator SendNote at { 3 } <= 0
    operator IsolateParent(alone in { 1, 2 }) at order <= 1
  }
  monitors Bonds, Forwarded, Beyond
  within ring: (forall o in order: o.up) and forall s in satellites: s.up
  /// The parent that loses the satellite retries without end, so the search needs a bound.
  within tries: forall p in parents: p.index <= 9
  always quorate: true
  always ofQuorateRing: true
  sometimes moved: exists s in satellites: s.parent == Some(2)
  fair weak deliver
  always eventually adopted: forall s in satellites: s.id in keys(Forwarded.quorate)
  fair strong timers
  assume within ring, tries
  expect holds
}

/// The two partitions merge again, and no parent crashes.
model SatellitesReunited of SatellitesRivals {
  world {
    crashes <= 0
    operator IsolateParent(alone in { 2 }) at order <= 1
    operator Reunite at order <= 1
  }
  expect holds
}

/// Neither of two parents has quorum alone, and a process on one of them multicasts while they are partitioned.
model SatellitesLapse of SatellitesReunited {
  nodes parents { OrderPort { quorum: 2 } }
  world {
    operator SendNote at { 2 } <= 3
  }
  /// The first note is delivered everywhere before the partition, and the last is sent after the merge.
  within story:
    forall o in order:
      forall p in parents:
        (o.highest < 4 or p.Parent.ring.seq > 1)
          and (
            p.id == 1
              or p.said == 0 and o.highest == 1
              or p.said == 1 and o.highest <= 3
              or p.said == 2 and p.Parent.ring.seq > 1
              or p.said == 3 and p.phase == Acting and o.highest == 4
          )
  sometimes moved: Beyond.missing != {}
  /// No parent may serve until the partition has healed.
  fair weak deliver, Reunite
  fair strong timers
  assume within story
  expect holds
}
