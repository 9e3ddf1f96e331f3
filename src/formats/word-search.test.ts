import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { wordSearch } from './word-search.ts'

const text = (maxLength: number) => fc.string({ unit: fc.constantFrom('a', '.', '\u00e9'), maxLength, size: 'max' })

test('a search agrees with a comparison of each word', async () => {
  await fc.assert(
    fc.property(fc.array(text(12), { maxLength: 3 }), text(20), text(20), fc.nat(20), (words, head, tail, from) => {
      // A long word is rarely in a random text.
      const search = wordSearch(words)
      for (const line of [head + tail, head + words[0] + tail]) {
        const bytes = Buffer.from(line + words[0], 'latin1')
        expect(search(bytes, from, line.length)).toBe(words.some(word => line.includes(word, from)))
      }
    }),
    { numRuns: 1_000 },
  )
})
