import type { NodeId } from '../../../src/core/machine.ts'
import type { Value } from '../../../src/core/value.ts'
import { libraries, link } from '../../../src/emit/link.ts'
import { emitConditions } from '../../../src/emit/module.ts'
import type { World } from '../../../src/lang/interpret/frame.ts'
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
  const load = link({
    libraries,
    world,
    textOf: name => {
      const found = program.modules.get(name)
      return (
        found &&
        emitConditions(
          found,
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
