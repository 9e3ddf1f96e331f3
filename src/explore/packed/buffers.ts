import type { Heap } from './heap.ts'
import { privateSlots, slot } from './heap.ts'
import type { Layout } from './layout.ts'
import { range, recordWords } from './macros.ts'

/** The result of a round: the end of each buffer, the number of buffered successors and the number of all successors. */
export interface Buffered {
  readonly ends: readonly number[]
  readonly stored: number
  readonly generated: number
}

/** The buffers that hold successors until they are inserted into the visited set: one per worker, contiguous in the heap. */
export class Buffers {
  /** The total capacity of the buffers, in successors. */
  records = 1 << 15
  /** A worker stops when its buffer has space for no more than this many successors. */
  maxSuccessors = 0

  /** Allocates the buffers for a layout. `known` is the current upper bound on the successors of one state. */
  make(heap: Heap, layout: Layout, workers: number, known: number): void {
    const region = heap.region('buffers')
    const record = recordWords(layout)
    // Doubling the current bound makes reallocation rare.
    this.maxSuccessors = 2 * known
    this.records = Math.max(this.records, 2 * this.maxSuccessors * workers)
    // With a multiple of 32, the mark bits of two workers never share a word.
    const perWorker = Math.ceil(this.records / workers / 32) * 32
    this.records = perWorker * workers
    heap.reserve(region, this.records * record)
    const { words } = heap
    for (let i = 0; i < workers; i++) {
      const own = privateSlots(i)
      words[own.buffer] = (words[region] as number) + i * perWorker * record
      words[own.stop] = (words[own.buffer] as number) + (perWorker - this.maxSuccessors) * record
    }
    words[slot.listed] = perWorker
    for (let i = 0; workers > 1 && i < workers; i++) {
      const [lists, marks] = [heap.region(`successors of ${i}, by owner`), heap.region(`new ones of ${i}`)]
      heap.reserve(lists, this.records)
      heap.reserve(marks, this.records / 32)
      heap.words[privateSlots(i).lists] = heap.words[lists] as number
      heap.words[privateSlots(i).marks] = heap.words[marks] as number
    }
  }

  clear({ words }: Heap, worker: number): void {
    const own = privateSlots(worker)
    words[own.filled] = words[own.buffer] as number
    words[own.skipped] = 0
  }

  contents({ words }: Heap, layout: Layout, workers: number): Buffered {
    let [stored, skipped] = [0, 0]
    const ends: number[] = []
    for (let i = 0; i < workers; i++) {
      const own = privateSlots(i)
      ends.push(words[own.filled] as number)
      stored += ((words[own.filled] as number) - (words[own.buffer] as number)) / recordWords(layout)
      skipped += words[own.skipped] as number
    }
    return { ends, stored, generated: skipped + stored }
  }

  /**
   * Doubles the buffers or, if the bound on a state's successors has outgrown them, resizes them for that bound. Their contents are
   * preserved, so a round does not depend on their size.
   */
  enlarge(heap: Heap, layout: Layout, workers: number, known: number): void {
    const contents = range(workers).map(worker => recordsOf(heap, worker).slice())
    if (known <= this.maxSuccessors) this.records *= 2
    this.make(heap, layout, workers, known)
    const { words } = heap
    for (const [worker, records] of contents.entries()) {
      const own = privateSlots(worker)
      words.set(records, words[own.buffer])
      words[own.filled] = (words[own.buffer] as number) + records.length
    }
  }
}

/** Returns a view of the contents of a worker's buffer. */
export function recordsOf({ words }: Heap, worker: number): Int32Array {
  const own = privateSlots(worker)
  return words.subarray(words[own.buffer], words[own.filled])
}

/** Sorts records by their parents, in place. Those before the word `middle` are sorted already, and so are the others. */
export function mergeByParent(records: Int32Array, middle: number, layout: Layout): void {
  const [size, parentAt] = [recordWords(layout), layout.words + 1]
  const later = records.slice(middle)
  // The words from `to` on are in their final places. `earlier` and `left` are the ends of what remains of the two parts.
  let [earlier, left, to] = [middle, later.length, records.length]
  while (left > 0 && earlier > 0) {
    const parent = later[left - size + parentAt] as number
    let from = earlier
    while (from > 0 && (records[from - size + parentAt] as number) > parent) from -= size
    to -= earlier - from
    if (from < earlier) records.copyWithin(to, from, earlier)
    earlier = from
    for (let k = 0; k < size; k++) records[--to] = later[--left] as number
  }
  records.set(later.subarray(0, left))
}
