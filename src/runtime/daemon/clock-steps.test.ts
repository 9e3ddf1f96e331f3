import { expect, test, vi } from 'vitest'
import { watchClock } from './clock-steps.ts'

/** A machine whose uptime has hundredths of a second, as on Linux. */
function watched(start) {
  const time = { now: start, lead: 0, slept: 0 }
  const clock = { now: () => time.now, wall: () => time.now + time.slept + time.lead, after: () => () => undefined }
  const suspended = () => 10 * Math.floor((time.now + time.slept) / 10) - time.now
  const host = { elapse: vi.fn(), sendSignal: vi.fn() }
  return { time, host, check: watchClock({ clock, suspended }, [host], () => undefined).check }
}

test.each([3_600_000, -3_600_000])('a step of the clock by %d ms moves no timer, whatever the uptime rounds', lead => {
  const { time, host, check } = watched(1009)
  Object.assign(time, { now: 2001, lead })
  check()
  expect(host.elapse).not.toHaveBeenCalled()
  expect(host.sendSignal).toHaveBeenCalledTimes(lead > 0 ? 1 : 0)
})

test.each([100, 30_000])('timers count a suspension of %d ms', slept => {
  const { time, host, check } = watched(1000)
  Object.assign(time, { now: 2009, slept })
  check()
  expect(host.elapse.mock.calls).toEqual([[slept - 9]])
  expect(host.sendSignal).not.toHaveBeenCalled()
})
