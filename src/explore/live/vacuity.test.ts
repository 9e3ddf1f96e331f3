import { describe, expect, test } from 'vitest'
import { noLimits, type Report } from '../results/report.ts'
import { depthFirst } from '../search/depth.ts'
import { explore } from '../search/search.ts'
import { closedOf } from '../testing/closed-of.ts'

/** `x` grows without end, and `y` with it. `Rest` ends a behaviour within the bounds. */
function reportOf(parts: string, operators = 'operator Go at 1'): Report {
  const model = closedOf(`signal Go  signal Rest
    machine Pair {
      state { x: int = 0  y: int = 0  resting: bool = false  known: map<int, int> = {} }
      on Go { when not resting  x := x + 1  y := y + 1  known[x] := x }
      on Rest { when x == 1 and not resting  resting := true }
    }
    stack Pairs = Pair
    model Counting { nodes 1 of Pairs world { ${operators} } within few: 1.x < 3 assume within few fair weak operators ${parts} }`)
  const report = explore(model)
  const deep = depthFirst(model, noLimits)
  let step = deep.next()
  while (!step.done) step = deep.next()
  expect([step.value.verdict, step.value.vacuous, step.value.neverTrue]).toEqual([
    report.verdict,
    report.vacuous,
    report.neverTrue,
  ])
  return report
}

describe('liveness', () => {
  test.each([
    'eventually goal: 1.x < 0',
    'eventually goal for i in 1 .. 4: 1.x == i',
    'always eventually goal: 1.x >= 0',
    'leadsTo goal: true ~> 1.x == 0',
    'leadsTo goal for n in nodes: n.x == 1 ~> n.x < 0',
  ])('is vacuous when every fair behaviour leaves the bounds: %s', property => {
    expect(reportOf(property)).toMatchObject({
      verdict: 'vacuous',
      vacuous: [expect.stringMatching(/^a fair behaviour within the bounds that tests .* goal$/)],
    })
  })

  test.each(['eventually goal: 1.x == 2', 'leadsTo goal: 1.x == 1 ~> 1.x == 3'])(
    'holds when every goal is reached before a bound: %s',
    property => expect(reportOf(property).verdict).toBe('holds'),
  )

  test('holds when it is switched off', () => expect(reportOf('always eventually goal: true').verdict).toBe('holds'))

  test('is tested only by a behaviour that makes its goal due', () => {
    const verdict = (property: string) => reportOf(property, 'operator Go at 1 operator Rest at 1').verdict
    expect(verdict('leadsTo goal: 1.x == 1 ~> 1.resting')).toBe('holds')
    expect(verdict('leadsTo goal: 1.x == 2 ~> 1.resting')).toBe('vacuous')
    expect(verdict('eventually goal: 1.x < 0')).toBe('violated')
  })
})

describe('an invariant', () => {
  test('holds with a note that quotes a conjunct which is never true', () => {
    expect(reportOf('always same: no n in nodes: n.x == 2 and n.x != n.y')).toMatchObject({
      verdict: 'holds',
      vacuous: [],
      neverTrue: ['a condition of always same (test.mu:8): n.x != n.y'],
    })
  })

  test('is not violated by a conjunct that another one guards', () => {
    expect(reportOf('always small: no n in nodes: 1 in n.known and n.known[1] > 1').verdict).toBe('holds')
  })

  test('is vacuous when the left side of `implies` is never true', () => {
    expect(reportOf('always same: forall n in nodes: n.x != n.y implies n.x == 2')).toMatchObject({
      verdict: 'vacuous',
      vacuous: ['a condition of always same (test.mu:8): n.x != n.y'],
    })
  })
})
