import { isPlain } from '../core/shape.ts'
import type { TExpr, TOp, Type } from '../lang/typed.ts'
import { isExact } from './bounds.ts'
import { type Code, calling, parenthesise, prec } from './code.ts'
import { arrayOf, type ListComprehension, splitProjection } from './collections.ts'
import { emitExpr, position, typeArgs } from './expr.ts'
import type { Body } from './file.ts'
import { bracketed, type Doc, group, indent, line } from './layout.ts'

/** Types whose values are JavaScript primitives, so that `===` compares them. */
export function isPrimitive(type: Type): boolean {
  switch (type.kind) {
    case 'record':
    case 'list':
    case 'set':
    case 'map':
      return false
    case 'enum':
      return isPlain(type)
    case 'option':
      return isPrimitive(type.of)
    default:
      return true
  }
}

/** The numeric types, which JavaScript's relational operators order correctly. */
function isNumber(type: Type): boolean {
  return ['int', 'duration', 'float32', 'node', 'view'].includes(type.kind)
}

type Binary = TExpr & { kind: 'binary' }

const symbols: Partial<Record<TOp, readonly [string, number]>> = {
  and: ['&&', prec.and],
  or: ['||', prec.or],
  orElse: ['??', prec.orElse],
  add: ['+', prec.sum],
  sub: ['-', prec.sum],
  mul: ['*', prec.product],
  fadd: ['+', prec.sum],
  fsub: ['-', prec.sum],
  fmul: ['*', prec.product],
  lt: ['<', prec.relational],
  le: ['<=', prec.relational],
  gt: ['>', prec.relational],
  ge: ['>=', prec.relational],
}

/** The operators that are emitted as a call `f(left, right)`. */
const functions: Partial<Record<TOp, string>> = {
  subset: 'subset',
  meets: 'meets',
  union: 'union',
  without: 'without',
  intersect: 'intersect',
  concat: 'concat',
  mapPlus: 'merge',
  mapWithout: 'dropKeys',
  mapKeep: 'keepKeys',
}

export function emitBinary(expr: Binary, body: Body): Code {
  const { file } = body
  const [left, right] = [emitExpr(expr.left, body), emitExpr(expr.right, body)]
  const named = functions[expr.op]
  if (named) return calling(file.use(named), left.doc, right.doc)
  switch (expr.op) {
    case 'eq':
    case 'ne':
      return equality(expr, left, right, body)
    case 'implies':
      return infix('||', prec.or, { doc: ['!', parenthesise(left, prec.unary)], precedence: prec.unary }, right)
    case 'inSet':
    case 'notInSet':
      return isPrimitiveSetLiteral(expr.right)
        ? among(expr, expr.right, left, body)
        : membership(expr.op === 'inSet', left, right, body)
    case 'inMap':
    case 'notInMap':
      return membership(expr.op === 'inMap', left, right, body)
    case 'inList':
      return calling(file.use('includes'), right.doc, left.doc)
    case 'notInList':
      return { doc: ['!', calling(file.use('includes'), right.doc, left.doc).doc], precedence: prec.unary }
    case 'div':
    case 'mod':
    case 'fdiv':
      return calling(file.use(expr.op), left.doc, right.doc, position(expr))
    case 'lt':
    case 'le':
    case 'gt':
    case 'ge':
      if (isNumber(expr.left.type)) break
      return infix(symbols[expr.op]?.[0] ?? '', prec.relational, calling(file.use('compare'), left.doc, right.doc), {
        doc: '0',
        precedence: prec.atom,
      })
    default:
  }
  const [symbol, precedence] = symbols[expr.op] ?? ['?', 0]
  const plain = infix(symbol, precedence, left, right)
  if (['fadd', 'fsub', 'fmul'].includes(expr.op)) return calling(file.use('float'), plain.doc, position(expr))
  return ['add', 'sub', 'mul'].includes(expr.op) && !isExact(expr)
    ? calling(file.use('int'), plain.doc, position(expr))
    : plain
}

/** A left-associative infix operation. JavaScript requires parentheses where `??` is mixed with `&&` or `||`. */
function infix(symbol: string, precedence: number, left: Code, right: Code): Code {
  const least = symbol === '??' ? prec.equal : precedence
  const flat = ['&&', '||', '??'].includes(symbol)
  const last = parenthesise(right, least + (flat ? 0 : 1))
  const chained = left.chain?.symbol === symbol ? left.chain.parts : undefined
  const parts = [...(chained ?? [left.precedence === precedence ? left.doc : parenthesise(left, least)]), last]
  const [first = '', ...others] = parts
  const doc = group([first, indent(others.map((part): Doc => [` ${symbol}`, line, part]))])
  return { doc, precedence, ...(flat && { chain: { symbol, parts } }) }
}

type SetLiteral = TExpr & { kind: 'set' }

/** Whether this is a non-empty set literal of primitives. Membership in one is tested without building the set. */
function isPrimitiveSetLiteral(expr: TExpr): expr is SetLiteral {
  return expr.kind === 'set' && expr.items.length > 0 && expr.type.kind === 'set' && isPrimitive(expr.type.of)
}

function among(expr: Binary, set: SetLiteral, left: Code, body: Body): Code {
  const items = set.items.map(item => emitExpr(item, body).doc)
  const of = set.type.kind === 'set' ? set.type.of : set.type
  const test = calling([body.file.use('among'), typeArgs(body, of)], left.doc, ...items)
  return expr.op === 'inSet' ? test : { doc: ['!', test.doc], precedence: prec.unary }
}

function membership(is: boolean, left: Code, right: Code, { file }: Body): Code {
  const test = calling(file.use('has'), right.doc, left.doc)
  return is ? test : { doc: ['!', test.doc], precedence: prec.unary }
}

function equality(expr: Binary, left: Code, right: Code, body: Body): Code {
  const { file } = body
  const equal = expr.op === 'eq'
  const empty = isEmpty(expr.right) ? left : isEmpty(expr.left) ? right : undefined
  if (empty)
    return infix(equal ? '===' : '!==', prec.equal, calling(file.use('size'), empty.doc), {
      doc: '0',
      precedence: prec.atom,
    })
  if (expr.left.kind === 'none' || expr.right.kind === 'none' || isPrimitive(expr.left.type)) {
    return infix(equal ? '===' : '!==', prec.equal, left, right)
  }
  const same = calling(file.use('same'), left.doc, right.doc)
  return equal ? same : { doc: ['!', same.doc], precedence: prec.unary }
}

function isEmpty(expr: TExpr): boolean {
  return (
    ((expr.kind === 'set' || expr.kind === 'list') && expr.items.length === 0) ||
    (expr.kind === 'map' && expr.pairs.length === 0)
  )
}

/** Built-in functions that have another name in src/core, and those that also take their source position. */
const renamed: Readonly<Record<string, string>> = { keys: 'keysOf', values: 'valuesOf', oneOf: '$oneOf' }
const needPosition: ReadonlySet<string> = new Set(['min', 'max', 'sum', 'oneOf'])

export function emitBuiltin(expr: TExpr & { kind: 'builtin' }, body: Body): Code {
  const { file } = body
  const first = expr.args[0] as TExpr
  if (expr.op === 'sum' && first.kind === 'listOf') {
    return calling(file.use('sum'), arrayOf(first, body), position(expr)) // a sum goes through an array as well
  }
  const projection = expr.op === 'max' ? projectionIn(first) : undefined
  if (projection) {
    const { items, pick } = splitProjection(projection.of, body)
    const more = bracketed(
      '[',
      projection.more.map(one => emitExpr(one, body).doc),
      ']',
    )
    return calling(file.use('maxOf'), items, pick, more, position(expr))
  }
  const args = expr.args.map(arg => emitExpr(arg, body).doc)
  if ((expr.op === 'least' || expr.op === 'greatest') && isNumber(first.type)) {
    return calling(expr.op === 'least' ? 'Math.min' : 'Math.max', ...args)
  }
  const name = file.use(renamed[expr.op] ?? expr.op)
  return needPosition.has(expr.op) ? calling(name, ...args, position(expr)) : calling(name, ...args)
}

/** Recognises a numeric list of the form `[a.f for …] + [b, c]`, whose maximum can be computed without building the list. */
function projectionIn(expr: TExpr): { readonly of: ListComprehension; readonly more: readonly TExpr[] } | undefined {
  if (expr.kind === 'binary' && expr.op === 'concat' && expr.right.kind === 'list') {
    const left = projectionIn(expr.left)
    return left && { ...left, more: [...left.more, ...expr.right.items] }
  }
  const isField = expr.kind === 'listOf' && expr.item.kind === 'get' && expr.item.base.kind === 'local'
  return isField && isNumber(expr.item.type) ? { of: expr, more: [] } : undefined
}
