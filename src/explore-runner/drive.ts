import { freemem } from 'node:os'
import { getHeapStatistics, setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { containerLimit, dataLimit, dataSize } from './system-memory.ts'

/** How long a search runs before signals and timers are handled. */
const sliceMs = 50

/** Runs a search generator in time slices, so that signals are handled, and passes its latest value to `progress`. */
export async function drive<P, R>(search: Generator<P, R>, progress: (now: P) => void): Promise<R> {
  let latest: P | undefined
  for (let next = Date.now() + sliceMs; ;) {
    const { done, value } = search.next()
    if (done) {
      if (latest !== undefined) progress(latest)
      return value
    }
    latest = value
    if (Date.now() < next) continue
    progress(value)
    await new Promise(resolve => setImmediate(resolve))
    next = Date.now() + sliceMs
  }
}

/** Until it is released, the first Ctrl-C ends the search with its results so far, and the second ends the process. */
export interface Interrupt {
  readonly asked: () => boolean
  readonly release: () => void
}

let ending = false

/** Interrupts all current and future searches of this process, because its job is ending. */
export function endAll(): void {
  ending = true
}
export function isEnding(): boolean {
  return ending
}

export function interruptible(): Interrupt {
  let asked = false
  const onSigint = () => {
    if (asked) process.exit(130)
    asked = true
  }
  process.on('SIGINT', onSigint)
  return { asked: () => asked || ending, release: () => void process.off('SIGINT', onSigint) }
}

/** The name under which an interrupt is reported as a limit. */
export const interrupted = 'Ctrl-C'

/** The JavaScript heap. The process aborts if it fills up. */
interface Heap {
  /** The fraction in use, including garbage that has not been collected yet. */
  readonly full: () => number
  readonly collect: () => void
}

const heap: Heap = {
  full: () => {
    const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics()
    return used / limit
  },
  collect: () => {
    setFlagsFromString('--expose-gc')
    runInNewContext('gc')()
  },
}

/** Above `nearlyFull` a collection is forced, and the search ends if the heap is still above `full`. The gap keeps this rare. */
const [nearlyFull, full] = [0.85, 0.75]

/** Returns a function that names the reason to end a search (an interrupt, the time limit or a full heap), or returns false. */
export function stopCondition(
  interrupt: Interrupt,
  seconds: number | undefined,
  objects: Heap = heap,
): () => false | string {
  const deadline = seconds === undefined ? Number.POSITIVE_INFINITY : Date.now() + 1000 * seconds
  let asked = 0
  return () => {
    if (interrupt.asked()) return interrupted
    if (Date.now() > deadline) return 'time'
    if (asked++ % 64 === 0 && objects.full() > nearlyFull) {
      objects.collect()
      if (objects.full() > full) return 'the JavaScript heap (node --max-old-space-size)'
    }
    return false
  }
}

/** The share of a limit of the system that a search may use. It needs the rest to report and to write its checkpoint. */
const usable = 0.8

/** The default memory limit of a search, in bytes. */
export function defaultMemoryLimit(): number {
  return usable * Math.min(freemem(), containerLimit(), dataLimit())
}

/** The limit in bytes for a `--max-memory` in MB. */
export function memoryLimit(maxMemory: number | undefined): number {
  return maxMemory === undefined ? defaultMemoryLimit() : maxMemory * 2 ** 20
}

/** A search that has grown by less than this is limited only by its own estimate, so that a small limit still lets it start. */
const leastGrowth = 32 * 2 ** 20
/** Milliseconds between two readings of the resident memory. */
const readingPause = 25

/** Returns `Limits.full` for a limit on the resident memory of the whole process, and for the limits of the system. */
export function memoryGuard(
  limit: number,
  resident: () => number = process.memoryUsage.rss,
): (more: number) => boolean {
  const bound = Math.min(Math.max(limit, resident() + leastGrowth), usable * containerLimit())
  const dataBound = usable * dataLimit()
  const exceeds = (more: number): boolean =>
    resident() + more >= bound || (Number.isFinite(dataBound) && dataSize() + more >= dataBound)
  let due = 0
  return more => {
    if (more < 2 ** 20 && Date.now() < due) return false
    due = Date.now() + readingPause
    if (!exceeds(more)) return false
    // Garbage, also that of an earlier search, must not end this one.
    heap.collect()
    return exceeds(more)
  }
}
