import { expect, test } from 'vitest'
import { random } from '../../../core/random.ts'
import { createDisk } from '../../../simulate/cluster/hosts/disk.ts'
import { realClock } from '../../host/clock.ts'
import { emptyMemory } from '../testing/records.ts'
import { recordHalt, takeHaltRecord } from './halt-record.ts'

test('only the next daemon of the same boot learns of a halt', () => {
  const files = createDisk(random(1), () => 0, { full: () => false, fsyncFails: () => false })
  const memory = emptyMemory()
  const at = (now, boot = 'first') => ({
    files,
    memoryOf: () => memory,
    bootId: () => boot,
    clock: { ...realClock, now: () => now },
  })
  recordHalt('/state', at(1000))
  expect([takeHaltRecord('/state', at(6000)), takeHaltRecord('/state', at(7000))]).toEqual([5000, undefined])
  recordHalt('/state', at(1000))
  expect(takeHaltRecord('/state', at(6000, 'second'))).toBeUndefined()
  // Release 0.6.0 has left this one.
  files.write('/state/halted', JSON.stringify({ boot: 'first', at: 1000 }))
  expect([takeHaltRecord('/state', at(3000)), takeHaltRecord('/state', at(4000))]).toEqual([2000, undefined])
})
