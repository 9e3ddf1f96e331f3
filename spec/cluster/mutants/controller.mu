/// Faults of the controller and the machines beside it.

use cluster/controller: Controller
use cluster/stacks: ControllerWords
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/replication: Replicator
use cluster/models/edits: TwoWriters
use cluster/models/fragmentation: WordsInParts
use cluster/models/fencer: FencerLevels, FencersOverlap
use cluster/models/single-faults: ClusterCatchesUp, ClusterPart, ClusterWatched
use cluster/models/combined-faults: StaggeredStart, StartupOrphan, PairPrimaryRestarts, PairOrphan, PairFaults,
  PairWindow, PairRejoins, ClusterDisabledDevice, ClusterSplitLevel, ClusterRestartsAll, PairMaintenance,
  ClusterShutdown, ClusterOneFencer, PairFailingNotify
use cluster/models/ordinary-day: UnfencingInCycle, ChangedBack, CleanupOfClone, DryRuns, FailsBeforeDemotion,
  FailsBeforeStop, FailureChangedBack, FencedOnce, FewerInstances, PairFencedOnce, DemotedAfterRecovery, StartedByHand,
  StartedByHandAfterCleanup
use cluster/models/remote: RemoteDiesLeaving
use cluster/models/leases: LeaseAtStartup, LeaseFailedDemotion, LeaseUnprobed, PairRevokes, PairLease, LeaseBesideStuck,
  GrantAfterReboot
use cluster/models/configuration-changes: PairChanges, CleanupInFlight, ChangeInFlight, ChangeCorrects, ChangeDemotes,
  ClusterTornChange, ClusterLostDisk, PairStandby

// ---------------------------------------------------------------- replication

/// The first member's CIB wins, even if it is not the newest.
mutant FirstCibGoesOn of Replicator on PairChanges {
  change `self == newest()` to `self == min(replicas)`
  caught by neverReverted
}

/// After a split in which both halves were quorate, the CIB of the higher node id wins regardless of the changes.
mutant HigherIdWins of Replicator on PairChanges {
  change `self == newest()` to `self == max(replicas)`
  caught by neverReverted
}

/// A quorate ring raises the revision without a change, so a stale node and a blank one outrank the node with the latest change.
mutant QuorumRaisesRevision of Replicator on ClusterLostDisk {
  change `revision: offeredRevision(), served: served` to `revision: Revision(
    ring: if served then synced else revision().ring, epoch: 1 + revision().epoch), served: served`
  caught by neverReverted
}

/// A change is acknowledged as soon as the node that submitted it has applied it.
mutant AcknowledgesAlone of Replicator on ClusterTornChange {
  change `if not allowed { answer(id, false) }` to `answer(id, allowed)`
  caught by neverMissed
}

/// The loser of a conflict is overwritten.
mutant DropsTheLoser of Replicator on PairChanges {
  change `not descends(given.lineage, revision())` to `false`
  caught by loserKept
}

/// An edit is applied regardless of its base revision.
mutant IgnoresBase of Replicator on TwoWriters {
  change `if isCurrent(edit.base)` to `if true`
  caught by oneWinner
}

/// An edit that is repeated on the next ring is called stale, although its first copy took effect.
mutant ForgetsReceipts of Replicator on TwoWriters {
  change `if tookEffect(before.edits, origin, edit)` to `if false`
  caught by staleHadNoEffect
}

/// Standby is not stored.
mutant StandbyEndsAtRestart of Replicator on PairStandby {
  change `loaded := [s.current]` to `loaded := [s.current]
    loaded[0].cluster.cib.nodes := [n with { permanent: [b for b in n.permanent where "#uname" in b.values] }
      for n in s.current.cluster.cib.nodes]`
  caught by staysInStandby
}

// ---------------------------------------------------------------- status and transitions

/// Every absent node is assumed to be cleanly down.
mutant TakesSilenceForDeath of Controller on ClusterPart {
  change `absenceOf(cib.nodes[h],` to `absenceOf(asFenced(cib.nodes[h]),`
  caught by nothingRefused
}

/// A starting cluster assumes that absent nodes have shut down cleanly.
mutant TrustsUnseenNodes of Controller on ClusterRestartsAll {
  change `rememberMigrations(cib)` to `rememberMigrations(cib)
    cib.nodes := [if node.nodeState == None then asShutDown(node) else node for node in cib.nodes]`
  caught by once
}

/// A node that shuts down is assumed to run no resources, even in maintenance mode.
mutant ForgetsUnmanaged of Controller on PairMaintenance {
  change `asShutDown(replica.cluster.cib.nodes[h])` to `asFenced(replica.cluster.cib.nodes[h])`
  caught by nothingRefused
}

/// A node that is lost in the middle of its shutdown is not fenced.
mutant TrustsHalfShutdown of Controller on PairFaults {
  change `absenceOf(cib.nodes[h],` to `absenceOf(
    if cib.nodes[h].transient != [] then asFenced(cib.nodes[h]) else cib.nodes[h],`
  caught by nothingRefused
}

/// A node that once left cleanly stays clean for a member that missed the end of its return.
mutant TrustsOldShutdown of Controller on PairRejoins {
  change `seen := seen + { n: ring.seq for n in members }` to ``
  caught by noRival
}

/// A shutdown is escalated after two minutes, in the middle of a stop.
mutant ExitsInMidStop of Controller on ClusterShutdown {
  change `arm escalation for patience()
      }
    }
  }
  on escalation {
    if phase == Acting and underWay() {
      arm escalation` to `arm escalation for 2min } } }
  on escalation { if phase == Acting and underWay() { emit ReadyToExit`
  caught by notFenced
}

/// A failed notification aborts the transition, and the next transition repeats it.
mutant RepeatsFailedNotify of Controller on PairFailingNotify {
  change `if job.task == taskNotify { return [] }` to ``
  caught by transitionsEnd
}

/// The result of an action in flight erases the record that the parameters have changed.
mutant ResultErasesChange of Controller on ChangeInFlight {
  change `afterResult(hostHistory(h),` to `afterResult(
    if job.task in { taskStart, taskPromote } then withoutHistory(hostHistory(h), job.name) else hostHistory(h),`
  caught by takesEffect
}

/// No transition repeats the reload that a demotion has cancelled.
mutant DemotionDropsReload of Controller on ChangeDemotes {
  change `job.task == taskDemote and no` to `false and no`
  caught by takesEffect
}

/// A promotion does not wait for the probes on other nodes.
mutant PromotesBeforeProbes of Controller on PairPrimaryRestarts {
  change `promotingAfterProbes(steps)` to `steps`
  change `if not input.urgent { steps := probesFirst` to `if false { steps := probesFirst`
  caught by nothingRefused
}

/// The transition after a cleanup takes a resource for stopped, and restarts its dependents before the probes have answered.
mutant ActsBeforeProbes of Controller on CleanupOfClone {
  change `if not input.urgent { steps := probesFirst` to `if false { steps := probesFirst`
  caught by noNeedlessStop
}

/// A monitor that succeeds again after a failure is not reported.
mutant MissesRecovery of Controller on StartedByHand {
  change `mustRecord(own, job, ending)` to `mustRecord(own, job, ending)
    and (failed(job, ending) or own.failures == [])`
  caught by noNeedlessStop
}

/// Every change of parameters causes a restart, even one that was taken back.
mutant RestartsAfterChangeBack of Executor on ChangedBack {
  change `size(before(comparisons, change))` to `1`
  caught by noNeedlessStop
}

/// A failure counts as one under other parameters even if their change was taken back, so its fail count is cleared.
mutant ForgetsFailureAfterChangeBack of Executor on FailureChangedBack {
  change `size(before(comparisons, change))` to `if job.expected == 1 then 1 else size(before(comparisons, change))`
  caught by keepsFailure
}

/// The failure of a monitor is dropped if a stop has cancelled that monitor meanwhile.
mutant DropsLateFailure of Executor on FailsBeforeStop {
  change `or ending.status == statusDone and failed(job, ending)` to ``
  caught by countsFailure
}

/// The failure of a cancelled monitor is dropped unless the demotion has begun.
mutant DropsFailureBeforeDemotion of Controller on FailsBeforeDemotion {
  change `and awaitsStop(job)` to `and false`
  caught by countsFailure
}

/// No transition follows the one that stops a surplus instance, so the instance that replaces it stays unpromoted.
mutant LeavesSurvivorUnpromoted of Controller on FewerInstances {
  change `stopsSurplusInstance(plan.transition)` to `false`
  caught by hasPrimary
}

/// A pending operation replaces the last action, so a satellite that is lost during its last stop seems to run nothing.
mutant PendingStopHidesResource of Controller on RemoteDiesLeaving {
  change `withTransientValue(hostHistory(h), "shutdown", None)` to `hostHistory(h)`
  change `withPending(hostHistory(h), job, route)` to `withPending(
    withoutHistory(hostHistory(h), job.name), job, route)`
  caught by nothingRefused
}

/// A node that has rejoined during its reboot may start resources, although the reboot will count as its fencing.
mutant StartsOnRebootingNode of Controller on PairFencedOnce {
  change `hostsAmong(input.cluster, input.rebooting)` to `hostsAmong(input.cluster, {})`
  caught by nothingRefused
}

/// A daemon ignores the resources that its predecessor left active.
mutant ForgetsOrphans of Controller on PairOrphan {
  change `inherited := probes` to `inherited := {}`
  caught by noOrphan
}

/// No transition follows the one that clears the failures of corrected parameters.
mutant StaysBannedAfterCorrection of Controller on ChangeCorrects {
  change `if clearings != {} {` to `if false {`
  change `where withFailuresCleared(history, name) != history` to `where false`
  caught by takesEffect
}

/// A cleanup erases the history at once, including the evidence that the resource must be restarted or stopped.
mutant CleanupErasesChange of Controller on CleanupInFlight {
  change `afterCleanup(hostHistory(host), cleanup, names)` to `withoutHistory(hostHistory(host), "web")`
  caught by takesEffect
}

/// A resource that is removed before its first probe is probed only on a new ring.
mutant ForgetsStartupOrphans of Controller on StartupOrphan {
  change `unprobed: keys(inherited), absences: absences, seen: seen - members)` to `unprobed: {},
    absences: absences, seen: seen - members) inherited := {}`
  caught by noOrphan
}

/// Queued steps are not fired when a slot in the window becomes free.
mutant LeavesWindowEmpty of Controller on PairWindow {
  change `for h in keys(backlog) { refill(h) }` to ``
  caught by windowFilled
}

/// Two monitors of one resource run at once.
mutant WatchesTwice of Executor on ClusterWatched {
  change `exists j in jobsOfInstance(running, job): not yieldsTo(j, job)` to `false`
  caught by oneAtATime
}

/// One partition acts as if it had quorum, and withdraws no start.
mutant ActsWithoutQuorum of Controller on ClusterPart {
  change `ringVerdict.hasNewest and members subset keys(reports)` to `members subset keys(reports)`
  change `and forall _, report in reports: report.quorate` to ``
  change `(not quorate or acts and not cib.quorate)` to `false`
  caught by withQuorum
}

/// A member that missed a change continues with its old CIB.
mutant JudgesByOldCib of Controller on ClusterCatchesUp {
  change `configure(cluster, changed + datedParameters(replica.cluster.cib) + datedParameters(cluster.cib))` to ``
  caught by agreed
}

// ---------------------------------------------------------------- fencing

/// A failed device call counts as a success.
mutant BelievesEveryDevice of Fencer on ClusterPart {
  change `done or not attempt.calls[0].required` to `true`
  caught by reallyOff
}

/// A device without a host list counts for every node.
mutant NeverAsksForList of Fencer on ClusterPart {
  change `queriesOf(l) +` to ``
  caught by reallyOff
}

/// Disabled and banned devices are called.
mutant CallsBarredDevice of Fencer on ClusterDisabledDevice {
  change `c.device in request.barred` to `false`
  caught by reallyOff
}

/// One node has to reach all devices of a level.
mutant OneFencerPerLevel of Fencer on ClusterSplitLevel {
  change `c not in attempt.request.succeeded` to `true`
  caught by recovers
}

/// Only the first member tries to fence.
mutant OnlyFirstFences of FenceScheduler on ClusterOneFencer {
  change `if rest == []` to `if true`
  caught by recovers
}

/// A late answer of the device counts, although the target has rejoined and been lost again since it was fenced.
mutant BelievesLateNews of Fencer on FencerLevels {
  change `currentMembers { attempts[node].void := true` to `currentMembers { attempts[node].void := false`
  caught by reallyFenced
}

/// A node that has rebooted and rejoined is mistaken for one that the device has not reached yet.
mutant MissesTheReboot of Fencer on FencerLevels {
  change `attempts[node].revivable and not restarted` to `attempts[node].revivable`
  caught by reallyFenced
}

/// The reboot of a node that had rejoined meanwhile never counts, so the node is fenced a second time.
mutant FencesTwice of Fencer on FencedOnce {
  change `let late = done and` to `let late = false and`
  caught by fencedOnce
}

/// The fencing is requested again while its result is still being multicast.
mutant RefencesBeforeDelivery of FenceScheduler on DryRuns {
  change `when node not in undelivered` to `when true`
  caught by fencedOnce
}

/// Switching off one of two power supplies counts as success of the whole level.
mutant StopsAtFirstDevice of Fencer on FencerLevels {
  change `{ call(node, rest) }` to `{ call(node, [c for c in rest where not c.required]) }`
  caught by reallyFenced
}

/// A void attempt switches on the supplies that it has switched off, while another node is fencing the same target.
mutant RestoresPowerEarly of Fencer on FencersOverlap {
  change `{ abandon(node) }` to `{ call(node, [c for c in rest where not c.required]) }`
  caught by reallyOff
}

// ---------------------------------------------------------------- tickets

/// A grant lasts until the ticket daemon revokes it.
mutant GrantNeverExpires of Leases on PairLease {
  change `grant(ticket, standby, true)` to `grant(ticket, standby, false)`
  caught by stops
}

/// Only the node that requested the lease times it.
mutant OneNodeTimesLease of Leases on PairLease {
  change `grant(ticket, standby, true)` to `grant(ticket, standby, from == self)`
  caught by stops
}

/// A revocation counts before the resources have stopped.
mutant VacantAtOnce of Controller on PairRevokes {
  change `not urgent and isVacated(work, plan.graph, ticket)` to `true`
  change `return holders == {}` to `return true`
  caught by vacantMeansStopped
}

/// Grants are restored from disk.
mutant RestoresGrant of Leases on GrantAfterReboot {
  change `}
  state {
    held: map<text, Grant> = {}` to `held: map<text, Grant> = {} } state {`
  caught by notRestored
}

/// The stop for a lost ticket waits for all other actions.
mutant StopWaitsForOthers of Controller on LeaseBesideStuck {
  change `underWay() and mayRunWithoutTicket(replica.cluster.cib)` to `false`
  caught by stops
}

/// A starting cluster waits for its absent nodes before it stops the resources of a lost ticket.
mutant StopWaitsForStartup of Controller on LeaseAtStartup {
  change `or hasLeftoverWithoutTicket()` to ``
  caught by stopsAtOnce
}

/// A lost ticket is urgent only for resources that are known to be active.
mutant UnknownMeansStopped of Controller on LeaseUnprobed {
  change `mayRunWithoutTicket(replica.cluster.cib)` to `mayRunWithoutTicket(replica.cluster.cib with {
    nodes: [n for n in replica.cluster.cib.nodes where nodeHistoryOf(n).histories != []] })`
  caught by stops
}

// ---------------------------------------------------------------- fragmented messages

/// The first fragment of one message is joined to the last fragment of another.
mutant JoinsAcrossRings of ControllerWords on WordsInParts {
  change `on Regular { begun := {} }` to `on Regular { begun := begun }`
  caught by neverMixed
}

/// An instance whose demotion has failed counts as unpromoted, so the loss of its ticket fences no node.
mutant TrustsFailedDemotion of Controller on LeaseFailedDemotion {
  change `assumingPromoted(cib)` to `cib`
  caught by deadman
}

/// A resource that was started by hand while it was unmanaged is not probed when it is managed again.
mutant TrustsUnmanagedStop of Controller on StartedByHandAfterCleanup {
  change `inactiveAndManagedAgain(before, replica.cluster.cib)` to `inactiveAndManagedAgain(before, before)`
  caught by noSecondStart
}

/// After a demotion, a failure that was recovered long ago counts again.
mutant RevivesFailureOnDemotion of Controller on DemotedAfterRecovery {
  change `withAgentResult(before, job, ending, isStartFailureFatal())` to `withAgentResult(
    before, job, ending, isStartFailureFatal())
    with { histories: [h with { entries: [o for o in outcomesOf(before, job)
    where o.isLastFailure and h.name == job.name and job.task == "demote"] + h.entries }
    for h in withAgentResult(before, job, ending, isStartFailureFatal()).histories] }`
  caught by recoveredOnce
}

/// A partial transition is replaced as soon as only its fencing is in progress.
mutant NotifiesForEver of Controller on UnfencingInCycle {
  change `onlyNotified := plan.notifiesOnce` to ``
  caught by makesProgress
}

/// A node that has waited alone leaves no wait to the first quorum, which fences the nodes that are still starting.
mutant LoneNodeUsesUpWait of Controller on StaggeredStart {
  change `not awaitingNodes and actsAsQuorate()` to `not awaitingNodes`
  caught by waitsWithQuorum
}
