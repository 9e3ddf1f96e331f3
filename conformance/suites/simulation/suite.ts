import { predict } from '../../../src/advise/cib/dry-run/predict.ts'
import { compileBriefly } from '../../../src/policy/compile-briefly.ts'
import { availabilityLines, counterexampleLines, tallyText } from '../../../src/report/cluster-simulation.ts'
import { simulateClusters } from '../../../src/simulate/cluster/simulate.ts'
import { shippedSpec } from '../../../src/simulate/cluster/spec.ts'
import { kindOf, type Violation } from '../../../src/simulate/cluster/world.ts'
import type { SuiteResult } from '../suite.ts'
import { knownViolations } from './known-violations.ts'

const seedsPerRange = 1000

/**
 * Simulates 16 random clusters, or 1,000 of them with MUSTER_NIGHTLY, or as many as MUSTER_RUNS says. MUSTER_SEED selects
 * the range of seeds to begin with. MUSTER_SITES=2 skips the clusters that have one site.
 */
export function simulation(): Promise<SuiteResult> {
  return campaign('simulation', { few: 16, many: seedsPerRange, known: knownViolations })
}

/** The same for 6 or 500 clusters, with a scheduler that also proposes arbitrary starts and promotions. */
export function simulationGate(): Promise<SuiteResult> {
  return campaign('simulation-gate', { few: 6, many: 500, known: {}, proposals: true })
}

interface Plan {
  readonly few: number
  readonly many: number
  readonly known: typeof knownViolations
  readonly proposals?: true
}

async function campaign(suite: string, { few, many, known, proposals }: Plan): Promise<SuiteResult> {
  const { MUSTER_NIGHTLY, MUSTER_RUNS, MUSTER_SEED = 1, MUSTER_SITES } = process.env
  compileBriefly()
  const seed = 1 + seedsPerRange * (Number(MUSTER_SEED) - 1)
  const seen = new Set<string>()
  function isKnown(number: number, violation: Violation): boolean {
    seen.add(`seed ${number}: ${kindOf(violation)}`)
    return known[kindOf(violation)]?.includes(number) === true
  }
  const { found, ...tally } = await simulateClusters({
    spec: await shippedSpec(),
    predict,
    seed,
    runs: Number(MUSTER_RUNS ?? (MUSTER_NIGHTLY ? many : few)),
    proposals,
    accepts: setup => MUSTER_SITES !== '2' || setup.booth !== undefined,
    isKnown,
  })
  const failures = found
    ? [
        {
          name: `seed ${found.seed}`,
          lines: counterexampleLines(found, `muster simulate cluster${proposals ? ' --faulty-scheduler' : ''}`),
        },
      ]
    : []
  const { runs, faults, skipped } = tally
  const listed = Object.entries(skipped ? {} : known).flatMap(([kind, seeds]) =>
    seeds.filter(one => one >= seed && one < seed + runs).map(one => `seed ${one}: ${kind}`),
  )
  const gone = listed.filter(one => !seen.has(one))
  if (gone.length > 0) failures.push({ name: 'known violations that no longer occur', lines: gone })
  const told = [
    tallyText(seed, tally),
    ...availabilityLines(tally),
    `${listed.length - gone.length} known violations`,
    `${tally.dryRuns} changes did what their dry runs said`,
  ]
  return {
    suite,
    played: runs,
    matched: runs - failures.length,
    looks: faults,
    failures,
    leftOut: [],
    told,
  }
}
