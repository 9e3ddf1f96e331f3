import { PairTable, remembered } from '../tables/pairs.ts'
import type { Lookup } from './column.ts'
import type { Tracer } from './tracer.ts'

/**
 * The words of a branch. `slot`: what its question is about, or `leaf`. `what`: the place of the question, `direct` where it asks
 * for the id itself; of a leaf the place of its result. `room` and `next`: how many answers have a word for the branch that
 * follows them, and where those words begin.
 */
const slot = 0
const what = 1
const room = 2
const next = 3
const branchWords = 4
const leaf = -1
const direct = -1
/** A branch that is made and has no question or result yet. */
const blank = -2
/** No branch lies at 0, which stands for none. */
const root = branchWords
/** Answers from this on are looked up in a hash table. */
const mostRoom = 32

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
  readonly #questions: Lookup[] = []
  #results: R[] = []
  #words = new Int32Array(64)
  #used = root
  #far: PairTable | undefined
  #remembers = true
  #hits = 0

  /** `run` reads the tracer's state, and is told whether its result will be given again. */
  constructor(tracer: Tracer, run: (kept: boolean) => R) {
    this.#tracer = tracer
    this.#run = run
    this.#branch()
  }

  /** Without the results themselves. */
  get bytes(): number {
    return this.#words.byteLength + (this.#far?.bytes ?? 0) + 8 * this.#results.length
  }

  of(vector: Int32Array): R {
    const words = this.#words
    for (let at = root; at > 0; ) {
      const about = words[at + slot] as number
      const which = words[at + what] as number
      if (about < 0) {
        if (about === blank) break
        this.#hits++
        return this.#results[which] as R
      }
      const id = vector[about] as number
      const answer = which === direct ? id : (this.#questions[which] as Lookup).of(id)
      if (answer < (words[at + room] as number)) at = words[(words[at + next] as number) + answer] as number
      else at = this.#far === undefined ? 0 : this.#far.get(at, answer)
    }
    return this.#learn(vector)
  }

  /** Begins anew; if it had to run more often than not, it remembers nothing from now on. */
  forget(): void {
    this.#remembers = this.#hits > this.#results.length
    this.#results = []
    this.#words = new Int32Array(64)
    this.#used = root
    this.#far = undefined
    this.#hits = 0
    this.size = 0
    this.#branch()
  }

  #learn(vector: Int32Array): R {
    this.runs++
    this.#tracer.open(vector, this.#remembers)
    const result = this.#run(this.#remembers)
    if (!this.#remembers) return result
    let at = root
    for (const question of this.#tracer.asked) {
      this.#label(at, question.slot, question.direct ? direct : this.#placeOf(question))
      at = this.#after(at, question.of(vector[question.slot] as number))
    }
    this.#label(at, leaf, this.#results.push(result) - 1)
    return result
  }

  #placeOf(question: Lookup): number {
    const known = this.#questions.indexOf(question)
    return known >= 0 ? known : this.#questions.push(question) - 1
  }

  #label(at: number, about: number, which: number): void {
    const words = this.#words
    if (words[at + slot] !== blank && (words[at + slot] !== about || words[at + what] !== which))
      throw new Error('a step read other fields than before, after the same values')
    words[at + slot] = about
    words[at + what] = which
  }

  /** The branch after an answer; made if there is none. */
  #after(at: number, answer: number): number {
    if (answer >= mostRoom) {
      this.#far ??= new PairTable()
      return remembered(this.#far, at, answer, () => this.#branch())
    }
    const held = this.#words[at + room] as number
    if (answer >= held) {
      const more = 2 << (31 - Math.clz32(answer | 1))
      const [from, to] = [this.#words[at + next] as number, this.#take(more)]
      this.#words.copyWithin(to, from, from + held)
      this.#words[at + room] = more
      this.#words[at + next] = to
    }
    const place = (this.#words[at + next] as number) + answer
    const branch = this.#words[place] || this.#branch()
    this.#words[place] = branch
    return branch
  }

  #branch(): number {
    const at = this.#take(branchWords)
    this.#words[at + slot] = blank
    this.size++
    return at
  }

  #take(count: number): number {
    if (this.#used + count > this.#words.length) {
      const more = new Int32Array(2 * this.#words.length)
      more.set(this.#words)
      this.#words = more
    }
    this.#used += count
    return this.#used - count
  }
}
