import { Heap } from '../packed/heap.ts'
import type { Backend } from '../packed/kernels.ts'
import { bitsFor } from '../packed/layout.ts'
import { range } from '../packed/macros.ts'
import type { Team } from '../packed/team.ts'
import type { PropertyValue } from '../state/property-evaluator.ts'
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
  readonly wanted: boolean
  /** The property tests for deadlock, and is true in every state with an enabled action. */
  readonly readsStuck: boolean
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
  readonly #vector: Int32Array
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
    // The last slot marks the root, which is state 0 if there is one.
    const marks = (states.read(0, this.#vector).at(-1) as number) + 1
    const sizes = () => [...tracer.sizes(), marks]
    this.states = new HeapVectors({ heap, team, backend, shape, sizes, beforeLayout: () => this.forget() }, states)
  }

  /** Stores the successors of the states `from` to `to`, and returns their number. */
  expand(from: number, to: number): number {
    this.#expanded = from
    if (this.#isOutdated()) this.forget()
    const shares = this.#shares(from, to)
    let interpreted = 0
    const interpret = (worker: number, index: number): void => {
      this.states.worker = worker
      this.#interpreter.expand(index)
      interpreted++
    }
    // While misses are frequent, the reported work is small, so that the team does not wake its threads.
    for (let work = to - from; interpreted < maxMisses(to - from) && shares.some(one => one.next < one.end); ) {
      const { maxSuccessors, target } = this.#compiler
      for (const worker of shares.keys()) this.states.makeRoom(worker, maxSuccessors)
      const reached = this.#team.run(
        'expand',
        shares.map(one => [one.next, one.end, target.guards.length]),
        work,
      )
      work = 0
      for (const [worker, share] of shares.entries()) {
        work += (reached[worker] as number) - share.next
        share.next = reached[worker] as number
        if (share.next === share.end) continue
        interpret(worker, share.next)
        this.#compileActions(share.next++)
      }
    }
    for (const [worker, share] of shares.entries()) while (share.next < share.end) interpret(worker, share.next++)
    for (const tree of this.#interpreter.actions) tree.hits += to - from - interpreted
    return this.states.insert()
  }

  /** Has the interpreter check, in order, those of the states `from` to `to` that the kernels cannot accept. */
  check(from: number, to: number): void {
    const { properties, check } = this.#interpreter
    if (properties.every(one => one.closed)) return
    const [heap, compiler, region] = [this.#heap, this.#compiler, this.#shape.regions.undecided]
    for (const [q, { closed }] of properties.entries()) if (closed) compiler.close(q)
    if (to - from > heap.sizeOf(region)) heap.reserve(region, 2 * (to - from))
    const shares = this.#shares(from, to)
    const counts = this.#team.run(
      'check',
      shares.map(one => [one.next, one.end, one.next - from]),
      to - from,
    )
    let interpreted = 0
    for (const [worker, { next }] of shares.entries()) {
      const list = (heap.words[region] as number) + next - from
      for (const index of heap.words.slice(list, list + (counts[worker] as number))) {
        check(index)
        if (interpreted++ < maxMisses(to - from)) this.#compileProperties(index)
      }
    }
    for (const { tree, readsStuck } of properties) if (!readsStuck) tree.hits += to - from - interpreted
  }

  /** Adds the kernels' counts to the effects, and discards the compiled trees. */
  forget(): void {
    this.#compiled?.flushCounters()
    this.#compiled = undefined
  }

  #shares(from: number, to: number): { next: number; readonly end: number }[] {
    const at = (worker: number) => from + Math.ceil(((to - from) * worker) / this.#team.size)
    return range(this.#team.size).map(worker => ({ next: at(worker), end: at(worker + 1) }))
  }

  /** Whether the forest is too large, or a slot has outgrown the fan-out of its nodes. */
  #isOutdated(): boolean {
    const { size, target } = this.#compiler
    const outgrown = target.columns.some((one, i) => Math.min(one.count, maxFanOut) > (target.fanOuts[i] as number))
    return outgrown || size > forestWords + 2 * this.states.count
  }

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

  #compileActions(index: number): void {
    // A kernel whose buffer is full may stop at a state that is not to be expanded.
    if (this.states.ended(index)) return
    const vector = this.states.read(index, this.#vector)
    const branches = this.#interpreter.actions.map(tree => tree.branch(vector))
    if (branches.every(one => one !== undefined)) this.#compiler.addActions(branches, vector)
  }

  #compileProperties(index: number): void {
    const vector = this.states.read(index, this.#vector)
    for (const [q, { tree, wanted, readsStuck, closed }] of this.#interpreter.properties.entries()) {
      // The tree of a test for deadlock does not know whether an action is enabled, so only its `true` holds in any case.
      const branch = closed || (readsStuck && !wanted) ? undefined : tree.branch(vector)
      if (branch?.result === wanted) this.#compiler.addProperty(q, branch.queries, vector)
    }
  }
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
