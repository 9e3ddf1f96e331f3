/// Finds the resources that are not running, or not promoted, in a quiescent cluster, and explains why.
///
/// `work` is the scheduler's state after a run. `r` is an index into its resources, and `h` or `host` an index into its nodes.

use policy/cib: Cib, Order
use policy/ocf: taskPromote, taskStart
use policy/unpack/failures: reachedThreshold, historyOn, onFailOf
use policy/assign/node-scores: reasonsOf
use policy/unpack/resources: cloneMax, promotedMax
use policy/scores: infinity
use policy/state: ScoreReason, SchedulerState, available, promoted, stopped, topOf, unpromoted
use policy/constraints/unowned: excludedIn, subjectsOf

/// The goal that a primitive runs on some node. With `needsPromotion`, it must run in the role Promoted.
type Goal = { name: text, needsPromotion as "leads": bool }

/// The reason why a resource cannot run, or be promoted, on one node.
type Obstacle =
  // The resource has reached its migration-threshold on the node.
  | Threshold(name: text)
  // A location constraint bans the resource from the node.
  | Banned(constraint: text)
  // The cluster is not symmetric, and no location constraint names the node.
  | NotOptedIn as "Unlisted"
  // The resource's agent sets no promotion score, or a negative one.
  | NoPromotionScore as "Unwilling"
  | Colocated(constraint: text)
  // The resource is assigned to a node, but an ordering constraint blocks its start.
  | OrderedAfter as "Behind"(constraint: text)
  // An operation with on-fail=stop has failed.
  | StoppedOnFailure as "GivenUp"
  // The scheduler has given the node a negative score for another reason.
  | Scored(because: text)
  | Unexplained

type NodeObstacle as "Bar" = { host: int, obstacle: Obstacle }

/// The reason why a goal is not met.
type Cause =
  | Disabled
  | Unmanaged
  // The resource is recorded as active, but the scheduler may not act on it, for example after a failure with on-fail=block.
  | Blocked
  | Inquorate
  // The resource depends on a ticket that is not granted, or is in standby.
  | Ticketless(ticket: text)
  // The resource may run only while the site does not own this ticket (see `policy/constraints/unowned`), and the ticket is granted.
  | TicketOwned(ticket: text)
  | NoEligibleNode as "Barred"(obstacles as "bars": list<NodeObstacle>)

/// A goal that is not met. The goals in `dependents` are unmet only because this one is.
type Outage as "Lack" = { goal: Goal, cause: Cause, dependents as "followers": list<Goal> }

/// Groups the unmet goals by their root causes. `missing` maps each unmet goal to an instance of its primitive.
fn outagesOf(work: SchedulerState, missing: map<Goal, int>): list<Outage> {
  let causes = { g: causeOf(work, g, r) for g, r in missing }
  // A goal waits for an unmet prerequisite if its own cause is not sufficient, or if both have the same cause other than `Disabled`.
  let awaited = {
    g: [
      n
      for n in prerequisitesOf(work, g, r)
      where n in keys(missing)
        and (not isSufficientCause(causes[g]) or causes[n] == causes[g] and causes[g] != Disabled)
    ]
    for g, r in missing
  }
  let roots = { g: rootOf(awaited, g) for g, _ in missing }
  var dependents: map<Goal, list<Goal>> = {}
  for f in [
    f
    for f, i in missing
    where roots[f] != f
    by i
  ] { dependents[roots[f]] := append(get(dependents, roots[f]) ?? [], f) }
  return [
    Outage(goal: g, cause: causes[g], dependents: get(dependents, g) ?? [])
    for g, r in missing
    where roots[g] == g
    by r
  ]
}

/// Whether this cause would keep the goal unmet even if all its prerequisites were met.
fn isSufficientCause(cause: Cause): bool = match cause {
  NoEligibleNode(obstacles) =>
    forall b in obstacles:
      b.obstacle is Threshold(_)
        or b.obstacle is Banned(_)
        or b.obstacle == NotOptedIn
        or b.obstacle == NoPromotionScore
  _ => true
}

/// Follows each goal's first awaited prerequisite until a goal awaits none. For a cycle, it returns the cycle's least goal.
fn rootOf(awaited: map<Goal, list<Goal>>, goal: Goal): Goal {
  var path: list<Goal> = []
  var current = goal
  while awaited[current] != [] and current not in toSet(path) limit 100_000 {
    path := append(path, current)
    current := awaited[current][0]
  }
  return if awaited[current] == [] then current else first(toSet(path) - toSet(before(path, current))) ?? current
}

fn causeOf(work: SchedulerState, goal: Goal, r: int): Cause {
  let resource = work.resources[r]
  if isDisabled(work, goal, r) { return Disabled }

  if resource.blocked and resource.active != [] and not goal.needsPromotion { return Blocked }
  if not work.options.quorate and work.options.noQuorumPolicy != Ignore { return Inquorate }
  let ancestry = selfAndAncestors(work, r)
  let tickets = [
    t.ticket
    for t in work.tickets
    where t.resource in ancestry and get(work.cib.tickets, t.ticket) != Some(false)
  ]
  if tickets != [] { return Ticketless(ticket: tickets[0]) }
  let owned = [t.ticket for t in excludedIn(work.cib) where exists s in subjectsOf(work, t): s in ancestry]
  if owned != [] { return TicketOwned(ticket: owned[0]) }
  if exists i in ancestry: not work.resources[i].managed { return Unmanaged }
  return NoEligibleNode(
    obstacles: if goal.needsPromotion then obstaclesToPromotion(work, r) else obstaclesToStart(work, r)
  )
}

fn isDisabled(work: SchedulerState, goal: Goal, r: int): bool {
  let top = topOf(work, r)
  if goal.needsPromotion {
    return work.resources[r].targetRole == unpromoted or promotedMax(work, top) == 0
  }
  return
    work.options.stopAll
      or work.resources[r].targetRole == stopped
      or work.resources[top].variant == Clone and cloneMax(work, top) == 0
}

/// A resource and its ancestors, such as its group and its clone.
fn selfAndAncestors(work: SchedulerState, r: int): set<int> = match work.resources[r].parent {
  Some(p) => { r } + selfAndAncestors(work, p)
  None => { r }
}

// ------------------------------------------------------------------ obstacles on each node

/// The obstacle to starting the resource on each available node that could run it. Fence devices and remote connections run only on
/// cluster nodes. A bundle's primitive runs only on that bundle's nodes, and no other resource runs there.
fn obstaclesToStart(work: SchedulerState, r: int): list<NodeObstacle> {
  let resource = work.resources[r]
  let inside = resource.bundle != None and topOf(work, r) != r
  let reasons = reasonsOf(work, r) + reasonsOf(work, topOf(work, r))
  let ringOnly = resource.isFenceDevice or resource.remoteNode != None
  return [
    NodeObstacle(host: h, obstacle: obstacleOn(work, r, h, reasons))
    for h in indices(work.nodes)
    where available(work.nodes[h])
      and (not ringOnly or work.nodes[h].kind == ClusterMember)
      and if inside then bundleOf(work, h) == resource.bundle else not work.nodes[h].isBundleNode
  ]
}

fn bundleOf(work: SchedulerState, h: int): int? = match work.nodes[h].connection {
  Some(c) => work.resources[c].bundle
  None => None
}

fn obstacleOn(work: SchedulerState, r: int, h: int, reasons: list<ScoreReason>): Obstacle {
  let ancestry = selfAndAncestors(work, r)
  let locations = [
    l
    for l in work.locations
    where l.resource in ancestry and l.role != promoted and l.scores[h] != None
    by l.scores[h] ?? 0
  ]
  if locations != [] and (locations[0].scores[h] == Some(-infinity) or sum([l.scores[h] ?? 0 for l in locations]) < 0) {
    return Banned(constraint: locations[0].name)
  }
  if reachedThreshold(work, r, h) { return Threshold(name: work.resources[r].name) }
  if locations == []
    and not work.options.symmetric
    and not work.nodes[h].isBundleNode
    and work.resources[r].container == None {
    return NotOptedIn
  }
  let against = [e.because for e in reasons where e.node == h and e.score < 0 and e.because != "target-role" by e.score]
  let orders = ordersBefore(work, r)
  if against == [] and orders != [] and work.resources[r].assignedNode != None {
    return OrderedAfter(constraint: orders[0].name)
  }
  if against == [] and isStoppedOnFailure(work, r) { return StoppedOnFailure }
  let colocations = [
    c.name
    for c in work.colocations
    where c.explicit and c.dependent in ancestry and abs(c.score) >= infinity
  ]
  return match first(against + colocations) {
    Some(because) =>
      if exists c in work.colocations: c.name == because then Colocated(constraint: because)
      else Scored(because: because)
    None => Unexplained
  }
}

fn isStoppedOnFailure(work: SchedulerState, r: int): bool =
  exists h in indices(work.nodes):
    exists o in historyOn(work, r, h): o.isLastFailure and onFailOf(work, r, o.task, o.interval) == "stop"

/// The obstacle to promotion on each available node that runs an instance.
fn obstaclesToPromotion(work: SchedulerState, r: int): list<NodeObstacle> {
  let all = [i for i in work.resources where i.entry == work.resources[r].entry and i.active != []]
  return [
    NodeObstacle(host: h, obstacle: promotionObstacleOn(work, r, h))
    for h in { i.active[0] for i in all }
    where available(work.nodes[h])
  ]
}

fn promotionObstacleOn(work: SchedulerState, r: int, h: int): Obstacle {
  let ancestry = selfAndAncestors(work, r)
  if no p in work.cib.nodes[h].promotions: p.name == work.resources[r].name and p.score >= 0 {
    return NoPromotionScore
  }
  let bans = [
    l.name
    for l in work.locations
    where l.resource in ancestry and l.role == promoted and l.scores[h] ?? 0 < 0
  ]
  if bans != [] { return Banned(constraint: bans[0]) }
  let colocations = [
    c.name
    for c in work.colocations
    where c.explicit
      and (
        c.dependent in ancestry and c.dependentRole == promoted or c.primary in ancestry and c.primaryRole == promoted
      )
    by if c.dependent in ancestry then 0 else 1
  ]
  return if colocations == [] then Unexplained else Colocated(constraint: colocations[0])
}

// ------------------------------------------------------------------ prerequisites of a resource

/// The goals that must be met before this one, because of groups, containers, and mandatory colocation and ordering constraints.
fn prerequisitesOf(work: SchedulerState, goal: Goal, r: int): list<Goal> {
  let ancestry = { work.resources[i].entry for i in selfAndAncestors(work, r) }
  var all = [Goal(name: work.resources[i].name, needsPromotion: false) for i in implicitPrerequisites(work, r)]
  for c in work.cib.constraints {
    if c is RscColocation(t)
      and t.dependent.resource in ancestry
      and t.score >= infinity
      and (goal.needsPromotion or t.dependent.role != promoted) {
      all := all + goalsOf(work.cib, t.primary.resource, t.primary.role == promoted)
    }
  }
  for o in ordersBefore(work, r) {
    if goal.needsPromotion or o.nextTask == taskStart {
      all := all + goalsOf(work.cib, o.first, o.firstTask == taskPromote)
    }
  }
  return [g for g in all where g != goal]
}

/// The mandatory ordering constraints for which the resource's start or promotion waits.
fn ordersBefore(work: SchedulerState, r: int): list<Order> {
  let ancestry = { work.resources[i].entry for i in selfAndAncestors(work, r) }
  var all: list<Order> = []
  for c in work.cib.constraints {
    match c {
      RscOrder(o) where o.next in ancestry => all := append(all, o)
      RscSetOrder(a) where a.order.next in ancestry => all := append(all, a.order)
      _ => ignore "the constraint does not order this resource"
    }
  }
  return [o for o in all where o.kind == Mandatory and { o.firstTask, o.nextTask } subset { taskStart, taskPromote }]
}

/// The members that precede the resource in its group, and the containers in which it runs.
fn implicitPrerequisites(work: SchedulerState, r: int): list<int> {
  let resource = work.resources[r]
  let parent = work.resources[resource.parent ?? r]
  return
    (if parent.variant == Group then before(parent.members, r) else [])
      + [p.container for p in work.resources[resource.bundle ?? r].replicas]
      + [resource.container ?? r]
}

/// The goals of the CIB's resource `e` and of all its members. With `promote`, they include promotion.
fn goalsOf(cib: Cib, e: int, promote: bool): list<Goal> {
  let entry = cib.resources[e]
  var all = [Goal(name: entry.name, needsPromotion: role) for role in { false, promote }]
  for m in entry.members { all := all + goalsOf(cib, m, promote) }
  return all
}
