import type { NodeId } from '../../core/machine.ts'
import { absenceTexts } from './cib-calls.ts'
import type { MembersStatus } from './members/status.ts'
import type { TicketView } from './view.ts'

export type Bid = { readonly value: number; readonly failback: boolean }

export type TicketStatus = {
  readonly ticket: string
  readonly leader: string | null
  readonly term: number
  readonly granted: boolean
  readonly state: string
  /** A revoke, a release or a shutdown waits for the resources to stop. */
  readonly releasing: boolean
  readonly manual: boolean
  readonly revoked: boolean
  /** The end of the owner's lease as this member knows it, in milliseconds since 1970. */
  readonly expires: number | null
  /** Until when a grant waits for a site that does not answer, in milliseconds since 1970. */
  readonly pendingUntil: number | null
  /** The ticket is granted here, and the grant is in the CIB or there is no CIB. */
  readonly committed: boolean
  /** Further sites that have a manual ticket. */
  readonly otherOwners: readonly string[]
  readonly bid: Bid | null
  /** Why this site would not take the ticket in an election. */
  readonly obstacle: string | null
  /** The sites that have not answered, and that a grant here waits for. */
  readonly awaitedSites: readonly string[]
  /** At the owner: why its cluster node cannot be reached, if that has no control socket. */
  readonly nodeDown: string | null
  /** The site that holds the ticket, as far as this member knows. It does not fail over meanwhile. */
  readonly heldBy: string | null
  /** This site owns the ticket and needs a hold, which no majority has stored. */
  readonly lacksHold: boolean
  /** How many milliseconds this site needs to stop the resources, once its cluster has answered. */
  readonly stopTime: number | null
  /** In booth's protocol: that is more than `acquire-after`, or the site would need a hold. */
  readonly isUncovered: boolean
  readonly members: MembersStatus | null
}

interface StatusContext extends Pick<TicketStatus, 'ticket' | 'obstacle' | 'members'> {
  readonly self: NodeId
  readonly hasCib: boolean
  readonly nameOf: (id: NodeId) => string
  /** The end of a timer of `Ticket`, in milliseconds since 1970. */
  readonly deadlineOf: (timer: string) => number | null
}

export function ticketStatus(view: TicketView, context: StatusContext): TicketStatus {
  const { ticket, self, hasCib, nameOf, deadlineOf, obstacle, members } = context
  const { owners, term, granted, phase, revoking, leaving, releasing } = view
  const { manual, revoked, candidacy, writer, unanswered, held, isHeld } = view
  const [leader = null, ...otherOwners] = owners.map(nameOf)
  const { bid } = candidacy
  return {
    ticket,
    leader,
    term,
    granted,
    state: phase,
    releasing: revoking || leaving || releasing,
    manual,
    revoked,
    expires: deadlineOf('expires'),
    pendingUntil: phase === 'Leader' && !granted ? deadlineOf('commit') : null,
    committed: granted && (!hasCib || writer.committed),
    otherOwners,
    obstacle,
    bid: bid && { value: bid.value, failback: bid.failback },
    awaitedSites: unanswered.map(nameOf),
    nodeDown: phase === 'Leader' && writer.absence ? absenceTexts[writer.absence] : null,
    heldBy: held ? nameOf(held.site) : isHeld ? nameOf(self) : null,
    lacksHold: isHeld === false,
    stopTime: view.measured?.time ?? null,
    isUncovered: candidacy.exposure?.kind === 'StopsTooSlowly',
    members,
  }
}
