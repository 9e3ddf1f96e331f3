import { type Frame, linkTypes } from './frame.ts'

/** A packet's direction relative to the capturing host. `other` means that it was addressed to another host. */
export type Direction = 'in' | 'broadcast' | 'multicast' | 'other' | 'out'

/** The payload of a link-layer frame whose protocol field indicates IP. */
export interface LinkPayload {
  readonly direction?: Direction
  /** The capturing host's interface index (SLL2), or else the interface id of a pcapng file. */
  readonly interface?: number
  /** Starts at the IP header, and includes any trailing padding of the frame. */
  readonly bytes: Uint8Array
}

type Origin = Omit<LinkPayload, 'bytes'>

/** EtherTypes of IPv4 and IPv6. */
const ip: readonly number[] = [0x0800, 0x86dd]
/** AF_INET and AF_INET6, which Linux and each BSD number in their own way. */
const families: readonly number[] = [2, 10, 24, 28, 30]
const vlanTags: readonly number[] = [0x8100, 0x88a8, 0x9100]
/** PACKET_HOST, PACKET_BROADCAST … PACKET_OUTGOING of Linux. */
const directions: readonly Direction[] = ['in', 'broadcast', 'multicast', 'other', 'out']

/** Returns the IP packet in a frame, or `undefined` for another protocol, a truncated header or an unknown link type. */
export function ipPayloadOf(frame: Frame): LinkPayload | undefined {
  const { bytes, linkType } = frame
  const u16 = (at: number) => ((bytes[at] ?? 0) << 8) | (bytes[at + 1] ?? 0)
  const is = (known: readonly number[]) => known.includes(linkType)
  const origin = frame.interface === undefined ? {} : { interface: frame.interface }
  if (is(linkTypes.raw)) return { ...origin, bytes }
  if (is(linkTypes.ethernet)) return skipVlanTags(bytes, u16(12), 14, origin)
  if (is(linkTypes.null) || is(linkTypes.loop)) {
    // The address family is in the byte order of the capturing host, or big endian.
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

function skipVlanTags(bytes: Uint8Array, type: number, at: number, origin: Origin): LinkPayload | undefined {
  let protocol = type
  let start = at
  while (vlanTags.includes(protocol) && start + 4 <= bytes.byteLength) {
    protocol = ((bytes[start + 2] as number) << 8) | (bytes[start + 3] as number)
    start += 4
  }
  return ip.includes(protocol) && start < bytes.byteLength ? { ...origin, bytes: bytes.subarray(start) } : undefined
}
