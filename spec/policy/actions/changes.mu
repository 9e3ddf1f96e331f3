/// Compares operation history with the current configuration. A changed agent or parameter causes a restart or a reload
/// ("Reloading an Agent After a Definition Change" in Pacemaker Explained), and monitors that are no longer configured are
/// cancelled (stop-orphan-actions).

use policy/actions/actions: act, because, order, orderTasks, plain, recurring
use policy/cib: Change, History, Outcome, ResourceEntry
use policy/unpack/failures: timeoutOf, unexpired
use policy/unpack/history: sinceStart
use policy/unpack/operations: Reading, ageOf, effective
use policy/actions/recurring: cancelMonitor, cancelled, enabled
use policy/state: Bond, Resource, Work, allNamed, available
use policy/actions/unfencing: unfenced

/// How a recorded digest compares with the digest of the current parameters.
type Match = Missing | Equal | Other
/// The comparisons for op-digest (`all`), op-restart-digest (`restart`) and op-secure-digest (`secure`), which omits private
/// parameters.
type Digests = { all: Match, restart: Match, open: Match }

/// Classifies a parameter change. `own` means that the operation has parameters of its own, which a reload cannot apply.
fn changeOf(digests: Digests, own: bool): Change {
  if digests.restart != Other and digests.all == Equal { return Same }
  if digests.open == Equal { return Secret }
  if digests.restart == Other { return Restarting }
  if digests.all == Missing { return Unrecorded }
  return if own or digests.restart == Missing then Restarting else Reloadable
}

/// Checks the history on every node that is available or in maintenance.
fn withChanges(inout work: Work) {
  for h in indices(work.cib.nodes) {
    if work.cib.nodes[h].peer is Some(p) and (work.hosts[h].maintenance or available(work.hosts[h])) {
      for history in p.histories {
        // Skip inactive resources whose agent is unchanged, which covers most instances of a large clone.
        let e = get(work.entries, history.name) ?? -1
        let sameAgent = e >= 0 and not hasOtherAgent(work.cib.resources[e], history)
        for r in allNamed(work, history.name) {
          let resource = work.resources[r]
          let idle = sameAgent and resource.entry == e and not resource.removed and not h in resource.active
          if not idle and history.outcomes != [] and answersTo(resource, history.number) {
            compared(work, r, h, history)
          }
        }
      }
    }
  }
}

/// Whether a primitive is recorded in history under this instance number.
fn answersTo(resource: Resource, number: int?): bool =
  resource.members == [] and (if resource.renamed then resource.alias else resource.number) == number

fn hasOtherAgent(entry: ResourceEntry, history: History): bool =
  entry.class != history.class or entry.provider != history.provider or entry.type != history.type

/// Checks one resource's history on a node. The history is deleted for a top-level orphan or a changed agent, and an active
/// resource with a changed agent is restarted. The operations since the last start are then checked one by one.
fn compared(inout work: Work, r: int, h: int, history: History) {
  let resource = work.resources[r]
  if resource.removed {
    work := if resource.parent == None then cleaned(work, r, h) else work
    return
  }
  let agentChanged = hasOtherAgent(work.cib.resources[resource.entry], history)
  if not h in resource.active {
    work := if agentChanged then cleaned(work, r, h) else work
    return
  }
  if agentChanged {
    work := cleaned(act(work, r, plain(Stop), Some(h), false).work, r, h)
    work.resources[r].starting := true
  }
  let since = sinceStart(history.outcomes)
  if since > 0
    and history.outcomes[since - 1].task == "stop"
    and no o in drop(history.outcomes, since): o.code == 0 or o.code == 8 or o.task == "start" {
    return
  }
  for i in indices(history.outcomes) {
    if i >= since { work := withOutcome(work, r, h, history.outcomes[i]) }
  }
}

/// Schedules the deletion of a resource's history on a node, after its stop and before its start.
fn cleaned(given: Work, r: int, h: int): Work {
  if given.resources[r].failed or given.hosts[h].unclean or not given.hosts[h].online {
    return given
  }
  let work = orderTasks(act(given, r, plain(Delete), Some(h), false).work, r, Stop, r, Delete, { After })
  return orderTasks(work, r, Delete, r, Start, { After })
}

/// Checks one recorded operation. A recurring one is cancelled in maintenance or if it is no longer configured; changed
/// parameters are handled by `handleParameterChange`.
fn withOutcome(given: Work, r: int, h: int, o: Outcome): Work {
  let resource = given.resources[r]
  let repeats = o.interval > 0
  if repeats and (resource.maintenance or given.hosts[h].maintenance) {
    return ended(given, r, h, o.interval)
  }
  if not repeats and not (o.task == "monitor" or o.task == "start" or o.task == "promote" or o.task == "migrate_from") {
    return given
  }
  let configured = exists p in resource.operations: p.name == o.task and p.interval == o.interval and enabled(p)
  if repeats and not configured {
    return forgotten(if given.options.cancelRemoved then ended(given, r, h, o.interval) else given, r, h)
  }
  // Reschedule a monitor whose failure has expired. Otherwise a persistent failure would never be reported again.
  let expired =
    repeats
      and effective(o.code) != o.expected
      and ageOf(Reading(work: given, r: r, h: h, remedy: "ignore", failure: None), o).over
  if not expired and (o.parameters == Same or o.parameters == Secret) { return given }
  return forgotten(adapted(given, r, h, o), r, h)
}

/// Schedules clearing of the fail count, if there is one, because the failures occurred under an earlier definition.
fn forgotten(work: Work, r: int, h: int): Work =
  if unexpired(work, r, h, timeoutOf(work, r)).count == 0 then work
  else act(work, r, plain(ClearFailures), Some(h), false).work

/// Cancels a recurring monitor, after any stop of its resource.
fn ended(given: Work, r: int, h: int, interval: int): Work {
  let work = cancelMonitor(given, r, interval, h)
  return order(work, Any(r, plain(Stop)), Done(cancelled(work, r, interval, h)), { After })
}

/// Schedules clearing of the fail counts of orphaned resources.
fn withoutOldFailures(inout work: Work) {
  if not work.options.stopRemoved { return }
  for r in work.top {
    if work.resources[r].removed {
      for h in indices(work.hosts) {
        if work.hosts[h].online and unexpired(work, r, h, timeoutOf(work, r)).count > 0 {
          let made = act(work, r, plain(ClearFailures), Some(h), false)
          work := order(made.work, Done(made.action), Any(r, plain(Stop)), { After })
        }
      }
    }
  }
}

/// Reacts to changed parameters: a recurring monitor is rescheduled, and otherwise the resource is reloaded if possible or else
/// restarted. A changed fence device also causes unfencing.
fn adapted(given: Work, r: int, h: int, o: Outcome): Work {
  if o.interval > 0 {
    let made = act(given, r, recurring(o.interval), Some(h), true)
    var work = made.work
    work.actions[made.action].anew := true
    return work
  }
  let reloads = o.parameters == Reloadable
  let work = if given.resources[r].device then unfenced(given, h, DeviceChanged(reloads)) else given
  return if reloads then reloaded(work, r, h) else because(act(work, r, plain(Start), None, false), Redefined)
}

/// Schedules a reload, which a required stop or demotion cancels. A resource with a pending start is restarted instead.
fn reloaded(given: Work, r: int, h: int): Work {
  let resource = given.resources[r]
  if not resource.managed or resource.failed { return given }
  if resource.starting { return act(given, r, plain(Stop), Some(h), false).work }
  let made = act(given, r, plain(Reload), Some(h), false)
  let orderFlags: set<Bond> = { After, Cancels }
  return order(
    order(because(made, Redefined), Done(made.action), Any(r, plain(Stop)), orderFlags),
    Done(made.action),
    Any(r, plain(Demote)),
    orderFlags
  )
}
