import type { WriteTicket } from '../../../../gen/ticket/messages.ts'
import { renewalOf, type TicketConf } from '../../../formats/booth/tickets.ts'
import { hasGrant, inMaintenance, isQuorate, ticketAt, waitsForCib, wantsToFence } from '../daemon-state.ts'
import { votersAt } from '../registry-files.ts'
import { delayKinds, type Fault, isAgentFault, isFencingFault } from '../schedule.ts'
import { dependentsOf, reachDevices, type Setup } from '../setup.ts'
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
export interface Assumptions extends Pick<TicketAssumptions, 'sample' | 'longestWait'> {
  readonly of: (ticket: string) => TicketAssumptions
}

export interface TicketAssumptions {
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

const withoutLease: TicketAssumptions = {
  sample: () => undefined,
  excuses: () => false,
  longestWait: () => 0,
  isUnaware: () => false,
  isBlind: () => false,
}

export function watchAssumptions(world: World): Assumptions {
  const { booth } = world.setup
  const leased =
    !booth || booth.manual ? [] : booth.conf.tickets.map(one => [one.name, watchTicket(world, booth, one)] as const)
  const all = new Map(leased)
  return {
    of: ticket => all.get(ticket) ?? withoutLease,
    sample: () => {
      for (const one of all.values()) one.sample()
    },
    longestWait: () => Math.max(0, ...all.values().map(one => one.longestWait())),
  }
}

function watchTicket(world: World, booth: NonNullable<Setup['booth']>, ticket: TicketConf): TicketAssumptions {
  const dependents = dependentsOf(world.setup, ticket.name)
  const { now } = world.clock
  const records = world.machines.map(() => ({
    disruptedAt: 0,
    clearableAt: 0,
    activatedAt: 0,
    obstructedAt: 0,
    changedAt: 0,
    helplessAt: 0,
    noticedDeadAt: undefined as number | undefined,
    couldHold: false,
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
  const hasDependent = (machine: Machine): boolean => [...dependents.keys()].some(one => machine.resources.has(one))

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
    const allowed = clearingTime + (booth.ordered ? waitFor(site) : 0)
    if (!leaseEnd || now() - Math.max(leaseEnd, recordOf(machine).disruptedAt) < allowed || isUnaware(site)) return
    if (site.machines.some(one => hadFault(world, one, delayKinds, clearingTime))) return
    for (const [name, role] of dependents) {
      const instance = machine.resources.get(name)
      if (instance && (role === 'Started' || instance.promoted))
        violate(world, 'stopsWithoutTicket', `${machine.name} still has ${name}, although its site's lease has ended`)
    }
  }

  /** A member that finds its node dead can ask for a hold, if it keeps its majority for a whole lease. */
  function noteChanceToHold(machine: Machine): void {
    const record = recordOf(machine)
    const isWitnessed = isRunning(machine, 'booth') && canRenew(machine.site as Site)
    const isDead = !machine.processes.has('node') && hasDependent(machine)
    record.noticedDeadAt = isDead && isWitnessed ? (record.noticedDeadAt ?? now()) : undefined
    record.couldHold = isDead && (record.couldHold || now() - (record.noticedDeadAt ?? now()) > ticket.expire)
  }

  world.observers.push({
    role: (machine, resource, _, active) => {
      if (active && dependents.has(resource)) recordOf(machine).activatedAt = now()
    },
    handlerFor: ({ machine }, kind, name) => {
      if (name !== ticket.name || (kind !== 'WriteTicket' && kind !== 'DrainTicket')) return undefined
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
        if (site.machines.some(one => hasGrant(one, ticket.name)))
          stopTimes.set(site, ticketAt(site, ticket.name)?.stopTime ?? stopTimes.get(site) ?? 0)
        const links = site.machines
          .flatMap(a => site.machines.map(b => isRunning(a, 'node') && connected(world, a, b)))
          .join()
        for (const machine of site.machines) {
          const record = recordOf(machine)
          if (leaseEnds.get(site) && !canRenew(site)) record.renewalFailedAt = now()
          if (links !== record.links || !canBeCleared(world, machine)) record.disruptedAt = now()
          if (now() - record.disruptedAt >= clearingTime) record.clearableAt = now()
          if (!canStopByItself(world, machine)) record.helplessAt = now()
          noteChanceToHold(machine)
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
      const { renewalFailedAt, activatedAt, clearableAt, obstructedAt, helplessAt, couldHold } = recordOf(machine)
      const [wait, leaseEnd] = [waitFor(machine.site), leaseEnds.get(machine.site) ?? 0]
      // Nothing is excused until that time has passed since the end of the lease, as measured by the fastest clock.
      if (now() < leaseEnd + (wait * 12) / 13 || renewalFailedAt <= activatedAt - ticket.expire) return false
      // A measured time covers slow and hung agents and the fencing that follows, and maintenance holds the ticket.
      if (booth.measures && (machine.site?.machines.some(inMaintenance) || obstructedAt < leaseEnd)) return false
      // A node needs no other for its own stops.
      if (booth.measures && (helplessAt < leaseEnd || couldHold)) return false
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

/** Whether its daemon runs, and no fault makes an agent there fail or hang in a stop or demotion. */
function canStopByItself(world: World, machine: Machine): boolean {
  const breaksStop = (fault: Fault): boolean =>
    isAgentFault(fault) &&
    fault.kind !== 'agent-slow' &&
    fault.on.includes(machine.name) &&
    ['stop', 'demote', 'probe'].includes(fault.action ?? '')
  // A stop that has failed is not repeated, and a hung agent outlasts its fault.
  const faults = [
    ...world.faults,
    ...[...world.pastFaults].flatMap(([one, end]) => (end >= machine.bootedAt ? one : [])),
  ]
  return isRunning(machine, 'node') && !faults.some(breaksStop)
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
