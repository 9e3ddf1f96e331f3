/** The values of cs_error_t, under the names that the machines use in their answers. */
// biome-ignore format: a table of constants
export const errors = {
  Ok: 1, Library: 2, Version: 3, Init: 4, Timeout: 5, TryAgain: 6, InvalidParam: 7, NoMemory: 8, BadHandle: 9,
  Busy: 10, Access: 11, NotExist: 12, NameTooLong: 13, Exist: 14, NoSpace: 15, Interrupt: 16, NameNotFound: 17,
  NoResources: 18, NotSupported: 19, BadOperation: 20, FailedOperation: 21, MessageError: 22, QueueFull: 23,
  BadFlags: 25, TooBig: 26, NoSections: 27, Security: 100,
} as const
export type CsError = keyof typeof errors

/** A request that is shorter than its fields, or that gives a length beyond its end. */
export class MalformedRequest extends Error {}

/** A request, including its header, in the layout of a little-endian 64-bit machine. Every read is bounds-checked. */
export class Request {
  readonly bytes: Buffer

  constructor(bytes: Buffer) {
    this.bytes = bytes
  }

  get id(): number {
    return this.i32(0)
  }

  u8(at: number): number {
    return this.bytes.readUInt8(this.#within(at, 1))
  }

  u16(at: number): number {
    return this.bytes.readUInt16LE(this.#within(at, 2))
  }

  u32(at: number): number {
    return this.bytes.readUInt32LE(this.#within(at, 4))
  }

  i32(at: number): number {
    return this.bytes.readInt32LE(this.#within(at, 4))
  }

  u64(at: number): bigint {
    return this.bytes.readBigUInt64LE(this.#within(at, 8))
  }

  /** Returns a copy. */
  slice(at: number, length: number): Buffer {
    return Buffer.from(this.bytes.subarray(this.#within(at, length), at + length))
  }

  /** Reads exactly `length` bytes, as one character each. */
  latin1(at: number, length: number): string {
    return this.bytes.toString('latin1', this.#within(at, length), at + length)
  }

  /** Reads a NUL-terminated string from a field of `size` bytes. */
  text(at: number, size: number): string {
    return this.latin1(at, size).split('\0', 1)[0] ?? ''
  }

  #within(at: number, length: number): number {
    if (length >= 0 && at + length <= this.bytes.length) return at
    throw new MalformedRequest(`a request of ${this.bytes.length} bytes has no ${length} bytes at offset ${at}`)
  }
}

/** A number or boolean is written as a u32, a bigint as a u64, a string as Latin-1, and a list as an array of u32. */
export type Field = number | boolean | bigint | string | Uint8Array | readonly number[]

/** Encodes a response or an event. `fields` are keyed by their offsets. The header takes 24 bytes. */
export function message(id: number, error: CsError, size = 24, fields: Readonly<Record<number, Field>> = {}): Buffer {
  const bytes = Buffer.alloc(size)
  bytes.writeInt32LE(id, 0)
  bytes.writeInt32LE(size, 8)
  bytes.writeInt32LE(errors[error], 16)
  for (const [offset, value] of Object.entries(fields)) write(bytes, Number(offset), value)
  return bytes
}

/** Converts the answer of a machine to a cs_error_t. */
export function errorOf(answer: { readonly result: string } | { readonly error: string }): CsError {
  if ('error' in answer) return 'Library'
  return Object.hasOwn(errors, answer.result) ? (answer.result as CsError) : 'InvalidParam'
}

function write(bytes: Buffer, at: number, value: Field): void {
  if (typeof value === 'bigint') bytes.writeBigUInt64LE(value, at)
  else if (typeof value === 'string') bytes.write(value, at, 'latin1')
  else if (typeof value !== 'object') bytes.writeUInt32LE(Number(value), at)
  else if (value instanceof Uint8Array) bytes.set(value, at)
  else for (const [i, word] of value.entries()) bytes.writeUInt32LE(word, at + 4 * i)
}
