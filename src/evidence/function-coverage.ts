import type { Site } from '../core/machine.ts'
import { functionsOf } from '../lang/interpret/walk.ts'
import type { TModel } from '../lang/typed.ts'
import type { MachineCoverage } from '../report/coverage.ts'
import type { Source } from '../spec-loader/load.ts'
import type { Instrumented } from './instrumented.ts'
import { textAt } from './score.ts'
import { conditionsOf, machinesIn } from './subjects.ts'

/** The coverage of the functions that these models' machines have or call, in one row for each file. */
export function functionCoverage(
  models: readonly TModel[],
  code: Instrumented,
  sources: readonly Source[],
): MachineCoverage[] {
  const machines = [...new Set(models.flatMap(machinesIn))]
  const owners = [...machines, ...machines.flatMap(one => [...functionsOf(one)])]
  const all = conditionsOf(owners, code.program).filter(
    ({ owner, span }) =>
      !('fns' in owner) ||
      owner.fns.some(fn => fn.span.file === span.file && fn.span.start <= span.start && span.end <= fn.span.end),
  )
  return [...new Set(all.map(one => one.file))].map(file => {
    const conditions = all.filter(one => one.file === file)
    const sites = conditions.map((one): Site => {
      const { line, column } = one.span
      return { kind: 'if', file, line, column, text: textAt(one, sources).replace(/\s+/g, ' ') }
    })
    const counts = (of: 'held' | 'failed'): number[] => conditions.map(one => code.count(one.owner.module, one[of]))
    return {
      machine: { name: `functions of ${file}`, sites, receives: [], hears: [], timers: [] },
      counts: { held: counts('held'), failed: counts('failed'), made: [] },
      untaken: [],
    }
  })
}
