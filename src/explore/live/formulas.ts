import type { ClosedProperty, Obligation, View } from '../model/closed.ts'
import { propertyValueOf } from '../model/property-value.ts'
import type { Explicit, Reader } from './explicit.ts'
import type { Formula } from './violation.ts'

/** `instance` is present for a property with `for`. */
export type Instance = Formula & { readonly instance?: string }

/** The first state in which evaluating the left side or the instances of a property raises a runtime error. */
interface Breached {
  readonly state: number
  readonly breach: string
}

/** Translates a property into formulas on a graph: one formula or, with `for`, one for each instance that is ever due. */
export function formulasOf(property: ClosedProperty, graph: Explicit): Instance[] | Breached {
  const kind = property.temporal as Formula['kind']
  const before = graph.reader(property)
  const after = property.goal ? graph.reader(property.goal) : before
  const { isQuantified, hasDeadline, obligations, evaluate, goal = property } = property
  if (!isQuantified && !hasDeadline) {
    const value = before(view => propertyValueOf(() => evaluate(view)))
    const formula = { kind, condition: (state: number) => value(state) === true, goal: predicate(after, goal.evaluate) }
    return (property.goal && firstBreach(graph, value)) ?? [formula]
  }
  const instances = new Map<string, Obligation>()
  const dueIn = before(view => {
    const deadlines = new Map<string, number>()
    const breach = propertyValueOf(() => {
      for (const one of obligations?.(view) ?? []) {
        deadlines.set(one.key, one.within(view))
        if (!instances.has(one.key)) instances.set(one.key, one)
      }
      return true
    })
    return typeof breach === 'string' ? breach : deadlines
  })
  const breached = firstBreach(graph, dueIn)
  if (breached) return breached
  return [...instances.values()].map(({ key, instance, met }) => {
    const within = (state: number) => (dueIn(state) as Map<string, number> | undefined)?.get(key)
    return {
      kind,
      ...(isQuantified && { instance: instance() }),
      condition: (state: number) => within(state) !== undefined,
      goal: predicate(after, met),
      ...(hasDeadline && { within: within as (state: number) => number }),
    }
  })
}

function firstBreach({ size }: Explicit, valueIn: (state: number) => unknown): Breached | undefined {
  for (let state = 0; state < size; state++) {
    const breach = valueIn(state)
    if (typeof breach === 'string') return { state, breach }
  }
  return undefined
}

/** Turns a condition into a predicate on states. It is false in the root, and where it raises a runtime error. */
export function predicate(reader: Reader, holds: (view: View) => boolean): (state: number) => boolean {
  const value = reader(view => propertyValueOf(() => holds(view)))
  return state => value(state) === true
}
