import { initialBudgets } from '../state/budgets.ts'
import type { Parts } from '../state/parts.ts'
import { packed, unpacked } from '../tables/packing.ts'
import { Bisimulation } from './bisimulation.ts'
import { canonicalOrder, decode, encode, mergeGroups, permuted, sameLabel } from './counter-state.ts'
import { betweenRings } from './counter-updates.ts'
import type { DataAbstraction } from './data-abstraction.ts'
import type { IdChoices } from './id-order.ts'
import { type DroppedConstraint, reduceIdOrder } from './id-order-reduction.ts'
import { isImpliedBy, type OrderConstraints, separateIdOrder } from './id-order-subsumption.ts'
import type { Orbit, Visit } from './orbit.ts'
import { RingOutcomes } from './ring-outcomes.ts'
import { RingStatuses } from './ring-status.ts'
import { Successors } from './successors.ts'
import type { Symmetry } from './symmetry.ts'
import { Templates } from './templates.ts'
import type { ChargeWork } from './work.ts'

/**
 * The visited set of the search, with the parent and action of each state. States are numbered in order of insertion.
 *
 * A state is not added if a stored state subsumes it: the two are equal up to symmetry, except that the stored one has
 * at least as much of every budget and no additional constraint on the id order. The stored state can then simulate
 * every run of the new one, and it is no deeper, so shortest counterexamples are preserved.
 */
export class StateStore {
  readonly templates: Templates
  readonly successors: Successors
  readonly #parts: Parts
  readonly #bisimulation: Bisimulation
  readonly #encodings: string[] = []
  /** The constraints on the id order, for each state. */
  readonly #constraints: OrderConstraints[] = []
  readonly #budgets: (readonly number[])[] = []
  readonly #parents: number[] = []
  readonly #actions: number[] = []
  readonly #actionKinds: number[] = []
  /**
   * The states, indexed by their encoding without the id order and the budgets. These are the candidates for
   * subsumption.
   */
  readonly #byShape = new Map<string, number[]>()
  /** The states with a final ring, indexed by pattern, monitor state and bisimulation class. */
  readonly #byBisimulationClass = new Map<string, number>()
  readonly #subsumed = new Set<number>()
  #characters = 0

  constructor(parts: Parts, symmetry: Symmetry, abstraction: DataAbstraction, choices: IdChoices, charge: ChargeWork) {
    const { model } = parts
    const { views } = model.world
    if (!views) throw new TypeError('only a world of views has orbits')
    this.#parts = parts
    this.templates = new Templates(parts, views, symmetry, abstraction, choices, charge)
    const statuses = new RingStatuses()
    const reads = [...model.properties, ...model.antecedents, ...model.bounds].flatMap(one => one.reads.fields)
    this.#bisimulation = new Bisimulation(this.templates, reads, parts.monitors)
    const ringOutcomes = new RingOutcomes(this.templates, statuses, this.#bisimulation, charge)
    this.successors = new Successors(parts, this.templates, ringOutcomes, statuses)
  }

  get count(): number {
    return this.#encodings.length
  }

  /** An estimate of the memory in use. */
  get bytes(): number {
    return 2 * this.#characters + 160 * this.count + 400 * this.templates.size + this.#parts.bytes
  }

  begin(visit: Visit): void {
    this.successors.begin(initialBudgets(this.#parts.model.world), visit)
  }

  /**
   * Tests whether a state that was added later to the same level subsumes this one, so that it need not be expanded.
   */
  isSubsumed(index: number): boolean {
    return this.#subsumed.has(index)
  }

  at(index: number): Orbit {
    const numbers = unpacked(this.#encodings[index] as string)
    const next = this.templates.roles.map(() => 0)
    const counters = decode(numbers, 1, (template, count) => {
      const { role } = this.templates.at(template)
      const from = next[role] as number
      next[role] = from + count
      return (this.templates.roles[role] as readonly number[]).slice(from, from + count)
    })
    return { counters, monitors: numbers[0] as number, budgets: this.#budgets[index] as readonly number[] }
  }

  parent(index: number): number {
    return this.#parents[index] as number
  }
  /** Returns the index, among the actions of the parent, of the action that first reached a state. */
  action(index: number): number {
    return this.#actions[index] as number
  }

  /** Returns the kind of that action, or -1 for an initial state. */
  actionKind(index: number): number {
    return this.#actionKinds[index] as number
  }

  /**
   * Returns the number of a stored state that stands for `state`, and adds it if there is none. `levelStart` is the
   * number of the first state at the same depth. A state with a final ring is also represented by a bisimilar state
   * with the same `pattern`, which lists the kinds of action on its path (see `SearchMode`).
   */
  add(state: Orbit, parent: number, action: number, levelStart: number, actionKind: number, pattern = ''): number {
    const { counters } = this.canonical(state)
    const classKey = this.successors.isFinal(state) ? this.#bisimulation.keyOf(counters) : undefined
    if (classKey === undefined)
      return this.#addCanonical({ ...state, counters }, parent, action, levelStart, actionKind)
    const key = `${pattern} ${state.monitors} ${classKey}`
    const existing = this.#byBisimulationClass.get(key)
    if (existing !== undefined) return existing
    const index = this.#addCanonical({ ...state, counters }, parent, action, levelStart, actionKind)
    this.#byBisimulationClass.set(key, index)
    return index
  }

  /** Adds a canonical state unless it is subsumed, and marks the states of its own level that it subsumes. */
  #addCanonical(state: Orbit, parent: number, action: number, levelStart: number, actionKind: number): number {
    const { counters } = state
    const { shape, constraints, classOf } = separateIdOrder(counters)
    const shapeKey = packed([state.monitors, ...encode(shape)])
    const { budgets } = state
    const candidates = this.#byShape.get(shapeKey)
    for (const other of candidates ?? [])
      if (dominates(this.#budgets[other] as readonly number[], budgets))
        if (isImpliedBy(this.#constraints[other] as OrderConstraints, constraints, classOf)) return other
    for (const other of candidates ?? [])
      if (other >= levelStart && dominates(budgets, this.#budgets[other] as readonly number[]))
        if (isImpliedBy(constraints, this.#constraints[other] as OrderConstraints, classOf)) this.#subsumed.add(other)
    const index = this.#encodings.length
    const encoding = constraints.count === 0 ? shapeKey : packed([state.monitors, ...encode(counters)])
    const twin = candidates?.find(other => this.#encodings[other] === encoding)
    this.#encodings.push(twin === undefined ? encoding : (this.#encodings[twin] as string))
    if (twin === undefined) this.#characters += encoding.length
    this.#constraints.push(constraints)
    this.#budgets.push(budgets)
    this.#parents.push(parent)
    this.#actions.push(action)
    this.#actionKinds.push(actionKind)
    if (candidates) candidates.push(index)
    else this.#byShape.set(shapeKey, [index])
    return index
  }

  /**
   * Returns the canonical representative of a state, abstracted as between rings even if a ring is open. The nodes keep their
   * indices, so a caller can follow them. `onDropped` receives each redundant constraint that is removed from the id order.
   */
  canonical(state: Orbit, onDropped?: (constraint: DroppedConstraint) => void): Orbit {
    const { groups, relation } = betweenRings(this.templates, state.counters)
    const idOrder = reduceIdOrder({ groups, relation, idOrder: state.counters.idOrder }, onDropped)
    const merged = mergeGroups(groups, relation, sameLabel, idOrder)
    return { ...state, counters: permuted(merged, canonicalOrder(merged)) }
  }
}

/** Tests whether `a` has at least as much of every budget as `b`. A negative amount means unlimited. */
function dominates(a: readonly number[], b: readonly number[]): boolean {
  return a.every((amount, i) => amount < 0 || ((b[i] as number) >= 0 && amount >= (b[i] as number)))
}
