import { expect, test } from 'vitest'
import { setOf } from '../../core/value.ts'
import { familyWatch } from './address-family.ts'

test.each([
  [[1], 1],
  [[1, 2], 0],
])('on a ring of %j, the other family is named %i times', (members, times) => {
  const [timers, logged] = [[], []]
  const watch = familyWatch(6, 1000, { after: (_, run) => timers.push(run) }, (_, text) => logged.push(text))
  for (const ids of [members, [1]]) watch.handlerFor('Regular')({ members: setOf(ids) })
  for (const run of timers) run()
  expect(logged).toEqual(Array(times).fill(expect.stringContaining('set ip_version: ipv4')))
  expect(watch.notes()).toEqual(logged)
})
