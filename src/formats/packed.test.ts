import { gzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { unpacked } from './packed.ts'

const bzipped = Buffer.from('QlpoMTFBWSZTWVW0DoYAAACZAAAAgAUYICAAIYAMAkeu4u5IpwoSCraB0MA=', 'base64')
/** Forty million zeros. */
const bomb = Buffer.from('QlpoOTFBWSZTWdjs3f4BMl9ACMAAABAACCAAMMwJqmmgSlFbUBKUV4u5IpwoSGx2bv8A', 'base64')
const textOf = (bytes: Uint8Array) => Buffer.from(unpacked(bytes, 2 ** 28)).toString()

test('gzip and bzip2 are unpacked, and other bytes stay', () => {
  expect([bzipped, gzipSync('<cib/>'), Buffer.from('<cib/>')].map(textOf)).toEqual(['<cib/>', '<cib/>', '<cib/>'])
  expect(textOf(Buffer.concat([bzipped, bzipped]))).toBe('<cib/><cib/>')
})

test('what unpacks to too much is refused', () => {
  expect(() => textOf(bomb)).toThrow('decompress to more than the limit of 1048576')
  expect(() => unpacked(gzipSync(Buffer.alloc(101)), 100)).toThrow('decompress to more than the limit of 100')
})

test('a damaged file gives its text or a message, never another text', async () => {
  expect(() => textOf(bzipped.subarray(0, 25))).toThrow('damaged: unexpected end')
  await fc.assert(
    fc.property(fc.integer({ min: 4, max: bzipped.length - 1 }), fc.nat(255), (at, byte) => {
      let outcome: string
      try {
        outcome = textOf(bzipped.map((own, i) => (i === at ? byte : own)))
      } catch (error) {
        outcome = (error as Error).message
      }
      expect(outcome).toMatch(/^<cib\/>$|^its /)
    }),
  )
})
