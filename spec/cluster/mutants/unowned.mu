/// Faults in the dependence on not owning a ticket.

use cluster/controller: Controller
use cluster/models/opposite-role: OppositeRoleMigrates
use cluster/models/unowned: NotOwning

/// A restarted daemon starts the replica before it has found the service active.
mutant ReplicaBeforeProbe of Controller on NotOwning {
  change `afterOpposites(promotingAfterProbes(steps), cib)` to `steps`
  caught by nothingRefused
}

/// No transition follows the stop of the replica.
mutant HandoverStalls of Controller on NotOwning {
  change `handsOver(work, steps)` to `false`
  caught by followsTicket
}

/// The replica migrates while an instance is stopping.
mutant MigrationBesideStop of Controller on OppositeRoleMigrates {
  change `{ taskStart, taskPromote, taskMigrateTo }` to `{ taskStart, taskPromote }`
  caught by nothingRefused
}
