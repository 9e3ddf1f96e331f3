import { editDistance } from '../core/edit-distance.ts'

/** The names within a small edit distance of a word, the nearest first. */
export function near(wanted: string, names: Iterable<string>): string[] {
  if (wanted.length > 60) return []
  const limit = Math.max(2, Math.floor(wanted.length / 3)) + 1
  return [...names]
    .map(name => ({ name, away: editDistance(wanted.toLowerCase(), name.toLowerCase(), limit) }))
    .filter(({ name, away }) => name !== wanted && away < limit)
    .sort((a, b) => a.away - b.away)
    .map(one => one.name)
}

/** The nearest of some names, for a hint; nothing when none is near. */
export function didYouMean(wanted: string, names: Iterable<string>): string | undefined {
  const [best] = near(wanted, names)
  return best && `did you mean \`${best}\`?`
}
