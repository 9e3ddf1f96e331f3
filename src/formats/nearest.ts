import { editDistance } from '../core/edit-distance.ts'

/** Returns the known name closest to a misspelt one, within two insertions, deletions, substitutions or transpositions. */
export function nearest(word: string, known: Iterable<string>): string | undefined {
  let best: string | undefined
  let least = Math.min(3, Math.ceil(word.length / 2))
  if (word.length > 64) return undefined
  for (const one of known) {
    const away = editDistance(word, one, least)
    if (away < least) {
      least = away
      best = one
    }
  }
  return best
}
