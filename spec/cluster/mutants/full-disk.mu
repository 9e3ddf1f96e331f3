/// Faults in the handling of a full disk.

use cluster/replication: Replicator
use cluster/models/full-disk: DiskFills, DiskIsFull

/// A member confirms an edit that it holds only in memory.
mutant ConfirmsUnstored of Replicator on DiskFills {
  change `if config.checksStorage { emit CheckStored` to `if false { emit CheckStored`
  caught by acknowledgedIsStored
}

/// An edit is called refused, although an earlier ring has applied it.
mutant RefusesRepeatedEdit of Replicator on DiskFills {
  change `not pending[id].repeated)` to `true)`
  caught by refusedHadNoEffect
}

/// A large edit is sent without asking the members for space.
mutant SkipsSpaceCheck of Replicator on DiskIsFull {
  change `edit.bytes > largestUncheckedEdit` to `false`
  caught by neverOnlyInMemory
}
