import type { AnyMachine } from '../../core/machine.ts'
import type { Locals } from '../state/locals.ts'
import { Masks } from '../state/masks.ts'
import type { Parts } from '../state/parts.ts'
import { mix } from '../tables/packing.ts'
import { Rows } from '../tables/rows.ts'
import { Colours } from './colours.ts'
import { MessageShapes } from './message-shapes.ts'
import { Swaps } from './swaps.ts'

/** At most this many orders of the nodes are compared. An orbit that needs more may have several representatives, which is sound. */
const mostOrders = 64
/** The rounds of colour refinement that are tried before a tie is broken by branching. */
const refinements = 2

/**
 * Symmetry reduction: maps a state to a representative of its orbit, by individualisation and refinement as in graph canonisation. The
 * nodes of each class are sorted by colour (`Colours`). Equally coloured nodes that can be swapped without changing the state may stand
 * in any order. Any other tie is refined, or else each of its nodes is tried first, and the least state vector wins.
 */
export class Symmetry {
  readonly #parts: Parts
  /** The nodes of all classes, and for each position in that list the end of its class. */
  readonly #members: Int32Array
  readonly #classEnds: Int32Array
  readonly #colours: Colours
  readonly #swaps: Swaps
  readonly #masks: Masks | undefined
  readonly #maskedLocals: Rows
  /** The state whose orders are enumerated, and the least of them so far. */
  readonly #state: Int32Array
  readonly #best: Int32Array
  readonly #sorted: Int32Array
  readonly #firstColours: Int32Array
  #orders = 0
  /** While `stands` runs, the state that it looks for. */
  #wanted: Int32Array | undefined

  constructor(
    parts: Parts,
    classes: readonly (readonly number[])[],
    idle?: (machine: AnyMachine) => ReadonlySet<string>,
  ) {
    const { n, width } = parts
    this.#parts = parts
    this.#members = Int32Array.from(classes.flat())
    this.#classEnds = Int32Array.from(classes.flatMap((one, c) => one.map(() => classes.slice(0, c + 1).flat().length)))
    this.#masks = idle && new Masks(parts.locals, idle)
    this.#maskedLocals = new Rows(n)
    const shapes = new MessageShapes(parts.model)
    this.#colours = new Colours(parts, classes, shapes)
    this.#swaps = new Swaps(parts, classes, shapes, this.#masks)
    this.#state = new Int32Array(width)
    this.#best = new Int32Array(width)
    this.#sorted = new Int32Array(width)
    this.#firstColours = new Int32Array(n)
  }

  get bytes(): number {
    return this.#swaps.bytes + this.#colours.bytes + this.#maskedLocals.bytes
  }

  /** The representative of a state. The next call overwrites the result. */
  canonical(original: Int32Array): Int32Array {
    const state = this.#state
    for (let at = 0; at < state.length; at++) state[at] = original[at] as number
    if (this.#masks) this.#mask(this.#masks)
    this.#orders = 0
    this.#colours.initial(state, this.#firstColours)
    this.#enumerate(this.#firstColours)
    return this.#best
  }

  /** Whether the representative `one` is in the orbit of a state. This tries all orders, however many there are. */
  stands(one: Int32Array, original: Int32Array): boolean {
    this.#wanted = one
    const found = this.canonical(original)
    this.#wanted = undefined
    return compare(found, one) === 0
  }

  /** Resets the fields outside the cone of influence. */
  #mask(masks: Masks): void {
    for (const [node, locals] of this.#parts.locals.entries()) {
      const id = this.#state[node] as number
      if (this.#maskedLocals.get(id, node) === 0) this.#maskedLocals.set(id, node, masked(masks, locals, node, id) + 1)
      this.#state[node] = this.#maskedLocals.get(id, node) - 1
    }
  }

  /** Visits the orders that agree with these colours, which it overwrites. Every decision depends on colours only, never on ids. */
  #enumerate(colours: Int32Array): void {
    let rounds = 0
    for (let tie = this.#leastTie(colours); tie >= 0; tie = this.#leastTie(colours)) {
      if (this.#splitTwins(colours, tie)) continue
      if (rounds++ >= refinements) {
        this.#branch(colours, tie)
        return
      }
      this.#colours.refine(this.#state, colours)
    }
    this.#visit(colours)
  }

  /** The first position in `#members` of the least colour that two nodes of a class share, or -1. */
  #leastTie(colours: Int32Array): number {
    const members = this.#members
    let [found, least] = [-1, 0]
    for (let i = 0; i < members.length; i++) {
      const colour = colours[members[i] as number] as number
      if (found >= 0 && colour >= least) continue
      for (let k = i + 1; k < (this.#classEnds[i] as number); k++)
        if (colours[members[k] as number] === colour) {
          found = i
          least = colour
          break
        }
    }
    return found
  }

  /** If swapping any two nodes of a tie changes nothing, gives them distinct colours and returns true. */
  #splitTwins(colours: Int32Array, tie: number): boolean {
    const members = this.#members
    const [first, end] = [members[tie] as number, this.#classEnds[tie] as number]
    const colour = colours[first] as number
    for (let k = tie + 1; k < end; k++)
      if (colours[members[k] as number] === colour && !this.#swaps.fixes(this.#state, first, members[k] as number))
        return false
    // Consecutive colours keep twins that are in place where they are.
    for (let k = tie + 1, next = colour; k < end; k++)
      if (colours[members[k] as number] === colour) colours[members[k] as number] = ++next
    return true
  }

  #branch(colours: Int32Array, tie: number): void {
    const colour = colours[this.#members[tie] as number] as number
    const tried: number[] = []
    for (const node of this.#members.subarray(tie, this.#classEnds[tie])) {
      if (colours[node] !== colour || tried.some(other => this.#swaps.fixes(this.#state, node, other))) continue
      if (this.#wanted ? this.#orders > 0 && compare(this.#best, this.#wanted) === 0 : this.#orders >= mostOrders)
        return
      tried.push(node)
      this.#enumerate(colours.with(node, mix(colour, 1)))
    }
  }

  /** Sorts the nodes of each class by their distinct colours, and keeps the resulting state if it is the best so far. */
  #visit(colours: Int32Array): void {
    const [members, state] = [this.#members, this.#state]
    const sorted = this.#orders++ === 0 ? this.#best : this.#sorted
    for (let at = 0; at < state.length; at++) sorted[at] = state[at] as number
    for (let i = 0; i < members.length; i++) {
      const node = members[i] as number
      let least = node
      for (let k = i + 1; k < (this.#classEnds[i] as number); k++)
        if ((colours[members[k] as number] as number) < (colours[least] as number)) least = members[k] as number
      if (least === node) continue
      this.#swaps.apply(sorted, node, least)
      colours[least] = colours[node] as number
    }
    if (sorted === this.#best) return
    if (this.#wanted ? compare(sorted, this.#wanted) === 0 : compare(sorted, this.#best) < 0) this.#best.set(sorted)
  }
}

function masked(masks: Masks, locals: Locals, node: number, id: number): number {
  const one = locals.states.at(id)
  return locals.adopt({ ...one, state: one.state.map((state, machine) => masks.masked(node, machine, state)) })
}

function compare(a: Int32Array, b: Int32Array): number {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return (a[i] as number) - (b[i] as number)
  return 0
}
