import { Interner, PairTable } from '../tables/pairs.ts'
import { nowhere, type Observed, unobserved } from './observed.ts'

/** The abstract states that fit all mapped values so far, closed under stuttering steps. */
interface Candidates {
  /** The id of their mapped values. */
  readonly value: number
  readonly states: Int32Array
  /** A bound of the abstract model that cut off a candidate, now or earlier: more states may fit than are listed. */
  readonly cut: string | undefined
}

/** The abstract model, made deterministic by a lazy subset construction. */
export class CandidateSets {
  readonly #abstract: Observed
  readonly #sets = new Interner<Candidates>()
  readonly #after = new PairTable()
  /** The set before any value was seen. */
  readonly start: number

  constructor(abstract: Observed) {
    this.#abstract = abstract
    this.start = this.#sets.id('start', () => ({ value: unobserved, states: new Int32Array(0), cut: undefined }))
  }

  get bytes(): number {
    return this.#abstract.bytes + this.#sets.bytes + this.#after.bytes
  }

  at(set: number): Candidates {
    return this.#sets.at(set)
  }

  /** The set that follows when these values are seen; -1 until `follow` has computed it. */
  known(set: number, value: number): number {
    return value === unobserved || value === this.at(set).value ? set : this.#after.get(set, value)
  }

  /** Computes the set that follows. It yields periodically, since the hidden states may be infinitely many. */
  *follow(set: number, value: number): Generator<void, number> {
    const abstract = this.#abstract
    const found = new Set<number>()
    for (const target of this.#targets(set)) if (abstract.value(target) === value) found.add(target)
    let { cut } = this.at(set)
    let expanded = 0
    for (const state of found) {
      if (++expanded % 256 === 0) yield
      const targets = abstract.successors(state)
      if (!targets) cut ??= abstract.beyond(state)
      for (const target of targets ?? [])
        if (target !== nowhere && (abstract.value(target) === value || abstract.value(target) === unobserved))
          found.add(target)
    }
    const next = this.#intern(value, found, cut)
    this.#after.set(set, value, next)
    return next
  }

  /** The set after all these values, together with `direct`, which has seen only the last of them. */
  *alsoThrough(set: number, values: readonly number[], direct: number): Generator<void, number> {
    let stepwise = set
    for (const value of values) {
      const known = this.known(stepwise, value)
      stepwise = known < 0 ? yield* this.follow(stepwise, value) : known
    }
    if (stepwise === direct) return direct
    const [one, other] = [this.at(direct), this.at(stepwise)]
    return this.#intern(one.value, new Set([...one.states, ...other.states]), one.cut ?? other.cut)
  }

  #intern(value: number, found: ReadonlySet<number>, cut: string | undefined): number {
    const states = Int32Array.from(found).sort()
    return this.#sets.id(`${value} ${cut} ${states.join()}`, () => ({ value, states, cut }))
  }

  /** The ids of the values that the abstract model could show next. */
  nextValues(set: number): number[] {
    const values = new Set([...this.#targets(set)].map(target => this.#abstract.value(target)))
    return [...values].filter(value => value !== unobserved && value !== this.at(set).value)
  }

  *#targets(set: number): Generator<number> {
    const { initial } = this.#abstract
    const roots = initial.filter(state => this.#abstract.value(state) === unobserved)
    if (set === this.start && roots.length === 0) yield* initial
    for (const state of set === this.start ? roots : this.at(set).states)
      for (const target of this.#abstract.successors(state) ?? []) if (target !== nowhere) yield target
  }
}
