/// Records colocations, finds those that apply to a resource, and adds the preferences of dependents to the scores of
/// their primary. This implements the colocation attributes `influence` and `node-attribute` and the meta-attribute `critical`.
/// assign/apply-colocation.mu handles the other direction, from primary to dependent.

use policy/actions/actions: orderTasks
use policy/cib: Colocation, Sort
use policy/assign/node-scores: replaced
use policy/unpack/replicas: containers, seat
use policy/unpack/resources: colocated
use policy/scores: factor, infinity, plus, share
use policy/state: Host, Pull, Resource, Task, Work, available, promoted, topOf, unknown, unpromoted

/// Adds a configured colocation. Its influence defaults to the dependent's `critical`.
fn withColocation(inout work: Work, c: Colocation) {
  let colocation = together(c.name, c.dependent.resource, c.primary.resource) with {
    dependentRole: roleFor(c.dependent.role),
    primaryRole: roleFor(c.primary.role),
    score: c.score,
    attribute: c.attribute,
    influence: c.influence ?? work.resources[c.dependent.resource].critical
  }
  pulled(work, colocation)
}

/// A mandatory colocation on one node, for any role. For an implicit colocation, `name` is the reason that is shown to users.
fn together(name: text, dependent: int, primary: int): Pull =
  Pull(
    name: name,
    dependent: dependent,
    dependentRole: unknown,
    primary: primary,
    primaryRole: unknown,
    score: infinity,
    attribute: "#uname",
    explicit: true,
    influence: true
  )

/// A colocation for the Started role (2) applies to every role.
fn roleFor(role: int): int = if role == 2 then unknown else role

/// Records a colocation unless its score is 0. A mandatory anti-colocation also gets orderings in both directions.
fn pulled(inout work: Work, c: Pull) {
  if c.score == 0 { return }
  let i = size(work.colocations)
  work.colocations := append(work.colocations, c)
  work.wishes[c.dependent] := append(work.wishes[c.dependent], i)
  work.followers[c.primary] := append(work.followers[c.primary], i)
  if c.score > -infinity { return }
  apart(work, c.dependent, c.dependentRole, c.primary, c.primaryRole)
  apart(work, c.primary, c.primaryRole, c.dependent, c.dependentRole)
}

/// Orders the actions by which `first` leaves its role before those by which `next` enters its role on the same node.
fn apart(inout work: Work, first: int, firstRole: int, next: int, nextRole: int) {
  let leaves: list<Task> =
    if firstRole == promoted then [Demote] else if firstRole == unpromoted then [Stop, Promote] else [Stop]
  let enters: list<Task> =
    if nextRole == promoted then [Promote] else if nextRole == unpromoted then [Start, Demote] else [Start]
  for a in leaves {
    for b in enters { work := orderTasks(work, first, a, next, b, { SameNodeRequired }) }
  }
}

// ---------------------------------------------------------------- the colocations that apply to a resource

/// Sorts colocations by their dependents or their primaries: higher priority first, then bundles, clones, groups and primitives,
/// promotable before other clones, then by ID.
fn sorted(work: Work, all: list<int>, dependents: bool): list<int> =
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

/// The dependent or the primary of a colocation.
fn who(work: Work, i: int, dependent: bool): Resource =
  work.resources[if dependent then work.colocations[i].dependent else work.colocations[i].primary]

fn breadth(s: Sort): int = match s {
  Primitive => 0
  Group => 1
  Clone => 2
  Bundle => 3
}

fn explicit(work: Work, all: list<int>): list<int> = [i for i in all where work.colocations[i].explicit]

/// The colocations in which a resource is the dependent ("this with"), including inherited ones, in the order of application.
fn wishesOf(work: Work, r: int): list<int> = sorted(work, wishesFor(work, r, r), false)
/// The colocations in which a resource is the primary ("with this"), including inherited ones, in the order of application.
fn followersOf(work: Work, r: int): list<int> = sorted(work, followersFor(work, r, r), true)

/// The "this with" colocations that `r` contributes to `origin`, which is `r` itself or a descendant.
fn wishesFor(work: Work, r: int, origin: int): list<int> {
  let resource = work.resources[r]
  let inherited: list<int> = match resource.parent {
    Some(p) => wishesFor(work, p, origin)
    None => []
  }
  if resource.sort == Primitive {
    return if r == origin then work.wishes[r] + inherited else explicit(work, work.wishes[r])
  }
  if resource.sort == Clone { return work.wishes[r] + inherited }
  if resource.sort == Bundle { return if concerns(work, r, origin) then work.wishes[r] else [] }
  if r != origin and origin != resource.members[0] { return behindUnmanaged(work, r, origin) }
  var all = work.wishes[r] + inherited
  if colocated(work, r) {
    for m in resource.members {
      if m != origin { all := all + explicit(work, work.wishes[m]) }
    }
  }
  return all
}

/// A later member of a group normally gets the group's colocations through the first member. If an earlier member is unmanaged,
/// and so cannot move, the mandatory ones apply to it directly.
fn behindUnmanaged(work: Work, group: int, member: int): list<int> {
  let before = before(work.resources[group].members, member)
  return
    if exists m in before: not work.resources[m].managed
      then [i for i in work.wishes[group] where work.colocations[i].score >= infinity]
    else []
}

/// The "with this" colocations that `r` contributes to `origin`. A group passes them on to its last member only.
fn followersFor(work: Work, r: int, origin: int): list<int> {
  let resource = work.resources[r]
  if resource.sort == Group and r != origin and last(resource.members) != Some(origin) { return [] }
  if resource.sort == Bundle { return if concerns(work, r, origin) then work.followers[r] else [] }
  let inherited: list<int> = match resource.parent {
    Some(p) => followersFor(work, p, origin)
    None => []
  }
  if resource.sort == Primitive {
    return if r == origin then work.followers[r] + inherited else explicit(work, work.followers[r])
  }
  var all = work.followers[r] + inherited
  if resource.sort == Group and colocated(work, r) {
    for m in resource.members {
      if m != origin { all := all + explicit(work, work.followers[m]) }
    }
  }
  return all
}

/// Whether a bundle's colocations apply to `origin`. They apply to its containers, and to a promotable inner clone once roles are
/// being chosen.
fn concerns(work: Work, bundle: int, origin: int): bool {
  if origin == bundle or origin in toSet(containers(work, bundle)) { return true }
  let clone = topOf(work, origin)
  return
    work.resources[clone].promotable
      and if origin == clone then work.resources[clone].cast else work.resources[origin].assigned
}

/// Whether the dependent's preferences count for the primary. Without `influence` they count only if the primary is inactive. A
/// bundle's connection never moves a healthy, active container.
fn influences(work: Work, c: Pull, primary: int): bool {
  let dependent = work.resources[c.dependent]
  let other = work.resources[primary]
  if dependent.connects != None and dependent.bundle != None and not other.failed and size(other.active) == 1 {
    return false
  }
  return c.influence or other.active == []
}

// ---------------------------------------------------------------- propagation of scores

/// Options for `propagatedScores`. `towardsPrimary` follows colocations from dependent to primary, rather than the reverse.
/// `keepsAllowedNode` discards a contribution that would leave no allowed node. `nonNegative` never turns a non-negative score into
/// a negative one.
type Spread = { upwards: bool, active: bool, gentle: bool }

/// Whether some available node has a non-negative score.
fn anyLeft(work: Work, scores: list<int?>): bool =
  exists h in indices(scores): available(work.hosts[h]) and scores[h] ?? -1 >= 0

/// Marks a positive score that a `nonNegative` propagation would have made negative. It becomes 1 at the end.
const spoilt: int = -100_000_000

/// Adds the node scores of `source`, multiplied by `weight`, to `scores`, and recurses through the colocations of `source`. Each
/// step multiplies the weight by the colocation's score divided by INFINITY. `seen` breaks cycles.
fn spread(
  work: Work,
  source: int,
  scores: list<int?>,
  c: Pull,
  weight: float32,
  mode: Spread,
  seen: set<int>
): list<int?> {
  if source in seen { return scores }
  let resource = work.resources[source]
  if resource.sort == Group {
    return spread(work, resource.members[0], scores, c, weight, mode, seen + { source })
  }
  var result = added(work, source, scores, c, weight, mode.gentle)
  if anyLeft(work, result) {
    for i in if mode.upwards then wishesOf(work, source) else followersOf(work, source) {
      let next = work.colocations[i]
      if mode.upwards or influences(work, next, next.primary) {
        let nextWeight = weight * float32(next.score) / float32(infinity)
        result := spread(
          work,
          if mode.upwards then next.primary else next.dependent,
          result,
          next,
          nextWeight,
          mode with { active: true },
          seen + { source }
        )
      }
    }
  } else if mode.active {
    return scores
  }
  return if not mode.gentle then result else [if s == Some(spoilt) then Some(1) else s for s in result]
}

/// One step of `propagatedScores`: adds to each node the best score of `source` among the nodes that match it in the colocation's
/// attribute.
fn added(work: Work, source: int, scores: list<int?>, c: Pull, weight: float32, nonNegative: bool): list<int?> {
  let sourceScores = scoresFor(work, source, c)
  return [
    match scores[h] {
      Some(own) where own != spoilt =>
        Some(
          withWish(work, own, bestLike(work, sourceScores, c.attribute, seat(work, Some(h)) ?? h), c, weight, nonNegative)
        )
      other => other
    }
    for h in indices(scores)
  ]
}

/// Adds one weighted score. A negative score with a negative weight would attract the primary. It counts only if it exceeds the
/// primary's stickiness, the colocation has influence, and the dependent has a single allowed node.
fn withWish(work: Work, own: int, sourceScore: int, c: Pull, weight: float32, nonNegative: bool): int {
  let ignored =
    weight < 0.0
      and sourceScore < 0
      and (
        work.resources[c.primary].stickiness >= -sourceScore
          or not influences(work, c, c.primary)
          or not onlyOne(work.resources[c.dependent].scores)
      )
  if sourceScore == 0 or ignored { return own }
  let after = plus(share(sourceScore, weight), own)
  return if not nonNegative or after >= 0 or own < 0 then after else if own > 0 then spoilt else own
}

/// The scores that `r` contributes. A later group member that is the dependent of an explicit colocation also has the group's
/// location scores.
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

/// Whether two nodes have the same value of an attribute, or both lack it.
fn like(a: Host, b: Host, attribute: text): bool = match get(a.attributes, attribute) {
  Some(v) => match get(b.attributes, attribute) {
    Some(w) => v.text == w.text
    None => false
  }
  None => get(b.attributes, attribute) == None
}

/// The best score among the available nodes that match `h` in an attribute. For #uname that is only `h` itself.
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

/// Adds the preferences of the dependent of colocation `i` to the scores of `r`, if the colocation has influence.
fn withFollower(given: Work, r: int, i: int): Work {
  let c = given.colocations[i]
  if not influences(given, c, c.primary) { return given }
  let mode = Spread(upwards: false, active: true, gentle: given.resources[r].sort == Clone)
  return replaced(given, r, spread(given, c.dependent, given.resources[r].scores, c, factor(c.score), mode, {}), c.name)
}
