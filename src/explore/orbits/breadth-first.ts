import type { View } from '../model/closed.ts'
import { neverFired } from '../results/coverage.ts'
import { type Conclusion, type Finding, Limited, type Limits, type Progress } from '../results/report.ts'
import { changesOf, textOf } from '../results/words.ts'
import { rulingOf, viewOf } from '../state/judge.ts'
import type { Space } from '../world/space.ts'
import { ConcreteStates } from './concrete-states.ts'
import { actionsTo, type ConcreteTrace, replay, replaySimplified } from './counterexample.ts'
import type { DataAbstraction } from './data-abstraction.ts'
import type { IdChoices } from './id-order.ts'
import type { Orbit } from './orbit.ts'
import { PropertyCache } from './property-cache.ts'
import { StateStore } from './state-store.ts'
import type { Symmetry } from './symmetry.ts'

const traces = new WeakMap<Finding, ConcreteTrace>()

/** Of a finding of `exploringOrbits`, which has no path of action indices, the way there node by node. */
export function traceOf(finding: Finding): ConcreteTrace | undefined {
  return traces.get(finding)
}

/**
 * `shortest`: of each property one way to violate it. `sorts`: of each wanted property, and each sort of ways (`sortOf`), a
 * shortest one; ways do not go on from where a wanted property is violated.
 */
export type SearchMode = 'shortest' | 'patterns'

type Role = 'always' | 'sometimes' | 'antecedent' | 'bound'

/** How often the search has looked at its limits, since it first began. */
export interface Effort {
  spent: number
}

interface Check {
  readonly cache: PropertyCache
  readonly role: Role
}

interface Violation {
  readonly property: string
  readonly text: string
  /** The state it is in, or that before the action. */
  readonly index: number
  readonly action?: number
}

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
  readonly #unseen: Set<Check>
  readonly #abstraction: DataAbstraction
  #violations = new Map<string, Violation>()
  /** What was found before this level. */
  #violationsBeforeLevel = new Map<string, Violation>()
  readonly #pruned = new Set<number>()
  readonly #mode: SearchMode
  /** The first state of the level that is being made. */
  #levelStart = 0
  readonly #effort: Effort
  /** All limits have been looked at for the last time. */
  #limitsOff = false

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
    const { properties, antecedents, bounds } = space.model
    const checkAs = (role: Role) => (property: (typeof properties)[number]) => ({
      cache: new PropertyCache(property, this.store.templates),
      role,
    })
    this.#checks = [
      ...properties.filter(one => one.temporal === 'always').map(checkAs('always')),
      ...properties.filter(one => one.temporal === 'sometimes').map(checkAs('sometimes')),
      ...antecedents.map(checkAs('antecedent')),
      ...bounds.map(checkAs('bound')),
    ]
    this.#unseen = new Set(this.#checks.filter(({ role }) => role === 'sometimes' || role === 'antecedent'))
  }

  *run(): Generator<Progress, Conclusion> {
    try {
      return yield* this.#levels()
    } catch (error) {
      if (!(error instanceof Limited)) throw error
      // What was learnt in this level may make a difference to what was found in it.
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
        this.#mode === 'shortest' && this.#violations.size > 0 && this.#wanted.every(name => this.#violations.has(name))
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
    return this.#conclude()
  }

  #visit(
    parent: number,
    action: number,
    next: Orbit,
    stopped?: { breach?: string; unhandled?: boolean },
    kind = -1,
  ): void {
    this.generated++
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
      const { name, text } = cache.property
      if (value === (role === 'always' || role === 'bound')) continue
      if (typeof value === 'string') this.#record({ property: name, text: value, index })
      else if (role === 'always') this.#record({ property: name, text, index })
      if (role === 'always' && this.#mode === 'patterns') {
        if (this.#wanted.includes(name)) this.#pruned.add(index)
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

  /** Looks at the limits, and throws when one is reached; gives whether it looked at all of them. */
  #charge(cost: number): boolean {
    if (this.#limitsOff) return false
    const { states, bytes, work = Number.POSITIVE_INFINITY, enough } = this.#limits
    if (this.store.count >= states) throw new Limited(`${states} states`)
    if (this.#effort.spent >= work) throw new Limited(`${work} units of work`)
    const before = this.#effort.spent
    this.#effort.spent += cost
    if (Math.floor(before / 16) === Math.floor(this.#effort.spent / 16)) return false
    if (this.store.bytes >= bytes) throw new Limited(`${Math.round(bytes / 2 ** 20)} MB`)
    const limit = enough()
    if (limit) throw new Limited(limit)
    return true
  }

  #progress(parent: number): Progress {
    const { count, bytes } = this.store
    return { depth: this.depth, distinct: count, generated: this.generated, frontier: count - parent, bytes }
  }

  #findings(): Finding[] {
    // The way to a state is looked for among all that its parents come to, also where a limit ended that in the middle.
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
      if (!violates(trace)) throw new Error(`the counterexample to ${property} does not replay`)
      const steps = trace.steps.map((step, i) => {
        const before = trace.steps[i - 1]?.next ?? trace.first
        const description = `${textOf(parts, before, step)}${step.why === undefined ? '' : ` (${step.why})`}`
        return {
          ...{ action: i, text: step.breach === undefined ? description : `${description}: ${step.breach}` },
          changes: step.breach === undefined ? changesOf(parts, before, step.next) : [],
        }
      })
      const finding = { property, text, length: steps.length, path: [], steps }
      traces.set(finding, trace)
      return finding
    })
  }

  /** Nodes with names, nothing left out: what is shown violates what it is said to, or the search without names is wrong. */
  #violates(property: string, { parts, first, steps }: ConcreteTrace): boolean {
    const invariant = this.#space.model.properties.find(one => one.name === property && one.temporal === 'always')
    const last = steps.at(-1)
    return invariant
      ? rulingOf(() => invariant.evaluate(viewOf(parts, last?.next ?? first))) !== true
      : last?.breach !== undefined || property === 'unhandled'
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
    const unseen = [...this.#unseen].map(({ role, cache }) => {
      const { name, line, file } = cache.property
      if (role === 'sometimes') return `sometimes ${name}`
      return `a condition of always ${name.replace(/ \d+$/, '')} (${file}:${line})`
    })
    const vacuous = [...unseen, ...neverFired(this.#space)]
    return { verdict: vacuous.length > 0 ? 'vacuous' : 'holds', findings, vacuous }
  }
}

/** What happens on the way to a state, and on by an action of a kind; of several of a kind in a row one. */
function patternOf(store: StateStore, index: number, last?: number): string {
  const kinds = last === undefined ? [] : [last]
  for (let at = index; at >= 0; at = store.parent(at))
    if (kinds.at(-1) !== store.actionKind(at)) kinds.push(store.actionKind(at))
  return `${kinds}`
}
