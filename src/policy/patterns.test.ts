import { expect, test } from 'vitest'
import { Intractable } from './intractable.ts'
import { fitting } from './patterns.ts'

test('a pattern matches names, can be inverted, and matches nothing if it is invalid', () => {
  const names = ['web-1', 'web-2', 'db']
  expect(fitting('^web-', names)).toEqual([true, true, false])
  expect(fitting('!^web-', names)).toEqual([false, false, true])
  expect(fitting('web-(', names)).toEqual([false, false, false])
})

test('a pattern that takes too long is interrupted', () => {
  expect(() => fitting('^(a+)+$', [`${'a'.repeat(64)}b`])).toThrow(Intractable)
})
