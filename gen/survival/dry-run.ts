// Written by `npm run gen` from spec/survival/dry-run.mu. Do not edit.

import { $delegated } from '../../src/core/delegation.ts'
import { concat, emptyMap, emptySet, size } from '../../src/core/ops.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, maker, same } from '../../src/core/value.ts'
import { runs } from '../cluster/history-entries.ts'
import { type AgentResult, isProbe, outcomesOf, sorted } from '../cluster/outcomes.ts'
import { idleInput, planTransition } from '../cluster/planner.ts'
import { type Replan, replansAtResult, replansAtStep } from '../cluster/planner/replanning.ts'
import type { Step, StepCommand } from '../cluster/steps.ts'
import type { Promotion } from '../policy/cib.ts'
import { exitOk, statusDone } from '../policy/ocf.ts'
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
const AgentResult$ = maker<AgentResult>('status', 'code', 'at', 'reason')

export function predictTransition(before2: ClusterState, fencer: Fencer): PredictedTransition {
  const planned = $delegated('cluster/planner.planTransition', planTransition, idleInput(before2.cib))
  const plan = planWith(planned.steps, planned.transition.work)
  const result = executePlan(before2, plan, fencer)
  return PredictedTransition$({ plan, result, continues: plansAgain(planned.replans, before2, result) })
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
