// Written by `npm run gen` from spec/totem/scenarios/membership-rules.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { alter, emptySet, take } from '../../../src/core/ops.ts'
import { List, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { CommitToken, Entry, Join, Mcast, Token } from '../../totem/evs/messages.ts'
import { formed, idle, note } from '../../totem/scenarios/token-rules.ts'
import type { Body, Ring } from '../../totem/types.ts'

/** The rules of Gather, Commit and Recovery, one node at a time. The scenarios play the other nodes. */

const Join$ = maker<Join>('kind', 'proc', 'failed', 'ringSeq', 'leaving')
const Ring$ = maker<Ring>('rep', 'seq')
const Entry$ = maker<Entry>('oldRing', 'aru', 'delivered', 'received')
const CommitToken$ = maker<CommitToken>('kind', 'ring', 'hop', 'moreOld', 'members', 'entries', 'index')
const Old$ = maker<Body>('kind', 'of')
const Mcast$ = maker<Mcast>('kind', 'of')

export const all: SortedSet<NodeId> = setOf<NodeId>([1, 2, 3])

export const proposal: Join = Join$({ kind: 'Join', proc: all, failed: emptySet<NodeId>(), ringSeq: 1, leaving: false })

export const next: Ring = Ring$({ rep: 1, seq: 13 })

export const withoutThree: Join = alter(proposal, { failed: setOf<NodeId>([3]), ringSeq: 9 })

/** Both members have delivered message 1, and lack a later one. */
export const lacking: Entry = Entry$({ oldRing: Ring$({ rep: 1, seq: 9 }), aru: 1, delivered: 1, received: false })

export const regrouped: CommitToken = CommitToken$({
  kind: 'CommitToken',
  ring: next,
  hop: 1,
  moreOld: false,
  members: List.of<NodeId>(1, 2),
  entries: List.of<Entry>(lacking),
  index: 1,
})

/** spec/totem/scenarios/membership-rules.mu:11 */
export function booted(n: NodeId): Entry {
  return Entry$({ oldRing: Ring$({ rep: n, seq: 1 }), aru: 0, delivered: 0, received: true })
}

/** The first commit token after this many hops. (spec/totem/scenarios/membership-rules.mu:14) */
export function commitAt(hop: number): CommitToken {
  return CommitToken$({
    kind: 'CommitToken',
    ring: formed,
    hop,
    moreOld: false,
    members: List.of<NodeId>(1, 2, 3),
    entries: take(new List<Entry>(all.items.map(n => booted(n))), hop),
    index: Math.min(hop, 3),
  })
}

/** spec/totem/scenarios/membership-rules.mu:168 */
export function recovering(): Token {
  return alter(idle, { ring: next })
}

/** spec/totem/scenarios/membership-rules.mu:174 */
export function resent(seq: number, old: number, from2: NodeId): Mcast {
  return Mcast$({
    kind: 'Mcast',
    of: alter(note(seq, 1), { ring: next, body: Old$({ kind: 'Old', of: note(old, from2) }) }),
  })
}
