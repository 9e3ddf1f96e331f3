import { expect, test } from 'vitest'
import { bench } from './testing/operations.ts'

test('the plugin null accepts the nodes of its host list, and no other', async () => {
  const { executor } = bench()
  const device = { resource: 'st', type: 'null', parameters: new Map([['hostlist', 'alpha beta']]) }
  const codeOf = async (action, name) =>
    (await executor.fence({ device, action, target: { name, id: 2 }, timeout: 20_000 })).code
  expect([await codeOf('list', 'beta'), await codeOf('list', 'gamma'), await codeOf('reboot', 'beta')]).toEqual([
    0, 1, 0,
  ])
})
