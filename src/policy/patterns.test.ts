import { expect, test } from 'vitest'
import { Intractable } from './intractable.ts'
import { matchPattern } from './patterns.ts'

test('a pattern matches names, can be inverted, and matches nothing if it is invalid', () => {
  const names = ['web-1', 'web-2', 'db']
  expect(matchPattern('^web-', names)).toEqual([true, true, false])
  expect(matchPattern('!^web-', names)).toEqual([false, false, true])
  expect(matchPattern('web-(', names)).toEqual([false, false, false])
})

test('a pattern that takes too long is interrupted', () => {
  expect(() => matchPattern('^(a+)+$', [`${'a'.repeat(64)}b`])).toThrow(Intractable)
})

test('a pause of the process does not count against a pattern', () => {
  let pauses = 1
  const name = {
    toString: () => {
      if (pauses-- > 0) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)
      return 'web'
    },
  }
  expect(matchPattern('.*', [name as string])).toEqual([true])
})
