import type { Named, NodeId } from '../../../src/core/machine.ts'
import type { Rec } from '../../../src/core/value.ts'
import type { CaptureFault, Datagram } from '../../../src/formats/pcap.ts'
import { decodePacket } from '../../../src/formats/totem/decode-packet.ts'
import type { CommitToken, Mcast } from '../../../src/formats/totem/packet.ts'
import { decodePayload, latin1 } from '../../../src/formats/totem/payload.ts'
import { decodeServices } from '../../../src/spec-loader/externs/services.ts'
import { type Fragments, noFragments, reassemble } from '../wire/reassemble.ts'

/** A ring in a capture: how it formed, and its synchronisation and votequorum messages. */
export interface WireRing {
  readonly rep: NodeId
  readonly seq: number
  /** The time of its first packet, in milliseconds since 1970; `undefined` if the ring is only named in packets of other rings. */
  readonly at: number | undefined
  /** The members in ascending order. A ring without a captured commit token is taken to be a singleton. */
  readonly members: readonly NodeId[]
  /** The previous ring of each member, as far as the commit tokens give it. */
  readonly old: ReadonlyMap<NodeId, RingName>
  /** The messages in the ring's total order. */
  readonly messages: readonly WireMessage[]
}

export interface RingName {
  readonly rep: NodeId
  readonly seq: number
}

export interface WireMessage {
  /** When it was first seen, in milliseconds since 1970. */
  readonly at: number
  readonly from: NodeId
  readonly payload: Rec & Named
}

/** The kinds of synchronisation and votequorum messages. */
const relevantKinds = ['ServiceBuild', 'Barrier', 'NodeInfo', 'Reconfigure']

/** Returns the rings of a capture, sorted by sequence number. Only the first copy of a retransmitted multicast counts. */
export function wireRings(datagrams: Iterable<Datagram | CaptureFault>): WireRing[] {
  const reader = new Reader()
  for (const datagram of datagrams) if ('payload' in datagram) reader.take(datagram)
  return reader.rings()
}

interface PartialRing extends RingName {
  at: number | undefined
  members: readonly NodeId[] | undefined
  readonly old: Map<NodeId, RingName>
  readonly packets: Map<number, readonly WireMessage[]>
}

class Reader {
  readonly #rings = new Map<string, PartialRing>()
  readonly #open = new Map<NodeId, Fragments>()

  take({ payload, time }: Datagram): void {
    const found = decodePacket(payload)
    if (!('packet' in found)) return
    const { packet } = found
    if (packet.kind === 'CommitToken') this.#readCommit(packet, time / 1000)
    if (packet.kind === 'Mcast') this.#readMcast(packet, time / 1000)
  }

  rings(): WireRing[] {
    return [...this.#rings.values()]
      .sort((a, b) => a.seq - b.seq || a.rep - b.rep)
      .map(({ rep, seq, at, members = [rep], old, packets }) => {
        const messages = [...packets].sort(([a], [b]) => a - b).flatMap(([, carried]) => carried)
        return { rep, seq, at, members: [...members].sort((a, b) => a - b), old, messages }
      })
  }

  #readCommit({ ring, addr, membList, membIndex }: CommitToken, at: number): void {
    const partial = this.#ring(ring, at)
    partial.members = addr
    for (const [i, entry] of membList.slice(0, membIndex).entries()) {
      partial.old.set(addr[i] as NodeId, { rep: entry.ring.rep, seq: entry.ring.seq })
      this.#ring(entry.ring)
    }
  }

  #readMcast({ ring, seq, systemFrom: from, payload, order }: Mcast, at: number): void {
    const { packets } = this.#ring(ring, at)
    if (packets.has(seq)) return
    const found = decodePayload(payload, order)
    if (!('payload' in found)) return
    const { messages, open } = reassemble(this.#open.get(from) ?? noFragments, found.payload)
    this.#open.set(from, open)
    const payloads = messages.flatMap(one => decodeServices(latin1(one))) as (Rec & Named)[]
    const relevant = payloads
      .filter(({ kind }) => relevantKinds.includes(kind))
      .map(one => ({ at, from, payload: one }))
    packets.set(seq, relevant)
    for (const { payload } of relevant) if (payload.kind === 'ServiceBuild') this.#ring(ringOf(payload))
  }

  #ring({ rep, seq }: RingName, at?: number): PartialRing {
    const name = `${rep}.${seq}`
    const known = this.#rings.get(name) ?? { rep, seq, at, members: undefined, old: new Map(), packets: new Map() }
    known.at ??= at
    this.#rings.set(name, known)
    return known
  }
}

/** Returns the ring that a service build names. */
export function ringOf(payload: Named): RingName {
  return (payload as Named & { readonly ring: RingName }).ring
}
