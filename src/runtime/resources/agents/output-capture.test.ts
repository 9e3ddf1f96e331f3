import { once } from 'node:events'
import { Readable } from 'node:stream'
import { expect, test } from 'vitest'
import { keepOutput, largest } from './output-capture.ts'

test('an endless stream is read at a limited rate', async () => {
  const began = performance.now()
  const block = Buffer.alloc(largest, 'y')
  let blocks = 0
  const endless = new Readable({
    highWaterMark: 1,
    read() {
      blocks++
      setImmediate(() => this.push(block))
    },
  })
  const kept = keepOutput(endless, 'end')
  await expect.poll(() => blocks, { interval: 5 }).toBeGreaterThan(10)
  endless.destroy()
  expect(blocks).toBeLessThan((performance.now() - began) / 10 + 5)
  expect(kept.text().length).toBe(largest)
})

test.each([7, 1000, largest - 1, 3 * largest])('chunks of %i bytes give the same captured text', async size => {
  const all = Buffer.from(Array.from({ length: 3 * largest }, (_, i) => 97 + ((i * i) % 23)))
  const pieces = Array.from({ length: Math.ceil(all.length / size) }, (_, i) => all.subarray(i * size, (i + 1) * size))
  const kept = (['beginning', 'end'] as const).map(async part => {
    const stream = Readable.from(pieces, { objectMode: false })
    const one = keepOutput(stream, part)
    one.hurry()
    await once(stream, 'end')
    return one.text()
  })
  const [beginning, end] = await Promise.all(kept)
  expect(beginning === all.toString('utf8', 0, largest)).toBe(true)
  expect(end === all.toString('utf8', 2 * largest)).toBe(true)
})
