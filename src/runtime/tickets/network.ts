import type { NodeId } from '../../core/machine.ts'
import { rec } from '../../core/value.ts'
import type { BoothConf } from '../../formats/booth/booth-conf.ts'
import type { Assembly } from '../daemon/daemon.ts'
import { transportService } from '../daemon/ring-services.ts'
import type { Clock } from '../host/clock.ts'
import { rateLimitedWarn, type Warn } from '../host/rate-limit.ts'
import type { Codec } from '../ring/codec.ts'
import type { Datagrams } from '../ring/datagrams.ts'
import { createOutlet, endpoint } from '../ring/sockets.ts'
import type { LinkOptions, TlsSettings } from '../ring/tls/links.ts'
import { datagramTransport, type Transport, type UdpOptions } from '../ring/udp.ts'
import { type OfTicket, ofTicket, ticketCodec } from './codec.ts'
import { answerUnlisted } from './unlisted.ts'
import { causeOf, claimedSender, faultOf } from './wire.ts'

export interface NetworkOptions extends Pick<UdpOptions, 'self' | 'port'> {
  readonly conf: BoothConf
  /** The key of `authfile`. */
  readonly key?: Uint8Array | undefined
  readonly deliver: (from: NodeId, message: OfTicket) => void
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

const noTraffic: PeerTraffic = { sent: 0, received: 0, malformed: 0, unauthenticated: 0, invalid: 0, lastReceived: 0 }

export interface Network {
  /** The members of booth.conf, and those that a ticket still counts or already counts. */
  readonly addresses: ReadonlyMap<NodeId, string>
  readonly configure: (conf: BoothConf) => void
  /** Sets the members with which a ticket exchanges messages. */
  readonly contact: (ticket: string, addresses: ReadonlyMap<NodeId, string>) => void
  readonly transport: Transport
  readonly traffic: ReadonlyMap<NodeId, Readonly<PeerTraffic>>
  /** Available only over TLS, since a CIB contains passwords. */
  readonly configuration?: ConfigurationChannel
}

/** Connects a member to the others, and logs the reasons for dropped messages. */
export async function openNetwork(daemon: Assembly, options: NetworkOptions): Promise<Network> {
  const { self, port, tls, key } = options
  const { clock } = daemon.system
  let { conf } = options
  const contacts = new Map<string, ReadonlyMap<NodeId, string>>()
  const [addresses, names] = [new Map<NodeId, string>(), new Map<NodeId, string>()]
  const traffic = new Map<NodeId, PeerTraffic>()
  const warn = rateLimitedWarn(text => daemon.log('dropped', text, 'warning'), clock)
  const codecFor = (members: Pick<ReadonlySet<NodeId>, 'has'>): Codec =>
    ticketCodec({
      ...conf,
      members,
      tickets: { has: name => conf.tickets.some(one => one.name === name) },
      // TLS needs neither booth's MAC nor its timestamps, which depend on the system clock.
      ...(key && !tls && { key }),
      now: clock.wall,
      steady: clock.now,
    })
  const outsiders = answerUnlisted(self, codecFor({ has: () => true }), clock, options.deliver)
  /** A connection that is refused serves no ticket, so the refusal counts for all. */
  function unlisted(by: NodeId): void {
    for (const { name } of conf.tickets) options.deliver(by, ofTicket(name, rec({ kind: 'Unlisted' })))
  }

  const wanted = (): Map<NodeId, string> =>
    new Map([
      ...conf.members.map(one => [one.id, one.ip] as [NodeId, string]),
      ...[...contacts.values()].flatMap(one => [...one]),
    ])

  function addWanted(): void {
    for (const one of conf.members) names.set(one.id as NodeId, one.address)
    for (const [id, address] of wanted()) {
      addresses.set(id, address)
      if (!traffic.has(id)) traffic.set(id, { ...noTraffic })
    }
  }

  function dropUnwanted(): void {
    const kept = wanted()
    for (const all of [addresses, names, traffic]) for (const id of all.keys()) if (!kept.has(id)) all.delete(id)
    transport.readdress(new Map(addresses))
  }

  function readdress(): void {
    addWanted()
    transport.readdress(new Map(addresses))
    // The current step still tells a member that it has been removed.
    if (addresses.size > wanted().size) clock.soon(dropUnwanted)
  }

  addWanted()
  const udp: UdpOptions = {
    self,
    port,
    addresses: new Map(addresses),
    blockUnlisted: true,
    codec: countingCodec(codecFor(addresses), { addresses, traffic }, clock, warn),
    deliver: (from, message) => options.deliver(from, message as OfTicket),
    fromUnlisted: outsiders.receive,
    watch: (source, arrival) => {
      if (arrival === 'unlisted address')
        warn(arrival, `dropped a message from ${source}, which is not a member in ${conf.file}`)
    },
  }
  const opened = tls
    ? await overTls(udp, { ...tls, names, unlisted }, daemon)
    : { transport: await daemon.system.openUdp(udp) }
  const { transport } = opened
  daemon.serve([transportService(transport, daemon.log)])
  const send: Transport['send'] = (to, message) => {
    if (outsiders.answer(to, message)) return
    const peer = traffic.get(to)
    if (peer) peer.sent++
    transport.send(to, message)
  }
  return {
    ...opened,
    addresses,
    traffic,
    transport: { ...transport, send },
    configure: now => {
      conf = now
      readdress()
    },
    contact: (ticket, its) => {
      contacts.set(ticket, its)
      readdress()
    },
  }
}

async function overTls(
  options: UdpOptions,
  tls: TlsSettings & Pick<LinkOptions, 'unlisted'>,
  daemon: Assembly,
): Promise<Pick<Network, 'transport' | 'configuration'>> {
  const { self } = options
  let { addresses } = options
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
  let end = endpoint({ datagrams }, addresses)
  // This drops a message whose sender is not the member of the certificate.
  const transport = datagramTransport(end, outlet, { ...options, soon: daemon.system.clock.soon })
  datagrams.listen((bytes, source) => transport.arrive(transport.accept(bytes, source), source))
  const others = (): [NodeId, string][] => [...addresses].filter(([id]) => id !== self)
  daemon.serve([
    {
      reload: async () => links.reload(),
      status: () => ({ tls: others().map(([id, address]) => ({ address, connected: links.connected(id) })) }),
    },
  ])
  const readdress: Transport['readdress'] = now => {
    addresses = now
    end = endpoint(end, now)
    transport.readdress(now)
    links.readdress(now)
  }
  return {
    transport: { ...transport, readdress },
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
  codec: Codec,
  { addresses, traffic }: Pick<Network, 'addresses'> & { readonly traffic: ReadonlyMap<NodeId, PeerTraffic> },
  clock: Clock,
  warn: Warn,
): Codec {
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
