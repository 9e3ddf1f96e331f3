/// Records and undoes the assignment of a resource to a node, with its use of capacity. It also finds the clone instance that
/// shares a node with another resource, as `interleave` needs, and sorts nodes as placement-strategy prescribes.

use policy/unpack/replicas: instancesIn, containerNode
use policy/scores: infinity
use policy/state: SchedulerNode, SchedulerState, available, nextRoleOf, assignedNodeOf, roleOf, stopped, unknown

/// Assigns a primitive, or all primitives of a resource, to a node. Unless `forced`, the node must be available (or a guest) and
/// have a non-negative score. With `stopIfUnassigned`, a resource that gets no node is stopped.
fn assignTo(inout work: SchedulerState, r: int, node: int?, forced: bool, stopIfUnassigned: bool) {
  if work.resources[r].members != [] {
    for m in work.resources[r].members { assignTo(work, m, node, forced, stopIfUnassigned) }
    return
  }
  let fits = match node {
    Some(h) =>
      forced or (available(work.nodes[h]) or work.nodes[h].kind == Guest) and work.resources[r].scores[h] ?? -1 >= 0
    None => true
  }
  unassign(work, r)
  work.resources[r].assigned := true
  work := match node {
    Some(h) where fits => recordAssignment(work, r, h)
    _ => if stopIfUnassigned then stopUnassigned(work, r) else work
  }
}

/// Records an assignment, and subtracts the resource's utilization from the node's capacity.
fn recordAssignment(inout work: SchedulerState, r: int, h: int) {
  work.resources[r].assignedNode := Some(h)
  work.nodes[h].assignedCount := work.nodes[h].assignedCount + 1
  for attribute, amount in work.resources[r].utilization {
    work.nodes[h].capacity[attribute] := match get(work.nodes[h].capacity, attribute) {
      Some(left) => left - amount
      None => 0
    }
  }
}

/// Sets the next role to Stopped. Existing stops become required, and starts and recurring actions unrunnable.
fn stopUnassigned(inout work: SchedulerState, r: int) {
  work.resources[r].nextRole := stopped
  for a in work.resourceActions[r] {
    let action = work.actions[a]
    if action.task == Stop {
      work.actions[a].optional := false
    } else if action.task == Start or action.key.interval > 0 {
      work.actions[a].runnable := false
    }
  }
}

/// Undoes the assignment of a resource and its members.
fn unassign(inout work: SchedulerState, r: int) {
  for m in work.resources[r].members { unassign(work, m) }
  if work.resources[r].assignedNode is Some(h) {
    work.nodes[h].assignedCount := work.nodes[h].assignedCount - 1
    for attribute, amount in work.resources[r].utilization {
      work.nodes[h].capacity[attribute] := (get(work.nodes[h].capacity, attribute) ?? 0) + amount
    }
  }
  work.resources[r].assignedNode := None
  work.resources[r].assigned := false
}

// ---------------------------------------------------------------- instances

fn anyBlocked(work: SchedulerState, r: int): bool =
  work.resources[r].blocked or exists m in work.resources[r].members: anyBlocked(work, m)

/// The single node of a resource: its current node if `useCurrent`, and otherwise its assigned node.
fn singleNodeOf(work: SchedulerState, r: int, useCurrent: bool): int? =
  if useCurrent then singleActiveNode(work, r) else assignedNodeOf(work, r)

fn singleActiveNode(work: SchedulerState, r: int): int? {
  let all = activeOn(work, r)
  return if size(all) == 1 then first(all) else None
}

fn activeOn(work: SchedulerState, r: int): set<int> {
  var all: set<int> = if work.resources[r].members == [] then toSet(work.resources[r].active) else {}
  for m in work.resources[r].members { all := all + activeOn(work, m) }
  return all
}

/// The instance of a clone or bundle that shares a node with `r`. If `r` has no single node, its allowed nodes are tried, best
/// first. `useCurrent` selects current nodes and roles instead of assigned ones.
fn compatibleInstance(work: SchedulerState, r: int, clone: int, role: int, useCurrent: bool): int? {
  // For comparison with a bundle's containers, a bundle node stands for the node that runs its container.
  let isBundle = work.resources[clone].variant == Bundle
  let sharedNode =
    if isBundle then containerNode(work, singleNodeOf(work, r, useCurrent)) else singleNodeOf(work, r, useCurrent)
  if sharedNode != None { return instanceAt(work, clone, sharedNode ?? 0, role, useCurrent) }
  let scores = work.resources[r].scores
  var found: int? = None
  for h in rankedNodes(work, scores) {
    if found == None {
      found := instanceAt(work, clone, (if isBundle then containerNode(work, Some(h)) else None) ?? h, role, useCurrent)
    }
  }
  return found
}

/// The first unblocked instance on node `h` that has the role; `unknown` matches any role.
fn instanceAt(work: SchedulerState, clone: int, h: int, role: int, useCurrent: bool): int? =
  first(
    [
      i
      for i in instancesIn(work, clone)
      where (role == unknown or role == (if useCurrent then roleOf(work, i) else nextRoleOf(work, i)))
        and not anyBlocked(work, i)
        and singleNodeOf(work, i, useCurrent) == Some(h)
    ]
  )

/// The allowed nodes, best first.
fn rankedNodes(work: SchedulerState, scores: list<int?>): list<int> =
  [
    h
    for h in indices(scores)
    where scores[h] != None
    by if available(work.nodes[h]) then -(scores[h] ?? 0) else infinity, loadKey(work, h), work.nodes[h].name
  ]

/// The sort key for nodes with equal scores: more free capacity first (balanced only), then fewer resources (except minimal).
fn loadKey(work: SchedulerState, h: int): list<int> = match work.options.placement {
  Minimal => []
  Balanced => [size([o for o in work.nodes where hasMoreCapacity(o, work.nodes[h])]), work.nodes[h].assignedCount]
  _ => [work.nodes[h].assignedCount]
}

/// Whether `one` has more free capacity than `other`, by a majority of the utilization attributes in which they differ.
fn hasMoreCapacity(one: SchedulerNode, other: SchedulerNode): bool {
  var more = 0
  for attribute in keys(one.capacity) + keys(other.capacity) {
    let a = get(one.capacity, attribute) ?? 0
    let b = get(other.capacity, attribute) ?? 0
    more := if a > b then more + 1 else if a < b then more - 1 else more
  }
  return more > 0
}
