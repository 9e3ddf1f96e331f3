/// The sort orders for assignment: of clone instances, which decides those that keep their nodes or are promoted, and of
/// top-level resources under a non-default placement-strategy (the order of resource assignment in Pacemaker Explained).

use policy/constraints/colocations: Spread, anyLeft, followersOf, influences, spread, wishesOf
use policy/assign/assignment: ranked
use policy/scores: factor, infinity
use policy/state: Work, available, current, nothing

/// The current node of an instance, if it is still allowed there.
fn stays(work: Work, i: int): int? = match current(work, i) {
  Some(h) where work.resources[i].scores[h] ?? -1 >= 0 => Some(h)
  _ => None
}

fn didFail(work: Work, r: int): bool =
  work.resources[r].failed or exists m in work.resources[r].members: didFail(work, m)

/// Sorts instances. Those that are multiply active, or active on a disallowed node, come last. Then priority and `instanceSortKey`
/// decide.
fn byInstance(work: Work, instances: list<int>): list<int> =
  [
    i
    for i in instances
    by max(
      1,
      size(work.resources[i].active)
    ), if current(work, i) != None and stays(work, i) == None then 1
    else 0, -work.resources[i].priority, standing(work, i)
  ]

/// A sort key that prefers, in this order: active on an allowed node, that node available, not failed, a higher colocation score
/// there, and a lower instance number.
fn standing(work: Work, i: int): list<int> = match stays(work, i) {
  None => [1]
  Some(h) =>
    [
      0,
      if available(work.hosts[h]) then 0 else 1,
      if didFail(work, i) then 1 else 0,
      -wanted(work, i, h),
      work.resources[i].number ?? 0
    ]
}

/// The score that the colocations of `r`, in both directions, give to node `h`.
fn wanted(work: Work, r: int, h: int): int {
  if wishesOf(work, r) == [] and followersOf(work, r) == [] { return 0 }
  var scores: list<int?> = [if other == h then Some(0) else None for other in indices(work.hosts)]
  for i in wishesOf(work, r) {
    let c = work.colocations[i]
    let mode = Spread(upwards: false, active: false, gentle: false)
    scores := spread(work, c.primary, scores, c, factor(c.score), mode, {})
  }
  for i in followersOf(work, r) {
    let c = work.colocations[i]
    if influences(work, c, r) {
      let mode = Spread(upwards: false, active: false, gentle: true)
      scores := spread(work, c.dependent, scores, c, factor(c.score), mode, {})
    }
  }
  return scores[h] ?? 0
}

/// Sorts the top-level resources by priority, then by `resourceSortKey`.
fn byNeed(given: Work): list<int> {
  let nodes = ranked(given, [Some(0) for h in given.hosts])
  return [r for r in given.top by -given.resources[r].priority, need(given, r, nodes)]
}

/// A sort key that prefers the higher score on the current node, and then on each of `nodes` in turn. The scores include those of
/// the resource's primaries.
fn need(work: Work, r: int, nodes: list<int>): list<int> {
  // A group is represented by its last member, which depends on all the others.
  let representative = if work.resources[r].sort == Group then last(work.resources[r].members) ?? r else r
  var scores = work.resources[representative].scores
  for i in if anyLeft(work, scores) then wishesOf(work, representative) else nothing {
    let c = work.colocations[i]
    scores := spread(
      work,
      c.primary,
      scores,
      c,
      factor(c.score),
      Spread(upwards: true, active: true, gentle: false),
      { r, representative }
    )
  }
  let here = match current(work, r) {
    Some(h) => -(scores[h] ?? -infinity)
    None => infinity
  }
  return [here] + [-(scores[h] ?? -infinity) for h in nodes]
}
