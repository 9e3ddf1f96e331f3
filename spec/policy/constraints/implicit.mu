/// Adds the implicit orderings and colocations that Pacemaker creates for each resource: stop before start, the chain of group
/// members, and the pseudo-actions around clone instances and bundle replicas. This implements "Collective Resources" in
/// Pacemaker Explained, including the `ordered` option.

use policy/actions/actions: order, orderTasks, plain, unloaded
use policy/constraints/colocations: pulled, together
use policy/constraints/containers: insideOf
use policy/unpack/remotes: onRing
use policy/unpack/replicas: cloneIn
use policy/unpack/resources: colocated, ordered
use policy/state: Bond, Pull, Replica, Work, topOf, unpromoted
use policy/actions/unfencing: aroundUnfencing

fn withInner(inout work: Work) {
  for r in work.top { work := within(work, r) }
}

/// Adds the implicit constraints of a resource and its members. An unmanaged primitive has none.
fn within(work: Work, r: int): Work = match work.resources[r].sort {
  Primitive => if work.resources[r].managed then ofPrimitive(work, r) else work
  Group => ofGroup(work, r)
  Clone => ofClone(work, r)
  Bundle => ofBundle(work, r)
}

/// Orders demote, stop, start and promote, and adds the constraints for unfencing, containers and utilization.
fn ofPrimitive(inout work: Work, r: int) {
  work := orderTasks(work, r, Stop, r, Start, { After, Implies, Restarts })
  if work.resources[topOf(work, r)].promotable or work.resources[r].role > unpromoted {
    work := orderTasks(work, r, Demote, r, Stop, { ImpliedPromoted })
    work := orderTasks(work, r, Start, r, Promote, { Blocks })
  }
  if work.options.shutdownLock != None {
    work := orderTasks(work, r, ClearHistory, r, Monitor, { SameNode, Cancels })
  }
  work := aroundUnfencing(work, r)
  if work.resources[r].connects != None or work.resources[r].device { work := onRing(work, r) }
  if work.resources[r].container is Some(c) { work := insideOf(work, r, c) }
  work := if work.options.placement == ByScore or work.resources[r].uses == {} then work else makingRoom(work, r)
}

/// For utilization, orders stops before a node's load_stopped pseudo-action, and starts and migrations after it.
fn makingRoom(given: Work, r: int): Work {
  var work = given
  for h in given.resources[r].active {
    let made = unloaded(work, h)
    work := order(made.work, Any(r, plain(Stop)), Done(made.action), { Room })
  }
  for h in indices(given.hosts) {
    if given.resources[r].scores[h] != None {
      let made = unloaded(work, h)
      work := order(made.work, Done(made.action), Any(r, plain(Start)), { Room })
      work := order(work, Done(made.action), Any(r, plain(MigrateTo)), { Room })
    }
  }
  return work
}

/// Orders a group's pseudo-actions: stop, stopped, start, running.
fn ends(inout work: Work, r: int) {
  work := orderTasks(work, r, Stop, r, Stopped, { Blocks })
  work := orderTasks(work, r, Stopped, r, Start, { After })
  work := orderTasks(work, r, Start, r, Running, { Blocks })
}

fn ofGroup(inout work: Work, r: int) {
  ends(work, r)
  let promotable = work.resources[topOf(work, r)].promotable
  var previous: int? = None
  var lastActive: int? = None
  for m in work.resources[r].members {
    work := withMember(within(work, m), r, m, previous, promotable)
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
fn withMember(inout work: Work, r: int, m: int, previous: int?, promotable: bool) {
  let isOrdered = ordered(work, r)
  let leads = isOrdered and previous == None
  let stopFlags: set<Bond> = if leads then { After, ShowsFirst } else { ShowsFirst }
  let stoppedFlags: set<Bond> = if leads then { Implies } else { ShowsNext }
  let startedFlags: set<Bond> = { Blocks, Implies, ShowsNext }
  let unorderedFlags: set<Bond> = { Implies, Blocks, ShowsFirst }
  if previous != None and colocated(work, r) { pulled(work, withNext(work, m, previous ?? m)) }
  if promotable {
    work := orderTasks(work, r, Demote, m, Demote, stopFlags)
    work := orderTasks(work, m, Demote, r, Demoted, stoppedFlags)
    work := orderTasks(work, m, Promote, r, Promoted, startedFlags)
    work := orderTasks(work, r, Promote, m, Promote, { ShowsFirst })
  }
  work := orderTasks(work, r, Stop, m, Stop, stopFlags)
  work := orderTasks(work, m, Stop, r, Stopped, stoppedFlags)
  work := orderTasks(work, r, Start, m, Start, { ShowsFirst })
  work := orderTasks(work, m, Start, r, Running, startedFlags)
  if not isOrdered {
    work := orderTasks(work, r, Start, m, Start, unorderedFlags)
    work := if promotable then orderTasks(work, r, Promote, m, Promote, unorderedFlags) else work
    return
  }
  work := match previous {
    None => work
    Some(b) => behind(work, b, m, promotable)
  }
}

/// The implicit colocation of a group member with the previous member.
fn withNext(work: Work, m: int, before: int): Pull =
  together("it stays with its group", m, before) with { explicit: false, influence: work.resources[m].critical }

/// Orders member `m` after the previous member `b` for start and promote, and before it for stop and demote.
fn behind(inout work: Work, b: int, m: int, promotable: bool) {
  work := orderTasks(work, b, Start, m, Start, { Implies, Blocks })
  work := orderTasks(work, m, Stop, b, Stop, { After, Restarts })
  if work.resources[m].active != [] and work.resources[b].active == [] {
    work := orderTasks(work, m, Stop, b, Start, { Implied, Blocks })
  }
  if not promotable { return }
  work := orderTasks(work, b, Promote, m, Promote, { Implies, Blocks })
  work := orderTasks(work, m, Demote, b, Demote, { After })
}

/// Orders a clone's pseudo-actions, and the actions of its instances between them.
fn ofClone(inout work: Work, r: int) {
  work := orderTasks(work, r, Stopped, r, Start, { After })
  work := orderTasks(work, r, Start, r, Running, { Blocks })
  work := orderTasks(work, r, Stop, r, Stopped, { Blocks })
  let promotable = work.resources[r].promotable
  if promotable {
    work := orderTasks(work, r, Demoted, r, Stop, { After })
    work := orderTasks(work, r, Running, r, Promote, { Blocks })
  }
  let members = work.resources[r].members
  for at in indices(members) {
    let i = members[at]
    work := within(work, i)
    work := orderTasks(work, r, Start, i, Start, { Blocks, ShowsFirst })
    work := orderTasks(work, i, Start, r, Running, { ShowsNext })
    work := orderTasks(work, r, Stop, i, Stop, { ShowsFirst })
    work := orderTasks(work, i, Stop, r, Stopped, { ShowsNext })
    if ordered(work, r) {
      for later in drop(members, at + 1) {
        work := orderTasks(work, i, Start, later, Start, { After })
        work := orderTasks(work, later, Stop, i, Stop, { After })
      }
    }
  }
  work := if promotable then ofPromotable(work, r) else work
}

/// Orders the pseudo-actions of a promotable clone or bundle: demotion precedes start, and promotion comes last.
fn turned(inout work: Work, r: int) {
  work := orderTasks(work, r, Stopped, r, Promote, { After })
  work := orderTasks(work, r, Demoted, r, Start, { After })
  work := orderTasks(work, r, Demoted, r, Promote, { After })
  work := orderTasks(work, r, Running, r, Promote, { After })
  work := orderTasks(work, r, Demote, r, Demoted, { After })
}

fn ofBundle(inout work: Work, r: int) {
  for p in work.resources[r].replicas { work := ofReplica(work, r, p) }
  work := match cloneIn(work, r) {
    Some(c) => aroundClone(work, r, c)
    None => work
  }
}

/// Orders a replica's container between the bundle's pseudo-actions, and orders and colocates its IP address with it.
fn ofReplica(given: Work, r: int, p: Replica): Work {
  let container = p.container
  var work = orderTasks(within(given, container), r, Start, container, Start, { Blocks, ShowsFirst })
  if p.instance is Some(i) { work := orderTasks(work, r, Stop, i, Stop, { ShowsFirst }) }
  work := orderTasks(work, r, Stop, container, Stop, { ShowsFirst })
  work := orderTasks(work, container, Start, r, Running, { ShowsNext })
  work := orderTasks(work, container, Stop, r, Stopped, { ShowsNext })
  if p.address is Some(a) {
    work := orderTasks(within(work, a), a, Start, container, Start, { Blocks })
    work := orderTasks(work, container, Stop, a, Stop, { Implied })
    pulled(work, withNext(work, a, container) with { influence: true, explicit: true })
  }
  return match p.connection {
    Some(c) => within(work, c)
    None => work
  }
}

/// Orders the pseudo-actions of a bundle's inner clone between those of the bundle.
fn aroundClone(inout work: Work, r: int, clone: int) {
  work := orderTasks(work, r, Start, clone, Start, { ShowsFirst })
  work := orderTasks(work, clone, Running, r, Running, { ShowsNext })
  work := orderTasks(work, r, Stop, clone, Stop, { ShowsFirst })
  work := within(orderTasks(work, clone, Stopped, r, Stopped, { ShowsNext }), clone)
  if not work.resources[clone].promotable { return }
  work := orderTasks(orderTasks(turned(work, r), r, Stopped, r, Start, { After }), r, Demoted, r, Stop, { After })
  work := orderTasks(work, r, Demote, clone, Demote, { ShowsFirst })
  work := orderTasks(work, clone, Demoted, r, Demoted, { ShowsNext })
  work := orderTasks(work, r, Promote, clone, Promote, { ShowsFirst })
  work := orderTasks(work, clone, Promoted, r, Promoted, { ShowsNext })
}

/// Orders the promotions and demotions of instances between the clone's pseudo-actions, and in sequence if the clone is
/// `ordered`.
fn ofPromotable(inout work: Work, r: int) {
  turned(work, r)
  var previous: int? = None
  for i in work.resources[r].members {
    work := orderTasks(work, i, Demote, i, Promote, { After })
    work := orderTasks(work, r, Promote, i, Promote, { After })
    work := orderTasks(work, i, Promote, r, Promoted, { After })
    work := orderTasks(work, r, Demote, i, Demote, { ShowsFirst })
    work := orderTasks(work, i, Demote, r, Demoted, { ShowsNext })
    if previous is Some(b) and ordered(work, r) {
      work := orderTasks(work, b, Promote, i, Promote, { After })
      work := orderTasks(work, i, Demote, b, Demote, { After })
    }
    previous := Some(i)
  }
}
