import { random } from '../../core/random.ts'
import { covering, type Feature } from './coverage.ts'
import type { Spec } from './daemons.ts'
import { type Run, runSchedule } from './run.ts'
import type { Scheduled } from './variants.ts'

/** Identifies a run: a seed, and the numbers of the variants that were derived from it in turn. */
export interface Lineage {
  readonly seed: number
  readonly variant: readonly number[]
}

/** A search that coverage steers. It keeps the runs that reach new features, and tries variants of those with the rarest. */
export interface Steering {
  /** The next run to try: a new seed, or a variant of a kept run. */
  readonly next: () => Lineage
  /** Keeps the lineage of a run if it has violated nothing, and has reached a new feature. */
  readonly learn: (lineage: Lineage, run: CoveredRun) => void
  readonly features: () => number
}

export interface CoveredRun extends Run {
  readonly features?: Int32Array
}

interface Kept extends Lineage {
  readonly features: Int32Array
  readonly steps: number
  /** The number of variants that were tried. */
  tried: number
}

/** The share of new seeds. Variants keep their cluster, so only new seeds bring other clusters. */
const freshShare = 0.5
/** A run is chosen as the best of this many. */
const tournament = 4
/** The cost of setting up a run, in steps. */
const overhead = 5000

export function createSteering(firstSeed: number): Steering {
  const r = random(firstSeed).fork(4)
  /** The number of runs that have reached each feature. */
  const counts = new Map<Feature, number>()
  const kept: Kept[] = []
  let seed = firstSeed

  /** The rarity of a run's features, per step. */
  function worth({ features, steps }: Kept): number {
    let rarity = 0
    for (const one of features) rarity += (counts.get(one) as number) ** -2
    return rarity / (steps + overhead)
  }

  function next(): Lineage {
    if (kept.length === 0 || r.chance(freshShare)) return { seed: seed++, variant: [] }
    const drawn = Array.from({ length: tournament }, () => r.pick(kept))
    const scores = drawn.map(one => worth(one) / (1 + one.tried))
    const parent = drawn[scores.indexOf(Math.max(...scores))] as Kept
    return { seed: parent.seed, variant: [...parent.variant, ++parent.tried] }
  }

  function learn(lineage: Lineage, { violation, features, steps }: CoveredRun): void {
    if (violation || !features) return
    const known = counts.size
    for (const one of features) counts.set(one, (counts.get(one) ?? 0) + 1)
    if (counts.size > known) kept.push({ ...lineage, features, steps, tried: 0 })
  }

  return { next, learn, features: () => counts.size }
}

const reached = new Set<Feature>()
const covered = new WeakMap<Spec, Spec>()

/** Runs a trial, and notes the features that it reaches. */
export async function runCovered(trial: Scheduled): Promise<CoveredRun> {
  const spec = covered.get(trial.spec) ?? covering(trial.spec, reached)
  covered.set(trial.spec, spec)
  reached.clear()
  const run = await runSchedule({ ...trial, spec }, trial.faults)
  return { ...run, features: Int32Array.from(reached) }
}
