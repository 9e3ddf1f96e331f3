import { misfit } from './fits.ts'
import { type Field, isPlain, type Shape } from './shape.ts'
import { List, mapOf, type Rec, rec, type SortedMap, type SortedSet, setOf, type Value } from './value.ts'

/** A value as a programmer writes it: objects for records, anything iterable for lists, sets and maps. */
export type Plain<T> =
  T extends SortedMap<infer K, infer V>
    ? Iterable<readonly [Plain<K>, Plain<V>]>
    : T extends List<infer Item> | SortedSet<infer Item>
      ? Iterable<Plain<Item>>
      : T extends Rec
        ? { readonly [K in keyof T as K extends keyof Rec ? never : K]: Plain<T[K]> }
        : T

/** Converts a plain value to a value of the shape. Throws a `TypeError` with the path of the mismatch, prefixed by `at`. */
export function fromPlain(shape: Shape, given: unknown, at: string): Value {
  if (given === undefined) throw new TypeError(`${at}: missing`)
  switch (shape.kind) {
    case 'option':
      return given === null ? null : fromPlain(shape.of, given, at)
    case 'list':
    case 'set': {
      const items = itemsOf(given, at).map((item, i) => fromPlain(shape.of, item, `${at}.${i}`))
      return shape.kind === 'list' ? new List(items) : setOf(items)
    }
    case 'map':
      return mapOf(
        itemsOf(given, at).map((pair, i) => {
          if (!Array.isArray(pair) || pair.length !== 2) throw new TypeError(`${at}.${i}: not a pair of key and value`)
          return [fromPlain(shape.key, pair[0], `${at}.${i}.0`), fromPlain(shape.of, pair[1], `${at}.${i}.1`)] as const
        }),
      )
    case 'record':
      return recordOf(shape.tag ? { kind: shape.name } : {}, shape.fields, given, at)
    case 'enum': {
      if (isPlain(shape)) return scalar(shape, given, at)
      const found = shape.cases.find(one => one.name === (given as { kind?: unknown } | null)?.kind)
      if (!found) throw new TypeError(`${at}.kind: not one of ${shape.cases.map(one => one.name).join(', ')}`)
      return recordOf({ kind: found.name }, found.fields, given, at)
    }
    default:
      return scalar(shape, given, at)
  }
}

function scalar(shape: Shape, given: unknown, at: string): Value {
  const why = misfit(shape, given)
  if (why !== undefined) throw new TypeError(`${at}: ${why}`)
  // The language has one zero.
  return given === 0 ? 0 : (given as Value)
}

function itemsOf(given: unknown, at: string): unknown[] {
  if (typeof given !== 'object' || given === null || !(Symbol.iterator in given))
    throw new TypeError(`${at}: not an array`)
  return [...(given as Iterable<unknown>)]
}

function recordOf(made: Record<string, Value>, fields: readonly Field[], given: unknown, at: string): Rec {
  if (typeof given !== 'object' || given === null) throw new TypeError(`${at}: not an object`)
  for (const { name, shape } of fields)
    made[name] = fromPlain(shape, (given as Record<string, unknown>)[name], `${at}.${name}`)
  const extra = Object.keys(given).find(name => !Object.hasOwn(made, name))
  if (extra !== undefined) throw new TypeError(`${at}: unknown field ${extra}`)
  return rec(made)
}
