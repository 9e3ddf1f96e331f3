import { nextPowerOfTwo } from '../packed/entries.ts'
import type { Heap } from '../packed/heap.ts'

/** Where a region of at least so many words begins. */
export function scratch(heap: Heap, name: string, words: number): number {
  const region = heap.region(name)
  heap.reserve(region, nextPowerOfTwo(Math.max(1024, words)))
  return heap.words[region] as number
}
