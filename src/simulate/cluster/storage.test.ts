import { expect, test } from 'vitest'
import { runSchedule } from './run.ts'
import { drawTrial } from './simulate.ts'
import { shippedSpec } from './spec.ts'
import { seedOf } from './testing/seeds.ts'

const spec = await shippedSpec()

/** Injects these faults into the first drawn cluster whose summary matches. */
async function play(summary, ...faults) {
  const seed = seedOf(summary)
  const lines = []
  const { violation } = await runSchedule(drawTrial({ spec }, seed), faults, line => lines.push(line))
  return { violated: violation?.property, log: lines.join('\n') }
}

const withSbd = /^a1 a2 a3 with .*by sbd$/
const withDrbd = /^a1 a2 a3 with db-clone on DRBD, fenced by [^(;]*$/

test('a target that has lost the disk is reset by its watchdog before it counts as fenced', async () => {
  const { violated, log } = await play(
    withSbd,
    { at: 20_000, kind: 'kill', unit: 'node', on: ['a2'], ms: 30_000 },
    { at: 20_000, kind: 'sbd-fails', action: 'loses-disk', on: ['a2'], when: 'Shoot', ms: 12_000 },
  )
  expect(violated).toBeUndefined()
  expect(log).toMatch(/a2: \[the watchdog expires\].*a2 is fenced/s)
})

test('a node that was away while sbd was stopped elsewhere does not fence by sbd', async () => {
  const { violated, log } = await play(
    withSbd,
    { at: 15_000, kind: 'sigterm', unit: 'node', on: ['a3'], ms: 17_000 },
    { at: 20_000, kind: 'sbd-stopped', on: ['a2'], ms: 50_000 },
    { at: 30_000, kind: 'partition', on: ['a2'], ms: 30_000 },
  )
  expect(violated).toBeUndefined()
  expect(log).toContain('a3: sbd could not fence a2')
})

test('a node that has left its resources running in maintenance mode is not fenced by sbd', async () => {
  const { violated, log } = await play(
    /^a1 a2 a3 with worker-clone, fenced by sbd$/,
    { at: 15_000, kind: 'maintenance', action: 'cluster', on: ['a1'], ms: 20_000 },
    { at: 20_000, kind: 'sigterm', unit: 'node', on: ['a2'], ms: 50_000 },
    { at: 22_000, kind: 'sbd-stopped', on: ['a2'], ms: 50_000 },
  )
  expect(violated).toBeUndefined()
  expect(log).toContain('sbd could not fence a2')
})

const cut = { at: 20_000, kind: 'replication-cut', on: ['a1'], ms: 60_000 }
const primaryFails = { at: 30_000, kind: 'power-off', on: ['a1'], subject: 'db', aim: 'holder', ms: 40_000 }

test("the ban of DRBD's handler keeps the outdated copy from being promoted", async () => {
  const { violated, log } = await play(withDrbd, cut, primaryFails)
  expect(violated).toBeUndefined()
  expect(log).toContain('[DRBD writes without its peer]')
})

test('an operator who replaces the whole CIB loses that ban', async () => {
  const replace = { at: 25_000, kind: 'replace', action: 'undo', subject: 'db', on: ['a1'], ms: 0 }
  expect((await play(withDrbd, cut, replace, primaryFails)).violated).toBe('current')
})
