/// What remains of a deleted resource's configuration until it has stopped.
///
/// A change deletes resources at once, and the scheduler then sees them as orphans. Pacemaker stops those in no order, and with the default
/// timeout. The controller instead keeps a `Deletion` for the change (see `cluster/controller/deletions`), and passes it to the planner
/// as the constraint `Deleted`. `cluster/planner/former-order` applies it, and `cluster/models/deletions` has the models.

use policy/cib: Cib, Constraint, Deletion, Lowering, OpHistoryEntry, Operation, ResourceEntry, deletionsIn
use policy/ocf: taskDemote, taskPromote, taskStart, taskStop
use policy/scores: infinity
use policy/state: unknown
use policy/values: Value, merged
use cluster/gate/limits: contextOf
use cluster/outcomes: Job, lastAction, mayRun, nodeHistoryOf, showsFailure
use cluster/planner/stop-order: Relation, closureOf, lowerings, relate, stopOrderOf
use cluster/recovery: lineage
use cluster/steps: defaultOperationTimeout
use cluster/ticket-loss: dependencies, dependents

/// Fence devices work without being started, so nothing waits for them, and they wait for nothing.
fn servicesIn(cib: Cib): set<text> =
  { r.name for r in cib.resources where r.variant == Primitive and r.class != "stonith" }

/// The record of a change, unless it deletes nothing or its deletions need none. `changed` lists the resources with new parameters.
fn deletionsBetween(before: Cib, after: Cib, changed: set<text>): set<Deletion> {
  let old = servicesIn(before)
  let names = old - { r.name for r in after.resources }
  if names == {} { return {} }
  let now = servicesIn(after)
  let deletion = Deletion(
    operations: {
      r.name: [effectiveOperation(before, r, task) for task in [taskStop, taskDemote]]
      for r in before.resources
      where r.name in names
    },
    awaits: partConnectedTo(stopOrderOf(before).awaits, lowerings(names, taskStop) + lowerings(names, taskDemote)),
    created: successorsAmong(now - old, before, after, names & failingToStop(before)),
    deferred: now & (changed + excludedBy(before, names)),
    tickets: { t.ticket for t in dependencies(before) where dependents(before, t) meets names }
  )
  let hasOptions =
    before.operationDefaults + after.operationDefaults != []
      or exists r in before.resources: r.name in names and exists o in r.operations: o.name in { taskStop, taskDemote }
  return if hasOptions or relatesResources(deletion) then { deletion } else {}
}

/// The record of a resource whose addition was lost. That may have been a renaming, so any resource of its agent may be the same service.
fn deletionOfStray(job: Job, cib: Cib): set<Deletion> {
  let alike =
    servicesIn(cib)
      & { r.name for r in cib.resources where [r.class, r.provider, r.type] == [job.class, job.provider, job.type] }
  if alike == {} or job.name in alike { return {} }
  return { Deletion(operations: { job.name: [] }, awaits: {}, created: alike, deferred: {}, tickets: {}) }
}

/// A change that deletes a successor may rename it. What it creates then has to wait as the successor did.
fn withLaterSuccessors(deletions: set<Deletion>, before: Cib, after: Cib): set<Deletion> {
  if deletions == {} { return {} }
  let old = servicesIn(before)
  let now = servicesIn(after)
  return {
    if one.created meets old - now then one with { created: one.created + (now - old) } else one
    for one in deletions
  }
}

/// An operation with the defaults that applied to it, since the same change may replace those.
fn effectiveOperation(cib: Cib, entry: ResourceEntry, task: text): Operation {
  let context = contextOf(entry) with { operation: task, interval: 0 }
  let own = first(
    [merged(o.blocks, context) + o.values for o in entry.operations where o.name == task and o.interval == 0]
  )
  let timeout = Value(
    text: "",
    truth: None,
    score: None,
    ms: Some(defaultOperationTimeout),
    number: None,
    thousandths: None
  )
  let values = { "timeout": timeout } + merged(cib.operationDefaults, context) + (own ?? {})
  return Operation(name: task, interval: 0, role: unknown, values: values & { "timeout", "on-fail" }, blocks: [])
}

fn relatesResources(deletion: Deletion): bool =
  deletion.created + deletion.deferred + deletion.tickets != {}
    or exists one, others in deletion.awaits: exists other in others: other.name != one.name

/// An operator may replace a resource whose stop has failed. A replacement with another agent then need not wait for it.
fn successorsAmong(created: set<text>, before: Cib, after: Cib, failed: set<text>): set<text> {
  if failed == {} { return created }
  let agents = { [r.class, r.provider, r.type] for r in before.resources where r.name in failed }
  return created & { r.name for r in after.resources where [r.class, r.provider, r.type] in agents }
}

fn failingToStop(cib: Cib): set<text> {
  var names: set<text> = {}
  for node in cib.nodes {
    names := names + { h.name for h in nodeHistoryOf(node).histories where isFailedStop(lastAction(h.entries)) }
  }
  return names
}

fn isFailedStop(entry: OpHistoryEntry?): bool =
  if entry is Some(o) and o.task == taskStop then showsFailure(o) else false

/// The orderings that lead to these lowerings or from them.
fn partConnectedTo(awaits: Relation, given: set<Lowering>): Relation {
  var inverse: Relation = {}
  for one, others in awaits { relate(inverse, others, { one }) }
  let connected = closureOf(awaits, given) + closureOf(inverse, given)
  return { one: others & connected for one, others in awaits & connected }
}

/// The resources that a constraint keeps from starting beside one of these, or before its stop.
fn excludedBy(cib: Cib, names: set<text>): set<text> {
  var excluded: set<text> = {}
  for constraint in cib.constraints {
    for pair in exclusionsOf(constraint) {
      if primitivesIn(cib, pair[0]) meets names {
        excluded := excluded + primitivesIn(cib, pair[1])
      }
    }
  }
  return excluded
}

fn exclusionsOf(constraint: Constraint): list<list<int>> = match constraint {
  RscColocation(c) where c.score <= -infinity =>
    [[c.primary.resource, c.dependent.resource], [c.dependent.resource, c.primary.resource]]
  RscOrder(o) where o.firstTask in { taskStop, taskDemote } and o.nextTask in { taskStart, taskPromote } =>
    [[o.first, o.next]]
  _ => []
}

fn primitivesIn(cib: Cib, entry: int): set<text> =
  { cib.resources[e].name for e in indices(cib.resources) where entry in lineage(cib, e) }

/// The records without the resources that are configured again.
fn stillDeleted(deletions: set<Deletion>, cib: Cib): set<Deletion> {
  if deletions == {} { return {} }
  let names = { r.name for r in cib.resources }
  return {
    one with { operations: one.operations - names, created: one.created & names }
    for one in deletions
    where not keys(one.operations) subset names
  }
}

/// The records of which a node may still run a resource. `unprobed` lists those that a member's previous daemon may have left active.
fn unfinished(deletions: set<Deletion>, cib: Cib, unprobed: set<text>): set<Deletion> {
  var active = unprobed
  for node in cib.nodes {
    active := active + { h.name for h in nodeHistoryOf(node).histories where mayRun(h.entries) }
  }
  return { one for one in deletions where keys(one.operations) meets active }
}

/// The CIB with these records in place of its earlier ones.
fn withDeletions(cib: Cib, deletions: set<Deletion>): Cib {
  let others =
    if deletionsIn(cib) == {} then cib.constraints else [c for c in cib.constraints where not c is Deleted(_)]
  return cib with { constraints: if deletions == {} then others else [Deleted(deletions)] + others }
}
