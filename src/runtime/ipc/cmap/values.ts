import { endianness } from 'node:os'

/** cmap_value_types_t, in its order from 1, by the names of corosync-cmapctl(8). */
export const types = ['i8', 'u8', 'i16', 'u16', 'i32', 'u32', 'i64', 'u64', 'flt', 'dbl', 'str', 'bin'] as const
export type Type = (typeof types)[number]
export type IntegerType = Exclude<Type, 'flt' | 'dbl' | 'str' | 'bin'>

/** A value in its wire format: numbers are in the machine's byte order, and a string includes its NUL. */
export interface Value {
  readonly type: Type
  readonly bytes: Buffer
}

export type Entries = ReadonlyMap<string, Value>

/** CMAP_KEYNAME_MINLEN, CMAP_KEYNAME_MAXLEN, and the characters of cmap_keys(7). */
export function isKeyName(name: string): boolean {
  return /^[\w./:-]{3,255}$/.test(name)
}

/** corosync's limit on the size of a value, in bytes. */
export const maxValueSize = 16 * 1024

const widths = { i8: 1, u8: 1, i16: 2, u16: 2, i32: 4, u32: 4, i64: 8, u64: 8, flt: 4, dbl: 8 } as const

/** Validates and copies a client's value; `undefined` if the length does not fit the type. A missing NUL is added to a string. */
export function checkedValue(type: Type, bytes: Uint8Array): Value | undefined {
  if (bytes.length > maxValueSize) return undefined
  if (type !== 'str')
    return type === 'bin' || bytes.length === widths[type]
      ? { type, bytes: unpooledCopy(bytes, bytes.length) }
      : undefined
  const end = bytes.indexOf(0)
  if (end >= 0 && end < bytes.length - 1) return undefined
  return { type, bytes: unpooledCopy(bytes, end < 0 ? bytes.length + 1 : bytes.length) }
}

/** Avoids Buffer's pool, where one stored byte would keep 8 KiB alive. */
function unpooledCopy(bytes: Uint8Array, length: number): Buffer {
  const copy = Buffer.alloc(length)
  copy.set(bytes)
  return copy
}

/** Wraps around as C does. */
export function integer(type: IntegerType, number: number | bigint): Value {
  const bytes = Buffer.alloc(widths[type])
  let rest = BigInt.asUintN(64, BigInt(number))
  for (let i = 0; i < bytes.length; i++, rest >>= 8n) bytes[i] = Number(rest & 0xffn)
  return { type, bytes: endianness() === 'LE' ? bytes : bytes.reverse() }
}

export const u8 = (number: number | boolean): Value => integer('u8', Number(number))
export const u32 = (number: number | boolean): Value => integer('u32', Number(number))
export const u64 = (number: number | bigint): Value => integer('u64', number)

export function str(text: string): Value {
  return { type: 'str', bytes: Buffer.from(`${text}\0`) }
}

export function isInteger(type: Type): type is IntegerType {
  return type[0] === 'i' || type[0] === 'u'
}

/** Returns `undefined` unless the value is an integer. */
export function integerOf({ type, bytes }: Value): bigint | undefined {
  if (!isInteger(type)) return undefined
  const highFirst = endianness() === 'LE' ? [...bytes].reverse() : [...bytes]
  const unsigned = highFirst.reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n)
  return type[0] === 'i' ? BigInt.asIntN(8 * bytes.length, unsigned) : unsigned
}

/** Formats a string or an integer as in corosync.conf. */
export function textOf(value: Value): string | undefined {
  return value.type === 'str' ? value.bytes.toString('utf8', 0, value.bytes.length - 1) : integerOf(value)?.toString()
}

export function sameValue(a: Value | undefined, b: Value | undefined): boolean {
  return a && b ? a.type === b.type && a.bytes.equals(b.bytes) : a === b
}
