// Written by `npm run gen` from spec/cluster/planner.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import {
  alter,
  among,
  append,
  concat,
  emptyMap,
  emptySet,
  has,
  indices,
  intersect,
  keepKeys,
  keysOf,
  mapValues,
  pairs,
  size,
  subset,
  toSet,
  union,
  valuesOf,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import { hidesFailure, withoutCleanedUp } from '../cluster/cleanup.ts'
import { type GateMemory, GateMemoryShape, emptyMemory } from '../cluster/gate/memory.ts'
import { type RoleRecord, RoleRecordShape } from '../cluster/gate/roles.ts'
import { type Cluster, ClusterShape, type ShutdownLock, ShutdownLockShape, booleanValue } from '../cluster/messages.ts'
import {
  endsBrokenMigration,
  endsDanglingMigration,
  scheduleWithoutDeadlock,
  withReprobes,
  withReprobesAsStops,
  withSafeMigrations,
  withTargetsPrepared,
  withTargetsStoppedLast,
  withoutImpossibleMigrations,
  withoutOldRoutes,
  withoutPromotableMigrations,
} from '../cluster/migration.ts'
import { type Instance, InstanceShape, nodeHistoryOf, withTransientValue } from '../cluster/outcomes.ts'
import { withNodeHistory } from '../cluster/peers.ts'
import { withNewcomersBanned } from '../cluster/planner/bans.ts'
import {
  hasOperations,
  outlivesTicket,
  withFencingOf,
  withoutFailedStops,
  withoutFencing,
} from '../cluster/planner/dead-man.ts'
import { inFormerOrder, withoutDependentMigrations } from '../cluster/planner/former-order.ts'
import { withHiddenRoles } from '../cluster/planner/hidden-roles.ts'
import { promotionRetry, withPromotionsPaused } from '../cluster/planner/promotions.ts'
import { type Replan, ReplanShape } from '../cluster/planner/replanning.ts'
import { fencingRivalsFirst } from '../cluster/previous-release.ts'
import { probesFirst, withoutAnsweredProbes } from '../cluster/probes-first.ts'
import { overdueClearings } from '../cluster/recheck.ts'
import {
  probingBeforeUnfencing,
  stoppingSurvivorsFirst,
  unfencingOnlyWithQuorum,
  withoutEarlyUnfencing,
} from '../cluster/rejoining.ts'
import { afterOpenProbes, asLastReported, independentOf } from '../cluster/remote-grace.ts'
import { locksAfter, locksInForce, withLocks } from '../cluster/shutdown-locks.ts'
import {
  type Step,
  type StepCommand,
  StepShape,
  canonicalSteps,
  clearingsIn,
  endsClearedFailure,
  fencesAwayFailure,
  monitorsOfStopped,
  probedResource,
  promotingAfterDemotions,
  promotingAfterProbes,
  stopsSurplusInstance,
  taskOf,
  withoutUnsafeRecoveries,
} from '../cluster/steps.ts'
import {
  afterOpposites,
  assumingActive,
  assumingPromoted,
  fencingMembersFirst,
  handsOver,
  handsOverByFencing,
  urgentSteps,
  withoutStartupFencing,
  withoutWaitingStarts,
} from '../cluster/ticket-loss.ts'
import type { Cib } from '../policy/cib.ts'
import { taskMigrateFrom, taskMigrateTo, taskNotify, taskPromote, taskStart, taskStop } from '../policy/ocf.ts'
import { type Transition, TransitionShape } from '../policy/scheduler.ts'
import type { Action, SchedulerState } from '../policy/state.ts'

/**
 * Decides what a cluster does next. `planTransition` takes the replica and what is in flight, and returns the steps of a transition,
 * and when and why to plan again. The controller and `--dry-run` both call it.
 *
 * It prepares the scheduler's input, runs the scheduler, and passes the graph through the stages below. They make a plan work, but the
 * first guarantee does not rest on them: each start, promotion and migration still has to pass `cluster/gate`.
 */

const file = 'spec/cluster/planner.mu'
const { itemAt, replaceAt } = partialOps(file)

/**
 * - `cluster`: the replica, with the transient attributes.
 * - `earlier`: the unfinished steps of the aborted transition.
 * - `urgent`: a ticket is lost while actions are in flight, or while the cluster is `startingUp` and waits for its nodes.
 * - `hasLeftovers`: a member has yet to probe a resource that its previous daemon may have left active.
 *
 * The other fields are the controller's variables of the same names.
 */
export type PlanInput = Rec & {
  readonly cluster: Cluster
  readonly earlier: SortedMap<number, Step>
  readonly urgent: boolean
  readonly startingUp: boolean
  readonly hasLeftovers: boolean
  readonly unfencingFailed: boolean
  readonly deadManFailed: boolean
  readonly roles: SortedMap<NodeId, SortedMap<Instance, RoleRecord>> | null
  readonly hasPreviousRelease: boolean
  readonly rebooting: SortedSet<NodeId>
  readonly inGracePeriod: SortedSet<NodeId>
  readonly doubted: SortedSet<string>
  readonly locks: SortedMap<string, ShutdownLock>
  readonly pausedPromotions: SortedMap<string, SortedSet<NodeId>>
  readonly memory: GateMemory
}

/**
 * - `steps`: what to execute. Unless the plan `begins` a transition, they only clear fail counts, and the aborted transition remains.
 * - `replans`: when and why to plan again. Without any, the cluster rests after these steps.
 * - `notifiesOnce`: the next plan would only repeat the notifications until a fencing or another action has ended.
 * - `bypassesFencing`: the steps are those of `cluster/planner/dead-man`, whose graph says nothing about unclean nodes.
 * - `cluster`, `transition`, `graph`: the replica with its locks, and the scheduler's result. Its `deferred` actions are no steps.
 * - `doubted`, `locks`: the new values of these inputs.
 */
export type TransitionPlan = Rec & {
  readonly steps: SortedMap<number, Step>
  readonly replans: List<Replan>
  readonly begins: boolean
  readonly notifiesOnce: boolean
  readonly bypassesFencing: boolean
  readonly cluster: Cluster
  readonly transition: Transition
  readonly graph: SortedMap<number, Step>
  readonly deferred: SortedSet<number>
  readonly doubted: SortedSet<string>
  readonly locks: SortedMap<string, ShutdownLock>
}

export const PlanInputShape: RecordShape = {
  kind: 'record',
  name: 'PlanInput',
  tag: false,
  fields: [
    { name: 'cluster', shape: ClusterShape },
    { name: 'earlier', shape: { kind: 'map', key: { kind: 'int' }, of: StepShape } },
    { name: 'urgent', shape: { kind: 'bool' } },
    { name: 'startingUp', shape: { kind: 'bool' } },
    { name: 'hasLeftovers', shape: { kind: 'bool' } },
    { name: 'unfencingFailed', shape: { kind: 'bool' } },
    { name: 'deadManFailed', shape: { kind: 'bool' } },
    {
      name: 'roles',
      shape: {
        kind: 'option',
        of: { kind: 'map', key: { kind: 'node' }, of: { kind: 'map', key: InstanceShape, of: RoleRecordShape } },
      },
    },
    { name: 'hasPreviousRelease', shape: { kind: 'bool' } },
    { name: 'rebooting', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'inGracePeriod', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'doubted', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'locks', shape: { kind: 'map', key: { kind: 'text' }, of: ShutdownLockShape } },
    {
      name: 'pausedPromotions',
      shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'set', of: { kind: 'node' } } },
    },
    { name: 'memory', shape: GateMemoryShape },
  ],
}

export const TransitionPlanShape: RecordShape = {
  kind: 'record',
  name: 'TransitionPlan',
  tag: false,
  fields: [
    { name: 'steps', shape: { kind: 'map', key: { kind: 'int' }, of: StepShape } },
    { name: 'replans', shape: { kind: 'list', of: ReplanShape } },
    { name: 'begins', shape: { kind: 'bool' } },
    { name: 'notifiesOnce', shape: { kind: 'bool' } },
    { name: 'bypassesFencing', shape: { kind: 'bool' } },
    { name: 'cluster', shape: ClusterShape },
    { name: 'transition', shape: TransitionShape },
    { name: 'graph', shape: { kind: 'map', key: { kind: 'int' }, of: StepShape } },
    { name: 'deferred', shape: { kind: 'set', of: { kind: 'int' } } },
    { name: 'doubted', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'locks', shape: { kind: 'map', key: { kind: 'text' }, of: ShutdownLockShape } },
  ],
}

const Cluster$ = maker<Cluster>('source', 'cib', 'hosts')
const PlanInput$ = maker<PlanInput>(
  'cluster',
  'earlier',
  'urgent',
  'startingUp',
  'hasLeftovers',
  'unfencingFailed',
  'deadManFailed',
  'roles',
  'hasPreviousRelease',
  'rebooting',
  'inGracePeriod',
  'doubted',
  'locks',
  'pausedPromotions',
  'memory',
)
const ReplanAfterActions$ = maker<Replan>('kind', 'reason')
const TransitionPlan$ = maker<TransitionPlan>(
  'steps',
  'replans',
  'begins',
  'notifiesOnce',
  'bypassesFencing',
  'cluster',
  'transition',
  'graph',
  'deferred',
  'doubted',
  'locks',
)
const ReplanAtOnce$ = maker<Replan>('kind', 'reason')
const PseudoAction$ = maker<StepCommand>('kind')

/** The input for a cluster in which nothing is in flight or in doubt. */
export function idleInput(cib: Cib): PlanInput {
  return PlanInput$({
    cluster: Cluster$({ source: '', cib, hosts: emptyMap<NodeId, number>() }),
    earlier: emptyMap<number, Step>(),
    urgent: false,
    startingUp: false,
    hasLeftovers: false,
    unfencingFailed: false,
    deadManFailed: false,
    roles: null,
    hasPreviousRelease: false,
    rebooting: emptySet<NodeId>(),
    inGracePeriod: emptySet<NodeId>(),
    doubted: emptySet<string>(),
    locks: emptyMap<string, ShutdownLock>(),
    pausedPromotions: emptyMap<string, SortedSet<NodeId>>(),
    memory: emptyMemory,
  })
}

export function planTransition(input2: PlanInput): TransitionPlan {
  const plan = regularPlan(input2)
  const isStuck = outlivesTicket(plan.transition.work, plan.graph, input2.deadManFailed)
  return isStuck ? stoppingUnfenced(plan, input2) : plan
}

/** Replaces a plan by the stops for a lost ticket, if any can begin. */
export function stoppingUnfenced(regular: TransitionPlan, input2: PlanInput): TransitionPlan {
  const cib = withoutFencing(schedulerInput(regular.cluster.cib, alter(input2, { urgent: true })))
  const transition = scheduleWithoutDeadlock(assumingActive(cib))
  const graph = canonicalSteps(transition)
  const stops = possibleSteps(
    urgentSteps(withoutFailedStops(graph, cib), input2.earlier, cib),
    input2,
    cib,
    transition.work,
  )
  if (!hasOperations(stops)) {
    return regular
  }
  return alter(regular, {
    steps: withFencingOf(stops, regular.steps),
    replans: List.of<Replan>(
      ReplanAfterActions$({ kind: 'ReplanAfterActions', reason: 'only the stops for a lost ticket are taken' }),
    ),
    begins: true,
    notifiesOnce: false,
    bypassesFencing: true,
    transition,
    graph,
    deferred: without(
      setOf<number>(graph.values.map(s => s.action)),
      setOf<number>(pairs(stops).filter(([id, s2]) => id >= 0).map(([id, s2]) => s2.action)),
    ),
    locks: input2.locks,
  })
}

export function regularPlan(input2: PlanInput): TransitionPlan {
  const cluster = withLocks(input2.cluster, input2.locks)
  const cib = schedulerInput(cluster.cib, input2)
  const assumed = assumingPromoted(cib)
  const transition = scheduleWithoutDeadlock(input2.urgent ? assumingActive(assumed) : assumed)
  const work = transition.work
  const graph = afterProbes(canonicalSteps(transition), cib)
  let plan: TransitionPlan = TransitionPlan$({
    steps: emptyMap<number, Step>(),
    replans: List.of<Replan>(),
    begins: false,
    notifiesOnce: false,
    bypassesFencing: false,
    cluster,
    transition,
    graph,
    deferred: emptySet<number>(),
    doubted: lastingDoubts(input2, work),
    locks: input2.locks,
  })
  const clearings = clearingsDue(graph, input2, work)
  if (size(clearings) !== 0) {
    return alter(plan, {
      steps: clearings,
      replans: List.of<Replan>(
        ReplanAtOnce$({ kind: 'ReplanAtOnce', reason: 'the graph places resources by fail counts that it clears' }),
      ),
    })
  }
  const ordered = inFormerOrder(graph, work, cluster.cib)
  const wanted = input2.urgent ? urgentSteps(ordered, input2.earlier, cib) : withoutUnsafeRecoveries(ordered, work)
  if (input2.urgent &&
    !input2.startingUp &&
    !pairs(wanted).some(([id, s]) => id >= 0 && !same(s.deed, PseudoAction$({ kind: 'Passes' })))) {
    return alter(plan, {
      replans: List.of<Replan>(
        ReplanAfterActions$({
          kind: 'ReplanAfterActions',
          reason: 'nothing is urgent, so the aborted transition keeps its notifications',
        }),
      ),
    })
  }
  const possible = possibleSteps(wanted, input2, cib, work)
  plan = alter(plan, { steps: informedSteps(possible, input2, cib, work) })
  const awaitsProbes = size(plan.steps) < size(possible)
  plan = alter(plan, {
    deferred: without(
      setOf<number>(graph.values.map(s2 => s2.action)),
      setOf<number>(pairs(plan.steps).filter(([id2, s3]) => id2 >= 0).map(([id2, s3]) => s3.action)),
    ),
  })
  if (!input2.urgent) {
    plan = alter(plan, { steps: secureMigrations(plan.steps, work, plan.doubted, awaitsProbes) })
  }
  plan = alter(plan, {
    replans: concat(
      new List<Replan>(
        reasonsToReplan(plan, input2, awaitsProbes).items.map(
          reason => ReplanAfterActions$({ kind: 'ReplanAfterActions', reason })
        ),
      ),
      promotionRetry(plan.steps, alter(cluster, { cib }), work, input2.pausedPromotions),
    ),
  })
  const futile = monitorsOfStopped(plan.steps)
  if (size(futile) !== 0) {
    plan = alter(plan, {
      steps: mapValues(
        plan.steps,
        (s4, id3) => has(futile, id3) ? alter(s4, { deed: PseudoAction$({ kind: 'Passes' }) }) : s4,
      ),
    })
    plan = alter(plan, {
      replans: append(
        plan.replans,
        ReplanAfterActions$({ kind: 'ReplanAfterActions', reason: 'the stop of one instance also ends another' }),
      ),
    })
  }
  plan = alter(plan, { notifiesOnce: !input2.urgent && notifiesBesideFencing(plan) })
  if (!input2.urgent) {
    plan = alter(plan, { locks: locksAfter(work, cluster.hosts, input2.locks) })
  }
  if (!subset(keysOf(locksInForce(cluster, input2.locks)), keysOf(plan.locks))) {
    plan = alter(plan, {
      replans: append(
        plan.replans,
        ReplanAfterActions$({
          kind: 'ReplanAfterActions',
          reason: 'the graph still observes a shutdown lock that has ended',
        }),
      ),
    })
  }
  return alter(plan, { begins: true })
}

/**
 * A deleted resource may be configured again, so it stays in doubt while it may still arrive, or the gate waits for its probe.
 */
export function lastingDoubts(input2: PlanInput, work: SchedulerState): SortedSet<string> {
  if (size(input2.doubted) === 0) {
    return emptySet<string>()
  }
  const configured = intersect(input2.doubted, setOf<string>(input2.cluster.cib.resources.items.map(r => r.name)))
  if (work.hosts.items.some(node => node.unclean)) {
    return input2.doubted
  }
  return union(configured, intersect(input2.doubted, keysOf(input2.memory.unverified)))
}

export function hostsAmong(cluster: Cluster, nodes: SortedSet<NodeId>): SortedSet<number> {
  return toSet(valuesOf(keepKeys(cluster.hosts, nodes)))
}

export function schedulerInput(cib: Cib, input2: PlanInput): Cib {
  let cib2: Cib = cib
  if (!input2.urgent) {
    cib2 = withoutCleanedUp(cib2)
  }
  cib2 = withHiddenRoles(
    cib2,
    input2.cluster.hosts,
    input2.roles ?? emptyMap<NodeId, SortedMap<Instance, RoleRecord>>(),
  )
  cib2 = asLastReported(cib2, hostsAmong(input2.cluster, input2.inGracePeriod))
  cib2 = withSafeMigrations(cib2)
  cib2 = withoutOldRoutes(cib2)
  for (const h of hostsAmong(input2.cluster, input2.rebooting).items) {
    const history = withTransientValue(nodeHistoryOf(itemAt(cib2.nodes, h, '207:52')), 'standby', booleanValue(true))
    cib2 = alter(cib2, {
      nodes: replaceAt(cib2.nodes, h, withNodeHistory(itemAt(cib2.nodes, h, '208:37'), history), '208:5'),
    })
  }
  cib2 = withNewcomersBanned(cib2, input2.cluster.hosts, input2.memory)
  cib2 = withoutPromotableMigrations(cib2)
  cib2 = withoutImpossibleMigrations(cib2)
  cib2 = withoutDependentMigrations(cib2)
  cib2 = withReprobesAsStops(cib2)
  cib2 = withPromotionsPaused(cib2, input2.cluster.hosts, input2.pausedPromotions)
  return cib2
}

/** The fail counts to clear before anything else. */
export function clearingsDue(
  graph: SortedMap<number, Step>,
  input2: PlanInput,
  work: SchedulerState,
): SortedMap<number, Step> {
  if (input2.urgent) {
    return emptyMap<number, Step>()
  }
  const planned = clearingsIn(graph, input2.cluster.cib)
  return size(planned) === 0 ? overdueClearings(work) : planned
}

/** A probe may find a promoted instance, or a resource with the opposite ticket constraint. */
export function afterProbes(steps: SortedMap<number, Step>, cib: Cib): SortedMap<number, Step> {
  let steps2: SortedMap<number, Step> = steps
  steps2 = afterOpposites(promotingAfterProbes(steps2), cib)
  return steps2
}

/** Removes the steps that have to wait for an event, and the orderings that would never be met. */
export function possibleSteps(
  steps: SortedMap<number, Step>,
  input2: PlanInput,
  cib: Cib,
  work: SchedulerState,
): SortedMap<number, Step> {
  let steps2: SortedMap<number, Step> = steps
  steps2 = promotingAfterDemotions(steps2)
  steps2 = withoutWaitingStarts(steps2, work)
  if (input2.startingUp) {
    steps2 = withoutStartupFencing(fencingMembersFirst(steps2, cib), cib)
  }
  const away = hostsAmong(input2.cluster, input2.inGracePeriod)
  if (size(away) !== 0) {
    steps2 = afterOpenProbes(independentOf(steps2, work, away), input2.cluster.cib, away)
  }
  steps2 = fencingRivalsFirst(steps2, input2.hasPreviousRelease, input2.cluster)
  steps2 = unfencingOnlyWithQuorum(steps2, work)
  steps2 = stoppingSurvivorsFirst(steps2, cib)
  return steps2
}

/** Removes the steps that the answer of a probe may make wrong. */
export function informedSteps(
  steps: SortedMap<number, Step>,
  input2: PlanInput,
  cib: Cib,
  work: SchedulerState,
): SortedMap<number, Step> {
  let steps2: SortedMap<number, Step> = steps
  steps2 = probingBeforeUnfencing(steps2, cib)
  if (input2.urgent) {
    steps2 = withoutEarlyUnfencing(steps2, cib)
  }
  steps2 = withoutAnsweredProbes(steps2, withoutCleanedUp(input2.cluster.cib))
  if (!input2.urgent) {
    steps2 = probesFirst(steps2, work, probesMayFindActive(input2), !input2.unfencingFailed)
  }
  return steps2
}

export function probesMayFindActive(input2: PlanInput): boolean {
  return input2.hasLeftovers ||
    input2.cluster.cib.nodes.items.some(node => nodeHistoryOf(node).histories.items.some(h => h.cleanedUp))
}

export function secureMigrations(
  steps: SortedMap<number, Step>,
  work: SchedulerState,
  doubted: SortedSet<string>,
  awaitsProbes: boolean,
): SortedMap<number, Step> {
  let steps2: SortedMap<number, Step> = steps
  const activates = steps2.values.some(
    s => among<string>(taskOf(s), taskStart, taskPromote, taskMigrateTo, taskMigrateFrom)
  )
  if (size(doubted) !== 0 && (!awaitsProbes || activates)) {
    steps2 = withReprobes(steps2, work, doubted)
    steps2 = afterProbes(steps2, work.cib)
  }
  steps2 = withTargetsStoppedLast(steps2, work, doubted)
  steps2 = withTargetsPrepared(steps2, work)
  return steps2
}

/** Planning until the graph is empty would never end: for some configurations, each graph restarts a resource. */
export function reasonsToReplan(plan: TransitionPlan, input2: PlanInput, awaitsProbes: boolean): List<string> {
  const work = plan.transition.work
  const steps = plan.steps
  const reasons = mapOf<string, boolean>(
    [
      ['only the urgent steps are taken', input2.urgent],
      ['other steps wait for the answers of probes', awaitsProbes],
      ['a resource waits for the stop of its opposite', handsOver(work, steps)],
      ['a resource waits for the fencing of its opposite\'s node', handsOverByFencing(work, steps)],
      ['a surplus instance holds a promotion score', stopsSurplusInstance(plan.transition)],
      ['the stop on the source of a migration holds up a reload or a move', endsDanglingMigration(steps, work)],
      ['a stop ends the last effect of a cleared failure', endsClearedFailure(steps, work.cib)],
      ['a fencing ends the effects of a failure', fencesAwayFailure(steps, work)],
      ['a broken migration holds up a reload or a start', endsBrokenMigration(steps, work)],
      ['a stop holds up the start that is to follow it', omitsStartAfterStop(steps, work)],
      [
        'a stop holds up another that the graph lacks',
        omitsStop(plan.graph, work) && steps.values.some(s => taskOf(s) === taskStop),
      ],
      [
        'a probe will bring a failure back into view',
        hidesFailure(plan.cluster.cib) && steps.values.some(s2 => probedResource(s2) !== null),
      ],
    ],
  )
  return new List<string>(pairs(reasons).filter(([reason, applies]) => applies).map(([reason, applies]) => reason))
}

/**
 * The scheduler leaves a runnable start out of its graph if a pseudo-action before it cannot run. That happens to the end of a group's
 * stop if a member is unmanaged. The next graph has no such stop.
 */
export function omitsStartAfterStop(steps: SortedMap<number, Step>, work: SchedulerState): boolean {
  const executed = setOf<number>(steps.values.filter(s => s.deed.kind === 'Runs').map(s => s.action))
  const stopped = setOf<number | null>(
    indices(work.actions).items.filter(i => has(executed, i) && itemAt(work.actions, i, '317:29').task === 'Stop').map(
      i => itemAt(work.actions, i, '315:5').resource
    ),
  )
  if (size(stopped) === 0) {
    return false
  }
  const taken = setOf<number>(steps.values.map(s2 => s2.action))
  return indices(work.actions).items.some(
    i2 => itemAt(work.actions, i2, '323:7').task === 'Start' &&
      itemAt(work.actions, i2, '324:13').runnable &&
      !itemAt(work.actions, i2, '325:17').optional &&
      has(stopped, itemAt(work.actions, i2, '326:13').resource) &&
      !has(taken, i2)
  )
}

/** For the same reason, it leaves out the stop of a resource that such a group depends on. */
export function omitsStop(graph: SortedMap<number, Step>, work: SchedulerState): boolean {
  const taken = setOf<number>(graph.values.map(s => s.action))
  return indices(work.actions).items.some(i => !has(taken, i) && isDueStop(itemAt(work.actions, i, '333:74')))
}

export function isDueStop(action: Action): boolean {
  return action.task === 'Stop' && action.runnable && !action.optional && !action.pseudo
}

export function notifiesBesideFencing(plan: TransitionPlan): boolean {
  return plan.replans.items.some(replan => replan.kind === 'ReplanAfterActions') &&
    plan.steps.values.some(s => s.deed.kind === 'Fences') &&
    plan.steps.values.some(s2 => taskOf(s2) === taskNotify)
}
