import { expect, test } from 'vitest'
import { programLine } from './program-line.ts'

test.each([
  ['2026-03-03T10:00:00.5+00:00 alpha crmd notice: notice: do_log: Hello', 'crmd', 'alpha'],
  ['Mar  3 10:00:00 [7] alpha pacemaker-based (cib_op) notice: Hello', 'pacemaker-based', 'alpha'],
  ['pacemaker-controld  [...] notice: Hello', 'pacemaker-controld', undefined],
  ['  (qb_rb_open)    info: Hello', 'pacemaker', undefined],
])('the prefix of %s is removed', (line, program, host) => {
  expect({ ...programLine(line), isGuessed: undefined }).toEqual({ program, host, said: 'Hello' })
})

test.each([
  ['10:00:00 alpha drbd1: Hello', 'alpha', 'drbd1: Hello'],
  ['Mar  3 10:00:00 alpha drbd1: Hello', 'alpha', 'drbd1: Hello'],
  ['block drbd1: Hello', undefined, 'block drbd1: Hello'],
])('%s is of the kernel', (line, host, said) => {
  expect(programLine(line)).toEqual({ program: 'kernel', host, said })
})

test('a sentence that mentions a daemon is no log line', () => {
  expect(programLine('I asked why crmd error: appears')).toBeUndefined()
})
