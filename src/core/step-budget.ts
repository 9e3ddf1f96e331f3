/**
 * Measures the work of generated code in steps, which are the same on every machine. A step reads one item of a collection. Nothing is
 * counted outside `withinSteps`.
 */

let counting = false
let left = 0

class Exhausted extends Error {}

export function spend(steps: number): void {
  if (!counting) return
  left -= steps
  if (left < 0) throw new Exhausted()
}

/** Runs a pure computation, and abandons it after `limit` steps. */
export function withinSteps<T>(
  limit: number,
  compute: () => T,
): { readonly result: T; readonly steps: number } | undefined {
  counting = true
  left = limit
  try {
    return { result: compute(), steps: limit - left }
  } catch (error) {
    if (error instanceof Exhausted) return undefined
    throw error
  } finally {
    counting = false
  }
}

/** To be called after `withinSteps` was interrupted from outside. */
export function stopCounting(): void {
  counting = false
}
