/*
 * The engine for models of one node (`suitsFields`), whose local steps never repeat as a whole. A state is a vector of
 * value ids, with a slot for each field or for each item of a list or map (`field`). Each handler and each
 * property is cached as a decision tree over the queries that it makes on the state (`decision-tree`). On a miss, the
 * machine's own reducer runs on a state that records its reads and writes (`steps`, `tracer`, `traced`).
 *
 * Once a search is large enough, it runs in kernels, on the heap, the table and the workers of `../packed` (`compiled-rounds`,
 * `heap-vectors`). The trees are compiled branch by branch (`tree-compiler`, `forest`), and masks skip disabled actions (`guards`).
 * This file interprets only the states for which a kernel lacks a branch. Before that point, in a check of liveness, and if
 * the heap is full, the states are kept in `PackedVectors`, and all are interpreted.
 */

import type { NodeState } from '../../core/stack.ts'
import { isLive } from '../../lang/temporal.ts'
import type { Built, Explicit, Reader } from '../live/explicit.ts'
import type { View } from '../model/closed.ts'
import { type PropertyValue, propertyValueOf } from '../model/property-value.ts'
import { backingFor } from '../packed/backing.ts'
import type { EngineOptions } from '../packed/engine.ts'
import { HeapFull, OutOfMemory } from '../packed/heap.ts'
import type { Backend } from '../packed/kernels.ts'
import type { CheckedProperty } from '../packed/property-tables.ts'
import { round, type SearchListener } from '../packed/rounds.ts'
import { singleThreadTeam } from '../packed/team.ts'
import type { SiteCounts } from '../results/coverage.ts'
import type { LocalStates } from '../results/growth.ts'
import { emptyOutcome, type Locals } from '../state/locals.ts'
import { viewOf } from '../state/property-evaluator.ts'
import { PackedVectors } from '../tables/packed-vectors.ts'
import type { Space } from '../world/space.ts'
import { type CachedProperty, CompiledRounds } from './compiled-rounds.ts'
import { DecisionTree } from './decision-tree.ts'
import type { Write } from './field.ts'
import { graphOf } from './graph.ts'
import type { HeapVectors } from './heap-vectors.ts'
import { type Effect, Steps } from './steps.ts'
import { Tracer } from './tracer.ts'

/** The decision trees may have this many nodes in total, plus one for every four states. */
const defaultNodeLimit = 1 << 18
/** Interpreting trees is much faster than `Space`, so kernels pay only after this multiple of `warm` states. */
const warmFactor = 80
/** Each run of a reducer adds a branch, and compiling that pays only if about this many states use it. */
const statesPerRun = 12

export interface FieldOptions extends EngineOptions {
  readonly expand: Backend
  /** Replaces `defaultNodeLimit`. */
  readonly branches?: number
}

export class FieldEngine {
  /** The number of transitions so far, plus one for the initial state. */
  generated = 1
  readonly #space: Space
  readonly #locals: Locals
  readonly #properties: readonly CachedProperty[]
  readonly #listener: SearchListener
  readonly #tracer: Tracer
  readonly #steps: Steps
  readonly #view: View
  readonly #options: FieldOptions
  #store: PackedVectors | HeapVectors
  #compiled: CompiledRounds | undefined
  #mayCompile: boolean
  /** The runtime errors of the current round. */
  #breaches: { readonly parent: number; readonly breach: string }[] = []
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
  constructor(space: Space, properties: readonly CheckedProperty[], listener: SearchListener, options: FieldOptions) {
    this.#space = space
    this.#options = options
    // The graph for liveness needs the index of each successor, which the kernels' table cannot tell.
    this.#mayCompile = !space.model.properties.some(isLive)
    this.#listener = listener
    this.#nodeLimit = options.branches ?? defaultNodeLimit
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
    this.#properties = properties.map(({ evaluator: { property }, wanted }) => ({
      tree: new DecisionTree(tracer, () => propertyValueOf(() => property.evaluate(this.#view))),
      wanted,
      readsStuck: property.reads.stuck === true,
      closed: false,
    }))
    this.#store = new PackedVectors(tracer.columns.length + 1)
    this.#vector = new Int32Array(tracer.columns.length + 1)
  }

  get count(): number {
    return this.#store.count
  }
  get bytes(): number {
    const values = this.#tracer.columns.reduce((sum, one) => sum + one.bytes, 0)
    const trees = this.#properties.reduce((sum, one) => sum + one.tree.bytes, 0)
    return this.#store.bytes + values + trees + this.#steps.bytes
  }
  get reducerRuns(): number {
    return this.#steps.inputs.reduce((sum, one) => sum + one.runs, 0)
  }
  takeCoverage(): Record<string, SiteCounts> {
    this.#compiled?.forget()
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
    if (from === 0 && this.#space.hasRoot) {
      this.#expandRoot()
      return 1
    }
    this.#evict()
    // The size of a round decides where a limit ends the search, so it must not depend on the workers.
    const end = Math.min(to, from + Math.min(round.most, Math.max(round.least, from >>> 4)))
    try {
      this.#withinMemory(() => {
        this.#breaches = []
        this.#warmUp(to - from)
        if (this.#compiled) this.generated += this.#compiled.expand(from, end)
        else for (let parent = from; parent < end; parent++) this.generated += this.#expand(parent)
      })
    } finally {
      this.generated += this.#breaches.length
      for (const { parent, breach } of this.#breaches.sort((a, b) => a.parent - b.parent))
        this.#listener.stopped(parent, { ...emptyOutcome, breach })
    }
    return end
  }

  check(from: number, to: number): void {
    this.#withinMemory(() => {
      if (this.#compiled) this.#compiled.check(from, to)
      else for (let index = from; index < to; index++) this.#check(index)
    })
  }

  value(q: number, index: number): PropertyValue {
    return this.#evaluate(q, this.#store.read(index, this.#vector))
  }

  close(q: number): void {
    const property = this.#properties[q] as CachedProperty
    property.closed = true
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
          if (!one.idle) visit(operators[i] as number, this.#apply(index, vector, one.writes) as number)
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

  /** Moves the search into the kernels. They do not pay while it is small, its levels are narrow, or its steps rarely repeat. */
  #warmUp(width: number): void {
    const { warm, expand, team } = this.#options
    if (!this.#mayCompile || this.count < warm * warmFactor || width < warm) return
    if (warm > 0 && this.count < statesPerRun * this.reducerRuns) return
    this.#mayCompile = false
    const interpreter = {
      tracer: this.#tracer,
      actions: this.#steps.inputs,
      properties: this.#properties,
      expand: (index: number) => this.#expand(index),
      check: (index: number) => this.#check(index),
    }
    const workers = team ?? singleThreadTeam(backingFor(expand))
    this.#compiled = new CompiledRounds(interpreter, this.#store as PackedVectors, workers, expand, this.#options.full)
    this.#store = this.#compiled.states
  }

  /** Runs a round, and repeats it outside the heap if that is full. Coverage then counts some steps of this round twice. */
  #withinMemory(run: () => void): void {
    try {
      run()
    } catch (error) {
      if (!(error instanceof HeapFull) || error instanceof OutOfMemory) throw error
      this.#leaveHeap()
      run()
    }
  }

  #leaveHeap(): void {
    if (!this.#compiled) return
    const [old, store, vector] = [this.#store, new PackedVectors(this.#vector.length), this.#vector]
    // Fields are cheap to widen while the store is empty.
    for (const { slot, count } of this.#tracer.columns) store.set(slot, count - 1)
    for (let index = 0, { count } = old; index < count; index++) {
      if (index % round.most === 0) this.#space.parts.pulse()
      old.read(index, vector)
      for (let slot = 0; slot < vector.length; slot++) store.set(slot, vector[slot] as number)
      store.add(old.parent(index))
      if (old.ended(index)) store.end(index)
    }
    this.#compiled.forget()
    this.#compiled = undefined
    this.#store = store
  }

  #check(index: number): void {
    const vector = this.#store.read(index, this.#vector)
    for (let q = 0; q < this.#properties.length; q++) {
      const { closed, wanted } = this.#properties[q] as CachedProperty
      if (!closed && this.#evaluate(q, vector) !== wanted) this.#listener.mismatched(q, index)
    }
  }

  #evaluate(q: number, vector: Int32Array): PropertyValue {
    const { tree, readsStuck } = this.#properties[q] as CachedProperty
    return (readsStuck && this.#steps.enables(vector)) || tree.of(vector)
  }

  #state(index: number): NodeState {
    return this.#tracer.stateOf(this.#store.read(index, new Int32Array(this.#vector.length)))
  }

  #add(state: Int32Array, parent: number): number {
    const vector = this.#tracer.vectorOf(this.#locals.states.at(state[0] as number).state)
    for (let slot = 0; slot < vector.length; slot++) this.#store.set(slot, vector[slot] as number)
    this.#store.set(vector.length, this.#space.parts.isRoot(state) ? 1 : 0)
    return this.#store.add(parent) as number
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

  /** Returns the number of successors. */
  #expand(parent: number): number {
    if (parent % 64 === 63) this.#space.parts.pulse()
    if (this.#store.ended(parent)) return 0
    let successors = 0
    const vector = this.#store.read(parent, this.#vector)
    const actions = this.#steps.inputs.length
    for (let i = 0; i < actions; i++)
      for (let effect: Effect | undefined = this.#steps.take(i, vector); effect; effect = effect.next) {
        if (effect.idle) continue
        const { breach, writes } = effect
        if (breach === undefined) {
          this.#apply(parent, vector, writes)
          successors++
        } else this.#breaches.push({ parent, breach })
      }
    return successors
  }

  /** Applies writes to a stored state, and adds the result to the store. Outside the heap, returns its index. */
  #apply(parent: number, vector: Int32Array, writes: readonly Write[]): number | undefined {
    const store = this.#store
    store.load(parent)
    for (let k = 0; k < writes.length; k++) {
      const { slot, value, change } = writes[k] as Write
      store.set(slot, change === undefined ? value : change.of(vector[slot] as number))
    }
    return store.add(parent)
  }

  get #treeNodes(): number {
    return [...this.#steps.inputs, ...this.#properties.map(one => one.tree)].reduce((sum, one) => sum + one.size, 0)
  }

  /** If the trees exceed their limit, clears each tree that is larger than half the average. */
  #evict(): void {
    const [all, { inputs }] = [this.#treeNodes, this.#steps]
    if (all <= this.#nodeLimit + this.count / 4) return
    this.#compiled?.forget()
    const share = all / (inputs.length + this.#properties.length) / 2
    for (const [i, one] of inputs.entries()) if (one.size > share) this.#steps.forget(i)
    for (const { tree } of this.#properties) if (tree.size > share) tree.forget()
  }
}
