import { type StateCheck, stateChecksOf, usualValueOf } from '../model/state-checks.ts'
import type { CheckedProperty } from '../packed/property-tables.ts'
import type { Parts } from '../state/parts.ts'
import { PropertyEvaluator } from '../state/property-evaluator.ts'

/** A property with its role in the search. */
export type Role = CheckedProperty & StateCheck

/** The properties that a breadth-first search evaluates in each state, in order. */
export function checkedProperties(parts: Parts): Role[] {
  return stateChecksOf(parts.model).map(check => ({
    ...check,
    evaluator: new PropertyEvaluator(check.property, parts),
    wanted: usualValueOf(check.role),
    bound: check.role === 'bound',
  }))
}
