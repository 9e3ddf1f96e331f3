/** One part of the tour, with its result. */
export interface Part {
  readonly what: string
  readonly good: boolean
  readonly told: string
  /** The part failed only because of a timeout. */
  readonly timedOut?: true
}

/** Returns 0 if all parts passed, 2 if all failures are timeouts, and otherwise 1. */
export function exitCodeOf(parts: readonly Part[]): 0 | 1 | 2 {
  const failed = parts.filter(part => !part.good)
  if (failed.length === 0) return 0
  return failed.every(part => part.timedOut) ? 2 : 1
}
