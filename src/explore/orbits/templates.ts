import type { MachineState, NodeId } from '../../core/machine.ts'
import type { Rename } from '../reduce/renaming.ts'
import { type LocalInput, type Locals, nothing, type Outcome } from '../state/locals.ts'
import { Masks } from '../state/masks.ts'
import type { Parts } from '../state/parts.ts'
import { delivered, installed, turnOf, type ViewShapes } from '../state/views/view-inputs.ts'
import { equalNumbers } from '../tables/packing.ts'
import type { AbstractedField, AbstractSlot } from './abstract-set.ts'
import { abstractState, type DataAbstraction } from './data-abstraction.ts'
import { type IdChoices, OrderUndecided } from './id-order.ts'
import { NotSymmetric, Payloads, rejectNodeArguments } from './payloads.ts'
import { distinctSteps, StepLog } from './step-log.ts'
import { type NodeContext, StepRunner } from './step-runner.ts'
import type { Symmetry } from './symmetry.ts'
import type { BucketShift, LocalStep, Remapping, Template } from './template.ts'
import { TemplateTable } from './template-table.ts'
import type { ChargeWork } from './work.ts'

/** Every local state that was met, without names, and the memory of all steps. */
export class Templates {
  readonly roles: readonly (readonly number[])[]
  readonly roleOf: readonly number[]
  readonly #parts: Parts
  readonly #views: ViewShapes
  /** By role, what a turn is to its first node; -1 for nothing. */
  readonly #turnInputs: readonly number[]
  readonly #masks: Masks
  readonly #table: TemplateTable
  readonly #payloads: Payloads
  readonly #steps = new Map<number, readonly LocalStep[]>()
  /** Of the same names, those that are `Unordered`. */
  readonly #undecided = new Set<number>()
  readonly #installs = new Map<string, LocalStep>()
  /** Whether a bucket of a step that was just taken has gone to several, who was meant and who was not apart. */
  #isTorn = false
  /** Of what comes to several things, what made the difference. */
  readonly #splitOn = new WeakMap<readonly LocalStep[], readonly AbstractSlot[]>()
  readonly #abstraction: DataAbstraction
  /** By role, what is forgotten. */
  readonly #abstractedFields: readonly (readonly AbstractedField[])[]
  readonly #betweenRings: Remapping[] = []
  readonly #log = new StepLog()
  readonly #withLeader = new Map<number, BucketShift>()
  readonly idOrderUse: Symmetry['idOrderUse']
  readonly #runner: StepRunner

  constructor(
    parts: Parts,
    views: ViewShapes,
    { roles, idle, idOrderUse }: Symmetry,
    abstraction: DataAbstraction,
    choices: IdChoices,
    charge: ChargeWork,
  ) {
    this.#parts = parts
    this.#views = views
    this.#turnInputs = roles.map(([first = 0]) => {
      const locals = parts.locals[first] as Locals
      const signal = turnOf(views, locals.node)
      return signal ? locals.input({ input: { kind: 'signal', signal } }) : -1
    })
    this.#payloads = new Payloads(views.multicast, role => this.firstNode(role) + 1)
    this.roles = roles
    this.roleOf = parts.locals.map((_, i) => roles.findIndex(role => role.includes(i)))
    const firsts = roles.map((_, role) => this.locals(role))
    this.#masks = new Masks(firsts, idle)
    this.idOrderUse = idOrderUse
    this.#runner = new StepRunner(parts, abstraction, choices, idOrderUse, charge)
    this.#abstraction = abstraction
    this.#abstractedFields = roles.map((_, role) =>
      abstraction
        .fieldsOf(this.locals(role).node.stack.machines)
        .filter(({ machine, variable }) => this.#masks.counts(role, machine, variable)),
    )
    this.#table = new TemplateTable(parts, roles, this.#masks, this.#abstractedFields)
  }

  get size(): number {
    return this.#table.size
  }

  at(id: number): Template {
    return this.#table.at(id)
  }

  locals(role: number): Locals {
    return this.#parts.locals[this.firstNode(role)] as Locals
  }

  /** The node that stands for a role. */
  firstNode(role: number): number {
    return (this.roles[role] as readonly number[])[0] as number
  }

  /** The template of a node that has not started. */
  down(role: number): number {
    return this.#table.canonicalise(role, this.locals(role).down(), -1).id
  }

  // ---------------------------------------------------------------- steps

  /** `start`, a timer, or an operator's input: an input of the role's first node that names nobody. */
  take(id: number, input: number): LocalStep {
    return this.#cachedSingle(id, 0, input, () => {
      const locals = this.locals(this.at(id).role)
      const { input: raw } = locals.inputs.at(input)
      if (raw.kind === 'signal') rejectNodeArguments(locals.node.stack.machines, raw.signal)
      return this.#run(id, () => locals.inputs.at(input), namesNoNode)
    })
  }

  /** Its turn to speak in a new ring; `undefined` where nodes of its role have none. */
  turn(id: number): LocalStep | undefined {
    const input = this.#turnInputs[this.at(id).role] as number
    return input < 0 ? undefined : this.take(id, input)
  }

  crashed(id: number): LocalStep {
    return this.#cachedSingle(id, 1, 0, () => {
      const { role, local } = this.at(id)
      const next = this.locals(role).crashed(local)
      return [this.#toStep(id, { ...nothing, next }, namesNoNode)]
    })
  }

  /**
   * A payload arrives from a node of this bucket, or from the node itself: all that this may come to, for whatever is
   * forgotten; and the only thing, where nothing is.
   */
  deliverAll(id: number, bucket: number, payload: number): readonly LocalStep[] {
    return this.#cached(id, bucket + 2, payload, () => {
      const sender = (this.at(id).buckets[bucket] as readonly number[])[0] as number
      const inputUnder = (to: Rename) => {
        const from = to(sender + 1)
        const signal = delivered(this.#views.deliver, this.#payloads.from(payload, from), from)
        return { input: { kind: 'signal', signal } as const }
      }
      return this.#run(id, inputUnder, node => node === sender)
    })
  }

  /** The same where nothing is forgotten. */
  deliver(id: number, bucket: number, payload: number): LocalStep {
    return this.#single(this.deliverAll(id, bucket, payload))
  }

  /** A view is installed: so many of each bucket are in it, and the node itself. */
  install(id: number, counts: readonly number[]): LocalStep {
    const key = `${id} ${counts}`
    const cached = this.#installs.get(key)
    if (cached) return cached
    const { buckets } = this.at(id)
    const members = new Set(buckets.flatMap((bucket, b) => bucket.slice(0, b === 0 ? 1 : (counts[b] ?? 0))))
    const inputUnder = (to: Rename) => {
      const ids = [...members].map(node => to(node + 1)).sort((a, b) => a - b)
      return { input: { kind: 'signal', signal: installed(this.#views.installed, ids) } as const }
    }
    const steps = this.#logged(id, () => this.#run(id, inputUnder, node => members.has(node)))
    const step = this.#single(steps)
    this.#installs.set(key, step)
    return step
  }

  /** Where nothing that is forgotten may make a difference. */
  #cachedSingle(id: number, category: number, input: number, compute: () => readonly LocalStep[]): LocalStep {
    return this.#single(this.#cached(id, category, input, compute))
  }

  #single(steps: readonly LocalStep[]): LocalStep {
    if (steps.length > 1) {
      const splitOn = this.#splitOn.get(steps) ?? []
      if (splitOn.length > 0) this.#abstraction.refine(splitOn)
      throw new NotSymmetric('a step depends on more of the order of ids than who comes first')
    }
    return steps[0] as LocalStep
  }

  /** What monitors come to that hear what a step emits. */
  monitorsAfter(before: number, { outcome: { emitted }, next }: LocalStep): number {
    const { monitors } = this.#parts
    return emitted.length === 0 || !monitors.some ? before : monitors.hear(before, this.selfOf(next), emitted)
  }

  /** The id of the node that stands for a template. */
  selfOf(id: number): NodeId {
    return this.firstNode(this.at(id).role) + 1
  }

  /** What is forgotten by a node. */
  abstractedFieldsOf(node: number): readonly AbstractedField[] {
    return this.#abstractedFields[this.roleOf[node] as number] as readonly AbstractedField[]
  }

  /** All that an input comes to, for whatever is forgotten, in every order of the nodes. Throws `Unordered`. */
  #run(id: number, inputUnder: (to: Rename) => LocalInput, isNamed: (node: number) => boolean): readonly LocalStep[] {
    const template = this.at(id)
    this.#runner.takeSplitOn()
    this.#isTorn = false
    const outcomes = this.#runner.outcomes(this.#contextOf(template.role), template, inputUnder, isNamed)
    const steps = distinctSteps(outcomes.map(outcome => this.#toStep(id, outcome, isNamed)))
    const splitOn = this.#runner.takeSplitOn()
    // Of nodes that were alike, what is forgotten may have been one thing of one and another of another: no move says that.
    if (this.#isTorn) {
      if (splitOn.length > 0) this.#abstraction.refine(splitOn)
      throw new NotSymmetric('a step distinguishes nodes that it does not refer to')
    }
    this.#splitOn.set(steps, splitOn)
    return steps
  }

  #contextOf(role: number): NodeContext {
    const masked = (m: number, state: MachineState) => this.#masks.masked(role, m, state)
    return { node: this.firstNode(role), fields: this.#abstractedFields[role] as readonly AbstractedField[], masked }
  }

  /** Somebody of this bucket comes first in the ring. */
  withLeader(id: number, bucket: number): BucketShift {
    const key = id * 64 + bucket
    const cached = this.#withLeader.get(key)
    if (cached) return cached
    const { role, local, buckets } = this.at(id)
    const leader = (buckets[bucket] as readonly number[])[0] as number
    const { id: next, bucketOf } = this.#table.canonicalise(role, local, leader)
    const result = { next, ...this.#shift(id, bucketOf, node => node === leader) }
    this.#withLeader.set(key, result)
    return result
  }

  #logged(from: number, compute: () => readonly LocalStep[]): readonly LocalStep[] {
    const results = compute()
    if (this.at(from).slots.length > 0) this.#log.add({ from, compute, results })
    return results
  }

  /** Whether all steps come to the same now that these holes may be more than before. */
  stepsUnchanged(hasGrown: (slot: AbstractSlot) => boolean): boolean {
    const isAffected = (id: number) => this.at(id).slots.some(hasGrown)
    if ([...this.#undecided].some(key => isAffected(templateInKey(key))) || !this.#log.unchanged(isAffected))
      return false
    return this.#betweenRings.every((cached, id) => {
      if (!isAffected(id)) return true
      const { next, to } = this.#computeBetweenRings(id)
      return next === cached.next && equalNumbers(to, cached.to)
    })
  }

  /** Between two rings: what nobody needs of the others is forgotten. Throws `Anew` when it has a new value. */
  betweenRings(id: number): Remapping {
    const cached = this.#betweenRings[id]
    if (cached) return cached
    const result = this.#computeBetweenRings(id)
    this.#betweenRings[id] = result
    return result
  }

  #computeBetweenRings(id: number): Remapping {
    const { role, local, buckets } = this.at(id)
    if (this.#runner.hasOpenChoice(this.firstNode(role), local))
      throw new NotSymmetric('a choice among several nodes is undetermined')
    const { id: next, bucketOf } = this.#table.canonicalise(role, this.#abstracted(role, local, false), -1)
    return { next, to: buckets.map(([first]) => bucketOf[first as number] as number) }
  }

  /** The template of what `change` makes of a local state, and where the buckets are in that. */
  mapped(id: number, change: (state: readonly MachineState[]) => readonly MachineState[]): Remapping {
    const { role, local, buckets } = this.at(id)
    const locals = this.locals(role)
    const current = locals.states.at(local)
    const { id: next, bucketOf } = this.#table.canonicalise(
      role,
      locals.adopt({ ...current, state: change(current.state) }),
      -1,
    )
    return { next, to: buckets.map(([first]) => bucketOf[first as number] as number) }
  }

  /** The local state without what is forgotten. */
  #abstracted(role: number, local: number, midRing: boolean): number {
    const fields = this.#abstractedFields[role] as readonly AbstractedField[]
    if (fields.length === 0) return local
    const locals = this.locals(role)
    const current = locals.states.at(local)
    const abstracted = abstractState(this.#abstraction, fields, current.state, locals.node.self, midRing)
    return abstracted === current.state ? local : locals.adopt({ ...current, state: abstracted })
  }

  #cached(id: number, category: number, input: number, compute: () => readonly LocalStep[]): readonly LocalStep[] {
    const key = (id * 64 + category) * maxInputs + input
    const cached = this.#steps.get(key)
    if (cached) return cached
    if (this.#undecided.has(key)) throw new OrderUndecided()
    try {
      const result = this.#logged(id, compute)
      this.#steps.set(key, result)
      return result
    } catch (error) {
      if (error instanceof OrderUndecided) this.#undecided.add(key)
      throw error
    }
  }

  #toStep(id: number, outcome: Outcome, isNamed: (node: number) => boolean): LocalStep {
    const { role, local, buckets, leader } = this.at(id)
    const stopped = outcome.breach !== undefined || outcome.unhandled
    const [first = -1] = buckets[leader] ?? []
    const { id: next, bucketOf } = this.#table.canonicalise(
      role,
      stopped ? local : this.#abstracted(role, outcome.next, true),
      first,
    )
    const sent = stopped ? [] : outcome.signals.flatMap(signal => this.#payloads.sentBy(role, signal))
    return { next, ...this.#shift(id, bucketOf, isNamed), outcome, sent }
  }

  /** By bucket, where those of it are now. */
  #shift(id: number, bucketOf: Int8Array, isNamed: (node: number) => boolean): Pick<BucketShift, 'unnamed' | 'named'> {
    const { buckets } = this.at(id)
    const unnamed = new Int8Array(buckets.length).fill(-1)
    const named = new Int8Array(buckets.length).fill(-1)
    for (const [b, members] of buckets.entries())
      for (const node of members) {
        const [to, now] = [isNamed(node) ? named : unnamed, bucketOf[node] as number]
        if (to[b] !== -1 && to[b] !== now) this.#isTorn = true
        to[b] = now
      }
    return { unnamed, named }
  }
}

const namesNoNode = () => false

const maxInputs = 2 ** 20

/** The template in the name of a step. */
function templateInKey(key: number): number {
  return Math.floor(key / maxInputs / 64)
}
