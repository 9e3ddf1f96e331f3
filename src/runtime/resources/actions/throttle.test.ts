import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { realClock } from '../../host/clock.ts'
import { operation } from '../agents/testing/operations.ts'
import { createThrottle } from './throttle.ts'

beforeEach(() => vi.useFakeTimers())
afterEach(() => vi.useRealTimers())

/** Two cores, in simulated time. Every action takes the given time. */
function stage(ms = 600_000) {
  const running = new Set<string>()
  const counts = { most: 0, done: 0 }
  const throttle = createThrottle(
    async ({ resource, task }) => {
      counts.most = Math.max(counts.most, running.add(`${task} ${resource}`).size)
      await new Promise(resolve => setTimeout(resolve, ms))
      running.delete(`${task} ${resource}`)
      counts.done++
      return { status: 0, code: 0 }
    },
    realClock,
    2,
  )
  const burst = (count: number, task: string, interval = 0) => {
    for (let i = 0; i < count; i++) void throttle.run(operation(task, { resource: `r${i}`, interval }), 0)
  }
  return { ...throttle, running, counts, burst }
}

test('400 starts run four at a time', async () => {
  const { burst, counts } = stage(1_000)
  burst(400, 'start')
  await vi.advanceTimersByTimeAsync(100_000)
  expect(counts).toEqual({ most: 4, done: 400 })
})

test.each(['stop', 'demote', 'notify'])('a %s begins at once behind slow starts, probes and monitors', task => {
  const { burst, run, running } = stage()
  burst(400, 'start')
  burst(400, 'monitor')
  burst(400, 'monitor', 5_000)
  void run(operation(task), 0)
  expect(running).toContain(`${task} web`)
})

test.each([
  ['monitor', 5_000, 250],
  ['stop', 0, 500],
])('20 calls of %s that hang at the same moment delay another only briefly', async (task, interval, ms) => {
  const { burst, run, running } = stage()
  burst(20, task, interval)
  void run(operation(task, { interval }), 0)
  await vi.advanceTimersByTimeAsync(ms)
  expect(running).toContain(`${task} web`)
})

test('a start that a stop waits for leaves the queue', () => {
  const { burst, expedite, running } = stage()
  burst(400, 'start')
  expedite('r399')
  expect([...running].slice(4)).toEqual(['start r399'])
})

test('a start-delay passes first, and ends with a stop or with the node', async () => {
  const { run, running, close } = stage()
  const monitors = [1, 2].map(interval => run(operation('monitor', { interval }), 3_000))
  void run(operation('start', { resource: 'db' }), 3_000)
  void run(operation('start', { resource: 'late' }), 4_000)
  void run(operation('stop'), 0)
  expect(await Promise.all(monitors)).toMatchObject([{ status: 1 }, { status: 1 }])
  await vi.advanceTimersByTimeAsync(3_000)
  close()
  await vi.advanceTimersByTimeAsync(3_000)
  expect([...running]).toEqual(['stop web', 'start db'])
})
