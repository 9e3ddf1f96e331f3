/// Schedules the fencing of unclean nodes and the shutdown of nodes that requested it, and orders resource actions around both.
/// This implements the "Fencing" chapter of Pacemaker Explained, with concurrent-fencing, priority-fencing-delay and `requires`.

use policy/actions/actions: ActionResult, ensureFencing, latestAction, addOrdering, taskKey, findActions, relate,
  appendAction
use policy/actions/notifications: notifyAfterFencing
use policy/unpack/remotes: containerOf, mayFence
use policy/state: SchedulerState, isClusterNode, topOf

fn anyManaged(work: SchedulerState): bool = exists r in work.resources: r.managed

/// Schedules all fencing and shutdowns. No node is fenced unless some resource is managed.
fn scheduleFencingAndShutdowns(inout work: SchedulerState) {
  var fencing: list<int> = []
  var shutdowns: list<int> = []
  var dcAction: int? = None
  let managed = anyManaged(work)
  for h in indices(work.nodes) {
    let node = work.nodes[h]
    let isDc = work.cib.coordinator == Some(h)
    if node.kind == Guest {
      if node.needsReset and managed and mayFence(work, h) { work := fenceGuest(work, h) }
    } else if node.unclean and managed and mayFence(work, h) {
      let made = ensureFencing(work, h)
      work := orderAroundFencing(made.work, made.action, h)
      work := orderBeforeReconnect(work, made.action, h)
      if needsPriorityDelay(work, h) {
        work.actions[made.action].delay := work.options.priorityDelay
      }
      if isDc {
        dcAction := Some(made.action)
      } else {
        if last(fencing) is Some(before) and not work.options.concurrentFencing {
          work := relate(work, before, made.action, { After })
        }
        fencing := append(fencing, made.action)
      }
    } else if node.online and node.shutdown and node.kind == ClusterMember {
      let a = size(work.actions)
      work := orderStopsBeforeShutdown(appendAction(work, None, taskKey(Shutdown), Some(h), false), a, h)
      if isDc { dcAction := Some(a) } else { shutdowns := append(shutdowns, a) }
    }
  }
  // The DC is fenced or shut down last, because it runs the transition.
  if dcAction is Some(a) {
    if work.actions[a].task == Shutdown {
      for b in shutdowns { work := relate(work, b, a, { After }) }
    }
    for b in if work.options.concurrentFencing then fencing
    else drop(fencing, size(fencing) - 1) { work := relate(work, b, a, { After }) }
  }
}

/// With a reconnect_interval, the connection's fail count is cleared only after its node has been fenced.
fn orderBeforeReconnect(given: SchedulerState, fencing: int, h: int): SchedulerState = match given.nodes[h].connection {
  Some(c) where given.resources[c].reconnectInterval > 0 =>
    addOrdering(given, OneAction(fencing), ByKey(c, taskKey(ClearFailures)), { FirstImpliesThen })
  _ => given
}

/// Whether priority-fencing-delay applies to fencing `h`: it has left the membership, this partition has no majority, and `h` has
/// the highest total resource priority. The delay lets `h` win a fencing race.
fn needsPriorityDelay(work: SchedulerState, h: int): bool {
  if work.options.priorityDelay == 0 or work.nodes[h].cause != Some(Departed) or not isClusterNode(work.nodes[h]) {
    return false
  }
  let members = [n for n in indices(work.nodes) where isClusterNode(work.nodes[n])]
  let weights = [work.nodes[n].priority for n in members]
  let majority = 2 * size([n for n in members where work.nodes[n].online]) > size(members)
  return not majority and min(weights) < max(weights) and work.nodes[h].priority == max(weights)
}

/// Fences a guest node that must be reset. The fencing is a pseudo-action that follows the stop of its container, or the fencing
/// of the container's node.
fn fenceGuest(given: SchedulerState, h: int): SchedulerState {
  let c = containerOf(given, h) ?? 0
  let stop = latestAction(given, c, Stop, None)
  let made = ensureFencing(given, h)
  var work = made.work
  work.actions[made.action].pseudo := true
  work.actions[made.action].runnable := true
  work.actions[made.action].key.qualifier := if latestAction(given, c, Start, None) == None then "off" else "reboot"
  match stop {
    Some(a) => {
      let node = work.actions[a].node ?? 0
      let first = if work.actions[a].pseudo then ensureFencing(work, node) else ActionResult(work: work, action: a)
      work := relate(first.work, first.action, made.action, { FirstImpliesThen, UnrunnableFirstBlocks })
    }
    None => {
      if latestAction(work, work.nodes[h].connection ?? 0, Stop, None) is Some(a) {
        work := relate(work, a, made.action, { After })
      }
    }
  }
  return orderAroundFencing(work, made.action, h)
}

/// Makes the stops on a node required, and orders them before its shutdown. Resources in maintenance are left running, as are
/// unmanaged ones that are not blocked.
fn orderStopsBeforeShutdown(given: SchedulerState, shutdown: int, h: int): SchedulerState {
  var work = given
  for a in indices(given.actions) {
    let action = given.actions[a]
    if action.resource is Some(r) and action.task == Stop and action.node == Some(h) {
      let resource = work.resources[r]
      if not resource.maintenance and not work.nodes[h].maintenance and (resource.managed or resource.blocked) {
        work.actions[a].optional := false
        work := addOrdering(work, OneAction(a), OneAction(shutdown), { After, UnrunnableFirstBlocks })
      }
    }
  }
  return work
}

/// Orders the actions of all managed primitives relative to the fencing of a node.
fn orderAroundFencing(given: SchedulerState, fencing: int, h: int): SchedulerState {
  var work = given
  for r in indices(given.resources) {
    if work.resources[r].members == [] and work.resources[r].managed {
      work := implyStopsByFencing(orderStartsAfterFencing(work, r, fencing, h), r, fencing, h)
    }
  }
  return work
}

/// Orders after the fencing all actions that require fencing. A start that requires only quorum also waits if the resource is
/// allowed on the fenced node and its state there is unknown.
fn orderStartsAfterFencing(inout work: SchedulerState, r: int, fencing: int, h: int) {
  for a in work.resourceActions[r] {
    let action = work.actions[a]
    let resource = work.resources[r]
    let known =
      h in resource.probed
        or match resource.parent {
          Some(p) => not resource.unique and h in work.resources[p].probed
          None => false
        }
    if action.requires == Fencing { work := relate(work, fencing, a, { After }) }
    if action.requires == Quorum and action.task == Start and resource.scores[h] != None and not known {
      work := relate(work, fencing, a, { After, UnrunnableFirstBlocks })
    }
  }
}

/// Turns stops and demotions on a fenced node into pseudo-actions, because the fencing implies them.
fn implyStopsByFencing(inout work: SchedulerState, r: int, fencing: int, h: int) {
  // For a bundled resource, only the stop of the bundle's inner clone is ordered after the fencing.
  let bundled = work.resources[r].bundle != None
  let waits = work.resources[r].requires == Fencing or work.nodes[h].kind == Guest
  for a in findActions(work, r, taskKey(Stop), Some(h)) {
    work.actions[a].pseudo := true
    work.actions[a].runnable := true
    if waits {
      if not bundled { work := relate(work, fencing, a, { GuestAllowed }) }
      if latestAction(work, topOf(work, r), Stop, None) is Some(parentStop) {
        work := relate(work, fencing, parentStop, { GuestAllowed })
      }
    }
    if work.resources[r].notify { work := notifyAfterFencing(work, r, fencing) }
  }
  for a in findActions(work, r, taskKey(Demote), Some(h)) {
    if not work.nodes[h].online or work.nodes[h].unclean or work.resources[r].failed {
      work.actions[a].pseudo := true
      work.actions[a].runnable := true
      if waits and not bundled { work := relate(work, fencing, a, { After, GuestAllowed }) }
    }
  }
}
