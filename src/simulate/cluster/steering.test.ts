import { expect, test } from 'vitest'
import { runSchedule } from './run.ts'
import { drawTrial } from './simulate.ts'
import { shippedSpec } from './spec.ts'
import { createSteering, type Lineage, runCovered } from './steering.ts'

const spec = await shippedSpec()

test('a steered run is repeated exactly from its seed and variant, and needs no coverage for that', async () => {
  const steering = createSteering(1)
  const tried: Lineage[] = []
  while (!tried.at(-1)?.variant.length) {
    const lineage = steering.next()
    const trial = drawTrial({ spec }, lineage.seed, lineage.variant)
    const { features, ...run } = await runCovered(trial)
    steering.learn(lineage, { ...run, features })
    tried.push(lineage)
    if (lineage.variant.length === 0) continue
    const again = drawTrial({ spec }, lineage.seed, lineage.variant)
    expect(await runSchedule(again, again.faults)).toEqual(run)
  }
})

test('only a run that reaches a new feature gets variants', async () => {
  const steering = createSteering(1)
  const trial = { ...drawTrial({ spec }, 1), faults: [] }
  steering.learn({ seed: 1, variant: [] }, await runCovered(trial))
  const idle = steering.features()
  steering.learn({ seed: 2, variant: [] }, await runCovered(trial))
  expect(steering.features()).toBe(idle)
  steering.learn(
    { seed: 3, variant: [] },
    await runCovered({ ...trial, faults: [{ at: 9000, kind: 'power-off', on: ['a1'], ms: 100 }] }),
  )
  expect(steering.features()).toBeGreaterThan(idle)
  const variants = Array.from({ length: 200 }, steering.next).filter(one => one.variant.length > 0)
  expect(new Set(variants.map(one => one.seed))).toEqual(new Set([1, 3]))
})
