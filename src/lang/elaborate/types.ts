import type { Declared, EnumShape, Field, RecordShape, Shape } from '../../core/shape.ts'
import { sourceNameOf } from '../../core/source-names.ts'
import type { Type } from '../typed.ts'

/** The error type, given to an expression whose error has been reported. It is compatible with every type, to avoid follow-up errors. */
export const unknown: Type = { kind: 'opaque', name: '?' }

export const bool: Shape = { kind: 'bool' }
export const int: Shape = { kind: 'int' }
export const text: Shape = { kind: 'text' }
export const duration: Shape = { kind: 'duration' }
export const float32: Shape = { kind: 'float32' }
export const nodeId: Shape = { kind: 'node' }
export const listOf = (of: Type): Shape => ({ kind: 'list', of: of as Shape })
export const setOf = (of: Type): Shape => ({ kind: 'set', of: of as Shape })
export const optionOf = (of: Type): Shape => ({ kind: 'option', of: of as Shape })
export const mapOf = (key: Type, of: Type): Shape & { kind: 'map' } => ({
  kind: 'map',
  key: key as Shape,
  of: of as Shape,
})

export function isUnknown(type: Type): boolean {
  return type === unknown
}

/** Prints a type in source syntax. */
export function show(type: Type, nameOf: (declared: Declared) => string = sourceNameOf): string {
  switch (type.kind) {
    case 'int':
      return type.min === undefined && type.max === undefined ? 'int' : `${type.min ?? ''}..${type.max ?? ''}`
    case 'node':
      return 'Node'
    case 'option':
      return `${show(type.of, nameOf)}?`
    case 'set':
    case 'list':
      return `${type.kind}<${show(type.of, nameOf)}>`
    case 'map':
      return `map<${show(type.key, nameOf)}, ${show(type.of, nameOf)}>`
    case 'view':
      return `node with ${type.machines.join(', ')}`
    case 'opaque':
    case 'record':
    case 'enum':
      return nameOf(type)
    default:
      return type.kind
  }
}

/** Whether `from` is assignable to `to`. Ranges of ints are checked at run time. */
export function fits(from: Type, to: Type): boolean {
  if (isUnknown(from) || isUnknown(to)) return true
  if (from.kind !== to.kind) return false
  switch (to.kind) {
    case 'option':
    case 'set':
    case 'list':
      return fits((from as typeof to).of, to.of)
    case 'map':
      return fits((from as typeof to).key, to.key) && fits((from as typeof to).of, to.of)
    case 'record':
    case 'enum':
      return from === to
    case 'opaque':
      return (from as typeof to).name === to.name
    case 'view':
      return to.machines.every(one => (from as typeof to).machines.includes(one))
    default:
      return true
  }
}

/** The common supertype of two compatible types: `0..3` and `5..7` give `int`. */
export function join(a: Type, b: Type): Type {
  if (isUnknown(a)) return b
  if (a.kind === 'int' && b.kind === 'int' && (a.min !== b.min || a.max !== b.max)) return int
  return a
}

export function isOrdered(type: Type): boolean {
  return ['int', 'duration', 'text', 'node', 'float32'].includes(type.kind) || isUnknown(type)
}

/** The types that an iteration binds: the item, or the key and value of a map. */
export function elements(type: Type): readonly Type[] | undefined {
  if (type.kind === 'set' || type.kind === 'list') return [type.of]
  if (type.kind === 'map') return [type.key, type.of]
  return isUnknown(type) ? [unknown, unknown] : undefined
}

/** A record type whose fields are filled in later, since types may be mutually recursive. */
export function emptyRecord(name: string, tag: boolean): RecordShape & { fields: Field[] } {
  return { kind: 'record', name, tag, fields: [] }
}
export function emptyEnum(name: string): EnumShape & { cases: { name: string; fields: readonly Field[] }[] } {
  return { kind: 'enum', name, cases: [] }
}
