import { describe, expect, test } from 'vitest'
import { exchangeable } from '../reduce/exchangeable.ts'
import { noLimits, type Report, type SavedSearch } from '../results/report.ts'
import { depthFirst } from '../search/depth.ts'
import { defaultSearchOptions, explore, type SearchOptions } from '../search/search.ts'
import { closedOf, modelOf } from '../testing/closed-of.ts'

const specOf = (clause: string, deliver = 'last := Some(from)', world = ', any order') => `
  type Ring = { rep: Node, seq: int }
  signal Regular(ring: Ring, members: set<Node>)
  signal Multicast(payload: int)
  signal Deliver(payload: int, from: Node)
  machine Member {
    state { last: Node? = None  count: int = 0 }
    on Regular { count := 0  emit Multicast(payload: 1) }
    on Deliver(from) { ${deliver} }
  }
  stack S = Member
  model M {
    nodes 3 of S
    world { views Regular, Multicast, Deliver${world} }
    ${clause}
  }`

function depthFirstReport(source: string): Report {
  const search = depthFirst(closedOf(source), noLimits)
  for (;;) {
    const { done, value } = search.next()
    if (done) return value
  }
}

const breadthFirst = (options: Partial<SearchOptions>) => (source: string) =>
  explore(closedOf(source), noLimits, () => {}, [], { ...defaultSearchOptions, ...options })

describe.each([
  ['the default search', breadthFirst({})],
  ['the search without a warm-up', breadthFirst({ warm: 0 })],
  ['the reference search', breadthFirst({ expand: 'reference' })],
  ['the depth-first search', depthFirstReport],
])('the first ring in %s', (_, search) => {
  test.each([', any order', ' abandoned <= 1'])('is delivered in every order with "%s"', world => {
    const { verdict, findings } = search(specOf('always p: 1.last != Some(1)', undefined, world))
    expect(verdict).toBe('violated')
    expect(findings).toMatchObject([
      { property: 'p', length: 0, steps: [{ text: expect.stringMatching(/^all nodes start/) }] },
    ])
  })

  test('gives one initial state for each result', () => {
    const report = search(specOf('always p: forall n in nodes: n.last != None'))
    expect(report).toMatchObject({ verdict: 'holds', distinct: 3, generated: 3, depth: 1 })
  })

  test('gives one initial state if the order does not matter', () => {
    const report = search(specOf('always p: 1.count == 3', 'count := count + 1'))
    expect(report).toMatchObject({ verdict: 'holds', distinct: 1, generated: 1, depth: 1 })
  })

  test('reports a runtime error that only some orders cause', () => {
    const deliver = 'if count == 0 and from == 2 { count := 1 div count } count := count + 1'
    expect(search(specOf('always p: 1.count == 3', deliver)).findings).toMatchObject([
      { property: 'breach', length: 0 },
    ])
  })

  test('reports members that all reply to every message as a livelock', () => {
    const { findings } = search(specOf('always p: 1.count == 0', 'emit Multicast(payload: 1)'))
    expect(findings).toMatchObject([{ property: 'breach', text: expect.stringMatching(/^livelock/), length: 0 }])
  })

  test('starts a behaviour in each result', () => {
    expect(search(specOf('eventually p: 1.last != Some(1)')).verdict).toBe('violated')
    expect(search(specOf('eventually p: 1.last != None')).verdict).toBe('holds')
  })
})

test('symmetry reduction merges the results of the first ring', () => {
  const source = specOf('always p: forall n in nodes: n.last != None')
  const { model, closed } = modelOf(source)
  expect(breadthFirst({ reduce: exchangeable(model, closed) })(source)).toMatchObject({ verdict: 'holds', distinct: 1 })
})

describe('a checkpoint of a search that followed one order of the first ring', () => {
  const resumed = (deliver: string) => {
    const clause = 'always p: forall n in alive: n.count < 9'
    const modelWith = (order: string) => closedOf(specOf(clause, deliver, `${order} partitions <= 2`))
    let resume: SavedSearch | undefined
    explore(modelWith(''), { ...noLimits, depth: 2 }, now => {
      resume = now.save?.() ?? resume
    })
    if (!resume) throw new Error('the search saved nothing')
    const whole = explore(modelWith(', any order'), noLimits)
    return {
      whole,
      rest: explore(modelWith(', any order'), noLimits, () => {}, [], { ...defaultSearchOptions, resume }),
    }
  }

  test('is resumed if the order does not matter', () => {
    const { whole, rest } = resumed('count := count + 1')
    expect(rest).toMatchObject({ verdict: 'holds', distinct: whole.distinct })
  })

  test('is refused if it lacks initial states', () => {
    expect(() => resumed('last := Some(from)')).toThrow(/only one delivery order/)
  })
})
