import { decodePacket } from '../../../src/formats/totem/decode-packet.ts'
import { encodePacket } from '../../../src/formats/totem/encode-packet.ts'
import type { CommitEntry, Mcast, Packet, RetransmitItem } from '../../../src/formats/totem/packet.ts'
import { decodePayload } from '../../../src/formats/totem/payload.ts'

/** A datagram in hex, and the fields that an independent decoder found in it. */
interface Sample {
  readonly name: string
  /** The length of the datagram in bytes; `hex` may show only a prefix. */
  readonly length: number
  readonly hex: string
  readonly decoded: Fields
}
type Fields = Readonly<Record<string, unknown>>

/** Parses samples of three lines each: a name with a length, the hex, and JSON that may be truncated. */
export function readSamples(text: string): Sample[] {
  return [...text.matchAll(/^(\S+) (\d+) bytes.*\n +([0-9a-f]+)\n +(\{.*)$/gm)].map(([, name, length, hex, json]) => ({
    name: name as string,
    length: Number(length),
    hex: hex as string,
    decoded: parsed(json as string),
  }))
}

/** Lists where the decoded sample differs from its expected fields, and whether re-encoding changes its bytes. */
export function checkSample({ name, hex, length, decoded }: Sample): string[] {
  const bytes = Uint8Array.from(Buffer.from(hex, 'hex'))
  const found = decodePacket(bytes)
  if ('refused' in found) return [`${name}: ${found.refused} at ${found.at}`]
  const lines = Buffer.from(encodePacket(found.packet)).equals(bytes) ? [] : [`${name}: is written back differently`]
  const known = { ...fieldsOf(found.packet), len: bytes.byteLength === length ? length : undefined }
  for (const [key, value] of Object.entries(decoded)) {
    const ours = (known as Fields)[key]
    if (ours !== undefined && JSON.stringify(ours) !== JSON.stringify(value))
      lines.push(`${name}: ${key} is ${JSON.stringify(ours)}, expected ${JSON.stringify(value)}`)
  }
  return lines
}

function parsed(json: string): Fields {
  try {
    return JSON.parse(json) as Fields
  } catch {
    return {}
  }
}

type Ring = RetransmitItem['ring']
/** Formats a ring id as the samples do. */
const ringOf = ({ rep, seq }: Ring) => `${rep}.${seq.toString(16)}`
const kinds: Readonly<Record<Packet['kind'], string>> = {
  OrfToken: 'orf_token',
  Mcast: 'mcast',
  EncapsulatedMcast: 'mcast',
  MergeDetect: 'merge_detect',
  Join: 'memb_join',
  CommitToken: 'commit_token',
  HoldCancel: 'hold_cancel',
}

/** Converts a packet to the field names of the samples. */
function fieldsOf(packet: Packet): Fields {
  const { nodeid, targetNodeid: target } = packet.header
  const type = kinds[packet.kind]
  return {
    nodeid,
    target,
    type,
    ...('ring' in packet ? { ring: ringOf(packet.ring) } : {}),
    ...('systemFrom' in packet ? { system_from: packet.systemFrom } : {}),
    ...bodyOf(packet),
  }
}

function bodyOf(packet: Packet): Fields {
  switch (packet.kind) {
    case 'OrfToken':
      return {
        seq: packet.seq,
        token_seq: packet.tokenSeq,
        aru: packet.aru,
        aru_addr: packet.aruAddr,
        backlog: packet.backlog,
        fcc: packet.fcc,
        retrans_flg: packet.retransFlg,
        rtr: packet.rtrList.map(({ ring, seq }) => [ringOf(ring), seq]),
      }
    case 'Mcast':
      return { enc: 2, ...mcastOf(packet), pg: payloadOf(packet) }
    case 'EncapsulatedMcast':
      return { enc: 1, ...mcastOf(packet) }
    case 'Join':
      return { ring_seq: packet.ringSeq, proc: packet.procList, failed: packet.failedList }
    case 'CommitToken':
      return {
        token_seq: packet.tokenSeq,
        retrans_flg: packet.retransFlg,
        memb_index: packet.membIndex,
        addr: packet.addr,
        memb: packet.membList.map(entryOf),
      }
    default:
      return {}
  }
}

function mcastOf({ seq, thisSeqno, nodeId, guarantee }: Omit<Mcast, 'kind' | 'order' | 'payload'>): Fields {
  return { seq, this_seqno: thisSeqno, node_id: nodeId, guarantee }
}

function payloadOf({ payload, order }: Mcast): Fields | undefined {
  const found = decodePayload(payload, order)
  if ('refused' in found) return undefined
  const { fragmented, continuation, pieces } = found.payload
  return { version: 0, type: 0, fragmented, continuation, lens: pieces.map(piece => piece.byteLength) }
}

function entryOf({ ring, aru, highDelivered, receivedFlg }: CommitEntry): Fields {
  return { ring: ringOf(ring), aru, high_delivered: highDelivered, received: receivedFlg }
}
