/// Faults in telling abandoned changes from committed ones.

use cluster/replication: Replicator
use cluster/models/sick-disks: UsedChangeUndone
use cluster/models/commits: AbandonedAtRestart, AbandonedChange, AbandonedTwice, CommittedInPair, CommittedOnOneDisk

/// The newest revision always wins.
mutant RevivesAbandonedChange of Replicator on AbandonedChange {
  change `outsiders + withAbandonedChanges()` to `outsiders`
  caught by neverRevived
}

/// A restarted node takes all that it has stored for committed.
mutant ForgetsCommitState of Replicator on AbandonedAtRestart {
  change `commitState := Some(commit with { restored: true })` to ``
  caught by neverRevived
}

/// The revision of the latest quorate ring always wins.
mutant NeverCommits of Replicator on CommittedOnOneDisk {
  change `storeCommitState(ownCommitState() with { committed: stored })` to `if stored.epoch == 0 {
    storeCommitState(ownCommitState() with { committed: stored }) }`
  caught by neverReverted
}

/// A change is acknowledged before all members have recorded its commit.
mutant AcknowledgesUncommitted of Replicator on CommittedInPair {
  change `order is Revise(_) and awaitsCommit()` to `false`
  caught by committedFirst
}

/// A restart undoes an uncommitted change, although a later ring is known to have used it.
mutant UndoesUsedChange of Replicator on UsedChangeUndone {
  change `holder not in inUse` to `true`
  caught by neverRevived
}

/// It does so if it has an earlier uncommitted change itself.
mutant UndoesLaterUsedChange of Replicator on UsedChangeUndone {
  change `holder not in inUse` to `(holder not in inUse or other.revision != commitOffers[holder].committed)`
  change `passed = passedOver(open, states)` to `passed = keys(open) - keys(open)`
  caught by neverRevived
}

/// A restarted node with an abandoned change casts doubt on the change of a later ring, and wins.
mutant AbandonedCastsDoubt of Replicator on AbandonedTwice {
  change `passed = passedOver(open, states)` to `passed = keys(open) - keys(open)`
  caught by neverRevived
}
