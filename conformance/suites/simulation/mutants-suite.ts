import type { TMutant } from '../../../src/lang/typed.ts'
import { runSchedule } from '../../../src/simulate/cluster/run.ts'
import { drawTrial } from '../../../src/simulate/cluster/simulate.ts'
import { mutatedSpec, shippedSpec, simulatedMutants } from '../../../src/simulate/cluster/spec.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { knownSeeds } from './known-seeds.ts'

const suite = 'simulation-mutants'
const files = [
  'spec/cluster/mutants/attributes.mu',
  'spec/cluster/mutants/controller.mu',
  'spec/ticket/mutants/ticket.mu',
  'spec/ticket/mutants/sites.mu',
]
/** The minimum number of mutants that must be caught. */
const pinned = Object.keys(knownSeeds).length

/**
 * Applies each mutant of the controller and of tickets in turn, and simulates seeds until one catches it. MUSTER_MUTANTS selects
 * mutants by name; MUSTER_RUNS limits the runs for each.
 */
export async function simulationMutants(): Promise<SuiteResult> {
  const names = process.env.MUSTER_MUTANTS?.split(',')
  if (!names && !process.env.MUSTER_NIGHTLY) return skipped(suite, 'set MUSTER_NIGHTLY, or MUSTER_MUTANTS=NAME,…')
  const runs = Number(process.env.MUSTER_RUNS ?? 50)
  const mutants = (await simulatedMutants()).filter(one => names?.includes(one.name) ?? files.includes(one.file))
  const told: string[] = []
  let [matched, looks] = [0, 0]
  for (const mutant of mutants) {
    const { tried, found } = await hunt(mutant, runs)
    told.push(`${mutant.name}: ${found ?? 'not found'} after ${tried} runs`)
    if (process.env.MUSTER_VERBOSE) process.stderr.write(`${told.at(-1)}\n`)
    matched += Number(found !== undefined)
    looks += tried
  }
  const least = names?.length ?? pinned
  const failures = matched < least ? [{ name: 'mutants', lines: [`${matched} are found, fewer than ${least}`] }] : []
  return { suite, played: mutants.length, matched, pinned: least, looks, failures, leftOut: [], told }
}

async function hunt(mutant: TMutant, runs: number): Promise<{ readonly tried: number; readonly found?: string }> {
  const [spec, shipped] = [await mutatedSpec(mutant), await shippedSpec()]
  const twoSites = mutant.models.some(({ name }) => /Ticket|Sites|Registry|Lease|Grant|Revoke/.test(name))
  let tried = 0
  for (let i = 0; tried < runs; i++) {
    const seed = i > 0 ? i : knownSeeds[mutant.name]
    if (seed === undefined) continue
    const trial = drawTrial({ spec }, seed)
    if (i > 0 && twoSites !== (trial.setup.booth !== undefined)) continue
    tried++
    const { violation } = await runSchedule(trial, trial.faults)
    // It counts only if the mutant is the cause.
    if (violation && !(await runSchedule({ ...trial, spec: shipped }, trial.faults)).violation)
      return { tried, found: `seed ${seed} violates ${violation.property}` }
  }
  return { tried }
}
