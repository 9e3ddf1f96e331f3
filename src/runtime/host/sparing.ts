import type { Clock } from './clock.ts'

/** For what others can cause as often as they like. `topic` is one of a fixed few. */
export type Warn = (topic: string, text: string) => void

const periodMs = 3_600_000

/** Logs the first, second, fourth, eighth … warning of a topic in an hour. They quote peers, so each is one short line. */
export function sparing(log: (text: string) => void, { now }: Pick<Clock, 'now'>): Warn {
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
