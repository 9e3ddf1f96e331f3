import { recent } from '../../../gen/ticket/ticket.ts'
import type { Clock } from '../host/clock.ts'

/** The source of the timestamps in authenticated datagrams. */
interface StampClock {
  /** Milliseconds since 1970, for a datagram that is sent now. */
  readonly time: () => number
  /** Whether an authentic datagram with these seconds is recent. */
  readonly accepts: (seconds: number) => boolean
}

/**
 * A step of the system clock beyond `maxtimeskew` would cut a member off, and cost an owner its ticket. So the time from before a
 * step continues on the monotonic clock for as long as other members use it, and this one sends whichever time it last received.
 */
export function stampClock({ wall, now }: Pick<Clock, 'wall' | 'now'>, maxtimeskew: number): StampClock {
  let earlier: { readonly offset: number; readonly usedAt: number } | undefined
  let sendsEarlier = false
  const fits = (seconds: number, ms: number): boolean => recent(seconds, Math.floor(ms / 1000), maxtimeskew)
  return {
    time: () => (earlier && sendsEarlier ? now() + earlier.offset : wall()),
    accepts: seconds => {
      const [at, system] = [now(), wall()]
      const fitsEarlier = earlier !== undefined && fits(seconds, at + earlier.offset)
      if (!fits(seconds, system)) {
        if (!earlier || !fitsEarlier) return false
        earlier = { ...earlier, usedAt: at }
        sendsEarlier = true
        return true
      }
      // A time base that no member uses any more is discarded, since it would only allow replays.
      sendsEarlier = !earlier || fitsEarlier || at - earlier.usedAt > maxtimeskew * 1000
      if (sendsEarlier) earlier = { offset: system - at, usedAt: at }
      return true
    },
  }
}
