import type { Difference } from './pair.ts'

interface Accepted {
  /** The name under which src/docs/run/oracle.md gives the reason. */
  readonly name: string
  readonly covers: (difference: Difference) => boolean
}

/** The differences in which Muster's behaviour is intended. */
export const accepted: readonly Accepted[] = []
