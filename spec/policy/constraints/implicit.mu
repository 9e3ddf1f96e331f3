/// Adds the implicit orderings and colocations that Pacemaker creates for each resource: stop before start, the chain of group
/// members, and the pseudo-actions around clone instances and bundle replicas. This implements "Collective Resources" in
/// Pacemaker Explained, including the `ordered` option.

use policy/actions/actions: addOrdering, orderTasks, taskKey, ensureLoadStopped
use policy/constraints/colocations: addColocation, mandatoryColocation
use policy/constraints/containers: addContainerConstraints
use policy/unpack/remotes: banFromRemoteNodes
use policy/unpack/replicas: cloneIn
use policy/unpack/resources: colocated, ordered
use policy/state: OrderingFlag, ResolvedColocation, Replica, SchedulerState, topOf, unpromoted
use policy/actions/unfencing: orderAroundUnfencing

fn addImplicitConstraints(inout work: SchedulerState) {
  for r in work.top { work := constrainResource(work, r) }
}

/// Adds the implicit constraints of a resource and its members. An unmanaged primitive has none.
fn constrainResource(work: SchedulerState, r: int): SchedulerState = match work.resources[r].variant {
  Primitive => if work.resources[r].managed then constrainPrimitive(work, r) else work
  Group => constrainGroup(work, r)
  Clone => constrainClone(work, r)
  Bundle => constrainBundle(work, r)
}

/// Orders demote, stop, start and promote, and adds the constraints for unfencing, containers and utilization.
fn constrainPrimitive(inout work: SchedulerState, r: int) {
  work := orderTasks(work, r, Stop, r, Start, { After, FirstImpliesThen, IntermediateStop })
  if work.resources[topOf(work, r)].promotable or work.resources[r].role > unpromoted {
    work := orderTasks(work, r, Demote, r, Stop, { PromotedThenImpliesFirst })
    work := orderTasks(work, r, Start, r, Promote, { UnrunnableFirstBlocks })
  }
  if work.options.shutdownLock != None {
    work := orderTasks(work, r, ClearHistory, r, Monitor, { IfOnSameNode, ThenCancelsFirst })
  }
  work := orderAroundUnfencing(work, r)
  if work.resources[r].remoteNode != None or work.resources[r].isFenceDevice {
    work := banFromRemoteNodes(work, r)
  }
  if work.resources[r].container is Some(c) { work := addContainerConstraints(work, r, c) }
  work :=
    if work.options.placement == ByScore or work.resources[r].utilization == {} then work
    else orderForUtilization(work, r)
}

/// For utilization, orders stops before a node's load_stopped pseudo-action, and starts and migrations after it.
fn orderForUtilization(given: SchedulerState, r: int): SchedulerState {
  var work = given
  for h in given.resources[r].active {
    let made = ensureLoadStopped(work, h)
    work := addOrdering(made.work, ByKey(r, taskKey(Stop)), OneAction(made.action), { IfOnSameNodeOrTarget })
  }
  for h in indices(given.nodes) {
    if given.resources[r].scores[h] != None {
      let made = ensureLoadStopped(work, h)
      work := addOrdering(made.work, OneAction(made.action), ByKey(r, taskKey(Start)), { IfOnSameNodeOrTarget })
      work := addOrdering(work, OneAction(made.action), ByKey(r, taskKey(MigrateTo)), { IfOnSameNodeOrTarget })
    }
  }
  return work
}

/// Orders a group's pseudo-actions: stop, stopped, start, running.
fn orderGroupActions(inout work: SchedulerState, r: int) {
  work := orderTasks(work, r, Stop, r, Stopped, { UnrunnableFirstBlocks })
  work := orderTasks(work, r, Stopped, r, Start, { After })
  work := orderTasks(work, r, Start, r, Running, { UnrunnableFirstBlocks })
}

/// Constrains a group and its members. Active members of an ordered group stop in reverse order, even across an inactive member.
fn constrainGroup(inout work: SchedulerState, r: int) {
  orderGroupActions(work, r)
  let promotable = work.resources[topOf(work, r)].promotable
  var previous: int? = None
  var lastActive: int? = None
  for m in work.resources[r].members {
    work := constrainMember(constrainResource(work, m), r, m, previous, promotable)
    if work.resources[m].active != [] {
      if previous is Some(b) and ordered(work, r) and work.resources[b].active == [] and lastActive != None {
        work := orderTasks(work, m, Stop, lastActive ?? b, Stop, { After })
      }
      lastActive := Some(m)
    }
    previous := Some(m)
  }
}

/// Colocates member `m` with the `previous` member, and orders its actions between the pseudo-actions of group `r`.
fn constrainMember(inout work: SchedulerState, r: int, m: int, previous: int?, promotable: bool) {
  let isOrdered = ordered(work, r)
  let isFirstOfOrdered = isOrdered and previous == None
  let stopFlags: set<OrderingFlag> = if isFirstOfOrdered then { After, FirstGraphed } else { FirstGraphed }
  let stoppedFlags: set<OrderingFlag> = if isFirstOfOrdered then { FirstImpliesThen } else { ThenGraphed }
  let startedFlags: set<OrderingFlag> = { UnrunnableFirstBlocks, FirstImpliesThen, ThenGraphed }
  let unorderedFlags: set<OrderingFlag> = { FirstImpliesThen, UnrunnableFirstBlocks, FirstGraphed }
  if previous != None and colocated(work, r) {
    addColocation(work, memberColocation(work, m, previous ?? m))
  }
  if promotable {
    work := orderTasks(work, r, Demote, m, Demote, stopFlags)
    work := orderTasks(work, m, Demote, r, Demoted, stoppedFlags)
    work := orderTasks(work, m, Promote, r, Promoted, startedFlags)
    work := orderTasks(work, r, Promote, m, Promote, { FirstGraphed })
  }
  work := orderTasks(work, r, Stop, m, Stop, stopFlags)
  work := orderTasks(work, m, Stop, r, Stopped, stoppedFlags)
  work := orderTasks(work, r, Start, m, Start, { FirstGraphed })
  work := orderTasks(work, m, Start, r, Running, startedFlags)
  if not isOrdered {
    work := orderTasks(work, r, Start, m, Start, unorderedFlags)
    work := if promotable then orderTasks(work, r, Promote, m, Promote, unorderedFlags) else work
    return
  }
  work := match previous {
    None => work
    Some(b) => orderAfterPrevious(work, b, m, promotable)
  }
}

/// The implicit colocation of a group member with the previous member.
fn memberColocation(work: SchedulerState, m: int, before: int): ResolvedColocation =
  mandatoryColocation(
    "it stays with its group",
    m,
    before
  ) with { explicit: false, influence: work.resources[m].critical }

/// Orders member `m` after the previous member `b` for start and promote, and before it for stop and demote.
fn orderAfterPrevious(inout work: SchedulerState, b: int, m: int, promotable: bool) {
  work := orderTasks(work, b, Start, m, Start, { FirstImpliesThen, UnrunnableFirstBlocks })
  work := orderTasks(work, m, Stop, b, Stop, { After, IntermediateStop })
  if work.resources[m].active != [] and work.resources[b].active == [] {
    work := orderTasks(work, m, Stop, b, Start, { ThenImpliesFirst, UnrunnableFirstBlocks })
  }
  if not promotable { return }
  work := orderTasks(work, b, Promote, m, Promote, { FirstImpliesThen, UnrunnableFirstBlocks })
  work := orderTasks(work, m, Demote, b, Demote, { After })
}

/// Orders a clone's pseudo-actions, and the actions of its instances between them.
fn constrainClone(inout work: SchedulerState, r: int) {
  work := orderTasks(work, r, Stopped, r, Start, { After })
  work := orderTasks(work, r, Start, r, Running, { UnrunnableFirstBlocks })
  work := orderTasks(work, r, Stop, r, Stopped, { UnrunnableFirstBlocks })
  let promotable = work.resources[r].promotable
  if promotable {
    work := orderTasks(work, r, Demoted, r, Stop, { After })
    work := orderTasks(work, r, Running, r, Promote, { UnrunnableFirstBlocks })
  }
  let members = work.resources[r].members
  for at in indices(members) {
    let i = members[at]
    work := constrainResource(work, i)
    work := orderTasks(work, r, Start, i, Start, { UnrunnableFirstBlocks, FirstGraphed })
    work := orderTasks(work, i, Start, r, Running, { ThenGraphed })
    work := orderTasks(work, r, Stop, i, Stop, { FirstGraphed })
    work := orderTasks(work, i, Stop, r, Stopped, { ThenGraphed })
    if ordered(work, r) {
      for later in drop(members, at + 1) {
        work := orderTasks(work, i, Start, later, Start, { After })
        work := orderTasks(work, later, Stop, i, Stop, { After })
      }
    }
  }
  work := if promotable then constrainPromotable(work, r) else work
}

/// Orders the pseudo-actions of a promotable clone or bundle: demotion precedes start, and promotion comes last.
fn orderRoleChanges(inout work: SchedulerState, r: int) {
  work := orderTasks(work, r, Stopped, r, Promote, { After })
  work := orderTasks(work, r, Demoted, r, Start, { After })
  work := orderTasks(work, r, Demoted, r, Promote, { After })
  work := orderTasks(work, r, Running, r, Promote, { After })
  work := orderTasks(work, r, Demote, r, Demoted, { After })
}

fn constrainBundle(inout work: SchedulerState, r: int) {
  for p in work.resources[r].replicas { work := constrainReplica(work, r, p) }
  work := match cloneIn(work, r) {
    Some(c) => orderInnerClone(work, r, c)
    None => work
  }
}

/// Orders a replica's container between the bundle's pseudo-actions, and orders and colocates its IP address with it.
fn constrainReplica(given: SchedulerState, r: int, p: Replica): SchedulerState {
  let container = p.container
  var work = orderTasks(
    constrainResource(given, container),
    r,
    Start,
    container,
    Start,
    { UnrunnableFirstBlocks, FirstGraphed }
  )
  if p.instance is Some(i) { work := orderTasks(work, r, Stop, i, Stop, { FirstGraphed }) }
  work := orderTasks(work, r, Stop, container, Stop, { FirstGraphed })
  work := orderTasks(work, container, Start, r, Running, { ThenGraphed })
  work := orderTasks(work, container, Stop, r, Stopped, { ThenGraphed })
  if p.address is Some(a) {
    work := orderTasks(constrainResource(work, a), a, Start, container, Start, { UnrunnableFirstBlocks })
    work := orderTasks(work, container, Stop, a, Stop, { ThenImpliesFirst })
    addColocation(work, memberColocation(work, a, container) with { influence: true, explicit: true })
  }
  return match p.connection {
    Some(c) => constrainResource(work, c)
    None => work
  }
}

/// Orders the pseudo-actions of a bundle's inner clone between those of the bundle.
fn orderInnerClone(inout work: SchedulerState, r: int, clone: int) {
  work := orderTasks(work, r, Start, clone, Start, { FirstGraphed })
  work := orderTasks(work, clone, Running, r, Running, { ThenGraphed })
  work := orderTasks(work, r, Stop, clone, Stop, { FirstGraphed })
  work := constrainResource(orderTasks(work, clone, Stopped, r, Stopped, { ThenGraphed }), clone)
  if not work.resources[clone].promotable { return }
  work := orderTasks(
    orderTasks(orderRoleChanges(work, r), r, Stopped, r, Start, { After }),
    r,
    Demoted,
    r,
    Stop,
    { After }
  )
  work := orderTasks(work, r, Demote, clone, Demote, { FirstGraphed })
  work := orderTasks(work, clone, Demoted, r, Demoted, { ThenGraphed })
  work := orderTasks(work, r, Promote, clone, Promote, { FirstGraphed })
  work := orderTasks(work, clone, Promoted, r, Promoted, { ThenGraphed })
}

/// Orders the promotions and demotions of instances between the clone's pseudo-actions, and in sequence if the clone is
/// `ordered`.
fn constrainPromotable(inout work: SchedulerState, r: int) {
  orderRoleChanges(work, r)
  var previous: int? = None
  for i in work.resources[r].members {
    work := orderTasks(work, i, Demote, i, Promote, { After })
    work := orderTasks(work, r, Promote, i, Promote, { After })
    work := orderTasks(work, i, Promote, r, Promoted, { After })
    work := orderTasks(work, r, Demote, i, Demote, { FirstGraphed })
    work := orderTasks(work, i, Demote, r, Demoted, { ThenGraphed })
    if previous is Some(b) and ordered(work, r) {
      work := orderTasks(work, b, Promote, i, Promote, { After })
      work := orderTasks(work, i, Demote, b, Demote, { After })
    }
    previous := Some(i)
  }
}
