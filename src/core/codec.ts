import { decode, show, textOf } from './json.ts'
import type { AnyMachine, Named } from './machine.ts'
import type { Plain } from './plain.ts'
import type { RecordShape } from './shape.ts'

/** One message to bytes, and back. Framing and who sent it are the transport's business. */
export interface Codec<M extends Named = Named> {
  encode(message: M): Uint8Array
  /** Throws when the bytes are no message. */
  decode(bytes: Uint8Array): M | Plain<M>
}

/** In bytes. */
export const largestMessage = 2 ** 20

/** What the generated types say of machines' signals and messages; of other machines, any name with any fields. */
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

/** The messages of these machines as JSON in UTF-8, in the form that traces have them. */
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

/** A name is all that tells messages apart, so two of one name are refused. */
export function messagesOf(machines: readonly AnyMachine[]): Shapes {
  const all = machines.flatMap(machine => [...machine.receives, ...machine.sends])
  const shapes = byName(all)
  const fields = (shape?: RecordShape) => shape?.fields.map(field => `${field.name}: ${field.shape.kind}`).join()
  const conflict = all.find(shape => fields(shape) !== fields(shapes.get(shape.name)))
  if (conflict) throw new TypeError(`two different messages are called ${conflict.name}: rename one`)
  return shapes
}

/** The shape that the `kind` of something from outside names. */
export function shapeOf(shapes: Shapes, given: unknown): RecordShape {
  const kind = (given as Partial<Named> | null | undefined)?.kind
  const shape = kind === undefined ? undefined : shapes.get(kind)
  if (shape) return shape
  const expected = shapes.size === 0 ? 'none at all' : `one of ${[...shapes.keys()].join(', ')}`
  throw new TypeError(`kind: expected ${expected}, found ${show(kind)}`)
}

/** Throws, with the place and the cause, unless the text is the JSON of one of these. */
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

/** `decode` takes twice as many levels, and counts an option as one: what is written here can always be read. */
const maxDepth = 50

/** Refuses JSON that nests too deep for those who walk it by recursion. */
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
