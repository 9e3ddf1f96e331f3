import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { usually } from '../../testing/random.ts'
import type { ClosedModel } from '../model/closed.ts'
import { replay } from '../results/path.ts'
import { noLimits, type Report } from '../results/report.ts'
import { depthFirst } from '../search/depth.ts'
import { defaultSearchOptions, explore } from '../search/search.ts'
import { closedOf } from '../testing/closed-of.ts'
import { Space } from '../world/space.ts'

/** State 0 is the initial one. */
interface Drawn {
  readonly edges: readonly (readonly [number, number])[]
  readonly labels: readonly number[]
}

const vertex = fc.integer({ min: 0, max: 3 })
const drawn = (fewest: number): fc.Arbitrary<Drawn> =>
  fc.record({
    edges: fc.uniqueArray(fc.tuple(vertex, vertex), { minLength: fewest, maxLength: fewest + 4, selector: String }),
    labels: fc.array(fc.integer({ min: 0, max: 2 }), { minLength: 3, maxLength: 3 }).map(rest => [0, ...rest]),
  })

function walking(concrete: Drawn, abstract: Drawn, more = { concrete: '', abstract: '' }): string {
  const nodes = ({ edges, labels }: Drawn) => `
    nodes 1 of Walking { edges: { ${edges.map(edge => `[${edge}]`)} }, labels: [${labels}] }
    world { operator Go(next in 0 .. 3) at any node }`
  return `
    signal Go(next: int)
    machine Walker {
      config { edges: set<list<int>>, labels: list<int> }
      state { place: int = 0 }
      fn label(): int = config.labels[place]
      on Go(next) { if [place, next] in config.edges { place := next } }
    }
    stack Walking = Walker
    model Abstract { ${nodes(abstract)} ${more.abstract} }
    model Concrete { ${nodes(concrete)} refines follows: Abstract { 1.label as 1.label } ${more.concrete} }`
}

/** Whether some run shows these labels, each for one state or more. */
function shows(graph: Drawn, word: readonly number[], at = 0, tried: readonly number[] = []): boolean {
  if (graph.labels[at] !== word[0] || tried.includes(at)) return false
  const next = graph.edges.filter(([from]) => from === at).map(([, to]) => to)
  return word.length === 1 || next.some(to => shows(graph, word.slice(1), to) || shows(graph, word, to, [...tried, at]))
}

const longest = 6

/** Tries every run of up to `longest` steps. */
function shortestViolation(concrete: Drawn, abstract: Drawn): number | undefined {
  let runs = [[0]]
  for (let steps = 0; steps <= longest; steps++) {
    const words = runs.map(run =>
      run.map(at => concrete.labels[at] as number).filter((one, i, all) => one !== all[i - 1]),
    )
    if (words.some(word => !shows(abstract, word))) return steps
    runs = runs.flatMap(run =>
      concrete.edges.filter(([from, to]) => from === run.at(-1) && from !== to).map(([, to]) => [...run, to]),
    )
  }
  return undefined
}

const reference = { ...defaultSearchOptions, expand: 'reference' } as const
const checked = (model: ClosedModel, wanted: string[] = []) => explore(model, noLimits, () => {}, wanted, reference)

function deepest(model: ClosedModel): Report {
  const search = depthFirst(model, noLimits)
  for (;;) {
    const { done, value } = search.next()
    if (done) return value
  }
}

const edges = (text: string) => text.split(' ').map(([from, to]) => [Number(from), Number(to)] as const)
const line: Drawn = { edges: edges('01 12 23'), labels: [0, 1, 2, 3] }
const skipping: Drawn = { ...line, edges: edges('01 13') }

describe('refinement', () => {
  test('agrees with brute force on random graphs, in the verdict and the length of the counterexample', async () => {
    const verdicts = new Set<boolean>()
    const agrees = fc.property(drawn(4), drawn(8), fc.boolean(), (concrete, other, alike) => {
      const abstract = alike ? { ...other, labels: concrete.labels } : other
      const length = checked(closedOf(walking(concrete, abstract))).findings[0]?.length
      expect(length !== undefined && length > longest ? undefined : length).toBe(shortestViolation(concrete, abstract))
      verdicts.add(length === undefined)
    })
    await fc.assert(agrees, { numRuns: usually(25) })
    expect(verdicts.size).toBe(2)
  }, 120_000)

  test('keeps every matching abstract state until a later step distinguishes them', () => {
    const decidesLate = { edges: edges('01 12 13'), labels: [0, 1, 2, 3] }
    const text = walking(decidesLate, { edges: edges('01 02 13 24'), labels: [0, 1, 1, 2, 3] })
    expect(checked(closedOf(text.replaceAll('0 .. 3', '0 .. 4'))).verdict).toBe('holds')
  })

  test('shows the step that the abstract model cannot take, and a replay shows it again', () => {
    const model = closedOf(walking(skipping, line))
    const [finding] = checked(model).findings
    expect(finding).toMatchObject({
      text: 'Abstract has no step from 1 to 3. It allows 2',
      mapped: [{ expression: '1.label', before: '1', after: '3' }],
      length: 2,
    })
    const { steps } = replay(new Space(model, () => {}), finding?.path ?? [])
    expect(steps[1]?.changes).toContain('as Abstract, 1.label: 1 → 3')
    expect(deepest(model).findings).toEqual([finding])
  })

  test('compares the initial states', () => {
    const [finding] = checked(closedOf(walking({ ...line, labels: [1, 1, 2, 3] }, line))).findings
    expect(finding).toMatchObject({ text: 'Abstract does not begin with 1. It allows 0', length: 0 })
  })

  test('lets both models choose among initial states', () => {
    const choosing = (places: string) => `world { initially Put(at in { ${places} }) at any node }`
    const findings = (concrete: string, abstract: string) => {
      const text = walking(line, line, { concrete: choosing(concrete), abstract: choosing(abstract) })
      return checked(closedOf(`signal Put(at: int) ${text.replace('on Go', 'on Put(at) { place := at } on Go')}`))
        .findings
    }
    expect(findings('1, 2', '0, 1, 2')).toEqual([])
    expect(findings('1, 2', '0, 1')).toMatchObject([
      { text: 'Abstract does not begin with 2. It allows 0; 1', length: 0 },
    ])
  })

  test('is undecided where a bound of the abstract model hides its next step', () => {
    const bounded = (concrete: string) =>
      closedOf(walking(line, line, { concrete, abstract: 'within low: 1.place < 2' }))
    expect(checked(bounded(''))).toMatchObject({ verdict: 'incomplete', limit: 'bound low of Abstract' })
    expect(checked(bounded('within low: 1.place < 2')).verdict).toBe('holds')
  })

  test('stops at a limit when the hidden states are infinitely many', () => {
    const text = walking(line, line)
      .replace('place: int = 0', 'place: int = 0  noise: int = 0')
      .replace('on Go(next) {', 'on Go(next) { if size(config.labels) > 4 { noise := noise + 1 }')
      .replace('labels: [0,1,2,3]', 'labels: [0,1,2,3,4]')
    let asked = 0
    const limits = { ...noLimits, enough: () => ++asked > 6 && 'patience' }
    expect(explore(closedOf(text), limits, () => {}, [], reference)).toMatchObject({
      verdict: 'incomplete',
      limit: 'patience',
    })
  })

  test('reports a runtime error in the mapping', () => {
    const text = walking(line, line).replace('{ 1.label as', '{ [0, 1][1.place] as')
    expect(checked(closedOf(text)).findings).toMatchObject([
      { property: 'follows', length: 2, text: expect.stringContaining('test.mu') },
    ])
  })

  test('is checked beside a violated invariant if it is wanted, and can be switched off by name', () => {
    const text = walking(skipping, line, { concrete: 'always low: 1.place < 1', abstract: '' })
    expect(checked(closedOf(text), ['follows']).findings.map(one => one.property)).toEqual(['low', 'follows'])
    const off = `${walking(skipping, line)} model Off of Concrete { always follows: true }`
    expect(checked(closedOf(off)).verdict).toBe('holds')
  })

  test.each([
    ['{ 1.label as', '{ 1.label > 0 as', 'the left side of `as` is bool, but int is expected'],
    ['follows: Abstract', 'follows: Walker', 'there is no model `Walker` here'],
  ])('refuses %s written as %s', (right, wrong, message) => {
    expect(() => closedOf(walking(line, line).replace(right, wrong))).toThrow(message)
  })

  test('two-phase commit implements transaction commit, unless it commits early; also under symmetry', () => {
    const read = (name: string) => readFileSync(`spec/examples/${name}.mu`, 'utf8')
    const text = read('two-phase') + read('transaction-commit').replace(/^use .*/m, '')
    expect(checked(closedOf(text)).verdict).toBe('holds')
    const early = closedOf(text.replace('prepared == config.resources', 'prepared != {}'))
    const reduced = explore(early, noLimits, () => {}, ['atomic'], { ...reference, reduce: { classes: [[1, 2, 3]] } })
    for (const { findings } of [checked(early, ['atomic']), reduced])
      expect(findings.find(one => one.property === 'atomic')?.length).toBe(4)
  })
})
