/// Propagates action flags along the ordering relations (`ActionRelation`s) to a fixed point. This is Pacemaker's update of actions
/// for orderings, by which a mandatory ordering restarts or blocks its dependents. graph/ordering-flags.mu has the rule for each
/// flag.
///
/// A collective is a group, clone or bundle. The effective flags of its pseudo-actions are computed from the actions of its members
/// (graph/collective-flags.mu), and may differ from the flags stored in the pseudo-action.

use policy/actions/actions: hasAncestor, latestAction, taskKey, findActions, relate
use policy/graph/ordering-flags: applyOrderingFlags
use policy/graph/action-updates: blockDependents
use policy/graph/collective-flags: taskCompletedBy, flagsForOrdering, storedFlags
use policy/actions/notifications: notifyKey, completionOf
use policy/state: Action, OrderingFlag, Task, SchedulerState, assignedNodeOf

/// Blocks the dependents of unrunnable starts and promotions, and then visits actions from a worklist until none changes.
fn propagateActionFlags(inout work: SchedulerState) {
  for a in reverse(indices(work.actions)) { work := blockDependents(work, a) }
  work.changedActions := []
  // The worklist is a stack of height `left`, so a change is followed depth first. `waiting` marks the actions that are due for a
  // visit.
  var stack = indices(work.actions)
  var left = size(stack)
  var waiting = [true for a in stack]
  var stable: map<int, list<Action>> = {}
  while left > 0 limit 10_000 + 100 * (size(work.actions) + size(work.relations)) {
    left := left - 1
    let a = stack[left]
    if waiting[a] and work.before[a] != [] {
      waiting[a] := false
      let updated = applyPredecessors(work, a, stable)
      work := updated.work
      stable := updated.stable
      for b in if work.changedActions == [] then [] else [a] + reverse(work.changedActions) {
        for c in append(reverse([work.relations[t].next for t in work.after[b]]), b) {
          waiting[c] := true
          if left < size(stack) { stack[left] := c } else { stack := append(stack, c) }
          left := left + 1
        }
      }
      work.changedActions := []
    }
  }
}

// ---------------------------------------------------------------- updating one action from its predecessors

fn updateAction(given: SchedulerState, next: int): SchedulerState = applyPredecessors(given, next, {}).work

/// `stable` is a cache. For an optional pseudo-action of a clone, it holds a snapshot of all actions from when `isStable` last held.
/// That result remains valid while the actions equal the snapshot.
type UpdateResult as "Swept" = { work: SchedulerState, stable as "calm": map<int, list<Action>> }

/// Applies all relations that lead to the action `next`. A clone has a relation with each instance, and computing its effective
/// flags for each would take quadratic time, so that is skipped while `isStable` holds.
fn applyPredecessors(given: SchedulerState, next: int, known: map<int, list<Action>>): UpdateResult {
  if given.actions[next].minRunnable > 0 {
    return UpdateResult(work: updateMinRunnable(given, next), stable: known)
  }
  var work = given
  var stable = known
  for t in reverse(work.before[next]) {
    let relation = work.relations[t]
    let pseudoAction = clonePseudoActionOf(work, t) ?? -1
    let cached =
      pseudoAction >= 0 and work.actions[pseudoAction].optional and get(stable, pseudoAction) == Some(work.actions)
    if cached or pseudoAction >= 0 and isStable(work, pseudoAction) {
      if not cached and work.actions[pseudoAction].optional { stable[pseudoAction] := work.actions }
      applyOrderingFlags(
        work,
        relation.first,
        next,
        relation.flags,
        storedFlags(work, relation.first) with { runnable: true },
        storedFlags(work, next)
      )
    } else {
      applyRelation(work, t)
    }
  }
  return UpdateResult(work: work, stable: stable)
}

/// The flags of relations from a clone's pseudo-action to an instance's action. `fromInstanceFlags` has those of the opposite
/// direction.
const toInstanceFlags: set<OrderingFlag> = { After, UnrunnableFirstBlocks, FirstGraphed }
const fromInstanceFlags: set<OrderingFlag> = { After, ThenGraphed }

/// If relation `t` links a clone's pseudo-action with an action of one of its primitive instances, and has only `toInstanceFlags` or
/// `fromInstanceFlags` flags, returns the pseudo-action.
fn clonePseudoActionOf(work: SchedulerState, t: int): int? {
  let relation = work.relations[t]
  if FirstGraphed in relation.flags
    and relation.flags subset toInstanceFlags
    and isOfInstance(work, relation.next, relation.first) {
    return Some(relation.first)
  }
  let fromInstance =
    ThenGraphed in relation.flags
      and relation.flags subset fromInstanceFlags
      and isOfInstance(work, relation.first, relation.next)
  return if fromInstance then Some(relation.next) else None
}

fn isOfInstance(work: SchedulerState, a: int, pseudoAction: int): bool {
  let r = work.actions[a].resource ?? -1
  let clone = work.actions[pseudoAction].resource ?? -1
  return
    r >= 0
      and clone >= 0
      and work.resources[r].variant == Primitive
      and work.resources[r].parent == Some(clone)
      and work.resources[clone].variant == Clone
}

/// Whether `flagsForOrdering` would leave this pseudo-action of a clone of primitives unchanged and report it as runnable, on any
/// node.
fn isStable(work: SchedulerState, pseudoAction: int): bool {
  let action = work.actions[pseudoAction]
  let members = work.resources[action.resource ?? 0].members
  let task = taskCompletedBy(action.key.notifiedTask ?? action.task)
  let becomesRequired =
    action.optional
      and exists i in members:
        exists b in work.resourceActions[i]: work.actions[b].task == task and not work.actions[b].optional
  return not becomesRequired and exists i in members: canDo(work, i, task)
}

/// Whether the newest action of `r` with this task exists and is runnable.
fn canDo(work: SchedulerState, r: int, task: Task): bool = match latestAction(work, r, task, None) {
  Some(a) => work.actions[a].runnable
  None => false
}

/// Updates a pseudo-action for clone-min or require-all=false: it is runnable if at least `minRunnable` predecessors are.
fn updateMinRunnable(given: SchedulerState, next: int): SchedulerState {
  var work = given
  var ready = 0
  for t in given.before[next] {
    let first = work.relations[t].first
    let seen = flagsForOrdering(work, first, None)
    work := seen.work
    if seen.flags.runnable and MinRunnable in work.relations[t].flags { ready := ready + 1 }
    if work.actions[first].runnable and not seen.flags.optional {
      work.actions[next].alwaysInGraph := true
    }
  }
  let possible = ready >= work.actions[next].minRunnable
  if possible != work.actions[next].runnable {
    work.actions[next].runnable := possible
    work.changedActions := append(work.changedActions, next)
  }
  return work
}

/// The node of an action. A group's start counts as being on the group's assigned node.
fn actionNode(work: SchedulerState, a: int): int? {
  let action = work.actions[a]
  return match action.resource {
    Some(r) where work.resources[r].variant == Group and action.task == Start => assignedNodeOf(work, r)
    _ => action.node
  }
}

/// Applies one relation. It is disabled if it does not apply, and replaced if `effectiveFirst` gives a different first action.
fn applyRelation(inout work: SchedulerState, t: int) {
  let relation = work.relations[t]
  // Most relations merely order an action after a probe, and change no flags.
  if relation.flags == {} or work.actions[relation.first].task == Monitor and relation.flags == { After } {
    return
  }
  let firstNode = actionNode(work, relation.first)
  let nextNode = actionNode(work, relation.next)
  if IfOnSameNode in relation.flags and firstNode != None and nextNode != None and firstNode != nextNode {
    work.relations[t].flags := {}
    return
  }
  if NestedRemoteProbe in relation.flags
    and not work.actions[relation.first].runnable
    and isResourceActive(work, relation.first) {
    work.relations[t].flags := {}
    return
  }
  if ThenCancelsFirst in relation.flags and not work.actions[relation.next].optional {
    work.actions[relation.first].optional := true
  }
  let first = effectiveFirst(work, relation.first, relation.next)
  if first != relation.first {
    let count = size(work.relations)
    work := relate(work, first, relation.next, relation.flags)
    if size(work.relations) > count {
      work.relations[t].flags := {}
      work.changedActions := append(work.changedActions, relation.next)
    }
    return
  }
  if isPrimitive(work, first) and isPrimitive(work, relation.next) {
    applyOrderingFlags(
      work,
      first,
      relation.next,
      relation.flags,
      storedFlags(work, first),
      storedFlags(work, relation.next)
    )
    return
  }
  let firstSeen = flagsForOrdering(work, first, nextNode)
  let nextSeen = flagsForOrdering(firstSeen.work, relation.next, firstNode)
  work := applyOrderingFlags(nextSeen.work, first, relation.next, relation.flags, firstSeen.flags, nextSeen.flags)
}

/// Whether an action belongs to a primitive or to no resource, so that its effective flags are its stored flags.
fn isPrimitive(work: SchedulerState, a: int): bool = match work.actions[a].resource {
  Some(r) => work.resources[r].variant == Primitive
  None => true
}

fn isResourceActive(work: SchedulerState, a: int): bool = match work.actions[a].resource {
  Some(r) => work.resources[r].active != []
  None => false
}

/// The action that `next` really waits for. An ordering after another collective's task waits for its completion (running instead
/// of start), or for the confirmed post notification if there is one.
fn effectiveFirst(work: SchedulerState, first: int, next: int): int {
  let action = work.actions[first]
  let r = action.resource ?? -1
  let s = work.actions[next].resource ?? -1
  if r < 0 or s < 0 or r == s or hasAncestor(work, s, r) { return first }
  let resource = work.resources[r]
  if resource.members == [] or action.key.notifiedTask != None or action.key.interval > 0 {
    return first
  }
  let task = completionOf(action.task)
  let key = if resource.notify and resource.variant != Group then notifyKey(task, "confirmed-post") else taskKey(task)
  return last(findActions(work, r, key, None)) ?? first
}
