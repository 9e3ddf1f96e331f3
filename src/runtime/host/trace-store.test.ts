import { randomBytes } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import * as fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'
import { usually } from '../../testing/random.ts'
import { segmentName, segmentsIn, segmentsOver, segmentText } from '../../trace/segments.ts'
import { segmentFiles } from './segment-files.ts'
import { TraceStore } from './trace-store.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-store-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** A store over a disk in memory, whose writes end as `disk.answer` says. */
function recording() {
  const disk = { segments: [], answer: async () => 0, wall: 0, log: [] }
  const files = {
    begin: async () => disk.segments.push(''),
    compress: async text => disk.segments.push(disk.segments.pop() + text),
    flush: () => disk.answer(),
    end: async () => {},
    abandon: async () => {},
  }
  let [now, timers] = [0, []]
  const clock = { now: () => now, wall: () => now + disk.wall, after: (_, fire) => timers.push(fire) && (() => {}) }
  const store = new TraceStore({
    files,
    clock,
    traceTime: clock.now,
    limit: () => 2 ** 28,
    log: (_, text) => disk.log.push(text),
  })
  async function step(seconds, line = 'an event', took = 0) {
    now += seconds * 1000
    const admitted = store.admits(now - took, more => [JSON.stringify(more)])
    if (admitted) store.append(line)
    for (const fire of timers.splice(0)) fire()
    await new Promise(setImmediate)
    return admitted
  }
  return { disk, store, step, headers: () => disk.segments.map(text => JSON.parse(text.split('\n', 1)[0])) }
}

const megabyte = 'x'.repeat(2 ** 20)

test('a segment begins every ten minutes, and when the system clock is set', async () => {
  const { disk, step, headers } = recording()
  for (let i = 0; i < 11; i++) await step(60)
  disk.wall = -5000
  await step(1)
  expect(headers()).toEqual([{}, {}, { clockStep: -5000 }])
})

test('a slow first step is no step of the clock', async () => {
  const { step, headers } = recording()
  await step(5, 'start', 4000)
  await step(1)
  expect(headers()).toEqual([{}])
})

test('keys are blanked', async () => {
  const { disk, step } = recording()
  await step(1, `muster-key:${'k'.repeat(22)}`)
  expect(disk.segments).toEqual([`{}\nmuster-key:${'-'.repeat(22)}\n`])
})

test('heavy traffic costs a marked gap, which is logged once', async () => {
  const { disk, store, step, headers } = recording()
  for (const _ of [1, 2]) {
    while (await step(0, megabyte));
    expect([store.suspended, await step(1), await step(40)]).toEqual(['the traffic is too heavy', false, true])
  }
  expect(headers().at(-1)).toEqual({ gap: 'the traffic is too heavy' })
  expect(disk.log).toHaveLength(1)
})

test('a disk that hangs costs bounded memory and a gap', async () => {
  const { disk, step, headers } = recording()
  let release = _ => {}
  const hanging = new Promise(resolve => (release = resolve))
  disk.answer = () => hanging
  let taken = 0
  for (let i = 0; i < 40; i++) taken += Number(await step(20, megabyte))
  expect(taken).toBe(17)
  release(0)
  for (const _ of [1, 2, 3, 4]) await step(40)
  expect(headers()).toContainEqual({ gap: 'the disk is too slow' })
})

test.each([
  ['succeeds', () => 0, ['first']],
  ['fails', () => Promise.reject(new Error('broken')), ['first', 'second']],
])('a reader waits for the write of its events, also behind a slow write that %s', async (_, outcome, expected) => {
  const { disk, store, step } = recording()
  const [writes, ready] = [[], []]
  disk.answer = () => new Promise(resolve => writes.push(resolve))
  const end = async result => {
    writes.shift()?.(result)
    await new Promise(setImmediate)
    return ready.toSorted()
  }
  await store.written()
  for (const name of ['first', 'second']) {
    await step(1, name)
    void store.written().then(() => ready.push(name))
  }
  expect(ready).toEqual([])
  expect(await end(outcome())).toEqual(expected)
  await step(1)
  expect(await end(0)).toEqual(['first', 'second'])
})

test.each(['ENOSPC', 'EIO'])('%s costs a gap', async code => {
  const { disk, step, headers } = recording()
  disk.answer = () => Promise.reject(Object.assign(new Error(), { code }))
  expect([await step(1), await step(1)]).toEqual([true, false])
  disk.answer = async () => 0
  await step(40)
  expect(headers()).toEqual([{}, { gap: `the disk reports ${code}` }])
})

test('the files are private, and stay within their limit across restarts', async () => {
  const own = path.join(folder, 'bounded')
  for (let start = 0; start < 3; start++) {
    const files = segmentFiles(own, () => 10_000)
    for (let i = 0; i < 3; i++) await files.begin(0).then(() => files.compress(randomBytes(3000).toString('base64')))
    await files.end()
  }
  expect(segmentsIn(own).map(file => path.basename(file))).toEqual(
    [7, 8, 9].map(number => segmentName({ number, time: 0 })),
  )
  expect([own, segmentsIn(own)[0]].map(one => statSync(one).mode & 0o777)).toEqual([0o700, 0o600])
})

test('a segment that is cut off anywhere, or ends in zeros, is read up to its last flush', async () => {
  const own = path.join(folder, 'cut')
  const files = segmentFiles(own, () => 1e6)
  await files.begin(0)
  const flushes = [{ size: 0, text: '' }]
  for (let i = 0; i < 40; i++) {
    const line = `event ${i ** 7}\n`
    await files.compress(line)
    flushes.push({ size: await files.flush(false), text: flushes.at(-1).text + line })
  }
  await files.end()
  const bytes = readFileSync(segmentsIn(own)[0])
  const property = fc.property(fc.nat(bytes.length - 9), fc.constantFrom(0, 1, 3, 40, 4096), (size, zeros) => {
    const text = segmentText(Buffer.concat([bytes.subarray(0, size), Buffer.alloc(zeros)])).toString()
    expect(text).toBe(flushes.findLast(one => one.size <= size).text)
  })
  await fc.assert(property, { numRuns: usually(150) })
  bytes[bytes.length - 6] ^= 1
  expect(() => segmentText(bytes)).toThrow('incorrect data check')
})

test('a window selects the segments that overlap it', () => {
  const names = [0, 600, 1200].map((seconds, i) => segmentName({ number: i + 1, time: seconds * 1000 }))
  expect(segmentsOver(names, { since: 700_000, until: 800_000 })).toEqual([names[1]])
  expect(segmentsOver(names, { since: 600_500 })).toEqual(names)
  expect(segmentsOver(names.slice(1), { until: 1 })).toEqual([])
})
