/// Expands each `Ordering`, whose ends may name a resource and an operation key, into `ActionRelation`s: relations between particular
/// actions. As in Pacemaker, this happens in order of creation, once all actions have been scheduled.

use policy/actions/actions: ensureAction, findActions, relate
use policy/state: OrderingFlag, OrderingEnd, Ordering, Task, SchedulerState, roleOf, stopped, unpromoted

fn expandOrderings(inout work: SchedulerState) {
  for o in work.orderings { expand(work, o) }
}

fn resourceAt(work: SchedulerState, end: OrderingEnd): int? = match end {
  OneAction(a) => work.actions[a].resource
  ByKey(r, _) => Some(r)
}

fn actionsAt(work: SchedulerState, end: OrderingEnd): list<int> = match end {
  OneAction(a) => [a]
  ByKey(r, key) => findActions(work, r, key, None)
}

/// Relates every matching first action to every matching next action. The stop of a dangling migration does not make its own
/// resource restart.
fn expand(inout work: SchedulerState, o: Ordering) {
  var firsts = actionsAt(work, o.first)
  let r = resourceAt(work, o.first)
  let s = resourceAt(work, o.next)
  if o.first is ByKey(known, key) and firsts == [] and r != s and not isUnnecessary(work, known, key.task) {
    // Create the missing first action without a node. It is then unrunnable, and can block its dependents.
    let made = ensureAction(work, known, key, None, true)
    work := made.work
    firsts := [made.action]
  }
  let nexts = actionsAt(work, o.next)
  for first in firsts {
    let orderFlags: set<OrderingFlag> =
      if work.actions[first].endsDanglingMigration and r == s then o.flags - { FirstImpliesThen } else o.flags
    for next in nexts { work := relate(work, first, next, orderFlags) }
  }
}

/// Whether a stop or demotion is unnecessary, because the resource already has the resulting role.
fn isUnnecessary(work: SchedulerState, r: int, task: Task): bool {
  let role = roleOf(work, r)
  return role == stopped and task == Stop or role == unpromoted and task == Demote
}
