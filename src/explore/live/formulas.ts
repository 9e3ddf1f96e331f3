import type { ClosedProperty, Obligation } from '../model/closed.ts'
import type { Parts } from '../state/parts.ts'
import { PropertyEvaluator, propertyValueOf, viewOf } from '../state/property-evaluator.ts'
import type { Explicit } from './explicit.ts'
import type { Formula } from './violation.ts'

/** The first state in which evaluating the instances of a property raises a runtime error. */
interface Breached {
  readonly state: number
  readonly breach: string
}

/** Translates a property into formulas on a graph: one formula or, with `for`, one for each instance that is ever due. */
export function formulasOf(
  property: ClosedProperty,
  graph: Explicit,
  parts: Parts,
): (Formula & { readonly instance?: string })[] | Breached {
  const kind = property.temporal as Formula['kind']
  const before = new Projections(property, graph, parts)
  const after = property.goal ? new Projections(property.goal, graph, parts) : before
  const { each } = property
  if (!each)
    return [
      {
        kind,
        condition: before.predicate(property.evaluate),
        goal: after.predicate((property.goal ?? property).evaluate),
      },
    ]
  const found = new Map<string, Obligation & { readonly due: Set<number> }>()
  for (const [projection, state] of before.firsts) {
    const breach = propertyValueOf(() => {
      for (const one of each(viewOf(parts, graph.state(state)))) {
        const known = found.get(one.key) ?? { ...one, due: new Set<number>() }
        known.due.add(projection)
        found.set(one.key, known)
      }
      return true
    })
    if (typeof breach === 'string') return { state, breach }
  }
  return [...found.values()].map(({ instance, met, due }) => ({
    kind,
    instance,
    condition: (state: number) => due.has(before.of(state)),
    goal: after.predicate(met),
  }))
}

/** The projection id of the root, where no predicate holds and no goal is due. */
const root = -1

/** Groups the states of a graph by their projection onto the parts that a property reads, to evaluate it once per group. */
class Projections {
  /** By projection, the first state that has it. */
  readonly firsts = new Map<number, number>()
  readonly #ids: Int32Array
  readonly #graph: Explicit
  readonly #parts: Parts

  constructor(property: ClosedProperty, graph: Explicit, parts: Parts) {
    const judge = new PropertyEvaluator(property, parts)
    this.#graph = graph
    this.#parts = parts
    this.#ids = new Int32Array(graph.size)
    const buffer = new Int32Array(parts.width)
    for (let index = 0; index < graph.size; index++) {
      const state = graph.state(index, buffer)
      const projection = parts.isRoot(state) ? root : judge.sight(state)
      this.#ids[index] = projection
      if (projection !== root && !this.firsts.has(projection)) this.firsts.set(projection, index)
    }
  }

  of(state: number): number {
    return this.#ids[state] as number
  }

  /** Turns a condition into a cached predicate on states. A runtime error counts as false. */
  predicate(holds: Obligation['met']): (state: number) => boolean {
    const known: boolean[] = []
    return state => {
      const projection = this.of(state)
      if (projection === root) return false
      known[projection] ??= propertyValueOf(() => holds(viewOf(this.#parts, this.#graph.state(state)))) === true
      return known[projection]
    }
  }
}
