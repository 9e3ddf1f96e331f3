/// Records and undoes the assignment of a resource to a node, with its use of capacity. It also finds the clone instance that
/// shares a node with another resource, as `interleave` needs, and sorts nodes as placement-strategy prescribes.

use policy/unpack/replicas: instancesIn, seat
use policy/scores: infinity
use policy/state: Host, Work, available, nextOf, placeOf, roleOf, stopped, unknown

/// Assigns a primitive, or all primitives of a resource, to a node. Unless `forced`, the node must be available (or a guest) and
/// have a non-negative score. With `stopIfUnassigned`, a resource that gets no node is stopped.
fn put(inout work: Work, r: int, node: int?, forced: bool, stopIfUnassigned: bool) {
  if work.resources[r].members != [] {
    for m in work.resources[r].members { put(work, m, node, forced, stopIfUnassigned) }
    return
  }
  let fits = match node {
    Some(h) =>
      forced or (available(work.hosts[h]) or work.hosts[h].reach == Guest) and work.resources[r].scores[h] ?? -1 >= 0
    None => true
  }
  taken(work, r)
  work.resources[r].assigned := true
  work := match node {
    Some(h) where fits => loaded(work, r, h)
    _ => if stopIfUnassigned then ending(work, r) else work
  }
}

/// Records an assignment, and subtracts the resource's utilization from the node's capacity.
fn loaded(inout work: Work, r: int, h: int) {
  work.resources[r].place := Some(h)
  work.hosts[h].load := work.hosts[h].load + 1
  for attribute, amount in work.resources[r].uses {
    work.hosts[h].free[attribute] := match get(work.hosts[h].free, attribute) {
      Some(left) => left - amount
      None => 0
    }
  }
}

/// Sets the next role to Stopped. Existing stops become required, and starts and recurring actions unrunnable.
fn ending(inout work: Work, r: int) {
  work.resources[r].next := stopped
  for a in work.acts[r] {
    let action = work.actions[a]
    if action.task == Stop {
      work.actions[a].optional := false
    } else if action.task == Start or action.key.interval > 0 {
      work.actions[a].runnable := false
    }
  }
}

/// Undoes the assignment of a resource and its members.
fn taken(inout work: Work, r: int) {
  for m in work.resources[r].members { taken(work, m) }
  if work.resources[r].place is Some(h) {
    work.hosts[h].load := work.hosts[h].load - 1
    for attribute, amount in work.resources[r].uses {
      work.hosts[h].free[attribute] := (get(work.hosts[h].free, attribute) ?? 0) + amount
    }
  }
  work.resources[r].place := None
  work.resources[r].assigned := false
}

// ---------------------------------------------------------------- instances

fn anyBlocked(work: Work, r: int): bool =
  work.resources[r].blocked or exists m in work.resources[r].members: anyBlocked(work, m)

/// The single node of a resource: its current node if `useCurrent`, and otherwise its assigned node.
fn wholePlace(work: Work, r: int, useCurrent: bool): int? = if useCurrent then placeNow(work, r) else placeOf(work, r)

fn placeNow(work: Work, r: int): int? {
  let all = activeOn(work, r)
  return if size(all) == 1 then first(all) else None
}

fn activeOn(work: Work, r: int): set<int> {
  var all: set<int> = if work.resources[r].members == [] then toSet(work.resources[r].active) else {}
  for m in work.resources[r].members { all := all + activeOn(work, m) }
  return all
}

/// The instance of a clone or bundle that shares a node with `r`. If `r` has no single node, its allowed nodes are tried, best
/// first. `useCurrent` selects current nodes and roles instead of assigned ones.
fn compatible(work: Work, r: int, clone: int, role: int, useCurrent: bool): int? {
  // For comparison with a bundle's containers, a bundle node stands for the node that runs its container.
  let isBundle = work.resources[clone].sort == Bundle
  let sharedNode = if isBundle then seat(work, wholePlace(work, r, useCurrent)) else wholePlace(work, r, useCurrent)
  if sharedNode != None { return instanceAt(work, clone, sharedNode ?? 0, role, useCurrent) }
  let scores = work.resources[r].scores
  var found: int? = None
  for h in ranked(work, scores) {
    if found == None {
      found := instanceAt(work, clone, (if isBundle then seat(work, Some(h)) else None) ?? h, role, useCurrent)
    }
  }
  return found
}

/// The first unblocked instance on node `h` that has the role; `unknown` matches any role.
fn instanceAt(work: Work, clone: int, h: int, role: int, useCurrent: bool): int? =
  first(
    [
      i
      for i in instancesIn(work, clone)
      where (role == unknown or role == (if useCurrent then roleOf(work, i) else nextOf(work, i)))
        and not anyBlocked(work, i)
        and wholePlace(work, i, useCurrent) == Some(h)
    ]
  )

/// The allowed nodes, best first.
fn ranked(work: Work, scores: list<int?>): list<int> =
  [
    h
    for h in indices(scores)
    where scores[h] != None
    by if available(work.hosts[h]) then -(scores[h] ?? 0) else infinity, crowd(work, h), work.hosts[h].name
  ]

/// The sort key for nodes with equal scores: more free capacity first (balanced only), then fewer resources (except minimal).
fn crowd(work: Work, h: int): list<int> = match work.options.placement {
  Minimal => []
  Balanced => [size([o for o in work.hosts where roomier(o, work.hosts[h])]), work.hosts[h].load]
  _ => [work.hosts[h].load]
}

/// Whether `one` has more free capacity than `other`, by a majority of the utilization attributes in which they differ.
fn roomier(one: Host, other: Host): bool {
  var more = 0
  for attribute in keys(one.free) + keys(other.free) {
    let a = get(one.free, attribute) ?? 0
    let b = get(other.free, attribute) ?? 0
    more := if a > b then more + 1 else if a < b then more - 1 else more
  }
  return more > 0
}
