import type { AnyMachine } from '../../core/machine.ts'
import type { TModel } from '../../lang/typed.ts'
import type { PropertyValue } from '../model/property-value.ts'
import type { CheckedProperty } from '../packed/property-tables.ts'
import type { SearchListener } from '../packed/rounds.ts'
import { hashOf, Store } from '../tables/store.ts'
import type { Visit } from '../world/actions.ts'
import type { Space } from '../world/space.ts'
import { Ample, type Enabled } from './ample.ts'
import { Symmetry } from './symmetry.ts'

/** The reductions that a search applies. */
export interface Reduction {
  /** The symmetry classes (`exchangeable`). States that differ only by a permutation within them share a representative. */
  readonly classes: readonly (readonly number[])[]
  /** The fields outside the cone of influence, which symmetry reduction resets. */
  readonly idle?: (machine: AnyMachine) => ReadonlySet<string>
  /** The model's syntax tree. Its presence enables partial-order reduction. */
  readonly order?: TModel
}

/** The data that `TupleEngine` needs to take over from another engine. */
interface Handover {
  readonly tuple: (index: number) => Int32Array
  readonly parent: (index: number) => number
  readonly ended: (index: number) => boolean
  readonly closed: readonly number[]
}

/**
 * An engine that stores unpacked state vectors and expands them with `Space`, without generated code. It runs reduced searches, and
 * searches that outgrow the single linear memory of the kernels.
 */
export class TupleEngine {
  /** The initial state plus the enabled actions of all expanded states, including those outside an ample set. */
  generated = 1
  /** The number of states in which only an ample set was expanded. */
  reduced = 0
  readonly #space: Space
  readonly #checked: readonly CheckedProperty[]
  readonly #listener: SearchListener
  readonly #store: Store
  readonly #symmetry: Symmetry | undefined
  readonly #ample: Ample | undefined
  readonly #closed = new Set<number>()
  readonly #ended = new Set<number>()
  /** The state that is being expanded, and its index. */
  readonly #state: Int32Array
  #parent = 0

  constructor(
    space: Space,
    checked: readonly CheckedProperty[],
    { classes, order, idle }: Reduction,
    listener: SearchListener,
  ) {
    this.#space = space
    this.#checked = checked
    this.#listener = listener
    const { parts } = space
    this.#store = new Store(parts.width)
    this.#state = new Int32Array(parts.width)
    this.#symmetry = classes.length > 0 ? new Symmetry(parts, classes, idle) : undefined
    const evaluators = checked.map(one => one.evaluator)
    this.#ample = order && new Ample(parts, order, evaluators)
  }

  /** Takes over the first `count` states of another engine. */
  adopt(from: Handover, count: number, generated: number): void {
    for (let index = 0; index < count; index++) {
      const state = from.tuple(index)
      this.#store.add(state, hashOf(state), from.parent(index))
      if (from.ended(index)) this.#ended.add(index)
    }
    for (const q of from.closed) this.close(q)
    this.generated = generated
  }

  get count(): number {
    return this.#store.count
  }
  get bytes(): number {
    return this.#store.usedBytes + (this.#symmetry?.bytes ?? 0)
  }

  begin(): void {
    this.#add(this.#space.next, -1)
  }

  /** Expands a batch of the states from `from` to `to`, and returns the first that it has not expanded. */
  expand(from: number, to: number): number {
    const end = Math.min(to, from + 256)
    for (let parent = from; parent < end; parent++)
      if (!this.#ended.has(parent)) {
        if (this.#ample) this.#expandAmple(parent, this.#ample)
        else this.#expandAll(parent)
      }
    return end
  }

  check(from: number, to: number): void {
    for (let index = from; index < to; index++) {
      const state = this.#store.read(index, this.#state)
      for (let q = 0; q < this.#checked.length; q++) {
        const { evaluator, wanted } = this.#checked[q] as CheckedProperty
        if (!this.#closed.has(q) && evaluator.value(state) !== wanted) this.#listener.mismatched(q, index)
      }
    }
  }

  value(q: number, index: number): PropertyValue {
    return (this.#checked[q] as CheckedProperty).evaluator.value(this.#store.read(index, this.#state))
  }

  close(q: number): void {
    this.#closed.add(q)
  }

  end(index: number): boolean {
    if (this.#ended.has(index)) return false
    this.#ended.add(index)
    return true
  }

  parent(index: number): number {
    return this.#store.parent(index)
  }

  tuple(index: number): Int32Array {
    return this.#store.read(index, new Int32Array(this.#store.width))
  }

  /** Whether `stored` represents `state`. */
  stands(stored: Int32Array, state: Int32Array): boolean {
    return this.#symmetry?.stands(stored, state) ?? stored.every((value, i) => value === state[i])
  }

  #expandAll(parent: number): void {
    this.#parent = parent
    this.#space.expand(this.#store.read(parent, this.#state), this.#visit)
  }

  readonly #visit: Visit = (_kind, _node, _arg, outcome) => {
    this.generated++
    const failures = this.#space.parts.monitors.take()
    if (failures.length > 0) for (const one of failures) this.#listener.failed(this.#parent, one.property, one.text)
    if (outcome?.breach !== undefined || outcome?.unhandled) this.#listener.stopped(this.#parent, outcome)
    else this.#add(this.#space.next, this.#parent)
  }

  /** Expands only an ample set, if one satisfies the cycle proviso, and otherwise all actions. */
  #expandAmple(parent: number, ample: Ample): void {
    const state = this.#store.read(parent, this.#state)
    if (!ample.mayReduce(state)) {
      this.#expandAll(parent)
      return
    }
    const enabled: Enabled[] = []
    this.#space.expand(state, (kind, node, _arg, outcome) => {
      const failures = this.#space.parts.monitors.take()
      for (const one of failures) this.#listener.failed(parent, one.property, one.text)
      enabled.push({ kind, node, outcome, failed: failures.length > 0, next: this.#space.next.slice() })
    })
    this.generated += enabled.length
    const taken = new Set<Enabled>()
    for (const node of ample.candidates(state, enabled)) {
      let fresh = false
      for (const one of enabled) {
        if (!ample.isOf(node, one) || taken.has(one)) continue
        taken.add(one)
        if (this.#add(one.next, parent) > parent) fresh = true
      }
      if (fresh) {
        this.reduced++
        return
      }
    }
    for (const one of enabled) {
      if (taken.has(one)) continue
      if (one.outcome?.breach !== undefined || one.outcome?.unhandled) this.#listener.stopped(parent, one.outcome)
      else this.#add(one.next, parent)
    }
  }

  #add(state: Int32Array, parent: number): number {
    const one = this.#symmetry?.canonical(state) ?? state
    return this.#store.add(one, hashOf(one), parent)
  }
}
