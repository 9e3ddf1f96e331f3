import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { type Element, eachChild, readXml, within } from './xml.ts'

const blank = fc.constantFrom('', ' ', '\n  ', '\r\n\t')
const attributes = fc
  .uniqueArray(fc.tuple(fc.constantFrom('id', 'rc-code', 'on_node'), fc.constantFrom('', '7', 'a b=/>', "it's")), {
    selector: ([name]) => name,
    minLength: 1,
  })
  .map(pairs => pairs.map(([name, value]) => ` ${name}="${value}"`).join(''))
const operation = fc.tuple(blank, attributes).map(([before, own]) => `${before}<lrm_rsc_op${own}/>`)
const resource = fc
  .tuple(blank, attributes, fc.option(fc.array(operation, { maxLength: 3 })))
  .map(([gap, own, all]) => `${gap}<lrm_resource${own}${all ? `>${all.join('')}${gap}</lrm_resource>` : '/>'}`)
const histories = fc.array(resource, { maxLength: 4 }).map(all => `<lrm_resources>${all.join('')}</lrm_resources>`)
const status = fc.tuple(histories, histories, histories).map(([a, b, c]) => `<lrm>${a}<!-- ${b} -->\n${c}<end/></lrm>`)
const damage = fc.constantFrom(
  '',
  '<',
  '"',
  '&',
  '&amp;',
  ' id="twice"',
  '\r',
  '\n',
  'ü',
  '\0',
  '/',
  '<!-- -->',
  '<other/>',
)

test('skimmed histories equal the parsed ones, including positions and errors', async () => {
  await fc.assert(
    fc.property(status, damage, fc.nat(), (whole, inserted, where) => {
      const at = where % whole.length
      for (const text of [whole, whole.slice(0, at) + inserted + whole.slice(at)])
        expect(JSON.stringify(readXml(text, 'cib.xml', true))).toBe(JSON.stringify(readXml(text, 'cib.xml', false)))
    }),
  )
})

test('a history is skipped if it does not contain the sought text', () => {
  const { root } = readXml('<lrm><lrm_resources><lrm_resource id="web"/></lrm_resources></lrm>', 'cib.xml', true)
  const ids = (sought: RegExp) =>
    [...eachChild(within(root, 'lrm_resources'), sought)].map((one: Element) => one.attributes.id)
  expect([ids(/web/), ids(/shutdown-lock/)]).toEqual([['web'], []])
})
