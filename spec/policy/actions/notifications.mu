/// Schedules clone notifications: instances are notified before and after any instance is started, stopped, promoted or demoted.
/// This implements the clone option `notify` ("Clone Notifications" in Pacemaker's manuals).

use policy/actions/actions: act, latest, those, tie
use policy/unpack/replicas: cloneIn
use policy/scores: infinity
use policy/state: Key, Task, Work, stopped, topOf

/// The key of a notification action. `moment` is pre, confirmed-pre, post or confirmed-post.
fn notice(task: Task, moment: text): Key =
  Key(
    task: if moment == "pre" or moment == "post" then Notify else Notified,
    interval: 0,
    about: Some(task),
    moment: moment
  )

/// The pseudo-action that marks the completion of a task, such as `Running` for `Start`.
fn over(task: Task): Task = match task {
  Start => Running
  Stop => Stopped
  Promote => Promoted
  Demote => Demoted
  _ => task
}

/// Creates a notification pseudo-action, which is optional if the action `trigger` is.
fn pseudo(given: Work, r: int, key: Key, trigger: int): Work {
  let made = act(given, r, key, None, given.actions[trigger].optional)
  var work = made.work
  work.actions[made.action].pseudo := true
  work.actions[made.action].runnable := true
  return work
}

fn find(work: Work, r: int, key: Key): int? = first(those(work, r, key, None))

/// Creates and orders the pseudo-actions around a clone's task: pre, confirmed-pre, `begin`, and `end`, post, confirmed-post.
fn announced(inout work: Work, r: int, task: Task, begin: int?, end: int?) {
  if begin is Some(a) {
    work := pseudo(pseudo(work, r, notice(task, "pre"), a), r, notice(task, "confirmed-pre"), a)
    let pre = find(work, r, notice(task, "pre")) ?? a
    let confirmed = find(work, r, notice(task, "confirmed-pre")) ?? a
    work := tie(tie(work, pre, confirmed, { After }), confirmed, a, { After })
  }
  if end is Some(a) {
    let endTask = work.actions[a].task
    work := pseudo(pseudo(work, r, notice(endTask, "post"), a), r, notice(endTask, "confirmed-post"), a)
    let post = find(work, r, notice(endTask, "post")) ?? a
    let confirmed = find(work, r, notice(endTask, "confirmed-post")) ?? a
    for one in [post, confirmed] {
      work.actions[one].priority := infinity
      work.actions[one].runnable := work.actions[a].runnable
    }
    work := tie(tie(work, a, post, { Implies }), post, confirmed, { Implies })
    if find(work, r, notice(task, "confirmed-pre")) is Some(before) and begin != None {
      work := tie(work, before, post, { After })
    }
  }
}

/// Orders the confirmed-post notification of one task before the pre notification of the next.
fn betweenNotices(
  work: Work,
  r: int,
  before: Task,
  next: Task
): Work = match find(work, r, notice(over(before), "confirmed-post")) {
  Some(a) => match find(work, r, notice(next, "pre")) {
    Some(b) => tie(work, a, b, { After })
    None => work
  }
  None => work
}

/// Notifies the clone's instances after fencing has implied the stop of `r`.
fn toldOfFencing(given: Work, r: int, fencing: int): Work {
  var work = announced(given, r, Stop, None, Some(fencing))
  for one in leaves(work, topOf(work, r)) { hears(work, r, one, Stop, Fence) }
  return work
}

// ---------------------------------------------------------------- after orderings have settled

/// Schedules the notify actions of the instances of every clone with notify=true.
fn withNotices(inout work: Work) {
  for top in work.top {
    let r = cloneIn(work, top) ?? top
    if work.resources[r].sort == Clone and work.resources[r].notify {
      for task in [Start, Stop] { work := told(work, r, task, Some(task), over(task)) }
      if work.resources[r].promotable {
        for task in [Promote, Demote] { work := told(work, r, task, Some(task), over(task)) }
      }
    }
  }
}

/// The primitives within a resource.
fn leaves(work: Work, r: int): list<int> {
  if work.resources[r].members == [] { return [r] }
  var all: list<int> = []
  for m in work.resources[r].members { all := all + leaves(work, m) }
  return all
}

/// Whether a resource will perform a task. A stop on an unclean node counts although it is unrunnable.
fn doing(work: Work, r: int, task: Task): bool = exists a in work.acts[r]: does(work, a, task)

fn does(work: Work, a: int, task: Task): bool {
  let action = work.actions[a]
  return
    action.task == task
      and not action.optional
      and match action.host {
        None => false
        Some(h) => action.runnable or task == Stop and work.hosts[h].unclean
      }
}

/// Makes the notification pseudo-actions of a clone's `trigger` required or unrunnable if that action is.
fn asEvent(given: Work, clone: int, trigger: Task, about: Task, moment: text): Work {
  var work = given
  if latest(given, clone, trigger, None) is Some(e) {
    for m in [moment, if moment == "pre" then "confirmed-pre" else "confirmed-post"] {
      if find(given, clone, notice(about, m)) is Some(a) {
        if not work.actions[e].optional { work.actions[a].optional := false }
        if not work.actions[e].runnable { work.actions[a].runnable := false }
      }
    }
  }
  return work
}

/// Schedules the notifications of one task of a clone. They are required if any instance performs the task.
fn told(given: Work, clone: int, task: Task, begin: Task?, end: Task): Work {
  var work = asEvent(asEvent(given, clone, task, task, "pre"), clone, end, end, "post")
  let all = leaves(work, clone)
  let anyInstanceActs = exists r in all: doing(work, r, task)
  if anyInstanceActs {
    for key in [
      notice(task, "pre"),
      notice(task, "confirmed-pre"),
      notice(end, "post"),
      notice(end, "confirmed-post")
    ] {
      if find(work, clone, key) is Some(a) { work.actions[a].optional := false }
    }
  }
  // Fencing can imply a stop even if no instance has a required stop action.
  if anyInstanceActs or task == Stop {
    for r in all { hears(work, clone, r, task, end) }
  }
  return work
}

/// Schedules the notifications of one primitive: on its active nodes for stop and demote, and otherwise on its assigned node. An
/// instance that stops gets no post-stop notification.
fn hears(inout work: Work, clone: int, r: int, task: Task, end: Task) {
  let resource = work.resources[r]
  if resource.role != stopped and (task == Stop or task == Demote) {
    let stop = latest(work, r, Stop, None)
    let stopIsImplied = match stop {
      Some(a) => work.actions[a].pseudo
      None => false
    }
    let stays = match stop {
      Some(a) => work.actions[a].optional
      None => true
    }
    for h in resource.active {
      if not (stopIsImplied and (work.hosts[h].unclean or work.hosts[h].renewed)) {
        hear(work, clone, r, h, task, notice(task, "pre"), notice(task, "confirmed-pre"))
        if task == Demote or stays {
          hear(work, clone, r, h, task, notice(end, "post"), notice(end, "confirmed-post"))
        }
      }
    }
  }
  if resource.next == stopped or task == Stop or task == Demote { return }
  work := match resource.place {
    None => work
    Some(h) => comes(work, clone, r, h, task, end)
  }
}

/// Whether `r` is to start on a remote or guest node whose connection cannot start, so that it cannot be notified.
fn blockedByConnection(work: Work, r: int, h: int): bool = match work.hosts[h].connection {
  Some(c) where latest(work, r, Start, None) != None => match latest(work, c, Start, None) {
    Some(a) => not work.actions[a].runnable
    None => false
  }
  _ => false
}

/// Schedules the notifications of a start or promotion. An instance that is itself starting gets no pre-start notification.
fn comes(given: Work, clone: int, r: int, h: int, task: Task, end: Task): Work {
  let alreadyStarted = match latest(given, r, Start, None) {
    Some(a) => given.actions[a].optional
    None => true
  }
  if blockedByConnection(given, r, h) { return given }
  let before =
    if task != Start or alreadyStarted
      then hear(given, clone, r, h, task, notice(task, "pre"), notice(task, "confirmed-pre"))
    else given
  return hear(before, clone, r, h, task, notice(end, "post"), notice(end, "confirmed-post"))
}

/// Schedules one notify action on `h`, between the pseudo-actions `triggerKey` and `confirmKey`. Recurring monitors wait for the
/// confirmation of a post notification.
fn hear(inout work: Work, clone: int, r: int, h: int, task: Task, triggerKey: Key, confirmKey: Key) {
  let a = find(work, clone, triggerKey) ?? -1
  let b = find(work, clone, confirmKey) ?? -1
  if a < 0 or b < 0 or not work.hosts[h].online { return }
  if work.actions[a].runnable {
    let made = act(work, r, triggerKey with { about: Some(task) }, Some(h), work.actions[a].optional)
    work := tie(tie(made.work, a, made.action, { After }), made.action, b, { After })
    if work.actions[made.action].occasion == None {
      work.actions[made.action].occasion := triggerKey.about
    }
    if triggerKey.moment == "post" { work.actions[made.action].priority := infinity }
  }
  if triggerKey.moment != "post" { return }
  for m in work.acts[r] {
    if work.actions[m].key.interval > 0 and work.actions[m].task != Cancel {
      work := tie(work, b, m, { After })
    }
  }
}
