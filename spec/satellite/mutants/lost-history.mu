/// Faults in the handling of messages that another ring has delivered.

use satellite/parent: Parent
use satellite/models/lost-history: SatellitesResent, SatellitesStaleTable, SatellitesAhead, SatellitesTwoOrders,
  SatellitesRedelivered

/// Restarted parents deliver what a satellite had sent before, at a second place in the order.
mutant OrdersTwice of Parent on SatellitesResent {
  change `Some(outbox with { acknowledged: upTo })` to `Some(outbox)`
  caught by unbroken
}

/// The parents deliver what a satellite had sent to another quorate partition, although they see that it was there.
mutant IgnoresRivalRing of Parent on SatellitesAhead {
  change `or outbox.acknowledged > k.deliveredUpTo` to ``
  caught by unbroken
}

/// An outdated table is continued, although the only parent that knew better has restarted.
mutant TrustsStaleTable of Parent on SatellitesStaleTable {
  change `if hasWholeHistory()` to `if true`
  caught by unbroken
}

/// A parent drops a duplicate that other parents deliver, and its groups notice nothing.
mutant DropsSilently of Parent on SatellitesRedelivered {
  change `rejoinLocally(satellite, processes) return` to `return`
  caught by alike
}

/// Each half of a pair serves satellites as soon as it has quorum, as up to 0.7.0.
mutant ServesWithoutAuthority of Parent on SatellitesTwoOrders {
  change `lacksAuthority := config.hasCib` to `lacksAuthority := false`
  caught by unbroken
}
