/// Compares operation history with the current configuration. A changed agent or parameter causes a restart or a reload
/// ("Reloading an Agent After a Definition Change" in Pacemaker Explained), and monitors that are no longer configured are
/// cancelled (stop-orphan-actions).

use policy/actions/actions: ensureAction, setReason, addOrdering, orderTasks, taskKey, monitorKey
use policy/cib: ParameterChange, History, OpHistoryEntry, ResourceEntry
use policy/ocf: effectiveExitCode, showsHealthy, taskMigrateFrom, taskMonitor, taskPromote, taskStart, taskStop
use policy/unpack/failures: failureTimeoutOf, unexpiredFailCount
use policy/unpack/history: isCancelled, lastStartIndex
use policy/unpack/operations: HistoryReplay, expiryOf
use policy/actions/recurring: cancelMonitor, cancellationOf, enabled
use policy/state: OrderingFlag, Resource, SchedulerState, allNamed, available
use policy/actions/unfencing: requireUnfencing

/// How a recorded digest compares with the digest of the current parameters.
type Match = Missing | Equal | Other
/// The comparisons for op-digest (`all`), op-restart-digest (`restart`) and op-secure-digest (`secure`), which omits private
/// parameters.
type Digests = { all: Match, restart: Match, secure as "open": Match }

/// Classifies a change; `Secret`: only private parameters differ. With `own`, the operation has its own parameters, so it cannot reload.
fn changeOf(digests: Digests, own: bool): ParameterChange {
  if digests.restart != Other and digests.all == Equal { return Same }
  if digests.secure == Equal { return Secret }
  if digests.restart == Other { return Restarting }
  if digests.all == Missing { return Unrecorded }
  return if own or digests.restart == Missing then Restarting else Reloadable
}

/// Checks the history on every node that is available or in maintenance.
fn handleDefinitionChanges(inout work: SchedulerState) {
  for h in indices(work.cib.nodes) {
    if work.cib.nodes[h].nodeState is Some(p) and (work.nodes[h].maintenance or available(work.nodes[h])) {
      for history in p.histories {
        // Skip inactive resources whose agent is unchanged, which covers most instances of a large clone.
        let e = get(work.entries, history.name) ?? -1
        let sameAgent = e >= 0 and not hasOtherAgent(work.cib.resources[e], history)
        for r in allNamed(work, history.name) {
          let resource = work.resources[r]
          let idle = sameAgent and resource.entry == e and not resource.removed and not h in resource.active
          if not idle and history.entries != [] and hasHistoryNumber(resource, history.number) {
            checkHistory(work, r, h, history)
          }
        }
      }
    }
  }
}

/// Whether a primitive is recorded in history under this instance number. A `renamed` instance is recorded under its `alias`.
fn hasHistoryNumber(resource: Resource, number: int?): bool =
  resource.members == [] and (if resource.renamed then resource.alias else resource.number) == number

fn hasOtherAgent(entry: ResourceEntry, history: History): bool =
  entry.class != history.class or entry.provider != history.provider or entry.type != history.type

/// Checks one resource's history on a node. The history is deleted for a top-level orphan or a changed agent, and an active
/// resource with a changed agent is restarted. The operations since the last start are then checked one by one.
fn checkHistory(inout work: SchedulerState, r: int, h: int, history: History) {
  let resource = work.resources[r]
  if resource.removed {
    work := if resource.parent == None then scheduleHistoryDeletion(work, r, h) else work
    return
  }
  let agentChanged = hasOtherAgent(work.cib.resources[resource.entry], history)
  if not h in resource.active {
    // The instances of an anonymous clone share one history per node, which the active one still needs.
    let shared =
      exists i in allNamed(work, history.name): not work.resources[i].unique and h in work.resources[i].active
    work := if agentChanged and not shared then scheduleHistoryDeletion(work, r, h) else work
    return
  }
  if agentChanged and resource.managed {
    work := scheduleHistoryDeletion(ensureAction(work, r, taskKey(Stop), Some(h), false).work, r, h)
    work.resources[r].startPending := true
    // The forced stop alone would leave an instance's start optional at first. Its promotion would then be omitted, and a dependent
    // resource could plan a migration that waits for its own stop.
    if resource.parent != None { work := reloadOrRestart(work, r, h, Restarting) }
  }
  let since = lastStartIndex(history.entries)
  // Skip a history that ends stopped: no start follows the stop, and no result of OCF_SUCCESS (0) or OCF_RUNNING_PROMOTED (8).
  if since > 0
    and history.entries[since - 1].task == taskStop
    and no o in drop(history.entries, since): showsHealthy(o.code) or o.task == taskStart {
    return
  }
  if history.changedSinceStart is Some(change) and change != Unrecorded {
    work := clearFailCountIfAny(reloadOrRestart(work, r, h, change), r, h)
  }
  for i in indices(history.entries) {
    if i >= since and not isCancelled(history.entries, history.entries[i]) {
      work := checkEntry(work, r, h, history.entries[i])
    }
  }
}

/// Schedules the deletion of a resource's history on a node, after its stop and before its start.
fn scheduleHistoryDeletion(given: SchedulerState, r: int, h: int): SchedulerState {
  if given.resources[r].failed or given.nodes[h].unclean or not given.nodes[h].online {
    return given
  }
  let work = orderTasks(ensureAction(given, r, taskKey(Delete), Some(h), false).work, r, Stop, r, Delete, { After })
  return orderTasks(work, r, Delete, r, Start, { After })
}

/// Checks one recorded operation. A recurring one is cancelled in maintenance or if it is no longer configured; changed
/// parameters are handled by `handleParameterChange`.
fn checkEntry(given: SchedulerState, r: int, h: int, o: OpHistoryEntry): SchedulerState {
  let resource = given.resources[r]
  let repeats = o.interval > 0
  if repeats and (resource.maintenance or given.nodes[h].maintenance) {
    return cancelAfterStop(given, r, h, o.interval)
  }
  if not repeats
    and not (o.task == taskMonitor or o.task == taskStart or o.task == taskPromote or o.task == taskMigrateFrom) {
    return given
  }
  let configured = exists p in resource.operations: p.name == o.task and p.interval == o.interval and enabled(p)
  if repeats and not configured {
    return clearFailCountIfAny(
      if given.options.cancelRemoved then cancelAfterStop(given, r, h, o.interval) else given,
      r,
      h
    )
  }
  // Reschedule a monitor whose failure has expired. Otherwise a persistent failure would never be reported again.
  let expired =
    repeats
      and effectiveExitCode(o.code) != o.expected
      and expiryOf(HistoryReplay(work: given, r: r, h: h, onFail: "ignore", failure: None), o).expired
  if not expired and (o.parameters == Same or o.parameters == Secret) { return given }
  return clearFailCountIfAny(handleParameterChange(given, r, h, o), r, h)
}

/// Schedules clearing of the fail count, if there is one, because the failures occurred under an earlier definition.
fn clearFailCountIfAny(work: SchedulerState, r: int, h: int): SchedulerState =
  if unexpiredFailCount(work, r, h, failureTimeoutOf(work, r)).count == 0 then work
  else ensureAction(work, r, taskKey(ClearFailures), Some(h), false).work

/// Cancels a recurring monitor, after any stop of its resource.
fn cancelAfterStop(given: SchedulerState, r: int, h: int, interval: int): SchedulerState {
  let work = cancelMonitor(given, r, interval, h)
  return addOrdering(work, ByKey(r, taskKey(Stop)), OneAction(cancellationOf(work, r, interval, h)), { After })
}

/// Schedules clearing of the fail counts of orphaned resources.
fn clearOrphanFailCounts(inout work: SchedulerState) {
  if not work.options.stopRemoved { return }
  for r in work.top {
    if work.resources[r].removed {
      for h in indices(work.nodes) {
        if work.nodes[h].online and unexpiredFailCount(work, r, h, failureTimeoutOf(work, r)).count > 0 {
          let made = ensureAction(work, r, taskKey(ClearFailures), Some(h), false)
          work := addOrdering(made.work, OneAction(made.action), ByKey(r, taskKey(Stop)), { After })
        }
      }
    }
  }
}

/// Reacts to changed parameters: a recurring monitor is rescheduled, and otherwise the resource is reloaded or restarted.
fn handleParameterChange(given: SchedulerState, r: int, h: int, o: OpHistoryEntry): SchedulerState {
  if o.interval > 0 {
    let made = ensureAction(given, r, monitorKey(o.interval), Some(h), true)
    var work = made.work
    work.actions[made.action].reschedule := true
    return work
  }
  return reloadOrRestart(given, r, h, o.parameters)
}

/// A changed fence device also causes unfencing.
fn reloadOrRestart(given: SchedulerState, r: int, h: int, change: ParameterChange): SchedulerState {
  let reloads = change == Reloadable
  let work = if given.resources[r].isFenceDevice then requireUnfencing(given, h, DeviceChanged(reloads)) else given
  return
    if reloads then scheduleReload(work, r, h)
    else setReason(ensureAction(work, r, taskKey(Start), None, false), DefinitionChanged)
}

/// Schedules a reload, which a required stop or demotion cancels. A resource with a pending start is restarted instead.
fn scheduleReload(given: SchedulerState, r: int, h: int): SchedulerState {
  let resource = given.resources[r]
  if not resource.managed or resource.failed { return given }
  if resource.startPending { return ensureAction(given, r, taskKey(Stop), Some(h), false).work }
  let made = ensureAction(given, r, taskKey(Reload), Some(h), false)
  let orderFlags: set<OrderingFlag> = { After, ThenCancelsFirst }
  return addOrdering(
    addOrdering(setReason(made, DefinitionChanged), OneAction(made.action), ByKey(r, taskKey(Stop)), orderFlags),
    OneAction(made.action),
    ByKey(r, taskKey(Demote)),
    orderFlags
  )
}
