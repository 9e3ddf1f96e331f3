import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { digestOf } from './digest.ts'
import { decrypted, encrypted, revealing } from './encrypted.ts'
import { keysFirst, keysInPlace, withoutKeys } from './keys.ts'
import { withoutCib } from './without-cib.ts'

const seeded = { seed: 1, numRuns: 50 }

test('a text comes back with its key, and neither without it nor damaged', async () => {
  const property = fc.property(fc.string({ unit: 'grapheme' }), fc.nat(40), (text, at) => {
    const hidden = encrypted(text)
    expect([decrypted(text), decrypted(hidden), encrypted(hidden)]).toEqual([text, text, hidden])
    expect(decrypted(withoutKeys(hidden))).toBe('')
    expect(decrypted(hidden.slice(0, 17 + at) + hidden.slice(18 + at))).toBe('')
  })
  await fc.assert(property, seeded)
})

test('wherever a message is cut, its recorded fragments are those that a replay makes', () => {
  const message = JSON.stringify([encrypted('one'), 'x'.repeat(100), encrypted('two')])
  const sent = keysFirst(message)
  const replayed = keysFirst(withoutKeys(message))
  for (let at = 66; at < sent.length; at++)
    expect([sent.slice(0, at), sent.slice(at)].map(withoutKeys).join('')).toBe(replayed)
  expect([keysInPlace(sent), keysInPlace(replayed)]).toEqual([message, withoutKeys(message)])
})

test('a digest depends on the ciphertext, and not on the key', () => {
  const digest = (source: string) => digestOf([{ source }] as never)
  const hidden = encrypted('one')
  expect(digest(withoutKeys(hidden))).toBe(digest(hidden))
  expect(digest(encrypted('two'))).not.toBe(digest(hidden))
})

test('on request, the first line with a text has it in clear', () => {
  const line = JSON.stringify({ source: encrypted('<cib/>') })
  expect([line, line].map(revealing()).map(one => JSON.parse(one).clear)).toEqual([['<cib/>'], undefined])
})

test('reports of traces with a CIB in clear show neither it nor its fragments', () => {
  const changed = { 'Controller.replica': { source: 'hunter2' }, 'Totempg.open': [[1, { parts: ['hun'] }]] }
  const input = { kind: 'message', from: 1, message: { body: { kind: 'Packet', pieces: ['ter2'] } } } as const
  const shown = JSON.stringify(withoutCib({ node: 1, index: 1, time: 0, digest: '', effects: [], input, changed }))
  expect(shown).not.toMatch(/hun|ter2/)
  expect(shown).toContain('{"kind":"Packet","pieces":["4 bytes"]}')
})
