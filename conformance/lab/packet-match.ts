/** The offsets of a regular token's fields in its datagram. */
const tokenOffsets = { seq: 13, hop: 17, ringSeq: 33 }
type Field = keyof typeof tokenOffsets

/** An iptables match for the regular tokens over udpu that have these values. */
export function tokenMatch(fields: Partial<Record<Field, number>>): string[] {
  const tests = Object.entries(fields).map(([name, value]) => wordAt(tokenOffsets[name as Field], value))
  return ['-p', 'udp', '--sport', '5405', '-m', 'u32', '--u32', tests.join('&&')]
}

/** An iptables match for the multicasts over udpu of the ring with this sequence number. */
export function multicastMatch(ringSeq: number): string[] {
  return ['-p', 'udp', '-m', 'u32', '--u32', `0>>22&0x3C@8&0xFF=1&&${wordAt(29, ringSeq)}`]
}

/** Tests a little-endian word, after the IP header and the eight bytes of UDP's. */
function wordAt(offset: number, value: number): string {
  const bytes = Buffer.alloc(4)
  bytes.writeUInt32LE(value)
  return `0>>22&0x3C@${offset + 8}=0x${bytes.toString('hex')}`
}
