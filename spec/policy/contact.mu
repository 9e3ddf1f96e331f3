/// What is done on a node beyond the ring is done while it is connected: after a start of the connection, and before its stop.

use policy/actions: order, plain, withAction
use policy/remotes: containerOf, lost
use policy/state: Bond, Work, current, stopped

/// What becomes of a connection: it holds, or has to be made first, or made anew; or it ends, or is lost for good.
type Contact = Holds | Comes | Renews | Ends | Breaks

fn contact(work: Work, r: int, h: int): Contact {
  let resource = work.resources[r]
  let now = current(work, r)
  let dark = match now {
    Some(n) => work.hosts[n].unclean
    None => false
  }
  if resource.next == stopped or resource.place == None {
    if dark { return Breaks }
    if not resource.failed { return Ends }
    // Nobody knows before the next attempt.
    let pauses = resource.next == stopped and resource.pause > 0 and work.hosts[h].fenced
    return if pauses and not work.hosts[h].shutdown then Comes else Breaks
  }
  return match now {
    None => Comes
    Some(n) where dark or not work.hosts[n].online => Renews
    _ => if size(resource.active) > 1 and resource.migration != None then Renews else Holds
  }
}

/// Whether nobody can reach a remote node any more.
fn cutOff(work: Work, h: int): bool = match work.hosts[h].connection {
  Some(r) => work.hosts[h].reach == Remote and contact(work, r, h) == Breaks
  None => false
}

fn withContact(given: Work): Work {
  if no host in given.hosts: host.connection != None { return given }
  var work = given
  for a in reverse(indices(given.actions)) {
    let action = given.actions[a]
    match action.resource {
      Some(r) where action.task == ClearFailures
        and given.resources[r].connects != None => work := order(work, Done(a), Any(r, plain(Start)), { After })
      Some(r) where not action.pseudo => match action.host {
        Some(h) => match work.hosts[h].connection {
          Some(c) => work := across(work, a, r, h, c)
          None => ignore "it is on the ring"
        }
        None => ignore "it happens nowhere"
      }
      _ => ignore "nothing crosses a connection"
    }
  }
  return work
}

/// Whether nodes beyond the ring are in maintenance is noted in their state.
fn withMaintenance(given: Work): Work {
  if no host in given.hosts: host.reach != Member and host.maintenance != host.maintained {
    return given
  }
  let a = size(given.actions)
  var work = withAction(given, None, plain(Maintained), None, false)
  work.actions[a].pseudo := true
  return work
}

fn across(given: Work, a: int, r: int, h: int, connection: int): Work {
  var work = given
  if given.actions[a].task == Start {
    // What moves there stays where it was until there is a connection.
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

fn behind(
  work: Work,
  connection: int,
  a: int,
  bonds: set<Bond>
): Work = order(work, Any(connection, plain(Start)), Done(a), { OnlyOrder, Blocks } + bonds)

fn ahead(
  work: Work,
  a: int,
  connection: int,
  bonds: set<Bond>
): Work = order(work, Done(a), Any(connection, plain(Stop)), { OnlyOrder } + bonds)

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

/// Probes, notifications and the like. Of what cannot be looked for any more nobody knows whether it runs.
fn onceConnected(given: Work, a: int, h: int, connection: int, state: Contact): Work {
  let work = if state == Breaks and given.actions[a].task == Monitor then lost(given, h, CutOffUnprobed) else given
  return
    if current(work, connection) != None and state == Ends then ahead(work, a, connection, { Blocks })
    else behind(work, connection, a, {})
}

fn inGuest(given: Work, a: int, connection: int, container: int): Work {
  let task = given.actions[a].task
  if given.actions[a].key.interval > 0 {
    return if task == Monitor then behind(given, connection, a, { Implies }) else given
  }
  if task == Start or task == Promote {
    return behind(behind(given, container, a, { Implies }), connection, a, {})
  }
  if task == Stop or task == Demote or task == MigrateTo or task == MigrateFrom {
    // What ran in a container that failed ended with it.
    return if given.resources[container].failed then given else ahead(given, a, connection, {})
  }
  return behind(given, connection, a, {})
}
