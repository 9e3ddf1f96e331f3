import type { NodeId } from '../../../../src/core/machine.ts'
import type { CaptureFault, Datagram, Endpoint } from '../../../../src/formats/pcap.ts'
import { decodePacket } from '../../../../src/formats/totem/decode-packet.ts'
import { hasTotemMagic } from '../decode.ts'
import { clearFrame, decrypter, isSigned } from './decrypt.ts'

/** The facts that a first pass over a knet capture collects for the second. */
export interface Survey {
  /** The time of the first datagram. */
  readonly begin: number
  /** Node ids by `socketOf`. A frame names only its sender, and its receiver may not send until much later. */
  readonly nodes: ReadonlyMap<string, NodeId>
  /** The first ping in the clear has a signature. */
  readonly signed: boolean
  /** The ports on which all datagrams have the sizes of encrypted frames. */
  readonly encryptedPorts: ReadonlySet<number>
}

/** The ports of the eight links, unless the configuration names others. */
const usual = { first: 5405, last: 5412 }
/** How many datagrams of at least a ping's length must look encrypted, on a default port and on any other. */
const minEncrypted = { usual: 4, other: 32 }
const shortestPing = 64
/** 384 nodes on eight links. */
const maxSockets = 3_072

export const socketOf = ({ address, port }: Endpoint) => `${address} ${port}`

/** `undefined` if the capture has no knet, or has a ring over udpu. */
export function survey(datagrams: Iterable<Datagram | CaptureFault>, keys: readonly Uint8Array[]): Survey | undefined {
  const open = decrypter(keys)
  const nodes = new Map<string, NodeId>()
  const encrypted = new Map<number, number>()
  let begin: number | undefined
  let signed: boolean | undefined
  for (const one of datagrams) {
    if ('error' in one) break
    const { payload, from, to } = one
    begin ??= one.time
    if (hasTotemMagic(payload) && !('refused' in decodePacket(payload))) return undefined
    const clear = clearFrame(payload)
    signed ??= clear && isSigned(clear, payload)
    // A link has one port, for sending and for receiving.
    if (from.port === to.port && !clear)
      encrypted.set(
        to.port,
        hasEncryptedLength(payload)
          ? (encrypted.get(to.port) ?? 0) + Number(payload.length >= shortestPing)
          : Number.NEGATIVE_INFINITY,
      )
    if (nodes.has(socketOf(from)) || nodes.size >= maxSockets) continue
    const frame = clear ?? open(payload)?.frame
    if (frame && (frame.kind !== 'data' || hasTotemMagic(frame.payload))) nodes.set(socketOf(from), frame.node)
  }
  const encryptedPorts = new Set([...encrypted].filter(isEnough).map(([port]) => port))
  return nodes.size + encryptedPorts.size > 0
    ? { begin: begin ?? 0, nodes, signed: signed === true, encryptedPorts }
    : undefined
}

function isEnough([port, count]: readonly [number, number]): boolean {
  return count >= (port >= usual.first && port <= usual.last ? minEncrypted.usual : minEncrypted.other)
}

/** An IV of 16 bytes, blocks of 16, and a signature: of 20 bytes with SHA-1, else a multiple of 16. */
function hasEncryptedLength({ length }: Uint8Array): boolean {
  return length >= 48 && (length % 16 === 0 || length % 16 === 4)
}
