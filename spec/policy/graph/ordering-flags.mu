/// Applies the `OrderingFlag`s of one ordering relation to its two actions, making them required, unrunnable or unmigratable.
/// This gives ordering constraints their effect (`kind` and `symmetrical`), and implements the clone option `interleave`.

use policy/actions/actions: latest, plain, those, tie
use policy/graph/action-updates: impossible, pin, prevent, require
use policy/graph/collective-flags: Flags, flagsOf, ownTask
use policy/assign/assignment: compatible, put
use policy/unpack/replicas: instancesIn
use policy/unpack/resources: interleaved
use policy/state: Bond, Task, Work, promoted, roleOf, started, stopped, unknown

/// The flags that can change an action, in the order in which they are applied.
const binding: list<Bond> = [Implies, Restarts, Implied, ImpliedPromoted, Blocks, Migrates, Else, OneWay]

/// Applies all flags of a relation. `flags` and `nextFlags` are the effective flags of `first` and `next` (see
/// graph/collective-flags.mu).
fn byBonds(inout work: Work, first: int, next: int, orderFlags: set<Bond>, flags: Flags, nextFlags: Flags) {
  let node = work.actions[next].host
  if ImpliesThere in orderFlags {
    work := through(work, first, next, work.actions[first].host, flags, Implies)
  }
  for orderFlag in binding {
    if orderFlag in orderFlags { work := through(work, first, next, node, flags, orderFlag) }
  }
  if After in orderFlags and interleaves(work, first, next) { pairwise(work, first, next, node, After) }
  if Unsettled in orderFlags { work := through(work, first, next, node, flags, Blocks) }
  let a = work.actions[first]
  if ShowsNext in orderFlags and a.runnable and not flags.optional { show(work, next) }
  if ShowsFirst in orderFlags and not nextFlags.optional { show(work, first) }
  let unstoppable =
    a.task == Stop
      and not a.runnable
      and match a.resource {
        Some(r) => work.resources[r].blocked and not work.resources[r].managed
        None => false
      }
  work :=
    if unstoppable and orderFlags meets { Implies, Implied, Restarts } then impossible(work, next, work.actions[next].reason)
    else work
}

/// Puts an action in the graph even if it is optional.
fn show(inout work: Work, a: int) {
  if work.actions[a].shown { return }
  work.actions[a].shown := true
}

/// Applies one flag, and passes it on to the members or instances if the resource is a group, clone or bundle.
fn through(given: Work, first: int, next: int, node: int?, flags: Flags, orderFlag: Bond): Work {
  let concerned = if orderFlag == Implied then given.actions[first].resource else given.actions[next].resource
  return match concerned {
    None => plainly(given, first, next, flags, orderFlag)
    Some(r) => match given.resources[r].sort {
      Primitive => apply(given, first, next, flags, orderFlag)
      Group => toMembers(apply(given, first, next, flags, orderFlag), first, next, node, flags, orderFlag)
      _ => toInstances(given, first, next, node, flags, orderFlag)
    }
  }
}

/// Applies one flag to an action that belongs to no resource.
fn plainly(given: Work, first: int, next: int, flags: Flags, orderFlag: Bond): Work {
  if orderFlag == Implies and not flags.optional { return require(given, next, next) }
  if orderFlag == Blocks and not flags.runnable { return prevent(given, next, first) }
  return if orderFlag == Implied and not flags.optional then prevent(given, first, next) else given
}

/// The members or instances of the resource of `next`.
fn membersAfter(work: Work, next: int): list<int> = match work.actions[next].resource {
  Some(r) => instancesIn(work, r)
  None => []
}

fn toMembers(inout work: Work, first: int, next: int, node: int?, flags: Flags, orderFlag: Bond) {
  for m in membersAfter(work, next) {
    if latest(work, m, work.actions[next].task, node) is Some(a) {
      work := through(work, first, a, node, flags, orderFlag)
    }
  }
}

fn toInstances(given: Work, first: int, next: int, node: int?, flags: Flags, orderFlag: Bond): Work {
  if given.actions[next].resource == None { return given }
  if interleaves(given, first, next) { return pairwise(given, first, next, node, orderFlag) }
  var work = apply(given, first, next, flags, orderFlag)
  for i in membersAfter(work, next) {
    if latest(work, i, work.actions[next].task, node) is Some(a) {
      let effective = flagsOf(work, a, node)
      work := if effective.flags.runnable then through(effective.work, first, a, node, flags, orderFlag) else effective.work
    }
  }
  return work
}

/// Whether a relation between two clones or bundles is interleaved. The dependent's option decides: that is the resource of
/// `first` when stopping or demoting, and that of `next` otherwise.
fn interleaves(work: Work, first: int, next: int): bool {
  let r = work.actions[first].resource ?? -1
  let s = work.actions[next].resource ?? -1
  if r < 0 or s < 0 or r == s or not several(work, r) or not several(work, s) { return false }
  let task = work.actions[next].task
  return interleaved(work, if task == Stop or task == Demote then r else s)
}

/// Whether a resource has instances.
fn several(work: Work, r: int): bool = work.resources[r].sort == Clone or work.resources[r].sort == Bundle

/// Applies an interleaved ordering: each instance is ordered only after the other resource's instance on the same node.
fn pairwise(inout work: Work, first: int, next: int, node: int?, orderFlag: Bond) {
  let r = work.actions[first].resource ?? 0
  let action = work.actions[first]
  let useCurrent = action.task == Stopped or action.task == Demoted
  let task = ownTask(work, work.resources[r].members[0], action.key.about ?? action.task)
  for i in membersAfter(work, next) {
    match compatible(work, i, r, unknown, useCurrent) {
      Some(other) => work := pair(
        work,
        ownAct(work, other, task, node, task != Stop),
        ownAct(work, i, work.actions[next].task, node, isOfRole(work.actions[next].task)),
        node,
        orderFlag
      )
      None => {
        if not useCurrent and (orderFlag == Blocks or orderFlag == Implies) {
          work := unplaced(work, i, next)
        }
      }
    }
  }
}

/// The action of an instance that an interleaved ordering uses. With `inside`, a bundle's container is replaced by the resource
/// in it.
fn ownAct(work: Work, r: int, task: Task, node: int?, inside: bool): int? = match work.resources[r].inside {
  Some(i) where inside => latest(work, i, task, None)
  _ => latest(work, r, task, node)
}

fn isOfRole(task: Task): bool = task == Promote or task == Promoted or task == Demote or task == Demoted

fn pair(given: Work, first: int?, next: int?, node: int?, orderFlag: Bond): Work = match first {
  Some(a) => match next {
    Some(b) => paired(given, a, b, node, orderFlag)
    None => given
  }
  None => given
}

/// Orders the actions of two interleaved instances, and applies the flag to them.
fn paired(given: Work, a: int, b: int, node: int?, orderFlag: Bond): Work {
  let count = size(given.ties)
  var work = tie(given, a, b, { orderFlag })
  if size(work.ties) > count { work.moved := append(work.moved, b) }
  let effective = flagsOf(work, a, node)
  return through(effective.work, a, b, node, effective.flags, orderFlag)
}

/// Unassigns and stops an instance that has no partner for a mandatory interleaved ordering.
fn unplaced(given: Work, i: int, next: int): Work {
  let before = given.resources[i].place
  var work = put(given, i, None, true, true)
  if before != None { work.moved := work.moved + those(work, i, plain(Stop), None) + [next] }
  return work
}

/// Applies one flag to the two actions themselves, ignoring members.
fn apply(given: Work, first: int, next: int, flags: Flags, orderFlag: Bond): Work {
  let a = given.actions[first]
  let b = given.actions[next]
  return match orderFlag {
    Implies => if b.optional and not flags.optional and not a.migratable then require(given, next, first) else given
    Restarts => restart(given, first, next)
    Implied => implied(given, first, next, flags)
    ImpliedPromoted =>
      if not b.optional and roleAt(given, next) == promoted then follows(require(given, first, next), first, next)
      else given
    Blocks => if b.runnable and not flags.runnable then pin(prevent(given, next, first), next, first) else given
    Migrates => migrates(given, first, next)
    Else => if a.runnable then given else real(pin(given, next, first), next)
    OneWay => oneWay(given, first, next)
    _ => given
  }
}

fn roleAt(work: Work, a: int): int = match work.actions[a].resource {
  Some(r) => work.resources[r].role
  None => unknown
}

/// Makes `first` unmigratable if `next` is.
fn follows(work: Work, first: int, next: int): Work =
  if work.actions[next].migratable then work else pin(work, first, next)

fn implied(given: Work, first: int, next: int, flags: Flags): Work {
  let b = given.actions[next]
  if b.optional { return given }
  let work = if not flags.optional then require(given, first, next) else given
  return if flags.migratable then follows(work, first, next) else work
}

fn migrates(given: Work, first: int, next: int): Work {
  let b = given.actions[next]
  let work = if b.migratable and b.runnable then given else prevent(given, first, next)
  return if b.optional then work else require(work, first, next)
}

/// Turns a pseudo-action into a real action.
fn real(inout work: Work, a: int) {
  if not work.actions[a].pseudo { return }
  work.actions[a].pseudo := false
  work.moved := append(work.moved, a)
}

/// Applies `IntermediateStop`. The stop `first` becomes required if `next` is required, or if `next` is an unrunnable action of the
/// same managed resource. A required stop that is unrunnable blocks `next`.
fn restart(inout work: Work, first: int, next: int) {
  let b = work.actions[next]
  let same = work.actions[first].resource == b.resource
  let managed = match b.resource {
    Some(r) => work.resources[r].managed
    None => false
  }
  if b.optional and (b.runnable or not managed or not same) { return }
  if work.actions[first].runnable or not b.optional { work := require(work, first, next) }
  work := follows(work, first, next)
  let a = work.actions[first]
  work := if not a.optional and not a.runnable then prevent(work, next, first) else work
}

/// Applies an asymmetric ordering. An unrunnable `first` blocks `next`, unless `next` is optional and its resource is already
/// stopped, or started on that node, as `next` would leave it.
fn oneWay(given: Work, first: int, next: int): Work {
  let b = given.actions[next]
  if given.actions[first].runnable { return given }
  let done =
    b.optional
      and match b.resource {
        None => true
        Some(r) =>
          b.task == Stop and roleOf(given, r) == stopped
            or b.task == Start and roleOf(given, r) >= started and Some(given.resources[r].active) == oneOf(b.host)
      }
  return if done then given else prevent(require(given, next, first), next, first)
}

fn oneOf(node: int?): list<int>? = match node {
  Some(h) => Some([h])
  None => None
}
