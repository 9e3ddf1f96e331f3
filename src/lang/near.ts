/** The names within a small edit distance of a word, the nearest first. */
export function near(wanted: string, names: Iterable<string>): string[] {
  const limit = Math.max(2, Math.floor(wanted.length / 3)) + 1
  return [...names]
    .map(name => ({ name, away: distance(wanted.toLowerCase(), name.toLowerCase(), limit) }))
    .filter(({ name, away }) => name !== wanted && away < limit)
    .sort((a, b) => a.away - b.away)
    .map(one => one.name)
}

/** The nearest of some names, for a hint; nothing when none is near. */
export function didYouMean(wanted: string, names: Iterable<string>): string | undefined {
  const [best] = near(wanted, names)
  return best && `did you mean \`${best}\`?`
}

/** The edit distance, in which a transposition of adjacent letters is one edit. Returns `limit` early for very different lengths. */
export function distance(a: string, b: string, limit: number): number {
  if (Math.abs(a.length - b.length) >= limit || a.length > 60) return limit
  let [older, row] = [[0], [...Array(b.length + 1).keys()]]
  for (let i = 1; i <= a.length; i++) {
    const next = [i]
    for (let j = 1; j <= b.length; j++) {
      const swapped = a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1] ? (older[j - 2] ?? 0) + 1 : limit
      const replaced = (row[j - 1] ?? 0) + (a[i - 1] === b[j - 1] ? 0 : 1)
      next.push(Math.min((row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1, replaced, swapped))
    }
    ;[older, row] = [row, next]
  }
  return row[b.length] ?? limit
}
