import type { Leash } from './program.ts'

/** Waits for `ms` milliseconds, or until the action is cancelled. */
export function pause(ms: number, { signal, system }: Leash): Promise<void> {
  if (signal.aborted) return Promise.resolve()
  return new Promise(resolve => {
    const cancel = system.clock.after(Math.max(0, ms), end)
    signal.addEventListener('abort', end)
    function end(): void {
      cancel()
      signal.removeEventListener('abort', end)
      resolve()
    }
  })
}
