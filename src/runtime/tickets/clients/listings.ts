import type { PeerTraffic } from '../network.ts'
import type { TicketStatus } from '../status.ts'

// The text replies to booth's clients. Scripts parse them, so the layout is boothd's.

/** `nameOf` spells an address as the booth.conf does. */
export function ticketList(tickets: readonly TicketStatus[], nameOf: (ip: string) => string): string {
  const lines = tickets.map(({ ticket, leader, revoked, manual, expires, pendingUntil }) => {
    const pending = pendingUntil ? ` (commit pending until ${timeText(pendingUntil)})` : ''
    const nobody = revoked ? 'none' : 'NONE'
    const owner =
      leader === null ? nobody : `${nameOf(leader)}, expires: ${expires ? timeText(expires) : 'INF'}${pending}`
    return `ticket: ${ticket}, leader: ${owner}${manual ? ' [manual mode]' : ''}\n`
  })
  const warnings = tickets.map(({ ticket, leader, otherOwners }) => {
    if (leader === null || otherOwners.length === 0) return ''
    const sites = [leader, ...otherOwners].map(nameOf).sort().join(', ')
    return `\nWARNING: The ticket ${ticket} is granted to multiple sites: ${sites}. Revoke the ticket from the faulty sites.\n`
  })
  return [...lines, ...warnings].join('')
}

/** Send errors and resends are not counted for each member, so they are printed as 0. */
export function peerLines(role: string, address: string, traffic: PeerTraffic): string {
  const { sent, received, malformed, unauthenticated, invalid, lastReceived } = traffic
  return [
    `${role.padEnd(12)} ${address}, last recv: ${timeText(lastReceived)}\n`,
    `\tSent pkts:${sent} error:0 resends:0\n`,
    `\tRecv pkts:${received} error:${malformed} authfail:${unauthenticated} invalid:${invalid}\n\n`,
  ].join('')
}

/** `at` is known for an attribute that a client of this process has set. */
export function attributeLine(name: string, value: string, at: number | undefined): string {
  return `${name} ${value} ${at === undefined ? '' : timeText(at)}\n`
}

/** Formats in the member's time zone. */
function timeText(ms: number): string {
  const local = new Date(ms - new Date(ms).getTimezoneOffset() * 60_000)
  return local.toISOString().slice(0, 19).replace('T', ' ')
}
