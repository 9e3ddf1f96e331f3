/// Changes the flags of an action, records the reason, and queues the action for graph/propagation.mu. This also implements a rule of
/// mandatory colocation: if the primary cannot be started or promoted, its dependents are blocked.

use policy/actions/actions: latestAction
use policy/actions/causes: Cause
use policy/constraints/colocations: withThisColocations
use policy/scores: infinity
use policy/state: Action, Task, SchedulerState, promoted, topOf

/// The reason to record for `a`. An existing reason is kept, and none is added if both actions belong to one resource.
fn reasonFor(work: SchedulerState, a: int, other: int, cause: Cause): Cause? {
  let action = work.actions[a]
  return if action.reason != None or action.resource == work.actions[other].resource then action.reason else Some(cause)
}

/// Replaces an action, and queues it to be revisited.
fn replaceAction(inout work: SchedulerState, a: int, action: Action) {
  work.actions[a] := action
  work.changedActions := append(work.changedActions, a)
}

/// Makes `a` required because of the action `other`.
fn makeRequired(work: SchedulerState, a: int, other: int): SchedulerState {
  if not work.actions[a].optional { return work }
  return replaceAction(
    work,
    a,
    work.actions[a] with { optional: false, reason: reasonFor(work, a, other, ByRequired(other)) }
  )
}

/// Makes `a` unrunnable because of the action `other`.
fn blockBy(work: SchedulerState, a: int, other: int): SchedulerState =
  makeUnrunnable(work, a, reasonFor(work, a, other, ByUnrunnable(other)))

/// Makes `a` unrunnable, and blocks the colocated dependents of its resource.
fn makeUnrunnable(work: SchedulerState, a: int, reason: Cause?): SchedulerState {
  if not work.actions[a].runnable { return work }
  return blockDependents(replaceAction(work, a, work.actions[a] with { runnable: false, reason: reason }), a)
}

/// Makes `a` unmigratable because of the action `other`.
fn makeUnmigratable(work: SchedulerState, a: int, other: int): SchedulerState {
  if not work.actions[a].migratable { return work }
  return replaceAction(
    work,
    a,
    work.actions[a] with { migratable: false, reason: reasonFor(work, a, other, ByUnmigratable(other)) }
  )
}

/// A start or promotion that a colocation blocks.
type Blockage = { action: int, cause: Cause }

/// If `a` is an unrunnable start or promotion, blocks the mandatory dependents of its outermost resource.
fn blockDependents(given: SchedulerState, a: int): SchedulerState = blockEach(given, blockagesBy(given, a))

/// Blocks these actions and their dependents, depth first. A chain of colocations can be too long for recursion.
fn blockEach(inout work: SchedulerState, blockages: list<Blockage>) {
  var due = blockages
  while due != [] limit size(work.actions) {
    let next = due[0]
    let action = work.actions[next.action]
    replaceAction(work, next.action, action with { runnable: false, reason: Some(action.reason ?? next.cause) })
    due := blockagesBy(work, next.action) + [one for one in due where one.action != next.action]
  }
}

/// The runnable actions that `a` blocks directly.
fn blockagesBy(work: SchedulerState, a: int): list<Blockage> {
  let action = work.actions[a]
  let task = action.task
  if action.runnable or task != Start and task != Promote or action.resource == None { return [] }
  let r = action.resource ?? 0
  return blockagesBelow(work, work.resources[r].bundle ?? topOf(work, r), task, ByColocation(r))
}

/// Those of the mandatory dependents of `top`, provided that the task is unrunnable for all its members.
fn blockagesBelow(work: SchedulerState, top: int, task: Task, cause: Cause): list<Blockage> {
  let possible =
    exists m in work.resources[top].members:
      match latestAction(work, m, task, None) {
        Some(other) => work.actions[other].runnable
        None => true
      }
  if possible { return [] }
  var blocked: list<Blockage> = []
  for i in withThisColocations(work, top) {
    let c = work.colocations[i]
    if c.score >= infinity and (task == Start or c.primaryRole == promoted) {
      blocked := blocked + blockagesOf(work, c.dependent, if c.dependentRole == promoted then Promote else Start, cause)
    }
  }
  return blocked
}

/// The runnable actions with this task, of a resource and all its members.
fn blockagesOf(work: SchedulerState, r: int, task: Task, cause: Cause): list<Blockage> {
  var all = [
    Blockage(action: a, cause: cause)
    for a in work.resourceActions[r]
    where work.actions[a].task == task and work.actions[a].runnable
  ]
  for m in work.resources[r].members { all := all + blockagesOf(work, m, task, cause) }
  return all
}
