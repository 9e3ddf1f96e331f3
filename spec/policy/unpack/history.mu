/// Unpacks the operation history in the CIB's status section, to find each resource's current role, active nodes and failures.
/// This implements "Resource History" in Pacemaker Explained, the matching of anonymous clone instances to history, and
/// stop-orphan-resources. unpack/operations.mu interprets the individual entries.

use policy/actions/actions: ensureAction, taskKey, monitorKey
use policy/cib: Cib, History, OpHistoryEntry, ResourceEntry, formerOperations
use policy/ocf: exitNotRunning, showsHealthy, statusDone, statusPending, taskDemote, taskMigrateFrom, taskMonitor,
  taskPromote, taskStart, taskStop
use policy/unpack/migrations: markActive
use policy/unpack/operations: HistoryReplay, isProbe, unpackEntry
use policy/assign/node-scores: addScore
use policy/unpack/recovery: applyOnFail, recoverFromOfflineNode
use policy/unpack/remotes: containerOf, unpackRemoteAttributes, isHistoryReadable, updateFromConnection,
  finishRemoteNodes, linkRemovedGuests
use policy/unpack/resources: unpackResource
use policy/scores: infinity
use policy/state: Resource, SchedulerState, allNamed, activeNodeOf, noIndices, promoted, started, stopped, topOf,
  unknown
use policy/values: scoreValue

/// Reads the history of all nodes that may be running resources. Offline cluster nodes are skipped if both fencing and shutdown
/// locks are disabled.
fn unpackHistory(inout work: SchedulerState) {
  // Nodes are read in the order of the status section (`#state`), which determines the numbering of clone instances.
  var unread = [h for h in indices(work.cib.nodes) by scoreValue(work.nodes[h].attributes, "#state", 0)]
  work.nodesToFence := [h for h in unread where work.nodes[h].cause != None]
  var more = true
  // One node's history may show that a remote node is connected, so repeat until no further node becomes readable.
  while more limit 1_000 {
    more := false
    for h in unread {
      let readable =
        if work.nodes[h].kind == ClusterMember
          then work.options.fencing or work.options.shutdownLock != None or work.nodes[h].online
        else isHistoryReadable(work, h)
      if readable and work.cib.nodes[h].nodeState != None {
        work := unpackNodeHistory(work, h)
        unread := [o for o in unread where o != h]
        more := true
      }
    }
  }
  if work.options.fencing {
    for h in unread { work := unpackNodeHistory(work, h) }
    unread := [h for h in unread where work.cib.nodes[h].nodeState == None]
  }
  // The nodes of the bundle containers that must be stopped are known only now.
  for c in work.containersToStop { work := stopContainer(work, c) }
  work := finishRemoteNodes(markProbedStopped(work), unread)
}

/// Schedules a stop of a container on its current node.
fn stopContainer(work: SchedulerState, container: int): SchedulerState = match activeNodeOf(work, container) {
  Some(h) => ensureAction(work, container, taskKey(Stop), Some(h), false).work
  None => work
}

fn unpackNodeHistory(given: SchedulerState, h: int): SchedulerState = match given.cib.nodes[h].nodeState {
  None => given
  Some(p) =>
    unpackResourceHistories(
      if given.nodes[h].kind == ClusterMember then given else unpackRemoteAttributes(updateFromConnection(given, h), h),
      h,
      p.histories
    )
}

/// Reads all resource histories of one node. Those with only a negative probe take a fast path (see `markProbedStopped`).
fn unpackResourceHistories(inout work: SchedulerState, h: int, histories: list<History>) {
  var absent: list<int> = []
  let failing = { f.name for f in work.cib.nodes[h].failures }
  for history in histories {
    let named = allNamed(work, history.name)
    if size(named) == 1
      and isNegativeProbe(history.entries)
      and history.name not in failing
      and allowsFastPath(work.resources[named[0]], history) {
      absent := append(absent, named[0])
    } else if history.entries != [] {
      work := unpackResourceHistory(work, h, history)
    }
  }
  work.nodes[h].probedStopped := toSet(absent)
  work := linkRemovedGuests(work)
}

/// Whether a history is a single probe that found the resource stopped, as nearly all are in a large cluster.
fn isNegativeProbe(entries: list<OpHistoryEntry>): bool =
  size(entries) == 1
    and forall o in entries: isProbe(o) and o.status == statusDone and o.code == exitNotRunning and not o.isLastFailure

/// Whether a negative probe would change nothing about a resource except to mark it as probed.
fn allowsFastPath(resource: Resource, history: History): bool =
  resource.variant == Primitive
    and resource.unique
    and resource.number == history.number
    and resource.nextRole == resource.targetRole
    and not resource.failed
    and resource.migration == None
    and resource.contents == []

/// Marks the resources of the fast path as probed, in one pass.
fn markProbedStopped(given: SchedulerState): SchedulerState {
  let nodes = { h for h in indices(given.nodes) where given.nodes[h].probedStopped != {} }
  if nodes == {} { return given }
  return given with {
    resources: [
      given.resources[r] with {
        probed: given.resources[r].probed + { h for h in nodes where r in given.nodes[h].probedStopped }
      }
      for r in indices(given.resources)
    ]
  }
}

type ResourceLookup as "Found" = { work: SchedulerState, resource: int? }

/// Reads one resource's history on a node, and creates an orphan if no resource matches it.
fn unpackResourceHistory(given: SchedulerState, h: int, history: History): SchedulerState {
  let found = findResource(given, h, history)
  let known = match found.resource {
    Some(_) => found
    None => createOrphan(found.work, history)
  }
  return match known.resource {
    Some(r) => replayHistory(known.work, r, h, history)
    None => known.work
  }
}

/// The resource that a history belongs to. An instance of an anonymous clone is chosen by node, not by number.
fn findResource(work: SchedulerState, h: int, history: History): ResourceLookup {
  let named = [r for r in allNamed(work, history.name) where work.resources[r].members == []]
  let anonymous = first([r for r in named where not work.resources[r].unique])
  return match anonymous {
    Some(r) =>
      recordHistoryNumber(
        match work.resources[r].bundle {
          Some(b) =>
            ResourceLookup(
              work: work,
              resource: first([p.instance ?? r for p in work.resources[b].replicas where p.node == Some(h)])
            )
          None => findAnonymousInstance(work, topOf(work, r), h, history.name)
        },
        history
      )
    None =>
      ResourceLookup(work: work, resource: first([r for r in named where work.resources[r].number == history.number]))
  }
}

/// Records the instance number that history uses, if it differs from the instance's own.
fn recordHistoryNumber(given: ResourceLookup, history: History): ResourceLookup {
  var work = given.work
  if given.resource is Some(r) and work.resources[r].number != history.number {
    work.resources[r].renamed := true
    work.resources[r].alias := history.number
  }
  return ResourceLookup(work: work, resource: given.resource)
}

/// Chooses the primitive of an anonymous clone for a history on node `h`: from the instance that is already active there, or else
/// from the first inactive instance, or else from a new orphan instance. An orphan is also used for a second copy on one node, and
/// may be used on an offline or unclean node if the resource needs no fencing, so that the configured instance can start elsewhere.
fn findAnonymousInstance(given: SchedulerState, clone: int, h: int, name: text): ResourceLookup {
  var inactive: int? = None
  var here: int? = None
  var isSecondCopy = false
  for i in given.resources[clone].members {
    if here == None and not canSkipInstance(given.resources[i], h, inactive != None) {
      let r = memberNamed(given, i, name)
      let at = activeOrPendingNodes(given, i)
      if at != [] {
        if at[0] == h {
          if given.resources[r].active == [] { here := Some(r) } else { isSecondCopy := true }
        }
      } else if not isSecondCopy and inactive == None and not given.resources[i].blocked {
        if given.resources[r].pendingAt ?? h == h { inactive := Some(r) }
      }
    }
  }
  let chosen = if here == None and not isSecondCopy then inactive else here
  let node = given.nodes[h]
  let needsOrphan = match chosen {
    Some(r) =>
      given.resources[r].requires != Fencing
        and (not node.online or node.unclean)
        and node.kind != Guest
        and size([i for i in given.resources[clone].members where not given.resources[i].removed]) != size(given.nodes)
    None => true
  }
  if not needsOrphan { return ResourceLookup(work: given, resource: chosen) }
  // No configured instance can be used, so create an orphan instance.
  let entry = given.cib.resources[given.resources[clone].entry].members[0]
  let made = size(given.resources)
  let work = unpackResource(given, entry, Some(clone), Some(size(given.resources[clone].members)), true)
  return ResourceLookup(work: work, resource: Some(memberNamed(work, made, name)))
}

/// Whether `findAnonymousInstance` can skip a primitive instance: it is active elsewhere, or it is inactive and an inactive one was
/// already `found`.
fn canSkipInstance(instance: Resource, h: int, found: bool): bool =
  instance.members == []
    and if instance.active == [] then found and instance.pendingAt == None else instance.active[0] != h

fn memberNamed(work: SchedulerState, r: int, name: text): int =
  if work.resources[r].members == [] then r
  else first([m for m in work.resources[r].members where work.resources[m].name == name]) ?? r

/// The nodes on which a resource is active or has a pending operation.
fn activeOrPendingNodes(work: SchedulerState, r: int): list<int> {
  let resource = work.resources[r]
  if resource.members == [] {
    return match resource.pendingAt {
      Some(h) where not h in resource.active => append(resource.active, h)
      _ => resource.active
    }
  }
  var all: list<int> = []
  for m in resource.members { all := all + activeOrPendingNodes(work, m) }
  return all
}

/// Creates an orphan for a history that matches no configured resource. It is banned everywhere, or left unmanaged if
/// stop-orphan-resources is false.
fn createOrphan(given: SchedulerState, history: History): ResourceLookup {
  if exists r in allNamed(given, history.name): given.resources[r].members != [] {
    return ResourceLookup(work: given, resource: None)
  }
  var work = given
  if history.name not in work.entries { work.entries[history.name] := size(work.cib.resources) }
  work.resourcesOfEntry := append(work.resourcesOfEntry, noIndices)
  work.cib.resources := append(work.cib.resources, orphanEntry(work.cib, history))
  let r = size(work.resources)
  work := unpackResource(work, size(work.cib.resources) - 1, None, history.number, true)
  if work.resources[r].remoteNode is Some(h) { work.nodes[h].shutdown := true }
  if work.options.stopRemoved {
    addScore(work, r, None, -infinity, "it is not configured any more")
  } else {
    work.resources[r].managed := false
  }
  return ResourceLookup(work: work, resource: Some(r))
}

fn orphanEntry(cib: Cib, history: History): ResourceEntry =
  ResourceEntry(
    name: history.name,
    variant: Primitive,
    parent: None,
    members: [],
    class: history.class,
    provider: history.provider,
    type: history.type,
    meta: [],
    operations: formerOperations(cib, history.name)
  )

/// Replays a resource's operations on one node and applies the result. The resource keeps its highest role across all nodes.
fn replayHistory(inout work: SchedulerState, r: int, h: int, history: History) {
  let before = work.resources[r].role
  work.resources[r].role := unknown
  var replay = HistoryReplay(work: work, r: r, h: h, onFail: "ignore", failure: None)
  for o in history.entries { replay := unpackEntry(replay, o) }
  work := recordActiveMonitors(replay.work, r, h, history.entries)
  applyResourceState(work, r, h, replay.onFail)
  let target = work.resources[r].targetRole
  let next = work.resources[r].nextRole
  if target != unknown and (next == unknown or target < next) {
    work.resources[r].nextRole := target
  }
  if before > work.resources[r].role { work.resources[r].role := before }
}

/// Creates optional actions for the recurring monitors that have been running since the last start.
fn recordActiveMonitors(inout work: SchedulerState, r: int, h: int, entries: list<OpHistoryEntry>) {
  if not work.nodes[h].online { return }
  let since = lastStartIndex(entries)
  for i in indices(entries) {
    let o = entries[i]
    if i >= since
      and o.interval > 0
      and o.status != statusPending
      and o.task == taskMonitor
      and not isCancelled(entries, o) {
      work := ensureAction(work, r, monitorKey(o.interval), Some(h), true).work
    }
  }
}

/// Whether a recurring operation is recorded as cancelled (execution status 1), without a later result.
fn isCancelled(entries: list<OpHistoryEntry>, o: OpHistoryEntry): bool =
  o.interval > 0 and last([e.status for e in entries where e.task == o.task and e.interval == o.interval]) == Some(1)

/// The index at which the history of the current run begins. Without a recorded start, a promotion, demotion or successful
/// monitor implies one.
fn lastStartIndex(entries: list<OpHistoryEntry>): int {
  var stop = -1
  var start = -1
  var monitor = -1
  var change = -1
  for i in indices(entries) {
    let o = entries[i]
    if o.task == taskStop and o.status == statusDone {
      stop := i
    } else if o.task == taskStart or o.task == taskMigrateFrom {
      start := i
    } else if monitor <= stop and o.task == taskMonitor {
      if showsHealthy(o.code) { monitor := i }
    } else if o.task == taskPromote or o.task == taskDemote {
      change := i
    }
  }
  let begin = if start != -1 then start else if change != -1 then change else monitor
  return if begin < stop then max(begin, stop + 1) else begin
}

/// Applies the result of a node's history: records where the resource is probed and active, and schedules recovery by `onFail`.
/// On an unclean node, fencing replaces that recovery.
fn applyResourceState(inout work: SchedulerState, r: int, h: int, onFail: text) {
  let node = work.nodes[h]
  let isActive = work.resources[r].role > stopped
  if work.resources[r].role != unknown { markProbed(work, r, h) }
  if isActive and not node.online and not node.maintenance and work.resources[r].managed {
    recoverFromOfflineNode(work, r, h)
  }
  let recovery = if work.nodes[h].unclean then "ignore" else onFail
  applyOnFail(work, r, h, recovery, isActive)
  if work.resources[r].remoteNode is Some(n) and work.resources[r].failed and work.nodes[n].unclean {
    work.nodes[n].seen := true
  }
  if isActive {
    work := markActive(if onFail == "ignore" then addNodePriority(work, r, h) else work, r, h)
    if recovery != "ignore" {
      work.resources[r].failed := true
      if recovery != "demote" and recovery != "block" { work.resources[r].stopIfFailed := true }
    }
  } else {
    for a in work.resourceActions[r] {
      if work.actions[a].task == Stop and work.actions[a].node == Some(h) {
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
      setRole(work, r, started)
    _ => work
  }
}

/// Adds a resource's priority, plus 1 if it is promoted, to its node's total for priority-fencing-delay. A guest's resources
/// count for the node of its container.
fn addNodePriority(inout work: SchedulerState, r: int, h: int) {
  let resource = work.resources[r]
  if resource.priority == 0 { return }
  let nodes = match containerOf(work, h) {
    Some(c) => work.resources[c].active
    None => [h]
  }
  for n in nodes {
    work.nodes[n].priority := work.nodes[n].priority + resource.priority + (if resource.role == promoted then 1 else 0)
  }
}

fn setRole(inout work: SchedulerState, r: int, role: int) { work.resources[r].role := role }

/// Marks a resource as probed on a node. For an anonymous instance, its ancestors are marked too.
fn markProbed(inout work: SchedulerState, r: int, h: int) {
  work.resources[r].probed := work.resources[r].probed + { h }
  work := match work.resources[r].parent {
    Some(p) where not work.resources[r].unique => markProbed(work, p, h)
    _ => work
  }
}
