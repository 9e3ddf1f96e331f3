import type { Random } from '../../../src/core/random.ts'
import type { Datagram } from '../../../src/formats/pcap.ts'
import { encodePacket } from '../../../src/formats/totem/encode-packet.ts'
import type { Join, Mcast, OrfToken, Packet } from '../../../src/formats/totem/packet.ts'
import { plainInRecovery } from './mutate-recovery.ts'
import { at, type Decoded, firstCopies, type Mutated, type Mutation, type Recorded, sameRing } from './recorded.ts'

/** The mutations by name. Each injects one fault and changes nothing else, so that a single property has to detect it. */
export const mutations: Readonly<Record<string, Mutation>> = {
  'token seq lowered': lowerToken,
  'number given twice': numberTwice,
  'order of numbers swapped': swapOrder,
  'commit token not from the lowest': commitByOther,
  'join ring sequence falls': joinFalls,
  'own message during recovery': plainInRecovery,
  'token from who does not hold it': tokenByOther,
}

/** Replaces a packet and all its later copies. */
function replaced(
  { datagrams, packets }: Recorded,
  { position, bytes }: Decoded,
  packet: Packet,
  shown = position,
): Mutated {
  const payload = encodePacket(packet)
  const result = [...datagrams]
  for (const one of packets)
    if (one.position >= position && one.bytes === bytes)
      result[one.position] = { ...at(datagrams, one.position), payload }
  return { datagrams: result, changed: indexOf(datagrams, position), shown: indexOf(datagrams, shown) }
}

function indexOf(datagrams: readonly Datagram[], position: number): number {
  return at(datagrams, position).index
}

function pickOne<T>(random: Random, items: readonly T[]): T | undefined {
  return items.length === 0 ? undefined : random.pick(items)
}

function lowerToken(recorded: Recorded, random: Random): Mutated | undefined {
  const one = pickOne<Decoded<OrfToken>>(
    random,
    firstCopies(recorded, 'OrfToken').filter(({ packet }) => packet.seq > 0),
  )
  if (!one) return undefined
  const seq = random.between(0, one.packet.seq - 1)
  // An aru above seq would be a second fault, which is not under test here.
  return replaced(recorded, one, { ...one.packet, seq, aru: Math.min(one.packet.aru, seq) })
}

function numberTwice(recorded: Recorded, random: Random): Mutated | undefined {
  const all = firstCopies(recorded, 'Mcast', 'EncapsulatedMcast')
  const pairs = all.flatMap((one, i) => {
    const before = all.slice(Math.max(0, i - 20), i)
    const earlier = before.filter(({ packet }) => sameRing(packet.ring, one.packet.ring))
    return earlier.length === 0 ? [] : [{ one, earlier }]
  })
  const pair = pickOne(random, pairs)
  return pair && replaced(recorded, pair.one, { ...pair.one.packet, seq: random.pick(pair.earlier).packet.seq })
}

/** Swaps two messages of one token visit, for every destination. Later retransmissions are unchanged. */
function swapOrder(recorded: Recorded, random: Random): Mutated | undefined {
  const { datagrams, packets } = recorded
  const all = firstCopies(recorded, 'Mcast', 'OrfToken')
  const pairs = all.flatMap((first, i) => {
    const [token, second, next] = [all[i - 1], all[i + 1], all[i + 2]]
    return isMcast(first) &&
      second &&
      isMcast(second) &&
      token?.packet.kind === 'OrfToken' &&
      next?.packet.kind === 'OrfToken' &&
      sameRing(token.packet.ring, first.packet.ring) &&
      sameRing(next.packet.ring, first.packet.ring) &&
      next.packet.tokenSeq === token.packet.tokenSeq + 1 &&
      follows(first.packet, second.packet, token.packet.seq)
      ? [{ first, second, next }]
      : []
  })
  const pair = pickOne(random, pairs)
  if (!pair) return undefined
  const { first, second, next } = pair
  const result = [...datagrams]
  const payloads = new Map([
    [first.bytes, at(datagrams, second.position).payload],
    [second.bytes, at(datagrams, first.position).payload],
  ])
  for (const one of packets) {
    const payload = payloads.get(one.bytes)
    if (payload && one.position < next.position) result[one.position] = { ...at(datagrams, one.position), payload }
  }
  // The fault is visible once one destination has been sent both messages.
  const shown = packets.find(
    one =>
      one.bytes === second.bytes && at(datagrams, one.position).to.address === at(datagrams, first.position).to.address,
  )
  return (
    shown && {
      datagrams: result,
      changed: indexOf(datagrams, first.position),
      shown: indexOf(datagrams, shown.position),
    }
  )
}

function isMcast(one: Decoded): one is Decoded<Mcast> {
  return one.packet.kind === 'Mcast'
}
function follows(a: Mcast, b: Mcast, seq: number): boolean {
  return sameRing(a.ring, b.ring) && a.systemFrom === b.systemFrom && a.seq > seq && b.seq === a.seq + 1
}

function commitByOther(recorded: Recorded, random: Random): Mutated | undefined {
  const made = firstCopies(recorded, 'CommitToken').filter(({ packet }) => packet.membIndex === 1)
  const one = pickOne(
    random,
    made.filter(({ packet }) => packet.addr.length > 1),
  )
  if (!one) return undefined
  const nodeid = random.pick(one.packet.addr.slice(1))
  return replaced(recorded, one, { ...one.packet, header: { ...one.packet.header, nodeid } })
}

function joinFalls(recorded: Recorded, random: Random): Mutated | undefined {
  const highestSeq = new Map<number, number>()
  const candidates: { one: Decoded<Join>; most: number }[] = []
  for (const one of recorded.packets) {
    if (one.packet.kind !== 'Join') continue
    const { systemFrom, ringSeq } = one.packet
    const most = highestSeq.get(systemFrom) ?? 0
    if (most > 0) candidates.push({ one: one as Decoded<Join>, most })
    highestSeq.set(systemFrom, Math.max(most, ringSeq))
  }
  const chosen = pickOne(
    random,
    // The checker uses a router's incoming copy of a packet, so an outgoing copy is not mutated.
    candidates.filter(({ one }) => at(recorded.datagrams, one.position).direction !== 'out'),
  )
  if (!chosen) return undefined
  return replaced(recorded, chosen.one, { ...chosen.one.packet, ringSeq: random.between(0, chosen.most - 1) })
}

function tokenByOther(recorded: Recorded, random: Random): Mutated | undefined {
  const nodes = new Set(recorded.packets.map(({ packet }) => packet.header.nodeid).filter(id => id !== 0))
  const one = pickOne<Decoded<OrfToken>>(random, firstCopies(recorded, 'OrfToken'))
  if (!one) return undefined
  const { header } = one.packet
  const nodeid = pickOne(
    random,
    [...nodes].filter(id => id !== header.nodeid),
  )
  if (nodeid === undefined) return undefined
  return replaced(recorded, one, { ...one.packet, header: { ...header, nodeid } })
}
