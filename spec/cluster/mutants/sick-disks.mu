/// Faults in counting the disks that acknowledge a change.

use cluster/replication: Replicator
use cluster/models/sick-disks: LoneNodeSaves, OneDiskHangs, PairWithSickDisk, QuorumOfDisks, TwoDisksFail

/// Each member's disk has a veto, as in protocol 10.
mutant WaitsForEveryDisk of Replicator on OneDiskHangs {
  change `committing and protocol >= diskQuorumProtocol` to `false`
  caught by acknowledged
}

/// A change is acknowledged as soon as all members have applied it.
mutant WaitsForNoDisk of Replicator on QuorumOfDisks {
  change `countsDisks() and mustBeStored(order)` to `false`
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

/// A ring without quorum commits what its members have stored, as in release 0.6.0.
mutant CommitsWithoutQuorum of Replicator on LoneNodeSaves {
  change `when writable else "nothing is committed without quorum"` to ``
  change `is Some(stored) and writable and` to `is Some(stored) and`
  caught by committedWithQuorum
}
