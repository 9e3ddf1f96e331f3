import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Shape } from '../../../../src/core/shape.ts'
import { key, mapOf, setOf } from '../../../../src/core/value.ts'
import { noMapping } from './mapping.ts'
import { Unreadable, valueIn } from './values.ts'

const votes: Shape = { kind: 'map', key: { kind: 'int' }, of: { kind: 'set', of: { kind: 'node' } } }
const cases = [
  { name: 'NotYet', fields: [] },
  { name: 'Counted', fields: [{ name: 'byTerm', shape: votes }] },
]
const tally: Shape = { kind: 'enum', name: 'Tally', cases }
const read = (shape: Shape, json: unknown) => key(valueIn(shape, json, noMapping, 'it'))

test('a value is the same as Python, Go and Muster write it', async () => {
  const pairs = fc.uniqueArray(fc.tuple(fc.integer(), fc.array(fc.integer({ min: 1 }))), { selector: ([term]) => term })
  const inGo = (nodes: number[]) => (nodes.length > 0 ? Object.fromEntries(nodes.map(node => [node, true])) : null)
  await fc.assert(
    fc.property(pairs, all => {
      for (const json of [
        all,
        Object.fromEntries(all),
        Object.fromEntries(all.map(([term, nodes]) => [term, inGo(nodes)])),
      ])
        expect(read(votes, json)).toBe(key(mapOf(all.map(([term, nodes]) => [term, setOf(nodes)]))))
    }),
  )
  expect(read(tally, 'NOT_YET')).toBe('("NotYet")')
  expect(read(tally, { kind: 'counted', by_term: { 1: [2] } })).toBe('("Counted",<1:{2}>)')
})

test('anything else is refused as unreadable', async () => {
  expect(() => read(votes, { 1: [0] })).toThrow('it[1][0]: expected a node id')
  await fc.assert(
    fc.property(fc.constantFrom<Shape>(votes, tally), fc.jsonValue(), (shape, json) => {
      try {
        read(shape, json)
      } catch (error) {
        expect(error).toBeInstanceOf(Unreadable)
      }
    }),
  )
})
