import type { AnyMachine } from '../../core/machine.ts'
import { armed } from '../../core/stack.ts'
import type { Value } from '../../core/value.ts'
import { nameOf } from '../state/clock.ts'
import type { Inboxes } from '../state/inbox.ts'
import type { Locals } from '../state/locals.ts'
import type { Masks } from '../state/masks.ts'
import type { Parts } from '../state/parts.ts'
import type { OpenRing } from '../state/surroundings.ts'
import { renumbered } from '../tables/packing.ts'
import { Rows } from '../tables/rows.ts'
import type { MessageShapes } from './message-shapes.ts'
import { type Rename, renamed, renamedRec, renamedState, renamedTimer } from './renaming.ts'

/** The exchange of two nodes of one class. */
interface Swap {
  readonly column: number
  /** By position in a state vector, the position to which its part moves. For a node, that is the other node or itself. */
  readonly moves: Int32Array
  readonly rename: Rename
}

/**
 * Exchanges two nodes in a state. Any permutation is a sequence of such swaps, so each part of a state is renamed at most once for each
 * pair of nodes, rather than once for each permutation.
 */
export class Swaps {
  readonly #parts: Parts
  readonly #shapes: MessageShapes
  readonly #masks: Masks | undefined
  /** By `a * n + b`. */
  readonly #swaps: (Swap | undefined)[]
  /** By position in a state vector: for each id and swap, the id of the renamed part + 1. */
  readonly #images: readonly Rows[]
  /** The same by node, for its inputs. */
  readonly #inputs: readonly Rows[]
  readonly #before: Int32Array

  constructor(parts: Parts, classes: readonly (readonly number[])[], shapes: MessageShapes, masks: Masks | undefined) {
    const { n, width } = parts
    this.#parts = parts
    this.#shapes = shapes
    this.#masks = masks
    this.#swaps = Array.from({ length: n * n }, () => undefined)
    const pairs = classes.flatMap(all => all.flatMap((a, i) => all.slice(i + 1).map(b => [a, b] as const)))
    for (const [column, [a, b]] of pairs.entries()) {
      const other = (node: number) => (node === a ? b : node === b ? a : node)
      const moves = Int32Array.from({ length: width }, (_, at) =>
        at < parts.monitorAt ? at - (at % n) + other(at % n) : at,
      )
      const swap = { column, moves, rename: (id: number) => other(id - 1) + 1 }
      this.#swaps[a * n + b] = swap
      this.#swaps[b * n + a] = swap
    }
    this.#images = Array.from({ length: width }, () => new Rows(pairs.length))
    this.#inputs = parts.locals.map(() => new Rows(pairs.length))
    this.#before = new Int32Array(width)
  }

  get bytes(): number {
    return [...this.#images, ...this.#inputs].reduce((sum, one) => sum + one.bytes, 0)
  }

  /** Exchanges two nodes of one class, in place. */
  apply(state: Int32Array, a: number, b: number): void {
    const swap = this.#swaps[a * this.#parts.n + b] as Swap
    const before = this.#before
    for (let at = 0; at < state.length; at++) before[at] = state[at] as number
    for (let at = 0; at < state.length; at++)
      state[swap.moves[at] as number] = this.#image(at, before[at] as number, swap)
  }

  /** Whether exchanging two nodes of one class leaves a state as it is. */
  fixes(state: Int32Array, a: number, b: number): boolean {
    const swap = this.#swaps[a * this.#parts.n + b] as Swap
    for (let at = 0; at < state.length; at++) {
      const to = swap.moves[at] as number
      if (to >= at && state[to] !== this.#image(at, state[at] as number, swap)) return false
    }
    return true
  }

  #image(at: number, id: number, swap: Swap): number {
    const known = (this.#images[at] as Rows).get(id, swap.column)
    return known > 0 ? known - 1 : this.#learn(at, id, swap)
  }

  /** A swap is its own inverse, so one renaming fills two cells. */
  #learn(at: number, id: number, swap: Swap): number {
    const { inboxAt, monitorAt } = this.#parts
    let image: number
    if (at < inboxAt) image = this.#local(at, id, swap)
    else if (at < monitorAt) image = this.#inbox(at - inboxAt, id, swap)
    else image = at === monitorAt ? this.#monitors(id, swap) : this.#surroundings(id, swap)
    this.#images[at]?.set(id, swap.column, image + 1)
    this.#images[swap.moves[at] as number]?.set(image, swap.column, id + 1)
    return image
  }

  #local(node: number, id: number, { moves, rename }: Swap): number {
    const { locals } = this.#parts
    const [from, to] = [locals[node] as Locals, moves[node] as number]
    const one = from.states.at(id)
    const { machines } = from.node.stack
    const state = machines.map((machine, m) => {
      const made = renamedState(machine, one.state[m] as never, rename)
      return this.#masks?.masked(to, m, made) ?? made
    })
    if (to === node && state.every((made, m) => made === one.state[m]) && one.left.length === 0) return id
    const remaining = new Map(
      armed(one.left.length === 0 ? [] : one.state).map(({ machine, timer }, k) => [
        nameOf({ machine, timer: renamedTimer(machines[machine] as AnyMachine, timer, rename) }),
        one.left.slice(2 * k, 2 * k + 2),
      ]),
    )
    const left = one.left.length === 0 ? [] : armed(state).flatMap(timer => remaining.get(nameOf(timer)) ?? [])
    return (locals[to] as Locals).adopt({ up: one.up, leaves: one.leaves, state, left })
  }

  #inbox(node: number, id: number, swap: Swap): number {
    const { inboxes } = this.#parts
    const [from, to] = [inboxes[node] as Inboxes, inboxes[swap.moves[node] as number] as Inboxes]
    return to.arranged(
      from.contents(id).map(letter => to.letter(this.#input(node, from.input(letter), swap), from.rest(letter))),
    )
  }

  #input(node: number, id: number, { column, moves, rename }: Swap): number {
    const known = (this.#inputs[node] as Rows).get(id, column)
    if (known > 0) return known - 1
    const { locals } = this.#parts
    const { input, from } = (locals[node] as Locals).inputs.at(id)
    const other = locals[moves[node] as number] as Locals
    let image: number
    if (input.kind === 'message') {
      const message = renamedRec(this.#shapes.fieldsOf(input.message), input.message, rename)
      image = other.message({ message, from: rename(input.from) })
    } else if (input.kind === 'signal' && from !== undefined) image = other.notice(input.signal.kind, rename(from))
    else throw new TypeError(`a ${input.kind} is not in flight`)
    this.#inputs[node]?.set(id, column, image + 1)
    return image
  }

  #monitors(id: number, { rename }: Swap): number {
    const { monitors, model } = this.#parts
    const states = monitors.at(id)
    return monitors.adopt(model.monitors.map((one, k) => renamedState(one.machine, states[k] as never, rename)))
  }

  #surroundings(id: number, swap: Swap): number {
    const { n, world } = this.#parts
    const other = (node: number) => swap.moves[node] as number
    const { blocks, cuts, paused, open, ...rest } = world.at(id)
    return world.id({
      ...rest,
      blocks: renumbered(blocks.map((_, node) => blocks[other(node)] as number)),
      cuts: cuts.map(link => other(Math.floor(link / n)) * n + other(link % n)).sort((a, b) => a - b),
      paused: paused.map(other).sort((a, b) => a - b),
      open: open.map(ring => this.#ring(ring, swap)).sort(({ members: [a = 0] }, { members: [b = 0] }) => a - b),
    })
  }

  #ring({ members, there, pending, mute }: OpenRing, { moves, rename }: Swap): OpenRing {
    const moved = members.map(node => moves[node] as number)
    const order = [...members.keys()].sort((a, b) => (moved[a] as number) - (moved[b] as number))
    return {
      members: order.map(k => moved[k] as number),
      there: order.map(k => there[k] as boolean),
      pending: order.map(k =>
        (pending[k] as readonly Value[]).map(value => renamed(this.#shapes.payload, value, rename)),
      ),
      mute: order.map(k => mute[k] as boolean),
    }
  }
}
