import { createHash } from 'node:crypto'
import type { CaptureFault, Datagram, Direction } from '../../../src/formats/pcap.ts'
import { decodePacket } from '../../../src/formats/totem/decode-packet.ts'

/** Counts the tokens and multicasts between two addresses, in both directions. */
interface PairCounts {
  datagrams: number
  /** The datagrams that appear again in a way that a capture on a single host would not show. */
  twice: number
}

/** The direction in which a datagram was first captured, and the highest token hop of its ring at that time. */
interface FirstSighting {
  readonly direction: Direction | undefined
  readonly highestHop: number
  twice: boolean
}

/** The limit on remembered datagrams. Later ones are ignored. */
const maxRemembered = 2 ** 20
/** A pair of addresses with fewer datagrams is inconclusive. */
const minDatagrams = 4

/**
 * Whether a file merges the captures of several hosts, so that most datagrams between two of them appear twice. A router also shows each
 * datagram twice, but inbound and then outbound, before the token advances. Retransmissions are too rare to matter.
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
    // Other kinds of packet are often repeated unchanged.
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
    } else if (
      !before.twice &&
      !(before.direction === 'in' && direction === 'out' && before.highestHop === highestHop)
    ) {
      before.twice = true
      between.twice++
    }
  }
  return [...pairs.values()].some(({ datagrams: all, twice }) => all >= minDatagrams && twice * 2 > all)
}
