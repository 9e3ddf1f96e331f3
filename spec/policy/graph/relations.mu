/// Expands each `Ordering`, whose ends may name a resource and an operation key, into `ActionRelation`s: relations between particular
/// actions. As in Pacemaker, this happens in order of creation, once all actions have been scheduled.

use policy/actions/actions: act, those, tie
use policy/state: Bond, End, Ordering, Task, Work, roleOf, stopped, unpromoted

fn tied(inout work: Work) {
  for o in work.orderings { expand(work, o) }
}

fn resourceAt(work: Work, end: End): int? = match end {
  Done(a) => work.actions[a].resource
  Any(r, _) => Some(r)
}

fn actionsAt(work: Work, end: End): list<int> = match end {
  Done(a) => [a]
  Any(r, key) => those(work, r, key, None)
}

/// Relates every matching first action to every matching next action. The stop of a dangling migration does not make its own
/// resource restart.
fn expand(inout work: Work, o: Ordering) {
  var firsts = actionsAt(work, o.first)
  let r = resourceAt(work, o.first)
  let s = resourceAt(work, o.next)
  if o.first is Any(known, key) and firsts == [] and r != s and not idle(work, known, key.task) {
    // Create the missing first action without a node. It is then unrunnable, and can block its dependents.
    let made = act(work, known, key, None, true)
    work := made.work
    firsts := [made.action]
  }
  let nexts = actionsAt(work, o.next)
  for first in firsts {
    let orderFlags: set<Bond> = if work.actions[first].aborts and r == s then o.bonds - { Implies } else o.bonds
    for next in nexts { work := tie(work, first, next, orderFlags) }
  }
}

/// Whether a stop or demotion is unnecessary, because the resource already has the resulting role.
fn idle(work: Work, r: int, task: Task): bool {
  let role = roleOf(work, r)
  return role == stopped and task == Stop or role == unpromoted and task == Demote
}
