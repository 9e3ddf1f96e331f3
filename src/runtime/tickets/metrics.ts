import { gauge, printMetrics, type Sample } from '../control/metrics.ts'
import type { TicketStatus } from './status.ts'

/** A member's lines for Prometheus. */
export function ticketMetrics(tickets: readonly TicketStatus[]): string {
  const each = (holds: (one: TicketStatus) => boolean): Sample[] =>
    tickets.map(one => [{ ticket: one.ticket }, Number(holds(one))])
  const silence = tickets.flatMap(({ ticket, members }) =>
    [...(members?.sites ?? []), ...(members?.arbitrators ?? [])].map(
      (member): Sample => [{ ticket, member }, Number(members?.silent.includes(member))],
    ),
  )
  return printMetrics([
    gauge(
      'muster_ticket_granted',
      'Whether this site has the ticket.',
      each(one => one.granted),
    ),
    gauge(
      'muster_ticket_held',
      'Whether a site holds the ticket, as in maintenance mode. It does not fail over meanwhile.',
      each(one => one.heldBy !== null),
    ),
    gauge(
      'muster_ticket_acquire_after_short',
      "Whether this site's CIB needs more than acquire-after, which booth's protocol cannot cover.",
      each(one => one.isUncovered),
    ),
    gauge(
      'muster_ticket_member_silent',
      'Whether a member does not answer. Start it, repair the network, or replace it in booth.conf.',
      silence,
    ),
    gauge(
      'muster_ticket_majority',
      'Whether a majority of the members answers. If it is lost for good, see muster ticket force-members.',
      each(one => one.members?.majority ?? true),
    ),
  ])
}
