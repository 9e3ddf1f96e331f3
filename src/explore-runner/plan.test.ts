import { expect, test } from 'vitest'
import { announce } from './plan.ts'

test('the progress through many models is reported every ten seconds', () => {
  const models = ['A', 'B', 'C', 'D'].map(name => ({ name, expect: { distinct: 1000 } }))
  const lines = []
  let now = 0
  const progress = announce(
    models,
    1,
    text => lines.push(text),
    () => now,
  )
  for (const model of models) {
    progress(model)
    now += 6000
  }
  expect(lines).toEqual([
    'muster: checking 4 models (4,000 states expected) and 1 scenario\n',
    'muster: 2 of 4 models, 2,000 of 4,000 states in 12 s; next is C\n',
  ])
})
