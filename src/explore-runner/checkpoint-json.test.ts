import { deserialize, serialize } from 'node:v8'
import { expect, test } from 'vitest'
import { restore, save } from '../explore/results/saved-values.ts'
import { parseHeader } from './checkpoint-json.ts'

test('a long header keeps its values, also when it is sent to another rank', () => {
  const text = 'é"],}{[\\'
  const items = Array.from({ length: 2000 }, (_, i) => (i % 3 ? { text: text.repeat(i % 9), more: [i, null] } : -i - 1))
  const values = [items, [], { long: text.repeat(10_000), items }, true]
  const header = { parts: save(values), search: { found: items } }
  const { parts, search } = deserialize(serialize(parseHeader(Buffer.from(JSON.stringify(header)), () => {})))
  expect(parts.array[0].array[8]).toHaveProperty('json')
  expect(restore(parts)).toEqual(values)
  expect(search).toEqual(header.search)
})
