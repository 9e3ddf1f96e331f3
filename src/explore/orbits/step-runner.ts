import { type AnyMachine, Breach, type MachineState, type Named, type NodeId } from '../../core/machine.ts'
import { key } from '../../core/value.ts'
import { type Rename, renamedRec, renamedState } from '../reduce/renaming.ts'
import { emptyOutcome, type LocalInput, type Locals, type Outcome } from '../state/locals.ts'
import type { Parts } from '../state/parts.ts'
import type { AbstractedField, AbstractSlot } from './abstract-set.ts'
import { forAllValues } from './case-split.ts'
import type { DataAbstraction } from './data-abstraction.ts'
import { cellsOf, type IdChoices, type IdOrderUse, OrderUndecided, permutationsOf, renamingBy } from './id-order.ts'
import { type ChargeWork, costs } from './work.ts'

/** The source of a step: a local state with its slots and buckets, as in `Template`. */
interface StepSource {
  readonly local: number
  readonly slots: readonly AbstractSlot[]
  readonly buckets: readonly (readonly number[])[]
  /** The bucket of the leader, or -1 while the leader is undecided. */
  readonly leader: number
}

/** The node that takes a step, with its abstracted fields. `masked` resets variables outside the cone of influence. */
export interface NodeContext {
  readonly node: number
  readonly fields: readonly AbstractedField[]
  readonly masked: Mask
}

/** The outcomes of a step under one order of ids, for all values of the placeholders, and the ids that it chose. */
interface Run {
  readonly outcomes: readonly Outcome[]
  readonly chosen: readonly NodeId[]
}

type Cell = readonly number[]
type InputUnder = (to: Rename) => LocalInput
type Mask = (machine: number, state: MachineState) => MachineState

/**
 * Runs the machines of a node on one input. To try another order of ids, it renames the nodes in the state and the
 * input, runs the step, and renames the result back.
 */
export class StepRunner {
  readonly #parts: Parts
  readonly #abstraction: DataAbstraction
  readonly #choices: IdChoices
  readonly #idOrderUse: IdOrderUse | undefined
  /** The ids that each cached step chose, by node and index of the outcome. A cache hit does not run the step again. */
  readonly #chosen: (readonly NodeId[])[][]
  readonly #splitOn: AbstractSlot[] = []
  readonly #charge: ChargeWork
  #stepCount = 0

  constructor(
    parts: Parts,
    abstraction: DataAbstraction,
    choices: IdChoices,
    idOrderUse: IdOrderUse | undefined,
    charge: ChargeWork,
  ) {
    this.#charge = charge
    this.#idOrderUse = idOrderUse
    this.#parts = parts
    this.#abstraction = abstraction
    this.#choices = choices
    this.#chosen = parts.locals.map(() => [])
  }

  /** Returns the slots whose values changed a result since the last call. */
  takeSplitOn(): readonly AbstractSlot[] {
    return this.#splitOn.splice(0)
  }

  /**
   * Returns all outcomes of an input, for all values of the placeholders and all orders of ids in which the leader
   * comes first. Throws `OrderUndecided` if the step chooses among several nodes and the leader is undecided.
   *
   * If the step chooses from a set without the leader, the chosen node is replaced by `openChoice`. Later steps are
   * then run once for each bucket that it could be in, until another choice overwrites it.
   */
  outcomes(
    context: NodeContext,
    from: StepSource,
    inputUnder: InputUnder,
    isNamed: (node: number) => boolean,
  ): readonly Outcome[] {
    if (this.#stepCount++ % 8 === 7) this.#charge(8 * costs.step)
    if (!this.#idOrderUse || !this.hasOpenChoice(context.node, from.local))
      return this.#outcomesByOrder(context, from, inputUnder, isNamed)
    const guesses = from.buckets.flatMap(([node = -1], b) => (b === from.leader ? [] : [node + 1]))
    return guesses.flatMap(guess => {
      const local = this.#withChosen(context.node, from.local, guess)
      const outcomes = this.#outcomesByOrder(context, { ...from, local }, inputUnder, isNamed)
      return outcomes.map(outcome =>
        this.#chosenIn(context.node, outcome.next) === guess ? this.#withOpenChoice(context, outcome) : outcome,
      )
    })
  }

  /** Tests whether the chosen node of a local state, which is the value of the field of `IdOrderUse`, is `openChoice`. */
  hasOpenChoice(node: number, local: number): boolean {
    return this.#chosenIn(node, local) === openChoice
  }

  /** Runs a step under as many orders of ids as can change its outcome. */
  #outcomesByOrder(
    context: NodeContext,
    from: StepSource,
    inputUnder: InputUnder,
    isNamed: (node: number) => boolean,
  ): readonly Outcome[] {
    const { buckets, leader } = from
    const idOrderUse = this.#idOrderUse
    if (!idOrderUse) return this.#run(context, from, inputUnder).outcomes
    const [self = [], ...others] = cellsOf(buckets, isNamed)
    const run = (cells: readonly Cell[]) => this.#run(context, from, inputUnder, renamingBy(cells, idOrderUse.op))
    if (leader < 0) {
      const unrenamed = this.#run(context, from, inputUnder)
      if (unrenamed.chosen.length === 0) return unrenamed.outcomes
      // If the node chooses itself even when it comes last, it was the only candidate, and the order is irrelevant.
      const selfLast = run([...others, self])
      if (selfLast.chosen.some(id => id - 1 !== self[0])) throw new OrderUndecided()
      return selfLast.outcomes
    }
    const first = (buckets[leader] as readonly number[])[0] as number
    const rest = [self, ...others].filter(cell => cell[0] !== first)
    const leaderFirst = run([[first], ...rest])
    if (leaderFirst.chosen.every(id => id - 1 === first)) return leaderFirst.outcomes
    const runs = everyChoice(rest, leaderFirst, cells => run([[first], ...cells]))
    return runs.flatMap(({ outcomes, chosen }) =>
      chosen.at(-1) === first + 1 ? outcomes : outcomes.map(outcome => this.#withOpenChoice(context, outcome)),
    )
  }

  #withOpenChoice({ node }: NodeContext, outcome: Outcome): Outcome {
    return { ...outcome, next: this.#withChosen(node, outcome.next, openChoice) }
  }

  /**
   * Runs a step under a renaming of the nodes, and renames its outcomes back. A state without placeholders uses the
   * step cache of `Locals`; any other is evaluated by case splitting.
   */
  #run(
    { node, fields, masked }: NodeContext,
    { local, slots }: StepSource,
    inputUnder: InputUnder,
    renaming: Rename = identity,
  ): Run {
    const own = this.#parts.locals[node] as Locals
    const from = own.states.at(local)
    const renamedNode = renaming(node + 1) - 1
    const locals = this.#parts.locals[renamedNode] as Locals
    const state = renaming === identity ? from.state : this.#renamed(own, from.state, renaming)
    const back = renaming === identity ? identity : inverse(renaming, this.#parts.n)
    if (slots.length === 0) {
      const start = renaming === identity ? local : locals.adopt({ ...from, state })
      const index = this.#index(renamedNode, locals, start, locals.input(inputUnder(renaming)))
      const outcome = locals.outcomes[index] as Outcome
      const chosen = this.#chosen[renamedNode]?.[index] ?? []
      if (renaming === identity) return { outcomes: [outcome], chosen }
      const after = locals.states.at(outcome.next)
      const next = own.adopt({ ...after, state: this.#renamed(own, after.state, back) })
      return {
        outcomes: [this.#renamedSignals(own, { ...outcome, next }, back)],
        chosen: chosen.map(back),
      }
    }
    const inputId = locals.input(inputUnder(renaming))
    const input = locals.inputs.at(inputId)
    // A command that every machine refuses or ignores is idle and not enabled, so a placeholder that decides this affects the result.
    const isCommand = this.#parts.operated[renamedNode]?.includes(inputId) === true
    const { machines } = own.node.stack
    this.#choices.take()
    const { results: outcomes, splitOn } = forAllValues(
      this.#abstraction,
      fields,
      state,
      locals.node.self,
      proxied => {
        try {
          const step = locals.step({ state: proxied, left: [] }, input)
          const next = machines.map((_, m) => masked(m, step.state[m] as MachineState))
          const emitted = step.parts.flatMap(part =>
            part.effects.flatMap(effect => (effect.kind === 'emit' ? [effect.signal] : [])),
          )
          const signals = step.effects.flatMap(({ effect }) => (effect.kind === 'emit' ? [effect.signal] : []))
          // Computing the keys forces a case split on any abstract set that has escaped into a signal.
          emitted.forEach(key)
          return restore => {
            const restored = restore(next)
            const adopted = own.adopt({
              up: true,
              leaves: from.leaves || locals.goesAfter(signals),
              state: renaming === identity ? restored : this.#renamed(own, restored, back),
              left: [],
            })
            return this.#renamedSignals(
              own,
              { ...emptyOutcome, next: adopted, signals, emitted, idle: isCommand && step.idle },
              back,
            )
          }
        } catch (error) {
          if (!(error instanceof Breach)) throw error
          const breach = error.message
          return () => ({ ...emptyOutcome, next: local, breach })
        }
      },
      outcomeKey,
    )
    this.#splitOn.push(...splitOn)
    for (const outcome of outcomes) locals.noteOutcome(inputId, outcome)
    return { outcomes, chosen: this.#choices.take().map(back) }
  }

  #index(node: number, locals: Locals, local: number, input: number): number {
    const before = locals.outcomes.length
    this.#choices.take()
    const index = locals.index(local, input)
    const chosen = this.#choices.take()
    if (index >= before && chosen.length > 0) (this.#chosen[node] as (readonly NodeId[])[])[index] = chosen
    return index
  }

  #chosenIn(node: number, local: number): NodeId | undefined {
    const { machines, at } = this.#chooser(node)
    const state = (this.#parts.locals[node] as Locals).states.at(local).state[at]
    return machines[at] && (state as unknown as Record<string, NodeId>)[this.#idOrderUse?.field ?? '']
  }

  /** Returns the local state with another value for the chosen node. */
  #withChosen(node: number, local: number, chosen: NodeId): number {
    const locals = this.#parts.locals[node] as Locals
    const current = locals.states.at(local)
    const { at } = this.#chooser(node)
    const changed = { ...(current.state[at] as MachineState), [this.#idOrderUse?.field ?? '']: chosen }
    return locals.adopt({ ...current, state: current.state.with(at, Object.freeze(changed)) })
  }

  #chooser(node: number): { readonly machines: readonly AnyMachine[]; readonly at: number } {
    const { machines } = (this.#parts.locals[node] as Locals).node.stack
    return { machines, at: machines.findIndex(machine => machine.name === this.#idOrderUse?.machine) }
  }

  #renamed({ node }: Locals, state: readonly MachineState[], to: Rename): readonly MachineState[] {
    return node.stack.machines.map((machine, m) => renamedState(machine, state[m] as MachineState, to))
  }

  #renamedSignals({ node }: Locals, outcome: Outcome, to: Rename): Outcome {
    if (to === identity || outcome.emitted.length === 0) return outcome
    const shapes = node.stack.machines.flatMap(machine => machine.emits)
    const renamed = (signal: Named) =>
      renamedRec(shapes.find(shape => shape.name === signal.kind)?.fields ?? [], signal, to)
    return { ...outcome, signals: outcome.signals.map(renamed), emitted: outcome.emitted.map(renamed) }
  }
}

function outcomeKey({ next, breach, signals, emitted, idle }: Outcome): string {
  return `${next} ${idle} ${breach} ${signals.map(key).join()} ${emitted.map(key).join()}`
}

/**
 * Returns runs in which each cell with a candidate is chosen once: the chosen cell is moved to the end until a choice
 * repeats. If a run does not choose exactly once, all permutations of the cells are run instead.
 */
function everyChoice(cells: readonly Cell[], first: Run, run: (cells: readonly Cell[]) => Run): readonly Run[] {
  const runs: Run[] = []
  const seen: Cell[] = []
  for (let current = first; current.chosen.length === 1;) {
    const cell = cells.find(candidate => candidate.includes((current.chosen[0] as NodeId) - 1))
    runs.push(current)
    if (!cell || seen.includes(cell)) return runs
    seen.push(cell)
    current = run([...cells.filter(other => !seen.includes(other)), ...seen])
  }
  return permutationsOf(cells).map(run)
}

const identity: Rename = node => node
/** Stands for a chosen node that is not the leader and is otherwise unknown. No node has this id. */
const openChoice: NodeId = 0

function inverse(to: Rename, n: number): Rename {
  const back = new Map<NodeId, NodeId>()
  for (let id = 1; id <= n; id++) back.set(to(id), id)
  return id => back.get(id) ?? id
}
