/*
 * Checks `noNeedlessWait`: if a partition or site is the only one that can have acted, and it can run a service, the service runs. A wait
 * is a time in which a steady ring could run a service that runs nowhere, while no agent works and no fault hinders it.
 */

import type { Cluster } from '../../../../gen/cluster/messages.ts'
import { clusterAt, controllerAt, inMaintenance, isQuorate, replicatorAt, waitsForCib } from '../daemon-state.ts'
import type { Operator } from '../operator.ts'
import { delayKinds, diskKinds, isAgentFault, isFencingFault, type Kind, planKinds, storageKinds } from '../schedule.ts'
import { reachDevices, ticketOf } from '../setup.ts'
import { hadFault, isRunning, type Machine, noteLapse, type Site, type World } from '../world.ts'
import type { Assumptions } from './assumptions.ts'
import { diskAftermath, membersOf, steadyRing, unsettling } from './availability.ts'
import { type Standing, watchLastActors } from './last-actors.ts'
import { isShared, type Oracle } from './oracle.ts'
import { runnableOn } from './runnable.ts'
import { isLacking, roleText, type Service, servicesOf } from './services.ts'
import { watchTicketWaits } from './ticket-waits.ts'

/** The waits that have outlasted the timeouts. */
export interface WaitCounts {
  needless: number
  /** The waits for a node or site that might have acted, and those of them in which it had. */
  others: number
  justified: number
}

export interface Waits {
  /** To be called at each tick. */
  readonly sample: () => void
  /** Whether a node that runs lacks a service, and whether a wait has begun that is not counted yet. */
  readonly isLacking: () => boolean
  readonly isOpen: () => boolean
  readonly counts: Readonly<WaitCounts>
}

interface Wait {
  readonly ring: number
  since: number
  askedAt: number
  /** The service that the scheduler has last found runnable, and why its wait was needless then. */
  service?: Service
  reason?: string | undefined
  isCounted?: true
}

/** The startup wait, and a margin. The longest interval of a monitor is added. */
const patience = 30_000
/** The scheduler is asked at this interval. */
const askingTime = 5000
const hindering: readonly Kind[] = [...delayKinds, ...planKinds, ...storageKinds, ...unsettling]

export function watchWaits(world: World, oracle: Oracle, operator: Operator, assumptions: Assumptions): Waits {
  const { now } = world.clock
  const standingOf = watchLastActors(world, oracle)
  const tickets = watchTicketWaits(world, oracle, operator)
  const counts: WaitCounts = { needless: 0, others: 0, justified: 0 }
  /** By the first member of the ring. */
  const waits = new Map<Machine, Wait>()

  function lackedBy(machine: Machine): Service[] {
    const cluster = isRunning(machine, 'node') ? controllerAt(machine)?.replica.cluster : undefined
    const site = machine.site as Site
    return (cluster ? servicesOf(cluster) : []).filter(one =>
      isShared(world, one.resource, one.promoted)
        ? world.sites.every(each => isLacking(each, one)) &&
          (!one.lacksTicket || tickets.mayTake(site, ticketOf(world.setup, one.resource)))
        : !one.lacksTicket && isLacking(site, one),
    )
  }

  function runnableAt(machine: Machine, services: readonly Service[]): Service[] {
    const site = machine.site as Site
    const cluster = clusterAt(machine) as Cluster
    const wanted = services.flatMap(one => (one.lacksTicket ? ticketOf(world.setup, one.resource) : []))
    const granted = [...cluster.cib.tickets].flatMap(([name, isStandby]) => (isStandby ? [] : name))
    const primitives = new Set(servicesOf(cluster).map(one => one.resource)).union(new Set(site.primitives.keys()))
    const expected = runnableOn([...membersOf(machine), ...site.remotes], cluster, primitives, [...granted, ...wanted])
    return services.filter(({ resource, promoted }) =>
      expected.some(one => one.resource.split(':')[0] === resource && one.promoted === promoted && one.count > 0),
    )
  }

  function standingFor(machine: Machine, { lacksTicket, resource }: Service): Standing {
    if (waitsForCib(machine)) return standingOf(machine)
    return lacksTicket
      ? tickets.standingOf(machine.site as Site, ticketOf(world.setup, resource))
      : { reason: 'may act' }
  }

  function count(machine: Machine, service: Service, standing: Standing, since: number): void {
    if (standing.reason === undefined) {
      counts.others++
      counts.justified += Number(standing.haveOthersActed)
      return
    }
    counts.needless++
    const ring = membersOf(machine)
      .map(one => one.name)
      .join(' ')
    const text = `${roleText(service)} has run nowhere for ${Math.round((now() - since) / 1000)} s, although ${ring} could run it`
    noteLapse(world, 'noNeedlessWait', standing.reason, text)
  }

  function sample(machine: Machine): void {
    const site = machine.site as Site
    const lacked = membersOf(machine)[0] === machine ? lackedBy(machine) : []
    const ring = lacked.length > 0 && isUnhindered(world, machine) ? steadyRing(world, machine) : undefined
    if (ring === undefined) return void waits.delete(machine)
    if (waits.get(machine)?.ring !== ring) waits.set(machine, { ring, since: now(), askedAt: now() })
    const wait = waits.get(machine) as Wait
    if ([...membersOf(machine), ...site.remotes].some(one => isWorking(world, one))) wait.since = now()
    if (wait.isCounted || now() - Math.max(wait.since, wait.askedAt) < askingTime) return
    const runnable = runnableAt(machine, lacked)
    const service = runnable.find(one => wait.service && roleText(one) === roleText(wait.service)) ?? runnable[0]
    if (!service) return void waits.delete(machine)
    const standing = standingFor(machine, service)
    // The time counts only while the service and the reason stay the same.
    if (wait.service && (roleText(service) !== roleText(wait.service) || standing.reason !== wait.reason))
      wait.since = now()
    Object.assign(wait, { askedAt: now(), service, reason: standing.reason })
    if (now() - wait.since < allowedFor(site, service)) return
    wait.isCounted = true
    count(machine, service, standing, wait.since)
  }

  function allowedFor({ longestInterval }: Site, { resource, lacksTicket }: Service): number {
    const ticket = world.setup.booth?.conf.tickets.find(one => one.name === ticketOf(world.setup, resource))
    const failover = lacksTicket && ticket ? ticket.expire + assumptions.of(ticket.name).longestWait() : 0
    return patience + longestInterval + failover
  }

  const nodes = world.machines.filter(one => one.site)
  return {
    sample: () => nodes.forEach(sample),
    isLacking: () => nodes.some(one => lackedBy(one).length > 0),
    isOpen: () => waits.values().some(one => one.service && !one.isCounted),
    counts,
  }
}

function isWorking({ clock }: World, { agents, busyAt }: Machine): boolean {
  return clock.now() - busyAt < 1000 || agents.values().some(one => !one.recurring || one.faultyResource)
}

/** Whether the ring of this machine has quorum and a CIB, and could fence the other nodes and start a resource. */
function isUnhindered(world: World, machine: Machine): boolean {
  const site = machine.site as Site
  if (!(isQuorate(machine) || site.noQuorumPolicy === 'ignore') || replicatorAt(machine)?.wantsCib) return false
  const members = membersOf(machine)
  const hosts = [...members, ...site.remotes]
  const isImpeded = (one: Machine): boolean =>
    !isRunning(one, 'node') ||
    one.closedPaths.size > 0 ||
    hadFault(world, one, hindering, 0) ||
    hadFault(world, one, diskKinds, diskAftermath)
  const isWhole = members.length === site.machines.length
  const isImpaired = world.faults
    .values()
    .some(one => (isAgentFault(one) || isFencingFault(one)) && hosts.some(host => one.on.includes(host.name)))
  // `on-fail` may keep the troubled resource and its dependents down until a cleanup.
  const { troubled = '' } = world.setup
  const hasTrouble = [...site.machines, ...site.remotes].some(
    one => one.health.get(troubled)?.hasFailed || one.failedAtPowerOff?.includes(troubled),
  )
  return (
    !hosts.some(isImpeded) &&
    !isImpaired &&
    !hasTrouble &&
    !inMaintenance(machine) &&
    (isWhole || reachDevices(site, members))
  )
}
