import { decode, show, textOf } from './json.ts'
import type { AnyMachine, Named } from './machine.ts'
import type { Plain } from './plain.ts'
import type { RecordShape } from './shape.ts'

/** Encodes and decodes one message. The transport handles framing and identifies the sender. */
export interface Codec<M extends Named = Named> {
  encode(message: M): Uint8Array
  /** Throws if the bytes are not a valid message. */
  decode(bytes: Uint8Array): M | Plain<M>
}

/** The maximum size of an encoded message, in bytes. */
export const largestMessage = 2 ** 20

/** The union of a generated machine's signals or messages. For other machines it allows any name with any fields. */
export type Spoken<M, Part extends 'hears' | 'emits' | 'messages'> = M extends unknown
  ? 'vocabulary' extends keyof M
    ? NonNullable<M['vocabulary']> extends Record<Part, infer Union extends Named>
      ? string extends Union['kind']
        ? Untyped
        : Union
      : Untyped
    : Untyped
  : never
type Untyped = Named & { readonly [field: string]: unknown }

/** Encodes the messages of these machines as UTF-8 JSON, in the same form as traces. */
export function jsonCodec<M extends AnyMachine>(
  machines: readonly M[],
): { encode(message: Spoken<M, 'messages'>): Uint8Array; decode(bytes: Uint8Array): Spoken<M, 'messages'> } {
  const shapes = messagesOf(machines)
  const encoder = new TextEncoder()
  const decoder = new TextDecoder('utf-8', { fatal: true })
  return {
    encode: message => encoder.encode(checkDepth(textOf(shapeOf(shapes, message), message))),
    decode: bytes => {
      if (bytes.length > largestMessage) throw new RangeError(`a message has at most ${largestMessage} bytes`)
      return parseNamed(shapes, decoder.decode(bytes)) as Spoken<M, 'messages'>
    },
  }
}

/** Messages or signals by their names. */
export type Shapes = ReadonlyMap<string, RecordShape>

export function byName(shapes: readonly RecordShape[]): Shapes {
  return new Map(shapes.map(shape => [shape.name, shape]))
}

/** Indexes the machines' messages by name. Throws if two different messages share a name, since only the name identifies them. */
export function messagesOf(machines: readonly AnyMachine[]): Shapes {
  const all = machines.flatMap(machine => [...machine.receives, ...machine.sends])
  const shapes = byName(all)
  const fields = (shape?: RecordShape) => shape?.fields.map(field => `${field.name}: ${field.shape.kind}`).join()
  const conflict = all.find(shape => fields(shape) !== fields(shapes.get(shape.name)))
  if (conflict) throw new TypeError(`two different messages are called ${conflict.name}: rename one`)
  return shapes
}

/** Looks up the shape named by the `kind` of an untrusted value. Throws if there is none. */
export function shapeOf(shapes: Shapes, given: unknown): RecordShape {
  const kind = (given as Partial<Named> | null | undefined)?.kind
  const shape = kind === undefined ? undefined : shapes.get(kind)
  if (shape) return shape
  const expected = shapes.size === 0 ? 'none at all' : `one of ${[...shapes.keys()].join(', ')}`
  throw new TypeError(`kind: expected ${expected}, found ${show(kind)}`)
}

/** Parses the JSON of a message or signal. Throws with the path and the cause if it matches none of the shapes. */
export function parseNamed(shapes: Shapes, text: string): Named {
  const json = parseShallow(text)
  const shape = shapeOf(shapes, json)
  const read = decode(shape, json)
  if ('value' in read) return read.value as Named
  const { path, expected, found } = read.misfit
  throw new TypeError(`${[shape.name, ...path].join('.')}: expected ${expected}, found ${found}`)
}

export function parseShallow(text: string): unknown {
  return JSON.parse(checkDepth(text))
}

/** `decode` allows twice as many levels but counts an option as a level, so every encoded message can be decoded. */
const maxDepth = 50

/** Throws if the JSON is nested too deeply for recursive traversal. Otherwise returns the text. */
function checkDepth(text: string): string {
  let depth = 0
  let quoted = false
  for (let i = 0; i < text.length; i++) {
    const char = text[i]
    if (char === '\\') i++
    else if (char === '"') quoted = !quoted
    else if (quoted) continue
    else if (char === ']' || char === '}') depth--
    else if ((char === '[' || char === '{') && ++depth > maxDepth)
      throw new RangeError(`values are nested more than ${maxDepth} levels deep`)
  }
  return text
}
