import type { Random } from '../../../src/core/random.ts'
import type { Datagram } from '../../../src/formats/pcap.ts'
import type { RingId } from '../../../src/formats/totem/bytes.ts'
import { decodePacket } from '../../../src/formats/totem/decode-packet.ts'
import type { Packet } from '../../../src/formats/totem/packet.ts'

/** A decoded Totem packet; `position` is its index in `Recorded.datagrams`. */
export interface Decoded<P extends Packet = Packet> {
  readonly packet: P
  readonly position: number
  /** The raw bytes, which are equal for all copies and retransmissions of one message. */
  readonly bytes: string
}

export interface Recorded {
  readonly datagrams: readonly Datagram[]
  readonly packets: readonly Decoded[]
}

/** A capture with one injected fault. */
export interface Mutated {
  readonly datagrams: readonly Datagram[]
  /** `changed` is the first altered packet. `shown` is the first packet that reveals the fault, where the checker must reject. */
  readonly changed: number
  readonly shown: number
}

/** Injects one fault at a random position. Returns `undefined` if the mutation applies nowhere in the capture. */
export type Mutation = (recorded: Recorded, random: Random) => Mutated | undefined

export function recordedOf(datagrams: readonly Datagram[]): Recorded {
  const packets: Decoded[] = []
  for (const [position, { payload }] of datagrams.entries()) {
    const read = decodePacket(payload)
    if ('refused' in read) continue
    packets.push({ packet: read.packet, position, bytes: Buffer.from(payload).toString('latin1') })
  }
  return { datagrams, packets }
}

export const sameRing = (a: RingId, b: RingId) => a.rep === b.rep && a.seq === b.seq

/** Returns the first copy of each packet of the given kinds. */
export function firstCopies<K extends Packet['kind']>(
  { packets }: Recorded,
  ...kinds: readonly K[]
): Decoded<Extract<Packet, { kind: K }>>[] {
  const seen = new Set<string>()
  return packets.filter((one): one is Decoded<Extract<Packet, { kind: K }>> => {
    if (!kinds.some(kind => kind === one.packet.kind) || seen.has(one.bytes)) return false
    seen.add(one.bytes)
    return true
  })
}

export function at(datagrams: readonly Datagram[], position: number): Datagram {
  return datagrams[position] as Datagram
}
