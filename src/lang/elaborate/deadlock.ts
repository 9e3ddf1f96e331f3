import { assertsOf } from '../asserts.ts'
import type { Expr, ModelPart } from '../tree.ts'
import type { TModel } from '../typed.ts'
import { excerpt, report, type Scope } from './context.ts'
import { exprOf } from './expr.ts'
import { bool } from './types.ts'

/** Elaborates `no deadlock`. */

export function deadlockOf(
  scope: Scope,
  { unless, span }: Extract<ModelPart, { kind: 'deadlock' }>,
): NonNullable<TModel['deadlock']> {
  return {
    text: unless ? `no deadlock unless ${excerpt(scope.module, unless.span)}` : 'no deadlock',
    file: scope.module.file,
    condition: unless
      ? exprOf(scope, unless, bool, 'a valid end state')
      : { kind: 'literal', value: false, type: bool, span },
  }
}

/** Rejects clauses that conflict with `no deadlock`, `initially` or `await`. */
export function refuseClashes(scope: Scope, model: TModel, span: Expr['span']): void {
  if (model.begins && model.world.initially)
    report(scope, 'MU070', span, '`begins` follows one run, so it cannot be combined with `initially`')
  if (model.deadlock && [...model.properties.map(one => one.name), ...assertsOf(model.monitors)].includes('deadlock'))
    report(scope, 'MU021', span, '`no deadlock` declares the property `deadlock`', 'rename the other one')
  for (const { machines } of new Set(model.groups.map(one => one.stack)))
    for (const machine of machines)
      for (const part of machine.decl.parts) {
        if (part.kind !== 'on' || !part.awaited) continue
        const { text } = part.input
        if (model.world.delay) report(scope, 'MU070', span, `\`${text}\` may wait, so it cannot meet a delay bound`)
        const other = machines.find(
          one => one !== machine && [...one.handlers, ...one.ignores].some(({ shape }) => shape?.name === text),
        )
        if (other)
          report(scope, 'MU070', span, `${machine.name} makes \`${text}\` wait, but ${other.name} takes it too`)
      }
}
