import type { Random } from '../../../core/random.ts'
import type { Fault } from '../schedule.ts'
import { namesIn, type Setup } from '../setup.ts'

/** Draws changes that one node misses. The nodes that have them are then lost, and the outdated one returns first and is asked for a change. */
export function drawSuccession(r: Random, { sites: [site], booth }: Setup, duration: number): Fault[] {
  const names = site && !booth ? namesIn(site) : []
  if (names.length < 2) return []
  const outdated = r.pick(names)
  const others = names.filter(one => one !== outdated)
  const at = r.between(6000, Math.max(6000, duration - 30_000))
  const end = at + r.between(8000, 20_000)
  const away = (
    name: string,
    from: number,
    until: number,
    kind: 'sigterm' | 'kill' | 'power-off' | 'partition',
  ): Fault => ({
    at: from,
    kind,
    on: [name],
    ms: until - from,
    ...((kind === 'sigterm' || kind === 'kill') && { unit: 'node' }),
  })
  const back = end + r.between(500, 5000)
  const edits = [outdated, r.pick(others), r.pick(others)].map(
    (name): Fault => ({ at: r.between(at, end), kind: 'conditional-edit', on: [name], ms: 0 }),
  )
  const wiped = r.chance(0.5) ? r.pick(others) : undefined
  const damage = r.pick<Pick<Fault, 'kind' | 'amount'>>([
    { kind: 'state-lost' },
    { kind: 'state-stale', amount: (end - at) / 1000 },
  ])
  const losses = others.flatMap((name): Fault[] =>
    name === wiped
      ? [away(name, end, back, 'power-off'), { ...damage, at: end + 100, unit: 'node', on: [name], ms: 0 }]
      : [away(name, end, back + r.between(0, 40_000), r.pick(['sigterm', 'kill', 'power-off']))],
  )
  return [
    ...(r.chance(0.5) ? [{ at: at - 1, kind: 'fencing-fails', on: names, ms: back - at } as const] : []),
    away(outdated, at, back, r.pick(['sigterm', 'power-off', 'partition', 'partition'])),
    ...edits,
    ...losses,
    { at: back + r.between(2000, 10_000), kind: 'conditional-edit', on: [outdated], ms: 0 },
  ]
}
