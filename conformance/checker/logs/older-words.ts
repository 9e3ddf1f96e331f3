import type { Named } from '../../../src/core/machine.ts'
import { rec, setOf } from '../../../src/core/value.ts'
import { nodeOf } from '../../../src/logs/who.ts'
import { named, nodesOf, type Word, word } from './vocabulary.ts'

/** corosync 3.0 names a ring by the id of its representative. Earlier versions use its address instead. */
function formed(rep: string | undefined, seq: string | undefined, fields: object): Named | undefined {
  const sequence = Number(seq)
  if (rep === undefined || !Number.isSafeInteger(sequence)) return undefined
  const id = /^\d+$/.test(rep) ? nodeOf(rep) : undefined
  const ring = rec({ rep: id ?? numberFor(rep), seq: sequence })
  return named(id === undefined ? 'LogFormedByAddress' : 'LogFormed', { ring, ...fields })
}

function numberFor(address: string): number {
  return [...address].reduce((sum, one) => (sum * 31 + one.charCodeAt(0)) % 2 ** 32, 1)
}

const unknown = { joined: null, left: null }

/** The messages that have a different format in corosync up to 3.0.2. */
export const olderWords: readonly Word[] = [
  word('MAIN', 'Corosync Cluster Engine (…): started and ready to provide service.', () => named('LogStart')),
  word('TOTEM', 'A new membership (<older>) was formed. Members<changes>', ([rep, seq, joined, left], short) => {
    const [came, went] = [nodesOf(joined), nodesOf(left)]
    if (short) return formed(rep, seq, unknown)
    return came && went && formed(rep, seq, { joined: setOf(came), left: setOf(went) })
  }),
  word('TOTEM', 'A processor joined or left the membership and a new membership (<older>) was formed.', ([rep, seq]) =>
    formed(rep, seq, unknown),
  ),
  word('TOTEM', 'A processor joined or left the membership and a new membership was formed.', () => null),
  word('TOTEM', 'Created or loaded sequence id <address> for this ring.', () => null),
  word('TOTEM', 'TRANS [<number>] member <address>:', () => null),
  word('TOTEM', 'position [<number>] member <address>:', () => null),
]
