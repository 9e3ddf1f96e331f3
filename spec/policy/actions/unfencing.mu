/// Unfencing: with fabric fencing, a node's access to storage or the network must be restored before resources are probed or
/// started there. This implements provides=unfencing and requires=unfencing ("Unfencing" in Pacemaker Explained).

use policy/actions/actions: ActionResult, setReason, findNodeAction, addOrdering, taskKey, relate, appendAction
use policy/actions/causes: Cause
use policy/unpack/remotes: mayFence
use policy/state: OrderingFlag, ActionKey, SchedulerState
use policy/values: boolValue, textValue

/// The key of an unfencing action: fencing with the action `on`.
const unfencingKey: ActionKey = ActionKey(task: Fence, interval: 0, notifiedTask: None, qualifier: "on")

/// Finds or creates the unfencing of a node. It is optional, unless a device's definition has changed since the last unfencing.
fn ensureUnfencing(work: SchedulerState, h: int): ActionResult = match findNodeAction(work, unfencingKey, Some(h)) {
  Some(a) => ActionResult(work: work, action: a)
  None =>
    ActionResult(
      work: appendAction(
        work,
        None,
        unfencingKey,
        Some(h),
        not (boolValue(work.nodes[h].attributes, "#device-changed", false) and mayFence(work, h))
      ),
      action: size(work.actions)
    )
}

/// Requires the unfencing of a node, if it is online, clean and not shutting down.
fn requireUnfencing(given: SchedulerState, h: int, cause: Cause): SchedulerState {
  let node = given.nodes[h]
  if not given.options.unfencing or not node.online or node.unclean or node.shutdown {
    return given
  }
  let made = ensureUnfencing(given, h)
  var work = setReason(made, made.work.actions[made.action].reason ?? cause)
  if mayFence(work, h) { work.actions[made.action].optional := false }
  return work
}

/// Orders a probe or start after unfencing, and requires the unfencing if the node has not been unfenced yet.
fn orderAfterUnfencing(given: SchedulerState, r: int, a: int, orderFlag: OrderingFlag): SchedulerState {
  if not given.options.unfencing or given.actions[a].node == None { return given }
  if not given.resources[r].isFenceDevice and not given.resources[r].needsUnfencing { return given }
  let h = given.actions[a].node ?? 0
  let made = ensureUnfencing(given, h)
  let work = relate(made.work, made.action, a, { orderFlag })
  return
    if textValue(work.nodes[h].attributes, "#node-unfenced", "0") == "0" then requireUnfencing(work, h, NeededFor(a))
    else work
}

/// Orders a stop before the unfencing of its node. Despite its name, `ThenImpliesFirst` does not make an optional stop required here.
fn orderBeforeUnfencing(work: SchedulerState, r: int, stop: int, h: int): SchedulerState {
  if not work.resources[r].needsUnfencing { return work }
  let made = ensureUnfencing(work, h)
  return relate(made.work, stop, made.action, { ThenImpliesFirst })
}

/// Orders a resource's stop before, and its start after, the unfencing of each allowed node. Unfencing a node therefore restarts
/// the resource there.
fn orderAroundUnfencing(given: SchedulerState, r: int): SchedulerState {
  if not given.resources[r].needsUnfencing { return given }
  var work = given
  for h in [h for h in indices(given.nodes) where given.resources[r].scores[h] != None] {
    let made = ensureUnfencing(work, h)
    work := addOrdering(made.work, ByKey(r, taskKey(Stop)), OneAction(made.action), { After, IfOnSameNode })
    work := addOrdering(
      work,
      OneAction(made.action),
      ByKey(r, taskKey(Start)),
      { FirstImpliesSameNodeThen, IfOnSameNode }
    )
  }
  return work
}
