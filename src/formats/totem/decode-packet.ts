import { type ByteOrder, Malformed, PackedReader, type Refused, reading } from './bytes.ts'
import {
  type CommitToken,
  encapsulation,
  type Header,
  type Join,
  largestDatagram,
  type Mcast,
  magic,
  maxMembers,
  maxRetransmits,
  type OrfToken,
  type Packet,
  sizes,
  types,
  version,
} from './packet.ts'

/**
 * Decodes one datagram of either byte order. Never throws. `encodePacket` reproduces an accepted little-endian datagram byte for
 * byte. The `at` of a refusal is an offset into `bytes`. A multicast's payload is a view of `bytes`, not a copy.
 */
export function decodePacket(bytes: Uint8Array): { readonly packet: Packet } | Refused {
  return reading(() => ({ packet: readPacket(bytes) }))
}

interface ParsedHeader {
  readonly type: number
  readonly encapsulated: number
  readonly header: Header
  readonly order: ByteOrder
  readonly reader: PackedReader
}

function readPacket(bytes: Uint8Array): Packet {
  if (bytes.byteLength > largestDatagram) throw new Malformed('too long', largestDatagram)
  const start = readHeader(bytes, 0)
  if (start.type === types.Mcast)
    return start.encapsulated === encapsulation.old ? readEncapsulated(bytes, start) : readMcast(start, 0)
  if (start.encapsulated !== encapsulation.none) throw new Malformed('wrong encapsulation', 4)
  const packet = readOther(start)
  start.reader.end()
  return packet
}

function readHeader(bytes: Uint8Array, from: number): ParsedHeader {
  if (bytes.byteLength < from + sizes.header) throw new Malformed('too short', bytes.byteLength)
  const first = (bytes[from] as number) | ((bytes[from + 1] as number) << 8)
  const order = first === magic ? 'little' : 'big'
  const reader = new PackedReader(bytes, order, from)
  if (reader.u16() !== magic) throw new Malformed('not corosync', from)
  if (reader.u8() !== version) throw new Malformed('another version', from + 2)
  const type = reader.u8()
  const encapsulated = reader.u8()
  return { type, encapsulated, header: { nodeid: reader.u32(), targetNodeid: reader.u32() }, order, reader }
}

function readOther({ type, header, reader }: ParsedHeader): Packet {
  switch (type) {
    case types.OrfToken:
      return readOrfToken(header, reader)
    case types.MergeDetect:
      return { kind: 'MergeDetect', header, systemFrom: reader.u32(), ring: reader.ring() }
    case types.Join:
      return readJoin(header, reader)
    case types.CommitToken:
      return readCommitToken(header, reader)
    case types.HoldCancel:
      return { kind: 'HoldCancel', header, ring: reader.ring() }
    default:
      throw new Malformed('unknown type', 3)
  }
}

function readOrfToken(header: Header, reader: PackedReader): OrfToken {
  return {
    kind: 'OrfToken',
    header,
    seq: reader.u32(),
    tokenSeq: reader.u32(),
    aru: reader.u32(),
    aruAddr: reader.u32(),
    ring: reader.ring(),
    backlog: reader.u32(),
    fcc: reader.u32(),
    retransFlg: reader.i32(),
    rtrList: reader.list(reader.count(maxRetransmits), sizes.retransmit, () => ({
      ring: reader.ring(),
      seq: reader.u32(),
    })),
  }
}

// Repeats the fields of `readEncapsulated`, because an object spread is too slow for ten thousand packets a second.
function readMcast({ encapsulated, header, order, reader }: ParsedHeader, from: number): Mcast {
  if (encapsulated !== encapsulation.plain) throw new Malformed('wrong encapsulation', from + 4)
  return {
    kind: 'Mcast',
    header,
    systemFrom: reader.u32(),
    seq: reader.u32(),
    thisSeqno: reader.i32(),
    ring: reader.ring(),
    nodeId: reader.u32(),
    guarantee: reader.i32(),
    order,
    payload: reader.rest(),
  }
}

/** The inner message has its own header, in its originator's byte order, and is never itself encapsulated. */
function readEncapsulated(bytes: Uint8Array, { header, reader }: ParsedHeader): Packet {
  const systemFrom = reader.u32()
  const seq = reader.u32()
  const thisSeqno = reader.i32()
  const ring = reader.ring()
  const nodeId = reader.u32()
  const guarantee = reader.i32()
  const from = reader.offset
  const old = readHeader(bytes, from)
  if (old.type !== types.Mcast) throw new Malformed('not a multicast within', from + 3)
  const within = readMcast(old, from)
  return { kind: 'EncapsulatedMcast', header, systemFrom, seq, thisSeqno, ring, nodeId, guarantee, old: within }
}

function readJoin(header: Header, reader: PackedReader): Join {
  const systemFrom = reader.u32()
  const procs = reader.count(maxMembers)
  const faileds = reader.count(maxMembers)
  const ringSeq = reader.sequence()
  const nodes = (count: number) => reader.list(count, 4, () => reader.u32())
  return { kind: 'Join', header, systemFrom, ringSeq, procList: nodes(procs), failedList: nodes(faileds) }
}

function readCommitToken(header: Header, reader: PackedReader): CommitToken {
  const tokenSeq = reader.u32()
  const ring = reader.ring()
  const retransFlg = reader.u32()
  const indexAt = reader.offset
  const membIndex = reader.u32()
  const countAt = reader.offset
  const count = reader.count(maxMembers)
  if (count === 0) throw new Malformed('no members', countAt)
  if (membIndex > count) throw new Malformed('index out of range', indexAt)
  const addr = reader.list(count, 4, () => reader.u32())
  const membList = reader.list(count, sizes.commitMember - 4, () => ({
    ring: reader.ring(),
    aru: reader.u32(),
    highDelivered: reader.u32(),
    receivedFlg: reader.u32(),
  }))
  return { kind: 'CommitToken', header, tokenSeq, ring, retransFlg, membIndex, addr, membList }
}
