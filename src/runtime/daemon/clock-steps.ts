import { rec } from '../../core/value.ts'
import { every } from '../host/clock.ts'
import type { Host } from '../host/host.ts'
import type { Log } from '../host/log.ts'
import type { Service } from './service.ts'
import type { System } from './system.ts'

const intervalMs = 2000
/** A smaller difference may be an error of the readings. */
const leastChangeMs = 100
/** The uptime has hundredths of a second, so two readings of a machine that was never suspended differ too. */
const leastSuspensionMs = 50
/** A time service corrects smaller errors in normal operation. */
const leastStepMs = 1500

export interface ClockWatch extends Service {
  /** To be called before each input, so that no machine acts on a timer that has run out in a suspension. */
  readonly check: () => void
}

/**
 * Watches the offset of the wall clock from the monotonic clock, which stands still while the machine is suspended. The hosts' timers
 * count a suspension, and their machines are told of any other step forward.
 */
export function watchClock(
  { clock, suspended }: Pick<System, 'clock' | 'suspended'>,
  hosts: Iterable<Pick<Host, 'elapse' | 'sendSignal'>>,
  log: Log,
): ClockWatch {
  let [offset, counted] = [clock.wall() - clock.now(), suspended()]

  function compare(): void {
    const [before, wall, after] = [clock.now(), clock.wall(), clock.now()]
    // A pause between the readings would look like a step.
    if (after - before > leastChangeMs / 2) return
    const step = wall - after - offset
    offset += step
    if (Math.abs(step) < leastChangeMs) return
    const uncounted = suspended() - counted
    const slept = uncounted < leastSuspensionMs ? 0 : uncounted
    counted += slept
    if (Math.abs(step) >= leastStepMs) {
      const cause = slept >= leastStepMs ? ', because the machine was suspended' : ''
      log('clock', `the clock was stepped by ${step > 0 ? '+' : ''}${Math.round(step / 1000)} s${cause}`, 'warning')
    }
    if (slept > 0) for (const host of hosts) host.elapse(slept)
    if (step - slept >= leastStepMs) for (const host of hosts) host.sendSignal(rec({ kind: 'ClockStepped' }))
  }

  return {
    check: () => void (Math.abs(clock.wall() - clock.now() - offset) >= leastChangeMs && compare()),
    close: every(clock, intervalMs, compare),
  }
}
