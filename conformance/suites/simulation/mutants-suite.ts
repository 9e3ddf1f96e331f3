import { predict } from '../../../src/cli/cluster/predict.ts'
import { compileBriefly } from '../../../src/policy/compile-briefly.ts'
import type { Spec } from '../../../src/simulate/cluster/daemons.ts'
import { runSchedule } from '../../../src/simulate/cluster/run.ts'
import { drawTrial } from '../../../src/simulate/cluster/simulate.ts'
import { mutatedSpec, shippedSpec, simulatedMutants } from '../../../src/simulate/cluster/spec.ts'
import { createSteering, type Lineage, type Steering } from '../../../src/simulate/cluster/steering.ts'
import { type SuiteResult, skipped } from '../suite.ts'

const suite = 'simulation-mutants'
const files = [
  'spec/cluster/mutants/attributes.mu',
  'spec/cluster/mutants/controller.mu',
  'spec/ticket/mutants/ticket.mu',
  'spec/ticket/mutants/sites.mu',
]
/** The minimum number of mutants that must be caught. */
const pinned = 30
const seedsPerRange = 100_000

/**
 * Measures how many known faults of the controller and of tickets the steered search finds from fresh seeds. It first explores the
 * shipped specs. For each mutant it then replays the runs that cover them, and continues the search. It knows nothing of the mutant.
 *
 * MUSTER_SEED selects the range of seeds, and MUSTER_MUTANTS selects mutants by name. MUSTER_EXPLORE gives the CPU seconds for the
 * shipped specs, and MUSTER_CAP those for each mutant.
 */
export async function simulationMutants(): Promise<SuiteResult> {
  const {
    MUSTER_MUTANTS,
    MUSTER_NIGHTLY,
    MUSTER_VERBOSE,
    MUSTER_SEED = 1,
    MUSTER_EXPLORE = 600,
    MUSTER_CAP = 90,
  } = process.env
  const names = MUSTER_MUTANTS?.split(',')
  if (!names && !MUSTER_NIGHTLY) return skipped(suite, 'set MUSTER_NIGHTLY, or MUSTER_MUTANTS=NAME,…')
  compileBriefly()
  const mutants = (await simulatedMutants()).filter(one => names?.includes(one.name) ?? files.includes(one.file))
  const firstSeed = 1 + seedsPerRange * Number(MUSTER_SEED)
  const [shipped, steering] = [await shippedSpec(), createSteering(firstSeed)]
  const told: string[] = []
  const tell = (line: string): void => {
    told.push(line)
    if (MUSTER_VERBOSE) process.stderr.write(`${line}\n`)
  }
  const began = cpuSeconds()
  let [matched, looks] = [0, 0]
  for (; cpuSeconds() < began + Number(MUSTER_EXPLORE); looks++) {
    const lineage = steering.next()
    const { violation } = await steering.run(lineage, trialOf(shipped, lineage))
    if (violation) tell(`the shipped specs: ${lineageText(lineage)} violates ${violation.property}`)
  }
  tell(
    `${looks} runs from seed ${firstSeed} reach ${steering.features()} features, as do ${steering.distilled().length} of them`,
  )
  for (const mutant of mutants) {
    const { tried, found } = await hunt(await mutatedSpec(mutant), shipped, steering, Number(MUSTER_CAP))
    tell(`${mutant.name}: ${found ?? 'not found'} after ${tried} runs`)
    matched += Number(found !== undefined)
    looks += tried
  }
  tell(`${matched} of ${mutants.length} found in ${Math.round(cpuSeconds() - began)} CPU seconds`)
  const least = names?.length ?? pinned
  const failures = matched < least ? [{ name: 'mutants', lines: [`${matched} are found, fewer than ${least}`] }] : []
  return { suite, played: mutants.length, matched, pinned: least, looks, failures, leftOut: [], told }
}

async function hunt(
  spec: Spec,
  shipped: Spec,
  steering: Steering,
  seconds: number,
): Promise<{ readonly tried: number; readonly found?: string }> {
  const end = cpuSeconds() + seconds
  const known = steering.distilled()
  let tried = 0
  while (cpuSeconds() < end) {
    const replayed = known[tried++]
    const lineage = replayed ?? steering.next()
    const trial = trialOf(spec, lineage)
    const { violation } = await (replayed ? runSchedule(trial, trial.faults) : steering.run(lineage, trial))
    // It counts only if the mutant is the cause.
    if (violation && !(await runSchedule({ ...trial, spec: shipped }, trial.faults)).violation)
      return { tried, found: `${lineageText(lineage)} violates ${violation.property}` }
  }
  return { tried }
}

function trialOf(spec: Spec, { seed, variant }: Lineage): ReturnType<typeof drawTrial> {
  return drawTrial({ spec, predict }, seed, variant)
}

function lineageText({ seed, variant }: Lineage): string {
  return `--seed ${seed}${variant.length > 0 ? ` --variant ${variant.join('.')}` : ''}`
}

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1e6
}
