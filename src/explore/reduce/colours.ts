import type { AnyMachine } from '../../core/machine.ts'
import { armed } from '../../core/stack.ts'
import type { Value } from '../../core/value.ts'
import type { Local, Locals } from '../state/locals.ts'
import type { Parts } from '../state/parts.ts'
import type { OpenRing } from '../state/surroundings.ts'
import { mix } from '../tables/packing.ts'
import { getOrCompute, Interner, PairTable } from '../tables/pairs.ts'
import type { MessageShapes } from './message-shapes.ts'
import { type Sketch, sketched, sketchedRec, sketchedState } from './renaming.ts'

/**
 * Colour refinement: hashes each node's state and the references to it into a colour that does not depend on node ids. Nodes that a
 * permutation maps to each other get the same colour.
 */
export class Colours {
  readonly #parts: Parts
  readonly #classOf: readonly number[]
  readonly #texts = new Interner<true>()
  /** By node, the cached colours of its local states and of its inboxes, each relative to one other node. */
  readonly #localColours: readonly PairTable[]
  readonly #inboxColours: readonly PairTable[]
  readonly #worldColours = new PairTable()
  readonly #monitorColours = new PairTable()
  readonly #shapes: MessageShapes
  readonly #colours: Int32Array
  readonly #mixed: Int32Array

  /** `classOf` gives each node's symmetry class, or -1. */
  constructor(parts: Parts, classOf: readonly number[], shapes: MessageShapes) {
    this.#parts = parts
    this.#classOf = classOf
    this.#shapes = shapes
    this.#localColours = parts.locals.map(() => new PairTable())
    this.#inboxColours = parts.locals.map(() => new PairTable())
    this.#colours = new Int32Array(parts.n)
    this.#mixed = new Int32Array(parts.n)
  }

  /** The colour of each node; overwritten by the next call. */
  of(state: Int32Array): Int32Array {
    const { n } = this.#parts
    const [colours, mixed] = [this.#colours, this.#mixed]
    for (let i = 0; i < n; i++)
      colours[i] = mix(
        mix(this.#localColour(i, state[i] as number, n), this.#inboxColour(i, state, n)),
        mix(this.#contextColour(state, i), (this.#classOf[i] as number) + 1),
      )
    // Two rounds of refinement: each mixes in a node's relation to every other node with that node's current colour.
    for (let round = 0; round < 2; round++) {
      for (let i = 0; i < n; i++) {
        let sum = colours[i] as number
        if ((this.#classOf[i] as number) >= 0)
          for (let j = 0; j < n; j++) {
            if (i === j) continue
            const mutual = mix(this.#references(j, i, state), this.#references(i, j, state))
            sum = (sum + mix(mix(mutual, this.#link(state, i, j)), colours[j] as number)) | 0
          }
        mixed[i] = sum
      }
      for (let i = 0; i < n; i++) colours[i] = mix(mixed[i] as number, round)
    }
    return colours
  }

  /** The colour of a local state in which only the node itself and node `of` (none if that is `n`) are distinguished. */
  #localColour(i: number, local: number, of: number): number {
    return getOrCompute(this.#localColours[i] as PairTable, local, of, () => {
      const locals = this.#parts.locals[i] as Locals
      const one = locals.states.at(local)
      const as = this.#sketch(i, of)
      const { machines } = locals.node.stack
      const states = machines.map((machine, m) => sketchedState(machine, one.state[m] as never, as))
      return this.#id(`${one.up} ${one.leaves} ${states.join('|')} ${this.#clocks(one, machines, as)}`)
    })
  }

  /** The colour of the references to node `j` in the local state and the inbox of node `i`. */
  #references(i: number, j: number, state: Int32Array): number {
    return mix(this.#localColour(i, state[i] as number, j), this.#inboxColour(i, state, j))
  }

  #clocks({ state, left }: Local, machines: readonly AnyMachine[], as: Sketch): string {
    if (left.length === 0) return ''
    const timers = armed(state).map(({ machine, timer }, k) => {
      const fields = machines[machine]?.timers.find(one => one.name === timer.kind)?.fields ?? []
      return `${machine} ${sketchedRec(fields, timer, as)} ${left[2 * k]} ${left[2 * k + 1]}`
    })
    return timers.sort().join()
  }

  #inboxColour(i: number, state: Int32Array, of: number): number {
    const { inboxes, inboxAt, locals } = this.#parts
    const inbox = inboxes[i]
    if (!inbox) return 0
    const id = state[inboxAt + i] as number
    return getOrCompute(this.#inboxColours[i] as PairTable, id, of, () => {
      const local = locals[i] as Locals
      const as = this.#sketch(i, of)
      const texts = inbox.contents(id).map(letter => {
        const input = inbox.input(letter)
        const one = local.inputs.at(input).input
        const content =
          one.kind === 'message' ? sketchedRec(this.#shapes.fieldsOf(one.message), one.message, as) : one.kind
        return `${as(local.sender(input))} ${content} ${inbox.rest(letter)}`
      })
      return this.#id(texts.sort().join())
    })
  }

  /** The colour of the references to a node in the surroundings and the monitors. */
  #contextColour(state: Int32Array, i: number): number {
    const { world, surroundingsAt, monitorAt, monitors, model, n } = this.#parts
    const s = state[surroundingsAt] as number
    const around = getOrCompute(this.#worldColours, s, i, () => {
      const { blocks, cuts, paused, open } = world.at(s)
      const size = blocks.filter(one => one === blocks[i]).length
      const out = cuts.filter(link => Math.floor(link / n) === i).length
      const rings = open.map(ring => this.#ringText(ring, i)).sort()
      return this.#id(`w${size} ${out} ${cuts.filter(link => link % n === i).length} ${paused.includes(i)} ${rings}`)
    })
    if (model.monitors.length === 0) return around
    const m = state[monitorAt] as number
    const content = getOrCompute(this.#monitorColours, m, i, () => {
      const as = this.#sketch(-1, i)
      const states = monitors.at(m)
      return this.#id(model.monitors.map((one, k) => sketchedState(one.machine, states[k] as never, as)).join('|'))
    })
    return mix(around, content)
  }

  /** A text of an open ring in which only node `i` is distinguished. */
  #ringText({ members, there, pending, mute }: OpenRing, i: number): string {
    const as = this.#sketch(-1, i)
    const texts = members.map((one, k) => {
      const content = (pending[k] as readonly Value[]).map(value => sketched(this.#shapes.payload, value, as))
      return `${as(one + 1)} ${there[k]} ${mute[k]} ${content}`
    })
    return texts.sort().join(';')
  }

  #link(state: Int32Array, i: number, j: number): number {
    const { world, surroundingsAt } = this.#parts
    const s = state[surroundingsAt] as number
    return (world.reaches(s, i, j) ? 1 : 0) + (world.reaches(s, j, i) ? 2 : 0)
  }

  /** Writes `self` and `of` as fixed labels, other symmetric nodes as their class, and the remaining nodes as their id. */
  #sketch(self: number, of: number): Sketch {
    return id => {
      const i = id - 1
      if (i === self) return 'self'
      if (i === of) return 'that'
      return (this.#classOf[i] ?? -1) < 0 ? String(id) : `c${this.#classOf[i]}`
    }
  }

  #id(text: string): number {
    return this.#texts.id(text, () => true)
  }
}
