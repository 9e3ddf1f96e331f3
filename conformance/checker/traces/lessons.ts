import type { Stack } from '../../../src/core/stack.ts'
import type { BrokenLaw } from '../broken-laws.ts'
import type { Laws } from './laws.ts'

/** What earlier passes have found. */
export interface Lessons {
  /** The properties that raised a runtime error. That rejects nothing: they are skipped. */
  readonly broken: BrokenLaw[]
  /** The stacks of each release. */
  readonly stacks: Map<Laws, Stack[]>
  /** The offset of each stretch's clock, by the place of its header. */
  offsets: ReadonlyMap<string, number>
  /** The time, by the nodes' own clocks, up to which those offsets were measured. */
  alignedUntil: number
}
