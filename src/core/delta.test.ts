import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { StoredShape } from '../../gen/cluster/replication.ts'
import { arbitraryOf } from '../emit/testing/arbitrary.ts'
import { usually } from '../testing/random.ts'
import { deltaOf, joinedTextDelta, jsonWithDelta, textDelta, withDelta } from './delta.ts'
import { misfit } from './fits.ts'
import { encode } from './json.ts'
import type { Shape } from './shape.ts'
import { List, rec, same, type Value } from './value.ts'

const [int, text]: readonly [Shape, Shape] = [{ kind: 'int' }, { kind: 'text' }]
const named: Shape = {
  ...{ kind: 'record', name: 'Named', tag: false },
  fields: [
    { name: 'name', shape: text },
    { name: 'parent', shape: { kind: 'option', of: int } },
  ],
}
const either: Shape = {
  ...{ kind: 'enum', name: 'Either' },
  cases: [
    { name: 'Left', fields: [{ name: 'of', shape: { kind: 'list', of: int } }] },
    { name: 'Right', fields: [{ name: 'of', shape: { kind: 'set', of: { kind: 'node' } } }] },
    { name: 'Neither', fields: [] },
  ],
}
const names: Shape = { kind: 'list', of: named }
const shapes: readonly Shape[] = [
  names,
  { kind: 'list', of: { kind: 'option', of: either } },
  { kind: 'map', key: text, of: { kind: 'map', key: named, of: either } },
  { kind: 'map', key: int, of: { kind: 'list', of: { kind: 'list', of: { kind: 'float32' } } } },
  StoredShape,
]
const pairs = fc.oneof(
  ...shapes.map(shape => {
    const value = arbitraryOf(shape) as fc.Arbitrary<Value>
    return fc.record({ shape: fc.constant(shape), before: value, after: value })
  }),
)
const sent = (json: unknown): unknown => JSON.parse(JSON.stringify(json))

describe('a delta', () => {
  test('turns the old value into the new one, also as JSON', async () => {
    await fc.assert(
      fc.property(pairs, ({ shape, before, after }) => {
        const delta = sent(deltaOf(shape, before, after))
        expect(same(withDelta(shape, before, delta), after)).toBe(true)
        expect(jsonWithDelta(encode(shape, before), delta)).toEqual(encode(shape, after))
      }),
      { numRuns: usually(400) },
    )
  })

  test('turns the old text into the new one, even if it cuts a character in two', async () => {
    const texts = fc.string({ unit: fc.constantFrom('a', 'b.', '\n', '\u{1f600}', '\u{1f601}', 'cc'), maxLength: 40 })
    await fc.assert(
      fc.property(texts, texts, (before, after) => withDelta(text, before, sent(textDelta(before, after))) === after),
      { numRuns: usually(500) },
    )
  })

  test('of a new first item is small, although all indices shift', () => {
    const item = (i: number) => rec({ name: `r${i}`, parent: null })
    const all = Array.from({ length: 5000 }, (_, i) => item(i))
    const delta = deltaOf(names, new List(all), new List([item(-1), ...all]))
    expect(delta).toEqual([{ '=': { name: 'r-1', parent: null } }, [0, 5000]])
  })

  test('that is damaged gives a well-typed value or none', async () => {
    await fc.assert(
      fc.property(pairs, fc.nat(), fc.jsonValue({ maxDepth: 2 }), ({ shape, before, after }, nth, junk) => {
        const whole = JSON.stringify(deltaOf(shape, before, after))
        let places = 0
        JSON.parse(whole, () => places++)
        let left = nth % places
        const made = withDelta(
          shape,
          before,
          JSON.parse(whole, (_, json) => (left-- === 0 ? junk : json)),
        )
        return made === undefined || misfit(shape, made) === undefined
      }),
      { numRuns: usually(400) },
    )
  })

  test('cannot expand a small input into a large value', () => {
    expect(
      withDelta(text, 'abc', [
        [0, 3],
        [0, 3],
      ]),
    ).toBeUndefined()
    expect(
      withDelta({ kind: 'list', of: int }, List.of(1, 2), [
        [0, 2],
        [-2, 2],
      ]),
    ).toBeUndefined()
  })
})

test('two joined deltas of a text have the effect of both', async () => {
  const lines = fc.array(fc.constantFrom('a\n', 'bb\n', 'c.', 'dd', 'e\n')).map(all => all.join(''))
  await fc.assert(
    fc.property(lines, lines, lines, (a, b, c) => {
      const joined = joinedTextDelta(textDelta(a, b), textDelta(b, c))
      expect(withDelta({ kind: 'text' }, a, joined)).toBe(c)
    }),
  )
})
