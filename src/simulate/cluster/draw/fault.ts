import type { Random } from '../../../core/random.ts'
import { edits } from '../cib.ts'
import { pauseModes } from '../hosts/pauses.ts'
import { type Fault, isDaemonFault, type Kind } from '../schedule.ts'
import { arbitrator, memberResource } from '../setup.ts'
import type { Stage } from './episodes.ts'

/** The possible targets of the faults at one site. */
export interface Targets extends Stage {
  /** The machine names of every site. */
  readonly sites: readonly (readonly string[])[]
  /** About half of the faults target this machine, so that their effects combine. */
  readonly victim: string
}

export const actions = [
  'probe',
  'probe',
  'start',
  'start',
  'stop',
  'stop',
  'stop',
  'monitor',
  'notify',
  'promote',
  'demote',
]

/** Draws the targets and the length of one fault or command of this kind. */
export function drawFault(r: Random, at: number, kind: Kind, { sites, names, facts, victim }: Targets): Fault[] {
  const members = [...sites.map(one => one[0] as string), arbitrator]
  const hitsBooth = sites.length > 1 && r.chance(0.65)
  // A ticket fails over only after half a minute.
  const drawLength = (): number =>
    hitsBooth && r.chance(0.4) ? r.between(30_000, 60_000) : r.between(100, r.pick([2000, 10_000, 30_000, 60_000]))
  const lasting = (): Pick<Fault, 'ms'> => (r.chance(0.25) ? {} : { ms: drawLength() })
  const node = r.pick([victim, r.pick(names)])
  const machine = hitsBooth ? r.pick([names[0] as string, r.pick(members)]) : node
  const one = { at, kind, on: [machine], ms: drawLength() }
  const inSite = { ...one, on: [node] }
  const oneOrAll = { ...one, on: r.pick([names, [node]]) }
  const unit = isDaemonFault(one) && { unit: hitsBooth ? ('booth' as const) : ('node' as const) }
  const resources = [...facts.primitives].filter(([, { monitored }]) => monitored || kind !== 'resource-dies')
  const withResource = (fault: Fault): Fault[] =>
    resources.length > 0 ? [{ ...fault, subject: r.pick(resources)[0] }] : []
  switch (kind) {
    case 'kill':
    case 'sigterm':
    case 'power-off': {
      const targets = !hitsBooth && r.chance(0.25) ? names : [machine]
      return targets.map(name => ({ at, kind, on: [name], ...unit, ...lasting() }))
    }
    case 'state-stale':
      // The assumptions allow a booth member to lose its state, but not to revert to an older one.
      return [{ ...inSite, unit: 'node', amount: r.between(1, 40) }]
    case 'clock-step':
      return [{ ...one, amount: r.pick([-1, 1]) * r.pick([2, 30, 3600]) }]
    case 'partition':
      if (hitsBooth) return [{ ...one, on: sites.find(site => site.includes(machine)) ?? [machine] }]
      return [{ ...one, on: names.filter(name => name === machine || (names.length > 3 && r.chance(0.3))) }]
    case 'one-way-cut': {
      const others = (hitsBooth ? members : names).filter(name => name !== machine)
      return others.length > 0 ? [{ ...one, on: [machine, r.pick(others)] }] : []
    }
    case 'packet-loss':
      return [{ ...one, amount: r.pick([2, 10, 40]) }]
    case 'agent-fails':
    case 'agent-slow':
    case 'agent-hangs': {
      const late = kind === 'agent-slow' && r.chance(0.4)
      const fault = { ...oneOrAll, ...(late && { late }), action: r.pick(actions), ms: r.pick([drawLength(), 45_000]) }
      return r.chance(0.5) ? [fault] : withResource(fault)
    }
    case 'fencing-fails':
    case 'fencing-slow':
      return [r.chance(0.5) ? { ...one, on: names } : { at, kind, on: [node] }]
    case 'resource-dies':
      return withResource({ ...oneOrAll, ms: 0 })
    case 'replace':
      return withResource({ ...(names.length === 2 ? oneOrAll : inSite), ms: 0, action: r.pick(edits) })
    case 'cleanup':
      return withResource({ ...inSite, ms: 0 })
    case 'confirm-fenced':
      return [{ ...one, on: names, ms: 0 }]
    case 'standby':
      return [r.chance(0.5) ? inSite : { at, kind, on: [node] }]
    case 'maintenance': {
      const fault = { ...inSite, ms: r.between(1000, 40_000), action: r.pick(['cluster', 'node', 'resource']) }
      return fault.action === 'resource' ? withResource(fault) : [fault]
    }
    case 'grant':
    case 'revoke': {
      if (facts.tickets.length === 0) return []
      const command = { at, kind, on: names.slice(0, 1), subject: r.pick(facts.tickets), ms: 0 }
      const grant: Fault = { ...command, kind: 'grant', on: r.pick(sites).slice(0, 1) }
      return kind === 'grant' ? [grant] : [command, { ...grant, at: at + drawLength() }]
    }
    case 'pause':
      return [{ ...one, action: r.pick(pauseModes) }]
    case 'boot-slow':
      return [{ ...inSite, amount: r.between(5, 40), ms: 45_000 }]
    case 'disk-slow':
      return [{ ...one, amount: r.pick([0.2, 2, 5]) }]
    case 'plan-slow':
      return [{ ...inSite, amount: r.pick([1, 1, 3]) }]
    case 'attribute':
      return [{ ...inSite, subject: r.pick(names), ms: 0, ...(r.chance(0.3) && { amount: r.between(1, 6) }) }]
    case 'fence':
      return [{ ...inSite, subject: r.pick(names), ms: 0 }]
    case 'conditional-edit':
    case 'rollback':
      return [{ ...inSite, ms: 0 }]
    case 'fail':
      return withResource({ ...inSite, aim: 'holder', ms: 0 })
    case 'restart':
      return withResource({ ...inSite, ms: 0 }).filter(({ subject }) => subject !== memberResource)
    case 'resource-edit':
      return withResource({ ...inSite, action: r.pick(['ban', 'move', 'disable']) })
    default:
      return [{ ...one, ...unit }]
  }
}
