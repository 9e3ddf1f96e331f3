import type { AnyMachine, MachineState, Named, NodeId } from '../../core/machine.ts'
import type { Field, Shape } from '../../core/shape.ts'
import { key, type List, type Rec, type SortedMap, type SortedSet, type Value } from '../../core/value.ts'
import { mix } from '../tables/packing.ts'
import { fieldsOf, timerFields } from './renaming.ts'

/** The number that stands for a node in a sketch. */
export type Label = (node: NodeId) => number

/** Hashes values. Two values have the same hash if they differ only by a permutation of nodes that have the same label. */
export class Sketches {
  readonly #scalars = new Map<unknown, number>()

  state(machine: AnyMachine, state: MachineState, label: Label): number {
    let hash = mix(this.#scalar(state.phase), this.record(machine.state, state as unknown as Rec, label))
    for (const timer of state.armed.items) hash = (hash + this.timer(machine, timer, label)) | 0
    return hash
  }

  timer(machine: AnyMachine, timer: Named, label: Label): number {
    return this.record(timerFields(machine, timer), timer, label)
  }

  record(fields: readonly Field[], value: Rec, label: Label): number {
    const all = value as unknown as Record<string, Value>
    let hash = mix(typeof all.kind === 'string' ? this.#scalar(all.kind) : 0, 0)
    for (const { name, shape } of fields) hash = mix(hash, this.value(shape, all[name] as Value, label))
    return hash
  }

  value(shape: Shape, value: Value, label: Label): number {
    switch (shape.kind) {
      case 'node':
        return label(value as NodeId)
      case 'option':
        return value === null ? 0 : mix(this.value(shape.of, value, label), 1)
      case 'list':
        return (value as List<Value>).items.reduce<number>(
          (hash, one) => mix(hash, this.value(shape.of, one, label)),
          0,
        )
      case 'set':
        return (value as SortedSet<Value>).items.reduce<number>(
          (sum, one) => (sum + mix(this.value(shape.of, one, label), 2)) | 0,
          0,
        )
      case 'map': {
        const { keys, values } = value as SortedMap<Value, Value>
        const pair = (one: Value, i: number) =>
          mix(this.value(shape.key, one, label), this.value(shape.of, values[i] as Value, label))
        return keys.reduce<number>((sum, one, i) => (sum + pair(one, i)) | 0, 0)
      }
      case 'record':
      case 'enum':
        if (typeof value === 'string') return this.#scalar(value)
        return this.record(fieldsOf(shape, value as Named), value as Named, label)
      default:
        return this.#scalar(typeof value === 'object' ? key(value) : value)
    }
  }

  #scalar(value: unknown): number {
    if (!this.#scalars.has(value)) this.#scalars.set(value, this.#scalars.size + 1)
    return this.#scalars.get(value) as number
  }
}
