/// Schedules the actions that take a primitive from its current node and role to its assigned node and next role: demote, stop,
/// start, promote, or a live migration. This implements allow-migrate, and the values stop_start and stop_unexpected of
/// multiple-active.
///
/// Roles compare as `unknown` < `stopped` < `started` < `unpromoted` < `promoted`. A resource's `migration` is a partial migration:
/// migrate_to has succeeded, and migrate_from has not finished. The last argument of `ensureAction` is `optional`.

use policy/actions/actions: ensureAction, setReason, orderTasks, taskKey, findActions
use policy/actions/recurring: scheduleMonitors
use policy/state: SchedulerState, activeNodeOf, promoted, started, stopped, unknown, unpromoted
use policy/actions/unfencing: orderAfterUnfencing, orderBeforeUnfencing
use policy/values: Value, textValue

/// Schedules all actions of a primitive: stops for dangling migrations, a restart, role changes, monitors and a migration.
fn schedulePrimitive(inout work: SchedulerState, r: int) {
  if work.resources[r].nextRole == unknown {
    work.resources[r].nextRole := if work.resources[r].assignedNode == None then stopped else started
  }
  let currentNode = activeNodeOf(work, r)
  for h in work.resources[r].dangling {
    let made = ensureAction(work, r, taskKey(Stop), Some(h), false)
    work := made.work
    work.actions[made.action].endsDanglingMigration := true
  }
  let resource = work.resources[r]
  let moves =
    currentNode != None
      and resource.assignedNode != None
      and currentNode != resource.assignedNode
      and resource.nextRole >= started
  var migrates = moves and mayMigrate(work, r, currentNode ?? 0)
  let clean = [h for h in resource.active where work.nodes[h].online and not work.nodes[h].unclean]
  let multiplyActive = if resource.requires == Fencing then size(resource.active) > 1 else size(clean) > 1
  var restarts = moves
  // With multiple-active=stop_unexpected, the copy on the assigned node keeps running.
  let spared =
    if multiplyActive
      and resource.migration == None
      and resource.nextRole > stopped
      and textValue(resource.meta, "multiple-active", "") == "stop_unexpected"
      then resource.assignedNode
    else None
  match resource.migration {
    Some(m) where migrates
      and size(resource.active) == 2
      and currentNode == Some(m.source)
      and resource.assignedNode == Some(m.target) => ignore "the partial migration continues"
    Some(_) => {
      restarts := true
      migrates := false
      work.resources[r].migration := None
    }
    None => {
      if multiplyActive and textValue(resource.meta, "multiple-active", "") != "block" {
        restarts := restarts or restartsIfMultiplyActive(resource.meta)
      }
    }
  }
  if resource.startPending {
    let made = ensureAction(work, r, taskKey(Start), resource.assignedNode, true)
    work := made.work
    work.actions[made.action].alwaysInGraph := true
  }
  if not moves {
    if resource.failed {
      restarts := restarts or resource.stopIfFailed
    } else if resource.blocked {
      restarts := true
    } else if resource.role > started and currentNode != None and resource.assignedNode != None {
      let made = ensureAction(work, r, taskKey(Start), resource.assignedNode, true)
      work := made.work
      restarts := restarts or not work.actions[made.action].optional
    }
  }
  // A failure that needs no stop, as with on-fail=demote, is recovered by promoting the resource again.
  let promotesAgain = not moves and resource.failed and not resource.stopIfFailed and resource.nextRole == promoted
  scheduleRestart(work, r, restarts, promotesAgain, spared)
  work := scheduleRoleChange(work, r)
  scheduleMonitors(work, r)
  work := if migrates then scheduleMigration(work, r, currentNode ?? 0) else work
}

/// Whether multiple-active asks for a restart.
fn restartsIfMultiplyActive(meta: map<text, Value>): bool {
  let policy = textValue(meta, "multiple-active", "stop_start")
  return policy == "stop_start" or policy == "stop_unexpected"
}

fn mayMigrate(work: SchedulerState, r: int, from: int): bool {
  let resource = work.resources[r]
  return
    resource.migratable
      and resource.managed
      and not resource.failed
      and not resource.startPending
      and not work.nodes[from].unclean
      and match resource.assignedNode {
        Some(h) => not work.nodes[h].unclean
        None => false
      }
}

/// Schedules a restart: down to Stopped and, unless the next role is lower or the resource is blocked, back to the current role. Its
/// actions are optional unless `required`, so that orderings can require them later. With `promotes`, the promotion is required even
/// if the rest is optional. Nothing is demoted or stopped on the node `spared`, and a start or promotion there is a pseudo-action.
fn scheduleRestart(inout work: SchedulerState, r: int, required: bool, promotes: bool, spared: int?) {
  let resource = work.resources[r]
  if resource.role == promoted { scheduleDemote(work, r, not required, spared) }
  if resource.role > stopped { scheduleStop(work, r, not required, spared) }
  if resource.role > resource.nextRole or resource.role <= stopped or resource.blocked { return }
  work := scheduleStart(work, r, not required)
  // Creating the start may have lowered the next role, under no-quorum-policy=demote.
  if resource.role == promoted and work.resources[r].nextRole == promoted {
    work := schedulePromote(work, r, not (required or promotes))
  }
  if spared != None {
    for a in findActions(work, r, taskKey(Start), spared)
      + findActions(work, r, taskKey(Promote), spared) { work.actions[a].pseudo := true }
  }
}

/// Schedules the required actions that lead from the current role to the next.
fn scheduleRoleChange(given: SchedulerState, r: int): SchedulerState {
  let resource = given.resources[r]
  let from = max(stopped, resource.role)
  let next = resource.nextRole
  if from == next { return given }
  if from == stopped {
    let up = scheduleStart(given, r, false)
    return if up.resources[r].nextRole == promoted then schedulePromote(up, r, false) else up
  }
  if from == promoted {
    let down = scheduleDemote(given, r, false, None)
    return if next == unpromoted then down else scheduleStopThenStart(down, r, next)
  }
  if next == promoted { return schedulePromote(given, r, false) }
  return if from == started and next == unpromoted then given else scheduleStopThenStart(given, r, next)
}

/// Schedules a stop, followed by a start if the next role is Started.
fn scheduleStopThenStart(given: SchedulerState, r: int, next: int): SchedulerState {
  let down = scheduleStop(given, r, false, None)
  return if next == started then scheduleStart(down, r, false) else down
}

/// Schedules a stop on every active node, except `spared` and the target of a partial migration that continues.
fn scheduleStop(inout work: SchedulerState, r: int, optional: bool, spared: int?) {
  let resource = work.resources[r]
  for h in resource.active {
    let arrives = match resource.migration {
      Some(m) => m.target == h and resource.assignedNode == Some(h)
      None => false
    }
    if not arrives and Some(h) != spared {
      let made = ensureAction(work, r, taskKey(Stop), Some(h), optional and resource.migration == None)
      work :=
        if resource.assignedNode == None then setReason(made, NoNode)
        else if spared != None then setReason(made, MultiplyActive)
        else made.work
      if not resource.managed { work.actions[made.action].runnable := false }
      work := orderBeforeUnfencing(work, r, made.action, h)
    }
  }
}

/// Schedules a start on the assigned node. An unrunnable start is not made required.
fn scheduleStart(given: SchedulerState, r: int, optional: bool): SchedulerState {
  let made = ensureAction(given, r, taskKey(Start), given.resources[r].assignedNode, true)
  var work = orderAfterUnfencing(made.work, r, made.action, FirstImpliesThen)
  if work.actions[made.action].runnable and not optional {
    work.actions[made.action].optional := false
  }
  return work
}

fn scheduleDemote(inout work: SchedulerState, r: int, optional: bool, spared: int?) {
  for h in work.resources[r].active {
    if Some(h) != spared { work := ensureAction(work, r, taskKey(Demote), Some(h), optional).work }
  }
}

/// Schedules a promotion, unless the start on that node is unrunnable; existing promotions then become unrunnable too.
fn schedulePromote(given: SchedulerState, r: int, optional: bool): SchedulerState {
  let assignedNode = given.resources[r].assignedNode
  let starts = if assignedNode == None then [] else findActions(given, r, taskKey(Start), assignedNode)
  if forall a in starts: given.actions[a].runnable {
    return ensureAction(given, r, taskKey(Promote), assignedNode, optional).work
  }
  var work = given
  for a in findActions(work, r, taskKey(Promote), assignedNode) {
    work.actions[a].runnable := false
  }
  return work
}

/// Schedules a live migration: migrate_to (unless it has already run), migrate_from, a stop on the source and a pseudo start.
fn scheduleMigration(given: SchedulerState, r: int, from: int): SchedulerState {
  let assignedNode = given.resources[r].assignedNode
  let partial = given.resources[r].migration != None
  let start = ensureAction(given, r, taskKey(Start), assignedNode, true)
  let stop = ensureAction(start.work, r, taskKey(Stop), Some(from), true)
  var work = stop.work
  if not partial {
    let migrateTo = ensureAction(work, r, taskKey(MigrateTo), Some(from), true)
    work := migrateTo.work
    work.actions[migrateTo.action].migratable := true
    work.actions[migrateTo.action].requires := work.actions[start.action].requires
  }
  let migrateFrom = ensureAction(work, r, taskKey(MigrateFrom), assignedNode, true)
  work := migrateFrom.work
  work.actions[migrateFrom.action].migratable := true
  work.actions[start.action].migratable := true
  work.actions[stop.action].migratable := true
  work.actions[start.action].pseudo := true
  if partial {
    work.actions[migrateFrom.action].requires := work.actions[start.action].requires
    work := orderTasks(work, r, Monitor, r, MigrateFrom, { After })
  } else {
    work := orderTasks(work, r, Monitor, r, MigrateTo, { After })
    work := orderTasks(work, r, MigrateTo, r, MigrateFrom, { After, UnmigratableThenBlocks })
  }
  work := orderTasks(work, r, MigrateFrom, r, Stop, { After, UnmigratableThenBlocks })
  return orderTasks(work, r, MigrateFrom, r, Start, { After, UnmigratableThenBlocks, FirstElseThen })
}
