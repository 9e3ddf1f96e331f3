import type { Random } from '../../core/random.ts'
import type { Fault, Kind } from './schedule.ts'

/**
 * The kinds of fault and command that one seed allows (Groce et al., "Swarm testing", ISSTA 2012). Some kinds hide others: a node that
 * keeps losing its power never forgets an agent. A run with a random subset has many faults of few kinds.
 */
export interface Swarm {
  readonly has: (kind: Kind) => boolean
  /** Repeats a draw until all its faults are allowed. The result is empty if they never are. */
  readonly fitting: (draw: () => Fault[]) => Fault[]
}

const attempts = 20

export function drawSwarm(r: Random): Swarm {
  const share = r.pick([0.5, 0.7, 0.9])
  const allowed = new Map<Kind, boolean>()
  function has(kind: Kind): boolean {
    if (!allowed.has(kind)) allowed.set(kind, r.chance(share))
    return allowed.get(kind) === true
  }
  function fitting(draw: () => Fault[]): Fault[] {
    for (let left = attempts; left > 0; left--) {
      const faults = draw()
      if (faults.every(one => has(one.kind))) return faults
    }
    return []
  }
  return { has, fitting }
}
