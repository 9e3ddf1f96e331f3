/** The storage of a heap: a WebAssembly memory, shared or not, or a typed array that is copied when it grows. */
export interface Backing {
  /** The offset of word 0 from the start of a cache line, in words. */
  readonly lead: number
  /** Returns the current array, which `grow` may replace. */
  readonly words: () => Int32Array
  /** Grows to at least this many words. Returns false if it cannot address them, and may throw `OutOfMemory`. */
  readonly grow: (words: number) => boolean
}

/** The addresses of the header words that the kernels and the engine share. The regions' base addresses follow them. */
export const slot = {
  count: 4,
  table: 5,
  log: 6,
  factor: 7,
  shift: 8,
  capacity: 9,
  indexBits: 10,
  sleepBase: 11,
  sleepFrom: 12,
  sleepCapacity: 13,
  listed: 14,
  owned: 16,
} as const
export const maxWorkers = 8
const firstRegion = 64
/** The address of the first worker's private slots, and the distance between two workers' slots. */
export const firstPrivate = 768
export const privateStride = 32
const firstFree = 1024
const pageWords = 1024

interface PrivateSlots {
  /** The start of the worker's buffer, the end of its contents, and the address at which it counts as full. */
  readonly buffer: number
  readonly filled: number
  readonly stop: number
  /** The number of successors that were counted but not buffered, because they were recently seen or asleep. */
  readonly skipped: number
  readonly sink: number
  /** The numbers of cache misses and of events to report that the worker has recorded. */
  readonly missing: number
  readonly events: number
  /** The end of the states with a cache miss in `Regions.todo`, which the next pass expands again. */
  readonly postponed: number
  /** The start of the worker's successor lists (`slot.listed` words per owner), and the end of each owner's list. */
  readonly lists: number
  readonly ends: number
  /** For the worker as an owner: a bitmap of the new records in all buffers, and the number of new records per buffer. */
  readonly marks: number
  readonly added: number
}

/** The offsets of the slots within a worker's block. */
// biome-ignore format: a table of constants
export const privateOffset: PrivateSlots = {
  buffer: 0, filled: 1, stop: 2, skipped: 3, sink: 4, missing: 5, events: 6, postponed: 7,
  marks: 11, lists: 15, ends: 16, added: 24,
}

export function privateSlots(worker: number): PrivateSlots {
  return allPrivate[worker] as PrivateSlots
}
const allPrivate = [...Array(maxWorkers).keys()].map(worker => {
  const moved = Object.entries(privateOffset).map(([name, at]) => [name, firstPrivate + privateStride * worker + at])
  return Object.fromEntries(moved) as PrivateSlots
})

/** Returns the address of the list of a worker's successors that belong to one owner. */
export function listAt(words: Int32Array, worker: number, owner: number): number {
  return (words[privateSlots(worker).lists] as number) + owner * (words[slot.listed] as number)
}

/**
 * The linear memory of a search, addressed in 32-bit words. When a zone grows, the later ones are moved up.
 *
 *     0        64            768             1024          H[slot.table]       H[slot.log]
 *     ┌────────┬─────────────┬───────────────┬─────────────┬───────────────────┬────────────────────┐
 *     │ header │ the address │ private slots │ regions:    │ hash table, with  │ log: all states in │
 *     │ `slot` │ of each     │ of each       │ caches and  │ one partition for │ order of discovery │→
 *     │        │ region      │ worker        │ buffers     │ each worker       │                    │
 *     └────────┴─────────────┴───────────────┴─────────────┴───────────────────┴────────────────────┘
 *
 * A slot is a word at a fixed address. A region is an array that may move, so a kernel reads its item `i` as `H[H[region] + i]`.
 * In a round, states pass from the log through `expand` into the buffers, and through `insert` into the table and the log:
 *
 *     in a buffer:  │ state │ hash │ parent │ sleep set │          in the log:  │ state │ parent + 1 │
 */
export class Heap {
  readonly backing: Backing
  /** The initial length of the backing. An earlier search may have written to these words. */
  readonly #initialLength: number
  readonly #regions: { name: string; words: number }[] = []
  #free = firstFree
  #smallEnd: number
  #tableWords = 0
  #logWords = 0
  /** The number of words per state in the log. Only the occupied part of the log is moved. */
  stride = 0
  /** `Limits.full`. It is asked before the heap grows by much at once. */
  full: ((more: number) => boolean) | undefined

  constructor(backing: Backing, small = 1 << 18) {
    this.backing = backing
    this.#initialLength = backing.words().length
    this.#smallEnd = this.#alignToLine(small)
    this.#ensure(this.#smallEnd)
    const { words } = this
    words[slot.table] = this.#smallEnd
    words[slot.log] = this.#smallEnd
  }

  get words(): Int32Array {
    return this.backing.words()
  }
  get bytes(): number {
    return (this.#smallEnd + this.#tableWords + this.#logWords) * 4
  }
  get logWords(): number {
    return this.#logWords
  }

  /** Returns the slot that holds the base address of a region. The region is empty until `reserve` is called. */
  region(name: string): number {
    const known = this.#regions.findIndex(one => one.name === name)
    if (known >= 0) return firstRegion + known
    if (this.#regions.length >= firstPrivate - firstRegion) throw new Error('too many regions')
    this.#regions.push({ name, words: 0 })
    return firstRegion + this.#regions.length - 1
  }

  /** Grows a region to at least `words`. Its contents are preserved, and new words are set to `fill`. */
  reserve(region: number, words: number, fill = 0): void {
    const one = this.#regions[region - firstRegion] as { words: number }
    if (words <= one.words) return
    const [old, used] = [this.words[region] as number, this.#used]
    const to = this.#allocate(words)
    const all = this.words
    all.copyWithin(to, old, old + one.words)
    all.fill(fill, to + one.words, fill === 0 ? Math.min(to + words, used) : to + words)
    all[region] = to
    one.words = words
  }

  /** Like `reserve`, but also overwrites the old contents with `fill`. */
  renew(region: number, words: number, fill = 0): void {
    const at = this.words[region] as number
    this.words.fill(fill, at, at + this.sizeOf(region))
    this.reserve(region, words, fill)
  }

  sizeOf(region: number): number {
    return (this.#regions[region - firstRegion] as { words: number }).words
  }

  /** Frees all regions. Their slots remain assigned. */
  clearRegions(): void {
    for (const [i, one] of this.#regions.entries()) {
      one.words = 0
      this.words[firstRegion + i] = 0
    }
    this.#free = firstFree
  }

  /** Grows the backing in one step for a table and a log of this total size, so that it is copied only once. */
  expect(words: number): void {
    this.#ensure((this.words[slot.table] as number) + words)
  }

  /** Clears the table's zone and grows it to at least `words`. */
  resetTable(words: number): void {
    const used = this.#used
    if (words > this.#tableWords) this.#shiftLog(words - this.#tableWords)
    const { words: all } = this
    const from = all[slot.table] as number
    const to = from + this.#tableWords
    all.fill(0, from, Math.min(to, used))
    // The first access to a page is slow, and costs less in sequential order than in the table's random order.
    for (let at = Math.max(from, used); at < to; at += pageWords) all[at] = 0
  }

  reserveLog(words: number): void {
    if (words <= this.#logWords) return
    this.#ensure((this.words[slot.log] as number) + words)
    this.#logWords = words
  }

  /** The high-water mark of the heap. All words beyond it are still 0. */
  get #used(): number {
    return Math.max(this.#initialLength, (this.words[slot.log] as number) + this.#logWords)
  }

  get #logUsed(): number {
    return Math.min(this.#logWords, (this.words[slot.count] as number) * this.stride)
  }

  #allocate(words: number): number {
    if (this.#free + words > this.#smallEnd) this.#enlarge(this.#free + words)
    const at = this.#free
    // Padding to 128 bytes prevents false sharing, also between adjacent cache lines that are prefetched together.
    this.#free += Math.ceil(words / 32) * 32
    return at
  }

  #enlarge(needed: number): void {
    const more = this.#alignToLine(Math.max(needed * 1.0625, this.#smallEnd * 1.25)) - this.#smallEnd
    const { words } = this
    const table = words[slot.table] as number
    const end = (words[slot.log] as number) + this.#logUsed
    this.#ensure((words[slot.log] as number) + this.#logWords + more)
    this.words.copyWithin(table + more, table, end)
    this.#smallEnd += more
    this.words[slot.table] = table + more
    this.words[slot.log] = (this.words[slot.log] as number) + more
  }

  #shiftLog(by: number): void {
    const log = this.words[slot.log] as number
    this.#ensure(log + this.#logWords + by)
    this.words.copyWithin(log + by, log, log + this.#logUsed)
    this.words[slot.log] = log + by
    this.#tableWords += by
  }

  /** Rounds an address up to the start of a cache line, so that no bucket of the table straddles two lines. */
  #alignToLine(word: number): number {
    return Math.ceil((word + this.backing.lead) / 16) * 16 - this.backing.lead
  }

  #ensure(words: number): void {
    const more = 4 * words - this.bytes
    if (more >= 2 ** 20 && this.full?.(more)) throw new OutOfMemory()
    if (words > this.words.length && !this.backing.grow(words)) throw new HeapFull()
  }
}

/** Thrown when the addresses of the backing are used up. */
export class HeapFull extends Error {
  constructor() {
    super('the search is out of memory')
  }
}

/** Thrown when a limit or the operating system refuses more memory, so that no other engine could continue either. */
export class OutOfMemory extends HeapFull {}

/** Counts the buffered successors of each owner. */
export function sharesOf(words: Int32Array, workers: number): number[] {
  const all = Array.from({ length: workers }, (_, i) => i)
  const part = (worker: number, owner: number) =>
    (words[privateSlots(worker).ends + owner] as number) - listAt(words, worker, owner)
  return all.map(owner => all.reduce((sum, worker) => sum + part(worker, owner), 0))
}
