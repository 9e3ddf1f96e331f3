/// Records colocations, finds those that apply to a resource, and adds the preferences of dependents to the scores of
/// their primary. This implements the colocation attributes `influence` and `node-attribute` and the meta-attribute `critical`.
/// assign/apply-colocation.mu handles the other direction, from primary to dependent.

use policy/actions/actions: orderTasks
use policy/cib: ResourceVariant
use policy/assign/node-scores: replaceScores
use policy/unpack/replicas: containers, containerNode
use policy/unpack/resources: colocated
use policy/scores: weightOf, infinity, plus, weightedScore
use policy/state: SchedulerNode, ResolvedColocation, Resource, Task, SchedulerState, available, promoted, topOf,
  unknown, unpromoted

/// A mandatory colocation on one node, for any role. For an implicit colocation, `name` is the reason that is shown to users.
fn mandatoryColocation(name: text, dependent: int, primary: int): ResolvedColocation =
  ResolvedColocation(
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

/// Records a colocation unless its score is 0. A mandatory anti-colocation also gets orderings in both directions.
fn addColocation(inout work: SchedulerState, c: ResolvedColocation) {
  if c.score == 0 { return }
  let i = size(work.colocations)
  work.colocations := append(work.colocations, c)
  work.thisWith[c.dependent] := append(work.thisWith[c.dependent], i)
  work.withThis[c.primary] := append(work.withThis[c.primary], i)
  if c.score > -infinity { return }
  orderAntiColocation(work, c.dependent, c.dependentRole, c.primary, c.primaryRole)
  orderAntiColocation(work, c.primary, c.primaryRole, c.dependent, c.dependentRole)
}

/// Orders the actions by which `first` leaves its role before those by which `next` enters its role on the same node.
fn orderAntiColocation(inout work: SchedulerState, first: int, firstRole: int, next: int, nextRole: int) {
  let leaves: list<Task> =
    if firstRole == promoted then [Demote] else if firstRole == unpromoted then [Stop, Promote] else [Stop]
  let enters: list<Task> =
    if nextRole == promoted then [Promote] else if nextRole == unpromoted then [Start, Demote] else [Start]
  for a in leaves {
    for b in enters { work := orderTasks(work, first, a, next, b, { IfRequiredOnSameNode }) }
  }
}

// ---------------------------------------------------------------- the colocations that apply to a resource

/// Sorts colocations by their dependents or their primaries: higher priority first, then bundles, clones, groups and primitives,
/// promotable before other clones, then by ID.
fn sortedColocations(work: SchedulerState, all: list<int>, dependents: bool): list<int> =
  if size(all) < 2 then all
  else [
    i
    for i in all
    by -sideOf(
      work,
      i,
      dependents
    ).priority, -variantRank(
      sideOf(work, i, dependents).variant
    ), if sideOf(work, i, dependents).promotable then 0
    else 1, sideOf(work, i, dependents).name, sideOf(work, i, dependents).number, -i
  ]

/// The dependent or the primary of a colocation.
fn sideOf(work: SchedulerState, i: int, dependent: bool): Resource =
  work.resources[if dependent then work.colocations[i].dependent else work.colocations[i].primary]

fn variantRank(s: ResourceVariant): int = match s {
  Primitive => 0
  Group => 1
  Clone => 2
  Bundle => 3
}

fn explicit(work: SchedulerState, all: list<int>): list<int> = [i for i in all where work.colocations[i].explicit]

/// The colocations in which a resource is the dependent ("this with"), including inherited ones, in the order of application.
fn thisWithColocations(work: SchedulerState, r: int): list<int> =
  sortedColocations(work, thisWithFor(work, r, r), false)
/// The colocations in which a resource is the primary ("with this"), including inherited ones, in the order of application.
fn withThisColocations(work: SchedulerState, r: int): list<int> = sortedColocations(work, withThisFor(work, r, r), true)

/// The "this with" colocations that `r` contributes to `origin`, which is `r` itself or a descendant.
fn thisWithFor(work: SchedulerState, r: int, origin: int): list<int> {
  let resource = work.resources[r]
  let inherited: list<int> = match resource.parent {
    Some(p) => thisWithFor(work, p, origin)
    None => []
  }
  if resource.variant == Primitive {
    return if r == origin then work.thisWith[r] + inherited else explicit(work, work.thisWith[r])
  }
  if resource.variant == Clone { return work.thisWith[r] + inherited }
  if resource.variant == Bundle {
    return if bundleColocationsApply(work, r, origin) then work.thisWith[r] else []
  }
  if r != origin and origin != resource.members[0] {
    return colocationsAfterUnmanaged(work, r, origin)
  }
  var all = work.thisWith[r] + inherited
  if colocated(work, r) {
    for m in resource.members {
      if m != origin { all := all + explicit(work, work.thisWith[m]) }
    }
  }
  return all
}

/// A later member of a group normally gets the group's colocations through the first member. If an earlier member is unmanaged,
/// and so cannot move, the mandatory ones apply to it directly.
fn colocationsAfterUnmanaged(work: SchedulerState, group: int, member: int): list<int> {
  let before = before(work.resources[group].members, member)
  return
    if exists m in before: not work.resources[m].managed
      then [i for i in work.thisWith[group] where work.colocations[i].score >= infinity]
    else []
}

/// The "with this" colocations that `r` contributes to `origin`. A group passes them on to its last member only.
fn withThisFor(work: SchedulerState, r: int, origin: int): list<int> {
  let resource = work.resources[r]
  if resource.variant == Group and r != origin and last(resource.members) != Some(origin) {
    return []
  }
  if resource.variant == Bundle {
    return if bundleColocationsApply(work, r, origin) then work.withThis[r] else []
  }
  let inherited: list<int> = match resource.parent {
    Some(p) => withThisFor(work, p, origin)
    None => []
  }
  if resource.variant == Primitive {
    return if r == origin then work.withThis[r] + inherited else explicit(work, work.withThis[r])
  }
  var all = work.withThis[r] + inherited
  if resource.variant == Group and colocated(work, r) {
    for m in resource.members {
      if m != origin { all := all + explicit(work, work.withThis[m]) }
    }
  }
  return all
}

/// Whether a bundle's colocations apply to `origin`. They apply to its containers, and to a promotable inner clone once roles are
/// being chosen.
fn bundleColocationsApply(work: SchedulerState, bundle: int, origin: int): bool {
  if origin == bundle or origin in toSet(containers(work, bundle)) { return true }
  let clone = topOf(work, origin)
  return
    work.resources[clone].promotable
      and if origin == clone then work.resources[clone].promotionRanked else work.resources[origin].assigned
}

/// Whether the dependent's preferences count for the primary. Without `influence` they count only if the primary is inactive. A
/// bundle's connection never moves a healthy, active container.
fn influences(work: SchedulerState, c: ResolvedColocation, primary: int): bool {
  let dependent = work.resources[c.dependent]
  let other = work.resources[primary]
  if dependent.remoteNode != None and dependent.bundle != None and not other.failed and size(other.active) == 1 {
    return false
  }
  return c.influence or other.active == []
}

// ---------------------------------------------------------------- propagation of scores

/// Options for `propagatedScores`. `towardsPrimary` follows colocations from dependent to primary, rather than the reverse.
/// `keepsAllowedNode` discards a contribution that would leave no allowed node. `nonNegative` never turns a non-negative score into
/// a negative one.
type PropagationMode as "Spread" = {
  towardsPrimary as "upwards": bool,
  keepsAllowedNode as "active": bool,
  nonNegative as "gentle": bool
}

/// Whether some available node has a non-negative score.
fn anyNodeAllowed(work: SchedulerState, scores: list<int?>): bool =
  exists h in indices(scores): available(work.nodes[h]) and scores[h] ?? -1 >= 0

/// Marks a positive score that a `nonNegative` propagation would have made negative. It becomes 1 at the end.
const keptPositive: int = -100_000_000

/// Adds the node scores of `source`, multiplied by `weight`, to `scores`, and recurses through the colocations of `source`. Each
/// step multiplies the weight by the colocation's score divided by INFINITY. `seen` breaks cycles.
fn propagatedScores(
  work: SchedulerState,
  source: int,
  scores: list<int?>,
  c: ResolvedColocation,
  weight: float32,
  mode: PropagationMode,
  seen: set<int>
): list<int?> {
  if source in seen { return scores }
  let resource = work.resources[source]
  if resource.variant == Group {
    return propagatedScores(work, resource.members[0], scores, c, weight, mode, seen + { source })
  }
  var result = addedScores(work, source, scores, c, weight, mode.nonNegative)
  if anyNodeAllowed(work, result) {
    for i in if mode.towardsPrimary then thisWithColocations(work, source) else withThisColocations(work, source) {
      let next = work.colocations[i]
      if mode.towardsPrimary or influences(work, next, next.primary) {
        let nextWeight = weight * float32(next.score) / float32(infinity)
        result := propagatedScores(
          work,
          if mode.towardsPrimary then next.primary else next.dependent,
          result,
          next,
          nextWeight,
          mode with { keepsAllowedNode: true },
          seen + { source }
        )
      }
    }
  } else if mode.keepsAllowedNode {
    return scores
  }
  return if not mode.nonNegative then result else [if s == Some(keptPositive) then Some(1) else s for s in result]
}

/// One step of `propagatedScores`: adds to each node the best score of `source` among the nodes that match it in the colocation's
/// attribute.
fn addedScores(
  work: SchedulerState,
  source: int,
  scores: list<int?>,
  c: ResolvedColocation,
  weight: float32,
  nonNegative: bool
): list<int?> {
  let sourceScores = scoresFor(work, source, c)
  return [
    match scores[h] {
      Some(own) where own != keptPositive =>
        Some(
          addWeightedScore(
            work,
            own,
            bestMatchingScore(work, sourceScores, c.attribute, containerNode(work, Some(h)) ?? h),
            c,
            weight,
            nonNegative
          )
        )
      other => other
    }
    for h in indices(scores)
  ]
}

/// Adds one weighted score. A negative score with a negative weight would attract the primary. It counts only if its magnitude exceeds
/// the primary's stickiness, the colocation has influence, and the dependent has a single allowed node.
fn addWeightedScore(
  work: SchedulerState,
  own: int,
  sourceScore: int,
  c: ResolvedColocation,
  weight: float32,
  nonNegative: bool
): int {
  let ignored =
    weight < 0.0
      and sourceScore < 0
      and (
        work.resources[c.primary].stickiness >= -sourceScore
          or not influences(work, c, c.primary)
          or not hasOneAllowedNode(work.resources[c.dependent].scores)
      )
  if sourceScore == 0 or ignored { return own }
  let after = plus(weightedScore(sourceScore, weight), own)
  return if not nonNegative or after >= 0 or own < 0 then after else if own > 0 then keptPositive else own
}

/// The scores that `r` contributes. A later group member that is the dependent of an explicit colocation also has the group's
/// location scores.
fn scoresFor(work: SchedulerState, r: int, c: ResolvedColocation): list<int?> {
  let resource = work.resources[r]
  return match resource.parent {
    Some(p) where c.explicit
      and c.dependent == r
      and work.resources[p].variant == Group
      and work.resources[p].members[0] != r => scoresWithGroupLocations(work, r, p)
    _ => resource.scores
  }
}

fn scoresWithGroupLocations(work: SchedulerState, r: int, group: int): list<int?> {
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

fn hasOneAllowedNode(scores: list<int?>): bool = size([s for s in scores where s ?? -1 >= 0]) == 1

/// Whether two nodes have the same value of an attribute, or both lack it.
fn sameAttribute(a: SchedulerNode, b: SchedulerNode, attribute: text): bool = match get(a.attributes, attribute) {
  Some(v) => match get(b.attributes, attribute) {
    Some(w) => v.text == w.text
    None => false
  }
  None => get(b.attributes, attribute) == None
}

/// The best score among the available nodes that match `h` in an attribute. For #uname that is only `h` itself.
fn bestMatchingScore(work: SchedulerState, scores: list<int?>, attribute: text, h: int): int {
  if attribute == "#uname" {
    return if available(work.nodes[h]) then max(-infinity, scores[h] ?? -infinity) else -infinity
  }
  return max(
    [-infinity]
      + [
        scores[other] ?? -infinity
        for other in indices(scores)
        where available(work.nodes[other]) and sameAttribute(work.nodes[h], work.nodes[other], attribute)
      ]
  )
}

/// Adds the preferences of the dependent of colocation `i` to the scores of `r`, if the colocation has influence.
fn addDependentScores(given: SchedulerState, r: int, i: int): SchedulerState {
  let c = given.colocations[i]
  if not influences(given, c, c.primary) { return given }
  let mode = PropagationMode(
    towardsPrimary: false,
    keepsAllowedNode: true,
    nonNegative: given.resources[r].variant == Clone
  )
  return replaceScores(
    given,
    r,
    propagatedScores(given, c.dependent, given.resources[r].scores, c, weightOf(c.score), mode, {}),
    c.name
  )
}
