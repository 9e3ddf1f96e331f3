import type { Expr } from '../tree.ts'
import type { TExpr } from '../typed.ts'
import { failed, nameHint, report, type Scope } from './context.ts'
import { recordNamed } from './names.ts'
import { listOf, nodeId, setOf } from './types.ts'

/** A scenario has these three monitors built in. Each has a field for every signal or message. */
export const effectMonitors: ReadonlyMap<string, 'signal' | 'message'> = new Map([
  ['emitted', 'signal'],
  ['sent', 'message'],
  ['receivers', 'message'],
])

/** `emitted(Signal)`, `sent(Message)` or `receivers(Message)`: the effects of a scenario's latest step. */
export function effectsExpr(
  scope: Scope,
  { name: { text: monitor }, args, span }: Extract<Expr, { kind: 'call' }>,
): TExpr {
  const [first, second] = args
  const name = first?.kind === 'arg' && first.value.kind === 'upper' && !second ? first.value.name.text : undefined
  const record = name === undefined ? undefined : recordNamed(scope.module, name)
  const sort = effectMonitors.get(monitor)
  if (!record || record.sort !== sort) {
    const near = name === undefined || record ? undefined : nameHint(scope, name, scope.module.visible.keys())
    report(scope, 'MU037', span, `\`${monitor}\` takes the name of one ${sort}`, near)
    return failed(span)
  }
  const type = monitor === 'receivers' ? setOf(nodeId) : listOf(record.shape)
  return { kind: 'monitorField', monitor, name: record.shape.name, type, span }
}
