// Written by `npm run gen` from spec/ticket/scenarios/election-rules.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { List, maker } from '../../../src/core/value.ts'
import type { Ack, Heartbeat, Request, VoteFor, WriteTicket } from '../../ticket/messages.ts'

/** The rules of elections and leases, for one member at a time. The scenarios play the other two. */

const Heartbeat$ = maker<Heartbeat>('kind', 'term', 'validFor', 'round')
const Ack$ = maker<Ack>('kind', 'request', 'leader', 'term', 'round', 'blank', 'offer')
const VoteFor$ = maker<VoteFor>('kind', 'leader', 'term', 'offer')

/** spec/ticket/scenarios/election-rules.mu:7 */
export function beat(term: number, round2: number): Heartbeat {
  return Heartbeat$({ kind: 'Heartbeat', term, validFor: 100000, round: round2 })
}

/** spec/ticket/scenarios/election-rules.mu:8 */
export function ack(request: Request, term: number, round2: number): Ack {
  return Ack$({ kind: 'Ack', request, leader: 1, term, round: round2, blank: false, offer: null })
}

/** spec/ticket/scenarios/election-rules.mu:9 */
export function vote(site: NodeId, term: number): VoteFor {
  return VoteFor$({ kind: 'VoteFor', leader: site, term, offer: null })
}

/** spec/ticket/scenarios/election-rules.mu:10 */
export function grants(writes: List<WriteTicket>): List<boolean> {
  return new List<boolean>(writes.items.map(w => w.granted))
}
