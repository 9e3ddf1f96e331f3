import { writeReports } from '../../explore-runner/reports.ts'
import { loadSpecs, modelsOf, projectRoot } from '../../spec-loader/load.ts'
import { unknownModelMessage } from '../../spec-loader/no-model.ts'
import { printProblems } from '../../spec-loader/problems.ts'
import { type OutputOptions, printResult } from '../shared/output.ts'
import { refuse } from '../shared/refuse.ts'
import { reportRequests, withFreshReports } from '../shared/reporting.ts'
import { misuse } from '../shared/verdict-code.ts'
import { type Outcome, outcomesOf, type TestOptions } from './outcomes.ts'

interface Options extends TestOptions, OutputOptions {
  readonly report?: readonly string[]
}

/** `muster test`: a line for each model, scenario, mutant and recorded run. Exit 0 when all pass, else 1. */
export function run(options: Options): Promise<number> {
  return withFreshReports('muster test', options.report ?? [], [], () => testProject(options))
}

async function testProject(options: Options): Promise<number> {
  const wanted = reportRequests(options.report)
  if (typeof wanted === 'string') return refuse(wanted)
  if (options.spec === undefined && projectRoot() === undefined)
    return refuse('there is no project here: no spec/ with .mu files of your own. `muster new DIR` creates one')
  const specs = await loadSpecs(options.spec)
  printProblems(specs)
  if (!specs.program) return misuse
  const models = modelsOf(specs.program)
  const unknown = options.skip?.find(name => !models.has(name))
  if (unknown !== undefined) return refuse(unknownModelMessage(unknown, models))
  // A report on standard output must not be mixed with other text.
  const quiet = options.json === true || wanted.some(one => one.file === undefined)
  const outcomes: Outcome[] = []
  for await (const one of outcomesOf(specs.program, specs.sources, options)) {
    outcomes.push(one)
    if (!quiet) print(one)
  }
  if (outcomes.length === 0) return refuse('there is no model, scenario, mutant or trace to test')
  const withStatus = (status: Outcome['status']): Outcome[] => outcomes.filter(one => one.status === status)
  const [passed, failed, skipped] = [withStatus('ok').length, withStatus('FAILED').length, withStatus('skipped').length]
  const listed = outcomes.map(({ status, title, details, warning }) => ({ status, title, details, warning }))
  const json = { passed, failed, skipped, outcomes: listed }
  const files = writeReports(wanted, {
    results: outcomes.flatMap(one => one.search ?? []),
    checksExpectations: true,
    drawn: withStatus('FAILED').flatMap(one => one.search ?? []),
    cases: outcomes.filter(one => !one.search),
    json,
  })
  const summary = `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`
  printResult(options, json, quiet ? '' : `${[...files.map(file => `wrote ${file}`), summary].join('\n')}\n`)
  return failed > 0 ? 1 : 0
}

function print({ status, title, details = '', warning }: Outcome): void {
  process.stdout.write(`${status.padEnd(8)}${title}\n`)
  if (warning !== undefined) process.stdout.write(`        ${warning}\n`)
  if (status === 'FAILED' && details !== '') process.stdout.write(`${details.trimEnd().replace(/^/gm, '        ')}\n`)
}
