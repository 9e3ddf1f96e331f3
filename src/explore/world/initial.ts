import type { Input } from '../../core/machine.ts'
import type { Initial } from '../model/closed.ts'
import { initialBudgets } from '../state/budgets.ts'
import { emptyOutcome, type Locals, type Outcome } from '../state/locals.ts'
import type { Parts } from '../state/parts.ts'
import { PropertyEvaluator } from '../state/property-evaluator.ts'
import type { Successor } from './successor.ts'

/** The state in which all nodes are down, and no budget is spent. */
export function beforeStart({ model, locals, world, width, surroundingsAt }: Parts): Int32Array {
  const state = new Int32Array(width)
  for (const [i, local] of locals.entries()) state[i] = local.down()
  state[surroundingsAt] = world.id({
    blocks: locals.map(() => 0),
    cuts: [],
    left: initialBudgets(model.world),
    paused: [],
    done: model.initial ? -1 : 0,
    open: [],
  })
  return state
}

/** Decodes the number of a combination into the signals that it gives to nodes. The last choice varies fastest. */
export function chosenBy({ choices }: Initial, combination: number): { node: number; input: Input }[] {
  let rest = combination
  return choices
    .toReversed()
    .map(({ node, inputs }) => {
      const input = inputs[rest % inputs.length] as Input
      rest = Math.floor(rest / inputs.length)
      return { node, input }
    })
    .reverse()
}

/** Makes the initial states of a model with `initially`, as successors of its root. */
export class InitialStates {
  readonly #parts: Parts
  readonly #successor: Successor
  readonly #initial: Initial
  readonly #conditions: readonly PropertyEvaluator[]

  constructor(parts: Parts, successor: Successor, initial: Initial) {
    this.#parts = parts
    this.#successor = successor
    this.#initial = initial
    this.#conditions = initial.conditions.map(one => new PropertyEvaluator(one, parts))
  }

  /** Calls `visit` for each combination that satisfies the conditions, with its state in the successor, or with its error. */
  expand(visit: (combination: number, failure: Outcome | undefined) => void): void {
    const count = this.#initial.choices.reduce((all, one) => all * one.inputs.length, 1)
    for (let combination = 0; combination < count; combination++) {
      const failure = this.#make(combination)
      const values = failure ? [] : this.#conditions.map(one => one.value(this.#successor.next))
      const unmet = values.find(one => one !== true)
      if (unmet !== false) visit(combination, unmet === undefined ? failure : { ...emptyOutcome, breach: unmet })
      else {
        this.#parts.monitors.take()
        if (combination % 256 === 0) this.#parts.pulse()
      }
    }
  }

  #make(combination: number): Outcome | undefined {
    const { locals, start, world } = this.#parts
    const successor = this.#successor
    successor.reset()
    successor.surroundings = world.id({ ...world.at(successor.surroundings), done: 0 })
    const started = locals.map((local, node) => local.take(successor.next[node] as number, start[node] as number))
    const broken = started.find(one => one.breach !== undefined)
    if (broken) return broken
    // All are up before any message is posted: what is sent to a node that is down is lost.
    for (const [node, outcome] of started.entries()) successor.set(node, outcome.next)
    for (const [node, outcome] of started.entries()) successor.apply(node, outcome)
    for (const { node, input } of chosenBy(this.#initial, combination)) {
      const local = locals[node] as Locals
      const outcome = local.take(successor.next[node] as number, local.input({ input }))
      if (outcome.breach !== undefined || outcome.unhandled) return outcome
      successor.apply(node, outcome)
    }
    return undefined
  }
}
