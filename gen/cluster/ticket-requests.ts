// Written by `npm run gen` from spec/cluster/ticket-requests.mu. Do not edit.

import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { type Rec, maker, same } from '../../src/core/value.ts'
import { type ClusterRequest, ClusterRequestShape, type Grant } from '../cluster/messages.ts'

/** Converts the requests of the ticket member on the same machine, and those of operators, to cluster requests. */

const file = 'spec/cluster/ticket-requests.mu'
const { unmatched } = partialOps(file)

/**
 * The facts on which an answer depends. `until` identifies the lease, `ring` is a sequence number, and `entry` is in `Cib.tickets`.
 */
export type TicketSituation = Rec & {
  readonly wanted: boolean | null
  readonly until: number | null
  readonly ring: number
  readonly acting: boolean
  readonly quorate: boolean
  readonly entry: boolean | null
}

/**
 * What an operator can do to a ticket without a member. A clean revocation is `PrepareRevocation`, and `RevokeByHand`
 * once the resources have stopped. `GrantOnStandby` is the grant of a ticket that was put on standby beforehand.
 */
export type HandAction =
  | 'GrantByHand'
  | 'RevokeByHand'
  | 'StandbyByHand'
  | 'ActivateByHand'
  | 'PrepareRevocation'
  | 'GrantOnStandby'

export type HandDecision =
  | Rec & { readonly kind: 'OrderByHand'; readonly order: ClusterRequest }
  | Rec & { readonly kind: 'ManagedByMember' }
  | Rec & { readonly kind: 'NotGrantedHere' }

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

export const HandActionShape: EnumShape = {
  kind: 'enum',
  name: 'HandAction',
  cases: [
    { name: 'GrantByHand', fields: [] },
    { name: 'RevokeByHand', fields: [] },
    { name: 'StandbyByHand', fields: [] },
    { name: 'ActivateByHand', fields: [] },
    { name: 'PrepareRevocation', fields: [] },
    { name: 'GrantOnStandby', fields: [] },
  ],
}

export const HandDecisionShape: EnumShape = {
  kind: 'enum',
  name: 'HandDecision',
  cases: [
    { name: 'OrderByHand', fields: [{ name: 'order', shape: ClusterRequestShape }] },
    { name: 'ManagedByMember', fields: [] },
    { name: 'NotGrantedHere', fields: [] },
  ],
}

const LeaseTicket$ = maker<ClusterRequest>('kind', 'ticket', 'validFor', 'standby')
const SetTicket$ = maker<ClusterRequest>('kind', 'ticket', 'granted', 'standby')
const ManagedByMember$ = maker<HandDecision>('kind')
const OrderByHand$ = maker<HandDecision>('kind', 'order')
const SetTicketStandby$ = maker<ClusterRequest>('kind', 'ticket', 'on')
const NotGrantedHere$ = maker<HandDecision>('kind')
const Barrier$ = maker<ClusterRequest>('kind')

/**
 * `validFor` is the remainder of the lease when the request arrives. A grant without a lease lasts while the cluster runs.
 */
export function ticketOrder(
  ticket: string,
  granted: boolean,
  standby: boolean,
  validFor: number | null,
): ClusterRequest {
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

/** The ticket's entry in `Cib.tickets` after this request: whether it is on standby, or `None` if it is revoked. */
export function entryAfter(order: ClusterRequest): boolean | null {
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
 * A member repeats its request every second. The ring need not order it again while nothing has changed since it took effect, unless
 * the lease is `doubted`.
 */
export function isInEffect(now: TicketSituation, done2: TicketSituation | null, doubted: boolean = false): boolean {
  return same(done2, now) && now.entry === now.wanted && !doubted
}

/**
 * Whether the answer reports that the resources have stopped. `vacant` is the controller's entry for the ticket.
 */
export function answersStopped(order: ClusterRequest, vacant: boolean | null): boolean | null {
  return entryAfter(order) === false ? null : vacant ?? false
}

/** `isManaged` is from `cluster/ticket-members`. A lease proves a member too. */
export function decideByHand(
  ticket: string,
  action: HandAction,
  grant: Grant | null,
  isManaged: boolean,
): HandDecision {
  if (isManaged) {
    return ManagedByMember$({ kind: 'ManagedByMember' })
  }
  matched: {
    if (grant !== null) {
      if (grant.leased) {
        return ManagedByMember$({ kind: 'ManagedByMember' })
        break matched
      }
    }
    {
      break matched
    }
  }
  if (action === 'RevokeByHand') {
    return OrderByHand$({
      kind: 'OrderByHand',
      order: SetTicket$({ kind: 'SetTicket', ticket, granted: false, standby: false }),
    })
  }
  if (action === 'PrepareRevocation') {
    return OrderByHand$({
      kind: 'OrderByHand',
      order: SetTicketStandby$({ kind: 'SetTicketStandby', ticket, on: true }),
    })
  }
  if (grant === null) {
    if (action === 'GrantByHand') {
      return OrderByHand$({
        kind: 'OrderByHand',
        order: SetTicket$({ kind: 'SetTicket', ticket, granted: true, standby: false }),
      })
    }
  }
  if (grant === null) {
    if (action === 'GrantOnStandby') {
      return OrderByHand$({
        kind: 'OrderByHand',
        order: SetTicket$({ kind: 'SetTicket', ticket, granted: true, standby: true }),
      })
    }
  }
  if (grant === null) {
    if (action === 'StandbyByHand') {
      return NotGrantedHere$({ kind: 'NotGrantedHere' })
    }
  }
  if (grant !== null) {
    if (action === 'GrantByHand' || action === 'GrantOnStandby') {
      return OrderByHand$({ kind: 'OrderByHand', order: Barrier$({ kind: 'Barrier' }) })
    }
  }
  {
    return OrderByHand$({
      kind: 'OrderByHand',
      order: SetTicketStandby$({ kind: 'SetTicketStandby', ticket, on: action === 'StandbyByHand' }),
    })
  }
}

/**
 * Whether a change that makes the site slower to stop must have the consent of the ticket's member (`ticket/stop-time`). A member that
 * is down reads the CIB before it asks for a lease, so it is missed only while the resources may be active.
 */
export function needsConsent(
  isHosted: boolean,
  isManaged: boolean,
  grant: Grant | null,
  vacant: boolean | null,
): boolean {
  return isHosted || (grant !== null ? grant.leased : isManaged && vacant !== true)
}
