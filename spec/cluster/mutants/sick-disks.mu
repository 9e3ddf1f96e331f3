/// Faults in counting the disks that acknowledge a change.

use cluster/replication: Replicator
use cluster/models/sick-disks: LoneNodeSaves, OneDiskHangs, PairWithSickDisk, QuorumOfDisks, RepeatedEditFails,
  TwoDisksFail

/// Each member's disk has a veto.
mutant WaitsForEveryDisk of Replicator on OneDiskHangs {
  change `then isQuorumOf(tally, some)` to `then false`
  caught by acknowledged
}

/// A change is acknowledged as soon as all members have applied it.
mutant WaitsForNoDisk of Replicator on QuorumOfDisks {
  change `needsDisks := mustBeStored(order)` to `needsDisks := false`
  caught by neverMissed
}

/// One disk of a pair is enough, although the other may be healthy.
mutant SkipsHealthyDisk of Replicator on PairWithSickDisk {
  change `size(some) > 1 and` to ``
  caught by twoCopies
}

/// A pair waits for its sick disk.
mutant WaitsForSickDisk of Replicator on PairWithSickDisk {
  change `+ keys(sickDisks))` to `)`
  caught by acknowledged
}

/// Sick disks are excused even if the rest are no quorum.
mutant ExcusesMajority of Replicator on TwoDisksFail {
  change `isQuorum(stored) and (` to `stored != {} and (`
  caught by notAcknowledged
}

/// A ring without quorum commits what its members have stored.
mutant CommitsWithoutQuorum of Replicator on LoneNodeSaves {
  change `when writable else "nothing is committed without quorum"` to ``
  change `is Some(stored) and writable and` to `is Some(stored) and`
  caught by committedWithQuorum
}

/// A member confirms an edit that it holds only in memory.
mutant ConfirmsUnstored of Replicator on OneDiskHangs {
  change `emit CheckStored(request: one.request)` to `reportStored(one.request, true)`
  caught by storedByQuorum
}

/// An edit is called refused, although an earlier ring has applied it.
mutant RefusesRepeatedEdit of Replicator on RepeatedEditFails {
  change `not pending[id].repeated)` to `true)`
  caught by refusedHadNoEffect
}
