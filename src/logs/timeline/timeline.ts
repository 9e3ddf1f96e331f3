import type { Told } from '../told.ts'
import { type Entry, type EntryKind, sameHost } from './entry.ts'

/** Maps a line to a time, on a scale that all lines of an input share. */
export type Clock = (told: Told | undefined) => number

const year = 366 * 86_400_000

/** Syslog has no year. If any line lacks it, all lines are placed in one year, or around one New Year. */
export function clockFor(all: readonly Told[]): Clock {
  const timed = all.filter(({ at }) => at !== undefined)
  if (timed.every(({ time = '' }) => /^\d{4}-/.test(time))) return told => told?.at ?? 0
  const months = new Set(timed.map(({ at = 0 }) => new Date(at).getUTCMonth()))
  const turns = months.has(11) && months.has(0)
  return told => {
    if (told?.at === undefined) return 0
    const date = new Date(told.at)
    return date.setUTCFullYear(2024) + (turns && date.getUTCMonth() < 6 ? year : 0)
  }
}

/** Sorts entries by time, and removes the duplicates from overlapping excerpts or from several daemons of a host. */
export function timelineOf(entries: readonly Entry[], clock: Clock): Entry[] {
  const seen = new Set<string>()
  const counts = new Map<string, number>()
  const placed = entries.map(one => ({ ...one, at: clock(one.told) }))
  return placed
    .sort((a, b) => a.at - b.at)
    .filter(({ told, at, program, ...details }) => {
      // The scheduler repeats a failure on record at each decision.
      const repeats = details.kind === 'failure-on-record' && details.when !== undefined
      const key = JSON.stringify([repeats ? 0 : Math.floor(at / 1000), details])
      // A resource can fail, be restarted and fail again within a second.
      const source = `${key} ${told.file} ${program}`
      const nth = /^operation-(?:done|failed)/.test(details.kind) ? (counts.get(source) ?? 0) + 1 : 1
      counts.set(source, nth)
      return !seen.has(key + nth) && seen.add(key + nth)
    })
}

export interface Wanted {
  readonly kinds: readonly EntryKind[]
  readonly node?: string
  readonly from: number
  readonly until: number
}

/** Selects entries by kind, node and time. The bounds are widened to whole seconds, since some logs have no fractions. */
export function within(timeline: readonly Entry[], { kinds, node, from, until }: Wanted): Entry[] {
  const [first, end] = [Math.floor(from / 1000) * 1000, Math.floor(until / 1000) * 1000 + 1000]
  return timeline.filter(
    one =>
      one.at >= first && one.at < end && kinds.includes(one.kind) && (node === undefined || sameHost(one.node, node)),
  )
}

export function ofKind(entries: readonly Entry[], ...kinds: readonly EntryKind[]): Entry | undefined {
  return entries.find(({ kind }) => kinds.includes(kind))
}

/** Only this many of the latest runs are explained. */
const mostRuns = 200

/** Groups entries by subject; `ends` says whether the next one begins a new run. */
export function runsOf(
  entries: readonly Entry[],
  subject: (entry: Entry) => string,
  ends: (run: Run, next: Entry, pause: number) => boolean,
): Run[] {
  const runs: [Entry, ...Entry[]][] = []
  const open = new Map<string, [Entry, ...Entry[]]>()
  for (const entry of entries) {
    const run = open.get(subject(entry))
    if (run && !ends(run, entry, entry.at - lastOf(run).at)) run.push(entry)
    else {
      const fresh: [Entry] = [entry]
      open.set(subject(entry), fresh)
      runs.push(fresh)
    }
  }
  return runs.slice(-mostRuns)
}

export type Run = readonly [Entry, ...Entry[]]

export function lastOf(run: Run): Entry {
  return run.at(-1) ?? run[0]
}

export function shortName({ node }: Entry): string {
  return /^[\d.]+$/.test(node) ? node : node.toLowerCase().replace(/\..*/, '')
}
