import { expect, test } from 'vitest'
import { activeTwice, downtime, placements } from './history.ts'

const samples = [
  { at: 0, active: { db: ['op1', 'op2'] } },
  { at: 1000, active: { vip: ['op1'] } },
  { at: 2000, active: {} },
  { at: 2500, active: { 'db.promoted': ['op1', 'op2'] } },
  { at: 4000, active: { vip: ['op2'] } },
  { at: 5000, active: {} },
]

test('a clone may be active twice, but not promoted twice, even for one sample', () => {
  expect(activeTwice(samples, ['db'])).toEqual(['db.promoted was active on op1 and op2 at once'])
  expect(activeTwice(samples, [])).toHaveLength(2)
})

test('downtime counts from the first start to the end of the run', () => {
  expect(downtime(samples, 'vip', 5500)).toBe(2.5)
  expect(downtime(samples, 'http', 5500)).toBeUndefined()
})

test('placements list each move and stop once', () => {
  expect(placements(samples, 'vip')).toEqual(['op1', 'none', 'op2', 'none'])
})
