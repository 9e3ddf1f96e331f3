import { flag, optional, text, type Verbs } from './fields.ts'

const ticket = text('a ticket name')

/** What an operator asks of a site or an arbitrator. */
export const ticketVerbs = {
  'ticket-list': {},
  'ticket-grant': { ticket, immediate: optional(flag) },
  'ticket-revoke': { ticket },
} satisfies Verbs
