import { constants, gunzipSync } from 'node:zlib'
import { BadCapture, type Frame, maxPacketSize, supportedLinkTypes } from './frame.ts'
import { type Direction, ipPayloadOf } from './link-layer.ts'
import { pcapngFrames } from './pcapng.ts'
import { type Endpoint, reassembler } from './udp.ts'

export type { Direction } from './link-layer.ts'
export type { Endpoint } from './udp.ts'

/** One UDP datagram, reassembled if it was fragmented. */
export interface Datagram {
  /** The capture time of its last fragment, in microseconds since 1970, rounded down. 0 if the file has no timestamp. */
  readonly time: number
  /** On Linux "any" captures only. */
  readonly direction?: Direction
  /** The capturing host's interface index (SLL2), or else the interface id of a pcapng file. */
  readonly interface?: number
  readonly from: Endpoint
  readonly to: Endpoint
  /** For an unfragmented datagram this is a view of the file, so copy it to retain it. */
  readonly payload: Uint8Array
  /** The index in the file, from 0, of the packet that completed it. */
  readonly index: number
}

/** An error in a capture file. The offset is in bytes of the decompressed file. */
export interface CaptureFault {
  readonly error: string
  readonly offset: number
  /** The file is merely truncated, as when the capturing program was killed. The preceding packets are valid. */
  readonly cutOff: boolean
}

/** Counters that are updated as a capture is read. */
export interface CaptureTally {
  packets: number
  datagrams: number
  /** Packets of other protocols or unsupported link types. */
  others: number
  /** Packets that were captured only in part. */
  cutOff: number
  malformed: number
  /** Datagrams of which fragments are missing. */
  unfinished: number
}

export const emptyTally = (): CaptureTally => ({
  packets: 0,
  datagrams: 0,
  others: 0,
  cutOff: 0,
  malformed: 0,
  unfinished: 0,
})

/** A gzipped file that expands to more bytes is rejected. */
const maxUnpackedSize = 2 ** 30

/**
 * Yields the UDP datagrams of a pcap or pcapng file, gzipped or not, in either byte order. It supports IPv4 and IPv6 over Linux "any"
 * (SLL, SLL2), Ethernet with or without VLAN tags, raw IP and BSD loopback. A fault is yielded last, after every readable datagram.
 * Never throws. The decompressed file is the only large allocation.
 */
export function* readCapture(file: Uint8Array, tally: CaptureTally = emptyTally()): Generator<Datagram | CaptureFault> {
  try {
    const { bytes, whole } = unpacked(file)
    yield* datagramsOf(bytes, tally)
    if (!whole) throw new BadCapture('truncated at the end of its gzip stream', bytes.byteLength, true)
  } catch (error) {
    if (!(error instanceof BadCapture)) throw error
    yield { error: error.message, offset: error.offset, cutOff: error.cutOff }
  }
}

/** How much of a file `isCapture` looks at, in bytes. */
export const captureHead = 4_096
const magics = [0x0a0d0d0a, 0xa1b2c3d4, 0xd4c3b2a1, 0xa1b23c4d, 0x4d3cb2a1]

/** Whether a file that begins like this is a pcap or pcapng, gzipped or not, as far as its first four bytes tell. */
export function isCapture(head: Uint8Array): boolean {
  const bytes = head[0] === 0x1f && head[1] === 0x8b ? unpackedHead(head) : head
  if (bytes.byteLength < 4) return false
  return magics.includes(new DataView(bytes.buffer, bytes.byteOffset, 4).getUint32(0))
}

function unpackedHead(head: Uint8Array): Uint8Array {
  try {
    return gunzipSync(head.subarray(0, captureHead), { finishFlush: constants.Z_SYNC_FLUSH })
  } catch {
    return new Uint8Array()
  }
}

/** `whole` is false if the gzip stream is truncated. */
function unpacked(file: Uint8Array, whole = true): { readonly bytes: Uint8Array; readonly whole: boolean } {
  const finishFlush = whole ? constants.Z_FINISH : constants.Z_SYNC_FLUSH
  try {
    const packed = file[0] === 0x1f && file[1] === 0x8b
    const bytes = packed ? gunzipSync(file, { maxOutputLength: maxUnpackedSize, finishFlush }) : file
    // A plain Uint8Array, because `slice` on a Buffer does not copy.
    return { bytes: new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength), whole }
  } catch (error) {
    if (whole && (error as NodeJS.ErrnoException).code === 'Z_BUF_ERROR') return unpacked(file, false)
    throw new BadCapture(`gzip: ${(error as Error).message}`, 0)
  }
}

function* datagramsOf(bytes: Uint8Array, tally: CaptureTally): Generator<Datagram> {
  const fragments = reassembler()
  for (const frame of framesOf(bytes)) {
    tally.packets++
    const carried = ipPayloadOf(frame)
    const found = carried === undefined ? 'not UDP' : fragments.take(carried, frame.time)
    tally.unfinished = fragments.unfinished()
    if (typeof found !== 'string') {
      tally.datagrams++
      const { bytes: _, ...origin } = carried as Exclude<typeof carried, undefined>
      yield { time: frame.time, ...origin, ...found, index: frame.index }
    } else if (found === 'not UDP') tally.others++
    else if (found === 'cut off') tally.cutOff++
    else if (found === 'malformed') tally.malformed++
  }
}

/** Iterates over the packets of a pcap or pcapng file. Throws `BadCapture` at the first invalid or truncated part. */
function framesOf(bytes: Uint8Array): Iterable<Frame> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  if (bytes.byteLength < 4) throw new BadCapture('too short for a capture', bytes.byteLength)
  if (view.getUint32(0, true) === 0x0a0d0d0a) return pcapngFrames(bytes, view)
  for (const little of [true, false]) {
    const magic = view.getUint32(0, little)
    if (magic === 0xa1b2c3d4) return pcapFrames(bytes, view, little, 1)
    if (magic === 0xa1b23c4d) return pcapFrames(bytes, view, little, 1000)
  }
  throw new BadCapture('neither pcap nor pcapng', 0)
}

/** `unit` is the number of timestamp ticks in a microsecond. */
function* pcapFrames(bytes: Uint8Array, view: DataView, little: boolean, unit: number): Generator<Frame> {
  if (bytes.byteLength < 24) throw new BadCapture('truncated in the file header', bytes.byteLength)
  const major = view.getUint16(4, little)
  if (major !== 2) throw new BadCapture(`pcap version ${major}, not 2`, 4)
  const linkType = view.getUint16(little ? 20 : 22, little)
  if (!supportedLinkTypes.has(linkType)) throw new BadCapture(`unsupported link type ${linkType}`, 20)
  let at = 24
  for (let index = 0; at < bytes.byteLength; index++) {
    if (at + 16 > bytes.byteLength) throw new BadCapture('truncated in a packet header', at, true)
    const time = view.getUint32(at, little) * 1e6 + Math.floor(view.getUint32(at + 4, little) / unit)
    const size = view.getUint32(at + 8, little)
    if (size > bytes.byteLength - at - 16) throw new BadCapture('truncated in a packet', at, size <= maxPacketSize)
    yield { time, linkType, bytes: bytes.subarray(at + 16, at + 16 + size), index }
    at += 16 + size
  }
}
