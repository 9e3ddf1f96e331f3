import { nextPowerOfTwo } from '../packed/entries.ts'
import type { Heap } from '../packed/heap.ts'

/** Reserves a named region of at least `words`, and returns its address. */
export function scratch(heap: Heap, name: string, words: number): number {
  const region = heap.region(name)
  heap.reserve(region, nextPowerOfTwo(Math.max(1024, words)))
  return heap.words[region] as number
}
