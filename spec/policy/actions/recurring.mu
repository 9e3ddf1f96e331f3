/// Schedules and cancels the recurring monitors of a primitive. This implements "Monitoring Resources for Failure" in Pacemaker
/// Explained, with the operation options `role` (including role=Stopped) and `enabled`.

use policy/actions/actions: ensureAction, addOrdering, taskKey, monitorKey, findActions, relate
use policy/cib: Operation
use policy/ocf: taskMonitor
use policy/state: Task, SchedulerState, promoted, started, stopped, unknown, unpromoted
use policy/values: boolValue

fn enabled(o: Operation): bool = boolValue(o.values, "enabled", true)

/// The enabled recurring monitors of a resource. Two with the same interval are a configuration error, and neither runs.
fn configuredMonitors(work: SchedulerState, r: int): list<Operation> {
  let all = [o for o in work.resources[r].operations where o.name == taskMonitor and o.interval > 0]
  return [o for o in all where enabled(o) and size([p for p in all where p.interval == o.interval]) == 1]
}

/// Turns the action of a recurring monitor on a node into a required cancellation.
fn cancelMonitor(given: SchedulerState, r: int, interval: int, h: int): SchedulerState {
  let made = ensureAction(given, r, monitorKey(interval), Some(h), false)
  var work = made.work
  work.actions[made.action].task := Cancel
  return work
}

/// The action that `cancelMonitor` created.
fn cancellationOf(work: SchedulerState, r: int, interval: int, h: int): int =
  first(findActions(work, r, monitorKey(interval), Some(h))) ?? 0

/// Schedules the monitors of a resource, unless it is blocked or in maintenance.
fn scheduleMonitors(inout work: SchedulerState, r: int) {
  let resource = work.resources[r]
  let inMaintenance = match resource.assignedNode {
    Some(h) => work.nodes[h].maintenance
    None => false
  }
  if resource.blocked or resource.maintenance { return }
  let runs =
    resource.assignedNode != None and not inMaintenance and (resource.nextRole != stopped or not resource.managed)
  // A resource that is demoted by way of a stop has no start action yet, and needs one even without a monitor.
  if runs and resource.role > resource.nextRole {
    work := ensureAction(work, r, taskKey(Start), resource.assignedNode, true).work
  }
  for o in configuredMonitors(work, r) {
    if runs { work := scheduleActiveMonitor(work, r, o, resource.assignedNode ?? 0) }
    if o.role == stopped and resource.unique { scheduleStoppedMonitors(work, r, o) }
  }
}

/// Schedules a monitor on the assigned node, or cancels it if it is running for the wrong role. A monitor without a role runs in
/// every role but Promoted. One that is already running (`known`, since reading the history created its action) is optional.
fn scheduleActiveMonitor(given: SchedulerState, r: int, o: Operation, h: int): SchedulerState {
  if o.role == stopped { return given }
  let started = ensureAction(given, r, taskKey(Start), Some(h), true)
  var work = started.work
  let start = started.action
  let known = findActions(work, r, monitorKey(o.interval), Some(h))
  let optional = work.actions[start].optional and known != [] and no a in known: work.actions[a].reschedule
  let resource = work.resources[r]
  let fits = if o.role == unknown then resource.nextRole != promoted else resource.nextRole == o.role
  if not fits { return if optional then cancelBeforeRoleChange(work, r, o, h) else work }
  let made = ensureAction(work, r, monitorKey(o.interval), Some(h), optional)
  work := made.work
  let node = work.nodes[h]
  if not work.actions[start].runnable or not node.online or node.unclean {
    work.actions[made.action].runnable := false
  }
  if not resource.managed { return work }
  work := addOrdering(
    work,
    ByKey(r, taskKey(Start)),
    OneAction(made.action),
    { FirstImpliesThen, UnrunnableFirstBlocks }
  )
  for a in findActions(
    work,
    r,
    taskKey(Reload),
    None
  ) {
    work := addOrdering(work, OneAction(a), OneAction(made.action), { FirstImpliesThen, UnrunnableFirstBlocks })
  }
  if resource.nextRole == promoted {
    return addOrdering(work, ByKey(r, taskKey(Promote)), OneAction(made.action), { After, UnrunnableFirstBlocks })
  }
  return
    if resource.role == promoted
      then addOrdering(work, ByKey(r, taskKey(Demote)), OneAction(made.action), { After, UnrunnableFirstBlocks })
    else work
}

/// Cancels a monitor before the action that changes the role.
fn cancelBeforeRoleChange(given: SchedulerState, r: int, o: Operation, h: int): SchedulerState {
  let work = cancelMonitor(given, r, o.interval, h)
  let a = cancellationOf(work, r, o.interval, h)
  let resource = work.resources[r]
  let before: Task? =
    if resource.role == promoted then Some(Demote)
    else if resource.role != started and resource.role != unpromoted then None
    else if resource.nextRole == promoted then Some(Promote)
    else if resource.nextRole == stopped then Some(Stop)
    else None
  return match before {
    Some(task) => addOrdering(work, OneAction(a), ByKey(r, taskKey(task)), { UnrunnableFirstBlocks })
    None => work
  }
}

/// Schedules a role=Stopped monitor on every node but the assigned one, where it is cancelled.
fn scheduleStoppedMonitors(inout work: SchedulerState, r: int, o: Operation) {
  for h in indices(work.nodes) {
    let known = findActions(work, r, monitorKey(o.interval), Some(h))
    if work.resources[r].assignedNode == Some(h) {
      if known != [] {
        work := cancelMonitor(work, r, o.interval, h)
        if work.resources[r].nextRole == started or work.resources[r].nextRole == unpromoted {
          work := addOrdering(
            work,
            OneAction(cancellationOf(work, r, o.interval, h)),
            ByKey(r, taskKey(Start)),
            { UnrunnableFirstBlocks }
          )
        }
      }
    } else {
      let made = ensureAction(work, r, monitorKey(o.interval), Some(h), known != [])
      work := orderMonitorAfterStop(made.work, r, made.action, h)
    }
  }
}

/// Orders a role=Stopped monitor after the probe and the stop on its node.
fn orderMonitorAfterStop(inout work: SchedulerState, r: int, a: int, h: int) {
  let managed = work.resources[r].managed
  if managed {
    for p in findActions(work, r, taskKey(Monitor), Some(h)) {
      work := relate(work, p, a, { UnrunnableFirstBlocks })
    }
  }
  for s in findActions(work, r, taskKey(Stop), Some(h)) {
    let stop = work.actions[s]
    if not stop.optional and not managed { work.actions[a].optional := true }
    if not stop.runnable { work.actions[a].runnable := false }
    if managed {
      work := addOrdering(work, OneAction(s), OneAction(a), { FirstImpliesThen, UnrunnableFirstBlocks })
    }
  }
  if not work.nodes[h].online or work.nodes[h].unclean { work.actions[a].runnable := false }
}
