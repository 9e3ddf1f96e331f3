import type { Span } from '../../core/diagnostic.ts'
import { choiceOf, firstChoiceIn, reachableStatements } from '../interpret/walk.ts'
import type { Expr } from '../tree.ts'
import type { TExpr, TMachine, TModel, Type } from '../typed.ts'
import { failed, report, type Scope } from './context.ts'
import { infer } from './expr.ts'
import { fits, isUnknown, listOf, setOf, show } from './types.ts'

/** Elaborates the right side of a statement if it is `oneOf(xs)`. A function of that name in the spec takes precedence. */
export function choiceExpr(scope: Scope, expr: Expr, wanted: Type | undefined): TExpr | undefined {
  if ((expr.kind !== 'call' && expr.kind !== 'aggregate') || expr.name.text !== 'oneOf') return undefined
  if (scope.machine?.fns.has('oneOf') || scope.module.fns.has('oneOf')) return undefined
  const { span } = expr
  const refuse = (code: string, message: string, hint?: string): TExpr => {
    report(scope, code, span, message, hint)
    return failed(span)
  }
  if (!scope.effects) return refuse('MU059', 'a function is pure: no `oneOf` in it', 'make it a routine')
  if (scope.machine?.monitor) return refuse('MU059', 'a monitor observes: no `oneOf` in it')
  const source = sourceOf(expr)
  if (!source) return refuse('MU037', '`oneOf` takes one set or list', '`oneOf({ a, b })`, `oneOf([1 .. 3])`')
  const isList = source.kind === 'list' || source.kind === 'listOf' || source.kind === 'rangeList'
  const items = infer(scope, source, wanted && (isList ? listOf(wanted) : setOf(wanted)))
  const { type } = items
  if (isUnknown(type)) return failed(span)
  if (type.kind !== 'set' && type.kind !== 'list')
    return refuse('MU037', `\`oneOf\` takes a set or a list; this is ${show(type)}`)
  if (wanted && !fits(type.of, wanted))
    return refuse('MU030', `this is ${show(type.of)}, but ${show(wanted)} is expected`)
  const set: TExpr =
    type.kind === 'set' ? items : { kind: 'builtin', op: 'toSet', args: [items], type: setOf(type.of), span }
  return { kind: 'builtin', op: 'oneOf', args: [set], type: type.of, span }
}

function sourceOf(expr: Extract<Expr, { kind: 'call' | 'aggregate' }>): Expr | undefined {
  if (expr.kind === 'aggregate') return { kind: 'setOf', item: expr.item, gen: expr.gen, span: expr.span }
  const [only, second] = expr.args
  return only?.kind === 'arg' && !second ? only.value : undefined
}

/** Rejects a `oneOf` where a model needs a single result: in the steps that make an initial state, and in the rounds of a view. */
export function refuseChoices(scope: Scope, { groups, world }: TModel, span: Span): void {
  const refuse = (choice: TExpr | undefined, when: string, hint?: string): void => {
    if (choice) report(scope, 'MU059', span, `the \`oneOf\` of line ${choice.span.line} would run ${when}`, hint)
  }
  const initially = 'choose initial values in the world: `initially Setup(x in 1 .. 3)`'
  for (const { machines } of new Set(groups.map(one => one.stack))) {
    const any = machines.map(firstChoiceIn).find(Boolean)
    if (!any) continue
    if (world.transport === 'views')
      refuse(any, 'in a world of views', 'let the world choose: `operator Pick(x in 1 .. 3)`')
    refuse(choiceAfter(machines, 'start'), 'when a node starts', initially)
    for (const { signal } of world.initially ?? []) refuse(choiceAfter(machines, signal.name), 'initially', initially)
  }
}

/** The first choice in the handlers of `start` or of a signal, or in those of the signals that they emit. */
function choiceAfter(machines: readonly TMachine[], input: string): TExpr | undefined {
  const handlers = machines.flatMap(one => one.handlers).filter(one => one.input === 'start' || one.input === 'signal')
  const reached = new Set([input])
  for (const name of reached)
    for (const { body } of handlers.filter(one => (one.shape?.name ?? 'start') === name))
      for (const stmt of reachableStatements(body)) {
        if (choiceOf(stmt)) return choiceOf(stmt)
        if (stmt.kind === 'emit' && stmt.signal.type.kind === 'record') reached.add(stmt.signal.type.name)
      }
  return undefined
}
