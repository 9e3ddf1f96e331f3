import { expect, test } from 'vitest'
import { checkPlanCost } from '../../src/runtime/resources/planning/plan-cost.ts'
import { compiled, costlyCibs } from './costly-cibs.ts'

const whyTooCostly = async (cib, refused, current) =>
  (await checkPlanCost(cib, { inline: 60_000, warned: 0, refused }, current)).error

const cibOf = (family, size, from = '', to = '') => {
  const { xml, nodes } = costlyCibs[family](size)
  return compiled({ xml: xml.replace(from, to), nodes })
}

test.each([
  ['spread groups', 16, /the colocation spread, .* by utilization instead/],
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

test('a plan that only delays a failover gets a warning, also if a thread tries it', async () => {
  expect(await checkPlanCost(cibOf('primitives', 200), { inline: 1, warned: 100, refused: 60_000 })).toEqual({
    warnings: [expect.stringMatching(/201 resources .* may take up to 1 s, which delays each failover/)],
  })
})
