// Written by `npm run gen` from spec/policy/scheduler.mu. Do not edit.

import { alter, emptyMap, get, indices, negate, size, sortBy } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, maker, mapOf, same } from '../../src/core/value.ts'
import { latestAction } from '../policy/actions/actions.ts'
import { clearOrphanFailCounts, handleDefinitionChanges } from '../policy/actions/changes.ts'
import { scheduleActions } from '../policy/actions/collectives.ts'
import { scheduleFencingAndShutdowns } from '../policy/actions/fencing.ts'
import { scheduleNotifications } from '../policy/actions/notifications.ts'
import { scheduleProbes } from '../policy/actions/probes.ts'
import { orderRemoteActions, scheduleMaintenanceUpdate } from '../policy/actions/remote-orderings.ts'
import { assignResources } from '../policy/assign/assign.ts'
import { addScore, replaceScores } from '../policy/assign/node-scores.ts'
import type { Cib, FailCountEntry, Ticket } from '../policy/cib.ts'
import { applyConstraints } from '../policy/constraints/configured.ts'
import { addImplicitConstraints } from '../policy/constraints/implicit.ts'
import { addProbeOrderings, blockUnprobedInstances, collectProbeOrderings } from '../policy/graph/probe-orderings.ts'
import { propagateActionFlags } from '../policy/graph/propagation.ts'
import { expandOrderings } from '../policy/graph/relations.ts'
import { breakMigrationCycles, graphOrder, isInGraph, isInput, relationsBefore } from '../policy/graph/synapses.ts'
import { infinity } from '../policy/scores.ts'
import {
  type Action,
  type ActionRelation,
  type Discovery,
  type LocationScores,
  type NodeActionKey,
  type Ordering,
  type PromotionChoice,
  type ResolvedColocation,
  type Resource,
  type SchedulerState,
  SchedulerStateShape,
  type ScoreChange,
  type ScoreSnapshot,
  noIndices,
  topOf,
} from '../policy/state.ts'
import { reachedThreshold } from '../policy/unpack/failures.ts'
import { unpackHistory } from '../policy/unpack/history.ts'
import { unpackNodes } from '../policy/unpack/nodes.ts'
import { optionsOf } from '../policy/unpack/options.ts'
import { linkContainers, unpackResource } from '../policy/unpack/resources.ts'

/**
 * The scheduler's entry point: `schedule` computes a transition graph from a CIB, as pacemaker-schedulerd does. Each stage updates
 * the `SchedulerState` (state.mu). The order of the stages affects the result. Titles in quotes are sections of Pacemaker Explained.
 *
 * Unpacking (unpack/)
 * 1. `unpackConfiguration` reads "Cluster Options", the "Node State" of each node, and the resources with their meta-attributes.
 * 2. `unpackHistory` derives roles, active nodes and failures from "Resource History", and applies on-fail and failure-timeout.
 *
 * Constraints (constraints/)
 * 3. `applyConstraints` applies node-health-strategy, the location, colocation, ordering and ticket constraints, shutdown-lock and
 * resource-stickiness.
 * 4. `applyThresholdsAndDiscovery` (in this file) bans nodes by migration-threshold and resource-discovery=exclusive.
 * 5. `addImplicitConstraints` orders each stop before its start, and orders and colocates the parts of "Collective Resources".
 * 6. `handleDefinitionChanges` (actions/changes.mu) reloads or restarts changed resources, and applies stop-orphan-actions.
 *
 * Assignment (assign/)
 * 7. `assignResources` chooses nodes by score, colocation and placement-strategy, and chooses the instances to promote.
 *
 * Actions (actions/)
 * 8. `scheduleProbes` probes resources where their state is unknown (enable-startup-probes, resource-discovery).
 * 9. `clearOrphanFailCounts` clears the fail counts of resources that are no longer configured (stop-orphan-resources).
 * 10. `scheduleActions` schedules the stops, starts, role changes, migrations (allow-migrate) and recurring monitors.
 * 11. `orderRemoteActions` orders the actions on Pacemaker Remote nodes relative to the start and stop of their connections.
 * 12. `scheduleFencingAndShutdowns` fences unclean nodes before their resources are recovered ("Fencing"), and shuts nodes down
 * after their resources have stopped.
 *
 * The graph (graph/)
 * 13. `expandOrderings` turns the orderings between resources into relations between particular actions.
 * 14. `blockUnprobedInstances` keeps an active clone from starting further instances while one of its probes is unrunnable.
 * 15. `collectProbeOrderings` finds the actions that must wait for a probe, because the probe may find its resource active.
 * 16. `propagateActionFlags` makes mandatory orderings restart or block their dependents (`kind`, `symmetrical`, `interleave`).
 * 17. `addProbeOrderings` adds the orderings of stage 15 for the actions that have turned out to be needed.
 * 18. `breakMigrationCycles` drops the utilization orderings that would deadlock two resources that swap nodes.
 * 19. `scheduleNotifications` (actions/notifications.mu) implements the clone option `notify`.
 * 20. `scheduleMaintenanceUpdate` (actions/remote-orderings.mu) records changes in the maintenance state of remote and guest nodes.
 * 21. `graphOrder` and `synapse` select the actions of the graph and their inputs, as `crm_simulate --save-graph` shows them.
 */

const file = 'spec/policy/scheduler.mu'
const { itemAt } = partialOps(file)

/**
 * An action of the graph, with the `inputs` that must complete before it. `missing` are inputs that are not in the graph, so the
 * action can never run.
 */
export type Synapse = Rec & { readonly action: number; readonly inputs: List<number>; readonly missing: List<number> }

/** The scheduler's result: the final state and the transition graph. */
export type Transition = Rec & { readonly work: SchedulerState; readonly synapses: List<Synapse> }

export const SynapseShape: RecordShape = {
  kind: 'record',
  name: 'Synapse',
  tag: false,
  fields: [
    { name: 'action', shape: { kind: 'int' } },
    { name: 'inputs', shape: { kind: 'list', of: { kind: 'int' } } },
    { name: 'missing', shape: { kind: 'list', of: { kind: 'int' } } },
  ],
}

export const TransitionShape: RecordShape = {
  kind: 'record',
  name: 'Transition',
  tag: false,
  fields: [
    { name: 'work', shape: SchedulerStateShape },
    { name: 'synapses', shape: { kind: 'list', of: SynapseShape } },
  ],
}

const Transition$ = maker<Transition>('work', 'synapses')
const Synapse$ = maker<Synapse>('action', 'inputs', 'missing')
const SchedulerState$ = maker<SchedulerState>(
  'cib',
  'options',
  'hosts',
  'resources',
  'entries',
  'namesakes',
  'top',
  'locations',
  'colocations',
  'wishes',
  'followers',
  'tickets',
  'orderings',
  'actions',
  'acts',
  'events',
  'ties',
  'before',
  'after',
  'losses',
  'broken',
  'moved',
  'shown',
  'chosen',
  'shifts',
)

/** Computes the transition for a CIB. The comment at the head of this file describes each stage. */
export function schedule(cib: Cib): Transition {
  let work: SchedulerState = unpackConfiguration(cib)
  work = unpackHistory(work)
  work = applyConstraints(work)
  work = applyThresholdsAndDiscovery(work)
  work = addImplicitConstraints(work)
  work = handleDefinitionChanges(work)
  work = assignResources(work)
  work = scheduleProbes(work)
  work = clearOrphanFailCounts(work)
  work = scheduleActions(work)
  work = orderRemoteActions(work)
  work = scheduleFencingAndShutdowns(work)
  work = expandOrderings(work)
  work = blockUnprobedInstances(work)
  const probeOrderings = collectProbeOrderings(work)
  work = propagateActionFlags(work)
  work = addProbeOrderings(work, probeOrderings)
  work = breakMigrationCycles(work)
  work = scheduleNotifications(work)
  work = scheduleMaintenanceUpdate(work)
  return Transition$({ work, synapses: new List<Synapse>(graphOrder(work).items.map(a => synapse(work, a))) })
}

/** The synapse of an action of the graph. */
export function synapse(work: SchedulerState, a: number): Synapse {
  const all = size(itemAt(work.before, a, '95:8')) === 0
    ? noIndices
    : new List<number>(relationsBefore(work, a).items.filter(t => isInput(work, t)).map(t => t.first))
  if (all.items.every(b => isInGraph(work, b))) {
    return Synapse$({ action: a, inputs: all, missing: noIndices })
  }
  return Synapse$({
    action: a,
    inputs: new List<number>(all.items.filter(b2 => isInGraph(work, b2))),
    missing: new List<number>(all.items.filter(b3 => !isInGraph(work, b3))),
  })
}

/** Builds the initial state from the options, nodes and resources, before any operation history is read. */
export function unpackConfiguration(cib: Cib): SchedulerState {
  const options = optionsOf(cib)
  let work: SchedulerState = SchedulerState$({
    cib,
    options,
    hosts: unpackNodes(cib, options),
    resources: List.of<Resource>(),
    entries: mapOf<string, number>(
      indices(cib.resources).items.map(e => [itemAt(cib.resources, e, '133:16').name, e] as const),
    ),
    namesakes: new List<List<number>>(cib.resources.items.map(() => noIndices)),
    top: List.of<number>(),
    locations: List.of<LocationScores>(),
    colocations: List.of<ResolvedColocation>(),
    wishes: List.of<List<number>>(),
    followers: List.of<List<number>>(),
    tickets: List.of<Ticket>(),
    orderings: List.of<Ordering>(),
    actions: List.of<Action>(),
    acts: List.of<List<number>>(),
    events: emptyMap<NodeActionKey, number>(),
    ties: List.of<ActionRelation>(),
    before: List.of<List<number>>(),
    after: List.of<List<number>>(),
    losses: List.of<number>(),
    broken: List.of<number>(),
    moved: List.of<number>(),
    shown: List.of<ScoreSnapshot>(),
    chosen: List.of<PromotionChoice>(),
    shifts: List.of<ScoreChange>(),
  })
  for (const e2 of indices(cib.resources).items) {
    if (itemAt(cib.resources, e2, '137:8').parent === null) {
      work = unpackResource(work, e2, null, null, false)
    }
  }
  work = alter(work, {
    top: new List<number>(sortBy(work.top.items, r => [negate(itemAt(work.resources, r, '139:40').priority)])),
  })
  return linkContainers(work)
}

/**
 * Bans each resource from the nodes where it has reached its migration-threshold. A resource with resource-discovery=exclusive
 * is also banned from every node that is not marked exclusive for it.
 */
export function applyThresholdsAndDiscovery(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  const failingNodes = new List<number>(
    indices(work2.hosts).items.filter(h => size(itemAt(work2.cib.nodes, h, '146:60').failures) !== 0),
  )
  let discovery: SortedMap<number, Discovery> | null = null as SortedMap<number, Discovery> | null
  let isMarked: List<boolean> = List.of<boolean>()
  for (const r of indices(work2.resources).items) {
    const resource = itemAt(work2.resources, r, '151:20')
    for (const h2 of failingNodes.items) {
      if (size(resource.members) === 0 &&
        reachedThreshold(work2, r, h2) &&
        latestAction(work2, r, 'ClearFailures', h2) === null) {
        const banned: number = resource.unique ? r : topOf(work2, r)
        work2 = addScore(work2, banned, h2, negate(infinity), 'it failed there too often')
      }
    }
    if (resource.exclusive || itemAt(work2.resources, topOf(work2, r), '160:30').exclusive) {
      if (!same(discovery, resource.discovery)) {
        discovery = resource.discovery
        isMarked = new List<boolean>(indices(work2.hosts).items.map(h3 => get(resource.discovery, h3) === 'Exclusive'))
      }
      const scores = itemAt(work2.resources, r, '165:20').scores
      const limited = new List<number | null>(
        indices(scores).items.map(
          h4 => itemAt(isMarked, h4, '166:25') || itemAt(scores, h4, '166:40') === null
            ? itemAt(scores, h4, '166:63')
            : negate(infinity)
        ),
      )
      work2 = replaceScores(work2, r, limited, 'resource-discovery is exclusive')
    }
  }
  return work2
}
