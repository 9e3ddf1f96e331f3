import type { ClosedModel } from '../../explore/model/closed.ts'

/** How long a message is under way, in milliseconds. `most` is infinite where the model allows any time. */
export interface Latency {
  readonly usual: number
  readonly most: number
}

/** For models that count on messages being faster than timers, without saying how fast. */
const brief = 5

export function latencyOf({ world, delay }: ClosedModel): Latency {
  if (!delay) return { usual: 1, most: world.running || Number.isFinite(world.timersEarly) ? brief : Infinity }
  const tick = world.clocks?.tick ?? 1
  return { usual: Math.min(Math.max(1, delay.least * tick), delay.most * tick), most: delay.most * tick }
}

/** By which share a clock may be off. A model without clocks holds for any, so it gets a generous one. */
export function driftOf({ world }: ClosedModel): number {
  if (world.clocks) return world.clocks.drift / world.clocks.per
  return world.running ? 0 : 0.1
}
