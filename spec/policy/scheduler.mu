/// The scheduler's entry point: `schedule` computes a transition graph from a CIB, as pacemaker-schedulerd does. Each stage updates
/// the `SchedulerState` (state.mu). The order of the stages affects the result. Titles in quotes are sections of Pacemaker Explained.
///
/// Unpacking (unpack/)
///  1. `unpackConfiguration` reads "Cluster Options", the "Node State" of each node, and the resources with their meta-attributes.
///  2. `unpackHistory` derives roles, active nodes and failures from "Resource History", and applies on-fail and failure-timeout.
///
/// Constraints (constraints/)
///  3. `applyConstraints` applies node-health-strategy, the location, colocation, ordering and ticket constraints, shutdown-lock and
///     resource-stickiness.
///  4. `applyThresholdsAndDiscovery` (in this file) bans nodes by migration-threshold and resource-discovery=exclusive.
///  5. `addImplicitConstraints` orders each stop before its start, and orders and colocates the parts of "Collective Resources".
///  6. `handleDefinitionChanges` (actions/changes.mu) reloads or restarts changed resources, and applies stop-orphan-actions.
///
/// Assignment (assign/)
///  7. `assignResources` chooses nodes by score, colocation and placement-strategy, and chooses the instances to promote.
///
/// Actions (actions/)
///  8. `scheduleProbes` probes resources where their state is unknown (enable-startup-probes, resource-discovery).
///  9. `clearOrphanFailCounts` clears the fail counts of resources that are no longer configured (stop-orphan-resources).
/// 10. `scheduleActions` schedules the stops, starts, role changes, migrations (allow-migrate) and recurring monitors.
/// 11. `orderRemoteActions` orders the actions on Pacemaker Remote nodes relative to the start and stop of their connections.
/// 12. `scheduleFencingAndShutdowns` fences unclean nodes before their resources are recovered ("Fencing"), and shuts nodes down
///     after their resources have stopped.
///
/// The graph (graph/)
/// 13. `expandOrderings` turns the orderings between resources into relations between particular actions.
/// 14. `blockUnprobedInstances` keeps an active clone from starting further instances while one of its probes is unrunnable.
/// 15. `collectProbeOrderings` finds the actions that must wait for a probe, because the probe may find its resource active.
/// 16. `propagateActionFlags` makes mandatory orderings restart or block their dependents (`kind`, `symmetrical`, `interleave`).
/// 17. `addProbeOrderings` adds the orderings of stage 15 for the actions that have turned out to be needed.
/// 18. `breakMigrationCycles` drops the utilization orderings that would deadlock two resources that swap nodes.
/// 19. `scheduleNotifications` (actions/notifications.mu) implements the clone option `notify`.
/// 20. `scheduleMaintenanceUpdate` (actions/remote-orderings.mu) records changes in the maintenance state of remote and guest nodes.
/// 21. `graphOrder` and `synapse` select the actions of the graph and their inputs, as `crm_simulate --save-graph` shows them.

use policy/actions/actions: latest
use policy/assign/assign: assigned
use policy/graph/probe-orderings: cautions, withCautions, withoutBlindStarts
use policy/actions/changes: withChanges, withoutOldFailures
use policy/cib: Cib
use policy/constraints/colocations: withColocation
use policy/actions/remote-orderings: withContact, withMaintenance
use policy/unpack/failures: isTired
use policy/actions/fencing: withFencing
use policy/constraints/health: withHealth
use policy/unpack/history: withHistory
use policy/unpack/nodes: hostsOf
use policy/constraints/implicit: withInner
use policy/constraints/locations: withLocation, withLocations, withStickiness
use policy/constraints/locks: withLocks
use policy/actions/notifications: withNotices
use policy/unpack/options: optionsOf
use policy/constraints/orders: withOrder, withOrderAmong
use policy/actions/collectives: planned
use policy/assign/node-scores: prefer, replaced
use policy/actions/probes: withProbes
use policy/unpack/resources: withContainers, withResource
use policy/scores: infinity
use policy/graph/propagation: settled
use policy/state: Discovery, Work, nothing, topOf
use policy/graph/synapses: graphOrder, kept, tiesBefore, waits, withoutDeadlocks
use policy/constraints/tickets: withTicket
use policy/graph/relations: tied
use policy/constraints/unowned: withUnowned

/// An action of the graph, with the `inputs` that must complete before it. `missing` are inputs that are not in the graph, so the
/// action can never run.
type Synapse = { action: int, inputs: list<int>, missing: list<int> }
/// The scheduler's result: the final state and the transition graph.
type Transition = { work: Work, synapses: list<Synapse> }

/// Computes the transition for a CIB. The comment at the head of this file describes each stage.
fn schedule(cib: Cib): Transition {
  var work = found(cib)
  withHistory(work)
  withConstraints(work)
  withLimits(work)
  withInner(work)
  withChanges(work)
  assigned(work)
  withProbes(work)
  withoutOldFailures(work)
  planned(work)
  withContact(work)
  withFencing(work)
  tied(work)
  withoutBlindStarts(work)
  let probeOrderings = cautions(work)
  settled(work)
  withCautions(work, probeOrderings)
  withoutDeadlocks(work)
  withNotices(work)
  withMaintenance(work)
  return Transition(work: work, synapses: [synapse(work, a) for a in graphOrder(work)])
}

/// The synapse of an action of the graph.
fn synapse(work: Work, a: int): Synapse {
  let all = if work.before[a] == [] then nothing else [t.first for t in tiesBefore(work, a) where waits(work, t)]
  if forall b in all: kept(work, b) { return Synapse(action: a, inputs: all, missing: nothing) }
  return Synapse(
    action: a,
    inputs: [b for b in all where kept(work, b)],
    missing: [b for b in all where not kept(work, b)]
  )
}

/// Builds the initial state from the options, nodes and resources, before any operation history is read.
fn found(cib: Cib): Work {
  let options = optionsOf(cib)
  var work = Work(
    cib: cib,
    options: options,
    hosts: hostsOf(cib, options),
    resources: [],
    top: [],
    locations: [],
    colocations: [],
    wishes: [],
    followers: [],
    tickets: [],
    orderings: [],
    actions: [],
    acts: [],
    events: {},
    losses: [],
    ties: [],
    before: [],
    after: [],
    broken: [],
    moved: [],
    shown: [],
    chosen: [],
    shifts: [],
    entries: { cib.resources[e].name: e for e in indices(cib.resources) },
    namesakes: [nothing for e in cib.resources]
  )
  for e in indices(cib.resources) {
    if cib.resources[e].parent == None { work := withResource(work, e, None, None, false) }
  }
  work.top := [r for r in work.top by -work.resources[r].priority]
  return withContainers(work)
}

/// Applies node health, unpacks the constraints in CIB order, and then applies shutdown locks, location scores and stickiness.
fn withConstraints(inout work: Work) {
  withHealth(work)
  for c in work.cib.constraints {
    work := match c {
      Places(l) => match named(work, l.resource) {
        Some(r) => withLocation(work, l with { resource: r })
        None => work
      }
      Together(t) => match named(work, t.dependent.resource) {
        Some(r) => match named(work, t.primary.resource) {
          Some(s) =>
            withColocation(
              work,
              t with { dependent: t.dependent with { resource: r }, primary: t.primary with { resource: s } }
            )
          None => work
        }
        None => work
      }
      Ordered(o) => match named(work, o.first) {
        Some(r) => match named(work, o.next) {
          Some(s) => withOrder(work, o with { first: r, next: s })
          None => work
        }
        None => work
      }
      OrderedAmong(a) => match named(work, a.order.first) {
        Some(r) => match named(work, a.order.next) {
          Some(s) => withOrderAmong(work, a with { order: a.order with { first: r, next: s } })
          None => work
        }
        None => work
      }
      Unowned(_) => work
      Needs(t) => match named(work, t.resource) {
        Some(r) => withTicket(work, t with { resource: r })
        None => work
      }
    }
  }
  withUnowned(work)
  withLocks(work)
  withLocations(work)
  withStickiness(work)
}

/// Resolves the CIB entry `e` that a constraint names to a resource. A primitive inside an anonymous clone resolves to the clone,
/// but only if history records an instance under the bare name.
fn named(work: Work, e: int): int? {
  let all = [r for r in work.namesakes[e] where work.resources[r].entry == e]
  return match first([r for r in all where work.resources[r].number == None]) {
    Some(r) => Some(r)
    None => match first([r for r in all where work.resources[r].renamed and work.resources[r].alias == None]) {
      Some(r) => Some(topOf(work, r))
      None => None
    }
  }
}

/// Bans each resource from the nodes where it has reached its migration-threshold. A resource with resource-discovery=exclusive
/// is also banned from every node that is not marked exclusive for it.
fn withLimits(inout work: Work) {
  let failingNodes = [h for h in indices(work.hosts) where work.cib.nodes[h].failures != []]
  // Consecutive instances of a clone have the same discovery modes, so the list of exclusive nodes is reused.
  var discovery: map<int, Discovery>? = None
  var isMarked: list<bool> = []
  for r in indices(work.resources) {
    let resource = work.resources[r]
    for h in failingNodes {
      if resource.members == [] and isTired(work, r, h) and latest(work, r, ClearFailures, Some(h)) == None {
        let banned = if resource.unique then r else topOf(work, r)
        prefer(work, banned, Some(h), -infinity, "it failed there too often")
      }
    }
    if resource.exclusive or work.resources[topOf(work, r)].exclusive {
      if discovery != Some(resource.discovery) {
        discovery := Some(resource.discovery)
        isMarked := [get(resource.discovery, h) == Some(Exclusive) for h in indices(work.hosts)]
      }
      let scores = work.resources[r].scores
      let limited = [if isMarked[h] or scores[h] == None then scores[h] else Some(-infinity) for h in indices(scores)]
      work := replaced(work, r, limited, "resource-discovery is exclusive")
    }
  }
}
