/// Unfencing: with fabric fencing, a node's access to storage or the network must be restored before resources are probed or
/// started there. This implements provides=unfencing and requires=unfencing ("Unfencing" in Pacemaker Explained).

use policy/actions/actions: Made, because, eventOn, order, plain, tie, withAction
use policy/actions/causes: Cause
use policy/unpack/remotes: mayFence
use policy/state: Bond, Key, Work
use policy/values: truth, word

/// The key of an unfencing action: fencing with the action `on`.
const letIn: Key = Key(task: Fence, interval: 0, about: None, moment: "on")

/// Finds or creates the unfencing of a node. It is optional, unless a device's definition has changed since the last unfencing.
fn unfence(work: Work, h: int): Made = match eventOn(work, letIn, Some(h)) {
  Some(a) => Made(work: work, action: a)
  None =>
    Made(
      work: withAction(
        work,
        None,
        letIn,
        Some(h),
        not (truth(work.hosts[h].attributes, "#device-changed", false) and mayFence(work, h))
      ),
      action: size(work.actions)
    )
}

/// Requires the unfencing of a node, if it is online, clean and not shutting down.
fn unfenced(given: Work, h: int, cause: Cause): Work {
  let node = given.hosts[h]
  if not given.options.unfencing or not node.online or node.unclean or node.shutdown {
    return given
  }
  let made = unfence(given, h)
  var work = because(made, made.work.actions[made.action].reason ?? cause)
  if mayFence(work, h) { work.actions[made.action].optional := false }
  return work
}

/// Orders a probe or start after unfencing, and requires the unfencing if the node has not been unfenced yet.
fn afterUnfencing(given: Work, r: int, a: int, orderFlag: Bond): Work {
  if not given.options.unfencing or given.actions[a].host == None { return given }
  if not given.resources[r].device and not given.resources[r].needsUnfencing { return given }
  let h = given.actions[a].host ?? 0
  let made = unfence(given, h)
  let work = tie(made.work, made.action, a, { orderFlag })
  return if word(work.hosts[h].attributes, "#node-unfenced", "0") == "0" then unfenced(work, h, NeededFor(a)) else work
}

/// Orders a stop before the unfencing of its node, with the flag `ThenImpliesFirst`.
fn beforeUnfencing(work: Work, r: int, stop: int, h: int): Work {
  if not work.resources[r].needsUnfencing { return work }
  let made = unfence(work, h)
  return tie(made.work, stop, made.action, { Implied })
}

/// Orders a resource's stop before, and its start after, the unfencing of each allowed node. Unfencing a node therefore restarts
/// the resource there.
fn aroundUnfencing(given: Work, r: int): Work {
  if not given.resources[r].needsUnfencing { return given }
  var work = given
  for h in [h for h in indices(given.hosts) where given.resources[r].scores[h] != None] {
    let made = unfence(work, h)
    work := order(made.work, Any(r, plain(Stop)), Done(made.action), { After, SameNode })
    work := order(work, Done(made.action), Any(r, plain(Start)), { ImpliesThere, SameNode })
  }
  return work
}
