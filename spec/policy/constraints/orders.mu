/// Turns ordering constraints into orderings with `OrderingFlag`s. This implements "Specifying the Order in which Resources
/// Should Start/Stop" in Pacemaker Explained: `kind`, `symmetrical`, `require-all` and the clone option clone-min.

use policy/actions/actions: eventOn, order, orderTasks, plain, withAction
use policy/cib: Among, Order
use policy/state: Bond, End, Key, Task, Work
use policy/values: score

fn taskOf(name: text): Task = match name {
  "start" => Start
  "stop" => Stop
  "promote" => Promote
  "demote" => Demote
  _ => Monitor
}

fn inverse(task: Task): Task = match task {
  Start => Stop
  Stop => Start
  Promote => Demote
  _ => Promote
}

/// Adds an ordering constraint, and its inverse if it is symmetrical.
fn withOrder(given: Work, o: Order): Work {
  let first = taskOf(o.firstTask)
  let next = taskOf(o.nextTask)
  let minRunnable = leastOf(given, o)
  let up =
    if minRunnable == 0 then orderTasks(given, o.first, first, o.next, next, forwards(o))
    else enough(
      given,
      plain(Enough) with { moment: o.name },
      minRunnable,
      [Any(i, plain(first)) for i in given.resources[o.first].members],
      Any(o.next, plain(next)),
      forwards(o)
    )
  return orderTasks(up, o.next, inverse(next), o.first, inverse(first), backwards(o))
}

/// Adds the ordering between two members of adjacent resource sets, and its inverse.
fn withOrderAmong(given: Work, among: Among): Work {
  let o = among.order
  let first = taskOf(o.firstTask)
  let next = taskOf(o.nextTask)
  let up = oneOfSet(given, among.firstSet, among.neighbours, o.first, first, Any(o.next, plain(next)), forwards(o))
  return oneOfSet(
    up,
    among.nextSet,
    among.neighbours,
    o.next,
    inverse(next),
    Any(o.first, plain(inverse(first))),
    backwards(o)
  )
}

/// Adds one direction of an ordering between sets. `name` is the ID of a set with require-all=false, of which one member
/// suffices. That applies only to start and promote, not to stop and demote.
fn oneOfSet(
  work: Work,
  name: text?,
  neighbours: bool,
  r: int,
  task: Task,
  next: End,
  orderFlags: set<Bond>
): Work = match name {
  Some(named) where rises(task) and orderFlags != {} =>
    enough(work, plain(OneOfSet) with { moment: named }, 1, [Any(r, plain(task))], next, orderFlags)
  _ => if neighbours then order(work, Any(r, plain(task)), next, orderFlags) else work
}

fn rises(task: Task): bool = task == Start or task == Promote

/// The flags of the ordering as configured.
fn forwards(o: Order): set<Bond> = match o.strength {
  Mandatory =>
    if not o.symmetrical ?? true then { After, OneWay }
    else if rises(taskOf(o.firstTask)) then { After, Implies, Blocks }
    else { After, Implies }
  Optional => { After }
  Serialize => { Serial }
}

/// The flags of the inverse ordering; none if it is asymmetric or of kind Serialize.
fn backwards(o: Order): set<Bond> =
  if o.strength == Serialize or not o.symmetrical ?? true then {}
  else if o.strength == Mandatory then { After, Implied }
  else { After }

/// The number of instances of the `first` clone that must be runnable, or 0 for an ordinary ordering.
fn leastOf(work: Work, o: Order): int {
  let resource = work.resources[o.first]
  if resource.sort != Clone { return 0 }
  return score(resource.meta, "clone-min", if o.requireAll then 0 else 1)
}

/// Orders `next` after a pseudo-action that is runnable if at least `minRunnable` of `firsts` are.
fn enough(given: Work, key: Key, minRunnable: int, firsts: list<End>, next: End, orderFlags: set<Bond>): Work {
  let a = eventOn(given, key, None) ?? size(given.actions)
  var work = if a < size(given.actions) then given else withAction(given, None, key, None, true)
  work.actions[a] := work.actions[a] with { pseudo: true, least: minRunnable }
  for first in firsts { work := order(work, first, Done(a), { Counts, ShowsNext }) }
  return order(work, Done(a), next, orderFlags + { Blocks })
}
