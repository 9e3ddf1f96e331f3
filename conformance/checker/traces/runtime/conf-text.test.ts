import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { recordedLines } from '../../../../src/trace/conf-lines.ts'
import { sectionsAt } from './conf-text.ts'

test('the recorded lines of any text have the same node ids as the text', async () => {
  const line = fc.constantFrom(
    'nodelist {',
    'node {',
    'a b {',
    '}',
    '# }',
    'nodeid: 1',
    ' nodeid : 2\r',
    'key: 3',
    'x',
    '',
  )
  const ids = text => sectionsAt(text, 'nodelist.node').map(one => one.get('nodeid'))
  const property = fc.property(fc.array(line, { maxLength: 30, size: 'max' }), lines => {
    const text = ['nodelist {', ...lines].join('\n')
    expect(ids(recordedLines(text))).toEqual(ids(text))
  })
  await fc.assert(property, { seed: 1, numRuns: 500 })
})

test('sections that are nested too deeply give nothing', () => {
  expect(sectionsAt('a {\n'.repeat(100_000), 'a')).toEqual([])
})
