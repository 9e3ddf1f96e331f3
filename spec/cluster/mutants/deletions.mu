/// Faults in the stopping of deleted resources.

use cluster/controller: Controller
use cluster/models/deletions: DeletionBlocked, DeletionMissed, GroupDeleted, MemberRenamed, MemberRenamedTwice,
  RenamingBlocked, TicketedGroupDeleted

/// Deleted resources are orphans, and stop in no order, as in Pacemaker.
mutant DeletesInAnyOrder of Controller on GroupDeleted {
  change `orderLowerings(steps, deletion.awaits, due, deleted)` to ``
  caught by inOrder
}

/// The stop of a deleted resource gets the default timeout.
mutant ForgetsStopTimeout of Controller on GroupDeleted {
  change `formerOperations(cib, history.name)` to `[]`
  caught by inTime
}

/// The former order ends with the daemon.
mutant DeletionIsVolatile of Controller on GroupDeleted {
  change `emit FirstCib(cluster: config.initial)` to `deletions := {}  emit FirstCib(cluster: config.initial)`
  caught by inTime
}

/// A node that returns plans with a record that the others have dropped.
mutant KeepsDeletionsToItself of Controller on DeletionMissed {
  change `addDeletions(known.deletions)` to ``
  caught by samePlans
}

/// A renamed resource is found by its probe, and then stopped under its old name.
mutant ProbesBeforeDeletion of Controller on MemberRenamed {
  change `orderSuccessors(steps, idsOf(due, deleted), probes, activationsOf(steps, created + deletion.deferred))` to ``
  caught by carriedOut
}

/// After a second renaming, nothing waits for the stop under the first name.
mutant ForgetsFirstName of Controller on MemberRenamedTwice {
  change `deletions := withLaterSuccessors(deletions, before, replica.cluster.cib)` to ``
  caught by carriedOut
}

/// A restarted daemon unmounts a renamed file system before it has found the service on it.
mutant StopsBeforeDependentsAreProbed of Controller on MemberRenamed {
  change `probesOf(steps, { m.name for m in reached })` to `{}`
  caught by inOrder
}

/// A file system is unmounted below a service whose stop has failed.
mutant StopsBelowFailedStop of Controller on DeletionBlocked {
  change `steps := steps - withSuccessors(steps, idsOf(due, held))` to ``
  caught by inOrder
}

/// A renamed resource starts although its former self has not stopped.
mutant StartsBesideFormerSelf of Controller on RenamingBlocked {
  change `r.managed or r.blocked` to `false`
  caught by carriedOut
}

/// A ticket is handed over although a deleted resource that needed it is active.
mutant ReleasesTicketOfDeleted of Controller on TicketedGroupDeleted {
  change `not isHeldByDeleted(work, ticket)` to `true`
  caught by stoppedFirst
}
