/// Schedules the actions that take a primitive from its current node and role to its assigned node and next role: demote, stop,
/// start, promote, or a live migration. This implements allow-migrate, and the values stop_start and stop_unexpected of
/// multiple-active.

use policy/actions/actions: act, because, orderTasks, plain, those
use policy/actions/recurring: withRecurring
use policy/state: Work, current, promoted, started, stopped, unknown, unpromoted
use policy/actions/unfencing: afterUnfencing, beforeUnfencing
use policy/values: Value, word

/// Schedules all actions of a primitive: stops for dangling migrations, a restart, role changes, monitors and a migration.
fn withMoves(inout work: Work, r: int) {
  if work.resources[r].next == unknown {
    work.resources[r].next := if work.resources[r].place == None then stopped else started
  }
  let currentNode = current(work, r)
  for h in work.resources[r].dangling {
    let made = act(work, r, plain(Stop), Some(h), false)
    work := made.work
    work.actions[made.action].aborts := true
  }
  let resource = work.resources[r]
  let moves =
    currentNode != None and resource.place != None and currentNode != resource.place and resource.next >= started
  var migrates = moves and mayMigrate(work, r, currentNode ?? 0)
  let clean = [h for h in resource.active where work.hosts[h].online and not work.hosts[h].unclean]
  let multiplyActive = if resource.needs == Fencing then size(resource.active) > 1 else size(clean) > 1
  var restarts = moves
  // With multiple-active=stop_unexpected, the copy on the assigned node keeps running.
  let spared =
    if multiplyActive
      and resource.migration == None
      and resource.next > stopped
      and word(resource.meta, "multiple-active", "") == "stop_unexpected"
      then resource.place
    else None
  match resource.migration {
    Some(m) where migrates
      and size(resource.active) == 2
      and currentNode == Some(m.source)
      and resource.place == Some(m.target) => ignore "the partial migration continues"
    Some(_) => {
      restarts := true
      migrates := false
      work.resources[r].migration := None
    }
    None => {
      if multiplyActive and word(resource.meta, "multiple-active", "") != "block" {
        restarts := restarts or again(resource.meta)
      }
    }
  }
  if resource.starting {
    let made = act(work, r, plain(Start), resource.place, true)
    work := made.work
    work.actions[made.action].shown := true
  }
  if not moves {
    if resource.failed {
      restarts := restarts or resource.stops
    } else if resource.blocked {
      restarts := true
    } else if resource.role > started and currentNode != None and resource.place != None {
      let made = act(work, r, plain(Start), resource.place, true)
      work := made.work
      restarts := restarts or not work.actions[made.action].optional
    }
  }
  let promotesAgain = not moves and resource.failed and not resource.stops and resource.next == promoted
  restarted(work, r, restarts, promotesAgain, spared)
  work := changed(work, r)
  withRecurring(work, r)
  work := if migrates then migrate(work, r, currentNode ?? 0) else work
}

/// Whether multiple-active asks for a restart.
fn again(meta: map<text, Value>): bool {
  let policy = word(meta, "multiple-active", "stop_start")
  return policy == "stop_start" or policy == "stop_unexpected"
}

fn mayMigrate(work: Work, r: int, from: int): bool {
  let resource = work.resources[r]
  return
    resource.migratable
      and resource.managed
      and not resource.failed
      and not resource.starting
      and not work.hosts[from].unclean
      and match resource.place {
        Some(h) => not work.hosts[h].unclean
        None => false
      }
}

/// Schedules a restart: down to Stopped and back to the current role. Its actions are optional unless `required`, so that
/// orderings can require them later. `promotes` requires only the promotion. Nothing is stopped on the node `spared`.
fn restarted(inout work: Work, r: int, required: bool, promotes: bool, spared: int?) {
  let resource = work.resources[r]
  if resource.role == promoted { demote(work, r, not required, spared) }
  if resource.role > stopped { stop(work, r, not required, spared) }
  if resource.role > resource.next or resource.role <= stopped or resource.blocked { return }
  work := start(work, r, not required)
  // Creating the start may have lowered the next role, under no-quorum-policy=demote.
  if resource.role == promoted and work.resources[r].next == promoted {
    work := promote(work, r, not (required or promotes))
  }
  if spared != None {
    for a in those(work, r, plain(Start), spared)
      + those(work, r, plain(Promote), spared) { work.actions[a].pseudo := true }
  }
}

/// Schedules the required actions that lead from the current role to the next.
fn changed(given: Work, r: int): Work {
  let resource = given.resources[r]
  let from = max(stopped, resource.role)
  let next = resource.next
  if from == next { return given }
  if from == stopped {
    let up = start(given, r, false)
    return if up.resources[r].next == promoted then promote(up, r, false) else up
  }
  if from == promoted {
    let down = demote(given, r, false, None)
    return if next == unpromoted then down else stopFor(down, r, next)
  }
  if next == promoted { return promote(given, r, false) }
  return if from == started and next == unpromoted then given else stopFor(given, r, next)
}

/// Schedules a stop, followed by a start if the next role is Started.
fn stopFor(given: Work, r: int, next: int): Work {
  let down = stop(given, r, false, None)
  return if next == started then start(down, r, false) else down
}

/// Schedules a stop on every active node, except `spared` and the target of a partial migration that continues.
fn stop(inout work: Work, r: int, optional: bool, spared: int?) {
  let resource = work.resources[r]
  for h in resource.active {
    let arrives = match resource.migration {
      Some(m) => m.target == h and resource.place == Some(h)
      None => false
    }
    if not arrives and Some(h) != spared {
      let made = act(work, r, plain(Stop), Some(h), optional and resource.migration == None)
      work :=
        if resource.place == None then because(made, NoNode)
        else if spared != None then because(made, MultiplyActive)
        else made.work
      if not resource.managed { work.actions[made.action].runnable := false }
      work := beforeUnfencing(work, r, made.action, h)
    }
  }
}

/// Schedules a start on the assigned node. An unrunnable start is not made required.
fn start(given: Work, r: int, optional: bool): Work {
  let made = act(given, r, plain(Start), given.resources[r].place, true)
  var work = afterUnfencing(made.work, r, made.action, Implies)
  if work.actions[made.action].runnable and not optional {
    work.actions[made.action].optional := false
  }
  return work
}

fn demote(inout work: Work, r: int, optional: bool, spared: int?) {
  for h in work.resources[r].active {
    if Some(h) != spared { work := act(work, r, plain(Demote), Some(h), optional).work }
  }
}

/// Schedules a promotion, unless the start on that node is unrunnable; existing promotions then become unrunnable too.
fn promote(given: Work, r: int, optional: bool): Work {
  let assignedNode = given.resources[r].place
  let starts = if assignedNode == None then [] else those(given, r, plain(Start), assignedNode)
  if forall a in starts: given.actions[a].runnable {
    return act(given, r, plain(Promote), assignedNode, optional).work
  }
  var work = given
  for a in those(work, r, plain(Promote), assignedNode) { work.actions[a].runnable := false }
  return work
}

/// Schedules a live migration: migrate_to (unless it has already run), migrate_from, a stop on the source and a pseudo start.
fn migrate(given: Work, r: int, from: int): Work {
  let assignedNode = given.resources[r].place
  let partial = given.resources[r].migration != None
  let start = act(given, r, plain(Start), assignedNode, true)
  let stop = act(start.work, r, plain(Stop), Some(from), true)
  var work = stop.work
  if not partial {
    let migrateTo = act(work, r, plain(MigrateTo), Some(from), true)
    work := migrateTo.work
    work.actions[migrateTo.action].migratable := true
    work.actions[migrateTo.action].needs := work.actions[start.action].needs
  }
  let migrateFrom = act(work, r, plain(MigrateFrom), assignedNode, true)
  work := migrateFrom.work
  work.actions[migrateFrom.action].migratable := true
  work.actions[start.action].migratable := true
  work.actions[stop.action].migratable := true
  work.actions[start.action].pseudo := true
  if partial {
    work.actions[migrateFrom.action].needs := work.actions[start.action].needs
    work := orderTasks(work, r, Monitor, r, MigrateFrom, { After })
  } else {
    work := orderTasks(work, r, Monitor, r, MigrateTo, { After })
    work := orderTasks(work, r, MigrateTo, r, MigrateFrom, { After, Migrates })
  }
  work := orderTasks(work, r, MigrateFrom, r, Stop, { After, Migrates })
  return orderTasks(work, r, MigrateFrom, r, Start, { After, Migrates, Else })
}
