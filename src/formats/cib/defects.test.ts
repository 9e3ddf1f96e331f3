import { expect, test } from 'vitest'
import { readCib } from './read-cib.ts'

const doubling = Array.from(
  { length: 25 },
  (_, i) => `<rule id="r${i}">${`<rule id-ref="r${i + 1}"/>`.repeat(2)}</rule>`,
)
const set = `<resource_set>${'<resource_ref id="a"/>'.repeat(1_001)}</resource_set>`

test.each([
  ['no resource in it', 'resources', '<clone id="c"/>'],
  ['a group cannot be in a group', 'resources', '<group id="g"><group id="h"><primitive id="a"/></group></group>'],
  ['is circular', 'constraints', '<rule id="r"><rule id-ref="r"/></rule>'],
  ['references expand to more', 'constraints', doubling.join('')],
  ['sets and tags expand to more', 'constraints', `<rsc_order>${set}${set}</rsc_order>`],
])('is refused with its position: %s', (why, section, inner) => {
  expect(readCib(`<cib><configuration><${section}>\n${inner}</${section}></configuration></cib>`, 'x')).toMatchObject({
    root: undefined,
    diagnostics: [{ message: expect.stringContaining(why), span: { line: 2 } }],
  })
})
