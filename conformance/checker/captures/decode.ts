import type { AnyMachine, Named, NodeId } from '../../../src/core/machine.ts'
import type { Datagram } from '../../../src/formats/pcap.ts'
import { type Codec, evsCodec } from '../../../src/runtime/ring/codec.ts'

/** A Totem message. Over knet, where a node has an address on each link, the frames identify the sender and the receiver. */
export interface RingDatagram extends Datagram {
  readonly sender?: NodeId
  readonly receiver?: NodeId | undefined
}

/** A datagram of corosync, decoded. */
export interface Decoded {
  readonly message: Named
  /** It is unknown for a multicast from an address that no packet has yet linked to a node. */
  readonly sender: NodeId | undefined
  readonly receiver: NodeId | undefined
  /** The datagram was captured before, so this copy is its arrival at the receiver. */
  readonly arrived: boolean
  readonly datagram: RingDatagram
  /** The payload, which is equal for copies and retransmissions of a message. */
  readonly bytes: string
}

/** Decodes datagrams one by one, and counts them by result. */
export interface Decoder {
  readonly take: (datagram: RingDatagram) => Decoded | undefined
  readonly tally: {
    /** Datagrams of corosync that were decoded. */
    read: number
    /** Those that were not, by the reason. */
    readonly unread: Map<string, number>
    /** Datagrams of other programs, or encrypted ones. */
    others: number
    /** Multicasts from an address that no packet has yet linked to a node. */
    unknownSender: number
  }
}

/** The number of datagrams whose first copy is remembered until the second is captured. */
const maxInFlight = 4_096
/** A multicast goes to each member in a datagram of its own: it is decoded once. */
const maxCached = 64

/**
 * Decodes datagrams into the messages of `spec/totem/evs.mu`, in the order of the capture. It learns the address of each node from packets that
 * name their sender. A capture on a router or bridge shows a datagram twice, inbound and outbound; the second copy counts as its arrival.
 * Memory is bounded, except for an entry for each address.
 */
export function decoder(evs: AnyMachine): Decoder {
  const codec = evsCodec(evs)
  const nodeOf = new Map<string, NodeId>()
  const inFlight = new Map<string, number>()
  const decoded = new Map<string, ReturnType<Codec['decode']>>()
  const tally = { read: 0, unread: new Map<string, number>(), others: 0, unknownSender: 0 }

  /** Whether this is the second copy of a datagram. Either direction may come first, since two interfaces stamp them. */
  function arrives({ direction, from, to, sender, receiver }: RingDatagram, bytes: string): boolean {
    if (direction !== 'in' && direction !== 'out') return false
    const ends =
      receiver === undefined ? `${from.address}:${from.port} ${to.address}:${to.port}` : `${sender} ${receiver}`
    const id = `${ends} ${bytes}`
    // The number of inbound copies minus the number of outbound ones.
    const before = inFlight.get(id) ?? 0
    const after = before + (direction === 'in' ? 1 : -1)
    inFlight.delete(id)
    if (after !== 0) inFlight.set(id, after)
    if (inFlight.size > maxInFlight) inFlight.delete(inFlight.keys().next().value as string)
    return Math.abs(after) < Math.abs(before)
  }

  function decode(payload: Uint8Array, bytes: string) {
    const known = decoded.get(bytes)
    if (known) return known
    const made = codec.decode(payload)
    decoded.set(bytes, made)
    if (decoded.size > maxCached) decoded.delete(decoded.keys().next().value as string)
    return made
  }

  function take(datagram: RingDatagram): Decoded | undefined {
    const { payload, from, to } = datagram
    if (!hasTotemMagic(payload)) {
      tally.others++
      return undefined
    }
    const bytes = Buffer.from(payload.buffer, payload.byteOffset, payload.byteLength).toString('latin1')
    const found = decode(payload, bytes)
    if ('refused' in found) {
      tally.unread.set(found.refused, (tally.unread.get(found.refused) ?? 0) + 1)
      return undefined
    }
    tally.read++
    const arrived = arrives(datagram, bytes)
    if (found.from !== undefined && !arrived) nodeOf.set(from.address, found.from)
    const sender = found.from ?? datagram.sender ?? nodeOf.get(from.address)
    if (sender === undefined && !arrived) tally.unknownSender++
    return {
      message: found.message,
      sender,
      receiver: datagram.receiver ?? nodeOf.get(to.address),
      arrived,
      datagram,
      bytes,
    }
  }
  return { take, tally }
}

/** The magic of totemsrp, in either byte order. */
export function hasTotemMagic([first, second]: Uint8Array): boolean {
  return (first === 0x70 && second === 0xc0) || (first === 0xc0 && second === 0x70)
}
