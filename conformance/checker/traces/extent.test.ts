import { expect, test } from 'vitest'
import { Extent } from './extent.ts'

test('a period ends with the last event, although the clock was ahead before', () => {
  const extent = new Extent(0, { messages: 0, lost: 0, duplicated: 0, reordered: 0 })
  for (const time of [1000, 31_536_000_000, 3000]) extent.reach(1, time)
  extent.reach(2, 2000)
  expect(extent.coverage(new Map(), undefined).period).toEqual({ from: 1000, until: 3000 })
})
