import { requiredWords } from './required-words.ts'

/** Returns the entries whose pattern may match a text, in their order. */
export type PatternIndex<Entry> = (text: string) => Entry[]

const keyLength = 3

/** Indexes a table of hundreds of patterns by the words that they require, so that only a few are tried on a text, or even compiled. */
export function patternIndex<Entry extends readonly [unknown, RegExp, ...unknown[]]>(
  entries: readonly Entry[],
): PatternIndex<Entry> {
  const unindexed: number[] = []
  const byKey = new Map<number, { readonly word: string; readonly position: number }[]>()
  for (const [position, [, pattern]] of entries.entries())
    for (const word of requiredWords(pattern))
      if (word.length < keyLength) unindexed.push(position)
      else byKey.set(keyAt(word, 0), [...(byKey.get(keyAt(word, 0)) ?? []), { word, position }])

  return text => {
    const found = new Set(unindexed)
    for (let at = 0; at <= text.length - keyLength; at++) {
      const words = byKey.get(keyAt(text, at))
      if (words) for (const { word, position } of words) if (text.startsWith(word, at)) found.add(position)
    }
    return [...found].sort((a, b) => a - b).map(position => entries[position] as Entry)
  }
}

/** Characters beyond Latin-1 may give equal keys, which only costs a comparison. */
function keyAt(text: string, at: number): number {
  return ((text.charCodeAt(at) << 16) ^ (text.charCodeAt(at + 1) << 8) ^ text.charCodeAt(at + 2)) & 0xffffff
}
