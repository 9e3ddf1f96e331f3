/// Colocations: whom they concern, and how wishes travel along them.

use policy/actions: orderTasks
use policy/cib: Colocation, Sort
use policy/preferences: replaced
use policy/replicas: containers, seat
use policy/resources: colocated
use policy/scores: factor, infinity, plus, share
use policy/state: Host, Pull, Resource, Task, Work, available, promoted, topOf, unknown, unpromoted

fn withColocation(
  given: Work,
  c: Colocation
): Work = pulled(
  given,
  Pull(
    name: c.name,
    dependent: c.dependent.resource,
    dependentRole: roleFor(c.dependent.role),
    primary: c.primary.resource,
    primaryRole: roleFor(c.primary.role),
    score: c.score,
    attribute: c.attribute,
    explicit: true,
    influence: c.influence ?? given.resources[c.dependent.resource].critical
  )
)

/// One that nobody configured: where the other one is, and in any role.
fn together(
  why: text,
  dependent: int,
  primary: int
): Pull = Pull(
  name: why,
  dependent: dependent,
  dependentRole: unknown,
  primary: primary,
  primaryRole: unknown,
  score: infinity,
  attribute: "#uname",
  explicit: true,
  influence: true
)

/// Whoever is started is meant in any role.
fn roleFor(role: int): int = if role == 2 then unknown else role

fn pulled(given: Work, c: Pull): Work {
  if c.score == 0 { return given }
  var work = given
  let i = size(work.colocations)
  work.colocations := append(work.colocations, c)
  work.wishes[c.dependent] := append(work.wishes[c.dependent], i)
  work.followers[c.primary] := append(work.followers[c.primary], i)
  if c.score > -infinity { return work }
  work := apart(work, c.dependent, c.dependentRole, c.primary, c.primaryRole)
  return apart(work, c.primary, c.primaryRole, c.dependent, c.dependentRole)
}

/// Of two that must not meet, one leaves a node before the other comes.
fn apart(given: Work, first: int, firstRole: int, next: int, nextRole: int): Work {
  let leaves: list<Task> =
    if firstRole == promoted then [Demote] else if firstRole == unpromoted then [Stop, Promote] else [Stop]
  let comes: list<Task> =
    if nextRole == promoted then [Promote] else if nextRole == unpromoted then [Start, Demote] else [Start]
  var work = given
  for a in leaves {
    for b in comes { work := orderTasks(work, first, a, next, b, { SameNodeRequired }) }
  }
  return work
}

// ---------------------------------------------------------------- whom they concern

fn sorted(
  work: Work,
  all: list<int>,
  dependents: bool
): list<int> =
  if size(all) < 2 then all
  else [
    i
    for i in all
    by -who(
      work,
      i,
      dependents
    ).priority, -breadth(
      who(work, i, dependents).sort
    ), if who(work, i, dependents).promotable then 0
    else 1, who(work, i, dependents).name, who(work, i, dependents).number, -i
  ]

fn who(
  work: Work,
  i: int,
  dependent: bool
): Resource = work.resources[if dependent then work.colocations[i].dependent else work.colocations[i].primary]

fn breadth(s: Sort): int = match s {
  Primitive => 0
  Group => 1
  Clone => 2
  Bundle => 3
}

fn explicit(work: Work, all: list<int>): list<int> = [i for i in all where work.colocations[i].explicit]

/// Colocations with others that concern a resource, its parents' included, the most important first.
fn wishesOf(work: Work, r: int): list<int> = sorted(work, wishesFor(work, r, r), false)
/// Colocations of others with a resource.
fn followersOf(work: Work, r: int): list<int> = sorted(work, followersFor(work, r, r), true)

fn wishesFor(work: Work, r: int, asked: int): list<int> {
  let resource = work.resources[r]
  let above: list<int> = match resource.parent {
    Some(p) => wishesFor(work, p, asked)
    None => []
  }
  if resource.sort == Primitive {
    return if r == asked then work.wishes[r] + above else explicit(work, work.wishes[r])
  }
  if resource.sort == Clone { return work.wishes[r] + above }
  if resource.sort == Bundle { return if concerns(work, r, asked) then work.wishes[r] else [] }
  if r != asked and asked != resource.members[0] { return behindUnmanaged(work, r, asked) }
  var all = work.wishes[r] + above
  if colocated(work, r) {
    for m in resource.members {
      if m != asked { all := all + explicit(work, work.wishes[m]) }
    }
  }
  return all
}

/// A later member of a group follows the first, unless one before it stays where it is whatever happens.
fn behindUnmanaged(work: Work, group: int, member: int): list<int> {
  let before = before(work.resources[group].members, member)
  return
    if exists m in before: not work.resources[m].managed
      then [i for i in work.wishes[group] where work.colocations[i].score >= infinity]
    else []
}

fn followersFor(work: Work, r: int, asked: int): list<int> {
  let resource = work.resources[r]
  if resource.sort == Group and r != asked and last(resource.members) != Some(asked) { return [] }
  if resource.sort == Bundle { return if concerns(work, r, asked) then work.followers[r] else [] }
  let above: list<int> = match resource.parent {
    Some(p) => followersFor(work, p, asked)
    None => []
  }
  if resource.sort == Primitive {
    return if r == asked then work.followers[r] + above else explicit(work, work.followers[r])
  }
  var all = work.followers[r] + above
  if resource.sort == Group and colocated(work, r) {
    for m in resource.members {
      if m != asked { all := all + explicit(work, work.followers[m]) }
    }
  }
  return all
}

/// What is said of a bundle concerns its containers, and what runs inside once roles are chosen.
fn concerns(work: Work, bundle: int, asked: int): bool {
  if asked == bundle or asked in toSet(containers(work, bundle)) { return true }
  let clone = topOf(work, asked)
  return
    work.resources[clone].promotable
      and if asked == clone then work.resources[clone].cast else work.resources[asked].assigned
}

/// Who runs already is not moved for somebody who has no say, nor a container for the connection into it.
fn influences(work: Work, c: Pull, primary: int): bool {
  let dependent = work.resources[c.dependent]
  let other = work.resources[primary]
  if dependent.connects != None and dependent.bundle != None and not other.failed and size(other.active) == 1 {
    return false
  }
  return c.influence or other.active == []
}

// ---------------------------------------------------------------- how wishes travel

/// `active`: nothing counts that would leave no node. `gentle`: no node that was good becomes a bad one.
/// `upwards`: from dependents to their primaries, and not the other way.
type Spread = { upwards: bool, active: bool, gentle: bool }

fn anyLeft(
  work: Work,
  scores: list<int?>
): bool = exists h in indices(scores): available(work.hosts[h]) and scores[h] ?? -1 >= 0

const spoilt: int = -100_000_000

/// The scores of a target with those of `source` added as far as a colocation hands them on, and so on from there.
fn spread(work: Work, source: int, scores: list<int?>, c: Pull, of: float32, how: Spread, seen: set<int>): list<int?> {
  if source in seen { return scores }
  let resource = work.resources[source]
  if resource.sort == Group {
    return spread(work, resource.members[0], scores, c, of, how, seen + { source })
  }
  var result = added(work, source, scores, c, of, how.gentle)
  if anyLeft(work, result) {
    for i in if how.upwards then wishesOf(work, source) else followersOf(work, source) {
      let next = work.colocations[i]
      if how.upwards or influences(work, next, next.primary) {
        let less = of * float32(next.score) / float32(infinity)
        result := spread(
          work,
          if how.upwards then next.primary else next.dependent,
          result,
          next,
          less,
          how with { active: true },
          seen + { source }
        )
      }
    }
  } else if how.active {
    return scores
  }
  return if not how.gentle then result else [if s == Some(spoilt) then Some(1) else s for s in result]
}

fn added(work: Work, source: int, scores: list<int?>, c: Pull, of: float32, gentle: bool): list<int?> {
  let theirs = scoresFor(work, source, c)
  return [
    match scores[h] {
      Some(own) where own
        != spoilt => Some(
        withWish(work, own, bestLike(work, theirs, c.attribute, seat(work, Some(h)) ?? h), c, of, gentle)
      )
      other => other
    }
    for h in indices(scores)
  ]
}

/// Two dislikes make no wish, unless the dependent has a single node left.
fn withWish(work: Work, own: int, wish: int, c: Pull, of: float32, gentle: bool): int {
  let stays =
    of < 0.0
      and wish < 0
      and (
        work.resources[c.primary].stickiness >= -wish
          or not influences(work, c, c.primary)
          or not onlyOne(work.resources[c.dependent].scores)
      )
  if wish == 0 or stays { return own }
  let after = plus(share(wish, of), own)
  return if not gentle or after >= 0 or own < 0 then after else if own > 0 then spoilt else own
}

/// A later member of a group has the group's locations, where somebody is asked to run with it alone.
fn scoresFor(work: Work, r: int, c: Pull): list<int?> {
  let resource = work.resources[r]
  return match resource.parent {
    Some(p) where c.explicit
      and c.dependent == r
      and work.resources[p].sort == Group
      and work.resources[p].members[0] != r => withGroup(work, r, p)
    _ => resource.scores
  }
}

fn withGroup(work: Work, r: int, group: int): list<int?> {
  var scores = work.resources[r].scores
  for l in work.resources[group].locations {
    if l.role == unknown {
      scores := [
        match l.scores[h] {
          Some(s) => Some(plus(scores[h] ?? 0, s))
          None => scores[h]
        }
        for h in indices(scores)
      ]
    }
  }
  return scores
}

fn onlyOne(scores: list<int?>): bool = size([s for s in scores where s ?? -1 >= 0]) == 1

fn like(a: Host, b: Host, attribute: text): bool = match get(a.attributes, attribute) {
  Some(v) => match get(b.attributes, attribute) {
    Some(w) => v.text == w.text
    None => false
  }
  None => get(b.attributes, attribute) == None
}

/// The best score on nodes that are like this one; usually that is the node itself.
fn bestLike(work: Work, scores: list<int?>, attribute: text, h: int): int {
  if attribute == "#uname" {
    return if available(work.hosts[h]) then max(-infinity, scores[h] ?? -infinity) else -infinity
  }
  return max(
    [-infinity]
      + [
        scores[other] ?? -infinity
        for other in indices(scores)
        where available(work.hosts[other]) and like(work.hosts[h], work.hosts[other], attribute)
      ]
  )
}

/// What those who are to run with a resource would like.
fn withFollower(given: Work, r: int, i: int): Work {
  let c = given.colocations[i]
  if not influences(given, c, c.primary) { return given }
  let how = Spread(upwards: false, active: true, gentle: given.resources[r].sort == Clone)
  return replaced(given, r, spread(given, c.dependent, given.resources[r].scores, c, factor(c.score), how, {}), c.name)
}
