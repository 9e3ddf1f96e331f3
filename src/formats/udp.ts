import { type IpPacket, type NoUdp, readIp } from './ip-packet.ts'
import type { LinkPayload } from './link-layer.ts'

export interface Endpoint {
  /** A dotted quad for IPv4, or the shortest form for IPv6. */
  readonly address: string
  readonly port: number
}

interface Udp {
  readonly from: Endpoint
  readonly to: Endpoint
  readonly payload: Uint8Array
}

/** The reason why a packet yields no datagram. `waiting` means that fragments are still missing. */
type NoDatagram = 'waiting' | NoUdp

/** Extracts UDP datagrams from IP packets, and reassembles fragments across calls. */
interface Reassembler {
  /** `time` is in microseconds, and is used only to expire old fragments. */
  readonly take: (packet: LinkPayload, time: number) => Udp | NoDatagram
  /** The number of datagrams that were discarded as incomplete or still lack fragments. */
  readonly unfinished: () => number
}

interface Fragments {
  readonly since: number
  readonly parts: Map<number, Uint8Array>
  /** The total size of the fragments received. */
  size: number
  /** The size of the datagram, or infinity until its last fragment arrives. */
  whole: number
}

/** As long as Linux waits (ip(7), "ipfrag_time"), in microseconds. */
const fragmentTimeout = 30e6
/** Beyond this many incomplete datagrams, the oldest is discarded. Fragments are views of the file, so they are cheap. */
const maxPending = 1024
const udpHead = 8

/** Checksums are not verified, because a host with checksum offload captures its own packets without them. */
export function reassembler(): Reassembler {
  const waiting = new Map<string, Fragments>()
  let lost = 0
  const discard = (key: string) => {
    waiting.delete(key)
    lost++
  }

  function take(packet: LinkPayload, time: number): Udp | NoDatagram {
    const ip = readIp(packet.bytes)
    if (typeof ip === 'string') return ip
    if (ip.offset === 0 && !ip.more) return readUdp(ip.from, ip.to, ip.body)
    const key = [packet.interface, packet.direction, ip.from, ip.to, ip.id].join(' ')
    const body = join(key, ip, time)
    return body instanceof Uint8Array ? readUdp(ip.from, ip.to, body) : body
  }

  function join(key: string, { offset, more, body }: IpPacket, time: number): Uint8Array | NoDatagram {
    if ((more && body.byteLength % 8 !== 0) || body.byteLength === 0 || offset + body.byteLength > 65_535)
      return 'malformed'
    const before = waiting.get(key)
    const existing = before?.parts.get(offset)
    if (existing && Buffer.from(existing).equals(body)) return 'waiting'
    // Different data at the same offset belongs to another datagram that reuses the id.
    if (before && (existing || Math.abs(time - before.since) > fragmentTimeout)) discard(key)
    const all = waiting.get(key) ?? { since: time, parts: new Map(), size: 0, whole: Number.POSITIVE_INFINITY }
    waiting.set(key, all)
    all.parts.set(offset, body)
    all.size += body.byteLength
    if (!more) all.whole = offset + body.byteLength
    if (all.size >= all.whole) {
      const made = joined(all)
      if (made) waiting.delete(key)
      else discard(key)
      return made ?? 'malformed'
    }
    if (waiting.size > maxPending) discard(waiting.keys().next().value as string)
    return 'waiting'
  }
  return { take, unfinished: () => lost + waiting.size }
}

/** Returns `undefined` if the fragments overlap or leave a gap. */
function joined({ parts, whole, size }: Fragments): Uint8Array | undefined {
  if (size !== whole) return undefined
  const made = new Uint8Array(whole)
  let end = 0
  for (const [offset, part] of [...parts].sort(([a], [b]) => a - b)) {
    if (offset !== end) return undefined
    made.set(part, offset)
    end += part.byteLength
  }
  return made
}

function readUdp(from: string, to: string, body: Uint8Array): Udp | NoDatagram {
  if (body.byteLength < udpHead) return 'malformed'
  const view = new DataView(body.buffer, body.byteOffset, body.byteLength)
  const size = view.getUint16(4)
  if (size < udpHead || size > body.byteLength) return 'malformed'
  return {
    from: { address: from, port: view.getUint16(0) },
    to: { address: to, port: view.getUint16(2) },
    payload: body.subarray(udpHead, size),
  }
}
