import { counterexampleLines, tallyText } from '../../../src/report/cluster-simulation.ts'
import { simulateClusters } from '../../../src/simulate/cluster/simulate.ts'
import { shippedSpec } from '../../../src/simulate/cluster/spec.ts'
import type { SuiteResult } from '../suite.ts'

/** Random clusters for one minute, or 5,000 of them with MUSTER_NIGHTLY. Each MUSTER_SEED has 5,000 seeds of its own. */
export async function simulation(): Promise<SuiteResult> {
  const runs = 5000
  const seed = 1 + runs * (Number(process.env.MUSTER_SEED ?? 1) - 1)
  const end = performance.now() + (process.env.MUSTER_NIGHTLY ? Number.POSITIVE_INFINITY : 60_000)
  const { found, ...tally } = await simulateClusters({
    spec: await shippedSpec(),
    seed,
    runs,
    enough: () => performance.now() > end,
  })
  const failures = found
    ? [{ name: `seed ${found.seed}`, lines: counterexampleLines(found, 'muster cluster --simulate') }]
    : []
  return {
    ...{ suite: 'simulation', played: tally.runs, matched: tally.runs - failures.length, looks: tally.faults },
    ...{ failures, leftOut: [], told: [tallyText(seed, tally)] },
  }
}
