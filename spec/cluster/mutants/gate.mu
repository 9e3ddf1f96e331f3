/// Each clause of the gate left out, and faults in the comparison of plans.

use cluster/controller: Controller
use cluster/models/gate: ArbitraryStart, ArbitraryStartWithTicket, FrozenNewcomer, FrozenProbe, ReplicasDiverge
use cluster/models/gate-rules: GateExaminer, GateRules
use cluster/models/migration: MigrationDeletedAndRestored
use cluster/models/contracts/controller: DeployedPair

// ---------------------------------------------------------------- under a faulty scheduler

/// Other holders of the role do not matter.
mutant GateCountsNothing of Controller on ArbitraryStart {
  change `size(rivals) >= most` to `false`
  caught by once
}

/// A node that has not been fenced counts as running nothing.
mutant GateTrustsAbsentNodes of Controller on ArbitraryStart {
  change `if isUnaccountedFor(view.cluster.cib, node) and` to `if false and`
  caught by covers
}

/// A stop counts although it has failed.
mutant GateTrustsEveryStop of Controller on ArbitraryStart {
  change `let counts = succeeded or` to `let counts = true or`
  caught by once
}

/// A resource starts without its ticket.
mutant GateIgnoresTickets of Controller on ArbitraryStartWithTicket {
  change `get(cib.tickets, t.ticket) != Some(false)` to `false`
  change `nodes)) is Some(name)` to `{})) is Some(name)`
  caught by withTicket
}

/// A resource starts while its opposite is still stopping.
mutant GateIgnoresOpposites of Controller on ArbitraryStartWithTicket {
  change `nodes)) is Some(name)` to `{})) is Some(name)`
  caught by oppositesApart
}

// ---------------------------------------------------------------- in the examples

/// The start of a promoted instance makes it seem unpromoted.
mutant GateLetsStartHideRole of GateExaminer on GateRules {
  change `present > role and not rediscovers or` to ``
  caught by asSpecified
}

/// A node counts as running nothing until its probe has begun.
mutant GateTrustsUnprobedNodes of GateExaminer on GateRules {
  change `if isProbedOn(limits, node) and` to `if false and`
  caught by asSpecified
}

/// A demotion counts although it has failed.
mutant GateTrustsEveryDemotion of GateExaminer on GateRules {
  change `let counts = succeeded or` to `let counts = o.task == taskDemote or succeeded or`
  caught by asSpecified
}

/// The history of the target of a migration is trusted.
mutant GateIgnoresArrivals of GateExaminer on GateRules {
  change `if mayHaveArrived and` to `if false and`
  caught by asSpecified
}

/// The second half of a migration needs no first.
mutant GateAdmitsEveryArrival of GateExaminer on GateRules {
  change `if isArrivingAt(view, job, node)` to `if true`
  caught by asSpecified
}

/// The agent need not be the configured one.
mutant GateAdmitsOtherAgents of GateExaminer on GateRules {
  change `if not isConfigured(job, cib)` to `if false`
  caught by asSpecified
}

/// The number of an instance is not checked.
mutant GateAdmitsAnyInstance of GateExaminer on GateRules {
  change `job.number not in limits.numbers or` to ``
  caught by asSpecified
}

/// A primitive may be promoted.
mutant GateAdmitsAnyRole of GateExaminer on GateRules {
  change `or limits.most[role] == 0` to ``
  caught by asSpecified
}

/// A migration needs no `allow-migrate`.
mutant GateMigratesAnything of GateExaminer on GateRules {
  change `job.name not in migratable(cib) or` to ``
  caught by asSpecified
}

/// A resource with a ticket may migrate.
mutant GateMigratesWithTicket of GateExaminer on GateRules {
  change `or limits.tickets != []` to ``
  caught by asSpecified
}

/// A node that has shut down may start a resource.
mutant GateAdmitsOfflineNodes of GateExaminer on GateRules {
  change `isOnline(entry) and` to ``
  caught by asSpecified
}

/// So may a node that is being rebooted.
mutant GateAdmitsRebootingNodes of GateExaminer on GateRules {
  change `and node not in view.rebooting` to ``
  caught by asSpecified
}

/// So may a satellite from which it is banned.
mutant GateAdmitsBannedSatellites of GateExaminer on GateRules {
  change `isSatellite(entry) and` to `false and`
  caught by asSpecified
}

/// An action may overtake another in the history.
mutant GateAdmitsBesidePending of GateExaminer on GateRules {
  change `hasPendingAction(entriesAt(view, job, here))` to `false`
  caught by asSpecified
}

/// A promotion needs no start.
mutant GatePromotesStopped of GateExaminer on GateRules {
  change `or present == stopped and job.task != taskStart` to ``
  caught by asSpecified
}

/// A resource that needs the absence of a ticket starts with it.
mutant GateIgnoresGrants of GateExaminer on GateRules {
  change `and t.ticket in cib.tickets` to `and false`
  caught by asSpecified
}

/// `no-quorum-policy=demote` allows a promotion.
mutant GateRecoversAnyRole of GateExaminer on GateRules {
  change `role > limits.recoverable or` to ``
  caught by asSpecified
}

/// A partition without quorum recovers what it has never had.
mutant GateRecoversUnheld of GateExaminer on GateRules {
  change `or held == {}` to ``
  caught by asSpecified
}

/// It moves a resource to a newcomer.
mutant GateAdmitsNewcomers of GateExaminer on GateRules {
  change `target in view.memory.newcomers` to `false`
  caught by asSpecified
}

/// It starts further instances.
mutant GateGrowsWithoutQuorum of GateExaminer on GateRules {
  change `min(size(held), limits.most[role])` to `limits.most[role]`
  caught by asSpecified
}

/// A satellite in its grace period counts as running nothing.
mutant GateExcusesAnyResource of GateExaminer on GateRules {
  change `in view.excused and isBannedFrom(limits, node)` to `in view.excused`
  caught by asSpecified
}

/// A failed probe counts as negative.
mutant GateTrustsFailedProbes of GateExaminer on GateRules {
  change `o.interval == 0 and showsFailure(o) and not isMasked(o, waived)` to `false`
  caught by asSpecified
}

/// A probe counts although the resource may arrive after it.
mutant GateTrustsEarlyProbes of GateExaminer on GateRules {
  change `and not mayStillArrive(cluster, job, target)` to ``
  caught by asSpecified
}

/// A change of `globally-unique` hides a remembered instance.
mutant GateForgetsRenumbered of GateExaminer on GateRules {
  change `and i.number not in limits.numbers` to `and false`
  caught by asSpecified
}

// ---------------------------------------------------------------- the controller

/// A frozen partition moves a resource to a node that the quorate partition does not fence.
mutant MovesToNewcomer of Controller on FrozenNewcomer {
  change `neverQuorate: isNeverQuorate()` to `neverQuorate: false`
  caught by once
}

/// Members go on with different plans.
mutant IgnoresDigests of Controller on ReplicasDiverge {
  change `compareDigest(from, digest)` to ``
  caught by agreeAgain
}

/// A frozen partition recovers a resource whose probe has failed.
mutant RecoversFailedProbe of Controller on FrozenProbe {
  change `withoutUnsafeRecoveries(ordered, work)` to `ordered`
  caught by nothingRefused
}

/// A resource that is deleted and configured again is started without the probes that follow a fencing.
mutant ForgetsDeletedDoubt of Controller on MigrationDeletedAndRestored {
  change `if exists node in work.nodes: node.unclean { return input.doubted }` to `if true { return configured }`
  caught by nothingRefused
}

/// The gate gets an empty table of roles. The scheduler's plans are right, so no resource runs twice.
mutant GateWithoutRoles of Controller on DeployedPair {
  change `memory: memory, roles: roles` to `memory: memory, roles: {}`
  caught by covers
}

/// An admitted action does not raise the role of its instance.
mutant AdmitsWithoutRecord of Controller on DeployedPair {
  change `raiseRole(node, job, target) return true` to `return true`
  caught by covers
}
