import { isLive } from '../../lang/temporal.ts'
import { explicit } from '../live/explicit.ts'
import { liveness } from '../live/liveness.ts'
import type { ClosedModel } from '../model/closed.ts'
import { refined } from '../refine/refinement.ts'
import { Coverage, neverTaken } from '../results/coverage.ts'
import { growing } from '../results/growth.ts'
import { withLeadIn } from '../results/lead-in.ts'
import { type LastAction, pathTo, replay } from '../results/path.ts'
import {
  type Conclusion,
  type Finding,
  LimitReached,
  type Limits,
  type Phase,
  type Progress,
  type Report,
} from '../results/report.ts'
import { withoutRoot } from '../results/rootless.ts'
import { withoutViolation } from '../results/vacuity.ts'
import { withWitness } from '../results/witness.ts'
import { Store } from '../tables/store.ts'
import { visit } from '../walk/enabled-actions.ts'
import { SafetyChecker, type Violation } from '../walk/safety-checker.ts'
import { play, shrink } from '../walk/shrink.ts'
import { Space } from '../world/space.ts'

/**
 * An exhaustive depth-first search within the bounds, which stops at the first violation. Its counterexample need not be a shortest
 * one, but is shrunk until no step can be removed. `depth` is the length of the longest path that was followed. Refinement and
 * liveness are checked once all states are safe.
 */
export function* depthFirst(model: ClosedModel, limits: Limits): Generator<Progress, Report> {
  const coverage = new Coverage(model)
  const space = new Space(model, coverage.sites)
  const search = new DepthSearch(space, limits)
  const outcome = yield* search.run()
  return withoutRoot(space, {
    model: model.name,
    distinct: search.store.count,
    generated: search.generated,
    depth: search.depth,
    ...outcome,
    bytes: search.bytes,
    oneSided: coverage.oneSided(),
    coverage: coverage.counts,
    neverTaken: neverTaken(space.parts),
    bounded: search.bounded,
    reducerRuns: space.parts.locals.reduce((sum, one) => sum + one.outcomes.length, 0),
  })
}

class DepthSearch {
  readonly store: Store
  generated = 1
  depth = 1
  bounded = 0
  readonly #space: Space
  readonly #limits: Limits
  readonly #checker: SafetyChecker
  /** The stack of states that are still to be expanded, each with its depth. */
  readonly #stack: { readonly index: number; readonly depth: number }[] = []

  constructor(space: Space, limits: Limits) {
    this.#space = space
    this.#limits = limits
    this.#checker = new SafetyChecker(space, true)
    this.store = new Store(space.parts.width)
  }

  get bytes(): number {
    return this.store.bytes + this.#space.parts.bytes + this.#stack.length * 32
  }

  *run(): Generator<Progress, Conclusion> {
    this.#space.parts.pulse = reached => {
      if (reached) throw new LimitReached(reached)
    }
    try {
      return yield* this.#search()
    } catch (error) {
      if (error instanceof LimitReached) return this.#incomplete(error.message)
      throw error
    }
  }

  *#search(): Generator<Progress, Conclusion> {
    const first = this.#checker.begin(this.#space)
    this.store.add(this.#space.next, this.#space.hash, -1)
    if (first) return this.#violated(0, first)
    this.#stack.push({ index: 0, depth: this.#space.hasRoot ? 0 : 1 })
    const state = new Int32Array(this.store.width)
    for (let one = this.#stack.pop(), n = 0; one; one = this.#stack.pop(), n++) {
      if (n % 64 === 0) {
        const limit = this.#limit()
        if (limit !== undefined) return this.#incomplete(limit)
        yield this.#progress()
      }
      this.store.read(one.index, state)
      if (!this.#checker.within(state)) {
        this.bounded++
        continue
      }
      if (one.depth >= this.#limits.depth) return this.#incomplete(`depth ${this.#limits.depth}`)
      const violation = this.#expand(one.index, one.depth, state)
      if (violation) return violation
    }
    const safe = withoutViolation(this.#space, this.#checker.neverHeld)
    const progress = (phase: Phase) => ({ ...this.#progress(), phase })
    const outcome = yield* refined(this.#space, safe, [], bytes => this.#limit(bytes), progress)
    return outcome === safe && this.#space.model.properties.some(isLive) ? yield* this.#live(safe) : outcome
  }

  *#live(safe: Conclusion): Generator<Progress, Conclusion> {
    const search = liveness(this.#space, safe, explicit(this.#space))
    let step = search.next()
    for (; !step.done; step = search.next()) {
      const limit = this.#limit(step.value.bytes)
      if (limit !== undefined) return { ...this.#incomplete(limit), phase: step.value.name }
      yield { ...this.#progress(), phase: step.value }
    }
    return step.value
  }

  #progress(): Progress {
    const { depth, generated, bytes } = this
    return {
      depth,
      distinct: this.store.count,
      generated,
      frontier: this.#stack.length,
      bytes,
      growing: () => growing(this.#space.parts),
    }
  }

  #expand(index: number, depth: number, state: Int32Array): Conclusion | undefined {
    const found: number[] = []
    let bad: { readonly index: number; readonly violation: Violation; readonly last?: LastAction } | undefined
    visit(this.#space, state, enabled => {
      this.generated++
      if (bad) return
      const violation = this.#checker.step(enabled)
      if (violation) {
        bad = { index, violation, last: { action: enabled.action } }
        return
      }
      const before = this.store.count
      const at = this.store.add(enabled.next, this.#space.hash, index)
      if (at < before) return
      const there = this.#checker.state(enabled.next)
      if (there) bad = { index: at, violation: there }
      found.push(at)
    })
    if (bad) return this.#violated(bad.index, bad.violation, bad.last)
    if (found.length > 0) this.depth = Math.max(this.depth, depth + 1)
    for (const at of found.reverse()) this.#stack.push({ index: at, depth: depth + 1 })
    return undefined
  }

  #violated(index: number, violation: Violation, last?: LastAction): Conclusion {
    return {
      verdict: 'violated',
      findings: [withLeadIn(this.#space, withWitness(this.#space, this.#finding(index, violation, last)))],
      vacuous: [],
    }
  }

  #finding(index: number, violation: Violation, last?: LastAction): Finding {
    const visited = {
      parent: (at: number) => this.store.parent(at),
      tuple: (at: number) => this.store.read(at, new Int32Array(this.store.width)),
    }
    const { path } = pathTo(this.#space, visited, index, last)
    const run = play(this.#space, this.#checker, this.#keys(path), violation)
    const small = run ? shrink(this.#space, this.#checker, run, () => this.#limits.enough() === false).path : path
    const { steps } = replay(this.#space, small)
    return { property: violation.property, text: violation.text, length: small.length, path: small, steps }
  }

  /** Converts the action indices of a path to action keys. */
  #keys(path: readonly number[]): string[] {
    this.#space.begin()
    let state: Int32Array = this.#space.next.slice()
    return path.map(action => {
      let key = ''
      let next = state
      visit(this.#space, state, one => {
        if (one.action !== action) return
        key = one.key()
        next = one.next.slice()
      })
      state = next
      return key
    })
  }

  #limit(besides = 0): string | undefined {
    const { states, bytes, full, enough } = this.#limits
    if (this.store.count >= states) return `${states} states`
    if (this.bytes + besides >= bytes || full?.(0)) return `${Math.round(bytes / 2 ** 20)} MB`
    return enough() || undefined
  }

  #incomplete(limit: string): Conclusion {
    const { unseen } = this.#checker
    return {
      verdict: 'incomplete',
      findings: [],
      vacuous: [],
      limit,
      unseen,
      grew: this.#space.parts.sizes().slice(0, 3),
      growing: growing(this.#space.parts),
    }
  }
}
