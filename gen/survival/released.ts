// Written by `npm run gen` from spec/survival/released.mu. Do not edit.

import { $delegated } from '../../src/core/delegation.ts'
import { alter, keepKeys, keysOf } from '../../src/core/ops.ts'
import { idleInput, planTransition } from '../cluster/planner.ts'
import { type StepCommand, isOfPromotable, startsBesidePromoted } from '../cluster/steps.ts'
import type { Cib } from '../policy/cib.ts'
import type { SchedulerState } from '../policy/state.ts'
import { plansAgain } from '../survival/dry-run.ts'
import type { Plan, TransitionResult } from '../survival/reaction.ts'

/**
 * Released names of `survival/reaction` that Muster itself does not use. They ask the planner, as `survival/dry-run` does.
 */

/** The part of the scheduler's plan for `cib` that the controller executes before it plans again. */
export function firstPartOf(plan: Plan, cib: Cib): Plan {
  return alter(plan, {
    steps: keepKeys(
      plan.steps,
      keysOf($delegated('cluster/planner.planTransition', planTransition, idleInput(cib)).steps),
    ),
  })
}

export function causesTransition(before2: Cib, result: TransitionResult): boolean {
  return plansAgain(
    $delegated('cluster/planner.planTransition', planTransition, idleInput(before2)).replans,
    alter(result.at, { cib: before2 }),
    result,
  )
}

export function leavesRoleVacant(start: StepCommand, work: SchedulerState): boolean {
  return isOfPromotable(start, work) && !startsBesidePromoted(start, work)
}
