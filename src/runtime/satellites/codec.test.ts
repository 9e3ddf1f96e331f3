import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { Parent } from '../../../gen/satellite/parent.ts'
import { Satellite } from '../../../gen/satellite/satellite.ts'
import type { AnyMachine } from '../../core/machine.ts'
import { rec, same, setOf } from '../../core/value.ts'
import { codecOf } from './codec.ts'

const [toSatellite, toParent] = [codecOf(Satellite as unknown as AnyMachine), codecOf(Parent as unknown as AnyMachine)]
const place = rec({ ring: rec({ rep: 1, seq: 8 }), index: 3, part: null })

test('messages with any body survive encoding and decoding', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 300 }), bytes => {
      const body = Buffer.from(bytes).toString('latin1')
      const payload = rec({ kind: 'GroupMcast', group: 'g', pid: 7, body, size: body.length })
      const down = rec({ kind: 'Down', place, payload, from: 101, number: 2 })
      const up = rec({ kind: 'Up', saying: rec({ number: 2, payload }) })
      expect(same(toSatellite.decode(toSatellite.encode(down)), down)).toBe(true)
      expect(same(toParent.decode(toParent.encode(up)), up)).toBe(true)
    }),
  )
})

test('random or corrupted bytes decode to nothing or to another message, and never throw', async () => {
  const good = toParent.encode(rec({ kind: 'Welcome', bond: place, life: 1, last: null, own: setOf([]) }))
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 200 }), fc.nat(good.length - 1), fc.nat(255), (bytes, at, to) => {
      toParent.decode(bytes)
      const changed = Uint8Array.from(good)
      changed[at] = to
      toParent.decode(changed)
      expect(toParent.decode(good.subarray(0, at))).toBeUndefined()
    }),
  )
})
