import type { ClosedProperty } from '../model/closed.ts'
import { type StateCheck, stateChecksOf, type Violation, violationOf } from '../model/state-checks.ts'
import { PropertyEvaluator } from '../state/property-evaluator.ts'
import type { Space } from '../world/space.ts'
import type { EnabledAction } from './enabled-actions.ts'

export type { Violation }

type Step = Pick<EnabledAction, 'outcome' | 'failed'>

/** Checks single steps and states against the safety properties of a model, and records witnesses of `sometimes`. */
export class SafetyChecker {
  readonly #checks: readonly (StateCheck & { readonly evaluator: PropertyEvaluator })[]
  readonly #witnessed = new Set<string>()

  /** With `tracksAntecedents`, those are tracked like `sometimes` properties. */
  constructor({ model, parts }: Space, tracksAntecedents = false) {
    this.#checks = stateChecksOf(model)
      .filter(one => tracksAntecedents || one.role !== 'antecedent')
      .map(one => ({ ...one, evaluator: new PropertyEvaluator(one.property, parts) }))
  }

  /** Puts the space in its initial state, and checks that state and the steps that lead to it. */
  begin(space: Space): Violation | undefined {
    const breach = space.begin()
    if (breach !== undefined) return { property: 'breach', text: breach }
    return space.parts.monitors.take()[0] ?? this.state(space.next)
  }

  /** Checks a step, but not its successor. */
  step(taken: Step): Violation | undefined {
    return this.violationsBy(taken)[0]
  }

  violationsBy({ outcome, failed }: Step): Violation[] {
    if (outcome?.unhandled) return [{ property: 'unhandled', text: 'no machine of the stack handles this input' }]
    if (outcome?.breach !== undefined) return [{ property: 'breach', text: outcome.breach }]
    return failed.map(property => ({ property, text: `the monitor's assertion ${property}` }))
  }

  state(state: Int32Array): Violation | undefined {
    return this.violationsIn(state)[0]
  }

  violationsIn(state: Int32Array): Violation[] {
    const found: Violation[] = []
    for (const check of this.#checks) {
      const { name } = check.property
      if (isGoal(check) && this.#witnessed.has(name)) continue
      const value = check.evaluator.value(state)
      if (isGoal(check) && value === true) this.#witnessed.add(name)
      const violation = violationOf(check, value)
      if (violation) found.push(violation)
    }
    return found
  }

  /** Whether a state is within the model's bounds. */
  within(state: Int32Array): boolean {
    return this.#checks.every(one => one.role !== 'bound' || one.evaluator.value(state) === true)
  }

  /** The `sometimes` properties that have not held in any state. */
  get unseen(): string[] {
    return this.neverHeld.map(one => one.name)
  }
  get neverHeld(): ClosedProperty[] {
    return this.#checks.filter(one => isGoal(one) && !this.#witnessed.has(one.property.name)).map(one => one.property)
  }
  /** Adds the witnesses that another checker has found. */
  adopt(other: SafetyChecker): void {
    for (const name of other.#witnessed) this.#witnessed.add(name)
  }
}

function isGoal({ role }: StateCheck): boolean {
  return role === 'sometimes' || role === 'antecedent'
}
