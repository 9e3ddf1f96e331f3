import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { frame, frameReader, heartbeat } from './frames.ts'

test('frames come out as they went in, however the stream is cut', async () => {
  await fc.assert(
    fc.property(fc.array(fc.option(fc.uint8Array({ maxLength: 9 }))), fc.integer({ min: 1, max: 30 }), (sent, size) => {
      const stream = Buffer.concat(sent.map(bytes => (bytes ? frame(bytes) : heartbeat)))
      const read = frameReader(() => 9)
      const got = []
      for (let at = 0; at < stream.length; at += size) got.push(...read(stream.subarray(at, at + size)))
      expect(got).toEqual(sent.flatMap(bytes => (bytes ? [Buffer.from(bytes)] : [])))
    }),
  )
})

test('a length beyond the limit is refused before its bytes come', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 10, max: 2 ** 32 - 2 }), length => {
      const head = Buffer.alloc(4)
      head.writeUInt32BE(length)
      expect([...frameReader(() => 9)(head)]).toEqual(['too long'])
    }),
  )
})
