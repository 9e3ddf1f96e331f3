import { deflateSync } from 'node:zlib'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { CIPHERS, HASHES, sealer } from '../../../../src/formats/knet/crypto.ts'
import { split } from '../../../../src/formats/knet/fragments.ts'
import { encodeFrame, type Frame, pingTime } from '../../../../src/formats/knet/frame.ts'
import type { Datagram } from '../../../../src/formats/pcap.ts'
import { encodePacket } from '../../../../src/formats/totem/encode-packet.ts'
import type { RingDatagram } from '../decode.ts'
import { formed, type Sent, token } from '../testing/ring.ts'
import { reportKnet } from './report.ts'
import { survey } from './survey.ts'
import { timelineRecorder } from './timeline.ts'
import { type Unread, unwrap } from './unwrap.ts'

const keys = [Buffer.alloc(128, 1), Buffer.alloc(256, 2)]
const end = (node: number, link: number) => ({ address: `10.${link}.0.${node}`, port: 5405 + link })

function sent(frame: Frame, to: number, link: number, second: number): Datagram {
  return { time: second * 1e6, from: end(frame.node, link), to: end(to, link), payload: encodeFrame(frame), index: 0 }
}

function pinged(node: number, to: number, link: number, second: number): [ping: Datagram, pong: Datagram] {
  const ping = { kind: 'ping', node, link, time: pingTime(second * 1000), seq: 0, timed: true } as const
  return [sent(ping, to, link, second), sent({ ...ping, kind: 'pong', node: to }, node, link, second)]
}

/** Compressed, and in fragments. */
function carried({ by, to, packet }: Sent, seq: number, link = 0, second = 0): Datagram[] {
  const payload = deflateSync(encodePacket(packet))
  const message = { kind: 'data', node: by, seq, compression: 1, broadcast: false, channel: 0, payload } as const
  return split(message, 24).map(frame => sent(frame, to, link, second))
}

function read(all: readonly Datagram[], given = keys) {
  const found = survey(all, given)
  if (!found) throw new Error('no knet')
  const teller = timelineRecorder(found)
  const unread: Unread[] = []
  const listener = { frame: teller.frame, unread: (why: Unread) => void unread.push(why) }
  const messages = [...unwrap(all, { survey: found, keys: given, copies: 'drop', listener })] as RingDatagram[]
  messages.forEach(teller.message)
  const ring = messages.map(({ sender, receiver, payload }) => `${sender} ${receiver} ${payload.join()}`)
  return { ring, unread, told: reportKnet(teller.end()).map(line => line.trim()) }
}

const hello = [0, 1].flatMap(link => [...pinged(1, 2, link, 0), ...pinged(1, 3, link, 0)])
const oneLink = [...hello, ...formed.flatMap((one, i) => carried(one, i))]
const expected = formed.map(({ by, to, packet }) => `${by} ${to} ${encodePacket(packet).join()}`)

describe('the messages in a capture of knet', () => {
  test('are found under every cipher, hash and key, changing from one datagram to the next', () => {
    const sealers = keys.flatMap(key =>
      CIPHERS.flatMap(cipher => HASHES.slice(1).map(hash => sealer({ cipher, hash }, key))),
    )
    const sealed = oneLink.map((one, i) => ({ ...one, payload: sealers[i]?.seal(one.payload) ?? one.payload }))
    expect(sealed.length).toBeGreaterThan(sealers.length)
    expect(read(sealed)).toMatchObject({ ring: expected, unread: [] })
  })

  test('are not read when they are signed with an unknown key', () => {
    const { seal } = sealer({ cipher: 'none', hash: 'sha1' }, Buffer.alloc(128))
    expect(read(oneLink.map(one => ({ ...one, payload: seal(one.payload) })))).toMatchObject({
      ring: [],
      unread: oneLink.map(() => 'sealed'),
    })
  })

  test('count once on two links, also where numbers are used again', () => {
    const twice = formed.flatMap((one, i) => [...carried(one, 1, i % 2), ...carried(one, 1, 1 - (i % 2))])
    expect(read([...hello, ...twice]).ring).toEqual(expected)
  })

  test('are all found but one when a datagram is damaged', async () => {
    const place = fc.integer({ min: hello.length, max: oneLink.length - 1 })
    await fc.assert(
      fc.property(place, fc.nat(30), fc.nat(255), (hit, at, byte) => {
        const damage = (one: Datagram) => ({ ...one, payload: one.payload.map((old, i) => (i === at ? byte : old)) })
        const { ring } = read(
          oneLink.map((one, i) => (i === hit ? damage(one) : one)),
          [],
        )
        // A wrong sequence number can spoil the message that has this number, too.
        return expected.filter(one => !ring.includes(one)).length <= (at === 7 ? 2 : 1)
      }),
      { numRuns: 30 },
    )
  })
})

describe('the timeline', () => {
  /** Ten seconds, of which the third to the seventh have only so many of the ping and pong on link 0. */
  function during(left: number, ring: (second: number) => Datagram[]): string[] {
    const seconds = Array.from({ length: 10 }, (_, second) => [
      ...pinged(1, 2, 0, second).slice(0, second >= 3 && second < 8 ? left : 2),
      ...pinged(1, 2, 1, second),
      ...ring(second),
    ])
    return read([...hello, ...seconds.flat()], []).told.slice(2)
  }
  const failover = (second: number) => carried(token(3 * second, 0), second, second < 5 ? 0 : 1, second)

  test.each([
    ['pongs', 1],
    ['pings', 0],
  ])('tells of a link whose %s are missing', (_, left) => {
    expect(during(left, failover)).toEqual([
      '+3.0 s  link 0 goes down: node 1 gets no answer from 2',
      'messages of node 1 move to link 1, the first at +5.0 s',
      'ring 1.5 continues: no membership change',
      '+8.0 s  link 0 is up, after 5.0 s',
    ])
  })

  test('reports a new ring and a token that stops, but no working links', () => {
    const gathers = (second: number) => (second === 6 ? formed.flatMap((one, i) => carried(one, i, 1, second)) : [])
    expect(during(1, gathers)).toContain('the membership changes meanwhile: ring 1.5')
    expect(during(1, second => (second < 3 ? failover(second) : []))).toContain(
      'the token of ring 1.5 is last forwarded at +2.0 s',
    )
    expect(during(2, failover)).toEqual([])
  })
})
