import type { Clock } from './clock.ts'

/** Logs a rate-limited warning about an event that peers can cause at will. `topic` must come from a small fixed set. */
export type Warn = (topic: string, text: string) => void

const periodMs = 3_600_000

/** Logs the 1st, 2nd, 4th, 8th … warning of each topic in an hour. Warnings quote peers, so each is cut to one short line. */
export function rateLimitedWarn(log: (text: string) => void, { now }: Pick<Clock, 'now'>): Warn {
  const counts = new Map<string, number>()
  let since = now()
  return (topic, text) => {
    if (now() - since > periodMs) {
      counts.clear()
      since = now()
    }
    const count = (counts.get(topic) ?? 0) + 1
    counts.set(topic, count)
    if (Number.isInteger(Math.log2(count)))
      log(text.slice(0, 300).replace(/\p{Cc}/gu, '?') + (count > 1 ? ` (${count} such so far)` : ''))
  }
}
