import { expect, test } from 'vitest'
import { costsOf, recoveryOf } from './costs.ts'

test('a resource with two outages in one incident is named once in each sentence', () => {
  const history = { nameOf: key => key }
  const outage = (from, until, left, reached) => ({
    name: 'db',
    services: [{}],
    from,
    until,
    left,
    reached,
    began: { from },
    ended: { until },
    certain: [],
    checked: from,
    clock: { pace: 1, errorMs: 0 },
  })
  const incident = { outages: [outage(0, 1700, 'elm', 'oak'), outage(3000, 3500, 'oak', 'ash')] }
  expect(recoveryOf(history, incident)).toEqual(['db last started on ash'])
  expect(costsOf({ history }, incident)).toEqual(['db was down for at most 1.7 s at a time'])
})

test('resources that have started on different nodes are each named with their own', () => {
  const outage = (name, reached) => ({ name, services: [{}], from: 0, until: 1000, left: 'gamma', reached })
  const incident = { outages: [outage('site', 'beta'), outage('db', 'alpha')] }
  expect(recoveryOf({ nameOf: key => key }, incident)).toEqual(['site started on beta', 'db started on alpha'])
})
