import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { seed, usually } from '../../../src/testing/random.ts'
import { withComparison } from './simulated.ts'
import { judgeTimeline } from './timeline.ts'

test('the bars and sentences of a timeline agree with the truth of its simulated run', async () => {
  await fc.assert(
    fc.asyncProperty(fc.noShrink(fc.noBias(fc.integer({ min: 50_000_001, max: 60_000_000 }))), run =>
      withComparison(run, comparison => {
        const claims = judgeTimeline(comparison)
        expect(claims.length).toBeGreaterThan(0)
        expect(claims.filter(Boolean)).toEqual([])
      }),
    ),
    { seed, numRuns: usually(3) },
  )
})
