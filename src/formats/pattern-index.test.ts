import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { patternIndex } from './pattern-index.ts'

test('an index yields every pattern that matches, in the order of the table', async () => {
  const atom = fc.constantFrom('a', 'aab', 'ba€', 'b€a?', '.', '(?:aba|bbb)', '(?:aaa|)', '(?!aab)', '|')
  const pattern = fc.array(atom, { maxLength: 3 }).map(parts => new RegExp(parts.join('')))
  const text = fc.string({ unit: fc.constantFrom('a', 'b', '€'), maxLength: 12, size: 'max' })
  const property = fc.property(fc.array(pattern), text, (patterns, line) => {
    const table = [...patterns.entries()]
    const matches = ([, one]) => one.test(line)
    expect(patternIndex(table)(line).filter(matches)).toEqual(table.filter(matches))
  })
  await fc.assert(property, { numRuns: 1_000 })
})

test('it leaves out a pattern whose words the text lacks', () => {
  const table = [...[/^Node \S+ is lost/, /quorum (?:lost|gained)/].entries()]
  expect(patternIndex(table)('Node a is lost')).toEqual([table[0]])
})
