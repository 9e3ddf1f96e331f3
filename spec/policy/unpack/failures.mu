/// Failure policy and fail counts: the operation option `on-fail` with its defaults, and the meta-attributes migration-threshold
/// and failure-timeout.
///
/// `r` is the index of a resource, and `h` that of a node.

use policy/cib: Operation, OpHistoryEntry
use policy/ocf: taskDemote, taskMonitor, taskPromote, taskStart, taskStop
use policy/scores: plus
use policy/state: SchedulerState, promoted, started, stopped, unpromoted
use policy/values: Value, merged, emptyContext, durationValue, textValue

/// Ranks on-fail values; the more severe one overrides the other, and fence is the highest. `reset` fences a remote node and
/// reconnects, `container` restarts the resource's container, and `ban` is on-fail=migrate.
fn severity(onFail: text): int = match onFail {
  "ignore" => 0
  "demote" => 1
  "restart" => 2
  "reset" => 3
  "container" => 4
  "ban" => 5
  "block" => 6
  "stop" => 7
  "standby" => 8
  _ => 9
}

/// The options of an operation. Its XML attributes override its meta-attributes, which override op_defaults.
fn operationOptions(work: SchedulerState, r: int, task: text, interval: int): map<text, Value> {
  let resource = work.resources[r]
  let entry = work.cib.resources[resource.entry]
  let context = emptyContext with {
    class: entry.class,
    provider: entry.provider,
    type: entry.type,
    operation: task,
    interval: interval
  }
  let own = match first([o for o in resource.operations where o.name == task and o.interval == interval]) {
    Some(o) => merged(o.blocks, context) + o.values
    None => {}
  }
  return merged(work.cib.operationDefaults, context) + own
}

/// The effective on-fail of an operation. The default is restart; for a stop it is fence, or block if fencing is disabled.
fn onFailOf(work: SchedulerState, r: int, task: text, interval: int): text {
  let configured = textValue(operationOptions(work, r, task, interval), "on-fail", "")
  let fencing = work.options.fencing
  let inherited = if task == taskDemote then promotedMonitorOnFail(work.resources[r].operations) else ""
  // An unmanaged connection gets its default, whatever is configured.
  let forced = losesConnection(work, r, task, interval) and not work.resources[r].managed
  let fallback = defaultOnFail(work, r, task, interval)
  if fallback != "" and (configured == "" and inherited == "" or configured == "restart-container" or forced) {
    return fallback
  }
  if task == taskStop {
    if configured == "ignore" or configured == "nothing" { return "ignore" }
    if configured == "block" { return "block" }
    if configured == "restart" or configured == "migrate" {
      return if configured == "migrate" then "ban" else "restart"
    }
    return if fencing then "fence" else if configured == "fence" then "stop" else "block"
  }
  let wanted = if configured == "" then inherited else configured
  let demotes =
    task == taskPromote
      or exists o in work.resources[r].operations:
        o.name == task and o.interval == interval and o.role == promoted and interval > 0
  return match wanted {
    "block" => "block"
    "fence" => if fencing then "fence" else "stop"
    "standby" => "standby"
    "ignore" => "ignore"
    "nothing" => "ignore"
    "migrate" => "ban"
    "stop" => "stop"
    "demote" => if demotes then "demote" else "restart"
    _ => "restart"
  }
}

/// The default on-fail for a resource in a container or a remote connection, or "" for other resources.
fn defaultOnFail(work: SchedulerState, r: int, task: text, interval: int): text =
  if work.resources[r].container != None then "container"
  else if not losesConnection(work, r, task, interval) then ""
  else if work.resources[r].managed then "reset"
  else "stop"

/// Whether the failure of this operation means that the connection to a remote node is lost.
fn losesConnection(work: SchedulerState, r: int, task: text, interval: int): bool = match work.resources[r].remoteNode {
  Some(h) => work.nodes[h].kind == Remote and task != taskStart and (task != taskMonitor or interval > 0)
  None => false
}

/// The on-fail that a demote inherits from the recurring monitors for the promoted role: the last value that is set and is not demote.
/// It is "" if there is none.
fn promotedMonitorOnFail(operations: list<Operation>): text {
  let policies = [
    textValue(o.values, "on-fail", "")
    for o in operations
    where o.name == taskMonitor
      and o.interval > 0
      and o.role == promoted
      and textValue(o.values, "on-fail", "demote") != "demote"
  ]
  return last(policies) ?? ""
}

/// The role that a resource should have after a failure.
fn roleAfter(task: text, onFail: text): int =
  if onFail == "stop" then stopped else if task == taskPromote then unpromoted else started

/// A fail count, and the time of the last failure.
type FailCountTotal as "Count" = { count: int, last: int }

/// The total fail count of a resource on a node. For an anonymous clone it covers all instances.
fn failCountOn(work: SchedulerState, r: int, h: int): FailCountTotal {
  let resource = work.resources[r]
  let matching = [
    f
    for f in work.cib.nodes[h].failures
    where f.name == resource.name and (not resource.unique or f.number == resource.number)
  ]
  var count = 0
  for f in matching { count := plus(count, f.count) }
  return FailCountTotal(count: count, last: max([0] + [f.last ?? 0 for f in matching]))
}

/// The failure-timeout in seconds, or 0 for none. A connection's reconnect_interval overrides it.
fn failureTimeoutOf(work: SchedulerState, r: int): int {
  let resource = work.resources[r]
  let ms =
    if resource.reconnectInterval > 0 then resource.reconnectInterval
    else durationValue(resource.meta, "failure-timeout", 0)
  return (ms + 500) div 1_000
}

/// Whether a resource has reached its migration-threshold on a node. Except in bundles, the failures of the resources whose container
/// it is (`contents`) count too.
fn reachedThreshold(work: SchedulerState, r: int, h: int): bool {
  let resource = work.resources[r]
  if resource.threshold == 0 or resource.ignoresFailures { return false }
  let all = if resource.bundle == None then [r] + resource.contents else [r]
  let count = sum([unexpiredFailCount(work, i, h, failureTimeoutOf(work, i)).count for i in all])
  return count > 0 and count >= resource.threshold
}

/// The fail count after applying failure-timeout. A failure with on-fail=block never expires.
fn unexpiredFailCount(work: SchedulerState, r: int, h: int, timeout: int): FailCountTotal {
  let all = failCountOn(work, r, h)
  let expired =
    timeout > 0 and all.last > 0 and work.cib.now > all.last + timeout and not hasBlockingFailure(work, r, h)
  return if expired then FailCountTotal(count: 0, last: 0) else all
}

/// Whether an operation with on-fail=block has failed on the node.
fn hasBlockingFailure(work: SchedulerState, r: int, h: int): bool {
  let blocking = [o for o in work.resources[r].operations where textValue(o.values, "on-fail", "") == "block"]
  return
    exists o in blocking, f in historyOn(work, r, h):
      o.name == f.task and o.interval == f.interval and (f.isLastFailure or f.code != f.expected)
}

/// The operation history of a resource on a node, oldest first.
fn historyOn(work: SchedulerState, r: int, h: int): list<OpHistoryEntry> {
  let resource = work.resources[r]
  return match work.cib.nodes[h].nodeState {
    None => []
    Some(p) => match first(
      [
        history.entries
        for history in p.histories
        where history.name == resource.name and (not resource.unique or history.number == resource.number)
      ]
    ) {
      Some(entries) => entries
      None => []
    }
  }
}
