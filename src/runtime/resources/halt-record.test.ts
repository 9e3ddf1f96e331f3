import { expect, test } from 'vitest'
import { random } from '../../core/random.ts'
import { createDisk } from '../../simulate/cluster/disk.ts'
import { realClock } from '../host/clock.ts'
import { recordHalt, takeHaltRecord } from './halt-record.ts'

test('only the next daemon of the same boot learns of a halt', async () => {
  const files = createDisk(random(1), () => 0, { full: () => false, fsyncFails: () => false })
  const at = (now, boot = 'first') => ({ files, bootId: () => boot, clock: { ...realClock, now: () => now } })
  await recordHalt('/state', at(1000))
  expect([takeHaltRecord('/state', at(6000)), takeHaltRecord('/state', at(7000))]).toEqual([5000, undefined])
  await recordHalt('/state', at(1000))
  expect(takeHaltRecord('/state', at(6000, 'second'))).toBeUndefined()
})
