import { after } from './timer.ts'

/** The clock of one process. Services use no other clock, so they also run in simulated time. */
export interface Clock {
  /** Milliseconds on the monotonic clock, which the processes of a machine share. */
  readonly now: () => number
  /** Milliseconds since 1970. It may step in either direction. */
  readonly wall: () => number
  /** Calls `fire` once, no earlier than `ms` from now. Returns a function that cancels the timer. */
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

/** Calls `fire` every `ms`. Returns a function that cancels the timer. */
export function every(clock: Clock, ms: number, fire: () => void): () => void {
  let cancel = clock.after(ms, function tick(): void {
    cancel = clock.after(ms, tick)
    fire()
  })
  return () => cancel()
}

/** Resolves with the result of `event`, or with `undefined` after `ms`. */
export function awaitWithTimeout<T>(clock: Clock, ms: number, event: Promise<T>): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const cancel = clock.after(ms, () => resolve(undefined))
    event.finally(cancel).then(resolve, reject)
  })
}
