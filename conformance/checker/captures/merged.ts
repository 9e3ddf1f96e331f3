import { createHash } from 'node:crypto'
import type { CaptureFault, Datagram, Direction } from '../../../src/formats/pcap.ts'
import { decodePacket } from '../../../src/formats/totem/decode-packet.ts'

/** Tokens and messages between two addresses, either way. */
interface PairCounts {
  datagrams: number
  /** Those that were seen a second time as one machine does not see them. */
  twice: number
}

/** How a datagram was first seen, and how far its ring was then. */
interface FirstSighting {
  readonly direction: Direction | undefined
  readonly highestHop: number
  twice: boolean
}

/** So many datagrams are remembered, to know them again; of later ones nothing is. */
const maxRemembered = 2 ** 20
/** Of fewer between two addresses nothing is concluded. */
const minDatagrams = 4

/**
 * Whether captures of several machines were put together: what one of them sent to another is there twice. A router shows each datagram
 * twice as well, but first as it comes in, and then as it goes out, before the ring goes on. Of what is sent again there is much less.
 */
export function isMerged(datagrams: Iterable<Datagram | CaptureFault>): boolean {
  const known = new Map<string, FirstSighting>()
  const pairs = new Map<string, PairCounts>()
  /** The highest hop of each ring's token. */
  const highestHops = new Map<string, number>()
  for (const datagram of datagrams) {
    if ('error' in datagram) break
    const { payload, from, to, direction } = datagram
    const read = decodePacket(payload)
    if ('refused' in read) continue
    const { packet } = read
    // Other kinds are often sent again as they were.
    if (packet.kind !== 'OrfToken' && packet.kind !== 'Mcast' && packet.kind !== 'EncapsulatedMcast') continue
    const id = `${from.address} ${to.address} ${createHash('sha1').update(payload).digest('base64')}`
    const before = known.get(id)
    if (!before && known.size >= maxRemembered) continue
    const ring = `${packet.ring.rep}.${packet.ring.seq}`
    const highestHop = Math.max(highestHops.get(ring) ?? -1, packet.kind === 'OrfToken' ? packet.tokenSeq : -1)
    highestHops.set(ring, highestHop)
    const ends = [from.address, to.address].sort().join(' ')
    const between = pairs.get(ends) ?? { datagrams: 0, twice: 0 }
    pairs.set(ends, between)
    if (!before) {
      between.datagrams++
      known.set(id, { direction, highestHop, twice: false })
    } else if (!before.twice && !(before.direction === 'in' && direction === 'out' && before.highestHop === highestHop)) {
      before.twice = true
      between.twice++
    }
  }
  return [...pairs.values()].some(({ datagrams: all, twice }) => all >= minDatagrams && twice * 2 > all)
}
