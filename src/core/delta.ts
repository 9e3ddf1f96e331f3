import { decode, encode, type Json } from './json.ts'
import { type Field, isPlain, type Shape } from './shape.ts'
import { key, List, mapOf, rec, type SortedMap, same, type Value } from './value.ts'

/*
 * The difference between two values of one shape (run-time type), as JSON. The journal of durable state and the replication of the
 * CIB use it. A delta of a text, list or map is a sequence of runs, each of which copies old content or gives new content.
 *
 *     any value    {"=": value}
 *     int          new minus old, so that indices which shift together have equal deltas and compress well
 *     record       {field: delta, …}
 *     text         [[start, length] | "new text", …]
 *     list, map    [[skip, count] | [skip, 1, delta] | {"=": item}, …]; `skip` counts from the end of the run before
 */

type Fields = Readonly<Record<string, Value>>
type Pairs = SortedMap<Value, Value>

/** Computes the delta from `before` to `after`. Fields and items that both share are not traversed. */
export function deltaOf(shape: Shape, before: Value, after: Value): Json {
  if (before !== null && after !== null) {
    if (shape.kind === 'option') return deltaOf(shape.of, before, after)
    if (shape.kind === 'text' && (after as string).length > 64) return textDelta(before as string, after as string)
    if (shape.kind === 'int' && Math.abs(Number(after) - Number(before)) < 2 ** 31)
      return Number(after) - Number(before)
    if (shape.kind === 'list' || shape.kind === 'map')
      return listDelta(itemShape(shape), itemsOf(before), itemsOf(after))
    const [old, now] = [before, after] as unknown as [Fields, Fields]
    const fields = fieldsOf(shape, old)
    if (fields && fields === fieldsOf(shape, now)) {
      const delta: Record<string, Json> = {}
      for (const { name, shape: inner } of fields)
        if (!same(old[name], now[name])) delta[name] = deltaOf(inner, old[name] as Value, now[name] as Value)
      return delta
    }
  }
  return { '=': encode(shape, after) }
}

/** Applies a delta, or returns `undefined` if it does not fit. The result shares unchanged parts with `before`. */
export function withDelta(shape: Shape, before: Value, delta: unknown): Value | undefined {
  try {
    return applyDelta(shape, before, delta)
  } catch (error) {
    if (error instanceof DeltaMismatch) return undefined
    throw error
  }
}

/**
 * Applies a delta to the JSON of a value. It needs no shape, so a release whose types have changed can still replay an older journal.
 * Throws if the delta does not fit.
 */
export function jsonWithDelta(before: Json, delta: unknown): Json {
  if (typeof delta === 'number') return Number(before) + delta
  expect(typeof delta === 'object' && delta !== null)
  if ('=' in delta) return asPair(delta['='] as Json)
  if (typeof before === 'string') return applyTextDelta(before, delta)
  if (Array.isArray(delta)) return applyListDelta<Json>(before as readonly Json[], delta, jsonWithDelta)
  const made = { ...(before as Record<string, Json>) }
  for (const [name, inner] of Object.entries(delta)) made[name] = jsonWithDelta(made[name] as Json, inner)
  return asPair(made)
}

/** A delta treats a map entry as the record `{0: key, 1: value}`. This turns such a record back into the array `[key, value]`. */
const asPair = (json: Json): Json =>
  typeof json === 'object' && json !== null && 0 in json ? Object.values(json) : json

/** Compares two texts in pieces that end with a newline or a full stop. Their common suffix is always copied by range. */
export function textDelta(before: string, after: string): Json {
  const shorter = Math.min(before.length, after.length)
  let [head, tail] = [0, 0]
  while (tail < shorter && before.charCodeAt(before.length - 1 - tail) === after.charCodeAt(after.length - 1 - tail))
    tail++
  while (head < shorter - tail && before.charCodeAt(head) === after.charCodeAt(head)) head++
  while (head > 0 && !'.\n'.includes(before.charAt(head - 1))) head--
  const piecesOf = (text: string) => text.slice(head, text.length - tail).matchAll(/[^.\n]*[.\n]|[^.\n]+/g)
  const offsets = new Map([...piecesOf(before)].map(({ 0: piece, index }) => [piece, head + index]))
  const runs: (string | [number, number])[] = [[0, head]]
  for (const { 0: piece } of piecesOf(after)) {
    const [at, last] = [offsets.get(piece), runs.at(-1)]
    // Each piece of `before` is copied at most once, which bounds the size of the result.
    offsets.delete(piece)
    if (Array.isArray(last) && last[0] + last[1] === at) last[1] += piece.length
    else runs.push(at === undefined ? piece : [at, piece.length])
  }
  return [...runs, [before.length - tail, tail]]
}

/** A part of a text: itself, or its offset and length in the text that the delta applies to. */
export type TextRun = string | readonly [start: number, length: number]

/** The text delta that has the effect of `first` and then `second`. */
export function joinedTextDelta(first: readonly TextRun[], second: readonly TextRun[]): TextRun[] {
  const runs: TextRun[] = []
  function add(run: TextRun): void {
    const last = runs.at(-1)
    if (typeof run === 'string' && typeof last === 'string') runs[runs.length - 1] = last + run
    else if (typeof run === 'object' && typeof last === 'object' && last[0] + last[1] === run[0])
      runs[runs.length - 1] = [last[0], last[1] + run[1]]
    else runs.push(run)
  }
  function copy(start: number, end: number): void {
    let at = 0
    for (const run of first) {
      const length = typeof run === 'string' ? run.length : run[1]
      const [from, to] = [Math.max(0, start - at), Math.min(length, end - at)]
      if (from < to) add(typeof run === 'string' ? run.slice(from, to) : [run[0] + from, to - from])
      at += length
    }
  }
  for (const run of second)
    if (typeof run === 'string') add(run)
    else copy(run[0], run[0] + run[1])
  return runs
}

function listDelta(shape: Shape, before: readonly Value[], after: readonly Value[]): Json {
  const runs: Json[] = []
  const used = new Uint8Array(before.length)
  let offsets: ReadonlyMap<string, number> | undefined
  let run: [number, number] | undefined
  let next = 0
  function sourceIndex(item: Value): number | undefined {
    const expected = before[next]
    if (expected === item || (expected !== undefined && identityOf(expected) === identityOf(item))) return next
    offsets ??= new Map(before.map((one, at) => [identityOf(one), at] as const).reverse())
    return offsets.get(identityOf(item))
  }
  for (const item of after) {
    const at = sourceIndex(item)
    if (at === undefined || used[at]) {
      runs.push({ '=': encode(shape, item) })
      continue
    }
    if (!same(before[at], item)) runs.push([at - next, 1, deltaOf(shape, before[at] as Value, item)])
    else if (run && run === runs.at(-1) && at === next) run[1]++
    else {
      run = [at - next, 1]
      runs.push(run)
    }
    used[at] = 1
    next = at + 1
  }
  return runs
}

/** Guesses an item's identity from its first field, such as a name. A wrong guess only makes the delta larger. */
function identityOf(value: Value): string {
  if (typeof value !== 'object' || value === null) return key(value)
  if (!(Symbol.iterator in value))
    for (const name in value) if (name !== 'kind') return identityOf((value as unknown as Fields)[name] as Value)
  return ''
}

function fieldsOf(shape: Shape, value: Fields): readonly Field[] | undefined {
  if (shape.kind === 'record') return shape.fields
  return shape.kind === 'enum' && !isPlain(shape) ? shape.cases.find(one => one.name === value.kind)?.fields : undefined
}

const pairShapes = new WeakMap<Shape, Shape>()

/** A map is compared as the list of its pairs. */
function itemShape(shape: Extract<Shape, { readonly of: Shape }>): Shape {
  if (shape.kind !== 'map') return shape.of
  const fields = [
    { name: '0', shape: shape.key },
    { name: '1', shape: shape.of },
  ]
  if (!pairShapes.has(shape)) pairShapes.set(shape, { kind: 'record', name: 'pair', tag: false, fields })
  return pairShapes.get(shape) as Shape
}

function itemsOf(value: Value): readonly Value[] {
  return value instanceof List ? value.items : [...(value as Pairs)].map(([k, v]) => rec({ 0: k, 1: v }))
}

class DeltaMismatch extends Error {}

function expect(condition: unknown): asserts condition {
  if (!condition) throw new DeltaMismatch()
}

function decoded(shape: Shape, json: unknown): Value {
  const read = decode(shape, json)
  expect('value' in read)
  return read.value
}

function applyDelta(shape: Shape, before: Value, delta: unknown): Value {
  if (typeof delta === 'object' && delta !== null && '=' in delta) return decoded(shape, delta['='])
  expect(before !== null)
  switch (shape.kind) {
    case 'option':
      return applyDelta(shape.of, before, delta)
    case 'int':
      expect(typeof delta === 'number')
      return decoded(shape, Number(before) + delta)
    case 'text':
      return applyTextDelta(before as string, delta)
    case 'list':
      return new List(applyListDelta(itemsOf(before), delta, (item, inner) => applyDelta(shape.of, item, inner)))
    case 'map': {
      const pairs = applyListDelta(itemsOf(before), delta, (item, inner) => applyDelta(itemShape(shape), item, inner))
      return mapOf(pairs.map(pair => Object.values(pair as object) as [Value, Value]))
    }
    default: {
      const made = { ...(before as unknown as Fields) }
      const fields = fieldsOf(shape, made)
      expect(fields && typeof delta === 'object' && delta !== null)
      for (const [name, inner] of Object.entries(delta)) {
        const field = fields.find(one => one.name === name)
        expect(field)
        made[name] = applyDelta(field.shape, made[name] as Value, inner)
      }
      return rec(made)
    }
  }
}

/** Returns a check that each range lies within `length`, and that the ranges together do not exceed it. */
function rangeChecker(length: number): (start: number, count: number) => void {
  let left = length
  return (start, count) => {
    expect(Number.isInteger(start) && Number.isInteger(count) && start >= 0 && count >= 0)
    left -= count
    expect(start + count <= length && left >= 0)
  }
}

function applyTextDelta(before: string, delta: unknown): string {
  expect(Array.isArray(delta))
  const check = rangeChecker(before.length)
  const pieces = delta.map((run: unknown) => {
    if (typeof run === 'string') return run
    expect(Array.isArray(run))
    check(run[0], run[1])
    return before.slice(run[0], run[0] + run[1])
  })
  return pieces.join('')
}

function applyListDelta<T>(before: readonly T[], delta: unknown, apply: (item: T | null, delta: unknown) => T): T[] {
  expect(Array.isArray(delta))
  const check = rangeChecker(before.length)
  let next = 0
  return delta.flatMap((run: unknown) => {
    if (!Array.isArray(run)) return [apply(null, run)]
    const [skip, count, inner] = run
    expect(typeof skip === 'number' && (inner === undefined || count === 1))
    const start = next + skip
    check(start, count)
    next = start + count
    return inner === undefined ? before.slice(start, next) : [apply(before[start] as T, inner)]
  })
}
