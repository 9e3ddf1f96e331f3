import { expect, test } from 'vitest'
import { knownFailures } from './known-failures.ts'
import { runSchedule } from './run.ts'
import { drawTrial, isFinding } from './simulate.ts'
import { shippedSpec } from './spec.ts'
import { keptTrial } from './testing/kept-run.ts'
import { pair } from './testing/pair.ts'

const spec = await shippedSpec()

// A random seed has drawn each of these runs. When a repair makes one pass, its entry leaves the list and the run tests a mutant.
test.each(knownFailures)('the known failure $name still violates $harm', async ({ name, harm }) => {
  const trial = { ...keptTrial(`known-${name}`, spec), sought: name }
  const { violation } = await runSchedule(trial, trial.faults)
  expect(violation).toMatchObject({ known: name, property: harm })
  expect([isFinding(violation), isFinding(violation, name)]).toEqual([false, true])
})

test('a sick disk does not excuse a second instance that has another cause', async () => {
  const { violation } = await runSchedule(drawTrial({ spec, setup: pair({ fencing: false }) }, 1), [
    { at: 10_000, kind: 'disk-full', on: ['a1', 'a2'], ms: 20_000 },
    { at: 15_000, kind: 'kill', unit: 'node', on: ['a2'] },
  ])
  expect(violation?.property).toBe('once')
  expect(isFinding(violation)).toBe(true)
})

test('a step also lacks its majority if two members have just restarted, and keep their promise to another site', async () => {
  const trial = keptTrial('step-beside-promises', spec)
  expect((await runSchedule(trial, trial.faults)).known).toMatchObject([{ known: 'step-without-majority' }])
})
