import type { MachineState, NodeId } from '../../core/machine.ts'
import { key, List, rec, type Value } from '../../core/value.ts'
import type { ClosedModel, ClosedProperty, View } from '../model/closed.ts'
import { InstanceValues, type TrackingView } from '../model/instances.ts'
import { type PropertyValue, propertyValueOf } from '../model/property-value.ts'
import { Interner, Trie } from '../tables/pairs.ts'
import type { Locals } from './locals.ts'
import type { Parts } from './parts.ts'

/** Evaluates one property. Values are cached on the projection of the state onto the parts that the property reads. */
export class PropertyEvaluator {
  readonly property: ClosedProperty
  readonly #parts: Parts
  readonly #projectionIds: readonly Interner<true>[]
  readonly #projected: Int32Array[]
  /** By node and field that is read: the index of the field's machine in the stack, or -1 if the node lacks it. */
  readonly #machineIndices: readonly (readonly number[])[]
  readonly #sequences = new Trie()
  readonly #values: PropertyValue[] = []
  readonly #view: StateView
  readonly #instances: InstanceValues | undefined

  constructor(property: ClosedProperty, parts: Parts) {
    this.property = property
    this.#parts = parts
    this.#view = new StateView(parts)
    this.#instances = InstanceValues.of(parts.model, property.instances, (node, local) => this.projection(node, local))
    this.#projectionIds = parts.locals.map(() => new Interner<true>())
    this.#projected = parts.locals.map(() => new Int32Array(64))
    this.#machineIndices = parts.locals.map(({ node }) =>
      property.reads.fields.map(field => node.stack.machines.findIndex(one => one.name === field.machine)),
    )
  }

  /** Whether the two states differ in a part that the property reads. */
  differs(a: Int32Array, b: Int32Array): boolean {
    const { n, surroundingsAt, monitorAt, world } = this.#parts
    const { reads } = this.property
    if (reads.stuck) return true
    if (reads.mail) for (let at = n; at < monitorAt; at++) if (a[at] !== b[at]) return true
    for (let node = 0; node < n; node++) {
      const [x, y] = [a[node] as number, b[node] as number]
      if (x !== y && this.projection(node, x) !== this.projection(node, y)) return true
    }
    if (reads.monitors && a[monitorAt] !== b[monitorAt]) return true
    const [x, y] = [a[surroundingsAt] as number, b[surroundingsAt] as number]
    return reads.network && x !== y && world.shapes[x] !== world.shapes[y]
  }

  /** The id of a state's projection onto the parts that the property reads. */
  sight(state: Int32Array): number {
    const { n, surroundingsAt, monitorAt, world } = this.#parts
    let id = 0
    for (let node = 0; node < n; node++) {
      const part = this.projection(node, state[node] as number)
      id = this.#sequences.follow(id, part)
    }
    const { reads } = this.property
    if (reads.network) id = this.#sequences.follow(id, world.shapes[state[surroundingsAt] as number] as number)
    if (reads.mail) for (let at = n; at < monitorAt; at++) id = this.#sequences.follow(id, state[at] as number)
    if (reads.monitors) id = this.#sequences.follow(id, state[monitorAt] as number)
    return id
  }

  value(state: Int32Array): PropertyValue {
    // The root is not a state of the model: invariants count as true there, and `sometimes` as false.
    if (this.#parts.isRoot(state)) return this.property.temporal !== 'sometimes'
    if (this.property.reads.stuck) return this.evaluate(state)
    const id = this.sight(state)
    const known = this.#values[id]
    if (known !== undefined) return known
    const made = this.evaluate(state)
    this.#values[id] = made
    return made
  }

  /** Evaluates the property without the cache of `value`, for callers that have their own. */
  evaluate(state: Int32Array): PropertyValue {
    this.#view.state = state
    return propertyValueOf(() =>
      this.#instances ? this.#instances.value(state, this.#view) : this.property.evaluate(this.#view),
    )
  }

  /** The id of a local state's projection onto the fields that the property reads. */
  projection(node: number, local: number): number {
    const table = this.#projected[node] as Int32Array
    const known = local < table.length ? (table[local] as number) : 0
    return known > 0 ? known - 1 : this.#project(node, local)
  }

  /** The number of distinct projections of a node so far. */
  sights(node: number): number {
    return this.#projectionIds[node]?.size ?? 0
  }

  #project(node: number, local: number): number {
    const table = this.#projected[node] as Int32Array
    const wide = local < table.length ? table : new Int32Array(2 * local)
    if (wide !== table) wide.set(table)
    this.#projected[node] = wide
    const locals = this.#parts.locals[node] as Locals
    const one = locals.states.at(local)
    const { fields, up } = this.property.reads
    const indices = this.#machineIndices[node] as readonly number[]
    let name = up ? `${one.up && !one.leaves}` : ''
    for (let i = 0; i < fields.length; i++) {
      const machine = one.state[indices[i] as number] as unknown as Record<string, unknown> | undefined
      name += `,${key(machine?.[fields[i]?.name as string] ?? null)}`
    }
    const id = (this.#projectionIds[node] as Interner<true>).id(name, () => true)
    wide[local] = id + 1
    return id
  }
}

/** Transforms the machine states of a node before a property reads them. */
export type StateTransform = (node: NodeId, state: readonly MachineState[]) => readonly MachineState[]

/** One state as properties and functions of the model's text see it. */
export function viewOf(parts: Parts, state: Int32Array, shown?: StateTransform): View {
  const view = new StateView(parts, shown)
  view.state = state
  return view
}

/** A view of `state`. One object is reused for all states, since properties are evaluated often. */
class StateView implements TrackingView {
  readonly #parts: Parts
  readonly #shown: StateTransform
  /** By node, the index of each machine in the stack. */
  readonly #machineIndices: readonly ReadonlyMap<string, number>[]
  state: Int32Array = new Int32Array(0)
  nodes = 0
  readsOther = false

  constructor(parts: Parts, shown: StateTransform = (_, state) => state) {
    this.#parts = parts
    this.#shown = shown
    this.#machineIndices = parts.locals.map(
      one => new Map(one.node.stack.machines.map((machine, m) => [machine.name, m])),
    )
  }

  readonly field = (node: NodeId, machine: string, name: string): unknown => {
    const state = this.#shown(node, this.#local(node).state)
    const at = this.#machineIndices[node - 1]?.get(machine) ?? -1
    return (state[at] as unknown as Record<string, unknown> | undefined)?.[name]
  }
  readonly config = (node: NodeId, machine: string): unknown => {
    const at = this.#machineIndices[node - 1]?.get(machine) ?? -1
    return rec(this.#parts.model.nodes[node - 1]?.contexts[at]?.config as Record<string, Value>)
  }
  readonly up = (node: NodeId): boolean => {
    const { up, leaves } = this.#local(node)
    return up && !leaves
  }
  readonly resetReads = (): void => {
    this.nodes = 0
    this.readsOther = false
  }
  readonly paused = (node: NodeId): boolean => this.#parts.world.isPaused(this.#surroundings, node - 1)
  readonly connected = (a: NodeId, b: NodeId): boolean => {
    const { world } = this.#parts
    this.readsOther = true
    return world.reaches(this.#surroundings, a - 1, b - 1) && world.reaches(this.#surroundings, b - 1, a - 1)
  }
  get healed(): boolean {
    return this.#parts.world.isHealed(this.#surroundings)
  }
  get settled(): boolean {
    return this.#parts.world.at(this.#surroundings).open.length === 0
  }
  readonly monitorField = (monitor: string, name: string): unknown => {
    const { monitors, monitorAt, model } = this.#parts
    this.readsOther = true
    return monitorField(model, monitors.at(this.state[monitorAt] as number), monitor, name)
  }
  readonly inFlight = (kind: string): Value => {
    const { inboxes, inboxAt, locals } = this.#parts
    this.readsOther = true
    const found: Value[] = []
    for (const [to, inbox] of inboxes.entries()) {
      const { inputs, node } = locals[to] as Locals
      for (const letter of inbox.contents(this.state[inboxAt + to] as number)) {
        const { input } = inputs.at(inbox.input(letter))
        if (input.kind === 'message' && input.message.kind === kind)
          found.push(rec({ sender: input.from, receiver: node.self, message: input.message }))
      }
    }
    return new List(found)
  }
  readonly stuck = (): boolean => this.#parts.stuck(this.state)

  get #surroundings(): number {
    this.readsOther = true
    return this.state[this.#parts.surroundingsAt] as number
  }
  #local(node: NodeId): ReturnType<Locals['states']['at']> {
    this.nodes |= 1 << (node - 1)
    return (this.#parts.locals[node - 1] as Locals).states.at(this.state[node - 1] as number)
  }
}

function monitorField(model: ClosedModel, states: readonly MachineState[], monitor: string, name: string): unknown {
  const at = model.monitors.findIndex(one => one.machine.name === monitor)
  return (states[at] as unknown as Record<string, unknown> | undefined)?.[name]
}
