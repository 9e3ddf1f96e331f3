import { expressionsOf } from '../lang/interpret/walk.ts'
import type { TExpr, TFn, Type } from '../lang/typed.ts'

/**
 * Whether a function depends only on values. Functions over views belong to models: they are interpreted, or compiled by
 * `emitConditions`.
 */
export function isValueFunction(fn: TFn): boolean {
  return !reaches(fn, ['group', 'healed', 'inFlight'], one => one.params.some(param => hasNodes(param.type)))
}

/** Whether a function, or one that it calls transitively, satisfies `predicate` or contains an expression of one of these kinds. */
export function reaches(
  fn: TFn,
  kinds: readonly TExpr['kind'][],
  predicate: (one: TFn) => boolean = () => false,
): boolean {
  const seen = new Set<TFn>([fn])
  for (const one of seen) {
    if (predicate(one)) return true
    for (const expr of expressionsOf(one)) {
      if (expr.kind === 'call') seen.add(expr.fn)
      if (kinds.includes(expr.kind)) return true
    }
  }
  return false
}

/** Whether a value of this type can contain a node of a model. Types may be recursive. */
function hasNodes(type: Type, seen: Set<Type> = new Set()): boolean {
  if (seen.has(type)) return false
  seen.add(type)
  const inFields = (fields: readonly { readonly shape: Type }[]): boolean =>
    fields.some(one => hasNodes(one.shape, seen))
  switch (type.kind) {
    case 'view':
      return true
    case 'option':
    case 'list':
    case 'set':
      return hasNodes(type.of, seen)
    case 'map':
      return hasNodes(type.key, seen) || hasNodes(type.of, seen)
    case 'record':
      return inFields(type.fields)
    case 'enum':
      return type.cases.some(one => inFields(one.fields))
    case 'bool':
    case 'int':
    case 'text':
    case 'duration':
    case 'float32':
    case 'node':
    case 'opaque':
      return false
  }
}
