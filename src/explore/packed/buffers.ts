import type { Heap } from './heap.ts'
import { listAt, privateSlots, slot } from './heap.ts'
import type { Layout } from './layout.ts'
import { range, recordWords } from './macros.ts'

/** Where workers put successors until the table takes them: a part of the heap for each, one behind the other. */
export class Buffers {
  /** How many successors there is room for in all of them. */
  records = 1 << 15
  /** A worker stops where a state that has so many successors might not fit any more. */
  maxSuccessors = 0

  /** Lays them out for records of this layout; states are known to have up to `known` successors. */
  make(heap: Heap, layout: Layout, workers: number, known: number): void {
    const region = heap.region('buffers')
    const record = recordWords(layout)
    // Twice what is known of now: so it seldom turns out to be too little.
    this.maxSuccessors = 2 * known
    this.records = Math.max(this.records, 2 * this.maxSuccessors * workers)
    // Records of two workers have no mark in one word.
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

  /**
   * With room for twice as many successors, or where only what one state may have has grown, with room for that. What they
   * hold stays: a round goes the same way however large they were.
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
