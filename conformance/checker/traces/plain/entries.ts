import type { NodeId } from '../../../../src/core/machine.ts'
import { show } from '../../../../src/trace/values.ts'
import { choices, type EventKind, eventKinds, isObject, type Mapping, type Members } from './mapping.ts'
import { folded, nodeIn, translated, Unreadable } from './values.ts'

export interface Place {
  readonly file: string
  readonly line: number
}

/** One line of a plain trace. Its values are decoded later, once the node's stack is known. */
export interface Entry extends Place {
  readonly node: NodeId
  readonly event: EventKind
  /** The spec's name for the message, signal or timer. It is empty for other events. */
  readonly name: string
  readonly time: number | undefined
  readonly json: Members
  readonly mapping: Mapping
  /** The entry was converted from an event of a generated node. */
  readonly generated?: true
}

/** A line that cannot be decoded, with its file and line number. */
export class Problem extends Error {
  readonly place: Place
  readonly code: string
  constructor(place: Place, message: string, code = 'TR007') {
    super(message)
    this.place = place
    this.code = code
  }
}

export function reading<T>(place: Place, read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw error instanceof Unreadable ? new Problem(place, error.message) : error
  }
}

export function member({ json, mapping }: Pick<Entry, 'json' | 'mapping'>, key: string): unknown {
  const path = mapping.keys.get(key) ?? key
  if (path === '') return json
  if (Object.hasOwn(json, path)) return json[path]
  const inner = (outer: unknown, name: string) =>
    isObject(outer) && Object.hasOwn(outer, name) ? outer[name] : undefined
  return path.includes('.') ? path.split('.').reduce(inner, json) : undefined
}

function wordIn(json: unknown): string | undefined {
  return typeof json === 'string' || typeof json === 'number' ? String(json) : undefined
}

/** Returns `undefined` for a line that is not an event. `specNames` holds the folded names of the specs' messages and signals. */
export function entryOf(
  json: Members,
  place: Place,
  mapping: Mapping,
  specNames: ReadonlySet<string>,
): Entry | undefined {
  const get = (key: string) => member({ json, mapping }, key)
  const word = wordIn(get('event'))
  if (word === undefined || mapping.events.get(word) === null) return undefined
  const [kind, implied] = (mapping.events.get(word) ?? folded(word).replaceAll(' ', '_')).split(' ')
  const event = eventKinds.find(one => one === kind)
  const hasName = event !== 'start' && event !== 'state' && event !== 'stop' && event !== 'crash'
  const name = hasName ? (implied ?? translated(mapping, wordIn(get('name')) ?? '')) : ''
  // A line with a name from the spec is meant as an event. Skipping it would cause a false rejection of a later line.
  if (name === null || ((!event || get('node') === undefined) && !specNames.has(folded(name)))) return undefined
  if (!event) throw new Unreadable(`unknown event ${show(word)}; ${choices(word, eventKinds)}`)
  if (hasName && name === '') throw new Unreadable(`"${event}" needs a "${mapping.keys.get('name') ?? 'name'}"`)
  if (!isShallow(json, maxDepth)) throw new Unreadable(`values are nested more than ${maxDepth} deep`)
  const [node, time] = [nodeIn(get('node'), mapping, 'node'), timeIn(get('time'))]
  return { file: place.file, line: place.line, node, event, name, time, json, mapping }
}

const maxDepth = 100

function isShallow(json: unknown, levels: number): boolean {
  if (typeof json !== 'object' || json === null) return true
  return levels > 0 && Object.values(json).every(inner => isShallow(inner, levels - 1))
}

/** Milliseconds, or a date as in RFC 3339; one without a zone is taken as UTC. */
function timeIn(json: unknown): number | undefined {
  if (json === undefined || json === null || Number.isFinite(json)) return (json as number | null) ?? undefined
  const [, day, clock, fraction = '0', zone = 'Z'] =
    /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)(?:[.,](\d+))?(Z|[-+]\d\d:?\d\d)?$/.exec(wordIn(json) ?? '') ?? []
  const time = day ? Date.parse(`${day}T${clock}${zone}`) + 1000 * Number(`0.${fraction}`) : Number.NaN
  if (Number.isNaN(time)) throw new Unreadable(`time: expected milliseconds or an RFC 3339 date, found ${show(json)}`)
  return time
}
