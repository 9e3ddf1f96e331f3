/** A semaphore: runs at most `max` tasks at once, and queues the others in order of arrival. */
export function limitConcurrency(max: number): <T>(work: () => Promise<T>) => Promise<T> {
  const waiting: (() => void)[] = []
  let busy = 0
  return async work => {
    if (busy >= max) await new Promise<void>(resolve => waiting.push(resolve))
    else busy++
    try {
      return await work()
    } finally {
      // The first waiting task inherits the slot.
      const next = waiting.shift()
      if (next) next()
      else busy--
    }
  }
}
