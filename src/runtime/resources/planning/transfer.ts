/* Carries values between threads in small pieces. Shared parts stay shared, and a result refers to the parts of its input. */

import { deserialize, serialize } from 'node:v8'
import { List, maker, SortedMap, SortedSet } from '../../../core/value.ts'

/** One end of an exchange. Both ends number the composite values that have passed in either direction. */
export interface Transfer {
  readonly write: (value: List<unknown>) => Generator<Uint8Array>
  /** After the last piece, it returns the value. */
  readonly read: (piece: Uint8Array) => List<unknown>
}

/** A kind of collection, or the field names of a record. */
type Form = 'list' | 'set' | 'map' | readonly string[]

/** Each value follows its parts. `items` has its size and then its parts, where `undefined` stands for the next of `references`. */
interface Piece {
  readonly forms: Form[]
  readonly items: unknown[]
  readonly references: number[]
}

const itemsPerPiece = 50_000
const isComposite = (value: unknown): value is object => typeof value === 'object' && value !== null

export function transfer(): Transfer {
  const values: object[] = []
  const numbers = new Map<object, number>()
  const recordForms = new Map<unknown, Form>()
  let piece: Piece = { forms: [], items: [], references: [] }

  function takeApart(value: object): readonly [Form, readonly unknown[]] {
    if (value instanceof List) return ['list', value.items]
    if (value instanceof SortedSet) return ['set', value.items]
    if (value instanceof SortedMap) return ['map', value.keys.concat(value.values)]
    if (!recordForms.has(value.constructor)) recordForms.set(value.constructor, Object.keys(value))
    return [recordForms.get(value.constructor) as Form, Object.values(value)]
  }

  function flush(): Uint8Array {
    const full = piece
    piece = { forms: [], items: [], references: [] }
    return serialize(full)
  }

  function* add(value: object): Generator<Uint8Array> {
    const [form, parts] = takeApart(value)
    for (const part of parts) if (isComposite(part) && !numbers.has(part)) yield* add(part)
    piece.forms.push(form)
    piece.items.push(parts.length)
    for (const part of parts) {
      piece.items.push(isComposite(part) ? undefined : part)
      if (isComposite(part)) piece.references.push(numbers.get(part) as number)
    }
    numbers.set(value, values.push(value) - 1)
    if (piece.items.length >= itemsPerPiece) yield flush()
  }

  return {
    *write(value) {
      for (const [i, one] of values.entries()) numbers.set(one, i)
      yield* add(value)
      yield flush()
    },
    read: bytes => {
      const { forms, items, references } = deserialize(bytes) as Piece
      const builders = new Map([...new Set(forms)].map(form => [form, builderOf(form)]))
      let [at, reference] = [0, 0]
      for (const form of forms) {
        const end = at + 1 + (items[at] as number)
        const parts = items
          .slice(at + 1, end)
          .map(one => (one === undefined ? values[references[reference++] as number] : one))
        values.push(builders.get(form)?.(parts) as object)
        at = end
      }
      return values.at(-1) as List<unknown>
    },
  }
}

function builderOf(form: Form): (parts: unknown[]) => object {
  if (form === 'list') return parts => new List(parts)
  if (form === 'set') return parts => new SortedSet(parts)
  if (form === 'map') return parts => new SortedMap(parts.slice(0, parts.length / 2), parts.slice(parts.length / 2))
  const [make, fields] = [maker(...form), Object.fromEntries<unknown>(form.map(name => [name, null]))]
  return parts => {
    for (const [i, name] of form.entries()) fields[name] = parts[i]
    return make(fields)
  }
}
