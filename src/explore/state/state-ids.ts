import type { MachineState } from '../../core/machine.ts'
import type { NodeState } from '../../core/stack.ts'
import { key } from '../../core/value.ts'
import { Vectors } from '../tables/vectors.ts'

type Fields = Record<string, unknown>

const statuses = ['down', 'up', 'leaving'] as const
type Status = (typeof statuses)[number]

/**
 * Interns the states of a stack of machines, field by field: a step leaves most fields identical, so a key of the whole state would be
 * wasteful. A field whose value was seen before is replaced with the earlier object, so that each value and its key are stored once
 * and can be compared by identity.
 */
export class StateIds {
  /** The values of all fields, by their ids. */
  readonly #values: unknown[] = []
  /** By position in the vector, the ids by key. Each position has its own map, as values of different types may share a key. */
  readonly #objects: readonly Map<string, number>[]
  readonly #scalars = new Map<unknown, number>()
  #keyChars = 0
  /** By machine of the stack, the names of its fields. */
  readonly #names: readonly (readonly string[])[]
  readonly #vectors: Vectors
  readonly #vector: Int32Array

  /** `first` is any state of the stack. It supplies the field names. */
  constructor(first: NodeState) {
    this.#names = first.map(one => Object.keys(one))
    const width = 1 + this.#names.reduce((sum, one) => sum + one.length, 0)
    this.#objects = Array.from({ length: width }, () => new Map())
    this.#vectors = new Vectors(width)
    this.#vector = new Int32Array(width)
  }

  /** The id of a state with its node's status. With the predecessor `from`, only the changed fields are interned. */
  id(status: Status, state: NodeState, from?: { readonly state: NodeState; readonly id: number }): number {
    const vector = this.#vector
    if (from) this.#vectors.read(from.id, vector)
    vector[0] = statuses.indexOf(status)
    let at = 1
    for (let i = 0; i < state.length; i++) {
      const names = this.#names[i] as readonly string[]
      const now = state[i] as MachineState as unknown as Fields
      if (!from) for (const [k, name] of names.entries()) vector[at + k] = this.#value(at + k, now, name)
      else if (state[i] !== from.state[i]) this.#update(at, now, names)
      at += names.length
    }
    return this.#vectors.id(vector)
  }

  /** An estimate that includes the states themselves: a value is taken to be as large as twice its key. */
  get bytes(): number {
    return 3 * this.#keyChars + 64 * this.#values.length + 3 * this.#vectors.bytes
  }

  /** Writes the fields that differ from the vector's. V8 reads a field by a name from `for … in` without looking it up. */
  #update(at: number, state: Fields, names: readonly string[]): void {
    const vector = this.#vector
    let k = 0
    for (const name in state) {
      if (name !== names[k]) break
      if (state[name] !== this.#values[vector[at + k] as number]) vector[at + k] = this.#value(at + k, state, name)
      k++
    }
    for (; k < names.length; k++) vector[at + k] = this.#value(at + k, state, names[k] as string)
  }

  #value(position: number, state: Fields, name: string): number {
    const value = state[name]
    if (typeof value !== 'object' || value === null)
      return this.#scalars.get(value) ?? this.#add(this.#scalars, value, value)
    const ids = this.#objects[position] as Map<string, number>
    const text = key(value)
    const known = ids.get(text)
    if (known === undefined) {
      this.#keyChars += text.length
      return this.#add(ids, text, value)
    }
    if (!Object.isFrozen(state)) state[name] = this.#values[known]
    return known
  }

  #add<K>(ids: Map<K, number>, name: K, value: unknown): number {
    ids.set(name, this.#values.length)
    return this.#values.push(value) - 1
  }
}
