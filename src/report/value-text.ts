import type { AnyMachine, Named } from '../core/machine.ts'
import type { Field, Shape } from '../core/shape.ts'
import {
  declarationOf,
  fieldShape,
  itemShape,
  keyShape,
  sourceNameIn,
  type Variant,
  variantOf,
} from '../core/source-names.ts'
import { List, SortedMap, SortedSet } from '../core/value.ts'
import { cibFields } from '../trace/without-cib.ts'

export interface Printing {
  /** The machines that declare the messages, signals and timers. */
  readonly machines: readonly AnyMachine[]
  /** Replaces the texts that may have a part of a CIB, and so a password, by their sizes. */
  readonly hidesCib: boolean
}

/**
 * Formats a value of a replay in the syntax of the spec language. With its declaration in `field`, it has the names of the spec. The cost
 * depends on `limit`, and not on the size of the value.
 */
export function valueText(
  value: unknown,
  { hidesCib }: Pick<Printing, 'hidesCib'>,
  limit: number,
  field?: Partial<Field>,
): string {
  let text = ''
  const isSecret = (name: string): boolean => hidesCib && (cibFields.has(name) || name === 'begun')
  function each<T>(open: string, items: Iterable<T>, print: (item: T) => void, close: string): void {
    text += open
    let isFirst = true
    for (const item of items) {
      if (text.length > limit) return
      if (!isFirst) text += ', '
      isFirst = false
      print(item)
    }
    text += close
  }
  function write(one: unknown, shape: Shape | undefined, hides: boolean): void {
    const item = (inner: unknown): void => write(inner, itemShape(shape), hides)
    if (typeof one === 'string')
      text += hides ? `${one.length} bytes` : (variantOf(shape, one)?.source ?? one.slice(0, limit + 1))
    else if (typeof one !== 'object' || one === null) text += one ?? 'None'
    else if (one instanceof List) each('[', one, item, ']')
    else if (one instanceof SortedSet) each('{', one, item, '}')
    else if (one instanceof SortedMap) each('{', one, pair => entry(pair, shape, hides), '}')
    else record(one as Readonly<Record<string, unknown>>, variantOf(shape, one))
  }
  function entry([key, item]: readonly [unknown, unknown], map: Shape | undefined, hides: boolean): void {
    write(key, keyShape(map), false)
    text += ': '
    write(item, itemShape(map), hides)
  }
  function record(one: Readonly<Record<string, unknown>>, variant: Variant | undefined): void {
    const kind = typeof one.kind === 'string' ? one.kind : undefined
    const fields = Object.keys(one).filter(name => name !== 'kind' || kind === undefined)
    const member = (name: string): void => {
      text += `${sourceNameIn(variant?.fields, name)}: `
      write(one[name], fieldShape(variant, name), isSecret(name))
    }
    if (kind !== undefined) text += variant?.source ?? kind
    if (fields.length > 0 || kind === undefined) each('(', fields, member, ')')
  }
  write(value, field?.shape, isSecret(field?.name ?? ''))
  return text.length > limit ? `${text.slice(0, limit)}…` : text
}

/** Formats a message, signal or timer. */
export function namedText(named: Named, printing: Printing, limit: number): string {
  const shape = declarationOf(printing.machines, named)
  return valueText(named, printing, limit, shape && { shape })
}
