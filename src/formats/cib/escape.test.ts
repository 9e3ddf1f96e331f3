import * as fc from 'fast-check'
import { SaxesParser } from 'saxes'
import { expect, test } from 'vitest'
import { seed, usually } from '../../testing/random.ts'
import { digestOf } from './digest.ts'
import { escapeAttribute, xmlCharacters } from './escape.ts'
import { printXml, tag } from './print-xml.ts'
import { element, printVerbatim } from './verbatim.ts'

const excluded = ['\0', '\x01', '\x0b', '\x1b', '\ufffe', '\uffff', '\ud800', '\udfff']
const allowed = ['a', '\t', '\n', '\r', '&', '<', '"', '\x7f', '\x85', '\ufffd', '\u{1f600}', '\u{10ffff}']

/** The attribute `value` of the root. Throws if the document is not well-formed. */
function valueIn(xml: string): unknown {
  let value: unknown
  const parser = new SaxesParser()
  parser.on('opentag', ({ attributes }) => {
    value = attributes.value
  })
  parser.write(xml).close()
  return value
}

test('only the characters that XML 1.0 excludes are replaced', () => {
  expect(excluded.map(escapeAttribute)).toEqual(excluded.map(() => '\ufffd'))
  expect(allowed.map(xmlCharacters)).toEqual(allowed)
})

test('attributes, text and comments are well-formed with any characters', async () => {
  const property = fc.property(fc.string({ unit: fc.constantFrom(...excluded, ...allowed) }), text => {
    const tree = element('a', { value: text }, [element('#text', { text }), element('#comment', { text })])
    expect(valueIn(printVerbatim(tree))).toBe(xmlCharacters(text))
    expect(valueIn(printXml(tag('a', { value: text })))).toBe(xmlCharacters(text))
  })
  await fc.assert(property, { seed, numRuns: usually(200) })
})

test('a digest still distinguishes excluded characters', () => {
  expect(digestOf(new Map([['a', '\x01']]))).not.toBe(digestOf(new Map([['a', '\x02']])))
})
