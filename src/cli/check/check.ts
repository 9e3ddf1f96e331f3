import { readFileSync } from 'node:fs'
import path from 'node:path'
import { shellWord } from '../../core/shell.ts'
import { close } from '../../explore/model/close.ts'
import { replay } from '../../explore/results/path.ts'
import { Space } from '../../explore/world/space.ts'
import { type Resumed, readCheckpoint } from '../../explore-runner/checkpoint-file.ts'
import type { Explorable } from '../../explore-runner/earlier-checkpoint.ts'
import {
  type CheckLimits,
  clearProgress,
  exploreModel,
  ink,
  type ModelResult,
} from '../../explore-runner/explore-models.ts'
import type { Leader } from '../../explore-runner/mpi/leader.ts'
import { onRanks } from '../../explore-runner/mpi/on-ranks.ts'
import { announce } from '../../explore-runner/plan.ts'
import { drawings, parseReportRequest, summaries, writeReports } from '../../explore-runner/reports.ts'
import { isArchive, isFolder } from '../../formats/input/archive.ts'
import {
  forConform,
  hasLogLines,
  hasStatus,
  isMembership,
  notConfiguration,
  type TargetKind,
  targetKind,
} from '../../formats/input/detect.ts'
import { isSbd } from '../../formats/sbd.ts'
import type { TModel } from '../../lang/typed.ts'
import { checkJson } from '../../report/check-json.ts'
import { checkText } from '../../report/check-text.ts'
import { scenariosJson, scenariosText } from '../../report/scenarios.ts'
import {
  declaresModel,
  linkMachines,
  loadFiles,
  loadModels,
  loadSpecs,
  type Source,
  type Specs,
  specFolder,
} from '../../spec-loader/load.ts'
import { printProblems } from '../../spec-loader/problems.ts'
import { refuse } from '../shared/refuse.ts'
import { codeOfWorst, exitCodes, misuse } from '../shared/verdict-code.ts'
import { playScenarios } from './play-scenarios.ts'
import { selectModels } from './selection.ts'

export interface CheckOptions extends Omit<CheckLimits, 'resumed'> {
  readonly resume?: string
  readonly json?: boolean
  readonly faults?: number
  readonly abandoned?: number
  readonly promises?: 'manual' | 'corosync31'
  readonly commands?: number
  readonly searchOnly?: boolean
  readonly fix?: boolean
  readonly exact?: boolean
  readonly live?: boolean
  readonly state?: string
  readonly matrix?: boolean
  readonly nodes?: string
  readonly candidates?: boolean
  readonly spec?: string
  readonly path?: string
  readonly expect?: boolean
  /** Selects the models that are too large for the default run. */
  readonly nightly?: boolean
  readonly report?: readonly string[]
  /** Prints the coverage. Given a folder, it also writes the annotated specs there. */
  readonly coverage?: string | true
  readonly strict?: boolean
}

/** The state limit for a model without an expected verdict, in a run without targets. */
const defaultMaxStates = 1_000_000

function proofOptions({ searchOnly }: CheckOptions): { readonly proofWork?: number } {
  return searchOnly ? { proofWork: 0 } : {}
}

/**
 * `muster check`: classifies its targets, and passes configurations, status outputs and archives to the other files of this folder. Models
 * are explored here. Without targets, `selection.ts` chooses them.
 */
export function run(targets: readonly string[], options: CheckOptions): Promise<number> {
  const tasks = async () => [
    options.matrix
      ? (await import('../../advise/corosync/table-jobs.ts')).tableTask
      : (await import('../../explore-runner/mpi/search-task.ts')).searchTask,
  ]
  return onRanks(tasks, async leader => {
    const code = await check(targets, options, leader)
    const both = code === misuse ? undefined : targets.find(one => hasStatus(one) && hasLogLines(one))
    if (both !== undefined) process.stderr.write(`muster: ${both} also has log lines, which muster conform reads\n`)
    return code
  })
}

async function check(targets: readonly string[], options: CheckOptions, leader: Leader | undefined): Promise<number> {
  if (options.live || options.state !== undefined) {
    if (targets.length > 0) return refuse('--live and --state take no targets')
    leader?.alone('the check of a configuration')
    return (await import('./cib.ts')).run(['live CIB'], { ...options, live: true })
  }
  // An argument that looks like the name of a model is taken as one, even if a folder has that name.
  const archives = targets.filter(one => isArchive(one) || (isFolder(one) && !/^[A-Z][A-Za-z\d]*$/.test(one)))
  const statuses = targets.filter(isMembership)
  if (archives.length + statuses.length > 0) {
    leader?.alone('the check of a configuration')
    if (archives.length === targets.length)
      return (await import('./support.ts')).checkSupport(archives, options.json === true, files =>
        check(files, options, undefined),
      )
    if (archives.length > 0) return refuse(`${archives[0]} is a support archive: check it without other files`)
    if (options.report !== undefined) return refuse(`--report is not available for ${statuses[0]}; --json is`)
    return (await import('./status.ts')).checkStatus(targets, options.json === true)
  }
  for (const target of targets.filter(one => !/\.mu$/i.test(one))) {
    const kind = forConform(target)
    if (kind !== undefined) return refuse(`${target} is ${kind}: use muster conform ${shellWord(target)}`)
  }
  const sbd = targets.filter(isSbd)
  const kinds = targets.map(one => (sbd.includes(one) ? undefined : targetKind(one)))
  const of = (...wanted: readonly TargetKind[]): string[] =>
    targets.filter((_, i) => wanted.some(one => one === kinds[i]))
  const [files, names, confs] = [of('spec'), of('model'), of('cib', 'booth', 'corosync')]
  if (options.matrix || options.nodes !== undefined || options.candidates) {
    if (!options.matrix || targets.length > 0)
      return refuse('--matrix takes no targets; --nodes and --candidates require --matrix')
    return (await import('./matrix.ts')).run({ ...options, ...proofOptions(options) }, leader)
  }
  if (confs.length + sbd.length > 0) {
    if (files.length + names.length > 0) return refuse('configuration files and models must be checked separately')
    leader?.alone('the check of a configuration')
    return checkConfigurations({ confs, sbd, of }, options)
  }
  return checkModels({ targets, files, names }, options, leader)
}

interface Configurations {
  /** All files but those of sbd, in the given order. */
  readonly confs: readonly string[]
  readonly sbd: readonly string[]
  readonly of: (...kinds: readonly TargetKind[]) => string[]
}

async function checkConfigurations({ confs, sbd, of }: Configurations, options: CheckOptions): Promise<number> {
  const hasBooth = of('booth').length > 0
  if (sbd.length + of('booth', 'corosync').length === 0) return (await import('./cib.ts')).run(confs, options)
  for (const file of of('booth', 'corosync')) {
    const kind = notConfiguration(file)
    if (kind !== undefined) return refuse(`${file} is ${kind}`)
  }
  if (!hasBooth && (sbd.length > 0 || of('cib').length > 0))
    return (await import('./cluster.ts')).run(
      { cibs: of('cib'), confs: of('corosync'), sbd },
      { ...options, ...proofOptions(options) },
    )
  if (sbd.length > 0) return refuse("a booth.conf and sbd's settings must be checked separately")
  if (hasBooth) return (await import('./booth.ts')).run(confs, options)
  return (await import('./conf.ts')).run(confs, { ...options, ...proofOptions(options) })
}

async function checkModels(
  { targets, files, names }: Record<'targets' | 'files' | 'names', readonly string[]>,
  options: CheckOptions,
  leader: Leader | undefined,
): Promise<number> {
  let more: Source[]
  try {
    more = files.map(file => ({ module: path.parse(file).name, file, text: readFileSync(file, 'utf8') }))
  } catch (error) {
    return refuse((error as Error).message)
  }
  const specs =
    files.length === 0
      ? await loadModels(names, options.spec)
      : names.every(name => more.some(file => declaresModel(file, name)))
        ? await loadFiles(more, options.spec)
        : await specsWith(options.spec ?? specFolder(), more)
  printProblems(specs)
  if (!specs.program) return misuse
  if (options.nightly && targets.length > 0) return refuse('--nightly takes no targets')
  const single = (options.path ?? options.checkpoint ?? options.resume) !== undefined
  const selection = selectModels(specs, { files, names, nightly: options.nightly === true, single })
  if (typeof selection === 'string') return refuse(selection)
  const { models } = selection
  // Probes count only what this process runs.
  const probed =
    options.coverage !== undefined && !leader && options.resume === undefined
      ? new (await import('../../evidence/instrumented.ts')).Instrumented(specs.program)
      : undefined
  const machineOf = probed?.machineOf ?? (await linkMachines(specs.program))
  if (options.path !== undefined) return replayPath(specs, models, options.path, machineOf)
  const wanted = (options.report ?? []).map(parseReportRequest)
  const unknownFormat = wanted.indexOf(undefined)
  if (unknownFormat >= 0)
    return refuse(
      `unknown report format ${options.report?.[unknownFormat]}; available: ${[...summaries, ...drawings].join(', ')}`,
    )
  // A report on standard output must not be mixed with other text.
  const quiet = options.json === true || wanted.some(one => one?.file === undefined)
  if ((options.resume ?? options.checkpoint) !== undefined && models.length !== 1)
    return refuse('--checkpoint and --resume require exactly one model; name it after its file')
  if (options.search === 'depth' && (options.resume ?? options.checkpoint) !== undefined)
    return refuse('depth-first search does not support checkpoints')
  if (options.symmetry || options.partialOrder) {
    const other = conflicting(options)
    if (other !== undefined) return refuse(`--symmetry and --partial-order cannot be combined with ${other}`)
  }
  let resume: Resumed | undefined
  try {
    resume = options.resume === undefined ? undefined : readCheckpoint(options.resume)
  } catch (error) {
    return refuse((error as Error).message)
  }
  const current = { models, program: specs.program, sources: specs.sources, machineOf }
  const explorable = resume ? await resumedSpecs(resume, current) : current
  const explore = await explorerOf(leader, explorable, resume)
  const results: { model: TModel; result: ModelResult }[] = []
  const checksExpectations = options.expect === true || (targets.length === 0 && !quiet)
  const progress = targets.length === 0 && !quiet ? announce(explorable.models, selection.scenarios.length) : undefined
  for (const model of explorable.models) {
    progress?.(model)
    const found = await explore(model, {
      ...(targets.length === 0 && model.expect.verdict === undefined && { maxStates: defaultMaxStates }),
      ...options,
    })
    clearProgress()
    if (found.refused.length > 0) return refuse(`${model.name}: ${found.refused.join('; ')}`)
    const result = checksExpectations ? withDefaultExpectation(model, found) : found
    results.push({ model, result })
    if (!quiet) print(result, options.expect === true)
  }
  const played = playScenarios(selection.scenarios, specs.program, machineOf)
  const scenarioFailed = played.some(one => !one.ok)
  if (options.json) {
    const json = {
      ...checkJson(results.map(one => one.result)),
      ...(played.length > 0 && { scenarios: scenariosJson(played) }),
    }
    process.stdout.write(`${JSON.stringify(json, null, 2)}\n`)
  } else if (quiet && scenarioFailed) process.stderr.write(scenariosText(played))
  const reports = writeReports(
    wanted.flatMap(one => one ?? []),
    results.map(one => ({ ...one, closed: one.result.closed })),
  )
  const missed =
    options.coverage !== undefined || options.strict
      ? (await import('./coverage.ts')).showCoverage(results, explorable.sources, options, probed, quiet)
      : 0
  if (!quiet) for (const file of reports) process.stdout.write(`wrote ${file}\n`)
  if (!quiet) {
    for (const note of selection.notes) process.stdout.write(`${note}\n`)
    process.stdout.write(scenariosText(played))
  }
  if (checksExpectations) {
    const unmet = results.filter(one => one.result.unmet.length > 0)
    if (!quiet)
      process.stdout.write(`${results.length - unmet.length} of ${results.length} models match their \`expect\`\n`)
    return unmet.length > 0 || scenarioFailed ? 1 : 0
  }
  if (scenarioFailed) return exitCodes.violated
  const verdict = codeOfWorst(results.map(one => one.result.report.verdict))
  return verdict === 0 && options.strict && missed > 0 ? exitCodes.vacuous : verdict
}

async function resumedSpecs({ checkpoint }: Resumed, current: Explorable): Promise<Explorable> {
  const earlier = await (await import('../../explore-runner/earlier-checkpoint.ts')).earlierModel(checkpoint, current)
  if (earlier)
    process.stderr.write(`muster: an earlier release wrote the checkpoint: resuming with ${earlier.models[0]?.file}\n`)
  return earlier ?? current
}

async function explorerOf(
  leader: Leader | undefined,
  explorable: Explorable,
  resumed: Resumed | undefined,
): Promise<(model: TModel, limits: CheckLimits) => Promise<ModelResult>> {
  if (leader || (resumed && 'parts' in resumed))
    return (await import('../../explore-runner/mpi/spread-models.ts')).spreadExplorer(leader, explorable, resumed)
  const { program, machineOf } = explorable
  return (model, limits) => exploreModel(model, program, machineOf, { ...limits, ...(resumed && { resumed }) })
}

/** A model without an expected verdict is expected to hold. */
function withDefaultExpectation(model: TModel, result: ModelResult): ModelResult {
  if (model.expect.verdict !== undefined || result.report.verdict === 'holds') return result
  const unmet = `it has no \`expect\`, so it should hold; found ${result.report.verdict}`
  return { ...result, unmet: [...result.unmet, unmet] }
}

/** Loads the specs of a folder together with further `.mu` files. A file that the folder has already is not loaded twice. */
async function specsWith(folder: string, more: readonly Source[]): Promise<Specs> {
  const shipped = await loadSpecs(folder)
  const added = more.filter(one => !shipped.sources.some(known => known.text === one.text))
  return added.length === 0 ? shipped : loadSpecs(folder, added)
}

function print(result: ModelResult, expecting: boolean): void {
  const met = result.unmet.length === 0
  if (expecting && met) {
    const { model, verdict, distinct } = result.report
    process.stdout.write(`ok  ${model}: ${verdict}, ${distinct} distinct, ${result.cpuSeconds.toFixed(2)} s CPU\n`)
    return
  }
  process.stdout.write(checkText(result.report, result.cpuSeconds, ink()))
  for (const one of result.notes) process.stdout.write(`  ${one}\n`)
  if (result.report.reduced)
    process.stdout.write(
      `  partial order: ${result.report.reduced} states were expanded with a subset of their actions\n`,
    )
  for (const one of result.unmet) process.stdout.write(`  not as expected: ${one}\n`)
}

function replayPath(
  specs: Specs,
  models: readonly TModel[],
  given: string,
  machineOf: Parameters<typeof close>[2],
): number {
  const [model, second] = models
  const path = given.split('/').map(Number)
  if (!model || second) return refuse('--path requires exactly one model; name it after its file')
  if (path.some(one => !Number.isSafeInteger(one) || one < 0))
    return refuse('--path takes action indices such as 0/3/1')
  const space = new Space(close(model, specs.program as NonNullable<Specs['program']>, machineOf), () => {})
  const { steps, stuck } = replay(space, path)
  const first = space.hasRoot ? 0 : 1
  for (const [i, step] of steps.entries()) {
    process.stdout.write(`${String(i + first).padStart(4)}. ${step.text}\n`)
    for (const change of step.changes) process.stdout.write(`        ${change}\n`)
  }
  if (stuck)
    return refuse(`step ${stuck.at + first}: there are ${stuck.choices} actions here, 0 to ${stuck.choices - 1}`)
  return 0
}

function conflicting({ search, checkpoint, resume, workers }: CheckOptions): string | undefined {
  if (search === 'depth') return '--search depth'
  if (checkpoint !== undefined) return '--checkpoint'
  if (resume !== undefined) return '--resume'
  return (workers ?? 1) > 1 ? '--workers' : undefined
}
