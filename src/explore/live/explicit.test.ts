import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { usually } from '../../testing/random.ts'
import type { ClosedModel } from '../model/closed.ts'
import { hasKernel } from '../packed/features.ts'
import { sequentialTeam } from '../packed/testing/sequential-team.ts'
import { noLimits, type Report, type SavedSearch } from '../results/report.ts'
import { defaultSearchOptions, explore, type SearchOptions } from '../search/search.ts'
import { ballot, ballots, closedOf } from '../testing/closed-of.ts'

const notified = `signal Lost(peer: Node)\nsignal Left\n${ballot}`.replace('emit Won(round)', 'emit Left').replace(
  '  on again in Waiting',
  `on Lost(peer) in Waiting { heard := heard - { peer } }
   ignore Lost in Idle, Done because "no answer is missing"
   on again in Waiting`,
)
const answered = 'leadsTo answered: 1.phase == Waiting ~> 1.phase != Waiting'

function streams(nodes: number, world: readonly string[], more: string): ClosedModel {
  return closedOf(ballots(nodes, ['links stream, notice Lost', ...world], more).replace(ballot, notified))
}

function resultOf(model: ClosedModel, options: Partial<SearchOptions> = {}): Partial<Report> {
  const report = explore(model, noLimits, () => {}, [], { ...defaultSearchOptions, ...options })
  const { verdict, distinct, generated, depth, bounded, findings, vacuous } = report
  return { verdict, distinct, generated, depth, bounded, findings, vacuous }
}

/** This engine records no edges, so liveness explores the model again. */
const unrecorded: Partial<SearchOptions> = { reduce: { classes: [] } }

describe('the graph that the safety search records', () => {
  const large = streams(3, ['reboots <= 1', 'operator Go at any node <= 2'], `${answered}\nfair weak timers`)

  test('gives the same report as a second search, in any world of streams that break', async () => {
    const drawn = fc.record({
      fault: fc.constantFrom('crashes <= 1 restarts', 'reboots <= 1', 'partitions <= 1', 'cuts <= 1'),
      gone: fc.constantFrom('', 'gone after Left'),
      property: fc.constantFrom(
        answered,
        'eventually done: exists n in nodes: n.phase == Done',
        'always eventually calm: no n in alive: n.phase == Waiting',
      ),
      fair: fc.subarray(['fair weak deliver', 'fair strong timers', 'fair weak restarts', 'fair weak heal']),
      bound: fc.constantFrom('', 'within early: 2.phase != Done'),
    })
    await fc.assert(
      fc.property(drawn, ({ fault, gone, property, fair, bound }) => {
        const model = streams(2, [fault, gone, 'operator Go at any node <= 2'], [property, ...fair, bound].join('\n'))
        expect(hasKernel(model)).toBe(false)
        expect(resultOf(model)).toEqual(resultOf(model, unrecorded))
      }),
      { numRuns: usually(20) },
    )
  })

  test('is the same with several workers', () => {
    expect(resultOf(large, { team: sequentialTeam(3) })).toEqual(resultOf(large, unrecorded))
  })

  test('is built anew after a checkpoint', () => {
    let resume: SavedSearch | undefined
    explore(large, { ...noLimits, depth: 4 }, now => {
      resume = now.save?.()
    })
    expect(resume?.checkpoint.engine.count).toBeGreaterThan(1)
    expect(resultOf(large, { resume: resume as SavedSearch })).toEqual(resultOf(large))
  })

  test('counts towards the memory limit', () => {
    const safety = streams(3, ['reboots <= 1', 'operator Go at any node <= 2'], '')
    const limits = { ...noLimits, bytes: explore(safety).bytes + 1 }
    expect(explore(safety, limits).verdict).toBe('holds')
    expect(explore(large, limits)).toMatchObject({ verdict: 'incomplete', limit: expect.stringMatching(/ MB$/) })
  })
})
