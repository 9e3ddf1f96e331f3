import type { Expr } from '../tree.ts'
import type { TExpr } from '../typed.ts'
import { failed, report, type Scope } from './context.ts'
import { infer } from './expr.ts'
import { isUnknown, optionOf, show } from './types.ts'

/** Elaborates `attempt(x)`, an option, and `attempt(x, Variant)`, whose variant takes the text of a runtime error in `x`. */
export function attemptExpr(scope: Scope, { args, span }: Extract<Expr, { kind: 'call' }>): TExpr {
  const refuse = (message: string): TExpr => {
    report(scope, 'MU037', span, message, '`attempt(a div b) ?? 0`, `attempt(Done(a div b), Failed)`')
    return failed(span)
  }
  const [first, second] = args
  if (!first || args.length > 2 || args.some(one => one.kind !== 'arg'))
    return refuse('`attempt` takes an expression, and may take a variant')
  const value = infer(scope, first.value)
  const { type } = value
  if (isUnknown(type)) return failed(span)
  const attempt = { kind: 'extern', name: 'attempt', args: [value], span } as const
  if (!second)
    return type.kind === 'option'
      ? refuse('`attempt` of an option could not tell `None` from an error')
      : { ...attempt, onError: null, type: optionOf(type) }
  const name = second.value.kind === 'upper' ? second.value.name.text : ''
  const [field, other] = (type.kind === 'enum' && type.cases.find(one => one.name === name)?.fields) || []
  if (field?.shape.kind !== 'text' || other)
    return refuse(`the second argument of \`attempt\` must name a variant of ${show(type)} whose only field is a text`)
  return { ...attempt, onError: { variant: name, field: field.name }, type }
}
