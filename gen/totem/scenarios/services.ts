// Written by `npm run gen` from spec/totem/scenarios/services.mu. Do not edit.

import { alter } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, maker } from '../../../src/core/value.ts'
import { note } from '../../totem/scenarios/token-rules.ts'
import { cut, encoded, sizeOf } from '../../totem/totempg.ts'
import type { Body, Bytes, Mcasted, Payload, Ring } from '../../totem/types.ts'

/** Packing, reassembly and the synchronisation of services. The scenarios play the ring. */

const file = 'spec/totem/scenarios/services.mu'
const { int, range } = partialOps(file)

const Ring$ = maker<Ring>('rep', 'seq')
const Barrier$ = maker<Payload>('kind', 'ring')
const GroupMcast$ = maker<Payload>('kind', 'group', 'pid', 'body', 'size')
const Packet$ = maker<Body>('kind', 'pieces', 'goesOn', 'continues')

/** These take 40 and 200 bytes. */
export const short: Payload = Barrier$({ kind: 'Barrier', ring: Ring$({ rep: 1, seq: 5 }) })

export const long: Payload = GroupMcast$({ kind: 'GroupMcast', group: 'g', pid: 1, body: 'three parts', size: 11 })

/** The three fragments of `long`, from 0. (spec/totem/scenarios/services.mu:15) */
export function piece(i: number): Bytes {
  return cut(
    encoded(long),
    int(98 * i, '15:46'),
    Math.min(int(98 * int(i + 1, '15:64'), '15:58'), sizeOf(encoded(long))),
  )
}

/** spec/totem/scenarios/services.mu:16 */
export function shorts(count: number): Body {
  return Packet$({
    kind: 'Packet',
    pieces: new List<Bytes>(range(1, count, '16:63').items.map(() => encoded(short))),
    goesOn: 0,
    continues: 0,
  })
}

/** spec/totem/scenarios/services.mu:17 */
export function carrying(body2: Body): Mcasted {
  return alter(note(1, 2), { body: body2 })
}

/** spec/totem/scenarios/services.mu:18 */
export function fragment(i: number, goesOn: number, continues: number): Mcasted {
  return carrying(Packet$({ kind: 'Packet', pieces: List.of<Bytes>(piece(i)), goesOn, continues }))
}
