import type { ClosedModel, ClosedProperty } from './closed.ts'

/**
 * `always` is an invariant and `sometimes` a reachability goal. An `antecedent` is a condition within an invariant,
 * which is vacuous unless some state satisfies the condition. States outside a `bound` are not expanded.
 */
export type Role = 'always' | 'sometimes' | 'antecedent' | 'bound'

export interface StateCheck {
  readonly property: ClosedProperty
  readonly role: Role
}

/** The property that a step or state violates, and a description. */
export interface Violation {
  readonly property: string
  readonly text: string
}

/** What every kind of search evaluates in each state. Checkpoints refer to the positions, so a new kind comes last. */
export function stateChecksOf({ properties, antecedents, bounds }: ClosedModel): StateCheck[] {
  const of = (temporal: string): ClosedProperty[] => properties.filter(one => one.temporal === temporal)
  const as = (role: Role, all: readonly ClosedProperty[]): StateCheck[] => all.map(property => ({ property, role }))
  return [
    ...as('always', of('always')),
    ...as('sometimes', of('sometimes')),
    ...as('antecedent', antecedents),
    ...as('bound', bounds),
    ...as('always', of('sometimes').flatMap(withoutErrors)),
  ]
}

/** A search stops evaluating a goal once it has held. This invariant still finds its runtime errors. */
function withoutErrors({ instances: _, witness: __, ...goal }: ClosedProperty): ClosedProperty[] {
  if (goal.isTotal) return []
  return [{ ...goal, temporal: 'always', evaluate: view => goal.evaluate(view) || true }]
}

/** The value that a check has in a state about which there is nothing to report. */
export function usualValueOf(role: Role): boolean {
  return role === 'always' || role === 'bound'
}

/** The one rule of all searches: a runtime error, given as its text, is a violation in every role, and `false` only in an invariant. */
export function violationOf({ property, role }: StateCheck, value: boolean | string): Violation | undefined {
  if (typeof value === 'string') return { property: property.name, text: value }
  return role === 'always' && !value ? { property: property.name, text: property.text } : undefined
}
