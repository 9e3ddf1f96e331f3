import type { Layout } from '../packed/layout.ts'
import { logWords, range } from '../packed/macros.ts'
import { Arena } from './arena.ts'
import type { Collective, Ranks } from './ranks.ts'

/** Consecutively numbered states, stored as in a log but without parents. `asleep` holds their sleep sets, or is empty. */
export interface Segment {
  readonly first: number
  readonly states: Int32Array
  readonly asleep: Int32Array
}

export const noWords = new Int32Array(0)

/** Returns the first state of a rank's share of the states `from` to `to`. */
export function partAt(from: number, to: number, rank: number, size: number): number {
  return from + Math.floor(((to - from) * rank) / size)
}

/** The unexpanded states that this rank discovered, in order. */
export class Frontier {
  readonly #segments: Segment[] = []
  #layout: Layout
  readonly #arena = new Arena()

  constructor(layout: Layout) {
    this.#layout = layout
  }

  get segments(): readonly Segment[] {
    return this.#segments
  }

  get bytes(): number {
    return this.#arena.bytes
  }

  add({ first, states, asleep }: Segment): void {
    if (states.length > 0)
      this.#segments.push({ first, states: this.#arena.copy(states), asleep: this.#arena.copy(asleep) })
  }

  /** Frees the segments that end before this state. */
  dropBefore(number: number): void {
    while (this.#segments[0] && this.#endOf(this.#segments[0]) <= number) this.#segments.shift()
    this.#arena.keepFrom(this.#segments[0]?.states)
  }

  /** Converts the states to a new layout. Sleep sets depend on the old layout, and are discarded. */
  recode(layout: Layout, recoded: (states: Int32Array) => Int32Array): void {
    this.#layout = layout
    for (let left = this.#segments.length; left > 0; left--) {
      const { first, states } = this.#segments.shift() as Segment
      this.add({ first, states: recoded(states), asleep: noWords })
      this.#arena.keepFrom(this.#segments[0]?.states)
    }
  }

  /**
   * Sends each rank its share of the states `from` to `to`, numbered from the start of that share. Shares are contiguous because
   * neighbouring states have many successors in common, which are then sent only once.
   */
  *deal(ranks: Ranks, from: number, to: number): Collective<Segment[]> {
    const [log, { asleep }] = [logWords(this.#layout), this.#layout]
    const beyond = this.#segments.findIndex(one => one.first >= to)
    const due = beyond < 0 ? this.#segments : this.#segments.slice(0, beyond)
    const piecesFor = (rank: number) => {
      const [start, end] = [partAt(from, to, rank, ranks.size), partAt(from, to, rank + 1, ranks.size)]
      return due.flatMap(one => {
        const [a, b] = [Math.max(start, one.first) - one.first, Math.min(end, this.#endOf(one)) - one.first]
        if (a >= b) return []
        const first = Int32Array.of(one.first + a - start)
        return [first, one.states.subarray(a * log, b * log), one.asleep.subarray(a * asleep, b * asleep)]
      })
    }
    const received = (yield* ranks.allToAll(range(ranks.size).map(piecesFor))).flat()
    return range(received.length / 3).map(i => {
      const [first, states, asleep] = received.slice(3 * i, 3 * i + 3) as [Int32Array, Int32Array, Int32Array]
      return { first: first[0] as number, states, asleep }
    })
  }

  #endOf({ first, states }: Segment): number {
    return first + states.length / logWords(this.#layout)
  }
}
