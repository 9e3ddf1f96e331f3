import type { ClosedModel, ClosedProperty } from '../model/closed.ts'
import { show } from '../model/difference.ts'
import type { Mapped } from '../results/mapped.ts'
import { replay } from '../results/path.ts'
import type { Conclusion, Finding, Phase } from '../results/report.ts'
import { Interner, PairTable } from '../tables/pairs.ts'
import { Space } from '../world/space.ts'
import { CandidateSets } from './candidates.ts'
import { nowhere, Observed } from './observed.ts'

/** A counterexample lists the abstract model's alternatives if they take no more characters than this. */
const longestAlternatives = 200

/**
 * Checks a model's `refines` properties and adds the results to the conclusion of the safety search. After a violation, only those
 * that are `wanted` are checked. `limit` is polled with the bytes that this pass holds.
 */
export function* refined<Progress>(
  space: Space,
  safe: Conclusion,
  wanted: readonly string[],
  limit: (bytes: number) => string | undefined,
  progress: (phase: Phase) => Progress,
): Generator<Progress, Conclusion> {
  if (safe.limit !== undefined) return safe
  const findings = [...safe.findings]
  let undecided: string | undefined
  for (const property of space.model.properties) {
    if (!property.abstract || (safe.verdict === 'violated' && !wanted.includes(property.name))) continue
    space.parts.pulse = () => {}
    const check = new Refinement(space, property, property.abstract)
    const search = check.run()
    let step = search.next()
    for (; !step.done; step = search.next()) {
      const met = limit(check.bytes)
      if (met !== undefined) return concluded(safe, findings, met)
      yield progress({ name: 'refinement', bytes: check.bytes })
    }
    if (step.value) findings.push(step.value)
    else undecided ??= check.undecided
  }
  return concluded(safe, findings, undecided)
}

/** Checks a model's `refines` properties on one run. */
export function* refinementsAlong(space: Space, path: readonly number[]): Generator<void, Conclusion> {
  const findings: Finding[] = []
  let undecided: string | undefined
  for (const property of space.model.properties) {
    if (!property.abstract) continue
    const check = new Refinement(space, property, property.abstract)
    const found = yield* check.run([0, ...path])
    if (found) findings.push(found)
    else undecided ??= check.undecided
  }
  return concluded({ verdict: 'holds', findings: [], vacuous: [] }, findings, undecided)
}

function concluded(safe: Conclusion, findings: readonly Finding[], limit: string | undefined): Conclusion {
  if (findings.length > 0) return { verdict: 'violated', findings, vacuous: [], ...(limit !== undefined && { limit }) }
  return limit === undefined ? safe : { verdict: 'incomplete', findings, vacuous: [], limit }
}

/**
 * Checks trace inclusion up to stuttering: a breadth-first search over pairs of a concrete state and the set of abstract states that
 * match the path to it. An empty set is a violation.
 */
class Refinement {
  readonly #space: Space
  readonly #property: ClosedProperty
  readonly #model: ClosedModel
  readonly #values = new Interner<Mapped>()
  readonly #concrete: Observed
  readonly #abstract: Observed
  readonly #sets: CandidateSets
  readonly #seen = new PairTable()
  /** Four numbers for each pair: its state, its set, the pair before it, and the action from there. */
  readonly #pairs: number[] = []
  /** Set to a bound of the abstract model if a step may have had its match beyond it. */
  undecided: string | undefined

  constructor(space: Space, property: ClosedProperty, model: ClosedModel) {
    this.#space = space
    this.#property = property
    this.#model = model
    this.#concrete = new Observed(space, property, this.#values)
    this.#abstract = new Observed(new Space(model, () => {}), model.properties[0] as ClosedProperty, this.#values)
    this.#sets = new CandidateSets(this.#abstract)
  }

  get bytes(): number {
    return this.#concrete.bytes + this.#sets.bytes + this.#values.bytes + this.#seen.bytes + this.#pairs.length * 8
  }

  /** With `only`, the search takes just these actions, of which the first leads to state 0. */
  *run(only?: readonly number[]): Generator<void, Finding | undefined> {
    const { breach } = this.#abstract
    if (breach !== undefined) return this.#finding([], { text: `${this.#model.name} cannot begin: ${breach}` })
    for (let pair = -1; 4 * pair < this.#pairs.length; pair++) {
      if (pair % 1024 === 0) yield
      const set = pair < 0 ? this.#sets.start : this.#part(pair, 1)
      const targets = pair < 0 ? this.#concrete.initial : (this.#concrete.successors(this.#part(pair, 0)) ?? [])
      for (let action = 0; action < targets.length; action++) {
        const target = targets[action] as number
        if (target === nowhere || (only && action !== only[pair + 1])) continue
        const value = this.#concrete.value(target)
        let next = this.#sets.known(set, value)
        if (next < 0) next = yield* this.#sets.follow(set, value)
        const passed = this.#concrete.passedValues(this.#part(pair, 0), action)
        if (passed) next = yield* this.#sets.alsoThrough(set, [...passed, value], next)
        const violation = next === set ? undefined : this.#violation(set, next)
        if (violation) return this.#finding(this.#pathTo(pair, action), violation)
        const undecided = next !== set && this.#sets.at(next).states.length === 0
        if (undecided || (!only && this.#seen.get(target, next) >= 0)) continue
        this.#seen.set(target, next, 0)
        this.#pairs.push(target, next, pair, action)
      }
    }
    return undefined
  }

  #part(pair: number, place: number): number {
    return this.#pairs[4 * pair + place] as number
  }

  /** Describes the violation in a step between two sets, if it is certain that there is one. */
  #violation(from: number, to: number): Pick<Finding, 'text' | 'mapped'> | undefined {
    const { value, states } = this.#sets.at(to)
    const after = this.#values.at(value)
    if ('breach' in after) return { text: after.breach }
    if (states.length > 0) return undefined
    const { name } = this.#model
    const { cut } = this.#sets.at(to)
    if (cut !== undefined) {
      this.undecided ??= `bound ${cut} of ${name}`
      return undefined
    }
    const allowed = this.#sets.nextValues(from)
    for (const one of allowed.map(id => this.#values.at(id))) if ('breach' in one) return { text: one.breach }
    const first = from === this.#sets.start
    const before = this.#sets.at(from).value
    const mapped = (this.#model.properties[0]?.mapping?.texts ?? []).map((expression, i) => ({
      expression,
      ...(!first && { before: this.#shown(before)[i] as string }),
      after: this.#shown(value)[i] as string,
    }))
    const text = (id: number) => this.#shown(id).join(', ')
    const listed = allowed.map(text).join('; ') || 'no change here'
    const violation = first
      ? `does not begin with ${text(value)}`
      : `has no step from ${text(before)} to ${text(value)}`
    return { text: `${name} ${violation}${listed.length > longestAlternatives ? '' : `. It allows ${listed}`}`, mapped }
  }

  #shown(value: number): string[] {
    const mapped = this.#values.at(value)
    return 'breach' in mapped ? [] : mapped.values.items.map(one => show(one))
  }

  #pathTo(last: number, action: number): number[] {
    const path = [action]
    for (let pair = last; pair >= 0; pair = this.#part(pair, 2)) path.push(this.#part(pair, 3))
    // The first entry only leads to state 0.
    return path.reverse().slice(1)
  }

  #finding(path: readonly number[], violation: Pick<Finding, 'text' | 'mapped'>): Finding {
    return {
      property: this.#property.name,
      ...violation,
      length: path.length,
      path,
      steps: replay(this.#space, path).steps,
    }
  }
}
