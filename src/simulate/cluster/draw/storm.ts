import type { Random } from '../../../core/random.ts'
import type { Fault, Kind } from '../schedule.ts'
import type { Setup } from '../setup.ts'
import type { Swarm } from '../swarm.ts'
import { drawEpisode } from './episodes.ts'
import { drawFault, type Targets } from './fault.ts'
import { drawSiteEpisode } from './site-faults.ts'

/** The kinds of a storm, by weight. A cluster that loses nodes all the time does nothing, so most faults leave the ring alone. */
const weighted: readonly (readonly [number, readonly Kind[]])[] = [
  [18, ['agent-slow', 'agent-fails', 'resource-dies', 'attribute', 'cleanup']],
  [9, ['agent-hangs', 'fail', 'fencing-slow', 'fencing-fails', 'clock-step', 'boot-slow']],
  [6, ['disk-slow', 'disk-full', 'disk-hangs', 'disk-read-only', 'fsync-fails', 'plan-slow', 'sigstop', 'pause']],
  [3, ['standby', 'replace', 'resource-edit', 'restart', 'rollback', 'conditional-edit', 'confirm-fenced', 'grant']],
  [3, ['kill', 'sigterm', 'power-off', 'partition', 'packet-loss', 'fence']],
  [1, ['state-lost', 'state-stale', 'state-torn', 'power-off-in-write', 'one-way-cut', 'maintenance', 'revoke']],
]
const kinds = weighted.flatMap(([weight, some]) => some.flatMap(kind => Array<Kind>(weight).fill(kind)))

/**
 * Draws several brief faults and commands a second, perhaps around an episode. Most of a run's cost is the cluster's reaction to a fault,
 * and the faults of a storm share it: each interrupts the reaction to the last.
 */
export function drawStorm(
  r: Random,
  setup: Setup,
  targets: readonly Targets[],
  duration: number,
  swarm: Swarm,
): Fault[] {
  const main = targets[0] as Targets
  const begin = Math.min(duration, r.between(4000, 8000))
  const end = begin + ((duration - begin) * r.between(30, 70)) / 100
  const [longestGap, longest] = [r.pick([300, 500, 900]), r.pick([1000, 3000, 8000])]
  const brief = ({ ms = longest, ...fault }: Fault): Fault => ({
    ...fault,
    ms: fault.kind === 'boot-slow' ? ms : Math.min(ms, r.between(100, longest)),
  })
  const faults: Fault[] = []
  for (let at = begin; at < end; at += r.between(0, longestGap))
    faults.push(
      ...swarm.fitting(() => drawFault(r, at, r.pick(kinds), r.chance(0.6) ? main : r.pick(targets))).map(brief),
    )
  const at = r.between(begin, Math.floor(end))
  const episode = (): Fault[] => (setup.booth ? drawSiteEpisode(r, at, setup, main.facts) : drawEpisode(r, at, main))
  return [...faults, ...(r.chance(0.6) ? swarm.fitting(episode) : [])]
}
