import type { Block, Expr, FnDecl, Pattern, Place, Stmt } from '../tree.ts'

// Syntactic sugar. These forms are rewritten before their types are checked, so no later stage sees them.

type Of<T, Kind> = Extract<T, { readonly kind: Kind }>

/** A condition `subject is pattern and rest` whose pattern binds names. */
interface BindingTest {
  readonly subject: Expr
  readonly pattern: Pattern
  readonly rest?: Expr
}

/** `if x is Some(v) and c { a } else { b }` is `match x { Some(v) where c => { a }  _ => { b } }`. */
export function ifAsMatch({ condition, then, otherwise, span }: Of<Stmt, 'if'>): Stmt | undefined {
  const test = bindingTestIn(condition)
  return test && matchOf(test, then, otherwise ?? { kind: 'block', statements: [], span }, span)
}

/** The same for `if … then … else`. */
export function conditionalAsMatch({
  condition,
  then,
  otherwise,
  span,
}: Of<Expr, 'ifx'>): Of<Expr, 'match'> | undefined {
  const test = bindingTestIn(condition)
  if (!test) return undefined
  const matching = { pattern: test.pattern, ...(test.rest && { where: test.rest }), value: then, span }
  return {
    kind: 'match',
    subject: test.subject,
    arms: [matching, { pattern: anything(span), value: otherwise, span }],
    span,
  }
}

/** `when x is Some(v) and c else "reason"` binds `v` for the rest of its block: the guard stays, and a `match` surrounds that rest. */
export function withBoundGuards(statements: readonly Stmt[]): readonly Stmt[] {
  const at = statements.findIndex(one => one.kind === 'when' && !one.awaits && bindingTestIn(one.condition))
  const guard = statements[at]
  if (guard?.kind !== 'when') return statements
  const { subject, pattern, rest } = bindingTestIn(guard.condition) as BindingTest
  const { span } = guard
  const test: Expr = { kind: 'is', subject, pattern: withoutNames(pattern), span: guard.condition.span }
  const following = [...(rest ? [{ ...guard, condition: rest }] : []), ...statements.slice(at + 1)]
  const blockOf = (inner: readonly Stmt[]): Block => ({ kind: 'block', statements: inner, span })
  return [
    ...statements.slice(0, at),
    { ...guard, condition: test },
    matchOf({ subject, pattern }, blockOf(following), blockOf([]), span),
  ]
}

/** The statement `f(x, y)`, where `f` has an `inout` parameter, is `x := f(x, y)`. Nothing, if `x` cannot be assigned. */
export function callAsAssignment(
  { name, args, span }: Of<Stmt, 'callStmt'>,
  { params }: FnDecl,
): Of<Stmt, 'assign'> | undefined {
  const named = args.find(
    one => one.kind === 'namedArg' && [params[0]?.name.text, params[0]?.name.source].includes(one.name.text),
  )
  const argument = named ?? (args[0]?.kind === 'arg' ? args[0] : undefined)
  const place = argument && placeOf(argument.value)
  return place && { kind: 'assign', place, value: { kind: 'call', name, args, span }, span }
}

export function bindingTestIn(condition: Expr): BindingTest | undefined {
  if (condition.kind === 'is') return bindsNames(condition.pattern) ? condition : undefined
  if (condition.kind !== 'binary' || condition.op !== 'and') return undefined
  const test = bindingTestIn(condition.left)
  if (!test?.rest) return test && { ...test, rest: condition.right }
  const span = { ...test.rest.span, end: condition.span.end }
  return { ...test, rest: { ...condition, left: test.rest, span } }
}

function bindsNames(pattern: Pattern): boolean {
  if (pattern.kind !== 'casePattern') return false
  return pattern.fields.some(one => (one.kind === 'bindPattern' ? one.name.text !== '_' : bindsNames(one)))
}

function withoutNames(pattern: Pattern): Pattern {
  if (pattern.kind === 'bindPattern') return anything(pattern.span)
  return pattern.kind === 'casePattern' ? { ...pattern, fields: pattern.fields.map(withoutNames) } : pattern
}

function anything(span: Pattern['span']): Pattern {
  return { kind: 'bindPattern', name: { text: '_', span }, span }
}

function matchOf(
  { subject, pattern, rest }: BindingTest,
  then: Block,
  otherwise: Block | Stmt,
  span: Stmt['span'],
): Stmt {
  const matching = { pattern, ...(rest && { where: rest }), body: then, span }
  return { kind: 'matchStmt', subject, arms: [matching, { pattern: anything(span), body: otherwise, span }], span }
}

function placeOf(expr: Expr): Place | undefined {
  if (expr.kind === 'name') return { name: expr.name, path: [], span: expr.span }
  if (expr.kind !== 'dot' && expr.kind !== 'index') return undefined
  const base = placeOf(expr.base)
  const step =
    expr.kind === 'dot' ? ({ kind: 'field', name: expr.name } as const) : ({ kind: 'key', key: expr.key } as const)
  return base && { ...base, path: [...base.path, step], span: expr.span }
}
