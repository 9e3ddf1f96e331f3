/** The offsets of a regular token's fields in its datagram. */
const tokenOffsets = { seq: 13, hop: 17, ringSeq: 33 }
type Field = keyof typeof tokenOffsets
const udpHeaderBytes = 8

/** An nftables expression for the regular tokens over udpu that have these values. */
export function tokenMatch(fields: Partial<Record<Field, number>>): string {
  const tests = Object.entries(fields).map(([name, value]) => wordAt(tokenOffsets[name as Field], value))
  return ['udp sport 5405', ...tests].join(' ')
}

/** An nftables expression for the multicasts over udpu of the ring with this sequence number. The fourth byte is the type of a message. */
export function multicastMatch(ringSeq: number): string {
  return `ip protocol udp @th,${8 * (udpHeaderBytes + 3)},8 1 ${wordAt(29, ringSeq)}`
}

/** Tests a little-endian word of the datagram. */
function wordAt(offset: number, value: number): string {
  const bytes = Buffer.alloc(4)
  bytes.writeUInt32LE(value)
  return `@th,${8 * (udpHeaderBytes + offset)},32 0x${bytes.toString('hex')}`
}
