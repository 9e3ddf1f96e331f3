import { type EnumShape, type Field, isPlain, type RecordShape, type Shape } from './shape.ts'
import { compare, List, maker, type Rec, SortedMap, SortedSet, type Value } from './value.ts'

export type Json = null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json }

/** A path into a JSON value: member names and array indices, outermost first. */
export type JsonPath = readonly (string | number)[]

/** A mismatch between a JSON value and a shape. */
export interface Misfit {
  readonly path: JsonPath
  readonly expected: string
  readonly found: string
}

/** Deeper values are rejected, because a recursive shape would otherwise let input overflow the call stack. */
const maxDepth = 100

/**
 * A value as JSON, by its shape: sets and lists are arrays, maps are arrays of pairs, records are objects with their
 * fields in declared order, cases with payloads, messages, signals and timers have `kind` first, `None` is `null`.
 * One value has one JSON text. Trusts that the value is of the shape.
 */
export function encode(shape: Shape, value: unknown): Json {
  return coderOf(shape).encode(value as Value)
}

/** Decodes untrusted JSON into a value of the shape, or returns the first mismatch. */
export function decode(shape: Shape, json: unknown): { readonly value: Value } | { readonly misfit: Misfit } {
  try {
    return { value: coderOf(shape).decode(json, 0) }
  } catch (error) {
    if (error instanceof Mismatch) return { misfit: error.misfit() }
    throw error
  }
}

/** Equals `JSON.stringify(encode(shape, value))`, but builds no intermediate JSON value. */
export function textOf(shape: Shape, value: unknown): string {
  return coderOf(shape).text(value as Value)
}

interface Coder {
  readonly encode: (value: Value) => Json
  readonly text: (value: Value) => string
  readonly decode: (json: unknown, depth: number) => Value
}

/** Never leaves this file. Each enclosing decoder prepends its step to the path. */
class Mismatch extends Error {
  readonly #path: (string | number)[] = []
  readonly #expected: string
  readonly #found: string
  constructor(expected: string, json: unknown) {
    super('unfit')
    this.#expected = expected
    this.#found = show(json)
  }
  within(step: string | number): this {
    this.#path.unshift(step)
    return this
  }
  misfit(): Misfit {
    return { path: this.#path, expected: this.#expected, found: this.#found }
  }
}

/** Abbreviates a JSON value to one short line, for error messages. */
export function show(json: unknown): string {
  const text = json === undefined ? 'nothing' : JSON.stringify(json)
  return text.length > 60 ? `${text.slice(0, 57)}…` : text
}

// Each shape is compiled once, because closures decode about five times faster than a traversal of the shape. Shapes may be
// recursive, so the coders of nested shapes are looked up on use.
const coders = new WeakMap<Shape, Coder>()

function coderOf(shape: Shape): Coder {
  const known = coders.get(shape)
  if (known) return known
  const made = compile(shape)
  coders.set(shape, made)
  return made
}

function compile(shape: Shape): Coder {
  switch (shape.kind) {
    case 'bool':
      return plain('true or false', json => typeof json === 'boolean', String)
    case 'text':
      return plain('a string', json => typeof json === 'string', JSON.stringify)
    case 'opaque':
      return plain(`a text (${shape.name})`, json => typeof json === 'string', JSON.stringify)
    case 'int': {
      const { min = Number.MIN_SAFE_INTEGER, max = Number.MAX_SAFE_INTEGER } = shape
      const bounded = shape.min !== undefined || shape.max !== undefined
      return plain(bounded ? `an integer from ${min} to ${max}` : 'an integer', isIntegerIn(min, max), String)
    }
    case 'duration':
      return plain('whole milliseconds', isIntegerIn(Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER), String)
    case 'node':
      return plain('a node id from 1 to 4294967295', isIntegerIn(1, 0xffff_ffff), String)
    case 'float32':
      return float()
    case 'option':
      return option(shape.of)
    case 'list':
      return list(shape.of)
    case 'set':
      return set(shape.of)
    case 'map':
      return map(shape.key, shape.of)
    case 'record':
      return record(shape)
    case 'enum':
      return isPlain(shape) ? plainEnum(shape) : cases(shape)
  }
}

function plain(expected: string, fits: (json: unknown) => boolean, text: (value: Value) => string): Coder {
  return {
    encode: value => value as Json,
    text,
    decode: json => {
      if (!fits(json)) throw new Mismatch(expected, json)
      // JSON.parse returns -0 for "-0", but the language has only one zero.
      return json === 0 ? 0 : (json as Value)
    },
  }
}

function isIntegerIn(min: number, max: number): (json: unknown) => boolean {
  return json => Number.isSafeInteger(json) && (json as number) >= min && (json as number) <= max
}

/** JSON has no infinities or NaN, which the scheduler's float arithmetic may produce, so they are encoded as strings. */
function float(): Coder {
  const special = ['Infinity', '-Infinity', 'NaN']
  return {
    encode: value => (Number.isFinite(value) ? (value as number) : String(value)),
    text: value => (Number.isFinite(value) ? String(value) : `"${value}"`),
    decode: json => {
      if (typeof json === 'string' && special.includes(json)) return Number(json)
      if (typeof json !== 'number' || Math.fround(json) !== json) throw new Mismatch('a 32-bit float', json)
      return json
    },
  }
}

function option(of: Shape): Coder {
  return {
    encode: value => (value === null ? null : coderOf(of).encode(value)),
    text: value => (value === null ? 'null' : coderOf(of).text(value)),
    decode: (json, depth) => (json === null ? null : coderOf(of).decode(json, depth + 1)),
  }
}

function items(of: Shape, json: unknown, depth: number, expected: string): Value[] {
  if (!Array.isArray(json)) throw new Mismatch(expected, json)
  if (depth > maxDepth) throw new Mismatch(`at most ${maxDepth} levels`, '…')
  const inner = coderOf(of)
  const made: Value[] = []
  for (let i = 0; i < json.length; i++) made.push(at(i, () => inner.decode(json[i], depth + 1)))
  return made
}

function at<T>(step: string | number, decodePart: () => T): T {
  try {
    return decodePart()
  } catch (error) {
    if (error instanceof Mismatch) throw error.within(step)
    throw error
  }
}

function list(of: Shape): Coder {
  return {
    encode: value => (value as List<Value>).items.map(item => coderOf(of).encode(item)),
    text: value => textOfItems(of, (value as List<Value>).items),
    decode: (json, depth) => new List(items(of, json, depth, 'a list')),
  }
}

function set(of: Shape): Coder {
  return {
    encode: value => (value as SortedSet<Value>).items.map(item => coderOf(of).encode(item)),
    text: value => textOfItems(of, (value as SortedSet<Value>).items),
    decode: (json, depth) => {
      const made = items(of, json, depth, 'a set, as a list')
      checkAscending(made, json as unknown[])
      return new SortedSet(made)
    },
  }
}

function textOfItems(of: Shape, items: readonly Value[]): string {
  const inner = coderOf(of)
  let text = '['
  for (let i = 0; i < items.length; i++) text += (i > 0 ? ',' : '') + inner.text(items[i] as Value)
  return `${text}]`
}

/** Sets and maps have exactly one encoding: in canonical order, without duplicates. */
function checkAscending(made: readonly Value[], json: readonly unknown[]): void {
  for (let i = 1; i < made.length; i++)
    if (compare(made[i - 1], made[i]) >= 0) throw new Mismatch('items in ascending order, each once', json[i]).within(i)
}

function map(key: Shape, of: Shape): Coder {
  return {
    encode: value => {
      const { keys, values } = value as SortedMap<Value, Value>
      return keys.map((k, i) => [coderOf(key).encode(k), coderOf(of).encode(values[i] as Value)])
    },
    text: value => {
      const { keys, values } = value as SortedMap<Value, Value>
      return `[${keys.map((k, i) => `[${coderOf(key).text(k)},${coderOf(of).text(values[i] as Value)}]`).join(',')}]`
    },
    decode: (json, depth) => {
      if (!Array.isArray(json)) throw new Mismatch('a map, as a list of pairs', json)
      if (depth > maxDepth) throw new Mismatch(`at most ${maxDepth} levels`, '…')
      const keys: Value[] = []
      const values: Value[] = []
      for (const [i, pair] of (json as unknown[]).entries()) {
        if (!Array.isArray(pair) || pair.length !== 2) throw new Mismatch('a pair of key and value', pair).within(i)
        keys.push(at(i, () => at(0, () => coderOf(key).decode(pair[0], depth + 1))))
        values.push(at(i, () => at(1, () => coderOf(of).decode(pair[1], depth + 1))))
      }
      checkAscending(keys, json)
      return new SortedMap(keys, values)
    },
  }
}

function record(shape: RecordShape): Coder {
  return fieldsCoder(shape.fields, shape.tag ? shape.name : undefined, shape.name)
}

/** The fields of a record, or of a case, message, signal or timer with its `kind`. */
function fieldsCoder(fields: readonly Field[], kind: string | undefined, typeName: string): Coder {
  const count = fields.length + (kind === undefined ? 0 : 1)
  // Shapes may be recursive, so the coders of the fields are looked up on first use.
  const heads = fields.map(({ name }, i) => `${i === 0 && kind === undefined ? '{' : ','}${JSON.stringify(name)}:`)
  let coders: readonly Coder[] | undefined
  const make = maker<Rec>(...(kind === undefined ? [] : ['kind']), ...fields.map(field => field.name))
  return {
    encode: value => {
      const made: Record<string, Json> = kind === undefined ? {} : { kind }
      const from = value as unknown as Record<string, Value>
      for (const field of fields) made[field.name] = coderOf(field.shape).encode(from[field.name] as Value)
      return made
    },
    text: value => {
      coders ??= fields.map(field => coderOf(field.shape))
      const from = value as unknown as Record<string, Value>
      let text = kind === undefined ? '' : `{"kind":${JSON.stringify(kind)}`
      for (let i = 0; i < fields.length; i++)
        text += (heads[i] as string) + (coders[i] as Coder).text(from[(fields[i] as Field).name] as Value)
      return text === '' ? '{}' : `${text}}`
    },
    decode: (json, depth) => {
      const from = object(json, typeName)
      if (depth > maxDepth) throw new Mismatch(`at most ${maxDepth} levels`, '…')
      if (kind !== undefined && from.kind !== kind) throw new Mismatch(`"${kind}"`, from.kind).within('kind')
      const made: Record<string, Value> = kind === undefined ? {} : { kind }
      for (const { name, shape } of fields) {
        if (!Object.hasOwn(from, name)) throw new Mismatch(`${typeName} with the field ${name}`, json)
        made[name] = at(name, () => coderOf(shape).decode(from[name], depth + 1))
      }
      const names = Object.keys(from)
      if (names.length !== count) {
        const extra = names.find(name => !Object.hasOwn(made, name)) as string
        throw new Mismatch(`no field ${JSON.stringify(extra)} in ${typeName}`, from[extra]).within(extra)
      }
      return make(made)
    },
  }
}

function object(json: unknown, name: string): Record<string, unknown> {
  if (typeof json !== 'object' || json === null || Array.isArray(json))
    throw new Mismatch(`${name}, as an object`, json)
  return json as Record<string, unknown>
}

function plainEnum(shape: EnumShape): Coder {
  const names = new Set(shape.cases.map(one => one.name))
  return plain(`one of ${[...names].join(', ')}`, json => typeof json === 'string' && names.has(json), JSON.stringify)
}

function cases(shape: EnumShape): Coder {
  const byName = new Map(shape.cases.map(one => [one.name, fieldsCoder(one.fields, one.name, one.name)]))
  const kindOf = (value: unknown) => (value as { kind: string }).kind
  return {
    encode: value => (byName.get(kindOf(value)) as Coder).encode(value),
    text: value => (byName.get(kindOf(value)) as Coder).text(value),
    decode: (json, depth) => {
      const from = object(json, shape.name)
      const coder = typeof from.kind === 'string' ? byName.get(from.kind) : undefined
      if (!coder) throw new Mismatch(`one of ${[...byName.keys()].join(', ')}`, from.kind).within('kind')
      return coder.decode(json, depth)
    },
  }
}
