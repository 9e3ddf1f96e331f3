import { expect, test } from 'vitest'
import type { Ask } from '../shared/live.ts'
import { watchFencing } from './fenced.ts'

test('an old fencing does not count as new when its target leaves the CIB, and so loses its name', async () => {
  const fencing = (target: string, at: string) => ({ target, at, action: 'reboot', status: 'success', via: 'device' })
  let events = [fencing('compute5', '10:00')]
  const fencedSince = await watchFencing((async () => ({ events })) as Ask)
  events = [fencing('node 105', '10:00'), fencing('beta', '10:10')]
  expect(await fencedSince()).toEqual(['beta'])
})
