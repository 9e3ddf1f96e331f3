import { predict } from '../../../src/advise/cib/dry-run/predict.ts'
import { compileBriefly } from '../../../src/policy/compile-briefly.ts'
import { counterexampleLines, tallyText } from '../../../src/report/cluster-simulation.ts'
import { simulateClusters } from '../../../src/simulate/cluster/simulate.ts'
import { shippedSpec } from '../../../src/simulate/cluster/spec.ts'
import type { SuiteResult } from '../suite.ts'

const seedsPerRange = 1000

/**
 * Simulates random clusters for one minute, or 1,000 of them with MUSTER_NIGHTLY, or as many as MUSTER_RUNS says. MUSTER_SEED selects
 * the range of seeds to begin with. MUSTER_SITES=2 skips the clusters that have one site.
 */
export function simulation(): Promise<SuiteResult> {
  return campaign('simulation', { runs: seedsPerRange, seconds: 60 })
}

/** The same for 15 seconds or 500 clusters, with a scheduler that also proposes arbitrary starts and promotions. */
export function simulationGate(): Promise<SuiteResult> {
  return campaign('simulation-gate', { runs: 500, seconds: 15, proposals: true })
}

async function campaign(
  suite: string,
  { runs: most, seconds, proposals }: { readonly runs: number; readonly seconds: number; readonly proposals?: true },
): Promise<SuiteResult> {
  const { MUSTER_NIGHTLY, MUSTER_RUNS, MUSTER_SEED = 1, MUSTER_SITES } = process.env
  compileBriefly()
  const seed = 1 + seedsPerRange * (Number(MUSTER_SEED) - 1)
  const end = performance.now() + (MUSTER_NIGHTLY || MUSTER_RUNS ? Number.POSITIVE_INFINITY : 1000 * seconds)
  const { found, ...tally } = await simulateClusters({
    spec: await shippedSpec(),
    predict,
    seed,
    runs: Number(MUSTER_RUNS ?? most),
    proposals,
    accepts: setup => MUSTER_SITES !== '2' || setup.booth !== undefined,
    enough: () => performance.now() > end,
  })
  const failures = found
    ? [
        {
          name: `seed ${found.seed}`,
          lines: counterexampleLines(found, `muster simulate cluster${proposals ? ' --faulty-scheduler' : ''}`),
        },
      ]
    : []
  const told = [tallyText(seed, tally), `${tally.dryRuns} changes did what their dry runs said`]
  const { runs, faults } = tally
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
