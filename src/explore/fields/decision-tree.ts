import { getOrCompute, PairTable } from '../tables/pairs.ts'
import type { Lookup } from './column.ts'
import type { Tracer } from './tracer.ts'

/**
 * The offsets of the words of a tree node. `slot` is the slot that it queries, or `leaf`. `payload` is the index of the query,
 * `direct` for the id itself, or the index of a leaf's result. `children` is the address of `fanOut` child pointers, one per answer.
 */
const slot = 0
const payload = 1
const fanOut = 2
const children = 3
const nodeWords = 4
const leaf = -1
const direct = -1
/** Marks a new node that has no query or result yet. */
const blank = -2
/** Address 0 is the null pointer. */
const root = nodeWords
/** The children for answers from this value on are stored in a hash table. */
const maxFanOut = 32

/** The path of a state through a tree. */
export interface Branch<R> {
  readonly queries: readonly Lookup[]
  readonly result: R
}

/**
 * Caches a deterministic function of a state as a decision tree over the queries that it makes. In two states that have given the same
 * answers so far, the function makes the same next query, or returns the same result.
 */
export class DecisionTree<R> {
  /** The number of nodes. */
  size = 0
  /** The number of cache misses. */
  runs = 0
  /** The number of cache hits since the tree was cleared, including those of its compiled form. */
  hits = 0
  readonly #tracer: Tracer
  readonly #run: (kept: boolean) => R
  readonly #queries: Lookup[] = []
  #results: R[] = []
  #words = new Int32Array(64)
  #used = root
  #sparse: PairTable | undefined
  #caching = true

  /** `run` reads the tracer's state. Its argument says whether the result will be cached. */
  constructor(tracer: Tracer, run: (kept: boolean) => R) {
    this.#tracer = tracer
    this.#run = run
    this.#newNode()
  }

  /** Excludes the size of the results. */
  get bytes(): number {
    return this.#words.byteLength + (this.#sparse?.bytes ?? 0) + 8 * this.#results.length
  }

  of(vector: Int32Array): R {
    const words = this.#words
    for (let at = root; at > 0;) {
      const querySlot = words[at + slot] as number
      const index = words[at + payload] as number
      if (querySlot < 0) {
        if (querySlot === blank) break
        this.hits++
        return this.#results[index] as R
      }
      const id = vector[querySlot] as number
      at = this.#knownChild(at, index === direct ? id : (this.#queries[index] as Lookup).of(id))
    }
    return this.#learn(vector)
  }

  /** Returns the path of a state, if it is cached. */
  branch(vector: Int32Array): Branch<R> | undefined {
    const words = this.#words
    const queries: Lookup[] = []
    for (let at = root; at > 0 && words[at + slot] !== blank;) {
      const querySlot = words[at + slot] as number
      const index = words[at + payload] as number
      if (querySlot === leaf) return { queries, result: this.#results[index] as R }
      const query = (index === direct ? this.#tracer.columns[querySlot]?.whole : this.#queries[index]) as Lookup
      queries.push(query)
      at = this.#knownChild(at, query.of(vector[querySlot] as number))
    }
    return undefined
  }

  /** Returns the child for an answer, or a number below 1. */
  #knownChild(at: number, answer: number): number {
    const words = this.#words
    if (answer < (words[at + fanOut] as number)) return words[(words[at + children] as number) + answer] as number
    return this.#sparse === undefined ? 0 : this.#sparse.get(at, answer)
  }

  /** Clears the tree. Unless it had more hits than misses, it caches nothing from now on. */
  forget(): void {
    this.#caching = this.hits > this.#results.length
    this.#results = []
    this.#words = new Int32Array(64)
    this.#used = root
    this.#sparse = undefined
    this.hits = 0
    this.size = 0
    this.#newNode()
  }

  #learn(vector: Int32Array): R {
    this.runs++
    this.#tracer.open(vector, this.#caching)
    const result = this.#run(this.#caching)
    if (!this.#caching) return result
    let at = root
    for (const query of this.#tracer.asked) {
      this.#label(at, query.slot, query.direct ? direct : this.#indexOf(query))
      at = this.#child(at, query.of(vector[query.slot] as number))
    }
    this.#label(at, leaf, this.#results.push(result) - 1)
    return result
  }

  #indexOf(query: Lookup): number {
    const known = this.#queries.indexOf(query)
    return known >= 0 ? known : this.#queries.push(query) - 1
  }

  #label(at: number, querySlot: number, index: number): void {
    const words = this.#words
    if (words[at + slot] !== blank && (words[at + slot] !== querySlot || words[at + payload] !== index))
      throw new Error('a step read other fields than before, after the same values')
    words[at + slot] = querySlot
    words[at + payload] = index
  }

  /** Returns the child for an answer, and creates it if necessary. */
  #child(at: number, answer: number): number {
    if (answer >= maxFanOut) {
      this.#sparse ??= new PairTable()
      return getOrCompute(this.#sparse, at, answer, () => this.#newNode())
    }
    const oldFanOut = this.#words[at + fanOut] as number
    if (answer >= oldFanOut) {
      const more = 2 << (31 - Math.clz32(answer | 1))
      const [from, to] = [this.#words[at + children] as number, this.#allocate(more)]
      this.#words.copyWithin(to, from, from + oldFanOut)
      this.#words[at + fanOut] = more
      this.#words[at + children] = to
    }
    const address = (this.#words[at + children] as number) + answer
    const child = this.#words[address] || this.#newNode()
    this.#words[address] = child
    return child
  }

  #newNode(): number {
    const at = this.#allocate(nodeWords)
    this.#words[at + slot] = blank
    this.size++
    return at
  }

  #allocate(count: number): number {
    if (this.#used + count > this.#words.length) {
      const more = new Int32Array(2 * this.#words.length)
      more.set(this.#words)
      this.#words = more
    }
    this.#used += count
    return this.#used - count
  }
}
