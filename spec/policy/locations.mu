/// Location constraints: what they say of each node, and to whom.

use policy/cib: Location
use policy/preferences: preferOne
use policy/replicas: cloneIn
use policy/resources: colocated
use policy/state: Discovery, Spot, Work, promoted, stopped, unknown
use policy/values: holdsOn

fn withLocation(given: Work, l: Location): Work {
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
    for h in given.hosts
  ]
  let spot = Spot(
    name: l.name,
    resource: l.resource,
    // Who is started may be promoted, too.
    role: if l.role == stopped or l.role == promoted then l.role else unknown,
    scores: scores,
    discovery: if l.discovery == "never" then Never else if l.discovery == "exclusive" then Exclusive else Always
  )
  var work = given
  if spot.discovery == Exclusive { work.resources[l.resource].exclusive := true }
  work.locations := append(work.locations, spot)
  work.resources[l.resource].locations := append(work.resources[l.resource].locations, spot)
  return work
}

/// All locations, the last first.
fn withLocations(given: Work): Work {
  var work = given
  for l in reverse(work.locations) { work := applied(work, l.resource, l, true) }
  return work
}

/// Members of a group follow the first, so the others only learn where they may run.
fn applied(given: Work, r: int, l: Spot, counts: bool): Work {
  var work = speaks(given, r, l, counts)
  let resource = work.resources[r]
  if resource.sort == Bundle { return onBundle(work, r, l) }
  let chained = resource.sort == Group and colocated(work, r)
  for i in indices(
    resource.members
  ) { work := applied(work, resource.members[i], l, counts and (i == 0 or not chained)) }
  return work
}

/// It is for the containers, with their addresses; what it says of roles is for what runs inside.
fn onBundle(given: Work, bundle: int, l: Spot): Work {
  var work = given
  for p in work.resources[bundle].replicas {
    work := speaks(work, p.container, l, true)
    match p.address {
      Some(a) => work := speaks(work, a, l, true)
      None => ignore "it has none of its own"
    }
  }
  return match cloneIn(work, bundle) {
    Some(c) where l.role == promoted => applied(work, c, l, true)
    _ => work
  }
}

fn speaks(given: Work, r: int, l: Spot, counts: bool): Work {
  if l.role != unknown and l.role != given.resources[r].next { return given }
  var work = given
  for h in [h for h in indices(l.scores) where l.scores[h] != None] {
    match l.scores[h] {
      Some(s) => {
        let fresh = work.resources[r].scores[h] == None
        let amount = if counts then s else 0
        if fresh { work.resources[r].scores[h] := Some(0) }
        work := preferOne(work, r, h, amount, l.name)
        if rank(l.discovery) > rank(get(work.resources[r].discovery, h) ?? Always) {
          if l.discovery == Exclusive { work.resources[r].exclusive := true }
          work.resources[r].discovery[h] := l.discovery
        }
      }
      None => ignore "it says nothing of this node"
    }
  }
  return work
}

fn rank(d: Discovery): int = match d {
  Always => 0
  Never => 1
  Exclusive => 2
}

/// Where it runs, a managed resource would like to stay.
fn withStickiness(given: Work): Work {
  var work = given
  for r in indices(work.resources) {
    let resource = work.resources[r]
    if resource.members == [] and resource.managed and resource.stickiness > 0 and size(resource.active) == 1 {
      let h = resource.active[0]
      if work.options.symmetric or resource.scores[h] != None {
        work := preferOne(work, r, h, resource.stickiness, "stickiness")
      }
    }
  }
  return work
}
