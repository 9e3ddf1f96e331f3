import { expect, test, vi } from 'vitest'
import { reporting } from './reporting.ts'

test('an error in a report is logged once, and goes no further', () => {
  const log = vi.fn()
  const handle = reporting(log, { handlerFor: () => signal => signal.missing.field }).handlerFor('Planned')
  for (const _ of [1, 2]) handle({})
  expect(log.mock.calls).toEqual([['internal', expect.stringMatching(/error in Muster: TypeError/), 'error']])
})
