import type { Period } from './entries.ts'

/** Sorts periods, and joins those that overlap or are at most `slack` apart. */
export function union(periods: readonly Period[], slack = 0): Period[] {
  const joined: Period[] = []
  for (const { from, until } of periods.toSorted((a, b) => a.from - b.from)) {
    const last = joined.at(-1)
    if (last && from <= last.until + slack)
      joined[joined.length - 1] = { from: last.from, until: Math.max(last.until, until) }
    else joined.push({ from, until })
  }
  return joined
}

/** The parts of `whole` that none of the periods covers. They must be sorted and disjoint. */
export function without(whole: Period, periods: readonly Period[]): Period[] {
  const parts: Period[] = []
  let from = whole.from
  for (const one of overlapping(periods, whole)) {
    if (one.from > from) parts.push({ from, until: one.from })
    from = one.until
  }
  return from < whole.until ? [...parts, { from, until: whole.until }] : parts
}

/** Those of the sorted, disjoint periods that overlap `whole`. */
export function overlapping<P extends Period>(periods: readonly P[], whole: Period): P[] {
  return periods.slice(
    firstWhere(periods, one => one.until > whole.from),
    firstWhere(periods, one => one.from >= whole.until),
  )
}

/** Those of the sorted entries that begin in a period, including its ends. */
export function within<E extends { readonly at: number }>(entries: readonly E[], from: number, until: number): E[] {
  return entries.slice(
    firstWhere(entries, one => one.at >= from),
    firstWhere(entries, one => one.at > until),
  )
}

/** The last of the sorted entries that begins no later than this. */
export function latestAt<E extends { readonly at: number }>(entries: readonly E[], at: number): E | undefined {
  return entries[firstWhere(entries, one => one.at > at) - 1]
}

/** Binary search for the index from which on the test holds. */
export function firstWhere<T>(items: readonly T[], holds: (item: T) => boolean): number {
  let [low, high] = [0, items.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (holds(items[middle] as T)) high = middle
    else low = middle + 1
  }
  return low
}
