/// Turns ordering constraints into orderings with `OrderingFlag`s. This implements "Specifying the Order in which Resources
/// Should Start/Stop" in Pacemaker Explained: `kind`, `symmetrical`, `require-all` and the clone option clone-min.
///
/// `next` stands for Pacemaker's "then". An ordering with no flags is not added.

use policy/actions/actions: findNodeAction, addOrdering, orderTasks, taskKey, appendAction
use policy/cib: SetOrder, Order
use policy/ocf: taskDemote, taskPromote, taskStart, taskStop
use policy/state: OrderingFlag, OrderingEnd, ActionKey, Task, SchedulerState
use policy/values: scoreValue

fn taskOf(name: text): Task = match name {
  t where t == taskStart => Start
  t where t == taskStop => Stop
  t where t == taskPromote => Promote
  t where t == taskDemote => Demote
  _ => Monitor
}

fn inverse(task: Task): Task = match task {
  Start => Stop
  Stop => Start
  Promote => Demote
  _ => Promote
}

/// Adds an ordering constraint, and its inverse if it is symmetrical.
fn unpackOrder(given: SchedulerState, o: Order): SchedulerState {
  let first = taskOf(o.firstTask)
  let next = taskOf(o.nextTask)
  let minRunnable = cloneMinOf(given, o)
  let forward =
    if minRunnable == 0 then orderTasks(given, o.first, first, o.next, next, forwardFlags(o))
    else orderAfterMinRunnable(
      given,
      taskKey(CloneMinRunnable) with { qualifier: o.name },
      minRunnable,
      [ByKey(i, taskKey(first)) for i in given.resources[o.first].members],
      ByKey(o.next, taskKey(next)),
      forwardFlags(o)
    )
  return orderTasks(forward, o.next, inverse(next), o.first, inverse(first), inverseFlags(o))
}

/// Adds the ordering between two members of adjacent resource sets, and its inverse. At least one of the sets has require-all=false;
/// other sets arrive as plain `Order`s.
fn unpackSetOrder(given: SchedulerState, among: SetOrder): SchedulerState {
  let o = among.order
  let first = taskOf(o.firstTask)
  let next = taskOf(o.nextTask)
  let forward = orderSetMember(
    given,
    among.firstSet,
    among.neighbours,
    o.first,
    first,
    ByKey(o.next, taskKey(next)),
    forwardFlags(o)
  )
  return orderSetMember(
    forward,
    among.nextSet,
    among.neighbours,
    o.next,
    inverse(next),
    ByKey(o.first, taskKey(inverse(first))),
    inverseFlags(o)
  )
}

/// Adds one direction of an ordering between sets. `name` is the ID of the set of `r` if that has require-all=false, so that one
/// member suffices. That applies only to start and promote. Otherwise the pair is ordered only if it is `neighbours`: a sequential set
/// takes part only with its member nearest to the other set, and any other set with all its members.
fn orderSetMember(
  work: SchedulerState,
  name: text?,
  neighbours: bool,
  r: int,
  task: Task,
  next: OrderingEnd,
  orderFlags: set<OrderingFlag>
): SchedulerState = match name {
  Some(named) where isStartOrPromote(task) and orderFlags != {} =>
    orderAfterMinRunnable(
      work,
      taskKey(OneOfSet) with { qualifier: named },
      1,
      [ByKey(r, taskKey(task))],
      next,
      orderFlags
    )
  _ => if neighbours then addOrdering(work, ByKey(r, taskKey(task)), next, orderFlags) else work
}

fn isStartOrPromote(task: Task): bool = task == Start or task == Promote

/// The flags of the ordering as configured.
fn forwardFlags(o: Order): set<OrderingFlag> = match o.kind {
  Mandatory =>
    if not o.symmetrical ?? true then { After, AsymmetricOrder }
    else if isStartOrPromote(taskOf(o.firstTask)) then { After, FirstImpliesThen, UnrunnableFirstBlocks }
    else { After, FirstImpliesThen }
  Optional => { After }
  Serialize => { Serial }
}

/// The flags of the inverse ordering; none if it is asymmetric or of kind Serialize.
fn inverseFlags(o: Order): set<OrderingFlag> =
  if o.kind == Serialize or not o.symmetrical ?? true then {}
  else if o.kind == Mandatory then { After, ThenImpliesFirst }
  else { After }

/// The number of instances of the `first` clone that must be runnable, or 0 for an ordinary ordering.
fn cloneMinOf(work: SchedulerState, o: Order): int {
  let resource = work.resources[o.first]
  if resource.variant != Clone { return 0 }
  return scoreValue(resource.meta, "clone-min", if o.requireAll then 0 else 1)
}

/// Orders `next` after a pseudo-action that is runnable if at least `minRunnable` of `firsts` are.
fn orderAfterMinRunnable(
  given: SchedulerState,
  key: ActionKey,
  minRunnable: int,
  firsts: list<OrderingEnd>,
  next: OrderingEnd,
  orderFlags: set<OrderingFlag>
): SchedulerState {
  let a = findNodeAction(given, key, None) ?? size(given.actions)
  var work = if a < size(given.actions) then given else appendAction(given, None, key, None, true)
  work.actions[a] := work.actions[a] with { pseudo: true, minRunnable: minRunnable }
  for first in firsts {
    work := addOrdering(work, first, OneAction(a), { MinRunnable, ThenGraphed })
  }
  return addOrdering(work, OneAction(a), next, orderFlags + { UnrunnableFirstBlocks })
}
