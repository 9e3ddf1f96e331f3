/// Chooses the instances of a promotable clone to promote, from promotion scores and from constraints on the promoted role. This
/// implements "Determining Which Instance is Promoted" in Pacemaker Explained, with promoted-max and promoted-node-max.

use policy/constraints/colocations: PropagationMode, withThisColocations, influences, propagatedScores,
  thisWithColocations
use policy/assign/node-scores: addScore
use policy/assign/ranking: sortedInstances
use policy/unpack/remotes: containerOf
use policy/unpack/resources: promotedMax, promotedNodeMax
use policy/scores: weightOf, infinity, plus
use policy/state: PromotionChoice, SchedulerState, available, activeNodeOf, nextRoleOf, assignedNodeOf, promoted,
  roleOf, started, stopped, topOf, unknown, unpromoted
use policy/constraints/tickets: ticketForbidsPromotion
use policy/assign/apply-colocation: applyColocation
use policy/values: textValue

/// The promotion score of an instance on a node, summed over members for a group, or None if there is none.
fn promotionScore(work: SchedulerState, r: int, h: int): int? {
  let resource = work.resources[r]
  if resource.members != [] {
    let all = [promotionScore(work, m, h) for m in resource.members]
    return if no s in all: s != None then None else Some(sum([s ?? 0 for s in all]))
  }
  let candidates = [p for p in work.cib.nodes[attributeNode(work, r, h)].promotions where p.name == resource.name]
  if candidates == [] or not promotionScoreApplies(work, r, h) { return None }
  // Agents name the score after the instance's ID in history, whose number may differ from the one that the scheduler gave it.
  let historyNumber = if resource.renamed then resource.alias else resource.number
  let own = first([p.score for p in candidates where p.number == historyNumber])
  return if own != None or resource.unique then own else first([p.score for p in candidates where p.number == None])
}

/// The node whose attributes hold the promotion score. With container-attribute-target=host, that is the container's node.
fn attributeNode(work: SchedulerState, r: int, h: int): int {
  let resource = work.resources[r]
  if textValue(resource.meta, "container-attribute-target", "") != "host" { return h }
  return match containerOf(work, h) {
    Some(c) => (if resource.assigned then work.resources[c].assignedNode else activeNodeOf(work, c)) ?? h
    None => h
  }
}

/// Whether a promotion score on a node applies to `r`. It must be allowed there, and be active or probed there or not yet probed
/// anywhere. For an anonymous clone, another instance's probe suffices if no instance is active on the node.
fn promotionScoreApplies(work: SchedulerState, r: int, h: int): bool {
  let resource = work.resources[r]
  if resource.scores[h] ?? -1 < 0 { return false }
  let alike = [s for s in primitivesIn(work, topOf(work, r)) where work.resources[s].name == resource.name]
  let active = first([s for s in alike where h in work.resources[s].active])
  if not resource.unique {
    if active == Some(r) { return true }
    if active == None and exists s in alike: h in work.resources[s].probed { return true }
  }
  if resource.active == [] and resource.probed == {} { return true }
  return h in resource.probed or h in resource.active
}

/// The primitives within a resource.
fn primitivesIn(work: SchedulerState, r: int): list<int> {
  if work.resources[r].members == [] { return [r] }
  var all: list<int> = []
  for m in work.resources[r].members { all := all + primitivesIn(work, m) }
  return all
}

/// Before assignment, adds positive promotion scores to the instances' node scores, and raises their priorities to match.
fn addPromotionScores(inout work: SchedulerState, clone: int) {
  let nodes = [
    h
    for h in indices(work.nodes)
    where available(work.nodes[h]) and (work.cib.nodes[h].promotions != [] or work.nodes[h].kind == Guest)
  ]
  for i in work.resources[clone].members {
    for h in nodes {
      let s = if work.resources[i].scores[h] != None then promotionScore(work, i, h) ?? 0 else 0
      if s > 0 { work.resources[i].scores[h] := Some(plus(work.resources[i].scores[h] ?? 0, s)) }
      if s > work.resources[i].priority { work.resources[i].priority := s }
    }
  }
}

/// After assignment, ranks the instances and promotes the best eligible ones, up to promoted-max.
fn chooseRoles(inout work: SchedulerState, clone: int) {
  work.resources[clone].counts := [0 for h in work.nodes]
  for i in work.resources[clone].members { work := setPromotionPriority(work, clone, i) }
  sortForPromotion(work, clone)
  var count = 0
  for i in work.resources[clone].members {
    let resource = work.resources[i]
    let assignedNode = assignedNodeOf(work, i)
    work.promotionChoices := append(
      work.promotionChoices,
      PromotionChoice(resource: i, node: assignedNode, score: resource.promotionPriority)
    )
    let eligible =
      resource.promotionPriority >= 0 and (count < promotedMax(work, clone) or not work.resources[clone].managed)
    let frozen = resource.role < promoted and not work.options.quorate and work.options.noQuorumPolicy == Freeze
    let h = assignedNode ?? 0
    if eligible and mayPromote(work, clone, i) and not frozen {
      work.resources[clone].counts[h] := work.resources[clone].counts[h] + 1
      setNextPromoted(work, i)
      count := count + 1
    } else {
      setNextUnpromoted(work, i)
    }
  }
}

/// Whether an instance may be promoted on its assigned node. An unmanaged one only keeps a promoted role that it already has.
fn mayPromote(work: SchedulerState, clone: int, r: int): bool {
  let resource = work.resources[r]
  let membersMayPromote = forall m in resource.members: mayPromote(work, clone, m)
  return
    membersMayPromote
      and match assignedNodeOf(work, r) {
        None => false
        Some(h) =>
          if not resource.managed then roleOf(work, r) == promoted
          else resource.priority >= 0
            and available(work.nodes[h])
            and guestWillRun(work, h)
            and work.resources[clone].scores[h] != None
            and work.resources[clone].counts[h] < promotedNodeMax(work, clone)
      }
}

/// False for a guest node whose container is not assigned to any node.
fn guestWillRun(work: SchedulerState, h: int): bool = match containerOf(work, h) {
  Some(c) => work.resources[c].assignedNode != None
  None => true
}

/// Sets the next role to Promoted, unless it is already decided.
fn setNextPromoted(inout work: SchedulerState, r: int) {
  if work.resources[r].nextRole == unknown { work.resources[r].nextRole := promoted }
  for m in work.resources[r].members { setNextPromoted(work, m) }
}

/// Sets the next role of an instance that is not promoted: Unpromoted, or Stopped if it has no node.
fn setNextUnpromoted(inout work: SchedulerState, r: int) {
  work.resources[r].nextRole := if assignedNodeOf(work, r) == None and hasNoNode(work, r) then stopped else unpromoted
  for m in work.resources[r].members { setNextUnpromoted(work, m) }
}

fn hasNoNode(work: SchedulerState, r: int): bool =
  if work.resources[r].members == [] then work.resources[r].assignedNode == None
  else forall m in work.resources[r].members: hasNoNode(work, m)

/// Changes a current role of Started to Unpromoted.
fn markUnpromoted(inout work: SchedulerState, r: int) {
  if work.resources[r].role == started { work.resources[r].role := unpromoted }
  for m in work.resources[r].members { markUnpromoted(work, m) }
}

/// Computes an instance's promotion priority: its promotion score (-1 if none), adjusted by locations for the promoted role and
/// by its colocations.
fn setPromotionPriority(given: SchedulerState, clone: int, i: int): SchedulerState {
  var work = if roleOf(given, i) == started then markUnpromoted(given, i) else given
  let assignedNode = assignedNodeOf(work, i)
  if assignedNode == None { return work }
  let h = assignedNode ?? 0
  let next = nextRoleOf(work, i)
  if next == unknown or next == started {
    work.resources[i].priority := promotionScore(work, i, h) ?? -1
  }
  if next == unpromoted or next == stopped { work.resources[i].priority := -infinity }
  for l in work.resources[work.resources[clone].bundle ?? clone].locations {
    if l.role == promoted {
      work.resources[i].priority := plus(work.resources[i].priority, l.scores[h] ?? 0)
    }
  }
  for c in thisWithColocations(
    work,
    i
  ) { work := applyColocation(work, i, work.colocations[c].primary, work.colocations[c]).work }
  work.resources[i].promotionPriority := if next == promoted then infinity else work.resources[i].priority
  return work
}

/// Sorts the instances for promotion. Their priorities are added to the clone's node scores, the preferences of resources
/// colocated with the promoted role are added too, and the results are read back as the final priorities.
fn sortForPromotion(inout work: SchedulerState, clone: int) {
  work.resources[clone].promotionRanked := true
  for i in work.resources[clone].members {
    if assignedNodeOf(work, i) is Some(h) and work.resources[i].promotionPriority >= 0 {
      work.resources[clone].scores[h] := Some(
        plus(work.resources[i].promotionPriority, work.resources[clone].scores[h] ?? 0)
      )
    }
  }
  for i in withThisColocations(work, clone) {
    let c = work.colocations[i]
    if c.primaryRole == promoted and influences(work, c, c.primary) {
      let mode = PropagationMode(towardsPrimary: false, keepsAllowedNode: true, nonNegative: true)
      work.resources[clone].scores := propagatedScores(
        work,
        c.dependent,
        work.resources[clone].scores,
        c,
        weightOf(c.score),
        mode,
        { clone }
      )
    }
  }
  if ticketForbidsPromotion(work, clone) {
    addScore(work, clone, None, -infinity, "no ticket to promote it")
  }
  for i in work.resources[clone].members { setFinalPriority(work, clone, i) }
  let order = sortedInstances(work, work.resources[clone].members)
  work.resources[clone].members := [i for i in order by -work.resources[i].promotionPriority, -roleOf(work, i)]
}

/// Reads an instance's final promotion priority from the clone's score on its node. A negative priority is kept.
fn setFinalPriority(inout work: SchedulerState, clone: int, i: int) {
  let resource = work.resources[i]
  if not resource.managed and resource.nextRole == promoted {
    work.resources[i].promotionPriority := infinity
    return
  }
  match assignedNodeOf(work, i) {
    None => work.resources[i].promotionPriority := -infinity
    Some(h) => {
      if resource.promotionPriority >= 0 {
        work.resources[i].promotionPriority := work.resources[clone].scores[h] ?? 0
      }
    }
  }
}
