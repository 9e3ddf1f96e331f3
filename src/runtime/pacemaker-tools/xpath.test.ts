import { expect, test } from 'vitest'
import { element } from '../../formats/cib/verbatim.ts'
import { select } from './xpath.ts'

const pairs = [{ id: 'a', name: 'drbd-r0' }, { id: 'b', name: 'my-drbd-r1' }, { id: 'c' }]
const root = element(
  'cib',
  {},
  pairs.map(one => element('nvpair', one as never)),
)

test.each([
  ["starts-with(@name,'drbd-')", 'a'],
  [' contains( @name, "drbd" ) ', 'ab'],
  ["not(starts-with(@name, 'drbd'))", 'bc'],
  ["@name != 'drbd-r0'", 'b'],
  ["@id='c' or @id='a' and @name", 'ac'],
  ["(@id='c' or @id='a') and @name", 'a'],
  ["contains(@constructor, 'O')", ''],
])('[%s] selects "%s"', (predicate, ids) => {
  expect(select(root, `/cib/nvpair[${predicate}]`).map(one => one.attributes.id)).toEqual([...ids])
})

test('any other predicate is refused with its column', () => {
  expect(() => select(root, '//a[contains(@b)]')).toThrow('expected "," at column 16')
  expect(() => select(root, `//a[${'('.repeat(1000)}`)).toThrow('expected @NAME at column 1005')
})
