import type { FencingOver } from '../../../../gen/cluster/fencer.ts'
import type { ActivationRefused } from '../../../../gen/cluster/gate.ts'
import type { ActiveOnceState, Role } from '../../../../gen/cluster/properties.ts'
import type { WriteTicket } from '../../../../gen/ticket/messages.ts'
import type { Named } from '../../../core/machine.ts'
import { rec } from '../../../core/value.ts'
import { nameIn } from '../../../runtime/resources/cluster.ts'
import { type Watching, watchers } from '../../sim-monitors.ts'
import { clusterAt } from '../daemon-state.ts'
import type { Spec } from '../daemons.ts'
import { isIsolated } from '../fabric.ts'
import { plantedErrors } from '../plan-errors.ts'
import type { Unit } from '../schedule.ts'
import { dependentsOf, mainTicket, replica, ticketOf } from '../setup.ts'
import { isDueToTrouble } from '../trouble.ts'
import { type Machine, type Site, violate, type World } from '../world.ts'
import type { Assumptions } from './assumptions.ts'
import { type OwedChanges, watchOwedChanges } from './owed-changes.ts'

type Activity = ActiveOnceState['active']

export const monitors = [
  'GrantsApart',
  'ActiveOnce',
  'TicketConverges',
  'ChangesKept',
  'NoRevival',
  'FencedIsOff',
  'FreshScores',
  'QuorumOfItsRing',
  'NoNeedlessDisruption',
  'DryRunHolds',
  'SoundPlans',
]

/** Reports the ground truth and the daemons' signals to the `monitors`. */
export interface Oracle extends OwedChanges {
  /** Sends a signal to the monitors that span all sites. `text` describes the violation, if the signal causes one. */
  readonly sendSignal: (signal: Named, text: () => string) => void
  readonly activity: () => Activity
  /** Whether any daemon of this kind has lost stored state. */
  readonly stateLost: (unit: Unit) => boolean
  /** How often a resource was active at both sites under faults that exceeded the assumptions. */
  readonly excused: () => number
}

export function createOracle(world: World, spec: Spec, assumptions: Assumptions): Oracle {
  const named = monitors.map(name => ({ name }))
  const [allSites, perSite] = [watchers(named.slice(1, 3), spec), named.slice(3)]
  const grants = new Map(
    world.setup.booth?.conf.tickets.map(({ name }) => [name, watchers([{ name: 'GrantsApart' }], spec)]),
  )
  const local = new Map(world.sites.map(site => [site, watchers(perSite, spec)]))
  const siteSignals = new Set(perSite.flatMap(({ name }) => spec(name).hears.map(one => one.name)))
  const owed = watchOwedChanges(world, site => sendSignal(local.get(site), { kind: 'ChangesOwed', now: false }, 0))
  const unitsWithLostState = new Set<Unit>()
  const isPlanted = plantedErrors(world)
  let excused = 0

  function sendSignal(watching: Watching | undefined, signal: object, at: number, text?: () => string): void {
    watching?.sendSignal(rec(signal) as Named, at)
    const broken = watching?.broken()
    if (broken) violate(world, broken.property, `${text?.() ?? ''} (${broken.site})`)
    watching?.clear()
  }
  function sendToSite({ site, nodeid, name }: Machine, signal: object): void {
    sendSignal(site && local.get(site), signal, nodeid, () => `${name} reports ${signalText(signal)}`)
  }
  /** Reports a lease in true time, corrected for the drift of the member's clock. */
  function lease({ site, name, rate }: Machine, ticket: string, signal: WriteTicket): void {
    // A drain only repeats what is left of the lease, in standby. If the timers have missed a pause, it has ended in true time.
    if ((signal as Named).kind === 'DrainTicket' && assumptions.of(ticket).isUnaware(site as Site)) return
    const index = world.sites.indexOf(site as Site)
    sendSignal(grants.get(ticket), { kind: 'RecordedAt', time: Math.floor(world.clock.now()) }, index)
    const text = (): string => `${name} grants ${ticket} during the lease of another site`
    sendSignal(grants.get(ticket), { ...signal, validFor: Math.floor(signal.validFor / rate) }, index, text)
  }
  function power(machine: Machine): void {
    if (!machine.site && machine.nodeid !== 0) return
    const kind = machine.on ? 'PoweredOn' : 'PoweredOff'
    sendSignal(allSites, { kind, machine: machine.index }, machine.index)
    // A spare machine shares its id with another.
    if (!world.setup.spares || machine.site?.machines.includes(machine))
      sendToSite(machine, { kind, machine: machine.nodeid })
  }
  function changeRole(machine: Machine, resource: string, promoted: boolean, active: boolean): void {
    const site = machine.site as Site
    const role = roleOf(world, site, resource, promoted)
    if (!active || isIsolated(machine)) {
      sendSignal(allSites, { kind: 'Deactivated', role }, machine.index)
      return
    }
    checkOpposites(world, machine, resource, promoted)
    const holders = holdersOf(isShared(world, resource, promoted) ? world : site, resource, promoted)
    // An agent that was called before a pause resumes with its machine, and may act before any daemon runs.
    const resumes = [...machine.agents].some(one => one.instance === resource && one.wasPaused)
    const { excuses, isBlind } = assumptions.of(ticketOf(world.setup, resource))
    for (const other of holders.filter(one => one.site !== site && (excuses(one) || isBlind(site) || resumes))) {
      excused++
      world.log(other.name, `[still has ${resource}: the faults exceed the assumptions]`)
      sendSignal(allSites, { kind: 'Deactivated', role }, other.index)
    }
    // An instance of a unique clone has a number, and is a resource of its own.
    const most = site.primitives.get(resource)?.[promoted ? 'promotedMax' : 'cloneMax'] ?? 1
    const text = (): string =>
      `${resource} is ${promoted ? 'promoted' : 'active'} on ${holders.map(one => one.name).join(' and ')}`
    sendSignal(allSites, { kind: 'Activated', role, most }, machine.index, text)
  }

  for (const site of world.sites) sendSignal(local.get(site), { kind: 'ChangesOwed', now: true }, 0)
  for (const machine of [...world.machines, ...world.satellites]) power(machine)
  world.observers.push({
    power,
    commissioned: power,
    role: changeRole,
    // The resources of an isolated machine can do no harm.
    isolation: machine => {
      for (const [resource, { promoted }] of machine.resources)
        for (const role of new Set([false, promoted])) changeRole(machine, resource, role, true)
    },
    report: sendToSite,
    exited: ({ machine, unit }) => unit === 'node' && sendToSite(machine, { kind: 'crash' }),
    handlerFor: ({ machine }, kind, ticket = mainTicket) => {
      if (kind === 'WriteTicket' || kind === 'DrainTicket')
        return signal => lease(machine, ticket, signal as WriteTicket)
      if (kind === 'Delegate')
        return signal => sendSignal(grants.get(ticket), signal, world.sites.indexOf(machine.site as Site))
      if (kind === 'ActivationRefused')
        return signal => isRightlyRefused(world, signal as ActivationRefused) || sendToSite(machine, signal)
      if (kind === 'PlanFailed' || kind === 'PlansDiffer')
        return signal => isPlanted(machine, kind) || sendToSite(machine, signal)
      if (kind === 'FencingOver' && world.setup.spares)
        return signal => isOfPredecessor(world, machine, signal as FencingOver) || sendToSite(machine, signal)
      const monitored = siteSignals.has(kind) && (kind === 'Execute' || !world.satellites.includes(machine))
      return monitored ? signal => sendToSite(machine, signal) : undefined
    },
    stateLost: (_, unit) => void unitsWithLostState.add(unit),
  })
  return {
    sendSignal: (signal, text) => sendSignal(allSites, signal, 0, text),
    activity: () => allSites.field('ActiveOnce', 'active') as Activity,
    ...owed,
    stateLost: unit => unitsWithLostState.has(unit),
    excused: () => excused,
  }
}

/** Checks that a resource that needs the ticket and one that needs its absence are never both active at one site. */
function checkOpposites(world: World, machine: Machine, resource: string, promoted: boolean): void {
  const { site } = machine
  if (resource !== replica && !isShared(world, resource, promoted)) return
  for (const [owned, role] of dependentsOf(world.setup, mainTicket)) {
    const [one] = holdersOf(site as Site, owned, role === 'Promoted')
    const [other] = holdersOf(site as Site, replica, false)
    // A resource that the operator has deleted has no constraint any more.
    const configured = (name: string): boolean =>
      clusterAt(machine)?.cib.resources.items.some(entry => entry.name === name) === true
    if (one && other && [owned, replica].every(configured))
      violate(world, 'oppositesApart', `${one.name} has ${owned} while ${other.name} has ${replica}`)
  }
}

function signalText(signal: object): string {
  const { job, refusal } = signal as Partial<ActivationRefused>
  if (job && refusal) return `that the gate has refused ${job.task} of ${job.name}: ${refusal.kind}`
  return job ? `${job.task} of ${job.name}` : JSON.stringify(signal)
}

/** Whether the limit of this role holds across sites. */
export function isShared({ setup }: World, resource: string, promoted: boolean): boolean {
  return setup.booth?.dependents.get(resource) === (promoted ? 'Promoted' : 'Started')
}

export function roleOf(world: World, site: Site, resource: string, promoted: boolean): Role {
  const prefix = isShared(world, resource, promoted) ? '' : `${world.sites.indexOf(site)}/`
  return rec({ resource: prefix + resource, promoted })
}

export function holdersOf(where: World | Site, resource: string, promoted: boolean): Machine[] {
  return [...where.machines, ...('remotes' in where ? where.remotes : [])].filter(
    ({ resources }) => resources.has(resource) && (!promoted || resources.get(resource)?.promoted),
  )
}

/** The cluster cannot stop an unmanaged resource, so the gate keeps its node isolated if it really runs elsewhere too. */
function isRightlyRefused(world: World, refused: ActivationRefused): boolean {
  const { node, job, refusal } = refused
  const holders = refusal.kind === 'ActiveWhileIsolated' ? holdersOf(world, job.name, false) : []
  return (holders.length > 1 && holders.some(one => one.nodeid === node)) || isDueToTrouble(world, refused)
}

/** The monitors know machines by their ids. A fencer may still know an id by the name of an earlier machine, and has then found that off. */
function isOfPredecessor({ machines }: World, fencer: Machine, { node }: FencingOver): boolean {
  const cluster = clusterAt(fencer)
  const named = machines.find(one => cluster && one.name === nameIn(cluster, node))
  return named !== undefined && named.retired === true && !named.on
}
