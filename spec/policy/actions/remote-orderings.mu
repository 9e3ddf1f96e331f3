/// Orders the actions on remote and guest nodes after the start of the node's connection resource or before its stop, and fences
/// remote nodes whose connection is unrecoverable. These are the implicit orderings of Pacemaker Remote.

use policy/actions/actions: order, plain, withAction
use policy/unpack/remotes: containerOf, lost
use policy/state: Bond, Work, current, stopped

/// The state of a connection in this transition: it stays up (`StaysUp`), must be started first (`MustStart`), must be recovered
/// first (`MustRecover`), stops cleanly (`StopsCleanly`), or is unrecoverable (`Unrecoverable`).
type Contact = Holds | Comes | Renews | Ends | Breaks

/// Classifies the connection resource `r` of node `h`.
fn contact(work: Work, r: int, h: int): Contact {
  let resource = work.resources[r]
  let currentNode = current(work, r)
  let onUncleanNode = match currentNode {
    Some(n) => work.hosts[n].unclean
    None => false
  }
  if resource.next == stopped or resource.place == None {
    if onUncleanNode { return Breaks }
    if not resource.failed { return Ends }
    // With a reconnect_interval, the state of a fenced node is unknown until the next connection attempt.
    let awaitsReconnect = resource.next == stopped and resource.pause > 0 and work.hosts[h].fenced
    return if awaitsReconnect and not work.hosts[h].shutdown then Comes else Breaks
  }
  return match currentNode {
    None => Comes
    Some(n) where onUncleanNode or not work.hosts[n].online => Renews
    _ => if size(resource.active) > 1 and resource.migration != None then Renews else Holds
  }
}

/// Whether `h` is a remote node whose connection is unrecoverable.
fn cutOff(work: Work, h: int): bool = match work.hosts[h].connection {
  Some(r) => work.hosts[h].reach == Remote and contact(work, r, h) == Breaks
  None => false
}

/// Adds the orderings for all actions. A connection's fail count is cleared before the connection starts.
fn withContact(inout work: Work) {
  if no node in work.hosts: node.connection != None { return }
  for a in reverse(indices(work.actions)) {
    let action = work.actions[a]
    match action.resource {
      Some(r) where action.task == ClearFailures and work.resources[r].connects != None => work := order(
        work,
        Done(a),
        Any(r, plain(Start)),
        { After }
      )
      Some(r) where not action.pseudo => if action.host is Some(h) {
        if work.hosts[h].connection is Some(c) { work := across(work, a, r, h, c) }
      }
      _ => ignore "the action uses no remote connection"
    }
  }
}

/// Adds the maintenance_update pseudo-action if the maintenance state of a remote or guest node differs from the recorded one.
fn withMaintenance(inout work: Work) {
  if no node in work.hosts: node.reach != Member and node.maintenance != node.maintained {
    return
  }
  let a = size(work.actions)
  work := withAction(work, None, plain(Maintained), None, false)
  work.actions[a].pseudo := true
}

/// Orders action `a` of resource `r` on the remote or guest node `h`.
fn across(given: Work, a: int, r: int, h: int, connection: int): Work {
  var work = given
  if given.actions[a].task == Start {
    // A resource that moves to this node is not stopped elsewhere until the connection has started.
    for b in given.acts[r] {
      if given.actions[b].task == Stop and given.actions[b].host != Some(h) {
        work := order(work, Any(connection, plain(Start)), Done(b), { After })
      }
    }
  }
  return match containerOf(work, h) {
    Some(c) => inGuest(work, a, connection, c)
    None => onRemote(work, a, h, connection)
  }
}

/// Orders an action after the start of a connection or container. An unrunnable start blocks it.
fn behind(work: Work, connection: int, a: int, orderFlags: set<Bond>): Work =
  order(work, Any(connection, plain(Start)), Done(a), { OnlyOrder, Blocks } + orderFlags)

/// Orders an action before the stop of a connection.
fn ahead(work: Work, a: int, connection: int, orderFlags: set<Bond>): Work =
  order(work, Done(a), Any(connection, plain(Stop)), { OnlyOrder } + orderFlags)

/// Orders an action on a remote node. A stop or migration that needs an unrecoverable connection causes fencing.
fn onRemote(given: Work, a: int, h: int, connection: int): Work {
  let action = given.actions[a]
  let state = contact(given, connection, h)
  let ends = given.resources[connection].next == stopped
  if action.key.interval > 0 { return behind(given, connection, a, { Implies }) }
  return match action.task {
    Start => behind(given, connection, a, if state == Breaks then { Implies } else {})
    Promote => behind(given, connection, a, if state == Breaks then { Implies } else {})
    Demote => if state == Renews or state == Comes then behind(given, connection, a, {}) else given
    _ =>
      if action.task == Stop or action.task == MigrateTo or action.task == MigrateFrom
        then if state == Breaks then lost(given, h, CutOffActive)
        else if state == Holds or ends then ahead(given, a, connection, { Implied })
        else behind(given, connection, a, {})
      else onceConnected(given, a, h, connection, state)
  }
}

/// Orders probes, notifications and other actions. If a probe needs an unrecoverable connection, the resource's state cannot be
/// determined, so the node is fenced.
fn onceConnected(given: Work, a: int, h: int, connection: int, state: Contact): Work {
  let work = if state == Breaks and given.actions[a].task == Monitor then lost(given, h, CutOffUnprobed) else given
  return
    if current(work, connection) != None and state == Ends then ahead(work, a, connection, { Blocks })
    else behind(work, connection, a, {})
}

/// Orders an action on a guest node relative to its connection and container.
fn inGuest(given: Work, a: int, connection: int, container: int): Work {
  let task = given.actions[a].task
  if given.actions[a].key.interval > 0 {
    return if task == Monitor then behind(given, connection, a, { Implies }) else given
  }
  if task == Start or task == Promote {
    return behind(behind(given, container, a, { Implies }), connection, a, {})
  }
  if task == Stop or task == Demote or task == MigrateTo or task == MigrateFrom {
    // Stopping a failed container implies the stop of the resources inside it.
    return if given.resources[container].failed then given else ahead(given, a, connection, {})
  }
  return behind(given, connection, a, {})
}
