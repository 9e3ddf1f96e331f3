import type { Codec } from '../packed/codec.ts'
import type { Backend } from '../packed/kernels.ts'
import type { Layout } from '../packed/layout.ts'
import { logWords, range } from '../packed/macros.ts'
import type { Parts } from '../state/parts.ts'
import { type Collective, gatherWords, joined, type Ranks, sum } from './ranks.ts'
import { Shard } from './shard.ts'

/**
 * The states that one batch discovered, numbered from `first` in the order of their keys. A key is `(parent - from) * stride + n`,
 * where `n` orders the successors of one parent. One word per state thus determines its number and its parent's, however large.
 */
export interface Page {
  readonly first: number
  readonly from: number
  readonly stride: number
}

/** Groups keyed states by owner. The pieces are valid until the next call. */
type Sort = (states: Int32Array) => readonly Int32Array[]

/** Redistribution sends at most this many pages at once, and stops adding pages at this many states per rank. */
const transferLimit = { pages: 64, states: 2 ** 16 } as const
/** The limit on the initial size of a shard's table, in states. */
const maxExpected = 2 ** 26

/** One rank's view of the distributed visited set. Each state is in one shard of one rank, chosen by its hash. */
export class Visited {
  /** The same on all ranks. */
  readonly pages: Page[]
  readonly #ranks: Ranks
  readonly #shards: readonly Shard[]
  #layout: Layout

  constructor(ranks: Ranks, shards: number, engine: Backend, layout: Layout, pages: readonly Page[]) {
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
  /** The number of states in this rank's fullest shard. */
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
   * Sends successors to their owners, and returns a bitmap of the new ones per owner. Every shard reserves space for `capacity`
   * states, because tables that grew at different times would each make all ranks wait.
   */
  *add(page: Page, byOwner: readonly Int32Array[], capacity: number): Collective<Int32Array[]> {
    const received = yield* this.#ranks.allToAll(this.#byRank([byOwner]))
    const marks = this.#shards.map((shard, i) => shard.admit(column(received, i), capacity))
    this.pages.push(page)
    return (yield* this.#ranks.allToAll(received.map((_, rank) => column(marks, rank)))).flat()
  }

  /** Converts all shards to a new layout. `distribute` must follow. */
  recode(old: Codec, codec: Codec, parts: Parts): void {
    for (const shard of this.#shards) shard.recode(old, codec, parts)
    this.#layout = codec.layout
  }

  /** Sends every state to its owner. `source` returns this rank's states of a page, and is called in page order. */
  *distribute(source: (page: number) => Int32Array, sort: Sort, expected: number): Collective<void> {
    const shards = this.#shards
    for (let from = 0; from < this.pages.length;) {
      const end = (this.pages[from] as Page).first + transferLimit.states * this.#ranks.size
      const some = this.pages.slice(from, from + transferLimit.pages).filter(page => page.first < end)
      const sorted = some.map((_, i) => sort(source(from + i)).map(piece => piece.slice()))
      const received = yield* this.#ranks.allToAll(this.#byRank(sorted))
      for (let i = 0; i < some.length * shards.length; i++) shards[i % shards.length]?.replacePage(column(received, i))
      from += some.length
    }
    for (const shard of shards) shard.settle(this.#layout, Math.min(maxExpected, Math.ceil(expected / this.owners)))
  }

  /** Finds a state by its number, with its parent's number, by distributed radix selection on the keys of its page. */
  *find(number: number): Collective<{ readonly state: Int32Array; readonly parent: number }> {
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

  /** Regroups lists that are indexed by owner into the pieces for each rank. */
  #byRank(lists: readonly (readonly Int32Array[])[]): Int32Array[][] {
    const { length } = this.#shards
    return range(this.#ranks.size).map(rank => lists.flatMap(one => one.slice(rank * length, (rank + 1) * length)))
  }
}

function column<T>(rows: readonly (readonly T[])[], i: number): T[] {
  return rows.map(row => row[i] as T)
}
