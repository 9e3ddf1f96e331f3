import type { Stack } from '../../../src/core/stack.ts'
import type { BrokenProperty } from '../broken-properties.ts'
import type { Release } from './linked-release.ts'

/** What earlier passes have found. */
export interface Lessons {
  /** The properties that raised a runtime error. That rejects nothing: they are skipped. */
  readonly broken: BrokenProperty[]
  /** The stacks of each release. */
  readonly stacks: Map<Release, Stack[]>
  /** The offset of each stretch's clock, by the place of its header. */
  offsets: ReadonlyMap<string, number>
  /** The time, by the nodes' own clocks, up to which those offsets were measured. */
  alignedUntil: number
}
