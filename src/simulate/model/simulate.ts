import { randomInt } from 'node:crypto'
import { existsSync, truncateSync } from 'node:fs'
import { whyNotChecked } from '../../explore/model/checker-only.ts'
import { openTrace, type TraceFile } from '../../runtime/host/trace-file.ts'
import type { App } from '../../runtime/model/app.ts'
import { messageOf, SetupError } from '../../runtime/model/errors.ts'
import { activate, type Linked, type Model } from '../../runtime/model/model.ts'
import type { Fault } from '../fault.ts'
import { shrink } from '../shrink.ts'
import type { Violation } from './property-checker.ts'
import { RandomFaults, type Timescale } from './random-faults.ts'
import { reportOf, type Simulation, type Totals } from './report.ts'
import { Run, type RunOptions } from './run.ts'
import { type FaultSource, scriptedFaults } from './source.ts'

export interface SimulateOptions<Of extends Model = Model> {
  readonly app?: App<Of> | undefined
  /** The seed of the first run, which each further run increments. It is random by default. */
  readonly seed?: number | undefined
  /** By default 100. */
  readonly runs?: number | undefined
  /** Simulated milliseconds of each run; by default 20 times the longest timer, and at least 20 seconds. */
  readonly duration?: number | undefined
  /** Whether the world's `operator` gives its signals at random; by default only where there is no app. */
  readonly operator?: boolean | undefined
  /** No further run begins after so many real seconds. */
  readonly maxSeconds?: number | undefined
  /** Resets what the apps of several nodes share. */
  readonly beforeRun?: (() => void) | undefined
  /** Performs one run with exactly these faults. It takes the `found` of an earlier simulation. */
  readonly replay?: { readonly seed: number; readonly faults: readonly Fault[] } | undefined
  /** The file that is replaced by the trace of the shrunk run, or of the last one if nothing was found. */
  readonly trace?: string | undefined
}

type Play = (seed: number, source: FaultSource, more?: Partial<RunOptions>) => Promise<Run>

/** Runs all nodes of a model in simulated time, with the faults of its world. It stops at the first violation and shrinks it. */
export async function simulate<Of extends Model>(
  of: Of,
  options: SimulateOptions<NoInfer<Of>> = {},
): Promise<Simulation> {
  const model = activate(of)
  const unchecked = whyNotChecked(model.closed)
  if (unchecked.length > 0) throw new SetupError(`${model.name}: ${unchecked.join('; ')}`)
  const { replay } = options
  const app = options.app as App | undefined
  const seed = wholeNumber('seed', replay?.seed ?? options.seed ?? randomInt(1_000_000), 0)
  const runs = replay ? 1 : wholeNumber('runs', options.runs ?? 100, 1)
  const deadline = performance.now() + 1000 * (options.maxSeconds ?? Infinity)
  let timescale: Timescale = { duration: 20_000, timer: 1000, operator: options.operator ?? app === undefined }
  const play: Play = (seed, source, more) => {
    options.beforeRun?.()
    return new Run({ model: model.closed, linked: model, app, seed, ...more }, source).play(
      timescale.duration,
      timescale.operator,
    )
  }
  // Timer lengths are computed, so a trial run measures them. Its seed is fixed, so that no run depends on earlier ones.
  timescale = calibrated(timescale, await play(0, new RandomFaults(model.closed, timescale, 0)), options.duration)
  let all = emptyTotals(model, seed)
  for (let now = seed; ; now++) {
    const run = await play(now, replay ? scriptedFaults(replay.faults) : new RandomFaults(model.closed, timescale, now))
    all = added(all, run, now)
    const { violation } = run.checker
    if (!violation && all.runs < runs && performance.now() < deadline) continue
    if (violation) all = { ...all, found: await reproduce(run, violation, now, play, !replay) }
    if (options.trace !== undefined) await record(options.trace, now, (all.found ?? run).faults, play)
    return { ...all, report: reportOf(all) }
  }
}

function wholeNumber(name: string, value: number, least: number): number {
  if (Number.isSafeInteger(value) && value >= least) return value
  throw new SetupError(`${name}: expected an integer of at least ${least}, found ${value}`)
}

/** One long timer beside a fast heartbeat must not make each run take minutes. */
const usualSteps = 50_000

function calibrated(usual: Timescale, { longestTimer, steps }: Run, wanted: number | undefined): Timescale {
  const timer = longestTimer || usual.timer
  const affordable = Math.round((usual.duration * usualSteps) / steps)
  const duration = wholeNumber('duration', wanted ?? Math.max(usual.duration, Math.min(20 * timer, affordable)), 1)
  return { ...usual, duration, timer: Math.min(timer, Math.ceil(duration / 6)) }
}

function emptyTotals({ name, closed }: Linked, seed: number): Totals {
  const unseen = closed.properties.filter(one => one.temporal === 'sometimes').map(one => one.name)
  if (closed.begins) unseen.push(closed.begins.name)
  const unchecked = closed.properties.filter(one => one.abstract).map(one => `refines ${one.name}`)
  return {
    model: name,
    seed,
    unchecked,
    runs: 0,
    steps: 0,
    simulated: 0,
    injected: {},
    unseen,
    pending: {},
    flooded: 0,
  }
}

function added(all: Totals, { faults, steps, sim, checker, flooded }: Run, seed: number): Totals {
  const injected = { ...all.injected }
  for (const { kind } of faults) injected[kind] = (injected[kind] ?? 0) + 1
  const seen = [...checker.seen].map(one => one.name)
  return {
    ...all,
    injected,
    runs: all.runs + 1,
    steps: all.steps + steps,
    flooded: all.flooded + Number(flooded),
    simulated: all.simulated + Math.round(sim.clock.now()),
    unseen: all.unseen.filter(name => !seen.includes(name)),
    pending: { ...Object.fromEntries(checker.pending.map(one => [one.name, seed])), ...all.pending },
  }
}

async function reproduce(run: Run, violation: Violation, seed: number, play: Play, shrinking: boolean) {
  const replay = (faults: readonly Fault[]) => play(seed, scriptedFaults(faults))
  const again = await replay(run.faults)
  const repeatable = again.steps === run.steps && again.checker.violation?.at === violation.at
  const { faults, checker } =
    repeatable && shrinking ? await shrink(run, replay, one => one.checker.violation?.property) : run
  return { ...(checker.violation ?? violation), seed, faults, drawn: run.faults.length, repeatable }
}

async function record(file: string, seed: number, faults: readonly Fault[], play: Play): Promise<void> {
  let trace: TraceFile
  try {
    if (existsSync(file)) truncateSync(file)
    trace = openTrace(file)
  } catch (error) {
    throw new SetupError(`${file}: the trace cannot be written: ${messageOf(error)}`, { cause: error })
  }
  await play(seed, scriptedFaults(faults), { record: trace.record }).finally(trace.close)
}
