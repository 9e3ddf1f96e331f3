import type { NodeId } from '../../../../src/core/machine.ts'
import type { CaptureFault, Datagram, Endpoint } from '../../../../src/formats/pcap.ts'
import { decodePacket } from '../../../../src/formats/totem/decode-packet.ts'
import { begins } from '../decode.ts'
import { clearFrame, isSigned, opener } from './decrypt.ts'

/** What has to be known of a capture of knet before it is read. */
export interface Survey {
  /** The time of the first datagram. */
  readonly begin: number
  /** By `socketOf`. A frame names its sender only, and a receiver may speak much later. */
  readonly nodes: ReadonlyMap<string, NodeId>
  /** The first ping in the clear has a signature. */
  readonly signed: boolean
  /** The ports on which all datagrams have the sizes of encrypted frames. */
  readonly sealedPorts: ReadonlySet<number>
}

/** The ports of the eight links, unless the configuration names others. */
const usual = { first: 5405, last: 5412 }
/** So many datagrams as long as a ping have to look encrypted, on a usual port and on another. */
const least = { usual: 4, other: 32 }
const shortestPing = 64
/** 384 nodes on eight links. */
const mostSockets = 3_072

export const socketOf = ({ address, port }: Endpoint) => `${address} ${port}`

/** `undefined` if the capture has no knet, or has a ring over udpu. */
export function survey(datagrams: Iterable<Datagram | CaptureFault>, keys: readonly Uint8Array[]): Survey | undefined {
  const open = opener(keys)
  const nodes = new Map<string, NodeId>()
  const sealed = new Map<number, number>()
  let begin: number | undefined
  let signed: boolean | undefined
  for (const one of datagrams) {
    if ('error' in one) break
    const { payload, from, to } = one
    begin ??= one.time
    if (begins(payload) && !('refused' in decodePacket(payload))) return undefined
    const clear = clearFrame(payload)
    signed ??= clear && isSigned(clear, payload)
    // A link has one port, for sending and for receiving.
    if (from.port === to.port && !clear)
      sealed.set(
        to.port,
        maySeal(payload)
          ? (sealed.get(to.port) ?? 0) + Number(payload.length >= shortestPing)
          : Number.NEGATIVE_INFINITY,
      )
    if (nodes.has(socketOf(from)) || nodes.size >= mostSockets) continue
    const frame = clear ?? open(payload)?.frame
    if (frame && (frame.kind !== 'data' || begins(frame.payload))) nodes.set(socketOf(from), frame.node)
  }
  const sealedPorts = new Set([...sealed].filter(isEnough).map(([port]) => port))
  return nodes.size + sealedPorts.size > 0
    ? { begin: begin ?? 0, nodes, signed: signed === true, sealedPorts }
    : undefined
}

function isEnough([port, count]: readonly [number, number]): boolean {
  return count >= (port >= usual.first && port <= usual.last ? least.usual : least.other)
}

/** An IV of 16 bytes, blocks of 16, and a signature: of 20 bytes with SHA-1, else a multiple of 16. */
function maySeal({ length }: Uint8Array): boolean {
  return length >= 48 && (length % 16 === 0 || length % 16 === 4)
}
