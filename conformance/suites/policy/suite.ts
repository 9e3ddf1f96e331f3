import path from 'node:path'
import { readInstant } from '../../../src/formats/cib/dates.ts'
import { readCib } from '../../../src/formats/cib/read-cib.ts'
import { decide } from '../../../src/policy/decide.ts'
import type { SuiteOptions, SuiteResult } from '../suite.ts'
import { type SchedulerTest, schedulerTests } from './corpus.ts'
import { levels } from './levels.ts'

const suite = 'policy'

type Level = keyof typeof levels
const names = Object.keys(levels) as Level[]

/** The number of the 597 tests that match at each level. A lower number is a regression. */
const pinned: Readonly<Record<Level, number>> = { L1: 593, L2: 591, L3v: 582, L4: 581 }

/** The fixed time for tests that set none. It is later than every time that they record. */
const defaultTime = '2026-07-01'

interface Result {
  readonly test: SchedulerTest
  readonly differences: ReadonlyMap<Level, readonly string[]>
  /** CPU time of reading and deciding. */
  readonly seconds: number
}

/** Runs the scheduler on the regression tests of Pacemaker's scheduler, which are read from the corpus. */
export async function policy({ corpus }: SuiteOptions): Promise<SuiteResult> {
  const folder = path.join(corpus, 'pacemaker-scheduler')
  const results = schedulerTests(folder).map(compare)
  const tiers = [...new Set(results.map(one => one.test.tier))].sort()
  const seconds = results.reduce((sum, one) => sum + one.seconds, 0)
  return {
    suite,
    matched: matching(results, 'L1'),
    played: results.length,
    pinned: pinned.L1,
    looks: results.length * names.length,
    failures: names
      .filter(level => matching(results, level) < pinned[level])
      .map(level => ({ name: `fewer than before at ${level}`, lines: [`${pinned[level]} tests have matched`] })),
    leftOut: [],
    told: [
      ...tiers.map(tier => `tier ${tier}: ${tally(results.filter(one => one.test.tier === tier))}`),
      `all: ${tally(results)}; read and decided in ${seconds.toFixed(1)} CPU seconds`,
      ...(process.env.MUSTER_VERBOSE === undefined ? [] : results.flatMap(details)),
    ],
  }
}

function matching(results: readonly Result[], level: Level): number {
  return results.filter(one => one.differences.get(level)?.length === 0).length
}

function tally(results: readonly Result[]): string {
  return `of ${results.length}, ${names.map(level => `${level} ${matching(results, level)}`).join(', ')}`
}

function details({ test, differences }: Result): readonly string[] {
  return [...differences]
    .filter(([, lines]) => lines.length > 0)
    .map(([level, lines]) => `${test.name} ${level}: ${lines.slice(0, 6).join(', ')}`)
}

function compare(test: SchedulerTest): Result {
  try {
    const before = process.cpuUsage()
    const { root, diagnostics } = readCib(test.cib(), test.name)
    if (!root) throw new Error(diagnostics[0]?.message)
    const decision = decide(root, readInstant(test.at ?? defaultTime) ?? 0)
    const { user, system } = process.cpuUsage(before)
    const differences = new Map(names.map(level => [level, levels[level](test, decision)]))
    return { test, differences, seconds: (user + system) / 1e6 }
  } catch (error) {
    return { test, differences: new Map(names.map(level => [level, [(error as Error).message]])), seconds: 0 }
  }
}
