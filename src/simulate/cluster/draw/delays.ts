import type { Random } from '../../../core/random.ts'
import type { Fault } from '../schedule.ts'
import { arbitrator, namesIn, type Setup, satelliteName } from '../setup.ts'

/** Draws slow, hung and read-only disks, and slow plans. Each begins shortly before another fault, which makes nodes save and plan. */
export function drawDelays(r: Random, { sites, booth, satellites }: Setup, others: readonly Fault[]): Fault[] {
  if (others.length === 0) return []
  const nodes = namesIn(r.pick(sites))
  const remotes = Array.from({ length: satellites?.remotes ?? 0 }, (_, i) => satelliteName(i))
  const around = (names: readonly string[]): Pick<Fault, 'at' | 'on' | 'ms'> => ({
    at: Math.max(2000, r.pick(others).at - r.between(0, 3000)),
    on: r.pick([names, [r.pick(names)]]),
    ms: r.between(3000, r.pick([20_000, 90_000])),
  })
  const disks = [...nodes, ...remotes, ...(booth ? [arbitrator] : [])]
  const chances: readonly (readonly [number, Fault])[] = [
    [0.2, { ...around(disks), kind: 'disk-slow', amount: r.pick([0.2, 2, 5, 10]) }],
    [0.06, { ...around(disks), kind: 'disk-hangs' }],
    [0.06, { ...around(disks), kind: 'disk-read-only' }],
    [0.12, { ...around(nodes), kind: 'plan-slow', amount: r.pick([1, 3, 10]) }],
    [0.03, { ...around([r.pick(nodes)]), kind: 'plan-hangs', ms: r.between(50_000, 90_000) }],
  ]
  return chances.flatMap(([chance, fault]) => (r.chance(chance) ? [fault] : []))
}
