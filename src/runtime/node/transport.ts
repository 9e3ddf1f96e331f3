import { randomBytes } from 'node:crypto'
import type { NodeId } from '../../core/machine.ts'
import type { Node } from '../../core/stack.ts'
import type { Assembly } from '../daemon/daemon.ts'
import type { Host } from '../host/host.ts'
import type { Ports } from '../host/ports.ts'
import { readAuthkeys } from '../ring/authkey.ts'
import { evsCodec } from '../ring/codec.ts'
import { createEnvelope, type EnvelopeOptions } from '../ring/envelope.ts'
import { keyWatch } from '../ring/key-watch.ts'
import type { KnetSettings } from '../ring/knet/settings.ts'
import type { Cipher } from '../ring/sealing.ts'
import type { Transport, UdpOptions } from '../ring/udp.ts'
import type { ParentService } from '../satellites/parent-service.ts'

export interface TransportOptions {
  readonly node: Node
  /** The IP addresses of all nodes of the cluster. */
  readonly addresses: ReadonlyMap<NodeId, string>
  readonly port: number
  readonly blockUnlisted: boolean
  /** Without it, the node uses udpu. */
  readonly knet?: KnetSettings
  /** Encrypts and authenticates datagrams with the keys in these files. Without it, they are sent in clear. */
  readonly sealed?: { readonly cipher: Cipher; readonly keyfiles: readonly string[] }
}

/** Binds the ring's sockets. Messages are dropped until `host` returns a host. */
export async function openTransport(
  options: TransportOptions,
  { system, log }: Assembly,
  host: () => Host | undefined,
): Promise<Transport> {
  const { node, port, addresses, blockUnlisted, sealed, knet } = options
  const protocol = node.stack.machines.find(machine => machine.receives.some(one => one.name === 'Token'))
  if (!protocol) throw new TypeError(`no machine of ${node.stack.name} speaks to the network`)
  const { self } = node
  const keys = sealed && readAuthkeys(sealed.keyfiles)
  const envelope = (greet: EnvelopeOptions['greet']) =>
    createEnvelope({
      self,
      keys: keys ?? [],
      cipher: sealed?.cipher ?? 'aes256',
      peers: [...addresses.keys()],
      greet,
      randomBytes,
      now: system.clock.now,
    })
  let transport: Transport | undefined
  const deliver: UdpOptions['deliver'] = (from, message) => {
    if (host()?.deliver(from, message) === false) transport?.counters.count('no machine handles it')
  }
  const watch = keyWatch(text => log('link', text, 'warning'), system.clock)
  const common = { self, addresses, codec: evsCodec(protocol), deliver, watch }
  const udpu = { port, blockUnlisted, urgent: true, waiting: { clock: system.clock, log }, ...(keys && { envelope }) }
  transport = knet
    ? await system.openKnet({ ...common, settings: knet, keys: keys ?? [], log })
    : await system.openUdp({ ...common, ...udpu })
  return transport
}

/** Routes messages for satellites to their own connections, and all others to the ring. */
export function sendPorts(
  { send, knet }: Transport,
  satellites: ParentService | undefined,
): Pick<Ports, 'send' | 'multicast'> {
  if (!satellites) return { send, ...(knet && { multicast: knet.multicast }) }
  const { links } = satellites
  const multicast: Ports['multicast'] = (to, message) => {
    if (links.carries(message)) for (const one of to) links.send(one, message)
    else if (knet) knet.multicast(to, message)
    else for (const one of to) send(one, message)
  }
  return { send, multicast }
}
