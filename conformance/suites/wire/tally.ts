import { isDeepStrictEqual } from 'node:util'
import type { ByteOrder, Refused } from '../../../src/formats/totem/bytes.ts'
import { decodePacket } from '../../../src/formats/totem/decode-packet.ts'
import { encodePacket } from '../../../src/formats/totem/encode-packet.ts'
import type { ServiceMessage, SyncMessage } from '../../../src/formats/totem/messages.ts'
import type { Mcast, Packet } from '../../../src/formats/totem/packet.ts'
import {
  decodeGroupMessage,
  decodePayload,
  encodeGroupMessage,
  encodePayload,
  type GroupMessage,
  type Payload,
} from '../../../src/formats/totem/payload.ts'
import { decodeService, decodeSync, encodeService, encodeSync } from '../../../src/formats/totem/service.ts'
import { type Fragments, noFragments, reassemble } from './reassemble.ts'

/** The totals of the round trips so far; `of` counts the decoded items by kind. */
export interface Tally {
  readonly of: Map<string, number>
  /** The number of comparisons. */
  looks: number
  /** Comparisons that failed. */
  wrong: number
  /** The descriptions of the first failures. */
  readonly lines: string[]
  /** Messages of which a part is not in the capture. */
  lost: number
}

/** Decodes datagrams and every layer within them, re-encodes them, and compares the bytes. */
interface Checker {
  /** `where` is the prefix of any failure message. */
  readonly datagram: (bytes: Uint8Array, where: string) => void
  readonly tally: Tally
}

const mostLines = 5

/**
 * A multicast appears several times: once for each destination, in retransmissions, and in recovery. Every copy is checked as a datagram,
 * but only the payload of the first is decoded, so that fragments stay in order.
 */
export function checker(): Checker {
  const tally: Tally = { of: new Map(), looks: 0, wrong: 0, lines: [], lost: 0 }
  const seen = new Set<string>()
  const open = new Map<number, Fragments>()

  const differs = (line: string) => {
    tally.wrong++
    if (tally.lines.length < mostLines) tally.lines.push(line)
  }
  /** Decodes, re-encodes and compares. Returns the decoded value. */
  function roundTrip<T>(bytes: Uint8Array, order: ByteOrder, codec: Codec<T>, where: string): T | undefined {
    tally.looks++
    const found = codec.read(bytes, order)
    if (isRefusal(found)) {
      differs(`${where}: ${found.refused} at ${found.at}`)
      return undefined
    }
    const written = codec.write(found)
    // Big-endian input may be re-encoded as little endian, and must then decode to the same value.
    const same = order === 'little' || isDeepStrictEqual(codec.read(written, 'little'), found)
    if (!same || (order === 'little' && !Buffer.from(bytes).equals(written)))
      differs(`${where}: is written back differently`)
    return found
  }

  function datagram(bytes: Uint8Array, where: string): void {
    const found = roundTrip(bytes, bytes[0] === 0xc0 ? 'big' : 'little', packets, where)
    if (!found) return
    const { packet } = found
    count(tally, packet.kind)
    if (packet.kind === 'Mcast') multicast(packet, where)
    if (packet.kind === 'EncapsulatedMcast') multicast(packet.old, `${where}, within`)
  }

  function multicast(mcast: Mcast, where: string): void {
    const { ring, seq, systemFrom, order } = mcast
    const key = `${systemFrom} ${ring.rep} ${ring.seq} ${seq}`
    if (seen.has(key)) return
    seen.add(key)
    const found = roundTrip(mcast.payload, order, payloads, where)
    if (!found) return
    count(tally, 'payload')
    const step = reassemble(open.get(systemFrom) ?? noFragments, found.payload)
    open.set(systemFrom, step.open)
    tally.lost += step.lost
    for (const message of step.messages) whole(message, order, where)
  }

  function whole(bytes: Uint8Array, order: ByteOrder, where: string): void {
    const found = roundTrip(bytes, order, groupMessages, where)
    if (!found) return
    const { groups, body } = found.message
    const sync = groups.length === 1 && groups[0] === 'sync'
    const inGroup = `${where}, group ${JSON.stringify(groups)}`
    const inner = sync ? roundTrip(body, order, syncs, inGroup) : roundTrip(body, order, services, inGroup)
    if (!inner) return
    const { message } = inner
    count(tally, message.kind === 'Unknown' ? `Unknown ${message.id}` : message.kind)
    if (message.slack) count(tally, `${message.kind} with slack`)
  }

  return { datagram, tally }
}

interface Codec<T> {
  readonly read: (bytes: Uint8Array, order: ByteOrder) => T | Refused
  /** Encodes as little endian, except for multicasts from a big-endian machine. */
  readonly write: (value: T) => Uint8Array
}
const packets: Codec<{ readonly packet: Packet }> = { read: decodePacket, write: ({ packet }) => encodePacket(packet) }
const payloads: Codec<{ readonly payload: Payload }> = {
  read: decodePayload,
  write: ({ payload }) => encodePayload(payload, 'little'),
}
const groupMessages: Codec<{ readonly message: GroupMessage }> = {
  read: decodeGroupMessage,
  write: ({ message }) => encodeGroupMessage(message, 'little'),
}
const services: Codec<{ readonly message: ServiceMessage }> = {
  read: decodeService,
  write: ({ message }) => encodeService(message),
}
const syncs: Codec<{ readonly message: SyncMessage }> = {
  read: decodeSync,
  write: ({ message }) => encodeSync(message),
}

function isRefusal<T>(found: T | Refused): found is Refused {
  return typeof found === 'object' && found !== null && 'refused' in found
}

function count({ of }: Tally, what: string): void {
  of.set(what, (of.get(what) ?? 0) + 1)
}
