import { agreeOnOwner, isServed } from '../../../../gen/ticket/properties/convergence.ts'
import { rec, setOf } from '../../../core/value.ts'
import { absenceTexts } from '../../../runtime/tickets/cib-calls.ts'
import type { MemberStatus } from '../../../runtime/tickets/member.ts'
import type { TicketStatus } from '../../../runtime/tickets/status.ts'
import { viewOf } from '../../../runtime/tickets/view.ts'
import { isQuorate } from '../daemon-state.ts'
import type { Operator } from '../operator.ts'
import { votersAt } from '../registry-files.ts'
import { mainTicket } from '../setup.ts'
import { faultOn, isRunning, type Machine, memberOf, type Process, type Site, violate, type World } from '../world.ts'
import type { TicketAssumptions } from './assumptions.ts'
import type { Oracle } from './oracle.ts'

/** Feeds the monitor of `spec/ticket/properties/convergence.mu`. */
interface Convergence {
  /** Whether the members have converged, or the assumptions do not hold. With `overdue`, it is a violation if not. */
  readonly hasConverged: (overdue: boolean) => boolean
  /** To be called at each tick. */
  readonly sample: () => void
}

interface Member {
  readonly machine: Machine
  readonly status: TicketStatus
}

export function watchConvergence(
  world: World,
  oracle: Oracle,
  operator: Operator,
  { isUnaware }: TicketAssumptions,
): Convergence {
  const { booth } = world.setup
  if (!booth) return { hasConverged: () => true, sample: () => undefined }
  /** Members that have seen their cluster with quorum, or have answered an operator's command. */
  const responsible = new WeakSet<Process>()
  const hosts = world.machines.filter(one => (one.site?.machines[0] ?? one) === one)
  const hasCluster = (machine: Machine): boolean => isRunning(machine, 'node') && isQuorate(machine)

  world.observers.push({
    handlerFor: (process, kind, ticket) =>
      kind === 'Answered' && ticket === mainTicket ? () => void responsible.add(process) : undefined,
  })

  function members(some: readonly Machine[] = hosts): Member[] {
    return some.map(memberOf).flatMap(machine => {
      const status = isRunning(machine, 'booth') && (machine.processes.get('booth')?.daemon?.status() as MemberStatus)
      return status ? [{ machine, status: status.tickets[0] as TicketStatus }] : []
    })
  }

  /** The last assumption in the spec: an owner that cannot confirm that its resources have stopped keeps the ticket. */
  function mustKeep({ machine, status }: Member): boolean {
    if (status.state !== 'Leader') return false
    if (status.releasing && machine.site?.machines.some(one => faultOn(world, one, 'fencing-fails'))) return true
    if (hasCluster(machine) || status.nodeDown === absenceTexts.SiteDown) return false
    const process = machine.processes.get('booth') as Process
    return (
      booth?.floating || responsible.has(process) || status.releasing || status.nodeDown === absenceTexts.LeftActive
    )
  }

  function hasConverged(overdue: boolean): boolean {
    const lists = world.sites.map(site => votersAt(world, site.machines[0] as Machine))
    const up = members(hosts.filter(one => lists.every(list => list.includes(one))))
    if (lists.some(({ length }) => (booth?.manual ? up.length < length : 2 * up.length <= length))) return true
    // A new member counts for a new owner only once it has heard from each site.
    const voters = up.filter(one => !isBlank(one.machine))
    if (world.faults.size > 0 && lists.some(({ length }) => 2 * voters.length <= length)) return true
    const holder =
      world.sites[booth?.conf.members.findIndex(({ ip }) => up.some(one => one.status.heldBy === ip)) ?? -1]
    const isOff = holder?.machines.every(one => !one.on && faultOn(world, one, 'power-off')) === true
    if (isOff && !operator.waiting()) operator.confirmSiteOff((up[0] as Member).machine)
    // A site that holds the ticket and may still run keeps it until the repair.
    if (holder && !isOff && world.faults.size > 0) return true
    const idsOf = (some: readonly Member[]) => setOf(some.map(one => one.machine.index))
    const leaders = up.map(({ status }) => status.leader)
    const addresses = booth?.conf.members.map(one => one.ip)
    const owners = setOf(leaders.map(leader => (leader === null ? null : (addresses?.indexOf(leader) ?? -1))))
    const able = idsOf(
      up.filter(({ machine, status }) => machine.site && hasCluster(machine) && status.bid?.value !== 0),
    )
    const serving = idsOf(up.filter(({ status }) => status.committed))
    const inUse = operator.granted(mainTicket) && !oracle.stateLost('booth') && !booth?.manual && !up.some(mustKeep)
    if (!overdue) return agreeOnOwner(owners) && isServed(inUse, able, serving)
    oracle.sendSignal(rec({ kind: 'TicketSettled', owners, inUse, able, serving }), () =>
      up.map(({ machine, status }) => `${machine.name} names ${status.leader ?? 'nobody'}`).join(', '),
    )
    return true
  }

  function sample(): void {
    for (const machine of hosts) {
      const process = machine.processes.get('booth')
      if (process && hasCluster(machine)) responsible.add(process)
    }
    // `GrantsApart` checks only the grants in the CIBs, which end with their leases whatever the members believe.
    const owners = booth?.manual
      ? []
      : hosts.map(memberOf).filter(one => believesItOwns(one) && !isUnaware(one.site as Site))
    if (owners.length > 1)
      violate(world, 'oneOwner', `${owners.map(one => one.name).join(' and ')} each report that they own the ticket`)
  }

  return { hasConverged, sample }
}

function believesItOwns(machine: Machine): boolean {
  const process = isRunning(machine, 'booth') ? machine.processes.get('booth') : undefined
  // A member that has just resumed looks at its clocks before it answers.
  if (machine.stoodStill.suspended > 0) process?.daemon?.status()
  const host = process?.host
  const view = host && viewOf(host)
  return view?.phase === 'Leader' && view.granted
}

function isBlank({ processes }: Machine): boolean {
  const host = processes.get('booth')?.host
  return host !== undefined && viewOf(host).blank
}
