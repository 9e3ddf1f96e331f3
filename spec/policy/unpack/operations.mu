/// Interprets one entry of operation history: the role that it implies, and the recovery that a failure requires. This implements
/// Pacemaker's handling of OCF exit codes (soft, hard and fatal errors), on-fail and failure-timeout.

use policy/actions/actions: ensureAction, taskKey
use policy/cib: OpHistoryEntry
use policy/ocf: effectiveExitCode, exitFailedPromoted, exitInvalidParameter, exitNoPermission, exitNotConfigured,
  exitNotInstalled, exitNotRunning, exitOk, exitPromoted, exitUnimplemented, exitUnknown, statusCancelled, statusDone,
  statusError, statusFatalError, statusHardError, statusNoFenceDevice, statusNoSecrets, statusNotConnected,
  statusNotInstalled, statusNotSupported, statusPending, taskAsyncmon, taskDemote, taskMigrateFrom, taskMigrateTo,
  taskMonitor, taskPromote, taskStart, taskStop
use policy/unpack/failures: failCountOn, onFailOf, roleAfter, severity, failureTimeoutOf, unexpiredFailCount
use policy/unpack/migrations: nodeNamed, unpackFailedMigration, unpackMigration
use policy/assign/node-scores: banEverywhere, addScore
use policy/unpack/remotes: mayFence
use policy/scores: infinity
use policy/state: SchedulerState, promoted, started, stopped, topOf, unknown, unpromoted

/// The state while the history of resource `r` on node `h` is replayed. `onFail` is the most severe outstanding on-fail (see
/// unpack/failures.mu), and `failure` is the last failed operation.
type HistoryReplay as "Reading" = {
  work: SchedulerState,
  r: int,
  h: int,
  onFail as "remedy": text,
  failure: OpHistoryEntry?
}

fn isProbe(o: OpHistoryEntry): bool = o.task == taskMonitor and o.interval == 0

/// Whether an entry is a masked probe failure: the agent is not installed or a parameter is invalid, so the resource counts as
/// stopped. Failures in bundles are never masked.
fn isMaskedProbeFailure(given: HistoryReplay, o: OpHistoryEntry): bool =
  given.work.resources[given.r].bundle == None
    and isProbe(o)
    and (o.code == exitNotInstalled or o.code == exitInvalidParameter or o.status == statusNotInstalled)

/// Applies one history entry. Cancelled operations are skipped, and so are most expired failures.
fn unpackEntry(given: HistoryReplay, o: OpHistoryEntry): HistoryReplay {
  if o.status < statusPending or o.status == statusCancelled or not affectsState(o.task) {
    return given
  }
  let expiry = expiryOf(given, o)
  let expired = expiry.expired and not (isProbe(o) and isSuccess(effectiveExitCode(o.code)))
  let remapped = remapStatus(if expiry.clears then scheduleClearFailCount(given) else given, o, expired)
  if expired and isMaskedProbeFailure(given, o) and o.code != o.expected {
    return
      if remapped.replay.work.resources[given.r].role <= stopped then setRole(remapped.replay, unknown)
      else remapped.replay
  }
  let nodeIsUp = given.work.nodes[given.h].online and not given.work.nodes[given.h].unclean
  if expired and remapped.code != o.expected and (o.interval == 0 or nodeIsUp) {
    return remapped.replay
  }
  if isMaskedProbeFailure(given, o) { return applyMaskedProbe(remapped.replay, o) }
  return
    if remapped.status == statusPending then applyPending(remapped.replay, o)
    else if remapped.status == statusDone then applySuccess(remapped.replay, o, remapped.code)
    else applyFailure(remapped.replay, o, remapped.status, remapped.code)
}

/// Whether a task can affect the state of a resource.
fn affectsState(task: text): bool =
  task == taskMonitor
    or task == taskStart
    or task == taskStop
    or task == taskPromote
    or task == taskDemote
    or task == taskMigrateTo
    or task == taskMigrateFrom
    or task == taskAsyncmon

fn isSuccess(code: int): bool = code == exitOk or code == exitNotRunning or code == exitPromoted

/// `expired`: the entry has expired. `clears`: the resource's fail count on the node is to be cleared.
type Expiry as "Age" = { expired as "over": bool, clears: bool }

/// Applies failure-timeout to an entry. It expires only once the fail count has expired. With fencing and a reconnect_interval, a
/// connection's recurring monitor does not expire until its node has been fenced.
fn expiryOf(given: HistoryReplay, o: OpHistoryEntry): Expiry {
  if o.status == statusNotInstalled { return Expiry(expired: false, clears: false) }
  let timeout = failureTimeoutOf(given.work, given.r)
  let resource = given.work.resources[given.r]
  let awaitsFencing =
    resource.reconnectInterval > 0
      and given.work.options.fencing
      and o.interval > 0
      and match resource.remoteNode {
        Some(h) => not given.work.nodes[h].fenced
        None => false
      }
  let old = not awaitsFencing and timeout > 0 and o.changed != None and given.work.cib.now >= (o.changed ?? 0) + timeout
  let failCount = failCountOn(given.work, given.r, given.h).count
  let unexpiredCount = unexpiredFailCount(given.work, given.r, given.h, timeout).count
  let over = old and (failCount == 0 or unexpiredCount == 0)
  return Expiry(
    expired: over,
    clears: if over then failCount > 0 or o.isLastFailure and resource.reconnectInterval > 0
    else parametersChangedSinceFailure(given, o)
  )
}

/// Whether the last failure is a start or monitor whose parameters have since changed.
fn parametersChangedSinceFailure(given: HistoryReplay, o: OpHistoryEntry): bool =
  o.isLastFailure
    and (o.task == taskStart or o.task == taskMonitor)
    and o.parameters != Same
    and o.parameters != Unrecorded

fn scheduleClearFailCount(given: HistoryReplay): HistoryReplay =
  given with { work: ensureAction(given.work, given.r, taskKey(ClearFailures), Some(given.h), false).work }

fn setRole(given: HistoryReplay, role: int): HistoryReplay {
  var work = given.work
  work.resources[given.r].role := role
  return given with { work: work }
}

/// The resource to ban after a failure: the whole clone for an anonymous instance, and otherwise `r` itself.
fn banTarget(work: SchedulerState, r: int): int = if work.resources[r].unique then r else topOf(work, r)

/// Sets the role to Unpromoted in a promotable clone, and otherwise to Started.
fn setRunningRole(given: HistoryReplay): HistoryReplay =
  setRole(given, if given.work.resources[topOf(given.work, given.r)].promotable then unpromoted else started)

/// An entry's status and exit code after remapping.
type RemappedResult as "Meaning" = { replay as "reading": HistoryReplay, status: int, code: int }

/// Remaps the status of an entry by its exit code, to success or a soft, hard or fatal error. Some codes also set the role.
fn remapStatus(given: HistoryReplay, o: OpHistoryEntry, expired: bool): RemappedResult {
  if isMaskedProbeFailure(given, o) {
    return RemappedResult(replay: given, status: statusDone, code: exitNotRunning)
  }
  let code = effectiveExitCode(o.code)
  if o.status == statusNoFenceDevice or o.status == statusNoSecrets {
    return RemappedResult(replay: given, status: statusHardError, code: code)
  }
  if o.status != statusDone and o.status != statusError {
    return RemappedResult(replay: given, status: o.status, code: code)
  }
  let usual = if o.expected > exitUnknown and code == o.expected then statusDone else statusError
  let managed = given.work.resources[given.r].managed
  if code == exitOk {
    return RemappedResult(replay: given, status: if isProbe(o) then statusDone else usual, code: code)
  }
  if code == exitNotRunning and (isProbe(o) or o.expected == code or not managed) {
    return RemappedResult(replay: markStopped(given), status: statusDone, code: code)
  }
  if code == exitPromoted {
    let seen = if expired and code != o.expected then given else setRole(given, promoted)
    return RemappedResult(replay: seen, status: if isProbe(o) then statusDone else usual, code: code)
  }
  if code == exitFailedPromoted {
    return RemappedResult(replay: if expired then given else setRole(given, promoted), status: statusError, code: code)
  }
  if code == exitNotConfigured {
    return RemappedResult(replay: given, status: statusFatalError, code: code)
  }
  if code == exitUnimplemented and o.interval > 0 {
    return RemappedResult(replay: given, status: statusNotSupported, code: code)
  }
  if code == exitInvalidParameter or code == exitUnimplemented or code == exitNoPermission or code == exitNotInstalled {
    return RemappedResult(
      replay: if expired then given else blockIfUnfenceable(given, o),
      status: statusHardError,
      code: code
    )
  }
  return RemappedResult(replay: given, status: statusError, code: code)
}

/// Records that the resource is cleanly stopped, which cancels any outstanding recovery.
fn markStopped(given: HistoryReplay): HistoryReplay {
  var work = given.work
  work.resources[given.r].role := stopped
  work.resources[given.r].nextRole := unknown
  return given with { work: work, onFail: "ignore" }
}

/// Blocks a resource whose stop failed with a hard error, if its node cannot be fenced.
fn blockIfUnfenceable(given: HistoryReplay, o: OpHistoryEntry): HistoryReplay {
  if o.task != taskStop or mayFence(given.work, given.h) { return given }
  var work = given.work
  work.resources[given.r].managed := false
  work.resources[given.r].blocked := true
  return given with { work: work }
}

/// Applies a masked probe failure: the resource counts as stopped, and is banned from the node.
fn applyMaskedProbe(given: HistoryReplay, o: OpHistoryEntry): HistoryReplay {
  let seen = applySuccess(given, o, o.expected)
  return seen with {
    work: addScore(seen.work, banTarget(seen.work, seen.r), Some(seen.h), -infinity, "a probe could not run")
  }
}

/// Applies a pending operation, unless a failure of the same operation is at least as recent.
fn applyPending(given: HistoryReplay, o: OpHistoryEntry): HistoryReplay {
  let newer = match given.failure {
    Some(f) => f.task == o.task and f.interval == o.interval and f.changed ?? 0 >= o.changed ?? 0
    None => false
  }
  if newer { return given }
  var replay = given
  if o.task == taskStart {
    replay := setRunningRole(replay)
    replay.work.resources[given.r].startPending := true
  }
  if o.task == taskPromote { replay := setRole(replay, promoted) }
  match nodeNamed(given.work, o.target) {
    // The source is unclean, so the migration's result will never be known: stop the resource on the target.
    Some(t) where o.task == taskMigrateTo and given.work.nodes[given.h].unclean => replay.work :=
      ensureAction(replay.work, given.r, taskKey(Stop), Some(t), false).work
    _ => ignore "the result of the operation will be reported"
  }
  if replay.work.resources[given.r].pendingAt == None and not isProbe(o) {
    replay.work.resources[given.r].pendingAt := Some(given.h)
  }
  return replay
}

/// Applies a successful operation.
fn applySuccess(given: HistoryReplay, o: OpHistoryEntry, code: int): HistoryReplay {
  if code == exitNotInstalled or isMaskedProbeFailure(given, o) { return setRole(given, stopped) }
  if code == exitNotRunning { return clearRecovery(given) }
  let role = given.work.resources[given.r].role
  return match o.task {
    t where t == taskMonitor => match given.failure {
      Some(f) where f.task == o.task and f.interval == o.interval =>
        clearRecovery(if role < started then setRunningRole(given) else given)
      _ => if role < started then setRunningRole(given) else given
    }
    t where t == taskStart => clearRecovery(setRole(given, started))
    t where t == taskStop => clearRecovery(setRole(given, stopped))
    t where t == taskPromote => clearRecovery(setRole(given, promoted))
    t where t == taskDemote =>
      if given.onFail == "demote" then clearRecovery(setRole(given, unpromoted)) else setRole(given, unpromoted)
    t where t == taskMigrateFrom => clearRecovery(setRole(given, started))
    _ => given with { work: unpackMigration(given.work, given.r, given.h, o) }
  }
}

/// Cancels the recovery from an earlier failure after a success. The on-fail values stop, ban, standby and fence remain in force.
fn clearRecovery(given: HistoryReplay): HistoryReplay {
  let onFail = given.onFail
  if onFail == "stop" or onFail == "ban" or onFail == "standby" or onFail == "fence" {
    return given
  }
  var work = given.work
  work.resources[given.r].nextRole := unknown
  return given with { work: work, onFail: "ignore" }
}

/// Marks the managed connection of the node as failed, after an operation could not reach its executor.
fn failConnection(given: HistoryReplay): HistoryReplay {
  var work = given.work
  if work.nodes[given.h].connection is Some(c) and work.resources[c].managed {
    work.resources[c].failed := true
    work.resources[c].stopIfFailed := true
  }
  return given with { work: work }
}

/// Applies a failed operation. With on-fail=ignore it counts as a success. A hard error bans the resource from the node, and a
/// fatal error bans it from all nodes.
fn applyFailure(given: HistoryReplay, o: OpHistoryEntry, status: int, code: int): HistoryReplay {
  if status == statusNotConnected {
    return applyFailure(failConnection(given), o, statusError, code)
  }
  let onFail = onFailOf(given.work, given.r, o.task, o.interval)
  // A failed stop inside a container counts as done, because the container is restarted.
  let stopsWithContainer = onFail == "container" and o.task == taskStop
  if (onFail == "ignore" or stopsWithContainer) and status != statusNotInstalled {
    var replay = applySuccess(given, o, o.expected)
    replay.work.resources[given.r].ignoresFailures := true
    if stopsWithContainer and severity(replay.onFail) <= severity("restart") {
      replay.onFail := onFail
    }
    return replay
  }
  var replay = recordFailure(given, o, code, onFail)
  let banned = banTarget(replay.work, given.r)
  if status == statusNotInstalled and onFail == "ignore" { replay.onFail := "ban" }
  if status == statusHardError or status == statusNotInstalled {
    addScore(replay.work, banned, Some(given.h), -infinity, "it cannot work there")
  }
  if status == statusFatalError {
    addScore(replay.work, banned, None, -infinity, "it is configured wrongly")
  }
  return replay
}

/// Records a failure and its on-fail value, and sets the current and next role accordingly. A failed stop bans the resource from the
/// node.
fn recordFailure(given: HistoryReplay, o: OpHistoryEntry, code: int, onFail: text): HistoryReplay {
  var replay = given with {
    failure: Some(o),
    onFail: if severity(given.onFail) < severity(onFail) then onFail else given.onFail
  }
  let r = given.r
  match o.task {
    t where t == taskStop => addScore(replay.work, r, Some(given.h), -infinity, "a stop failed there")
    t where t == taskMigrateTo => unpackFailedMigration(replay.work, r, given.h, o)
    t where t == taskMigrateFrom => unpackFailedMigration(replay.work, r, given.h, o)
    t where t == taskPromote => replay := setRole(replay, promoted)
    t where t == taskDemote => {
      replay := setRole(
        replay,
        if onFail == "block" then promoted else if code == exitNotRunning then stopped else unpromoted
      )
      if onFail == "block" { replay.work.resources[r].nextRole := stopped }
    }
    _ => ignore "the task implies no particular role"
  }
  if isProbe(o) and code == exitNotInstalled {
    replay := setRole(replay, stopped)
  } else if replay.work.resources[r].role < started {
    replay := setRunningRole(replay)
  }
  let waitsToReconnect = onFail == "reset" and replay.work.resources[r].reconnectInterval > 0
  let after = if waitsToReconnect then stopped else roleAfter(o.task, onFail)
  if after != started and replay.work.resources[r].nextRole < after {
    replay.work.resources[r].nextRole := after
  }
  if after == stopped {
    replay.work := banEverywhere(replay.work, banTarget(replay.work, r), "it failed, and on-fail says to stop")
  }
  return replay
}
