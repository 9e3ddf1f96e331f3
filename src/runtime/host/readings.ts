/*
 * Keeps the raw reading beside a signal that the runtime has computed from it. The trace records both in one event, and `muster conform`
 * derives the signal again by other code.
 */
import type { Named } from '../../core/machine.ts'
import type { Reading, Readings } from '../../trace/readings.ts'
import type { Clock } from './clock.ts'

const readings = new WeakMap<Named, Reading>()

export function withReading<S extends Named, K extends keyof Readings>(signal: S, of: K, values: Readings[K]): S {
  readings.set(signal, { kind: 'reading', of, ...values } as unknown as Reading)
  return signal
}

export function readingOf(signal: Named): Reading | undefined {
  return readings.get(signal)
}

/** Reads the system clock once, for a signal that states the time. */
export function dated<S extends Named>(clock: Pick<Clock, 'wall'>, signalAt: (clock: Pick<Clock, 'wall'>) => S): S {
  const wall = clock.wall()
  const values = { wall: Math.floor(wall), zone: Math.round(60 * new Date(wall).getTimezoneOffset()) }
  return withReading(signalAt({ wall: () => wall }), 'time', values)
}
