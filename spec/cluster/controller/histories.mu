/// Changes the nodes' resource histories. Each change applies to the replica, to the satellite that it concerns, and to `own` if it
/// concerns this node.

use policy/cib: FailCountEntry
use policy/values: boolValue
use cluster/agent-order: interruptsMonitors
use cluster/cleanup: CleanupRequest, afterCleanup, inMaintenanceOn, resourcesOf, withStoppedInDoubt
use cluster/messages: Announce, CancelRecurring, Execute, Finished, booleanValue
use cluster/migration: Route, withMigrationRoute
use cluster/outcomes: AgentResult, Job, NodeHistory, emptyHistory, isNewFailure, mustRecord, sameResource,
  withAgentResult, withFailCountSet, withFailuresCleared, withOutdatedParameters, withPendingOperation,
  withTransientValue, withUnfencedMark, withoutHistory, withoutMonitor, withoutPendingOperation
use cluster/rejoining: asSurvivor, withProbeFirst, withoutProbeFirst

part of Controller {
  state {
    /// Local. This node's resource history. It records results at once, before their delivery, and is the source of the next report.
    own: NodeHistory = emptyHistory
  }

  /// A node's history after the result of an operation.
  fn afterResult(before: NodeHistory, job: Job, ending: AgentResult): NodeHistory =
    withAgentResult(before, job, ending, isStartFailureFatal())
  fn isStartFailureFatal(): bool = boolValue(settings(), "start-failure-is-fatal", true)

  /// Records a local result and multicasts it. The replica changes only when the message is delivered.
  on Finished(job, ending) {
    when job.interval == 0 or mustRecord(own, job, ending) or isNewFailure(own, job, ending) and awaitsStop(job)
      else "the result of the recurring operation is unchanged"
    own := afterResult(own, job, ending)
    emit Announce(msg: OperationResult(job, ending: ending))
  }

  /// Whether the transition stops or demotes the job's resource on this node. It cancels the monitor before a demotion begins.
  fn awaitsStop(job: Job): bool =
    exists _, s in steps:
      match s.command {
        RunOperation(h, other) => Some(h) == place() and sameResource(other, job) and interruptsMonitors(other.task)
        _ => false
      }

  /// A history with an operation recorded as pending. Half of a migration has a `route`.
  fn withPending(before: NodeHistory, job: Job, route: Route?): NodeHistory = match route {
    Some(given) => withMigrationRoute(withPendingOperation(before, job), job, given, replica.cluster.cib)
    None => withPendingOperation(before, job)
  }

  /// In maintenance no monitor would report the failure again, so the resource is probed, as after a cleanup.
  routine clearFailCount(host: int, name: text) {
    if name in attempt(inMaintenanceOn(host, replica.cluster.cib)) ?? {} {
      applyCleanup(host, CleanupRequest(refresh: false), Some({ name }))
    }
    setHostHistory(host, withFailuresCleared(hostHistory(host), name))
    commandSatellite(host, ResetFailCounts(name))
    if Some(host) == place() { own := withFailuresCleared(own, name) }
  }
  routine setFailCount(host: int, entry: FailCountEntry) {
    setHostHistory(host, withFailCountSet(hostHistory(host), entry))
    if Some(host) == place() { own := withFailCountSet(own, entry) }
    abortTransition("an operator has set a fail count")
  }
  routine deleteHistory(host: int, name: text) {
    setHostHistory(host, withoutHistory(hostHistory(host), name))
    commandSatellite(host, DropHistory(name))
    if Some(host) == place() { own := withoutHistory(own, name) }
  }

  routine cleanUp(cleanup: CleanupRequest) {
    let names = resourcesOf(cleanup, replica.cluster.cib)
    let nodes = { n for n in online() where cleanup.node ?? n == n }
    unlockRefreshed(cleanup, names)
    for _, h in replica.cluster.hosts & nodes {
      let before = hostHistory(h)
      applyCleanup(h, cleanup, names)
      if hostHistory(h) != before { abortTransition("a resource was cleaned up") }
    }
  }
  routine applyCleanup(host: int, cleanup: CleanupRequest, names: set<text>?) {
    if Some(host) == place() { own := afterCleanup(own, cleanup, names) }
    setHostHistory(host, afterCleanup(hostHistory(host), cleanup, names))
    commandSatellite(host, ApplyCleanup(cleanup, names: names))
  }

  /// Has the scheduler probe these resources on the members where they count as stopped, before it starts them.
  routine probeAgain(names: set<text>) {
    when names != {} else "no resource is in doubt"
    own := withStoppedInDoubt(own, names)
    for _, h in replica.cluster.hosts & members {
      setHostHistory(h, withStoppedInDoubt(hostHistory(h), names))
    }
  }

  /// Runs an operation on this node. Action -1 marks one that belongs to no transition.
  routine execute(job: Job, route: Route?, action: int) {
    own := withPending(own, job, route)
    forgetInherited(job)
    emit Execute(job, action: action)
  }

  routine cancelMonitor(h: int, job: Job) {
    setHostHistory(h, withoutMonitor(hostHistory(h), job))
    commandSatellite(h, CancelJob(job))
    when Some(h) == place() else "another node cancels it"
    own := withoutMonitor(own, job)
    emit CancelRecurring(job)
  }
  routine markUnfenced(h: int) {
    setHostHistory(h, withUnfencedMark(withoutProbeFirst(hostHistory(h))))
    commandSatellite(h, MarkUnfenced)
    if Some(h) == place() { own := withUnfencedMark(withoutProbeFirst(own)) }
  }
  routine markShutdown(h: int) {
    setHostHistory(h, withTransientValue(hostHistory(h), "shutdown", Some(booleanValue(true))))
    if Some(h) == place() { own := withTransientValue(own, "shutdown", Some(booleanValue(true))) }
  }

  /// These change only `own`. The replica follows by this node's report, or has been changed by the caller.
  routine outdateOwn(names: set<text>) { own := withOutdatedParameters(own, names) }
  routine dropOwnPending(job: Job) { own := withoutPendingOperation(own, job) }
  routine markOwnSurvivor() { own := asSurvivor(own) }
  routine markOwnProbeFirst(isDue: bool) { own := withProbeFirst(own, isDue) }
}
