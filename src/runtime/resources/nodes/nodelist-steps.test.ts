import { expect, test } from 'vitest'
import { whyNotOneStep } from './nodelist-steps.ts'

const ids = (digits: string) => [...digits].map(Number)

test.each([
  ['123', '1234', '123', /^$/],
  ['123', '12', '123', /^$/],
  ['1', '123', '1', /^$/],
  ['12', '123', '1', /^$/],
  ['1234', '123', '123', /^$/],
  ['1', '1234', '1', /at once/],
  ['123', '12345', '123', /adds node 4 and adds node 5 at once/],
  ['123', '124', '123', /adds node 4 and removes node 3 at once/],
  ['1234', '12', '1234', /removes node 3 and removes node 4 at once/],
  ['1234', '124', '123', /node 4 was added and has not joined/],
])('the nodelist %s becomes %s, when %s have joined: %s', (before, now, joined, why) => {
  expect(whyNotOneStep(ids(before), ids(now), ids(joined)) ?? '').toMatch(why)
})
