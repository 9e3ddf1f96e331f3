/// Turns location constraints and stickiness into node scores. This implements "Deciding Which Nodes a Resource Can Run On" in
/// Pacemaker Explained, with location rules, resource-discovery and resource-stickiness.
///
/// Scores are lists indexed by node. A location has None for a node that it does not match. A resource has None for a node that is not
/// among its allowed nodes; to allow a node is to give it the score 0.

use policy/cib: Location
use policy/assign/node-scores: addNodeScore
use policy/unpack/replicas: cloneIn
use policy/unpack/resources: colocated
use policy/state: Discovery, Resource, LocationScores, SchedulerState, promoted, stopped, unknown
use policy/values: holdsOn

/// Evaluates a location constraint on every node, and records it as a `LocationScores`. `applyLocations` applies the scores later.
fn unpackLocation(inout work: SchedulerState, l: Location) {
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
    for h in work.nodes
  ]
  let location = LocationScores(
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
fn applyLocations(inout work: SchedulerState) {
  for l in reverse(work.locations) { applyLocation(work, l.resource, l, true) }
}

/// Applies a location to a resource and its members. Without `addScores` it only allows the nodes. That is the case for the members of
/// a group after the first, which they follow, unless the group has collocated=false.
fn applyLocation(inout work: SchedulerState, r: int, l: LocationScores, addScores: bool) {
  work := applyToResource(work, r, l, addScores)
  let resource = work.resources[r]
  if resource.variant == Bundle {
    applyToBundle(work, r, l)
    return
  }
  if resource.variant == Clone {
    work := applyToInstances(work, resource.members, l, addScores)
    return
  }
  let chained = resource.variant == Group and colocated(work, r)
  for i in indices(
    resource.members
  ) { applyLocation(work, resource.members[i], l, addScores and (i == 0 or not chained)) }
}

/// Applies a location to the instances of a clone. As an optimisation for large clones, an instance copies the result of an earlier
/// one (`template`) that was in the same state. A result that added to `scoreChanges`, the log that explains scores, is not copied,
/// because each instance needs its own entries there.
fn applyToInstances(given: SchedulerState, members: list<int>, l: LocationScores, addScores: bool): SchedulerState {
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
        let logged = size(work.scoreChanges)
        applyLocation(work, i, l, addScores)
        template :=
          if work.resources[i].variant == Primitive and size(work.scoreChanges) == logged then Some(i) else None
      }
    }
  }
  return work
}

/// Whether a location would have the same effect on two resources.
fn isAlike(one: Resource, other: Resource): bool =
  one.nextRole == other.nextRole
    and one.exclusive == other.exclusive
    and one.discovery == other.discovery
    and one.scores == other.scores

/// Applies a location to a bundle's containers and IP addresses. One for the promoted role also applies to the inner clone.
fn applyToBundle(inout work: SchedulerState, bundle: int, l: LocationScores) {
  for p in work.resources[bundle].replicas {
    work := applyToResource(work, p.container, l, true)
    if p.address is Some(a) { work := applyToResource(work, a, l, true) }
  }
  work := match cloneIn(work, bundle) {
    Some(c) where l.role == promoted => applyLocation(work, c, l, true)
    _ => work
  }
}

/// Applies a location to one resource, if its role is the resource's next role or `unknown`, which matches any. It allows the nodes,
/// adds the scores and sets the discovery mode.
fn applyToResource(given: SchedulerState, r: int, l: LocationScores, addScores: bool): SchedulerState {
  if l.role != unknown and l.role != given.resources[r].nextRole { return given }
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
    if addScores and l.scores[h] != Some(0) { addNodeScore(work, r, h, l.scores[h] ?? 0, l.name) }
  }
  if l.discovery == Always { return work }
  let raised = {
    h: l.discovery
    for h in nodes
    where discoveryRank(l.discovery) > discoveryRank(get(resource.discovery, h) ?? Always)
  }
  if raised == {} { return work }
  if l.discovery == Exclusive { work.resources[r].exclusive := true }
  work.resources[r].discovery := resource.discovery + raised
  return work
}

/// The precedence of discovery modes: the highest wins.
fn discoveryRank(d: Discovery): int = match d {
  Always => 0
  Never => 1
  Exclusive => 2
}

/// Adds resource-stickiness to the current node of each managed primitive that is active on exactly one node.
fn applyStickiness(inout work: SchedulerState) {
  for r in indices(work.resources) {
    let resource = work.resources[r]
    if resource.members == [] and resource.managed and resource.stickiness > 0 and size(resource.active) == 1 {
      let h = resource.active[0]
      if work.options.symmetric or resource.scores[h] != None {
        addNodeScore(work, r, h, resource.stickiness, "stickiness")
      }
    }
  }
}
