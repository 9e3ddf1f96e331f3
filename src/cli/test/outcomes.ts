import { existsSync, readdirSync, statSync } from 'node:fs'
import path from 'node:path'
import { report } from '../../../conformance/checker/traces/report.ts'
import { type Check, observe, walksIn } from '../../evidence/checks.ts'
import { withRecordedCount } from '../../evidence/counts.ts'
import { Instrumented } from '../../evidence/instrumented.ts'
import { readLedger, warnsOfInvariants } from '../../evidence/ledger.ts'
import { whyNotChecked, whyNotRun } from '../../explore/model/checker-only.ts'
import { close } from '../../explore/model/close.ts'
import { clearProgress, exploreModel, ink } from '../../explore-runner/explore-models.ts'
import { type Result, relative } from '../../explore-runner/reports.ts'
import { isLibrary } from '../../lang/library.ts'
import { mutated } from '../../lang/mutate.ts'
import type { TModel, TMutant, TProgram } from '../../lang/typed.ts'
import { checkText, count } from '../../report/check-text.ts'
import type { Case } from '../../report/junit.ts'
import { scenarioCase, warningText } from '../../report/scenarios.ts'
import { simulationRunsText } from '../../report/simulation-runs-text.ts'
import { type SimulationRuns, simulationRuns } from '../../simulate/model/runs.ts'
import { runScenario } from '../../simulate/scenario.ts'
import { linkMachines, type Source, specFolder } from '../../spec-loader/load.ts'
import { withDefaultExpectation } from '../check/expectation.ts'
import { statesFor } from '../check/ledger-checks.ts'
import { timedRuns } from '../check/selection.ts'
import { checkTraceFiles, type TraceOptions } from '../conform/traces.ts'
import { violatedBy } from '../mutate/named-mutants.ts'

export interface TestOptions extends TraceOptions {
  /** The names of the models to leave out. */
  readonly skip?: readonly string[]
  readonly maxStates?: number
}

/** Its `details` are shown if it failed. */
export interface Outcome extends Case {
  readonly warning?: string | undefined
  /** The result of a model's search, which reports show by its properties. */
  readonly search?: Result
}
type Tested = Omit<Outcome, 'suite' | 'name'>

const outcome = (ok: boolean, title: string, ...details: readonly string[]): Tested => ({
  status: ok ? 'ok' : 'FAILED',
  title,
  details: details.join('\n'),
})

/** Tests the models, scenarios, mutants and traces of a project, in that order. */
export async function* outcomesOf(
  program: TProgram,
  sources: readonly Source[],
  options: TestOptions,
): AsyncGenerator<Outcome> {
  const own = [...program.modules.values()].filter(one => !isLibrary(one))
  const file = path.relative('.', path.join(options.spec ?? specFolder(), 'evidence.json'))
  const ledger = readLedger(file)
  if (typeof ledger === 'string') yield { suite: 'project', name: file, status: 'FAILED', title: `${file}: ${ledger}` }
  for (const model of own.flatMap(one => one.models).map(one => withRecordedCount(one, ledger))) {
    const named = { suite: 'models', name: model.name, at: { file: relative(model.file), line: model.span.line } }
    const skipped = (why: string): Outcome => ({ ...named, status: 'skipped', title: `model ${model.name}: ${why}` })
    const walks = model.expect.verdict === undefined && typeof ledger !== 'string' ? walksIn(ledger, model) : []
    if (options.skip?.includes(model.name)) yield skipped('left out by --skip')
    else if (walks.length > 0)
      yield* walks.map(check => ({ ...named, name: check.name, ...testByWalks(check, program) }))
    else if (model.isBase) yield skipped('a base model')
    else if (model.world.running) yield { ...named, ...(await testBySimulation(model, program)) }
    else yield { ...named, ...(await testBySearch(model, program, options)) }
  }
  const machineOf = await linkMachines(program)
  for (const scenario of own.flatMap(one => one.scenarios)) {
    const result = runScenario(scenario, { program, machineOf, warnsOfInvariants: warnsOfInvariants(ledger) })
    yield {
      details: '',
      ...scenarioCase(result),
      warning: result.ok ? result.warning && warningText(result.warning) : undefined,
    }
  }
  for (const mutant of own.flatMap(one => one.mutants)) {
    const at = { file: relative(mutant.file), line: mutant.decl.span.line }
    yield { suite: 'mutants', name: mutant.name, at, ...(await testMutant(mutant, program, sources)) }
  }
  const traces = path.relative('.', path.join(options.spec ?? specFolder(), '..', 'traces')) || '.'
  for (const { name, files } of runsIn(traces))
    yield { suite: 'traces', name, at: { file: files[0] ?? name, line: 1 }, ...(await testTrace(name, files, options)) }
}

async function testBySearch(model: TModel, program: TProgram, options: TestOptions): Promise<Tested> {
  // An edit may have made the state space infinite, so the search is bounded.
  const { maxStates = statesFor(model) } = options
  const result = withDefaultExpectation(
    model,
    await exploreModel(model, program, await linkMachines(program), { maxStates }),
  )
  clearProgress()
  if (result.refused.length > 0) return outcome(false, `model ${model.name}`, ...result.refused)
  const { verdict, distinct } = result.report
  const ok = result.unmet.length === 0
  const title = `model ${model.name}: ${verdict}${ok && verdict !== 'holds' ? ' as expected' : ''}, ${count(distinct)} states`
  const text = checkText(result.report, result.cpuSeconds, ink())
  return { ...outcome(ok, title, ...result.unmet, ...result.notes, text), search: { model, result } }
}

function testByWalks(check: Check, program: TProgram): Tested {
  const { unmet } = observe(check, new Instrumented(program))
  return outcome(unmet.length === 0, `${check.name}: ${unmet.length === 0 ? 'no violation' : 'violated'}`, ...unmet)
}

async function testBySimulation(model: TModel, program: TProgram): Promise<Tested> {
  const closed = close(model, program, await linkMachines(program))
  const refused = [...closed.refused, ...whyNotRun(closed), ...whyNotChecked(closed)]
  if (refused.length > 0) return outcome(false, `model ${model.name}`, ...refused)
  const all = [...simulationRuns(closed, 1, timedRuns, () => false)].at(-1) as SimulationRuns
  const expected = model.expect.violated.map(one => one.property)
  const ok = all.found ? expected.includes(all.found.property) : expected.length === 0
  return outcome(
    ok,
    `model ${model.name}: ${all.found ? 'violated' : 'no violation'} in ${all.runs} simulation runs`,
    simulationRunsText(all, ink()),
  )
}

/** A model that violates a property as it is cannot show that the property catches a mutant. No other test searches a base model. */
async function violatedAnyway(model: TModel, wanted: readonly string[], program: TProgram): Promise<string[]> {
  const known = model.expect.violated.map(one => one.property)
  if (!model.isBase || isLibrary(model) || model.world.running) return known.filter(name => wanted.includes(name))
  const { report } = await exploreModel(
    model,
    program,
    await linkMachines(program),
    { maxStates: statesFor(model) },
    wanted,
  )
  clearProgress()
  return report.findings.map(one => one.property).filter(name => wanted.includes(name))
}

async function testMutant(mutant: TMutant, program: TProgram, sources: readonly Source[]): Promise<Tested> {
  const title = `mutant ${mutant.name}`
  const errors = mutated(sources, mutant).diagnostics.filter(one => one.severity === 'error')
  if (errors.length > 0)
    return outcome(
      false,
      `${title}: its change does not apply`,
      ...errors.map(one => `${one.file}:${one.span.line}: ${one.message}`),
    )
  for (const model of mutant.models) {
    const anyway = await violatedAnyway(model, mutant.caught, program)
    if (anyway.length > 0) return outcome(false, `${title}: ${model.name} violates ${anyway.join(', ')} without it too`)
  }
  const missed = violatedBy(sources, mutant).filter(one => mutant.caught.some(name => !one.properties.includes(name)))
  return outcome(
    missed.length === 0,
    `${title}: ${missed.length === 0 ? '' : 'not '}caught by ${mutant.caught.join(', ')}`,
    ...missed.map(
      one =>
        `${mutant.file}:${mutant.decl.span.line}: in ${one.model} it violates ${one.properties.join(', ') || 'nothing'}`,
    ),
  )
}

/** Each trace file in the folder is one run, and so is each subfolder with the traces of several nodes. */
function runsIn(folder: string): { readonly name: string; readonly files: readonly string[] }[] {
  const entries = (of: string) =>
    readdirSync(of)
      .sort()
      .map(name => path.join(of, name))
  const isTrace = (file: string) => file.endsWith('.jsonl')
  const below = (of: string): string[] =>
    entries(of)
      .filter(name => statSync(name, { throwIfNoEntry: false })?.isDirectory())
      .flatMap(name => [name, ...below(name)])
  if (!existsSync(folder)) return []
  return [
    ...entries(folder)
      .filter(isTrace)
      .map(name => ({ name, files: [name] })),
    ...below(folder).map(name => ({ name, files: entries(name).filter(isTrace) })),
  ].filter(one => one.files.length > 0)
}

async function testTrace(name: string, files: readonly string[], options: TraceOptions): Promise<Tested> {
  const expected = /\.(rejected|undetermined)(\.|$)/.exec(path.basename(name))?.[1] ?? 'accepted'
  const found = await checkTraceFiles(files, options)
  if (typeof found === 'string') return outcome(false, `trace ${name}`, found)
  return outcome(
    found.judgement === expected,
    `trace ${name}: ${found.judgement}, ${count(found.events)} events`,
    `expected: ${expected}`,
    report(found),
  )
}
