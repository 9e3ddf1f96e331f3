import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { rounded } from './ops.ts'
import { List } from './value.ts'

/** Enough to be kept in parts. */
const many = Array.from({ length: 2000 }, (_, i) => i)

test('a long list behaves like an array under writes and appends, and old versions are unchanged', async () => {
  const step = fc.record({ at: fc.nat(1999), item: fc.nat(), append: fc.boolean() })
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 300 }), steps => {
      const lists = [new List<number>(many)]
      const arrays: number[][] = [many]
      for (const { at, item, append } of steps) {
        const [list, array] = [lists.at(-1) as List<number>, arrays.at(-1) as number[]]
        lists.push(append ? list.append(item) : list.with(at, item))
        arrays.push(append ? [...array, item] : array.with(at, item))
      }
      for (const i of [0, Math.floor(steps.length / 2), steps.length]) {
        const [list, array] = [lists[i] as List<number>, arrays[i] as number[]]
        expect([list.size, list.at(-1), list.at(7), list.at(array.length - 1)]).toEqual([
          ...[array.length, undefined, array[7], array.at(-1)],
        ])
        expect(list.items).toEqual(array)
      }
    }),
    { numRuns: 20 },
  )
})

test('a list keeps its items while its tree grows by levels', () => {
  let list = new List(many.slice(0, 130)).with(0, 0)
  while (list.size < 33_000) list = list.append(list.size)
  expect(list.items.findIndex((item, at) => item !== at)).toBe(-1)
  expect(list.with(32_800, -1).at(32_800)).toBe(-1)
  expect(list.append(0).at(33_001)).toBeUndefined()
})

test('halves are rounded away from zero', () => {
  expect([2.5, -2.5, 0.4, -0.4, 1.6].map(rounded)).toEqual([3, -3, 0, 0, 2])
})
