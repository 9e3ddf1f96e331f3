import type { Named, NodeId } from '../../../core/machine.ts'
import { after } from '../../host/timer.ts'
import type { Authkey } from '../authkey.ts'
import { type Arrival, createDelivery, type DeliveryOptions } from '../delivery.ts'
import { bindEndpoint, createOutlet, type Endpoint } from '../sockets.ts'
import type { LinkStatus, Relinking, Transport, UdpOptions } from '../udp.ts'
import { Handle } from './handle.ts'
import { secretsOf } from './keyring.ts'
import { addressLinks, bindLinks, closeLinks, type LinkEndpoints } from './link-sockets.ts'
import type { Clock } from './machines.ts'
import { type KnetSettings, type Log, optionalLinks } from './settings.ts'

export interface KnetOptions extends DeliveryOptions, Pick<UdpOptions, 'addresses' | 'codec'> {
  readonly settings: KnetSettings
  readonly keys: readonly Authkey[]
  readonly log: Log
  /** The real sockets and clock by default. */
  readonly system?: KnetSystem
}

interface KnetSystem {
  readonly bind: typeof bindEndpoint
  readonly clock: Clock
}

const realClock: Clock = {
  // The clock that libknet stamps its pings with.
  now: () => Number(process.hrtime.bigint()) / 1e6,
  // After a long step, pongs that wait in the socket are read before their timeout fires.
  after: (ms, fire) => after(ms, () => setImmediate(fire)),
}
const realSystem: KnetSystem = { bind: bindEndpoint, clock: realClock }

/** Binds one socket for each link, and carries Totem over knet. A link waits for its address. Rejects if the first port is in use. */
export async function openKnet(options: KnetOptions): Promise<Transport> {
  const { self, settings, log, system = realSystem } = options
  let transport: KnetTransport | undefined
  const rules = { optional: optionalLinks(settings), waits: () => true, onLate: () => transport?.rereadMtus() }
  transport = connect(await bindLinks(settings.links, { ...system, self, log, ...rules }), options)
  return transport
}

interface KnetTransport extends Transport {
  /** The interface of a link, and so its MTU, is known only once it has the link's address. */
  readonly rereadMtus: () => void
}

function connect(endpoints: LinkEndpoints, options: KnetOptions): KnetTransport {
  const { self, codec, log, system = realSystem } = options
  let { settings, addresses: nodes } = options
  let open = true
  const outlet = createOutlet()
  const { count } = outlet.traffic.counters
  const { arrive, loopBack } = createDelivery(options, outlet.traffic, () => open)
  const bound = (): KnetSettings => ({ ...settings, links: settings.links.filter(one => endpoints.has(one.link)) })
  const handle = new Handle({
    self,
    settings: bound(),
    clock: system.clock,
    log,
    secrets: secretsOf(settings, options.keys),
    launch: (link, to, datagram) => outlet.launch(endpoints.get(link) as Endpoint, to, datagram),
  })

  function multicast(to: readonly NodeId[], message: Named): void {
    if (!open) return
    const peers = to.filter(node => node !== self)
    if (peers.length < to.length) loopBack(message)
    if (peers.length === 0) return
    const encoded = codec.encode(message, self)
    if ('unsendable' in encoded) {
      count('unsendable')
      return
    }
    const broadcast = message.kind !== 'Token' && message.kind !== 'CommitToken'
    const bytes = broadcast ? encoded.bytes : withTarget(encoded.bytes, peers[0] as NodeId)
    handle.send(peers, bytes, broadcast)
  }

  function accept(link: number, datagram: Uint8Array, source: string): Arrival {
    const from = endpoints.get(link)?.owners.get(source)
    if (from === undefined) return 'unlisted address'
    if (from === self) return 'sender is not who it says'
    if (outlet.isCut(from)) return 'cut'
    const bytes = handle.receive(link, from, datagram)
    if (typeof bytes === 'string') return bytes
    const decoded = codec.decode(bytes)
    if ('refused' in decoded) return decoded.refused
    if ((decoded.from ?? from) !== from) return 'sender is not who it says'
    return (targetOf(bytes) || self) === self ? { from, message: decoded.message } : 'for another node'
  }

  function readdress(now: Endpoint['addresses']): void {
    nodes = now
    addressLinks(endpoints, settings, nodes)
    handle.relink(bound(), nodes.keys())
  }

  function rereadMtus(): void {
    if (open) handle.relink(bound(), nodes.keys())
  }

  function listen([link, { socket, datagrams }]: readonly [number, Endpoint]): void {
    datagrams.listen((datagram, source) => open && arrive(accept(link, datagram, source), source))
    socket?.on('error', () => count('socket error'))
  }

  /** Retries links that could not be bound earlier. Their failure rejects the reload only if no bound link would remain. */
  async function prepare(next: KnetSettings): Promise<Relinking> {
    const missing = next.links.filter(one => !endpoints.has(one.link))
    const known = (link: number) => missing.length < next.links.length && settings.links.some(one => one.link === link)
    const added = await bindLinks(missing, { ...system, self, log, optional: known, waits: known, onLate: rereadMtus })
    const abandon = () => closeLinks(added)
    return { abandon, commit: () => (open ? relink(next, added) : void abandon()) }
  }

  function relink(next: KnetSettings, added: LinkEndpoints): void {
    const removed = new Map([...endpoints].filter(([link]) => !next.links.some(one => one.link === link)))
    settings = next
    for (const link of removed.keys()) endpoints.delete(link)
    for (const [link, end] of added) endpoints.set(link, end)
    for (const one of added) listen(one)
    for (const link of added.keys()) log('link', `link ${link} is added`)
    for (const link of removed.keys()) log('link', `link ${link} is removed`)
    readdress(nodes)
    void closeLinks(removed)
  }

  for (const one of endpoints) listen(one)
  handle.machines.start()
  return {
    ...outlet.traffic,
    send: (to, message) => multicast([to], message),
    readdress,
    rereadMtus,
    rekey: (keys, now = settings) => handle.rekey(secretsOf(now, keys)),
    knet: {
      multicast,
      prepare,
      activateKey: () => handle.activateKey(),
      links: () => linksOf(self, endpoints, handle),
      local: () => new Map(inOrder(endpoints).map(([link, { addresses }]) => [link, addresses.get(self) ?? ''])),
      dataMtu: (node, link) => handle.dataMtu(node, link),
    },
    close: async () => {
      if (!open) return
      open = false
      handle.machines.stop()
      await closeLinks(endpoints)
    },
  }
}

function inOrder(endpoints: LinkEndpoints): [number, Endpoint][] {
  return [...endpoints].sort(([a], [b]) => a - b)
}

function linksOf(self: NodeId, endpoints: LinkEndpoints, handle: Handle): LinkStatus[] {
  return inOrder(endpoints).flatMap(([link, { addresses }]) =>
    [...addresses]
      .filter(([node]) => node !== self)
      .map(([node, address]): LinkStatus => {
        const mtu = handle.mtu(node, link)
        return {
          node,
          link,
          address,
          local: addresses.get(self) ?? '',
          up: mtu !== undefined,
          ...(mtu !== undefined && { mtu }),
        }
      }),
  )
}

/** The offset of `target_nodeid` in a Totem header. Over knet it names the one receiver, or is 0. udpu ignores it. */
const targetOffset = 9

function withTarget(packet: Uint8Array, node: NodeId): Uint8Array {
  const copy = Buffer.from(packet)
  copy.writeUInt32LE(node, targetOffset)
  return copy
}

function targetOf(packet: Uint8Array): NodeId {
  const littleEndian = packet[0] === 0x70
  return new DataView(packet.buffer, packet.byteOffset).getUint32(targetOffset, littleEndian)
}
