/// A model for steered walks, with more faults and commands than a search can cover.

use satellite/satellite: Lost, SatelliteCommand, SteerSatellites
use satellite/models/satellite: SatelliteRules, IsolateParent, Reunite, SendNote, Bonds, Forwarded, Beyond

fn commands(): set<SatelliteCommand> = { MoveSatellite(satellite: 4, parent: 3), DrainParent(1), Rebalance }

/// Three parents and two satellites, with any number of faults, and with early timers. Only the sequencer never fails.
model SatellitesDeep of SatelliteRules {
  nodes parents { OrderPort { rejoins: true } }
  nodes order { carriesOver: true }
  world {
    timers early <= 100
    crashes
    restarts
    cuts
    operator SendNote at satellites
    operator Lost(peer in { 4, 5 }) at parents
    operator Lost(peer in { 1, 2, 3 }) at satellites
    operator IsolateParent(alone in { 1, 2, 3 }) at order
    operator Reunite at order
    operator SteerSatellites(request in { 1 }, command in commands()) at parents
  }
  monitors Bonds, Forwarded, Beyond
  within ring: forall o in order: o.up and forall p in parents: connected(p, o)
}

/// Parent 2 has two votes, and so has quorum alone. This model is for scenarios.
model SatellitesWeighted of SatellitesDeep {
  nodes parents { OrderPort { heavy: { 2 } } }
  always quorate: true
  always ofQuorateRing: true
}
