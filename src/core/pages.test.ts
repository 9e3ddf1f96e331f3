import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { dropKeys, keepKeys, put } from './ops.ts'
import { mapOf, same, setOf } from './value.ts'

const first = Array.from({ length: 400 }, (_, i) => [1000 + 10 * i, 0] as const)

test('a large map behaves like a Map under writes and deletes, and old versions are unchanged', async () => {
  // Runs of neighbouring keys split pages, and empty them.
  const run = fc.record({ from: fc.nat(6000), count: fc.nat(200), by: fc.constantFrom(1, -1, 10), gone: fc.boolean() })
  await fc.assert(
    fc.property(fc.array(run, { maxLength: 12 }), runs => {
      let map = mapOf<number, number>(first)
      const twin = new Map<number, number>(first)
      const earlier = runs.map(({ from, count, by, gone }, round) => {
        for (let i = 0, k = from - (from % 10); i < count; i++, k += by) {
          map = gone ? dropKeys(map, setOf([k])) : put(map, k, round)
          if (gone) twin.delete(k)
          else twin.set(k, round)
        }
        return [map, new Map(twin)] as const
      })
      return earlier.every(
        ([one, like]) =>
          one.size === like.size &&
          [...like].every(([k, value]) => one.get(k) === value) &&
          !one.has(0.5) &&
          keepKeys(one, setOf([1000, 7000])).size === Number(like.has(1000)) + Number(like.has(7000)) &&
          same(one, mapOf(like)),
      )
    }),
    { numRuns: 20 },
  )
  const map = put(mapOf<number, number>(first), 1, 1)
  expect(dropKeys(map, setOf([2]))).toBe(map)
})
