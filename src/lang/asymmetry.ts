import type { Span } from '../core/diagnostic.ts'
import type { Shape } from '../core/shape.ts'
import type { Type } from './typed.ts'

/** A source position that may distinguish nodes by their ids, and so break symmetry. */
export interface Asymmetry {
  readonly file: string
  readonly span: Span
  readonly what: string
}

const cache = new WeakMap<Type, boolean>()

/** Whether values of this type can contain node ids. */
export function containsNodeIds(type: Type): boolean {
  const known = cache.get(type)
  if (known !== undefined) return known
  const made = containsNodes(type, new Set())
  cache.set(type, made)
  return made
}

function containsNodes(type: Type, seen: ReadonlySet<unknown>): boolean {
  if (seen.has(type)) return false
  const inner = (one: Shape) => containsNodes(one, new Set([...seen, type]))
  switch (type.kind) {
    case 'node':
    case 'view':
      return true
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
