/// Faults of the planner that models with combined features catch.

use cluster/controller: Controller
use cluster/models/pairwise/generated/part1: Pairwise3, Pairwise4, Pairwise6, Pairwise13, Pairwise27, Pairwise30
use cluster/models/pairwise/generated/part2: Pairwise36, Pairwise44, Pairwise45
use cluster/models/pairwise/generated/part3: Pairwise63, Pairwise75, Pairwise78, Pairwise79, Pairwise81, Pairwise86
use cluster/models/cleared-failure: ClearedBeforeStop
use cluster/models/whole-transitions: ReloadAfterDemotion, ReloadAfterMigration

/// No transition follows a recovery that has no start on the same node.
mutant DemotionLeavesRoleVacant of Controller on Pairwise3 {
  change `and leavesRoleVacant(s, work)` to `and false`
  caught by recovers
}

/// A promoted instance migrates without its demotion.
mutant MigratesPromotedInstance of Controller on Pairwise44 {
  change `cib := withoutPromotableMigrations(cib)` to ``
  caught by nothingRefused
}

/// `on-fail=stop` keeps a resource stopped although its failure has been cleared.
mutant ClearedFailureKeepsStopped of Controller on ClearedBeforeStop {
  change `endsClearedFailure(steps, work.cib)` to `false`
  caught by recovers
}

/// The failure of a migration outlasts its `failure-timeout`.
mutant FailedMigrationExpiresLate of Controller on Pairwise27 {
  change `then overdueClearings(work)` to `then planned`
  caught by recovers
}

/// A resource starts while its opposite is being probed again.
mutant OppositeIgnoresReprobes of Controller on Pairwise6 {
  change `afterProbes(steps, work.cib)` to ``
  caught by nothingRefused
}

/// The probe for a resource in doubt ends `on-fail=standby`, so the resource returns to the node on which it has failed.
mutant ReprobeEndsStandby of Controller on Pairwise45 {
  change `withReprobesAsStops(cib)` to ``
  caught by comesToRest
}

/// The end of a migration with a reload due aborts the transition, although a dependent resource has yet to migrate.
mutant ReloadAbortsMigrations of Controller on Pairwise75 {
  change `ReplanAfterActions("a migration has replaced a reload")` to `ReplanAtOnce("")`
  caught by staysLive
}

/// The same abort, which shows without a restart too.
mutant MigrationAbortsForReload of Controller on ReloadAfterMigration {
  change `ReplanAfterActions("a migration has replaced a reload")` to `ReplanAtOnce("")`
  caught by runsToItsEnd
}

/// The end of a demotion with a reload due aborts the transition.
mutant DemotionAbortsForReload of Controller on ReloadAfterDemotion {
  change `ReplanAfterActions("a demotion has replaced a reload")` to `ReplanAtOnce("a demotion has replaced a reload")`
  caught by runsToItsEnd
}

/// No transition follows the fencing of the node that ran the service.
mutant HandoverStallsAfterFencing of Controller on Pairwise81 {
  change `handsOverByFencing(work, steps)` to `false`
  caught by survivorActs
}

/// The node whose promotion has failed takes the role back as soon as it has recovered, and fails again.
mutant TakesRoleBackAtOnce of Controller on Pairwise86 {
  change `and not startsBesidePromoted(s.command, work)` to ``
  caught by comesToRest
}

/// An instance whose promotion keeps failing is restarted without a pause.
mutant RetriesWithoutPause of Controller on Pairwise36 {
  change `promotionPauses[min(failures, size(promotionPauses) - 1)]` to `0`
  caught by backsOff
}

/// A failure outlasts its `failure-timeout` until the next periodic tick.
mutant ExpiresOnlyAtTick of Controller on Pairwise63 {
  change `nextExpiryIn(plan.transition.work)` to `None`
  caught by recovers
}

/// Only an instance with a promotion score gets another attempt, so a role that constraints assign stays vacant.
mutant RetriesOnlyWithScore of Controller on Pairwise45 {
  change `isOfPromotable(s.command, work)` to `false`
  change `and leavesRoleVacant(s, work)` to `and false`
  caught by recovers
}

/// The recovery after a failed probe starts the service while the replica is still stopping.
mutant RecoversBesideOpposite of Controller on Pairwise81 {
  change `withoutWaitingStarts(steps, work)` to `steps`
  caught by nothingRefused
}

/// Under `no-quorum-policy=demote`, a partition without quorum starts a promotable instance whose probe has failed.
mutant DemotingRecoversFailedProbe of Controller on Pairwise78 {
  change `policy == Freeze or policy == DemoteAll` to `policy == Freeze`
  caught by nothingRefused
}

/// A starting cluster fences a member for a lost ticket only after its absent nodes.
mutant DeadmanWaitsForStartup of Controller on Pairwise79 {
  change `fencingMembersFirst(steps, cib)` to `steps`
  caught by yieldsAtOnce
}

/// A failed promotion is not repeated, although no instance has the role.
mutant LeavesRoleVacant of Controller on Pairwise45 {
  change `startsBesidePromoted(s.command, work)` to `true`
  change `and leavesRoleVacant(s, work)` to `and false`
  caught by recovers
}

/// The failure on a node that has been fenced keeps a resource stopped until the next event.
mutant FencedFailureKeepsStopped of Controller on Pairwise13 {
  change `fencesAwayFailure(steps, work)` to `false`
  caught by survivorActs
}

/// After the failed migration of a cloned group, the target is probed for ever.
mutant ProbesForEver of Controller on Pairwise4 {
  change `and isAnswered(job, h, cib)` to `and false`
  caught by transitionsEnd
}

/// A reload is lost if the source of the migration that has replaced it is fenced.
mutant ReloadLostAfterFencing of Controller on Pairwise30 {
  change `endsBrokenMigration(steps, work)` to `false`
  caught by survivorActs
}
