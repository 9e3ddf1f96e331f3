import type { Shape } from '../../core/shape.ts'
import { foreignFunction } from '../hints/names.ts'
import { within } from '../interpret/walk.ts'
import type { Expr, Ident, QuantRange, Source } from '../tree.ts'
import type { Slot, TExpr, TGenerator, TRange, Type } from '../typed.ts'
import { builtins, callBuiltin, isBuiltin } from './builtins.ts'
import { bind, didYouMean, failed, report, type Scope } from './context.ts'
import { refuseHiddenAggregate } from './hidden-names.ts'
import { mismatchHint } from './hints.ts'
import { binaryExpr, indexExpr, isExpr, unaryExpr, withExpr } from './operators.ts'
import { sortKey } from './ordered.ts'
import { elaborateMatch } from './patterns.ts'
import { callExpr, dotExpr, nameExpr, upperExpr } from './references.ts'
import { refuseRepeatedNames, refuseRepeats, sourceOf } from './repeats.ts'
import { conditionalAsMatch } from './sugar.ts'
import {
  bool,
  duration,
  elements,
  fits,
  float32,
  int,
  isUnknown,
  join,
  listOf,
  mapOf,
  nodeId,
  setOf,
  show,
  text,
  unknown,
} from './types.ts'

export type ExprOfKind<K extends Expr['kind']> = Extract<Expr, { kind: K }>

/** Checks an expression against an expected type, and reports a mismatch. */
export function exprOf(scope: Scope, expr: Expr, wanted: Type, what = 'this'): TExpr {
  const made = infer(scope, expr, wanted)
  if (fits(made.type, wanted)) return made
  const hint = mismatchHint(made.type, wanted)
  report(scope, 'MU030', expr.span, `${what} is ${show(made.type)}, but ${show(wanted)} is expected`, hint)
  return failed(expr.span)
}

/** Infers the type of an expression. The expected type `wanted` disambiguates `{}`, `None`, variants and numbers used as node ids. */
export function infer(scope: Scope, expr: Expr, wanted?: Type): TExpr {
  const { span } = expr
  switch (expr.kind) {
    case 'number':
      return numberLiteral(scope, expr, wanted)
    case 'float':
      return { kind: 'literal', value: Math.fround(expr.value), type: float32, span }
    case 'duration':
      return { kind: 'literal', value: expr.ms, type: duration, span }
    case 'text':
      return {
        kind: 'literal',
        value: expr.value,
        type: wanted?.kind === 'opaque' && !isUnknown(wanted) ? wanted : text,
        span,
      }
    case 'bool':
      return { kind: 'literal', value: expr.value, type: bool, span }
    case 'name':
      return nameExpr(scope, expr.name)
    case 'upper':
      return upperExpr(scope, expr.name, [], span, wanted)
    case 'make':
      return upperExpr(scope, expr.name, expr.args, span, wanted)
    case 'call':
      return callExpr(scope, expr)
    case 'aggregate':
      return aggregateCall(scope, expr)
    case 'unary':
      return unaryExpr(scope, expr, wanted)
    case 'binary':
      return binaryExpr(scope, expr, wanted)
    case 'is':
      return isExpr(scope, expr)
    case 'ifx': {
      const match = conditionalAsMatch(expr)
      if (match) return elaborateMatch(scope, match, wanted)
      const condition = exprOf(scope, expr.condition, bool, 'the condition')
      const [then, otherwise] = inferPair(scope, expr.then, expr.otherwise, wanted)
      return { kind: 'if', condition, then, otherwise, type: join(then.type, otherwise.type), span }
    }
    case 'quantified': {
      const { ranges, scope: inner } = bindRanges(scope, expr.ranges)
      return {
        kind: 'quantified',
        quantifier: expr.quantifier,
        ranges,
        body: exprOf(inner, expr.body, bool),
        type: bool,
        span,
      }
    }
    case 'with':
      return withExpr(scope, expr)
    case 'dot':
      return dotExpr(scope, expr)
    case 'index':
      return indexExpr(scope, expr)
    case 'empty':
      return emptyLiteral(scope, expr, wanted)
    case 'set':
    case 'list':
      return setOrListLiteral(scope, expr, wanted)
    case 'map':
      return mapLiteral(scope, expr, wanted)
    case 'rangeList':
      return {
        kind: 'range',
        from: exprOf(scope, expr.from, int),
        to: exprOf(scope, expr.to, int),
        type: listOf(int),
        span,
      }
    case 'setOf':
    case 'listOf':
      return setOrListComprehension(scope, expr, wanted)
    case 'mapOf':
      return mapComprehension(scope, expr, wanted)
    case 'match':
      return elaborateMatch(scope, expr, wanted)
  }
}

function numberLiteral(scope: Scope, expr: ExprOfKind<'number'>, wanted?: Type): TExpr {
  const { span } = expr
  const type = wanted?.kind === 'node' ? nodeId : wanted?.kind === 'int' ? wanted : int
  if (type.kind === 'int' && (expr.value < (type.min ?? -Infinity) || expr.value > (type.max ?? Infinity)))
    report(scope, 'MU030', span, `${expr.value} is not within ${show(type)}`)
  return { kind: 'literal', value: expr.value, type, span }
}

function aggregateCall(scope: Scope, expr: ExprOfKind<'aggregate'>): TExpr {
  const { span } = expr
  const made = generated(scope, expr.gen, inner => infer(inner, expr.item))
  const list: TExpr = { kind: 'listOf', item: made.item, gen: made.gen, type: listOf(made.item.type), span }
  if (isBuiltin(expr.name.text)) {
    refuseHiddenAggregate(scope, expr.name)
    return callBuiltin(scope, expr.name, [list], span)
  }
  const { text: name } = expr.name
  report(
    scope,
    'MU020',
    expr.name.span,
    `there is no built-in function \`${name}\``,
    foreignFunction(name) ?? didYouMean(name, builtins),
  )
  return failed(span)
}

function emptyLiteral(scope: Scope, { span }: ExprOfKind<'empty'>, wanted?: Type): TExpr {
  if (wanted?.kind === 'map') return { kind: 'map', pairs: [], type: wanted, span }
  if (wanted?.kind === 'set') return { kind: 'set', items: [], type: wanted, span }
  if (!wanted || !isUnknown(wanted))
    report(
      scope,
      'MU034',
      span,
      'cannot infer the type of this empty collection',
      'give the name a type: `var x: set<Node> = {}`',
    )
  return failed(span)
}

function setOrListLiteral(scope: Scope, expr: ExprOfKind<'set' | 'list'>, wanted?: Type): TExpr {
  const { span } = expr
  const of = wanted && wanted.kind === expr.kind ? wanted.of : undefined
  const items = expr.items.map((item, i) => (of || i > 0 ? infer(scope, item, of) : infer(scope, item)))
  const type = of ?? items.reduce<Type>((all, item) => join(all, item.type), items[0]?.type ?? unknown)
  if (items.length === 0 && !of) {
    report(
      scope,
      'MU034',
      span,
      'cannot infer the type of this empty collection',
      'give the name a type: `var x: list<Node> = []`',
    )
    return failed(span)
  }
  for (const item of items)
    if (!fits(item.type, type))
      report(scope, 'MU030', item.span, `this is ${show(item.type)}, but the others are ${show(type)}`)
  return { kind: expr.kind, items, type: expr.kind === 'set' ? setOf(type) : listOf(type), span }
}

function mapLiteral(scope: Scope, expr: ExprOfKind<'map'>, wanted?: Type): TExpr {
  const { span } = expr
  refuseRepeats(
    scope,
    expr.pairs.map(({ key, value }) => ({
      name: `the key \`${sourceOf(scope, key)}\``,
      span: key.span,
      value: sourceOf(scope, value),
    })),
  )
  const of = wanted?.kind === 'map' ? wanted : undefined
  const pairs = expr.pairs.map(pair => ({
    key: infer(scope, pair.key, of?.key),
    value: infer(scope, pair.value, of?.of),
  }))
  const type: Shape & { kind: 'map' } =
    of ??
    mapOf(
      pairs[0]?.key.type ?? unknown,
      pairs.reduce<Type>((all, pair) => join(all, pair.value.type), pairs[0]?.value.type ?? unknown),
    )
  for (const pair of pairs) {
    if (!fits(pair.key.type, type.key))
      report(scope, 'MU030', pair.key.span, `this key is ${show(pair.key.type)}, but the others are ${show(type.key)}`)
    if (!fits(pair.value.type, type.of))
      report(scope, 'MU030', pair.value.span, `this is ${show(pair.value.type)}, but the others are ${show(type.of)}`)
  }
  return { kind: 'map', pairs, type, span }
}

function setOrListComprehension(scope: Scope, expr: ExprOfKind<'setOf' | 'listOf'>, wanted?: Type): TExpr {
  const { span } = expr
  const of = wanted?.kind === 'set' || wanted?.kind === 'list' ? wanted.of : undefined
  const { item, gen } = generated(scope, expr.gen, inner => infer(inner, expr.item, of))
  if (expr.kind === 'setOf' && gen.by.length > 0)
    report(scope, 'MU035', expr.gen.span, 'a set has its own order; `by` sorts lists')
  return { kind: expr.kind, item, gen, type: expr.kind === 'setOf' ? setOf(item.type) : listOf(item.type), span }
}

function mapComprehension(scope: Scope, expr: ExprOfKind<'mapOf'>, wanted?: Type): TExpr {
  const { span } = expr
  const of = wanted?.kind === 'map' ? wanted : undefined
  let value: TExpr = failed(span)
  const { item, gen } = generated(scope, expr.gen, inner => {
    value = infer(inner, expr.pair.value, of?.of)
    return infer(inner, expr.pair.key, of?.key)
  })
  return { kind: 'mapOf', key: item, value, gen, type: mapOf(item.type, value.type), span }
}

/** Binds the names of a quantifier; a later range may use those before it. */
export function bindRanges(scope: Scope, written: readonly QuantRange[]): { ranges: TRange[]; scope: Scope } {
  const ranges: TRange[] = []
  let inner = scope
  let visible: Ident[] = []
  for (const range of written) {
    const source = sourceExpr(inner, range.source)
    // `forall x in xs, x in x.items` uses the first `x` before it hides it.
    const used = [...within(source)].flatMap(one => (one.kind === 'local' ? one.slot : []))
    const earlier = visible.filter(({ text }) => !used.includes(inner.locals.get(text)?.slot ?? ''))
    visible = [...earlier, ...range.names]
    refuseRepeatedNames(
      scope,
      visible.filter(one => range.names.some(({ text }) => text === one.text)),
    )
    const parts = elements(source.type)
    const pairs = source.type.kind === 'map' && range.names.length === 2
    if (pairs && parts) {
      const [k, v] = range.names as [Ident, Ident]
      const first = bind(inner, k, parts[0] ?? unknown)
      const second = bind(first.scope, v, parts[1] ?? unknown)
      inner = second.scope
      ranges.push({ slots: [first.local, second.local], source })
    } else
      for (const name of range.names) {
        const made = bind(inner, name, parts?.[0] ?? unknown)
        inner = made.scope
        ranges.push({ slots: [made.local], source })
      }
  }
  return { ranges, scope: inner }
}

/** Checks two expressions that must have the same type. One whose type needs a context, such as `{}`, is checked second. */
export function inferPair(scope: Scope, a: Expr, b: Expr, wanted?: Type): readonly [TExpr, TExpr] {
  const needsContext = (expr: Expr) =>
    expr.kind === 'empty' ||
    expr.kind === 'upper' ||
    (expr.kind === 'list' && expr.items.length === 0) ||
    expr.kind === 'number'
  if (!wanted && needsContext(a) && !needsContext(b)) {
    const second = infer(scope, b)
    return [exprOf(scope, a, second.type), second]
  }
  const first = infer(scope, a, wanted)
  return [first, exprOf(scope, b, wanted && fits(first.type, wanted) ? wanted : first.type)]
}

export function sourceExpr(scope: Scope, source: Source): TExpr {
  if (source.kind === 'span')
    return {
      kind: 'range',
      from: exprOf(scope, source.from, int),
      to: exprOf(scope, source.to, int),
      type: listOf(int),
      span: source.span,
    }
  const made = infer(scope, source)
  if (!elements(made.type)) {
    report(scope, 'MU032', source.span, `only sets, lists and maps can be iterated; this is ${show(made.type)}`)
    return failed(source.span)
  }
  return made
}

/** Binds the variables of a `for`: one for a set or list; the key, and optionally the value, for a map. */
export function bindElements(scope: Scope, names: readonly Ident[], type: Type): { scope: Scope; slots: Slot[] } {
  refuseRepeatedNames(scope, names)
  const parts = elements(type) ?? [unknown, unknown]
  if (names.length > parts.length)
    report(
      scope,
      'MU036',
      names[parts.length]?.span ?? names[0]?.span ?? { start: 0, end: 0, line: 1, column: 1 },
      `iterating over ${show(type)} binds ${parts.length === 1 ? 'one name' : 'a key and a value'}`,
    )
  let inner = scope
  const slots = names.map((name, i) => {
    const made = bind(inner, name, parts[i] ?? unknown)
    inner = made.scope
    return made.local
  })
  return { scope: inner, slots }
}

function generated(
  scope: Scope,
  gen: import('../tree.ts').Generator,
  item: (inner: Scope) => TExpr,
): { item: TExpr; gen: TGenerator } {
  const source = sourceExpr(scope, gen.source)
  const { scope: inner, slots } = bindElements(scope, gen.names, source.type)
  const where = gen.where && exprOf(inner, gen.where, bool, 'the condition')
  const by = gen.by.map(one => sortKey(inner, infer(inner, one)))
  return { item: item(inner), gen: { slots, source, ...(where && { where }), by } }
}
