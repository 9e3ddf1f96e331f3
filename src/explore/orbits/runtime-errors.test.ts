import { describe, expect, it } from 'vitest'
import { thorough } from '../../testing/random.ts'
import { noLimits, type Report } from '../results/report.ts'
import { depthFirst } from '../search/depth.ts'
import { explore } from '../search/search.ts'
import { closedOf, modelOf } from '../testing/closed-of.ts'
import { exploringOrbits } from './search.ts'
import { symmetryOf } from './symmetry.ts'

const specOf = ({
  start = '',
  install = '',
  deliver = '',
  nodes = 'nodes 2 of S',
  handler = '',
  faults = '',
  clause = '',
}) => `
type Ring = { rep: Node, seq: int }
signal Regular(ring: Ring, members: set<Node>)
signal Multicast(payload: int)
signal Deliver(payload: int, from: Node)
signal Speak
machine Member {
  config { divisor: int = 1 }
  state { x: int = 0  sizes: set<int> = {} }
  on start { ${start} }
  on Regular(members) { x := size(members) ${install} emit Multicast(payload: 1) }
  on Deliver(payload) { ${deliver} }
  ${handler}
}
stack S = Member
model M {
  ${nodes}
  world { views Regular, Multicast, Deliver, any order ${faults} }
  always positive: forall n in alive: n.x >= 0
  ${clause}
}`

function orbitsOf(source: string): Report {
  const { model, closed } = modelOf(source)
  const { symmetry } = symmetryOf(model, closed)
  if (!symmetry) throw new Error('the model is not symmetric')
  const search = exploringOrbits(closed, noLimits, [], symmetry)
  for (;;) {
    const { done, value } = search.next()
    if (done) return value
  }
}

const findingsOf = ({ findings }: Report) => findings.map(({ property, text, length }) => ({ property, text, length }))

describe('runtime errors in the search with counter abstraction', () => {
  const start = 'x := 1 div config.divisor'
  const faults = 'crashes <= 1'

  it.each([
    ['at the start of all nodes', { start, nodes: 'nodes 2 of S { divisor: 0 }' }],
    ['at the start of the first role', { start, nodes: 'nodes a: 2 of S { divisor: 0 } nodes b: 1 of S' }],
    ['at the start of the last role', { start, nodes: 'nodes a: 2 of S nodes b: 1 of S { divisor: 0 }' }],
    ['in the first view', { install: 'x := 1 div (x - 2)' }],
    ['in a delivery of the first ring', { deliver: 'x := 1 div (x - 2)' }],
    ['in a delivery of a later ring', { faults, deliver: 'x := x div (x - 1)' }],
    ['in a turn', { faults: `, turns Speak ${faults}`, handler: 'on Speak { x := x div (x - 1) }' }],
    [
      'in a delivery of an interrupted ring',
      {
        faults: 'partitions <= 2 abandoned <= 1',
        install: 'if x == 2 and size(sizes) > 0 { emit Multicast(payload: 2) } sizes := sizes + { x }',
        deliver: 'x := x div (3 - payload - (2 - x))',
      },
    ],
    ['in a reachability goal', { faults, clause: 'sometimes odd: 1 div (size(alive) - 1) == 7' }],
    ['in a bound', { faults, clause: 'within odd: 1 div (size(alive) - 1) < 7' }],
  ])('reports an error %s as the full search does', (_, parts) => {
    const source = specOf(parts)
    const report = orbitsOf(source)
    expect(report.verdict).toBe('violated')
    expect(findingsOf(report)).toEqual(findingsOf(explore(closedOf(source), noLimits, () => {}, [])))
  })

  it.each([
    ['no order of deliveries ends', { deliver: 'if x == 1 { emit Multicast(payload) }' }],
    [
      'only some orders of deliveries end',
      {
        // The last member replies for ever if it takes its turn before it receives its own message.
        faults: `, turns Speak ${faults}`,
        deliver: 'if x == 1 { x := 0 } if x == 7 { emit Multicast(payload) }',
        handler: 'on Speak { if x == 1 { x := 7 } }',
      },
    ],
  ])('reports a livelock if %s, as the full search does', (_, parts) => {
    const source = specOf({ faults, ...parts })
    for (const report of [orbitsOf(source), explore(closedOf(source))])
      expect(findingsOf(report)).toEqual([{ property: 'breach', text: expect.stringMatching(/^livelock/), length: 1 }])
  })

  it.runIf(thorough)('has the full search report a livelock whose replies never repeat', () => {
    const deliver = 'if x == 1 { emit Multicast(payload: payload + 1) }'
    const report = explore(closedOf(specOf({ deliver, faults })))
    expect(findingsOf(report)).toEqual([{ property: 'breach', text: expect.stringMatching(/^livelock/), length: 1 }])
  })

  it.runIf(thorough)('leaves the full search incomplete if a ring has too many states', () => {
    const install = 'for i in [1 .. 30] { emit Multicast(payload: 1) }'
    const report = explore(closedOf(specOf({ install, nodes: 'nodes 4 of S' })))
    expect(report).toMatchObject({ verdict: 'incomplete', limit: '200000 states in one ring', findings: [] })
  })

  it.runIf(thorough)('leaves the depth-first search incomplete if a ring has too many states', () => {
    const install = 'for i in [1 .. 30] { emit Multicast(payload: 1) }'
    const search = depthFirst(closedOf(specOf({ install, nodes: 'nodes 4 of S' })), noLimits)
    let step = search.next()
    while (!step.done) step = search.next()
    expect(step.value).toMatchObject({ verdict: 'incomplete', limit: '200000 states in one ring', findings: [] })
  })

  it.runIf(thorough)('is incomplete if a ring has too many states', () => {
    const install = 'for i in [1 .. 50] { emit Multicast(payload: 1) }'
    const deliver = 'if x > 0 { x := 0  emit Multicast(payload) }'
    const report = orbitsOf(specOf({ install, deliver, nodes: 'nodes 4 of S' }))
    expect(report).toMatchObject({ verdict: 'incomplete', limit: '200000 states in one ring', findings: [] })
  })
})
