import type { Diagnostic } from '../../core/diagnostic.ts'
import type { BinaryOp, Expr } from '../tree.ts'
import type { TExpr, TOp, Type } from '../typed.ts'
import { didYouMean, failed, report, type Scope } from './context.ts'
import { type ExprOfKind, exprOf, infer, inferPair } from './expr.ts'
import { ranked } from './ordered.ts'
import { elaboratePattern } from './patterns.ts'
import { refuseRepeats, sourceOf } from './repeats.ts'
import { named } from './source-names.ts'
import { bool, duration, int, isOrdered, isUnknown, join, nodeId, setOf, show, unknown } from './types.ts'

type Binary = ExprOfKind<'binary'>

/** Checks a binary operation. The expected type is passed to the operands of operators that preserve their type. */
export function binaryExpr(scope: Scope, expr: Binary, wanted?: Type): TExpr {
  const { op, left, right, span } = expr
  const make = (of: TOp, a: TExpr, b: TExpr, type: Type): TExpr => ({
    kind: 'binary',
    op: of,
    left: a,
    right: b,
    type,
    span,
  })
  switch (op) {
    case 'and':
    case 'or':
    case 'implies':
      return make(op, exprOf(scope, left, bool), exprOf(scope, right, bool), bool)
    case '==':
    case '!=': {
      const [a, b] = inferPair(scope, left, right)
      return make(op === '==' ? 'eq' : 'ne', a, b, bool)
    }
    case '<':
    case '<=':
    case '>':
    case '>=': {
      const [a, b] = inferPair(scope, left, right).map(ranked) as [TExpr, TExpr]
      if (!isOrdered(a.type))
        report(
          scope,
          'MU031',
          span,
          `${show(a.type)} has no order`,
          'ints, durations, texts, nodes, floats and the variants of an `ordered type` have one',
        )
      return make(({ '<': 'lt', '<=': 'le', '>': 'gt', '>=': 'ge' } as const)[op], a, b, bool)
    }
    case 'in':
    case 'not in':
      return membership(scope, expr, op === 'in')
    case 'subset':
    case 'meets': {
      const [a, b] = inferPair(scope, left, right)
      if (a.type.kind !== 'set' && !isUnknown(a.type))
        report(scope, 'MU031', span, `\`${op}\` takes two sets; this is ${show(a.type)}`)
      return make(op, a, b, bool)
    }
    case '??': {
      const a = infer(scope, left, wanted && { kind: 'option', of: wanted as never })
      if (a.type.kind !== 'option') {
        if (!isUnknown(a.type)) report(scope, 'MU031', left.span, `\`??\` is for options; this is ${show(a.type)}`)
        infer(scope, right, wanted)
        return failed(span)
      }
      const b = exprOf(scope, right, isOption(scope, right, a.type.of) ? a.type : a.type.of)
      return make('orElse', a, b, b.type.kind === 'option' ? a.type : join(a.type.of, b.type))
    }
    default:
      return arithmetic(scope, expr, wanted)
  }
}

/** Whether the right operand of `??` is itself an option. Diagnostics are discarded, so that none is reported twice. */
function isOption(scope: Scope, right: Expr, type: Type): boolean {
  if (right.kind === 'upper') return right.name.text === 'None'
  const quiet = { ...scope, program: { ...scope.program, diagnostics: [] }, slots: new Map(scope.slots) }
  const made = infer(quiet, right, type)
  return made.type.kind === 'option'
}

/** In `n.phase in { Idle, Busy }`, the left side says whose variants these are, unless they are in scope. */
function casesWanted(scope: Scope, left: Expr, right: Expr): Type | undefined {
  if ((right.kind !== 'set' && right.kind !== 'list') || right.items.some(one => one.kind !== 'upper')) return undefined
  const trial = {
    ...scope,
    program: { ...scope.program, diagnostics: [] as Diagnostic[] },
    slots: new Map(scope.slots),
  }
  infer(trial, right)
  if (trial.program.diagnostics.length === 0) return undefined
  const { type } = infer(trial, left)
  return type.kind === 'enum' ? { kind: right.kind, of: type } : undefined
}

function membership(scope: Scope, { left, right, span }: Binary, positive: boolean): TExpr {
  const b = infer(scope, right, casesWanted(scope, left, right))
  const type = b.type
  const of = type.kind === 'set' || type.kind === 'list' ? type.of : type.kind === 'map' ? type.key : unknown
  if (!['set', 'list', 'map'].includes(type.kind) && !isUnknown(type))
    report(scope, 'MU031', right.span, `\`in\` takes a set, a list or the keys of a map; this is ${show(type)}`)
  const a = exprOf(scope, left, of)
  const where = type.kind === 'list' ? 'List' : type.kind === 'map' ? 'Map' : 'Set'
  return { kind: 'binary', op: `${positive ? 'in' : 'notIn'}${where}`, left: a, right: b, type: bool, span }
}

/** The arithmetic operators of each type of left operand. */
const overloads: Partial<Record<Type['kind'], Partial<Record<BinaryOp, TOp>>>> = {
  int: { '+': 'add', '-': 'sub', '*': 'mul', div: 'div', mod: 'mod' },
  duration: { '+': 'add', '-': 'sub', '*': 'mul', div: 'div' },
  float32: { '+': 'fadd', '-': 'fsub', '*': 'fmul', '/': 'fdiv' },
  set: { '+': 'union', '-': 'without', '&': 'intersect' },
  list: { '+': 'concat' },
  map: { '+': 'mapPlus', '-': 'mapWithout', '&': 'mapKeep' },
}

/** Resolves an overloaded arithmetic operator by the type of its left operand. */
function arithmetic(scope: Scope, expr: Binary, wanted?: Type): TExpr {
  const { op, left, right, span } = expr
  const keeps = wanted && ['set', 'list', 'map', 'duration', 'float32'].includes(wanted.kind) ? wanted : undefined
  const needsContext = left.kind === 'empty' || (left.kind === 'list' && left.items.length === 0)
  const a = needsContext && !keeps ? infer(scope, left, infer(scope, right).type) : infer(scope, left, keeps)
  const { type } = a
  const resolved = overloads[type.kind]?.[op]
  if (resolved && type.kind === 'int') return intArithmetic(scope, expr, resolved, a)
  if (resolved)
    return {
      kind: 'binary',
      op: resolved,
      left: a,
      right: exprOf(scope, right, rightOperandType(type, op)),
      type,
      span,
    }
  if (isUnknown(type)) {
    infer(scope, right, unknown)
    return failed(span)
  }
  infer(scope, right, type)
  const hint =
    op === '/'
      ? 'ints have `div` and `mod`'
      : type.kind === nodeId.kind
        ? 'a node id is a name, not a number'
        : undefined
  report(scope, 'MU031', span, `\`${op}\` is not defined for ${show(type)}`, hint)
  return failed(span)
}

/** The result is an int without bounds, or a duration if the int `a` multiplies one. */
function intArithmetic(scope: Scope, { right, span }: Binary, op: TOp, a: TExpr): TExpr {
  const b = infer(scope, right, int)
  if (op === 'mul' && b.type.kind === 'duration') return { kind: 'binary', op, left: a, right: b, type: duration, span }
  if (b.type.kind !== 'int' && !isUnknown(b.type))
    report(scope, 'MU030', right.span, `this is ${show(b.type)}, but int is expected`)
  return { kind: 'binary', op, left: a.kind === 'literal' ? { ...a, type: int } : a, right: b, type: int, span }
}

function rightOperandType(left: Type, op: BinaryOp): Type {
  if (left.kind === 'duration' && (op === '*' || op === 'div')) return int
  return left.kind === 'map' && op !== '+' ? setOf(left.key) : left
}

export function unaryExpr(scope: Scope, expr: ExprOfKind<'unary'>, wanted?: Type): TExpr {
  const { span } = expr
  if (expr.op === 'not') return { kind: 'not', operand: exprOf(scope, expr.operand, bool), type: bool, span }
  const operand = infer(scope, expr.operand, wanted?.kind === 'int' ? int : wanted)
  if (operand.kind === 'literal' && typeof operand.value === 'number')
    return { ...operand, value: -operand.value, span }
  if (!['int', 'float32', 'duration'].includes(operand.type.kind) && !isUnknown(operand.type))
    report(scope, 'MU031', span, `cannot negate ${show(operand.type)}`)
  return { kind: 'negate', operand, type: operand.type.kind === 'int' ? int : operand.type, span }
}

export function isExpr(scope: Scope, expr: ExprOfKind<'is'>): TExpr {
  const { span } = expr
  const subject = infer(scope, expr.subject)
  const { pattern, scope: inner } = elaboratePattern(scope, expr.pattern, subject.type)
  if (inner.locals.size !== scope.locals.size)
    report(
      scope,
      'MU038',
      expr.pattern.span,
      '`is` binds names only at the beginning of the condition of `if` or `when`',
      'put it first, as in `if x is Some(v) and …`, or use `_` or `match`',
    )
  return { kind: 'is', subject, pattern, type: bool, span }
}

export function withExpr(scope: Scope, expr: ExprOfKind<'with'>): TExpr {
  const { span } = expr
  const base = infer(scope, expr.base)
  if (base.type.kind !== 'record') {
    if (!isUnknown(base.type)) report(scope, 'MU032', span, `\`with\` changes a record; this is ${show(base.type)}`)
    return failed(span)
  }
  const shape = base.type
  refuseRepeats(
    scope,
    expr.fields.map(({ name, value }) => ({
      name: `the field \`${named(scope, shape.fields, name)?.name ?? name.text}\``,
      span: name.span,
      value: sourceOf(scope, value),
    })),
  )
  const fields = expr.fields.map(field => {
    const found = named(scope, shape.fields, field.name)
    if (!found)
      report(
        scope,
        'MU033',
        field.name.span,
        `${show(shape)} has no field \`${field.name.text}\``,
        didYouMean(
          field.name.text,
          shape.fields.map(one => one.name),
        ),
      )
    return {
      name: found?.name ?? field.name.text,
      value: exprOf(scope, field.value, found?.shape ?? unknown, `\`${field.name.text}\``),
    }
  })
  return { kind: 'with', base, shape, fields, type: shape, span }
}

export function indexExpr(scope: Scope, expr: ExprOfKind<'index'>): TExpr {
  const { span } = expr
  const base = infer(scope, expr.base)
  if (base.type.kind === 'map')
    return { kind: 'index', base, key: exprOf(scope, expr.key, base.type.key, 'the key'), type: base.type.of, span }
  if (base.type.kind === 'list')
    return { kind: 'index', base, key: exprOf(scope, expr.key, int, 'the index'), type: base.type.of, span }
  if (!isUnknown(base.type))
    report(scope, 'MU032', span, `only maps and lists have \`[…]\`; this is ${show(base.type)}`)
  return failed(span)
}
