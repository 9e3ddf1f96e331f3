import { constants, gunzipSync } from 'node:zlib'
import { framesOf } from './capture-frames.ts'
import { BadCapture } from './frame.ts'
import { ipPayloadOf, type Direction } from './link-layer.ts'
import { type Endpoint, reassembler } from './udp.ts'

export type { Direction } from './link-layer.ts'
export type { Endpoint } from './udp.ts'

/** One UDP datagram, put together when it came in fragments. */
export interface Datagram {
  /** Microseconds since 1970, rounded down: of its last fragment to come. 0 where the file tells no time. */
  readonly time: number
  /** On Linux "any" captures only. */
  readonly direction?: Direction
  /** Which interface: on Linux "any" captures version 2 the machine's number for it, on pcapng files the file's. */
  readonly interface?: number
  readonly from: Endpoint
  readonly to: Endpoint
  /** A view of the file where the datagram came whole: copy what is to be kept. */
  readonly payload: Uint8Array
  /** The packet's place in the file, from 0: of its last fragment to come. */
  readonly index: number
}

/** Where a file ceases to make sense. Offsets are in bytes, behind gzip if there is any. */
export interface CaptureFault {
  readonly error: string
  readonly offset: number
  /** The file only ends too early, as when the program that wrote it was killed: what came before is good. */
  readonly cutOff: boolean
}

/** What was met in a capture; it grows as the datagrams are taken. */
export interface CaptureTally {
  packets: number
  datagrams: number
  /** Packets of other protocols, and of links that are not read. */
  others: number
  /** Caught in part only. */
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

/** What gzip may unpack to, in bytes: a file that is larger is refused. */
const maxUnpackedSize = 2 ** 30

/**
 * The UDP datagrams of a capture, as they come in the file: pcap or pcapng, in either byte order, gzipped or not, of the
 * link types Linux "any" (SLL, SLL2), Ethernet with or without VLAN tags, raw IP and BSD loopback, over IPv4 or IPv6. A fault comes last,
 * after all that could be read before it. Never throws. Holds the file, unpacked, and nothing else of that size.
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

/** `whole`: the end of a gzip is there. */
function unpacked(file: Uint8Array, whole = true): { readonly bytes: Uint8Array; readonly whole: boolean } {
  const finishFlush = whole ? constants.Z_FINISH : constants.Z_SYNC_FLUSH
  try {
    const packed = file[0] === 0x1f && file[1] === 0x8b
    const bytes = packed ? gunzipSync(file, { maxOutputLength: maxUnpackedSize, finishFlush }) : file
    // Never as a Buffer: of that, a slice would be no copy.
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
