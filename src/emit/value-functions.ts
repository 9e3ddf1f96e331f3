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

/** Whether this is the type of a model's node, or of a collection of those. */
function hasNodes(type: Type): boolean {
  return type.kind === 'view' || ('of' in type && hasNodes(type.of))
}
