import { allowed } from '../state/budgets.ts'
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
 * States by number, each once for all those that differ by names of nodes, that know no less of an order of ids, and that have no
 * more left of any budget.
 */
export class StateStore {
  readonly templates: Templates
  readonly successors: Successors
  readonly #parts: Parts
  readonly #bisimulation: Bisimulation
  readonly #encodings: string[] = []
  /** By state, what is known of the order of its nodes. */
  readonly #constraints: OrderConstraints[] = []
  readonly #budgets: (readonly number[])[] = []
  readonly #parents: number[] = []
  readonly #actions: number[] = []
  readonly #actionKinds: number[] = []
  /** By all of a state but what is known of an order, and is left. */
  readonly #byShape = new Map<string, number[]>()
  /** States whose ring lasts by what is still to come of them. */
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

  /** What it holds, in bytes; an estimate. */
  get bytes(): number {
    return 2 * this.#characters + 160 * this.count + 400 * this.templates.size + this.#parts.bytes
  }

  begin(visit: Visit): void {
    this.successors.begin(allowed(this.#parts.model.world), visit)
  }

  /** Another state stands for this one, with no less of any budget and as short a way. */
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
  /** Which of its parent's actions led here first. */
  action(index: number): number {
    return this.#actions[index] as number
  }

  /** What kind of action that was; -1 of the first states. */
  actionKind(index: number): number {
    return this.#actionKinds[index] as number
  }

  /**
   * The number of a state, which is added when none stands for it; `level` is the first of those with as short a way. States whose
   * ring lasts stand for each other by what is still to come of them, unless their `sort` is another.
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

  /** The same for one that is canonical, and of which nothing is known but itself. */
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

  /** The state that stands for this one; its nodes keep their names. Told of what it no longer knows of their order. */
  canonical(state: Orbit, onDropped?: (constraint: DroppedConstraint) => void): Orbit {
    const { groups, relation } = betweenRings(this.templates, state.counters)
    const idOrder = reduceIdOrder({ groups, relation, idOrder: state.counters.idOrder }, onDropped)
    const merged = mergeGroups(groups, relation, sameLabel, idOrder)
    return { ...state, counters: permuted(merged, canonicalOrder(merged)) }
  }
}

function dominates(a: readonly number[], b: readonly number[]): boolean {
  return a.every((amount, i) => amount < 0 || ((b[i] as number) >= 0 && amount >= (b[i] as number)))
}
