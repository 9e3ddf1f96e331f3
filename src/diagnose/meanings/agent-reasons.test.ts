import { expect, test } from 'vitest'
import { commonReasons } from './agent-reasons.ts'
import { reasonExplanationOf } from './lookup.ts'

/** One composed reason for each row, in the order of the table. */
const samples = [
  'This agent does not support clone mode',
  'Clone options misconfigured.',
  'Please set OCF_RESKEY_device',
  "User shop doesn't exist",
  'start must be run as root',
  'Directory /run/shop is not writable by shop',
  '/srv/shop does not exist',
  'shop is still running',
  'shop could not be started',
]

test('each row is reached', () => {
  expect(samples.map(one => reasonExplanationOf(one)?.text)).toEqual(commonReasons.map(([, text]) => text))
})

test.each(['shop is not running', 'the query gave no rows'])('"%s" is none of these', reason => {
  expect(reasonExplanationOf(reason)).toBeUndefined()
})
