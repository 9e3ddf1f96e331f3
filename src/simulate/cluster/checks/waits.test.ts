import { expect, test } from 'vitest'
import { availabilityLines } from '../../../report/cluster-simulation.ts'
import { factsOf } from '../cib.ts'
import { type Run, runSchedule } from '../run.ts'
import type { Fault } from '../schedule.ts'
import type { Tally } from '../simulate.ts'
import { shippedSpec } from '../spec.ts'
import { pair } from '../testing/pair.ts'

const spec = await shippedSpec()
const setup = pair({ quorum: 'device {\nmodel: net\nvotes: 1\nnet {\nhost: 10.0.0.9\nalgorithm: ffsplit\n}\n}' })

function play(...faults: Fault[]): Promise<Run> {
  return runSchedule({ spec, setup, facts: setup.sites.map(factsOf), seed: 1 }, faults)
}

test.each([
  ['has not acted', 15_000, 0],
  ['has acted', 40_000, 1],
])('the wait for a node that might have acted, and %s, is counted and is no violation', async (_, at, justified) => {
  const { violation, lapses, waits } = await play(
    { at: 15_000, kind: 'power-off', on: ['a1'], ms: 30_000 },
    { at, kind: 'power-off', on: ['a2'] },
  )
  expect([violation, lapses.filter(one => one.property === 'noNeedlessWait')]).toEqual([undefined, []])
  expect(waits).toEqual({ needless: 0, others: 1, justified })
})

test('the report has the share of the other waits, and the lapses by kind', () => {
  const lapses = { 'noNeedlessWait (last to act)': { runs: 1, seed: 7 } }
  expect(availabilityLines({ runs: 10, waits: { needless: 1, others: 3, justified: 2 }, lapses } as Tally)).toEqual([
    'waits beyond the timeouts: 1 needless, and 3 (75 %) for a node or site that might have acted, and had in 2',
    'noNeedlessWait (last to act): in 1 of 10 runs, first with seed 7',
  ])
})
