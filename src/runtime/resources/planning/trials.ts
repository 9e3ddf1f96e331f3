import { migratable } from '../../../../gen/cluster/migration.ts'
import { failover } from '../../../../gen/cluster/planner/workload.ts'
import { idleInput, planTransition, type TransitionPlan } from '../../../../gen/cluster/planner.ts'
import type { Cib } from '../../../../gen/policy/cib.ts'
import { withinSteps } from '../../../core/step-budget.ts'
import { rec } from '../../../core/value.ts'

/** The plan that follows a new ring. */
export function planFor(cib: Cib): TransitionPlan {
  return planTransition(rec({ ...idleInput(cib), doubted: migratable(cib) }))
}

/** The steps of the plan for a cold start or for the following failover, whichever has more. Beyond the limit, it is infinite. */
export function trialSteps({ cib, limit }: { readonly cib: Cib; readonly limit: number }): number {
  const start = withinSteps(limit, () => planFor(cib))
  const loss = start && withinSteps(limit, () => planFor(failover(start.result.transition.work)))
  return start && loss ? Math.max(start.steps, loss.steps) : Number.POSITIVE_INFINITY
}
