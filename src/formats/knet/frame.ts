/** One knet datagram (version 1) in plaintext. `node` is its sender. */
export type Frame = Data | Ping | Probe

export interface Data {
  readonly kind: 'data'
  readonly node: number
  /** The message's sequence number, shared by its fragments and by its copies on other links. */
  readonly seq: number
  /** An index into `MODELS`. */
  readonly compression: number
  readonly broadcast: boolean
  readonly fragments: number
  /** From 1; 0 when the message is in one piece. */
  readonly fragment: number
  readonly channel: number
  readonly payload: Uint8Array
}

/** A pong repeats its ping, except for `kind` and `node`. */
export interface Ping {
  readonly kind: 'ping' | 'pong'
  readonly node: number
  readonly link: number
  /** 16 bytes that are opaque to the receiver of the ping. */
  readonly time: Uint8Array
  /** The sequence number of the sender's last message, or 0 before the first. */
  readonly seq: number
  /** Sent by the timer, and not because `seq` has advanced far. */
  readonly timed: boolean
}

/** Path MTU discovery. A reply repeats its probe, except for `kind` and `node`. */
export interface Probe {
  readonly kind: 'probe' | 'probeReply'
  readonly node: number
  readonly link: number
  /** The size of the probe's IP packet. It is read and written little endian, so a reply echoes any sender's bytes unchanged. */
  readonly size: number
}

interface Malformed {
  readonly kind: 'malformed'
  readonly why: 'too short' | 'unknown version' | 'unknown type' | 'no such link' | 'no such fragment'
}

export const MAX_MESSAGE = 65_536
const MAX_LINKS = 8
const DATA_HEADER = 14
export const PING_LENGTH = 26
const PROBE_HEADER = 9
const VERSION = 1
const types = { data: 0, ping: 0x81, pong: 0x82, probe: 0x83, probeReply: 0x84 } as const

/** Never throws. Payload and time are views of `bytes`. */
export function decodeFrame(bytes: Uint8Array): Frame | Malformed {
  if (bytes.length < PROBE_HEADER) return malformed('too short')
  if (bytes[0] !== VERSION) return malformed('unknown version')
  switch (bytes[1]) {
    case types.data:
      return decodeData(bytes)
    case types.ping:
      return decodePing('ping', bytes)
    case types.pong:
      return decodePing('pong', bytes)
    case types.probe:
      return decodeProbe('probe', bytes)
    case types.probeReply:
      return decodeProbe('probeReply', bytes)
    default:
      return malformed('unknown type')
  }
}

/** A probe is filled with zeros up to `length`. */
export function encodeFrame(frame: Frame, length = 0): Buffer {
  switch (frame.kind) {
    case 'data':
      return encodeData(frame)
    case 'ping':
    case 'pong':
      return encodePing(frame)
    default:
      return encodeProbe(frame, length)
  }
}

/** Milliseconds of a monotonic clock as the `struct timespec` that libknet puts into a ping. */
export function pingTime(ms: number): Uint8Array {
  const time = Buffer.alloc(16)
  time.writeUIntLE(Math.floor(ms / 1000), 0, 6)
  time.writeUInt32LE(Math.floor((ms % 1000) * 1e6), 8)
  return time
}

export function pingTimeMs(time: Uint8Array): number {
  const bytes = Buffer.from(time)
  return bytes.readUIntLE(0, 6) * 1000 + bytes.readUInt32LE(8) / 1e6
}

const malformed = (why: Malformed['why']): Malformed => ({ kind: 'malformed', why })
const u8 = (bytes: Uint8Array, at: number) => bytes[at] as number
const u16 = (bytes: Uint8Array, at: number) => (u8(bytes, at) << 8) | u8(bytes, at + 1)

function decodeData(bytes: Uint8Array): Data | Malformed {
  if (bytes.length <= DATA_HEADER) return malformed('too short')
  const fragments = u8(bytes, 11)
  const fragment = fragments === 1 ? 0 : u8(bytes, 12)
  if (fragments !== 1 && (fragment === 0 || fragment > fragments)) return malformed('no such fragment')
  return {
    kind: 'data',
    node: u16(bytes, 2),
    seq: u16(bytes, 6),
    compression: u8(bytes, 8),
    broadcast: bytes[10] !== 0,
    fragments,
    fragment,
    channel: u8(bytes, 13),
    payload: bytes.subarray(DATA_HEADER),
  }
}

function decodePing(kind: Ping['kind'], bytes: Uint8Array): Ping | Malformed {
  if (bytes.length < PING_LENGTH) return malformed('too short')
  const link = u8(bytes, 6)
  if (link >= MAX_LINKS) return malformed('no such link')
  return { kind, node: u16(bytes, 2), link, time: bytes.subarray(7, 23), seq: u16(bytes, 23), timed: bytes[25] !== 0 }
}

function decodeProbe(kind: Probe['kind'], bytes: Uint8Array): Probe | Malformed {
  const link = u8(bytes, 6)
  if (link >= MAX_LINKS) return malformed('no such link')
  return { kind, node: u16(bytes, 2), link, size: u8(bytes, 7) | (u8(bytes, 8) << 8) }
}

/** Allocates an uninitialised frame and writes the six-byte common header. The caller must write every other byte. */
function withHeader({ kind, node }: Frame, length: number): Buffer {
  const bytes = Buffer.allocUnsafe(length)
  bytes[0] = VERSION
  bytes[1] = types[kind]
  bytes.writeUInt16BE(node, 2)
  bytes[4] = 0
  bytes[5] = 0
  return bytes
}

function encodeData(frame: Data): Buffer {
  const bytes = withHeader(frame, DATA_HEADER + frame.payload.length)
  bytes.writeUInt16BE(frame.seq, 6)
  bytes[8] = frame.compression
  bytes[9] = 0
  bytes[10] = Number(frame.broadcast)
  bytes[11] = frame.fragments
  bytes[12] = frame.fragment
  bytes[13] = frame.channel
  bytes.set(frame.payload, DATA_HEADER)
  return bytes
}

function encodePing(frame: Ping): Buffer {
  const bytes = withHeader(frame, PING_LENGTH).fill(0, 6)
  bytes[6] = frame.link
  bytes.set(frame.time, 7)
  bytes.writeUInt16BE(frame.seq, 23)
  bytes[25] = Number(frame.timed)
  return bytes
}

function encodeProbe(frame: Probe, length: number): Buffer {
  const bytes = withHeader(frame, Math.max(length, PROBE_HEADER)).fill(0, 6)
  bytes[6] = frame.link
  bytes.writeUInt16LE(frame.size, 7)
  return bytes
}
