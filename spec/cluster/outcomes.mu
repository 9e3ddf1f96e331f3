/// A node's operation history and fail counts, in the form of Pacemaker's status section, and the functions that update them.
///
/// The `History` of a resource on a node holds, oldest first:
///
/// - its last action: the latest completed probe, start, stop, promotion, demotion or half of a migration;
/// - its last failure, which is a copy of the failed operation with `isLastFailure` set;
/// - the latest result of each recurring monitor, for exactly as long as the executor repeats that monitor;
/// - the operations in flight, as pending entries.
///
/// It also names the agent that the resource was started with. The parameters of that start may be secret, so they stay with the
/// node's executor, and `changedSinceStart` holds the result of comparing them with the CIB (see `cluster/reload`). A failure, monitor
/// or pending entry has `parameters: Restarting` if the resource's definition has changed since that operation began. A failed start or
/// monitor has `Unrecorded` until its own parameters have been compared, since the change may have been taken back.

use policy/cib: Cib, FailCountEntry, History, NodeEntry, OpHistoryEntry, ParameterChange
use policy/ocf: exitError, exitInvalidParameter, exitNotConfigured, exitNotRunning, exitOk, exitUnknown,
  statusCancelled, statusDone, statusPending, statusUnknown, taskCompare, taskDemote, taskExpect, taskMigrateFrom,
  taskMonitor, taskNotify, taskReloadAgent, taskStart, taskStop
use policy/scores: infinity, plus
use policy/state: ActionKey
use policy/values: NameValueSet, Value
use cluster/agent-order: interruptsMonitors
export use cluster/history-entries: isAction, isActionEntry, isFailure, isMonitorEntry, isSeenRunning, lastAction,
  mayRun, mayStillBePromoted, runs, showsFailure

/// A resource operation. Three tasks call no agent: `compare` compares parameters, `asyncmon` is a failure that an operator reports, and
/// `expect` prepares the target of a migration (see `cluster/migration`).
/// `number` is the instance of a unique clone, `task` is the agent's action, and `interval` and `timeout` are in
/// milliseconds. `expected` is the expected exit code. `notifies` distinguishes one notification from another.
type Job = {
  name: text,
  number: int?,
  class: text,
  provider: text,
  type: text,
  task: text,
  interval: int,
  timeout: int,
  expected: int,
  notifies: ActionKey?
}

/// A resource, or one instance of a unique clone.
type Instance = { name: text, number: int? }

/// The result of an operation: its execution status, exit code and time in seconds. `reason` is the agent's exit reason after a
/// failure.
type AgentResult as "Ending" = { status: int, code: int, at: int, reason: text = "" }

/// One node's section of the status: transient attributes, fail counts, and resource histories sorted by name. It is held only in
/// memory.
type NodeHistory as "Own" = { transient: list<NameValueSet>, failures: list<FailCountEntry>, histories: list<History> }
const emptyHistory: NodeHistory = NodeHistory(transient: [], failures: [], histories: [])

fn nodeHistoryOf(node: NodeEntry): NodeHistory =
  NodeHistory(
    transient: node.transient,
    failures: node.failures,
    histories: match node.nodeState {
      Some(p) => p.histories
      None => []
    }
  )

fn sameResource(one: Job, other: Job): bool = one.name == other.name and one.number == other.number

fn isProbe(job: Job): bool = job.task == taskMonitor and job.interval == 0

/// Whether the CIB has the job's resource, with the same agent.
fn isConfigured(job: Job, cib: Cib): bool =
  exists r in cib.resources:
    r.name == job.name and r.class == job.class and r.provider == job.provider and r.type == job.type

/// Whether a result is a failure. A probe does not fail by finding the resource running, promoted or stopped, and a degraded result
/// counts as its healthy form.
fn failed(job: Job, ending: AgentResult): bool =
  isFailure(job.task, job.interval, job.expected, ending.status, ending.code)

/// The exit codes of `compare`.
const comparisons: list<ParameterChange> = [Same, Restarting, Reloadable]

/// The comparison with the parameters of the last failure, rather than with those of the start. Its expected exit code marks it.
fn failureComparisonFor(h: History): Job = jobFor(h, taskCompare, 0) with { expected: exitError }
fn comparesFailure(job: Job): bool = job.task == taskCompare and job.expected == exitError
fn awaitsComparison(o: OpHistoryEntry): bool = o.isLastFailure and o.parameters == Unrecorded

/// A probe that tries the configured parameters, and those of the start only if the former do not find the resource. Its expected exit
/// code marks it.
fn adoptingProbeFor(h: History, timeout: int): Job = jobFor(h, taskMonitor, timeout) with { expected: exitOk }
fn isAdoptingProbe(job: Job): bool = isProbe(job) and job.expected == exitOk

fn outcome(job: Job, status: int, code: int, at: int, latest: bool): OpHistoryEntry =
  OpHistoryEntry(
    task: job.task,
    interval: job.interval,
    status: status,
    code: code,
    expected: if isProbe(job) then exitNotRunning else job.expected,
    call: 0,
    changed: Some(at),
    isLastFailure: latest,
    source: None,
    target: None,
    parameters: Same
  )

/// Whether an entry is the pending one of this operation, or the latest result of this monitor.
fn tracks(o: OpHistoryEntry, job: Job): bool =
  o.task == job.task and o.interval == job.interval and (o.status == statusPending or isMonitorEntry(o))

/// Sorts histories that were read from a file.
fn sorted(own: NodeHistory): NodeHistory = own with { histories: [h for h in own.histories by h.name] }

/// The index after the last history whose name is at most `name`, by binary search.
fn upperBoundOf(histories: list<History>, name: text): int {
  var low = 0
  var high = size(histories)
  while low < high limit 64 {
    let middle = (low + high) div 2
    if histories[middle].name <= name { low := middle + 1 } else { high := middle }
  }
  return low
}

/// The index of the job's history, or -1. `behind` is the result of `upperBoundOf` for its name.
fn historyIndexOf(histories: list<History>, job: Job, behind: int): int {
  var at = behind - 1
  while at >= 0 and histories[at].name == job.name limit behind {
    if histories[at].number == job.number { return at }
    at := at - 1
  }
  return -1
}

/// The job's history, which is empty if there is none.
fn historyOf(own: NodeHistory, job: Job): History {
  let at = historyIndexOf(own.histories, job, upperBoundOf(own.histories, job.name))
  return
    if at < 0
      then History(
        name: job.name,
        number: job.number,
        class: job.class,
        provider: job.provider,
        type: job.type,
        entries: []
      )
    else own.histories[at]
}
fn outcomesOf(own: NodeHistory, job: Job): list<OpHistoryEntry> = historyOf(own, job).entries

/// Replaces the job's history. Among the instances of a resource, the most recently written comes last.
fn withHistory(own: NodeHistory, job: Job, now: History): NodeHistory {
  var histories = own.histories
  let behind = upperBoundOf(histories, job.name)
  let at = historyIndexOf(histories, job, behind)
  if at < 0 {
    return own with { histories: append(take(histories, behind), now) + drop(histories, behind) }
  }
  for i in [at + 1 .. behind - 1] { histories[i - 1] := histories[i] }
  histories[behind - 1] := now
  return own with { histories: histories }
}
fn withOutcomes(own: NodeHistory, job: Job, outcomes: list<OpHistoryEntry>): NodeHistory =
  withHistory(own, job, historyOf(own, job) with { entries: outcomes })

/// From now on the history is about the agent and parameters of this job.
fn asDefinedBy(history: History, job: Job): History =
  history with { class: job.class, provider: job.provider, type: job.type, changedSinceStart: None }

// ---------------------------------------------------------------- recording operations

/// Each action cancels the recurring monitors of its resource, in the history and in the executor alike.
fn cancelsMonitors(job: Job): bool = job.interval == 0 and isAction(job.task)

/// Whether an operation appears in the history at all.
fn isRecorded(job: Job): bool = job.task not in { taskNotify, taskExpect }

/// Records an operation as pending.
fn withPendingOperation(own: NodeHistory, job: Job): NodeHistory {
  if not isRecorded(job) { return own }
  var history = historyOf(own, job)
  if job.task in { taskStart, taskMigrateFrom } or not mayRun(history.entries) {
    history := asDefinedBy(history, job)
  }
  let kept = [
    o
    for o in history.entries
    where not tracks(o, job)
      and not (cancelsMonitors(job) and (isMonitorEntry(o) or isActionEntry(o) and o.status == statusPending))
  ]
  return withHistory(
    own,
    job,
    history with { entries: append(kept, outcome(job, statusPending, exitUnknown, 0, false)) }
  )
}

/// Removes the entry of an action that has never begun.
fn withoutPendingOperation(own: NodeHistory, job: Job): NodeHistory {
  let entries = outcomesOf(own, job)
  let kept = [o for o in entries where not tracks(o, job)]
  return if kept == entries then own else withOutcomes(own, job, kept)
}

/// Whether the result of a recurring monitor must be recorded: it differs from the one before. A monitor that keeps failing in the same
/// way therefore counts as one failure, and its recovery is reported.
fn mustRecord(own: NodeHistory, job: Job, ending: AgentResult): bool =
  exists o in outcomesOf(own, job):
    tracks(o, job) and o.status != statusCancelled and (o.status != ending.status or o.code != ending.code)
      or o.status == statusPending and interruptsMonitors(o.task) and isNewFailure(own, job, ending)

/// Whether a result is the first failure of this monitor since the last action. It counts even if the monitor has been cancelled for a stop
/// or demotion, because the monitor may have caused that action itself, by deleting a promotion score just before it exits.
fn isNewFailure(own: NodeHistory, job: Job, ending: AgentResult): bool {
  let all = outcomesOf(own, job)
  let since = drop(
    all,
    max([0] + [i for i in indices(all) where isActionEntry(all[i]) and all[i].status != statusPending])
  )
  return failed(job, ending) and no o in since: isOfMonitor(o, job) and showsFailure(o)
}

/// Records a result. `fatal` is `start-failure-is-fatal`: a failed start then sets the fail count to infinity, as a failed stop always
/// does.
fn withAgentResult(own: NodeHistory, job: Job, ending: AgentResult, fatal: bool): NodeHistory {
  var history = historyOf(own, job)
  let begun = first([o for o in history.entries where tracks(o, job)])
  let overtaken =
    begun == None
      and cancelsMonitors(job)
      and exists o in history.entries: isActionEntry(o) and o.status == statusPending
  // An urgent stop may be queued behind this action. It stays pending, and its result will count instead.
  if not isRecorded(job) or overtaken { return own }
  history.entries := [o for o in history.entries where not tracks(o, job)]
  let result = completing(begun, outcome(job, ending.status, ending.code, ending.at, false))
  if comparesFailure(job) {
    return if begun == None then own else withHistory(own, job, withFailureCompared(history, result))
  }
  if job.task in { taskCompare, taskReloadAgent } {
    return if begun == None then own else withHistory(own, job, withParametersSettled(history, result))
  }
  if isProbe(job) and provesNothing(history, result) {
    return own with { histories: [h for h in own.histories where h.name != job.name or h.number != job.number] }
  }
  if failed(job, ending) {
    history.entries := append(
      [o for o in history.entries where not o.isLastFailure],
      result with { isLastFailure: true }
    )
    history.cleanedUp := false
  }
  if cancelsMonitors(job) {
    recordAction(history, job, result)
  } else if begun is Some(before) and job.interval > 0 {
    // The monitor may have been cancelled while its result was being multicast. Its entry is then missing, or says so.
    history.entries := append(history.entries, if before.status == statusCancelled then before else result)
  }
  if history.entries == [] { return own }
  let now = withHistory(own, job, history)
  return
    if failed(job, ending)
      then withFailureCounted(now, job, ending, job.task == taskStop or job.task == taskStart and fatal)
    else now
}

/// Makes a result the last action. An active resource keeps its agent and parameters until it has stopped.
fn recordAction(inout history: History, job: Job, result: OpHistoryEntry) {
  let forgetsFailure = job.task == taskDemote and hasRecovered(history.entries)
  let others = [
    o
    for o in history.entries
    where not isActionEntry(o)
      and (o.status == statusPending or not isMonitorEntry(o))
      and not (o.isLastFailure and forgetsFailure)
  ]
  history.entries := append(others, result with { parameters: Same })
  history.cleanedUp := false
  if not mayRun(history.entries) { history := asDefinedBy(history, job) }
  // Only a comparison shows which parameters have found the resource.
  if isAdoptingProbe(job) and history.changedSinceStart != None {
    history.changedSinceStart := Some(Unrecorded)
  }
}

/// Whether an action has succeeded since the last failure. A demotion replaces that action, but the scheduler does not take it for a
/// recovery. The record of the failure must therefore go with the action, or the instance would be restarted. The fail count stays.
fn hasRecovered(
  entries: list<OpHistoryEntry>
): bool = match last([o for o in entries where o.isLastFailure or isActionEntry(o) and o.status != statusPending]) {
  Some(o) => not showsFailure(o)
  None => false
}

/// A result, with the facts that were recorded when its operation began. A migration has no time: with times, the scheduler would order
/// its two halves by the clocks of two nodes. Without them, it assumes that the resource is active on both until the source has stopped it.
fn completing(begun: OpHistoryEntry?, result: OpHistoryEntry): OpHistoryEntry = match begun {
  None => result
  Some(o) =>
    result with {
      parameters: o.parameters,
      source: o.source,
      target: o.target,
      changed: if o.target == None then result.changed else None
    }
}

/// Whether a probe with old parameters has found nothing, or has rejected them after a cleanup. That proves nothing about the new
/// parameters, so the history is dropped, and the scheduler probes again.
fn provesNothing(history: History, result: OpHistoryEntry): bool =
  history.changedSinceStart != None
    and (
      not mayRun([result])
        or history.cleanedUp
          and result.status == statusDone
          and result.code in { exitInvalidParameter, exitNotConfigured }
    )

/// Applies the result of a comparison or a reload, unless the definition has changed again meanwhile. A failed reload needs a restart.
fn withParametersSettled(inout history: History, result: OpHistoryEntry) {
  if result.parameters != Same or history.changedSinceStart == None { return }
  let change =
    if result.task == taskCompare and result.code in indices(comparisons) then comparisons[result.code]
    else if showsFailure(result) then Restarting
    else Same
  history.changedSinceStart := if change == Same then None else Some(change)
}

/// Applies the comparison of the last failure, unless the definition has changed again meanwhile.
fn withFailureCompared(history: History, result: OpHistoryEntry): History {
  if result.parameters != Same { return history }
  let change: ParameterChange = if result.status == statusDone and result.code == exitOk then Same else Restarting
  return history with {
    entries: [if awaitsComparison(o) then o with { parameters: change } else o for o in history.entries]
  }
}

/// Updates the fail count, which is kept per operation. A failed probe does not increase it, but its exit reason is recorded.
fn withFailureCounted(own: NodeHistory, job: Job, ending: AgentResult, fatal: bool): NodeHistory {
  let before = sum([f.count for f in own.failures where isOf(f, job)])
  let now = FailCountEntry(
    name: job.name,
    number: job.number,
    count: if isProbe(job) then 0 else if fatal then infinity else plus(before, 1),
    last: if isProbe(job) then None else Some(ending.at),
    task: job.task,
    interval: job.interval,
    reason: ending.reason
  )
  if now.count == 0 and now.reason == "" { return own }
  let others = [f for f in own.failures where not isOf(f, job)]
  return own with { failures: [f for f in append(others, now) by f.name] }
}
fn isOf(f: FailCountEntry, job: Job): bool =
  f.name == job.name and f.number == job.number and f.task == job.task and f.interval == job.interval

/// Clears a resource's fail counts and its record of the last failure.
fn withFailuresCleared(own: NodeHistory, name: text): NodeHistory =
  own with {
    failures: [f for f in own.failures where f.name != name],
    histories: [if h.name == name then withoutFailures(h) else h for h in own.histories]
  }
/// An existing count keeps the time and the reason of its last failure.
fn withFailCountSet(own: NodeHistory, entry: FailCountEntry): NodeHistory {
  let same = [f for f in own.failures where f with { count: entry.count, last: None, reason: "" } == entry]
  let now = if entry.count == 0 then [] else [(first(same) ?? entry) with { count: entry.count }]
  return own with { failures: [f for f in own.failures where f not in toSet(same)] + now }
}
/// A failed monitor keeps running, so its entry stays, without a result. Its next result is then reported, whatever it is.
fn withoutFailures(h: History): History =
  h with {
    entries: [
      if isMonitorEntry(o) and showsFailure(o) then o with { status: statusUnknown, code: exitUnknown, changed: None }
      else o
      for o in h.entries
      where not o.isLastFailure
    ]
  }

/// Records that the definitions of these resources have changed. Those that may be active have to be compared again.
fn withOutdatedParameters(own: NodeHistory, names: set<text>): NodeHistory =
  own with {
    histories: [
      if h.name not in names then h
      else h with {
        changedSinceStart: if mayRun(h.entries) then Some(Unrecorded) else None,
        entries: [
          if isActionEntry(o) and o.status != statusPending then o
          else if o.isLastFailure and o.task in { taskStart, taskMonitor } then o with { parameters: Unrecorded }
          else o with { parameters: Restarting }
          for o in h.entries
        ]
      }
      for h in own.histories
    ]
  }

/// Deletes a resource's history and fail counts, so that the scheduler probes it again.
fn withoutHistory(own: NodeHistory, name: text): NodeHistory =
  own with {
    failures: [f for f in own.failures where f.name != name],
    histories: [h for h in own.histories where h.name != name]
  }

fn hasConfiguredAgent(h: History, cib: Cib): bool =
  exists r in cib.resources: r.name == h.name and r.class == h.class and r.provider == h.provider and r.type == h.type

/// Whether the resource may be active with an agent or parameters that the CIB no longer has.
fn isObsolete(h: History, cib: Cib): bool =
  mayRun(h.entries) and (h.changedSinceStart != None or not hasConfiguredAgent(h, cib))

/// Whether a reload would bring the resource up to date.
fn awaitsReload(h: History, cib: Cib): bool =
  mayRun(h.entries) and h.changedSinceStart == Some(Reloadable) and hasConfiguredAgent(h, cib)
fn withReloadDue(own: NodeHistory, job: Job): NodeHistory =
  withHistory(own, job, historyOf(own, job) with { changedSinceStart: Some(Reloadable) })

/// Records that a recurring monitor is cancelled. If it has recovered from the last failure, that record goes too, since it would
/// otherwise count again. A failure that stays is followed by a cancelled entry, which tells the scheduler that the monitor has ended.
fn withoutMonitor(own: NodeHistory, job: Job): NodeHistory {
  let all = outcomesOf(own, job)
  let current = [
    o
    for o in drop(all, max([0] + [i for i in indices(all) where isActionEntry(all[i])]))
    where isOfMonitor(o, job)
  ]
  let recovered =
    size(current) > 1 and current[0].isLastFailure and current[1].status == statusDone and not showsFailure(current[1])
  let kept = [o for o in all where not isOfMonitor(o, job) or o.isLastFailure and not recovered]
  return withOutcomes(
    own,
    job,
    if exists o in kept: isOfMonitor(o, job)
      then append(kept, outcome(job, statusCancelled, exitUnknown, 0, false) with { changed: None })
    else kept
  )
}
fn isOfMonitor(o: OpHistoryEntry, job: Job): bool = o.task == job.task and o.interval == job.interval

/// Sets a transient attribute, or removes it with `None`.
fn withTransientValue(own: NodeHistory, name: text, value: Value?): NodeHistory {
  let others = [b for b in own.transient where name not in keys(b.values)]
  return own with {
    transient: match value {
      Some(v) => append(others, NameValueSet(rule: Known(true), values: { name: v }))
      None => others
    }
  }
}

/// Records that the node has been unfenced. The mark lasts until the node is fenced or its daemon restarts.
fn withUnfencedMark(own: NodeHistory): NodeHistory = withTransientValue(own, "#node-unfenced", Some(valueOne))
const valueOne: Value = Value(
  text: "1",
  truth: Some(true),
  score: Some(1),
  ms: Some(1_000),
  number: Some(1),
  thousandths: Some(1_000)
)

// ---------------------------------------------------------------- reading a history

/// Whether an online node has a pending operation.
fn busy(node: NodeEntry): bool = match node.nodeState {
  Some(p) => p.online > 0 and exists h in p.histories: exists o in h.entries: o.status == statusPending
  None => false
}

/// An operation of the agent that a history names, outside any transition.
fn jobFor(h: History, task: text, timeout: int): Job =
  Job(
    name: h.name,
    number: h.number,
    class: h.class,
    provider: h.provider,
    type: h.type,
    task: task,
    interval: 0,
    timeout: timeout,
    expected: if task == taskMonitor then exitNotRunning else exitOk,
    notifies: None
  )
