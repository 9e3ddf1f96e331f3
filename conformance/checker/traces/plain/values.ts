import type { Named, NodeId } from '../../../../src/core/machine.ts'
import { type EnumShape, type Field, isPlain, type Shape } from '../../../../src/core/shape.ts'
import { List, mapOf, rec, setOf, type Value } from '../../../../src/core/value.ts'
import { decode, show } from '../../../../src/trace/values.ts'
import { choices, isNodeId, isObject, type Mapping } from './mapping.ts'

/** A line cannot be decoded. The verdict is then undetermined, not a rejection. */
export class Unreadable extends Error {}

/** `voted_for`, `VotedFor` and `votedFor` are one name. */
export function folded(name: string): string {
  return name.replace(/[-_]/g, '').toLowerCase()
}

/** Translates a name of the program to the spec's name, or to `null` if the mapping ignores it. */
export function translated({ names }: Mapping, word: string, within?: string): string | null {
  const scoped = within === undefined ? undefined : names.get(`${within}.${word}`)
  const name = scoped === undefined ? names.get(word) : scoped
  return name === undefined ? word : name
}

export function named<T extends { readonly name: string }>(known: readonly T[], name: string): T | undefined {
  return known.find(one => one.name === name) ?? known.find(one => folded(one.name) === folded(name))
}

/** `lack` begins the error message: "Clients has no timer". */
export function required<T extends { readonly name: string }>(known: readonly T[], name: string, lack: string): T {
  const found = named(known, name)
  if (found) return found
  throw new Unreadable(
    `${lack} ${show(name)}; ${choices(
      name,
      known.map(one => one.name),
    )}`,
  )
}

export function nodeIn(json: unknown, { nodes }: Mapping, path: string): NodeId {
  const word = typeof json === 'string' || typeof json === 'number' ? String(json) : ''
  const id = nodes.get(word) ?? (/^\d+$/.test(word) ? Number(word) : undefined)
  if (isNodeId(id)) return id
  throw unfit(path, 'a node id of at least 1, or one of the "nodes" of a mapping', json)
}

function unfit(path: string, expected: string, json: unknown): Unreadable {
  return new Unreadable(`${path}: expected ${expected}, found ${show(json)}`)
}

/**
 * Decodes a value leniently: sets in any order, maps as objects, `null` for empty collections, and records with extra members. Ranges are
 * not checked here, since a number out of range is a wrong value and not a malformed line.
 */
export function valueIn(shape: Shape, json: unknown, mapping: Mapping, path: string): Value {
  switch (shape.kind) {
    case 'node':
      return nodeIn(json, mapping, path)
    case 'option':
      return json === null || json === undefined ? null : valueIn(shape.of, json, mapping, path)
    case 'list':
    case 'set': {
      const items = itemsIn(shape, json, path).map((item, i) => valueIn(shape.of, item, mapping, `${path}[${i}]`))
      return shape.kind === 'set' ? setOf(items) : new List(items)
    }
    case 'map':
      return mapOf(
        pairsIn(shape.key, json, path).map(([key, value]) => [
          valueIn(shape.key, key, mapping, `a key of ${path}`),
          valueIn(shape.of, value, mapping, `${path}[${show(key)}]`),
        ]),
      )
    case 'record':
      return shape.tag ? namedIn(shape, json, mapping, path) : rec(fieldsIn(shape, json, mapping, path))
    case 'enum':
      return caseIn(shape, json, mapping, path)
    default:
      return scalarIn(shape, json, path)
  }
}

interface Fielded {
  readonly name: string
  readonly fields: readonly Field[]
}

/** A message, a signal, a timer or a case. */
export function namedIn(shape: Fielded, json: unknown, mapping: Mapping, path = shape.name): Named {
  return rec({ kind: shape.name, ...fieldsIn(shape, json ?? {}, mapping, path) })
}

function fieldsIn({ name, fields }: Fielded, json: unknown, mapping: Mapping, path: string): Record<string, Value> {
  if (!isObject(json)) throw unfit(path, 'an object', json)
  const given = Object.entries(json).map(([word, value]) => ({ name: translated(mapping, word, name) ?? '', value }))
  return Object.fromEntries(
    fields.map(one => [one.name, valueIn(one.shape, named(given, one.name)?.value, mapping, `${path}.${one.name}`)]),
  )
}

function scalarIn(shape: Shape, json: unknown, path: string): Value {
  if (shape.kind === 'float32' && typeof json === 'number') return Math.fround(json)
  if (shape.kind === 'opaque' && typeof json === 'number') return String(json)
  const read = decode(shape.kind === 'int' ? anyInt : shape, json)
  if ('misfit' in read) throw unfit(path, read.misfit.expected, json)
  return read.value
}

const anyInt: Shape = { kind: 'int' }

function itemsIn({ kind, of }: { kind: string; of: Shape }, json: unknown, path: string): readonly unknown[] {
  if (json === null || Array.isArray(json)) return json ?? []
  if (kind !== 'set' || !isObject(json)) throw unfit(path, 'an array', json)
  // Go represents sets as maps.
  return pairsIn(of, json, path).flatMap(([item, present]) => (present === false ? [] : [item]))
}

function pairsIn(key: Shape, json: unknown, path: string): readonly (readonly unknown[])[] {
  if (isObject(json)) return Object.entries(json).map(([word, value]) => [keyIn(key, word), value])
  if (json === null || (Array.isArray(json) && json.every(pair => Array.isArray(pair) && pair.length === 2)))
    return json ?? []
  throw unfit(path, 'an object, or an array of pairs', json)
}

/** Restores the type of a map's key, which JSON turns into a string. */
function keyIn({ kind }: Shape, word: string): unknown {
  if (kind === 'bool' && /^(true|false)$/.test(word)) return word === 'true'
  return (kind === 'int' || kind === 'duration') && /^-?\d+$/.test(word) ? Number(word) : word
}

function caseIn(shape: EnumShape, json: unknown, mapping: Mapping, path: string): Value {
  const word = isObject(json) ? json.kind : json
  if (typeof word !== 'string' && typeof word !== 'number') throw unfit(path, `a case of ${shape.name}`, json)
  const name = translated(mapping, String(word), shape.name) ?? String(word)
  const found = required(shape.cases, name, `${shape.name} has no case`)
  return isPlain(shape) ? found.name : namedIn(found, isObject(json) ? json : {}, mapping, path)
}
