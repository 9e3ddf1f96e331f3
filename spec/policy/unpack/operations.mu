/// Interprets one entry of operation history: the role that it implies, and the recovery that a failure requires. This implements
/// Pacemaker's handling of OCF exit codes (soft, hard and fatal errors), on-fail and failure-timeout.

use policy/actions/actions: act, plain
use policy/cib: Outcome
use policy/unpack/failures: failuresOn, remedyOf, roleAfter, severity, timeoutOf, unexpired
use policy/unpack/migrations: hostNamed, leftOver, migrated
use policy/assign/node-scores: forbid, prefer
use policy/unpack/remotes: mayFence
use policy/scores: infinity
use policy/state: Work, promoted, started, stopped, topOf, unknown, unpromoted

/// The state while the history of resource `r` on node `h` is replayed. `onFail` is the most severe outstanding on-fail (see
/// unpack/failures.mu), and `failure` is the last failed operation.
type Reading = { work: Work, r: int, h: int, remedy: text, failure: Outcome? }

/// Execution statuses (op-status). The code also uses 1 (cancelled), 3 (not supported), 4 (error), 10 (no fence device) and 11
/// (no secrets).
const pending: int = -1
const done: int = 0
const hard: int = 5
const fatal: int = 6
const absent: int = 7
const unconnected: int = 8

/// OCF exit codes. The code also uses 2 (invalid parameter), 3 (unimplemented), 4 (insufficient privileges) and 6 (not
/// configured).
const ok: int = 0
const notInstalled: int = 5
const notRunning: int = 7
const runsPromoted: int = 8
const failedPromoted: int = 9

fn isProbe(o: Outcome): bool = o.task == "monitor" and o.interval == 0

/// Whether an entry is a masked probe failure: the agent is not installed or a parameter is invalid, so the resource counts as
/// stopped. Failures in bundles are never masked.
fn masked(given: Reading, o: Outcome): bool =
  given.work.resources[given.r].bundle == None
    and isProbe(o)
    and (o.code == notInstalled or o.code == 2 or o.status == absent)

/// Maps the degraded exit codes, 190 and 191, to the corresponding successes.
fn effective(code: int): int = if code == 190 then ok else if code == 191 then runsPromoted else code

/// Applies one history entry. Cancelled operations are skipped, and so are most expired failures.
fn read(given: Reading, o: Outcome): Reading {
  if o.status < pending or o.status == 1 or not matters(o.task) { return given }
  let expiry = ageOf(given, o)
  let expired = expiry.over and not (isProbe(o) and isSuccess(effective(o.code)))
  let remapped = meaning(if expiry.clears then withoutFailures(given) else given, o, expired)
  if expired and masked(given, o) and o.code != o.expected {
    return
      if remapped.reading.work.resources[given.r].role <= stopped then withRole(remapped.reading, unknown)
      else remapped.reading
  }
  let nodeIsUp = given.work.hosts[given.h].online and not given.work.hosts[given.h].unclean
  if expired and remapped.code != o.expected and (o.interval == 0 or nodeIsUp) {
    return remapped.reading
  }
  if masked(given, o) { return withMasked(remapped.reading, o) }
  return match remapped.status {
    -1 => begun(remapped.reading, o)
    0 => succeeded(remapped.reading, o, remapped.code)
    _ => failed(remapped.reading, o, remapped.status, remapped.code)
  }
}

/// Whether a task can affect the state of a resource.
fn matters(task: text): bool =
  task == "monitor"
    or task == "start"
    or task == "stop"
    or task == "promote"
    or task == "demote"
    or task == "migrate_to"
    or task == "migrate_from"

fn isSuccess(code: int): bool = code == ok or code == notRunning or code == runsPromoted

/// `expired`: the entry has expired. `clears`: the resource's fail count on the node is to be cleared.
type Age = { over: bool, clears: bool }

/// Applies failure-timeout to an entry. It expires only once the whole fail count has. With fencing and a reconnect_interval, a
/// connection's recurring monitor does not expire until its node has been fenced.
fn ageOf(given: Reading, o: Outcome): Age {
  if o.status == absent { return Age(over: false, clears: false) }
  let timeout = timeoutOf(given.work, given.r)
  let resource = given.work.resources[given.r]
  let awaitsFencing =
    resource.pause > 0
      and given.work.options.fencing
      and o.interval > 0
      and match resource.connects {
        Some(h) => not given.work.hosts[h].fenced
        None => false
      }
  let old = not awaitsFencing and timeout > 0 and o.changed != None and given.work.cib.now >= (o.changed ?? 0) + timeout
  let failCount = failuresOn(given.work, given.r, given.h).count
  let unexpiredCount = unexpired(given.work, given.r, given.h, timeout).count
  let over = old and (failCount == 0 or unexpiredCount == 0)
  return Age(over: over, clears: if over then failCount > 0 or o.latest and resource.pause > 0 else isStale(given, o))
}

/// Whether the last failure is a start or monitor whose parameters have since changed.
fn isStale(given: Reading, o: Outcome): bool =
  o.latest and (o.task == "start" or o.task == "monitor") and o.parameters != Same and o.parameters != Unrecorded

fn withoutFailures(given: Reading): Reading =
  given with { work: act(given.work, given.r, plain(ClearFailures), Some(given.h), false).work }

fn withRole(given: Reading, role: int): Reading {
  var work = given.work
  work.resources[given.r].role := role
  return given with { work: work }
}

/// The resource to ban after a failure: the whole clone for an anonymous instance, and otherwise `r` itself.
fn isAnonymousTop(work: Work, r: int): int = if work.resources[r].unique then r else topOf(work, r)

/// Sets the role to Unpromoted in a promotable clone, and otherwise to Started.
fn running(given: Reading): Reading =
  withRole(given, if given.work.resources[topOf(given.work, given.r)].promotable then unpromoted else started)

/// An entry's status and exit code after remapping.
type Meaning = { reading: Reading, status: int, code: int }

/// Remaps the status of an entry by its exit code, to success or a soft, hard or fatal error. Some codes also set the role.
fn meaning(given: Reading, o: Outcome, expired: bool): Meaning {
  if masked(given, o) { return Meaning(reading: given, status: done, code: notRunning) }
  let code = effective(o.code)
  if o.status == 10 or o.status == 11 { return Meaning(reading: given, status: hard, code: code) }
  if o.status != done and o.status != 4 {
    return Meaning(reading: given, status: o.status, code: code)
  }
  let usual = if o.expected >= 0 and code == o.expected then done else 4
  let managed = given.work.resources[given.r].managed
  if code == ok {
    return Meaning(reading: given, status: if isProbe(o) then done else usual, code: code)
  }
  if code == notRunning and (isProbe(o) or o.expected == code or not managed) {
    return Meaning(reading: atRest(given), status: done, code: code)
  }
  if code == runsPromoted {
    let seen = if expired and code != o.expected then given else withRole(given, promoted)
    return Meaning(reading: seen, status: if isProbe(o) then done else usual, code: code)
  }
  if code == failedPromoted {
    return Meaning(reading: if expired then given else withRole(given, promoted), status: 4, code: code)
  }
  if code == 6 { return Meaning(reading: given, status: fatal, code: code) }
  if code == 3 and o.interval > 0 { return Meaning(reading: given, status: 3, code: code) }
  if code == 2 or code == 3 or code == 4 or code == notInstalled {
    return Meaning(reading: if expired then given else held(given, o), status: hard, code: code)
  }
  return Meaning(reading: given, status: 4, code: code)
}

/// Records that the resource is cleanly stopped, which cancels any outstanding recovery.
fn atRest(given: Reading): Reading {
  var work = given.work
  work.resources[given.r].role := stopped
  work.resources[given.r].next := unknown
  return given with { work: work, remedy: "ignore" }
}

/// Blocks a resource whose stop failed with a hard error, if its node cannot be fenced.
fn held(given: Reading, o: Outcome): Reading {
  if o.task != "stop" or mayFence(given.work, given.h) { return given }
  var work = given.work
  work.resources[given.r].managed := false
  work.resources[given.r].blocked := true
  return given with { work: work }
}

/// Applies a masked probe failure: the resource counts as stopped, and is banned from the node.
fn withMasked(given: Reading, o: Outcome): Reading {
  let seen = succeeded(given, o, o.expected)
  return seen with {
    work: prefer(seen.work, isAnonymousTop(seen.work, seen.r), Some(seen.h), -infinity, "a probe could not run")
  }
}

/// Applies a pending operation, unless a failure of the same operation is at least as recent.
fn begun(given: Reading, o: Outcome): Reading {
  let newer = match given.failure {
    Some(f) => f.task == o.task and f.interval == o.interval and f.changed ?? 0 >= o.changed ?? 0
    None => false
  }
  if newer { return given }
  var replay = given
  if o.task == "start" {
    replay := running(replay)
    replay.work.resources[given.r].starting := true
  }
  if o.task == "promote" { replay := withRole(replay, promoted) }
  match hostNamed(given.work, o.target) {
    // The source is unclean, so the migration's result will never be known: stop the resource on the target.
    Some(t) where o.task == "migrate_to" and given.work.hosts[given.h].unclean => replay.work :=
      act(replay.work, given.r, plain(Stop), Some(t), false).work
    _ => ignore "the result of the operation will be reported"
  }
  if replay.work.resources[given.r].pendingAt == None and not isProbe(o) {
    replay.work.resources[given.r].pendingAt := Some(given.h)
  }
  return replay
}

/// Applies a successful operation.
fn succeeded(given: Reading, o: Outcome, code: int): Reading {
  if code == notInstalled or masked(given, o) { return withRole(given, stopped) }
  if code == notRunning { return forgiven(given) }
  let role = given.work.resources[given.r].role
  return match o.task {
    "monitor" => match given.failure {
      Some(f) where f.task == o.task and f.interval == o.interval =>
        forgiven(if role < started then running(given) else given)
      _ => if role < started then running(given) else given
    }
    "start" => forgiven(withRole(given, started))
    "stop" => forgiven(withRole(given, stopped))
    "promote" => forgiven(withRole(given, promoted))
    "demote" => if given.remedy == "demote" then forgiven(withRole(given, unpromoted)) else withRole(given, unpromoted)
    "migrate_from" => forgiven(withRole(given, started))
    _ => given with { work: migrated(given.work, given.r, given.h, o) }
  }
}

/// Cancels the recovery from an earlier failure after a success. The on-fail values stop, ban, standby and fence remain in force.
fn forgiven(given: Reading): Reading {
  let onFail = given.remedy
  if onFail == "stop" or onFail == "ban" or onFail == "standby" or onFail == "fence" {
    return given
  }
  var work = given.work
  work.resources[given.r].next := unknown
  return given with { work: work, remedy: "ignore" }
}

/// Marks the managed connection of the node as failed, after an operation could not reach its executor.
fn withoutConnection(given: Reading): Reading {
  var work = given.work
  if work.hosts[given.h].connection is Some(c) and work.resources[c].managed {
    work.resources[c].failed := true
    work.resources[c].stops := true
  }
  return given with { work: work }
}

/// Applies a failed operation. With on-fail=ignore it counts as a success. A hard error bans the resource from the node, and a
/// fatal error bans it from all nodes.
fn failed(given: Reading, o: Outcome, status: int, code: int): Reading {
  if status == unconnected { return failed(withoutConnection(given), o, 4, code) }
  let onFail = remedyOf(given.work, given.r, o.task, o.interval)
  // A failed stop inside a container counts as done, because the container is restarted.
  let stopsWithContainer = onFail == "container" and o.task == "stop"
  if (onFail == "ignore" or stopsWithContainer) and status != absent {
    var replay = succeeded(given, o, o.expected)
    replay.work.resources[given.r].ignoresFailures := true
    if stopsWithContainer and severity(replay.remedy) <= severity("restart") {
      replay.remedy := onFail
    }
    return replay
  }
  var replay = withFailure(given, o, code, onFail)
  let banned = isAnonymousTop(replay.work, given.r)
  if status == absent and onFail == "ignore" { replay.remedy := "ban" }
  if status == hard or status == absent {
    prefer(replay.work, banned, Some(given.h), -infinity, "it cannot work there")
  }
  if status == fatal { prefer(replay.work, banned, None, -infinity, "it is configured wrongly") }
  return replay
}

/// Records a failure and its on-fail value, and sets the current and next role accordingly. A failed stop bans the resource from the
/// node.
fn withFailure(given: Reading, o: Outcome, code: int, onFail: text): Reading {
  var replay = given with {
    failure: Some(o),
    remedy: if severity(given.remedy) < severity(onFail) then onFail else given.remedy
  }
  let r = given.r
  match o.task {
    "stop" => prefer(replay.work, r, Some(given.h), -infinity, "a stop failed there")
    "migrate_to" => leftOver(replay.work, r, given.h, o)
    "migrate_from" => leftOver(replay.work, r, given.h, o)
    "promote" => replay := withRole(replay, promoted)
    "demote" => {
      replay := withRole(
        replay,
        if onFail == "block" then promoted else if code == notRunning then stopped else unpromoted
      )
      if onFail == "block" { replay.work.resources[r].next := stopped }
    }
    _ => ignore "the task implies no particular role"
  }
  if isProbe(o) and code == notInstalled {
    replay := withRole(replay, stopped)
  } else if replay.work.resources[r].role < started {
    replay := running(replay)
  }
  let pauses = onFail == "reset" and replay.work.resources[r].pause > 0
  let after = if pauses then stopped else roleAfter(o.task, onFail)
  if after != started and replay.work.resources[r].next < after {
    replay.work.resources[r].next := after
  }
  if after == stopped {
    replay.work := forbid(replay.work, isAnonymousTop(replay.work, r), "it failed, and on-fail says to stop")
  }
  return replay
}
