import type { Random } from '../../../core/random.ts'
import { type CibFacts, edits } from './cib.ts'
import { arbitrator, namesIn, type Setup } from './setup.ts'

/** The two daemons that a machine may have. */
export type Unit = 'node' | 'booth'

const ofDaemons = ['kill', 'sigterm', 'sigstop', 'state-lost', 'state-stale', 'state-torn'] as const
const ofMachines = ['power-off', 'power-off-in-write', 'disk-full', 'fsync-fails', 'clock-step'] as const
const ofNetwork = ['partition', 'one-way-cut', 'packet-loss'] as const
const ofAgents = ['agent-fails', 'agent-slow', 'agent-hangs'] as const
const ofFencing = ['fencing-fails', 'fencing-slow'] as const
const commands = ['replace', 'standby', 'maintenance', 'cleanup', 'confirm-fenced', 'grant', 'revoke'] as const
export const kinds = [
  ...ofDaemons,
  ...ofMachines,
  ...ofNetwork,
  ...ofAgents,
  ...ofFencing,
  'resource-dies',
  ...commands,
] as const
export type Kind = (typeof kinds)[number]

/** A fault or an operator's command. Each includes its own end, so that any subset of a schedule is a schedule. */
export interface Fault {
  readonly at: number
  readonly kind: Kind
  /** Names of machines. A one-way cut is from the first to the second. */
  readonly on: readonly string[]
  /** How long it lasts; a daemon or machine stays down for so long. Absent: until the operator repairs everything. */
  readonly ms?: number
  readonly unit?: Unit
  /** A resource or a ticket. A fault of agents without one hits all resources. */
  readonly subject?: string
  /** The action of an agent, or the edit of a CIB. */
  readonly action?: string
  /** Percent of packets; seconds of a clock step, or of the age of a stale state. */
  readonly amount?: number
}

const among = (some: readonly Kind[], kind: Kind): boolean => some.includes(kind)
export const isAgentFault = ({ kind }: Fault): boolean => among(ofAgents, kind)
export const isFencingFault = ({ kind }: Fault): boolean => among(ofFencing, kind)

/** Kinds that matter to each other. A swarm is one of these and a random subset of all. */
const mixes: readonly (readonly Kind[])[] = [
  ['replace', 'replace', 'partition', 'power-off'],
  ['replace', 'standby', 'power-off', 'state-lost', 'state-stale'],
  ['maintenance', 'standby', 'sigterm', 'kill'],
  ['sigterm', 'partition', 'kill'],
  ['fencing-fails', 'fencing-slow', 'partition', 'kill', 'sigstop'],
  ['agent-fails', 'agent-slow', 'agent-hangs', 'sigterm', 'replace', 'cleanup'],
]
const ticketMixes: readonly (readonly Kind[])[] = [
  ['revoke', 'sigterm', 'agent-slow'],
  ['revoke', 'kill', 'power-off', 'sigstop'],
  ['partition', 'one-way-cut', 'state-lost', 'kill', 'grant'],
  ['partition', 'agent-slow', 'agent-hangs', 'replace', 'resource-dies'],
]

/** Swarm testing: each seed uses a few kinds often, which reaches states that a mix of all kinds hardly does. */
export function drawSchedule(r: Random, setup: Setup, facts: readonly CibFacts[], duration: number): Fault[] {
  const share = r.pick([0, 0.05, 0.1, 0.4])
  const swarm = [...r.pick(setup.booth ? ticketMixes : mixes), ...kinds.filter(() => r.chance(share))]
  const first = namesIn(setup.sites[0] as Setup['sites'][0]).slice(0, 1)
  const faults = (facts[0]?.tickets ?? []).map(
    (subject): Fault => ({ at: 3000, kind: 'grant', on: first, subject, ms: 0 }),
  )
  const calm = r.pick([12_000, 25_000, 50_000])
  // Bursts hit the recovery from the fault before; long gaps let it complete.
  const gap = (): number => r.between(0, r.pick([20, 1000, 5000, calm, calm]))
  for (let at = r.between(0, 15_000); at < duration; at += gap()) {
    const site = r.chance(0.7) ? 0 : setup.sites.length - 1
    faults.push(...drawFault(r, at, r.pick(swarm), setup, site, facts[site] as CibFacts))
  }
  return faults.sort((a, b) => a.at - b.at)
}

function drawFault(r: Random, at: number, kind: Kind, setup: Setup, site: number, facts: CibFacts): Fault[] {
  const sites = setup.sites.map(namesIn)
  const names = sites[site] as string[]
  const members = [...sites.map(one => one[0] as string), arbitrator]
  const span = (): number => r.between(100, r.pick([2000, 10_000, 30_000, 60_000]))
  const lasting = (): Pick<Fault, 'ms'> => (r.chance(0.2) ? {} : { ms: span() })
  const ofBooth = setup.booth !== undefined && r.chance(0.5)
  const machine = ofBooth ? r.pick([names[0] as string, r.pick(members)]) : r.pick(names)
  const one = { at, kind, on: [machine], ms: span() }
  const inSite = { ...one, on: [r.pick(names)] }
  const unit = among(ofDaemons, kind) && { unit: ofBooth ? ('booth' as const) : ('node' as const) }
  const resources = [...facts.primitives].filter(([, { monitored }]) => monitored || kind !== 'resource-dies')
  const withResource = (fault: Fault): Fault[] =>
    resources.length > 0 ? [{ ...fault, subject: r.pick(resources)[0] }] : []
  switch (kind) {
    case 'kill':
    case 'sigterm':
    case 'power-off':
      return (!ofBooth && r.chance(0.25) ? names : [machine]).map(name => ({
        at,
        kind,
        on: [name],
        ...unit,
        ...lasting(),
      }))
    case 'state-stale':
      // The assumptions allow a booth member to lose its state, but not to get an old one back.
      return [{ ...inSite, unit: 'node', amount: r.between(1, 40) }]
    case 'clock-step':
      return [{ ...one, amount: r.pick([-1, 1]) * r.pick([2, 30, 3600]) }]
    case 'partition':
      if (ofBooth) return [{ ...one, ms: r.between(5000, 60_000), on: machine === arbitrator ? [machine] : names }]
      return [{ ...one, on: names.filter(name => name === machine || (names.length > 3 && r.chance(0.3))) }]
    case 'one-way-cut': {
      const others = (ofBooth ? members : names).filter(name => name !== machine)
      return others.length > 0 ? [{ ...one, on: [machine, r.pick(others)] }] : []
    }
    case 'packet-loss':
      return [{ ...one, amount: r.pick([2, 10, 40]) }]
    case 'agent-fails':
    case 'agent-slow':
    case 'agent-hangs': {
      const action = r.pick([
        'start',
        'start',
        'stop',
        'stop',
        'stop',
        'monitor',
        'notify',
        'notify',
        'promote',
        'demote',
      ])
      const length = action === 'notify' && kind === 'agent-fails' ? {} : { ms: r.pick([span(), 45_000]) }
      const fault = { at, kind, on: r.pick([names, inSite.on]), action, ...length }
      return r.chance(0.5) ? [fault] : withResource(fault)
    }
    case 'fencing-fails':
    case 'fencing-slow':
      return [r.chance(0.5) ? { ...one, on: names } : { at, kind, on: inSite.on }]
    case 'resource-dies':
      return withResource({ ...one, on: r.pick([names, inSite.on]), ms: 0 })
    case 'replace':
      return withResource({ ...inSite, ms: 0, action: r.pick(edits) })
    case 'cleanup':
      return withResource({ ...inSite, ms: 0 })
    case 'confirm-fenced':
      return [{ ...inSite, on: names, ms: 0 }]
    case 'standby':
      return [r.chance(0.5) ? inSite : { at, kind, on: inSite.on }]
    case 'maintenance':
      return [inSite]
    case 'grant':
    case 'revoke': {
      if (facts.tickets.length === 0) return []
      const command = { at, kind, on: names.slice(0, 1), subject: r.pick(facts.tickets), ms: 0 }
      const next: Fault = { ...command, at: at + span(), kind: 'grant', on: r.pick(sites).slice(0, 1) }
      return kind === 'grant' ? [command] : [command, next]
    }
    default:
      return [{ ...one, ...unit }]
  }
}

/** `agent-slow stop web on a1 a2 for 12.5s` */
export function faultText({ kind, on, ms, unit, subject, action, amount }: Fault): string {
  const size = amount && `${amount}${kind === 'packet-loss' ? '%' : 's'}`
  const place =
    kind === 'one-way-cut' ? `from ${on.join(' to ')}` : `${kind === 'partition' ? 'around' : 'on'} ${on.join(' ')}`
  const length = ms === undefined ? 'until repaired' : ms > 0 && `for ${ms / 1000}s`
  return [kind, unit, action, subject, size, place, length].filter(Boolean).join(' ')
}
