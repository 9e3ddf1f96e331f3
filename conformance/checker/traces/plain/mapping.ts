import type { NodeId } from '../../../../src/core/machine.ts'
import { nearest } from '../../../../src/formats/nearest.ts'
import { firstError, offsetOf } from '../../../../src/trace/json-offset.ts'
import { type JsonPath, show } from '../../../../src/trace/values.ts'

export const eventKinds = ['start', 'receive', 'timer', 'signal', 'send', 'emit', 'state', 'stop', 'crash'] as const
export type EventKind = (typeof eventKinds)[number]

export const keyNames = [
  ...['node', 'event', 'name', 'fields', 'from', 'to', 'state', 'time'],
  ...['left', 'model', 'group', 'config', 'kept'],
] as const as readonly string[]

/** Translates a program's names to those of its spec. `null` marks a name that has no counterpart. */
export interface Mapping {
  readonly model?: string | undefined
  /** The dotted path of each key within a line. An empty path is the line itself. */
  readonly keys: ReadonlyMap<string, string>
  /** Maps to an event, or to an event and a name: `emit Leading`. */
  readonly events: ReadonlyMap<string, string | null>
  readonly nodes: ReadonlyMap<string, NodeId>
  /** Messages, signals, timers, phases, cases and fields; `Ask.n` is `n` in `Ask` alone. */
  readonly names: ReadonlyMap<string, string | null>
}

export const noMapping: Mapping = { keys: new Map(), events: new Map(), nodes: new Map(), names: new Map() }

export type Members = Readonly<Record<string, unknown>>

export function isObject(json: unknown): json is Members {
  return typeof json === 'object' && json !== null && !Array.isArray(json)
}

export function isNodeId(json: unknown): json is NodeId {
  return Number.isInteger(json) && (json as number) >= 1 && (json as number) <= 0xffff_ffff
}

/** The hint that follows the report of an unknown name. */
export function choices(word: string, known: readonly string[]): string {
  const near = nearest(word, known)
  if (near !== undefined) return `did you mean ${near}?`
  return known.length > 0 ? `it has ${[...new Set(known)].join(', ')}` : 'it has none'
}

const sections: Readonly<Record<string, readonly [expected: string, fits: (json: unknown) => boolean]>> = {
  keys: ['a string such as "msg.type"', json => typeof json === 'string'],
  events: [
    `null or one of ${eventKinds.join(', ')}`,
    json => json === null || (typeof json === 'string' && eventKinds.some(kind => kind === json.split(' ')[0])),
  ],
  nodes: ['a node id of at least 1', isNodeId],
  names: ['a name of the spec, or null', json => json === null || typeof json === 'string'],
}

/** Parses a mapping, or returns an error message with its line and column. */
export function parseMapping(text: string, file: string): Mapping | string {
  const at = (offset: number, why: string) => {
    const lines = text.slice(0, offset).split('\n')
    return `${file}:${lines.length}:${(lines.at(-1)?.length ?? 0) + 1}: ${why}`
  }
  let json: unknown
  try {
    json = JSON.parse(text)
  } catch {
    return at(firstError(text), 'not JSON')
  }
  if (!isObject(json)) return at(0, 'a mapping must be a JSON object')
  const [wrong] = mistakesIn(json)
  if (wrong) return at(offsetOf(text, wrong[0]), wrong[1])
  const section = <T>(name: string) => new Map(Object.entries((json[name] ?? {}) as Record<string, T>))
  const model = json.model as string | undefined
  return { model, keys: section('keys'), events: section('events'), nodes: section('nodes'), names: section('names') }
}

function* mistakesIn({ model = '', ...rest }: Members): Generator<[JsonPath, string]> {
  if (typeof model !== 'string') yield [['model'], 'expected the name of a model']
  for (const [name, members] of Object.entries(rest)) {
    const section = Object.hasOwn(sections, name) ? sections[name] : undefined
    if (!section)
      return yield [[name], `a mapping has no ${show(name)}; ${choices(name, ['model', ...Object.keys(sections)])}`]
    if (!isObject(members)) return yield [[name], 'expected an object']
    for (const [word, value] of Object.entries(members)) {
      if (name === 'keys' && !keyNames.includes(word))
        yield [[name, word], `a line has no key ${show(word)}; ${choices(word, keyNames)}`]
      if (!section[1](value)) yield [[name, word], `expected ${section[0]}`]
    }
  }
}
