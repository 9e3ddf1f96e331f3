/// Bans resources from nodes without enough free capacity. This implements utilization attributes ("Utilization and Placement
/// Strategy" in Pacemaker Explained), which count only under a non-default placement-strategy.

use policy/constraints/colocations: followersOf, wishesOf
use policy/assign/assignment: roomier
use policy/assign/node-scores: prefer
use policy/unpack/replicas: containers
use policy/unpack/resources: colocated
use policy/scores: infinity
use policy/state: Pull, Work, available, unknown

/// If no node can hold the resource with all that are colocated with it, `node` is the node with the most free capacity.
type Room = { work: Work, host: int? }

/// Bans a resource from the nodes that cannot hold it together with its mandatory colocations. If no node can, it is banned only
/// from those that cannot hold it alone.
fn withRoom(given: Work, r: int): Room {
  if given.options.placement == ByScore { return Room(work: given, host: None) }
  let scores = given.resources[r].scores
  let usable = [h for h in indices(given.hosts) where available(given.hosts[h]) and scores[h] ?? -1 >= 0]
  let combined = needs(given, chained(given, r, r, {}))
  let anyFits = exists h in usable: enough(given.hosts[h].free, combined)
  let wanted = if anyFits then combined else given.resources[r].uses
  var work = given
  for h in usable {
    if not enough(given.hosts[h].free, wanted) {
      prefer(work, r, Some(h), -infinity, "there is no room for it")
    }
  }
  if anyFits { return Room(work: work, host: None) }
  return Room(
    work: work,
    host: first([h for h in usable where no o in usable: roomier(given.hosts[o], given.hosts[h])])
  )
}

fn enough(free: map<text, int>, wanted: map<text, int>): bool =
  forall attribute, amount in wanted: amount <= get(free, attribute) ?? 0

/// The resources that are linked to `r` by mandatory colocations, transitively. The search began at `origin`.
fn chained(work: Work, r: int, origin: int, seen: set<int>): set<int> {
  if r in seen { return seen }
  var all = seen + { r }
  if whole(work, r) {
    for m in work.resources[r].members { all := chained(work, m, origin, all) }
    return all
  }
  for i in wishesOf(work, r) {
    let c = work.colocations[i]
    if c.primary != origin and binds(work, c) { all := chained(work, c.primary, origin, all) }
  }
  for i in followersOf(work, r) {
    let c = work.colocations[i]
    // A dependent that is not a clone may run with any instance, so it is not counted.
    let anyInstance = work.resources[r].sort == Clone and work.resources[c.dependent].sort != Clone
    if c.dependent != origin and not anyInstance and binds(work, c) {
      all := chained(work, c.dependent, origin, all)
    }
  }
  return all
}

/// Whether `r` is a group whose members run on one node.
fn whole(work: Work, r: int): bool =
  work.resources[r].sort == Group and (colocated(work, r) or work.resources[r].parent != None)

/// Whether a colocation is mandatory and applies to the next roles of both resources.
fn binds(work: Work, c: Pull): bool =
  c.score >= infinity
    and (c.dependentRole == unknown or c.dependentRole == work.resources[c.dependent].next)
    and (c.primaryRole == unknown or c.primaryRole == work.resources[c.primary].next)

/// The total utilization of those resources that are not yet assigned.
fn needs(work: Work, all: set<int>): map<text, int> {
  var sum: map<text, int> = {}
  for r in all { sum := plusNeeds(work, r, all, sum) }
  return sum
}

/// Adds the utilization of one resource. A clone or bundle counts as one instance, and members that are in `all` are not counted
/// twice.
fn plusNeeds(work: Work, r: int, all: set<int>, before: map<text, int>): map<text, int> {
  let resource = work.resources[r]
  if resource.assigned { return before }
  var sum = before
  match resource.sort {
    Primitive => {
      for attribute, amount in resource.uses {
        sum[attribute] := (get(sum, attribute) ?? 0) + amount
      }
    }
    Group => {
      for m in if whole(work, r) then resource.members else take(resource.members, 1) {
        if m not in all { sum := plusNeeds(work, m, all, sum) }
      }
    }
    Bundle => {
      for c in take(containers(work, r), 1) {
        if c not in all { sum := plusNeeds(work, c, all, sum) }
      }
    }
    Clone => {
      let near = [i for i in resource.members where exists m in work.resources[i].members: m in all]
      for i in near {
        if i not in all { sum := plusNeeds(work, i, all, sum) }
      }
      if near == [] and no i in resource.members: i in all {
        for i in take(resource.members, 1) { sum := plusNeeds(work, i, all, sum) }
      }
    }
  }
  return sum
}
