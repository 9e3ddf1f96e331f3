import { type Frame, linkTypes } from './frame.ts'

/** Which way a packet went, of the machine that caught it; `other` was for another machine. */
export type Direction = 'in' | 'broadcast' | 'multicast' | 'other' | 'out'

/** What a link carried: an IP packet, as far as its header's type tells. */
export interface LinkPayload {
  readonly direction?: Direction
  /** As the machine that caught it numbered its interfaces; of a pcapng file without that, as the file does. */
  readonly interface?: number
  /** From the IP header on, with whatever pads the frame behind it. */
  readonly bytes: Uint8Array
}

/** EtherTypes of IPv4 and IPv6. */
const ip: readonly number[] = [0x0800, 0x86dd]
/** AF_INET and AF_INET6, which Linux and each BSD number in their own way. */
const families: readonly number[] = [2, 10, 24, 28, 30]
const vlanTags: readonly number[] = [0x8100, 0x88a8, 0x9100]
/** PACKET_HOST, PACKET_BROADCAST … PACKET_OUTGOING of Linux. */
const directions: readonly Direction[] = ['in', 'broadcast', 'multicast', 'other', 'out']

/** The IP packet in a frame; undefined when it holds something else, is cut off before it, or the link is not known. */
export function ipPayloadOf(frame: Frame): LinkPayload | undefined {
  const { bytes, linkType } = frame
  const u16 = (at: number) => ((bytes[at] ?? 0) << 8) | (bytes[at + 1] ?? 0)
  const is = (known: readonly number[]) => known.includes(linkType)
  const origin = frame.interface === undefined ? {} : { interface: frame.interface }
  if (is(linkTypes.raw)) return { ...origin, bytes }
  if (is(linkTypes.ethernet)) return skipVlanTags(bytes, u16(12), 14, origin)
  if (is(linkTypes.null) || is(linkTypes.loop)) {
    // In the byte order of the machine that caught it, or big endian.
    const isIp =
      (u16(0) === 0 && families.includes(u16(2))) || (linkType === 0 && u16(2) === 0 && families.includes(u16(0) >> 8))
    return isIp && bytes.byteLength > 4 ? { ...origin, bytes: bytes.subarray(4) } : undefined
  }
  if (is(linkTypes.sll)) return skipVlanTags(bytes, u16(14), 16, { ...origin, ...directionOf(u16(0)) })
  if (is(linkTypes.sll2)) {
    const ifIndex = u16(4) * 65_536 + u16(6)
    return skipVlanTags(bytes, u16(0), 20, { interface: ifIndex, ...directionOf(bytes[10] ?? -1) })
  }
  return undefined
}

function directionOf(code: number): { direction?: Direction } {
  const direction = directions[code]
  return direction === undefined ? {} : { direction }
}

function skipVlanTags(bytes: Uint8Array, type: number, at: number, origin: Omit<LinkPayload, 'bytes'>): LinkPayload | undefined {
  let protocol = type
  let start = at
  while (vlanTags.includes(protocol) && start + 4 <= bytes.byteLength) {
    protocol = ((bytes[start + 2] as number) << 8) | (bytes[start + 3] as number)
    start += 4
  }
  return ip.includes(protocol) && start < bytes.byteLength ? { ...origin, bytes: bytes.subarray(start) } : undefined
}
