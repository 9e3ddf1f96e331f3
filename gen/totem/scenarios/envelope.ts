// Written by `npm run gen` from spec/totem/scenarios/envelope.mu. Do not edit.

import { alter } from '../../../src/core/ops.ts'
import { maker } from '../../../src/core/value.ts'
import type { Content, Sealed } from '../../totem/envelope.ts'

/** The handshake and the replay window. The scenarios play the host and the peer. */

const Sealed$ = maker<Sealed>('key', 'sender', 'receiver', 'sending', 'receiving', 'counter')
const Hello$ = maker<Content>('kind', 'receiver', 'session', 'challenge', 'answer')
const Data$ = maker<Content>('kind', 'of')

export const incoming: Sealed = Sealed$({
  key: 8,
  sender: 2,
  receiver: 1,
  sending: 'theirs',
  receiving: 'ours',
  counter: 1,
})

export const answer: Content = Hello$({
  kind: 'Hello',
  receiver: 1,
  session: 'theirs',
  challenge: null,
  answer: 'question',
})

/** spec/totem/scenarios/envelope.mu:9 */
export function numbered(counter: number): Content {
  return Data$({ kind: 'Data', of: alter(incoming, { counter }) })
}
