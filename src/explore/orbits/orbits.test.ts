import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { MachineState } from '../../core/machine.ts'
import { key } from '../../core/value.ts'
import { thorough, usually } from '../../testing/random.ts'
import type { ClosedModel } from '../model/closed.ts'
import { renamedState } from '../reduce/renaming.ts'
import { type Limits, noLimits, type Report } from '../results/report.ts'
import { explore } from '../search/search.ts'
import { viewOf } from '../state/property-evaluator.ts'
import { renumbered } from '../tables/packing.ts'
import { closedOf, modelOf } from '../testing/closed-of.ts'
import { type Voters, votersChoices, votersText } from '../testing/voters.ts'
import { Space } from '../world/space.ts'
import { NotSymmetric } from './payloads.ts'
import { exploringOrbits, traceOf } from './search.ts'
import { symmetryOf } from './symmetry.ts'

const plain = { timer: 'none', notes: 'none', chooses: 'none', early: false, turns: false, greets: false } as const

/** Returns the report of the orbit search, or `undefined` if the search finds that the nodes are not symmetric. */
function orbitsOf(source: string): Report | undefined {
  const { model, closed } = modelOf(source)
  const { symmetry, obstacles } = symmetryOf(model, closed)
  if (!symmetry) throw new Error(obstacles.map(obstacle => obstacle.what).join())
  const wanted = closed.properties.filter(property => property.temporal === 'always').map(one => one.name)
  const search = exploringOrbits(closed, noLimits, wanted, symmetry)
  try {
    for (;;) {
      const { done, value } = search.next()
      if (done) return value
    }
  } catch (error) {
    if (!(error instanceof NotSymmetric)) throw error
    return undefined
  }
}

const most = ({ turns, greets }: Voters) => (turns ? (greets ? 2 : 3) : 4) - (thorough ? 0 : 1)

const lengths = (report: Report) =>
  Object.fromEntries(report.findings.map(finding => [finding.property, finding.length]))

describe('the search with counter abstraction', () => {
  it.each(thorough ? (['none', 'min', 'max'] as const) : (['min'] as const))(
    'finds the violations of the full search, with equally short counterexamples (%s)',
    async chooses => {
      await fc.assert(
        fc.property(votersChoices, given => {
          // Turns multiply the orders that the full search must explore, so such models get fewer nodes.
          const choice = { ...given, chooses, nodes: Math.max(2, Math.min(most(given), given.nodes)) }
          const special = choice.special && choice.nodes > 2 && choice.chooses === 'none'
          const source = votersText({ ...choice, special })
          const closed = closedOf(source)
          const wanted = closed.properties.filter(property => property.temporal === 'always').map(one => one.name)
          const full = explore(closed, { ...noLimits, states: usually(2_000) }, () => {}, wanted)
          fc.pre(full.limit === undefined)
          const orbits = orbitsOf(source)
          if (!orbits) fc.pre(false)
          else compare(choice, closed, full, orbits)
        }),
        { numRuns: usually(2) },
      )
    },
  )

  it.each(thorough ? (['reveals', 'tells'] as const) : (['tells'] as const))(
    'does not merge states of a final ring that timers distinguish (%s)',
    timer => {
      const choice: Voters = {
        ...plain,
        timer,
        nodes: timer === 'tells' ? 3 : 2,
        world: 'partitions <= 1 restarts',
        first: false,
        votes: 'most',
        forgets: timer === 'tells',
        notes: timer === 'tells' ? 'asked' : 'none',
        answers: false,
        durable: false,
        special: false,
      }
      const source = votersText(choice)
      const closed = closedOf(source)
      const wanted = closed.properties.filter(property => property.temporal === 'always').map(one => one.name)
      const full = explore(closed, noLimits, () => {}, wanted)
      compare(choice, closed, full, orbitsOf(source) as Report)
    },
  )

  it('agrees with the full search on interrupted membership changes', async () => {
    let compared = 0
    const world = fc.record({ given: votersChoices, abandoned: fc.integer({ min: 1, max: 2 }), chosen: fc.boolean() })
    await fc.assert(
      fc.property(world, ({ given, abandoned, chosen }) => {
        const many = !thorough || given.turns || given.answers || abandoned > 1
        const nodes = Math.min(many ? 2 : 3, given.nodes)
        const chooses = chosen ? given.chooses : 'none'
        const choice = { ...given, nodes, chooses, special: given.special && nodes > 2 && chooses === 'none' }
        const source = votersText({ ...choice, world: `${choice.world} abandoned <= ${abandoned}` })
        const closed = closedOf(source)
        const wanted = closed.properties.filter(property => property.temporal === 'always').map(one => one.name)
        let asked = 0
        const limits = { ...noLimits, states: usually(1_000), enough: () => ++asked > usually(100) && 'effort' }
        const full = explore(closed, limits, () => {}, wanted)
        const orbits = full.limit === undefined ? orbitsOf(source) : undefined
        if (!orbits) return
        compare(choice, closed, full, orbits)
        compared++
      }),
      { numRuns: usually(3) },
    )
    expect(compared).toBeGreaterThan(0)
  })

  it('stores exactly one state for each orbit', async () => {
    await fc.assert(
      fc.property(votersChoices, given => {
        // Only symmetry reduces this model: it has no crashes, no finite budget, no idle variable and no abstracted
        // field.
        const choice = { ...given, nodes: Math.min(3, given.nodes), world: 'partitions', ...plain }
        const source = votersText({ ...choice, first: true, special: false })
        const wanted = { ...noLimits, states: usually(2_000) }
        const full = explore(closedOf(source), wanted, () => {}, ['never'])
        if (full.limit !== undefined) return
        expect(countOrbitsNaively(closedOf(source))).toBe(storedStates(source))
      }),
      { numRuns: usually(3) },
    )
  })

  it('abstracts data about peers only where it affects no result', () => {
    const choice = {
      nodes: 3,
      world: 'partitions',
      forgets: true,
      first: false,
      votes: 'size',
      timer: 'none',
      answers: false,
      durable: false,
      special: false,
      chooses: 'none',
      early: false,
      turns: false,
      greets: false,
    } as const
    const counts = (['compared', 'asked', 'shown'] as const).map(notes => {
      const source = votersText({ ...choice, notes })
      return { notes, kept: storedStates(source), all: countOrbitsNaively(closedOf(source)) }
    })
    expect(counts).toEqual([
      { notes: 'compared', kept: 3, all: 7 },
      { notes: 'asked', kept: 15, all: 15 },
      { notes: 'shown', kept: 7, all: 7 },
    ])
  })

  it('refuses a model in which a choice by id stays open after the ring', () => {
    const source = votersText({
      ...plain,
      nodes: 3,
      world: 'partitions <= 1',
      forgets: true,
      first: false,
      votes: 'size',
      answers: false,
      durable: false,
      special: false,
      chooses: 'min',
      early: true,
      turns: false,
      greets: false,
    })
    expect(orbitsOf(source)).toMatchObject({ verdict: expect.any(String) })
    // The choice is made once, among the first two of three nodes, and is never overwritten.
    expect(orbitsOf(source.replace('size(said) >= 2', 'size(said) == 2'))).toBeUndefined()
  })

  it('reports why nodes are not symmetric', () => {
    const choice = {
      nodes: 3,
      world: 'partitions <= 1',
      forgets: true,
      first: true,
      votes: 'size',
      ...plain,
    } as const
    const source = votersText({ ...choice, answers: false, durable: false, special: false })
    const why = (one: string) => {
      const { model, closed } = modelOf(one)
      return symmetryOf(model, closed).obstacles.map(obstacle => obstacle.what)
    }
    expect(why(source)).toEqual([])
    expect(why(source.replace(', any order', ''))).toEqual([expect.stringContaining('order of their ids')])
    expect(why(source.replace('sum == 3 {', 'min(members) == self {'))).toContain('orders nodes')
    expect(why(source.replace('sum == 3 {', 'ring.rep == self {'))).toEqual([expect.stringContaining('representative')])
    expect(why(source.replace('once := true', 'once := not once'))).toEqual([expect.stringContaining('may count')])
  })

  it('stops at a limit while it expands a state', () => {
    const { model, closed } = modelOf(
      votersText({
        nodes: 4,
        world: 'partitions <= 2 restarts',
        forgets: false,
        first: true,
        votes: 'sum',
        ...plain,
        answers: true,
        durable: false,
        special: false,
      }),
    )
    const { symmetry } = symmetryOf(model, closed)
    if (!symmetry) throw new Error('the nodes should be symmetric')
    const end = (limit: Partial<Limits>) => {
      const search = exploringOrbits(closed, { ...noLimits, ...limit }, ['never'], symmetry)
      let last = search.next()
      while (!last.done) last = search.next()
      return last.value
    }
    let asked = 0
    expect(end({ enough: () => (++asked > 3 ? 'time' : false) }).limit).toBe('time')
    const short = end({ work: 40 })
    expect(short.limit).toBe('40 units of work')
    expect(end({ work: 40 }).distinct).toBe(short.distinct)
    expect(end({ work: 80 }).distinct).toBeGreaterThan(short.distinct)
  })

  it('reports its findings at every state limit', () => {
    const { model, closed } = modelOf(
      votersText({
        nodes: 3,
        world: 'partitions <= 1 operator Add at any node <= 1 faults <= 1 abandoned <= 1',
        ...plain,
        forgets: true,
        first: false,
        votes: 'size',
        answers: false,
        durable: true,
        special: false,
        notes: 'shown',
      }),
    )
    const { symmetry } = symmetryOf(model, closed)
    if (!symmetry) throw new Error('the nodes should be symmetric')
    const wanted = closed.properties.filter(property => property.temporal === 'always').map(one => one.name)
    const counts = Array.from({ length: 12 }, (_, i) => {
      const search = exploringOrbits(closed, { ...noLimits, states: i + 1 }, wanted, symmetry, 'patterns')
      let last = search.next()
      while (!last.done) last = search.next()
      return last.value.findings.length
    })
    expect(counts.at(-1)).toBeGreaterThan(0)
  })
})

/** Compares the reports of the full search and the orbit search for one model. */
function compare(choice: Voters, closed: ClosedModel, full: Report, orbits: Report): void {
  // Without restarts, the full search tries one delivery order for the first ring, while the orbit search tries all.
  const formed = !choice.world.includes('restarts')
  const found = Object.keys(formed ? lengths(full) : lengths(orbits))
  expect(Object.keys(lengths(orbits))).toEqual(expect.arrayContaining(found))
  for (const [property, length] of Object.entries(lengths(full)))
    if (formed) expect(lengths(orbits)[property]).toBeLessThanOrEqual(length)
    else expect(lengths(orbits)[property]).toBe(length)
  if (formed) return
  expect(orbits.verdict).toBe(full.verdict)
  expect(orbits.vacuous.filter(one => one.startsWith('sometimes'))).toEqual(
    full.vacuous.filter(one => one.startsWith('sometimes')),
  )
  // Constraints on the id order can distinguish states that are equal with concrete ids.
  if (choice.chooses === 'none') expect(orbits.distinct).toBeLessThanOrEqual(full.distinct)
  for (const finding of orbits.findings) violates(closed, finding.property, finding)
}

/** Checks that the concrete trace of a finding ends in a state that violates the property. */
function violates(closed: ClosedModel, property: string, finding: Report['findings'][number]): void {
  const trace = traceOf(finding)
  const last = trace?.steps.at(-1)
  if (!trace || !last || last.breach !== undefined) return
  const one = closed.properties.find(({ name }) => name === property)
  if (one) expect(one.evaluate(viewOf(trace.parts, last.next))).toBe(false)
}

/** Counts the orbits by brute force: it canonicalises each state of the full search over all permutations. */
function countOrbitsNaively(closed: ClosedModel): number {
  const space = new Space(closed, () => {})
  const { parts } = space
  const nodes = [...closed.nodes.keys()]
  const orders = permutations(nodes)
  const keyOf = (state: Int32Array) =>
    orders
      .map(permutation => {
        const locals = nodes.map(i => {
          const { up, state: own } = parts.locals[i]?.states.at(state[i] as number) ?? { up: false, state: [] }
          const machines = closed.nodes[i]?.stack.machines ?? []
          const renamed = machines.map((machine, m) =>
            // The representative of a ring influences nothing in this model.
            renamedState(
              machine,
              { ...(own[m] as MachineState), ring: null } as never,
              id => (permutation[id - 1] as number) + 1,
            ),
          )
          return [
            permutation[i] as number,
            `${up} ${renamed.map(one => key({ ...one, ring: 0 } as never)).join()}`,
          ] as const
        })
        const blocks: number[] = []
        const { blocks: of } = parts.world.at(state[parts.surroundingsAt] as number)
        for (const i of nodes) blocks[permutation[i] as number] = of[i] as number
        const all = locals.sort(([a], [b]) => a - b).map(([, one]) => one)
        return `${all.join(';')} ${renumbered(blocks)} ${state[parts.monitorAt]}`
      })
      .sort()[0] as string
  const seen = new Set<string>()
  const keys = new Set<string>()
  const open: Int32Array[] = []
  const add = (state: Int32Array) => {
    if (seen.has(state.join())) return
    seen.add(state.join())
    if (!parts.isRoot(state)) keys.add(keyOf(state))
    open.push(state.slice())
  }
  space.begin()
  add(space.next)
  for (let state = open.pop(); state; state = open.pop()) space.expand(state, () => add(space.next))
  return keys.size
}

function storedStates(source: string): number {
  const { model, closed } = modelOf(source)
  const { symmetry } = symmetryOf(model, closed)
  if (!symmetry) throw new Error('the nodes should be symmetric')
  const search = exploringOrbits(closed, noLimits, ['never'], symmetry)
  let last = search.next()
  while (!last.done) last = search.next()
  return last.value.distinct
}

function permutations(items: readonly number[]): number[][] {
  if (items.length < 2) return [[...items]]
  return items.flatMap((one, i) => permutations(items.toSpliced(i, 1)).map(rest => [one, ...rest]))
}
