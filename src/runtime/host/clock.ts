import { after } from './timer.ts'

/** Time as one process sees it. Services use no other, so that they run in simulated time as well. */
export interface Clock {
  /** Milliseconds on the monotonic clock, which the processes of a machine share. */
  readonly now: () => number
  /** Milliseconds since 1970. It may step in either direction. */
  readonly wall: () => number
  /** Calls `fire` once, `ms` from now or later; returns what cancels that. */
  readonly after: (ms: number, fire: () => void) => () => void
  /** Calls `run` once the current event has been handled. */
  readonly soon: (run: () => void) => void
}

export const realClock: Clock = {
  now: () => {
    const [seconds, nanoseconds] = process.hrtime()
    return seconds * 1e3 + nanoseconds / 1e6
  },
  wall: () => Date.now(),
  after,
  soon: run => void setImmediate(run),
}

/** Fires every `ms`; returns what cancels that. */
export function every(clock: Clock, ms: number, fire: () => void): () => void {
  let cancel = clock.after(ms, function tick(): void {
    cancel = clock.after(ms, tick)
    fire()
  })
  return () => cancel()
}

/** What `event` resolves with, or `undefined` after `ms`. */
export function atMost<T>(clock: Clock, ms: number, event: Promise<T>): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const cancel = clock.after(ms, () => resolve(undefined))
    event.finally(cancel).then(resolve, reject)
  })
}
