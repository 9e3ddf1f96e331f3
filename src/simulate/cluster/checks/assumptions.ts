import type { WriteTicket } from '../../../../gen/ticket/messages.ts'
import { renewalOf, type TicketConf } from '../../../formats/booth/tickets.ts'
import { hasGrant, inMaintenance, isQuorate, ticketAt, waitsForCib, wantsToFence } from '../daemon-state.ts'
import { votersAt } from '../registry-files.ts'
import { delayKinds, type Fault, isFencingFault } from '../schedule.ts'
import { reachDevices } from '../setup.ts'
import {
  connected,
  hadFault,
  isRunning,
  type Machine,
  memberOf,
  type RunningAgent,
  type Site,
  violate,
  type World,
} from '../world.ts'

/**
 * `spec/cluster/properties.mu` assumes that a site which loses a ticket involuntarily can stop or fence within the time that its CIB
 * allows. Random faults do not always satisfy that assumption, so this records whether they did.
 */
export interface Assumptions {
  /** To be called at each tick and at each fault. */
  readonly sample: () => void
  /** Whether the member could not renew its lease, and the site could not stop or fence this machine in that time. */
  readonly excuses: (machine: Machine) => boolean
  /** For how long after its lease the members wait for the slower site. */
  readonly longestWait: () => number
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
    return {
      sample: () => undefined,
      excuses: () => false,
      longestWait: () => 0,
      isUnaware: () => false,
      isBlind: () => false,
    }
  const { now } = world.clock
  const records = world.machines.map(() => ({
    disruptedAt: 0,
    clearableAt: 0,
    activatedAt: 0,
    obstructedAt: 0,
    changedAt: 0,
    renewalFailedAt: -ticket.expire,
    links: '',
  }))
  const recordOf = (machine: Machine) => records[machine.index] as (typeof records)[0]
  const leaseEnds = new Map<Site | undefined, number>()
  const stopTimes = new Map<Site | undefined, number>()
  const waitFor = (site: Site | undefined): number =>
    Math.max(site === world.sites[0] || !booth.unequal ? ticket.acquireAfter : 0, stopTimes.get(site) ?? 0)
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

  const pauses = { ticket, now, canRenew, waitFor }
  const isUnaware = watchPauses(pauses, ({ stoodStill }) => stoodStill.monotonic - stoodStill.suspended)
  const isBlind = watchPauses(pauses, ({ stoodStill }) => stoodStill.wall)

  /** An overlap with the other site may be excused, but no resource may outlive the lease if nothing hinders its stop. */
  function checkStop(machine: Machine): void {
    const site = machine.site as Site
    const leaseEnd = leaseEnds.get(site)
    if (!leaseEnd || now() - Math.max(leaseEnd, recordOf(machine).disruptedAt) < clearingTime || isUnaware(site)) return
    if (site.machines.some(one => hadFault(world, one, delayKinds, clearingTime))) return
    for (const [name, role] of booth?.dependents ?? []) {
      const instance = machine.resources.get(name)
      if (instance && (role === 'Started' || instance.promoted))
        violate(world, 'stopsWithoutTicket', `${machine.name} still has ${name}, although its site's lease has ended`)
    }
  }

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
        if (site.machines.some(hasGrant)) stopTimes.set(site, ticketAt(site)?.stopTime ?? stopTimes.get(site) ?? 0)
        const links = site.machines
          .flatMap(a => site.machines.map(b => isRunning(a, 'node') && connected(world, a, b)))
          .join()
        for (const machine of site.machines) {
          const record = recordOf(machine)
          if (leaseEnds.get(site) && !canRenew(site)) record.renewalFailedAt = now()
          if (links !== record.links || !canBeCleared(world, machine)) record.disruptedAt = now()
          if (now() - record.disruptedAt >= clearingTime) record.clearableAt = now()
          checkStop(machine)
          if (!canBeFenced(world, site) || now() - record.changedAt < clearingTime) record.obstructedAt = now()
          if (links !== record.links) record.changedAt = now()
          record.links = links
        }
      }
    },
    isUnaware,
    isBlind,
    longestWait: () => Math.max(...world.sites.map(waitFor)),
    excuses: machine => {
      if (machine.site && isUnaware(machine.site)) return true
      const { renewalFailedAt, activatedAt, clearableAt, obstructedAt } = recordOf(machine)
      const [wait, leaseEnd] = [waitFor(machine.site), leaseEnds.get(machine.site) ?? 0]
      // Nothing is excused until that time has passed since the end of the lease, as measured by the fastest clock.
      if (now() < leaseEnd + (wait * 12) / 13 || renewalFailedAt <= activatedAt - ticket.expire) return false
      // A measured time covers slow and hung agents and the fencing that follows, and maintenance holds the ticket.
      if (booth.measures && (machine.site?.machines.some(inMaintenance) || obstructedAt < leaseEnd)) return false
      return clearableAt - clearingTime < now() - wait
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
    waitFor,
  }: {
    readonly waitFor: (site: Site) => number
    readonly ticket: TicketConf
    readonly now: () => number
    readonly canRenew: (site: Site) => boolean
  },
  missedBy: (machine: Machine) => number,
): (site: Site) => boolean {
  const records = new Map<Site, { missed: number; asksBy: number; endsBy: number }>()
  return site => {
    const record = records.get(site) ?? { missed: 0, asksBy: Number.NEGATIVE_INFINITY, endsBy: 0 }
    records.set(site, record)
    const missed = site.machines.reduce((sum, one) => sum + missedBy(one), 0)
    if (missed > record.missed) record.endsBy = now() + 1.1 * ticket.expire
    if (missed > record.missed || (now() < record.asksBy && !canRenew(site)))
      record.asksBy = now() + renewalOf(ticket) + 2 * ticket.timeout
    record.missed = missed
    return now() < Math.min(record.asksBy, record.endsBy) + waitFor(site)
  }
}

function faultsAt(world: World, { machines }: Site): Fault[] {
  return [...world.faults].filter(one => one.on.every(name => machines.some(machine => machine.name === name)))
}

/** Under these faults the membership may never settle. */
function isUnsettled(world: World, site: Site): boolean {
  return (
    site.machines.length > 1 && faultsAt(world, site).some(one => ['one-way-cut', 'packet-loss'].includes(one.kind))
  )
}

function canBeFenced(world: World, site: Site): boolean {
  // `recovers` checks that a wait for the CIB has a reason.
  const fencers = site.machines.filter(one => isRunning(one, 'node') && isQuorate(one) && !waitsForCib(one))
  return !isUnsettled(world, site) && !faultsAt(world, site).some(isFencingFault) && reachDevices(site, fencers)
}

function canBeCleared(world: World, machine: Machine): boolean {
  const site = machine.site as Site
  const { machines } = site
  const { booth } = world.setup
  if (isUnsettled(world, site) || machines.some(inMaintenance)) return false
  const [faults, fenceable] = [faultsAt(world, site), canBeFenced(world, site)]
  // No resource is stopped on a node that waits to be fenced.
  if (!isRunning(machine, 'node') || machines.some(one => wantsToFence(one, machine))) return fenceable
  const delaysDependent = (agent: RunningAgent) => booth?.dependents.has(agent.faultyResource ?? '')
  const stopsInTime =
    !machines.some(one => [...one.agents].some(delaysDependent)) &&
    !faults.some(one => one.kind === 'agent-fails' && (one.subject === undefined || booth?.dependents.has(one.subject)))
  // A node is fenced for a lost ticket only once a probe has found the resource there.
  const probeIsLate = [...machine.agents].some(agent => agent.isProbe && delaysDependent(agent))
  return booth?.lossPolicy === 'fence' ? fenceable && !probeIsLate : stopsInTime
}
