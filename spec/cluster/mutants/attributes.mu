/// Faults in the handling of transient node attributes, and of live migration.

use cluster/controller: Controller
use cluster/attributes: Attributes
use cluster/models/attributes: AttributeDampened, ScoreDuringReform, ScoreFenced, ScoreNotified,
  ScoreNotifiedWithoutTicket, ScoreRestart
use cluster/models/migration: MigrationReloadsAborted, MigrationMovedOn, MigrationNewAgent, MigrationOfClone,
  MigrationOfCloneProbed, MigrationSourceLost, MigrationRedefined, MigrationRedefinedSourceLost,
  MigrationRedefinedUnseen, MigrationUnseen

/// A peer's request is repeated on the next ring, and reaches the next incarnation.
mutant ScoreForAnyIncarnation of Attributes on ScoreRestart {
  change `update.node == one.from or get(incarnations, update.node) == Some(one.pending.since)` to `true`
  caught by freshScore
}

/// Members retain a restarted node's attributes, as attrd's peers do.
mutant ScoreOutlivesRestart of Attributes on ScoreRestart {
  change `if n in void then {} else s.attributes` to `if n in void then {} else (get(table, n) ?? {}) + s.attributes`
  caught by agreed
}

/// A node stores its attributes.
mutant ScoreOnDisk of Attributes on ScoreRestart {
  change `table: map<Node` to `} durable { table: map<Node`
  change `NodeAttribute>> = { self: {} }` to `NodeAttribute>> = { self: {} } } state {`
  caught by freshScore
}

/// A node keeps its attributes when it returns from fabric fencing.
mutant ScoreOutlivesFencing of Attributes on ScoreFenced {
  change `if n in void then {} else s.attributes` to `s.attributes`
  caught by voided
}

/// A dampening timer that fired during a membership change is not restarted.
mutant DampeningNotResumed of Attributes on AttributeDampened {
  change `for name, attribute in attributes { dampen(name, attribute) }` to ``
  caught by written
}

/// An agent's write of an attribute waits for the new ring.
mutant WriteWaitsForRing of Attributes on ScoreDuringReform {
  change `emit AttributeUpdated(id, result: result)` to `if phase == Sharing {
    emit AttributeUpdated(id, result: result) }`
  caught by answeredAtOnce
}

/// Undelivered updates are sent again only after the status reports, which already hold their agents' results.
mutant UpdatesFollowReports of Attributes on ScoreDuringReform {
  change `for id, p in updates { submit(id, p) }` to ``
  change `if self in void { updates := {} }` to `for id, p in updates { submit(id, p) }`
  caught by scoreBeforeResult
}

/// A private attribute is passed to the scheduler.
mutant PrivateIsWritten of Attributes on AttributeDampened {
  change `Some(a) where not a.private` to `Some(a)`
  caught by private
}

/// An aborted transition drops its pending notifications.
mutant AbortDropsNotifications of Controller on ScoreNotified {
  change `if aborted { fireUnabortable() }` to ``
  caught by toldOfStart
}

/// An urgent transition without any action replaces the aborted one, and its notifications are lost.
mutant UrgencyDropsNotifications of Controller on ScoreNotifiedWithoutTicket {
  change `if input.urgent and not input.startingUp` to `if false and not input.startingUp`
  caught by toldOfStart
}

/// The target's history is trusted, although the guest has arrived there and the history shows it as stopped.
mutant MigrationTargetTrusted of Controller on MigrationSourceLost {
  change `doubted := doubted + known.doubted` to ``
  caught by once
}

/// Only known migrations are in doubt, but the source alone had begun this one when the ring broke.
mutant OnlyKnownMigrationsDoubted of Controller on MigrationUnseen {
  change `doubtMigratable(cluster.cib)` to ``
  caught by once
}

/// Every resource that allows it is migrated, although it runs with an agent that the CIB no longer has.
mutant MigratesWithOldAgent of Controller on MigrationNewAgent {
  change `cib := withSafeMigrations(cib)` to ``
  caught by changeApplied
}

/// The target has no record of the parameters with which the guest arrives, and stops it with those of the changed CIB.
mutant MigrationTargetUnprepared of Controller on MigrationRedefined {
  change `steps := withTargetsPrepared(steps, work)` to ``
  caught by once
}

/// The target stops the guest before the source is fenced, and so drops its record before the guest arrives.
mutant MigrationTargetStoppedEarly of Controller on MigrationRedefinedSourceLost {
  change `steps := withTargetsStoppedLast(steps, work, doubted)` to ``
  caught by once
}

/// A guest that a repeated probe finds is taken to have the parameters of the CIB.
mutant ArrivalTakenForCurrent of Controller on MigrationRedefinedUnseen {
  change `if reprobe and foundActive(` to `if false and foundActive(`
  caught by changeApplied
}

/// An abort drops the stop on the source, so the scheduler restarts the guest instead of migrating it again.
mutant AbortLeavesMigrationDangling of Controller on MigrationMovedOn {
  change `if route is Some(taken) {` to `if route is Some(taken) and job.task == taskMigrateTo {`
  caught by staysLive
}

/// The target of a partial migration is probed again like any other node.
mutant ProbesMigrationTarget of Controller on MigrationOfClone {
  change `and not isArriving(work, h, probe)` to ``
  caught by undisturbed
}

/// The transition waits for the result of a monitor that a stop has cancelled. The planner no longer omits such a monitor,
/// which would hide the fault.
mutant WaitsForCancelledMonitor of Controller on MigrationOfCloneProbed {
  change `when cancelsMonitors(job) and` to `when false and`
  change `let futile = monitorsOfStopped(plan.steps)` to `let futile: set<int> = {}`
  caught by recovers
}

/// No transition follows the one that stops a migrated resource on its source.
mutant ReloadLostAfterAbort of Controller on MigrationReloadsAborted {
  change `endsDanglingMigration(steps, work)` to `false`
  caught by changeApplied
}
