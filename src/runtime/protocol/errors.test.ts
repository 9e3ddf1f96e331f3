import { expect, test } from 'vitest'
import { withCode } from './errors.ts'
import { readRequest } from './request.ts'

test('every error leaves the daemon with a code, and no other answer gets one', () => {
  const answerTo = (line: string) => withCode(readRequest(line))
  expect(answerTo('{"do":"dance"}')).toMatchObject({ code: 'unsupported' })
  expect(answerTo('{"do":"status","loud":true}')).toMatchObject({ code: 'unsupported' })
  expect(answerTo('{"do":"join"}')).toMatchObject({ code: 'invalid' })
  expect(withCode({ error: 'the disk is full' })).toEqual({ error: 'the disk is full', code: 'failed' })
  expect(withCode({ done: true })).toEqual({ done: true })
})
