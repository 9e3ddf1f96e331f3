import type { Random } from '../../core/random.ts'
import type { Fault } from './schedule.ts'
import { arbitrator, namesIn, type Setup, spareArbitrators } from './setup.ts'

/** Draws late copies of the members' datagrams and, if the setup has spare arbitrators, edits of booth.conf in any order. */
export function drawMemberChanges(r: Random, { booth, sites }: Setup, duration: number): Fault[] {
  if (!booth || booth.manual) return []
  const [first = [], second = []] = sites.map(namesIn)
  const faults: Fault[] = r.chance(0.3)
    ? [{ at: 0, kind: 'late-packets', on: [...first, ...second, arbitrator], ms: duration }]
    : []
  if (!booth.changes) return faults
  const hosts = [...first.slice(0, 1), ...second.slice(0, 1), arbitrator, ...spareArbitrators]
  let at = r.between(8000, 30_000)
  for (const subject of r.pick([['five'], ['five'], ['four'], ['replaced'], ['five', 'replaced']])) {
    const spread = r.pick([100, 10_000, 50_000])
    const edits = hosts.map((host): Fault => {
      const action = r.pick(['reload', 'reload', 'restart'])
      return { at: at + r.between(0, spread), kind: 'edit-members', on: [host], subject, action, ms: 0 }
    })
    // The members choose their lists in the milliseconds after the last edit.
    const cutAt = r.pick([r.pick(edits).at, Math.max(...edits.map(one => one.at))]) + r.between(0, r.pick([10, 100]))
    const side = [...r.pick([first, second]), ...r.pick([[arbitrator], spareArbitrators])]
    faults.push(...edits)
    if (r.chance(0.7)) faults.push({ at: cutAt, kind: 'partition', on: side, ms: r.between(35_000, 60_000) })
    if (r.chance(0.3)) faults.push({ at: cutAt + 1, kind: 'state-lost', unit: 'booth', on: [r.pick(hosts)], ms: 500 })
    at += spread + r.between(1, 10_000)
  }
  return faults
}
