import type { AnyMachine, Named } from '../../core/machine.ts'
import type { EnumShape } from '../../core/shape.ts'
import { pack, unpack } from '../../spec-loader/externs/packed.ts'

/** Encodes and decodes the messages that a machine receives. */
export interface MessageCodec {
  readonly carries: (message: Named) => boolean
  readonly encode: (message: Named) => Uint8Array
  /** Returns `undefined` for invalid bytes. Never throws. */
  readonly decode: (bytes: Uint8Array) => Named | undefined
}

export function codecOf({ name, receives }: Pick<AnyMachine, 'name' | 'receives'>): MessageCodec {
  const shape: EnumShape = { kind: 'enum', name, cases: receives.map(one => ({ name: one.name, fields: one.fields })) }
  // A message for many satellites is sent to them in succession, so caching the last one encodes it only once.
  let last: { readonly message: Named; readonly bytes: Uint8Array } | undefined
  const kinds = new Set(receives.map(one => one.name))
  return {
    carries: message => kinds.has(message.kind),
    encode: message => {
      // The bytes are copied: a slice of Buffer's pool would keep 8 KiB alive while it is queued for a slow peer.
      if (last?.message !== message) last = { message, bytes: new Uint8Array(pack(shape, message)) }
      return last.bytes
    },
    decode: bytes => unpack(shape, bytes) as Named | undefined,
  }
}
