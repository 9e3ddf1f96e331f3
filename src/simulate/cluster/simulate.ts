/*
 * Deterministic simulation of whole clusters. The production daemons run on simulated clocks, networks, disks and agents, while
 * faults and operator commands are injected. Properties are checked against the ground truth: the resources that are really active
 * on each machine. The schedule of a run that violates a property is shrunk to a counterexample.
 *
 * A seed determines the cluster, the faults and all timing. Adding or reordering a random draw changes the run of every known seed.
 *
 * A `Machine` is a simulated computer, not a machine of a spec. A unit is one of its daemons: a ring node or satellite (`node`), or
 * a booth member. A site is one cluster. A remote is a satellite that runs resources. `r` is a seeded random generator.
 *
 * Read the files in this order:
 * 1. The data of a run: `setup`, `schedule`, `world`, `cib`.
 * 2. The main loop: this file, `run`, `create-world`, `inject`, `operator`, `texts`, `life-cycle`, `foreign-state`, `proposals`, `plan-errors`.
 * 3. The daemons: `spec`, `daemons`, `ring-options`, `satellites`, `replication`.
 * 4. Their environment: `system`, `disk`, `thread-pool`, `recording`, `delays`, `pauses`,
 *    `connections`, `agents`, `resource-agent`, `agent-writes`, `fence-agent`, `quorum-device`, `sbd`, `drbd`, `steady-writers`.
 * 5. Safety checks: `daemon-state`, `oracle`, `assumptions`, `rules`, `beliefs`, `marks`, `satellite-clients`, `wrong-clocks`,
 *    `parameters`, `replicas`.
 * 6. Checks that nothing healthy is disturbed: `conditions`, `contact`, `dry-runs`, `text-checks`, `fencings`, `availability`,
 *    `harmless-steps`.
 * 7. Checks of availability while the faults last: `services`, `needless-stops`, `waits`, `last-actors`, `ticket-waits`, `calm`,
 *    `primaries`.
 * 8. Recovery checks: `recovery`, `runnable`, `convergence`.
 * 9. Random clusters and faults: the folder `draw`, beginning with `setup` and `schedule`, and `swarm`.
 * 10. The search that coverage steers: `coverage`, `variants`, `steering`.
 */

import { type Random, random } from '../../core/random.ts'
import { shrink } from '../shrink.ts'
import type { Predict } from './checks/dry-runs.ts'
import type { WaitCounts } from './checks/waits.ts'
import { factsOf } from './cib.ts'
import type { Spec } from './daemons.ts'
import { withDefaults, withProperties, withQuorumOptions, withWritingAgent } from './draw/options.ts'
import { withFollowers, withKinds } from './draw/relations.ts'
import { drawSchedule } from './draw/schedule.ts'
import { drawSetup } from './draw/setup.ts'
import { withTexts } from './draw/texts.ts'
import { withTrouble } from './draw/trouble.ts'
import { type Run, runSchedule, tick } from './run.ts'
import type { Fault } from './schedule.ts'
import type { Setup } from './setup.ts'
import { withSteadyWriters } from './steady-writers.ts'
import { type CoveredRun, createSteering, type Lineage, runCovered } from './steering.ts'
import { type Scheduled, variantOf } from './variants.ts'
import { kindOf, type Violation } from './world.ts'

export interface Campaign {
  readonly spec: Spec
  readonly predict?: Predict | undefined
  /** The cluster to simulate. If it is absent, each seed draws a random cluster. */
  readonly setup?: Setup | undefined
  /** The first seed. Later runs use the following integers. */
  readonly seed: number
  readonly runs: number
  /** Coverage steers the search, so that about half of the runs are variants of earlier ones. */
  readonly steered?: boolean | undefined
  /** See `Setup.proposals`. */
  readonly proposals?: boolean | undefined
  /** Runs this variant of each seed. */
  readonly variant?: readonly number[] | undefined
  /** The period in which faults begin, in simulated milliseconds. */
  readonly duration?: number | undefined
  /** Seeds whose cluster it rejects are skipped, and do not count as runs. */
  readonly accepts?: (setup: Setup) => boolean
  /** Is asked about each violation. One that it knows is neither counted nor reported. */
  readonly isKnown?: (seed: number, violation: Violation) => boolean
  /** Ends the campaign at once, with the runs that are complete. */
  readonly signal?: AbortSignal | undefined
  /** Makes a run in another process, which calls `runLineage`. It resolves to `undefined` after the `signal`. */
  readonly delegate?: ((lineage: Lineage) => Promise<CoveredRun | undefined>) | undefined
  /** Called after each run, with the counterexample's violation before it is shrunk. */
  readonly progress?: (tally: Readonly<Tally>, found: Violation | undefined) => void
}

export interface Tally {
  runs: number
  /** The number of seeds that the campaign did not accept. */
  skipped?: number
  faults: number
  steps: number
  /** Simulated time in milliseconds. */
  simulated: number
  /** The number of runs in which a resource was active at two sites, under faults that `spec/cluster/properties.mu` excludes. */
  excused: number
  /** The number of changes that were compared with their dry runs. */
  dryRuns: number
  readonly waits: WaitCounts
  /** For each kind of lapse of availability, the number of runs that had it, and the seed of the first. */
  readonly lapses: Record<string, { runs: number; readonly seed: number }>
  /** The number of branches and their combinations that a steered search has reached. */
  features?: number
}

/** How many runs are chosen before the result of the first is known. Steering depends on it, so it is the same for any number of workers. */
const lookahead = { steered: 16, plain: 64 }

export interface Counterexample {
  readonly seed: number
  readonly variant?: readonly number[]
  readonly cluster: string
  readonly violation: Violation
  /** How many faults had begun before the schedule was shrunk. */
  readonly drawn: number
  readonly faults: readonly Fault[]
  /** The log of all daemons in the shrunk run. Lines in brackets are ground truth. */
  readonly log: readonly string[]
}

/** The additions to a drawn cluster, in their order, each with the label of its random stream. */
const additions: readonly (readonly [number, (r: Random, setup: Setup) => Setup])[] = [
  [5, withDefaults],
  [3, withTrouble],
  [4, withTexts],
  [7, withSteadyWriters],
  [8, withQuorumOptions],
  [9, withProperties],
  [10, withKinds],
  [11, withFollowers],
  [12, withWritingAgent],
]

export function drawCluster(seed: number): Setup {
  const r = random(seed)
  return additions.reduce((setup, [label, add]) => add(r.fork(label), setup), drawSetup(r.fork(1)))
}

export function drawTrial(
  campaign: Pick<Campaign, 'spec' | 'predict' | 'setup' | 'duration' | 'proposals' | 'signal'>,
  seed: number,
  variant: readonly number[] = [],
): Scheduled {
  const r = random(seed)
  const { spec, duration = 60_000, proposals, signal } = campaign
  const plain = campaign.setup ?? drawCluster(seed)
  const setup = proposals ? { ...plain, proposals } : plain
  const predict = proposals ? undefined : campaign.predict
  const facts = setup.sites.map(factsOf)
  const faults = drawSchedule(r.fork(2), setup, facts, duration)
  return variant.reduce<Scheduled>(variantOf, {
    spec,
    predict,
    setup,
    facts,
    seed,
    faults,
    signal,
    records: r.fork(6).chance(0.1),
  })
}

export function runLineage(campaign: Omit<Campaign, 'seed' | 'runs'>, { seed, variant }: Lineage): Promise<CoveredRun> {
  const trial = drawTrial(campaign, seed, variant)
  return campaign.steered ? runCovered(trial) : runSchedule(trial, trial.faults)
}

/**
 * Runs seeds until a violation ends one. If none does, the counterexample is the first lapse of availability. The results count in the
 * order of the seeds, wherever and whenever they were computed.
 */
export async function simulateClusters(campaign: Campaign): Promise<Tally & { readonly found?: Counterexample }> {
  const { accepts, delegate, signal } = campaign
  const tally: Tally = {
    runs: 0,
    faults: 0,
    steps: 0,
    simulated: 0,
    excused: 0,
    dryRuns: 0,
    waits: { needless: 0, others: 0, justified: 0 },
    lapses: {},
  }
  const steering = campaign.steered ? createSteering(campaign.seed) : undefined
  const chosen: { lineage: Lineage; skipped: number; result: Promise<CoveredRun | undefined> | undefined }[] = []
  let next = campaign.seed
  let first: { readonly lineage: Lineage; readonly run: Run; readonly violation: Violation } | undefined

  function choose(): void {
    for (let skipped = 0; ; skipped++) {
      const lineage = steering?.next() ?? { seed: next++, variant: campaign.variant ?? [] }
      if (accepts?.(drawTrial(campaign, lineage.seed).setup) === false) continue
      const result = delegate?.(lineage)
      // If the campaign ends first, the worker is ended, and this promise is rejected unawaited.
      result?.catch(() => undefined)
      chosen.push({ lineage, skipped, result })
      return
    }
  }

  while (tally.runs < campaign.runs) {
    while (chosen.length < Math.min(campaign.runs - tally.runs, lookahead[steering ? 'steered' : 'plain'])) choose()
    const { lineage, skipped, result } = chosen.shift() as (typeof chosen)[number]
    const run = await unlessAborted(signal, result ?? runLineage(campaign, lineage))
    if (!run) break
    const isNew = (one: Violation): boolean => campaign.isKnown?.(lineage.seed, one) !== true
    const lapses = run.lapses.filter(isNew)
    count(tally, lineage.seed, { ...run, lapses })
    if (skipped > 0) tally.skipped = (tally.skipped ?? 0) + skipped
    steering?.learn(lineage, run)
    if (steering) tally.features = steering.features()
    const violation = run.violation && isNew(run.violation) ? run.violation : undefined
    campaign.progress?.(tally, violation)
    if (lapses[0]) first ??= { lineage, run, violation: lapses[0] }
    if (!violation) continue
    first = { lineage, run, violation }
    break
  }
  if (!first) return tally
  const { seed, variant } = first.lineage
  const found = await counterexample(drawTrial(campaign, seed, variant), first.run, first.violation)
  return { ...tally, found: { ...found, ...(variant.length > 0 && { variant }) } }
}

function count(tally: Tally, seed: number, run: Run): void {
  for (const kind of run.lapses.map(kindOf))
    tally.lapses[kind] = { seed, ...tally.lapses[kind], runs: (tally.lapses[kind]?.runs ?? 0) + 1 }
  for (const key of ['needless', 'others', 'justified'] as const) tally.waits[key] += run.waits[key]
  tally.runs++
  tally.faults += run.faults.length
  tally.steps += run.steps
  tally.simulated += run.simulated
  tally.dryRuns += run.dryRuns
  tally.excused += Math.sign(run.excused)
}

async function unlessAborted<T>(signal: AbortSignal | undefined, work: Promise<T>): Promise<T | undefined> {
  try {
    return await work
  } catch (error) {
    if (!signal?.aborted) throw error
    return undefined
  }
}

/** The trial's `signal` ends the shrinking, and the shortest schedule so far is taken. */
export async function counterexample(
  whole: Scheduled,
  run: Run,
  target: Violation = run.violation as Violation,
): Promise<Counterexample> {
  const trial = { ...whole, endsAt: kindOf(target) }
  const failed = { ...run, violation: target, faults: run.faults.filter(one => one.at <= target.at + tick) }
  const exhausted: Run = { ...failed, violation: undefined, steps: Number.POSITIVE_INFINITY }
  // Faults that never began still decide when the recovery does, so the log needs the very schedule that was given.
  const replay = async (given: readonly Fault[]) => ({
    ...((await unlessAborted(trial.signal, runSchedule(trial, given))) ?? exhausted),
    given,
  })
  const identity = ({ violation }: Run): string => (violation ? kindOf(violation) : '')
  const { given } = await shrink({ ...failed, given: trial.faults }, replay, identity)
  const log: string[] = []
  const { faults, violation } = await runSchedule({ ...trial, signal: undefined }, given, line => log.push(line))
  if (!violation) throw new Error(`seed ${trial.seed} does not repeat: ${failed.violation?.text}`)
  return { seed: trial.seed, cluster: trial.setup.summary, violation, drawn: failed.faults.length, faults, log }
}
