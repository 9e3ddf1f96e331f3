import type { Leash } from './program.ts'

/** Waits, unless it is called off: then it is over at once. */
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
