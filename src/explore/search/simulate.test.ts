import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { replay } from '../results/path.ts'
import { noLimits } from '../results/report.ts'
import { ballot, census, closedOf } from '../testing/closed-of.ts'
import { SafetyChecker } from '../walk/safety-checker.ts'
import { play, type Run, shrink } from '../walk/shrink.ts'
import { actionKinds } from '../world/actions.ts'
import { Space } from '../world/space.ts'
import { depthFirst } from './depth.ts'
import { explore } from './search.ts'
import { simulating } from './simulate.ts'

/** Runs a search that yields to its end. */
function ended<R>(search: Generator<unknown, R>): R {
  for (;;) {
    const { done, value } = search.next()
    if (done) return value as R
  }
}
const ballots = (world: string, more: string) => `${ballot}
  model Ballots {
    nodes 3 of Voting { peers: nodes, last: 2 }
    world { ${world} operator Go at any node <= 2 }
    ${more}
  }`
const nobody = 'always nobody: no n in nodes: n.phase == Done'
const worlds = fc.constantFrom(
  'links datagram',
  'links soup, lossy',
  'links datagram, duplicating <= 1 reboots <= 1',
  'links stream crashes <= 1 restarts',
)

describe('random walks', () => {
  test('are the same for the same seed, and others for another', () => {
    const model = () => closedOf(ballots('links datagram', nobody))
    const walk = (seed: number) => ended(simulating(model(), { seed, runs: 200, depth: 60 }, noLimits))
    expect(walk(3)).toEqual(walk(3))
    expect([1, 2, 3, 4].map(seed => walk(seed).steps)).not.toEqual(Array(4).fill(walk(1).steps))
  })

  test('find the violation that a search finds, and shrink a short one to the same length', async () => {
    await fc.assert(
      fc.property(worlds, fc.integer({ min: 0, max: 1000 }), (world, seed) => {
        const model = closedOf(ballots(world, nobody))
        const { found } = ended(simulating(model, { seed, runs: 500, depth: 80 }, noLimits))
        const [shortest] = explore(model).findings
        expect(found?.finding.property).toBe('nobody')
        expect(found?.shortest).toBe(true)
        expect(found?.finding.length).toBe(shortest?.length)
      }),
      { numRuns: 8 },
    )
  })

  test('find nothing in a correct model, and list the properties without a witness', () => {
    const model = closedOf(
      ballots('links datagram', 'sometimes never: forall n in nodes: n.phase == Done and n.round == 7'),
    )
    const one = ended(simulating(model, { seed: 1, runs: 50, depth: 50 }, noLimits))
    expect(one).toMatchObject({ runs: 50, unseen: ['never'] })
    expect(one.found).toBeUndefined()
  })

  test('stop at a limit', () => {
    const model = closedOf(ballots('links datagram', ''))
    const one = ended(simulating(model, { seed: 1, runs: 1e9, depth: 50 }, { ...noLimits, enough: () => 'Ctrl-C' }))
    expect(one).toMatchObject({ limit: 'Ctrl-C', runs: 0 })
  })
})

describe('a shrunk run', () => {
  test('violates the same property, can be replayed, and needs each of its steps', async () => {
    let shrunk = 0
    await fc.assert(
      fc.property(worlds, fc.array(fc.nat({ max: 1000 }), { minLength: 10, maxLength: 60 }), (world, choices) => {
        const space = new Space(closedOf(ballots(world, nobody)), () => {})
        const checker = new SafetyChecker(space)
        const run = wander(space, checker, choices)
        if (!run) return
        shrunk++
        const small = shrink(space, checker, run)
        expect(small.violation.property).toBe(run.violation.property)
        expect(replay(space, small.path).stuck).toBeUndefined()
        for (let i = 0; i < small.keys.length; i++)
          expect(play(space, checker, small.keys.toSpliced(i, 1), run.violation)).toBeUndefined()
      }),
      { numRuns: 60 },
    )
    expect(shrunk).toBeGreaterThan(5)
  })
})

/** The run that follows these choices, if it ends in a violation. */
function wander(space: Space, checker: SafetyChecker, choices: readonly number[]): Run | undefined {
  const keys: string[] = []
  space.begin()
  let state: Int32Array = space.next.slice()
  for (const choice of choices) {
    const found: { key: string; next: Int32Array }[] = []
    space.expand(state, (kind, node, arg) => {
      found.push({ key: `${actionKinds[kind]} ${node} ${arg}`, next: space.next.slice() })
    })
    const taken = found[choice % Math.max(1, found.length)]
    if (!taken) return undefined
    keys.push(taken.key)
    state = taken.next
    const violation = checker.state(state)
    if (violation) return play(space, checker, keys, violation)
  }
  return undefined
}

describe('a depth-first search', () => {
  test('visits the same states as a breadth-first search', async () => {
    await fc.assert(
      fc.property(worlds, world => {
        const model = closedOf(
          ballots(world, 'sometimes won: exists n in nodes: n.phase == Done').replace('<= 2', '<= 1'),
        )
        const [deep, broad] = [ended(depthFirst(model, noLimits)), explore(model)]
        expect([deep.distinct, deep.generated, deep.verdict]).toEqual([broad.distinct, broad.generated, broad.verdict])
      }),
      { numRuns: 4 },
    )
  })

  test('finds a counterexample from which no step can be removed', () => {
    const model = closedOf(`${census}
      model Views {
        nodes 3 of Voters
        world { views Regular, Multicast, Deliver partitions <= 1 crashes <= 1 restarts }
        always calm: forall n in alive: n.views < 5
      }`)
    const [deep, broad] = [ended(depthFirst(model, noLimits)), explore(model)]
    expect(deep.findings[0]?.property).toBe('calm')
    expect(deep.findings[0]?.length).toBeGreaterThanOrEqual(broad.findings[0]?.length as number)
    const space = new Space(model, () => {})
    expect(replay(space, deep.findings[0]?.path ?? []).stuck).toBeUndefined()
  })
})
