import { expect, test } from 'vitest'
import { watchSite } from './site.ts'

test('a floating member surveys again until its node has the grants of a new ring', async () => {
  const answers = [
    { synchronized: false, grants: {} },
    { synchronized: true, grants: { shop: 9000 } },
  ]
  const cib = { survey: async () => ({ partition: null, properties: {}, ...answers.shift() }) }
  // The periodic survey never comes.
  const clock = { after: (ms, fire) => ms < 1000 && fire() }
  await watchSite({ system: { clock }, serve: () => {} }, () => cib, true).readInheritance()
  expect(answers).toEqual([])
})
