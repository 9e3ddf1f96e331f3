import { armed } from '../../core/stack.ts'
import type { Value } from '../../core/value.ts'
import type { Inboxes } from '../state/inbox.ts'
import type { Locals } from '../state/locals.ts'
import type { Parts } from '../state/parts.ts'
import { mix } from '../tables/packing.ts'
import { Rows } from '../tables/rows.ts'
import type { MessageShapes } from './message-shapes.ts'
import { type Label, Sketches } from './sketches.ts'

/**
 * Colour refinement: hashes each node's state and the references to it into a colour that does not depend on node ids. Nodes that a
 * permutation maps to each other get the same colour. A collision of hashes only costs time.
 */
export class Colours {
  readonly #parts: Parts
  readonly #shapes: MessageShapes
  readonly #sketches = new Sketches()
  /** By node, its symmetry class or -1. */
  readonly #classOf: Int32Array
  /** By position in a state vector: for each id, its hash in which one node is distinguished, or in the last column none. */
  readonly #hashes: readonly Rows[]
  /** The same by node, for its inputs. */
  readonly #inputs: readonly Rows[]
  readonly #refined: Int32Array

  constructor(parts: Parts, classes: readonly (readonly number[])[], shapes: MessageShapes) {
    const { n, width } = parts
    this.#parts = parts
    this.#shapes = shapes
    this.#classOf = Int32Array.from({ length: n }, (_, node) => classes.findIndex(one => one.includes(node)))
    this.#hashes = Array.from({ length: width }, () => new Rows(n + 1))
    this.#inputs = parts.locals.map(() => new Rows(n + 1))
    this.#refined = new Int32Array(n)
  }

  get bytes(): number {
    return [...this.#hashes, ...this.#inputs].reduce((sum, one) => sum + one.bytes, 0)
  }

  /** Colours each node by its own state and inbox, and by its place in the monitors and the surroundings. */
  initial(state: Int32Array, colours: Int32Array): void {
    const { n, monitorAt, surroundingsAt } = this.#parts
    for (let node = 0; node < n; node++) {
      const monitors = this.#hash(monitorAt, state[monitorAt] as number, node)
      const surroundings = this.#hash(surroundingsAt, state[surroundingsAt] as number, node)
      colours[node] = (this.#references(state, node, n) + monitors + surroundings) | 0
    }
  }

  /** Mixes into each node's colour its relation to every other node, with that node's colour. */
  refine(state: Int32Array, colours: Int32Array): void {
    const { n, world, surroundingsAt } = this.#parts
    const refined = this.#refined
    for (let node = 0; node < n; node++) refined[node] = mix(colours[node] as number, 0)
    for (let from = 0; from < n; from++)
      for (let to = 0; to < n; to++) {
        if (from === to) continue
        const edge =
          this.#references(state, from, to) + (world.reaches(state[surroundingsAt] as number, from, to) ? 1 : 0)
        refined[from] = (refined[from] as number) + mix(edge | 0, colours[to] as number)
        refined[to] = (refined[to] as number) + mix(colours[from] as number, edge | 0)
      }
    for (let node = 0; node < n; node++) colours[node] = refined[node] as number
  }

  /** The hash of the local state and the inbox of a node, in which the node `that` is distinguished. */
  #references(state: Int32Array, node: number, that: number): number {
    const { inboxAt, monitorAt } = this.#parts
    const local = this.#hash(node, state[node] as number, that)
    return inboxAt === monitorAt
      ? local
      : (local + this.#hash(inboxAt + node, state[inboxAt + node] as number, that)) | 0
  }

  #hash(at: number, id: number, that: number): number {
    return (this.#hashes[at] as Rows).get(id, that) || this.#learn(at, id, that)
  }

  #learn(at: number, id: number, that: number): number {
    const { inboxAt, monitorAt } = this.#parts
    let hash: number
    if (at < inboxAt) hash = this.#local(at, id, this.#labelOf(at, that))
    else if (at < monitorAt) hash = this.#inbox(at - inboxAt, id, that)
    else hash = at === monitorAt ? this.#monitors(id, this.#labelOf(-1, that)) : this.#surroundings(id, that)
    this.#hashes[at]?.set(id, that, hash || 1)
    return hash || 1
  }

  #local(node: number, id: number, label: Label): number {
    const { states, node: own } = this.#parts.locals[node] as Locals
    const { up, leaves, state, left } = states.at(id)
    const { machines } = own.stack
    // The node's own label in another's eyes tells its class, or its id if it has none.
    let hash = mix(this.#labelOf(-1, -1)(own.self), Number(up) + 2 * Number(leaves))
    for (const [m, machine] of machines.entries())
      hash = mix(hash, this.#sketches.state(machine, state[m] as never, label))
    for (const [k, { machine, timer }] of armed(left.length === 0 ? [] : state).entries()) {
      const remaining = mix(left[2 * k] as number, left[2 * k + 1] as number)
      hash = (hash + mix(this.#sketches.timer(machines[machine] as never, timer, label), remaining)) | 0
    }
    return hash
  }

  #inbox(node: number, id: number, that: number): number {
    const inbox = this.#parts.inboxes[node] as Inboxes
    let hash = 0
    for (const letter of inbox.contents(id))
      hash = (hash + mix(this.#input(node, inbox.input(letter), that), inbox.rest(letter))) | 0
    return hash
  }

  #input(node: number, id: number, that: number): number {
    const known = (this.#inputs[node] as Rows).get(id, that)
    if (known !== 0) return known
    const locals = this.#parts.locals[node] as Locals
    const { input } = locals.inputs.at(id)
    const label = this.#labelOf(node, that)
    const body =
      input.kind === 'message' ? this.#sketches.record(this.#shapes.fieldsOf(input.message), input.message, label) : 0
    const hash = mix(label(locals.sender(id)), body) || 1
    this.#inputs[node]?.set(id, that, hash)
    return hash
  }

  #monitors(id: number, label: Label): number {
    const { monitors, model } = this.#parts
    const states = monitors.at(id)
    return model.monitors.reduce(
      (hash, one, k) => mix(hash, this.#sketches.state(one.machine, states[k] as never, label)),
      0,
    )
  }

  #surroundings(id: number, node: number): number {
    const { n, world } = this.#parts
    const { blocks, cuts, paused, open } = world.at(id)
    const ring = open.find(one => one.members.includes(node))
    const k = ring?.members.indexOf(node) ?? 0
    const pending = (ring?.pending[k] ?? []) as readonly Value[]
    return [
      blocks.filter(one => one === blocks[node]).length,
      cuts.filter(link => Math.floor(link / n) === node).length,
      cuts.filter(link => link % n === node).length,
      Number(paused.includes(node)),
      ...(ring ? [ring.members.length, Number(ring.there[k]), Number(ring.mute[k])] : []),
      ...pending.map(value => this.#sketches.value(this.#shapes.payload, value, this.#labelOf(node, -1))),
    ].reduce((hash, one) => mix(hash, one))
  }

  /** Gives `self` and `that` labels of their own, other symmetric nodes that of their class, and the remaining nodes their id. */
  #labelOf(self: number, that: number): Label {
    const { n } = this.#parts
    return id => {
      const node = id - 1
      if (node < 0 || node >= n) return id
      if (node === self || node === that) return node === self ? -1 : -2
      return (this.#classOf[node] as number) < 0 ? id : -3 - (this.#classOf[node] as number)
    }
  }
}
