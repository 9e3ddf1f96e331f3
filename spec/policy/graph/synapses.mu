/// Selects the actions of the transition graph, their order, and the inputs of each. It follows Pacemaker's rules for omitting
/// optional and unrunnable actions and inputs, so that the graph can be compared with that of `crm_simulate --save-graph`.

use policy/actions/actions: plain
use policy/unpack/remotes: containerOf
use policy/state: Bond, Tie, Work

/// Whether an action is in the graph. It must be runnable, and required or marked `alwaysInGraph`. An unmanaged resource keeps only
/// its monitors, and an agent action needs a usable node.
fn kept(work: Work, a: int): bool {
  let action = work.actions[a]
  if not action.runnable or action.optional and not action.shown { return false }
  let managed = match action.resource {
    Some(r) => work.resources[r].managed or action.task == Monitor or action.key.interval > 0
    None => true
  }
  if not managed { return false }
  if action.pseudo or action.task == Fence or action.task == Shutdown or action.task == ClearHistory {
    return true
  }
  return match action.host {
    Some(h) =>
      work.hosts[h].reach == Guest and not work.hosts[h].renewed or work.hosts[h].online and not work.hosts[h].unclean
    None => false
  }
}

/// The actions of the graph: resource by resource, newest first, and then those of bundles and nodes, with the fencing of lost
/// nodes last.
fn graphOrder(work: Work): list<int> {
  var all: list<int> = []
  var rest = values(work.events)
  for top in work.top {
    for r in parts(work, top) {
      for a in reverse(work.acts[r]) {
        if kept(work, a) { all := append(all, a) }
      }
    }
    if work.resources[top].sort == Bundle { rest := rest + work.acts[top] }
  }
  return all + [a for a in rest where kept(work, a) by -age(work, a)]
}

/// The creation order of an action. The fencing of a node in `nodesToFence` counts as older than all other actions.
fn age(work: Work, a: int): int = match work.actions[a].host {
  Some(h) where work.actions[a].key == plain(Fence) and h in work.losses =>
    size(before(work.losses, h)) - size(work.losses)
  _ => a
}

/// A resource and its descendants, in the order in which their actions enter the graph. A bundle itself is omitted.
fn parts(work: Work, r: int): list<int> {
  let resource = work.resources[r]
  if resource.sort == Primitive or resource.sort == Group { return [r] + resource.members }
  var all: list<int> = []
  for m in resource.members {
    if resource.sort == Clone or work.resources[m].sort == Clone { all := all + parts(work, m) }
  }
  for p in resource.replicas {
    all := all + [m ?? r for m in [p.address, Some(p.container), p.connection] where m != None]
  }
  return if resource.sort == Clone then append(all, r) else all
}

/// The valid relations that lead to an action, merged into one for each predecessor.
fn tiesBefore(work: Work, a: int): list<Tie> {
  let relations = [t for t in [work.ties[t] for t in work.before[a]] where valid(work, t) by t.first]
  if no i in indices(relations): i > 0 and relations[i].first == relations[i - 1].first { return relations }
  var all: list<Tie> = []
  for relation in relations {
    let end = size(all) - 1
    if end >= 0 and all[end].first == relation.first {
      all[end].bonds := all[end].bonds + relation.bonds
    } else {
      all := append(all, relation)
    }
  }
  return all
}

/// Whether a relation is enabled and permitted. Only `GuestAllowed` may order a container after an action on its own guest node.
fn valid(work: Work, relation: Tie): bool {
  let first = work.actions[relation.first]
  let next = work.actions[relation.next].resource
  return
    relation.bonds != {}
      and match first.host {
        Some(h) where first.resource != None and next != None => containerOf(work, h) != next or OnlyOrder in relation.bonds
        _ => true
      }
}

/// The flags that do not make an action wait for an unrunnable predecessor.
const loose: set<Bond> = { After, ShowsFirst, ShowsNext }

/// Whether the first action of a relation is an input of the second, even if it is not itself in the graph.
fn waits(work: Work, relation: Tie): bool {
  let first = work.actions[relation.first]
  let orderFlags = relation.bonds
  if not first.runnable and (orderFlags subset loose or Counts in orderFlags or Migrates in orderFlags) {
    return false
  }
  if first.migratable and (Unmigrated in orderFlags or first.task == Stop and orderFlags == { After }) {
    return false
  }
  if isLocal(relation) { return not first.optional and onOneNode(work, relation) }
  return (not first.optional or first.shown) and not (first.task == Stop and isAbandoned(work, relation))
}

/// Whether a relation exists only for utilization or anti-colocation, and so applies only on one node.
fn isLocal(relation: Tie): bool = size(relation.bonds) == 1 and (Room in relation.bonds or SameNodeRequired in relation.bonds)

/// Whether both actions concern the same node. For utilization, a migrate_to counts on its target.
fn onOneNode(work: Work, relation: Tie): bool {
  let next = work.actions[relation.next]
  let here = work.actions[relation.first].host
  if Room not in relation.bonds { return here == None or next.host == None or here == next.host }
  return
    here
      == match next.resource {
        Some(r) where next.task == MigrateTo => work.resources[r].place
        _ => next.host
      }
}

/// Whether a clone's action follows that of a failed, unmanaged resource. The clone does not wait for such a stop.
fn isAbandoned(work: Work, relation: Tie): bool {
  let r = work.actions[relation.first].resource ?? -1
  let s = work.actions[relation.next].resource ?? r
  return r != s and work.resources[r].failed and not work.resources[r].managed and work.resources[s].sort == Clone
}

/// Disables the utilization orderings that would form a cycle, as when two resources swap nodes by migration.
fn withoutDeadlocks(inout work: Work) {
  if work.options.placement == ByScore { return }
  for a in reverse([a for a in indices(work.actions) where work.actions[a].task == MigrateTo]) {
    for t in work.before[a] {
      let relation = work.ties[t]
      if relation.bonds == { Room } and waits(work, relation) and waitsInTheEnd(work, relation.first, a) {
        work.ties[t].bonds := {}
      }
    }
  }
}

/// Whether `a` waits for `other`, directly or transitively.
fn waitsInTheEnd(work: Work, a: int, other: int): bool {
  var frontier = { a }
  var seen = frontier
  while frontier != {} and other not in seen limit size(work.actions) {
    var more: set<int> = {}
    for b in frontier {
      more :=
        more
          + { work.ties[t].first for t in work.before[b] where valid(work, work.ties[t]) and waits(work, work.ties[t]) }
    }
    frontier := more - seen
    seen := seen + more
  }
  return other in seen
}
