import { key } from '../../core/value.ts'
import type { ClosedProperty } from '../model/closed.ts'
import { type Mapped, mappedIn } from '../results/mapped.ts'
import { PropertyEvaluator } from '../state/property-evaluator.ts'
import type { Interner } from '../tables/pairs.ts'
import { Store } from '../tables/store.ts'
import type { Space } from '../world/space.ts'

/** The value id of a state in which properties are not evaluated: the root, or a state within a membership change. */
export const unobserved = -1
/** Stands for the target of an action that ends in a runtime error. */
export const nowhere = -1

/** One side of a refinement check: its states, expanded on demand, and the mapped values of each. */
export class Observed {
  readonly #space: Space
  readonly #property: ClosedProperty
  readonly #store: Store
  readonly #state: Int32Array
  readonly #evaluator: PropertyEvaluator
  readonly #bounds: readonly PropertyEvaluator[]
  /** Shared by both sides, so that equal values have one id. */
  readonly #values: Interner<Mapped>
  readonly #valueByProjection = new Map<number, number>()
  readonly #valueByState: number[] = []
  readonly #successors: (readonly number[] | undefined)[] = []
  readonly #passing = new Map<number, ReadonlyMap<number, readonly number[]>>()
  #edges = 0
  /** State 0, which with `initially` only leads to the initial states; none after a runtime error. */
  readonly initial: readonly number[]
  /** A runtime error before the initial states. */
  readonly breach: string | undefined

  constructor(space: Space, property: ClosedProperty, values: Interner<Mapped>) {
    const { parts, model } = space
    this.#space = space
    this.#property = property
    this.#values = values
    this.#store = new Store(parts.width)
    this.#state = new Int32Array(parts.width)
    this.#evaluator = new PropertyEvaluator(property, parts)
    this.#bounds = model.bounds.map(one => new PropertyEvaluator(one, parts))
    this.breach = space.begin()
    this.initial = this.breach === undefined ? [this.#add()] : []
  }

  get bytes(): number {
    return this.#store.bytes + this.#store.count * 64 + this.#edges * 8
  }

  /** The id of the mapped values, or `unobserved`. */
  value(index: number): number {
    return this.#valueByState[index] as number
  }

  /** The name of a bound that the state is outside of. */
  beyond(index: number): string | undefined {
    const state = this.#store.read(index, this.#state)
    return this.#bounds.find(one => one.value(state) !== true)?.property.name
  }

  /** The successor of each action, or `nowhere`. Returns `undefined` for a state outside a bound. */
  successors(index: number): readonly number[] | undefined {
    const known = this.#successors[index]
    if (known || this.beyond(index) !== undefined) return known
    const targets: number[] = []
    const passing = new Map<number, readonly number[]>()
    this.#space.expand(this.#store.read(index, this.#state), (_kind, node, _arg, outcome) => {
      if (outcome?.passed)
        passing.set(
          targets.length,
          outcome.passed.map(local => this.#valueOf(this.#state.with(node, local))),
        )
      targets.push(outcome?.breach !== undefined || outcome?.unhandled ? nowhere : this.#add())
    })
    if (passing.size > 0) this.#passing.set(index, passing)
    this.#edges += targets.length + 12 * passing.size
    this.#successors[index] = targets.slice()
    return targets
  }

  /** For an action of an expanded state that merges steps with a crash: the mapped values after each of those steps. */
  passedValues(index: number, action: number): readonly number[] | undefined {
    return this.#passing.get(index)?.get(action)
  }

  #add(): number {
    const { next, hash } = this.#space
    const index = this.#store.add(next, hash, -1)
    if (index === this.#valueByState.length) {
      this.#valueByState.push(this.#valueOf(next))
      this.#successors.push(undefined)
    }
    return index
  }

  #valueOf(state: Int32Array): number {
    if (this.#space.parts.isRoot(state)) return unobserved
    const breach = this.#bounds.map(one => one.value(state)).find(one => typeof one === 'string')
    if (breach !== undefined) return this.#values.id(breach, () => ({ breach }))
    const projection = this.#evaluator.sight(state)
    const known = this.#valueByProjection.get(projection)
    if (known !== undefined) return known
    const mapped = mappedIn(this.#property, this.#space.parts, state)
    const id = mapped
      ? this.#values.id('breach' in mapped ? mapped.breach : key(mapped.values), () => mapped)
      : unobserved
    this.#valueByProjection.set(projection, id)
    return id
  }
}
