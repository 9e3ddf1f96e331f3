import { once } from 'node:events'
import { Readable } from 'node:stream'
import { expect, test } from 'vitest'
import { captureOutput, maxBytes } from './output-capture.ts'

test('an endless stream is read at a limited rate', async () => {
  const began = performance.now()
  const block = Buffer.alloc(maxBytes, 'y')
  let blocks = 0
  const endless = new Readable({
    highWaterMark: 1,
    read() {
      blocks++
      setImmediate(() => this.push(block))
    },
  })
  const kept = captureOutput(endless, 'end')
  await expect.poll(() => blocks, { interval: 5 }).toBeGreaterThan(10)
  endless.destroy()
  expect(blocks).toBeLessThan((performance.now() - began) / 10 + 5)
  expect(kept.text().length).toBe(maxBytes)
})

test.each([7, 1000, maxBytes - 1, 3 * maxBytes])('chunks of %i bytes give the same captured text', async size => {
  const all = Buffer.from(Array.from({ length: 3 * maxBytes }, (_, i) => 97 + ((i * i) % 23)))
  const pieces = Array.from({ length: Math.ceil(all.length / size) }, (_, i) => all.subarray(i * size, (i + 1) * size))
  const kept = (['beginning', 'end'] as const).map(async part => {
    const stream = Readable.from(pieces, { objectMode: false })
    const one = captureOutput(stream, part)
    one.drain()
    await once(stream, 'end')
    return one.text()
  })
  const [beginning, end] = await Promise.all(kept)
  expect(beginning === all.toString('utf8', 0, maxBytes)).toBe(true)
  expect(end === all.toString('utf8', 2 * maxBytes)).toBe(true)
})
