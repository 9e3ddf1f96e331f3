import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { everyElement } from '../testing/every-element.ts'
import { ParseError } from '../text/words.ts'
import { element, readVerbatim } from '../verbatim.ts'
import { type Element, within } from '../xml.ts'
import { meaningOf, targetsIn } from './meaning.ts'
import { objectsOf } from './objects.ts'
import { printObjects } from './print.ts'
import { readObjects } from './read.ts'

const again = (text: string): string => printObjects(readObjects(text), 'shown')

function errorOf(text: string): string | undefined {
  try {
    return void readObjects(text)
  } catch (error) {
    if (error instanceof ParseError) return `${error.at.line}:${error.at.column}: ${error.message}`
    throw error
  }
}

const text = String.raw`node 1: alpha \
  attributes rack=2
primitive a ocf:heartbeat:Dummy \
  params fake="it's “a” \"b\" \\ | # c" \
  op monitor interval=10s
group g a
location l g \
  rule -inf: not_defined pingd or pingd number:lte 0
order o Mandatory: ( a b ) c:promote
fencing_topology \
  alpha: x y,z
alert page /bin/page \
  select fencing attributes { standby } \
  to { duty meta timeout=5s }
property cib-bootstrap-options: \
  stonith-enabled=true
`

test('a text is printed as it was read, also with a byte order mark, CRLF and comments', () => {
  expect(again(text)).toBe(text)
  expect(again(`# it's ours\n\n${text}`.replaceAll('\n', ' \r\n'))).toBe(text)
})

test.each([
  ['group g \\\n a \\\n\nlocation l g 5: n', 'group g a\nlocation l g 5: n'],
  ['primitive b Dummy x="1 \\\n   # 2\\\n 3" y=\'a \\\n b\'', 'primitive b Dummy x="1 # 23" y="a b"'],
  ['primitive b drbd', 'primitive b ocf:linbit:drbd'],
  [
    'primitive b Dummy op monitor op monitor role=Promoted op start',
    'primitive b Dummy op monitor interval=60s op monitor interval=61s role=Promoted op start interval=0s',
  ],
])('%j means %j', (given, meant) => {
  expect(again(`primitive a Dummy\n${given}\n`)).toBe(again(`primitive a Dummy\n${meant}\n`))
})

test('a monitor that does not recur is printed with its interval', () => {
  expect(again('primitive a Dummy op monitor interval=0 timeout=5s')).toContain('op monitor interval=0s timeout=5s')
})

test('every element of the schema survives', () => {
  const objects = objectsOf(readVerbatim(everyElement, '').root as Element)
  const meanings = (all: typeof objects): string[] => all.map(one => meaningOf(one.element, targetsIn(objects)))
  expect(meanings(readObjects(printObjects(objects, 'shown')))).toEqual(meanings(objects))
})

test.each([
  ['primitve b Dummy', '2:1: expected a definition'],
  ['delete a', '2:1: expected a definition'],
  ['  op monitor interval=1s', '2:3: expected a new statement, or a backslash'],
  ['primitive a Dummy', '2:1: a is already defined in line 1'],
  ['primitive b Dummy \\\n params x="1', '3:11: this quotation mark is not closed'],
  ['primitive b Dummy x=“1”', '2:21: expected a straight quotation mark'],
  ['primitive b Dummy params x=1 x=2', '2:30: x is given twice'],
  ['primitive b Dummy \\\n #x=1', '3:2: a comment cannot follow'],
  ['primitive b Dummy \\', '2:1: the text ends after a backslash'],
  ['primitive b Dummy x="1 \\\n\n2"', '2:21: this quotation mark is not closed'],
  ['primitive b Dummy x="1 \\\n 2', '2:21: this quotation mark is not closed'],
  ['group g a web', '2:1: web is not defined'],
  ['group g a\nclone c a', '3:1: a is already in g'],
  ['clone c d\nclone d c', '2:1: d cannot be in c'],
  ['property a=1\nproperty a=2', '3:10: a is given twice'],
  ['xml <primitive', '2:1: '],
])('%s is refused', (line, message) => {
  expect(errorOf(`primitive a Dummy\n${line}\n`)).toContain(message)
})

test('any name and value survive', async () => {
  const word = fc.string({ unit: fc.constantFrom(...'a1 \t\n\r"\'\\=#$@:;|&<>(ü“\u00a0\u2028'), maxLength: 8 })
  const property = fc.property(fc.oneof(fc.constant('x'), word), word, (name, value) => {
    const set = element('instance_attributes', {}, [element('nvpair', { name, value })])
    const one = element('primitive', { id: 'a', class: 'lsb', type: 'x' }, [set])
    const [read] = readObjects(printObjects([{ section: 'resources', element: one }], 'shown'))
    expect(within(read?.element, 'instance_attributes', 'nvpair')?.attributes).toEqual({ name, value })
  })
  await fc.assert(property, { seed: 1, numRuns: 500 })
})

test('a damaged text is read and printed, or refused with a position', async () => {
  const words = text.split(/( |\n)/)
  const property = fc.property(fc.nat(words.length), fc.nat(4), fc.constantFrom(...words), (at, count, word) => {
    const damaged = words.toSpliced(at, count, word).join('')
    const error = errorOf(damaged)
    if (error === undefined) expect(again(again(damaged))).toBe(again(damaged))
    else expect(error).toMatch(/^[1-9]\d*:[1-9]\d*: /)
  })
  await fc.assert(property, { seed: 1, numRuns: 500 })
})
