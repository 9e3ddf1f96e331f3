import type { AnyMachine, Named, NodeId } from '../../core/machine.ts'
import { List, maker, type Rec, rec, type SortedSet, setOf, type Value } from '../../core/value.ts'
import { Malformed, type Refused, type RingId, reading, Unsendable } from '../../formats/totem/bytes.ts'
import { decodePacket } from '../../formats/totem/decode-packet.ts'
import { encodePacket } from '../../formats/totem/encode-packet.ts'
import type { Mcast, Packet } from '../../formats/totem/packet.ts'
import { decodeText, encodeText } from '../../formats/totem/payload.ts'

/** Converts messages to bytes and back. Neither direction throws for invalid input. */
export interface Codec {
  readonly encode: (message: Named, from: NodeId) => Encoded
  /** `from` is the sender that the datagram claims. It is undefined for multicasts, which any member may retransmit. */
  readonly decode: (bytes: Uint8Array) => { readonly message: Named; readonly from: NodeId | undefined } | Refused
}

/** The caller must not modify the bytes, because they are cached. */
type Encoded = { readonly bytes: Uint8Array } | { readonly unsendable: string }

/** The fields of the messages in `spec/totem/evs.mu`. `evsCodec` refuses a spec whose fields differ. */
const expectedFields: Readonly<Record<string, string>> = {
  Token: 'ring seq hop aru aruBy missing fcc backlog moreOld',
  Mcast: 'of',
  Join: 'proc failed ringSeq leaving',
  CommitToken: 'ring hop moreOld members entries index',
  MergeDetect: 'ring',
  HoldCancel: 'ring',
}

/**
 * The Totem wire format of corosync 3.1, for the messages of `spec/totem/evs.mu`. It writes little endian. It reads membership messages in
 * either byte order, but multicasts only in little endian, because their payload is decoded later.
 */
export function evsCodec(machine: AnyMachine): Codec {
  for (const [kind, fields] of Object.entries(expectedFields)) {
    const declared = machine.receives.find(one => one.name === kind)?.fields.map(field => field.name)
    if (declared?.join(' ') !== fields) throw new TypeError(`the codec does not know this ${kind}: ${declared}`)
  }
  let last: { readonly message: Named; readonly from: NodeId; readonly encoded: Encoded } | undefined
  return {
    // A multicast is sent as consecutive datagrams, one for each node, so the last encoding is cached.
    encode: (message, from) => {
      if (last?.message !== message || last.from !== from) last = { message, from, encoded: encoded(message, from) }
      return last.encoded
    },
    decode: bytes => {
      const read = decodePacket(bytes)
      return 'refused' in read ? read : reading(() => messageOf(read.packet))
    },
  }
}

function encoded(message: Named, from: NodeId): Encoded {
  try {
    return { bytes: encodePacket(packetOf(message as Any, from)) }
  } catch (error) {
    if (error instanceof Unsendable) return { unsendable: error.message }
    throw error
  }
}

// biome-ignore lint/suspicious/noExplicitAny: values of the spec, whose shapes `evsCodec` has checked by name
type Any = Rec & Record<string, any>

/** The spec writes -1 for an aru below every sequence number. corosync writes 2^32 - 1. */
const noAru = 0xffff_ffff
const aruToWire = (n: number) => (n < 0 ? noAru : n)
const aruFromWire = (n: number) => (n === noAru ? -1 : n)

// ---------------------------------------------------------------- writing

function packetOf(message: Any, from: NodeId): Packet {
  const header = { nodeid: from, targetNodeid: 0 }
  const ring = ringId(message.ring)
  switch (message.kind) {
    case 'Token':
      return {
        kind: 'OrfToken',
        header,
        ring,
        seq: message.seq,
        tokenSeq: message.hop,
        aru: aruToWire(message.aru),
        aruAddr: message.aruBy ?? 0,
        backlog: message.backlog,
        fcc: message.fcc,
        retransFlg: message.moreOld ? 1 : 0,
        rtrList: (message.missing as List<Any>).items.map(one => ({ ring: ringId(one.ring), seq: one.seq })),
      }
    case 'Mcast':
      return mcastOf(message.of)
    case 'Join':
      return {
        kind: 'Join',
        header: message.leaving ? { ...header, nodeid: 0 } : header,
        systemFrom: from,
        ringSeq: message.ringSeq,
        procList: [...message.proc],
        failedList: leaverLast(message.failed, message.leaving ? from : 0),
      }
    case 'CommitToken': {
      const addr = [...(message.members as List<NodeId>)]
      const entries = [...(message.entries as List<Any>)]
      return {
        kind: 'CommitToken',
        header,
        ring,
        tokenSeq: message.hop,
        retransFlg: message.moreOld ? 1 : 0,
        membIndex: message.index,
        addr,
        membList: addr.map((_, i) => {
          const one = entries[i]
          if (!one) return { ring: { rep: 0, seq: 0 }, aru: 0, highDelivered: 0, receivedFlg: 0 }
          const { aru, delivered, received } = one
          return { ring: ringId(one.oldRing), aru, highDelivered: delivered, receivedFlg: received ? 1 : 0 }
        }),
      }
    }
    case 'MergeDetect':
      return { kind: 'MergeDetect', header, systemFrom: from, ring }
    case 'HoldCancel':
      return { kind: 'HoldCancel', header, ring }
    default:
      throw new Unsendable(`there is no ${message.kind} on the wire`)
  }
}

/** In recovery, a message of the old ring is encapsulated unchanged in a message of the new ring. */
function mcastOf(of: Any): Packet {
  const { from, seq, body } = of
  // The header names the originator, so a retransmission by any node has the same bytes.
  const header = { nodeid: from, targetNodeid: 0 }
  const thisSeqno = of.ordinal % 2 ** 31
  const guarantee = of.safe ? 1 : 0
  const ring = ringId(of.ring)
  if (body.kind === 'Old') {
    const old = mcastOf(body.of)
    if (old.kind !== 'Mcast') throw new Unsendable('a message of an old ring within another')
    return { kind: 'EncapsulatedMcast', header, systemFrom: from, seq, thisSeqno, ring, nodeId: 0, guarantee, old }
  }
  if (body.kind !== 'Packet') throw new Unsendable('a payload that is not bytes')
  const { items: pieces } = body.pieces as List<string>
  const payload = encodeText({ fragmented: body.goesOn, continuation: body.continues, pieces }, 'little')
  return {
    kind: 'Mcast',
    header,
    systemFrom: from,
    seq,
    thisSeqno,
    ring,
    nodeId: 0,
    guarantee,
    order: 'little',
    payload,
  }
}

/** Receivers take the id of a leaving node from the end of the failed list. */
function leaverLast(failed: SortedSet<NodeId>, leaver: NodeId): NodeId[] {
  const others = [...failed].filter(one => one !== leaver)
  return failed.items.includes(leaver) ? [...others, leaver] : others
}

function ringId(ring: Any | undefined): RingId {
  if (ring?.seq > maxRingSeq) throw new Unsendable(`the ring sequence ${ring?.seq} is out of range`)
  return { rep: ring?.rep ?? 0, seq: ring?.seq ?? 0 }
}

// ---------------------------------------------------------------- reading

// Record constructors are prepared once, because every message needs them.
type Fields = Rec & Readonly<Record<string, Value>>
const readRing = maker<Fields>('rep', 'seq')
const token = maker<Fields & Named>(...['kind', ...(expectedFields.Token as string).split(' ')])
const missed = maker<Fields>('ring', 'seq')
const mcast = maker<Fields & Named>('kind', 'of')
const sequenced = maker<Fields>('ring', 'seq', 'ordinal', 'from', 'safe', 'body')
const packetBody = maker<Fields>('kind', 'pieces', 'goesOn', 'continues')

interface Decoded {
  readonly message: Named
  readonly from: NodeId | undefined
}

function messageOf(packet: Packet): Decoded {
  switch (packet.kind) {
    case 'OrfToken': {
      const { seq, tokenSeq, aruAddr, backlog, fcc, rtrList } = packet
      const missing = new List(rtrList.map((one, i) => missed({ ring: ringOf(one.ring, 57 + 16 * i), seq: one.seq })))
      const message = token({
        kind: 'Token',
        ring: ringOf(packet.ring, 29),
        seq,
        hop: tokenSeq,
        aru: aruFromWire(packet.aru),
        aruBy: aruAddr === 0 ? null : aruAddr,
        missing,
        fcc,
        backlog,
        moreOld: packet.retransFlg !== 0,
      })
      return { from: node(packet.header.nodeid, 5), message }
    }
    case 'Mcast':
    case 'EncapsulatedMcast':
      return { from: undefined, message: mcast({ kind: 'Mcast', of: readMcast(packet) }) }
    case 'Join': {
      const { systemFrom, procList, failedList, ringSeq, header } = packet
      const nodes = (all: readonly number[], at: number) => setOf(all.map((id, i) => node(id, at + 4 * i)))
      return fromSender(systemFrom, 13, {
        kind: 'Join',
        proc: nodes(procList, 33),
        failed: nodes(failedList, 33 + 4 * procList.length),
        ringSeq: sequence(ringSeq, 25),
        leaving: header.nodeid === 0,
      })
    }
    case 'CommitToken': {
      const { tokenSeq, membIndex, addr, membList } = packet
      // Entries beyond the index are there, but not filled in yet.
      const entries = membList.slice(0, membIndex).map((one, i) =>
        rec({
          oldRing: ringOf(one.ring, 41 + 4 * addr.length + 24 * i),
          aru: one.aru,
          delivered: one.highDelivered,
          received: one.receivedFlg !== 0,
        }),
      )
      if (addr.some((one, i) => i > 0 && one <= (addr[i - 1] as number)))
        throw new Malformed('members not ascending', 41)
      return fromSender(packet.header.nodeid, 5, {
        kind: 'CommitToken',
        ring: ringOf(packet.ring, 17),
        hop: tokenSeq,
        moreOld: packet.retransFlg !== 0,
        members: new List(addr.map((id, i) => node(id, 41 + 4 * i))),
        entries: new List(entries),
        index: membIndex,
      })
    }
    case 'MergeDetect':
      return fromSender(packet.systemFrom, 13, { kind: 'MergeDetect', ring: ringOf(packet.ring, 17) })
    case 'HoldCancel':
      return fromSender(packet.header.nodeid, 5, { kind: 'HoldCancel', ring: ringOf(packet.ring, 13) })
  }
}

function fromSender(from: NodeId, at: number, fields: Readonly<Record<string, Value>>): Decoded {
  return { from: node(from, at), message: rec(fields) as Rec as Named }
}

function readMcast(packet: Mcast | Extract<Packet, { kind: 'EncapsulatedMcast' }>): Value {
  const { seq, thisSeqno, systemFrom, guarantee } = packet
  return sequenced({
    ring: ringOf(packet.ring, 25),
    seq,
    ordinal: Math.max(0, thisSeqno),
    from: node(systemFrom, 13),
    safe: guarantee === 1,
    body: bodyOf(packet),
  })
}

function bodyOf(packet: Mcast | Extract<Packet, { kind: 'EncapsulatedMcast' }>): Value {
  if (packet.kind === 'EncapsulatedMcast') return rec({ kind: 'Old', of: readMcast(packet.old) })
  if (packet.order !== 'little') throw new Malformed('a multicast in the other byte order', 0)
  const read = decodeText(packet.payload, packet.order)
  if ('refused' in read) throw new Malformed(read.refused, 45 + read.at)
  const { pieces, fragmented, continuation } = read.payload
  if (pieces.length === 0) throw new Malformed('a packet without messages', 45)
  return packetBody({ kind: 'Packet', pieces: new List(pieces), goesOn: fragmented, continues: continuation })
}

/** `at` is the offset of the ring id in the datagram, for error messages. */
function ringOf({ rep, seq }: RingId, at: number): Value {
  return readRing({ rep: node(rep, at), seq: sequence(seq, at + 4) })
}

/** Ring sequence numbers grow in small steps. Only a forged one exceeds this limit, which keeps arithmetic exact. */
const maxRingSeq = 2 ** 48
function sequence(seq: number, at: number): number {
  if (seq > maxRingSeq) throw new Malformed('ring sequence out of range', at)
  return seq
}

function node(id: number, at: number): NodeId {
  if (id === 0) throw new Malformed('node id 0', at)
  return id
}
