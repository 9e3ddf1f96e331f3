import type { Service } from '../daemon/service.ts'
import { type Clock, every } from '../host/clock.ts'
import type { Log } from '../host/log.ts'

const intervalMs = 2000
/** A time service corrects smaller errors in normal operation. */
const leastStepMs = 1500

/** Logs each step of the wall clock, which shows as a change of its offset from the monotonic clock. */
export function clockSteps(clock: Clock, log: Log): Service {
  let offset = clock.wall() - clock.now()
  function compare(): void {
    const [before, wall, after] = [clock.now(), clock.wall(), clock.now()]
    // A pause between the readings would look like a step.
    if (after - before > leastStepMs / 10) return
    const step = wall - after - offset
    offset += step
    if (Math.abs(step) >= leastStepMs)
      log('clock', `the clock was stepped by ${step > 0 ? '+' : ''}${Math.round(step / 1000)} s`, 'warning')
  }
  return { close: every(clock, intervalMs, compare) }
}
