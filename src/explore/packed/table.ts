import { type Heap, privateSlots, sharesOf, slot } from './heap.ts'
import type { Layout } from './layout.ts'
import { logWords, range } from './macros.ts'
import { bucketOf, isInline } from './table-text.ts'
import type { Team } from './team.ts'

const maxLoad = 0.75
/** Growing inserts every state again, so a full table doubles. This limit on the spare room, in states, saves a large search's memory. */
const maxSpare = 1 << 23

/** Manages the capacity of the visited set: the log, and the hash table with one partition per owner. */
export class Table {
  readonly #heap: Heap
  readonly #layout: Layout
  readonly #owners: number
  /** The maximum number of states in one insertion. */
  #maxPending: number
  readonly #rebuild: (states: number) => void

  constructor(heap: Heap, layout: Layout, owners: number, maxPending: number, rebuild: (states: number) => void) {
    this.#heap = heap
    this.#layout = layout
    this.#owners = owners
    this.#maxPending = maxPending
    this.#rebuild = rebuild
  }

  /** Builds a table from the states in the log, sized for at least `expected` states. */
  make(expected: number): void {
    const states = Math.max(this.#count + 1, expected)
    this.#resize(states)
    this.#heap.reserveLog(states * logWords(this.#layout))
  }

  /** Sets the maximum number of states in one insertion, and rebuilds an indexed table if its indices need more bits. */
  setMaxPending(maxPending: number): void {
    this.#maxPending = maxPending
    const { words } = this.#heap
    if (isInline(this.#layout) || this.#indexBits <= (words[slot.indexBits] as number)) return
    this.#heap.resetTable((words[slot.capacity] as number) * bucketOf(this.#layout).words * this.#owners)
    this.#fill()
  }

  /** Grows the table and the log for `more` states, of which each owner receives its element of `shares`. */
  ensureCapacity(more: number, shares: readonly number[]): void {
    const { words } = this.#heap
    const limit = (words[slot.capacity] as number) * bucketOf(this.#layout).cells * maxLoad
    const owned = (i: number) => (this.#owners === 1 ? this.#count : (words[slot.owned + i] as number))
    const part = Math.max(...shares.map((share, i) => owned(i) + share))
    const log = (this.#count + more) * logWords(this.#layout)
    if (log > this.#heap.logWords) this.#heap.reserveLog(log)
    if (part > limit) this.#resize(this.#count + more, part, Math.min(this.#count, maxSpare))
  }

  /** Stores the new states among the buffered `records`. `ends` holds the end address of each buffer's contents. */
  insert(run: Team['run'], records: number, ends: readonly number[]): void {
    const owners = range(this.#owners)
    if (this.#owners === 1) {
      this.ensureCapacity(records, [records])
      run('insert', [[this.#heap.words[privateSlots(0).buffer] as number, ends[0] as number]], records)
      return
    }
    const noArguments = owners.map(() => [])
    run('distribute', noArguments, records)
    this.ensureCapacity(records, sharesOf(this.#heap.words, this.#owners))
    run('insert', noArguments, records)
    const { words } = this.#heap
    let to = this.#count
    const ranges = owners.map(worker => {
      const from = to
      for (const owner of owners) to += words[privateSlots(owner).added + worker] as number
      return [from, to]
    })
    run('append', ranges, records)
    words[slot.count] = to
  }

  get #count(): number {
    return this.#heap.words[slot.count] as number
  }

  #resize(states: number, minimum = 0, spare = 0): void {
    const bucket = bucketOf(this.#layout)
    const owners = this.#owners
    // Partitions are not exactly even: with a million states they differ by about a thousandth.
    const part = owners === 1 ? states : Math.max(minimum, (states / owners) * 1.004)
    const { factor, shift, capacity } = sizeFor((part + spare / owners) / bucket.cells / maxLoad)
    this.#heap.expect(capacity * bucket.words * owners + states * logWords(this.#layout))
    this.#heap.resetTable(capacity * bucket.words * owners)
    const { words } = this.#heap
    words[slot.factor] = factor
    words[slot.shift] = shift
    words[slot.capacity] = capacity
    this.#fill()
  }

  /** Inserts all states into the empty table. */
  #fill(): void {
    this.#heap.words[slot.indexBits] = this.#indexBits
    this.#rebuild(this.#count)
  }

  /** An index may also denote a record in the buffers. */
  get #indexBits(): number {
    const cells = (this.#heap.words[slot.capacity] as number) * bucketOf(this.#layout).cells * this.#owners
    return 32 - Math.clz32(cells + this.#maxPending)
  }
}

/** Returns the factor, shift and bucket count of the smallest table with at least `minimum` buckets. */
function sizeFor(minimum: number): { factor: number; shift: number; capacity: number } {
  for (let k = 3; ; k++)
    for (let factor = 8; factor < 16; factor++)
      if (factor * 2 ** k >= minimum) return { factor, shift: 28 - k, capacity: factor * 2 ** k }
}
