import type { MachineState } from '../../core/machine.ts'
import { emptySet } from '../../core/ops.ts'
import type { Node, NodeState } from '../../core/stack.ts'
import { same, type Value } from '../../core/value.ts'
import type { Column, Lookup } from './column.ts'
import { type Field, fieldOf, type Run, type Write } from './field.ts'
import { isTraced, type Traced, tracedKinds } from './traced.ts'

type Fields = Record<string, Value>

/** A field of one of the node's machines. */
interface MachineField {
  readonly machine: number
  readonly name: string
  readonly field: Field
  readonly traced: typeof Traced | undefined
  /** The value that the run numbered `run` last read or wrote. */
  now: Value
  run: number
}

/** Converts a node's state to and from a vector of value ids, and provides a state object that records reads and writes. */
export class Tracer implements Run {
  /** By slot. */
  readonly columns: Column[] = []
  /** The recording state. All runs use the same objects. */
  readonly state: NodeState
  /** The distinct queries of the current run, in order. */
  asked: Lookup[] = []
  vector: Int32Array = new Int32Array(0)
  readonly #fields: MachineField[] = []
  #written: MachineField[] = []
  #run = 0
  #tracing = true

  /** `first` is a state whose lists and maps have the keys that they are likely to keep. */
  constructor({ stack }: Node, first: NodeState) {
    for (const [machine, { phases, state }] of stack.machines.entries()) {
      const kinds = state.map(({ name, shape }) => [name, shape.kind] as const)
      for (const [name, kind] of phases.length > 0 ? [['phase', 'text'] as const, ...kinds] : kinds) {
        const field = fieldOf(this.columns.length, kind, fieldIn(first, machine, name))
        this.columns.push(...field.columns)
        this.#fields.push({ machine, name, field, traced: tracedKinds[kind], now: null, run: -1 })
      }
    }
    this.state = this.#states(stack.machines.length, (state, one) => {
      const [get, set] = [() => this.#read(one), (value: Value) => this.#write(one, value)]
      Object.defineProperty(state, one.name, { get, set, enumerable: true })
    })
  }

  /** Estimates the number of values of each slot. */
  sizes(): number[] {
    return this.#fields.flatMap(one => one.field.sizes())
  }

  vectorOf(state: NodeState): Int32Array {
    const writes: Write[] = []
    for (const { machine, name, field } of this.#fields) field.assign(fieldIn(state, machine, name), writes)
    return new Int32Array(writes.map(one => one.value))
  }

  stateOf(vector: Int32Array): NodeState {
    return this.#states(this.state.length, (state, { name, field }) => {
      state[name] = field.valueIn(vector)
    })
  }

  /** Starts a run in a state. Without `tracing`, the run reads plain values and `asked` is incomplete. */
  open(vector: Int32Array, tracing: boolean): void {
    this.vector = vector
    this.#tracing = tracing
    this.#run++
    this.asked = []
    this.#written = []
  }

  /** Discards the writes of the run, so that it can begin again. Its queries stay. */
  undo(): void {
    for (const one of this.#written.splice(0)) one.run = -1
  }

  ask(query: Lookup): void {
    if (query.run === this.#run) return
    query.run = this.#run
    this.asked.push(query)
  }

  knows(query: Lookup): boolean {
    return query.run === this.#run
  }

  /** Returns the writes of the run. This may record further queries. */
  writes(): Write[] {
    const writes: Write[] = []
    for (const { field, now } of this.#written) {
      if (!isTraced(now)) field.assign(now, writes)
      else if (now.field !== field || !field.patch(this, now.patches, writes)) field.assign(now.whole(), writes)
    }
    return writes
  }

  /** Whether the run changed the state. This queries the whole value of the written fields that it compares. */
  changed(): boolean {
    return this.#written.some(({ field, now }) => !same(field.whole(this), isTraced(now) ? now.whole() : now))
  }

  #read(one: MachineField): Value {
    if (one.run === this.#run) return one.now
    const { field, traced } = one
    one.run = this.#run
    if (!this.#tracing) one.now = field.valueIn(this.vector)
    else one.now = traced ? (new traced(field, this, []) as unknown as Value) : field.whole(this)
    return one.now
  }

  #write(one: MachineField, value: Value): void {
    one.now = value
    one.run = this.#run
    if (!this.#written.includes(one)) this.#written.push(one)
  }

  #states(machines: number, define: (state: Fields, one: MachineField) => void): NodeState {
    const states = Array.from({ length: machines }, (): Fields => ({}))
    for (const one of this.#fields) define(states[one.machine] as Fields, one)
    for (const state of states) state.armed = emptySet()
    return states as unknown as MachineState[]
  }
}

function fieldIn(state: NodeState, machine: number, name: string): Value {
  return (state[machine] as unknown as Fields)[name] as Value
}
