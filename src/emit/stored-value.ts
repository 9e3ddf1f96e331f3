import { hasRange } from '../core/fits.ts'
import type { Shape } from '../core/shape.ts'
import type { TStmt, TValue, Type } from '../lang/typed.ts'
import { type Code, calling, parenthesise, prec } from './code.ts'
import { emitExpr, position } from './expr.ts'
import type { Body } from './file.ts'
import type { Doc } from './layout.ts'
import { typeText } from './types.ts'

/** An expression, or the call of a routine. */
export function emitValue(value: TValue, body: Body): Code {
  if (value.kind !== 'routineCall') return emitExpr(value, body)
  return calling(body.file.own(value.routine), 'x', ...value.args.map(arg => emitExpr(arg, body).doc))
}

/**
 * Casts a literal to the union type of the variable that it is assigned to. Otherwise TypeScript would narrow the variable to the
 * literal, and keep the narrowing after a call that writes it.
 */
export function widened(value: TValue, code: Code, type: Type, body: Body): Doc {
  const narrow =
    value.kind === 'none' ||
    (value.kind === 'case' && type.kind === 'enum') ||
    (value.kind === 'literal' && typeof value.value === 'boolean') ||
    value.kind === 'if'
  const union = ['enum', 'option', 'bool'].includes(type.kind)
  return narrow && union
    ? [parenthesise(code, prec.relational), body.file.typed(` as ${typeText(body.file, type)}`)]
    : code.doc
}

/** Checks that a value that is stored or output lies within the ranges of its type. */
export function rangeChecked(
  type: Type,
  value: Doc,
  stmt: { readonly span: TStmt['span'] },
  body: Body,
  expr?: TValue,
): Doc {
  if (type.kind === 'view' || !hasRange(type)) return value
  const { file } = body
  if (type.kind === 'int' && type.min !== undefined && type.max !== undefined) {
    if (expr?.kind === 'literal' && Number(expr.value) >= type.min && Number(expr.value) <= type.max) return value
    return calling(file.use('within'), value, String(type.min), String(type.max), position(stmt)).doc
  }
  return calling(file.use('inRange'), hoisted(type, body), value, position(stmt)).doc
}

function hoisted(shape: Shape, body: Body): Doc {
  const { file } = body
  const named = file.shapeName(shape)
  if (named) return named
  const known = file.shapes.find(one => one.shape === shape)
  if (known) return known.name
  const name = file.names.claim(`shape${file.shapes.length + 1}`)
  file.shapes.push({ name, shape })
  return name
}
