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

test('a node that joins meanwhile does not take the fencings that it learns of for new ones', async () => {
  const fencing = (target: string, ms: number) => ({
    target,
    at: new Date(Date.now() + ms).toJSON(),
    status: 'success',
  })
  let events = []
  const fencedSince = await watchFencing((async () => ({ events })) as Ask)
  events = [fencing('beta', -3_600_000), fencing('gamma', 1000)]
  expect(await fencedSince()).toEqual(['gamma'])
})
