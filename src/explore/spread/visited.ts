import type { Codec } from '../packed/codec.ts'
import type { Engine } from '../packed/kernels.ts'
import type { Layout } from '../packed/layout.ts'
import { logWords, range } from '../packed/macros.ts'
import type { Parts } from '../state/parts.ts'
import { gatherWords, joined, type Ranks, sum, type Together } from './ranks.ts'
import { Shard } from './shard.ts'

/**
 * The states that one batch found, numbered from `first` on in the order of their keys. A key is
 * `(parent - from) * stride + n`, where `n` orders the successors of one parent. So one word of a state tells its number
 * and its parent's, however large these are.
 */
export interface Page {
  readonly first: number
  readonly from: number
  readonly stride: number
}

/** States with their keys, sorted by owner; the pieces last until the next call. */
export type Sort = (states: Int32Array) => readonly Int32Array[]

/** When states change their owners, so many pages travel together, or fewer with so many states for each rank. */
const transferLimit = { pages: 64, states: 2 ** 16 } as const
/** No table is made for more states before they are there. */
const maxExpected = 2 ** 26

/** The visited states of all ranks, as one of them sees them: each state is in one shard of one rank, by its hash. */
export class Visited {
  /** Of all ranks. */
  readonly pages: Page[]
  readonly #ranks: Ranks
  readonly #shards: readonly Shard[]
  #layout: Layout

  constructor(ranks: Ranks, shards: number, engine: Engine, layout: Layout, pages: readonly Page[]) {
    this.#ranks = ranks
    this.#layout = layout
    this.#shards = range(shards).map(() => new Shard(engine, layout))
    this.pages = [...pages]
  }

  get owners(): number {
    return this.#ranks.size * this.#shards.length
  }
  get bytes(): number {
    return sum(this.#shards.map(one => one.bytes))
  }
  /** How many states the fullest of this rank's shards has. */
  get fullest(): number {
    return Math.max(...this.#shards.map(one => one.count))
  }

  /** This rank's states of a page, with their keys. */
  own(page: number): Int32Array {
    return joined(this.#shards.map(one => one.page(page)))
  }

  *allOwn(): Generator<Int32Array> {
    for (const page of this.pages.keys()) yield this.own(page)
  }

  /**
   * Sends successors to their owners; by owner, a bit for each that was new. Every shard makes room for `least` states: tables
   * that grew one after the other would each keep all ranks waiting.
   */
  *add(page: Page, byOwner: readonly Int32Array[], capacity: number): Together<Int32Array[]> {
    const received = yield* this.#ranks.allToAll(this.#byRank([byOwner]))
    const marks = this.#shards.map((shard, i) => shard.admit(column(received, i), capacity))
    this.pages.push(page)
    return (yield* this.#ranks.allToAll(received.map((_, rank) => column(marks, rank)))).flat()
  }

  /** Afterwards the states have to be distributed anew. */
  recode(old: Codec, codec: Codec, parts: Parts): void {
    for (const shard of this.#shards) shard.recode(old, codec, parts)
    this.#layout = codec.layout
  }

  /** Gives every state to its owner. `source` has this rank's states of each page, and is asked in their order. */
  *distribute(source: (page: number) => Int32Array, sort: Sort, expected: number): Together<void> {
    const shards = this.#shards
    for (let from = 0; from < this.pages.length; ) {
      const end = (this.pages[from] as Page).first + transferLimit.states * this.#ranks.size
      const some = this.pages.slice(from, from + transferLimit.pages).filter(page => page.first < end)
      const sorted = some.map((_, i) => sort(source(from + i)).map(piece => piece.slice()))
      const received = yield* this.#ranks.allToAll(this.#byRank(sorted))
      for (let i = 0; i < some.length * shards.length; i++) shards[i % shards.length]?.replacePage(column(received, i))
      from += some.length
    }
    for (const shard of shards) shard.settle(this.#layout, Math.min(maxExpected, Math.ceil(expected / this.owners)))
  }

  /** The state of a number, and its parent's number. Its key is selected among those of its page, a byte at a time. */
  *find(number: number): Together<{ readonly state: Int32Array; readonly parent: number }> {
    const page = this.pages.findLastIndex(one => one.first <= number)
    const { first, from, stride } = this.pages[page] as Page
    const [own, w, log] = [this.own(page), this.#layout.words, logWords(this.#layout)]
    let candidates = range(own.length / log).map(i => i * log)
    let before = number - first
    for (const shift of [24, 16, 8, 0]) {
      const byteOf = (at: number) => ((own[at + w] as number) >>> shift) & 255
      const counts = range(256).fill(0)
      for (const at of candidates) counts[byteOf(at)] = (counts[byteOf(at)] as number) + 1
      const all = yield* this.#ranks.allGather(counts)
      let byte = 0
      for (; before >= sum(column(all, byte)); byte++) before -= sum(column(all, byte))
      candidates = candidates.filter(at => byteOf(at) === byte)
    }
    const state = yield* gatherWords(this.#ranks, joined(candidates.map(at => own.subarray(at, at + log))))
    if (state.length !== log) throw new Error(`state ${number} is not at exactly one rank`)
    return { state, parent: from + Math.floor((state[w] as number) / stride) }
  }

  /** Of lists by owner, for each rank the pieces of its shards. */
  #byRank(lists: readonly (readonly Int32Array[])[]): Int32Array[][] {
    const { length } = this.#shards
    return range(this.#ranks.size).map(rank => lists.flatMap(one => one.slice(rank * length, (rank + 1) * length)))
  }
}

function column<T>(rows: readonly (readonly T[])[], i: number): T[] {
  return rows.map(row => row[i] as T)
}
