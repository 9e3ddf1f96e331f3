/// A node's operation history and fail counts, in the form of Pacemaker's status section, and the functions that update them.
///
/// The numbers are Pacemaker's. Execution status -1 is pending, 0 done, and 7 not installed. Exit code 0 is success, 5 not installed,
/// 7 not running, 8 running promoted, and 190 and 191 are the degraded forms of 0 and 8. An `OpHistoryEntry` with `isLastFailure` set is
/// the record of the last failure, and one whose `parameters` are `Restarting` has outdated parameters.

use policy/cib: Cib, FailCountEntry, History, NodeEntry, OpHistoryEntry
use policy/scores: infinity, plus
use policy/state: ActionKey
use policy/values: NameValueSet, Value

/// A resource operation. `number` is the instance of a unique clone, `task` is the agent's action, and `interval` and `timeout` are in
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

fn isProbe(job: Job): bool = job.task == "monitor" and job.interval == 0

/// Whether the CIB has the job's resource, with the same agent.
fn isConfigured(job: Job, cib: Cib): bool =
  exists r in cib.resources:
    r.name == job.name and r.class == job.class and r.provider == job.provider and r.type == job.type

/// Whether a result is a failure. A probe does not fail by finding the resource running, promoted or stopped, and a degraded result
/// counts as its healthy form.
fn failed(job: Job, ending: AgentResult): bool {
  let code = if ending.code == 190 then 0 else if ending.code == 191 then 8 else ending.code
  let answered = isProbe(job) and (code == 0 or code == 7 or code == 8)
  return ending.status != 0 or code != job.expected and not answered
}

fn outcome(job: Job, status: int, code: int, at: int, latest: bool): OpHistoryEntry =
  OpHistoryEntry(
    task: job.task,
    interval: job.interval,
    status: status,
    code: code,
    expected: job.expected,
    call: 0,
    changed: Some(at),
    isLastFailure: latest,
    source: None,
    target: None,
    parameters: Same
  )

/// Whether a result of `job` replaces this entry. A history keeps the last non-recurring operation, the last result of each recurring
/// operation, and the last failure.
fn replaces(o: OpHistoryEntry, job: Job): bool =
  not o.isLastFailure and o.interval == job.interval and (job.interval == 0 or o.task == job.task)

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

/// Replaces the entries in the job's history. Among the instances of a resource, the most recently written comes last.
fn withOutcomes(own: NodeHistory, job: Job, outcomes: list<OpHistoryEntry>): NodeHistory {
  var histories = own.histories
  let behind = upperBoundOf(histories, job.name)
  let at = historyIndexOf(histories, job, behind)
  let mine = History(
    name: job.name,
    number: job.number,
    class: job.class,
    provider: job.provider,
    type: job.type,
    entries: outcomes
  )
  // A job names the agent that is configured now, but an active resource keeps its old agent until it is stopped.
  let running = at >= 0 and job.task != "start" and mayRun(outcomes) and mayRun(histories[at].entries)
  let now = if running then histories[at] with { entries: outcomes } else mine
  if at < 0 {
    return own with { histories: append(take(histories, behind), now) + drop(histories, behind) }
  }
  for i in [at + 1 .. behind - 1] { histories[i - 1] := histories[i] }
  histories[behind - 1] := now
  return own with { histories: histories }
}

fn outcomesOf(own: NodeHistory, job: Job): list<OpHistoryEntry> {
  let at = historyIndexOf(own.histories, job, upperBoundOf(own.histories, job.name))
  return if at < 0 then [] else own.histories[at].entries
}

/// Whether the result of a recurring operation must be recorded: it is the first result, or a failure. A monitor that keeps failing
/// until its resource is stopped counts as one failure.
fn mustRecord(own: NodeHistory, job: Job, ending: AgentResult): bool {
  let outcomes = outcomesOf(own, job)
  return match first([o for o in outcomes where replaces(o, job)]) {
    Some(before) => before.status == -1 or failed(job, ending)
    None => failed(job, ending) and no o in outcomes: o.isLastFailure
  }
}

/// Carries the mark of outdated parameters over to a new entry. An active resource keeps its old parameters until it is stopped.
fn withInheritedMark(own: NodeHistory, job: Job, now: OpHistoryEntry): OpHistoryEntry {
  let before = [o for o in outcomesOf(own, job) where replaces(o, job) and o.parameters == Restarting]
  if job.interval > 0
    or job.task == "stop" and now.code == 0
    or job.task == "start" and now.status == -1
    or not mayRun(before) {
    return now
  }
  return withOutdatedMark(now)
}

/// Marks an entry as having outdated parameters. The scheduler does not compare the parameters of a demotion, so a successful one is
/// recorded as a start, which leaves the same role.
fn withOutdatedMark(o: OpHistoryEntry): OpHistoryEntry =
  o with {
    parameters: Restarting,
    task: if o.task == "demote" and o.status == 0 and o.code == 0 then "start" else o.task
  }

fn cancelsMonitors(job: Job): bool = job.task in { "stop", "demote", "migrate_to" }

/// Records an operation as pending. Notifications are not recorded. A stop, demotion or `migrate_to` cancels the pending monitors.
fn withPendingOperation(own: NodeHistory, job: Job): NodeHistory =
  if job.task == "notify" then own
  else if job.task == "reload-agent"
    then withOutcomes(own, job, append(outcomesOf(own, job), outcome(job, -1, -1, 0, false)))
  else withOutcomes(
    own,
    job,
    append(
      [o for o in outcomesOf(own, job) where not replaces(o, job) and (not cancelsMonitors(job) or o.status != -1)],
      withInheritedMark(own, job, pendingEntry(own, job))
    )
  )

/// The entry of a pending operation. A stop that follows a failed demotion says so, by 8 (running promoted) in place of its expected code.
fn pendingEntry(own: NodeHistory, job: Job): OpHistoryEntry {
  let entry = outcome(job, -1, -1, 0, false)
  return if job.task == "stop" and mayStillBePromoted(outcomesOf(own, job)) then entry with { expected: 8 } else entry
}

/// Whether the last demotion has failed, and no stop has ended since.
fn mayStillBePromoted(outcomes: list<OpHistoryEntry>): bool =
  exists o in outcomes:
    not o.isLastFailure
      and if o.status == -1 then o.task == "stop" and o.expected == 8
      else o.task == "demote" and (o.status != 0 or o.code != 0)

/// Records a result. `fatal` is `start-failure-is-fatal`: a failed start then sets the fail count to infinity, as a failed stop always
/// does.
fn withAgentResult(own: NodeHistory, job: Job, ending: AgentResult, fatal: bool): NodeHistory {
  if job.task == "notify" { return own }
  if job.task == "reload-agent" { return withReloadResult(own, job, ending) }
  // A later action is queued behind this one, and may have cancelled it. That action stays pending.
  let queued = [o for o in outcomesOf(own, job) where replaces(o, job) and o.status == -1 and o.task != job.task]
  if queued != [] { return own }
  let result = withInheritedMark(own, job, outcome(job, ending.status, ending.code, ending.at, false))
  let now = withRoute(result, outcomesOf(own, job))
  // Being stopped under the old parameters proves nothing about the new ones. Dropping the history causes another probe.
  if isProbe(job) and now.parameters == Restarting and not mayRun([now]) {
    return own with { histories: [h for h in own.histories where h.name != job.name or h.number != job.number] }
  }
  let others = [o for o in outcomesOf(own, job) where not replaces(o, job)]
  if not failed(job, ending) {
    // A stop removes the entries of recurring monitors.
    return withOutcomes(
      own,
      job,
      append([o for o in others where job.task != "stop" or o.interval == 0 or o.isLastFailure], now)
    )
  }
  let past = [o for o in others where not o.isLastFailure]
  let failure = result with { isLastFailure: true }
  let seen = withOutcomes(own, job, if job.interval == 0 then past + [failure, now] else append(past, failure))
  return withFailureCounted(seen, job, ending, job.task == "stop" or job.task == "start" and fatal)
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

/// Records the result of a reload. The role is unchanged, so the last action stays in the history. Its parameters count as current if
/// the reload succeeded and they have not changed again since it began.
fn withReloadResult(own: NodeHistory, job: Job, ending: AgentResult): NodeHistory {
  let all = outcomesOf(own, job)
  let current = not failed(job, ending) and exists o in all: o.task == job.task and o.parameters == Same
  return withOutcomes(
    own,
    job,
    [
      if current and o.interval == 0 and not o.isLastFailure then o with { parameters: Same } else o
      for o in all
      where o.task != job.task
    ]
  )
}

/// Copies a migration's source and target from the pending entry, and drops the time. With times, the scheduler would order the two
/// halves by the clocks of two nodes. Without them, it assumes that the resource is active on both until the source has stopped it.
fn withRoute(
  now: OpHistoryEntry,
  outcomes: list<OpHistoryEntry>
): OpHistoryEntry = match first(
  [o for o in outcomes where o.status == -1 and o.task == now.task and o.target != None]
) {
  Some(pending) => now with { source: pending.source, target: pending.target, changed: None }
  None => now
}

/// Clears a resource's fail counts and its record of the last failure.
fn withFailuresCleared(own: NodeHistory, name: text): NodeHistory =
  own with {
    failures: [f for f in own.failures where f.name != name],
    histories: [
      if h.name == name then h with { entries: [o for o in h.entries where not o.isLastFailure] } else h
      for h in own.histories
    ]
  }

/// Marks the histories of these resources as having outdated parameters.
fn withOutdatedParameters(own: NodeHistory, names: set<text>): NodeHistory =
  own with {
    histories: [
      if h.name in names then h with { entries: [withOutdatedMark(o) for o in h.entries] } else h
      for h in own.histories
    ]
  }

/// Deletes a resource's history and fail counts, so that the scheduler probes it again.
fn withoutHistory(own: NodeHistory, name: text): NodeHistory =
  own with {
    failures: [f for f in own.failures where f.name != name],
    histories: [h for h in own.histories where h.name != name]
  }

/// Applies a cleanup: deletes the histories and fail counts of these resources, except for the `keptByCleanup` histories.
fn afterCleanup(own: NodeHistory, names: set<text>, pinned: set<text>, cib: Cib): NodeHistory =
  withHistoriesErased(own, names, keptByCleanup(own, names, pinned, cib))
/// The instances whose history survives a cleanup: those that may be active with an agent or parameters that the CIB no longer has,
/// since no probe would find them, and those that are running and `pinned`, which means under a ticket's `loss-policy=fence`.
fn keptByCleanup(own: NodeHistory, names: set<text>, pinned: set<text>, cib: Cib): set<Instance> =
  {
    Instance(name: h.name, number: h.number)
    for h in own.histories
    where h.name in names and (isObsolete(h, cib) or h.name in pinned and runs(h.entries))
  }
/// Deletes the fail counts of these resources, and their histories except for the `kept` instances.
fn withHistoriesErased(own: NodeHistory, names: set<text>, kept: set<Instance>): NodeHistory =
  own with {
    failures: [f for f in own.failures where f.name not in names],
    histories: [
      if h.name in names then stopAgain(h) else h
      for h in own.histories
      where h.name not in names or Instance(name: h.name, number: h.number) in kept
    ]
  }
/// Removes the record of the last failure, and rewrites a stop as a successful start, so that a failed stop is scheduled again.
fn stopAgain(h: History): History =
  h with {
    entries: [
      if o.task == "stop" then o with { task: "start", status: 0, code: 0 } else o
      for o in h.entries
      where not o.isLastFailure
    ]
  }
/// Whether the resource may be active with an agent or parameters that the CIB no longer has.
fn isObsolete(h: History, cib: Cib): bool {
  let configured =
    exists r in cib.resources: r.name == h.name and r.class == h.class and r.provider == h.provider and r.type == h.type
  return
    mayRun(h.entries)
      and exists o in h.entries:
        o.interval == 0 and not o.isLastFailure and (not configured or o.parameters == Restarting)
}

/// Removes the entries of a cancelled recurring operation.
fn withoutMonitor(own: NodeHistory, job: Job): NodeHistory =
  withOutcomes(own, job, [o for o in outcomesOf(own, job) where o.interval != job.interval or o.task != job.task])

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

/// Whether the resource is running, according to its last non-recurring operation. A pending or failed stop counts as running.
fn runs(
  outcomes: list<OpHistoryEntry>
): bool = match last([o for o in outcomes where not o.isLastFailure and o.interval == 0]) {
  None => false
  Some(o) =>
    if o.status != 0 then o.task != "monitor" and o.task != "start"
    else if o.task == "monitor" then o.code == 0 or o.code == 8
    else o.task != "stop" or o.code != 0
}

/// Whether an online node has a pending operation.
fn busy(node: NodeEntry): bool = match node.nodeState {
  Some(p) => p.online > 0 and exists h in p.histories: exists o in h.entries: o.status == -1
  None => false
}

/// Whether the resource is running, or a failed or pending operation may have left it running.
fn mayRun(
  outcomes: list<OpHistoryEntry>
): bool = match last([o for o in outcomes where not o.isLastFailure and o.interval == 0]) {
  None => outcomes != []
  Some(o) =>
    o.status != 7
      and not (o.status == 0 and (o.task == "stop" and o.code == 0 or o.task == "monitor" and o.code in { 5, 7 }))
}
