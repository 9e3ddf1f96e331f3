/// Faults in the handling of messages that another ring has delivered.

use satellite/parent: Parent
use satellite/models/lost-history: SatellitesResent, SatellitesStaleTable, SatellitesRedelivered

/// Restarted parents deliver what a satellite had sent before, at a second place in the order.
mutant OrdersTwice of Parent on SatellitesResent {
  change `Some(outbox with { acknowledged: upTo })` to `Some(outbox)`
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
