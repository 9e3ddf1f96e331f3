import type { PeerTraffic } from '../network.ts'

// What boothd sends to its clients as text. Scripts parse it, so the layout is boothd's.

export interface Listed {
  readonly ticket: string
  readonly leader: string | null
  readonly manual?: boolean
  /** Milliseconds since 1970. */
  readonly expires?: number | null
  readonly pendingUntil?: number | null
}

export function ticketLine({ ticket, leader, manual, expires, pendingUntil }: Listed): string {
  const pending = pendingUntil ? ` (commit pending until ${timeText(pendingUntil)})` : ''
  const lease = leader === null ? '' : `, expires: ${manual || !expires ? 'INF' : timeText(expires)}${pending}`
  return `ticket: ${ticket}, leader: ${leader ?? 'NONE'}${lease}${manual ? ' [manual mode]' : ''}\n`
}

/** Errors in sending and repeated messages are not counted by member. */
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

/** In the member's time zone. */
function timeText(ms: number): string {
  const local = new Date(ms - new Date(ms).getTimezoneOffset() * 60_000)
  return local.toISOString().slice(0, 19).replace('T', ' ')
}
