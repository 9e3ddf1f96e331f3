import type { Random } from '../../../core/random.ts'
import type { Fault } from '../schedule.ts'
import { arbitrator, namesIn, type Setup, spareArbitrators } from '../setup.ts'
import type { Stage } from './episodes.ts'

/** Draws the first grant of each ticket. At some sites it is made by hand, and the members are started while the service runs. */
export function drawFounding(r: Random, { booth, sites }: Setup, { names, facts }: Stage): Fault[] {
  const grant = (subject: string): Fault => ({ at: 3000, kind: 'grant', on: names.slice(0, 1), subject, ms: 0 })
  if (!booth || booth.floating || booth.manual || booth.otherTickets || !r.chance(0.15)) return facts.tickets.map(grant)
  const hosts = [...sites.flatMap(site => namesIn(site).slice(0, 1)), arbitrator]
  return [
    ...hosts.map(
      (host): Fault => ({ at: 0, kind: 'members-absent', unit: 'booth', on: [host], ms: r.between(8000, 15_000) }),
    ),
    ...facts.tickets.flatMap((name): Fault[] => [
      { ...grant(name), kind: 'grant-by-hand' },
      { ...grant(name), at: r.between(15_000, 40_000) },
    ]),
  ]
}

/** Draws late copies of the members' datagrams and, if the setup has spare arbitrators, edits of booth.conf in any order. */
export function drawMemberChanges(r: Random, { booth, sites }: Setup, duration: number): Fault[] {
  if (!booth || booth.manual) return []
  const [first = [], second = []] = sites.map(namesIn)
  const faults: Fault[] = r.chance(0.3)
    ? [{ at: 0, kind: 'late-packets', on: [...first, ...second, arbitrator], ms: duration }]
    : []
  if (!booth.changes) return faults
  const [owner = '', standby = ''] = [first[0], second[0]]
  const rebuilds = booth.floating || booth.replicated ? [] : [['rebuilt'], ['rebuilt']]
  let at = r.between(8000, 30_000)
  for (const subject of r.pick([['five'], ['four'], ['replaced'], ['replaced'], ['five', 'replaced'], ...rebuilds])) {
    const spread = r.pick([100, 10_000, 50_000])
    const edits = [owner, standby, arbitrator, ...spareArbitrators].map((host): Fault => {
      const action = r.pick(['reload', 'reload', 'restart'])
      return { at: at + r.between(0, spread), kind: 'edit-members', on: [host], subject, action, ms: 0 }
    })
    const lastEdit = Math.max(...edits.map(one => one.at))
    faults.push(...edits)
    // The new site asks for the ticket, as the manual's example of two sites does.
    if (subject === 'rebuilt')
      faults.push({
        at: lastEdit + r.between(1000, 10_000),
        kind: r.pick(['grant', 'bid']),
        on: [standby],
        subject: 'shop',
        amount: 5,
        ms: 0,
      })
    if (subject === 'replaced' && r.chance(0.7)) faults.push(...drawDeadMembers(r, at, edits))
    else faults.push(...drawCuts(r, [first, second], edits, lastEdit))
    at += spread + r.between(1, 10_000)
  }
  return faults
}

/** An arbitrator is replaced because it has died. Its successor may go down again before the last edit. */
function drawDeadMembers(r: Random, at: number, edits: readonly Fault[]): Fault[] {
  const [successor = ''] = spareArbitrators
  const dies = (name: string, time: number): Fault => ({ at: time, kind: 'kill', unit: 'booth', on: [name] })
  const began = edits.find(one => one.on.includes(successor))?.at ?? at
  const lastSite = Math.max(began, ...edits.slice(0, 2).map(one => one.at))
  return [
    dies(arbitrator, at - r.between(0, 5000)),
    ...(r.chance(0.7) ? [dies(successor, r.between(began, lastSite))] : []),
  ]
}

/** The members choose their lists in the milliseconds after the last edit. */
function drawCuts(
  r: Random,
  sites: readonly (readonly string[])[],
  edits: readonly Fault[],
  lastEdit: number,
): Fault[] {
  const at = r.pick([r.pick(edits).at, lastEdit]) + r.between(0, r.pick([10, 100]))
  const side = [...r.pick(sites), ...r.pick([[arbitrator], spareArbitrators])]
  const cut: Fault = { at, kind: 'partition', on: side, ms: r.between(35_000, 60_000) }
  const wipe: Fault = { at: at + 1, kind: 'state-lost', unit: 'booth', on: r.pick(edits).on, ms: 500 }
  return [...(r.chance(0.7) ? [cut] : []), ...(r.chance(0.3) ? [wipe] : [])]
}
