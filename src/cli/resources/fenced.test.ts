import { expect, test } from 'vitest'
import type { Ask } from '../shared/live.ts'
import { stopAll } from './actions.ts'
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

test('stop-all warns of a node that was fenced because a stop has failed, before it stops the daemons', async () => {
  const events: object[] = []
  let hasStopped = false
  const node = (async ({ do: verb, dryRun }: { readonly do: string; readonly dryRun?: boolean }) => {
    if (hasStopped) throw new Error('no daemon listens')
    hasStopped = verb === 'resources-stop-all' && !dryRun
    if (verb === 'resources-wait')
      events.push({ target: 'beta', at: new Date(Date.now() + 1000).toJSON(), status: 'success' })
    return verb === 'fence-history' ? { events: [...events] } : { done: true }
  }) as Ask
  expect((await stopAll(1000).make(node)).warnings).toEqual(['beta was fenced meanwhile (muster fence history)'])
  expect(hasStopped).toBe(true)
})
