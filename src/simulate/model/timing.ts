import type { ClosedModel } from '../../explore/model/closed.ts'
import { limitsEarlyTimers } from '../../lang/typed.ts'

/** The latency of messages in milliseconds. `most` is infinite if the model allows any delay. */
export interface Latency {
  readonly usual: number
  readonly most: number
}

/** The maximum latency for models that assume messages to be faster than timers, but give no bound. */
const brief = 5

export function latencyOf({ world, delay }: ClosedModel): Latency {
  if (!delay) return { usual: 1, most: world.running || limitsEarlyTimers(world) ? brief : Infinity }
  const tick = world.clocks?.tick ?? 1
  return { usual: Math.min(Math.max(1, delay.least * tick), delay.most * tick), most: delay.most * tick }
}

/** The maximum relative drift of a clock. A model without clocks must hold for any drift, so it gets a large one. */
export function driftOf({ world }: ClosedModel): number {
  if (world.clocks) return world.clocks.drift / world.clocks.per
  return world.running ? 0 : 0.1
}
