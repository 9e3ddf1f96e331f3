import { timeOfCompilation } from '../../gen/cluster/calendar.ts'
import type { Cib } from '../../gen/policy/cib.ts'
import type { DateExpression } from '../../gen/policy/dates.ts'
import { List, rec, setOf } from '../core/value.ts'
import { readDate } from '../formats/cib/dates.ts'
import { childrenOf, type Element } from '../formats/cib/xml.ts'
import { type Document, resolved, resolvedChildren } from './document.ts'
import type { PolicyInput } from './input.ts'
import { make } from './records.ts'
import type { Configured } from './resources.ts'
import { descendants } from './support/limitation.ts'

/** Adds the `Calendar` of `spec/policy/cib.mu` to a CIB that has date rules. The CIB must have been compiled at the time 0. */
export function withCalendar({ cib, document, resources }: PolicyInput): Cib {
  const dates = setOf(datesIn(document))
  if (dates.size === 0) return cib
  const parameters = setOf(withDatedParameters(document, resources).map(one => one.entry.name))
  const calendar = rec({ kind: 'DateRules', _1: rec({ dates, parameters, time: timeOfCompilation }) })
  return make.cib({ ...cib, constraints: new List([...cib.constraints.items, calendar]) as Cib['constraints'] })
}

export function datesIn({ configuration }: Document): readonly DateExpression[] {
  return descendants(configuration).flatMap(one => (one.name === 'date_expression' ? (readDate(one) ?? []) : []))
}

/** The primitives with a date rule in their own parameters, in those of an operation, or in those that they inherit. */
export function withDatedParameters(document: Document, resources: readonly Configured[]): readonly Configured[] {
  const isDated = (one: Configured | undefined): boolean => {
    if (!one) return false
    const operations = resolvedChildren(document, one.element, 'operations').flatMap(all => childrenOf(all, 'op'))
    const sets = [one.element, ...operations].flatMap(holder =>
      resolvedChildren(document, holder, 'instance_attributes'),
    )
    return sets.some(set => dependsOnDate(document, set)) || isDated(resources[one.entry.parent ?? -1])
  }
  return resources.filter(one => one.entry.sort === 'Primitive' && isDated(one))
}

/** Whether an element has a date expression in its rules, at any depth and through references. */
export function dependsOnDate(document: Document, element: Element): boolean {
  // The loop also visits the rules that it adds.
  const rules = new Set([element])
  for (const rule of rules) for (const inner of childrenOf(rule, 'rule')) rules.add(resolved(document, inner))
  return [...rules].some(rule => childrenOf(rule, 'date_expression').length > 0)
}
