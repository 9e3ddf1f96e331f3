/// Selects the actions of the transition graph, their order, and the inputs of each. It follows Pacemaker's rules for omitting
/// optional and unrunnable actions and inputs, so that the graph can be compared with that of `crm_simulate --save-graph`.

use policy/actions/actions: taskKey
use policy/unpack/remotes: containerOf
use policy/state: OrderingFlag, ActionRelation, SchedulerState

/// Whether an action is in the graph. It must be runnable, and required or marked `alwaysInGraph`. An unmanaged resource keeps only
/// its monitors, and an agent action needs a usable node.
fn isInGraph(work: SchedulerState, a: int): bool {
  let action = work.actions[a]
  if not action.runnable or action.optional and not action.alwaysInGraph { return false }
  let managed = match action.resource {
    Some(r) => work.resources[r].managed or action.task == Monitor or action.key.interval > 0
    None => true
  }
  if not managed { return false }
  if action.pseudo or action.task == Fence or action.task == Shutdown or action.task == ClearHistory {
    return true
  }
  return match action.node {
    Some(h) =>
      work.nodes[h].kind == Guest and not work.nodes[h].needsReset or work.nodes[h].online and not work.nodes[h].unclean
    None => false
  }
}

/// The actions of the graph: resource by resource, newest first, and then those of bundles and nodes, with the fencing of lost
/// nodes last.
fn graphOrder(work: SchedulerState): list<int> {
  var all: list<int> = []
  var rest = values(work.nodeActions)
  for top in work.top {
    for r in graphResources(work, top) {
      for a in reverse(work.resourceActions[r]) {
        if isInGraph(work, a) { all := append(all, a) }
      }
    }
    if work.resources[top].variant == Bundle { rest := rest + work.resourceActions[top] }
  }
  return all + [a for a in rest where isInGraph(work, a) by -creationOrder(work, a)]
}

/// The creation order of an action. The fencing of a node in `nodesToFence` counts as older than all other actions.
fn creationOrder(work: SchedulerState, a: int): int = match work.actions[a].node {
  Some(h) where work.actions[a].key == taskKey(Fence) and h in work.nodesToFence =>
    size(before(work.nodesToFence, h)) - size(work.nodesToFence)
  _ => a
}

/// A resource and its descendants, in the order in which their actions enter the graph. A bundle itself is omitted.
fn graphResources(work: SchedulerState, r: int): list<int> {
  let resource = work.resources[r]
  if resource.variant == Primitive or resource.variant == Group { return [r] + resource.members }
  var all: list<int> = []
  for m in resource.members {
    if resource.variant == Clone or work.resources[m].variant == Clone {
      all := all + graphResources(work, m)
    }
  }
  for p in resource.replicas {
    all := all + [m ?? r for m in [p.address, Some(p.container), p.connection] where m != None]
  }
  return if resource.variant == Clone then append(all, r) else all
}

/// The valid relations that lead to an action, merged into one for each predecessor.
fn relationsBefore(work: SchedulerState, a: int): list<ActionRelation> {
  let relations = [t for t in [work.relations[t] for t in work.before[a]] where isValidRelation(work, t) by t.first]
  if no i in indices(relations): i > 0 and relations[i].first == relations[i - 1].first {
    return relations
  }
  var all: list<ActionRelation> = []
  for relation in relations {
    let end = size(all) - 1
    if end >= 0 and all[end].first == relation.first {
      all[end].flags := all[end].flags + relation.flags
    } else {
      all := append(all, relation)
    }
  }
  return all
}

/// Whether a relation is enabled and permitted. Only `GuestAllowed` may order a container after an action on its own guest node.
fn isValidRelation(work: SchedulerState, relation: ActionRelation): bool {
  let first = work.actions[relation.first]
  let next = work.actions[relation.next].resource
  return
    relation.flags != {}
      and match first.node {
        Some(h) where first.resource != None and next != None =>
          containerOf(work, h) != next or GuestAllowed in relation.flags
        _ => true
      }
}

/// The flags that do not make an action wait for an unrunnable predecessor.
const nonBlockingFlags: set<OrderingFlag> = { After, FirstGraphed, ThenGraphed }

/// Whether the first action of a relation is an input of the second, even if it is not in the graph (the transition is then invalid).
fn isInput(work: SchedulerState, relation: ActionRelation): bool {
  let first = work.actions[relation.first]
  let orderFlags = relation.flags
  if not first.runnable
    and (orderFlags subset nonBlockingFlags or MinRunnable in orderFlags or UnmigratableThenBlocks in orderFlags) {
    return false
  }
  if first.migratable and (IfFirstUnmigratable in orderFlags or first.task == Stop and orderFlags == { After }) {
    return false
  }
  if isLocal(relation) { return not first.optional and onOneNode(work, relation) }
  return
    (not first.optional or first.alwaysInGraph) and not (first.task == Stop and followsUnmanagedFailure(work, relation))
}

/// Whether a relation exists only for utilization or anti-colocation, and so applies only on one node.
fn isLocal(relation: ActionRelation): bool =
  size(relation.flags) == 1 and (IfOnSameNodeOrTarget in relation.flags or IfRequiredOnSameNode in relation.flags)

/// Whether both actions concern the same node. For utilization, a migrate_to counts on its target.
fn onOneNode(work: SchedulerState, relation: ActionRelation): bool {
  let next = work.actions[relation.next]
  let here = work.actions[relation.first].node
  if IfOnSameNodeOrTarget not in relation.flags {
    return here == None or next.node == None or here == next.node
  }
  return
    here
      == match next.resource {
        Some(r) where next.task == MigrateTo => work.resources[r].assignedNode
        _ => next.node
      }
}

/// Whether a clone's action follows that of a failed, unmanaged resource. The clone does not wait for such a stop.
fn followsUnmanagedFailure(work: SchedulerState, relation: ActionRelation): bool {
  let r = work.actions[relation.first].resource ?? -1
  let s = work.actions[relation.next].resource ?? r
  return r != s and work.resources[r].failed and not work.resources[r].managed and work.resources[s].variant == Clone
}

/// Disables the utilization orderings that would form a cycle, as when two resources swap nodes by migration.
fn breakMigrationCycles(inout work: SchedulerState) {
  if work.options.placement == ByScore { return }
  for a in reverse([a for a in indices(work.actions) where work.actions[a].task == MigrateTo]) {
    for t in work.before[a] {
      let relation = work.relations[t]
      if relation.flags == { IfOnSameNodeOrTarget }
        and isInput(work, relation)
        and waitsTransitively(work, relation.first, a) {
        work.relations[t].flags := {}
      }
    }
  }
}

/// Whether `a` waits for `other`, directly or transitively.
fn waitsTransitively(work: SchedulerState, a: int, other: int): bool {
  var frontier = { a }
  var seen = frontier
  while frontier != {} and other not in seen limit size(work.actions) {
    var more: set<int> = {}
    for b in frontier {
      more :=
        more
          + {
            work.relations[t].first
            for t in work.before[b]
            where isValidRelation(work, work.relations[t]) and isInput(work, work.relations[t])
          }
    }
    frontier := more - seen
    seen := seen + more
  }
  return other in seen
}
