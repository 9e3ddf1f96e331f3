import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { seed } from '../testing/random.ts'
import { parseLedger } from './ledger.ts'

test('any text is refused with a reason, or read whole', async () => {
  const field = fc.constantFrom('version', 'walks', 'required', 'deferred', 'draws', 'other')
  const value = fc.oneof(fc.jsonValue(), fc.array(fc.string()), fc.dictionary(fc.string(), fc.integer()))
  const objects = fc.dictionary(field, value, { maxKeys: 2 }).map(one => JSON.stringify(one))
  await fc.assert(
    fc.property(fc.oneof(fc.string(), fc.json(), objects), text => {
      const read = parseLedger(text)
      if (typeof read === 'string') return void expect(read).not.toBe('')
      expect(read).toMatchObject(JSON.parse(text))
      expect(parseLedger(JSON.stringify(read))).toEqual(read)
    }),
    { seed, numRuns: 500 },
  )
})
