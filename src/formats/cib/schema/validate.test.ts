import { expect, test } from 'vitest'
import { everyElement } from '../testing/every-element.ts'
import { readVerbatim } from '../verbatim.ts'
import type { Element } from '../xml.ts'
import { schemaErrors } from './validate.ts'
import { withNeededSchema } from './versions.ts'

const tree = (text: string): Element => readVerbatim(text, 'cib.xml').root as Element
const errorsOf = (text: string, previous?: string): readonly string[] =>
  schemaErrors(tree(text), previous === undefined ? undefined : tree(previous)).map(
    ({ at, message }) => `${at.line}: ${message}`,
  )
const withSchema = (text: string, schema: string): string => text.replace('pacemaker-3.9', schema)

test('valid CIBs pass, also without version attributes and empty sections', () => {
  expect(errorsOf(everyElement)).toEqual([])
  expect(errorsOf('<cib><configuration><!-- new --></configuration></cib>')).toEqual([])
  expect(errorsOf(withSchema(everyElement, 'pacemaker-3.10'))).toEqual([])
})

test.each<[string | RegExp, string, string]>([
  [/(?<=<\/?)resources>/g, 'resource>', '5: <resource> cannot be in <configuration>; did you mean resources?'],
  [
    '<primitive id="power"',
    '<primitiv id="power"',
    '7: <primitiv> power cannot be in <resources>; did you mean primitive?',
  ],
  ['<primitive id="power"', 'primitive id="power"', '5: <resources> contains text outside of any tag'],
  ['with-rsc="', 'with_rsc="', '33: <rsc_colocation> together takes no attribute with_rsc; did you mean with-rsc?'],
  [
    '"INFINITY"',
    '"-INFINTY"',
    '23: <rsc_location> prefer has score="-INFINTY", which must be an integer, INFINITY or -INFINITY',
  ],
  [
    '"Mandatory"',
    '"mandatory"',
    '34: <rsc_order> sequence has kind="mandatory", which must be Mandatory, Optional or Serialize',
  ],
  ['id="power"', 'id="y:1"', '7: <primitive> "y:1" has id="y:1", which must be an XML name'],
  ['id="power"', 'id="a&#10;b"', '7: <primitive> "a\\nb" has id="a\\nb", which must be an XML name'],
  ['id="power"', 'id="web;id"', '7: <primitive> "web;id" has id="web;id", which must be an XML name'],
  ['uname="alpha"', 'uname="a&#10;b"', '4: <node> 1 has uname="a\\nb", which must be free of control characters'],
  ['id="watch"', 'id="fencing"', '10: the id fencing is used twice'],
  [
    'rsc="web" node',
    'rsc="webb" node',
    '23: <rsc_location> prefer refers to webb, which is not configured; did you mean web?',
  ],
  [' node="alpha"', '', '23: <rsc_location> prefer has no node'],
  [' rsc="web" node', ' node', '23: <rsc_location> prefer needs rsc, or rsc-pattern, or <resource_set>'],
  ['kind="Mandatory"', 'kind="Mandatory" score="1"', '34: <rsc_order> sequence cannot have score together with kind'],
  [' provider="heartbeat"', '', '6: <template> base has no provider'],
  ['<nvpair id="port"', '<nvpair', '9: <nvpair> port of web-p has no id'],
  ['</operations>', '</operations><operations/>', '10: <operations> of web occurs more than once in <primitive>'],
  ['stonith-enabled', 'stonith_enabled', '3: <nvpair> fencing sets stonith_enabled in a way that only Pacemaker 1'],
  ['pacemaker-3.9', 'pacemaker3.9', '1: <cib> has validate-with="pacemaker3.9"'],
])('%s written as %s is refused with line and cause', (right, wrong, error) => {
  expect(errorsOf(everyElement.replace(right, wrong))[0]).toContain(error)
})

test('the members of a tag must exist before pacemaker-3.3', () => {
  const dangling = everyElement.replace('<obj_ref id="web"', '<obj_ref id="gone"')
  expect(errorsOf(dangling)).toEqual([])
  expect(errorsOf(withSchema(dangling, 'pacemaker-3.2')).at(-1)).toContain('refers to gone')
})

test('a CIB of Pacemaker 1 is validated after its upgrade', () => {
  const old = everyElement.replace('stonith-enabled', 'stonith_enabled').replace('"member"', '"normal"')
  expect(errorsOf(old)).toHaveLength(2)
  expect(errorsOf(withSchema(old, 'pacemaker-2.10'))).toEqual(errorsOf(withSchema(everyElement, 'pacemaker-3.0')))
})

test('the mistakes of a stored CIB can stay or be repaired one by one, but not multiply', () => {
  const pair = '<nvpair name="port" value="80"/>'
  const stored = everyElement.replace(/<instance_attributes id="web-p".*?\/>/, `<instance_attributes>${pair}`)
  expect(errorsOf(stored)).toHaveLength(2)
  expect(errorsOf(`\n${stored.replace('10s', '20s')}`, stored)).toEqual([])
  expect(errorsOf(stored.replace('<instance_attributes>', '<instance_attributes id="new">'), stored)).toEqual([])
  expect(errorsOf(stored.replace(pair, pair + pair), stored)).toEqual(['9: <nvpair> port of web has no id'])
})

test('a section with content is not removed by leaving it out', () => {
  const without = everyElement.replace(/<constraints>.*<\/constraints>/s, '')
  expect(errorsOf(without, everyElement)).toEqual([expect.stringContaining('write <constraints/>')])
  expect(errorsOf(without, without)).toEqual([])
})

test('hostile input gives a few short errors', () => {
  const errors = errorsOf(`<cib><configuration>${`<${'x'.repeat(1000)}/>`.repeat(1000)}</configuration></cib>`)
  expect(errors).toHaveLength(10)
  expect(errors[0]?.length).toBeLessThan(200)
})

test('a feature that is newer than validate-with is refused, unless the stored CIB has it', () => {
  const old = withSchema(everyElement, 'pacemaker-3.7')
  expect(errorsOf(old)[0]).toContain('needs validate-with="pacemaker-3.9" or later for a rule without a score')
  expect(errorsOf(old, old)).toEqual([])
  expect(schemaErrors(withNeededSchema(tree(old)))).toEqual([])
})

test('the schema 4.0 refuses what it has dropped, unless the stored CIB has it', () => {
  const relabelled = withSchema(everyElement, 'pacemaker-4.0')
  const refused = errorsOf(relabelled, everyElement).map(line => /<\w+>/.exec(line)?.[0])
  expect(refused).toEqual(['<master>', '<rkt>', '<lifetime>'])
  expect(errorsOf(relabelled, relabelled)).toEqual([])
})
