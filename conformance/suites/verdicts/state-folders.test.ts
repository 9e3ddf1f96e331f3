import { expect, test } from 'vitest'
import { drawTrial } from '../../../src/simulate/cluster/simulate.ts'
import { shippedSpec } from '../../../src/simulate/cluster/spec.ts'
import { pair } from '../../../src/simulate/cluster/testing/pair.ts'
import { rejectionIn, withRecordedRun } from './simulated.ts'

test('a copy from before a loss of state is not rejected, although it continues the new count of starts', async () => {
  const ofNode = { on: ['a2'], unit: 'node' }
  const faults = [
    { ...ofNode, at: 10_000, kind: 'state-torn', ms: 500 },
    { ...ofNode, at: 15_000, kind: 'sigterm', ms: 15_000 },
    { ...ofNode, at: 28_000, kind: 'state-stale', amount: 20, ms: 500 },
  ]
  const trial = { ...drawTrial({ spec: await shippedSpec(), setup: pair({ size: 2 }) }, 1), faults }
  await withRecordedRun(trial, async ({ run, check }) => {
    expect(run.violation).toBeUndefined()
    const verdicts = await check(['a1'])
    expect(rejectionIn(verdicts)).toBeUndefined()
    expect(JSON.stringify(verdicts)).toContain('something is unrecorded between its stop and its start')
  })
})
