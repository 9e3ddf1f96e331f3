// Written by `npm run gen` from spec/survival/dry-run.mu. Do not edit.

import { $delegated } from '../../src/core/delegation.ts'
import { alter, concat, emptyMap, emptySet, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import { type CleanupRequest, afterCleanup, withStoppedInDoubt } from '../cluster/cleanup.ts'
import { mayRun, runs } from '../cluster/history-entries.ts'
import { type AgentResult, isProbe, outcomesOf, sorted } from '../cluster/outcomes.ts'
import { withNodeHistory } from '../cluster/peers.ts'
import { idleInput, planTransition } from '../cluster/planner.ts'
import { type Replan, replansAtResult, replansAtStep } from '../cluster/planner/replanning.ts'
import type { Step, StepCommand } from '../cluster/steps.ts'
import type { History, Promotion } from '../policy/cib.ts'
import { exitOk, statusDone } from '../policy/ocf.ts'
import { cleanUpResources } from '../survival/faults.ts'
import type { Fencer } from '../survival/fencer.ts'
import {
  type FencingRequest,
  type Plan,
  PlanShape,
  type TransitionResult,
  TransitionResultShape,
  executePlan,
  historyAt,
  planWith,
} from '../survival/reaction.ts'
import type { ClusterState, Defect } from '../survival/situation.ts'

/** One transition of a dry run: the plan of `cluster/planner`, executed as in `survival/reaction`. */

const file = 'spec/survival/dry-run.mu'
const { itemAt, replaceAt, valueAt } = partialOps(file)

/**
 * `continues`: the controller plans again by itself. Otherwise the scheduler may still have actions, which wait for the next event.
 */
export type PredictedTransition = Rec & {
  readonly plan: Plan
  readonly result: TransitionResult
  readonly continues: boolean
}

export const PredictedTransitionShape: RecordShape = {
  kind: 'record',
  name: 'PredictedTransition',
  tag: false,
  fields: [
    { name: 'plan', shape: PlanShape },
    { name: 'result', shape: TransitionResultShape },
    { name: 'continues', shape: { kind: 'bool' } },
  ],
}

const PredictedTransition$ = maker<PredictedTransition>('plan', 'result', 'continues')
const CleanupRequest$ = maker<CleanupRequest>('resource', 'node', 'alone', 'refresh', 'task', 'interval')
const AgentResult$ = maker<AgentResult>('status', 'code', 'at', 'reason')

export function predictTransition(before2: ClusterState, fencer: Fencer): PredictedTransition {
  const planned = $delegated('cluster/planner.planTransition', planTransition, idleInput(before2.cib))
  const plan = planWith(planned.steps, planned.transition.work)
  const result = executePlan(before2, plan, fencer)
  return PredictedTransition$({ plan, result, continues: plansAgain(planned.replans, before2, result) })
}

/**
 * The state after a cleanup on these hosts. A probe that finds an active resource causes another plan, so all probes
 * then count as done. Otherwise they are left to the planner, which does not always plan again when they have ended.
 */
export function cleanedUp(
  cluster: ClusterState,
  names: SortedSet<string>,
  hosts: SortedSet<number>,
  refresh: boolean,
): ClusterState {
  let cluster2: ClusterState = cluster
  const request = CleanupRequest$({ resource: null, node: null, alone: false, refresh, task: null, interval: null })
  const marked = mapOf<number, List<History>>(
    hosts.items.map(
      h => [
        h,
        new List<History>(
          afterCleanup(historyAt(cluster2, h), request, names).histories.items.filter(one => one.cleanedUp),
        ),
      ] as const
    ),
  )
  const findsActive = marked.values.some(histories => histories.items.some(one2 => mayRun(one2.outcomes)))
  const probed = cleanUpResources(cluster2, names)
  for (const h2 of hosts.items) {
    const awaited = findsActive
      ? emptySet<string>()
      : setOf<string>(valueAt(marked, h2, '36:69').items.map(one3 => one3.name))
    cluster2 = alter(cluster2, {
      cib: alter(cluster2.cib, {
        nodes: replaceAt(
          cluster2.cib.nodes,
          h2,
          withNodeHistory(itemAt(probed.cib.nodes, h2, '37:45'), withStoppedInDoubt(historyAt(probed, h2), awaited)),
          '37:5',
        ),
      }),
    })
  }
  return cluster2
}

export function plansAgain(replans: List<Replan>, before2: ClusterState, result: TransitionResult): boolean {
  return size(replans) !== 0 ||
    causesEvent(before2, result) ||
    result.done.items.some(action => size(replansOf(action, before2, result.at)) !== 0)
}

/** Whether something has failed, an agent has changed a promotion score, or a node has left. */
export function causesEvent(before2: ClusterState, result: TransitionResult): boolean {
  return size(result.failed) !== 0 ||
    size(result.unanswered) !== 0 ||
    !same(
      new List<List<Promotion>>(before2.cib.nodes.items.map(n => n.promotions)),
      new List<List<Promotion>>(result.at.cib.nodes.items.map(n2 => n2.promotions)),
    ) ||
    result.done.items.some(
      action => action.kind === 'Releases' ||
        action.kind === 'Fences' && !(action.kind === 'Fences' && action.action === 'on')
    )
}

/** Asks the planner about a successful action, given the states before and after its transition. */
export function replansOf(action: StepCommand, before2: ClusterState, after: ClusterState): List<Replan> {
  if (action.kind === 'Runs') {
    const { host: h, job } = action
    const history = sorted(historyAt(before2, h))
    const ending = AgentResult$({
      status: statusDone,
      code: isProbe(job) && runs(outcomesOf(history, job)) ? exitOk : job.expected,
      at: 0,
      reason: '',
    })
    return concat(
      replansAtStep(action, history),
      replansAtResult(h, job, ending, true, historyAt(after, h), emptyMap<number, Step>()),
    )
  } else {}
  if (action.kind === 'Forgives') {
    const { host: h2 } = action
    return replansAtStep(action, historyAt(before2, h2))
  }
  if (action.kind === 'Forgets') {
    const { host: h3 } = action
    return replansAtStep(action, historyAt(before2, h3))
  }
  return List.of<Replan>()
}
