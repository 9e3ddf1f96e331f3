import { createHmac, timingSafeEqual } from 'node:crypto'

/** The header of every booth 1.0 message. `cmd`, `request`, `reason` and `result` are four-character codes, or empty. */
interface Header {
  readonly from: number
  readonly cmd: string
  readonly request: string
  readonly options: number
  readonly reason: string
  readonly result: string
}

/** A ticket message, between members or from a client. */
export interface Datagram extends Header {
  readonly ticket: string
  /** A member's id, or `noOne`. */
  readonly leader: number
  readonly term: number
  /** In seconds or milliseconds, depending on the configuration. */
  readonly validFor: number
}

export interface Stamp {
  readonly seconds: number
  readonly microseconds: number
}

interface Key {
  readonly bytes: Uint8Array
  readonly stamp: Stamp
}

type Refused = { readonly refused: string }

export const noOne = 0xffff_ffff
/** In bytes. */
export const sizes = { header: 48, ticket: 76, name: 64, mac: 28 } as const
const [magic, version, sha1] = [0x5f1b_a08c, 0x0001_0003, 2]

// Reasons for dropping a message are also the names of counters in `muster status --json`.
export const staleTimestamp = 'too old, or clocks differ'
const wrongSize = 'no ticket message by its size'
const faults: Readonly<Record<string, readonly ['malformed' | 'unauthenticated', cause: string]>> = {
  [wrongSize]: ['malformed', 'it has the size of no booth message'],
  'not of booth 1.0': ['malformed', 'its magic number or version is not that of booth 1.0'],
  'its length is another': ['malformed', 'its length field is wrong'],
  'not authenticated': ['unauthenticated', 'it has no MAC; has the sender an authfile?'],
  'not authentic': ['unauthenticated', 'its MAC is wrong; has the sender the same authfile?'],
  [staleTimestamp]: [
    'unauthenticated',
    'its timestamp is off by more than maxtimeskew: a replay, or the clocks differ',
  ],
}

export function faultOf(refused: string): 'malformed' | 'unauthenticated' | 'invalid' {
  return faults[refused]?.[0] ?? 'invalid'
}

/** Converts the reason for dropping a message to a text for the log. */
export function causeOf(refused: string): string {
  return faults[refused]?.[1] ?? refused
}

export function stampAt(ms: number): Stamp {
  return { seconds: Math.floor(ms / 1000), microseconds: Math.floor((ms % 1000) * 1000) }
}

/** `trailer` follows the MAC, which does not cover it. */
export function encodeMessage(header: Header, body: Uint8Array, key?: Key, trailer = ''): Buffer {
  const signed = sizes.header + body.length
  const end = signed + (key ? sizes.mac : 0)
  const bytes = Buffer.alloc(end + Buffer.byteLength(trailer))
  const head = [key ? 1 : 0, key?.stamp.seconds ?? 0, key?.stamp.microseconds ?? 0, magic, version, header.from]
  for (const [i, value] of [...head, bytes.length].entries()) bytes.writeUInt32BE(value, 4 * i)
  const { cmd, request, options, reason, result } = header
  for (const [i, text] of [cmd, request, '', reason, result].entries()) bytes.write(text, 28 + 4 * i, 4, 'latin1')
  bytes.writeUInt32BE(options, 36)
  bytes.set(body, sizes.header)
  if (key) {
    bytes.writeUInt32BE(sha1, signed)
    macOf(bytes.subarray(0, signed), key.bytes).copy(bytes, signed + 4)
  }
  bytes.write(trailer, end)
  return bytes
}

/** Decodes a message whose body has `size` bytes. With a key, no field is returned unless the MAC is valid. */
export function decodeMessage(
  given: Uint8Array,
  size: number,
  key?: Uint8Array,
): { readonly header: Header; readonly body: Buffer; readonly stamp: Stamp } | Refused {
  const bytes = Buffer.from(given.buffer, given.byteOffset, given.byteLength)
  const signed = sizes.header + size
  if (bytes.length !== signed && bytes.length !== signed + sizes.mac) return { refused: wrongSize }
  const word = (at: number): number => bytes.readUInt32BE(at)
  if (word(12) !== magic || word(16) !== version) return { refused: 'not of booth 1.0' }
  if (word(24) !== bytes.length) return { refused: 'its length is another' }
  if (key) {
    if (bytes.length === signed || word(signed) !== sha1) return { refused: 'not authenticated' }
    if (!timingSafeEqual(macOf(bytes.subarray(0, signed), key), bytes.subarray(signed + 4, signed + 24)))
      return { refused: 'not authentic' }
  }
  const text = (at: number): string => (word(at) === 0 ? '' : bytes.toString('latin1', at, at + 4))
  return {
    header: { from: word(20), cmd: text(28), request: text(32), options: word(36), reason: text(40), result: text(44) },
    body: bytes.subarray(sizes.header, signed),
    stamp: { seconds: word(4), microseconds: word(8) },
  }
}

export function encodeDatagram(message: Datagram, key?: Key): Buffer {
  const body = Buffer.alloc(sizes.ticket)
  body.write(message.ticket, 0, sizes.name - 1, 'latin1')
  for (const [i, value] of [message.leader, message.term, message.validFor].entries())
    body.writeUInt32BE(value, sizes.name + 4 * i)
  return encodeMessage(message, body, key)
}

/** Never throws: any input gives a message or a reason for refusing it. */
export function decodeDatagram(
  given: Uint8Array,
  key?: Uint8Array,
): { readonly message: Datagram; readonly stamp: Stamp } | Refused {
  const read = decodeMessage(given, sizes.ticket, key)
  if ('refused' in read) return read
  const { header, body, stamp } = read
  const ticket = terminated(body, 0, sizes.name)?.toString('latin1')
  if (ticket === undefined) return { refused: 'the name of its ticket does not end' }
  const word = (i: number): number => body.readUInt32BE(sizes.name + 4 * i)
  return { message: { ...header, ticket, leader: word(0), term: word(1), validFor: word(2) }, stamp }
}

/** A datagram of Muster's own, with a payload of any size after the ticket's name. */
export interface Extension {
  readonly from: number
  readonly ticket: string
  readonly payload: Uint8Array
}

const extensionCommand = 'Stmt'

export function isExtension(bytes: Uint8Array): boolean {
  return String.fromCharCode(...bytes.subarray(28, 32)) === extensionCommand
}

export function encodeExtension({ from, ticket, payload }: Extension, key?: Key): Buffer {
  const name = Buffer.alloc(sizes.name)
  name.write(ticket, 0, sizes.name - 1, 'latin1')
  const header = { from, cmd: extensionCommand, request: '', options: payload.length, reason: '', result: '' }
  return encodeMessage(header, Buffer.concat([name, payload]), key)
}

export function decodeExtension(
  given: Uint8Array,
  key?: Uint8Array,
): { readonly message: Extension; readonly stamp: Stamp } | Refused {
  if (given.length < sizes.header) return { refused: wrongSize }
  const read = decodeMessage(given, sizes.name + new DataView(given.buffer, given.byteOffset).getUint32(36), key)
  if ('refused' in read) return read
  const { header, body, stamp } = read
  const ticket = terminated(body, 0, sizes.name)?.toString('latin1')
  if (ticket === undefined) return { refused: 'the name of its ticket does not end' }
  return { message: { from: header.from, ticket, payload: body.subarray(sizes.name) }, stamp }
}

/** The bytes of a field before its NUL, if it has one. */
export function terminated(body: Buffer, at: number, size: number): Buffer | undefined {
  const end = body.indexOf(0, at)
  return end < 0 || end >= at + size ? undefined : body.subarray(at, end)
}

/** Reads the sender's id without authenticating it. Returns 0 if there is no header. */
export function claimedSender(bytes: Uint8Array): number {
  return bytes.length < sizes.header ? 0 : new DataView(bytes.buffer, bytes.byteOffset).getUint32(20)
}

function macOf(bytes: Buffer, key: Uint8Array): Buffer {
  return createHmac('sha1', key).update(bytes).digest()
}
