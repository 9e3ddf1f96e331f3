/// Creates and finds actions, and records the orderings between them. Whether a new action is runnable depends on the state of
/// its node, the resource's `requires` meta-attribute and no-quorum-policy. `r`, `h` and `a` index resources, nodes and actions.

use policy/actions/causes: Cause
use policy/unpack/remotes: markUnclean, mayFence, reachable
use policy/state: Action, OrderingFlag, OrderingEnd, NodeActionKey, ActionKey, Ordering, Resource, Task, ActionRelation,
  SchedulerState, noIndices, unpromoted

/// The tasks whose keys are precomputed, because they are looked up often.
const frequent: set<Task> = { Monitor, Start, Running, Stop, Stopped, Promote, Promoted, Demote, Demoted, Reload }
const plainKeys: map<Task, ActionKey> = {
  task: ActionKey(task: task, interval: 0, notifiedTask: None, qualifier: "")
  for task in frequent
}

fn matchesKey(action: Action, key: ActionKey, node: int?): bool =
  action.key.task == key.task and (node == None or action.node == node) and action.key == key

/// The updated scheduler state, and the action that was found or created.
type ActionResult as "Made" = { work: SchedulerState, action: int }

/// The key of a task that does not recur.
fn taskKey(task: Task): ActionKey = get(plainKeys, task) ?? plainKeys[Monitor] with { task: task }
fn monitorKey(interval: int): ActionKey =
  ActionKey(task: Monitor, interval: interval, notifiedTask: None, qualifier: "")

/// The actions of a resource with this key, oldest first. A `node` of None matches any node.
fn findActions(work: SchedulerState, r: int, key: ActionKey, node: int?): list<int> =
  [a for a in work.resourceActions[r] where matchesKey(work.actions[a], key, node)]

/// The newest action of a resource with this task. A `node` of None matches any node.
fn latestAction(work: SchedulerState, r: int, task: Task, node: int?): int? {
  let all = work.resourceActions[r]
  var at = size(all) - 1
  while at >= 0 and not matchesTask(work.actions[all[at]], task, node) limit size(all) {
    at := at - 1
  }
  return if at < 0 then None else Some(all[at])
}

fn matchesTask(action: Action, task: Task, node: int?): bool =
  action.task == task and (node == None or action.node == node)

/// Finds or creates the action of a resource with this key on a node. It becomes required as soon as one caller does not pass
/// `optional`, except that non-recurring actions of an unmanaged resource are optional.
fn ensureAction(given: SchedulerState, r: int, key: ActionKey, node: int?, optional: bool): ActionResult {
  let same = [
    a
    for a in given.resourceActions[r]
    where matchesKey(given.actions[a], key, if given.actions[a].node == None then None else node)
  ]
  var work = given
  var a = first(same) ?? size(given.actions)
  if a == size(given.actions) {
    work := appendAction(work, Some(r), key, node, optional)
  } else if node != None {
    work.actions[a].node := node
  }
  let resource = work.resources[r]
  let action = work.actions[a]
  if action.node != None and not action.pseudo and not resource.managed and key.interval == 0 {
    work.actions[a].optional := true
  } else if action.optional and not optional {
    work.actions[a].optional := false
  }
  return ActionResult(work: updateRunnable(work, a), action: a)
}

/// Appends a new action, without looking for an existing one.
fn appendAction(given: SchedulerState, r: int?, key: ActionKey, node: int?, optional: bool): SchedulerState {
  let a = size(given.actions)
  let action = Action(
    resource: r,
    key: key,
    task: key.task,
    node: node,
    requires: match r {
      Some(known) where key.task == Start or key.task == Promote => given.resources[known].requires
      _ => Nothing
    },
    optional: optional,
    runnable: true,
    pseudo: false,
    migratable: false,
    alwaysInGraph: false,
    endsDanglingMigration: false,
    reschedule: false,
    priority: 0,
    minRunnable: 0,
    delay: 0,
    triggerTask: None,
    reason: None
  )
  var work = given with {
    actions: append(given.actions, action),
    before: append(given.before, noIndices),
    after: append(given.after, noIndices)
  }
  match r {
    Some(known) => work.resourceActions[known] := append(work.resourceActions[known], a)
    None => work.nodeActions[NodeActionKey(node: node, key: key)] := a
  }
  return work
}

/// Updates whether an action is runnable, from its node's state and from quorum. A node on which a managed resource must be
/// stopped but which is unreachable is marked for fencing.
fn updateRunnable(inout work: SchedulerState, a: int) {
  let action = work.actions[a]
  let r = action.resource ?? 0
  if action.pseudo or action.task == ClearHistory { return }
  match action.node {
    None => work.actions[a].runnable := false
    Some(h) => {
      let node = work.nodes[h]
      if not reachable(node) {
        work.actions[a].runnable := false
        if action.task == Stop and work.resources[r].managed and not node.unclean {
          work := markUnclean(work, h, Unstoppable)
        }
      } else if node.pending {
        work.actions[a].runnable := false
      } else if action.requires == Nothing {
        // On a guest node, the action is runnable only if the guest can be fenced by stopping its container.
        if action.reason != None { work.actions[a].reason := None }
        let runnable = node.kind != Guest or mayFence(work, h)
        if runnable != action.runnable { work.actions[a].runnable := runnable }
      } else {
        applyQuorumPolicy(work, a, r)
      }
    }
  }
}

/// Applies no-quorum-policy to an action that requires quorum or fencing.
fn applyQuorumPolicy(inout work: SchedulerState, a: int, r: int) {
  let resource = work.resources[r]
  let options = work.options
  let hasPromotableRole = resource.role >= unpromoted
  if options.quorate or options.noQuorumPolicy == Ignore or options.noQuorumPolicy == FenceAll {
    work.actions[a].runnable := true
  } else if options.noQuorumPolicy == DemoteAll and hasPromotableRole {
    // An unmanaged instance stays promoted. A monitor for the other role would fail, and the instance would later be recovered.
    if resource.nextRole > unpromoted and resource.managed {
      work.resources[r].nextRole := unpromoted
    }
    work.actions[a].runnable := true
  } else if options.noQuorumPolicy == Freeze {
    if not active(work, resource) or resource.nextRole > resource.role {
      work.actions[a] := work.actions[a] with { runnable: false, reason: Some(QuorumFrozen) }
    }
  } else {
    work.actions[a] := work.actions[a] with { runnable: false, reason: Some(NoQuorum) }
  }
}

/// Whether a resource is active on a node that is online or unclean. An unmanaged resource counts on any node.
fn active(work: SchedulerState, resource: Resource): bool =
  exists h in resource.active: work.nodes[h].unclean or work.nodes[h].online or not resource.managed

/// Finds or creates a pseudo-action of a group, clone or bundle.
fn ensurePseudoAction(given: SchedulerState, r: int, task: Task, optional: bool, runnable: bool): ActionResult {
  let made = ensureAction(given, r, taskKey(task), None, optional)
  var work = made.work
  work.actions[made.action].pseudo := true
  if runnable { work.actions[made.action].runnable := true }
  return ActionResult(work: work, action: made.action)
}

fn findNodeAction(work: SchedulerState, key: ActionKey, node: int?): int? =
  get(work.nodeActions, NodeActionKey(node: node, key: key))

/// Finds or creates a node's load_stopped pseudo-action, which is always required.
fn ensureLoadStopped(given: SchedulerState, h: int): ActionResult {
  let known = findNodeAction(given, taskKey(LoadStopped), Some(h))
  let a = known ?? size(given.actions)
  if known != None { return ActionResult(work: given, action: a) }
  var work = appendAction(given, None, taskKey(LoadStopped), Some(h), false)
  work.actions[a].pseudo := true
  return ActionResult(work: work, action: a)
}

/// Finds or creates the fencing action of a node. It is required if the node can be fenced.
fn ensureFencing(given: SchedulerState, h: int): ActionResult {
  var work = given
  let known = findNodeAction(work, taskKey(Fence), Some(h))
  let a = known ?? size(work.actions)
  if known == None { work := appendAction(work, None, taskKey(Fence), Some(h), true) }
  let node = work.nodes[h]
  let usual: Cause = if node.kind == Guest then GuestUnclean else Unclean
  work.actions[a].reason := Some(node.cause ?? usual)
  if mayFence(work, h) { work.actions[a].optional := false }
  return ActionResult(work: work, action: a)
}

/// Sets the reason of an action, replacing any earlier one.
fn setReason(made: ActionResult, cause: Cause): SchedulerState {
  var work = made.work
  work.actions[made.action].reason := Some(cause)
  return work
}

// ---------------------------------------------------------------- orderings

/// Adds an ordering relation between two actions, unless they already have one with any of these flags.
fn relate(given: SchedulerState, first: int, next: int, orderFlags: set<OrderingFlag>): SchedulerState {
  // Search the shorter list: one action, such as a fencing, may have thousands of relations, but both rarely do.
  let fewer = if size(given.after[first]) < size(given.before[next]) then given.after[first] else given.before[next]
  if orderFlags == {}
    or exists t in fewer:
      given.relations[t].next == next
        and given.relations[t].first == first
        and given.relations[t].flags meets orderFlags {
    return given
  }
  let t = size(given.relations)
  var after = given.after
  var before = given.before
  after[first] := append(after[first], t)
  before[next] := append(before[next], t)
  return given with {
    relations: append(given.relations, ActionRelation(first: first, next: next, flags: orderFlags)),
    after: after,
    before: before
  }
}

/// Records an ordering for later expansion. If the second resource can migrate, matching orderings for its migration are added.
fn addOrdering(
  given: SchedulerState,
  first: OrderingEnd,
  next: OrderingEnd,
  orderFlags: set<OrderingFlag>
): SchedulerState {
  if orderFlags == {} { return given }
  let work = given with { orderings: append(given.orderings, Ordering(first: first, next: next, flags: orderFlags)) }
  let b = subject(work, next)
  if b.resource == None or not work.resources[b.resource ?? 0].migratable { return work }
  let a = subject(work, first)
  return match a.resource {
    Some(r) => match b.resource {
      Some(s) where r != s and not hasAncestor(work, r, s) and not hasAncestor(work, s, r) =>
        orderMigrations(work, r, a.task, s, b.task)
      _ => work
    }
    None => work
  }
}

/// Orders `task` of resource `r` before task `next` of resource `s`.
fn orderTasks(
  work: SchedulerState,
  r: int,
  task: Task,
  s: int,
  next: Task,
  orderFlags: set<OrderingFlag>
): SchedulerState = addOrdering(work, ByKey(r, taskKey(task)), ByKey(s, taskKey(next)), orderFlags)

/// The resource and task at one end of an ordering.
type Subject = { resource: int?, task: Task }

fn subject(work: SchedulerState, end: OrderingEnd): Subject = match end {
  OneAction(a) => Subject(resource: work.actions[a].resource, task: work.actions[a].task)
  ByKey(r, key) => Subject(resource: Some(r), task: key.task)
}

/// Whether `s` is an ancestor of `r`.
fn hasAncestor(work: SchedulerState, r: int, s: int): bool = match work.resources[r].parent {
  None => false
  Some(p) => p == s or hasAncestor(work, p, s)
}

/// Extends an ordering of starts or stops to the migrate_to and migrate_from actions that may replace them.
fn orderMigrations(work: SchedulerState, r: int, task: Task, s: int, next: Task): SchedulerState {
  let firstMigrates = work.resources[r].migratable

  let startStopFlags: set<OrderingFlag> = if firstMigrates then { After, IfFirstUnmigratable } else { After }
  if task == Start and next == Start {
    let both = if firstMigrates then orderTasks(work, r, MigrateFrom, s, MigrateTo, { After }) else work
    return orderTasks(both, r, Start, s, MigrateTo, startStopFlags)
  }
  if task == Promote and next == Start {
    return orderTasks(work, r, Promote, s, MigrateTo, { After })
  }
  let partial = work.resources[s].migration != None
  if next == Stop and (task == Stop or task == Demote) {
    let orderFlags: set<OrderingFlag> = if task == Stop then startStopFlags else { After }
    let ahead = orderTasks(work, r, task, s, MigrateTo, orderFlags)
    return if partial then orderTasks(ahead, r, task, s, MigrateFrom, orderFlags) else ahead
  }
  return work
}
