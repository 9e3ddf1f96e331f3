/*
 * This folder measures what a project's models establish. A check is one deterministic search, series of walks or scenario. Each runs on
 * machines with probes (`instrumented`), so that its `Observation` says which code it has reached. From these observations come the
 * table (`rows`), the choice of checks for CI (`selection`), and the checks that can notice a mutant (`mutation`).
 */

import { whyNotChecked, whyNotRun } from '../explore/model/checker-only.ts'
import { close } from '../explore/model/close.ts'
import type { ClosedModel } from '../explore/model/closed.ts'
import { type Limits, noLimits, returned, type Verdict } from '../explore/results/report.ts'
import { defaultSearchOptions, explore, type SearchOptions } from '../explore/search/search.ts'
import { defaultDepth, simulating } from '../explore/search/simulate.ts'
import { compileLate } from '../explore-runner/compile-late.ts'
import { defaultMemoryLimit, memoryGuard } from '../explore-runner/drive.ts'
import { unmetOf } from '../explore-runner/explore-models.ts'
import { statementsIn } from '../lang/interpret/walk.ts'
import { isLibrary } from '../lang/library.ts'
import type { TMachine, TModel, TProgram, TScenario } from '../lang/typed.ts'
import { simulationRuns } from '../simulate/model/runs.ts'
import { runScenario } from '../simulate/scenario.ts'
import { machinesOf, modelsOf } from '../spec-loader/load.ts'
import type { Hits, Instrumented } from './instrumented.ts'
import type { Ledger } from './ledger.ts'
import { machinesIn } from './subjects.ts'

export type Check = {
  readonly name: string
  readonly module: string
  readonly model: TModel
} /** The search goes on until it has found the `wanted` violations, by default those that the model expects. */ & (
  | { readonly kind: 'search'; readonly wanted?: readonly string[] }
  | { readonly kind: 'walks'; readonly runs: number; readonly steer?: true }
  | { readonly kind: 'scenario'; readonly index: number; readonly warnsOfInvariants: boolean }
)

/** Walks and scenarios that find nothing have the verdict `holds` here, and the table never counts them as exhaustive. */
interface Result {
  readonly verdict: Verdict | 'refused'
  readonly violated: readonly string[]
  readonly vacuous: readonly string[]
  /** The liveness properties that are open when a run leaves the bounds. */
  readonly undecided: readonly string[]
  readonly assumed: readonly string[]
  /** The distinct states, the generated states and the depth of a search, or the steps of walks. */
  readonly counts: readonly number[]
  /** Why the check does not pass. */
  readonly unmet: readonly string[]
  /** The limit that has ended a search. */
  readonly limit?: string
  /** A scenario has passed, although it violates an invariant. */
  readonly warned?: boolean
}

export interface Observation extends Result {
  readonly hits: Hits
  /** Present if weak mutation was measured. */
  readonly differed?: Hits | undefined
  /** The monitors' assertions that were evaluated. */
  readonly asserted: readonly string[]
  readonly work: number
  readonly cpuSeconds: number
}

export interface Allowance {
  readonly states?: number
  readonly fuel?: number
  readonly cpuSeconds?: number
}

const passed: Result = {
  verdict: 'holds',
  violated: [],
  vacuous: [],
  undecided: [],
  assumed: [],
  counts: [],
  unmet: [],
}

export function searchOf(model: TModel): Check {
  return { kind: 'search', name: model.name, module: model.module, model }
}

export function walksOf(model: TModel, runs: number): Check {
  return { kind: 'walks', name: `${runs} walks of ${model.name}`, module: model.module, model, runs }
}

/** The plain and the steered walks that the ledger gives a model. */
export function walksIn({ walks, steered = {} }: Ledger, model: TModel): Check[] {
  const [runs, steeredRuns] = [walks[model.name], steered[model.name]]
  return [...(runs ? [walksOf(model, runs)] : []), ...(steeredRuns ? [steeredWalksOf(model, steeredRuns)] : [])]
}

function steeredWalksOf(model: TModel, runs: number): Check {
  return {
    kind: 'walks',
    name: `${runs} steered walks of ${model.name}`,
    module: model.module,
    model,
    runs,
    steer: true,
  }
}

export function scenariosOf(program: TProgram, warnsOfInvariants = false): Check[] {
  return [...program.modules.values()]
    .filter(one => !isLibrary(one))
    .flatMap(({ name: module, scenarios }) =>
      scenarios.map(
        ({ title, model }, index): Check => ({
          kind: 'scenario',
          name: `"${title}"`,
          module,
          model,
          index,
          warnsOfInvariants,
        }),
      ),
    )
}

/** Compiles the machines of a check, so that neither their constants nor the compiler count towards it. */
export function prepare({ model }: Check, code: Instrumented): void {
  code.reset()
  for (const { name } of [...machinesIn(model), ...model.monitors]) code.machineOf(name)
}

/** Runs a check on the given code, which may be a mutant of the program that declares the check. */
export function observe(check: Check, code: Instrumented, allowance: Allowance = {}): Observation {
  prepare(check, code)
  code.reset(allowance.fuel)
  const before = process.cpuUsage()
  const spent = (): number => Object.values(process.cpuUsage(before)).reduce((a, b) => a + b) / 1e6
  const { states = noLimits.states, cpuSeconds } = allowance
  const bytes = defaultMemoryLimit()
  const enough = (): false | string => cpuSeconds !== undefined && spent() > cpuSeconds && 'time'
  const result = resultOf(check, code, { ...noLimits, states, bytes, full: memoryGuard(bytes), enough })
  return {
    ...result,
    hits: code.hits(),
    differed: code.differed(),
    asserted: assertedIn(check.model, code),
    work: code.work,
    cpuSeconds: spent(),
  }
}

function assertedIn({ monitors }: TModel, code: Instrumented): string[] {
  const known = machinesOf(code.program)
  return monitors.flatMap(({ name }) => {
    const { module, handlers, routines } = known.get(name) as TMachine
    const statements = [...handlers, ...routines].flatMap(({ body }) => [...statementsIn(body)])
    return statements.flatMap(one => (one.kind === 'assert' && code.hasRun(module, one) ? [one.name] : []))
  })
}

function resultOf(check: Check, code: Instrumented, limits: Limits): Result {
  const { program, machineOf } = code
  if (check.kind === 'scenario') {
    const played = runScenario(program.modules.get(check.module)?.scenarios[check.index] as TScenario, {
      program,
      machineOf,
      warnsOfInvariants: check.warnsOfInvariants,
    })
    if (played.ok) return played.warning ? { ...passed, warned: true } : passed
    const { file, line, why, values } = played.failure
    const unmet = [`${file}:${line}: ${why}`, ...values.map(one => `${one.name}: ${one.value}`)]
    return { ...passed, verdict: 'violated', violated: [`line ${line}`], unmet }
  }
  const model = modelsOf(program).get(check.model.name) as TModel
  const closed = close(model, program, machineOf)
  const unmet = [...closed.refused, ...(model.world.running ? [...whyNotRun(closed), ...whyNotChecked(closed)] : [])]
  if (unmet.length > 0) return { ...passed, verdict: 'refused', unmet }
  return check.kind === 'search'
    ? // A mutant may read fields that the original does not, so a cache by field would skip steps in which it differs.
      searched(model, closed, limits, { byField: !code.isWeak }, check.wanted)
    : walked(model, closed, check, limits)
}

function searched(
  model: TModel,
  closed: ClosedModel,
  limits: Limits,
  options: Pick<SearchOptions, 'byField'>,
  sought?: readonly string[],
): Result {
  const { expect } = model
  compileLate(defaultSearchOptions.expand)
  const wanted = sought ?? expect.violated.map(one => one.property)
  const report = explore(closed, limits, () => {}, wanted, {
    ...defaultSearchOptions,
    ...options,
    expected: expect.distinct ?? 0,
  })
  return {
    verdict: report.verdict,
    violated: report.findings.map(one => one.property),
    vacuous: report.vacuous,
    undecided: report.undecided?.map(one => one.run.property) ?? [],
    assumed: report.assumed ?? [],
    counts: [report.distinct, report.generated, report.depth],
    unmet: unmetOf({ ...model, expect: { verdict: 'holds', ...expect } }, report),
    ...(report.limit !== undefined && !report.undecided && { limit: report.limit }),
  }
}

function walked(model: TModel, closed: ClosedModel, check: Check & { kind: 'walks' }, { enough }: Limits): Result {
  const { runs, steer = false } = check
  const {
    steps,
    found,
    runs: done,
  } = model.world.running
    ? returned(simulationRuns(closed, 1, runs, () => enough() !== false))
    : returned(
        simulating(
          closed,
          { seed: 1, runs, depth: defaultDepth(steer), steer, unshrunk: true },
          { ...noLimits, enough },
        ),
      )
  if (!found && done < runs) return { ...passed, verdict: 'incomplete', counts: [steps], limit: 'time' }
  const expected = model.expect.violated.map(one => one.property)
  // Only a model that cannot be searched has to show its violation in a walk.
  const missed = model.world.running ? expected : []
  if (!found)
    return { ...passed, counts: [steps], unmet: missed.map(one => `expected a violation of ${one}, found none`) }
  const { property } = 'finding' in found ? found.finding : found
  const repeat = `${property} is violated: muster simulate walks ${model.name} --seed 1 --runs ${runs}${steer ? ' --steer' : ''}`
  const unmet = expected.includes(property) ? [] : [repeat]
  return { ...passed, verdict: 'violated', violated: [property], counts: [steps], unmet }
}
