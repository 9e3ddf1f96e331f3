/// Turns location constraints and stickiness into node scores. This implements "Deciding Which Nodes a Resource Can Run On" in
/// Pacemaker Explained, with location rules, resource-discovery and resource-stickiness.

use policy/cib: Location
use policy/assign/node-scores: preferOne
use policy/unpack/replicas: cloneIn
use policy/unpack/resources: colocated
use policy/state: Discovery, Resource, Spot, Work, promoted, stopped, unknown
use policy/values: holdsOn

/// Evaluates a location constraint on every node, and records it as a `LocationScores`. `applyLocations` applies the scores later.
fn withLocation(inout work: Work, l: Location) {
  let scores: list<int?> = [
    if holdsOn(l.rule, h.attributes)
      then match l.attribute {
        None => Some(l.score)
        Some(name) => match get(h.attributes, name) {
          Some(v) => v.score
          None => None
        }
      }
    else None
    for h in work.hosts
  ]
  let location = Spot(
    name: l.name,
    resource: l.resource,
    // A constraint for the Started or Unpromoted role applies to every role.
    role: if l.role == stopped or l.role == promoted then l.role else unknown,
    scores: scores,
    discovery: if l.discovery == "never" then Never else if l.discovery == "exclusive" then Exclusive else Always
  )
  if location.discovery == Exclusive { work.resources[l.resource].exclusive := true }
  work.locations := append(work.locations, location)
  work.resources[l.resource].locations := append(work.resources[l.resource].locations, location)
}

/// Applies all location constraints, in reverse order of creation.
fn withLocations(inout work: Work) {
  for l in reverse(work.locations) { applied(work, l.resource, l, true) }
}

/// Applies a location to a resource and its members. Without `addScores` it only allows the nodes. That is the case for the later
/// members of a colocated group, which follow the first.
fn applied(inout work: Work, r: int, l: Spot, addScores: bool) {
  work := speaks(work, r, l, addScores)
  let resource = work.resources[r]
  if resource.sort == Bundle {
    onBundle(work, r, l)
    return
  }
  if resource.sort == Clone {
    work := onInstances(work, resource.members, l, addScores)
    return
  }
  let chained = resource.sort == Group and colocated(work, r)
  for i in indices(resource.members) {
    applied(work, resource.members[i], l, addScores and (i == 0 or not chained))
  }
}

/// Applies a location to the instances of a clone. As an optimisation for large clones, an instance in the same state as an
/// earlier one copies its result, unless that involved a logged score change.
fn onInstances(given: Work, members: list<int>, l: Spot, addScores: bool): Work {
  var work = given
  var template: int? = None
  for i in members {
    match template {
      Some(m) where isAlike(given.resources[m], given.resources[i]) => {
        let updated = work.resources[m]
        work.resources[i] := work.resources[i] with {
          exclusive: updated.exclusive,
          discovery: updated.discovery,
          scores: updated.scores
        }
      }
      _ => {
        let logged = size(work.shifts)
        applied(work, i, l, addScores)
        template := if work.resources[i].sort == Primitive and size(work.shifts) == logged then Some(i) else None
      }
    }
  }
  return work
}

/// Whether a location would have the same effect on two resources.
fn isAlike(one: Resource, other: Resource): bool =
  one.next == other.next
    and one.exclusive == other.exclusive
    and one.discovery == other.discovery
    and one.scores == other.scores

/// Applies a location to a bundle's containers and IP addresses. One for the promoted role also applies to the inner clone.
fn onBundle(inout work: Work, bundle: int, l: Spot) {
  for p in work.resources[bundle].replicas {
    work := speaks(work, p.container, l, true)
    if p.address is Some(a) { work := speaks(work, a, l, true) }
  }
  work := match cloneIn(work, bundle) {
    Some(c) where l.role == promoted => applied(work, c, l, true)
    _ => work
  }
}

/// Applies a location to one resource, if the role matches: allows the nodes, adds the scores and sets the discovery mode.
fn speaks(given: Work, r: int, l: Spot, addScores: bool): Work {
  if l.role != unknown and l.role != given.resources[r].next { return given }
  var work = given
  let resource = given.resources[r]
  let nodes = [h for h in indices(l.scores) where l.scores[h] != None]
  // Allow all new nodes in one write, because this runs for every instance of a large clone.
  if exists h in nodes: resource.scores[h] == None {
    work.resources[r].scores := [
      if resource.scores[h] == None and l.scores[h] != None then Some(0) else resource.scores[h]
      for h in indices(l.scores)
    ]
  }
  for h in nodes {
    if addScores and l.scores[h] != Some(0) { preferOne(work, r, h, l.scores[h] ?? 0, l.name) }
  }
  if l.discovery == Always { return work }
  let raised = { h: l.discovery for h in nodes where rank(l.discovery) > rank(get(resource.discovery, h) ?? Always) }
  if raised == {} { return work }
  if l.discovery == Exclusive { work.resources[r].exclusive := true }
  work.resources[r].discovery := resource.discovery + raised
  return work
}

/// The precedence of discovery modes: the highest wins.
fn rank(d: Discovery): int = match d {
  Always => 0
  Never => 1
  Exclusive => 2
}

/// Adds resource-stickiness to the current node of each managed primitive that is active on exactly one node.
fn withStickiness(inout work: Work) {
  for r in indices(work.resources) {
    let resource = work.resources[r]
    if resource.members == [] and resource.managed and resource.stickiness > 0 and size(resource.active) == 1 {
      let h = resource.active[0]
      if work.options.symmetric or resource.scores[h] != None {
        preferOne(work, r, h, resource.stickiness, "stickiness")
      }
    }
  }
}
