import { deflateRawSync, inflateRawSync } from 'node:zlib'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { mapOf, rec, same } from '../../../core/value.ts'
import { memberId, readAddress } from '../../../formats/booth/address.ts'
import { ofTicket, ticketCodec } from '../codec.ts'
import { decodeStatement, encodeStatement } from './statements.ts'

const run = { seed: 1, numRuns: 100 }
const record = fields => fc.record(fields).map(one => rec({ ...one }))
const seat = record({
  address: fc.oneof(fc.ipV4(), fc.ipV6()).map(readAddress),
  role: fc.constantFrom('Owning', 'Joining', 'Voting'),
})
const members = fc
  .array(seat, { minLength: 1, maxLength: 32, size: 'max' })
  .map(all => mapOf(all.map(one => [memberId(one.address), one])))
const [count, flag] = [fc.nat(), fc.boolean()]
const ballot = fc.option(record({ number: count, members }))
const challenge = record({ incarnation: count, count })
const statements = record({
  kind: fc.constant('MemberStatement'),
  statement: record({
    settings: record({
      members,
      expire: count,
      acquireAfter: count,
      tickets: count,
      registry: flag,
      manual: flag,
      fractions: flag,
    }),
    agreement: record({ version: count, members, promised: ballot, accepted: ballot }),
    stored: flag,
    settled: flag,
    ownedTerm: fc.option(count),
  }),
  challenge,
  echo: fc.option(challenge),
  asks: flag,
})
const codec = key =>
  ticketCodec({
    members: new Set([2]),
    tickets: new Set(['shop']),
    fractions: false,
    maxtimeskew: 600,
    now: () => 0,
    key,
  })
const [example] = await fc.sample(statements, { seed: 1, numRuns: 1 })

test.each([[undefined], [Buffer.alloc(32, 'k')]])('a statement crosses the wire unchanged', async key => {
  const crosses = message =>
    same(codec(key).decode(codec(key).encode(ofTicket('shop', message), 2).bytes).message.of, message)
  await fc.assert(fc.property(statements, crosses), run)
})

test('a damaged statement never throws, and with a key it is refused', async () => {
  for (const key of [undefined, Buffer.alloc(32, 'k')]) {
    const { bytes } = codec(key).encode(ofTicket('shop', example), 2)
    // The last four bytes of a MAC are padding.
    const damaged = fc.property(fc.nat(bytes.length - 5), fc.nat(7), (at, bit) => {
      expect(codec(key).decode(bytes.subarray(0, at))).toHaveProperty('refused')
      const read = codec(key).decode(bytes.with(at, bytes[at] ^ (1 << bit)))
      return !key || 'refused' in read
    })
    await fc.assert(damaged, run)
  }
})

test.each([
  ['text in place of an address', /"address":"[^"]*"/, '"address":"\\u001b[2J"'],
  ['the address of another id', /"address":"[^"]*"/, '"address":"192.0.2.200"'],
  ['a negative time', /"expire":\d+/, '"expire":-1'],
  ['a version that would overflow', /"version":\d+/, `"version":${Number.MAX_SAFE_INTEGER}`],
  ['megabytes of blanks', /^/, ' '.repeat(2 ** 22)],
])('a statement with %s is refused', (_, pattern, replacement) => {
  const text = inflateRawSync(encodeStatement(example)).toString()
  expect(decodeStatement(deflateRawSync(text))).toBeDefined()
  expect(decodeStatement(deflateRawSync(text.replace(pattern, replacement)))).toBeUndefined()
})
