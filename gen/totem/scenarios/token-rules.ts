// Written by `npm run gen` from spec/totem/scenarios/token-rules.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { List, maker } from '../../../src/core/value.ts'
import type { Missing, Token } from '../../totem/evs/messages.ts'
import type { Body, Mcasted, Payload, Ring } from '../../totem/types.ts'

/** What one member of an installed ring does with a token. The scenarios play the other members. */

const Ring$ = maker<Ring>('rep', 'seq')
const Token$ = maker<Token>('kind', 'ring', 'seq', 'hop', 'aru', 'aruBy', 'missing', 'fcc', 'backlog', 'moreOld')
const Note$ = maker<Payload>('kind', 'id')
const Plain$ = maker<Body>('kind', 'payload')
const Mcasted$ = maker<Mcasted>('ring', 'seq', 'ordinal', 'from', 'safe', 'body')
const Missing$ = maker<Missing>('ring', 'seq')

/** The three nodes of `ScriptedRing` form this ring. */
export const formed: Ring = Ring$({ rep: 1, seq: 9 })

export const foreign: Ring = Ring$({ rep: 1, seq: 77 })

export const idle: Token = Token$({
  kind: 'Token',
  ring: formed,
  seq: 0,
  hop: 100,
  aru: 0,
  aruBy: null,
  missing: List.of<Missing>(),
  fcc: 0,
  backlog: 0,
  moreOld: false,
})

/** spec/totem/scenarios/token-rules.mu:22 */
export function plain(id: number): Body {
  return Plain$({ kind: 'Plain', payload: Note$({ kind: 'Note', id }) })
}

/** spec/totem/scenarios/token-rules.mu:23 */
export function note(seq: number, from2: NodeId): Mcasted {
  return Mcasted$({ ring: formed, seq, ordinal: 0, from: from2, safe: false, body: plain(seq) })
}

/** spec/totem/scenarios/token-rules.mu:25 */
export function requests(seqs: List<number>): List<Missing> {
  return new List<Missing>(seqs.items.map(seq => Missing$({ ring: formed, seq })))
}
