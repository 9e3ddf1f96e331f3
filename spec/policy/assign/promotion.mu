/// Chooses the instances of a promotable clone to promote, from promotion scores and from constraints on the promoted role. This
/// implements "Determining Which Instance is Promoted" in Pacemaker Explained, with promoted-max and promoted-node-max.

use policy/constraints/colocations: Spread, followersOf, influences, spread, wishesOf
use policy/assign/node-scores: prefer
use policy/assign/ranking: byInstance
use policy/unpack/remotes: containerOf
use policy/unpack/resources: promotions, promotionsPerNode
use policy/scores: factor, infinity, plus
use policy/state: Chosen, Work, available, current, nextOf, placeOf, promoted, roleOf, started, stopped, topOf, unknown,
  unpromoted
use policy/constraints/tickets: withoutPromotion
use policy/assign/apply-colocation: follow
use policy/values: word

/// The promotion score of an instance on a node, summed over members for a group, or None if there is none.
fn wish(work: Work, r: int, h: int): int? {
  let resource = work.resources[r]
  if resource.members != [] {
    let all = [wish(work, m, h) for m in resource.members]
    return if no s in all: s != None then None else Some(sum([s ?? 0 for s in all]))
  }
  let candidates = [p for p in work.cib.nodes[speaker(work, r, h)].promotions where p.name == resource.name]
  if candidates == [] or not counts(work, r, h) { return None }
  let historyNumber = if resource.renamed then resource.alias else resource.number
  let own = first([p.score for p in candidates where p.number == historyNumber])
  return if own != None or resource.unique then own else first([p.score for p in candidates where p.number == None])
}

/// The node whose attributes hold the promotion score. With container-attribute-target=host, that is the container's node.
fn speaker(work: Work, r: int, h: int): int {
  let resource = work.resources[r]
  if word(resource.meta, "container-attribute-target", "") != "host" { return h }
  return match containerOf(work, h) {
    Some(c) => (if resource.assigned then work.resources[c].place else current(work, c)) ?? h
    None => h
  }
}

/// Whether a promotion score on a node applies to `r`. It must be allowed there, and be active or probed there or not yet probed
/// anywhere. For an anonymous clone, another instance's probe suffices if no instance is active on the node.
fn counts(work: Work, r: int, h: int): bool {
  let resource = work.resources[r]
  if resource.scores[h] ?? -1 < 0 { return false }
  let alike = [s for s in siblings(work, topOf(work, r)) where work.resources[s].name == resource.name]
  let active = first([s for s in alike where h in work.resources[s].active])
  if not resource.unique {
    if active == Some(r) { return true }
    if active == None and exists s in alike: h in work.resources[s].probed { return true }
  }
  if resource.active == [] and resource.probed == {} { return true }
  return h in resource.probed or h in resource.active
}

/// The primitives within a resource.
fn siblings(work: Work, r: int): list<int> {
  if work.resources[r].members == [] { return [r] }
  var all: list<int> = []
  for m in work.resources[r].members { all := all + siblings(work, m) }
  return all
}

/// Before assignment, adds positive promotion scores to the instances' node scores, and raises their priorities to match.
fn withWishes(inout work: Work, clone: int) {
  let nodes = [
    h
    for h in indices(work.hosts)
    where available(work.hosts[h]) and (work.cib.nodes[h].promotions != [] or work.hosts[h].reach == Guest)
  ]
  for i in work.resources[clone].members {
    for h in nodes {
      let s = if work.resources[i].scores[h] != None then wish(work, i, h) ?? 0 else 0
      if s > 0 { work.resources[i].scores[h] := Some(plus(work.resources[i].scores[h] ?? 0, s)) }
      if s > work.resources[i].priority { work.resources[i].priority := s }
    }
  }
}

/// After assignment, ranks the instances and promotes the best eligible ones, up to promoted-max.
fn withRoles(inout work: Work, clone: int) {
  work.resources[clone].counts := [0 for h in work.hosts]
  for i in work.resources[clone].members { work := withPriority(work, clone, i) }
  ranked(work, clone)
  var count = 0
  for i in work.resources[clone].members {
    let resource = work.resources[i]
    let assignedNode = placeOf(work, i)
    work.chosen := append(work.chosen, Chosen(resource: i, host: assignedNode, score: resource.promotion))
    let eligible = resource.promotion >= 0 and (count < promotions(work, clone) or not work.resources[clone].managed)
    let frozen = resource.role < promoted and not work.options.quorate and work.options.policy == Freeze
    let h = assignedNode ?? 0
    if eligible and promotable(work, clone, i) and not frozen {
      work.resources[clone].counts[h] := work.resources[clone].counts[h] + 1
      promote(work, i)
      count := count + 1
    } else {
      leave(work, i)
    }
  }
}

/// Whether an instance may be promoted on its assigned node. An unmanaged one only keeps a promoted role that it already has.
fn promotable(work: Work, clone: int, r: int): bool {
  let resource = work.resources[r]
  let membersMayPromote = forall m in resource.members: promotable(work, clone, m)
  return
    membersMayPromote
      and match placeOf(work, r) {
        None => false
        Some(h) =>
          if not resource.managed then roleOf(work, r) == promoted
          else resource.priority >= 0
            and available(work.hosts[h])
            and comes(work, h)
            and work.resources[clone].scores[h] != None
            and work.resources[clone].counts[h] < promotionsPerNode(work, clone)
      }
}

/// False for a guest node whose container is not assigned to any node.
fn comes(work: Work, h: int): bool = match containerOf(work, h) {
  Some(c) => work.resources[c].place != None
  None => true
}

/// Sets the next role to Promoted, unless it is already decided.
fn promote(inout work: Work, r: int) {
  if work.resources[r].next == unknown { work.resources[r].next := promoted }
  for m in work.resources[r].members { promote(work, m) }
}

/// Sets the next role of an instance that is not promoted: Unpromoted, or Stopped if it has no node.
fn leave(inout work: Work, r: int) {
  work.resources[r].next := if placeOf(work, r) == None and noPlace(work, r) then stopped else unpromoted
  for m in work.resources[r].members { leave(work, m) }
}

fn noPlace(work: Work, r: int): bool =
  if work.resources[r].members == [] then work.resources[r].place == None
  else forall m in work.resources[r].members: noPlace(work, m)

/// Changes a current role of Started to Unpromoted.
fn asUnpromoted(inout work: Work, r: int) {
  if work.resources[r].role == started { work.resources[r].role := unpromoted }
  for m in work.resources[r].members { asUnpromoted(work, m) }
}

/// Computes an instance's promotion priority: its promotion score (-1 if none), adjusted by locations for the promoted role and
/// by its colocations.
fn withPriority(given: Work, clone: int, i: int): Work {
  var work = if roleOf(given, i) == started then asUnpromoted(given, i) else given
  let assignedNode = placeOf(work, i)
  if assignedNode == None { return work }
  let h = assignedNode ?? 0
  let next = nextOf(work, i)
  if next == unknown or next == started { work.resources[i].priority := wish(work, i, h) ?? -1 }
  if next == unpromoted or next == stopped { work.resources[i].priority := -infinity }
  for l in work.resources[work.resources[clone].bundle ?? clone].locations {
    if l.role == promoted {
      work.resources[i].priority := plus(work.resources[i].priority, l.scores[h] ?? 0)
    }
  }
  for c in wishesOf(work, i) {
    work := follow(work, i, work.colocations[c].primary, work.colocations[c]).work
  }
  work.resources[i].promotion := if next == promoted then infinity else work.resources[i].priority
  return work
}

/// Sorts the instances for promotion. Their priorities are added to the clone's node scores, the preferences of resources
/// colocated with the promoted role are added too, and the results are read back as the final priorities.
fn ranked(inout work: Work, clone: int) {
  work.resources[clone].cast := true
  for i in work.resources[clone].members {
    if placeOf(work, i) is Some(h) and work.resources[i].promotion >= 0 {
      work.resources[clone].scores[h] := Some(plus(work.resources[i].promotion, work.resources[clone].scores[h] ?? 0))
    }
  }
  for i in followersOf(work, clone) {
    let c = work.colocations[i]
    if c.primaryRole == promoted and influences(work, c, c.primary) {
      let mode = Spread(upwards: false, active: true, gentle: true)
      work.resources[clone].scores := spread(
        work,
        c.dependent,
        work.resources[clone].scores,
        c,
        factor(c.score),
        mode,
        { clone }
      )
    }
  }
  if withoutPromotion(work, clone) {
    prefer(work, clone, None, -infinity, "no ticket to promote it")
  }
  for i in work.resources[clone].members { settled(work, clone, i) }
  let order = byInstance(work, work.resources[clone].members)
  work.resources[clone].members := [i for i in order by -work.resources[i].promotion, -roleOf(work, i)]
}

/// Reads an instance's final promotion priority from the clone's score on its node. A negative priority is kept.
fn settled(inout work: Work, clone: int, i: int) {
  let resource = work.resources[i]
  if not resource.managed and resource.next == promoted {
    work.resources[i].promotion := infinity
    return
  }
  match placeOf(work, i) {
    None => work.resources[i].promotion := -infinity
    Some(h) => {
      if resource.promotion >= 0 {
        work.resources[i].promotion := work.resources[clone].scores[h] ?? 0
      }
    }
  }
}
