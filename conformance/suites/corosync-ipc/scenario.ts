import type { Ring, RingOptions } from './ring.ts'

export interface Scenario {
  /** For MUSTER_SCENARIOS. */
  readonly name: string
  /** Runs only under MUSTER_NIGHTLY, or when it is named. */
  readonly nightly?: true
  /** Fails by throwing, as `ring.expect` and `ring.until` do. A returned string is printed. */
  readonly run: (open: Open) => Promise<unknown>
}

/** Boots the hosts of a new lab and starts their daemons. When the scenario ends, the lab is closed and its traces are checked. */
export type Open = (options: RingOptions) => Promise<Ring>
