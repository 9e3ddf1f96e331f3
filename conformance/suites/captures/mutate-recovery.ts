import type { Random } from '../../../src/core/random.ts'
import type { Datagram } from '../../../src/formats/pcap.ts'
import type { RingId } from '../../../src/formats/totem/bytes.ts'
import { encodePacket } from '../../../src/formats/totem/encode-packet.ts'
import type { CommitToken, EncapsulatedMcast, Mcast, OrfToken, Packet } from '../../../src/formats/totem/packet.ts'
import { encodePayload } from '../../../src/formats/totem/payload.ts'
import { at, type Decoded, firstCopies, type Mutated, type Recorded, sameRing } from './recorded.ts'

/**
 * Makes a node send a new message before the recovery of its ring has ended. Either a recovered message of an old ring loses its
 * encapsulation, or a message is inserted and all later sequence numbers of the ring are incremented, so that nothing else is wrong.
 */
export function plainInRecovery(recorded: Recorded, random: Random): Mutated | undefined {
  const old = firstCopies(recorded, 'EncapsulatedMcast')
  return old.length > 1 && random.chance(0.5) ? unwrapped(recorded, old, random) : inserted(recorded, random)
}

/** Removes an encapsulation. The next recovered message, or the token that counts this message, reveals the fault. */
function unwrapped(recorded: Recorded, old: readonly Decoded<EncapsulatedMcast>[], random: Random): Mutated {
  const { datagrams, packets } = recorded
  const one = random.pick(old)
  const { kind: _, old: inner, ...fields } = one.packet
  const payload = encodePacket({ ...fields, kind: 'Mcast', order: inner.order, payload: inner.payload })
  const result = [...datagrams]
  for (const copy of packets)
    if (copy.bytes === one.bytes) result[copy.position] = { ...at(datagrams, copy.position), payload }
  const { ring, seq } = one.packet
  const reveals = ({ packet }: Decoded) =>
    (packet.kind === 'OrfToken' && sameRing(packet.ring, ring) && packet.seq >= seq) ||
    (packet.kind === 'EncapsulatedMcast' && sameRing(packet.ring, ring) && packet.seq > seq)
  const shown = packets.find(other => other.position > one.position && reveals(other))
  const changed = at(datagrams, one.position).index
  return { datagrams: result, changed, shown: shown ? at(datagrams, shown.position).index : changed }
}

/** Inserts a new message. The next token counts it, and so reveals the fault. */
function inserted(recorded: Recorded, random: Random): Mutated | undefined {
  const { datagrams, packets } = recorded
  const points = insertionPoints(recorded)
  if (points.length === 0) return undefined
  const { token, next } = random.pick(points)
  const { ring, seq } = token.packet
  const { nodeid } = next.packet.header
  const header = { nodeid, targetNodeid: 0 }
  const inside = encodePayload({ fragmented: 0, continuation: 0, pieces: [Uint8Array.of(1, 2, 3)] }, 'little')
  const mcast: Mcast = {
    kind: 'Mcast',
    header,
    systemFrom: nodeid,
    seq: seq + 1,
    thisSeqno: 0,
    ring,
    nodeId: 0,
    guarantee: 0,
    order: 'little',
    payload: inside,
  }
  const sent = { ...at(datagrams, next.position), payload: encodePacket(mcast) }
  const byPosition = new Map(packets.map(one => [one.position, one.packet]))
  const all: Datagram[] = []
  for (const [position, one] of datagrams.entries()) {
    if (position === next.position) all.push(sent)
    const packet = byPosition.get(position)
    const moved = packet && shifted(packet, ring, token.packet)
    all.push(moved && moved !== packet ? { ...one, payload: encodePacket(moved) } : one)
  }
  return { datagrams: all.map((one, index) => ({ ...one, index })), changed: next.position, shown: next.position + 1 }
}

/** Finds pairs of consecutive tokens in the first four rotations of a ring whose commit token was captured. */
function insertionPoints(
  recorded: Recorded,
): { readonly token: Decoded<OrfToken>; readonly next: Decoded<OrfToken> }[] {
  const members = new Map<string, number>()
  const name = ({ rep, seq }: RingId) => `${rep}.${seq}`
  const commits: readonly Decoded<CommitToken>[] = firstCopies(recorded, 'CommitToken')
  for (const { packet } of commits) members.set(name(packet.ring), packet.addr.length)
  const byHop = new Map<string, Decoded<OrfToken>>()
  const tokens: readonly Decoded<OrfToken>[] = firstCopies(recorded, 'OrfToken')
  for (const one of tokens) byHop.set(`${name(one.packet.ring)} ${one.packet.tokenSeq}`, one)
  return tokens.flatMap(token => {
    const { ring, tokenSeq } = token.packet
    const next = byHop.get(`${name(ring)} ${tokenSeq + 1}`)
    const until = 4 * (members.get(name(ring)) ?? 0)
    return next && next.position > token.position && tokenSeq + 1 <= until ? [{ token, next }] : []
  })
}

/** Renumbers a packet as if one more message had been sent on `ring` right after the given token. */
function shifted(packet: Packet, ring: RingId, { seq, tokenSeq }: OrfToken): Packet {
  const up = (number: number) => (number > seq ? number + 1 : number)
  switch (packet.kind) {
    case 'OrfToken': {
      if (!sameRing(packet.ring, ring) || packet.tokenSeq <= tokenSeq) return packet
      const rtrList = packet.rtrList.map(one => ({ ...one, seq: up(one.seq) }))
      const none = packet.aru === 0xffff_ffff
      return { ...packet, seq: packet.seq + 1, aru: none ? packet.aru : packet.aru + 1, rtrList }
    }
    case 'Mcast':
      return sameRing(packet.ring, ring) ? { ...packet, seq: up(packet.seq) } : packet
    case 'EncapsulatedMcast': {
      if (sameRing(packet.ring, ring)) return { ...packet, seq: up(packet.seq) }
      return sameRing(packet.old.ring, ring) ? { ...packet, old: { ...packet.old, seq: up(packet.old.seq) } } : packet
    }
    case 'CommitToken': {
      if (!packet.membList.some(one => sameRing(one.ring, ring))) return packet
      const membList = packet.membList.map(one =>
        sameRing(one.ring, ring) ? { ...one, aru: one.aru + 1, highDelivered: one.highDelivered + 1 } : one,
      )
      return { ...packet, membList }
    }
    default:
      return packet
  }
}
