import type { WriteTicket } from '../../../gen/ticket/messages.ts'
import { renewalOf, type TicketConf } from '../../formats/booth/tickets.ts'
import { inMaintenance, isQuorate } from './daemon-state.ts'
import { votersAt } from './registry-files.ts'
import { isFencingFault } from './schedule.ts'
import { reachDevices } from './setup.ts'
import { connected, isRunning, type Machine, memberOf, type RunningAgent, type Site, type World } from './world.ts'

/**
 * `spec/cluster/properties.mu` assumes that a site which loses a ticket involuntarily can stop or fence within `acquire-after`. Random faults do
 * not always satisfy that assumption, so this records whether they did.
 */
export interface Assumptions {
  /** To be called at each tick and at each fault. */
  readonly sample: () => void
  /** Whether the member could not renew its lease, and the site could not stop or fence this machine in the last `acquire-after`. */
  readonly excuses: (machine: Machine) => boolean
  /** Whether a machine of this site was paused without its timers counting that, and the site has had no time to learn of it and to stop. */
  readonly isUnaware: (site: Site) => boolean
  /** The same, if even its wall clock stood still. Nothing then keeps the site from starting a resource meanwhile. */
  readonly isBlind: (site: Site) => boolean
}

/** The time needed for a membership change, a fencing and a stop, with the timeouts of two-site setups. */
const clearingTime = 12_000

export function watchAssumptions(world: World): Assumptions {
  const { booth } = world.setup
  const ticket = booth?.conf.tickets[0]
  if (!booth || !ticket || booth.manual)
    return { sample: () => undefined, excuses: () => false, isUnaware: () => false, isBlind: () => false }
  const { now } = world.clock
  const records = world.machines.map(() => ({
    disruptedAt: 0,
    clearableAt: 0,
    activatedAt: 0,
    renewalFailedAt: -ticket.expire,
    links: '',
  }))
  const recordOf = (machine: Machine) => records[machine.index] as (typeof records)[0]
  const leaseEnds = new Map<Site | undefined, number>()
  const handedOver = new Set<Machine>()
  const disrupt = ({ site }: Machine): void => {
    for (const one of site?.machines ?? []) recordOf(one).disruptedAt = now()
  }

  /** A member that exits on its first SIGTERM is responsible for the resources on its machine, even if no node runs there. */
  const hasDependent = (machine: Machine): boolean =>
    [...booth.dependents.keys()].some(one => machine.resources.has(one))

  function canRenew(site: Site): boolean {
    const member = memberOf(site.machines[0] as Machine)
    if (handedOver.has(member)) return true
    const voters = votersAt(world, site.machines[0] as Machine)
    const answering = voters
      .map(memberOf)
      .filter(one => one.site !== site && isRunning(one, 'booth') && connected(world, member, one))
    return isRunning(member, 'booth') && 2 * (answering.length + 1) > voters.length
  }

  const pauses = { ticket, now, canRenew }
  const isUnaware = watchPauses(pauses, ({ stoodStill }) => stoodStill.monotonic - stoodStill.suspended)
  const isBlind = watchPauses(pauses, ({ stoodStill }) => stoodStill.wall)

  world.observers.push({
    role: (machine, resource, _, active) => {
      if (active && booth.dependents.has(resource)) recordOf(machine).activatedAt = now()
    },
    handlerFor: ({ machine }, kind) => {
      if (kind !== 'WriteTicket' && kind !== 'DrainTicket') return undefined
      return signal => {
        const { granted = true, validFor } = signal as WriteTicket
        const end = now() + validFor / machine.rate
        // A member that resumes after its lease may ask for a drain with no time left, which extends nothing.
        leaseEnds.set(machine.site, granted && validFor > 0 ? end : Math.min(now(), leaseEnds.get(machine.site) ?? 0))
      }
    },
    started: ({ machine, unit }) => (unit === 'node' ? disrupt(machine) : handedOver.delete(machine)),
    exited: ({ machine, unit, exit }) => {
      if (unit === 'node') disrupt(machine)
      else if (exit === 'stopped' && !booth.floating && (isRunning(machine, 'node') || hasDependent(machine)))
        handedOver.add(machine)
    },
  })
  return {
    sample: () => {
      for (const site of world.sites) {
        isUnaware(site)
        isBlind(site)
        const links = site.machines
          .flatMap(a => site.machines.map(b => isRunning(a, 'node') && connected(world, a, b)))
          .join()
        for (const machine of site.machines) {
          const record = recordOf(machine)
          if (leaseEnds.get(site) && !canRenew(site)) record.renewalFailedAt = now()
          if (links !== record.links || !canBeCleared(world, machine)) record.disruptedAt = now()
          if (now() - record.disruptedAt >= clearingTime) record.clearableAt = now()
          record.links = links
        }
      }
    },
    isUnaware,
    isBlind,
    excuses: machine => {
      if (machine.site && isUnaware(machine.site)) return true
      const { renewalFailedAt, activatedAt, clearableAt } = recordOf(machine)
      // Nothing is excused until `acquire-after` has passed since the end of the lease, as measured by the fastest clock.
      if (now() < (leaseEnds.get(machine.site) ?? 0) + 0.98 * ticket.acquireAfter) return false
      return renewalFailedAt > activatedAt - ticket.expire && clearableAt - clearingTime < now() - ticket.acquireAfter
    },
  }
}

/**
 * Returns a test of whether a site may still act on its lease from before a pause, and has to be asked at each tick. That ends
 * `acquire-after` after its first renewal that could reach a majority, or after the rest of that lease.
 */
function watchPauses(
  {
    ticket,
    now,
    canRenew,
  }: { readonly ticket: TicketConf; readonly now: () => number; readonly canRenew: (site: Site) => boolean },
  missedBy: (machine: Machine) => number,
): (site: Site) => boolean {
  const records = new Map<Site, { missed: number; asksBy: number; endsBy: number }>()
  return site => {
    const record = records.get(site) ?? { missed: 0, asksBy: Number.NEGATIVE_INFINITY, endsBy: 0 }
    records.set(site, record)
    const missed = site.machines.reduce((sum, one) => sum + missedBy(one), 0)
    if (missed > record.missed) record.endsBy = now() + 1.02 * ticket.expire
    if (missed > record.missed || (now() < record.asksBy && !canRenew(site)))
      record.asksBy = now() + renewalOf(ticket) + 2 * ticket.timeout
    record.missed = missed
    return now() < Math.min(record.asksBy, record.endsBy) + ticket.acquireAfter
  }
}

function canBeCleared(world: World, machine: Machine): boolean {
  const site = machine.site as Site
  const { machines } = site
  const { booth } = world.setup
  const inSite = (name: string): boolean => machines.some(one => one.name === name)
  const faults = [...world.faults].filter(one => one.on.every(inSite))
  // Under these faults the membership may never settle.
  const unsettled = machines.length > 1 && faults.some(one => one.kind === 'one-way-cut' || one.kind === 'packet-loss')
  if (unsettled || machines.some(inMaintenance)) return false
  const quorate = (): Machine[] => machines.filter(one => isRunning(one, 'node') && isQuorate(one))
  const fenceable = !faults.some(isFencingFault) && reachDevices(site, quorate())
  if (!isRunning(machine, 'node')) return fenceable
  const delaysDependent = (agent: RunningAgent) => booth?.dependents.has(agent.faultyResource ?? '')
  const stopsInTime =
    !machines.some(one => [...one.agents].some(delaysDependent)) &&
    !faults.some(one => one.kind === 'agent-fails' && (one.subject === undefined || booth?.dependents.has(one.subject)))
  // A node is fenced for a lost ticket only once a probe has found the resource there.
  const probeIsLate = [...machine.agents].some(agent => agent.isProbe && delaysDependent(agent))
  return booth?.lossPolicy === 'fence' ? fenceable && !probeIsLate : stopsInTime
}
