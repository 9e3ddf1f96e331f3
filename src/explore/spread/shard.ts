import { backingFor } from '../packed/backing.ts'
import type { Codec } from '../packed/codec.ts'
import { Heap, slot } from '../packed/heap.ts'
import { type Backend, linkKernel } from '../packed/kernels.ts'
import type { Layout } from '../packed/layout.ts'
import type { Functions } from '../packed/link.ts'
import { logWords } from '../packed/macros.ts'
import { recoder } from '../packed/recode.ts'
import { Table } from '../packed/table.ts'
import { tableText } from '../packed/table-text.ts'
import type { Parts } from '../state/parts.ts'
import { joined, lengthOf, putAll } from './ranks.ts'
import { admitText } from './route-text.ts'
import { scratch } from './scratch.ts'

/**
 * The visited states of one owner: a table and a log in a separate memory of at most 4 GiB. The log holds each state with its key,
 * page by page.
 */
export class Shard {
  readonly #heap: Heap
  readonly #engine: Backend
  #table: Table | undefined
  #kernel: Functions = {}
  /** The log index at which each page starts, followed by the end of the last page. */
  #starts = [0]
  /** During redistribution: the starts of the received pages, the words written, and the pages that do not fit yet. */
  #incoming = { starts: [0], written: 0, waiting: [] as Int32Array[] }

  constructor(engine: Backend, layout: Layout) {
    this.#engine = engine
    this.#heap = new Heap(backingFor(engine), 1 << 16)
    this.#heap.stride = logWords(layout)
  }

  get count(): number {
    return this.#heap.words[slot.count] as number
  }
  get bytes(): number {
    return this.#heap.bytes
  }

  /** Returns this shard's states of a page with their keys, as a view that is valid until the shard changes. */
  page(page: number): Int32Array {
    return this.#heap.words.subarray(this.#at(this.#starts[page] as number), this.#at(this.#starts[page + 1] as number))
  }

  /** Stores the new states as the next page, reserving space for `capacity` in total. Returns a bitmap of new states per piece. */
  admit(pieces: readonly Int32Array[], capacity: number): Int32Array[] {
    const [heap, kernel] = [this.#heap, this.#kernel]
    const states = lengthOf(pieces) / heap.stride
    const more = Math.max(states, capacity - this.count)
    this.#table?.ensureCapacity(more, [more])
    let from = scratch(heap, 'came', states * heap.stride)
    const records = scratch(heap, 'records', states * (heap.stride + 1))
    let marks = scratch(heap, 'marks', states / 32 + pieces.length)
    let added = this.#at(this.count)
    const { words } = heap
    kernel.insert?.(records, kernel.unpack?.(from, putAll(pieces, words, from), records) as number)
    this.#starts.push(this.count)
    const end = this.#at(this.count)
    return pieces.map(({ length }) => {
      const bits = words.subarray(marks, marks + Math.ceil(length / heap.stride / 32)).fill(0)
      added = kernel.mark?.(from, from + length, added, end, marks) as number
      from += length
      marks += bits.length
      return bits
    })
  }

  /** Converts the log to a new layout. Owners change with it, so every page must then be replaced. */
  recode(old: Codec, codec: Codec, parts: Parts): void {
    recoder(this.#heap, old, codec, parts, this.#engine)(this.count)
    this.#heap.stride = logWords(codec.layout)
  }

  /** Replaces the next page, reusing the space of the pages already sent, since there is no memory for a second log. */
  replacePage(pieces: readonly Int32Array[]): void {
    const incoming = this.#incoming
    const { stride } = this.#heap
    const page = joined(pieces)
    incoming.waiting.push(page)
    incoming.starts.push((incoming.starts.at(-1) as number) + page.length / stride)
    const more = incoming.starts.length < this.#starts.length
    const free = more ? (this.#starts[incoming.starts.length - 1] as number) * stride : Number.POSITIVE_INFINITY
    for (let [next] = incoming.waiting; next && incoming.written + next.length <= free; [next] = incoming.waiting) {
      this.#heap.reserveLog(incoming.written + next.length)
      this.#heap.words.set(next, this.#at(0) + incoming.written)
      incoming.written += next.length
      incoming.waiting.shift()
    }
  }

  /** Rebuilds the table, sized for `expected` states, once all pages are replaced. */
  settle(layout: Layout, expected: number): void {
    const heap = this.#heap
    const plain = { ...layout, asleep: 0 }
    this.#starts = this.#incoming.starts
    this.#incoming = { starts: [0], written: 0, waiting: [] }
    heap.words[slot.count] = this.#starts.at(-1) as number
    this.#kernel = linkKernel([tableText(plain, 1), admitText(plain)].join('\n'), this.#engine, heap.backing, {})
    this.#table = new Table(heap, plain, 1, 0, count => this.#kernel.rebuild?.(0, count))
    this.#table.make(expected)
  }

  #at(index: number): number {
    return (this.#heap.words[slot.log] as number) + index * this.#heap.stride
  }
}
