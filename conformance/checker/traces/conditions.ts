import type { NodeId } from '../../../src/core/machine.ts'
import type { Value } from '../../../src/core/value.ts'
import { libraries, link } from '../../../src/emit/link.ts'
import { emitConditions } from '../../../src/emit/module.ts'
import type { World } from '../../../src/lang/interpret/frame.ts'
import { expressionsOf, within } from '../../../src/lang/interpret/walk.ts'
import type { TExpr, TProgram } from '../../../src/lang/typed.ts'

interface SourceCondition {
  readonly condition: TExpr
  readonly file: string
}

/** The interface through which compiled conditions read a run. It returns a machine's whole state at once. */
export interface ConditionWorld extends Omit<World, 'viewField' | 'viewConfig'> {
  readonly viewState: (node: NodeId, machine: string) => Readonly<Record<string, Value>>
}

/**
 * Compiles conditions to JavaScript, and returns them in the given order. They are evaluated at every event, and take a tenth of the
 * interpreter's time. They must not read configurations.
 */
export function compileConditions(
  program: TProgram,
  all: readonly SourceCondition[],
  world: ConditionWorld,
): (() => unknown)[] {
  const module = (file: string) => [...program.modules.values()].find(one => one.file === file)?.name ?? ''
  const located = all.map(({ condition, file }) => ({ condition, module: module(file) }))
  const inModule = (name: string) => located.filter(one => one.module === name)
  const used = usedBy(all, program)
  const load = link({
    libraries,
    world,
    textOf: name => {
      const found = program.modules.get(name)
      return (
        found &&
        emitConditions(
          { ...found, fns: found.fns.filter(one => used.has(one)), consts: found.consts.filter(one => used.has(one)) },
          program,
          inModule(name).map(one => one.condition),
        )
      )
    },
  })
  return located.map(entry => {
    const at = inModule(entry.module).indexOf(entry)
    return load(entry.module)[`condition$${at}`] as () => unknown
  })
}

/** The functions and constants that the conditions reach. Compiling whole modules would take longer than checking most traces. */
function usedBy(all: readonly SourceCondition[], program: TProgram): ReadonlySet<object> {
  const used = new Set<object>()
  const bodies: Iterable<TExpr>[] = all.map(one => within(one.condition))
  for (const body of bodies)
    for (const expr of body) {
      const constant =
        expr.kind === 'const' && program.modules.get(expr.module)?.consts.find(one => one.name === expr.name)
      if (constant && !used.has(constant) && used.add(constant)) bodies.push(within(constant.value))
      if (expr.kind === 'call' && !used.has(expr.fn) && used.add(expr.fn)) bodies.push(expressionsOf(expr.fn))
    }
  return used
}
