import { expect, onTestFinished, test, vi } from 'vitest'
import { maxTurnMs, Quota } from './quota.ts'

const mebibyte = 2 ** 20

function clients(count: number, unread = 0) {
  const quota = new Quota(mebibyte)
  const all = Array.from({ length: count }, () => ({ unread: () => unread, beginTurn: vi.fn(), evict: vi.fn() }))
  for (const one of all) quota.add(one)
  return { quota, all }
}

test('clients that do not read get no more answers once they hold 4 MiB together, and others still do', () => {
  for (const [count, allowed] of [
    [4, true],
    [5, false],
  ] as const) {
    const { quota, all } = clients(count, mebibyte)
    expect(all.map(one => quota.mayAnswer(one))).toEqual(Array(count).fill(allowed))
    expect(quota.mayAnswer({ unread: () => 100, beginTurn: vi.fn(), evict: vi.fn() })).toBe(true)
  }
})

test('large requests are read one at a time, and a stalled one is evicted only while another waits', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const { quota, all } = clients(2)
  const [first, second] = all as [(typeof all)[0], (typeof all)[0]]
  expect(quota.mayRead(first)).toBe(true)
  vi.advanceTimersByTime(10 * maxTurnMs)
  expect(quota.mayRead(second)).toBe(false)
  expect([first.evict.mock.calls.length, second.beginTurn.mock.calls.length]).toEqual([0, 0])
  vi.advanceTimersByTime(maxTurnMs)
  expect(first.evict).toHaveBeenCalledOnce()
  quota.remove(first)
  expect([second.beginTurn.mock.calls.length, quota.mayRead(second)]).toEqual([1, true])
})
