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

use policy/actions/actions: latestAction
use policy/assign/assign: assignResources
use policy/graph/probe-orderings: collectProbeOrderings, addProbeOrderings, blockUnprobedInstances
use policy/actions/changes: handleDefinitionChanges, clearOrphanFailCounts
use policy/cib: Cib
use policy/constraints/configured: applyConstraints
use policy/actions/remote-orderings: orderRemoteActions, scheduleMaintenanceUpdate
use policy/unpack/failures: reachedThreshold
use policy/actions/fencing: scheduleFencingAndShutdowns
use policy/unpack/history: unpackHistory
use policy/unpack/nodes: unpackNodes
use policy/constraints/implicit: addImplicitConstraints
use policy/actions/notifications: scheduleNotifications
use policy/unpack/options: optionsOf
use policy/actions/collectives: scheduleActions
use policy/assign/node-scores: addScore, replaceScores
use policy/actions/probes: scheduleProbes
use policy/unpack/resources: linkContainers, unpackResource
use policy/scores: infinity
use policy/graph/propagation: propagateActionFlags
use policy/state: Discovery, SchedulerState, noIndices, topOf
use policy/graph/synapses: graphOrder, isInGraph, relationsBefore, isInput, breakMigrationCycles
use policy/graph/relations: expandOrderings

/// An action of the graph, with the `inputs` that must complete before it. `missing` are inputs that are not in the graph, so the
/// action can never run.
type Synapse = { action: int, inputs: list<int>, missing: list<int> }
/// The scheduler's result: the final state and the transition graph.
type Transition = { work: SchedulerState, synapses: list<Synapse> }

/// Computes the transition for a CIB. The comment at the head of this file describes each stage.
fn schedule(cib: Cib): Transition {
  var work = unpackConfiguration(cib)
  unpackHistory(work)
  applyConstraints(work)
  applyThresholdsAndDiscovery(work)
  addImplicitConstraints(work)
  handleDefinitionChanges(work)
  assignResources(work)
  scheduleProbes(work)
  clearOrphanFailCounts(work)
  scheduleActions(work)
  orderRemoteActions(work)
  scheduleFencingAndShutdowns(work)
  expandOrderings(work)
  blockUnprobedInstances(work)
  let probeOrderings = collectProbeOrderings(work)
  propagateActionFlags(work)
  addProbeOrderings(work, probeOrderings)
  breakMigrationCycles(work)
  scheduleNotifications(work)
  scheduleMaintenanceUpdate(work)
  return Transition(work: work, synapses: [synapse(work, a) for a in graphOrder(work)])
}

/// The synapse of an action of the graph.
fn synapse(work: SchedulerState, a: int): Synapse {
  let all =
    if work.before[a] == [] then noIndices else [t.first for t in relationsBefore(work, a) where isInput(work, t)]
  if forall b in all: isInGraph(work, b) {
    return Synapse(action: a, inputs: all, missing: noIndices)
  }
  return Synapse(
    action: a,
    inputs: [b for b in all where isInGraph(work, b)],
    missing: [b for b in all where not isInGraph(work, b)]
  )
}

/// Builds the initial state from the options, nodes and resources, before any operation history is read.
fn unpackConfiguration(cib: Cib): SchedulerState {
  let options = optionsOf(cib)
  var work = SchedulerState(
    cib: cib,
    options: options,
    nodes: unpackNodes(cib, options),
    resources: [],
    top: [],
    locations: [],
    colocations: [],
    thisWith: [],
    withThis: [],
    tickets: [],
    orderings: [],
    actions: [],
    resourceActions: [],
    nodeActions: {},
    nodesToFence: [],
    relations: [],
    before: [],
    after: [],
    containersToStop: [],
    changedActions: [],
    scoreSnapshots: [],
    promotionChoices: [],
    scoreChanges: [],
    entries: { cib.resources[e].name: e for e in indices(cib.resources) },
    resourcesOfEntry: [noIndices for e in cib.resources]
  )
  for e in indices(cib.resources) {
    if cib.resources[e].parent == None { work := unpackResource(work, e, None, None, false) }
  }
  work.top := [r for r in work.top by -work.resources[r].priority]
  return linkContainers(work)
}

/// Bans each resource from the nodes where it has reached its migration-threshold. A resource with resource-discovery=exclusive
/// is also banned from every node that is not marked exclusive for it.
fn applyThresholdsAndDiscovery(inout work: SchedulerState) {
  let failingNodes = [h for h in indices(work.nodes) where work.cib.nodes[h].failures != []]
  // Consecutive instances of a clone have the same discovery modes, so the list of exclusive nodes is reused.
  var discovery: map<int, Discovery>? = None
  var isMarked: list<bool> = []
  for r in indices(work.resources) {
    let resource = work.resources[r]
    for h in failingNodes {
      if resource.members == []
        and reachedThreshold(work, r, h)
        and latestAction(work, r, ClearFailures, Some(h)) == None {
        let banned = if resource.unique then r else topOf(work, r)
        addScore(work, banned, Some(h), -infinity, "it failed there too often")
      }
    }
    if resource.exclusive or work.resources[topOf(work, r)].exclusive {
      if discovery != Some(resource.discovery) {
        discovery := Some(resource.discovery)
        isMarked := [get(resource.discovery, h) == Some(Exclusive) for h in indices(work.nodes)]
      }
      let scores = work.resources[r].scores
      let limited = [if isMarked[h] or scores[h] == None then scores[h] else Some(-infinity) for h in indices(scores)]
      work := replaceScores(work, r, limited, "resource-discovery is exclusive")
    }
  }
}
