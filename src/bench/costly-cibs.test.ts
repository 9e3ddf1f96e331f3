import { expect, test } from 'vitest'
import { whyTooCostly } from '../runtime/resources/plan-cost.ts'
import { compiled, costlyCibs } from './costly-cibs.ts'

const cibOf = (family, size, from = '', to = '') => {
  const { xml, nodes } = costlyCibs[family](size)
  return compiled({ xml: xml.replace(from, to), nodes })
}

test.each([
  ['spread groups', 16, /the colocation spread, .* by utilization instead, or raise totem.token/],
  ['ordered sets', 30, /the 900 pairs of the constraint sets/],
  ['one unique clone', 200, /the 200 members of r0/],
  ['primitives', 200, /201 resources and instances on 3 nodes/],
])('%s are refused with their cause, and accepted in a smaller number', async (family, size, text) => {
  expect(await whyTooCostly(cibOf(family, size), 100)).toMatch(text)
  expect(await whyTooCostly(cibOf(family, 3), 100)).toBeUndefined()
})

test('the pairs of a set count even if its plans would fit', async () => {
  expect(await whyTooCostly(cibOf('serialized set', 200), 3650)).toMatch(/19900 pairs of the constraint turns/)
})

test('a longer token timeout allows more', async () => {
  expect(await whyTooCostly(cibOf('primitives', 200), 1000)).toBeUndefined()
})

test('neither disabling nor a ban hides the cost', async () => {
  const disabled = cibOf(
    'ordered sets',
    30,
    'name="resource-stickiness" value="100"',
    'name="target-role" value="Stopped"',
  )
  expect(await whyTooCostly(disabled, 100)).toMatch(/constraint sets/)
  const rule = '<rule id="b" score="-INFINITY"><expression id="e" attribute="ping" operation="not_defined"/></rule>'
  const banned = cibOf(
    'spread groups',
    16,
    '<constraints>',
    `$&<rsc_location id="l" rsc-pattern="^r">${rule}</rsc_location>`,
  )
  expect(await whyTooCostly(banned, 3000)).toMatch(/colocation spread/)
})

test('a stored CIB beyond the bound can be changed and reduced, but not enlarged', async () => {
  const stored = cibOf('spread groups', 16)
  expect(await whyTooCostly(cibOf('spread groups', 16, 'value="100"', 'value="5"'), 3000, stored)).toBeUndefined()
  expect(await whyTooCostly(cibOf('spread groups', 15), 3000, stored)).toBeUndefined()
  expect(await whyTooCostly(cibOf('spread groups', 17), 3000, stored)).toMatch(/colocation spread/)
})
