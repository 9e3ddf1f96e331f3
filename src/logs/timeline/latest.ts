import type { Entry, EntryKind } from './entry.ts'
import type { FileEntries } from './read.ts'
import { clockFor } from './timeline.ts'

/** The limit per kind of event, for all files together. A report may have hundreds of rotated logs. */
const mostOfKind = 4_000

/** Drops the oldest events of each kind that has too many, and counts them with their file. */
export function keepLatest(files: readonly FileEntries[]): void {
  const byKind = new Map<EntryKind, Entry[]>()
  for (const entry of files.flatMap(({ entries }) => entries)) {
    const same = byKind.get(entry.kind) ?? []
    byKind.set(entry.kind, same)
    same.push(entry)
  }
  const old = new Set(
    [...byKind.values()].flatMap(same => {
      if (same.length <= mostOfKind) return []
      const clock = clockFor(same.map(({ told }) => told))
      const placed = same.map(entry => ({ entry, at: clock(entry.told) })).sort((a, b) => a.at - b.at)
      return placed.slice(0, -mostOfKind).map(({ entry }) => entry)
    }),
  )
  for (const file of files) {
    const entries = file.entries.filter(one => !old.has(one))
    file.dropped += file.entries.length - entries.length
    file.entries = entries
  }
}
