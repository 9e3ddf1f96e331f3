import { random } from '../../core/random.ts'
import { shrink } from '../shrink.ts'
import { factsOf } from './cib.ts'
import type { Spec } from './daemons.ts'
import { drawSchedule } from './draw-schedule.ts'
import { drawSetup } from './draw-setup.ts'
import { type Run, runSchedule, type Trial } from './run.ts'
import type { Fault } from './schedule.ts'
import type { Setup } from './setup.ts'
import type { Violation } from './world.ts'

export interface Campaign {
  readonly spec: Spec
  /** Without it, each seed draws one. */
  readonly setup?: Setup | undefined
  /** The first; the others follow it. */
  readonly seed: number
  readonly runs: number
  /** For how many simulated milliseconds faults begin. */
  readonly duration?: number | undefined
  /** Seeds whose cluster it rejects are skipped, and do not count as runs. */
  readonly accepts?: (setup: Setup) => boolean
  /** Asked before each seed. */
  readonly enough?: () => boolean
}

export interface Tally {
  runs: number
  /** The seeds that the campaign did not accept. */
  skipped?: number
  faults: number
  steps: number
  /** Milliseconds. */
  simulated: number
  /** Runs with an overlap between sites under faults that `spec/cluster/properties.mu` excludes. */
  excused: number
}

export interface Counterexample {
  readonly seed: number
  readonly cluster: string
  readonly violation: Violation
  /** How many faults had begun before the schedule was shrunk. */
  readonly drawn: number
  readonly faults: readonly Fault[]
  /** Of all daemons in the shrunk run; lines in brackets are ground truth. */
  readonly log: readonly string[]
}

export function drawTrial(
  campaign: Pick<Campaign, 'spec' | 'setup' | 'duration'>,
  seed: number,
): Trial & { readonly faults: readonly Fault[] } {
  const r = random(seed)
  const { spec, setup = drawSetup(r.fork(1)), duration = 60_000 } = campaign
  const facts = setup.sites.map(factsOf)
  return { spec, setup, facts, seed, faults: drawSchedule(r.fork(2), setup, facts, duration) }
}

/** Runs seeds until one violates a property. */
export async function simulateClusters(campaign: Campaign): Promise<Tally & { readonly found?: Counterexample }> {
  const tally: Tally = { runs: 0, faults: 0, steps: 0, simulated: 0, excused: 0 }
  for (let seed = campaign.seed; tally.runs < campaign.runs && !campaign.enough?.(); seed++) {
    const trial = drawTrial(campaign, seed)
    if (campaign.accepts?.(trial.setup) === false) {
      tally.skipped = (tally.skipped ?? 0) + 1
      continue
    }
    tally.runs++
    const run = await runSchedule(trial, trial.faults)
    tally.faults += run.faults.length
    tally.steps += run.steps
    tally.simulated += run.simulated
    tally.excused += Math.sign(run.excused)
    if (run.violation) return { ...tally, found: await counterexample(trial, run) }
  }
  return tally
}

export async function counterexample(trial: Trial & Pick<Run, 'faults'>, failed: Run): Promise<Counterexample> {
  // Faults that never began still decide when the recovery does, so the log needs the very schedule that was given.
  const replay = async (given: readonly Fault[]) => ({ ...(await runSchedule(trial, given)), given })
  const { given } = await shrink({ ...failed, given: trial.faults }, replay, run => run.violation?.property)
  const log: string[] = []
  const { faults, violation } = await runSchedule(trial, given, line => log.push(line))
  if (!violation) throw new Error(`seed ${trial.seed} does not repeat: ${failed.violation?.text}`)
  return { seed: trial.seed, cluster: trial.setup.summary, violation, drawn: failed.faults.length, faults, log }
}
