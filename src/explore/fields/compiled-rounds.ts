/*
 * Runs the rounds of the engine for fields (`engine`) in kernels. A round expands or checks a range of states, which the workers share.
 *
 * A kernel knows only the branches of the decision trees that were compiled into the *forest* so far, and the forest begins empty. A state
 * that needs another branch is a *miss*. The kernel stops there, the engine's interpreter handles that state and so adds the branch to its
 * trees, the branch is compiled, and the kernel continues with the next state. Misses thus become rare as the search proceeds.
 */

import type { PropertyValue } from '../model/property-value.ts'
import { Heap } from '../packed/heap.ts'
import type { Backend } from '../packed/kernels.ts'
import { bitsFor } from '../packed/layout.ts'
import { range } from '../packed/macros.ts'
import type { Team } from '../packed/team.ts'
import type { PackedVectors } from '../tables/packed-vectors.ts'
import type { DecisionTree } from './decision-tree.ts'
import { guardsOf } from './guards.ts'
import { HeapVectors } from './heap-vectors.ts'
import type { FieldRegions, KernelShape } from './kernel-text.ts'
import type { Effect } from './steps.ts'
import type { Tracer } from './tracer.ts'
import { TreeCompiler } from './tree-compiler.ts'

export interface CachedProperty {
  readonly tree: DecisionTree<PropertyValue>
  /** The value that needs no report: true for an invariant, and false for a condition that the search looks for. */
  readonly wanted: boolean
  /** The property tests for deadlock, and is true in every state with an enabled action. */
  readonly readsStuck: boolean
  /** The search has its result, and no longer evaluates it. */
  closed: boolean
}

/** The engine's trees, and its methods for a state that the kernels cannot handle. These add the missing branches to the trees. */
export interface Interpreter {
  readonly tracer: Tracer
  readonly actions: readonly DecisionTree<Effect>[]
  readonly properties: readonly CachedProperty[]
  readonly expand: (index: number) => void
  readonly check: (index: number) => void
}

/** The states of a round that are left to one worker, from `next` up to and excluding `end`. */
interface Share {
  next: number
  readonly end: number
}

/** A node of the forest has at most this many direct children. Further values of its slot go through a hash map. */
const maxFanOut = 128
/** The number of states from which the guards are chosen. */
const guardSamples = 16
/** The forest may have this many words, and two more for each state. */
const forestWords = 1 << 22

/** Compiling a miss costs about as much as interpreting it. This limit per round bounds the loss where branches do not repeat. */
function maxMisses(states: number): number {
  return 64 + states / 8
}

/** Expands and checks rounds of states in the kernels, and compiles the branches that they miss. */
export class CompiledRounds {
  readonly states: HeapVectors
  readonly #interpreter: Interpreter
  readonly #team: Team
  readonly #heap: Heap
  readonly #shape: KernelShape
  /** The buffer into which one state is unpacked. */
  readonly #vector: Int32Array
  /** The current forest. `#compiler` begins a new one if there is none. */
  #compiled: TreeCompiler | undefined
  /** The number of states before the current round. */
  #expanded = 0

  constructor(interpreter: Interpreter, states: PackedVectors, team: Team, backend: Backend, full: Heap['full']) {
    const { tracer, actions, properties } = interpreter
    const heap = new Heap(team.backing)
    heap.full = full
    const holdsIfEnabled = properties.map(one => one.readsStuck && one.wanted)
    const shape = { workers: team.size, actions: actions.length, holdsIfEnabled, regions: regionsOf(heap, team.size) }
    this.#interpreter = interpreter
    this.#team = team
    this.#heap = heap
    this.#shape = shape
    this.#vector = new Int32Array(tracer.columns.length + 1)
    // Besides the fields, a vector has a last slot that is 1 in the root of several initial states. If there is a root, it is state 0.
    const rootSlotSize = (states.read(0, this.#vector).at(-1) as number) + 1
    const sizes = () => [...tracer.sizes(), rootSlotSize]
    this.states = new HeapVectors({ heap, team, backend, shape, sizes, beforeLayout: () => this.forget() }, states)
  }

  /** Stores the successors of the states `from` to `to`, and returns their number. */
  expand(from: number, to: number): number {
    this.#expanded = from
    if (this.#isOutdated()) this.forget()
    const shares = this.#shares(from, to)
    let misses = 0
    // The team wakes its threads only for much work. The progress of the last run is the estimate, which is small while misses are frequent.
    let expectedWork = to - from
    while (misses < maxMisses(to - from) && shares.some(isUnfinished)) {
      expectedWork = this.#expandUntilMiss(shares, expectedWork)
      for (const [worker, share] of shares.entries()) {
        if (!isUnfinished(share)) continue
        this.#interpret(worker, share.next)
        this.#compileActions(share.next++)
        misses++
      }
    }
    // After too many misses, the rest of the round is interpreted without compiling.
    for (const [worker, share] of shares.entries())
      for (; isUnfinished(share); misses++) this.#interpret(worker, share.next++)
    for (const tree of this.#interpreter.actions) tree.hits += to - from - misses
    return this.states.insert()
  }

  /** Checks the properties in the states `from` to `to`. The interpreter gets, in order, those that the kernels cannot accept. */
  check(from: number, to: number): void {
    const { properties, check } = this.#interpreter
    if (properties.every(one => one.closed)) return
    let misses = 0
    for (const index of this.#undecidedStates(from, to)) {
      check(index)
      if (misses++ < maxMisses(to - from)) this.#compileProperties(index)
    }
    for (const { tree, readsStuck } of properties) if (!readsStuck) tree.hits += to - from - misses
  }

  /** Adds the kernels' counts to the effects, and discards the compiled trees. */
  forget(): void {
    this.#compiled?.flushCounters()
    this.#compiled = undefined
  }

  /** Advances each share up to its end, a miss or a full buffer. Returns the number of states that the kernels have expanded. */
  #expandUntilMiss(shares: readonly Share[], expectedWork: number): number {
    const { maxSuccessors, target } = this.#compiler
    for (const worker of shares.keys()) this.states.makeRoom(worker, maxSuccessors)
    const args = shares.map(({ next, end }) => [next, end, target.guards.length])
    const stoppedAt = this.#team.run('expand', args, expectedWork)
    let expanded = 0
    for (const [worker, share] of shares.entries()) {
      expanded += (stoppedAt[worker] as number) - share.next
      share.next = stoppedAt[worker] as number
    }
    return expanded
  }

  /** Expands a state in the interpreter. Its successors go into the worker's buffer, so their order is that of a run without misses. */
  #interpret(worker: number, index: number): void {
    this.states.worker = worker
    this.#interpreter.expand(index)
  }

  /** The states in which the forest does not show that every open property has its wanted value, in order. */
  *#undecidedStates(from: number, to: number): Generator<number> {
    const heap = this.#heap
    const compiler = this.#compiler
    const region = this.#shape.regions.undecided
    for (const [q, { closed }] of this.#interpreter.properties.entries()) if (closed) compiler.close(q)
    if (to - from > heap.sizeOf(region)) heap.reserve(region, 2 * (to - from))
    // Each worker writes its list into the region, at the offset that its share has in the round.
    const shares = this.#shares(from, to)
    const args = shares.map(({ next, end }) => [next, end, next - from])
    const lengths = this.#team.run('check', args, to - from)
    for (const [worker, { next }] of shares.entries()) {
      const list = (heap.words[region] as number) + next - from
      yield* heap.words.slice(list, list + (lengths[worker] as number))
    }
  }

  /** Divides a round evenly among the workers. */
  #shares(from: number, to: number): Share[] {
    const at = (worker: number) => from + Math.ceil(((to - from) * worker) / this.#team.size)
    return range(this.#team.size).map(worker => ({ next: at(worker), end: at(worker + 1) }))
  }

  /** Whether the forest is too large, or a slot has outgrown the fan-out of its nodes. */
  #isOutdated(): boolean {
    const { size, target } = this.#compiler
    const outgrown = target.columns.some((one, i) => Math.min(one.count, maxFanOut) > (target.fanOuts[i] as number))
    return outgrown || size > forestWords + 2 * this.states.count
  }

  /** The compiler of the current forest. A new forest takes its fan-outs and guards from the states that are known by then. */
  get #compiler(): TreeCompiler {
    if (this.#compiled) return this.#compiled
    const { tracer, actions } = this.#interpreter
    const sizes = tracer.sizes()
    const samples = range(guardSamples).map(i =>
      this.states.read(Math.floor((this.#expanded * i) / guardSamples), this.#vector.slice()),
    )
    this.#compiled = new TreeCompiler({
      heap: this.#heap,
      layout: this.states.layout,
      shape: this.#shape,
      columns: tracer.columns,
      fanOuts: sizes.map(size => Math.min(maxFanOut, 2 ** bitsFor(size))),
      guards: guardsOf(actions, samples, sizes),
    })
    return this.#compiled
  }

  /** Compiles the branch that each action takes in a state, once the interpreter has expanded it. */
  #compileActions(index: number): void {
    // A kernel whose buffer is full may stop at a state that is not to be expanded.
    if (this.states.ended(index)) return
    const vector = this.states.read(index, this.#vector)
    const branches = this.#interpreter.actions.map(tree => tree.branch(vector))
    if (branches.every(one => one !== undefined)) this.#compiler.addActions(branches, vector)
  }

  /** Compiles the branches on which a property has its wanted value. Any other value remains a miss, so that the interpreter reports it. */
  #compileProperties(index: number): void {
    const vector = this.states.read(index, this.#vector)
    for (const [q, { tree, wanted, readsStuck, closed }] of this.#interpreter.properties.entries()) {
      // The tree of a test for deadlock does not know whether an action is enabled, so only its `true` holds in any case.
      const branch = closed || (readsStuck && !wanted) ? undefined : tree.branch(vector)
      if (branch?.result === wanted) this.#compiler.addProperty(q, branch.queries, vector)
    }
  }
}

function isUnfinished({ next, end }: Share): boolean {
  return next < end
}

function regionsOf(heap: Heap, workers: number): FieldRegions {
  const perWorker = (name: string) => range(workers).map(i => heap.region(`${name} of worker ${i}`))[0] as number
  return {
    forest: heap.region('forest'),
    pairs: heap.region('pairs'),
    undecided: heap.region('undecided'),
    scratch: perWorker('scratch'),
    counters: perWorker('counters'),
    recent: perWorker('recent'),
  }
}
