/** One thing that the tour shows, and what came of it. */
export interface Part {
  readonly what: string
  readonly good: boolean
  readonly told: string
  /** It is not good only because a timeout ended the run. */
  readonly timedOut?: true
}

/** 0 if all parts are good, 2 if only a timeout kept some from it, and otherwise 1. */
export function exitCodeOf(parts: readonly Part[]): 0 | 1 | 2 {
  const failed = parts.filter(part => !part.good)
  if (failed.length === 0) return 0
  return failed.every(part => part.timedOut) ? 2 : 1
}
