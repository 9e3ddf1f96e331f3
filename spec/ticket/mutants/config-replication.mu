/// Faults with which replication overwrites a copy that it must preserve.

use ticket/config-replication: ConfigReplica
use ticket/models/config-replication: ConfigDirection, ConfigForced, ConfigTwoSites

/// The last offer to arrive wins, also if it is late or the receiver has edited.
mutant LastOfferWins of ConfigReplica on ConfigTwoSites {
  change `includes(version, known)` to `true`
  caught by noEditLost
}

/// A receiver notices its own edits only when it sends.
mutant IgnoresLocalEdit of ConfigReplica on ConfigTwoSites {
  change `observe(local) if offered == digest` to `if offered == local`
  caught by noEditLost
}

/// A reported conflict counts as resolved, so the next offer overwrites.
mutant ConflictCountsAsSeen of ConfigReplica on ConfigTwoSites {
  change `if verdict == InSync` to `if verdict != Proceed`
  caught by noEditLost
}

/// Forcing also discards edits that the receiver makes after its report.
mutant ForcesAhead of ConfigReplica on ConfigForced {
  change `known := merged(known, version) countEdit()` to `known := merged(known, { a: n + 1 for a, n in version })`
  caught by noEditLost
}

/// A site that knows another owner sends.
mutant AnySiteSends of ConfigReplica on ConfigDirection {
  change `owner == None and commanded` to `commanded`
  caught by onlyOwnerSends
}

/// A site that does not know of the grant reconfigures the owner's running resources.
mutant OwnerReceives of ConfigReplica on ConfigDirection {
  change `owner ?? sender != sender` to `false`
  caught by ownerKeepsItsCopy
}

mutant NoOptIn of ConfigReplica on ConfigDirection {
  change `not accepts` to `false`
  caught by optedIn
}
