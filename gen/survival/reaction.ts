// Written by `npm run gen` from spec/survival/reaction.mu. Do not edit.

import {
  alter,
  append,
  concat,
  dropKeys,
  emptyMap,
  emptySet,
  first,
  get,
  has,
  indices,
  keysOf,
  mapValues,
  only,
  pairs,
  size,
  toSet,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import { isActionEntry, runs } from '../cluster/history-entries.ts'
import {
  type AgentResult,
  type Job,
  type NodeHistory,
  historyOf,
  isProbe,
  nodeHistoryOf,
  sorted,
  withAgentResult,
  withFailuresCleared,
  withPendingOperation,
  withReloadDue,
  withoutHistory,
  withoutMonitor,
} from '../cluster/outcomes.ts'
import { asFenced, asOnline, withNodeHistory } from '../cluster/peers.ts'
import { type Step, type StepCommand, StepCommandShape, StepShape, readySteps, stepsIn } from '../cluster/steps.ts'
import type { Cib, FailCountEntry, History, Promotion } from '../policy/cib.ts'
import {
  exitError,
  exitOk,
  statusDone,
  taskDemote,
  taskMigrateFrom,
  taskMigrateTo,
  taskNotify,
  taskReloadAgent,
  taskStart,
  taskStop,
} from '../policy/ocf.ts'
import { type Transition, schedule } from '../policy/scheduler.ts'
import type { SchedulerState } from '../policy/state.ts'
import { isSatellite } from '../policy/unpack/nodes.ts'
import { boolValue, emptyContext, merged } from '../policy/values.ts'
import { type Fencer, confirms } from '../survival/fencer.ts'
import {
  type ClusterState,
  ClusterStateShape,
  type Defect,
  DefectShape,
  kindOf,
  updateQuorumAndDc,
  withNodeFlag,
} from '../survival/situation.ts'
import { type Survey, SurveyShape, surveyOf } from '../survival/survey.ts'

/**
 * One transition of a cluster: the scheduler's plan, and the result of executing it. Every action succeeds unless an injected fault
 * affects it.
 */

const file = 'spec/survival/reaction.mu'
const { itemAt, min, replaceAt, round, valueAt } = partialOps(file)

/**
 * The steps of a transition. A plan depends on the CIB alone, so it can be cached. The plan of a quiescent cluster has no steps.
 */
export type Plan = Rec & { readonly steps: SortedMap<number, Step>; readonly survey: Survey }

/** A resource on a node. */
export type ResourceOnNode = Rec & { readonly name: string; readonly host: number }

/** A request to fence a node, or with `on` to unfence it. */
export type FencingRequest = Rec & { readonly host: number; readonly on: boolean }

/**
 * The result of a transition. `done` lists the executed actions in order, `unanswered` the requests that no device could perform, and
 * `failed` the defects that made an operation fail. `reloadsDue` lists the resources that migrated instead of reloading.
 */
export type TransitionResult = Rec & {
  /** cluster */ readonly at: ClusterState
  readonly done: List<StepCommand>
  readonly unanswered: SortedSet<FencingRequest>
  readonly failed: SortedSet<Defect>
  readonly reloadsDue: SortedSet<string>
}

export const PlanShape: RecordShape = {
  kind: 'record',
  name: 'Plan',
  tag: false,
  fields: [
    { name: 'steps', shape: { kind: 'map', key: { kind: 'int' }, of: StepShape } },
    { name: 'survey', shape: SurveyShape },
  ],
}

export const ResourceOnNodeShape: RecordShape = {
  kind: 'record',
  name: 'Copy',
  source: 'ResourceOnNode',
  tag: false,
  fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'host', shape: { kind: 'int' } }],
}

export const FencingRequestShape: RecordShape = {
  kind: 'record',
  name: 'Request',
  source: 'FencingRequest',
  tag: false,
  fields: [{ name: 'host', shape: { kind: 'int' } }, { name: 'on', shape: { kind: 'bool' } }],
}

export const TransitionResultShape: RecordShape = {
  kind: 'record',
  name: 'Round',
  source: 'TransitionResult',
  tag: false,
  fields: [
    { name: 'at', source: 'cluster', shape: ClusterStateShape },
    { name: 'done', shape: { kind: 'list', of: StepCommandShape } },
    { name: 'unanswered', shape: { kind: 'set', of: FencingRequestShape } },
    { name: 'failed', shape: { kind: 'set', of: DefectShape } },
    { name: 'reloadsDue', shape: { kind: 'set', of: { kind: 'text' } } },
  ],
}

const Plan$ = maker<Plan>('steps', 'survey')
const ShutDownNode$ = maker<StepCommand>('kind', 'host')
const TransitionResult$ = maker<TransitionResult>('at', 'done', 'unanswered', 'failed', 'reloadsDue')
const FencingRequest$ = maker<FencingRequest>('host', 'on')
const Defect$ = maker<Defect>('name', 'host', 'task')
const ResourceOnNode$ = maker<ResourceOnNode>('name', 'host')
const AgentResult$ = maker<AgentResult>('status', 'code', 'at', 'reason')
const Promotion$ = maker<Promotion>('name', 'number', 'score')

export const defaultPromotionScore: number = 5

export function planOf(cib: Cib): Plan {
  const transition = schedule(cib)
  return planWith(
    mapValues(executableSteps(transition), (s, id) => withGuestFencing(transition.work, id, s)),
    transition.work,
  )
}

export function planWith(steps: SortedMap<number, Step>, work: SchedulerState): Plan {
  const quiescent = steps.values.every(s => !changesState(s.deed))
  return Plan$({ steps: quiescent ? emptyMap<number, Step>() : steps, survey: surveyOf(work, quiescent) })
}

/**
 * The steps that can be executed. In an invalid transition, some steps wait for an action that is not in the graph, or for each other.
 * Those are omitted.
 */
export function executableSteps(transition: Transition): SortedMap<number, Step> {
  const all = stepsIn(transition)
  const stuck = setOf<number>(transition.synapses.items.filter(s => size(s.missing) !== 0).map(s => s.action))
  let left: SortedMap<number, Step> = dropKeys(all, stuck)
  let ready: SortedSet<number> = readyIn(left, stuck)
  for (let turn = 0; size(ready) !== 0; turn++) {
    round(turn, 100000, '58:3')
    left = dropKeys(left, ready)
    ready = readyIn(left, stuck)
  }
  return dropKeys(dropKeys(all, stuck), keysOf(left))
}

/**
 * The fencing of a guest node is only a pseudo-action in the graph, but all resources on the guest have stopped by then. The step is
 * changed to record that.
 */
export function withGuestFencing(work: SchedulerState, id: number, step: Step): Step {
  const action = itemAt(work.actions, id, '68:16')
  return action.task === 'Fence' && action.pseudo
    ? alter(step, { deed: ShutDownNode$({ kind: 'Releases', host: action.host ?? 0 }) })
    : step
}

/** Whether an action changes the state of the cluster. */
export function changesState(action: StepCommand): boolean {
  if (action.kind === 'Passes') return false
  if (action.kind === 'Runs') {
    const { job } = action
    return job.task !== taskNotify
  }
  return true
}

/**
 * The number of transitions after which a cluster is assumed never to become quiescent. It allows for a start attempt on each node.
 */
export function maxTransitions(cib: Cib): number {
  return 12 + 2 * size(cib.nodes)
}

/**
 * Executes each step after its predecessors. A failed operation aborts the transition. Failed fencing blocks only the steps that wait
 * for it. Unfencing fails only if, in addition, some device is unresponsive.
 */
export function executePlan(given2: ClusterState, plan: Plan, fencer: Fencer): TransitionResult {
  let result: TransitionResult = TransitionResult$({
    at: given2,
    done: List.of<StepCommand>(),
    unanswered: emptySet<FencingRequest>(),
    failed: emptySet<Defect>(),
    reloadsDue: emptySet<string>(),
  })
  let left: SortedMap<number, Step> = plan.steps
  let stuck: SortedSet<number> = emptySet<number>()
  let ready: SortedSet<number> = nextIn(left, stuck)
  for (let turn = 0; size(ready) !== 0 && size(result.failed) === 0; turn++) {
    round(turn, 100000, '90:3')
    for (const id of ready.items) {
      const action = valueAt(left, id, '92:13').deed
      matched: {
        if (action.kind === 'Fences') {
          const { host: h, action: fenceAction } = action
          if (!confirms(fencer, result.at, h) && (fenceAction !== 'on' || size(result.at.silent) !== 0)) {
            stuck = union(stuck, setOf<number>([id]))
            result = alter(result, {
              unanswered: union(
                result.unanswered,
                setOf<FencingRequest>([FencingRequest$({ host: h, on: fenceAction === 'on' })]),
              ),
            })
            break matched
          }
        }
        {
          if (changesState(action)) {
            result = applyAction(result, action, plan.survey)
          }
          break matched
        }
      }
    }
    left = dropKeys(left, ready)
    ready = nextIn(left, stuck)
  }
  return result
}

/** The steps that begin next. Only a plan of Muster's controller can have a cycle, which `readySteps` breaks. */
export function nextIn(left: SortedMap<number, Step>, stuck: SortedSet<number>): SortedSet<number> {
  const ready = readyIn(left, stuck)
  return size(ready) === 0 && size(stuck) === 0 ? toSet(readySteps(left)) : ready
}

/** The steps in `left` that have no predecessor in `left` or `stuck`. */
export function readyIn(left: SortedMap<number, Step>, stuck: SortedSet<number>): SortedSet<number> {
  const open = union(keysOf(left), stuck)
  return setOf<number>(pairs(left).filter(([id, s]) => !s.after.items.some(a => has(open, a))).map(([id, s]) => id))
}

/** Executes one action, and records its result. */
export function applyAction(result: TransitionResult, action: StepCommand, survey: Survey): TransitionResult {
  let result2: TransitionResult = result
  result2 = alter(result2, { done: append(result2.done, action) })
  const cluster = result2.at
  if (action.kind === 'Passes') {
    // there is nothing to do
  } else if (action.kind === 'Runs') {
    const { host: h, job } = action
    const defect = Defect$({ name: job.name, host: h, task: taskOf(job) })
    const known = withInstanceNumber(historyAt(cluster, h), alter(job, { task: defect.task }))
    if (has(cluster.defects, defect)) {
      result2 = alter(result2, { at: applyFailure(cluster, h, known, survey) })
      result2 = alter(result2, { failed: union(result2.failed, setOf<Defect>([defect])) })
    } else if (job.task !== taskMigrateTo) {
      result2 = alter(result2, { at: applySuccess(cluster, h, known, survey) })
      if (job.task === taskReloadAgent) {
        for (const n of indices(cluster.cib.nodes).items) {
          result2 = alter(result2, {
            at: alter(result2.at, {
              cib: alter(result2.at.cib, {
                nodes: replaceAt(
                  result2.at.cib.nodes,
                  n,
                  alter(itemAt(result2.at.cib.nodes, n, '139:15'), {
                    promotions: itemAt(cluster.cib.nodes, n, '139:57').promotions,
                  }),
                  '139:15',
                ),
              }),
            }),
          })
        }
      }
      if (job.task === taskMigrateFrom && has(result2.reloadsDue, job.name)) {
        result2 = alter(result2, { at: storeHistory(result2.at, h, withReloadDue(historyAt(result2.at, h), known)) })
      }
    } else if (isReloadDue(historyOf(sorted(historyAt(cluster, h)), known))) {
      result2 = alter(result2, { reloadsDue: union(result2.reloadsDue, setOf<string>([job.name])) })
    }
  } else if (action.kind === 'Ends') {
    const { host: h2, job: job2 } = action
    result2 = alter(result2, {
      at: storeHistory(
        cluster,
        h2,
        withoutMonitor(sorted(historyAt(cluster, h2)), withInstanceNumber(historyAt(cluster, h2), job2)),
      ),
    })
  } else if (action.kind === 'Forgives') {
    const { host: h3, name: name2 } = action
    result2 = alter(result2, { at: storeHistory(cluster, h3, withFailuresCleared(historyAt(cluster, h3), name2)) })
  } else if (action.kind === 'Forgets') {
    const { host: h4, name: name3 } = action
    result2 = alter(result2, { at: storeHistory(cluster, h4, withoutHistory(historyAt(cluster, h4), name3)) })
  } else if (action.kind === 'Fences') {
    const { host: h5, action: fenceAction } = action
    result2 = alter(result2, { at: fenceAction === 'on' ? applyUnfencing(cluster, h5) : applyFencing(cluster, h5) })
  } else {
    const { host: h6 } = action
    result2 = alter(result2, { at: applyFencing(cluster, h6) })
  }
  return result2
}

/** The task under which an operation is recorded. A live migration and a reload leave the same state as a start. */
export function taskOf(job: Job): string {
  return job.task === taskMigrateFrom || job.task === taskReloadAgent ? taskStart : job.task
}

/** The instances that were stopped or demoted. A live migration does not count as an interruption. */
export function interrupted(done2: List<StepCommand>): SortedSet<ResourceOnNode> {
  let stoppedOrDemoted: SortedSet<ResourceOnNode> = emptySet<ResourceOnNode>()
  let migrated: SortedSet<ResourceOnNode> = emptySet<ResourceOnNode>()
  for (const action of done2.items) {
    matched: {
      if (action.kind === 'Runs') {
        const { host: h, job } = action
        if (job.task === taskStop || job.task === taskDemote) {
          stoppedOrDemoted = union(
            stoppedOrDemoted,
            setOf<ResourceOnNode>([ResourceOnNode$({ name: job.name, host: h })]),
          )
          break matched
        }
      }
      if (action.kind === 'Runs') {
        const { host: h2, job: job2 } = action
        if (job2.task === taskMigrateTo) {
          migrated = union(migrated, setOf<ResourceOnNode>([ResourceOnNode$({ name: job2.name, host: h2 })]))
          break matched
        }
      }
      {
        // the action interrupts no resource
        break matched
      }
    }
  }
  return without(stoppedOrDemoted, migrated)
}

/** A node's operation history. */
export function historyAt(cluster: ClusterState, h: number): NodeHistory {
  return nodeHistoryOf(itemAt(cluster.cib.nodes, h, '187:74'))
}

/** Records a whole operation, from its beginning to its result. */
export function withOperation(history: NodeHistory, job: Job, ending: AgentResult, fatal: boolean): NodeHistory {
  return withAgentResult(withPendingOperation(sorted(history), job), job, ending, fatal)
}

/** Replaces a node's operation history. A remote or guest node is also marked as online. */
export function storeHistory(cluster: ClusterState, h: number, history: NodeHistory): ClusterState {
  let cluster2: ClusterState = cluster
  const node = itemAt(cluster2.cib.nodes, h, '195:14')
  cluster2 = alter(cluster2, {
    cib: alter(cluster2.cib, {
      nodes: replaceAt(
        cluster2.cib.nodes,
        h,
        kindOf(node) === 'cluster' || isSatellite(node) ? withNodeHistory(node, history) : asOnline(node, history),
        '196:3',
      ),
    }),
  })
  return cluster2
}

/**
 * Gives an operation the instance number under which the node records its resource. Older Pacemaker versions numbered the instances of
 * anonymous clones too.
 */
export function withInstanceNumber(history: NodeHistory, job: Job): Job {
  if (job.number !== null) {
    return job
  }
  const mine = new List<History>(history.histories.items.filter(h => h.name === job.name))
  const h2 = first(concat(new List<History>(mine.items.filter(h3 => runs(h3.outcomes))), mine))
  if (h2 !== null) return alter(job, { number: h2.number })
  return job
}

/**
 * Records that a node was fenced. The reboot removes its defects. Only corosync nodes and satellites stay down until a `NodeBack` event.
 */
export function applyFencing(cluster: ClusterState, h: number): ClusterState {
  let cluster2: ClusterState = cluster
  cluster2 = alter(cluster2, { defects: only(cluster2.defects, d => d.host !== h) })
  const node = alter(withNodeFlag(asFenced(itemAt(cluster2.cib.nodes, h, '215:14')), '#node-unfenced', false), {
    promotions: get(cluster2.permanentScores, h) ?? List.of<Promotion>(),
  })
  if (kindOf(node) === 'cluster' || isSatellite(node)) {
    cluster2 = alter(cluster2, { cib: alter(cluster2.cib, { nodes: replaceAt(cluster2.cib.nodes, h, node, '220:5') }) })
    cluster2 = alter(cluster2, { away: union(cluster2.away, setOf<number>([h])) })
    cluster2 = updateQuorumAndDc(cluster2)
  } else {
    cluster2 = alter(cluster2, {
      cib: alter(cluster2.cib, {
        nodes: replaceAt(cluster2.cib.nodes, h, withNodeFlag(node, '#fenced', kindOf(node) === 'remote'), '224:5'),
      }),
    })
  }
  return cluster2
}

export function applyUnfencing(cluster: ClusterState, h: number): ClusterState {
  let cluster2: ClusterState = cluster
  cluster2 = alter(cluster2, {
    cib: alter(cluster2.cib, {
      nodes: replaceAt(
        cluster2.cib.nodes,
        h,
        withNodeFlag(
          withNodeFlag(itemAt(cluster2.cib.nodes, h, '230:18'), '#node-unfenced', true),
          '#device-changed',
          false,
        ),
        '229:3',
      ),
    }),
  })
  return cluster2
}

/** Records a successful operation, with its effects on remote nodes and promotion scores. */
export function applySuccess(given2: ClusterState, h: number, job: Job, survey: Survey): ClusterState {
  const history = historyAt(given2, h)
  const found = isProbe(job) &&
    history.histories.items.some(one => one.name === job.name && one.number === job.number && runs(one.outcomes))
  const ending = AgentResult$({
    status: statusDone,
    code: found ? exitOk : job.expected,
    at: given2.cib.now,
    reason: '',
  })
  const cluster = storeHistory(given2, h, withOperation(keepingReload(history, job), job, ending, true))
  if (job.task === taskStop) {
    return withdrawPromotionScore(cluster, h, job)
  }
  if (job.task !== taskStart) {
    return cluster
  }
  if (job.type === 'remote') {
    return connectRemote(cluster, job.name)
  }
  const s = get(survey.services, job.name)
  if (s !== null) {
    if (s.promotable) {
      return setPromotionScore(cluster, h, job)
    }
  }
  {
    return cluster
  }
}

export function isReloadDue(history: History): boolean {
  return history.changedSinceStart === 'Reloadable' ||
    history.outcomes.items.some(o => isActionEntry(o) && o.parameters === 'Reloadable')
}

/**
 * A demotion replaces a reload in its transition, and replaces the entry that showed the change. The reload is still due afterwards.
 */
export function keepingReload(own: NodeHistory, job: Job): NodeHistory {
  const history = historyOf(own, job)
  if (job.task !== taskDemote || !history.outcomes.items.some(o => isActionEntry(o) && o.parameters === 'Reloadable')) {
    return own
  }
  return withReloadDue(own, job)
}

/** Marks the remote node of this name as online. */
export function connectRemote(cluster: ClusterState, name2: string): ClusterState {
  let cluster2: ClusterState = cluster
  for (const h of indices(cluster2.cib.nodes).items) {
    const node = itemAt(cluster2.cib.nodes, h, '269:16')
    if (node.name === name2) {
      cluster2 = alter(cluster2, {
        cib: alter(cluster2.cib, {
          nodes: replaceAt(
            cluster2.cib.nodes,
            h,
            withNodeFlag(asOnline(node, nodeHistoryOf(node)), '#fenced', false),
            '271:7',
          ),
        }),
      })
    }
  }
  return cluster2
}

/** Removes the promotion score of an instance that stops. A negative or permanent score remains. */
export function withdrawPromotionScore(cluster: ClusterState, h: number, job: Job): ClusterState {
  let cluster2: ClusterState = cluster
  cluster2 = alter(cluster2, {
    cib: alter(cluster2.cib, {
      nodes: replaceAt(
        cluster2.cib.nodes,
        h,
        alter(itemAt(cluster2.cib.nodes, h, '278:3'), {
          promotions: new List<Promotion>(
            itemAt(cluster2.cib.nodes, h, '280:14').promotions.items.filter(
              p => p.name !== job.name ||
                p.number !== job.number ||
                p.score < 0 ||
                has(cluster2.permanentlyScored, p.name)
            ),
          ),
        }),
        '278:3',
      ),
    }),
  })
  return cluster2
}

/**
 * Gives a starting instance a promotion score, as its agent would, but no higher than any other instance's positive score. An instance
 * in a container may set the score on the container's host, so it is set on all nodes.
 */
export function setPromotionScore(cluster: ClusterState, h: number, job: Job): ClusterState {
  let cluster2: ClusterState = cluster
  let score: number = defaultPromotionScore
  for (const node of cluster2.cib.nodes.items) {
    score = min(
      concat(
        List.of<number>(score),
        new List<number>(node.promotions.items.filter(p => p.name === job.name && p.score > 0).map(p => p.score)),
      ),
      '292:14',
    )
  }
  for (const n of (kindOf(itemAt(cluster2.cib.nodes, h, '294:22')) === 'container'
    ? indices(cluster2.cib.nodes)
    : List.of<number>(h)).items) {
    if (!itemAt(cluster2.cib.nodes, n, '295:16').promotions.items.some(
      p2 => p2.name === job.name && (job.number === null || p2.number === job.number)
    )) {
      cluster2 = alter(cluster2, {
        cib: alter(cluster2.cib, {
          nodes: replaceAt(
            cluster2.cib.nodes,
            n,
            alter(itemAt(cluster2.cib.nodes, n, '296:7'), {
              promotions: append(
                itemAt(cluster2.cib.nodes, n, '297:9').promotions,
                Promotion$({ name: job.name, number: job.number, score }),
              ),
            }),
            '296:7',
          ),
        }),
      })
    }
  }
  return cluster2
}

/**
 * Records a failed operation. Unless start-failure-is-fatal, a start is retried until the migration-threshold is reached, and these
 * attempts are recorded at once. Without a threshold they are not counted, so that the state repeats.
 */
export function applyFailure(cluster: ClusterState, h: number, job: Job, survey: Survey): ClusterState {
  const fatal = job.task === taskStop ||
    boolValue(merged(cluster.cib.settings, emptyContext), 'start-failure-is-fatal', true)
  const history = withOperation(
    historyAt(cluster, h),
    job,
    AgentResult$({ status: statusDone, code: exitError, at: cluster.cib.now, reason: '' }),
    fatal,
  )
  return storeHistory(
    cluster,
    h,
    fatal
      ? history
      : withFailCount(history, job.name, Math.max(1, valueAt(survey.services, job.name, '318:72').threshold)),
  )
}

export function withFailCount(history: NodeHistory, name2: string, count: number): NodeHistory {
  return alter(history, {
    failures: new List<FailCountEntry>(history.failures.items.map(f => f.name === name2 ? alter(f, { count }) : f)),
  })
}
