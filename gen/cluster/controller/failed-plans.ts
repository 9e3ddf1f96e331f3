// Written by `npm run gen` from spec/cluster/controller/failed-plans.mu. Do not edit.

import type { EnumShape } from '../../../src/core/shape.ts'
import type { Rec } from '../../../src/core/value.ts'
import { type TransitionPlan, TransitionPlanShape } from '../../cluster/planner.ts'

/**
 * Keeps an error in the planner from ending the daemon. All members compute the same plan, so it would end them all.
 *
 * A member whose plan fails executes the steps of `cluster/planner/fallback`, and plans again at each abort and each tick of the clock.
 * If the plan fails on only some members, the digests differ, and a new ring forms. On that ring those members report that they cannot
 * plan, and all members take the fallback until that report is withdrawn. `cluster/models/failed-plans` has the models.
 */

export type PlanOutcome =
  | Rec & { readonly kind: 'Computed'; readonly plan: TransitionPlan }
  | Rec & { readonly kind: 'Thrown'; readonly error: string }

export const PlanOutcomeShape: EnumShape = {
  kind: 'enum',
  name: 'PlanOutcome',
  cases: [
    { name: 'Computed', fields: [{ name: 'plan', shape: TransitionPlanShape }] },
    { name: 'Thrown', fields: [{ name: 'error', shape: { kind: 'text' } }] },
  ],
}
