/// The dependencies among stops and demotions, read from the CIB without the scheduler, for `cluster/planner/fallback` and
/// `cluster/deletions`.

use policy/cib: Cib, ColocationSide, Lowering, Order
use policy/ocf: taskDemote, taskPromote, taskStart, taskStop
use policy/scores: infinity
use policy/state: promoted
use cluster/recovery: lineage

type Relation = map<Lowering, set<Lowering>>
/// For each lowering, those that must end before it, and those that it makes necessary.
type StopOrder = { awaits: Relation, entails: Relation }

fn stopOrderOf(cib: Cib): StopOrder {
  var below: list<set<text>> = [{} for _ in cib.resources]
  var order = StopOrder(awaits: {}, entails: {})
  for e in [e for e in indices(cib.resources) where cib.resources[e].variant == Primitive] {
    let names = { cib.resources[e].name }
    for outer in lineage(cib, e) { below[outer] := below[outer] + names }
    depend(order, lowerings(names, taskStop), lowerings(names, taskDemote), true)
  }
  for members in [r.members for r in cib.resources where r.variant == Group] {
    for i in [1 .. size(members) - 1] {
      for task in [
        taskStop,
        taskDemote
      ] {
        depend(order, lowerings(below[members[i - 1]], task), lowerings(below[members[i]], task), true)
      }
    }
  }
  for constraint in cib.constraints {
    match constraint {
      RscOrder(given) => addOrder(order, given, below, true)
      RscSetOrder(given) => addOrder(order, given.order, below, given.firstSet == None)
      RscColocation(c) where c.score >= infinity => relate(
        order.entails,
        endOf(c.primary, below),
        endOf(c.dependent, below)
      )
      _ => ignore "the constraint relates no stops"
    }
  }
  return order
}

fn lowerings(names: set<text>, task: text): set<Lowering> = { Lowering(name: name, task: task) for name in names }

fn endOf(side: ColocationSide, below: list<set<text>>): set<Lowering> =
  lowerings(below[side.resource], if side.role == promoted then taskDemote else taskStop)

const inverses: map<text, text> = { taskStart: taskStop, taskPromote: taskDemote }

fn addOrder(inout order: StopOrder, given: Order, below: list<set<text>>, needsEach: bool) {
  let tasks = { given.firstTask, given.nextTask }
  if tasks subset { taskStop, taskDemote } {
    relate(order.awaits, lowerings(below[given.next], given.nextTask), lowerings(below[given.first], given.firstTask))
  } else if tasks subset keys(inverses) and given.symmetrical != Some(false) and given.kind != Serialize {
    depend(
      order,
      lowerings(below[given.first], inverses[given.firstTask]),
      lowerings(below[given.next], inverses[given.nextTask]),
      needsEach and given.kind == Mandatory
    )
  }
}

fn depend(inout order: StopOrder, bases: set<Lowering>, dependents: set<Lowering>, isMandatory: bool) {
  relate(order.awaits, bases, dependents)
  if isMandatory { relate(order.entails, bases, dependents) }
}

fn relate(inout relation: Relation, some: set<Lowering>, others: set<Lowering>) {
  for one in some { relation[one] := (get(relation, one) ?? {}) + others }
}

/// These lowerings, and all that the relation leads to.
fn closureOf(relation: Relation, given: set<Lowering>): set<Lowering> {
  var all: set<Lowering> = {}
  var more = given
  while more != {} limit size(relation) + 1 {
    all := all + more
    for _, others in relation & more { more := more + others }
    more := more - all
  }
  return all
}

/// Sorts lowerings so that each follows those that it awaits. A cycle is broken at one of its members.
fn inStopOrder(awaits: Relation, given: set<Lowering>): list<Lowering> {
  var sorted: list<Lowering> = []
  var rest = given
  while rest != {} limit size(given) {
    let free = { one for one in rest where not get(awaits, one) ?? {} meets rest }
    let next = if free != {} then free else { memberOfCycle(awaits, rest) }
    sorted := sorted + toList(next)
    rest := rest - next
  }
  return sorted
}

/// Each of the `blocked` awaits another, so a walk of that many steps ends in a cycle.
fn memberOfCycle(awaits: Relation, blocked: set<Lowering>): Lowering {
  var at = toList(blocked)[0]
  for _ in blocked { at := first(awaits[at] & blocked) ?? at }
  return at
}
