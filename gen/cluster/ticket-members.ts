// Written by `npm run gen` from spec/cluster/ticket-members.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import type { Rec, SortedSet } from '../../src/core/value.ts'

/**
 * The part of `Leases` that knows the ticket members (booth daemons) of a site. A ticket that a member *manages* must not be granted by
 * hand, even while that member is down, because the other sites would not know of the grant. So every node stores that fact.
 *
 * A member introduces itself to the node on its machine every few seconds. That node, its *host*, multicasts `TicketMembers`, and passes
 * operators' requests from the other nodes to the member. `TicketMemberKnown` (cluster/models/ticket-members) checks `knownToAll`.
 */

/** From the runtime: a member on this machine manages these tickets. */
export type MemberIntroduced = Rec & { readonly kind: 'MemberIntroduced'; readonly tickets: SortedSet<string> }

/** From an operator: the ticket no longer has a member. It has no effect while one is present. */
export type UnmanageTicket = Rec & { readonly kind: 'UnmanageTicket'; readonly ticket: string }

/**
 * `CallMember` sends an operator's request to a host, and `MemberAnswered` is the result. A new ring loses both.
 */
export type CallMember = Rec & {
  readonly kind: 'CallMember'
  readonly id: number
  readonly host: NodeId
  readonly request: string
}

export type MemberAnswered = Rec & { readonly kind: 'MemberAnswered'; readonly id: number; readonly answer: string }

/** On the host, `MemberCalled` passes the request to the runtime, which answers with `AnswerCall`. */
export type MemberCalled = Rec & {
  readonly kind: 'MemberCalled'
  readonly id: number
  readonly caller: NodeId
  readonly request: string
}

export type AnswerCall = Rec & {
  readonly kind: 'AnswerCall'
  readonly id: number
  readonly caller: NodeId
  readonly answer: string
}

export const MemberIntroducedShape: RecordShape = {
  kind: 'record',
  name: 'MemberIntroduced',
  tag: true,
  fields: [{ name: 'tickets', shape: { kind: 'set', of: { kind: 'text' } } }],
}

export const UnmanageTicketShape: RecordShape = {
  kind: 'record',
  name: 'UnmanageTicket',
  tag: true,
  fields: [{ name: 'ticket', shape: { kind: 'text' } }],
}

export const CallMemberShape: RecordShape = {
  kind: 'record',
  name: 'CallMember',
  tag: true,
  fields: [
    { name: 'id', shape: { kind: 'int' } },
    { name: 'host', shape: { kind: 'node' } },
    { name: 'request', shape: { kind: 'text' } },
  ],
}

export const MemberAnsweredShape: RecordShape = {
  kind: 'record',
  name: 'MemberAnswered',
  tag: true,
  fields: [{ name: 'id', shape: { kind: 'int' } }, { name: 'answer', shape: { kind: 'text' } }],
}

export const MemberCalledShape: RecordShape = {
  kind: 'record',
  name: 'MemberCalled',
  tag: true,
  fields: [
    { name: 'id', shape: { kind: 'int' } },
    { name: 'caller', shape: { kind: 'node' } },
    { name: 'request', shape: { kind: 'text' } },
  ],
}

export const AnswerCallShape: RecordShape = {
  kind: 'record',
  name: 'AnswerCall',
  tag: true,
  fields: [
    { name: 'id', shape: { kind: 'int' } },
    { name: 'caller', shape: { kind: 'node' } },
    { name: 'answer', shape: { kind: 'text' } },
  ],
}
