import type { AnyMachine } from './machine.ts'
import type { Declared, Field, RecordShape, Shape } from './shape.ts'

// A value carries only serialised names. Its shape also has the names that the spec declares, which text for people uses.

/** A record type, or one variant of an enum. */
export interface Variant extends Declared {
  readonly fields: readonly Field[]
}

/** The name of a declaration in the spec. */
export function sourceNameOf({ name, source }: Declared): string {
  return source ?? name
}

/** The source name of the declaration that has this serialised name. Any other name is returned as it is. */
export function sourceNameIn(declarations: readonly Declared[] | undefined, name: string): string {
  return declarations?.find(one => one.name === name)?.source ?? name
}

/** The record type or the variant that a value has. */
export function variantOf(shape: Shape | undefined, value: unknown): Variant | undefined {
  if (shape?.kind === 'option') return variantOf(shape.of, value)
  if (shape?.kind === 'record') return shape
  if (shape?.kind !== 'enum') return undefined
  const name = typeof value === 'string' ? value : (value as { readonly kind?: string }).kind
  return shape.cases.find(one => one.name === name)
}

export function fieldShape(variant: Variant | undefined, name: string): Shape | undefined {
  return variant?.fields.find(one => one.name === name)?.shape
}

/** The shape of the items of a list or set, or of the values of a map. */
export function itemShape(shape: Shape | undefined): Shape | undefined {
  if (shape?.kind === 'option') return itemShape(shape.of)
  return shape && 'of' in shape ? shape.of : undefined
}

export function keyShape(shape: Shape | undefined): Shape | undefined {
  if (shape?.kind === 'option') return keyShape(shape.of)
  return shape?.kind === 'map' ? shape.key : undefined
}

/** The shape of a machine's state, apart from its phase. */
export function stateShape({ name, state, timers }: AnyMachine): RecordShape {
  const armed: Field = { name: 'armed', shape: { kind: 'set', of: { kind: 'enum', name: 'armed', cases: timers } } }
  return { kind: 'record', name, tag: false, fields: [...state, armed] }
}

/** The declaration of a message, signal or timer. Two machines may have timers of one name, so the fields have to match too. */
export function declarationOf(
  machines: readonly AnyMachine[],
  named: { readonly kind: string },
): RecordShape | undefined {
  const matches = (one: RecordShape): boolean =>
    one.name === named.kind && one.fields.length === Object.keys(named).length - 1
  for (const { receives, hears, timers, sends, emits } of machines)
    for (const shapes of [receives, hears, timers, sends, emits]) {
      const found = shapes.find(matches)
      if (found) return found
    }
  return undefined
}

/** The name of a message, signal or timer in the spec. */
export function nameIn(machines: readonly AnyMachine[], named: { readonly kind: string }): string {
  return declarationOf(machines, named)?.source ?? named.kind
}
