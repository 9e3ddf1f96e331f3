import { List, mapOf, Rec, rec, SortedMap, SortedSet, setOf } from '../../core/value.ts'

/**
 * A value as JSON, tagged with its type. `plain` marks an ordinary object, such as the state of a machine. `json` is never written: it
 * holds a value that has been read but not yet parsed.
 */
export type Saved =
  | boolean
  | number
  | string
  | null
  | { readonly rec: Readonly<Record<string, Saved>> }
  | { readonly plain: Readonly<Record<string, Saved>> }
  | { readonly list: readonly Saved[] }
  | { readonly set: readonly Saved[] }
  | { readonly map: readonly (readonly [Saved, Saved])[] }
  | { readonly array: readonly Saved[] }
  | { readonly missing: true }
  | { readonly json: Uint8Array }
  | Deferred

/** An immutable value that is converted only when it is written. States share most of their parts, and their JSON does not. */
export class Deferred {
  readonly value: unknown

  constructor(value: unknown) {
    this.value = value
  }

  toJSON(): Saved {
    return save(this.value)
  }
}

export function save(value: unknown): Saved {
  if (value === undefined) return { missing: true }
  if (value === null || typeof value !== 'object') return value as Saved
  if (value instanceof Deferred) return value
  if (value instanceof List) return { list: value.items.map(save) }
  if (value instanceof SortedSet) return { set: value.items.map(save) }
  if (value instanceof SortedMap) return { map: value.keys.map((one, i) => [save(one), save(value.values[i])]) }
  if (Array.isArray(value)) return { array: value.map(save) }
  const fields = Object.fromEntries(Object.entries(value).map(([name, one]) => [name, save(one)]))
  return value instanceof Rec ? { rec: fields } : { plain: fields }
}

const decoder = new TextDecoder()

/** `pulse` is called for each array and each unparsed value, and may throw. */
export function restore(whole: Saved, pulse: () => void = () => {}): unknown {
  const fieldsOf = (saved: Readonly<Record<string, Saved>>): Record<string, unknown> =>
    Object.fromEntries(Object.entries(saved).map(([name, one]) => [name, value(one)]))
  const value = (saved: Saved): unknown => {
    if (saved === null || typeof saved !== 'object') return saved
    if (saved instanceof Deferred) return value(saved.toJSON())
    if ('missing' in saved) return undefined
    if ('list' in saved) return new List(saved.list.map(value))
    if ('set' in saved) return setOf(saved.set.map(value))
    if ('map' in saved) return mapOf(saved.map.map(([one, to]) => [value(one), value(to)] as const))
    if ('rec' in saved) return rec(fieldsOf(saved.rec))
    if ('plain' in saved) return Object.freeze(fieldsOf(saved.plain))
    pulse()
    return 'array' in saved ? saved.array.map(value) : value(JSON.parse(decoder.decode(saved.json)) as Saved)
  }
  return value(whole)
}
