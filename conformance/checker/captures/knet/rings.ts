import type { NodeId } from '../../../../src/core/machine.ts'
import { decodePacket } from '../../../../src/formats/totem/decode-packet.ts'
import { type CommitToken, type Join, type OrfToken, types } from '../../../../src/formats/totem/packet.ts'
import { ringName } from '../../../../src/runtime/ring/ring-name.ts'

/** A ring whose token was seen. Times are microseconds since the first datagram. */
export interface RingSeen {
  readonly ring: string
  /** These two are absent if the capture does not show the ring's formation. `gathered` is the time of a member's first join. */
  readonly members?: readonly NodeId[]
  readonly gathered?: number
  /** The times of its first token, and of the last one that was not a retransmission. */
  readonly from: number
  readonly until: number
}

export interface Leave {
  readonly node: NodeId
  readonly after: number
}

export const maxRings = 4_096

/** Follows the memberships of a capture. A ring of one node sends no token over the wire, and is not found. */
export function ringFinder() {
  const committed = new Map<string, Pick<RingSeen, 'members' | 'gathered'>>()
  const rings = new Map<string, { from: number; until: number; hop: number }>()
  /** Since when each node has sent joins and no token. */
  const gathering = new Map<NodeId, number>()
  const gone = new Set<NodeId>()
  const leaves: Leave[] = []

  function join({ header }: Join, node: NodeId, after: number): void {
    if (header.nodeid !== 0) gathering.set(node, gathering.get(node) ?? after)
    else if (!gone.has(node) && leaves.length < maxRings) {
      gone.add(node)
      leaves.push({ node, after })
    }
  }

  function commit({ ring, addr }: CommitToken, after: number): void {
    if (committed.has(ringName(ring)) || committed.size >= maxRings) return
    const gathered = Math.min(...addr.map(node => gathering.get(node) ?? after))
    committed.set(ringName(ring), { members: [...addr].sort((a, b) => a - b), gathered })
    for (const node of addr) {
      gathering.delete(node)
      gone.delete(node)
    }
  }

  function token({ ring, tokenSeq: hop }: OrfToken, node: NodeId, after: number): void {
    const known = rings.get(ringName(ring))
    if (known ? hop <= known.hop : rings.size >= maxRings) return
    gathering.delete(node)
    rings.set(ringName(ring), { from: known?.from ?? after, until: after, hop })
  }

  function take(payload: Uint8Array, sender: NodeId, after: number): void {
    const read = payload[3] === types.Mcast ? undefined : decodePacket(payload)
    if (!read || 'refused' in read) return
    const { packet } = read
    if (packet.kind === 'Join') join(packet, sender, after)
    if (packet.kind === 'CommitToken') commit(packet, after)
    if (packet.kind === 'OrfToken') token(packet, sender, after)
  }

  const seen = (): RingSeen[] =>
    [...rings].map(([ring, { from, until }]) => ({ ring, ...committed.get(ring), from, until }))
  return { take, end: () => ({ rings: seen(), leaves }) }
}
