import { describe, expect, test } from 'vitest'
import { depthFirst } from '../search/depth.ts'
import { explore } from '../search/search.ts'
import { simulating } from '../search/simulate.ts'
import { closedOf } from '../testing/closed-of.ts'
import { noLimits } from './report.ts'

const counting = (forbidden: number, begins = '') =>
  closedOf(`
    signal At(n: int)
    signal Jump
    machine Counter {
      state { n: int = 0 }
      timer next = 1s
      on start { emit At(0)  arm next }
      on next { when n < 4  n := n + 1  emit At(n)  arm next }
      on Jump { emit At(n + 10) }
    }
    monitor Watch { on At(n) at node { assert allowed: n != ${forbidden} } }
    stack S = Counter
    model M { nodes 1 of S  world { operator Jump <= 1 }  monitors Watch  ${begins} }`)
type Model = ReturnType<typeof counting>

function ended<R>(search: Generator<unknown, R>): R {
  for (;;) {
    const { done, value } = search.next()
    if (done) return value
  }
}

describe.each([
  ['breadth first', (model: Model) => explore(model).findings[0]],
  ['in walks', (model: Model) => ended(simulating(model, { seed: 1, runs: 200, depth: 6 }, noLimits)).found?.finding],
  ['depth first', (model: Model) => ended(depthFirst(model, noLimits)).findings[0]],
])('an assertion, %s,', (_, found) => {
  const begins = 'begins third: 1.n == 3'

  test('that fails at the start is not blamed on the first action', () => {
    expect(found(counting(0))).toMatchObject({
      property: 'allowed',
      length: 0,
      leadIn: [{ text: 'all nodes start' }],
    })
  })

  test('that fails before `begins` is reported with the steps that lead there', () => {
    expect(found(counting(2, begins))?.leadIn?.map(step => step.text)).toEqual([
      'all nodes start',
      'node 1: next',
      'node 1: next',
    ])
  })

  test('that would fail only on a step off the path to `begins` is not a finding', () => {
    expect(found(counting(11, begins))).toBeUndefined()
  })

  test('that fails later has a path', () => {
    expect(found(counting(14, begins))).toMatchObject({ length: 2 })
  })
})
