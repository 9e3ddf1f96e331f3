import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { groupBytes, groupText } from './group-name.ts'

const seed = Number(process.env.MUSTER_SEED ?? 44)

test(`any bytes have a text that survives JSON and names them again (seed ${seed})`, async () => {
  const names = fc.oneof(fc.uint8Array(), fc.string({ unit: 'binary' })).map(one => Buffer.from(one as string))
  const property = fc.property(names, bytes => {
    expect(groupBytes(JSON.parse(JSON.stringify(groupText(bytes))))).toEqual(bytes)
  })
  await fc.assert(property, { seed })
})

test('a surrogate pair is one character, and another lone surrogate has no bytes', () => {
  expect(groupBytes('\ud83d\udc80')).toEqual(Buffer.from('\u{1f480}'))
  expect(groupBytes('a\ud800')).toBeUndefined()
})
