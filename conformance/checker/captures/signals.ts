import type { AnyMachine, Named, NodeId } from '../../../src/core/machine.ts'
import { rec } from '../../../src/core/value.ts'
import type { Datagram } from '../../../src/formats/pcap.ts'
import { type Decoder, decoder } from './decode.ts'

/** A datagram as an input of the monitor: the sending or the arrival of a message. */
export interface WireEvent {
  readonly signal: Named
  /** The sender, or for an arrival the receiver. */
  readonly at: NodeId
  readonly datagram: Datagram
}

interface SignalSource {
  readonly toEvent: (datagram: Datagram) => WireEvent | undefined
  readonly tally: Decoder['tally']
}

/** Converts datagrams to signals of `spec/totem/properties/wire.mu`. Memory is bounded, except for an entry or two for each address. */
export function signalSource(evs: AnyMachine): SignalSource {
  const { take, tally } = decoder(evs)
  const paths = new Map<string, number>()

  function toEvent(datagram: Datagram): WireEvent | undefined {
    const packet = take(datagram)
    if (!packet) return undefined
    const { sender, receiver, arrived } = packet
    const { to } = datagram
    const message = packet.message as Named & { readonly of: Named & { readonly from: NodeId } }
    if (arrived) {
      const signal = arrival(message)
      return signal && receiver !== undefined ? { signal, at: receiver, datagram } : undefined
    }
    const path = paths.get(to.address) ?? paths.size
    paths.set(to.address, path)
    if (sender !== undefined) return { signal: sending(message, receiver ?? null, path), at: sender, datagram }
    return { signal: arrival(message) as Named, at: message.of.from, datagram }
  }
  return { toEvent, tally }
}

// biome-ignore lint/suspicious/noExplicitAny: the codec has checked the shapes by name
type Any = any

function sending(message: Any, dest: NodeId | null, path: number): Named {
  switch (message.kind) {
    case 'Token':
      return rec({ kind: 'TokenSent', token: message, dest }) as Named
    case 'Mcast':
      return rec({ kind: 'McastSent', of: message.of, path }) as Named
    case 'CommitToken':
      return rec({ kind: 'CommitTokenSent', token: message, dest }) as Named
    case 'Join':
      return rec({ kind: 'JoinSent', join: message }) as Named
    default:
      return rec({ kind: `${message.kind}Sent`, ring: message.ring }) as Named
  }
}

/** The monitor has no use for the arrival of other messages. */
function arrival(message: Any): Named | undefined {
  if (message.kind === 'Token') return rec({ kind: 'TokenArrived', token: message }) as Named
  if (message.kind === 'Mcast') return rec({ kind: 'McastArrived', of: message.of }) as Named
  return undefined
}
