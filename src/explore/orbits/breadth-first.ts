import type { ClosedProperty, View } from '../model/closed.ts'
import { propertyValueOf } from '../model/property-value.ts'
import { type StateCheck, stateChecksOf, usualValueOf, violationOf } from '../model/state-checks.ts'
import { type Conclusion, type Finding, LimitReached, type Limits, type Progress } from '../results/report.ts'
import { changesOf, textOf } from '../results/step-text.ts'
import { withoutViolation } from '../results/vacuity.ts'
import { viewOf } from '../state/property-evaluator.ts'
import type { Space } from '../world/space.ts'
import { ConcreteStates } from './concrete-states.ts'
import { actionsTo, type ConcreteTrace, replay, replaySimplified } from './counterexample.ts'
import type { DataAbstraction } from './data-abstraction.ts'
import type { IdChoices } from './id-order.ts'
import type { Orbit } from './orbit.ts'
import { PropertyCache } from './property-cache.ts'
import { livelock, maxRingStates, tooManyStates } from './ring-search.ts'
import { StateStore } from './state-store.ts'
import type { Symmetry } from './symmetry.ts'

const traces = new WeakMap<Finding, ConcreteTrace>()

/**
 * Returns the replayed counterexample of a finding of `exploringOrbits`. Such a finding has an empty `path`, because
 * the action indices of this search mean nothing to the full search.
 */
export function traceOf(finding: Finding): ConcreteTrace | undefined {
  return traces.get(finding)
}

/**
 * `shortest` finds one shortest counterexample for each property. `patterns` keeps checking a violated invariant, and
 * reports the first counterexample that it meets for each pattern of actions (see `patternOf`). It does not expand a
 * state that violates a `wanted` invariant, which is one that the caller seeks a counterexample to.
 */
export type SearchMode = 'shortest' | 'patterns'

/** The units of work that were spent, summed over all restarts. */
export interface Effort {
  spent: number
}

interface Check extends StateCheck {
  readonly cache: PropertyCache
}

interface Violation {
  readonly property: string
  readonly text: string
  /** The number of the violating state or, if `action` is set, of the state in which that action fails. */
  readonly index: number
  readonly action?: number
}

/** One breadth-first search over orbits, level by level, which checks each new state as it is stored. */
export class OrbitSearch {
  readonly store: StateStore
  generated = 0
  depth = 1
  bounded = 0
  readonly #space: Space
  readonly #limits: Limits
  readonly #wanted: readonly string[]
  readonly #concrete: ConcreteStates
  #checks: Check[]
  /** The reachability goals and antecedents that no state has satisfied yet. */
  readonly #unseen: Set<Check>
  readonly #abstraction: DataAbstraction
  #violations = new Map<string, Violation>()
  /** The violations that were known when the current level began. */
  #violationsBeforeLevel = new Map<string, Violation>()
  /** The states that are stored but not expanded. */
  readonly #pruned = new Set<number>()
  readonly #mode: SearchMode
  /** The number of the first state in the level that is being generated. */
  #levelStart = 0
  readonly #effort: Effort
  /** The search has ended, and `#charge` no longer checks the limits. */
  #limitsOff = false
  /** Some ring had too many states, so its outcomes are missing from the search. */
  #skippedRing = false

  constructor(
    space: Space,
    limits: Limits,
    wanted: readonly string[],
    symmetry: Symmetry,
    abstraction: DataAbstraction,
    choices: IdChoices,
    effort: Effort,
    mode: SearchMode,
  ) {
    this.#mode = mode
    this.#effort = effort
    this.#space = space
    this.#limits = limits
    this.#wanted = wanted
    this.store = new StateStore(space.parts, symmetry, abstraction, choices, cost => this.#charge(cost))
    this.#abstraction = abstraction
    this.#concrete = new ConcreteStates(space.parts, this.store.templates, abstraction)
    this.#checks = stateChecksOf(space.model).map(one => ({
      ...one,
      cache: new PropertyCache(one.property, this.store.templates),
    }))
    this.#unseen = new Set(this.#checks.filter(({ role }) => role === 'sometimes' || role === 'antecedent'))
  }

  *run(): Generator<Progress, Conclusion> {
    try {
      return yield* this.#levels()
    } catch (error) {
      if (!(error instanceof LimitReached)) throw error
      // The steps of this level were not rechecked against new abstract values, so its violations are discarded.
      if (this.#abstraction.needsRecheck) this.#violations = this.#violationsBeforeLevel
      return this.#incomplete(error.message)
    }
  }

  *#levels(): Generator<Progress, Conclusion> {
    const { store } = this
    let count = 0
    store.begin((_action, next, stopped) => this.#visit(-1, count++, next, stopped))
    for (let from = 0, to = store.count; from < to; from = to, to = store.count) {
      if (
        this.#mode === 'shortest' &&
        this.#violations.size > 0 &&
        this.#wanted.every(name => this.#violations.has(name))
      )
        break
      if (this.depth >= this.#limits.depth) return this.#incomplete(`depth ${this.#limits.depth}`)
      this.#levelStart = to
      this.#violationsBeforeLevel = new Map(this.#violations)
      for (let parent = from; parent < to; parent++) {
        if (store.isSubsumed(parent) || this.#pruned.has(parent)) continue
        let actionIndex = 0
        const expansion = store.successors.expand(store.at(parent), (action, next, stopped) => {
          this.#space.fired[action.kind] = (this.#space.fired[action.kind] as number) + 1
          this.#visit(parent, actionIndex++, next, stopped, action.kind)
        })
        for (const _ of expansion) if (this.#charge(1)) yield this.#progress(parent)
      }
      this.#abstraction.recheck(hasGrown => store.templates.stepsUnchanged(hasGrown))
      if (store.count > to) this.depth++
    }
    return this.#skippedRing ? this.#incomplete(`${maxRingStates} states in one ring`) : this.#conclude()
  }

  /** Stores and checks a successor, or records the failure of the action that should have led to it. */
  #visit(
    parent: number,
    action: number,
    next: Orbit,
    stopped?: { breach?: string; unhandled?: boolean },
    kind = -1,
  ): void {
    this.generated++
    if (stopped?.breach === tooManyStates.breach) {
      this.#skippedRing = true
      return
    }
    if (stopped) {
      const property = stopped.unhandled ? 'unhandled' : 'breach'
      const text = stopped.breach ?? 'no machine of the stack handles this input'
      this.#record({ property, text, index: parent, action })
      return
    }
    const { count } = this.store
    const pattern = this.#mode === 'patterns' ? patternOf(this.store, parent, kind) : ''
    if (this.store.add(next, parent, action, this.#levelStart, kind, pattern) === count) this.#check(count)
  }

  /** Evaluates the remaining checks in a new state. Properties are not evaluated while a ring is open. */
  #check(index: number): void {
    const state = this.store.at(index)
    if (this.store.successors.isOpen(state)) return
    let view: View | undefined
    const lazyView = () => {
      view ??= this.#concrete.viewOf(state)
      return view
    }
    for (const check of this.#checks) {
      const { cache, role } = check
      const value = cache.evaluate(state, lazyView)
      if (value === usualValueOf(role)) continue
      const violation = violationOf(check, value)
      if (violation) this.#record({ ...violation, index })
      if (role === 'always' && this.#mode === 'patterns') {
        if (this.#wanted.includes(check.property.name)) this.#pruned.add(index)
        continue
      }
      if (role === 'bound') {
        if (!this.#pruned.has(index)) this.bounded++
        this.#pruned.add(index)
        continue
      }
      this.#checks = this.#checks.filter(other => other !== check)
      this.#unseen.delete(check)
    }
  }

  #record(violation: Violation): void {
    const name =
      this.#mode === 'patterns' ? `${violation.property} ${patternOf(this.store, violation.index)}` : violation.property
    if (!this.#violations.has(name)) this.#violations.set(name, violation)
  }

  /**
   * Charges work, and throws `LimitReached` at a limit. Memory and the caller's limit are checked only once in 16 units; the
   * result says whether this call checked them.
   */
  #charge(cost: number): boolean {
    if (this.#limitsOff) return false
    const { states, bytes, work = Number.POSITIVE_INFINITY, enough } = this.#limits
    if (this.store.count >= states) throw new LimitReached(`${states} states`)
    if (this.#effort.spent >= work) throw new LimitReached(`${work} units of work`)
    const before = this.#effort.spent
    this.#effort.spent += cost
    if (Math.floor(before / 16) === Math.floor(this.#effort.spent / 16)) return false
    if (this.store.bytes >= bytes) throw new LimitReached(`${Math.round(bytes / 2 ** 20)} MB`)
    const limit = enough()
    if (limit) throw new LimitReached(limit)
    return true
  }

  #progress(parent: number): Progress {
    const { count, bytes } = this.store
    return { depth: this.depth, distinct: count, generated: this.generated, frontier: count - parent, bytes }
  }

  /** Turns each violation into a replayed counterexample. Throws if the replay does not confirm the violation. */
  #findings(): Finding[] {
    // Rebuilding a path expands its states again, and a limit must not interrupt that.
    this.#limitsOff = true
    const { parts } = this.#space
    const { templates } = this.store
    return [...this.#violations.values()].map(({ property, text, index, action }) => {
      const actions = actionsTo(this.store, index, action)
      const firstOfRole = (node: number) => templates.firstNode(templates.roleOf[node] as number)
      const violates = (candidate: ConcreteTrace) => this.#violates(property, candidate)
      const trace =
        this.#mode === 'shortest'
          ? replaySimplified(parts, actions, firstOfRole, violates)
          : replay(parts, actions, firstOfRole)
      // A livelock has no finite order of deliveries, so only the path to its ring is replayed.
      if (text !== livelock.breach && !violates(trace))
        throw new Error(`the counterexample to ${property} does not replay`)
      const steps = trace.steps.map((step, i) => {
        const before = trace.steps[i - 1]?.next ?? trace.first
        const description = `${textOf(parts, before, step)}${step.why === undefined ? '' : ` (${step.why})`}`
        return {
          action: i,
          text: step.breach === undefined ? description : `${description}: ${step.breach}`,
          changes: step.breach === undefined ? changesOf(parts, before, step.next) : [],
        }
      })
      const finding = { property, text, length: steps.length, path: [], steps }
      traces.set(finding, trace)
      return finding
    })
  }

  /**
   * Checks that a concrete trace violates the property: its last state falsifies the invariant or causes a runtime error
   * in another property or bound, or it ends in a runtime error. An unhandled input is accepted without a check.
   */
  #violates(property: string, { parts, first, initialBreach, steps }: ConcreteTrace): boolean {
    const { properties, antecedents, bounds } = this.#space.model
    const last = steps.at(-1)
    const valueAtEnd = (one: ClosedProperty) => propertyValueOf(() => one.evaluate(viewOf(parts, last?.next ?? first)))
    const invariant = properties.find(one => one.name === property && one.temporal === 'always')
    if (invariant) return valueAtEnd(invariant) !== true
    const others = [...properties, ...antecedents, ...bounds].filter(one => one.name === property)
    if (others.some(one => typeof valueAtEnd(one) === 'string')) return true
    return (last?.breach ?? initialBreach) !== undefined || property === 'unhandled'
  }

  #incomplete(limit: string): Conclusion {
    const findings = this.#findings()
    const grew = this.#space.parts.sizes().slice(0, 3)
    const unseen = [...this.#unseen].filter(one => one.role === 'sometimes').map(one => one.cache.property.name)
    return { verdict: findings.length > 0 ? 'violated' : 'incomplete', findings, vacuous: [], limit, unseen, grew }
  }

  #conclude(): Conclusion {
    const findings = this.#findings()
    if (findings.length > 0) return { verdict: 'violated', findings, vacuous: [] }
    return withoutViolation(
      this.#space,
      [...this.#unseen].map(one => one.cache.property),
    )
  }
}

/**
 * Returns the pattern of the path to a state, optionally extended by an action of kind `last`: the kinds of its actions
 * from last to first, with consecutive repetitions collapsed.
 */
function patternOf(store: StateStore, index: number, last?: number): string {
  const kinds = last === undefined ? [] : [last]
  for (let at = index; at >= 0; at = store.parent(at))
    if (kinds.at(-1) !== store.actionKind(at)) kinds.push(store.actionKind(at))
  return `${kinds}`
}
