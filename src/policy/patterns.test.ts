import { expect, test } from 'vitest'
import { Intractable } from './intractable.ts'
import { fitting } from './patterns.ts'

test('a pattern fits names, or all others, or nothing when it is none', () => {
  const names = ['web-1', 'web-2', 'db']
  expect(fitting('^web-', names)).toEqual([true, true, false])
  expect(fitting('!^web-', names)).toEqual([false, false, true])
  expect(fitting('web-(', names)).toEqual([false, false, false])
})

test('a pattern that goes on for ever is stopped', () => {
  expect(() => fitting('^(a+)+$', [`${'a'.repeat(64)}b`])).toThrow(Intractable)
})
