import { createCipheriv, createDecipheriv, createHmac } from 'node:crypto'
import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { compress, decompress, MODELS, type Model } from './compression.ts'
import { CIPHERS, HASHES, openFrame, sealer } from './crypto.ts'
import { reassembly, split } from './fragments.ts'
import { type Data, decodeFrame, encodeFrame, type Frame, MAX_MESSAGE, pingTime, pingTimeMs } from './frame.ts'
import { dataMtu, largestFrame, sealedLength, wireSize } from './sizes.ts'

const bytes = (minLength: number, maxLength: number) =>
  fc.uint8Array({ minLength, maxLength, size: 'max' }).map(one => Buffer.from(one))
const u16 = fc.nat(0xffff)
const head = { kind: 'data', node: 1, seq: 1, compression: 0, broadcast: true, channel: 0 } as const
const frames: fc.Arbitrary<Frame> = fc.oneof(
  fc
    .record({ node: u16, seq: u16, compression: fc.nat(7), broadcast: fc.boolean(), payload: bytes(1, 80) })
    .chain(one => fc.constantFrom(...split({ ...head, ...one }, 40))),
  fc.record({
    kind: fc.constantFrom('ping', 'pong'),
    node: u16,
    link: fc.nat(7),
    time: bytes(16, 16),
    seq: u16,
    timed: fc.boolean(),
  }),
  fc.record({ kind: fc.constantFrom('probe', 'probeReply'), node: u16, link: fc.nat(7), size: u16 }),
)
/** One byte is changed, or the end is cut off. */
const damaged = (whole: Uint8Array) =>
  fc
    .tuple(fc.nat(whole.length - 1), fc.nat(255), fc.boolean())
    .map(([at, by, cut]) =>
      cut || by === 0 ? whole.subarray(0, at) : whole.map((byte, i) => (i === at ? byte ^ by : byte)),
    )

describe('frames', () => {
  test('have the layout of libknet', () => {
    const hex = (frame: Frame, length?: number) => encodeFrame(frame, length).toString('hex')
    expect(hex({ ...head, seq: 258, fragments: 3, fragment: 2, payload: Buffer.of(255) })).toBe(
      '0100000100000102000001030200ff',
    )
    expect(hex({ kind: 'probe', node: 2, link: 1, size: 1500 }, 11)).toBe('01830002000001dc050000')
    expect(hex({ kind: 'pong', node: 2, link: 1, time: pingTime(3001), seq: 5, timed: true })).toBe(
      '01820002000001030000000000000040420f0000000000000501',
    )
    expect(pingTimeMs(pingTime(3001.5))).toBe(3001.5)
  })

  test('are read as they were written', async () => {
    await fc.assert(fc.property(frames, frame => void expect(decodeFrame(encodeFrame(frame))).toEqual(frame)))
  })

  test('are refused or in range when damaged', async () => {
    await fc.assert(
      fc.property(frames.map(one => encodeFrame(one)).chain(damaged), wrong => {
        const frame = decodeFrame(wrong)
        return (
          frame.kind === 'malformed' || (frame.kind === 'data' ? frame.fragment <= frame.fragments : frame.link < 8)
        )
      }),
    )
  })
})

describe('sealing', () => {
  const key = Buffer.from(Array.from({ length: 256 }, (_, i) => i))
  const all = CIPHERS.flatMap(cipher => HASHES.slice(1).map(hash => sealer({ cipher, hash }, key)))
  const sealers = fc.constantFrom(...all)

  test('is undone by opening, and has the predicted length', async () => {
    await fc.assert(
      fc.property(sealers, frames, (one, frame) => {
        const sealed = one.seal(encodeFrame(frame))
        expect(sealed.length).toBe(sealedLength(one, encodeFrame(frame).length))
        expect(openFrame([sealer(one, key.subarray(1)), one], sealed)).toEqual(frame)
      }),
    )
  })

  test('agrees with a new cipher for each datagram, and repeats no IV', async () => {
    const { seal, open } = sealer({ cipher: 'aes192', hash: 'sha1' }, key)
    const aes = ['aes-192-cbc', key.subarray(0, 24)] as const
    await fc.assert(
      fc.property(bytes(1, 70), bytes(16, 16), (frame, iv) => {
        const cipher = createCipheriv(...aes, iv)
        const body = Buffer.concat([iv, cipher.update(frame), cipher.final()])
        expect(open(Buffer.concat([body, createHmac('sha1', key).update(body).digest()]))).toEqual(frame)
        const sealed = seal(frame)
        const decipher = createDecipheriv(...aes, sealed.subarray(0, 16))
        expect(Buffer.concat([decipher.update(sealed.subarray(16, -20)), decipher.final()])).toEqual(frame)
      }),
    )
    expect(new Set(Array.from({ length: 600 }, () => seal(key).subarray(0, 16).join())).size).toBe(600)
  })

  test('lets no damage through', async () => {
    const wrong = sealers.chain(one => damaged(one.seal(key.subarray(0, 30))).map(one.open))
    await fc.assert(fc.property(wrong, opened => opened === undefined))
  })

  test('leaves the room that corosync reports', async () => {
    expect(dataMtu({ cipher: 'none', hash: 'none' }, 1500, 6)).toBe(1426)
    expect(dataMtu({ cipher: 'aes256', hash: 'sha256' }, 1500, 4)).toBe(1397)
    await fc.assert(
      fc.property(sealers, fc.integer({ min: 576, max: 9000 }), (one, mtu) => {
        const most = largestFrame(one, mtu, 4)
        return wireSize(one, most, 4) <= mtu && wireSize(one, most + 1, 4) > mtu
      }),
    )
  })
})

describe('fragments', () => {
  const halves = (seq: number, size = 2) =>
    split({ ...head, seq, payload: Buffer.alloc(size) }, size / 2) as [Data, Data]
  const finished = (all: readonly Data[]) => all.map(reassembly().add).filter(one => one !== undefined)

  test('give their message in any order, with copies', async () => {
    const payload = Buffer.from('the token goes round')
    const parts = split({ ...head, payload }, 3)
    const sent = [...parts, ...parts.slice(1)]
    await fc.assert(
      fc.property(
        fc.shuffledSubarray(sent, { minLength: sent.length }),
        all => void expect(finished(all)).toEqual([payload]),
      ),
    )
  })

  test('are dropped when they are too long, too many or too old', () => {
    const [first, second] = halves(1)
    const others = (length: number) => Array.from({ length }, (_, i) => halves(i + 2)[0])
    expect(finished(halves(1, MAX_MESSAGE))).toHaveLength(1)
    expect(finished(halves(1, MAX_MESSAGE + 2))).toEqual([])
    expect(finished([first, ...others(31), second])).toHaveLength(1)
    expect(finished([first, ...others(32), second])).toEqual([])
    expect(finished([first, halves(30_000)[0], second])).toEqual([])
  })
})

describe('compression', () => {
  const words = 'the token goes round the ring, and round'
  const message = Buffer.from(words + '.'.repeat(20_000) + words)
  /** This message and 65,537 zeros, compressed by the C libraries that libknet uses. */
  const samples: Record<Model, { fits: string; tooLong: string }> = JSON.parse(
    readFileSync(new URL('testing/compressed.json', import.meta.url), 'utf8'),
  )

  test.each(Object.entries(samples))('%s is read, up to the longest message', async (name, { fits, tooLong }) => {
    const read = (packed: Uint8Array) => decompress(MODELS.indexOf(name as Model), packed)
    expect(read(Buffer.from(tooLong, 'base64'))).toBeUndefined()
    await fc.assert(
      fc.property(damaged(Buffer.from(fits, 'base64')), wrong => (read(wrong)?.length ?? 0) <= MAX_MESSAGE),
      { numRuns: 30 },
    )
    expect(String(read(Buffer.from(fits, 'base64')))).toBe(String(message))
  })

  test('is used above the threshold', () => {
    const { compression, payload } = compress({ model: 'zstd', threshold: 0 }, message)
    expect([compression, String(decompress(compression, payload))]).toEqual([1, String(message)])
    expect(compress({ model: 'zlib', threshold: 0 }, Buffer.alloc(100)).compression).toBe(0)
    expect(decompress(8, payload)).toBeUndefined()
  })
})
