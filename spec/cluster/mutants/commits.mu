/// Faults in telling abandoned changes from committed ones.

use cluster/replication: Replicator
use cluster/models/commits: AbandonedAtRestart, AbandonedChange, CommittedInPair, CommittedOnOneDisk

/// The newest revision always wins, as in protocol 9.
mutant RevivesAbandonedChange of Replicator on AbandonedChange {
  change `outsiders + withAbandonedChanges()` to `outsiders`
  caught by neverRevived
}

/// A restarted node takes all that it has stored for committed.
mutant ForgetsCommitState of Replicator on AbandonedAtRestart {
  change `commitState := Some(commit with { restored: config.awaitsSaves })` to ``
  caught by neverRevived
}

/// The revision of the latest quorate ring always wins.
mutant NeverCommits of Replicator on CommittedOnOneDisk {
  change `storeCommitState(Some(ownCommitState() with { committed: theirs }))` to `if theirs.epoch == 0 {
    storeCommitState(Some(ownCommitState() with { committed: theirs })) }`
  caught by neverReverted
}

/// A change is acknowledged before all members have recorded its commit.
mutant AcknowledgesUncommitted of Replicator on CommittedInPair {
  change `changesConfiguration(order) and awaitsCommit()` to `false`
  caught by committedFirst
}
