/**
 * Reports the work done since the last call, and may throw at a limit. A unit is about 20 microseconds on a current
 * processor. Work is counted rather than timed, so that a limit stops a search at the same point on every machine.
 */
export type ChargeWork = (cost: number) => void

/**
 * The costs, in units of work, of a pair of groups in a ring state, of an uncached local step, and of an uncached ring.
 * The search also charges one unit each time `Successors.expand` yields.
 */
export const costs = { pair: 0.15, step: 5, ring: 10 } as const
