import { expect, test } from 'vitest'
import { exitCodeOf, type Part } from './part.ts'

const good: Part = { what: 'check', good: true, told: '' }
const failed: Part = { ...good, good: false }
const late: Part = { ...failed, timedOut: true }

test('a timeout makes the tour exit with 2, unless something else has failed', () => {
  expect(exitCodeOf([good, good])).toBe(0)
  expect(exitCodeOf([good, late])).toBe(2)
  expect(exitCodeOf([failed, late])).toBe(1)
})
