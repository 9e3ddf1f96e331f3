/** A discrete-event clock. Callbacks run in order of time, and at equal times in the order in which they were scheduled. */
export interface SimClock {
  /** Milliseconds since the beginning. */
  readonly now: () => number
  /** Schedules a callback and returns a function that cancels it. Cancelling late or twice has no effect. */
  readonly at: (time: number, callback: () => void) => () => void
  /** Advances to `time`, inclusive. It stops early if `until` returns true after a callback. */
  readonly run: (time: number, until?: () => boolean) => void
  /** Whether no callback is scheduled. */
  readonly idle: () => boolean
}

interface Scheduled {
  readonly time: number
  readonly order: number
  callback: (() => void) | undefined
}

export function simClock(): SimClock {
  const heap: Scheduled[] = []
  let now = 0
  let order = 0

  return {
    now: () => now,
    idle: () => heap.every(event => !event.callback),
    at: (time, callback) => {
      const event: Scheduled = { time: Math.max(time, now), order: order++, callback }
      push(heap, event)
      return () => {
        event.callback = undefined
      }
    },
    run: (time, until) => {
      for (let next = heap[0]; next && next.time <= time; next = heap[0]) {
        pop(heap)
        const { callback } = next
        if (!callback) continue
        now = next.time
        callback()
        if (until?.()) return
      }
      now = Math.max(now, time)
    },
  }
}

function before(a: Scheduled, b: Scheduled): boolean {
  return a.time < b.time || (a.time === b.time && a.order < b.order)
}

/** A binary heap, the earliest first. */
function push(heap: Scheduled[], event: Scheduled): void {
  let at = heap.length
  heap.push(event)
  while (at > 0) {
    const above = (at - 1) >> 1
    if (!before(event, heap[above] as Scheduled)) break
    heap[at] = heap[above] as Scheduled
    at = above
  }
  heap[at] = event
}

function pop(heap: Scheduled[]): void {
  const last = heap.pop() as Scheduled
  if (heap.length === 0) return
  let at = 0
  for (;;) {
    let below = 2 * at + 1
    if (below >= heap.length) break
    if (below + 1 < heap.length && before(heap[below + 1] as Scheduled, heap[below] as Scheduled)) below++
    if (!before(heap[below] as Scheduled, last)) break
    heap[at] = heap[below] as Scheduled
    at = below
  }
  heap[at] = last
}
