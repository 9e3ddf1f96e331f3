import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { TModel, TProgram } from '../../lang/typed.ts'
import { linkMachines, loadModels, modelsOf } from '../../spec-loader/load.ts'
import { usually } from '../../testing/random.ts'
import { close } from '../model/close.ts'
import type { ClosedModel } from '../model/closed.ts'
import { plainBacking } from '../packed/backing.ts'
import { singleThreadTeam } from '../packed/team.ts'
import { sequentialTeam } from '../packed/testing/sequential-team.ts'
import { type Limits, noLimits, type Report } from '../results/report.ts'
import { suitsFields } from '../search/engine.ts'
import { defaultSearchOptions, explore, type SearchOptions } from '../search/search.ts'
import { PackedVectors } from '../tables/packed-vectors.ts'
import { ballots, closedOf } from '../testing/closed-of.ts'

const guards = [
  ...['true', 'flags[i]', 'not flags[j]', 'counts[i] < 2', 'counts[i] != counts[j]', 'sum(counts) < 3', 'n != i'],
  ...['i in owner', 'get(owner, j) == Some(i)', 'size(owner) < 2', 'Note(a: i, b: j) in notes', 'size(queue) < 2'],
  ...[
    'exists one in notes: one.a == j',
    'i not in seen',
    'seen in sets',
    'forall c in counts: c <= i',
    'j in table',
    'counts == other',
    'phase == Calm',
  ],
]
const statements = [
  ...['flags[i] := not flags[j]', 'flags[j] := true', 'counts[i] := (counts[j] + 1) mod 3', 'counts[n] := j'],
  ...['n := (n + i) mod 2', 'n := counts[j]', 'other := counts', 'counts := other', 'other[i] := counts[j]'],
  ...['owner[i] := j', 'owner := owner - { j }', 'n := owner[i]', 'notes := notes + { Note(a: i, b: j) }'],
  ...['notes := { one for one in notes where one.b != i }', 'seen := seen + { i }', 'sets := sets + { seen }'],
  ...['queue := take(append(queue, i), 2)', 'queue := drop(queue, 1)', 'if size(queue) > i { queue[i] := j }'],
  ...['last := Some(Copy(of: counts))', 'grid[i][j] := n', 'counts := grid[j]', 'become Busy', 'become Calm'],
  ...[
    'emit Told(what: counts[i])',
    'counts := drop(counts, i)',
    'counts := take(counts + [j], 3)',
    'n := size(counts)',
  ],
  ...['table[i + j] := n', 'table := table - { i }', 'n := table[j]', 'table := owner', 'owner := table'],
  ...['n := oneOf({ 0, 1 })', 'counts[i] := oneOf({ j, 2 })'],
]
const conditions = [
  ...['sum(1.counts) < 4', 'not (1.flags[0] and 1.flags[1] and 1.n == 1)', 'size(1.notes) < 3', '1.counts[1.n] < 2'],
  ...[
    '1.phase == Calm or 1.effort < 2',
    '1.counts != 1.other or 1.n == 0',
    '1.heard < 2',
    'get(1.owner, 0) != Some(1)',
  ],
]
const line = fc.oneof(
  { weight: 3, arbitrary: fc.constantFrom(...statements) },
  fc.constantFrom(...guards).map(guard => `when ${guard} else "not now"`),
  fc
    .tuple(fc.constantFrom(...guards), fc.constantFrom(...statements))
    .map(([guard, then]) => `if ${guard} { ${then} }`),
)
const property = fc.tuple(fc.constantFrom('always', 'always', 'sometimes', 'within'), fc.constantFrom(...conditions))
const models = fc
  .record({
    handlers: fc.array(fc.array(line, { minLength: 1, maxLength: 4 }), { minLength: 2, maxLength: 4 }),
    properties: fc.array(property, { maxLength: 2 }),
    initially: fc.constantFrom('', '', 'initially Do0(i in 0 .. 1, j in 0 .. 1) at 1'),
    deadlock: fc.constantFrom('', '', 'no deadlock', 'no deadlock unless 1.n == 1'),
  })
  // The language refuses a `oneOf` in a handler that runs initially.
  .filter(({ handlers, initially }) => !initially || !handlers[0]?.join().includes('oneOf'))
  .map(
    ({ handlers, properties, initially, deadlock }) => `
    type Note = { a: int, b: int }
    type Copy = { of: list<int> }
    signal Told(what: int)
    signal Work
    ${handlers.map((_, h) => `signal Do${h}(i: int, j: int)`).join('\n')}
    machine Whole {
      phases Calm, Busy
      state {
        flags: list<bool> = [false, false]
        counts: list<int> = [0, 0]
        other: list<int> = [1, 0]
        grid: list<list<int>> = [[0, 0], [0, 1]]
        queue: list<int> = []
        owner: map<int, int> = {}
        table: map<int, int> = { 0: 0, 1: 1 }
        notes: set<Note> = {}
        seen: set<int> = {}
        sets: set<set<int>> = {}
        last: Copy? = None
        n: int = 0
      }
      state in Busy {
        effort: 0..2 = 0
      }
      on Work in Busy { effort := min(effort + 1, 2) }
      ignore Work in Calm because "calm"
      ${handlers.map((body, h) => `on Do${h}(i, j) {\n${body.join('\n')}\n}`).join('\n')}
    }
    machine Above {
      state {
        heard: int = 0
      }
      on Told(what) { heard := what }
    }
    stack One = Whole, Above
    model Random {
      nodes 1 of One
      world {
        ${initially}
        operator Work at 1
        ${handlers.map((_, h) => `operator Do${h}(i in 0 .. 1, j in 0 .. 1) at 1`).join('\n')}
      }
      ${deadlock}
      ${properties.map(([kind, condition], q) => `${kind} p${q}: ${condition}`).join('\n')}
    }`,
  )

function both(model: ClosedModel, limits: Limits, options: Partial<SearchOptions> = {}): [Report, Report] {
  return [search(model, limits, options), search(model, limits, { expand: 'reference' })]
}

function search(model: ClosedModel, limits: Limits, options: Partial<SearchOptions>): Report {
  const wanted = model.properties.map(one => one.name)
  return explore(model, limits, () => {}, wanted, { ...defaultSearchOptions, ...options })
}

/** Omits what the engines count differently: steps that lead to initial states, and steps that only probe for a deadlock. */
function plain({ bytes: _, reducerRuns: _r, ...report }: Report, { initial, properties }: ClosedModel): object {
  const probes = properties.some(one => one.reads.stuck) && (report.verdict !== 'holds' || report.bounded > 0)
  return {
    ...report,
    ...(initial && { coverage: {}, grew: [], growing: [] }),
    ...(probes && { coverage: {}, grew: [], growing: [], oneSided: [], neverTaken: [], vacuous: [] }),
  }
}

describe('a search field by field', () => {
  test('reports what the reference reports of random machines, even with a minimal cache', async () => {
    await fc.assert(
      fc.property(models, fc.constantFrom({}, { branches: 0 }), fc.nat(2), (text, cache, variant) => {
        const model = closedOf(text)
        expect(suitsFields(model)).toBe(true)
        const [fields, reference] = both(model, { ...noLimits, states: 300 }, cache)
        expect(plain(fields, model)).toEqual(plain(reference, model))
        const kernels = [{}, { expand: 'javascript' }, { team: sequentialTeam(3, true) }][variant]
        const compiled = search(model, { ...noLimits, states: 300 }, { ...cache, ...kernels, warm: 0 })
        expect(plain(compiled, model)).toEqual(plain(reference, model))
      }),
      { numRuns: usually(12) },
    )
  })

  test.each(['', 'fair weak operators', 'fair strong operators'])(
    'finds the same liveness violations with "%s"',
    fair => {
      const model = closedOf(`
      signal Set(a: int)
      signal Turn(i: int)
      signal Leave
      machine Wheels {
        state {
          at: list<int> = [0, 0]
          away: bool = false
        }
        on Set(a) { at[1] := a }
        on Turn(i) { at[i] := (at[i] + 1) mod 4 }
        on Leave {
          when at[0] == 2 and not away else "not here"
          away := true
        }
      }
      stack One = Wheels
      model Turning {
        nodes 1 of One
        world {
          initially Set(a in 0 .. 1) at 1
          operator Turn(i in 0 .. 1) at 1
          operator Leave at 1
        }
        ${fair}
        within near: 1.at != [3, 3]
        eventually leaves: 1.away
        leadsTo turns: 1.at[1] == 1 ~> 1.at[1] == 2
      }`)
      const [fields, reference] = both(model, noLimits)
      expect(fields.findings.length).toBe(fair === '' ? 2 : fair.includes('weak') ? 1 : 0)
      expect(plain(fields, model)).toEqual(plain(reference, model))
    },
  )

  test('reports what the reference reports of a shipped model, with its generated reducer', async () => {
    const program = (await loadModels(['TransactionCommit'])).program as TProgram
    const model = close(modelsOf(program).get('TransactionCommit') as TModel, program, await linkMachines(program))
    expect(model.nodes[0]?.stack.machines[0]?.quick).toBeDefined()
    expect(suitsFields(model)).toBe(true)
    const [fields, reference] = both(model, noLimits)
    expect(plain(fields, model)).toEqual(plain(reference, model))
  })

  test('runs a handler once for the items that it reads, not once for each state', () => {
    const counters = closedOf(`
      signal Up(i: int)
      machine Counters {
        state {
          counts: list<int> = [0, 0, 0, 0]
        }
        on Up(i) {
          when counts[i] < 4 else "full"
          counts[i] := counts[i] + 1
        }
      }
      stack One = Counters
      model Four {
        nodes 1 of One
        world { operator Up(i in 0 .. 3) at 1 }
      }`)
    // The reducer runs for five values of each of four items, and once for the start.
    expect(explore(counters)).toMatchObject({ distinct: 625, generated: 2001, depth: 17, reducerRuns: 21 })
  })

  describe('in kernels', () => {
    // It has more than 32 actions, slots that outgrow their bits and their fan-out, queries and updates of a map, and choices.
    const wide = (properties: string) =>
      closedOf(`
      signal Up(i: int, v: int)
      signal Jump
      signal Put(k: int, v: int)
      machine Wide {
        state {
          at: list<int> = [0, 0]
          far: int = 0
          owner: map<int, int> = {}
        }
        on Up(i, v) {
          when at[i] + 1 == v and v < 3 and (i == 0 or far != 5) else "not next"
          at[i] := v
        }
        on Jump {
          when size(owner) < 2 and far < 140 else "too late"
          let step = oneOf({ 1, 5, 40 })
          far := far + step
        }
        on Put(k, v) {
          when far < 2 and k not in owner else "taken"
          owner[k] := v
        }
      }
      stack One = Wide
      model Widening {
        nodes 1 of One
        world {
          operator Up(i in 0 .. 1, v in 1 .. 18) at 1
          operator Jump at 1
          operator Put(k in 0 .. 4, v in 0 .. 1) at 1
        }
        ${properties}
      }`)
    const interpreted = { warm: Number.POSITIVE_INFINITY }

    test.each([
      ['within most: 1.far != 81 or 1.at[0] == 1\nsometimes full: size(1.owner) == 5', 'holds'],
      ['always near: 1.far != 179 or exists a in 1.at: a < 2', 'violated'],
      ['no deadlock unless 1.far < 179', 'violated'],
    ])('reports what the interpreter reports, with any number of workers: %s', (properties, verdict) => {
      const model = wide(properties)
      const expected = search(model, noLimits, interpreted)
      expect(expected.verdict).toBe(verdict)
      for (const size of [1, 3]) {
        const team = sequentialTeam(size)
        let byKernel = 0
        const run = (name, args, work) => {
          const results = team.run(name, args, work)
          if (name === 'expand') for (const [i, end] of results.entries()) byKernel += end - args[i][0]
          return results
        }
        const found = search(model, noLimits, { warm: 0, team: { ...team, run } })
        expect({ ...found, bytes: 0 }).toEqual({ ...expected, bytes: 0 })
        expect(byKernel).toBeGreaterThan(found.distinct / 4)
      }
    })

    test('goes on outside the heap, wherever that is full', () => {
      const model = wide('within most: 1.far != 81\nalways near: 1.far != 179')
      const expected = search(model, noLimits, interpreted)
      for (const words of [2 ** 18, 2 ** 18 + 2000, 2 ** 18 + 40_000]) {
        const found = search(model, noLimits, { warm: 0, team: singleThreadTeam(plainBacking(words)) })
        expect({ ...found, bytes: 0, coverage: {} }).toEqual({ ...expected, bytes: 0, coverage: {} })
      }
    })
  })

  test('leaves models of several nodes to the cache of whole steps', () => {
    expect(suitsFields(closedOf(ballots(2, ['links soup', 'operator Go at any node'])))).toBe(false)
  })

  test('keeps every vector, its parent and its mark while fields get wider', async () => {
    const id = fc.oneof(fc.nat(3), fc.nat(2 ** 31 - 1))
    await fc.assert(
      fc.property(fc.array(fc.tuple(id, id, id), { maxLength: 40 }), vectors => {
        const store = new PackedVectors(3)
        const distinct = [...new Set(vectors.map(String))]
        for (const vector of [...vectors, ...vectors]) {
          for (const [field, value] of vector.entries()) store.set(field, value)
          const index = store.add(store.count - 1)
          expect(index).toBe(distinct.indexOf(String(vector)))
          if (index % 2 === 1) store.end(index)
        }
        const held = distinct.map((_, i) => [String(store.read(i, new Int32Array(3))), store.parent(i), store.ended(i)])
        expect(held).toEqual(distinct.map((text, i) => [text, i - 1, i % 2 === 1]))
      }),
      { numRuns: usually(10) },
    )
  })
})
