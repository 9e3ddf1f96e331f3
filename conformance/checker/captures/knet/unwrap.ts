import { crc32 } from 'node:zlib'
import { decompress } from '../../../../src/formats/knet/compression.ts'
import { type Reassembly, reassembly } from '../../../../src/formats/knet/fragments.ts'
import type { Data } from '../../../../src/formats/knet/frame.ts'
import type { CaptureFault, Datagram } from '../../../../src/formats/pcap.ts'
import type { RingDatagram } from '../decode.ts'
import { clearFrame, type DecryptedFrame, decrypter, isSigned, notEncrypted } from './decrypt.ts'
import { type Survey, socketOf } from './survey.ts'

/** Why a knet packet yields no Totem message. `sealed` means that no key decrypts or authenticates it. */
export type Unread = 'sealed' | 'damaged' | 'other channel'

/** Receives the knet frames, and the reasons for unreadable packets. */
interface FrameListener {
  readonly frame: (decrypted: DecryptedFrame, datagram: Datagram) => void
  readonly unread: (why: Unread) => void
}

export interface Unwrapping {
  readonly survey: Survey
  readonly keys: readonly Uint8Array[]
  readonly copies: 'drop' | 'keep'
  readonly listener?: FrameListener
}

/** Limits on the flows with incomplete fragments, and on the messages remembered to detect duplicates. */
const maxFlows = 1_024
const maxRemembered = 32_768
/** In microseconds. An equal message with the same number after that is a new one. */
const longestDelay = 5e6

/**
 * Yields each Totem message of a knet capture as one datagram, with the time, index and addresses of its last fragment. Datagrams of
 * other programs pass unchanged. Memory is bounded.
 */
export function* unwrap(
  datagrams: Iterable<Datagram | CaptureFault>,
  options: Unwrapping,
): Generator<RingDatagram | CaptureFault> {
  const { survey, listener } = options
  const open = frames(options)
  const messageOf = messages(options)
  for (const datagram of datagrams) {
    if (
      'error' in datagram ||
      !(survey.nodes.has(socketOf(datagram.from)) || survey.encryptedPorts.has(datagram.to.port))
    ) {
      yield datagram
      continue
    }
    const decrypted = open(datagram)
    if (decrypted) listener?.frame(decrypted, datagram)
    else listener?.unread('sealed')
    const message = decrypted?.frame.kind === 'data' ? messageOf(decrypted.frame, datagram) : undefined
    if (typeof message === 'string') listener?.unread(message)
    else if (message) yield message
  }
}

/** A signed frame whose key is missing is not read: its signature would pass for payload. */
function frames({ survey, keys }: Unwrapping): (datagram: Datagram) => DecryptedFrame | undefined {
  const open = decrypter(keys)
  const signs = new Map<number, boolean>()
  return ({ payload }) => {
    const decrypted = open(payload)
    if (decrypted) signs.set(decrypted.frame.node, false)
    const frame = decrypted ? undefined : clearFrame(payload)
    if (!frame) return decrypted
    const signed = isSigned(frame, payload) ?? signs.get(frame.node) ?? survey.signed
    signs.set(frame.node, signed)
    return signed ? undefined : { frame, crypto: notEncrypted }
  }
}

function messages({
  survey,
  copies,
}: Unwrapping): (frame: Data, datagram: Datagram) => RingDatagram | Unread | undefined {
  const join = fragments()
  const isCopy = copyFinder()
  return (frame, datagram) => {
    if (frame.channel !== 0) return 'other channel'
    const packed = join(frame, datagram)
    if (!packed) return undefined
    const receiver = survey.nodes.get(socketOf(datagram.to))
    // The key includes the content, because a restarted node reuses sequence numbers.
    const name = `${frame.node} ${receiver ?? datagram.to.address} ${datagram.direction} ${frame.seq} ${crc32(packed)}`
    if (copies === 'drop' && isCopy(name, datagram.time)) return undefined
    const plain = decompress(frame.compression, packed)
    if (!plain) return 'damaged'
    return {
      ...datagram,
      payload: new Uint8Array(plain.buffer, plain.byteOffset, plain.length),
      sender: frame.node,
      receiver,
    }
  }
}

/** All fragments of a message take one link. Those that were left over long ago must not complete a later message. */
function fragments(): (frame: Data, datagram: Datagram) => Uint8Array | undefined {
  const flows = new Map<string, { readonly parts: Reassembly; readonly time: number }>()
  return (frame, { from, to, direction, time, interface: card }) => {
    const flow = `${socketOf(from)} ${socketOf(to)} ${direction} ${card}`
    const known = flows.get(flow)
    if (frame.fragments === 1) return known ? known.parts.add(frame) : frame.payload
    const parts = known && time - known.time < longestDelay ? known.parts : reassembly()
    flows.set(flow, { parts, time })
    if (flows.size > maxFlows) flows.delete(flows.keys().next().value as string)
    return parts.add(frame)
  }
}

function copyFinder(): (name: string, time: number) => boolean {
  let [older, newer] = [new Map<string, number>(), new Map<string, number>()]
  return (name, time) => {
    const before = newer.get(name) ?? older.get(name)
    if (newer.size >= maxRemembered) [older, newer] = [newer, new Map()]
    newer.set(name, time)
    return before !== undefined && time - before < longestDelay
  }
}
