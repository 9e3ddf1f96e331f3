import type { AnyMachine, Named } from '../../core/machine.ts'
import type { EnumShape } from '../../core/shape.ts'
import { pack, unpack } from '../../specs/externs/packed.ts'

/** The messages that a machine takes, as bytes. */
export interface MessageCodec {
  readonly encode: (message: Named) => Uint8Array
  /** Nothing, when it is none of them. Never throws. */
  readonly decode: (bytes: Uint8Array) => Named | undefined
}

export function codecOf({ name, receives }: Pick<AnyMachine, 'name' | 'receives'>): MessageCodec {
  const shape: EnumShape = { kind: 'enum', name, cases: receives.map(one => ({ name: one.name, fields: one.fields })) }
  // What goes to many satellites goes to one right after the other: it is encoded once.
  let last: { readonly message: Named; readonly bytes: Uint8Array } | undefined
  return {
    encode: message => {
      if (last?.message !== message) last = { message, bytes: pack(shape, message) }
      return last.bytes
    },
    decode: bytes => unpack(shape, bytes) as Named | undefined,
  }
}
