/*
 * The transports of the Totem ring. This file defines `Transport` and implements udpu; `knet/` implements knet. `codec.ts` encodes
 * Totem messages, `envelope.ts` encrypts udpu, `sockets.ts` sends datagrams, and `delivery.ts` hands messages to the host. `tls/`
 * connects booth members.
 */

import type { Named, NodeId } from '../../core/machine.ts'
import type { Authkey } from './authkey.ts'
import type { Codec } from './codec.ts'
import { type Arrival, createDelivery, type Delivery, type DeliveryOptions } from './delivery.ts'
import type { Envelope, EnvelopeOptions } from './envelope.ts'
import type { KnetSettings } from './knet/settings.ts'
import { isMissingAddress, lateEndpoint, type Waiting } from './late-address.ts'
import { bindEndpoint, createOutlet, type Endpoint, endpoint, type Outlet, type Traffic } from './sockets.ts'

export interface UdpOptions extends DeliveryOptions {
  readonly port: number
  /** IP addresses by node, this one included. All nodes use one port. */
  readonly addresses: ReadonlyMap<NodeId, string>
  /** Whether datagrams from addresses outside the nodelist are dropped (corosync.conf(5), "block_unlisted_ips"). */
  readonly blockUnlisted: boolean
  readonly codec: Codec
  /** Creates the encryption layer. Without it, datagrams are plain and compatible with corosync. */
  readonly envelope?: (greet: EnvelopeOptions['greet']) => Envelope
  /** Whether the datagrams should overtake bulk traffic. */
  readonly urgent?: boolean
  /** With it, the transport opens although the machine lacks its address, and waits for that. */
  readonly waiting?: Pick<Waiting, 'clock' | 'log'>
  /** Gets each datagram from an unlisted address, before that is dropped. */
  readonly fromUnlisted?: (bytes: Uint8Array, source: string, reply: (bytes: Uint8Array) => void) => void
}

export interface Transport extends Traffic {
  readonly send: (to: NodeId, message: Named) => void
  /** Replaces the keys and, over knet, the cipher. */
  readonly rekey: (keys: readonly Authkey[], settings?: KnetSettings) => void
  /** Present only if the transport is knet. */
  readonly knet?: {
    readonly multicast: (to: readonly NodeId[], message: Named) => void
    readonly activateKey: () => void
    readonly links: () => readonly LinkStatus[]
    /** This node's address on each link that it uses. */
    readonly local: () => ReadonlyMap<number, string>
    /** The largest payload of one datagram, as last measured. */
    readonly dataMtu: (node: NodeId, link: number) => number
    /** Binds the links that are new, or rejects with the system's reason. Nothing else changes before `commit`. */
    readonly prepare: (settings: KnetSettings) => Promise<Relinking>
  }
  /** Replaces the list of nodes, which includes this one. */
  readonly readdress: (addresses: UdpOptions['addresses']) => void
  readonly close: () => Promise<void>
}

export interface Relinking {
  readonly commit: () => void
  readonly abandon: () => Promise<void>
}

/** Opens a udpu transport on this node's address and port. Rejects if the port is in use, or without `waiting` if the address is not local. */
export async function openUdp(options: UdpOptions): Promise<Transport> {
  const { self, addresses, waiting } = options
  const bind = (): Promise<Endpoint> => bindEndpoint(self, options, 2 ** 20)
  const bound = await bind().catch(error => {
    if (!waiting || !isMissingAddress(error)) throw error
    return lateEndpoint(bind, addresses, { ...waiting, what: 'link 0', address: addresses.get(self) })
  })
  const udpu = datagramTransport(bound, createOutlet(), options)
  bound.datagrams.listen((bytes, source) => udpu.arrive(udpu.accept(bytes, source), source))
  bound.socket?.on('error', () => udpu.counters.count('socket error'))
  return udpu
}

interface DatagramTransport extends Transport, Pick<Delivery, 'arrive'> {
  readonly accept: (bytes: Uint8Array, source: string) => Arrival
}

/** A transport with one message in each datagram, as in udpu, on an endpoint that the caller listens to. */
export function datagramTransport(bound: Endpoint, outlet: Outlet, options: UdpOptions): DatagramTransport {
  const { self, codec } = options
  let end = bound
  const count = outlet.traffic.counters
  const launch = (to: NodeId, bytes: Uint8Array) => outlet.launch(end, to, bytes)
  const envelope = options.envelope?.(launch)
  let open = true
  const { arrive, loopBack } = createDelivery(options, outlet.traffic, () => open)

  function accept(bytes: Uint8Array, source: string): Arrival {
    const owner = end.owners.get(source)
    if (owner === undefined && options.blockUnlisted) {
      options.fromUnlisted?.(bytes, source, answer => open && end.datagrams.send(answer, source, () => undefined))
      return 'unlisted address'
    }
    const opened = envelope ? envelope.open(bytes) : { bytes, from: owner }
    if (typeof opened === 'string') return opened
    const decoded = codec.decode(opened.bytes)
    if ('refused' in decoded) return decoded.refused
    // A datagram can claim any id, so the claim must match the owner of its source address and the authenticated sender.
    for (const other of [owner, opened.from])
      if (other !== undefined && decoded.from !== undefined && other !== decoded.from)
        return 'sender is not who it says'
    const from = decoded.from ?? opened.from
    if (from === undefined) return 'unlisted address'
    return outlet.isCut(from) ? 'cut' : { from, message: decoded.message }
  }

  function transmit(to: NodeId, message: Named): void {
    const encoded = codec.encode(message, self)
    if ('unsendable' in encoded) {
      count.count('unsendable')
      return
    }
    const bytes = envelope ? envelope.seal(to, encoded.bytes) : encoded.bytes
    if (bytes) launch(to, bytes)
    else count.count('not yet acquainted')
  }

  return {
    ...outlet.traffic,
    accept,
    arrive,
    send: (to, message) => {
      if (!open) return
      if (to === self) loopBack(message)
      else transmit(to, message)
    },
    rekey: keys => envelope?.rekey(keys),
    readdress: now => {
      end = endpoint(end, now)
      envelope?.admit([...now.keys()])
    },
    close: () => {
      if (!open) return Promise.resolve()
      open = false
      return end.datagrams.close()
    },
  }
}

/** One link to one peer, as this node sees it. */
export interface LinkStatus {
  readonly node: NodeId
  readonly link: number
  /** The peer's address on this link, and our own. */
  readonly address: string
  readonly local: string
  readonly up: boolean
  /** The largest IP packet, while it is up. */
  readonly mtu?: number
}
