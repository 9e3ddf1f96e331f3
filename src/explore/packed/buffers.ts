import type { Heap } from './heap.ts'
import { listAt, privateSlots, slot } from './heap.ts'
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

  clear({ words }: Heap, worker: number, workers: number): void {
    const own = privateSlots(worker)
    words[own.filled] = words[own.buffer] as number
    words[own.skipped] = 0
    for (let owner = 0; owner < workers; owner++) words[own.ends + owner] = listAt(words, worker, owner)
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
    const contents = range(workers).map(worker => contentsOf(heap.words, worker, workers))
    if (known <= this.maxSuccessors) this.records *= 2
    this.make(heap, layout, workers, known)
    const { words } = heap
    for (const [worker, { at, records, lists }] of contents.entries()) {
      const own = privateSlots(worker)
      const offset = (words[own.buffer] as number) - at
      words.set(records, at + offset)
      for (const pointer of [own.filled, own.first + 1]) words[pointer] = (words[pointer] as number) + offset
      for (const [owner, list] of lists.entries()) {
        const first = listAt(words, worker, owner)
        words.set(
          list.map(record => record + offset),
          first,
        )
        words[own.ends + owner] = first + list.length
      }
    }
  }
}

function contentsOf(words: Int32Array, worker: number, workers: number) {
  const own = privateSlots(worker)
  const at = words[own.buffer] as number
  const listOf = (owner: number) => words.slice(listAt(words, worker, owner), words[own.ends + owner])
  return { at, records: words.slice(at, words[own.filled]), lists: workers > 1 ? range(workers).map(listOf) : [] }
}
