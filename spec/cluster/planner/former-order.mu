/// Stops deleted resources in the order of their former groups and constraints, and before their successors begin (see `cluster/deletions`).
///
/// It adds no action, so a resource that only depended on a deleted one keeps running.

use policy/cib: Cib, Deletion, Lowering, deletionsIn
use policy/ocf: statusPending, taskMigrateTo, taskMonitor, taskPromote, taskReloadAgent, taskStart, taskStop
use policy/state: Resource, SchedulerState
use cluster/migration: migratable, withoutMigrationOf
use cluster/peers: isOnline
use cluster/outcomes: nodeHistoryOf
use cluster/planner/stop-order: Relation, closureOf, lowerings
use cluster/steps: Step, agentActionOf, probedResource, withPredecessors, withSuccessors

/// `replica` has the probes in flight, which the scheduler does not see.
fn inFormerOrder(inout steps: map<int, Step>, work: SchedulerState, replica: Cib) {
  for deletion in deletionsIn(work.cib) {
    let due = loweringsIn(steps, work)
    let deleted = { one for one in keys(due) where one.name in deletion.operations }
    let created = deletion.created - { r.name for r in work.resources where r.active != [] }
    let probes = probesOf(steps, created)
    let stuck = unstopped(deletion, steps, work)
    orderLowerings(steps, deletion.awaits, due, deleted)
    orderSuccessors(steps, idsOf(due, deleted), probes, activationsOf(steps, created + deletion.deferred))
    let awaited = { r.name for r in stuck } + beingProbed(replica) & keys(deletion.operations)
    if awaited != {} {
      // A file system stays mounted below a service that does not stop, also if a later change has deleted it.
      let orphans = { work.resources[r].name for r in work.top where work.resources[r].removed }
      let blocked = lowerings(awaited, taskStop)
      let held = {
        one
        for one in keys(due)
        where one.name in orphans and closureOf(deletion.awaits, { one }) meets blocked
      }
      steps := steps - withSuccessors(steps, idsOf(due, held))
    }
    // A resource does not start beside its former self, unless that is unmanaged, and thus meant to be taken over.
    if exists r in stuck: r.managed or r.blocked {
      steps := steps - probes - withSuccessors(steps, activationsOf(steps, created))
    }
  }
}

/// The resources with a probe in flight on a member. That of a deleted resource belongs to no plan, so its result brings a new one.
fn beingProbed(cib: Cib): set<text> {
  var names: set<text> = {}
  for node in [n for n in cib.nodes where isOnline(n)] {
    for h in nodeHistoryOf(node).histories {
      if exists o in h.entries: o.task == taskMonitor and o.interval == 0 and o.status == statusPending {
        names := names + { h.name }
      }
    }
  }
  return names
}

/// A deleted resource stops after its former dependents, and before its successors start. A dependent that migrated would stop only
/// after those starts, so it has to move by stop and start.
fn withoutDependentMigrations(inout cib: Cib) {
  var barred: set<text> = {}
  for deletion in [
    one
    for one in deletionsIn(cib)
    where one.created != {}
  ] {
    barred :=
      barred + { one.name for one in closureOf(deletion.awaits, lowerings(keys(deletion.operations), taskStop)) }
  }
  if barred != {} { cib := withoutMigrationOf(cib, barred & migratable(cib)) }
}

/// The steps of each stop and demotion. Those that a fencing implies are pseudo-actions.
fn loweringsIn(steps: map<int, Step>, work: SchedulerState): map<Lowering, set<int>> {
  var all: map<Lowering, set<int>> = {}
  for id, s in steps {
    let action = work.actions[s.action]
    if action.resource is Some(r) and (action.task == Stop or action.task == Demote) {
      let one = Lowering(name: work.resources[r].name, task: agentActionOf(action.task))
      all[one] := (get(all, one) ?? {}) + { id }
    }
  }
  return all
}

fn idsOf(due: map<Lowering, set<int>>, some: set<Lowering>): set<int> {
  var ids: set<int> = {}
  for _, more in due & some { ids := ids + more }
  return ids
}

fn probesOf(steps: map<int, Step>, names: set<text>): set<int> =
  { id for id, s in steps where probedResource(s) ?? "" in names }

fn activationsOf(steps: map<int, Step>, names: set<text>): set<int> =
  {
    id
    for id, s in steps
    where match s.command {
      RunOperation(_, job) =>
        job.name in names and job.task in { taskStart, taskPromote, taskMigrateTo, taskReloadAgent }
      _ => false
    }
  }

/// Orders each pair of lowerings of which one is of a deleted resource. The present constraints prevail if they contradict that. After a
/// restart of its daemon, only a probe shows that a former dependent is active, and has to stop first.
fn orderLowerings(inout steps: map<int, Step>, awaits: Relation, due: map<Lowering, set<int>>, deleted: set<Lowering>) {
  // The walk from one lowering can end at the next deleted one, which waits for the rest.
  let passing = awaits - deleted
  for one, ids in due & keys(awaits) {
    let reached = closureOf(passing, awaits[one]) - { one }
    let earlier =
      if one in deleted then idsOf(due, reached) + probesOf(steps, { m.name for m in reached })
      else idsOf(due, reached & deleted)
    for id in ids {
      steps[id].after := steps[id].after + (earlier - withSuccessorsAmong(steps, id, earlier))
    }
  }
}

/// Those of `some` that wait for step `id`.
fn withSuccessorsAmong(steps: map<int, Step>, id: int, some: set<int>): set<int> =
  if id in withPredecessors(steps, some) then some & withSuccessors(steps, { id }) else {}

/// Makes the successors wait for the `stops`. A renamed resource would be found by its probe, and then be stopped under its old name. The
/// scheduler puts that probe before the stops of its dependents, so those orderings are removed.
fn orderSuccessors(inout steps: map<int, Step>, stops: set<int>, probes: set<int>, activations: set<int>) {
  if stops == {} { return }
  for id in withPredecessors(steps, stops) { steps[id].after := steps[id].after - probes }
  for id in probes + activations - withPredecessors(steps, stops) {
    steps[id].after := steps[id].after + stops
  }
}

/// The deleted resources that stay active in this transition.
fn unstopped(deletion: Deletion, steps: map<int, Step>, work: SchedulerState): list<Resource> {
  let stopping = { work.actions[s.action].resource for _, s in steps where work.actions[s.action].task == Stop }
  return [
    work.resources[r]
    for r in work.top
    where work.resources[r].name in deletion.operations and work.resources[r].active != [] and Some(r) not in stopping
  ]
}

/// Whether a deleted resource that depended on this ticket is still active.
fn isHeldByDeleted(work: SchedulerState, ticket: text): bool =
  exists one in deletionsIn(work.cib):
    ticket in one.tickets and exists r in work.resources: r.name in one.operations and r.active != []
