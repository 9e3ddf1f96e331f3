import type { ByteOrder, RingId } from './bytes.ts'

/**
 * The messages of totemsrp, as corosync 3.1 sends them over udpu without encryption. Fields have the names and order of the structs
 * in totemsrp.c, and numbers are unsigned 32-bit integers unless noted. The codecs check only the layout; the protocol checks whether
 * the values are consistent.
 *
 * The layers nest: a `Packet` carries a totempg `Payload` (`payload.ts`), whose messages belong to services (`service.ts`).
 */
export type Packet = OrfToken | Mcast | EncapsulatedMcast | MergeDetect | Join | CommitToken | HoldCancel

export interface Header {
  /** The sender of this datagram, or 0 in the join message of a leaving node. */
  readonly nodeid: number
  /** Unused over udpu, where corosync leaves it uninitialised. Write 0. */
  readonly targetNodeid: number
}

export interface RetransmitItem {
  readonly ring: RingId
  readonly seq: number
}

/** The token that goes round the ring and orders all messages. */
export interface OrfToken {
  readonly kind: 'OrfToken'
  readonly header: Header
  readonly seq: number
  /** Counts hops, to distinguish a retransmitted token from a new one. */
  readonly tokenSeq: number
  /** All received up to here; 2^32 - 1 on a ring's first token. */
  readonly aru: number
  /** The node that lowered `aru`, or 0. */
  readonly aruAddr: number
  readonly ring: RingId
  readonly backlog: number
  readonly fcc: number
  /** Signed 32 bits. */
  readonly retransFlg: number
  /** At most `maxRetransmits`. */
  readonly rtrList: readonly RetransmitItem[]
}

/** A multicast message with its sequence number. A retransmission has the same bytes, whichever node sends it. */
export interface Mcast {
  readonly kind: 'Mcast'
  readonly header: Header
  /** The node that originated the message. */
  readonly systemFrom: number
  readonly seq: number
  /** Signed 32 bits; the originator's own counter. */
  readonly thisSeqno: number
  readonly ring: RingId
  /** Always 0 from corosync. */
  readonly nodeId: number
  /** Signed 32 bits; always 0 from corosync. */
  readonly guarantee: number
  /** The originator's byte order. The payload has it too, and only the magic number records it, so encoding preserves it. */
  readonly order: ByteOrder
  /** See `decodePayload`. */
  readonly payload: Uint8Array
}

/** In recovery: a message of an old ring, whole and unchanged, as a message of the new ring. */
export interface EncapsulatedMcast extends Omit<Mcast, 'kind' | 'order' | 'payload'> {
  readonly kind: 'EncapsulatedMcast'
  readonly old: Mcast
}

/** Announces this ring to nodes outside it. */
export interface MergeDetect {
  readonly kind: 'MergeDetect'
  readonly header: Header
  readonly systemFrom: number
  readonly ring: RingId
}

/** A proposal for the next ring's membership. A leave message has 0 as `header.nodeid` and its sender in `failedList`. */
export interface Join {
  readonly kind: 'Join'
  readonly header: Header
  readonly systemFrom: number
  readonly ringSeq: number
  /** In the sender's order; at most `maxMembers`. */
  readonly procList: readonly number[]
  /** In the sender's order; at most `maxMembers`. */
  readonly failedList: readonly number[]
}

export interface CommitEntry {
  readonly ring: RingId
  readonly aru: number
  readonly highDelivered: number
  readonly receivedFlg: number
}

/** Travels twice round the proposed ring. Each member fills in its entry. */
export interface CommitToken {
  readonly kind: 'CommitToken'
  readonly header: Header
  readonly tokenSeq: number
  readonly ring: RingId
  readonly retransFlg: number
  /** How many entries are filled in: from 0 to the number of members. */
  readonly membIndex: number
  /** From 1 to `maxMembers`. */
  readonly addr: readonly number[]
  /** One entry for each member in `addr`, including those that are not yet filled in. */
  readonly membList: readonly CommitEntry[]
}

/** Releases the token that an idle ring is holding. */
export interface HoldCancel {
  readonly kind: 'HoldCancel'
  readonly header: Header
  readonly ring: RingId
}

export const magic = 0xc070
export const version = 3
export const types = { OrfToken: 0, Mcast: 1, MergeDetect: 2, Join: 3, CommitToken: 4, HoldCancel: 5 } as const
/** The header's `encapsulated` byte: a multicast has 1 or 2, all others 0. */
export const encapsulation = { none: 0, old: 1, plain: 2 } as const
/** The sizes in bytes, excluding any list or payload. */
export const sizes = {
  header: 13,
  OrfToken: 57,
  retransmit: 16,
  Mcast: 45,
  MergeDetect: 29,
  Join: 33,
  CommitToken: 41,
  commitMember: 28,
  HoldCancel: 25,
} as const
/** RETRANSMIT_ENTRIES_MAX of totemsrp.c. */
export const maxRetransmits = 30
/** PROCESSOR_COUNT_MAX of coroapi.h. */
export const maxMembers = 384
/** The largest message of knet, in bytes; a UDP datagram holds a little less. */
export const largestDatagram = 65_536
