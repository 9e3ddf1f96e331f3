/*
 * Checks that Muster's own caution stops no healthy instance. The monitor of `spec/cluster/disruptions.mu` asserts `noNeedlessStop` too,
 * but takes quorum and tickets as the cluster knows them. This covers a quorum and a ticket that the cluster only does not use.
 */

import { disruptionBy, disruptionsIn } from '../../../../gen/cluster/disruptions.ts'
import type { Execute } from '../../../../gen/cluster/messages.ts'
import { instanceOf } from '../../../runtime/resources/operations.ts'
import { isDoubted } from '../conditions.ts'
import { clusterAt, ticketOn, waitsForCib } from '../daemon-state.ts'
import { registryHosts, votersAt } from '../registry-files.ts'
import { ticketOf } from '../setup.ts'
import { isRunning, type Machine, memberOf, noteLapse, type Process, type Site, type World } from '../world.ts'
import { membersOf } from './availability.ts'
import { trueTransition } from './runnable.ts'

/** These commands end or move a grant, or a hold. */
const releasing = ['ticket-revoke', 'ticket-release', 'ticket-bid', 'ticket-confirm']

export function watchNeedlessStops(world: World): void {
  /** The daemons that made their last plan while they waited for a newer CIB. */
  const waiting = new WeakSet<Process>()
  /** The sites whose grant has ended for a reason other than the network: a command, or the end of a daemon. */
  const released = new Set<Site | undefined>()

  function check(process: Process, { job }: Execute): void {
    const { machine } = process
    const { site, nodeid } = machine
    const [disruption, instance] = [disruptionBy(nodeid, job), instanceOf(job)]
    const isHealthy = machine.resources.get(instance)?.failed === false && !isDoubted(machine, instance)
    const cluster = disruption && isHealthy && !process.terminating ? clusterAt(machine) : undefined
    if (!cluster || !site || !disruption) return
    const ticket = ticketOf(world.setup, job.name)
    const isHeld =
      world.setup.booth?.dependents.has(job.name) === true &&
      !cluster.cib.tickets.has(ticket) &&
      !released.has(site) &&
      isHeldFor(world, site, ticket)
    if (!isHeld && !waiting.has(process)) return
    const members = [...membersOf(machine), ...site.remotes.filter(one => isRunning(one, 'node'))]
    // The true states replace the histories, in which the failure of another resource would justify this stop.
    if (members.some(one => one.health.keys().some(name => isDoubted(one, name))) || (isHeld && !cluster.cib.quorate))
      return
    const tickets = isHeld ? [ticket, ...cluster.cib.tickets.keys] : undefined
    const primitives = new Set(
      cluster.cib.resources.items.flatMap(one => (one.sort === 'Primitive' && one.class !== 'stonith' ? one.name : [])),
    )
    if (disruptionsIn(trueTransition(members, cluster, primitives, tickets), cluster).has(disruption)) return
    const [cause, why] = isHeld
      ? ['held ticket', `although the other members hold ${ticket} for its site`]
      : ['waits for a CIB', 'only because its partition waits for a newer CIB']
    noteLapse(world, 'noNeedlessStop', cause, `${machine.name} begins to ${job.task} ${job.name}, ${why}`)
  }

  world.observers.push({
    requested: (_, __, body) => {
      if (releasing.includes(body.do)) for (const site of world.sites) released.add(site)
    },
    exited: ({ machine, unit }) => void (unit === 'booth' && released.add(machine.site)),
    role: ({ site }, resource, _, active) =>
      void (active && world.setup.booth?.dependents.has(resource) && released.delete(site)),
    handlerFor: (process, kind) => {
      if (!world.machines.includes(process.machine)) return undefined
      if (kind === 'Planned')
        return () => void (waitsForCib(process.machine) ? waiting.add(process) : waiting.delete(process))
      return kind === 'Execute' ? signal => check(process, signal as Execute) : undefined
    },
  })
}

/** The other members that hold the ticket for this site. */
export function holdersFor(world: World, { machines }: Site, ticket: string): Machine[] {
  const host = machines[0] as Machine
  const address = registryHosts(world).get(host)?.ip
  return votersAt(world, host).filter(one => one !== host && ticketOn(memberOf(one), ticket)?.heldBy === address)
}

/** Whether no majority can know that the site's hold has ended. */
function isHeldFor(world: World, site: Site, ticket: string): boolean {
  return 2 * holdersFor(world, site, ticket).length >= votersAt(world, site.machines[0] as Machine).length
}
