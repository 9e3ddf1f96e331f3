import { drawTrial } from '../../../src/simulate/cluster/simulate.ts'
import { shippedSpec } from '../../../src/simulate/cluster/spec.ts'
import type { World } from '../../../src/simulate/cluster/world.ts'
import { type RecordedRun, withRecordedRun } from '../verdicts/simulated.ts'
import { type Comparison, comparisonOf } from './comparison.ts'
import { type Truth, watchTruth } from './truth.ts'

/** Simulates the run of a seed, and replays its traces. They exist until `use` ends. */
export async function withComparison<T>(
  seed: number,
  use: (comparison: Comparison, recorded: RecordedRun) => Promise<T> | T,
): Promise<T> {
  let truth: Truth | undefined
  const observe = (world: World): void => {
    truth = watchTruth(world)
  }
  const trial = { ...drawTrial({ spec: await shippedSpec() }, seed), observe }
  return withRecordedRun(trial, async run => use(await comparisonOf(run.recordings, truth as Truth), run))
}
