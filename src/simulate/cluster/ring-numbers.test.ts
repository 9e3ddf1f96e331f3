import { expect, test } from 'vitest'
import { factsOf } from './cib.ts'
import { runSchedule } from './run.ts'
import type { Fault } from './schedule.ts'
import { shippedSpec } from './spec.ts'
import { pair } from './testing/pair.ts'

const spec = await shippedSpec()
const setup = pair({ size: 3, hosts: 'a1 a2 a3', fencing: false })

/** a1 returns with a high ring number, and stores a change. The others lose power before they have saved either, and continue below it. */
const interrupted: readonly Fault[] = [
  { at: 10_000, kind: 'kill', unit: 'node', on: ['a1'], ms: 5000 },
  { at: 14_500, kind: 'disk-hangs', on: ['a2', 'a3'], ms: 11_000 },
  { at: 22_000, kind: 'standby', on: ['a1'], subject: 'a1', ms: 100_000 },
  { at: 25_000, kind: 'power-off', on: ['a1'], ms: 60_000 },
  { at: 25_000, kind: 'power-off', on: ['a2', 'a3'], ms: 2000 },
]
const change: Fault = { at: 65_000, kind: 'standby', on: ['a2'], subject: 'a2', ms: 100_000 }

test.each([
  ['an acknowledged change', [change], 1],
  ['the CIB that the others have used', [], 0],
])('an unconfirmed change on a ring with a higher number does not replace %s', async (_, later, epoch) => {
  const trial = { spec, setup, facts: setup.sites.map(factsOf), seed: 1 }
  const lines: string[] = []
  const { violation } = await runSchedule(trial, [...interrupted, ...later], line => lines.push(line))
  expect(violation).toBeUndefined()
  expect(lines.join('\n')).toMatch(new RegExp(`a1: CIB synchronised: epoch ${epoch} .* replaces epoch 1`))
})

/** The same, but a ring of a1 and a2 has used the change before the power fails. */
const used: readonly Fault[] = [
  { at: 10_000, kind: 'kill', unit: 'node', on: ['a1'], ms: 5000 },
  { at: 14_500, kind: 'disk-hangs', on: ['a2', 'a3'], ms: 21_000 },
  { at: 22_000, kind: 'standby', on: ['a1'], subject: 'a1', ms: 100_000 },
  { at: 23_000, kind: 'power-off', on: ['a3'], ms: 14_000 },
  { at: 35_000, kind: 'power-off', on: ['a1'], ms: 60_000 },
  { at: 35_000, kind: 'power-off', on: ['a2'], ms: 2000 },
]
const unconfirmed: readonly Fault[] = [
  { at: 90_000, kind: 'disk-hangs', on: ['a3'], ms: 20_000 },
  { at: 91_000, kind: 'standby', on: ['a2'], subject: 'a3', ms: 100_000 },
]

test.each([
  ['an acknowledged change', [], 1],
  ['an unconfirmed change that follows an acknowledged one', unconfirmed, 2],
])('a used change on a ring with a higher number does not replace %s', async (_, later, epoch) => {
  const trial = { spec, setup, facts: setup.sites.map(factsOf), seed: 1 }
  const lines: string[] = []
  const { violation } = await runSchedule(trial, [...used, change, ...later], line => lines.push(line))
  expect(violation).toBeUndefined()
  expect(lines.join('\n')).toMatch(
    new RegExp(`a1: CIB synchronised: epoch ${epoch} \\(ring 2\\.\\w+\\) replaces epoch 1`),
  )
})
