import type { Site } from '../core/machine.ts'
import type { Condition } from '../emit/probes.ts'
import { functionsOf } from '../lang/interpret/walk.ts'
import type { TModel } from '../lang/typed.ts'
import type { MachineCoverage } from '../report/coverage.ts'
import type { Source } from '../spec-loader/load.ts'
import type { Instrumented } from './instrumented.ts'
import { textAt } from './score.ts'
import { conditionsOf, machinesIn } from './subjects.ts'

/** The coverage of the functions that these models' machines have or call, and of all their operands, in rows by file. */
export function functionCoverage(
  models: readonly TModel[],
  code: Instrumented,
  sources: readonly Source[],
): MachineCoverage[] {
  const machines = [...new Set(models.flatMap(machinesIn))]
  const owners = [...machines, ...machines.flatMap(one => [...functionsOf(one)])]
  const inFunctions = conditionsOf(owners, code.program).filter(
    ({ owner, span }) =>
      !('fns' in owner) ||
      owner.fns.some(fn => fn.span.file === span.file && fn.span.start <= span.start && span.end <= fn.span.end),
  )
  return [
    ...rowsOf('functions of', inFunctions, code, sources),
    ...rowsOf('operands in', conditionsOf([...new Set(owners)], code.program, 'operands'), code, sources),
  ]
}

function rowsOf(
  label: string,
  all: readonly Condition[],
  code: Instrumented,
  sources: readonly Source[],
): MachineCoverage[] {
  return [...new Set(all.map(one => one.file))].map(file => {
    const conditions = all.filter(one => one.file === file)
    const sites = conditions.map((one): Site => {
      const { line, column } = one.span
      return { kind: 'if', file, line, column, text: textAt(one, sources).replace(/\s+/g, ' ') }
    })
    const counts = (of: 'held' | 'failed'): number[] => conditions.map(one => code.count(one.owner.module, one[of]))
    return {
      machine: { name: `${label} ${file}`, sites, receives: [], hears: [], timers: [] },
      counts: { held: counts('held'), failed: counts('failed'), made: [] },
      untaken: [],
    }
  })
}
