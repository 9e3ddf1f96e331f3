/// Schedules the actions of all resources after assignment. Primitives get theirs from actions/primitives.mu. Groups, clones and
/// bundles get the pseudo-actions by which Pacemaker orders them as a whole: start, running, stop, stopped, and the same for
/// promote and demote.

use policy/actions/actions: event
use policy/actions/primitives: withMoves
use policy/actions/notifications: announced, betweenNotices
use policy/unpack/replicas: cloneIn, instancesIn
use policy/scores: infinity
use policy/state: Task, Work

fn planned(inout work: Work) {
  for r in work.top { plan(work, r) }
}

fn plan(inout work: Work, r: int) {
  let resource = work.resources[r]
  if resource.sort == Primitive {
    withMoves(work, r)
    return
  }
  if resource.sort == Bundle {
    ofBundle(work, r)
    return
  }
  for m in resource.members { plan(work, m) }
  work := if resource.sort == Group then ofGroup(work, r) else ofClone(work, r)
}

fn ofGroup(inout work: Work, r: int) {
  for task in [Start, Running, Stop, Stopped] { work := event(work, r, task, true, true).work }
  if work.resources[r].promotable {
    for task in [Demote, Demoted, Promote, Promoted] {
      work := event(work, r, task, true, true).work
    }
  }
}

fn ofBundle(inout work: Work, r: int) {
  for p in work.resources[r].replicas {
    for part in [p.address, Some(p.container), p.connection] {
      if part is Some(m) { plan(work, m) }
    }
  }
  work := ofClone(work, r)
  if cloneIn(work, r) is Some(c) {
    plan(work, c)
    if work.resources[c].promotable {
      for task in [Promote, Promoted, Demote, Demoted] {
        let made = event(work, r, task, true, true)
        work := made.work
        if task == Promoted or task == Demoted { work.actions[made.action].priority := infinity }
      }
    }
  }
}

/// A summary of the required actions of a collective's instances. `runs` means that one is currently active.
type Doings = { starts: bool, stops: bool, restarts: bool, runs: bool, promotes: bool, demotes: bool }

fn doings(work: Work, r: int): Doings {
  if work.resources[r].members == [] { return doingsOf(work, r) }
  let all = [doings(work, m) for m in instancesIn(work, r)]
  return Doings(
    starts: exists d in all: d.starts,
    stops: exists d in all: d.stops,
    restarts: exists d in all: d.restarts,
    runs: exists d in all: d.runs,
    promotes: exists d in all: d.promotes,
    demotes: exists d in all: d.demotes
  )
}

fn doingsOf(work: Work, r: int): Doings {
  let needed = [work.actions[a] for a in work.acts[r] where not work.actions[a].optional]
  let starts = exists a in needed: a.task == Start and a.runnable
  let stops = exists a in needed: a.task == Stop and (a.runnable or a.pseudo)
  return Doings(
    starts: starts,
    stops: stops,
    restarts: starts and stops,
    runs: work.resources[r].active != [],
    promotes: exists a in needed: a.task == Promote,
    demotes: exists a in needed: a.task == Demote
  )
}

/// Creates the start and stop pseudo-actions of a clone or bundle, required if an instance starts or stops, and their
/// notifications.
fn ofClone(given: Work, r: int): Work {
  let d = doings(given, r)
  let start = event(given, r, Start, not d.starts, true)
  let started = event(start.work, r, Running, not d.starts, d.runs or d.starts)
  let stop = event(started.work, r, Stop, not d.stops, true)
  let stopped = event(stop.work, r, Stopped, not d.stops, true)
  var work = stopped.work
  work.actions[started.action].priority := infinity
  work.actions[stopped.action].priority := infinity
  if not d.restarts { work.actions[stop.action].migratable := true }
  let notify = work.resources[r].notify and work.resources[r].sort == Clone
  if notify {
    announced(work, r, Start, Some(start.action), Some(started.action))
    announced(work, r, Stop, Some(stop.action), Some(stopped.action))
    work := betweenNotices(work, r, Stop, Start)
  }
  return if work.resources[r].promotable then ofPromotable(work, r, d) else work
}

/// Creates the promote and demote pseudo-actions and their notifications, and resets the instances' priorities.
fn ofPromotable(given: Work, r: int, d: Doings): Work {
  let promote = event(given, r, Promote, not d.promotes, true)
  let promoted = event(promote.work, r, Promoted, not d.promotes, true)
  let demote = event(promoted.work, r, Demote, not d.demotes, true)
  let demoted = event(demote.work, r, Demoted, not d.demotes, true)
  var work = demoted.work
  work.actions[promoted.action].priority := infinity
  work.actions[demoted.action].priority := infinity
  for i in work.resources[r].members { work.resources[i].priority := work.resources[r].priority }
  if not work.resources[r].notify { return work }
  announced(work, r, Promote, Some(promote.action), Some(promoted.action))
  announced(work, r, Demote, Some(demote.action), Some(demoted.action))
  for before in [Stop, Start, Demote] { work := betweenNotices(work, r, before, Promote) }
  work := betweenNotices(work, r, Demote, Start)
  return betweenNotices(work, r, Demote, Stop)
}
