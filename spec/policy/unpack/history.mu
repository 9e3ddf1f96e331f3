/// Unpacks the operation history in the CIB's status section, to find each resource's current role, active nodes and failures.
/// This implements "Resource History" in Pacemaker Explained, the matching of anonymous clone instances to history, and
/// stop-orphan-resources. unpack/operations.mu interprets the individual entries.

use policy/actions/actions: act, plain, recurring
use policy/cib: History, Outcome, ResourceEntry
use policy/unpack/migrations: runsOn
use policy/unpack/operations: Reading, isProbe, read
use policy/assign/node-scores: prefer
use policy/unpack/recovery: remedied, withLoss
use policy/unpack/remotes: containerOf, heard, legible, reached, withConnections, withFormerGuests
use policy/unpack/resources: withResource
use policy/scores: infinity
use policy/state: Resource, Work, allNamed, current, nothing, promoted, started, stopped, topOf, unknown
use policy/values: score

/// Reads the history of all nodes that may be running resources. Offline cluster nodes are skipped if both fencing and shutdown
/// locks are disabled.
fn withHistory(inout work: Work) {
  // Nodes are read in the order of the status section, which determines the numbering of clone instances.
  var unread = [h for h in indices(work.cib.nodes) by score(work.hosts[h].attributes, "#state", 0)]
  work.losses := [h for h in unread where work.hosts[h].cause != None]
  var more = true
  // One node's history may show that a remote node is connected, so repeat until no further node becomes readable.
  while more limit 1_000 {
    more := false
    for h in unread {
      let readable =
        if work.hosts[h].reach == Member
          then work.options.fencing or work.options.shutdownLock != None or work.hosts[h].online
        else legible(work, h)
      if readable and work.cib.nodes[h].peer != None {
        work := withNode(work, h)
        unread := [o for o in unread where o != h]
        more := true
      }
    }
  }
  if work.options.fencing {
    for h in unread { work := withNode(work, h) }
    unread := [h for h in unread where work.cib.nodes[h].peer == None]
  }
  // The nodes of the bundle containers that must be stopped are known only now.
  for c in work.broken { work := stoppedWhere(work, c) }
  work := withConnections(withAbsences(work), unread)
}

/// Schedules a stop of a container on its current node.
fn stoppedWhere(work: Work, container: int): Work = match current(work, container) {
  Some(h) => act(work, container, plain(Stop), Some(h), false).work
  None => work
}

fn withNode(given: Work, h: int): Work = match given.cib.nodes[h].peer {
  None => given
  Some(p) =>
    withHistories(if given.hosts[h].reach == Member then given else heard(reached(given, h), h), h, p.histories)
}

/// Reads all resource histories of one node. Those with only a negative probe take a fast path (see `markProbedStopped`).
fn withHistories(inout work: Work, h: int, histories: list<History>) {
  var absent: list<int> = []
  let failing = { f.name for f in work.cib.nodes[h].failures }
  for history in histories {
    let named = allNamed(work, history.name)
    if size(named) == 1
      and isNegativeProbe(history.outcomes)
      and history.name not in failing
      and isUnremarkable(work.resources[named[0]], history) {
      absent := append(absent, named[0])
    } else if history.outcomes != [] {
      work := withOne(work, h, history)
    }
  }
  work.hosts[h].absent := toSet(absent)
  work := withFormerGuests(work)
}

/// Whether a history is a single probe that found the resource stopped, as nearly all are in a large cluster.
fn isNegativeProbe(entries: list<Outcome>): bool =
  size(entries) == 1 and forall o in entries: isProbe(o) and o.status == 0 and o.code == 7 and not o.latest

/// Whether a negative probe would change nothing about a resource except to mark it as probed.
fn isUnremarkable(resource: Resource, history: History): bool =
  resource.sort == Primitive
    and resource.unique
    and resource.number == history.number
    and resource.next == resource.target
    and not resource.failed
    and resource.migration == None
    and resource.contents == []

/// Marks the resources of the fast path as probed, in one pass.
fn withAbsences(given: Work): Work {
  let nodes = { h for h in indices(given.hosts) where given.hosts[h].absent != {} }
  if nodes == {} { return given }
  return given with {
    resources: [
      given.resources[r] with {
        probed: given.resources[r].probed + { h for h in nodes where r in given.hosts[h].absent }
      }
      for r in indices(given.resources)
    ]
  }
}

type Found = { work: Work, resource: int? }

/// Reads one resource's history on a node, and creates an orphan if no resource matches it.
fn withOne(given: Work, h: int, history: History): Work {
  let found = find(given, h, history)
  let known = match found.resource {
    Some(_) => found
    None => unconfigured(found.work, history)
  }
  return match known.resource {
    Some(r) => withOutcomes(known.work, r, h, history)
    None => known.work
  }
}

/// The resource that a history belongs to. An instance of an anonymous clone is chosen by node, not by number.
fn find(work: Work, h: int, history: History): Found {
  let named = [r for r in allNamed(work, history.name) where work.resources[r].members == []]
  let anonymous = first([r for r in named where not work.resources[r].unique])
  return match anonymous {
    Some(r) =>
      called(
        match work.resources[r].bundle {
          Some(b) =>
            Found(
              work: work,
              resource: first([p.instance ?? r for p in work.resources[b].replicas where p.host == Some(h)])
            )
          None => instanceOn(work, topOf(work, r), h, history.name)
        },
        history
      )
    None => Found(work: work, resource: first([r for r in named where work.resources[r].number == history.number]))
  }
}

/// Records the instance number that history uses, if it differs from the instance's own.
fn called(given: Found, history: History): Found {
  var work = given.work
  if given.resource is Some(r) and work.resources[r].number != history.number {
    work.resources[r].renamed := true
    work.resources[r].alias := history.number
  }
  return Found(work: work, resource: given.resource)
}

/// Chooses the primitive of an anonymous clone for a history on node `h`: from the instance that is already active there, or else
/// from the first inactive instance, or else from a new orphan instance.
fn instanceOn(given: Work, clone: int, h: int, name: text): Found {
  var inactive: int? = None
  var here: int? = None
  var skip = false
  for i in given.resources[clone].members {
    if here == None and not isBeside(given.resources[i], h, inactive != None) {
      let r = memberNamed(given, i, name)
      let at = seenOn(given, i)
      if at != [] {
        if at[0] == h {
          if given.resources[r].active == [] { here := Some(r) } else { skip := true }
        }
      } else if not skip and inactive == None and not given.resources[i].blocked {
        if given.resources[r].pendingAt ?? h == h { inactive := Some(r) }
      }
    }
  }
  let chosen = if here == None and not skip then inactive else here
  let node = given.hosts[h]
  let needsOrphan = match chosen {
    Some(r) =>
      given.resources[r].needs != Fencing
        and (not node.online or node.unclean)
        and node.reach != Guest
        and size([i for i in given.resources[clone].members where not given.resources[i].removed]) != size(given.hosts)
    None => true
  }
  if not needsOrphan { return Found(work: given, resource: chosen) }
  // No configured instance can be used, so create an orphan instance.
  let entry = given.cib.resources[given.resources[clone].entry].members[0]
  let made = size(given.resources)
  let work = withResource(given, entry, Some(clone), Some(size(given.resources[clone].members)), true)
  return Found(work: work, resource: Some(memberNamed(work, made, name)))
}

/// Whether `findAnonymousInstance` can skip a primitive instance: it is active elsewhere, or it is inactive and an inactive one was
/// already `found`.
fn isBeside(instance: Resource, h: int, found: bool): bool =
  instance.members == []
    and if instance.active == [] then found and instance.pendingAt == None else instance.active[0] != h

fn memberNamed(work: Work, r: int, name: text): int =
  if work.resources[r].members == [] then r
  else first([m for m in work.resources[r].members where work.resources[m].name == name]) ?? r

/// The nodes on which a resource is active or has a pending operation.
fn seenOn(work: Work, r: int): list<int> {
  let resource = work.resources[r]
  if resource.members == [] {
    return match resource.pendingAt {
      Some(h) where not h in resource.active => append(resource.active, h)
      _ => resource.active
    }
  }
  var all: list<int> = []
  for m in resource.members { all := all + seenOn(work, m) }
  return all
}

/// Creates an orphan for a history that matches no configured resource. It is banned everywhere, or left unmanaged if
/// stop-orphan-resources is false.
fn unconfigured(given: Work, history: History): Found {
  if exists r in allNamed(given, history.name): given.resources[r].members != [] {
    return Found(work: given, resource: None)
  }
  var work = given
  let entry = ResourceEntry(
    name: history.name,
    sort: Primitive,
    parent: None,
    members: [],
    class: history.class,
    provider: history.provider,
    type: history.type,
    meta: [],
    operations: []
  )
  if history.name not in work.entries { work.entries[history.name] := size(work.cib.resources) }
  work.namesakes := append(work.namesakes, nothing)
  work.cib.resources := append(work.cib.resources, entry)
  let r = size(work.resources)
  work := withResource(work, size(work.cib.resources) - 1, None, history.number, true)
  if work.resources[r].connects is Some(h) { work.hosts[h].shutdown := true }
  if work.options.stopRemoved {
    prefer(work, r, None, -infinity, "it is not configured any more")
  } else {
    work.resources[r].managed := false
  }
  return Found(work: work, resource: Some(r))
}

/// Replays a resource's operations on one node and applies the result. The resource keeps its highest role across all nodes.
fn withOutcomes(inout work: Work, r: int, h: int, history: History) {
  let before = work.resources[r].role
  work.resources[r].role := unknown
  var replay = Reading(work: work, r: r, h: h, remedy: "ignore", failure: None)
  for o in history.outcomes { replay := read(replay, o) }
  work := withMonitors(replay.work, r, h, history.outcomes)
  withState(work, r, h, replay.remedy)
  let target = work.resources[r].target
  let next = work.resources[r].next
  if target != unknown and (next == unknown or target < next) { work.resources[r].next := target }
  if before > work.resources[r].role { work.resources[r].role := before }
}

/// Creates optional actions for the recurring monitors that have been running since the last start.
fn withMonitors(inout work: Work, r: int, h: int, entries: list<Outcome>) {
  if not work.hosts[h].online { return }
  let since = sinceStart(entries)
  for i in indices(entries) {
    let o = entries[i]
    if i >= since and o.interval > 0 and o.status != -1 and o.task == "monitor" {
      work := act(work, r, recurring(o.interval), Some(h), true).work
    }
  }
}

/// The index at which the history of the current run begins. Without a recorded start, a promotion, demotion or successful
/// monitor implies one.
fn sinceStart(entries: list<Outcome>): int {
  var stop = -1
  var start = -1
  var monitor = -1
  var change = -1
  for i in indices(entries) {
    let o = entries[i]
    if o.task == "stop" and o.status == 0 {
      stop := i
    } else if o.task == "start" or o.task == "migrate_from" {
      start := i
    } else if monitor <= stop and o.task == "monitor" {
      if o.code == 0 or o.code == 8 { monitor := i }
    } else if o.task == "promote" or o.task == "demote" {
      change := i
    }
  }
  let begin = if start != -1 then start else if change != -1 then change else monitor
  return if begin < stop then max(begin, stop + 1) else begin
}

/// Applies the result of a node's history: records where the resource is probed and active, and schedules recovery by `onFail`.
/// On an unclean node, fencing replaces that recovery.
fn withState(inout work: Work, r: int, h: int, onFail: text) {
  let node = work.hosts[h]
  let isActive = work.resources[r].role > stopped
  if work.resources[r].role != unknown { withProbe(work, r, h) }
  if isActive and not node.online and not node.maintenance and work.resources[r].managed {
    withLoss(work, r, h)
  }
  let recovery = if work.hosts[h].unclean then "ignore" else onFail
  remedied(work, r, h, recovery, isActive)
  if work.resources[r].connects is Some(n) and work.resources[r].failed and work.hosts[n].unclean {
    work.hosts[n].heard := true
  }
  if isActive {
    work := runsOn(if onFail == "ignore" then withImportance(work, r, h) else work, r, h)
    if recovery != "ignore" {
      work.resources[r].failed := true
      if recovery != "demote" and recovery != "block" { work.resources[r].stops := true }
    }
  } else {
    for a in work.acts[r] {
      if work.actions[a].task == Stop and work.actions[a].host == Some(h) {
        work.actions[a].optional := true
      }
    }
    if work.resources[r].alias != None and work.resources[r].number != None {
      work.resources[r].renamed := false
      work.resources[r].alias := None
    }
  }
  work := match work.resources[r].migration {
    Some(m) where m.source == h and work.resources[r].role == stopped and work.resources[r].active != [] =>
      withRole(work, r, started)
    _ => work
  }
}

/// Adds a resource's priority, plus 1 if it is promoted, to its node's total for priority-fencing-delay. A guest's resources
/// count for the node of its container.
fn withImportance(inout work: Work, r: int, h: int) {
  let resource = work.resources[r]
  if resource.priority == 0 { return }
  let nodes = match containerOf(work, h) {
    Some(c) => work.resources[c].active
    None => [h]
  }
  for n in nodes {
    work.hosts[n].importance :=
      work.hosts[n].importance + resource.priority + (if resource.role == promoted then 1 else 0)
  }
}

fn withRole(inout work: Work, r: int, role: int) { work.resources[r].role := role }

/// Marks a resource as probed on a node. For an anonymous instance, its ancestors are marked too.
fn withProbe(inout work: Work, r: int, h: int) {
  work.resources[r].probed := work.resources[r].probed + { h }
  work := match work.resources[r].parent {
    Some(p) where not work.resources[r].unique => withProbe(work, p, h)
    _ => work
  }
}
