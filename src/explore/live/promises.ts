import type { ClosedProperty, Obligation } from '../model/closed.ts'
import { Judge, rulingOf, viewOf } from '../state/judge.ts'
import type { Parts } from '../state/parts.ts'
import type { Explicit } from './explicit.ts'
import type { Promised } from './violation.ts'

/** The first state in which evaluating the instances of a property raises a runtime error. */
export interface Breached {
  readonly state: number
  readonly breach: string
}

/** Translates a property into formulas on a graph: one formula or, with `for`, one for each instance that is ever due. */
export function promisesOf(
  property: ClosedProperty,
  graph: Explicit,
  parts: Parts,
): (Promised & { readonly instance?: string })[] | Breached {
  const kind = property.temporal as Promised['kind']
  const before = new Sights(property, graph, parts)
  const after = property.goal ? new Sights(property.goal, graph, parts) : before
  const { each } = property
  if (!each)
    return [
      { kind, condition: before.asked(property.evaluate), goal: after.asked((property.goal ?? property).evaluate) },
    ]
  const found = new Map<string, Obligation & { readonly due: Set<number> }>()
  for (const [sight, state] of before.firsts) {
    const breach = rulingOf(() => {
      for (const one of each(viewOf(parts, graph.state(state)))) {
        const known = found.get(one.key) ?? { ...one, due: new Set<number>() }
        known.due.add(sight)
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
    goal: after.asked(met),
  }))
}

/** The projection id of the root, where no predicate holds and no goal is due. */
const root = -1

/** Groups the states of a graph by their projection onto the parts that a property reads, to evaluate it once per group. */
class Sights {
  /** By projection, the first state that has it. */
  readonly firsts = new Map<number, number>()
  readonly #ids: Int32Array
  readonly #graph: Explicit
  readonly #parts: Parts

  constructor(property: ClosedProperty, graph: Explicit, parts: Parts) {
    const judge = new Judge(property, parts)
    this.#graph = graph
    this.#parts = parts
    this.#ids = Int32Array.from({ length: graph.size }, (_, index) => {
      const state = graph.state(index)
      return parts.isRoot(state) ? root : judge.sight(state)
    })
    for (const [state, sight] of this.#ids.entries())
      if (sight !== root && !this.firsts.has(sight)) this.firsts.set(sight, state)
  }

  of(state: number): number {
    return this.#ids[state] as number
  }

  /** Turns a condition into a cached predicate on states. A runtime error counts as false. */
  asked(holds: Obligation['met']): (state: number) => boolean {
    const known: boolean[] = []
    return state => {
      const sight = this.of(state)
      if (sight === root) return false
      known[sight] ??= rulingOf(() => holds(viewOf(this.#parts, this.#graph.state(state)))) === true
      return known[sight]
    }
  }
}
