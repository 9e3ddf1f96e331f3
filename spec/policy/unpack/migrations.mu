/// Determines from history where a resource is active after a live migration that is complete, partial, dangling or failed
/// ("Migrating Resources" in Pacemaker Explained). `markActive` also applies the meta-attribute multiple-active.

use policy/cib: OpHistoryEntry
use policy/ocf: exitNotRunning, exitOk, statusDone, statusPending, taskMigrateFrom, taskMigrateTo, taskMonitor,
  taskStart, taskStop
use policy/unpack/failures: historyOn
use policy/assign/node-scores: banEverywhere, addScore
use policy/scores: infinity
use policy/state: Migration, Resource, SchedulerState, started, stopped
use policy/values: textValue

fn nodeNamed(work: SchedulerState, name: text?): int? =
  first([h for h in indices(work.nodes) where Some(work.nodes[h].name) == name])

/// Whether `a` happened after `b`: by call ID on the same node, and otherwise by timestamp. A pending one (call ID -1) is the newest.
fn isNewer(a: OpHistoryEntry, b: OpHistoryEntry, sameNode: bool): bool {
  if a.call < 0 and b.call < 0 { return false }
  if sameNode and a.call >= 0 and b.call >= 0 and a.call != b.call { return a.call > b.call }
  if a.call >= 0 and b.call >= 0 { return a.changed ?? -1 > b.changed ?? -1 and b.changed != None }
  return a.call < 0
}

/// Whether node `h` has a start, stop or migration that is newer than the operation `than` of node `from`.
fn movedAfter(work: SchedulerState, r: int, h: int, than: OpHistoryEntry, from: int): bool =
  exists o in historyOn(work, r, h):
    o != than
      and (o.task == taskStart or o.task == taskStop or o.task == taskMigrateTo or o.task == taskMigrateFrom)
      and isNewer(o, than, h == from)

/// Whether a monitor on `h` found the resource stopped after the operation `than` of node `from`.
fn stoppedAfter(work: SchedulerState, r: int, h: int, than: OpHistoryEntry, from: int): bool =
  exists o in historyOn(work, r, h):
    o.task == taskMonitor and o.code == exitNotRunning and o.status == statusDone and isNewer(o, than, h == from)

/// Interprets a successful migrate_to on `h`, unless newer operations supersede it. If migrate_from succeeded, the migration is
/// dangling: the source must still be stopped. If it is pending or absent, the migration is partial. If it failed, the resource
/// may be active on both nodes.
fn unpackMigration(inout work: SchedulerState, r: int, h: int, o: OpHistoryEntry) {
  let target = nodeNamed(work, o.target)
  if target == None { return }
  let t = target ?? 0
  let arrival = first([a for a in historyOn(work, r, t) where a.task == taskMigrateFrom and a.source == o.source])
  let newerOnSource = movedAfter(work, r, h, o, h)
  if arrival != None and newerOnSource { return }
  let than = arrival ?? o
  let at = if arrival == None then h else t
  let newerOnTarget = movedAfter(work, r, t, than, at) or stoppedAfter(work, r, t, than, at)
  if newerOnSource and newerOnTarget { return }
  match arrival {
    Some(a) where a.status == statusDone and a.code == exitOk => {
      work.resources[r].role := stopped
      work.resources[r].dangling := append(work.resources[r].dangling, h)
      return
    }
    _ => work.resources[r].role := started
  }
  let activeOnTarget = not newerOnTarget and work.nodes[t].online
  let failed = match arrival {
    Some(a) => a.status != statusPending
    None => false
  }
  if failed {
    work := if activeOnTarget then markActive(work, r, t) else markMigrationFailed(work, r)
    return
  }
  if work.nodes[t].online and historyOn(work, r, t) == [] { return }
  if activeOnTarget {
    markActive(work, r, t)
    if work.nodes[h].online { work.resources[r].migration := Some(Migration(source: h, target: t)) }
    return
  }
  work := if newerOnSource then work else markMigrationFailed(work, r)
}

/// Marks a resource as failed and unmigratable, so that it is recovered by a stop and a start.
fn markMigrationFailed(inout work: SchedulerState, r: int) {
  work.resources[r].failed := true
  work.resources[r].stopIfFailed := true
  work.resources[r].migratable := false
}

/// Interprets a failed migrate_to or migrate_from on `h`. The resource counts as active on the other node too, if that is online
/// and has history for it, none of it newer.
fn unpackFailedMigration(inout work: SchedulerState, r: int, h: int, o: OpHistoryEntry) {
  let onSource = o.task == taskMigrateTo
  let found = nodeNamed(work, if onSource then o.target else o.source)
  if found == None { return }
  let other = found ?? 0
  work.resources[r].role := started
  let history = historyOn(work, r, other)
  let matching = first(
    [
      a
      for a in history
      where a.task == (if onSource then taskMigrateFrom else taskMigrateTo)
        and a.source == o.source
        and a.code == exitOk
        and a.status == statusDone
    ]
  )
  let than = matching ?? o
  let at = if matching == None then h else other
  let superseded = movedAfter(work, r, other, than, at) or stoppedAfter(work, r, other, than, at)
  if history != [] and not superseded {
    work := if work.nodes[other].online then markActive(work, r, other) else work
    return
  }
  if onSource and not movedAfter(work, r, h, o, h) {
    work.resources[r].dangling := append(work.resources[r].dangling, h)
  }
}

/// Records that a resource and its ancestors are active on a node. A primitive on a node in maintenance becomes unmanaged.
fn markActive(inout work: SchedulerState, r: int, h: int) {
  if h in work.resources[r].active { return }
  work.resources[r].active := append(work.resources[r].active, h)
  if work.resources[r].variant == Primitive and work.nodes[h].maintenance {
    work.resources[r].managed := false
    work.resources[r].maintenance := true
  }
  let resource = work.resources[r]
  if not resource.managed {
    addScore(work, r, Some(h), infinity, "it is not managed, and runs there")
    var ancestor = resource.parent
    while ancestor != None limit 10 {
      let p = ancestor ?? 0
      work.resources[p].active := append(work.resources[p].active, h)
      ancestor := work.resources[p].parent
    }
    return
  }
  if resource.variant == Primitive and isMultiplyActive(work, resource) {
    applyMultipleActive(work, r)
  }
  work := match resource.parent {
    Some(p) => markActive(work, p, h)
    None => work
  }
}

/// Whether a resource is active on several nodes. Unless it requires fencing, only clean online nodes count.
fn isMultiplyActive(work: SchedulerState, resource: Resource): bool {
  let counted = [
    h
    for h in resource.active
    where resource.requires == Fencing or work.nodes[h].online and not work.nodes[h].unclean
  ]
  return size(counted) > 1
}

/// Applies multiple-active=stop_only or block. actions/primitives.mu handles the values that restart the resource.
fn applyMultipleActive(inout work: SchedulerState, r: int) {
  let policy = get(work.resources[r].meta, "multiple-active")
  match policy {
    Some(v) where v.text == "stop_only" => work := banEverywhere(
      work,
      r,
      "it runs twice, and multiple-active says to stop"
    )
    Some(v) where v.text == "block" => {
      let affected = match work.resources[r].parent {
        Some(p) where work.resources[p].variant != Clone
          and textValue(work.resources[p].meta, "multiple-active", "") == "block" => work.resources[p].members
        _ => [r]
      }
      for m in affected {
        work.resources[m] := work.resources[m] with { managed: false, blocked: true }
      }
    }
    _ => ignore "the resource is restarted when its actions are scheduled"
  }
}
