/// Applies a colocation to its dependent, once the primary is assigned. It changes the dependent's node scores or, for
/// an assigned instance of a promotable clone, its promotion priority. This implements "Placing Resources Relative to other
/// Resources" in Pacemaker Explained, with roles and `interleave`.

use policy/constraints/colocations: like
use policy/assign/assignment: anyBlocked, compatible, instanceAt, put
use policy/assign/node-scores: replaced
use policy/unpack/replicas: actor, containers, seat
use policy/unpack/resources: colocated, interleaved, perNode
use policy/scores: infinity, onlyOn, plus
use policy/state: Pull, Work, available, nextOf, placeOf, promoted, unknown, unpromoted

/// `delta` is the change in the dependent's promotion priority.
type Applied = { work: Work, delta: int }

/// Applies a colocation according to the variant of the dependent. A colocated group is represented by its first member.
fn follow(given: Work, dependent: int, primary: int, c: Pull): Applied {
  let resource = given.resources[dependent]
  if resource.sort != Group { return meet(given, dependent, primary, c) }
  if not colocated(given, dependent) { return Applied(work: given, delta: 0) }
  let first = follow(given, resource.members[0], primary, c)
  if first.delta == 0 { return first }
  var work = first.work
  work.resources[dependent].priority := plus(first.delta, work.resources[dependent].priority)
  return Applied(work: work, delta: first.delta)
}

/// Applies a colocation according to the variant of the primary. A group is represented by its last member if the score is
/// INFINITY, so that all members must be able to run, and otherwise by its first.
fn meet(given: Work, dependent: int, primary: int, c: Pull): Applied {
  let other = given.resources[primary]
  if not other.assigned { return Applied(work: given, delta: 0) }
  return match other.sort {
    Primitive => meetOne(given, dependent, primary, c)
    Group =>
      if colocated(given, primary)
        then meet(given, dependent, if c.score >= infinity then last(other.members) ?? primary else other.members[0], c)
      else Applied(work: given, delta: 0)
    Clone => meetClone(given, dependent, primary, c)
    Bundle => meetBundle(given, dependent, primary, c)
  }
}

/// Applies a colocation with a primitive, if the roles match.
fn meetOne(given: Work, dependent: int, primary: int, c: Pull): Applied {
  let resource = given.resources[dependent]
  let own = given.resources[actor(given, dependent)]
  let byRole = c.dependentRole >= unpromoted and own.promotable and own.parent != None
  if byRole and own.assigned { return promotes(given, dependent, primary, c) }
  let fits =
    (c.dependentRole == unknown or c.dependentRole == own.next)
      and (c.primaryRole == unknown or c.primaryRole == given.resources[actor(given, primary)].next)
  if resource.assigned or not fits { return Applied(work: given, delta: 0) }
  return Applied(work: places(given, dependent, given.resources[primary].place, c), delta: 0)
}

/// Updates the dependent's scores for a primary that is assigned to `primaryNode`. An optional colocation is skipped if it would
/// leave no allowed node.
fn places(given: Work, r: int, primaryNode: int?, c: Pull): Work {
  if primaryNode == None and c.score < 0 { return given }
  let before = given.resources[r].scores
  let after: list<int?> = [
    match before[h] {
      None => None
      Some(s) => Some(beside(given, s, h, primaryNode, c))
    }
    for h in indices(before)
  ]
  if abs(c.score) < infinity and no h in indices(after): available(given.hosts[h]) and after[h] ?? -1 >= 0 {
    return given
  }
  return replaced(given, r, after, c.name)
}

/// The dependent's new score on node `h`. A finite or negative score is added on matching nodes, and INFINITY bans the others. If
/// the primary has no node, the score is subtracted everywhere.
fn beside(work: Work, score: int, h: int, primaryNode: int?, c: Pull): int = match primaryNode {
  None => plus(-c.score, score)
  Some(p) =>
    if h == p and c.attribute == "#uname" or c.attribute != "#uname" and like(work.hosts[h], work.hosts[p], c.attribute)
      then if c.score < infinity then plus(c.score, score) else score
    else if c.score >= infinity then -infinity
    else score
}

/// Applies a colocation to the promotion priority of an assigned instance.
fn promotes(given: Work, r: int, primary: int, c: Pull): Applied {
  let resource = given.resources[r]
  let other = given.resources[primary]
  let wrongRole =
    other.place != None and c.primaryRole != unknown and c.primaryRole != given.resources[actor(given, primary)].next
  if resource.place == None or wrongRole { return Applied(work: given, delta: 0) }
  let there = seat(given, resource.place) ?? -1
  let colocatedHere = match seat(given, other.place) {
    Some(p) =>
      p == there or c.attribute != "#uname" and there >= 0 and like(given.hosts[p], given.hosts[there], c.attribute)
    None => false
  }
  let delta =
    if colocatedHere then if c.dependentRole == unpromoted then -c.score else c.score
    else if c.score >= infinity and c.dependentRole == promoted then -infinity
    else 0
  var work = given
  work.resources[r].priority := plus(delta, resource.priority)
  return Applied(work: work, delta: delta)
}

/// Applies a colocation with a clone: with the instances in a role, with one interleaved instance, or with all instances.
fn meetClone(given: Work, r: int, clone: int, c: Pull): Applied {
  let resource = given.resources[r]
  if given.resources[clone].promotable and c.primaryRole != unknown {
    if not resource.assigned { return Applied(work: besideRole(given, r, clone, c), delta: 0) }
    if c.dependentRole == promoted { return promotesWith(given, r, clone, c) }
  }
  if interleaves(given, c) {
    return match compatible(given, r, clone, unknown, false) {
      Some(i) => follow(given, r, i, c)
      None => Applied(work: if c.score >= infinity then put(given, r, None, true, true) else given, delta: 0)
    }
  }
  if c.score >= infinity {
    let primaryNodes = { placeOf(given, i) for i in given.resources[clone].members where not anyBlocked(given, i) }
    return Applied(work: onlyNear(given, r, primaryNodes, c), delta: 0)
  }
  var all = Applied(work: given, delta: 0)
  for i in given.resources[clone].members {
    let one = meet(all.work, r, i, c)
    all := Applied(work: one.work, delta: plus(all.delta, one.delta))
  }
  return all
}

/// Applies a colocation with a bundle, which is located where its containers are.
fn meetBundle(given: Work, r: int, bundle: int, c: Pull): Applied {
  let dependent = given.resources[c.dependent].sort
  if dependent == Clone or dependent == Bundle {
    return match compatible(given, r, bundle, unknown, false) {
      Some(i) => follow(given, r, i, c)
      None => Applied(work: if c.score >= infinity then put(given, r, None, true, true) else given, delta: 0)
    }
  }
  if c.score < infinity {
    var all = Applied(work: given, delta: 0)
    for i in containers(given, bundle) {
      let one = meet(all.work, r, i, c)
      all := Applied(work: one.work, delta: plus(all.delta, one.delta))
    }
    return all
  }
  let primaryNodes = {
    given.resources[i].place
    for i in containers(given, bundle)
    where not given.resources[i].blocked
      and (c.primaryRole != promoted or given.resources[actor(given, i)].next == promoted)
  }
  return Applied(work: onlyNear(given, r, primaryNodes, c), delta: 0)
}

/// Bans a resource from all nodes except `primaryNodes`.
fn onlyNear(work: Work, r: int, primaryNodes: set<int?>, c: Pull): Work =
  replaced(work, r, onlyOn(work.resources[r].scores, primaryNodes), c.name)

/// Whether a colocation pairs instances: the dependent is interleaved, and both sides allow equally many instances per node.
fn interleaves(work: Work, c: Pull): bool =
  (work.resources[c.dependent].sort == Clone or work.resources[c.dependent].sort == Bundle)
    and interleaved(work, c.dependent)
    and perNode(work, c.dependent) == perNode(work, c.primary)

/// Updates the scores of an unassigned dependent from the instances that will have the primary's role.
fn besideRole(given: Work, r: int, clone: int, c: Pull): Work {
  let instances = [
    i
    for i in given.resources[clone].members
    where placeOf(given, i) != None and nextOf(given, i) == c.primaryRole
  ]
  var scores = given.resources[r].scores
  if c.score < infinity {
    for i in instances {
      let p = placeOf(given, i)
      scores := [
        match scores[h] {
          Some(s) where p == Some(h)
            or c.attribute != "#uname" and like(given.hosts[h], given.hosts[p ?? 0], c.attribute) =>
            Some(plus(s, c.score))
          _ => scores[h]
        }
        for h in indices(scores)
      ]
    }
  } else if c.dependentRole != promoted or c.primaryRole != promoted {
    let primaryNodes = { placeOf(given, i) ?? -1: scoreThere(given, i) for i in instances }
    scores := [
      match scores[h] {
        None => None
        Some(s) =>
          Some(
            match get(primaryNodes, h) {
              Some(theirs) => plus(s, theirs)
              None => -infinity
            }
          )
      }
      for h in indices(scores)
    ]
  }
  return replaced(given, r, scores, c.name)
}

/// The score of an instance, or of its first member, on its assigned node.
fn scoreThere(work: Work, i: int): int {
  var r = i
  while work.resources[r].members != [] limit 10 { r := work.resources[r].members[0] }
  return match work.resources[r].place {
    Some(h) => work.resources[r].scores[h] ?? 0
    None => 0
  }
}

/// Adds the colocation's score to the promotion priority of `r` if it has a partner instance. Without one, a mandatory colocation
/// prevents its promotion.
fn promotesWith(given: Work, r: int, clone: int, c: Pull): Applied {
  let other = partner(given, r, clone, c.primaryRole, c.attribute)
  if other == None and c.score < infinity { return Applied(work: given, delta: 0) }
  let delta = if other == None then -infinity else c.score
  var work = given
  work.resources[r].priority := if other == None then delta else plus(work.resources[r].priority, delta)
  return Applied(work: work, delta: delta)
}

/// The instance of a clone that has the role and is on the node of `r`, or on a node that matches it in the attribute.
fn partner(work: Work, r: int, clone: int, role: int, attribute: text): int? = match placeOf(work, r) {
  Some(p) where attribute != "#uname" =>
    first(
      [
        instanceAt(work, clone, h, role, false) ?? r
        for h in indices(work.hosts)
        where like(work.hosts[h], work.hosts[p], attribute) and instanceAt(work, clone, h, role, false) != None
      ]
    )
  _ => compatible(work, r, clone, role, false)
}
