import type { RecordShape } from '../../core/shape.ts'
import type { Expr } from '../tree.ts'
import type { TExpr } from '../typed.ts'
import { failed, nameHint, report, type Scope } from './context.ts'
import { recordNamed } from './names.ts'
import { listOf, nodeId } from './types.ts'

const letters = new WeakMap<RecordShape, RecordShape>()

export function inFlightExpr(scope: Scope, { args, span }: Extract<Expr, { kind: 'call' }>): TExpr {
  if (!scope.model || scope.configuring) {
    report(
      scope,
      'MU020',
      span,
      'only properties can read the messages in flight',
      'write `inFlight` in the property itself',
    )
    return failed(span)
  }
  const [first, second] = args
  const name = first?.kind === 'arg' && first.value.kind === 'upper' && !second ? first.value.name.text : undefined
  const record = name === undefined ? undefined : recordNamed(scope.module, name)
  if (record?.sort !== 'message') {
    const near = name === undefined || record ? undefined : nameHint(scope, name, scope.module.visible.keys())
    report(scope, 'MU037', span, '`inFlight` takes the name of one message', near ?? '`inFlight(Ping)`')
    return failed(span)
  }
  const { shape } = record
  const fields = [
    { name: 'sender', shape: nodeId },
    { name: 'receiver', shape: nodeId },
    { name: 'message', shape },
  ] as RecordShape['fields']
  const letter = letters.get(shape) ?? { kind: 'record', name: `${shape.name} in flight`, tag: false, fields }
  letters.set(shape, letter)
  return { kind: 'inFlight', shape, type: listOf(letter), span }
}
