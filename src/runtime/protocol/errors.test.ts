import { expect, test } from 'vitest'
import { codeOf, withCode } from './errors.ts'
import { readRequest } from './request.ts'

test('every error leaves the daemon with a code, and no other answer gets one', () => {
  const answerTo = (line: string) => withCode(readRequest(line))
  expect(answerTo('{"do":"dance"}')).toMatchObject({ code: 'unsupported' })
  expect(answerTo('{"do":"status","loud":true}')).toMatchObject({ code: 'unsupported' })
  expect(answerTo('{"do":"join"}')).toMatchObject({ code: 'invalid' })
  expect(withCode({ error: 'the disk is full' })).toEqual({ error: 'the disk is full', code: 'failed' })
  expect(withCode({ done: true })).toEqual({ done: true })
})

test('the code decides, whatever the text says', () => {
  expect(codeOf({ error: 'another change came first', code: 'stale' })).toBe('stale')
  expect(codeOf({ error: 'stale version is no valid name', code: 'failed' })).toBe('failed')
})

test.each([
  ['"do" must be one of status, cut', 'unsupported'],
  ['cib-patch takes no "dryRun"', 'unsupported'],
  ['the node is starting', 'starting'],
  ['this node runs no resources: muster node --cib FILE does', 'no-resources'],
  ['stale version: the change is for epoch 0, and the CIB has epoch 1', 'stale'],
  ['the request was not confirmed by all members, and may still take effect: check, and try again', 'unconfirmed'],
  ['there is no node delta', 'failed'],
])('the error %j of an older daemon has the code %s', (error, code) => {
  expect(codeOf({ error })).toBe(code)
})
