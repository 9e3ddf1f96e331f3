import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { functionCoverage } from '../../evidence/function-coverage.ts'
import type { Instrumented } from '../../evidence/instrumented.ts'
import type { ModelResult } from '../../explore-runner/explore-models.ts'
import type { TModel } from '../../lang/typed.ts'
import { annotated, coverageOf, coverageText, missing } from '../../report/coverage.ts'
import type { Source } from '../../spec-loader/load.ts'

/** Prints the combined coverage of all models, and returns the number of uncovered items outside functions. */
export function showCoverage(
  results: readonly { readonly model: TModel; readonly result: ModelResult }[],
  sources: readonly Source[],
  { coverage, strict }: { readonly coverage?: string | true; readonly strict?: boolean },
  code: Instrumented | undefined,
  quiet: boolean,
): number {
  const machines = new Map(
    results.flatMap(({ result: { closed } }) =>
      [...closed.nodes.flatMap(node => node.stack.machines), ...closed.monitors.map(one => one.machine)].map(
        one => [one.name, one] as const,
      ),
    ),
  )
  const ofMachines = coverageOf(
    [...machines.values()],
    results.map(one => one.result.report),
  )
  const models = results.map(one => one.model)
  const all = [...ofMachines, ...(code ? functionCoverage(models, code, sources) : [])]
  if (!quiet) process.stdout.write(coverageText(all))
  if (typeof coverage === 'string')
    for (const { file, text } of sources.filter(one =>
      all.some(({ machine }) => machine.sites.some(site => site.file === one.file)),
    )) {
      const to = path.join(coverage, `${file}.txt`)
      mkdirSync(path.dirname(to), { recursive: true })
      writeFileSync(to, annotated(text, file, all))
      if (!quiet) process.stdout.write(`wrote ${to}\n`)
    }
  const missed = ofMachines.reduce((sum, one) => sum + missing(one).length, 0)
  if (strict && missed > 0 && !quiet)
    process.stdout.write(`vacuous: ${missed} conditions, assignments and inputs are covered by no model\n`)
  return missed
}
