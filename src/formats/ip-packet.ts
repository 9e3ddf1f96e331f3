/** An IP packet that carries a UDP datagram or a fragment of one. */
export interface IpPacket {
  readonly from: string
  readonly to: string
  readonly id: number
  /** The fragment offset in bytes. `more` is the "more fragments" flag. */
  readonly offset: number
  readonly more: boolean
  readonly body: Uint8Array
}

/** The reason why a packet yields no UDP data. */
export type NoUdp = 'not UDP' | 'cut off' | 'malformed'

const udp = 17
/** The IPv6 extension headers that are skipped: hop-by-hop options, routing and destination options. */
const extensionHeaders: readonly number[] = [0, 43, 60]
const fragment = 44

export function readIp(bytes: Uint8Array): IpPacket | NoUdp {
  const version = (bytes[0] ?? 0) >> 4
  if (version === 4) return readIpv4(bytes)
  return version === 6 ? readIpv6(bytes) : 'not UDP'
}

function readIpv4(bytes: Uint8Array): IpPacket | NoUdp {
  if (bytes.byteLength < 20) return 'cut off'
  const head = ((bytes[0] as number) & 15) * 4
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  // With segmentation offload, the sender's capture has a total length of 0.
  const total = view.getUint16(2) || bytes.byteLength
  if (head < 20 || total < head) return 'malformed'
  if (bytes[9] !== udp) return 'not UDP'
  if (total > bytes.byteLength) return 'cut off'
  const flags = view.getUint16(6)
  return {
    from: bytes.subarray(12, 16).join('.'),
    to: bytes.subarray(16, 20).join('.'),
    id: view.getUint16(4),
    offset: (flags & 0x1fff) * 8,
    more: (flags & 0x2000) !== 0,
    body: bytes.subarray(head, total),
  }
}

function readIpv6(bytes: Uint8Array): IpPacket | NoUdp {
  if (bytes.byteLength < 40) return 'cut off'
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  const size = view.getUint16(4)
  // A length of 0 means segmentation offload, as in IPv4.
  const total = size === 0 ? bytes.byteLength : 40 + size
  let next = bytes[6] as number
  let at = 40
  let part = { id: 0, offset: 0, more: false }
  while (next === fragment || extensionHeaders.includes(next)) {
    if (at + 8 > total) return 'malformed'
    if (at + 8 > bytes.byteLength) return 'cut off'
    if (next === fragment) {
      const flags = view.getUint16(at + 2)
      part = { id: view.getUint32(at + 4), offset: flags & 0xfff8, more: (flags & 1) !== 0 }
    }
    const headerEnd = at + (next === fragment ? 8 : 8 + (bytes[at + 1] as number) * 8)
    next = bytes[at] as number
    at = headerEnd
    // In every fragment but the first, data follows the fragment header directly.
    if (part.offset > 0) break
  }
  if (next !== udp) return 'not UDP'
  if (at > total) return 'malformed'
  if (total > bytes.byteLength) return 'cut off'
  const address = (start: number) => formatIpv6(Array.from({ length: 8 }, (_, i) => view.getUint16(start + 2 * i)))
  return { from: address(8), to: address(24), ...part, body: bytes.subarray(at, total) }
}

/** Formats an address by RFC 5952: the longest run of zero groups is omitted. */
function formatIpv6(groups: readonly number[]): string {
  let [from, to] = [0, 0]
  for (let i = 0; i < groups.length; i++) {
    let end = i
    while (groups[end] === 0) end++
    if (end - i > to - from) [from, to] = [i, end]
  }
  const format = (some: readonly number[]) => some.map(one => one.toString(16)).join(':')
  return to - from < 2 ? format(groups) : `${format(groups.slice(0, from))}::${format(groups.slice(to))}`
}
