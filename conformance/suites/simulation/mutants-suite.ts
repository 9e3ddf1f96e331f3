import { predict } from '../../../src/advise/cib/dry-run/predict.ts'
import { random } from '../../../src/core/random.ts'
import type { TMutant } from '../../../src/lang/typed.ts'
import { compileBriefly } from '../../../src/policy/compile-briefly.ts'
import type { Spec } from '../../../src/simulate/cluster/daemons.ts'
import { runSchedule } from '../../../src/simulate/cluster/run.ts'
import { drawTrial } from '../../../src/simulate/cluster/simulate.ts'
import { shippedSpec, simulatedMutants } from '../../../src/simulate/cluster/spec.ts'
import { createSteering, type Lineage, runCovered } from '../../../src/simulate/cluster/steering.ts'
import type { Scheduled } from '../../../src/simulate/cluster/variants.ts'
import type { Violation } from '../../../src/simulate/cluster/world.ts'
import { selectedOf } from '../selection.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { type Compiler, createCompiler, type FaultyProgram } from './faulty-program.ts'
import { knownFaults } from './known-faults.ts'

const suite = 'simulation-mutants'
/** The minimum number of mutants that must be caught. */
const pinned = 44
/** The limit counts runs and not seconds, so that a seed gives the same verdict on every machine. */
const mostRuns = 4800
const seedsPerRange = 100_000
/** The seeds lie above those of the suite `simulation`, on which the draws are debugged. */
const seedBase = 10_000_001
/** The program is drawn again after this many runs, so that mutants of the same text take turns. */
const runsPerProgram = 100

/**
 * Measures how many known faults of the controller and of tickets the steered search finds from fresh seeds. The search runs on specs
 * with all mutants at once, and knows only their coverage. A mutant counts as found, and is taken out, when a run violates a property
 * with that mutant alone, and none with the shipped specs. Such a violation with the shipped specs fails the suite. Lapses of
 * availability end no run, and are left to the suite `simulation`.
 *
 * The search ends when enough mutants are found. MUSTER_RUNS limits its runs, MUSTER_SEED selects the range of seeds, and
 * MUSTER_SCENARIOS selects other mutants than `knownFaults`, all of which have to be found.
 */
export async function simulationMutants(): Promise<SuiteResult> {
  const { MUSTER_SCENARIOS, MUSTER_NIGHTLY, MUSTER_VERBOSE, MUSTER_SEED = 1, MUSTER_RUNS = mostRuns } = process.env
  if (!MUSTER_SCENARIOS && !MUSTER_NIGHTLY) return skipped(suite, 'set MUSTER_NIGHTLY, or MUSTER_SCENARIOS=NAME,…')
  compileBriefly()
  const all = await simulatedMutants()
  const mutants = MUSTER_SCENARIOS ? selectedOf(all) : all.filter(one => knownFaults.includes(one.name))
  const told: string[] = []
  const tell = (line: string): void => {
    told.push(line)
    if (MUSTER_VERBOSE) process.stderr.write(`${line}\n`)
  }
  const firstSeed = seedBase + seedsPerRange * Number(MUSTER_SEED)
  const least = MUSTER_SCENARIOS ? mutants.length : pinned
  const { missed, runs, shippedFaults } = await hunt(mutants, { firstSeed, least, limit: Number(MUSTER_RUNS) }, tell)
  const matched = mutants.length - missed.length
  tell(`${matched} of ${mutants.length} found in ${runs} runs from seed ${firstSeed}`)
  if (missed.length > 0) tell(`not found: ${missed.map(one => one.name).join(', ')}`)
  const failures = matched < least ? [{ name: 'mutants', lines: [`${matched} are found, fewer than ${least}`] }] : []
  if (shippedFaults.length > 0) failures.push({ name: 'the shipped specs', lines: shippedFaults })
  return { suite, played: mutants.length, matched, pinned: least, looks: runs, failures, leftOut: [], told }
}

async function hunt(
  mutants: readonly TMutant[],
  { firstSeed, least, limit }: { readonly firstSeed: number; readonly least: number; readonly limit: number },
  tell: (line: string) => void,
): Promise<{ readonly missed: readonly TMutant[]; readonly runs: number; readonly shippedFaults: string[] }> {
  const shipped = await shippedSpec()
  const [compiler, steering, r] = [createCompiler(shipped), createSteering(firstSeed), random(firstSeed)]
  let [missed, runs] = [mutants, 0]
  const shippedFaults: string[] = []
  let program: FaultyProgram | undefined
  for (; mutants.length - missed.length < least && runs < limit; runs++) {
    if (!program || runs % runsPerProgram === 0) program = await compiler.programOf(missed, r)
    const lineage = steering.next()
    const trial = drawTrial({ spec: program.spec, predict }, lineage.seed, lineage.variant)
    const run = await runCovered(trial)
    steering.learn(lineage, run)
    const { violation } = run
    if (!violation) continue
    const own = await violationOf(trial, shipped)
    if (own) shippedFaults.push(`${lineageText(lineage)} violates ${own.property}`)
    const found = own ? undefined : await culpritOf(trial, violation, program, compiler)
    const subject = found?.mutant.name ?? (own ? 'the shipped specs' : 'several mutants together')
    const { property } = own ?? found?.violation ?? violation
    tell(`${subject}: ${lineageText(lineage)} violates ${property}, in run ${runs + 1}`)
    if (!found) continue
    missed = missed.filter(one => one !== found.mutant)
    program = undefined
  }
  return { missed, runs, shippedFaults }
}

/** Replays a run with the mutants of each machine, and then with each of those. Mutants that name the property are tried first. */
async function culpritOf(
  trial: Scheduled,
  { property }: Violation,
  { groups }: FaultyProgram,
  { specOf }: Compiler,
): Promise<{ readonly mutant: TMutant; readonly violation: Violation } | undefined> {
  const naming = (group: readonly TMutant[]): number => group.filter(one => one.caught.includes(property)).length
  for (const group of groups.toSorted((a, b) => naming(b) - naming(a))) {
    if (group.length > 1 && !(await violationOf(trial, await specOf(group)))) continue
    for (const mutant of group.toSorted((a, b) => naming([b]) - naming([a]))) {
      const violation = await violationOf(trial, await specOf([mutant]))
      if (violation) return { mutant, violation }
    }
  }
  return undefined
}

async function violationOf(trial: Scheduled, spec: Spec): Promise<Violation | undefined> {
  const { violation } = await runSchedule({ ...trial, spec }, trial.faults)
  return violation
}

function lineageText({ seed, variant }: Lineage): string {
  return `--seed ${seed}${variant.length > 0 ? ` --variant ${variant.join('.')}` : ''}`
}
