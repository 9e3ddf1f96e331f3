/// Orders actions after probes. A probe may find its resource active, so actions that would then have to wait for its stop, or
/// that would restart another resource needlessly, wait for the probe. Pacemaker adds these orderings implicitly; they have no
/// option.

use policy/actions/actions: Subject, taskKey, subject, findActions, relate
use policy/graph/ordering-flags: hasInstances
use policy/constraints/orders: inverse, isStartOrPromote
use policy/assign/assignment: compatibleInstance
use policy/unpack/resources: interleaved
use policy/state: OrderingFlag, ActionRelation, SchedulerState, topOf, unknown
use policy/graph/relations: actionsAt
use policy/actions/unfencing: unfencingKey

/// An ordering of `action` after all probes of `resource`.
type ProbeOrdering as "Caution" = { resource: int, action: int, flags as "bonds": set<OrderingFlag> }

fn probesOf(work: SchedulerState, r: int): list<int> = findActions(work, r, taskKey(Monitor), None)

/// Collects the probe orderings. This must precede `propagateActionFlags`, which redirects relations to the completion of a
/// collective. The orderings are added after it, because most of them concern actions that turn out to be optional.
fn collectProbeOrderings(work: SchedulerState): list<ProbeOrdering> {
  if not work.options.probes { return [] }
  let probed = [probesOf(work, r) != [] for r in indices(work.resources)]
  var all: list<ProbeOrdering> = []
  if exists r in work.resources: r.active != [] {
    for r in [r for r in indices(probed) where probed[r]] {
      for a in restartsCausedBy(work, r) {
        all := append(all, ProbeOrdering(resource: r, action: a, flags: { After }))
      }
    }
  }
  for o in work.orderings {
    let first = subject(work, o.first)
    if first.resource is Some(r) and first.task == Stop and probed[r] and not isOwn(work, r, subject(work, o.next)) {
      let orderFlags: set<OrderingFlag> =
        if o.flags == { IfRequiredOnSameNode } or o.flags == { IfOnSameNodeOrTarget } then o.flags
        else o.flags & { IfFirstUnmigratable, IfOnSameNode } + { After }
      for a in actionsAt(work, o.next) {
        all := append(all, ProbeOrdering(resource: r, action: a, flags: orderFlags))
      }
    }
  }
  return all
}

/// Whether `next` is an action of `r` itself, or the stop of its container.
fn isOwn(work: SchedulerState, r: int, next: Subject): bool =
  next.resource == Some(r) or next.task == Stop and next.resource == work.resources[r].container

/// The stops and demotions of other primitives that a start of `r` could cause through orderings.
fn restartsCausedBy(work: SchedulerState, r: int): list<int> {
  var frontier: set<int> = {}
  for p in probesOf(work, r) {
    frontier := frontier + { work.relations[t].next for t in work.after[p] }
  }
  var seen = frontier
  while frontier != {} limit size(work.actions) {
    var more: set<int> = {}
    for a in frontier {
      more :=
        more + { work.relations[t].next for t in work.after[a] where propagatesRestart(work, r, work.relations[t]) }
    }
    frontier := more - seen
    seen := seen + more
  }
  var all: list<int> = []
  for a in seen {
    let task = work.actions[a].task
    if work.actions[a].resource is Some(s)
      and s != r
      and work.resources[s].variant == Primitive
      and isStartOrPromote(task) {
      all := all + [b for b in findActions(work, s, taskKey(inverse(task)), None) where not work.actions[b].pseudo]
    }
  }
  return all
}

/// Whether a restart propagates along a relation: through `FirstImpliesThen`, or from a collective resource to a member.
fn propagatesRestart(work: SchedulerState, r: int, relation: ActionRelation): bool {
  if FirstImpliesThen in relation.flags { return true }
  let collective = work.actions[relation.first].resource ?? -1
  let member = work.actions[relation.next].resource ?? -1
  if member < 0
    or work.resources[member].parent != Some(collective)
    or work.resources[r].parent == Some(collective)
    or hasInstances(work, member) {
    return false
  }
  return
    not hasInstances(work, collective)
      or not interleaved(work, collective)
      or compatibleInstance(work, r, collective, unknown, false) == Some(member)
}

/// Adds the collected orderings for the actions that are required or marked `alwaysInGraph`.
fn addProbeOrderings(inout work: SchedulerState, all: list<ProbeOrdering>) {
  for c in all {
    let next = work.actions[c.action]
    if not next.optional or next.alwaysInGraph {
      for p in probesOf(work, c.resource) {
        let onOtherNode = next.node != None and next.node != work.actions[p].node
        let needless =
          if onOtherNode then next.task == Shutdown or IfOnSameNode in c.flags else next.key == unfencingKey
        if not needless { work := relate(work, p, c.action, c.flags) }
      }
    }
  }
}

/// If a probe of an active clone is unrunnable, blocks the starts of its inactive instances. Active instances keep running.
fn blockUnprobedInstances(inout work: SchedulerState) {
  for p in [
    a
    for a in indices(work.actions)
    where not work.actions[a].runnable and work.actions[a].key == taskKey(Monitor)
  ] {
    let clone = topOf(work, work.actions[p].resource ?? 0)
    if work.resources[clone].variant == Clone and work.resources[clone].active != [] {
      for i in [i for i in work.resources[clone].members where work.resources[i].active == []] {
        for a in findActions(
          work,
          i,
          taskKey(Start),
          None
        ) { work := relate(work, p, a, { After, UnrunnableFirstBlocks }) }
      }
    }
  }
}
