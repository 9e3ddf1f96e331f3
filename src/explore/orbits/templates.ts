import type { MachineState, NodeId } from '../../core/machine.ts'
import type { Rename } from '../reduce/renaming.ts'
import { emptyOutcome, type LocalInput, type Locals, type Outcome } from '../state/locals.ts'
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

/**
 * The local transition system on templates, which is built on demand and cached. A step is computed once for the first
 * node of a role and one node of each bucket; by symmetry it holds for all of them.
 */
export class Templates {
  readonly roles: readonly (readonly number[])[]
  readonly roleOf: readonly number[]
  readonly #parts: Parts
  readonly #views: ViewShapes
  /** The input id of a turn for each role, or -1 if the role has no turns. */
  readonly #turnInputs: readonly number[]
  readonly #masks: Masks
  readonly #table: TemplateTable
  readonly #payloads: Payloads
  readonly #steps = new Map<number, readonly LocalStep[]>()
  /** The keys, as in `#steps`, of the steps that threw `OrderUndecided`. */
  readonly #undecided = new Set<number>()
  readonly #installs = new Map<string, LocalStep>()
  /** Set by `#shift` when the named nodes of a bucket, or its unnamed nodes, end in different buckets. */
  #isTorn = false
  /** For a step with several results, the slots whose values caused the difference. */
  readonly #splitOn = new WeakMap<readonly LocalStep[], readonly AbstractSlot[]>()
  readonly #abstraction: DataAbstraction
  /** The abstracted fields of each role, within the cone of influence. */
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

  /** Returns the index of the node that stands for a role. */
  firstNode(role: number): number {
    return (this.roles[role] as readonly number[])[0] as number
  }

  /** Returns the template of a node that has never started. */
  down(role: number): number {
    return this.#table.canonicalise(role, this.locals(role).down(), -1).id
  }

  // ---------------------------------------------------------------- steps

  /**
   * Takes an input that names no node: the start, a timer, a turn or a command. `input` is its id at the role's first
   * node.
   */
  take(id: number, input: number): LocalStep {
    return this.#cachedSingle(id, 0, input, () => {
      const locals = this.locals(this.at(id).role)
      const { input: raw } = locals.inputs.at(input)
      if (raw.kind === 'signal') rejectNodeArguments(locals.node.stack.machines, raw.signal)
      return this.#run(id, () => locals.inputs.at(input), namesNoNode)
    })
  }

  /** Takes the node's turn. Returns `undefined` if its role has no turns. */
  turn(id: number): LocalStep | undefined {
    const input = this.#turnInputs[this.at(id).role] as number
    return input < 0 ? undefined : this.take(id, input)
  }

  crashed(id: number): LocalStep {
    return this.#cachedSingle(id, 1, 0, () => {
      const { role, local } = this.at(id)
      const next = this.locals(role).crashed(local)
      return [this.#toStep(id, { ...emptyOutcome, next }, namesNoNode)]
    })
  }

  /**
   * Delivers a payload from a node of `bucket`, which is 0 for the node itself. There are several results if they
   * depend on an abstracted value or on a choice by id.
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

  /** Like `deliverAll`, for callers that need a unique result; see `#single`. */
  deliver(id: number, bucket: number, payload: number): LocalStep {
    return this.#single(this.deliverAll(id, bucket, payload))
  }

  /** Installs a view that contains the node itself and `counts[b]` nodes of each other bucket `b`. */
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

  /** Returns the unique result of a cached step. */
  #cachedSingle(id: number, category: number, input: number, compute: () => readonly LocalStep[]): LocalStep {
    return this.#single(this.#cached(id, category, input, compute))
  }

  /**
   * Returns the only result of a step. Several results refine the abstraction if a case split caused them, and
   * otherwise throw `NotSymmetric`.
   */
  #single(steps: readonly LocalStep[]): LocalStep {
    if (steps.length > 1) {
      const splitOn = this.#splitOn.get(steps) ?? []
      if (splitOn.length > 0) this.#abstraction.refine(splitOn)
      throw new NotSymmetric('a step depends on more of the order of ids than who comes first')
    }
    return steps[0] as LocalStep
  }

  /** Returns the state of the monitors after the signals that a step emits. */
  monitorsAfter(before: number, { outcome: { emitted }, next }: LocalStep): number {
    const { monitors } = this.#parts
    return emitted.length === 0 || !monitors.some ? before : monitors.hear(before, this.selfOf(next), emitted)
  }

  /** Returns the id of the node in whose terms a template is stored. */
  selfOf(id: number): NodeId {
    return this.firstNode(this.at(id).role) + 1
  }

  /** Returns the abstracted fields of a node. */
  abstractedFieldsOf(node: number): readonly AbstractedField[] {
    return this.#abstractedFields[this.roleOf[node] as number] as readonly AbstractedField[]
  }

  /**
   * Computes all distinct results of an input; see `StepRunner.outcomes`. `inputUnder` builds the input under a
   * renaming of ids, and `isNamed` selects the nodes that it names.
   */
  #run(id: number, inputUnder: (to: Rename) => LocalInput, isNamed: (node: number) => boolean): readonly LocalStep[] {
    const template = this.at(id)
    this.#runner.takeSplitOn()
    this.#isTorn = false
    const outcomes = this.#runner.outcomes(this.#contextOf(template.role), template, inputUnder, isNamed)
    const steps = distinctSteps(outcomes.map(outcome => this.#toStep(id, outcome, isNamed)))
    const splitOn = this.#runner.takeSplitOn()
    // A `LocalStep` cannot express that equivalent nodes end in different buckets. If a case split may have caused
    // that, refinement removes it.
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

  /** Makes one node of `bucket` the leader. That node is the named one of the result. */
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

  /**
   * Tests whether all cached steps and abstractions still hold after domains have grown. An affected step that threw
   * `OrderUndecided` has no result to compare, and counts as changed.
   */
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

  /**
   * Abstracts a template at the end of a ring: it drops the leader, and uses the placeholders for between rings. Throws
   * `AbstractionRefined` if that needs a value that was abstracted within the ring, and `NotSymmetric` if a choice by
   * id is still open.
   */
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

  /** Applies `change` to the state of a template, and drops the leader. `change` must not split a bucket. */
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

  /** Returns the local state with placeholders in its abstracted fields. */
  #abstracted(role: number, local: number, midRing: boolean): number {
    const fields = this.#abstractedFields[role] as readonly AbstractedField[]
    if (fields.length === 0) return local
    const locals = this.locals(role)
    const current = locals.states.at(local)
    const abstracted = abstractState(this.#abstraction, fields, current.state, locals.node.self, midRing)
    return abstracted === current.state ? local : locals.adopt({ ...current, state: abstracted })
  }

  /** Caches a step. `category` is 0 for `take`, 1 for a crash, and the sender's bucket plus 2 for a delivery. */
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

  /** Abstracts and canonicalises the target of an outcome. A step that fails leaves the local state unchanged. */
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

  /** Computes, for each old bucket, the new bucket of the nodes that the input names, such as its sender, and that of the others. */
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

/** Extracts the template from a key of `#steps`. */
function templateInKey(key: number): number {
  return Math.floor(key / maxInputs / 64)
}
