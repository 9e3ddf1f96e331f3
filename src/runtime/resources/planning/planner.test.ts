import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { coldStart } from '../../../../gen/cluster/planner/workload.ts'
import { idleInput, planTransition } from '../../../../gen/cluster/planner.ts'
import { key, List, mapOf, rec, setOf } from '../../../core/value.ts'
import { cib, clusterIn, trial } from '../testing/cib.ts'
import { realPlanner } from './planner.ts'
import { transfer } from './transfer.ts'

const name = 'cluster/planner.planTransition'

test('a thread computes the same plan, and passes on its errors', async () => {
  const argument = idleInput(coldStart(clusterIn(cib(trial('web'))).cib))
  const plan = await realPlanner.inThread({ name, argument, compute: expect.unreachable })
  expect(plan.steps.size).toBeGreaterThan(0)
  expect(key(plan)).toBe(key(planTransition(argument)))
  await expect(realPlanner.inThread({ name, argument: 1, compute: expect.unreachable })).rejects.toThrow(TypeError)
})

test('an endless computation is interrupted', () => {
  const compute = () => {
    for (;;);
  }
  expect(realPlanner.within(5, { name, argument: 1, compute })).toBeUndefined()
})

test('any value passes to a thread, and comes back as the very same', async () => {
  const { value } = fc.letrec(tie => ({
    value: fc.oneof(
      { maxDepth: 4 },
      fc.oneof(fc.integer(), fc.string(), fc.boolean(), fc.constant(null)),
      fc.array(tie('value')).map(items => new List(items)),
      fc.array(fc.integer()).map(setOf),
      fc.array(fc.tuple(fc.string(), tie('value'))).map(mapOf),
      fc.record({ kind: fc.string(), part: tie('value') }, { requiredKeys: [] }).map(rec),
    ),
  }))
  const large = new List(Array.from({ length: 60_000 }, (_, i) => List.of(i)))
  const pass = (from, to, one) => [...from.write(List.of(one))].map(to.read).at(-1).at(0)
  const property = fc.property(value, one => {
    const [here, there] = [transfer(), transfer()]
    const copy = pass(here, there, one)
    return key(copy) === key(one) && pass(there, here, copy) === one
  })
  await fc.assert(property, { examples: [[large]] })
})

test('an abandoned plan is not computed on this thread instead', async () => {
  const call = { name, argument: 1, compute: expect.unreachable }
  await expect(realPlanner.inThread(call, AbortSignal.abort(new Error('abandoned')))).rejects.toThrow('abandoned')
})
