/// Faults in waiting for saves.

use cluster/replication: Replicator
use cluster/models/slow-disk: SlowSaves

/// A revision is reported as stored while its save is in progress.
mutant ReportsBeforeSave of Replicator on SlowSaves {
  change `reportedRevision := Some(revision())
    awaitRevision()` to `reportedRevision := Some(revision())
    announceStored(revision())`
  caught by committedIsStored
}

/// A failed save counts.
mutant CountsFailedSave of Replicator on SlowSaves {
  change `if stored { announceStored(saved) }` to `if true { announceStored(saved) }`
  caught by committedIsStored
}
