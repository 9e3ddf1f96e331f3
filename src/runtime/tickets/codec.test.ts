import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { rec } from '../../core/value.ts'
import { ofTicket, ticketCodec } from './codec.ts'
import { decodeDatagram, encodeDatagram } from './wire.ts'

const key = Buffer.alloc(32, 'k')
const common = { members: new Set([1, 2, 3]), tickets: new Set(['shop']), fractions: true, maxtimeskew: 600 }
const codec = (more: object = {}) => ticketCodec({ ...common, now: () => 1_000_000, ...more })
const term = fc.nat()
const leader = fc.constantFrom(null, 1, 2, 3)
const validFor = fc.nat()
const offer = fc.option(fc.record({ value: fc.nat(), failback: fc.boolean(), nodes: fc.nat(999) }).map(one => rec(one)))
const incarnation = fc.nat()
const command = fc.constantFrom('ToRevoke', 'ToRelease', 'ToEndHold')
const progress = fc.constantFrom('Accepted', 'Completed', 'NotOwner', 'Unwanted')
const messages = fc.oneof(
  fc.record({ kind: fc.constant('AskStatement') }),
  fc.record({ kind: fc.constant('AskStatus'), round: term }),
  fc.record({
    kind: fc.constant('MyIndex'),
    leader,
    term,
    validFor,
    vacant: fc.constant(false),
    lastOwned: fc.constant(null),
    incarnation,
    round: term,
  }),
  fc.record({
    kind: fc.constant('MyIndex'),
    leader,
    term,
    validFor,
    vacant: fc.boolean(),
    lastOwned: fc.constant(null),
    incarnation,
    round: fc.constant(0),
  }),
  fc.record({
    kind: fc.constant('MyIndex'),
    leader: fc.constant(null),
    term,
    validFor: fc.constant(0),
    vacant: fc.boolean(),
    lastOwned: term,
    incarnation,
    round: fc.constant(0),
  }),
  fc.record({ kind: fc.constant('Forward'), command, term }),
  fc.record({ kind: fc.constant('Forwarded'), command, progress }),
  fc.record({
    kind: fc.constant('RequestVote'),
    term,
    reason: fc.constantFrom('Admin', 'TicketLost', 'Reacquire', 'StepDown'),
    lastOwned: fc.option(fc.integer({ min: -1 })),
  }),
  fc.record({ kind: fc.constant('VoteFor'), leader, term, offer, incarnation: fc.constant(0) }),
  fc.record({ kind: fc.constant('VoteFor'), leader, term, offer: fc.constant(null), incarnation }),
  fc.record({
    kind: fc.constant('Heartbeat'),
    term,
    validFor,
    round: fc.nat(),
    incarnation,
    holds: fc.option(fc.boolean()),
  }),
  fc.record({ kind: fc.constant('Update'), term, validFor }),
  fc.record({ kind: fc.constant('Revoke'), term, drained: fc.boolean(), incarnation }),
  fc.record({
    kind: fc.constant('Ack'),
    request: fc.constantFrom('OfHeartbeat', 'OfUpdate', 'OfRevoke'),
    leader,
    term,
    round: fc.nat(),
    blank: fc.boolean(),
    offer,
    holds: fc.boolean(),
  }),
  fc.record({
    kind: fc.constant('Rejected'),
    result: fc.constantFrom('TermOutdated', 'TermStillValid', 'YouOutdated'),
    leader,
    term,
    validFor,
  }),
)
const run = { seed: 1, numRuns: 500 }

describe('datagrams of booth', () => {
  test.each([
    ['plain', codec()],
    ['authenticated', codec({ key })],
  ] as const)('%s: what is said is heard', async (_, one) => {
    await fc.assert(
      fc.property(messages, fields => {
        const message = ofTicket('shop', rec(fields) as never)
        const sent = one.encode(message, 2)
        expect('bytes' in sent && one.decode(sent.bytes)).toEqual({ message, from: 2 })
      }),
      run,
    )
  })

  test('any bytes decode to a message or a reason for refusal', async () => {
    const whole = encodeDatagram({
      from: 1,
      cmd: 'HrtB',
      request: '',
      options: 0,
      reason: '',
      result: '',
      ticket: 'shop',
      leader: 1,
      term: 0,
      validFor: 5,
    })
    const near = fc.array(fc.tuple(fc.nat(whole.length - 1), fc.nat(255)), { maxLength: 5 }).map(changes => {
      const bytes = Buffer.from(whole)
      for (const [at, value] of changes) bytes[at] = value
      return bytes
    })
    await fc.assert(
      fc.property(fc.oneof(fc.uint8Array({ maxLength: 200 }), near), bytes => {
        const read = codec().decode(bytes)
        expect('refused' in read || read.from).toBeTruthy()
      }),
      run,
    )
  })

  test('with a key, a datagram with a flipped bit or an old timestamp is refused', () => {
    const sent = codec({ key }).encode(ofTicket('shop', rec({ kind: 'Revoke', term: 0 })), 1)
    const bytes = 'bytes' in sent ? Buffer.from(sent.bytes) : Buffer.alloc(0)
    expect(codec({ key, now: () => 2_000_000 }).decode(bytes)).toMatchObject({ refused: 'too old, or clocks differ' })
    bytes[119] = 1
    expect(decodeDatagram(bytes, key)).toEqual({ refused: 'not authentic' })
  })
})
