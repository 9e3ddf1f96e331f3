import { groupedBy } from '../grouped.ts'
import type { Told } from '../told.ts'
import type { Fact } from './fact.ts'

const year = 366 * 86_400_000
/** Nodes log the formation of one ring at most this many milliseconds apart. */
const simultaneous = 3_000

/** Syslog has no year. If any line lacks it, all times are placed in one year, or around one New Year. */
export function clockFor(all: readonly Told[]): (at: number) => number {
  const timed = all.filter(({ at }) => at !== undefined)
  if (timed.every(({ time = '' }) => /^\d{4}-/.test(time))) return at => at
  const months = new Set(timed.map(({ at = 0 }) => new Date(at).getUTCMonth()))
  const turns = months.has(11) && months.has(0)
  return at => {
    if (Number.isNaN(at)) return at
    const date = new Date(at)
    return date.setUTCFullYear(2024) + (turns && date.getUTCMonth() < 6 ? year : 0)
  }
}

/**
 * Finds by how many milliseconds the clock or time zone of each host is ahead. Members install a ring at the same moment, so the
 * rings that a host shares with those before it give its offset. A host that shares none is taken at its word.
 */
export function offsetsOf(facts: readonly Fact[]): Map<string, number> {
  const shared = facts.filter(({ ring, told }) => ring?.id && told.at !== undefined && ring.members?.length !== 1)
  const formedAt = new Map<string | undefined, number>()
  const offsets = new Map<string, number>()
  for (const [host, rings] of groupedBy(shared, ({ host }) => host)) {
    const differences = rings.flatMap(({ ring, at }) =>
      formedAt.has(ring?.id) ? at - (formedAt.get(ring?.id) ?? 0) : [],
    )
    const least = differences.sort((a, b) => Math.abs(a) - Math.abs(b))[0] ?? 0
    const offset = Math.abs(least) > simultaneous ? Math.round(least / 1000) * 1000 : 0
    if (offset !== 0) offsets.set(host, offset)
    for (const { ring, at } of rings) if (!formedAt.has(ring?.id)) formedAt.set(ring?.id, at - offset)
  }
  return offsets
}
