import type { Shape } from '../core/shape.ts'
import { isRecursive, statementsIn } from './interpret/walk.ts'
import { reached } from './reads-state.ts'
import type { TExpr, TFn, TOp, Type } from './typed.ts'

/** Whether evaluating an expression cannot end in a runtime error, apart from the overflow of an `int`. */
export function isTotal(expr: TExpr): boolean {
  return [...reached(expr)].every(isTotalStep)
}

const partialOps: ReadonlySet<TOp> = new Set<TOp>(['div', 'mod', 'fdiv'])

function isTotalStep(expr: TExpr): boolean {
  switch (expr.kind) {
    case 'index':
    case 'extern':
    case 'left':
    case 'range':
      return false
    case 'binary':
      return !partialOps.has(expr.op) || (expr.right.kind === 'literal' && expr.right.value !== 0)
    case 'builtin':
      return !['min', 'max', 'take', 'drop', 'rounded', 'oneOf'].includes(expr.op)
    case 'record':
    case 'case':
    case 'with':
      return !hasRange(expr.type)
    case 'call':
    case 'viewCall':
      return isTotalFn(expr.fn)
    case 'literal':
    case 'local':
    case 'field':
    case 'config':
    case 'self':
    case 'phase':
    case 'const':
    case 'armed':
    case 'none':
    case 'some':
    case 'not':
    case 'negate':
    case 'is':
    case 'if':
    case 'quantified':
    case 'get':
    case 'set':
    case 'list':
    case 'map':
    case 'setOf':
    case 'listOf':
    case 'mapOf':
    case 'match':
    case 'viewField':
    case 'viewConfig':
    case 'viewId':
    case 'viewUp':
    case 'viewPaused':
    case 'group':
    case 'healed':
    case 'connected':
    case 'inFlight':
    case 'monitorField':
      return true
    case 'viewOf':
      return expr.id.kind === 'literal'
  }
}

function isTotalFn(fn: TFn): boolean {
  if (isRecursive(fn) || [fn.result, ...fn.params.map(one => one.type)].some(type => hasRange(type))) return false
  return [...('block' in fn.body ? statementsIn(fn.body.block) : [])].every(stmt => {
    if (stmt.kind === 'let') return !hasRange(stmt.slot.type)
    if (stmt.kind === 'assign') return stmt.path.length === 0 && !hasRange(stmt.targetType)
    return ['if', 'match', 'for', 'return'].includes(stmt.kind)
  })
}

/** Whether a value of this type is checked against a range when it is stored or passed. */
export function hasRange(type: Type, seen = new Set<Type>()): boolean {
  if (seen.has(type)) return false
  seen.add(type)
  const inner = (one: Shape) => hasRange(one, seen)
  switch (type.kind) {
    case 'int':
      return type.min !== undefined || type.max !== undefined
    case 'option':
    case 'list':
    case 'set':
      return inner(type.of)
    case 'map':
      return inner(type.key) || inner(type.of)
    case 'record':
      return type.fields.some(field => inner(field.shape))
    case 'enum':
      return type.cases.some(one => one.fields.some(field => inner(field.shape)))
    default:
      return false
  }
}
