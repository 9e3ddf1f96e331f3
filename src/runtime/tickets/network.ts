import type { NodeId } from '../../core/machine.ts'
import type { Assembly } from '../daemon/daemon.ts'
import { transportService } from '../daemon/ring-services.ts'
import type { Service } from '../daemon/service.ts'
import { every } from '../host/clock.ts'
import { rateLimitedWarn } from '../host/rate-limit.ts'
import type { Codec } from '../ring/codec.ts'
import type { Datagrams } from '../ring/datagrams.ts'
import { createOutlet, endpoint } from '../ring/sockets.ts'
import type { TlsSettings } from '../ring/tls/links.ts'
import { type Transport, type UdpOptions, udpuOver } from '../ring/udp.ts'
import { causeOf, claimedSender, faultOf } from './wire.ts'

interface NetworkOptions extends Pick<UdpOptions, 'self' | 'port' | 'addresses' | 'codec' | 'deliver'> {
  /** Without it, members use booth's UDP transport. */
  readonly tls?: TlsSettings
}

type Receive = (from: NodeId, bytes: Uint8Array) => void

/** Carries configuration between sites. */
export interface ConfigurationChannel {
  readonly send: (to: NodeId, bytes: Uint8Array) => void
  readonly listen: (receive: Receive) => void
  readonly connected: (member: NodeId) => boolean
}

/** Counts the messages to and from one member. A dropped message counts for the member that it claims to be from. */
export interface PeerTraffic {
  sent: number
  received: number
  malformed: number
  unauthenticated: number
  invalid: number
  /** The time of the last valid message, in milliseconds since 1970. */
  lastReceived: number
}

export interface Network {
  readonly transport: Transport
  readonly traffic: ReadonlyMap<NodeId, Readonly<PeerTraffic>>
  /** Available only over TLS, since a CIB contains passwords. */
  readonly configuration?: ConfigurationChannel
}

/** Connects a member to the others, and logs the reasons for dropped messages. */
export async function openNetwork(daemon: Assembly, options: NetworkOptions): Promise<Network> {
  const none = { sent: 0, received: 0, malformed: 0, unauthenticated: 0, invalid: 0, lastReceived: 0 }
  const traffic = new Map([...options.addresses.keys()].map(id => [id, { ...none }]))
  const udp: UdpOptions = { ...options, blockUnlisted: true, codec: countingCodec(options, traffic, daemon) }
  const network = options.tls
    ? await overTls(udp, options.tls, daemon)
    : { transport: await daemon.system.openUdp(udp) }
  daemon.serve([transportService(network.transport, daemon.log), clockSteps(daemon)])
  const send: Transport['send'] = (to, message) => {
    const peer = traffic.get(to)
    if (peer) peer.sent++
    network.transport.send(to, message)
  }
  return { ...network, traffic, transport: { ...network.transport, send } }
}

async function overTls(options: UdpOptions, tls: TlsSettings, daemon: Assembly): Promise<Omit<Network, 'traffic'>> {
  const { self, addresses } = options
  const outlet = createOutlet()
  const receivers: { ticket?: Receive; configuration?: Receive } = {}
  const links = await daemon.system.openLinks({
    ...tls,
    self,
    addresses,
    receive: (from, channel, bytes) => receivers[channel]?.(from, bytes),
    log: (text, severity) => daemon.log('tls', text, severity),
  })
  const datagrams: Datagrams = {
    send: (bytes, address, left) => {
      links.send(end.owners.get(address) as NodeId, 'ticket', bytes)
      left(null)
    },
    listen: onDatagram => {
      receivers.ticket = (from, bytes) => onDatagram(bytes, addresses.get(from) as string)
    },
    close: () => links.close(),
  }
  const end = endpoint({ datagrams }, addresses)
  // This drops a message whose sender is not the member of the certificate.
  const transport = udpuOver(end, outlet, { ...options, soon: daemon.system.clock.soon })
  datagrams.listen((bytes, source) => transport.arrive(transport.accept(bytes, source), source))
  const others = [...addresses].filter(([id]) => id !== self)
  daemon.serve([
    {
      reload: async () => links.reload(),
      status: () => ({ tls: others.map(([id, address]) => ({ address, connected: links.connected(id) })) }),
    },
  ])
  return {
    transport,
    configuration: {
      send: (to, bytes) => links.send(to, 'configuration', bytes),
      connected: links.connected.bind(links),
      listen: receive => {
        receivers.configuration = (from, bytes) => outlet.isCut(from) || receive(from, bytes)
      },
    },
  }
}

function countingCodec(
  { codec, addresses }: NetworkOptions,
  traffic: Map<NodeId, PeerTraffic>,
  daemon: Assembly,
): Codec {
  const { clock } = daemon.system
  const warn = rateLimitedWarn(text => daemon.log('dropped', text, 'warning'), clock)
  return {
    ...codec,
    decode: bytes => {
      const decoded = codec.decode(bytes)
      const from = claimedSender(bytes)
      const peer = traffic.get(from)
      if (peer) peer.received++
      if ('refused' in decoded) {
        const { refused } = decoded
        if (peer) peer[faultOf(refused)]++
        warn(refused, `dropped a message${peer ? ` in the name of ${addresses.get(from)}` : ''}: ${causeOf(refused)}`)
      } else if (peer) peer.lastReceived = clock.wall()
      return decoded
    },
  }
}

const stepMs = 5000

/** Logs steps of the system clock, which explain refused certificates and timestamps, and odd expiry times in listings. */
function clockSteps({ log, system: { clock } }: Assembly): Service {
  let offset = clock.wall() - clock.now()
  return {
    close: every(clock, stepMs, () => {
      const step = clock.wall() - clock.now() - offset
      offset += step
      if (Math.abs(step) > stepMs)
        log(
          'clock',
          `the system clock stepped by ${Math.round(step / 1000)} s; leases use the monotonic clock`,
          'warning',
        )
    }),
  }
}
