/// Schedules the actions of all resources after assignment. Primitives get theirs from actions/primitives.mu. Groups, clones and
/// bundles get the pseudo-actions by which Pacemaker orders them as a whole: start, running, stop, stopped, and the same for
/// promote and demote.

use policy/actions/actions: ensurePseudoAction
use policy/actions/primitives: schedulePrimitive
use policy/actions/notifications: addNotifyPseudoActions, orderNotifications
use policy/unpack/replicas: cloneIn, instancesIn
use policy/scores: infinity
use policy/state: Task, SchedulerState

fn scheduleActions(inout work: SchedulerState) {
  for r in work.top { scheduleResource(work, r) }
}

fn scheduleResource(inout work: SchedulerState, r: int) {
  let resource = work.resources[r]
  if resource.variant == Primitive {
    schedulePrimitive(work, r)
    return
  }
  if resource.variant == Bundle {
    scheduleBundle(work, r)
    return
  }
  for m in resource.members { scheduleResource(work, m) }
  work := if resource.variant == Group then scheduleGroup(work, r) else scheduleClone(work, r)
}

fn scheduleGroup(inout work: SchedulerState, r: int) {
  for task in [Start, Running, Stop, Stopped] {
    work := ensurePseudoAction(work, r, task, true, true).work
  }
  if work.resources[r].promotable {
    for task in [Demote, Demoted, Promote, Promoted] {
      work := ensurePseudoAction(work, r, task, true, true).work
    }
  }
}

fn scheduleBundle(inout work: SchedulerState, r: int) {
  for p in work.resources[r].replicas {
    for part in [p.address, Some(p.container), p.connection] {
      if part is Some(m) { scheduleResource(work, m) }
    }
  }
  work := scheduleClone(work, r)
  if cloneIn(work, r) is Some(c) {
    scheduleResource(work, c)
    if work.resources[c].promotable {
      for task in [Promote, Promoted, Demote, Demoted] {
        let made = ensurePseudoAction(work, r, task, true, true)
        work := made.work
        if task == Promoted or task == Demoted { work.actions[made.action].priority := infinity }
      }
    }
  }
}

/// A summary of the required actions of a collective's instances. `runs` means that one is currently active.
type ActionSummary as "Doings" = {
  starts: bool,
  stops: bool,
  restarts: bool,
  runs: bool,
  promotes: bool,
  demotes: bool
}

fn actionSummary(work: SchedulerState, r: int): ActionSummary {
  if work.resources[r].members == [] { return primitiveSummary(work, r) }
  let all = [actionSummary(work, m) for m in instancesIn(work, r)]
  return ActionSummary(
    starts: exists d in all: d.starts,
    stops: exists d in all: d.stops,
    restarts: exists d in all: d.restarts,
    runs: exists d in all: d.runs,
    promotes: exists d in all: d.promotes,
    demotes: exists d in all: d.demotes
  )
}

fn primitiveSummary(work: SchedulerState, r: int): ActionSummary {
  let needed = [work.actions[a] for a in work.resourceActions[r] where not work.actions[a].optional]
  let starts = exists a in needed: a.task == Start and a.runnable
  let stops = exists a in needed: a.task == Stop and (a.runnable or a.pseudo)
  return ActionSummary(
    starts: starts,
    stops: stops,
    restarts: starts and stops,
    runs: work.resources[r].active != [],
    promotes: exists a in needed: a.task == Promote,
    demotes: exists a in needed: a.task == Demote
  )
}

/// Creates the start and stop pseudo-actions of a clone or bundle, required if an instance starts or stops, and their
/// notifications. The stop is migratable unless an instance restarts.
fn scheduleClone(given: SchedulerState, r: int): SchedulerState {
  let d = actionSummary(given, r)
  let start = ensurePseudoAction(given, r, Start, not d.starts, true)
  let started = ensurePseudoAction(start.work, r, Running, not d.starts, d.runs or d.starts)
  let stop = ensurePseudoAction(started.work, r, Stop, not d.stops, true)
  let stopped = ensurePseudoAction(stop.work, r, Stopped, not d.stops, true)
  var work = stopped.work
  work.actions[started.action].priority := infinity
  work.actions[stopped.action].priority := infinity
  if not d.restarts { work.actions[stop.action].migratable := true }
  let notify = work.resources[r].notify and work.resources[r].variant == Clone
  if notify {
    addNotifyPseudoActions(work, r, Start, Some(start.action), Some(started.action))
    addNotifyPseudoActions(work, r, Stop, Some(stop.action), Some(stopped.action))
    work := orderNotifications(work, r, Stop, Start)
  }
  return if work.resources[r].promotable then schedulePromotable(work, r, d) else work
}

/// Creates the promote and demote pseudo-actions and their notifications, and resets the instances' priorities.
fn schedulePromotable(given: SchedulerState, r: int, d: ActionSummary): SchedulerState {
  let promote = ensurePseudoAction(given, r, Promote, not d.promotes, true)
  let promoted = ensurePseudoAction(promote.work, r, Promoted, not d.promotes, true)
  let demote = ensurePseudoAction(promoted.work, r, Demote, not d.demotes, true)
  let demoted = ensurePseudoAction(demote.work, r, Demoted, not d.demotes, true)
  var work = demoted.work
  work.actions[promoted.action].priority := infinity
  work.actions[demoted.action].priority := infinity
  for i in work.resources[r].members { work.resources[i].priority := work.resources[r].priority }
  if not work.resources[r].notify { return work }
  addNotifyPseudoActions(work, r, Promote, Some(promote.action), Some(promoted.action))
  addNotifyPseudoActions(work, r, Demote, Some(demote.action), Some(demoted.action))
  for before in [Stop, Start, Demote] { work := orderNotifications(work, r, before, Promote) }
  work := orderNotifications(work, r, Demote, Start)
  return orderNotifications(work, r, Demote, Stop)
}
