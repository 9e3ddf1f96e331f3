/* Reads what a site's cluster is told about a ticket from what it is really given. */
import { witnessTicket } from '../host/witness.ts'

interface TicketRequest {
  readonly ticket: string
  readonly granted: boolean
  readonly standby?: boolean
  readonly until?: number
}

/** The arguments of `crm_ticket`. Those of a query or of another tool are ignored. */
export function witnessCommand([option, ticket = '', ...rest]: readonly string[]): void {
  if (option !== '-t' || rest.includes('-q')) return
  const states = { '-r': 'revoked', '--standby': 'standby', '-g': 'granted' } as const
  const [, state = 'unchanged'] = Object.entries(states).find(([flag]) => rest.includes(flag)) ?? []
  witnessTicket({ ticket, state })
}

export function witnessRequest({ ticket, granted, standby, until }: TicketRequest): void {
  if (granted) witnessTicket({ ticket, state: standby ? 'standby' : 'granted', until: until ?? null })
  else witnessTicket({ ticket, state: 'revoked' })
}
