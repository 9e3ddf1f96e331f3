/// Faults of nodelist synchronisation.

use cluster/nodelist: Nodelist
use cluster/models/nodelist: NodelistEdits, NodelistRestarts, NodelistOff

/// A fenced node is removed although it is still listed.
mutant RemovesWhoIsDown of Nodelist on NodelistEdits {
  change `leaving & cib.gone` to `cib.gone`
  caught by onlyByDelisting
}

/// A delisted node is removed before it is fenced.
mutant RemovesUnclean of Nodelist on NodelistEdits {
  change `leaving & cib.gone` to `leaving - joined`
  caught by offlineAndClean
}

/// A file without a nodelist agrees to every removal.
mutant TakesNoListForEmpty of Nodelist on NodelistEdits {
  change `ids != {} and node not in ids` to `node not in ids`
  caught by onlyByDelisting
}

/// A failed reload takes effect.
mutant BelievesBrokenFile of Nodelist on NodelistEdits {
  change `when succeeded else` to `when true else`
  caught by onlyOnChange
}

/// A delisting outlasts its node.
mutant SkipsPurge of Nodelist on NodelistEdits {
  change `purge(known - removed)` to ``
  caught by purged
}

/// Each member decides by its own delistings alone.
mutant GoesByOwnFile of Nodelist on NodelistEdits {
  change `listedByNone(n) and exists _, s in snapshots: n in s.delisted` to `n in delisted`
  caught by decideAlike
}

/// A removed node that comes back with its old file is added.
mutant AddsWhoeverJoins of Nodelist on NodelistEdits {
  change `listedByAll(n) and entry.name` to `entry.name`
  caught by listedAndSeen
}

/// A node that starts alone adds itself.
mutant AmendsWithoutQuorum of Nodelist on NodelistRestarts {
  change `Some(cib) and cib.quorate` to `Some(cib)`
  caught by needsQuorum
}

/// Reloads are multicast although dynamic mode is off.
mutant IgnoresTheMode of Nodelist on NodelistOff {
  change `before.dynamic or now.dynamic` to `true`
  caught by sharesNothing
}
