/// Changes the flags of an action, records the reason, and queues the action for graph/propagation.mu. This also implements a rule of
/// mandatory colocation: if the primary cannot be started or promoted, its dependents are blocked.

use policy/actions/actions: latest
use policy/actions/causes: Cause
use policy/constraints/colocations: followersOf
use policy/scores: infinity
use policy/state: Action, Task, Work, promoted, topOf

/// The reason to record for `a`. An existing reason is kept, and none is added if both actions belong to one resource.
fn reasonFor(work: Work, a: int, other: int, cause: Cause): Cause? {
  let action = work.actions[a]
  return if action.reason != None or action.resource == work.actions[other].resource then action.reason else Some(cause)
}

/// Replaces an action, and queues it to be revisited.
fn altered(inout work: Work, a: int, action: Action) {
  work.actions[a] := action
  work.moved := append(work.moved, a)
}

/// Makes `a` required because of the action `other`.
fn require(work: Work, a: int, other: int): Work {
  if not work.actions[a].optional { return work }
  return altered(
    work,
    a,
    work.actions[a] with { optional: false, reason: reasonFor(work, a, other, ByRequired(other)) }
  )
}

/// Makes `a` unrunnable because of the action `other`.
fn prevent(work: Work, a: int, other: int): Work = impossible(work, a, reasonFor(work, a, other, ByUnrunnable(other)))

/// Makes `a` unrunnable, and blocks the colocated dependents of its resource.
fn impossible(work: Work, a: int, reason: Cause?): Work {
  if not work.actions[a].runnable { return work }
  return blockFollowers(altered(work, a, work.actions[a] with { runnable: false, reason: reason }), a)
}

/// Makes `a` unmigratable because of the action `other`.
fn pin(work: Work, a: int, other: int): Work {
  if not work.actions[a].migratable { return work }
  return altered(
    work,
    a,
    work.actions[a] with { migratable: false, reason: reasonFor(work, a, other, ByUnmigratable(other)) }
  )
}

/// If `a` is an unrunnable start or promotion, blocks the mandatory dependents of its outermost resource.
fn blockFollowers(given: Work, a: int): Work {
  let action = given.actions[a]
  let task = action.task
  if action.runnable or task != Start and task != Promote { return given }
  return match action.resource {
    None => given
    Some(r) => blockAll(given, given.resources[r].bundle ?? topOf(given, r), task, ByColocation(r))
  }
}

/// Blocks the mandatory dependents of `top`, provided that the task is unrunnable for all its members.
fn blockAll(inout work: Work, top: int, task: Task, cause: Cause) {
  let possible =
    exists m in work.resources[top].members:
      match latest(work, m, task, None) {
        Some(a) => work.actions[a].runnable
        None => true
      }
  if possible { return }
  for i in followersOf(work, top) {
    let c = work.colocations[i]
    if c.score >= infinity and (task == Start or c.primaryRole == promoted) {
      blocked(work, c.dependent, if c.dependentRole == promoted then Promote else Start, cause)
    }
  }
}

/// Makes a task unrunnable for a resource and all its members.
fn blocked(inout work: Work, r: int, task: Task, cause: Cause) {
  for a in work.acts[r] {
    if work.actions[a].task == task {
      work := impossible(work, a, Some(work.actions[a].reason ?? cause))
    }
  }
  for m in work.resources[r].members { blocked(work, m, task, cause) }
}
