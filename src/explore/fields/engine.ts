/*
 * The engine for models of one node (`suitsFields`), whose local steps never repeat as a whole. A state is a vector of
 * value ids, with a slot for each field or for each item of a list or map (`field`). Each handler and each
 * property is cached as a decision tree over the queries that it makes on the state (`decision-tree`). On a miss, the
 * machine's own reducer runs on a state that records its reads and writes (`steps`, `tracer`, `traced`).
 */

import type { NodeState } from '../../core/stack.ts'
import type { Built, Explicit, Reader } from '../live/explicit.ts'
import type { View } from '../model/closed.ts'
import type { CheckedProperty } from '../packed/property-tables.ts'
import { round, type SearchListener } from '../packed/rounds.ts'
import type { SiteCounts } from '../results/coverage.ts'
import type { LocalStates } from '../results/growth.ts'
import { emptyOutcome, type Locals } from '../state/locals.ts'
import { type PropertyValue, propertyValueOf, viewOf } from '../state/property-evaluator.ts'
import { PackedVectors } from '../tables/packed-vectors.ts'
import type { Space } from '../world/space.ts'
import { DecisionTree } from './decision-tree.ts'
import type { Write } from './field.ts'
import { graphOf } from './graph.ts'
import { type Effect, Steps } from './steps.ts'
import { Tracer } from './tracer.ts'

/** The decision trees may have this many nodes in total, plus one for every four states. */
const defaultNodeLimit = 1 << 18

export class FieldEngine {
  /** The number of transitions so far, plus one for the initial state. */
  generated = 1
  readonly #space: Space
  readonly #locals: Locals
  readonly #properties: readonly CheckedProperty[]
  readonly #listener: SearchListener
  readonly #tracer: Tracer
  readonly #steps: Steps
  readonly #view: View
  readonly #rulings: readonly DecisionTree<PropertyValue>[]
  readonly #closed: boolean[]
  readonly #store: PackedVectors
  readonly #nodeLimit: number
  /** State 0 as a tuple of `Parts`. With `initially` it is the root. */
  readonly #first: Int32Array
  /** Any state of the model as a tuple. All others differ from it only in the local state. */
  readonly #template: Int32Array
  /** The value ids, followed by 1 for the root, which distinguishes it from an initial state with the same values. */
  readonly #vector: Int32Array
  /** The successors of the root. */
  #initial: number[] = []

  /** Must be called after `Space.begin`. */
  constructor(
    space: Space,
    properties: readonly CheckedProperty[],
    listener: SearchListener,
    nodeLimit = defaultNodeLimit,
  ) {
    this.#space = space
    this.#properties = properties
    this.#listener = listener
    this.#nodeLimit = nodeLimit
    this.#locals = space.parts.locals[0] as Locals
    this.#first = space.next.slice()
    this.#template = space.next.slice()
    const tracer = new Tracer(this.#locals.node, this.#locals.states.at(this.#first[0] as number).state)
    this.#tracer = tracer
    this.#steps = new Steps(space.parts, tracer)
    // A property that tests for deadlock is evaluated only in states without an enabled action.
    this.#view = Object.assign(
      viewOf(space.parts, this.#template, () => tracer.state),
      { stuck: () => true },
    )
    this.#rulings = properties.map(
      ({ judge }) => new DecisionTree(tracer, () => propertyValueOf(() => judge.property.evaluate(this.#view))),
    )
    this.#closed = properties.map(() => false)
    this.#store = new PackedVectors(tracer.columns.length + 1)
    this.#vector = new Int32Array(tracer.columns.length + 1)
  }

  get count(): number {
    return this.#store.count
  }
  get bytes(): number {
    const values = this.#tracer.columns.reduce((sum, one) => sum + one.bytes, 0)
    const rulings = this.#rulings.reduce((sum, one) => sum + one.bytes, 0)
    return this.#store.bytes + values + rulings + this.#steps.bytes
  }
  get reducerRuns(): number {
    return this.#steps.inputs.reduce((sum, one) => sum + one.runs, 0)
  }
  takeCoverage(): Record<string, SiteCounts> {
    return this.#steps.takeCoverage()
  }
  /** The node's states in order of discovery, numbered as in `Locals`: state 0 is the one before the node starts. */
  get states(): LocalStates {
    return { size: this.count + 1, at: id => (id === 0 ? this.#locals.states.at(0) : { state: this.#state(id - 1) }) }
  }

  /** As `Parts.sizes`. */
  sizes(): { what: string; size: number }[] {
    const what = `states of node ${this.#locals.node.self}`
    return [{ what, size: this.states.size }, ...this.#space.parts.sizes().filter(one => one.what !== what)]
  }

  graph(): Generator<Built, Explicit> {
    return graphOf(this, this.#space.parts)
  }

  readonly reader: Reader = compute => {
    const tree = new DecisionTree(this.#tracer, () => compute(this.#view))
    return index => {
      if (index === 0 && this.#space.hasRoot) return undefined
      if (tree.size > this.#nodeLimit) tree.forget()
      return tree.of(this.#store.read(index, this.#vector))
    }
  }

  begin(): void {
    this.#add(this.#first, -1)
  }

  expand(from: number, to: number): number {
    this.#evict()
    const end = Math.min(to, from + round.least)
    for (let parent = from; parent < end; parent++) {
      if (parent % 64 === 63) this.#space.parts.pulse()
      if (parent === 0 && this.#space.hasRoot) this.#expandRoot()
      else if (!this.#store.ended(parent)) this.#expand(parent)
    }
    return end
  }

  judge(from: number, to: number): void {
    for (let index = from; index < to; index++) {
      const vector = this.#store.read(index, this.#vector)
      for (let q = 0; q < this.#properties.length; q++)
        if (!this.#closed[q] && this.#evaluate(q, vector) !== (this.#properties[q] as CheckedProperty).wanted)
          this.#listener.judged(q, index)
    }
  }

  ruling(q: number, index: number): PropertyValue {
    return this.#evaluate(q, this.#store.read(index, this.#vector))
  }

  close(q: number): void {
    this.#closed[q] = true
  }

  end(index: number): boolean {
    if (this.#store.ended(index)) return false
    this.#store.end(index)
    return true
  }

  ended(index: number): boolean {
    return this.#store.ended(index)
  }

  /** Visits the transitions of an expanded state, each with the index of its operator input (-1 from the root) and its target. */
  successors(index: number, visit: (operator: number, target: number) => void): void {
    if (index === 0 && this.#space.hasRoot) for (const target of this.#initial) visit(-1, target)
    else if (!this.ended(index)) {
      if (index % round.least === 0) this.#evict()
      const vector = this.#store.read(index, this.#vector)
      const { inputs, operators } = this.#steps
      for (let i = 0; i < inputs.length; i++)
        for (let one: Effect | undefined = (inputs[i] as DecisionTree<Effect>).of(vector); one; one = one.next)
          if (!one.idle) visit(operators[i] as number, this.#apply(index, vector, one.writes))
    }
  }

  parent(index: number): number {
    return this.#store.parent(index)
  }

  /** Returns a state as a tuple of `Parts`, and interns its local state there. */
  tuple(index: number): Int32Array {
    if (index === 0) return this.#first.slice()
    return this.#template.with(0, this.#locals.adopt({ up: true, leaves: false, state: this.#state(index), left: [] }))
  }

  #evaluate(q: number, vector: Int32Array): PropertyValue {
    const enabled = this.#properties[q]?.judge.property.reads.stuck && this.#steps.enables(vector)
    return enabled || (this.#rulings[q] as DecisionTree<PropertyValue>).of(vector)
  }

  #state(index: number): NodeState {
    return this.#tracer.stateOf(this.#store.read(index, new Int32Array(this.#vector.length)))
  }

  #add(state: Int32Array, parent: number): number {
    const vector = this.#tracer.vectorOf(this.#locals.states.at(state[0] as number).state)
    for (let slot = 0; slot < vector.length; slot++) this.#store.set(slot, vector[slot] as number)
    this.#store.set(vector.length, this.#space.parts.isRoot(state) ? 1 : 0)
    return this.#store.add(parent)
  }

  #expandRoot(): void {
    this.#initial = []
    this.#space.expand(this.#first, (_kind, _node, _arg, failure) => {
      this.generated++
      if (failure) return this.#listener.stopped(0, failure)
      this.#template.set(this.#space.next)
      this.#initial.push(this.#add(this.#template, 0))
    })
  }

  #expand(parent: number): void {
    const vector = this.#store.read(parent, this.#vector)
    const actions = this.#steps.inputs.length
    for (let i = 0; i < actions; i++)
      for (let effect: Effect | undefined = this.#steps.take(i, vector); effect; effect = effect.next) {
        if (effect.idle) continue
        this.generated++
        const { breach, writes } = effect
        if (breach !== undefined) this.#listener.stopped(parent, { ...emptyOutcome, breach })
        else this.#apply(parent, vector, writes)
      }
  }

  /** Applies writes to a stored state, stores the result if it is new, and returns its index. */
  #apply(parent: number, vector: Int32Array, writes: readonly Write[]): number {
    if (writes.length === 0) return parent
    const store = this.#store
    store.load(parent)
    for (let k = 0; k < writes.length; k++) {
      const { slot, value, change } = writes[k] as Write
      store.set(slot, change === undefined ? value : change.of(vector[slot] as number))
    }
    return store.add(parent)
  }

  get #treeNodes(): number {
    return [...this.#steps.inputs, ...this.#rulings].reduce((sum, one) => sum + one.size, 0)
  }

  /** If the trees exceed their limit, clears each tree that is larger than half the average. */
  #evict(): void {
    const [all, { inputs }] = [this.#treeNodes, this.#steps]
    if (all <= this.#nodeLimit + this.count / 4) return
    const share = all / (inputs.length + this.#rulings.length) / 2
    for (const [i, one] of inputs.entries()) if (one.size > share) this.#steps.forget(i)
    for (const one of this.#rulings) if (one.size > share) one.forget()
  }
}
