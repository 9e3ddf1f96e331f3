/// Determines from history where a resource is active after a live migration that is complete, partial, dangling or failed
/// ("Migrating Resources" in Pacemaker Explained). `markActive` also applies the meta-attribute multiple-active.

use policy/cib: Outcome
use policy/unpack/failures: recorded
use policy/assign/node-scores: forbid, prefer
use policy/scores: infinity
use policy/state: Migration, Resource, Work, started, stopped
use policy/values: word

fn hostNamed(work: Work, name: text?): int? =
  first([h for h in indices(work.hosts) where Some(work.hosts[h].name) == name])

/// Whether `a` happened after `b`: by call ID on the same node, and otherwise by timestamp. A pending operation is the newest.
fn newer(a: Outcome, b: Outcome, sameNode: bool): bool {
  if a.call < 0 and b.call < 0 { return false }
  if sameNode and a.call >= 0 and b.call >= 0 and a.call != b.call { return a.call > b.call }
  if a.call >= 0 and b.call >= 0 { return a.changed ?? -1 > b.changed ?? -1 and b.changed != None }
  return a.call < 0
}

/// Whether node `h` has a start, stop or migration that is newer than the operation `than` of node `from`.
fn movedAfter(work: Work, r: int, h: int, than: Outcome, from: int): bool =
  exists o in recorded(work, r, h):
    o != than
      and (o.task == "start" or o.task == "stop" or o.task == "migrate_to" or o.task == "migrate_from")
      and newer(o, than, h == from)

/// Whether a monitor on `h` found the resource stopped after the operation `than` of node `from`.
fn stoppedAfter(work: Work, r: int, h: int, than: Outcome, from: int): bool =
  exists o in recorded(work, r, h): o.task == "monitor" and o.code == 7 and o.status == 0 and newer(o, than, h == from)

/// Interprets a successful migrate_to on `h`, unless newer operations supersede it. If migrate_from succeeded, the migration is
/// dangling: the source must still be stopped. If it is pending or absent, the migration is partial. If it failed, the resource
/// may be active on both nodes.
fn migrated(inout work: Work, r: int, h: int, o: Outcome) {
  let target = hostNamed(work, o.target)
  if target == None { return }
  let t = target ?? 0
  let arrival = first([a for a in recorded(work, r, t) where a.task == "migrate_from" and a.source == o.source])
  let newerOnSource = movedAfter(work, r, h, o, h)
  if arrival != None and newerOnSource { return }
  let than = arrival ?? o
  let at = if arrival == None then h else t
  let newerOnTarget = movedAfter(work, r, t, than, at) or stoppedAfter(work, r, t, than, at)
  if newerOnSource and newerOnTarget { return }
  match arrival {
    Some(a) where a.status == 0 and a.code == 0 => {
      work.resources[r].role := stopped
      work.resources[r].dangling := append(work.resources[r].dangling, h)
      return
    }
    _ => work.resources[r].role := started
  }
  let activeOnTarget = not newerOnTarget and work.hosts[t].online
  let failed = match arrival {
    Some(a) => a.status != -1
    None => false
  }
  if failed {
    work := if activeOnTarget then runsOn(work, r, t) else lost(work, r)
    return
  }
  if work.hosts[t].online and recorded(work, r, t) == [] { return }
  if activeOnTarget {
    runsOn(work, r, t)
    if work.hosts[h].online { work.resources[r].migration := Some(Migration(source: h, target: t)) }
    return
  }
  work := if newerOnSource then work else lost(work, r)
}

/// Marks a resource as failed and unmigratable, so that it is recovered by a stop and a start.
fn lost(inout work: Work, r: int) {
  work.resources[r].failed := true
  work.resources[r].stops := true
  work.resources[r].migratable := false
}

/// Interprets a failed migrate_to or migrate_from on `h`. The resource counts as active on the other node too, if that is online
/// and has history for it, none of it newer.
fn leftOver(inout work: Work, r: int, h: int, o: Outcome) {
  let onSource = o.task == "migrate_to"
  let found = hostNamed(work, if onSource then o.target else o.source)
  if found == None { return }
  let other = found ?? 0
  work.resources[r].role := started
  let history = recorded(work, r, other)
  let matching = first(
    [
      a
      for a in history
      where a.task == (if onSource then "migrate_from" else "migrate_to")
        and a.source == o.source
        and a.code == 0
        and a.status == 0
    ]
  )
  let than = matching ?? o
  let at = if matching == None then h else other
  let superseded = movedAfter(work, r, other, than, at) or stoppedAfter(work, r, other, than, at)
  if history != [] and not superseded {
    work := if work.hosts[other].online then runsOn(work, r, other) else work
    return
  }
  if onSource and not movedAfter(work, r, h, o, h) {
    work.resources[r].dangling := append(work.resources[r].dangling, h)
  }
}

/// Records that a resource and its ancestors are active on a node. A primitive on a node in maintenance becomes unmanaged.
fn runsOn(inout work: Work, r: int, h: int) {
  if h in work.resources[r].active { return }
  work.resources[r].active := append(work.resources[r].active, h)
  if work.resources[r].sort == Primitive and work.hosts[h].maintenance {
    work.resources[r].managed := false
    work.resources[r].maintenance := true
  }
  let resource = work.resources[r]
  if not resource.managed {
    prefer(work, r, Some(h), infinity, "it is not managed, and runs there")
    var ancestor = resource.parent
    while ancestor != None limit 10 {
      let p = ancestor ?? 0
      work.resources[p].active := append(work.resources[p].active, h)
      ancestor := work.resources[p].parent
    }
    return
  }
  if resource.sort == Primitive and severally(work, resource) { tooOften(work, r) }
  work := match resource.parent {
    Some(p) => runsOn(work, p, h)
    None => work
  }
}

/// Whether a resource is active on several nodes. Unless it requires fencing, only clean online nodes count.
fn severally(work: Work, resource: Resource): bool {
  let counted = [
    h
    for h in resource.active
    where resource.needs == Fencing or work.hosts[h].online and not work.hosts[h].unclean
  ]
  return size(counted) > 1
}

/// Applies multiple-active=stop_only or block. actions/primitives.mu handles the values that restart the resource.
fn tooOften(inout work: Work, r: int) {
  let policy = get(work.resources[r].meta, "multiple-active")
  match policy {
    Some(v) where v.text == "stop_only" => work := forbid(work, r, "it runs twice, and multiple-active says to stop")
    Some(v) where v.text == "block" => {
      let affected = match work.resources[r].parent {
        Some(p) where work.resources[p].sort != Clone
          and word(work.resources[p].meta, "multiple-active", "") == "block" => work.resources[p].members
        _ => [r]
      }
      for m in affected {
        work.resources[m] := work.resources[m] with { managed: false, blocked: true }
      }
    }
    _ => ignore "the resource is restarted when its actions are scheduled"
  }
}
