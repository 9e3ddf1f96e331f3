import { type Field, isPlain, type Shape } from '../../core/shape.ts'
import { parseExpr } from '../../lang/parse.ts'
import type { Expr } from '../../lang/tree.ts'

/** The parser blocks the node while it runs, so literals are limited in length. Programs should send JSON. */
const maxLength = 4096

/** Parses a literal of the spec language, such as `Put(key: "a", ttl: 3s)`, into the form that `fromPlain` validates. */
export function readLiteral(shape: Shape, text: string): unknown {
  if (text.length > maxLength) throw new RangeError(`more than ${maxLength} characters have to be written as JSON`)
  const { expr, diagnostics } = parseExpr(text)
  if (!expr) throw new SyntaxError(`column ${diagnostics[0]?.span.column}: ${diagnostics[0]?.message}`)
  return literal(shape, expr)
}

function literal(shape: Shape, expr: Expr): unknown {
  switch (expr.kind) {
    case 'number':
    case 'text':
    case 'bool':
      return expr.value
    case 'float':
      return Math.fround(expr.value)
    case 'duration':
      return expr.ms
    case 'unary':
      return expr.op === '-' && ['number', 'float'].includes(expr.operand.kind)
        ? -Number(literal(shape, expr.operand))
        : refuse(shape, expr)
    case 'empty':
      return []
    case 'set':
    case 'list':
      return shape.kind === expr.kind ? expr.items.map(item => literal(shape.of, item)) : refuse(shape, expr)
    case 'map':
      if (shape.kind !== 'map') return refuse(shape, expr)
      return expr.pairs.map(({ key, value }) => [literal(shape.key, key), literal(shape.of, value)])
    case 'upper':
      return constructed(shape, { ...expr, kind: 'make', args: [] })
    case 'make':
      return constructed(shape, expr)
    default:
      return refuse(shape, expr)
  }
}

type Make = Extract<Expr, { kind: 'make' }>

function constructed(shape: Shape, expr: Make): unknown {
  const kind = expr.name.text
  if (shape.kind === 'option' && kind === 'None' && expr.args.length === 0) return null
  if (shape.kind === 'option' && kind === 'Some') return fieldsOf([{ name: 'value', shape: shape.of }], expr).value
  if (shape.kind === 'record' && kind === shape.name) return fieldsOf(shape.fields, expr)
  const found = shape.kind === 'enum' && shape.cases.find(one => one.name === kind)
  if (!found) return refuse(shape, expr)
  const fields = fieldsOf(found.fields, expr)
  return isPlain(shape) ? kind : { kind, ...fields }
}

function fieldsOf(fields: readonly Field[], { name, args }: Make): Record<string, unknown> {
  const given = new Map<string, unknown>()
  for (const [i, arg] of args.entries()) {
    const field = arg.kind === 'namedArg' ? fields.find(one => one.name === arg.name.text) : fields[i]
    if (!field || given.has(field.name))
      throw new TypeError(`column ${arg.span.column}: expected ${name.text}(${fields.map(one => one.name).join(', ')})`)
    given.set(field.name, literal(field.shape, arg.value))
  }
  return Object.fromEntries(given)
}

function refuse(shape: Shape, { span }: Expr): never {
  throw new TypeError(`column ${span.column}: expected a literal ${'name' in shape ? shape.name : shape.kind}`)
}
