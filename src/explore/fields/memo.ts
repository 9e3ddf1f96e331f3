import { PairTable, remembered } from '../tables/pairs.ts'
import type { Lookup } from './column.ts'
import type { Tracer } from './tracer.ts'

/**
 * The words of a branch. `slot`: what its question is about, or `leaf`. `what`: the place of the question, `direct` where it asks
 * for the id itself; of a leaf the place of its result. `room` and `next`: how many answers have a word for the branch that
 * follows them, and where those words begin.
 */
const slot = 0
const payload = 1
const fanOut = 2
const children = 3
const nodeWords = 4
const leaf = -1
const direct = -1
/** A branch that is made and has no question or result yet. */
const blank = -2
/** No branch lies at 0, which stands for none. */
const root = nodeWords
/** Answers from this on are looked up in a hash table. */
const maxFanOut = 32

/**
 * A deterministic function of a state, remembered by what it reads: a decision tree over the questions that its runs asked.
 * Two states that answer alike make it ask the same next, and in the end give the same result.
 */
export class DecisionTree<R> {
  /** How many branches it has. */
  size = 0
  /** How often it had to run. */
  runs = 0
  readonly #tracer: Tracer
  readonly #run: (kept: boolean) => R
  readonly #queries: Lookup[] = []
  #results: R[] = []
  #words = new Int32Array(64)
  #used = root
  #sparse: PairTable | undefined
  #caching = true
  #hits = 0

  /** `run` reads the tracer's state, and is told whether its result will be given again. */
  constructor(tracer: Tracer, run: (kept: boolean) => R) {
    this.#tracer = tracer
    this.#run = run
    this.#newNode()
  }

  /** Without the results themselves. */
  get bytes(): number {
    return this.#words.byteLength + (this.#sparse?.bytes ?? 0) + 8 * this.#results.length
  }

  of(vector: Int32Array): R {
    const words = this.#words
    for (let at = root; at > 0; ) {
      const querySlot = words[at + slot] as number
      const index = words[at + payload] as number
      if (querySlot < 0) {
        if (querySlot === blank) break
        this.#hits++
        return this.#results[index] as R
      }
      const id = vector[querySlot] as number
      const answer = index === direct ? id : (this.#queries[index] as Lookup).of(id)
      if (answer < (words[at + fanOut] as number)) at = words[(words[at + children] as number) + answer] as number
      else at = this.#sparse === undefined ? 0 : this.#sparse.get(at, answer)
    }
    return this.#learn(vector)
  }

  /** Begins anew; if it had to run more often than not, it remembers nothing from now on. */
  forget(): void {
    this.#caching = this.#hits > this.#results.length
    this.#results = []
    this.#words = new Int32Array(64)
    this.#used = root
    this.#sparse = undefined
    this.#hits = 0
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

  /** The branch after an answer; made if there is none. */
  #child(at: number, answer: number): number {
    if (answer >= maxFanOut) {
      this.#sparse ??= new PairTable()
      return remembered(this.#sparse, at, answer, () => this.#newNode())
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
