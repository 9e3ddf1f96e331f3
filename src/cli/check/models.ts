import { close } from '../../explore/model/close.ts'
import { clearProgress, ink, type ModelResult } from '../../explore-runner/explore-models.ts'
import type { Leader } from '../../explore-runner/mpi/leader.ts'
import { announce } from '../../explore-runner/plan.ts'
import { type Result, writeReports } from '../../explore-runner/reports.ts'
import type { TModel } from '../../lang/typed.ts'
import { checkJson } from '../../report/check-json.ts'
import { checkText, departuresText } from '../../report/check-text.ts'
import type { Case } from '../../report/junit.ts'
import { scenarioCase, scenariosJson, scenariosText } from '../../report/scenarios.ts'
import type { ScenarioResult } from '../../simulate/scenario.ts'
import { linkMachines } from '../../spec-loader/load.ts'
import { printProblems } from '../../spec-loader/problems.ts'
import { specsFor } from '../shared/load-specs.ts'
import { refuse } from '../shared/refuse.ts'
import { reportRequests } from '../shared/reporting.ts'
import { codeOfWorst, exitCodes, misuse } from '../shared/verdict-code.ts'
import { withDefaultExpectation } from './expectation.ts'
import { type Explorer, prepareSearch } from './explorer.ts'
import type { CheckOptions } from './options.ts'
import { playScenarios } from './play-scenarios.ts'
import { selectModels } from './selection.ts'

/** The state limit for a model without an expected verdict, in a run without targets. */
const defaultMaxStates = 1_000_000

interface Mode {
  readonly options: CheckOptions
  /** Standard output is reserved for JSON or a report. */
  readonly quiet: boolean
  /** A model passes if it matches its `expect`, whatever its verdict. */
  readonly checksExpectations: boolean
  /** The command has no targets. */
  readonly isDefaultRun: boolean
}

/** Explores the selected models, plays their scenarios, and returns the exit code. */
export async function checkModels(
  { targets, files, names }: Record<'targets' | 'files' | 'names', readonly string[]>,
  options: CheckOptions,
  leader: Leader | undefined,
): Promise<number> {
  const specs = await specsFor(files, names, options.spec)
  if (typeof specs === 'string') return refuse(specs)
  printProblems(specs)
  if (!specs.program) return misuse
  if (options.nightly && targets.length > 0) return refuse('--nightly takes no targets')
  const single = (options.path ?? options.checkpoint ?? options.resume) !== undefined
  const selection = selectModels(specs, {
    files,
    names,
    nightly: options.nightly === true,
    single,
    spec: options.spec,
    expect: options.expect === true || targets.length === 0,
  })
  if (typeof selection === 'string') return refuse(selection)
  const { models } = selection
  // Probes count only what this process runs.
  const probed =
    options.coverage !== undefined && !leader && options.resume === undefined
      ? new (await import('../../evidence/instrumented.ts')).Instrumented(specs.program)
      : undefined
  const machineOf = probed?.machineOf ?? (await linkMachines(specs.program))
  if (options.path !== undefined) {
    const [model, second] = models
    if (!model || second) return refuse('--path requires exactly one model; name it after its file')
    const { replayPath } = await import('./replay-path.ts')
    return replayPath(close(model, specs.program, machineOf), options.path)
  }
  if (options.mustHold) return refuse('--must-hold requires --path')
  const wanted = reportRequests(options.report)
  if (typeof wanted === 'string') return refuse(wanted)
  // A report on standard output must not be mixed with other text.
  const quiet = options.json === true || wanted.some(one => one.file === undefined)
  const conflict = searchConflict(options, models)
  if (conflict !== undefined) return refuse(conflict)
  const prepared = await prepareSearch(
    leader,
    { models, program: specs.program, sources: specs.sources, machineOf },
    options,
  )
  if (typeof prepared === 'string') return refuse(prepared)
  const { explorable, explore } = prepared
  const checksExpectations = options.expect === true || (targets.length === 0 && !quiet)
  const mode: Mode = { options, quiet, checksExpectations, isDefaultRun: targets.length === 0 }
  const results = await exploreEach(explorable.models, explore, selection.scenarios.length, mode)
  if (typeof results === 'string') return refuse(results)
  const played = playScenarios(selection.scenarios, specs.program, machineOf, options.spec)
  const json = {
    ...checkJson(results.map(one => one.result)),
    ...(played.length > 0 && { scenarios: scenariosJson(played) }),
  }
  if (options.json) process.stdout.write(`${JSON.stringify(json, null, 2)}\n`)
  else if (quiet && played.some(one => !one.ok)) process.stderr.write(scenariosText(played))
  const missed =
    options.coverage !== undefined || options.strict
      ? (await import('./coverage.ts')).showCoverage(results, explorable.sources, options, probed, quiet)
      : 0
  const gaps = options.strict && !checksExpectations ? missed : 0
  const cases = [...played.map(scenarioCase), ...(gaps > 0 ? [coverageCase(gaps)] : [])]
  const reports = writeReports(wanted, { results, checksExpectations, cases, json })
  if (!quiet) printSummary(results, played, [...reports.map(file => `wrote ${file}`), ...selection.notes], mode)
  return played.some(one => !one.ok) ? exitCodes.violated : exitCodeOf(results, gaps, mode)
}

/** Returns the reason why these models cannot be searched with these options, if there is one. */
function searchConflict(options: CheckOptions, models: readonly TModel[]): string | undefined {
  if ((options.resume ?? options.checkpoint) !== undefined && models.length !== 1)
    return '--checkpoint and --resume require exactly one model; name it after its file'
  if (options.search === 'depth' && (options.resume ?? options.checkpoint) !== undefined)
    return 'depth-first search does not support checkpoints'
  if (options.symmetry || options.partialOrder) {
    const other = conflicting(options)
    if (other !== undefined) return `--symmetry and --partial-order cannot be combined with ${other}`
  }
  return undefined
}

/** Explores and prints the models in turn. Stops with a message at the first whose configuration is refused. */
async function exploreEach(
  models: readonly TModel[],
  explore: Explorer,
  scenarios: number,
  { options, quiet, checksExpectations, isDefaultRun }: Mode,
): Promise<Result[] | string> {
  const results: Result[] = []
  const progress = isDefaultRun && !quiet ? announce(models, scenarios) : undefined
  for (const model of models) {
    progress?.(model)
    const found = await explore(model, {
      ...(isDefaultRun && model.expect.verdict === undefined && { maxStates: defaultMaxStates }),
      ...options,
    })
    clearProgress()
    if (found.refused.length > 0) return `${model.name}: ${found.refused.join('; ')}`
    const result = checksExpectations ? withDefaultExpectation(model, found) : found
    results.push({ model, result })
    if (!quiet) print(result, options.expect === true)
  }
  return results
}

function coverageCase(gaps: number): Case {
  const title = `${gaps} conditions, assignments and inputs are covered by no model`
  return { suite: 'coverage', name: 'strict', status: 'FAILED', title }
}

function printSummary(
  results: readonly Result[],
  played: readonly ScenarioResult[],
  notes: readonly string[],
  { checksExpectations }: Mode,
): void {
  for (const note of notes) process.stdout.write(`${note}\n`)
  process.stdout.write(scenariosText(played))
  const met = results.filter(one => one.result.unmet.length === 0)
  if (checksExpectations) process.stdout.write(`${met.length} of ${results.length} models match their \`expect\`\n`)
}

/** `gaps` counts the gaps in the coverage that fail `--strict`. */
function exitCodeOf(results: readonly Result[], gaps: number, { checksExpectations }: Mode): number {
  if (checksExpectations) return results.some(one => one.result.unmet.length > 0) ? 1 : 0
  const verdict = codeOfWorst(results.map(one => one.result.report.verdict))
  return verdict === 0 && gaps > 0 ? exitCodes.vacuous : verdict
}

function print(result: ModelResult, expecting: boolean): void {
  const met = result.unmet.length === 0
  if (expecting && met) {
    const { model, verdict, distinct } = result.report
    process.stdout.write(`ok  ${model}: ${verdict}, ${distinct} distinct, ${result.cpuSeconds.toFixed(2)} s CPU\n`)
    return
  }
  process.stdout.write(checkText(result.report, result.cpuSeconds, ink()) + departuresText(result.closed.nodes))
  for (const one of result.notes) process.stdout.write(`  ${one}\n`)
  if (result.report.reduced)
    process.stdout.write(
      `  partial order: ${result.report.reduced} states were expanded with a subset of their actions\n`,
    )
  for (const one of result.unmet) process.stdout.write(`  not as expected: ${one}\n`)
}

function conflicting({ search, checkpoint, resume, workers }: CheckOptions): string | undefined {
  if (search === 'depth') return '--search depth'
  if (checkpoint !== undefined) return '--checkpoint'
  if (resume !== undefined) return '--resume'
  return (workers ?? 1) > 1 ? '--workers' : undefined
}
