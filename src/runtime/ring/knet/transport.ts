import type { Named, NodeId } from '../../../core/machine.ts'
import { after } from '../../host/timer.ts'
import type { Authkey } from '../authkey.ts'
import { bindEndpoint, createOutlet, type Endpoint, endpoint } from '../sockets.ts'
import { type Arrival, type LinkStatus, type Transport, type UdpOptions, udpuOver } from '../udp.ts'
import { Handle } from './handle.ts'
import { secretsOf } from './keyring.ts'
import type { Clock } from './machines.ts'
import { forEachLink, type KnetSettings, type Log } from './settings.ts'

/** What is of `UdpOptions` is for peers that speak udpu on link 0. */
export interface KnetOptions extends UdpOptions {
  readonly settings: KnetSettings
  readonly keys: readonly Authkey[]
  readonly log: Log
  /** Some peer speaks udpu now, or none does any more. */
  readonly onUdpu: (any: boolean) => void
}

/** As libknet has them: one visit of the token may bring more than a megabyte. */
const buffers = 8 * 2 ** 20

const clock: Clock = {
  // The clock that libknet stamps its pings with.
  now: () => Number(process.hrtime.bigint()) / 1e6,
  // After a long step, pongs that wait in the socket are read before their timeout is.
  after: (ms, fire) => after(ms, () => setImmediate(fire)),
}

/** Binds one socket for each link, and speaks Totem over knet. Rejects with the system's reason when link 0 cannot be bound. */
export async function openKnet(options: KnetOptions): Promise<Transport> {
  const { self, settings, log } = options
  const ends = new Map(
    await forEachLink(settings.links, log, async one => [one.link, await bindEndpoint(self, one, buffers)] as const),
  )
  const granted = (ends.get(0) as Endpoint).socket?.getRecvBufferSize() ?? buffers
  if (granted < buffers / 2)
    log(
      'link',
      `socket buffers hold only ${granted} bytes, so bursts are lost and retransmitted: set net.core.rmem_max to ${buffers}`,
    )
  return connect(ends, {
    ...options,
    settings: { ...settings, links: settings.links.filter(one => ends.has(one.link)) },
  })
}

function connect(ends: Map<number, Endpoint>, options: KnetOptions): Transport {
  const { self, codec, log } = options
  let { settings } = options
  let open = true
  let anyUdpu = false
  const outlet = createOutlet()
  const { count } = outlet.traffic.counters
  const udpu = udpuOver(ends.get(0) as Endpoint, outlet, options)
  const handle = new Handle({
    ...{ self, settings, clock, log, secrets: secretsOf(settings, options.keys) },
    launch: (link, to, datagram) => outlet.launch(ends.get(link) as Endpoint, to, datagram),
  })

  function multicast(to: readonly NodeId[], message: Named): void {
    if (!open) return
    const peers = to.filter(node => node !== self)
    if (peers.length < to.length) udpu.send(self, message)
    if (peers.length === 0) return
    const encoded = codec.encode(message, self)
    if ('unsendable' in encoded) {
      count('unsendable')
      return
    }
    const broadcast = message.kind !== 'Token' && message.kind !== 'CommitToken'
    const bytes = broadcast ? encoded.bytes : targeted(encoded.bytes, peers[0] as NodeId)
    for (const peer of handle.send(peers, bytes, broadcast)) if (udpuAllowed()) udpu.send(peer, message)
  }

  /** udpu is no way around encryption that a reload has turned on. */
  const udpuAllowed = () => options.envelope !== undefined || settings.crypto.hash === 'none'

  function accept(link: number, datagram: Uint8Array, source: string): Arrival {
    const from = ends.get(link)?.owners.get(source)
    if (from === undefined)
      return options.blockUnlisted ? 'unlisted address' : acceptUdpu(link, datagram, source, 'unlisted address')
    if (from === self) return 'sender is not who it says'
    if (outlet.isCut(from)) return 'cut'
    const bytes = handle.receive(link, from, datagram)
    if (bytes === 'not authentic' || bytes === 'no frame of knet') return acceptUdpu(link, datagram, source, bytes)
    if (typeof bytes === 'string') return bytes
    const decoded = codec.decode(bytes)
    if ('refused' in decoded) return decoded.refused
    if ((decoded.from ?? from) !== from) return 'sender is not who it says'
    return (targetOf(bytes) || self) === self ? { from, message: decoded.message } : 'for another node'
  }

  function acceptUdpu(link: number, datagram: Uint8Array, source: string, otherwise: string): Arrival {
    if (link !== 0 || !udpuAllowed()) return otherwise
    const arrival = udpu.accept(datagram, source)
    if (typeof arrival === 'string') return arrival === 'greeting' ? arrival : otherwise
    const listed = arrival.from !== self && ends.get(0)?.addresses.has(arrival.from)
    return listed && handle.admitsUdpu(arrival.from) ? arrival : otherwise
  }

  function arrive(arrival: Arrival): void {
    const any = handle.machines.links().udpu.items.length > 0
    if (any !== anyUdpu) options.onUdpu(any)
    anyUdpu = any
    udpu.arrive(arrival)
  }

  /** A node that is spoken with keeps its addresses. */
  function readdress(nodes: Endpoint['addresses']): void {
    udpu.readdress(nodes)
    for (const [link, end] of ends) {
      const listed = link === 0 ? nodes : (settings.links.find(one => one.link === link)?.addresses ?? [])
      ends.set(link, endpoint(end, new Map([...listed, ...end.addresses].filter(([node]) => nodes.has(node)))))
    }
    handle.machines.admit(nodes.keys())
  }

  for (const [link, { socket, datagrams }] of ends) {
    datagrams.listen((datagram, source) => open && arrive(accept(link, datagram, source)))
    socket?.on('error', () => count('socket error'))
  }
  handle.machines.start()
  return {
    ...outlet.traffic,
    send: (to, message) => multicast([to], message),
    readdress,
    rekey: (keys, now = settings) => {
      settings = now
      udpu.rekey(keys)
      handle.rekey(secretsOf(now, keys))
    },
    knet: { multicast, activateKey: () => handle.activateKey(), links: () => linksOf(self, ends, handle) },
    close: async () => {
      if (!open) return
      open = false
      handle.machines.stop()
      await Promise.all([...ends].map(([link, end]) => (link === 0 ? udpu.close() : end.datagrams.close())))
    },
  }
}

function linksOf(self: NodeId, ends: ReadonlyMap<number, Endpoint>, handle: Handle): LinkStatus[] {
  return [...ends].flatMap(([link, { addresses }]) =>
    [...addresses]
      .filter(([node]) => node !== self)
      .map(([node, address]): LinkStatus => {
        const mtu = handle.mtu(node, link)
        return {
          ...{ node, link, address, local: addresses.get(self) ?? '', up: mtu !== undefined },
          ...(mtu !== undefined && { mtu }),
          ...(link === 0 && handle.speaksUdpu(node) && { udpu: true }),
        }
      }),
  )
}

/** Over knet a Totem header names its one receiver here, or has 0. Over udpu the field means nothing. */
const targetAt = 9

function targeted(packet: Uint8Array, node: NodeId): Uint8Array {
  const copy = Buffer.from(packet)
  copy.writeUInt32LE(node, targetAt)
  return copy
}

function targetOf(packet: Uint8Array): NodeId {
  const littleEndian = packet[0] === 0x70
  return new DataView(packet.buffer, packet.byteOffset).getUint32(targetAt, littleEndian)
}
