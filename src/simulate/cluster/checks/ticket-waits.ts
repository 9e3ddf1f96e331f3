/* Decides from the true history whether a site should have a ticket whose service runs nowhere. */

import { isQuorate, ticketAt } from '../daemon-state.ts'
import type { Operator } from '../operator.ts'
import { votersAt } from '../registry-files.ts'
import { diskKinds, type Kind } from '../schedule.ts'
import { ticketOf } from '../setup.ts'
import { connected, hadFault, isRunning, type Machine, memberOf, type Site, type World } from '../world.ts'
import { diskAftermath, isResponsive, membersOf, unsettling } from './availability.ts'
import type { Standing } from './last-actors.ts'
import { holdersFor } from './needless-stops.ts'
import type { Oracle } from './oracle.ts'

export interface TicketWaits {
  /** Whether the operator wants the ticket in use, and this site is willing to have it and reaches a majority of healthy members. */
  readonly mayTake: (site: Site, ticket: string) => boolean
  readonly standingOf: (site: Site, ticket: string) => Standing
}

const hindering: readonly Kind[] = [...unsettling, 'handler-fails', 'handler-hangs']

export function watchTicketWaits(world: World, oracle: Oracle, operator: Operator): TicketWaits {
  const { booth } = world.setup
  /** The site that has last run a resource of each ticket, or that an operator has chosen since. */
  const lastSites = new Map<string, Site | undefined>()
  const memberAt = ({ machines }: Site): Machine => memberOf(machines[0] as Machine)
  const votersOf = ({ machines }: Site): Machine[] => votersAt(world, machines[0] as Machine).map(memberOf)
  const reaches = (a: Machine, b: Machine): boolean =>
    isRunning(a, 'booth') && isRunning(b, 'booth') && (a === b || connected(world, a, b))

  function mayTake(site: Site, ticket: string): boolean {
    if (booth?.manual || !operator.granted(ticket) || world.wantedBoothFile !== undefined) return false
    const voters = votersOf(site)
    if (voters.some(one => hadFault(world, one, hindering, 0) || hadFault(world, one, diskKinds, diskAftermath)))
      return false
    const status = ticketAt(site, ticket)
    const reached = voters.filter(one => reaches(memberAt(site), one))
    return status !== undefined && status.bid?.value !== 0 && 2 * reached.length > voters.length
  }

  function standingOf(site: Site, ticket: string): Standing {
    const other = world.sites.find(one => one !== site) as Site
    const haveOthersActed = lastSites.get(ticket) !== site
    // A member without state cannot tell what it has promised.
    if (oracle.stateLost('booth')) return { haveOthersActed }
    const isAway = votersOf(site).every(one => one.site === other || !reaches(memberAt(other), one))
    if (isAway && holdersFor(world, other, ticket).length === 0) return { reason: 'lease has ended' }
    const isWhole = other.machines.every(
      one => isResponsive(one) && isQuorate(one) && membersOf(one).length === other.machines.length,
    )
    const canAnswer = isWhole && reaches(memberAt(site), memberAt(other))
    return canAnswer && !haveOthersActed ? { reason: 'ticket at an idle site' } : { haveOthersActed }
  }

  world.observers.push({
    role: ({ site }, resource, promoted, active) => {
      if (active && booth?.dependents.get(resource) === (promoted ? 'Promoted' : 'Started'))
        lastSites.set(ticketOf(world.setup, resource), site)
    },
    requested: ({ site }, _, body, answer) => {
      if (body.do !== 'ticket-grant') return
      answer.then(
        json => (json as { readonly result?: string } | null)?.result === 'Success' && lastSites.set(body.ticket, site),
        () => undefined,
      )
    },
  })
  return { mayTake, standingOf }
}
