/// Creates and finds actions, and records the orderings between them. Whether a new action is runnable depends on the state of
/// its node, the resource's `requires` meta-attribute and no-quorum-policy.

use policy/actions/causes: Cause
use policy/unpack/remotes: lost, mayFence, reachable
use policy/state: Action, Bond, End, Event, Key, Ordering, Resource, Task, Tie, Work, nothing, unpromoted

/// The tasks whose keys are precomputed, because they are looked up often.
const frequent: set<Task> = { Monitor, Start, Running, Stop, Stopped, Promote, Promoted, Demote, Demoted, Reload }
const plainKeys: map<Task, Key> = { task: Key(task: task, interval: 0, about: None, moment: "") for task in frequent }

fn fits(action: Action, key: Key, node: int?): bool =
  action.key.task == key.task and (node == None or action.host == node) and action.key == key

/// The updated scheduler state, and the action that was found or created.
type Made = { work: Work, action: int }

/// The key of a task that does not recur.
fn plain(task: Task): Key = get(plainKeys, task) ?? plainKeys[Monitor] with { task: task }
fn recurring(interval: int): Key = Key(task: Monitor, interval: interval, about: None, moment: "")

/// The actions of a resource with this key, oldest first. A `node` of None matches any node.
fn those(work: Work, r: int, key: Key, node: int?): list<int> =
  [a for a in work.acts[r] where fits(work.actions[a], key, node)]

/// The newest action of a resource with this task. A `node` of None matches any node.
fn latest(work: Work, r: int, task: Task, node: int?): int? {
  let all = work.acts[r]
  var at = size(all) - 1
  while at >= 0 and not does(work.actions[all[at]], task, node) limit size(all) { at := at - 1 }
  return if at < 0 then None else Some(all[at])
}

fn does(action: Action, task: Task, node: int?): bool = action.task == task and (node == None or action.host == node)

/// Finds or creates the action of a resource with this key on a node. It becomes required as soon as one caller does not pass
/// `optional`, except that non-recurring actions of an unmanaged resource are optional.
fn act(given: Work, r: int, key: Key, node: int?, optional: bool): Made {
  let same = [
    a
    for a in given.acts[r]
    where fits(given.actions[a], key, if given.actions[a].host == None then None else node)
  ]
  var work = given
  var a = first(same) ?? size(given.actions)
  if a == size(given.actions) {
    work := withAction(work, Some(r), key, node, optional)
  } else if node != None {
    work.actions[a].host := node
  }
  let resource = work.resources[r]
  let action = work.actions[a]
  if action.host != None and not action.pseudo and not resource.managed and key.interval == 0 {
    work.actions[a].optional := true
  } else if action.optional and not optional {
    work.actions[a].optional := false
  }
  return Made(work: possible(work, a), action: a)
}

/// Appends a new action, without looking for an existing one.
fn withAction(given: Work, r: int?, key: Key, node: int?, optional: bool): Work {
  let a = size(given.actions)
  let action = Action(
    resource: r,
    key: key,
    task: key.task,
    host: node,
    needs: match r {
      Some(known) where key.task == Start or key.task == Promote => given.resources[known].needs
      _ => Nothing
    },
    optional: optional,
    runnable: true,
    pseudo: false,
    migratable: false,
    shown: false,
    aborts: false,
    anew: false,
    priority: 0,
    least: 0,
    delay: 0,
    occasion: None,
    reason: None
  )
  var work = given with {
    actions: append(given.actions, action),
    before: append(given.before, nothing),
    after: append(given.after, nothing)
  }
  match r {
    Some(known) => work.acts[known] := append(work.acts[known], a)
    None => work.events[Event(host: node, key: key)] := a
  }
  return work
}

/// Updates whether an action is runnable, from its node's state and from quorum. A node on which a managed resource must be
/// stopped but which is unreachable is marked for fencing.
fn possible(inout work: Work, a: int) {
  let action = work.actions[a]
  let r = action.resource ?? 0
  if action.pseudo or action.task == ClearHistory { return }
  match action.host {
    None => work.actions[a].runnable := false
    Some(h) => {
      let node = work.hosts[h]
      if not reachable(node) {
        work.actions[a].runnable := false
        if action.task == Stop and work.resources[r].managed and not node.unclean {
          work := lost(work, h, Unstoppable)
        }
      } else if node.pending {
        work.actions[a].runnable := false
      } else if action.needs == Nothing {
        // On a guest node, the action is runnable only if the guest can be fenced by stopping its container.
        if action.reason != None { work.actions[a].reason := None }
        let runnable = node.reach != Guest or mayFence(work, h)
        if runnable != action.runnable { work.actions[a].runnable := runnable }
      } else {
        byQuorum(work, a, r)
      }
    }
  }
}

/// Applies no-quorum-policy to an action that requires quorum or fencing.
fn byQuorum(inout work: Work, a: int, r: int) {
  let resource = work.resources[r]
  let options = work.options
  let hasPromotableRole = resource.role >= unpromoted
  if options.quorate or options.policy == Ignore or options.policy == FenceAll {
    work.actions[a].runnable := true
  } else if options.policy == DemoteAll and hasPromotableRole {
    if resource.next > unpromoted { work.resources[r].next := unpromoted }
    work.actions[a].runnable := true
  } else if options.policy == Freeze {
    if not active(work, resource) or resource.next > resource.role {
      work.actions[a] := work.actions[a] with { runnable: false, reason: Some(QuorumFrozen) }
    }
  } else {
    work.actions[a] := work.actions[a] with { runnable: false, reason: Some(NoQuorum) }
  }
}

/// Whether a resource is active on a node that is online or unclean. An unmanaged resource counts on any node.
fn active(work: Work, resource: Resource): bool =
  exists h in resource.active: work.hosts[h].unclean or work.hosts[h].online or not resource.managed

/// Finds or creates a pseudo-action of a group, clone or bundle.
fn event(given: Work, r: int, task: Task, optional: bool, runnable: bool): Made {
  let made = act(given, r, plain(task), None, optional)
  var work = made.work
  work.actions[made.action].pseudo := true
  if runnable { work.actions[made.action].runnable := true }
  return Made(work: work, action: made.action)
}

fn eventOn(work: Work, key: Key, node: int?): int? = get(work.events, Event(host: node, key: key))

/// Finds or creates a node's load_stopped pseudo-action, which is always required.
fn unloaded(given: Work, h: int): Made {
  let known = eventOn(given, plain(Unloaded), Some(h))
  let a = known ?? size(given.actions)
  if known != None { return Made(work: given, action: a) }
  var work = withAction(given, None, plain(Unloaded), Some(h), false)
  work.actions[a].pseudo := true
  return Made(work: work, action: a)
}

/// Finds or creates the fencing action of a node. It is required if the node can be fenced.
fn fence(given: Work, h: int): Made {
  var work = given
  let known = eventOn(work, plain(Fence), Some(h))
  let a = known ?? size(work.actions)
  if known == None { work := withAction(work, None, plain(Fence), Some(h), true) }
  let node = work.hosts[h]
  let usual: Cause = if node.reach == Guest then GuestUnclean else Unclean
  work.actions[a].reason := Some(node.cause ?? usual)
  if mayFence(work, h) { work.actions[a].optional := false }
  return Made(work: work, action: a)
}

/// Sets the reason of an action, replacing any earlier one.
fn because(made: Made, cause: Cause): Work {
  var work = made.work
  work.actions[made.action].reason := Some(cause)
  return work
}

// ---------------------------------------------------------------- orderings

/// Adds an ordering relation between two actions, unless they already have one with any of these flags.
fn tie(given: Work, first: int, next: int, orderFlags: set<Bond>): Work {
  // Search the shorter list: one action, such as a fencing, may have thousands of relations, but both rarely do.
  let fewer = if size(given.after[first]) < size(given.before[next]) then given.after[first] else given.before[next]
  if orderFlags == {}
    or exists t in fewer:
      given.ties[t].next == next and given.ties[t].first == first and given.ties[t].bonds meets orderFlags {
    return given
  }
  let t = size(given.ties)
  var after = given.after
  var before = given.before
  after[first] := append(after[first], t)
  before[next] := append(before[next], t)
  return given with {
    ties: append(given.ties, Tie(first: first, next: next, bonds: orderFlags)),
    after: after,
    before: before
  }
}

/// Records an ordering for later expansion. If the second resource can migrate, matching orderings for its migration are added.
fn order(given: Work, first: End, next: End, orderFlags: set<Bond>): Work {
  if orderFlags == {} { return given }
  let work = given with { orderings: append(given.orderings, Ordering(first: first, next: next, bonds: orderFlags)) }
  let b = subject(work, next)
  if b.resource == None or not work.resources[b.resource ?? 0].migratable { return work }
  let a = subject(work, first)
  return match a.resource {
    Some(r) => match b.resource {
      Some(s) where r != s and not above(work, r, s) and not above(work, s, r) =>
        withMigrations(work, r, a.task, s, b.task)
      _ => work
    }
    None => work
  }
}

/// Orders `task` of resource `r` before task `next` of resource `s`.
fn orderTasks(work: Work, r: int, task: Task, s: int, next: Task, orderFlags: set<Bond>): Work =
  order(work, Any(r, plain(task)), Any(s, plain(next)), orderFlags)

/// The resource and task at one end of an ordering.
type Subject = { resource: int?, task: Task }

fn subject(work: Work, end: End): Subject = match end {
  Done(a) => Subject(resource: work.actions[a].resource, task: work.actions[a].task)
  Any(r, key) => Subject(resource: Some(r), task: key.task)
}

/// Whether `s` is an ancestor of `r`.
fn above(work: Work, r: int, s: int): bool = match work.resources[r].parent {
  None => false
  Some(p) => p == s or above(work, p, s)
}

/// Extends an ordering of starts or stops to the migrate_to and migrate_from actions that may replace them.
fn withMigrations(work: Work, r: int, task: Task, s: int, next: Task): Work {
  let firstMigrates = work.resources[r].migratable

  let startStopFlags: set<Bond> = if firstMigrates then { After, Unmigrated } else { After }
  if task == Start and next == Start {
    let both = if firstMigrates then orderTasks(work, r, MigrateFrom, s, MigrateTo, { After }) else work
    return orderTasks(both, r, Start, s, MigrateTo, startStopFlags)
  }
  if task == Promote and next == Start {
    return orderTasks(work, r, Promote, s, MigrateTo, { After })
  }
  let partial = work.resources[s].migration != None
  if next == Stop and (task == Stop or task == Demote) {
    let orderFlags: set<Bond> = if task == Stop then startStopFlags else { After }
    let ahead = orderTasks(work, r, task, s, MigrateTo, orderFlags)
    return if partial then orderTasks(ahead, r, task, s, MigrateFrom, orderFlags) else ahead
  }
  return work
}
