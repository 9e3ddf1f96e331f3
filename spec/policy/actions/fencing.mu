/// Schedules the fencing of unclean nodes and the shutdown of nodes that requested it, and orders resource actions around both.
/// This implements the "Fencing" chapter of Pacemaker Explained, with concurrent-fencing, priority-fencing-delay and `requires`.

use policy/actions/actions: Made, fence, latest, order, plain, those, tie, withAction
use policy/actions/notifications: toldOfFencing
use policy/unpack/remotes: containerOf, mayFence
use policy/state: Work, isOnRing, topOf

fn anyManaged(work: Work): bool = exists r in work.resources: r.managed

/// Schedules all fencing and shutdowns. No node is fenced unless some resource is managed.
fn withFencing(inout work: Work) {
  var fencing: list<int> = []
  var shutdowns: list<int> = []
  var dcAction: int? = None
  let managed = anyManaged(work)
  for h in indices(work.hosts) {
    let node = work.hosts[h]
    let isDc = work.cib.coordinator == Some(h)
    if node.reach == Guest {
      if node.renewed and managed and mayFence(work, h) { work := withGuest(work, h) }
    } else if node.unclean and managed and mayFence(work, h) {
      let made = fence(work, h)
      work := around(made.work, made.action, h)
      work := beforeReconnecting(work, made.action, h)
      if hasHeadStart(work, h) { work.actions[made.action].delay := work.options.priorityDelay }
      if isDc {
        dcAction := Some(made.action)
      } else {
        if last(fencing) is Some(before) and not work.options.concurrentFencing {
          work := tie(work, before, made.action, { After })
        }
        fencing := append(fencing, made.action)
      }
    } else if node.online and node.shutdown and node.reach == Member {
      let a = size(work.actions)
      work := behindStops(withAction(work, None, plain(Shutdown), Some(h), false), a, h)
      if isDc { dcAction := Some(a) } else { shutdowns := append(shutdowns, a) }
    }
  }
  // The DC is fenced or shut down last, because it runs the transition.
  if dcAction is Some(a) {
    if work.actions[a].task == Shutdown {
      for b in shutdowns { work := tie(work, b, a, { After }) }
    }
    for b in if work.options.concurrentFencing then fencing
    else drop(fencing, size(fencing) - 1) { work := tie(work, b, a, { After }) }
  }
}

/// With a reconnect_interval, the connection's fail count is cleared only after its node has been fenced.
fn beforeReconnecting(given: Work, fencing: int, h: int): Work = match given.hosts[h].connection {
  Some(c) where given.resources[c].pause > 0 => order(given, Done(fencing), Any(c, plain(ClearFailures)), { Implies })
  _ => given
}

/// Whether priority-fencing-delay applies to fencing `h`: it has left the membership, this partition has no majority, and `h` has
/// the highest total resource priority. The delay lets `h` win a fencing race.
fn hasHeadStart(work: Work, h: int): bool {
  if work.options.priorityDelay == 0 or work.hosts[h].cause != Some(Departed) or not isOnRing(work.hosts[h]) {
    return false
  }
  let members = [n for n in indices(work.hosts) where isOnRing(work.hosts[n])]
  let weights = [work.hosts[n].importance for n in members]
  let majority = 2 * size([n for n in members where work.hosts[n].online]) > size(members)
  return not majority and min(weights) < max(weights) and work.hosts[h].importance == max(weights)
}

/// Fences a guest node. The fencing is a pseudo-action that follows the stop of its container, or the fencing of the container's
/// node.
fn withGuest(given: Work, h: int): Work {
  let c = containerOf(given, h) ?? 0
  let stop = latest(given, c, Stop, None)
  let made = fence(given, h)
  var work = made.work
  work.actions[made.action].pseudo := true
  work.actions[made.action].runnable := true
  work.actions[made.action].key.moment := if latest(given, c, Start, None) == None then "off" else "reboot"
  match stop {
    Some(a) => {
      let node = work.actions[a].host ?? 0
      let first = if work.actions[a].pseudo then fence(work, node) else Made(work: work, action: a)
      work := tie(first.work, first.action, made.action, { Implies, Blocks })
    }
    None => {
      if latest(work, work.hosts[h].connection ?? 0, Stop, None) is Some(a) {
        work := tie(work, a, made.action, { After })
      }
    }
  }
  return around(work, made.action, h)
}

/// Makes the stops on a node required, and orders them before its shutdown. Resources in maintenance are left running, as are
/// unmanaged ones that are not blocked.
fn behindStops(given: Work, shutdown: int, h: int): Work {
  var work = given
  for a in indices(given.actions) {
    let action = given.actions[a]
    if action.resource is Some(r) and action.task == Stop and action.host == Some(h) {
      let resource = work.resources[r]
      if not resource.maintenance and not work.hosts[h].maintenance and (resource.managed or resource.blocked) {
        work.actions[a].optional := false
        work := order(work, Done(a), Done(shutdown), { After, Blocks })
      }
    }
  }
  return work
}

/// Orders the actions of all managed primitives relative to the fencing of a node.
fn around(given: Work, fencing: int, h: int): Work {
  var work = given
  for r in indices(given.resources) {
    if work.resources[r].members == [] and work.resources[r].managed {
      work := stopsAfter(startsAfter(work, r, fencing, h), r, fencing, h)
    }
  }
  return work
}

/// Orders after the fencing all actions that require fencing. A start that requires only quorum also waits if the resource is
/// allowed on the fenced node and its state there is unknown.
fn startsAfter(inout work: Work, r: int, fencing: int, h: int) {
  for a in work.acts[r] {
    let action = work.actions[a]
    let resource = work.resources[r]
    let known =
      h in resource.probed
        or match resource.parent {
          Some(p) => not resource.unique and h in work.resources[p].probed
          None => false
        }
    if action.needs == Fencing { work := tie(work, fencing, a, { After }) }
    if action.needs == Quorum and action.task == Start and resource.scores[h] != None and not known {
      work := tie(work, fencing, a, { After, Blocks })
    }
  }
}

/// Turns stops and demotions on a fenced node into pseudo-actions, because the fencing implies them.
fn stopsAfter(inout work: Work, r: int, fencing: int, h: int) {
  // For a bundled resource, only the stop of its outermost parent within the bundle is ordered after the fencing.
  let bundled = work.resources[r].bundle != None
  let waits = work.resources[r].needs == Fencing or work.hosts[h].reach == Guest
  for a in those(work, r, plain(Stop), Some(h)) {
    work.actions[a].pseudo := true
    work.actions[a].runnable := true
    if waits {
      if not bundled { work := tie(work, fencing, a, { OnlyOrder }) }
      if latest(work, topOf(work, r), Stop, None) is Some(parentStop) {
        work := tie(work, fencing, parentStop, { OnlyOrder })
      }
    }
    if work.resources[r].notify { work := toldOfFencing(work, r, fencing) }
  }
  for a in those(work, r, plain(Demote), Some(h)) {
    if not work.hosts[h].online or work.hosts[h].unclean or work.resources[r].failed {
      work.actions[a].pseudo := true
      work.actions[a].runnable := true
      if waits and not bundled { work := tie(work, fencing, a, { After, OnlyOrder }) }
    }
  }
}
