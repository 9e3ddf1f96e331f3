import type { ClosedProperty } from '../model/closed.ts'
import { PropertyEvaluator } from '../state/property-evaluator.ts'
import type { Space } from '../world/space.ts'
import type { EnabledAction } from './enabled-actions.ts'

/** The property that a step or state violates, and a description. */
export interface Violation {
  readonly property: string
  readonly text: string
}

/** Checks single steps and states against the safety properties of a model, and records witnesses of `sometimes`. */
export class SafetyChecker {
  readonly #always: readonly PropertyEvaluator[]
  readonly #bounds: readonly PropertyEvaluator[]
  readonly #sometimes: readonly PropertyEvaluator[]
  readonly #witnessed = new Set<string>()

  /** `antecedents` are tracked like `sometimes` properties. */
  constructor(space: Space, antecedents: readonly ClosedProperty[] = []) {
    const { properties, bounds } = space.model
    const evaluators = (temporal: string) =>
      properties.filter(one => one.temporal === temporal).map(one => new PropertyEvaluator(one, space.parts))
    this.#always = evaluators('always')
    this.#sometimes = [...evaluators('sometimes'), ...antecedents.map(one => new PropertyEvaluator(one, space.parts))]
    this.#bounds = bounds.map(one => new PropertyEvaluator(one, space.parts))
  }

  /** Puts the space in its initial state, and checks that state and the steps that lead to it. */
  begin(space: Space): Violation | undefined {
    const breach = space.begin()
    if (breach !== undefined) return { property: 'breach', text: breach }
    return space.parts.monitors.take()[0] ?? this.state(space.next)
  }

  /** Checks a step, but not its successor. */
  step({ outcome, failed }: Pick<EnabledAction, 'outcome' | 'failed'>): Violation | undefined {
    if (outcome?.unhandled) return { property: 'unhandled', text: 'no machine of the stack handles this input' }
    if (outcome?.breach !== undefined) return { property: 'breach', text: outcome.breach }
    const [first] = failed
    return first === undefined ? undefined : { property: first, text: `the monitor's assertion ${first}` }
  }

  state(state: Int32Array): Violation | undefined {
    for (const evaluator of this.#sometimes) {
      const { name } = evaluator.property
      const value = !this.#witnessed.has(name) && evaluator.value(state)
      if (typeof value === 'string') return { property: name, text: value }
      if (value) this.#witnessed.add(name)
    }
    for (const evaluator of this.#always) {
      const value = evaluator.value(state)
      const { name, text } = evaluator.property
      if (value !== true) return { property: name, text: value === false ? text : value }
    }
    return undefined
  }

  /** Whether a state is within the model's bounds. */
  within(state: Int32Array): boolean {
    return this.#bounds.every(one => one.value(state) === true)
  }

  /** The `sometimes` properties that have not held in any state. */
  get unseen(): string[] {
    return this.neverHeld.map(one => one.name)
  }
  get neverHeld(): ClosedProperty[] {
    return this.#sometimes.map(one => one.property).filter(({ name }) => !this.#witnessed.has(name))
  }
  /** Adds the witnesses that another checker has found. */
  adopt(other: SafetyChecker): void {
    for (const name of other.#witnessed) this.#witnessed.add(name)
  }
}
