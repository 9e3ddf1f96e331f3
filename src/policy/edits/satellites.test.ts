import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { readObjects } from '../../formats/cib/crm/read.ts'
import { readVerbatim } from '../../formats/cib/verbatim.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { applied, type SatelliteRules } from './apply.ts'
import { nodesOf } from './tree.ts'

const { root } = readVerbatim(
  `<cib><configuration><crm_config/><nodes><node id="1" uname="a"/><node id="101" uname="s1" type="remote"/></nodes>
  <resources/><constraints/></configuration></cib>`,
  'CIB',
)
const listed = [{ node: 101, name: 's1' }, { node: 102, name: 's2' }, { node: 103, name: 's3' }, { node: 104 }]

function apply(text: string, rules: SatelliteRules = {}, origin: 'file' | 'edit' = 'file') {
  const result = applied(root as Element, readObjects(text), origin, { listed, ...rules })
  return {
    nodes: nodesOf(result.root).map(({ attributes }) => `${attributes.id} ${attributes.uname}`),
    notes: result.notes,
  }
}

test.each([
  ['node s2:remote', '102 s2'],
  ['node 102: s2:remote', '102 s2'],
  ['node 104: unnamed:remote', '104 unnamed'],
])('%s adds a satellite', (line, node) => {
  expect(apply(`node a\nnode s1:remote\n${line}`)).toEqual({ nodes: ['1 a', '101 s1', node], notes: [] })
})

test.each([
  ['node 103: s2:remote', 's2 has the nodeid 102'],
  ['node 103: other:remote', 'belongs to the satellite s3'],
  ['node other:remote', 'names no satellite other'],
  ['node s2', 'node s2:remote'],
])('%s is refused', (line, message) => {
  expect(() => apply(line)).toThrow(message)
})

test('a missing line removes a satellite only if the text lists nodes, and the operator agrees', () => {
  const [kept, removed] = [['1 a', '101 s1'], ['1 a']]
  expect(apply('node a')).toEqual({ nodes: kept, notes: [expect.stringContaining('s1 stays')] })
  expect(apply('property stonith-enabled=true', { mayDelete: true })).toEqual({ nodes: kept, notes: [] })
  expect(apply('node a', { mayDelete: true }).nodes).toEqual(removed)
  expect(apply('node a', {}, 'edit').nodes).toEqual(removed)
})

test('the constraints of the manual are valid text', () => {
  const page = readFileSync(new URL('../../docs/satellites.md', import.meta.url), 'utf8')
  const rules = (page.match(/^location .*/gm) ?? []).flatMap(line =>
    readObjects(line).map(one => one.element.children[0]?.children[0]?.attributes),
  )
  expect(rules).toMatchObject([1, 2].map(() => ({ attribute: '#kind', operation: 'eq', value: 'remote' })))
})
