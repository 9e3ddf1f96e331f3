import { expect, test } from 'vitest'
import { closedOf } from '../testing/closed-of.ts'

const text = `signal Add
machine Counter { state { count: int = 0 }  on Add { count := count + 1 } }
stack Counters = Counter
model Few {
  nodes 1 of Counters
  world { operator Add at 1 <= 5 }
  within low: forall n in nodes: n.count < 4
  always small: 1.count < 9
  expect holds
}`
const after = (from, to) => closedOf(text.replace(from, to)).fingerprint()

// Stored checkpoints have this value. If the typed tree gains a field, leave it out for the models that do not use it.
test('the fingerprint of a model stays the same', () => {
  expect(after('', '')).toMatchInlineSnapshot(`"16d42ff42e979f2a"`)
})

test.each([
  ['<= 5', '<= 6'],
  ['< 4', '< 3'],
  ['+ 1', '+ 2'],
  ['expect', 'fair weak Add  expect'],
])('it changes from %s to %s', (from, to) => {
  expect(after(from, to)).not.toBe(after('', ''))
})

test.each([
  ['holds', 'holds, distinct 5'],
  ['model Few', 'model Other { nodes 2 of Counters  always up: forall n in nodes: n.up }\n/// A comment.\nmodel Few'],
])('it does not change from %s to %s', (from, to) => {
  expect(after(from, to)).toBe(after('', ''))
})
