/*
 * The breadth-first search. It stores and expands states through an `Engine`, and checks safety level by level, then
 * refinement and liveness. `spread` distributes it over MPI ranks. `depth` and `simulate` are the depth-first search
 * and the random walks.
 *
 * The parts (`space.parts`) are the tables that intern the components of a state; they call `pulse` during a long expansion, so that a
 * limit can end it. A kernel is code generated for one model, which expands states faster than `Space`. A root is an artificial state
 * whose successors are the initial states. A bound is a state constraint. An antecedent is a condition that must hold in some state,
 * or its property is vacuous. `q` is the index of a property in `checked`, and a `breach` is a runtime error in the spec.
 */

import { isLive } from '../../lang/temporal.ts'
import { explicit } from '../live/explicit.ts'
import { liveness } from '../live/liveness.ts'
import type { ClosedModel } from '../model/closed.ts'
import { violationOf } from '../model/state-checks.ts'
import type { EngineState } from '../packed/engine.ts'
import { HeapFull, OutOfMemory } from '../packed/heap.ts'
import type { SearchListener } from '../packed/rounds.ts'
import { refined } from '../refine/refinement.ts'
import { type Admit, type Checkpoint, checkpointOf, restoreCoverage, restoreParts } from '../results/checkpoint.ts'
import { Coverage, neverTaken } from '../results/coverage.ts'
import { growing } from '../results/growth.ts'
import { withLeadIn } from '../results/lead-in.ts'
import { type Found, pathTo } from '../results/path.ts'
import {
  type Conclusion,
  type Finding,
  LimitReached,
  type Limits,
  noLimits,
  type Phase,
  type Progress,
  type Report,
  type SavedSearch,
} from '../results/report.ts'
import { withoutRoot } from '../results/rootless.ts'
import { withoutViolation } from '../results/vacuity.ts'
import { withWitness } from '../results/witness.ts'
import type { Outcome } from '../state/locals.ts'
import { Space } from '../world/space.ts'
import { checkedProperties, type Role } from './checked-properties.ts'
import {
  type Engine,
  type EngineChoice,
  type EngineContext,
  fallbackEngine,
  type LocalEngine,
  selectEngine,
} from './engine.ts'
import { LimitGuard } from './limit-guard.ts'
import { whyUnreduced, withoutOrder } from './useful-order.ts'

/** The options of a breadth-first search. Only `reduce` changes its results. */
export interface SearchOptions extends EngineChoice {
  /** A checkpoint from which the search resumes. */
  readonly resume?: SavedSearch
  readonly admit?: Admit
}
export const defaultSearchOptions: SearchOptions = { expand: 'webassembly', expected: 0, warm: 100, byField: true }

/**
 * Visits every state within the bounds breadth first, so that counterexamples are shortest. It stops early, at the end of a level,
 * once all `wanted` properties have been violated or, if `wanted` is empty, once any property has.
 */
export function explore(
  model: ClosedModel,
  limits: Limits = noLimits,
  progress: (now: Progress) => void = () => {},
  wanted: readonly string[] = [],
  options: SearchOptions = defaultSearchOptions,
): Report {
  const search = exploring(model, limits, wanted, options)
  for (;;) {
    const { done, value } = search.next()
    if (done) return value
    progress(value)
  }
}

/** `explore` as a generator that periodically yields its progress. */
export function* exploring(
  model: ClosedModel,
  limits: Limits,
  wanted: readonly string[],
  options: SearchOptions,
): Generator<Progress, Report> {
  return yield* new Search(model, limits, wanted, { ...options, full: limits.full }).run()
}

/** A breadth-first search, level by level. `SpreadSearch` overrides `engine`, `run`, `begin` and `advance`. */
export class Search {
  #engine: LocalEngine | undefined
  protected depth = 1
  /** The number of states that were not expanded because they violate a bound. */
  protected bounded = 0
  readonly #options: SearchOptions
  protected readonly space: Space
  protected readonly limits: Limits
  readonly #wanted: readonly string[]
  protected readonly checked: readonly Role[]
  /** The indices of the `sometimes` properties and antecedents that have not held yet. */
  readonly #unseen: Set<number>
  protected readonly found = new Map<string, Found>()
  readonly #guard: LimitGuard
  protected readonly listener: SearchListener
  #coverage: Coverage
  #whyUnreduced: string | undefined
  /** The first state of the level, the next state to expand, and the end of the level. */
  #from = 0
  protected parent = 0
  protected to = 1

  constructor(model: ClosedModel, limits: Limits, wanted: readonly string[], options: SearchOptions) {
    this.#options = options
    this.#coverage = new Coverage(model)
    const space = new Space(model, this.#coverage.sites)
    this.space = space
    this.limits = limits
    this.#guard = new LimitGuard(limits, space.parts)
    this.#wanted = wanted
    this.checked = checkedProperties(space.parts)
    this.#unseen = new Set(
      this.checked.flatMap((one, q) => (one.role === 'sometimes' || one.role === 'antecedent' ? [q] : [])),
    )
    this.listener = {
      stopped: (parent: number, outcome: Outcome) => this.#stopped(parent, outcome),
      failed: (index: number, property: string, text: string) =>
        this.#note({ property, text, index, last: { failed: property } }),
      mismatched: (q: number, index: number) => this.#mismatched(q, index),
    }
  }

  /** The engine is selected by `begin`, or on first use if a checkpoint or a limit comes before the initial state. */
  get #local(): LocalEngine {
    this.#engine ??= selectEngine(this.#context, { ...this.#options, byField: false })
    return this.#engine
  }

  protected get engine(): Engine {
    return this.#local
  }

  get #context(): EngineContext {
    return { space: this.space, checked: this.checked, listener: this.listener }
  }

  /** An estimate of the memory in use. */
  get bytes(): number {
    return this.engine.bytes + this.space.parts.bytes
  }

  *run(): Generator<Progress, Report> {
    const safe = yield* this.#safe()
    const limit = this.limit.bind(this)
    const refines = yield* refined(this.space, safe, this.#wanted, limit, phase => this.#during(phase))
    const outcome = yield* this.#live(refines)
    const { engine, space, depth } = this
    return withoutRoot(space, {
      model: space.model.name,
      distinct: engine.count,
      generated: engine.generated,
      depth,
      ...outcome,
      bytes: this.bytes,
      ...(this.#options.reduce && engine.reduced !== undefined && { reduced: engine.reduced }),
      ...(this.#whyUnreduced !== undefined && { whyUnreduced: this.#whyUnreduced }),
      oneSided: this.#coverage.oneSided(),
      coverage: this.#coverage.counts,
      neverTaken: neverTaken(space.parts),
      bounded: this.bounded,
      reducerRuns: space.parts.locals.reduce((sum, one) => sum + one.outcomes.length, engine.reducerRuns ?? 0),
    })
  }

  *#safe(): Generator<Progress, Conclusion> {
    this.space.parts.pulse = reached => {
      const limit = reached ?? this.limits.enough()
      if (limit) throw new LimitReached(limit)
    }
    try {
      return (yield* this.begin()) ? yield* this.#levels() : this.#conclude()
    } catch (error) {
      if (error instanceof LimitReached) return this.#incomplete(error.message)
      if (!(error instanceof HeapFull)) throw error
      return this.#incomplete('memory')
    }
  }

  /** Checks liveness, once the safety search is complete and has found no violation. */
  *#live(safe: Conclusion): Generator<Progress, Conclusion> {
    const over = safe.verdict === 'violated' || safe.verdict === 'incomplete'
    if (over || !this.space.model.properties.some(isLive)) return safe
    this.space.parts.pulse = () => {}
    const { engine, space } = this
    const graph = engine.graph?.() ?? explicit(space, { states: engine.count, edges: engine.generated })
    const search = liveness(space, safe, graph)
    let step = search.next()
    for (; !step.done; step = search.next()) {
      const limit = this.limit(step.value.bytes)
      if (limit !== undefined) return { ...this.#incomplete(limit), phase: step.value.name }
      yield this.#during(step.value)
    }
    return step.value
  }

  #during(phase: Phase): Progress {
    return Object.assign(this.progress(this.parent), { phase })
  }

  /** Stores the initial state, or the states of a checkpoint. Returns false if computing the initial state raises a runtime error. */
  protected *begin(): Generator<Progress, boolean> {
    const { resume } = this.#options
    if (resume) {
      const { engine } = this
      if (!engine.restore) throw new TypeError('a reduced search does not support checkpoints')
      this.restore(resume.checkpoint)
      engine.restore({ ...resume.checkpoint.engine, log: resume.log }, this.#options.admit)
      yield this.progress(this.parent)
      return true
    }
    const breach = this.space.begin()
    if (this.space.hasRoot) this.depth = 0
    if (breach !== undefined) this.#note({ property: 'breach', text: breach, index: 0 })
    for (const failure of this.space.parts.monitors.take()) this.#note({ ...failure, index: 0 })
    if (breach === undefined) {
      this.#whyUnreduced = whyUnreduced(this.#context, this.#options)
      this.#engine = selectEngine(this.#context, this.#whyUnreduced ? withoutOrder(this.#options) : this.#options)
    }
    this.#local.begin()
    if (breach === undefined && !this.space.hasRoot) this.#local.check(0, 1)
    return breach === undefined
  }

  *#levels(): Generator<Progress, Conclusion> {
    for (; this.parent < this.to; this.#from = this.to, this.to = this.engine.count) {
      if (this.parent === this.#from && this.found.size > 0 && this.#wanted.every(one => this.found.has(one))) break
      if (this.depth >= this.limits.depth) return this.#incomplete(`depth ${this.limits.depth}`)
      while (this.parent < this.to) yield* this.advance()
      if (this.engine.count > this.to) this.depth++
    }
    return this.#conclude()
  }

  /** Expands the next states of the level, or throws if a limit is reached. */
  protected *advance(): Generator<Progress, void> {
    const limit = this.limit()
    if (limit !== undefined) throw new LimitReached(limit)
    this.expand()
    yield this.progress(this.parent)
  }

  /** Expands a batch of states. If the kernels' memory is full, another engine takes over and repeats the batch. */
  protected expand(): void {
    const [engine, bounded, parent] = [this.#local, this.bounded, this.parent]
    const { count, generated } = engine
    try {
      this.parent = engine.expand(this.parent, this.to)
      engine.check(count, engine.count)
    } catch (error) {
      if (error instanceof LimitReached) {
        // A resumed search expands these states again, but the successors that are already stored must be checked now.
        engine.check(count, engine.count)
        engine.generated = generated
      }
      if (!(error instanceof HeapFull)) throw error
      this.parent = parent
      this.bounded = bounded
      engine.generated = generated
      // The other engine has a word for each part of a state, and keeps a copy of them all.
      const fits = !(error instanceof OutOfMemory || this.limits.full?.(8 * count * this.space.parts.width))
      const wider = fits && fallbackEngine(this.#context, engine, count, generated)
      if (!wider) {
        engine.truncate?.(count)
        throw error
      }
      this.#engine = wider
      this.expand()
    }
  }

  protected progress(parent: number): Progress {
    const { depth, engine } = this
    const { count, generated } = engine
    const bytes = () => this.bytes
    const save = engine.save?.bind(engine)
    return {
      depth,
      distinct: count,
      generated,
      frontier: count - parent,
      growing: () => growing(this.space.parts, engine.states),
      // This is a getter because it is rarely read and slow to compute.
      get bytes() {
        return bytes()
      },
      ...(save && { save: () => this.snapshot(save()) }),
    }
  }

  protected snapshot({ log, ...engine }: EngineState): SavedSearch {
    return { checkpoint: this.checkpoint(engine), log }
  }

  protected checkpoint(engine: Omit<EngineState, 'log'>): Checkpoint {
    // At the end of a level, the search resumes with the next level.
    const over = this.parent === this.to
    const [from, to] = over ? [this.to, engine.count] : [this.#from, this.to]
    const depth = over && to > from ? this.depth + 1 : this.depth
    const { bounded, parent, space } = this
    const [unseen, found] = [[...this.#unseen], [...this.found.values()]]
    const search = { depth, bounded, from, parent, to, unseen, closed: engine.closed, found }
    return checkpointOf(space, this.#coverage, engine, search)
  }

  /** Restores everything but the visited states. */
  protected restore({ search, parts, coverage }: Checkpoint): void {
    restoreParts(this.space, parts, this.#options.admit)
    restoreCoverage(this.#coverage, coverage)
    this.depth = search.depth
    this.bounded = search.bounded
    this.#from = search.from
    this.parent = search.parent
    this.to = search.to
    this.#unseen.clear()
    for (const q of search.unseen) this.#unseen.add(q)
    for (const one of search.found as Found[]) this.#note(one)
  }

  #stopped(index: number, { breach, unhandled }: Outcome): void {
    const property = unhandled ? ('unhandled' as const) : ('breach' as const)
    const text = breach ?? 'no machine of the stack handles this input'
    this.#note({ property, text, index, last: { stopped: property, text: breach } })
  }

  /**
   * Handles a state that violates an invariant or a bound, or satisfies a `sometimes` property or an antecedent. Only bounds are
   * evaluated again afterwards.
   */
  #mismatched(q: number, index: number): void {
    const check = this.checked[q] as Role
    const violation = violationOf(check, this.engine.value(q, index))
    if (violation) this.#note({ ...violation, index })
    if (check.role !== 'bound') {
      this.engine.close(q)
      this.#unseen.delete(q)
    } else if (this.engine.end(index)) this.bounded++
  }

  /** Records the first violation of each property, which is a shortest one in breadth-first order. */
  #note(found: Found): void {
    if (!this.found.has(found.property)) this.found.set(found.property, found)
  }

  /** Returns the name of a limit that has been reached, if any. `extraBytes` is memory in use outside the engine and the parts. */
  protected limit(extraBytes = 0): string | undefined {
    return this.#guard.reached(this.engine, extraBytes)
  }

  #findings(): Finding[] {
    const own = this.engine.takeCoverage?.()
    if (own) {
      // From here on the space only repeats steps that are already counted, so it keeps reporting to the old, discarded coverage.
      const all = new Coverage(this.space.model)
      for (const counts of [this.#coverage.counts, own]) all.adopt(counts)
      this.#coverage = all
    }
    this.space.parts.pulse = () => {}
    return [...this.found.values()].map(({ property, text, index, last }) => {
      const { path, steps } = pathTo(this.space, this.engine, index, last)
      return withLeadIn(this.space, withWitness(this.space, { property, text, length: path.length, path, steps }))
    })
  }

  #incomplete(limit: string): Conclusion {
    const findings = this.#findings()
    const grew = (this.engine.sizes?.() ?? this.space.parts.sizes()).slice(0, 3)
    const checked = [...this.#unseen].map(q => this.checked[q] as Role)
    const unseen = checked.filter(one => one.role === 'sometimes').map(one => one.evaluator.property.name)
    const verdict = findings.length > 0 ? 'violated' : 'incomplete'
    return {
      verdict,
      findings,
      vacuous: [],
      limit,
      unseen,
      grew,
      growing: growing(this.space.parts, this.engine.states),
    }
  }

  #conclude(): Conclusion {
    const findings = this.#findings()
    if (findings.length > 0) return { verdict: 'violated', findings, vacuous: [] }
    return withoutViolation(
      this.space,
      [...this.#unseen].map(q => (this.checked[q] as Role).evaluator.property),
    )
  }
}
