import { copyFileSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import * as fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'
import { rec } from '../../../src/core/value.ts'
import { createHost } from '../../../src/runtime/host/host.ts'
import { openRotating } from '../../../src/runtime/host/trace-rotation.ts'
import { decodeSnapshot, encodeSnapshot } from '../../../src/trace/snapshot.ts'
import type { Json } from '../../../src/trace/values.ts'
import { conform } from './conform.ts'
import { linkRelease } from './linked-release.ts'
import { specsOf } from './testing/runs.ts'

const { program, machineOf } = await specsOf(`
signal Add(n: int)
machine Adder {
  config { factor: int = 1 }
  phases Fresh, Used
  state { total: int = 0 }
  timer rest(n: int) = 1s
  on Add(n) { become Used  total := total + n * config.factor  arm rest(n) }
  on rest(n) { total := total - n }
}
stack Adders = Adder
model Sums { nodes 1 of Adders  world { operator Add(n in 1 .. 2) at any node }  always positive: 1.total >= 0 }`)
const release = await linkRelease(program)
const stack = { name: 'Adders', machines: [machineOf('Adder')] }
const folder = mkdtempSync(path.join(tmpdir(), 'muster-rotation-'))
afterAll(() => rmSync(folder, { recursive: true }))
const limit = 10_000

/** The current file, and the rotated one. */
function recorded(name: string, steps: number): [string, string] {
  const file = path.join(folder, name)
  const trace = openRotating(file, 'hidden', limit)
  let time = 0
  const nothing = (): void => undefined
  const host = createHost(
    { stack, self: 1, contexts: [{ self: 1, config: { factor: 1 } }] },
    {
      ...trace,
      now: () => time++,
      send: nothing,
      after: () => nothing,
      choose: Math.min,
      save: nothing,
      observe: nothing,
    },
    { incarnation: 0, changes: true, onHalt: why => expect.fail(why.message) },
  )
  host.start()
  host.sendSignal(rec({ kind: 'Add', n: 2 }))
  host.configure('Adder', { factor: 3 })
  for (let i = 0; i < steps; i++) host.sendSignal(rec({ kind: 'Add', n: 1 }))
  time += 1000
  expect(host.fire('Adder', rec({ kind: 'rest', n: 2 }))).toBe(true)
  host.stop(true)
  trace.close()
  return [file, `${file}.1`]
}

test('the two files of a trace that was rotated once are checked as a whole, in either order', () => {
  const files = recorded('once', 25)
  for (const given of [files, files.toReversed()])
    expect(conform(given, release)).toMatchObject({
      judgement: 'accepted',
      events: 30,
      lives: 1,
      crashes: 0,
      notes: [],
    })
})

test('a long trace stays within its limit, and is replayed from a snapshot with its timers and configuration', () => {
  const files = recorded('long', 500)
  for (const file of files) expect(statSync(file).size).toBeLessThan(limit / 2 + 500)
  for (const given of [files, [files[0]], [files[1]]])
    expect(conform(given, release)).toMatchObject({
      judgement: 'accepted',
      gaps: expect.arrayContaining([expect.objectContaining({ why: 'its trace begins while it runs' })]),
    })
})

test('an edited snapshot is rejected, one of other types is an error, and a gap between files is named', () => {
  const [file] = recorded('edited', 500)
  const text = readFileSync(file, 'utf8')
  copyFileSync(recorded('early', 25)[1], `${file}.1`)
  expect(JSON.stringify(conform([file, `${file}.1`], release))).toMatch(/accepted.*a part of its trace is missing/)
  writeFileSync(file, text.replace('"total":', '"total":1'))
  expect(conform([file], release).judgement).toBe('rejected')
  writeFileSync(file, text.replace('"Used"', '"Gone"'))
  expect(conform([file], release)).toMatchObject({ reasons: ['node 1: Adder.phase cannot be "Gone"'] })
})

test('any snapshot is decoded to what it says, or refused at its field', async () => {
  const anything = fc.oneof(fc.jsonValue(), fc.array(fc.jsonValue()), fc.nat())
  const property = fc.property(fc.constantFrom('phase', 'total', 'armed'), anything, (name, value) => {
    const snapshot = { Adder: { phase: 'Used', total: 1, armed: [{ kind: 'rest', n: 1 }], [name]: value as Json } }
    const state = decodeSnapshot(stack, snapshot)
    if ('why' in state) expect(state.path.at(-1)).toBe(name)
    else expect(JSON.stringify(encodeSnapshot(stack, state))).toBe(JSON.stringify(snapshot))
  })
  await fc.assert(property, { seed: 42 })
})
