import { sleep } from '../runtime/host/timer.ts'

/**
 * Polls `observe` until its result is truthy, or satisfies `done`, or the timeout has passed. It polls at least once, and resolves with the
 * last result, from which the caller can tell whether it timed out.
 */
export async function until<T>(
  observe: () => T | Promise<T>,
  timeoutMs = 60_000,
  intervalMs = 50,
  done: (seen: T) => boolean = Boolean,
): Promise<T> {
  for (const end = performance.now() + timeoutMs; ; await sleep(intervalMs)) {
    const seen = await observe()
    if (done(seen) || performance.now() > end) return seen
  }
}
