import { loadSpecs, projectRoot } from '../../spec-loader/load.ts'
import { printProblems } from '../../spec-loader/problems.ts'
import type { TraceOptions } from '../conform/traces.ts'
import { type OutputOptions, printResult } from '../shared/output.ts'
import { refuse } from '../shared/refuse.ts'
import { misuse } from '../shared/verdict-code.ts'
import { type Outcome, outcomesOf } from './outcomes.ts'

/** `muster test`: a line for each model, scenario, mutant and recorded run. Exit 0 when all pass, else 1. */
export async function run(options: TraceOptions & OutputOptions): Promise<number> {
  if (options.spec === undefined && projectRoot() === undefined)
    return refuse('there is no project here: no spec/ with .mu files of your own. `muster new DIR` creates one')
  const specs = await loadSpecs(options.spec)
  printProblems(specs)
  if (!specs.program) return misuse
  const counts = { ok: 0, FAILED: 0, skipped: 0 }
  const outcomes: Outcome[] = []
  for await (const one of outcomesOf(specs.program, specs.sources, options)) {
    const { status, title, details = '', warning } = one
    outcomes.push(one)
    counts[status]++
    if (options.json) continue
    process.stdout.write(`${status.padEnd(8)}${title}\n`)
    if (warning !== undefined) process.stdout.write(`        ${warning}\n`)
    if (status === 'FAILED' && details !== '') process.stdout.write(`${details.trimEnd().replace(/^/gm, '        ')}\n`)
  }
  if (counts.ok + counts.FAILED + counts.skipped === 0)
    return refuse('there is no model, scenario, mutant or trace to test')
  printResult(
    options,
    { passed: counts.ok, failed: counts.FAILED, skipped: counts.skipped, outcomes },
    `${counts.ok} passed, ${counts.FAILED} failed${counts.skipped > 0 ? `, ${counts.skipped} skipped` : ''}\n`,
  )
  return counts.FAILED > 0 ? 1 : 0
}
