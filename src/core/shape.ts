/**
 * The runtime description of a type. The type checker, range checks, the JSON of traces and the generators of property tests all use
 * it.
 *
 * Shapes of records and cases may be cyclic, so code that prints or traverses a shape must guard against that.
 */
export type Shape =
  | { readonly kind: 'bool' | 'text' | 'duration' | 'float32' | 'node' }
  | { readonly kind: 'int'; readonly min?: number; readonly max?: number }
  | ({ readonly kind: 'opaque' } & Declared)
  | { readonly kind: 'option' | 'list' | 'set'; readonly of: Shape }
  | { readonly kind: 'map'; readonly key: Shape; readonly of: Shape }
  | RecordShape
  | EnumShape

/** `CallFenceAgent as "Shoot"` has the `name` Shoot, which values, JSON and the wire carry, and the `source` name CallFenceAgent. */
export interface Declared {
  readonly name: string
  /** Absent if the declaration has one name. */
  readonly source?: string
}

/** A record, or (with `tag`) a message, a signal or a timer: then the value carries its name in `kind`. */
export interface RecordShape extends Declared {
  readonly kind: 'record'
  readonly tag: boolean
  readonly fields: readonly Field[]
}

/** Cases without any payload are strings; when one case has a payload, all are records with `kind`. */
export interface EnumShape extends Declared {
  readonly kind: 'enum'
  readonly cases: readonly (Declared & { readonly fields: readonly Field[] })[]
}

export interface Field extends Declared {
  readonly shape: Shape
}

/** Whether the cases of an enum are plain strings. */
export function isPlain(shape: EnumShape): boolean {
  return shape.cases.every(one => one.fields.length === 0)
}
