/* States in which a site may be when an episode begins. They are drawn independently of the episode. */

import type { Random } from '../../../core/random.ts'
import type { Fault } from '../schedule.ts'
import { namesIn, type Setup } from '../setup.ts'

/** The time in which the cluster reacts to a circumstance, before the episode. */
const leadTime = 15_000

/** Puts a circumstance before some episodes. It ends during the episode or after it. */
export function withCircumstance(r: Random, setup: Setup, episode: readonly Fault[]): Fault[] {
  if (episode.length === 0 || !r.chance(setup.booth ? 0.75 : 0.3)) return [...episode]
  const at = Math.min(...episode.map(one => one.at))
  const length = Math.max(...episode.map(one => one.at + (one.ms ?? 0))) - at
  const ms = leadTime + r.pick([r.between(0, length), length + r.between(0, 120_000)])
  // The wait of the other site rests on the timeouts of the stops, so two sites have slow stops more often.
  const slow: Fault = { at, ms, kind: 'agent-slow', action: 'stop', on: setup.sites.flatMap(namesIn) }
  return [
    ...drawCircumstance(r, at, ms, setup),
    ...(r.chance(setup.booth ? 0.4 : 0.15) ? [slow] : []),
    ...episode.map(one => ({ ...one, at: one.at + leadTime })),
  ]
}

function drawCircumstance(r: Random, at: number, ms: number, { sites, troubled }: Setup): Fault[] {
  // The first site is granted the tickets.
  const names = namesIn(r.pick([...sites.slice(0, 1), ...sites]))
  const [all, one] = [
    { at, ms, on: names },
    { at, ms, on: [r.pick(names)] },
  ]
  if (troubled !== undefined && r.chance(0.6))
    return [{ ...all, kind: 'agent-fails', action: r.pick(['monitor', 'monitor', 'stop']), subject: troubled }]
  return r.pick<Fault[]>([
    [{ ...one, kind: 'maintenance', action: r.pick(['cluster', 'cluster', 'node']) }],
    r.pick([all, one]).on.map(name => ({ at, kind: 'standby', on: [name] })),
    [{ ...one, ...(names.length > 1 ? { kind: 'no-controller' } : { kind: 'kill', unit: 'node' }) }],
    ...(sites.length > 1 ? [] : [[{ ...all, kind: 'replica-lags' } as const]]),
  ])
}
