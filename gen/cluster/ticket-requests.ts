// Written by `npm run gen` from spec/cluster/ticket-requests.mu. Do not edit.

import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { type Rec, maker, same } from '../../src/core/value.ts'
import type { Order } from '../cluster/messages.ts'

/**
 * Converts the `resources-ticket` requests of the ticket member on the same machine to cluster requests, and computes their answers.
 */

const file = 'spec/cluster/ticket-requests.mu'
const { unmatched } = partialOps(file)

/**
 * The facts on which an answer depends. `until` identifies the lease, `ring` is a sequence number, and `entry` is in `Cib.tickets`.
 * (spec/cluster/ticket-requests.mu:20)
 */
export type TicketSituation = Rec & {
  readonly wanted: boolean | null
  readonly until: number | null
  readonly ring: number
  readonly acting: boolean
  readonly quorate: boolean
  readonly entry: boolean | null
}

export const TicketSituationShape: RecordShape = {
  kind: 'record',
  name: 'TicketSituation',
  tag: false,
  fields: [
    { name: 'wanted', shape: { kind: 'option', of: { kind: 'bool' } } },
    { name: 'until', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'ring', shape: { kind: 'int' } },
    { name: 'acting', shape: { kind: 'bool' } },
    { name: 'quorate', shape: { kind: 'bool' } },
    { name: 'entry', shape: { kind: 'option', of: { kind: 'bool' } } },
  ],
}

const LeaseTicket$ = maker<Order>('kind', 'ticket', 'validFor', 'standby')
const SetTicket$ = maker<Order>('kind', 'ticket', 'granted', 'standby')

/**
 * `validFor` is the remainder of the lease when the request arrives. A grant without a lease lasts while the cluster runs.
 * (spec/cluster/ticket-requests.mu:6)
 */
export function ticketOrder(ticket: string, granted: boolean, standby: boolean, validFor: number | null): Order {
  if (validFor !== null) {
    if (granted && validFor > 0) {
      return LeaseTicket$({ kind: 'LeaseTicket', ticket, validFor, standby })
    }
  }
  if (validFor !== null) {
    return SetTicket$({ kind: 'SetTicket', ticket, granted: false, standby })
  }
  if (validFor === null) {
    return SetTicket$({ kind: 'SetTicket', ticket, granted, standby })
  }
  return unmatched('6:99')
}

/**
 * The ticket's entry in `Cib.tickets` after this request: whether it is on standby, or `None` if it is revoked.
 * (spec/cluster/ticket-requests.mu:13)
 */
export function entryAfter(order: Order): boolean | null {
  if (order.kind === 'LeaseTicket') {
    const { standby } = order
    return standby
  }
  if (order.kind === 'SetTicket') {
    const { granted, standby: standby2 } = order
    if (granted) {
      return standby2
    }
  }
  {
    return null
  }
}

/**
 * A member repeats its request every second. The ring need not order it again while nothing has changed since it took effect.
 * (spec/cluster/ticket-requests.mu:23)
 */
export function isInEffect(now: TicketSituation, done2: TicketSituation | null): boolean {
  return same(done2, now) && now.entry === now.wanted
}

/**
 * Whether the answer reports that the resources have stopped. `vacant` is the controller's entry for the ticket.
 * (spec/cluster/ticket-requests.mu:26)
 */
export function answersStopped(order: Order, vacant: boolean | null): boolean | null {
  return entryAfter(order) === false ? null : vacant ?? false
}
