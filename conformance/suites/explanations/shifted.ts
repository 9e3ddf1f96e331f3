import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import type { Account } from '../../../src/history/incidents.ts'
import { lengthOf } from '../../../src/history/outages.ts'
import { summaryOf } from '../../../src/history/summary.ts'
import { parseSegmentName, segmentName } from '../../../src/trace/segments.ts'

/** Copies a segment as its machine would have written it with a system clock that is `ms` ahead. */
export function shiftedSegment(file: string, ms: number): string {
  const { number = 0, time = 0 } = parseSegmentName(file) ?? {}
  // A much lower value is a duration, or the reading of another clock.
  const shifted = (value: string): string => (Number(value) < time / 2 ? value : `${+(Number(value) + ms).toFixed(3)}`)
  const text = gunzipSync(readFileSync(file))
    .toString()
    .replace(/(?<=[,{]"(?:time|zero)":)\d+(?:\.\d+)?/g, shifted)
  const folder = `${path.dirname(file)}.shifted`
  mkdirSync(folder, { recursive: true })
  const copy = path.join(folder, segmentName({ number, time: time + ms }))
  writeFileSync(copy, gzipSync(text, { level: 1 }))
  return copy
}

/** The offsets are measured from messages, whose latency is unknown. */
const toleranceMs = 100

/** Describes the first duration or order of events in which two accounts differ. */
export function differenceOf(one: Account, other: Account): string | undefined {
  const eventsOf = (account: Account): string[] =>
    account.incidents.map(incident =>
      summaryOf(account, incident)
        .events.map(({ text }) => text.replace(/\d+(?:\.\d)? (?:ms|s|min)\b/g, 'some time'))
        .join('; '),
    )
  const [ours, theirs] = [eventsOf(one), eventsOf(other)]
  const at = [...ours, ''].findIndex((text, i) => text !== (theirs[i] ?? ''))
  if (at >= 0) return `"${ours[at]}" becomes "${theirs[at]}"`
  if (one.outages.length !== other.outages.length) return `${one.outages.length} outages become ${other.outages.length}`
  const sorted = ({ outages }: Account): Account['outages'] => outages.toSorted((a, b) => a.name.localeCompare(b.name))
  const others = sorted(other).map(lengthOf)
  for (const [i, outage] of sorted(one).entries()) {
    const [before, after] = [lengthOf(outage), others[i]]
    const bound = (['least', 'most'] as const).find(end => Math.abs(before[end] - (after?.[end] ?? 0)) > toleranceMs)
    if (bound)
      return `an outage of ${outage.name} of at ${bound} ${Math.round(before[bound])} ms has ${Math.round(after?.[bound] ?? 0)} ms`
  }
  return undefined
}
