import { availableParallelism } from 'node:os'
import pc from 'picocolors'
import type { AnyMachine } from '../core/machine.ts'
import { close } from '../explore/model/close.ts'
import type { ClosedModel } from '../explore/model/closed.ts'
import type { Reduction } from '../explore/reduce/engine.ts'
import { type Exchangeable, exchangeable } from '../explore/reduce/exchangeable.ts'
import { type Admit, belongsTo, type Checkpoint, resumeNotes } from '../explore/results/checkpoint.ts'
import { type Limits, noLimits, type Progress, type Report, type SavedSearch } from '../explore/results/report.ts'
import { depthFirst } from '../explore/search/depth.ts'
import { defaultSearchOptions, exploring, type SearchOptions } from '../explore/search/search.ts'
import { isLive } from '../lang/temporal.ts'
import type { TModel, TProgram } from '../lang/typed.ts'
import { type Colours, count, plain } from '../report/check-text.ts'
import { releaseStates, writeCheckpoint } from './checkpoint-file.ts'
import { compileLate } from './compile-late.ts'
import { drive, type Interrupt, interruptible, memoryGuard, memoryLimit, stopCondition } from './drive.ts'
import { progressLine } from './progress.ts'
import { teamOf } from './team.ts'
import type { Watch } from './watch.ts'

export interface CheckLimits {
  readonly maxStates?: number
  /** The state limit of an orbit search, whose states are expensive and each stand for many. */
  readonly maxOrbits?: number
  /** See `Limits.work`. */
  readonly maxWork?: number
  readonly maxDepth?: number
  readonly maxMemory?: number
  readonly maxSeconds?: number
  /** The shared limits and progress line of a command that runs several searches. */
  readonly watch?: Watch
  /** The file to which the search is saved every few minutes and when a limit ends it. */
  readonly checkpoint?: string
  readonly resumed?: SavedSearch
  readonly admit?: Admit
  readonly workers?: number
  readonly search?: 'breadth' | 'depth'
  readonly engine?: SearchOptions['expand']
  readonly symmetry?: boolean
  /** Use the orbit search for worlds of views with symmetric nodes. Its findings have no path. */
  readonly orbits?: boolean
  readonly partialOrder?: boolean
}

export interface ModelResult {
  readonly report: Report
  readonly closed: ClosedModel
  readonly cpuSeconds: number
  /** The expectations of the model's `expect` that were not met. */
  readonly unmet: readonly string[]
  /** The reasons why the model could not be explored, such as a refused configuration or an unsupported construct. */
  readonly refused: readonly string[]
  /** Notes on the effect of the requested reductions, or on why they have none. */
  readonly notes: readonly string[]
}

/** Explores one model, measures its CPU time and compares the report with its `expect`. `wanted` is as in `explore`. */
export async function exploreModel(
  model: TModel,
  program: TProgram,
  machineOf: (name: string) => AnyMachine,
  limits: CheckLimits = {},
  wanted: readonly string[] = model.expect.violated.map(one => one.property),
): Promise<ModelResult> {
  const closed = close(model, program, machineOf)
  const refused = refusedBy(model, closed, limits.resumed?.checkpoint)
  if (refused.length > 0) return refusal(closed, refused)
  const expand = limits.engine ?? defaultSearchOptions.expand
  compileLate(expand)
  const before = process.cpuUsage()
  const expected = model.expect.distinct ?? 0
  // The result does not depend on the number of threads, and more threads than processors only cost time.
  const threads = Math.min(limits.workers ?? 1, availableParallelism())
  const team = threads === 1 ? undefined : teamOf(threads)
  const { reduce, notes } = reductionOf(model, closed, limits)
  const orbits = limits.orbits && !model.deadlock ? await orbitsOf(model, closed) : undefined
  const options = {
    ...defaultSearchOptions,
    ...(reduce && { reduce, samplesOrder: true }),
    expand,
    expected,
    byField: limits.checkpoint === undefined,
    ...(team && { team }),
    ...(limits.resumed && { resume: limits.resumed }),
    ...(limits.admit && { admit: limits.admit }),
  }
  const interrupt = interruptible()
  const { maxOrbits: states = limits.maxStates } = orbits ? limits : {}
  const within = limitsOf({ ...limits, ...(states !== undefined && { maxStates: states }) }, interrupt)
  const search = orbits
    ? orbits(within, wanted)
    : limits.search === 'depth'
      ? depthFirst(closed, within)
      : exploring(closed, within, wanted, options)
  const showProgress = limits.watch
    ? reportProgressTo(limits.watch)
    : progressLine(model.name, limits.resumed?.checkpoint.engine.count ?? 0)
  const checkpointer = checkpointerOf(limits.checkpoint)
  const release = (): void => {
    interrupt.release()
    team?.close()
  }
  const found = await drive(search, now => {
    if (limits.resumed) releaseStates(limits.resumed)
    showProgress(now as Progress)
    checkpointer.now((now as Progress).save)
  }).catch((error: unknown) => {
    release()
    throw error
  })
  const report = limits.symmetry || limits.partialOrder ? { reduced: 0, ...found } : found
  if (report.verdict === 'incomplete' && !report.undecided) checkpointer.end()
  release()
  const used = process.cpuUsage(before)
  const cpuSeconds = (used.user + used.system) / 1e6
  return {
    report,
    closed,
    cpuSeconds,
    unmet: unmetOf(model, report, reduce),
    refused: [],
    notes: [...resumeNotes(limits.resumed?.checkpoint), ...notes, ...orderNotes(limits, report)],
  }
}

/** Returns the reasons why a model cannot be explored, or cannot be resumed from this checkpoint. */
export function refusedBy(model: TModel, closed: ClosedModel, checkpoint: Checkpoint | undefined): string[] {
  const refused = [...closed.refused]
  if (model.world.running) refused.push('it has `clocks running`: use `muster simulate`')
  if (checkpoint && !belongsTo(checkpoint, closed))
    refused.push(`the checkpoint belongs to another model or spec version: ${checkpoint.model}`)
  return refused
}

export function refusal(closed: ClosedModel, refused: readonly string[]): ModelResult {
  return { report: emptyReport(closed.name), closed, cpuSeconds: 0, unmet: [], refused, notes: [] }
}

/** The result of a search whose checkpoint does not fit within a limit. */
export function notResumed(model: TModel, closed: ClosedModel, limit: string): ModelResult {
  const report: Report = { ...emptyReport(closed.name), limit, phase: 'reading the checkpoint' }
  const notes = ['the checkpoint is unchanged, and no other was written: resume it with more memory']
  const { user, system } = process.cpuUsage()
  return { report, closed, cpuSeconds: (user + system) / 1e6, unmet: unmetOf(model, report), refused: [], notes }
}

/** Returns the orbit search if the model is symmetric. It is imported on demand, because most searches do not need it. */
async function orbitsOf(model: TModel, closed: ClosedModel) {
  const [{ symmetryOf }, { exploringOrbits }] = await Promise.all([
    import('../explore/orbits/symmetry.ts'),
    import('../explore/orbits/search.ts'),
  ])
  const { symmetry } = symmetryOf(model, closed)
  return symmetry && ((limits: Limits, wanted: readonly string[]) => exploringOrbits(closed, limits, wanted, symmetry))
}

/** Returns the requested reduction, as far as the model allows it. */
function reductionOf(
  model: TModel,
  closed: ClosedModel,
  { symmetry, partialOrder }: CheckLimits,
): { reduce?: Reduction; notes: readonly string[] } {
  if (!symmetry && !partialOrder) return { notes: [] }
  const notes: string[] = []
  const { classes, telling, idle }: Exchangeable = symmetry ? exchangeable(model, closed) : { classes: [], telling: [] }
  const ids = (one: readonly number[]) => one.map(i => closed.nodes[i]?.self).join(', ')
  for (const one of classes) notes.push(`symmetry: nodes ${ids(one)} are interchangeable`)
  const reasons = [...new Set(telling.map(one => `${one.file}:${one.span.line} ${one.what}`))]
  if (symmetry && classes.length === 0)
    notes.push(
      reasons.length === 0
        ? 'symmetry: no two nodes are interchangeable in this model'
        : `symmetry: none, since ${reasons.slice(0, 3).join('; ')}${reasons.length > 3 ? ` and ${reasons.length - 3} more` : ''}`,
    )
  if (classes.length === 0 && !partialOrder) return { notes }
  if (classes.length > 0 && closed.properties.some(isLive)) notes.push('symmetry: liveness is checked on all states')
  return { reduce: { classes, ...(idle && { idle }), ...(partialOrder && { order: model }) }, notes }
}

function orderNotes({ partialOrder }: CheckLimits, { reduced, whyUnreduced }: Report): string[] {
  if (!partialOrder || reduced) return []
  return [
    `partial order: removed no state${whyUnreduced === undefined ? '' : `, and was not applied, since ${whyUnreduced}`}`,
  ]
}

/** Lists the unmet expectations. Counts are compared only without a reduction, and lengths only without partial order. */
export function unmetOf(model: TModel, report: Report, reduce?: Reduction): string[] {
  const { expect } = model
  const unmet: string[] = []
  if (expect.verdict !== undefined && expect.verdict !== report.verdict)
    unmet.push(`expected ${expect.verdict}, found ${report.verdict}`)
  for (const one of expect.violated) {
    const found = report.findings.find(finding => finding.property === one.property)
    if (!found) unmet.push(`expected a violation of ${one.property}, found none`)
    else if (!reduce?.order && one.steps !== undefined && one.steps !== found.length)
      unmet.push(`expected ${one.property} violated in ${one.steps} steps, found ${found.length}`)
  }
  for (const what of ['distinct', 'generated', 'depth'] as const)
    if (!reduce && expect[what] !== undefined && expect[what] !== report[what])
      unmet.push(`expected ${what} ${expect[what]}, found ${report[what]}`)
  return unmet
}

export function limitsOf(limits: CheckLimits, interrupt: Interrupt): Limits {
  const own = stopCondition(interrupt, limits.maxSeconds)
  const bytes = memoryLimit(limits.maxMemory)
  return {
    states: limits.maxStates ?? noLimits.states,
    ...(limits.maxWork !== undefined && { work: limits.maxWork }),
    depth: limits.maxDepth ?? noLimits.depth,
    bytes,
    full: memoryGuard(bytes),
    enough: () => limits.watch?.over() || own(),
  }
}

/** Milliseconds from one checkpoint to the next. */
export const saveEvery = 300_000

/** Writes checkpoints periodically (`now`) and at the end of a search (`end`). */
function checkpointerOf(file: string | undefined): { now: (save: Progress['save']) => void; end: () => void } {
  let last = Date.now()
  let latest: Progress['save']
  return {
    now: save => {
      latest = save
      if (file === undefined || !save || Date.now() - last < saveEvery) return
      writeCheckpoint(file, save())
      last = Date.now()
    },
    end: () => {
      if (file !== undefined && latest) writeCheckpoint(file, latest())
    },
  }
}

function reportProgressTo({ tell }: Watch): (now: Progress) => void {
  return ({ depth, distinct }) => tell(() => `searching: ${count(distinct)} states, ${depth} steps deep`)
}

export function clearProgress(): void {
  if (process.stderr.isTTY) process.stderr.write('\r\x1b[K')
}

function emptyReport(model: string): Report {
  return {
    model,
    verdict: 'incomplete',
    distinct: 0,
    generated: 0,
    depth: 0,
    bytes: 0,
    findings: [],
    vacuous: [],
    oneSided: [],
    neverTaken: [],
    bounded: 0,
    reducerRuns: 0,
    coverage: {},
  }
}

/** Uses colours only on a terminal. Open MPI gives a rank a pseudo-terminal wherever its output goes. */
export function ink(): Colours {
  return pc.isColorSupported && process.stdout.isTTY && process.env.OMPI_COMM_WORLD_RANK === undefined
    ? { good: pc.green, bad: pc.red, dim: pc.dim, bold: pc.bold }
    : plain
}
