import { type Role, recovered } from '../../../../gen/cluster/properties.ts'
import { mapOf, rec } from '../../../core/value.ts'
import { resourceStatuses } from '../../../runtime/resources/status/status-resources.ts'
import { decrypted } from '../../../trace/encrypted.ts'
import { definitionOf, serialOf } from '../cib.ts'
import {
  attributesWritten,
  clusterAt,
  hasGrant,
  inMaintenance,
  isQuorate,
  isSettled,
  membersAt,
  replicatorAt,
  ticketAt,
  waitsForCib,
} from '../daemon-state.ts'
import { keptDown } from '../daemons.ts'
import { isDrawn } from '../layouts.ts'
import type { Operator } from '../operator.ts'
import { reachDevices, ticketOf } from '../setup.ts'
import { isOnlyRemembered, memberShowingTrouble, retiredWithTrouble } from '../trouble.ts'
import { faultOn, isRunning, type Machine, type Site, setPower, violate, type World } from '../world.ts'
import { holdersOf, isShared, type Oracle, roleOf } from './oracle.ts'
import { type ExpectedCount, runnableIn } from './runnable.ts'

/** A machine is idle only if no agent, except recurring monitors, has ended on it for this time. */
const quietTime = 3000
const shutdownEscalation = 1_200_000

interface Witnesses {
  readonly oracle: Oracle
  readonly operator: Operator
  /** Whether the site's fence devices have to accept every node as a target. */
  readonly canFence: (site: Site) => boolean
  readonly checkReplicas: (site: Site) => void
}

/** Whether the clusters have recovered as far as the remaining faults allow. With `overdue`, it is a violation if not. */
export function hasRecovered(world: World, witnesses: Witnesses, overdue: boolean): boolean {
  const { oracle, operator, canFence, checkReplicas } = witnesses
  // `on-fail` and the gate may keep the troubled resource down until the operator has repaired it.
  if (world.setup.troubled && world.faults.size > 0) return true
  // The operator's other commands would fail until then.
  overrideEndlessWait(world, witnesses)
  if (!overdue && cleansUpTrouble(world, operator)) return false
  const sites = world.sites.filter(
    site =>
      world.faults.size === 0 ||
      (canFence(site) &&
        mustRecover(world, site) &&
        !site.machines.some(one => waitsForCib(one) && oracle.mayWait(one))),
  )
  for (const site of sites) if (!operator.waiting() && site.machines.some(inMaintenance)) operator.endMaintenance(site)
  if (world.faults.size === 0) for (const one of world.machines.filter(cannotFenceItself)) setPower(world, one, false)
  supplyLostCib(world, operator)
  const busy = [...world.machines, ...world.sites.flatMap(site => site.remotes)].filter(
    one => !isIdle(world, one, sites.includes(one.site as Site)),
  )
  const idle = busy.length === 0 && !(sites.length === world.sites.length && operator.waiting())
  if (!idle && !overdue) return false
  const { booth } = world.setup
  // A floating member keeps a manual grant in its cluster's CIB alone, and no other member restores it. A quorum that has not seen
  // the grant starts a member without it.
  const cibLost = !world.sites.every(oracle.areOwed)
  const grantLost = oracle.stateLost('booth') || (booth?.manual && booth.floating && cibLost)
  // A member without state waits for an answer from each site, and the operator may have deleted a floating member's resource.
  const mayElect = !oracle.stateLost('booth') || world.sites.every(site => ticketAt(site))
  const mustBeOwned = (ticket: string): boolean => operator.granted(ticket) && !grantLost
  const wanted = expectedCounts(world, sites, { mustBeOwned, mayElect })
  // The monitor no longer counts an excused holder, so after an excused overlap it gets only the roles whose true count is wrong.
  const monitored = oracle.excused() > 0 ? wanted.filter(one => one.found !== one.count) : wanted
  const runnable = mapOf(monitored.map(({ role, count }) => [role, count] as const))
  if (!overdue && !recovered(oracle.activity(), runnable, idle)) return false
  oracle.sendSignal(rec({ kind: 'Quiescent', runnable, idle }), () => {
    const wrong = wanted.filter(one => one.found !== one.count)
    const counts = wrong.map(
      one => `${one.resource} is ${one.promoted ? 'promoted' : 'active'} on ${one.found} nodes instead of ${one.count}`,
    )
    return [
      ...counts,
      ...(idle ? [] : [`not idle: ${busy.map(one => one.name).join(' ') || 'a command has no answer'}`]),
    ].join('; ')
  })
  if (world.faults.size === 0) operator.checkMarks()
  for (const site of sites.filter(oracle.areOwed)) checkReplicas(site)
  for (const site of sites)
    for (const machine of [...site.machines, ...site.remotes])
      checkChanges(world, operator, machine, oracle.areOwed(site))
  return true
}

/** A resource in maintenance may block the stops of others, and their node's shutdown then lasts until `shutdown-escalation`. */
export function escalationTime({ machines }: World): number {
  const mayBeBlocked = (machine: Machine): boolean => {
    const cluster = machine.processes.get('node')?.terminating ? clusterAt(machine) : undefined
    return cluster !== undefined && resourceStatuses(cluster, []).some(one => one.maintenance)
  }
  return machines.some(mayBeBlocked) ? shutdownEscalation : 0
}

/** Has the operator clean up the failures of the troubled resource. Returns whether there are any. */
function cleansUpTrouble(world: World, operator: Operator): boolean {
  const retired = retiredWithTrouble(world)
  if (retired && !operator.waiting())
    operator.command({ at: world.clock.now(), kind: 'confirm-fenced', on: [retired.name] }, retired)
  const member = memberShowingTrouble(world)
  if (member && !operator.waiting())
    operator.command(
      { at: world.clock.now(), kind: 'cleanup', on: [member.name], subject: world.setup.troubled as string },
      member,
    )
  return member !== undefined || retired !== undefined
}

/** Such a node has each node that joins it fenced first, so the operator resets it, as the manual says. */
function cannotFenceItself(machine: Machine): boolean {
  const { site } = machine
  if (site?.noQuorumPolicy !== 'suicide' || site.machines.some(isQuorate)) return false
  return clusterAt(machine)?.cib.panics === true && !reachDevices(site, [machine])
}

/** A ring may wait for a machine that has been retired. The operator then switches that off, and does what the status says. */
function overrideEndlessWait(world: World, { oracle, operator }: Witnesses): void {
  const waiting = world.machines.find(one => waitsForCib(one) && oracle.mayWait(one))
  if (!waiting || world.faults.size > 0 || operator.waiting()) return
  const absent = waiting.site?.machines.filter(one => !membersAt(waiting)?.has(one.nodeid)) ?? []
  // A machine that was turned away has the id of a retired one.
  if (!absent.every(one => one.retired || one.isTurnedAway)) return
  for (const one of absent.filter(one => one.retired)) setPower(world, one, false)
  operator.overrideWait(waiting)
}

/** A site must recover despite the remaining faults if it has quorum and can fence each node. */
function mustRecover(world: World, site: Site): boolean {
  const staying = site.machines.filter(one => !keptDown(world, one, 'node'))
  const unimpaired = staying.filter(
    one => !faultOn(world, one, 'fencing-fails') && !faultOn(world, one, 'fencing-slow'),
  )
  // A node that has stopped, and waits to be fenced, cannot stand in for a member whose fencing fails.
  const fencers = unimpaired.length < staying.length ? unimpaired.filter(one => isRunning(one, 'node')) : unimpaired
  return staying.some(isQuorate) && reachDevices(site, fencers) && (!site.unfences || fencers.length === staying.length)
}

function isIdle(world: World, machine: Machine, checked: boolean): boolean {
  const { units, processes, agents, busyAt } = machine
  // A fencing that fails halfway may leave the machine off until the repair.
  if (!checked && machine.site?.machines.some(one => faultOn(world, one, 'fencing-fails'))) return true
  // A node that cannot fence itself for lack of quorum makes each node that joins it do so.
  if (!checked && machine.site?.noQuorumPolicy === 'suicide') return true
  // The fencing that it waits for may have to wait for the repair.
  if (!checked && machine.isTurnedAway) return true
  if (units.some(unit => !keptDown(world, machine, unit) && !isRunning(machine, unit))) return false
  if (!checked || !isRunning(machine, 'node')) return true
  if (processes.get('node')?.terminating || world.clock.now() - busyAt < quietTime) return false
  if (world.satellites.includes(machine)) return [...agents].every(one => one.recurring)
  if (!attributesWritten(machine)) return false
  return [...agents].every(one => one.recurring) && isSettled(machine) && !inMaintenance(machine)
}

interface ComparedCount extends ExpectedCount {
  readonly role: Role
  readonly found: number
}

/** What is expected of a ticket once all faults are repaired. */
interface Ownership {
  /** Some site has to own it. */
  readonly mustBeOwned: (ticket: string) => boolean
  /** The members are able to give it to another site. */
  readonly mayElect: boolean
}

/** Compares expected with actual instance counts. */
function expectedCounts(world: World, sites: readonly Site[], { mustBeOwned, mayElect }: Ownership): ComparedCount[] {
  const repaired = world.faults.size === 0
  const manual = world.setup.booth?.manual === true
  function ownerOf(ticket: string): Site | undefined {
    // A manual grant has no lease, so it stays in a cluster whose member is down.
    const actual = sites.find(
      site => ticketAt(site, ticket)?.granted ?? (manual && site.machines.some(one => hasGrant(one))),
    )
    // Only the site's own member restores a manual grant, and the operator may have deleted that member's resource.
    return repaired && mayElect && !(manual && (actual || !sites.every(site => ticketAt(site))))
      ? expectedOwner(sites, ticket, actual, mustBeOwned(ticket))
      : actual
  }
  const owners = new Map(world.setup.booth?.conf.tickets.map(({ name }) => [name, ownerOf(name)]))
  const ticketsOf = (site: Site): string[] => [...owners].flatMap(([name, owner]) => (owner === site ? name : []))
  // A revoke that the member's exit has interrupted leaves a manual ticket on standby until the member is back.
  const awaitsMember = (site: Site): boolean =>
    manual &&
    !repaired &&
    !ticketAt(site) &&
    site.machines.some(one => clusterAt(one)?.cib.tickets.get('shop') === true)
  const decided = sites.filter(site => !awaitsMember(site))
  return decided.flatMap(site =>
    runnableIn(site, world.setup.booth && ticketsOf(site)).flatMap(expected => {
      const { resource, promoted } = expected
      const shared = isShared(world, resource, promoted)
      const owner = owners.get(ticketOf(world.setup, resource))
      // A resource that an unchecked site still holds is subject only to the safety properties.
      if (shared && (owner ? site !== owner : !repaired)) return []
      if (shared && holdersOf(world, resource, promoted).some(one => !sites.includes(one.site as Site))) return []
      const found = holdersOf(shared ? world : site, resource, promoted).length
      return [{ ...expected, found, role: roleOf(world, site, resource, promoted) }]
    }),
  )
}

/** Without faults, a site that bids 0 releases the ticket, a higher bid with fail-back takes it, and a bidder gets a free ticket. */
function expectedOwner(
  sites: readonly Site[],
  ticket: string,
  actual: Site | undefined,
  mustBeOwned: boolean,
): Site | undefined {
  const bidOf = (site: Site): number => ticketAt(site, ticket)?.bid?.value ?? 0
  const eligible = sites.filter(site => ticketAt(site, ticket) && ticketAt(site, ticket)?.bid?.value !== 0)
  if (actual && eligible.includes(actual))
    return eligible.find(site => ticketAt(site, ticket)?.bid?.failback && bidOf(site) > bidOf(actual)) ?? actual
  const wanted = eligible.some(site => bidOf(site) > 0) && !sites.some(site => ticketAt(site, ticket)?.revoked)
  return mustBeOwned || wanted ? eligible[0] : undefined
}

/** Compares the running resources with the acknowledged commands. `ChangesKept` checks only the revisions that nodes report. */
function checkChanges(world: World, operator: Operator, machine: Machine, areOwed: boolean): void {
  const { name, site, resources, definitions } = machine
  const member = site?.remotes.includes(machine) ? site.machines.find(one => isRunning(one, 'node')) : machine
  const cluster = member && isRunning(machine, 'node') ? clusterAt(member) : clusterAt(machine)
  if (!cluster || !site) return
  const serial = serialOf(decrypted(cluster.source))
  if (areOwed && operator.overwrote(site, serial))
    violate(world, 'lostUpdate', `${name} runs change ${serial} of the CIB, although a later one was acknowledged`)
  for (const [resource, definition] of definitions) {
    if (!resources.has(resource)) continue
    // A resource of the text may stay in maintenance, and hold up the stops of others.
    const mayStay = isDrawn(resource) && resourceStatuses(cluster, []).some(one => one.maintenance)
    if (areOwed && operator.inStandby(machine) && !mayStay) violate(world, 'staysInStandby', `${name} runs ${resource}`)
    const primitive = resource.split(':')[0] as string
    const isDeleted = !cluster.cib.resources.items.some(one => one.name === primitive)
    if (isDeleted && isOnlyRemembered(world, machine, primitive)) continue
    if (isDeleted) violate(world, 'noOrphan', `${name} runs ${resource}, which the CIB no longer has`)
    if (definition !== definitionOf(operator.version(site, serial), primitive))
      violate(world, 'changeApplied', `${resource} on ${name} runs as in change ${definition}, not as in ${serial}`)
  }
}

export function supplyLostCib(world: World, operator: Operator): void {
  const wanting = world.machines.find(one => replicatorAt(one)?.wantsCib && isQuorate(one))
  if (wanting && !operator.waiting()) operator.supplyCib(wanting)
}
