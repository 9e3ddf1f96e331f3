import { expect, test } from 'vitest'
import { cold, played } from '../testing/simulated.ts'
import { dummy } from '../testing/small-cib.ts'
import { boxesOf } from './layout.ts'
import { pageOf } from './page.ts'

test('an action stands to the right of what it waits for, also through pseudo actions', () => {
  const resources = `<group id="g">${dummy('x')}</group>${dummy('y')}`
  const { decision, outcome } = played(cold({ resources, constraints: '<rsc_order id="o" first="g" then="y"/>' }))
  const starts = boxesOf(decision, outcome.executed).filter(box => box.kind === 'start')
  expect(starts.map(box => `${box.column} ${box.labels}`)).toEqual(['1 start x', '2 start y'])
})

test('many actions share a box, and names are escaped', () => {
  const resources = Array.from({ length: 24 }, (_, at) => dummy(`&lt;i&gt;${at}`)).join('')
  const page = pageOf('<i>', played(cold({ resources })))
  expect(page).toMatch(/>24 probes<.*>4 more</s)
  expect(page).not.toContain('<i>')
})
