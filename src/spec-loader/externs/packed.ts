import { decode, textOf } from '../../core/json.ts'
import type { Shape } from '../../core/shape.ts'
import { type Rec, rec, type Value } from '../../core/value.ts'
import { latin1 } from '../../formats/totem/payload.ts'

/*
 * A value of the spec as bytes:
 *
 *     length 4, little endian   of the next
 *     JSON, UTF-8               the value by its shape, as in traces; the body of a message is left out
 *     bytes                     that body
 *
 * Bodies are most of what goes over a connection, and JSON would double them.
 */
const size = 4

/** A value that holds a CPG payload, either directly or in `saying`. */
interface Carrier {
  readonly payload?: Payload
  readonly saying?: { readonly payload: Payload }
}
interface Payload {
  readonly kind: string
  readonly body?: string
}

export function pack(shape: Shape, value: unknown): Uint8Array {
  const body = payloadOf(value)?.body ?? ''
  const head = Buffer.from(textOf(shape, body === '' ? value : withBody(value as Carrier, '')))
  const packed = Buffer.allocUnsafe(size + head.length + body.length)
  packed.writeUInt32LE(head.length, 0)
  head.copy(packed, size)
  packed.write(body, size + head.length, 'latin1')
  return packed
}

/** Returns `undefined` if the bytes do not encode a value of this shape. Never throws. */
export function unpack(shape: Shape, bytes: Uint8Array): Value | undefined {
  const all = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  if (all.length < size) return undefined
  const end = size + all.readUInt32LE(0)
  if (end > all.length) return undefined
  const json = parsed(all.toString('utf8', size, end))
  const read = json === undefined ? { misfit: true } : decode(shape, json)
  if ('misfit' in read) return undefined
  if (end === all.length) return read.value
  // Trailing bytes are valid only if the value has an empty body to take them.
  if (payloadOf(read.value)?.body !== '') return undefined
  return withBody(read.value as Carrier, latin1(all.subarray(end)))
}

/** These two use strings of one character per byte, which is how machines hold bytes. */
export const packedText = (shape: Shape, value: unknown): string => latin1(pack(shape, value))
export const unpackText = (shape: Shape, text: string): Value | undefined => unpack(shape, Buffer.from(text, 'latin1'))

function payloadOf(value: unknown): Payload | undefined {
  const { payload, saying } = value as Carrier
  return payload ?? saying?.payload
}

function withBody(carrier: Carrier, body: string): Rec {
  const { payload, saying } = carrier
  if (payload) return rec({ ...carrier, payload: rec({ ...payload, body }) })
  return rec({ ...carrier, ...(saying && { saying: withBody(saying, body) }) })
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}
