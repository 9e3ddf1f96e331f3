import type { ClosedProperty } from '../model/closed.ts'
import type { CheckedProperty } from '../packed/property-tables.ts'
import type { Parts } from '../state/parts.ts'
import { PropertyEvaluator } from '../state/property-evaluator.ts'

/** A property with its role in the search. */
export type Role = CheckedProperty & { readonly role: 'always' | 'sometimes' | 'antecedent' | 'bound' }

/** The properties that a breadth-first search evaluates in each state, in order. */
export function checkedProperties(parts: Parts): Role[] {
  const { properties, bounds, antecedents } = parts.model
  const evaluatorOf = (one: ClosedProperty) => new PropertyEvaluator(one, parts)
  const of = (temporal: string) => properties.filter(one => one.temporal === temporal)
  return [
    ...of('always').map(one => ({ evaluator: evaluatorOf(one), wanted: true, bound: false, role: 'always' as const })),
    ...of('sometimes').map(one => ({
      evaluator: evaluatorOf(one),
      wanted: false,
      bound: false,
      role: 'sometimes' as const,
    })),
    ...antecedents.map(one => ({
      evaluator: evaluatorOf(one),
      wanted: false,
      bound: false,
      role: 'antecedent' as const,
    })),
    ...bounds.map(one => ({ evaluator: evaluatorOf(one), wanted: true, bound: true, role: 'bound' as const })),
  ]
}
