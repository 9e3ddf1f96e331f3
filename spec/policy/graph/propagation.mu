/// Propagates action flags along the ordering relations (`ActionRelation`s) to a fixed point. This is Pacemaker's update of actions
/// for orderings, by which a mandatory ordering restarts or blocks its dependents. graph/ordering-flags.mu has the rule for each
/// flag.

use policy/actions/actions: above, latest, plain, those, tie
use policy/graph/ordering-flags: byBonds
use policy/graph/action-updates: blockFollowers
use policy/graph/collective-flags: begun, flagsFor, raw
use policy/actions/notifications: notice, over
use policy/state: Action, Bond, Task, Work, placeOf

/// Blocks the dependents of unrunnable starts and promotions, and then visits actions from a worklist until none changes.
fn settled(inout work: Work) {
  for a in reverse(indices(work.actions)) { work := blockFollowers(work, a) }
  work.moved := []
  // The worklist is a stack, so a change is followed depth first.
  var stack = indices(work.actions)
  var left = size(stack)
  var waiting = [true for a in stack]
  var stable: map<int, list<Action>> = {}
  while left > 0 limit 10_000 + 100 * (size(work.actions) + size(work.ties)) {
    left := left - 1
    let a = stack[left]
    if waiting[a] and work.before[a] != [] {
      waiting[a] := false
      let updated = sweep(work, a, stable)
      work := updated.work
      stable := updated.calm
      for b in if work.moved == [] then [] else [a] + reverse(work.moved) {
        for c in append(reverse([work.ties[t].next for t in work.after[b]]), b) {
          waiting[c] := true
          if left < size(stack) { stack[left] := c } else { stack := append(stack, c) }
          left := left + 1
        }
      }
      work.moved := []
    }
  }
}

// ---------------------------------------------------------------- updating one action from its predecessors

fn update(given: Work, next: int): Work = sweep(given, next, {}).work

/// `stable` is a cache: for an optional pseudo-action of a clone, it holds the list of all actions at the time `isStable` last held.
type Swept = { work: Work, calm: map<int, list<Action>> }

/// Applies all relations that lead to the action `next`. A clone has a relation with each instance, and computing its effective
/// flags for each would take quadratic time, so that is skipped while `isStable` holds.
fn sweep(given: Work, next: int, known: map<int, list<Action>>): Swept {
  if given.actions[next].least > 0 { return Swept(work: counted(given, next), calm: known) }
  var work = given
  var stable = known
  for t in reverse(work.before[next]) {
    let relation = work.ties[t]
    let pseudoAction = shownBy(work, t) ?? -1
    let cached = pseudoAction >= 0 and work.actions[pseudoAction].optional and get(stable, pseudoAction) == Some(work.actions)
    if cached or pseudoAction >= 0 and isCalm(work, pseudoAction) {
      if not cached and work.actions[pseudoAction].optional { stable[pseudoAction] := work.actions }
      byBonds(work, relation.first, next, relation.bonds, raw(work, relation.first) with { runnable: true }, raw(work, next))
    } else {
      byTie(work, t)
    }
  }
  return Swept(work: work, calm: stable)
}

/// The flags of relations from a clone's pseudo-action to an instance's action. `fromInstanceFlags` has those of the opposite
/// direction.
const opening: set<Bond> = { After, Blocks, ShowsFirst }
const closing: set<Bond> = { After, ShowsNext }

/// If relation `t` links a clone's pseudo-action with an action of one of its primitive instances, and has only `toInstanceFlags` or
/// `fromInstanceFlags` flags, returns the pseudo-action.
fn shownBy(work: Work, t: int): int? {
  let relation = work.ties[t]
  if ShowsFirst in relation.bonds and relation.bonds subset opening and isOfInstance(work, relation.next, relation.first) {
    return Some(relation.first)
  }
  let closes = ShowsNext in relation.bonds and relation.bonds subset closing and isOfInstance(work, relation.first, relation.next)
  return if closes then Some(relation.next) else None
}

fn isOfInstance(work: Work, a: int, pseudoAction: int): bool {
  let r = work.actions[a].resource ?? -1
  let clone = work.actions[pseudoAction].resource ?? -1
  return
    r >= 0
      and clone >= 0
      and work.resources[r].sort == Primitive
      and work.resources[r].parent == Some(clone)
      and work.resources[clone].sort == Clone
}

/// Whether `flagsForOrdering` would leave this pseudo-action of a clone of primitives unchanged and report it as runnable, on any
/// node.
fn isCalm(work: Work, pseudoAction: int): bool {
  let action = work.actions[pseudoAction]
  let members = work.resources[action.resource ?? 0].members
  let task = begun(action.key.about ?? action.task)
  let becomesRequired =
    action.optional
      and exists i in members: exists b in work.acts[i]: work.actions[b].task == task and not work.actions[b].optional
  return not becomesRequired and exists i in members: canDo(work, i, task)
}

fn canDo(work: Work, r: int, task: Task): bool = match latest(work, r, task, None) {
  Some(a) => work.actions[a].runnable
  None => false
}

/// Updates a pseudo-action for clone-min or require-all=false: it is runnable if at least `least` predecessors are.
fn counted(given: Work, next: int): Work {
  var work = given
  var ready = 0
  for t in given.before[next] {
    let first = work.ties[t].first
    let seen = flagsFor(work, first, None)
    work := seen.work
    if seen.flags.runnable and Counts in work.ties[t].bonds { ready := ready + 1 }
    if work.actions[first].runnable and not seen.flags.optional { work.actions[next].shown := true }
  }
  let possible = ready >= work.actions[next].least
  if possible != work.actions[next].runnable {
    work.actions[next].runnable := possible
    work.moved := append(work.moved, next)
  }
  return work
}

/// The node of an action. A group's start counts as being on the group's assigned node.
fn hostOf(work: Work, a: int): int? {
  let action = work.actions[a]
  return match action.resource {
    Some(r) where work.resources[r].sort == Group and action.task == Start => placeOf(work, r)
    _ => action.host
  }
}

/// Applies one relation. It is disabled if it does not apply, and replaced if `effectiveFirst` gives a different first action.
fn byTie(inout work: Work, t: int) {
  let relation = work.ties[t]
  // Most relations merely order an action after a probe, and change no flags.
  if relation.bonds == {} or work.actions[relation.first].task == Monitor and relation.bonds == { After } {
    return
  }
  let firstNode = hostOf(work, relation.first)
  let nextNode = hostOf(work, relation.next)
  if SameNode in relation.bonds and firstNode != None and nextNode != None and firstNode != nextNode {
    work.ties[t].bonds := {}
    return
  }
  if Unsettled in relation.bonds and not work.actions[relation.first].runnable and runs(work, relation.first) {
    work.ties[t].bonds := {}
    return
  }
  if Cancels in relation.bonds and not work.actions[relation.next].optional {
    work.actions[relation.first].optional := true
  }
  let first = completed(work, relation.first, relation.next)
  if first != relation.first {
    let count = size(work.ties)
    work := tie(work, first, relation.next, relation.bonds)
    if size(work.ties) > count {
      work.ties[t].bonds := {}
      work.moved := append(work.moved, relation.next)
    }
    return
  }
  if isPrimitive(work, first) and isPrimitive(work, relation.next) {
    byBonds(work, first, relation.next, relation.bonds, raw(work, first), raw(work, relation.next))
    return
  }
  let firstSeen = flagsFor(work, first, nextNode)
  let nextSeen = flagsFor(firstSeen.work, relation.next, firstNode)
  work := byBonds(nextSeen.work, first, relation.next, relation.bonds, firstSeen.flags, nextSeen.flags)
}

fn isPrimitive(work: Work, a: int): bool = match work.actions[a].resource {
  Some(r) => work.resources[r].sort == Primitive
  None => true
}

fn runs(work: Work, a: int): bool = match work.actions[a].resource {
  Some(r) => work.resources[r].active != []
  None => false
}

/// The action that `next` really waits for. An ordering after another collective's task waits for its completion (running instead
/// of start), or for the confirmed post notification if there is one.
fn completed(work: Work, first: int, next: int): int {
  let action = work.actions[first]
  let r = action.resource ?? -1
  let s = work.actions[next].resource ?? -1
  if r < 0 or s < 0 or r == s or above(work, s, r) { return first }
  let resource = work.resources[r]
  if resource.members == [] or action.key.about != None or action.key.interval > 0 { return first }
  let task = over(action.task)
  let key = if resource.notify and resource.sort != Group then notice(task, "confirmed-post") else plain(task)
  return last(those(work, r, key, None)) ?? first
}
