import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import * as fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'
import type { Checkpoint } from '../../explore/results/checkpoint.ts'
import type { Part } from '../../explore/spread/saved.ts'
import { runRanksInTurn } from '../../explore/spread/testing/in-step.ts'
import { type PartedCheckpoint, readCheckpoint } from '../checkpoint-file.ts'
import { readPart, writeParts } from './checkpoint-parts.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-parts-'))
afterAll(() => rmSync(folder, { recursive: true }))
const file = path.join(folder, 'search')
const some = [Int32Array.of(1, 2, 3), Int32Array.of(), Int32Array.of(-4)]

function write(parts: readonly Part[]): void {
  const head = { checkpoint: {} as Checkpoint, pages: [] }
  runRanksInTurn(parts.length, ranks => writeParts(ranks, file, { ...head, part: parts[ranks.rank] as Part }))
}
const names = () => (readCheckpoint(file) as PartedCheckpoint).parts
const read = () => names().map(name => [...readPart(file, name)])

test('parts are read back unchanged, and the previous parts are removed', async () => {
  await fc.assert(
    fc.property(fc.array(fc.array(fc.int32Array()), { minLength: 1, maxLength: 4 }), parts => {
      write(parts)
      expect(read()).toEqual(parts)
      expect(readdirSync(`${file}.parts`)).toHaveLength(parts.length)
    }),
    { numRuns: 8 },
  )
})

test('when one rank cannot write, the previous checkpoint stays intact', () => {
  function* failing(): Part {
    yield Int32Array.of(9)
    throw new Error('no space left')
  }
  write([some, some])
  expect(() => write([[], failing()])).toThrow('rank 1: no space left')
  expect(read()).toEqual([some, some])
})

test('a damaged or missing part is refused', async () => {
  write([some])
  const part = path.join(`${file}.parts`, names()[0] as string)
  const good = readFileSync(part)
  await fc.assert(
    fc.property(fc.nat({ max: good.length - 1 }), fc.integer({ min: 1, max: 255 }), fc.boolean(), (at, by, cut) => {
      writeFileSync(part, cut ? good.subarray(0, at) : good.map((byte, i) => (i === at ? byte ^ by : byte)))
      expect(read).toThrow('is damaged')
    }),
  )
  rmSync(part)
  expect(read).toThrow('is missing')
})
