import { expect, test } from 'vitest'
import { cib, clusterIn, trial } from '../testing/cib.ts'
import { storedCostWarnings } from './plan-cost.ts'

test('a stored CIB whose constraints alone outlast the token timeout gets a warning', () => {
  const ids = Array.from({ length: 100 }, (_, at) => `r${at}`)
  const set = `<resource_set id="s">${ids.map(id => `<resource_ref id="${id}"/>`).join('')}</resource_set>`
  const order = `<constraints><rsc_order id="each" kind="Serialize">${set}</rsc_order></constraints>`
  const stored = clusterIn(cib(ids.map(id => trial(id)).join('')).replace('<constraints/>', order)).cib
  const warnings = (warned: number) => storedCostWarnings(stored, { inline: 1, warned, refused: 60_000 })
  expect([warnings(1000), warnings(3000)]).toEqual([[expect.stringContaining('pairs of the constraint each')], []])
})
