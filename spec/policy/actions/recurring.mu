/// Schedules and cancels the recurring monitors of a primitive. This implements "Monitoring Resources for Failure" in Pacemaker
/// Explained, with the operation options `role` (including role=Stopped) and `enabled`.

use policy/actions/actions: act, order, plain, recurring, those, tie
use policy/cib: Operation
use policy/state: Task, Work, promoted, started, stopped, unknown, unpromoted
use policy/values: truth

fn enabled(o: Operation): bool = truth(o.values, "enabled", true)

/// The enabled recurring monitors of a resource. Two with the same interval are a configuration error, and neither runs.
fn configured(work: Work, r: int): list<Operation> {
  let all = [o for o in work.resources[r].operations where o.name == "monitor" and o.interval > 0]
  return [o for o in all where enabled(o) and size([p for p in all where p.interval == o.interval]) == 1]
}

/// Turns the action of a recurring monitor on a node into a required cancellation.
fn cancelMonitor(given: Work, r: int, interval: int, h: int): Work {
  let made = act(given, r, recurring(interval), Some(h), false)
  var work = made.work
  work.actions[made.action].task := Cancel
  return work
}

/// The action that `cancelMonitor` created.
fn cancelled(work: Work, r: int, interval: int, h: int): int = first(those(work, r, recurring(interval), Some(h))) ?? 0

/// Schedules the monitors of a resource, unless it is blocked or in maintenance.
fn withRecurring(inout work: Work, r: int) {
  let resource = work.resources[r]
  let inMaintenance = match resource.place {
    Some(h) => work.hosts[h].maintenance
    None => false
  }
  if resource.blocked or resource.maintenance { return }
  let runs = resource.place != None and not inMaintenance and (resource.next != stopped or not resource.managed)
  // A resource that is demoted by way of a stop has no start action yet, and needs one even without a monitor.
  if runs and resource.role > resource.next {
    work := act(work, r, plain(Start), resource.place, true).work
  }
  for o in configured(work, r) {
    if runs { work := whileActive(work, r, o, resource.place ?? 0) }
    if o.role == stopped and resource.unique { whileStopped(work, r, o) }
  }
}

/// Schedules a monitor on the assigned node, or cancels it if it is running for the wrong role. A monitor without a role runs in
/// every role but Promoted. One that is already running is optional.
fn whileActive(given: Work, r: int, o: Operation, h: int): Work {
  if o.role == stopped { return given }
  let started = act(given, r, plain(Start), Some(h), true)
  var work = started.work
  let start = started.action
  let known = those(work, r, recurring(o.interval), Some(h))
  let optional = work.actions[start].optional and known != [] and no a in known: work.actions[a].anew
  let resource = work.resources[r]
  let fits = if o.role == unknown then resource.next != promoted else resource.next == o.role
  if not fits { return if optional then ended(work, r, o, h) else work }
  let made = act(work, r, recurring(o.interval), Some(h), optional)
  work := made.work
  let node = work.hosts[h]
  if not work.actions[start].runnable or not node.online or node.unclean {
    work.actions[made.action].runnable := false
  }
  if not resource.managed { return work }
  work := order(work, Any(r, plain(Start)), Done(made.action), { Implies, Blocks })
  for a in those(work, r, plain(Reload), None) {
    work := order(work, Done(a), Done(made.action), { Implies, Blocks })
  }
  if resource.next == promoted {
    return order(work, Any(r, plain(Promote)), Done(made.action), { After, Blocks })
  }
  return
    if resource.role == promoted then order(work, Any(r, plain(Demote)), Done(made.action), { After, Blocks }) else work
}

/// Cancels a monitor before the action that changes the role.
fn ended(given: Work, r: int, o: Operation, h: int): Work {
  let work = cancelMonitor(given, r, o.interval, h)
  let a = cancelled(work, r, o.interval, h)
  let resource = work.resources[r]
  let before: Task? =
    if resource.role == promoted then Some(Demote)
    else if resource.role != started and resource.role != unpromoted then None
    else if resource.next == promoted then Some(Promote)
    else if resource.next == stopped then Some(Stop)
    else None
  return match before {
    Some(task) => order(work, Done(a), Any(r, plain(task)), { Blocks })
    None => work
  }
}

/// Schedules a role=Stopped monitor on every node but the assigned one, where it is cancelled.
fn whileStopped(inout work: Work, r: int, o: Operation) {
  for h in indices(work.hosts) {
    let known = those(work, r, recurring(o.interval), Some(h))
    if work.resources[r].place == Some(h) {
      if known != [] {
        work := cancelMonitor(work, r, o.interval, h)
        if work.resources[r].next == started or work.resources[r].next == unpromoted {
          work := order(work, Done(cancelled(work, r, o.interval, h)), Any(r, plain(Start)), { Blocks })
        }
      }
    } else {
      let made = act(work, r, recurring(o.interval), Some(h), known != [])
      work := behindStop(made.work, r, made.action, h)
    }
  }
}

/// Orders a role=Stopped monitor after the probe and the stop on its node.
fn behindStop(inout work: Work, r: int, a: int, h: int) {
  let managed = work.resources[r].managed
  if managed {
    for p in those(work, r, plain(Monitor), Some(h)) { work := tie(work, p, a, { Blocks }) }
  }
  for s in those(work, r, plain(Stop), Some(h)) {
    let stop = work.actions[s]
    if not stop.optional and not managed { work.actions[a].optional := true }
    if not stop.runnable { work.actions[a].runnable := false }
    if managed { work := order(work, Done(s), Done(a), { Implies, Blocks }) }
  }
  if not work.hosts[h].online or work.hosts[h].unclean { work.actions[a].runnable := false }
}
