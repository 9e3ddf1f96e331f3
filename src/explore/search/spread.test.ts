import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { linkMachines, loadModels, modelsOf } from '../../spec-loader/load.ts'
import { thorough, usually } from '../../testing/random.ts'
import { close } from '../model/close.ts'
import type { ClosedModel } from '../model/closed.ts'
import { type Limits, noLimits, type Report, type SavedSearch } from '../results/report.ts'
import { type CheckpointHead, pagedLog } from '../spread/saved.ts'
import { runRanksInTurn } from '../spread/testing/in-step.ts'
import { ballots, closedOf, oneWins } from '../testing/closed-of.ts'
import { defaultSearchOptions, explore } from './search.ts'
import { type SpreadOptions, SpreadSearch } from './spread.ts'

const options = { expand: 'webassembly', expected: 0, warm: 2, shards: 1 } as const
/** A wanted property that is never violated, so that the search continues after other findings. */
const wanted = ['nothing']
const plain = ({ bytes: _, ...rest }: Report) => rest
const counted = ({ distinct, generated, depth, bounded, findings }: Report) => ({
  distinct,
  generated,
  depth,
  bounded,
  findings,
})

function alone(model: ClosedModel, limits = noLimits): Report {
  return explore(model, limits, () => {}, wanted, options)
}

function spread(
  model: ClosedModel,
  size: number,
  limits: Limits,
  more: (rank: number) => Partial<SpreadOptions>,
): Report {
  const all = runRanksInTurn(size, ranks =>
    new SpreadSearch(model, limits, wanted, { ...options, ranks, ...more(ranks.rank) }).run(),
  )
  for (const one of all) expect(one).toEqual(all[0])
  return all[0] as Report
}

const properties = `${oneWins}
  always seldom: no a in alive: a.phase == Done
  sometimes won: exists n in nodes: n.phase == Done`
const election = closedOf(ballots(3, ['links soup, lossy', 'operator Go at any node <= 2'], properties))

const drawn = fc.record({
  links: fc.constantFrom('soup', 'soup, lossy', 'soup, duplicating <= 1', 'soup, duplicating', 'datagram, lossy <= 1'),
  fault: fc.constantFrom('', '', 'timers early <= 1', 'crashes <= 1 restarts', 'reboots <= 1', 'partitions <= 1'),
  more: fc.constantFrom('', '', 'monitors Winners', 'within early: forall n in nodes: n.phase != Done or n.id != 3'),
  last: fc.integer({ min: 1, max: 3 }),
  states: fc.integer({ min: 5000, max: thorough ? 300_000 : 40_000 }),
  size: fc.integer({ min: 2, max: thorough ? 5 : 3 }),
  shards: fc.integer({ min: 1, max: 2 }),
  expand: fc.constantFrom('javascript' as const, 'webassembly' as const),
})

/** So many local states and messages that these cease to be bits in the middle of the search. */
const words = `
message Word(n: int)
signal Go(n: int)
machine Speaker {
  config { other: Node }
  on Go(n) { send Word(n) to config.other }
}
machine Listener {
  state { heard: set<int> = {} }
  on Word(n) { heard := heard + { n } }
}
stack Speaking = Speaker
stack Listening = Listener
model Words {
  nodes speaker: 1 of Speaking { other: 2 }
  nodes listener: 1 of Listening
  world {
    links soup, duplicating
    operator Go(n in 1 .. 270) at speaker <= 2
  }
}`

describe('ranks produce the report of a single process', () => {
  test('of random models', async () => {
    await fc.assert(
      fc.property(drawn, ({ links, fault, more, last, states, size, shards, expand }) => {
        const text = ballots(3, [`links ${links}`, fault, 'operator Go at any node <= 3'], `${properties}\n${more}`)
        const model = closedOf(text.replace('last: int = 1', `last: int = ${last}`))
        const limits = { ...noLimits, states }
        expect(plain(spread(model, size, limits, () => ({ shards, expand })))).toEqual(plain(alone(model, limits)))
      }),
      { numRuns: usually(2) },
    )
  })

  test('of a reference model, each with its share of the states', async () => {
    const { program } = await loadModels(['TwoPhase7'])
    if (!program) throw new Error('the specs have errors')
    const model = close(modelsOf(program).get('TwoPhase7') as never, program, await linkMachines(program))
    const limits = { ...noLimits, states: 150_000 }
    const { report, head, parts } = kept(model, 3, limits)
    expect(plain(report)).toEqual(plain(alone(model, limits)))
    const width = head.checkpoint.engine.layout.words + 1
    const held = parts.map(part => part.slice(-head.pages.length).reduce((sum, page) => sum + page.length / width, 0))
    expect(held.reduce((sum, one) => sum + one)).toBe(report.distinct)
    expect(Math.max(...held)).toBeLessThan(report.distinct * 0.34)
  })

  test.runIf(thorough)('where messages cease to be bits', () => {
    const model = closedOf(words)
    const whole = alone(model)
    expect(whole.distinct).toBe(1 + 4 * 270 + 4 * ((270 * 269) / 2))
    expect(plain(spread(model, 2, noLimits, () => ({})))).toEqual(plain(whole))
  })
})

/** A search up to a limit, and its checkpoint; a property that is violated would leave none. */
function kept(
  model: ClosedModel,
  size: number,
  limits: Limits,
): { report: Report; head: CheckpointHead; parts: Int32Array[][] } {
  const parts: Int32Array[][] = []
  let head: CheckpointHead | undefined
  const report = spread(model, size, limits, rank => ({
    keeper: {
      due: () => false,
      *keep(saved) {
        if ('part' in saved) [head, parts[rank]] = [saved, [...saved.part]]
        yield
      },
    },
  }))
  return { report, head: head as CheckpointHead, parts }
}

describe('a search', () => {
  const whole = alone(election)
  const early = { ...noLimits, depth: 3 }
  const resumed = (size: number, head: CheckpointHead, parts: readonly Iterable<Int32Array>[]) =>
    spread(election, size, noLimits, rank => ({
      resume: { ...head, parts: parts.filter((_, i) => i % size === rank) },
    }))

  test('is resumed by another number of ranks, and numbers states beyond 32 bits', () => {
    const { head, parts } = kept(election, 3, early)
    const { engine, search } = head.checkpoint
    // As if so many states had come before the first: numbers pass 2^33 while the search goes on.
    const by = 2 ** 33 - engine.count - 10
    const checkpoint = {
      ...head.checkpoint,
      engine: { ...engine, count: engine.count + by },
      search: { ...search, from: search.from + by, parent: search.parent + by, to: search.to + by },
    }
    const moved = head.pages.map(one => ({ ...one, first: one.first + by, from: one.from + by }))
    for (const [firsts] of parts) {
      const numbers = new Float64Array((firsts as Int32Array).buffer)
      numbers.set(numbers.map(first => first + by))
    }
    // The first state has no parent, and so a page of its own.
    const pages = moved.with(0, { ...(moved[0] as CheckpointHead['pages'][0]), from: -1 })
    expect(whole.findings).not.toEqual([])
    expect(counted(resumed(2, { checkpoint, pages }, parts))).toEqual({
      ...counted(whole),
      distinct: whole.distinct + by,
    })
  })

  test('of a single process is resumed by ranks', () => {
    let put: SavedSearch | undefined
    explore(
      election,
      { ...noLimits, depth: 7 },
      now => {
        put = now.save?.()
      },
      wanted,
      defaultSearchOptions,
    )
    const { checkpoint, log } = put as SavedSearch
    const { pages, part } = pagedLog(log, checkpoint.engine.layout, checkpoint.search.parent)
    const expected = explore(election, noLimits, () => {}, wanted, {
      ...defaultSearchOptions,
      resume: put as SavedSearch,
    })
    expect(plain(resumed(2, { checkpoint, pages }, [part]))).toEqual(plain(expected))
  })

  test('ends at all ranks when one meets a limit', () => {
    let asked = 0
    const late = { ...noLimits, enough: () => ++asked > 5 && 'time' }
    const all = runRanksInTurn(2, ranks =>
      new SpreadSearch(election, ranks.rank === 1 ? late : noLimits, wanted, { ...options, ranks }).run(),
    )
    expect(all.map(one => one.limit)).toEqual(['time', 'time'])
  })

  test('keeps its counterexample when a rank is lost', () => {
    const [first] = runRanksInTurn(2, function* (ranks) {
      const search = new SpreadSearch(election, noLimits, wanted, { ...options, ranks }).run()
      if (ranks.rank === 0) return yield* search
      for (const now of search) {
        if (now.depth === whole.depth - 1) break
        yield
      }
      return undefined
    })
    expect(first).toMatchObject({ verdict: 'violated', limit: 'a lost rank', findings: whole.findings })
  })
})
