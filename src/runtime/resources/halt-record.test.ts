import { expect, onTestFinished, test, vi } from 'vitest'
import { random } from '../../core/random.ts'
import { createDisk } from '../../simulate/cluster/disk.ts'
import { realClock } from '../host/clock.ts'
import { givingUp, recordHalt, takeHaltRecord } from './halt-record.ts'

test('only the next daemon of the same boot learns of a halt', async () => {
  const files = createDisk(random(1), () => 0, { full: () => false, fsyncFails: () => false })
  const at = (now, boot = 'first') => ({ files, bootId: () => boot, clock: { ...realClock, now: () => now } })
  await recordHalt('/state', at(1000))
  expect([takeHaltRecord('/state', at(6000)), takeHaltRecord('/state', at(7000))]).toEqual([5000, undefined])
  await recordHalt('/state', at(1000))
  expect(takeHaltRecord('/state', at(6000, 'second'))).toBeUndefined()
})

test('after a halt, plans fail while one is overdue', async () => {
  vi.useFakeTimers()
  onTestFinished(() => vi.useRealTimers())
  const { inThread } = givingUp({ inThread: ms => new Promise(done => setTimeout(done, ms, 'plan')) }, realClock)
  const outcomes = []
  for (const ms of [50_000, 1, 1]) {
    outcomes.push(inThread(ms).catch(error => error.message))
    await vi.advanceTimersByTimeAsync(31_000)
  }
  expect(await Promise.all(outcomes)).toEqual([...Array(2).fill('a plan has not ended in 30 s'), 'plan'])
})
