import type { ClosedProperty } from '../model/closed.ts'
import type { CheckedProperty } from '../packed/property-tables.ts'
import { Judge } from '../state/judge.ts'
import type { Parts } from '../state/parts.ts'

/** A property, and what it is to the search. */
export type Role = CheckedProperty & { readonly role: 'always' | 'sometimes' | 'antecedent' | 'bound' }

/** What a breadth-first search asks of each state, in the order in which it asks. */
export function askedOf(parts: Parts): Role[] {
  const { properties, bounds, antecedents } = parts.model
  const judge = (one: ClosedProperty) => new Judge(one, parts)
  const of = (temporal: string) => properties.filter(one => one.temporal === temporal)
  return [
    ...of('always').map(one => ({ judge: judge(one), wanted: true, bound: false, role: 'always' as const })),
    ...of('sometimes').map(one => ({ judge: judge(one), wanted: false, bound: false, role: 'sometimes' as const })),
    ...antecedents.map(one => ({ judge: judge(one), wanted: false, bound: false, role: 'antecedent' as const })),
    ...bounds.map(one => ({ judge: judge(one), wanted: true, bound: true, role: 'bound' as const })),
  ]
}
