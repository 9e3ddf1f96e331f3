import { branchesOf } from '../../core/choice.ts'
import { type AnyMachine, Breach, type Input, type MachineState } from '../../core/machine.ts'
import { type Rules, takeStep } from '../../core/reduce.ts'
import { type Node, nodeStep, takers } from '../../core/stack.ts'
import { bodyOf } from '../../core/work.ts'
import type { SiteCounts } from '../results/coverage.ts'
import type { Locals } from '../state/locals.ts'
import type { Parts } from '../state/parts.ts'
import { DecisionTree } from './decision-tree.ts'
import type { Write } from './field.ts'
import type { Tracer } from './tracer.ts'

/** The result of an input in all states that agree on the values that its handler read. */
export interface Effect {
  /** The action is not enabled. */
  readonly idle: boolean
  readonly breach: string | undefined
  readonly writes: readonly Write[]
  /** With `oneOf`, the next result of the same input. If the first result is idle, all are. It also has the sites of all. */
  readonly next: Effect | undefined
  /** The indices of the coverage counters that the step passed. */
  readonly sites: readonly number[]
  /** The effect is stored in a decision tree. */
  readonly cached: boolean
  /** The number of uses that have not been added to the coverage counters yet. */
  times: number
}

const noWrites: readonly Write[] = []
const effectBytes = 200

/** Caches the operator's inputs to the only node, with a decision tree for each. A miss runs the machines' own reducers. */
export class Steps {
  /** In the order of the actions. */
  readonly inputs: readonly DecisionTree<Effect>[]
  /** The index of each in `ClosedModel.operators`. */
  readonly operators: number[] = []
  readonly #locals: Locals
  readonly #tracer: Tracer
  readonly #node: Node
  /** Three coverage counters per site (held, failed, made), and the index of each machine's first counter. */
  readonly #counters: Float64Array
  readonly #firsts: number[] = []
  /** The cached effects of each input. */
  readonly #cached: Effect[][] = []
  /** The id of each input in `Locals`. */
  readonly #ids: number[] = []
  readonly #taken: readonly Set<string>[]
  #sites: number[] = []

  constructor(parts: Parts, tracer: Tracer) {
    this.#tracer = tracer
    this.#locals = parts.locals[0] as Locals
    const { node } = this.#locals
    this.#node = { ...node, stack: { ...node.stack, machines: node.stack.machines.map(inPlace) } }
    this.#taken = node.stack.machines.map(() => new Set())
    let counters = 0
    for (const { sites } of node.stack.machines) {
      this.#firsts.push(counters)
      counters += 3 * sites.length
    }
    this.#counters = new Float64Array(counters)
    this.inputs = parts.model.operators.flatMap(({ at, input }, i) => {
      if (at.length === 0 || takers(node.stack, input).length === 0) return []
      const cached: Effect[] = []
      this.#ids.push(parts.operated[0]?.[i] as number)
      this.#cached.push(cached)
      this.operators.push(i)
      return new DecisionTree(tracer, caching => {
        const effect = this.#run(input, caching)
        if (caching) cached.push(effect)
        return effect
      })
    })
  }

  get bytes(): number {
    const effects = this.#cached.reduce((sum, one) => sum + one.length, 0)
    return this.inputs.reduce((sum, one) => sum + one.bytes, effects * effectBytes)
  }

  /** Returns the effect of an input in a state that is being expanded, and counts it for coverage. */
  take(input: number, vector: Int32Array): Effect {
    const effect = (this.inputs[input] as DecisionTree<Effect>).of(vector)
    if (effect.times === 0 && !effect.idle) this.#locals.remember([], [this.#ids[input] as number])
    if (effect.cached) effect.times++
    else this.#count(effect, 1)
    return effect
  }

  enables(vector: Int32Array): boolean {
    return this.inputs.some(one => !one.of(vector).idle)
  }

  forget(input: number): void {
    this.#flushCounts(this.#cached[input]?.splice(0) ?? [])
    this.inputs[input]?.forget()
  }

  /** Returns and resets the coverage counts. They are the same as if the reducers had run in every state. */
  takeCoverage(): Record<string, SiteCounts> {
    for (const cached of this.#cached) this.#flushCounts(cached)
    const counters = this.#counters.slice()
    this.#counters.fill(0)
    return Object.fromEntries(
      this.#node.stack.machines.map(({ name, sites }, machine) => {
        const of = (outcome: number) => sites.map((_, i) => counters[this.#counter(machine, i, outcome)] as number)
        return [name, { held: of(0), failed: of(1), made: of(2) }]
      }),
    )
  }

  readonly #options = {
    watch: (machine: number, site: number, held?: boolean): void => {
      this.#sites.push(this.#counter(machine, site, held === undefined ? 2 : held ? 0 : 1))
    },
  }

  #counter(machine: number, site: number, outcome: number): number {
    return (this.#firsts[machine] as number) + 3 * site + outcome
  }

  #flushCounts(effects: readonly Effect[]): void {
    for (const effect of effects) {
      this.#count(effect, effect.times)
      effect.times = 0
    }
  }

  #count({ sites }: Effect, times: number): void {
    for (const at of sites) this.#counters[at] = (this.#counters[at] as number) + times
  }

  #run(input: Input, cached: boolean): Effect {
    const sites: number[] = []
    this.#sites = sites
    const results = branchesOf(() => this.#result(input)).flatMap(one => one.result ?? [])
    const chained = results.reduceRight<Effect | undefined>(
      (next, { breach, writes }) => ({ idle: false, breach, writes, next, sites, cached, times: 0 }),
      undefined,
    )
    return chained ?? { idle: true, breach: undefined, writes: noWrites, next: undefined, sites, cached, times: 0 }
  }

  /** Runs the reducers once. Returns `undefined` if the step is idle. */
  #result(input: Input): Pick<Effect, 'breach' | 'writes'> | undefined {
    this.#tracer.undo()
    try {
      const step = nodeStep(this.#node, this.#tracer.state, input, this.#options)
      for (const part of step.parts) this.#recordTaken(part.machine, bodyOf(part.input).kind)
      // The state is written in place, so `nodeStep` cannot detect whether it changed.
      return step.idle && !this.#tracer.changed() ? undefined : { breach: undefined, writes: this.#tracer.writes() }
    } catch (error) {
      if (!(error instanceof Breach)) throw error
      return { breach: error.message, writes: noWrites }
    }
  }

  #recordTaken(machine: number, name: string): void {
    const names = this.#taken[machine] as Set<string>
    if (names.has(name)) return
    names.add(name)
    this.#locals.remember([`${machine} ${name}`], [])
  }
}

/** Returns a variant of a machine that updates its state in place, because copying the state would read every field. */
function inPlace({ quick: _, ...machine }: AnyMachine): AnyMachine {
  const rules: Rules<unknown, MachineState> = {
    ...(machine.rules as Rules<unknown, MachineState>),
    draft: (state, write) => {
      write(state)
      return state
    },
  }
  return {
    ...machine,
    step: (context, state, input, watch) => {
      const step = takeStep(rules, context, state, input, watch)
      // `takeStep` adjusts the fields that belong to phases in a copy.
      return step.state === state ? step : { ...step, state: Object.assign(state, step.state) }
    },
  }
}
